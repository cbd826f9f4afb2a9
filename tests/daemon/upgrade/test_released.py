"""Upgrade of contracts that an earlier release deployed, with their funds and data.
Skipped without anvil."""

import pytest

from lib.assertions import expect
from lib.decisions import FRIEND, OTHER, decide, open_chains
from lib.evm import COIN
from lib.network import wait_until
from lib.recorded import RecordedNetwork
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
