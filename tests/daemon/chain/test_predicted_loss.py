"""Losses that the clients can predict are refused, unless their author names an upper limit."""

import pathlib
import time

import pytest

from lib.app import App
from lib.basics import RpcError
from lib.chain_network import verified_network, wait_outcome, wait_status
from lib.context import Context
from lib.decisions import FRIEND, vote_for
from lib.evm import COIN
from lib.listener import Listener
from lib.network import Node

pytestmark = pytest.mark.idle

BURN = f"0x{0xdead:040x}"
SUBMIT = ("proposal", "submit", "--as", "henry_dao", "--type", "constitutional", "--title", "T")


def refusal(node: Node, *words: str) -> str:
    error = node.cli(*words, "--yes", expect=1).data["error"]
    assert error["name"] == "predicted_loss", error
    return f"{error['message']}; {error['hint']}"


def limits(text: str) -> tuple[str, str]:
    """The option that a refusal suggests."""
    return "--accept-loss", text.rpartition("--accept-loss ")[2]


def test_close_chain_names_the_stranded_funds(context: Context) -> None:
    net, node, chain = verified_network(context)
    chain.rpc("anvil_setBalance", chain.treasury, hex(900 * COIN))
    node.cli("stake", "deposit", "henry_dao", "7000", "--from", "faucet", expect=0)
    stake, tokens = (chain.tokens(owner) // COIN for owner in (chain.vault, chain.treasury))
    wait_status(node, "the deposit is credited",
                lambda row: int(row["vault"]["state"]) == stake * 10**6)
    close = (*SUBMIT, "--action", f"close-chain {chain.id}")
    text = refusal(node, *close)
    assert f"900 coins and {stake + tokens:,} tokens would be lost" in text
    assert "pay out the treasury first, and give close-chain a usable stake-to=" in text
    assert refusal(node, *close[:-1], f"{close[-1]} stake-to={BURN}") == text
    assert limits(refusal(node, *close[:-1], f"{close[-1]} stake-to={FRIEND}"))[1] == (
        f"900coins,{tokens}tokens" if tokens else "900coins")
    assert limits(refusal(node, *close, "--accept-loss",
                          f"899.9coins,{stake + tokens}tokens,unknown"))[1] == "900coins"
    for invalid in "", "900", "all", "900coins,", "1e3coins":
        node.cli(*close, "--accept-loss", invalid, expect=3)

    draft = node.cli(*close, "--draft", expect=0).data["proposal"]
    publish = ("proposal", "publish", str(draft), "--as", "henry_dao")
    assert refusal(node, *publish) == text
    node.cli(*publish, *limits(text), expect=0)
    vote_for(net, [draft])
    wait_outcome(net, draft)


def test_unreachable_chain_can_be_closed(context: Context) -> None:
    net, node, chain = verified_network(context)
    chain.kill()
    wait_status(node, "the chain is unreachable", lambda row: not row["reachable"])
    close = (*SUBMIT, "--action", f"close-chain {chain.id}")
    text = refusal(node, *close)
    assert "an unknown amount" in text
    number = node.cli(*close, *limits(text), expect=0).data["proposal"]
    vote_for(net, [number])
    wait_outcome(net, number)


def test_close_chain_sees_funds_that_have_just_arrived(context: Context) -> None:
    _, node, chain = verified_network(context)
    chain.rpc("anvil_setBalance", chain.treasury, hex(COIN))
    close = (*SUBMIT, "--action", f"close-chain {chain.id} stake-to={FRIEND}", "--dry-run")
    accepted = limits(refusal(node, *close))
    node.cli(*close, *accepted, expect=0)
    chain.rpc("anvil_setBalance", chain.treasury, hex(900 * COIN))
    assert limits(refusal(node, *close, *accepted))[1] == "900coins"

    # Outsiders spend the allowance for public reads, until they get only old balances.
    # The listener caches identical requests.
    replies = (Listener(node, f"127.0.1.{1 + i % 200}").post("treasury.get", fresh=True, limit=1 + i % 100)
               for i in range(5000))
    rows = (reply.data["chains"][0] for reply in replies)
    assert next(row["problem"] for row in rows if row["problem"]) == "budget"
    chain.rpc("anvil_setBalance", chain.treasury, hex(901 * COIN))
    assert limits(refusal(node, *close, *accepted))[1] == "901coins"
    # That was the allowance for arbitrary requests, not the allowance that refreshes the balances.
    with pytest.raises(RpcError, match="^419 "):
        for i in range(1, 4):
            node.rpc("chain.account", chain=str(chain.id), address=f"0x{i:040x}")


def test_burns_and_excess_backing(context: Context) -> None:
    _, node, chain = verified_network(context)
    other = "0x" + "12" * 20
    pay = [word for action in (
        f"transfer {chain.id} coin {BURN} 1coin", f"transfer {chain.id} coin {BURN} 0.5coins",
        f"transfer {chain.id} {other} {BURN} 7") for word in ("--action", action)]
    text = refusal(node, *SUBMIT, *pay)
    assert limits(text)[1] == f"1.5coins,{other}=7"
    node.cli(*SUBMIT, *pay, *limits(text), "--dry-run", expect=0)
    withdraw = ("stake", "withdraw", BURN, "2", "--as", "henry_dao", "--dry-run")
    assert "2 tokens would be lost: the withdrawal goes to a burn" in refusal(node, *withdraw)
    node.cli(*withdraw, "--accept-loss", "3tokens", expect=0)

    budget = ("election", "create", "--as", "henry_dao", "--title", "T", "--method", "greedy",
              "--budget", "600", "--option", "A", "--cost", "500", "--payee", FRIEND,
              "--option", "B", "--cost", "200", "--payee", FRIEND, "--dry-run", "--unit")
    assert "a cost of 1 EUR would pay 1 native coin" in refusal(node, *budget, "EUR")
    node.cli(*budget, "coins", expect=0)

    unbacked = int(node.rpc("chain.status")[0].get("unbacked", 0)) // 10**6
    before = chain.tokens(chain.vault)
    backing = ("stake", "deposit", "none", str(unbacked + 5), "--from", "faucet")
    assert limits(refusal(node, *backing))[1] == "5tokens"
    assert chain.tokens(chain.vault) == before

    # The repetition of an interrupted deposit resumes it, so it predicts no further loss.
    chain.rpc("evm_setIntervalMining", 0)
    for _stage in "approval", "payment":
        node.cli(*backing, "--accept-loss", "5tokens", "--timeout", "1", expect=7)
        chain.rpc("evm_mine")
    chain.rpc("evm_setIntervalMining", 1)
    node.cli(*backing, expect=0)
    assert chain.tokens(chain.vault) == before + (unbacked + 5) * COIN
    assert limits(refusal(node, *backing))[1] == f"{unbacked + 5}tokens"


@pytest.mark.slow
def test_every_way_to_propose_a_payment_needs_its_confirmations(context: Context) -> None:
    net, node, chain = verified_network(
        context, "meeting.notice_ms=1h", "treasury.delay_max_ms=30d", "treasury.voting_ms=1h", preset="members",
        voters=[("ana", 1, 0), ("ben", 1, 0)], registrars="threshold=1 ana")
    chain.rpc("anvil_setBalance", chain.treasury, hex(100 * COIN))

    def date_in(days: int) -> str:
        return time.strftime("%F %R UTC", time.gmtime(time.time() + days * 86400))

    def confirm(*words: str) -> None:
        loss = limits(refusal(node, *words, "--as", "ana"))
        assert loss[1] == "2coins"
        error = node.cli(*words, "--as", "ana", *loss, expect=1).data["error"]
        assert error["name"] == "repeated_payment", error
        node.cli(*words, "--as", "ana", *loss, *error["hint"].split()[-2:], expect=0)

    burn = ("proposal", "submit", "--as", "ana", "--type", "treasury", "--title", "Burn",
            "--action", f"transfer {chain.id} coin {BURN} 2coins", "--accept-loss", "2coins")
    node.cli(*burn, "--privacy", "sealed", expect=0)
    net.wait_state(1, "voting")
    net.vote(["1", "for"], ["ana"])
    pathlib.Path(node.folder, "keys/trustee-1.seed").write_bytes(b"damaged")
    node.stop()
    node.start()
    net.wait_state(1, "expired", seconds=90)
    node.cli(*burn, "--privacy", "public", expect=0)
    confirm("proposal", "repeat", "1", "--dry-run")
    confirm("meeting", "call", "--title", "General meeting", "--copy", "2", "--from", date_in(2))
    confirm("meeting", "postpone", "1", "--from", date_in(3))
    assert node.rpc("meeting.get", meeting=1)["postponed"]
    budget = ("election", "create", "--as", "ana", "--title", "T", "--method", "greedy", "--budget", "9",
              "--option", "A", "--cost", "3", "--payee", BURN, "--option", "B", "--cost", "1", "--payee", FRIEND,
              "--unit", "coins", "--dry-run")
    assert limits(refusal(node, *budget))[1] == "3coins"
    node.cli(*budget, "--accept-loss", "3coins", expect=0)


def test_app_refuses_a_draft_that_strands_funds(context: Context) -> None:
    net, node, chain = verified_network(context)
    chain.rpc("anvil_setBalance", chain.treasury, hex(900 * COIN))
    draft = node.cli(*SUBMIT, "--action", f"close-chain {chain.id} stake-to={FRIEND}", "--draft",
                     expect=0).data["proposal"]
    with App(context, net) as app:
        app.sign_in("henry_dao")
        app.go(f"/proposal/{draft}")
        app.says("900 ", "would be lost", "abandons the treasury")
        fields = app.driver.find_elements("name", "accept-loss")
        for control in fields[1:]:
            control.send_keys(str(chain.tokens(chain.treasury) // COIN))
        fields[0].send_keys("899")
        app.refuses("Submit for a vote", "The proposal would lose funds")
        fields[0].clear()
        fields[0].send_keys("900")
        chain.rpc("anvil_setBalance", chain.treasury, hex(901 * COIN))
        app.refuses("Submit for a vote", "The proposal would lose funds")
        chain.rpc("anvil_setBalance", chain.treasury, hex(900 * COIN))
        app.press("Submit for a vote")
        net.wait_state(draft, "voting")


def test_app_checks_a_vote_that_it_repeats(context: Context) -> None:
    """A cancelled proposal stands in for a vote whose trustees have lost the key."""
    net, node, chain = verified_network(context)
    pay = (*SUBMIT, "--action", f"transfer {chain.id} coin {FRIEND} 1coin")
    node.cli(*pay, "--action", f"transfer {chain.id} coin {BURN} 2coins", "--draft", expect=0)
    node.cli("proposal", "cancel", "1", "--as", "henry_dao", expect=0)
    node.cli(*pay, expect=0)
    with App(context, net) as app:
        app.sign_in("henry_dao")
        # The bundled app exports no form, so its modules are loaded into another document.
        app.driver.get(f"{node.http_url}/app.js")
        app.run("""await (await import("/lib/words.js")).loadLanguage();
            await (await import("/lib/session.js")).refreshSession();
            const voting = await import("/lib/voting.js");
            await voting.loadSealed();
            const { repeatForm } = await import("/sealed/repeat.js");
            const main = document.createElement("main");
            main.ariaBusy = "false";
            main.append(await repeatForm(await voting.readProposal("1")));
            document.body.replaceChildren(main);""")
        app.says("I intend to pay this again", "would be lost")
        app.driver.find_element("name", "accept-loss").send_keys("2")
        app.refuses("Repeat this vote", "tick its box if it is intended")
        app.click("form[name=repeat] input[type=checkbox]")
        app.press("Repeat this vote")
        app.wait("the new vote is shown", lambda: app.run("return location.hash === '#/proposal/3'"))
