"""Clocks that jump."""

import os
import re
import subprocess
import time

import pytest

from lib import invariants
from lib.clock import Clock
from lib.faults import PARAMS, VOTERS, settle, start
from lib.load import Load
from lib.network import Failure, wait_until
from lib.output import finding, label


def restart(net, index, clock, seconds):
    """The node, again, with its clock so many seconds beside the right time."""
    clock.set(seconds)
    victim = net.nodes[index]
    victim.stop()
    victim.start(environment=clock.environment)
    return victim


def expect_finding(node, word, ok, says):
    """What `health` or `doctor` says of the clock, and its exit code."""
    options = ["--data-dir", node.folder] if word == "doctor" else []
    result = node.cli(word, *options, expect=0 if ok else 6)
    rows = result.data if word == "doctor" else result.data["checks"]
    row = finding(rows)
    if row["ok"] != ok or says not in row["text"]:
        raise Failure(f"{word} of {node.name}: {row}, not {says!r}")


def wait_measured(node, says):
    """A measurement is short by the delay of its ping. A faster ping replaces it."""
    wait_until(f"{node.name} reports {says!r}", 30, lambda: says in finding(
        node.rpc("node.health")["checks"])["text"])


@pytest.mark.slow
def test_clock_ahead(context):
    """The blocks of a validator whose clock is 3 s ahead are accepted; it says
    that its clock is wrong, and so do the others, until it is right"""
    net, numbers = start(context)
    clock = Clock(context)
    victim = restart(net, 3, clock, 3)
    other = net.nodes[0]
    name = label(victim)
    whose = f"the clock of validator {name}"
    # The log has the first measurement, which a slow ping makes too small.
    wait_until("the others' logs tell of the clock", 30, lambda: all(
        re.search(rf"{re.escape(whose)} is ([0-2]\.\d|3\.0) s ahead", node.log())
        for node in net.nodes[:3]))
    wait_measured(victim, "is 3.0 s ahead")
    wait_measured(other, f"validator {name} is 3.0 s ahead")
    expect_finding(victim, "health", False, "is 3.0 s ahead")
    expect_finding(victim, "doctor", False, "is 3.0 s ahead")
    expect_finding(other, "health", True, f"validator {name} is 3.0 s ahead")
    expect_finding(other, "doctor", True, f"validator {name} is 3.0 s ahead")
    low = other.height()
    with Load(net, [name for name, *_ in VOTERS[:60]], numbers) as work:
        wait_until("40 more blocks", 60, lambda: other.height() >= low + 40)
    by_victim = sum(other.rpc("block.get", height=height)["proposer"] ==
                    victim.node_id for height in range(low + 1, low + 41))
    print(f"{by_victim} of 40 blocks are by the node that is ahead")
    if by_victim < 4:
        raise Failure("its blocks are refused")
    ahead = int(other.status()["block_time_ms"]) / 1000 - time.time()
    if ahead > 1:
        raise Failure(f"block time is {ahead:.1f} s ahead")
    clock.set(0)
    wait_until("the others' logs tell of its end", 30, lambda: all(
        f"{whose} agrees" in node.log() for node in net.nodes[:3]))
    wait_until("it has measured all clocks anew", 20, lambda: "agrees" in finding(
        victim.rpc("node.health")["checks"])["text"])
    told = other.log().count(whose)
    if told > 3:
        raise Failure(f"{told} lines about one clock")
    settle(net, numbers, work.acknowledged)


def test_clock_behind(context):
    """Votes end in time with one of four validators down and the clock of
    another 10 minutes behind"""
    net = context.network(voters=VOTERS, params=["standard.voting_ms=8000"])
    clock = Clock(context)
    victim = restart(net, 3, clock, -600)
    # The last measurement of a dead validator counts for another minute.
    wait_measured(victim, "is 10 min 0 s behind")
    net.nodes[0].kill()
    number = net.propose("proposer", title="Ends in time")
    for node in net.alive:
        wait_until(f"voting has started on {node.name}", 30, lambda node=node: node.rpc(
            "proposal.get", proposal=number)["state"] != "submitted")
    began = time.monotonic()
    net.wait_state(number, "rejected", seconds=40)
    print(f"it ended after {time.monotonic() - began:.1f} s")
    expect_finding(victim, "health", False, "is 10 min 0 s behind")


def test_clock_idle(context):
    """A node that is two hours ahead accepts a ballot with the right time, and neither
    moves block time nor makes an idle network end a vote before its time"""
    net, numbers = start(context)
    clock = Clock(context)
    victim = net.nodes[3]
    victim.stop()
    victim.start(environment=clock.environment)
    number = net.propose("proposer", title="Ends in time")
    net.wait_state(number, "voting")
    clock.set(7200)
    wait_until("it reports the validators' time", 30,
               lambda: abs(int(victim.status()["now_ms"]) / 1000 - time.time()) < 2)
    assert victim.status()["clock_ahead_ms"] > 7_000_000
    ballot = net.nodes[0].cli("--dry-run", "vote", str(number), "for", "--as", VOTERS[0][0],
                              expect=0).data["raw"]
    assert victim.rpc("tx.submit", tx=ballot)["result"]["code"] == 0
    time.sleep(6)
    for node in net.nodes[:3]:
        ahead = int(node.status()["block_time_ms"]) / 1000 - time.time()
        if ahead > 2:
            raise Failure(f"block time is {ahead:.1f} s ahead")
        state = node.rpc("proposal.get", proposal=number)["state"]
        if state != "voting":
            raise Failure(f"the vote has ended: {state}")
    clock.set(0)
    settle(net, numbers, None)
    wait_until("the node with the right time is ready", 30,
               lambda: victim.rpc("node.ready")["ready"])


def test_deadlines_on_a_fast_machine(context):
    """The command line measures a deadline with its node's corrected clock."""
    net, _ = start(context)
    clock = Clock(context)
    number = net.propose("proposer", title="Still open")
    net.wait_state(number, "voting")
    victim = restart(net, 3, clock, 400 * 24 * 3600)
    wait_measured(victim, "ahead of the validators' median time")
    text = subprocess.run([os.path.join(context.build, "bcai-gov"), "--socket", victim.socket, "tally", str(number)],
                          env=clock.environment, capture_output=True, text=True, check=True, timeout=60).stdout
    assert "closes" in text and " ago" not in text and "overdue" not in text, text


def test_clock_even_split(context):
    """With two of four clocks behind, no validator blames one group."""
    net = context.network()
    clock = Clock(context)
    for index in (2, 3):
        restart(net, index, clock, -7200)
    for node in net.nodes:
        wait_measured(node, "either group may be wrong")
    expect_finding(net.nodes[3], "health", False, "check the date on every validator")
    expect_finding(net.nodes[0], "health", False, "this machine is ")
    assert "roll back" not in net.nodes[0].log()
    clock.set(0)
    wait_measured(net.nodes[0], "agrees")


def test_clock_all_ahead(context):
    """When all clocks were an hour ahead and are put right, votes become final as
    before, and every node tells that block time is ahead until it is not"""
    net = context.network(voters=VOTERS, params=PARAMS, clock=Clock(context))
    net.move_on(3600)
    number = net.propose("proposer")
    net.wait_state(number, "voting")
    net.move_on(-3600)
    ahead = int(net.nodes[0].status()["block_time_ms"]) / 1000 - time.time()
    if ahead < 3500:
        raise Failure(f"block time is only {ahead:.1f} s ahead")
    for voter, *_ in VOTERS[:20]:
        invariants.vote(net.nodes[0], voter, number, "for")
    says = "ahead of the validators' clocks"
    wait_until("all logs tell that block time is ahead", 30, lambda: all(
        f"min {says}" in node.log() or f"s {says}" in node.log()
        for node in net.nodes))
    for node in net.nodes:
        expect_finding(node, "health", False, says)
        expect_finding(node, "doctor", False, says)
    net.move_on(3700)
    wait_until("all logs tell of its end", 30, lambda: all(
        "clocks have caught up with block time" in node.log() for node in net.nodes))
    expect_finding(net.nodes[0], "health", True, "agrees")
    settle(net, [number], None)
    for node in net.nodes:
        if node.rpc("evidence.list")["evidence"]:
            raise Failure("somebody contradicted itself")
