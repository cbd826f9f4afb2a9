"""A network with a Safe under the Amsterdam rules (EIP-8037, EIP-7708), within geth's default
limits. Skipped without Node.js 20, cast and the packages of scripts/ethereumjs."""

import contextlib
import json
import pathlib
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest

from lib.amsterdam import AmsterdamChain, amsterdam_chain
from lib.anvil import ACCOUNTS
from lib.assertions import expect, expect_in
from lib.basics import wait_until
from lib.chain_network import network, wait_anchored, wait_outcome, wait_stake, wait_status
from lib.context import SOURCE, Context
from lib.decisions import FRIEND, OTHER, decide, execution, passed
from lib.endpoint import GWEI, EndPoint, Refusal
from lib.evm import COIN
from lib.output import plain
from lib.providers import use
from lib.relaying import make_keys, pay, wait_delayed
from lib.released_contracts import create, creation_code, redeploy
from lib.safe import create_safe, execute_as_safe

pytestmark = [pytest.mark.heavy, pytest.mark.slow, pytest.mark.timeout(1800)]

HOUR_S = 3600
# The limit in real time for a request or a command. It only ends a test that hangs.
EVM_S = 600
# At this price, geth's fee cap leaves a large transaction no room for the base fee to double.
BASE_FEE = 15 * GWEI


class InstantEndPoint(EndPoint):
    """An RPC endpoint whose requests take no time for the node and the commands. EthereumJS needs
    seconds of CPU time for a long list, which exceeds their timeouts on a busy machine."""

    chain_timeout_s = EVM_S

    def __init__(self, chain: AmsterdamChain, **fields: int) -> None:
        self.clock = chain.network.clock
        super().__init__(chain.url, **fields)

    def answer(self, body: bytes) -> Any:
        with self.clock.timers_stopped():
            return super().answer(body)


class Dao:
    """One validator without contracts, and a funded Safe."""

    def __init__(self, chain: AmsterdamChain, point: EndPoint) -> None:
        self.net, self.chain, self.point = chain.network, chain, point
        self.node = node = self.net.nodes[0]
        self.config = pathlib.Path(node.folder, "config.yaml")
        chain.rpc("test_setBaseFee", hex(BASE_FEE))
        keys = make_keys(chain, node)
        chain.fund(self.run(*keys, "key", "show", "payer")["address"])
        self.run(*keys, "key", "link", "node", "--evm", "chain")
        wait_until("the signers are fixed", 60, lambda: node.rpc("chain.members")["fixed"])
        self.safe = create_safe(chain, ACCOUNTS[0])
        chain.fund(self.safe)
        self.deployer = self.new_payer("deployer")
        self.place = ["--endpoint", point.url, "--config", str(self.config)]
        self.deploy = ["chain", "deploy", "--payer", "deployer", "--safe", self.safe, "--delay", "1h",
                       "--limit", "coin=1coins", "--limit", "token=1tokens", "--limit", "stake=0",
                       "--data-dir", self.node.folder,
                       *self.place]

    def run(self, *words: str) -> Any:
        return self.node.cli(*words, expect=0, timeout=EVM_S).data

    def new_payer(self, name: str) -> str:
        address = str(self.run("key", "new", name, "--evm")["address"])
        self.chain.fund(address)
        return address

    def nonce(self, payer: str) -> int:
        return int(self.chain.rpc("eth_getTransactionCount", payer, "latest"), 16)

    def run_interrupted(self, words: list[str], payer: str, transactions: int, calls: int = 0) -> Any:
        """Let each run send only one transaction. Dry runs must price the rest, and send nothing.
        The last run also sends the `calls` that hand over a new token."""
        planned = []
        forward = self.point.own_eth_sendRawTransaction

        def only_one(params: Any, head: object) -> None:
            if len(planned) < transactions and self.nonce(payer) >= len(planned):
                raise Refusal("own", -32000, "interrupted")
            forward(params, head)
        self.point.own_eth_sendRawTransaction = only_one
        for sent in range(transactions):
            plan = self.run(*words, "--dry-run")
            assert "cannot simulate" not in str(plan)
            expect("transactions", self.nonce(payer), sent)
            planned.append(int(plan["gas"]))
            if sent + 1 < transactions:
                expect_in("interrupted", self.node.cli(*words, timeout=EVM_S).out)
        made = self.run(*words)
        del self.point.own_eth_sendRawTransaction
        expect("transactions", self.nonce(payer), transactions + calls)
        print("planned gas:", planned)
        assert planned == sorted(set(planned), reverse=True)
        assert planned[-1] == pytest.approx(int(made["gas"]), rel=0.05)
        return made

    def connect(self, gateway: str) -> None:
        treasury = self.run("chain", "adopt", "--gateway", gateway, *self.place)["contracts"]["treasury"]
        execute_as_safe(self.chain, self.safe, ACCOUNTS[0], self.safe,
                        self.chain.cast("calldata", "enableModule(address)", treasury))
        use(self.node, stagger_ms=2000, resend_ms=2000)
        wait_status(self.node, "the chain is open", lambda row: row["open"] and row["vault"])

    def simulate(self, *actions: str) -> Any:
        return self.run("proposal", "submit", "--as", "henry_dao", "--title", "Trial", "--dry-run",
                        *(word for action in actions for word in ("--action", action)))["simulation"]

    def decide_late(self, kind: str, actions: list[str]) -> int:
        """Pass a delayed decision. The relayer is offline until the retry period has ended too."""
        number: int = passed(self.net, (kind, "Late", actions))[0]
        wait_delayed(self.net, number)
        self.node.stop()
        self.net.move_on(3 * HOUR_S)
        self.node.start()
        wait_outcome(self.net, number, seconds=180)
        return number

    def pay_new_accounts(self) -> None:
        """Each new account costs about as much as the signed gas of its payment."""
        payees = [f"0x{0x10000 + i:040x}" for i in range(64)]
        actions = [f"transfer {self.chain.id} coin {payee} {COIN}" for payee in payees]
        expect("simulated payments", [row["ok"] for row in self.simulate(*actions)["calls"]], [True] * 64)
        number = self.decide_late("treasury", actions)
        expect("payments", [self.chain.balance(payee) for payee in payees], [COIN] * 64)
        sent = self.chain.rpc("eth_getTransactionByHash", execution(self.net, number)["settled"]["tx"])
        print("gas of the list:", int(sent["gasUsed"], 16), "of", int(sent["gas"], 16))
        assert int(sent["gas"], 16) > 2 ** 24


@contextlib.contextmanager
def start(context: Context) -> Iterator[Dao]:
    net = network(context, chains=0, validators=1)
    # The test's waits must not count the time for which the node's timers are stopped.
    with amsterdam_chain(net) as chain, InstantEndPoint(chain, fee_cap=COIN) as point, \
            mock.patch("time.monotonic", net.clock.monotonic):
        yield Dao(chain, point)
        assert point.refused["fee_cap"]
        net.nodes[0].stop()


def test_amsterdam_deployment(context: Context) -> None:
    """An interrupted deployment completes, and its vault accepts a deposit."""
    with start(context) as dao:
        dao.connect(dao.run_interrupted(dao.deploy, dao.deployer, 4, 3)["contracts"]["gateway"])
        dao.run("key", "new", "saver")
        token = dao.node.rpc("chain.status")[0]["contracts"]["token"]
        execute_as_safe(dao.chain, dao.safe, ACCOUNTS[0], token,
                        dao.chain.cast("calldata", "transfer(address,uint256)", dao.deployer, 50 * COIN))
        dao.run("--yes", "stake", "deposit", "saver", "50", "--from", "deployer")
        wait_stake(dao.node, "saver", 50)


def test_amsterdam_payments(context: Context) -> None:
    """A Safe pays coins and an existing token, makes a call, and pays the longest list."""
    with start(context) as dao:
        chain = dao.chain
        chain.token = create(chain, creation_code("GovernanceToken"), dao.safe, hex(9 * COIN))
        deploy = [*dao.deploy, "--token", chain.token]
        expect_in("simulated successfully", plain(dao.net, *(
            word for word in deploy if word not in ("--data-dir", dao.node.folder)), "--dry-run"))
        dao.connect(dao.run(*deploy)["contracts"]["gateway"])
        number, = decide(dao.net, [("treasury", "Pay", [
            f"transfer {chain.id} {asset} {FRIEND} 7" for asset in ("coin", chain.token)])])
        expect("payments", (chain.balance(FRIEND), chain.tokens(FRIEND)), (7, 7))
        wait_anchored(dao.node, number)

        wrapper = create(chain, json.loads((SOURCE / "contracts/fixtures.json").read_text())["WrappedCoin"])
        wrap = f"treasury-call {chain.id} {wrapper} deposit() value=3coins"
        expect("traced", dao.simulate(wrap)["traced"], "complete")
        dao.simulate(f"call {chain.id} {wrapper} decimals()")  # It costs less than 21,000 gas.
        # The coins of a `call` pass through the treasury and the gateway.
        dao.decide_late("constitutional", [wrap, wrap.removeprefix("treasury-")])
        expect("wrapped", chain.balance(wrapper), 6 * COIN)
        dao.pay_new_accounts()


def test_amsterdam_upgrade(context: Context) -> None:
    """Released contracts from before the fork pay the longest list, and can be upgraded."""
    with start(context) as dao:
        chain, without_chain = dao.chain, dao.config.read_text()
        chain.rpc("test_setHardfork", "prague")
        gateway = redeploy(chain, dao.run(*dao.deploy)["contracts"]["gateway"])
        dao.config.write_text(without_chain)
        chain.rpc("test_setHardfork", "amsterdam")
        dao.connect(gateway)
        dao.pay_new_accounts()

        upgrade = ["chain", "upgrade", "--payer", "upgrader"]
        made = dao.run_interrupted(upgrade, dao.new_payer("upgrader"), 2)
        dao.decide_late("constitutional", made["actions"])
        assert dao.run(*upgrade)["current"]
        number, = decide(dao.net, [pay(chain, OTHER, 7)])
        expect("the payment", chain.balance(OTHER), 7)
        wait_anchored(dao.node, number)
