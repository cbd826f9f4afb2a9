"""What is looked at before anything goes to a chain, what does not go there,
and a network that has none. Faults on the way: test_chainfaults.py."""

import os
import pathlib
import re
import shutil

import pytest

from lib.assertions import expect
from lib.chain_network import (network, open_chains, verified_network, wait_final, wait_outcome,
                               wait_stake, wait_status)
from lib.decisions import FRIEND, OTHER, call, decide, passed, propose, vote_for
from lib.evm import COIN
from lib.network import Failure, wait_until
from lib.output import short_key
from lib.relaying import batch, pay, status, wait_batch, wait_problem

pytestmark = pytest.mark.idle

REFUSED = 1


def without_chain(config):
    return re.sub(r"main_chain:\n(  .*\n)+", "", config)


def test_relay_cancelled(context):
    """The council vetoes what waits to be signed: it is cancelled on the chain,
    and the next batch goes through"""
    net = network(context, validators=2,
                  council="threshold=2 delayed=2 alice_whale,bob_dev,grace_investor")
    main, = net.chains
    # A veto is possible only until the chain batch is certified, which needs both validators.
    absent = net.nodes[1]
    text = pathlib.Path(absent.folder, "config.yaml").read_text()
    configure(absent, without_chain(text))
    number, = passed(net, pay(main, FRIEND, 7))
    wait_batch(net, number, "is there", lambda b: b["state"] == "signing")
    for member in ("alice_whale", "bob_dev"):
        net.nodes[0].cli("proposal", "veto", str(number), "--reason",
                         "Not so", "--as", member, expect=0)
    net.wait_state(number, "cancelled")
    configure(absent, text)
    wait_final(net, "the chain batch is cancelled on the chain",
               lambda: batch(net.nodes[0], number)["state"] == "cancelled")
    expect("coins", main.balance(FRIEND), 0)
    decide(net, [pay(main, OTHER, 5)])
    expect("coins of the next", main.balance(OTHER), 5)


def test_relay_simulated(context):
    """What actions would do is said before anybody votes on them, with what
    they change; a batch that fails is tried, sent all the same, and settled
    with its reason"""
    net = network(context, validators=2, stagger_ms=500)
    main, = net.chains
    number, too_much = propose(net, [
        ("treasury", "Good", [f"transfer {main.id} coin {FRIEND} 5",
                              f"transfer {main.id} {main.token} {OTHER} 6"]),
        pay(main, FRIEND, 10 ** 30)])
    shown = net.nodes[1].rpc("action.simulate", proposal=number)
    expect("outcome", (shown["ok"], [c["ok"] for c in shown["calls"]]),
           (True, [True, True]))
    expect("changes", [(c["from"], c["to"]) for c in shown["changes"]],
           [("0", "0.000000000000000005"), ("0", "0.000000000000000006")])
    shown = net.nodes[1].rpc("action.simulate", proposal=too_much)
    expect("outcome", (shown["ok"], shown["changes"]), (False, []))
    if "InsufficientBalance" not in shown["reason"]:
        raise Failure(f"the reason is {shown['reason']!r}")
    vote_for(net, [too_much])
    wait_outcome(net, too_much, "execution-failed")
    settled = batch(net.nodes[1], too_much)["settled"]
    told = net.nodes[0].rpc("proposal.get", proposal=too_much)["reason"]
    if "InsufficientBalance" not in settled["reason"] or \
            settled["reason"] not in told:
        raise Failure(f"the reason is {settled['reason']!r}, {told!r}")


def test_relay_vault_differs(context):
    """While the vault counts less than the ledger, every node reports it and a
    release is cancelled. Stake is released once the sums agree again."""
    net, node, main = verified_network(context, validators=2)
    node.cli("key", "new", "mallory", expect=0)
    node.cli("stake", "deposit", "mallory", "50", "--from", "faucet", expect=0)
    wait_stake(node, "mallory", 50, "stake_mature")
    total = main.call(main.vault, "total()(uint64)")
    slot = main.rpc("eth_getStorageAt", main.vault, "0x0", "latest")
    wrong = (int(slot, 16) & ~(2 ** 64 - 1)) | (total - 1)
    main.rpc("anvil_setStorageAt", main.vault, "0x" + "0" * 64,
             f"0x{wrong:064x}")
    expect("total", main.call(main.vault, "total()(uint64)"), total - 1)
    for each in net.nodes:
        wait_status(each, "the difference is seen", lambda row: not row["vault"]["equal"])
    expect("health", node.rpc("node.health")["healthy"], False)
    node.cli("stake", "withdraw", OTHER, "20", "--as", "mallory", expect=0)
    row = wait_until("there is a batch", 60, lambda: next(iter(
        node.rpc("execution.list")["executions"]), None))
    wait_status(node, "it is settled", lambda seen: seen["settled"] == "1")
    shown = node.rpc("execution.show", chain=row["chain"], nonce=row["nonce"])
    expect("its state, and the tokens released", (shown["state"], main.tokens(OTHER)),
           ("cancelled", 0))
    main.rpc("anvil_setStorageAt", main.vault, "0x" + "0" * 64, slot)
    for each in net.nodes:
        wait_status(each, "the sums agree", lambda row: row["vault"]["equal"])
    wait_stake(node, "mallory", 50, "stake_mature")
    node.cli("stake", "withdraw", OTHER, "20", "--as", "mallory", expect=0)
    wait_final(net, "the tokens are there", lambda: main.tokens(OTHER) == 20 * COIN)


def test_relay_taking_power(context):
    """In a network of the first version a technical proposal may decide to use
    the gateway's own functions, and no validator signs that; from the version
    after it on it is refused, and a constitutional one may do it"""
    net = network(context, "protocol=1", "consensus.heartbeat_ms=5000", validators=1)
    node, main = net.nodes[0], net.chains[0]
    take = call(main, main.gateway, "allowEmergency(address,bytes4,bool)",
                main.gateway, "0x4f1ef286", "true")
    net.cli("--socket", net.nodes[0].socket, "proposal", "submit", "--as",
            "henry_dao", "--type", "constitutional", "--title", "Too early",
            "--action", take, expect=REFUSED)
    taken, = propose(net, [("technical", "All of it", [take])])
    vote_for(net, [taken])
    expect("signatures", wait_problem(net, taken, "not signed")["signed"]["weight"], "0")

    # The upgrade must be executed below its height, which heartbeats alone reach in minutes.
    height = node.height() + 50
    decide(net, [("technical", "The next version",
                  [f"upgrade 2 {'ab' * 32} {height}"])])
    expect("signatures since then", batch(node, taken)["signed"]["weight"], "0")
    while node.height() <= height:
        node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0)
    refused = net.nodes[0].cli(
        "proposal", "submit", "--as", "henry_dao", "--type", "technical",
        "--title", "Again", "--action", take, expect=REFUSED)
    if "constitutional" not in refused.err + refused.out:
        raise Failure(f"{refused.out} {refused.err}")
    propose(net, [("constitutional", "As it should be", [take])])


def begin_anew(net, change):
    """From the genesis on, with `change` made to the last node's settings;
    returns what they were."""
    path = os.path.join(net.nodes[-1].folder, "config.yaml")
    for node in net.nodes:
        node.stop()
        shutil.rmtree(os.path.join(node.folder, "db"))
        # Its header alone: nothing was signed.
        os.truncate(os.path.join(node.folder, "keys", "sign.log"), 80)
    with open(path) as file:
        text = file.read()
    with open(path, "w") as file:
        file.write(change(text))
    for node in net.nodes:
        node.start(ready=False)
    return text


def configure(node, text):
    node.stop()
    with open(os.path.join(node.folder, "config.yaml"), "w") as file:
        file.write(text)
    node.start()


def test_relay_unlinked(context):
    """A validator without a chain in its configuration does its part of
    everything else, and the others name it until it has one"""
    net = context.network(chains=1)
    late = net.nodes[3]
    text = begin_anew(net, without_chain)
    wait_until("the others name it", 30, lambda:
               "1 of the validators have not linked an EVM address yet, including "
               in (problem := status(net.nodes[0])["problem"]) and
               short_key(late) in problem)
    expect("chains of its own", late.rpc("chain.status"), [])
    late.cli("delegate", "set", "alice_whale", "--as", "bob_dev", expect=0)
    configure(late, text)
    open_chains(net)


def test_relay_not_open(context):
    """As long as too few validators vouch for the same contracts the chain is
    not open, and its status says so"""
    net = context.network(chains=1, validators=2)
    last = net.nodes[-1]
    text = begin_anew(net, lambda text: re.sub(
        r"(parameters: )\S+", rf"\g<1>{net.chains[0].token}", text))
    wait_until("the first says why", 30, lambda: "too few validators have "
               "attested" in status(net.nodes[0])["problem"])
    wait_until("the last says why", 30, lambda: "parameters: "
               in status(last)["problem"])
    configure(last, text)
    open_chains(net)
    expect("what is left to say", status(net.nodes[0])["problem"], "")


def test_relay_no_chain(context):
    """Without a chain, actions for one are refused, and every eighth checkpoint
    goes into each node's own journal, whose lines hang on each other"""
    # Maturing stake and new governance epochs would add checkpoints, and so a third anchor.
    net = context.network(params=["checkpoint.ms=200", "checkpoint.blocks=1",
                                  "stake.maturity_ms=3600000", "epoch.length_ms=3600000"])
    node = net.nodes[0]
    expect("chains", node.rpc("chain.status"), [])
    refused = node.cli("proposal", "submit", "--as", "henry_dao", "--type",
                       "treasury", "--title", "Coins", "--action",
                       f"transfer 31337 coin {FRIEND} 1")
    expect("refusal", refused.data["error"]["name"], "no_main_chain")

    def anchors(of):
        """Something new is what makes a checkpoint."""
        of.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale",
               expect=0)
        return [row["height"] for row in of.rpc("anchor.list")["anchors"]]
    wait_until("there are two anchors", 60, lambda: len(anchors(node)) == 2)
    rows = node.rpc("anchor.list")["anchors"]
    expect("states", {row["state"] for row in rows}, {"local"})
    expect("the latest", node.rpc("anchor.status"), rows[0])
    expect("the command", node.cli("anchor", "status", expect=0).data, rows[0])
    expect("the latest one", node.cli("anchor", "list", "--limit", "1",
                                      expect=0).data, rows[:1])
    verify = ["--data-dir", node.folder, "anchor", "verify"]
    expect("anchor verify", node.cli(*verify, rows[1]["height"],
                                     expect=0).data["valid"], True)
    # Who asks a chain gets no word of the node in its place.
    asked = node.cli(*verify, rows[1]["height"], "--gateway", FRIEND)
    expect("anchor verify without an end point", asked.data["error"]["name"],
           "chain_unreachable")
    expect("members", set(rows[0]), {
        "height", "checkpoint", "state_root", "outcome_root", "state",
        "signed", "block", "tx", "relayer", "fee_wei", "made_ms"})
    expect("order", int(rows[0]["height"]) > int(rows[1]["height"]), True)
    shown = node.rpc("checkpoint.get", height=int(rows[1]["height"]))
    expect("state root", rows[1]["state_root"], shown["state_root"])
    node.kill()
    node.start()
    expect("after a crash", node.rpc("anchor.list")["anchors"], rows)
    path = os.path.join(node.folder, "anchors.log")
    with open(path, "rb+") as file:
        words = file.read().split(b"\n")[1].split(b" ")
        file.seek(0)
        file.seek(file.read().index(words[2]))
        file.write(b"0" if words[2][:1] != b"0" else b"1")
    expect("exit of anchor verify with a changed line",
           node.cli(*verify, rows[1]["height"]).code, 6)
