"""Tests of validators that are connected only to their sentries."""

import contextlib
import json
import os
import pathlib
import signal

import pytest

from lib import upgrade, validators
from lib.assertions import expect, expect_in, require
from lib.backups import copy
from lib.basics import Failure, Skip, wait_until
from lib.byzantine import Villain
from lib.containers import Namespaces, output_of
from lib.daemon import Daemon
from lib.faults import nobody_contradicts
from lib.joining import address
from lib.metrics import metrics, wait_for
from lib.topology import hide, set_peers
from lib.truth import probe
from lib.truth.reports import command, output

pytestmark = pytest.mark.idle

VOTERS = [(name, 1000000, 100) for name in ["henry_dao", *upgrade.VOTERS]] + probe.accounts()
PUBLIC, PRIVATE = "192.0.2.1", "10.77."
TURNS = "validator_turns_made_total"
KEY_IN_USE = 20


def finalise(transfers, node):
    require(probe.any_is_final([transfers.send(node)], True),
            f"{node.name} finalises nothing: {node.rpc('node.health')}")


def wait_for_proposal(node):
    before = wait_for(node, f"{node.name} validates", lambda m: TURNS in m)[TURNS]
    wait_for(node, f"{node.name} proposes a block", lambda m: m[TURNS] > before)


def wait_until_all_are_online(net):
    for node in net.alive:
        wait_until(f"{node.name} counts all validators as online", 90,
                   lambda node=node: node.rpc("node.ready")["ready"]
                   and not metrics(node).get("validators_offline"))


def export_refuses(node, peer):
    result = node.cli("network", "export", "--peer", address(peer))
    return (result.code == 3 and address(peer) not in result.out
            and f"{peer.node_id}, which is hidden behind sentries" in result.out)


@pytest.mark.core
def test_sentry_relays_a_validator(context):
    """A hidden validator votes, proposes and syncs its state through its sentry, without
    connecting to any other node that it knows. A second process with its key stops."""
    net = context.network(validators=2, observers=2, voters=VOTERS, params=[
        "consensus.heartbeat_ms=300", "checkpoint.ms=300"])
    other, hidden, sentry, observer = net.nodes
    transfers = probe.Probe(net)
    for node in hidden, sentry, observer:
        node.stop()
    hide(hidden, [sentry])
    set_peers(sentry, [other], sentry_for=f"[{hidden.node_id}]")
    logged = len(observer.log())
    for node in sentry, observer, hidden:
        node.start(ready=False)
    for node in net.nodes:
        finalise(transfers, node)
    wait_for_proposal(hidden)
    expect_in("do NOT stop", command(sentry, "validator", "can-stop")[1])
    expect_in("only to its sentries", command(hidden, "peer", "add", address(observer))[1])

    expect_in("is a sentry of this node", command(hidden, "peer", "remove", sentry.node_id)[1])
    expect_in("has sentries", command(hidden, "validator", "declare", "--address", "a.example:1")[1])
    wait_until("peers names the sentry", 60, lambda: f"is reached through sentry {sentry.node_id[:6]}"
               in command(hidden, "peers")[1], 0.3)
    wait_until("the observer's preview counts the hidden validator", 60, lambda: "are online" not in output(
        observer, "--keys", net.keys, "proposal", "submit", "--as", "henry_dao", "--type", "constitutional",
        "--title", "More weight", "--action", f"validators add {other.node_id} 101", "--dry-run"), 0.3)

    for node in net.nodes:
        wait_until(f"the export of {node.name} refuses", 60, lambda node=node: export_refuses(node, hidden))
        require(not export_refuses(node, other), f"{node.name} reports a public validator as hidden")
    exported = hidden.cli("network", "export", "--peer", address(sentry), expect=0).data
    expect("the exported peers", exported["bootstrap"], [address(sentry)])

    copy(hidden, hidden.folder + ".copy")
    with Daemon(context, hidden.folder + ".copy", codes=(KEY_IN_USE,)) as second:
        second.process.wait(60)

    wait_until("the sentry has a checkpoint", 60, lambda: sentry.cli("checkpoint").code == 0)
    drill = pathlib.Path(context.folder, "drill")
    output(hidden, "backup", "create", f"{drill}.backup")
    net.cli("--data-dir", str(drill), "restore", f"{drill}.backup", "--rehearse", expect=0)
    expect_in(address(sentry), (drill / "config.yaml").read_text())
    fresh = pathlib.Path(context.folder, "fresh")
    fresh.mkdir()
    (fresh / "config.yaml").write_text(f"sentries: [{address(sentry)}]\n")
    joined = net.cli("--data-dir", str(fresh), "join", address(observer), "--genesis-hash",
                     other.status()["genesis_hash"], expect=0).data
    expect("the peers of join", [row["node_id"] for row in joined["peers"]], [sentry.node_id])
    finalise(transfers, hidden)
    connected = [line for line in observer.log()[logged:].splitlines() if " connected (" in line]
    require(connected and all(other.node_id[:6] in line or sentry.node_id[:6] in line
                              for line in connected), f"the observer has seen: {connected}")
    nobody_contradicts(net)


def test_sentry_settings_are_checked(context):
    """`config check` refuses settings with which a node could not hide or relay."""
    net = context.network(validators=1, observers=1)
    node, peer = net.nodes
    node.stop()
    path = pathlib.Path(node.folder, "config.yaml")
    original = path.read_text()
    for settings, message in [
            (f"sentries: [{peer.node_id}]", "sentries: "),
            (f"sentries: [{address(node)}]", "this node's own key"),
            (f"sentries: [{address(peer)}, {address(peer)}]", "entries 1 and 2 have the same key"),
            (f"sentry_for: [{address(peer)}]", "without an address"),
            (f"sentry_for: [{', '.join([peer.node_id] * 5)}]", "more than 4 nodes"),
            (f"sentry_for: [{peer.node_id}]\nsentries: [{address(peer)}]", "are both set")]:
        path.write_text(f"{original}{settings}\n")
        code, text = command(node, "config", "check")
        require(code != 0 and message in text, f"{settings}: exit {code}: {text}")


class Sites(contextlib.ExitStack):
    """A public network namespace, and a private one for each hidden node. A private namespace
    has a route only to the public address."""

    def __init__(self, net):
        super().__init__()
        self.net = net
        self.is_root = os.geteuid() == 0
        self.private = {}
        self.public = self.create(["unshare", *["--user", "--map-root-user"] * (not self.is_root)])
        self.public.ip(f"addr add {PUBLIC}/32 dev lo")
        net.start_node = self.start_node

    def create(self, unshare):
        site = Namespaces([*unshare, "--net"], self.is_root)
        self.callback(site.close)
        site.ip("link set lo up")
        return site

    def isolate(self, node):
        site = self.private[node.index] = self.create([*self.public.enter, "unshare"])
        link, subnet = f"v{node.index}", f"{PRIVATE}{node.index}"
        try:
            self.public.ip(f"link add {link} type veth peer name eth0 netns {site.process.pid}")
        except Failure as failure:
            raise Skip(f"cannot create a virtual link: {failure}") from None
        self.public.ip(f"addr add {subnet}.1/24 dev {link}", f"link set {link} up")
        site.ip(f"addr add {subnet}.2/24 dev eth0", "link set eth0 up",
                f"route add {PUBLIC}/32 via {subnet}.1")

    def start_node(self, index, _):
        variables = [f"{name}={value}" for name, value in self.net.clock.environment.items()]
        return json.loads(output_of([
            *self.private.get(index, self.public).enter, "env", *variables,
            f"{self.net.build}/bcai-gov", "-o", "json", "testnet", "start", str(index),
            "--dir", self.net.folder]))["pid"]


@pytest.mark.slow
def test_sentries_in_namespaces(context):
    """Validators that cannot reach each other, and that are all needed for a quorum, continue
    when one of two sentries is killed or frozen and when a sentry is flooded. A hidden node is
    elected, another catches up after a restart, and a third is removed.
    No other node learns the address of any of them."""
    net = validators.open_network(context, "consensus.heartbeat_ms=500", "checkpoint.ms=1000",
                                  validators=3, observers=5, voters=VOTERS, settings=["workers=1"])
    first, second, third, newcomer, left, right, shared, stranger = net.nodes
    sentries = {first: [left, right], second: [shared], third: [shared], newcomer: [right]}
    transfers = probe.Probe(net)
    for node in net.nodes:
        node.stop()
        node.p2p = f"{PUBLIC}:{7000 + node.index}"
    with Sites(net) as sites:
        for node in left, right, shared, stranger:
            keys = [each.node_id for each, own in sentries.items() if node in own]
            set_peers(node, [shared], listen=node.p2p, advertise=node.p2p,
                      sentry_for=json.dumps(keys))
            node.start(ready=False)
        for node, own in sentries.items():
            set_peers(node, [stranger], listen="0.0.0.0:7946")
            hide(node, own)
            sites.isolate(node)
            node.start(ready=False)
        finalise(transfers, stranger)
        for node in first, second, third:
            wait_for_proposal(node)

        # Afterwards all tunnels of the first validator pass through the right sentry.
        left.kill()
        finalise(transfers, first)
        wait_until_all_are_online(net)
        left.start()
        wait_until("both sentries relay", 60, lambda: "2 of 2" in str(first.rpc("node.health")))
        right.signal(signal.SIGSTOP)
        finalise(transfers, first)
        right.signal(signal.SIGCONT)

        flood = Villain(context, net, stranger, "questions", [shared])
        flood.words[:0] = sites.public.enter
        with flood:
            for node in first, second, third:
                finalise(transfers, node)
                wait_for_proposal(node)
        stranger.start()

        wait_until_all_are_online(net)
        validators.decide(net, "add KEY 100", newcomer.node_id)
        validators.turn(net, 1)
        wait_for_proposal(newcomer)
        second.stop()
        missed = first.height() + 5
        wait_until("three of four validators continue", 90, lambda: first.height() >= missed)
        second.start(ready=False)
        wait_until("the hidden validator catches up", 90, lambda: second.height() >= missed)
        wait_until_all_are_online(net)
        validators.decide(net, "remove KEY", third.node_id)
        validators.turn(net, 2)
        wait_for_proposal(newcomer)
        finalise(transfers, third)

        for node in net.nodes:
            known = [node.cli(name, expect=0).out for name in ("peers", "validators")]
            known += [node.log(), pathlib.Path(node.folder, "peers.json").read_text()]
            require(all(PRIVATE not in text for text in known), f"{node.name} has {known}")
        nobody_contradicts(net)
