"""The end that is shown, hopeless votes, proposals that undo each other, and the last registrar."""

import re
import shlex
import time

import pytest

from lib import meetings
from lib.club import HOUR_S, LONG_EPOCH, Club, cooperative
from lib.context import Context
from lib.network import wait_until

USAGE = 3
WEEK_S = 7 * 24 * HOUR_S
LATE_WINDOW_MS = WEEK_S * 1000 // 8


def vote_late(context: Context, *params: str) -> tuple[Club, int]:
    """Returns the club and the scheduled end, after two ballots for and one against."""
    club: Club = cooperative(
        context, params=["standard.voting_ms=7d", "halt.min_ms=365d", LONG_EPOCH, *params])
    club.open_vote()
    club.net.move_on(WEEK_S - 4 * HOUR_S)
    for name, choice in ("ana", "for"), ("ben", "for"), ("cho", "against"):
        club.run("vote", 1, choice, "--as", name)
    return club, int(club.node.rpc("tally.get", proposal=1)["voting_end_ms"])


def utc(time_ms: int) -> str:
    return time.strftime("%F %T UTC", time.gmtime(time_ms // 1000))


def test_the_shown_end_includes_a_detector_alert(context: Context) -> None:
    club, scheduled_ms = vote_late(context)
    end_ms = scheduled_ms + LATE_WINDOW_MS
    club.expect_text(("tally", 1), f"closes {utc(end_ms)}", f"as early as {utc(scheduled_ms)}")
    for words in ("proposal", "show", 1), ("proposal", "list"), ("voter", "power", "dev", 1):
        club.expect_text(words, utc(end_ms))
    assert int(club.node.rpc("node.overview")["votes"][0]["expected_end_ms"]) == end_ms
    club.net.move_on(5 * HOUR_S)
    wait_until("the alert has extended the vote", 30,
               lambda: "expected_end_ms" not in club.node.rpc("tally.get", proposal=1))
    assert int(club.node.rpc("tally.get", proposal=1)["voting_end_ms"]) == end_ms


def test_without_the_detector_only_a_late_reversal_extends(context: Context) -> None:
    club, scheduled_ms = vote_late(context, "detect.swing_accounts=0", "detect.snipe_accounts=0")
    club.expect_text(("tally", 1), f"closes {utc(scheduled_ms)}", absent=["as early as"])
    club.run("vote", 1, "against", "--as", "dev")
    assert int(club.node.rpc("tally.get", proposal=1)["voting_end_ms"]) > scheduled_ms


def propose(action: str) -> tuple[str, ...]:
    return ("proposal", "submit", "--as", "ana", "--title", action[:40], "--action", action)


def offered(club: Club, action: str) -> list[str]:
    """The actions that the command offers instead, as a shell would read them."""
    text = club.prints(*propose(action), "--dry-run")
    return [shlex.split(line)[1] for line in re.findall(r"(?m)^  --action .*", text)]


def listed(club: Club, *names: str) -> str:
    return ",".join(sorted(club.members("show", name)["account"] for name in names))


@pytest.mark.slow
def test_a_proposal_names_the_pending_change_that_it_undoes(context: Context) -> None:
    club: Club = cooperative(context, params=["constitutional.delay_ms=1h"], office="Board seats=3")
    club.run(*propose("registrars threshold=2 ana,ben,dev"))
    club.members("replace-key", "--new-key", "laptop", "--as", "dev")
    second = "registrars threshold=1 ana,cho"
    combined, = offered(club, second)
    assert combined == f"registrars threshold=2 {listed(club, 'ana', 'cho', 'dev')}"
    club.expect_text((*propose(combined), "--dry-run"), absent=["would undo"])
    club.expect_text(propose(second), 'would undo the pending proposal #1 "registrars',
                     "proposal #2")
    for number in 1, 2:
        club.run("proposal", "cancel", number, "--as", "ana")

    club.run(*propose("dismiss registrars ben"))
    assert offered(club, "registrars threshold=1 ana,ben,cho") == [
        f"registrars threshold=1 {listed(club, 'ana', 'cho')}"]
    assert offered(club, "registrars threshold=1 ben") == []

    club.run(*propose("office Board seats=5"))
    rules, = offered(club, "office Board seats=3 term=730d convenes=yes")
    assert "seats=5" in rules and "term=730d" in rules and "convenes=yes" in rules
    club.expect_text((*propose(rules), "--dry-run"), absent=["would undo"])
    election = club.run("office", "elect", "Board", "--title", "Board", "--as", "ana")["proposal"]
    club.expect_text((*propose(rules), "--dry-run"), f"pending proposal #{election}",
                     absent=["--action"])


def test_the_last_registrar_must_confirm(context: Context) -> None:
    club: Club = cooperative(context)
    club.run("office", "resign", "registrars", "--as", "ben")
    for words in ("office", "resign", "registrars"), ("members", "leave"):
        refusal = club.node.cli(*words, "--as", "ana", expect=USAGE).data["error"]
        assert "successor" in refusal["hint"]
    club.expect_text(("office", "resign", "registrars", "--as", "ana", "--yes"),
                     "too few registrars remain")
    assert not any(seat["account"] for seat in club.run("office", "show", "registrars")["holders"])


def protected_club(context: Context, threshold: int) -> Club:
    club: Club = cooperative(context, threshold, params=[
        "members.protection=1", "register.probation_ms=30d", "constitutional.voting_ms=14d",
        "constitutional.quorum_bp=50%", "emergency.voting_ms=14d", "emergency.council_only=0",
        "parameter.voting_ms=14d", "halt.min_ms=365d", LONG_EPOCH])
    return club


def test_an_emergency_is_never_refused(context: Context) -> None:
    club = protected_club(context, 1)
    for name in "eva", "fay", "gus", "hal", "ivy":
        club.members("accept", club.invite()["link"], "--as", name, "--name", name, "--yes")
    club.net.move_on(20 * 24 * HOUR_S)
    change = propose("parameter account.min_stake=2")
    assert club.refusal(*change) == "bad_dates"
    club.expect_text((*change, "--type", "emergency"), "proposal #1")


def test_a_plan_that_has_become_hopeless_is_not_approved(context: Context) -> None:
    club = protected_club(context, 2)
    club.run(*propose("registrars threshold=1 ana"), "--action", "text Statutes", "--draft")
    club.run("meeting", "call", "--as", "ana", "--title", "General meeting", "--copy", 1,
             "--from", meetings.date_in(club.net, 45 * 24 * HOUR_S))
    for act in range(1, 9):
        club.invite()
        club.members("approve", act, "--as", "ben")
    assert club.refusal("meeting", "approve", 1, "--as", "ben") == "action_not_allowed"
