"""All kinds of disturbance in one seeded run under load. See tests/lib/chaos/README.md."""

import os
import random
import time

import pytest

from lib.basics import choose_seed
from lib.chaos import plan
from lib.chaos.changes import Changes
from lib.chaos.checks import WAIT_S, Checks
from lib.chaos.cluster import FIRST_PROTOCOL, LOAD_ACCOUNTS, Cluster
from lib.chaos.faults import Faults
from lib.chaos.load import KINDS, MixedLoad
from lib.chaos.truthfulness import Truthfulness
from lib.network import wait_until
from lib.pruning import wait_pruned

RESTORES = ("restore", "lose_disk")


class Run:
    """Carries out the plan, and prints each step before it begins."""

    def __init__(self, cluster, load, seed):
        self.cluster = cluster
        self.nodes = cluster.net.nodes
        self.load = load
        self.faults = Faults(cluster, random.Random(f"faults {seed}"))
        self.changes = Changes(cluster)
        self.checks = Checks(cluster, load)
        self.truth = Truthfulness(cluster.net)
        self.started = time.monotonic()

    def step(self, text):
        # The nodes' clock, so that the step can be found in their logs.
        clock = time.gmtime(time.time() + self.cluster.net.ahead)
        print(f"{time.monotonic() - self.started:7.1f} s  "
              f"{time.strftime('%H:%M:%S', clock)}  {text}", flush=True)

    def warm_up(self):
        self.step("wait for all kinds of transaction, and for pruning")
        wait_until("all kinds of transaction are acknowledged", WAIT_S,
                   lambda: set(self.load.counts) == KINDS)
        for node in self.cluster.pruning:
            wait_pruned(node, 1)
        assert self.nodes[0].rpc("network.get")["protocol"] == FIRST_PROTOCOL

    def unaffected(self, step):
        """The nodes without a fault of their own, beginning after the faulty node."""
        return self.nodes[step.node + 1:] + self.nodes[:step.node]

    def outage(self, step):
        time.sleep(step.lead_s)
        self.step(step.outage)
        end_outage = getattr(self.faults, step.outage)()
        time.sleep(step.outage_s)
        if step.outage == "partition":
            self.step("compare the reports with the probe")
            self.truth.readiness_is_true(self.unaffected(step))
        self.step(f"end {step.outage}")
        end_outage()

    def round(self, step):
        node, wait_changed = self.nodes[step.node], None
        if step.change:
            self.step(" ".join(map(str, step.change)))
            wait_changed = getattr(self.changes, step.change[0])(*step.change[1:])
            time.sleep(step.lead_s)
        self.step(f"{step.fault} {node.name}")
        end_fault = getattr(self.faults, step.fault)(node)
        time.sleep(step.fault_s)
        # The failure of one node must not halt the network. Each client may
        # receive one acknowledgement from before the fault.
        self.load.wait_acknowledged(len(self.load.threads) + 1, WAIT_S)
        self.step("check validator can-stop")
        self.truth.go_ahead_is_safe(self.unaffected(step)[0])
        if step.outage and not step.outage_in_recovery:
            self.outage(step)
        self.step(f"end {step.fault} {node.name}")
        end_fault()
        if step.outage and step.outage_in_recovery:
            self.outage(step)

        self.step("wait for finality")
        if wait_changed:
            wait_changed()
        self.checks.finality_returns()
        self.step("check the invariants")
        self.truth.readiness_is_true(self.nodes)
        self.checks.after_round()
        self.cluster.dismiss_guests()

    def cycle(self, rounds):
        # Made in advance, so that a restore can cross epochs and pruned blocks.
        for index in sorted({step.node for step in rounds if step.fault in RESTORES}):
            self.step(f"back up {self.nodes[index].name}")
            self.faults.back_up(self.nodes[index])
        for step in rounds:
            self.round(step)
        last = self.nodes[rounds[-1].node]
        self.step(f"freeze {last.name} after validator can-stop")
        self.truth.go_ahead_is_given(last)

    def finish(self):
        self.step("wait for the upgrade")
        self.changes.wait_upgraded()
        self.checks.finality_returns()
        self.step("check the complete history")
        self.checks.at_end()
        status = self.nodes[0].status()
        self.step(f"passed at height {status['height']} in epoch {status['epoch']}; "
                  f"acknowledged: {dict(self.load.counts)}")


@pytest.mark.slow
def test_combined_chaos(context):
    """Overlapping faults, recoveries, validator changes and an upgrade lose no
    acknowledged transaction. Finality returns, all nodes reach one state root, nobody
    signs twice, every checkpoint is certified, and the nodes' reports are true."""
    seed = choose_seed()
    minutes = int(os.environ.get("SOAK_CHAOS_MINUTES", "60")) if context.soak else 0
    end = time.monotonic() + 60 * minutes
    with Cluster(context) as cluster, MixedLoad(cluster.net, LOAD_ACCOUNTS) as load:
        run = Run(cluster, load, seed)
        run.warm_up()
        for rounds in plan.cycles(seed):
            run.cycle(rounds)
            if time.monotonic() > end:
                break
        run.finish()
