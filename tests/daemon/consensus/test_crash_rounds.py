"""Repeated crashes, lost databases and outdated directories, in a network that
four organisations founded."""

import os
import random
import shutil
import signal
import time

import pytest

from lib import invariants
from lib.backups import NOT_THERE, copy, lose_database
from lib.basics import choose_seed
from lib.faults import (PARAMS, VOTERS, load, nobody_contradicts, open_votes, settle,
                        signs)
from lib.founders import Founders
from lib.network import Failure, wait_until

# More than two thirds of four.
QUORUM = 3
# The time within which votes must be finalised again once a quorum runs, and
# within which every node must sign again.
RETURN_S = 20
# The number of ballots from earlier rounds that are checked again after each
# round.
SAMPLE = 200


def backup_of(node):
    return f"{node.folder}.backup"


def put_back(node):
    shutil.rmtree(node.folder)
    os.rename(backup_of(node), node.folder)


# Each round is (nodes killed together, how many of their directories are
# damaged, the damage). An outdated copy starts only while all other nodes are
# up, because it cannot recover votes that only a stopped node has received.
ROUNDS = [
    (1, 0, None),
    (4, 0, None),
    (1, 1, lose_database),
    (2, 1, lose_database),
    (4, 1, lose_database),
    (2, 2, lose_database),
    (4, 2, lose_database),
    (1, 1, put_back),
    (1, 1, put_back),
    (1, 1, put_back),
]


class Rounds:
    """Plays the rounds in random order, each kind once before any is
    repeated."""

    def __init__(self, net, chance):
        self.net = net
        self.chance = chance
        self.left = []
        self.name = None

    def play(self):
        """Play one round, and return the time since which a quorum has been
        running."""
        self.left = self.left or self.chance.sample(ROUNDS, len(ROUNDS))
        killed, changed, change = self.left.pop()
        nodes = self.chance.sample(self.net.nodes, killed)
        self.name = f"{' '.join(node.name for node in nodes)} killed"
        if change:
            self.name += f", {change.__name__} {changed}"
        if change is put_back:
            age_s = 10 ** self.chance.uniform(-2, 0.5)
            self.name += f" {age_s:.3f} s old"
            copy(nodes[0], backup_of(nodes[0]))
            time.sleep(age_s)
        for node in nodes:
            node.signal(signal.SIGKILL)
            node.alive = False
        since = time.monotonic()
        for node in nodes:
            node.wait_gone(10)
        for node in nodes[:changed]:
            change(node)
        self.chance.shuffle(nodes)
        for node in nodes:
            is_short = len(self.net.alive) < QUORUM
            node.start(ready=False)
            if is_short:
                since = time.monotonic()
        return since


def all_is_well(net, work, since, kept):
    """Check that the network has recovered, and return the longest time without
    a finalised ballot after `since`."""
    work.wait_acknowledged(1, RETURN_S)
    for node in net.nodes:
        wait_until(f"{node.name} signs again", RETURN_S,
                   lambda node=node: signs(node))
    invariants.height_everywhere(net.nodes)
    longest = work.longest_wait(since, time.monotonic())
    if longest > RETURN_S:
        raise Failure(f"nothing was final for {longest:.1f} s")
    invariants.acknowledged_kept(net.nodes, kept)
    nobody_contradicts(net)
    return longest


def nobody_logs_errors(net):
    """A node is designed to recover from all these faults, so it must log no
    error."""
    for node in net.nodes:
        for line in node.log().splitlines():
            if line.split()[1:2] == ["error"]:
                raise Failure(f"{node.name} logged: {line}")


@pytest.mark.critical
def test_rounds(context):
    """A network under load survives repeated kills, lost databases and outdated
    directory copies: votes are finalised again within seconds, no
    acknowledged ballot is lost, and no validator double-signs."""
    seed = choose_seed()
    chance = random.Random(seed)
    net = Founders(context, 4, VOTERS)
    net.found([*PARAMS, "standard.delay_ms=0"])
    numbers = open_votes(net, 60 if context.soak else 3)
    rounds = Rounds(net, chance)
    count, told = context.rounds(10, 200), 0
    with load(net, numbers, threads=4, pinned=True, excused=NOT_THERE) as work:
        for turn in range(count):
            work.wait_acknowledged(5)
            try:
                since = rounds.play()
                known = len(work.acknowledged)
                kept = work.acknowledged[told:known] + random.sample(
                    work.acknowledged[:told], min(told, SAMPLE))
                wait = all_is_well(net, work, since, kept)
            except Failure as failure:
                raise Failure(f"round {turn}, {rounds.name}: {failure}") \
                    from failure
            print(f"round {turn}, {rounds.name}: final again within {wait:.1f} s")
            told = known
    settle(net, numbers, work.acknowledged)
    nobody_logs_errors(net)
    print(f"{count} rounds, {len(work.acknowledged)} ballots kept")
