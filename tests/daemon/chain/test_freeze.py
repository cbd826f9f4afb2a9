"""Decisions that meet a frozen gateway, or a chain that loses their failure. Skipped without anvil."""

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import DAY_S, verified_network, wait_final, wait_outcome, wait_status
from lib.decisions import FRIEND, OTHER, call, decide, execution, passed
from lib.evm import COIN
from lib.output import plain
from lib.payments import EXECUTE
from lib.relaying import pay, status
from lib.safeguards import as_guard, set_delay

pytestmark = pytest.mark.idle


def frozen_network(context, *params):
    """Returns the network, its node and chain, and a payment that was approved during the freeze."""
    net, node, main = verified_network(context, *params)
    set_delay(main)
    as_guard(main, "freeze()")
    number, = passed(net, pay(main, FRIEND, COIN))
    wait_final(net, "the payment waits", lambda: "not certified while the gateway is frozen" in (
        node.cli("execution", "show", str(number)).out))
    return net, node, main, number


def request_guards(net, main):
    passed(net, ("constitutional", "Other guards", [
        call(main, main.gateway, "replaceGuards(address[],uint8)", f"[{OTHER}]", 1, gas=500000)]))
    wait_final(net, "the gateway has the request", lambda: main.call(
        main.gateway, "guardsFrom(address[],uint8)(bool)", f"[{OTHER}]", 1) in (True, "true"))


def wait_replaced(net, number, nonce):
    wait_final(net, "the payment has a new nonce", lambda: execution(net, number)["nonce"] == str(nonce))


def test_decision_outlasts_a_freeze(context):
    """The payment makes way for a request for other guards, outlasts its deadline, and reaches the
    gateway after the freeze. The node's spending is the sum of its receipts."""
    net, node, main, number = frozen_network(context, f"execution.window_ms={DAY_S * 1000}")
    request_guards(net, main)
    wait_replaced(net, number, 2)
    net.move_on(2 * DAY_S)
    wait_replaced(net, number, 3)
    expect_in("a later chain batch replaces it", plain(net, "execution", "list"))
    as_guard(main, "unfreeze()")
    wait_final(net, "the gateway accepts the payment", lambda: (
        execution(net, number)["relay"] or {}).get("held_until_ms"))
    net.move_on(3 * DAY_S)
    wait_outcome(net, number)
    expect("the payment", main.balance(FRIEND), COIN)
    fee = int(execution(net, number)["settled"]["fee_wei"])
    wait_status(node, "the fee is counted", lambda row: int(row["spent_wei"]) >= fee > 0)
    expect_in(" gas, ", plain(net, "chain", "status"))


@pytest.mark.slow
def test_request_for_guards_precedes_a_payment_before_version_10(context):
    """The payment must be sent to make way, and its expiry names the cause."""
    net, _, main, number = frozen_network(context, "protocol=9")
    request_guards(net, main)
    as_guard(main, "unfreeze()")
    wait_outcome(net, number, "expired")
    expect_in("lifting a freeze", plain(net, "proposal", "show", str(number)))


@pytest.mark.slow
@pytest.mark.parametrize("protocol", [9, 10])
def test_lost_failure_is_not_paid_unnoticed(context, protocol):
    """No validator repeats a failed payment that would now succeed. If somebody else does, version
    10 corrects the ledger, and an earlier version reports the difference."""
    net, node, main = verified_network(context, f"protocol={protocol}")
    first = main.block()
    main.rpc("anvil_setCode", FRIEND, "0x5f5ffd")
    number, = decide(net, [pay(main, FRIEND, COIN)], "execution-failed")
    data = main.rpc("eth_getTransactionByHash", execution(net, number)["settled"]["tx"])["input"]
    expect("the call", data[:10], main.cast("sig", EXECUTE))
    main.replace_blocks_after(first)
    main.rpc("anvil_setCode", FRIEND, "0x")
    wait_status(node, "the loss is seen", lambda row: "execution retry" in row["problem"])
    if protocol == 9:
        node.cli("execution", "retry", str(main.id), "0", expect=0)
        wait_final(net, "the node refuses", lambda: "not resent" in (
            node.cli("execution", "show", str(number)).out))
    expect("the payment", main.balance(FRIEND), 0)
    main.send(main.gateway, data)
    expect("the payment", main.balance(FRIEND), COIN)
    if protocol == 9:
        wait_status(node, "the difference is reported", lambda row: "do not approve" in row["problem"])
    else:
        wait_final(net, "the ledger is corrected", lambda: (
            node.rpc("proposal.get", proposal=number)["state"] == "executed"))
        expect("the problem", "do not approve" in status(node)["problem"], False)
