"""Synchronisation of checkpoint certificates."""

import os
import shutil

import pytest

from lib import invariants
from lib.assertions import expect
from lib.clock import Clock
from lib.faults import PARAMS, VOTERS
from lib.load import Load
from lib.network import Rpc, RpcError, wait_until

# More checkpoints than a node collects signatures for concurrently.
MANY = 150


def certified(node):
    """The heights of the node's certified checkpoints, newest first, up to the
    first gap."""
    heights = []
    with Rpc(node.socket, timeout=60) as connection:
        try:
            c = connection.call("checkpoint.get")
            while True:
                heights.append(int(c["height"]))
                if int(c["previous"]) == 0:
                    return heights
                c = connection.call("checkpoint.get",
                                    height=int(c["previous"]))
        except RpcError:
            return heights


@pytest.mark.slow
def test_checkpoints_of_a_late_node(context):
    """A node that starts with an empty database obtains the certificates of
    many checkpoints, even if it is killed meanwhile."""
    net = context.network(voters=VOTERS,
                          params=PARAMS + ["checkpoint.blocks=1"])
    number = net.propose("proposer")
    net.wait_state(number, "voting")
    first, late = net.nodes[0], net.nodes[3]
    late.kill()
    shutil.rmtree(os.path.join(late.folder, "db"))
    with Load(net, [name for name, *_ in VOTERS[:120]], [number]):
        wait_until(f"there are {MANY} checkpoints", 120,
                   lambda: len(certified(first)) >= MANY, pause=0.5)
    late.start()
    invariants.height_everywhere(net.nodes)
    late.kill()
    late.start()
    wait_until(f"{late.name} has every certificate", 60,
               lambda: certified(late)[-1:] == certified(first)[-1:] and
               len(certified(late)) >= MANY, pause=0.5)
    invariants.all_hold(net, "witness", number)


@pytest.mark.core
def test_early_checkpoints(context):
    """Checkpoints follow each other within a fraction of `checkpoint.ms`, and
    only the regular ones count towards a local anchor."""
    hour_s, offset_s = 3600, 0
    clock = Clock(context)
    net = context.network(validators=1, clock=clock, params=[
        f"checkpoint.ms={hour_s * 1000}", "anchor.checkpoints=8", "consensus.heartbeat_ms=0",
        f"epoch.length_ms={24 * hour_s * 1000}", "stake.maturity_ms=0"])
    node = net.nodes[0]

    def checkpoint_after(seconds):
        nonlocal offset_s
        offset_s += seconds
        clock.set(offset_s)
        height = int(node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale",
                              expect=0).data["height"])
        wait_until("a checkpoint covers the transfer", 60,
                   lambda: certified(node)[:1] >= [height])

    for _ in range(4):
        checkpoint_after(hour_s // 8)
    for _ in range(7):
        checkpoint_after(hour_s)
    expect("anchors", node.rpc("anchor.list")["anchors"], [])
    checkpoint_after(hour_s)
    expect("anchors", len(node.rpc("anchor.list")["anchors"]), 1)
