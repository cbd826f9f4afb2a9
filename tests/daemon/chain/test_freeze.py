"""Decisions that meet a frozen gateway, or a chain that loses their failure. Skipped without anvil."""

import contextlib

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import DAY_S, verified_network, wait_final, wait_outcome, wait_status
from lib.decisions import FRIEND, OTHER, call, decide, execution, passed
from lib.evm import COIN
from lib.output import plain
from lib.payments import EXECUTE
from lib.relaying import pay, status, wait_delayed
from lib.safeguards import as_guard, forge_batch, forge_cancellation, set_delay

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
    expect_in(" in the last 24 hours", plain(net, "chain", "status"))


@contextlib.contextmanager
def stopped(net):
    for node in net.nodes:
        node.stop()
    # A second validator may just have relayed the same chain batch. Its transaction would outlast
    # a reorganisation in the mempool, and take the nonce before the test's own call.
    net.chains[0].rpc("anvil_mine", 1)
    yield
    for node in net.nodes:
        node.start(ready=False)
    for node in net.nodes:
        node.wait_ready()


def delivery(main, first):
    """Returns the block and the data of the only call from block `first` on that was delayed."""
    log, = main.rpc("eth_getLogs", {"fromBlock": hex(first), "topics": [
        main.keccak("Held(uint64,bytes32,uint64)")]})
    return (int(log["blockNumber"], 16),
            main.rpc("eth_getTransactionByHash", log["transactionHash"])["input"])


def delayed_payment(net, main):
    """Returns a payment that the gateway delays, and the block and data of its relayed call."""
    first = main.block()
    set_delay(main)
    number, = passed(net, pay(main, FRIEND, COIN))
    wait_delayed(net, number)
    return number, *delivery(main, first)


def wait_postponed(net, number):
    wait_final(net, "the payment is postponed", lambda: (
        "only after its deadline" in execution(net, number).get("cause", "")))


def lift_freeze(net):
    """Returns once the first node has handled all earlier events."""
    main, = net.chains
    with stopped(net):
        as_guard(main, "unfreeze()")
        main.finalise()
        main.finalise()
    wait_status(net.nodes[0], "the vault is checked although reports are deferred",
                lambda row: row["vault"])


def postponed_certificate(context, validators):
    """An outsider relays a payment's certificate into the frozen gateway, and a second payment is
    approved. Both are cancelled, but not replaced yet. Returns the network, the two proposals, the
    outsider's call, and a block from before the gateway had a delay."""
    net, _, main = verified_network(context, f"execution.window_ms={30 * DAY_S * 1000}",
                                    validators=validators)
    first = main.block()
    number, block, data = delayed_payment(net, main)
    with stopped(net):
        main.replace_blocks_after(block - 1)
        as_guard(main, "freeze()")
        main.send(main.gateway, data)
    wait_postponed(net, number)
    later, = passed(net, pay(main, OTHER, COIN))
    wait_final(net, "both nonces are cancelled", lambda: (
        main.call(main.gateway, "nextNonce()(uint64)"),
        main.call(main.gateway, "queued(uint64)(bytes32)", 0)) == (2, "0x" + "00" * 32))
    lift_freeze(net)
    expect("the nonces", [execution(net, n)["nonce"] for n in (number, later)], ["0", "1"])
    return net, number, later, data, first


@pytest.mark.critical
def test_signed_batch_is_replaced_in_order_after_its_deadline(context):
    net, number, later, _, _ = postponed_certificate(context, 4)
    net.move_on(31 * DAY_S)
    wait_replaced(net, number, 2)
    wait_replaced(net, later, 3)
    wait_delayed(net, later)
    net.move_on(3 * DAY_S)
    wait_outcome(net, number)
    wait_outcome(net, later)
    expect("the payments", [net.chains[0].balance(to) for to in (FRIEND, OTHER)], [COIN, COIN])


def test_lost_cancellation_causes_no_second_payment(context):
    net, number, later, data, first = postponed_certificate(context, 1)
    main, = net.chains
    with stopped(net):
        main.replace_blocks_after(first)
        main.send(main.gateway, data)
    wait_outcome(net, number)
    wait_outcome(net, later)
    expect("the nonces", [execution(net, n)["nonce"] for n in (number, later)], ["0", "2"])
    expect("the payments", [main.balance(to) for to in (FRIEND, OTHER)], [COIN, COIN])


def test_decision_outlasts_a_freeze_that_no_validator_saw(context):
    """The freeze begins, receives the certificate and ends while the validator is stopped."""
    net, _, main = verified_network(context, f"execution.window_ms={3 * DAY_S * 1000}")
    number, block, data = delayed_payment(net, main)
    with stopped(net):
        main.replace_blocks_after(block - 1)
        as_guard(main, "freeze()")
        main.send(main.gateway, data)
        as_guard(main, "unfreeze()")
    wait_postponed(net, number)
    net.move_on(4 * DAY_S)
    wait_replaced(net, number, 1)
    wait_delayed(net, number)
    net.move_on(2 * DAY_S)
    wait_outcome(net, number)
    expect("the payment", main.balance(FRIEND), COIN)


def test_batch_under_a_cancelled_forgery_is_replaced_after_its_deadline(context):
    """A thief's chain batch takes the nonce of a certified payment during a freeze."""
    net, _, main = verified_network(context, f"execution.window_ms={3 * DAY_S * 1000}")
    number, block, _ = delayed_payment(net, main)
    with stopped(net):
        main.replace_blocks_after(block - 1)
        as_guard(main, "freeze()")
        forge_batch(net, 0)
    wait_postponed(net, number)
    wait_final(net, "the forgery is cancelled", lambda: (
        main.call(main.gateway, "queued(uint64)(bytes32)", 0) == "0x" + "00" * 32))
    lift_freeze(net)
    expect("the nonce", execution(net, number)["nonce"], "0")
    net.move_on(4 * DAY_S)
    wait_replaced(net, number, 1)
    wait_delayed(net, number)
    net.move_on(2 * DAY_S)
    wait_outcome(net, number)
    expect("the payment", main.balance(FRIEND), COIN)


def execute_delayed(main, data):
    """Execute a delayed chain batch, given the data of the call that delivered it. Both functions
    take the chain batch as their first argument."""
    main.send(main.gateway, main.selector(
        "executeQueued((uint64,uint64,uint64,bool,(address,uint256,bytes,uint64,bytes32)[]))"
    ) + data[10:])


@pytest.mark.parametrize("is_relayed", [False, True], ids=["withheld", "relayed"])
def test_replacement_after_a_lost_cancellation(context, is_relayed):
    """The chain loses a cancellation after the replacement was certified, so the gateway delays
    the original again. Validators withhold the replacement, and cancel it once an outsider has
    executed the original. If the outsider executes both, they raise an alert."""
    net, node, main = verified_network(context, f"execution.window_ms={3 * DAY_S * 1000}")
    number, block, original = delayed_payment(net, main)
    forge_cancellation(net, 0)
    wait_postponed(net, number)
    net.move_on(4 * DAY_S)
    wait_replaced(net, number, 1)
    wait_delayed(net, number)
    _, replacement = delivery(main, block + 1)
    with stopped(net):
        main.replace_blocks_after(block)
        main.rpc("evm_increaseTime", 4 * DAY_S)  # The reorganisation has reset the chain's clock.
    wait_status(node, "the loss is seen", lambda row: "lost the finalised" in row["problem"])
    expect_in("replaced chain batch is cancelled", execution(net, number)["relay"]["problem"])
    expect("the next nonce", main.call(main.gateway, "nextNonce()(uint64)"), 1)
    if is_relayed:
        main.send(main.gateway, replacement)
        main.rpc("evm_increaseTime", 7 * DAY_S)
        main.send(main.gateway, "setAside(uint64)", 0)
        execute_delayed(main, replacement)
    execute_delayed(main, original)
    wait_outcome(net, number)
    if is_relayed:
        wait_final(net, "the repetition is reported", lambda: (
            "TWICE" in execution(net, number).get("cause", "")
            and f"proposal {number} took effect twice" in node.log()))
    else:
        expect("the replacement", execution(net, number)["state"], "cancelled")
        expect_in("executed after all", execution(net, number)["cause"])
    expect("the payment", main.balance(FRIEND), 2 * COIN if is_relayed else COIN)


@pytest.mark.critical
def test_request_for_guards_precedes_a_payment_before_version_10(context):
    """The payment must be sent to make way, and its expiry names the cause."""
    net, _, main, number = frozen_network(context, "protocol=9")
    request_guards(net, main)
    as_guard(main, "unfreeze()")
    wait_outcome(net, number, "expired")
    shown = plain(net, "proposal", "show", str(number))
    expect_in("lifted a freeze", shown)
    expect_in("propose its actions again", " ".join(shown.split()))


@pytest.mark.critical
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
