"""A network of separate operators that connects to a chain as doc/guide/main-chain.md describes.

It keeps the default voting periods and delays. The nodes, the commands and the chain share one
clock, which the test moves."""

import copy
import os
import re
import time

from lib import evm, invariants
from lib.anvil import KEYS, Anvil
from lib.assertions import expect
from lib.basics import wait_until
from lib.chain_network import DAY_S, SharedClock
from lib.decisions import confirming_repeats
from lib.evm import COIN
from lib.founders import Founders
from lib.network import NEVER_A_HALT_MS
from lib.procedure import Page, Party, row
from lib.providers import configure
from lib.relaying import status

# `chain deploy` does not treat this chain as a local test chain.
CHAIN_ID = 11155111
STAKE = 100000
SUPPLY = 10 ** 9
HELD_WORD = 4  # The number of delayed chain batches, in the result of `standing()`.
PARAMS = [f"halt.min_ms={NEVER_A_HALT_MS}", "consensus.heartbeat_ms=500", "checkpoint.ms=500",
          "anchor.checkpoints=10000"]
ADDRESS = re.compile(r"0x[0-9a-fA-F]{40}\b")


def proposal_number(output):
    return int(re.search(r"proposal #(\d+) +id", output)[1])


def printed_proposal(output):
    """The command that submits the proposal which a command has prepared."""
    return re.search(r"^bcai-gov proposal submit .*", output, re.M)[0]


class Community(Founders):
    """The operators, guards and recovery set of one network, and its only voter. A successor
    shares the chain and the clock of its `predecessor`."""

    def __init__(self, context, count, stake=STAKE, predecessor=None):
        evm.find_program("cast")
        own = copy.copy(context)
        own.folder = os.path.join(context.folder, "successor" if predecessor else "first")
        os.mkdir(own.folder)
        super().__init__(own, count, voters=[("anna", stake, 0)])
        self.time = predecessor or self
        if predecessor:
            self.chain, self.keys = predecessor.chain, predecessor.keys
        else:
            self.clock = SharedClock(context)
            self.anvil = Anvil(self.folder, block_s=0.25, chain=CHAIN_ID)
            self.chain = evm.Chain(self, {
                "name": "anvil", "chain_id": CHAIN_ID, "endpoint": self.anvil.url,
                "pid": self.anvil.process.pid, "contracts": {}})
            self.chains = [self.chain]
            self.cli("key", "import", "faucet", "--evm", stdin=KEYS[0], expect=0)
        self.values = {"URL": self.chain.url, "CHAIN": CHAIN_ID}
        self.guide = Page("main-chain.md", self.values)
        self.safeguards = Page("safeguards.md", self.values)
        self.operators = [Party(self.build, os.path.join(folder, "keys"), folder)
                          for folder in self.folders]
        self.members = Party(self.build, self.keys, self.folders[0])
        self.voter = "anna"
        self.groups = {}

    def make_genesis(self, path, params=()):
        if self.predecessor_backup:
            return super().make_genesis(path)
        words = [word for param in (*PARAMS, *params) for word in ("--param", param)]
        return self.cli("genesis", "make", self.entries, "--accounts", self.accounts,
                        "--preset", "tokens", "--file", path, *words, expect=0).data

    # --- Time

    def now(self):
        return time.time() + self.time.ahead

    def later(self, seconds):
        """Move the clock, and wait until the chain and every node have a block of that time."""
        self.time.move_on(max(seconds, 0))
        now = int(self.now())
        wait_until("the chain has the new time", 60, lambda: int(self.chain.rpc(
            "eth_getBlockByNumber", "latest", False)["timestamp"], 16) >= now - 1, 0.1)
        for node in self.alive:
            invariants.wait_block_after(node, now)

    def wait_long(self, what, test, step_s):
        """Wait for something that takes hours or days: move the clock after every few blocks."""
        node = self.nodes[0]
        for _ in range(12):
            height = node.height()
            wait_until("the network makes blocks", 60,
                       lambda height=height: test() or node.height() > height + 12, 0.2)
            if test():
                return
            self.later(step_s)
        expect(what, test(), True)

    def wait_status(self, what, test):
        for node in self.alive:
            wait_until(f"{node.name}: {what}", 90, lambda node=node: test(status(node)), 0.2)

    def wait_output(self, step, party, command, test):
        """Run a step's command until its output passes `test`, and return that output."""
        def accepted():
            output = step.run(party, command, code=None)
            expect(f"{command} printed\n{output}\nAccepted", bool(test(output)), True)
            return output
        return wait_until(f"the output of {command}", 90, accepted, 1)

    # --- Proposals

    def approve(self, number):
        """Vote for a proposal, and move the clock to the end of its timelock."""
        node = self.nodes[0]
        proposal = node.rpc("proposal.get", proposal=number)
        self.later(int(proposal["voting_start_ms"]) / 1000 - self.now())
        self.wait_state(number, "voting")
        node.cli("vote", str(number), "for", "--as", self.voter, expect=0)
        # The ballot may have ended the vote.
        proposal = node.rpc("proposal.get", proposal=number)
        self.later(int(proposal["voting_end_ms"]) / 1000 - self.now() + 1)
        self.wait_state(number, "queued")
        self.later(2 * DAY_S + 1)  # the timelock of the preset
        return number

    def approve_printed(self, output):
        return self.approve(proposal_number(
            self.members.run(f"{printed_proposal(output)} --as {self.voter}")))

    def decide(self, kind, *actions):
        return self.approve(confirming_repeats(
            self.nodes[0], "proposal", "submit", "--as", self.voter, "--type", kind, "--title", "A decision",
            *(word for action in actions for word in ("--action", action)))["proposal"])

    def wait_executed(self, number):
        self.wait_state(number, "executed", seconds=90)

    def outwait_delay(self):
        """Wait until the gateway delays a chain batch, and move the clock past that delay."""
        # Ask the gateway, because a node may still report an earlier delay.
        standing = {"to": self.chain.gateway, "data": self.chain.selector("standing()")}
        wait_until("a chain batch is delayed", 90, lambda: int(self.chain.rpc(
            "eth_call", standing, "latest")[2:][64 * HELD_WORD:][:64], 16), 0.2)
        self.wait_status("the delay is reported", lambda chain: int(chain.get("held") or 0))
        self.later(2 * DAY_S + 1)

    def pay(self, recipient, wei):
        """Make a payment within the limit, and check that it arrives."""
        had = self.chain.balance(recipient)
        self.wait_executed(self.decide("treasury", f"transfer {CHAIN_ID} coin {recipient} {wei}"))
        expect("the payment", self.chain.balance(recipient) - had, wei)

    # --- The steps of "Connect an existing network"

    def fund(self, output, wei=COIN // 2):
        """Give coins to the address that `key new` has printed, and return the address."""
        address = ADDRESS.search(output)[0]
        self.chain.rpc("anvil_setBalance", address, hex(wei))
        return address

    def create_keys(self):
        with self.guide.section("1. Create the EVM keys") as step:
            addresses = []
            for operator in self.operators:
                output = step.run(operator, "chain prepare")
                addresses += ADDRESS.findall(row(output, "signer"))
                self.fund(row(output, "payer"))
            for operator in self.operators:
                self.wait_output(step, operator, "chain signers", lambda output: sorted(
                    re.findall(rf"(0x\w+) .* {step.quotes('yes')}$", output, re.M)
                ) == sorted(addresses))

    def choose_safeguards(self):
        with self.guide.section("2. Choose the safeguards") as step:
            for group in ("GUARD", "RECOVERY"):
                self.groups[group] = []
                for number in (1, 2, 3):
                    party = Party(self.build, os.path.join(self.folder, f"{group}{number}", "keys"))
                    self.values[f"{group}{number}"] = self.fund(step.run(party, "key new"))
                    self.groups[group].append(party)
        self.values["KEY"] = "safeguard"

    def quorum(self, group):
        """Enough members of a group, each of whom uses another operator's node."""
        return [party.using(self.folders[-1 - i % len(self.folders)])
                for i, party in enumerate(self.groups[group][1:])]

    def take_contracts(self, output):
        for name in ("gateway", "treasury", "vault", "token"):
            setattr(self.chain, name, row(output, name))
            self.values[name.upper()] = row(output, name)

    def deploy(self, *more, without=None):
        """Returns the output of the real run. `without` is the last option of the page's command."""
        deployer = self.operators[0]
        with self.guide.section("3. Deploy the contracts") as step:
            if "DEPLOYER" in self.values:
                step.skip("key new")
            else:
                self.values["DEPLOYER"] = self.fund(step.run(deployer, "key new"))
            step.run(deployer, "chain deploy", *more, without=without)
            output = step.run(deployer, "chain deploy", *more,
                              without=f"{without} --dry-run" if without else "--dry-run")
        self.take_contracts(output)
        return output

    def restart(self):
        for node in self.nodes:
            node.stop()
            configure(node, stagger_ms=300)  # The default polls a real chain's endpoint sparingly.
            node.start()

    def adopt(self):
        """Returns the outputs of the other operators."""
        with self.guide.section("4. Verify the contracts and restart the validators") as step:
            outputs = [step.run(operator, "chain adopt") for operator in self.operators[1:]]
            expect("warnings", [text for text in outputs if step.quotes("WARNING") in text], [])
            if not outputs:
                step.skip("chain adopt")
            self.restart()
            self.wait_status("the chain is open", lambda chain: chain["open"] and chain["vault"])
            step.expect_printed("(the main chain), open",
                                step.run(self.operators[-1], "chain status"))
        return outputs

    def back_stake(self):
        with self.guide.section("Back the genesis stake") as step:
            deployer = self.operators[0]
            step.run(deployer, "stake deposit",
                     UNBACKED=unbacked(step, step.run(deployer, "chain status")))
            self.wait_backed()

    def wait_backed(self):
        self.wait_status("the stake is backed", lambda chain: (
            "unbacked" not in chain and chain["vault"] and chain["vault"]["equal"]))

    def check_tokens(self):
        """The new token backs the stake, and the rest is in the treasury. Returns the output of
        `chain doctor`."""
        self.wait_backed()
        expect("the deployer's tokens", self.chain.tokens(self.values["DEPLOYER"]), 0)
        with self.guide.section("5. Fund the treasury") as step:
            self.wait_output(step, self.operators[-1], "treasury",
                             lambda output: f"{SUPPLY - STAKE:,}" in output)
            return step.run(self.operators[-1], "chain doctor")

    def fund_treasury(self):
        self.chain.send(self.chain.treasury, "--value", 1000 * COIN)


class SmallNetwork(Community):
    """A network that was founded without a preset."""

    def make_genesis(self, path, params=()):
        words = [word for param in (*PARAMS, *params) for word in ("--param", param)]
        return self.cli("genesis", "make", self.entries, "--accounts", self.accounts, "--file", path,
                        *words, expect=0).data


def unbacked(step, output):
    """The tokens in the row `unbacked` of `chain status`."""
    return row(output, step.quotes("unbacked")).split()[0].replace(",", "")


def connected(context, count):
    """A network that has followed the guide. Its treasury has 1,000 coins."""
    net = Community(context, count)
    net.found()
    net.create_keys()
    net.choose_safeguards()
    net.deploy()
    net.adopt()
    net.check_tokens()
    net.fund_treasury()
    return net
