"""RPC endpoints that respond, but have stopped following the chain. Skipped without anvil."""

import pathlib
import subprocess
import threading

import pytest

from lib.assertions import expect, expect_in
from lib.basics import wait_until
from lib.chain_network import verified_network, wait_stake, wait_status
from lib.decisions import FRIEND, OTHER
from lib.endpoint import EndPoint, Refusal
from lib.metrics import metrics
from lib.output import plain
from lib.safeguards import chain_health

pytestmark = pytest.mark.idle

REVERTS = "0x63deadbeef60e01b60005260046000fd"


def unknown_method(_params, _head):
    raise Refusal("own", -32601, "the method does not exist")


def refuse_key(_questions, _lag):
    raise Refusal("own", -32000, "invalid API key", status=401)


def stall(point, chain):
    """Keep the endpoint at the present block, like a node that has lost its consensus client."""
    head = chain.block()
    point.answers = lambda questions, _lag: EndPoint.answers(
        point, questions, chain.block() - head, head=head)


@pytest.mark.core
def test_stale_endpoints(context):
    """The node and the commands leave a stalled endpoint for a current one, and report it.
    Health fails while no endpoint is current."""
    net, node, main = verified_network(context)
    own = ["--data-dir", node.folder]
    with EndPoint(main.url) as first, EndPoint(main.url) as second:
        first.own_hardhat_getAutomine = second.own_hardhat_getAutomine = unknown_method
        config = pathlib.Path(node.folder, "config.yaml")
        node.stop()
        config.write_text(config.read_text().replace(
            f'\n      - "{main.url}"', f' ["{first.url}", "{second.url}"]'))
        node.start()
        wait_status(node, "the first endpoint is used",
                    lambda row: row["vault"] and row["endpoint"] == first.url)

        # A fresh stall is within the tolerance, but the endpoint lacks the command's own blocks.
        node.cli("key", "new", "early", expect=0)
        stall(first, main)
        node.cli(*own, "stake", "deposit", "early", "5", "--from", "faucet", expect=0)
        first.count_anew()
        net.ahead += 3600
        net.clock.set(net.ahead)
        row = wait_status(node, "the second endpoint is used", lambda row: (
            "endpoint_warning" in row and row["endpoint"] == second.url and not row["problem"]))
        expect_in("behind another endpoint", row["endpoint_warning"])
        expect_in("warning     RPC endpoint 1 is ", plain(net, "chain", "status"))
        health = chain_health(node)
        expect("health", (health["ok"], health.get("warning")), (True, True))
        expect("stale endpoints", metrics(node)[f"chain_endpoints_stale:{main.id}"], 1)
        failed = [row["text"] for row in node.cli(*own, "chain", "doctor", expect=6).data
                  if not row["ok"]]
        expect("the doctor's failures", [text.split(": ")[0] for text in failed], [first.url])

        node.cli("key", "new", "saver", expect=0)
        deposit = [*own, "stake", "deposit", "saver", "50", "--from", "faucet"]
        expect_in("the RPC endpoint has stalled",
                  node.cli(*deposit, "--endpoint", first.url, "--dry-run", expect=0).err)
        node.cli(*deposit, expect=0)
        expect("transactions at the first", first.seen["eth_sendRawTransaction"], 1)  # A probe.
        wait_stake(node, "saver", 50)

        stall(second, main)
        net.ahead += 3600
        net.clock.set(net.ahead)
        wait_status(node, "the stall is reported",
                    lambda row: "RPC endpoint 2 has stalled" in row["problem"])
        expect("health", chain_health(node)["ok"], False)
        seen = metrics(node)
        expect("the metrics", (seen[f"chain_endpoints_stale:{main.id}"],
                               seen[f"chain_head_age_seconds:{main.id}"] > 3000), (2, True))

        del first.answers, second.answers
        wait_status(node, "both have recovered", lambda row: (
            row["endpoint"] == first.url and not row["problem"] and "endpoint_warning" not in row))

        first.answers = refuse_key
        wait_status(node, "the refusal is reported", lambda row: not row["problem"] and (
            "RPC endpoint 1 is unreachable" in row.get("endpoint_warning", "")))
        health = chain_health(node)
        expect("health", (health["ok"], health.get("warning")), (True, True))
        expect("failing endpoints", metrics(node)[f"chain_endpoints_stale:{main.id}"], 1)
        failure, = (row["text"] for row in node.cli(*own, "chain", "doctor", expect=6).data
                    if not row["ok"])
        expect(failure, (failure.startswith(first.url), "this endpoint is not available" in failure),
               (True, True))
        del first.answers
        wait_status(node, "it works again", lambda row: (
            row["endpoint"] == first.url and "endpoint_warning" not in row))

        # geth returns the revert data of a simulated call in its error.
        main.rpc("anvil_setCode", FRIEND, REVERTS)
        first.lie = lambda value: value if value.get("returnData") != "0xdeadbeef" else {
            **value, "returnData": "0x", "error": {"code": 3, "data": "0xdeadbeef"}}
        propose = ["proposal", "submit", "--as", "henry_dao", "--type", "treasury", "--title", "T",
                   "--action"]
        trial = node.cli(*propose, f"call {main.id} {FRIEND} 0x12345678 gas=90000", "--dry-run",
                         expect=0).data["simulation"]
        expect("the reason", ("deadbeef" in trial["calls"][0]["reason"], first.told > 0),
               (True, True))
        number = node.cli(*propose, f"transfer {main.id} {main.token} {OTHER} 1e18",
                          expect=0).data["proposal"]

        # A hanging endpoint delays a vote only briefly. The check of a withdrawal's recipient
        # needs no endpoint.
        released = threading.Event()
        first.before = second.before = lambda _: released.wait(120)
        node.stop()
        config.write_text(config.read_text().replace("    endpoints:", (
            f'    assets: ["{FRIEND}"]\n    endpoints:')))
        node.start()
        wait_until("the node is ready", 60, lambda: node.cli("ready").code == 0)
        refused = node.cli("stake", "withdraw", FRIEND, "20", "--as", "saver", "--dry-run")
        vote = subprocess.run(
            [pathlib.Path(net.build, "bcai-gov"), *own, "--keys", net.keys, "vote", str(number),
             "for", "--as", "alice_whale"], stdin=subprocess.DEVNULL, capture_output=True,
            text=True, timeout=24, check=True)
        released.set()
        expect_in("cannot report the token's decimals", vote.stderr)
        expect_in("another token's contract", refused.out + refused.err)
        node.stop()
