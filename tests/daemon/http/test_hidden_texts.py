"""The setting `site.hidden`: SPEC http 7.1."""

import json
import pathlib
import time
import urllib.parse
from typing import Any

import pytest

from lib import chain_network, elections, meetings
from lib.club import Club, cooperative
from lib.context import Context
from lib.hidden_texts import ABUSE, MEETING_RULES, Texts, hide, write_texts
from lib.listener import Listener
from lib.mail import Mailer, MailServer
from lib.network import CommandLine, wait_until
from lib.receivers import Command
from lib.remote import Member, wait_proven


def requests(club: Club, texts: Texts) -> list[tuple[str, dict[str, Any]]]:
    """Every public method that takes no other required parameter, for every subject."""
    ben, dev = (club.run("key", "show", name)["public_key"] for name in ("ben", "dev"))
    paths = Listener(club.node).get("/api/openapi.json").data["paths"]
    found = []
    for method in club.node.rpc("rpc.methods")["methods"]:
        if not any(path.endswith(f"/{method['name']}") and "get" in verbs for path, verbs in paths.items()):
            continue
        for number in texts.motion, texts.poll, texts.draft, texts.cancelled, texts.item:
            for account in ben, dev, None:
                known = {"proposal": number, "account": account, "act": texts.act, "meeting": 1}
                request = method["name"], {name: value for name, value in known.items()
                                           if value and name in method["params"]}
                if request not in found:
                    found.append(request)
    return found


def responses(club: Club, wanted: list[tuple[str, dict[str, Any]]]) -> list[tuple[str, str]]:
    web = Listener(club.node)
    return [(method, web.get(f"/api/{method}?{urllib.parse.urlencode(params)}").body.decode())
            for method, params in wanted]


def revealing(club: Club, texts: Texts) -> set[str]:
    feeds = [(name, params) for name in ("feed.atom", "calendar.ics")
             for params in ({}, {"account": club.run("key", "show", "cho")["public_key"]})]
    return {method for method, body in responses(club, requests(club, texts) + feeds) if ABUSE in body}


def verifiable(club: Club, texts: Texts, tx: str) -> list[Any]:
    """The responses that clients verify. A restart can change the checkpoint of a proof."""
    wait_proven(club.node)
    provable = {method["name"] for method in club.node.rpc("rpc.methods")["methods"]
                if method["params"].get("proof") == "boolean"}
    wanted = [(method, {**params, "proof": "true"}) for method, params in requests(club, texts)
              if method in provable and method.split(".")[0] in ("proposal", "tally", "vote", "election", "register", "meeting")]
    results = [json.loads(body) for _, body in responses(club, wanted)]
    assert sum(ABUSE in str(result) for result in results) > 15
    for result in results:
        result.pop("text_hidden", None)
        result["proof"] = (result.get("proof") or {}).get("records")
    return [*results, club.node.rpc("receipt.get", tx=tx)]


def test_hidden_texts(context: Context) -> None:
    """Only proposal.get has a hidden text, verification is unchanged, and removing the entry undoes it."""
    club = cooperative(context, params=MEETING_RULES)
    node, texts = club.node, write_texts(club.net)
    tx = club.run("voter", "ballot", "ben", texts.motion)["tx"]
    shown, proven = revealing(club, texts), verifiable(club, texts, tx)
    assert shown >= {"proposal.list", "tally.get", "election.get", "vote.list", "vote.get", "voter.ballots",
                     "voter.agenda", "delegate.list", "meeting.get", "meeting.outlook", "register.acts",
                     "member.get", "node.overview", "feed.atom", "calendar.ics"}
    listed = [row["proposal"] for row in node.rpc("proposal.list")["proposals"]]

    hide(node, *texts.entries)
    assert revealing(club, texts) == {"proposal.get"}
    assert verifiable(club, texts, tx) == proven
    rows = node.rpc("proposal.list")["proposals"]
    assert [row["proposal"] for row in rows] == listed
    assert {row["title"] for row in rows} == {"[hidden]", "Roof"}
    assert [row["reason"] for row in node.rpc("vote.list", proposal=texts.motion)["votes"]] == [
        "[hidden]", "Unfounded"]
    member = Member(club.net)
    member("proposal", "list")
    member("meeting", "show", "1")
    member("vote", str(texts.motion), "against", "--as", "cho")

    hide(node)
    assert revealing(club, texts) == shown


@pytest.mark.slow
def test_hidden_texts_are_neither_mailed_nor_replaced(context: Context) -> None:
    """Waiting mail and copies stay hidden, and no command signs the placeholder."""
    club = cooperative(context, params=MEETING_RULES)
    node, texts = club.node, write_texts(club.net)
    leaver = club.members("exclude", "cho", "--as", "ana", "--reason", f"Resignation: {ABUSE}")["act"]
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        mailer.write_list("all.csv", ["email,account", f"ben@example.org,{club.run('key', 'show', 'ben')['public_key']}"])
        server.refusals = {"ben@example.org": "452 full"}
        mailer.run("--once", expect=6)
        assert ABUSE in mailer.prints("--dry-run")
        hide(node, *texts.entries, f"act:{leaver}")
        server.refusals = {}
        club.net.move_on(61)
        mailer.run("--once")
        club.run("meeting", "postpone", 1, "--as", "ana", "--from", meetings.date_in(club.net, 4 * 3600))
        mailer.run("--once")
        notices = [each for each in server.messages if "New tiles" in each.text]
        assert len(notices) == 2 and all("1. [hidden]\n" in each.text for each in notices)
        assert not [each for each in server.messages if ABUSE in each.text + each["Subject"]]
    assert node.rpc("register.act", act=leaver)["ground"] == "Resignation: [hidden]"

    copy = node.rpc("meeting.get", meeting=2)["items"][0]
    club.run("proposal", "amend", texts.draft, "--as", "ana", "--description", "Shorter")
    for number, title in (copy, f"{ABUSE} item"), (texts.draft, f"{ABUSE} draft"):
        stored = node.rpc("proposal.get", proposal=number)
        assert (stored["title"], stored["text_hidden"]) == (title, True)
    meetings.begin(club.net, 2)
    assert "hidden" in node.cli("meeting", "amend", "2", str(copy), "--as", "ana", "--description", "Other",
                                expect=3).data["error"]["message"]


def test_earlier_copy_is_hidden(context: Context) -> None:
    club = cooperative(context, params=MEETING_RULES)
    club.run("meeting", "call", "--as", "ana", "--title", "General meeting", "--motion", ABUSE, "--motion", "Roof",
             "--from", meetings.date_in(club.net, 2 * 3600))
    club.run("meeting", "postpone", 1, "--as", "ana", "--from", meetings.date_in(club.net, 4 * 3600))
    hide(club.node, "proposal:3")
    assert [row["title"] for row in club.node.rpc("meeting.get", meeting=1)["agenda"]] == ["[hidden]", "Roof"]


def test_waiting_notifications_are_hidden(context: Context) -> None:
    """The node stores undelivered notifications with their titles."""
    club, receiver = cooperative(context), Command(context)
    number = club.open_vote()
    club.node.stop()
    now_ms = str(int(time.time() * 1000))
    waiting = {"name": "ExecutionDelayed", "severity": "critical", "status": "firing", "key": "k",
               "summary": "Stored earlier", "title": ABUSE, "labels": {"proposal": str(number)},
               "of_decision": True, "since_ms": now_ms, "posted_ms": now_ms}
    pathlib.Path(club.node.folder, "alerts.json").write_text(
        json.dumps({"command": {"began_ms": now_ms, "firing": {}, "outbox": [waiting]}}))
    club.node.start(environment={"BCAI_GOVD_SITE_HIDDEN": f"proposal:{number}",
                                 "BCAI_GOVD_ALERTS_COMMAND": str(receiver.path)})
    wait_until("the notification arrives", 60, lambda: "Stored earlier" in str(receiver.told))
    assert ABUSE not in str(receiver.told)


@pytest.mark.slow
def test_payments_are_never_hidden(context: Context) -> None:
    net = chain_network.network(context, validators=1)
    node = net.nodes[0]
    number = elections.create(node, "henry_dao", "greedy", [
        {"label": f"{ABUSE} {digit}", "cost": "1", "payee": f"0x{digit * 40}"} for digit in "12"], budget="2")
    before = node.rpc("election.get", proposal=number)["definition"]["options"]
    assert [option["actions"][0]["to"] for option in before] == [f"0x{digit * 40}" for digit in "12"]
    hide(node, f"proposal:{number}")
    assert node.rpc("election.get", proposal=number)["definition"]["options"] == [
        {**option, "label": f"[hidden] {i + 1}"} for i, option in enumerate(before)]


def test_hidden_entries_are_checked(context: Context) -> None:
    folder = pathlib.Path(cooperative(context).node.folder)
    config = pathlib.Path(context.folder, "checked.yaml")

    def check(line: str) -> Any:
        config.write_text(f"data_dir: {folder}\n{line}\n")
        return CommandLine(context.build).cli("--data-dir", str(folder), "config", "check", str(config))

    for valid in ('site.hidden: ["proposal:3", "act:4"]', "site.hidden: []", "site.hidden: Proposal:3, act:4",
                  f"site:\n  hidden:\n    - ballot:2:{'Ab' * 32}", f"site.hidden: {[f'act:{n + 1}' for n in range(1024)]}"):
        assert "error" not in check(valid).data, valid
    for entry in ("3", "proposal:", "proposal:0", "proposal:3x", "proposal:4294967296", "act:-1", "ballot:2",
                  "ballot:2:ben", "meeting:1"):
        assert f'"{entry}" is not proposal:N' in check(f'site.hidden: ["act:1", "{entry}"]').data["error"]["message"]
