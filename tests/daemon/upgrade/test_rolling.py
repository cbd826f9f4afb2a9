"""Upgrades of four validators, one at a time, from earlier releases to this build."""

import contextlib
import json
import os
import pathlib
import types

import pytest

from lib import invariants, release
from lib.assertions import expect
from lib.clock import Clock
from lib.founders import free_ports
from lib.daemon_log import expect_logged
from lib.load import Load
from lib.network import CommandLine, Failure, Network, wait_until
from lib.prometheus import Prometheus, Watch
from lib.upgrade import BUILD, nobody_is_accused, replace_program

pytestmark = [pytest.mark.idle, pytest.mark.timeout(1200)]  # The first run builds the old programs.

NAMES = [f"voter{i}" for i in range(60)]
STAKE = 1000
PEOPLE = [*((name, STAKE, 1) for name in NAMES), ("chair", 10000000, 100)]
# Protocol version 1 has no halt.min_ms. With a heartbeat of an hour, the step of the clock
# that ends the first vote is too short for a halt, and only transactions cause blocks.
PARAMS = ["protocol=1", "standard.delay_ms=0", "standard.voting_ms=3600000",
          "technical.delay_ms=0", "technical.voting_ms=600000",
          "technical.timelock_ms=0", "consensus.heartbeat_ms=3600000"]
CHOICES = ["for", "against", "abstain"]


class Monitoring(contextlib.ExitStack):
    """The shipped alert rules, evaluated by Prometheus and by the nodes. Covers only
    upgraded nodes."""

    def __init__(self, context, net):
        super().__init__()
        nodes = []
        self.net = types.SimpleNamespace(
            folder=net.folder, cli=CommandLine(context.build).cli, up={},
            nodes=nodes, alive=nodes)
        self.prometheus = Prometheus(context, self.net)
        self.targets, self.watch = [], None
        self.write("prometheus.yml", {
            "rule_files": ["rules.yml"],
            "global": {"scrape_interval": "1s"},
            "scrape_configs": [{"job_name": "bcai-gov", "file_sd_configs": [
                {"files": ["targets.json"]}]}]})

    def write(self, name, value):
        (self.prometheus.folder / name).write_text(json.dumps(value))

    def prepare(self, node):
        address = f"127.0.0.1:{free_ports(1)[0]}"
        with open(os.path.join(node.folder, "config.yaml"), "a") as file:
            file.write(f"metrics.listen: {address}\n")
        self.targets.append({"targets": [address],
                             "labels": {"instance": node.name}})

    def add(self, node):
        self.write("targets.json", self.targets)
        self.net.nodes.append(node)
        if not self.watch:
            self.watch = Watch(self.net, self.enter_context(self.prometheus))
        self.watch.read[node] = 0
        wait_until(f"{node.name} is scraped", 60, lambda: self.prometheus.query(
            f'up{{instance="{node.name}"}} == 1'), 0.5)
        self.watch.quiet()


def save_receipt(net, node, tx):
    file = os.path.join(net.folder, f"{tx}.receipt")
    node.cli("receipt", "get", tx, "--file", file, expect=0)
    return file


def counted(net, number, voters):
    """The tally, after checking that all nodes agree on it and that it counts each
    voter's last ballot."""
    invariants.height_everywhere(net.nodes)
    keys = {net.cli("key", "show", name, expect=0).data["public_key"]: name
            for _, name in voters.choices}
    seen = []
    for node in net.nodes:
        rows = node.cli("vote", "list", str(number), expect=0).data
        cast = {keys[row["account"]]: row["choice"] for row in rows
                if row["account"] in keys}
        for (_, name), possible in voters.choices.items():
            if cast.get(name) not in possible:
                raise Failure(f"{node.name} has {cast.get(name)} of {name}, "
                              f"who chose {possible}")
        tally = node.rpc("tally.get", proposal=number)
        for choice in CHOICES:
            expect(f"voters {choice}", tally["choices"][choice]["voters"],
                   sum(row["choice"] == choice for row in rows))
        seen.append(tally["choices"])
    expect("the tallies", seen, seen[:1] * len(seen))
    return seen[0]


def takes_long_texts(node):
    """Whether the network accepts a long description, which requires protocol version
    6."""
    return node.cli("proposal", "submit", "--as", "chair", "--title", "Long",
                    "--description", "word " * 20000).code == 0


def decide_version(net, version):
    """Schedule the upgrade and return its height. The load must be paused, because the
    proposal fails if the network reaches that height before the vote ends."""
    first = net.nodes[0]
    height = first.height() + 40
    number = first.cli(
        "proposal", "submit", "--as", "chair", "--type", "technical", "--title",
        "Today's version", "--action", f"upgrade {version} {BUILD} {height}",
        expect=0).data["proposal"]
    net.wait_state(number, "voting", first)
    first.cli("vote", str(number), "for", "--as", "chair", expect=0)
    net.end_vote(number)
    net.wait_state(number, "executed", seconds=60)
    return height


@pytest.mark.slow
def test_rolling_upgrade(context):
    """During an open vote, four validators upgrade from the previous release to this build
    and then to its protocol version. Ballots are finalised throughout and none is lost,
    all tallies agree, old receipts verify, and only the alerts about that proposal fire."""
    old = release.programs(context, release.PREVIOUS)
    net = Network(old, os.path.join(context.folder, "net"), voters=PEOPLE,
                  params=PARAMS, clock=Clock(context))
    context.networks.append(net)
    first = net.nodes[0]
    expect("the old version", first.rpc("network.get")["protocol"], 1)
    number = net.propose("chair")
    net.wait_state(number, "voting")

    with Load(net, NAMES, [number], threads=2, every_s=0.5) as voters, \
            Monitoring(context, net) as monitoring:
        voters.wait_acknowledged(10)
        receipts = [save_receipt(net, first, voters.acknowledged[0][0])]
        for node in net.nodes:
            node.stop()
            voters.wait_acknowledged(5)
            monitoring.prepare(node)
            replace_program(net, node, context.build)
            wait_until(f"{node.name} signs", 60,
                       lambda node=node: node.status()["signing"])
            # Not /proc/PID/exe: a node is not dumpable, so only root can read that.
            program = pathlib.Path(f"/proc/{node.pid}/cmdline").read_text().split("\0")[0]
            expect("its program", os.path.realpath(program),
                   os.path.realpath(os.path.join(context.build, "bcai-govd")))
            monitoring.add(node)
            voters.wait_acknowledged(5)
            # Chosen first, because same_history waits until every node has it.
            tx = voters.acknowledged[-1][0]
            invariants.same_history(net.nodes)
            receipts.append(save_receipt(net, net.nodes[-1], tx))
        net.build = context.build
        version = first.status()["protocol"]["version"]
        expect("long texts before", takes_long_texts(first), False)
        monitoring.watch.permanent |= {(node.name, name) for node in net.nodes
                                       for name in ("ControlProposed", "ControlPassed")}
        with voters.paused():
            height = decide_version(net, version)
        wait_until("the new version has begun", 120,
                   lambda: first.height() > height)
        expect("long texts", takes_long_texts(first), True)
        voters.wait_acknowledged(10)
        monitoring.watch.quiet()
        for node in net.nodes:
            expect_logged(node.log, "alert ControlPassed")

    before = counted(net, number, voters)
    net.end_vote(number)
    expect("the result", counted(net, number, voters), before)
    later = net.propose("chair")
    net.wait_state(later, "voting")
    invariants.all_hold(net, "chair", later, voters.acknowledged)
    invariants.same_state_root(net.nodes)
    nobody_is_accused(net)
    receipts.append(save_receipt(net, first, voters.acknowledged[1][0]))
    genesis = os.path.join(first.folder, "genesis.json")
    for file in receipts:
        CommandLine(context.build).cli("receipt", "verify", file, "--genesis",
                                       genesis, expect=0)
    print(f"{len(voters.acknowledged)} ballots; the longest wait was "
          f"{voters.longest_wait(voters.times[0], voters.times[-1]):.1f} s")


@pytest.mark.slow
def test_a_refused_release_upgrades_with_a_pause(context):
    """An upgraded validator refuses the peers of the first release, and names the remedy. The
    network continues with the same history once a quorum is upgraded."""
    net = Network(release.programs(context), os.path.join(context.folder, "net"))
    context.networks.append(net)
    first, *others = net.nodes
    first.stop()
    replace_program(net, first, context.build, ready=False)
    refusal = "runs release 0.1.0, which lacks messages that this node needs; upgrade that peer"

    def refusals():
        peers = CommandLine(context.build).cli("--socket", first.socket, "peers", expect=0).data
        return [not peer["connected"] and refusal in (peer["last_error"] or "") for peer in peers]
    wait_until("the old peers are refused", 60, lambda: refusals() == [True] * len(others))
    expect_logged(first.log, refusal)
    height = others[0].height()
    wait_until("the old validators continue", 60, lambda: others[0].height() > height)

    net.build = context.build
    for node in others:
        node.stop()
        node.start(ready=False)
    for node in net.nodes:
        wait_until(f"{node.name} signs", 60, lambda node=node: node.status()["signing"])
    net.propose("henry_dao")
    invariants.same_history(net.nodes)
    nobody_is_accused(net)
