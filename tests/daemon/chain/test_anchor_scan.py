"""The cost of reading the anchors of an old gateway through a provider with small log ranges."""

import collections
import pathlib
import re

import pytest

from lib.anchoring import anchor_a_result, end_a_proposal, gateway_height, wait_row
from lib.assertions import expect
from lib.basics import wait_until
from lib.chain_network import network, wait_anchored, wait_final
from lib.context import Context
from lib.joining import Joiner
from lib.network import Network, Node
from lib.old_chain import OldChain
from lib.providers import configure

pytestmark = pytest.mark.idle

HOUR_S = 3600
ALLOWANCE = 3000
OLD_SHARE = 2000
PAGE_RANGES = 16
WIDEST = 100
# More than the old blocks' share of one day, and less than that of two days.
BLOCKS = 260_000
PROGRESS = "not proven: the scan of old anchors is at block"


def old_gateway(context: Context, validators: int) -> tuple[Network, int]:
    """Returns the network, and the block after which its chain appears to have aged."""
    net = network(context, validators=validators, stagger_ms=500)
    net.heights.enabled = False
    anchor_a_result(net)
    for node in net.nodes:
        node.stop()
        pathlib.Path(node.folder, "anchors.checked").unlink()
    after = net.chains[0].block()
    # The next block must be finalised too, or every pass would read the empty blocks again.
    net.chains[0].rpc("anvil_mine", 1)
    net.chains[0].finalise()
    return net, after


def start_behind(net: Network, points: list[OldChain], **settings: int) -> None:
    for node, point in zip(net.nodes, points, strict=True):
        configure(node, point.url, **settings)
        node.start(ready=False)
    for node in net.nodes:
        node.wait_ready(90)


def blocks_left(net: Network, node: Node) -> int:
    found = re.search(r"with (\d+) blocks left", wait_row(net, node, PROGRESS)["text"])
    assert found
    return int(found[1])


def resume_after_exhaustion(net: Network, points: list[OldChain]) -> None:
    node = net.nodes[0]
    wait_until("the quotas are used up", 90, lambda: all(one.is_exhausted() for one in points))
    number = end_a_proposal(net)
    wait_until("an anchor waits", 60,
               lambda: int(node.rpc("anchor.status")["height"]) > gateway_height(net))
    for each in net.nodes:
        wait_row(net, each, "Payment Required")
    for point in points:
        point.exhausted_at = None
    wait_anchored(node, number)


def check_new_anchor_first(net: Network, points: list[OldChain]) -> None:
    """Also when the share of old blocks is spent, and after crashes."""
    wait_until("the shares are spent", 90,
               lambda: all(one.scan_calls > OLD_SHARE * 0.9 for one in points))
    for _ in range(2):
        net.move_on(3 * HOUR_S)
        net.nodes[0].kill()
        net.nodes[0].start()
        blocks_left(net, net.nodes[0])
    anchor_a_result(net)
    block = max(int(row["block"] or 0) for row in net.nodes[0].rpc("anchor.list")["anchors"])
    for node, point in zip(net.nodes, points, strict=True):
        wait_final(net, "the new anchor is read",
                   lambda point=point: any(block in blocks for blocks in list(point.scanned)))
        assert 0 < blocks_left(net, node) < BLOCKS // 2
        print(f"{node.name}: {point.scan_calls} calls on the first day")
        assert point.scan_calls <= ALLOWANCE


def exhaust_and_complete(context: Context, validators: int) -> tuple[Network, int]:
    net, after = old_gateway(context, validators)
    points = [OldChain(net.chains[0].url, after, BLOCKS, WIDEST) for _ in net.nodes]
    for point in points:
        point.exhausted_at = 700
    start_behind(net, points)
    resume_after_exhaustion(net, points)
    check_new_anchor_first(net, points)
    net.move_on(25 * HOUR_S)
    for node, point in zip(net.nodes, points, strict=True):
        wait_row(net, node, "matches every anchor")
        reads = collections.Counter(block for blocks in point.scanned for block in blocks)
        old = [reads[block] for block in range(after, after + BLOCKS)]
        expect("the fewest readings of a block", min(old), 1)
        # Each of the two crashes can lose a page.
        assert sum(old) - BLOCKS <= 2 * PAGE_RANGES * WIDEST
    return net, after


def check_estimate(message: str, precision: str, point: OldChain) -> None:
    found = re.search(rf"takes {precision} ([\d,]+) calls and \d", message)
    assert found, message
    print(f"{message.strip()}: {point.scan_calls} calls")
    assert 0.8 < int(found[1].replace(",", "")) / point.scan_calls < 1.25


def test_one_server_resumes_its_scan(context: Context) -> None:
    """The scan stays within its allowance across an exhausted quota and crashes, and completes on
    the next day. Commands have no allowance, and state their cost."""
    net, after = exhaust_and_complete(context, 1)
    node, chain = net.nodes[0], net.chains[0]
    with OldChain(chain.url, after, BLOCKS, WIDEST) as point:
        done = node.cli("--data-dir", node.folder, "anchor", "verify", "--endpoint", point.url,
                        expect=0)
        check_estimate(done.err, "up to", point)
    with OldChain(chain.url, after, BLOCKS, WIDEST) as point:
        point.has_old_code = True
        made = Joiner(context, node).join("new", [node], "--anchor", f"{chain.gateway}@{point.url}")
        expect("the verdict of join", made.data["anchors"], "match")
        check_estimate(made.err, "about", point)


@pytest.mark.slow
def test_four_validators_resume_their_scans(context: Context) -> None:
    exhaust_and_complete(context, 4)


@pytest.mark.slow
def test_scan_leaves_the_budget_to_new_work(context: Context) -> None:
    """The scan pauses before it has spent its share, because the budget would slow all polling."""
    budget = 30_000
    net, after = old_gateway(context, 1)
    point = OldChain(net.chains[0].url, after, BLOCKS, WIDEST)
    start_behind(net, [point], calls_per_day=budget)
    wait_until("the scan has run", 90, lambda: point.scan_calls > budget // 100)
    anchor_a_result(net)
    assert blocks_left(net, net.nodes[0]) > 0
    print(f"{point.scan_calls} calls")
    assert point.scan_calls <= budget // 20
