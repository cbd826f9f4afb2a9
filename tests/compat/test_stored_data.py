"""Data directories and receipts that earlier versions wrote."""

import json

import pytest

from lib import columns, invariants, meetings
from lib.app import DAY_S
from lib.basics import wait_until
from lib.chain_network import wait_vault
from lib.decisions import FRIEND, OTHER
from lib.evm import COIN
from lib.liar import Liar
from lib.network import CommandLine
from lib.recorded import RECORDS, RecordedNetwork, differences, records_with
from lib.remote import Member, wait_proven
from lib.restored_chain import HOLDER, stake, wait_released


@pytest.mark.parametrize("current, count", [
    ({"a": [{"b": 1, "new": 2}], "words": "reworded"}, 0),
    ({"a": [{"b": 2}], "words": ""}, 1),
    ({"a": [{"b": True}], "words": ""}, 1),
    ({"a": [{"b": 1}, {"b": 1}], "words": ""}, 1),
    ({"a": [{}]}, 2),
])
def test_comparison_allows_only_new_fields_and_new_prose(current, count):
    assert len(list(differences({"a": [{"b": 1}], "words": "text"}, current))) == count


def start_and_compare(context, record):
    network = RecordedNetwork(context, record, needs_chain=False)
    for node in network.nodes:
        node.wait_ready(60)
    first = network.nodes[0]

    answers = RECORDS / record / "answers"
    queries = (answers / "commands.tsv").read_text("utf-8").splitlines()
    assert queries
    changed = []
    for name, command in (line.split("\t") for line in queries):
        recorded = json.loads((answers / f"{name}.json").read_text("utf-8"))
        changed += differences(recorded, first.cli(*command.split(), expect=0).data, command + " ")
    assert not changed, "\n".join(changed)
    return network


def small_networks(*names):
    return [f"{record}/{name}" for name in names for record in records_with(name)]


def voters(network, proposal):
    choices = network.nodes[0].rpc("tally.get", proposal=proposal)["choices"]
    return [choices[name]["voters"] for name in ("for", "against", "abstain")]


# The longest tests come first, so that the quick part does not end by waiting for them.
@pytest.mark.idle
@pytest.mark.parametrize("record", small_networks("restored"))
def test_stored_withdrawal_is_paid_once(context, record):
    network = start_and_compare(context, record)
    node = network.nodes[0]
    assert int(stake(network)) == (1_000_000 - 2 * 20) * 10 ** 6
    refusal = node.cli("stake", "transfer", "bob_dev", "5", "--as", HOLDER, expect=1)
    assert "lost paid withdrawals" in refusal.out
    for main in network.chains:
        wait_released(network, OTHER)
        wait_vault(node, settled=2)
        assert main.tokens(FRIEND) == main.tokens(OTHER) == 20 * COIN


@pytest.mark.idle
@pytest.mark.parametrize("record", small_networks("association", "token"))
def test_stored_hidden_vote_is_counted(context, record):
    network = start_and_compare(context, record)
    network.wait_state(2, "passed", seconds=120)
    assert voters(network, 2) == [2, 1, 0]
    if record in columns.NETWORKS:
        columns.check(network, record, context.build)


@pytest.mark.idle
@pytest.mark.parametrize("record", records_with("net.tar.xz"))
def test_stored_network_gives_the_same_answers_and_continues(context, record):
    network = start_and_compare(context, record)
    if record in columns.NETWORKS:
        columns.check(network, record, context.build)

    number = network.propose("henry_dao", title="After the upgrade")
    observer = network.nodes[-1]
    network.wait_state(number, "voting", observer)
    observer.cli("vote", str(number), "for", "--as", "alice_whale", expect=0)
    invariants.same_history(network.nodes)
    invariants.same_state_root(network.nodes)


@pytest.mark.parametrize("record", small_networks("meeting"))
def test_stored_meeting_continues(context, record):
    network = start_and_compare(context, record)
    node = network.nodes[0]
    if record in columns.NETWORKS:
        columns.check(network, record, context.build)
    meetings.finish_item(network, 2, ["vote 2 for --as cho"], "passed")
    assert voters(network, 2) == [2, 1, 0]
    key = node.rpc("proposal.get", proposal=3)["vote_key"]
    meetings.hold_item(network, 3, [f"election vote 3 ben --as {name}"
                                    for name in ("ana", "cho", "dev")], "executed")
    assert node.rpc("proposal.get", proposal=3)["vote_key"] == key
    node.cli("meeting", "end", "1", "--as", "ana", expect=0)
    agenda = node.cli("meeting", "minutes", "1", expect=0).data["agenda"]
    assert {row["proposal"]: "advisory" in row for row in agenda} == {2: False, 3: False, 4: True}


@pytest.mark.parametrize("record", small_networks("balances"))
def test_stored_vote_by_balances_continues(context, record):
    network = start_and_compare(context, record)
    node = network.nodes[0]
    node.cli("vote", "1", "against", "--as", "bob", expect=0)
    assert "revoked" in node.cli("vote", "1", "against", "--as", "carol", expect=1).out
    network.end_vote(1)
    network.wait_state(1, "passed")
    assert voters(network, 1) == [1, 1, 0]


@pytest.mark.parametrize("record", small_networks("waiting"))
def test_stored_pending_key_votes_and_waiting_result_becomes_final(context, record):
    network = start_and_compare(context, record)
    node = network.nodes[0]
    again = node.cli("vote", "2", "for", "--as", "phone", expect=1)
    assert again.data["error"]["name"] == "key_too_new"
    new_key = node.cli("members", "show", "dev", expect=0).data["acts"][0]["new_key"]

    network.move_on(3 * DAY_S)
    network.wait_state(1, "passed")
    wait_until("the recovery has taken effect", 60,
               lambda: node.cli("members", "show", "dev", expect=0).data["account"] == new_key)

    network.vote(["2", "for"], ["ben", "cho"])
    network.end_vote(2)
    network.wait_state(2, "queued", seconds=120)
    assert voters(network, 2) == [3, 1, 0]
    review = node.cli("tally", "2", expect=0).data["review"]
    assert (review["established"], review["recent"]) == (3, 1)


@pytest.mark.parametrize("record", small_networks("waiting"))
def test_stored_waiting_result_can_be_appealed(context, record):
    network = start_and_compare(context, record)
    network.nodes[0].cli("proposal", "appeal", "1", "--as", "ben", expect=0)
    network.wait_state(3, "voting")
    network.vote(["3", "for"], ["ana", "ben", "cho"])
    network.move_on(10 * DAY_S)
    network.wait_state(1, "cancelled")


def test_columns_with_proxies(context):
    network = columns.proxy_network(context)
    node = network.nodes[0]
    columns.check(network, columns.PROXIES, context.build)
    ben = node.cli("members", "show", "ben", expect=0).data["account"]
    first, second = node.rpc("voter.agenda", account=ben, indirect=True)["votes"]
    assert first["represented"] and first["lent"][0]["chain"] and second["lent"][0]["stranded"]

    # Released clients print every field that the node sends.
    votes = node.rpc("voter.agenda", account=ben)["votes"]
    for command, rows in (("voter agenda ben", votes),
                          ("delegates", node.rpc("delegate.list")["delegates"])):
        assert set().union(*rows) == columns.released_names(columns.PROXIES, "tsv", command)
    assert {f"lent.1.{name}" for vote in votes for name in vote["lent"][0]} <= \
        columns.released_names(columns.PROXIES, "csv", "voter agenda ben")

    # Released nodes do not know the parameter.
    wait_proven(node)
    with Liar(network.up["nodes"][0]["http"]) as older:
        forward = older.ask
        older.ask = lambda method, params: forward(
            method, {name.replace("indirect", "unknown"): value for name, value in params.items()})
        member = Member(network, older.url)
        assert "castable" not in member("delegates").data[0]
        assert "represented" not in member("voter", "agenda", ben).data[0]


@pytest.mark.parametrize("record", records_with("receipts"))
def test_receipts_verify(context, record):
    genesis = RECORDS / record / "receipts" / "genesis.json"
    receipts = set(genesis.parent.glob("*.json")) - {genesis}
    assert receipts
    for receipt in sorted(receipts):
        CommandLine(context.build).cli("receipt", "verify", str(receipt),
                                       "--genesis", str(genesis), expect=0)
