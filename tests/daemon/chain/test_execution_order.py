"""The order of delayed decisions, and decisions that fail temporarily. Skipped without anvil."""

from typing import Any

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import DAY_S, verified_network, wait_outcome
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


def start(context: Context, *params: str, validators: int = 1) -> Network:
    """A gateway that retries for an hour, and delays calls and payments above 100 wei by a day."""
    net: Network
    net, _, main = verified_network(context, *params, validators=validators, stagger_ms=200)
    send_as(main, main.gateway, main.gateway, f"setTerms({TERMS})",
            f"({HOUR_S},{DAY_S},0,0,[{GUARD}],1,[],0)")
    send_as(main, main.gateway, main.gateway, "setLimit(address,uint112)", "0x" + "00" * 20, 100)
    main.rpc("anvil_setCode", RECORDER, RECORDER_CODE)
    main.rpc("anvil_setCode", GATE, GATE_CODE)
    return net


def call(net: Network, target: str, value: int) -> tuple[str, str, list[str]]:
    return ("treasury", "Call", [f"treasury-call {net.chains[0].id} {target} f(uint8) {value}"])


def in_order(net: Network, *proposals: tuple[str, str, list[str]]) -> list[int]:
    return [passed(net, proposal)[0] for proposal in proposals]


def recorded(net: Network) -> int:
    return int(net.chains[0].rpc("eth_getStorageAt", RECORDER, "0x0", "latest"), 16)


@pytest.mark.parametrize("validators", [1, pytest.param(4, marks=pytest.mark.slow)])
def test_due_decisions_keep_their_order(context: Context, validators: int) -> None:
    """Calls that become due during an outage run in order. A failing call blocks them for the
    retry period and then ends, whereas a failing payment yields and is made later."""
    net = start(context, validators=validators)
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
    wait_outcome(net, broken, "execution-failed")
    wait_outcome(net, calls[-1])
    expect("the order", recorded(net), 0x010203)
    wait_problem(net, payment, EXTENDED)
    main.rpc("anvil_setCode", FRIEND, "0x")
    wait_outcome(net, payment)
    expect("the payment", main.balance(FRIEND), COIN)


def test_payments_wait_for_their_funding(context: Context) -> None:
    """A payment that depends on an earlier, delayed decision succeeds after its delay. Only the
    last such payment is kept, so that a withdrawal never finds unused retry periods before it."""
    net = start(context)
    main, = net.chains
    _, first, second = in_order(net, call(net, GATE, 1), pay(main, GATE, 3), pay(main, GATE, 4))
    wait_problem(net, first, "currently fails")
    later(main, 2 * HOUR_S)
    wait_outcome(net, first, "execution-failed")
    wait_problem(net, second, "or longer")
    later(main, 2 * HOUR_S)
    wait_problem(net, second, EXTENDED)
    later(main, DAY_S)
    wait_outcome(net, second)
    expect("the payment", main.balance(GATE), 4)


def test_retries_end(context: Context) -> None:
    """A failure is settled when a payment needs its nonce, or when the period ends. A failing
    chain batch that the guards have stopped ends immediately."""
    net = start(context, f"execution.window_ms={14 * DAY_S * 1000}")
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


def test_failure_is_reported_during_the_timelock(context: Context) -> None:
    """The metric, `health` and the proposal show an obstacle for as long as it exists."""
    net = start(context, "treasury.timelock_ms=86400000")
    node, main = net.nodes[0], net.chains[0]
    number, = passed(net, pay(main, FRIEND, COIN))
    metric = f"chain_failing_decisions:{main.id}"
    main.rpc("anvil_setBalance", main.treasury, "0x0")
    wait_for(node, "the failure is counted", lambda values: values[metric] == 1)
    expect("chain batches", node.rpc("execution.list")["executions"], [])
    expect_in(f"proposal {number} has passed, but would fail now: Insufficient", str(chain_health(node)))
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
