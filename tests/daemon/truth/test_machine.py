"""Truthfulness of the reports about faults of one machine. See
tests/lib/truth/README.md."""

import contextlib
import os
import pathlib
import signal

import pytest

from lib.backups import copy
from lib.basics import wait_until
from lib.clock import Clock
from lib.daemon import Daemon
from lib.disk import SmallDisk, remove_sockets
from lib.faults import nobody_contradicts
from lib.output import short_key
from lib.preload import preload
from lib.pruning import keep, wait_pruned
from lib.truth.conditions import Conditions
from lib.truth.remedies import Remedy, guide, runbook
from lib.upgrade import decide_upgrade, later_programs, replace_program

pytestmark = pytest.mark.idle

KEY_IN_USE, TOO_OLD = 20, 22


class Copy(Daemon):
    """A second process on a copy of a node's data directory, which can be checked like a node."""

    def __init__(self, context, original, folder):
        super().__init__(context, folder, "http.listen=127.0.0.1:0")
        self.network, self.name = original.network, original.name
        self.log, self.signal = self.text, self.process.send_signal

    def status(self):
        return self.rpc("node.status")


@pytest.mark.slow
def test_truth_lost_sign_log(context):
    """A validator without its sign log serves transactions but does not count as online, and
    `key recover-sign-log` cures it. The recovery names the validator for which it waits."""
    truth = Conditions(context)
    first, _, away, lost = truth.nodes
    truth.finalise(lost)
    lost.stop()
    os.remove(os.path.join(lost.folder, "keys", "sign.log"))
    lost.start(ready=False)
    truth.check("a peer without a sign log", first, finalises=True, can_stop=False,
                missing=[lost], alert="QuorumAtRisk")
    diagnosis = truth.check("no sign log", lost, finalises=True, can_stop=True, missing=[lost],
                            cause="key recover-sign-log", alert="SigningRefused")
    with Remedy(diagnosis, runbook("SigningRefused"), guide("recovery", "Lost sign log")) as remedy:
        remedy.inspect(lost, "health", "sign.log")
        lost.stop()
        remedy.run(lost, "key recover-sign-log --yes")
        away.stop()
        lost.start(ready=False)
        truth.check("a recovery that waits", lost, finalises=False, can_stop=False,
                    missing=[away, lost], cause=short_key(away), alert="SigningRefused")
        remedy.inspect(lost, "health", short_key(away))
        remedy.inspect(lost, "validator resume --dry-run", short_key(away))
        away.start()
    truth.check_cured("the lost sign log", lost)
    truth.check("the sign log is recovered", first, finalises=True, can_stop=True)
    nobody_contradicts(truth.net)


def test_truth_stalled_disk(context):
    """A validator whose writes do not complete responds to requests, but does not count as online.
    It continues without a restart when the disk does."""
    truth = Conditions(context)
    first, stalled = truth.nodes[0], truth.nodes[3]
    stall = pathlib.Path(context.folder, "stall")
    stalled.stop()
    stalled.start(environment={"BCAI_STALL_FILE": str(stall),
                               "LD_PRELOAD": preload(context, "slowsync.so")})
    truth.check_cured("the start", first, stalled)
    stall.touch()
    try:
        truth.check("a peer with a stalled disk", first, finalises=True, can_stop=False,
                    missing=[stalled], alert="QuorumAtRisk")
        truth.check("a stalled disk", stalled, finalises=False, can_stop=True, missing=None,
                    cause="the disk is stalled")
    finally:
        stall.unlink()
    truth.check_cured("the stalled disk", first, stalled)


def test_truth_wrong_clock(context):
    """A validator whose clock is ten minutes off still votes and counts as online. It reports
    the offset until the clock is set, without a restart."""
    truth = Conditions(context)
    first, wrong = truth.nodes[0], truth.nodes[3]
    clock = Clock(context)
    clock.set(-600)
    wrong.stop()
    wrong.start(environment=clock.environment)
    diagnosis = truth.check("a wrong clock", wrong, finalises=True, can_stop=True,
                            cause="behind", alert="ClockOff")
    truth.check("a peer with a wrong clock", first, finalises=True, can_stop=True)
    with Remedy(diagnosis, runbook("ClockOff")) as remedy:
        remedy.inspect(wrong, "health", "behind")
        clock.set(0)
    truth.check_cured("the wrong clock", wrong)


def test_truth_duplicate_key(context):
    """A second process with a validator's key exits. Both processes name the cause, and the
    first keeps voting. A copy without a sign log keeps running, and stopping it cures the alert."""
    truth = Conditions(context)
    first, original = truth.nodes[0], truth.nodes[3]
    truth.finalise(original)
    copy(original, original.folder + ".copy")
    with Daemon(context, original.folder + ".copy", codes=(KEY_IN_USE,)) as second:
        second.process.wait(60)
    assert "another process" in second.text()
    wait_until("the first process logs the second", 60, lambda: "another process" in original.log())
    truth.check("a copy has exited", original, finalises=True, can_stop=True, cause=None)

    os.remove(os.path.join(second.folder, "keys", "sign.log"))
    with Remedy(runbook("DuplicateKey")) as remedy, Copy(context, original, second.folder) as third:
        truth.check("a copy is running", original, finalises=True, can_stop=True,
                    cause="stop that process", alert="DuplicateKey")
        truth.check("a peer with a duplicate key", first, finalises=True, can_stop=True)
        truth.check("the copy", third, finalises=False, can_stop=True, missing=None,
                    cause="stop this process", alert="DuplicateKey")
        remedy.inspect(third, "health", original.p2p.split("@")[-1])
    truth.check_cured("the duplicate key", original)
    nobody_contradicts(truth.net)


def test_truth_blocked_log(context):
    """The only validator can never stop, and keeps finalising while nobody reads its log."""
    truth = Conditions(context, validators=1)
    node, = truth.nodes
    truth.check("a single node", node, finalises=True, can_stop=False)

    node.stop()
    path = os.path.join(context.folder, "pipe")
    os.mkfifo(path)
    with open(os.open(path, os.O_RDWR | os.O_NONBLOCK), "r+b", buffering=0) as pipe:
        def read_log():
            with pathlib.Path(node.log_file).open("ab") as log:
                log.write(pipe.read(1 << 20) or b"")
            return node.log()

        starts = node.log().count("serving ")
        node.start(environment={"BCAI_GOVD_LOG_FILE": path})
        wait_until("the node logs its listeners", 30,
                   lambda: read_log().count("serving ") == 2 * starts)
        while pipe.write(b"\n"):
            pass
        node.signal(signal.SIGHUP)  # The node logs that it has reloaded its configuration.
        truth.check("a blocked log", node, finalises=True, can_stop=False, cause=None)
        wait_until("the log continues", 30, lambda: "reload" in read_log())
        truth.check_cured("the blocked log", node)
        node.stop()


@pytest.mark.slow
def test_truth_unsupported_upgrade(context):
    """A validator that lacks a scheduled protocol version reports it, and exits with the reason
    at the activation. Installing the release cures it."""
    truth = Conditions(context, clock=Clock(context).for_all_processes(), params=[
        "technical.delay_ms=0", "technical.voting_ms=60000", "technical.timelock_ms=0"])
    net = truth.net
    first, _, third, old = truth.nodes
    later = later_programs(context, net)

    def install(node):
        if node.alive:
            node.stop()
        replace_program(net, node, later)

    version = old.status()["protocol"]["version"] + 1
    install(first)
    # The version activates only when a third validator supports it.
    height = first.height() + 100
    decide_upgrade(net, version, height)
    while first.height() <= height:
        truth.finalise(first)
    diagnosis = truth.check("an unsupported upgrade", old, finalises=True, can_stop=True,
                            cause=f"protocol version {version}", alert="UpgradeNeeded")
    with Remedy(diagnosis, runbook("UpgradeNeeded")) as remedy:
        remedy.inspect(old, "status", f"version {version}")
        install(truth.nodes[1])
        third.stop()
        replace_program(net, third, later, ready=False)
        old.alive = False
        old.wait_gone(60, code=TOO_OLD)
        net.build = later
        truth.check_down("a missed upgrade", old, f"requires protocol version {version}")
        truth.check("a peer has missed the upgrade", first, finalises=True, can_stop=False,
                    missing=[old], alert="QuorumAtRisk")
        install(old)
    truth.check_cured("the missed upgrade", old)


@pytest.mark.slow
@pytest.mark.root
def test_truth_full_disk(context):
    """A validator warns about a nearly full disk, and stops when it is full. `doctor` then
    names the cause. The reserve file lets the node vote again before any space is freed, and
    a lower `keep` takes effect afterwards."""
    truth = Conditions(context, params=["checkpoint.ms=1000"])
    first, full = truth.nodes[0], truth.nodes[3]
    full.stop()
    remove_sockets(full.folder)
    with contextlib.ExitStack() as cleanup:
        disk = SmallDisk(full.folder, 400)
        cleanup.callback(disk.unmount)
        cleanup.callback(truth.net.down)
        full.start()
        truth.check("a nearly full disk", full, finalises=True, can_stop=True,
                    cause="too little space", alert="DiskAlmostFull")
        with Remedy(runbook("DiskAlmostFull")) as remedy:
            remedy.inspect(full, "db stats", "free")
        filler = disk.fill()
        full.alive = False
        while full.process.runs():
            truth.finalise(first)
        full.wait_gone(0, code=1)
        diagnosis = truth.check_down("a full disk", full, "is full")
        truth.check("a peer with a full disk", first, finalises=True, can_stop=False,
                    missing=[full], alert="QuorumAtRisk")
        with Remedy(diagnosis, guide("disk", "When the disk is full")) as remedy:
            remedy.run(full, f"debug bundle {context.folder}/bundle.tar.gz")
            remedy.run(full, "db compact")
            assert "lower `keep`" in remedy.text
            height = first.height()
            full.start(environment=keep("2s"))
            truth.check("a full disk without its reserve", full, finalises=True, can_stop=True,
                        cause="too little space", alert="DiskAlmostFull")
            os.remove(filler)
            disk.resize(1024)
            wait_pruned(full, height)
        # A state snapshot that failed on the full disk is retried only after a pause.
        wait_until("the node is healthy", 180, lambda: full.rpc("node.health")["healthy"])
        truth.check_cured("the full disk", full)
