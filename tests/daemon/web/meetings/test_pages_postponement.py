"""Postponed, cancelled and repeated meetings, and the form for a poll, in the browser."""

import datetime
import time
import zoneinfo

import pytest

from lib import club as clubs
from lib import elections, meetings
from lib.app import App, run
from lib.basics import wait_until
from lib.context import Context
from lib.meeting_pages import LAST_ITEM, add_motion, set_start
from lib.pages import cooperative

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
DAY_S = 86400
BERLIN = zoneinfo.ZoneInfo("Europe/Berlin")
RULES = ("meeting.notice_ms=1h", "standard.voting_min_ms=2000", "standard.voting_ms=7d",
         "standard.delay_max_ms=365d", "members.protection=1", "meeting.quorum_bp=75%", "halt.min_ms=365d",
         "epoch.length_ms=1d")
BOARD = "Board seats=2 term=365d"


def holders(net) -> list[str]:
    board, = (each for each in net.nodes[0].rpc("office.list")["offices"] if each["office"] == "Board")
    return sorted(seat["name"] for seat in board["holders"] if seat["name"])


def choose_date(app: App, days: float, within: str) -> None:
    date = datetime.datetime.fromtimestamp(time.time() + app.net.ahead + days * DAY_S, BERLIN)
    app.choose("New start", f"{date:%FT%R}", within)


def postpone(app: App, days: float, place: str = "") -> None:
    app.press("Postpone the meeting")
    choose_date(app, days, "#postpone")
    if place:
        app.enter("Place", place, "#postpone")
    app.press("Postpone the meeting", "#postpone form")


def arrives(app: App, path: str) -> None:
    app.wait(f"the page is {path}", lambda: path in app.driver.current_url)
    app.says("Saved")


def visit(app: App, name: str, path: str) -> None:
    app.wipe()
    app.sign_in(name)
    app.go(path)


def decide(app: App, item: int, within: str, vote, state: str) -> None:
    meetings.wait_for_key(app.net, item)
    app.press("Open voting", within)
    app.net.wait_state(item, "voting")
    vote()
    app.find(f"#vote-{item}")
    end = app.net.nodes[0].rpc("proposal.get", proposal=item)["voting_end_ms"]
    app.press("Close voting")
    wait_until("the item is closed", 60,
               lambda: app.net.nodes[0].rpc("proposal.get", proposal=item)["voting_end_ms"] != end)
    meetings.run_countdown(app.net, item)
    app.net.wait_state(item, state, seconds=120)


def test_pages_meeting_with_bad_luck(context: Context) -> None:
    """A meeting is postponed twice, misses its quorum, and is repeated. The board changes only in the last meeting."""
    net = cooperative(context, 1, *RULES, office=BOARD)
    node = net.nodes[0]
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/agenda")
        app.enter("Title", "General meeting")
        set_start(app, 2 * DAY_S)
        add_motion(app, "Accounts", "As audited.")
        app.press("+ Election: Board")
        app.press("More settings", LAST_ITEM)
        app.choose("Ballots", "public", LAST_ITEM)
        app.press("Preview")
        app.press("Give notice")
        app.says("Notice given")
        run(net, "office", "stand", "Board", "--as", "cho")
        app.wait_text("cho", "#item-2")
        app.go("/meeting/1")
        app.press("Cancel the meeting")
        app.look("meeting-cancel", "cannot be cancelled, only postponed", "Postpone only the election")
        postpone(app, 100)
        app.wait_text("Between", "#postpone .mistake")
        choose_date(app, 20, "#postpone")
        app.press("Postpone the meeting", "#postpone form")
        arrives(app, "/meeting/2")
        run(net, "office", "stand", "Board", "--as", "dev")

        net.move_on(15 * DAY_S)
        visit(app, "ana", "/meeting/2")
        postpone(app, 20)
        arrives(app, "/meeting/3")
        app.says("cho", "dev", "Accounts")
        meetings.begin(net, 3)
        assert [node.rpc("proposal.get", proposal=n)["snapshot_height"] for n in range(1, 7)] == ["0"] * 6

        visit(app, "ana", "/meeting/3")
        app.press("End the meeting")
        app.look("meeting-end", "Opens on", "Too few members present?")
        assert app.text("#end").count("Withdraw the motion") == 1
        decide(app, 5, "#item-5", lambda: run(net, "vote", 5, "for", "--as", "ben"), "rejected")
        app.wait_text("Open and close each remaining item", "#quorum")
        decide(app, 6, "#quorum", lambda: elections.vote(node, 6, "ben", "cho", "dev"), "rejected")
        app.wait_text("can call a second meeting", "#quorum")
        app.press("End the meeting")
        app.says("nothing opens afterwards")
        app.press("End the meeting", "#end form")
        app.says("Saved")
        app.look("meeting-quorum", "Quorum missed")
        choose_date(app, 10, "#quorum")
        app.press("Call the second meeting")
        arrives(app, "/meeting/4")
        app.says("Second meeting: this item needs no quorum", "cho", "dev")
        app.go("/")
        app.find("#results ~ #meeting-3")
        assert app.run("return document.querySelector('main article').id") == "meeting-4"

        meetings.begin(net, 4)
        assert holders(net) == []
        visit(app, "ana", "/meeting/4")
        decide(app, 8, "#item-8", lambda: elections.vote(node, 8, "ben", "cho", "dev"), "executed")
        assert holders(net) == ["cho", "dev"]


def test_pages_conveners_postpone_together(context: Context) -> None:
    net = cooperative(context, 2, *RULES, office=BOARD)
    run(net, "meeting", "call", "--as", "ana", "--title", "General meeting", "--elect", "Board",
        "--from", meetings.date_in(net, 2 * DAY_S))
    run(net, "meeting", "approve", 1, "--as", "ben")
    run(net, "office", "stand", "Board", "--as", "ana")
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/meeting/1")
        postpone(app, 20, "Town hall & annex (rear).")
        arrives(app, "?postpone=")
        link = app.text("#postpone code")
        app.go("/meeting/1")
        app.wait_text(link, "#postpone")
        visit(app, "ben", "/")
        app.press("Respond to the request to postpone or cancel")
        app.says("is requested by: ana", "Ask for their link")
        app.go(link.split("#")[1])
        app.press("Postpone the meeting", "#postpone form")
        arrives(app, "/meeting/2")
        visit(app, "ana", "/meeting/2")
        app.says("This replaces the meeting of")
        app.lacks("also cancels that meeting")
        app.press("Approve the notice")
        app.says("Notice given", "Saved")
        assert net.nodes[0].rpc("meeting.get", meeting=2)["starts_ms"] in link
        assert net.nodes[0].rpc("meeting.get", meeting=2)["place"] == "Town hall & annex (rear)."
        assert [row["consent"] for row in net.nodes[0].rpc("election.get", proposal=2)["consents"]] == ["accepted"]
        app.go("/meeting/1")
        app.says("have planned a new date")


def test_pages_cancellation_postpones_the_election(context: Context) -> None:
    net = cooperative(context, 2, *RULES, office=BOARD)
    node = net.nodes[0]
    run(net, "meeting", "call", "--as", "ana", "--title", "General meeting", "--motion", "Accounts",
        "--elect", "Board", "--from", meetings.date_in(net, 2 * DAY_S))
    run(net, "meeting", "approve", 1, "--as", "ben")
    run(net, "office", "stand", "Board", "--as", "cho")
    run(net, "delegate", "set", "cho", "--expires", "3d", "--as", "dev")
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/meeting/1")
        app.press("Cancel the meeting")
        app.press("Postpone only the election", "#cancel form")
        arrives(app, "items=elections")
        visit(app, "ben", app.text("#cancel code").split("#")[1])
        app.press("Postpone only the election", "#cancel form")
        arrives(app, "/meeting/2")
        visit(app, "dev", "/")
        app.wait_text("The election keeps this date until a new notice is approved", "#meeting-1")
        app.go("/meeting/1")
        app.says("still needs approval", "these elections keep the old date")

        visit(app, "ana", "/meeting/2")
        app.look("meeting-approve-election", "Candidates who move to the new date", "cho", "other items are cancelled")
        app.press("Approve the notice")
        app.says("Notice given", "Saved")
        app.go("/proposal/2")
        app.says("This item was postponed")
        app.lacks("more private election")
        new = node.rpc("meeting.get", meeting=2)
        assert new["items"] == [3] and int(new["starts_ms"]) - int(new["announced_ms"]) > 88 * DAY_S * 1000

        visit(app, "dev", "/")
        app.look("proxy-renewal", "Your proxy (cho) ends too early")
        app.press("Renew the proxy")
        app.says("Saved")
        app.lacks("ends too early")
        app.go("/meeting/2")
        app.says("Your proxy: cho")


def test_pages_unfinished_postponement(context: Context) -> None:
    """The meeting stays under Votes, a second attempt calls no second meeting, and a candidate is asked again."""
    net = cooperative(context, 1, *RULES, office=BOARD)
    run(net, "meeting", "call", "--as", "ana", "--title", "General meeting", "--motion", "Accounts",
        "--elect", "Board", "--from", meetings.date_in(net, 2 * DAY_S))
    run(net, "office", "stand", "Board", "--as", "ana")
    run(net, "meeting", "cancel", 1, "--as", "ben")
    with App(context, net) as app:
        app.sign_in("ben")
        app.go("/")
        app.press("Set a new date", "#meeting-1")
        app.press("Postpone the meeting")
        choose_date(app, 20, "#postpone")
        run(net, "meeting", "postpone", 1, "--as", "ben", "--from", meetings.date_in(net, 9 * DAY_S))
        app.press("Postpone the meeting", "#postpone form")
        app.says("your latest input was not used")
        assert len(net.nodes[0].rpc("meeting.list")["meetings"]) == 2
        app.go("/proposal/1")
        app.says("This item was postponed")
        visit(app, "ana", "/meeting/2")
        app.press("Accept the nomination", "#candidacy-4")
        app.says("Saved")
        assert [row["consent"] for row in net.nodes[0].rpc("election.get", proposal=4)["consents"]] == ["accepted"]


def test_pages_request_to_cancel_is_announced_as_final(context: Context) -> None:
    net = cooperative(context, 2, *RULES)
    run(net, "meeting", "call", "--as", "ana", "--title", "General meeting", "--motion", "Accounts",
        "--from", meetings.date_in(net, 2 * DAY_S))
    with App(context, net) as app:
        app.sign_in("ben")
        app.go("/meeting/1")
        app.press("Cancel the meeting")
        app.says("A request to cancel cannot be withdrawn. It still counts after the notice")
        run(net, "meeting", "approve", 1, "--as", "ben")
        visit(app, "ana", "/meeting/1")
        app.press("Cancel the meeting")
        app.says("A request to cancel cannot be withdrawn.")
        app.lacks("It still counts")
        run(net, "meeting", "postpone", 1, "--as", "ben", "--from", meetings.date_in(net, 9 * DAY_S))
        app.go("/meeting/2")
        app.says("Your approval also cancels that meeting.")


def test_pages_poll_ends_on_time(context: Context) -> None:
    net = cooperative(context, 1, *RULES)
    with App(context, net) as app:
        app.sign_in("cho")
        app.go("/propose?election=choice")
        app.enter("Title", "Which day?")
        for place, name in (1, "Saturday"), (2, "Sunday"):
            app.enter("Name", name, f".option-editor:nth-child({place})")
        app.says("A poll of less than three days ends on time only if 3 of 4 members", "counting: Made a choice")
        app.lacks("lasts 7 days")
        proposed = app.value("[name=ends]")
        app.choose("Voting ends", "")
        app.says("lasts 7 days")
        app.choose("Voting ends", proposed)
        app.lacks("lasts 7 days")
        app.press("Preview")
        app.says("Submit for a vote", "counting: Made a choice")
        app.lacks("Against")
        app.press("Submit for a vote")
        app.says("submitted")
        net.wait_state(1, "voting")
        poll = net.nodes[0].rpc("proposal.get", proposal=1)
        days = (int(poll["voting_end_ms"]) - int(poll["voting_start_ms"])) / 1000 / DAY_S
        assert 3 <= days < 3.1 and "privacy" not in poll and "continuation_ms" not in poll["tally"]


def test_pages_list_has_no_passing_trend_for_a_doomed_vote(context: Context) -> None:
    club = clubs.cooperative(
        context, 1, preset="association", settings=["http.access=public"],
        params=["members.protection=1", "halt.min_ms=365d", clubs.LONG_EPOCH, "constitutional.voting_ms=14d",
                "constitutional.quorum_bp=50%", "register.probation_ms=30d"])
    for name in "eva", "fay", "gus", "hal", "ivy":
        club.run("members", "accept", club.invite()["link"], "--as", name, "--name", name, "--yes")
    for number, days in (1, 10), (2, 10):
        club.net.move_on(days * DAY_S)
        club.submit_offline("proposal", "submit", "--as", "ana", "--type", "constitutional", "--title",
                            f"Registrar {number}", "--action", "registrars threshold=1 ana")
        club.net.wait_state(number, "voting")
        for name in "ana", "ben", "cho", "dev":
            club.run("vote", number, "for", "--as", name)
    with App(context, club.net) as app:
        app.go("/?all")
        app.wait("the trends are shown", lambda: "Would pass" in app.text("#proposal-1")
                 and "Would not pass" in app.text("#proposal-2"))
