"""Endpoints that refuse a request which another endpoint, or another method, can serve."""

import pytest

from lib.anvil import ACCOUNTS, KEYS
from lib.basics import wait_until
from lib.endpoint import Refusal

pytestmark = pytest.mark.idle

TARGET = "0x00000000000000000000000000000000000a11ce"
GOAL, SECOND, THIRD = ("0x" + digits * 32 for digits in ("11", "22", "33"))
SEND = "eth_sendRawTransaction"
CAP = "tx fee (1.20 ether) exceeds the configured cap (1.00 ether)"
TIP = "gas tip cap 1, minimum needed 25"
# Reverts unless 700,000 gas are left, as the gateway does for the signed gas of an action.
NEEDS_GAS = "0x5a620aae6010600c575f5ffd5b00"
REVERTS = "0x63deadbeef60e01b60005260046000fd"


def refuse(words):
    def own(_params, _head):
        raise Refusal("own", -32000, words)
    return own


def payer(ctx, *points):
    return ctx.tool(*(point.url for point in points), journal=ctx.path("journal"), key=KEYS[1],
                    resend=60000, timeout=20000)


def test_refusals_are_tried_elsewhere(ctx):
    """Any error but a revert is tried at the next endpoint, and the first stays in use. Of
    several rejections of a transaction, the sender gets the most useful one."""
    chain = ctx.anvil()
    first, second = ctx.end_point(chain.url), ctx.end_point(chain.url)
    first.own_eth_getCode = refuse("not in your plan")
    first.own_eth_sendRawTransaction = refuse(CAP)
    tool = payer(ctx, first, second)
    assert tool.call("eth_getCode", TARGET, "latest")["result"] == "0x"
    tool.send(GOAL, TARGET, 5)
    tool.wait(GOAL, "mined", attempts=1)
    assert (chain.balance(TARGET), chain.nonce(ACCOUNTS[1])) == (5, 1)
    tool.close()

    tool = ctx.tool(first.url, second.url, timeout=20000)
    chain.rpc("anvil_setCode", TARGET, REVERTS)
    second.seen.clear()
    assert tool.call("eth_call", {"to": TARGET}, "latest")["error"] == "chain_reverted"
    assert not second.seen
    for one, other, delivered, repeated in (
            ("already known", CAP, "already known", 0),
            ("Known transaction: 0x12", CAP, "Known transaction: 0x12", 0),
            ("nonce too low", CAP, "nonce too low", 0),
            (CAP, "already known", "already known", 1),
            (CAP, "nonce too low", "nonce too low", 1),
            (CAP, TIP, TIP, 1),
            (TIP, CAP, TIP, 1),
            ("unknown transaction type", CAP, "unknown transaction type", 1)):
        first.own_eth_sendRawTransaction = refuse(one)
        second.own_eth_sendRawTransaction = refuse(other)
        second.seen.clear()
        assert (tool.call(SEND, "0xc0")["text"], second.seen[SEND]) == (delivered, repeated)
        assert not tool.ask("status")["unconfirmed"]
    # The second endpoint receives the transaction, but its response is lost.
    second.after = lambda _: True
    assert tool.call(SEND, "0xc0")["error"] == "chain_refused"
    assert tool.ask("status")["unconfirmed"]


def test_gas_without_an_estimate(ctx):
    """If only the estimate fails, the limit covers the gas that the contract requires. Nothing
    is sent if the call reverts, or if the endpoint ignores gas limits."""
    chain = ctx.anvil()
    point = ctx.end_point(chain.url)
    words = "transaction gas limit (30372377) is greater than the cap (16777216)"
    point.own_eth_estimateGas = refuse(words)
    chain.rpc("anvil_setCode", TARGET, NEEDS_GAS)
    tool = payer(ctx, point)
    tool.send(GOAL, TARGET)
    mined = tool.wait(GOAL, "mined", attempts=1)
    assert int(chain.rpc("eth_getTransactionByHash", mined["tx"])["gas"], 16) == 2 ** 20 * 5 // 4

    chain.rpc("anvil_setCode", TARGET, REVERTS)
    tool.send(SECOND, TARGET)
    tool.wait(SECOND, "stuck", error="chain_reverted", attempts=0)
    point.own_eth_call = lambda _params, _head: "0x"
    tool.send(THIRD, TARGET)
    tool.wait(THIRD, "stuck", text=words, attempts=0)


@pytest.mark.parametrize("follows_larger, in_wei", [(False, False), (True, False), (False, True)])
def test_offer_fits_the_endpoints_fee_cap(ctx, follows_larger, in_wei):
    """An offer keeps only as much room for a rising base fee as the cap allows.
    A transaction that cannot fit does not block the next."""
    chain = ctx.anvil(block_s=None)
    cap, gas = 10 ** 16, 8_000_000
    point = ctx.end_point(chain.url, fee_cap=cap, cap_in_wei=in_wei, tip=1)
    tool = payer(ctx, point)
    if follows_larger:
        tool.send(SECOND, TARGET, 6, gas=2 * gas)
        tool.wait(SECOND, "stuck", error="chain_refused")
    tool.send(GOAL, TARGET, 5, gas=gas)
    wait_until("the pool has an offer", 30, lambda: chain.rpc("txpool_content")["pending"])
    chain.mine()
    sent = chain.rpc("eth_getTransactionByHash", tool.wait(GOAL, "mined")["tx"])
    assert int(sent["maxFeePerGas"], 16) == cap // gas


def test_operator_fee(ctx):
    """The operator fee of an OP Stack chain counts in the balance that the payer needs."""
    chain = ctx.anvil(block_s=None)
    chain.rpc("anvil_setBalance", ACCOUNTS[1], hex(10 ** 18))
    tool = payer(ctx, ctx.end_point(chain.url, l1_fee=1, operator_fee=(2 * 10 ** 18, 10 ** 14)))
    tool.send(GOAL, TARGET)
    info = tool.wait(GOAL, "stuck", error="payer_low", attempts=0)
    assert "needs at least 4.100" in info["text"], info
