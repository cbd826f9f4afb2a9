"""Comparison of the web app's figures and of the record for the minutes with the tally."""

import base64
import json
import pathlib
from decimal import Decimal
from typing import Any

import pytest

from lib.app import WARNING, App
from lib.assertions import expect, expect_in
from lib.figures import CHOICES, DESCRIPTION, RESOLUTION, Json, Votes, expect_sums, share, total
from lib.network import refuses
from lib.output import rows_of
from lib.pages import flip

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
UNITS = {"token-weighted": 10**6, "reputation-weighted": 1000, "one-member-one-vote": 1}
POWERS = ("weight", "direct", "delegated")
TEXTS = "return [...document.querySelectorAll(args[0])].map((each) => each.innerText)"


def percent(tally: Json, power: int) -> str:
    return f"{Decimal(share(tally, power)) / 100:.2f}%"


def amount(tally: Json, power: int | str) -> str:
    unit = UNITS.get(tally["mechanism"])
    return f"{Decimal(power) / unit:,}" if unit else percent(tally, int(power))


def turnout(tally: Json) -> str:
    if tally["mechanism"] == "one-member-one-vote":
        return f"{total(tally)} of 9 members have voted. This includes {total(tally, 'delegated')}"
    return f"including delegated votes: {percent(tally, total(tally))}"


def check_table(app: App, within: str, tally: Json) -> None:
    app.wait_text(turnout(tally), within)
    rows = [*(tally["choices"][choice] for choice in CHOICES),
            {name: total(tally, name) for name in ("voters", *POWERS)}]
    expect(within, app.run(TEXTS, f"{within} .counts td"), [
        cell for row in rows
        for cell in (*(amount(tally, row[name]) for name in POWERS), str(row["voters"]))])


def check_card(app: App, tally: Json) -> None:
    app.says(turnout(tally))
    for choice, row in tally["choices"].items():
        if int(row["delegated"]):
            for label, name in ("Own", "direct"), ("Delegated", "delegated"):
                app.wait_text(f"{label}: {amount(tally, row[name])}",
                              f"gov-tally [data-choice={choice}]")


def check_csv(app: App, tally: Json) -> None:
    app.press("Save as spreadsheet")
    rows = []
    for row in rows_of(app.download(".csv").read_text()):
        _, _, choice, own, _, delegated, both = row.values()
        powers = [int(Decimal(each) * UNITS.get(tally["mechanism"], 1))
                  for each in (own, delegated, both)]
        expect("total weight", powers[2], powers[0] + powers[1])
        rows.append({"choice": choice.lower(), "weight": powers[0], "delegated": powers[1]})
    expect_sums("the app's CSV", rows, tally)


def check_pages(app: App, votes: Votes) -> None:
    notes = []
    for number, tally in votes.tallies().items():
        notes.append(f"As a delegate: {amount(tally, votes.received(tally))}")
        app.go(f"/details/{number}")
        check_card(app, tally)
        app.go(f"/voters/{number}")
        app.says(notes[-1])
        check_table(app, "#counts", tally)
        check_csv(app, tally)
    app.go(f"/member/{votes.delegate}")
    app.says(*notes)
    app.go("/proposals")
    for number, tally in votes.tallies().items():
        app.wait_text(percent(tally, total(tally)), f"#proposal-{number}")
        titles = app.run(TEXTS.replace("innerText", "title"), f"#proposal-{number} .legend strong")
        expect("the list's figures", [each.split()[0] for each in titles],
               [amount(tally, tally["choices"][choice]["weight"]) for choice in CHOICES])


def check_minutes(app: App, tallies: dict[int, Json]) -> None:
    for number, tally in tallies.items():
        record = f"#result-{number}"
        check_table(app, record, tally)
        expect("result", app.text(f"{record} .outcome"),
               "Passed" if tally["would_pass"] else "Rejected")
        text = app.text(record)
        for words in (RESOLUTION, DESCRIPTION, "Majority",
                      f"Reached: {amount(tally, tally['quorum']['reached'])}"):
            expect_in(words, text)


def verify_as_printed(app: App, votes: Votes) -> None:
    """Run both commands on the printout, and compare their output with it."""
    app.press("Download the full record", "#result-1")
    path = app.download(".json")
    app.media(printed=True)
    check_minutes(app, votes.tallies())
    fingerprint, *_, online, offline = app.run(TEXTS, "#result-1 .evidence dd")
    for command in online, offline:
        words = [str(path) if word == path.name else word for word in command.split()[1:]]
        shown, text = json.loads(votes.output("json", *words)), votes.output("table", *words)
        check_table(app, "#result-1", shown.get("tally", shown))
        for part in fingerprint, DESCRIPTION, RESOLUTION:
            expect_in(part, text)
    expect_sums("vote record", shown["ballots"], votes.tallies()[1])
    app.media()
    file = json.loads(path.read_text())
    file["texts"] = {"title": shown["title"], "description": "Sell the shop.",
                     "actions_layout": shown["actions_layout"]}
    path.write_text(json.dumps(file))
    refuses(votes.net.cli, [(words, 6, "do not match")])


def resist_false_responses(app: App, votes: Votes) -> None:
    app.lie("proposal.get", "answer.state = 'cancelled'; answer.tally.choices.for.weight = '77'")
    app.go("/minutes/1")
    check_minutes(app, votes.tallies())
    for path, method, change in (
            ("/minutes/1", "proposal.get", "answer.description = 'Sell the shop.'"),
            ("/minutes/1", "state.proof", flip("answer.records[0].value")),
            ("/proposal/1", "proposal.get", "answer.tally.choices.for.delegated = '77'")):
        app.lie(method, change)
        app.go(path)
        app.says(WARNING)
        app.lacks(RESOLUTION)
    app.lie("vote.list", "for (const vote of answer.votes) delete vote.delegated")
    app.go("/voters/1")
    app.refuses("Save as spreadsheet")
    expect("saved files", list(app.downloads.iterdir()), [])


def check_vetoed_vote(app: App, votes: Votes) -> None:
    number = votes.propose("standard")
    votes.run("vote", number, "for", "--as", votes.roles[0])
    votes.run("proposal", "veto", number, "--reason", "Unlawful", "--as", "ben")
    votes.net.end_vote(number)
    app.go(f"/minutes/{number}")
    app.says("the count below has no effect")
    expect("result", app.text(".outcome"), "Cancelled")
    check_table(app, f"#result-{number}", votes.run("tally", number))
    app.go(f"/proposal/{number}")
    app.says("The council vetoed this proposal.")


def check_open_vote(app: App, votes: Votes) -> None:
    for path, words in (("/1", "has no verified result. Status: Open. Voting is due to end"),
                        ("/1,x", "between 1 and 50"), ("/1/2", "between 1 and 50")):
        app.go(f"/minutes{path}")
        app.says(words)
    app.sign_in(votes.roles[1])
    app.go("/ballots")
    app.look("ballots-represented", "Cast by your delegate", votes.roles[0])
    app.go("/voters/1")
    app.lie("vote.list", "answer.votes.pop()")
    app.refuses("Save as spreadsheet", "does not match the count")
    app.download(".csv")
    app.look("voters-delegated")


@pytest.mark.parametrize("heads", [True, False], ids=["members", "tokens"])
def test_pages_figures(context: Any, heads: bool) -> None:
    """Pages, CSV files and the printed record equal the tally, and the record can be verified by
    its own instructions."""
    votes = Votes(context, heads)
    name = "minutes-members" if heads else "minutes-tokens"
    with App(context, votes.net) as app:
        app.open(f"{app.url}/embed.html#1/{votes.node.status()['genesis_hash']}/en")
        check_card(app, votes.tallies()[1])
        votes.override()
        check_card(app, votes.tallies()[1])
        check_pages(app, votes)
        if heads:
            check_open_vote(app, votes)
        votes.end()
        check_pages(app, votes)
        app.go("/minutes/" + ",".join(map(str, votes.numbers)))
        app.look(name, "How to verify this record")
        verify_as_printed(app, votes)
        if context.soak:
            app.media(printed=True)
            pathlib.Path(context.build, "screenshots", f"{name}.pdf").write_bytes(
                base64.b64decode(app.devtools("Page.printToPDF")["data"]))
            app.media()
        if heads:
            resist_false_responses(app, votes)
            check_vetoed_vote(app, votes)
