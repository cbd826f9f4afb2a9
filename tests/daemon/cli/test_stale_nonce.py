"""Signing through a node that is catching up and reports outdated nonces."""

import collections

import pytest

from lib.faults import start
from lib.socket_relay import relayed
from lib.wallet import Key

USED_NONCES = 4


@pytest.mark.parametrize("catches_up", [True, False])
def test_used_nonce_waits_for_sync(context, catches_up):
    net, (number,) = start(context, validators=1)
    node = net.nodes[0]
    vote = ["vote", str(number), "for", "--as", "voter1"]
    for _ in range(USED_NONCES):
        node.cli(*vote, expect=0)
    polls, timeout = (8, "60") if catches_up else (1000, "3")

    def respond(method, forward):
        """The node appears to be behind for `polls` calls of node.status."""
        nonlocal polls
        response = forward()
        if method == "node.status":
            polls -= 1
            response["result"]["synced"] = polls < 0
        if method == "voter.get" and polls >= 0:
            response["result"]["nonce"] = "0"
        return response

    with relayed(node, respond) as path:
        result = net.cli("--socket", path, "--timeout", timeout, *vote)
    if catches_up:
        assert result.code == 0, result.out
    else:
        assert (result.code, result.data["error"]["name"]) == (6, "not_ready")
    assert int(node.cli("voter", "show", "voter1").data["nonce"]) == USED_NONCES + catches_up


@pytest.mark.parametrize("rival", ["finalized", "accepted"])
def test_sponsor_outlasts_collisions(context, rival):
    """Other transactions of the signer take five nonces in a row, as a validator's do during a vote."""
    net = context.network(validators=1, preset="members", params=["consensus.interval_ms=200"])
    node, new = net.nodes[0], Key().public.hex()
    nonces = list(range(5))

    def respond(method, forward):
        if method == "tx.submit" and nonces:
            node.cli("validator", "sponsor", Key().public.hex(), "--as", "bob_dev",
                     "--nonce", str(nonces.pop(0)), "--wait", rival, expect=0)
        return forward()

    with relayed(node, respond) as path:
        sent = net.cli("--socket", path, "validator", "sponsor", new, "--as", "bob_dev", expect=0)
    assert sent.data["nonce"] == "5"
    node.cli("voter", "show", new, expect=0)


def test_rival_in_a_block_that_is_not_stored(context):
    """A transfer is signed again although the block that used its nonce is still being written."""
    net = context.network(validators=1)
    node, counts = net.nodes[0], collections.Counter()

    def respond(method, forward):
        counts[method] += 1
        if (method, counts[method]) == ("tx.submit", 1):
            net.propose("henry_dao")
        response = forward()
        if (method, counts[method]) == ("block.get", 1):
            del response["result"]
            response["error"] = {"code": 1, "message": "not found", "data": {"name": "not_found"}}
        return response

    with relayed(node, respond) as path:
        sent = net.cli("--socket", path, "stake", "transfer", "bob_dev", "1", "--as", "henry_dao", expect=0)
    assert sent.data["nonce"] == "1"
