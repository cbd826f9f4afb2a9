"""Tests that server-sent events match the admin socket's events, without gaps
or duplicates."""

import itertools
import time

import pytest

from lib.assertions import expect
from lib.ballots import voting
from lib.inputs import key_of
from lib.joining import Large
from lib.listener import Listener
from lib.network import Rpc, wait_until
from lib.pruning import BRISK, PEOPLE, restart, votes, wait_pruned

pytestmark = pytest.mark.idle

TYPES = "types=block,tx,proposal,ballot"


def stored(node, from_height, is_last):
    events = []
    with Rpc(node.socket) as rpc:
        rpc.call("events.subscribe", from_height=from_height, types=TYPES[6:].split(","))
        while not events or not is_last(events[-1]):
            events.append(rpc.read_line()["params"]["event"])
    return events


def take(stream, count):
    return list(itertools.islice(stream, count))


@pytest.mark.core
@pytest.mark.both_protocols
def test_listener_events(context):
    """Event streams apply filters, report tallies, and resume after any event,
    even on another node."""
    net, number = voting(context, validators=1, observers=1)
    one, other = map(Listener, net.nodes)
    bob = key_of(net, "bob_dev")
    everything, unread = one.stream(f"{TYPES}&from_height=0"), one.stream("types=ballot")
    mine = f"types=ballot,proposal&account={bob}"
    own, later = one.stream(mine), one.stream(f"types=ballot,proposal&proposal={number + 1}")
    tallies, checkpoints = other.stream("types=tally"), other.stream("types=checkpoint")
    # These are more than get a tally in one slice. Half of them filter it out.
    watchers = [other.stream(f"types=tally,proposal&proposal={number + i % 2}") for i in range(20)]
    voters = ["alice_whale", "bob_dev", "charlie_user"]
    net.vote([str(number), "for"], voters)
    second = net.propose("alice_whale")

    def is_last(event):
        return event.get("proposal") == second

    events = stored(net.nodes[0], 1, is_last)
    expect("past and live", everything.until(is_last), events)
    for stream in (own, other.stream(f"{mine}&from_height=1")):
        expect("an account's", [e["account"] for e in stream.until(is_last) if "account" in e],
               [bob])
    expect("a proposal's", later.until(is_last), events[-1:])
    tally = tallies.until(lambda e: e["tally"]["choices"]["for"]["voters"] == len(voters))[-1]
    expect("the tally", tally["tally"], net.nodes[0].rpc("proposal.get", proposal=number)["tally"])
    for stream in watchers[::2]:
        stream.until(lambda event: event.get("tally") == tally["tally"])
    for stream in watchers[1::2]:
        expect("another proposal's", {e["proposal"] for e in stream.until(is_last)}, {second})
    checkpoints.until(lambda event: "state_root" in event)
    net.nodes[0].stop()
    expect("a client that had read no event", take(other.stream("types=ballot", {
        "Last-Event-ID": unread.last_id}), 3), [e for e in events if e["type"] == "ballot"])
    expect("the past is filtered as the present is", other.stream(
        f"{TYPES}&from_height=1&proposal={second}").until(is_last),
        [e for e in events if e.get("proposal", second) == second])
    retries = set()
    for i, event in enumerate(events[:-1]):
        height, position = event["height"], event["position"]
        stream = other.stream(f"{TYPES}&from_height=1", {"Last-Event-ID": f"{height}:{position}"})
        expect("after an id", stream.until(is_last), events[i + 1:])
        expect("from a position", other.stream(
            f"{TYPES}&from_height={height}&from_position={position}").until(is_last), events[i:])
        retries.add(stream.retry_ms)
    expect("jitter", len(retries) > 3, True)
    if context.soak:
        expect("a keep-alive", other.stream("types=veto").block()[""], "keep-alive")


class Busy(Large):
    def load(self, *words):
        self.cli("load", "--clients", "80", "--txs", "80", *words, expect=0, timeout=200)


def borrow_certificate(context, web):
    """Return the settings for TLS, which a network of `load` lacks."""
    other = context.network(validators=1)
    other.nodes[0].stop()
    web.tls = Listener(other.nodes[0]).tls
    return {f"BCAI_GOVD_HTTP_{name.upper()}": f"{other.folder}/{name}.pem" for name in ("cert", "key")}


def return_together(web, events):
    """Resume 500 streams concurrently. Unless they share pages read from the
    store, this takes over a minute."""
    ballots = [event for event in events if event["type"] == "ballot"]
    streams = []
    for i in range(500):
        last, account = ballots[i], ballots[-1 if i % 25 else i]["account"]
        proposal = ballots[i + i % 2]["proposal"]
        streams.append((web.stream(
            f"types=ballot&account={account}&proposal={proposal}",
            {"Last-Event-ID": f"{last['height']}:{last['position']}"}),
            [e for e in ballots[i + 1:] if e["proposal"] == proposal and e["account"] == account]))
    began = time.monotonic()
    for stream, wanted in streams:
        expect("its own", take(stream, len(wanted)), wanted)
    expect("they share pages", time.monotonic() - began < 40, True)


@pytest.mark.slow
@pytest.mark.both_protocols
def test_listener_slow_readers(context):
    """A reader receives more events than the ring buffer holds while 300
    clients stall, a stalled client is dropped and can resume from its last
    id, and many clients can catch up concurrently."""
    net = Busy(context, 0)
    node, web = net.nodes[0], Listener(net.nodes[0])
    tls = borrow_certificate(context, web) if context.tls else {}
    node.stop()
    node.start(environment={**tls, "BCAI_GOVD_HTTP_TIMEOUT_MS": "600000"})
    query = f"{TYPES}&from_height=1"
    paused = [web.stream(query, window=4096) for _ in range(300)]
    reader = web.stream(query)
    net.load("--network", net.folder, "--ballots-per-tx", "128")
    count = 80 * 128
    ballots = itertools.count(1)
    events = stored(node, 1, lambda e: e["type"] == "ballot" and next(ballots) == count)
    expect("all in order", take(reader, len(events)) == events, True)
    expect("the others still wait", paused[-1].port in web.open_ports(), True)

    node.stop()
    node.start(environment={**tls, "BCAI_GOVD_HTTP_TIMEOUT_MS": "2000"})
    slow = web.stream(query, window=4096)
    wait_until("it is dropped", 30, lambda: slow.port not in web.open_ports(), 0.5)
    before = list(slow)
    after = take(web.stream(query, {"Last-Event-ID": slow.last_id}), 500)
    expect("no gap", before + after == events[:len(before) + 500], True)
    return_together(web, events)


@pytest.mark.both_protocols
def test_listener_pruned(context):
    """Events of pruned blocks are fetched from a peer, and without a peer the
    stream ends with the error `pruned`."""
    net = context.network(validators=1, observers=1, voters=PEOPLE, params=BRISK)
    archive, node = net.nodes
    restart(node, "2s")
    number, cast = votes(net, 4)
    wait_pruned(node, int(cast[-1]["height"]))
    archive.stop()
    stream = Listener(node).stream("from_height=1")
    expect("alone", [event["error"]["data"]["name"] for event in stream], ["pruned"])
    for method, params, words in (("block.get", {"height": 1}, "has blocks from height"),
                                  ("tx.get", {"tx": cast[0]["tx"]}, "only heights from")):
        message = Listener(node).post(method, **params).data["error"]["message"]
        expect(message, (words in message, "127.0.0.1" in message), (True, False))
    expect("peer addresses on the admin socket", "127.0.0.1" in str(node.cli("block", "1").data),
           True)
    archive.start()
    events = stored(archive, 1, lambda event: event.get("proposal") == number)

    def resumed():
        told = take(Listener(node).stream(TYPES, {"Last-Event-ID": stream.last_id}), len(events))
        return [{k: v for k, v in event.items() if k != "told_by"} for event in told] == events

    wait_until("the same events", 60, resumed, 0.5)
