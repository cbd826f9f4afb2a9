"""Upgrade of contracts that an earlier release deployed, with their funds and data.
Skipped without anvil."""

import re

import pytest

from lib.assertions import expect, expect_in
from lib.community import printed_proposal, proposal_number, shared_clock
from lib.decisions import FRIEND, OTHER, decide, open_chains, propose, vote_for
from lib.evm import COIN
from lib.network import wait_until
from lib.payments import ENOUGH
from lib.procedure import Page, Party, row
from lib.recorded import RecordedNetwork, records_with
from lib.relaying import nobody_signed_another, status
from lib.upgrade import BUILD
from lib.validators import decide as decide_validators, epoch_of

pytestmark = pytest.mark.idle


def inside(chain):
    """The contract state that an upgrade must preserve."""
    last = chain.call(chain.gateway, "lastAnchor()(uint64)")
    return {
        "coins": chain.balance(chain.treasury),
        "tokens": chain.tokens(chain.treasury),
        "stake": chain.call(chain.vault, "total()(uint64)"),
        "members": chain.call(chain.gateway, "membersHash()(bytes32)"),
        "anchor": (last, chain.cast("call", chain.gateway,
                                    "anchored(uint64)(bytes32,bytes32,bytes32)",
                                    last)),
    }


def anchors_go_on(chain):
    """Wait for the next anchor. The recorded networks anchor every 60 s, and an anchor
    may just have arrived."""
    last = chain.call(chain.gateway, "lastAnchor()(uint64)")
    wait_until("another anchor is there", 60 + 60, lambda: chain.call(
        chain.gateway, "lastAnchor()(uint64)") > last)


def test_released_contracts_are_upgraded(context):
    """A network of an earlier release votes to upgrade its gateway to the current code.
    Funds, stake and anchors are preserved, and payments, withdrawals, anchoring and
    validator changes continue."""
    net = RecordedNetwork(context, "b154755")
    main, = net.chains
    node = net.nodes[0]
    open_chains(net)
    made = node.cli("chain", "upgrade", "--payer", "faucet", "--retry", "5s",
                    "--recovery", FRIEND, "--silence", "60d", "--notice", "9d",
                    "--fee-cap-gwei", "50", expect=0).data
    anchors_go_on(main)
    before = inside(main)
    anchor = before.pop("anchor")
    decide(net, [("constitutional", "New code", made["actions"])])
    expect("version", main.call(main.gateway, "version()(uint64)"), 3)
    expect("the network", main.call(main.gateway, "binding()(bytes32)"),
           "0x" + node.status()["genesis_hash"])
    expect("terms", node.cli("chain", "policy", expect=0).data["terms"],
           made["terms"])
    now = inside(main)
    now.pop("anchor")
    expect("what is inside", now, before)
    expect("an anchor of before", main.cast(
        "call", main.gateway, "anchored(uint64)(bytes32,bytes32,bytes32)",
        anchor[0]), anchor[1])
    had = main.balance(FRIEND)
    node.cli("stake", "withdraw", OTHER, "20", "--as", "grace_investor",
             expect=0)
    decide(net, [("treasury", "Coins", [f"transfer {main.id} coin {FRIEND} "
                                        "7"])])
    expect("coins", main.balance(FRIEND) - had, 7)
    wait_until("the stake is there", 90,
               lambda: main.tokens(OTHER) == 20 * COIN)
    anchors_go_on(main)
    epoch = main.call(main.gateway, "epoch()(uint64)")
    decide_validators(net, "add KEY 120", node.node_id)
    wait_until("others are validators", 60, lambda: epoch_of(node) > 0)
    wait_until("the gateway has them", 90, lambda: main.call(
        main.gateway, "epoch()(uint64)") == epoch + 1)
    expect("members have changed", main.call(
        main.gateway, "membersHash()(bytes32)") == before["members"], False)


def enact(net, number):
    """Vote for a proposal, skip the rest of its voting period, and wait for its execution."""
    vote_for(net, [number], ENOUGH)
    net.end_vote(number)
    net.wait_state(number, "executed", seconds=120)


def activate_version_9(net, step):
    node = net.nodes[0]
    height = node.height() + 150
    enact(net, *propose(net, [("technical", "Version 9", [
        step.action("upgrade", BUILD=BUILD, HEIGHT=height)])]))

    def is_active():
        # An idle network would need minutes to reach the height.
        node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale")
        return all(each.rpc("network.get")["protocol"] == 9 for each in net.alive)
    wait_until("version 9 is active", 180, is_active)


@pytest.mark.slow
@pytest.mark.parametrize("release", records_with("names.txt"))
def test_drill_upgrade_from_release(context, release):
    """The network of each release follows the guide to protocol version 9, a new gateway and
    safeguards. Funds, stake and anchors are preserved, a payment and a withdrawal are made, and
    the guard can freeze the gateway."""
    clock = shared_clock(context)
    net = RecordedNetwork(context, release, stagger_ms=300)
    net.clock = clock
    net.nodes[-1].stop()  # the observer
    chain, node = net.chains[0], net.nodes[0]
    operator = Party(net.build, net.keys, node.folder)
    _install, activate, upgrade, protect, back = Page(
        "safeguards.md", {"KEY": "faucet"}).steps("Networks of an earlier release")
    open_chains(net)
    wait_until("there is an anchor", 120, lambda: chain.call(chain.gateway, "lastAnchor()(uint64)"))
    before = inside(chain)
    height, anchor = before.pop("anchor")
    expect("something is inside", bool(before["coins"] and before["stake"]), True)

    def enact_printed(output):
        enact(net, proposal_number(operator.run(f"{printed_proposal(output)} --as henry_dao")))
    with activate:
        activate_version_9(net, activate)
    with upgrade:
        enact_printed(upgrade.run(operator, "chain upgrade"))
    with protect:
        expect_in(f"! {protect.quotes('policy')}", protect.run(operator, "chain doctor"))
        guard = net.cli("key", "show", "faucet", expect=0).data["address"]
        # The chain batches of these networks expire after ten minutes.
        enact_printed(protect.run(operator, "chain policy --guards", "--retry", "1m",
                                  GUARDS=guard, RECOVERY=OTHER, TIME="5m"))
    with back:
        findings = back.run(operator, "chain doctor")
        expect("unbacked stake", row(findings, back.quotes("backing")), "")
        expect("warnings", re.findall(r"^! (\w+ \w+)", findings, re.M),
               ["old treasury", "old vault"])
        expect("any other warning", findings.count("\n! "), 2)

    after = inside(chain)
    after.pop("anchor")
    expect("what is inside", after, before)
    expect("an earlier anchor", chain.cast(
        "call", chain.gateway, "anchored(uint64)(bytes32,bytes32,bytes32)", height), anchor)
    node.cli("stake", "withdraw", OTHER, "20", "--as", "ivy_observer", expect=0)
    number, = propose(net, [("treasury", "Coins", [f"transfer {chain.id} coin {FRIEND} 7"])])
    enact(net, number)
    expect("coins", chain.balance(FRIEND), 7)
    wait_until("the stake is released", 90, lambda: chain.tokens(OTHER) == 20 * COIN, 0.5)
    wait_until("the payment is anchored", 90,
               lambda: node.cli("anchor", "prove", str(number)).code == 0, 1)
    operator.run("bcai-gov chain freeze --from faucet")
    wait_until("the freeze is seen", 90, lambda: "frozen_since_ms" in status(node), 0.2)
    nobody_signed_another(net)
