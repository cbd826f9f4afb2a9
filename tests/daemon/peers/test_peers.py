"""Listing, adding, removing and banning peers, and peer addresses from the
ledger."""

import os
import pathlib
import re
import time

from lib.assertions import expect, expect_in
from lib.clock import Clock
from lib.daemon import Daemon, peer_address
from lib.network import refuses, wait_until
from lib.output import finding, for_people, label, short_key


def row_of(node, other):
    return next((row for row in node.cli("peers", expect=0).data
                 if row["node_id"] == other.node_id), None)


def connected(node, other):
    wait_until(f"{node.name} is connected with {other.name}", 30,
               lambda: (row_of(node, other) or {}).get("connected"))


def test_peers_labelled_alike(context):
    """`validators`, `peers`, `health` and the log show a validator by the same label,
    NAME (short key). A peer without a name is shown by its short key alone."""
    net = context.network(validators=2, observers=1)
    node, validator, observer = net.nodes
    for other in validator, observer:
        connected(node, other)
    for command in "validators", "peers":
        expect_in(f"\n{label(validator)}  ", for_people(node, command))
    expect_in(f"\n{short_key(observer)}  ", for_people(node, "peers"))
    for line in f"validator {label(validator)} connected (", f"peer {short_key(observer)} connected (":
        wait_until(f"the log contains {line!r}", 30, lambda line=line: line in node.log())
    expect("names in JSON", [row_of(node, other)["node_id_name"] for other in net.nodes[1:]],
           [validator.name, None])
    validator.kill()
    unreachable = f"validator {label(validator)} is unreachable"
    wait_until(f"health reports {unreachable!r}", 30, lambda: unreachable in finding(
        node.cli("health").data["checks"], "peers")["text"])


def test_peers_banned(context):
    """A banned peer stays disconnected until the ban expires or is lifted, even
    across a restart."""
    net = context.network(validators=2, observers=1, clock=Clock(context))
    node, _, guest = net.nodes
    connected(node, guest)
    before = time.time() * 1000
    node.cli("peer", "ban", guest.node_id, "--for", "120", expect=0)
    after = time.time() * 1000
    row = row_of(node, guest)
    expect("connected", row["connected"], False)
    until_ms = int(row["banned_until_ms"])
    expect("for two minutes", before <= until_ms - 120000 <= after, True)
    # Skip all but the last three seconds of the ban.
    net.move_on(until_ms / 1000 - 3 - time.time())
    connected(node, guest)
    expect("the ban lasted its full time", (time.time() + net.ahead) * 1000 > until_ms, True)

    node.cli("peer", "ban", guest.node_id, expect=0)
    node.stop()
    node.start()
    row = row_of(node, guest)
    expect("connected", row["connected"], False)
    expect("the ban is permanent", int(row["banned_until_ms"]) > before + 10**10, True)
    node.cli("peer", "unban", guest.node_id, expect=0)
    connected(node, guest)


def test_peers_removed_from_bootstrap(context):
    """A removed peer does not return with the next start, and other lines are kept."""
    net = context.network(validators=1, observers=2)
    node, first, second = net.nodes
    config = pathlib.Path(node.folder, "config.yaml")
    entries = [f'"{other.node_id}@127.0.0.1:{port}"' for port, other in ((1, first), (2, second))]
    start = re.sub(r"bootstrap:\n( .*\n)*", "", config.read_text())

    def remove(peer, *words):
        return for_people(node, "--data-dir", node.folder, "peer", "remove", peer.node_id, *words)

    def admitted_after_restart():
        node.stop()
        node.start()
        return {row["node_id"] for row in node.rpc("peer.list")["peers"] if row["operator_admitted"]}

    for other in first, second:
        other.stop()
    config.write_text(f"{start}bootstrap: [{', '.join(entries)}]\n")
    assert admitted_after_restart() == {first.node_id, second.node_id}
    expect_in("cannot be edited", node.cli(
        "--data-dir", node.folder, "peer", "remove", first.node_id, expect=0).err)
    for _ in range(2):
        assert admitted_after_restart() == {second.node_id}
    node.cli("peer", "add", entries[0].strip('"'), expect=0)
    assert admitted_after_restart() == {first.node_id, second.node_id}
    node.stop()
    config.write_text(f"{start}bootstrap:\n  - {entries[0]}\n  # ours\n  - {entries[1]}\n")
    node.start()
    remove(first, "--dry-run")
    expect_in(first.node_id, config.read_text())
    remove(first)
    expect("the file", config.read_text(), f"{start}bootstrap:\n  # ours\n  - {entries[1]}\n")
    remove(second)
    expect("the file without peers", config.read_text(), f"{start}bootstrap:\n  # ours\n")
    node.stop()
    node.start()
    expect("peers after a restart", node.cli("peers", expect=0).data, [])


def test_peers_removed(context):
    """A removed peer loses its connection and its address book entry until it
    is added again, and unknown or malformed peers are rejected."""
    net = context.network(validators=2, observers=1)
    node, other, guest = net.nodes
    connected(node, guest)
    guest.kill()
    other.kill()  # It would announce the removed peer again.
    node.cli("peer", "remove", guest.node_id, expect=0)
    left = row_of(node, guest) or {"address": "", "connected": False}
    expect("the removed peer", (left["address"], left["connected"]),
           ("", False))
    nobody = "ab" * 32
    refuses(node.cli, [
        (["peer", "remove", nobody], 5, "unknown peer"),
        (["peer", "remove", "guest"], 3, "not a peer's public key"),
        (["peer", "ban", nobody], 5, "unknown peer"),
        (["peer", "ban", nobody, "--for", "ever"], 3, "--for must be a whole number"),
        (["peer", "unban", nobody], 5, "unknown peer"),
        (["peer", "add", "guest"], 3, "invalid peer address guest: expected KEY@HOST:PORT"),
    ])
    address = peer_address(guest)
    node.cli("peer", "add", address, expect=0)
    expect("the address", row_of(node, guest)["address"],
           address.partition("@")[2])
    guest.start(ready=False)
    connected(node, guest)


def declare(node):
    """Declare the node's address, as soon as there is a checkpoint to refer
    to."""
    address = peer_address(node).partition("@")[2]
    wait_until(f"{node.name} declares its address", 30, lambda: node.network.cli(
        "--data-dir", node.folder, "--keys", "none", "validator", "declare",
        "--address", address).code == 0, 0.5)


def test_peers_declared(context):
    """A node that has lost its address book and its only bootstrap peer finds
    the validators at the addresses that they declared in the ledger."""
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
        wait_until("the guest is in sync", 30, lambda: int(
            daemon.rpc("node.status")["height"]) >= height)
    gone.kill()
    os.remove(os.path.join(guest, "peers.json"))
    with Daemon(context, guest) as daemon:
        wait_until("the guest has found them", 30, lambda: {
            row["node_id"] for row in daemon.rpc("peer.list")["peers"]
            if row["connected"]} == {node.node_id for node in others})
