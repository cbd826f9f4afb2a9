"""Packing of empty blocks, and the readers of a store that has packs."""

import os

from lib import invariants, stores
from lib.assertions import expect
from lib.backups import at, lose_database
from lib.joining import certified
from lib.network import Rpc, wait_until
from lib.output import for_people
from lib.pruning import PEOPLE, restart, stats, votes, wait_pruned

PACK = 256
RAPID = ["consensus.heartbeat_ms=10", "checkpoint.blocks=1", "standard.voting_ms=3600000"]
FINALITY = ("final_height", "signatures", "weight")


def wait_packed(node, height):
    wait_until(f"{node.name} has packed block {height}", 180,
               lambda: stats(node)["packed_height"] >= height, 0.2)


def blocks(node, last):
    """The blocks up to `last`, without the certificates, which differ among nodes."""
    with Rpc(node.socket) as connection:
        found = [connection.call("block.get", height=h + 1) for h in range(last)]
    expect("blocks without finality", [b for b in found if not b["final_height"]], [])
    expect("parents", [b["parent"] for b in found[1:]], [b["hash"] for b in found[:-1]])
    return [{k: v for k, v in block.items() if k not in FINALITY} for block in found]


def count(node, letter, last):
    return sum(key[:1] == letter and 0 < int.from_bytes(key[1:], "big") <= last
               for key in stores.read(node.folder))


def test_packs_keep_the_history(context):
    """Packed blocks survive a kill and a restore, and reach peers by block sync and
    by archive fetch."""
    net = context.network(validators=1, observers=1, voters=PEOPLE, params=RAPID)
    node, peer = net.nodes
    peer.stop()
    number, (ballot,) = votes(net, 1)
    early = int(certified(node)["height"])
    before, receipt = blocks(node, early), node.rpc("receipt.get", tx=ballot["tx"])
    last = (early // PACK + 1) * PACK
    wait_packed(node, last)
    history = blocks(node, last)
    expect("the early blocks", history[:early], before)
    packed = next(h for h in range(1, last)
                  if int(node.rpc("block.get", height=h)["final_height"]) > h)
    shown = for_people(node, "block", str(packed))
    expect("the signed block is named", "finalised through block" in shown, True)
    expect("the receipt", node.rpc("receipt.get", tx=ballot["tx"]), receipt)

    file = os.path.join(context.folder, "backup")
    node.cli("backup", "create", file, expect=0)
    node.kill()
    expect("packs", count(node, b"d", last), last // PACK)
    expect("few other records", count(node, b"h", last) + count(node, b"f", last) < last / 8, True)
    at(net, node.folder)("db", "check")
    net.cli("backup", "verify", file, "--full", expect=0)
    at(net, peer.folder)("db", "wipe", "--full", "--yes")
    node.start()
    peer.start(ready=False)
    wait_packed(peer, last)
    expect("the first synced block", stats(peer)["first_height"], 1)
    expect("the synced blocks", blocks(peer, last), history)

    peer.stop()
    lose_database(peer)
    at(net, peer.folder)("restore", file, "--replace")
    peer.start()
    expect("the restored blocks", blocks(peer, last), history)

    restart(peer, "1s")
    invariants.vote(node, "witness", number, "for")
    wait_pruned(peer, last)
    expect("the fetched blocks", blocks(peer, last), history)
    peer.stop()
    expect("pruned packs", count(peer, b"d", last), 0)
    at(net, peer.folder)("db", "check")


def test_packs_need_protocol_9(context):
    """A store that an older release may open has no packs."""
    net = context.network(validators=1, voters=PEOPLE, params=[*RAPID, "protocol=8"])
    node = net.nodes[0]
    wait_until("a pack would be overdue", 180, lambda: node.height() > 3 * PACK, 0.2)
    node.stop()
    expect("block records", count(node, b"h", PACK), PACK)
