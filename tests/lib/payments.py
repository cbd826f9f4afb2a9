"""Treasury payments on an EVM chain, and faults of that chain."""

import os

from lib.assertions import expect
from lib.decisions import FRIEND, PARAMS, open_chains, propose, vote_for
from lib.network import wait_until
from lib.providers import behind

# Very short governance epochs would make an idle network anchor continuously.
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
    """A sequence of treasury payments, and their expected total."""

    def __init__(self, net):
        self.net = net
        self.main = net.chains[0]
        self.sum = 0
        self.count = 0

    def decide(self):
        """Propose the next payment and vote for it. Returns the proposal's
        number."""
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
        expect("the total paid", self.main.balance(FRIEND), self.sum)
        expect("the gateway's nonce",
               self.main.call(self.main.gateway, "nextNonce()(uint64)"),
               self.count)


def stop_blocks(pay):
    """Stop the chain's block production once no anchor is pending, because
    every payer would wait for that anchor."""
    if pay.count:
        wait_until("the last payment is anchored", 90, lambda: pay.net.nodes[0]
                   .cli("anchor", "prove", str(pay.count)).code == 0, 1)
    pay.main.rpc("evm_setIntervalMining", 0)


def blocks_again(pay):
    pay.main.rpc("evm_setIntervalMining", 1)


def node_secret(node, name):
    """The seed of one of the node's keys, in hex."""
    return node.cli("--yes", "--keys", os.path.join(node.folder, "keys"),
                    "key", "export", name, expect=0).data["seed"]


def without_events(chain, *events):
    """A `lie` for an EndPoint that removes the logs of these events."""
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
