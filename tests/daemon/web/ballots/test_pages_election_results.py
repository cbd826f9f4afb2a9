"""Browser tests of creating elections and reading their results."""

import csv
import dataclasses
from typing import Any

import pytest

from lib import chain_network
from lib.app import HOSTILE, PARAMS, WARNING, App, account, run
from lib.assertions import expect
from lib.brevity import check_ballot
from lib.context import Context
from lib.elections import consent, create, vote
from lib.evm import COIN
from lib.network import Network
from lib.pages import VOTERS, cooperative

pytestmark = pytest.mark.timeout(900)
MEMBERS = ("ana", "ben", "cho", "dev")
TREES = ["Alder", "Birch", HOSTILE]
RANKED = ["1 2", "1 2", "1 2", "3"]
APPROVED = ["1 2", "1 2", "1", "3"]
# Typing into each field through WebDriver would take most of the test's time.
FILL = """for (const [name, values] of Object.entries(args[0]))
    document.querySelectorAll(`main [name=${name}]`).forEach((control, i) => {
        control.value = values[i];
        control.dispatchEvent(new Event("input", { bubbles: true }));
    });"""


@dataclasses.dataclass
class Case:
    method: str
    ballots: list[str]
    winners: list[str]
    texts: list[str]
    seats: int = 1
    minimum: str = ""


# Budgets have 100 EUR for projects that cost 60, 40 and 20.50.
CASES = [
    Case("stv", RANKED, TREES[:1] + TREES[2:], ["first preferences: 3, with 2 needed"], 2),
    Case("meek", RANKED, TREES[:2], ["transfers of round 2", "1.333333334"], 2),
    Case("irv", ["1", "1", "2 1", "3 1"], TREES[:1], ["round 2: 3, with 3", "had a tie"]),
    Case("schulze", ["2 1", "2 3", "1 2", "3 2"], ["Birch"], ["Beat every other option"]),
    Case("single", ["2", "2"], ["Birch"], ["1 seat stays vacant", "Nobody voted for it"], 2),
    Case("approval", APPROVED, TREES[:2],
         ["Ranked no. 2 with a total of 2", "25.00% of the votes. This does not exceed"], 4, "25"),
    Case("score", ["1=5 2=4", "2=3"], ["Birch"], ["highest total: 7"]),
    Case("points", ["3=10", "1=9 3=1"], TREES[2:], ["highest total: 11"]),
    Case("greedy", APPROVED, TREES[:2], ["100 EUR of 100 EUR", "cost more than the remaining"], 0),
    Case("equal-shares", APPROVED, TREES[:1] + TREES[2:],
         ["19.50 EUR left", "shares left", "raises all shares"], 0),
]


def texts(app: App, css: str) -> Any:
    return app.run("return [...document.querySelectorAll(args[0])].map((e) => e.textContent)", css)


def definition(net: Network, number: int) -> Any:
    return net.nodes[0].rpc("proposal.get", proposal=number)["actions"][0]


def submit(app: App) -> int:
    app.press("Submit for a vote")
    app.says("Your proposal is submitted")
    return int(app.driver.current_url.split("/")[-1])


def cast(net: Network, number: int, ballots: list[str]) -> None:
    net.wait_state(number, "voting")
    for name, marks in zip(MEMBERS, ballots, strict=False):
        vote(net.nodes[0], number, name, *marks.split())


def create_in_browser(app: App, case: Case) -> int:
    app.go(f"/propose?election={'choice' if case.seats else 'budget'}")
    app.press("+ Add")
    app.run("document.querySelector(`[value=${args[0]}]`).click();", case.method)
    app.run(FILL, {"title": [f"Trees by {case.method}"], "label": TREES, "seats": [case.seats],
                   "min_support": [case.minimum],
                   "currency": ["EUR"], "budget": ["100"], "cost": ["60", "40", "20,5"]})
    if case.method in ("schulze", "greedy") or app.context.soak:
        app.look(f"election-create-{case.method}")
    app.press("Preview")
    return submit(app)


def create_office(app: App, net: Network) -> int:
    app.go("/proposals")
    app.press("New election")
    app.look("election-purposes", "Divide a budget")
    app.press("Fill an office")
    app.enter("Title", "The new council")
    app.choose("Office", "council")
    for name in ("ben", "cho"):
        app.pick("Candidates", name)
    app.enter("Seats", "2")
    app.look("election-create-office", "Minimum support")
    app.press("Preview")
    app.press("Save as draft")
    app.press("Edit", "#author")
    app.wait_text("cho", "gov-picker")
    app.press("Preview")
    app.look("election-preview-office", "entitled to vote today: 4", "If fewer than 2 are elected")
    app.wait("no account repeats its label", lambda: "Account:" not in app.text("#preview"))
    number = submit(app)
    expect("candidates", [(row["label"], row["account"]) for row in
                          definition(net, number)["options"]],
           [(name, account(net, name)) for name in ("ben", "cho")])
    consent(net.nodes[0], number, "ben")
    cast(net, number, ["2 1", "1", "2"])
    return number


def create_rule_change(app: App, net: Network) -> int:
    """Each action stays with its option through a removal and a reload."""
    app.go("/propose?election=choice")
    app.choose("Subject", "constitutional")
    app.press("+ Add")
    app.run(FILL, {"title": ["Quorum"], "label": ["Gone", "Keep", "Keep"], "seats": [2]})
    for words in ("Description and effects", "+ Change of a rule"):
        app.press(words, ".option-editor:last-child")
    app.choose("Rule", "standard.quorum_bp")
    app.enter("New value", "15")
    app.press("Remove")
    app.driver.refresh()
    app.refuses("Preview", "need a majority of their own")
    app.enter("Number of winners", "1")
    app.refuses("Preview", "Another entry has this name")
    app.enter("Name", "Raise", ".option-editor:last-child")
    app.press("Preview")
    app.says("Sets “Quorum (General)” to 15%")
    number = submit(app)
    expect("options", [(row["label"], [each["value"] for each in row["actions"]])
                       for row in definition(net, number)["options"]],
           [("Keep", []), ("Raise", ["1500"])])
    cast(net, number, ["2", "2", "1", "--none"])
    return number


def read_too_few_elected(app: App, number: int) -> None:
    """Nothing announces the execution of a queued election that is certain to fail."""
    feed = app.run("return (await fetch('api/feed.atom')).text()")
    assert "could not take effect: The new council" in feed, feed
    for path in ("/proposals", "/ballots", f"/minutes/{number}", f"/proposal/{number}"):
        app.go(path)
        app.says("Too few elected")
        for promise in ("Decided, to be carried out", "To be carried out from", "Winner: ben"):
            app.lacks(promise)


def read_charts(app: App) -> None:
    app.go("/proposal/4")
    app.find(".matrix")
    expect("Birch against the others", texts(app, "tbody tr:first-child td"),
           ["–", "3 (wins)", "3 (wins)"])
    app.go("/proposal/1")
    app.press("Next round")
    app.press("All rounds")
    app.look("election-rounds", "The surplus of 1 moves", "Birch has the fewest votes")
    expect("round 2", texts(app, ".bars strong"), ["2", "1", "0.99999"])


def read_elsewhere(app: App, net: Network) -> None:
    app.go("/proposals")
    app.wait("the winners are verified", lambda: app.run(
        "return document.querySelector('#proposal-1 gov-winners-check:empty') !== null"))
    app.look("election-list", "Winners: Alder, Birch", "No winner")
    app.lacks("Against")
    app.lacks("Winner: ben")
    app.go("/ballots")
    app.says("1. Alder; 2. Birch", "None of these")
    assert "Birch" in texts(app, "main bdi"), "each label is isolated from its rank"
    app.go("/voters/7")
    app.look("election-voters", "Birch (3 of 5)", "Blank")
    assert "Birch" in texts(app, "main bdi"), "each label is isolated from its score"
    app.press("Save as spreadsheet")
    rows = csv.DictReader(app.download(".csv").read_text("utf-8-sig").splitlines())
    expect("ballots", sorted((row["Choice"], row["Marked options"]) for row in rows),
           [("Made a choice", "Alder (5 of 5); Birch (4 of 5)"),
            ("Made a choice", "Birch (3 of 5)")])
    app.go("/minutes/1,12")
    app.look("election-minutes", "0.99999", "did not reach the majority", "election show 1")
    app.lacks("in favour")
    expect("the first section", texts(app, "main h2")[0], "Summary")
    expect("the summary", texts(app, "#overview td:first-of-type > *"),
           ["Decided", *CASES[0].winners, "No winner"])
    app.open(f"{app.url}/embed.html#7/{net.nodes[0].rpc('network.get')['genesis_hash']}/de")
    app.says("Hatte die höchste Summe: 7", "Keine davon")
    app.axe()


def check_rare_results(app: App) -> None:
    """The results are constructed, because a network draws its own tie order."""
    texts_by_rule, small = app.run("""const words = await import("/lib/words.js");
        await words.loadLanguage("en", false);
        await words.loadPhrases("election");
        const { winnerList } = await import("/election/winners.js");
        const { votes } = await import("/election/figures.js");
        const round = { round: 1, option: 1, reason: "over-budget", tie: "order" };
        const outcome = { winners: [], withdrawn: [], unsupported: [], tieOrder: [1, 2],
            tally: { mechanism: "quadratic" },
            result: { weight: "30000", totals: ["1", "1"], winners: [], rounds: [round] } };
        const options = [{ label: "A" }, { label: "B" }];
        return [[true, false].map((stop_at_first_misfit) =>
            winnerList({ ...outcome, definition: { options, stop_at_first_misfit } }).textContent),
            ["0", "2", "10000"].map((figure) => votes(outcome, figure))]""")
    expect("a tie between losers matters if it stops the selection",
           ["had a tie" in text for text in texts_by_rule], [True, False])
    expect("scaled voting power", small, ["0", "< 0.01", "33.33"])


def distrust_the_node(app: App) -> None:
    for path, change in (("/proposal/7", "answer.result.totals[0] = '6'"),
                         ("/minutes/7", "answer.result.winners = [1]")):
        app.lie("election.get", change)
        app.go(path)
        app.says(WARNING)
        app.lacks("highest total:")
    app.lie("election.get", "answer.result = null; answer.winners = [1]")
    app.go("/proposal/7")
    app.says("does not have the details")
    app.wait("the proven winner is shown", lambda: texts(app, ".winner") == ["Birch"])
    app.lie("proposal.get", "answer.state = 'executed'")
    app.go("/proposal/11")
    app.says("The result could not be carried out")
    # A count of four ballots ends within one block.
    app.run("""lies["proposal.get"] = lies["election.get"] = (answer) =>
        ({ ...answer, state: "counting", work: "4500", election: undefined,
           tally: { ...answer.tally, election: undefined } })""")
    app.go("/proposal/8")
    app.look("election-counting", "Counting steps so far: 4,500", "None of these")
    app.lie()
    app.says("highest total: 11")


@pytest.mark.slow
def test_pages_election_results(context: Context) -> None:
    """An election of each method is created on a phone, and its proven result is explained."""
    net = cooperative(context, 1, "treasury.delay_ms=0", "treasury.voting_ms=70200000",
                      "constitutional.timelock_ms=3600000")
    with App(context, net) as app:
        app.sign_in("ana")
        for case in CASES:
            number = create_in_browser(app, case)
            expect("method", definition(net, number)["method"], case.method)
            cast(net, number, case.ballots)
        office, rule = create_office(app, net), create_rule_change(app, net)
        # This result has two pages.
        large = create(net.nodes[0], "ben", "schulze", [f"Tree {n}" for n in range(1, 101)])
        cast(net, large, ["100 1"])
        opposed, ignored = (create(net.nodes[0], "ben", "single", TREES) for _ in range(2))
        cast(net, opposed, ["--none", "--none", "1", "--abstain"])
        app.go("/")
        app.says("3 options · turnout 100.00%")
        app.lacks("Would")
        app.open(f"{app.url}/dashboard/")
        app.wait_text("Election: the options are counted after voting ends")
        app.go(f"/details/{office}")
        app.press("Order for ties")
        app.look("election-open", "Has not accepted yet", "was drawn when voting opened",
                 "A winner needs more than 10%")
        net.end_vote(ignored)
        app.look("election-office", "did not accept their candidacy: cho",
                 "current office holders remain", "The result cannot take effect")
        read_too_few_elected(app, office)
        net.move_on(3601)
        app.says("The result could not be carried out")
        app.lacks("fewer candidates were elected")
        app.press("Technical details")
        app.says("fewer candidates were elected")
        for number, case in enumerate(CASES, 1):
            app.go(f"/proposal/{number}")
            app.look(f"election-result-{case.method}", *case.texts, "has checked this result")
            expect(case.method, texts(app, ".winner"), case.winners)
        for number, reason in ((rule, "did not reach the majority"), (opposed, "Too few voters"),
                               (ignored, "participation was not reached")):
            app.go(f"/proposal/{number}")
            app.says(reason)
            expect("winners", texts(app, ".winner, .chart .good"), [])
        app.go(f"/proposal/{large}")
        app.wait_text("Tree 100", ".winner")
        run(net, "delegate", "set", "ana", "--as", "cho")
        app.go("/delegates")
        app.says("None of these", "1. Tree 100; 2. Tree 1")
        read_charts(app)
        check_rare_results(app)
        distrust_the_node(app)
        read_elsewhere(app, net)


def refuse_too_many_payments(app: App, payee: str) -> None:
    app.go("/propose?election=budget")
    app.run("document.querySelector('gov-option-list').value = Array(65).fill(-1)")
    app.run(FILL, {"title": ["Many"], "budget": ["65"], "label": list(range(65)),
                   "cost": ["1"] * 65, "to": [payee] * 65})
    app.refuses("Preview", "at most 64 payments")


@pytest.mark.slow
def test_pages_option_repeats_a_payment(context: Context) -> None:
    """The preview and the ballot warn of the one option that repeats an open proposal."""
    net = chain_network.network(context, *PARAMS, "treasury.mechanism=1",
                                "treasury.voting_ms=540000", validators=1, voters=VOTERS)
    payees = [f"0x{digit * 40}" for digit in "12"]
    run(net, "proposal", "submit", "--as", "ana", "--type", "treasury", "--title", "Garden",
        "--action", f"transfer {net.chains[0].id} coin {payees[1]} 2e18")
    warning = "repeats a payment or call of proposal No. 1"
    with App(context, net) as app:
        app.sign_in("cho")
        app.go("/propose?election=budget")
        app.enter("Title", "Projects")
        app.enter("Budget", "5")
        app.run(FILL, {"label": ["Roof", "Garden"], "cost": ["2", "2"], "to": payees})
        app.press("Preview")
        app.says(warning)
        app.press("#2: This repeats", "form[name=propose]")
        submit(app)
        app.says("Cast my vote", warning)
        expect("warnings on the ballot", app.text("main").count(warning), 1)


@pytest.mark.slow
def test_pages_budget_pays(context: Context) -> None:
    """A budget vote that is created and cast in the browser pays three projects on anvil."""
    net = chain_network.network(context, *PARAMS, "treasury.mechanism=1",
                                "treasury.voting_ms=540000", validators=1, voters=VOTERS)
    chain, = net.chains
    projects = ["Roof", "Garden", "Library", "Fountain"]
    payees = [f"0x{digit * 40}" for digit in "1234"]
    with App(context, net) as app:
        app.sign_in("cho")
        app.go("/propose?election=budget")
        app.enter("Title", "Projects for next year")
        app.enter("Budget", "5")
        for _ in range(2):
            app.press("+ Add a project")
        app.run(FILL, {"label": projects, "cost": ["6", "2", "0,25", "3"], "to": payees})
        app.refuses("Preview", "above 0 and up to 5")
        app.enter("Cost", "1,500")
        app.refuses("Preview", "without thousands separators")
        app.enter("Cost", "1.5")
        app.driver.refresh()
        app.look("election-create-budget", "Project 4")
        app.press("Preview")
        app.press("Save as draft")
        app.press("Edit", "#author")
        drafted = definition(net, 1)
        app.press("Preview")
        app.look("election-preview-budget", "Pays 0.25 coins")
        expect("the edited draft", definition(net, submit(app)), drafted)
        app.look("budget-ballot", "The treasury pays winners", f"0.25 coins to {payees[2]}")
        check_ballot(app)
        for project in projects[:3]:
            app.press(project, "#ballot")
        app.press("Cast my vote")
        app.says("Your vote is recorded")
        run(net, "election", "vote", 1, "Fountain", "--as", "ana")
        net.end_vote(1)
        chain_network.wait_outcome(net, 1)
        expect("paid", [chain.balance(payee) for payee in payees],
               [3 * COIN // 2, 2 * COIN, COIN // 4, 0])
        app.look("election-paid", "The result has taken effect", "(votes: 200,000)",
                 "3.75 coins of 5 coins", both=True)
        app.press("Treasury", "#result")
        app.wait("three payments are listed", lambda: app.text("main").count("Paid") == 3)
        app.lacks(payees[3])
        refuse_too_many_payments(app, payees[0])
