"""Interactive founding with a token, and the guide for DAOs on one server. Skipped without anvil."""

import json
import pathlib
import shlex
import time
from typing import Any

import pytest

from lib.anvil import KEYS
from lib.basics import wait_until
from lib.clock import Clock
from lib.community import CHAIN_ID, PARAMS
from lib.context import Context
from lib.daemon import Daemon
from lib.decisions import FRIEND
from lib.evm import COIN
from lib.founders import free_ports
from lib.output import converse
from lib.procedure import Page, Party, Step, row
from lib.safe import execute_as_safe
from lib.token_power import FAUCET, Token, guide_for_daos, token_chain

MICRO, DAY_MS = 10 ** 6, 86400000
USAGE, CHECK_FAILED = 3, 6
# Ethereum finalises a block after two epochs of 32 slots.
SLOTS, SLOT_S = 32, 12


def test_founding_questions(context: Context) -> None:
    """Answers set the rules, invalid answers are repeated, and --yes keeps the defaults."""
    with token_chain(context) as chain:
        token = Token(chain)
        token.mint(FAUCET, 25 * MICRO)
        chain.finalise()

        def found(name: str, answers: list[str], *more: str, code: int = 0) -> tuple[str, Any]:
            path = pathlib.Path(context.folder, name, "genesis.json")
            output = converse(context, [
                "--data-dir", str(path.parent), "init", "--chain-id", "dao", "--token",
                token.address, "--endpoint", chain.url, *more], answers, code)
            return output, path.exists() and json.loads(path.read_text())

        def check(genesis: Any, source: str, wanted: dict[str, int]) -> None:
            assert genesis["token"]["source"] == source
            assert {name: int(genesis["parameters"][name]) for name in wanted} == wanted

        output, genesis = found("chosen", [
            "both", "Balances", "30,000,000", "5", "many", "301,000 test", "0,5", "0.5", "100", "1h",
            "3", "3 days", "31d", "1d", "4d", "0", "no", *[""] * 9])
        for words in ("the supply is only 25,000,000 TEST", "0.01% of the supply, or 2,500 TEST",
                      "300,000 TEST can pass a payment", "add a unit", "a payment takes 5 d"):
            assert words in output
        check(genesis, "balances", {
            "standard.quorum_bp": 120, "constitutional.quorum_bp": 120, "emergency.quorum_bp": 1000,
            "vote.min_stake": MICRO // 2, "proposal.min_stake": 100 * MICRO,
            "standard.delay_ms": DAY_MS // 24, "standard.voting_ms": 3 * DAY_MS,
            "parameter.delay_ms": DAY_MS, "treasury.voting_ms": 4 * DAY_MS,
            "constitutional.voting_ms": 8 * DAY_MS, "crosschain.timelock_ms": 0})

        output, genesis = found("high", ["", "20%", *[""] * 7], "--param", "vote.min_stake=7")
        assert "Smallest voter" not in output
        check(genesis, "erc5805", {"emergency.quorum_bp": 2000, "vote.min_stake": 7})
        check(found("unattended", [], "--yes")[1], "erc5805", {
            "standard.quorum_bp": 400, "vote.min_stake": MICRO, "standard.delay_ms": 3 * DAY_MS})
        assert not found("abandoned", ["", ""], code=USAGE)[1]

    operator = Party(context.build, f"{context.folder}/root/keys", f"{context.folder}/chosen")
    for sites, fails in (("", True), ("a.org, Plain", True), ("plain.org", False)):
        pathlib.Path(operator.node, "config.yaml").write_text(f'grant_sites: "{sites}"\n', "utf-8")
        assert ("✗ phishing" in operator.run("bcai-gov doctor", None)) == fails


class Site:
    """The operator of one server, who follows the guide."""

    def __init__(self, context: Context, chain: Any, clock: Clock) -> None:
        self.context, self.chain, self.clock = context, chain, clock
        self.guide = guide_for_daos(chain, "localhost")
        self.root = Party(context.build, f"{context.folder}/root/keys", f"{context.folder}/site")
        self.root.run(f"echo {KEYS[0]} | bcai-gov key import wallet --evm")

    def daemon(self) -> Daemon:
        return Daemon(self.context, self.root.node, listen=None)

    def settle(self, what: str, test: Any) -> None:
        wait_until(what, 180, lambda: self.chain.rpc("anvil_mine", SLOTS) or test(), 1)

    def set_up(self) -> None:
        with self.guide.section("1. Check the token") as step:
            step.expect_excerpts(step.run(self.root, "power check"))
        step = self.guide.section("2. Set up the server")
        http, peer = map(str, free_ports(2))
        # Steps of the clock are neither a halt nor an outage.
        params = [f"--param={each}" for each in (*PARAMS, "power.hold_max_ms=1000")]
        output = converse(self.context, [
            *shlex.split(step.fill(step.find("setup", step.commands), {}))[1:], "--data-dir",
            self.root.node, "--http-port", http, "--peer-port", peer, *params], [""] * 9, keep_lines=True)
        step.expect_excerpts(output)
        output = " ".join(output.split())
        assert "the support or abstention of 1.0% of the supply" in output.split("Use these")[0]
        assert "turnout" not in output
        assert 'grant_sites: "localhost"' in pathlib.Path(self.root.node, "config.yaml").read_text("utf-8")
        genesis = json.loads(pathlib.Path(self.root.node, "genesis.json").read_text("utf-8"))
        assert int(genesis["parameters"]["trustee.work_per_ms"]) == 16

    def poll(self, node: Daemon) -> None:
        wait_until("the token is read", 60, lambda: node.rpc("power.get")["reading"])
        with self.guide.section("3. Hold the first poll") as step:
            for command in ("power link", "proposal submit", "wait", "vote"):
                step.run(self.root, command)
            step.expect_excerpts(step.run(self.root, "power verify"))

    def deploy(self) -> str:
        with self.guide.section("4. Deploy the contracts") as step:
            trial = step.run(self.root, "chain deploy")
            payer = row(trial, step.quotes("payer"))
            assert "needs ETH" in payer
            self.chain.rpc("anvil_setBalance", payer.split()[0], hex(COIN))
            deployed: str = step.run(self.root, "chain deploy", without="--dry-run")
            step.expect_excerpts(trial, deployed)
            assert " ETH, for " in row(deployed, "paid") and "(Sepolia)" in deployed
            assert "in 0 transactions" in step.run(self.root, "chain deploy", without="--dry-run")
            assert "restart the node" in self.root.run("bcai-gov chain doctor", code=CHECK_FAILED)
            key = pathlib.Path(self.root.node, "keys/chain.key")
            moved = key.rename(key.with_suffix(".away"))
            assert "put that key back" in step.run(self.root, "chain deploy", code=CHECK_FAILED)
            moved.rename(key)
        return deployed

    def enable(self, node: Daemon, deployed: str) -> None:
        self.settle("the chain is open", lambda: any(
            chain["open"] for chain in node.rpc("chain.status")))
        with self.guide.section("5. Enable the module") as step:
            step.expect_excerpts(step.run(self.root, "chain doctor", code=CHECK_FAILED))
        execute_as_safe(self.chain, self.guide.values["SAFE"], FAUCET, row(deployed, "to"),
                        row(deployed, "data"))

    def restore_step(self) -> Step:
        text = Page("../operations/site.md", {}).section("3. Run the restore").text
        return Step(text.replace("vote.example.org", "$DOMAIN").replace("FILE.backup", "$FILE"),
                    self.guide.values)

    def restore(self) -> None:
        secret = ["--passphrase-file", "pass"]
        self.root.run("umask 077; echo a long passphrase > pass; "
                      f"bcai-gov backup create last --with-keys {shlex.join(secret)}")
        self.root = self.root.using(f"{self.context.folder}/restored")
        step = self.restore_step()
        step.expect_excerpts(
            step.run(self.root, "setup $DOMAIN --restore", "--yes", *secret, FILE="last"))

    def pay(self, node: Daemon) -> None:
        def reach(state: str, field: str) -> None:
            self.clock.set(int(node.rpc("proposal.get", proposal=2)[field]) / 1000 - time.time() + 1)
            self.settle(state, lambda: node.rpc("proposal.get", proposal=2)["state"] == state)

        self.settle("the doctor passes", lambda: self.root.run("bcai-gov chain doctor"))
        assert "coin: 2.5 ETH a day" in str(self.root.run("bcai-gov chain policy --limit coin=2.5eth"))
        with self.guide.section("6. Make a first payment") as step:
            step.run(self.root, "treasury")
            step.expect_excerpts(step.run(self.root, "proposal submit", RECIPIENT=FRIEND))
        reach("voting", "voting_start_ms")
        self.root.run("bcai-gov vote 2 for --as member")
        reach("queued", "voting_end_ms")
        reach("executed", "execute_after_ms")


@pytest.mark.slow
def test_guide_for_daos(context: Context) -> None:
    """The first poll opens although no further block is finalised. The Safe is attached, and
    pays after a restore of the server."""
    clock = Clock(context).for_all_processes()
    clock.set(-3 * SLOTS * SLOT_S)
    with token_chain(context, CHAIN_ID, SLOTS) as chain:
        site = Site(context, chain, clock)
        chain.rpc("evm_setIntervalMining", 0)
        for slot in range(-3 * SLOTS, 1):
            clock.set(slot * SLOT_S)
            chain.rpc("evm_mine")
        site.set_up()
        with site.daemon() as node:
            site.poll(node)
            chain.rpc("evm_setIntervalMining", 1)
            deployed = site.deploy()
        with site.daemon() as node:
            site.enable(node, deployed)
        site.restore()
        with site.daemon() as node:
            site.pay(node)
        assert chain.balance(FRIEND) == COIN // 1000


def propose_from_treasury_guide(site: Site, weth: str) -> None:
    """Proposal 1 pays 15 tokens, and proposal 2 wraps 3 ETH."""
    chain, root, token = site.chain, site.root, site.guide.values["TOKEN"]
    pool = chain.transact(FAUCET, data="0x60015ff3")["contractAddress"]
    guide = Page("treasury.md", {**site.guide.values, "WETH": weth, "POOL": pool, "ETH": "ETH"})
    pathlib.Path(root.folder, "batch.json").write_text(json.dumps({
        "chainId": str(chain.id), "transactions": [{"to": token.address, "value": "0", "data": chain.cast(
            "calldata", "transfer(address,uint256)", FRIEND, 15 * MICRO)}]}), "utf-8")
    with guide.section("Import a Transaction Builder file") as step:
        step.expect_excerpts(step.run(root, "proposal submit"))
        step.run(root, "proposal submit", without="--dry-run")
    with guide.section("Write calls by hand") as step:
        step.run(root, "proposal submit")
    with guide.section("Check calls as a voter") as step:
        shown = step.run(root, "proposal show", "2")
        for words in ("stake(amount: 3000000000000000000, vaults: [1, 2]) [named by the proposer], 0 ETH",
                      "would change  the treasury's ETH: 10 -> 7"):
            assert words in shown and words in step.text

    trial = "bcai-gov proposal submit --as member --title Trial --dry-run --action"
    assert f"15000000 base units of {token}" in root.run(
        f"{trial} 'transfer {chain.id} token {FRIEND} 15tokens' --pay-again 1@1").lower()
    assert "has no contract" in root.run(f"{trial} 'treasury-call {chain.id} {FRIEND} f()'", USAGE)
    assert "BCAI" not in root.run("bcai-gov treasury")


def reach_state(site: Site, node: Daemon, field: str, state: str) -> None:
    """Step to a time of proposal 2, and wait until it has the state."""
    site.clock.set(int(node.rpc("proposal.get", proposal=2)[field]) / 1000 - time.time() + 1)
    site.settle(state, lambda: node.rpc("proposal.get", proposal=2)["state"] == state)


def execute_after_delay(site: Site, node: Daemon) -> None:
    def is_alerted() -> bool:
        return "ExecutionDelayed" in site.root.run("bcai-gov monitor alerts", None)

    reach_state(site, node, "voting_end_ms", "queued")
    reach_state(site, node, "execute_after_ms", "queued")
    site.settle("the guards are alerted", is_alerted)
    until_ms = wait_until("the delay is known", 60, lambda: node.rpc(
        "execution.show", proposal=2)["relay"]["held_until_ms"])
    site.clock.set(int(until_ms) / 1000 - time.time() + 1)
    site.settle("executed", lambda: node.rpc("proposal.get", proposal=2)["state"] == "executed")
    site.settle("the alert ends", lambda: not is_alerted())


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_treasury_guide(context: Context) -> None:
    """The guide's proposals are executed once, even after a restore from an earlier backup."""
    clock = Clock(context).for_all_processes()
    with token_chain(context, CHAIN_ID) as chain:
        site = Site(context, chain, clock)
        safe, token, weth = site.guide.values["SAFE"], site.guide.values["TOKEN"], chain.create("WrappedCoin")
        chain.rpc("anvil_setBalance", safe, hex(10 * COIN))
        chain.finalise()
        site.set_up()
        token.mint(safe, 100)
        with site.daemon() as node:
            wait_until("the token is read", 60, lambda: node.rpc("power.get")["reading"])
            assert "1.0% of the supply can pass" in site.root.run(
                f"bcai-gov chain deploy --endpoint {chain.url} --safe {safe} --no-safeguards --dry-run")
            deployed = site.deploy()
            assert "WARNING" not in deployed
        with site.daemon() as node:
            site.enable(node, deployed)
            site.root.run("bcai-gov power link member --evm wallet")
            site.settle("the treasury can make calls", lambda: site.root.run(
                "bcai-gov proposal submit --as member --title Trial --dry-run "
                f"--action 'treasury-call {chain.id} {weth} deposit()'"))
            propose_from_treasury_guide(site, weth)
            reach_state(site, node, "voting_start_ms", "voting")
            site.root.run("bcai-gov vote 1 for --as member && bcai-gov vote 2 for --as member && "
                          "umask 077 && echo a long passphrase > pass && "
                          "bcai-gov backup create old --with-keys --passphrase-file pass")
            execute_after_delay(site, node)
        site.root = site.root.using(f"{context.folder}/restored")
        site.restore_step().run(site.root, "setup $DOMAIN --restore", "--yes",
                                "--passphrase-file", "pass", FILE="old")
        with site.daemon() as node:
            site.settle("the lost nonces are known", lambda: node.rpc("execution.list")["executions"])
            reach_state(site, node, "voting_end_ms", "queued")
            reach_state(site, node, "execute_after_ms", "expired")
            assert "before a restore" in site.root.run("bcai-gov proposal show 1")
            site.root.run("bcai-gov tally 1 --save-record record.json")
        assert token.balance(FRIEND) == 15
        assert chain.call(weth, "balanceOf(address)(uint256)", safe) == 3 * COIN
