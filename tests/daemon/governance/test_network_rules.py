"""Rules of protocol version 9 that involve the node: changes of the timing, halts,
corrected upgrades and the byte budget."""

import os
import re

from lib import invariants
from lib.assertions import expect, expect_in, require
from lib.backups import at, wait_snapshot
from lib.clock import Clock
from lib.club import cooperative
from lib.decisions import open_chains
from lib.network import wait_until
from lib.spec_follower import Follower
from lib.upgrade import BUILD
from lib.validators import epoch_of, turn

VOTERS = [("ana", 900000, 100), ("ben", 100000, 10)]
VOTING = [f"{kind}.{name}" for kind in ("standard", "technical", "parameter")
          for name in ("delay_ms=0", "voting_ms=600000", "timelock_ms=0")]
HOUR_S = 3600
OLD_TIMING = {"consensus.delta_ms": 200, "consensus.heartbeat_ms": 0,
              "checkpoint.ms": 1000 * HOUR_S}
NEW_TIMING = {"consensus.delta_ms": 400, "consensus.heartbeat_ms": 1000,
              "checkpoint.ms": 250 * HOUR_S}


def network(context, params=(), **options):
    return context.network(voters=VOTERS, clock=Clock(context),
                           params=[*VOTING, *params], **options)


def submit(net, kind, *actions):
    words = [word for action in actions for word in ("--action", action)]
    number = net.alive[0].cli("proposal", "submit", "--as", "ana", "--type", kind,
                              "--title", "A motion", *words, expect=0).data["proposal"]
    net.wait_state(number, "voting")
    return number


def decide(net, kind, *actions):
    number = submit(net, kind, *actions)
    net.vote([str(number), "for"], ["ana"])
    net.end_vote(number)
    net.wait_state(number, "executed")


def change_timing(net):
    decide(net, "parameter", *(f"parameter {name}={value}"
                               for name, value in NEW_TIMING.items()))
    turn(net, 1)


def expect_new_timing(node):
    """The node receives blocks while it is idle, and reports the new values."""
    height = node.height()
    wait_until(f"{node.name} has idle blocks", 30, lambda: node.height() >= height + 2)
    values = {row["name"]: int(row["value"]) for row in node.rpc("params.list")["params"]
              if row["name"] in NEW_TIMING and row["pending"] is None}
    expect(f"the timing on {node.name}", values, NEW_TIMING)


def test_timing_change(context):
    """A vote changes the timing with a new consensus epoch, also on a validator that
    was offline and on validators that restart, and the stored history verifies."""
    net = network(context, [f"{name}={value}" for name, value in OLD_TIMING.items()] +
                  ["epoch.length_ms=86400000"])
    first, *_, offline = net.nodes
    offline.stop()
    change_timing(net)
    expect_new_timing(first)
    offline.start()
    first.kill()
    first.start()
    # The next blocks need the votes of both restarted validators.
    net.nodes[1].stop()
    turn(net, 1)
    for node in net.alive:
        expect_new_timing(node)
        expect("the consensus epoch", epoch_of(node), 1)

    # The interval is an eighth of checkpoint.ms. Only the new interval makes a checkpoint due.
    sent = first.cli("stake", "transfer", "ben", "1", "--as", "ana", expect=0).data
    net.move_on(HOUR_S // 4 // 8 + 1)
    wait_until("a checkpoint covers the transfer", 30, lambda: int(first.rpc(
        "checkpoint.get")["height"]) >= int(sent["height"]))
    follower = Follower(first, context.source / "doc" / "spec")
    expect("the specified epoch", follower.catch_up().running.epoch, 1)
    invariants.same_history(net.alive)

    backup = os.path.join(context.folder, "backup")
    wait_snapshot(first.folder)
    at(net, first.folder)("backup", "create", backup)
    net.cli("backup", "verify", backup, expect=0)
    at(net, net.nodes[1].folder)("db", "check")


def test_timing_change_with_chain(context):
    """A change of the timing begins a new consensus epoch while an EVM chain is open,
    without waiting for a rotation of the gateway's signers."""
    net = network(context, [f"{name}={value}" for name, value in OLD_TIMING.items()],
                  chains=1)
    open_chains(net)
    change_timing(net)
    expect_new_timing(net.nodes[0])
    open_chains(net)


def test_halt_keeps_deadlines(context):
    """A ballot and an objection that are submitted during a halt count, although their
    original deadlines have passed."""
    net = network(context, ["halt.min_ms=10000", "register.replace_delay_ms=600000"],
                  registrars="threshold=1 ana")
    node, _, *stopped = net.nodes
    number = submit(net, "standard")
    end_ms = int(node.rpc("proposal.get", proposal=number)["voting_end_ms"])
    request = node.cli("members", "recover", "ben", "--new-key", "other", "--url",
                       "http://127.0.0.1:1", expect=0).data["request"]
    node.cli("members", "recover", request, "--as", "ana", expect=0)
    for each in stopped:
        each.stop()
    net.move_on(HOUR_S)
    for nonce, words in enumerate((("vote", str(number), "for"),
                                   ("members", "object", "1"))):
        node.cli(*words, "--as", "ben", "--wait", "accepted", "--nonce", str(nonce),
                 expect=0)
    for each in stopped:
        each.start()
    wait_until("the objection counts", 30,
               lambda: node.rpc("register.act", act=1)["state"] == "objected")
    wait_until("the ballot counts", 30, lambda: int(node.rpc(
        "tally.get", proposal=number)["choices"]["for"]["weight"]) > 0)
    moved_ms = int(node.rpc("proposal.get", proposal=number)["voting_end_ms"]) - end_ms
    require(moved_ms >= 1000 * (HOUR_S - 5), f"the end of the vote moved by {moved_ms} ms")


def upgrade_row(node):
    return next(row for row in node.cli("health").data["checks"]
                if row["name"] == "upgrade")


def test_mistyped_upgrade(context):
    """A mistyped version can be lowered and then cancelled, after which the node is
    healthy again, also after a restart."""
    net = network(context, validators=1)
    node = net.nodes[0]
    version = node.status()["protocol"]["version"]
    for needed in (10 * version, version + 1):
        decide(net, "technical", f"upgrade {needed} {BUILD} 500")
        row = upgrade_row(node)
        require(not row["ok"], row)
        expect_in(f"version {needed} ", str(row))
    decide(net, "technical", f"upgrade {version} {BUILD} 1")
    require(upgrade_row(node)["ok"], upgrade_row(node))
    node.stop()
    node.start()
    require(upgrade_row(node)["ok"], upgrade_row(node))


def test_byte_budget(context):
    """An account without enough budget cannot amend a draft but can vote, also after a
    restart, and can amend again in the next governance epoch."""
    club = cooperative(context, params=["account.bytes_per_epoch=327680",
                                        f"epoch.length_ms={1000 * HOUR_S}",
                                        "draft.expiry_ms=86400000"])
    text = club.folder / "text"
    text.write_text("word " * 40000)
    long_text = ("--title", "Statutes", "--description-file", text, "--as", "ben")
    draft = club.run("proposal", "submit", "--draft", *long_text)["proposal"]
    number = club.open_vote()
    club.node.stop()
    club.node.start()
    resets = re.search(r"budget .*; resets (.*)", club.prints("voter", "show", "ben"))[1]
    for mode in [], ["--dry-run"]:
        error = club.node.cli(*map(str, ["proposal", "amend", draft, *long_text, *mode]),
                              expect=1).data["error"]
        expect("the refusal", error["name"], "byte_budget")
        expect_in(f"resets at {resets}", error["hint"])
    club.run("vote", number, "for", "--as", "ben")
    club.net.end_vote(number)
    club.net.wait_state(number, "passed")
    club.net.move_on(HOUR_S)
    club.run("proposal", "amend", draft, *long_text, "--dry-run")
    club.run("proposal", "amend", draft, *long_text)
