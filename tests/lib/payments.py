"""Treasury payments on an EVM chain, and faults of that chain."""

import os

from lib.assertions import expect
from lib.decisions import FRIEND, PARAMS, open_chains, propose, vote_for
from lib.network import wait_until
from lib.providers import behind

# Epochs of seconds would make an idle network anchor all the time.
SHORT = PARAMS + ["treasury.delay_ms=1500", "treasury.voting_ms=5000",
                  "treasury.timelock_ms=0", f"execution.window_ms={86400000}",
                  "anchor.checkpoints=10000"]
ENOUGH = ["alice_whale", "grace_investor", "henry_dao"]
GWEI = 10 ** 9
EXECUTE = "execute((uint64,uint64,uint64,bool,(address,uint256,bytes,uint64," \
    "bytes32)[]),(bytes,uint256,bytes))"
PROFILE = os.environ.get("CHAIN_PROFILE")
SETTLED = ["Settled(uint64,uint8,bytes)", "Settled(uint64,bytes32,uint8,bytes)"]


def network(context, *params, **options):
    net = context.network(chains=1, params=[*SHORT, *params], **options)
    if PROFILE:
        behind(net, PROFILE)
    open_chains(net)
    return net


class Payments:
    """One payment after the other, and what their sum must be."""

    def __init__(self, net):
        self.net = net
        self.main = net.chains[0]
        self.sum = 0
        self.count = 0

    def decide(self):
        """Up to where the chain is needed; the proposal's number."""
        self.count += 1
        self.sum += self.count
        number, = propose(self.net, [(
            "treasury", f"Payment {self.count}",
            [f"transfer {self.main.id} coin {FRIEND} {self.count}"])])
        vote_for(self.net, [number], ENOUGH)
        return number

    def queued(self):
        number = self.decide()
        self.net.wait_state(number, "queued", seconds=30)
        return number

    def done(self, number, seconds=90):
        self.net.wait_state(number, "executed", seconds=seconds)
        expect("what was paid in all", self.main.balance(FRIEND), self.sum)
        expect("the gateway's nonce",
               self.main.call(self.main.gateway, "nextNonce()(uint64)"),
               self.count)


def stop_blocks(pay):
    """When no anchor is on its way: each payer would wait for that."""
    if pay.count:
        wait_until("the last payment is anchored", 90, lambda: pay.net.nodes[0]
                   .cli("anchor", "prove", str(pay.count)).code == 0, 1)
    pay.main.rpc("evm_setIntervalMining", 0)


def blocks_again(pay):
    pay.main.rpc("evm_setIntervalMining", 1)


def node_secret(node, name):
    """Of one of the node's own keys, in hex."""
    return node.cli("--yes", "--keys", os.path.join(node.folder, "keys"),
                    "key", "export", name, expect=0).data["seed"]


def without_events(chain, *events):
    """No log tells of these."""
    topics = {chain.cast("keccak", event) for event in events}

    def lie(value):
        logs = value.get("result")
        if not isinstance(logs, list):
            return value
        return {**value, "result": [
            log for log in logs
            if not isinstance(log, dict)
            or topics.isdisjoint(log.get("topics", []))]}
    return lie
