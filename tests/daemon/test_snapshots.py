"""Joining by snapshot: from peers that fail, and when the joiner does."""

import os
import random
import shutil
import time

from lib import invariants
from lib.decisions import expect
from lib.joining import Joiner, Large, Source, certified
from lib.network import Failure, wait_until



def row_of(result, node):
    return next(row for row in result.data["peers"] if row["node_id"] == node.node_id)


def is_named(result, node, says):
    fault = row_of(result, node)["fault"] or ""
    if says not in fault or f"{node.node_id} {fault}" not in result.err:
        raise Failure(f"{node.name} is not named for {says!r}: {result.out} {result.err}")


def holds(context, folder, snapshot):
    """A node starts there with just that state."""
    with Source(context, folder) as node:
        status = node.status()
    expect("the state", (status["height"], status["state_root"]),
           (snapshot["height"], snapshot["state_root"]))


def test_snapshots_from_bad_peers(context):
    """Peers that lie, fall silent, end or have an old snapshot are named, and the
    join goes on with another; from good ones the chunks come at once"""
    net = Large(context)
    first = net.nodes[0]
    joiner = Joiner(context, first)
    certified(first)
    joiner.join("old", [first])
    net.load("--network", net.folder)
    newest = certified(first)

    def has_newest(name):
        shutil.rmtree(joiner.folder(name), ignore_errors=True)
        return joiner.join(name, [first]).data["snapshot"]["height"] == newest["height"]

    for name in ("good", "bad"):
        wait_until("the newest checkpoint is offered", 90, lambda name=name: has_newest(name), 1)
    first.stop()
    with Source(context, joiner.folder("good")) as good, \
            Source(context, joiner.folder("old")) as old, \
            Source(context, joiner.folder("bad"), codes=(0, 1)) as bad:
        good.behave("slow")
        bad.behave("slow")
        result = joiner.join("all", [old, good, bad])
        is_named(result, old, "offered an older snapshot")
        gave = [row_of(result, node)["chunks"] for node in (good, bad)]
        if min(gave) == 0 or sum(gave) != result.data["snapshot"]["chunks"]:
            raise Failure(f"two good peers gave {gave}")
        bad.behave("chunk")
        joiner.is_refused([bad], ["--timeout", "3"], 7, bad.node_id, "false chunk")
        bad.behave("size")
        joiner.join("size", [bad, good], "--timeout", "5")
        holds(context, joiner.folder("size"), newest)
        for how, says in (("chunk", "sent a false chunk"), ("head", "sent a false snapshot"),
                          ("offer", "no quorum signed"), ("none", "stopped serving"),
                          ("silent", "stopped answering"), ("exit", "went away")):
            bad.behave(how)
            result = joiner.join(how, [bad, good])
            is_named(result, bad, says)
            expect("the good one's fault", row_of(result, good)["fault"], None)
            holds(context, joiner.folder(how), newest)


def test_snapshots_join_killed(context):
    """A join that was cut off goes on where it was; killed 50 times, it leaves a
    whole node or none"""
    first = Large(context).nodes[0]
    joiner = Joiner(context, first)
    certified(first)
    snapshot = joiner.join("source", [first]).data["snapshot"]
    first.stop()
    with Source(context, joiner.folder("source")) as source:
        source.behave("silent")
        joiner.is_refused([source], ["--timeout", "3"], 7, "stopped answering")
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
    """Before the first checkpoint a joiner starts from the genesis, and is told so"""
    net = context.network(validators=1, params=["checkpoint.ms=3600000"])
    joiner = Joiner(context, net.nodes[0])
    result = joiner.join("early", net.nodes)
    expect("the snapshot", result.data["snapshot"], None)
    expect("it is told", "starts from the genesis" in result.err, True)
    joiner.is_refused(net.nodes, ["--trust", "1:" + "ab" * 32], 6, "could be compared")
    net.propose("henry_dao")
    with Source(context, joiner.folder("early"), alone=False) as early:
        invariants.same_state_root([early, *net.nodes])
