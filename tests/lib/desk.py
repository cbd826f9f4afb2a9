"""Steps of the browser tests for the secretary's work: printed invitations, departures
and reminders."""

import base64
import csv
import pathlib
import subprocess

from lib.app import HOSTILE, App, run
from lib.assertions import expect
from lib.browser import find_program
from lib.network import Network
from lib.pages import add_people, open_menu

LIST = f"""Name\tEmail\tLanguage
Ida Brandt\tida@example.org\tDeutsch
Luc Morel\tluc@example.org\tfr-CA
=2+3\tsum@example.org\tKlingon
{HOSTILE.replace('"', "")}\tx@example.org\t
"""


def saved_rows(app: App) -> list[dict[str, str]]:
    app.press("Save as spreadsheet")
    return list(csv.DictReader(app.download(".csv").read_text("utf-8-sig").splitlines()))


def invite_list(desk: App) -> list[str]:
    add_people(desk, LIST)
    desk.press("Print or save")
    return [row["invitation_link"] for row in saved_rows(desk)]


def print_pages(app: App) -> list[str]:
    """Print the page on A4, and return the text of each sheet."""
    pdf = pathlib.Path(app.context.build, "screenshots", "slips.pdf")
    printed = app.devtools("Page.printToPDF", paperWidth=8.27, paperHeight=11.69)
    pdf.write_bytes(base64.b64decode(printed["data"]))
    text = subprocess.check_output([find_program("pdftotext"), pdf, "-"], encoding="utf-8")
    return text.split("\f")[:-1]


def scan_pages(app: App) -> list[str]:
    """Decode the QR codes of the last printout, in black and white at 200 dpi."""
    pdf = pathlib.Path(app.context.build, "screenshots", "slips.pdf")
    folder = pathlib.Path(app.folder)
    subprocess.run([find_program("pdftoppm"), "-r", "200", "-mono", pdf, folder / "sheet"],
                   check=True)
    return subprocess.check_output(
        [find_program("zbarimg"), "--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable",
         *folder.glob("sheet-*")], text=True).split()


def print_invitations(desk: App) -> None:
    desk.go("/people")
    desk.press("Print or save")
    desk.press("Delete links here")
    desk.driver.switch_to.alert.accept()
    links = invite_list(desk)
    desk.press("Print invitations")
    desk.look("slips", "on this device: 4", "Scannen Sie", "Scannez le code", "Scan the code",
              "is used: Klingon", "once enough registrars have approved", both=True)
    desk.choose("Language", "es")
    desk.says("Escanee el código", "Scannen Sie")
    desk.lacks("Scan the code")
    assert len(print_pages(desk)) < len(links)
    expect("codes", sorted(scan_pages(desk)), sorted(links))
    desk.choose("Paper", "sheets")
    sheets = print_pages(desk)
    expect("sheets", [sheet.count("#/join/") for sheet in sheets], [1] * len(links))
    assert "Ida Brandt" in sheets[0] and "Scannen Sie" in sheets[0], sheets
    assert "Registrar" not in sheets[0] and "Unused" not in sheets[0], sheets
    open_menu(desk, "Ida")
    desk.press("Needs approval")
    desk.press("Withdraw this act")
    desk.says("Withdrawn")
    desk.go(desk.driver.current_url.replace("/act/", "/slips/"))
    desk.says("on this device: 0")


def record_a_death(desk: App, net: Network) -> None:
    """The record is an exclusion, so one registrar cannot skip an approval or the appeal."""
    open_menu(desk, "dev")
    desk.press("Exclude")
    desk.enter("Reference", "Resignation: demanded on 3 May")
    desk.refuses("End the membership", "would be shown as a resignation")
    desk.press("Exclude")
    desk.press("Has died")
    desk.enter("Reference", "x" * 201)
    desk.refuses("End the membership", "1 character too long")
    desk.enter("Reference", "notice of 3 May")
    desk.press("End the membership")
    desk.look("act-death", "Death of dev, reported", "1 of 2 approvals", "counts as an exclusion")
    act = net.nodes[0].rpc("register.act", act=int(desk.driver.current_url.split("/")[-1]))
    expect("act", [act[field] for field in ("kind", "ground", "state", "member_may_appeal")],
           ["exclude", "Death: notice of 3 May", "open", True])


def list_absentees(app: App, net: Network, items: list[int]) -> None:
    """ben is cho's delegate, and the invitations of `invite_list` count in the votes."""
    run(net, "vote", items[0], "for", "--as", "ben")
    run(net, "vote", items[1], "for", "--as", "ana")
    app.go("/registrar")
    app.press("Members who have not voted")
    app.look("reminders", "8 people", "ida@example.org", both=True)
    rows = saved_rows(app)
    for number in items:
        (column,) = (title for title in rows[0] if title.startswith(f"No. {number}:"))
        expect(column, sorted(row["Public key"] for row in rows if row[column]),
               sorted(row["account"] for row in
                      run(net, "members", "list", "--not-voted", number)))
    addresses = {row["Name"]: row["Email (invitation list)"] for row in rows}
    expect("addresses", (addresses["'=2+3"], addresses["cho"]), ("sum@example.org", ""))
    app.go(f"/voters/{items[0]}")
    app.press("Members who have not voted")
    app.says("6 people")
    names = app.text("#absentees").split("\n")
    assert "ana" in names and "ben" not in names and "cho" not in names, names
