"""Tests of the relay between a member's devices."""

from typing import Any

import pytest

from lib.context import Context
from lib.listener import Listener
from lib.network import Network
from lib.pages import cooperative


def post(net: Network, step: str, number: int = 0, **params: Any) -> Any:
    """Return the channel's messages, or the status of a refusal."""
    reply = Listener(net.nodes[0]).post(f"relay.{step}", **{"channel": f"{number:064x}", **params})
    return reply.data["messages"] if reply.status == 200 else reply.status


@pytest.mark.both_protocols
def test_relay_limits(context: Context) -> None:
    """Messages cannot be replaced, and their size, number and lifetime are bounded."""
    net = cooperative(context, 1)
    assert post(net, "exchange", index=0, message="aa") == 404
    assert post(net, "open") == []
    assert post(net, "exchange", index=1, message="aa") == []
    for message in ("aa", "aa", "bb"):
        assert post(net, "exchange", index=0, message=message) == ["aa"]
    for index, bad in ((1, "a"), (1, "zz"), (1, ""), (1, 5), (1, "aa" * 81), (3, "aa"), (-1, "aa"), ("1", "aa")):
        assert post(net, "exchange", index=index, message=bad) == 400
    assert post(net, "open", channel="00") == 400
    assert post(net, "exchange", index=1, message="bb" * 80) == ["aa", "bb" * 80]
    assert [post(net, "open", number) for number in range(1, 65)] == [[]] * 63 + [429]
    net.clock.set(601)
    assert post(net, "exchange") == 404
    assert post(net, "open", 64) == []


@pytest.mark.both_protocols
def test_relay_of_a_private_site(context: Context) -> None:
    """Only a member can make a members-only site store anything."""
    net = cooperative(context, 1, settings=["http.access=members"])
    assert post(net, "open") == 401
    assert post(net, "exchange", index=0, message="aa") == 404
