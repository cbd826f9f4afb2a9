"""Activation of a protocol version that only some nodes support. `later_programs`
provides a daemon that supports one version more than the build under test."""

import os
import subprocess

import pytest

from lib import invariants
from lib.network import Failure, wait_until
from lib.output import short_key
from lib.upgrade import (BUILD, decide_upgrade, later_programs, nobody_is_accused,
                         replace_program, upgrade_network)

pytestmark = pytest.mark.idle

TOO_OLD = 22
# In the first protocol versions, an upgrade activates at its height regardless of
# how many validators support it.
BY_HEIGHT = "protocol=2"


def start_alone(context, node):
    """Run the daemon in the foreground, as a service manager does."""
    return subprocess.run(
        [os.path.join(context.build, "bcai-govd"), "--data-dir", node.folder],
        capture_output=True, text=True, timeout=60, check=False)


def doctor_says(net, node):
    """The reason that `doctor` gives for the node's exit, or "" if it reports none."""
    rows = net.cli("--data-dir", node.folder, "doctor").data
    return "".join(row["text"] for row in rows
                   if row["name"] == "stopped" and not row["ok"])


@pytest.mark.core
def test_upgrade_missed(context):
    """A validator and a lagging observer that lack the approved version stop at its
    height and report which build they need. No evidence is raised, the other nodes
    continue, and both nodes resume once they are upgraded."""
    net = upgrade_network(context, BY_HEIGHT, observers=1)
    missed, behind = net.nodes[3:]
    folder = later_programs(context, net)
    behind.stop()
    for node in net.nodes[:3]:
        node.stop()
        replace_program(net, node, folder)
    spoken = missed.status()["protocol"]["version"]
    height = missed.height() + 250
    decide_upgrade(net, spoken + 1, height)

    missed.alive = False
    missed.wait_gone(60, code=TOO_OLD)
    behind.start(ready=False)
    behind.alive = False
    behind.wait_gone(60, code=TOO_OLD)
    says = (f"from height {height} the network requires protocol version {spoken + 1}; "
            f"this release supports up to version {spoken} and stopped at height "
            f"{height - 1}; install build {BUILD}")
    for node in (missed, behind):
        if says not in node.log():
            raise Failure(f"{node.name} does not say: {says}")
        if says not in doctor_says(net, node):
            raise Failure(f"doctor says {doctor_says(net, node)!r}")
        os.remove(os.path.join(node.folder, "stopped"))
        again = start_alone(context, node)
        if says not in doctor_says(net, node):
            raise Failure(f"doctor says {doctor_says(net, node)!r} of a start")
        if again.returncode != TOO_OLD or "EVIDENCE" in node.log():
            raise Failure(f"{node.name}: {again.returncode} {again.stderr}")
    wait_until("the others go on", 30,
               lambda: net.nodes[0].height() > height + 20)
    nobody_is_accused(net)

    for node in (missed, behind):
        replace_program(net, node, folder)
        if doctor_says(net, node):
            raise Failure("doctor still reports the earlier exit")
    net.build = folder
    net.propose("henry_dao", node=missed)
    nobody_is_accused(net)
    invariants.same_state_root(net.nodes)


@pytest.mark.critical
def test_upgrade_missed_by_all(context):
    """If no node supports the approved version, the network halts before the upgrade
    height. It resumes without data loss once the nodes are upgraded."""
    net = upgrade_network(context, BY_HEIGHT)
    folder = later_programs(context, net)
    height = net.nodes[0].height() + 250
    decide_upgrade(net, net.nodes[0].status()["protocol"]["version"] + 1,
                   height)
    # The slowest nodes may need upgraded peers to reach that height.
    wait_until("more than a third have stopped", 60, lambda: sum(
        not node.process.runs() for node in net.nodes) >= 2)
    for node in net.nodes:
        node.alive = False
    for node in sorted(net.nodes, key=lambda node: node.process.runs()):
        node.wait_gone(60, code=TOO_OLD)
        replace_program(net, node, folder, ready=False)
    for node in net.nodes:
        node.wait_ready()
    net.build = folder
    net.propose("henry_dao")
    wait_until("it goes on", 30, lambda: net.nodes[0].height() > height)
    nobody_is_accused(net)
    invariants.same_state_root(net.nodes)


def has_program(node, version):
    """Whether the other nodes know that `node` supports `version`."""
    rows = node.network.alive[0].rpc("validator.list")["validators"]
    return any(row["node_id"] == node.node_id and row["protocol"] == version
               for row in rows)


def upgrade_text(node):
    return next(row["text"] for row in node.rpc("node.health")["checks"]
                if row["name"] == "upgrade")


@pytest.mark.critical
def test_upgrade_with_an_epoch(context):
    """A version that half of the validators lack does not activate, and every node
    names those validators. It activates with a new consensus epoch when the third
    validator upgrades. The fourth then stops with the reason, and resumes once it is
    upgraded."""
    net = upgrade_network(context)
    folder = later_programs(context, net)
    first, last = net.nodes[0], net.nodes[3]
    version = first.status()["protocol"]["version"] + 1

    def replace(node):
        node.stop()
        replace_program(net, node, folder)
        wait_until(f"the program of {node.name} is known", 30,
                   lambda: has_program(node, version))

    replace(first)
    replace(net.nodes[1])
    height = first.height() + 250
    decide_upgrade(net, version, height)
    wait_until("the height has come", 60,
               lambda: first.height() > height + 20)
    for node in net.nodes:
        protocol, text = node.status()["protocol"], upgrade_text(node)
        if node.status()["epoch"] != "0" or protocol["lacking"] != 2 or \
                any((short_key(lacks) in text) !=
                    (lacks in net.nodes[2:])
                    for lacks in net.nodes):
            raise Failure(f"{node.name} says {protocol} and {text!r}")

    replace(net.nodes[2])
    last.alive = False
    last.wait_gone(60, code=TOO_OLD)
    says = f"requires protocol version {version}; this release supports up to version {version - 1}"
    if says not in last.log() or says not in doctor_says(net, last):
        raise Failure(f"{last.name} does not say: {says}")
    if start_alone(context, last).returncode != TOO_OLD:
        raise Failure(f"{last.name} starts again")
    assert first.cli("proposal", "list", expect=6).data["error"]["name"] == "data_newer"
    net.build = folder
    net.propose("henry_dao")
    replace_program(net, last, folder)
    net.propose("henry_dao", node=last)
    for node in net.nodes:
        protocol = node.status()["protocol"]
        if node.status()["epoch"] != "1" or protocol["lacking"] != 0 or \
                int(protocol["from_height"]) <= height:
            raise Failure(f"{node.name} is in epoch {node.status()}")
    nobody_is_accused(net)
    invariants.same_state_root(net.nodes)
