"""Tests of the relay between a member's devices."""

import json
import urllib.error
import urllib.request
from typing import Any

from lib.context import Context
from lib.network import Network
from lib.pages import cooperative


def post(net: Network, step: str, number: int = 0, **params: Any) -> Any:
    """Return the channel's messages, or the status of a refusal."""
    body = json.dumps({"channel": f"{number:064x}", **params}).encode()
    request = urllib.request.Request(f"{net.up['nodes'][0]['http']}/api/relay.{step}", body,
                                     {"Content-Type": "application/json"})
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as response:
            return json.load(response)["messages"]
    except urllib.error.HTTPError as error:
        return error.code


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


def test_relay_of_a_private_site(context: Context) -> None:
    """Only a member can make a members-only site store anything."""
    net = cooperative(context, 1, settings=["http.access=members"])
    assert post(net, "open") == 401
    assert post(net, "exchange", index=0, message="aa") == 404
