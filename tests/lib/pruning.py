"""Networks that prune old blocks quickly."""

import json
import os
import pathlib

from lib import invariants
from lib.faults import PARAMS, VOTERS
from lib.network import Node, Nodes, wait_until
from lib.recorded import RecordedNetwork

BRISK = PARAMS + ["checkpoint.blocks=1", "consensus.heartbeat_ms=500",
                  "anchor.checkpoints=8"]
PEOPLE = VOTERS[-2:]


def keep(span):
    return {"BCAI_GOVD_KEEP": span}


def stats(node):
    return {name: int(value) for name, value in node.rpc("db.stats").items()}


def restart(node, span):
    node.stop()
    node.start(environment=keep(span))


def wait_pruned(node, height):
    wait_until(f"{node.name} has pruned block {height}", 90,
               lambda: stats(node)["pruned_height"] >= height, 0.2)


def votes(net, count):
    """Open a vote and cast `count` ballots, each followed by a checkpoint."""
    number = net.propose("proposer")
    net.wait_state(number, "voting")
    return number, [invariants.vote(net.alive[0], "witness", number, "for")
                    for _ in range(count)]


class Loaded(Nodes):
    """One validator with a history that `load` made."""

    def __init__(self, context, txs):
        super().__init__(context.build, os.path.join(context.folder, "net"))
        context.networks.append(self)
        self.cli("load", "--validators", "1", "--clients", "200", "--txs",
                 str(txs), "--in-flight", "200", "--seconds", "120", "--dir",
                 self.folder, expect=0, timeout=200)
        book = json.loads(pathlib.Path(self.folder, "testnet.json").read_text())
        self.nodes = [Node(self, 0, book["nodes"][0])]

    start_node = RecordedNetwork.start_node
