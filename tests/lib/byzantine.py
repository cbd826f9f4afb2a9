"""Validators that break the protocol, and the evidence against them."""

import json
import os
import random
import subprocess

from lib.network import Failure, wait_until
from lib.processes import dismiss

PARAMS = ["standard.voting_ms=7000000", "proposal.max_open=100"]
VOTERS = [(f"voter{i}", 1000 + i, 1) for i in range(8)] + \
    [("proposer", 1000000, 10), ("witness", 5000, 5)]


class Villain:
    """An attacker that kills `node` and uses its validator key: see
    byzantine.c."""

    def __init__(self, context, net, node, attack, victims=None):
        if node.alive:
            node.kill()
        victims = victims or net.alive
        with open(os.path.join(node.folder, "genesis.json")) as file:
            keys = [v["key"] for v in json.load(file)["validators"]]
        self.words = [
            os.path.join(context.build, "tests/daemon/programs", "byzantine"),
            attack, node.folder, victims[0].status()["genesis_hash"],
            f"{keys.index(node.node_id) if node.node_id in keys else 0}/{len(keys)}"]
        self.words += [f"{v.node_id}@{v.p2p.split('@')[-1]}" for v in victims]

    def __enter__(self):
        self.process = subprocess.Popen(
            self.words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True)
        said = []
        while "done\n" not in said:
            said.append(self.process.stdout.readline())
            if not said[-1]:
                self.process.wait()
                raise Failure(f"the villain ended: {said}")
        return self

    def __exit__(self, *_):
        dismiss(self.process)


def start(context, params=(), **options):
    net = context.network(voters=VOTERS, params=[*PARAMS, *params], **options)
    number = net.propose("proposer")
    for node in net.nodes:
        net.wait_state(number, "voting", node)
    return net, number


def cast_ballots(net, number, voters=6):
    """Submit a ballot to each node in turn, and wait until it is finalised."""
    for i in range(voters):
        node = net.alive[i % len(net.alive)]
        result = node.cli("--timeout", "20", "vote", str(number),
                          random.choice(["for", "against"]),
                          "--as", f"voter{i}")
        if result.code != 0:
            raise Failure(f"{node.name}: a vote ends with exit {result.code}: "
                          f"{result.out}")


def evidence(node):
    return [(e["kind"], e["signer"]) for e in
            node.rpc("evidence.list", limit=200)["evidence"]]


def contradict(context, net, node, victims):
    """Sign conflicting votes with the node's key until every victim has
    evidence."""
    height = node.height()
    wait_until("it has voted", 300, lambda: node.height() > height + 20)
    with Villain(context, net, node, "double", victims):
        for victim in victims:
            wait_until(f"{victim.name} has evidence", 90,
                       lambda victim=victim: evidence(victim))


def alerts(node, kind):
    return [row for row in node.cli("alerts", "--kind", kind, expect=0).data
            if row["kind"] == kind]


def wait_alert(net, kind, node):
    """Wait until every node has exactly one alert of this kind, about
    `node`."""
    for one in net.alive:
        wait_until(f"{one.name} alerts of {kind}", 30,
                   lambda one=one: alerts(one, kind))
        found = alerts(one, kind)
        if [row["accounts"] for row in found] != [[node.node_id]]:
            raise Failure(f"{one.name}: {found}")
    return found[0]


def doctor_says(node):
    rows = node.cli("doctor").data
    return "".join(row["text"] for row in rows
                   if row["name"] == "evidence" and not row["ok"])
