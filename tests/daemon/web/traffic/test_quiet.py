"""Browser tests of the requests of a visit, and of the silence of open pages."""

import pytest

from lib.app import WARNING, App, account, open_vote, run
from lib.context import Context
from lib.quiet import TIMERS, VISIT, VOTE, expect_quiet, settle
from lib.visit import network_with_vote

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
CHECKED = "This device has checked these figures"
# `alter` changes the text of the stream.
STREAM = """{
const next = window.fetch;
window.fetch = async (url, options) => {
    if (!`${url}`.includes("api/events")) return next(url, options);
    const response = await next(url, options);
    let rest = "";
    const transform = (text, out) => {
        const events = (rest + text).split("\\n\\n");
        rest = events.pop();
        for (const each of events) out.enqueue(`${window.alter?.(each) ?? each}\\n\\n`);
    };
    return new Response(response.body.pipeThrough(new TextDecoderStream())
        .pipeThrough(new TransformStream({ transform })).pipeThrough(new TextEncoderStream()), response);
};
}"""


@pytest.mark.parametrize("access", ["public", "members"])
def test_visit_requests(context: Context, access: str) -> None:
    """A member with an empty cache opens a motion and votes."""
    net = network_with_vote(context, f"http.access={access}", "site.contact=office@example.org")
    with App(context, net, full=True) as app:
        app.sign_in("ana")
        app.go("/details/1")
        app.says(CHECKED)
        app.driver.get("about:blank")
        app.check()
        app.before_pages(TIMERS)
        app.devtools("Network.clearBrowserCache")
        app.open(f"{app.url}/#/proposal/1")
        app.wait_text("office@example.org", "footer")
        app.wait("the text is proven", lambda: app.run("return bcai.session.client.provenPrivacy.size"))
        app.vote("For")
        app.says("Your vote is recorded")
        settle(app)
        names = [url.split("?")[0].split("/")[-1] for url in app.requests() if url.startswith("http")]
        # On a busy machine, the first receipt can precede its checkpoint.
        while names.count("receipt.get") > 1:
            names.remove("receipt.get")
        assert len(names) <= 19
        assert sorted(names) == sorted(VISIT + VOTE)


def others_vote(app: App) -> None:
    for path, choice, texts in (("/", "against", ["Against 1", "(unverified)"]), ("/proposal/1", "abstain", []),
                                ("/details/1", "for", ["For 1 vote", CHECKED])):
        app.go(path)
        app.says(*texts[1:])
        with expect_quiet(app):
            run(app.net, "vote", 1, choice, "--as", "ben")
            app.says(*texts)


def stream_falls_silent(app: App) -> None:
    app.allow("net::ERR_")
    app.devtools("Network.setBlockedURLs", urls=["*/api/*"])
    app.run("fireTimers((ms) => ms === 45000)")
    app.says("No connection")
    run(app.net, "vote", 1, "against", "--as", "ben")
    app.devtools("Network.setBlockedURLs", urls=[])
    app.says("Against 1 vote", CHECKED)
    app.wait("the banner is gone", lambda: app.run("return !offline.textContent"))


def proof_is_forged(app: App) -> None:
    settle(app)
    app.run("""window.alter = (text) => text.replace('"value":"', '"value":"00')""")
    run(app.net, "vote", 1, "for", "--as", "ben")
    app.says(WARNING)
    app.run("delete window.alter")


def delegate_votes(app: App) -> None:
    net = app.net
    run(net, "delegate", "set", account(net, "cho"), "--as", "ana")
    app.go(f"/proposal/{open_vote(net, 'ben', 'A shed')}")
    with expect_quiet(app):
        run(net, "vote", 2, "for", "--as", "ben")
    run(net, "vote", 2, "against", "--as", "cho")
    app.wait_text("Against", "gov-ballot .notice")


def test_open_pages_are_quiet(context: Context) -> None:
    """Neither time nor other members' ballots cause a request, but every change is shown."""
    with App(context, network_with_vote(context)) as app:
        app.before_pages(TIMERS)
        app.before_pages(STREAM)
        app.sign_in("ana")
        others_vote(app)
        stream_falls_silent(app)
        proof_is_forged(app)
        delegate_votes(app)
