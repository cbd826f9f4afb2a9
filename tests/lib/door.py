"""A club's meeting on day 400, with members who never joined and members who lost their phones."""

import pathlib
import re
from typing import NamedTuple

from lib.app import DAY_S, App
from lib.basics import wait_until
from lib.brevity import check_ballot
from lib.browser import DESKTOP
from lib.context import Context
from lib.mail import MailServer, setup_words
from lib.meeting_pages import RECORDED, add_motion, print_minutes, set_start, stand
from lib.meetings import run_countdown
from lib.network import CommandLine
from lib.pages import add_people, enter_board, invite, join, open_menu, vouch
from lib.setup_site import Site

NO_HALTS = ["halt.min_ms=31536000000"]
FOUNDER, LOST, LATE, MAILED = "Ana Berg", "Lou Stein", "Lea Tan", "Max Imm"


class Items(NamedTuple):
    """The proposal numbers of the agenda."""

    fee: int
    roof: int
    board: int
    amended: int


def found_club(site: Site, chair: App, phone: App) -> None:
    wait_until("the node runs", 60, lambda: site.rpc("node.ready")["ready"])
    join(chair, site.link, FOUNDER)
    links = invite(chair, LOST, LATE)
    join(phone, links[LOST])
    add_people(chair, f"{MAILED}\tmax@example.org")
    enter_board(chair, 1, FOUNDER)
    site.move_on(200 * DAY_S)
    chair.driver.refresh()
    wait_until("a block has the new time", 60, lambda: "expired" in str(site.rpc("member.list")))
    site.move_on(185 * DAY_S)
    chair.driver.refresh()


def give_notice(site: Site, chair: App) -> Items:
    first = len(site.rpc("proposal.list")["proposals"]) + 1
    items = Items(*range(first, first + 4))
    chair.go("/meeting")
    chair.enter("Title", "General meeting")
    add_motion(chair, "Fee", "The fee is 55.")
    add_motion(chair, "Roof", "Slates")
    chair.press("+ Election: Board")
    set_start(chair, 15 * DAY_S)
    chair.press("Preview")
    chair.press("Give notice")
    chair.says("Notice given")
    stand(chair, items.board, FOUNDER)
    return items


def mail_link(site: Site, chair: App, context: Context) -> str:
    """One confirmation repeats the notice with a working link, which is returned."""
    folder = pathlib.Path(context.folder)

    def command(*words: str) -> None:
        CommandLine(context.build).cli("--data-dir", site.folder, *words, expect=0, environment=site.environment)

    with MailServer(folder) as server:
        command(*setup_words(server, folder))
        command("mail", "--once")
        assert "ask a registrar for a link" in server.take()[-1].text
        chair.press("Give links to members without access")
        chair.press("Email a working link to 1 person")
        chair.says("Emails queued: 1")
        chair.lacks("Email a working link")
        command("mail", "--once")
        message, = server.take()
    assert message.address == "max@example.org" and "The fee is 55." in message.text
    link, = set(re.findall(r"http\S+#/join/\S+", message.text))
    return str(link)


def admit_late_member(site: Site, chair: App, phone: App) -> None:
    accounts = len(site.rpc("member.list")["members"])
    open_menu(chair, LATE)
    chair.press("New link")
    chair.find(".person-code svg")
    chair.look("door-link", "Saved")
    phone.wipe()
    join(phone, chair.value("[name=link]"))
    assert len(site.rpc("member.list")["members"]) == accounts


def admit_new_phone(chair: App, phone: App) -> None:
    open_menu(chair, LOST)
    chair.press("New phone")
    chair.says("They can vote as soon as it is approved")
    phone.wipe()
    phone.go(chair.value("[name=link]"))
    phone.says("you can vote immediately", "3 days")
    phone.press("Make a new key")
    phone.find("#request .qr svg")
    vouch(chair, phone.value("[name=link]"))
    phone.look("door-phone", "you can vote now", "30 days")


def cast(app: App, choice: str) -> None:
    app.go("/meeting/1")
    app.press(choice, "#ballot")
    if app.size != DESKTOP:
        check_ballot(app)
    app.press("Cast my vote")
    app.says(RECORDED)


def close(site: Site, chair: App, item: int) -> None:
    site.move_on(120)
    chair.press("Close voting")
    wait_until("the countdown runs", 60, lambda: "closing" in site.rpc("proposal.get", proposal=item))
    run_countdown(site, item)
    chair.go("/meeting/1")
    chair.find(f"#item-{item} .item-result")


def change_agenda(chair: App, items: Items) -> None:
    chair.go("/meeting/1")
    chair.press("Amend or withdraw", f"#item-{items.fee}")
    chair.enter("Text", "The fee is 50.", f"#item-{items.fee}")
    chair.press("Save the amendment", f"#item-{items.fee}")
    chair.wait_text("Replaced by an amended text", f"#item-{items.fee}")
    chair.press("Amend or withdraw", f"#item-{items.roof}")
    chair.press("Withdraw the motion", f"#item-{items.roof}")
    chair.driver.switch_to.alert.accept()
    chair.wait_text("Withdrawn", f"#item-{items.roof}")


def vote_with_new_phone(site: Site, chair: App, phone: App, items: Items) -> None:
    """The member loses a second phone. The third votes in the open secret election, and on a motion."""
    for _ in range(2):
        admit_new_phone(chair, phone)
    phone.wait_text(LOST, "#me")
    cast(phone, FOUNDER)
    phone.lacks("Change my vote")
    cast(chair, FOUNDER)
    close(site, chair, items.board)
    change_agenda(chair, items)
    chair.press("Open voting", f"#item-{items.amended}")
    cast(phone, "For")
    phone.go(f"/receipt/{items.amended}/{site.rpc('member.get', name=LOST)['account']}")
    phone.says("Counted", LOST)
    phone.driver.refresh()
    phone.says("Counted", LOST)
    for doubt in ("Not counted", "Not confirmed"):
        phone.lacks(doubt)
    cast(chair, "For")
    close(site, chair, items.amended)


def hold_meeting(site: Site, chair: App, phone: App, context: Context) -> None:
    items = give_notice(site, chair)
    link = mail_link(site, chair, context)
    site.move_on(15 * DAY_S)
    chair.driver.refresh()
    chair.go("/meeting/1")
    chair.press("Open voting", f"#item-{items.board}")
    phone.wipe()
    join(phone, link)
    cast(phone, FOUNDER)
    admit_late_member(site, chair, phone)
    cast(phone, FOUNDER)
    vote_with_new_phone(site, chair, phone, items)
    rows = {row[0].split()[0] + row[1].split()[0]: row for row in print_minutes(chair)}
    assert set(rows) == {"FeeReplaced", "FeePassed", "RoofWithdrawn", "Election:Elected"}
    assert rows["FeePassed"][2].startswith("For 2")
    assert rows["Election:Elected"][2].startswith(f"{FOUNDER} 4")
