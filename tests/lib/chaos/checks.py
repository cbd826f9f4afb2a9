"""The invariants of the combined chaos test, checked after every round."""

import time

from lib import invariants
from lib.assertions import require
from lib.faults import nobody_contradicts
from lib.joining import certified
from lib.metrics import metrics
from lib.network import wait_until
from lib.pruning import stats

WAIT_S = 120
# Limits far above normal use, which only unbounded growth reaches.
MEMORY_BYTES = 256 << 20
PRUNED_STORE_BYTES = 256 << 20
PRUNED_BLOCKS = 5000
# Conflicting checkpoint votes are logged, but do not become evidence.
CONFLICTS = ["signed two conflicting checkpoints", "differs from this node's state"]


class Checks:
    """`after_round` checks only the history since its last call, so that its cost
    does not grow in a long run. `at_end` checks the complete history."""

    def __init__(self, cluster, load):
        self.cluster = cluster
        self.net = cluster.net
        self.load = load
        self.checked_transactions = 0
        self.checked_height = 0

    def finality_returns(self):
        """All nodes are ready and store new blocks, all validators sign, and
        clients get acknowledgements."""
        now = time.time() + self.net.ahead
        for node in self.net.nodes:
            node.wait_ready(WAIT_S)
            wait_until(f"{node.name} has a new block", WAIT_S,
                       lambda node=node: invariants.has_block_after(node, now))
            wait_until(f"{node.name} signs or is an observer", WAIT_S,
                       lambda node=node: node.status()["signing"] or
                       node.node_id not in self.cluster.weights())
        self.load.wait_acknowledged(1, WAIT_S)

    def nothing_is_lost(self):
        """The archives have every acknowledged transaction. Equal state roots
        extend this to the nodes that have pruned its block."""
        require(not self.load.refused, f"valid transactions were refused: {self.load.refused}")
        new = self.load.acknowledged[self.checked_transactions:]
        invariants.height_everywhere(self.net.nodes, WAIT_S)
        invariants.acknowledged_kept(self.cluster.archives, new)
        self.checked_transactions += len(new)

    def nobody_signs_twice(self):
        nobody_contradicts(self.net)
        for node in self.net.nodes:
            lines = [line for line in node.log().splitlines()
                     if any(conflict in line for conflict in CONFLICTS)]
            require(not lines, f"{node.name} has logged a conflict: {lines}")

    def checkpoints_are_certified(self):
        top = int(certified(self.cluster.archives[0])["height"])
        for node in self.net.nodes:
            invariants.checkpoints_certified(node, top, self.checked_height, WAIT_S)
        self.checked_height = top

    def resources_are_bounded(self):
        for node in self.net.nodes:
            memory = metrics(node)["resident_memory_bytes"]
            require(memory < MEMORY_BYTES, f"{node.name} uses {memory:.0f} bytes of memory")
        for node in self.cluster.pruning:
            usage = stats(node)
            require(node.height() - usage["first_height"] < PRUNED_BLOCKS and
                    usage["store_bytes"] < PRUNED_STORE_BYTES,
                    f"{node.name} does not prune enough: {usage}")

    def after_round(self):
        with self.load.paused():
            self.nobody_signs_twice()
            self.nothing_is_lost()
            invariants.same_state_root(self.net.nodes + self.cluster.guests)
            self.checkpoints_are_certified()
            self.resources_are_bounded()

    def at_end(self):
        self.checked_transactions = self.checked_height = 0
        self.after_round()
        invariants.same_history(self.cluster.archives, WAIT_S)
