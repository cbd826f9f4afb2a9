"""The pages state what the ledger decides about proxies and old keys, and offer only steps that it admits.

test_offers_property compares the node's queries with the ledger on generated states."""

import pytest

from lib.app import DAY_S, App, account, open_vote, run
from lib.basics import wait_until
from lib.context import Context
from lib.meetings import date_in
from lib.pages import cooperative, keep_code, open_menu, vouch

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
PROTECTED = ("members.protection=1", f"register.probation_ms={30 * DAY_S * 1000}",
             f"standard.voting_ms={7 * DAY_S * 1000}", "standard.privacy=7")
ALERT = "#old-key"


def use_key(app: App, key: str) -> None:
    app.run("bcai.useKey(args[0])", key)


def request_key(app: App, name: str) -> str:
    """Let a registrar approve a new key, and return that key, which is then in use."""
    app.go("/lost/anew")
    app.pick("Who are you", name)
    app.press("Make a new key")
    link = app.value("[name=link]")
    app.sign_in("ana")
    vouch(app, link)
    key: str = link.split("/")[-3]
    use_key(app, key)
    return key


def await_recovery(app: App, name: str, key: str) -> None:
    app.net.move_on(3 * DAY_S + 1)
    wait_until("the key is replaced", 60, lambda: app.net.nodes[0].rpc("member.get", name=name)["account"] == key)


def check_offer(app: App, number: int, is_offered: bool, **key: bool) -> None:
    """The page has a ballot exactly if the node reports one for that kind of key."""
    dev = account(app.net, "dev")
    assert app.net.nodes[0].rpc("voter.agenda", account=dev, proposal=number, **key)["votes"][0]["may_vote"] == is_offered
    app.go(f"/proposal/{number}")
    assert app.run("return Boolean(document.querySelector('form[name=vote]'))") == is_offered


def test_old_key_is_reported(context: Context) -> None:
    """The lost phone overrules its member, names a proxy and appeals."""
    net = cooperative(context, 1, *PROTECTED)
    roof = open_vote(net, "ben", "The roof")
    with App(context, net) as app:
        key = request_key(app, "dev")
        check_offer(app, roof, True, pending_key=True)
        app.vote("Against")
        app.says("Your vote is recorded")
        assert not app.text(ALERT)
        run(net, "vote", roof, "for", "--as", "dev")
        app.wait_text("It cast your ballot on “The roof”", ALERT)
        run(net, "delegate", "set", "cho", "--as", "dev")
        app.driver.refresh()
        app.look("old-key-pending", "Only the old key can change", "replace that key now", "It named cho as your proxy",
                 "cannot undo this before it takes effect", "signed for your account since", "another sign-in")
        check_offer(app, roof, False, pending_key=True)
        app.press("Dismiss", ALERT)

        await_recovery(app, "dev", key)
        app.driver.refresh()
        app.look("old-key-replaced", "You cannot undo this", "Check your name", "You cannot change it")
        check_offer(app, roof, False)
        for text in "Vote again", "not proven":
            app.lacks(text)
        app.press("End this delegation", ALERT)
        app.press("End this delegation", "#lent")
        app.wait("the delegation is no longer reported", lambda: "as your proxy" not in app.text(ALERT))
        app.press("Dismiss", ALERT)

        appeal = run(net, "members", "appeal", 1, "--as", "dev")["proposal"]
        app.wait_text("It appealed against its replacement", ALERT)
        app.says("Ask the members to vote against it")
        net.wait_state(appeal, "voting")
        run(net, "vote", appeal, "for", "--as", "dev")
        check_offer(app, appeal, False)
        app.says("It cast your ballot on", "Only your previous key can vote here")
        app.lacks("changes left")
        app.go("/me/keep")
        keep_code(app)
        app.go("/me")
        app.says("Prepare for the loss", "Choose guardians")

        # A device that was offline learns of a ballot after its vote has ended.
        net.end_vote(roof)
        app.run("for (const name of Object.keys(localStorage)) if (name.includes('old acts')) localStorage.removeItem(name)")
        app.driver.refresh()
        app.wait_text("It cast your ballot on “The roof”", ALERT)

        app.go("/me/sign-in?file")
        app.press("Other ways")
        app.enter("Key file", f"{net.keys}/dev.key")
        app.press("Open key file")
        app.says("This key was replaced")
        check_offer(app, appeal, True, former_key=True)


def test_proxies_of_a_secret_vote(context: Context) -> None:
    net = cooperative(context, 1, *PROTECTED)
    run(net, "delegate", "set", "dev", "--as", "cho")
    number = open_vote(net, "ben", "The roof", "--privacy", "secret")
    with App(context, net) as app:
        app.sign_in("dev")
        app.go(f"/proposal/{number}")
        app.vote("For")
        app.says("Now vote for cho")
        app.go("/")
        app.wait_text("yet to vote for 1 member", "#waiting")
        app.sign_in("cho")
        app.go("/")
        app.says("dev has not voted for you yet")

        key = request_key(app, "dev")
        app.go(f"/proposal/{number}")
        app.says("You cannot vote as a proxy here: 1 member must vote personally")
        app.lacks("Now vote for")
        await_recovery(app, "dev", key)
        app.driver.refresh()
        app.go(f"/proposal/{number}")
        app.says("You cannot vote as a proxy here: 1 member must vote personally")
        app.lacks("Now vote for")
        use_key(app, account(net, "cho"))
        app.go("/")
        app.says("dev cannot vote for you here")


def test_ballot_of_a_secret_proxy_settles_the_vote(context: Context) -> None:
    net = cooperative(context, 1, *PROTECTED)
    run(net, "delegate", "set", "dev", "--as", "cho")
    number = open_vote(net, "ben", "The roof", "--privacy", "secret")
    run(net, "vote", number, "for", "--only", "cho", "--as", "dev")
    with App(context, net) as app:
        app.sign_in("cho")
        app.go("/")
        app.wait_text("dev has voted on your behalf", "#represented")
        app.lacks("needs your vote")


def test_stopped_request_on_a_members_only_site(context: Context) -> None:
    """The objection ends the new key's access, so the node cannot report it."""
    net = cooperative(context, 1, *PROTECTED, settings=["http.access=members"])
    open_vote(net, "ben", "The roof")  # Names are proven only from the first checkpoint on.
    with App(context, net) as app:
        app.sign_in("ana")
        open_menu(app, "dev")
        app.press("New phone")
        app.go(app.value("[name=link]"))
        app.press("Make a new key")
        app.says("the old key may have stopped your request")
        link = app.value("[name=link]")
        key = link.split("/")[-3]
        app.sign_in("ana")
        vouch(app, link)
        use_key(app, key)
        app.go("/lost")
        app.says("you can vote now")
        run(net, "members", "object", 1, "--as", "dev")
        app.driver.refresh()
        app.look("private-stopped", "has been stopped since", "open the link below again and insist")
        app.lacks("you can vote immediately")
        link = app.value("[name=link]")
        app.sign_in("ana")
        vouch(app, link, "Insist on the new key")
        net.move_on(14 * DAY_S + 1)
        wait_until("the key is replaced", 60, lambda: net.nodes[0].rpc("member.get", name="dev")["account"] == key)
        use_key(app, key)
        app.go("/lost")
        app.says("You have access to your account again")


def test_proxies_of_a_public_vote(context: Context) -> None:
    """The names are those of the vote's snapshot, and a second device raises no alarm."""
    net = cooperative(context, 1, *PROTECTED)
    for name in "cho", "dev":
        run(net, "delegate", "set", "ben", "--as", name)
    number = open_vote(net, "ana", "The roof")
    run(net, "vote", number, "against", "--as", "cho")
    run(net, "delegate", "clear", "--all", "--as", "dev")
    with App(context, net) as app:
        app.sign_in("ben")
        app.go(f"/proposal/{number}")
        app.says("You also represent dev.")
        run(net, "vote", number, "for", "--as", "ben")
        app.says("You voted")
        app.wait("the receipt is checked", lambda: app.run("return Boolean(document.querySelector('[data-signed]'))"))
        app.lacks("Not your vote?")
        net.end_vote(number)
        for name, text in ("dev", "ben has voted on your behalf"), ("ana", "nobody voted for you"):
            app.sign_in(name)
            app.go(f"/proposal/{number}")
            app.says(text)


def test_proxy_during_an_open_item(context: Context) -> None:
    net = cooperative(context, 1, "meeting.notice_ms=1h")
    run(net, "meeting", "call", "--as", "ana", "--title", "General meeting", "--from", date_in(net, DAY_S),
        "--motion", "Accounts", "--motion", "Fee")
    net.move_on(DAY_S + 60)
    run(net, "meeting", "open", 1, 1, "--as", "ana")
    net.wait_state(1, "voting")
    with App(context, net) as app:
        app.sign_in("dev")
        app.go("/meeting/1?agenda=1")
        app.press("Name a proxy")
        app.says("before voting opens")
        app.wait_text("Accounts", "#proxy .open-votes")
        app.pick("Delegate", "ben")
        app.press("Delegate my vote")
        app.look("late-proxy", "Your proxy: ben")
        assert "Accounts" in app.text("#proxy-given .open-votes")
        assert "Fee" not in app.text("#proxy-given")
        app.sign_in("ben")
        app.go("/meeting/1?agenda=1")
        app.wait_text("Fee · You are the proxy of: dev", "#proxies")
        assert "Accounts" not in app.text("#proxies")
