"""Helpers for tests of `join`: a large state, the command itself, and peers
that serve a joining node correctly or badly."""

import json
import os
import pathlib
import re
import shutil
import subprocess

import yaml

from lib.daemon import Daemon
from lib.network import CommandLine, Failure, Network, Node, Nodes, wait_until
from lib.output import short_key


class Large(Network):
    """One validator and a state of some megabytes, made by `load`."""

    def __init__(self, context, accounts=20000):
        Nodes.__init__(self, context.build, os.path.join(context.folder, "large"))
        self.load("--dir", self.folder, "--validators", "1", "--bystanders", str(accounts))
        rows = json.loads(pathlib.Path(self.folder, "testnet.json").read_text())["nodes"]
        self.nodes = [Node(self, 0, rows[0])]
        context.networks.append(self)

    def load(self, *words):
        self.cli("load", "--clients", "20", "--txs", "20", *words, expect=0, timeout=200)


def certified(node):
    """A checkpoint that covers all transactions so far."""
    last = node.height()
    while last > 1 and not node.rpc("block.get", height=last)["txs"]:
        last -= 1
    wait_until("a checkpoint", 30, lambda: int(node.rpc("checkpoint.get")["height"]) >= last)
    return node.rpc("checkpoint.get")


def address(node):
    return f"{node.node_id}@{node.p2p.rpartition('@')[2]}"


class Joiner:
    def __init__(self, context, node):
        self.context = context
        self.genesis = node.status()["genesis_hash"]

    def folder(self, name):
        return os.path.join(self.context.folder, name)

    def words(self, name, peers, *options):
        return ["--data-dir", self.folder(name), "join", *map(address, peers),
                "--genesis-hash", self.genesis, *options]

    def join(self, name, peers, *options, expect=0):
        return CommandLine(self.context.build).cli(
            *self.words(name, peers, *options), expect=expect, timeout=120)

    def join_at(self, name, peers, checkpoint):
        """Join at this checkpoint. This may take several attempts, because a
        peer pauses after making a state snapshot and offers that snapshot
        meanwhile."""
        def attempt():
            shutil.rmtree(self.folder(name), ignore_errors=True)
            snapshot = self.join(name, peers).data["snapshot"]
            return snapshot and snapshot["height"] == checkpoint["height"]

        wait_until("the newest checkpoint is offered", 90, attempt, 1)

    def request_snapshots(self, peers, checkpoint):
        """Wait until every peer has the state snapshot of this checkpoint. A peer creates it when
        a joining node requests it, but not during the pause after its previous snapshot."""
        def exist():
            shutil.rmtree(self.folder("requester"), ignore_errors=True)
            self.join("requester", peers)
            return all(pathlib.Path(peer.folder, "snapshots", checkpoint["height"]).exists()
                       for peer in peers)

        wait_until("every peer has the state snapshot", 240, exist, 1)

    def begin(self, name, peers):
        return subprocess.Popen(
            [os.path.join(self.context.build, "bcai-gov"), *self.words(name, peers)],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def is_refused(self, peers, options, code, *says):
        """Check that the join fails with this exit code and these texts, and
        leaves nothing from which a daemon could start."""
        message = self.join("refused", peers, *options, expect=code).data["error"]["message"]
        if not all(part in message for part in says):
            raise Failure(f"{options}: {message!r} does not contain {says}")
        left = set(os.listdir(self.folder("refused"))) & {"genesis.json", "db"}
        if left:
            raise Failure(f"a refused join left {left}")


def cut_off(folder):
    """Remove the node's configuration and address book, so that it knows no
    peer."""
    for name in ("config.yaml", "peers.json"):
        pathlib.Path(folder, name).unlink(missing_ok=True)


def copy_node(folder, to):
    shutil.copytree(folder, to, ignore=shutil.ignore_patterns("*.sock"))
    cut_off(to)
    return to


class Source(Daemon):
    """A daemon that misbehaves towards joining nodes as set by `behave`: see
    bad_source.c."""

    program = "tests/daemon/programs/bad-source"

    def __init__(self, context, folder, *settings, alone=True, **options):
        if alone:
            cut_off(folder)
        self.name = os.path.basename(folder)
        self.build = context.build
        self.how = pathlib.Path(folder + ".how")
        self.environment = {"BCAI_BAD_SOURCE": str(self.how)}
        super().__init__(context, folder, *settings, **options)
        self.node_id = wait_until(f"{self.name} answers", 60, self.status)["node_id"]
        self.p2p = wait_until(f"{self.name} logs its address", 60,
                              lambda: re.findall(r"listening on (\S+)", self.text()))[-1]

    def behave(self, how):
        self.how.write_text(how)

    def cli(self, *words, **options):
        return CommandLine(self.build).cli("--data-dir", self.folder, *words, **options)

    def status(self):
        return self.rpc("node.status")

    def height(self):
        return int(self.status()["height"])


def row_of(result, node):
    return next(row for row in result.data["peers"] if row["node_id"] == node.node_id)


def is_named(result, node, says):
    """The join reported this fault of a peer that has no name, in JSON and on stderr."""
    fault = row_of(result, node)["fault"] or ""
    if says not in fault or f"peer {short_key(node)} {fault}" not in result.err:
        raise Failure(f"{node.name} is not named for {says!r}: {result.out} {result.err}")


def make_private(node, unlisted):
    """The node then admits `unlisted` only because of the ledger."""
    config = pathlib.Path(node.folder, "config.yaml")
    settings = yaml.safe_load(config.read_text("utf-8"))
    settings["bootstrap"] = [peer for peer in settings.get("bootstrap", [])
                             if not peer.startswith(unlisted.node_id)]
    settings["strangers"] = "refuse"
    settings.setdefault("http", {})["access"] = "members"
    config.write_text(yaml.safe_dump(settings), "utf-8")
    pathlib.Path(node.folder, "peers.json").unlink(missing_ok=True)
