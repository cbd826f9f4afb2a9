"""Browser test of offices."""

import pytest

from lib import elections
from lib.app import PARAMS, App, account, run
from lib.assertions import expect
from lib.clock import Clock
from lib.club import URL, in_days
from lib.offices import decide, open_voting
from lib.pages import cooperative, enter_board
from lib.remote import wait_proven

pytestmark = pytest.mark.timeout(900)
BOARD = "#office-Board"
PROVEN = """const { provenOffice } = await import("/protocol/offices.js");
const { value } = await provenOffice(bcai.session.client, "Board");
return value.holders.map(({ account }) => account);"""


def define(app, net):
    app.go("/offices")
    app.press("Propose a new office")
    app.enter("Name of the office", "Auditors")
    app.refuses("Submit", "already exists")
    app.enter("Name of the office", "Board")
    for label, value in (("Seats", "3"), ("Staggered groups", "2"), ("Endorsers", "1"),
                         ("Vacancies", "true")):
        app.choose(label, value)
    app.look("office-define")
    app.press("Submit")
    app.says("gets these rules", "Appointment or election")
    net.wait_state(1, "voting")
    run(net, "vote", 1, "for", "--as", "ben")
    net.end_vote(1)
    net.wait_state(1, "executed")


def nominate(app, net):
    app.go("/proposals")
    app.press("New election")
    app.press("Elect a board")
    app.press("Call an election", BOARD)
    app.says("Shortest nomination period: 7 days")
    app.press("Open the nominations", BOARD)
    app.look("office-called", "Election: Board (", "Members can stand until", "has endorsed")
    run(net, "office", "stand", "Board", "--as", "ben", "--statement", "Treasurer" + "\n." * 40)
    app.go("/proposal/2")
    app.press("Withdraw the proposal")
    app.press("Withdraw the proposal", "#author form")
    app.says("other members are standing")
    app.go("/")
    app.look("office-home", "Members can stand until")
    app.press("Go to the nominations")
    app.press("Endorse", BOARD)
    app.says("Endorsements: 1 of 1", "“Treasurer…”")
    app.lacks("Treasurer\n.")
    app.press("Stand for this office")
    app.enter("Your statement", "I will repair the roof.")
    app.look("office-nominations")
    app.press("Submit my candidacy")
    app.says("2 candidates so far", "must endorse you")
    app.lacks("You are on the list")
    run(net, "office", "endorse", "Board", "ana", "--as", "cho")
    app.go("/offices")
    app.says("You are on the list")


@pytest.mark.slow
def test_pages_offices(context):
    """A member defines an office, is elected to it, fills a vacancy and resigns."""
    net = cooperative(context, 2, "halt.min_ms=31536000000", office="Auditors seats=1")
    with App(context, net) as app:
        app.sign_in("ana")
        define(app, net)
        nominate(app, net)
        open_voting(net, 2)
        app.go("/proposal/2")
        app.look("office-ballot", "I will repair the roof.", "“Treasurer…”")
        app.lacks("Treasurer\n.")
        app.press("ana", ".mark-list")
        app.press("Cast my vote")
        app.says("Your vote is recorded")
        decide(net, 2, ben="ana ben")
        app.go("/proposal/2")
        app.says("The result has taken effect")
        app.wait_text("I will repair the roof.", ".winners blockquote")

        run(net, "office", "appoint", "Board", "cho", "--as", "ben")
        run(net, "office", "resign", "registrars", "--as", "ben", "--yes")
        app.go("/offices")
        app.press("Fill a vacancy")
        app.pick("Member to appoint", "ben")
        app.refuses("Appoint", "already has a seat")
        app.press("Remove", BOARD)
        app.pick("Member to appoint", "cho")
        app.press("Appoint")
        app.look("offices", "Appointed until the next election")
        app.press("Resign from this office", BOARD)
        app.press("Give up my seat", BOARD)
        app.wait_text("Vacant", BOARD)
        wait_proven(net.nodes[0])
        expect("the proven holders", app.run(PROVEN),
               [None, account(net, "cho"), account(net, "ben")])
        app.go("/register")
        app.says("vacant seat")


def found_office(app):
    enter_board(app, 1, "ben")
    app.look("office-founded", "Appointed until the next election", "Calls meetings")


@pytest.mark.slow
def test_pages_founding_run_off_and_dismissal(context):
    net = context.network(
        validators=1, clock=Clock(context), voters=[("ana", 1, 0)], preset="members",
        registrars="ana", params=[*PARAMS, "members.protection=1", "halt.min_ms=31536000000",
                                  "register.probation_ms=2592000000"])
    link = run(net, "members", "invite", "--as", "ana", "--url", URL)["link"]
    run(net, "members", "accept", link, "--as", "ben", "--name", "ben", "--yes")
    with App(context, net) as app:
        app.sign_in("ana")
        found_office(app)
        assert run(net, "office", "show", "Board")["limits_marks"]
        run(net, "office", "elect", "Board", "--as", "ben", "--title", "Late",
            "--from", f"{in_days(50)} 03:00")
        for name in ("ana", "ben"):
            run(net, "office", "stand", "Board", "--as", name)
        app.go("/offices")
        app.press("Make the election earlier", BOARD)
        app.press("Submit", BOARD)
        app.says("replaces an earlier call", "more than 50")
        open_voting(net, 2)
        for name in ("ana", "ben"):
            elections.vote(net.nodes[0], 2, name, name)
        net.end_vote(2)
        net.wait_state(2, "rejected")
        app.go("/proposal/2")
        app.look("office-no-majority", "No candidate won more than half", "The run-off between")
        app.go("/minutes/2")
        app.says("No winner", "The run-off between the best two: No. 3")
        app.go("/details/3")
        app.says("This is a run-off")
        app.go("/offices")
        app.press("Propose a dismissal", BOARD)
        app.press("Submit", BOARD)
        app.says("is dismissed from the office")
        run(net, "proposal", "submit", "--as", "ben", "--type", "constitutional", "--title", "Jury",
            "--action", "office Jury seats=1 marks=seats majority=no")
        app.go("/proposal/5")
        app.says("At most one for each seat", "The most votes")
