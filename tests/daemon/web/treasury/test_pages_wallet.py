"""A token holder's wallet in the web app, against anvil. Skipped without anvil or a browser."""

import time
from typing import Any

import pytest

from lib.app import DAY_S, HOSTILE, WARNING, App, open_vote
from lib.assertions import expect, expect_in
from lib.browser_wallet import BrowserWallet
from lib.evm import COIN, Chain
from lib.pages import add_authenticator, keep_code, flip, network
from lib.safeguards import as_guard, forge_cancellation, forge_rotation, send_as, set_delay

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]

MATURITY_S = 3600
DUST = 999
# The report of a node that has not read the contracts' events. The only genuine chain batch is
# the withdrawal.
OBSERVER = """for (const name of ["deposits_refused", "keys_stolen", "frozen_since_ms", "vault"])
    delete answer[0][name];
answer[0].next_nonce = "1";"""
# The calls of a tab that has missed the pending deposit, or a change of the address or the chain.
SECOND_TAB = """const [{ connect }, { Depositor }, { Wallet }] = await Promise.all(
    ["client", "deposit", "wallet"].map((name) => import(`/protocol/${name}.js`)));
const plan = JSON.parse(Object.entries(localStorage).find(([key]) => /^deposit/.test(key))[1]);
const depositor = new Depositor(await connect(), plan.account, { read: () => plan, write() {} });
const wallet = new Wallet(ethereum, plan.from, BigInt(plan.chain));
return Promise.all([depositor.begin(wallet, 1000000n), depositor.advance(wallet, plan),
    new Wallet(ethereum, plan.vault, wallet.chain).send({}),
    new Wallet(ethereum, plan.from, 1n).send({})].map((sent) => sent.catch(({ name }) => name)));"""


def start(context: Any) -> tuple[Any, Chain]:
    """A network with a funded vault, whose chain makes blocks only for transactions."""
    net = network(context, f"stake.maturity_ms={MATURITY_S * 1000}",
                  f"register.replace_delay_ms={DAY_S * 1000}", "anchor.checkpoints=10000",
                  f"execution.window_ms={30 * DAY_S * 1000}", chains=1)
    chain, = net.chains
    chain.rpc("evm_setAutomine", True)
    return net, chain


def finalise_until(app: App, what: str, test: Any) -> None:
    mined = 0.0

    def poll() -> Any:
        nonlocal mined
        if time.monotonic() > mined + 1:
            mined = time.monotonic()
            app.net.chains[0].finalise()
        return test()
    app.wait(what, poll)


def wait_funded(app: App) -> None:
    def funded() -> bool:
        row = app.net.nodes[0].rpc("chain.status")[0]
        return "unbacked" not in row and row["vault"] and row["vault"]["equal"]
    finalise_until(app, "the vault is funded", funded)


def says_when_final(app: App, text: str) -> None:
    finalise_until(app, f"the page shows {text!r}", lambda: text in app.text("main"))


def reload(app: App, *texts: str) -> None:
    app.driver.refresh()
    app.says(*texts)


def enter(app: App, label: str, amount: str) -> None:
    """A poll may replace the field until it has the focus."""
    app.wait("the amount is entered", lambda: app.enter(label, amount)
             or app.value(app.labelled(label)) == amount)


def begin(app: App, amount: str, *texts: str) -> None:
    enter(app, "Tokens to deposit", amount)
    app.press("Start the deposit")
    app.says(*texts)


def save_key(app: App) -> None:
    app.press("Show my code")
    keep_code(app)


def connect_and_make_key(app: App, wallet: BrowserWallet) -> None:
    with BrowserWallet(app, wallet.chain, name=HOSTILE) as second:
        app.look("wallet-connect", "Connect Test Wallet", "Connect =1<img")
        with wallet.prompting("reject"):
            app.press("Connect Test Wallet")
            app.says("rejected in your wallet")
        wallet.select_chain(1)
        app.press("Connect Test Wallet")
        app.press("Switch the chain")
        expect("prompts of the other wallet", second.prompts("eth_requestAccounts"), [])
    app.press("Create my voting key")
    app.says("Keep your recovery code first")
    app.lacks("Start the deposit")
    save_key(app)


def deposit_with_reloads(app: App, wallet: BrowserWallet) -> None:
    chain = wallet.chain
    app.look("wallet-deposit", "Available: 1,500.125 tokens", "keep 1 token permanently",
             "no votes in the token’s other governance", "unless you link it after the deposit")
    app.lacks("cannot be linked")
    for amount, refusal in (("1,500", "without thousands separators"), ("0.5", "minimum is 1 token"),
                            ("1.0000001", "at most 6 decimal places"), ("1501", "only 1,500.125 tokens")):
        begin(app, amount, refusal)
    app.press("Maximum")
    app.press("Start the deposit")
    app.says("Step 2 of 2")
    reload(app, "Step 2 of 2")
    expect("the allowance", chain.call(chain.token, "allowance(address,address)(uint256)",
                                       wallet.address, chain.vault), 1500_125 * COIN // 1000)
    with wallet.prompting("hold"):
        app.press("Deposit 1,500.125 tokens")
        wallet.wait_held()
        reload(app, "the request may still be waiting")
        expect("the buttons", app.text("#deposit form").strip(), "Discard this deposit")
        wallet.release()
    app.says("the tokens are in the vault")
    app.lacks("was credited")
    app.go("/")
    app.look("wallet-started", "You have started a deposit")
    app.press("Wallet")
    says_when_final(app, "credited with 1,500.125 tokens")
    expect("transactions", len(wallet.prompts()), 2)
    expect("the wallet's tokens", chain.tokens(wallet.address), DUST)


def request_replacement(app: App) -> None:
    app.press("Request the replacement")
    app.says("Your new key takes effect on")


def replace_key(old: App, new: App, wallet: BrowserWallet) -> None:
    """The current key stops the first request, but not the second. The new key has a passkey."""
    new.url = new.url.replace("127.0.0.1", "localhost")
    add_authenticator(new)
    new.go("/lost")
    wallet.attach(new)
    new.press("Replace my key with my linked wallet")
    new.press("Connect Test Wallet")
    new.says("This wallet is linked to the account")
    new.lacks("Deposit tokens")
    new.press("Make a new key")
    request_replacement(new)
    old.wait_text("Your linked wallet has requested a new key", "#alarms")
    old.press("That was not me", "#alarms")
    old.says("the wallet can no longer replace your key")
    new.says("the current key stopped a request")
    old.go("/wallet")
    old.press("Turn on key recovery")
    old.says("This address can replace your voting key")
    new.go("/wallet")
    request_replacement(new)
    # A key that is restored from its file has no record of the account that it replaces.
    new.run("""const { keepKey, listKeys } = await import("/lib/keyring.js");
        await keepKey({ ...(await listKeys())[0], replaces: undefined })""")
    reload(new, "Your new key takes effect on")
    new.lacks("Deposit tokens")
    new.net.move_on(DAY_S)
    new.says("Counts now\n1,500.125 tokens")
    old.wait_text("Your account has a new key", "#alarms")
    old.says("This wallet is linked to the account")
    old.wait("the old key is offered no deposit", lambda: "Deposit" not in old.text("main"))


def withdraw(app: App, wallet: BrowserWallet) -> None:
    app.run("window.confirm = (text) => { window.question = text; return false; }")
    enter(app, "Tokens to withdraw", "1499")
    app.press("Withdraw")
    question = app.wait("the app asks", lambda: app.run("return window.question"))
    expect_in(wallet.address, question)
    expect_in("remainder of 0.125 tokens", question)
    app.run("window.confirm = () => true")
    app.press("Maximum", "#withdraw")
    app.press("Withdraw")
    app.says("Your withdrawal was accepted", "Waiting until")
    app.net.move_on(MATURITY_S)
    reload(app, "The validators are sending the payment")
    says_when_final(app, "Paid to this address")
    # A second device has no list of the withdrawals.
    app.run("Object.keys(localStorage).filter((name) => name.includes('withdrawals/'))"
            ".forEach((name) => localStorage.removeItem(name))")
    reload(app, "Paid to this address")
    app.look("wallet-paid", "In the wallet\n1,499.125 tokens", "must keep 1 token")


def check_journey(app: App, chain: Chain) -> None:
    """A holder with only a wallet deposits, votes, replaces a lost key and withdraws."""
    net = app.net
    owned = 1500_125 * COIN // 1000 + DUST
    # The wallet page must insist on a backup even where other pages do not.
    app.before_pages("if (navigator.storage) navigator.storage.persisted = async () => true")
    app.go("/")
    app.says("Deposit tokens")
    app.go("/key")
    app.lacks("invitation")
    app.press("Deposit tokens")
    app.says("No wallet was found")
    with BrowserWallet(app, chain) as wallet:
        wallet.fund(owned)
        connect_and_make_key(app, wallet)
        deposit_with_reloads(app, wallet)
        coins = chain.balance(wallet.address)
        app.look("wallet-credited", "Counts now\n0 tokens", "Counts from", "No wallet can")
        app.press("Link the connected wallet")
        app.says("Your wallet is linked", "This address can replace your voting key")
        net.move_on(2 * MATURITY_S)
        app.says("Counts now\n1,500.125 tokens")
        app.go("/rekey")
        app.says("can also replace your new key")
        app.go(f"/proposal/{open_vote(net, 'cho', 'A new logo')}")
        app.vote("For")
        app.says("Your vote is recorded")
        with App(app.context, net) as new:
            replace_key(app, new, wallet)
            withdraw(new, wallet)
        expect("the wallet's tokens", chain.tokens(wallet.address), owned - COIN)
        expect("the wallet's coins", chain.balance(wallet.address), coins)


def check_wallet_changes(app: App, wallet: BrowserWallet) -> None:
    """Ends with an approved deposit of 10 tokens."""
    app.run("window.setItem = Storage.prototype.setItem; Storage.prototype.setItem = () => {}")
    begin(app, "10", "cannot record the deposit")
    expect("transactions without a journal", wallet.prompts(), [])
    app.run("Storage.prototype.setItem = setItem")
    with wallet.prompting("reject"):
        begin(app, "10", "rejected in your wallet")
    app.lie("chain.status", "answer[0].contracts.vault = answer[0].contracts.treasury")
    chain = wallet.chain
    with wallet.prompting(data=chain.cast("calldata", "approve(address,uint256)", chain.vault, 1)):
        begin(app, "10", "does not cover the amount")
    app.press("Try again")
    app.says("Step 2 of 2")
    expect_in(chain.vault[2:].lower(), wallet.prompts()[-1][0]["data"])
    payer = wallet.secret
    wallet.select_account()
    app.says("select the address below")
    app.lacks("Deposit 10 tokens")
    wallet.select_account(payer)
    wallet.select_chain(1)
    app.says("This network uses chain 31337", "Connect your wallet to see its progress")
    wallet.select_chain(chain.id)


def check_withdrawal_clears_deposit(app: App) -> None:
    """Restores the deposit's confirmation afterwards."""
    stored = app.run("window.confirm = () => true; return { ...localStorage }")
    enter(app, "Tokens to withdraw", "1")
    app.press("Withdraw")
    app.says("Your withdrawal was accepted", "Waiting until")
    app.lacks("was credited")
    app.run("Object.assign(localStorage, args[0])", stored)
    reload(app, "was credited")


def check_failed_transactions(app: App, wallet: BrowserWallet) -> None:
    """The deposit reverts, is cancelled, and is then sped up."""
    chain = wallet.chain
    with wallet.prompting(gas=hex(30_000)):
        app.press("Deposit 10 tokens")
        app.says("failed on the chain")
    chain.rpc("evm_setAutomine", False)
    for cancel, outcome in ((True, "cancelled or replaced"), (False, "tokens are in the vault")):
        app.press("Try again")
        app.says("The deposit is waiting for a block")
        expect("a second tab's attempts", app.run(SECOND_TAB),
               ["deposit_in_progress"] * 2 + ["wallet_account", "wallet_chain"])
        wallet.replace_pending(cancel)
        chain.rpc("evm_mine")
        reload(app, outcome)
    chain.rpc("evm_setAutomine", True)
    app.press("Disconnect")
    says_when_final(app, "credited with 10 tokens")
    expect("the wallet's tokens", chain.tokens(wallet.address), 90 * COIN)
    app.press("Connect the browser’s wallet")
    app.says("In the wallet")
    check_withdrawal_clears_deposit(app)
    app.press("Make another deposit")


def check_unread_rotations(app: App, wallet: BrowserWallet) -> None:
    """The warning comes before any tokens move, also if no approval is needed."""
    chain = wallet.chain
    chain.send(chain.token, "transfer(address,uint256)", chain.vault, 1)
    wallet.limit_logs(0)
    begin(app, "5", "Step 2 of 2", "could not be ruled out")
    app.press("Discard this deposit")
    app.says("Start the deposit")
    app.run("window.question = ''; "
            "window.confirm = (text) => { window.question = text; return false; }")
    begin(app, "5")
    expect_in("could not be ruled out",
              app.wait("the question", lambda: app.run("return window.question")))
    chain.rpc("anvil_setCode", wallet.address, "0x00")
    reload(app, "cannot be linked")
    chain.rpc("anvil_setCode", wallet.address, "0x")


def check_unsafe_vault(app: App, wallet: BrowserWallet) -> None:
    """The checks that read the chain are made in the reverse order of these faults."""
    chain = wallet.chain
    sent = len(wallet.prompts())

    def refused(reason: str, report: str = "") -> None:
        app.lie("chain.status", OBSERVER + report)
        app.go("/wallet")
        begin(app, "5", "has not read the contracts’ history")
        expect_in(reason, app.find("#deposit .bad").get_property("textContent"))
    refused("closed or being closed", "answer[0].closing = true")
    refused("a reason of the node", "answer[0].deposits_refused = 'a reason of the node'")
    send_as(chain, chain.vault, chain.token, "transfer(address,uint256)", chain.treasury, 1)
    refused("the vault owns fewer tokens")
    set_delay(chain)
    forge_rotation(app.net)
    refused("a rotation is pending")
    chain.rpc("anvil_mine", 12)
    wallet.limit_logs(5)
    refused("a rotation is pending")
    expect("transactions", len(wallet.prompts()), sent)
    check_unread_rotations(app, wallet)
    sent += 1
    forge_cancellation(app.net, 1)
    refused("has accepted a chain batch")
    as_guard(chain, "freeze()")
    refused("The funds are frozen")
    for method, change in (("state.proof", flip("answer.records[0].value")),
                           ("chain.status", "answer[0].chain = '1'")):
        app.lie(method, change)
        app.go("/wallet")
        app.says(WARNING)
    expect("transactions", len(wallet.prompts()), sent)


def check_failures(app: App, chain: Chain) -> None:
    """No failure of the wallet or the chain causes a second deposit, or an unsafe deposit."""
    app.wipe()
    with BrowserWallet(app, chain, legacy=True) as wallet:
        app.sign_in("ana")
        app.go("/power")
        app.press("Deposit or withdraw")
        app.press("Connect the browser’s wallet")
        app.says("A deposit needs at least 1 token")
        wallet.fund(100 * COIN)
        app.says("Available: 100 tokens")
        check_wallet_changes(app, wallet)
        check_failed_transactions(app, wallet)
        check_unsafe_vault(app, wallet)


def test_pages_wallet(context: Any) -> None:
    net, chain = start(context)
    with App(context, net) as app:
        wait_funded(app)
        check_journey(app, chain)
        check_failures(app, chain)
