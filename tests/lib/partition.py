"""A network whose links run through the fault proxy."""

import os

from lib import invariants
from lib.faultproxy import FaultProxy
from lib.founders import free_ports
from lib.network import Failure

PARAMS = ["standard.voting_ms=7000000"]
VOTERS = [(f"voter{i}", 1000 + i, 1) for i in range(60)] + \
    [("proposer", 1000000, 10), ("witness", 5000, 5)]


class Cables:
    """Routes every link of a test network through the proxy. Each node
    advertises an address on which nothing listens, so that no link bypasses
    the proxy."""

    def __init__(self, net, proxy):
        self.net = net
        self.proxy = proxy
        net.heights.enabled = False  # A node notices a cut link only after a timeout.
        for node in net.nodes:
            node.stop()
        ports = free_ports(len(net.nodes))
        for near in net.nodes:
            peers = []
            for far in net.nodes:
                if near is far:
                    continue
                port = proxy.add((near.index, far.index),
                                 ("127.0.0.1", ports[far.index]))
                peers.append(f"{far.node_id}@127.0.0.1:{port}")
            self.configure(near, ports[near.index], peers)
            near.p2p = f"127.0.0.1:{ports[near.index]}"

    @staticmethod
    def configure(node, port, peers):
        """Replace the node's own addresses in its configuration."""
        path = os.path.join(node.folder, "config.yaml")
        kept = []
        with open(path) as file:
            in_list = False
            for line in file:
                if line.startswith(("listen:", "advertise:", "bootstrap:")):
                    in_list = line.startswith("bootstrap:")
                elif not (in_list and line.startswith((" ", "-"))):
                    in_list = False
                    kept.append(line)
        with open(path, "w") as file:
            file.writelines(kept)
            file.write(f"listen: 127.0.0.1:{port}\n")
            file.write("advertise: 0.0.0.0:9\nbootstrap:\n")
            for peer in peers:
                file.write(f"  - {peer}\n")
        book = os.path.join(node.folder, "peers.json")
        if os.path.exists(book):
            os.remove(book)

    def between(self, one, other):
        return [(a, b) for a in one for b in other] + \
            [(b, a) for a in one for b in other]

    def part(self, *groups):
        """Cut all links between nodes of different groups."""
        self.proxy.heal()
        for i, one in enumerate(groups):
            for other in groups[i + 1:]:
                self.proxy.cut(self.between(one, other))


def start(context, params=()):
    net = context.network(voters=VOTERS, params=PARAMS + list(params))
    proxy = FaultProxy()
    cables = Cables(net, proxy)
    return net, proxy, cables


def boot(net):
    for node in net.nodes:
        node.start(ready=False)
    for node in net.nodes:
        node.wait_ready()
    number = net.propose("proposer")
    net.wait_state(number, "voting")
    return number


def finish(net, proxy, number, acknowledged):
    if proxy.bytes == 0:
        raise Failure("nothing went through the proxy")
    proxy.heal()
    invariants.all_hold(net, "witness", number, acknowledged)
    invariants.same_state_root(net.nodes)
