"""Tests of the nodes' metrics and of access to them."""

import http.client
import os
import re
import signal
import subprocess
import time

import pytest

from lib import decisions
from lib.assertions import expect
from lib.clock import Clock
from lib.daemon import Daemon
from lib.faultproxy import FaultProxy
from lib.founders import free_ports
from lib.listener import Listener
from lib.load import Load
from lib.metrics import Faulty, metrics, parse, wait_for
from lib.network import Failure, RpcError, wait_until
from lib.partition import VOTERS, Cables, boot, start

pytestmark = pytest.mark.idle

SIGNED, MISSED = "validator_signed_total", "validator_missed_total"
IN_A_ROW = "validator_missed_consecutive"
OFFLINE, MAY_FAIL = "validators_offline", "validators_may_fail"


def reference(context):
    """Parse doc/reference/metrics.md into {name: (kind, whether only validators
    export it)}."""
    return {name: (kind, "Validators only" in rest) for name, kind, rest in re.findall(
        r"^\| `bcai_(\w+)` \| (\w+) \|(.*)",
        (context.source / "doc/reference/metrics.md").read_text(), re.M)}


def names(values):
    return {name.partition(":")[0] for name in values}


def test_metrics_validators(context):
    """Counters are exported from the start, and only validators export validator metrics."""
    net = context.network(validators=1, observers=1)
    first, observer = net.nodes
    table = reference(context)
    # Only networks with a token have the metrics of its power; see cli/test_power.py.
    counters = {name for name, (kind, _) in table.items()
                if kind == "counter" and not name.startswith("power_")}
    own = {name for name, (_, only) in table.items() if only}
    expect("counters that are missing", counters - names(metrics(first)), set())
    expect("a validator's series", own - names(metrics(first)), set())
    expect("on an observer", own & names(metrics(observer)), set())
    expect("its role", metrics(observer)["is_validator"], 0)


def test_metrics_cut_off(context):
    """Blocks that a validator fetches after a partition count as missed, but
    blocks from while it was stopped do not."""
    net = context.network(params=["consensus.heartbeat_ms=200", "consensus.delta_ms=1000"])
    first, last = net.nodes[0], net.nodes[3]

    def others_go_on():
        height = first.height() + 6
        wait_until("the others go on", 90, lambda: first.height() > height)
        return height

    with FaultProxy() as proxy:
        cables = Cables(net, proxy)
        for node in net.nodes:
            node.start(ready=False)
        wait_for(last, "it signs", lambda m: m[SIGNED] > 0)
        cables.part([0, 1, 2], [3])
        height = others_go_on()
        wait_for(last, "it is alone", lambda m: m[MAY_FAIL] == -1
                 and m["finality_overdue_seconds"] > 1)
        # Discard the delayed proposals. The validator could still vote on them in time.
        proxy.sever(cables.between([0, 1, 2], [3]))
        proxy.heal()
        wait_for(last, "it signs again", lambda m: m[MISSED] >= 3 and m[IN_A_ROW] == 0
                 and m["validator_last_signed_height"] > height)
        last.stop()
        others_go_on()
        last.start()
        expect("after a stop", wait_for(last, "it signs", lambda m: m[SIGNED] >= 4)[MISSED], 0)


@pytest.mark.slow
def test_metrics_far_away(context):
    """Under load, a distant validator whose votes are in no certificate is not
    counted as missing blocks."""
    net, proxy, cables = start(context, ["consensus.delta_ms=2000"])
    far = net.nodes[3]
    with proxy:
        number = boot(net)
        before = wait_for(far, "it signs", lambda m: m[SIGNED] > 0)
        proxy.delay(cables.between([3], [0, 1, 2]), 0.15)
        with Load(net, [voter[0] for voter in VOTERS[:60]], [number], pinned=True) as work:
            work.wait_acknowledged(60)
            wait_for(far, "it signs on", lambda m: m[SIGNED] >= before[SIGNED] + 10)
        expect("missed", metrics(far)[MISSED], before[MISSED])
        expect("offline", metrics(net.nodes[0])[OFFLINE], 0)


def test_metrics_refused(context):
    """A validator that is mute or lacks its sign log misses blocks and appears
    offline to the others, and a state root mismatch is counted."""
    net = context.network(params=["consensus.heartbeat_ms=200"])
    first, last = net.nodes[0], net.nodes[3]
    with Faulty(context, last) as faulty:
        wait_until("it answers", 60, last.status)
        wait_for(last, "it signs", lambda m: m[SIGNED] > 0)
        faulty.fault.write_text("state")
        net.propose("henry_dao")
        wait_for(first, "a mismatch", lambda m: m["state_root_mismatches_total"] > 0)
        faulty.fault.write_text("mute")
        seen = wait_for(last, "it misses", lambda m: m[IN_A_ROW] >= 8)
        expect("the mute one", (seen["signing_enabled"], seen[MAY_FAIL]), (1, 0))
        wait_for(first, "it is silent", lambda m: (m[OFFLINE], m["peers_connected"]) == (1, 3))
        faulty.fault.write_text("")
        wait_for(last, "it is heard", lambda m: (m[IN_A_ROW], m[MAY_FAIL]) == (0, 1))
    os.remove(os.path.join(last.folder, "keys/sign.log"))
    last.start()
    seen = wait_for(last, "it misses", lambda m: m[IN_A_ROW] >= 2)
    expect("without a sign log", [seen[name] for name in (
        "is_validator", "signing_enabled", "signing_blocked:no-sign-log", SIGNED)],
        [1, 0, 1, 0])
    wait_for(first, "it is silent", lambda m: (m[OFFLINE], m[MAY_FAIL]) == (1, 0))


def ask(port, path="/metrics", source="127.0.0.1", **headers):
    link = http.client.HTTPConnection("127.0.0.1", port, 30, (source, 0))
    try:
        link.request("GET", path, headers=headers)
        reply = link.getresponse()
        return reply.status, reply.read().decode()
    finally:
        link.close()


def configure(node, text):
    with open(os.path.join(node.folder, "config.yaml"), "a") as file:
        file.write(text)


@pytest.mark.core
def test_metrics_listeners(context):
    """/metrics refuses proxied clients unless metrics.allow lists them,
    metrics.listen serves no API, both listeners respond during a join,
    and an idle network is not overdue."""
    net = context.network(validators=1, observers=1, tls=True,
                          params=["consensus.heartbeat_ms=0"])
    validator, node = net.nodes
    web = Listener(node)
    reply = web.get("/metrics", {"Origin": "https://example.org"})
    expect("from this machine", (reply.status, reply.headers["Content-Type"],
                                 reply.headers["Access-Control-Allow-Origin"]),
           (200, "text/plain; version=0.0.4; charset=utf-8", None))
    for header in ("X-Forwarded-For", "Forwarded", "X-Real-IP", "Via"):
        expect(header, web.get("/metrics", {header: "127.0.0.1"}).refusal,
               (403, "forbidden"))
    expect("the method", web.get("/api/node.metrics").refusal, (403, "forbidden"))
    stream = web.stream()
    seen = wait_for(node, "the stream is counted", lambda m: m["http_streams"]
                    and m["http_responses_total:2xx"] >= 2)
    expect("requests", [seen[f"http_{name}"] for name in (
        "requests_total:metrics", "requests_total:read", "responses_total:4xx",
        "responses_total:2xx", "streams")], [5, 1, 5, 2, 1])
    if not seen["tls_certificate_expires_in_seconds"] > 86400:
        raise Failure(f"the certificate: {seen}")
    stream.close()

    text = subprocess.run(
        [os.path.join(context.build, "bcai-gov"), "--socket", node.socket, "monitor",
         "metrics"], capture_output=True, text=True, check=True).stdout
    rows = node.cli("monitor", "metrics", expect=0).data["samples"]
    # Series appear as their data becomes available; the clock series take about
    # a second.
    expect("what the command lacks", set(seen) - set(parse(text)), set())
    expect("what it adds", set(parse(text)) - set(metrics(node)), set())
    expect("as JSON", [row for row in rows if row["name"] == "bcai_network_info"], [
        {"name": "bcai_network_info", "labels": {"network": net.chain_id}, "value": "1"}])

    net.propose("henry_dao")
    validator.signal(signal.SIGSTOP)
    node.stop()
    node.cli("--data-dir", node.folder, "db", "wipe", "--yes", expect=0)
    port, = free_ports(1)
    configure(node, f"metrics:\n  listen: 127.0.0.1:{port}\n  allow: [192.0.2.0/24]\n")
    with Daemon(context, node.folder, "http.trusted_proxies=127.0.0.2", listen=None):
        text = wait_until("it listens", 60, lambda: ask(port))[1]
        expect("during the join", parse(text)["joining"], 1)
        expect("at http.listen", web.get("/metrics").body.decode(), text)
        expect("the rest", [web.get(path).status for path in ("/", "/live", "/ready")],
               [200, 200, 503])
        expect("a stream", b"data:" in web.get("/api/events").body, False)
        validator.signal(signal.SIGCONT)
        wait_until("it has joined", 60, lambda: parse(ask(port)[1])["joining"] == 0)
        expect("by any name", ask(port, Host="observer.example.org")[0], 200)
        expect("others", [ask(port, path)[0] for path in (
            "/", "/api/node.status", "/api/events")], [404] * 3)
        proxy = Listener(node, "127.0.0.2")
        expect("through a proxy", [
            client.get("/metrics", {"X-Forwarded-For": address}).status
            for client, address in ((proxy, "192.0.2.7"), (proxy, "198.51.100.7"),
                                    (proxy, "192.0.2.7, 198.51.100.7"),
                                    (proxy, "127.0.0.1"), (web, "192.0.2.7"))],
            [200, 403, 403, 403, 403])
    wait_for(validator, "it is idle", lambda m: m["finality_overdue_seconds"] == 0
             and time.time() - m["last_finalised_timestamp_seconds"] > 2)
    for setting in ("metrics.listen=9464", "metrics.allow=everybody"):
        done = subprocess.run(
            [os.path.join(context.build, "bcai-govd"), "--data-dir", node.folder,
             "--check-config", "--set", setting], capture_output=True, text=True)
        expect(setting, (done.returncode, setting.partition("=")[0] in done.stderr),
               (78, True))


def test_metrics_backup(context):
    """The backup metrics count only verified backups of a running or stopped
    node and survive a restart, and proposals and detector alerts are
    counted."""
    net = context.network(validators=1, clock=Clock(context))
    node, last = net.nodes[0], "backup_last_success_timestamp_seconds"

    def back_up(name):
        done = node.cli("--data-dir", node.folder, "backup", "create",
                        os.path.join(context.folder, name), expect=0)
        if "could not be recorded" in done.err:
            raise Failure(done.err)

    node.cli("proposal", "submit", "--as", "henry_dao", "--type", "parameter", "--draft",
             "--title", "Raise treasury.quorum_bp to 12%",
             "--action", "parameter standard.quorum_bp=1200", expect=0)
    seen = metrics(node)
    expect("a draft that misleads", (seen["governance_proposals:draft"],
                                     seen["detector_alerts_total:payload"]), (1, 1))
    try:
        node.rpc("backup.verified")
        raise Failure("a backup that was never sent counts")
    except RpcError as error:
        expect("without a backup", error.code, 103)
    net.move_on(3600)
    seen = wait_for(node, "the data directory is old", lambda m: m["backup_age_seconds"] >= 3600)
    expect("never", seen[last], 0)
    back_up("running")
    first = wait_for(node, "it is fresh", lambda m: m["backup_age_seconds"] < 600)[last]
    node.kill()
    node.start()
    seen = metrics(node)
    expect("after a restart", (seen[last], seen["detector_alerts_total:payload"]), (first, 0))
    node.stop()
    back_up("stopped")
    node.start()
    if not metrics(node)[last] > first:
        raise Failure("the backup of the stopped node does not count")


def test_metrics_chains(context):
    """Each EVM chain has its own series for the payer's balance and for
    reachability."""
    net = context.network(validators=1, chains=2)
    node, (main, other) = net.nodes[0], net.chains
    decisions.open_chains(net)
    payer = node.rpc("chain.status")[0]["payer"]["address"]
    seen = wait_for(node, "it knows the payer's balance", lambda m: abs(
        m.get(f"chain_payer_balance:{main.id}", -1) - main.balance(payer) / 1e18) < 0.01
        and m.get(f"chain_lag_blocks:{main.id}") == 0)
    expect("low", seen[f"chain_payer_low:{main.id}"], 0)
    if len(seen) >= 500:
        raise Failure(f"{len(seen)} series")
    other.kill()
    wait_for(node, "one is gone", lambda m: [
        m[f"chain_reachable:{chain.id}"] for chain in net.chains] == [1, 0])
