"""Votes after a restore of the only validator, in commands, proofs and mail."""

from pathlib import Path

import pytest

from lib import elections
from lib.backups import at
from lib.calls import protected_club
from lib.club import cooperative
from lib.context import Context
from lib.listener import Listener
from lib.lost_history import await_opening, back_up, open_secret_election, restore
from lib.mail import Mailer, MailServer
from lib.remote import Member, wait_proven
from lib.socket_relay import relayed

pytestmark = [pytest.mark.idle, pytest.mark.timeout(600)]


def test_restore_restarts_a_motion_and_ends_a_secret_election(context: Context) -> None:
    club = protected_club(context)
    net, node = club.net, club.node
    club.open_vote()
    net.vote(["1", "for"], ["ana"])
    open_secret_election(club)
    back_up(club)
    net.vote(["1", "against"], ["ben", "cho", "dev"])
    net.end_vote(1)
    net.wait_state(1, "rejected")
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        mailer.write_list("list.csv", ["email,key", f"ana@example.org,{club.members('show', 'ana')['account']}"])
        mailer.run("--once")
        text = restore(club)
        assert '#2 "Board" (expires without its trustees' in text
        assert "gets a full period again" in text
        net.wait_state(2, "expired")
        net.move_on(3700)
        mailer.run("--once")
        mail = " ".join(" ".join(each.get_content() for each in server.take()).split())
    for words in ("is void. Please vote again before", "key for the ballots was lost", "Please repeat any ballot"):
        assert words in mail
    wait_proven(node)
    tally = Member(net)("tally", "1").data
    assert int(tally["voting_end_ms"]) == int(tally["restored_ms"]) + 86_400_000
    assert tally["choices"]["for"]["voters"] == 1
    club.expect_text(["tally", 1], "restored  from older data", "do so again", absent=["halted"])
    club.expect_text(["election", "show", 2], "have lost the key", "proposal repeat 2")
    assert club.prints("proposal", "list", "-o", "csv", "--columns", "restored").split()[1:]
    assert node.cli("proposal", "repeat", "1", "--as", "dev").code != 0

    assert club.run("proposal", "repeat", 2, "--as", "dev")["proposal"] == 3
    assert not node.rpc("alert.list", proposal=3)["alerts"]
    assert node.rpc("election.get", proposal=3)["qualified_options"] == 2
    wait_proven(node)
    assert Member(net)("proposal", "show", "3").data["privacy"] == "secret"
    await_opening(club, 3)
    for name in ("ana", "ben", "dev"):
        elections.vote(node, 3, name, "ben", "cho")
    net.end_vote(3)
    net.wait_state(3, "executed", seconds=90)
    assert b"restored from older data during this vote" in Listener(node).get("/api/feed.atom").body
    wait_proven(node)
    for number in ("1", "2"):
        record = str(club.folder / f"record-{number}")
        Member(net)("tally", number, "--save-record", record)
        club.expect_text(["tally", number, "--record", record, "--genesis-hash", node.rpc("node.status")["genesis_hash"]],
                         "restored  from older data", "is void", "as of the record's height")
    node.stop()
    at(net, node.folder)("db", "check")
    node.start()
    assert node.rpc("node.status")["restored_ms"] == tally["restored_ms"]


def test_a_transfer_is_signed_again_after_each_of_two_gaps(context: Context) -> None:
    """Validators that resume at different times can record gaps in consecutive blocks."""
    net = context.network(validators=1)
    node = net.nodes[0]
    now_ms = int(node.status()["now_ms"])
    gaps = []

    def respond(method, forward):
        if method == "tx.submit" and len(gaps) < 2:
            gaps.append(now_ms - 60_000 + 1000 * len(gaps))
            return {"error": {"code": 405, "message": "the transaction has expired",
                              "data": {"name": "expired"}}}
        response = forward()
        if method == "node.status" and gaps:
            response["result"]["restored_ms"] = str(gaps[-1])
        return response

    with relayed(node, respond) as path:
        net.cli("--socket", path, "stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0)
    assert len(gaps) == 2


def test_planned_move_records_no_gap_but_a_corrupt_seed_is_reported(context: Context) -> None:
    club = protected_club(context)
    node, file = club.node, str(club.folder / "export")
    club.open_vote("--privacy", "sealed")
    node.stop()
    at(club.net, node.folder)("validator", "export", file)
    for path in Path(node.folder, "keys").iterdir():
        path.unlink()
    at(club.net, node.folder)("validator", "import", file)
    node.start()
    club.net.vote(["1", "for"], ["ana"])
    assert "restored_ms" not in node.rpc("node.status")
    Path(node.folder, "keys/trustee-1.seed").write_bytes(b"damaged")
    club.net.wait_state(1, "expired", seconds=90)
    signed = club.run("proposal", "repeat", 1, "--as", "dev", "--valid", 600, "--nonce", 7, "--dry-run")
    assert signed["nonce"] == "7"
    assert int(signed["valid_until_ms"]) < int(node.status()["now_ms"]) + 700_000
    club.run("proposal", "repeat", 1, "--as", "ben")
    assert club.net.wait_state(2, "voting")["privacy"] == "sealed"
    wait_proven(node)
    for done in (node.cli("proposal", "repeat", "1", "--as", "cho"),
                 Member(club.net)("proposal", "repeat", "1", "--as", "cho", expect=1)):
        assert "already repeated as proposal 2" in done.data["error"]["message"]
    club.expect_text(["tally", 1], "repeated  as proposal 2", absent=["proposal repeat"])
    # The ledger takes a second repetition like any other duplicate.
    club.run("tx", "submit", signed["raw"])
    assert "look-alike" in str(node.rpc("alert.list", proposal=3)["alerts"])


def test_lost_ballot_is_reported_and_replaces_no_newer_ballot(context: Context) -> None:
    club = cooperative(context, settings=["http.access=members"], params=["standard.voting_ms=1d"])
    node, receipt = club.node, str(club.folder / "receipt")
    club.open_vote()
    back_up(club)
    lost = {}
    for name in ("ana", "ben"):
        club.run("vote", 1, "abstain", "--as", name)
        lost[name] = club.run("vote", 1, "against", "--as", name, "--valid", 86400, "--dry-run")["raw"]
    club.run("receipt", "get", node.rpc("tx.submit", tx=lost["ana"])["tx"], "--file", receipt)
    verify = ("receipt", "verify", receipt, "--read-as", "ana", "--genesis-hash", node.rpc("node.status")["genesis_hash"])
    found = Member(club.net)(*verify).data
    assert (found["node_report"], found["ballots"][0]["status"]) == ("found", "counted")
    restore(club)
    assert Member(club.net)(*verify, expect=6).data["node_report"] == "lost"

    club.run("vote", 1, "for", "--as", "ana")
    with pytest.raises(Exception, match="from before the restore"):
        node.rpc("tx.submit", tx=lost["ana"])
    # A lost ballot that arrives first does not block its voter.
    node.rpc("tx.submit", tx=lost["ben"])
    club.run("vote", 1, "for", "--as", "ben")
    assert club.run("tally", 1)["choices"]["for"]["voters"] == 2


def test_lost_proxy_and_its_ballot_replace_nothing(context: Context) -> None:
    club = protected_club(context)
    club.run("delegate", "set", "ben", "--as", "dev")
    club.open_vote("--privacy", "secret")
    back_up(club)
    as_proxy = ("--as", "ben", "--only", "dev")
    lost = [club.run(*words, "--nonce", 20, "--valid", 86400, "--dry-run")["raw"]
            for words in (("vote", 1, "for", *as_proxy), ("delegate", "set", "ben", "--as", "cho"))]
    restore(club, keeps_seeds=True)
    club.run("vote", 1, "abstain", *as_proxy)
    wait_proven(club.node)
    Member(club.net)("delegate", "set", "ana", "--as", "cho")
    for raw in lost:
        with pytest.raises(Exception, match="from before the restore"):
            club.node.rpc("tx.submit", tx=raw)
    club.run("tx", "submit", club.run("vote", 1, "against", *as_proxy, "--dry-run")["raw"])


def test_node_reports_a_restore_under_protocol_10(context: Context) -> None:
    club = cooperative(context, settings=["http.access=public"], params=["protocol=10", "standard.voting_ms=1d"])
    club.open_vote()
    club.open_vote("--privacy", "sealed")
    back_up(club)
    assert "do not get a full period again" in restore(club)
    club.node.stop()
    club.node.start()
    club.open_vote()
    club.expect_text(["tally", 1], "not recorded in the ledger", "do so again")
    club.expect_text(["tally", 2], "must be proposed again", absent=["do so again"])
    club.expect_text(["tally", 3], absent=["restored"])
    assert b"may have to be repeated" in Listener(club.node).get("/api/feed.atom").body
    assert b"Please vote again" in Listener(club.node).get("/api/feed.atom").body
    wait_proven(club.node)
    assert "restored_ms" not in Member(club.net)("tally", "1").data
