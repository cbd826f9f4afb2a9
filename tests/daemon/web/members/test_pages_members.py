"""Browser tests of the web app in networks with one vote per member. The member
uses a phone and the registrars use a desktop."""

import json
import urllib.request

import pytest

from lib.app import DAY_S, HOSTILE, REVERSING, App, account, open_vote, run
from lib.assertions import expect
from lib.browser import DESKTOP
from lib.desk import print_invitations, record_a_death
from lib.pages import NAME, PASSPHRASE, cooperative, invite, open_menu, save_key_file, vouch

# A browser is much slower on a busy machine. Each wait also has its own
# timeout.
pytestmark = pytest.mark.timeout(900)
ARROW_DOWN = "\ue015"


def invite_with_a_lost_answer(desk):
    """The act is finalised but the response is lost. A second attempt that is
    refused must not discard the invitation links."""
    desk.go("/people/add")
    desk.enter("Whom to invite", "Yann")
    desk.press("I have checked")
    patience = "window.bcai.session.client.patienceMs = args[0]"
    desk.run(patience, 0)
    desk.lie("tx.submit", "throw new Error('lost')")
    desk.press("Add people")
    desk.says("The server did not respond in time")
    desk.lie()
    desk.run(patience, 30000)
    desk.press("Options")
    desk.choose("Valid until", "2999-01-01")
    desk.press("Add people")
    desk.says("do not allow this date")
    desk.choose("Valid until", "")
    open_menu(desk, "Yann")
    assert "#/join/" in desk.value("[name=link]")
    desk.go("/people/add")
    desk.press("Save these changes")
    desk.says("Added: 0. Changed: 1.")


def join(phone, link):
    phone.go(link[:link.index("#") + 127])
    phone.says("This link is incomplete")
    phone.open(link)
    phone.look("join", "ana invites you")
    expect("address", phone.driver.current_url, link)
    phone.run("IDBObjectStore.prototype.put = () => { throw new Error('full'); }")
    phone.press("Join")
    phone.says("cannot store a key, so nothing was sent")
    expect("sent", phone.run("return asked.includes('tx.submit')"), False)
    phone.driver.refresh()
    phone.enter("Your name", "BEN")
    phone.press("Join")
    phone.says("Another member has that name")
    phone.enter("Your name", NAME)
    phone.keys("\n")
    phone.look("welcome", "You are a member now")
    phone.press("Other ways")
    return save_key_file(phone)


def vote_by_keyboard(phone, net):
    open_vote(net, "ana", "Solar panels for the warehouse", "--description",
              "The roof is due for repair. Panels would pay for it in nine years.")
    open_vote(net, "ana", "Open on Saturdays")
    phone.says("2 proposals need your vote")
    phone.tab_to("#proposal-1 a")
    phone.keys("\n")
    phone.look("ballot", "Ballots are public")
    phone.lacks("token")
    phone.tab_to("[type=radio]")
    phone.keys(ARROW_DOWN)
    phone.tab_to("[name=vote] button")
    phone.keys("\n")
    phone.wait_text("Your vote is recorded", ":focus")
    phone.look("counted", "Next item", "Against")
    phone.press("Change my vote")
    phone.press("Add a reason")
    phone.enter("Reason", REVERSING)
    phone.vote("For")
    phone.says("Your vote is recorded")
    phone.details("One member, one vote", "For 1 vote", "Against 0 votes")


def keep_the_receipt(phone):
    phone.go("/ballots")
    phone.look("ballots", HOSTILE)
    phone.press("Receipt")
    phone.look("receipt", "Counted", NAME, HOSTILE)
    phone.press("Save as JSON")
    data = phone.download(".json")
    phone.press("Save the receipt")
    phone.open(phone.download(".html").as_uri())
    phone.wait_text("Solar panels")
    forged = data.with_name("forged.json")
    forged.write_text(json.dumps({**json.loads(data.read_text()), "tx": "ab" * 32}))
    phone.go("/receipt")
    for path, words in ((data, "Counted"), (forged, "is not a valid receipt")):
        phone.enter("Receipt file", path)
        phone.press("Check a receipt")
        phone.says(words)
    phone.lacks("Counted")


def prepare(phone):
    phone.press("Me", "nav")
    phone.press("Reminders")
    phone.look("calendar", "disappears once you have voted")
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with direct.open(phone.value("[name=link]")) as answer:
        feed = answer.read().decode()
    expect("deadlines", ("Saturdays" in feed, "Solar" in feed), (True, False))
    phone.go("/guardians")
    for name in ("cho", "dev"):
        phone.pick("Choose up to", name)
    phone.press("Save")
    phone.look("guardians", "Saved", "3 days to stop the replacement")


def lose_the_key(phone, desk, net):
    # A different origin has separate storage, like a second phone.
    old, new = phone.url, phone.url.replace("127.0.0.1", "localhost")
    phone.url = new
    phone.go("/lost")
    phone.pick("Who are you", NAME)
    phone.press("Make a new key")
    phone.look("lost", "Nobody has approved it yet", "cho")
    link, code = phone.value("[name=link]"), phone.text("#key-code")

    phone.url = old
    phone.go("/")
    desk.go(link)
    desk.press("Approve")
    desk.look("recover", code, "Speak with the member first")
    vouch(desk, link)
    phone.look("alarm", "Your key is about to be replaced")
    phone.press("That was not me")
    phone.says("Your key remains valid")

    phone.url = new
    phone.go("/lost")
    phone.says("Stopped by objection")
    desk.sign_in("cho")
    vouch(desk, link, "Insist on the new key")
    desk.sign_in("dev")
    desk.lie("register.act", "answer.new_key = answer.old_key")
    desk.go("/act/3")
    desk.press("I have spoken")
    desk.refuses("Approve")
    desk.lie("register.act", "delete answer.contested")
    desk.go("/act/3")
    desk.press("I have spoken")
    desk.refuses("Approve")
    vouch(desk, link, "Insist on the new key")
    phone.says("Approved, waiting", "Your request is approved")
    phone.lacks("Send the link")
    net.move_on(14 * DAY_S + 1)
    phone.says("You have access to your account again")
    phone.go(f"/proposal/{open_vote(net, 'ana', 'A cargo bike')}")
    phone.vote("For")
    phone.says("Your vote is recorded")
    phone.go("/ballots")
    phone.press("Receipt", ".lines > :last-child")
    phone.says("Counted", "Solar panels")

    phone.url = old
    phone.go("/")
    phone.press("See the act, or appeal")
    phone.press("New key for")
    phone.press("Start an appeal")
    phone.press("Submit for a vote")
    phone.says(f"this is overturned: New key for {NAME}")


@pytest.mark.slow
def test_pages_journey(context):
    """A member accepts an invitation, votes, changes the vote, saves a receipt,
    stops a key replacement and recovers the account, all in the browser."""
    net = cooperative(context, 1)
    with App(context, net) as phone, App(context, net, DESKTOP) as desk:
        desk.sign_in("ana")
        link = invite(desk, "Zoë")["Zoë"]
        key_file = join(phone, link)
        desk.go(link)
        desk.says("This invitation has been used")
        vote_by_keyboard(phone, net)
        keep_the_receipt(phone)
        prepare(phone)
        secret = key_file.with_name("passphrase")
        secret.write_text(PASSPHRASE, "utf-8")
        secret.chmod(0o600)
        key_file.chmod(0o600)
        run(net, "--keys", key_file.parent, "vote", 2, "for", "--as", key_file.stem,
            "--passphrase-file", secret)
        if context.soak:
            desk.sign_in(NAME, key_file, PASSPHRASE)
            desk.sign_in("ana")
        lose_the_key(phone, desk, net)


def exclude_and_appeal(desk, net):
    open_menu(desk, "Zoë")
    desk.press("Exclude")
    desk.enter("Reference", REVERSING)
    desk.press("End the membership")
    desk.look("act", f"Exclusion of {HOSTILE}", "1 of 2 approvals")
    exclusion = desk.driver.current_url
    desk.sign_in("ben")
    desk.go(exclusion)
    desk.press("Approve")
    desk.says("Approved, waiting")
    desk.go("/register")
    desk.look("register", "Withdrawn", "2 invitations")
    desk.go("/me/switch")
    desk.look("key", HOSTILE)
    desk.press(HOSTILE, "#keys")
    desk.says("Your exclusion has been requested")
    desk.press("See the act, or appeal")
    desk.press("Start an appeal")
    desk.press("Submit for a vote")
    desk.look("appeal", "this is overturned", "You joined too recently")
    expect("title", desk.text("h1"), "Overturn act 4 of the register")
    net.vote(["1", "for"], ["cho", "dev"])
    net.end_vote(1)
    desk.says("Carried out")
    desk.wait("the alarm is gone", lambda: "Your exclusion has been requested"
              not in desk.text("main"))


@pytest.mark.slow
def test_pages_registrars(context):
    """Over HTTPS, two registrars invite and exclude a member who then appeals,
    changes her name and leaves, and names and reasons are never rendered as
    markup. A death is recorded, and a scanner reads the printed invitations."""
    net = cooperative(context, 2, tls=True)
    with App(context, net, DESKTOP) as desk:
        desk.sign_in("ana")
        link = invite(desk, "Zoë", HOSTILE)["Zoë"]
        expect("scheme", link.split(":")[0], "https")
        desk.look("invitations", "Needs approval")
        desk.go(link)
        desk.says("It may still be waiting for approval")
        desk.sign_in("ben")
        desk.go("/registrar")
        desk.look("registrar", "Waiting for your approval")
        desk.lie("register.act", "answer.invitations.pop(); answer.count = 1")
        desk.press("2 invitations")
        desk.refuses("Approve")
        desk.go("/act/1")
        desk.press("Approve")
        desk.says("Saved")
        open_menu(desk, "Zoë")
        desk.press("New link")
        desk.driver.switch_to.alert.accept()
        desk.says("Withdrawal needs approval", "add that person again")
        desk.go("/act/2")
        desk.press("Withdraw this act")
        desk.says("Withdrawn")
        desk.go(link)
        desk.enter("Your name", HOSTILE)
        desk.press("Your personal data")
        desk.look("privacy", "can never be removed")
        desk.press("Join")
        desk.says("You are a member now")
        desk.go("/members")
        desk.look("members", "1 not signed in")
        desk.press(HOSTILE)
        desk.look("member", "Joined")
        desk.sign_in("ana")
        invite_with_a_lost_answer(desk)
        exclude_and_appeal(desk, net)
        desk.go("/me/name")
        desk.enter("Your name", "ليلى")
        desk.press("Save")
        desk.look("account", "Saved")
        desk.press("End my membership")
        member = net.nodes[0].rpc("member.get", name="ليلى")
        desk.press("Remove my name")
        desk.press("End my membership", "form")
        desk.driver.switch_to.alert.accept()
        desk.wait("she has left", lambda: "End my" not in desk.text("main"))
        member = net.nodes[0].rpc("member.get", account=member["account"])
        expect("member", (member["state"], member["name"], member["invited_by"]),
               ("left", None, account(net, "ana")))
        desk.sign_in("ana")
        record_a_death(desk, net)
        print_invitations(desk)
        run(net, "members", "leave", "--as", "cho")
        desk.sign_in("cho")
        desk.go("/me/name")
        desk.press("Remove my name")
        desk.says("Saved")
        expect("name", net.nodes[0].rpc("member.get", account=account(net, "cho"))["name"], None)
