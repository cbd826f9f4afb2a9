"""Truthfulness of the reports while validators are down. See
tests/lib/truth/README.md."""

import re
import signal

import pytest

from lib import validators
from lib.clock import Clock
from lib.output import short_key
from lib.truth.conditions import Conditions
from lib.truth.remedies import Remedy, runbook
from lib.truth.reports import command

pytestmark = pytest.mark.idle


def freeze(node):
    node.signal(signal.SIGSTOP)
    node.alive = False


def with_elections(context, **options):
    """A network on which `validators.decide` can change the validator set."""
    return Conditions(context, clock=Clock(context).for_all_processes(), params=[
        "constitutional.delay_ms=0", "constitutional.voting_ms=60000"], **options)


@pytest.mark.slow
def test_truth_stopped_validators(context):
    """The reports are true on a healthy network, with one validator stopped, and with a
    second one killed. Starting the validators cures the halt."""
    truth = Conditions(context, observers=1)
    first, _, killed, stopped, observer = truth.nodes
    truth.check("all run", first, finalises=True, can_stop=True)

    stopped.stop()
    truth.check("one is stopped", first, finalises=True, can_stop=False, missing=[stopped],
                alert="QuorumAtRisk")
    truth.check("one is stopped", observer, finalises=True, can_stop=True, missing=[stopped])
    code, text = command(first, "validator", "leave", "--yes")
    assert code == 1 and "unable to reach a quorum" in text, text
    with Remedy(runbook("QuorumAtRisk")) as remedy:
        remedy.inspect(first, "validators", short_key(stopped))
        stopped.start()
        remedy.run(first, "validator can-stop --wait --timeout 60")

    stopped.stop()
    killed.kill()
    for node in first, observer:
        truth.check("two are down", node, finalises=False, can_stop=False,
                    missing=[stopped, killed], cause=short_key(killed), alert="NetworkHalted")
    truth.check_down("killed", killed, "start the node")

    with Remedy(runbook("NetworkHalted")) as remedy:
        remedy.inspect(first, "health", short_key(stopped))
        killed.start()
        stopped.start()
    truth.check_cured("the halt", *truth.nodes)
    for node in first, observer:
        truth.pager.wait_for(node, "NetworkHalted", "resolved")


@pytest.mark.slow
def test_truth_seven_validators(context):
    """Seven validators can spare a second one while one is stopped, but not a third. Starting
    one of them and voting out the other cures the alerts."""
    truth = with_elections(context, validators=7)
    first, *_, second, stopped = truth.nodes
    truth.check_cured("the start", first)
    stopped.stop()
    truth.check("one of seven is stopped", first, finalises=True, can_stop=True, missing=[stopped],
                alert="ValidatorDown")
    second.stop()
    truth.check("two of seven are stopped", first, finalises=True, can_stop=False,
                missing=[stopped, second], alert="QuorumAtRisk")
    with Remedy(runbook("ValidatorDown")) as remedy:
        for line in "validators", "peers":
            remedy.inspect(first, line, short_key(stopped))
        second.start()
        assert "must be voted out" in remedy.text
        validators.decide(truth.net, "remove KEY", stopped.node_id)
        validators.turn(truth.net, 1)
    del truth.weights[stopped.node_id]
    truth.check_cured("the outage", first)


def test_truth_frozen_validators(context):
    """A frozen validator keeps its connections, but never counts as online. Its own commands
    report that it hangs. The advised signal cures it, and so does a restart."""
    truth = Conditions(context)
    first, _, second, frozen = truth.nodes
    truth.check_cured("the start", first)
    freeze(frozen)
    truth.check("one is frozen", first, finalises=True, can_stop=False, missing=[frozen],
                alert="QuorumAtRisk")
    diagnosis = truth.check_down("frozen", frozen, "hangs")
    freeze(second)
    truth.check("two are frozen", first, finalises=False, can_stop=False,
                missing=[frozen, second], cause=short_key(frozen), alert="NetworkHalted")

    with Remedy(diagnosis, runbook("NodeGone")) as remedy:
        remedy.inspect(frozen, "doctor --timeout 1", "hangs")
        assert int(re.search(r"kill -CONT (\d+)", diagnosis)[1]) == frozen.pid
        frozen.signal(signal.SIGCONT)
        frozen.alive = True
        second.kill()
        second.start(ready=False)
    truth.check_cured("the freeze", *truth.nodes)


def test_truth_unequal_weights(context):
    """With the weights 200, 100, 100 and 100, a light validator can stop but the heavy one
    cannot, and the loss of the heavy one alone halts the network."""
    truth = with_elections(context)
    light, _, _, heavy = truth.nodes
    validators.decide(truth.net, "add KEY 200", heavy.node_id)
    validators.turn(truth.net, 1)
    truth.weights[heavy.node_id] = 200
    truth.check("a light validator", light, finalises=True, can_stop=True)
    truth.check("the heavy validator", heavy, finalises=True, can_stop=False)

    heavy.stop()
    truth.check("the heavy validator is stopped", light, finalises=False, can_stop=False,
                missing=[heavy], cause=short_key(heavy), alert="NetworkHalted")
    heavy.start()
    truth.check_cured("the halt", light, heavy)
