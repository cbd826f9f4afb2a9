"""Alerts for rotations and cancellations that the network did not certify. Skipped without
anvil."""

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import DAY_S, verified_network, wait_final, wait_outcome, wait_status
from lib.daemon_log import expect_logged
from lib.decisions import FRIEND, execution, passed
from lib.evm import COIN
from lib.metrics import wait_for
from lib.payments import without_events
from lib.providers import behind, use
from lib.relaying import pay, status, wait_batch, wait_delayed
from lib.safeguards import as_guard, chain_health, forge_cancellation, forge_rotation, set_delay

pytestmark = pytest.mark.idle


def wait_theft(node, words):
    row = wait_status(node, f"a theft is reported: {words}", lambda row: words in row["problem"])
    expect("keys_stolen", row["keys_stolen"], True)
    expect_in(words, row["deposits_refused"])
    expect("health", chain_health(node)["ok"], False)


def test_forged_rotation_raises_the_alarm(context):
    """A forged rotation is reported while it is pending, after a restart, and when it has
    taken effect. The node still sees a later freeze."""
    net, node, main = verified_network(context)
    set_delay(main)
    expect("deposits_refused", status(node).get("deposits_refused"), None)
    new = forge_rotation(net)
    wait_theft(node, "accepted a rotation to epoch 2")
    wait_for(node, "the alert is counted", lambda m: m["chain_alerts_total:keys-stolen"] == 1)
    use(node)
    wait_theft(node, "accepted a rotation to epoch 2")

    as_guard(main, "approveRotation(bytes)", new)
    wait_theft(node, "signers (epoch 2) that this network did not choose")
    as_guard(main, "freeze()")
    wait_status(node, "the freeze is seen", lambda row: "frozen_since_ms" in row)
    wait_for(node, "the metrics show both", lambda m: (
        m[f"chain_keys_stolen:{main.id}"], m[f"chain_frozen:{main.id}"],
        m[f"chain_deposits_unsafe:{main.id}"], m["chain_alerts_total:gateway-frozen"]) == (1,) * 4)


@pytest.mark.critical
def test_omitted_rotation_event_is_detected(context):
    """An RPC endpoint cannot hide a pending rotation by omitting its event."""
    net, node, main = verified_network(context)
    set_delay(main)
    point, = behind(net, "plain")
    wait_status(node, "the contracts' counters are read", lambda row: row["vault"])
    point.lie = without_events(main, "RotationHeld(uint64,bytes32,uint64)")
    forge_rotation(net)
    wait_status(node, "the omission is reported",
                lambda row: "omits contract events" in row["problem"])
    point.lie = None
    wait_theft(node, "accepted a rotation to epoch 2")


def test_forged_cancellation_raises_the_alarm(context):
    """A forged cancellation of a chain batch that never reached the gateway is reported, also
    after a restart. The decision is executed after the chain batch's deadline."""
    net, node, main = verified_network(context, f"execution.window_ms={DAY_S * 1000}")
    payer = status(node)["payer"]["address"]
    main.rpc("anvil_setBalance", payer, "0x0")
    number, = passed(net, pay(main, FRIEND, 1))
    forge_cancellation(net, wait_batch(
        net, number, "is certified", lambda batch: batch["state"] == "certified")["nonce"])
    wait_final(net, "the payment is postponed", lambda: (
        "only after its deadline" in execution(net, number).get("cause", "")))
    wait_theft(node, "accepted the cancellation of batch 0")
    main.rpc("anvil_setBalance", payer, hex(COIN))
    use(node)
    wait_theft(node, "accepted the cancellation of batch 0")
    net.move_on(2 * DAY_S)
    wait_outcome(net, number)
    expect("the payment", main.balance(FRIEND), 1)


def test_guards_and_thieves_cancel_delayed_batches(context):
    """A guard's stop of a delayed chain batch raises no alarm. A forged cancellation does."""
    net, node, main = verified_network(context)
    set_delay(main)
    stopped, forged = passed(net, pay(main, FRIEND, 1), pay(main, FRIEND, 2))
    nonce = {number: wait_delayed(net, number)["nonce"] for number in (stopped, forged)}
    as_guard(main, "stop(uint64)", nonce[stopped])
    wait_outcome(net, stopped, "expired")
    forge_cancellation(net, nonce[forged])
    wait_theft(node, f"accepted the cancellation of batch {nonce[forged]}")
    expect_logged(node.log, "ALARM")
    expect_logged(node.log, "ALARM", times=1)
