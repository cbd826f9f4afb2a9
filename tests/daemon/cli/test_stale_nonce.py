"""Signing through a node that is catching up and reports outdated nonces."""

import pytest

from lib.faults import start
from lib.socket_relay import relayed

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
