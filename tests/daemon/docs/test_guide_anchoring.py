"""doc/guide/anchoring.md, on networks with the default periods. Skipped without anvil."""

import pathlib
import re

import pytest

from lib.assertions import expect_in
from lib.chain_network import DAY_S
from lib.community import CHAIN_ID, STAKE, Community, SmallNetwork
from lib.context import Context
from lib.evm import COIN
from lib.procedure import Page, row

pytestmark = [pytest.mark.slow, pytest.mark.idle]

USAGE, NOT_FOUND, CHECK_FAILED = 3, 5, 6
DEPLOY = "2. Deploy the contracts"


def at_home(net: Community, output: str) -> str:
    return output.replace(net.folders[0], "/home/you/.bcai-gov")


def end_a_vote(net: Community) -> None:
    node = net.nodes[0]
    node.cli("proposal", "submit", "--as", net.voter, "--title", "Mend the roof", expect=0)
    proposal = node.rpc("proposal.get", proposal=1)
    net.later(int(proposal["voting_start_ms"]) / 1000 - net.now())
    net.wait_state(1, "voting")
    node.cli("vote", "1", "for", "--as", net.voter, expect=0)
    net.later(int(proposal["voting_end_ms"]) / 1000 - net.now() + 1)
    net.later(3 * DAY_S)


def prepare(net: Community, page: Page) -> None:
    with page.section("1. Prepare each validator") as step:
        first = step.run(net.operators[0], "chain prepare")
        step.expect_excerpts(at_home(net, first))
        expect_in('must run "chain prepare"', page.section(DEPLOY).run(
            net.operators[0], "chain deploy", code=CHECK_FAILED))
        outputs = [step.run(operator, "chain prepare") for operator in net.operators]
    assert row(outputs[0], "payer") == row(first, "payer")
    for output in outputs:
        net.fund(row(output, "payer"))


def deploy(net: Community, page: Page) -> int:
    """Returns the gas."""
    operator = net.operators[0]
    with page.section(DEPLOY) as step:
        payer = row(step.run(operator, "chain deploy"), "payer").split()[0]
        expect_in("is for contracts with funds",
                  step.run(operator, "chain deploy", "--supply", "5", code=USAGE))
        expect_in("main chain permanently",
                  step.run(operator, "chain deploy", without="--dry-run", code=USAGE))
        assert net.chain.cast("nonce", payer) == "0"
        output = step.run(operator, "chain deploy", step.quotes("--yes"), without="--dry-run")
        step.expect_excerpts(output)
        expect_in("in 0 transactions", step.run(operator, "chain deploy", without="--dry-run"))
    assert not re.search("(?m)^(treasury|WARNING)", output)
    net.values["GATEWAY"] = net.chain.gateway = row(output, "gateway")
    return int(re.findall(r"for ([\d,]+) gas in", output)[0].replace(",", ""))


def adopt(net: Community, page: Page) -> None:
    with page.section("3. Configure the other validators") as step:
        for name in ("chain.key", "payer.key"):
            key = pathlib.Path(net.folders[1], "keys", name)
            aside = key.rename(key.with_suffix(".aside"))
            expect_in(f"{name} is missing",
                      step.run(net.operators[1], "chain adopt", code=NOT_FOUND))
            aside.rename(key)
        assert "main_chain:" not in pathlib.Path(net.folders[1], "config.yaml").read_text()
        for operator in net.operators[1:]:
            assert "WARNING" not in step.run(operator, "chain adopt")
        net.restart()
        net.wait_status("the chain is open", lambda chain: chain["open"] and chain["vault"])
        assert not re.findall("(?m)^[✗!].*", step.run(net.operators[-1], "chain doctor"))


def anchor_gas(net: Community) -> list[int]:
    logs = net.chain.rpc("eth_getLogs", {"address": net.chain.gateway, "fromBlock": "0x0"})
    _, *anchors = dict.fromkeys(log["transactionHash"] for log in logs)
    return [int(net.chain.rpc("eth_getTransactionReceipt", tx)["gasUsed"], 16) for tx in anchors]


def check_gas(net: Community, page: Page, deployment: int) -> None:
    """An idle network anchors once a week, for the gas that the page states."""
    before = len(anchor_gas(net))
    net.later(6 * DAY_S)
    net.later(DAY_S + 1)
    net.wait_long("the weekly anchor", lambda: len(anchor_gas(net)) > before, 1)
    gas = anchor_gas(net)
    print(f"deployment: {deployment} gas; anchors: {gas}")
    assert len(gas) == before + 1
    text = page.section("Yearly gas").text
    millions, each = re.findall(r"costs ([\d.]+) million gas once, and an anchor ([\d,]+)", text)[0]
    assert float(millions) * 1e6 == pytest.approx(deployment, rel=0.02)
    assert int(each.replace(",", "")) == pytest.approx(gas[-1], rel=0.02)
    for anchors, yearly in re.findall(r"\| ([\d,]+) \| ([\d,]+) million \|", text):
        assert int(yearly.replace(",", "")) * 1e6 == pytest.approx(
            int(anchors.replace(",", "")) * gas[-1], rel=0.03)


def check_no_treasury(net: Community) -> None:
    operator = net.operators[1]
    treasury = net.nodes[0].rpc("chain.status")[0]["contracts"]["treasury"]
    status = operator.run("bcai-gov chain status")
    assert (row(status, "vault"), row(status, "unbacked")) == ("closed: it accepts no deposits", "")
    assert treasury not in operator.run("bcai-gov treasury")
    net.chain.send(treasury, "--value", COIN)
    expect_in("has received 1 ETH", row(operator.run("bcai-gov chain doctor"), "policy"))


def test_guide_anchoring(context: Context) -> None:
    """Four validators go from an ended vote to its verified anchor, and advertise no treasury."""
    net = SmallNetwork(context, 4)
    net.found()
    end_a_vote(net)
    page = Page("anchoring.md", net.values)
    prepare(net, page)
    gas = deploy(net, page)
    adopt(net, page)
    with page.section("4. Verify a vote") as step:
        net.wait_output(step, net.operators[2], "anchor prove", lambda text: "as anchored at" in text)
        step.run(net.operators[2], "anchor verify")
    check_gas(net, page, gas)
    check_no_treasury(net)


def test_guide_anchoring_then_funds(context: Context) -> None:
    """A sole validator anchors with one command. Its later contracts have a backed vault and a
    treasury, and `--anchor-only` does not accept them."""
    net = Community(context, 1)
    net.found()
    page, operator = Page("anchoring.md", net.values), net.operators[0]
    step = page.section(DEPLOY)
    net.fund(row(step.run(operator, "chain deploy"), "payer"))
    step.run(operator, "chain deploy", "--yes", without="--dry-run")
    net.restart()
    net.wait_status("the chain is open", lambda chain: chain["open"] and chain.get("anchor_only"))
    close, remove, _ = page.steps("Add funds later")
    with close:
        net.decide("constitutional", close.action("close-chain", CHAIN=CHAIN_ID))
        net.wait_output(close, operator, "chain status", lambda text: "main chain), closed" in text)
    config = pathlib.Path(net.folders[0], remove.quotes("config.yaml"))
    config.write_text(re.sub(r"(?m)^main_chain:\n( .*\n)*", "", config.read_text()))
    net.choose_safeguards()
    net.deploy()
    expect_in("a vault that accepts deposits", page.section("3. Configure the other validators").run(
        operator, "chain adopt", code=CHECK_FAILED))
    page.section("Add funds later").expect_printed(
        "not yet anchored", page.section("4. Verify a vote").run(
            operator, "anchor verify", code=CHECK_FAILED))
    net.adopt()
    net.check_tokens()
    assert net.chain.tokens(net.chain.vault) == STAKE * COIN
