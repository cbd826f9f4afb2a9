"""One fault after the other, drawn by a seed, with never more than one node of
four in trouble."""

import random
import time

from lib import invariants
from lib.basics import choose_seed
from lib.chaos.faults import NodeFaults
from lib.load import Load
from lib.network import Failure
from lib.partition import VOTERS, boot, finish, start


def test_chaos(context):
    """Any fault after any other, one node at a time, loses nothing, and the
    three others continue to finalise ballots"""
    seed = choose_seed()
    chance = random.Random(seed)
    net, proxy, cables = start(context, ["proposal.max_open=100"])
    whole = True
    with proxy:
        numbers = [boot(net)]
        numbers += [net.propose("proposer")
                    for _ in range(40 if context.soak else 4)]
        for number in numbers:
            net.wait_state(number, "voting")
        faults = NodeFaults(net, proxy, cables, chance)
        kinds = [faults.kill, faults.freeze, faults.cut_off, faults.delay,
                 faults.disconnect, faults.lose_database, faults.stop]
        with Load(net, [v[0] for v in VOTERS[:60]], numbers, threads=4,
                  pinned=True) as work:
            work.wait_acknowledged(5)
            for _ in range(context.rounds(8, 100)):
                node = chance.choice(net.nodes)
                fault = chance.choice(kinds)
                print(fault.__name__, node.name)
                mend = fault(node)
                time.sleep(chance.uniform(0.1, 3))
                if whole:
                    # More than the clients can have had in progress.
                    work.wait_acknowledged(5)
                mend()
                whole = chance.random() < 0.7
                if whole:
                    invariants.height_everywhere(net.nodes)
        finish(net, proxy, numbers[0], work.acknowledged)
    for node in net.nodes:
        if node.rpc("evidence.list")["evidence"]:
            raise Failure("somebody contradicted itself")
