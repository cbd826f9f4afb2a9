"""The rules of protocol version 9 as the command line reports them: electorates,
quorums, halts, timing changes and corrected upgrades."""

import re

import pytest

from lib.assertions import expect
from lib.club import BOARD, HOUR_S, URL, cooperative, in_days
from lib.network import refuses, wait_until
from lib.output import finding

pytestmark = pytest.mark.idle


def test_packed_appeal(context):
    """Accounts that a registrar admits raise an alert and cannot vote on an appeal, in
    which a member whom the registrar excluded still votes."""
    club = cooperative(context, params=[f"register.{name}_ms={24 * HOUR_S * 1000}"
                                        for name in ("appeal", "probation")])
    club.members("exclude", "dev", "--reason", "dissent", "--as", "ana")
    club.wait_done(1)
    for puppet in "p1", "p2", "p3":
        club.members("accept", club.invite()["link"], "--as", puppet)
    club.expect_text(["alerts"], "membership-growth", "ana",
                     "new members 3, other members 3, window 24 h")
    club.expect_text(["voter", "show", "dev"], "no: excluded", "in votes on the register")
    number = club.members("appeal", 1, "--as", "dev")["proposal"]
    club.net.wait_state(number, "voting")
    expect("a new account", club.refusal("vote", number, "against", "--as", "p1"), "not_eligible")
    club.expect_text(["voter", "power", "p1", number], "joined too recently")
    club.expect_text(["voter", "agenda", "dev"], "ballot      none yet", absent=["no power"])
    club.carry(number, ["cho", "dev"])
    club.expect_text(["tally", number], "2 of 4 members", "a vote on the register",
                     absent=["an invitation"])


def test_invited_voter(context):
    """A person who was invited before a vote opened can accept and vote in it."""
    club = cooperative(context)
    before = club.open_vote()
    text = club.prints("members", "invite", "--as", "ana", "--url", URL)
    expect(text, "even if it is accepted later" in text, True)
    after = club.open_vote("--until", in_days(3))
    club.expect_text(["members", "accept", text.split()[-1], "--as", "eva"],
                     f"you can vote: #{after}\n", f"you cannot vote: #{before}\n")
    club.run("vote", after, "for", "--as", "eva")
    club.expect_text(["proposal", "show", after], "1 of 5 members", "an invitation that is valid",
                     "end      fixed")
    club.expect_text(["tally", before], "0 of 4 members", absent=["end      fixed"])
    used = club.run("voter", "show", "ana")["bytes_used"]
    club.expect_text(["voter", "show", "ana"], f"budget      {int(used):,} of 1,048,576 bytes")


def test_all_against(context):
    """A motion that everybody votes down meets a quorum of all members, and is rejected
    for lack of approval."""
    club = cooperative(context, params=["standard.quorum_bp=10000", "standard.approval_bp=10000"])
    number = club.open_vote()
    club.net.vote([str(number), "against"], BOARD)
    club.net.end_vote(number)
    club.expect_text(["tally", number, "--explain"], "REJECTED: approval", "quorum 4, needs 4 ✓",
                     "needs unanimity ✗", "counts every ballot", absent=["quorum not"])


def test_halt_event(context):
    """`watch` reports by how much a halt extended the deadlines."""
    club = cooperative(context, params=["protocol=9"])
    number = club.open_vote()
    club.node.stop()
    club.net.move_on(48 * HOUR_S)
    club.node.start()
    club.run("vote", number, "for", "--as", "ana")
    club.expect_text(["watch", "halt", "--from", 1, "--count", 1], "deadlines extended by 2 d")


def test_timing_change(context):
    """A proposal changes a timing parameter, but not a fixed one."""
    club = cooperative(context, params=["parameter.delay_ms=0", "parameter.voting_ms=600000",
                                        "parameter.timelock_ms=0", "consensus.delta_ms=200"])
    submit = ["proposal", "submit", "--as", "ana", "--title", "Slower", "--type", "parameter",
              "--action"]
    fixed = club.run("params")[-1]["name"]
    refuses(club.node.cli, [([*submit, "parameter consensus.delta_ms=801"], 1, "at most 4"),
                            ([*submit, f"parameter {fixed}=1"], 3, "fixed by the genesis")])
    submit.append("parameter consensus.delta_ms=400")
    [effect] = club.run(*submit, "--dry-run")["preview"]["effects"]
    expect("the effect", [effect[field] for field in ("when", "before", "after", "unit")],
           ["next_validators", "200", "400", "ms"])
    club.carry(club.run(*submit)["proposal"])
    wait_until("the new value is in force", 30, lambda: re.search(
        r"consensus\.delta_ms +400 +ms .* factor 4 +normal", club.prints("params")))


def test_upgrade_cancelled(context):
    """`health` points out a mistyped version, and a proposal cancels the upgrade."""
    club = cooperative(context)
    upgrade = ["--type", "technical", "--action"]
    club.carry(club.open_vote(*upgrade, f"upgrade 90 {'ab' * 32} 1000000"))

    def health():
        return finding(club.node.cli("health").data["checks"], "upgrade")["text"]
    expect(health(), "if the version is mistyped" in health(), True)
    number = club.open_vote(*upgrade, "upgrade cancel 9")
    club.expect_text(["proposal", "show", number], "cancel the scheduled upgrade", "(immediately)")
    club.carry(number)
    expect("afterwards", health(), "none scheduled; protocol version 9")


@pytest.mark.slow
def test_waiting_for_a_slot(context):
    """A constitutional proposal beyond the reserved slots is shown as waiting."""
    club = cooperative(context, params=["proposal.max_open=200", "proposal.max_per_epoch=200"])
    for author in ["ana"] * 128 + ["ben"]:
        number = club.net.propose(author, kind="constitutional")
    club.run("vote", 1, "for", "--as", "ana")  # Makes a block after the planned start.
    for words in ["tally", number], ["proposal", "show", number], ["voter", "power", "ana", number]:
        club.expect_text(words, "when a voting slot is free", absent=[" ago)"])
    expect("in the list", club.prints("proposal", "list").count("waits for a slot"), 1)
