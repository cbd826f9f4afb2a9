"""Data directories and receipts that earlier versions wrote."""

import json

import pytest

from lib import columns, invariants
from lib.app import DAY_S
from lib.network import CommandLine, all_rows
from lib.recorded import (RECORDS, RecordedNetwork, compare_answers, differences,
                          recorded_answers, records_with)
from lib.stored_business import BUSINESS, count_hidden_vote, kind_of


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
    compare_answers(recorded_answers(record), network.nodes[0].cli)
    # Availability needs nothing but the blocks that the earlier version stored.
    rows = network.nodes[0].cli("validators", "--period", "366d", expect=0).data
    assert any(row["availability_ppm"] for row in rows), rows
    return network


def small_networks(*names, marks=()):
    return [pytest.param(f"{record}/{name}", marks=marks)
            for name in names for record in records_with(name)]


# The longest tests come first, so that the quick part does not end by waiting for them.
@pytest.mark.parametrize("record", [
    *small_networks("restored", "association", "token", marks=pytest.mark.idle),
    *small_networks("meeting", "balances", "waiting")])
def test_stored_business_is_finished(context, record):
    network = start_and_compare(context, record)
    business = BUSINESS[kind_of(record)]
    # The columns were recorded during the meeting, and after the count of a hidden vote.
    if business.finish_urgent is count_hidden_vote:
        count_hidden_vote(network)
    if record in columns.NETWORKS:
        columns.check(network, record, context.build)
    business.finish_urgent(network)
    business.finish_rest(network)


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
    first, second = all_rows(node.rpc, "voter.agenda", "votes", account=ben, indirect=True)
    assert first["represented"] and first["lent"][0]["chain"] and second["lent"][0]["stranded"]


@pytest.mark.parametrize("record", records_with("receipts"))
def test_receipts_verify(context, record):
    genesis = RECORDS / record / "receipts" / "genesis.json"
    receipts = set(genesis.parent.glob("*.json")) - {genesis}
    assert receipts
    for receipt in sorted(receipts):
        CommandLine(context.build).cli("receipt", "verify", str(receipt),
                                       "--genesis", str(genesis), expect=0)


@pytest.mark.parametrize("record", records_with("private"))
@pytest.mark.parametrize("secret", ["passphrase", "recovery_code"])
def test_encrypted_backup_restores(context, record, secret):
    folder = RECORDS / record / "private"
    expected = json.loads((folder / "expected.json").read_text())
    made = CommandLine(context.build).cli(
        "--data-dir", f"{context.folder}/new", "restore", str(folder / "node.backup"),
        environment={"BCAI_GOV_PASSPHRASE": expected[secret]}, expect=0).data
    assert made["state_root"] == expected["state_root"]
    assert (made["node_id"] == made["made_by"]) == (secret == "passphrase")
