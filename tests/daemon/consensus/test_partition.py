"""Networks that fall apart and grow together, through the fault proxy."""

import time

import pytest

from lib.invariants import has_block_after
from lib.load import Load
from lib.network import Failure, wait_until
from lib.partition import VOTERS, boot, finish, start


def test_partition_minority(context):
    """A node cut off finalises nothing, the three others go on, and after the
    heal it has what they have"""
    net, proxy, cables = start(context)
    with proxy:
        number = boot(net)
        cables.part([0, 1, 2], [3])
        cut = time.time()
        time.sleep(1)
        net.nodes[3].alive = False
        with Load(net, [v[0] for v in VOTERS[:60]], [number]) as work:
            work.wait_acknowledged(30)
        net.nodes[3].alive = True
        if has_block_after(net.nodes[3], cut):
            raise Failure("the node cut off went on alone")
        finish(net, proxy, number, work.acknowledged)


@pytest.mark.core
def test_partition_halves(context):
    """Two halves both stand still, and the network goes on after the heal"""
    net, proxy, cables = start(context)
    with proxy:
        number = boot(net)
        cables.part([0, 1], [2, 3])
        cut = time.time()
        time.sleep(1)
        for node, voter in ((net.nodes[0], "voter0"), (net.nodes[3],
                                                       "voter1")):
            result = node.cli("--timeout", "3", "vote", str(number), "for",
                              "--as", voter)
            if result.code != 7:
                raise Failure(f"a vote in one half: exit {result.code} "
                              f"{result.out}")
        if any(has_block_after(node, cut) for node in net.nodes):
            raise Failure("a half finalised a block")
        proxy.heal()
        wait_until("both votes that waited are counted", 40, lambda: int(
            net.nodes[1].rpc("tally.get", proposal=number)
            ["choices"]["for"]["voters"]) == 2)
        finish(net, proxy, number, None)


@pytest.mark.slow
def test_partition_moving(context):
    """Partitions that move every few seconds under load, with slow links in
    between, lose nothing"""
    net, proxy, cables = start(context)
    rounds = [([0, 1, 2], [3]), ([0, 1, 3], [2]), ([0, 2], [1, 3]),
              ([1, 2, 3], [0]), ([0], [1], [2], [3]), ([0, 2, 3], [1])]
    with proxy:
        number = boot(net)
        with Load(net, [v[0] for v in VOTERS[:60]], [number]) as work:
            work.wait_acknowledged(5)
            for groups in rounds * (10 if context.soak else 1):
                cables.part(*groups)
                proxy.delay([(0, 1), (2, 3)], 0.05)
                time.sleep(2)
                proxy.sever([(1, 0), (3, 1)])
                time.sleep(0.5)
            proxy.heal()
            work.wait_acknowledged(10)
        finish(net, proxy, number, work.acknowledged)
