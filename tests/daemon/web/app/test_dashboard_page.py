"""Browser tests of the dashboard: a node's public page and the operator's
console."""

import os
import pathlib
import re
import time

import pytest

from lib.app import FLAWS, HOSTILE, PARAMS, open_vote, run
from lib.assertions import expect
from lib.browser import DESKTOP, PHONE, Browser
from lib.dashboard import WAIT_S, Poser, PrefixProxy, configure, console
from lib.decisions import FRIEND, open_chains, vote_for
from lib.listener import Listener
from lib.network import Failure, Rpc, RpcError, wait_until

pytestmark = pytest.mark.timeout(900)
VIEWS = {"validators": "Consensus epoch 0", "chains": "Latest executions",
         "treasury": "Latest payments", "security": "Refused calls", "peers": "Peers",
         "machine": "Health checks"}
WAITS = {"joining": "a new validator is not ready",
         "seen": "too few of the remaining validators were seen proposing",
         "up": "too few validators of the next set are online",
         "chain": "signatures for the gateways are missing"}
# Records every response that the page receives.
LISTEN = """window.heard = [];
const real = window.fetch;
window.fetch = async (...given) => {
    const response = await real(...given);
    heard.push(await response.clone().text());
    return response;
};"""


class Dashboard(Browser):
    def __init__(self, context):
        super().__init__(context, size=DESKTOP)
        self.allow("ERR_CONNECTION_(REFUSED|RESET)|ERR_EMPTY_RESPONSE")
        self.before_pages(LISTEN)

    def go(self, path, *texts):
        self.run("location.hash = args[0]", path)
        self.says(*texts)

    def says(self, *texts):
        for text in texts:
            self.wait_text(text, "#page")
        self.wait("the page has loaded", lambda: "Loading…" not in self.text("#page"))

    def look(self, name, size=DESKTOP, dark=False):
        """Check the page and take a screenshot. A soak test also checks the
        other device size and colour scheme."""
        other = PHONE if size == DESKTOP else DESKTOP
        for each, is_dark in [(other, not dark)] * self.context.soak + [(size, dark)]:
            self.resize(each)
            self.media(dark=is_dark)
            expect(f"the flaws of {name}", self.run(FLAWS, each[0], r"undefined|null|NaN|\[object"), [])
            self.axe()
            self.screenshot(f"dashboard-{name}-{'phone' if each == PHONE else 'desktop'}")
        self.resize(DESKTOP)

    def keys(self, *keys):
        self.selenium.webdriver.ActionChains(self.driver).send_keys(*keys).perform()

    def act(self, method, outcome=r"Done\.", typed=None, where=""):
        self.click(f"[data-method='{method}']{where}")
        if typed:
            self.type("#field", typed)
        self.click("dialog button:not([type])")
        self.wait(f"the dialog shows {outcome}", lambda: re.search(outcome, self.text("dialog")))
        self.keys("\ue00c")


def audited(node):
    return [(row["method"], row["result"]["name"]) for row in node.rpc("audit.tail")["entries"]]


def make_news(net, reader):
    """Create a vote, a detector alert, a council act and a refused RPC call."""
    vote_for(net, [open_vote(net, "henry_dao", HOSTILE)], ["bob_dev", "eve_researcher"])
    open_vote(net, "grace_investor", "Raise treasury.quorum_bp to 12%", "--type", "parameter",
              "--action", "parameter standard.quorum_bp=1200")
    run(net, "council", "act", "--as", "bob_dev", "--title", HOSTILE,
        "--action", "parameter proposal.max_open=9", "--revert", "parameter proposal.max_open=16")
    with Rpc(reader) as connection:
        try:
            connection.call("node.stop")
        except RpcError:
            return
    raise Failure("a reader stopped the node")


def as_the_public(page, net, proxies, last_url):
    """The page and one of the listed nodes are below a proxy's path prefix."""
    last = net.nodes[-1]
    page.origins.update([last_url, *(proxy.origin for proxy in proxies)])
    for path in "/dashboard/", "/dashboard":
        page.open(proxies[0].url + path)
        page.says("node0", "node1", "node3", "queried by URL show public information only")
    expect("requests outside the prefix", [proxy.strays for proxy in proxies], [[], []])
    page.click("a[href='#/2']")
    page.says("Public view", "does not show the health of the machine", "DetectorAlert",
              "bcai-gov alerts", HOSTILE, "Validators online: 4 of 4")
    page.wait_text("Yes", "#signing .answer")
    page.find("#signing .strip .signed")
    page.look("public", PHONE)
    last.kill()
    page.go("#/3", "No response for")
    expect("old figures", "Height" in page.text(), False)
    page.go("#/1", "QuorumAtRisk", "Validators online: 3 of 4", "not connected")
    page.wait_text("node3", "#margin .chips")
    page.wait_text("1 not responding", "#brand")
    for view, text in VIEWS.items():
        page.go(f"#/1/{view}", text)
        expect(f"buttons of {view}", page.run("return document.querySelector('button')"), None)
        if view == "validators":
            page.says("filled its turns as leader", "Unavailable", "never")
        if view == "security":
            page.says("not what the text names", "grace_investor", HOSTILE, "not public")
    told = "".join(page.run("return heard.filter((text) => !text.startsWith('{\"nodes'))"))
    private = r"BackupOld|backup|127\.0\.0\.1|\bdisk|node\.stop|" + re.escape(net.folder)
    expect("private details in public responses", (re.findall(private, told), "QuorumAtRisk" in told), ([], True))


def with_a_chain(page, net):
    open_chains(net)
    number = open_vote(net, "henry_dao", HOSTILE + "1", "--type", "treasury", "--action",
                       f"transfer {net.chains[0].id} coin {FRIEND} 1.5e18")
    vote_for(net, [number])
    net.wait_state(number, "queued", seconds=WAIT_S)
    page.go("#/1/chains", "main chain")
    # The retry fails if another validator executes the chain batch first.
    page.act("execution.retry", r"Done\.|Failed: ")
    expect("retried", audited(net.nodes[0])[-1][0], "execution.retry")
    page.says("executed", "matches the ledger")
    page.look("chains")
    page.go("#/1/treasury", "1.5 coins", "executed")
    page.look("treasury")


def as_the_operator(page, net):
    first, second, _, last = net.nodes
    page.go("#/1", "Operator", "BackupOld", "bcai-gov backup create FILE", "QuorumAtRisk")
    page.look("trouble", dark=True)
    page.go("#/1/security", "node.stop", "forbidden", "payload")
    page.look("security")
    page.go("#/2/machine", "Read only", "storage")
    expect("a reader's buttons", page.run("return document.querySelector('button')"), None)

    page.go("#/1/peers", last.p2p)
    before = audited(first)
    of_last = f"[data-params*='{last.node_id}']"
    page.run("document.querySelector(args[0]).focus()", of_last)
    page.keys("\n")
    page.wait_text("This is a validator", "dialog")
    page.look("confirm")
    page.keys("\ue00c")
    expect("the focus", page.run("return document.activeElement.matches(args[0])", of_last), True)
    expect("without confirmation", audited(first), before)
    page.act("peer.ban", where=of_last)
    page.act("peer.unban", where=of_last)
    page.act("peer.add", "Failed: ", "nobody")
    page.act("peer.add", typed=f" {second.node_id}@{second.p2p} ")
    last.start()
    page.go("#/1", "Validators online: 4 of 4")
    if page.context.soak:
        with_a_chain(page, net)
        for view in "validators", "peers", "machine":
            page.go(f"#/1/{view}", VIEWS[view])
            page.look(view)
        page.go("#/4", "Is this node signing?")
        page.look("overview")
    page.go("#/1/machine", "storage")
    page.act("log.level", typed="warn")
    page.act("db.compact")
    expect("audited", [row for row in audited(first)[len(before):] if "retry" not in row[0]], [
        ("peer.ban", "ok"), ("peer.unban", "ok"), ("peer.add", "peer_address"),
        ("peer.add", "ok"), ("log.level", "ok"), ("db.compact", "ok")])
    first.alive = False
    page.act("node.stop")
    first.wait_gone(WAIT_S, code=0)
    page.says("No response for")


def check_alert_shares(page, poser, number):
    """Voting power in detector alerts is shown as a share, never as a raw weight."""
    def alert(kind, **figures):
        # A Poser returns one result for all methods, so each entry has the fields
        # of both node.overview and alert.list.
        return {"name": "DetectorAlert", "severity": "info", "summary": kind, "command": "",
                "kind": kind, "says": kind, "accounts": [],
                "figures": {name: str(value) for name, value in figures.items()}}

    unit, before = 10**20, poser.result
    poser.result = {**before, "acts": [], "entries": [], "evidence": [], "alerts": [
        alert("late-swing", late_weight=unit, weight_cast=8 * unit),
        alert("quorum-sniping", quorum_before=3 * unit, quorum_required=4 * unit,
              quorum_now=5 * unit),
        alert("power-surge", share_bp=4250, weight_cast=unit, tokens_cast=1500000),
        alert("flooding", submissions=6, window_ms=7200000)]}
    page.go(f"#/{number}/security", "quorum-sniping")
    expect("the figures of detector alerts", page.run(
        "return [...document.querySelectorAll('#page .chips li')].map((li) => li.textContent)"), [
        "late weight 12.50% of the voting power cast",
        "quorum before 75.00% of the required quorum", "quorum now 125.00% of the required quorum",
        "share 42.5%", "tokens cast 1.5", "submissions 6", "window 2 hours"])
    poser.result = {**poser.result, "token": {"decimals": 2, "unit_exponent": 0}}
    page.says("15,000")
    poser.result = before


def check_waiting_changes(page, posers, first):
    """Each value of `waits_for` in validator.list is explained in words."""
    for number, (poser, (value, reason)) in enumerate(zip(posers, WAITS.items(), strict=True), first):
        before = poser.result
        poser.result = {**before, "epoch": 0, "may_fail": 1, "validators": [], "waits_for": value}
        page.go(f"#/{number}/validators", f"A change of the validator set is waiting: {reason}.")
        poser.result = before
    page.go("#/1/validators", VIEWS["validators"])
    expect("a notice without a waiting change", "is waiting" in page.text(), False)


@pytest.mark.slow
def test_dashboard_page(context):
    """The public page shows an offline validator and a detector alert but no
    private data, and the operator's console shows twenty nodes and acts on
    them through their admin sockets."""
    net = context.network(chains=int(context.soak), council="threshold=2 bob_dev,eve_researcher",
                          params=[*PARAMS[:-1], "treasury.delay_ms=0", "treasury.voting_ms=12000"])
    first, second, _, last = net.nodes
    urls = [net.up["nodes"][i]["http"] for i in (0, 1, 3)]
    reader = os.path.join(context.folder, "ro.sock")
    # Make the data directory look three days old, so that BackupOld fires.
    os.utime(os.path.join(first.folder, "genesis.json"), (time.time() - 3 * 86400,) * 2)
    site = pathlib.Path(context.folder, "site")
    site.mkdir()
    (site / "index.html").write_text("our own")
    proxies = [PrefixProxy(url) for url in urls[:2]]
    configure(first, f"socket_ro: {reader}\nalert_drill_s: 1\n"
              f"dashboard.nodes: {proxies[0].url},{proxies[1].url},{urls[2]}\n"
              f"http.web_root: {site}\n")
    expect("a custom site replaces the app",
           [Listener(first).get(path).status for path in ("/", "/embed.html")], [200, 404])
    make_news(net, reader)
    real = wait_until("it has signed", WAIT_S, lambda: (
        (each := second.rpc("node.overview"))["strip"] and each))
    wait_until("a private alert fires", WAIT_S, lambda: "BackupOld" in str(first.rpc("node.overview")))

    def posing(name, root="a", **changes):
        return {**real, "name": name, "roots": [{"height": "1000000", "state_root": root * 64}],
                **changes}
    posers = [Poser(context, f"p{i}", posing(f"poser{i}")) for i in range(16)]
    posers[0].result = posing("poser0", alerts=[], acts=[], entries=[], strip="spsmmmmsps" * 10, evidence=[{
        "id": "e" * 64, "kind": "two_finalize", "signer": last.node_id, "epoch": "0", "view": "7",
        "height": "9", "out_epoch": 1}])
    posers[1].result = None
    posers[2].result = posing(HOSTILE + "\u2069\u202e", votes=[7])
    with Dashboard(context) as page:
        as_the_public(page, net, proxies, urls[2])
        with console(context, first.folder, reader, urls[1], last.socket,
                     *(each.path for each in posers)) as link:
            page.open(link._replace(fragment="").geturl())
            page.says("open the link that bcai-gov dashboard printed")
            page.open(link.geturl())
            page.says("poser15", "No response for")
            expect("the secret in the address", "key=" in page.driver.current_url, False)
            expect("twenty rows on the screen", page.run(
                "return [...document.querySelectorAll('tbody tr')].filter((row) =>"
                " row.getBoundingClientRect().bottom <= innerHeight).length"), 20)
            page.look("all")
            page.go("#/5/security", "two finalize", last.node_id[:6])
            check_alert_shares(page, posers[8], 13)
            check_waiting_changes(page, posers[9:13], 14)
            page.go("#/7", "cannot be read")
            # JavaScript cannot convert this object to a string or a number.
            odd = {"toString": 1, "valueOf": 1}
            spoilt = [{"name": odd}, {"version": odd}, {"roots": [{"height": odd}]},
                      {"lines": [{**line, "topic": "dialog"} for line in real["lines"]]}]
            for poser, changes in zip(posers[4:], spoilt):
                poser.result = {**posing("spoilt"), **changes}
            page.go("#/", "poser15")
            page.wait("only the invalid overviews are rejected", lambda: "poser15" in page.text()
                      and page.text().count("not a valid node overview") == len(spoilt))
            page.go("#/7", "cannot be read")
            posers[3].result = posing("forked", "b")
            posers[15].result = posing("foreign", genesis_hash="c" * 64)
            page.says("poser0 (5) and forked (8) have different state roots at height 1000000",
                      "node0 (1) and foreign (20) belong to different networks")
            for poser in posers:
                poser.result = posing("poser", roots=[{"height": "1000001", "state_root": "d" * 64}])
            page.wait("they agree again", lambda: "different" not in page.text())
            as_the_operator(page, net)
            page.go("#/5", "Height")
        page.says("bcai-gov dashboard: connection failed")
        expect("old figures", "Height" in page.text(), False)
