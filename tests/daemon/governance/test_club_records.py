"""The records of an honest club, whose members lose phones and give standing proxies."""

import shutil

import pytest

from lib import meetings
from lib.basics import wait_until
from lib.club import HOUR_S, LONG_EPOCH, Club
from lib.context import Context
from lib.daemon import Daemon
from lib.joining import Joiner
from lib.sealed_records import compare_library, save

MEMBERS = "ana", "ben", "cho", "dev", "eva", "fay", "gus"
PROXIES = {"fay": "ben", "gus": "cho"}
DAY_S = 24 * HOUR_S
# The privacy of each meeting's motion, the member who has lost a phone, whether the new key is
# still pending at the meeting, and the members whom the record's note names.
MEETINGS = [("public", "dev", True, "dev"), ("sealed", "ben", False, "ben"), ("secret", "eva", True, "ben eva"),
            ("public", "gus", False, "ben gus"), ("secret", "cho", False, "ben cho gus")]


def assert_no_warning(club: Club, number: int) -> set[str]:
    """Save and verify the record, and return the members whose keys it reports as changed."""
    path = club.folder / f"vote-{number}.json"
    command = save(club.node, number, path)[2:]
    report = club.prints(*command)
    assert "warning" not in report and "options are those that the voters signed" in report, report
    assert "\n2 of 2 delegated votes have signed delegations" in report, report
    names = {member["name"] for member in club.run(*command)["binding"]["changed_keys"]}
    assert set(report.split("a change of device, for ")[1].split("\n")[0].split(", ")) == names
    compare_library(club.net, number, path)
    return names


def check_synced_node(context: Context, club: Club) -> None:
    """A node that began with a state sync lacks the signatures. It saves the record, and names the remedy."""
    club.net.clock.for_all_processes()
    height, joiner = int(club.node.rpc("proposal.get", proposal=len(MEETINGS))["snapshot_height"]), Joiner(context, club.node)

    def join() -> bool:
        shutil.rmtree(joiner.folder("guest"), ignore_errors=True)
        snapshot = joiner.join("guest", [club.node]).data["snapshot"]
        return bool(snapshot) and int(snapshot["height"]) >= height

    wait_until("a state snapshot from after the first vote", 90, join, 1)
    with Daemon(context, joiner.folder("guest")) as guest:
        wait_until("the guest responds", 60, lambda: guest.rpc("node.status"))
        command = save(guest, 1, club.folder / "guest.json", club.net, code=6)
    error = club.net.cli(*command, expect=6).data["error"]
    assert error["name"] == "not_proven" and "lacks the signatures of 5 ballots and 2 delegated votes" in error["message"], error
    assert "against a node that applied the vote's blocks" in error["hint"], error
    assert club.net.cli(*command, "--trust-validators", expect=0).data["proven"] is False


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_five_meetings_without_a_warning(context: Context) -> None:
    """Every record is proven, on the day of its meeting and after later changes of keys."""
    club = Club(context, voters=[(name, 1, 0) for name in MEMBERS], preset="association", registrars="threshold=1 ana",
                settings=["http.access=public", "strangers=allow"],
                params=["standard.voting_min_ms=1000", "standard.voting_ms=7d", "standard.carry_cap_bp=10000",
                        "meeting.notice_ms=1h", "members.protection=1", "register.replace_delay_ms=3d", LONG_EPOCH])
    keys = {name: name for name in MEMBERS}
    for member, proxy in PROXIES.items():
        club.run("delegate", "set", proxy, "--as", member)
    for number, (privacy, loser, is_pending, named) in enumerate(MEETINGS, 1):
        keys[loser] = f"{loser}-phone"
        club.members("recover", club.members("recover", loser, "--new-key", keys[loser])["request"], "--as", "ana")
        if not is_pending:
            club.net.move_on(40 * DAY_S)
        club.run("meeting", "call", "--as", "ana", "--title", f"Meeting {number}", "--from", meetings.date_in(club.net, 2 * HOUR_S),
                 "--motion", f"Accounts {number}", "--privacy", privacy)
        meetings.begin(club.net, number)
        meetings.wait_for_key(club.net, number)
        club.run("meeting", "open", number, number, "--as", "ana")
        club.net.wait_state(number, "voting")
        club.net.vote([str(number), "for"], [keys[name] for name in MEMBERS if name not in PROXIES])
        club.run("meeting", "close", number, number, "--as", "ana")
        meetings.run_countdown(club.net, number)
        club.net.step_until("the ballots are counted", 0, lambda number=number: club.node.rpc(
            "proposal.get", proposal=number)["state"] not in ("voting", "decrypting"))
        assert assert_no_warning(club, number) == set(named.split())
        club.net.move_on(40 * DAY_S)
    for number in range(1, len(MEETINGS) + 1):
        assert_no_warning(club, number)
    check_synced_node(context, club)
