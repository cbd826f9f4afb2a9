"""Closed votes: ballots leave the state when voting ends, and queries still return
them."""

import functools
import os
import pathlib
import random
import re
import shutil
import signal
import subprocess
import threading
import time

import pytest

from lib import closed, invariants, stores
from lib.assertions import expect
from lib.basics import choose_seed
from lib.daemon import Daemon, peer_address
from lib.daemon_log import expect_logged
from lib.ended_votes import NAMES, VOTERS, answers, end_votes, network, open_votes
from lib.faultproxy import FaultProxy
from lib.network import Failure, Rpc, RpcError, all_rows, wait_until
from lib.output import short_key
from lib.partition import Cables
from lib.preload import preload
from lib.states import state_root

FETCHED = "fetched the ballots of all closed votes"
# Version 7 stores each ballot under its own key, so a test can alter single ballots.
NO_RUNS = "protocol=7"


def logged(node, peer, event):
    """Whether the log has this event for the peer, which may be shown with a name."""
    key = short_key(peer)
    return bool(re.search(rf"peer ({key}|{peer.name} \({key}\)) {event}", node.log()))


def follows_spec(node):
    """Stop the node and check its state root against the specification. Return the
    number of `b` and `h` records in the state."""
    mechanisms = {row["proposal"]: row["mechanism"] for row in
                  node.cli("proposal", "list", expect=0).data}
    node.stop()
    state = closed.state_of(closed.records_of(stores.read(node.folder)), mechanisms)
    expect("the state root", check(node)["state_root"], state_root(state).hex())
    return [sum(key[:1] == kind for key in state) for kind in (b"b", b"h")]


def check(node):
    return node.network.cli("--data-dir", node.folder, "db", "check",
                            expect=0).data


@pytest.mark.critical
def test_closed_answers(context):
    """Queries return the same results before, while and after votes close and after a
    restart, and the state matches the specification."""
    net = network(context, validators=1)
    node = net.nodes[0]
    numbers = open_votes(net, 18)
    before = answers(node, numbers)
    expect("carriers", len(before["carriers"][0]), 5)
    ending = threading.Thread(target=end_votes, args=(net, numbers))
    ending.start()
    with Rpc(node.socket) as rpc:
        while ending.is_alive():
            page = rpc.call("vote.list", proposal=1, limit=1, cursor="31")
            expect("meanwhile", page["votes"], before["lists"][0][31:])
    expect("closed", answers(node, numbers), before)
    expect("records", follows_spec(node), [18, 16])
    node.start()
    expect("after a restart", answers(node, numbers), before)
    still_open = net.propose(NAMES[0])
    net.wait_state(still_open, "voting")
    net.vote([str(still_open), "for"], NAMES[:1])
    params = {"account": node.cli("key", "show", NAMES[0]).data["public_key"]}
    seen = []
    while params.get("cursor", True):
        page = node.rpc("voter.ballots", limit=2, **params)
        seen += [row["proposal"] for row in page["ballots"]]
        params["cursor"] = page["cursor"]
    expect("page by page", seen, [still_open, *reversed(numbers)])


def kill_around_a_block(late, rounds, has_the_block):
    """Repeatedly start and kill `late`, a stopped node that lacks a block. The delay
    before each kill converges on the moment at which it writes that block."""
    seed = choose_seed()
    dice = random.Random(seed)
    store, old = os.path.join(late.folder, "db"), late.network.folder + ".db"
    shutil.copytree(store, old)
    pause, kills, behind = 0.02, 0, 0
    while kills < rounds or not behind:
        if kills == rounds + 20:
            raise Failure(f"none of {kills} kills came behind the block")
        kills += 1
        late.start(ready=False)
        time.sleep(pause * dice.uniform(0.8, 1.2))
        late.kill()
        check(late)
        if not has_the_block():
            pause = min(pause * 2, 2)
            continue
        behind += 1
        pause /= 2
        shutil.rmtree(store)
        shutil.copytree(old, store)
    print(f"{behind} of {kills} kills came behind the block")


@pytest.mark.critical
def test_closed_migration(context):
    """The first block of protocol version 5 closes all ended votes atomically, whenever
    a node is killed."""
    net = network(context, "protocol=4", validators=2, observers=1)
    first, second, late = net.nodes
    numbers = open_votes(net, 4)
    end_votes(net, numbers)
    numbers.append(first.cli(
        "proposal", "submit", "--as", NAMES[0], "--type", "technical",
        "--title", "Version 5", "--action",
        f"upgrade 5 {'ab' * 32} {first.height() + 120}",
        expect=0).data["proposal"])
    net.wait_state(numbers[-1], "voting")
    net.vote([str(numbers[-1]), "for"], VOTERS[:20])
    invariants.height_everywhere(net.nodes)
    # Halt the network while reading, or the upgrade's height could pass meanwhile.
    second.stop()
    before = answers(first, numbers)
    late.stop()
    second.start()
    net.end_vote(numbers[-1])
    net.wait_state(numbers[-1], "executed")
    wait_until("version 5 has begun", 90,
               lambda: second.status()["epoch"] == "1", 0.01)
    second.kill()
    second.start()

    def has_the_block():
        kept = [key for key in stores.read(late.folder)
                if key.startswith((b"sb", b"l"))]
        if len(kept) not in (0, 2 * len(numbers)):
            raise Failure(f"half of it is there: {kept}")
        return bool(kept)

    kill_around_a_block(late, context.rounds(50, 200), has_the_block)
    late.start()
    invariants.height_everywhere(net.nodes)
    for node in net.nodes:
        expect(f"what {node.name} tells", answers(node, numbers), before)
    expect("records", follows_spec(late), [5, 5])


def ballots_of(node):
    return {key: value for key, value in stores.read(node.folder).items()
            if key.startswith((b"sB", b"sC", b"i", b"j", b"l"))}


def shows_what_it_has(node, numbers, lacking):
    def in_words(verb):
        return subprocess.run(
            [os.path.join(node.network.build, "bcai-gov"), "-o", "table",
             "--socket", node.socket, "--timeout", "2", "voter", verb,
             voter["account"]], capture_output=True, text=True, timeout=60)

    voter = node.cli("voter", "show", NAMES[0], expect=0).data
    expect("its ballots", [row["proposal"] for row in voter["ballots"]], numbers)
    expect("what is lacking", lacking in voter["lacking"], True)
    expect("in words", lacking in in_words("show").stdout, True)
    listed = in_words("ballots")
    expect("exit code", listed.returncode, 6)
    expect("rows", len(listed.stdout.splitlines()[1:]), len(numbers))
    expect("the hint", f"--limit {len(numbers)} " in listed.stderr, True)
    expect("as it hints", node.cli("voter", "ballots", NAMES[0], "--limit", str(
        len(numbers)), expect=0).data, voter["ballots"])


@pytest.mark.critical
def test_closed_fetched(context):
    """A node without the ballots of closed votes reports them as missing, logs a peer
    that sends wrong ballots, and fetches the correct ones after being killed."""
    net = network(context, NO_RUNS, validators=1, observers=2)
    liar, honest, new = net.nodes
    numbers = open_votes(net, 4)
    end_votes(net, numbers)
    before = answers(honest, numbers)
    for node in net.nodes:
        node.stop()
    whole = ballots_of(new)
    stores.write(new.folder, dict.fromkeys(whole))
    # Attribute the last ballot of the first vote to a different account.
    key = max(key for key in whole if key.startswith(b"sB\0\0\0\1"))
    stores.write(liar.folder, {key: None, key[:-1] + b"\x27": whole[key]})
    liar.start()
    new.start()
    wait_until("the liar is named", 60, lambda: logged(
        new, liar, "sent ballots for proposal 1 that do not match"))
    expect("another vote", new.cli("vote", "list", "2", expect=0).data,
           before["lists"][1])
    expect("its tally", new.cli("tally", "1", expect=0).data["carriers"],
           before["carriers"][0])
    for words in ["vote", "list", "1"], ["voter", "ballots", NAMES[0]]:
        error = new.cli("--timeout", "1", *words, expect=6).data["error"]
        if "proposal 1 have not been fetched" not in error["message"]:
            raise Failure(f"{words}: {error}")
    shows_what_it_has(new, [4, 3, 2], "proposal 1 have not been fetched")
    new.kill()
    # Simulate a record from a failed fetch that a later fetch would not overwrite.
    stores.write(new.folder, {key[:-1] + b"\x26": whole[key]})
    honest.start()
    new.start()
    new.cli("peer", "add", f"{honest.node_id}@{honest.p2p}", expect=0)
    wait_until("all is fetched", 60, lambda: FETCHED in new.log())
    expect("what it tells", answers(new, numbers), before)
    for node in net.nodes:
        node.stop()
    expect("what it stores", ballots_of(new), whole)
    # Missing indexes are rebuilt from the stored ballots, without a peer.
    stores.write(new.folder, {key: None for key in whole if key[:1] != b"s"})
    new.start(ready=False)
    expect("alone", new.cli("vote", "list", "1", expect=0).data,
           before["lists"][0])


@pytest.mark.critical
def test_closed_slow_peer(context):
    """A node spreads its ballot requests over slow peers that respond within the
    timeout."""
    net = network(context, NO_RUNS, validators=1, observers=2)
    *peers, new = net.nodes
    end_votes(net, open_votes(net, 18))
    proxy = FaultProxy()
    cables = Cables(net, proxy)
    for node in net.nodes:  # Also delay connections to the advertised address.
        link = proxy.links[new.index if node in peers else 0, node.index]
        config = pathlib.Path(node.folder, "config.yaml")
        config.write_text(config.read_text().replace(
            "127.0.0.1:9\n", f"127.0.0.1:{link.port}\n"))
    stores.write(new.folder, dict.fromkeys(ballots_of(new)))
    proxy.delay(cables.between([new.index], [0, 1]), 0.1)
    with proxy:
        for node in peers:
            node.start()
        new.start(environment={"BCAI_GOVD_LOG_LEVEL": "node=debug"})
        wait_until("all is fetched", 60, lambda: FETCHED in new.log())
        for node in peers:
            expect(f"{node.name} gave some",
                   logged(new, node, "served the ballots"), True)


def test_closed_joined(context):
    """A node that joined by state sync returns the same ballots as the others, for
    votes that were closed or open when it joined."""
    net = network(context, "checkpoint.blocks=1", validators=1)
    node = net.nodes[0]
    numbers = open_votes(net, 3)
    end_votes(net, numbers)
    numbers.append(net.propose(NAMES[0]))
    net.wait_state(numbers[-1], "voting")
    cast = net.vote([str(numbers[-1]), "for"], NAMES[:1])[0].data
    wait_until("that is certified", 30, lambda: int(
        node.rpc("checkpoint.get")["height"]) >= int(cast["height"]))
    folder = os.path.join(context.folder, "guest")
    net.cli("--data-dir", folder, "join", peer_address(node), "--genesis-hash",
            node.status()["genesis_hash"], expect=0)
    end_votes(net, numbers)
    with Daemon(context, folder) as guest:
        guest.cli = functools.partial(net.cli, "--socket", guest.socket)
        wait_until("all is fetched", 60, lambda: FETCHED in guest.text())
        wait_until("the last vote has ended there", 30, lambda: guest.rpc(
            "proposal.get", proposal=numbers[-1])["ended_ms"])
        expect("what it tells", answers(guest, numbers), answers(node, numbers))


def vote_in_a_crowd(net, words):
    """Submit a ballot from every voter while consensus is paused, so that the ballots
    end up in few blocks."""
    first, second = net.nodes[:2]
    signed = [first.cli("vote", *words, "--as", voter, "--dry-run", expect=0).data["raw"]
              for voter in VOTERS]
    second.signal(signal.SIGSTOP)
    try:
        with Rpc(first.socket) as rpc:
            for raw in signed:
                rpc.call("tx.submit", tx=raw, wait="accepted")
    finally:
        second.signal(signal.SIGCONT)
    wait_until("all have voted", 60, lambda: len(
        first.cli("vote", "list", words[0], expect=0).data) == len(VOTERS))


def kinds_in(node):
    return {key[:1] for key in stores.read(node.folder)} & {b"n", b"o"}


@pytest.mark.critical
def test_closed_packed(context):
    """Ballots that arrive together are stored in runs and later in pages, and work with
    queries, restarts, backups and state sync."""
    net = network(context, "checkpoint.blocks=1", validators=2)
    node, other = net.nodes
    numbers = [net.propose(NAMES[0])]
    net.wait_state(1, "voting")
    vote_in_a_crowd(net, ["1", "for"])
    node.cli("vote", "1", "against", "--as", VOTERS[0], expect=0)
    node.cli("vote", "1", "abstain", "--reason", "why " * 20 + "not", "--as",
             VOTERS[1], expect=0)
    before = answers(node, numbers)
    expect("choices", sorted(row["choice"] for row in before["lists"][0]),
           ["abstain", "against"] + ["for"] * (len(VOTERS) - 2))
    file = os.path.join(context.folder, "backup")
    node.cli("backup", "create", file, expect=0)
    net.cli("backup", "verify", file, "--full", expect=0)
    follows_spec(node)
    expect("while it is open", kinds_in(node), {b"o"})
    node.start()
    expect("after a restart", answers(node, numbers), before)
    end_votes(net, numbers)
    expect("closed", answers(node, numbers), before)
    folder = os.path.join(context.folder, "guest")
    net.cli("--data-dir", folder, "join", peer_address(other), "--genesis-hash",
            node.status()["genesis_hash"], expect=0)
    with Daemon(context, folder) as guest:
        guest.cli = functools.partial(net.cli, "--socket", guest.socket)
        wait_until("it is there", 60, lambda: guest.cli(
            "vote", "list", "1").data == before["lists"][0])
    expect("records", follows_spec(node), [1, 1])
    expect("when it is closed", kinds_in(node), {b"n"})
    # A truncated page is deleted before the vote's ballots are fetched again.
    key, page = next(row for row in stores.read(node.folder).items() if row[0][:1] == b"n")
    stores.write(node.folder, {key: page[:4 + page[3]], b"l\0\0\0\1": None})
    node.start()
    wait_until("it is fetched", 60, lambda: FETCHED in node.log())
    expect("fetched", answers(node, numbers), before)
    expect("records then", follows_spec(node), [1, 1])
    expect("and pages", kinds_in(node), set())


@pytest.mark.critical
def test_closed_packed_killed(context):
    """Whenever a node is killed, it stores a vote's ballots in runs or in pages, never
    both."""
    net = network(context, validators=2, observers=1)
    late = net.nodes[2]
    numbers = [net.propose(NAMES[0])]
    net.wait_state(1, "voting")
    vote_in_a_crowd(net, ["1", "for"])
    before = answers(late, numbers)
    late.stop()
    end_votes(net, numbers)

    def has_the_block():
        is_closed = b"sb\0\0\0\1" in stores.read(late.folder)
        expect("what it has", kinds_in(late), {b"n" if is_closed else b"o"})
        return is_closed

    kill_around_a_block(late, context.rounds(10, 100), has_the_block)
    late.start()
    invariants.height_everywhere(net.nodes)
    expect("what it tells", answers(late, numbers), before)
    expect("records", follows_spec(late), [1, 1])
    expect("it has the block", has_the_block(), True)


def interrupt_repacking(node, runs):
    """Put the store of a stopped node into the state after the block that closed vote 1."""
    later = [key for key in stores.read(node.folder) if key[:1] in (b"n", b"i", b"j", b"l")]
    stores.write(node.folder, {**dict.fromkeys(later), **runs, b"!deferred\0\0\0\1": b""})


@pytest.mark.core
def test_closed_deferred(context):
    """A vote that is stored in the background can be listed, verified offline, fetched by a
    new node, and restored from a backup that was made before it was stored."""
    net = network(context, "checkpoint.blocks=1", validators=2, settings=["closing_ballots=8"])
    node, other = net.nodes
    node.cli("delegate", "set", VOTERS[0], "--as", NAMES[-1], expect=0)
    numbers = [net.propose(NAMES[0])]
    net.wait_state(1, "voting")
    vote_in_a_crowd(net, ["1", "for"])
    node.cli("vote", "1", "abstain", "--reason", "why " * 20 + "not", "--as", VOTERS[1], expect=0)
    listed = node.cli("vote", "list", "1", expect=0).data
    node.kill()
    runs = {key: value for key, value in stores.read(node.folder).items() if key[:1] == b"o"}
    node.start(environment={"BCAI_GOVD_LOG_LEVEL": "debug"})
    end_votes(net, numbers)
    expect("closed", node.cli("vote", "list", "1", expect=0).data, listed)
    record = os.path.join(context.folder, "record")
    node.cli("tally", "1", "--save-record", record, expect=0)
    genesis = node.status()["genesis_hash"]
    net.cli("tally", "1", "--record", record, "--genesis-hash", genesis, expect=0)
    expect_logged(node.log, "stored the ballots of proposal 1")
    folder = os.path.join(context.folder, "guest")
    net.cli("--data-dir", folder, "join", peer_address(other), "--genesis-hash", genesis, expect=0)
    with Daemon(context, folder) as guest:
        wait_until("the guest has the ballots", 60, lambda: net.cli(
            "--socket", guest.socket, "vote", "list", "1").data == listed)
    expect("records", follows_spec(node), [1, 1])
    expect("stored", kinds_in(node), {b"n"})
    whole = ballots_of(node)
    other.stop()
    interrupt_repacking(node, runs)
    expect("verified ballots", check(node)["closed_ballots"], str(len(VOTERS)))
    file = os.path.join(context.folder, "backup")
    net.cli("--data-dir", node.folder, "backup", "create", file, expect=0)
    net.cli("backup", "verify", file, "--full", expect=0)
    shutil.rmtree(os.path.join(node.folder, "db"))
    net.cli("--data-dir", node.folder, "restore", file, expect=0)
    expect("restored", kinds_in(node), {b"o"})
    node.start(ready=False)
    expect("alone", node.cli("vote", "list", "1", expect=0).data, listed)
    node.stop()
    expect("completed", (kinds_in(node), ballots_of(node)), ({b"n"}, whole))


def refusal_of_records(node):
    try:
        node.rpc("state.closed", proposal=1)
    except RpcError as error:
        return str(error)
    return ""


@pytest.mark.core
def test_closed_while_storing(context):
    """While a slow disk delays a deferred vote, the node lists its ballots from memory, and
    refuses to return its records, which would be incomplete."""
    # The stalled node applies only one more block, which must not be a checkpoint's.
    net = network(context, "consensus.heartbeat_ms=0", "checkpoint.ms=3600000", validators=1,
                  observers=1, settings=["closing_ballots=0"])
    node, slow = net.nodes
    stall = pathlib.Path(context.folder, "stall")
    slow.stop()
    slow.start(environment={
        "LD_PRELOAD": f"{net.clock.environment['LD_PRELOAD']}:{preload(context, 'slowsync.so')}",
        "BCAI_STALL_FILE": str(stall)})
    node.cli("delegate", "set", VOTERS[0], "--as", NAMES[-1], expect=0)
    net.wait_state(net.propose(NAMES[0]), "voting")
    net.vote(["1", "for"], VOTERS[:3])
    listed = node.cli("vote", "list", "1", expect=0).data
    net.heights.enabled = False
    stall.touch()
    try:
        net.end_vote(1)
        wait_until("the refusal", 60, lambda: "still storing" in refusal_of_records(slow))
        expect("meanwhile", slow.cli("vote", "list", "1", expect=0).data, listed)
    finally:
        stall.unlink()
    wait_until("the ballots are stored", 60, lambda: not refusal_of_records(slow))
    expect("records", len(all_rows(slow.rpc, "state.closed", "records", proposal=1)), 4)
