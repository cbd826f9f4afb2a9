"""Logs at finality: in order, each once, whatever the end points do."""

import time

import pytest

from lib.anvil import ACCOUNTS
from lib.basics import wait_until
from lib.follower import echo, expect, follow, logs, told_up_to
from lib.rpcproxy import Refusal

pytestmark = pytest.mark.idle


def test_once_in_order(ctx):
    """Logs come in order, each once, also over a restart."""
    chain = ctx.anvil()
    tool = follow(ctx, chain.url)
    for number in (1, 2, 3):
        echo(chain, number)
    expect(tool, [1, 2, 3])
    last = told_up_to(tool)
    tool.close()
    echo(chain, 4)
    again = follow(ctx, chain.url)
    expect(again, [4])
    wait_until("the block is told, too", 30, lambda: told_up_to(again) >= 0)
    assert min(e["block"] for e in again.events if "block" in e) > last
    fourth = next(e["log"]["block"] for e in again.events if "log" in e)
    expect(follow(ctx, chain.url, cursor=ctx.path("cursor2"), **{
        "from": fourth}), [4])


def test_killed_behind_a_log(ctx):
    """The cursor is on the disk before anything else is asked"""
    chain = ctx.anvil()
    tool = follow(ctx, chain.url)
    echo(chain, 1)
    expect(tool, [1])
    tool.ask("follower")
    tool.kill()
    echo(chain, 2)
    expect(follow(ctx, chain.url), [2])


def test_cursor_of_others(ctx):
    """A cursor that is damaged or of another chain is refused"""
    chain = ctx.anvil()
    tool = follow(ctx, chain.url)
    echo(chain, 1)
    expect(tool, [1])
    tool.close()
    other = follow(ctx, chain.url, ready=False, chain=5)
    assert other.first["error"] == "data_other_network", other.first
    with open(ctx.path("cursor"), "rb") as file:
        whole = file.read()
    for at in range(0, len(whole), 7):
        with open(ctx.path("cursor"), "wb") as file:
            file.write(whole[:at] + bytes([whole[at] ^ 1]) + whole[at + 1:])
        damaged = follow(ctx, chain.url, ready=False)
        assert damaged.first["error"] == "data_damaged", (at, damaged.first)


def test_killed_again_and_again(ctx):
    """Killed at any moment it leaves out nothing: what it tells again follows
    the cursor"""
    chain = ctx.anvil(block_s=0.1)
    told, sent = 0, 0
    for turn in range(15):
        sent += 1
        echo(chain, sent)
        tool = follow(ctx, chain.url, poll=20)
        time.sleep(0.03 * turn)
        tool.kill()
        tool.reader.join()
        if logs(tool):
            first, last = logs(tool)[0], logs(tool)[-1]
            assert first <= told + 1, (first, told)
            assert logs(tool) == list(range(first, last + 1))
            told = max(told, last)
    sent += 1
    echo(chain, sent)
    tool = follow(ctx, chain.url)
    wait_until("the last log is told", 30, lambda: sent in logs(tool))
    assert logs(tool)[0] <= told + 1


def test_not_before_it_is_final(ctx):
    """A log is told when its block is final, by the tag or by depth."""
    chain = ctx.anvil(block_s=None)
    by_tag = follow(ctx, chain.url)
    by_depth = follow(ctx, chain.url, cursor=ctx.path("cursor2"), depth=5)
    echo(chain, 1)
    chain.mine()
    wait_until("the head is seen", 30, lambda: min(
        tool.ask("follower")["head"] for tool in (by_tag, by_depth)) == 1)
    assert logs(by_tag) == logs(by_depth) == []
    chain.mine(4)
    expect(by_tag, [1])
    wait_until("the other sees it, too", 30,
               lambda: by_depth.ask("follower")["head"] == 5)
    assert by_depth.ask("follower")["final"] == 0 and logs(by_depth) == []
    chain.mine(1)
    expect(by_depth, [1])


def test_many_blocks_in_ranges(ctx):
    """A long way is read in ranges, smaller ones when they are refused."""
    chain = ctx.anvil(block_s=None)
    for number in (1, 2, 3):
        echo(chain, number)
        chain.rpc("anvil_mine", hex(100))

    def short_ranges(method, params, result):
        if method == "eth_getLogs":
            span = int(params[0]["toBlock"], 16) - \
                int(params[0]["fromBlock"], 16)
            if span > 20:
                raise Refusal("at most 20 blocks", -32005)
        return result

    proxy = ctx.proxy(chain.url)
    proxy.lie = short_ranges
    expect(follow(ctx, proxy.url), [1, 2, 3])
    assert proxy.seen["eth_getLogs"] > 300 // 20


def test_reorg_before_finality(ctx):
    """What a reorganisation takes away before it is final was never told."""
    for depth in (1, 3):
        chain = ctx.anvil(block_s=None, epoch=8)
        tool = follow(ctx, chain.url, cursor=ctx.path(f"cursor{depth}"))
        chain.mine(3)
        echo(chain, 1)
        chain.mine(depth)
        chain.rpc("anvil_reorg", depth, [])
        echo(chain, 2)
        chain.mine(20)
        expect(tool, [2])
        assert not any("reorg" in event for event in tool.events)


def test_reorg_behind_finality(ctx):
    """When final blocks change all the same it says so and tells anew."""
    chain = ctx.anvil(block_s=None)
    tool = follow(ctx, chain.url)
    echo(chain, 1)
    chain.mine(3)
    expect(tool, [1])
    echo(chain, 2)
    chain.mine(5)
    expect(tool, [1, 2])
    chain.rpc("anvil_reorg", 5, [])
    echo(chain, 3)
    chain.mine(5)
    expect(tool, [1, 2, 3])
    again, = [e["reorg"] for e in tool.events if "reorg" in e]
    assert 2 <= again <= 4


def test_reorg_after_many_blocks(ctx):
    """However many blocks it has seen, it goes back no further than it must"""
    chain = ctx.anvil(block_s=None)
    tool = follow(ctx, chain.url, poll=10)
    chain.mine(3)

    def is_up_to_date():
        seen = tool.ask("follower")
        return seen["head"] == chain.block() and \
            seen["final"] == told_up_to(tool)
    for _ in range(50):
        chain.mine()
        wait_until("what is final is told", 30, is_up_to_date, 0.005)
    first = chain.block() - 24
    chain.rpc("anvil_reorg", 25, [])
    echo(chain, 1)
    chain.mine(5)
    expect(tool, [1])
    again, = [e["reorg"] for e in tool.events if "reorg" in e]
    assert first - 4 <= again <= first, (again, first)


def test_another_chain_is_no_reorg(ctx):
    """Another chain behind the same connection is not taken for ours"""
    chain, stranger = ctx.anvil(block_s=None), ctx.anvil(block_s=None, chain=5)
    for one, number in ((chain, 1), (stranger, 9)):
        echo(one, number)
        one.mine(3 + number)
    proxy = ctx.proxy(chain.url)
    tool = follow(ctx, proxy.url, timeout=20000)
    expect(tool, [1])
    proxy.target = stranger.url
    wait_until("it is noticed", 30,
               lambda: tool.ask("follower")["error"] == "chain_wrong_id")
    proxy.target = chain.url
    echo(chain, 2)
    chain.mine(3)
    expect(tool, [1, 2])
    assert not any("reorg" in event for event in tool.events)


def lag_at(chain, block):
    """An endpoint whose latest block is `block`. It reports that block's real hash,
    because any other would look like a reorganisation."""
    def lie(method, params, result):
        if method == "eth_getLogs":
            return [log for log in result
                    if int(log["blockNumber"], 16) <= block]
        if method == "eth_getBlockByNumber" and result and \
                int(result["number"], 16) > block:
            if params[0].startswith("0x"):
                return None
            return chain.rpc(method, hex(block), False)
        return result
    return lie


def test_end_point_that_lags(ctx):
    """After a change to an end point that lags nothing is left out."""
    chain = ctx.anvil(block_s=None)
    good, lagging = ctx.proxy(chain.url), ctx.proxy(chain.url)
    lagging.lie = lag_at(chain, 2)
    tool = follow(ctx, good.url, lagging.url, timeout=300)
    echo(chain, 1)
    chain.mine(5)
    expect(tool, [1])
    wait_until("what the second lacks is told", 30, lambda: told_up_to(tool) > 2)
    good.mode = "busy"
    echo(chain, 2)
    chain.mine(5)

    def reports_lag():
        """The first endpoint is retried, so its 429 is reported in between."""
        status = tool.ask("follower")
        return status["error"] == "chain_unreachable" and "is behind" in status["text"]
    wait_until("the lag of the second is reported", 30, reports_lag)
    lagging.lie = lag_at(chain, 9)
    wait_until("it goes as far as the second", 30,
               lambda: tool.ask("follower")["final"] >= 8)
    expect(tool, [1, 2])
    echo(chain, 3)
    chain.mine(5)
    good.mode = "pass"
    expect(tool, [1, 2, 3])


def final_at(chain, block):
    """An end point that has all blocks, but later ones are not final yet."""
    def lie(method, params, result):
        if method == "eth_getBlockByNumber" and params[0] == "finalized":
            return chain.rpc(method, hex(block), False)
        return result
    return lie


def test_range_from_one_that_lags(ctx):
    """What one end point calls final is not read from another that lags"""
    chain = ctx.anvil(block_s=None)
    chain.mine(5)
    echo(chain, 1)
    chain.mine(5)
    for lie in (lag_at(chain, 4), final_at(chain, 4)):
        good, lagging = ctx.proxy(chain.url), ctx.proxy(chain.url)
        good.busy_for = "eth_getLogs"
        lagging.lie = lie
        tool = follow(ctx, good.url, lagging.url,
                      cursor=ctx.path(f"cursor{good.port}"))
        wait_until("both were asked", 30,
                   lambda: good.seen["eth_getLogs"] > 2 and
                   lagging.seen["eth_getLogs"] > 2)
        assert all(event["block"] <= 4 for event in tool.events), tool.events
        lagging.mode = "busy"
        good.busy_for = None
        expect(tool, [1])


def test_logs_that_were_not_asked_for(ctx):
    """Logs of strangers, out of range or out of order are not believed."""
    chain = ctx.anvil(block_s=None)
    proxy = ctx.proxy(chain.url)
    lies = [
        lambda logs: [{**log, "address": ACCOUNTS[1]} for log in logs],
        lambda logs: [{**log, "blockNumber": "0xffff"} for log in logs],
        lambda logs: logs[::-1],
        lambda logs: logs + logs,
        lambda logs: [{**log, "data": "0x1"} for log in logs],
        lambda logs: [{**log, "removed": True} for log in logs],
        lambda logs: None,
    ]
    # A timeout would replace the error, and shrink the range to a single log.
    tool = follow(ctx, proxy.url, poll=30, timeout=20000)
    echo(chain, 1)
    chain.mine()
    echo(chain, 2)
    for lie in lies:
        proxy.lie = lambda method, _, result, lie=lie: \
            lie(result) if method == "eth_getLogs" else result
        if lie is lies[0]:
            chain.mine(3)
        before = proxy.seen["eth_getLogs"]
        wait_until("it has asked", 30,
                   lambda: proxy.seen["eth_getLogs"] > before + 1)
        assert tool.ask("follower")["error"] == "chain_answer"
        assert logs(tool) == []
    proxy.lie = None
    expect(tool, [1, 2])
    proxy.lie = lambda method, _, result: result and [
        {**result[0], "blockNumber": "0x1"}, *result] \
        if method == "eth_getLogs" else result
    echo(chain, 3)
    chain.mine(3)
    wait_until("one that was told before is refused", 30,
               lambda: tool.ask("follower")["error"] == "chain_answer")
    proxy.lie = None
    expect(tool, [1, 2, 3])
