"""The comparison of the probe with the reports, for a condition that a test has induced."""

import concurrent.futures
import socketserver
import time

import pytest

from lib import upgrade
from lib.assertions import expect, expect_in, require
from lib.basics import Failure, wait_until
from lib.receivers import Webhook
from lib.truth import probe, reports
from lib.truth.probe import Probe, any_is_final

# Reports follow a change after a few seconds. This limit allows for a busy machine.
AGREE_S = 60
SETTINGS = ["alert_drill_s=3", "metrics.listen=127.0.0.1:0", "workers=1"]
PARAMS = ["consensus.heartbeat_ms=1000"]
VOTERS = [(name, 1000000, 100) for name in ["henry_dao", *upgrade.VOTERS]]
STATUS_COMMANDS = ["health", "ready", "status", "validator status", "validator can-stop", "top",
                   "validators", "monitor alerts"]


class Pager(socketserver.ThreadingMixIn, Webhook):
    """The webhook of all nodes. It uses threads, because a node may be frozen during a request."""

    daemon_threads = True

    def wait_for(self, node, alert, status):
        """Wait until the node's latest message about the alert has this status."""
        def statuses():
            return [message["status"] for message in self.told
                    if message["commonLabels"]["instance"] == node.name
                    and message["commonLabels"]["alertname"] == alert]
        wait_until(f"{node.name} delivers {alert} as {status}", AGREE_S,
                   lambda: statuses()[-1:] == [status])


class Conditions:
    """A network, and the checks that follow each change to it. A test keeps `alive` false
    on nodes that do not respond, and updates `weights` when the validator set changes."""

    def __init__(self, context, params=(), settings=(), **options):
        self.pager = Pager()
        self.net = context.network(
            voters=VOTERS + probe.accounts(), params=[*PARAMS, *params],
            settings=[*SETTINGS, f"alerts.webhook={self.pager.url}", *settings], **options)
        self.net.heights.enabled = False  # The reports of lagging nodes are the subject.
        self.nodes = self.net.nodes
        self.weights = {node.node_id: 100 for node in self.nodes if node.role == "validator"}
        self.probe = Probe(self.net)
        self.started = time.monotonic()

    def note(self, text):
        print(f"{time.monotonic() - self.started:6.1f} s  {time.strftime('%H:%M:%S', time.gmtime())}"
              f"  {text}", flush=True)

    def finalise(self, node):
        if not any_is_final([self.probe.send(node)], True):
            raise Failure(f"{node.name} finalises nothing; its failed checks:\n"
                          + reports.failed(node.rpc("node.health")["checks"]))

    def check(self, condition, node, *, finalises, can_stop, missing=(), cause="", alert=None):
        """Check by experiment that `node` is in the stated situation, and that all of its
        reports agree. Returns its failed checks. See `Facts` for the arguments."""
        self.note(f"{condition}: {node.name}")
        facts = reports.Facts(finalises, None if missing is None else list(missing),
                              self.weights, cause, alert, can_stop)
        transfer = self.probe.send(node)
        # A wrong go-ahead is not acceptable even briefly, so this is not repeated.
        if not can_stop:
            expect(f"{condition}: can-stop succeeds", reports.can_stop(node), False)
        if finalises:
            expect(f"{condition}: the probe is finalised", any_is_final([transfer], True), True)
        wait_until(f"{condition}: the reports of {node.name} agree with the probe", AGREE_S,
                   lambda: reports.agree(node, facts, reports.QUERIES + reports.COMMANDS), 0.5)
        diagnosis = reports.failed(node.rpc("node.health")["checks"])
        if alert:
            self.pager.wait_for(node, alert, "firing")
        # A node that is cut off cannot know that the others continue without it.
        if can_stop and finalises:
            wait_until(f"{condition}: can-stop succeeds", AGREE_S, lambda: reports.can_stop(node))
        expect(f"{condition}: the probe is finalised", any_is_final([transfer], finalises), finalises)

        others = [other for other in self.net.alive if other is not node]
        if finalises and others:
            wait_until(f"{condition}: another node has the probe", AGREE_S,
                       lambda: any(map(transfer.is_applied_on, others)))
        expect(f"{condition}: the network finalises without {node.name}",
               self.probe.finalises_without(node, others, can_stop), can_stop)
        print(diagnosis)
        return diagnosis

    def check_down(self, condition, node, cause):
        """Check that nothing reports success for a node that is stopped or frozen, and that
        `doctor` names the cause. Returns the output of `doctor`."""
        self.note(f"{condition}: {node.name}")

        def run(name):
            return reports.command(node, *name.split(), "--timeout", "1")
        with concurrent.futures.ThreadPoolExecutor() as pool:
            results = pool.map(run, ["doctor", *STATUS_COMMANDS])
            for port in reports.listeners(node).values():
                for path in "/live", "/ready":
                    with pytest.raises(OSError):
                        reports.request(port, path, timeout=0.5)
            code, diagnosis = next(results)
            for name, result in zip(STATUS_COMMANDS, results, strict=True):
                require(result[0] in (2, 7), f"{condition}: {name} gives {result}")
        expect(f"{condition}: the exit code of doctor", code, 6)
        diagnosis = "\n".join(line for line in diagnosis.splitlines() if line.startswith("✗"))
        expect_in(cause, diagnosis)
        print(diagnosis)
        return diagnosis

    def check_cured(self, condition, *nodes):
        """Check that these nodes finalise transactions and report no problem any more."""
        self.note(f"{condition} is cured")
        facts = reports.Facts(True, [], self.weights, "")
        for node in nodes:
            self.finalise(node)
            wait_until(f"{condition} is cured on {node.name}", AGREE_S,
                       lambda node=node: reports.agree(node, facts, reports.QUERIES), 0.5)
