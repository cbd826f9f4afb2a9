"""Questions and logs through end points as providers run them, and what that
costs in calls."""

import concurrent.futures
import json
import time

import pytest

from lib.anvil import wait_until
from lib.endpoint import CREDITS, PROFILES
from lib.follower import CODE, CONTRACT, REVERTS, echo, expect, follow, told_up_to
from lib.rpcproxy import Refusal

pytestmark = pytest.mark.idle


def chain_of(ctx, count):
    chain = ctx.anvil(block_s=None)
    chain.rpc("anvil_mine", hex(count))
    return chain


def blocks(count):
    return [["eth_getBlockByNumber", [hex(n), False]] for n in range(count)]


def assert_blocks(answer, count):
    assert answer["error"] == "ok", answer
    assert [int(block["number"], 16) for block in answer["result"]] == \
        list(range(count))


def record(point):
    """Grows by the calls of each request."""
    requests = []

    def before(body):
        calls = json.loads(body)
        requests.append(calls if isinstance(calls, list) else [calls])
    point.before = before
    return requests


def test_batches_give_way(ctx):
    """Batches shrink to what an end point takes, seldom try more, and grow when
    it takes more"""
    chain = chain_of(ctx, 8)
    for profile, most in (("plain", 0), ("batchless", 3), ("single", 1)):
        point = ctx.end_point(chain.url, profile)
        tool = ctx.tool(point.url, timeout=20000)
        for _ in range(12):
            assert_blocks(tool.ask("batch", blocks(8)), 8)
        status = tool.ask("status")
        assert status["batch_max"] == most, status
        assert status["calls"] == point.seen.total(), (status, point.seen)
        assert point.refused["batch"] <= 6, point.refused
        assert point.seen["eth_chainId"] <= (5 if most else 1), point.seen
        point.profile.batch, point.profile.lists = None, True
        for _ in range(20):
            assert_blocks(tool.ask("batch", blocks(8)), 8)
        assert tool.ask("status")["batch_max"] == 0


def test_split_batch_has_one_end_point(ctx):
    """When an end point fails within a batch the next one answers all of it"""
    chain = chain_of(ctx, 8)
    first = ctx.end_point(chain.url, "single", quota=4 * CREDITS)
    second = ctx.end_point(chain.url)
    tool = ctx.tool(first.url, second.url, timeout=20000)
    assert_blocks(tool.ask("batch", blocks(8)), 8)
    assert first.refused["quota"] == 1
    assert second.seen["eth_getBlockByNumber"] == 8


def test_one_error_spoils_one_answer(ctx):
    """An error spoils its own answer, even when it comes as the status of the
    whole request"""
    chain = chain_of(ctx, 8)
    chain.rpc("anvil_setCode", CODE, REVERTS)
    questions = [["eth_getLogs", [{"fromBlock": "0x0", "toBlock": "0x8"}]],
                 ["eth_call", [{"to": CODE}, "latest"]],
                 ["eth_blockNumber", []]]
    for profile, most in (("plain", 0), ("single", 1)):
        point = ctx.end_point(chain.url, profile, range=5)
        tool = ctx.tool(point.url, timeout=20000)
        wide, call, head = tool.ask("each", questions)["result"]
        assert wide["failed"] == "chain_refused" and "5 range" in wide["text"]
        assert (call["failed"], call["text"]) == ("chain_reverted", "not today")
        assert call["data"].startswith("0x08c379a0") and head == "0x8"
        assert tool.ask("batch", questions)["text"] == wide["text"]
        assert tool.ask("status")["batch_max"] == most


def test_rate_is_waited_out(ctx):
    """At six calls a second all questions are answered, with few refusals"""
    point = ctx.end_point(chain_of(ctx, 8).url, "free")
    tool = ctx.tool(point.url, timeout=20000)
    tool.process.stdin.write(5 * (json.dumps(["batch", blocks(4)]) + "\n"))
    tool.process.stdin.flush()
    for _ in range(5):
        assert_blocks(tool.answers.get(timeout=60), 4)
    assert 1 <= point.refused["throughput"] <= 9, point.refused


def test_retry_after(ctx):
    """Nothing is asked before Retry-After, and nobody waits for a long one"""
    point = ctx.end_point(chain_of(ctx, 1).url)
    tool = ctx.tool(point.url, timeout=20000)
    answer, waits = point.answer, ["1"]
    point.answer = lambda body: answer(body) if not waits else \
        (429, {"Retry-After": waits.pop()}, "slow down\n")
    since = time.monotonic()
    assert tool.call("eth_blockNumber")["result"] == "0x1"
    assert time.monotonic() - since > 0.99
    waits.append("3600")
    for pause in (1.1, 0):  # Other failures are tried again after a second.
        assert tool.call("eth_blockNumber")["text"].endswith("429: slow down")
        time.sleep(pause)


def test_rate_within_an_answer(ctx):
    """A refusal for the rate with status 200 is waited out, also when the
    other end point is down"""
    chain = chain_of(ctx, 1)
    proxy, down = ctx.proxy(chain.url), ctx.proxy(chain.url)
    down.mode = "cut"

    def lie(method, _params, result):
        if method == "eth_blockNumber" and proxy.seen[method] < 3:
            raise Refusal("request rate exceeded", -32005)
        return result
    proxy.lie = lie
    tool = ctx.tool(proxy.url, down.url, timeout=20000)
    assert tool.call("eth_blockNumber")["result"] == "0x1"
    assert down.seen["eth_blockNumber"] == 1


def test_failures_in_their_words(ctx):
    """A 503 now and then is not noticed; one that lasts and a quota are told in
    the provider's words"""
    chain = chain_of(ctx, 4)
    point = ctx.end_point(chain.url, "single", failing=3)
    tool = ctx.tool(point.url, timeout=20000)
    assert_blocks(tool.ask("batch", blocks(4)), 4)
    assert point.refused["failing"] > 1
    for fields, words in (({"failing": 1}, "503: no backend is healthy"),
                          ({"quota": 1}, "402: Payment Required")):
        point = ctx.end_point(chain.url, **fields)
        answer = ctx.tool(point.url, timeout=20000).call("eth_blockNumber")
        assert answer["error"] == "chain_unreachable", answer
        assert words in answer["text"], answer


def test_logs_with_each_profile(ctx):
    """Logs come through every kind of provider"""
    chain = ctx.anvil(block_s=None)
    for number in (1, 2, 3):
        echo(chain, number)
        chain.mine(2)
    chain.rpc("anvil_mine", hex(12))

    def run(name):
        point = ctx.end_point(chain.url, name, delay=None)
        tool = follow(ctx, point.url, cursor=ctx.path(name), timeout=20000,
                      depth=0 if point.profile.final else 2)
        expect(tool, [1, 2, 3], 60)
        tool.close()
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        list(pool.map(run, PROFILES))


def test_no_final_block(ctx):
    """A final block that is not there yet, or never, is told as a problem"""
    chain = chain_of(ctx, 5)
    for name, words in (("legacy", "without one, set finality_depth"),
                        ("full", "yet (finalized block not found)")):
        point = ctx.end_point(chain.url, name, waking=10 ** 6)
        tool = follow(ctx, point.url, cursor=ctx.path(name), timeout=20000)
        wait_until(words, 30, lambda tool=tool, words=words:
                   words in tool.ask("follower")["text"])
        assert tool.ask("follower")["head"] == 5
    with point.lock:
        point.waking = 0
    wait_until("it goes on", 30, lambda: told_up_to(tool) == 3)
    assert tool.ask("follower")["error"] == "ok"


def test_cost_of_looks(ctx):
    """A look costs one call, four when finality has moved, and every tenth one
    more for the head"""
    chain = chain_of(ctx, 5)
    point = ctx.end_point(chain.url)
    requests = record(point)
    tool = follow(ctx, point.url, poll=1, expect=0, timeout=20000)
    wait_until("it has looked", 30, lambda: len(requests) >= 22)
    assert sum(map(len, requests[2:22])) == 22, requests
    for final in range(4, 9):
        chain.mine()
        wait_until("it is told", 30, lambda n=final: told_up_to(tool) == n)
    assert [len(calls) for calls in requests[2:] if len(calls) > 2] == [3] * 5
    assert point.seen["eth_getLogs"] == 6 and point.seen["eth_chainId"] == 2


def test_looks_when_expected(ctx):
    """It rests until an event is expected, and again when the budget runs out;
    questions are still answered"""
    chain = chain_of(ctx, 5)
    point = ctx.end_point(chain.url)
    tool = follow(ctx, point.url, poll=10, idle=600000, expect=0, budget=300,
                  timeout=20000)
    wait_until("it has looked", 30, lambda: told_up_to(tool) == 3)
    echo(chain, 1)
    chain.mine(3)
    time.sleep(0.3)
    assert point.requests == 2
    tool.ask("expect", True)
    expect(tool, [1])
    assert not tool.ask("status")["over_budget"]
    assert tool.ask("batch", 300 * [["eth_gasPrice", []]])["error"] == "ok"
    assert tool.ask("status")["over_budget"]
    before = point.requests
    time.sleep(0.5)
    assert point.requests <= before + 1
    assert tool.call("eth_getCode", CONTRACT, "latest")["error"] == "ok"


def test_cost_of_short_ranges(ctx):
    """Ranges shrink to 5 blocks or to 1 at little cost, and grow again"""
    chain = chain_of(ctx, 400)
    for most in (1, 5):
        point = ctx.end_point(chain.url, range=most)
        tool = follow(ctx, point.url, cursor=ctx.path(str(most)), poll=10,
                      idle=600000, expect=0, timeout=20000)
        wait_until("all is read", 60, lambda t=tool: told_up_to(t) == 398)
        # 90: to find the limit.
        assert point.seen.total() < 1.2 * 400 / most + 90, point.seen
    point.profile.range = None
    point.count_anew()
    chain.rpc("anvil_mine", hex(600))
    tool.ask("expect", True)
    wait_until("the rest is read", 60, lambda: told_up_to(tool) == 998)
    assert point.seen["eth_getLogs"] < 90, point.seen


def test_single_calls_behind_a_balancer(ctx):
    """Once a node behind a balancer was seen to lag, no logs are asked for that
    it may lack"""
    chain = chain_of(ctx, 10)
    point = ctx.end_point(chain.url, "single", finality=0, lag=3)
    tool = follow(ctx, point.url, poll=10, timeout=20000)
    wait_until("both nodes have answered", 30, lambda: point.requests > 25)
    # The worst luck: the one that lags gets the logs, and nothing else.
    answers = point.answers
    point.answers = lambda questions, _lag: answers(
        questions, 3 if questions[0]["method"] == "eth_getLogs" else 0)
    echo(chain, 1)
    for _ in range(4):
        chain.mine()
        wait_until("it has looked", 30,
                   lambda n=point.requests: point.requests > n + 8)
    expect(tool, [1])
