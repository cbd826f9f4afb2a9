"""Proxies, ended roles, and the records of ended votes."""

import pytest

from lib.app import App
from lib.assertions import expect
from lib.club import LONG_EPOCH, URL, cooperative
from lib.listener import Listener
from lib.passes import cli_pass
from lib.remote import Member, wait_proven

PARAMS = [LONG_EPOCH, "checkpoint.ms=50"]


def hold_meeting(context):
    """Proposal 1 is vetoed after dev has voted for ben and cho, and 2 is cancelled."""
    club = cooperative(context, params=PARAMS, council="threshold=1 ana")
    club.run("delegate", "set", "cho", "--as", "ben")
    club.run("delegate", "set", "dev", "--as", "cho")
    club.expect_text(["voter", "power", "dev"], "received    2 votes")
    expect("castable", [row["castable"] for row in club.run("delegates")], ["1", "2"])
    club.run("vote", club.open_vote(), "for", "--as", "dev")
    club.expect_text(["voter", "agenda", "ben"], "to cho, then dev")
    expect("reminded", club.names("--not-voted", 1), ["ana"])
    expect("waiting", club.run("proposal", "list", "--not-voted", "ben"), [])
    expect("too early", club.refusal("proposal", "proxies", 1), "wrong_state")
    club.run("proposal", "veto", 1, "--reason", "Too dear", "--as", "ana")
    club.net.end_vote(1)
    club.net.wait_state(1, "cancelled")
    club.run("proposal", "submit", "--draft", "--title", "A shed", "--as", "dev")
    club.run("proposal", "cancel", 2, "--reason", "Not needed", "--as", "dev")
    return club


def test_ended_vote_never_changes(context):
    club = hold_meeting(context)
    commands = [["proposal", "show", "1"], ["proposal", "proxies", "1"], ["tally", "1"],
                ["vote", "list", "1"]]

    def record():
        return [(club.run(*words), club.prints(*words, "-o", "csv")) for words in commands]

    before = record()
    expect("proxies", [(row["principal_name"], row["holder_name"]) for row in before[1][0]],
           [("ben", "dev"), ("cho", "dev")])
    expect("the first proxy", club.run("proposal", "proxies", 1, "--limit", 1), before[1][0][:1])
    club.carry(club.open_vote("--type", "constitutional",
                              "--action", "council threshold=2 delayed=2 ben,dev",
                              "--action", "parameter standard.quorum_bp=2000"))
    club.net.move_on(24 * 3600)
    club.run("delegate", "set", "ana", "--as", "ben")
    club.members("replace-key", "--new-key", "laptop", "--as", "ben")
    club.members("leave", "--as", "cho")
    club.members("leave", "--as", "ana")
    expect("the record", record(), before)
    club.expect_text(commands[0], "1 of 1 needed", "2 members represented")
    club.expect_text(commands[1], "REPRESENTED BY", "cho")
    key = before[1][0][0]["holder"]
    short = f"{key[:6]}…{key[-4:]}"
    club.expect_text(commands[1], f"dev ({short})")
    club.expect_text(["proposal", "show", 2], f"cancelled by dev ({short})")
    wait_proven(club.node)
    remote = Member(club.net)
    expect("proven minutes", remote(*commands[0]).data["minutes"], before[0][0]["minutes"])
    expect("proven proxies", remote(*commands[1]).data, before[1][0])
    club.members("name", "Dev Rao", "--as", "dev")
    for words in (commands[1], commands[3], ["proposal", "show", 2]):
        club.expect_text(words, short, absent=["Dev Rao"])


def test_association_notifies_of_ended_roles(context):
    club = cooperative(context, preset="association", params=["members.protection=1"])
    for name in ("ana", "ben"):
        club.run("delegate", "set", "dev", "--as", name)
    expect("a third proxy", club.refusal("delegate", "set", "dev", "--as", "cho"),
           "too_many_delegations")
    club.members("guardians", "dev", "--as", "ana")
    club.members("leave", "--as", "dev")
    expect("delegates", club.run("delegates"), [])
    club.open_vote()
    club.expect_text(["voter", "agenda", "ana"], "no delegate can vote")
    for words in (["members", "show", "ana"], ["voter", "power", "ana"]):
        club.expect_text(words, "delegate dev is no longer", "guardian dev is no longer")
    web = Listener(club.node)
    feed = web.get(cli_pass(club.net, "ana", "--feeds")["feed"].removeprefix(web.url)).body
    expect("news", feed.count(b"is no longer a member: dev"), 2)


def test_recovered_candidates(context):
    """A guardian recovers the key of cho during an election, and a registrar that of dev."""
    club = cooperative(context, params=["constitutional.voting_ms=36000000"])
    club.members("guardians", "ben", "--as", "cho")
    club.run("election", "create", "--as", "ana", "--title", "Council", "--method", "approval",
             "--seats", 2, "--office", "council", "--candidate", "cho", "--candidate", "dev")
    for name, helper in (("cho", "ben"), ("dev", "ana")):
        club.run("election", "consent", 1, "--as", name)
        asked = club.members("recover", name, "--new-key", f"{name}-phone", "--url", URL)
        club.members("recover", asked["request"], "--as", helper)
    club.wait_done(2)
    club.run("election", "vote", 1, "cho", "dev", "--as", "cho-phone")
    club.net.end_vote(1)
    club.net.wait_state(1, "executed")
    club.expect_text(["election", "show", 1], "warning   dev (", ") could not use the seat",
                     absent=["warning   cho"])


@pytest.mark.slow
def test_pages_minutes_and_ended_roles(context):
    club = hold_meeting(context)
    club.open_vote()
    club.members("leave", "--as", "cho")
    club.open_vote()
    with App(context, club.net) as app:
        app.go("/minutes/1")
        app.look("minutes-people", "dev represented cho.", "Veto by ana", "Too dear")
        app.go("/proposal/2")
        app.says("Cancelled by dev")
        app.sign_in("ben")
        app.go("/proposal/3")
        app.says("passed on in this order: cho, dev")
        app.go("/proposal/4")
        app.look("stranded", "Vote yourself")
        app.details("Your delegate cho is no longer a member")
        app.go("/delegate")
        app.says("your vote passes to their delegate")


def test_done_act_keeps_its_approvals(context):
    """A resignation does not change the row of an executed council act."""
    club = cooperative(context, params=PARAMS, council="threshold=1 ana")
    club.run("council", "act", "--as", "ana", "--title", "Stake",
             "--action", "parameter account.min_stake=2000000",
             "--revert", "parameter account.min_stake=1000000")
    before = club.prints("council", "list")
    club.run("office", "resign", "council", "--as", "ana")
    expect("current members", club.run("council", "list")[0]["approvals_of_members"], 0)
    expect("the table", club.prints("council", "list"), before)
