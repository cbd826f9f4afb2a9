"""Short votes, second calls and the names in ended votes, in commands, proofs and mail."""

import json

import pytest

from lib import elections, offices
from lib.calls import in_an_hour, pass_on_a_name, pass_the_end, protected_club
from lib.context import Context
from lib.listener import Listener
from lib.mail import Mailer, MailServer
from lib.remote import Member, wait_proven

pytestmark = pytest.mark.idle


def test_short_vote_continues(context: Context) -> None:
    club = protected_club(context)
    for name in ("ben", "cho"):
        club.run("delegate", "set", "ana", "--as", name)
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        key = club.members("show", "dev")["account"]
        mailer.write_list("list.csv", ["email,key", f"dev@example.org,{key}"])

        def mail_after(seconds: int) -> str:
            club.net.move_on(seconds)
            mailer.run("--once")
            return " ".join(" ".join(each.get_content() for each in server.take()).split())

        assert not mail_after(0)
        club.expect_text(["proposal", "submit", "--as", "ana", "--title", "Boats", "--until",
                          in_an_hour(club), "--yes"], "only if 3 of 4 members")
        club.net.wait_state(1, "voting")
        club.net.vote(["1", "for"], ["ana"])
        club.expect_text(["tally", 1], "attendance 1, needs 3 own ballots", "WOULD CONTINUE",
                         absent=["fixed"])
        wait_proven(club.node)
        assert Member(club.net)("tally", "1").data["attendance"] == {
            "required": "3", "reached": "1", "met": False}
        text = mail_after(2400)
        assert "This short vote continues unless" in text
        assert "you have not voted" in text
        pass_the_end(club, 1)
        club.expect_text(["tally", 1], "too few members had voted", "WOULD PASS", absent=["halted"])
        assert "Voting continues" in mail_after(3600)
        assert "you have not voted" in mail_after(14 * 3600)
    assert club.prints("proposal", "list", "-o", "csv", "--columns", "continued_from").split()[1:]
    club.net.vote(["1", "against"], ["ben", "cho", "dev"])
    club.net.end_vote(1)
    club.net.wait_state(1, "rejected")


def test_advice_on_changing_thresholds(context: Context) -> None:
    club = protected_club(context, "constitutional.quorum_bp=7500")
    submit = ["proposal", "submit", "--as", "ana", "--title", "Rules", "--yes", "--action"]
    lower = [*submit, "parameter constitutional.quorum_bp=70%"]
    club.expect_text([*lower, "--dry-run"], "constitutional votes must also meet standard.quorum_bp")
    club.expect_text([*lower, "--action", "parameter standard.quorum_bp=70%"], absent=["must also meet"])
    refusal = club.node.cli(*submit, "parameter standard.approval_bp=2/3", expect=1).data["error"]
    assert "2 successive votes, the first for 60%" in refusal["message"]


def test_second_call_elects(context: Context) -> None:
    club = protected_club(context)

    def hold(number: int, result: str) -> None:
        club.run("office", "elect", "Board", "--title", "Board", "--as", "ana", "--privacy", "public")
        for name in ("ben", "cho") if number == 1 else ():
            club.run("office", "stand", "Board", "--as", name)
        offices.open_voting(club.net, number)
        elections.vote(club.node, number, "ana", 1, 2)
        elections.vote(club.node, number, "ben", 1)
        club.net.end_vote(number)
        club.net.wait_state(number, result)

    hold(1, "rejected")
    for words in (["tally", 1], ["proposal", "show", 1], ["election", "show", 1]):
        club.expect_text(words, "second call with half the quorum", "office elect")
    assert b"A repetition within 30 days" in Listener(club.node).get("/api/feed.atom").body
    hold(2, "executed")
    club.expect_text(["tally", 2], "quorum 2, needs 2", "halved 1 time")
    wait_proven(club.node)
    assert [row.get("quorum_halvings") for row in Member(club.net)("proposal", "list").data] == [
        1, None]

    path = club.folder / "record.json"
    club.run("tally", 2, "--save-record", path)
    record = json.loads(path.read_text("utf-8"))
    for proof in record["proofs"]:
        proof["records"] = [row for row in proof["records"] if not row["key"].startswith(b"m".hex())]
    path.write_text(json.dumps(record), "utf-8")
    refusal = club.net.cli("tally", "2", "--record", str(path), "--genesis-hash",
                           club.node.status()["genesis_hash"], expect=6)
    assert "(record m)" in refusal.data["error"]["message"]


def test_ended_vote_shows_no_later_name(context: Context) -> None:
    club = protected_club(context)
    club.run("delegate", "set", "ana", "--as", "dev")
    club.open_vote()
    club.net.vote(["1", "for"], ["ben", "cho"])
    club.net.vote(["1", "against"], ["ana"])
    club.net.end_vote(1)
    pass_on_a_name(club)
    club.open_vote()
    wait_proven(club.node)
    member = Member(club.net)
    for words in (["vote", "list", 1], ["proposal", "show", 1], ["proposal", "proxies", 1],
                  ["tally", 1], ["tally", 1, "--save-record", club.folder / "record"]):
        assert '"ben"' not in json.dumps(club.run(*words)), words
        assert '"ben"' not in json.dumps(member(*map(str, words)).data), words
    assert [row["proposer_name"] for row in member("proposal", "list").data] == ["ben", None]
    club.expect_text(["vote", "list", 1, "-o", "csv"], ",cho,", absent=["ben"])
    assert [row["proposer_name"] for row in club.run("proposal", "list")] == ["ben", None]
    assert club.prints("proposal", "list").count(" ben ") == 1
