"""Tests of the Atom feed and of the browser notifications that the app derives
from it."""

import time
from xml.etree import ElementTree

import pytest

from lib.app import DAY_S, HOSTILE, PARAMS, App, account, open_vote, run
from lib.assertions import expect
from lib.clock import Clock
from lib.listener import Listener
from lib.network import wait_until
from lib.pages import cooperative

pytestmark = pytest.mark.timeout(900)
ATOM = {"": "http://www.w3.org/2005/Atom"}
REPLACING = "Your key is about to be replaced"
# Replaces the app's three-minute timer with `poll()`, which the test calls.
# Notifications are still displayed; `shown` records each of them, including one
# that replaces a notification with the same tag.
WATCHER = """window.shown = [];
const every = setInterval, { showNotification } = ServiceWorkerRegistration.prototype;
window.setInterval = (work, ms) => ms === 180000 ? window.poll = work : every(work, ms);
ServiceWorkerRegistration.prototype.showNotification = async function (title, options) {
    await showNotification.call(this, title, options);
    shown.push([title, options.data.split("#")[1]]);
};"""


def entries(web, query="", field="title"):
    feed = ElementTree.fromstring(web.get(f"/api/feed.atom?{query}").body)
    return [each.text or each.get("href") for each in feed.findall(f"entry/{field}", ATOM)]


def ask_for_key(net, member):
    request = run(net, "members", "recover", member, "--new-key", "new")["request"]
    run(net, "members", "recover", request, "--as", "ana")
    return request


@pytest.mark.both_protocols
def test_news_feed(context):
    """The feed reports votes, a delegate's ballots and a key replacement, and
    escapes titles."""
    net = cooperative(context, 2)
    web, mine = Listener(net.nodes[0]), "account=" + account(net, "dev")
    expect("at first", entries(web, mine), [])
    run(net, "delegate", "set", "cho", "--as", "dev")
    title = HOSTILE + "&amp;]]> x"
    open_vote(net, "ana", title.replace(" x", "\uffffx"))
    open_vote(net, "ana", "Roof")
    opened = ["Voting is open: Roof", f"Voting is open: {title}"]
    expect("opened", entries(web, mine), opened)
    expect("its link", entries(web, field="link")[0], f"{web.url}/#/proposal/2")
    end_s = int(net.wait_state(2, "voting")["voting_end_ms"]) // 1000
    expect("its end", entries(web, field="content")[0],
           time.strftime("Voting ends: %Y-%m-%d %H:%M UTC", time.gmtime(end_s)))
    expect("languages", [entries(web, f"lang={tag}")[0] for tag in ("de-AT", "es", "fr")],
           ["Abstimmung eröffnet: Roof", "Votación abierta: Roof", "Vote ouvert : Roof"])
    expect("ids", entries(web, f"{mine}&lang=fr", "id"), entries(web, "", "id"))
    first = web.get("/api/feed.atom")
    expect("its type", first.headers.get_content_type(), "application/atom+xml")
    expect("refusals", [web.get(f"/api/feed.atom?{query}").status for query in (
        "lang=xx", "account=%3C", "account=" + "1" * 64)], [400, 400, 404])

    for choice, words in (("abstain", "abstained"), ("against", "voted against"),
                          ("for", "voted in favour")):
        run(net, "vote", 2, choice, "--as", "cho")
        expect(choice, entries(web, mine), [f"Your delegate {words}: Roof", *opened])
    net.vote(["2", "for"], ["ana", "dev"])
    net.move_on(DAY_S // 2)
    expect("ending", entries(web, mine),
           [f"Voting ends soon and you have not voted: {title}", *opened])
    expect("nothing new for others",
           web.get("/api/feed.atom", {"If-None-Match": first.headers["ETag"]}).status, 304)
    net.end_vote(2)
    decided = {"Passed: Roof", f"Rejected: {title}"}
    wait_until("the feed has both results", 10, lambda: set(entries(web, mine)) == decided, 0.5)

    request = ask_for_key(net, "dev")
    expect("requested", entries(web, mine)[0], REPLACING)
    expect("another's feed", set(entries(web, "account=" + account(net, "cho"))), decided)
    run(net, "members", "recover", request, "--as", "ben")
    expect("approved", entries(web, mine, "id")[0].split(":")[3:], ["act", "1", "key-approved"])
    net.move_on(3 * DAY_S + 1)
    wait_until("the old key's feed reports the replacement", 60,
               lambda: entries(web, mine)[0] == "Your account has a new key", 0.5)


@pytest.mark.both_protocols
def test_news_bounds(context):
    """The feed and the calendar list all open votes, even across several pages,
    and the feed keeps the last 50 results."""
    net = context.network(validators=1, clock=Clock(context), params=[
        *(each for each in PARAMS if "max_open" not in each), "proposal.max_open=64",
        "proposal.max_per_epoch=64"],
        preset="members", voters=[("ana", 1, 0), ("ben", 1, 0)], registrars="threshold=1 ana")
    web = Listener(net.nodes[0])
    for number in range(1, 103):
        net.propose(("ana", "ben")[number % 2], title=f"Item {number}")
    net.wait_state(102, "voting")
    net.move_on(DAY_S // 2)
    expect("open and ending", len(set(entries(web, "account=" + account(net, "ana"), "id"))), 204)
    expect("deadlines", web.get("/api/calendar.ics").body.count(b"BEGIN:VEVENT"), 102)
    net.end_vote(102)
    results = {f"Rejected: Item {n}" for n in range(53, 103)}
    wait_until("the feed has the last 50 results", 60, lambda: set(entries(web)) == results, 0.5)


@pytest.mark.slow
def test_news_in_the_browser(context):
    """Browser notifications appear only when enabled, once per update, and also
    in a hidden tab."""
    net = cooperative(context, 1)
    open_vote(net, "ana", "Old news")
    with App(context, net, full=True) as phone:
        def told():
            return phone.run("await Promise.all([poll(), poll()]); return shown.splice(0)")

        def turn_on(permission):
            phone.devtools("Browser.setPermission", origin=phone.url, setting=permission,
                           permission={"name": "notifications"})
            phone.press("Turn on notifications")

        phone.before_pages(WATCHER)
        phone.sign_in("dev")
        phone.go("/calendar")
        expect("the address", phone.value("#feed [name=link]"),
               f"{phone.url}/api/feed.atom?account={account(net, 'dev')}&lang=en")
        turn_on("denied")
        phone.says("did not allow")
        turn_on("granted")
        phone.look("notifications", "Notifications are on", "as long as this app is open")
        open_vote(net, "ana", HOSTILE)
        phone.wait("the event causes a notification", lambda: phone.run("return shown.length"))
        expect("opened", told(), [[f"Voting is open: {HOSTILE}", "/proposal/2"]])

        phone.driver.refresh()
        phone.says("Turn off")
        phone.run("""Object.defineProperty(document, "hidden", { value: true });
            document.dispatchEvent(new Event("visibilitychange"));
            const working = fetch;
            window.fetch = async () => new Response("<p>Bad gateway</p>");
            await poll();
            window.fetch = working;""")
        expect("after a reload and an outage", told(), [])
        for number in range(5):
            open_vote(net, "ben", f"Item {number}")
        ask_for_key(net, "dev")
        expect("many", told(), [["5 updates on votes", "/"], [REPLACING, "/act/1"]])

        phone.press("Turn off notifications")
        phone.says("Notifications are off")
        open_vote(net, "ana", "Unheard")
        expect("off", told(), [])
        expect("workers", phone.run("return navigator.serviceWorker.getRegistrations()"), [])
