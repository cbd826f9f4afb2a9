"""The registrars' list on a site, and invitations that are mailed from it: SPEC http 13."""

import pathlib
import re
import time
from typing import Any

import pytest

from lib import meetings
from lib.club import HOUR_S, LONG_EPOCH, URL, cooperative
from lib.context import Context
from lib.mail import Mailer, MailServer
from lib.network import wait_until
from lib.passes import FEEDS
from lib.roster import Desk, Rows, request


@pytest.mark.both_protocols
def test_roster_is_for_registrars(context: Context) -> None:
    """Only a registrar's fresh signature changes the list, and limits survive a restart."""
    club = cooperative(context)
    rows = request(club.invite()["link"], "eva@example.org")
    (key, row), = rows.items()
    ana, ben, cho = (Desk(club, name) for name in ("ana", "ben", "cho"))
    assert ana.web.get("/people").refusal == (401, "pass_required")
    for header in ana.header(FEEDS), ana.header(host="localhost"):
        assert ana.web.get("/people", header).refusal == (401, "pass_invalid")
    path, body = ana.signed(rows)
    assert cho.read().refusal[1] == cho.post(path, body).refusal[1] == "unauthorised"
    assert ana.post(path, body.replace("eva@", "eve@")).refusal[1] == "bad_signature"
    assert ana.post(path, body).data["sender"] == "none"
    assert ana.post(path, body).refusal[1] == "replay"
    again = {"name": "Eva", "address": "eva@example.org", "send": True}
    for wrong in ({**row, "text": "Buy"}, {**row, "seed": "00" * 32}, {**row, "name": "x" * 255},
                  {**row, "address": "x <eva@example.org>"}, {**again, "address": "ben@example.org"}):
        assert ben.change({key: wrong}).refusal == (400, "invalid_params")
    assert ben.read().data["people"] == {
        key: {"name": "Eva", "address": "eva@example.org", "mail": "queued"}}
    assert pathlib.Path(club.node.folder, "mail/people.json").stat().st_mode & 0o777 == 0o600

    assert [ben.change({key: again}).status for _ in range(7)] == [200] * 7
    assert ben.change({key: None}).data["people"] == {}
    club.node.stop()
    club.node.start()
    wait_until("the site is back", 120, lambda: ana.read().status == 200)
    assert ana.post(path, body).refusal[1] == "replay"
    assert ana.change({key: {**row, "address": "EVA@example.org"}}).refusal == (429, "rate_limited")
    club.net.move_on(25 * HOUR_S)
    assert ana.change(rows).status == 200
    club.members("replace-key", "--as", "ana-desk", "--new-key", "newer", "--yes")
    wait_until("the former key is refused", 60, lambda: ana.read().status == 422)


@pytest.mark.slow
def test_roster_mail(context: Context) -> None:
    """The states are the mail server's, and a registrar cannot divert a member's warnings."""
    club = cooperative(context)
    links = [club.invite()["link"] for _ in range(4)]
    ana = Desk(club, "ana")
    eva = request(links[0], "eva@example.org", "Visit https://shop.example")
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        server.refusals = {"no@example.org": "550 5.1.1 unknown user", "full@example.org": "452 full"}
        assert ana.change({
            **eva, **request(links[1], "no@example.org"), **request(links[2], "full@example.org"),
            **request(links[3], "nonsense"), **request(f"/{'11' * 32}/", "uninvited@example.org"),
        }).data["sender"] == "stopped"
        assert ana.states() == ["queued"] * 5
        mailer.run("--once", expect=6)
        assert ana.states() == ["sent", "failed", "queued", "failed", "queued"]
        assert b"550 5.1.1 unknown user" in ana.read().body
        assert b"452 full" in ana.read().body
        message, = server.take()
        link, = re.findall(r"http\S+", message.text)
        assert link.startswith(f"{mailer.url}/#{links[0].split('#')[1]}/")
        assert "Visit" not in str(message)

        server.refusals = {}
        ana.change({**dict.fromkeys(ana.read().data["people"]), **eva})
        assert ana.states() == ["queued"]
        assert [mailer.run("--once")["sent"] for _ in range(2)] == [1, 0]
        server.take()
        assert ana.change(dict.fromkeys(eva)).status == 200
        assert mailer.run("--once")["sent"] == 0
        club.members("accept", link, "--as", "eva", "--name", "Eva")
        mailer.run("--once")
        joined, = server.take()
        assert (joined.address, "If that was not you" in joined.text) == ("eva@example.org", True)
        ana.change(request(links[0], "ana@example.org"))
        mailer.run("--once")
        changed, = server.take()
        assert changed.address == "eva@example.org"
        assert changed["Subject"].startswith("Your email address was changed")
        ana.change(dict.fromkeys(eva))
        club.members("exclude", "Eva", "--as", "ben", "--reason", "Dues")
        mailer.run("--once")
        assert sorted(each.address for each in server.take() if "exclusion" in each["Subject"]) == [
            "ana@example.org", "eva@example.org"]
        club.members("leave", "--as", "eva")
        mailer.run("--once")
        assert "example.org" not in "".join(
            path.read_text() for path in mailer.folder.glob("*.json"))


def test_spent_links_are_deleted(context: Context) -> None:
    """A seed goes on acceptance, withdrawal and expiry while no sender runs. Only the joining is confirmed."""
    club = cooperative(context)
    links = [club.invite()["link"] for _ in range(3)]
    ana = Desk(club, "ana")
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)

        def stored() -> list[str]:
            text = "".join(path.read_text() for path in mailer.folder.glob("*json"))
            return [link for link in links if link.split("/")[-2] in text]

        for i, link in enumerate(links):
            ana.change(request(link, f"p{i}@example.org"))
        mailer.run("--once")
        assert stored() == links
        server.take()
        club.members("accept", links[0], "--as", "eva", "--name", "Eva")
        club.members("withdraw", *request(links[1], ""), "--as", "ben")
        wait_until("only the open link is stored", 30, lambda: stored() == links[2:])
        mailer.run("--once")
        assert [(each.address, each["Subject"].split(":")[0]) for each in server.take()] == [
            ("p0@example.org", "You have joined")]
        assert ana.states() == ["sent"] * 3
        last, = request(links[2], "")
        club.net.move_on(int(club.node.rpc("member.get", account=last)["expires_ms"]) / 1000 - time.time() + 1)
        wait_until("the expired link is deleted", 60, lambda: not stored())


@pytest.mark.slow
def test_joining_is_the_subject(context: Context) -> None:
    """A person whose link was misused would not open a message about a vote. Only a meeting's notice precedes it."""
    club = cooperative(context, params=["meeting.notice_ms=1h", "standard.delay_max_ms=1d"])
    link, other = (club.invite()["link"] for _ in range(2))
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        Desk(club, "ana").change(request(link, "eva@example.org") | request(other, "fay@example.org"))
        mailer.run("--once")
        server.take()
        club.members("accept", link, "--as", "eva", "--name", "Eva")
        club.run("proposal", "submit", "--as", "ben", "--title", "A roof")
        club.net.wait_state(1, "voting")
        mailer.run("--once")
        message, = (each for each in server.take() if each.address == "eva@example.org")
        assert re.fullmatch(r"You have joined: .* \(\+1\)", message["Subject"])

        club.members("accept", other, "--as", "fay", "--name", "Fay")
        club.run("meeting", "call", "--as", "ben", "--title", "Spring", "--motion", "Fees",
                 "--from", meetings.date_in(club.net, 2 * HOUR_S))
        mailer.run("--once")
        message, = (each for each in server.take() if each.address == "fay@example.org")
        assert re.fullmatch(r"Notice of meeting: Spring / You have joined: .*", message["Subject"])


def row(key: str, name: str, address: str) -> Rows:
    return {key: {"name": name, "address": address}}


@pytest.mark.slow
def test_every_listed_address_gets_the_notice(context: Context) -> None:
    """However a person joined, and also after a change of the address."""
    club = cooperative(context, 2, preset="association", params=[
        "meeting.notice_ms=1h", "members.protection=1", LONG_EPOCH])
    links = [club.invite()["link"] for _ in range(4)]
    for act in range(1, 5):
        club.members("approve", act, "--as", "ben")
    printed, waiting, *couple = (next(iter(request(link, ""))) for link in links)
    club.members("accept", links[0], "--as", "eva", "--name", "Eva")
    founders = {name: club.members("show", name)["account"] for name in ("ana", "ben", "dev")}
    ana = Desk(club, "ana")
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)

        def mail(expect: int = 0) -> dict[str, Any]:
            mailer.run("--once", expect=expect)
            return {each.address.split("@")[0]: each for each in server.take()}

        ana.change({**row(printed, "Eva", "eva@example.org"), **row(waiting, "Wim", "wim@example.org"),
                    **request(links[2], "home@example.org", "Jo Lee"),
                    **request(links[3], "HOME@example.org", "Al at shop.example")})
        for name, key in founders.items():
            ana.change(row(key, name, f"{name}@example.org"))
        assert {each.text.split("\n")[0] for each in mail().values()} == {
            "Hello Jo Lee,", "Hello Al at shop[.]example,"}
        ana.change(dict.fromkeys(couple))
        club.run("meeting", "call", "--as", "ana-desk", "--title", "Assembly",
                 "--from", meetings.date_in(club.net, 2 * HOUR_S), "--place", "https://meet.example.org/a",
                 "--motion", "Fee", "--description", "The fee is 55.\nIt is due in May.",
                 "--elect", "registrars")
        assert {name: each["Subject"] for name, each in mail().items()} == {
            "ben": "A meeting needs your approval: Assembly"}
        club.run("meeting", "approve", 1, "--as", "ben")
        notices = mail()
        assert set(notices) == {"ana", "ben", "dev", "eva", "wim", "home", "HOME"}
        assert ("\nhttps://meet.example.org/a\n1. Fee\n   The fee is 55.\n   It is due in May.\n"
                in notices["eva"].text)
        assert re.search(r"\n2\. .*\n\* Members in the waiting period", notices["eva"].text)
        assert "ask a registrar for a link" in notices["wim"].text

        server.refusals = {"typo@example.org": "550 5.1.1 unknown user"}
        ana.change({**row(printed, "Eva", "new@example.org"), **row(waiting, "Wim", "typo@example.org")})
        assert {name: each["Subject"].split(":")[0] for name, each in mail(6).items()} == {
            "eva": "Your email address was changed", "wim": "Your email address was changed",
            "new": "Notice of meeting"}
        assert "unknown user" in ana.read().data["people"][waiting]["problem"]
        ana.change({**row(printed, "Eva", ""), **row(waiting, "Wim", "wim@example.org")})
        assert set(mail()) == {"new", "wim"}
        assert "problem" not in ana.read().data["people"][waiting]
        club.members("exclude", "Eva", "--as", "ben", "--reason", "Dues")
        assert set(mail()) == {"eva", "new"}
        assert mail() == {}

        # Deleting a row diverts no warning from a member who has not joined.
        ana.change({waiting: None})
        assert mail() == {}
        club.members("accept", links[1], "--as", "wim", "--name", "Wim")
        club.members("exclude", "Wim", "--as", "ben", "--reason", "Dues")
        assert set(mail()) == {"wim"}

        # A notice that came with the link is not repeated after joining.
        late = club.members("invite", "--as", "ana-desk", "--url", URL)
        club.members("approve", max(club.acts()), "--as", "ben")
        ana.change(request(late["link"], "bo@example.org", "Bo"))
        assert "1. Fee" in mail()["bo"].text
        club.members("accept", late["link"], "--as", "bo", "--name", "Bo")
        assert "1. Fee" not in mail()["bo"].text
        assert mail() == {}
