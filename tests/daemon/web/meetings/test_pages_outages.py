"""A meeting's page recovers from outages without a tap."""

import contextlib
import itertools
from collections.abc import Callable, Iterator

import pytest

from lib import browser, meetings
from lib.app import PARAMS, WARNING, App, account, run
from lib.clock import Clock
from lib.context import Context
from lib.faultproxy import FaultProxy
from lib.hall import hall_in_session
from lib.listener import Listener, Stream
from lib.meeting_pages import RECORDED, set_hidden
from lib.network import Network
from lib.nginx import trust_flag
from lib.other_browsers import Firefox
from lib.pages import flip
from lib.quiet import TIMERS, expect_quiet, settle

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
SPY = """{ const { fetch } = window;
window.submitted = [];
window.fetch = (url, options) => {
    if (`${url}`.endsWith("tx.submit")) submitted.push(JSON.parse(options.body).tx);
    if (window.isBatchBlocked && `${url}`.endsWith("api/batch")) url = "/api/unknown";
    return fetch(url, options);
}; }"""


def in_session(context: Context, tls: bool = False) -> Network:
    net = context.network(validators=1, preset="members", registrars="ana", tls=tls, clock=Clock(context).for_all_processes(),
                          voters=[(name, 1, 0) for name in ("ana", "ben", "cho")],
                          params=[*PARAMS, "meeting.notice_ms=0", "standard.voting_min_ms=120000",
                                  "standard.delay_max_ms=86400000"])
    run(net, "meeting", "call", "--as", "ana", "--title", "General meeting", "--from", meetings.date_in(net, 3600),
        *(word for title in ("Accounts", "Roof", "Fees") for word in ("--motion", title)))
    assert "meeting_in_session" not in net.nodes[0].status()
    meetings.begin(net, 1)
    return net


@contextlib.contextmanager
def phone(context: Context, net: Network, url: str = "") -> Iterator[App]:
    with App(context, net) as app:
        app.url = url or app.url
        app.allow("net::ERR_")
        app.before_pages(TIMERS + SPY)
        app.sign_in("ben")
        app.go("/meeting/1")
        yield app


def open_item(net: Network, number: int) -> None:
    run(net, "meeting", "open", 1, number, "--as", "ana")


def bens_choice(app: App, number: int) -> str:
    return app.net.nodes[0].rpc("vote.get", proposal=number, account=account(app.net, "ben"))["choice"]


@contextlib.contextmanager
def wifi(net: Network, tls: bool) -> Iterator[tuple[str, Callable[[], None]]]:
    """Yield the site's URL, and a function after which the open connections drop their packets."""
    proxy, dead = FaultProxy(), []
    port = proxy.add("wifi", Listener(net.nodes[0]).address)

    def change_network() -> None:
        with proxy.lock:
            dead.extend(proxy.links["wifi"].flows)
            proxy.links["wifi"].flows = []

    with proxy:
        yield f"http{'s' * tls}://127.0.0.1:{port}", change_network


@pytest.mark.parametrize("tls", [False, True])
def test_connections_die_silently(context: Context, monkeypatch: pytest.MonkeyPatch, tls: bool) -> None:
    """Open connections drop their packets, and new connections work."""
    net = in_session(context, tls)
    if tls:
        monkeypatch.setattr(browser, "FLAGS", [*browser.FLAGS, trust_flag(net.folder)])
    with wifi(net, tls) as (url, change_network), phone(context, net, url) as app:
        settle(app)
        change_network()
        open_item(net, 1)
        # The limit for a silent stream is the only one that has to pass.
        app.run("""const { setTimeout } = window;
            window.setTimeout = (work, ms) => setTimeout(work, !window.ballot && ms >= 8000 ? 600000 : ms);
            window.resume = () => { window.setTimeout = setTimeout; };
            fireTimers((ms) => ms === 8500);""")
        app.find("#vote-1")
        app.run("resume()")
        settle(app)
        change_network()
        app.vote("For")
        app.says(RECORDED)
        assert (bens_choice(app, 1), len(set(app.run("return submitted")))) == ("for", 1)


@pytest.mark.parametrize("engine", [App, Firefox])
def test_both_pools_die(context: Context, monkeypatch: pytest.MonkeyPatch, engine: type[App]) -> None:
    """The browser's own timers cannot be stepped. Without the reset, Firefox outlasts the test's wait."""
    net = in_session(context, tls=True)
    monkeypatch.setattr(browser, "FLAGS", [*browser.FLAGS, trust_flag(net.folder)])
    open_item(net, 1)
    with wifi(net, tls=True) as (url, change_network), engine(context, net) as app:
        app.url = url
        if engine is App:
            app.allow("net::ERR_")
        app.sign_in("ben")
        app.go("/meeting/1")
        app.find("#vote-1")
        app.run("await fetch('/live', { credentials: 'omit' })")
        change_network()
        app.vote("For")
        app.says(RECORDED)


def test_a_meeting_shortens_the_keep_alive(context: Context) -> None:
    """The streams open together, so the stream without a status serves as the clock."""
    web = Listener(in_session(context).nodes[0])
    ordinary, phones = web.stream("types=halt"), web.stream("types=status")
    ordinary.block()
    run(web.node.network, "meeting", "end", 1, "--as", "ana", "--yes")
    assert len(phones.until(lambda event: "meeting_in_session" not in event)) >= 4


def first_tally(stream: Stream) -> dict[str, object]:
    """The statuses limit the wait."""
    return next(event["tally"] for event in itertools.islice(stream, 8) if event["type"] == "tally")


def test_a_ballot_gets_tallies_only_during_its_countdown(context: Context) -> None:
    net = in_session(context)
    every, closing = (Listener(net.nodes[0]).stream(f"types=tally,status&closing={each}") for each in ("false", "true"))
    open_item(net, 1)
    assert "closes_ms" not in first_tally(every)
    net.move_on(120)
    run(net, "meeting", "close", 1, 1, "--as", "ana")
    run(net, "vote", 1, "for", "--as", "ben")
    assert "closes_ms" in first_tally(closing)


def error_page_ends(app: App) -> None:
    node = app.net.nodes[0]
    node.stop()
    app.run("bcai.session.client.readPatienceMs = bcai.session.client.patienceMs = 0; location.hash = '/meeting/1?agenda=9'")
    app.says("cannot be reached")
    node.start()
    open_item(app.net, 1)
    app.find("#vote-1")


def ballot_outlasts_the_time_limits(app: App) -> None:
    """Each request of a vote fails in turn."""
    app.devtools("Network.setBlockedURLs", urls=["*/voter.get", "*/tx.submit", "*/receipt.get"])
    app.vote("For")
    app.wait("the nonce is requested again", lambda: app.run("return asked").count("voter.get") > 1)
    app.devtools("Network.setBlockedURLs", urls=["*/tx.submit", "*/receipt.get"])
    app.wait("the ballot is resent", lambda: app.run("return submitted.length > 2"))
    app.devtools("Network.setBlockedURLs", urls=["*/receipt.get"])
    app.says("not been confirmed yet")
    app.devtools("Network.setBlockedURLs", urls=[])
    app.says(RECORDED)
    assert len(set(app.run("return submitted"))) == 1
    app.run("bcai.session.client.patienceMs = 30000")


def phone_wakes_without_the_batch_route(app: App) -> None:
    set_hidden(app, True)
    open_item(app.net, 2)
    app.run("window.isBatchBlocked = true")
    set_hidden(app, False)
    app.find("#vote-2")


@contextlib.contextmanager
def abandoned_vote(app: App, number: int, *blocked: str) -> Iterator[None]:
    """Vote while these methods fail. After the block, the ballot must not be cast."""
    app.go(f"/proposal/{number}")
    settle(app)
    app.devtools("Network.setBlockedURLs", urls=[f"*/{method}" for method in blocked])
    app.run("asked.length = 0")
    app.vote("For")
    app.wait("a request is repeated", lambda: app.run("return asked").count(blocked[0]) > 1)
    yield
    app.devtools("Network.setBlockedURLs", urls=[])
    app.wait("the submission has ended", lambda: app.run("return !document.querySelector('form[aria-busy]')"))
    app.lacks(RECORDED)
    assert app.net.nodes[0].rpc("tally.get", proposal=number)["choices"]["for"]["voters"] == 0


def late_ballot_replaces_no_newer_one(app: App) -> None:
    open_item(app.net, 3)
    with abandoned_vote(app, 2, "tx.submit"):
        run(app.net, "vote", 2, "against", "--as", "ben")
    app.run("bcai.session.client.readPatienceMs = 600000")
    with abandoned_vote(app, 3, "voter.get"):
        app.run("const { now } = Date; Date.now = () => now() + 180000")
    app.run("bcai.session.client.readPatienceMs = 0")
    with abandoned_vote(app, 3, "voter.agenda", "voter.get"):
        run(app.net, "vote", 3, "against", "--as", "ben")


def test_pages_outlast_outages(context: Context) -> None:
    with phone(context, in_session(context)) as app:
        error_page_ends(app)
        ballot_outlasts_the_time_limits(app)
        phone_wakes_without_the_batch_route(app)
        late_ballot_replaces_no_newer_one(app)


def test_the_projector_shows_all_candidates_and_each_result(context: Context) -> None:
    with hall_in_session(context, 10, 2) as hall, App(context, hall) as app:
        hall.sign_in(app)
        app.resize((1920, 1080))
        hall.open(1)
        app.go("/meeting/1?screen")
        app.wait_text("member9", "#stage")
        app.screenshot("candidates")
        assert app.run("return document.querySelector('#stage').getBoundingClientRect().bottom") < 1080
        hall.open(2)
        for number, title, card in (2, "Auditors", "#closed"), (1, "Board", "#stage:has(.item-result)"):
            hall.phones("visit", 10, 0)
            hall.phones("mark", number)
            hall.phones("vote", number, 0)
            hall.close(number)
            hall.count(number)
            app.wait_text("Elected", card)
            app.wait_text(title, card)


@contextlib.contextmanager
def delayed_vote(app: App, number: int) -> Iterator[None]:
    """Open an item and sign a ballot, which reaches the node only after the block."""
    open_item(app.net, number)
    app.find(f"#vote-{number}")
    app.devtools("Network.setBlockedURLs", urls=["*/tx.submit"])
    app.run("submitted.length = 0")
    app.vote("For")
    app.wait("the ballot is resent", lambda: app.run("return submitted.length > 1"))
    yield
    app.devtools("Network.setBlockedURLs", urls=[])


def test_an_accepted_ballot_is_not_reported_as_late(context: Context) -> None:
    """Only the response was lost, and the ballot is resent after the item has closed."""
    net = in_session(context)
    with phone(context, net) as app:
        with delayed_vote(app, 1):
            net.nodes[0].rpc("tx.submit", tx=app.run("return submitted[0]"))
            net.move_on(120)
            run(net, "meeting", "close", 1, 1, "--as", "ana")
            meetings.run_countdown(net, 1)
        app.wait("the receipt is kept", lambda: app.run("return Object.keys(localStorage).some((key) => key.startsWith('ballots '))"))
        app.find("#item-1")
        for words in "after voting had ended", "has not been confirmed":
            app.lacks(words)


def test_a_delayed_ballot_reports_its_outcome(context: Context) -> None:
    net = in_session(context)
    with phone(context, net) as app:
        with delayed_vote(app, 1):
            run(net, "vote", 1, "against", "--as", "ben")
        app.says("recorded meanwhile", "You voted Against")
        app.driver.refresh()
        app.says("You voted Against")
        assert not app.run("return document.querySelector('gov-ballot').isUnconfirmed")
        with delayed_vote(app, 2):
            run(net, "vote", 1, "abstain", "--as", "ben")
        app.says(RECORDED)
        assert (bens_choice(app, 1), bens_choice(app, 2)) == ("abstain", "for")
        with delayed_vote(app, 3):
            net.move_on(120)
            run(net, "meeting", "close", 1, 3, "--as", "ana")
            meetings.run_countdown(net, 3)
        app.says("Your ballot on “Fees” arrived after voting had ended")


def test_the_projector_verifies_its_turnout(context: Context) -> None:
    with phone(context, in_session(context)) as app:
        open_item(app.net, 1)
        app.resize((1920, 1080))
        app.lie("proposal.get", "answer.tally.choices.for.weight = '3'")
        app.go("/meeting/1?screen")
        app.says("0 of 3")
        with expect_quiet(app):
            run(app.net, "vote", 1, "for", "--as", "cho")
            app.says("1 of 3")
        app.lacks("unverified")
        code = app.run("return document.querySelector('.projector svg').getBoundingClientRect()")
        assert code["height"] > 500
        assert code["bottom"] < 1080
        app.screenshot("projector")
        app.lie("state.proof", flip("answer.records[0].value"))
        app.go("/meeting/1?screen")
        app.says(WARNING)
