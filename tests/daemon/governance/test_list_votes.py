"""List votes on the command line: new links, pending keys, forecasts and warnings."""

from typing import Any

import pytest

from lib.assertions import expect
from lib.club import HOUR_S, LONG_EPOCH, URL, Club, cooperative
from lib.liar import Liar
from lib.meetings import date_in
from lib.network import wait_until
from lib.output import refusal
from lib.remote import Member, wait_proven
from lib.sealed_records import compare_library

pytestmark = pytest.mark.idle

DAY_S = 24 * HOUR_S
PROTECTED = ["members.protection=1", LONG_EPOCH, f"halt.min_ms={365 * DAY_S * 1000}",
             *(f"{name}_ms={DAY_S * 1000}" for name in ("register.probation", "invitation.expiry"))]
COUNCIL = "--type", "constitutional", "--action", "council threshold=1 ana"


def with_expired_link(context: Any, *params: str) -> tuple[Club, str]:
    """Four members, and a fifth who has not opened the link for two days."""
    club = cooperative(context, params=[*PROTECTED, *params])
    link = club.invite()["link"]
    club.net.move_on(2 * DAY_S)
    wait_until("the link has expired", 30, lambda: club.names("--state", "expired"))
    return club, link


def test_new_link_in_an_open_vote(context: Any) -> None:
    club, old = with_expired_link(context)
    motion = club.open_vote()
    assert "new link" in refusal(club.net, "members", "accept", old, "--as", "eva")
    club.expect_text(["voter", "power", old, motion], "ask a registrar for a new link")
    assert len(club.names("--not-voted", motion)) == 5
    renew = ["link", old, "--url", URL, "--as", "ana"]
    first, second = (club.members(*renew)["links"][0]["link"] for _ in range(2))
    assert "it was replaced" in refusal(club.net, "members", "accept", first, "--as", "eva")
    club.expect_text(["members", "leave", "--as", "ana", "--dry-run"], "voids 1 unused link")
    club.expect_text(["members", "acts"], "1 new link")

    wait_proven(club.node)
    remote = Member(club.net)
    for words in (["members", "show", old], ["members", "list"], ["members", "acts"]):
        expect(f"{words} with proofs", remote(*words).data, club.run(*words))
    expect("the link's act", club.members("show", old)["link_act"], 3)

    club.members("accept", second, "--as", "eva")
    club.expect_text(["voter", "power", "eva", motion], "makes the result wait")
    club.run("vote", motion, "for", "--as", "eva")
    club.expect_text(["tally", motion], "1 of 5 members")
    expect("a roll vote", club.refusal("vote", club.open_vote(*COUNCIL), "for", "--as", "eva"),
           "not_eligible")
    expect("a link for a member who has joined", club.refusal("members", *renew), "invitation_void")


def test_new_link_with_an_expiry_and_a_reason(context: Any) -> None:
    club, old = with_expired_link(context)
    club.members("link", old, "--url", URL, "--as", "ana", "--until", date_in(club.net, 2 * HOUR_S),
                 "--reason", "letter of 3 May", "--valid", 600)
    assert "letter of 3 May" in [act["ground"] for act in club.members("acts")]
    assert not club.names("--state", "expired")
    club.net.move_on(3 * HOUR_S)
    wait_until("the new link has expired", 30, lambda: club.names("--state", "expired"))


def test_forecast_has_the_base_of_the_opening(context: Any) -> None:
    club, _ = with_expired_link(context, *(f"{kind}.delay_ms={HOUR_S * 1000}"
                                           for kind in ("standard", "constitutional")))
    submit = "proposal", "submit", "--as", "ana", "--title", "A roof"
    motion, council = (club.run(*submit, *words)["proposal"] for words in ((), COUNCIL))
    for command in (["tally"], ["proposal", "show"]):
        club.expect_text([*command, motion], "0 of 5 members", "1 member without access can vote")
        club.expect_text([*command, council], "0 of 4 members", "without access cannot vote")
    expected = [club.run("tally", number)["forecast"]["tally"] for number in (motion, council)]
    club.net.move_on(HOUR_S + 1)
    for number, forecast in zip((motion, council), expected):
        club.net.wait_state(number, "voting")
        tally = club.run("tally", number)
        expect("the quorum and its base", (tally["quorum"], tally["eligible"]["weight"]),
               (forecast["quorum"], forecast["eligible"]["weight"]))


def test_forecast_cannot_replace_a_proven_tally(context: Any) -> None:
    club = cooperative(context, preset="association", settings=["http.access=public"],
                       params=[*PROTECTED, f"standard.delay_ms={HOUR_S * 1000}", "standard.voting_ms=7d"])
    motion = club.run("proposal", "submit", "--as", "ana", "--title", "A roof")["proposal"]
    forecast = club.run("tally", motion)["forecast"]
    club.net.move_on(HOUR_S + 1)
    club.net.wait_state(motion, "voting")
    wait_proven(club.node)
    with Liar(club.net.up["nodes"][0]["http"]) as liar:
        member = Member(club.net, liar.url)
        for method, words in ("tally.get", ["tally"]), ("proposal.get", ["proposal", "show"]):
            member(*words, str(motion))
            liar.lies = {method: lambda answer: {**answer, "forecast": forecast}}
            member(*words, str(motion), expect=6)


def test_pending_key_on_a_private_site(context: Any) -> None:
    """The new phone has no other key, and casts a secret ballot that the old key replaces."""
    club = cooperative(context, preset="association", params=PROTECTED)
    keys = f"{context.folder}/phone-keys"
    phone = Member(club.net, options=["--genesis-hash", club.node.status()["genesis_hash"],
                                      "--keys", keys])
    motion = str(club.open_vote("--privacy", "secret"))
    council = str(club.open_vote(*COUNCIL))
    request = phone("members", "recover", club.members("show", "dev")["account"],
                    "--new-key", "phone").data["request"]
    phone("tally", motion, expect=4)
    club.expect_text(["members", "recover", request, "--as", "ana"],
                     "once approved, the new key can read", "needs another 24 h 0 min for votes on")
    wait_proven(club.node)
    expect("its agenda", {str(row["proposal"]): row["may_vote"] for row in
                          phone("voter", "agenda", "phone").data}, {motion: True, council: False})
    assert "proven by its receipt" in phone("vote", motion, "for", "--as", "phone", "--yes").err
    for number in (motion, council):
        expect(f"a further ballot on {number}",
               phone("vote", number, "against", "--as", "phone", "--yes",
                     expect=1).data["error"]["name"], "key_too_new")
    expect("the ballot's transaction", bool(club.run("voter", "ballot", "dev", motion)["tx"]), True)
    club.run("vote", motion, "against", "--as", "dev")
    expect("the ballots", [row["changes"] for row in club.run("vote", "list", motion)], [1])
    club.members("object", 1, "--as", "dev")
    wait_until("the phone has lost access", 30, lambda: phone("tally", motion, expect=None).code == 4)


def test_receipts_of_pending_keys(context: Any) -> None:
    """Dev's old key replaces the pending key's ballot, and cho's does not."""
    club = cooperative(context, params=PROTECTED)
    motion = club.open_vote()
    for name in ("cho", "dev"):
        club.members("recover", club.members("recover", name, "--new-key", f"{name}2")["request"],
                     "--as", "ana")
        ballot = club.run("vote", motion, "against", "--as", f"{name}2")["tx"]
        wait_proven(club.node)
        club.run("receipt", "get", ballot, "--file", club.folder / name)
    club.run("vote", motion, "against", "--as", "dev")
    club.net.end_vote(motion)
    wait_proven(club.node)
    record = club.folder / "record.json"
    Member(club.net)("tally", str(motion), "--save-record", str(record))
    genesis = club.node.status()["genesis_hash"]
    statuses = [club.node.cli("receipt", "verify", str(club.folder / name), "--record", str(record),
                              "--genesis-hash", genesis).data["ballots"][0]["status"]
                for name in ("cho", "dev")]
    expect("the statuses", statuses, ["counted", "not-counted"])
    compare_library(club.net, motion, record)


def test_proxy_of_a_recovered_key(context: Any) -> None:
    club = cooperative(context, params=PROTECTED)
    club.members("recover", club.members("recover", "dev", "--new-key", "phone")["request"],
                 "--as", "ana")
    club.wait_done(1)
    club.expect_text(["delegate", "set", "ben", "--as", "phone"], "this proxy does not count in")
    club.expect_text(["delegate", "set", "ben", "--as", "cho"], absent=["this proxy"])
    club.expect_text(["voter", "power", "phone", club.open_vote(*COUNCIL)], "proxy       does not")
    club.expect_text(["voter", "power", "phone", club.open_vote()], "to ben", absent=["does not"])


def test_health_warns_before_the_upgrade(context: Any) -> None:
    club, link = with_expired_link(context, "protocol=11")
    club.expect_text(["health"], "Expired invitations will count in the quorum", "there are 1")
    club.expect_text(["proposal", "submit", "--action", "upgrade", "--as", "ana", "--dry-run"],
                     "there are 1", "Every listed member votes", absent=["sets its thresholds"])
    club.members("withdraw", link, "--as", "ana")
    club.expect_text(["health"], absent=["Expired invitations"])
