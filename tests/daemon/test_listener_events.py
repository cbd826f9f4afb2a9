"""Server-sent events are those of the socket: none missing, none twice."""

import itertools
import pathlib

from lib.joining import Large
from lib.listener import Listener
from lib.network import Rpc, wait_until
from test_bounds import voting
from test_delegation import expect
from test_listener import key_of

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


def test_listener_events(context):
    """Streams filter, tell tallies, and go on behind any event on another node"""
    net, number = voting(context, validators=1, observers=1)
    one, other = map(Listener, net.nodes)
    bob = key_of(net, "bob_dev")
    everything, unread = one.stream(f"{TYPES}&from_height=0"), one.stream("types=ballot")
    mine = f"types=ballot,proposal&account={bob}"
    own, later = one.stream(mine), one.stream(f"types=ballot,proposal&proposal={number + 1}")
    tallies, checkpoints = other.stream("types=tally"), other.stream("types=checkpoint")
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
    checkpoints.until(lambda event: "state_root" in event)
    net.nodes[0].stop()
    expect("who had read nothing", take(other.stream("types=ballot", {
        "Last-Event-ID": unread.last_id}), 3), [e for e in events if e["type"] == "ballot"])
    retries = set()
    for i, event in enumerate(events[:-1]):
        height, position = event["height"], event["position"]
        stream = other.stream(f"{TYPES}&from_height=1", {"Last-Event-ID": f"{height}:{position}"})
        expect("behind an id", stream.until(is_last), events[i + 1:])
        expect("from a place", other.stream(
            f"{TYPES}&from_height={height}&from_position={position}").until(is_last), events[i:])
        retries.add(stream.retry_ms)
    expect("jitter", len(retries) > 3, True)
    if context.soak:
        expect("a keep-alive", other.stream("types=veto").block()[""], "keep-alive")


class Busy(Large):
    def load(self, *words):
        self.cli("load", "--clients", "80", "--txs", "80", *words, expect=0, timeout=200)


def is_served(web, stream):
    """Whether the listener's end of the connection is still open."""
    return (f":{web.address[1]:04X} 0100007F:{stream.port:04X} 01 "
            in pathlib.Path("/proc/net/tcp").read_text())


def test_listener_slow_readers(context):
    """More events than the ring holds reach a reader who pauses; one who does not
    read is dropped, holds up nobody, and goes on from its last id"""
    net = Busy(context, 0)
    node, web = net.nodes[0], Listener(net.nodes[0])
    node.stop()
    node.start(environment={"BCAI_GOVD_HTTP_TIMEOUT_MS": "600000"})
    query = f"{TYPES}&from_height=1"
    paused = [web.stream(query, window=4096) for _ in range(300)]
    reader = web.stream(query)
    net.load("--network", net.folder, "--ballots-per-tx", "128")
    count = 80 * 128
    ballots = itertools.count(1)
    events = stored(node, 1, lambda e: e["type"] == "ballot" and next(ballots) == count)
    expect("all in order", take(reader, len(events)) == events, True)
    expect("the others still wait", is_served(web, paused[-1]), True)

    node.stop()
    node.start(environment={"BCAI_GOVD_HTTP_TIMEOUT_MS": "2000"})
    slow = web.stream(query, window=4096)
    wait_until("it is dropped", 30, lambda: not is_served(web, slow), 0.5)
    before = list(slow)
    after = take(web.stream(query, {"Last-Event-ID": slow.last_id}), 500)
    expect("no gap", before + after == events[:len(before) + 500], True)
