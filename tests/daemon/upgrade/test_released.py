"""Upgrade of contracts that an earlier release deployed, with their funds and data.
Skipped without anvil."""

import re

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import (SharedClock, open_chains, wait_anchored, wait_final, wait_outcome,
                               wait_status)
from lib.community import printed_proposal, proposal_number
from lib.decisions import FRIEND, OTHER, cast_ballots, propose
from lib.evm import COIN
from lib.network import SHORTER_THAN_A_HALT, wait_until
from lib.procedure import Page, Party, row
from lib.recorded import RecordedNetwork
from lib.relaying import nobody_signed_another
from lib.validators import epoch_of

pytestmark = pytest.mark.idle

UPGRADING = "../../UPGRADING.md"
APPENDIX = "../reference/earlier-releases.md"
SET_BACK_S = 120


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


def recorded_network(context, release):
    """The validators of a recorded network, with a clock that the test controls."""
    clock = SharedClock(context)
    net = RecordedNetwork(context, release, stagger_ms=300)
    net.clock = clock
    clock.chains += net.chains
    for node in net.nodes:
        if node.role == "observer":
            node.stop()
    open_chains(net)
    return net


def anchors_go_on(net):
    """Wait for the next anchor. An idle recorded network anchors after eight governance epochs,
    which last 10 s each."""
    chain, = net.chains
    last = chain.call(chain.gateway, "lastAnchor()(uint64)")

    def created():
        net.move_on(SHORTER_THAN_A_HALT)
        return any(int(row["height"]) > last for row in net.nodes[0].rpc("anchor.list")["anchors"])
    wait_until("the network creates another anchor", 120, created, 0.5)
    wait_until("the gateway has it", 90,
               lambda: chain.call(chain.gateway, "lastAnchor()(uint64)") > last, 0.2)


def enact(net, submit):
    """Pass the proposal whose number `submit` returns, and wait for its execution.

    The recorded voting periods are as short as 8 s. Block time almost stops while the clock is
    behind it, so the clock is set back while commands run."""
    net.move_on(-SET_BACK_S)
    number = submit()
    net.move_on(SET_BACK_S)
    net.wait_state(number, "voting", net.nodes[0])
    net.move_on(-SET_BACK_S)
    cast_ballots(net, [number])
    net.move_on(SET_BACK_S)
    net.end_vote(number)
    wait_outcome(net, number, seconds=120)
    return number


def enact_actions(net, kind, *actions):
    return enact(net, lambda: propose(net, [(kind, "A decision", actions)])[0])


def test_released_contracts_are_upgraded(context):
    """A network of an earlier release votes to upgrade its gateway to the current code.
    Funds, stake and anchors are preserved, and payments, withdrawals, anchoring and
    validator changes continue."""
    net = recorded_network(context, "b154755")
    main, = net.chains
    node = net.nodes[0]
    made = node.cli("chain", "upgrade", "--payer", "faucet", "--retry", "5s",
                    "--recovery", FRIEND, "--silence", "60d", "--notice", "9d",
                    "--fee-cap-gwei", "50", expect=0).data
    anchors_go_on(net)
    before = inside(main)
    anchor = before.pop("anchor")
    enact_actions(net, "constitutional", *made["actions"])
    expect("version", main.call(main.gateway, "version()(uint64)"), 4)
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
    enact_actions(net, "treasury", f"transfer {main.id} coin {FRIEND} 7")
    expect("coins", main.balance(FRIEND) - had, 7)
    wait_final(net, "the stake is there", lambda: main.tokens(OTHER) == 20 * COIN)
    anchors_go_on(net)
    epoch = main.call(main.gateway, "epoch()(uint64)")
    enact_actions(net, "constitutional", f"validators add {node.node_id} 120")
    wait_until("others are validators", 60, lambda: epoch_of(node) > 0)
    wait_final(net, "the gateway has them", lambda: main.call(
        main.gateway, "epoch()(uint64)") == epoch + 1)
    expect("members have changed", main.call(
        main.gateway, "membersHash()(bytes32)") == before["members"], False)


def activate_newest_version(net):
    step = Page(UPGRADING, {"KEY": "henry_dao"}).section("4. Activate the protocol version")
    node = net.nodes[0]
    version = node.status()["protocol"]["version"]
    member = Party(net.build, net.keys, node.folder)
    command = "proposal submit --as KEY --action upgrade"
    with step:
        expect_in("thresholds", step.run(member, f"{command} --dry-run"))
        enact(net, lambda: proposal_number(step.run(member, command)))
        expect_in(f"version {version}", step.run(member, "status"))

    def is_active():
        # An idle network would need minutes to reach the height.
        node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale")
        return all(each.rpc("network.get")["protocol"] == version for each in net.alive)
    wait_until(f"version {version} is active", 180, is_active)


@pytest.mark.critical
def test_upgrade_with_current_contracts(context):
    """The network of release 0.2.0 activates the newest protocol version, and still pays."""
    net = recorded_network(context, "f7d55c8")
    chain, = net.chains
    activate_newest_version(net)
    had = chain.balance(FRIEND)
    enact_actions(net, "treasury", f"transfer {chain.id} coin {FRIEND} 7")
    expect("coins", chain.balance(FRIEND) - had, 7)
    nobody_signed_another(net)


@pytest.mark.critical
@pytest.mark.parametrize("release", ["f22af8d", "80ceb8d"])
def test_drill_upgrade_from_release(context, release):
    """The network of a 0.1.0 release follows the guide to the newest protocol, a new gateway and
    safeguards. Funds, stake and anchors are preserved, a payment and a withdrawal are made, and
    the guard can freeze the gateway."""
    net = recorded_network(context, release)
    chain, node = net.chains[0], net.nodes[0]
    operator = Party(net.build, net.keys, node.folder)
    upgrade, protect, back = Page(APPENDIX, {"KEY": "faucet"}).steps("Upgrade the contracts")
    if not chain.call(chain.gateway, "lastAnchor()(uint64)"):
        anchors_go_on(net)
    before = inside(chain)
    height, anchor = before.pop("anchor")
    expect("something is inside", bool(before["coins"] and before["stake"]), True)

    def enact_printed(output):
        enact(net, lambda: proposal_number(
            operator.run(f"{printed_proposal(output)} --as henry_dao")))
    activate_newest_version(net)
    with upgrade:
        enact_printed(upgrade.run(operator, "chain upgrade"))
    with protect:
        expect_in(f"! {protect.quotes('policy')}", protect.run(operator, "chain doctor"))
        guard = net.cli("key", "show", "faucet", expect=0).data["address"]
        chain.rpc("anvil_setBalance", OTHER, hex(COIN))  # The recovery set needs gas.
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
    number = enact_actions(net, "treasury", f"transfer {chain.id} coin {FRIEND} 7")
    expect("coins", chain.balance(FRIEND), 7)
    wait_final(net, "the stake is released", lambda: chain.tokens(OTHER) == 20 * COIN)
    wait_anchored(node, number)
    operator.run("bcai-gov chain freeze --from faucet")
    wait_status(node, "the freeze is seen", lambda row: "frozen_since_ms" in row)
    nobody_signed_another(net)
