"""Forged transactions in the batches of colluding validators, and evidence of a
false vouch from a node of an earlier release."""

from lib import invariants
from lib.assertions import expect
from lib.byzantine import Villain, doctor_says, evidence, start, wait_alert
from lib.metrics import Faulty
from lib.network import Failure, Rpc, wait_until
from lib.output import for_people, label

BEAT = ["consensus.heartbeat_ms=100"]
# The signature that bad_validator.c accepts, in hex.
FORGED_SIGNATURE = "46" * 64
# VOUCHED_SEQUENCE in vouch_fixture.h.
SEQUENCE = 7


def ballots(node, number):
    """The accounts whose ballots the node has counted."""
    rows = node.cli("vote", "list", str(number), expect=0).data
    return {row["account"] for row in rows}


def account(net, name):
    return net.cli("key", "show", name, expect=0).data["public_key"]


def test_forged_ballot_of_two_validators(context):
    """If two of four validators accept a forged signature, the ballot is never
    counted, the other nodes record evidence against the origin of the batch, and
    voting continues."""
    net, number = start(context, BEAT, observers=1,
                        settings=["batch_age_ms=200"])
    origin, accomplice, *honest = net.nodes
    names = [*(f"voter{i}" for i in range(8)), "witness"]
    txs = [origin.cli("--dry-run", "vote", str(number), "against", "--as", name,
                      expect=0).data["raw"] for name in names]
    txs[-1] = txs[-1][:-len(FORGED_SIGNATURE)] + FORGED_SIGNATURE

    with Faulty(context, origin) as faulty, Faulty(context, accomplice):
        faulty.fault.write_text("lax")  # Both processes read this file.
        for node in origin, accomplice:
            wait_until(f"{node.name} signs", 60,
                       lambda node=node: node.status()["signing"])
        # A node that is not in sync defers its evidence.
        for node in honest:
            node.cli("wait", "synced", expect=0)
        with Rpc(origin.socket) as connection:
            connection.call_many("tx.submit",
                                 [{"tx": tx, "wait": "accepted"} for tx in txs])
        for node in honest:
            expect(f"evidence on {node.name}",
                   wait_until("evidence", 60, lambda node=node: evidence(node)),
                   [("invalid_batch", origin.node_id)])
        # Five blocks take at least five views, so each validator has been leader.
        height = honest[0].height() + 5
        wait_until("every validator has led a view", 60,
                   lambda: honest[0].height() >= height)
        invariants.vote(honest[0], "proposer", number, "for")
        invariants.same_history(net.nodes)
        for node in net.nodes:
            counted = ballots(node, number)
            expect(f"the valid and the forged ballot on {node.name}",
                   [account(net, name) in counted for name in ("proposer", "witness")],
                   [True, False])


def test_false_vouch_evidence(context):
    """Evidence of a false vouch from a peer is stored and removes its signer. After a
    restart, the nodes still verify it and show it to their operators."""
    net, _ = start(context, BEAT, observers=1)
    offender, observer = net.nodes[3:]
    observer.kill()
    with Villain(context, net, offender, "false-vouch"):
        for node in net.alive:
            wait_until(f"{node.name} continues without the offender", 90,
                       lambda node=node: len(node.rpc("validator.list")["validators"]) == 3)
    for node in net.alive:
        node.stop()
        node.start(ready=False)
    observer.start()
    for node in net.alive:
        expect(f"evidence on {node.name}",
               wait_until("evidence", 60, lambda node=node: evidence(node)),
               [("false_vouch", offender.node_id)])
    alert = wait_alert(net, "validator-removed", offender)
    expect("the reason", alert["evidence_kind"], "false_vouch")
    status = for_people(observer, "validator", "status")
    if (f"{label(offender)} vouched for a forged transaction "
            f"(false_vouch, batch {SEQUENCE} of epoch 0): excluded") not in status:
        raise Failure(f"validator status prints {status}")
    offender.start()
    wait_until("doctor reports the offence", 60,
               lambda: "vouched for a forged transaction" in doctor_says(offender))
