"""`bcai-gov setup` and `doctor` as root, when systemd or Caddy fails."""

import json
import pathlib
import shutil

import pytest

from lib.context import Context
from lib.one_server import DOMAIN
from lib.packaged_site import BACKUPS, CADDYFILE, DATA, OTHER_SITE, UNITS, Machine, texts, write

pytestmark = pytest.mark.core
REFUSED, NOT_FOUND, CHECK_FAILED = 1, 5, 6
SITE_FILE = CADDYFILE.with_name("bcai-gov.caddy")
WITH_CADDY = ("--proxy", "caddy")
BACKUP = "start bcai-gov-backup.service"


def failure(machine: Machine, step: str, *failing: str) -> str:
    """The cause for which a run stops at this step, without a link."""
    report = machine.setup(*WITH_CADDY, code=CHECK_FAILED, failing=failing)
    assert (report["steps"][-1]["name"], report["link"]) == (step, None)
    return texts(report["steps"], step, ok=False)


def test_packaged_refusals_write_nothing(context: Context) -> None:
    """Backups of an earlier site, and a Caddy that cannot serve the name, prevent a founding."""
    machine = Machine(context)

    def refusal(code: int, *failing: str) -> str:
        error = machine.setup("--votes", "days", code=code, failing=failing)["error"]
        assert "nothing was changed" in error["hint"]
        assert not list(DATA.iterdir())
        assert all(call.startswith("adapt") for call in machine.calls)
        return str(error["message"])

    write(BACKUPS / "old.backup", "")
    assert "bring it back with --restore" in refusal(REFUSED)
    shutil.rmtree(BACKUPS)
    assert "caddy adapt failed: injected failure" in refusal(CHECK_FAILED, "adapt")
    write(CADDYFILE, f"{DOMAIN} {{\n}}\n")
    assert f"already has a site for {DOMAIN}" in refusal(REFUSED)
    (machine.programs / "caddy").unlink()
    assert "apt install caddy" in refusal(NOT_FOUND)


def test_packaged_node_does_not_start(context: Context) -> None:
    """Nothing is scheduled or published for a node that does not run."""
    machine = Machine(context)
    machine.found()
    assert "injected failure; see journalctl -u bcai-govd" in failure(
        machine, "node", "start bcai-govd.service")
    report = machine.setup("--timeout", 1, code=CHECK_FAILED)
    assert "the node does not respond" in texts(report["steps"], "node", ok=False)
    assert machine.calls[-2:] == ["enable bcai-govd.service", "start bcai-govd.service"]
    assert not BACKUPS.exists()
    assert not SITE_FILE.exists()
    assert "Discard a site" in machine.setup("--votes", "meetings", code=REFUSED)["error"]["hint"]


@pytest.mark.slow
def test_packaged_setup_resumes_after_each_failure(context: Context) -> None:
    """A failed step leaves Caddy's other sites intact, and the next run continues."""
    machine = Machine(context)
    machine.found()
    with machine.running():
        BACKUPS.symlink_to("missing")
        assert "does not belong to the user bcai-gov" in failure(machine, "backup")
        BACKUPS.unlink()
        assert "recorded no backup" in failure(machine, "backup", "backup")
        assert BACKUPS.stat().st_mode & 0o077 == 0
        assert "systemctl is-active failed" in failure(machine, "backup",
                                                       "is-active bcai-gov-backup.timer")

        assert "caddy validate failed" in failure(machine, "proxy", "validate")
        assert list(CADDYFILE.parent.iterdir()) == [CADDYFILE]
        assert CADDYFILE.read_text("utf-8") == OTHER_SITE
        drop_ins = UNITS / "caddy.service.d"
        drop_ins.touch()
        assert str(drop_ins) in failure(machine, "proxy")
        drop_ins.unlink()
        assert "see journalctl -u caddy" in failure(machine, "proxy",
                                                    "reload-or-restart caddy.service")

        # The service also fails if only the offsite copy has failed.
        report = machine.setup(*WITH_CADDY, failing=(BACKUP,))
    assert "the service failed after the backup" in texts(report["steps"], "backup")
    assert "Caddy has validated and loaded" in texts(report["steps"], "proxy")
    assert report["link"].startswith(f"https://{DOMAIN}/#/join/")
    assert report["commands"] == []
    assert CADDYFILE.read_text("utf-8") == f"{OTHER_SITE}\nimport {SITE_FILE}\n"
    assert "Restart=on-failure" in (drop_ins / "bcai-gov.conf").read_text("utf-8")


@pytest.mark.slow
def test_doctor_reports_failed_units(context: Context) -> None:
    """Each finding names the unit and the command that repairs it."""
    machine = Machine(context)
    machine.found()
    with machine.running():
        # A restored site copies its first backup as soon as its standby has ended.
        write(DATA / "standby.json", json.dumps({"host": "", "drill": False}))
        steps = machine.setup(*WITH_CADDY, "--activate", failing=(BACKUP,))["steps"]
        assert "systemctl start failed" in texts(steps, "backup")
        assert machine.calls.count(BACKUP) > 1

        rows = machine.run("doctor", code=None)
        assert "Caddy is running, and starts at boot" in texts(rows, "proxy")
        rows = machine.run("doctor", code=CHECK_FAILED, failing=(
            "is-enabled bcai-govd.service", "is-active caddy.service",
            "is-active bcai-gov-backup-changes.timer", "bcai-gov-backup-changes.service"))
    assert "run: systemctl enable bcai-govd.service" in texts(rows, "service", ok=False)
    assert "run: systemctl start caddy.service" in texts(rows, "proxy", ok=False)
    backup = texts(rows, "backup", ok=False)
    assert "run: systemctl start bcai-gov-backup-changes.timer" in backup
    assert "bcai-gov-backup-changes.service has failed; see journalctl" in backup


@pytest.mark.slow
def test_packaged_site_without_a_proxy(context: Context) -> None:
    """The node gets the right to use port 443, and needs a renewal and a disabled Caddy."""
    machine = Machine(context)
    machine.found()
    config = DATA / "config.yaml"
    write(config, config.read_text("utf-8").replace(
        '"127.0.0.1:8080"', f'"127.0.0.1:443"\n  cert: {machine.cert}\n  key: {machine.key}'))
    assert "omit --proxy" in machine.setup(*WITH_CADDY, code=REFUSED)["error"]["message"]
    with machine.running():
        steps = machine.setup(code=CHECK_FAILED, failing=("daemon-reload",))["steps"]
        assert "systemctl daemon-reload failed" in texts(steps, "node", ok=False)
        assert "AmbientCapabilities=CAP_NET_BIND_SERVICE" in (
            UNITS / "bcai-govd.service.d/bcai-gov.conf").read_text("utf-8")
        assert "certbot is not set up" in texts(machine.setup()["steps"], "renewal")
        assert not any("caddy" in call for call in machine.calls)

        write(pathlib.Path(f"/etc/letsencrypt/renewal/{DOMAIN}.conf"), "\nrenew_hook = true\n")
        write(SITE_FILE, "")
        rows = machine.run("doctor", code=CHECK_FAILED)
    assert f"certbot has settings for {DOMAIN}" in texts(rows, "renewal")
    assert "systemctl disable --now caddy" in texts(rows, "proxy", ok=False)


def test_package_without_systemd(context: Context) -> None:
    """The commands are left to root, and Caddy's file is outside the service's directory."""
    machine = Machine(context)
    shutil.rmtree("/run/systemd")
    shutil.rmtree(CADDYFILE.parent)
    node, backup, caddy = (row["command"] for row in machine.setup("--votes", "days")["commands"])
    assert all(command.startswith("/sbin/runuser -u bcai-gov -- ") for command in (node, backup))
    assert caddy.endswith(f"--config {SITE_FILE}")
    assert f"\n{DOMAIN} {{" in SITE_FILE.read_text("utf-8")
    assert machine.calls == []


def test_doctor_reports_stopped_mail_units(context: Context) -> None:
    """A site with mail needs the sender, and the timer that mails alerts."""
    machine = Machine(context)
    machine.found()
    write(DATA / "mail/config.yaml", f"server: smtp://localhost:1\nfrom: vote@{DOMAIN}\n"
                                     f"url: https://{DOMAIN}\nadmin: admin@{DOMAIN}\n")
    rows = machine.run("doctor", code=CHECK_FAILED, failing=("is-active bcai-gov-mail.service",))
    assert "run: systemctl start bcai-gov-mail.service" in texts(rows, "mail", ok=False)
    assert f"the recipient is admin@{DOMAIN}" in texts(rows, "alerts")
