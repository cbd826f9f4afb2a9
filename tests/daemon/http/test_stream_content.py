"""Tests of the events that spare an open page its requests: status, proofs and chosen ballots."""

import contextlib
import re

import pytest

from lib.ballots import voting
from lib.context import Context
from lib.inputs import key_of
from lib.listener import Listener
from lib.network import wait_until


@pytest.mark.both_protocols
def test_stream_proofs_and_voters(context: Context) -> None:
    """The last proof covers the last ballot, and `voters` limits only ballots."""
    net, number = voting(context, validators=1)
    node, web = net.nodes[0], Listener(net.nodes[0])
    bob, henry = key_of(net, "bob_dev"), key_of(net, "henry_dao")
    for voters in ("bob", ",".join([bob] * 9)):
        assert web.get(f"/api/events?voters={voters}").refusal == (400, "invalid_params")
    with contextlib.ExitStack() as stack:
        proofs, chosen, other, released = (
            stack.enter_context(contextlib.closing(web.stream(query))) for query in (
                f"types=proof,status&proposal={number}",
                f"types=ballot&account={henry}&voters={'ab' * 32},{bob},{bob}",
                f"types=ballot,tx&voters={henry}", ""))
        assert next(iter(proofs))["ready"]
        for name in ("henry_dao", "bob_dev"):
            net.vote([str(number), "for"], [name])
        ballot = next(iter(chosen))
        assert ballot["account"] == bob
        assert other.until(lambda event: event["account"] == bob)[-1]["type"] == "tx"
        final = wait_until("a checkpoint", 60, lambda: node.rpc(
            "state.proof", keys=[f"50{number:08x}"], min_height=ballot["height"]))
        proofs.until(lambda event: event["type"] == "proof" and
                     event["proof"]["records"][0]["value"] == final["records"][0]["value"])
        net.vote([str(number), "against"], ["bob_dev"])
        events = released.until(lambda event: event.get("choice") == "against")
        assert not {event["type"] for event in events} & {"status", "proof", "tally"}


@pytest.mark.slow
@pytest.mark.both_protocols
def test_stream_status(context: Context) -> None:
    """The status accompanies each keep-alive, and reports a halt and its end."""
    net = context.network(validators=2)
    with contextlib.closing(Listener(net.nodes[0]).stream("types=status")) as stream:
        first = stream.until(lambda event: event["ready"])[-1]
        assert set(first) == {"type", "ready", "quorum", "now_ms", "voters", "protocol_supported"}
        net.nodes[1].stop()
        stream.until(lambda event: event.get("quorum") is False)
        net.nodes[1].start()
        stream.until(lambda event: event["ready"] and event["quorum"])
        while stream.block().get("") != "keep-alive":
            pass
        assert '"status"' in stream.block()["data"]


@pytest.mark.slow
def test_keep_alive_accompanies_events(context: Context) -> None:
    """An active stream gets its keep-alive and status without a write of their own."""
    net = context.network(validators=1)
    shared = re.compile(rb'"type":"block".*\n\n: keep-alive\nid: \S+\n\ndata: \{"type":"status"')
    with contextlib.closing(Listener(net.nodes[0]).stream("types=block,status")) as stream:
        wait_until("a chunk with both", 120, lambda: shared.search(stream.response.read1()))
