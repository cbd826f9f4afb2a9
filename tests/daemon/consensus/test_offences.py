"""A validator that signs two things that contradict each other is taken out by
the others, unless they need it."""

import pytest

from lib import invariants
from lib.byzantine import alerts, contradict, doctor_says, wait_alert
from lib.network import Failure, wait_until
from lib.validators import decide, epoch_of, expect_role, open_network, turn


def test_offence_takes_out(context):
    """Who contradicts itself is out one epoch later, while the others go on; it
    is an observer then, and when a vote gives its seat back, it keeps it"""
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
            raise Failure(f"{node.name}: no evidence says that it is out")
    net.propose("henry_dao")

    bad.start()
    expect_role(bad, "observer")
    if "out since epoch 1" not in doctor_says(bad):
        raise Failure(f"doctor says {doctor_says(bad)!r}")
    decide(net, "add KEY 100", bad.node_id)
    turn(net, 2)
    expect_role(bad, "validator")
    height = bad.height()
    wait_until("it has proposed", 30, lambda: bad.height() > height + 20)
    if epoch_of(bad) != 2 or doctor_says(bad):
        raise Failure(f"it is out again: {doctor_says(bad)}")
    invariants.same_state_root(net.nodes)


@pytest.mark.slow
def test_offence_of_who_is_needed(context):
    """Of three validators with one down none can go: the alert comes alone, and
    the one that contradicted itself is out when the other is back"""
    net = open_network(context, validators=3)
    good, bad, light = net.nodes
    decide(net, "add KEY 50", light.node_id)
    turn(net, 1)
    light.kill()
    height = good.height()
    wait_until("one is seen no more", 60, lambda: good.height() > height + 30)
    contradict(context, net, bad, [good])
    bad.start()
    wait_alert(net, "validator-needed", bad)
    height = good.height()
    wait_until("they go on", 30, lambda: good.height() > height + 20)
    if epoch_of(good) != 1 or alerts(good, "validator-removed"):
        raise Failure("it was taken out")
    if "needed" not in doctor_says(good):
        raise Failure(f"doctor says {doctor_says(good)!r}")

    light.start()
    turn(net, 2)
    wait_alert(net, "validator-removed", bad)
    expect_role(bad, "observer")
    invariants.same_state_root(net.nodes)
