"""A long count on a real node, and its rounds on a node that joins afterwards."""

import os
import struct

from lib import elections, receipts, wallet
from lib.club import LONG_EPOCH
from lib.context import Context
from lib.daemon import Daemon
from lib.ended_votes import VOTERS, network
from lib.joining import Joiner, certified
from lib.network import Node, wait_until
from lib.remote import wait_proven

OPTIONS = 256


def proven_digest(node: Node, height: int) -> bytes:
    """SPEC proofs 7.4, for a network with one validator and one epoch."""
    genesis = bytes.fromhex(node.status()["genesis_hash"])
    block = node.rpc("block.get", height=height)
    view = int(block["view"])
    parent_view = int(node.rpc("block.get", height=height - 1)["view"]) if height > 1 else 0
    header = struct.pack(">IQQQ32sQI32s64x", 0, view, height, parent_view,
                         bytes.fromhex(block["parent"]), int(block["time_ms"]), 0,
                         bytes.fromhex(block["payload_root"]))
    digest: bytes = wallet.keyed(b"bcai-gov/block/1", genesis + header)
    statement = b"bcai-gov/vote/1\0" + genesis + struct.pack(">IQB", 0, view, 4) + digest
    [vote] = block["signatures"]
    receipts.check_signature(bytes.fromhex(vote["node_id"]), statement,
                             bytes.fromhex(vote["signature"]))
    return digest


def tie_order(node: Node, number: int) -> list[int]:
    """SPEC elections 3.1."""
    proposal = node.rpc("proposal.get", proposal=number)
    seed = bytes.fromhex(proposal["id"]) + proven_digest(node, int(proposal["snapshot_height"]))
    return sorted(range(1, OPTIONS + 1), key=lambda option: wallet.keyed(
        b"bcai-gov/tie-order/1", seed + bytes([option - 1])))


def test_election_rounds_after_state_sync(context: Context) -> None:
    """An idle network without a heartbeat finishes a count of many blocks. The result is
    larger than any state record, and survives a state sync, a backup and a restore."""
    net = network(context, "consensus.heartbeat_ms=0", "checkpoint.blocks=1", LONG_EPOCH,
                  "standard.quorum_bp=100", "standard.mechanism=4", validators=1)
    node = net.nodes[0]
    number = elections.create(node, VOTERS[0], "schulze",
                              [f"Option {i}" for i in range(OPTIONS)], seats=2)
    net.wait_state(number, "voting")
    wait_proven(node)
    order = tie_order(node, number)
    assert node.rpc("election.get", proposal=number)["tie_order"] == order
    elections.vote(node, number, VOTERS[0], *order)
    elections.vote(node, number, VOTERS[1], *order)
    elections.vote(node, number, VOTERS[2], *reversed(order))
    net.end_vote(number)
    node.cli("wait", "proposal", str(number), "passed", expect=0)
    wait_proven(node)
    shown = node.rpc("election.get", proposal=number)
    assert shown["winners"] == order[:2]
    assert int(shown["work"]) > 30 * 2**19
    payload = node.rpc("outcome.proof", proposal=number)["payload"]
    assert int(payload[-128:-64], 16) == sum(1 << option - 1 for option in order[:2])

    joiner = Joiner(context, node)
    joiner.join_at("guest", [node], certified(node))
    backup, restored = (os.path.join(context.folder, name) for name in ("backup", "restored"))
    with Daemon(context, joiner.folder("guest")) as guest:
        wait_until("all is fetched", 60, lambda: "fetched the texts of all" in guest.text())
        assert guest.rpc("election.get", proposal=number) == shown
        net.cli("--socket", guest.socket, "backup", "create", backup, expect=0)
    net.cli("--data-dir", restored, "restore", backup, expect=0)
    checked = net.cli("--data-dir", restored, "db", "check", expect=0).data
    assert (int(checked["retired_records"]), int(checked["lacking_records"])) == (3, 0)
