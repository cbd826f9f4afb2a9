"""How validators handle what the gateway delays: rotations, chain batches past their deadline,
and chain batches that must keep their order. Skipped without anvil."""

import pytest

from lib.assertions import expect
from lib.chain_network import DAY_S, verified_network, wait_outcome, wait_status
from lib.decisions import FRIEND, OTHER, call, decide, execution, passed
from lib.gateway_calls import later
from lib.relaying import pay, status, wait_batch, wait_delayed, wait_problem
from lib.safeguards import as_guard, chain_health, send_as, set_delay

pytestmark = pytest.mark.idle


def test_node_completes_its_delayed_rotation(context):
    """A payment waits for a delayed rotation and names it as the cause. The node submits the
    rotation again after the guards stop it, and completes it after the delay."""
    net, node, main = verified_network(context)
    set_delay(main)
    send_as(main, main.gateway, main.gateway, "setLimit(address,uint112)", "0x" + "00" * 20, 100)
    decide(net, [("constitutional", "Weight", [f"validators add {node.node_id} 110"])])
    first = wait_status(node, "the rotation is delayed", lambda row: "rotation_from_ms" in row)
    number, = passed(net, pay(main, FRIEND, 7))
    wait_problem(net, number, "waiting for the rotation's delay")
    expect("health", chain_health(node)["ok"], True)

    as_guard(main, "stopAll()")
    wait_status(node, "the rotation is submitted again", lambda row: (
        int(row.get("rotation_from_ms", 0)) > int(first["rotation_from_ms"])))
    later(main, DAY_S)
    wait_outcome(net, number)
    row = status(node)
    expect("the gateway", (row["gateway_epoch"], row.get("rotation_from_ms")), ("2", None))
    expect("an alarm", "ALARM" in node.log(), False)


def test_delayed_batch_outlives_its_deadline(context):
    """Validators execute a delayed payment after its deadline, unless their operators cancel
    it."""
    net, node, main = verified_network(context, "execution.window_ms=600000")
    set_delay(main)
    kept, cancelled = passed(net, pay(main, FRIEND, 7), pay(main, OTHER, 9))
    wait_delayed(net, kept)
    nonce = wait_delayed(net, cancelled)["nonce"]
    net.move_on(3 * 3600)
    for number in (kept, cancelled):
        wait_problem(net, number, "accepted the batch before its deadline")
    node.cli("execution", "cancel", str(main.id), nonce, expect=0)
    wait_outcome(net, cancelled, "expired")
    later(main, DAY_S)
    wait_outcome(net, kept)
    expect("the payments", (main.balance(FRIEND), main.balance(OTHER)), (7, 0))
    expect("an alarm", "ALARM" in node.log(), False)


def test_delayed_changes_wait_for_earlier_ones(context):
    """A change of the gateway whose delay ends first waits for the earlier change, and names
    it."""
    net, _, main = verified_network(context)

    def delayed_limit(most):
        number, = passed(net, ("constitutional", "Limit", [
            call(main, main.gateway, "setLimit(address,uint112)", main.token, most)]))
        wait_delayed(net, number)
        return number
    set_delay(main, 3 * DAY_S)
    first = delayed_limit(1000)
    set_delay(main, DAY_S)
    second = delayed_limit(1)
    later(main, DAY_S)
    wait_problem(net, second, f"waiting for delayed batch {execution(net, first)['nonce']}")
    later(main, 2 * DAY_S)
    wait_outcome(net, second)
    expect("the limit", main.call(main.gateway, "limits(address)(uint112)", main.token), 1)


def test_lost_batch_is_cancelled_after_its_deadline(context):
    """A payment that the chain lost cannot be resent after its deadline. The operator's retry
    fills its nonce with the cancellation, and the payment is no longer reported as made."""
    net, node, main = verified_network(context, "execution.window_ms=600000")
    first = main.block()
    number, = decide(net, [pay(main, FRIEND, 7)])
    main.replace_blocks_after(first)
    wait_status(node, "the loss is reported", lambda row: "lost finalised" in row["problem"])
    net.move_on(3600)
    later(main, 3600)
    wait_batch(net, number, "is recorded as lost", lambda row: row["state"] == "lost")
    node.cli("execution", "retry", str(main.id), "0", expect=0)
    wait_status(node, "the nonce is filled", lambda row: not row["problem"])
    expect("the next nonce, and the payment", (
        main.call(main.gateway, "nextNonce()(uint64)"), main.balance(FRIEND)), (1, 0))
    expect("an alarm", "ALARM" in node.log(), False)
