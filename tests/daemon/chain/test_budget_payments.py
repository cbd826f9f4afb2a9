"""Budget elections that pay their winners from the treasury."""

import csv
import json
import subprocess
from pathlib import Path

import pytest

from lib import elections, invariants
from lib.app import App
from lib.assertions import expect, expect_in
from lib.chain_network import network, wait_outcome, wait_status
from lib.context import Context
from lib.decisions import execution
from lib.listener import Listener
from lib.network import Network
from lib.output import plain
from lib.postgres import Postgres

pytestmark = pytest.mark.idle

COIN = 10 ** 18


def payee(option: int) -> str:
    return f"0x{option:04x}{'77' * 18}"


def projects(costs: list[str]) -> list[dict[str, str]]:
    return [{"label": f"Project {option}", "cost": cost, "payee": payee(option)}
            for option, cost in enumerate(costs, 1)]


def fund(net: Network, number: int, *options: int) -> None:
    net.wait_state(number, "voting")
    elections.vote(net.nodes[0], number, "alice_whale", *options)
    net.end_vote(number)
    wait_outcome(net, number, seconds=90 + 5 * len(options))


def payout_column(net: Network, number: int) -> list[str]:
    text = plain(net, "election", "show", str(number), "-o", "csv")
    return [row["payout"] for row in csv.DictReader(text.splitlines())]


def fail_payments(net: Network, options: list[dict[str, object]]) -> tuple[int, str]:
    """Let all options win. Return the election and its preview during the timelock."""
    node = net.nodes[0]
    number = elections.create(node, "henry_dao", "greedy", options, budget="6")
    net.wait_state(number, "voting")
    elections.vote(node, number, "alice_whale", *range(1, len(options) + 1))
    net.end_vote(number)
    net.wait_state(number, "queued")
    preview = plain(net, "proposal", "show", str(number))
    wait_outcome(net, number, "execution-failed")
    return number, preview


def resend(net: Network, count: int) -> None:
    node = net.nodes[0]
    for nonce in range(count):
        command = f"execution retry {net.chains[0].id} {nonce}"
        wait_status(node, command, lambda row, command=command: command in row["problem"])
        node.cli(*command.split(), expect=0)


def test_budget_pays_only_its_winners(context: Context) -> None:
    """Three of five projects are paid, in an amended draft. After the chain has lost the
    payments, a restarted node sends the same chain batches again."""
    net = network(context, validators=1)
    node, chain = net.nodes[0], net.chains[0]
    first, funds = chain.block(), chain.balance(chain.treasury)
    number = elections.create(node, "henry_dao", "greedy", projects(["1.5", "9", "2", "1", "3"]),
                              "--chain", str(chain.id), "--draft", type="treasury", budget="8")
    node.cli("proposal", "amend", str(number), "--as", "henry_dao", "--title", "Works", expect=0)
    node.cli("proposal", "publish", str(number), "--as", "henry_dao", expect=0)
    fund(net, number, 1, 2, 3, 5)

    def balances() -> list[int]:
        return [chain.balance(payee(option)) for option in range(1, 6)]

    paid = [3 * COIN // 2, 0, 2 * COIN, 0, 3 * COIN]
    expect("the payments", balances(), paid)
    expect("the treasury", chain.balance(chain.treasury), funds - sum(paid))
    changes = node.rpc("proposal.preview", proposal=number)["changes"]
    expect("the preview", [row["to"].lower() for row in changes], [payee(1), payee(3), payee(5)])
    expect_in("one of 3 separate payments", plain(net, "execution", "show", str(number)))
    expect("the column", payout_column(net, number), ["paid", "", "paid", "", "paid"])
    expect_in("Project 3 (3): paid", plain(net, "tally", str(number)))

    node.stop()
    node.start()
    chain.replace_blocks_after(first)
    expect("the payments without these blocks", balances(), [0] * 5)
    resend(net, 3)
    wait_status(node, "the winners are paid again", lambda _: balances() == paid)


@pytest.mark.slow
def test_budget_pays_64_of_256_projects(context: Context) -> None:
    """The largest budget is paid by 64 chain batches. Before signing, the command line
    reports payments that would fail."""
    net = network(context, validators=2, stagger_ms=500)
    node, chain = net.nodes[0], net.chains[0]
    number = elections.create(node, "henry_dao", "greedy", projects(["1"] * 256),
                              "--chain", str(chain.id), "--token", chain.token,
                              "--token-decimals", "18", type="treasury", budget="64")
    funds = chain.tokens(chain.treasury)
    fund(net, number, *range(193, 257))
    expect("the treasury", chain.tokens(chain.treasury), funds - 64 * COIN)
    expect("the payments", [chain.tokens(payee(n)) for n in (192, 193, 256)], [0, COIN, COIN])
    expect("the chain batches", len(node.rpc("execution.list", proposal=number)["executions"]), 64)
    simulation = node.rpc("action.simulate", proposal=number)
    expect("the simulation", (simulation["ok"], len(simulation["calls"])), (True, 64))
    invariants.same_state_root(net.nodes)

    coins = chain.balance(chain.treasury) // COIN
    options = projects([str(coins), "1", "1"])
    chain.rpc("anvil_setCode", payee(2), "0x5f5ffd")  # Every call reverts.

    def try_out(is_valid: bool) -> str:
        form = {"title": "Too much", "type": "treasury", "method": "greedy",
                "budget": str(coins + 1), "options": options}
        done = subprocess.run(
            [Path(net.build, "bcai-gov"), "--socket", node.socket, "--keys", net.keys,
             "election", "create", "--as", "henry_dao", "--file", "-", "--chain", str(chain.id),
             "--dry-run"],
            input=json.dumps(form), capture_output=True, text=True, timeout=150, check=False)
        expect(done.stderr, done.returncode == 0, is_valid)
        return done.stderr

    warnings = try_out(is_valid=True)
    expect_in("option 2 would fail", warnings)
    expect_in("in total would fail", warnings)
    options[2]["payee"] = chain.vault
    expect_in("option 3: action 1 pays to", try_out(is_valid=False))


@pytest.mark.critical
def test_budget_pays_winners_separately(context: Context) -> None:
    """A payee that rejects coins does not block the others. After the chain has lost these
    blocks, nobody is paid twice, and the payment that the ledger records as unpaid is not made."""
    net = network(context, validators=1)
    node, chain = net.nodes[0], net.chains[0]
    first = chain.block()
    number = elections.create(node, "henry_dao", "greedy", projects(["1", "2", "3"]), budget="6")
    chain.rpc("anvil_setCode", payee(2), "0x5f5ffd")
    net.wait_state(number, "voting")
    elections.vote(node, number, "alice_whale", 1, 2, 3)
    net.end_vote(number)
    wait_outcome(net, number, "execution-failed")

    def balances() -> list[int]:
        return [chain.balance(payee(option)) for option in (1, 2, 3)]

    expect("the payments", balances(), [COIN, 0, 3 * COIN])
    expect("the chain batches", len(node.rpc("execution.list", proposal=number)["executions"]), 3)
    expect("the list", [row["election"].get("partly_paid")
                        for row in node.rpc("proposal.list")["proposals"]], [True])
    expect("the failed calls", len(execution(net, number)["calls"]), 1)
    for text in "paid 2 of 3 winners", "Project 1 (1): paid", "Project 2 (2): NOT PAID":
        expect_in(text, plain(net, "tally", str(number)))
    expect_in("not carried out in full", Listener(node).get("/api/feed.atom").body.decode())
    with Postgres(context.folder) as pg:
        node.cli("export", "postgres", "--once", "--timeout", "120", expect=0)
        expect("the export", [row["state"] for row in pg.value("SELECT result FROM elections")["payouts"]],
               ["paid", "unpaid", "paid"])
    with App(context, net) as app:
        for path in "/", f"/proposal/{number}", f"/minutes/{number}":
            app.go(path)
            app.says("Partly paid")
        app.says("Project 1: Paid", "Project 2: Not paid")

    chain.replace_blocks_after(first)
    chain.rpc("anvil_setCode", payee(2), "0x")
    resend(net, 3)
    wait_status(node, "the balances match the ledger", lambda _: balances() == [COIN, 0, 3 * COIN])

    for option in 4, 5:
        chain.rpc("anvil_setCode", payee(option), "0x5f5ffd")
    failing = projects(["1"] * 5)[3:]
    resolution = {"label": "Hall", "cost": "1", "actions": ["text Paint the hall"]}
    number, preview = fail_payments(net, [failing[0], resolution])
    expect_in("1 of 1 payment would fail", preview)
    expect("the column", payout_column(net, number), ["unpaid", ""])
    for text in "Project 4 (1): NOT PAID", "taken effect only for the winners without a payment":
        expect_in(text, plain(net, "election", "show", str(number)))
    with App(context, net) as app:
        app.go(f"/minutes/{number}")
        app.says("Project 4: Not paid", "The winners without a payment take effect")

    number, preview = fail_payments(net, failing)
    expect_in("2 of 2 payments would fail", preview)
    for text in "payments of options 1, 2", "has not taken effect, because nobody was paid":
        expect_in(text, plain(net, "election", "show", str(number)))
