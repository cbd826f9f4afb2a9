"""The rules of protocol version 9 as the command line reports them: electorates,
quorums, halts, timing changes and corrected upgrades."""

import re
import time

import pytest

from lib.assertions import expect, require
from lib.basics import RpcError
from lib.club import BOARD, HOUR_S, LONG_EPOCH, URL, cooperative, in_days
from lib.daemon_log import expect_logged
from lib.network import refuses, wait_until
from lib.output import finding
from lib.upgrade import BUILD

pytestmark = pytest.mark.idle

UPGRADE = ["proposal", "submit", "--as", "ana", "--title", "Upgrade", "--type", "technical",
           "--action"]
# Only transactions and deadlines cause blocks, so the height does not depend on how long
# the test's commands take.
NO_IDLE_BLOCKS = [f"consensus.heartbeat_ms={HOUR_S * 1000}", "checkpoint.blocks=1"]


def test_packed_appeal(context):
    """Accounts that a registrar admits raise an alert and cannot vote on an appeal, in
    which a member whom the registrar excluded still votes."""
    club = cooperative(context, params=[f"register.{name}_ms={24 * HOUR_S * 1000}"
                                        for name in ("appeal", "probation")])
    club.expect_text(["members", "exclude", "dev", "--reason", "dis\u202esent", "--as", "ana"],
                     "ana signs: exclude dev (", absent=["\u202e"])
    club.expect_text(["members", "acts", 1], "dis sent", absent=["\u202e"])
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
    club.expect_text(["tally", number], "2 of 4 members", "probation applies",
                     absent=["an invitation"])


def test_invited_voter(context):
    """A person who was invited before a vote opened can accept and vote in it."""
    club = cooperative(context, params=[LONG_EPOCH])
    before = club.open_vote()
    text = club.prints("members", "invite", "--as", "ana", "--url", URL)
    expect(text, "even if it is accepted later" in text, True)
    after = club.open_vote("--until", in_days(3))
    club.expect_text(["members", "accept", text.split()[-1], "--as", "eva"],
                     f"you can vote: #{after}\n", f"you cannot vote: #{before}\n")
    club.run("vote", after, "for", "--as", "eva")
    club.expect_text(["proposal", "show", after], "1 of 5 members", "invited people count as",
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
    club = cooperative(context, params=["protocol=9", f"halt.min_ms={24 * HOUR_S * 1000}"])
    number = club.open_vote()
    club.node.stop()
    club.net.move_on(48 * HOUR_S)
    club.node.start()
    club.run("vote", number, "for", "--as", "ana")
    club.expect_text(["watch", "halt", "--from", 1, "--count", 1], "deadlines extended by 2 d")
    expect_logged(club.node.log, "after a halt; running deadlines are extended by")
    refuses(club.node.cli, [
        (["watch", "evidence", "--timeout", "5"], 7, "stopped watching"),
        (["proposal", "cancel", str(number), "--as", "ana"], 1, "only until voting opens")])


def test_overdue_vote(context):
    """A vote whose end passes during a halt is shown as not closed."""
    club = cooperative(context, validators=2)
    number = club.open_vote()
    club.expect_text(["tally", number], absent=["overdue", "just ended"])
    end_s = int(club.run("tally", number)["voting_end_ms"]) / 1000
    club.net.nodes[1].stop()
    club.net.clock.set(end_s + 0.1 - time.time())
    club.expect_text(["tally", number], "has just ended", absent=["overdue"])
    club.net.move_on(90 * 24 * HOUR_S)
    for words in ["tally", number], ["voter", "agenda", "ana"]:
        club.expect_text(words, "no block has closed this vote yet", "closes when it resumes, unless")


def test_draft_without_actions(context):
    """The signer sees that no action remains, and a simulation blames no missing chain."""
    club = cooperative(context)
    number = club.run("proposal", "submit", "--as", "ana", "--title", "A roof", "--draft",
                      "--action", "text Build it")["proposal"]
    amend = ["proposal", "amend", number, "--as", "ana"]
    club.expect_text([*amend, "--title", "A new roof"], "Build it", absent=["no actions"])
    with pytest.raises(RpcError, match="nothing to simulate"):
        club.node.rpc("action.simulate", proposal=number)
    club.expect_text([*amend, "--no-actions"], "the amended draft has no actions")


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
    expect_logged(club.node.log, ": consensus.delta_ms is 400")
    table = club.prints("params")
    require(re.search(r"consensus\.delta_ms +400 +ms .* factor 4 +normal", table), table)
    require(re.search(r"halt\.min_ms .* any +constitutional ", table), table)


def test_former_setting_is_skipped(context):
    """A configuration with `check_signatures` is valid, but one with another unknown key is not."""
    club = cooperative(context)
    check = ["config", "check", club.folder / "config.yaml", "--data-dir", club.folder]
    check[2].write_text("check_signatures: all\nworkers: 1\n")
    club.expect_text(check, "is valid", absent=["check_signatures"])
    check[2].write_text("check_signature: all\n")
    assert "check_signature" in club.node.cli(*map(str, check), expect=6).data["error"]["message"]


def test_upgrade_cancelled(context):
    """`health` points out a mistyped version, and a proposal cancels the upgrade."""
    club = cooperative(context)
    upgrade = ["--type", "technical", "--action"]
    version = club.node.rpc("network.get")["protocol"]
    mistyped = f"upgrade 90 {BUILD} 1000000"
    refuses(club.node.cli, [([*UPGRADE, "upgrade cancel"], 1, "no upgrade is scheduled")])
    club.expect_text([*UPGRADE, mistyped, "--dry-run"], "warning: version 90 may be mistyped")
    club.carry(club.open_vote(*upgrade, mistyped))
    refuses(club.node.cli, [([*UPGRADE, "upgrade cancel 90"], 1, "not the scheduled version")])
    club.run(*UPGRADE, f"upgrade cancel {version}", "--dry-run")

    def health():
        return finding(club.node.cli("health").data["checks"], "upgrade")["text"]
    expect(health(), "if the version is mistyped" in health(), True)
    number = club.open_vote(*upgrade, "upgrade cancel")
    club.expect_text(["proposal", "show", number], "cancel the scheduled upgrade", "(immediately)")
    club.carry(number)
    expect("afterwards", health(), f"none scheduled; protocol version {version}")
    expect_logged(club.node.log, "upgrade no longer needed: protocol version 90")
    club.expect_text(["watch", "setting", "--from", 1, "--count", 2],
                     "version 90 from height 1000000", "cancel the scheduled upgrade")


def test_upgrade_mistakes(context):
    """Before version 9, an unsupported version and a cancellation are refused, also in a
    dry run. A height that is too near causes a warning, and explains the failure."""
    club = cooperative(context, params=["protocol=8", *NO_IDLE_BLOCKS])
    unsupported = club.node.status()["protocol"]["version"] + 1
    later, far = (f"upgrade {n} {BUILD} 5000" for n in (unsupported, unsupported + 9))
    for mode in [], ["--dry-run"]:
        refuses(club.node.cli, [
            ([*UPGRADE, later, "--yes", *mode], 1, "may be mistyped"),
            ([*UPGRADE, far, "--allow-unsupported", *mode], 1, "looks mistyped"),
            ([*UPGRADE, "upgrade cancel 8", *mode], 1, "newer protocol version")])
    club.expect_text([*UPGRADE, later, "--allow-unsupported", "--dry-run"], "cannot lower",
                     absent=["the proposal fails if"])
    height = club.node.height() + 12
    words = [*UPGRADE, f"upgrade 9 {BUILD} {height}", "--until", in_days(3)]
    club.expect_text(words, f"the proposal fails if the network reaches height {height}")
    club.net.wait_state(1, "voting")
    while club.node.height() < height:
        club.run("vote", 1, "for", "--as", "ana")
    club.net.vote(["1", "for"], BOARD)
    club.net.end_vote(1)
    club.net.wait_state(1, "execution-failed")
    club.expect_text(["proposal", "show", 1], "height was reached before the execution")
    draft = club.run(*UPGRADE, f"upgrade 9 {BUILD} 5000", "--draft")["proposal"]
    amend = ["proposal", "amend", str(draft), "--as", "ana", "--action", later]
    refuses(club.node.cli, [(amend, 1, "may be mistyped")])
    club.run(*amend, "--allow-unsupported")


def test_upgrade_activation(context):
    """The log and `health` report the height from which a new version is active."""
    club = cooperative(context, params=["protocol=8", *NO_IDLE_BLOCKS])
    height = club.node.height() + 14
    club.carry(club.run(*UPGRADE, f"upgrade 9 {BUILD} {height}")["proposal"], ["ana"])
    club.expect_text(["status"], f"version 9 is scheduled for height {height}")
    number = club.open_vote()
    for _ in range(height - club.node.height() + 1):
        club.run("vote", number, "for", "--as", "ana")
    since = wait_until("the version is active", 30, lambda: re.search(
        r"protocol version 9 is active from height (\d+)", club.node.log()))[1]
    club.run("vote", number, "for", "--as", "ben")
    expect("health", finding(club.node.cli("health").data["checks"], "upgrade")["text"],
           f"none scheduled; protocol version 9 is active since height {since}")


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
