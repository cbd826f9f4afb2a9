"""Data directories and receipts that earlier versions wrote."""

import json

import pytest

from lib import columns, invariants
from lib.network import CommandLine
from lib.recorded import RECORDS, RecordedNetwork, differences, records_with


@pytest.mark.parametrize("current, count", [
    ({"a": [{"b": 1, "new": 2}], "words": "reworded"}, 0),
    ({"a": [{"b": 2}], "words": ""}, 1),
    ({"a": [{"b": True}], "words": ""}, 1),
    ({"a": [{"b": 1}, {"b": 1}], "words": ""}, 1),
    ({"a": [{}]}, 2),
])
def test_comparison_allows_only_new_fields_and_new_prose(current, count):
    assert len(list(differences({"a": [{"b": 1}], "words": "text"}, current))) == count


@pytest.mark.idle
@pytest.mark.parametrize("record", records_with("net.tar.xz"))
def test_stored_network_gives_the_same_answers_and_continues(context, record):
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
    if record in columns.NETWORKS:
        columns.check(network, record, context.build)

    number = network.propose("henry_dao", title="After the upgrade")
    observer = network.nodes[-1]
    network.wait_state(number, "voting", observer)
    observer.cli("vote", str(number), "for", "--as", "alice_whale", expect=0)
    invariants.same_history(network.nodes)
    invariants.same_state_root(network.nodes)


@pytest.mark.parametrize("record", records_with("receipts"))
def test_receipts_verify(context, record):
    genesis = RECORDS / record / "receipts" / "genesis.json"
    receipts = set(genesis.parent.glob("*.json")) - {genesis}
    assert receipts
    for receipt in sorted(receipts):
        CommandLine(context.build).cli("receipt", "verify", str(receipt),
                                       "--genesis", str(genesis), expect=0)
