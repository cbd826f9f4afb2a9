"""Browser test of voting power from a token, against anvil. Skipped without anvil or a browser."""

import csv
import re
from typing import Any

import pytest

from lib.anvil import CHAIN_ID, KEYS
from lib.app import DAY_S, PARAMS, WARNING, App, run
from lib.assertions import expect
from lib.brevity import check_ballot
from lib.browser_wallet import BrowserWallet
from lib.chain_network import SharedClock
from lib.clock import Clock
from lib.context import SOURCE, Context
from lib.decisions import FRIEND
from lib.evm import COIN
from lib.network import wait_until
from lib.quiet import TIMERS, expect_quiet
from lib.rpcproxy import RpcProxy
from lib.safe import create_safe, execute_as_safe
from lib.token_power import (FAUCET, STEPPED, Token, Wallet, attach_safe, next_reading,
                             start_network, token_chain, wait_reading, word)

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1200)]

ADA, BEN, CHO, DEV = (Wallet(name) for name in ("ada", "ben", "cho", "dev"))
CONNECT = "Connect Test Wallet"
COUNTED = "Your vote is recorded"
NO_POWER = "had no voting power"
# Steps of the clock are no outage of the endpoint.
RULES = [*PARAMS, "treasury.delay_ms=0", "treasury.voting_ms=70200000", "treasury.timelock_ms=0",
         "power.hold_max_ms=1000", "proposal.min_stake=100000000", "vote.min_stake=1000000"]
SUBMIT = """const { client, entry } = bcai.session;
const gov = await import("/protocol/index.js");
await gov.attestPower(client, entry.key, entry.grant);
return (await client.send(entry.key, { submit: { type: "standard", ...args[0] } })).proposal;"""
# The package's example, and the proof of its result.
LIBRARY = """const gov = await import("/protocol/index.js");
const { connectWallet, keyFromSeed, newSeed, signGrant, newGrant, attestPower } = gov;
const client = await gov.connect(), [proposal] = args, { id } = await client.proposal(proposal);
const { provider } = (await import("/lib/wallets.js")).walletOffers()[0];
%s
const { height } = await client.call("node.status");
const { value } = await gov.provenPower(client, wallet.address, height);
const { snapshot_epoch } = (await gov.provenProposal(client, proposal)).value;
return [value.key === key.account, value.issued_s === grant.issued_s,
    `${value.values.find(({ reading }) => reading === snapshot_epoch).power}`,
    (await gov.provenBallot(client, proposal, gov.holderAccount(wallet.address))).value.choice];"""


def short(address: Any) -> str:
    return f"{str(address)[:6]}…{str(address)[-4:]}"


def key_of(address: Any) -> str:
    return word(address)


def new_device(app: App, wallet: BrowserWallet, holder: Wallet, path: str) -> None:
    app.wipe()
    wallet.select_account(holder.secret[2:])
    app.open(app.url)
    app.go(path)


def sign_in(app: App, wallet: BrowserWallet, holder: Wallet, path: str) -> None:
    new_device(app, wallet, holder, path)
    app.press(CONNECT)
    app.wait_text(short(holder), "#me")


def choices(app: App, number: int) -> dict[str, str]:
    rows = app.net.nodes[0].rpc("vote.list", proposal=number)["votes"]
    return {row["account"]: row["choice"] for row in rows}


def propose_payment(app: App, wallet: BrowserWallet) -> None:
    new_device(app, wallet, ADA, "/propose")
    wallet.select_chain(1)
    with wallet.prompting("hold"):
        app.press(CONNECT)
        wallet.release()
        wallet.release("reject")
        app.says("rejected in your wallet")
    expect("keys after a rejection",
           app.run("return (await import('/lib/keyring.js')).listKeys()"), [])
    app.press(CONNECT)
    app.choose("Subject", "treasury")
    wallet.select_chain(CHAIN_ID)
    app.enter("Title", "Pay the translator")
    app.press("+ Payment")
    app.enter("Amount", "2.5")
    app.enter("Recipient", FRIEND)
    app.press("Preview")
    app.says("Pays 2.5 coins", "enough delegated tokens")
    app.lacks("deposit")
    app.press("Submit for a vote")
    app.says("Pay the translator")
    app.net.wait_state(1, "voting")
    app.go("/proposal/1")
    app.look("token-ballot", "You vote with 6,000 ", "Pays 2.5 coins", both=True)
    check_ballot(app)
    app.vote("Against")
    app.says(COUNTED)
    app.details("1 address has voted", "Voting power as of")


def vote_during_outage(app: App, wallet: BrowserWallet, proxy: RpcProxy) -> None:
    """A first-time voter needs one signature and only the keyboard."""
    signed = len(wallet.prompts("personal_sign"))
    new_device(app, wallet, BEN, "/proposal/1")
    app.look("token-visitor", "Voting costs no gas", both=True)
    proxy.mode = "html"
    app.tab_to("[name=wallet-connect] button")
    app.keys("\n")
    app.says("voting power is unknown")
    app.lacks(NO_POWER)
    app.tab_to(".choices input")
    app.keys(" ")
    app.tab_to("[name=vote] button.primary")
    app.keys("\n")
    app.look("token-outage", "Keep this page open")
    app.press("Stop waiting")
    app.says("Nothing was sent")
    app.driver.refresh()
    app.press("Cast my vote")
    app.says("Keep this page open")
    proxy.mode = "pass"
    app.says(COUNTED)
    expect("signatures", len(wallet.prompts("personal_sign")), signed + 1)
    expect("transactions", wallet.prompts(), [])

    wallet.select_account(CHO.secret[2:])
    app.go("/proposal/1")
    app.press("Change my vote")
    app.look("token-switched", f"Your wallet has selected {short(CHO)}")


def delegate(app: App, wallet: BrowserWallet) -> None:
    app.press(f"Continue as {short(CHO)}")
    app.look("token-undelegated", NO_POWER, "You own 500 ", "but have not delegated",
             "next reading of the token, which is due on", both=True)
    app.lacks("Cast my vote")
    with wallet.prompting("reject"):
        app.press("Delegate to myself")
        app.says("rejected in your wallet")
    app.press("Delegate to myself")
    app.says("a voting power of 500 ", NO_POWER)
    app.lacks("have not delegated")
    for code, words in (("de", "kein Stimmgewicht"), ("es", "no tenía poder de voto"),
                        ("fr", "aucun poids de vote"), ("en", NO_POWER)):
        app.click(f"footer option[value={code}]")
        app.look(f"token-none-{code}", words)


def vote_as_safe(app: App, wallet: BrowserWallet, safe: str) -> None:
    """Two owners sign, one of them through the link, with a reload in between."""
    new_device(app, wallet, DEV, "/proposal/1")
    app.press("Vote for a Safe")
    app.press(CONNECT)
    app.enter("Address of the Safe", BEN.address)
    app.press("Prepare the message")
    app.says("no contract at this address")
    app.enter("Address of the Safe", f"eth:{safe}")
    app.press("Prepare the message")
    app.press("Sign as an owner")
    app.says("1 of 2")
    app.driver.refresh()
    app.look("token-safe", "1 of 2", both=True)
    app.go(app.value("[name=link]"))
    wallet.select_account(BEN.secret[2:])
    app.driver.refresh()
    app.press("Sign as an owner")
    app.says("does not belong to an owner")
    wallet.select_account(KEYS[0])
    app.driver.refresh()
    app.press("Sign as an owner")
    app.look("token-safe-owner", "Anybody can make such a link", "Send this signature")
    signature = app.text("#owner-signature")
    app.go("/wallet")
    app.enter("Signature", BEN.sign("another message"))
    app.press("Add the signature")
    app.says("does not belong to an owner")
    app.enter("Signature", signature)
    app.press("Add the signature")
    app.says("The owners have signed")
    app.go("/proposal/1")
    app.says("You vote with 1,000 ")
    app.wait_text(short(safe), "#me")
    app.lacks("Your wallet has selected")
    app.vote("Abstain")
    app.says(COUNTED)


def change_on_new_device(app: App, wallet: BrowserWallet) -> None:
    sign_in(app, wallet, ADA, "/proposal/1")
    app.says("You voted", "Against")
    app.press("Change my vote")
    app.vote("For")
    app.says(COUNTED)
    app.press("Receipt")
    app.look("token-receipt", "Counted", ADA.address)


def elect(app: App) -> list[int]:
    """Vote in a sealed election and on a motion."""
    election = {"kind": "election", "method": "approval", "seats": 1,
                "options": [{"label": "Lake"}, {"label": "Hills"}]}
    numbers = [app.run(SUBMIT, content) for content in (
        {"title": "Next meeting", "privacy": "sealed", "actions": [election]}, {"title": "A motion"})]
    for number in numbers:
        app.net.wait_state(number, "voting")
    app.go("/")
    app.look("token-home", "Next meeting", "A motion")
    for number, choice in zip(numbers, ("Hills", "Against"), strict=True):
        app.go(f"/proposal/{number}")
        app.says("You vote with")
        check_ballot(app)
        app.press(choice, "#ballot")
        app.press("Cast my vote")
        app.named("main a", "Receipt")
    return numbers


def replace_from_library(app: App, number: int) -> None:
    example = re.findall(r"```javascript\n(.*?)```", (SOURCE / "contrib/npm/README.md").read_text(),
                         re.S)[0]
    expect("the example's proven result", app.run(LIBRARY % example, number),
           [True, True, "6000000000", "for"])
    app.go("/")
    app.says(f"Another device now votes for {short(ADA)}")
    app.press(CONNECT)
    app.wait_text(short(ADA), "#me")


def check_pages(app: App, safe: str) -> None:
    for path, words in (("/delegate", "delegate with the token itself"),
                        ("/lost", "no guardians"), ("/members", "no list of members"),
                        (f"/member/{key_of(BEN)}", BEN.address), ("/account", ADA.address),
                        ("/power", "votes with 6,000 "), ("/home", "Treasury"),
                        ("/voters/1", safe)):
        app.go(path)
        app.look("token-" + path.split("/")[1], words)
    app.press("Save as spreadsheet")
    rows = csv.DictReader(app.download(".csv").read_text("utf-8-sig").splitlines())
    expect("exported power", {row["Address"]: row["Total weight"] for row in rows},
           {ADA.address: "6000", BEN.address: "2500", safe: "1000"})
    app.go("/people")
    app.lacks("Delegates")
    genesis = app.net.nodes[0].status()["genesis_hash"]
    app.open(f"{app.url}/embed.html#1/{genesis}/en")
    app.says("3 addresses have voted", "8,500 ", "has checked these figures")
    app.open(app.url)


def check_results(app: App, election: int) -> None:
    app.go(f"/proposal/{election}")
    app.wait_text("Hills", ".winners")
    app.go("/minutes/1")
    app.look("token-minutes", "Passed", "Voting power as of")
    app.press("Download the full record")
    recounted = run(app.net, "tally", 1, "--record", app.download(".json"),
                    "--genesis-hash", app.net.nodes[0].status()["genesis_hash"])
    expect("the record's reading", recounted["reading"]["block_hash"],
           app.net.nodes[0].rpc("power.get", proposal=1)["reading"]["block_hash"])
    app.lie("proposal.get", "answer.tally.eligible.weight += '0'")
    app.go("/proposal/1")
    app.says(WARNING)
    app.lie()


def stand(app: App, wallet: BrowserWallet, chain: Any) -> None:
    """The app requests the power in the reading of the nominations, which is not the newest."""
    app.run(SUBMIT, {"title": "Board", "actions": [
        {"kind": "election", "office": "board", "method": "approval", "seats": 1, "options": []}]})
    wait_reading(app.net, chain, DAY_S)
    sign_in(app, wallet, BEN, "/power")
    app.go("/offices")
    app.press("Stand for this office")
    app.press("Submit my candidacy")
    app.says("You are on the list")


def test_pages_token_power(context: Context) -> None:
    """Holders who deposited nothing pass a payment, and a Safe pays it."""
    clock = Clock(context).for_all_processes()
    with token_chain(context) as chain:
        token, proxy = Token(chain), RpcProxy(chain.url)
        token.fund(ADA, 6000)
        token.fund(BEN, 2500)
        token.mint(CHO, 500)
        net = start_network(context, token, proxy.url, clock=clock, params=RULES,
                            words=["--office", "board seats=1 method=approval nominations=3d"])
        safe = chain.cast("to-check-sum-address", attach_safe(net, chain))
        chain.rpc("anvil_setBalance", safe, hex(7 * COIN))
        token.mint(safe, 1000)
        execute_as_safe(chain, safe, FAUCET, token.address,
                        chain.selector("delegate(address)") + word(safe))
        execute_as_safe(chain, safe, FAUCET, safe, chain.selector(
            "addOwnerWithThreshold(address,uint256)") + word(DEV) + word(2))
        chain.finalise()
        wait_reading(net, chain, DAY_S)

        with App(context, net) as app, BrowserWallet(app, chain) as wallet:
            app.go("/")
            propose_payment(app, wallet)
            vote_during_outage(app, wallet, proxy)
            delegate(app, wallet)
            vote_as_safe(app, wallet, safe)
            change_on_new_device(app, wallet)
            expect("ballots", choices(app, 1),
                   {key_of(ADA): "for", key_of(BEN): "for", key_of(safe): "abstain"})
            election, motion = elect(app)
            replace_from_library(app, motion)
            check_pages(app, safe)

            before = chain.balance(FRIEND)
            net.end_vote(motion)
            wait_until("the Safe has paid", 180, lambda: chain.finalise()
                       or chain.balance(FRIEND) == before + 25 * COIN // 10)
            expect("the Safe's balance", chain.balance(safe), 45 * COIN // 10)
            check_results(app, election)

            net.move_on(181 * DAY_S)
            app.open(app.url)
            app.says("has expired")
            app.press(CONNECT)
            app.wait_text(short(ADA), "#me")
            app.go("/power")
            app.says("votes with 6,000 ")
            sign_in(app, wallet, CHO, "/power")
            app.says("votes with 500 ")
            stand(app, wallet, chain)
            app.go("/account")
            app.press("Sign out")
            app.says("Vote with your wallet")
        proxy.close()


def test_pages_token_balances(context: Context) -> None:
    """With balances, no page mentions delegation, and a late buyer learns when tokens count."""
    with token_chain(context) as chain:
        token = Token(chain, "NoVotesToken", decimals=6)
        token.mint(ADA, 6000)
        chain.finalise()
        net = start_network(context, token, params=["checkpoint.ms=50", "epoch.length_ms=86400000"])
        wait_until("the token is read", 60, lambda: net.nodes[0].rpc("power.get")["reading"])
        token.transfer(ADA, BEN, 500)
        with App(context, net) as app, BrowserWallet(app, chain) as wallet:
            app.open(app.url)
            sign_in(app, wallet, BEN, "/power")
            app.look("token-balances", NO_POWER, "voting power of 500 ", "tokens in each wallet")
            app.lacks("elegate")
            sign_in(app, wallet, ADA, "/power")
            app.says("votes with 6,000 ")


def test_pages_token_scale(context: Context) -> None:
    """After the supply has outgrown the unit of voting power, pages still show true amounts."""
    clock, amount = Clock(context).for_all_processes(), f"{10 ** 12:,} "
    with token_chain(context) as chain:
        token = Token(chain, "NoVotesToken", decimals=6)
        token.mint(BEN, 6000)
        chain.finalise()
        net = start_network(context, token, clock=clock, params=RULES)
        token.mint(ADA, 10 ** 12)
        chain.finalise()
        wait_reading(net, chain, DAY_S)
        node = net.nodes[0]
        linked = node.cli("power", "link", "ada", "--evm", ADA.save(net), expect=0).data
        expect("the scale", linked["scale"], 2)
        net.wait_state(net.propose("ada"), "voting")
        node.cli("vote", "1", "for", "--as", "ada", expect=0)
        with App(context, net) as app, BrowserWallet(app, chain) as wallet:
            app.open(app.url)
            sign_in(app, wallet, BEN, "/power")
            app.says("votes with 6,000 ")
            app.go("/proposal/1")
            app.says("You vote with 6,000 ")
            app.open(f"{app.url}/embed.html#1/{node.status()['genesis_hash']}/en")
            app.says(amount, "has checked these figures")


def test_pages_token_entrance(context: Context) -> None:
    """A members-only site admits a holder after one signature, and no address without power."""
    with token_chain(context) as chain:
        token = Token(chain, "TimestampToken", decimals=6)
        token.fund(ADA, 6000)
        chain.finalise()
        net = start_network(context, token, settings=["http.access=members"],
                            params=RULES)
        wait_until("the token is read", 60, lambda: net.nodes[0].rpc("power.get")["reading"])
        with App(context, net) as app, BrowserWallet(app, chain) as wallet:
            app.before_pages(TIMERS)
            app.go("/power")
            app.press(CONNECT)
            app.look("token-entrance", "Only holders with voting power", NO_POWER)
            wallet.select_account(ADA.secret[2:])
            app.press(f"Continue as {short(ADA)}")
            app.says("My voting power", "votes with 6,000 ")
            net.wait_state(app.run(SUBMIT, {"title": "A grant"}), "voting")
            for path in "/power", "/wallet", "/", "/proposal/1":
                app.go(path)
                with expect_quiet(app):
                    chain.finalise()


def revoke_as_safe(app: App, wallet: BrowserWallet, safe: str) -> None:
    """Unlike a signature, reading a Safe needs its chain. The owner signs through the link."""
    with wallet.prompting("hold"):
        app.press(CONNECT, "#revoke-safe")
        wallet.release()
        wallet.release("reject")
        app.says("Your wallet is on another chain")
    wallet.select_chain(CHAIN_ID)
    wallet.select_account(KEYS[0])
    app.driver.refresh()
    app.enter("Address of the Safe", safe)
    app.press("Prepare the message")
    app.says("0 of 1")
    app.go(app.value("[name=link]"))
    app.press("Sign as an owner")
    app.look("token-revoke-owner", "no device can vote for the Safe", "Send this signature")
    signature = app.text("#owner-signature")
    app.go("/wallet/revoke")
    app.enter("Signature", signature)
    app.press("Add the signature")
    app.press("Send the revocation")
    app.says(f"no device can vote for {short(safe)}")


def test_pages_token_revocation(context: Context) -> None:
    """A wallet on another chain signs in. The device, the wallet and a Safe revoke grants."""
    with token_chain(context) as chain:
        token = Token(chain)
        token.fund(ADA, 6000)
        safe = chain.cast("to-check-sum-address", create_safe(chain, FAUCET, signs=True))
        token.fund(safe, 1000)
        chain.finalise()
        net = start_network(context, token, params=RULES, settings=["grant_sites=example.org"])
        node = net.nodes[0]
        wait_until("the token is read", 60, lambda: node.rpc("power.get")["reading"])
        with App(context, net) as app, BrowserWallet(app, chain) as wallet:
            app.go("/")
            new_device(app, wallet, ADA, "/power")
            wallet.select_chain(1)
            for button in (["Revoke this device’s permission"], [CONNECT, "#revoke-wallet"]):
                app.go("/power")
                app.press(CONNECT)
                app.says("votes with 6,000 ")
                app.go("/me")
                app.press("Revoke a permission")
                app.look("token-revoke", "Ballots remain")
                app.press(*button)
                app.says(f"no device can vote for {short(ADA)}")
                assert node.rpc("power.holder", address=ADA.address)["revoked"]
            expect("changes of the chain", wallet.prompts("wallet_switchEthereumChain"), [])
            revoke_as_safe(app, wallet, safe)
            assert node.rpc("power.holder", address=safe)["revoked"]
            app.go("/power")
            app.says("was revoked")


def test_pages_safe_with_new_owners(context: Context) -> None:
    """The browser presents a Safe's grant in each reading, until the Safe refuses it."""
    clock = SharedClock(context)
    with token_chain(context) as chain:
        safe = chain.cast("to-check-sum-address", create_safe(chain, FAUCET, signs=True))
        token = Token(chain)
        token.fund(safe, 1000)
        chain.finalise()
        chain.finalise()
        net = start_network(context, token, clock=clock, params=STEPPED)
        wait_until("the token is read", 60, lambda: net.nodes[0].rpc("power.get")["reading"])
        with App(context, net) as app, BrowserWallet(app, chain) as wallet:
            app.go("/")
            wallet.select_account(KEYS[0])
            app.go("/wallet")
            app.press(CONNECT)
            app.enter("Address of the Safe", safe)
            app.press("Prepare the message")
            app.press("Sign as an owner")
            app.says("The owners have signed")
            for _ in range(2):
                app.open(app.url)
                app.go("/power")
                app.says("votes with 1,000 ")
                app.go(f"/member/{key_of(safe)}")
                app.says("council seat", "Revoke a permission")
                next_reading(net, chain)
            execute_as_safe(chain, safe, FAUCET, safe, chain.selector(
                "swapOwner(address,address,address)") + word(1) + word(FAUCET) + word(BEN))
            next_reading(net, chain)
            app.open(app.url)
            app.go("/power")
            app.says("do not accept your wallet’s signature", "Sign in again")
