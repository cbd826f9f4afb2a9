"""`bcai-gov setup` on a server with the package and Caddy. Pebble is the certificate
authority, and tests/package/systemctl stands in for systemd."""

import contextlib
import json
import os
import pathlib
import re
import ssl
import subprocess
import types
import urllib.request

import pytest

from lib.app import App
from lib.basics import wait_until
from lib.browser import DESKTOP, find_program
from lib.mail import MailServer, setup_words
from lib.network import CommandLine
from lib.one_server import (DATA, DOMAIN, enter_machine, make_certificate, shell, stop_services,
                            wait_for_port)
from lib.pages import invite

pytestmark = [pytest.mark.root, pytest.mark.timeout(1500)]
URL = f"https://{DOMAIN}"
NAME = 'Riverside "Club": {$HOME} #1 %n'
CADDYFILE = pathlib.Path("/etc/caddy/Caddyfile")
SITE_FILE = pathlib.Path("/etc/caddy/bcai-gov.caddy")
BACKUPS = pathlib.Path("/var/backups/bcai-gov")
SYSTEM_CAS = pathlib.Path("/etc/ssl/certs/ca-certificates.crt")
PROGRAM = CommandLine("/usr/bin")


@contextlib.contextmanager
def certificate_authority(context):
    """Run Pebble, and yield its root certificate and the Caddyfile of a server that uses it
    and already has a site."""
    cert, key = make_certificate(context, "localhost")
    os.chmod(cert, 0o644)
    config = pathlib.Path(context.folder, "pebble.json")
    config.write_text(json.dumps({"pebble": {
        "listenAddress": "127.0.0.1:14000", "managementListenAddress": "127.0.0.1:15000",
        "certificate": cert, "privateKey": key, "httpPort": 80, "tlsPort": 443}}))
    with subprocess.Popen([find_program("pebble"), "-config", config], env={
            "PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0"}) as pebble:
        try:
            wait_for_port(15000)
            with urllib.request.build_opener(
                    urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(
                        context=ssl.create_default_context(cafile=cert))
                    ).open("https://localhost:15000/roots/0") as answer:
                root = answer.read()
            yield root, ("{\n\tacme_ca https://localhost:14000/dir\n"
                         f"\tacme_ca_root {cert}\n}}\n"
                         ':80 {\n\trespond "other site"\n\tlog\n}\n')
        finally:
            pebble.kill()


def run_setup(*words, expect=0):
    return PROGRAM.cli("setup", DOMAIN, "--name", NAME, "--votes", "meetings", *words,
                       expect=expect, timeout=600).data


def failure(report):
    return next(f"{row['name']}: {row['text']}" for row in report["steps"] if not row["ok"])


def doctor():
    done = subprocess.run(["runuser", "-u", "bcai-gov", "--", "bcai-gov", "-o", "json", "doctor"],
                          capture_output=True, text=True, check=False, timeout=120)
    return {row["name"]: row for row in json.loads(done.stdout)}


def curl(*words):
    return shell("curl", "-si", "--noproxy", "*", *words)


def other_sites_are_safe(caddyfile):
    for text, code, cause in ((caddyfile + f"{DOMAIN} {{\n}}\n", 1, "already has a site"),
                              (caddyfile + "}", 6, "caddy adapt failed")):
        CADDYFILE.write_text(text)
        assert cause in run_setup(expect=code)["error"]["message"]
        assert os.listdir(DATA) == ["config.yaml"]
    # A site without braces cannot be followed by another.
    CADDYFILE.write_text(":80\nrespond other\n")
    assert failure(run_setup(expect=6)).startswith("proxy: caddy validate failed")
    assert CADDYFILE.read_text() == ":80\nrespond other\n"
    assert os.listdir("/etc/caddy") == ["Caddyfile"]
    CADDYFILE.write_text(caddyfile)


def root_gives_nothing_away():
    """Without systemd, root's Caddy gets a file of root. A directory of root stays root's."""
    os.rmdir("/run/systemd/system")
    backup, caddy = (row["command"].split() for row in run_setup(expect=6)["commands"])
    os.mkdir("/run/systemd/system")
    assert backup[0] == "/sbin/runuser" and caddy[-1] == str(SITE_FILE)
    assert SITE_FILE.stat().st_uid == 0
    SITE_FILE.unlink()
    BACKUPS.rename(BACKUPS.with_name("kept"))
    BACKUPS.symlink_to("/etc/caddy")
    assert "does not belong to the user" in failure(run_setup(expect=6))
    assert BACKUPS.stat().st_uid == 0
    BACKUPS.unlink()
    BACKUPS.mkdir()


def accept(app, link, name, greeting):
    app.open(link)
    app.says(greeting, NAME)
    app.enter("Your name", name)
    app.press("Accept")
    app.says("You are a member now")


def hold_the_first_vote(context, link):
    site = types.SimpleNamespace(up={"nodes": [{"http": URL}]})
    with App(context, site, DESKTOP) as desk, App(context, site) as phone:
        accept(desk, link, "Ana", "the first member and registrar")
        phone.open(link)
        phone.says("This invitation does not work")
        invitation = invite(desk, "Ben")["Ben"]
        desk.go("/propose")
        desk.enter("Title", "Approve the accounts")
        desk.press("Preview")
        desk.press("Submit for a vote")
        desk.vote("For")
        desk.says("Your vote was counted", "For 1 vote")
        phone.open("about:blank")
        accept(phone, invitation, "Ben", "Ana invites you")
        phone.go("/proposal/1")
        phone.vote("Against")
        phone.says("Your vote was counted")
        desk.says("Against 1 vote")


def events_are_not_buffered(context):
    """The first bytes of a stream arrive while the stream is still open."""
    secret = PROGRAM.cli("--data-dir", context.folder, "--keys", f"{DATA}/keys", "--node", URL,
                         "pass", "--read-as", "node", expect=0).data["pass"]
    with subprocess.Popen(["curl", "-sN", "--noproxy", "*", "--max-time", "120", "-H",
                           f"Bcai-Pass: {secret}", f"{URL}/api/events?types=block"],
                          stdout=subprocess.PIPE, text=True) as stream:
        assert any(line.startswith("data:") for line in stream.stdout)
        assert stream.poll() is None
        stream.kill()
    return secret


def failed_rows():
    """The failures of `doctor` as root, without options."""
    return {row["name"]: row["text"] for row in PROGRAM.cli("doctor").data if not row["ok"]}


def add_mail_and_copies(folder, server):
    """Returns the directory of the copies."""
    remote = pathlib.Path("/var/backups/remote")
    shell("install", "-d", "-o", "bcai-gov", remote, DATA / "site-files")
    (DATA / "site-files/target").write_text(f"{remote}/FILE.backup")
    (DATA / "site-files/target").chmod(0o644)
    with (DATA / "config.yaml").open("a") as file:
        file.write('backup_copy: cp "$1" "$(cat site-files/target)"\n')
    PROGRAM.cli("backup", "rotate", str(BACKUPS), expect=0)
    assert (remote / "FILE.backup").owner() == "bcai-gov", "root never runs the command"
    PROGRAM.cli(*setup_words(server, folder), expect=0)
    server.take()
    assert failed_rows() == {}
    PROGRAM.cli("key", "new", "own", expect=0)
    assert (folder / ".bcai-gov/keys/own.key").exists()

    (DATA / "mail/list.csv").touch(0o600)
    assert "cannot read mail/list.csv" in failed_rows()["mail"]
    assert "Permission denied" in PROGRAM.cli("mail", "status", expect=6).data["problems"][0]
    (DATA / "mail/list.csv").unlink()
    (DATA / "backup-state.json").unlink()
    shell("systemctl", "start", "bcai-gov-backup-changes")
    return remote


def restore_on_a_new_server(context, remote):
    """The command of the manual brings the vote and all services back."""
    stop_services("bcai-govd", "bcai-gov-doctor.timer", "bcai-gov-backup.timer")
    os.chdir(remote)
    shell("cp", DATA / "backup.pass", ".")
    shell("find", f"{DATA}/", "-mindepth", 1, "!", "-type", "l", "-delete")
    (DATA / "config.yaml").write_bytes((context.source / "contrib/config.yaml").read_bytes())
    assert "--restore FILE" in run_setup(expect=1)["error"]["message"]
    shell("sh", "-c", f"rm -r /run/*.enabled /var/lib/caddy/.local {BACKUPS} {SITE_FILE}")
    CADDYFILE.write_text(CADDYFILE.read_text().replace(f"import {SITE_FILE}", ""))
    page = (context.source / "doc/operations/backup.md").read_text("utf-8")
    command = re.search("^bcai-gov setup .*--restore.*", page, re.M)[0]
    shell(*command.replace("vote.example.org", DOMAIN).split(), "--yes",
          "--passphrase-file", "backup.pass")
    assert "2 of 2 members" in shell("bcai-gov", "tally", 1)
    assert failed_rows() == {}
    assert "succeeded" in doctor()["copy"]["text"]


def test_one_server_https(context):
    """After failures at Caddy and at the certificate, the same command reaches a verified
    site, on which the first member and a member who was just invited vote in browsers."""
    enter_machine(context)
    folder = pathlib.Path(context.folder)
    os.environ["HOME"] = context.folder
    try:
        with certificate_authority(context) as (root, caddyfile), MailServer(folder) as server:
            other_sites_are_safe(caddyfile)
            root_gives_nothing_away()
            shell("systemctl", "start", "caddy")
            wait_for_port(80)
            report = run_setup("--timeout", "5", expect=6)
            assert failure(report).startswith("url: ")
            assert report["link"] is None

            SYSTEM_CAS.write_bytes(root)
            report = run_setup()
            assert "trusted certificate, and refuses strangers" in doctor()["url"]["text"]
            assert CADDYFILE.read_text() == f"{caddyfile}\nimport {SITE_FILE}\n"
            assert curl("http://localhost/").endswith("other site")
            assert f"Location: {URL}/" in curl(f"http://{DOMAIN}/")
            assert {path.lstat().st_uid for path in DATA.rglob("*") if not path.is_symlink()} \
                == {DATA.stat().st_uid}
            assert all(os.path.exists(f"/run/{unit}.enabled")
                       for unit in ("bcai-govd", "caddy", "bcai-gov-backup.timer"))

            hold_the_first_vote(context, report["link"])
            assert run_setup()["link"] is None
            PROGRAM.cli("backup", "verify", str(max(BACKUPS.iterdir())), "--with-keys",
                        "--passphrase-file", str(DATA / "backup.pass"), expect=0)

            assert "strict-transport-security" in curl(URL).lower()
            assert os.path.exists("/etc/systemd/system/caddy.service.d/bcai-gov.conf")
            remote = add_mail_and_copies(folder, server)

            secret = events_are_not_buffered(context)
            stop_services("bcai-govd")
            assert " 502" in curl("-H", f"Bcai-Pass: {secret}",
                                  f"{URL}/api/feed.atom?pass={secret}")
            stop_services("caddy")
            log = pathlib.Path("/run/caddy.log").read_text("utf-8")
            assert "certificate obtained successfully" in log
            assert secret not in log and not re.search("(?i)bcai-pass", log)

            shell("systemctl", "start", "bcai-govd")
            assert not wait_until("doctor checks the site", 120,
                                  lambda: doctor().get("url"))["ok"]
            stop_services("bcai-gov-mail", "bcai-gov-backup-changes.timer")
            for _ in range(2):
                shell("systemctl", "start", "bcai-gov-doctor")
            assert {"url", "proxy", "mail", "backup"} <= set(
                re.findall(r"^(\w+): ", server.take()[-1].text, re.M))
            restore_on_a_new_server(context, remote)
    finally:
        stop_services("bcai-govd", "caddy", "bcai-gov-mail")
