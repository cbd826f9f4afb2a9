"""A token network on a chain like Arbitrum, under a flood of requests. Skipped without anvil."""

import contextlib
import functools
import pathlib

import pytest

from lib import wallet
from lib.anvil import KEYS
from lib.assertions import expect, expect_in
from lib.holders import FOR, Flood, Holder
from lib.metrics import metrics
from lib.network import wait_until
from lib.rpcproxy import RpcProxy
from lib.safe import create_safe, sign_as_safe
from lib.token_power import FAUCET, Token, Wallet, start_network, token_chain

pytestmark = pytest.mark.core

MICRO = 10 ** 6
L1_SLOT_S = 7  # as in OddClockToken
ALLOWANCE = 1024


class Rollup:
    """Adds l1BlockNumber to headers, and records the calls that screen requests."""

    def __init__(self):
        self.screens = []

    def __call__(self, method, params, result):
        if method == "eth_call" and "to" not in params[0]:
            self.screens.append(params[0]["data"])
        if method == "eth_getBlockByNumber" and result:
            return {**result, "l1BlockNumber": hex(l1_number(result))}
        return result

    def has_screened(self, holder):
        return any(str(holder)[2:].lower() in data for data in self.screens)


def l1_number(header):
    return int(header["timestamp"], 16) // L1_SLOT_S


def l1_number_at(chain, block):
    return l1_number(chain.rpc("eth_getBlockByNumber", block, False))


def limit_calls(node):
    """The allowance for single calls then refills by one call in three minutes."""
    node.stop()
    config = pathlib.Path(node.folder, "config.yaml")
    config.write_text(config.read_text("utf-8").replace(
        "    endpoints:", "    calls_per_day: 20000\n    endpoints:"), "utf-8")
    node.start()


def test_holders_vote_during_a_flood_with_an_l1_clock(context):
    with token_chain(context) as chain, contextlib.closing(RpcProxy(chain.url)) as proxy:
        proxy.lie = rollup = Rollup()
        token = Token(chain, "OddClockToken")
        ada, ben = token.fund(Wallet("ada"), 50000), token.fund(Wallet("ben"), 300)
        safe = token.fund(create_safe(chain, FAUCET, signs=True), 20)
        funded = l1_number_at(chain, "latest")
        wait_until("the next L1 block", 60, lambda: l1_number_at(chain, "finalized") > funded)
        net = start_network(context, token, url=proxy.url,
                            params=["epoch.length_ms=86400000", "standard.voting_ms=3600000"])
        node = net.nodes[0]
        reading = wait_until("a reading", 60, lambda: node.rpc("power.get")["reading"])
        expect("the clock", (node.rpc("power.get")["token"]["clock"], int(reading["timepoint"])),
               ("l1-block", l1_number_at(chain, hex(int(reading["block"]))) - 1))
        first = Holder(node, ada, ada.sign)
        first.attest(node.rpc, 0)
        first.send(node, 0, wallet.proposal(1, b"Fund the relay"))
        net.wait_state(1, "voting")
        limit_calls(node)

        owners = functools.partial(sign_as_safe, chain, safe, "0x" + KEYS[0])
        holders = {300: Holder(node, ben, ben.sign), 20: Holder(node, safe, owners)}
        forger = Holder(node, safe, ben.sign, device="forger")
        with Flood(context.build, node, count=1500, rate=500) as flood:
            wait_until("the allowance is spent", 120, lambda: rollup.screens)
            expect("a false grant", forger.attest(node.rpc, 0)["reason"], "bad_grant")
            for tokens, holder in holders.items():
                expect("the power", holder.attest(node.rpc, 0)["power"], str(tokens * MICRO))
                expect("it was screened", rollup.has_screened(holder.address), True)
                holder.send(node, 0, wallet.vote([(1, FOR)]))
        last = flood.requests[-1]
        wait_until("the verdict", 60, lambda: node.rpc("power.request", **last)["state"] == "no_power")
        calls = metrics(node)["power_calls_total"] - 2 * len(rollup.screens)
        assert calls < ALLOWANCE + 200
        expect("the tally", node.rpc("tally.get", proposal=1)["choices"]["for"]["weight"],
               str(320 * MICRO))
        expect_in("matches", node.cli("power", "verify", "1", "--endpoint", proxy.url,
                                      expect=0).data["result"])


@pytest.mark.slow
def test_a_screening_reads_old_balances(context):
    """Tokens that moved after the reading count for their former holder."""
    with token_chain(context) as chain, contextlib.closing(RpcProxy(chain.url)) as proxy:
        proxy.lie = rollup = Rollup()
        token = Token(chain, "NoVotesToken", 6)
        sellers = [token.fund(Wallet(f"ada{n}"), 300) for n in range(4)]
        buyers = [Wallet(f"ben{n}") for n in range(4)]
        chain.finalise()
        net = start_network(context, token, url=proxy.url, params=["epoch.length_ms=86400000"])
        node = net.nodes[0]
        wait_until("a reading", 60, lambda: node.rpc("power.get")["reading"])
        for seller, buyer in zip(sellers, buyers, strict=True):
            token.transfer(seller, buyer, 300)
        limit_calls(node)
        with Flood(context.build, node, count=1500, rate=500):
            wait_until("the allowance is spent", 120, lambda: rollup.screens)
            for holders, tokens in (sellers, 300), (buyers, 0):
                # The allowance refills, so a holder may also be read directly.
                for holder in holders:
                    power = Holder(node, holder, holder.sign).attest(node.rpc, 0)["power"]
                    expect("the power", power, str(tokens * MICRO))
                    if rollup.has_screened(holder):
                        break
                expect("it was screened", rollup.has_screened(holder), True)
        assert metrics(node)["power_calls_total"] - 3 * len(rollup.screens) < ALLOWANCE + 200
