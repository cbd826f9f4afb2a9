"""Browser tests of voting in elections."""

import pathlib
from typing import Any

import pytest

from lib import elections
from lib.app import HOSTILE, REVERSING, WARNING, App, account, run
from lib.assertions import expect
from lib.context import Context
from lib.mark_vectors import as_json
from lib.network import Network
from lib.pages import cooperative

# A browser is much slower on a busy machine. Each wait also has its own timeout.
pytestmark = pytest.mark.timeout(900)
CAST = "Cast my vote"
COUNTED = "Your vote is recorded"
RESTORED = "Your earlier input has been restored"
ENTER, ARROW_UP = "\ue007", "\ue013"
PLACES = ["Garden", "Workshop", "Library"]
LONG_TEXT = "The general meeting decides this for the next two years. " * 25


def election(net: Network, method: str, options: list[Any], **settings: Any) -> int:
    number = elections.create(net.nodes[0], "ben", method, options,
                              **{"title": f"Decide by {method}", "description": LONG_TEXT,
                                 **settings})
    net.wait_state(number, "voting")
    return number


def expect_ballot(net: Network, number: int, marks: dict[int, int], choice: str = "for") -> None:
    ballot = net.nodes[0].rpc("vote.get", proposal=number, account=account(net, "ana"))
    expect(f"ballot {number}", (ballot["choice"], ballot.get("marks", [])),
           (choice, as_json(marks)))


def tick(app: App, *labels: str, within: str = "") -> None:
    for label in labels:
        app.press(label, f"{within} .mark-list")


def tap(app: App, css: str) -> None:
    x, y = app.run("""args[0].scrollIntoView({ block: "center" });
        const { x, y, width, height } = args[0].getBoundingClientRect();
        return [x + width / 2, y + height / 2]""", app.find(css))
    app.devtools("Input.dispatchTouchEvent", type="touchStart", touchPoints=[{"x": x, "y": y}])
    app.devtools("Input.dispatchTouchEvent", type="touchEnd", touchPoints=[])


def order(app: App) -> list[int]:
    app.find(".mark-list")
    return list(app.run("""return [...document.querySelectorAll(".mark-list > li")]
        .map((line) => Number(line.dataset.option))"""))


def expect_on_first_screen(app: App, number: int) -> None:
    """The first option's control is above the tabs, with space for another line."""
    app.resize((390, 844))
    app.go(f"/proposal/{number}")
    (spare,) = app.wait("the first option is measured", lambda: app.run(
        """scrollTo(0, 0);
        return [document.querySelector("#tabs").getBoundingClientRect().top -
            args[0].getBoundingClientRect().bottom]""",
        app.find(".mark-list > li > :first-child")))
    assert spare >= 24, f"election {number} leaves {spare} pixels"
    app.resize(app.size)


def vote_on_several(app: App, net: Network) -> None:
    single = election(net, "single", [
        {"label": HOSTILE, "description": REVERSING},
        {"label": "Open on Sundays", "actions": ["text We open from ten to four."]}])
    approval = election(net, "approval", PLACES, max_choices=2)
    score = election(net, "score", PLACES, max_score=5)
    points = election(net, "points", PLACES, points=300)
    budget = election(net, "equal-shares", [
        {"label": "Roof", "cost": "700.5", "description": "It leaks above the bakery."},
        {"label": "Bicycles", "cost": "400"}], budget="1000", unit="EUR")
    skipped = election(net, "single", [
        "Keep", {"label": "Lower", "actions": ["parameter proposal.max_open=2"]}], type="parameter")
    for number in single, approval, score, points, budget:
        expect_on_first_screen(app, number)
    app.press("Read the description")
    app.says(LONG_TEXT.strip())

    def cast(number: int, marks: dict[int, int], *texts: str) -> None:
        app.driver.refresh()
        app.look(f"election-ballot-{number}", RESTORED, *texts)
        app.press(CAST)
        app.says(COUNTED)
        expect_ballot(net, number, marks)

    tick(app, "Roof", "Bicycles")
    cast(budget, {1: 1, 2: 1}, "Cost: 1,100.5 EUR")
    app.go(f"/proposal/{skipped}")
    app.says("Sets “Open proposals per member” to 2")
    app.go(f"/proposal/{single}")
    tick(app, "Open on Sundays", HOSTILE)
    cast(single, {1: 1}, "We open from ten to four.")
    app.press("Receipt")
    app.look("election-receipt", "Counted", HOSTILE)
    app.go(f"/proposal/{score}")
    app.resize((320, 568))
    app.find(".scale")
    assert app.run("return new Set([...document.querySelector('.scale').children].map((each) => each.offsetTop)).size") == 1
    app.resize(app.size)
    app.press("4", "[data-option='2']")
    cast(score, {2: 4})
    app.says("Workshop (4 of 5)")
    app.go(f"/proposal/{approval}")
    tick(app, *PLACES)
    app.refuses(CAST, "Too many options are marked. Remove 1.")
    tick(app, "Workshop")
    cast(approval, {1: 1, 3: 1})
    app.go(f"/proposal/{points}")
    app.press("+", "[data-option='3']")
    for typed, message in ("1,5", "from 0 to 300"), ("300", "too many points. Remove 1."):
        app.enter("Garden", typed)
        app.refuses(CAST, message)
        app.wait_text(message, ".mistake")
    app.press("−", "[data-option='1']")
    cast(points, {1: 299, 3: 1}, "Points left: 0 of 300")
    app.says("Garden (299 points)")
    app.press("Receipt")
    app.says("Counted", "Library (1 point)")


def rank_with_ties(app: App, net: Network) -> int:
    number = election(net, "schulze", [*PLACES, "Further discussion"], default_option=4)
    elections.vote(net.nodes[0], number, "cho", 3, 1)
    expect_on_first_screen(app, number)
    app.press("Their ballot")
    app.says("1. Library\n2. Garden")
    app.go(f"/proposal/{number}")
    app.refuses(CAST, "Mark at least one option")
    app.press("Blank", ".mark-choice")
    tick(app, *PLACES, "Further discussion")
    app.lacks("Mark at least one option")
    for option in 2, 3:
        app.press("Equal to", f"[data-ranked='{option}']")
    app.press("↓", "[data-ranked='1']")
    for label, status in ("Blank", "0 of 4"), ("None of these", "0 of 4"), ("None of these", "4 of 4"):
        app.press(label, ".mark-choice")
        app.wait_text(status, ".mark-bar")
    app.press("Add a reason")
    app.enter("Reason", "Both are indoors")
    app.look("election-schulze", "Garden has rank 2 of 3")
    app.press(CAST)
    app.says(COUNTED, "1. Workshop\n1. Library\n2. Garden")
    expect_ballot(net, number, {1: 2, 2: 1, 3: 1, 4: 3})
    return number


def change_ballot(app: App, net: Network, number: int) -> None:
    app.press("Change my vote")
    app.press("×", "[data-ranked='4']")
    app.press("Equal to", "[data-ranked='3']")
    app.driver.refresh()
    app.says(RESTORED, "3. Further discussion")
    app.press(CAST)
    app.says(COUNTED)
    expect_ballot(net, number, {1: 3, 2: 1, 3: 2})
    elections.vote(net.nodes[0], number, "ana", 4, "--reason", "Both are indoors")
    app.says("changed in another tab", "1. Further discussion")
    for label, choice in ("None of these", "against"), ("Blank", "abstain"):
        app.press("Change my vote")
        app.press(label, ".mark-choice")
        app.press(CAST)
        app.wait_text(label, "#ballot .good")
        expect_ballot(net, number, {}, choice)


def rank_many(app: App, net: Network) -> None:
    count = 256 if app.context.soak else 24
    number = election(net, "meek", [f"Café {n:03}" for n in range(1, count + 1)], seats=3)
    expect_on_first_screen(app, number)
    first = order(app)
    expect("the options", sorted(first), list(range(1, count + 1)))
    for option in count, 22:
        app.type(".mark-bar input", f"cafe {option:03}")
        app.says("1 option found")
        app.keys(ENTER, "\t", " ", ENTER)
    app.look("election-search", f"Chosen: 2 of {count}")
    app.run("""for (let n = 3; n <= 21; n++)
        document.querySelector(`[data-option="${n}"] input`).click()""")
    app.driver.refresh()
    expect("the order after a reload", order(app), first)
    app.press("Review")
    app.tab_to("[data-ranked='22'] select")
    app.keys(ARROW_UP)
    app.press(CAST)
    app.says(COUNTED)
    expect_ballot(net, number, {22: 1, count: 2} | {n: n for n in range(3, 22)})

    app.lie("proposal.get", "answer.actions_layout = answer.actions_layout.replace('4361', '4261')")
    app.go(f"/proposal/{number}")
    app.says(WARNING)
    app.lie("vote.get", "answer.marks.pop()")
    app.go(f"/receipt/{number}/{account(net, 'ana')}")
    app.says(WARNING)
    app.sign_in("dev")
    app.go(f"/proposal/{number}")
    assert order(app) != first


@pytest.mark.slow
def test_pages_election_ballots(context: Context) -> None:
    """Every kind of ballot reaches the ledger as marked, also after a reload or a change."""
    net = cooperative(context, 1)
    with App(context, net) as app:
        app.sign_in("ana")
        vote_on_several(app, net)
        run(net, "delegate", "set", "cho", "--as", "ana")
        change_ballot(app, net, rank_with_ties(app, net))
        rank_many(app, net)


def accept_nomination(app: App, name: str) -> None:
    app.sign_in(name)
    app.go("/")
    app.press("Accept or decline")
    app.press("Accept the nomination")
    app.says("You have accepted")


def rank_by_keyboard(app: App) -> None:
    """The focus stays on a button that moves, and a status announces the new rank."""
    options = order(app)
    for option in options:
        app.tab_to(f"[data-option='{option}'] input")
        app.keys(" ")
    app.tab_to("[data-ranked='3'] button")
    expect("the button's name", app.driver.switch_to.active_element.accessible_name, "Move Cho up")
    app.keys("\t", *[ENTER] * 3)
    app.wait_text("Cho has rank 4 of 4", ".ranking [role=status]")
    app.click("[data-ranked='3'] button")
    app.keys(" ", " ")
    app.wait_text("Cho has rank 1 of 4", ".ranking [role=status]")


def check_offline(app: App, page: pathlib.Path) -> None:
    app.open(page.as_uri())
    app.wait_text("Ranking\n1. Dev\n2. Ana", "#content")
    app.axe()
    page.write_text(page.read_text("utf-8").replace(b"\3Dev".hex(), b"\3Eve".hex()), "utf-8")
    app.driver.refresh()
    app.wait_text("This receipt is not valid", "#verdict")
    page.write_text(page.read_text("utf-8").replace('"proposals":', '"omitted":'), "utf-8")
    app.driver.refresh()
    app.wait_text("#1: 2\n#4: 1", "#content")


@pytest.mark.slow
def test_pages_council_election(context: Context) -> None:
    """Members elect a council by STV in the browser, and the council then acts."""
    net = cooperative(context, 1, "council.expiry_ms=86400000")
    node = net.nodes[0]
    names = ["ana", "ben", "cho", "dev"]
    number = election(net, "stv", [{"label": name.title(), "account": name} for name in names],
                      title="Elect the council", type="constitutional", office="council",
                      seats=2, threshold=2, threshold_delayed=2)
    elections.consent(node, number, "ben")
    with App(context, net) as app:
        app.sign_in("dev")
        expect_on_first_screen(app, number)
        app.press("Accept your nomination?")
        app.says("only if you accept")
        accept_nomination(app, "cho")
        app.wait_text("Unconfirmed", ".mark-list [data-option='4']")
        rank_by_keyboard(app)
        elections.consent(node, number, "dev", "--withdraw")
        app.wait_text("Has declined", ".mark-list [data-option='4']")
        app.look("election-stv", "Account: dev", "2 winners replace the emergency council")
        app.press(CAST)
        app.says(COUNTED)

        accept_nomination(app, "ana")
        # The options stay in place once the notes are current and the ballot has the focus.
        app.tab_to(".mark-list input")
        app.wait("only Dev has a note", lambda: "Unconfirmed" not in app.text(".mark-list"))
        for css, status in (("[data-option='1'] label", "Ana has rank 1"),
                            ("[data-option='4'] label", "Dev has rank 2"),
                            ("[data-ranked='4'] button", "Dev has rank 1")):
            tap(app, f"gov-mark-sheet {css}")
            app.says(status)
        app.press(CAST)
        app.press("Receipt")
        app.press("Save the receipt")
        receipt = app.download(".html")

        # Cho has one first preference, and gains from Ana's surplus.
        elections.vote(node, number, "dev", "Ana", "Cho")
        elections.vote(node, number, "ben", "Ana", "Cho")
        net.end_vote(number)
        net.wait_state(number, "executed")
        expect("the council", sorted(node.rpc("council.get")["members_names"]), ["ana", "cho"])
        run(net, "council", "act", "--as", "cho", "--title", "Slow down",
            "--action", "parameter proposal.max_open=2",
            "--revert", "parameter proposal.max_open=16")
        app.go("/council/1")
        app.press("Approve")
        app.says("Saved")
        values = {row["name"]: row["value"] for row in node.rpc("params.list")["params"]}
        expect("the parameter", values["proposal.max_open"], "2")

        app.go(f"/proposal/{number}")
        app.press("Download the full record")
        run(net, "tally", number, "--record", app.download(".json"),
            "--genesis-hash", node.status()["genesis_hash"])
        check_offline(app, receipt)
