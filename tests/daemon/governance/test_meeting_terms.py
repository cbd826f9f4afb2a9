"""The terms of a meeting's items on a real node: seats, quorums, amendments and their proofs."""

import functools

from lib import meetings, openapi
from lib.club import BOARD, HOUR_S, LONG_EPOCH, Club, cooperative
from lib.context import Context
from lib.liar import Liar, altered
from lib.listener import Listener
from lib.network import refuses
from lib.remote import Member, wait_proven

REFUSED, USAGE, CHECK_FAILED = 1, 3, 6


def new_club(context: Context, *params: str, office: str = "Board seats=2 term=365d") -> Club:
    club: Club = cooperative(
        context, preset="association", office=office, settings=["http.access=public"],
        params=["standard.voting_min_ms=1s", "standard.voting_ms=7d", "meeting.notice_ms=1h",
                "members.protection=1", LONG_EPOCH, *params])
    return club


def call_words(club: Club, *words: object) -> tuple[object, ...]:
    return ("meeting", "call", "--as", "ana", "--title", "General meeting",
            "--from", meetings.date_in(club.net, 2 * HOUR_S), *words)


def hold(club: Club, meeting: int, item: int, ballots: list[str], state: str) -> None:
    club.run("meeting", "open", meeting, item, "--as", "ana")
    club.net.wait_state(item, "voting")
    for command in (*ballots, f"meeting close {meeting} {item} --as ana"):
        club.run(*command.split())
    meetings.run_countdown(club.net, item)
    club.net.wait_state(item, state, seconds=120)


def test_chair_amends_and_withdraws(context: Context) -> None:
    club = new_club(context)
    for title, words in ("Fee", ("--action", "text 55")), ("Outing", ()):
        club.run("proposal", "submit", "--as", "ben", "--draft", "--title", title, *words)
    club.run(*call_words(club, "--copy", 1, "--motion", "Roof", "--description", "Slates",
                         "--motion", "Trip", "--elect", "Board"))
    meetings.begin(club.net, 1)
    amend = ("meeting", "amend", "1")
    refuses(club.node.cli, [
        ((*amend, "3", "--as", "ana"), USAGE, "give --title"),
        ((*amend, "4", "--text", "50", "--as", "ana"), USAGE, "exactly one text action"),
        ((*amend, "3", "--text", "55", "--as", "ana"), REFUSED, "already has this text"),
        ((*amend, "3", "--text", "50", "--as", "ben"), REFUSED, "only the chair"),
        (("meeting", "withdraw", "1", "6", "--as", "ana"), REFUSED, "only a resolution")])
    new_fee = (*amend, 3, "--text", "50", "--title", "Lower fee", "--description", "From May",
               "--as", "ana")
    for words in new_fee, ("meeting", "withdraw", 1, 4, "--as", "ana"):
        assert club.run(*words, "--dry-run", "--valid", 600, "--nonce", 50)["step"] == words[1]
        club.run(*words)
    assert club.run(*amend, 5, "--copy", 2, "--as", "ana")["proposal"] == 8
    hold(club, 1, 7, [f"vote 7 for --as {name}" for name in BOARD[:2]], "queued")
    club.run("meeting", "end", 1, "--as", "ana")
    club.net.wait_state(8, "voting")

    wait_proven(club.node)
    agenda = Member(club.net)("meeting", "minutes", "1").data["agenda"][:5]
    assert [(row["title"], row.get("withdrawn"), row.get("amended_in"), row.get("amends"))
            for row in agenda] == [
        ("Fee", True, 7, None), ("Lower fee", None, None, 3), ("Roof", True, None, None),
        ("Trip", True, 8, None), ("Outing", None, None, 5)]
    assert [row["actions"][0]["text"] for row in agenda[:2]] == ["55", "50"]
    club.expect_text(("meeting", "minutes", 1), "Slates", "From May", "withdrawn by the chair",
                     "amended   in #7", "amends    #3")


def test_second_meeting_elects_the_board(context: Context) -> None:
    club = new_club(context, "meeting.quorum_bp=75%")
    club.expect_text(call_words(club, "--elect", "Board", "--privacy", "public"),
                     "forecast for item 1: quorum 3 of 4 members; all seats, for new terms")
    for name in BOARD[2:]:
        club.run("office", "stand", "Board", "--as", name)
    meetings.begin(club.net, 1)
    hold(club, 1, 1, ["election vote 1 cho dev --as ben"], "rejected")
    club.expect_text(call_words(club, "--elect", "Board", "--privacy", "public"),
                     "no quorum among 4 members", "#1 missed its quorum, so #2 needs none")
    wait_proven(club.node)
    with Liar(club.net.up["nodes"][0]["http"]) as liar:
        member = Member(club.net, liar.url)
        assert member("meeting", "show", "2").data["terms"] == [
            {"proposal": 2, "all_seats": True, "repeats": 1}]
        for field in "all_seats", "repeats":
            liar.lies = {"meeting.get": functools.partial(altered, path=("terms", 0, field))}
            member("meeting", "show", "2", expect=CHECK_FAILED)
    meetings.begin(club.net, 2)
    hold(club, 2, 2, ["election vote 2 cho dev --as ben"], "executed")
    club.run("meeting", "end", 2, "--as", "ana")

    # No seat is due for ten months.
    for words, seats in ((), 2), (("--seats", "ALL"), 2), (("--seats", "due"), 1):
        item, = club.run(*call_words(club, "--elect", "Board", *words, "--dry-run"))["items"]
        assert item["actions"][0]["seats"] == seats
    club.run(*call_words(club, "--elect", "Board", "--privacy", "public"))
    club.run("office", "elect", "Board", "--privacy", "secret", "--title", "Secret", "--as", "ben")
    item, = club.run("meeting", "show", 3)["agenda"]
    assert (item["privacy"], item["election"]["seats"]) == ("secret", 2)


def test_forecast_names_those_who_cannot_vote(context: Context) -> None:
    club = new_club(context, "meeting.quorum_bp=0%")
    club.run("members", "accept", club.invite()["link"], "--as", "eva", "--name", "eva", "--yes")
    club.invite()
    club.run("proposal", "submit", "--as", "ana", "--draft", "--title", "Registrar", "--type",
             "constitutional", "--action", "registrars threshold=1 ana")
    words = tuple(map(str, call_words(club, "--motion", "Roof")))
    refuses(club.node.cli, [
        ((*words, "--seats", "all"), USAGE, "must follow --elect"),
        ((*words, "--elect", "Board", "--seats", "2"), USAGE, "all or due")])
    club.expect_text(
        (*words, "--copy", 1, "--dry-run"),
        "item 1: no quorum among 4 members\n  1 member without access must first accept a link\n",
        "item 2: quorum 1 of 4 members; roll vote", "is too new: eva")
    assert club.run("meeting", "list") == []
    club.run(*words, "--copy", 1)
    club.expect_text(("meeting", "show", 1), "#2 no quorum", "#3 quorum 1 of 4 members; roll vote")

    web = Listener(club.node)
    api = web.get("/api/openapi.json").data
    reply = api["paths"]["/api/meeting.forecast"]["get"]["responses"]["200"]
    assert not list(openapi.faults(web.get("/api/meeting.forecast?proposal=3").data,
                                   reply["content"]["application/json"]["schema"],
                                   api["components"]["schemas"]))
    assert b"wrong_state" in web.get("/api/meeting.forecast?proposal=1").body
