"""Shared signature verification with validators that vouch falsely or not at
all. The honest validators are configured to behave as they do under load."""

import pathlib

import pytest

from lib import invariants, wallet
from lib.assertions import expect
from lib.byzantine import Villain, doctor_says, start, vote_times, wait_alert
from lib.metrics import Faulty, metrics
from lib.network import Failure, Rpc, RpcError, wait_until
from lib.output import for_people, label
from lib.upgrade import PARAMS, decide_upgrade, nobody_is_accused
from lib.validators import turn
from lib.wallet import fixed

SHARE = ["check_signatures=share"]
BEAT = ["consensus.heartbeat_ms=200"]
SEQUENCE = 5
BURST = 24
SELF, VOUCH = "signatures_total:self", "signatures_total:vouch"


def forge(net, number, origin, *others):
    """Write a transaction batch of `origin` into these nodes' directories, and
    return its transaction ids. It is large enough to be vouched for: seven
    valid ballots, and a forged ballot of the account "witness"."""
    signed = [net.nodes[0].cli("--dry-run", "vote", str(number), "against", "--as",
                               name, expect=0).data
              for name in [*(f"voter{i}" for i in range(7)), "witness"]]
    txs = [bytearray.fromhex(one["raw"]) for one in signed]
    txs[-1][-64] ^= 1
    batch = b"\1" + fixed(net.nodes.index(origin), 4) + fixed(SEQUENCE) + \
        fixed(len(txs), 4) + b"".join(map(wallet.blob, txs)) + bytes(64)
    for node in origin, *others:
        pathlib.Path(node.folder, "batch").write_bytes(batch)
    return [one["tx"] for one in signed]


def nothing_counts(net, number, ids):
    """Check that neither the forged ballot nor the rest of its batch took
    effect."""
    invariants.height_everywhere(net.alive)
    for node in net.alive:
        expect(f"ballots on {node.name}",
               node.cli("vote", "list", str(number), expect=0).data, [])
        expect("signatures accepted on vouches", metrics(node)[VOUCH], 0)
        try:
            found = node.rpc("tx.get", tx=ids[-1])
        except RpcError:
            continue
        raise Failure(f"{node.name} has the forgery: {found}")


def lose_seats(net, liars):
    def are_out(node):
        listed = node.rpc("validator.list")
        return len(listed["validators"]) == len(net.alive) and listed

    for node in net.alive:
        listed = wait_until(f"{node.name} goes on without them", 90,
                            lambda node=node: are_out(node))
        expect("offences", sorted((row["node_id"], row["kind"], row["view"])
                                  for row in listed["offences"]),
               sorted((liar.node_id, "false_vouch", str(SEQUENCE)) for liar in liars))


def votes_go_on(net, number):
    vote_times(net, number, 2)
    invariants.same_history(net.alive)
    invariants.same_state_root(net.alive)


@pytest.mark.slow
def test_vouching_forgery(context):
    """A leader that repeatedly vouches for its forged batch gets none of it
    into a block and is excluded; all nodes and its operator learn why, and
    voting continues."""
    net, number = start(context, BEAT, settings=SHARE, observers=1)
    liar, observer = net.nodes[3:]
    observer.kill()
    ids = forge(net, number, liar)
    with Villain(context, net, liar, "vouched"):
        lose_seats(net, [liar])
    observer.start()
    nothing_counts(net, number, ids)
    alert = wait_alert(net, "validator-removed", liar)
    expect("why", alert["evidence_kind"], "false_vouch")
    for node in net.nodes[:3]:
        rows = node.cli("evidence", expect=0).data
        expect("evidence", sorted((row["kind"], row["out_epoch"] or 0) for row in rows
                                  if row["kind"] in ("false_vouch", "invalid_batch")),
               [("false_vouch", 1), ("invalid_batch", 0)])
    if f"validator {label(liar)}: false_vouch in batch {SEQUENCE}" not in net.nodes[0].log():
        raise Failure("the log does not report the false vouch")
    told = for_people(observer, "validator", "status")
    if (f"{label(liar)} vouched for a forged transaction "
            f"(false_vouch, batch {SEQUENCE} of epoch 0): excluded") not in told:
        raise Failure(f"validator status says {told}")
    votes_go_on(net, number)
    liar.start()
    wait_until("doctor reports the offence", 60,
               lambda: "vouched for a forged transaction" in doctor_says(liar))


def test_vouching_late(context):
    """A batch that no block lists is still verified, and a vouch that arrives
    after the batch was found invalid also excludes its signer."""
    net, number = start(context, BEAT, settings=SHARE)
    liar = net.nodes[3]
    ids = forge(net, number, liar)
    with Villain(context, net, liar, "late"):
        lose_seats(net, [liar])
    nothing_counts(net, number, ids)


@pytest.mark.slow
def test_vouching_accomplice(context):
    """Vouches from two of seven validators do not get a forged batch accepted,
    and both validators are excluded."""
    net, number = start(context, BEAT, settings=SHARE, validators=7)
    accomplice, liar = net.nodes[2], net.nodes[5]
    ids = forge(net, number, liar, accomplice)
    liar.kill()
    with Villain(context, net, accomplice, "accomplice"), \
            Villain(context, net, liar, "vouched"):
        lose_seats(net, [liar, accomplice])
    nothing_counts(net, number, ids)
    votes_go_on(net, number)


class Payer:
    """An account that sends bursts large enough to produce batches that
    validators vouch for."""

    def __init__(self, net):
        self.net, self.key, self.nonce = net, wallet.Key(), 0
        self.genesis = bytes.fromhex(net.nodes[0].status()["genesis_hash"])
        self.to = bytes.fromhex(net.nodes[0].node_id)
        net.nodes[0].cli("stake", "transfer", self.key.public.hex(), "10000", "--as",
                         "alice_whale", expect=0)

    def burst(self, node):
        """Send a burst and check that every transaction is finalised
        successfully."""
        invariants.height_everywhere(self.net.alive)
        signed = [wallet.signed_tx(self.key, self.genesis, wallet.tx_body(
            self.key.public, self.nonce + i, wallet.transfer(self.to, 10 ** 6)))
            for i in range(BURST)]
        self.nonce += BURST
        with Rpc(node.socket, timeout=120) as connection:
            told = connection.call_many("tx.submit", [{"tx": raw.hex()} for raw in signed])
        expect("results", {one["result"]["code"] for one in told}, {0})

    def until(self, what, nodes, is_so):
        """Repeat bursts until `is_so` returns true, because the division into
        batches depends on timing."""
        def round_():
            for node in nodes:
                self.burst(node)
            return is_so()
        wait_until(what, 200, round_)

    def until_believed(self, nodes, believers):
        def believed():
            return sum(metrics(node)[VOUCH] for node in believers)
        before = believed()
        self.until("a node relies on vouches", nodes, lambda: believed() > before)


@pytest.mark.slow
def test_vouching_shared(context):
    """Validators rely on vouches unless configured to verify everything, and
    transactions are finalised even if one validator withholds its vouches,
    floods them or leaves them unsigned."""
    net = context.network(settings=SHARE)
    strict, *trusting, odd = net.nodes
    strict.stop()
    config = pathlib.Path(strict.folder, "config.yaml")
    config.write_text(config.read_text().replace("share", "all"))
    strict.start()
    payer = Payer(net)
    with Faulty(context, odd) as faulty:
        wait_until("it signs", 60, lambda: odd.status()["signing"])
        for fault in "reticent", "noisy":
            faulty.fault.write_text(fault)
            payer.until_believed([odd, *trusting], trusting)
        faulty.fault.write_text("unsigned")
        payer.until("it is blamed", [strict, *trusting], lambda: any(
            "invalid vouch message: bad_signature" in node.log() for node in trusting))
        invariants.same_history(net.alive)
        invariants.same_state_root(net.alive)
        nobody_is_accused(net)
    seen = metrics(strict)
    if seen[VOUCH] > 0 or seen[SELF] == 0:
        raise Failure(f"the strict node verified {seen[SELF]} and accepted {seen[VOUCH]}")


@pytest.mark.slow
def test_vouching_version(context):
    """Every validator verifies all signatures under protocol version 6, and the
    work is shared after the upgrade to version 7."""
    net = context.network(settings=SHARE, params=["protocol=6", *PARAMS])
    payer = Payer(net)
    for node in net.nodes:
        payer.burst(node)
    expect("signatures accepted on vouches", [metrics(node)[VOUCH] for node in net.nodes], [0] * 4)
    decide_upgrade(net, 7, net.nodes[0].height() + 150)
    turn(net, 1)
    payer.until_believed(net.nodes, net.nodes)
    invariants.same_state_root(net.nodes)
    nobody_is_accused(net)
