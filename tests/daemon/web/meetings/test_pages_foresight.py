"""Browser tests of what the app foresees: hopeless votes, undone proposals, and the real end."""

import pytest

from lib import meetings
from lib.app import DAY_S, App, account, run
from lib.club import LONG_EPOCH, URL
from lib.context import Context
from lib.network import Network
from lib.pages import cooperative

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
NO_HALTS = "halt.min_ms=365d"
REGISTRARS = "#office-registrars"
DECLINE = "window.confirm = (text) => { window.question = text; return false; }"


def propose(net: Network, title: str, action: str) -> None:
    run(net, "proposal", "submit", "--as", "ben", "--title", title, "--action", action)


def add_registrar(app: App, net: Network) -> None:
    propose(net, "Add Dev", "registrars threshold=1 ana,ben,dev")
    app.go(f"/propose?registrar={account(net, 'cho')}")
    app.press("Preview")
    app.look("undoes", "This would undo a pending proposal: Add Dev")
    app.press("Include its change")
    app.wait_text("dev", "#preview")
    app.driver.refresh()
    app.wait_text("dev", "gov-picker")
    app.press("Preview")
    app.says("Submit for a vote")
    app.lacks("This would undo")
    app.press("Submit for a vote")
    app.says("Your proposal is submitted")
    action, = net.nodes[0].rpc("proposal.get", proposal=2)["actions"]
    assert action["members"] == sorted(account(net, name) for name in ("ana", "ben", "cho", "dev"))


def change_rules(app: App, net: Network) -> None:
    propose(net, "Five seats", "office registrars seats=5 method=schulze")
    app.go("/offices?define=registrars")
    app.choose("Endorsers", "2")
    app.refuses("Submit", "This would undo a pending proposal: Five seats")
    app.press("Include its change")
    app.wait("the form has five seats", lambda: app.value("[name=seats]") == "5")
    app.press("Submit")
    app.says("Your proposal is submitted")
    action, = net.nodes[0].rpc("proposal.get", proposal=4)["actions"]
    assert (action["seats"], action["endorsers"]) == (5, 2)


def choose_method(app: App) -> None:
    def method() -> str:
        return str(app.value("[name=method]:checked"))

    app.go("/propose?election=office")
    app.enter("Title", "Board")
    app.pick("Candidates", "ben")
    app.refuses("Preview", "Please fill this in")
    app.lacks("veto")
    assert method() == "meek"
    app.choose("Seats", "10")
    assert method() == "stv"
    app.choose("Office", "registrars")
    assert method() == "schulze"
    app.press("Meek STV")
    app.choose("Seats", "12")
    assert method() == "meek"


def resign(app: App, net: Network) -> None:
    app.go("/offices")
    run(net, "office", "resign", "registrars", "--as", "ben")
    app.run(DECLINE)
    app.press("Resign from this office", REGISTRARS)
    app.press("Give up my seat", REGISTRARS)
    app.wait("the app asks", lambda: "too few registrars" in app.run("return window.question ?? ''"))
    assert run(net, "members", "show", "ana")["registrar"]
    app.run("window.confirm = () => true")
    app.press("Give up my seat", REGISTRARS)
    app.wait("the seat is vacant", lambda: not run(net, "members", "show", "ana")["registrar"])


def test_pages_changes_to_offices(context: Context) -> None:
    """A second proposal includes the first, and neither a method nor a resignation surprises."""
    net = cooperative(context, 1, NO_HALTS, office="registrars seats=2 method=schulze")
    with App(context, net) as app:
        app.sign_in("ana")
        add_registrar(app, net)
        change_rules(app, net)
        choose_method(app)
        resign(app, net)


def test_pages_offer_only_a_replacement_that_works(context: Context) -> None:
    """A timely election and a meeting's item can only become more private."""
    net = cooperative(context, 1, NO_HALTS, "members.protection=1", "meeting.notice_ms=0",
                      "standard.delay_max_ms=365d", "office.privacy=7", office="Board seats=2 term=1y")
    board = "#office-Board"

    def offers() -> bool:
        app.go("/offices")
        app.wait_text("Go to the election", board)
        return "Make the election" in app.text(board)

    run(net, "office", "elect", "Board", "--as", "ben", "--title", "Board", "--privacy", "public")
    with App(context, net) as app:
        app.sign_in("ana")
        assert offers()
        app.press("Make the election more private", board)
        app.lacks("Voting ends")
        app.lacks("Public")
        app.press("Submit", board)
        app.says("Your proposal is submitted")
        assert net.nodes[0].rpc("proposal.get", proposal=2)["privacy"] == "secret"
        assert not offers()
        run(net, "meeting", "call", "--as", "ana", "--title", "Spring", "--elect", "Board",
            "--from", meetings.date_in(net, 50 * DAY_S))
        assert not offers()


def test_pages_real_end_and_hopeless_vote(context: Context) -> None:
    net = cooperative(context, 1, NO_HALTS, LONG_EPOCH, "members.protection=1",
                      "standard.voting_ms=7d", "constitutional.voting_ms=14d",
                      "register.probation_ms=18d")
    for name in "eva", "fay", "gus", "hal", "ivy":
        link = run(net, "members", "invite", "--as", "ana", "--url", URL)["link"]
        run(net, "members", "accept", link, "--as", name, "--name", name, "--yes")
    run(net, "proposal", "submit", "--as", "ana", "--title", "A roof")
    net.wait_state(1, "voting")
    net.move_on(7 * DAY_S - 4 * 3600 - 600)
    for name, choice in ("ben", "for"), ("cho", "for"), ("dev", "against"):
        run(net, "vote", "1", choice, "--as", name)
    with App(context, net) as app:
        app.sign_in("ana")
        for page in "/", "/proposal/1", "/details/1":
            app.go(page)
            app.says("25 hours left", "Further votes can bring the end forward")
        app.go(f"/propose?registrar={account(net, 'cho')}")
        app.press("Preview")
        app.says("more than doubles", "It can pass if voting opens on")
        app.refuses("Submit for a vote", "Nothing was submitted")
        app.press("Save as draft")
        app.says("Expires on")
        app.refuses("Submit for a vote", "Nothing was submitted")
