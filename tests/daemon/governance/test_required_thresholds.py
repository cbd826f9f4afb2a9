"""Tests of the thresholds and the type that a proposal's actions require."""

import json
import pathlib
import shutil
import subprocess

import pytest

from lib import chain_network, npm
from lib.app import App
from lib.calls import in_an_hour, protected_club
from lib.clock import Clock
from lib.context import SOURCE, Context
from lib.decisions import call
from lib.network import Network
from lib.output import plain
from lib.remote import Member, wait_proven

LOWER = ("--title", "Housekeeping", "--action", "parameter treasury.quorum_bp=1")
ADDRESS = "0x" + "12" * 20
SCRIPT = """
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import * as gov from "./protocol/index.js";

const client = await gov.connect({ base: process.argv[2] });
const { tally } = (await gov.provenProposal(client, 1)).value;
const { further: [reported] } = await client.call("tally.get", { proposal: 1 });
assert.deepEqual([tally.quorum.met, tally.would_pass], [true, false]);
assert.equal(`${tally.further[0].quorum.required}`, reported.quorum.required);
const key = await gov.keyFromSeed(await gov.readKeyFile(readFileSync(process.argv[3]), ""));
const actions = [{ kind: "parameter", key: "constitutional.quorum_bp", value: 900 }];
const { proposal } = await client.send(key, { submit: { title: "Derived", actions } });
console.log((await client.proposal(proposal)).type);
"""
SHORT_VOTE_SCRIPT = """
import assert from "node:assert/strict";
import * as gov from "./protocol/index.js";

const client = await gov.connect({ base: process.argv[2] });
const { tally } = (await gov.provenProposal(client, 1)).value;
const { further: [reported] } = await client.call("tally.get", { proposal: 1 });
assert.ok(tally.attendance);
console.log(Object.keys(tally.further[0]).filter((field) => !(field in reported)));
"""


def network(context: Context) -> Network:
    """Ana has too little power for any quorum, and Ben has enough."""
    net: Network = context.network(
        validators=1, clock=Clock(context),
        voters=[("ana", 10, 0), ("ben", 4000, 0), ("cho", 6000, 0)],
        params=["proposal.min_stake=0", "proposal.deposit=0", "parameter.delay_ms=0",
                "parameter.voting_ms=3600000", "halt.min_ms=86400000"])
    return net


def notes(net: Network, *words: str) -> str:
    """The standard error of a command with output for people."""
    return subprocess.run(
        [f"{net.build}/bcai-gov", "--socket", net.nodes[0].socket, "--keys", net.keys, *words],
        capture_output=True, text=True, timeout=60, check=True).stderr


def vote_by_abstention(net: Network) -> None:
    """Proposal 1 passes the parameter thresholds, but not the treasury's."""
    node = net.nodes[0]
    node.cli("proposal", "submit", "--as", "ana", *LOWER, expect=0)
    net.wait_state(1, "voting")
    node.cli("vote", "1", "for", "--as", "ana", expect=0)
    node.cli("vote", "1", "abstain", "--as", "ben", expect=0)
    wait_proven(node)


def test_further_thresholds_are_proven(context: Context) -> None:
    """The socket, a verifying client and a recount all show the set that failed."""
    net = network(context)
    node, member = net.nodes[0], Member(net)
    vote_by_abstention(net)
    tally = node.rpc("tally.get", proposal=1)
    assert tally["quorum"]["met"]
    assert not tally["would_pass"]
    assert [(each["mechanism"], each["quorum"]["met"]) for each in tally["further"]] == [
        ("quadratic", False)]
    assert node.rpc("tally.get", proposal=1, proof=True)["would_pass"] is False
    assert node.rpc("proposal.get", proposal=1, proof=True)["tally"]["would_pass"] is False
    proven = member("tally", "1", expect=0).data
    assert (proven["would_pass"], proven["further"]) == (False, tally["further"])
    assert "required for this effect: quadratic" in plain(net, "tally", "1")
    net.end_vote(1)
    path = pathlib.Path(context.folder, "record.json")
    saved = member("tally", "1", "--save-record", str(path), expect=0).data
    assert (saved["reason"], saved["would_pass"]) == ("quorum not met", False)
    record = json.loads(path.read_text())
    for proof in record["proofs"]:
        proof["records"] = [row for row in proof["records"] if row["key"] != "3100000001"]
    path.write_text(json.dumps(record))
    refused = member("tally", "1", "--record", str(path), expect=6)
    assert "lacks the further thresholds" in refused.out + refused.err


def test_proposer_sees_type_and_thresholds(context: Context) -> None:
    """Without --type, the actions select it. A higher bar causes a warning."""
    net = network(context)
    node = net.nodes[0]
    submit = ("proposal", "submit", "--as", "ana", "--dry-run")
    for action, wanted in [("text Hello", "standard"), ("council none", "constitutional"),
                           ("parameter proposal.max_open=4", "parameter")]:
        assert node.cli(*submit, "--title", "T", "--action", action,
                        expect=0).data["type"] == wanted
    lowered = notes(net, *submit, *LOWER)
    assert "and also quorum 10.0% (only for)" in lowered
    assert "warning" not in lowered
    raised = notes(net, *submit, "--title", "T", "--action", "parameter treasury.quorum_bp=2000")
    assert "need not meet the new treasury thresholds" in raised
    mixed = node.cli(*submit, *LOWER, "--action", f"transfer 1 coin {ADDRESS} 1000", expect=1)
    assert "a separate one" in mixed.out + mixed.err


def library_project(context: Context, script: str) -> pathlib.Path:
    npm.require_node(20)
    project = pathlib.Path(context.folder, "project")
    for name in ("protocol", "vendor"):
        shutil.copytree(SOURCE / "src/web" / name, project / name)
    (project / "package.json").write_text('{"type": "module"}')
    (project / "test.js").write_text(script)
    return project


def test_library_gives_only_the_first_set_its_dates(context: Context) -> None:
    """A further set with more fields than the node's would fail the page's proof."""
    project = library_project(context, SHORT_VOTE_SCRIPT)
    club = protected_club(context, "constitutional.voting_ms=1d",
                          "constitutional.voting_min_ms=120s",
                          "constitutional.quorum_counts_abstain=0")
    club.open_vote("--action", "council threshold=1 ana", "--until", in_an_hour(club))
    wait_proven(club.node)
    assert npm.run(project, "node", "test.js", club.net.up["nodes"][0]["http"]) == "[]\n"


def test_library_proves_thresholds_and_derives_types(context: Context) -> None:
    project = library_project(context, SCRIPT)
    net = network(context)
    vote_by_abstention(net)
    assert npm.run(project, "node", "test.js", net.up["nodes"][0]["http"],
                   f"{net.keys}/ana.key") == "constitutional\n"


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_pages_show_every_threshold(context: Context) -> None:
    net = network(context)
    vote_by_abstention(net)
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/details/1")
        app.says("the same ballots must also meet", "Quadratic voting",
                 "This device has checked these figures")
        app.go("/propose")
        app.enter("Title", "A higher quorum")
        app.press("+ Change of a rule")
        app.choose("Rule", "treasury.quorum_bp")
        app.enter("New value", "20")
        app.press("Preview")
        app.says("the same ballots must also meet", "need not meet the new thresholds")
        app.press("Edit")
        assert app.value("[name=type]") == "parameter"


@pytest.mark.slow
def test_type_follows_chain_and_contract(context: Context) -> None:
    """The node's state decides among the types that permit a call. Needs anvil."""
    net = chain_network.network(context, chains=2)
    main, second = net.chains
    for wanted, action in {
        "treasury": f"transfer {main.id} coin {ADDRESS} 5",
        "crosschain": f"transfer {second.id} coin {ADDRESS} 5",
        "technical": call(main, main.parameters, "pause()"),
        "constitutional": call(main, main.gateway, "allowEmergency(address,bytes4,bool)",
                               main.parameters, main.selector("pause()"), "true"),
    }.items():
        assert net.nodes[0].cli("proposal", "submit", "--as", "henry_dao", "--title", "T",
                                "--action", action, "--dry-run", expect=0).data["type"] == wanted
