"""The displays of a treasury that pays from a real Safe: the command line, the web app and the
dashboard. Skipped without anvil or a browser."""

import json
import pathlib
import re
import subprocess

import pytest

from lib.app import PARAMS, App, run
from lib.assertions import expect, expect_in
from lib.browser import DESKTOP
from lib.clock import Clock
from lib.decisions import FRIEND, open_chains, vote_for
from lib.evm import COIN
from lib.gateway_calls import send_as
from lib.network import wait_until
from lib.output import plain
from lib.pages import VOTERS
from lib.safe import create_safe

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]

MILLION = 10 ** 6


def create_token(context, chain, owner, supply):
    """Deploy an ERC-20 token with 6 decimals, and return its address."""
    artefacts = json.loads((context.source / "contracts/artefacts.json").read_text())
    token = chain.send("--create", artefacts["GovernanceToken"]["creation"]
                       + owner[2:].zfill(64) + f"{supply:064x}")["contractAddress"]
    # Return 6 from decimals(), and delegate every other call to the code of the network's token.
    chain.rpc("anvil_setCode", token,
              f"0x5f3560e01c63313ce56714603b57365f5f375f5f365f73{chain.token[2:]}5af43d5f5f3e"
              "6037573d5ffd5b3d5ff35b60065f5260205ff3")
    return chain.cast("to-check-sum-address", token)


def pay_from(context, net, safe, token):
    """Make the network's treasury a module of the Safe, which gets 7 coins. The treasury's code
    and the setting `assets` come from a second deployment, which has a limit for `token`."""
    node, chain = net.nodes[0], net.chains[0]
    written = pathlib.Path(context.folder, "second.yaml")
    signers = pathlib.Path(context.folder, "signers.csv")
    signers.write_text(f"{FRIEND},100\n")
    made = run(net, "chain", "deploy", "--endpoint", chain.url, "--payer", "faucet", "--config",
               written, "--members", signers, "--token", chain.token, "--safe", safe,
               "--limit", "stake=5tokens", "--limit", f"{token}=20tokens")
    adopted = pathlib.Path(context.folder, "adopted.yaml")
    net.cli("chain", "adopt", "--endpoint", chain.url, "--gateway", made["contracts"]["gateway"],
            "--config", str(adopted), "--members", str(signers), "--data-dir", context.folder,
            "--genesis-hash", made["network"], expect=0)
    expect("the adopted configuration", adopted.read_text(), written.read_text())
    made = made["contracts"]
    node.stop()
    chain.rpc("anvil_setCode", chain.treasury, chain.cast("code", made["treasury"]).replace(
        made["gateway"][2:].lower(), chain.gateway[2:].lower()))
    send_as(chain, safe, safe, chain.cast("calldata", "enableModule(address)", chain.treasury))
    chain.rpc("anvil_setBalance", safe, hex(7 * COIN))
    assets = re.search(r"^ *assets:\n.*\n", written.read_text(), re.M)[0]
    config = pathlib.Path(node.folder, "config.yaml")
    config.write_text(re.sub(r"^(?= *start_block:)", assets, config.read_text(), flags=re.M))
    node.start()
    open_chains(net)


def ballot_text(net, number):
    """The text that `vote` prints before it signs a ballot."""
    return subprocess.run(
        [pathlib.Path(net.build, "bcai-gov"), "--socket", net.nodes[0].socket, "--keys", net.keys,
         "vote", str(number), "for", "--as", "cho", "--dry-run"],
        stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60, check=True).stderr


def test_safe_balances_and_token_payments(context):
    """A token with a limit is listed before its first payment, and a member can pay it from the
    Safe in the web app. Payments are shown in whole tokens, also if their token is not listed.
    Another token's contract is refused as a recipient, and a disabled module is reported."""
    net = context.network(validators=1, chains=1, voters=VOTERS, params=[
        *PARAMS, "treasury.delay_ms=0", "treasury.voting_ms=600000",
        "stake.maturity_ms=3600000"], clock=Clock(context))
    chain, = net.chains
    open_chains(net)
    safe = chain.cast("to-check-sum-address", create_safe(chain, FRIEND))
    listed = create_token(context, chain, safe, 5000 * MILLION)
    unlisted = create_token(context, chain, safe, 90 * MILLION)
    symbol = chain.call(listed, "symbol()(string)").strip('"')
    pay_from(context, net, safe, listed)
    expect_in(f"5,000 {symbol} ({listed})", plain(net, "treasury"))
    expect("a warning", "warning" in plain(net, "treasury"), False)
    for words in (["stake", "withdraw", listed, "1"],
                  ["proposal", "submit", "--type", "treasury", "--title", "Lost", "--action",
                   f"transfer {chain.id} {chain.token} {listed} 1"]):
        expect_in("another token's contract",
                  net.nodes[0].cli(*words, "--as", "cho", expect=1).data["error"]["message"])
    for to, warning in ((safe, "pays to the Safe"), (chain.treasury, "calls forward(token)")):
        expect_in(warning, net.nodes[0].cli(
            "proposal", "submit", "--type", "treasury", "--title", "Circle", "--action",
            f"transfer {chain.id} {listed} {to} 1", "--as", "cho", "--dry-run", expect=0).err)

    with App(context, net) as app:
        app.sign_in("cho")
        app.go("/treasury")
        app.look("safe", "7 coins", f"5,000 {symbol}\n\n{listed}", f"with these funds: {safe}",
                 f"as a module: {chain.treasury}", "Other tokens may be missing")
        app.lacks(unlisted)
        app.lacks("stolen keys")
        app.go("/")
        app.lie("treasury.foreign", "throw new Error('no response')")
        app.go("/treasury")
        app.says("cannot report whether payments were made with stolen keys")
        app.lie()

        app.go("/propose")
        app.choose("Subject", "treasury")
        app.enter("Title", "Pay the auditor")
        app.press("+ Payment")
        app.choose("Currency", f"{chain.id} {chain.token.lower()}")
        app.enter("Amount", "1500.25")
        app.enter("Recipient", listed)
        app.press("Preview")
        app.says("Nobody could use funds at this address")
        app.choose("Currency", f"{chain.id} {listed.lower()}")
        app.enter("Recipient", safe)
        app.press("Preview")
        app.says("A payment goes to the network’s own")
        app.press("Edit")
        app.enter("Recipient", f"0x{1:040x}")
        app.press("Preview")
        app.says("Nobody could use funds at this address")
        app.enter("Recipient", chain.token)
        app.press("Preview")
        app.says("Nobody could use funds at this address")
        app.enter("Recipient", f"eth:{FRIEND}")
        app.press("Preview")
        app.says("names another chain")
        app.enter("Recipient", f"0x{0xdead:040x}")
        app.press("Preview")
        app.says(f"1,500.25 {symbol} would be lost")
        app.refuses("Submit for a vote", "The proposal would lose funds")
        app.press("Edit")
        app.enter("Recipient", f"eip155:{chain.id}:{FRIEND}")
        app.press("Preview")
        app.says("no code, coins or transactions")
        app.says(f"Pays 1,500.25 {symbol}", "it would succeed", f"3,499.75 {symbol}")
        app.press("Submit for a vote")
        vote_for(net, [1], ["cho"])
        friend = chain.cast("to-check-sum-address", FRIEND)
        expect_in(f"action 1 pays 1,500.25 {symbol} to {friend}, according to the node", ballot_text(net, 1))
        net.end_vote(1)
        net.wait_state(1, "executed", seconds=120)
        expect("paid", chain.call(listed, "balanceOf(address)(uint256)", FRIEND), 1500_250000)
        expect_in(f"  1,500.25 {symbol} ({listed})", plain(net, "treasury"))
        app.go("/treasury")
        app.says(f"1,500.25 {symbol}")
        app.go("/")
        app.lie("treasury.get", "Object.assign(answer.chains[0], {balances: [], problem: 'unreadable'})")
        app.go("/treasury")
        app.says(f"1,500.25 {symbol}", f"Token: {listed}")
        app.lie()

        approve = chain.cast("calldata", "approve(address,uint256)", FRIEND, 1)
        submitted = net.nodes[0].cli(
            "proposal", "submit", "--as", "cho", "--type", "treasury", "--title", "Another token",
            "--description", "A summary.\n\nThe details.",
            "--action", f"transfer {chain.id} {unlisted} {FRIEND} 2.5e6",
            "--action", f"call {chain.id} {listed} {approve}", expect=0)
        expect_in("action 2 is a call by the gateway", submitted.err)
        expect_in("which pays 2.5 tokens", plain(net, "proposal", "show", "2"))
        expect_in(f"action 1 pays 2.5 {symbol} (unverified) to {friend}", ballot_text(net, 2))
        app.go("/details/2")
        app.says(f"Pays 2.5 {symbol}", f"2,500,000 base units of the token {unlisted}", "The gateway makes this call")
        expect("mentions of the token in the summary and in the full list",
               app.text("main").count(f"Unverified token: {unlisted}"), 2)

        app.become(DESKTOP)
        app.open(f"{app.url}/dashboard#/1/treasury")
        for text in ("7 coins", f"3,499.75 {symbol}", f"1,500.25 {symbol}",
                     f"in the Safe {safe[:6]}…{safe[-4:]}"):
            app.wait_text(text, "#page")

        send_as(chain, safe, safe, chain.cast("calldata", "disableModule(address,address)",
                                              f"0x{1:040x}", chain.treasury))
        # A restart empties the node's cache of balances. The dashboard may poll meanwhile.
        app.allow("net::ERR_|node.overview - Failed to load")
        net.nodes[0].stop()
        net.nodes[0].start()
        wait_until("the disabled module is reported", 120,
                   lambda: net.nodes[0].rpc("treasury.get")["chains"][0].get("module_enabled")
                   is False)
        expect_in("module is disabled, so due payments are cancelled", plain(net, "treasury"))
        app.open(f"{app.url}/#/treasury")
        app.says("payments are cancelled when they are due")

    with chain.without_empty_blocks():
        net.nodes[0].cli("stake", "withdraw", FRIEND, "1", "--as", "cho", expect=0)
        expect_in("the gateway may add a delay", plain(net, "voter", "show", "cho"))
    net.cli("key", "new", "newcomer", expect=0)
    net.nodes[0].cli("stake", "transfer", "newcomer", "1", "--as", "cho", expect=0)
    expect_in("has a mature stake of", net.nodes[0].cli(
        "proposal", "submit", "--as", "newcomer", "--title", "Early",
        expect=1).data["error"]["message"])
