"""The columns of payment lists, and repeated payments, on the command line."""

import decimal
import json
import pathlib

import pytest

from lib.assertions import expect, expect_in
from lib.basics import RpcError
from lib.chain_network import verified_network, wait_outcome
from lib.context import SOURCE
from lib.daemon import Daemon, peer_address
from lib.daemon_log import expect_logged
from lib.decisions import FRIEND, OTHER, call, propose, vote_for
from lib.evm import COIN
from lib.network import wait_until
from lib.output import plain

pytestmark = pytest.mark.idle

REFUSALS = {"otherChain": "but the payment is on", "otherAsset": "but the amount is paid in",
            "unpayable": "may not be payable", "ambiguous": "the amount may",
            "type": "token_type must be"}


def submit(net, text, *options, code=0):
    path = pathlib.Path(net.folder, "list.csv")
    path.write_text(text, "utf-8")
    return net.nodes[0].cli("proposal", "submit", "--as", "henry_dao", "--title", "List",
                            "--action", f"import {path}", *options, expect=code).data


def test_no_column_that_changes_a_payment_is_ignored(context):
    """test_payment_list.py gives the same cases to the web app."""
    net, node, chain = verified_network(context)
    words = {"@A": FRIEND, "@B": OTHER, "@TOKEN": chain.token, "@CHAIN": str(chain.id)}
    words["@SYMBOL"] = json.loads(chain.cast("call", chain.token, "symbol()(string)")).lower()
    for case in json.loads((SOURCE / "tests/lib/payment_lists.json").read_text("utf-8")):
        text = case["text"]
        for word, value in words.items():
            text = text.replace(word, value)
        made = submit(net, text, "--dry-run", code=int("refused" in case))
        if "refused" in case:
            expect_in("list.csv:2: ", made["error"]["message"])
            expect_in(REFUSALS[case["refused"]], made["error"]["message"])
        else:
            expect(case["name"], [int(row["amount"]) for row in made["actions"]],
                   [decimal.Decimal(amount) * COIN for amount in case["amounts"]])
    misnamed = pathlib.Path(net.folder, "list.csv").rename(pathlib.Path(net.folder, "list.txt"))
    refused = node.cli("proposal", "submit", "--as", "henry_dao", "--title", "List", "--action", f"import {misnamed}").data
    expect_in("ends in .csv or .tsv", refused["error"]["message"])
    projects = pathlib.Path(net.folder, "projects.csv")
    projects.write_text(f"label,cost,payee,currency\nRoof,3,{FRIEND},USD\nPath,2,{OTHER},USD\n", "utf-8")
    refused = node.cli("election", "create", "--as", "henry_dao", "--title", "Budget", "--method",
                       "greedy", "--budget", "5", "--file", str(projects)).data
    expect_in(REFUSALS["otherAsset"], refused["error"]["message"])


def test_a_repeated_payment_needs_its_confirmation(context):
    """This holds within a list, and while the earlier list is open or paid. The ballot follows
    the earlier decision's state."""
    net, node, chain = verified_network(context)
    chain.rpc("anvil_setBalance", chain.treasury, hex(100 * COIN))
    rows = f"to,amount,token\n{FRIEND},1,coin\n{OTHER},2,coin\n"

    def refused(text, *options):
        error = submit(net, text, "--yes", *options, code=1)["error"]
        expect("the error", error["name"], "repeated_payment")
        return f"{error['message']}; {error['hint']}"
    twice = f"{rows}{FRIEND},1.0,coin\n"
    expect_in("action 3 repeats an earlier payment of this proposal", refused(twice))
    submit(net, twice, "--pay-again", "3", "--dry-run")
    for wrong in "", "3,", "0", "3-2", "3@", "all", "1-999":
        submit(net, twice, "--pay-again", wrong, code=3)

    first = submit(net, rows)["proposal"]
    expect_in(f"#{first}, which is not decided yet", refused(rows))
    expect_in("action 2 repeats", refused(rows, "--pay-again", f"1@{first}"))
    # A script cannot confirm future repetitions in advance.
    expect_in("not of proposal #1000000", refused(rows, "--pay-again", "1-256@1000000"))
    # This confirmation is longer than a hint.
    long = node.cli("proposal", "submit", "--as", "henry_dao", "--title", "Long", *32 * (
        "--action", f"transfer {chain.id} coin {FRIEND} 1coins",
        "--action", f"transfer {chain.id} coin {FRIEND} 7"), expect=1)
    expect_in(f"62,63@{first},64\n", long.err)
    expect_in("the option above", long.data["error"]["hint"])
    # The same coins as calls without data. The refusal shows each repetition that its hint confirms.
    calls = node.cli("proposal", "submit", "--as", "henry_dao", "--title", "Calls", "--type", "constitutional",
                     "--action", f"treasury-call {chain.id} {FRIEND} 0x value=1coins",
                     "--action", f"call {chain.id} {OTHER} 0x value=2coins gas=50000 code={'ab' * 32}",
                     "--action", f"treasury-call {chain.id} {OTHER} 0x value=1coins", expect=1)
    expect("the confirmation", calls.data["error"]["hint"].split()[-1], f"1-2@{first}")
    expect_in(f"action 2 repeats a payment or call of proposal #{first}", calls.err)
    expect_in(f"to replace proposal #{first}, cancel it", calls.err)
    vote_for(net, [first])
    wait_outcome(net, first)
    corrected = f"{rows}{OTHER},3,coin\n"
    for words in "which has already been executed", f"--pay-again 1-2@{first}":
        expect_in(words, refused(corrected))

    draft = str(submit(net, corrected, "--draft")["proposal"])
    again = ("--pay-again", f"1-2@{first}")
    node.cli("proposal", "publish", draft, "--as", "henry_dao", expect=1)
    node.cli("proposal", "publish", draft, "--as", "henry_dao", *again, expect=0)
    expect_in(f"#{first}, which has already been executed", plain(net, "proposal", "show", draft))
    expect_in(f"proposal #{draft}", refused(corrected, *again))


def test_a_missing_record_blocks_no_emergency(context):
    """A node that has just joined cannot compare a payment with an ended decision yet."""
    net, node, chain = verified_network(context, "checkpoint.blocks=1")
    chain.rpc("anvil_setBalance", chain.treasury, hex(100 * COIN))
    first = submit(net, f"to,amount,token\n{FRIEND},1,coin\n")["proposal"]
    vote_for(net, [first])
    wait_outcome(net, first)
    pause, = propose(net, [("emergency", "Pause", [call(chain, chain.parameters, "pause()")])])
    payment, emergency = (node.rpc("proposal.get", proposal=number)["actions_layout"]
                          for number in (first, pause))
    wait_until("a checkpoint covers the payment", 30, lambda: (
        node.rpc("tally.get", proposal=first, proof=True)["proof"] or {}).get("current"))
    folder = str(pathlib.Path(context.folder, "guest"))
    net.cli("--data-dir", folder, "join", peer_address(node), "--genesis-hash",
            node.status()["genesis_hash"], expect=0)
    node.stop()
    with Daemon(context, folder) as guest:
        expect_logged(guest.text, "started as observer")
        with pytest.raises(RpcError, match="has not been fetched"):
            guest.rpc("proposal.preview", type="treasury", actions=payment)
        preview = guest.rpc("proposal.preview", type="emergency", actions=emergency)
        expect("the repetitions", [row["proposal"] for row in preview["repeats"]], [pause])
