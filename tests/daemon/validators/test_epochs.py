"""Consensus epoch transitions that follow votes on the validator set."""

import os
import random
import re
import shutil
import signal
import threading
import time

import pytest

from lib import invariants
from lib.assertions import expect
from lib.clock import Clock
from lib.load import Load
from lib.network import Failure, wait_until
from lib.output import label
from lib.upgrade import BUILD, VOTERS, decide_upgrade, nobody_is_accused
from lib.validators import epoch_of

# After the ballots, the clock skips all but the last four seconds of a vote.
SKIPPED_S = 60
PARAMS = ["technical.voting_ms=60000", f"constitutional.voting_ms={1000 * (SKIPPED_S + 4)}",
          "constitutional.delay_ms=0", "standard.voting_ms=7000000",
          "proposal.max_open=100", "consensus.heartbeat_ms=3600000"]
CROWD = [f"voter{i}" for i in range(60)]
# The accounts that decide proposals, and the accounts that generate load.
PEOPLE = [(name, 1000000, 100) for name in ["henry_dao", *VOTERS]] + \
    [(name, 1000, 1) for name in CROWD]


class Changing:
    """A network whose validator set changes. It produces no heartbeat
    blocks."""

    def __init__(self, context, *params):
        self.net = context.network(voters=PEOPLE, params=[*PARAMS, *params],
                                   clock=Clock(context))
        self.decided = 0

    def decide(self):
        """Propose a new weight for one validator, and vote for it."""
        key = self.net.nodes[self.decided % 4].node_id
        weight = 101 + self.decided % 20
        self.decided += 1
        by = self.net.alive[0]
        number = by.cli(
            "proposal", "submit", "--as", "henry_dao", "--type",
            "constitutional", "--title", "Another weight", "--action",
            f"validators add {key} {weight}", expect=0).data["proposal"]
        self.net.wait_state(number, "voting")
        self.net.vote([str(number), "for"], VOTERS)
        self.net.move_on(SKIPPED_S)
        return number

    def wait_epoch(self, epoch, nodes=None):
        for node in nodes or self.net.alive:
            wait_until(f"{node.name} is in epoch {epoch}", 60,
                       lambda node=node: epoch_of(node) >= epoch, pause=0.02)

    def turn(self, times=1):
        """Advance by at least `times` epochs, using overlapping votes."""
        target = epoch_of(self.net.alive[0]) + times
        while epoch_of(self.net.alive[0]) < target:
            left = target - epoch_of(self.net.alive[0])
            numbers = [self.decide() for _ in range(left)]
            for number in numbers:
                self.net.wait_state(number, "executed", seconds=60)
            wait_until("the decided weights are in effect", 60, self.is_settled)
        self.wait_epoch(target)

    def is_settled(self):
        rows = self.net.alive[0].rpc("validator.list")["validators"]
        return all(row["weight"] == row["pending_weight"] for row in rows)

    def check(self, acknowledged=None):
        """Check that all nodes have the same history, and that no validator was
        accused or ignored."""
        if acknowledged is not None:
            invariants.acknowledged_kept(self.net.nodes, acknowledged)
        nobody_is_accused(self.net)
        invariants.same_history(self.net.nodes)
        if any("ignoring messages from validator" in node.log() for node in self.net.nodes):
            raise Failure("a node ignored a validator's messages")


def open_vote(net):
    number = net.propose("henry_dao")
    net.wait_state(number, "voting")
    return number


@pytest.mark.critical
def test_epochs_after_an_upgrade(context):
    """In a network founded with protocol version 2, a vote on validators takes
    effect only when version 3 activates."""
    changing = Changing(context, "protocol=2")
    net = changing.net
    first = net.nodes[0]
    net.wait_state(changing.decide(), "executed")
    height = first.height() + 60
    told = first.cli(
        "proposal", "submit", "--as", "henry_dao", "--type", "technical",
        "--title", "Turns", "--action", f"upgrade 3 {BUILD} {height}",
        "--dry-run", expect=0).data["preview"]["validators"]
    if (told["decided_before"], told["epoch"], told["waits_for"],
            len(told["named"])) != (True, 1, None, 1):
        raise Failure(f"the preview does not show the pending change: {told}")
    decide_upgrade(net, 3, height)
    if changing.is_settled() or epoch_of(first) != 0:
        raise Failure("validators have changed by version 2")
    with Load(net, CROWD, [open_vote(net)]) as work:
        changing.wait_epoch(1)
        work.wait_acknowledged(2)
    if first.height() < height or not changing.is_settled():
        raise Failure(f"epoch 1 has begun at height {first.height()} with "
                      f"{first.rpc('validator.list')}")
    changing.turn()
    changing.check(work.acknowledged)
    invariants.same_state_root(net.nodes)


@pytest.mark.critical
def test_epochs_killed(context):
    """Killing one node or all nodes under load around the end of an epoch loses
    nothing, and the next epoch begins."""
    changing = Changing(context)
    net = changing.net
    chance = random.Random(10)
    with Load(net, CROWD, [open_vote(net) for _ in range(4)]) as work:
        for turn in range(context.rounds(2, 100)):
            node = net.nodes[turn % 4]
            epoch = epoch_of(node)
            work.every_s = 2 * context.leisure_s
            number = changing.decide()
            other = net.nodes[(turn + 1) % 4]
            row = other.rpc("proposal.get", proposal=number)
            moment = int(row["voting_end_ms"]) / 1000 - net.ahead + chance.uniform(-0.1, 0.4)
            # Apply the full load from well before the epoch ends until all
            # nodes are back.
            time.sleep(max(0, moment - 1 - time.time()))
            work.every_s = 0
            time.sleep(max(0, moment - time.time()))
            killed = net.nodes if turn % 5 == 1 else [node]
            for each in killed:
                each.kill()
            changing.wait_epoch(epoch + 1)
            for each in killed:
                each.start(ready=False)
            for each in killed:
                each.wait_ready()
            changing.wait_epoch(epoch + 1)
    changing.check(work.acknowledged)
    invariants.same_state_root(net.nodes)


def told_away(node):
    """The labels of the validators that the node's health check reports as
    inactive."""
    text, = [row["text"] for row in node.rpc("node.health")["checks"]
             if row["name"] == "validators"]
    return re.findall(r"; ([^;]+) has proposed no block since height [1-9]\d*, \d.*? ago", text)


@pytest.mark.critical
def test_epochs_missed(context):
    """A validator stays in the set, catches up and signs after ten epochs
    offline, after losing its database, or after being restored from an
    earlier epoch; `health` reports it while it is offline."""
    changing = Changing(context)
    net = changing.net
    copied, away = net.nodes[2], net.nodes[3]
    copy = os.path.join(context.folder, "copy")
    copied.stop()
    shutil.copytree(copied.folder, copy, symlinks=True,
                    ignore=shutil.ignore_patterns("*.sock"))
    copied.start()
    away.kill()
    changing.turn(10)
    expect("validators reported as inactive", told_away(net.nodes[0]), [label(away)])
    row, = [row for row in net.nodes[0].rpc("validator.list")["validators"]
            if row["node_id"] == away.node_id]
    expect("its row", (row["state"], int(row["weight"]) > 100,
                          row["since_epoch"]), ("validator", True, 0))
    away.start()
    changing.wait_epoch(epoch_of(net.nodes[0]))

    copied.stop()
    shutil.rmtree(copied.folder)
    shutil.copytree(copy, copied.folder, symlinks=True)
    copied.start()
    changing.wait_epoch(epoch_of(net.nodes[0]))

    away.stop()
    shutil.rmtree(os.path.join(away.folder, "db"))
    away.start()
    changing.wait_epoch(epoch_of(net.nodes[0]))

    # A quorum needs three validators, so both recovered nodes must sign.
    net.nodes[0].kill()
    changing.turn()
    net.nodes[0].start()
    changing.wait_epoch(epoch_of(away))
    expect("it is still reported as inactive", label(away) in told_away(away), False)
    changing.check()
    invariants.same_state_root(net.nodes)


def test_leave_waits_for_pending_nonce(context):
    """`validator leave` waits for a pending transaction of the node's account
    that uses the same nonce."""
    net = context.network(validators=5)
    node, frozen = net.nodes[0], net.nodes[3:]
    words = ["--data-dir", node.folder, "--keys", os.path.join(node.folder, "keys")]
    for other in frozen:
        other.signal(signal.SIGSTOP)
    thaw = threading.Timer(2.5, lambda: [other.signal(signal.SIGCONT) for other in frozen])
    try:
        first = net.cli(*words, "members", "name", "leaver", "--as", "node", "--wait",
                        "accepted", expect=0).data
    finally:
        thaw.start()
    left = net.cli(*words, "validator", "leave", "--yes", "--timeout", "120", expect=0).data
    thaw.join()
    expect("its nonce is a later one", int(left["nonce"]) > int(first["nonce"]), True)
