"""Joins that verify a trusted checkpoint, when the validators have signed two
histories."""

import os
import pathlib
import shutil

import pytest

from lib import invariants
from lib.assertions import expect, expect_in
from lib.clock import Clock
from lib.daemon import Daemon
from lib.decisions import VOTERS, open_chains
from lib.joining import Joiner, Source, certified, copy_node, is_named
from lib.network import wait_until
from lib.output import label, short_key

pytestmark = pytest.mark.idle
PARAMS = ["checkpoint.blocks=1", "proposal.max_open=100", "constitutional.voting_ms=60000",
          "constitutional.delay_ms=0", "constitutional.timelock_ms=0",
          "standard.delay_ms=7000000"]
PEOPLE = [(name, 1000000, 100) for name in VOTERS[:3]]


def propose(net, node, title, *words):
    return node.cli("--keys", net.keys, "proposal", "submit", "--as", VOTERS[0], "--title", title,
                    *(words or ("--type", "standard")), expect=0).data["proposal"]


def turn(net, node, weight):
    """Start a new epoch by changing the only validator's weight."""
    number = propose(net, node, "A weight", "--type", "constitutional", "--action",
                     f"validators add {node.node_id} {weight}")
    wait_until("the vote opens", 30,
               lambda: node.rpc("proposal.get", proposal=number)["state"] == "voting")
    for name, _, _ in PEOPLE:
        node.cli("--keys", net.keys, "vote", str(number), "for", "--as", name, expect=0)
    net.move_on(60)
    wait_until("the next epoch", 60, lambda: int(node.status()["epoch"]) == 1)


def checkpoints(node):
    height = int(certified(node)["height"])
    while height:
        yield height
        height = int(node.rpc("checkpoint.get", height=height)["previous"])


def second_history(context, net):
    """Copy the validator's directory, with its key, so that the copy can fork
    the history."""
    first = net.nodes[0]
    first.stop()
    folder = copy_node(first.folder, os.path.join(context.folder, "twin"))
    first.start()
    return folder


def test_join_after_a_restart(context):
    """A restarted peer serves its newest checkpoint. If a peer has no recent snapshot,
    `join` reports that instead of a forgery, and `join --full` works."""
    net = context.network(validators=1, voters=PEOPLE,
                          params=[*PARAMS, "consensus.heartbeat_ms=200",
                                  "epoch.length_ms=86400000"],
                          clock=Clock(context).for_all_processes())
    joiner = Joiner(context, net.nodes[0])
    net.nodes[0].stop()
    with Source(context, net.nodes[0].folder) as peer:
        propose(net, peer, "First")
        certified(peer)
        peer.behave("outdated")
        joiner.join("early", [peer])
        turn(net, peer, 7)
        propose(net, peer, "Last")
        newest = certified(peer)
        trust = ["--trust", f"{newest['height']}:{newest['digest']}"]
        for how, code in ("outdated", 7), ("empty", 6):
            peer.behave(how)
            refusal = joiner.join("refused", [peer], *trust, expect=code).out
            expect_in("any transaction triggers a new snapshot", refusal)
            assert "verification failed" not in refusal and "do not rely" not in refusal
            expect_in("the history matches", joiner.join(how, [peer], "--full", *trust).err)
            joiner.is_refused([peer], ["--full", "--trust", f"{newest['height']}:{'ab' * 32}"],
                              6, "do not trust peer")
        peer.behave("")
        wait_until("an idle block", 30, lambda: peer.height() > int(newest["height"]))
    shutil.rmtree(os.path.join(peer.folder, "snapshots"))
    with Source(context, peer.folder) as restarted:
        snapshot = joiner.join("late", [restarted], *trust).data["snapshot"]
        expect("the snapshot", snapshot["height"], newest["height"])


def test_trusted_checkpoint_by_option(context):
    """Given two histories with one genesis, --trust identifies the true history
    and names the peer that serves the other; without --trust the join also
    fails."""
    net = context.network(validators=1, voters=PEOPLE, params=PARAMS,
                          clock=Clock(context).for_all_processes())
    first = net.nodes[0]
    joiner = Joiner(context, first)
    with Source(context, second_history(context, net)) as twin:
        turn(net, twin, 7)
        turn(net, first, 9)
        propose(net, first, "True")
        true = certified(first)
        propose(net, first, "Later")
        while int(certified(twin)["height"]) <= int(certified(first)["height"]):
            propose(net, twin, "Made up")
        forged = joiner.join("forged", [twin], "--full").data["dir"]
        with Source(context, forged, alone=False) as copy:
            invariants.same_state_root([twin, copy])
            wait_until("it has all certificates", 60, lambda: all(
                copy.rpc("checkpoint.get", height=height) for height in checkpoints(twin)))
            joiner.join("warm", [copy])
    trust = f"{true['height']}:{true['digest']}"
    block = f"{true['height']}:0X{true['block_hash'].upper()}"
    with Source(context, forged) as liar:
        joiner.is_refused([first, liar], [], 6, "conflicting certified histories", short_key(liar))
        for options in (["--trust", trust], ["--trust", block], ["--full", "--trust", trust]):
            joiner.is_refused([first, liar], options, 6, f"do not trust peer {short_key(liar)}:")
        liar.behave("epochs")
        is_named(joiner.join("past-a-lie", [first, liar]), liar,
                 "the proof of consensus epoch 1")
    for given, code, says in (
            (true["digest"], 3, "HEIGHT:HASH"), (trust[:-1], 3, "64 hex digits"),
            (f"0:{true['digest']}", 3, "a height of at least 1"),
            (f"9,000:{true['digest']}", 6, "cannot be verified against"),
            (f"{true['height']}:{true['state_root']}", 6, "use the checkpoint's digest")):
        joiner.is_refused([first], ["--trust", given], code, says)
    joiner.join("by-block", [first], "--trust", block)
    made = joiner.join("heir", [first], "--trust", trust).data
    expect("the epoch", made["snapshot"]["epoch"], "1")
    with Source(context, made["dir"]) as heir:
        joiner.join("next", [heir], "--trust", trust)
        joiner.is_refused([heir], ["--trust", block], 6, "it does not have the blocks")
    with Source(context, joiner.folder("by-block"), alone=False) as follower:
        propose(net, first, "And on")
        invariants.same_state_root([first, follower])
    follower.cli("db", "wipe", "--yes", expect=0)
    joiner.join("by-block", [first], "--trust", f"{true['height']}:{'ab' * 32}", expect=6)
    with Daemon(context, follower.folder, codes=(78,)) as unwitnessed:
        unwitnessed.process.wait(30)
    expect("its key", joiner.join("by-block", [first], "--trust", trust).data["node_id"],
           follower.node_id)


def test_trusted_checkpoint_from_main_chain(context):
    """A join verifies the history against the latest anchor, located by
    --anchor or by the configuration, and rejects a peer with a different
    history."""
    net = context.network(validators=1, observers=1, voters=PEOPLE, chains=1,
                          params=[*PARAMS, "anchor.ms=1000"])
    first, chain = net.nodes[0], net.chains[0]
    open_chains(net)
    joiner = Joiner(context, first)
    anchor = ["--anchor", f"{chain.gateway}@{chain.url}"]

    def anchored():
        return chain.call(chain.gateway, "lastAnchor()(uint64)")

    with Source(context, second_history(context, net)) as twin:
        forked = first.height()
        wait_until("an anchor of the true history", 90,
                   lambda: anchored() > forked or not propose(net, first, "True"), 2)
        chain.rpc("evm_setIntervalMining", 0)
        chain.rpc("evm_setAutomine", False)
        while twin.height() <= anchored():
            propose(net, twin, "Made up")
        certified(twin)
        joiner.is_refused([twin], anchor, 6, label(first), "the main chain's anchor")
        settings = pathlib.Path(first.folder, "config.yaml").read_text()
        settings = settings[settings.index("main_chain:"):]
        pathlib.Path(joiner.folder("refused"), "config.yaml").write_text(settings)
        joiner.is_refused([twin], [], 6, label(first), "the main chain's anchor")
    joiner.is_refused([first], ["--anchor", chain.url], 3, "GATEWAY@ENDPOINT")
    joiner.is_refused([first], ["--anchor", f"0x{'12' * 20}@{chain.url}"], 1, "no gateway")
    made = joiner.join("refused", [first]).data
    expect("the witness", [(w["kind"], int(w["height"])) for w in made["witnesses"]],
           [("anchor", anchored())])
    kept = pathlib.Path(made["dir"], "config.yaml").read_text()
    expect("the configuration", (kept.startswith(settings), first.node_id in kept), (True, True))
    with Source(context, joiner.join("unasked", [first]).data["dir"]) as heir:
        joiner.join("next", [heir], *anchor)
    invariants.same_state_root(net.nodes)
    first.stop()
    net.cli("--data-dir", first.folder, "db", "wipe", "--yes", expect=0)
    first.start()
    wait_until("the log reports the verification", 30,
               lambda: "verified against the anchor on the main chain" in first.log())
    chain.rpc("evm_setIntervalMining", 1)
    wiped = first.height()
    wait_until("the validator anchors again", 90,
               lambda: anchored() > wiped or not propose(net, first, "On"), 2)
