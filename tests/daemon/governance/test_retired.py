"""Retired records: the texts of ended proposals leave the state, and queries still
return them."""

import json
import os
import pathlib
import shutil

import pytest

from lib import closed, stores
from lib.assertions import expect
from lib.daemon import Daemon, peer_address
from lib.daemon_log import expect_logged
from lib.ended_votes import NAMES, PEOPLE, VOTERS, network
from lib.liar import Liar
from lib.modules import modules
from lib.network import all_rows, wait_until
from lib.remote import Member

FETCHED = "fetched the texts of all ended proposals"
DESCRIPTION = "The roof leaks. " * 4000
REASON = "The roof was repaired"
UNAVAILABLE = "the reason has not been fetched from peers yet"


def cancelled_draft(node):
    number = node.cli(
        "proposal", "submit", "--as", NAMES[0], "--draft", "--title", "Roof",
        "--description", DESCRIPTION, "--action", "text Repair", expect=0).data["proposal"]
    node.cli("proposal", "cancel", str(number), "--reason", REASON, "--as", NAMES[0],
             expect=0)
    return number


def await_checkpoint(node):
    """Wait until a certified checkpoint covers the last transaction."""
    wait_until("the checkpoint is current", 30, lambda: (
        node.rpc("tally.get", proposal=1, proof=True)["proof"] or {}).get("current"))


def upgrade(net):
    node = net.nodes[0]
    number = node.cli(
        "proposal", "submit", "--as", NAMES[1], "--type", "technical", "--title",
        "Version 9", "--action", f"upgrade 9 {'ab' * 32} {node.height() + 120}",
        expect=0).data["proposal"]
    net.wait_state(number, "voting")
    net.vote([str(number), "for"], VOTERS[:20])
    net.end_vote(number)
    wait_until("version 9 is active", 90,
               lambda: node.rpc("network.get")["protocol"] == 9)


def responses(node):
    return [node.rpc("proposal.get", proposal=1), node.rpc("tally.get", proposal=1),
            all_rows(node.rpc, "proposal.list", "proposals")[-1]]


def is_in_state(node, key):
    await_checkpoint(node)
    return node.rpc("state.proof", keys=[key.hex()])["records"][0]["value"] is not None


def join(net, folder):
    node = net.nodes[0]
    await_checkpoint(node)
    net.cli("--data-dir", folder, "join", peer_address(node), "--genesis-hash",
            node.status()["genesis_hash"], expect=0)


def await_start(guest):
    expect_logged(guest.text, "started as observer")


def checked(net, folder):
    """The numbers of verified and of lacking records, according to `db check`."""
    result = net.cli("--data-dir", folder, "db", "check", expect=0).data
    return int(result["retired_records"]), int(result["lacking_records"])


@pytest.mark.critical
def test_retired_upgrade_join_restore(context):
    """A text that the upgrade to version 9 removes from the state is still returned and
    proven, also by a node that joins later, and after that node is restored."""
    net = network(context, "protocol=8", "checkpoint.blocks=1", validators=1)
    node = net.nodes[0]
    cancelled_draft(node)
    before = responses(node)
    expect("in the state of version 8", is_in_state(node, b"X\0\0\0\1"), True)
    upgrade(net)
    cancelled_draft(node)
    expect("in the state of version 9", is_in_state(node, b"X\0\0\0\1"), False)
    expect("the responses", responses(node), before)

    folder, backup = os.path.join(context.folder, "guest"), context.folder + "/backup"
    join(net, folder)
    with Daemon(context, folder) as guest:
        wait_until("all is fetched", 60, lambda: FETCHED in guest.text())
        expect("the responses of the guest", responses(guest), before)
        net.cli("--socket", guest.socket, "backup", "create", backup, expect=0)
    node.stop()
    restored = os.path.join(context.folder, "restored")
    net.cli("--data-dir", restored, "restore", backup, expect=0)
    expect("the restored records", checked(net, restored), (8, 0))
    with Daemon(context, restored) as guest:
        await_start(guest)
        expect("the responses after a restore", responses(guest), before)


def test_retired_proven(context):
    """A remote client verifies retired texts, actions and reasons by their hashes."""
    net = network(context, "checkpoint.blocks=1", validators=1)
    node = net.nodes[0]
    cancelled_draft(node)
    expect("in the state", is_in_state(node, b"R\0\0\0\1"), False)
    generic = "cancelled by its proposer"
    with Liar(net.up["nodes"][0]["http"]) as liar:
        member = Member(net, liar.url)
        shown = member("proposal", "show", "1").data
        expect("the fields", [shown[name] for name in ("title", "description", "reason")],
               ["Roof", DESCRIPTION, REASON])
        expect("the actions", shown["actions"], responses(node)[0]["actions"])
        for lie in ({"title": "Door"}, {"description": "No leak"}, {"reason": generic},
                    {"actions_layout": ""}, {"actions": []}):
            liar.lies = {"proposal.get": lambda response, lie=lie: {**response, **lie}}
            member("proposal", "show", "1", expect=6)
        expect("the row", member("proposal", "list").data[0]["reason"], REASON)
        for change, code in (({"title": "Door"}, 6), ({"reason": UNAVAILABLE}, 6),
                             ({"reason": generic, "reason_unavailable": True}, 6),
                             ({"reason": UNAVAILABLE, "reason_unavailable": True}, 0)):
            liar.lies = {"proposal.list": lambda response, change=change: {
                **response, "proposals": [{**row, **change} for row in response["proposals"]]}}
            member("proposal", "list", expect=code)


@pytest.mark.critical
def test_retired_lacking(context):
    """A node reports a retired record that it lacks as not fetched, and fetches it once
    a peer has it."""
    net = network(context, "checkpoint.blocks=1", validators=1)
    node = net.nodes[0]
    cancelled_draft(node)
    before = responses(node)
    folder = os.path.join(context.folder, "guest")
    join(net, folder)
    node.stop()
    expect("after the join", checked(net, folder), (0, 3))
    backup = os.path.join(context.folder, "backup")
    net.cli("--data-dir", folder, "backup", "create", backup, expect=0)
    net.cli("backup", "verify", backup, expect=0)
    expect("the verdict of --full",
           net.cli("backup", "verify", backup, "--full", expect=6).data["error"]["name"],
           "not_proven")
    expect("the keys", sorted(closed.retired_keys(closed.records_of(stores.read(folder)))),
           [kind + b"\0\0\0\1" for kind in (b"R", b"X", b"Y")])
    with Daemon(context, folder) as guest:
        await_start(guest)
        for words in ["proposal", "show", "1"], ["tally", "1"]:
            error = net.cli("--socket", guest.socket, "--timeout", "1", *words,
                            expect=6).data["error"]
            expect("the error", "proposal 1 has not been fetched" in error["message"], True)
        row, = net.cli("--socket", guest.socket, "proposal", "list", expect=0).data
        expect("the row", [row[name] for name in ("title", "reason", "reason_unavailable")],
               ["Roof", UNAVAILABLE, True])
        node.start()
        wait_until("all is fetched", 60, lambda: FETCHED in guest.text())
        expect("the responses", responses(guest), before)
    expect("after the fetch", checked(net, folder), (3, 0))


@pytest.mark.critical
@pytest.mark.parametrize("protocol", [8, 9])
def test_retired_vote_record(context, protocol):
    """The web client verifies the texts of a cancelled vote and exports a record that
    can be recounted, whether or not the texts are in the state."""
    net = network(context, f"protocol={protocol}", "checkpoint.blocks=1", validators=1)
    node = net.nodes[0]
    for number, reason in ("1", ["--reason", REASON]), ("2", []):
        proposer = NAMES[-int(number)]
        node.cli("proposal", "submit", "--as", proposer, "--title", "Roof", "--description",
                 "It leaks", *(["--action", "text Repair"] if reason else []), expect=0)
        net.wait_state(int(number), "voting")
        net.vote([number, "for"], VOTERS[:2])
        # A vote can be cancelled only if its proposer lacks the minimum stake.
        node.cli("stake", "transfer", NAMES[0], str(PEOPLE[-int(number)][1] - 1), "--as", proposer, expect=0)
        node.cli("proposal", "cancel", number, *reason, "--as", NAMES[0], expect=0)
    await_checkpoint(node)
    with modules(context, net) as browser:
        text, *files = browser.run("""
            const { voteRecord } = await import("/protocol/vote-record.js");
            const file = async (number) =>
                (await voteRecord(client, number)).file;
            return [(await provenText(client, 1)).value, await file(1), await file(2)]""")
    expect("the text", text, {"title": "Roof", "description": "It leaks",
                              "actions": [{"kind": "text", "text": "Repair"}]})

    def recount(number, file, code):
        path = pathlib.Path(context.folder, "record.json")
        path.write_text(json.dumps(file))
        return node.cli("tally", str(number), "--record", str(path), "--genesis-hash",
                        node.status()["genesis_hash"], expect=code).data

    if protocol == 8:  # Earlier releases did not prove the absence of `x`.
        for proof in files[1]["proofs"]:
            proof["records"] = [row for row in proof["records"] if row["key"][:2] != "78"]
    expect("the reasons", [recount(i + 1, file, 0)["reason"] for i, file in enumerate(files)],
           [REASON, "its proposer no longer has the minimum stake"])
    if protocol == 9:
        for name in "title", "description", "actions_layout", "reason":
            recount(1, {**files[0], "texts": {**files[0]["texts"], name: "00"}}, 6)
        assert files[1]["texts"]["actions_layout"] == ""
        for layout, code in ("00", 0), ("0000", 6):
            recount(2, {**files[1], "texts": {**files[1]["texts"], "actions_layout": layout}}, code)


def test_snapshot_failure_in_health(context):
    """`health` fails while the node cannot create a state snapshot."""
    net = network(context, "checkpoint.blocks=1", validators=1)
    node = net.nodes[0]
    node.stop()
    obstacle = pathlib.Path(node.folder, "snapshots")
    shutil.rmtree(obstacle, ignore_errors=True)
    obstacle.write_text("not a directory")
    node.start()
    cancelled_draft(node)
    row = wait_until("the failure is reported", 30, lambda: next(
        (row for row in node.rpc("node.health")["checks"] if row["name"] == "snapshots"),
        None))
    expect("the row", (row["ok"], "failed to create the state snapshot" in row["text"]),
           (False, True))
