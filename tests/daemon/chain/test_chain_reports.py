"""The reports of the chain commands about states that take long to reach, and about a node or
an RPC endpoint that returns wrong results. The tests edit the responses of a healthy network.
Skipped without anvil."""

import json
from typing import Any

import pytest

from lib.chain_console import CHECK_FAILED, FAILED, NOT_FOUND, USAGE, Console, Edits, main_chain
from lib.chain_network import verified_network, wait_anchored
from lib.context import Context
from lib.decisions import FRIEND, decide
from lib.evm import COIN, IMPLEMENTATION
from lib.safeguards import forge_rotation

pytestmark = [pytest.mark.slow, pytest.mark.core]

TOKEN = 10 ** 6
TIME = "1700000000000"
ZEROS, OTHER_HASH = "0x" + "00" * 32, "11" * 32
SHORT_VAULT = {"vault": {"state": str(9 * TOKEN), "contract": str(7 * TOKEN), "equal": False},
               "vault_tokens": str(6 * TOKEN)}
UNSIGNED = {"epoch": "3", "made_ms": TIME, "certified": False,
            "signed": {"weight": "1", "needed": "67"},
            "missing": [f"{i:064x}" for i in range(64)], "missing_names": [None] * 64}

# Fields of chain.status, and the text that they cause.
STATUS: list[tuple[dict[str, Any], str]] = [
    ({"calls": {"last_day": "5", "per_day": "9", "budget": "7", "over_budget": True}},
     "9 a day at the current rate, budget of 7 ✗"),
    ({"configured": False}, "this node is not configured for this chain"),
    ({"reachable": False, "problem": "no route", "calls": None}, "not used ✗"),
    ({"reachable": False, "head": "0", "spent_gas": None}, "not contacted yet"),
    ({"endpoint_warning": "a stale endpoint"}, "warning a stale endpoint"),
    ({"epoch": "3", "gateway_epoch": "1"}, "behind the validator set by 2 changes"),
    ({"rotations": [{**UNSIGNED, "certified": True}, UNSIGNED]},
     "epoch 3, signed by weight 1 (67 required); 64 signatures missing"),
    ({"spent_gas": "5", "spent_wei": "5", "spent_transactions": "1",
      "spent_period_ms": "86400000"}, "(5 gas, 1 transaction) in the last 24 hours"),
    (SHORT_VAULT, "the contract counts 7 tokens and owns 6 tokens"),
    ({"deposits_refused": "a reason"}, "deposits refused: a reason"),
    ({"keys_stolen": True}, 'the guards must run "chain freeze"'),
    ({"keys_stolen": True, "frozen_since_ms": TIME}, "the freeze must remain"),
    ({"open": False, "closed": True, "first_epoch": "4", "first_nonce": "9"},
     "reopens with gateway epoch 4 and nonce 9"),
    ({"held": "2"}, "delayed 2 by the gateway")]
DOCTOR_FAILURES: list[tuple[dict[str, Any], str]] = [
    ({"open": False, "closed": True}, "the chain is closed; to open it again"),
    ({"open": False, "configured": False}, "this node has no contracts for it"),
    ({"open": False, "said": 1}, "contracts attested by 1 validator"),
    ({"configured": False}, "restart the node, which has not loaded the chain"),
    ({"payer": None}, "no payer key"),
    ({"rotations": [UNSIGNED]}, "more; start these nodes"),
    ({**SHORT_VAULT, "reconcile": "reconcile 1"}, "depositors share the loss")]
DOCTOR_NOTES: list[tuple[dict[str, Any], str]] = [
    ({"closing": True}, "the chain is being closed"),
    ({"endpoint_warning": "a stale endpoint"}, "a stale endpoint"),
    ({"main": False}, "no account is credited")]


def console(context: Context) -> Console:
    net, _, chain = verified_network(context, stagger_ms=None)
    return Console(net, chain)


def check_status(c: Console) -> None:
    for fields, text in STATUS:
        c.shows("chain status", text, edits=main_chain(**fields))
    c.shows("chain status", "this network has no EVM chain", edits={"chain.status": list.clear})
    signer = c.node.rpc("chain.status")[0]["signer"]
    replaced: Edits = {"voter.get": lambda voter: voter.update(eth_address=FRIEND)}
    c.shows("chain signers", signer, absent="not a signer yet")
    for command in ("chain signers", "chain doctor"):
        c.shows(command, f"not a signer yet; its signer is still {signer}", edits=replaced)


def check_doctor_with_node(c: Console) -> None:
    for fields, text in DOCTOR_FAILURES:
        c.shows("chain doctor", text, code=CHECK_FAILED, edits=main_chain(**fields))
    for fields, text in DOCTOR_NOTES:
        c.shows("chain doctor", text, edits=main_chain(**fields))
    c.shows("chain doctor", "has no EVM chain", code=FAILED, edits={"chain.status": list.clear})
    c.shows("chain doctor", f"chain {c.chain.id}", "chain 5", code=CHECK_FAILED,
            edits={"chain.status": lambda rows: rows.append({**rows[0], "chain": "5"})})
    contracts = c.node.rpc("chain.status")[0]["contracts"]
    for name in ("parameters", "treasury"):
        c.shows("chain doctor", "unknown code; check the address", code=CHECK_FAILED,
                edits=main_chain(contracts={**contracts, name: FRIEND}))

    def other_weight(result: Any) -> None:
        if "epoch" not in result:
            result["members"][0]["weight"] = "7"
    for fields, text in (({"open": False}, "signers or their weights differ"),
                         ({"epoch": "0"}, "already has the next validator set"),
                         ({"epoch": "2"}, "the current validators relay the signed rotation")):
        c.shows("chain doctor", text, code=CHECK_FAILED,
                edits={**main_chain(**fields), "chain.members": other_weight})


def check_doctor_with_endpoint(c: Console) -> None:
    chain = c.chain
    for row, method, about in (
            ("gateway", "eth_getStorageAt", IMPLEMENTATION),
            ("treasury", "eth_call", chain.selector("gateway()")),
            ("members", "eth_call", chain.selector("membersHash()")),
            ("payer", "eth_getBalance", c.node.rpc("chain.status")[0]["payer"]["address"])):
        with c.faulty(method, about=about) as endpoint:
            rows = json.loads(c.shows(f"chain doctor {endpoint} -o json", code=CHECK_FAILED))
        assert row in [each["name"] for each in rows if "injected" in each["text"]], rows
    with c.faulty("eth_call", "0x" + FRIEND[2:].zfill(64), chain.selector("gateway()")) as endpoint:
        c.shows(f"chain doctor {endpoint}", "controlled by a different gateway", code=CHECK_FAILED)


def check_deposits(c: Console) -> None:
    chain, before = c.chain, c.chain.tokens(c.chain.vault)
    deposit, backing = (f"stake deposit {who} 5 --from faucet" for who in ("henry_dao", "none"))
    for command, text in (("stake deposit henry_dao 5", "--from is required"),
                          ("stake deposit henry_dao many --from faucet", "many"),
                          ("stake transfer bob_dev many --as henry_dao", "many"),
                          ("stake withdraw 0x12 5 --as henry_dao", "invalid EVM address")):
        c.shows(command, text, code=USAGE)
    for fields, text in (({"keys_stolen": True}, "refused: stolen keys may control the gateway"),
                         ({"deposits_refused": "a reason"}, "refused: a reason"),
                         ({"main": False}, "the network has no open main chain")):
        c.shows(deposit, text, code=FAILED, edits=main_chain(**fields))
    with c.faulty("eth_call") as endpoint:
        c.shows(f"{deposit} {endpoint}", "injected", code=FAILED)
    c.shows(f"stake deposit {c.json('key new stranger')['public_key']} 5 --from faucet --dry-run",
            "no account has this key yet")
    recorded = str((before // COIN - 8) * TOKEN)
    c.shows(f"{backing} --dry-run", "4 tokens would be lost", "deposits of 8 tokens are not final",
            code=FAILED,
            edits=main_chain(unbacked=str(9 * TOKEN),
                             vault={"state": recorded, "contract": recorded, "equal": True}))
    assert chain.tokens(chain.vault) == before
    c.shows(backing, "the tokens back existing stake",
            edits=main_chain(unbacked=str(5 * TOKEN), vault=None))
    assert chain.tokens(chain.vault) == before + 5 * COIN


def test_status_doctor_and_deposits(context: Context) -> None:
    """`chain status` and `chain doctor` name each problem of a chain, the doctor attributes a
    failed call to its check, and an unsafe deposit moves no tokens."""
    c = console(context)
    check_status(c)
    check_doctor_with_node(c)
    check_doctor_with_endpoint(c)
    check_deposits(c)
    forge_rotation(c.net)
    c.shows("chain doctor", 'keys were stolen: the guards must run "chain freeze"',
            code=CHECK_FAILED)


def check_executions(c: Console) -> None:
    waiting = {"state": "certified", "settled": None, "relay": None}
    fails = {**waiting, "simulation": {"ok": False, "reason": "no funds"}}
    for fields, listed, shown in (
            ({"state": "lost"}, "the EVM chain lost", "outcome the EVM chain lost"),
            ({"cause": "a freeze"}, "a freeze", "cause a freeze"),
            ({"settled": {"outcome": "failed", "block": "5", "reason": "no funds"}},
             "no funds", "reason no funds"),
            (fails, "would fail: no funds", "it would FAIL ✗ no funds"),
            ({"proposal": None, "foreign": True}, "UNAUTHORISED", "WARNING unauthorised"),
            ({**waiting, "proposal": None}, "certified", "stake withdrawals that were due"),
            ({"cancel_weight": "40"}, "block", "cancel signed by weight 40"),
            ({"calls": [{"words": "0x1234", "target": FRIEND}]}, "block", f"0x1234 to {FRIEND}")):
        edits: Edits = {
            "execution.show": lambda row, new=fields: row.update(new),
            "execution.list": lambda page, new=fields: [row.update(new)
                                                        for row in page["executions"]]}
        c.shows("execution list", listed, edits=edits)
        c.shows("execution show 1", shown, edits=edits)
    c.shows("execution show first", "first", code=USAGE)


def check_proofs(c: Console) -> None:
    height = c.json("anchor prove 1")["height"]
    c.shows(f"anchor prove 1 --height {height}", "executed, as anchored at height", "cast call")
    c.shows("anchor prove first", "first", code=USAGE)
    for proof in (["0x" + "ff" * 32], ["0x12"], [ZEROS]):
        edits: Edits = {"outcome.proof": lambda result, new=proof: result.update(proof=new)}
        c.shows("anchor prove 1", "does not match its outcome root", code=CHECK_FAILED, edits=edits)
    c.shows("anchor verify", "proofs do not match the anchored", code=CHECK_FAILED, edits=edits)


def check_anchors(c: Console) -> None:
    chain = c.chain
    row = next(row for row in c.node.rpc("anchor.list")["anchors"] if row["state"] == "confirmed")
    verify = f"anchor verify {row['height']}"
    c.shows("anchor status", f"transaction {row['tx']}", "relayed by 0x",
            edits={"anchor.status": lambda status: status.update(row)})
    c.shows("anchor status", "nothing is anchored yet", edits={"anchor.status": dict.clear})
    c.shows("anchor list", row["tx"])
    c.shows("anchor get", "nothing is anchored yet", code=NOT_FOUND,
            edits={"anchor.list": lambda page: [each.update(state="signing")
                                                for each in page["anchors"]]})
    c.shows("anchor get 999999999", "there is no anchor at this height", code=NOT_FOUND)
    c.shows("anchor get first", "first", code=USAGE)
    c.shows(verify, "is valid", f"source: anchored({row['height']}) on the gateway")
    c.shows(f"{verify} --data-dir {c.folder} --socket {c.node.socket}",
            "the validator set was taken from the node without verification", code=CHECK_FAILED)
    c.shows(f"{verify} --gateway 0x12", "--gateway", code=USAGE)
    c.shows(f"{verify} --epochs file", "only be used when verifying a file", code=USAGE)
    anchored = chain.selector("anchored(uint64)")
    with c.faulty("eth_call", "0x12", anchored) as endpoint:
        c.shows(f"{verify} {endpoint}", "unexpected result of anchored", code=FAILED)
    with c.faulty("eth_call", "0x" + "00" * 96, anchored) as endpoint:
        c.shows(f"{verify} {endpoint}", "no anchor at this height", code=CHECK_FAILED)

    file = c.folder / "anchor.json"
    offline = f"anchor verify {file}"
    c.shows(offline, "neither a height nor a file", code=USAGE)
    c.shows(f"anchor get {row['height']} --file {file}", "saved the anchor at height")
    c.shows(offline, "is not proven", "add --gateway and --endpoint", code=CHECK_FAILED)
    c.shows(f"{offline} --endpoint {chain.url}", "no gateway is known", code=FAILED)
    c.shows(f"{offline} --endpoint {chain.url} --gateway {chain.gateway}", "on the gateway")
    file.write_text(json.dumps({**json.loads(file.read_text()), "genesis_hash": OTHER_HASH}))
    c.shows(offline, "belong to different networks", code=CHECK_FAILED)
    file.write_text("{}")
    c.shows(offline, "is incomplete", code=CHECK_FAILED)


def test_executions_and_anchors(context: Context) -> None:
    """Each outcome of a chain batch has its explanation. An anchor or a proof is invalid if the
    node, the gateway or the file contradicts it."""
    c = console(context)
    c.chain.rpc("anvil_setBalance", c.chain.treasury, hex(COIN))
    number, = decide(c.net, [("treasury", "Pay", [f"transfer {c.chain.id} coin {FRIEND} 11"])])
    wait_anchored(c.node, number)
    check_executions(c)
    check_proofs(c)
    check_anchors(c)
