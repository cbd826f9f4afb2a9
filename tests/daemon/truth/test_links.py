"""Truthfulness of the reports while nodes cannot reach each other. See
tests/lib/truth/README.md."""

import pytest

from lib.basics import wait_until
from lib.faultproxy import FaultProxy
from lib.founders import free_ports
from lib.joining import address
from lib.output import short_key
from lib.partition import Cables
from lib.topology import hide, set_peers
from lib.truth.conditions import Conditions
from lib.truth.remedies import Remedy, runbook
from lib.truth.reports import output

pytestmark = pytest.mark.idle


@pytest.fixture
def wired(context):
    """Four validators and an observer, and the cables between them."""
    truth = Conditions(context, observers=1)
    proxy = FaultProxy()
    cables = Cables(truth.net, proxy)
    with proxy:
        for node in truth.nodes:
            node.start(ready=False)
        truth.check_cured("the start", truth.nodes[0], truth.nodes[4])
        yield truth, cables


@pytest.mark.slow
def test_truth_even_split(wired):
    """In a 2 | 2 split, both sides report the halt. So does an observer that reaches all
    four validators."""
    truth, cables = wired
    left, right, observer = truth.nodes[:2], truth.nodes[2:4], truth.nodes[4]
    cables.part([0, 1], [2, 3])
    for near, far in (left, right), (right, left):
        truth.check("an even split", near[0], finalises=False, can_stop=False, missing=far,
                    cause=short_key(far[0]), alert="NetworkHalted")
    truth.check("an even split", observer, finalises=False, can_stop=False, missing=None,
                cause="quorum", alert="NetworkHalted")
    cables.proxy.heal()
    truth.check_cured("the split", *truth.nodes)


@pytest.mark.slow
def test_truth_minority(wired):
    """In a 3 | 1 split, the majority finalises but has no margin. The other validator and its
    observer report that they finalise nothing, as does a node without any peer."""
    truth, cables = wired
    majority, alone, observer = truth.nodes[:3], truth.nodes[3], truth.nodes[4]
    cables.part([0, 1, 2], [3, 4])
    truth.check("the majority", majority[0], finalises=True, can_stop=False, missing=[alone],
                alert="QuorumAtRisk")
    for node in alone, observer:
        truth.check("the minority", node, finalises=False, can_stop=True, missing=majority,
                    cause="quorum")
    cables.proxy.cut(cables.between([3], [4]))
    truth.check("isolated", alone, finalises=False, can_stop=True, missing=majority,
                cause="quorum", alert="NodeIsolated")
    with Remedy(runbook("NodeIsolated")) as remedy:
        remedy.inspect(alone, "peers", short_key(majority[0]))
        cables.proxy.heal()
    truth.check_cured("the split", *truth.nodes)


@pytest.mark.slow
def test_truth_behind_an_observer(wired):
    """A validator that reaches only an observer, which is not its sentry, follows the ledger but
    cannot vote, and counts as offline."""
    truth, cables = wired
    first, hidden = truth.nodes[0], truth.nodes[3]
    cables.part([0, 1, 2], [3])
    truth.check("behind an observer", first, finalises=True, can_stop=False, missing=[hidden],
                alert="QuorumAtRisk")
    truth.check("behind an observer", hidden, finalises=False, can_stop=True,
                missing=truth.nodes[:3], cause="quorum", alert="ValidatorNotSigning")
    with Remedy(runbook("ValidatorNotSigning")) as remedy:
        remedy.inspect(hidden, "validator status", short_key(first))
        remedy.inspect(hidden, "peers", short_key(first))
        cables.proxy.heal()
    truth.check_cured("the partition", first, hidden)


@pytest.mark.slow
def test_truth_sentries(context):
    """A hidden validator counts as online, and names a sentry that does not relay for it. A
    sentry cannot stop while the network may depend on it."""
    truth = Conditions(context, observers=2)
    first, _, spare, hidden, sentry, forgetful = truth.nodes
    for node in hidden, sentry, forgetful:
        node.stop()
    hide(hidden, [sentry, forgetful])
    set_peers(sentry, [first], sentry_for=f"[{hidden.node_id}]")
    for node in sentry, forgetful, hidden:
        node.start(ready=False)
    truth.check("a sentry lacks sentry_for", hidden, finalises=True, can_stop=True,
                cause="sentry_for", alert="HealthCheckFailing")
    truth.check("a sentry", sentry, finalises=True, can_stop=True)
    spare.stop()
    truth.check("a sentry that is needed", sentry, finalises=True, can_stop=False, missing=[spare])
    sentry.stop()
    truth.check("no sentry relays", first, finalises=False, can_stop=False,
                missing=[spare, hidden], cause=short_key(hidden), alert="NetworkHalted")

    forgetful.stop()
    set_peers(forgetful, [first], sentry_for=f"[{hidden.node_id}]")
    forgetful.start(ready=False)
    truth.finalise(hidden)
    for node in spare, sentry:
        node.start(ready=False)
    truth.check_cured("the missing setting", first, hidden, forgetful)


def test_truth_relayed_observer(context):
    """An observer that the validator refuses is ready while another observer relays for it,
    and is not ready without that observer or without the validator. Another relay cures it, and
    so does an entry in the validator's `bootstrap`, or `peer add`. `peer remove` ends the
    connection."""
    truth = Conditions(context, validators=1, observers=2)
    validator, relay, newcomer = truth.nodes
    for node in truth.nodes:
        node.stop()
    set_peers(validator, [relay], strangers="refuse")
    set_peers(relay, [validator])
    set_peers(newcomer, [relay])
    for node in truth.nodes:
        node.start(ready=False)
    truth.check("relayed", newcomer, finalises=True, can_stop=True)

    validator.stop()
    # No peer reports on the validators any more, so the newcomer cannot name them.
    truth.check("relayed, without the validator", newcomer, finalises=False, can_stop=False,
                missing=None, cause="reaches no validator", alert="NodeCutOff")
    status = output(newcomer, "status")
    assert "sync      not confirmed" in status and "quorum    unknown" in status
    validator.start()
    relay.stop()
    truth.check("without its relay", newcomer, finalises=False, can_stop=True, missing=None,
                cause="admit", alert="NodeIsolated")
    relay.start()
    truth.check_cured("the loss of the relay", newcomer)

    relay.stop()
    validator.stop()
    set_peers(validator, [newcomer], strangers="refuse")
    validator.start()
    truth.check_cured("the refusal", newcomer)

    wait_until("the observer has dialled", 60, lambda: validator.status()["peers_in"] == 1)
    output(validator, "peer", "remove", newcomer.node_id)
    wait_until("the removed observer is refused", 60,
               lambda: "does not admit" in output(newcomer, "peers"), 0.5)
    output(validator, "peer", "add", address(newcomer))
    truth.check_cured("the removal", newcomer)


def test_truth_wrong_advertise(context):
    """A validator with a wrong `advertise` still votes over the connections that it opens,
    and names the setting. Correcting the setting cures it."""
    truth = Conditions(context)
    first, wrong = truth.nodes[0], truth.nodes[3]
    unused, = free_ports(1)
    wrong.stop()
    wrong.start(environment={"BCAI_GOVD_ADVERTISE": f"127.0.0.1:{unused}"})
    diagnosis = truth.check("a wrong advertise", wrong, finalises=True, can_stop=True,
                            cause="set advertise", alert="HealthCheckFailing")
    truth.check("a peer with a wrong advertise", first, finalises=True, can_stop=True)
    with Remedy(diagnosis):
        wrong.stop()
        wrong.start()
    truth.check_cured("the wrong advertise", wrong)
