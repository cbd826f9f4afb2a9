"""Offices on the command line, with a stepped clock."""

import urllib.request

from lib.app import DAY_S, PARAMS, run
from lib.assertions import expect
from lib.clock import Clock
from lib.offices import board, decide, open_voting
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
