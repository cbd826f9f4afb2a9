"""Replacement of all founding validators while voting, payments and anchoring
continue. Skipped if anvil is missing."""

import concurrent.futures
import contextlib
import os
import signal

import pytest

from lib import chain_network, invariants
from lib.assertions import expect
from lib.daemon import Daemon, peer_address
from lib.decisions import FRIEND, VOTERS, cast_ballots, open_chains, propose, vote_for
from lib.load import Load
from lib.network import Failure, Node, all_rows, wait_until
from lib.relaying import make_keys, nobody_signed_another
from lib.validators import epoch_of

# Three large holders decide. Many small holders keep the election busy.
ENOUGH = VOTERS[:3]
PEOPLE = [(name, 5000000 if name in ENOUGH else 200000, 50) for name in VOTERS]
CROWD = [(f"voter{i}", 1000 + i, 1) for i in range(60)]


class Newcomer(Daemon):
    """A node that joins with only the genesis hash and one running peer."""

    name = "the newcomer"

    def __init__(self, context, net, known, genesis):
        folder = os.path.join(context.folder, "newcomer")
        net.cli("--data-dir", folder, "join", peer_address(known),
                "--genesis-hash", genesis, expect=0)
        self.network = net
        super().__init__(context, folder)
        wait_until("the newcomer answers", 30, self.status)

    def cli(self, *words, **options):
        return self.network.cli("--socket", self.socket, *words, **options)

    def status(self):
        return self.rpc("node.status")

    def height(self):
        return int(self.status()["height"])


class Payments:
    """Treasury payments, each of which must be paid exactly once across
    validator changes."""

    def __init__(self, net):
        self.net = net
        self.main, = net.chains
        self.count = 0

    def action(self):
        self.count += 1
        return ("treasury", f"Payment {self.count}",
                [f"transfer {self.main.id} coin {FRIEND} {10 ** self.count}"])

    def begin(self):
        """Propose a payment and vote for it, without ending the vote. Returns the
        proposal's number."""
        number, = propose(self.net, [self.action()])
        cast_ballots(self.net, [number], ENOUGH)
        return number

    def wait_paid(self, *numbers):
        """Wait for these proposals, which must be the last open payments, and
        check the total."""
        for number in numbers:
            self.net.end_vote(number)
            chain_network.wait_outcome(self.net, number)
        expect("the total paid", self.main.balance(FRIEND),
               sum(10 ** i for i in range(1, self.count + 1)))


def has_role(node, role):
    wait_until(f"{node.name} is {'an' if role[0] == 'o' else 'a'} {role}", 60,
               lambda: node.status()["role"] == role)


def restart(node):
    node.stop()
    node.start()


def restart_all(nodes):
    """Stop all nodes before starting any of them again."""
    with concurrent.futures.ThreadPoolExecutor(len(nodes)) as pool:
        list(pool.map(Node.stop, nodes))
    for node in nodes:
        node.start(ready=False)
    for node in nodes:
        node.wait_ready()


def epochs_by_anchor(node):
    rows = node.cli("anchor", "list", "--limit", "0", expect=0).data
    return {row["height"]: int(node.rpc("checkpoint.get",
                                        height=int(row["height"]))["epoch"])
            for row in rows}


def latest_by_epoch(by_height):
    """Invert {height: epoch}, keeping the greatest height of each epoch."""
    return {by_height[height]: height for height in sorted(by_height, key=int)}


def anchor(node):
    """Cause an anchor in the current epoch by cancelling a draft, which counts
    as an ended proposal."""
    epoch = epoch_of(node)
    number = node.cli("proposal", "submit", "--draft", "--as", "henry_dao",
                      "--title", "Nothing", expect=0).data["proposal"]
    node.cli("proposal", "cancel", str(number), "--as", "henry_dao", expect=0)
    wait_until(f"epoch {epoch} has an anchor", 60,
               lambda: epoch in epochs_by_anchor(node).values())


def replace(net, work, old, new):
    """Add `new` by vote, then let `old` leave by its own command and stop it.
    Each epoch gets ballots and an anchor."""
    number, = propose(net, [("constitutional", f"{new.name} for {old.name}",
                             [f"validators add {new.node_id} 100"])])
    vote_for(net, [number], ENOUGH)
    # This wait mines no blocks, because the chain may be suspended.
    net.wait_state(number, "executed", seconds=120)
    has_role(new, "validator")
    anchor(new)
    work.wait_acknowledged(3)
    net.cli("--data-dir", old.folder, "--keys", "none", "validator", "leave",
            "--yes", expect=0)
    has_role(old, "observer")
    old.stop()
    anchor(new)


@contextlib.contextmanager
def away(chain, it_is):
    """Suspend the chain during the block if `it_is` is true."""
    if it_is:
        chain.signal(signal.SIGSTOP)
    yield
    if it_is:
        chain.signal(signal.SIGCONT)


def validators_of_all_epochs(node):
    return node.cli("validators", "--history", "--limit", "0", expect=0).data


def ballots(node, proposal):
    """The counted choice of each account."""
    rows = all_rows(node.rpc, "vote.list", "votes", proposal=proposal)
    return {row["account"]: row["choice"] for row in rows}


def every_ballot_counts(net, work):
    """Check that the state has each voter's last acknowledged choice."""
    keys = {row["name"]: row.get("public_key")
            for row in net.cli("--keys", net.keys, "key", "list",
                               expect=0).data}
    for node in net.alive:
        counted = {number: ballots(node, number) for number in work.proposals}
        for (number, voter), choices in work.choices.items():
            choice = counted[number].get(keys[voter])
            if choice not in choices:
                raise Failure(f"{node.name} counts {choice} for {voter}, who "
                              f"was told {choices}")


def receipts_hold(net, node, genesis, acknowledged, folder):
    """Verify the receipts of each epoch's first and last ballot with only the
    genesis hash. Returns the epochs."""
    by_epoch = {}
    for tx, height, *_ in acknowledged:
        epoch = int(node.rpc("block.get", height=height)["epoch"])
        by_epoch.setdefault(epoch, []).append(tx)
    path = os.path.join(folder, "receipt.json")
    for epoch, txs in by_epoch.items():
        for tx in {txs[0], txs[-1]}:
            node.cli("receipt", "get", tx, "--file", path, expect=0)
            shown = net.cli("receipt", "verify", path, "--genesis-hash",
                            genesis, expect=0).data
            expect("the receipt", (shown["tx"], int(shown["epoch"])),
                   (tx, epoch))
    return set(by_epoch)


def anchors_hold(net, node, folder):
    """Verify each epoch's last anchor offline, with only the genesis. Returns
    the epochs."""
    path = os.path.join(folder, "anchor.json")
    latest = latest_by_epoch(epochs_by_anchor(node))
    for height in latest.values():
        node.cli("anchor", "get", height, "--file", path, expect=0)
        shown = net.cli("--socket", os.path.join(folder, "nobody"), "anchor",
                        "verify", path, "--genesis",
                        os.path.join(node.folder, "genesis.json"),
                        expect=6).data
        # Only the gateway can prove that the anchor is on the main chain.
        expect("the anchor", (shown["height"], {check["ok"] for check in shown["checks"]},
                              shown["validators_from"], shown["error"]["name"]),
               (height, {True}, "genesis", "not_proven"))
    return set(latest)


def anchored_on_chain(node):
    """{epoch: height} of each epoch's last anchor that is confirmed on the
    chain."""
    by_height = epochs_by_anchor(node)
    return latest_by_epoch({row["height"]: by_height[row["height"]]
                            for row in node.cli("anchor", "list", "--limit",
                                                "0", expect=0).data
                            if row["state"] == "confirmed" and
                            row["height"] in by_height})


def newcomer_sees_all(context, net, known, genesis, acknowledged):
    """Check that a newly joined node has all epochs and can prove a ballot and
    an anchor of each."""
    with Newcomer(context, net, known, genesis) as newcomer:
        invariants.same_history([*net.alive, newcomer])
        expect("the validator history", validators_of_all_epochs(newcomer),
               validators_of_all_epochs(known))
        epochs = set(range(epoch_of(known) + 1))
        expect("epochs of which a ballot is proven", receipts_hold(
            net, newcomer, genesis, acknowledged, context.folder), epochs)
        expect("epochs of which an anchor is proven", anchors_hold(
            net, newcomer, context.folder), epochs)


@pytest.mark.slow
def test_outlives_its_founders(context):
    """While all four validators are replaced one by one during an election,
    every acknowledged ballot counts and the treasury keeps paying, also
    after a full restart; a node that joins afterwards can prove every
    epoch."""
    net = chain_network.network(context, "standard.voting_ms=7000000", observers=4,
                                voters=PEOPLE + CROWD)
    pay = Payments(net)
    founders, others = net.nodes[:4], net.nodes[4:]
    for node in others:
        make_keys(pay.main, node)
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        list(pool.map(restart, others))
    open_chains(net)
    genesis = net.nodes[0].status()["genesis_hash"]
    elections = [number for number, in (
        propose(net, [("standard", f"Election {i}", [])])
        for i in range(context.rounds(4, 20)))]
    pay.wait_paid(pay.begin())
    anchor(founders[0])
    with Load(net, [name for name, *_ in CROWD], elections,
              every_s=2 * context.leisure_s) as work:
        for old, new in zip(founders, others):
            if old is founders[2]:
                # This vote ends together with the vote on the next validator.
                meanwhile = pay.begin()
            work.wait_acknowledged(3)
            with away(pay.main, context.soak and old in founders[1:3]):
                replace(net, work, old, new)
        work.wait_acknowledged(3)
    restart_all(others)
    after = pay.begin()
    net.end_vote(after)
    newcomer_sees_all(context, net, others[0], genesis, work.acknowledged)
    pay.wait_paid(meanwhile, after)
    last = epoch_of(others[0])
    wait_until("the gateway has the current validators", 60, lambda:
               pay.main.call(pay.main.gateway, "epoch()(uint64)") == last + 1)
    invariants.all_hold(net, "henry_dao", elections[0], work.acknowledged)
    every_ballot_counts(net, work)
    wait_until("the last epoch is anchored", 60,
               lambda: last in anchored_on_chain(others[3]), 1)
    for height in anchored_on_chain(others[3]).values():
        shown = others[3].cli("--data-dir", others[3].folder, "anchor", "verify", height,
                              expect=0).data
        expect(f"the anchor of {height}", shown["valid"], True)
    print(f"{last} epoch transitions, {len(work.acknowledged)} ballots")
    nobody_signed_another(net)
