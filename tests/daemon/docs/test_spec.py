"""Comparison of the node with a client written from the documentation alone.

lib/wallet.py, lib/genesis.py, lib/states.py and lib/receipts.py share no code with
the product."""

import json
import os
import re

from lib.assertions import expect_equal
from lib.genesis import Genesis
from lib.network import Failure, wait_until
from lib.receipts import check_receipt, transaction_in
from lib.states import State
from lib.wallet import Key

# No blocks are produced while idle, and transferred stake matures immediately.
QUIET = ["consensus.heartbeat_ms=0", "stake.maturity_ms=0",
         "checkpoint.ms=3600000"]


def genesis_of(net):
    with open(os.path.join(net.nodes[0].folder, "genesis.json")) as file:
        return json.load(file)


def test_spec_states(context):
    """The state roots of the genesis and after a transfer to a new account can be
    computed from the specification."""
    net = context.network(fast=False, params=QUIET)
    node = net.nodes[0]
    file = genesis_of(net)
    genesis = Genesis(file, context.source / "doc" / "spec")
    expect_equal("hash", node.status()["genesis_hash"], genesis.hash.hex())
    state = State(genesis)
    expect_equal("genesis", node.status()["state_root"], state.root().hex())
    sent = node.cli("stake", "transfer", Key().public.hex(), "100", "--as",
                    "alice_whale", expect=0).data
    state.apply(node.rpc("block.get", height=1), [
        transaction_in(node.rpc("receipt.get", tx=sent["tx"]))])
    wait_until("the root is that of block 1", 60,
               lambda: node.status()["state_height"] == "1")
    expect_equal("transfer", node.status()["state_root"], state.root().hex())


def test_spec_genesis(context):
    """Each permitted form of a genesis file has the hash that the specification
    defines."""
    net = context.network(council="threshold=2 delayed=1 alice_whale,bob_dev",
                          params=["consensus.drift_ms=999"])
    spec = context.source / "doc" / "spec"
    file = genesis_of(net)
    net.down()
    plain = Genesis({**file, "parameters": {}}, spec)
    defaults = {name: str(value) for name, value in
                {**plain.network, **plain.governance}.items()}
    file["parameters"] = dict(reversed([
        (name, int(value)) for name, value in file["parameters"].items()
        if value != defaults[name]]))
    if "consensus.drift_ms" not in file["parameters"] or \
            "consensus.delta_ms" in file["parameters"]:
        raise Failure(f"not what differs: {file['parameters']}")
    file["council"]["members"].reverse()
    file["accounts"][3]["excluded"] = 1
    del file["accounts"][4]["name"], file["validators"][1]["name"]
    without = {name: value for name, value in file.items()
               if name not in ("council", "parameters")}
    for i, each in enumerate((file, without)):
        path = os.path.join(context.folder, f"genesis{i}.json")
        with open(path, "w") as out:
            json.dump(dict(reversed(each.items())), out)
        made = net.cli("--data-dir", os.path.join(context.folder, f"data{i}"),
                       "init", "--genesis", path, "--genesis-hash",
                       Genesis(each, spec).hash.hex(), expect=0).data
        expect_equal(path, made["genesis_hash"],
                     Genesis(each, spec).hash.hex())


def test_spec_receipt(context):
    """An independent verifier accepts a receipt, and rejects it if a byte is
    changed."""
    net = context.network(params=["standard.voting_ms=600000"])
    genesis = bytes.fromhex(net.nodes[0].status()["genesis_hash"])
    number = net.propose("henry_dao")
    net.wait_state(number, "voting")
    vote = net.nodes[1].cli("vote", str(number), "for", "--as", "bob_dev",
                            expect=0).data
    path = os.path.join(context.folder, "receipt.json")

    def covered():
        net.nodes[2].cli("receipt", "get", vote["tx"], "--file", path,
                         expect=0)
        with open(path) as file:
            receipt = json.load(file)
        return receipt if check_receipt(receipt, genesis)[2] is not None \
            else None
    receipt = wait_until("a checkpoint covers the vote", 30, covered, 0.3)
    expect_equal("proven", (vote["tx"], int(vote["height"]), 0),
                 (receipt["tx"], *check_receipt(receipt, genesis)[1:]))
    proof = bytearray.fromhex(receipt["receipt"])
    for place in range(0, len(proof), len(proof) // 60):
        proof[place] ^= 1
        try:
            check_receipt({"receipt": proof.hex()}, genesis)
        except (ValueError, IndexError):
            proof[place] ^= 1
        else:
            raise Failure(f"byte {place} of {len(proof)} may be changed")


def documented(context, method, above, then=r"[`\[]"):
    """Return the result fields that doc/reference/rpc.md lists under the path
    `above`."""
    page = (context.source / "doc/reference/rpc.md").read_text()
    section = page.split(f"\n## {method}\n")[1].split("\n## ")[0]
    answer = section.split("\nAnswer:")[1]
    return set(re.findall(rf"^\| `{re.escape(above)}(\w+){then}", answer,
                          re.MULTILINE))


def test_spec_audit(context):
    """Audit log entries have the fields that doc/reference/rpc.md lists."""
    node = context.network(validators=1).nodes[0]
    node.rpc("log.level", level="info")
    for entry in node.rpc("audit.tail")["entries"]:
        expect_equal("audit.tail", set(entry),
                     documented(context, "audit.tail", "entries[]."))


def expect_fields(context, method, above, value):
    """`value` has every documented field that cannot be absent, and no undocumented field."""
    optional = documented(context, method, above, r"(?:\[\])?` \| [^|]* or absent ")
    expect_equal(f"{method} {above}", set(value) - optional,
                 documented(context, method, above) - optional)


def test_spec_simulation(context):
    """The simulation of a payment has the fields that doc/reference/rpc.md lists."""
    net = context.network(chains=1, validators=1)
    chain = net.chains[0]
    layout = (b"\1\7" + chain.id.to_bytes(8, "big") + b"\0" + b"\x11" * 20 +
              (1).to_bytes(32, "big"))
    answer = wait_until(
        "the chain is open", 60, lambda: net.nodes[0].rpc(
            "action.simulate", type="treasury", actions=layout.hex()), 0.3)
    method = "action.simulate"
    expect_fields(context, method, "", answer)
    for name in ("calls", "changes"):
        if not answer[name]:
            raise Failure(f"no {name}: {answer}")
        for row in answer[name]:
            expect_fields(context, method, name + "[].", row)
