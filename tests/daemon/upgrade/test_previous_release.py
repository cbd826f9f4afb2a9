"""Networks in which some validators run the previous release, and the others run this build.

With two of each, every quorum includes both releases, so each certified checkpoint proves that
they computed the same state root."""

import collections
import contextlib
import itertools
import json
import os
import pathlib
import random
import re
import time

import pytest

from lib import chain_network, decisions, elections, invariants, release, wallet
from lib.assertions import expect
from lib.context import Context
from lib.evm import COIN
from lib.founders import Founders
from lib.inputs import save
from lib.load import Load
from lib.network import STOP_S, CommandLine, Network, Node, Rpc, RpcError, wait_until
from lib.remote import Member
from lib.shaped_network import Member as FastKey
from lib.upgrade import nobody_is_accused, replace_program

# The first run builds the old programs.
pytestmark = [pytest.mark.slow, pytest.mark.idle, pytest.mark.timeout(1200)]

VOTERS = decisions.VOTERS[:4]
PARAMS = [*chain_network.PARAMS, "standard.privacy=7", "standard.delay_ms=0",
          f"standard.voting_ms={chain_network.VOTING_S * 1000}"]

SENDERS = [f"voter{i}" for i in range(320)]
CLIENTS = 32
RATE = 80  # transactions per second, at most
BALLOTS_PER_SENDER = 16  # the limit of changes
STEP_BALLOTS = 100  # while a node is stopped, and again after its start


def previous_network(context, **options):
    net = Network(release.programs(context, release.PREVIOUS), os.path.join(context.folder, "net"),
                  clock=chain_network.SharedClock(context), params=PARAMS, **options)
    context.networks.append(net)
    net.clock.chains += net.chains
    return net


def upgrade_half(context, net):
    """Upgrade two validators, and the command line."""
    net.build = context.build
    for node in net.nodes[:2]:
        node.stop()
        node.start()
        wait_until(f"{node.name} signs", 60, lambda node=node: node.status()["signing"])
    releases = [node.status()["version"] for node in net.nodes]
    expect("nodes with the first node's release", releases.count(releases[0]), 2)


def pay(net, node, coins):
    """Decide a payment through `node`, and check that it is made once."""
    chain = net.chains[0]
    before = chain.balance(decisions.FRIEND)
    number = node.cli(
        "proposal", "submit", "--as", "henry_dao", "--type", "treasury", "--title", "A payment",
        "--action", f"transfer {chain.id} coin {decisions.FRIEND} {coins * COIN}",
        expect=0).data["proposal"]
    decisions.vote_for(net, [number], VOTERS)
    chain_network.wait_outcome(net, number)
    expect("the payment", chain.balance(decisions.FRIEND) - before, coins * COIN)


def elect(net, privacy):
    """Hold an election with encrypted ballots, whose count needs trustees of both releases."""
    number = elections.create(net.nodes[0], "henry_dao", "stv", ["Roof", "Pond", "Hall"],
                              "--privacy", privacy)
    net.wait_state(number, "voting", seconds=120)
    for node, voter in zip(net.nodes, VOTERS, strict=True):
        invariants.height_everywhere(net.nodes)
        elections.vote(node, number, voter, 2, 1)
    net.move_on(chain_network.VOTING_S)
    for node in net.nodes:
        expect(f"the winners on {node.name}", elections.wait_result(node, number)["winners"], [2])


def expect_agreement(net):
    invariants.same_history(net.nodes)
    invariants.same_state_root(net.nodes)
    for node in net.nodes:
        invariants.checkpoints_certified(node, int(node.rpc("checkpoint.get")["height"]))
    nobody_is_accused(net)


def test_both_releases_agree_on_payments_and_stake(context):
    """The previous release founds a network and makes a payment. After half of the validators are
    upgraded, both releases agree on stake, delegations, payments and a sealed election. This
    build then replays all blocks to the same roots, and an upgraded node can be downgraded."""
    net = previous_network(context, chains=1)
    previous = net.build
    chain_network.open_chains(net)
    first, second, old, _ = net.nodes
    pay(net, old, 1)

    upgrade_half(context, net)
    first.cli("stake", "transfer", "ivy_observer", "1234", "--as", "alice_whale", expect=0)
    old.cli("delegate", "set", "bob_dev", "--as", "frank_community", expect=0)
    pay(net, first, 2)
    pay(net, old, 3)
    elect(net, "sealed")
    expect_agreement(net)

    second.stop()
    net.cli("--data-dir", second.folder, "db", "check", expect=0)
    replace_program(net, second, previous)
    pay(net, second, 4)
    expect_agreement(net)


def test_both_releases_agree_on_a_secret_election(context):
    """Trustees of both releases shuffle and decrypt the ballots of an association."""
    net = previous_network(context, preset="members", registrars="threshold=1 alice_whale")
    upgrade_half(context, net)
    elect(net, "secret")
    expect_agreement(net)


@pytest.mark.parametrize("encoding", ["utf-16-le", "utf-16-be", "utf-32-le", "utf-16"])
def test_a_stored_passphrase_file_opens_its_backup(context, encoding):
    """A passphrase file, with or without a byte order mark, opens the keys in a backup of the
    previous release."""
    net = previous_network(context, validators=1)
    passphrase = save(context, "Zoë's пароль\r\n".encode(encoding))
    backup = os.path.join(context.folder, "backup")
    net.cli("--data-dir", net.nodes[0].folder, "backup", "create", backup, "--with-keys",
            "--passphrase-file", passphrase, expect=0)
    net.build = context.build
    verify = ["backup", "verify", backup, "--with-keys", "--passphrase-file"]
    net.cli(*verify, passphrase, expect=0)
    wrong = net.cli(*verify, save(context, "Zoë"))
    expect("another passphrase is accepted", wrong.code == 0, False)


def test_the_upgrade_proposal_needs_an_upgraded_node(context):
    """The new command line refuses `--action upgrade` on a node of the previous release."""
    net = previous_network(context, validators=1)
    net.build = context.build
    words = ["proposal", "submit", "--as", "henry_dao", "--action", "upgrade"]
    for done in net.nodes[0].cli(*words, expect=1), Member(net)(*words, expect=1):
        assert "upgrade the node first" in done.data["error"]["message"]


def test_the_documented_parameters_give_the_previous_periods(context):
    """With the options of UPGRADING.md, a new network has the parameters of the previous release."""
    page = pathlib.Path(context.source, "UPGRADING.md").read_text("utf-8")
    options = re.findall(r"--param \S+", page)
    founders = Founders(context, 1)
    founders.write_entries()

    def genesis(build, *words):
        path = os.path.join(context.folder, f"genesis-{len(words)}-{build == context.build}")
        CommandLine(build).cli("genesis", "make", founders.entries, "--accounts", founders.accounts,
                               "--file", path, *words, expect=0)
        return json.loads(pathlib.Path(path).read_text("utf-8"))["parameters"]
    previous = genesis(release.programs(context, release.PREVIOUS))
    assert genesis(context.build) != previous
    assert genesis(context.build, *" ".join(options).split()) == previous


class SteadyLoad(Load):
    """Ballots and transfers of one unit to `recipient`, in turn, at any running node.

    A ballot is acknowledged when it is finalised, but a transfer as soon as it is accepted, so
    that nodes stop with acknowledged transactions in their mempool. After an unknown outcome, a
    client resends the same bytes. `sent` has the ID of every signed transaction."""

    def __init__(self, net: Network, proposal: int, recipient: bytes) -> None:
        """Read the senders' key files, which are unencrypted: keys.md 1."""
        keys = [FastKey(pathlib.Path(net.keys, f"{name}.key").read_bytes()[48:80])
                for name in SENDERS]
        super().__init__(net, keys, [proposal], threads=CLIENTS, excused=("not_ready", "busy", "timeout"))
        self.genesis = bytes.fromhex(net.nodes[0].status()["genesis_hash"])
        self.transfer = wallet.transfer(recipient, 1)
        self.sent: list[str] = []
        self.transfers = 0

    def run(self, voters: list[FastKey], number: int) -> None:
        """Send one client's transactions until the load ends."""
        chance = random.Random(number)
        self.ending.wait(number / RATE)
        for nonce in itertools.count():
            for i, key in enumerate(voters):
                if self.ending.is_set() or self.refused:
                    return
                due = time.monotonic() + CLIENTS / RATE
                is_ballot = (nonce + i) % 2 == 0 and nonce < 2 * BALLOTS_PER_SENDER
                body = wallet.tx_body(key.public, nonce, wallet.vote(
                    [(self.proposals[0], 1 + nonce // 2 % 3)]) if is_ballot else self.transfer)
                with self.lock:
                    self.sent.append(wallet.tx_id(self.genesis, body).hex())
                    self.transfers += not is_ballot
                self.submit(wallet.signed_tx(key, self.genesis, body), is_ballot, chance)
                self.ending.wait(due - time.monotonic())

    def submit(self, raw: bytes, is_ballot: bool, chance: random.Random) -> None:
        """Send a transaction until a node acknowledges or refuses it."""
        deadline = time.monotonic() + 120
        for attempt in itertools.count():
            try:
                with contextlib.suppress(OSError), Rpc(chance.choice(self.network.alive).socket) as rpc:
                    result = rpc.call("tx.submit", tx=raw.hex(), timeout_ms=10000,
                                      wait="finalized" if is_ballot else "accepted")
                    if is_ballot:
                        self.acknowledged.append((result["tx"], int(result["height"]),
                                                  result["index"], result["result"]["code"]))
                    return
            except RpcError as error:
                if error.data.get("name") == "replay" and attempt:
                    return
                if error.data.get("name") not in self.excused:
                    self.refused.append(str(error))
                    return
            if time.monotonic() > deadline:
                self.refused.append(f"no node acknowledges {raw.hex()}")
                return
            time.sleep(0.1)

    def expect_progress(self) -> None:
        """Wait for ballots in blocks above the current height of every running node."""
        height = max(int(node.status()["state_height"]) for node in self.network.alive)
        wait_until(f"{STEP_BALLOTS} ballots are finalised above height {height}", 120, lambda: sum(
            row[1] > height for row in self.acknowledged) >= STEP_BALLOTS or self.refused)


def upgrade_under_load(context: Context, net: Network, node: Node, load: SteadyLoad) -> None:
    """Follow step 2 of UPGRADING.md for an installation from a build."""
    new, directory = CommandLine(context.build), ["--data-dir", node.folder]
    previous = node.status()["version"]
    if node.role == "validator":
        net.cli(*directory, "--timeout", "120", "validator", "can-stop", "--wait", expect=0)
    new.cli(*directory, "config", "check", expect=0)
    new.cli(*directory, "stop", expect=0)
    node.alive = False
    node.wait_gone(STOP_S, 0)
    load.expect_progress()
    replace_program(net, node, context.build, ready=False)
    wait_until(f"{node.name} is ready", 120, lambda: new.cli(*directory, "ready").code == 0, 0.2)
    expect("the release is unchanged", node.status()["version"] == previous, False)


def test_rolling_upgrade_under_load(context: Context) -> None:
    """An observer and then four validators are upgraded one at a time, during an open vote and a
    steady load. Blocks are finalised in each step, and every transaction exactly once."""
    net = Network(release.programs(context, release.PREVIOUS), os.path.join(context.folder, "net"),
                  observers=1, params=["standard.delay_ms=0", "standard.voting_ms=3600000"],
                  voters=[*((name, 10000, 1) for name in SENDERS), ("chair", 10000000, 100)])
    context.networks.append(net)
    *validators, observer = net.nodes
    number = net.propose("chair")
    net.wait_state(number, "voting")
    chair = net.cli("key", "show", "chair", expect=0).data["public_key"]

    def stake() -> int:
        return int(observer.rpc("voter.get", account=chair)["stake"])
    before, began = stake(), time.monotonic()
    with SteadyLoad(net, number, bytes.fromhex(chair)) as load:
        load.expect_progress()
        for node in observer, *validators:
            upgrade_under_load(context, net, node, load)
        load.expect_progress()
    seconds = time.monotonic() - began
    net.build = context.build

    wait_until("every accepted transfer is finalised", 120, lambda: stake() - before >= load.transfers)
    top = invariants.same_history(net.nodes)
    with Rpc(observer.socket) as rpc:
        blocks = rpc.call_many("block.get", [{"height": h} for h in range(1, top + 1)])
    successes = collections.Counter(
        row["tx"] for block in blocks for row in block["txs"] if row["result"]["code"] == 0)
    expect("transactions that were not finalised once", [tx for tx in load.sent if successes[tx] != 1], [])
    expect("the transferred stake", stake() - before, load.transfers)
    invariants.acknowledged_kept(net.nodes, load.acknowledged)
    expect_agreement(net)
    net.down()
    for node in net.nodes:
        CommandLine(context.build).cli("--data-dir", node.folder, "db", "check", expect=0)
    print(f"{len(load.sent)} transactions ({load.transfers} transfers) in {top} blocks and {seconds:.0f} s")
