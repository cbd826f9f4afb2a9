"""Requests and log retrieval through RPC endpoints that behave like real providers, and
the number of calls they cost."""

import concurrent.futures
import json
import time

import pytest

from lib.basics import wait_until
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
    """Return a list that collects the calls of each request to the endpoint."""
    requests = []

    def before(body):
        calls = json.loads(body)
        requests.append(calls if isinstance(calls, list) else [calls])
    point.before = before
    return requests


def test_batch_size_adapts_to_the_endpoint(ctx):
    """JSON-RPC batches shrink to the endpoint's limit, rarely probe beyond it, and grow
    when the limit is lifted."""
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


def test_split_batch_uses_one_endpoint(ctx):
    """If an endpoint fails partway through a split batch, the next endpoint serves the
    whole batch."""
    chain = chain_of(ctx, 8)
    first = ctx.end_point(chain.url, "single", quota=4 * CREDITS)
    second = ctx.end_point(chain.url)
    tool = ctx.tool(first.url, second.url, timeout=20000)
    assert_blocks(tool.ask("batch", blocks(8)), 8)
    assert first.refused["quota"] == 1
    assert second.seen["eth_getBlockByNumber"] == 8


def test_an_error_affects_only_its_own_call(ctx):
    """An error affects only its own call, even if it arrives as the HTTP status of the
    whole request."""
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


def test_rate_limit_is_respected(ctx):
    """Under a limit of six calls per second, every request succeeds and few are
    rejected."""
    point = ctx.end_point(chain_of(ctx, 8).url, "free")
    tool = ctx.tool(point.url, timeout=20000)
    tool.process.stdin.write(5 * (json.dumps(["batch", blocks(4)]) + "\n"))
    tool.process.stdin.flush()
    for _ in range(5):
        assert_blocks(tool.answers.get(timeout=60), 4)
    assert 1 <= point.refused["throughput"] <= 9, point.refused


def test_retry_after(ctx):
    """No request is sent before Retry-After has passed, and a long Retry-After fails
    the call instead of blocking it."""
    point = ctx.end_point(chain_of(ctx, 1).url)
    tool = ctx.tool(point.url, timeout=20000)
    answer, waits = point.answer, ["1"]
    point.answer = lambda body: answer(body) if not waits else \
        (429, {"Retry-After": waits.pop()}, "slow down\n")
    since = time.monotonic()
    assert tool.call("eth_blockNumber")["result"] == "0x1"
    assert time.monotonic() - since > 0.99
    waits.append("3600")
    for pause in (1.1, 0):  # Other failures are retried after a second.
        assert tool.call("eth_blockNumber")["text"].endswith("429: slow down")
        time.sleep(pause)


def test_rate_limit_error_with_status_200(ctx):
    """A rate-limit error with HTTP status 200 is retried after a pause, even if the
    other endpoint is down."""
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


@pytest.mark.parametrize("excess", [[{"code": -32005, "message": "Too Many Requests"}], []],
                         ids=["bare error", "omitted"])
def test_calls_above_a_limit_are_repeated(ctx, excess):
    """A provider serves four calls of a request, and refuses the others without a JSON-RPC
    envelope or omits them. That is not learnt as a limit on batches."""
    point = ctx.end_point(chain_of(ctx, 8).url)
    answers = point.answers
    point.answers = lambda calls, lag: answers(calls[:4], lag) + excess * len(calls[4:])
    tool = ctx.tool(point.url, timeout=20000)
    assert_blocks(tool.ask("batch", blocks(8)), 8)
    assert tool.ask("status")["batch_max"] == 0


def test_old_state_refused_with_status_403_affects_only_its_call(ctx):
    point = ctx.end_point(chain_of(ctx, 8).url)
    answer = point.answer
    refusal = {"id": None, "error": {"code": -32602, "message": "Archive requests need a token"}}
    point.answer = lambda body: (403, {}, json.dumps(refusal)) if b"eth_getCode" in body \
        else answer(body)
    tool = ctx.tool(point.url, timeout=20000)
    both = tool.ask("each", [["eth_getCode", [CONTRACT, "0x1"]], ["eth_blockNumber", []]])
    assert both["error"] == "ok" and "0x8" in json.dumps(both["result"][1]), both
    assert "Archive" in json.dumps(both["result"][0]), both


def test_a_lagging_server_does_not_shrink_the_range(ctx):
    """Two requests for logs in a row reach a server that lags, and refuses them."""
    chain = chain_of(ctx, 40)
    point = ctx.end_point(chain.url, finality=0)
    answers, spans = point.answers, []

    def lagging(calls, lag):
        logs = [call for call in calls if call["method"] == "eth_getLogs"]
        spans.extend(int(call["params"][0]["toBlock"], 16) -
                     int(call["params"][0]["fromBlock"], 16) for call in logs)
        if not logs or len(spans) > 2:
            return answers(calls, lag)
        error = {"code": -32014, "message": "beyond the head"}
        return [{"id": one["id"], "error": error} if call in logs else one
                for call, one in zip(calls, answers(calls, len(spans)), strict=True)]
    point.answers = lagging
    tool = follow(ctx, point.url, poll=10, timeout=20000)
    wait_until("the logs are read", 30, lambda: told_up_to(tool) >= 38)
    assert min(spans[:3]) >= 36, spans


def test_failures_quote_the_provider(ctx):
    """An occasional 503 is retried silently. A persistent 503 and an exhausted quota
    are reported with the provider's message."""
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
    """The follower receives the logs through every kind of provider."""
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
    """A finalised block that is not available yet, or not supported, is reported as a
    problem."""
    chain = chain_of(ctx, 5)
    for name, words in (("legacy", "if the chain has no finality, set finality_depth"),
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
    with point.lock:
        point.waking = 10 ** 6
    wait_until("the outage is named", 30, lambda: "restarting" in tool.ask("follower")["text"])


def test_cost_of_polls(ctx):
    """A poll costs one call, or four if the finalised block has advanced. Every tenth
    poll costs one more call, for the head."""
    chain = chain_of(ctx, 5)
    point = ctx.end_point(chain.url)
    requests = record(point)
    tool = follow(ctx, point.url, poll=1, expect=0, timeout=20000)
    wait_until("the follower has polled", 30, lambda: len(requests) >= 22)
    assert sum(map(len, requests[2:22])) == 22, requests
    for final in range(4, 9):
        chain.mine()
        wait_until("the block is reported", 30, lambda n=final: told_up_to(tool) == n)
    assert [len(calls) for calls in requests[2:] if len(calls) > 2] == [3] * 5
    assert point.seen["eth_getLogs"] == 6 and point.seen["eth_chainId"] == 2


def test_polls_only_while_an_event_is_expected(ctx):
    """The follower idles until an event is expected, and again once the call budget is
    spent. Other requests are still served."""
    chain = chain_of(ctx, 5)
    point = ctx.end_point(chain.url)
    tool = follow(ctx, point.url, poll=10, idle=600000, expect=0, budget=300,
                  timeout=20000)
    wait_until("the follower has polled", 30, lambda: told_up_to(tool) == 3)
    echo(chain, 1)
    chain.mine(3)
    time.sleep(0.3)
    assert point.requests == 2
    tool.ask("expect", True)
    expect(tool, [1])
    assert not tool.ask("status")["over_budget"]
    assert tool.ask("batch", 300 * [["eth_gasPrice", []]])["error"] == "ok"
    assert tool.ask("status")["over_budget"]
    # One poll may be in progress. On a new connection, it also requests the chain ID.
    polls = point.seen["eth_getBlockByNumber"]
    time.sleep(0.5)
    assert point.seen["eth_getBlockByNumber"] <= polls + 1
    assert tool.call("eth_getCode", CONTRACT, "latest")["error"] == "ok"


def test_cost_of_short_ranges(ctx):
    """Log ranges shrink to a limit of 5 blocks or 1 block with few extra calls, and
    grow when the limit is lifted."""
    chain = chain_of(ctx, 400)
    for most in (1, 5):
        point = ctx.end_point(chain.url, range=most)
        tool = follow(ctx, point.url, cursor=ctx.path(str(most)), poll=10,
                      idle=600000, expect=0, timeout=20000)
        wait_until("all is read", 60, lambda t=tool: told_up_to(t) == 398)
        # Finding the limit may take 90 calls.
        assert point.seen.total() < 1.2 * 400 / most + 90, point.seen
    point.profile.range = None
    point.count_anew()
    chain.rpc("anvil_mine", hex(600))
    tool.ask("expect", True)
    wait_until("the rest is read", 60, lambda: told_up_to(tool) == 998)
    assert point.seen["eth_getLogs"] < 90, point.seen


@pytest.mark.parametrize("lag", [3, 100])
def test_single_calls_behind_a_balancer(ctx, lag):
    """Once a backend behind a load balancer has been seen to lag, the follower requests
    no logs that this backend may lack. On a fast chain, that can be over 64 blocks."""
    chain = chain_of(ctx, 10)
    chain.rpc("anvil_mine", hex(lag), hex(1))  # One second apart.
    point = ctx.end_point(chain.url, "single", finality=0, lag=lag)
    tool = follow(ctx, point.url, poll=10, timeout=20000)
    wait_until("both nodes have answered", 30, lambda: point.requests > 25)
    # Worst case: the lagging backend gets every request for logs and no other.
    answers = point.answers
    point.answers = lambda questions, _lag: answers(
        questions, lag if questions[0]["method"] == "eth_getLogs" else 0)
    echo(chain, 1)
    for blocks in (lag - 2, 1, 1, 1):
        chain.rpc("anvil_mine", hex(blocks), hex(1))
        wait_until("the follower has polled", 30,
                   lambda n=point.requests: point.requests > n + 8)
    expect(tool, [1])
