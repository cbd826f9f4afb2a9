"""State proofs, verified as doc/spec/proofs.md specifies."""

import hashlib

import pytest

from lib import stores
from lib.assertions import expect
from lib.daemon import Daemon
from lib.joining import Joiner
from lib.load import Load
from lib.network import RpcError, refuses, wait_until
from lib.remote import Member

VOTERS = [(f"v{i}", 100000, 0) for i in range(40)]
# A governance epoch rollover would create a checkpoint.
NO_TURN = "epoch.length_ms=86400000"
# So would transferred stake when it matures.
NO_MATURITY = "stake.maturity_ms=86400000"
PROPOSAL = "5000000001"
# Record L changes with each block, p with the block's proposer, P and B with ballots.
KEYS = ["4c", "70", "47", PROPOSAL, "420000000100000003", "ff"]


def digest(data, domain=b""):
    return hashlib.blake2b(data, digest_size=32, key=domain).digest()


def root_of(row):
    key, raw = bytes.fromhex(row["key"]), bytes.fromhex(row["proof"])
    end = 3 + 34 * int.from_bytes(raw[1:3], "big")
    leaf, value = raw[end + 1:end + 1 + raw[end]], raw[end + 2 + raw[end]:]
    expect(f"{row['key']} is there", row["value"] is not None, leaf == key)
    if leaf == key:
        record = bytes.fromhex(row["value"])
        expect(f"the value of {row['key']}", value, record if len(record) < 32
               else digest(record, b"bcai-gov/state-value/1"))
    up = digest(bytes([0, len(leaf)]) + leaf + value)
    for at in range(end - 34, 0, -34):
        bit, other = int.from_bytes(raw[at:at + 2], "big"), raw[at + 2:at + 34]
        right = key.ljust(40, b"\0")[bit // 8] >> (7 - bit % 8) & 1
        up = digest(b"\1" + raw[at:at + 2] + (other + up if right else up + other))
    return up.hex()


def prove(node, **params):
    """The certified height and the records of KEYS, without waiting. Checks that every
    proof leads to the certified state root."""
    records = {}
    while len(records) < len(KEYS):
        proof = node.rpc("state.proof", keys=KEYS[len(records):], **params)
        roots = {root_of(row) for row in proof["records"]}
        if proof["certificate"]:
            expect("the root", roots, {proof["certificate"][120:184]})
        expect("roots", len(roots), 1)
        records.update((row["key"], row["value"]) for row in proof["records"])
    return int(proof["height"]), records


def cover(node, height):
    wait_until(f"a checkpoint covers {height}", 30,
               lambda: node.rpc("state.proof", keys=[], min_height=height))
    return prove(node, min_height=height)


def refusal(node, **params):
    try:
        return node.rpc("state.proof", **params)
    except RpcError as error:
        return error.code


def outlives_kills(node):
    before = prove(node)
    for _ in range(2):
        goal = node.height() + 2
        wait_until("heartbeats", 30, lambda goal=goal: node.height() >= goal)
        expect("on an idle network", prove(node), before)
        node.kill()
        node.start()
        expect("after a kill", prove(node), before)
    return before


def test_state_proofs_are_always_available(context):
    """State proofs are available immediately: before the first checkpoint, under load,
    on an idle network, after kill -9 and after a join."""
    net = context.network(validators=2, voters=VOTERS, params=[
        NO_TURN,
        "checkpoint.ms=100", "consensus.heartbeat_ms=200",
        "standard.delay_ms=0", "standard.voting_ms=600000"])
    node = net.nodes[0]
    expect("the first height", outlives_kills(node)[0], 0)
    net.wait_state(net.propose("v0"), "voting")
    tallies = set()
    with Load(net, [name for name, *_ in VOTERS[:15]], [1], threads=1) as load:
        for _ in range(12):
            load.wait_acknowledged(1)
            tallies.add(prove(node)[1][PROPOSAL])
    expect("the proven tally moved", len(tallies) > 1, True)
    last = cover(node, max(each.height() for each in net.nodes))
    expect("at rest", outlives_kills(node), last)
    joiner = Joiner(context, node)
    joiner.join("late", [node])
    with Daemon(context, joiner.folder("late")) as late:
        expect("after a join", cover(late, node.height()), last)


def test_state_proofs_exclude_blocks_after_the_checkpoint(context):
    """Changes after the last checkpoint are not proven, even after a restart, and
    invalid keys are rejected."""
    net = context.network(validators=1, voters=VOTERS, params=[
        NO_TURN,
        "checkpoint.ms=3600000", "checkpoint.blocks=3",
        "standard.delay_ms=600000"])
    node = net.nodes[0]
    for name in "v0", "v1", "v2":
        net.propose(name, title=name)
    before = cover(node, node.height())
    node.cli("proposal", "cancel", "1", "--as", "v0", expect=0)
    node.stop()
    node.start()
    expect("after a stop", prove(node), before)
    expect("current", node.rpc("state.proof", keys=[])["current"], False)
    expect("too early", refusal(node, keys=[], min_height=node.height()), 100)
    for keys in [""], ["4"], ["zz"], ["00" * 41], ["47"] * 257:
        expect(f"keys like {keys[0]}", refusal(node, keys=keys), -32602)


@pytest.mark.core
def test_a_partial_proof_continues_at_its_checkpoint(context):
    """Released clients need all keys of a read at one checkpoint, however many
    checkpoints are certified between their requests."""
    net = context.network(validators=1, voters=VOTERS[:2], params=[
        NO_TURN, NO_MATURITY, "checkpoint.ms=3600000", "checkpoint.blocks=1"])
    node = net.nodes[0]
    keys = ["46"] * 255 + ["47"]  # The parameters' record takes several kilobytes.

    def advance():
        node.cli("stake", "transfer", "v1", "1", "--as", "v0", expect=0)
        return cover(node, node.height())[0]

    def read(some, height):
        proof = node.rpc("state.proof", keys=some, min_height=height)
        expect("the root", {root_of(row) for row in proof["records"]},
               {proof["certificate"][120:184]})
        return int(proof["height"]), some[len(proof["records"]):]

    advance()
    first, rest = read(keys, 0)
    newest = advance()
    expect("another list", read(["47"], first), (newest, []))
    expect("the continuation", read(rest, first)[0], first)
    expect("its repetition", read(rest, first)[0], newest)

    begun = []
    for _ in range(9):
        begun.append(read(keys, 0))
        newest = advance()
    expect("the ninth checkpoint back", read(begun[0][1], begun[0][0])[0], newest)
    first, rest = begun[1]
    while rest:
        height, rest = read(rest, first)
        expect("the eighth checkpoint back", height, first)


def test_state_proofs_survive_a_restore(context):
    """State proofs survive a backup and restore. If the undo record is missing or
    invalid, members get an error until the next transaction."""
    net = context.network(validators=1, voters=VOTERS, params=[
        NO_TURN, "checkpoint.ms=50", "consensus.heartbeat_ms=100",
        NO_MATURITY])
    node, member = net.nodes[0], Member(net)

    def pay_and_rest():
        node.cli("stake", "transfer", "v1", "1", "--as", "v0", expect=0)
        proven = cover(node, node.height())
        wait_until("a heartbeat", 30, lambda: node.height() > proven[0])
        return proven

    for undo in lambda _: None, lambda stored: stored[:8]:
        pay_and_rest()
        node.stop()
        stores.write(node.folder, {b"!undo": undo(stores.read(node.folder)[b"!undo"])})
        node.start()
        refuses(member, [(["stats", "--timeout", "600"], 6, "any transaction")])
    before = pay_and_rest()
    node.stop()
    file = node.folder + ".backup"
    for words in ["backup", "create", file], ["restore", file, "--replace"], ["db", "check"]:
        net.cli("--data-dir", node.folder, *words, expect=0)
    node.start()
    expect("after a restore", prove(node), before)


def test_certified_without_heartbeats(context):
    """A network without heartbeats produces the extra block that a checkpoint needs."""
    net = context.network(validators=1, voters=VOTERS, params=[
        NO_TURN,
        "consensus.heartbeat_ms=0", "standard.delay_ms=600000"])
    node = net.nodes[0]
    net.propose("v0")
    net.propose("v1", title="Another")
    expect("the proposal", bool(cover(node, node.height())[1][PROPOSAL]), True)
