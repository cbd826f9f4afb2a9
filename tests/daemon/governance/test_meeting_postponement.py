"""Postponements, the confirmations of a meeting's end, and refusals of votes that cannot pass."""

import time

import pytest

from lib import meetings, wallet
from lib.club import HOUR_S, LONG_EPOCH, Club, cooperative
from lib.context import Context
from lib.listener import Listener
from lib.mail import Mailer, MailServer
from lib.network import refuses

REFUSED, USAGE = 1, 3
DAY_S = 24 * HOUR_S


def new_club(context: Context, threshold: int = 1, *params: str) -> Club:
    club: Club = cooperative(
        context, threshold, preset="association", office="Board seats=2 term=365d",
        settings=["http.access=public"],
        params=["standard.voting_min_ms=1s", "standard.voting_ms=7d", "meeting.notice_ms=1h",
                "members.protection=1", "halt.min_ms=365d", LONG_EPOCH, *params])
    return club


def call(club: Club, *items: object, days: float = 5) -> tuple[object, ...]:
    return ("meeting", "call", "--as", "ana", "--title", "General meeting", "--place", "Hall",
            "--from", meetings.date_in(club.net, days * DAY_S), *items)


def postpone(club: Club, meeting: int, days: float, signer: str = "ana") -> tuple[str, ...]:
    return ("meeting", "postpone", str(meeting), "--from", meetings.date_in(club.net, days * DAY_S),
            "--as", signer)


def states(club: Club) -> list[str]:
    return [row["state"] for row in reversed(club.run("meeting", "list"))]


def accepted(club: Club, election: int) -> list[str]:
    options = club.node.rpc("proposal.get", proposal=election)["actions"][0]["options"]
    return [options[row["option"] - 1]["label"]
            for row in club.node.rpc("election.get", proposal=election)["consents"]
            if row["consent"] == "accepted"]


def mailbox(club: Club, server: MailServer, member: str):
    """Returns a function that sends and returns the member's new mail."""
    mailer = Mailer(club, server)
    mailer.write_list("members.csv", [
        "email,account", f"{member}@example.org,{club.members('show', member)['account']}"])

    def mail():
        club.net.move_on(60)
        mailer.run("--once")
        return server.take()
    return mail


def minute(ms: str) -> str:
    return time.strftime("%F %R", time.gmtime(int(ms) // 1000))


def start(club: Club, meeting: int) -> str:
    return minute(club.node.rpc("meeting.get", meeting=meeting)["starts_ms"])


@pytest.mark.slow
def test_postponement_keeps_candidates_and_sends_one_mail(context: Context) -> None:
    club = new_club(context)
    with MailServer(club.folder) as server:
        mail = mailbox(club, server, "dev")
        club.run(*call(club, "--motion", "Accounts", "--description", "Audited", "--elect", "Board"))
        club.run("office", "stand", "Board", "--as", "ana")
        mail()
        refuses(club.node.cli, [(postpone(club, 1, 200), REFUSED, "item 1"),
                                ((*postpone(club, 1, 9), "--place", "x" * 201), REFUSED, "place"),
                                (postpone(club, 1, 9, "dev"), REFUSED, "only the registrars"),
                                (("meeting", "postpone", "1", "--as", "ana"), USAGE, "--from")])
        assert states(club) == ["announced"]

        club.expect_text(postpone(club, 1, 9), "the new start can be from", "replaces  meeting #1")
        assert accepted(club, 4) == ["ana"]
        notice, = mail()
        assert notice["Subject"] == "Meeting rescheduled: General meeting"
        assert "Hall\n1. Accounts\n   Audited\n2. Board" in notice.text
        assert b"Meeting cancelled: General meeting" in Listener(club.node).get("/api/feed.atom").body

        club.run("office", "stand", "Board", "--as", "cho")
        assert club.run(*postpone(club, 2, 12), "--place", "Barn", "--until",
                        meetings.date_in(club.net, 12 * DAY_S + HOUR_S))["meeting"] == 3
        assert accepted(club, 6) == ["ana", "cho"]
        assert len(mail()) == 1

        cancel = "meeting", "cancel", 3, "--as", "ana"
        club.expect_text((*cancel, "--dry-run"), "cannot be cancelled, so it is postponed",
                         "only its elections with candidates", "cho remains a candidate")
        result = club.run(*cancel)
        assert (result["meeting"], result["postponed_to"], result["still_open"]) == (3, 4, [])
        assert accepted(club, 7) == ["ana", "cho"]
        notice, = mail()
        assert notice["Subject"] == "Meeting rescheduled: General meeting"
        assert "The other items of the previous notice are cancelled.\nBarn\n1. Board" in notice.text
        assert [club.node.rpc("proposal.get", proposal=n).get("postponed_to") for n in range(1, 8)] == [
            2, 2, 3, 3, None, 4, None]
        club.expect_text(("proposal", "show", 3), "postponed to meeting #3", absent=["was cancelled"])

        # The last day is within 90 days of the first notice, at the meeting's time of day.
        first, old, last = (club.node.rpc("meeting.get", meeting=n) for n in (1, 3, 4))
        assert 89 < (int(last["starts_ms"]) - int(first["announced_ms"])) / 1000 / DAY_S <= 90
        assert start(club, 4)[-5:] == minute(old["starts_ms"])[-5:]
        refuses(club.node.cli, [(("meeting", "cancel", "4", "--as", "ana"), REFUSED, "last permitted day")])
        assert states(club)[-1] == "announced"


@pytest.mark.slow
def test_election_without_a_permitted_date_keeps_its_date(context: Context) -> None:
    club = new_club(context, 1, "meeting.notice_ms=14d")
    with MailServer(club.folder) as server:
        mail = mailbox(club, server, "dev")
        club.run(*call(club, "--elect", "Board", "--privacy", "public", days=85))
        club.run("office", "stand", "Board", "--as", "cho")
        mail()
        club.net.move_on(80 * DAY_S)
        cancel = "meeting", "cancel", 1, "--as", "ana"
        club.expect_text((*cancel, "--dry-run"), "neither cancelled nor postponed", '#1 "Board" opens')
        election, = club.run(*cancel)["still_open"]
        assert (election["proposal"], election["fate"]) == (1, "opens")
        notice, = mail()
        assert "its election keeps the date" in notice.text and "* Board\n  Voting period: " in notice.text
    meetings.begin(club.net, 1)
    club.net.wait_state(1, "voting")


@pytest.mark.slow
def test_conveners_who_cancel_postpone_the_election(context: Context) -> None:
    club = new_club(context, 2)
    with MailServer(club.folder) as server:
        mail = mailbox(club, server, "ben")
        club.run(*call(club, "--motion", "Accounts", "--elect", "Board", "--privacy", "public"))
        club.run("meeting", "approve", 1, "--as", "ben")
        club.run("office", "stand", "Board", "--as", "cho")
        mail()
        cancel = "meeting", "cancel", "1", "--as"
        refuses(club.node.cli, [((*cancel, "ana", "--nonce", "9"), USAGE, "several transactions"),
                                ((*cancel, "ana"), REFUSED, "the conveners must postpone it")])
        club.expect_text((*postpone(club, 1, 80), "--only-elections"), "keeps its date until 2 conveners")
        request, = mail()
        assert request["Subject"] == "A convener asks to postpone or cancel a meeting: General meeting"
        assert f"keeps its date: {start(club, 1)}" in request.text
        club.run(*postpone(club, 1, 80, "ben"), "--only-elections")
        club.expect_text(("meeting", "show", 1), "not yet approved", "keep the old date")
        club.run(*cancel, "ana")
    assert states(club) == ["cancelled", "announced"] and accepted(club, 3) == ["cho"]
    meetings.begin(club.net, 1)
    assert [club.node.rpc("proposal.get", proposal=n)["state"] for n in (1, 2, 3)] == [
        "cancelled", "cancelled", "submitted"]


@pytest.mark.slow
def test_lapsing_proxy_is_reported(context: Context) -> None:
    club = new_club(context, 1, "delegation.max_proxies=1")

    def lapsing(meeting: int, name: str) -> list[tuple[str, bool]]:
        found = club.node.rpc("meeting.get", meeting=meeting, account=club.members("show", name)["account"])
        return [(row["target_name"], row["renewable"]) for row in found.get("lapsing_proxies", [])]

    with MailServer(club.folder) as server:
        mail = mailbox(club, server, "dev")
        club.run(*call(club, "--motion", "Accounts"))
        club.run("delegate", "set", "cho", "--expires", "6d", "--as", "dev")
        club.run("delegate", "set", "ana", "--expires", "2d", "--as", "ben")
        club.run("delegate", "set", "ben", "--expires", "12d", "--as", "ana")
        assert "too early" not in mail()[0].text
        club.run(*postpone(club, 1, 9))
        assert [lapsing(2, name) for name in ("dev", "ben", "ana")] == [[("cho", True)], [], []]
        notice, = mail()
        assert "ends too early for the new date: cho\nTo keep it" in notice.text

    # The proxy has expired, and another member has taken the only place.
    club.net.move_on(7 * DAY_S)
    club.run(*postpone(club, 2, 9))
    club.run("delegate", "set", "cho", "--as", "ben")
    assert [lapsing(3, name) for name in ("dev", "ana")] == [[("cho", False)], [("ben", True)]]
    club.run("delegate", "set", "ana", "--as", "dev")
    assert lapsing(3, "dev") == []


@pytest.mark.slow
def test_earlier_date_is_mailed_with_the_previous_date(context: Context) -> None:
    club = new_club(context)
    with MailServer(club.folder) as server:
        mail = mailbox(club, server, "dev")
        club.run(*call(club, "--motion", "Accounts", days=20))
        notice, = mail()
        assert "Previous date" not in notice.text
        club.run(*postpone(club, 1, 5))
        notice, = mail()
        assert notice["Subject"] == "Meeting rescheduled: General meeting"
        assert f"The meeting begins: {start(club, 2)} UTC\nPrevious date: {start(club, 1)} UTC\nHall" in notice.text


@pytest.mark.slow
def test_approval_is_due_before_the_old_election_opens(context: Context) -> None:
    """The mail and the command state the deadline that the ledger then enforces."""
    club = new_club(context, 2)
    with MailServer(club.folder) as server:
        mail = mailbox(club, server, "ana")
        club.run(*call(club, "--elect", "Board", "--privacy", "public"))
        club.run("meeting", "approve", 1, "--as", "ben")
        club.run("office", "stand", "Board", "--as", "cho")
        mail()
        club.run(*postpone(club, 1, 20))
        deadline = f"needs the approval of 2 conveners by {start(club, 1)}"
        club.expect_text(postpone(club, 1, 20, "ben"), deadline)
        club.expect_text(("meeting", "show", 2), deadline)
        notice, = mail()
        assert f"approve it by {start(club, 1)} UTC" in notice.text
        assert "these elections keep the old date:\n* Board" in notice.text

    approve = "meeting", "approve", "2", "--as", "ana"
    club.net.move_on(5 * DAY_S - HOUR_S)
    club.run(*approve, "--dry-run")
    meetings.begin(club.net, 1)
    club.net.wait_state(1, "voting")
    assert club.node.cli(*approve, expect=REFUSED).data["error"]["name"] == "election_pending"


@pytest.mark.slow
def test_missed_quorum_mail_names_the_second_meeting(context: Context) -> None:
    club = new_club(context, 1, "standard.delay_max_ms=365d")
    with MailServer(club.folder) as server:
        mail = mailbox(club, server, "dev")
        club.run(*call(club, "--motion", "Accounts", "--motion", "Fees", "--elect", "Board",
                       "--privacy", "public", days=0.1))
        club.run("office", "stand", "Board", "--as", "cho")
        meetings.begin(club.net, 1)
        club.run("meeting", "end", 1, "--as", "ana")
        club.net.wait_state(2, "voting")
        for name in "ana", "ben", "cho":
            club.run("vote", 2, "against", "--as", name)
        mail()
        club.net.move_on(8 * DAY_S)
        for item in 1, 2, 3:
            club.net.wait_state(item, "rejected")
        club.net.move_on(HOUR_S)  # A result waits for other notices.
        results, = mail()
    parts = {part.split("\n")[0]: part for part in results.text.split("\n\n")}
    until_ms = club.node.rpc("meeting.outlook", meeting=1)["missed_quorum"][0]["until_ms"]
    promise = f"without a quorum. It must start by {minute(until_ms)} UTC"
    assert promise in parts["Rejected: Accounts"] and "quorum" not in parts["Rejected: Fees"]
    assert promise in parts["Election without a winner: Board"]
    assert "outside a meeting needs half" in parts["Election without a winner: Board"]
    club.run("meeting", "call", "--as", "ana", "--title", "Second meeting", "--from", f"{minute(until_ms)} UTC",
             "--copy", 1, "--elect", "Board", "--privacy", "public")
    assert [club.node.rpc("meeting.forecast", proposal=item)["quorum_required"] for item in (4, 5)] == [0, 0]


def test_request_to_cancel_is_announced_as_final(context: Context) -> None:
    club = new_club(context, 2)
    club.run(*call(club, "--motion", "Accounts"))
    club.expect_text(("meeting", "cancel", 1, "--as", "ben"), "cannot be withdrawn, and still counts after the notice")
    club.run("meeting", "approve", 1, "--as", "ben")
    club.expect_text(("meeting", "cancel", 1, "--as", "ana"), "your request cannot be withdrawn")
    assert states(club) == ["cancelled"]


def test_several_conveners_postpone(context: Context) -> None:
    club = new_club(context, 2)
    club.run(*call(club, "--motion", "Accounts"))
    club.run("meeting", "approve", 1, "--as", "ben")
    club.expect_text(postpone(club, 1, 9), "the other conveners run")
    refuses(club.node.cli, [(postpone(club, 1, 10, "ben"), REFUSED, "already replaces"),
                            (("meeting", "postpone", "1", "--place", "Barn", "--as", "ben"), REFUSED, "differs"),
                            (("meeting", "postpone", "1", "--as", "ana"), REFUSED, "already taken")])
    club.run("meeting", "postpone", 1, "--as", "ben")
    assert states(club) == ["cancelled", "announced"]

    # The ledger accepts a second call for an office only after the cancellation.
    club.run(*call(club, "--elect", "Board", "--privacy", "public"))
    club.run("meeting", "approve", 3, "--as", "ben")
    club.run("office", "stand", "Board", "--as", "cho")
    options = "--place", "Jo's barn", "--only-elections"
    club.expect_text((*postpone(club, 3, 20), *options), "keeps its date until 2 conveners",
                     "--place 'Jo'\\''s barn' --only-elections`")
    club.expect_text((*postpone(club, 3, 20, "ben"), *options), "these elections keep the old date", '#3 "Board"')
    assert club.run("meeting", "show", 4)["replace_by_ms"] == club.run("meeting", "show", 3)["starts_ms"]
    club.run("meeting", "postpone", 3, "--as", "ana")
    assert states(club)[2:] == ["cancelled", "announced"]
    assert accepted(club, 4) == ["cho"]


def test_sole_candidate_is_named_and_can_accept_again(context: Context) -> None:
    club = new_club(context)
    club.run(*call(club, "--elect", "Board", "--privacy", "public"))
    club.run("office", "stand", "Board", "--as", "ana")
    club.run("office", "stand", "Board", "--as", "cho")
    club.run("members", "leave", "--as", "cho", "--yes")
    club.net.move_on(DAY_S)
    club.expect_text(postpone(club, 1, 9, "ben"), "ana must accept the candidacy again")
    assert len(club.node.rpc("election.get", proposal=2)["consents"]) == 1 and accepted(club, 2) == []
    club.run("meeting", "postpone", 1, "--as", "ana")
    assert accepted(club, 2) == ["ana"]


def test_postponed_second_meeting_still_needs_no_quorum(context: Context) -> None:
    club = new_club(context, 1, "standard.delay_max_ms=365d")
    club.run(*call(club, "--motion", "Accounts", days=0.1))
    meetings.begin(club.net, 1)
    club.run("meeting", "end", 1, "--as", "ana")
    club.net.wait_state(1, "voting")
    club.net.move_on(8 * DAY_S)
    club.net.wait_state(1, "rejected")
    club.run(*call(club, "--copy", 1, days=30))
    refuses(club.node.cli, [(postpone(club, 2, 100), REFUSED, "would need the quorum again on so late a date")])
    club.run(*postpone(club, 2, 80))
    assert club.node.rpc("meeting.forecast", proposal=3)["quorum_required"] == 0

    # The announced meeting keeps its terms when another vote on the item opens.
    club.run(*call(club, "--copy", 1, days=0.1))
    meetings.begin(club.net, 4)
    club.run("meeting", "end", 4, "--as", "ana")
    club.net.wait_state(4, "voting")
    refusal = club.node.cli(*postpone(club, 3, 70), expect=REFUSED).data["error"]
    assert "on every new date" in str(refusal) and refusal["hint"].startswith("keep the date")
    assert club.node.rpc("meeting.forecast", proposal=3)["quorum_required"] == 0


def test_item_forecast_takes_actions_that_the_type_forbids(context: Context) -> None:
    club = new_club(context, 1, "constitutional.quorum_bp=100%")
    club.run("proposal", "submit", "--as", "ana", "--type", "constitutional", "--title", "Registrar",
             "--action", "registrars threshold=1 ana")
    layout = club.node.rpc("proposal.get", proposal=1)["actions_layout"]
    forecast = club.node.rpc("meeting.forecast", type="standard", actions=layout)
    assert (forecast["base"], forecast["quorum_required"]) == (4, 4)


def test_end_lists_what_opens(context: Context) -> None:
    club = new_club(context)
    club.run(*call(club, "--motion", "Accounts", "--motion", "Report", "--elect", "Board", days=0.1))
    meetings.begin(club.net, 1)
    left = club.run("meeting", "withdraw", 1, 2, "--as", "ana")["still_open"]
    assert [(row["proposal"], row["fate"]) for row in left] == [(1, "opens"), (3, "opens_with_candidate")]
    club.expect_text(("meeting", "end", 1, "--as", "ana"), '#1 "Accounts" opens',
                     "only if somebody stands first", "first open and close each item")
    club.net.wait_state(1, "voting")
    early = club.node.cli(*map(str, call(club, "--copy", 1)), "--yes", expect=REFUSED).data["error"]
    assert "#1 on the same subject is still open" in early["message"]
    assert "repeat this command after 20" in early["hint"]


@pytest.mark.slow
def test_hopeless_votes_are_refused(context: Context) -> None:
    club = new_club(context, 1, "constitutional.voting_ms=14d", "constitutional.quorum_bp=50%",
                    "constitutional.voting_min_ms=1h", "register.probation_ms=30d")
    for name in "eva", "fay", "gus", "hal", "ivy":
        club.run("members", "accept", club.invite()["link"], "--as", name, "--name", name, "--yes")
    club.net.move_on(20 * DAY_S)
    submit = ("proposal", "submit", "--as", "ana", "--type", "constitutional", "--title", "Registrar",
              "--action", "registrars threshold=1 ana")
    refusal = club.node.cli(*submit, "--yes", expect=REFUSED).data["error"]
    assert "will be cancelled, because the voting membership more than doubles" in refusal["message"]
    first_date = refusal["hint"].split("voting opens ")[1].split(" or later")[0]
    club.expect_text((*submit, "--from", first_date, "--dry-run"), absent=["warning"])
    club.expect_text((*submit, "--draft"), "warning: it will be cancelled")
    assert club.refusal("proposal", "publish", 1, "--as", "ana") == "bad_dates"
    # The ledger itself accepts the vote.
    club.submit_offline("proposal", "publish", 1, "--as", "ana")
    club.net.wait_state(1, "voting")
    for name in "ana", "ben", "cho":
        club.run("vote", 1, "for", "--as", name)
    club.expect_text(("tally", 1), "WILL BE CANCELLED", absent=["WOULD PASS"])
    club.expect_text(("proposal", "show", 1), "WILL BE CANCELLED", absent=["WOULD PASS"])
    club.expect_text((*submit, "--until", meetings.date_in(club.net, 2 * DAY_S), "--dry-run"),
                     "ends on time only if 3 of 4 members")
    club.net.move_on(15 * DAY_S)
    club.net.wait_state(1, "cancelled")
    club.expect_text(submit, absent=["warning"])

    for _ in range(11):
        club.invite()
    club.net.move_on(31 * DAY_S)
    refusal = club.node.cli(*submit, "--action", "text Statutes", expect=REFUSED).data["error"]
    assert "only 9 members can vote, and the quorum is 10" in refusal["message"]
    assert "separately" in refusal["hint"]
    draft = club.run(*submit, "--action", "text Statutes", "--draft")["proposal"]
    assert club.refusal(*call(club, "--copy", draft)) == "action_not_allowed"


def test_refusal_carries_its_own_hint(context: Context) -> None:
    club = new_club(context, 1, "delegation.max_proxies=1")
    club.run("delegate", "set", "ana", "--as", "ben")
    for words in (), ("--dry-run",):
        refusal = club.node.cli("delegate", "set", "ana", "--as", "cho", *words, expect=REFUSED).data
        assert refusal["error"]["hint"] == "`bcai-gov delegates` lists who holds proxies"


def test_preview_carries_the_hint_of_its_refusal(context: Context) -> None:
    club = new_club(context)
    key = b"standard.approval_bp"
    actions = (b"\x01" + wallet.action_parameter(key, 6667).layout).hex()
    refusal = club.node.rpc("proposal.preview", type="constitutional", actions=actions)["error"]
    assert "submit each step" in refusal["hint"]


@pytest.mark.slow
def test_second_convener_learns_of_the_request_and_the_permitted_dates(context: Context) -> None:
    club = new_club(context, 2)
    club.run(*call(club, "--elect", "Board", "--privacy", "public"))
    club.run("meeting", "approve", 1, "--as", "ben")
    club.run("office", "stand", "Board", "--as", "cho")
    club.expect_text(postpone(club, 1, 9), absent=["has requested"])
    club.expect_text(("meeting", "show", 1),
                     "approved  by ana\napproved  by ben\nrequest   to postpone or cancel, by ana\n")
    club.expect_text((*postpone(club, 1, 10, "ben"), "--dry-run"), "ana has requested a postponement")
    club.net.move_on(2 * DAY_S)
    refusal = club.node.cli(*postpone(club, 1, 89, "ben"), expect=REFUSED).data["error"]
    assert (refusal["name"], refusal["hint"]) == ("election_pending", "give one of the permitted dates with --from")
