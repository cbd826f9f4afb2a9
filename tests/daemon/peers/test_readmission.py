"""Nodes that were a quorum of a private network are a quorum again after a restart or a loss of
data. The founder, through which the others have joined, stays offline."""

import pytest

from lib.backups import lose_database
from lib.grown import MEMBER, Grown, wait_online
from lib.joining import address

pytestmark = pytest.mark.slow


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
