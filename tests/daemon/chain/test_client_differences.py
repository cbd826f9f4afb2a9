"""Differences between Ethereum clients, accounts and gateway versions that must not stop the
bridge unnoticed. Skipped without anvil."""

import os
import re

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import verified_network, wait_outcome, wait_status
from lib.decisions import FRIEND, call, decide, execution, passed
from lib.network import wait_until
from lib.providers import behind, use
from lib.relaying import pay, status
from lib.safeguards import chain_health

pytestmark = pytest.mark.idle


def test_reports_agree_without_a_gas_price(context):
    """A payment settles with an unknown fee if one of two validators gets no
    `effectiveGasPrice`. This needs no rule of protocol version 9."""
    net, _, main = verified_network(context, "protocol=8", validators=2)
    behind(net, "plain")[0].lie = lambda value: {
        name: item for name, item in value.items() if name != "effectiveGasPrice"}
    number, = decide(net, [pay(main, FRIEND, 7)])
    expect("the fee", execution(net, number)["settled"]["fee_wei"], "0")


def test_new_validator_starts_at_the_last_settled_block(context):
    """A validator without a stored position does not read the logs that are settled."""
    net, node, main = verified_network(context)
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
    _, node, main = verified_network(context)
    expect("health", chain_health(node)["ok"], True)
    main.rpc("anvil_setCode", status(node)["payer"]["address"], "0xef0100" + main.treasury[2:])
    use(node)
    wait_status(node, "the code is seen", lambda row: row.get("payer_has_code"))
    expect("health", chain_health(node)["ok"], False)
    expect_in("EIP-7702", chain_health(node)["text"])


def test_true_result_is_cancelled_on_an_older_gateway(context):
    """A call that must return true is cancelled if the gateway cannot check that, so that it
    blocks no payment. The RPC endpoint reports gateway version 2."""
    net, node, main = verified_network(context)
    point, = behind(net, "plain")
    point.lie = lambda value: (
        {**value, "result": f"0x{2:064x}"} if value.get("result") == f"0x{4:064x}" else value)
    use(node)
    wait_status(node, "the version is read", lambda row: row.get("gateway_version") == "2")
    approve = call(main, main.token, "approve(address,uint256)", FRIEND, 0)
    plain, required = (
        node.cli("proposal", "submit", "--as", "henry_dao", "--type", "treasury", "--title", "T",
                 "--action", approve + more, "--dry-run", expect=0)
        for more in ("", " returns=true"))
    expect("required by default", "require_true" in plain.data["actions"][0], False)
    expect_in("chain upgrade", plain.err)
    expect_in("chain upgrade", required.data["simulation"]["reason"])
    number, = passed(net, ("constitutional", "Approve", [approve + " returns=true"]))
    wait_outcome(net, number, "expired")
    expect("the flag", execution(net, number)["calls"][0]["require_true"], True)
    expect("the outcome", execution(net, number)["state"], "cancelled")
    decide(net, [pay(main, FRIEND, 7)])
