"""A site after the loss of its settings, and restored copies of a site."""

import os
import re
import shutil
import types
import urllib.error
import urllib.request

import pytest

from lib.app import App
from lib.basics import wait_until
from lib.clock import Clock
from lib.mail import MailServer, setup_words
from lib.one_server import DOMAIN, manual, shell
from lib.site_directory import Site, found

URL = "http://localhost:8080"
LISTENERS = "listen: 127.0.0.1:7946\nhttp.listen: 127.0.0.1:8080\nhttp.hosts: localhost\n"
COPY = 'backup_copy: echo "$2" >>../uploads'


def back_up(site):
    path = site.folder / "backup.pass"
    os.environ["BCAI_GOV_PASSPHRASE"] = path.read_text().strip() if path.exists() else "a long passphrase"
    return site("backup", "rotate", site.folder / "backups", "--with-keys").data["file"]


def audience(site):
    text = shell(f"{site.context.build}/bcai-govd", "--data-dir", site.folder, "--print-config")
    return set(re.findall(r"(?:access|strangers): \W?(\w+)", text))


def doctor(site, name):
    return " ".join(row["text"] for row in site("doctor", expect=None).data if row["name"] == name)


def uploads(site):
    return len((site.home / "uploads").read_text().split())


def invite(site, server):
    """Queue Ben's invitation, and return its link."""
    site(*setup_words(server, site.home))
    server.take()
    people, links = site.home / "people.csv", site.folder / "mail/links.csv"
    people.write_text("name,email\nBen,ben@example.org\n")
    site.act("members", "invite", "--from", people, "--file", links, "--url", URL)
    return re.search(r"http[^\s,]+", links.read_text())[0]


def wait_for_gap(node):
    wait_until("the restore is recorded", 120, lambda: node.rpc("node.status").get("restored_ms"))


def assert_harmless(site, server):
    before = uploads(site)
    back_up(site)
    assert "standby" in str(site("mail", "--once", expect=6).data["problems"])
    for _ in range(2):
        site("doctor", "--notify", expect=None)
    assert (server.messages, uploads(site)) == ([], before)


def test_lost_settings_keep_the_site_private(context):
    site = found(context)
    site.configure(COPY)
    config, blank = site.folder / "config.yaml", context.source / "contrib/config.yaml"
    original = config.read_text()
    config.write_text(LISTENERS)
    assert audience(site) == {"members", "refuse"}
    with site.running(), pytest.raises(urllib.error.HTTPError, match="401"):
        urllib.request.urlopen(f"{URL}/api/member.list", timeout=60)
    site.configure("http.access: public")
    assert audience(site) == {"public", "allow"}

    shutil.copy(blank, config)
    assert "settings were lost" in str(site("setup", DOMAIN).data["steps"])
    assert "\n  access: members" in config.read_text()
    config.write_text(original)
    backup = back_up(site)
    for words in ((), ("--restore", backup)):
        shutil.copy(blank, config)
        site("setup", DOMAIN, *words)
        assert config.read_text() == original

    for name, words in (("keys", ()), ("keyless", ("--without-keys",))):
        new = Site(context, name)
        new.folder.mkdir()
        new.configure(LISTENERS)
        shutil.copy(site.folder / "genesis.json", new.folder)
        assert audience(new) == {"public", "allow"}, "another node keeps the usual defaults"
        new("restore", backup, *words)
        assert audience(new) == {"members", "refuse"}
    again = Site(context, "again")
    again("restore", back_up(new))
    assert audience(again) == {"members", "refuse"}


def test_further_nodes_stay_private(context):
    """An observer that lost its configuration is private, and so is its backup without keys."""
    site, observer = found(context, "localhost"), Site(context, "observer")
    config, private = observer.folder / "config.yaml", {"members", "refuse"}
    with site.running():
        key = observer("key", "new", "node").data["public_key"]
        line = re.search(r'join http[^"]+', site("peer", "admit", key).out)[0]
        observer(*line.split())
        original = config.read_text()
        config.unlink()
        assert audience(observer) == private
        shutil.rmtree(observer.folder / "site-files")  # An earlier release wrote no marker.
        config.write_text(original)
        with observer.running("listen=127.0.0.1:7947"):
            config.unlink()
    assert audience(observer) == private
    for i, (text, expected) in enumerate(((None, private), ("http:\n  listen: 127.0.0.1:8081", private),
                                          ("http.access: public", {"public", "allow"}))):
        if text:
            config.write_text(text)
        copy, backup = Site(context, f"copy{i}"), site.home / f"{i}.backup"
        observer("backup", "create", backup)
        copy("restore", backup, "--keys", observer.folder / "keys")
        (copy.folder / "config.yaml").unlink()
        assert audience(copy) == expected
        rehearsal = Site(context, f"rehearsal{i}")
        rehearsal("restore", backup, "--rehearse", "--keys", observer.folder / "keys")
        assert audience(rehearsal) == expected


@pytest.mark.slow
def test_copy_waits_for_the_url(context):
    """The standby ends with one successful check, and a later failure stops nothing."""
    site, copy = found(context, "localhost"), Site(context, "copy")
    elsewhere = ("http.listen=127.0.0.1:8081", "listen=127.0.0.1:7947")
    site.configure(COPY)
    with MailServer(site.home) as server:
        with site.running():
            invite(site, server)
        copy("setup", "localhost", "--restore", back_up(site), "--yes")
        # Observers make no blocks, so both nodes have the same latest block.
        with site.started("role=observer") as one, copy.started("role=observer", *elsewhere) as two:
            wait_until("both nodes run", 120, lambda: (
                one.rpc("node.status")["block_hash"] == two.rpc("node.status")["block_hash"]))
            assert "a copy of this node" in copy.failures("url")
        with site.running(), copy.running(*elsewhere):
            assert_harmless(copy, server)
            assert "until its URL leads here" in doctor(copy, "standby")
        with copy.running():
            back_up(copy)
            assert uploads(copy) == 2
        with copy.running(*elsewhere):
            assert copy.failures("url")
            assert copy("mail", "--once").data["sent"] == 1
            back_up(copy)
            assert (uploads(copy), doctor(copy, "standby")) == (3, "")
            assert "not verified" in doctor(copy, "copy")


def test_operator_ends_the_standby(context):
    site, new = found(context), Site(context, "new")
    site.configure(COPY)
    with site.running():
        backup = back_up(site)
    new("setup", DOMAIN, "--restore", backup, "--yes")
    back_up(new)
    assert uploads(new) == 1
    new(*manual("site", r"bcai-gov setup \S+ --activate").split()[1:])
    back_up(new)
    assert uploads(new) == 2


@pytest.mark.slow
def test_restore_drill(context):
    site, drill = found(context), Site(context, "drill")
    site.configure(COPY)
    with MailServer(site.home) as server:
        with site.running():
            invite(site, server)
            site.act("proposal", "submit", "--title", "Roof")
            peer = Site(context, "observer")("key", "new", "node").data["public_key"]
            site("peer", "add", f"{peer}@127.0.0.1:7950")
            assert peer in site("peers").out
        shutil.copy(back_up(site), site.home / "FILE.backup")
        os.chdir(site.home)
        os.environ["PATH"] = f"{context.build}:{os.environ['PATH']}"
        shell("sh", "-c", manual("site", "bcai-gov --data-dir drill setup").splitlines()[0])
        with drill.running() as node:
            wait_for_gap(node)
            assert "Roof" in shell("sh", "-c", manual("site", "bcai-gov --data-dir drill proposal"))
            assert "leads to this node, and refuses strangers" in doctor(drill, "url")
            assert "sender is not running" not in doctor(drill, "mail")
            assert "cannot become" in drill("setup", "localhost", "--activate", expect=6).out
            assert_harmless(drill, server)
            assert peer not in drill("peers").out
    (drill.folder / "keys/sign.log").unlink()
    assert "incomplete drill" in drill("setup", "localhost", expect=1).out
    packaged = Site(context, "packaged")
    packaged.folder.mkdir()
    packaged.configure("# No settings.")
    assert "new directory" in packaged("setup", "localhost", "--restore", "FILE.backup", "--yes", expect=1).out


@pytest.mark.slow
def test_lost_joining_is_explained(context):
    """Ben joined after the backup. Mail and the locked page lead him back to the vote."""
    site, new = found(context, "localhost"), Site(context, "new")

    def join_and_vote(app, link):
        app.open(link)
        app.enter("Your name", "Ben")
        app.press("Join")
        app.says("You are a member now")
        app.go("/proposal/1")
        app.vote("Against")
        app.says("Your vote is recorded")
        app.open("about:blank")

    with MailServer(site.home) as server, \
            App(context, types.SimpleNamespace(up={"nodes": [{"http": URL}]})) as app:
        with site.running():
            link = invite(site, server)
            site.act("proposal", "submit", "--title", "Roof")
            site("mail", "--once")
            backup = back_up(site)
            join_and_vote(app, link)
        server.take()
        new("setup", "localhost", "--restore", backup, "--yes")
        with new.running() as node:
            wait_for_gap(node)
            new("setup", "localhost")
            new("mail", "--once")
            message, = server.take()
            assert "join again" in message.text
            assert link in message.text.split()
            app.open(URL)
            app.says("Members only", "your joining and your ballots were lost")
            join_and_vote(app, link)
            assert len(new("vote", "list", 1).data) == 1


@pytest.mark.slow
def test_restore_notice_outlasts_the_invitation(context):
    clock = Clock(context).for_all_processes()
    site, new = found(context, "localhost"), Site(context, "new")
    with MailServer(site.home) as server:
        with site.running() as node:
            link = invite(site, server)
            site("mail", "--once")
            invited, = site("members", "list", "--state", "invited").data
            left_ms = int(invited["expires_ms"]) - int(node.rpc("node.status")["block_time_ms"])
            backup = back_up(site)
        server.take()
        clock.set(left_ms // 1000 + 60)
        new("setup", "localhost", "--restore", backup, "--yes", "--activate")
        with new.running() as node:
            wait_for_gap(node)
            new("mail", "--once")
        message, = server.take()
        assert "ask a registrar" in message.text
        assert link not in message.text


@pytest.mark.slow
def test_rollback_is_mailed_immediately(context):
    """The last message was sent at a height that the restored ledger has not reached."""
    site = found(context)
    with MailServer(site.home) as server:
        with site.running():
            invite(site, server)
            site.act("proposal", "submit", "--title", "Roof")
            backup = back_up(site)
            site("mail", "--once")
        server.take()
        journal = site.folder / "mail/journal.ndjson"
        text, count = re.subn(r'"height": ?"\d+"', '"height":"1000000"', journal.read_text())
        assert count > 0
        journal.write_text(text)
        site("restore", backup, "--replace", "--without-keys")
        site("key", "recover-sign-log", "--replace", "--yes")
        with site.running() as node:
            wait_for_gap(node)
            site("mail", "--once")
        message, = server.take()
        assert "restored from older data" in message.text


@pytest.mark.slow
def test_steps_after_a_snapshot(context):
    """The manual's steps bring back the ballot that a snapshot of the machine lacks."""
    site, snapshot = found(context), f"{context.folder}/snapshot"
    (site.home / "remote").mkdir()
    site.configure('backup_copy: cp "$1" ../remote\nbackup_list: test ! -e ../offline; ls ../remote')
    with site.running():
        site.act("proposal", "submit", "--title", "Roof")
        site("wait", "proposal", 1, "voting")
        back_up(site)
    shutil.copytree(site.folder, snapshot)
    with site.running():
        site.act("vote", 1, "against")
    back_up(site)
    shutil.rmtree(site.folder)
    os.rename(snapshot, site.folder)
    with site.started() as node:
        wait_until("the node stops signing", 60,
                   lambda: node.rpc("validator.recovery")["evidence"] == "later-backup")
        assert site("vote", "list", 1).data == []
        (site.home / "offline").touch()
        copies = sorted(os.listdir(site.home / "remote"))
        assert "ballots may be lost" in site("backup", "rotate", site.backups, expect=1).err
        assert sorted(os.listdir(site.home / "remote")) == copies
        (site.home / "offline").unlink()
        (site.home / f"remote/{copies[0][:8]}-2999-01-01-000000000.backup").touch()
        site("backup", "rotate", site.backups, expect=1)
        later = site.home / "remote" / re.search(r"\S+\.backup", site.failures("copy"))[0]
    for line in manual("site", "bcai-gov restore FILE").splitlines()[:-2]:
        site(*line.replace("FILE.backup", str(later)).split()[1:], "--yes")
    with site.running() as node:
        wait_for_gap(node)
        assert len(site("vote", "list", 1).data) == 1
        back_up(site)
        assert "the destination lists" in doctor(site, "copy")
