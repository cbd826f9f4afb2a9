"""The command line against RPC endpoints that behave like real providers
(tests/lib/endpoint.py). Skipped without anvil."""

import concurrent.futures
import contextlib
import os
import pathlib
import re
import subprocess
import threading
import time

import pytest

from lib.assertions import expect
from lib.endpoint import GWEI, PROFILES, EndPoint, Refusal, tip_of
from lib.decisions import open_chains
from lib.evm import COIN
from lib.network import Failure, refuses

pytestmark = pytest.mark.idle

SEND, RECEIPT = b"eth_sendRawTransaction", b"eth_getTransactionReceipt"


def start(context):
    net = context.network(chains=1, validators=1)
    open_chains(net)
    net.chains[0].rpc("anvil_mine", 20)  # More blocks than any profile keeps state for.
    return net.nodes[0], net.chains[0]


def fund(node, chain, names):
    """Create a key with coins and tokens for each name, and return the addresses."""
    faucet = node.cli("key", "show", "faucet", expect=0).data["address"]
    chain.rpc("anvil_impersonateAccount", faucet)
    addresses = {}
    for name in names:
        to = node.cli("key", "new", name, "--evm", expect=0).data["address"]
        chain.rpc("anvil_setBalance", to, hex(10 * COIN))
        chain.rpc("eth_sendTransaction", {
            "from": faucet, "to": chain.token,
            "data": f"0xa9059cbb{int(to, 16):064x}{100 * COIN:064x}"})
        addresses[name] = to
    chain.rpc("anvil_mine", 5)  # So that lagging backends see the funds too.
    return addresses


def nonce(chain, address):
    return int(chain.rpc("eth_getTransactionCount", address, "pending"), 16)


def paid(chain, address):
    """The number of tokens that the address has spent, and of transactions that it has
    sent."""
    return 100 - chain.tokens(address) // COIN, nonce(chain, address)


def at_once(work, cases):
    with concurrent.futures.ThreadPoolExecutor(len(cases)) as pool:
        list(pool.map(work, cases))


def deposit(key, url, tokens=7):
    return ["stake", "deposit", "none", str(tokens), "--from", key,
            "--accept-loss", f"{tokens}tokens", "--endpoint", url]


def deploy(key, url, config):
    return ["chain", "deploy", "--payer", key, "--endpoint", url,
            "--config", str(config)]


def refuse(words):
    def own(_params, _head):
        raise Refusal("own", -32000, words)
    return own


@pytest.mark.slow
def test_providers_cli_profiles(context):
    """With every kind of provider, the contracts are deployed once and each deposit
    command pays exactly once."""
    node, chain = start(context)
    kinds = {name: {"profile": name} for name in PROFILES}
    kinds["tip-by-refusal"] = {"least_tip": 25 * GWEI}
    payers = fund(node, chain, kinds)

    def use(name):
        config = pathlib.Path(context.folder, name + ".yaml")
        depth = ["--finality-depth", "6"] if name == "legacy" else []
        times = 2 if name == "flapping" else 1
        with EndPoint(chain.url, delay=None, **kinds[name]) as point:
            words = deploy(name, point.url, config)
            node.cli(*words, *depth, expect=0, timeout=180)
            if depth:  # The depth is now in the configuration.
                node.cli(*words, expect=0)
            for _ in range(times):
                node.cli(*deposit(name, point.url), expect=0, timeout=180)
        expect(f"depth of {name}", "finality_depth: 6" in config.read_text(),
               bool(depth))
        expect(f"paid with {name}", paid(chain, payers[name]),
               (7 * times, 5 + 2 * times))
    at_once(use, kinds)


def test_providers_cli_stale_estimate(context):
    """A backend that has not seen the last deposit returns a used nonce and too low a
    gas estimate for the approval. The command uses neither."""
    node, chain = start(context)
    payer = fund(node, chain, ["ana"])["ana"]
    node.cli(*deposit("ana", chain.url), expect=0, timeout=180)

    def head():
        return int(chain.rpc("eth_blockNumber"), 16)
    approved = next(block for block in range(head(), 0, -1) if chain.rpc(
        "eth_getTransactionCount", payer, hex(block)) == "0x1")
    with EndPoint(chain.url, delay=None) as point:
        answers, nonces = point.answers, []

        def lagging(questions, _lag):
            nonces.extend(one for one in questions
                          if one["method"] == "eth_getTransactionCount")
            if len(nonces) >= 3:
                return answers(questions, 0)
            return answers(questions, head() - approved, head=approved)
        point.answers = lagging
        node.cli(*deposit("ana", point.url), expect=0, timeout=180)
    expect("paid", paid(chain, payer), (14, 4))


def test_providers_cli_refused(context):
    """A deployment sends nothing if the chain has no finality, lacks Cancun or has too
    low a gas limit, or if the payer cannot afford a rollup's data fee. A dry run
    makes the same checks, and includes that fee."""
    node, chain = start(context)
    payer = fund(node, chain, ["mine"])["mine"]
    config = pathlib.Path(context.folder, "mine.yaml")

    def refused(point, code, says, *more):
        refuses(node.cli, [([*deploy("mine", point.url, config), *more], code,
                            says)])

    def shanghai(params, _head):
        if params[0]["data"] != "0x00":
            raise Refusal("own", -32000, "invalid opcode: TSTORE")
    with EndPoint(chain.url, "legacy") as point:
        refused(point, 1, "--finality-depth N")
        refused(point, 3, "must be a whole number up to", "--finality-depth", "100001")
    with EndPoint(chain.url) as point:
        point.lie = lambda value: {**value, "gasLimit": hex(4_000_000)} \
            if "gasLimit" in value else value
        refused(point, 1, "exceeds the chain's gas limit")
        point.own_eth_estimateGas = shanghai
        refused(point, 1, "Cancun")
    with EndPoint(chain.url, l1_fee=COIN) as point:
        refused(point, 1, payer)
        refused(point, 1, payer, "--dry-run")
        chain.rpc("anvil_setBalance", payer, hex(10 ** 6 * COIN))
        plan = node.cli(*deploy("mine", point.url, config), "--dry-run",
                        expect=0).data
    expect("that the code's bytes count", int(plan["fee_wei"]) > 30000 * COIN,
           True)
    expect("sent and written", (nonce(chain, payer), config.exists()),
           (0, False))


@contextlib.contextmanager
def held(node, chain, key, stage):
    """Pause a deposit at `stage`, and kill it on exit. A stage is ("before" or "after",
    RPC method, number of transactions sent so far)."""
    side, method, sends = stage
    there, gone, seen = threading.Event(), threading.Event(), set()

    def hold(body):
        if SEND in body:
            seen.add(chain.vault[2:].lower().encode() + b"80" in body)
        if method in body and len(seen) == sends:
            there.set()
            gone.wait(120)
        return there.is_set()
    with EndPoint(chain.url) as point:
        setattr(point, side, hold)
        process = subprocess.Popen(
            [os.path.join(node.network.build, "bcai-gov"), "--socket",
             node.socket, "--keys", node.network.keys,
             *deposit(key, point.url)], stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        try:
            if not there.wait(60):
                raise Failure(f"the deposit does not come to {stage}")
            yield
        finally:
            process.kill()
            process.wait()
            gone.set()


def unsure(node, words):
    """The output of a deposit that times out without learning its outcome."""
    done = node.cli(*words, "--timeout", "3")
    expect("the error", done.data["error"]["name"], "timeout")
    return done.out


def test_providers_cli_pending(context):
    """No command replaces a wallet's other pending transaction, even when it resumes. A refused
    offer is priced again, and a command without a journal outbids its own earlier call."""
    node, chain = start(context)
    payers = fund(node, chain, ["new", "resumed", "spike", "again"])
    with EndPoint(chain.url, tip=100 * GWEI) as point:
        point.own_eth_sendRawTransaction = lambda params, head: (
            tip_of(bytes.fromhex(params[0][2:])) > 50 * GWEI and refuse("over the cap")(params, head)
            or None)
        for key in ("resumed", "spike"):
            refuses(node.cli, [(deposit(key, point.url), 1, "over the cap")])
        point.profile.tip = GWEI
        node.cli(*deposit("spike", point.url), expect=0)

        chain.rpc("evm_setIntervalMining", 0)
        chain.rpc("evm_setAutomine", False)
        others = []
        for key in ("new", "resumed"):
            chain.rpc("anvil_impersonateAccount", payers[key])
            others.append(chain.rpc("eth_sendTransaction", {
                "from": payers[key], "to": payers[key], "maxPriorityFeePerGas": "0x1",
                "maxFeePerGas": hex(GWEI)}))
            assert "is pending with nonce 0" in unsure(node, deposit(key, chain.url))

        def pool(params, _head):
            pending = chain.rpc("txpool_content")["pending"]
            return {"pending": {key.lower(): txs for key, txs in pending.items()}[params[0].lower()]}
        again = deploy("again", point.url, pathlib.Path(context.folder, "again.yaml"))

        def next_tip():
            unsure(node, again)
            return int(pool([payers["again"]], 0)["pending"]["0"]["maxPriorityFeePerGas"], 16)
        point.own_txpool_contentFrom = refuse("method not found")
        first, second = next_tip(), next_tip()
        # Some pools do not count a transaction below the base fee as pending.
        point.own_eth_getTransactionCount = lambda _params, _head: "0x0"
        third = next_tip()
        del point.own_eth_getTransactionCount
        record, = pathlib.Path(node.network.keys).glob("*.sent")
        record.unlink()
        point.own_txpool_contentFrom = pool
        assert first < second < third < next_tip()

        # The wallet replaces the recorded transaction.
        point.own_txpool_contentFrom = refuse("method not found")
        chain.rpc("anvil_impersonateAccount", payers["again"])
        others.append(chain.rpc("eth_sendTransaction", {
            "from": payers["again"], "to": payers["again"], "nonce": "0x0",
            "maxPriorityFeePerGas": hex(9 * GWEI), "maxFeePerGas": hex(9 * GWEI)}))
        point.profile.tip = 20 * GWEI
        assert "is pending with nonce 0" in unsure(node, again)
    chain.rpc("anvil_mine", 1)
    chain.rpc("evm_setAutomine", True)
    assert all(chain.rpc("eth_getTransactionReceipt", tx) for tx in others)
    node.cli(*deposit("new", chain.url), expect=0)
    expect("paid", [paid(chain, payers[key]) for key in ("new", "spike")], [(7, 3), (7, 2)])


@pytest.mark.slow
def test_deployment_exceeds_the_gas_of_a_simulation(context):
    """A simulation that runs out of gas causes a warning, whereas a rejection is an error."""
    node, chain = start(context)
    fund(node, chain, ["ana"])
    with EndPoint(chain.url) as point:
        words = [*deploy("ana", point.url, pathlib.Path(context.folder, "ana.yaml")), "--dry-run"]
        failure = {"status": "0x0", "returnData": "0x"}
        point.lie = lambda call: {**call, **failure} if call.get("returnData") == "0x" else call
        assert "rough estimate" in node.cli(*words, expect=0).out
        failure["returnData"] = "0x12345678"
        assert "simulated deployment failed" in node.cli(*words).data["error"]["message"]


def hide(point, field, seconds):
    """Replace objects that have `field` with null for `seconds` after they first
    appear."""
    since = {}

    def lie(value):
        if field not in value:
            return value
        tx, now = value.get("transactionHash"), time.monotonic()
        return value if now - since.setdefault(tx, now) > seconds else None
    point.lie = lie


def test_providers_cli_gaps(context):
    """Late or missing receipts never cause a second payment, expensive gas is paid only
    with a raised cap, and the block of a deployment is found despite a limit on log
    ranges."""
    node, chain = start(context)

    def pruned(key, point):
        with held(node, chain, key, ("after", RECEIPT, 2)):
            chain.rpc("anvil_mine", 1)
        for field, says in (("transactionIndex", ".journal"),
                            ("cumulativeGasUsed", "is in block")):
            hide(point, field, 3600)
            expect(says, says in unsure(node, deposit(key, point.url)), True)
        node.cli(*deposit(key, chain.url), expect=0)

    def late(key, point):
        hide(point, "transactionIndex", 2.5)
        point.own_eth_getTransactionByHash = refuse("no such method")
        node.cli(*deposit(key, point.url), expect=0)

    def dear(key, point):
        point.profile.tip = 600 * GWEI
        words = deposit(key, point.url)
        refuses(node.cli, [(words, 1, "500 gwei; raise it with --fee-cap-gwei"),
                           ([*words, "--fee-cap-gwei", "x"], 3, "a whole number")])
        node.cli(*words, "--fee-cap-gwei", "700", expect=0)

    def narrow(key, point):
        words = deploy(key, point.url, pathlib.Path(context.folder, "n.yaml"))
        plan = node.cli(*words, "--dry-run", expect=0).data
        made = node.cli(*words, expect=0).data
        expect(f"that {plan['gas']} gas is about {made['gas']}",
               0.97 < int(plan["gas"]) / int(made["gas"]) < 1.03, True)
        chain.rpc("anvil_mine", 6)
        point.profile.range = 5
        for lacks in ("own_eth_getCode", "own_eth_getBlockByNumber"):
            def newest_only(params, _head):
                if not {"latest", "finalized"} & set(params):
                    raise Refusal("own", -32000, "pruned")
            setattr(point, lacks, newest_only)
            expect(f"the block without {lacks}",
                   node.cli(*words, expect=0).data["start_block"],
                   made["start_block"])
            delattr(point, lacks)
    cases = {case.__name__: case for case in (pruned, late, dear, narrow)}
    payers = fund(node, chain, cases)

    def run(key):
        with EndPoint(chain.url, tip=GWEI) as point:
            cases[key](key, point)
        expect(f"paid by {key}", paid(chain, payers[key]),
               (0, 5) if key == "narrow" else (7, 2))
    at_once(run, cases)


@pytest.mark.slow
def test_providers_cli_killed(context):
    """A deposit that is killed at any stage and run again is paid once, and reports the
    earlier run. Repeating a completed deposit pays again. Other transactions of the
    payer in between do not confuse the command."""
    node, chain = start(context)
    stages = {f"stage{number}": stage for number, stage in enumerate(
        (side, method, sends) for sends in (1, 2) for side, method in (
            ("before", SEND), ("after", SEND), ("after", RECEIPT)))}
    stages["approved"] = ("before", b"eth_estimateGas", 1)
    payers = fund(node, chain, [*stages, "used-up", "displaced"])

    def run_again(key):
        words = deposit(key, chain.url)
        with held(node, chain, key, stages[key]):
            expect("a second one meanwhile",
                   node.cli(*words).data["error"]["name"], "data_locked")
        done = node.cli(*words, expect=0)
        expect(f"said at {stages[key]}",
               (done.data["earlier"], "an earlier run was interrupted" in done.err),
               (stages[key][2] == 2, True))
        expect(f"paid at {stages[key]}", paid(chain, payers[key]), (7, 2))
        expect("on purpose", node.cli(*words, expect=0).data["earlier"], False)
        expect("paid on purpose", paid(chain, payers[key]), (14, 4))

    def after_another(key):
        words, lost = deposit(key, chain.url), key == "displaced"
        with held(node, chain, key,
                  ("before", SEND, 2) if lost else stages["approved"]):
            pass
        node.cli(*deposit(key, chain.url, 1), expect=0)
        if lost:
            said = unsure(node, words)
            os.remove(os.path.join(node.network.keys, re.search(
                r"delete (\S+) from the key directory", said)[1]))
        node.cli(*words, expect=0)
        expect(f"paid by {key}", paid(chain, payers[key]), (8, 5))
    at_once(lambda key: (run_again if key in stages else after_another)(key),
            payers)
    expect("what is left", list(pathlib.Path(node.network.keys).glob(
        "*.journal")), [])


def doctor(context, node, points, more=""):
    """The findings of `chain doctor` with these endpoints and the extra configuration
    lines `more`."""
    folder = pathlib.Path(context.folder, points[0].place)
    folder.mkdir(exist_ok=True)
    text = pathlib.Path(node.folder, "config.yaml").read_text()
    urls = ", ".join(f'"http://me:hunter2@{point.place}"' for point in points)
    (folder / "config.yaml").write_text(re.sub(
        r'( *)endpoints:\n.*\n', rf'\1endpoints: [{urls}]\n\1{more}\n', text))
    done = node.cli("--data-dir", str(folder), "chain", "doctor", timeout=180)
    expect("credentials", "hunter2" in done.out + done.err, False)
    expect("exit", done.code, 0 if all(row["ok"] for row in done.data) else 6)
    return done.data


@pytest.mark.slow
def test_providers_cli_doctor(context):
    """`chain doctor` reports the limitations of each configured endpoint, and fails
    only if the node needs the missing feature."""
    node, chain = start(context)

    def examine(case):
        profile, lacks, more, *wanted = case
        with EndPoint(chain.url, profile, delay=None) as point:
            if lacks:
                setattr(point, "own_" + lacks, refuse("no such method"))
            rows = doctor(context, node, [point], more)
        for name, ok, says in wanted:
            if not any((row["name"], row["ok"]) == (name, ok) and
                       says in row["text"] for row in rows):
                raise Failure(f"{case}: {rows}")
        expect(f"what is wrong with {case}",
               [row["name"] for row in rows if not row["ok"]],
               [name for name, ok, _ in wanted if not ok])
    at_once(examine, [
        ("plain", "", "", ("limits", True, "no endpoint limits found")),
        ("full", "", ""),
        ("flapping", "", ""),
        ("op", "", "", ("old state", True, "near the head"),
         ("L1 fee", True, "10 gwei per byte")),
        ("polygon", "", "fee_cap_gwei: 20", ("fees", False, "fee_cap_gwei")),
        ("free", "", "", ("logs", True, "limited to 5 blocks")),
        ("batchless", "", "", ("batches", True, "calls are sent per request"),
         ("calls", True, 'without "to"')),
        ("single", "", "", ("batches", True, "not supported")),
        ("legacy", "", "", ("finality", False, "set finality_depth")),
        ("legacy", "", "finality_depth: 6", ("finality", True, "after 6 more blocks"),
         ("fees", True, "legacy")),
        ("plain", "eth_getLogs", "", ("logs", False, "another endpoint")),
        ("plain", RECEIPT.decode(), "", ("receipts", False, "no such method")),
        ("plain", "eth_simulateV1", "", ("simulation", True, "not the changes made")),
        ("plain", "eth_estimateGas", "", ("sending", True, "found with eth_call")),
        ("plain", SEND.decode(), "", ("sending", False, SEND.decode())),
    ])

    def keeps(blocks):
        def own(params, head):
            if int(params[0]["fromBlock"], 16) < head - blocks:
                raise Refusal("own", -32000, "history has been pruned")
        return own
    chain.rpc("anvil_mine", 130)
    with EndPoint(chain.url, finality=8) as long, \
            EndPoint(chain.url, finality=120) as short:
        long.own_eth_getLogs = short.own_eth_getLogs = keeps(100)
        short.own_eth_getStorageAt = refuse("no such method")
        rows = doctor(context, node, [long, short])
    expect("of what is pruned",
           [(row["name"], row["ok"], "start_block" in row["text"])
            for row in rows if row["name"] in ("old logs", "storage")],
           [("old logs", True, True), ("old logs", False, False),
            ("storage", False, False)])
    with EndPoint(chain.url, quota=1) as spent, \
            EndPoint(chain.url, l1_fee=COIN) as dear, \
            EndPoint(chain.url, final=False) as last:
        bad = {row["name"]: row["text"] for row in doctor(
            context, node, [spent, dear, last]) if not row["ok"]}
    expect("of several", list(bad), ["quota", "finality", "payer"])
    expect("which", (spent.place in bad["quota"],
                     last.place in bad["finality"]), (True, True))
