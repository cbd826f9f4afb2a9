"""Tests of alert notifications to a command, a webhook and a dead man's
switch."""

import ctypes
import ctypes.util
import errno
import json
import pathlib
import re
import shutil
import socket
import struct
import subprocess
import time

import pytest

from lib.assertions import expect, require
from lib.backups import at
from lib.chats import SERVICES, Chat
from lib.clock import Clock
from lib.daemon_log import expect_logged
from lib.guide import PRESET, follow
from lib.network import CommandLine, Skip, refuses, wait_until
from lib.output import finding
from lib.page import Shell
from lib.receivers import Command, Webhook

pytestmark = pytest.mark.idle

TOKEN = "T0ken77of88the99hook"
HOSTILE = "@channel <!here> $(touch pwned) `id` \"'; *a* [b](http://c.invalid)"
DRILL = "alert_drill_s=2"
PARAMS = ["proposal.max_open=100", "detect.flood_account=128",
          "detect.flood_all=128"]
# These alerts depend on the machine, or have their tests in test_notify_control.py.
OMIT = "DiskAlmostFull,DiskFilling,DiskSlow,FinalitySlow,BackupOld,ControlProposed,ControlPassed"


def configure(node, **settings):
    """Replace the `alerts:` section of the node's configuration."""
    path = pathlib.Path(node.folder, "config.yaml")
    path.write_text(path.read_text().partition("\nalerts:")[0] + "\nalerts:\n"
                    + "".join(f"  {key}: {value}\n" for key, value in
                              {"omit": f"[{OMIT}]", **settings}.items()))


def restart(node, environment=None, **settings):
    node.stop()
    configure(node, **settings)
    node.start(environment=environment)


def of(receiver, name):
    return [message for message in receiver.told
            if message["commonLabels"]["alertname"] == name]


def course(receiver, name):
    return ["repeat" if message["repeat"] else message["status"]
            for message in of(receiver, name)]


def health(node):
    return finding(node.rpc("node.health")["checks"], "alerts")


def diaries(node):
    return pathlib.Path(node.folder, "alerts.json").read_text()


def wait_idle(node):
    wait_until("all is delivered", 60, lambda: '"outbox":[{' not in diaries(node))


def wait_recorded(node, alert):
    """Wait until alerts.json shows that both receivers have been sent, or have
    skipped, every detector alert up to this one. Before that, a restart may
    send an alert again. An empty outbox alone is not enough, because the file
    is written in the background and may be older than the alert."""
    def recorded():
        states = json.loads(diaries(node))
        return all(states[name].get("last_event", 0) >= alert and not states[name]["outbox"]
                   for name in ("command", "webhook"))
    wait_until(f"the delivery of alert {alert} is recorded", 90, recorded)


def odd_proposal(node, title):
    """Submit a proposal whose title names a different parameter from the one it
    sets."""
    return node.cli("proposal", "submit", "--as", "grace_investor", "--type",
                    "parameter", "--title", f"treasury.quorum_bp {title}",
                    "--action", "parameter standard.quorum_bp=1200",
                    expect=0).data["proposal"]


def reported(receiver):
    """The proposals for which the receiver has payload alerts."""
    return [message["evidence"]["proposal"] for message in of(receiver, "payload")]


def test_notify_validator_failure(context):
    """With the default rules, the command is notified when a validator is
    killed and again when the alert resolves."""
    command = Command(context)
    net = context.network(fast=False)
    restart(net.nodes[0], command=command.path)
    net.nodes[3].kill()
    began = time.monotonic()
    [told] = wait_until("the command is run", 180,
                        lambda: of(command, "QuorumAtRisk"), 0.2)
    print(f"told after {time.monotonic() - began:.1f} s")
    [alert] = told["alerts"]
    require(alert["labels"] == {
        "alertname": "QuorumAtRisk", "severity": "critical",
        "instance": net.nodes[0].name, "network": net.chain_id}, alert)
    require(alert["annotations"]["runbook"].endswith("#quorumatrisk"), alert)
    require(told["text"].startswith("critical: QuorumAtRisk on "), told)
    net.nodes[3].start()
    wait_until("the alert is resolved", 120,
               lambda: len(of(command, "QuorumAtRisk")) > 1, 0.2)
    require(course(command, "QuorumAtRisk") == ["firing", "resolved"],
           command.told)
    [over] = of(command, "QuorumAtRisk")[1]["alerts"]
    require(over["fingerprint"] == alert["fingerprint"]
           and over["startsAt"] == alert["startsAt"] < over["endsAt"], over)


def test_notify_repeat_and_clear(context):
    """A firing alert is repeated, a restart neither resends nor resolves it,
    and an alert that ended while the node was stopped is reported as
    resolved."""
    hook, name = Webhook(), "QuorumAtRisk"
    net = context.network(settings=[DRILL])
    node = net.nodes[0]
    restart(node, webhook=hook.url, repeat="2s", severity="critical")
    net.nodes[3].kill()
    wait_until("two repeats", 90, lambda: re.search(
        r"firing( repeat){2,}$", " ".join(course(hook, name))))
    restart(node, webhook=hook.url, repeat="never")
    before = len(course(hook, name))
    wait_until("it fires again", 90, lambda: any(
        row["name"] == name and row["state"] == "firing"
        for row in node.rpc("node.alerts")["alerts"]), 0.2)
    time.sleep(7)
    require(set(course(hook, name)[before:]) <= {"repeat"}, hook.told)
    wait_idle(node)
    node.kill()
    before = len(course(hook, name))
    net.nodes[3].start(ready=False)
    node.start()
    wait_until("the alert is resolved", 90,
               lambda: course(hook, name)[before:] == ["resolved"])


def test_notify_detectors(context):
    """Each new detector alert is sent once, with its evidence and with markup
    in titles neutralised; old alerts are skipped, and a short outage loses
    none."""
    hook, command = Webhook(), Command(context)
    net = context.network(validators=1, observers=1, params=PARAMS,
                          clock=Clock(context))
    other, node = net.nodes
    receivers = {"webhook": hook.url, "command": command.path}

    def expect_told(*numbers):
        wait_recorded(node, other.rpc("alert.list")["alerts"][0]["alert"])
        expect("reported proposals", [reported(hook), reported(command)], [list(numbers)] * 2)

    node.stop()
    odd_proposal(other, "of the past")
    net.move_on(60)
    configure(node, **receivers)
    node.start()
    command.does('cd "${0%/*}"; printf %s "$BCAI_ALERT_TEXT" > text')
    first = odd_proposal(other, HOSTILE)
    expect_told(first)
    [told] = of(hook, "payload")
    [row] = node.rpc("alert.list", proposal=first)["alerts"]
    require(told["evidence"] == {**row, "title": f"treasury.quorum_bp {HOSTILE}"}
           and of(command, "payload") == [told], told)
    require("＠channel" in told["text"]
           and not re.search(r"[@<>$`*\[]|://", told["text"]), told)
    require(pathlib.Path(context.folder, "text").read_text() == told["text"]
           and not pathlib.Path(context.folder, "pwned").exists(), told)
    node.kill()
    second = odd_proposal(other, "during a short stop")
    node.start()
    expect_told(first, second)
    node.stop()
    odd_proposal(other, "in a long stop")
    net.move_on(25 * 3600)
    node.start()
    third = odd_proposal(other, "after that")
    expect_told(first, second, third)
    for leaves_out in {"omit": "[PAYLOAD]"}, {"severity": "warning"}:
        restart(node, **receivers, **leaves_out)
        odd_proposal(other, f"without {next(iter(leaves_out))}")
        expect_told(first, second, third)


def test_notify_failing_receivers(context):
    """A hanging command and an unresponsive webhook are logged once, counted
    and shown by `health`, stop only the ping, and get their alerts when they
    recover."""
    hook, ping, command = Webhook(), Webhook(), Command(context)
    node = context.network(validators=1, params=PARAMS).nodes[0]
    restart(node, webhook=f"{hook.url}/{TOKEN}", ping=f"{ping.url}/{TOKEN}",
            command=command.path, ping_every="1s", timeout_ms=3000)
    wait_until("pings come", 30, lambda: len(ping.told) > 1)
    require(ping.paths == {f"/{TOKEN}"} and health(node)["ok"], health(node))
    hook.status = None
    command.does('sleep 100 & echo $! >> "$0.pids"; wait')
    number = odd_proposal(node, "nobody hears")

    def failed(receiver):
        text = node.rpc("node.metrics")["text"]
        return int(re.search(r'bcai_notifications_failed_total\{receiver="'
                             + receiver + r'"\} (\d+)', text)[1])
    wait_until("both have failed thrice", 90, lambda: min(
        failed("command"), failed("webhook")) >= 3, 1)
    node.network.propose("henry_dao")
    shown = node.cli("health", expect=6).data
    require("killed after a timeout of 3.0 s" in
            finding(shown["checks"], "alerts")["text"],
           shown)
    pings = len(ping.told)
    time.sleep(3)
    require(len(ping.told) <= pings + 1, "the ping goes on")
    hook.status = 404
    command.does(f"echo no way to {hook.url}/{TOKEN} >&2; exit 3")
    tried = node.cli("monitor", "test", expect=6).data["receivers"]
    require([row["text"] for row in tried] == [
        f"exit code 3: no way to {hook.url}", f"{hook.url} returned HTTP 404",
        f"{ping.url} returned HTTP 200"], tried)
    command.does("exec yes")
    require("output exceeded the limit" in
            node.cli("monitor", "test", expect=6).out, "yes")
    hook.status, pings = 200, len(ping.told)
    command.does("")
    node.cli("monitor", "test", expect=0)
    wait_recorded(node, node.rpc("alert.list", proposal=number)["alerts"][0]["alert"])
    expect("reported proposals", [reported(hook), reported(command)], [[number]] * 2)
    wait_until("health and pings recover", 30,
               lambda: health(node)["ok"] and len(ping.told) > pings + 1)
    for pid in pathlib.Path(f"{command.path}.pids").read_text().split():
        stat = pathlib.Path("/proc", pid, "stat")
        require(not stat.exists() or ") Z " in stat.read_text(), "sleep runs")
    for line in ("command: delivery failed", "webhook: delivery failed",
                 "webhook: delivery works again"):
        expect_logged(node.log, f"alerts.{line}", times=1)
    own = at(node.network, node.folder)
    backup = pathlib.Path(context.folder, "backup")
    own("backup", "create", str(backup))
    for text in (node.log(), own("config", "show").out, diaries(node),
                 backup.read_text("latin-1")):
        require(TOKEN not in text, text[:2000])


@pytest.mark.parametrize("name", SERVICES)
def test_notify_chat(context, name):
    """A chat service accepts test messages and a detector alert in its format,
    and a member's title stays plain text."""
    chat = Chat(name)
    node = context.network(validators=1, params=PARAMS, settings=[
        f"alerts.webhook={chat.url}", f"alerts.format={name}", f"alerts.omit={OMIT}"]).nodes[0]
    for _ in range(2):
        [row] = node.rpc("monitor.test")["receivers"]
        require(row["ok"], (row, chat.violations))
    require(chat.shown[0].startswith(f"info: Test on {node.name} "), chat.shown)
    odd_proposal(node, f"{HOSTILE} @room <users/all>")
    [text] = wait_until("the alert arrives", 60, lambda: [
        text for text in chat.shown if "＠channel" in text])
    require(not re.search(r"[@<>`*\[]|://", text), text)
    expect("violations", chat.violations, [])


def test_notify_ignored_requests(context):
    """A ping that the service ignores with status 200 fails `monitor test`, and
    the node reports it. A URL that needs another format gets a suggestion."""
    ping, chat = Webhook(), Chat("matrix")
    ping.body = "OK (not found)"
    node = context.network(validators=1, settings=[
        f"alerts.ping={ping.url}", "alerts.ping_every=1s", f"alerts.webhook={chat.url}",
        f"alerts.omit={OMIT}"]).nodes[0]
    hook, switch = node.cli("monitor", "test", expect=6).data["receivers"]
    require("HTTP 400" in hook["text"] and "set alerts.format to matrix" in hook["text"], hook)
    require(not switch["ok"] and "does not know this check" in switch["text"], switch)
    wait_until("the node reports it", 60, lambda: not health(node)["ok"]
               and "does not know this check" in node.log())
    require("does not know this check" in health(node)["text"], health(node))
    ping.body = "OK (rate limited)"
    switch = node.rpc("monitor.test")["receivers"][1]
    require(not switch["ok"] and "rate limit" in switch["text"], switch)
    ping.body = "OK"
    wait_until("the node recovers", 90, lambda: health(node)["ok"])


def test_notify_first_ping(context):
    """The first ping is delayed so that a node in a crash loop sends none, and
    the `alerts:` section may be empty."""
    ping = Webhook()
    node = context.network(validators=1).nodes[0]
    node.stop()
    path = pathlib.Path(node.folder, "config.yaml")
    path.write_text(path.read_text() + "alerts:\n#  ping: none\n")
    began = time.monotonic()
    node.start(environment={"BCAI_GOVD_ALERTS_PING": ping.url,
                            "BCAI_GOVD_ALERTS_PING_EVERY": "5s"})
    wait_until("a ping arrives", 60, lambda: ping.told)
    require(time.monotonic() - began >= 5, "the first ping was not delayed")


@pytest.mark.core
def test_notify_command(context):
    """The alert command can be set through the environment, receives its
    variables, and inherits none of the node's file descriptors, secrets or
    signal settings."""
    command = Command(context)
    node = context.network(validators=1).nodes[0]
    refuses(node.cli, [(["monitor", "test"], 6, "without alerts.command")])
    command.does('''(exec > "$0.saw"; env; grep ^Sig /proc/self/status
                     ls /proc/self/fd | sed "s/^/fd /")''')
    restart(node, {"BCAI_GOVD_ALERTS_COMMAND": str(command.path),
                   "BCAI_GOV_PASSPHRASE": TOKEN, "OTHER_SECRET": TOKEN})
    node.cli("monitor", "test", "--dry-run", expect=0)
    require(not command.told, command.told)
    node.cli("monitor", "test", expect=0)
    saw = pathlib.Path(f"{command.path}.saw").read_text()
    for line in ("BCAI_ALERT_NAME=Test", "BCAI_ALERT_STATUS=firing",
                 f"BCAI_ALERT_NODE={node.name}", "SigBlk:\t" + "0" * 16):
        require(line in saw.splitlines(), saw)
    # The C library reserves two signals above the first 31.
    require(int(re.search(r"SigIgn:\t(\w+)", saw)[1], 16) % 2**31 == 0, saw)
    # Descriptor 3 belongs to ls.
    require(re.findall(r"(?m)^fd (\d+)", saw) == list("0123"), saw)
    require(TOKEN not in saw and "BCAI_GOV" not in saw, saw)
    require(course(command, "Test") == ["firing"], command.told)


def system_calls(group):
    if not group.startswith("@"):
        return {group}
    listed = subprocess.run(["systemd-analyze", "syscall-filter", group],
                            capture_output=True, text=True, check=True).stdout
    return set().union(*map(system_calls,
                            re.findall(r"(?m)^ +([@\w-]+)$", listed)))


def test_notify_service(context):
    """The command and the webhook work under the systemd unit's system call
    filter, address families and NoNewPrivileges. Skipped without
    systemd-analyze or libseccomp."""
    library = ctypes.util.find_library("seccomp")
    if not library or not shutil.which("systemd-analyze"):
        raise Skip("there is no systemd-analyze, or no libseccomp")
    allowed = set()
    unit = (context.source / "contrib/bcai-govd.service").read_text()
    for minus, groups in re.findall(r"(?m)^SystemCallFilter=(~?)(.*)", unit):
        calls = set().union(*map(system_calls, groups.split()))
        allowed = allowed - calls if minus else allowed | calls
    # The node must be able to read the clock's synchronisation, but not to set the clock.
    assert allowed & system_calls("@clock") == {"adjtimex", "clock_adjtime", "clock_adjtime64"}
    assert "\nProtectClock" not in unit and "\nCapabilityBoundingSet=\n" in unit
    # The actions of seccomp.h. RestrictNamespaces hides clone3.
    allow, fail = 0x7fff0000, 0x50000
    seccomp = ctypes.CDLL(library)
    seccomp.seccomp_init.restype = ctypes.c_void_p
    rules = ctypes.c_void_p(seccomp.seccomp_init(fail | errno.EPERM))
    families = {getattr(socket, name) for name in re.search(
        r"(?m)^RestrictAddressFamilies=(.*)", unit)[1].split()}
    for family in range(64):
        # A struct scmp_arg_cmp that matches if the first argument equals
        # `family`.
        seccomp.seccomp_rule_add_array(
            rules, allow if family in families else fail | errno.EAFNOSUPPORT,
            seccomp.seccomp_syscall_resolve_name(b"socket"), 1,
            struct.pack("IIQQ", 0, 4, family, 0))
    for call in allowed - {"socket"}:
        seccomp.seccomp_rule_add(
            rules, fail | errno.ENOSYS if call == "clone3" else allow,
            seccomp.seccomp_syscall_resolve_name(call.encode()), 0)
    command = Command(context)
    command.does('grep -E "^(Seccomp|NoNewPrivs):" /proc/self/status > "$0.saw"')
    node = context.network(validators=1).nodes[0]
    node.stop()
    hook = Webhook()
    configure(node, command=command.path, webhook=hook.url)
    with open(node.log_file, "ab") as log:
        daemon = subprocess.Popen(
            [f"{context.build}/bcai-govd", "--data-dir", node.folder],
            stdout=log, stderr=log,
            preexec_fn=lambda: seccomp.seccomp_load(rules))  # noqa: PLW1509
    node.runs_as(daemon.pid)
    node.wait_ready()
    node.cli("monitor", "test", expect=0)
    saw = pathlib.Path(f"{command.path}.saw").read_text()
    require(saw.split() == ["NoNewPrivs:", "1", "Seccomp:", "2"], saw)
    require(of(command, "Test") and of(hook, "Test"), "it did not arrive")
    node.stop()


def test_notify_config_check(context):
    """`config check` explains each error in the `alerts:` section without
    printing the token in a URL."""
    here = pathlib.Path(context.folder)
    own = at(CommandLine(context.build), here)
    for name, text, mode in [("plain", "#!/bin/sh\n", 0o644),
                             ("windows", "#!/bin/sh\r\n", 0o755),
                             ("orphan", "#!/no/shell -e\n", 0o755)]:
        (here / name).write_bytes(text.encode())
        (here / name).chmod(mode)
    for line, says in [
            (f"command: {here}/none", "none: No such file"),
            (f"command: {here}/plain", "not executable"),
            (f"command: {here}", "not a regular file"),
            (f"command: {here}/windows", "in Windows text format"),
            (f"command: {here}/orphan", "needs the interpreter /no/shell"),
            (f"command: /bin/echo {TOKEN}", "arguments are not supported"),
            ("command: mail", "absolute path"),
            (f"webhook: 127.0.0.1/{TOKEN}", "line 2, column 3"),
            (f"webhok: http://127.0.0.1/{TOKEN}", '"alerts.webhook"'),
            ("omit: [flooding, BackupOlt]", 'did you mean "BackupOld"'),
            (f"{{webhook:http://127.0.0.1/{TOKEN}}}", "unknown key"),
            (f"ping_every: http://h/{TOKEN}", "not a duration"),
            (f"timeout_ms: http://h/{TOKEN}", "timeout_ms"),
            ("format: teams", "google-chat"),
            (f"{{format: matrix, webhook: http://127.0.0.1/{TOKEN}}}", "m.room.message"),
            ("severity: high", "info warning critical"),
            ("repeat: 4", "or never"), ("ping_every: never", "not a duration")]:
        (here / "config.yaml").write_text(f"alerts:\n  {line}\n")
        said = own("config", "check", expect=None).data["error"]["message"]
        require(says in said and TOKEN not in said, said)
    # The check only reads these URLs; it sends no request.
    for url, suggested in [("discord.com/api/webhooks/1/x", ["discord"]),
                           ("discord.com/api/webhooks/1/x/slack", []),
                           ("chat.googleapis.com/v1/spaces/x", ["google-chat"]),
                           ("me:word@ntfy.sh:443/x", ["ntfy"]), ("ntfy.sh.invalid/x", [])]:
        (here / "config.yaml").write_text(f"alerts:\n  webhook: https://{url}\n")
        checked = subprocess.run(
            [f"{context.build}/bcai-govd", "--data-dir", here, "--check-config"],
            capture_output=True, text=True, check=True)
        expect(url, re.findall(r"set alerts.format to (\S+)", checked.stderr), suggested)


@pytest.mark.operations_guide
def test_notify_guide(context):
    """The examples in doc/operations/notifications.md deliver notifications."""
    hook, ping = Webhook(), Webhook()
    node = context.network(validators=1, preset=PRESET).nodes[0]
    names = {"https://chat.example.org": hook.url,
             "https://ping.example.org": ping.url,
             "/srv/gov": node.folder, "/etc/bcai-gov": context.folder}
    page = (context.source / "doc/operations/notifications.md").read_text()
    require(set(re.findall(r"\w+://[\w.]+", page)) <= set(names),
           "the page names a host that is not replaced by one of the test's")

    class Operator(Shell):
        def run(self, command):
            if "monitor test" in command:
                node.stop()
                node.start()
            return super().run(command)

    follow(context, "doc/operations/notifications.md", pause=0, names=names,
           shell_class=Operator)
    require(hook.told and ping.told, "a receiver got nothing")
