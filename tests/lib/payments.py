"""Treasury payments on an EVM chain, and faults of that chain."""

import os

from lib import chain_network
from lib.assertions import expect
from lib.chain_network import controls_time, open_chains, wait_anchored, wait_outcome
from lib.decisions import FRIEND, cast_ballots, propose
from lib.providers import behind

ENOUGH = ["alice_whale", "grace_investor", "henry_dao"]
GWEI = 10 ** 9
EXECUTE = "execute((uint64,uint64,uint64,bool,(address,uint256,bytes,uint64," \
    "bytes32)[]),(bytes,uint256,bytes))"
PROFILE = os.environ.get("CHAIN_PROFILE")
SETTLED = ["Settled(uint64,uint8,bytes)", "Settled(uint64,bytes32,uint8,bytes)"]


def network(context, *params, **options):
    net = chain_network.network(context, *params, **options)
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
        """Propose the next payment and vote for it, without ending the vote.
        Returns the proposal's number."""
        self.count += 1
        self.sum += self.count
        number, = propose(self.net, [(
            "treasury", f"Payment {self.count}",
            [f"transfer {self.main.id} coin {FRIEND} {self.count}"])])
        cast_ballots(self.net, [number], None if controls_time(self.net) else ENOUGH)
        return number

    def end_vote(self, number):
        if controls_time(self.net):
            self.net.end_vote(number)
        self.net.wait_state(number, "queued", seconds=30)

    def queued(self):
        number = self.decide()
        self.end_vote(number)
        return number

    def done(self, number, seconds=90):
        wait_outcome(self.net, number, seconds=seconds)
        expect("the total paid", self.main.balance(FRIEND), self.sum)
        expect("the gateway's nonce",
               self.main.call(self.main.gateway, "nextNonce()(uint64)"),
               self.count)


def stop_blocks(pay):
    """Stop the chain's block production once no anchor is pending, because
    every payer would wait for that anchor."""
    if pay.count:
        wait_anchored(pay.net.nodes[0], pay.count)
    pay.main.rpc("evm_setIntervalMining", 0)


def blocks_again(pay):
    pay.main.rpc("evm_setIntervalMining", 1)


def node_secret(node, name):
    """The seed of one of the node's keys, in hex."""
    return node.cli("--yes", "--keys", os.path.join(node.folder, "keys"),
                    "key", "export", name, expect=0).data["seed"]


def without_events(chain, *events):
    """A `lie` for an EndPoint that removes the logs of these events."""
    topics = {chain.keccak(event) for event in events}

    def lie(value):
        logs = value.get("result")
        if not isinstance(logs, list):
            return value
        return {**value, "result": [
            log for log in logs
            if not isinstance(log, dict)
            or topics.isdisjoint(log.get("topics", []))]}
    return lie
