"""Receipts that are compared with vote records, and the ballots of a proxy."""

import json

import pytest

from lib import elections
from lib.app import run
from lib.context import Context
from lib.lost_ballots import MODES, REUSED, SECRET, STATUSES, Club
from lib.output import plain
from lib.remote import Member, wait_proven
from lib.sealed_records import finish

pytestmark = pytest.mark.idle


def test_counted_after_a_restore(context: Context) -> None:
    club = Club(context)
    club.back_up()
    club.restore()
    club.finish()
    for number in *MODES, REUSED:
        assert run(club.net, "tally", number, "--save-record", club.folder / str(number),
                   "--voter", "cho")["outcome_recomputed"]
    verify = "receipt", "verify", "--genesis-hash", club.node.status()["genesis_hash"]
    assert "ballot on #3 for cho: counted" in plain(
        club.net, *verify, f"{club.folder}/kept", "--record", f"{club.folder}/3")
    assert "add --record" in plain(club.net, *verify, f"{club.folder}/lost")
    club.node.stop()
    lower = *verify, f"{club.folder}/nonce-lower", "--record", f"{club.folder}/1"
    assert "voted again after a restore" in plain(club.net, *lower, code=6)

    def check(receipt: str, number: int, expected: list[str]) -> None:
        rows = club.net.cli(*verify, f"{club.folder}/{receipt}", "--record", f"{club.folder}/{number}", "--trust-validators",
                            expect=6 if {"not-counted", "unknown"} & {*expected} else 0).data["ballots"]
        assert sorted(row["status"] for row in rows) == expected, (receipt, rows)

    for receipt, votes in STATUSES.items():
        for number, expected in votes.items():
            check(receipt, number, expected)
    club.net.cli(*verify, f"{club.folder}/proxy", "--record", f"{club.folder}/1", expect=6)

    # The record of a large vote has no accounts.
    path = club.folder / "1"
    record = json.loads(path.read_text())
    for proof in record["proofs"]:
        proof["records"] = [row for row in proof["records"] if not row["key"].startswith("41")]
    path.write_text(json.dumps(record))
    check("kept", 1, ["counted"])
    check("repeated", 1, ["unknown"])


def test_proxy_marks_ballots_separately(context: Context) -> None:
    club = Club(context)
    net, node = club.net, club.node
    vote = "vote", str(SECRET), "-", "--as", "ben"
    warnings = node.cli(*vote, stdin="for\n", expect=0).err
    for words in "identical ballots", "very few voters", "certify a false key":
        assert words in warnings
    node.cli(*vote, "--only", "Dev", stdin="\r\n against \r\n", expect=0)
    node.cli(*vote, "--only", "ben", stdin="abstain", expect=0)
    assert node.cli(*vote, "--only", "cho", stdin="for").data["error"]["name"] == "not_proxy"
    node.cli("vote", "1", "for", "--as", "ben", "--only", "dev", expect=3)
    node.cli(*vote, stdin="\n", expect=3)
    late = run(net, "vote", 2, "for", "--as", "fay", "--dry-run")["raw"]
    finish(net, SECRET)
    assert sorted(row["choice"] for row in run(net, "vote", "anonymous", SECRET)) == [
        "abstain", "against", "for"]

    wait_proven(node)
    for words in ("vote", "2", "for", "--as", "fay"), ("tx", "submit", late):
        assert "has ended; nothing was sent" in Member(net)(*words, expect=None).data["error"]["message"]

    number = elections.create(node, "ben", "single", ["Lake", "Sea"], "--privacy", "secret")
    net.wait_state(number, "voting")
    elections.vote(node, number, "ben", "Lake")
    elections.vote(node, number, "ben", "Sea", "--only", "dev")
    finish(net, number)
    marks = [str(row["marks"]) for row in run(net, "vote", "anonymous", number)]
    assert sorted(map(marks.count, set(marks))) == [1, 2]
