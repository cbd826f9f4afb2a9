"""Differences between Ethereum clients and accounts that must not stop the bridge unnoticed.
Skipped without anvil."""

import os
import re

import pytest

from lib.assertions import expect, expect_in
from lib.decisions import FRIEND, decide, execution
from lib.network import wait_until
from lib.providers import behind, use
from lib.relaying import pay, status
from lib.safeguards import chain_health, network, wait_status

pytestmark = pytest.mark.idle


def test_reports_agree_without_a_gas_price(context):
    """A payment settles with an unknown fee if one of two validators gets no
    `effectiveGasPrice`. This needs no rule of protocol version 9."""
    net, _, main = network(context, "protocol=8", validators=2)
    behind(net, "plain")[0].lie = lambda value: {
        name: item for name, item in value.items() if name != "effectiveGasPrice"}
    number, = decide(net, [pay(main, FRIEND, 7)])
    expect("the fee", execution(net, number)["settled"]["fee_wei"], "0")


def test_new_validator_starts_at_the_last_settled_block(context):
    """A validator without a stored position does not read the logs that are settled."""
    net, node, main = network(context)
    number, = decide(net, [pay(main, FRIEND, 7)])
    settled = int(execution(net, number)["settled"]["block"])
    node.stop()
    os.remove(os.path.join(node.folder, f"chain-{main.id}.mark"))
    seen = len(node.log())
    node.start()
    first = wait_until("it follows events", 60, lambda: re.search(
        r"following events from block (\d+)", node.log()[seen:]))
    expect("whether it starts at the payment or later", int(first[1]) >= settled, True)
    wait_status(node, "no event is missing", lambda row: row["vault"] and not row["problem"])


def test_payer_with_a_delegation_fails_health(context):
    """The gateway rejects a payer that has an EIP-7702 delegation, so the node reports it."""
    _, node, main = network(context)
    expect("health", chain_health(node)["ok"], True)
    main.rpc("anvil_setCode", status(node)["payer"]["address"], "0xef0100" + main.treasury[2:])
    use(node)
    wait_status(node, "the code is seen", lambda row: row.get("payer_has_code"))
    expect("health", chain_health(node)["ok"], False)
    expect_in("EIP-7702", chain_health(node)["text"])
