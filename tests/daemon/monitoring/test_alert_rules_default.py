"""Tests of the alert rules with their default delays: alerts must fire on time,
and never on a healthy network."""

import json
import pathlib
import re
import shlex
import signal
import time

import pytest

from lib.assertions import expect
from lib.clock import Clock
from lib.listener import Listener
from lib.load import Load
from lib.network import CommandLine, Failure, refuses, wait_until
from lib.prometheus import (DRILL, DRILL_S, GONE, LATENCY, OBSERVER_GONE, Prometheus,
                            Watch, drill, on, promtool)

pytestmark = [pytest.mark.idle, pytest.mark.timeout(900)]

VOTERS = [(f"voter{i}", 1000 + i, 1) for i in range(60)] + [("proposer", 1000000, 10)]
NODE = 'job="bcai-gov",instance="a"'
FIRING = 'ALERTS{alertstate="firing",alertname!="Watchdog"}'

# Each row has the alert, its delay in seconds, and the metric values that the
# node reports throughout.
TROUBLES = [
    ("NetworkHalted", 5, {"finality_overdue_seconds": 31, "sync_behind_blocks": 0}),
    ("QuorumAtRisk", 5, {"validator_offline_longest_seconds": 31,
                         "validators_may_fail": 0}),
    ("ValidatorDown", 5, {"validator_offline_longest_seconds": 31,
                          "validators_may_fail": 1}),
    ("FinalitySlow", 600, {"finality_recent_seconds": 2.1}),
    ("DoubleSign", 0, {"equivocations_total": 1}),
    ("StateDiffers", 0, {"state_root_mismatches_total": 1}),
    ("DuplicateKey", 0, {"duplicate_key": 1, "peers_connected": 0}),
    ("NodeIsolated", 30, {"peers_connected": 0, "validators_may_fail": -1, "cut_off": 1,
                          "finality_overdue_seconds": 99, "signing_enabled": 0,
                          "validator_offline_longest_seconds": 99}),
    ("NodeCutOff", 30, {"peers_connected": 1, "cut_off": 1, "finality_overdue_seconds": 99}),
    ("NodeBehind", 300, {"sync_behind_blocks": 3, "finality_overdue_seconds": 99}),
    ("SigningRefused", 60, {"signing_enabled": 0, "validator_missed_consecutive": 99}),
    ("ValidatorNotSigning", 60, {"validator_missed_consecutive": 10, "syncing": 0}),
    ("UpgradeNeeded", 300, {"upgrade_needed": 1}),
    ("ClockOff", 300, {"clock_error_seconds": 3, "finality_recent_seconds": 3}),
    ("DiskAlmostFull", 60, {"disk_free_bytes": 511 << 20, "disk_full_in_seconds": 60}),
    ("DiskFilling", 3600, {"disk_full_in_seconds": 4 * 86400 - 1}),
    ("DiskSlow", 600, {"disk_sync_recent_seconds": 1}),
    ("SnapshotLarge", 3600, {"snapshot_chunks": 135001}),
    ("BackupOld", 3600, {"backup_age_seconds": 2 * 86400 + 1, "is_validator": 1}),
    ("CertificateExpiring", 3600, {"tls_certificate_expires_in_seconds": 6 * 86400}),
    ("ExecutionStuck", 60, {"governance_execution_overdue_seconds": 3601}),
    ("ElectionDoubtful", 0, {"governance_elections_doubtful": 1}),
    ("ControlProposed", 0, {'governance_control_proposed kind="validators"': 1}),
    ("ControlPassed", 0, {'governance_control_passed kind="voting-rules"': 1}),
    ("TrusteeSeedMissing", 5, {"trustee_seeds_missing": 1}),
    ("TrusteeOverdue", 5, {"trustee_awaited_seconds": 31}),
    ("TrusteeBarred", 0, {"trustees_barred_total": 1}),
    ("NoSpareTrustee", 600, {"hidden_votes_without_spare": 1}),
    ("TokenOutage", 60, {"power_outage": 1}),
    ("PowerDisputed", 0, {"power_disputes_total": 1}),
    ("ChainUnreachable", 300, {'chain_reachable chain="1"': 0}),
    ("ChainUnusable", 300, {'chain_problem chain="1"': 1}),
    ("ChainEndpointStale", 300, {'chain_endpoints_stale chain="1"': 1}),
    ("PayerPoor", 900, {'chain_payer_low chain="1"': 1}),
    ("HardwareKeyFailing", 0, {"hardware_key_failing": 1}),
    ("ChainAlarm", 0, {'chain_alerts_total kind="keys-stolen"': 1}),
    ("ChainKeysStolen", 0, {'chain_keys_stolen chain="1"': 1}),
    ("AnchorContradicted", 0, {"anchor_contradicted": 1}),
    ("AnchorOverdue", 0, {"anchor_overdue": 1}),
    ("GatewayFrozen", 0, {'chain_frozen chain="1"': 1}),
    ("ExecutionDelayed", 0, {'chain_delayed_batches chain="1"': 1}),
    ("ExecutionFailing", 60, {'chain_failing_decisions chain="1"': 1}),
    ("DecisionNotExecuted", 0, {"governance_decisions_failed_total": 1}),
    ("DepositsUnsafe", 3600, {'chain_deposits_unsafe chain="1"': 1}),
    ("MembersAdmitted", 0, {"governance_admissions_total": 1}),
    ("DetectorAlert", 0, {'detector_alerts_total kind="replay"': 1}),
    ("HardwareKeySlow", 600, {"signing_recent_seconds": 0.16}),
    ("HaltsRepeated", 60, {"halts_recent": 3}),
    ("HealthCheckFailing", 120, {"health_uncovered_failures": 1}),
    (GONE, 60, {"readings_age_seconds": 31, "is_validator": 1}),
    (OBSERVER_GONE, 60, {"readings_age_seconds": 31, "is_validator": 0}),
]
HARMLESS = [
    {"peers_connected": 0, "validators_may_fail": 0,  # The only validator.
     "validator_offline_longest_seconds": 0},
    {"backup_age_seconds": 10 ** 7, "is_validator": 0},
    {"validator_missed_consecutive": 99, "syncing": 1},
    {'chain_alerts_total kind="batch-held"': 1},
]


def rules_file(context):
    return str(context.source / "contrib" / "prometheus" / "rules.yml")


def replay(context, tests, every):
    """Run `promtool test rules` on the shipped rules, with the evaluation
    interval `every`."""
    path = pathlib.Path(context.folder, "replay.json")
    path.write_text(json.dumps({"rule_files": [rules_file(context)],
                                "evaluation_interval": every, "tests": tests}))
    promtool(context, "test", "rules", str(path))


def has_fired(seconds, *names):
    """Return a check that exactly the alerts `names` have fired within
    `seconds`."""
    return {"expr": f"group by (alertname) (max_over_time({FIRING}[1d]))",
            "eval_time": f"{seconds}s", "exp_samples": [
                {"labels": f'{{alertname="{name}"}}', "value": 1} for name in names]}


def scenario(shown, step, steps, checks):
    """Return a test in which the node reports `shown` from step 1 for `steps`
    more steps, after which the series go stale."""
    series = [{"series": f"up{{{NODE}}}", "values": "1x200"}]
    for name, value in shown.items():
        metric, *label = name.split()
        first = 0 if metric.endswith("_total") else "_"
        series.append({"series": f"bcai_{metric}{{{','.join([NODE, *label])}}}",
                       "values": f"{first} {value}x{steps} stale"})
    return {"interval": f"{step}s", "input_series": series, "promql_expr_test": checks}


def fires_after(step, name, after, shown):
    """Return a test that `name` fires after `after` seconds and resolves. An
    alert on a counter keeps firing for an hour after the increase."""
    steps = (after or 3600) // step + 1
    return scenario(shown, step, steps, [
        has_fired(after), has_fired(after + step, name),
        has_fired((steps + 2) * step, name),
        {"expr": FIRING, "eval_time": f"{(steps + 2) * step}s", "exp_samples": []}])


def story(checks, **values):
    """Return a test for one node with one sample per minute."""
    return {"interval": "1m", "promql_expr_test": checks, "input_series": [
        {"series": f"{name}{{{NODE}}}", "values": text}
        for name, text in ({"up": "1x200"} | values).items()]}


STORIES = [
    # An observer that stays offline, and an observer that became a validator
    # before it went offline.
    story([has_fired(9000, OBSERVER_GONE)], up="1 0x200", bcai_is_validator="0 stale"),
    story([has_fired(9000, GONE)], up="1 1 0x200", bcai_is_validator="0 1 stale"),
    # A counter that increased between start-up and the first scrape, and a
    # counter that increased long before the first scrape.
    story([has_fired(60, "DoubleSign"), {"expr": FIRING, "eval_time": "62m",
                                         "exp_samples": []}],
          bcai_equivocations_total="1x70", bcai_up_since_timestamp_seconds="0x70"),
    story([has_fired(600)], bcai_equivocations_total="1x70",
          bcai_up_since_timestamp_seconds="-4000+0x70"),
    # An intermittently slow disk does not suppress FinalitySlow.
    story([has_fired(720, "FinalitySlow")], bcai_finality_recent_seconds="3x20",
          bcai_disk_sync_recent_seconds="0 0 1 " * 6),
]


@pytest.mark.slow
def test_rules_by_promtool(context):
    """promtool accepts the shipped files, and each rule fires alone, exactly
    after its delay, and then resolves."""
    folder = context.source / "contrib" / "prometheus"
    promtool(context, "check", "config", str(folder / "prometheus.yml"))
    promtool(context, "check", "rules", rules_file(context))
    names = re.findall(r"- alert: (\w+)", (folder / "rules.yml").read_text())
    expect("the rules", names, [name for name, *_ in TROUBLES] + ["Watchdog"])
    replay(context, [fires_after(5, *row) for row in TROUBLES if row[1] % 60], "5s")
    watchdog = {"expr": 'count(ALERTS{alertname="Watchdog"})', "eval_time": "1m",
                "exp_samples": [{"value": 1}]}
    replay(context, [
        *(fires_after(60, *row) for row in TROUBLES if row[1] % 60 == 0),
        *(scenario(shown, 60, 70, [has_fired(4200)]) for shown in HARMLESS),
        *STORIES,
        *({"interval": "1m", "input_series": up,
           "promql_expr_test": [has_fired(0), has_fired(60, GONE), watchdog]}
          for up in ([], [{"series": f"up{{{NODE}}}", "values": "0x5"}]))], "1m")


def anchors(page):
    return {re.sub(r"[^\w -]", "", head).lower().replace(" ", "-")
            for head in re.findall(r"^#+ (.*)", page.read_text(), re.M)}


def test_rules_runbook(context):
    """Each rule links to its section of the runbook, and all links and commands
    in the runbook exist."""
    cli = CommandLine(context.build).cli
    page = context.source / "doc" / "runbook.md"
    url = "https://wiki.example/runbook.md"
    rules = cli("monitor", "rules", "--job", "our-nodes", "--runbook", url, expect=0).out
    names = re.findall(r"- alert: (\w+)", rules)
    linked = re.findall(f'runbook_url: "{url}#(.*)"', rules)
    expect("the links", linked, [name.lower() for name in names])
    expect("without a section", set(linked) - anchors(page), set())
    expect("the jobs", set(re.findall(r'job="(.*?)"', rules)), {"our-nodes"})
    expect("the shipped rules", cli("monitor", "rules", expect=0).out,
           pathlib.Path(rules_file(context)).read_text())
    for path, anchor in re.findall(r"\]\(([^)#]*)#?([^)]*)\)", page.read_text()):
        if anchor not in anchors(page.parent / path if path else page) | {""}:
            raise Failure(f"the runbook links to {path}#{anchor}")
    for command in set(re.findall(r"`bcai-gov ([^`]*)`", page.read_text())):
        words = [word for word in shlex.split(command.split(" --")[0]) if word.islower()]
        shown = cli(*words, "--help", expect=0).out
        if f"bcai-gov {' '.join(words)}" not in shown:
            raise Failure(f"there is no command {command}: {shown}")
    refuses(cli, [(["monitor", "rules", "--job", 'a"} or {b'], 3, "takes ASCII text"),
                  (["monitor", "rules", "--runbook", ""], 3, "takes ASCII text"),
                  (["monitor", "rules", "--drill", "soon"], 3, "--drill")])


def record(net, count):
    """Scrape each node `count` times, one second apart, and return the series
    for promtool."""
    series = {}
    for at in range(count):
        for node in net.nodes:
            lines = Listener(node).get("/metrics").body.decode().splitlines()
            for line in [*lines, "up 1"]:
                if match := re.fullmatch(r"(\w+)(?:{(.*)})? (\S+)", line):
                    labels = f'job="bcai-gov",instance="{node.name}",{match[2] or ""}'
                    series.setdefault(f"{match[1]}{{{labels}}}",
                                      ["_"] * count)[at] = match[3]
        time.sleep(1)
    return series


def nothing_fires(context, series, hours):
    """Check that no alert fires when the scrapes are stretched over `hours` by
    repeating each sample. Histogram buckets are omitted because no rule uses
    them."""
    count = len(next(iter(series.values())))
    held = -(-hours * 60 // count)
    # Stretching would turn one slow moment on this machine into minutes.
    slow = LATENCY | {"ClockOff": ("bcai_clock_error_seconds", 1)}
    excused = [alert for alert, (metric, limit) in slow.items() if any(
        value != "_" and float(value) > limit for name, values in series.items()
        if name.startswith(metric + "{") for value in values)]
    print(f"excused in the replay, as true on this machine: {excused}")
    nothing = has_fired((count * held - 1) * 60)
    for alert in excused:
        nothing["expr"] += \
            f' unless on (alertname) max_over_time(ALERTS{{alertname="{alert}"}}[1d])'
    replay(context, [{"interval": "1m", "input_series": [
        {"series": name, "values": " ".join(v for v in values for _ in range(held))}
        for name, values in series.items() if "_bucket{" not in name],
        "promql_expr_test": [nothing, {
            "expr": "count(bcai_finalised_height > 0)", "eval_time": f"{hours * 59}m",
            "exp_samples": [{"value": 5}]}]}], "1m")


@pytest.mark.slow
def test_rules_healthy(context):
    """No alert fires on a new network during an hour of voting (replayed from a
    short recording) or during a rolling restart."""
    net = context.network(observers=1, voters=VOTERS,
                          params=["standard.voting_ms=7000000"])
    number = net.propose("proposer")
    net.wait_state(number, "voting")
    with Prometheus(context, net, every_s=5) as prometheus:
        watch = Watch(net, prometheus)
        with Load(net, [name for name, *_ in VOTERS[:60]], [number], 1,
                  every_s=0.5) as work:
            series = record(net, 12)
            # The combined downtime exceeds the limit for a single validator.
            longest = 0
            for node in net.nodes:
                since = time.monotonic()
                node.stop()
                time.sleep(10)
                node.start()
                longest = max(longest, time.monotonic() - since)
                work.wait_acknowledged(1)
        print(f"the longest restart took {longest:.0f} s")
        # Alerts are justified if a node was offline for more than 30 s.
        watch.quiet(on(net.nodes, "QuorumAtRisk", GONE, OBSERVER_GONE)
                    if longest > 30 else set())
    net.down()
    nothing_fires(context, series, 1)


@pytest.mark.slow
def test_rules_detection_time(context):
    """Within a minute of a validator's failure, every other validator runs its
    alert command, and Prometheus with a 15 s scrape interval also fires."""
    told, command = (pathlib.Path(context.folder, name) for name in ("told", "tell"))
    command.write_text(f'#!/bin/sh\necho "$BCAI_ALERT_NAME" >> {told}\n')
    command.chmod(0o755)
    told.touch()
    net = context.network(settings=[f"alerts.command={command}"])
    *others, victim = net.nodes
    with Prometheus(context, net, every_s=15) as prometheus:
        watch = Watch(net, prometheus)
        # SIGSTOP simulates a machine failure, which closes no connection.
        for how in (signal.SIGSTOP, signal.SIGKILL)[:context.rounds(1, 2)]:
            with watch.trouble(on(others, "QuorumAtRisk"), on([victim], GONE)) as fires:
                told.write_text("")
                since = time.monotonic()
                victim.signal(how)
                victim.alive = False
                wait_until("the others run their alert command", 180,
                           lambda: told.read_text().split().count("QuorumAtRisk") >= 3, 0.2)
                took = time.monotonic() - since
                if not watch.stalled(on([victim], GONE)):
                    expect("told", told.read_text().split(), ["QuorumAtRisk"] * 3)
                    expect(f"{took:.0f} s are under a minute", took < 60, True)
                fires()
                print(f"{how.name}: the commands ran after {took:.0f} s, Prometheus "
                      f"fired after {time.monotonic() - since:.0f} s")
                if victim.process.runs():
                    victim.kill()
                victim.start()


@pytest.mark.slow
def test_rules_idle_night(context):
    """No alert fires during eight idle hours, with or without heartbeat
    blocks."""
    for beat in (0, 5000) if context.soak else (0,):
        net = context.network(observers=1, settings=[DRILL], clock=Clock(context),
                              params=[f"consensus.heartbeat_ms={beat}"])
        net.wait_state(net.propose("henry_dao"), "rejected", seconds=120)
        with drill(context, net) as watch:
            net.move_on(8 * 3600)
            series = record(net, 4 * DRILL_S)
            watch.quiet()
        nothing_fires(context, series, 8)
        net.down()
