"""The people and items that a meeting's printed minutes name."""

import re

import pytest

from lib import elections, meetings
from lib.app import App, run
from lib.context import Context
from lib.meeting_pages import print_minutes
from lib.pages import cooperative, invite

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
RULES = ("meeting.notice_ms=0", "standard.voting_min_ms=2000", "standard.delay_max_ms=1d", "members.protection=1",
         "register.probation_ms=0")
VOTERS = "return [...document.querySelectorAll('#attendance li')].map((each) => each.textContent)"
TIE = "decided by the"
# For the totals of each count that lacks a majority, whether the draw chose a candidate of the run-off.
TIES = """const { hasDecisiveTie } = await import("/election/winners.js");
return args[0].map(([totals, hasRunOff]) => hasDecisiveTie({
    definition: { options: totals }, winners: [], withdrawn: [], unsupported: [], lacksMajority: true, hasRunOff,
    result: { totals: totals.map(String), winners: [1], rounds: [{ round: 1, option: 1, tie: "order" }] } }));"""


def voters(app: App) -> list[str]:
    return [re.sub(r"key \w+…\w+", "key K", line) for line in app.run(VOTERS)]


def test_pages_minutes_name_everybody(context: Context) -> None:
    """A later name is marked, a registrar sees a listed name, a removed name stays away, and no candidate is omitted."""
    net = cooperative(context, 1, *RULES, office="Auditor seats=1 nominations=10min")
    with App(context, net) as app:
        app.sign_in("ana")
        links = invite(app, "Eva Roth", "Fay Stein")
        run(net, "members", "accept", links["Eva Roth"].rpartition("/")[0], "--as", "eva", "--yes")
        run(net, "members", "accept", links["Fay Stein"], "--as", "fay", "--name", "Fay", "--yes")
        run(net, "meeting", "call", "--as", "ana", "--title", "Spring", "--from", meetings.date_in(net, 3600),
            "--elect", "Auditor", "--privacy", "public", "--motion", "Shed", "--motion", "Trip")
        for name in "ana", "ben", "cho", "dev":
            run(net, "office", "stand", "Auditor", "--as", name)
        run(net, "election", "consent", 1, "--withdraw", "--as", "dev")
        meetings.begin(net, 1)
        run(net, "meeting", "withdraw", 1, 2, "--as", "ana", "--yes")
        run(net, "meeting", "open", 1, 1, "--as", "ana")
        net.wait_state(1, "voting")
        for voter, candidate in ("ana", "ana"), ("eva", "ana"), ("ben", "ben"), ("fay", "ben"), ("cho", "cho"):
            elections.vote(net.nodes[0], 1, voter, candidate)
        meetings.finish_item(net, 1, [], "rejected")
        run(net, "members", "name", "Cho Brandt", "--as", "cho")
        run(net, "members", "name", "--remove", "--as", "fay")

        app.go("/meeting/1")
        election, _ = print_minutes(app)
        assert "did not accept their candidacy: dev" in election[2]
        app.look("minutes-names", "“Trip”, has no verified result. Status: Coming up.")
        later, nameless = "Cho Brandt (name taken after the vote; key K)", "Member without a name (key K)"
        assert voters(app) == ["ana", "ben", later, "Eva Roth (unverified name from the registrars’ list; key K)", nameless]
        app.lacks(TIE)
        assert app.run("return document.querySelectorAll('.result-record .prose:empty').length") == 0
        assert app.run(TIES, [[[3, 2, 2], True], [[2, 2, 2], True], [[2, 2, 0], True], [[2, 2], False]]) == [True, True, False, False]

        app.go(f"/people?search={app.text('#attendance li:last-child code')}")
        app.wait_text("Fay Stein", "#people")

        app.wipe()
        app.go("/minutes/meeting/1")
        assert voters(app) == ["ana", "ben", later, nameless, nameless]
