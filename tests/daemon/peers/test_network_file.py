"""The network file: `network export` and `join --network`."""

import json
import socket
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from lib.assertions import expect, expect_in, require
from lib.context import Context
from lib.daemon import Daemon
from lib.joining import address, certified
from lib.network import CommandLine, wait_until

pytestmark = pytest.mark.idle
# The public key of the first test vector in RFC 8032.
KEY = "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"


@contextmanager
def closed_port() -> Iterator[int]:
    with socket.socket() as held:
        held.bind(("127.0.0.1", 0))
        yield held.getsockname()[1]


def join(context: Context, name: str, content: bytes | dict[str, Any], *words: str,
         code: int | None = 0) -> Any:
    path = Path(context.folder, "given.json")
    path.write_bytes(content if isinstance(content, bytes) else json.dumps(content).encode())
    return CommandLine(context.build).cli("--data-dir", str(path.with_name(name)), "join",
                                          "--network", str(path), *words, expect=code)


def test_network_file_join(context: Context) -> None:
    """An exported file is enough to join, in any Unicode encoding and despite a dead
    peer. Its name, genesis hash and checkpoint are all verified."""
    net = context.network(validators=1, params=["checkpoint.blocks=1"])
    node = net.nodes[0]
    net.propose("henry_dao")
    certified(node)
    path = Path(context.folder, "network.json")
    wait_until("the file has a checkpoint", 60, lambda: "checkpoint" in node.cli(
        "network", "export", "--file", str(path), expect=0).data)
    file = json.loads(path.read_text())
    height, digest = file["checkpoint"]["height"], file["checkpoint"]["digest"]
    trusted = [{"kind": "trust", "height": height, "hash": digest}]
    edited = path.read_text().replace("\n", "\r\n")
    for digits in (digest, file["genesis_hash"], node.node_id):
        edited = edited.replace(digits, digits.upper())
    for encoding in ("utf-8-sig", "utf-16"):
        expect(encoding, join(context, encoding, edited.encode(encoding)).data["witnesses"],
               trusted)
        expect_in(address(node), Path(context.folder, encoding, "config.yaml").read_text())

    bare = {name: value for name, value in file.items() if name != "checkpoint"}
    expect("the trusted checkpoints", join(context, "bare", bare).data["witnesses"], [])

    forged = {**file, "checkpoint": {"height": int(height), "digest": "11" * 32}}
    for content, words, cause in (
            (forged, [], "do not trust peer"),
            ({**file, "chain_id": "other"}, [], "its genesis hash belongs to"),
            (file, ["--genesis-hash", "11" * 32], "does not match --genesis-hash")):
        expect_in(cause, join(context, "refused", content, *words, code=6).out)
        require(not Path(context.folder, "refused", "genesis.json").exists(), cause)

    with closed_port() as port:
        moved = {**forged, "bootstrap": [f"{node.node_id}@127.0.0.1:{port}"]}
        result = join(context, "moved", moved, address(node), "--trust", f"{height}:{digest}")
        expect("the trusted checkpoints", result.data["witnesses"], trusted)
        expect_in("--trust replaces", result.err)
        file["bootstrap"].insert(0, f"{KEY}@127.0.0.1:{port}")
        # On a busy machine, the short timeout can also expire for the live peer.
        require(any(join(context, "dead", file, "--timeout", seconds, code=None).code == 0
                    for seconds in ("1", "4", "30")), "a dead peer stopped the join")


def test_network_file_export(context: Context) -> None:
    """The export lists only the node and the named peers, and warns about unusable
    addresses. A node without an address needs --peer."""
    net = context.network(validators=2, settings=["strangers=refuse"])
    node, other = net.nodes
    result = node.cli("network", "export", expect=0)
    expect("the peers", result.data["bootstrap"], [address(node)])
    for warning in ("loopback", "strangers: refuse"):
        expect_in(warning, result.err)
    named = ("network", "export", "--peer", address(other))
    expect("the peers", node.cli(*named, expect=0).data["bootstrap"],
           [address(other), address(node)])
    result = node.cli(*named, "--no-self", expect=0)
    expect("the peers", result.data["bootstrap"], [address(other)])
    require("strangers" not in result.err, result.err)

    url = json.loads(Path(net.folder, "testnet.json").read_text())["nodes"][0]["http"]
    genesis = ("--genesis", str(Path(node.folder, "genesis.json")))
    folder = str(Path(context.folder, "hidden"))
    net.cli("--data-dir", folder, "init", *genesis, "--role", "observer", expect=0)
    public = net.cli("--data-dir", folder, "--node", url, *genesis, "status", expect=0).data
    expect("the fields over HTTP", (public["advertise"], public["strangers"]), ("", ""))

    with closed_port() as port, Daemon(context, folder, f"advertise=0.0.0.0:{port}") as hidden:
        wait_until("the observer responds", 60, lambda: hidden.rpc("node.status"))
        expect_in("--peer", net.cli("--data-dir", folder, "network", "export", expect=3).out)
        result = net.cli("--data-dir", folder, *named, expect=0)
        expect("the fields", list(result.data), ["chain_id", "genesis_hash", "bootstrap"])
        expect_in("no certified checkpoint", result.err)


def test_network_file_invalid(context: Context) -> None:
    """An invalid file is rejected with its cause, before a data directory is created."""
    with closed_port() as port:
        peer = f"{KEY}@127.0.0.1:{port}"
        file = {"chain_id": "a", "genesis_hash": KEY, "bootstrap": [peer]}
        point = {"height": 1, "digest": KEY}
        for content, cause in (
                (b"", "is empty"),
                (b"\n<!DOCTYPE html><title>404</title>", "HTML"),
                (b"404: Not Found", "not a JSON object"),
                (b" " * 65537, "longer than"),
                (json.dumps(file).encode()[:-1], "invalid JSON in line 1"),
                (b'{"checkpoint": 1, "checkpoint": 2}', "duplicate"),
                ({**file, "chekpoint": point}, 'unknown field "chekpoint"'),
                ({**file, "checkpoint": None}, "checkpoint must be"),
                ({**file, "checkpoint": {**point, "hash": KEY}}, '"checkpoint.hash"'),
                ({**file, "checkpoint": {**point, "height": 0}}, "checkpoint.height"),
                ({**file, "checkpoint": {**point, "height": -1}}, "checkpoint.height"),
                ({**file, "checkpoint": {"height": 1}}, "checkpoint.digest"),
                ({**file, "chain_id": 1}, "chain_id must be"),
                ({**file, "genesis_hash": KEY[:32]}, "genesis_hash must be"),
                ({**file, "bootstrap": peer}, "bootstrap must be"),
                ({**file, "bootstrap": [peer, 1]}, "bootstrap must be"),
                ({**file, "bootstrap": [KEY]}, "invalid peer address"),
                ({**file, "bootstrap": [peer, f"{KEY}@localhost:{port}"]}, "two addresses")):
            expect_in(cause, join(context, "new", content, code=1).data["error"]["message"])
    folder = Path(context.folder, "new")
    expect_in("--network", CommandLine(context.build).cli(
        "--data-dir", str(folder), "join", expect=3).out)
    require(not folder.exists(), "a data directory was created")
