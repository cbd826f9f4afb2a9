"""Peers that an operator adds, forgets and refuses, and those that the ledger
tells of."""

import os
import time

import pytest

from lib.assertions import expect
from lib.daemon import Daemon, peer_address
from lib.network import refuses, wait_until


def row_of(node, other):
    return next((row for row in node.cli("peers", expect=0).data
                 if row["node_id"] == other.node_id), None)


def connected(node, other):
    wait_until(f"{node.name} is connected with {other.name}", 30,
               lambda: row_of(node, other)["connected"])


def test_peers_banned(context):
    """A banned peer is cut off until its time is over or the ban is lifted,
    also when the node starts again meanwhile"""
    net = context.network(validators=2, observers=1)
    node, _, guest = net.nodes
    connected(node, guest)
    before = time.time() * 1000
    node.cli("peer", "ban", guest.node_id, "--for", "3", expect=0)
    after = time.time() * 1000
    row = row_of(node, guest)
    expect("connected", row["connected"], False)
    expect("for three seconds",
           before <= int(row["banned_until_ms"]) - 3000 <= after, True)
    connected(node, guest)
    expect("that the time was over", time.time() * 1000 - before > 3000, True)

    node.cli("peer", "ban", guest.node_id, expect=0)
    node.stop()
    node.start()
    row = row_of(node, guest)
    expect("connected", row["connected"], False)
    expect("for good", int(row["banned_until_ms"]) > before + 10**10, True)
    node.cli("peer", "unban", guest.node_id, expect=0)
    connected(node, guest)


def test_peers_forgotten(context):
    """A peer that is removed loses its connection and its place in the book,
    until it is added again; what is no peer is said to be none"""
    net = context.network(validators=2, observers=1)
    node, other, guest = net.nodes
    connected(node, guest)
    guest.kill()
    other.kill()  # It would tell of the guest again.
    node.cli("peer", "remove", guest.node_id, expect=0)
    left = row_of(node, guest) or {"address": "", "connected": False}
    expect("what is left of it", (left["address"], left["connected"]),
           ("", False))
    nobody = "ab" * 32
    refuses(node.cli, [
        (["peer", "remove", nobody], 5, "no such peer"),
        (["peer", "remove", "guest"], 3, "not a peer's public key"),
        (["peer", "ban", nobody], 5, "no such peer"),
        (["peer", "ban", nobody, "--for", "ever"], 3, "--for is a number"),
        (["peer", "unban", nobody], 5, "no such peer"),
        (["peer", "add", "guest"], 3, "guest: no 64 hex digits"),
    ])
    address = peer_address(guest)
    node.cli("peer", "add", address, expect=0)
    expect("where it is", row_of(node, guest)["address"],
           address.partition("@")[2])
    guest.start(ready=False)
    connected(node, guest)


def declare(node):
    """Tell all where it is, as soon as there is a checkpoint to name."""
    address = peer_address(node).partition("@")[2]
    wait_until(f"{node.name} tells its address", 30, lambda: node.network.cli(
        "--data-dir", node.folder, "--keys", "none", "validator", "declare",
        "--address", address).code == 0, 0.5)


@pytest.mark.slow
def test_peers_declared(context):
    """Who knows one node, which is gone for good, and has lost its book of
    addresses finds the validators where they said in the ledger that they are"""
    net = context.network(params=["checkpoint.ms=500"])
    gone, *others = net.nodes
    guest = os.path.join(context.folder, "guest")
    net.cli("--data-dir", guest, "join", peer_address(gone), "--genesis-hash",
            gone.status()["genesis_hash"], expect=0)
    net.propose("henry_dao")
    for node in others:
        declare(node)
    height = gone.height()
    with Daemon(context, guest) as daemon:
        wait_until("the guest is level", 30, lambda: int(
            daemon.rpc("node.status")["height"]) >= height)
    gone.kill()
    os.remove(os.path.join(guest, "peers.json"))
    with Daemon(context, guest) as daemon:
        wait_until("the guest has found them", 30, lambda: {
            row["node_id"] for row in daemon.rpc("peer.list")["peers"]
            if row["connected"]} == {node.node_id for node in others})
