"""Five organisations with one validator and one account each, under the founding defaults."""

import os
import time

from lib import invariants
from lib.chain_network import DAY_S, SharedClock
from lib.founders import Founders, free_ports
from lib.joining import address
from lib.network import NEVER_A_HALT_MS, Node, wait_until

NAMES = ("anna", "ben", "cleo", "dan", "eve")
STAKE = 100000
# The only parameter: a step of the test's clock would otherwise count as a halt.
PARAM = f"halt.min_ms={NEVER_A_HALT_MS}"


class Consortium(Founders):
    """The account keys of all founders are in `keys`."""

    def __init__(self, context):
        super().__init__(context, len(NAMES), voters=())
        self.clock = SharedClock(context)
        self.establish()

    def establish(self):
        """Found and start the network as found.md does. Founder i has the owner key `owner{i}`."""
        def new_key(name):
            return self.cli("key", "new", name, expect=0).data["public_key"]

        genesis = os.path.join(self.folder, "genesis.json")
        self.write_entries(accounts=[f"{name}={new_key(name)}" for name in NAMES])
        short_hash = self.cli("genesis", "make", self.entries, "--file", genesis, "--param", PARAM,
                              expect=0).data["short_hash"]
        owners = [new_key(f"owner{i}") for i in range(len(NAMES))]
        for i, owner in enumerate(owners):
            self.init(i, genesis, short_hash, "--owner", owner)
        self.start()
        wait_until("each validator has its owner", 60, lambda: set(owners) == {
            row["owner"] for row in self.nodes[0].rpc("validator.list")["validators"]})

    def join(self, name):
        """Start a new observer, and return it once it is in sync."""
        index, folder = len(self.folders), os.path.join(self.folder, name)
        listen = f"127.0.0.1:{free_ports(1)[0]}"
        self.folders.append(folder)
        self.at(index, "join", *map(address, self.alive), "--listen", listen,
                "--genesis-hash", self.alive[0].status()["genesis_hash"], expect=0)
        node = Node(self, index, {
            "name": name, "role": "observer", "socket": os.path.join(folder, "admin.sock"),
            "log": folder + ".log", "p2p": listen, "pid": self.spawn(index),
            "node_id": self.at(index, "key", "show", "node", expect=0).data["public_key"]})
        self.nodes.append(node)
        node.wait_ready()
        return node

    def later(self, seconds):
        """Move the clock, and wait until every node has a block of that time."""
        self.move_on(seconds)
        now = int(time.time() + self.ahead)
        for node in self.alive:
            invariants.wait_block_after(node, now)

    def vote_for(self, number, voters):
        self.wait_state(number, "voting")
        for name in voters:
            self.alive[0].cli("vote", str(number), "for", "--as", name, expect=0)

    def pass_proposal(self, number, voters):
        """These founders settle the vote, and the clock moves past the timelock of one day."""
        self.vote_for(number, voters)
        self.wait_state(number, "queued")
        self.later(DAY_S + 1)
        self.wait_state(number, "executed")

    def wait_validators(self, nodes):
        """Wait until exactly these nodes are the validators."""
        wanted = {node.node_id for node in nodes}
        wait_until("the validator set has changed", 90, lambda: wanted == {
            row["node_id"] for row in self.alive[0].rpc("chain.members")["members"]
        } and all(node.status()["role"] == "validator" for node in nodes), 0.2)
