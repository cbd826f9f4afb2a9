"""The peer port of a private network, `peer admit` and `join URL`."""

import base64
import contextlib
import shlex
import socket
import time
from pathlib import Path

import pytest

from lib.assertions import expect, expect_in, require
from lib.daemon import Daemon, peer_address
from lib.joining import certified
from lib.listener import Listener
from lib.network import wait_until
from lib.output import plain
from lib.passes import make_pass
from lib.raw_peer import RawPeer, key_from_file
from lib.wallet import Key, keyed

pytestmark = pytest.mark.idle
PRIVATE = ["strangers=refuse", "http.access=members"]
NAME, TITLE, REASON = "zenobia", "Arrears of flat 12", "She has paid since"
URL = "https://127.0.0.1"


def association(context, **options):
    return context.network(voters=[(NAME, 1, 0), ("ben", 1, 0)], preset="association",
                           params=["standard.voting_ms=600000"], **options)


def peer_row(node, node_id):
    return next((row for row in node.rpc("peer.list")["peers"] if row["node_id"] == node_id), {})


def fetch_ledger(peer):
    """Show that these requests return the secrets to an admitted key."""
    data = b""

    def has_all():
        nonlocal data
        data += peer.received()
        peer.request_ledger()
        return all(text.encode() in data for text in (NAME, TITLE, REASON))
    wait_until("an admitted peer has the name, the title and the ballot", 60, has_all, 1)


def site_status(node, key):
    web = Listener(node)
    text = make_pass(key, bytes.fromhex(node.status()["genesis_hash"]),
                     f"127.0.0.1:{web.address[1]}", int(time.time() + 3600) * 1000)
    return web.get("/api/proposal.list", {"Bcai-Pass": text}).status


def privacy(rows):
    return [(row["ok"], row["text"]) for row in rows if row["name"] == "privacy"]


@pytest.mark.core
def test_private_peer_port(context):
    """A stranger, a member, a removed node and a former validator receive no byte in
    response to any message kind, although admitted peers have fetched the same data."""
    net = association(context, validators=2, settings=PRIVATE)
    node, former = net.nodes
    number = net.propose(NAME, title=TITLE)
    net.wait_state(number, "voting")
    node.cli("vote", str(number), "for", "--reason", REASON, "--as", NAME, expect=0)
    removed = Key()
    node.cli("peer", "admit", removed.public.hex(), expect=0)
    # From here on, only its seat admits the second validator.
    node.cli("peer", "remove", former.node_id, expect=0)
    former.cli("validator", "leave", "--yes", "--data-dir", former.folder, expect=0)
    wait_until("the former validator is disconnected", 60, lambda: (
        node.status()["validators"] == 1 and not peer_row(node, former.node_id).get("connected")))
    former.stop()

    with contextlib.ExitStack() as stack:
        peers = {"removed": stack.enter_context(RawPeer(context, node, removed))}
        fetch_ledger(peers["removed"])
        expect("the site's response to an admitted key", site_status(node, removed), 200)
        node.cli("peer", "remove", removed.public.hex(), expect=0)
        wait_until("the site refuses the key", 60, lambda: site_status(node, removed) == 403)
        # Discard the responses to the earlier requests.
        time.sleep(1)
        wait_until("nothing more arrives", 60, lambda: not peers["removed"].received(), 1)
        for name, key in (("stranger", Key()), ("removed, on a new connection", removed),
                          ("member", key_from_file(Path(net.keys, f"{NAME}.key"))),
                          ("validator", key_from_file(Path(former.folder, "keys/node.key")))):
            peers[name] = stack.enter_context(RawPeer(context, node, key))
        require(len(peers["stranger"].kinds) >= 38, "the table of message kinds was not read")
        # Alone, because a refused HELLO would close the connection before the response.
        for peer in peers.values():
            peer.request_genesis()
        net.propose("ben")
        for peer in peers.values():
            peer.send_every_kind()
        witness = Key()
        node.cli("peer", "admit", witness.public.hex(), expect=0)
        fetch_ledger(stack.enter_context(RawPeer(context, node, witness)))
        expect("the responses", {name: peer.received() for name, peer in peers.items()},
               dict.fromkeys(peers, b""))


def changed(fingerprint, offset, data):
    """The fingerprint with other content and a correct checksum."""
    raw = bytearray(base64.urlsafe_b64decode(fingerprint + "==")[:-4])
    raw[offset:offset + len(data)] = data
    raw += keyed(b"bcai-gov/fingerprint/1", bytes(raw) + b"127.0.0.1")[:4]
    return base64.urlsafe_b64encode(raw).decode().rstrip("=")


@pytest.mark.core
def test_join_private_site(context):
    """A node joins with the two printed commands and becomes private. Each mistake
    has its own message, and the admission survives a restart."""
    net = association(context, validators=1, settings=PRIVATE)
    node = net.nodes[0]
    net.propose(NAME, title=TITLE)
    certified(node)
    folder = Path(context.folder, "new")

    def join(*words, code=0):
        return net.cli("--data-dir", str(folder), "join", *words, expect=code)

    request = join(URL, "--listen", "127.0.0.1:0").data
    expect("the request", request["command"], f"bcai-gov peer admit {request['node_id']}")
    expect("the second request", join(URL).data, request)
    other = Key().public.hex()
    early = node.cli("peer", "admit", other, expect=0).data["fingerprint"]
    refused = join(URL, "--fingerprint", early, "--timeout", "2", code=7)
    expect_in("has not admitted this node", refused.out)
    expect_in(request["command"], refused.err)

    expect_in(" --fingerprint ", plain(net, *shlex.split(request["command"])[1:]))
    answer = wait_until("the fingerprint has a checkpoint", 60, lambda: (
        (data := node.cli("peer", "admit", request["node_id"], expect=0).data)
        and changed(data["fingerprint"], 34, bytes(8)) != data["fingerprint"] and data))
    good = answer["fingerprint"]
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        port = closed.getsockname()[1].to_bytes(2, "big")
        for words, code, cause in (
                ([URL, "--fingerprint", changed(good, 106, port), "--timeout", "1"], 7,
                 "cannot connect to the peer port"),
                ([URL, "--fingerprint", good[:100]], 6, "mistyped"),
                (["https://localhost", "--fingerprint", good], 6, "does not belong to localhost"),
                ([URL, "--fingerprint", "?"], 3, "incomplete or invalid"),
                ([URL, "--fingerprint", changed(good, 0, b"\2")], 3, "unknown format"),
                (["--fingerprint", good], 3, "needs a URL"),
                (["ftp://localhost"], 3, "invalid URL"),
                (["https://localhost/it's"], 3, "no quotes"),
                ([URL, "--fingerprint", changed(good, 2, bytes(32))], None, "runs network"),
                ([URL, "--fingerprint", changed(good, 42, bytes(32))], 6, "do not trust peer")):
            expect_in(cause, join(*words, code=code).out)
            require(not (folder / "genesis.json").exists(), cause)

    config = folder / "config.yaml"
    for opened in ("strangers: allow\n", "http:\n  access: public\n"):
        config.write_text(opened)
        expect_in("would publish its ledger", join(URL, "--fingerprint", good, code=None).out)
    config.write_text("listen: 127.0.0.1:0\n")
    node.stop()
    node.start()
    expect("the command", answer["command"], f"bcai-gov join {URL} --fingerprint {good} --full")
    joined = join(*shlex.split(answer["command"])[2:]).data
    expect("the trusted checkpoints", len(joined["witnesses"]), 1)
    for setting in ('strangers: "refuse"', 'http.access: "members"'):
        expect_in(setting, config.read_text())
    expect_in("already contains a node", join(URL, code=None).out)

    def doctor():
        return net.cli("--data-dir", str(folder), "doctor").data

    with Daemon(context, str(folder)) as new:
        wait_until("the new node has the proposal", 60, lambda: TITLE in str(
            new.rpc("proposal.list")))
        expect("the row privacy", privacy(doctor()), [])
        require(any(row["node_id"] == request["node_id"] and row["operator_admitted"]
                    for row in node.cli("peers", expect=0).data), "no admission is listed")
        require(peer_row(node, request["node_id"])["operator_admitted"], "peer.list omits it")
    with Daemon(context, str(folder), "http.access=public") as new:
        wait_until("the node reports its private peer", 60, lambda: "a peer of this node is "
                   "private" in str(privacy(new.rpc("node.health")["checks"])))
        expect("the verdict", [ok for ok, _ in privacy(doctor())], [False])
    config.write_text(config.read_text().replace('"refuse"', "allow"))
    expect("the verdict on a stopped node", [ok for ok, _ in privacy(doctor())], [False])
    with Daemon(context, str(folder)) as new:
        wait_until("the log has the warning", 60, lambda: "gives the ledger to any" in new.text())
        expect("the warning", [ok for ok, _ in privacy(new.rpc("node.health")["checks"])], [True])
        expect("the verdict", [ok for ok, _ in privacy(doctor())], [False])

    # The older form of the command also makes the node private.
    folder = Path(context.folder, "by-address")
    node.cli("peer", "admit", join(URL).data["node_id"], expect=0)
    words = (peer_address(node), "--genesis-hash", joined["genesis_hash"], "--full", "--timeout")
    require(any(join(*words, seconds, code=None).code == 0 for seconds in ("1", "4", "30")),
            "the node did not join")
    expect_in('http.access: "members"', (folder / "config.yaml").read_text())


@pytest.mark.core
def test_join_public_site(context):
    """The fingerprint of a public site works for any node, also if the site and the
    peer port are on different hosts. The new node stays public."""
    net = context.network(validators=1)
    answer = net.nodes[0].cli("peer", "admit", Key().public.hex(), "--url",
                              "http://LocalHost:1/#/proposals", expect=0).data
    require("--full" not in answer["command"], answer["command"])
    wrapped = f"{answer['fingerprint'][:70]}\r\n{answer['fingerprint'][70:]}"
    folder = Path(context.folder, "new")
    net.cli("--data-dir", str(folder), "join", "http://localhost", "--fingerprint", wrapped,
            expect=0)
    config = (folder / "config.yaml").read_text()
    expect_in(peer_address(net.nodes[0]), config)
    expect_in(':7946"', config)
    require("refuse" not in config and "members" not in config, config)
    with Daemon(context, str(folder), "advertise=0.0.0.0:1") as new:
        wait_until("the node responds", 60, lambda: new.rpc("node.status"))
        expect_in("advertises no address", net.cli(
            "--data-dir", str(folder), "peer", "admit", Key().public.hex()).out)
