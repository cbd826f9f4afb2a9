"""Browser test of registrars' lists, from the preview to the list of members."""

import json
import pathlib
from typing import Any

import pytest

from lib.app import DAY_S, HOSTILE, REVERSING, App, run
from lib.assertions import expect
from lib.inputs import save
from lib.output import rows_of
from lib.pages import add_people, cooperative, invite
from lib.people_cases import CASES, KEY

pytestmark = pytest.mark.timeout(900)

READ = """const { readInvitees, readLayout } = await import("/lib/people.js");
const { contactOf } = await import("/people/contact.js");
const brief = (notes) => notes.map(({ phrase, line }) => `${phrase.slice(5)}:${line}`)
    .sort().join(" ");
try {
    const { columns, people, skipped, doubts } = readInvitees(readLayout(args[0]));
    const contacts = people.map(({ label, cells }) =>
        contactOf({ label, cells: new Map(columns.map((title, i) => [title, cells[i] ?? ""])) }));
    return [contacts.map(({ name }) => name), brief([...skipped, ...doubts]),
        contacts.map(({ address }) => address.replace("@example.org", "") || "-").join(" ")];
} catch (error) {
    return [null, brief([error.note]), null];
}"""
NAMES = ["Éva Kovács", "Zed", "Mara Lind", "Tom", "Ann", "Søren", "Bo"]
TABLE = "Name\tE-Mail\tStatus\n" + "".join(
    f"{name}\tm{i}@example.org\t\n" for i, name in enumerate(NAMES))


def names_in(app: App, css: str) -> list[str]:
    texts = app.run("return [...document.querySelectorAll(args[0])]"
                    ".map((each) => each.textContent)", css)
    return [text.split(" · ")[0] for text in texts]


def preview_and_invite(app: App) -> None:
    app.go("/people/add")
    app.choose("Whom to invite", TABLE + "mara lind\tM2@example.org\t")
    app.refuses("Add people", "Correct the list")
    app.says("Line 9 is a duplicate of line 4")
    former = "".join(f"Former {n}\t\tleft\n" for n in range(23))
    app.enter("Or open", save(app.context, TABLE + former))
    app.says("Line 28 is left out")
    app.says("This also applies to 3 more lines")
    app.enter("Or open", save(app.context, TABLE.encode("cp1252")))
    app.says("CSV UTF-8")
    text = f"{TABLE}Gus\t\tResigned\n{HOSTILE}\t\t{REVERSING}\n"
    app.enter("Or open", save(app.context, text.encode("utf-16")))
    app.says("8 people will be invited")
    app.driver.refresh()
    app.look("invite-preview", "8 people will be invited", "Line 9 is left out", both=True)
    expect("the preview", names_in(app, "#list-new li"), [*NAMES, HOSTILE])
    app.refuses("Add people", "Check these lines first")
    app.press("I have checked")
    app.press("Add people")
    app.says("Added: 8", *NAMES)
    app.press("Print or save")


def save_files(app: App) -> tuple[list[str], str]:
    """Return the links and the review file. The command line reads both files."""
    files = []
    for button in "Save as spreadsheet", "Save review file":
        app.press(button)
        path = app.download(".csv")
        files.append(path.read_text("utf-8"))
        expect(button, [row["Name"] for row in rows_of(files[-1])], [*NAMES, f"'{HOSTILE}"])
        rows = run(app.net, "members", "acts", 1, "--invitations", path)["invitations"]
        expect(button, {row["list_Name"] for row in rows}, {*NAMES, HOSTILE})
    links = [row["invitation_link"] for row in rows_of(files[0])]
    expect("secrets", [link for link in links if link.split("/")[-3] in files[1]], [])
    app.go("/people/add")
    app.choose("Whom to invite", files[0])
    app.says("contains a secret invitation link")
    app.choose("Whom to invite", "soren\nCHO")
    app.says("0 people will be invited", "Changed: 2")
    app.choose("Whom to invite", TABLE)
    app.says("0 people will be invited", "Unchanged: 7")
    return links, files[1]


def review_and_approve(app: App, review: str) -> None:
    app.go("/act/1")
    app.says("Mara Lind")
    altered = review.replace(rows_of(review)[1]["invitation_key"], KEY)
    app.enter("Review file", save(app.context, altered))
    app.says("names nobody for 1 invitation", "1 person in the file is not invited")
    app.enter("Review file", save(app.context, review))
    app.look("invite-review", "names a person for every invitation")
    expect("the review", names_in(app, "#invitations li"), [*NAMES, HOSTILE])
    app.press("Approve")
    app.says("Saved")


def find_members(app: App) -> None:
    app.go("/members")
    app.look("members-sorted", "12 people · 5 not signed in")
    expect("the people", names_in(app, ".person strong"),
           [HOSTILE, "ana", "Ann", "Änne", "ben", "Bo", "cho", "dev", "eva kovacs", "Éva Kovács",
            "Søren", "Tom"])
    app.run("document.querySelector('[name=search]').focus()")
    app.enter("Search", "kovacs")
    app.wait("two are left", lambda: names_in(app, ".person strong") == ["eva kovacs", NAMES[0]])
    app.go("/power")
    app.enter("Delegate", "eva")
    app.says("Éva Kovács", "almost the same")


@pytest.mark.slow
def test_pages_list_columns(context: Any) -> None:
    """The preview shows what is stored, and the registrar can correct every guess."""
    net = cooperative(context, 1)
    with App(context, net) as app:
        app.sign_in("ana")
        for case in CASES:
            names, messages, mails = app.run(READ, case.text)
            expect(case.text, (names, messages, case.mails and mails),
                   (case.names, case.messages, case.mails))
        app.go("/people/add")
        app.choose("Whom to invite", "Zed,none\nAnn,ann lee@example.org\nBo,bo@example.org")
        app.says("2 people will be invited", "address in line 2: ann lee@example.org")
        app.press("The list begins with a header")
        app.says("3 people will be invited")
        app.choose("Whom to invite", "Town,Forename,Family,Email,Private,Language\n"
                   "Ulm,Ida,Lee,office@example.org,ida@example.org,de\n"
                   "Bonn,Luc,Ek,,luc@example.org,\n")
        app.look("invite-columns", "Ulm Ida · office@example.org", "Line 3 gets no email address")
        app.refuses("Add people", "Check these lines first")
        for label, column in (("First name", 1), ("Last name", 2), ("Email", 4)):
            app.choose(label, str(column))
        app.says("Ida Lee · ida@example.org · Deutsch", "stay on this device: Town, Email")
        app.driver.refresh()
        app.says("Ida Lee · ida@example.org · Deutsch")
        app.press("I have checked")
        app.press("Add people")
        app.says("Added: 2")
        roster = json.loads(pathlib.Path(net.nodes[0].folder, "mail/people.json").read_bytes())
        people = [("Ida Lee", "ida@example.org"), ("Luc Ek", "luc@example.org")]
        expect("the roster", sorted((row["name"], row["address"])
                                    for row in roster["people"].values()), people)
        app.press("Print or save")
        app.press("Save as spreadsheet")
        expect("the file", [(f"{row['First name']} {row['Last name']}", row["Email"])
                            for row in rows_of(app.download(".csv").read_text("utf-8"))], people)
        add_people(app, 'Ida Lee <ida@example.org>, "Ng, Cy" <cy@example.org>')
        app.says("Added: 1", "Ng, Cy", "cy@example.org")


@pytest.mark.slow
def test_pages_lists(context: Any) -> None:
    net = cooperative(context, 2)
    with App(context, net) as app:
        app.sign_in("ana")
        preview_and_invite(app)
        links, review = save_files(app)
        app.sign_in("ben")
        review_and_approve(app, review)
        app.go(links[0])
        expect("the suggested name", app.value("[name=name]"), NAMES[0])
        for i, name in enumerate([NAMES[0], "eva kovacs", "Änne"]):
            run(net, "members", "accept", links[i], "--name", name, "--as", f"k{i}")
        find_members(app)


@pytest.mark.slow
def test_pages_list_again(context: Any) -> None:
    """Pasting a list again adds new people, but nobody twice, and renews no link."""
    net = cooperative(context, 1, "members.protection=1", f"invitation.expiry_ms={DAY_S * 1000}")
    with App(context, net) as app:
        app.sign_in("ana")
        links = invite(app, "Eva", "Fay")
        run(net, "members", "accept", links["Eva"], "--as", "eva")
        net.move_on(2 * DAY_S)
        run(net, "proposal", "submit", "--title", "A roof", "--as", "ana")
        app.go("/members?state=expired")
        app.driver.refresh()
        app.says("Fay")
        app.says("1 expired link")
        again = invite(app, "Eva", "Fay", "Gus")
        expect("the new links", [name for name in again if again[name] != links.get(name)],
               ["Gus"])
        expect("the states", sorted(row["state"] for row in run(net, "members", "list")
                                    if row["invitation"]),
               ["expired", "invited", "member"])
        number = run(net, "proposal", "submit", "--title", "A door", "--as", "ana")["proposal"]
        net.wait_state(number, "voting")
        app.go(f"/details/{number}")
        app.says("This device has checked these figures")
