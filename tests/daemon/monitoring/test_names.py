"""The validators that alerts and diagnoses name."""

import os

import pytest

from lib.assertions import expect_in
from lib.byzantine import contradict
from lib.founders import Founders
from lib.network import Node, wait_until
from lib.output import label
from lib.prometheus import DRILL
from lib.receivers import Webhook

pytestmark = pytest.mark.idle


def wait_message(hook, name, *words):
    return wait_until(f"{name} is sent with {words}", 90, lambda: next(
        (each for each in hook.told if each["commonLabels"]["alertname"] == name
         and all(word in each["text"] for word in words)), None))


def test_founders_are_named(context):
    """Five founders set no node_name. Three start first, and later one fails."""
    hook, net = Webhook(), Founders(context, 5)
    genesis = os.path.join(net.folder, "genesis.json")
    net.write_entries()
    short_hash = net.make_genesis(genesis)["short_hash"]
    for i in range(5):
        net.init(i, genesis, short_hash)
    keys = [net.at(i, "key", "show", "node", expect=0).data["public_key"] for i in range(5)]
    labels = [f"founder{i} ({key[:6]}…{key[-4:]})" for i, key in enumerate(keys)]

    def start(i):
        folder = net.folders[i]
        with open(f"{folder}/config.yaml", "a") as file:
            file.write(f"alert_drill_s: 2\nalerts:\n  webhook: {hook.url}\n")
            file.write("node_name: vote\n" * (i == 1))
        net.nodes.append(Node(net, i, {
            "name": f"founder{i}", "role": "validator", "socket": f"{folder}/admin.sock",
            "log": f"{folder}.log", "p2p": net.addresses[i], "node_id": keys[i], "pid": net.spawn(i)}))

    net.nodes = []
    for i in range(3):
        start(i)
    head = "no quorum: validators with weight 300 of 500 are reachable, but 334 is needed"
    wait_until("the two missing founders are named", 60, lambda: sorted(
        net.nodes[0].status()["problem"].split("; ")) == [
            f"{labels[3]} is not connected", f"{labels[4]} is not connected", head])

    start(3)
    start(4)
    for node in net.nodes:
        node.wait_ready()
    hook.told.clear()
    net.nodes[2].kill()
    offline = f"Offline: {labels[2]}."
    message = wait_message(hook, "QuorumAtRisk", "critical: QuorumAtRisk on founder0 (network coop): ", offline)
    assert message["commonLabels"]["instance"] == keys[0][:12]
    assert message["commonAnnotations"]["sender"] == "founder0"
    message = wait_message(hook, "QuorumAtRisk", " on founder1/vote (network coop): ", offline)
    assert message["commonLabels"]["instance"] == "vote"

    # Under the founding defaults, the first ballot settles the removal.
    net.nodes[0].cli("proposal", "submit", "--as", "anna", "--type", "constitutional", "--title",
                     "Remove", "--action", f"validators remove {keys[2]}", expect=0)
    wait_message(hook, "ControlProposed", " on founder3 ", "at the latest", "a timelock of 24 h")
    net.nodes[0].cli("vote", "1", "for", "--as", "anna", expect=0)
    wait_message(hook, "ControlPassed", " on founder3 ", "is due at")


def test_a_double_signer_is_named(context):
    hook = Webhook()
    net = context.network(settings=[f"alerts.webhook={hook.url}"])
    *others, bad = net.nodes
    contradict(context, net, bad, others)
    wait_message(hook, "DoubleSign", f"Signed by: {label(bad)}.")
    wait_message(hook, "validator-removed", f"from the validator set: {label(bad)}; see alert")


def test_an_awaited_trustee_is_named(context):
    net = context.network(settings=[DRILL], params=[
        "standard.privacy=3", "standard.delay_ms=0", "trustee.round_ms=600000"])
    first, *_, absent = net.nodes
    absent.kill()
    first.cli("proposal", "submit", "--as", "henry_dao", "--type", "standard", "--title", "Sealed",
              "--privacy", "sealed", expect=0)
    for name, heading in ("TrusteeOverdue", "Awaited"), ("NoSpareTrustee", "Unavailable"):
        text = wait_until(f"{name} fires", 60, lambda n=name: next(
            (row["text"] for row in first.rpc("node.alerts")["alerts"]
             if (row["name"], row["state"]) == (n, "firing")), None))
        expect_in(f"trustee. {heading}: {label(absent)}.", text)


def test_an_account_name_is_used_unless_it_could_be_markup(context):
    hook = Webhook()
    net = context.network(validators=2, voters=[("ana", 100000, 50), ("b_e_n", 100000, 50)],
                          settings=[f"alerts.webhook={hook.url}"])
    for name, form in ("ana", "ana ({})"), ("b_e_n", "{}"):
        key = net.nodes[0].cli("key", "show", name, expect=0).data["public_key"]
        net.nodes[0].cli("proposal", "submit", "--as", "ana", "--type", "constitutional", "--title",
                         f"Admit {name}", "--action", f"validators add {key} 1000", expect=0)
        wait_message(hook, "ControlProposed", f"; validator {form.format(f'{key[:6]}…{key[-4:]}')} would")
