"""Comparison of validator set changes with an implementation written from doc/spec
alone.

lib/electorates.py and lib/gateway.py share no code with the product."""

import json
import os

import pytest

from lib import wallet
from lib.clock import Clock
from lib.decisions import open_chains
from lib.electorates import contradiction, false_vouch, replace_digest
from lib.gateway import compact, link_text, members, rotation_digest
from lib.network import Failure, wait_until
from lib.receipts import check_anchor, check_receipt
from lib.spec_follower import Follower
from lib.upgrade import BUILD, VOTERS
from lib.validators import epoch_of, turn
from lib.wallet import Key

# Blocks are produced only for transactions and epoch transitions. Every second
# block has a checkpoint.
QUIET = ["consensus.heartbeat_ms=0", "consensus.delta_ms=50",
         "stake.maturity_ms=0", "checkpoint.ms=3600000", "checkpoint.blocks=2"]


class Stranger:
    """A validator candidate whose transactions come from the independent
    implementation."""

    def __init__(self, follower):
        self.key = Key()
        self.follower = follower
        self.nonce = 0
        self.fund(100)

    def fund(self, tokens=1):
        """Transfer stake to the candidate, which also produces a block."""
        self.follower.node.cli(
            "stake", "transfer", self.key.public.hex(), str(tokens), "--as",
            "alice_whale", expect=0)

    def send(self, payload):
        genesis = self.follower.genesis.hash
        raw = wallet.signed_tx(self.key, genesis, wallet.tx_body(
            self.key.public, self.nonce, payload))
        self.nonce += 1
        result = self.follower.node.rpc("tx.submit", tx=raw.hex())["result"]
        if result["code"]:
            raise Failure(f"a block refuses it: {result}")

    def declare(self):
        """Declare with a recent checkpoint, computed independently where possible."""
        (height, digest), _ = self.follower.catch_up().checkpoints
        if not self.follower.state.known:
            shown = self.follower.node.rpc("validator.list")
            height = int(shown["checkpoint_height"])
            digest = bytes.fromhex(shown["checkpoint"])
        version = self.follower.node.status()["protocol"]["version"]
        self.send(wallet.declare(version, height, digest))

    def replace(self, old, owner):
        """Take over the seat of validator `old`, with the signature of its owner."""
        digest = replace_digest(self.follower.genesis.hash, old,
                                self.key.public)
        self.send(wallet.replace(old, owner.sign(digest)))


def begin(context, params=(), **options):
    """Return a network with a few blocks, its follower and a funded candidate."""
    net = context.network(fast=False, params=[*QUIET, *params], **options)
    follower = Follower(net.nodes[1], context.source / "doc" / "spec")
    first = Stranger(follower)
    first.fund()
    first.fund()
    return net, follower, first


def give_owner(net, node, owner):
    net.cli("--data-dir", node.folder, "validator", "declare", "--owner",
            owner.public.hex(), expect=0)
    return bytes.fromhex(node.node_id)


def next_epoch(follower, stranger, epoch):
    """Wait for the consensus epoch to begin, and produce two blocks in it."""
    wait_until(f"epoch {epoch} begins", 30,
               lambda: epoch_of(follower.node) == epoch)
    stranger.fund()
    stranger.fund()
    return follower.catch_up()


def check_receipts(follower, folder):
    """Verify one receipt from each consensus epoch, given only the genesis hash."""
    path = os.path.join(folder, "receipt.json")
    of_epochs = {}
    for height in range(1, follower.height + 1):
        block = follower.node.rpc("block.get", height=height)
        for row in block["txs"]:
            of_epochs[block["epoch"]] = row["tx"], height
    for tx, height in of_epochs.values():
        follower.node.cli("receipt", "get", tx, "--file", path, expect=0)
        with open(path) as file:
            shown = check_receipt(json.load(file), follower.genesis.hash)
        if shown[:2] != (bytes.fromhex(tx), height):
            raise Failure(f"the receipt of {tx} shows {shown}")


def test_spec_epochs(context):
    """An independent implementation can declare, replace a validator, leave and submit
    evidence, and it reproduces every validator set and verifies receipts from every
    epoch."""
    net, follower, first = begin(context, validators=5)
    owner, second = Key(), Stranger(follower)
    old = [give_owner(net, net.nodes[i], owner) for i in (0, 2)]
    first.declare()
    first.replace(old[0], owner)
    next_epoch(follower, first, 1)
    first.send(wallet.leave())
    next_epoch(follower, first, 2)
    second.declare()
    second.replace(old[1], owner)
    sets = next_epoch(follower, first, 3).sets
    place = [key for key, _ in sets[3].validators].index(second.key.public)
    second.send(wallet.evidence(contradiction(
        second.key, follower.genesis.hash, 3, place)))
    sets = next_epoch(follower, first, 4).sets
    if [len(each.validators) for each in sets] != [5, 5, 4, 4, 3]:
        raise Failure("other sets than those that were to be")
    check_receipts(follower, context.folder)


def test_spec_false_vouch(context):
    """Evidence of a false vouch, built from the specification, removes the validator,
    and evidence against a correct vouch is rejected."""
    net, follower, first = begin(context)
    owner, genesis = Key(), follower.genesis.hash
    old = give_owner(net, net.nodes[0], owner)
    first.declare()
    first.replace(old, owner)
    sets = next_epoch(follower, first, 1).sets
    place = [key for key, _ in sets[1].validators].index(first.key.public)
    body = wallet.tx_body(owner.public, 0, wallet.leave())
    good, forged = (wallet.signed_tx(key, genesis, body)
                    for key in (owner, first.key))
    try:
        first.send(wallet.evidence(false_vouch(
            first.key, genesis, 1, place, good, forged)))
        raise Failure("a transaction that is signed refutes a vouch")
    except Failure as refusal:
        if "bad_evidence" not in str(refusal):
            raise
    first.send(wallet.evidence(false_vouch(
        first.key, genesis, 1, place, forged, good)))
    if first.key.public in dict(next_epoch(follower, first, 2).running.validators):
        raise Failure("it keeps its seat")


def test_spec_lapse(context):
    """A pending validator set with too few nodes online does not take effect, and after
    ten minutes it is replaced by a set without the absent candidate."""
    net, follower, first = begin(context, clock=Clock(context))
    owner, second = Key(), Stranger(follower)
    old = [give_owner(net, node, owner) for node in net.nodes[2:]]
    first.declare()
    first.replace(old[0], owner)
    next_epoch(follower, first, 1)
    second.declare()
    second.replace(old[1], owner)
    lapsing = follower.catch_up().next()
    net.move_on(601)
    # A block without transactions lets the set lapse, and gets a checkpoint for that.
    height = follower.node.height()
    wait_until("an empty block is finalised", 30, lambda: follower.node.height() > height)
    first.fund()
    first.fund()
    sets = follower.catch_up()
    if sets.running.epoch != 1 or second.key.public in dict(
            sets.next().validators) or len(lapsing.validators) != 4:
        raise Failure(f"behind epoch {sets.running.epoch} there is a set of "
                      f"{len(sets.next().validators)}")


def voting_network(context, *params, **options):
    """A network whose voting periods last until `decide` moves the clock."""
    return context.network(clock=Clock(context), params=[
        "technical.voting_ms=120000", "constitutional.voting_ms=120000",
        "constitutional.delay_ms=0", "consensus.heartbeat_ms=100", *params], **options)


def decide(net, kind, action):
    number = net.nodes[0].cli(
        "proposal", "submit", "--as", "henry_dao", "--type", kind, "--title",
        "A change", "--action", action, expect=0).data["proposal"]
    net.wait_state(number, "voting")
    net.vote([str(number), "for"], VOTERS)
    net.end_vote(number)
    net.wait_state(number, "executed", seconds=60)


def test_spec_votes(context):
    """Validator sets decided by proposals begin at the heights that the specification
    gives, and anchors of every epoch verify against the genesis."""
    net = voting_network(context, observers=1)
    follower = Follower(net.nodes[1], context.source / "doc" / "spec")
    for epoch, (deed, node) in enumerate(
            (("add KEY 250", net.nodes[4]), ("remove KEY", net.nodes[0])), 1):
        decide(net, "constitutional", f"validators {deed.replace('KEY', node.node_id)}")
        turn(net, epoch)
    net.propose("henry_dao", node=follower.node)
    sets = follower.catch_up().sets
    shown = follower.node.rpc("validator.history")["epochs"][::-1]
    computed = [(each.first_height, each.made) for each in sets[1:]]
    if [(first, made_ms) for first, (_, made_ms) in computed] != [
            (int(row["first_height"]), int(row["decided_ms"]))
            for row in shown[1:]]:
        raise Failure(f"the epochs are {shown}, not {computed}, of what was "
                      f"decided: {follower.decided()}")
    path = os.path.join(context.folder, "anchor.json")
    for row in follower.node.rpc("anchor.list")["anchors"]:
        follower.node.cli("anchor", "get", row["height"], "--file", path,
                          expect=0)
        with open(path) as file:
            check_anchor(json.load(file), follower.genesis.hash,
                         follower.genesis.validators)


def refusal_of_implementation(node):
    """Return the error for a call action with `implementation=`. The network has no
    main chain, so the action is always rejected."""
    address = "0x" + "cd" * 20
    return node.cli(
        "proposal", "submit", "--as", "henry_dao", "--type", "technical",
        "--title", "A proxy", "--action",
        f"call 1 {address} 0x gas=9 code={'ab' * 32} implementation={address}",
        expect=1).data["error"]


@pytest.mark.slow
def test_spec_upgrade(context):
    """A new protocol version begins in the consensus epoch that the specification
    gives."""
    net = voting_network(context, "protocol=3")
    follower = Follower(net.nodes[1], context.source / "doc" / "spec")
    error = refusal_of_implementation(follower.node)
    if "version 4" not in error["message"]:
        raise Failure(f"version 3 says {error}")
    height = net.nodes[0].height() + 150
    decide(net, "technical", f"upgrade 4 {BUILD} {height}")
    wait_until("the upgrade's height is reached", 120,
               lambda: follower.node.height() >= height, 0.2)
    turn(net, 1)
    net.propose("henry_dao", node=follower.node)
    running = follower.catch_up().running
    if (running.epoch, running.version) != (1, 4):
        raise Failure(f"epoch {running.epoch} has version {running.version}")
    error = refusal_of_implementation(follower.node)
    if error["name"] != "no_main_chain":
        raise Failure(f"version 4 says {error}")


def test_spec_rotation(context):
    """A candidate can link an EVM address as specified and become a validator, and the
    rotation digest and the gateway's signers can be computed from the blocks."""
    net, follower, first = begin(context, ["anchor.ms=1000"], chains=1)
    chain, = net.chains
    open_chains(net)

    def keccak(data):
        return bytes.fromhex(chain.cast("keccak", "0x" + data.hex())[2:])

    secret = "0x" + "11" * 32
    first.send(wallet.link(
        bytes.fromhex(chain.cast("wallet", "address", secret)[2:]),
        compact(bytes.fromhex(chain.cast(
            "wallet", "sign", "--private-key", secret, link_text(
                follower.genesis.hash, first.key.public))[2:]))))
    owner = Key()
    old = give_owner(net, net.nodes[0], owner)
    first.declare()
    first.replace(old, owner)
    running = next_epoch(follower, first, 1).running
    links = {key: payload[1] for key, kind, payload in follower.taken
             if kind == 21}
    coming = members(keccak, running.validators, links)
    digest = rotation_digest(keccak, chain.id, bytes.fromhex(chain.gateway[2:]),
                             follower.genesis.hash, 1, coming)
    signed = [payload[4] for _, kind, payload in follower.taken
              if kind == 23 and payload[2] == 4]
    if len(signed) < 3 or set(signed) != {digest}:
        raise Failure(f"{digest.hex()} is not what they signed: {signed}")

    def has_them():
        """Produce a block, because the rotation needs a new anchor, and check the
        signers."""
        first.fund()
        return chain.call(chain.gateway, "membersHash()(bytes32)") == \
            "0x" + keccak(coming).hex()
    wait_until("the gateway has them", 90, has_them, 0.1)
