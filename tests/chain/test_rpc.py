"""Questions to end points that are down, hang, lie or are somebody else's."""

import contextlib
import json
import os
import time

import pytest

from lib.basics import wait_until
from lib.follower import CODE, REVERTS
from lib.rpcproxy import Refusal

pytestmark = pytest.mark.idle

# Reverts with four bytes of its own.
REVERTS_SHORT = "0x63deadbeef60e01b60005260046000fd"
SECRET = "hunter2secret"


def memory_mb(process):
    with open(f"/proc/{process.pid}/status", encoding="ascii") as file:
        for line in file:
            if line.startswith("VmHWM"):
                return int(line.split()[1]) // 1024
    return None


def test_answers_and_errors(ctx):
    """Results come as they are, reverts with their data and reason, refusals
    with the chain's words"""
    chain = ctx.anvil()
    tool = ctx.tool(chain.url, timeout=20000)
    assert tool.call("eth_chainId")["result"] == hex(31337)
    missing = tool.call("eth_getTransactionReceipt", "0x" + "11" * 32)
    assert missing["error"] == "ok" and missing["result"] is None
    for code, data, reason in ((REVERTS, "0x08c379a0", "not today"),
                               (REVERTS_SHORT, "0xdeadbeef", "0xdeadbeef")):
        chain.rpc("anvil_setCode", CODE, code)
        answer = tool.call("eth_call", {"to": CODE}, "latest")
        assert answer["error"] == "chain_reverted", answer
        assert answer["data"].startswith(data) and reason in answer["text"], \
            answer
    answer = tool.call("eth_noSuchThing")
    assert answer["error"] == "chain_refused" and answer["text"], answer


def test_reverts_of_other_nodes(ctx):
    """The reason is read from the data, wherever a node puts it"""
    proxy = ctx.proxy(ctx.anvil().url)
    tool = ctx.tool(proxy.url, timeout=20000)
    words = "execution reverted"
    reason = "0x" + REVERTS[-8 - 64 * 3:]
    for refusal, text in (
            (Refusal(words, 3, reason), "not today"),
            (Refusal("VM error", -32015, {"data": reason}), "not today"),
            (Refusal(words, 3, reason[:-64]), reason[:-64]),
            (Refusal(words, 3, reason[:74] + "f" * 64), None),
            (Refusal(words, 3, "0xdeadbeef"), "0xdeadbeef"),
            (Refusal(words, 3, "0x"), words),
            (Refusal(words, 3, "0xabc"), words),
            (Refusal(words), words)):
        def lie(method, _params, result, refusal=refusal):
            if method == "eth_chainId":
                return result
            raise refusal
        proxy.lie = lie
        answer = tool.call("eth_call", {}, "latest")
        assert answer["error"] == "chain_reverted", answer
        assert text is None or answer["text"] == text, answer


def test_down_at_start(ctx):
    """An end point that is down at the start is used once it is there; until
    then the next one is"""
    chain, other = ctx.anvil(), ctx.anvil()
    chain.kill()
    alone = ctx.tool(chain.url)
    both = ctx.tool(chain.url, other.url, timeout=20000)
    assert alone.call("eth_chainId")["error"] == "chain_unreachable"
    assert not alone.ask("status")["reachable"]
    assert both.call("eth_chainId")["error"] == "ok"
    assert both.ask("status")["in_use"] == 1
    chain.start()
    wait_until("the one end point is used", 30,
               lambda: alone.call("eth_chainId")["error"] == "ok")
    wait_until("the first is used again", 30,
               lambda: both.call("eth_chainId")["error"] == "ok" and
               both.ask("status")["in_use"] == 0)


def test_hangs(ctx):
    """An end point that hangs costs one time-out, not one a question"""
    chain, other = ctx.anvil(), ctx.anvil()
    tool = ctx.tool(chain.url, other.url, timeout=1500)
    assert tool.call("eth_chainId")["error"] == "ok"
    assert tool.ask("status")["in_use"] == 0
    chain.pause()
    slow = 0
    for _ in range(15):  # It is left alone for much longer than they take.
        since = time.monotonic()
        assert tool.call("eth_chainId")["error"] == "ok"
        assert tool.ask("status")["in_use"] == 1
        slow += time.monotonic() - since > 1.4
    assert slow == 1, slow
    chain.go_on()
    wait_until("the first is used again", 30,
               lambda: tool.call("eth_chainId")["error"] == "ok" and
               tool.ask("status")["in_use"] == 0)


def test_many_at_once(ctx):
    """Many questions take few connections, and all are answered"""
    chain = ctx.anvil()
    proxy = ctx.proxy(chain.url)
    line = json.dumps(["call", "eth_chainId", []]) + "\n"

    def answers(tool):
        before = proxy.seen["eth_chainId"]
        tool.process.stdin.write(100 * line)
        tool.process.stdin.flush()
        # Each asks twice: for itself and to know the chain.
        wait_until("16 are asked", 30,
                   lambda: proxy.seen["eth_chainId"] >= before + 2 * 16)
        folder = f"/proc/{tool.process.pid}/fd"
        links = []
        for name in os.listdir(folder):
            with contextlib.suppress(FileNotFoundError):  # Closed by a timeout.
                links.append(os.readlink(f"{folder}/{name}"))
        assert len([link for link in links if "socket" in link]) < 25, links
        return {tool.answers.get(timeout=30)["text"] for _ in range(100)}
    proxy.mode = "hang"
    # The timeout includes connecting, so it must outlast a stall before a request is sent.
    assert "" not in answers(ctx.tool(proxy.url, timeout=3000))
    proxy.mode = "pass"
    told = answers(ctx.tool(proxy.url, timeout=30000))
    assert told == {""}, told


def test_name_server_hangs(ctx):
    """A name that is looked up for long holds up nothing else"""
    chain = ctx.anvil()
    # The lookup takes 4 s. The timeout applies to the second endpoint, too.
    tool = ctx.tool("http://hangs.invalid", chain.url, timeout=2000)
    since = time.monotonic()
    assert tool.call("eth_chainId")["error"] == "ok"
    took = time.monotonic() - since
    assert 1.9 < took < 4, took


def test_wrong_chain(ctx):
    """An end point of another chain is never believed, not even when it takes
    the place of the right one"""
    chain, stranger = ctx.anvil(), ctx.anvil(chain=5)
    alone = ctx.tool(stranger.url, timeout=20000)
    answer = alone.call("eth_blockNumber")
    assert answer["error"] == "chain_wrong_id" and answer["result"] is None
    status = alone.ask("status")
    assert status["wrong_id"] and status["seen_id"] == 5
    both = ctx.tool(stranger.url, chain.url, timeout=20000)
    assert both.call("eth_chainId")["result"] == hex(31337)
    assert both.ask("status")["wrong_id"]
    tool = ctx.tool(chain.url, timeout=20000)
    assert tool.call("eth_chainId")["error"] == "ok"
    chain.kill()
    chain.options[1] = "6"
    chain.start()
    assert tool.call("eth_blockNumber")["error"] == "chain_wrong_id"


def test_wrong_chain_on_the_same_connection(ctx):
    """What spends money finds out at once that the chain is another"""
    chain = ctx.anvil()
    tools = {method: ctx.tool(chain.url, timeout=20000)
             for method in ("eth_estimateGas", "eth_sendRawTransaction")}
    for tool in tools.values():
        assert tool.call("eth_blockNumber")["error"] == "ok"
    chain.rpc("anvil_setChainId", 5)
    for method, tool in tools.items():
        assert tool.call(method, "0x")["error"] == "chain_wrong_id"


def test_nonsense(ctx):
    """Garbage, pages, half answers and 100 MB are errors, cost little memory,
    and the next end point is asked"""
    chain = ctx.anvil()
    proxy = ctx.proxy(chain.url)
    for mode, error in {
            "garbage": "chain_answer", "html": "chain_answer",
            "huge": "chain_answer", "single": "chain_answer",
            "unfold": "chain_answer",
            "cut": "chain_unreachable", "busy": "chain_unreachable",
            "hang": "chain_unreachable"}.items():
        proxy.mode = mode
        alone = ctx.tool(proxy.url,
                         timeout=500 if mode in ("hang", "busy") else 20000)
        both = ctx.tool(proxy.url, chain.url, timeout=20000)
        answer = alone.call("eth_blockNumber")
        assert answer["error"] == error, (mode, answer)
        if mode != "hang":
            assert both.call("eth_blockNumber")["error"] == "ok", mode
        assert memory_mb(alone.process) < 60, mode
        alone.close()
        both.close()
    assert proxy.sent_bytes < 60 << 20


def test_credentials(ctx):
    """What is secret in a URL appears in no message"""
    chain = ctx.anvil()
    proxy = ctx.proxy(chain.url)
    rest = proxy.url.removeprefix("http://")
    tool = ctx.tool(f"http://user:{SECRET}@{rest}/v3/{SECRET}?k={SECRET}",
                    timeout=300)

    def said():
        answer, status = tool.call("eth_blockNumber"), tool.ask("status")
        assert SECRET not in str((answer, status)), answer
        return answer["text"] + status["problem"]

    for mode in ("pass", "garbage", "busy", "cut", "hang"):
        proxy.mode = mode
        text = said()
        assert mode == "pass" or proxy.url in text, text
        time.sleep(1)
    proxy.mode = "pass"

    def refuse(method, _params, result):
        if method == "eth_chainId":
            return result
        raise Refusal(f"project {SECRET} has no credit")

    proxy.lie = refuse
    wait_until("the refusal came", 30, lambda: "credentials" in said())
