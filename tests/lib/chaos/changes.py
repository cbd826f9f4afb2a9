"""Planned changes of a `Cluster`. Each method starts a change while the network is
healthy, so that no fault can use up a voting period. The change takes effect
during the faults that follow. The method returns a function that waits for it."""

import shutil

from lib import upgrade, validators
from lib.assertions import require
from lib.daemon import Daemon
from lib.joining import Joiner, certified
from lib.network import wait_until

# An upgrade fails if its height is reached before the vote ends. The network makes
# at most about six blocks per second, so this is at least 25 seconds.
UPGRADE_LEAD_BLOCKS = 150
WAIT_S = 120


class Guest(Daemon):
    """An observer that runs from a newly joined data directory."""

    def __init__(self, cluster, folder):
        self.name = "guest"
        self.environment = cluster.net.clock.environment
        super().__init__(cluster.context, folder, "workers=1")

    def status(self):
        return self.rpc("node.status")

    def dismiss(self):
        self.__exit__()
        shutil.rmtree(self.folder)


class Changes:
    def __init__(self, cluster):
        self.cluster = cluster
        self.net = cluster.net
        self.newest_protocol = self.net.nodes[0].status()["protocol"]["version"]

    def approve(self, number):
        self.net.vote([str(number), "for"], upgrade.VOTERS)
        self.net.end_vote(number)

    def set_weight(self, index, weight):
        """Elect a node with this weight, or remove it if the weight is 0."""
        node = self.net.nodes[index]
        action = f"add KEY {weight}" if weight else "remove KEY"
        self.approve(validators.submit(self.net, action, node.node_id))
        return lambda: wait_until(
            f"{node.name} has the weight {weight}", WAIT_S,
            lambda: self.cluster.weights().get(node.node_id, 0) == weight, 0.2)

    def upgrade(self):
        """Schedule the newest protocol version. It activates some rounds later;
        see `wait_upgraded`."""
        node = self.net.nodes[0]
        height = node.height() + UPGRADE_LEAD_BLOCKS
        number = node.cli(
            "proposal", "submit", "--as", "henry_dao", "--type", "technical",
            "--title", "Upgrade", "--action",
            f"upgrade {self.newest_protocol} {upgrade.BUILD} {height}",
            expect=0).data["proposal"]
        self.net.wait_state(number, "voting")
        self.approve(number)
        return lambda: self.net.wait_state(number, "executed", seconds=WAIT_S)

    def wait_upgraded(self):
        for node in self.net.nodes:
            wait_until(
                f"{node.name} runs protocol version {self.newest_protocol}", WAIT_S,
                lambda node=node: node.rpc("network.get")["protocol"] ==
                self.newest_protocol, 0.2)

    def join(self):
        """Join a new observer by state sync. It catches up during the faults,
        and the checks of the round compare its state root."""
        source = self.cluster.archives[0]
        checkpoint = certified(source)
        joiner = Joiner(self.cluster.context, source)
        joined = self.net.cli(*joiner.words(
            "guest", self.net.nodes, "--trust",
            f"{checkpoint['height']}:{checkpoint['digest']}"), expect=0).data
        require(joined["snapshot"], f"the join used no state snapshot: {joined}")
        guest = Guest(self.cluster, joiner.folder("guest"))
        self.cluster.guests.append(guest)
        return lambda: wait_until("the new observer is ready", WAIT_S,
                                  lambda: guest.rpc("node.ready")["ready"], 0.2)
