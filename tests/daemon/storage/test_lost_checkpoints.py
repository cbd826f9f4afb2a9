"""Checkpoints that have no certificate when all validators are killed."""

import os
from unittest import mock

import pytest

from lib import stores
from lib.assertions import require
from lib.clock import Clock
from lib.daemon_log import expect_logged
from lib.metrics import Faulty
from lib.network import wait_until
from lib.upgrade import VOTERS
from lib.validators import submit, wait_for_epoch

DIGEST_BYTES = 32
PARAMS = ["checkpoint.ms=1", "consensus.heartbeat_ms=100", "constitutional.delay_ms=0",
          "constitutional.voting_ms=600000", "constitutional.timelock_ms=0"]


class FaultyOnClock(Faulty):
    """A faulty validator that follows the test's clock."""

    def __init__(self, context, node, clock):
        with mock.patch.dict(os.environ, clock.environment):
            super().__init__(context, node)


def notes(node):
    """The stopped node's notes of uncertified checkpoints, as {key: value}."""
    return {key: value for key, value in stores.read(node.folder).items()
            if key.startswith(b"w") and any(key[1:])}


def certificate(node, height):
    found = node.rpc("checkpoint.get", height=height)
    return found["certified"] and int(found["height"]) == height and found


@pytest.mark.parametrize("votes", ["stored", "lost"])
def test_checkpoints_after_a_kill_of_all(context, votes):
    """Checkpoints on both sides of an epoch transition are certified on validators
    and observers after a restart. This includes checkpoints for which the stores have
    only a digest, as earlier releases left them."""
    net = context.network(validators=2, observers=1, clock=Clock(context), params=PARAMS)
    honest, other, observer = net.nodes
    number = submit(net, "add KEY 101", honest.node_id)
    # No certificate can form while one of the two validators votes for another state.
    with FaultyOnClock(context, other, net.clock) as faulty:
        faulty.fault.write_text("state")
        net.vote([str(number), "for"], VOTERS)
        net.end_vote(number)
        wait_for_epoch(honest, 1)
        honest.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0)
        top = honest.height() + 2
        wait_until("later blocks are stored", 30,
                   lambda: min(node.height() for node in net.nodes) >= top)
        honest.kill()
        observer.kill()
        faulty.codes = (-9,)
        faulty.process.kill()

    heights = [int.from_bytes(key[1:], "big") for key in notes(honest)]
    for node in net.nodes:
        if votes == "lost":
            stores.write(node.folder, {key: value[:DIGEST_BYTES]
                                       for key, value in notes(node).items()})
        node.start(ready=False)
    for node in net.nodes:
        epochs = {int(wait_until(f"{node.name} has the certificate of {height}", 60,
                                 lambda node=node, height=height:
                                 certificate(node, height))["epoch"])
                  for height in heights}
        require(epochs == {0, 1}, epochs)
    if votes == "lost":
        expect_logged(honest.log, "recomputed")
    else:
        require("recomputed" not in honest.log(), honest.log())
