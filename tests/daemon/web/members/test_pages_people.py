"""Browser tests of the People tab."""

import json
import pathlib
import re
import time
import urllib.parse

import pytest

from lib.app import DAY_S, App, account, run
from lib.club import cooperative as club_of
from lib.context import Context
from lib.mail import Mailer, MailServer
from lib.next_list import paste_list
from lib.pages import add_people, cooperative, open_menu
from lib.wallet import Key

pytestmark = pytest.mark.timeout(900)

LIST = """Name;Email;Language
Ida Brandt;ida@example.org;de
Luc Morel;luc@example.org;
Luc Morel;morel@example.org;
cho;cho@example.org;
"""
HAS_PASS = "return Object.keys(sessionStorage).some((name) => name.startsWith('desk '))"
ROWS = "return document.querySelectorAll('.person').length"


def test_pages_people(context: Context) -> None:
    """Without a mail account, a link opens the mail program. A second device adds nobody twice."""
    net = cooperative(context, 1)
    with App(context, net) as app:
        app.sign_in("ana")
        add_people(app, "Ida Brandt\tida@example.org\nLuc\t")
        app.look("people", "6 people · 2 not signed in")
        target = urllib.parse.unquote(app.run("return document.querySelector('.person > a').href"))
        assert re.fullmatch(rf"(?s)mailto:ida@example.org\?.*#/join/.*/{b'Ida Brandt'.hex()}\s+",
                            target)
        app.url = app.url.replace("127.0.0.1", "localhost")
        app.sign_in("ben")
        add_people(app, "BRANDT, Ida\nLuc <luc@example.org>\ndev\nMia")
        app.says("Added: 1", "7 people · 3 not signed in", "ida@example.org", "luc@example.org")
        add_people(app, "ben\tben@example.org")
        open_menu(app, "ben@example.org")
        app.enter("Email", "b@example,org")
        app.press("Save", "form")
        app.says("Enter one email address")
        app.enter("Email", "Ben <b@example.org>")
        app.press("Save", "form")
        app.says("Saved")
        app.go("/people?search=ben")
        app.wait_text("b@example.org", "#people")
        app.go("/people/add")
        app.choose("Whom to invite", "Name;Email\nTy;ty@example,org\nUte;ute@example.org\nLuc;new@example.org")
        app.says("email address in line 2: ty@example,org", "Until now: Luc · luc@example.org")
        app.lacks("address in line 3")
        assert app.run(HAS_PASS)
        app.go("/me")
        app.run("window.confirm = () => true")
        app.press("Sign out")
        app.wait("the pass for the addresses is deleted", lambda: not app.run(HAS_PASS))


def mail_invitations(app: App, mailer: Mailer, server: MailServer) -> None:
    server.refusals = {"luc@example.org": "550 5.1.1 unknown user"}
    app.press("Email 3 invitations")
    app.says("Email queued", "mail service is not running")
    app.lacks("Email sent")
    with mailer.service():
        app.says("Email sent", "Email failed", "550 5.1.1 unknown user")
        app.wait("both other links are mailed", lambda: len(server.messages) == 2)
        open_menu(app, "luc@example.org")
        app.look("people-invited", "Email failed: 1")
        app.enter("Email", "lucas@example.org")
        app.press("Send to this address")
        app.says("Emails queued: 1")
        app.go("/people?search=lucas")
        app.wait_text("Email sent", "#people")
    assert {each.address: each["Content-Language"] for each in server.messages} == {
        "ida@example.org": "de", "morel@example.org": "en", "lucas@example.org": "en"}


def correct_address(app: App, mailer: Mailer, server: MailServer) -> None:
    """The link that reached the wrong address stops working."""
    open_menu(app, "lucas@example.org")
    app.enter("Email", "lukas@example.org")
    app.press("Send to this address")
    app.driver.switch_to.alert.accept()
    app.says("Saved", "3 not signed in", "lukas@example.org")
    with mailer.service():
        app.wait("the new link is mailed", lambda: server.messages[-1].address == "lukas@example.org")
    seeds = [re.findall(r"#/join/(\w+)", each.text)[0] for each in server.messages[-2:]]
    assert [app.net.nodes[0].rpc("member.get", account=Key(bytes.fromhex(seed)).public.hex())["state"]
            for seed in seeds] == ["withdrawn", "invited"]


@pytest.mark.slow
def test_pages_people_mail(context: Context) -> None:
    """On a members-only site: mail, namesakes' slips, a new link and a removed name."""
    club = club_of(context, preset="association", params=["checkpoint.ms=50"],
                   settings=["http.access=members"])
    net = club.net
    with App(context, net) as app, MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        app.sign_in("ana")
        app.go("/people/add")
        app.choose("Whom to invite", LIST)
        app.look("people-add", "3 people will be invited", "Changed: 1")
        app.press("I have checked")
        app.press("Save these changes")
        mail_invitations(app, mailer, server)
        correct_address(app, mailer, server)
        open_menu(app, "morel@example.org")
        app.press("Print code")
        app.wait_text("morel@example.org", ".slip")
        open_menu(app, "morel@example.org")
        app.press("New link")
        app.driver.switch_to.alert.accept()
        app.says("Saved", "3 not signed in", "Email 1 invitation")

        text, = (each.text for each in server.messages if each.address == "ida@example.org")
        run(net, "members", "accept", re.findall(r"http\S+", text)[0], "--as", "k", "--name", "Ida")
        open_menu(app, "Ida")
        app.press("New phone")
        app.look("people-member", "Has left", "Has died", "Wait after approval")
        run(net, "members", "leave", "--as", "k")
        add_people(app, LIST)
        app.says("Added: 0")
        paste_list(app, LIST)
        app.wait("the tab has the list", lambda: "ida@" in app.run("return JSON.stringify(sessionStorage)"))
        assert "people/add" not in app.run("return Object.keys(localStorage).join()")
        app.go(f"/member/{account(net, 'k')}")
        app.look("person", "Resignation of Ida", "Membership ended")
        app.press("Remove name")
        app.press("Remove", "form")
        app.says("Saved", "No name")
        assert "ida@" not in app.run("return JSON.stringify([localStorage, sessionStorage])")
        assert "ida@" not in pathlib.Path(mailer.folder, "people.json").read_text("utf-8")


def test_pages_people_departure(context: Context) -> None:
    """A pending departure is shown and can be withdrawn. The leaver is not called excluded."""
    net = cooperative(context, 1, "members.protection=1")
    for name in "cho", "dev":
        run(net, "members", "exclude", name, "--as", "ana", "--reason", "Resignation: letter")
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/people?search=cho")
        app.wait_text("Membership is ending", "#people")
        app.press("⋯")
        app.says("New phone")
        app.lacks("Has left")
        app.run("window.confirm = () => true")
        app.press("Membership is ending")
        app.says("can stop it")
        app.press("Withdraw this act")
        app.says("Withdrawn")
        open_menu(app, "cho")
        app.says("Has left")
        app.lacks("Membership is ending")
        net.move_on(3 * DAY_S + 60)
        app.wait("dev has left", lambda: net.nodes[0].rpc("member.get", name="dev")["state"] == "excluded")
        app.go("/act/2")
        app.says("Membership ended", "The member has not signed this")
        app.lacks("can stop it")
        app.sign_in("dev")
        app.wait_text("Your membership has ended", "#alarms")


@pytest.mark.slow
def test_pages_people_10000(context: Context) -> None:
    """A large list is read once, and few rows are drawn. With -s, this prints the times."""
    folder = pathlib.Path(context.folder)
    people = folder / "people.csv"
    people.write_text("name\n" + "".join(f"Person {n}\n" for n in range(10_000)), "utf-8")
    net = cooperative(context, 1, "invitation.max_per_epoch=10000")
    run(net, "members", "invite", "--as", "ana", "--url", net.up["nodes"][0]["http"],
        "--from", people, "--file", folder / "links.csv", "--all-new")
    keys = [row["invitation"] for row in run(net, "members", "list", "--limit", 20_000)[4:]]
    roster = pathlib.Path(net.nodes[0].folder, "mail/people.json")
    roster.parent.mkdir()
    roster.write_text(json.dumps({"people": {
        key: {"name": f"Zoë {n * 7919 % 10_000}", "address": f"{'x' * (n % 9)}z@example.org"}
        for n, key in enumerate(keys)}}), "utf-8")
    with App(context, net) as app:
        app.sign_in("ana")
        start = time.monotonic()
        app.go("/people")
        app.find(".person")
        first = time.monotonic()
        app.says("10,004 people", "Zoë 2\n")
        loaded = time.monotonic()
        assert app.run(ROWS) == 50
        app.run("asked.length = 0")
        app.run("document.querySelector('[name=search]').focus()")
        app.choose("Search", "7919 zoe")
        app.wait("one row is left", lambda: app.run(ROWS) == 1)
        print(f"first rows {first - start:.2f} s, sorted {loaded - start:.2f} s, "
              f"search {time.monotonic() - loaded:.2f} s")
        assert not app.run("return asked.includes('member.list')")
