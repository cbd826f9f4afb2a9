"""Endpoints that have pruned their history or do not index old transactions."""

import pytest

from lib.basics import wait_until
from lib.follower import echo, expect, follow
from lib.rpcproxy import Refusal

pytestmark = pytest.mark.idle

GONE = "pruned history unavailable"


def without_logs(method, _params, result):
    if method == "eth_getLogs":
        raise Refusal(GONE, 4444)
    return result


def test_pruned_logs(ctx):
    """Pruned logs come from the endpoint that has them, and the first endpoint stays
    in use. If no endpoint that responds has them, the error is the first one's."""
    chain = ctx.anvil()
    first, second, full = (ctx.proxy(chain.url) for _ in range(3))
    first.lie = second.lie = without_logs
    echo(chain, 1)
    follower = follow(ctx, first.url, second.url, full.url, timeout=20000)
    expect(follower, [1])
    follower.close()

    tool = ctx.tool(first.url, second.url, full.url, timeout=20000)
    assert tool.call("eth_getLogs", {})["error"] == "ok"
    assert tool.call("eth_blockNumber")["error"] == "ok"
    assert tool.ask("status")["in_use"] == 0
    full.mode = "garbage"
    for _ in range(2):
        answer = tool.call("eth_getLogs", {})
        assert (answer["error"], answer["text"]) == ("chain_refused", GONE), answer
        assert tool.ask("status")["reachable"]


def test_unindexed_transaction(ctx):
    """A null receipt or transaction is requested from the next endpoint. It stays null
    if that endpoint does not have it either, or refuses the request."""
    chain = ctx.anvil()
    first, second = ctx.proxy(chain.url), ctx.proxy(chain.url)
    methods = ("eth_getTransactionReceipt", "eth_getTransactionByHash")
    first.lie = lambda method, _, result: None if method in methods else result
    tx = echo(chain, 1)
    wait_until("it is mined", 30, lambda: chain.rpc(methods[0], tx))
    tool = ctx.tool(first.url, second.url, timeout=20000)
    for method in methods:
        assert tool.call(method, tx)["result"]["blockNumber"]
        assert tool.call(method, "0x" + "11" * 32)["result"] is None

    def refuse(method, _params, result):
        if method in methods:
            raise Refusal("not in your plan", -32601)
        return result
    second.lie = refuse
    answer = tool.call(methods[0], tx)
    assert (answer["error"], answer["result"]) == ("ok", None), answer
