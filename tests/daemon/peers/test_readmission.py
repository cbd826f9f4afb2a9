"""Nodes that were a quorum of a private network are a quorum again after a restart or a loss of
data. The founder, through which the others have joined, stays offline."""

import pathlib

import pytest

from lib.assertions import expect_in
from lib.backups import lose_database
from lib.basics import wait_until
from lib.grown import MEMBER, Grown, wait_online
from lib.joining import address

pytestmark = [pytest.mark.slow, pytest.mark.idle]


def finalises(net, nodes):
    wait_online(nodes)
    net.propose(MEMBER, nodes[0])


def hide(net, node, through):
    sentry = net.join(through, f"sentry_for: [{node.node_id}]")
    sentry.wait_ready(120)
    node.stop()
    net.configure(node.index, f"sentries: [{address(sentry)}]")
    node.start(ready=False)
    return sentry


def test_quorum_after_a_lost_database(context):
    net = Grown(context)
    founder, *rest = net.grow()
    founder.stop()
    rest[0].kill()
    lose_database(rest[0])
    rest[0].start(ready=False)
    finalises(net, rest)

    rest[1].stop()
    net.at(rest[1].index, "db", "wipe", "--yes", expect=0)
    rest[1].start(ready=False)
    finalises(net, rest)


def test_quorum_behind_a_sentry(context):
    """Only the validator that is offline has admitted the sentry."""
    net = Grown(context)
    founder, hidden, *direct = net.grow()
    sentry = hide(net, hidden, founder)
    wait_online([founder, hidden, *direct])
    founder.stop()
    for node in (sentry, *direct):
        node.kill()
    lose_database(sentry)
    for node in (sentry, *direct):
        node.start(ready=False)
    finalises(net, [hidden, *direct])

    # As after the restore of a backup that is older than the other servers.
    direct[0].stop()
    lose_database(direct[0])
    pathlib.Path(direct[0].folder, "peers.json").unlink()
    direct[0].start(ready=False)
    finalises(net, [hidden, *direct])


def test_peers_names_the_side_that_refuses(context):
    net = Grown(context)
    founder = net.nodes[0]
    observer = net.join(founder)
    observer.wait_ready(120)
    founder.cli("peer", "remove", observer.node_id, expect=0)
    wait_until("health reports the refusal", 120,
               lambda: "this node refuses 1 more" in str(founder.rpc("node.health")), 0.3)
    expect_in(f"peer admit {observer.node_id}", founder.cli("peers", expect=0).out)
    wait_until("the observer reports the refusal", 120,
               lambda: "does not admit this node" in str(observer.rpc("peer.list")), 0.3)
    founder.cli("peer", "admit", observer.node_id, expect=0)
    net.propose(MEMBER, founder)
    wait_until("the observer follows", 120, lambda: observer.height() >= founder.height())
    assert "refuses" not in str([founder.rpc("node.health"), founder.rpc("peer.list")])
