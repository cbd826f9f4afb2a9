"""Unsettled decisions across a restore, a reorganisation and the closing of their chain. None may
end without need, or let funds leave twice. Skipped without anvil."""

import time
from typing import Any

import pytest

from lib.assertions import expect
from lib.basics import wait_until
from lib.chain_network import DAY_S, verified_network, wait_final, wait_outcome
from lib.context import Context
from lib.decisions import FRIEND, OTHER, execution, passed
from lib.endpoint import Refusal
from lib.evm import COIN
from lib.gateway_calls import later
from lib.network import NEVER_A_HALT_MS, Network
from lib.providers import behind, use
from lib.relaying import pay, wait_batch, wait_delayed, wait_problem
from lib.released_contracts import create, creation_code
from lib.restored_chain import MATURITY, lost_blocks, wait_released, withdraw
from lib.safeguards import GUARD, TERMS, send_as

pytestmark = [pytest.mark.idle, pytest.mark.slow]

HOUR_S = 3600
COIN_ASSET = "0x" + "00" * 20
REFUSING = "0x5f5ffd"
WITHHELD = "unless it blocks a later batch"
SET_ASIDE = "set aside: the batch currently fails"
NEVER_FINAL = 10 ** 6  # blocks
FAULT_S = 6  # longer than three idle polls


def start(context: Context, *params: str) -> Network:
    """A gateway that retries for an hour, and delays payments above 100 wei by a day."""
    net: Network
    net, _, main = verified_network(context, MATURITY, f"halt.min_ms={NEVER_A_HALT_MS}", *params,
                                    stagger_ms=200)
    send_as(main, main.gateway, main.gateway, f"setTerms({TERMS})",
            f"({HOUR_S},{DAY_S},0,0,[{GUARD}],1,[],0)")
    for asset, limit in ((COIN_ASSET, 100), (main.vault, 100 * COIN)):
        send_as(main, main.gateway, main.gateway, "setLimit(address,uint112)", asset, limit)
    return net


def revert_to_version_3(net: Network) -> None:
    """Like a reorganisation of the upgrade, this may change none of the gateway's counters."""
    main, = net.chains
    send_as(main, main.gateway, main.gateway, "upgradeToAndCall(address,bytes)",
            create(main, creation_code("GovernanceGateway", "3c6a407")), "0x")


def restore(net: Network) -> None:
    with lost_blocks(net):
        net.move_on(60)


def failing_payment(net: Network, problem: str) -> int:
    """A payment to OTHER that has failed for longer than the retry period."""
    main, = net.chains
    main.rpc("anvil_setCode", OTHER, REFUSING)
    number, = passed(net, pay(main, OTHER, 3))
    wait_problem(net, number, "or longer")
    later(main, 2 * HOUR_S)
    wait_problem(net, number, problem)
    return int(number)


def succeeds_later(net: Network, number: int) -> None:
    net.chains[0].rpc("anvil_setCode", OTHER, "0x")
    wait_outcome(net, number)


@pytest.mark.parametrize(("version", "protocol"), [(3, 12), (4, 11)])
def test_maturing_withdrawal_ends_no_payment(context: Context, version: int, protocol: int) -> None:
    """After a restore, a failing payment is retried until a withdrawal is due."""
    net = start(context, f"protocol={protocol}")
    if version == 3:
        revert_to_version_3(net)
    restore(net)
    withdraw(net, FRIEND)
    number = failing_payment(net, WITHHELD if version == 3 else SET_ASIDE)
    time.sleep(FAULT_S)
    succeeds_later(net, number)


def test_withdrawal_passes_retries_in_protocol_11(context: Context) -> None:
    """That protocol cannot record the delay, so the payment is cancelled."""
    net = start(context, "protocol=11")
    restore(net)
    number = failing_payment(net, SET_ASIDE)
    withdraw(net, FRIEND)
    wait_released(net, FRIEND)
    expect("the outcome", execution(net, number)["state"], "cancelled")


def test_due_withdrawal_ends_no_delayed_payment(context: Context) -> None:
    """With gateway version 3, the failing payment is kept while its delay awaits finality."""
    net = start(context)
    main, = net.chains
    revert_to_version_3(net)
    restore(net)
    point, = behind(net, "plain")
    point.profile.finality = NEVER_FINAL
    number, = passed(net, pay(main, OTHER, COIN))
    wait_delayed(net, number)
    main.rpc("anvil_setCode", OTHER, REFUSING)
    withdraw(net, FRIEND)
    net.move_on(DAY_S + 2 * HOUR_S)
    wait_problem(net, number, WITHHELD)
    point.profile.finality = None
    wait_released(net, FRIEND)
    succeeds_later(net, number)


def test_replaced_delay_frees_no_withdrawal(context: Context) -> None:
    """A reorganisation undoes the delay, but the endpoint's latest state stays on the old fork. A
    lost release could still take the nonce, so withdrawals must wait."""
    net = start(context)
    node, main = net.nodes[0], net.chains[0]
    restore(net)
    point, = behind(net, "plain")
    point.profile.finality = NEVER_FINAL
    before = main.block()
    number, = passed(net, pay(main, OTHER, COIN))
    wait_delayed(net, number)
    old_fork = {data: main.rpc("eth_call", {"to": main.gateway, "data": data}, "latest")
                for data in (main.cast("calldata", *call) for call in (
                    ("standing()",), ("waits(uint64)", "0"), ("queued(uint64)", "0")))}

    def stale(params: Any, _head: object) -> object:
        return old_fork.get(params[0].get("data")) if params[1] == "latest" else None

    def refuse(_params: Any, _head: object) -> None:
        raise Refusal("own", -32000, "txpool is full")
    point.own_eth_call, point.own_eth_sendRawTransaction = stale, refuse
    main.replace_blocks_after(before)
    point.profile.finality = None
    withdraw(net, FRIEND)
    net.move_on(2 * HOUR_S)
    until = time.monotonic() + 3 * FAULT_S
    wait_final(net, "the fault has lasted", lambda: time.monotonic() > until)
    expect("chain batches", len(node.rpc("execution.list")["executions"]), 1)
    use(node, main.url)
    wait_released(net, FRIEND)


def test_reverted_upgrade_is_noticed(context: Context) -> None:
    """A running node does not send a failing payment to a gateway that has lost version 4."""
    net = start(context)
    revert_to_version_3(net)
    succeeds_later(net, failing_payment(net, WITHHELD))


def test_failure_waits_for_the_finality_of_a_gateway_call(context: Context) -> None:
    """The call could be the upgrade, without which the failure would be final."""
    net = start(context)
    main, = net.chains
    point, = behind(net, "plain")
    call, = passed(net, ("constitutional", "Limit", [
        f"call {main.id} {main.gateway} setLimit(address,uint112) {COIN_ASSET} 100"]))
    wait_delayed(net, call)
    point.profile.finality = NEVER_FINAL
    later(main, DAY_S)
    wait_batch(net, call, "is executed", lambda row: (row["relay"] or {}).get("state") == "done")
    number = failing_payment(net, WITHHELD)
    point.profile.finality = None
    wait_problem(net, number, SET_ASIDE)


@pytest.mark.parametrize("is_old", [False, True])
def test_closing_cancels_an_unsendable_batch(context: Context, is_old: bool) -> None:
    """It would stay executable after it is abandoned on day 4. An older one is cancelled during
    the timelock, because closing abandons it immediately."""
    net = start(context, f"execution.window_ms={2 * DAY_S * 1000}",
                f"constitutional.timelock_ms={DAY_S * 1000 if is_old else 1000}")
    main, = net.chains
    point, = behind(net, "plain")
    number, = passed(net, pay(main, FRIEND, COIN))
    wait_delayed(net, number)

    def refuse(params: Any, _head: object) -> None:
        if FRIEND[2:] in params[0]:
            raise Refusal("own", -32000, "tx fee (1.64 ether) exceeds the configured cap (1.00 ether)")
    point.own_eth_sendRawTransaction = refuse
    net.move_on(5 * DAY_S if is_old else DAY_S)
    wait_until("the transaction is refused", 30, lambda: point.refused["own"])
    close, = passed(net, ("constitutional", "Close", [f"close-chain {main.id}"]))
    if not is_old:
        wait_outcome(net, close)
        net.move_on(2 * DAY_S + HOUR_S)
    wait_until("the gateway has no delayed batch", 60,
               lambda: int(main.call(main.gateway, "queued(uint64)(bytes32)", "0"), 16) == 0)
    wait_outcome(net, number, "expired")
    expect("the outcome", execution(net, number)["state"], "cancelled")
