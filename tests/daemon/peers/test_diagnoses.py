"""Observers that the validators do not admit, a copy of a validator, a wrong
`advertise`, and an observer after a rollback."""

import contextlib
import itertools
import os
import pathlib
import re
import shutil
import time

import pytest

from lib.assertions import expect, expect_in, require
from lib.backups import at, copy
from lib.daemon import Daemon
from lib.daemon_log import expect_logged
from lib.founders import free_ports
from lib.joining import Joiner, address, certified
from lib.network import wait_until
from lib.output import finding, plain

pytestmark = pytest.mark.idle


def row(node, name):
    """The health row with that name, or None."""
    return next((one for one in node.rpc("node.health")["checks"]
                 if one["name"] == name), None)


def wait_row(node, name, ok):
    return wait_until(f"the row {name} has ok={ok}", 60, lambda: next(
        (one["text"] for one in [row(node, name)] if one and one["ok"] == ok), None))


# Through a node that lags, an equal transfer would be refused as a possible repetition.
AMOUNTS = (f"1.{number:06}" for number in itertools.count())


def pay(net, node):
    return net.cli("--socket", node.socket, "stake", "transfer", "bob_dev", next(AMOUNTS), "--as",
                   "alice_whale", "--yes", expect=0).data["tx"]


def configure(node, **settings):
    path = pathlib.Path(node.folder, "config.yaml")
    text = path.read_text()
    for key, value in settings.items():
        text = re.sub(rf"(?m)^{key}:.*\n(?:[ -].*\n)*", "", text) + f"{key}: {value}\n"
    path.write_text(text)


def peer_row(node, other):
    return next(one for one in node.rpc("peer.list")["peers"]
                if one["node_id"] == other.node_id)


class Newcomer(Daemon):
    """An observer that joins through one peer and dials no other observer."""

    def __init__(self, context, joiner, name, peer, *settings):
        joiner.join(name, [peer], "--full")
        self.p2p = f"127.0.0.1:{free_ports(1)[0]}"
        super().__init__(context, joiner.folder(name), *settings, listen=self.p2p)
        self.node_id = wait_until(f"{name} responds", 60,
                                  lambda: self.rpc("node.status"))["node_id"]


def test_relay_through_two_observers(context):
    """With `strangers: refuse` on the validator, a transaction passes two relaying
    observers, and its origin returns the result and a receipt. The origin reports the
    loss of its path."""
    net = context.network(validators=1, observers=1)
    validator, gateway = net.nodes
    joiner = Joiner(context, validator)
    validator.stop()
    configure(validator, strangers="refuse", bootstrap=f'["{address(gateway)}"]')
    validator.start()
    with contextlib.ExitStack() as stack:
        near = stack.enter_context(Newcomer(context, joiner, "near", gateway))
        far = stack.enter_context(Newcomer(context, joiner, "far", near))
        far.rpc("peer.ban", node_id=gateway.node_id)
        wait_until("the only relay is the other newcomer", 60, lambda: near.node_id[:6] in
                   wait_row(far, "relay", True))
        wait_until("the origin is ready", 60, lambda: far.rpc("node.ready")["ready"])
        tx = pay(net, far)
        path = os.path.join(context.folder, "receipt.json")
        wait_until("the origin has a receipt", 60, lambda: net.cli(
            "--socket", far.socket, "receipt", "get", tx, "--file", path).code == 0, 0.5)
        net.cli("receipt", "verify", path, "--genesis",
                os.path.join(validator.folder, "genesis.json"), expect=0)
        expect("connected to the validator",
               [peer_row(node, validator)["connected"] for node in (near, far)],
               [False, False])
        gateway.stop()
        expect_in("no peer relays", wait_row(far, "relay", False))
        wait_until("the origin is not ready", 60, lambda: not far.rpc("node.ready")["ready"])


def test_first_observer_of_a_closed_validator(context):
    """`join` reaches a validator with `strangers: refuse` once the node key is admitted, also
    after a wipe, and does not disturb a process that runs with that key. A rehearsal names
    its remedy, which works."""
    net = context.network(validators=1, params=["checkpoint.ms=500"])
    validator = net.nodes[0]
    joiner = Joiner(context, validator)
    validator.stop()
    configure(validator, strangers="refuse")
    validator.start()
    net.propose("henry_dao")
    checkpoint = certified(validator)
    own, place = at(net, joiner.folder("first")), f"127.0.0.1:{free_ports(1)[0]}"

    def join(name, *options, expect=0):
        # A join that waited for its timeout with the throwaway key would outlast the test.
        return joiner.join(name, [validator], "--timeout", "1" if expect else "600", *options,
                           expect=expect)

    hint = join("first", expect=7).data["error"]["hint"]
    expect_in("key new node", hint)
    expect_in("the peer key, not the node ID", hint)
    key = own("--keys", joiner.folder("first/keys"), "key", "new", "node").data["public_key"]
    refused = join("first", expect=7)
    expect_in(key, refused.err)
    expect_in("must admit the node key", refused.data["error"]["hint"])
    expect_in("now admits it", plain(net, "--socket", validator.socket, "peer", "add",
                                     f"{key}@{place}"))
    expect("the key", join("first").data["node_id"], key)
    own("db", "wipe", "--yes")
    require(join("first", "--trust", f"{checkpoint['height']}:{checkpoint['digest']}")
            .data["witnesses"], "the trusted checkpoint was not checked")

    shutil.copytree(joiner.folder("first"), joiner.folder("copy"))
    at(net, joiner.folder("copy"))("db", "wipe", "--yes")
    backup, drill = joiner.folder("backup"), joiner.folder("drill")
    validator.cli("backup", "create", backup, expect=0)
    with Daemon(context, joiner.folder("first"), listen=place) as first:
        wait_until("the observer is ready", 60, lambda: first.rpc("node.ready")["ready"])
        expect_in("another process", join("copy", expect=7).data["error"]["hint"])
        expect("the row identity", row(first, "identity"), None)
        require(" disconnected" not in first.text(), first.text())

        at(net, drill)("restore", backup, "--rehearse")
        with Daemon(context, drill) as rehearsal:
            expect_in("peer add", wait_row(rehearsal, "relay", False))
            rehearsal.rpc("peer.add", address=f"{key}@{place}")
            wait_until("the rehearsal is ready", 60,
                       lambda: rehearsal.rpc("node.ready")["ready"])


def test_copy_without_sign_log(context):
    """A copy that cannot sign takes neither the links nor the address of its validator,
    and both name the other. A crash and a restart are no duplicate."""
    net = context.network(validators=2)
    peer, original = net.nodes
    original.kill()
    original.start()
    pay(net, peer)
    expect("the row identity after a restart", row(original, "identity"), None)
    before = peer_row(peer, original)
    folder = os.path.join(context.folder, "copy")
    copy(original, folder)
    os.remove(os.path.join(folder, "keys", "sign.log"))
    place = f"127.0.0.1:{free_ports(1)[0]}"
    with Daemon(context, folder, f"advertise={place}", listen=place) as drill:
        for node, other in ((original, place), (drill, before["address"])):
            expect_in(f"it advertises {other},", wait_row(node, "identity", False))
        for log, line in ((original.log, f"this node's key: it advertises {place}"),
                          (drill.text, f"this node's key: it advertises {before['address']}"),
                          (peer.log, "two processes use the key of")):
            wait_until(f"the log contains {line!r}", 30, lambda log=log, line=line: line in log())
        expect_in("do not create one", finding(
            net.cli("doctor", "--data-dir", folder, expect=6).data, "sign log")["text"])
        pay(net, peer)
        require(not drill.rpc("node.ready")["ready"], "the copy is ready")
        expect("the peer's address of the validator", peer_row(peer, original)["address"],
               before["address"])
    expect_logged(peer.log, " disconnected", times=1)


def test_wrong_advertise(context):
    """A validator reports an `advertise` that does not lead to it, until it is corrected."""
    net = context.network(validators=1)
    node = net.nodes[0]
    port = node.p2p.rpartition(":")[2]
    wrong = f"127.0.0.1:{free_ports(1)[0]}"
    node.stop()
    configure(node, advertise=wrong)
    node.start()
    started = time.monotonic()
    expect_in(f"{wrong} (no connection); set advertise", wait_row(node, "address", False))
    expect_logged(node.log, "set advertise")
    delay = time.monotonic() - started
    node.stop()
    configure(node, advertise=f"127.0.0.1:{port}")
    node.start()
    time.sleep(delay)  # The time in which the wrong address was reported.
    expect("the row address", row(node, "address"), None)


def test_observer_proves_lost_blocks(context):
    """A server that has returned to a snapshot stops signing when its observer proves the loss.
    Nobody is banned, and no advice endangers the only copy."""
    net = context.network(validators=1, observers=1)
    validator, observer = net.nodes
    old = os.path.join(context.folder, "old")
    pay(net, validator)
    copy(validator, old)
    base = validator.height()
    while observer.height() < base + 25:
        pay(net, observer)
    for node in net.nodes:
        node.stop()
    shutil.rmtree(validator.folder)
    os.rename(old, validator.folder)
    forked_ms = time.time() * 1000
    validator.start()
    pay(net, validator)
    observer.start(ready=False)
    expect_in("validator resume", wait_row(validator, "history", False))
    expect_in("history was lost", wait_row(validator, "signing", False))
    advice = wait_row(observer, "history", False)
    assert "backup create" in advice and "wipe" not in advice
    assert validator.cli("validator", "resume", "--yes", expect=0).data["evidence"] == "conflict"
    wait_until("the gap is recorded", 60, lambda: "restored_ms" in validator.status())
    assert int(validator.status()["lost_from_ms"]) < forked_ms
    validator.stop()
    validator.start()
    pay(net, validator)
    observer.stop()
    net.cli("--data-dir", observer.folder, "db", "wipe", "--yes", expect=0)
    observer.start()
    pay(net, observer)
    expect("rows that remain",
           [row(validator, "bans"), row(observer, "history"), row(observer, "banned")],
           [None] * 3)
