"""A goal has its effect exactly once, whatever happens on the way.

The effect is a transfer, which the chain would gladly repeat: nothing here
leans on a contract that refuses the second time."""

import json
import os
import pathlib
import signal
import threading
import time

import pytest

from lib import endpoint
from lib.anvil import ACCOUNTS, KEYS
from lib.basics import Failure, wait_until
from lib.cast import cast
from lib.endpoint import PROFILES, EndPoint, rlp_items
from lib.rpcproxy import Refusal

pytestmark = pytest.mark.idle

PAYER, TARGET = ACCOUNTS[1], "0x00000000000000000000000000000000000a11ce"
GOAL, SECOND = "0x" + "11" * 32, "0x" + "22" * 32
AMOUNT = 10 ** 15
GWEI = 10 ** 9
GAS_MAX = 2 ** 24
# For tests that expect one attempt while blocks are mined automatically: with a
# shorter `resend`, a stalled process makes the sender replace the transaction.
LONG_RESEND_MS = 5000
OF_A_TRANSACTION = ("eth_getTransactionReceipt", "eth_getTransactionByHash")
# Reverts with four bytes of its own.
REVERTS = "0x63deadbeef60e01b60005260046000fd"


def payer(ctx, *urls, **options):
    options = {"journal": ctx.path("journal"), "key": KEYS[1], "resend": 800,
               **options}
    return ctx.tool(*urls, **options)


def transfer(tool, goal=GOAL):
    return tool.send(goal, TARGET, AMOUNT)


def once(chain, times=1, settle=True):
    """The effect is there, and stays single."""
    if settle:
        time.sleep(1)
        if "--no-mining" in chain.options:
            chain.mine(2)
    got = chain.balance(TARGET)
    assert got == times * AMOUNT, f"{got / AMOUNT} times"


def fees(chain, tx):
    data = chain.rpc("eth_getTransactionByHash", tx)
    return int(data["maxPriorityFeePerGas"], 16), \
        int(data["maxFeePerGas"], 16)


def pooled(chain, tool, goal=GOAL, attempts=1):
    """The goal's last attempt, when the chain has it waiting."""
    def test():
        info = tool.info(goal)
        if info["attempts"] < attempts or \
                not chain.rpc("eth_getTransactionByHash", info["tx"]):
            raise Failure(str(info))
        return info
    return wait_until(f"attempt {attempts} is in the pool", 30, test)


def wait_for_looks(proxy, count):
    """Until the sender has looked at the chain so many times more."""
    before = proxy.seen["eth_blockNumber"]
    wait_until(f"it has looked {count} times", 30,
               lambda: proxy.seen["eth_blockNumber"] > before + count)


def dear_block(chain):
    chain.rpc("anvil_setNextBlockBaseFeePerGas", hex(20 * GWEI))
    chain.mine()


def mine_until_mined(chain, tool, goal, **fields):
    """Blocks come until the goal is in one."""
    def mined():
        chain.mine()
        return tool.info(goal)["state"] == "mined"
    wait_until("it is mined", 30, mined, 0.3)
    tool.wait(goal, "mined", **fields)


def test_goals_in_turn(ctx):
    """Goals are met one after the other, each once, however often asked for"""
    chain = ctx.anvil()
    tool = payer(ctx, chain.url, resend=LONG_RESEND_MS)
    for goal in (GOAL, SECOND, GOAL, GOAL, SECOND):
        transfer(tool, goal)
    first = tool.wait(GOAL, "mined", attempts=1, nonce=0)
    second = tool.wait(SECOND, "mined", attempts=1, nonce=1)
    assert first["block"] < second["block"]
    transfer(tool)
    once(chain, 2)
    wait_until("the payer's balance is current", 30,
               lambda: tool.ask("balance")["wei"] == str(chain.balance(PAYER)))


def test_contract_is_created(ctx):
    """Without a receiver it creates a contract"""
    chain = ctx.anvil()
    tool = payer(ctx, chain.url)
    tool.send(GOAL, None, data="0x600160005360016000f3")
    tx = tool.wait(GOAL, "mined")["tx"]
    address = chain.rpc("eth_getTransactionReceipt", tx)["contractAddress"]
    assert chain.rpc("eth_getCode", address, "latest") == "0x01"


def test_fee_rises_below_the_cap(ctx):
    """When gas gets dearer the transaction is replaced, each time for at least
    12.5% more"""
    chain = ctx.anvil(block_s=None)
    tool = payer(ctx, chain.url)
    transfer(tool)
    offers = [fees(chain, pooled(chain, tool)["tx"])]
    for _ in range(40):
        if tool.info(GOAL)["state"] == "mined":
            break
        chain.rpc("anvil_setNextBlockBaseFeePerGas", hex(20 * GWEI))
        chain.mine()
        time.sleep(0.3)
        info = tool.info(GOAL)
        if info["attempts"] > len(offers):
            assert info["attempts"] == len(offers) + 1 < 9
            offers.append(fees(chain, pooled(chain, tool)["tx"]))
    assert len(offers) > 1 and tool.info(GOAL)["state"] == "mined", offers
    for before, after in zip(offers, offers[1:]):
        assert all(8 * new >= 9 * old for old, new in zip(before, after)), \
            offers
    once(chain)


def test_fee_stays_without_blocks(ctx):
    """While the chain stands still no fee is raised"""
    chain = ctx.anvil(block_s=None)
    proxy = ctx.proxy(chain.url)
    tool = payer(ctx, proxy.url, resend=100)
    transfer(tool)
    pooled(chain, tool)
    wait_for_looks(proxy, 8)
    assert tool.info(GOAL)["attempts"] == 1
    chain.mine()
    tool.wait(GOAL, "mined", attempts=1)
    once(chain)


def test_fee_at_the_cap(ctx):
    """What pays as much as it may is sent again as it is"""
    chain = ctx.anvil(block_s=None)
    dear_block(chain)
    proxy = ctx.proxy(chain.url)
    proxy.mode = "deaf"
    tool = payer(ctx, proxy.url, resend=100, cap=30)
    transfer(tool)

    def sent_often():
        dear_block(chain)
        return proxy.seen["eth_sendRawTransaction"] > 8
    wait_until("it is sent again and again", 30, sent_often)
    assert tool.info(GOAL)["attempts"] == 1
    proxy.mode = "pass"
    pooled(chain, tool)
    dear_block(chain)
    tool.wait(GOAL, "mined", attempts=1)
    once(chain)


def test_replaced_one_is_mined(ctx):
    """When the chain takes the cheaper one after all, that is the payment"""
    chain = ctx.anvil(block_s=None)
    proxy = ctx.proxy(chain.url)
    tool = payer(ctx, proxy.url)
    transfer(tool)
    tx = pooled(chain, tool)["tx"]
    raw = chain.rpc("eth_getRawTransactionByHash", tx)
    proxy.mode = "deaf"
    chain.rpc("anvil_setNextBlockBaseFeePerGas", hex(20 * GWEI))
    chain.mine()
    wait_until("the fee is raised", 30,
               lambda: tool.info(GOAL)["attempts"] == 2)
    chain.rpc("anvil_setNextBlockBaseFeePerGas", hex(GWEI))
    chain.rpc("eth_sendRawTransaction", raw)  # anvil has forgotten it.
    chain.mine()
    tool.wait(GOAL, "mined", tx=tx, attempts=2)
    proxy.mode = "pass"
    once(chain)


def test_fee_above_the_cap(ctx):
    """Above the cap nothing is sent; when gas is cheaper again it goes on by
    itself"""
    chain = ctx.anvil(block_s=None)
    chain.rpc("anvil_setNextBlockBaseFeePerGas", hex(900 * GWEI))
    chain.mine()
    tool = payer(ctx, chain.url, cap=50)
    transfer(tool)
    tool.wait(GOAL, "stuck", error="fee_above_cap", attempts=0)
    chain.rpc("anvil_setNextBlockBaseFeePerGas", hex(GWEI))
    chain.mine()
    assert fees(chain, pooled(chain, tool)["tx"])[1] <= 50 * GWEI
    chain.mine()
    tool.wait(GOAL, "mined", attempts=1)
    once(chain)


def test_fee_of_one_that_is_gone(ctx):
    """What a dropped transaction offered, up to the cap, holds up no other"""
    chain = ctx.anvil(block_s=None)
    chain.rpc("anvil_setNextBlockBaseFeePerGas", hex(30 * GWEI))
    chain.mine()
    tool = payer(ctx, chain.url, cap=50)
    transfer(tool)
    tx = pooled(chain, tool)["tx"]
    assert fees(chain, tx)[1] == 50 * GWEI
    tool.ask("drop", GOAL)
    chain.rpc("anvil_dropTransaction", tx)
    transfer(tool, SECOND)
    pooled(chain, tool, SECOND)
    chain.mine()
    tool.wait(SECOND, "mined", attempts=1)
    once(chain)


def test_dropped_by_the_chain(ctx):
    """A transaction that the chain dropped is sent again, the same bytes"""
    chain = ctx.anvil(block_s=None)
    tool = payer(ctx, chain.url, resend=3000)
    transfer(tool)
    tx = pooled(chain, tool)["tx"]
    for _ in range(2):
        chain.rpc("anvil_dropTransaction", tx)
        wait_until("it is there again", 30,
                   lambda: chain.rpc("eth_getTransactionByHash", tx))
    chain.mine()
    tool.wait(GOAL, "mined", tx=tx, attempts=1)
    once(chain)


def test_nonce_used_by_another(ctx):
    """When another program uses the payer's nonce the goal takes the next"""
    chain = ctx.anvil(block_s=None)
    tool = payer(ctx, chain.url)
    transfer(tool)
    tx = pooled(chain, tool)["tx"]
    chain.rpc("anvil_dropTransaction", tx)
    chain.send(**{"from": PAYER, "to": ACCOUNTS[2], "value": "0x1",
                  "nonce": "0x0", "maxFeePerGas": hex(90 * GWEI),
                  "maxPriorityFeePerGas": hex(80 * GWEI)})
    chain.mine()
    wait_until("it has another nonce", 30,
               lambda: tool.info(GOAL)["nonce"] == 1)
    pooled(chain, tool, attempts=2)
    chain.mine()
    tool.wait(GOAL, "mined", nonce=1, lost=1)
    once(chain)


def says_late(looks):
    """An end point that has the first mined transaction by pieces. Each look of
    the sender gets the next: "late", the nonce is used but there is no receipt
    yet; "behind", the block is not there at all; then the truth."""
    left = list(looks)

    def lie(method, _params, result):
        if method == "eth_getTransactionCount" and result != "0x0":
            lie.now = left.pop(0) if left else "true"
        if method in OF_A_TRANSACTION and lie.now != "true":
            return None
        if lie.now == "behind" and method == "eth_getTransactionCount":
            return "0x0"
        if lie.now == "behind" and method == "eth_blockNumber":
            return "0x0"
        return result
    lie.now = "behind"
    lie.left = left
    return lie


def test_receipt_comes_late(ctx):
    """A receipt that comes after the nonce is waited for, not paid again"""
    for looks in (["late"] * 2, ["late", "behind", "behind", "late"]):
        chain = ctx.anvil(block_s=None)
        proxy = ctx.proxy(chain.url)
        tool = payer(ctx, proxy.url, journal=ctx.path(f"journal{len(looks)}"))
        transfer(tool)
        pooled(chain, tool)
        proxy.lie = says_late(looks)
        chain.mine()
        tool.wait(GOAL, "mined", attempts=1, nonce=0)
        assert not proxy.lie.left
        once(chain)


def without_index(method, _params, result):
    return None if method in OF_A_TRANSACTION else result


def test_receipt_expires(ctx):
    """A mined transaction stays mined when the endpoint no longer indexes it."""
    chain = ctx.anvil(block_s=None)
    proxy = ctx.proxy(chain.url)
    tool = payer(ctx, proxy.url, resend=100)
    transfer(tool)
    pooled(chain, tool)
    chain.mine()
    tool.wait(GOAL, "mined")
    proxy.lie = without_index
    wait_for_looks(proxy, 8)
    tool.wait(GOAL, "mined", nonce=0, lost=0)
    once(chain)


def test_receipt_is_never_indexed(ctx):
    """A transaction without a receipt is found in its block, and is not paid again."""
    chain = ctx.anvil(block_s=None)
    proxy = ctx.proxy(chain.url)
    tool = payer(ctx, proxy.url, resend=200)
    transfer(tool)
    pooled(chain, tool)
    proxy.lie = without_index
    chain.mine(3)
    tool.wait(GOAL, "stuck", nonce=0, lost=0, text="the transaction is in block 1, "
              "but no RPC endpoint has its receipt")
    wait_for_looks(proxy, 5)
    proxy.lie = None
    tool.wait(GOAL, "mined", nonce=0, lost=0)
    once(chain)


def test_receipt_from_another_endpoint(ctx):
    """The second endpoint is asked for a receipt only once the nonce is used."""
    chain = ctx.anvil(block_s=None)
    first, second = ctx.proxy(chain.url), ctx.proxy(chain.url)
    first.lie = without_index
    tool = payer(ctx, first.url, second.url, timeout=20000)
    transfer(tool)
    pooled(chain, tool)
    wait_for_looks(first, 2)
    assert not second.seen
    chain.mine()
    tool.wait(GOAL, "mined", nonce=0, lost=0)
    once(chain)


def test_payer_without_coins(ctx):
    """An empty payer is told of, and goes on when it has coins"""
    chain = ctx.anvil()
    chain.rpc("anvil_setBalance", PAYER, hex(AMOUNT))
    tool = payer(ctx, chain.url, resend=LONG_RESEND_MS)
    transfer(tool)
    info = tool.wait(GOAL, "stuck", error="payer_low", attempts=0)
    assert "has 0.001 coins" in info["text"], info
    assert tool.ask("balance") == {"wei": str(AMOUNT), "low": True}
    chain.rpc("anvil_setBalance", PAYER, hex(10 ** 18))
    tool.wait(GOAL, "mined", attempts=1)
    assert not tool.ask("balance")["low"]
    once(chain)


def test_reorganised(ctx):
    """A mined transaction that a reorganisation takes away is sent again"""
    for depth in (1, 3):
        folder = ctx.path(f"{depth}")
        os.mkdir(folder)
        chain = ctx.anvil(block_s=None)
        tool = payer(ctx, chain.url, journal=f"{folder}/journal")
        chain.mine(3)
        transfer(tool)
        pooled(chain, tool)
        chain.mine(depth)
        tool.wait(GOAL, "mined", block=4)
        chain.rpc("anvil_reorg", depth, [])
        assert chain.balance(TARGET) == 0
        tool.wait(GOAL, "waiting")
        pooled(chain, tool)  # Late, it has been replaced by one that pays more.
        mine_until_mined(chain, tool, GOAL, nonce=0)
        once(chain)


def test_reorganised_with_one_behind(ctx):
    """Of two that a reorganisation takes back the first nonce goes first"""
    chain = ctx.anvil(block_s=None)
    tool = payer(ctx, chain.url)
    transfer(tool)
    pooled(chain, tool)
    chain.mine()
    tool.wait(GOAL, "mined")
    transfer(tool, SECOND)
    assert pooled(chain, tool, SECOND)["nonce"] == 1
    chain.rpc("anvil_reorg", 1, [])
    pooled(chain, tool)
    mine_until_mined(chain, tool, GOAL, nonce=0)
    mine_until_mined(chain, tool, SECOND, nonce=1)
    once(chain, 2)


def test_reorganised_behind_a_gap(ctx):
    """One whose forerunner is lost and not wanted any more is paid once"""
    chain = ctx.anvil(block_s=None)
    tool = payer(ctx, chain.url)
    transfer(tool)
    pooled(chain, tool)
    chain.mine()
    tool.wait(GOAL, "mined")
    transfer(tool, SECOND)
    assert pooled(chain, tool, SECOND)["nonce"] == 1
    tool.ask("drop", GOAL)
    chain.rpc("anvil_reorg", 1, [])
    mine_until_mined(chain, tool, SECOND, nonce=1)
    once(chain)
    assert chain.nonce(PAYER) == 2


def test_reverted(ctx):
    """What would revert is not sent; what reverts all the same is reported;
    both with the contract's reason"""
    chain = ctx.anvil(block_s=None)
    contract = "0x00000000000000000000000000000000000c0de3"
    chain.rpc("anvil_setCode", contract, REVERTS)
    tool = payer(ctx, chain.url)
    tool.send(GOAL, contract)
    tool.wait(GOAL, "stuck", error="chain_reverted", attempts=0,
              text="0xdeadbeef")
    chain.rpc("anvil_setCode", contract, "0x00")
    pooled(chain, tool)
    chain.rpc("anvil_setCode", contract, REVERTS)
    chain.mine()
    tool.wait(GOAL, "reverted", error="chain_reverted", text="0xdeadbeef")
    tool.ask("drop", GOAL)
    assert tool.info(GOAL)["state"] == "unknown"


def test_dropped_by_its_owner(ctx):
    """The nonce of a goal that is not wanted any more goes to the next one"""
    chain = ctx.anvil(block_s=None)
    tool = payer(ctx, chain.url)
    transfer(tool)
    pooled(chain, tool)
    tool.ask("drop", GOAL)
    tool.send(SECOND, TARGET, AMOUNT, "0x00")
    # Its first attempt pays more than the one it replaces.
    info = pooled(chain, tool, SECOND)
    assert info["nonce"] == 0 and info["attempts"] == 1, info
    chain.mine()
    tool.wait(SECOND, "mined")
    once(chain)


def test_dropped_while_the_chain_is_asked(ctx):
    """What the chain says of a goal that has gone is not taken for another's"""
    chain = ctx.anvil(block_s=None)
    proxy = ctx.proxy(chain.url)
    tool = payer(ctx, proxy.url, timeout=15000)
    transfer(tool)
    pooled(chain, tool)
    chain.mine()
    tool.wait(GOAL, "mined")
    transfer(tool, SECOND)
    pooled(chain, tool, SECOND)
    begun, end = threading.Semaphore(0), threading.Semaphore(0)

    def hold(method, _params, result):
        if method == "eth_blockNumber":
            begun.release()
            assert end.acquire(timeout=15)
        return result
    proxy.lie = hold
    assert begun.acquire(timeout=15)
    tool.ask("drop", GOAL)
    end.release()
    assert begun.acquire(timeout=15)  # What it was told by then has been read.
    state = tool.info(SECOND)["state"]
    proxy.lie = None
    end.release()
    assert state == "waiting", state
    chain.mine()
    tool.wait(SECOND, "mined", attempts=1)
    once(chain, 2)


def test_refused_by_now(ctx):
    """One that would revert by now holds up no other: they take its nonce"""
    chain = ctx.anvil(block_s=None)
    contract = "0x00000000000000000000000000000000000c0de3"
    tool = payer(ctx, chain.url)
    tool.send(GOAL, contract)
    pooled(chain, tool)
    chain.rpc("anvil_setCode", contract, REVERTS)
    chain.rpc("anvil_setNextBlockBaseFeePerGas", hex(20 * GWEI))
    chain.mine()
    transfer(tool, SECOND)
    assert pooled(chain, tool, SECOND)["nonce"] == 0
    chain.mine()
    tool.wait(SECOND, "mined", nonce=0)
    tool.wait(GOAL, "stuck", error="chain_reverted", attempts=1)
    once(chain)


def test_end_point_fails_under_way(ctx):
    """When the end point hangs after it took the transaction, the next one
    tells that it was mined"""
    chain = ctx.anvil(block_s=None)
    first, second = ctx.proxy(chain.url), ctx.proxy(chain.url)
    tool = payer(ctx, first.url, second.url, timeout=3000)
    transfer(tool)
    pooled(chain, tool)
    assert second.seen["eth_sendRawTransaction"] == 0
    first.mode = "hang"
    wait_for_looks(first, 0)  # An earlier poll could still return the receipt.
    chain.mine()
    tool.wait(GOAL, "mined", attempts=1)
    assert second.seen["eth_getTransactionReceipt"] > 0
    once(chain)


def test_forgotten_by_its_owner(ctx):
    """What only the journal knows, and nobody asks for, goes after a while"""
    chain = ctx.anvil()
    tool = payer(ctx, chain.url)
    transfer(tool)
    tool.wait(GOAL, "mined")
    tool.kill()
    again = payer(ctx, chain.url, resend=40)
    assert not again.info(GOAL)["asked"]
    again.wait(GOAL, "unknown")
    again.kill()
    assert payer(ctx, chain.url).info(GOAL)["state"] == "unknown"


def test_killed_before_sending(ctx):
    """Killed between journal and chain, it sends what the journal has once it
    is asked for again"""
    chain = ctx.anvil()
    proxy = ctx.proxy(chain.url)
    proxy.mode = "deaf"
    tool = payer(ctx, proxy.url, resend=60000)
    transfer(tool)
    tx = wait_until("it is in the journal", 30, lambda: tool.info(GOAL)[
        "attempts"] == 1 and tool.info(GOAL)["tx"])
    tool.kill()
    assert chain.nonce(PAYER) == 0
    # The proxy stays deaf, because it may not have handled the last request yet.
    again = payer(ctx, chain.url, resend=5000)
    time.sleep(0.5)
    info = again.info(GOAL)
    assert not info["asked"] and info["tx"] == tx, info
    assert chain.nonce(PAYER) == 0
    transfer(again)
    again.wait(GOAL, "mined", attempts=1, tx=tx)
    once(chain)


def test_killed_before_the_receipt(ctx):
    """Killed between sending and receipt, it finds what was mined meanwhile"""
    chain = ctx.anvil(block_s=None)
    tool = payer(ctx, chain.url)
    transfer(tool)
    tx = pooled(chain, tool)["tx"]
    tool.kill()
    chain.mine()
    again = payer(ctx, chain.url)
    transfer(again)
    again.wait(GOAL, "mined", attempts=1, tx=tx)
    once(chain)


def test_killed_again_and_again(ctx):
    """Killed at any moment, twenty times, each goal is met once"""
    chain = ctx.anvil(block_s=0.1)
    goals = ["0x" + f"{number:02x}" * 32 for number in range(1, 6)]
    for turn in range(20):
        tool = payer(ctx, chain.url)
        for goal in goals:
            transfer(tool, goal)
        time.sleep(0.013 * turn)
        tool.kill()
    tool = payer(ctx, chain.url)
    for goal in goals:
        transfer(tool, goal)
    for goal in goals:
        tool.wait(goal, "mined")
    once(chain, 5)


def test_long_journal(ctx):
    """A journal that grows is cut down to what is still wanted"""
    chain = ctx.anvil()
    tool = payer(ctx, chain.url, resend=LONG_RESEND_MS)
    transfer(tool)
    tool.wait(GOAL, "mined")
    for number in (2, 3):
        goal = f"0x{number:064x}"
        tool.send(goal, ACCOUNTS[2], data="0x" + "00" * 100_000)
        tool.wait(goal, "mined")
        tool.ask("drop", goal)
    assert os.path.getsize(ctx.path("journal")) < 10_000
    tool.kill()
    again = payer(ctx, chain.url)
    transfer(again)
    again.wait(GOAL, "mined", attempts=1)
    once(chain)


def test_journal_is_gone(ctx):
    """What cannot be written down is not sent"""
    chain = ctx.anvil()
    tool = payer(ctx, chain.url)
    os.unlink(ctx.path("journal"))
    transfer(tool)
    tool.wait(GOAL, "stuck", error="io_error", attempts=0)
    assert chain.nonce(PAYER) == 0


def test_chain_restarts(ctx):
    """When the chain is killed and comes back with an older state, what it
    forgot is sent again"""
    chain = ctx.anvil(state=True)
    state = pathlib.Path(ctx.path("state.json"))

    def complete_state():
        """anvil rewrites the file in place, so a read can find half of it."""
        text = state.read_text()
        try:
            return json.loads(text) and text
        except ValueError:
            return None
    wait_until("a state is saved", 30, complete_state)
    tool = payer(ctx, chain.url)
    old = wait_until("the state is complete", 30, complete_state)
    transfer(tool)
    tool.wait(GOAL, "mined")
    chain.kill()
    transfer(tool, SECOND)
    tool.wait(SECOND, "stuck", error="chain_unreachable")
    assert tool.info(GOAL)["state"] == "mined"
    state.write_text(old)
    tool.process.send_signal(signal.SIGSTOP)  # Or it may pay before the check.
    chain.start()
    assert chain.balance(TARGET) == 0
    tool.process.send_signal(signal.SIGCONT)
    tool.wait(SECOND, "mined")
    tool.wait(GOAL, "mined")
    once(chain, 2)


def test_journal_of_others(ctx):
    """A journal that is damaged, of another payer or chain is refused"""
    chain = ctx.anvil()
    tool = payer(ctx, chain.url)
    for goal in (GOAL, SECOND):
        transfer(tool, goal)
        tool.wait(goal, "mined")
    tool.close()
    for options, error in (({"key": KEYS[2]}, "data_other_key"),
                           ({"chain": 5}, "data_other_network")):
        other = payer(ctx, chain.url, ready=False, **options)
        assert other.first["error"] == error, other.first
    with open(ctx.path("journal"), "r+b") as file:
        file.seek(100)
        byte = file.read(1)[0]
        file.seek(100)
        file.write(bytes([byte ^ 1]))
    damaged = payer(ctx, chain.url, ready=False)
    assert damaged.first["error"] == "data_damaged", damaged.first


def provider(ctx, chain, profile="plain", **fields):
    return ctx.keep(EndPoint(chain.url, profile, delay=None, **fields))


def sent(chain, info, field):
    return int(chain.rpc("eth_getTransactionByHash", info["tx"])[field], 16)


def test_every_provider(ctx):
    """With each kind of provider goals are met once, with the tip and the kind
    of transaction that its chain wants"""
    chain = ctx.anvil()
    chain.mine(12)
    tools = {}
    for number, name in enumerate(PROFILES, 1):
        key = f"{number:064x}"
        chain.rpc("anvil_setBalance", cast("wallet", "address", key),
                  hex(10 ** 18))
        tools[name] = key
    chain.mine(4)  # A node that lags has the coins, too.
    for name, key in tools.items():
        tools[name] = payer(ctx, provider(ctx, chain, name).url, key=key,
                            journal=ctx.path(name), resend=4000)
        transfer(tools[name])
        transfer(tools[name], SECOND)
    first = {}
    for name, tool in tools.items():
        first[name] = tool.wait(GOAL, "mined", 90, nonce=0)
        tool.wait(SECOND, "mined", 90, nonce=1, lost=0)
        assert sent(chain, first[name], "type") == 2 * (name != "legacy")
    for name, tip in (("op", GWEI // 1000), ("polygon", 25 * GWEI)):
        assert tip <= sent(chain, first[name], "maxPriorityFeePerGas") < 2 * tip
    once(chain, 2 * len(PROFILES))


def test_least_tip(ctx):
    """The tip that a refusal names is offered at once, but not above the cap"""
    chain = ctx.anvil(block_s=None)
    point = provider(ctx, chain, least_tip=25 * GWEI)
    tool = payer(ctx, point.url, cap=20, journal=ctx.path("capped"))
    transfer(tool)
    tool.wait(GOAL, "stuck", error="fee_above_cap", attempts=1)
    tool.kill()
    tool = payer(ctx, point.url)
    transfer(tool)
    info = pooled(chain, tool)  # Without a block no fee is raised.
    assert (info["attempts"], fees(chain, info["tx"])[0]) == (2, 25 * GWEI)


def test_words_of_refusals(ctx):
    """A least tip is read in the words of each kind of node, and no other
    number is taken for one"""
    chain = ctx.anvil(block_s=None)
    for number, (words, error) in enumerate((
            ("underpriced: tip needed {}, tip permitted 1", "fee_above_cap"),
            ("have gas tip cap (1) < pool gas tip cap ({})", "fee_above_cap"),
            ("gas tip cap 1, minimum needed {}" + "9" * 30, "fee_above_cap"),
            ("gas tip cap 1, minimum needed -{}", "chain_refused"),
            ("intrinsic gas too low: minimum needed {}", "chain_refused"))):
        def refuse(_params, _head, words=words):
            raise endpoint.Refusal("tip", -32000, words.format(470 * GWEI))
        point = provider(ctx, chain)
        point.own_eth_sendRawTransaction = refuse
        tool = payer(ctx, point.url, journal=ctx.path(str(number)))
        transfer(tool)
        tool.wait(GOAL, "stuck", error=error, attempts=1)
        tool.kill()


def test_sending_is_refused(ctx):
    """What is refused, but not for its price, is sent again as it is and ever
    less often; the next goal does not outbid it"""
    chain = ctx.anvil(block_s=None)
    chain.rpc("anvil_setNextBlockBaseFeePerGas", hex(GWEI))
    chain.mine()
    point, offers = provider(ctx, chain, tip=GWEI), []

    def refuse(params, _head):
        offers.append((time.monotonic(), params[0]))
        chain.rpc("anvil_setNextBlockBaseFeePerGas", hex(GWEI))
        chain.mine()
        raise endpoint.Refusal("own", -32601, "method not allowed")
    point.own_eth_sendRawTransaction = refuse
    tool = payer(ctx, point.url, resend=300)
    transfer(tool)
    transfer(tool, SECOND)
    wait_until("it is sent again and again", 30, lambda: len(offers) > 7)
    point.count_anew()
    time.sleep(1)
    assert point.seen["eth_blockNumber"] <= \
        2 + 4 * (time.monotonic() - point.since), point.seen
    tool.wait(GOAL, "stuck", error="chain_refused", attempts=1)
    for (before, old), (after, new) in zip(offers, offers[1:]):
        assert old == new and after - before > 0.29, offers
    tool.ask("drop", GOAL)
    tool.wait(SECOND, "stuck", error="chain_refused")
    # Check the first accepted attempt, because the sender soon replaces it with a higher tip.
    accepted = []
    point.own_eth_sendRawTransaction = lambda params, _head: accepted.append(params[0])
    pooled(chain, tool, SECOND)
    assert endpoint.tip_of(bytes.fromhex(accepted[0][2:])) == GWEI


@pytest.mark.parametrize("restarts", [False, True])
def test_refused_offer_follows_the_market_down(ctx, restarts):
    """An offer above the endpoint's fee cap is priced again after the spike."""
    chain = ctx.anvil(block_s=None)
    dear_block(chain)
    point = provider(ctx, chain, tip=GWEI)

    def capped(params, _head):
        if int.from_bytes(list(rlp_items(bytes.fromhex(params[0][4:])))[3], "big") > 10 * GWEI:
            raise endpoint.Refusal("own", -32000, "tx fee exceeds the configured cap")
    point.own_eth_sendRawTransaction = capped
    tool = payer(ctx, point.url, resend=300)
    transfer(tool)
    tool.wait(GOAL, "stuck", error="chain_refused", attempts=1)
    if restarts:
        tool.kill()
        tool = payer(ctx, point.url, resend=300)
        transfer(tool)
    chain.rpc("anvil_setNextBlockBaseFeePerGas", hex(GWEI))
    mine_until_mined(chain, tool, GOAL, nonce=0)
    once(chain)


def test_foreign_transaction_is_not_outbid(ctx):
    """A nonce that another pending transaction occupies causes no higher offer."""
    chain = ctx.anvil(block_s=None)
    point, tips = provider(ctx, chain, tip=GWEI), []

    def occupied(params, _head):
        tips.append(endpoint.tip_of(bytes.fromhex(params[0][2:])))
        chain.mine()
        raise endpoint.Refusal("own", -32000, "replacement transaction underpriced")
    point.own_eth_sendRawTransaction = occupied
    transfer(payer(ctx, point.url, resend=100))
    wait_until("it is sent repeatedly", 30, lambda: len(tips) > 4)
    assert set(tips) == {GWEI}


def test_cheap_is_raised(ctx):
    """What is refused as cheap is raised; while the nonce is free only the last
    attempt's receipt is asked for"""
    chain = ctx.anvil(block_s=None)
    point = provider(ctx, chain, tip=GWEI)

    def refuse(params, _head):
        if endpoint.tip_of(bytes.fromhex(params[0][2:])) < 1.5 * GWEI:
            chain.mine()
            raise endpoint.Refusal("own", -32000, "transaction underpriced")
    point.own_eth_sendRawTransaction = refuse
    tool = payer(ctx, point.url, resend=100)
    transfer(tool)
    pooled(chain, tool, attempts=5)
    assert point.seen[OF_A_TRANSACTION[0]] <= point.seen["eth_blockNumber"]


def test_lagging_balancer(ctx):
    """A node that has not got the block yet does not take a transaction out of
    it"""
    chain = ctx.anvil(block_s=None)
    point = provider(ctx, chain)
    tool = payer(ctx, point.url, resend=100)
    transfer(tool)
    pooled(chain, tool)
    chain.mine()
    tool.wait(GOAL, "mined")
    states = set()
    point.before = lambda _: states.add(tool.info(GOAL)["state"])
    point.profile.lag = 1
    wait_for_looks(point, 4)
    point.before = lambda _: False
    assert states == {"mined"}, states


def test_legacy_is_replaced(ctx):
    """Without a fee market the price is raised, across a restart too"""
    chain = ctx.anvil(block_s=None)
    point = provider(ctx, chain, "legacy")
    tool = payer(ctx, point.url)
    transfer(tool)
    price = sent(chain, pooled(chain, tool), "gasPrice")
    tool.kill()
    dear_block(chain)
    tool = payer(ctx, point.url)
    transfer(tool)
    assert sent(chain, pooled(chain, tool, attempts=2), "gasPrice") > 5 * price
    mine_until_mined(chain, tool, GOAL, nonce=0)
    once(chain)


def test_l1_fee(ctx):
    """What a rollup charges for data counts in what the payer needs"""
    chain = ctx.anvil(block_s=None)
    chain.rpc("anvil_setBalance", PAYER, hex(10 ** 18))
    tool = payer(ctx, provider(ctx, chain, l1_fee=10 ** 15).url)
    tool.send(GOAL, TARGET, data="0x" + "ab" * 1000)
    info = tool.wait(GOAL, "stuck", error="payer_low", attempts=0)
    assert "has 1 coin and needs at least 1.064" in info["text"], info
    assert tool.ask("balance")["low"]
    transfer(tool, SECOND)
    pooled(chain, tool, SECOND)


def test_gas_cap(ctx):
    """Gas is clamped to what a transaction and a block may have; what needs
    more is said so, and holds up no other"""
    chain = ctx.anvil(block_s=None)
    point = provider(ctx, chain)
    point.own_eth_estimateGas = lambda params, _: params[0]["value"]

    def capped(params, _head):
        gas = list(rlp_items(bytes.fromhex(params[0][4:])))[4]
        if int.from_bytes(gas, "big") > GAS_MAX:
            raise endpoint.Refusal("gas", -32000,
                                   "transaction gas limit too high")
    point.own_eth_sendRawTransaction = capped
    tool = payer(ctx, point.url)
    for block, estimate, gas in ((30_000_000, GAS_MAX + 1, None),
                                 (30_000_000, 15_000_000, GAS_MAX),
                                 (10_000_000, 10_000_001, None),
                                 (10_000_000, 9_000_000, 10_000_000)):
        chain.rpc("evm_setBlockGasLimit", hex(block))
        chain.mine()
        goal = f"0x{estimate:064x}"
        tool.send(goal, TARGET, estimate)
        if gas:
            assert sent(chain, pooled(chain, tool, goal), "gas") == gas
            mine_until_mined(chain, tool, goal)
        else:
            info = tool.wait(goal, "stuck", error="chain_refused")
            assert "exceeds the chain's gas limit" in info["text"], info


def test_indexing(ctx):
    """A node that cannot tell of receipts yet is not taken to have none"""
    chain = ctx.anvil(block_s=None)
    proxy = ctx.proxy(chain.url)

    def indexing(method, _params, result):
        if method in OF_A_TRANSACTION:
            raise Refusal("transaction indexing is in progress")
        return result
    tool = payer(ctx, proxy.url, resend=200)
    transfer(tool)
    pooled(chain, tool)
    proxy.lie = indexing
    chain.mine()
    wait_for_looks(proxy, 8)
    tool.wait(GOAL, "stuck", text="transaction indexing is in progress")
    proxy.lie = None
    tool.wait(GOAL, "mined", nonce=0, lost=0)
    once(chain)


def test_few_questions(ctx):
    """A mined transaction is looked at seldom, an idle payer more seldom still;
    that it is low, and refilled, is noticed all the same"""
    chain = ctx.anvil(block_s=None)
    busy, idle = provider(ctx, chain), provider(ctx, chain)
    minute_s = 0.2  # What `resend_ms` is by default.
    resting = payer(ctx, idle.url, resend=200, key=KEYS[2],
                    journal=ctx.path("idle"))
    tool = payer(ctx, busy.url, resend=200)
    transfer(tool)
    mine_until_mined(chain, tool, GOAL)
    wait_until("it has looked", 30,
               lambda: resting.ask("balance")["wei"] != "0")
    since = time.monotonic()
    busy.count_anew()
    idle.count_anew()
    time.sleep(20 * minute_s)
    looks, seen = busy.seen["eth_blockNumber"], dict(idle.seen)
    minutes = (time.monotonic() - since) / minute_s
    assert looks <= 4 + minutes / 5, looks
    assert seen.get("eth_getBalance", 0) <= 1 + minutes / 10, seen
    assert "eth_getTransactionCount" not in seen, seen
    for wei, low in ((1, True), (10 ** 18, False)):
        chain.rpc("anvil_setBalance", ACCOUNTS[2], hex(wei))
        wait_until("it is noticed", 30,
                   lambda low=low: resting.ask("balance")["low"] == low)
