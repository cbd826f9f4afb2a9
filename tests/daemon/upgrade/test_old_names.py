"""Member names from a genesis older than protocol version 6. They are in no state
record but determine which names are taken, so every node must know them, however it
obtained its state."""

import pytest

from lib import invariants
from lib.assertions import expect
from lib.joining import Joiner, Source, certified
from lib.network import wait_until
from lib.upgrade import decide_upgrade, upgrade_network

pytestmark = pytest.mark.idle


def names(node):
    return [row["name"] for row in node.cli("members", "list", expect=0).data]


def test_genesis_names_reach_a_joining_node(context):
    """A version 5 network rejects a long description as too large. After the upgrade to
    version 6, a node that joins by state sync knows the original, changed and freed
    names."""
    net = upgrade_network(context, "protocol=5", validators=1)
    first = net.nodes[0]
    refused = first.cli("proposal", "submit", "--as", "henry_dao", "--title", "Statutes",
                        "--description", "x" * (16 * 1024 + 1), expect=1)
    expect("a long description", refused.data["error"]["name"], "too_large")
    changes = {"alice_whale": "Alícia", "bob_dev": "alice_whale"}
    wanted = [changes.get(name, name) for name in names(first)]
    decide_upgrade(net, 6, first.height() + 150)
    wait_until("version 6 holds", 90, lambda: first.rpc("network.get")["protocol"] == 6)
    first.cli("members", "name", "Alícia", "--as", "alice_whale", expect=0)

    joiner = Joiner(context, first)
    checkpoint = certified(first)
    snapshot = joiner.join("joined", [first]).data["snapshot"]
    expect("the snapshot holds it", int(snapshot["height"]) >= int(checkpoint["height"]), True)
    with Source(context, joiner.folder("joined"), alone=False) as joined:
        first.cli("members", "name", "alice_whale", "--as", "bob_dev", expect=0)
        wait_until("the joiner has all names", 30, lambda: names(joined) == wanted)
        # A node that is still catching up reports that instead of a refusal.
        wait_until("the joiner is ready", 30, lambda: joined.rpc("node.ready")["ready"])
        taken = net.cli("--socket", joined.socket, "members", "name", "HENRY_DAO",
                        "--as", "bob_dev", expect=1)
        expect("a name of the genesis", taken.data["error"]["name"], "name_taken")
        invariants.same_state_root([first, joined])
