"""Transfers on a link of 500 kbit/s, and advice about slow or broken paths. The limits count
bytes, because repeated requests are what makes such a transfer fail."""

import pathlib

import pytest

from lib import slow_link, stores
from lib.clock import Clock
from lib.daemon import Daemon
from lib.daemon_log import expect_logged
from lib.ended_votes import NAMES, PARAMS, network
from lib.joining import Joiner, Large, certified
from lib.network import wait_until

MISSING = slow_link.missing_requirement("nft")
pytestmark = [pytest.mark.idle, pytest.mark.root,
              pytest.mark.skipif(bool(MISSING), reason=str(MISSING))]

LONG_TEXT_BYTES = 250000
VOTERS = [(f"v{i}", 20000, 10) for i in range(500)]
PIECE_BYTES = 512 * 1024
LARGE_BLOCKS = ["consensus.heartbeat_ms=5000", "consensus.interval_ms=2000",
                "proposal.max_open=1024", "proposal.deposit=0"]
# Each event would cause a newer checkpoint, which only some peers may offer.
NO_EVENTS = ["epoch.length_ms=86400000", "draft.expiry_ms=86400000"]


@pytest.fixture
def link(context):
    return slow_link.SlowLink()


def health(node):
    return {row["name"]: row["text"] for row in node.rpc("node.health")["checks"]}


def submit_long_text(net, name):
    """Finalise a draft with a long description, and return the result."""
    text = pathlib.Path(net.folder, f"{name}.txt")
    text.write_text("x" * LONG_TEXT_BYTES)
    return net.nodes[0].cli("proposal", "submit", "--as", name, "--draft", "--title", "Long",
                            "--description-file", str(text), expect=0).data


def fill_a_block(net, txs):
    """Finalise ballots in as few blocks as possible. Returns the transactions by height.
    A validator's first blocks are smaller, until it knows its capacity."""
    net.cli("load", "--network", net.folder, "--txs", str(txs), "--in-flight", str(txs),
            "--seconds", "60", expect=0)
    node = net.nodes[0]
    return {height: len(node.rpc("block.get", height=height)["txs"])
            for height in range(1, node.height() + 1)}


def test_block_sync_receives_each_block_once(context, link):
    net = network(context, "consensus.heartbeat_ms=5000")
    late = net.nodes[3]
    late.stop()
    top = max(int(submit_long_text(net, name)["height"]) for name in NAMES[:4])
    link.limit()
    late.start(ready=False)
    wait_until("the blocks arrive", 120, lambda: late.height() >= top)
    assert link.carried_bytes() < 1.5 * 4 * LONG_TEXT_BYTES
    assert "slow link: large messages from" in health(late)["path"]
    assert "links" not in health(late)


def test_missing_batches_are_received_once(context, link):
    """Blocks that are too large for a sync response come without their batches."""
    net = context.network(validators=1, voters=VOTERS, params=LARGE_BLOCKS)
    node = net.nodes[0]
    joiner = Joiner(context, node)
    for name in "fast", "slow":
        joiner.join(name, [node], "--full")
    blocks = fill_a_block(net, 20000)
    assert max(blocks.values()) > 6200

    def catch_up(name):
        link.count()
        with Daemon(context, joiner.folder(name)) as guest:
            expect_logged(guest.text, "started as observer")
            wait_until("the blocks arrive", 150,
                       lambda: int(guest.rpc("node.status")["height"]) >= max(blocks))
        return link.carried_bytes()

    needed = catch_up("fast")
    link.limit()
    assert catch_up("slow") < 1.5 * needed


def test_join_downloads_the_genesis_and_the_state_once(context, link):
    node = Large(context, accounts=6000).nodes[0]
    certified(node)
    joiner = Joiner(context, node)
    link.count()
    joiner.join("fast", [node])
    needed = link.carried_bytes()
    link.limit()
    assert joiner.join("slow", [node], "--timeout", "3").data["snapshot"]
    assert 3 * 256 * 1024 < link.carried_bytes() < 1.3 * needed


def test_join_tries_other_peers_before_it_waits_for_a_slow_genesis(context, link):
    node = Large(context, accounts=6000).nodes[0]
    link.limit()
    result = Joiner(context, node).join("slow", [node, node], "--full", "--timeout", "2")
    assert result.err.count("timeout downloading the genesis file") == 2
    assert "the link is slow" in result.err


def test_state_sync_shares_the_link_among_four_peers(context, link):
    """Each chunk then takes several times the timeout."""
    net = network(context, "consensus.heartbeat_ms=5000", "checkpoint.blocks=1", *NO_EVENTS)
    for name in NAMES[:4]:
        submit_long_text(net, name)
    joiner = Joiner(context, net.nodes[0])
    joiner.request_snapshots(net.nodes, certified(net.nodes[0]))
    link.limit()
    result = joiner.join("slow", net.nodes, "--timeout", "5").data
    assert result["snapshot"]
    assert [peer["fault"] for peer in result["peers"]] == [None] * 4
    assert link.carried_bytes() < 1.5 * 4 * LONG_TEXT_BYTES


def test_retired_records_are_received_once(context, link):
    net = network(context, "consensus.heartbeat_ms=5000", "checkpoint.blocks=1", validators=1)
    node = net.nodes[0]
    for name in NAMES[:2]:
        number = submit_long_text(net, name)["proposal"]
        node.cli("proposal", "cancel", str(number), "--reason", "No", "--as", name, expect=0)
    joiner = Joiner(context, node)
    joiner.join_at("guest", [node], certified(node))
    link.limit()
    with Daemon(context, joiner.folder("guest")) as guest:
        wait_until("the texts arrive", 60, lambda: "fetched the texts of all" in guest.text())
    assert 2 * LONG_TEXT_BYTES < link.carried_bytes() < 1.3 * 2 * LONG_TEXT_BYTES


def test_closed_ballots_are_received_once(context, link):
    """Protocol 7 stores each ballot under its own key."""
    net = context.network(voters=VOTERS, clock=Clock(context), validators=1, observers=1,
                          params=[*PARAMS, "protocol=7", "consensus.heartbeat_ms=2000"])
    node, new = net.nodes
    number = net.propose("v0")
    net.wait_state(number, "voting")
    net.vote([str(number), "for", "--reason", "x" * 1000], [name for name, _, _ in VOTERS])
    net.end_vote(number)
    wait_until("the vote is closed", 60, lambda: new.height() >= node.height())
    new.stop()
    ballots = {key: value for key, value in stores.read(new.folder).items()
               if key.startswith((b"sB", b"sC", b"i", b"j", b"l"))}
    stores.write(new.folder, dict.fromkeys(ballots))
    link.limit()
    new.start(ready=False)
    wait_until("the ballots arrive", 60, lambda: "fetched the ballots of all" in new.log())
    assert 500 * 1000 < link.carried_bytes() < 1.3 * sum(map(len, ballots.values()))


def test_an_archived_block_of_several_pieces_is_received_once(context, link):
    net = context.network(validators=1, voters=VOTERS,
                          params=[*LARGE_BLOCKS, "checkpoint.blocks=1"])
    node = net.nodes[0]
    blocks = fill_a_block(net, 14000)
    height = max(blocks, key=blocks.get)
    joiner = Joiner(context, node)
    joiner.join_at("guest", [node], certified(node))
    with Daemon(context, joiner.folder("guest")) as guest:
        expect_logged(guest.text, "connected (version")
        link.limit()
        # A client's request times out, but the node continues its fetch.
        txs = wait_until("the block arrives", 90, lambda: net.cli(
            "--socket", guest.socket, "block", str(height)).data.get("txs"))
    assert len(txs) == blocks[height]
    assert 1.5 * PIECE_BYTES < link.carried_bytes() < 300 * blocks[height]


def test_a_peer_is_not_silent_while_its_message_arrives(context, link):
    """The only connection carries one message for 20 s."""
    net = network(context, "consensus.heartbeat_ms=5000", validators=1)
    node = net.nodes[0]
    joiner = Joiner(context, node)
    joiner.join("guest", [node], "--full")
    top = int(submit_long_text(net, NAMES[0])["height"])
    link.limit(kbit_per_s=100)
    with Daemon(context, joiner.folder("guest"), "advertise=127.0.0.1:9") as guest:
        expect_logged(guest.text, "started as observer")
        wait_until("the block arrives", 90, lambda: int(guest.rpc("node.status")["height"]) >= top)
        assert "disconnected" not in guest.text()


def test_health_names_a_path_that_drops_large_packets(context, link):
    net = network(context, "consensus.heartbeat_ms=5000")
    late = net.nodes[3]
    late.stop()
    submit_long_text(net, NAMES[0])
    link.drop_large_packets()
    late.start(ready=False)

    def names_the_path():
        rows = health(late)
        # A firewall that drops established connections looks the same.
        assert all("MTU" in text for text in rows.values()
                   if "peer port" in text or "firewall" in text), rows
        return "firewall" in rows.get("path", "")

    wait_until("health names the MTU", 90, names_the_path)
