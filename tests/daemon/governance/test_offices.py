"""Offices on the command line, with a stepped clock."""

import functools
import subprocess
import time
import urllib.request

import pytest

from lib import elections
from lib.app import DAY_S, PARAMS, run
from lib.assertions import expect
from lib.clock import Clock
from lib.club import cooperative, in_days
from lib.liar import Liar, altered
from lib.offices import board, decide, open_voting
from lib.output import rows_of
from lib.remote import Member, wait_proven

BOARD = "Board seats=5 term=730d groups=2 endorsers=1 nominations=14d vacancies=appointment"
YEAR_MS = 365 * DAY_S * 1000


def nominate(net, *names):
    number = run(net, "office", "elect", "board", "--as", "hal", "--title", "Board")["proposal"]
    for name in names:
        run(net, "office", "stand", "Board", "--as", name, "--statement", f"I am {name}")
        run(net, "office", "endorse", "Board", name, "--as", "hal")
    return number


def states(net):
    return {row["name"]: row["state"] for row in board(net)}


def years(net, start_ms):
    return {row["name"]: (int(row["ends_ms"]) - start_ms) / YEAR_MS for row in board(net)}


def feed(net):
    with urllib.request.urlopen(net.up["nodes"][0]["http"] + "/api/feed.atom") as response:
        return response.read().decode()


def wait_days(net, days):
    net.move_on(days * DAY_S)
    run(net, "members", "name", "hal", "--as", "hal")


def first_election(net):
    node = net.nodes[0]
    number = nominate(net, "ana", "ben", "cho", "dev", "eva", "fay")
    run(net, "office", "stand", "Board", "--as", "gus")
    rival = node.cli("office", "elect", "Board", "--as", "gus", "--title", "Rival", expect=1)
    expect("a rival election", rival.data["error"]["name"], "election_pending")
    assert "Nominations are open: Board" in feed(net)
    open_voting(net, number)
    options = run(net, "proposal", "show", number)["actions"][0]["options"]
    expect("the last endorsed candidate", options[-1]["description"], "I am fay")
    decide(net, number, ana="ana ben cho dev eva", ben="ana ben cho dev eva", fay="ana ben cho fay")
    return int(run(net, "proposal", "show", number)["ended_ms"])


def test_three_years_of_a_board(context):
    """Staggered terms survive a resignation, an appointment and a late election."""
    net = context.network(
        validators=1, clock=Clock(context), preset="members", office=BOARD,
        voters=[(name, 1, 0) for name in ("ana", "ben", "cho", "dev", "eva", "fay", "gus", "hal")],
        params=[*PARAMS, f"halt.min_ms={YEAR_MS}"])
    node = net.nodes[0]
    start_ms = first_election(net)
    expect("the first terms", years(net, start_ms),
           {"ana": 2, "ben": 2, "cho": 2, "dev": 1, "eva": 1})

    wait_days(net, 150)
    run(net, "office", "resign", "Board", "--as", "cho")
    assert "A seat is vacant: Board" in feed(net)
    for name in ("ana", "ben", "dev"):
        assert "fay" not in states(net)
        run(net, "office", "appoint", "Board", "fay", "--as", name)
    expect("the appointee", states(net)["fay"], "appointed")

    wait_days(net, 190)
    assert "A term of office is ending: Board" in feed(net)
    number = nominate(net, "dev", "eva", "fay", "gus")
    open_voting(net, number)
    decide(net, number, ana="dev gus fay", ben="dev gus fay", eva="dev gus eva")
    expect("the second year", years(net, start_ms),
           {"ana": 2, "ben": 2, "fay": 2, "dev": 3, "gus": 3})

    wait_days(net, 200)
    wait_days(net, 200)
    expect("a late election", [states(net)[name] for name in ("ana", "dev")], ["overdue", "held"])
    number = nominate(net, "ana", "fay")
    open_voting(net, number)
    decide(net, number, ben="ana fay")
    expect("the uncontested election", years(net, start_ms),
           {"ana": 4, "fay": 4, None: 4, "dev": 3, "gus": 3})

    wait_days(net, 330)
    leaving = node.cli("members", "leave", "--as", "fay", "--yes", expect=0)
    assert "ends your seat in the office Board" in leaving.err
    expect("after three years", states(net),
           {"ana": "held", None: "vacant", "dev": "overdue", "gus": "overdue"})
    events = run(net, "watch", "office", "--from", 1, "--count", 1)
    expect("the first event", (events["office"], events["step"]), ("Board", "nominated"))
    wait_proven(node)
    remote = Member(net)("office", "show", "Board", expect=0)
    expect("the proven holders", remote.data["holders"],
           run(net, "office", "show", "Board")["holders"])
    assert "not proven" not in remote.err


def refusal_text(club, *words):
    with pytest.raises(subprocess.CalledProcessError) as failure:
        club.prints(*words)
    return failure.value.output


def test_secretary_follows_a_board_election(context):
    club = cooperative(context, office=BOARD)
    club.run("office", "elect", "Board", "--as", "ana", "--title", "Board")
    for name in ("ana", "ben", "cho", "dev"):
        club.run("office", "stand", "Board", "--as", name)
    for name in ("ana", "ben", "cho"):
        club.run("office", "endorse", "Board", name, "--as", "dev")
    club.run("election", "consent", 1, "--withdraw", "--as", "cho")
    club.members("replace-key", "--new-key", "laptop", "--as", "ben")
    club.members("name", "Devi", "--as", "dev")
    club.expect_text(["office", "show", "Board"], "ben: candidate, 1 of 1", "cho: withdrawn",
                     "Devi: candidate, 0 of 1", absent=["to take effect"])
    open_voting(club.net, 1)
    decide(club.net, 1, ana="ana ben")
    appoint = ["office", "appoint", "Board", "dev", "--as"]
    club.expect_text([*appoint, "ana"], "your choice is recorded", "same choice from 2 holders")
    assert "has already chosen that member" in refusal_text(club, *appoint, "ana")
    assert "already has a seat" in refusal_text(club, *appoint[:3], "ana", "--as", "laptop")
    club.expect_text([*appoint, "laptop"], "now has the seat", absent=["same choice"])
    assert "council act" not in refusal_text(club, *appoint, "ana")
    assert "nomination period" in refusal_text(
        club, "office", "elect", "Board", "--as", "ana", "--title", "Late", "--until", "2099-01-01")
    define = ["proposal", "submit", "--as", "ana", "--title", "Jury", "--type", "constitutional",
              "--dry-run", "--action"]
    assert "double quotes" in refusal_text(club, *define, "office The jury seats=3")
    club.expect_text([*define, "office Jury none", "--nonce", 0], "no office is named")


def test_first_council_takes_nominations(context):
    club = cooperative(context, threshold=2, params=["constitutional.delay_ms=3600000"])
    create = ["election", "create", "--as", "ana", "--title", "Council", "--method", "approval",
              "--seats", 3, "--office"]
    assert "office elect" in refusal_text(club, *create, "Board")
    club.expect_text([*create, "council"], "office stand")
    club.run("office", "stand", "council", "--as", "ana")
    club.expect_text(["office", "show", "council"], "needs 1 more valid candidate")
    club.run("proposal", "cancel", 1, "--as", "ana")
    for words in (["tally", 1], ["proposal", "show", 1]):
        club.expect_text(words, "voting never opened", absent=["of 4 members"])
    club.run("office", "resign", "registrars", "--as", "ana", "--yes")
    club.expect_text(["office", "show", "registrars"], "cannot reach the threshold")


def test_proxies_of_one_hop_are_explained(context):
    club = cooperative(context, preset="association", params=["members.protection=1"])
    club.expect_text(["delegate", "set", "ben", "--as", "ana"], absent=["warning"])
    club.expect_text(["delegate", "set", "ana", "--as", "cho"], "has also delegated")
    club.expect_text(["delegate", "set", "dev", "--as", "ben"], "not passed on")
    club.run("delegate", "set", "dev", "--as", "ana")
    assert "delegate clear" not in refusal_text(club, "delegate", "set", "dev", "--as", "cho")


def test_office_commands_apply_their_options(context):
    club = cooperative(context, office=BOARD)
    elect = ["office", "elect", "Board", "--as", "ana", "--title", "Board"]

    def expect_signed(*words):
        before = time.time()
        signed = club.run(*words, "--valid", 1000, "--nonce", 7, "--dry-run")
        assert signed["nonce"] == "7"
        assert before - 1 < int(signed["valid_until_ms"]) / 1000 - 1000 < time.time() + 1

    expect_signed(*elect)
    notice = club.folder / "notice.txt"
    notice.write_text("From a file")
    club.run(*elect, "--draft", "--description-file", notice)
    draft = club.run("proposal", "show", 1)
    assert (draft["state"], draft["description"]) == ("draft", "From a file")
    club.run(*elect, "--description", "Annual", "--from", f"{in_days(20)} 12:00",
             "--until", f"{in_days(40)} 12:00")
    called = club.run("proposal", "show", 2)
    assert called["description"] == "Annual"
    assert round((int(called["ends_ms"]) - int(called["starts_ms"])) / 1000 / DAY_S) == 20
    expect_signed("office", "stand", "Board", "--as", "ben")
    club.run("office", "stand", "Board", "--as", "ben")
    expect_signed("office", "endorse", "Board", "ben", "--as", "cho")
    expect_signed("office", "appoint", "Board", "ben", "--as", "ana")
    expect_signed("office", "resign", "registrars", "--as", "ana")


def hold_secretly(club, number, state, **ballots):
    club.net.wait_state(number, "voting")
    for voter, mark in ballots.items():
        elections.vote(club.node, number, voter, mark)
    club.net.end_vote(number)
    club.net.wait_state(number, state)


def test_secret_run_off_handover_and_dismissal(context):
    club = cooperative(context, preset="association",
                       office="Board seats=1 term=100d nominations=1h marks=seats",
                       params=["members.protection=1", f"halt.min_ms={YEAR_MS}"])
    elect = ["office", "elect", "Board", "--title", "Board", "--as"]
    club.run(*elect, "dev", "--privacy", "public")
    for name in ("ana", "ben", "cho"):
        club.run("office", "stand", "Board", "--as", name)
    club.expect_text([*elect, "ana"], "replaces that election")
    club.expect_text(["proposal", "show", 1], "replaced by election #2")
    expect("alerts about the repeated title", club.run("alerts"), [])
    assert "keeps its dates" in refusal_text(club, *elect, "dev")
    open_voting(club.net, 2)
    assert club.run("election", "show", 2)["definition"]["max_choices"] == 1
    hold_secretly(club, 2, "rejected", ana="ana", ben="ben", cho="ana", dev="ben")
    club.expect_text(["election", "show", 2], "no candidate won a majority", "in election #3",
                     "replaces election #1", absent=["withdrawn"])
    hold_secretly(club, 3, "executed", ana="ana", ben="ben", cho="ben", dev="ben")
    run_off = club.run("proposal", "show", 3)
    assert (run_off["privacy"], run_off["election"]["run_off_of"]) == ("secret", 2)

    club.net.move_on(60 * DAY_S)
    club.run(*elect, "cho")
    club.run("office", "stand", "Board", "--as", "cho")
    open_voting(club.net, 4)
    hold_secretly(club, 4, "queued", ana="cho", cho="cho", dev="cho")
    club.expect_text(["tally", 4], "when the current term ends", "handover")
    expect("the holder until then", states(club.net), {"ben": "held"})
    club.carry(club.open_vote("--action", "dismiss Board ben"))
    club.expect_text(["proposal", "show", 5], "from the office Board", "(ben)")
    dismissal = club.run("proposal", "show", 5)
    assert (dismissal["actions"][0]["name"], dismissal["privacy"]) == ("ben", "secret")
    columns = list(rows_of(club.prints("proposal", "list", "-o", "csv"))[0])
    assert set(columns[columns.index("privacy"):]) >= {
        "election.needs_majority", "election.replaces", "election.run_off_of",
        "election.continued_in", "election.no_majority"}, "new columns shift no others"
    expect("the successor", states(club.net), {"cho": "held"})

    wait_proven(club.node)
    member = Member(club.net)
    assert member("office", "show", "Board", "--read-as", "ana", expect=0).data["limits_marks"]
    assert member("election", "show", "2", "--read-as", "ana", expect=0).data["continued_in"] == 3
    for number in (2, 3):
        record = club.folder / f"round-{number}"
        club.run("tally", number, "--save-record", record)
        club.run("tally", number, "--record", record,
                 "--genesis-hash", club.node.status()["genesis_hash"])


def test_invented_rules_of_an_office_are_refused(context):
    club = cooperative(context, office="Board seats=2 nominations=1h")
    club.run("office", "elect", "Board", "--title", "Board", "--as", "ana", "--privacy", "public")
    wait_proven(club.node)
    with Liar(club.net.up["nodes"][0]["http"]) as liar:
        member = Member(club.net, liar.url)
        for command, method, path, field in [
                ("office show Board", "office.list", ("offices", 2), {"plurality": True}),
                ("election show 1", "election.get", (), {"continued_in": 7}),
                ("proposal show 1", "proposal.get", ("election",), {"run_off_of": 7})]:
            liar.lies = {}
            member(*command.split(), expect=0)
            liar.lies = {method: functools.partial(altered, path=path, change=field.__or__)}
            member(*command.split(), expect=6)
