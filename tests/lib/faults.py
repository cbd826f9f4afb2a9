"""A network under voting load, and the checks that follow a fault."""

from lib import invariants
from lib.load import Load
from lib.network import Failure, wait_until

PARAMS = ["standard.voting_ms=7000000", "proposal.max_open=100"]
# The last voter is reserved for the final check that the network makes
# progress.
VOTERS = [(f"voter{i}", 1000 + i, 1) for i in range(120)] + \
    [("proposer", 1000000, 10), ("witness", 5000, 5)]


def open_votes(net, proposals):
    """Open long-running votes and return their proposal numbers."""
    numbers = [net.propose("proposer") for _ in range(proposals)]
    for number in numbers:
        net.wait_state(number, "voting")
    return numbers


def start(context, proposals=1, **options):
    """Return a new network and the numbers of its open proposals."""
    net = context.network(voters=VOTERS, params=PARAMS, **options)
    return net, open_votes(net, proposals)


def load(net, numbers, first=0, count=120, **options):
    names = [name for name, *_ in VOTERS[first:first + count]]
    return Load(net, names, numbers, **options)


def settle(net, numbers, acknowledged):
    invariants.all_hold(net, "witness", numbers[0], acknowledged)
    invariants.same_state_root(net.alive)


def signs(node):
    rows = node.rpc("node.health")["checks"]
    return next(row["ok"] for row in rows if row["name"] == "signing")


def nobody_contradicts(net):
    for node in net.nodes:
        found = node.rpc("evidence.list")["evidence"]
        if found:
            raise Failure(f"{node.name} has evidence: {found}")


def wait_signing(node):
    wait_until(f"{node.name} signs", 30, lambda: node.status()["signing"])
