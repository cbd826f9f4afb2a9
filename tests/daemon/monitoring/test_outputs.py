"""Tests that a blocked output does not stall a node."""

import contextlib
import os
import pathlib
import signal
import subprocess

import pytest

from lib.assertions import expect, expect_in
from lib.daemon_log import expect_logged
from lib.metrics import metrics
from lib.network import wait_until

pytestmark = pytest.mark.idle


def start_with(node, *words, stderr):
    daemon = subprocess.Popen(
        [f"{node.network.build}/bcai-govd", "--data-dir", node.folder, *words],
        stdin=subprocess.DEVNULL, stdout=stderr, stderr=stderr)
    node.runs_as(daemon.pid)
    node.wait_ready()
    return daemon


def fill(fifo):
    descriptor = os.open(fifo, os.O_WRONLY | os.O_NONBLOCK)
    with contextlib.suppress(BlockingIOError):
        while os.write(descriptor, b"\n" * 4096):
            pass
    os.close(descriptor)


def read_until(descriptor, words, seconds=60):
    seen = bytearray()

    def has_arrived():
        with contextlib.suppress(BlockingIOError):
            seen.extend(os.read(descriptor, 1 << 20))
        return words.encode() in seen
    return wait_until(f"the log contains {words!r}", seconds, has_arrived)


@pytest.mark.core
def test_outputs_blocked_stderr(context):
    """While nobody reads standard error, the node finalises transactions and
    stops on request, and a reader that returns gets the waiting lines."""
    net = context.network(validators=1)
    node, fifo = net.nodes[0], os.path.join(context.folder, "fifo")
    node.stop()
    os.mkfifo(fifo)
    reader = os.open(fifo, os.O_RDONLY | os.O_NONBLOCK)
    with open(fifo, "wb") as stderr:
        daemon = start_with(node, "--set", "log_file=", stderr=stderr)
    fill(fifo)
    daemon.send_signal(signal.SIGHUP)
    net.propose("henry_dao")
    read_until(reader, "configuration reloaded")
    fill(fifo)
    node.stop()
    os.close(reader)


@pytest.mark.core
def test_outputs_fifos(context):
    """A log_file whose opening blocks delays neither a start nor a reload, and
    lines that its reader misses are counted and reported. An anchor log that is
    a FIFO is reported, and an audit log that is a FIFO is refused."""
    net = context.network(validators=1)
    node, fifo = net.nodes[0], os.path.join(context.folder, "fifo")
    node.stop()
    anchors, audit = (pathlib.Path(node.folder, name) for name in ("anchors.log", "audit.log"))
    anchors.unlink(missing_ok=True)
    os.mkfifo(anchors)
    os.mkfifo(fifo)
    with open(node.log_file, "ab") as stderr:
        daemon = start_with(node, "--set", f"log_file={fifo}", stderr=stderr)
    daemon.send_signal(signal.SIGHUP)
    wait_until("it has reloaded", 60, lambda: "configuration reloaded" in node.log())
    expect_logged(node.log, f"opening {fifo} blocks", times=2)
    node.cli("anchor", "list")
    wait_until("the anchor log is reported", 60,
               lambda: "anchors.log is not a regular file" in node.log())
    net.propose("henry_dao")
    node.cli("backup", "create", os.path.join(context.folder, "backup"), expect=0)
    expect("dropped", metrics(node)["log_lines_dropped_total"], 0)

    reader = os.open(fifo, os.O_RDONLY | os.O_NONBLOCK)
    # A reload is still logged to standard error if the opening takes over 200 ms.
    wait_until("a reload is logged to the FIFO", 60, lambda: daemon.send_signal(signal.SIGHUP)
               or read_until(reader, "configuration reloaded", 2))
    os.close(reader)
    daemon.send_signal(signal.SIGHUP)
    wait_until("lines are counted", 60, lambda: metrics(node)["log_lines_dropped_total"] >= 2)
    reader = os.open(fifo, os.O_RDONLY | os.O_NONBLOCK)
    daemon.send_signal(signal.SIGHUP)
    read_until(reader, "log line(s) because the log's reader or file did not accept them")
    node.stop()
    os.close(reader)

    audit.unlink()
    os.mkfifo(audit)
    refused = subprocess.run([f"{context.build}/bcai-govd", "--data-dir", node.folder],
                             capture_output=True, text=True, timeout=60, check=False)
    expect("exit code", refused.returncode, 78)
    expect_in("audit.log is not a regular file; move it away", refused.stderr)
    audit.unlink()
    node.start()
