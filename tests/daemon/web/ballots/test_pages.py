"""Browser tests of the web app in token-weighted networks, against real nodes.
With --soak, screenshots are saved in the build directory."""

import csv
import datetime
import json
import zoneinfo

import pytest

from lib.app import (DAY_S, HOSTILE, PARAMS, REVERSING, WARNING, App, account,
                     open_vote, run)
from lib.assertions import expect
from lib.brevity import check_ballot
from lib.browser import DESKTOP, PLAIN_HOST
from lib.chain_network import wait_status
from lib.clock import Clock
from lib.decisions import FRIEND, call, open_chains, vote_for
from lib.evm import COIN
from lib.pages import VOTERS, flip, network
from lib.safeguards import TERMS, as_guard, set_delay

# A browser is much slower on a busy machine. Each wait also has its own
# timeout.
pytestmark = pytest.mark.timeout(900)
ARTICLE = "The members share in the work. " * 30
HASH = "11" * 32
STARTED = datetime.datetime.now(zoneinfo.ZoneInfo("Europe/Berlin"))


def in_days(days):
    """Noon in the browser's time zone."""
    return (STARTED + datetime.timedelta(days)).replace(hour=12, minute=0, second=0,
                                                        microsecond=0)


def delegate_by_subject(app, net):
    app.go("/delegate")
    app.pick("Delegate", "ben")
    app.choose("Scope", "conditional")
    app.press("General")
    app.press("Statutes")
    app.press("Technical")
    app.choose("Last day", f"{in_days(30):%F}")
    app.look("delegate")
    app.press("Delegate my vote")
    app.look("power", "12,000 tokens", "General, Technical, Statutes", "Counts from",
             "Date not known")
    row, = run(net, "delegate", "list", "ana")
    expect("delegation", (row["target"], int(row["expires_ms"]) / 1000),
           (account(net, "ben"), in_days(30).timestamp() + DAY_S / 2 - 1))


def delegate_a_part(app, net):
    cho = account(net, "cho")
    app.lie("member.get", f"if (answer.account === '{cho}') answer.name = 'ben'")
    app.go(f"/delegate/{cho}")
    app.refuses("Delegate my vote")
    app.go(f"/delegate/{cho}")
    app.choose("Scope", "limited")
    app.enter("Amount in tokens", "1 500,25")
    app.press("Delegate my vote")
    app.says("At most 1,500.25 tokens")
    row, = run(net, "delegate", "list", "ana")
    expect("delegation", (row["target"], row["amount"]), (cho, "1500250000"))


def see_tokens_mature(app, net):
    app.go("/power")
    app.says("Counts from")
    net.move_on(1.1 * DAY_S)
    app.wait_text("500 tokens", "#matured")


def remove_the_key_elsewhere(app, net):
    """When another tab removes the active key, the page switches to the
    remaining key."""
    app.run("""await (await import("/lib/keyring.js")).dropKey(args[0]);
        document.dispatchEvent(new Event("visibilitychange"))""", account(net, "dev"))
    app.wait_text("ana", "#me")


def overrule_the_delegate(app, net):
    number = open_vote(net, "cho", "Solar panels for the warehouse", "--description",
                       "See https://example.org/roof. Not javascript:pwn() nor "
                       f"https://example.org@example.net/\n\n{REVERSING}",
                       "--action", f"text {HOSTILE}")
    app.go(f"/proposal/{number}")
    app.says("Your delegate ben has not voted yet")
    expect("links", app.run("return [...document.querySelectorAll('.prose a')]"
                            ".map((a) => a.href)"), ["https://example.org/roof"])
    app.press("Add a reason")
    app.enter("Reason", "It pays")
    run(net, "vote", number, "against", "--as", "ben", "--reason", REVERSING)
    run(net, "proposal", "veto", number, "--as", "cho", "--reason", REVERSING)
    app.says("Your delegate ben voted Against with your 12,000 tokens. "
             "Your vote takes precedence.",
             "Vetoes by council members: 1")
    app.keys(" off")
    expect("typing goes on", app.value("[name=reason]"), "It pays off")
    app.look("proposal", both=True)
    app.vote("For")
    app.says("Your vote is recorded")
    app.details("2 of 3 members")
    app.press("All ballots")
    app.look("voters", "It pays off", HOSTILE)
    app.press("Save as spreadsheet")
    rows = csv.DictReader(app.download(".csv").read_text("utf-8-sig").splitlines())
    expect("ballots", sorted((row["Name"], row["Choice"], row["Reason"]) for row in rows),
           [("ana", "For", "It pays off"), ("ben", "Against", "'" + REVERSING)])


def vote_on_several(app, net):
    app.go("/")
    numbers = [open_vote(net, "cho", "Open on Saturdays")]
    # A ballot updates only the count. The page reads its groups again when a vote opens.
    run(net, "vote", numbers[0], "for", "--as", "ben")
    numbers += [open_vote(net, "cho", title) for title in (HOSTILE, "A cargo bike")]
    app.look("home", "2 proposals need your vote", "Your delegate has voted", both=True)
    for number, choice in zip(numbers, ("Abstain", "Against")):
        app.go(f"/proposal/{number}")
        app.vote(choice)
        app.says("Your vote is recorded")
        expect("ballot", net.nodes[0].rpc("vote.get", proposal=number,
                                          account=account(net, "ana"))["choice"], choice.lower())
    app.press("Next item")
    app.wait_text("A cargo bike", "h1")


@pytest.mark.quick
def test_pages_tokens(context, record_property):
    """A token holder checks her voting power, delegates it, overrides her
    delegate while live updates arrive, and votes on several proposals with
    one signature."""
    net = network(context, "stake.maturity_ms=86400000")
    run(net, "stake", "transfer", "ana", "500", "--as", "cho")
    with App(context, net, full=True) as app:
        app.sign_in("ana")
        delegate_by_subject(app, net)
        overrule_the_delegate(app, net)
        vote_on_several(app, net)
        record_property("show", "votes cast in a browser were counted in the ledger")
        app.go("/delegates")
        app.look("delegates", "Represents 1 member with 12,000 tokens", HOSTILE)
        app.go("/proposals")
        app.enter("Search", "SOLAR")
        app.wait("the list is filtered", lambda: "cargo" not in app.text("main"))
        app.look("proposals", "Solar panels")
        app.go("/power")
        app.press("End this delegation")
        app.says("Saved")
        expect("delegations", run(net, "delegate", "list", "ana"), [])
        delegate_a_part(app, net)
        app.sign_in("dev")
        for path in ("/power", "/proposal/1"):
            app.go(path)
            app.says("Have 1 token sent to your public key")
            app.lacks("Cast my vote")
        remove_the_key_elsewhere(app, net)
        see_tokens_mature(app, net)


def write_statutes(app, net):
    statutes = "".join(f"# Article {n + 1}\n{ARTICLE}\n\n"
                       for n in range(275 if app.context.soak else 25))
    app.go("/propose")
    app.choose("Subject", "constitutional")
    app.enter("Title", "x" * 203)
    app.choose("Text", statutes)
    app.driver.refresh()
    app.press("Preview")
    app.says("This is 3 characters too long")
    app.enter("Title", "Statutes")
    app.press("Choose the dates")
    app.choose("Voting opens", f"{in_days(2):%FT%R}")
    app.choose("Voting ends", f"{in_days(9):%FT%R}")
    app.press("+ Change of a rule")
    app.choose("Rule", "standard.quorum_bp")
    app.enter("New value in per cent", "12,5")
    app.press("More options")
    app.press("Also offer")
    app.press("+ Registrars")
    app.pick("Members", "ana")
    app.enter("Approvals needed", "1")
    app.look("propose", both=True)
    app.press("Preview")
    app.look("preview", "Sets “Quorum (General)” to 12.5%", "10%", "will be: ana")
    app.press("Save as draft")
    app.press("Edit", "#author")
    app.enter("Title", "New statutes")
    app.press("Preview")
    app.press("Submit for a vote")
    app.look("statutes", "Your proposal is submitted", "12:00")
    made = net.nodes[0].rpc("proposal.get", proposal=1)
    expect("proposal", (made["title"], made["description"] == statutes.strip(),
                        made["actions"][0]["value"], made["actions"][1]["members"]),
           ("New statutes", True, "1250", [account(net, "ana")]))
    expect("dates", [int(made[f"voting_{end}_ms"]) / 1000 for end in ("start", "end")],
           [in_days(2).timestamp(), in_days(9).timestamp()])


def read_statutes(app):
    app.lacks("Article 25")
    app.media(printed=True)
    app.says("Article 25")
    app.lacks("Share")
    app.media()
    app.press("Contents")
    app.press("Article 25")
    app.wait_text("Article 25", "h3:focus")
    app.press("Withdraw the proposal")
    app.enter("Reference", HOSTILE, "#author")
    app.press("Withdraw the proposal", "form")
    app.says("Cancelled", HOSTILE)


@pytest.mark.slow
def test_pages_propose(context):
    """A long proposal with dates and actions reaches the ledger as previewed,
    by way of a draft, and a council member can read and approve a council
    act."""
    net = network(context, "council.expiry_ms=86400000")
    with App(context, net, DESKTOP) as app:
        app.sign_in("cho")
        write_statutes(app, net)
        read_statutes(app)
        run(net, "council", "act", "--as", "ben", "--title", HOSTILE,
            "--action", "parameter proposal.max_open=2",
            "--revert", "parameter proposal.max_open=16")
        app.go("/council")
        app.look("council", "Needs approval")
        app.lie("council.act", "answer.actions[0].value = '9'")
        app.press(HOSTILE)
        app.refuses("Approve")
        app.go("/council/1")
        app.look("council-act", "Sets “Open proposals per member” to 2")
        app.press("Approve")
        app.press("Open", "dl")
        app.says("Otherwise it is reversed as follows")
        check_ballot(app)
        app.lie("proposal.get", "answer.ratifies = null")
        app.go(app.driver.current_url)
        app.says(WARNING)
        # The ballot must make its own check, also if the page's proof never arrives.
        app.run("customElements.get('gov-text-check').prototype.prove = () => {}")
        app.go(app.driver.current_url)
        app.press("For", ".choices")
        app.refuses("Cast my vote")
        app.go(f"/details/{open_vote(net, 'ben', 'Sell the roof')}")
        app.says("A veto is possible until the result is known")
        app.press("Veto it")
        app.enter("Reason", "It rains", "#veto")
        app.press("Veto it", "form")
        app.says("Vetoes by council members: 1", "It rains")
        read_vetoed_vote(app, net)


def read_late_veto(app):
    """The form stays while the validators are signing, and disappears once they have signed."""
    for state, words in (("signing", "at any moment"), ("certified", "the guards can still stop")):
        app.go("/council")
        app.lie("execution.list", f"answer.executions = [{{state: '{state}'}}]")
        app.run("lies['proposal.get'] = (answer) => ({ ...answer, state: 'queued', execute_after_ms: '1' })")
        app.go("/details/1")
        app.says(words)
        expect(f"the form for a {state} chain batch", "Veto it" in app.text("#veto"), state == "signing")
    app.lie()
    app.go("/")


def read_vetoed_vote(app, net):
    """Lists mark a vetoed vote during and after voting, and an act that was not ratified."""
    number = open_vote(net, "ben", "Sell the garden")
    run(net, "vote", number, "for", "--as", "ben")
    run(net, "vote", number, "for", "--as", "ana")
    for name in ("ben", "cho"):
        run(net, "proposal", "veto", number, "--as", name, "--reason", "Unlawful")
    app.go("/")
    app.wait_text("It will not take effect", f"#vetoed #proposal-{number}")
    expect("a trend", "Would pass" in app.text("#vetoed"), False)
    app.go(f"/proposal/{number}")
    app.says("It will not take effect", "Your vote counts in that case", "Cast my vote")
    net.end_vote(number)
    net.wait_state(number, "cancelled")
    net.move_on(30 * DAY_S)
    net.wait_state(net.nodes[0].rpc("council.act", act=1)["ratification"], "rejected")
    app.go("/")
    app.wait_text("Vetoed", f"#results #proposal-{number}")
    app.go("/council")
    app.wait_text("Sell the garden", "#vetoed")
    app.wait_text("Reversed", "#act-1")
    app.go("/?all=1&state=cancelled")
    app.says("Sell the garden")
    app.lacks("Sell the roof")


def edit_without_change(app, net, kind, *actions):
    """Editing only the title of a draft must leave its actions unchanged."""
    words = [word for action in actions for word in ("--action", action)]
    number = run(net, "proposal", "submit", "--draft", "--as", "cho", "--title", kind,
                 "--type", kind, *words)["proposal"]
    before = net.nodes[0].rpc("proposal.get", proposal=number)
    app.go(f"/propose/{number}")
    app.enter("Title", "Edited")
    app.press("Preview")
    app.press("Save as draft")
    app.look(f"draft-{number}", "Saved")
    after = net.nodes[0].rpc("proposal.get", proposal=number)
    expect("draft", (after["title"], after["actions"]), ("Edited", before["actions"]))


@pytest.mark.slow
def test_pages_treasury(context):
    """A payment proposed in the browser shows the balances before and after it,
    and is executed on a real EVM chain."""
    net = context.network(validators=1, chains=1, voters=VOTERS,
                          council="threshold=2 delayed=2 ben,cho", params=[
        *PARAMS, "treasury.delay_ms=0", "treasury.voting_ms=600000"], clock=Clock(context))
    chain, = net.chains
    open_chains(net)
    with App(context, net) as app:
        app.sign_in("cho")
        app.go("/propose")
        app.choose("Subject", "treasury")
        app.enter("Title", "Pay the roofer")
        app.press("+ Payment")
        app.enter("Amount", "1,500")
        app.enter("Recipient", FRIEND[:-1])
        app.press("Preview")
        app.says("without thousands separators")
        for amount, words in (("0", "an amount above 0"), (f"0.{1:019}", "at most 18 decimal places")):
            app.enter("Amount", amount)
            app.refuses("Preview", words)
        app.enter("Amount", "1.5")
        app.press("Preview")
        app.says("incomplete or mistyped")
        app.enter("Recipient", FRIEND)
        app.press("Preview")
        left = chain.balance(chain.treasury) / COIN - 1.5
        app.look("payment", "Pays 1.5 coins", "it would succeed", f"{left:,} coins")
        app.press("Submit for a vote")
        app.look("payment-ballot", "Cast my vote", "Pays 1.5 coins from the treasury")
        check_ballot(app)
        app.wait("the recipient is shown", lambda: FRIEND.lower() in app.text("#does").lower())
        read_late_veto(app)
        vote_for(net, [1], ["cho"])
        edit_without_change(
            app, net, "technical",
            call(chain, chain.parameters, "set(bytes32,uint256)", f"0x{HASH}", 77))
        app.says("The gateway calls our settings contract", ", 77)", "Afterwards\n77")
        if context.soak:
            # An account has three drafts at most.
            run(net, "proposal", "cancel", 2, "--as", "cho")
            edit_without_change(app, net, "technical", f"upgrade 99 {HASH} 1000000",
                                "reputation ben research 2.125", f"text {HOSTILE}")
            edit_without_change(app, net, "treasury",
                                f"transfer {chain.id} {chain.token} {FRIEND} {COIN + 1}")
            edit_without_change(
                app, net, "constitutional", "council threshold=2 delayed=1 ana,ben",
                f"validators add {HASH} 7", "parameter standard.voting_ms=5400000",
                "parameter standard.mechanism=1")
        net.end_vote(1)
        net.wait_state(1, "executed", seconds=120)
        expect("paid", chain.balance(FRIEND), 3 * COIN // 2)
        app.go("/treasury")
        app.look("treasury", "Pay the roofer", "Paid")


@pytest.mark.slow
def test_pages_contract_calls(context):
    """The app completes a call from a simulation, refuses a payment that would be
    lost, explains changes of the safeguards, and reports a frozen gateway."""
    net = context.network(validators=1, chains=1, voters=VOTERS, params=PARAMS)
    chain, = net.chains
    open_chains(net)
    with App(context, net) as app:
        app.sign_in("cho")
        app.go("/propose")
        app.choose("Subject", "treasury")
        app.enter("Title", "Approve")
        app.press("+ Payment")
        app.enter("Amount", "1")
        app.enter("Recipient", chain.vault)
        app.press("Preview")
        app.says("Nobody could use funds at this address")
        app.press("Remove")
        app.press("+ Call by the gateway")
        app.enter("Address of the contract", chain.token)
        app.enter("Call data", chain.cast("calldata", "approve(address,uint256)", FRIEND, 1))
        app.enter("Coins to send", "0")
        app.press("Preview")
        app.says("The gateway makes this call", "fails unless the contract returns", "it would succeed")
        edit_without_change(app, net, "constitutional", *(
            call(chain, chain.gateway, *words) for words in (
                (f"amendTerms(uint8,{TERMS})", 2, "(0,172800,0,0,[],0,[],0)"),
                ("setLimit(address,uint112)", chain.vault, 3 * COIN // 2),
                ("replaceGuards(address[],uint8)", f"[{FRIEND}]", 1),
                ("handOver(bytes32,bytes,uint64,uint64)", f"0x{HASH}", f"{FRIEND}{7:024x}", 1, 0))))
        app.says("Delay of large payments\n2 days", "a total of 1.5 tokens",
                 "Replaces the guards", "Gives all funds", "weight 7")
        edit_without_change(app, net, "constitutional", f"reconcile {chain.id} -12.5")
        app.says("to −12.5 tokens")
        edit_without_change(app, net, "constitutional",
                            f"close-chain {chain.id} stake-to={FRIEND}")
        app.says("Gives up our contracts", "are first paid to")
        set_delay(chain)
        as_guard(chain, "freeze()")
        wait_status(net.nodes[0], "the gateway is frozen", lambda row: "frozen_since_ms" in row)
        app.go("/treasury")
        app.look("frozen", "The guards froze the funds", "Do not deposit tokens now")


@pytest.mark.slow
def test_pages_lies(context):
    """The app warns about altered responses and never reports a ballot as
    counted without a valid receipt."""
    net = network(context)
    for title in ("Sell the roof", "Mend the roof"):
        open_vote(net, "cho", title)
    with App(context, net) as app:
        app.sign_in("ana")
        app.lie("proposal.get", "answer.title = 'Free cake'")
        app.go("/proposal/1")
        app.look("warning", WARNING)
        app.lacks("Free cake")
        other = json.dumps({**net.nodes[0].rpc("proposal.get", proposal=2), "proposal": 1})
        app.lie("proposal.get", f"return {other}")
        app.go("/proposal/1")
        app.says(WARNING)
        app.lacks("Cast my vote")
        app.lie("receipt.get", flip("answer.receipt"))
        app.go("/proposal/1")
        app.vote("Against")
        app.says(WARNING)
        app.lacks("recorded")
        app.lie("state.proof", flip("answer.records[0].value"))
        app.press("Receipt")
        app.says(WARNING)
        app.lacks("Counted")
        net.end_vote(1)
        for change in ("answer.tally.choices.for.weight = '9'", "answer.state = 'passed'",
                       "answer.ratifies = 1"):
            app.lie("proposal.get", change)
            app.go("/proposal/1")
            app.says(WARNING)
        app.run("localStorage.network = JSON.stringify('ab'.repeat(32))")
        app.driver.refresh()
        app.says("belongs to a different network")


def check_languages(app):
    for code, words in (("de", "Noch 19 Stunden"), ("es", "Quedan 19 horas"),
                        ("fr", "Encore 19")):
        app.click(f"footer option[value={code}]")
        app.look(f"proposal-{code}", words)
    app.click("footer option[value=en]")
    app.says("19 hours left")


def check_amounts(app):
    read = {"1,5": "1500", "1.5": "1500", " 1\u202f500,25 ": "1500250", "0.125": "125",
            "1 000 000": "1000000000", "1,1250": "1125", **dict.fromkeys([
                "1'5", "1’500", "1 5", "12 50", "1.500", "1,500", "1000.000",
                "1.500,25", "0.0001", "-1", "1e3", ""])}
    expect("thousandths", app.run("""const { parseDecimal } = await import("/lib/format.js");
        return Object.fromEntries(args.map((text) => [text, parseDecimal(text, 3)]))""",
                                  *read), read)
    for tag, shown in (("de-DE", "12.000,5"), ("es-ES", "12.000,5"), ("es-419", "12,000.5"),
                       ("fr-FR", "12\u202f000,5"), ("en", "12,000.5")):
        expect(tag, app.run("""
            Object.defineProperty(navigator, "languages", { value: args, configurable: true });
            await (await import("/lib/words.js")).loadLanguage(args[0].slice(0, 2));
            return (await import("/lib/format.js")).decimal(120005, 1)""", tag), shown)


def doubt_an_old_name(app, net):
    """The app asks for confirmation, because no state record proves the names
    in this genesis."""
    ben = account(net, "ben")
    app.go(f"/delegate/{ben}")
    app.run("window.confirm = (text) => { window.question = text; return false; }")
    app.refuses("Delegate my vote", "Nothing was sent")
    expect("the key is shown", ben in app.run("return question"), True)
    app.run("window.confirm = () => true")
    app.press("Delegate my vote")
    app.says("Saved")


def check_prompt_refresh(app, net):
    """The size of the register does not delay a change."""
    app.go("/details/1")
    app.says("This device has checked these figures")
    app.run("""window.bcai.session.voters = 10000;
        Math.random = () => 0.999""")
    run(net, "vote", 1, "for", "--as", "ben")
    run(net, "proposal", "veto", 1, "--as", "ben", "--reason", "Too dear")
    app.says("2 of 3 members", "Too dear")


def make_and_remove_a_key(app):
    app.go("/key")
    app.look("sign-in")
    app.press("Other ways")
    app.enter("Key file", __file__)
    app.press("Open key file")
    app.says("is not a supported key file")
    app.press("Make a key")
    app.find("#recovery-code")
    app.go("/me")
    app.press("Sign out")
    question = app.driver.switch_to.alert
    expect("warned", "ONLY copy" in question.text, True)
    question.accept()
    app.says("New here?")


def outlast_the_node(app, net):
    app.allow("net::ERR_")
    net.nodes[0].stop()
    app.says("No connection")
    net.nodes[0].start()
    net.end_vote(1)
    app.says("Passed", "Result")
    app.lacks("No connection")


@pytest.mark.slow
def test_pages_visitor(context):
    """On protocol version 5 a visitor can read in four languages, sign in and
    vote, while a page served without TLS from a host other than localhost is
    read-only and explains why."""
    net = network(context, "protocol=5", settings=[f"http.hosts={PLAIN_HOST}"],
                  voters=VOTERS + [(f"guest{n}", 0, 0) for n in range(50)])
    open_vote(net, "cho", "Mend the roof")
    with App(context, net) as app:
        app.go("/")
        app.look("visitor", "Mend the roof", "To take part")
        for path, words in (("/proposal/99", "nothing at this address"),
                            ("/proposal/-1", "nothing at this address"),
                            ("/../x", "nothing at this address"),
                            ("/treasury", "has no funds on a blockchain")):
            app.go(path)
            app.says(words)
        app.go("/members")
        app.lacks("guest49")
        app.press("Show more")
        app.says("ben", "guest49")
        # The node pages a list that is too long to sort.
        app.run("bcai.session.voters = 20001")
        app.go("/people")
        app.says("too large to sort")
        app.run("bcai.session.voters = 54")
        app.lacks("guest49")
        app.press("Show more")
        app.says("ben", "guest49")
        # A search does not read on after a full page that has a match.
        app.lie("proposal.list", """const [roof] = answer.proposals;
            answer.proposals.push(...Array(199).fill({ ...roof, title: "Other" }));
            answer.cursor = "0";""")
        app.go("/proposals?search=roof")
        app.says("Mend the roof", "Show more")
        assert app.text("main").count("Mend the roof") == 1
        app.lie()
        make_and_remove_a_key(app)
        app.sign_in("ana")
        app.press("Read and vote")
        check_languages(app)
        check_amounts(app)
        app.vote("For")
        app.says("Your vote is recorded")
        app.press("Receipt")
        app.says("Counted")
        check_prompt_refresh(app, net)
        doubt_an_old_name(app, net)
        app.allow("Cross-Origin-Opener-Policy header has been ignored")
        app.url = app.url.replace("127.0.0.1", PLAIN_HOST)
        for path in ("/key", "/join/ab/cd", "/proposal/1"):
            app.go(path)
            app.says("This connection is not encrypted")
            expect("fields", app.run("return document.querySelector('main input')"), None)
        app.look("no-tls", "This device has checked these figures")
        outlast_the_node(app, net)
        app.resize(DESKTOP)
        app.media(dark=True, printed=True)
        app.screenshot("printed")
