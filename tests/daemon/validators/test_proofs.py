"""Receipts and anchors across changes of the validator set, verified with only
the genesis."""

import json
import os

import pytest

from lib.network import Failure, wait_until
from lib.output import for_people
from lib.receipts import check_receipt
from lib.validators import decide, open_network, turn, wait_for_epoch


def transactions(node):
    """(epoch, id) of every transaction in the node's blocks."""
    found = []
    for height in range(1, node.height() + 1):
        block = node.rpc("block.get", height=height)
        found += [(int(block["epoch"]), row["tx"]) for row in block["txs"]]
    return found


def check_receipts(net, node, folder):
    """Verify the receipt of every transaction offline. Returns the last receipt
    file of each epoch."""
    genesis = node.status()["genesis_hash"]
    path = os.path.join(folder, "receipt.json")
    last = {}
    for epoch, tx in transactions(node):
        node.cli("receipt", "get", tx, "--file", path, expect=0)
        shown = net.cli("receipt", "verify", path, "--genesis-hash", genesis,
                        expect=0).data
        if (int(shown["epoch"]), shown["tx"]) != (epoch, tx):
            raise Failure(f"a receipt of epoch {epoch} shows {shown}")
        with open(path) as file:
            last[epoch] = json.load(file)

    def proves_outcome(epoch, tx):
        """The checkpoint that covers the transaction may not be certified
        yet."""
        node.cli("receipt", "get", tx, "--file", path, expect=0)
        with open(path) as file:
            last[epoch] = json.load(file)
        proven = check_receipt(last[epoch], bytes.fromhex(genesis))
        return proven[0].hex() == tx and proven[2] is not None

    for epoch, file in list(last.items()):
        wait_until(f"a receipt of epoch {epoch} proves its outcome", 30,
                   lambda epoch=epoch, tx=file["tx"]:
                   proves_outcome(epoch, tx))
    return last


def check_borrowed(net, node, folder, last):
    """A receipt without its epoch proofs is rejected, unless --epochs supplies
    them from another receipt."""
    bare, whole = (os.path.join(folder, name) for name in ("bare", "whole"))
    newest = last[max(last)]
    with open(whole, "w") as file:
        json.dump(newest, file)
    with open(bare, "w") as file:
        json.dump({"receipt": newest["receipt"]}, file)
    words = ["receipt", "verify", bare, "--genesis-hash",
             node.status()["genesis_hash"]]
    refused = net.cli(*words, expect=6)
    if "epoch 1: it is missing" not in refused.out + refused.err:
        raise Failure(f"it is refused with {refused}")
    net.cli(*words, "--epochs", whole, expect=0)
    for epochs in ("none", ["none"], newest["epochs"][1:],
                   newest["epochs"][:1] + [newest["epochs"][1][:-2]]):
        with open(bare, "w") as file:
            json.dump({**newest, "epochs": epochs}, file)
        net.cli(*words, expect=6)
    net.cli(*words, "--epochs", os.path.join(folder, "nowhere"), expect=5)


def check_history(node, weights):
    """`validators --history` lists the decided weights, newest first."""
    key = node.status()["node_id"]
    rows = node.cli("validators", "--history", expect=0).data
    shown = [int(v["weight"]) for row in rows for v in row["validators"]
             if v["node_id"] == key]
    if shown != weights[::-1]:
        raise Failure(f"weights {shown}, not {weights[::-1]}")
    rows = node.cli("validators", "--history", "--limit", "2", expect=0).data
    if [row["epoch"] for row in rows] != ["3", "2"]:
        raise Failure(f"the last two epochs are {rows}")
    page, seen = node.rpc("validator.history", limit=1, epoch=2), []
    while page["cursor"]:
        seen += page["epochs"]
        page = node.rpc("validator.history", limit=1, cursor=page["cursor"])
    if [row["epoch"] for row in seen + page["epochs"]] != ["2", "1", "0"]:
        raise Failure(f"page by page the epochs are {seen}")


def check_signers(node):
    """Every block and checkpoint is signed by a quorum of its own epoch's
    validators."""
    rows = node.cli("validators", "--history", expect=0).data
    then = {row["epoch"]: {(v["node_id"], v["weight"])
                           for v in row["validators"]} for row in rows}
    seen = {"block": set(), "checkpoint": set()}
    # The last epoch may have only one block so far.
    top = node.height()
    wait_until("two further blocks are stored", 60, lambda: node.height() >= top + 2)
    heights = {"block": range(1, top + 1), "checkpoint": [
        int(row["height"]) for row in node.rpc("anchor.list")["anchors"]]}
    for command, of in heights.items():
        for height in of:
            shown = node.cli(command, str(height), expect=0).data
            signed = {(s["node_id"], s["weight"]) for s in shown["signatures"]}
            total = sum(int(weight) for _, weight in then[shown["epoch"]])
            if not signed <= then[shown["epoch"]] or (
                    int(shown["weight"]["signed"]) * 3 <= total * 2 or
                    int(shown["weight"]["total"]) != total):
                raise Failure(f"{command} {height} is signed by {shown}")
            seen[command].add(shown["epoch"])
    told = for_people(node, "block", "1")
    if ") in consensus epoch 0\n" not in told or seen["block"] != set(then):
        raise Failure(f"{seen}, and {told}")


@pytest.mark.slow
def test_proofs_after_validator_changes(context):
    """Transactions that a later validator accepted and signed can be verified
    with only the genesis, even after a founder has left."""
    net = open_network(context, observers=1)
    first, new = net.nodes[0], net.nodes[4]
    decide(net, "add KEY 100", new.node_id)
    turn(net, 1)
    net.propose("henry_dao", node=new)
    decide(net, "remove KEY", first.node_id)
    turn(net, 2)
    net.propose("alice_whale", node=new)
    for node in (first, new):
        last = check_receipts(net, node, context.folder)
        if sorted(last) != [0, 1, 2]:
            raise Failure(f"there are transactions of epochs {sorted(last)}")
    new.stop()
    net.cli("--data-dir", new.folder, "db", "check", expect=0)


def check_anchor_files(net, node, height, folder):
    """An anchor file is verified offline with the genesis; without the genesis,
    the validator set must come from a node."""
    path, bare = (os.path.join(folder, name) for name in ("anchor", "bare"))
    genesis = ["--genesis", os.path.join(node.folder, "genesis.json")]
    alone = ["--socket", os.path.join(folder, "nobody"), "--data-dir",
             os.path.join(folder, "empty"), "anchor", "verify"]
    node.cli("anchor", "get", height, "--file", path, expect=0)
    shown = net.cli(*alone, path, *genesis, expect=0).data
    if (shown["height"], shown["validators_from"], shown["anchor_from"]) != (
            height, "genesis", "file"):
        raise Failure(f"the anchor of {height} shows {shown}")
    refused = net.cli(*alone, path)
    if refused.code == 0 or "--genesis" not in refused.out:
        raise Failure(f"without a genesis: {refused}")
    with open(path) as file:
        text = file.read()
    with open(bare, "w") as file:
        file.write(text[:-9])
    net.cli(*alone, bare, *genesis, expect=6)
    net.cli(*alone, path, "--epochs", bare, *genesis, expect=6)
    whole = json.loads(text)
    forged = {**whole["checkpoint"], "state_root": "11" * 32}
    root = {**whole["anchor"], "outcome_root": "11" * 32}
    with open(bare, "w") as file:
        json.dump({**whole, "anchor": {**root, "state": "confirmed"}}, file)
    shown = net.cli(*alone, bare, *genesis, expect=6).data
    if shown["anchor"]["outcome_root"] is not None or shown["error"]["name"] != "not_proven":
        raise Failure(f"a file proves what only a gateway has: {shown}")
    for other in ({"checkpoint": forged}, {"genesis_hash": "11" * 32},
                  {"anchor": {**whole["anchor"], "checkpoint": "11" * 32}},
                  {"anchor": root},
                  *([{"epochs": []}] if whole["epochs"] else [])):
        with open(bare, "w") as file:
            json.dump({**whole, **other}, file)
        net.cli(*alone, bare, *genesis, expect=6)
    if whole["epochs"]:
        net.cli(*alone, bare, "--epochs", path, *genesis, expect=0)
    shown = node.cli("--data-dir", os.path.join(folder, "empty"), "anchor",
                     "verify", height).data
    if shown["validators_from"] != "node":
        raise Failure(f"without a genesis the node is asked: {shown}")


def check_anchors(net, node, folder):
    """`anchor verify` requests the proof of each epoch's validator set."""
    words = ["--data-dir", node.folder, "anchor", "verify"]
    epochs = set()
    for row in node.rpc("anchor.list")["anchors"]:
        shown = node.cli(*words, row["height"], expect=0).data
        signed = [c["text"] for c in shown["checks"] if c["name"] == "signed"]
        of = node.rpc("checkpoint.get", height=int(row["height"]))
        if signed != ["by weight {signed} of {total}".format(**of["weight"])]:
            raise Failure(f"the anchor of {row['height']} is signed {signed}")
        if of["epoch"] not in epochs:
            check_anchor_files(net, node, row["height"], folder)
        epochs.add(of["epoch"])
    if len(epochs) < 2:
        raise Failure(f"all anchors are of epochs {epochs}")


def test_proofs_of_epochs(context):
    """Every receipt of four epochs verifies with only the genesis, also in the
    second implementation and from a node that was offline, and `db check`
    verifies all epochs."""
    net = open_network(context, "checkpoint.ms=200", "checkpoint.blocks=1")
    first, away = net.nodes[0], net.nodes[3]
    for epoch, weight in enumerate((120, 140, 90), 1):
        decide(net, f"add KEY {weight}", first.node_id)
        for node in net.alive:
            wait_for_epoch(node, epoch)
        if epoch == 1:
            away.kill()
    net.propose("henry_dao", node=first)
    last = check_receipts(net, first, context.folder)
    if sorted(last) != [0, 1, 2, 3]:
        raise Failure(f"there are transactions of epochs {sorted(last)}")
    check_borrowed(net, first, context.folder, last)
    check_history(first, [100, 120, 140, 90])
    check_anchors(net, first, context.folder)
    check_signers(first)
    away.start()
    wait_for_epoch(away, 3)
    check_receipts(net, away, context.folder)
    for node in (first, away):
        node.stop()
        found = net.cli("--data-dir", node.folder, "db", "check",
                          expect=0).data
        if found["epochs"] != "3":
            raise Failure(f"db check of {node.name} found {found}")
