"""Transaction Builder files, readable calls and simulated balances, with a real Safe. Skipped
without anvil."""

import json
import pathlib
import subprocess

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import verified_network, wait_outcome, wait_status
from lib.decisions import FRIEND, OTHER, vote_for
from lib.endpoint import Refusal
from lib.evm import COIN
from lib.gateway_calls import send_as
from lib.output import plain
from lib.providers import behind
from lib.safe import create_safe

pytestmark = pytest.mark.idle

# Credits the value to the caller without a log, and returns the credit of its first argument.
WRAPPER_CODE = "0x343354013355600435545f5260205ff3"
# Stores 60 new words, which costs 1.3 million gas.
EXPENSIVE_CODE = "0x" + "".join(f"600160{slot:02x}55" for slot in range(60))
WRAPPER, SELLER, EXPENSIVE, MODULE = ("0x" + digits * 20 for digits in ("71", "72", "73", "74"))


def method(to, name, value=0, /, **inputs):
    """A transaction as the Builder writes it. Each input is a type and a value."""
    return {"to": to, "value": str(value), "data": None,
            "contractMethod": {"name": name, "inputs": [
                {"name": key, "type": kind} for key, (kind, _) in inputs.items()]},
            "contractInputsValues": {key: str(text) for key, (_, text) in inputs.items()}}


class Dao:
    """A network whose Safe has 10 coins and 1,000 tokens."""

    def __init__(self, context):
        self.net, self.node, self.chain = _, _, chain = verified_network(context, stagger_ms=None)
        self.path = pathlib.Path(context.folder, "Transactions Batch.json")
        self.artefacts = json.loads((context.source / "contracts/artefacts.json").read_text())
        self.safe = create_safe(chain, FRIEND)
        self.token = self.create("GovernanceToken", self.safe, hex(1000 * COIN))
        for address, code in ((chain.treasury, self.module_code()),
                              (WRAPPER, WRAPPER_CODE), (EXPENSIVE, EXPENSIVE_CODE), (MODULE, "0x00")):
            chain.rpc("anvil_setCode", address, code)
        for each in (chain.treasury, MODULE):
            send_as(chain, self.safe, self.safe, chain.cast("calldata", "enableModule(address)", each))
        chain.rpc("anvil_setBalance", self.safe, hex(10 * COIN))
        self.endpoint, = behind(self.net, "plain", stagger_ms=500)
        wait_status(self.node, "the Safe is known", lambda row: "safe" in row)
        wait_status(self.node, "calls are attested", lambda row: "treasury_calls" in row, treasury=True)

    def module_code(self):
        """The treasury of a second deployment, rebound to the network's gateway."""
        chain, signers = self.chain, self.path.with_name("signers.csv")
        signers.write_text(f"{FRIEND},100\n")
        made = self.node.cli(
            "chain", "deploy", "--endpoint", chain.url, "--payer", "faucet", "--config",
            str(self.path.with_name("second.yaml")), "--members", str(signers), "--token", chain.token,
            "--safe", self.safe, "--limit", "stake=5tokens", expect=0).data["contracts"]
        return chain.rpc("eth_getCode", made["treasury"], "latest").replace(
            made["gateway"][2:].lower(), chain.gateway[2:].lower())

    def create(self, name, *words):
        code = self.artefacts[name]["creation"] + "".join(word[2:].zfill(64) for word in words)
        return self.chain.send("--create", code)["contractAddress"]

    def file(self, rows, encoding="utf-8", **fields):
        self.path.write_text(json.dumps({
            "version": "1.0", "chainId": str(self.chain.id), "transactions": rows,
            "meta": {"name": "März", "createdFromSafeAddress": self.safe}, **fields},
            indent=2, ensure_ascii=False), encoding, newline="\r\n")
        return f'import "{self.path}"'

    def submit(self, action, *options, code=0):
        return self.node.cli("proposal", "submit", "--as", "henry_dao", "--title", "Batch",
                             "--action", action, *options, expect=code).data

    def text(self, *words):
        """Both output streams of a command over HTTP."""
        done = subprocess.run(
            [pathlib.Path(self.net.build, "bcai-gov"), "--keys", self.net.keys, *words, "--node",
             self.net.up["nodes"][0]["http"], "--genesis-hash", self.node.status()["genesis_hash"]],
            stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120, check=False)
        expect(done.stderr, done.returncode, 0)
        return done.stderr + done.stdout


def test_imported_file_is_read_and_executed(context):
    """Voters see the calls and the Safe's balances for a file with 50 payments, and the Safe then
    does exactly that. Unsuitable files are refused with the cause."""
    dao = Dao(context)
    chain = dao.chain
    payees = [f"0x55{number:038}" for number in range(50)]
    rows = [method(WRAPPER, "deposit", 3 * COIN),
            method(dao.token, "approve", guy=("address", OTHER), wad=("uint256", 25 * COIN // 10)),
            *(method(dao.token, "transfer", to=("address", payee), value=("uint256", 2 * COIN))
              for payee in payees)]
    for given, fields, code, cause in (
            (rows, {"chainId": "1"}, 3, "is for Ethereum (chain 1)"),
            (rows, {"meta": {"createdFromSafeAddress": OTHER}}, 3, "but the network's Safe is"),
            (rows * 2, {}, 1, "104 transactions, but a proposal has at most 64"),
            ([rows[0], {"to": WRAPPER, "data": "0x" + "00" * 8193}], {}, 1, "transaction 2: data has 8193"),
            ([method(dao.token, "missing")], {}, 3, "action 1, because the simulation fails")):
        expect_in(cause, dao.submit(dao.file(given, **fields), code=code)["error"]["message"])

    number = dao.submit(dao.file(rows, "utf-16"))["proposal"]
    proposal = dao.node.rpc("proposal.get", proposal=number)
    expect("type and kinds", (proposal["type"], [action["kind"] for action in proposal["actions"]]),
           ("treasury", ["treasury-call"] * 2 + ["transfer"] * 50))
    shown = plain(dao.net, "proposal", "show", str(number))
    for wanted in ("as the treasury: deposit() [named by the proposer], 3 coins",
                   "lets the spender take 2.5 of these tokens", "the treasury's coins: 10 -> 7",
                   f"({WRAPPER}): 0 -> {3 * COIN}", "): 1000 -> 900"):
        expect_in(wanted, shown)
    expect("payments in whole tokens", shown.count("which pays 2 tokens"), 50)
    dao.net.wait_state(number, "voting")
    expect_in("the treasury's coins: 10 -> 7",
              dao.text("vote", str(number), "for", "--as", "henry_dao", "--dry-run", "--timeout", "60"))
    vote_for(dao.net, [number])
    wait_outcome(dao.net, number)
    balance = "balanceOf(address)(uint256)"
    expect("wrapped", chain.call(WRAPPER, balance, dao.safe), 3 * COIN)
    expect("approved", chain.call(dao.token, "allowance(address,address)(uint256)", dao.safe, OTHER),
           25 * COIN // 10)
    expect("paid", {chain.call(dao.token, balance, payee) for payee in payees}, {2 * COIN})
    expect_in("deposit()", plain(dao.net, "execution", "show", str(number)))


def test_payment_lists_and_odd_input(context):
    """CSV files give exact amounts or name their faulty line. A leftover method, the coin's log
    under EIP-7708 and a lack of coins cause no misleading message."""
    dao = Dao(context)

    def listed(text, encoding="utf-8", code=0, words=()):
        path = dao.path.with_suffix(".CSV")
        path.write_text(text, encoding)
        return dao.submit(f"import {path}", "--dry-run", *words, code=code)
    for made in (
            listed(f"token_type,token_address,receiver,amount\nerc20,{dao.token},{OTHER},1500.25\nnative,,{FRIEND},2"),
            listed(f"Amount;Recipient;Token\n1.500,25;{OTHER};{dao.token}\n\n2;{FRIEND};Coin\n", "utf-16")):
        expect("payments", [(row["to"].lower(), (row["token"] or "").lower(), int(row["amount"]))
                            for row in made["actions"]],
               [(OTHER.lower(), dao.token.lower(), 150025 * COIN // 100), (FRIEND.lower(), "", 2 * COIN)])
    for row in (f"{OTHER},1,", f"{OTHER},-1,coin", f"{OTHER},0,coin", "bob,1,coin", f"{OTHER},1,{MODULE}",
                f"{OTHER},0.{1:019},coin", f'{OTHER},"1,500",coin'):
        expect_in(".CSV:2: ", listed(f"to,amount,token\n{row}\n", code=1)["error"]["message"])
    expect_in('or "coin"', listed(f"to,amount,token\n{OTHER},1,ETH\n", code=1)["error"]["message"])
    unclear = f"to;amount;token;note\n{OTHER};1,500;coin;Käse\n"
    expect_in("--decimal point", listed(unclear, code=1)["error"]["message"])
    for mark, amount in ("point", 1500 * COIN), ("comma", 3 * COIN // 2):
        made = listed(unclear, "cp1252", words=["--decimal", mark, "--encoding", "windows-1252"])
        expect("the amount", int(made["actions"][0]["amount"]), amount)
    start = f"token,receiver,amount,id\ncoin,{OTHER},"
    for cells in ("1,500", "1,500.25,", "2,5"):
        expect_in("may continue after the comma", listed(start + cells, code=1)["error"]["message"])
    for cells in ("1,", "1.00,500", f"1.{0:020},"):
        expect("the amount", int(listed(start + cells)["actions"][0]["amount"]), COIN)

    leftover = {**method(WRAPPER, "burn", id=("uint256", 1)), "contractInputsValues": None, "data": "0x12345678"}
    action, = dao.submit(dao.file([leftover]), "--dry-run")["actions"]
    assert action["data"].endswith("12345678") and not action.get("signature")

    calls = []
    dao.endpoint.own_eth_simulateV1 = lambda params, _: calls.extend(params[0]["blockStateCalls"][0]["calls"])
    listed(start + "3,")
    expect("the fields of simulated calls", {("input" in each, "data" in each, "gas" in each) for each in calls},
           {(True, False, True)})

    coin_log = {"address": "0x" + "f" * 39 + "e", "data": "0x", "topics": [
        dao.chain.cast("keccak", "Transfer(address,address,uint256)"), "0x" + dao.safe[2:].zfill(64)]}
    dao.endpoint.lie = lambda value: {**value, "logs": [coin_log]} if "returnData" in value else value
    expect("traced", dao.submit(dao.file([method(WRAPPER, "deposit", COIN)]), "--dry-run")["simulation"]["traced"],
           "complete")

    def lacks_funds(*_):
        raise Refusal("own", -38014, "insufficient funds")
    dao.endpoint.own_eth_simulateV1 = lacks_funds
    expect_in("the simulation fails",
              dao.submit(f"call {dao.chain.id} {WRAPPER} f() value=99coins", code=3)["error"]["message"])


def test_gas_is_measured(context):
    """A file is accepted if its calls fit together, and a failing call needs explicit gas."""
    dao = Dao(context)
    costly = [method(f"0x67{number:038}", "f") for number in range(10)]
    for row in costly:
        dao.chain.rpc("anvil_setCode", row["to"], EXPENSIVE_CODE)
    file = dao.file([method(WRAPPER, "deposit")] * 28 + costly[:2])
    expect("two costly calls", dao.submit(file, "--dry-run")["simulation"]["ok"], True)
    expect_in("need more than 12000000 gas", dao.submit(dao.file(costly), code=1)["error"]["message"])

    dao.chain.rpc("anvil_setCode", SELLER, "0xfe")
    for action, cause in ((dao.file([method(SELLER, "f")]), "runs out of gas"),
                          (f"{file} gas=x", "import FILE [gas=N]")):
        expect_in(cause, dao.submit(action, code=3)["error"]["message"])
    dao.chain.rpc("anvil_setCode", SELLER, "0x5f5ffd")
    done = dao.node.cli("proposal", "submit", "--as", "henry_dao", "--title", "Later", "--dry-run", "--action",
                        dao.file([method(SELLER, "f"), costly[0]]) + " gas=500000", expect=0)
    expect_in("warning: action 1 fails now", done.err)
    failing, measured = (int(action["gas"]) for action in done.data["actions"])
    expect("the gas", (failing, measured > 6_000_000), (500000, True))


@pytest.mark.slow
def test_simulation_reports_only_what_it_has_read(context):
    """Tokens are found through logs, and missing balances and undecodable calls are reported."""
    dao = Dao(context)
    chain = dao.chain

    def trial(action):
        return dao.text("proposal", "submit", "--as", "henry_dao", "--title", "Trial", "--dry-run",
                        "--action", action)

    # The seller passes the data after the selector on to a token that no action names.
    bought = dao.create("GovernanceToken", SELLER, hex(9 * COIN))
    chain.rpc("anvil_setCode", SELLER, f"0x365f5f375f5f3660045f73{bought[2:]}5af100")
    data = "0x12345678" + chain.cast("calldata", "transfer(address,uint256)", dao.safe, 4 * COIN)[2:]
    shown = trial(dao.file([{"to": SELLER, "value": "0", "data": data}], "utf-8-sig"))
    expect_in(f"({bought}): 0 -> 4", shown.lower())
    expect_in(f"no function signature: {data}", shown)

    payments = [{"to": f"0x55{number:038}", "value": str(COIN // 10)} for number in range(63)]
    expect_in("the treasury's coins: 10 -> 2.7", trial(dao.file([method(WRAPPER, "deposit", COIN), *payments])))

    padded = chain.cast("calldata", "approve(address,uint256)", OTHER, 1) + "00"
    expect_in("WARNING: irregular data with the selector of approve(",
              trial(f"treasury-call {chain.id} {dao.token} {padded}"))

    limit = chain.cast("calldata", "setLimit(address,uint112)", OTHER, 5)
    expect_in(", 5) [usual name of this selector]", trial(f"call {chain.id} {chain.gateway} {limit}"))
    expect_in("irregular data with the selector of setLimit(", trial(f"call {chain.id} {chain.gateway} {limit}00"))

    numbers = list(range(10 ** 9, 10 ** 9 + 60))
    shown = trial(f"call {chain.id} {WRAPPER} setRates(uint64[] rates) {numbers} value=1coin")
    expect_in(f"          setRates(rates: {numbers}) [named by the proposer]", shown)
    expect_in("the treasury pays, but the gateway receives the result", shown)

    reserved = f"treasury-call {chain.id} {MODULE} f()"
    expect("type", dao.submit(reserved, "--dry-run")["type"], "constitutional")
    expect_in("only a constitutional", dao.submit(reserved, "--type", "treasury", code=1)["error"]["message"])

    # There are too many contracts.
    targets = [f"0x66{number:038}" for number in range(16)]
    for target in targets:
        chain.rpc("anvil_setCode", target, "0x00")
    run = dao.submit(dao.file([method(to, "f") for to in (*targets, EXPENSIVE)]), "--dry-run")["simulation"]
    expect("17 contracts", (run["ok"], run["traced"]), (True, "partial"))

    def refuse(*_):
        raise Refusal("own", -32601, "no such method")
    dao.endpoint.own_eth_simulateV1 = refuse
    shown = trial(dao.file([method(WRAPPER, "deposit", COIN)]))
    expect_in("cannot simulate the changes", shown)
    expect_in("the RPC endpoint did not simulate this call separately", shown)


@pytest.mark.slow
def test_largest_file_passes_every_layer(context):
    """64 calls that nearly fill a transaction are submitted over HTTP and executed."""
    dao = Dao(context)

    def file(size):
        return dao.file([method(WRAPPER, "note", 1, text=("string", "x" * size))] * 64)

    again = ("--pay-again", "2-64")
    expect_in("bytes; the limit is", dao.submit(file(928), *again, code=1)["error"]["message"])
    dao.text("proposal", "submit", "--as", "henry_dao", "--title", "Notes", "--action", file(800), *again)
    vote_for(dao.net, [1])
    wait_outcome(dao.net, 1)
    expect("calls", dao.chain.balance(WRAPPER), 64)
