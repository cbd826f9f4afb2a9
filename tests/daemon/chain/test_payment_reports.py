"""Reports about payments: their amounts on the command line, and the alert after a final failure."""

import time

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import verified_network, wait_outcome
from lib.context import Context
from lib.daemon_log import expect_logged
from lib.decisions import FRIEND, passed, propose, vote_for
from lib.evm import COIN
from lib.metrics import metrics
from lib.network import wait_until
from lib.output import plain
from lib.relaying import pay

pytestmark = [pytest.mark.idle, pytest.mark.slow]

ALERT = "DecisionNotExecuted"
FAILURES = "governance_decisions_failed_total"


def test_final_failure_raises_an_alert_once(context: Context) -> None:
    """The alert names the proposal and the cause. A success and a restart do not raise it."""
    net, node, main = verified_network(context)
    good, = passed(net, pay(main, FRIEND, 7))
    wait_outcome(net, good)
    number, = passed(net, pay(main, FRIEND, 10 ** 30))
    wait_outcome(net, number, "execution-failed")
    sentence = f"Proposal {number} passed, but was not executed: InsufficientBalance"
    wait_until("the alert fires", 30, lambda: sentence in str(node.rpc("node.alerts")))
    expect_logged(node.log, f"alert {ALERT}: {sentence}")
    expect("failures", metrics(node)[FAILURES], 1)

    node.stop()
    node.start()
    time.sleep(3)
    expect("failures after the restart", metrics(node)[FAILURES], 0)
    expect_logged(node.log, f"alert {ALERT}: ", times=1)


def test_failure_while_the_node_was_off_raises_an_alert(context: Context) -> None:
    net, _, main = verified_network(context, observers=1)
    observer = net.nodes[-1]
    observer.stop()
    number, = passed(net, pay(main, FRIEND, 10 ** 30))
    wait_outcome(net, number, "execution-failed")
    observer.start()
    wait_until("the alert fires", 30,
               lambda: f"Proposal {number} passed, but" in str(observer.rpc("node.alerts")))


def test_payments_are_shown_in_whole_tokens(context: Context) -> None:
    """Each view leads with whole tokens. The exact values stay, and JSON does not change."""
    net, node, main = verified_network(context)
    symbol = node.rpc("treasury.get")["chains"][0]["balances"][1]["symbol"]
    friend, token = (main.cast("to-check-sum-address", each) for each in (FRIEND, main.token))
    exact = f"{1500 * COIN} base units of {token}"
    action = f"transfer {main.id} {token} {FRIEND} 1500e18"
    number, = propose(net, [("treasury", "Audit", [action])])

    shown = plain(net, "proposal", "show", str(number))
    expect_in(f"action 1  transfer 1,500 {symbol} to {friend} on chain {main.id}\n"
              f"          {exact}; symbol and decimals according to the node\n", shown)
    expect_in(f"treasury on chain {main.id}: 1,500 {symbol} -> {friend}", shown)
    expect_in(exact, node.cli("proposal", "show", str(number), expect=0).data["actions"][0]["words"])

    vote_for(net, [number])
    wait_outcome(net, number)
    expect_in(f"transfer 1,500 {symbol} to {friend}", plain(net, "proposal", "show", str(number)))
    expect_in(f"pays 1,500 {symbol} to {friend}", plain(net, "execution", "show", str(number)))
