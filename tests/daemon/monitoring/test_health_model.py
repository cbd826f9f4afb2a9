"""Tests of `validator can-stop`, the probes, and the diagnoses of a hung process,
a duplicate key and a sign log that is ahead of the data."""

import concurrent.futures
import contextlib
import ctypes
import http.client
import json
import os
import shutil
import signal
import subprocess

import pytest

from lib import partition
from lib.assertions import expect, expect_in
from lib.backups import copy
from lib.daemon import Daemon
from lib.founders import free_ports
from lib.network import wait_until

pytestmark = pytest.mark.idle

PTRACE_DETACH, PTRACE_SEIZE, PTRACE_INTERRUPT = 17, 0x4206, 0x4207
WAIT_ALL = 0x40000000  # __WALL


def probe(port, path):
    link = http.client.HTTPConnection("127.0.0.1", port, 30)
    try:
        link.request("GET", path)
        reply = link.getresponse()
        return reply.status, reply.read().decode()
    finally:
        link.close()


def listen_for_probes(node):
    """Set metrics.listen for the node's next start, and return the port."""
    port, = free_ports(1)
    with open(os.path.join(node.folder, "config.yaml"), "a") as file:
        file.write(f"metrics:\n  listen: 127.0.0.1:{port}\n  allow: [192.0.2.0/24]\n")
    return port


def printed(context, node, words):
    """Return the exit code and the output of a command in its default format."""
    done = subprocess.run([f"{context.build}/bcai-gov", "--data-dir", node.folder, *words.split()],
                          stdin=subprocess.DEVNULL, capture_output=True, text=True,
                          timeout=60, check=False)
    return done.returncode, done.stdout + done.stderr


def alerts(node, state):
    return {row["name"] for row in node.rpc("node.alerts")["alerts"] if row["state"] == state}


def missing(result):
    return {row["node_id"]: row["reason"] for row in result.get("missing", [])}


def test_health_frozen_validator(context):
    """A frozen validator stops counting although it stays connected, also in an
    idle network, and commands report that its process hangs."""
    net = context.network(observers=1, params=["consensus.heartbeat_ms=0"])
    first, _, third, frozen, observer = net.nodes
    first.cli("validator", "can-stop", "--wait", "--timeout", "60", expect=0)

    frozen.signal(signal.SIGSTOP)
    refusal = first.cli("validator", "can-stop", expect=6).data
    expect(f"missing validators ({refusal['text']})", list(missing(refusal)), [frozen.node_id])
    for node in (first, observer):
        wait_until(f"{node.name} has no margin", 60, lambda n=node: (
            list(missing(n.rpc("validator.list"))) == [frozen.node_id]))
        expect("may fail", node.rpc("validator.list")["may_fail"], 0)
        expect("all rules are reported as ok",
               "no alerts: all" in printed(context, node, "monitor alerts")[1], False)
    expect_in("an observer does not evaluate QuorumAtRisk",
              printed(context, observer, "monitor alerts")[1])
    error = frozen.cli("health", "--timeout", "1", expect=7).data["error"]
    expect_in(f"process {frozen.pid} hangs", error["message"])
    expect_in(f"kill -CONT {frozen.pid}", error["hint"])

    third.stop()
    for node in (first, observer):
        wait_until(f"{node.name} has no quorum", 60,
                   lambda n=node: "no quorum" in n.rpc("node.ready")["text"])
        node.cli("health", expect=6)
        expect_in("NOT READY no quorum", printed(context, node, "monitor alerts")[1])
        wait_until(f"an alert is pending on {node.name}", 60, lambda n=node: (
            alerts(n, "pending") or alerts(n, "firing")))
        synced, = (row for row in node.rpc("node.health")["checks"] if row["name"] == "synced")
        expect(f"the row synced passes ({synced})", synced["ok"], True)
    code, text = printed(context, observer, "validator can-stop")
    expect("can-stop on the observer", (code, text.split(",")[0]),
           (6, "stopping this observer does not affect the quorum"))
    frozen.signal(signal.SIGCONT)
    observer.wait_ready()


def test_health_state_sync(context):
    """A validator in state sync sends no reports, and does not count as online."""
    net = context.network()
    first, _, stopped, wiped = net.nodes
    first.wait_ready()
    stopped.stop()
    wiped.stop()
    expect("db wipe", printed(context, wiped, "db wipe --yes")[0], 0)
    os.remove(os.path.join(wiped.folder, "keys", "sign.log"))
    wait_until("both validators are missing", 60,
               lambda: len(missing(first.rpc("validator.list"))) == 2)
    reasons = []

    def has_reported():
        reasons.append(missing(first.rpc("validator.list")).get(wiped.node_id, "online"))
        return reasons[-1] == "no-sign-log"
    with concurrent.futures.ThreadPoolExecutor() as pool:
        start = pool.submit(wiped.start, ready=False)
        wait_until("the state sync has ended", 90, has_reported, 0.05)
        start.result()
    print(list(dict.fromkeys(reasons)))
    expect("the validator counted as online", "online" in reasons, False)


def test_health_duplicate_key(context):
    """Every report of a validator's copy that has no sign log names the duplicate key, and
    none advises to keep the copy running or to give it a sign log."""
    net = context.network()
    original, folder = net.nodes[3], net.folder + ".copy"
    original.wait_ready()
    copy(original, folder)
    os.remove(os.path.join(folder, "keys", "sign.log"))
    cause = "nother process uses this node's key"
    with Daemon(context, folder) as second:
        for node in second, original:
            wait_until("DuplicateKey fires", 60,
                       lambda n=node: "DuplicateKey" in alerts(n, "firing"))
        for words, code in {"health": 6, "ready": 6, "status": 0, "validator status": 0,
                            "validator can-stop": 0, "monitor alerts": 6,
                            "top -o json": None}.items():
            result = printed(context, second, words)
            print(result[1])
            expect_in(cause, result[1])
            if code is not None:
                expect(f"the exit code of {words}", result[0], code)
            expect(f"wrong statements of {words}", [
                text for text in ("recover-sign-log", "do NOT", "no quorum", "NO QUORUM",
                                  "NOT reachable", "NodeIsolated") if text in result[1]], [])
        rows = json.loads(printed(context, second, "monitor alerts -o json")[1])
        expect_in(cause, rows[0]["node_not_ready"])
        expect("readiness in the original's alerts",
               "node_not_ready" in original.cli("monitor", "alerts", expect=6).data[0], False)
        for words in "health", "status", "validator status":
            expect_in(cause, printed(context, original, words)[1])
        original.cli("ready", expect=0)
        original.stop()
        verdict = printed(context, second, "validator can-stop --wait --timeout 1")
        expect("can-stop after the original has stopped", verdict[0], 6)


def test_health_sign_log_ahead(context):
    """The only validator without its database is live but not ready, names the
    cause, and recovers when the database is back."""
    net = context.network(validators=1)
    node, = net.nodes
    database = os.path.join(node.folder, "db")
    node.cli("validator", "can-stop", expect=6)
    net.propose("henry_dao")
    node.stop()
    port = listen_for_probes(node)
    os.rename(database, database + ".kept")
    node.start(ready=False)
    wait_until("the probe names the cause", 60,
               lambda: "sign log is ahead of the data" in probe(port, "/ready")[1])
    expect("probes", [probe(port, path)[0] for path in ("/live", "/ready")], [200, 503])
    expect_in("sign log is ahead of the data", node.cli("ready", expect=6).data["text"])
    node.cli("health", expect=6)
    status = node.status()
    expect("status", [status[name] for name in ("ready", "synced", "signing")], [False] * 3)
    expect_in("NOT READY", subprocess.run(
        [os.path.join(net.build, "bcai-gov"), "--node", net.up["nodes"][0]["http"],
         "--genesis-hash", status["genesis_hash"], "status"],
        capture_output=True, text=True, timeout=150, check=True).stdout)

    node.stop()
    shutil.rmtree(database)
    os.rename(database + ".kept", database)
    node.start()
    net.propose("henry_dao")
    wait_until("the probe passes", 60, lambda: probe(port, "/ready")[0] == 200)


def test_health_failed_link(context):
    """If two validators lose only their link to each other, the others report no margin
    and refuse to stop, although they reach every validator."""
    net, proxy, cables = partition.start(context)
    first = net.nodes[0]
    with proxy:
        partition.boot(net)
        proxy.cut(cables.between([1], [2]))
        wait_until("health names the cause", 60, lambda: any(
            "only through this node" in row["text"] for row in first.rpc("node.health")["checks"]))
        expect("may fail", first.rpc("validator.list")["may_fail"], 0)
        first.cli("validator", "can-stop", expect=6)
        proxy.heal()
        first.cli("validator", "can-stop", "--wait", "--timeout", "60", expect=0)
        expect("may fail", first.rpc("validator.list")["may_fail"], 1)


@contextlib.contextmanager
def event_loop_suspended(node):
    """Suspend only the node's main thread, so that its HTTP threads go on."""
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.ptrace(PTRACE_SEIZE, node.pid, None, None) != 0:
        pytest.skip(f"cannot trace the node: {os.strerror(ctypes.get_errno())}")
    libc.ptrace(PTRACE_INTERRUPT, node.pid, None, None)
    os.waitpid(node.pid, WAIT_ALL)
    try:
        yield
    finally:
        libc.ptrace(PTRACE_DETACH, node.pid, None, None)


def test_health_event_loop_hangs(context):
    """Both probes fail while the event loop hangs, and pass again afterwards."""
    net = context.network(validators=1)
    node, = net.nodes
    node.stop()
    port = listen_for_probes(node)
    node.start()
    with event_loop_suspended(node):
        wait_until("it is not live", 60, lambda: probe(port, "/live")[0] == 503, 0.5)
        expect_in("event loop has not run", probe(port, "/ready")[1])
        error = node.cli("status", "--timeout", "1", expect=7).data["error"]
        expect_in("hangs: its socket is open", error["message"])
    wait_until("it is live and ready", 60,
               lambda: [probe(port, path)[0] for path in ("/live", "/ready")] == [200, 200])


def test_a_stopped_node_is_reported_once(context):
    """The command passes the error of its request on to its own error."""
    done = subprocess.run(
        [f"{context.build}/bcai-gov", "--data-dir", context.folder, "chain", "adopt", "--gateway",
         "0x" + "11" * 20, "--endpoint", "http://127.0.0.1:1"],
        stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60, check=False)
    expect(done.stderr, (done.returncode, done.stderr.count("cannot reach the node")), (2, 1))
