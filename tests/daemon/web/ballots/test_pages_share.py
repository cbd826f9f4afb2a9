"""Browser tests of proposal summaries, the embedded tally and the downloadable
vote record."""

import contextlib
import copy
import http.server
import json
import threading

import pytest

from lib.app import FLAWS, HOSTILE, NOT_FOR_MEMBERS, App, account, open_vote, run
from lib.assertions import expect
from lib.browser import DESKTOP
from lib.network import refuses
from lib.pages import flip, network

pytestmark = pytest.mark.timeout(900)
VOTERS = [("ana", 12000, 0), ("ben", 90000, 50), ("cho", 200000, 0), ("dev", 7000, 3),
          ("eva", 500, 0), ("fay", 3000, 0)]
TITLE = f"Mend the roof {HOSTILE}"
LEAD = f"The roof leaks. Mending it now costs less than next year. {HOSTILE}"
FORUM = "https://forum.example.org/t/roof?page=2"
SPY = """window.touched = [];
for (const [owner, name] of [[IDBFactory, "open"], [Storage, "setItem"]]) {
    const real = owner.prototype[name];
    owner.prototype[name] = function (...args) {
        touched.push(name);
        return real.apply(this, args);
    };
}"""


@contextlib.contextmanager
def other_site(html):
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.send_header("Content-Type", "text/html; charset=utf-8")
            self.end_headers()
            self.wfile.write(html.encode())

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()


def write_a_summary(app, net):
    actions = [word for text in (HOSTILE, "Long. " * 60, "Third", "Fourth")
               for word in ("--action", f"text {text}")]
    run(net, "proposal", "submit", "--draft", "--as", "cho", "--title", TITLE,
        "--description", f"Old words.\n\n# Costs\nThree offers.\n\n💬 {FORUM}0", *actions)
    app.go("/propose/1")
    expect("the draft's summary", app.value("[name=lead]"), "Old words.")
    expect("the draft's link", app.value("[name=discussion]"), f"{FORUM}0")
    app.enter("In short", LEAD)
    app.enter("Link to the discussion", "http://forum.example.org")
    app.refuses("Preview", "begins with https://")
    app.enter("Link to the discussion", FORUM)
    app.press("Preview")
    app.press("Submit for a vote")
    app.says("Your proposal is submitted")
    expect("signed text", net.nodes[0].rpc("proposal.get", proposal=1)["description"],
           f"{LEAD}\n\n# Costs\nThree offers.\n\n💬 {FORUM}")
    app.look("discussion", "Discussion · forum.example.org")
    app.media(printed=True)
    app.says("Discussion · forum.example.org")
    app.media()
    link = app.find(".discussion a")
    expect("link", [link.get_dom_attribute(name) for name in ("href", "rel")],
           [FORUM, "noopener noreferrer nofollow ugc"])
    expect("false links", app.run("""const { splitDiscussion } = await import("/lib/discussion.js");
        return args.filter((each) => splitDiscussion(`\\u{1f4ac} ${each}`).discussion);""",
        "javascript:pwn()", "http://a.example", "https://a.example@b.example", "https://ä.example",
        "https://a.example/\u202egro", "https://a.example:99999", f"{FORUM}\nMore."), [])
    app.details()
    for words in (LEAD, HOSTILE, "In full below", "Third", "1 more effect"):
        app.wait_text(words, "#brief")
    expect("the rest", app.text("#text .prose").split(), ["Costs", "Three", "offers."])
    texts = {"One": ["One", ""], "a\nb\n \n  c": ["a\nb", "  c"], "a\n# H": ["a", "# H"],
             "# H\n\na": ["a", "# H\n\na"], "# H": ["", "# H"],
             "# H\n## I\na\n\nb": ["a", "# H\n## I\na\n\nb"],
             "ä" * 301: ["", "ä" * 301]}
    expect("leads", app.run("""const { splitLead } = await import("/lib/lead.js");
        return args.map((text) => Object.values(splitLead(text)));""", *texts),
           list(texts.values()))


def watch_in_a_frame(app, net):
    app.press("Show the count on another website")
    snippet = app.value("[name=snippet]")
    others = ["/", "/index.html?/embed.html", "/receipt.html"]
    app.allow("frame-ancestors 'none'")
    app.before_pages(SPY)
    with other_site('<meta name="viewport" content="width=device-width">' + snippet + "".join(
            f'<iframe src="{app.url}{path}"></iframe>' for path in others)) as url:
        app.open(url)
        for place, path in enumerate(others, 1):
            app.driver.switch_to.frame(app.find(f"iframe:nth-of-type({place + 1})"))
            expect(f"{path} in a frame", app.run("return location.protocol"), "chrome-error:")
            app.driver.switch_to.default_content()
        app.driver.switch_to.frame(app.find("iframe"))
        app.says(TITLE, "0 of 6")
        for name, choice in (("ana", "against"), ("ben", "for"), ("ana", "for"),
                             ("dev", "against"), ("eva", "abstain"), ("fay", "for")):
            run(net, "vote", 1, choice, "--as", name, "--reason", HOSTILE)
        app.says("5 of 6", "This device has checked these figures")
        app.screenshot("embed")
        net.end_vote(1)
        app.says("Ended")
        expect("keys and storage", app.run("return touched"), [])
    app.open(snippet.split('"')[1])
    app.says("5 of 6")
    expect("flaws", app.run(FLAWS, app.size[0], NOT_FOR_MEMBERS), [])
    app.axe()
    app.become(DESKTOP)
    expect("flaws on a desktop", app.run(FLAWS, DESKTOP[0], NOT_FOR_MEMBERS), [])
    app.axe()
    app.screenshot("embed-desktop")
    app.become(app.size)
    app.driver.get("about:blank")
    app.open(f"{app.url}/embed.html#1/{'ab' * 32}/en")
    app.says("belongs to a different network")
    expect("buttons", app.run("return document.querySelectorAll('button').length"), 0)


def save_the_record(app, number):
    app.go(f"/proposal/{number}")
    app.press("Download the full record")
    app.says("exactly the ballots that the network certified")
    path = app.download(".json")
    words = app.text("[name=record] code").split()[1:]
    return path, [str(path) if word == path.name else word for word in words]


def refuse_false_records(app):
    for change in ("answer.records.shift()", flip("answer.records[0].value"),
                   "answer.records.reverse()"):
        app.go("/proposal/1")
        app.lie("state.closed", change)
        app.refuses("Download the full record")
    expect("saved files", list(app.downloads.iterdir()), [])


def refuse_false_files(net, path, words):
    def alter(row, field):
        row[field] = row[field][:-1] + ("1" if row[field][-1] == "0" else "0")

    def refused(cause, *command):
        refuses(net.cli, [(command, 6, cause)])

    refused("is for a different proposal", "tally", "2", *words[2:])
    refused("belongs to a different network", *words[:-1], "ab" * 32)
    honest = json.loads(path.read_text("utf-16"))
    for cause, change in (
            ("certified root", lambda file: file["closed"].pop()),
            ("certified root", lambda file: file["closed"].clear()),
            ("certified root", lambda file: alter(file["closed"][0], "value")),
            ("quorum", lambda file: alter(file["proofs"][0], "certificate")),
            ("certified state", lambda file: alter(file["proofs"][-1]["records"][0], "value")),
            ("no certificate", lambda file: file.pop("proofs")),
            ("is not a vote record", lambda file: file.clear())):
        file = copy.deepcopy(honest)
        change(file)
        path.write_text(json.dumps(file))
        refused(cause, *words)


@pytest.mark.slow
def test_pages_share(context):
    """The author's summary is signed and shown first, another site can embed
    the tally but no other page, and the saved vote record can be recounted
    without a node."""
    net = network(context, "standard.carry_cap_bp=2000", voters=VOTERS)
    run(net, "delegate", "set", "ben", "--as", "cho")
    with App(context, net) as app:
        app.sign_in("cho")
        app.go("/nowhere")
        app.look("missing", "Nothing")
        write_a_summary(app, net)
        watch_in_a_frame(app, net)
        refuse_false_records(app)
        path, words = save_the_record(app, 1)
        app.look("record", "Ballots in the record: 5")
        net.end_vote(open_vote(net, "cho", "Nobody votes"))
        _, empty = save_the_record(app, 2)
    told = run(net, "tally", 1)
    path.write_text(path.read_text(), "utf-16")
    counted = net.cli(*words, expect=0).data
    expect("recount", counted["choices"], told["choices"])
    ben, = (row for row in counted["ballots"] if row["name"] == "ben")
    carrier, = told["carriers"]
    expect("the cap applies", int(carrier["counted"]) < int(carrier["carried"]), True)
    expect("ballot", (ben["account"], ben["choice"], ben["delegated"], ben["reason"]),
           (account(net, "ben"), "for", carrier["counted"], HOSTILE))
    expect("no ballots", net.cli(*empty, expect=0).data["ballots"], [])
    refuse_false_files(net, path, words)
