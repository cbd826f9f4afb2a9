"""Browser tests of the tabs, the founder's steps and the links of earlier releases."""

import pathlib
import re
import time

import pytest

from lib.app import DAY_S, PARAMS, App, account, open_vote, run
from lib.clock import Clock
from lib.context import Context
from lib.pages import cooperative, network

SOURCES = pathlib.Path(__file__).parents[4] / "src"
# Links of releases up to 0.3.0, with the tab and a text of their target. Never remove a row.
RELEASED = [
    ("/home", "Votes", "Recent results"),
    ("/together", "Votes", "needs your vote"),
    ("/proposals?state=voting&search=bike", "Votes", "Cargo bike"),
    ("/proposals?search=boat", "Votes", "Nothing found"),
    ("/proposals/1800000000000", "Votes", "Status"),  # The feed's entry for a restore.
    ("/proposal/1", "Votes", "New roof"),
    ("/Proposal/2).", "Votes", "Cast my vote"),  # As a mail program may mark it.
    ("/voters/1", "Votes", "All ballots"),
    ("/minutes", "Votes", "Recent results"),
    ("/minutes/1", "Votes", "New roof"),
    ("/propose", "Votes", "Preview"),
    ("/propose?election", "Votes", "Divide a budget"),
    ("/agenda", "Votes", "Plan a meeting"),
    ("/treasury", "Votes", "no funds"),
    ("/members?search=cho", "People", "cho"),
    ("/member/{ben}", "People", "Delegate my vote"),
    ("/delegates", "People", "Represents 1 member"),
    ("/register", "People", "1 invitation"),
    ("/registrar", "People", "Add people"),
    ("/slips/1", "People", "Print"),
    ("/act/1", "People", "1 invitation"),
    ("/reminders?votes=2", "People", "have not voted"),
    ("/offices/2", "People", "Registrars"),  # The feed's entry for a vacancy.
    ("/council", "People", "Emergency council"),
    ("/recover/{recovery}", "People", "I have spoken"),
    ("/more", "Me", "My ballots"),
    ("/account", "Me", "ana"),
    ("/key?back=/power", "Me", "Sign in"),
    ("/rekey", "Me", "Make a new key"),
    ("/guardians", "Me", "Choose up to"),
    ("/ballots", "Me", "New roof"),
    ("/receipt/1/{ana}", "Me", "Save the receipt"),
    ("/calendar", "Me", "Add to my calendar"),
    ("/privacy", "Me", "never be removed"),
    ("/power", "Me", "My voting power"),
    ("/delegate/{ben}", "Me", "ben"),
    ("/wallet", "Me", "Wallet"),
    ("/lost/{ben}/{genesis}/62656e", "Me", "ben"),
    ("/join/{invitation}", "Me", "Join"),
]
TEXTS = "return [...document.querySelectorAll(args[0])].map((each) => each.textContent)"


def test_link_targets_exist() -> None:
    """Released links, and those in feeds, mail and command output, have a page or a redirect to one."""
    table = dict(re.findall(r'^\t(\w+): "(.*)",$', (SOURCES / "web/lib/route.js").read_text(), re.MULTILINE))
    pages = {name for name, target in table.items() if not target.startswith("/")}
    assert pages == {path.stem for path in SOURCES.glob("web/pages/*.js")} - {"missing"}
    assert {re.split("[/?]", table[name])[1] or "home" for name in table.keys() - pages} <= pages
    printed = {name for path in SOURCES.rglob("*.c") if path.name != "schema.c"
               for name in re.findall(r'(?:#/|\.page = ")([a-z]+)', path.read_text())}
    assert {"join", "act", "proposal"} <= printed <= table.keys()
    assert {re.split("[/?]", path.lower())[1] for path, _, _ in RELEASED} <= table.keys()


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_released_links(context: Context) -> None:
    net = cooperative(context, 1)
    run(net, "vote", open_vote(net, "ana", "New roof"), "for", "--as", "ana")
    net.move_on(DAY_S)
    run(net, "delegate", "set", "dev", "--as", "cho")
    open_vote(net, "ana", "Cargo bike")
    with App(context, net) as app:
        printed = str([run(net, "members", "invite", "--as", "ana", "--url", app.url),
                       run(net, "members", "recover", "dev", "--new-key", "spare", "--url", app.url)])
        invitation, recovery = re.findall(r"#/\w+/([\w/]+)", printed)
        values = {"ana": account(net, "ana"), "ben": account(net, "ben"), "recovery": recovery,
                  "genesis": net.nodes[0].status()["genesis_hash"], "invitation": invitation}
        app.sign_in("ana")
        for path, tab, text in RELEASED:
            app.go(path.format(**values))
            app.says(text)
            assert app.text("#tabs [aria-current]") == tab, path
        for path in ("/power", "/members"):
            app.go(path)
        app.driver.back()
        app.look("own-power", "My voting power")

        app.go("/")
        app.look("votes", "Cargo bike", both=True)
        app.press("All votes")
        app.enter("Search", "roof")
        app.wait("one vote is listed", lambda: app.run(TEXTS, ".cards h2") == ["New roof"])
        app.driver.refresh()
        app.look("all-votes", "Status")
        app.press("Results for the minutes")
        app.find("#result-1")


def offered_features(app: App) -> set[str]:
    text = ""
    for path in ("/", "/people", "/me", "/propose"):
        app.go(path)
        assert app.run(TEXTS, "#tabs a") == ["Votes", "People", "Me"]
        text += app.text("main").lower()
    return set(re.findall("council|guardian|treasury|payment|wallet|stake|trustee|validator", text))


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_first_steps_and_features(context: Context) -> None:
    """The steps follow changes made elsewhere, and a site offers only the features that it uses."""
    net = context.network(validators=1, clock=Clock(context), preset="association", registrars="ana",
                          voters=[("ana", 1, 0)], params=[*PARAMS, "members.protection=1"])
    with App(context, net) as app:
        def wait_for_steps(*steps: str) -> None:
            app.wait(f"the open steps are {steps}",
                     lambda: app.go("/") or tuple(app.run(TEXTS, "#first-steps a")) == steps)

        app.sign_in("ana")
        assert offered_features(app) == {"guardian"}  # Every member is led to name guardians.
        wait_for_steps("Add people", "Enter the board", "Plan a meeting")
        run(net, "members", "invite", "--as", "ana", "--url", app.url)
        run(net, "office", "define", "Board seats=1", "--as", "ana")
        wait_for_steps("Enter the board", "Plan a meeting")
        app.look("first-steps", "Done", both=True)
        run(net, "office", "appoint", "Board", "ana", "--as", "ana")
        wait_for_steps("Plan a meeting")
        day = time.strftime("%F", time.gmtime(time.time() + 30 * DAY_S))
        run(net, "meeting", "call", "--title", "General meeting", "--from", f"{day} 19:00",
            "--motion", "Accounts", "--as", "ana")
        app.says("General meeting")
        wait_for_steps()

        app.go("/propose")
        app.enter("Title", "A roof")
        app.look("new-proposal")
        app.press("Preview")
        app.says("entitled to vote today: 2")

        app.net = network(context)
        app.url = app.net.up["nodes"][0]["http"]
        app.sign_in("ana")
        assert offered_features(app) >= {"council", "treasury", "validator"}
