"""Catching up from whoever has the blocks."""

import pytest

from lib import invariants
from lib.network import Failure, RpcError, wait_until

pytestmark = pytest.mark.idle

# Blocks without anything to decide, many a second.
QUICK = ["consensus.heartbeat_ms=15", "consensus.interval_ms=1"]


@pytest.mark.slow
def test_sync_from_one_that_synced(context):
    """A node that caught up in runs serves one that needs other runs, and a
    receipt of any block"""
    net = context.network(observers=1, params=QUICK)
    first, late, observer = net.nodes[0], net.nodes[3], net.nodes[4]
    late.stop()
    wait_until("there are 40 blocks", 60, lambda: first.height() >= 40)
    wait_until("the observer has some", 60, lambda: observer.height() >= 30)
    observer.stop()
    tx = first.cli("proposal", "submit", "--as", "henry_dao", "--type",
                   "standard", "--title", "Old", expect=0).data["tx"]
    start = first.height()
    wait_until("there are 400 more", 120,
               lambda: first.height() >= start + 400)
    late.start(ready=False)
    wait_until("the late one has them", 30,
               lambda: late.height() >= start + 400)
    for node in net.nodes[:3]:
        node.stop()
    late.cli("receipt", "get", tx, expect=0)
    top = late.height()
    observer.start(ready=False)
    wait_until(f"the observer has {top}", 30,
               lambda: observer.height() >= top)
    invariants.same_history([late, observer])
    observer.cli("receipt", "get", tx, expect=0)


def says_of_unknown(node):
    try:
        node.rpc("proposal.get", proposal=999)
    except RpcError as error:
        return error.data["name"]
    raise Failure("there is no such proposal")


def test_sync_is_known_from_a_quorum(context):
    """A node that was down says that it is synced when a quorum has told how
    far the network is, and has by then what was final before; until then it does
    not claim that the network lacks what it does not know"""
    net = context.network(params=["standard.delay_ms=0", "standard.voting_ms=600000"])
    first, late = net.nodes[0], net.nodes[3]
    number = net.propose("henry_dao")
    net.wait_state(number, "voting")
    late.kill()
    for choice in ("for", "against", "abstain") * 2:
        top = first.cli("vote", str(number), choice, "--as", "alice_whale",
                        expect=0).data["height"]
    for node in net.nodes[1:3]:
        node.kill()
    late.start(ready=False)
    late.cli("--timeout", "2", "wait", "synced", expect=7)
    if "reachable" not in late.cli("ready", expect=6).data["text"]:
        raise Failure("not the reason")
    if says_of_unknown(late) != "not_ready":
        raise Failure(f"it says {says_of_unknown(late)}")
    net.nodes[1].start(ready=False)
    height = late.cli("wait", "synced", expect=0).data["height"]
    if int(height) < int(top):
        raise Failure(f"synced at {height}, the last vote stands at {top}")
    if says_of_unknown(late) != "unknown_proposal":
        raise Failure(f"it says {says_of_unknown(late)}")
