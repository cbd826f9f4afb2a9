"""The commands for a network whose voting power comes from a token. Skipped without anvil."""

import contextlib
import json
import pathlib
import subprocess
import types

import pytest

from lib.anvil import KEYS
from lib.assertions import expect, expect_in
from lib.basics import wait_until
from lib.chain_network import SharedClock
from lib.daemon import Daemon
from lib.founders import free_ports
from lib.listener import Listener
from lib.mail import Mailer, MailServer
from lib.metrics import metrics
from lib.network import CommandLine, refuses
from lib.output import plain
from lib.remote import Member, wait_proven
from lib.rpcproxy import Refusal, RpcProxy
from lib.sealed_records import compare_library, save
from lib.token_power import (EPOCH_S, FAUCET, STEPPED, Token, Wallet, attach_safe, next_reading,
                             start_network, token_chain)

pytestmark = pytest.mark.core

REFUSED, USAGE, CHECK_FAILED = 1, 3, 6
MICRO = 10 ** 6


def table(context, *words):
    return subprocess.run([f"{context.build}/bcai-gov", *words], stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=60, check=True).stdout


def failing(method, params, result):
    if method == "eth_call":
        raise Refusal("internal error")
    return result


def test_token_founding(context):
    """`power check` describes suitable tokens and refuses the others. `genesis make`, `init`,
    `power connect` and `setup` found a network with one, and configure its endpoint."""
    cli = CommandLine(context.build).cli
    with token_chain(context) as chain, contextlib.closing(RpcProxy(chain.url)) as proxy:
        def made(kind, decimals=18, supply=25 * MICRO):
            token = Token(chain, kind, decimals)
            token.mint(FAUCET, supply)
            return token.address

        def check(address, url=chain.url):
            return ["power", "check", address, "--endpoint", url]

        for kind, decimals, supply, source, clock, exponent, minimums in (
                ("BlockToken", 18, 25 * MICRO, "erc5805", "block", 12, (10 ** 10, MICRO)),
                ("BlockToken", 18, 10 ** 11, "erc5805", "block", 13, (10 ** 13, 10 ** 7)),
                ("CompoundToken", 0, 5000, "compound", "block", 0, (1, 1)),
                ("NoVotesToken", 6, 500, "balances", "block", 0, (10 ** 5, 100)),
                ("Collection", 0, 10, "balances", "block", 0, (1, 1)),
                ("TimestampToken", 8, 500, "erc5805", "timestamp", 2, (10 ** 5, 100))):
            token = made(kind, decimals, supply)
            found = cli(*check(token), expect=0).data
            values = {row["name"]: int(row["value"]) for row in found["parameters"]}
            expect(kind, [found["token"][name] for name in ("source", "clock", "unit_exponent")],
                   [source, clock, exponent])
            expect("minimums", (values["proposal.min_stake"], values["vote.min_stake"]), minimums)
            expect("the base", int(found["base"]), supply * 10 ** (decimals - exponent))
            expect_in(f"supply  {supply:,} TEST", table(context, *check(token)))
        refuses(cli, [
            (check(FAUCET), CHECK_FAILED, "is not a contract"),
            (check(chain.create("SecondsEscrow")), CHECK_FAILED, "counts its votes in seconds"),
            ([*check(chain.create("SecondsEscrow")), "--balances"], CHECK_FAILED, "no balanceOf"),
            (check(made("OddClockToken")), CHECK_FAILED, "neither the block number"),
            (check(made("BlockToken", supply=0)), CHECK_FAILED, "no supply"),
            (check(made("BlockToken", 0, 10 ** 17)), CHECK_FAILED, "more than 10^16"),
            (check(made("BlockToken", 37, 1)), CHECK_FAILED, "more than 36 decimals"),
            (check("0x12"), USAGE, "not an EVM address"),
            (check("0xF" + FAUCET[3:]), USAGE, "checksum of"),
            (check(token)[:3], USAGE, "--endpoint URL is required")])
        proxy.lie = failing
        expect_in("internal error", cli(*check(token, proxy.url), expect=REFUSED).out)
        chain.finalise()
        found_with_genesis(context, chain, token)
        found_with_setup(context, chain, token)


def found_with_genesis(context, chain, token):
    cli, folder = CommandLine(context.build).cli, pathlib.Path(context.folder)
    source = ["--token", token, "--endpoint", chain.url]
    home, genesis = ["--data-dir", str(folder / "founder")], folder / "genesis.json"
    cli(*home, "key", "new", "node", expect=0)
    (folder / "entry").write_text(cli(*home, "genesis", "entry", "--chain-id", "dao", "--name", "a",
                                      "--address", "127.0.0.1:7946", expect=0).out)
    (folder / "accounts.csv").write_text(f"name,key,stake\nann,{'58' + '66' * 31},5\n")
    make = ["genesis", "make", str(folder / "entry"), "--file", str(genesis)]
    refuses(cli, [
        ([*make, *source, "--preset", "members"], USAGE, "excludes one vote"),
        ([*make, *source[2:]], USAGE, "requires --token"),
        ([*make, "--balances"], USAGE, "requires --token"),
        ([*make, *source, "--accounts", str(folder / "accounts.csv")], CHECK_FAILED,
         "must be 0"),
        ([*home, "init", "--genesis", str(genesis), *source], USAGE, "requires --chain-id"),
        ([*home, "power", "connect", *source[2:]], REFUSED, "has a token")])
    made = cli(*make, *source, "--param", "standard.quorum_bp=300", "--council",
               f"threshold=1 {FAUCET}", expect=0).data
    expect("the differences", [row["name"] for row in made["parameters"] if "quorum" in row["name"]],
           ["standard.quorum_bp"])
    values = json.loads(genesis.read_text())["parameters"]
    expect("quorums", (values["standard.quorum_bp"], values["treasury.quorum_bp"]), ("300", "400"))
    expect("the council", made["council"]["members"][0]["key"], FAUCET[2:].lower().zfill(64))
    expect_in("timestamp clock", table(context, "genesis", "show", str(genesis)))

    def config(name):
        return (folder / name / "config.yaml").read_text()

    other = folder / "other.json"
    other.write_text(genesis.read_text().replace('"timestamp"', '"block"'))
    refuses(cli, [([*home, "init", "--genesis", str(other), *source[2:]], CHECK_FAILED,
                   "but the genesis has erc5805, block")])
    expect_in("power connect", cli(*home, "init", "--genesis", str(genesis), "--genesis-hash",
                                   made["short_hash"], expect=0).err)
    connect = [*home, "power", "connect", *source[2:], "--finality-depth", "3"]
    expect_in("nothing was written", table(context, *connect, "--dry-run"))
    expect_in("restart the node", table(context, *connect))
    expect_in("already lists", table(context, *connect))
    expect_in("finality_depth: 3", config("founder"))
    cli("--data-dir", str(folder / "alone"), "init", "--chain-id", "dao", *source, "--balances",
        expect=0)
    expect_in('"balances"', (folder / "alone/genesis.json").read_text())
    expect_in('grant_sites: "localhost"', config("alone"))
    expect_in(chain.url, config("alone"))


def found_with_setup(context, chain, token):
    cli, folder = CommandLine(context.build).cli, f"{context.folder}/site"
    http, peer = map(str, free_ports(2))
    setup = ["--data-dir", folder, "setup", "localhost", "--http-port", http, "--peer-port", peer]
    source = ["--token", token, "--endpoint", chain.url]
    refuses(cli, [([*setup, *source, "--votes", "days"], USAGE, "does not apply")])
    expect_in("The site is public", cli(*setup, *source, expect=0).data["rules"][0])
    refuses(cli, [([*setup, "--token", FAUCET], REFUSED, "not founded with this token"),
                  ([*setup, *source, "--balances"], REFUSED, "not founded with balances")])
    with Daemon(context, folder, listen=None) as daemon:
        wait_until("the node is ready", 60, lambda: daemon.rpc("node.ready")["ready"])
        report = cli(*setup, *source, expect=0, environment={"no_proxy": "*"}).data
        expect("the last step", (report["steps"][-1]["name"], report["link"]), ("token", None))
        rows = cli("--data-dir", folder, "chain", "doctor", expect=0).data
        expect("findings", [row["name"] for row in rows], ["token", "reading"])


def error_of(result):
    return result.data["error"]["name"]


@pytest.mark.slow
def test_token_holders(context):
    """On the demonstration network, holders link wallets, delegate, change devices and vote, also
    remotely and in a sealed vote. The vote can be recounted and compared with the token."""
    net = context.network(validators=1, chains=1, clock=SharedClock(context), params=STEPPED,
                          words=["--token", "demo", "--office", "board seats=1 nominations=3h"])
    node, chain, member = net.nodes[0], net.chains[0], Member(net)
    url = ["--endpoint", chain.url]
    expect_in("1,000,000 BCAI", plain(net, "power", "link", "alice", "--evm", "alice-wallet"))

    refused = node.cli("power", "link", "dave", "--evm", "dave-wallet", expect=REFUSED)
    expect_in("had no votes", refused.data["error"]["message"])
    expect_in("not delegated", plain(net, "power", "show", "dave-wallet"))
    dave = node.cli("power", "show", "dave-wallet", *url, expect=0).data["holder"]["address"]
    call = node.cli("power", "delegate", "--from", dave, expect=0).data
    expect("the call", (call["to"], call["data"]),
           (chain.token, chain.cast("calldata", "delegate(address)", dave)))
    expect_in("has delegated", plain(net, "power", "delegate", "--from", "dave-wallet", *url))
    expect_in("changed since the reading", plain(net, "power", "show", dave))
    next_reading(net, chain)
    member("power", "link", "dave", "--evm", "dave-wallet")

    number = net.propose("alice")
    sealed = node.cli("proposal", "submit", "--as", "alice", "--type", "standard", "--title",
                      "Sealed", "--privacy", "sealed", expect=0).data["proposal"]
    net.wait_state(sealed, "voting")
    link_by_signature(net, "bob-wallet")
    expect("an unlinked key", error_of(node.cli("vote", "1", "for", "--as", "stranger", expect=1)),
           "unknown_account")
    refuses(node.cli, [
        (["vote", str(sealed), "for", "--as", "stranger"], REFUSED, "not linked to a wallet"),
        (["vote", "1", "for", "--as", "bob-wallet"], USAGE, "an EVM key cannot sign"),
        (["voter", "show", "0x" + dave[2:].swapcase()], USAGE, "valid checksum")])
    node.cli("vote", str(number), "for", "--as", "bob", expect=0)
    unlocked = {"BCAI_GOV_PASSPHRASE": "a long word"}
    node.cli("power", "link", "tablet", "--evm", "bob-wallet", "--encrypt", "--proposal",
             str(number), expect=0, environment=unlocked)
    assert node.cli("key", "show", "tablet", expect=0).data["encrypted"]
    node.cli("power", "link", "phone", "--evm", "bob-wallet", expect=0)
    expect("the old device", error_of(node.cli("vote", "1", "for", "--as", "bob", expect=1)),
           "key_replaced")
    node.cli("vote", str(number), "against", "--as", "phone", expect=0)
    member("vote", str(number), "abstain", str(sealed), "against", "--as", "dave")
    sent = member("vote", str(number), "for", str(sealed), "for", "--as", "alice").data
    expect_in(dave, plain(net, "vote", "list", str(number)))
    expect_in(f"\n{dave},", plain(net, "vote", "list", str(number), "-o", "csv"))
    expect_in("20,000 BCAI", plain(net, "voter", "show", dave))
    expect_in("20,000 BCAI", plain(net, "voter", "list"))

    assert {name for name in metrics(node) if name.startswith("power_")} == {
        "power_holders", "power_outage", "power_reading_age_seconds", "power_calls_total",
        "power_disputes_total", "power_limited_total"}

    # Carol's key is linked in a later reading, and obtains her power in the vote's reading.
    next_reading(net, chain)
    node.cli("power", "link", "carol", "--evm", "carol-wallet", expect=0)
    check_reminders(context, net, dave)
    signed = node.cli("vote", str(number), "for", "--as", "carol", "--dry-run", expect=0)
    expect_in("power request", signed.err)
    member("power", "request", "carol", "--proposal", str(number))
    node.cli("tx", "submit", signed.data["raw"], expect=0)
    member("vote", str(sealed), "abstain", "--as", "carol")
    expect("late holder", node.cli("voter", "show", "carol", expect=0).data["participation"],
           {"voted": 2, "eligible": 2})

    for each, sums in ((number, [1050000, 300000, 20000]), (sealed, [1000000, 20000, 50000])):
        net.end_vote(each)
        wait_until("the vote is counted", 60, lambda each=each: node.rpc(
            "proposal.get", proposal=each)["state"] in ("passed", "queued", "executed"))
        choices = node.rpc("tally.get", proposal=each)["choices"]
        expect("sums", [int(choices[name]["weight"]) // MICRO
                        for name in ("for", "against", "abstain")], sums)
    member("proposal", "submit", "--as", "alice", "--type", "treasury", "--title", "Unopened",
           "--draft", "--action", f"transfer {chain.id} coin {dave} 1")
    wait_proven(node)
    check_proofs(net, member, dave, sent["tx"])
    check_verification(net, member)
    check_candidates(net, member, dave)
    check_replaced_key(net)
    refuses(node.cli, [
        (["stake", "deposit", "alice", "5", "--from", "alice-wallet"], REFUSED, "no deposits"),
        (["key", "recover", "new", "--evm", "bob-wallet"], REFUSED, "without recovery"),
        (["members", "invite", "--as", "alice", "--url", net.up["nodes"][0]["http"]], REFUSED,
         "no membership register"),
        (["delegate", "set", dave, "--as", "alice"], REFUSED, "token"),
        (["power", "link", "x"], USAGE, "either --evm"),
        (["power", "link", "x", "--address", "0x1"], USAGE, "not an EVM address"),
        (["power", "link", "x", "--address", dave, "--issued", "5"], USAGE, "belong together"),
        (["power", "link", "x", "--address", f"eth:{dave}"], USAGE, "chain"),
        (["power", "show", "--proposal", "x"], USAGE, "number"),
        (["power", "delegate"], USAGE, "--from is required"),
        (["power", "delegate", "nobody", "--from", dave], USAGE, "neither")])
    plain(net, "chain", "doctor")


def check_reminders(context, net, dave):
    """Dave has voted twice. Carol has not, and her power in the votes' reading is unknown."""
    node, web = net.nodes[0], Listener(net.nodes[0])
    carol = net.cli("key", "show", "carol-wallet", expect=0).data["address"]
    listed = plain(net, "members", "list", "--not-voted", "1")
    expect(listed, ("HOLDER" in listed, carol in listed, dave in listed), (True, True, False))
    expect("the holders", plain(net, "members", "list").count(" 0x"), 4)
    with MailServer(pathlib.Path(context.folder)) as server:
        mailer = Mailer(types.SimpleNamespace(net=net, node=node,
                                              folder=pathlib.Path(context.folder)), server)
        mailer.write_list("holders.csv", [
            "Wallet,Email", f"{carol},carol@example.org", f"{dave.lower()},dave@example.org",
            f"{FAUCET},new@example.org", f"0xF{FAUCET[3:]},typo@example.org"])
        problems = " ".join(mailer.run("--once", expect=None)["problems"])
        expect_in("4: the holder has not linked", problems)
        expect_in("valid checksum", problems)
        net.move_on(2 * EPOCH_S)
        for holder, count in (carol, 2), (dave, 0):
            query = f"?account={holder[2:].lower().zfill(64)}"
            wait_until("the reminders in the feed", 60, lambda query=query, count=count: web.get(
                f"/api/feed.atom{query}").body.count(b'term="ending"') == count)
            expect("deadlines", web.get(f"/api/calendar.ics{query}").body.count(b"BEGIN:VEVENT"),
                   count)
        mailer.run("--once", expect=None)
        expect("reminded", {each.address for each in server.take()
                            if "you have not voted" in each.text}, {"carol@example.org"})


def check_candidates(net, member, dave):
    """Candidates are identified by their addresses, which no name can imitate."""
    node = net.nodes[0]
    refuses(node.cli, [(["members", "name", name, "--as", "carol"], REFUSED, "for an address")
                       for name in (dave, f"Dave ({dave[:6]}…{dave[-4:]})", "０Ｘ１２３４")])
    node.cli("members", "name", "0xCarol", "--as", "carol", expect=0)
    number = node.cli("office", "elect", "board", "--as", "alice", "--title", "Board",
                      expect=0).data["proposal"]
    # The commands request the power in the reading of the nominations, which is not the newest.
    newest = next_reading(net, net.chains[0])["number"]
    assert node.rpc("power.get", proposal=number)["reading"]["number"] < newest
    node.cli("office", "stand", "board", "--as", "dave", expect=0)
    member("office", "stand", "board", "--as", "carol")
    expect_in(f"1. {dave}\n       account {dave}\n", plain(net, "election", "show", str(number)))
    carol = net.cli("key", "show", "carol-wallet", expect=0).data["address"]
    for line in f"  {dave}: candidate", f"  {carol} (0xCarol): candidate":
        expect_in(line, plain(net, "office", "show", "board"))
    net.cli("key", "new", "empty-wallet", "--evm", expect=0)
    error = node.cli("power", "link", "empty", "--evm", "empty-wallet", "--proposal", str(number),
                     expect=REFUSED).data["error"]
    expect_in(f"read the token for proposal #{number}", error["message"])
    expect_in(f" --proposal {number} ", error["hint"])
    net.move_on(3600)
    net.wait_state(number, "voting")
    node.cli("election", "vote", str(number), carol, "--as", "alice", expect=0)
    expect_in("0xCarol", plain(net, "voter", "ballot", "alice", str(number)))

    # The ledger refuses a voting key in both places.
    member("proposal", "submit", "--as", "alice", "--type", "constitutional", "--title", "Council",
           "--action", "council threshold=1 dave")
    node.cli("election", "create", "--as", "alice", "--title", "Council", "--office", "council",
             "--method", "approval", "--candidate", "dave", "--candidate", "phone", expect=0)


def link_by_signature(net, wallet):
    node, chain = net.nodes[0], net.chains[0]
    address = net.cli("key", "show", wallet, expect=0).data["address"]
    words = ["power", "link", "bob", "--address", address]
    net.cli("key", "new", "stranger", expect=0)
    expect_in(f"with your Ethereum account:\n{address}\n", plain(net, *words))
    request = node.cli(*words, expect=0).data
    words += ["--issued", request["issued"], "--signature"]
    expect("another wallet's signature", error_of(node.cli(
        *words, Wallet("other").sign(request["text"]), expect=REFUSED)), "bad_grant")
    node.cli(*words, chain.cast("wallet", "sign", "--private-key", chain.secret(wallet),
                                request["text"]), expect=0)


def check_proofs(net, member, address, tx):
    """A remote node's responses are proven and equal the socket's."""
    node = net.nodes[0]
    for words in (["power", "show", address, "--proposal", "1"], ["power", "show", "dave"],
                  ["voter", "show", address], ["voter", "list"], ["voter", "power", "dave"],
                  ["proposal", "show", "1"], ["tally", "2"], ["vote", "list", "1"], ["stats"],
                  ["proposal", "show", "3"]):
        remote = member(*words)
        expect(words, "differ" in remote.err, False)
        if words[0] == "power":
            expect(words, remote.data, node.cli(*words, expect=0).data)
            expect(remote.err, "power.holder" in remote.err, False)
    receipt, record = (f"{net.folder}.{name}" for name in ("receipt", "record"))
    member("receipt", "get", tx, "--file", receipt)
    signer = member("receipt", "verify", receipt).data["account"]
    expect("a receipt proves the key", signer, node.rpc("power.holder", key=signer)["key"])
    for number in "12":
        member("tally", number, "--save-record", record)
        recounted = member("tally", number, "--record", record).data
        expect_in(address[2:].lower().zfill(64), [row["account"] for row in recounted["ballots"]])
        reading = node.rpc("power.get", proposal=int(number))["reading"]
        expect("the reading's block", recounted["reading"]["block_hash"], reading["block_hash"])
    expect_in(f"{net.chains[0].token} at timepoint {reading['timepoint']},".lower(),
              plain(net, "tally", "2", "--record", record).lower())
    for number, voter, status in (("1", [], "counted"), ("1", ["--voter", signer], "counted"),
                                  ("2", [], "counted")):
        member("tally", number, "--save-record", record, *voter)
        checked = member("receipt", "verify", receipt, "--record", record, expect=None).data
        expect("the status of a holder's ballot", checked["ballots"][0]["status"], status)


def check_replaced_key(net):
    """A holder's replaced voting key gets no tick."""
    node, path = net.nodes[0], pathlib.Path(f"{net.folder}.record")
    expect_in("4 of 4 ballots are signed by their voters", plain(net, *save(node, 1, path)))
    node.cli("power", "link", "laptop", "--evm", "carol-wallet", expect=0)
    wait_proven(node)
    expect_in("as after a change of device, for account ", plain(net, *save(node, 1, path)))
    compare_library(net, 1, path)


def check_verification(net, member):
    """An endpoint's error is neither a match nor a mismatch."""
    chain = net.chains[0]
    votes, supply = map(chain.selector, ("getPastVotes(address,uint256)",
                                         "getPastTotalSupply(uint256)"))
    with contextlib.closing(RpcProxy(chain.url)) as proxy:
        def results(subject, change, code):
            def lie(method, params, result):
                is_subject = subject in (method, method == "eth_call" and params[0]["data"][:10])
                return change(result) if is_subject and params[0] != "latest" else result
            proxy.lie = lie
            words = ["power", "verify", "1", "--endpoint", proxy.url]
            expect(words, "matches the token" in plain(net, *words, code=code), code == 0)
            report = member(*words, expect=code).data
            expect(report, report.get("error", {}).get("name") == "not_proven", report["result"] == "unchecked")
            return {row["name"]: row["result"] for row in report["checks"] if row["result"] != "matches"}

        def refuse(*details):
            def change(_):
                raise Refusal(*details)
            return change

        expect("an honest endpoint", results(None, None, 0), {})
        for name, subject in (("ballots", votes), ("base", supply)):
            expect(name, results(subject, lambda value: f"0x{int(value, 16) + 10 ** 12:064x}",
                                 CHECK_FAILED), {name: "differs"})
            for change in (refuse("missing trie node"), refuse("execution reverted", 3),
                           lambda _: "0x"):
                expect(name, results(subject, change, CHECK_FAILED), {name: "unchecked"})
        for field, value in (("hash", "0x" + "11" * 32), ("timestamp", "0x1")):
            expect(field, results("eth_getBlockByNumber", lambda block, new={field: value}: {
                **block, **new}, CHECK_FAILED), {"block": "differs"})
        expect("no block", results("eth_getBlockByNumber", refuse("unknown block"), CHECK_FAILED),
               {"block": "unchecked"})


def test_token_with_few_decimals_gets_a_safe(context):
    """A Compound-style token with two decimals is shown in its own units, and the contracts can be
    added to the running network. A mint needs no change of parameters."""
    clock = SharedClock(context)
    with token_chain(context) as chain:
        token = Token(chain, "CompoundToken", 2)
        ada = token.fund(Wallet("ada"), 1500)
        chain.finalise()
        net = start_network(context, token, clock=clock, params=[
            *STEPPED, "treasury.quorum_bp=50", "parameter.delay_ms=864000000"])
        node = net.nodes[0]
        expect_in("1,500 TEST", plain(net, "power", "link", "ada", "--evm", ada.save(net)))
        net.wait_state(net.propose("ada"), "voting")
        node.cli("vote", "1", "for", "--as", "ada", expect=0)
        expect_in(",1500,", plain(net, "vote", "list", "1", "-o", "csv"))
        expect_in("1500 TEST", plain(net, "power", "verify", "1", "--endpoint", chain.url))
        net.cli("key", "import", "other", "--evm", stdin=KEYS[1], expect=0)
        deploy = ["chain", "deploy", "--data-dir", node.folder, "--endpoint", chain.url,
                  "--payer", "other"]
        attach_safe(net, chain)
        warnings = " ".join(chain.warnings)
        expect_in("0.5% of the supply can pass a treasury proposal", warnings)
        expect(warnings, "a parameter proposal" in warnings, False)
        refuses(node.cli, [([*deploy, "--limit", "token=5tokens"], USAGE, "placeholder"),
                           ([*deploy, "--token", token.address], USAGE, "omit --token")])
        expect_in(token.address.lower(), json.dumps(node.cli("treasury", expect=0).data).lower())
        plain(net, "chain", "doctor")
        token.mint(ada, 1)
        plain(net, "chain", "doctor")
