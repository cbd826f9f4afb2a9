"""Networks whose RPC endpoints behave like real providers. Skipped without anvil.
test_chainfaults.py injects faults with each kind of provider."""

import json
import time

import pytest

from lib import chain_network, invariants
from lib.assertions import expect
from lib.chain_network import open_chains, wait_final, wait_stake, wait_status
from lib.daemon_log import expect_logged
from lib.decisions import FRIEND, OTHER, decide
from lib.endpoint import CREDITS, DAY_S, PROFILES
from lib.evm import COIN
from lib.network import Failure, wait_until
from lib.output import plain
from lib.payments import without_events
from lib.providers import behind, use
from lib.relaying import status

pytestmark = pytest.mark.idle

# Behind the free plan, two decisions take well over two minutes.
PATIENCE_S = 300


def network(context, profile, validators=2, **values):
    """A network behind the given kind of provider. With two validators, every quorum
    needs both."""
    net = chain_network.network(context, validators=validators)
    points = behind(net, profile, **values)
    open_chains(net)
    return net, net.chains[0], points


def deposit(net):
    net.cli("key", "new", "saver", expect=0)
    net.nodes[0].cli("stake", "deposit", "saver", "50", "--from", "faucet",
                     "--endpoint", net.chains[0].url, expect=0)


def whole_path(context, profile, *refusals):
    """Run a deposit, a withdrawal, a payment, an anchor and a rotation through the
    provider, and check that it rejected requests for each of `refusals`."""
    net, main, points = network(context, profile)
    node = net.nodes[0]
    deposit(net)
    wait_stake(node, "saver", 50)
    node.cli("stake", "withdraw", OTHER, "20", "--as", "grace_investor",
             expect=0)
    decide(net, [
        ("constitutional", "Weight", [f"validators add {node.node_id} 110"]),
        ("treasury", "Coins", [f"transfer {main.id} coin {FRIEND} 7"])],
        seconds=PATIENCE_S)
    wait_status(node, "all is settled", lambda row: row["settled"] == "2", PATIENCE_S)
    wait_final(net, "an anchor is confirmed", lambda: any(
        row["block"] for row in node.rpc("anchor.list")["anchors"]), PATIENCE_S)
    wait_until("the gateway has turned", PATIENCE_S,
               lambda: main.call(main.gateway, "epoch()(uint64)") == 2, 1)
    expect("what was paid and released",
           (main.balance(FRIEND), main.tokens(OTHER)), (7, 20 * COIN))
    for each in net.nodes:
        wait_until("nothing is amiss", 30,
                   lambda each=each: not status(each)["problem"])
        expect("the vault", status(each)["vault"]["equal"], True)
        expect("alarms", "ALARM" in each.log(), False)
    for kind in refusals:
        if not any(point.refused[kind] for point in points):
            raise Failure(f"nothing was refused for its {kind}")
    invariants.same_state_root(net.nodes)
    return net


def test_providers_full_node(context):
    """All chain operations work through a full node that prunes, is still starting up
    and is still indexing."""
    whole_path(context, "full", "waking", "indexing")


@pytest.mark.slow
def test_providers_op_chain(context):
    """All chain operations work on a rollup that has no state for its finalised block.
    The effects of a payment are read from its events."""
    node = whole_path(context, "op", "state").nodes[0]
    for told in ("+0.000000000000000007, according to events", "+20, according to events"):
        expect_logged(node.log, told)


@pytest.mark.slow
def test_providers_polygon(context):
    """All chain operations work on a chain that requires a high tip."""
    whole_path(context, "polygon")


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_providers_free_plan(context):
    """All chain operations work with limits of five blocks per log request and six
    calls per second."""
    whole_path(context, "free", "throughput")


def test_providers_small_batches(context):
    """All chain operations work with a limit of three calls per JSON-RPC batch."""
    whole_path(context, "batchless", "batch")


@pytest.mark.slow
def test_providers_single_calls(context):
    """All chain operations work without JSON-RPC batches."""
    whole_path(context, "single", "batch")


@pytest.mark.slow
def test_providers_flapping(context):
    """All chain operations work through a slow load balancer whose backends lag and
    fail."""
    whole_path(context, "flapping", "failing")


def test_providers_legacy(context):
    """All chain operations work on a chain without EIP-1559 and without a finalised
    block."""
    whole_path(context, "legacy")


def test_providers_without_old_state(context):
    """Without historical state, an omitted deposit event is still detected and read
    again. If no state can be read, the chain status and both `doctor` commands report
    what cannot be verified."""
    net, main, (point,) = network(context, "op", validators=1, stagger_ms=1000)
    node, = net.nodes
    point.lie = without_events(main, "Deposited(uint64,bytes32,address,uint64)")
    deposit(net)
    wait_status(node, "the omission is reported",
                lambda row: "omits contract events" in row["problem"])
    point.lie = None
    wait_stake(node, "saver", 50)
    point.profile.state = 1
    said = "check for missing events: missing trie node"
    wait_until("the problem is reported", 90, lambda: said in status(node)["problem"], 0.2)
    for words in (["chain", "doctor"], ["doctor"]):
        rows = node.cli("--data-dir", node.folder, *words, expect=6).data
        expect(f"that {words} says so", said in json.dumps(rows), True)


@pytest.mark.slow
def test_providers_idle(context):
    """An idle validator stays within a free plan, reports its number of calls, and
    slows down to meet a budget."""
    faster = 1 if context.soak else 10  # Relative to the default settings.
    net, _, (point,) = network(context, "op", validators=1,
                               stagger_ms=15000 // faster,
                               resend_ms=60000 // faster)
    node, = net.nodes

    def calls_in(seconds):
        before = point.seen.total()
        time.sleep(seconds)
        return point.seen.total() - before
    wait_until("it has nothing to do", 120, lambda: status(node)["vault"], 0.5)
    seconds = 1200 if context.soak else 30
    a_day = calls_in(seconds) * DAY_S // seconds // faster
    print(f"{a_day} calls a day")
    if not 0 < a_day * CREDITS < PROFILES["free"].quota:
        raise Failure(f"{a_day} calls a day: {point.seen}")
    wait_until("it counts as the provider does", 60, lambda: int(
        status(node)["calls"]["last_day"]) == point.seen.total())
    use(node, calls_per_day=100)
    time.sleep(10)
    if calls_in(15) > 8:
        raise Failure(f"a budget slows nothing down: {point.seen}")
    expect("that the budget is shown",
           "budget of 100 " in plain(net, "chain", "status"), True)
