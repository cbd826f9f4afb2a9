"""State sync, with faulty peers and with interruptions of the joining node."""

import contextlib
import json
import os
import random
import shutil
import signal
import time

import pytest

from lib import invariants
from lib.assertions import expect
from lib.clock import Clock
from lib.daemon import run_until_signal
from lib.decisions import VOTERS
from lib.joining import Joiner, Large, Source, address, certified, is_named, row_of
from lib.listener import Listener
from lib.network import CommandLine, Failure, wait_until
from lib.output import short_key

RESTART = "restarting with state sync"


def holds(context, folder, snapshot):
    """Check that a node starts in this directory with exactly the snapshot's
    state."""
    with Source(context, folder) as node:
        status = node.status()
    expect("the state", (status["height"], status["state_root"]),
           (snapshot["height"], snapshot["state_root"]))


@pytest.mark.critical
def test_snapshots_from_bad_peers(context):
    """A join reports peers that send invalid data, stall, exit or offer an old
    snapshot, and continues with another peer; it downloads from good peers
    concurrently."""
    net = Large(context)
    first = net.nodes[0]
    joiner = Joiner(context, first)
    certified(first)
    joiner.join("old", [first])
    net.load("--network", net.folder)
    newest = certified(first)
    for name in ("good", "bad"):
        joiner.join_at(name, [first], newest)
    first.stop()
    with Source(context, joiner.folder("good")) as good, \
            Source(context, joiner.folder("old")) as old, \
            Source(context, joiner.folder("bad"), codes=(0, 1)) as bad:
        # Without a delay, one peer could serve all chunks while the other waits for a CPU.
        good.behave("slow")
        bad.behave("slow")
        result = joiner.join("all", [old, good, bad])
        is_named(result, old, "offered an older snapshot")
        gave = [row_of(result, node)["chunks"] for node in (good, bad)]
        if min(gave) == 0 or sum(gave) != result.data["snapshot"]["chunks"]:
            raise Failure(f"two good peers gave {gave}")
        bad.behave("chunk")
        joiner.is_refused([bad], ["--timeout", "3"], 7, short_key(bad), "invalid chunk")
        bad.behave("size")
        joiner.join("size", [bad, good], "--timeout", "5")
        holds(context, joiner.folder("size"), newest)
        for how, says in (("chunk", "sent an invalid chunk"),
                          ("head", "sent an invalid state snapshot"),
                          ("offer", "a checkpoint without a valid certificate"),
                          ("none", "stopped serving"), ("silent", "stopped responding"),
                          ("exit", "disconnected during the download")):
            bad.behave(how)
            result = joiner.join(how, [bad, good])
            is_named(result, bad, says)
            expect("the good one's fault", row_of(result, good)["fault"], None)
            holds(context, joiner.folder(how), newest)


@pytest.mark.slow
def test_snapshots_join_killed(context):
    """An interrupted join resumes its download, and each of 50 kills leaves
    either a complete node or none."""
    first = Large(context).nodes[0]
    joiner = Joiner(context, first)
    certified(first)
    snapshot = joiner.join("source", [first]).data["snapshot"]
    first.stop()
    with Source(context, joiner.folder("source")) as source:
        source.behave("silent")
        joiner.is_refused([source], ["--timeout", "3"], 7, "stopped responding")
        source.behave("")
        began = time.monotonic()
        result = joiner.join("refused", [source])
        took = time.monotonic() - began
        expect("chunks that were kept, and those fetched",
               (result.data["snapshot"]["resumed"], row_of(result, source)["chunks"]),
               (2, snapshot["chunks"] - 2))
        folder, kills, stages = joiner.folder("killed"), 0, set()
        while kills < context.rounds(50, 500):
            with joiner.begin("killed", [source]) as process:
                time.sleep(random.uniform(0.2, 1.1) * took)
                process.kill()
            if process.returncode > 0:
                raise Failure(f"the join after {kills} kills ended with {process.returncode}")
            kills += process.returncode < 0
            took *= 1.02 if process.returncode else 0.85
            if os.path.exists(f"{folder}/genesis.json"):
                holds(context, folder, snapshot)
                shutil.rmtree(folder)
            elif os.path.exists(f"{folder}/joining"):
                stages.update(os.listdir(f"{folder}/joining"))
        joiner.join("killed", [source])
        holds(context, folder, snapshot)
        if not {"snapshot", "installing"} <= stages:
            raise Failure(f"the kills met only {stages}")


def test_snapshots_of_a_new_network(context):
    """Before the first checkpoint, a joining node starts from the genesis and
    the command reports this."""
    net = context.network(validators=1, params=["checkpoint.ms=3600000"])
    joiner = Joiner(context, net.nodes[0])
    result = joiner.join("early", net.nodes)
    expect("the snapshot", result.data["snapshot"], None)
    expect("the notice", "will start from the genesis" in result.err, True)
    joiner.is_refused(net.nodes, ["--trust", "1:" + "ab" * 32], 6,
                      "can be verified against the trusted checkpoint")
    net.propose("henry_dao")
    with Source(context, joiner.folder("early"), alone=False) as early:
        invariants.same_state_root([early, *net.nodes])


def readings(net, node, txs):
    """The output of many queries, without the signers, which each node collects
    separately."""
    def read(*words):
        data = node.cli("--keys", net.keys, *words, expect=0).data
        for name in ("signatures", "weight", "final_height", "now_ms") * isinstance(data, dict):
            data.pop(name, None)
        return data

    commands = [("proposal", "list"), ("params",), ("stats",), ("alerts",),
                ("voter", "list"), ("council", "show"), ("council", "list"),
                ("delegate", "list", VOTERS[2]), ("evidence",),
                ("execution", "list"), ("block", "1"), ("checkpoint",),
                ("delegates",), ("treasury",), ("members", "list"), ("members", "show"),
                ("members", "acts"), ("voter", "ballot", VOTERS[0], "1"),
                *((*words, number) for number in "12" for words in (
                    ("proposal", "show"), ("tally",), ("vote", "list"))),
                *(("voter", word, name) for name in VOTERS[:3]
                  for word in ("show", "ballots", "power", "agenda")),
                *(("tx", "show", tx) for tx in txs)]
    return {words: read(*words) for words in commands}


@pytest.mark.core
def test_snapshots_three_ways(context):
    """Nodes created from a state snapshot, from the genesis and from a backup
    have the same state and responses, and each can be the only source for
    another join."""
    net = context.network(clock=Clock(context), params=[
        "standard.voting_ms=600000", "consensus.heartbeat_ms=0", "checkpoint.blocks=1"])
    first, txs = net.nodes[0], []
    joiner = Joiner(context, first)
    first.cli("delegate", "set", VOTERS[1], "--as", VOTERS[2], expect=0)
    for ends in (True, False):
        number = net.propose("henry_dao")
        net.wait_state(number, "voting")
        txs += [first.cli("vote", str(number), "for", "--as", name, expect=0).data["tx"]
                for name in VOTERS[:2]]
        if ends:
            net.end_vote(number)
    last = certified(first)
    joiner.join_at("joined", [first], last)
    joiner.join("replayed", [first], "--full")
    first.cli("backup", "create", joiner.folder("file"), expect=0)
    net.cli("--data-dir", joiner.folder("restored"), "restore", joiner.folder("file"), expect=0)
    wanted = readings(net, first, txs)
    names = ("joined", "replayed", "restored")
    with contextlib.ExitStack() as stack:
        nodes = [stack.enter_context(Source(context, joiner.folder(name),
                                            f"bootstrap={address(first)}")) for name in names]
        invariants.same_state_root([first, *nodes])
        expect("the first blocks held", [int(node.status()["first_height"]) for node in nodes],
               [int(last["height"]) + 1, 1, 1])
        for node in nodes:
            wait_until("it reaches all who can confirm old blocks", 30, lambda node=node: sum(
                row["connected"] and row["role"] == "validator"
                for row in node.rpc("peer.list")["peers"]) == 4)
            wait_until("it has the certificate", 30, lambda node=node: node.rpc(
                "checkpoint.get")["height"] == last["height"])
            for words, got in readings(net, node, txs).items():
                expect(f"{words} on {node.name}", got, wanted[words])
    for node in net.nodes:
        node.stop()
    for name in names:
        with Source(context, joiner.folder(name)) as source:
            joiner.join_at(f"of-{name}", [source], last)
            with Source(context, joiner.folder(f"of-{name}"), alone=False) as heir:
                invariants.same_state_root([source, heir])
                expect("an ended vote's ballots", heir.cli("vote", "list", "1", expect=0).data,
                       wanted["vote", "list", "1"])
        net.cli("--data-dir", heir.folder, "db", "check", expect=0)


def test_snapshots_by_the_daemon(context):
    """If all peers have pruned, a validator that lost its database runs state
    sync automatically and signs again, but a node that joined with --full or
    already has blocks does not. SIGTERM cancels the restart for state sync."""
    # A heartbeat could make block 1 empty, and a validator recovers empty blocks from its
    # sign log. It would then have a block, and would not start state sync.
    net = context.network(settings=["keep=2s"], params=[
        "checkpoint.blocks=1", "proposal.max_open=100", "standard.voting_ms=7000000",
        "consensus.heartbeat_ms=0"])
    first, lost = net.nodes[0], net.nodes[3]
    joiner = Joiner(context, first)
    for name in ("auditor", "late"):
        joiner.join(name, [first], "--full")
    os.remove(joiner.folder("late/from-genesis"))
    with Source(context, joiner.folder("late"), alone=False) as late:
        number = net.propose("henry_dao")
        had = wait_until("it has blocks", 30, late.height)
    beyond = first.height() + 1
    wait_until("all have pruned", 120, lambda: net.propose(random.choice(VOTERS[:2])) and all(
        int(node.status()["first_height"]) > beyond for node in net.nodes), 2)
    lost.stop()
    shutil.rmtree(os.path.join(lost.folder, "db"))
    lost.start(ready=False)
    wait_until("it has joined", 90, lambda: "installed the state snapshot" in lost.log())
    wait_until("it signs", 60, lambda: lost.status()["signing"])
    net.nodes[1].stop()
    ballots = Listener(lost).stream("types=ballot")
    invariants.vote(lost, VOTERS[0], number, "for")
    ballots.until(lambda event: event["proposal"] == number)
    expect("the HTTP listener was opened again after the restart",
           "http: serving" in lost.log().split(RESTART)[1], False)
    invariants.same_state_root(net.alive)
    for name, heights in (("auditor", [0]), ("late", range(had, beyond))):
        with Source(context, joiner.folder(name), alone=False) as node:
            wait_until("the node reports why it cannot sync", 60, lambda node=node: node.status()["stranded"])
            time.sleep(2)
            expect(f"{name} started over, and kept its blocks",
                   (RESTART in node.text(), node.height() in heights), (False, True))
    os.remove(joiner.folder("auditor/from-genesis"))
    log = run_until_signal(context, joiner.folder("auditor"), at_unlink=signal.SIGTERM)
    expect(log, (RESTART in log, log.count("started as")), (True, 1))
    assert "not restarting" in log


@pytest.mark.slow
@pytest.mark.parametrize("command", ["join", "wipe"])
def test_a_new_store_keeps_an_accepted_transaction(context, command):
    """A wiped validator finds no peer, starts at the genesis and accepts a
    transaction. The command then replaces the store that has the only copy."""
    net = context.network(params=["checkpoint.blocks=1"])
    *others, wiped = net.nodes
    net.propose("henry_dao")
    certified(others[0])
    joiner = Joiner(context, others[0])
    for node in net.nodes:
        node.stop()
    net.cli("--data-dir", wiped.folder, "db", "wipe", "--yes", expect=0)
    wiped.start(ready=False)
    wait_until("it has started at the genesis", 60, lambda: wiped.log().count("started as") == 2)
    tx = wiped.cli("members", "name", "Kept", "--as", "alice_whale", "--wait", "accepted",
                   expect=0).data["tx"]
    wiped.stop()
    for node in others:
        node.start(ready=False)
    for node in others:
        node.wait_ready()
    if command == "join":
        assert joiner.join(wiped.folder, others).data["snapshot"]
    else:
        net.cli("--data-dir", wiped.folder, "db", "wipe", "--yes", expect=0)
    wiped.start()
    wait_until("the transaction is finalised", 60,
               lambda: others[0].cli("tx", "show", tx).code == 0)


@pytest.mark.slow
def test_snapshots_recorded(context):
    """The current programs open the backups, pruned stores and state snapshots
    of earlier versions."""
    records = sorted(context.source.glob("tests/compat/*/pruned"))
    expect("records exist", bool(records), True)
    for record in records:
        folder = os.path.join(context.folder, record.parent.name)
        CommandLine(context.build).cli(
            "--data-dir", folder, "restore", str(record / "node.backup"), expect=0,
            environment={"BCAI_GOV_PASSPHRASE": "of the backup"})
        with Source(context, folder) as node:
            expect("the store is pruned", int(node.status()["first_height"]) > 1, True)
            wanted = json.loads((record / "votes.json").read_text())
            expect("the ballots", [{name: row[name] for name in wanted[0]}
                                   for row in node.cli("vote", "list", "1", expect=0).data], wanted)
            made = Joiner(context, node).join(f"of-{node.name}", [node]).data
        holds(context, made["dir"], made["snapshot"])
