"""Exclusion of a validator that signs conflicting messages."""

from lib import invariants
from lib.byzantine import alerts, contradict, doctor_says, wait_alert
from lib.network import Failure, wait_until
from lib.validators import decide, epoch_of, expect_role, open_network, turn


def test_offence_excludes_validator(context):
    """A validator that signs conflicting votes becomes an observer in the next
    epoch, and stays a validator if a proposal later adds it again."""
    net = open_network(context)
    bad = net.nodes[3]
    contradict(context, net, bad, net.nodes[:3])
    turn(net, 1)
    alert = wait_alert(net, "validator-removed", bad)
    if (alert["figures"]["epoch"], alert["figures"]["out_from"]) != ("0", "1"):
        raise Failure(f"the alert says {alert}")
    told = sum(int(net.nodes[0].rpc("voter.get", account=node.node_id)
                   ["nonce"]) for node in net.alive)
    if not 0 < told < 3:
        raise Failure(f"{told} transactions say so")
    for node in net.alive:
        rows = node.rpc("validator.list")
        if len(rows["validators"]) != 3 or \
                [row["node_id"] for row in rows["offences"]] != [bad.node_id]:
            raise Failure(f"{node.name}: {rows}")
        told = [row for row in node.cli("evidence", expect=0).data
                if row["out_epoch"] == 1]
        if len(told) != 1 or told[0]["signer"] != bad.node_id:
            raise Failure(f"{node.name}: no evidence shows the exclusion")
    net.propose("henry_dao")

    bad.start()
    expect_role(bad, "observer")
    if "is excluded from the validator set since epoch 1" not in doctor_says(bad):
        raise Failure(f"doctor says {doctor_says(bad)!r}")
    decide(net, "add KEY 100", bad.node_id)
    turn(net, 2)
    expect_role(bad, "validator")
    height = bad.height()
    wait_until("it has proposed", 30, lambda: bad.height() > height + 20)
    if epoch_of(bad) != 2 or doctor_says(bad):
        raise Failure(f"the validator was excluded again: {doctor_says(bad)}")
    invariants.same_state_root(net.nodes)


def test_offence_of_needed_validator(context):
    """An offender that is needed for a quorum only raises an alert, and is
    excluded once the offline validator returns."""
    net = open_network(context, validators=3)
    good, bad, light = net.nodes
    decide(net, "add KEY 50", light.node_id)
    turn(net, 1)
    light.kill()
    height = good.height()
    wait_until("the killed validator counts as offline", 60, lambda: good.height() > height + 30)
    contradict(context, net, bad, [good])
    bad.start()
    wait_alert(net, "validator-needed", bad)
    height = good.height()
    wait_until("they go on", 30, lambda: good.height() > height + 20)
    if epoch_of(good) != 1 or alerts(good, "validator-removed"):
        raise Failure("the validator was excluded although it is needed")
    if "until the others can continue without it" not in doctor_says(good):
        raise Failure(f"doctor says {doctor_says(good)!r}")

    light.start()
    turn(net, 2)
    wait_alert(net, "validator-removed", bad)
    expect_role(bad, "observer")
    invariants.same_state_root(net.nodes)
