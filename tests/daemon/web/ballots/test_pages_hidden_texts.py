"""Texts that the operator has hidden, in the browser."""

import datetime
import time
import zoneinfo

import pytest

from lib import meetings
from lib.app import App, account, run
from lib.context import Context
from lib.hidden_texts import ABUSE, MEETING_RULES, hide, write_texts
from lib.pages import cooperative

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
NOTICE = "The operator of this site has hidden this text."


def shows(app: App, path: str, *texts: str) -> None:
    """The search includes folded parts and the values of fields."""
    app.go(path)
    app.says(*texts)
    assert ABUSE not in app.run("""return document.documentElement.outerHTML +
        [...document.querySelectorAll("input, textarea")].map((each) => each.value)"""), path


def test_pages_hidden_texts(context: Context) -> None:
    """No page has a hidden text, members can vote, and no form signs the placeholder."""
    net = cooperative(context, 1, *MEETING_RULES, "halt.min_ms=365d")
    node, texts, ben = net.nodes[0], write_texts(net), account(net, "ben")
    hide(node, *texts.entries)
    with App(context, net) as app:
        app.sign_in("ben")
        for path in ("/?all", f"/voters/{texts.motion}", f"/receipt/{texts.motion}/{ben}", "/me/ballots",
                     "/people?show=delegates", f"/act/{texts.act}", "/meeting/1"):
            shows(app, path, "[hidden]")
        for number in texts.motion, texts.draft, texts.cancelled, texts.item:
            shows(app, f"/details/{number}", "[hidden]", NOTICE)
        shows(app, f"/proposal/{texts.poll}", NOTICE)
        app.press("[hidden] 2")
        app.press("Cast my vote")
        app.says("Your vote is recorded")
        shows(app, f"/proposal/{texts.motion}", NOTICE)
        app.press("Change my vote")
        app.vote("Against")
        app.says("Your vote is recorded")
        ballot = node.rpc("vote.list", proposal=texts.motion, proof=True)["votes"][0]
        assert (ballot["account"], ballot["choice"], ballot["reason"]) == (ben, "against", "")

        app.wipe()
        app.sign_in("ana")
        shows(app, f"/propose/{texts.draft}", NOTICE)
        app.go("/meeting/1")
        app.press("Postpone the meeting")
        date = datetime.datetime.fromtimestamp(time.time() + 4 * 3600, zoneinfo.ZoneInfo("Europe/Berlin"))
        app.choose("New start", f"{date:%FT%R}", "#postpone")
        app.press("Postpone the meeting", "#postpone form")
        app.wait("the new meeting is shown", lambda: "/meeting/2" in app.driver.current_url)
        copy = node.rpc("meeting.get", meeting=2)["items"][0]
        assert node.rpc("proposal.get", proposal=copy)["description"] == f"{ABUSE} on the agenda"
        meetings.begin(net, 2)
        app.driver.refresh()
        app.find(f"#change-{copy}")
        shows(app, "/meeting/2", "[hidden]")
        assert app.run("return [...document.querySelectorAll(args[0])].map((each) => each.value)",
                       f"#change-{copy} :is(input, textarea)") == ["", ""]

        net.end_vote(texts.poll)
        shows(app, f"/minutes/{texts.motion},{texts.poll},{texts.cancelled}", NOTICE, "[hidden] 2")
        shows(app, f"/proposal/{texts.poll}", NOTICE)


def test_pages_hidden_ground(context: Context) -> None:
    """A registrar can approve an act whose ground is hidden, and a form states that texts are permanent."""
    net = cooperative(context, 2)
    act = run(net, "members", "exclude", "dev", "--as", "ana", "--reason", f"Resignation: {ABUSE}")["act"]
    hide(net.nodes[0], f"act:{act}")
    with App(context, net) as app:
        app.sign_in("ben")
        shows(app, f"/act/{act}", "Resignation of dev", "[hidden]")
        app.press("Approve")
        app.says("Saved")
        assert len(net.nodes[0].rpc("register.act", act=act)["approvals"]) == 2
        app.go("/propose")
        app.enter("Title", "A roof")
        app.press("Preview")
        app.says("This text can never be removed.")


def test_open_page_loses_a_hidden_title(context: Context) -> None:
    """The page of the earlier copy is refreshed when the node returns."""
    net = cooperative(context, 1, *MEETING_RULES, "halt.min_ms=365d")
    run(net, "meeting", "call", "--as", "ana", "--title", "General meeting", "--motion", ABUSE,
        "--from", meetings.date_in(net, 2 * 3600))
    run(net, "meeting", "postpone", 1, "--as", "ana", "--from", meetings.date_in(net, 4 * 3600))
    with App(context, net) as app:
        app.sign_in("ben")
        app.go("/meeting/1")
        app.says(ABUSE)
        hide(net.nodes[0], "proposal:2")
        app.says("[hidden]")
        app.lacks(ABUSE)
