"""The order and the retries of a Safe's decisions across `chain upgrade`. Skipped without anvil."""

import json

import pytest

from lib.assertions import expect
from lib.chain_network import DAY_S, verified_network, wait_outcome, wait_status
from lib.context import SOURCE, Context
from lib.decisions import OTHER, passed
from lib.evm import COIN
from lib.gateway_calls import later
from lib.network import NEVER_A_HALT_MS
from lib.relaying import nobody_signed_another, wait_delayed, wait_problem
from lib.released_contracts import create, move_to_released
from lib.safe import create_safe, execute_as_safe

pytestmark = [pytest.mark.idle, pytest.mark.slow]

HOUR_S = 3600
DELAY_S = 3 * DAY_S
FUNDS = 100 * COIN


class Dao:
    """A network whose Safe is attached with the contracts of release 0.4.0."""

    def __init__(self, context: Context, validators: int, protocol: int) -> None:
        self.net, self.node, self.chain = verified_network(
            context, f"protocol={protocol}", f"halt.min_ms={NEVER_A_HALT_MS}",
            validators=validators, stagger_ms=200)
        owner = self.node.cli("key", "show", "faucet", expect=0).data["address"]
        self.safe = create_safe(self.chain, owner)
        move_to_released(self.net, "--safe", self.safe, "--delay", f"{DELAY_S}s", "--retry", "1h",
                         "--limit", "coin=5coins", "--limit", "stake=0", release="3c6a407")
        execute_as_safe(self.chain, self.safe, owner, self.safe,
                        self.chain.cast("calldata", "enableModule(address)", self.chain.treasury))
        self.set_funds(FUNDS)
        wait_status(self.node, "calls are attested", lambda row: row.get("treasury_calls"),
                    treasury=True)
        self.payees = (f"0x{number:040x}" for number in range(0x10000, 0x10100))

    def set_funds(self, wei: int) -> None:
        self.chain.rpc("anvil_setBalance", self.safe, hex(wei))

    def version(self) -> int:
        return int(self.chain.call(self.chain.gateway, "version()(uint64)"))

    def new_token(self) -> str:
        fixtures = json.loads((SOURCE / "contracts/fixtures.json").read_text())
        return create(self.chain, fixtures["WrappedCoin"])

    def decide(self, kind: str, rest: str) -> int:
        return int(passed(self.net, ("treasury", "Decision", [f"{kind} {self.chain.id} {rest}"]))[0])

    def outlast_retry_period(self, number: int) -> None:
        wait_problem(self.net, number, "or longer")
        later(self.chain, 2 * HOUR_S)
        wait_problem(self.net, number, "set aside" if self.version() > 3 else "unless it blocks")


def revoke_allowance(dao: Dao) -> None:
    """Six decisions about one allowance become due while all nodes are off."""
    token, amounts = dao.new_token(), [5, 4, 3, 2, 1, 0]
    numbers = [dao.decide("treasury-call", f"{token} approve(address,uint256) {OTHER} {amount}")
               for amount in amounts]
    wait_delayed(dao.net, numbers[-1])
    for node in dao.net.nodes:
        node.stop()
    later(dao.chain, DELAY_S + 600)
    for node in dao.net.nodes:
        node.start(ready=False)
    for node in dao.net.nodes:
        node.wait_ready()
    for number in numbers:
        wait_outcome(dao.net, number)
    logs = dao.chain.rpc("eth_getLogs", {"address": token, "fromBlock": "0x0"})
    expect("the approvals", [int(log["data"], 16) for log in logs], amounts)


def refill_late(dao: Dao) -> None:
    """The Safe is short for two hours."""
    payee = next(dao.payees)
    dao.set_funds(COIN - 1)
    number = dao.decide("transfer", f"coin {payee} {COIN}")
    dao.outlast_retry_period(number)
    dao.set_funds(FUNDS)
    wait_outcome(dao.net, number)
    expect("the payment", dao.chain.balance(payee), COIN)


def wrap_and_pay(dao: Dao) -> None:
    """A delayed decision funds two payments."""
    token, payee = dao.new_token(), next(dao.payees)
    wrap = dao.decide("treasury-call", f"{token} deposit() value=30e18")
    payments = [dao.decide("transfer", f"{token} {payee} {amount}e18") for amount in (20, 7)]
    dao.outlast_retry_period(payments[0])
    if dao.version() > 3:
        dao.outlast_retry_period(payments[1])
    later(dao.chain, DELAY_S)
    wait_outcome(dao.net, wrap)
    if dao.version() == 3:  # It starts a delay only when the payment would succeed.
        wait_delayed(dao.net, payments[1])
        later(dao.chain, DELAY_S)
    for number in payments:
        wait_outcome(dao.net, number)
    expect("the payments", dao.chain.call(token, "balanceOf(address)(uint256)", payee), 27 * COIN)


def upgrade_with_batches_in_flight(dao: Dao) -> None:
    """A delayed payment and a queued payment fail during the upgrade, and are made afterwards."""
    payee = next(dao.payees)
    actions = dao.node.cli("chain", "upgrade", "--payer", "faucet", expect=0).data["actions"]
    upgrade, = passed(dao.net, ("constitutional", "Upgrade", actions))
    delayed = dao.decide("transfer", f"coin {payee} {10 * COIN}")
    wait_delayed(dao.net, delayed)
    dao.set_funds(0)
    queued = dao.decide("transfer", f"coin {payee} {COIN}")
    dao.outlast_retry_period(queued)
    later(dao.chain, DELAY_S)
    wait_outcome(dao.net, upgrade)
    for number in (delayed, queued):
        wait_problem(dao.net, number, "set aside")
    dao.set_funds(FUNDS)
    for number in (delayed, queued):
        wait_outcome(dao.net, number)
    expect("the payments", dao.chain.balance(payee), 11 * COIN)


@pytest.mark.parametrize(("validators", "protocol"), [(1, 11), (4, 12)])
def test_safe_before_and_after_upgrade(context: Context, validators: int, protocol: int) -> None:
    """Each decision executes once and in order with both gateway versions."""
    dao = Dao(context, validators, protocol)
    for version in (3, 4):
        expect("the gateway's version", dao.version(), version)
        advice = [row["ok"] for row in dao.node.cli("chain", "doctor").data if row["name"] == "upgrade"]
        expect("the advice to upgrade", advice, [True] if version == 3 else [])
        for sequence in (revoke_allowance, refill_late, wrap_and_pay):
            sequence(dao)
        if version == 3:
            upgrade_with_batches_in_flight(dao)
    nobody_signed_another(dao.net)
