"""Browser tests of the year between two meetings: a changed list, and a second registrar."""

import re

import pytest

from lib.app import DAY_S, App, account, run
from lib.assertions import expect
from lib.club import cooperative as club_of
from lib.context import Context
from lib.inputs import save
from lib.mail import Mailer, MailServer
from lib.next_list import match_people, paste_list, save_list, stored_people, tick_missing
from lib.output import rows_of
from lib.pages import add_people, cooperative, invite, open_menu

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]

FIRST = """Name;Email
Ann Lee;ann@example.org
Bo Ek;old@example.org
Cy Ng;
Di Roy;di@example.org
Gus Gone;gus@example.org
Hal Kept;hal@example.org
"""
SECOND = """Name;Email;Austritt
Ann Berg;berg@example.org;
Bo Ek;bo@example.org;
Cy Ng;cy@example.org;
Di Moss;di@example.org;
Gus Gone;gus@example.org;31.12.2026
Ivy New;ivy@example.org;
Jo Never;jo@example.org;30.6.2026
ana;;
ben;;
"""
STORED = [("Ann Berg", "berg@example.org"), ("Bo Ek", "bo@example.org"), ("Cy Ng", "cy@example.org"),
          ("Di Moss", "di@example.org"), ("Hal Kept", "hal@example.org"), ("Ivy New", "ivy@example.org")]


def preview_second_list(app: App) -> None:
    paste_list(app, SECOND)
    app.says("3 people will be invited", "Line 8 has a date under “Austritt”", "Changed: 3")
    app.press("Leave out the lines with a date")
    match_people(app, "Ann Berg", "Ann Lee")
    app.says("Missing from this list: 4", "Line 5 has the address of Di Roy")
    app.lacks("will be removed")
    tick_missing(app, "Gus Gone", "dev")
    app.choose("Whom to invite", SECOND.replace("Ann Berg;berg", "Anna Borg;borg"))
    app.says("Your decision about “Ann Berg” no longer applies", "2 people will be invited")
    app.choose("Whom to invite", SECOND.replace("ivy@", "ivi@"))
    app.driver.refresh()
    app.says("earlier input has been restored", "4 entries will be changed")
    app.choose("Whom to invite", SECOND)
    app.lacks("no longer applies")
    app.look("next-list", "1 person will be invited", "4 entries will be changed", "2 people will be removed",
             "Until now: Bo Ek · old@example.org", "still see “Ann Lee”", both=True)


def test_next_list(context: Context) -> None:
    """The preview is stored, and working links go only to the current addresses of those who stay."""
    club = club_of(context, preset="association",
                   params=["checkpoint.ms=50", "members.protection=1", f"invitation.expiry_ms={DAY_S * 1000}"])
    net = club.net
    with App(context, net) as app, MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        app.sign_in("ana")
        links = invite(app, FIRST)
        run(net, "members", "accept", links["Ann Lee"], "--as", "ann", "--name", "Ann Lee")
        net.move_on(2 * DAY_S)
        run(net, "members", "name", "cho", "--as", "cho")
        app.driver.refresh()
        app.go("/people/add")
        app.enter("Or open", save(context, b"PK\3\4\0xl/workbook.xml"))
        app.says("Copy the cells")
        preview_second_list(app)
        app.refuses("Save these changes", "Check these lines first")
        save_list(app, "Added: 1. Changed: 4. Removals recorded: 2.")
        expect("the roster", stored_people(net.nodes[0].folder), STORED)
        acts = run(net, "members", "acts")
        expect("the acts", [(act["kind"], act["account"]) for act in acts],
               [("exclude", account(net, "dev")), ("withdraw", None), ("invite", None), ("invite", None)])
        expect("the ground", acts[0]["ground"], "Resignation:")
        app.press("Email working links to 5 people")
        app.says("Emails queued: 5")
        mailer.run("--once")
        expect("the links", sorted(each.address for each in server.take() if "#/join/" in each.text),
               [address for _, address in STORED[1:]])
        app.press("Print or save")
        app.press("Save as spreadsheet")
        expect("the file of links", sorted((row["Name"], row["Email"]) for row in
                                           rows_of(app.download(".csv").read_text("utf-8"))), STORED)
        paste_list(app, "Bo Ek\tother@example.org")
        app.says("old address will stop working")
        app.press("This is another person")
        app.says("1 person will be invited")
        app.lacks("will be changed")
        app.press("Missing from this list")
        app.says("Membership is ending")
        paste_list(app, "dev")
        app.says("dev is on this list, but is being removed")
        app.lacks("Unchanged")
        app.press("Open the act")
        app.says("Withdraw this act")


@pytest.mark.parametrize("protection, is_interrupted", [(0, False), (1, False), (1, True)])
def test_pasted_address_voids_the_link(context: Context, protection: int, is_interrupted: bool) -> None:
    """The founder matches her own line, and a corrected address replaces the link that was mailed."""
    club = club_of(context, preset="association", params=["checkpoint.ms=50", f"members.protection={protection}"])
    listed = "No.;Name;Email\n8;Anabel Gil;\n9;Eva;wrong@example.org\n10;Fay;\n"
    with App(context, club.net) as app, MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        app.sign_in("ana")
        paste_list(app, listed)
        app.look("list-founder", "3 people will be invited", "Which line is you?")
        app.refuses("Add people", "Check these lines first")
        app.choose("Which line is you?", "0")
        save_list(app, "Added: 2. Changed: 1.", "No.: 10")
        app.press("Email 1 invitation")
        app.says("Emails queued: 1")
        mailer.run("--once")
        paste_list(app, listed.replace("wrong@", "eva@"))
        app.says("old address will stop working")
        if is_interrupted:
            app.run("window.bcai.session.client.patienceMs = 0")
            app.lie("tx.submit", "throw new Error('lost')")
            app.press("Save these changes")
            app.says("did not respond in time")
            app.wait("the link is replaced", lambda: len(club.acts()) == 2)
            app.driver.refresh()
            app.says("1 entry will be changed")
        save_list(app, "Added: 0. Changed: 1.", "6 people")
        assert len(club.acts()) == (2 if protection else 3)
        mailer.run("--once")
        links = {each.address: link for each in server.take() for link in re.findall(r"http\S+#/join/\S+", each.text)}
        assert club.refusal("members", "accept", links["wrong@example.org"], "--as", "stranger")
        club.members("accept", links["eva@example.org"], "--as", "eva")


def test_former_registrar_forgets_the_list(context: Context) -> None:
    """The links stay while any key on the device is a registrar's. A link that the mail program got is voided too."""
    net = cooperative(context, 1)
    stored = "return JSON.stringify([localStorage, sessionStorage])"
    with App(context, net) as app:
        app.sign_in("ana")
        add_people(app, "Eva\twrong@example.org")
        app.run("""addEventListener("click", (event) => event.preventDefault(), { once: true });
            document.querySelector("[href^=mailto]").click();""")
        add_people(app, "Eva\teva@example.org")
        expect("the acts", [act["kind"] for act in run(net, "members", "acts")], ["invite", "withdraw", "invite"])
        paste_list(app, "Fay\tfay@example.org")
        app.sign_in("cho")
        assert "eva@" in app.run(stored)
        app.sign_in("ana")
        run(net, "office", "resign", "registrars", "--as", "ana", "--yes")
        app.driver.refresh()
        app.wait("the list is gone", lambda: not re.search("example.org|#/join/", app.run(stored)))


def test_list_with_two_registrars(context: Context) -> None:
    """An outdated preview is not stored, and a withdrawal that awaits approval stops the link's mail."""
    net = cooperative(context, 2, "members.protection=1")
    with App(context, net) as app:
        app.sign_in("ana")
        add_people(app, "Eva\teva@example.org\nFay\tfay@example.org")
        run(net, "members", "approve", 1, "--as", "ben")
        paste_list(app, "Eva\tnew@example.org\nGus\tgus@example.org")
        tick_missing(app, "Fay", "dev")
        run(net, "members", "leave", "--as", "dev")
        app.press("I have checked")
        app.refuses("Save these changes", "The register has changed")
        app.says("1 person will be removed")
        app.press("Store these changes")
        app.press("Invite these people")
        save_list(app, "Added: 0. Removals recorded: 1.", "Withdrawal needs approval")
        expect("the roster", stored_people(net.nodes[0].folder),
               [("Eva", "eva@example.org"), ("Fay", "fay@example.org")])
        expect("the links to send", app.run("return document.querySelectorAll('[href^=mailto]').length"), 1)


def test_failures_of_the_site(context: Context) -> None:
    """Unsaved names are no success, and delayed mail shows no operator's error. A members-only
    site deletes the list of a registrar who has left."""
    club = club_of(context, preset="association", params=["checkpoint.ms=50"], settings=["http.access=members"])
    with MailServer(club.folder) as stopped:
        mailer = Mailer(club, stopped)
    roster = mailer.folder / "people.json"
    roster.write_text("corrupt")
    with App(context, club.net) as app:
        app.allow("/people - .* 500")
        app.sign_in("ana")
        add_people(app, "Eva\teva@example.org")
        app.wait_text("has not saved the names", ".notice.warn")
        roster.unlink()
        app.go("/people/add")
        app.says("earlier input has been restored")
        save_list(app, "Added: 0. Changed: 1.")
        app.press("Email 1 invitation")
        app.says("Emails queued: 1")
        mailer.run("--once", expect=None)
        app.says("has not accepted it yet")
        app.lacks("connect")
        club.members("leave", "--as", "ana", "--yes")
        app.driver.refresh()
        app.wait("the list is gone", lambda: "eva@" not in app.run("return JSON.stringify([localStorage, sessionStorage])"))


def test_second_registrar(context: Context) -> None:
    """Each way to the proposal keeps the present registrars and their threshold."""
    net = cooperative(context, 2)
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/propose")
        app.press("More options")
        app.press("Also offer")
        app.press("+ Registrars")
        app.wait_text("ben", "gov-picker")
        expect("the threshold", app.value("[name=threshold]"), "2")
        app.go("/offices")
        app.press("Add a registrar")
        app.wait_text("ana", "gov-picker")
        open_menu(app, "cho")
        app.press("Propose as registrar")
        app.look("second-registrar", "Keep everybody who should stay")
        app.press("Preview")
        app.says("Add cho as a registrar")
        app.press("Submit for a vote")
        app.says("Your proposal is submitted")
        action, = net.nodes[0].rpc("proposal.get", proposal=1)["actions"]
        expect("the action", (action["members"], action["threshold"]),
               (sorted(account(net, name) for name in ("ana", "ben", "cho")), 2))


def test_holders_are_prefilled(context: Context) -> None:
    """A proposal about the council, and a meeting's motion about the registrars, begin with the present holders."""
    net = cooperative(context, 2, council="threshold=2 delayed=1 cho,dev")
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/propose")
        app.press("More options")
        app.press("+ Council")
        app.wait_text("dev", "gov-picker")
        expect("the thresholds", [app.value(f"[name={name}]") for name in ("threshold", "threshold_delayed")], ["2", "1"])
        app.go("/meeting")
        app.press("+ Motion")
        app.press("More settings")
        app.press("+ Registrars")
        app.wait_text("ben", "gov-action-editor gov-picker")


def test_expired_links_without_mail(context: Context) -> None:
    net = cooperative(context, 1, "members.protection=1", f"invitation.expiry_ms={DAY_S * 1000}")
    with App(context, net) as app:
        app.sign_in("ana")
        expired = invite(app, "Eva", "Fay")
        net.move_on(2 * DAY_S)
        run(net, "members", "name", "cho", "--as", "cho")
        app.driver.refresh()
        app.press("Renew 2 expired links")
        app.says("Saved")
        app.lacks("expired link")
        app.press("Print or save")
        app.press("Save as spreadsheet")
        links = {row["Name"]: row["invitation_link"] for row in rows_of(app.download(".csv").read_text("utf-8"))}
        assert links.keys() == expired.keys() and not set(links.values()) & set(expired.values())
        run(net, "members", "accept", links["Eva"], "--as", "eva", "--name", "Eva")
