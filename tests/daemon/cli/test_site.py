"""A site after `setup`: its mail account, backups, restore, checks and alerts."""

import base64
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import time

import pytest

from lib.basics import wait_until
from lib.browser import find_program
from lib.clock import Clock
from lib.mail import PASSWORD, MailServer, setup_words
from lib.network import refuses
from lib.one_server import DOMAIN, mount, shell
from lib.site_directory import Site, found

REFUSED, USAGE, NOT_FOUND, CHECK_FAILED = 1, 3, 5, 6
DAY_S = 86400
NO_KEYS = ("--without-keys",)


def test_mail_setup(context):
    """One command sets up mail with the site's name, and stores only settings that work."""
    site = found(context)
    with MailServer(site.home) as server:
        words = setup_words(server, site.home)
        refuses(site, [(words[:2], USAGE, "server=URL"), (words[:-2], USAGE, "--password-file"),
                       ((*words, "admin"), USAGE, "KEY=VALUE"),
                       ((*words, "admin=x"), CHECK_FAILED, "admin must be"),
                       ((*words, "sever=x"), CHECK_FAILED, "sever")])
        server.mechanisms = "GSSAPI"
        refuses(site, [(words, CHECK_FAILED, "no login with a password")])
        server.mechanisms = "GSSAPI LOGIN"
        for reason, shown in (("basic login is off", " basic login is off"), (PASSWORD[2:], ""),
                              (base64.b64encode(PASSWORD.encode()).decode(), "")):
            server.login_refusal = f"535 5.7.139 {reason}"
            assert site(*words, expect=CHECK_FAILED).data["error"]["message"] == \
                f"535 login failed: 5.7.139{shown}"
        assert not (site.folder / "mail").exists()

        server.login_refusal = None
        site(*words)
        message, = server.take()
        assert (server.greeting, message.address) == (DOMAIN, "admin@example.org")
        assert message["From"].addresses[0].display_name == "Club: North"
        assert f"https://{DOMAIN}\n" in message.text

        site("mail", "setup", "url=http://127.0.0.2:8080", expect=CHECK_FAILED)
        assert server.greeting == "[127.0.0.2]"
        assert "messages link to http://127.0.0.2" in site.failures("mail")
        site("mail", "setup", "url=", "admin=new@example.org")
        assert server.take()[-1].address == "new@example.org"
        assert site.failures("mail") == "" and server.messages == []
        site(*words, f"server=smtp://localhost:{server.port}/own.test")
        assert server.greeting == "own.test"
        server.login_refusal = "535 5.7.8 expired"
        assert "5.7.8 expired" in site.failures("mail")


def test_start_hint_names_the_service(context):
    """Only the packaged directory is started with systemctl. The mounts are private."""
    site = found(context)
    backup = site.home / "site.backup"
    with site.running():
        site("backup", "create", backup)
    for path in ("/run", "/etc/systemd", "/var/lib"):
        mount("none", path, "tmpfs")
    os.makedirs("/run/systemd/system")
    os.mkdir("/etc/systemd/system")
    for unit in ("bcai-govd.service", "bcai-gov-backup.timer"):
        pathlib.Path("/etc/systemd/system", unit).touch()
    for folder, hint in (("/var/lib/bcai-gov", "systemctl start bcai-govd"),
                         ("/var/lib/other", "bcai-govd --data-dir /var/lib/other")):
        assert shell(f"{context.build}/bcai-gov", "--data-dir", folder, "restore", backup,
                     "--passphrase-file", site.folder / "backup.pass").endswith(f"start the node with: {hint}\n")

    # Beside a site, root must name the directory.
    pathlib.Path("/var/lib/bcai-gov/public-url.json").write_text("{}")
    done = subprocess.run(
        ["unshare", "--map-root-user", f"{context.build}/bcai-gov", "restore", backup, "--without-keys",
         "--passphrase-file", site.folder / "backup.pass"], env={"HOME": str(site.home), "PATH": os.environ["PATH"]},
        stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    assert done.returncode == 3 and "--data-dir /var/lib/bcai-gov" in done.stderr, done
    assert not (site.home / ".bcai-gov").exists()


def test_mail_follows_a_new_host_name(context):
    clock = Clock(context).for_all_processes()
    site = found(context)
    config, proxy = site.folder / "config.yaml", site.folder / "Caddyfile"
    with MailServer(site.home) as server:
        site(*setup_words(server, site.home))
        with site.running():
            (site.folder / "mail/list.csv").write_text(
                f"email,account\nana@example.org,{site('members', 'list').data[0]['account']}\n")
            assert site("mail", "--once").data["sent"] == 0
        config.write_text(config.read_text().replace(DOMAIN, "new.test"))
        assert "http.hosts lacks that name" in site.failures("name")
        proxy.write_text(proxy.read_text() + proxy.read_text().replace(DOMAIN, "new.test"))
        assert "recovery code" in str(site("setup", "new.test").data["steps"])
        site("mail", "test", "ana@example.org")
        assert "https://new.test\n" in server.take()[-1].text and site.failures("name") == ""
        with site.running():
            clock.set(3601)
            for _ in range(2):
                site("mail", "--once")
        notice, = server.take()
        assert re.findall(r"https\S+", notice.text)[:2] == [f"https://{DOMAIN}/#/me/code",
                                                           "https://new.test/#/me"]


def test_daily_limit_pauses_mail(context):
    """A sender's limit gives up no message, and one refused message blocks no other."""
    clock = Clock(context).for_all_processes()
    site = found(context, "localhost")
    addresses = [f"{name}@example.org" for name in ("ben", "cho", "dev")]
    people = site.home / "people.csv"
    people.write_text("name,email,language\n" + "".join(f"{to[:3]},{to},de\n" for to in addresses))
    with MailServer(site.home) as server, site.running():
        site(*setup_words(server, site.home))
        server.take()
        assert "unused" not in site.act("members", "invite", "--from", people, "--file",
                                        site.folder / "mail/links.csv",
                                        "--url", "http://localhost:8080", "--all-new").err
        server.refusals = dict.fromkeys(addresses, "550 5.4.6 Unusual sending activity")
        assert site("mail", "--once", expect=CHECK_FAILED).data["waiting"] == 3
        assert "Unusual sending activity" in site.failures("mail")
        server.refusals = {addresses[0]: "550 refused"}
        clock.set(61)
        assert site("mail", "--once", expect=CHECK_FAILED).data["sent"] == 2
        server.refusals = {}
        clock.set(200)
        site("mail", "--once")
        assert sorted(message.address for message in server.messages) == addresses

        (site.folder / "mail/reminders/0.off").touch()
        (site.folder / "mail/reminders/secret").unlink()
        refuses(site, [(("mail", "--once"), NOT_FOUND, "secret is missing")])


def test_backups_follow_changes(context):
    """Ballots and results cause a backup, and empty blocks do not."""
    clock = Clock(context).for_all_processes()
    site = found(context, params=["consensus.heartbeat_ms=500", "standard.voting_ms=120000"])

    def is_idle():
        return "nothing has changed" in site.tick().data.get("skipped", "")

    with site.running() as node:
        first = pathlib.Path(site("backup", "rotate", site.backups, "--keep", 20).data["file"])
        for day in range(1, 26):
            (site.backups / f"{first.name[:8]}-2020-01-{day:02}-000000000.backup").touch()
        site.act("proposal", "submit", "--title", "Roof")
        site("wait", "proposal", 1, "voting")
        wait_until("the backup is current", 60, is_idle)
        site("wait", "height", int(node.rpc("node.status")["height"]) + 2)
        assert is_idle()

        height = int(site.act("vote", 1, "for").data["height"])
        assert "pause" in site.tick(took_ms=60000).data["skipped"]
        assert int(site.tick().data["height"]) >= height
        # Short steps, so that none counts as a halt.
        for seconds in range(10, 130, 10):
            clock.set(seconds)
            site("wait", "height", int(node.rpc("node.status")["height"]) + 1)
        site("wait", "proposal", 1, "passed")
        os.unlink(site.tick().data["file"])
        assert "is missing" in site.failures("backup")
        site.tick("--with-keys", "--passphrase-file", site.home / "absent", expect=NOT_FOUND)
        assert "the last attempt failed" in site.failures("backup")
        assert "file" in site.tick().data
        assert site.failures("backup") == "" and len(os.listdir(site.backups)) == 20
    assert site.tick().data == {"skipped": "the node is not running"}
    clock.set(2 * DAY_S)
    assert " old" in site.failures("backup")


def test_backup_copy(context):
    """The manual's command copies each backup. A failure is reported, and retried."""
    find_program("rclone")
    site = found(context)
    page = (context.source / "doc/operations/site.md").read_text("utf-8")
    plain = (site.folder / "config.yaml").read_text()
    site.configure(re.search(r"```yaml\n(backup_copy.*?)```", page, re.S)[1])
    with site.running():
        done = site("backup", "rotate", site.backups, expect=REFUSED)
    assert "backup_copy failed: exit code 1" in done.err
    assert "offsite" in site.failures("copy")
    (site.folder / "site-files").mkdir()
    (site.folder / "site-files/rclone.conf").write_text(
        f"[offsite]\ntype = alias\nremote = {site.home}/remote\n")
    with site.running() as node:
        assert "backup_list" not in node.text()
    site.tick()
    copy, = (site.home / "remote/club").iterdir()
    assert copy.read_bytes() == pathlib.Path(done.data["file"]).read_bytes()
    assert site.failures("copy") == ""
    copy.rename(site.home / "away")
    assert "missing at the destination" in site.failures("copy")
    copy.write_text("cut")
    assert "another size" in site.failures("copy")
    (site.home / "away").rename(copy)

    kept = {path: path.read_bytes() for path in (copy, pathlib.Path(done.data["file"]))}
    for restores in (1, 2):
        shutil.rmtree(site.folder / "db")
        site("restore", copy, "--replace")
        site("backup", "rotate", site.backups)
        assert len(os.listdir(copy.parent)) == 1 + restores
        assert all(path.read_bytes() == data for path, data in kept.items())
    site("backup", "rotate", site.backups, "--keep", 1)
    assert len(os.listdir(site.backups)) == 1 and len(os.listdir(copy.parent)) == 3

    (site.folder / "config.yaml").write_text(plain + "backup_copy: sleep 100\n")
    site.tick()
    context.codes = (*context.codes, -signal.SIGKILL)
    assert "killed after" in site("backup", "rotate", site.backups, "--timeout", 1,
                                  expect=REFUSED).err


def test_backup_warns_when_it_drops_the_keys(context):
    """A backup without keys is reported if it succeeds a backup with keys."""
    site = found(context)
    keys = "--with-keys", "--passphrase-file", site.folder / "backup.pass"
    with site.running():
        warned = ["included the keys" in site("backup", "rotate", site.backups, *options).err
                  for options in (NO_KEYS, keys, (), NO_KEYS, NO_KEYS)]
    assert warned == [False, False, False, True, False]


def test_last_backup_with_keys_is_kept(context):
    """Backups without keys displace neither the last backup with keys nor its copy."""
    site = found(context)
    remote = site.home / "remote"
    remote.mkdir()
    site.configure('backup_copy: cp "$1" "../remote/$2"; [ -z "$3" ] || rm "../remote/$3"')
    keys = "--with-keys", "--passphrase-file", site.folder / "backup.pass"

    def rotate(*options):
        return pathlib.Path(site("backup", "rotate", site.backups, "--keep", 1, *options).data["file"]).name

    with site.running():
        rotate(*keys)
        full = rotate(*keys)
        for _ in range(2):
            plain = rotate(*NO_KEYS)
            assert set(os.listdir(site.backups)) == set(os.listdir(remote)) == {full, plain}
        full = rotate(*keys)
        assert os.listdir(site.backups) == [full]
        assert set(os.listdir(remote)) == {full, plain}

        # The record of 0.5.0 does not say which copy has the keys.
        copies = json.loads((site.folder / "backup-state.json").read_text())["copies"]
        del copies["with_keys"]
        site.record(copies=copies)
        plain = rotate(*NO_KEYS)
        assert set(os.listdir(site.backups)) == set(os.listdir(remote)) == {full, plain}


def test_unreadable_backup_is_not_displaced_by_one_without_keys(context):
    """An unreadable backup may have keys, so it is neither deleted nor taken for the last one with keys."""
    site = found(context)
    keys = "--with-keys", "--passphrase-file", site.folder / "backup.pass"
    with site.running():
        full = site("backup", "rotate", site.backups, *keys).data["file"]
        unreadable = site("backup", "rotate", site.backups, *NO_KEYS).data["file"]
        os.chmod(unreadable, 0)
        if os.access(unreadable, os.R_OK):
            pytest.skip("this account can read every file")
        plain = site("backup", "rotate", site.backups, *NO_KEYS).data["file"]
    assert {str(path) for path in site.backups.iterdir()} == {full, unreadable, plain}


def test_restore_with_a_later_backup_without_keys(context):
    """The refusal of such a backup names the command that keeps its ledger."""
    site, new = found(context), Site(context, "new")
    secret = "--passphrase-file", site.folder / "backup.pass"
    with site.running():
        full = site("backup", "rotate", site.backups, "--with-keys", *secret).data["file"]
        site.act("proposal", "submit", "--title", "Roof")
        site("wait", "proposal", 1, "voting")
        plain = site("backup", "rotate", site.backups, *NO_KEYS).data
    refuses(new, [(("setup", DOMAIN, "--restore", plain["file"]), USAGE, "this file as --ledger")])
    steps = new("setup", DOMAIN, "--restore", full, "--ledger", plain["file"], *secret, "--yes").data["steps"]
    assert f"block {plain['height']} from the site's backup" in steps[0]["text"]
    assert steps[1]["text"] == "#1 gets a full period again: Roof"


def test_spared_backup_does_not_extend_the_retention(context):
    """The frequent job derives its retention from the files, without the file that only its keys keep."""
    site = found(context)
    keys = "--with-keys", "--passphrase-file", site.folder / "backup.pass"
    with site.running():
        full = pathlib.Path(site("backup", "rotate", site.home / "daily", *keys).data["file"])
        site.backups.mkdir()
        oldest = full.rename(site.backups / f"{full.name[:8]}-2019-01-01-000000000.backup")
        for day in range(1, 21):
            (site.backups / f"{full.name[:8]}-2020-01-{day:02}-000000000.backup").touch()
        counts = []
        for day in range(1, 4):
            pathlib.Path(site.tick(*NO_KEYS).data["file"]).rename(
                site.backups / f"{full.name[:8]}-2021-01-{day:02}-000000000.backup")
            counts.append(len(os.listdir(site.backups)))
    assert counts == [22, 22, 22] and oldest.exists()


def test_frequent_backups_are_bounded_without_the_daily_job(context):
    site = found(context)
    with site.running():
        name = pathlib.Path(site("backup", "rotate", site.home / "daily", "--keep", 1).data["file"]).name
        site.backups.mkdir()
        for day in range(1, 21):
            (site.backups / f"{name[:8]}-2020-01-{day:02}-000000000.backup").touch()
        assert "file" in site.tick().data
    assert len(os.listdir(site.backups)) == 20


def test_old_copy_beside_later_backups(context):
    """A copy with its own sign log records the gap, and replaces no later backup or its copy."""
    site, old = found(context), Site(context, "old")
    (site.home / "remote").mkdir()
    site.configure('backup_copy: cp "$1" "../remote/$2"')
    with site.running():
        site.act("proposal", "submit", "--title", "Roof")
        site("wait", "proposal", 1, "voting")
        site("backup", "rotate", site.backups)
    shutil.copytree(site.folder, old.folder)
    with site.running() as node:
        for choice in ("for", "abstain", "against"):
            site.act("vote", 1, choice)
        assert "restored_ms" not in node.rpc("node.status")
    site("backup", "rotate", site.backups)
    kept = {path: path.read_bytes() for path in site.home.glob("*/*.backup")}
    old("backup", "rotate", site.backups)
    with old.started() as node:
        wait_until("the node responds", 120, lambda: node.rpc("node.status"))
        assert old("validator", "resume", "--yes").data["evidence"] == "later-backup"
        wait_until("the gap is recorded", 120, lambda: old("tally", 1).data.get("restored_ms"))
        restored = old("tally", 1).data["restored_ms"]
        assert "lacks blocks of its backup" in node.text()
        old("backup", "rotate", site.backups)
    with old.running():
        old.act("vote", 1, "for")
        assert old("tally", 1).data["restored_ms"] == restored
    assert len(kept) >= 2 and all(path.read_bytes() == data for path, data in kept.items())


def test_machine_snapshot_removes_no_later_copy(context):
    """The manual's command keeps one copy a day, and each copy that a snapshot does not know."""
    find_program("rclone")
    site = found(context)
    page = (context.source / "doc/operations/site.md").read_text("utf-8")
    site.configure(re.search(r"```yaml\n(backup_copy.*?)```", page, re.S)[1])
    (site.folder / "site-files").mkdir()
    (site.folder / "site-files/rclone.conf").write_text(
        f"[offsite]\ntype = alias\nremote = {site.home}/remote\n")

    def rotate():
        return pathlib.Path(site("backup", "rotate", site.backups).data["file"]).name

    with site.running():
        first = rotate()
    for folder in (site.folder, site.backups):
        shutil.copytree(folder, f"{folder}.snapshot")
    with site.running():
        site.act("proposal", "submit", "--title", "Roof")
        lost = rotate()
    for folder in (site.folder, site.backups):
        shutil.rmtree(folder)
        os.rename(f"{folder}.snapshot", folder)
    assert lost in site.failures("copy")
    assert lost in site("backup", "rotate", site.backups, expect=1).err
    assert max(os.listdir(site.home / "remote/club")) == lost
    record = site.folder / "backup-check.json"
    assert lost in json.loads(record.read_text())["later"]
    record.unlink()

    # A later copy of a second server does not stop the copies of a node that signs.
    higher = lost.rsplit("-", 2)[0] + "-9999-00000000.backup"
    (site.home / "remote/club" / lost).rename(site.home / higher)
    with site.running():
        (site.home / higher).rename(site.home / "remote/club" / higher)
        rotate()
        last, copies = rotate(), set(os.listdir(site.home / "remote/club"))
    passed_midnight = time.strftime("%F", time.gmtime()) not in first
    assert copies >= {higher, last} and len(copies) <= 2 + passed_midnight
    assert higher in site.failures("copy")
    (site.home / "remote/club" / higher).rename(site.home / higher)
    assert site.failures("copy") == ""

    # The record of an earlier release names the copy itself.
    (site.home / higher).rename(site.home / "remote/club" / higher)
    site.record(copies={"known": last, "later": higher})
    assert higher in site.failures("copy")


def test_dead_mail_account_fails_the_checks(context):
    """The timer finds a dead account. A login alone does not end the failure."""
    site = found(context, "localhost")
    with MailServer(site.home) as server:
        site(*setup_words(server, site.home))
        server.login_refusal = "535 5.7.8 expired"
        assert "expired" in site("doctor", "--notify", expect=REFUSED).err
        server.login_refusal, server.refusals = None, {"admin@example.org": "550 5.7.1 suspended"}
        site("doctor", "--notify", expect=REFUSED)
        assert "suspended" in site.failures("mail")
        server.refusals = {}
        site("doctor", "--notify", expect=CHECK_FAILED)
        assert site.failures("mail") == ""


def test_setup_replaces_no_secret(context):
    site = found(context)
    (site.folder / "backup.pass").unlink()
    refuses(site, [(("setup", DOMAIN), CHECK_FAILED, "backup.pass is missing")])
    assert "need their passphrase" in site.failures("backup")
    # As after `restore`.
    (site.folder / "public-url.json").unlink()
    (site.folder / "db").mkdir()
    refuses(site, [(("setup", DOMAIN), CHECK_FAILED, "backup.pass is missing")])
    (site.folder / "db").rmdir()
    for name in ("genesis.json", "keys/node.key"):
        (site.folder / name).unlink()
    refuses(site, [(("setup", DOMAIN), REFUSED, "node.key is missing")])


def test_restore_with_an_observer(context):
    """The site returns with its files, and with a ballot that only the observer had."""
    site, observer, new = found(context), Site(context, "observer"), Site(context, "new")
    logo, command = site.home / "logo.svg", site.home / "alert"
    logo.write_text('<svg xmlns="http://www.w3.org/2000/svg"/>')
    command.write_text("#!/bin/sh\n")
    command.chmod(0o755)
    site.configure(f"# {logo}\nsite.logo: {logo}\nalerts.command: '{command}'")
    secret = ("--passphrase-file", shutil.copy(site.folder / "backup.pass", site.home))
    with site.running() as node:
        status = node.rpc("node.status")
        site("peer", "admit", observer("key", "new", "node").data["public_key"])
        observer("join", f"{status['node_id']}@127.0.0.1:7946", "--full",
                 "--genesis-hash", status["genesis_hash"])
        site.act("proposal", "submit", "--title", "Roof")
        site("wait", "proposal", 1, "voting")
        backup = site("backup", "rotate", site.backups, "--with-keys", *secret).data["file"]
        height = site.act("vote", 1, "against").data["height"]
        with observer.running():
            observer("wait", "height", height)
            node.process.kill()
            node.codes = (-signal.SIGKILL,)
    ledger = str(site.home / "ledger")
    observer("backup", "create", ledger)
    logo.unlink()
    command.unlink()

    words = ("setup", DOMAIN, "--restore", backup, "--ledger", ledger, *secret)
    refuses(new, [(("setup", DOMAIN, "--restore", ledger), USAGE, "with its keys"),
                  (("setup", DOMAIN, "--ledger", ledger), USAGE, "needs --restore"),
                  (words, USAGE, "confirm with --yes")])
    assert not new.folder.exists()
    forgetful = Site(context, "forgetful")
    forgetful("setup", DOMAIN, "--restore", backup, *secret, "--yes")
    assert 'of --ledger; follow "Roll back the network"' in \
        forgetful(*words, "--yes", expect=6).data["error"]["message"]
    steps = new(*words, "--yes").data["steps"]
    assert "from the observer's backup" in steps[0]["text"]
    assert steps[1]["text"] == "#1 gets a full period again: Roof"
    steps = new(*words).data["steps"]
    assert "nothing was restored" in steps[0]["text"]
    assert (new.folder / "backup.pass").read_text() == \
        (site.folder / "backup.pass").read_text().strip()
    assert f"site.logo: {new.folder}/site-files/site.logo" in \
        (new.folder / "config.yaml").read_text()
    with observer.started(), new.running() as node:
        assert len(new("vote", "list", 1).data) == 1
        new("monitor", "test")
        wait_until("the node signs", 120, lambda: node.rpc("node.status")["signing"])
        observer("wait", "height", new.act("members", "name", "Ana").data["height"])
        assert "never been backed up" not in str(new("doctor", expect=None).data)
        new("backup", "rotate", site.backups)
    assert os.path.exists(backup)


@pytest.mark.slow
def test_restore_without_the_logo(context):
    """A backup that lacks the logo, like those of earlier releases, gives a site that starts."""
    site, new = found(context, "localhost"), Site(context, "new")
    os.environ["BCAI_GOV_PASSPHRASE"] = "a long passphrase"
    backup = site.home / "backup"
    with site.running():
        site.configure(f"  logo: {site.home}/lost.png")
        assert "lost.png" in site("backup", "create", backup, "--with-keys").err
        site("backup", "create", site.home / "ledger", *NO_KEYS)
    steps = new("setup", "localhost", "--restore", backup, "--ledger", site.home / "ledger",
                "--yes").data["steps"]
    assert [row["name"] for row in steps[:3]] == ["restore", "logo", "network"]
    assert "saved" in json.loads((new.folder / "backup-state.json").read_text())


def test_alerts_reach_the_administrator(context):
    """A lasting failure is mailed once a day, also without a node, and so is its end."""
    clock = Clock(context).for_all_processes()
    site = found(context, "localhost")

    def notify(expect=None):
        site("doctor", "--notify", expect=expect)
        return "".join(f"{each.address} {each['Subject']}\n{each.text}" for each in server.take())

    with MailServer(site.home) as server:
        site(*setup_words(server, site.home))
        server.take()
        assert notify(CHECK_FAILED) == ""
        server.login_refusal = "454 4.7.0 later"
        notify(REFUSED)
        server.login_refusal = None
        assert re.match("admin@example.org .* needs attention: Club: North\nsocket: ", notify())
        assert notify() == ""
        clock.set(DAY_S)
        assert "socket: " in notify()
        clock.set(0)
        (site.folder / "backed-up").write_text("1000\n")
        with site.running("alert_drill_s=1") as node:
            wait_until("the alert fires", 120, lambda: any(
                (row["name"], row["state"]) == ("BackupOld", "firing")
                for row in node.rpc("node.alerts")["alerts"]))
            assert "BackupOld: " in notify()
            site.configure("alerts.severity: critical")
            wait_until("the end is mailed", 120, lambda: "passes its checks again" in notify())
            assert notify() == ""


def test_start_is_reported_to_systemd(context):
    """Only a node that has started sends READY=1."""
    site = found(context, "localhost")
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        manager.bind("\0manager")
        manager.setblocking(False)
        os.environ["NOTIFY_SOCKET"] = "@manager"
        assert subprocess.run([f"{context.build}/bcai-govd", "--data-dir", site.folder, "--set",
                               f"site.logo={site.home}/absent"], check=False, timeout=120).returncode
        with pytest.raises(BlockingIOError):
            manager.recv(100)
        with site.running():
            assert manager.recv(100) == b"READY=1"
