"""Every task of several steps, interrupted at each step by a reload, a lost response and an edit."""

import collections
import datetime
import json
import pathlib
import random
import time
import zoneinfo
from collections.abc import Callable
from typing import Any

import pytest

from lib import meetings
from lib.app import DAY_S, PARAMS, App, account, open_vote, run
from lib.basics import choose_seed, wait_until
from lib.clock import Clock
from lib.club import URL
from lib.context import Context
from lib.interruptions import FATES, Field, Stage, User
from lib.meeting_pages import RECORDED
from lib.next_list import SUBMIT, match_people, tick_missing
from lib.pages import add_people, cooperative
from lib.remote import wait_proven

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1200)]
BERLIN = zoneinfo.ZoneInfo("Europe/Berlin")
RULES = ("meeting.notice_ms=1h", "standard.voting_min_ms=2000", "standard.delay_max_ms=365d", "halt.min_ms=365d",
         "members.protection=1", "standard.privacy=7")
MEMBERS = ("ana", "ben", "cho", "dev")
# A name in a list has no digits.
LETTERS = str.maketrans("0123456789", "abcdefghij")
CHOICES = ("for", "against", "abstain")


def club(context: Context) -> Any:
    net = cooperative(context, 1, *RULES, office="Board seats=2 term=365d")
    run(net, "delegate", "set", "ana", "--as", "cho")
    # Before the first checkpoint, the app asks its user to compare keys.
    wait_proven(net.nodes[0])
    return net


def club_with_meeting(context: Context) -> Any:
    net = cooperative(context, 2, *RULES, office="Board seats=2 term=365d")
    run(net, "meeting", "call", "--as", "ana", "--title", "General meeting", "--motion", "Accounts", "--elect", "Board",
        "--privacy", "public", "--from", meetings.date_in(net, 15 * DAY_S))
    run(net, "meeting", "approve", 1, "--as", "ben")
    for name in "ana", "cho":
        run(net, "office", "stand", "Board", "--as", name)
    return net


def new_club(context: Context) -> Any:
    net = context.network(validators=1, clock=Clock(context), voters=[("ana", 1, 0)], preset="members", registrars="ana",
                          params=[*PARAMS, "members.protection=1", "register.probation_ms=30d"])
    for name in MEMBERS[1:]:
        run(net, "members", "accept", invitation(net), "--as", name, "--name", name, "--yes")
    return net


def invitation(net: Any) -> str:
    return str(run(net, "members", "invite", "--as", "ana", "--url", URL)["link"])


def text(user: User, css: str) -> Field:
    return Field(css, user.words)


def one_of(user: User, css: str, *values: str) -> Field:
    return Field(css, lambda: user.chance.choice(values))


def start(user: User, css: str) -> Field:
    """A time at noon, which no change to summer time repeats or skips."""
    def draw() -> str:
        seconds = time.time() + user.net.ahead + user.chance.randint(20, 40) * DAY_S
        return f"{datetime.datetime.fromtimestamp(seconds, BERLIN):%F}T12:{user.number() % 60:02}"
    return Field(css, draw)


def local(ms: str) -> str:
    return f"{datetime.datetime.fromtimestamp(int(ms) / 1000, BERLIN):%FT%R}"


def people(user: User, label: str, count: int) -> Field:
    app = user.app

    def get() -> list[str]:
        return sorted(app.run("return document.querySelector('[data-saved=members]').value.map(({ name }) => name)"))

    def put(names: list[str]) -> None:
        for _ in get():
            app.press("Remove", "[data-saved=members]")
        for name in names:
            app.pick(label, name)
    return Field("", lambda: sorted(user.chance.sample(MEMBERS, count)), put, get)


def proposals(user: User) -> list[int]:
    return [each["proposal"] for each in user.node.rpc("proposal.list")["proposals"]]


def only_new(before: list[Any], after: list[Any]) -> Any:
    new = [each for each in after if each not in before]
    assert len(new) == 1, f"the task took effect {len(new)} times: {new}"
    return new[0]


def write_notice(user: User) -> None:
    app, before = user.app, user.node.rpc("meeting.list")["meetings"]
    user.become("ana")
    app.go("/agenda")
    for _ in range(2 - app.run("return document.querySelectorAll('gov-item-editor').length")):
        app.press("+ Motion")
    values = user.complete(Stage({
        "title": text(user, "[name=title]"), "place": text(user, "[name=place]"), "starts": start(user, "[name=starts]"),
        "first": text(user, "gov-item-editor:first-child [name=item]"),
        "wording": text(user, "gov-item-editor:first-child [name=description]"),
        "second": text(user, "gov-item-editor:last-child [name=item]"),
    }, "Give notice", lambda: user.is_at("/meeting/"), has_preview=True))
    called = only_new(before, user.node.rpc("meeting.list")["meetings"])
    first, second = (user.node.rpc("proposal.get", proposal=number) for number in called["items"])
    assert values == {"title": called["title"], "place": called["place"], "starts": local(called["starts_ms"]),
                      "first": first["title"], "wording": first["description"], "second": second["title"]}
    run(user.net, "meeting", "cancel", called["meeting"], "--as", "ana", "--yes")


def postpone(user: User) -> None:
    """One convener proposes a date, the other one follows the link and calls the meeting, and the first approves it."""
    app, before = user.app, [each["meeting"] for each in user.node.rpc("meeting.list")["meetings"]]
    old = max(before)
    first = user.name or user.chance.choice(["ana", "ben"])
    fields = {"starts": start(user, "#postpone [name=starts]"), "place": text(user, "#postpone [name=place]")}

    def reveal() -> None:
        app.run("document.querySelector('#postpone')?.setAttribute('open', '')")

    def link() -> str:
        return str(app.run("return document.querySelector('#postpone .info code')?.textContent ?? ''"))

    def is_called() -> bool:
        return user.is_at(f"/meeting/{old + 1}") or user.shows("To the new date") and app.run(
            "return !document.querySelector('#postpone form')")

    user.become(first)
    app.go(f"/meeting/{old}")
    values = user.complete(Stage(fields, "Postpone the meeting", link, "#postpone form", reveal=reveal))
    shared = link()
    user.become("ben" if first == "ana" else "ana")
    app.go(shared)
    values = user.complete(Stage(fields, "Postpone the meeting", is_called, "#postpone form", reveal=reveal, given=values))
    user.become(first)
    app.go(f"/meeting/{old + 1}")
    user.complete(Stage({}, "Approve the notice", lambda: user.shows("Notice given")))

    called = user.node.rpc("meeting.get", meeting=only_new(before, [each["meeting"] for each in user.node.rpc("meeting.list")["meetings"]]))
    assert (called["state"], called["postponed_from"], len(called["items"])) == ("announced", old, 2)
    assert values == {"starts": local(called["starts_ms"]), "place": called["place"]}
    assert [row["consent"] for row in user.node.rpc("election.get", proposal=called["items"][1])["consents"]] == ["accepted"] * 2


def save_list(user: User) -> None:
    """Of two invited people, one gets a new name and address, and one leaves. The list also has two new people."""
    app = user.app

    def person() -> tuple[str, str]:
        return f"{user.words()}x".translate(LETTERS), f"p{user.number()}@example.org"

    def table(rows: list[tuple[str, str]]) -> str:
        return "Name;Email\n" + "".join(f"{name};{address}\n" for name, address in rows)

    def accounts() -> int:
        return len(user.node.rpc("member.list")["members"])

    def invited() -> list[tuple[str, str]]:
        """The roster's row of each open invitation. That of a withdrawn one can remain, as a former member's."""
        roster = json.loads(pathlib.Path(user.node.folder, "mail/people.json").read_bytes())["people"]
        rows = [roster[each["account"]] for each in user.node.rpc("member.list", state="invited")["members"]]
        return sorted((row["name"], row["address"]) for row in rows)

    if not user.name:
        user.become("ana")
        add_people(app, table([person(), person()]))
    before, stored = accounts(), invited()
    *kept, (former, _), (leaver, _) = user.chance.sample(stored, len(stored))
    renamed, newcomers = person(), [person(), person()]

    def edited_list() -> str:
        newcomers[0] = newcomers[0][0], person()[1]
        rows = [*kept, renamed, *newcomers, *((name, "") for name in MEMBERS)]
        return table(user.chance.sample(rows, len(rows)))

    def is_matched() -> bool:
        return renamed[0] not in app.run("return document.querySelector('#list-new')?.textContent ?? ''")

    def is_ticked() -> bool:
        return not app.run("""return [...document.querySelectorAll("#list-missing label:has(:not(:checked)[name=remove])")]
            .some((each) => each.textContent.startsWith(args[0]))""", leaver)

    def confirm() -> None:
        app.run("document.querySelector('[name=confirmed]:not(:checked)')?.click()")

    app.go("/people/add")
    values = user.complete(Stage({
        "list": Field("[name=labels]", edited_list, is_first=True),
        "match": Field("", lambda: True, lambda _: None if is_matched() else match_people(app, renamed[0], former), is_matched),
        "leaver": Field("", lambda: True, lambda _: None if is_ticked() else tick_missing(app, leaver), is_ticked),
    }, "", lambda: not user.is_at("/people/add"), SUBMIT, confirm=confirm, review="has changed"))
    rows = [tuple(line.split(";")) for line in values["list"].splitlines()[1:]]
    assert invited() == sorted(row for row in rows if row[1])
    assert accounts() == before + 2


def propose_election(user: User) -> None:
    before = proposals(user)
    user.become("ana")
    user.app.go("/propose?election=office")
    values = user.complete(Stage({
        "title": text(user, "[name=title]"), "candidates": people(user, "Candidates", 2),
        "office": one_of(user, "[name=office]", "council", "registrars"),
        "seats": one_of(user, "[name=seats]", "1", "2"),
    }, "Submit for a vote", lambda: user.is_at("/proposal/"), has_preview=True))
    shown = user.node.rpc("proposal.get", proposal=only_new(before, proposals(user)))
    election, = shown["actions"]
    assert values == {"title": shown["title"], "seats": str(election["seats"]), "office": election["office"],
                      "candidates": sorted(option["label"] for option in election["options"])}
    run(user.net, "proposal", "cancel", shown["proposal"], "--as", "ana", "--yes")


def change_office(user: User) -> None:
    before = proposals(user)
    user.become("ana")
    user.app.go("/offices?define=Board")
    values = user.complete(Stage({
        "seats": Field("[name=seats]", lambda: str(3 + user.number() % 20)),
        "election_method": one_of(user, "[name=counting]", "meek", "stv", "schulze"),
    }, "Submit for a vote", lambda: user.is_at("/proposal/")))
    shown = user.node.rpc("proposal.get", proposal=only_new(before, proposals(user)))
    assert values == {name: str(shown["actions"][0][name]) for name in values}
    user.net.wait_state(shown["proposal"], "voting")
    user.net.end_vote(shown["proposal"])


def found_office(user: User) -> None:
    """The first office is the board, whose form is on the page of offices."""
    def offices() -> list[str]:
        return [each["office"] for each in user.node.rpc("office.list")["offices"]]
    before, is_board = offices(), not user.name
    user.become("ana")
    user.app.go("/offices" if is_board else "/offices?define")
    user.app.find("form[name=found]")
    values = user.complete(Stage({
        "office": text(user, "[name=office]"), "holders": people(user, "Current holders", 2),
    }, "Enter the board" if is_board else "Create", lambda: user.app.run("return !document.querySelector('form[name=found]')"),
        within="form[name=found]"))
    office = run(user.net, "office", "show", only_new(before, offices()))
    holders = [seat["name"] for seat in office["holders"] if seat["account"]]
    assert office["office"] == values["office"] and len(set(holders)) == len(holders)
    assert user.shows("has already been created") or set(values["holders"]) <= set(holders)


def join(user: User) -> None:
    def members() -> list[tuple[int, str]]:
        return [(each["index"], each["name"]) for each in user.node.rpc("member.list", state="member")["members"]]
    before = members()
    user.become("")
    user.app.open(f"{user.app.url}/#{invitation(user.net).split('#')[1]}")
    values = user.complete(Stage({"name": text(user, "[name=name]")}, "Join",
                                 lambda: user.is_at("/me/keep") or user.shows("Continue")))
    if user.shows("Continue"):
        user.app.press("Continue")
    assert only_new(before, members())[1] == values["name"]
    user.app.wait_text(values["name"], "#me")
    user.app.find("#recovery-code")


def vote_as_proxy(user: User) -> None:
    """In a secret vote, ana casts her own ballot, and then that of cho."""
    app, net = user.app, user.net
    number = open_vote(net, "ben", user.words(), "--privacy", "secret")
    meetings.wait_for_key(net, number)
    user.become("ana")
    app.go(f"/proposal/{number}")

    def choice(loss: str) -> dict[str, Field]:
        return {"choice": Field("", lambda: user.chance.choice(CHOICES), lambda value: app.press(value.title(), ".choices"),
                                lambda: app.run("return document.querySelector('.choices :checked')?.value ?? null"), loss)}

    def open_other() -> None:
        app.press("Another choice" if user.shows("Another choice") else "Open their ballot")

    own = user.complete(Stage(choice("Your choice was not kept"), "Cast my vote", lambda: user.shows("Now vote for cho")))
    other = user.complete(Stage(choice("Now vote for cho"), "Cast their vote", reveal=open_other, is_done=lambda: user.shows(
        "The vote of cho is recorded") or user.shows("You voted") and not user.shows("Now vote for")))
    assert not user.shows("Your choice was not kept") and not user.shows(RECORDED)
    ballots = user.node.rpc("vote.list", proposal=number)["votes"]
    assert {each["account"]: each["changes"] for each in ballots} == {account(net, name): 0 for name in ("ana", "cho")}
    net.end_vote(number)
    wait_until("the ballots are counted", 60, lambda: user.node.rpc("proposal.get", proposal=number)["state"] != "decrypting")
    counts = user.node.rpc("tally.get", proposal=number)["choices"]
    assert +collections.Counter({name: counts[name]["voters"] for name in CHOICES}) == collections.Counter(
        [own["choice"], other["choice"]])


TASKS: dict[str, tuple[Callable[[Context], Any], Callable[[User], None]]] = {
    "list": (club, save_list),
    "postponement": (club_with_meeting, postpone),
    "notice": (club, write_notice),
    "election": (club, propose_election),
    "office": (club, change_office),
    "founding": (new_club, found_office),
    "joining": (club, join),
    "ballot": (club, vote_as_proxy),
}


@pytest.mark.parametrize("task", TASKS)
def test_pages_interrupted(context: Context, task: str) -> None:
    """Every entry survives or is reported as lost, and nothing happens twice.

    The task is repeated until each of its writes has had each fate. One round also interrupts every earlier step."""
    network, attempt = TASKS[task]
    chance = random.Random(f"{task} {choose_seed()}")
    fates = chance.sample(FATES, len(FATES))
    thorough = chance.choice(fates)
    with App(context, network(context)) as app:
        user = User(app, chance)
        for i, first in enumerate(fates):
            user.fates, user.is_thorough = fates[i:] + fates[:i], first == thorough
            print(f"fates: {user.fates}; thorough: {user.is_thorough}")
            attempt(user)
