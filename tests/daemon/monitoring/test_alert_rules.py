"""Tests of the operational alert rules, by injecting faults into real networks.

Both a real Prometheus and the nodes' built-in evaluator must raise exactly
the expected alerts and then resolve them. The shipped rules run in drill
mode, in which no rule waits longer than five seconds."""

import json
import os
import pathlib
import random
import re
import signal
import subprocess

import pytest

from lib import chain_network, invariants
from lib.assertions import expect
from lib.byzantine import Villain, contradict
from lib.clock import Clock
from lib.disk import SmallDisk, remove_sockets
from lib.evm import COIN
from lib.faultproxy import FaultProxy
from lib.network import Failure, Skip, wait_until
from lib.output import label
from lib.partition import Cables
from lib.payments import Payments, blocks_again, stop_blocks
from lib.preload import preload
from lib.prometheus import DRILL, GONE, LATENCY, OBSERVER_GONE, drill, on
from lib.upgrade import decide_upgrade, later_programs, replace_program

pytestmark = [pytest.mark.idle, pytest.mark.timeout(900)]

BEAT = "consensus.heartbeat_ms=500"
DAY_S = 86400
RULES = 49  # The rules that a node evaluates itself.


def network(context, *params, settings=(), **options):
    return context.network(params=params, settings=[DRILL, *settings], **options)


def late(nodes):
    """Return the tolerated FinalitySlow alerts. Blocks that were delayed raise
    a node's mean finality time for a minute, which is long enough to fire
    only in a drill."""
    return on(nodes, "FinalitySlow")


def says(net, watch, wanted, *parts):
    """Check that `monitor alerts` on the first node lists `wanted` as firing,
    contains `parts`, and counts the other rules as ok."""
    node = net.nodes[0]
    done = subprocess.run([f"{net.build}/bcai-gov", "--data-dir", node.folder, "monitor",
                           "alerts"], stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, timeout=60)
    shown = done.stdout
    rows = re.findall(r"^(firing|pending) +(\w+)", shown, re.M)
    firing = on([node], *(name for state, name in rows if state == "firing"))
    expect(f"firing in {shown}", watch.unexcused(firing, wanted), wanted)
    expect("the exit code", done.returncode, 6 if firing else 0)
    rest = (f"{RULES - len(rows)} other rules are ok" if rows
            else f"no alerts: all {RULES} rules are ok")
    expect(f"missing in {shown}", [part for part in (*parts, rest) if part not in shown], [])


@pytest.mark.slow
def test_rules_validators_fail(context):
    """Killing one of four validators raises QuorumAtRisk, killing two raises
    NetworkHalted on the observer too, and a killed observer has its own
    alert."""
    net = network(context, BEAT, observers=1)
    a, b, c, d, observer = net.nodes
    with drill(context, net) as watch:
        with watch.trouble(on([a, b, c], "QuorumAtRisk") | on([d], GONE),
                           late([d])) as fires:
            d.kill()
            fires()
            shown = a.cli("monitor", "alerts", expect=6).data
            expect("the command", [(row["state"], row["severity"]) for row in shown
                                   if row["name"] == "QuorumAtRisk"],
                   [("firing", "critical")])
            says(net, watch, on([a], "QuorumAtRisk"),
                 "firing   QuorumAtRisk (critical), condition met since", "has been offline for",
                 f"Offline: {label(d)}.",
                 "first step: bcai-gov validators")
            d.start()
        says(net, watch, set())

        with watch.trouble(on([a, b, observer], "NetworkHalted") |
                           on([a, b], "QuorumAtRisk") | on([c, d], GONE),
                           late(net.nodes)) as fires:
            c.kill()
            d.kill()
            fires()
            c.start(ready=False)
            d.start()

        with watch.trouble(on([observer], OBSERVER_GONE), late(net.nodes)) as fires:
            observer.kill()
            fires()
            observer.start()


def test_rules_frozen(context):
    """Freezing one of four validators raises QuorumAtRisk on the others and
    NodeGone for that validator."""
    net = network(context, BEAT)
    *others, victim = net.nodes
    with drill(context, net) as watch, watch.trouble(
            on(others, "QuorumAtRisk") | on([victim], GONE),
            late([victim])) as fires:
        victim.signal(signal.SIGSTOP)
        victim.alive = False
        fires()
        victim.signal(signal.SIGCONT)
        victim.alive = True
    # The victim has read pings that were queued while it was frozen.
    expect("false clock offsets", re.findall(r"the clock of .* is .*", victim.log()), [])


@pytest.mark.slow
def test_rules_one_to_spare(context):
    """Killing one of seven validators raises the warning ValidatorDown, and
    killing a second raises QuorumAtRisk without resolving the warning."""
    net = network(context, "consensus.heartbeat_ms=0", validators=7)
    *others, first, second = net.nodes
    down = on([*others, second], "ValidatorDown") | on([first], GONE)
    worse = on(others, "QuorumAtRisk") | on([second], GONE)
    with drill(context, net) as watch, watch.trouble(down | worse) as fires:
        first.kill()
        watch.wait_firing(down)
        expect("what has fired",
               watch.unexcused(watch.prometheus.fired(watch.since), down), down)
        read = len(others[0].log())
        second.kill()
        fires()
        # A failed scrape resolves an alert in Prometheus, so require both
        # alerts on only one node.
        wait_until("Prometheus keeps the warning", 30, lambda: watch.prometheus.query(
            'ALERTS{alertname="ValidatorDown", alertstate="firing"} and on (instance) '
            'ALERTS{alertname="QuorumAtRisk", alertstate="firing"}')
            or watch.stalled(down | worse), 0.5)
        resolved = "alert ValidatorDown resolved"
        expect("a premature resolution", resolved in others[0].log()[read:], False)
        first.start(ready=False)
        second.start()
    wait_until("the resolution is logged", 60, lambda: resolved in others[0].log()[read:])


@pytest.mark.slow
def test_rules_one_node(context):
    """A validator raises SigningRefused when it loses its sign log, ClockOff
    when its clock is wrong, and NodeIsolated when it has no peers."""
    net = network(context, BEAT)
    *others, victim = net.nodes
    at_risk = on(others, "QuorumAtRisk")
    with drill(context, net) as watch:
        clock = Clock(context)
        with watch.trouble(at_risk | on([victim], "SigningRefused"),
                           on([victim], GONE) | late([victim])) as fires:
            victim.stop()
            os.remove(os.path.join(victim.folder, "keys", "sign.log"))
            victim.start(ready=False)
            fires()
            victim.stop()
            net.cli("--data-dir", victim.folder, "key", "recover-sign-log", "--yes",
                    expect=0)
            victim.start(environment=clock.environment)

        with watch.trouble(on([victim], "ClockOff")) as fires:
            clock.set(-3)
            fires()
            clock.set(0)

        with watch.trouble(at_risk | on([victim], "NodeIsolated"),
                           late([victim])) as fires:
            for other in others:
                victim.cli("peer", "ban", other.node_id, expect=0)
            fires()
            for other in others:
                victim.cli("peer", "unban", other.node_id, expect=0)


@pytest.mark.slow
def test_rules_byzantine_validator(context):
    """A validator that signs a wrong state root raises StateDiffers, and one
    that equivocates raises DoubleSign."""
    net = network(context, "consensus.heartbeat_ms=200", "checkpoint.blocks=1")
    *others, bad = net.nodes
    # The Villain runs instead of the node and does not vote.
    away = on(others, "QuorumAtRisk") | on([bad], GONE) | late([bad])
    with drill(context, net) as watch:
        with watch.trouble(on(others, "StateDiffers"), away) as fires:
            with Villain(context, net, bad, "root"):
                net.propose("henry_dao")
                fires()
                assert f"this node computed. Signed by: {label(bad)}." in others[0].log()
            bad.start()

        # The validator's removal also raises a detector alert.
        news = ("DoubleSign", "DetectorAlert")
        # The row `evidence` keeps failing on the validator that was removed.
        watch.permanent = on([bad], "HealthCheckFailing")
        with watch.trouble(on(others, *news), away | on([bad], *news)) as fires:
            contradict(context, net, bad, others)
            fires()
            assert f"false messages. Signed by: {label(bad)}." in others[0].log()
            bad.start()


def cabled(net, proxy):
    cables = Cables(net, proxy)
    for node in net.nodes:
        node.start(ready=False)
    return cables


@pytest.mark.slow
def test_rules_slow_link(context):
    """A validator whose links are all too slow for it to vote in time raises
    ValidatorNotSigning."""
    net = network(context, BEAT)
    victim = net.nodes[3]
    with FaultProxy() as proxy:
        cables = cabled(net, proxy)
        with drill(context, net) as watch, watch.trouble(
                on([victim], "ValidatorNotSigning"), late([victim])) as fires:
            proxy.delay(cables.between([0, 1, 2], [3]), 3)
            try:
                fires()
            except Failure:
                if watch.prometheus.above(watch.since, *LATENCY["DiskSlow"]) and \
                        victim.name in watch.prometheus.above(
                            watch.since, "bcai_validator_missed_total", 9):
                    raise Skip("with disks this slow the late validator misses blocks, "
                               "but not ten in a row") from None
                raise
            proxy.heal()


@pytest.mark.slow
def test_rules_slow_network(context):
    """FinalitySlow fires when all links are slow but stay within the consensus
    timeouts."""
    net = network(context, "consensus.heartbeat_ms=0", "consensus.delta_ms=3000",
                  "standard.voting_ms=7000000")

    def vote(voter, times):
        for _ in range(times):
            invariants.vote(net.nodes[0], voter, number, "for")

    with FaultProxy() as proxy:
        cabled(net, proxy)
        with drill(context, net) as watch, watch.trouble(
                on(net.nodes, "FinalitySlow")) as fires:
            proxy.delay(list(proxy.links), 0.85)
            number = net.propose("henry_dao")
            net.wait_state(number, "voting")
            vote("bob_dev", 2)
            fires()
            proxy.heal()
            vote("eve_researcher", 8)


def test_rules_behind(context):
    """An observer that needs blocks that all peers have pruned raises
    NodeBehind."""
    net = network(context, "checkpoint.blocks=1", "anchor.checkpoints=8",
                  "consensus.heartbeat_ms=100", "standard.voting_ms=7000000",
                  validators=1, observers=1, settings=["keep=1s"])
    validator, away = net.nodes
    number = net.propose("henry_dao")
    net.wait_state(number, "voting")
    with drill(context, net) as watch, watch.trouble(
            on([away], "NodeBehind"), on([away], OBSERVER_GONE) | late([away])) as fires:
        height = away.height()
        away.stop()
        wait_until("the others are far ahead", 240,
                   lambda: validator.height() > height + 60)
        for _ in range(9):
            invariants.vote(validator, "bob_dev", number, "for")
        wait_until("its next block is deleted", 240, lambda: int(
            validator.status()["first_height"]) > height + 50, 0.3)
        away.start(ready=False)
        fires()
        away.stop()
        net.cli("--data-dir", away.folder, "db", "wipe", "--yes", expect=0)
        away.start()


def write_much(context, node):
    """Write two megabytes of random proposal text."""
    text = pathlib.Path(context.folder, "description")
    for i in range(10):
        text.write_text(random.randbytes(100000).hex())
        wait_until("the node takes another long text", 60, lambda i=i: node.cli(
            "proposal", "submit", "--as", "henry_dao", "--type", "standard",
            "--title", f"Report {i}", "--description-file", str(text), expect=0), 1)


@pytest.mark.root
def test_rules_disk(context):
    """A nearly full disk raises DiskAlmostFull, and a rapidly growing store
    raises DiskFilling."""
    net = network(context, BEAT, "proposal.max_open=100", "proposal.deposit=0",
                  "detect.flood_account=128", validators=1, clock=Clock(context))
    node, = net.nodes
    filler = pathlib.Path(node.folder, "filler")
    node.stop()
    remove_sockets(node.folder)
    disk = SmallDisk(node.folder, 560)
    try:
        node.start()
        with drill(context, net) as watch:
            with watch.trouble(on([node], "DiskAlmostFull")) as fires:
                filler.write_bytes(bytes(60 << 20))
                fires()
                filler.unlink()

            with watch.trouble(on([node], "DiskFilling")) as fires:
                write_much(context, node)
                net.move_on(660)
                fires()
                subprocess.run(["mount", "-o", "remount,size=50g", node.folder],
                               check=True)
    finally:
        net.down()
        disk.unmount()


def test_rules_slow_disk(context):
    """DiskSlow fires when each disk sync takes 0.4 s."""
    net = network(context, "consensus.heartbeat_ms=2000", validators=1)
    node, = net.nodes
    slow = pathlib.Path(context.folder, "slow")
    node.stop()
    node.start(environment={"BCAI_SLOW_FILE": str(slow),
                            "LD_PRELOAD": preload(context, "slowsync.so")})
    with drill(context, net) as watch, watch.trouble(on([node], "DiskSlow")) as fires:
        slow.touch()
        fires()
        row, = (row for row in node.rpc("node.health")["checks"] if row["name"] == "storage")
        expect("the row storage", (row["ok"], "slows finality" in row["text"]), (True, True))
        slow.unlink()


@pytest.mark.slow
def test_rules_maintenance(context):
    """A flood of proposals, days without a backup, an expiring certificate and
    an unsupported protocol version each raise their alert."""
    net = network(context, "technical.voting_ms=120000", "proposal.max_open=100",
                  "consensus.heartbeat_ms=1000", validators=1, tls=True,
                  clock=Clock(context))
    node, = net.nodes
    with drill(context, net) as watch:
        with watch.trouble(on([node], "DetectorAlert")) as fires:
            for i in range(6):
                net.propose("alice_whale", title=f"Idea {i}")
            fires()
            expect("the alert in Prometheus", [
                (row["metric"]["severity"], row["metric"]["kind"])
                for row in watch.prometheus.query(
                    'max_over_time(ALERTS{alertname="DetectorAlert"}[1h])')],
                [("info", "flooding")])
            expect("the alert in the node's log", set(re.findall(r"alert DetectorAlert: .*: ([\w-]+)\.",
                                                node.log())), {"flooding"})
            # An info alert does not make the command fail, and may already have
            # resolved.
            done = node.cli("monitor", "alerts")
            expect("the exit code", done.code, 6 if any(
                row["state"] == "firing" and row["name"] != "DetectorAlert"
                for row in done.data) else 0)

        with watch.trouble(on([node], "BackupOld")) as fires:
            net.move_on(3 * DAY_S)
            fires()
            net.cli("--data-dir", node.folder, "backup", "create",
                    os.path.join(context.folder, "backup"), expect=0)

        with watch.trouble(on([node], "CertificateExpiring")) as fires:
            certify(net, 3 + 5)
            fires()
            certify(net, 90)

        with watch.trouble(on([node], "UpgradeNeeded", "ControlPassed"),
                           on([node], GONE, "ControlProposed")) as fires:
            decide_upgrade(net, node.status()["protocol"]["version"] + 1, 10 ** 6)
            fires()
            node.stop()
            replace_program(net, node, later_programs(context, net))


def certify(net, days):
    """Reissue the TLS certificate with the same key and names, valid for
    `days`."""
    shown = {row["key"]: row["value"] for row in net.cli(
        "--data-dir", net.nodes[0].folder, "config", "show", expect=0).data}
    cert, key = shown["http.cert"], shown["http.key"]
    subprocess.run(["openssl", "x509", "-in", cert, "-signkey", key, "-days", str(days),
                    "-out", f"{cert}.new"], check=True, capture_output=True)
    os.replace(f"{cert}.new", cert)
    net.nodes[0].signal(signal.SIGHUP)


def network_with_chain(context):
    net = chain_network.network(context, validators=1, settings=[DRILL])
    return net, net.nodes[0], net.chains[0]


@pytest.mark.slow
def test_rules_chain(context):
    """An unreachable RPC endpoint, a stuck payment and an empty payer account
    each raise their alert, and the Grafana dashboard's queries return
    data."""
    net, node, chain = network_with_chain(context)
    with drill(context, net) as watch:
        with watch.trouble(on([node], "ChainUnreachable")) as fires:
            chain.kill()
            fires()
            chain.start()

        with watch.trouble(on([node], "ExecutionStuck")) as fires:
            pay = Payments(net)
            stop_blocks(pay)
            number = pay.queued()
            fires()
            wait_until("the Grafana dashboard has data", 90,
                       lambda: ask_board(net, watch.prometheus), 1)
            blocks_again(pay)
            pay.done(number)

        with watch.trouble(on([node], "PayerPoor")) as fires:
            payer = node.rpc("chain.status")[0]["payer"]["address"]
            chain.rpc("anvil_setBalance", payer, "0x0")
            fires()
            chain.rpc("anvil_setBalance", payer, hex(100 * COIN))


@pytest.mark.slow
def test_rules_vault(context):
    """A vault balance that differs from the ledger raises ChainAlarm,
    ChainUnusable and DepositsUnsafe until it is corrected."""
    net, node, chain = network_with_chain(context)
    first = "0x" + "0" * 64
    with drill(context, net) as watch, watch.trouble(
            on([node], "ChainAlarm", "ChainUnusable", "DepositsUnsafe")) as fires:
        right = chain.rpc("eth_getStorageAt", chain.vault, "0x0", "latest")
        chain.rpc("anvil_setStorageAt", chain.vault, first,
                  f"0x{int(right, 16) - 1:064x}")
        fires()
        chain.rpc("anvil_setStorageAt", chain.vault, first, right)


def ask_board(net, prometheus):
    """Run the dashboard's queries as Grafana would with all nodes selected."""
    board = json.loads(net.cli("monitor", "grafana", expect=0).out)
    panels = [inner for panel in board["panels"]
              for inner in [panel, *panel.get("panels", [])]]
    expect("ids", len({panel["id"] for panel in panels}), len(panels))
    for group in board["panels"], *(row.get("panels", []) for row in board["panels"]):
        cells = [(at["x"] + x, at["y"] + y) for at in (panel["gridPos"] for panel in group)
                 for x in range(at["w"]) for y in range(at["h"])]
        expect("cells of the grid", len({c for c in cells if 0 <= c[0] < 24}), len(cells))
    empty = set()
    for panel in panels:
        for target in panel.get("targets", []):
            expect("its source", target["datasource"]["uid"], "${datasource}")
            query = target["expr"].replace("$__rate_interval", "1m") \
                .replace("$job", "bcai-gov").replace("$instance", ".*")
            if not prometheus.query(query):
                empty.add(panel["title"])
    if not net.cli("version", expect=0).data["commit"]:
        empty.discard("build_commit_info")
    # The first anchor may not be finalised yet; test_anchor_history.py checks this metric.
    empty.discard("anchor_age_seconds")
    expect("panels without data", empty, {
        "backup_last_success_timestamp_seconds", "hardware_key_failing",
        "disk_full_in_seconds", "tls_certificate_expires_in_seconds",
        "power_holders", "power_outage", "power_reading_age_seconds",
        *(f"power_{name}_total, per second" for name in ("calls", "disputes", "limited"))})
    for variable in board["templating"]["list"][1:]:
        selector, label = variable["query"][len("label_values("):-1].rsplit(", ", 1)
        if not prometheus.get(f"label/{label}/values", **{
                "match[]": selector.replace("$job", "bcai-gov")}):
            raise Failure(f"{variable['query']} finds nothing")
    print(f"{len(panels)} panels")
    return True
