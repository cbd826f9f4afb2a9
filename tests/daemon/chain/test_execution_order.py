"""The order of delayed decisions, and decisions that fail temporarily. Skipped without anvil."""

import subprocess
from typing import Any

import pytest

from lib.assertions import expect, expect_in
from lib.basics import wait_until
from lib.chain_network import DAY_S, verified_network, wait_anchored, wait_outcome
from lib.context import Context
from lib.decisions import FRIEND, OTHER, execution, passed
from lib.endpoint import Refusal
from lib.evm import COIN
from lib.gateway_calls import later
from lib.metrics import wait_for
from lib.network import Network
from lib.output import plain
from lib.providers import behind
from lib.relaying import pay, wait_delayed, wait_problem
from lib.released_contracts import create, creation_code
from lib.restored_chain import MATURITY, lost_blocks, wait_released, withdraw
from lib.safeguards import GUARD, TERMS, as_guard, chain_health, send_as

pytestmark = pytest.mark.idle

HOUR_S = 3600
REFUSING = "0x5f5ffd"
# Appends the last byte of its first argument to the number in slot 0.
RECORDER_CODE = "0x5f5460081b600435175f5500"
# Call data sets a flag. Without call data, it reverts unless the flag is set.
GATE_CODE = "0x365f541780600b575f5ffd5b5f5500"
RECORDER, GATE = "0x" + "71" * 20, "0x" + "72" * 20
EXTENDED = "unless it blocks a later batch"
SET_ASIDE = "set aside: the batch currently fails"


def start(context: Context, *params: str, validators: int = 1, version: int = 4) -> Network:
    """A gateway that retries for an hour, and delays calls and payments above 100 wei by a day."""
    net: Network
    net, _, main = verified_network(context, *params, validators=validators, stagger_ms=200)
    send_as(main, main.gateway, main.gateway, f"setTerms({TERMS})",
            f"({HOUR_S},{DAY_S},0,0,[{GUARD}],1,[],0)")
    send_as(main, main.gateway, main.gateway, "setLimit(address,uint112)", "0x" + "00" * 20, 100)
    main.rpc("anvil_setCode", RECORDER, RECORDER_CODE)
    main.rpc("anvil_setCode", GATE, GATE_CODE)
    if version == 3:
        send_as(main, main.gateway, main.gateway, "upgradeToAndCall(address,bytes)",
                create(main, creation_code("GovernanceGateway", "3c6a407")), "0x")
        for node in net.nodes:
            node.stop()
            node.start()
    return net


def call(net: Network, target: str, value: int) -> tuple[str, str, list[str]]:
    return ("treasury", "Call", [f"treasury-call {net.chains[0].id} {target} f(uint8) {value}"])


def in_order(net: Network, *proposals: tuple[str, str, list[str]]) -> list[int]:
    return [passed(net, proposal)[0] for proposal in proposals]


def recorded(net: Network) -> int:
    return int(net.chains[0].rpc("eth_getStorageAt", RECORDER, "0x0", "latest"), 16)


def is_dry_run(main: Any, params: Any) -> bool:
    return str(params[0].get("from")).lower() == main.gateway.lower()


@pytest.mark.parametrize(("validators", "version"), [
    (1, 4), *(pytest.param(*case, marks=pytest.mark.slow) for case in ((4, 4), (1, 3), (4, 3)))])
def test_due_decisions_keep_their_order(context: Context, validators: int, version: int) -> None:
    """Calls that become due during an outage run in order. A failing call blocks them for the
    retry period and then ends, whereas a failing payment yields and is made later."""
    net = start(context, validators=validators, version=version)
    main, = net.chains
    payment, broken, *calls = in_order(net, pay(main, FRIEND, COIN), call(net, GATE, 1),
                                       *(call(net, RECORDER, value) for value in (1, 2, 3)))
    wait_delayed(net, calls[-1])
    for target in (FRIEND, GATE):
        main.rpc("anvil_setCode", target, REFUSING)
    net.nodes[0].stop()
    later(main, DAY_S)
    net.nodes[0].start()
    wait_problem(net, payment, "currently fails")
    wait_problem(net, calls[0], "waiting for delayed batch 0")
    expect("calls during the retry period", recorded(net), 0)
    later(main, 2 * HOUR_S)
    if version == 4:  # Each retry period starts with the chain batch's turn.
        wait_problem(net, broken, "or longer")
        later(main, 2 * HOUR_S)
    reason = wait_outcome(net, broken, "execution-failed")["reason"]
    expect("overtaken", "Overtaken(" in reason and "with that nonce" in reason, version == 4)
    wait_outcome(net, calls[-1])
    expect("the order", recorded(net), 0x010203)
    wait_problem(net, payment, SET_ASIDE if version == 4 else EXTENDED)
    main.rpc("anvil_setCode", FRIEND, "0x")
    wait_outcome(net, payment)
    expect("the payment", main.balance(FRIEND), COIN)


def test_payments_wait_for_their_funding(context: Context) -> None:
    """Payments that depend on an earlier, delayed decision let other payments pass. They are made
    in order as soon as they are funded, although their own delays have not ended."""
    net = start(context)
    main, = net.chains
    _, *waiting, other = in_order(net, call(net, GATE, 1), pay(main, GATE, 3), pay(main, GATE, 4),
                                  pay(main, OTHER, 5))
    for number in waiting:
        wait_problem(net, number, "or longer")
        later(main, 2 * HOUR_S)
        wait_problem(net, number, SET_ASIDE)
    wait_outcome(net, other)
    expect_in("set aside", plain(net, "execution", "list"))
    shown = plain(net, "execution", "show", str(waiting[0]))
    assert "delayed " not in shown and "deadline " not in shown, shown
    later(main, 20 * HOUR_S)
    for number in waiting:
        wait_outcome(net, number)
    expect("the payments", main.balance(GATE), 7)
    first, second = (int(execution(net, number)["settled"]["block"]) for number in waiting)
    assert first < second


@pytest.mark.slow
def test_final_failure_is_explained(context: Context) -> None:
    """A payment whose retries have ended has a reason in words, and needs a new vote."""
    net = start(context)
    main, = net.chains
    number, = passed(net, pay(main, GATE, 3))
    wait_problem(net, number, "or longer")
    later(main, 2 * HOUR_S)
    wait_problem(net, number, SET_ASIDE)
    later(main, 21 * DAY_S)
    expect_in("retrying the chain batch has ended", wait_outcome(net, number, "execution-failed")["reason"])
    assert "deadline " not in plain(net, "execution", "show", str(number))
    retry = subprocess.run([f"{net.build}/bcai-gov", "--data-dir", net.nodes[0].folder, "execution", "retry",
                            str(main.id), "0"], capture_output=True, text=True, timeout=60, check=False)
    expect_in("a new vote", retry.stderr)


@pytest.mark.slow
def test_retry_after_the_deadline_shows_as_signed(context: Context) -> None:
    """The state discards the signatures at the deadline, which must not look like a forgery."""
    net = start(context, f"execution.window_ms={2 * DAY_S * 1000}")
    main, = net.chains
    number, = passed(net, pay(main, GATE, 3))
    wait_problem(net, number, "or longer")
    later(main, 2 * HOUR_S)
    wait_problem(net, number, SET_ASIDE)
    net.move_on(2 * DAY_S + HOUR_S)
    wait_until("the deadline has passed", 60, lambda: int(execution(net, number)["signed"]["weight"]) == 0)
    main.rpc("anvil_setCode", GATE, "0x")
    wait_outcome(net, number)
    expect_in("signed    yes", plain(net, "execution", "show", str(number)))
    assert " 0 (" not in plain(net, "execution", "list")


def test_failure_after_the_deadline_shows_its_cause(context: Context) -> None:
    """The withheld cancellation of a delayed payment must not hide why that payment fails."""
    net = start(context, "execution.window_ms=600000")
    main, = net.chains
    number, = passed(net, pay(main, FRIEND, 101))
    wait_delayed(net, number)
    main.rpc("anvil_setCode", FRIEND, REFUSING)
    net.move_on(DAY_S + 60)
    wait_until("the deadline has passed", 60, lambda: execution(net, number)["cancelling"])
    wait_until("the failure is shown", 60, lambda: "FAIL" in plain(net, "execution", "show", str(number)))
    assert not execution(net, number)["relay"].get("set_aside")


@pytest.mark.slow
def test_closing_cancels_a_batch_that_is_set_aside(context: Context) -> None:
    """Its retries would outlast the closing, after which a new vote could pay a second time."""
    net = start(context, f"execution.window_ms={2 * DAY_S * 1000}")
    main, = net.chains
    number, = passed(net, pay(main, GATE, 3))
    wait_problem(net, number, "or longer")
    later(main, 2 * HOUR_S)
    wait_problem(net, number, SET_ASIDE)
    wait_outcome(net, passed(net, ("constitutional", "Close", [f"close-chain {main.id}"]))[0])
    net.move_on(2 * DAY_S + HOUR_S)
    wait_outcome(net, number, "expired")
    expect("the outcome", execution(net, number)["state"], "cancelled")


@pytest.mark.slow
def test_anchor_survives_the_error_of_a_batch(context: Context) -> None:
    """A faulty endpoint once returns `StillTried` for an anchor."""
    net = start(context)
    main, = net.chains
    point, = behind(net, "plain")
    selector = main.cast("sig", "anchor(uint64,bytes32,bytes32,bytes32,(bytes,uint256,bytes))")
    refusal = Refusal("own", 3, "execution reverted")
    refusal.error["data"] = main.cast("calldata", "StillTried(uint64,bytes)", "1", "0x")

    def refuse(params: Any, _head: object) -> None:
        if selector in str(params[0]) and not point.refused["own"]:
            raise refusal
    point.own_eth_call = refuse
    number, = passed(net, pay(main, OTHER, 5))
    wait_outcome(net, number)
    wait_anchored(net.nodes[0], number)
    expect("refusals", point.refused["own"], 1)


@pytest.mark.slow
def test_retries_end_with_version_3(context: Context) -> None:
    """A failure is settled when a payment needs its nonce, or when the period ends. A failing
    chain batch that the guards have stopped ends immediately."""
    net = start(context, f"execution.window_ms={14 * DAY_S * 1000}", version=3)
    main, = net.chains
    delayed, blocking = in_order(net, pay(main, FRIEND, COIN), pay(main, GATE, 3))
    wait_problem(net, blocking, "currently fails")
    main.rpc("anvil_setCode", FRIEND, REFUSING)
    later(main, 2 * DAY_S)
    for number in (delayed, blocking):
        wait_problem(net, number, EXTENDED)
    small, = passed(net, pay(main, OTHER, 5))
    wait_outcome(net, small)
    wait_outcome(net, blocking, "execution-failed")
    later(main, 11 * DAY_S + 12 * HOUR_S)
    stopped, = passed(net, pay(main, OTHER, COIN))
    wait_delayed(net, stopped)
    main.rpc("anvil_setCode", OTHER, REFUSING)
    wait_problem(net, delayed, EXTENDED)
    later(main, 2 * DAY_S)
    wait_outcome(net, delayed, "execution-failed")
    wait_problem(net, stopped, EXTENDED)
    as_guard(main, "stopAll()")
    wait_outcome(net, stopped, "expired")


@pytest.mark.slow
@pytest.mark.parametrize("version", [3, 4])
def test_freeze_ends_a_failing_batch(context: Context, version: int) -> None:
    """The end of a freeze cancels it, which is settled without waiting for its last retry."""
    net = start(context, version=version)
    main, = net.chains
    number, = passed(net, pay(main, FRIEND, COIN))
    wait_delayed(net, number)
    main.rpc("anvil_setCode", FRIEND, REFUSING)
    later(main, 2 * DAY_S)
    wait_problem(net, number, SET_ASIDE if version == 4 else EXTENDED)
    as_guard(main, "freeze()")
    as_guard(main, "unfreeze()")
    wait_outcome(net, number, "expired")


@pytest.mark.slow
@pytest.mark.parametrize("version", [3, 4])
def test_refused_batch_yields(context: Context, version: int) -> None:
    """The endpoint refuses the transaction of one payment. Later payments pass it, and it is made
    when the refusals end."""
    net = start(context, version=version)
    main, = net.chains
    point, = behind(net, "plain")
    refused, delayed = in_order(net, pay(main, FRIEND, COIN), pay(main, OTHER, COIN))
    wait_delayed(net, delayed)

    def refuse(params: Any, _head: object) -> None:
        if FRIEND[2:] in params[0]:
            raise Refusal("own", -32000, "tx fee (1.64 ether) exceeds the configured cap (1.00 ether)")
    point.own_eth_sendRawTransaction = refuse
    later(main, DAY_S)
    wait_problem(net, refused, "exceeds the configured cap")
    wait_problem(net, delayed, "waiting for delayed batch 0")
    later(main, 2 * HOUR_S)
    wait_outcome(net, passed(net, pay(main, OTHER, 5))[0])
    if version == 4:
        wait_problem(net, delayed, "which the gateway received earlier")
        later(main, 7 * DAY_S)
    wait_outcome(net, delayed)
    del point.own_eth_sendRawTransaction
    wait_outcome(net, refused)
    expect("the payments", (main.balance(FRIEND), main.balance(OTHER)), (COIN, COIN + 5))


@pytest.mark.slow
def test_call_is_retried_before_a_later_call(context: Context) -> None:
    """Two calls without a delay have the same obstacle. When it ends, the first is not overtaken,
    even if the operator relays the second."""
    net = start(context)
    main, = net.chains
    main.rpc("anvil_setCode", RECORDER, REFUSING)
    first, second = in_order(net, technical_call(net, 1), technical_call(net, 2))
    wait_problem(net, first, "or longer")
    later(main, 2 * HOUR_S)
    wait_problem(net, first, SET_ASIDE)
    wait_problem(net, second, "or longer")
    main.rpc("anvil_setCode", RECORDER, RECORDER_CODE)
    net.nodes[0].cli("execution", "retry", str(main.id), "1", expect=0)
    wait_outcome(net, second)
    expect("the order", recorded(net), 0x0102)


def technical_call(net: Network, value: int, kind: str = "technical") -> tuple[str, str, list[str]]:
    """A call of the recorder without a delay. Its code hash is that of `RECORDER_CODE`."""
    main, = net.chains
    code = main.cast("keccak", RECORDER_CODE)[2:]
    return (kind, "Call", [f"call {main.id} {RECORDER} f(uint8) {value} gas=100000 code={code}"])


@pytest.mark.slow
def test_blocked_call_is_not_overtaken(context: Context) -> None:
    """A call that is set aside has its turn after a failing payment. It still precedes a later call,
    also if the node has just started and has not read its state yet."""
    net = start(context)
    node, main = net.nodes[0], net.chains[0]
    main.rpc("anvil_setCode", RECORDER, REFUSING)
    payment, first = in_order(net, pay(main, FRIEND, COIN), technical_call(net, 1))
    wait_problem(net, first, "or longer")
    later(main, 2 * HOUR_S)
    wait_problem(net, first, SET_ASIDE)
    later(main, DAY_S - 3 * HOUR_S)
    second, = passed(net, technical_call(net, 2))
    wait_problem(net, second, "or longer")
    node.stop()
    # The payment's retry period is still running when the first call becomes due.
    send_as(main, main.gateway, main.gateway, f"amendTerms(uint8,{TERMS})", 1, f"({DAY_S},0,0,0,[],0,[],0)")
    main.rpc("anvil_setCode", FRIEND, REFUSING)
    main.rpc("anvil_setCode", RECORDER, RECORDER_CODE)
    later(main, 4 * HOUR_S)
    node.start()
    wait_outcome(net, second)
    wait_outcome(net, first)
    expect("the order", recorded(net), 0x0102)
    wait_problem(net, payment, "or longer")


@pytest.mark.slow
@pytest.mark.parametrize("version", [3, 4])
def test_failing_emergency_is_retried(context: Context, version: int) -> None:
    """An emergency outlasts its retry period, but its correction does not wait for it."""
    net = start(context, version=version)
    main, = net.chains
    send_as(main, main.gateway, main.gateway, "allowEmergency(address,bytes4,bool)", RECORDER,
            main.cast("sig", "f(uint8)"), "true")

    def fail_for_hours(value: int) -> int:
        main.rpc("anvil_setCode", RECORDER, REFUSING)
        number: int = passed(net, technical_call(net, value, "emergency"))[0]
        wait_problem(net, number, "or longer")
        later(main, 2 * HOUR_S)
        wait_problem(net, number, SET_ASIDE if version == 4 else EXTENDED)
        return number
    retried = fail_for_hours(1)
    main.rpc("anvil_setCode", RECORDER, RECORDER_CODE)
    wait_outcome(net, retried)
    wrong = fail_for_hours(2)
    main.rpc("anvil_setCode", RECORDER, RECORDER_CODE + "00")  # Only the code hash fails now.
    correction = ("emergency", "Correction", [f"call {main.id} {RECORDER} f(uint8) 3 gas=100000"])
    wait_outcome(net, passed(net, correction)[0])
    wait_outcome(net, wrong, "execution-failed")
    expect("the calls", recorded(net), 0x0103)


@pytest.mark.slow
@pytest.mark.parametrize("with_gas", [False, True])
def test_failed_simulation_sends_nothing(context: Context, with_gas: bool) -> None:
    """The endpoint aborts the dry runs, or only those of the gas search. With an estimate instead,
    a gateway of version 3 could settle the decision as failed."""
    net = start(context, version=3)
    main, = net.chains
    point, = behind(net, "plain")

    def abort(params: Any, _head: object) -> None:
        if is_dry_run(main, params) and ("gas" in params[0]) == with_gas:
            raise Refusal("own", -32000, "execution aborted (timeout = 5s)")
    point.own_eth_call = abort
    number, = passed(net, pay(main, FRIEND, 7))
    wait_problem(net, number, "failed to simulate batch 0: execution aborted")
    seen = point.refused["own"]
    wait_until("six more attempts", 60, lambda: point.refused["own"] >= seen + 6)
    expect("the payment", main.balance(FRIEND), 0)
    del point.own_eth_call
    wait_outcome(net, number)


@pytest.mark.slow
@pytest.mark.parametrize("request_kind", ["call", "dry run", "gas search"])
def test_batch_without_a_simulation_yields(context: Context, request_kind: str) -> None:
    """One kind of request always times out for the first of two delayed payments."""
    net = start(context, version=3)
    main, = net.chains
    point, = behind(net, "plain")
    stuck, delayed = in_order(net, pay(main, FRIEND, COIN), pay(main, OTHER, COIN))
    wait_delayed(net, delayed)

    def abort(params: Any, _head: object) -> None:
        kind = "call" if not is_dry_run(main, params) else "gas search" if "gas" in params[0] else "dry run"
        if kind == request_kind and FRIEND[2:] in str(params[0]):
            raise Refusal("own", -32000, "execution aborted (timeout = 5s)")
    point.own_eth_call = abort
    later(main, DAY_S)
    wait_problem(net, stuck, "execution aborted")
    wait_problem(net, delayed, "waiting for delayed batch 0")
    later(main, 2 * HOUR_S)
    wait_outcome(net, delayed)
    del point.own_eth_call
    wait_outcome(net, stuck)


@pytest.mark.slow
@pytest.mark.parametrize("version", [3, 4])
def test_endpoint_without_dry_runs_can_relay(context: Context, version: int) -> None:
    """The endpoint applies EIP-3607 to `eth_call`. A payment is made although it has failed, and
    although an earlier payment still fails in its turn."""
    net = start(context, version=version)
    main, = net.chains
    point, = behind(net, "plain")

    def refuse(params: Any, _head: object) -> None:
        if is_dry_run(main, params):
            raise Refusal("own", -32000, "sender not an eoa")
    point.own_eth_call = refuse
    earlier, number = in_order(net, pay(main, FRIEND, COIN), pay(main, GATE, 7))
    wait_problem(net, number, "or longer")
    if version == 4:
        main.rpc("anvil_setCode", FRIEND, REFUSING)
        later(main, 2 * HOUR_S)
        wait_problem(net, number, SET_ASIDE)
        send_as(main, main.gateway, main.gateway, f"amendTerms(uint8,{TERMS})", 1, f"({DAY_S},0,0,0,[],0,[],0)")
        later(main, DAY_S)
        wait_problem(net, earlier, "or longer")
    main.rpc("anvil_setCode", GATE, "0x")
    wait_outcome(net, number)
    assert point.refused["own"]


@pytest.mark.slow
@pytest.mark.parametrize("version", [3, 4])
def test_failure_after_a_restore_blocks_no_withdrawal(context: Context, version: int) -> None:
    """Version 4 keeps the failing payment meanwhile, whereas version 3 must end it."""
    net = start(context, MATURITY, version=version)
    main, = net.chains
    send_as(main, main.gateway, main.gateway, "setLimit(address,uint112)", main.vault, 100 * COIN)
    with lost_blocks(net):
        net.move_on(60)
    number, = passed(net, pay(main, GATE, 3))
    wait_problem(net, number, "or longer")
    withdraw(net, FRIEND)
    wait_released(net, FRIEND)
    main.rpc("anvil_setCode", GATE, "0x")
    wait_outcome(net, number, "executed" if version == 4 else "execution-failed")


def test_failure_is_reported_during_the_timelock(context: Context) -> None:
    """The metric, `health` and the proposal show an obstacle for as long as it exists."""
    net = start(context, "treasury.timelock_ms=86400000")
    node, main = net.nodes[0], net.chains[0]
    number, other = in_order(net, pay(main, FRIEND, COIN), pay(main, OTHER, COIN))
    metric = f"chain_failing_decisions:{main.id}"
    main.rpc("anvil_setBalance", main.treasury, "0x0")
    wait_for(node, "the failure is counted", lambda values: values[metric] == 2)
    expect("chain batches", node.rpc("execution.list")["executions"], [])
    expect_in(f"proposal {number} has passed, but would fail now: Insufficient", str(chain_health(node)))
    expect_in(f"; also failing: {other}", str(chain_health(node)))
    expect_in("when its timelock ends", node.cli("execution", "show", str(number)).data["error"]["message"])
    expect_in("InsufficientBalance", plain(net, "proposal", "show", str(number)))
    main.rpc("anvil_setBalance", main.treasury, hex(COIN))
    wait_for(node, "the obstacle has ended", lambda values: values[metric] == 0)


def test_gas_limit_covers_new_state(context: Context) -> None:
    """The endpoint imitates EIP-8037: the payment fails with its signed gas, unless the transaction
    has 20 million gas. The simulation shows a success, and the relayer provides that gas."""
    net, node, main = verified_network(context, stagger_ms=None)
    point, = behind(net, "plain", stagger_ms=200)
    failure = Refusal("own", 3, "execution reverted")
    failure.error["data"] = main.cast("calldata", "ActionFailed(bytes)", "0x")

    def needs_reserve(params: Any, _head: object) -> None:
        if "gas" in params[0] and int(params[0]["gas"], 16) < 20_000_000:
            raise failure

    def lacks_reserve(params: Any, _head: object) -> object:
        calls = params[0]["blockStateCalls"][0]["calls"]
        return [{"calls": [{"status": "0x0"}] * len(calls)}] if "gas" in calls[0] else None
    point.own_eth_call, point.own_eth_simulateV1 = needs_reserve, lacks_reserve
    number, = passed(net, pay(main, FRIEND, 7))
    wait_outcome(net, number)
    sent = main.rpc("eth_getTransactionByHash", execution(net, number)["settled"]["tx"])
    assert 20_000_000 < int(sent["gas"], 16) < 24_000_000
    expect("the simulated call", node.rpc("action.simulate", proposal=number)["calls"][0]["ok"], True)


@pytest.mark.slow
def test_ended_failure_is_no_longer_reported(context: Context) -> None:
    """A payment above the limit is set aside. Its last attempt times out, and then its obstacle ends."""
    net = start(context)
    main, = net.chains
    point, = behind(net, "plain")
    number, = passed(net, pay(main, GATE, COIN))
    wait_problem(net, number, "or longer")
    later(main, 2 * HOUR_S)
    wait_problem(net, number, SET_ASIDE)

    def abort(params: Any, _head: object) -> None:
        if not is_dry_run(main, params) and GATE[2:] in str(params[0]):
            raise Refusal("own", -32000, "execution aborted (timeout = 5s)")
    point.own_eth_call = abort
    wait_until("an attempt times out", 60, lambda: point.refused["own"])
    main.rpc("anvil_setCode", GATE, "0x")
    wait_problem(net, number, "the batch can run in")
    del point.own_eth_call
    later(main, DAY_S)
    wait_outcome(net, number)


@pytest.mark.slow
def test_long_cause_is_not_cut_within_a_number(context: Context) -> None:
    net = start(context)
    main, = net.chains
    # It reverts with ERC20InsufficientBalance(0, most, most).
    most = 2 ** 200 - 1
    main.rpc("anvil_setCode", GATE, f"0x63e450d38c60e01b5f5278{most:x}8060245260445260645ffd")
    number, = passed(net, pay(main, GATE, 3))
    problem = wait_problem(net, number, "or longer")["relay"]["problem"]
    assert problem.endswith(f"{most}, ..."), problem


@pytest.mark.slow
def test_stopped_closing_raises_an_alert(context: Context) -> None:
    """A guard stops the vault's payout, so the chain stays open although the proposal is executed."""
    net = start(context)
    node, main = net.nodes[0], net.chains[0]
    wait_outcome(net, passed(net, ("constitutional", "Close", [f"close-chain {main.id} stake-to={OTHER}"]))[0])
    wait_until("the payout is delayed", 60, lambda: "delayed until" in plain(net, "execution", "list"))
    expect_in("close-chain", plain(net, "execution", "show", str(main.id), "0"))
    as_guard(main, "stop(uint64)", 0)
    wait_until("the alert fires", 60, lambda: "the chain stays open" in str(node.rpc("node.alerts")))
