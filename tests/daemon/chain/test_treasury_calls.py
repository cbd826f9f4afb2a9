"""Calls by a Safe, and the move from released contracts that lack them. Skipped without anvil."""

import json
import pathlib
import re

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import open_chains, verified_network, wait_outcome, wait_status
from lib.context import Context
from lib.daemon_log import expect_logged
from lib.decisions import FRIEND, OTHER, decide, passed
from lib.evm import COIN, IMPLEMENTATION
from lib.gateway_calls import later, send_as
from lib.network import refuses, wait_until
from lib.relaying import wait_delayed
from lib.output import printed
from lib.released_contracts import redeploy
from lib.safe import create_safe

pytestmark = pytest.mark.idle

WRAPPER = "0x" + "77" * 20
# A call with a value sets the caller's balance. Any other call acts as balanceOf(address).
WRAPPER_CODE = "0x34600e57600435545f5260205ff35b34335500"
PAYEES = [f"0x{0x10000 + i:040x}" for i in range(50)]
DELAY_S = 3600


class Dao:
    """A network of one validator, and a funded Safe."""

    def __init__(self, context: Context) -> None:
        self.net, self.node, self.chain = verified_network(context)
        self.safe = create_safe(self.chain, OTHER)
        self.chain.rpc("anvil_setCode", WRAPPER, WRAPPER_CODE)

    def as_safe(self, *call: str) -> None:
        """Change a setting of the Safe, and restore the balance that `send_as` overwrites."""
        send_as(self.chain, self.safe, self.safe, self.chain.cast("calldata", *call))
        self.chain.rpc("anvil_setBalance", self.safe, hex(10 * COIN))

    def close(self) -> None:
        decide(self.net, [("constitutional", "Close", [f"close-chain {self.chain.id}"])])
        wait_status(self.node, "the chain is closed", lambda row: row.get("closed"))

    def deploy(self, released: bool) -> str:
        """Open the chain with contracts for the Safe, and return the treasury."""
        config = pathlib.Path(self.node.folder, "config.yaml")
        config.write_text(re.sub(r"(?m)^main_chain:\n( .*\n)*", "", config.read_text()))
        without_chain = config.read_text()
        common = ["--endpoint", self.chain.url, "--config", str(config)]
        gateway = self.node.cli(
            "chain", "deploy", "--payer", "faucet", "--token", self.chain.token, "--safe",
            self.safe, "--delay", f"{DELAY_S}s", "--limit", "coin=5coins", "--limit", "stake=0",
            *common, expect=0).data["contracts"]["gateway"]
        if released:
            gateway = redeploy(self.chain, gateway, "f7d55c8")
            config.write_text(without_chain)
        self.node.cli("chain", "adopt", "--gateway", gateway, *common, expect=0)
        treasury = str(self.chain.call(gateway, "treasury()(address)"))
        self.as_safe("enableModule(address)", treasury)
        self.node.stop()
        self.node.start()
        open_chains(self.net)
        return treasury

    def deploy_with_calls(self) -> None:
        self.deploy(released=False)
        wait_status(self.node, "calls are attested", lambda row: row.get("treasury_calls"), treasury=True)

    def call(self, target: str, *call: str, value: int = 0) -> str:
        return (f"treasury-call {self.chain.id} {target} {self.chain.cast('calldata', *call)} "
                f"value={value} gas=300000 code={self.chain.code_hash(target)[2:]}")

    def check_refusal(self, action: str, reason: str) -> None:
        refuses(self.node.cli, [(["proposal", "submit", "--as", "henry_dao", "--type", "treasury",
                                  "--title", "Call", "--action", action], 1, reason)])

    def decide_with_delay(self, kind: str, actions: list[str]) -> None:
        number, = passed(self.net, (kind, "Calls", actions))
        wait_delayed(self.net, number)
        later(self.chain, DELAY_S)
        wait_outcome(self.net, number)


@pytest.mark.critical
def test_safe_makes_calls_after_leaving_released_contracts(context: Context) -> None:
    """Released contracts pay a list of 50, and a treasury call is refused before any vote. With
    new contracts, the same Safe makes the calls after the delay, and owns the result."""
    dao = Dao(context)
    chain, node = dao.chain, dao.node
    payments = [f"transfer {chain.id} coin {payee} 7" for payee in PAYEES]
    wrap = dao.call(WRAPPER, "deposit()", value=3 * COIN)
    dao.close()
    old = dao.deploy(released=True)
    decide(dao.net, [("treasury", "Payroll", payments)])
    dao.check_refusal(wrap, "must be replaced")
    # Without gas, the refusal comes from action.simulate. With returns=, it comes from the ledger.
    dao.check_refusal(f"treasury-call {chain.id} {WRAPPER} deposit()", "must be replaced")
    dao.check_refusal(f"{wrap} returns=any", "must be replaced")
    expect_in("needs new contracts", json.dumps(node.cli("chain", "doctor").data))

    dao.close()
    dao.as_safe("disableModule(address,address)", f"0x{1:040x}", old)
    dao.deploy_with_calls()
    assert node.rpc("chain.status")[0]["treasury_calls"]
    header = printed(node, "tsv", "chain", "status").splitlines()[0]
    assert header.endswith("\ttreasury_calls"), "it shifts no other column"
    approve = dao.call(chain.token, "approve(address,uint256)", FRIEND, "5")
    dao.decide_with_delay("treasury", ["text Invest", wrap, approve, *payments])
    expect("wrapped", chain.call(WRAPPER, "balanceOf(address)(uint256)", dao.safe), 3 * COIN)
    expect("approved",
           chain.call(chain.token, "allowance(address,address)(uint256)", dao.safe, FRIEND), 5)
    expect("paid", {chain.balance(payee) for payee in PAYEES}, {14})
    expect("the listed value", [int(row["amount"]) for row in node.rpc("treasury.get")["payments"]
                                if row["to"] == WRAPPER], [3 * COIN])

    add_owner = dao.call(dao.safe, "addOwnerWithThreshold(address,uint256)", FRIEND, "1")
    dao.check_refusal(add_owner, "constitutional")
    dao.decide_with_delay("constitutional", [add_owner, payments[0]])
    expect("the new owner", chain.call(dao.safe, "isOwner(address)(uint256)", FRIEND), 1)


def test_calls_are_checked_during_and_after_the_delay(context: Context) -> None:
    """A call is cancelled if its proxy changes during the delay. A payment is verified by its events
    if a call changes the payee's balance too."""
    dao = Dao(context)
    chain, node = dao.chain, dao.node
    dao.close()
    dao.deploy_with_calls()
    wrap = dao.call(WRAPPER, "deposit()", value=COIN)
    chain.rpc("anvil_setStorageAt", WRAPPER, IMPLEMENTATION, "0x" + FRIEND[2:].zfill(64))
    number, = passed(dao.net, ("treasury", "Proxy", [wrap]))
    wait_delayed(dao.net, number)
    chain.rpc("anvil_setStorageAt", WRAPPER, IMPLEMENTATION, "0x" + OTHER[2:].zfill(64))
    wait_outcome(dao.net, number, "expired")
    expect_logged(node.log, f"proxy {WRAPPER} has implementation")

    dao.decide_with_delay("treasury", [f"transfer {chain.id} coin {WRAPPER} {2 * COIN}", wrap])
    wait_until("the effects are checked", 60, lambda: f"coins of {WRAPPER}: " in node.log())
    expect_logged(node.log, f"coins of {WRAPPER}: +3, according to events")
    expect("coins", chain.balance(WRAPPER), 3 * COIN)
