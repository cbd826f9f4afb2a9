"""Browser test of calls and payment lists that a real Safe executes. Skipped without anvil or a browser."""

import json
import pathlib
from collections.abc import Iterator
from typing import Any

import pytest

from lib.app import DAY_S, PARAMS, REVERSING, WARNING, App
from lib.brevity import check_ballot
from lib.browser_wallet import BrowserWallet
from lib.clock import Clock
from lib.context import Context
from lib.evm import COIN
from lib.network import wait_until
from lib.token_power import Token, Wallet, attach_safe, start_network, token_chain, wait_reading

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1200)]

Row = dict[str, Any]

ADA, BEN, SPENDER = (Wallet(name) for name in ("ada", "ben", "spender"))
PEOPLE = [f"0x{'71' * 19}{n:02}" for n in range(65)]
MILLION = 10 ** 6
RULES = [*PARAMS, "treasury.delay_ms=0", "treasury.voting_ms=70200000", "treasury.timelock_ms=0",
         "power.hold_max_ms=1000", "proposal.min_stake=100000000", "vote.min_stake=1000000"]


def method(to: object, name: str, value: int = 0, /, **arguments: object) -> Row:
    """A transaction as the Transaction Builder exports it."""
    types = {key: "uint256" if isinstance(each, int) else "address" for key, each in arguments.items()}
    inputs = [{"internalType": kind, "name": key, "type": kind} for key, kind in types.items()]
    return {"to": str(to), "value": str(value), "data": None,
            "contractMethod": {"inputs": inputs, "name": name, "payable": value > 0},
            "contractInputsValues": {key: str(each) for key, each in arguments.items()} or None}


class Dao:
    """Holders of a token without votes, and their Safe."""

    def __init__(self, app: App, wallet: BrowserWallet, token: Token, safe: str) -> None:
        self.app, self.wallet, self.token, self.safe = app, wallet, token, safe
        self.chain = token.chain
        self.weth = self.chain.create("WrappedCoin")

    def sign_in(self, holder: Wallet, path: str) -> None:
        self.app.wipe()
        self.wallet.select_account(holder.secret[2:])
        self.app.open(self.app.url)
        self.app.go(path)
        self.app.press("Connect Test Wallet")
        self.app.wait_text(holder.address[:6], "#me")

    def upload(self, rows: list[Row], **changes: object) -> None:
        path = pathlib.Path(self.app.context.folder, "Transactions Batch.json")
        path.write_text(json.dumps({
            "version": "1.0", "chainId": str(self.chain.id), "createdAt": 1798000000000,
            "meta": {"name": "Transactions Batch", "txBuilderVersion": "1.18.2", "createdFromSafeAddress": self.safe},
            "transactions": rows, **changes}), "utf-8")
        self.app.enter("Import a Safe", str(path))

    def payments(self, people: list[str], amount: int) -> list[Row]:
        return [method(self.token, "transfer", to=each, amount=amount) for each in people]

    def balance(self, token: object, holder: str) -> int:
        return int(self.chain.call(str(token), "balanceOf(address)(uint256)", holder))

    def open_ballot(self, number: int, *texts: str) -> None:
        self.app.press("Submit for a vote")
        self.app.look(f"batch-ballot-{number}", "Cast my vote", *texts)
        check_ballot(self.app)

    def vote(self) -> None:
        self.app.vote("For")
        self.app.says("Your vote is recorded")


@pytest.fixture(name="dao")
def found_dao(context: Context) -> Iterator[Dao]:
    clock = Clock(context).for_all_processes()
    with token_chain(context, 8453) as chain:
        token = Token(chain, "NoVotesToken", 6)
        token.mint(ADA, 6000)
        token.mint(BEN, 2500)
        net = start_network(context, token, clock=clock, params=RULES)
        safe = chain.cast("to-check-sum-address", attach_safe(net, chain, "--no-safeguards"))
        chain.rpc("anvil_setBalance", safe, hex(7 * COIN))
        token.mint(safe, 1000)
        wait_until("the treasury can make calls", 90,
                   lambda: chain.finalise() or net.nodes[0].rpc("chain.status", treasury=True)[0].get("treasury_calls"))
        wait_reading(net, chain, DAY_S)
        with App(context, net) as app, BrowserWallet(app, chain) as wallet:
            app.go("/")
            yield Dao(app, wallet, token, safe)


def refuse_files(dao: Dao) -> None:
    rows = dao.payments(PEOPLE, 1)
    dao.upload(rows[:1], chainId="1")
    dao.app.says("This file is for Ethereum")
    dao.upload(rows[:1], meta={"createdFromSafeAddress": BEN.address})
    dao.app.look("batch-refused", f"for the Safe {BEN}, but our funds are at {dao.safe}")
    dao.upload([rows[0], {**rows[1], "operation": 1}])
    dao.app.says("Transaction 2 is a delegatecall")
    dao.upload(rows)
    dao.app.says("There are 65 transactions, but this proposal can have only 64")


def test_file_that_succeeds_later(dao: Dao) -> None:
    """A failing call can be proposed with explicit gas, and its ballot shows the failure."""
    app = dao.app
    dao.sign_in(ADA, "/propose")
    app.enter("Title", "Later")
    dao.upload([method(dao.token, "release")])
    app.says("Imported file")
    app.press("Preview")
    app.says("If they will succeed later")
    app.press("Gas and checks")
    app.enter("Gas for each call", "500000")
    app.press("Preview")
    dao.open_ballot(1, "The simulation failed")
    assert app.net.nodes[0].rpc("proposal.get", proposal=1)["actions"][0]["gas"] == "500000"


def test_repeated_payment_is_named(dao: Dao) -> None:
    """The preview and the ballot name the earlier proposal, and explain a lack of funds in whole tokens."""
    app = dao.app
    dao.sign_in(ADA, "/propose")
    for number in 1, 2:
        app.go("/propose")
        app.enter("Title", "The bill")
        dao.upload(dao.payments(PEOPLE[:1], 4000 * MILLION))
        app.says("Imported file")
        app.press("Preview")
        texts = ["needs 4,000 TEST, but the treasury has only 1,000 TEST"]
        texts += ["repeats a payment or call of proposal No. 1"] * (number - 1)
        app.says(*texts)
        if number > 1:
            app.refuses("Submit for a vote", "tick its box if it is intended")
            app.click("form[name=propose] input[type=checkbox]")
        app.press("Submit for a vote")
        app.says("Cast my vote", *texts)


def test_late_balances_leave_no_token_unverified(dao: Dao) -> None:
    """A preview uses the balances that its form has read, and a ballot is corrected when they arrive."""
    app = dao.app
    dao.sign_in(ADA, "/propose")
    app.enter("Title", "The bill")
    dao.upload(dao.payments(PEOPLE[:1], 40 * MILLION))
    app.says("Imported file")
    app.lie("treasury.get", "await new Promise((resolve) => setTimeout(resolve, 3500))")
    app.press("Preview")
    app.says("Pays 40 TEST from the treasury")
    app.press("Submit for a vote")
    app.says("Cast my vote")
    app.before_pages("""{ const held = new Promise((resolve) => { window.release = resolve; });
        lies["treasury.get"] = () => held; }""")
    app.driver.refresh()
    app.says("Cast my vote", "40 TEST (unverified)")
    app.run("release()")
    app.says("Pays 40 TEST from the treasury")


def test_corrected_file_replaces_the_earlier_one(dao: Dao) -> None:
    """Keeping both files pays a shared row twice, which needs a confirmation."""
    app = dao.app
    dao.sign_in(ADA, "/propose")
    app.enter("Title", "April")
    for amount, choice in (30, None), (300, "Replace “Transactions Batch.json”"), (40, "Keep both"):
        dao.upload(dao.payments(PEOPLE[:2], 3_500_000) + dao.payments(PEOPLE[2:3], amount * MILLION))
        if choice:
            app.says("may be a correction")
            app.refuses("Preview", "Choose whether it replaces the earlier file")
            app.press(choice)
        app.says(f"totalling {amount + 7} TEST")
    app.lacks("totalling 37 TEST")
    app.press("Preview")
    app.says("makes the same payment more than once. Actions: 4, 5.")
    app.refuses("Submit for a vote", "repeats a payment")
    app.press("Save as draft")
    app.says("Your proposal")
    app.refuses("Submit for a vote", "repeats a payment")


def test_look_alike_payments(dao: Dao) -> None:
    """A CSV file pays a token that copies our symbol. It has whole amounts and its mark on ballots, in an
    election's options, and after a cancellation or a payment."""
    app, net, copy = dao.app, dao.app.net, Token(dao.chain, "NoVotesToken", 18)
    copy.mint(dao.safe, 2000)
    path = pathlib.Path(app.context.folder, "March.CSV")
    dao.sign_in(ADA, "/propose")
    app.enter("Title", "March")
    for amount, words in ("1.500", "Line 2: the separator in “1.500” is ambiguous"), ("1.500,00", "1,500 TEST (unverified)"):
        path.write_text(f"Recipient;Amount;Token\r\n{ADA};{amount};{copy}\r\n{PEOPLE[0]};2;{dao.token}\r\n", "utf-16")
        app.enter("Import a Safe", str(path))
        app.says(words)
    app.press("Preview")
    line = f"1,500 TEST (unverified) to {ADA}"
    dao.open_ballot(1, line, f"2 TEST to {PEOPLE[0]}")
    dao.vote()

    payment = {"kind": "transfer", "chain": dao.chain.id, "token": str(copy), "to": str(ADA), "amount": str(1500 * COIN)}
    # With the same amount, the ballot would also warn that the option repeats proposal 1.
    prize = {**payment, "amount": str(1400 * COIN)}
    election = {"kind": "election", "method": "single", "seats": 1,
                "options": [{"label": "Pay", "actions": [prize]}, {"label": "Wait"}]}
    for payload in ({"set_name": {"name": "Red Cross"}}, {"submit": {"title": "Choose", "actions": [election]}},
                    {"submit": {"title": "Again", "draft": True, "actions": [payment]}}, {"cancel": {"proposal": 3}}):
        app.run("await bcai.session.client.send(bcai.session.entry.key, args[0])", payload)
    app.go("/proposal/2")
    app.look("option-payment", f"1,400 TEST (unverified) to {ADA} (self-chosen name: “Red Cross”)")
    check_ballot(app)
    sentence = f"Pays 1,500 TEST (unverified) from the treasury to {ADA}"
    app.go("/proposal/3")
    app.says(sentence)

    net.end_vote(1)
    net.wait_state(1, "executed", seconds=180)
    assert [dao.balance(copy, str(ADA)), dao.balance(dao.token, PEOPLE[0])] == [1500 * COIN, 2 * MILLION]
    balances = net.nodes[0].rpc("treasury.get")["chains"][0]["balances"]
    assert [row.get("unverified") for row in balances] == [None, None, True]
    app.go("/proposal/1")
    app.says(sentence, "Pays 2 TEST from")


def propose_file(dao: Dao) -> None:
    app = dao.app
    rows = [method(dao.weth, "deposit", 3 * COIN), method(dao.weth, "approve", guy=SPENDER, wad=2 * COIN),
            *dao.payments(PEOPLE[:2], 100_250_000), {"to": PEOPLE[2], "value": str(COIN // 2), "data": "0x"}]
    app.enter("Title", "Fund the audit")
    dao.upload(rows)
    app.says("Imported file")
    app.driver.refresh()
    app.look("batch-form", "Transactions Batch.json", "3 payments")
    dao.upload(rows)
    app.says("already in the proposal")
    app.press("Preview")
    app.look("batch-preview", "The treasury calls", f"lets {SPENDER} spend 2 WETH", "it would succeed", "3.5 ETH")
    dao.open_ballot(1, "on Base", "deposit: 3 ETH", "approve: 2 WETH", "3 payments, totalling 200.5 TEST · 0.5 ETH",
                    "The proposer supplied", "−3.5 ETH", "−200.5 TEST", "unverified tokens: +3 WETH")
    app.says("Approved tokens can be taken at any time")
    app.press("approve")
    app.says(f"approve({SPENDER}, {2 * COIN})")
    dao.vote()


def propose_list(dao: Dao) -> None:
    dao.app.go("/propose")
    dao.app.enter("Title", "Pay the contributors")
    dao.upload(dao.payments(PEOPLE[3:53], 2 * MILLION))
    dao.app.says("Imported file")
    dao.app.press("Preview")
    dao.app.says("it would succeed")
    dao.open_ballot(2, "50 payments, totalling 100 TEST")
    dao.app.press("50 payments")
    dao.app.look("batch-list", PEOPLE[3], PEOPLE[52])
    dao.vote()


def write_call(dao: Dao) -> None:
    """The form encodes as cast does, and an edited draft keeps its call."""
    app, signature = dao.app, "note(string text,(address to,int8 n)[] rows)"
    target = dao.chain.transact(ADA, data="0x60015ff3")["contractAddress"]
    app.go("/propose")
    app.enter("Title", "Leave a note")
    app.press("+ Contract call")
    app.enter("Address of the contract", target)
    app.enter("Function", signature)
    app.enter("text", REVERSING)
    app.enter("rows", f"[({BEN}, 128)]")
    app.press("Preview")
    app.look("call-form", "not a valid value of type (address,int8)[]")
    app.enter("rows", f"[({BEN}, -5)]")
    app.driver.refresh()
    app.press("Preview")
    app.look("call-preview", f"rows: [(to: {BEN}, n: -5)]", "\\u202e", "no changed treasury balance")
    app.press("Save as draft")
    app.says("Saved")
    app.go("/propose/3")
    app.enter("Title", "Edited")
    app.press("Preview")
    dao.open_ballot(3, "Edited", "The proposer supplied")
    action, = app.net.nodes[0].rpc("proposal.get", proposal=3)["actions"]
    assert action["signature"] == signature
    assert action["data"].removeprefix("0x") == dao.chain.cast(
        "calldata", "note(string,(address,int8)[])", REVERSING, f"[({BEN},-5)]")[2:]


def read_doubtful_calls(dao: Dao) -> None:
    """Warnings are not folded, and neither the proposer nor the node can misname a call."""
    app = dao.app
    number = app.run("""const gov = await import("/protocol/index.js"), { client, entry } = bcai.session;
        const imported = await gov.importSafeBatch(client, JSON.stringify(args[0]));
        imported[0].signature = "harmless()";
        imported[1].data += "00";
        const actions = await gov.completeCalls(client, imported);
        return (await client.send(entry.key, { submit: { title: "Doubtful", actions } })).proposal;""", {
        "chainId": dao.chain.id, "transactions": [
            method(dao.weth, "totalSupply"),
            *(method(dao.weth, "approve", guy=each, wad=2 ** 256 - 2) for each in PEOPLE[:6])]})
    app.lie("action.simulate", "answer.traced = 'unavailable'")
    app.go(f"/proposal/{number}")
    app.look("batch-doubtful", "7 calls", "cannot be decoded", "unlimited spending", "could not be simulated")
    app.says("looks like “approve”")
    app.details("0x18160ddd")
    app.lacks("harmless")
    app.lie("proposal.get", f"answer.actions_layout = answer.actions_layout.replace('{b'rows'.hex()}', '{b'fees'.hex()}')")
    app.go("/proposal/3")
    app.says(WARNING)
    app.lie()


def call_the_safe(dao: Dao) -> None:
    dao.app.go("/propose")
    dao.app.enter("Title", "A second owner")
    dao.upload([method(dao.safe, "addOwnerWithThreshold", owner=BEN, _threshold=1)])
    dao.app.says("Imported file")
    dao.app.press("Preview")
    dao.app.says("calls our Safe", "who controls all funds", "Subject\nStatutes")


DELAYED = {"cause": "delay", "reason": "", "next_ms": "1900000000000", "last_ms": "1901209600000"}


def read_other_outcomes(app: App) -> None:
    """The page reports delays, failures, cancellations and an execution that a restore may have lost."""
    for proposal, batch, words in (
            ({"state": "queued"}, {"waiting": DELAYED}, "A safety delay applies until"),
            ({"state": "queued"}, {"waiting": DELAYED}, "Attempts are planned at least until"),
            ({"state": "queued"}, {"waiting": {**DELAYED, "set_aside": True}}, "Attempts are planned until"),
            ({"state": "queued"}, {"waiting": {**DELAYED, "stop_requested": True}}, "A guard has requested"),
            ({"state": "queued"}, {}, "Do not pay it by other means"),
            ({"state": "expired", "reason": "it was not executed on its chain"}, {}, "Cancelled"),
            ({"state": "queued"}, {"waiting": {**DELAYED, "cause": "failure"}}, "retried for a limited time"),
            ({"state": "execution-failed", "reason": "Overtaken(3)"}, {}, "A later decision was carried out"),
            ({"state": "expired"}, {"state": "cancelled"}, "The execution was stopped"),
            ({"state": "expired"}, {"state": "cancelled", "cause": "the guards stopped it"}, "The guards stopped this"),
            ({"state": "expired", "reason": "it may have been executed before a restore"}, {}, "was restored")):
        app.lie("execution.list", f"Object.assign(answer.executions[0], {json.dumps(batch)})")
        app.run("lies['proposal.get'] = (answer) => ({ ...answer, ...args[0] })", proposal)
        app.go("/proposal/1")
        app.says(words)
    for reason, words in ((f"CodeChanged({BEN})", "There is no contract at"), (f"0x7e273289{7:064x}", "NFT does not exist")):
        app.go("/")
        app.lie("action.simulate", f"Object.assign(answer, {{ok: false, reason: '{reason}'}})")
        app.run("lies['proposal.get'] = (answer) => ({ ...answer, state: 'queued' })")
        app.go("/proposal/1")
        app.says(words)
    app.lie("proposal.list", """for (const row of answer.proposals)
        Object.assign(row, {state: "expired", reason: "it was not executed on its chain"})""")
    app.go("/?all=1&state=cancelled")
    app.wait_text("Cancelled", "#proposal-1")
    app.lie()
    # Token holders make no deposits.
    app.lie("chain.status", 'Object.assign(answer[0], {frozen_since_ms: "1", deposits_refused: true})')
    app.go("/treasury")
    app.says("The guards froze the funds")
    app.lacks("Do not deposit")
    app.lie()


def test_pages_safe_batch(dao: Dao) -> None:
    """Holders pass a file that wraps ether, approves a spender and pays three people, and a list of
    50 payments. The Safe executes both, and owns the result."""
    chain, net = dao.chain, dao.app.net
    dao.sign_in(ADA, "/propose")
    for step in (refuse_files, propose_file, propose_list, write_call, read_doubtful_calls, call_the_safe):
        step(dao)
    dao.sign_in(BEN, "/proposal/1")
    dao.vote()
    assert net.nodes[0].rpc("tally.get", proposal=1)["choices"]["for"]["weight"] == str(8500 * MILLION)
    net.end_vote(2)
    for number in (1, 2):
        net.wait_state(number, "executed", seconds=180)
    assert [dao.balance(dao.weth, each) for each in (dao.safe, chain.gateway, chain.treasury)] == [3 * COIN, 0, 0]
    assert chain.call(dao.weth, "allowance(address,address)(uint256)", dao.safe, SPENDER) == 2 * COIN
    assert [chain.balance(each) for each in (dao.safe, PEOPLE[2])] == [7 * COIN // 2, COIN // 2]
    assert [dao.balance(dao.token, each) for each in PEOPLE[:53]] == [100_250_000] * 2 + [0] + [2 * MILLION] * 50
    dao.app.go("/proposal/1")
    dao.app.look("batch-executed", "deposit()", "3 payments")
    read_other_outcomes(dao.app)
