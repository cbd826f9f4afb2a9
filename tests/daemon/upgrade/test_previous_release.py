"""A network in which two validators run the previous release, and two run this build.

Every quorum then includes both releases, so each certified checkpoint proves that they computed
the same state root."""

import os

import pytest

from lib import chain_network, decisions, elections, invariants, release
from lib.assertions import expect
from lib.evm import COIN
from lib.network import Network, wait_until
from lib.upgrade import nobody_is_accused, replace_program

# The first run builds the old programs.
pytestmark = [pytest.mark.slow, pytest.mark.idle, pytest.mark.timeout(1200)]

VOTERS = decisions.VOTERS[:4]


def switch(net, node, programs):
    node.stop()
    replace_program(net, node, programs)
    wait_until(f"{node.name} signs", 60, lambda: node.status()["signing"])


def pay(net, node, coins):
    """Decide a payment through `node`, and check that it is made once."""
    chain = net.chains[0]
    before = chain.balance(decisions.FRIEND)
    number = node.cli(
        "proposal", "submit", "--as", "henry_dao", "--type", "treasury", "--title", "A payment",
        "--action", f"transfer {chain.id} coin {decisions.FRIEND} {coins * COIN}",
        expect=0).data["proposal"]
    decisions.vote_for(net, [number], VOTERS)
    chain_network.wait_outcome(net, number)
    expect("the payment", chain.balance(decisions.FRIEND) - before, coins * COIN)


def elect_in_secret(net):
    """Hold a secret election, whose trustees need turns from both releases."""
    number = elections.create(net.nodes[0], "henry_dao", "stv", ["Roof", "Pond", "Hall"],
                              "--privacy", "secret")
    net.wait_state(number, "voting", seconds=120)
    for node, voter in zip(net.nodes, VOTERS, strict=True):
        invariants.height_everywhere(net.nodes)
        elections.vote(node, number, voter, 2, 1)
    net.move_on(chain_network.VOTING_S)
    for node in net.nodes:
        expect(f"the winners on {node.name}", elections.wait_result(node, number)["winners"], [2])


def expect_agreement(net):
    invariants.same_history(net.nodes)
    invariants.same_state_root(net.nodes)
    for node in net.nodes:
        invariants.checkpoints_certified(node, int(node.rpc("checkpoint.get")["height"]))
    nobody_is_accused(net)


def test_both_releases_keep_equal_state_roots(context):
    """The previous release founds a network and makes a payment. After half of the validators are
    upgraded, both releases agree on stake, delegations, payments and a secret election. This
    build then replays all blocks to the same roots, and an upgraded node can return."""
    previous = release.programs(context, release.PREVIOUS)
    clock = chain_network.SharedClock(context)
    net = Network(previous, os.path.join(context.folder, "net"), chains=1, clock=clock, params=[
        *chain_network.PARAMS, "standard.privacy=7", "standard.delay_ms=0",
        f"standard.voting_ms={chain_network.VOTING_S * 1000}"])
    context.networks.append(net)
    clock.chains += net.chains
    chain_network.open_chains(net)
    first, second, old, _ = net.nodes
    pay(net, old, 1)

    for node in first, second:
        switch(net, node, context.build)
    net.build = context.build
    first.cli("stake", "transfer", "ivy_observer", "1234", "--as", "alice_whale", expect=0)
    old.cli("delegate", "set", "bob_dev", "--as", "frank_community", expect=0)
    pay(net, first, 2)
    pay(net, old, 3)
    elect_in_secret(net)
    expect_agreement(net)

    second.stop()
    net.cli("--data-dir", second.folder, "db", "check", expect=0)
    replace_program(net, second, previous)
    pay(net, second, 4)
    expect_agreement(net)
