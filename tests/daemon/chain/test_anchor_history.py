"""The comparison of a history with all anchors of the main chain, by `anchor verify`, by `join`
and by the running node."""

from typing import Any

import pytest

from lib.anchoring import anchor_a_result, end_a_proposal, gateway_height, wait_row
from lib.assertions import expect, expect_in
from lib.backups import at, copy, put_back
from lib.basics import wait_until
from lib.chain_network import DAY_S, network, wait_anchored, wait_outcome
from lib.context import Context
from lib.decisions import VOTERS, propose
from lib.endpoint import EndPoint
from lib.joining import Joiner, Source, certified
from lib.network import Network, Node
from lib.remote import Member

pytestmark = pytest.mark.idle

Row = dict[str, Any]
CHECK_FAILED = 6
STAGGER_MS = 500


def anchor_option(net: Network, url: str | None = None) -> list[str]:
    chain = net.chains[0]
    return ["--anchor", f"{chain.gateway}@{url or chain.url}"]


def pay(node: Node) -> None:
    node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0)


def anchor_a_vote(net: Network, choice: str, state: str) -> int:
    number, = propose(net, [("technical", "The question", [])])
    net.wait_state(number, "voting")
    net.vote([str(number), choice], VOTERS[:1])
    net.end_vote(number)
    wait_outcome(net, number, state)
    return int(wait_anchored(net.nodes[0], number)["height"])


def pass_height(node: Node, height: int) -> None:
    while int(certified(node)["height"]) <= height:
        end_a_proposal(node.network)


def verify(node: Node | Source, history: str, *words: str) -> Row:
    """Run `anchor verify`, and check its verdict and exit code."""
    folder = ["--data-dir", node.folder] if isinstance(node, Node) else []
    done = node.cli(*folder, "anchor", "verify", *words)
    expect(f"the verdict of {done.out}", (done.data.get("history"), done.code),
           (history, 0 if history == "match" else CHECK_FAILED))
    expect("valid", done.data["valid"], history == "match")
    return dict(done.data)


def wait_alert(node: Node | Source, name: str) -> None:
    wait_until(f"{name} fires", 60, lambda: any(
        (row["name"], row["state"]) == (name, "firing")
        for row in node.cli("monitor", "alerts").data))


def restore_all(net: Network, backup: str) -> None:
    for node in net.nodes:
        node.stop()
    for node in net.nodes:
        own = at(net, node.folder)
        own("restore", backup, "--replace")
        own("key", "recover-sign-log", "--replace", "--yes")
        node.start(ready=False)
    for node in net.nodes:
        node.wait_ready(90)


def join_after_consent(context: Context, net: Network, name: str, lost: int) -> str:
    joiner = Joiner(context, net.nodes[0])
    options = anchor_option(net)
    joiner.is_refused(net.nodes[:1], options, CHECK_FAILED, f"anchor {lost}", "recorded gap")
    made = joiner.join(name, net.nodes[:1], *options, "--yes").data
    expect("the verdict of join", made["anchors"], "acknowledged")
    return str(made["dir"])


def test_unrecorded_rollback(context: Context) -> None:
    """A validator that returns to an old copy and anchors again fails every check."""
    net = network(context, validators=1, stagger_ms=STAGGER_MS)
    net.heights.enabled = False
    node, chain = net.nodes[0], net.chains[0]
    joiner = Joiner(context, node)
    expect("a new gateway", wait_row(net, node, "not yet anchored")["ok"], True)
    expect("its error", verify(node, "not_anchored")["error"]["name"], "not_proven")
    joiner.is_refused([node], anchor_option(net), CHECK_FAILED, "not yet anchored")

    anchor_a_result(net)
    old = f"{context.folder}/old"
    copy(node, old)
    for _ in range(6):
        pay(node)
    lost = anchor_a_result(net)
    with EndPoint(chain.url, range=20) as point:
        expect("the anchor", int(verify(node, "match", "--endpoint", point.url)["height"]), lost)
        assert point.refused["range"] > 0
        point.lie = lambda value: (
            {**value, "result": []} if isinstance(value.get("result"), list) else value)
        expect_in("all logs", verify(node, "not_proven", "--endpoint", point.url)["error"]["hint"])
        joiner.is_refused([node], anchor_option(net, point.url), CHECK_FAILED, "not proven")
    site = Member(net)("anchor", "verify", "--endpoint", chain.url, expect=CHECK_FAILED)
    expect("the verdict on a site", site.data["history"], "not_proven")
    wait_row(net, node, f"up to height {lost}; the newest is")

    node.stop()
    put_back(node, old)
    node.wait_ready()
    assert node.height() < lost
    expect_in(f"anchor {lost},", verify(node, "contradicted")["checks"][0]["text"])
    # This attempt downloads a state below the anchor, which the later attempts must not reuse.
    assert int(certified(node)["height"]) < lost
    early = joiner.join("refused", [node], *anchor_option(net), expect=CHECK_FAILED)
    expect_in("rolled the network back", early.data["error"]["hint"])
    pass_height(node, lost)
    assert anchor_a_result(net) > lost
    verify(node, "contradicted")
    verify(node, "contradicted", str(lost))
    for options in ["--yes"], ["--full"]:
        joiner.is_refused([node], [*anchor_option(net), *options], CHECK_FAILED, f"anchor {lost},")
    expect("health", wait_row(net, node, f"anchor {lost},")["ok"], False)
    expect("readiness", node.rpc("node.ready")["ready"], True)
    wait_alert(node, "AnchorContradicted")


@pytest.mark.slow
def test_recorded_rollback_of_four(context: Context) -> None:
    """Four validators restore a backup, decide otherwise and anchor again. An observer that joins
    with only the gateway's address and an endpoint reports the lost anchor."""
    net = network(context, validators=4, stagger_ms=STAGGER_MS)
    net.heights.enabled = False
    node = net.nodes[0]
    first = anchor_a_result(net)
    backup = f"{context.folder}/old.backup"
    at(net, node.folder)("backup", "create", backup)
    lost = anchor_a_vote(net, "for", "passed")
    expect("the verified anchor", int(verify(node, "match")["height"]), lost)
    assert first < lost

    restore_all(net, backup)
    end_a_proposal(net)
    certified(node)
    join_after_consent(context, net, "early", lost)
    pass_height(node, lost)
    assert anchor_a_vote(net, "against", "rejected") == gateway_height(net) > lost

    with Source(context, join_after_consent(context, net, "late", lost), alone=False) as observer:
        row = wait_row(net, observer, f"anchor {lost}")
        expect("a warning", (row["ok"], row.get("warning")), (True, True))
        expect_in("recorded gap", verify(observer, "acknowledged")["checks"][0]["text"])
        observer.cli("health", expect=0)
        observer.cli("monitor", "alerts", expect=0)


@pytest.mark.slow
def test_retired_and_overdue_anchors(context: Context) -> None:
    """Anchors that have left the state are compared too, also by a node that has used state sync.
    A node that is behind is not accused, and an overdue anchor fails `health`."""
    net = network(context, "consensus.heartbeat_ms=200", "checkpoint.blocks=1",
                  "anchor.checkpoints=8", validators=1, stagger_ms=STAGGER_MS)
    node, chain = net.nodes[0], net.chains[0]
    joiner = Joiner(context, node)
    anchor_a_result(net)
    behind = joiner.join("behind", [node]).data["dir"]

    def has_enough() -> bool:
        net.move_on(7 * DAY_S)
        pay(node)
        return len(node.cli("anchor", "list", "--limit", "150", expect=0).data) == 150
    wait_until("the first page is retired", 280, has_enough, 0)
    anchor_a_result(net)
    with Source(context, behind) as alone:
        verify(alone, "behind", "--endpoint", chain.url)
    made = joiner.join("late", [node], *anchor_option(net))
    expect("the verdict of join", made.data["anchors"], "match")
    with Source(context, made.data["dir"], alone=False) as observer:
        wait_row(net, observer, "matches every anchor")
        verify(observer, "match")
        expect_in("\nbcai_anchor_age_seconds ", observer.rpc("node.metrics")["text"])

        chain.rpc("anvil_setBalance", node.rpc("chain.status")[0]["payer"]["address"], "0x0")
        net.move_on(7 * DAY_S)
        pay(node)
        wait_until("an anchor waits", 60,
                   lambda: int(node.rpc("anchor.status")["height"]) > gateway_height(net))
        net.move_on(3601)
        expect("health", wait_row(net, observer, "is overdue")["ok"], False)
        wait_alert(observer, "AnchorOverdue")
