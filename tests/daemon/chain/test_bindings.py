"""A gateway belongs to one network, and a network can give up its contracts. Skipped without
anvil."""

import os
import shutil

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import network, verified_network, wait_status
from lib.decisions import FRIEND, decide
from lib.evm import COIN
from lib.payments import node_secret
from lib.providers import configure
from lib.relaying import pay, status
from lib.safeguards import chain_health, send_as, signers

pytestmark = pytest.mark.idle


def second_network(context, first):
    """Start a network with another genesis, but with the chain keys and the contracts of the
    node `first`. Returns that network."""
    net = network(context, chains=0, validators=1, chain_id="successor-1")
    node, = net.nodes
    node.stop()
    for name in ("chain.key", "payer.key"):
        shutil.copy(os.path.join(first.folder, "keys", name), os.path.join(node.folder, "keys"))
    with open(os.path.join(first.folder, "config.yaml")) as source, \
            open(os.path.join(node.folder, "config.yaml"), "a") as target:
        target.write("".join(source.read().partition("main_chain:")[1:]))
    configure(node, stagger_ms=500)
    node.start()
    return net


def hand_over(node, main, successor, epoch, nonce):
    """Start a handover to the network of the node `successor`, without a vote. Returns the
    signers."""
    members = signers(main, node_secret(node, "chain"))
    send_as(main, main.gateway, main.gateway, "handOver(bytes32,bytes,uint64,uint64)",
            "0x" + successor.status()["genesis_hash"], members, epoch, nonce)
    return members


def complete_handover(main, members):
    notice_end = int(main.cast("call", main.gateway, "safety()")[2 + 64:2 + 128], 16)
    main.rpc("evm_mine", notice_end)
    main.send(main.gateway, "completeHandOver(bytes)", members)


def test_gateway_changes_networks_only_by_a_handover(context):
    """A network with copied keys does not attest another network's gateway. After a handover
    it does, and ignores the earlier events, while the first network stops using it."""
    net, node, main = verified_network(context)
    decide(net, [pay(main, FRIEND, 7)])
    other = second_network(context, node)
    successor, = other.nodes
    row = wait_status(successor, "the gateway is refused",
                      lambda row: "belongs to another network" in row["problem"])
    expect("open, and attestations", (row["open"], row["said"]), (False, 0))
    expect("its network", row["network"], node.status()["genesis_hash"])

    members = hand_over(node, main, successor, 1, 0)
    row = wait_status(node, "the handover is seen", lambda row: "handover_from_ms" in row)
    expect_in("a handover is pending", row["deposits_refused"])
    complete_handover(main, members)
    wait_status(node, "the first network stops",
                lambda row: "belongs to another network" in row.get("deposits_refused", ""))
    row = wait_status(successor, "the successor has verified the vault", lambda row: row["vault"])
    expect("the vault, and the next nonce", (row["vault"]["equal"], row["next_nonce"]), (True, "0"))
    decide(other, [pay(main, FRIEND, 5)])
    expect("both payments", main.balance(FRIEND), 12)
    expect("an alarm", "ALARM" in successor.log(), False)


def test_closed_chain_opens_again(context):
    """Validators do not attest the contracts of a closed chain again until the gateway starts
    at the network's next epoch and nonce."""
    net, node, main = verified_network(context)
    payer = status(node)["payer"]["address"]
    main.rpc("anvil_setBalance", payer, "0x0")
    decide(net, [pay(main, FRIEND, 7)], "queued")
    decide(net, [("constitutional", "Close", [f"close-chain {main.id}"])])
    expect("closing, while the payment is not relayed", status(node)["closing"], True)
    main.rpc("anvil_setBalance", payer, hex(COIN))
    row = wait_status(node, "the chain is closed",
                      lambda row: "the chain is closed" in row["problem"])
    expect("the status", (row["open"], row["closed"], row["first_epoch"], row["first_nonce"]),
           (False, True, "2", "1"))
    expect("deposits", row["deposits_refused"], "the main chain is closed")

    members = hand_over(node, main, node, row["first_epoch"], row["first_nonce"])
    complete_handover(main, members)
    wait_status(node, "the chain is open", lambda row: row["open"] and row["vault"])
    decide(net, [pay(main, FRIEND, 5)])
    expect("both payments", main.balance(FRIEND), 12)
    expect("the vault", status(node)["vault"]["equal"], True)
    expect("health", chain_health(node)["ok"], True)
