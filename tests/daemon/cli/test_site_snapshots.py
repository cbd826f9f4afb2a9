"""A site whose machine returns to a snapshot, while its storage has a later backup."""

import json
import pathlib
import shutil

import pytest

from lib.basics import wait_until
from lib.context import Context
from lib.daemon import Daemon
from lib.one_server import DOMAIN
from lib.site_directory import Site, found


def rotate(site: Site, expect: int = 0) -> pathlib.Path:
    """Make a backup, and return the local file."""
    done = site("backup", "rotate", site.backups, "--passphrase-file", site.folder / "backup.pass", expect=expect)
    return pathlib.Path(done.data["file"])


def back_up(site: Site) -> pathlib.Path:
    """Make a backup, and return its copy."""
    return pathlib.Path(site.home, "remote", rotate(site).name)


def lose_a_ballot(context: Context) -> tuple[Site, pathlib.Path, pathlib.Path]:
    """Return the stopped site after the snapshot, and the copies before and after the ballot."""
    site = found(context)
    snapshot = site.home / "snapshot"
    (site.home / "remote").mkdir()
    site.configure('backup_copy: cp "$1" ../remote\nbackup_list: ls ../remote')
    with site.running():
        site.act("proposal", "submit", "--title", "Roof")
        site("wait", "proposal", 1, "voting")
        earlier = back_up(site)
    shutil.copytree(site.folder, snapshot)
    with site.running():
        site.act("vote", 1, "against")
        later = back_up(site)
    shutil.rmtree(site.folder)
    shutil.rmtree(site.backups)
    snapshot.rename(site.folder)
    return site, earlier, later


def test_a_later_backup_stops_signing_until_one_confirmation(context: Context) -> None:
    """The node names the file. Other nodes' files and old names stop nothing."""
    site, _, later = lose_a_ballot(context)
    start = later.name.rsplit("-", 3)[0]
    later.with_name(f"{start}.backup").touch()
    later.with_name(f"{start}-00000000-9999-00000000.backup").touch()
    site.configure("alert_drill_s: 1")
    with site.started() as node:
        wait_until("the node names the backup", 60, lambda: any(
            row["name"] == "signing" and not row["ok"] and later.name in row["text"]
            for row in node.rpc("node.health")["checks"]))
        assert not node.rpc("node.ready")["ready"]
        wait_until("the alert names the backup, not the peers", 60, lambda: any(
            row["name"] == "NodeIsolated" and later.name in row["text"]
            for row in node.rpc("node.alerts")["alerts"]))
        assert "do not confirm, but restore that backup" in site("validator", "resume", expect=3).err
        assert site("validator", "resume", "--yes").data["evidence"] == "later-backup"
        wait_until("the gap is recorded", 60, lambda: site("tally", 1).data.get("restored_ms"))
    with site.running():
        site.act("vote", 1, "for")


def test_a_deliberate_restore_dismisses_later_backups(context: Context) -> None:
    """The manual's steps need no confirmation, even for a file with a wrong date."""
    site, earlier, later = lose_a_ballot(context)
    later.with_name(f"{later.name[:9]}2999{later.name[13:].rsplit('-', 2)[0]}-9999-00000000.backup").touch()
    site("restore", earlier, "--replace", "--passphrase-file", site.folder / "backup.pass", "--yes")
    site("key", "recover-sign-log", "--replace", "--yes")
    for choice in ("for", "abstain"):
        with site.running():
            site.act("vote", 1, choice)


def await_signing_row(node: Daemon, text: str) -> None:
    """Wait until the row `signing` of the node's health contains the text."""
    wait_until(f"the row signing has {text}", 60, lambda: any(
        row["name"] == "signing" and text in row["text"] for row in node.rpc("node.health")["checks"]))


def replace_ledger(site: Site, backup: pathlib.Path) -> None:
    """The manual's steps on a stopped site."""
    site("restore", backup, "--replace", "--without-keys")
    site("key", "recover-sign-log", "--replace", "--yes")


@pytest.mark.parametrize("is_damaged", [False, True])
def test_the_wrong_file_does_not_end_the_wait(context: Context, is_damaged: bool) -> None:
    """The newest local backup has the outdated ledger, and is not copied. Only the named file or a confirmation helps."""
    site, _, later = lose_a_ballot(context)
    with site.started() as node:
        await_signing_row(node, f"{later.name}; restore that backup")
        outdated = rotate(site, expect=1)
    site.tick(expect=1)
    assert max(later.parent.iterdir()) == later and later.name in site.failures("copy")
    replace_ledger(site, outdated)
    with site.started() as node:
        await_signing_row(node, later.name)
        assert later.name in site("validator", "resume", expect=3).err
        if is_damaged:
            assert site("validator", "resume", "--yes").data["evidence"] == "later-backup"
            wait_until("the gap is recorded", 60, lambda: site("tally", 1).data.get("restored_ms"))
    if not is_damaged:
        replace_ledger(site, later)
    with site.running():
        assert len(site("vote", "list", 1).data) == (0 if is_damaged else 1)
        site.act("vote", 1, "for")
        assert back_up(site).exists()


def assert_not_uploaded(site: Site, later: pathlib.Path) -> None:
    """`backup rotate` leaves the storage unchanged, and `doctor` names the file to restore."""
    copies = sorted(later.parent.iterdir())
    rotate(site, expect=1)
    assert sorted(later.parent.iterdir()) == copies
    assert later.name in site.failures("copy")


def test_the_wrong_file_keeps_the_finding_of_a_stopped_node(context: Context) -> None:
    """Only `backup rotate` has seen the later backup before the restore. It may run after any step."""
    site, earlier, later = lose_a_ballot(context)
    assert_not_uploaded(site, later)
    site("restore", earlier, "--replace", "--without-keys")
    assert_not_uploaded(site, later)
    site("key", "recover-sign-log", "--replace", "--yes")
    assert_not_uploaded(site, later)
    with site.started() as node:
        await_signing_row(node, later.name)
        assert_not_uploaded(site, later)
    replace_ledger(site, later)
    assert back_up(site).exists() and site.failures("copy") == ""
    with site.running():
        assert len(site("vote", "list", 1).data) == 1
        assert back_up(site).exists()


def test_the_wrong_file_keeps_the_finding_of_the_daemon(context: Context) -> None:
    """Only the daemon has seen the later backup. After a confirmation, a stopped node uploads again."""
    site, earlier, later = lose_a_ballot(context)
    with site.started() as node:
        await_signing_row(node, later.name)
    replace_ledger(site, earlier)
    assert_not_uploaded(site, later)
    with site.started() as node:
        await_signing_row(node, later.name)
        assert_not_uploaded(site, later)
        site("validator", "resume", "--yes")
        wait_until("the gap is recorded", 60, lambda: site("tally", 1).data.get("restored_ms"))
    assert back_up(site).exists()


def test_a_higher_branch_is_not_uploaded(context: Context) -> None:
    """The node has passed the later backup's height before it found that backup."""
    site, _, later = lose_a_ballot(context)
    hidden = later.rename(site.home / later.name)
    with site.running():
        while int(site.act("vote", 1, "for").data["height"]) <= int(later.name.split("-")[-2]):
            pass
    hidden.rename(later)
    # The record that the daemon writes once a failing backup_list succeeds.
    (site.folder / "backup-check.json").write_text(json.dumps({"later": {later.name: True}}))
    assert_not_uploaded(site, later)

    # The timer retries the refused file, although the ledger now has the block.
    replace_ledger(site, later)
    site.tick(expect=1)
    assert max(later.parent.iterdir()) == later
    assert back_up(site).exists()


def test_nothing_advises_restoring_a_replaced_ledger(context: Context) -> None:
    """A local backup of the replaced ledger is higher. An absent peer keeps the row visible."""
    site = found(context)
    with site.running():
        site.act("proposal", "submit", "--title", "Roof")
        wanted = shutil.copy(rotate(site), site.home)
        site.act("members", "name", "Ana")
        rotate(site)
    replace_ledger(site, wanted)
    site.configure(f"bootstrap: [{site('key', 'new', 'absent').data['public_key']}@127.0.0.1:1]")
    with site.started() as node:
        await_signing_row(node, "sign.log lacks votes")
        record = site.folder / "backup-check.json"
        wait_until("the backup is dismissed", 60, lambda: json.loads(record.read_text())["dismissed"])
        assert "restore that backup" not in str(node.rpc("node.health"))
        report = site("validator", "resume", expect=None).err
        assert "sign.log lacks votes" in report and "restore that backup" not in report


def test_setup_refuses_a_backup_whose_blocks_the_site_lacks(context: Context) -> None:
    """The same file resumes. A later file fails, also once the site has passed its height."""
    site, earlier, later = lose_a_ballot(context)
    new = Site(context, "new")
    words = "setup", DOMAIN, "--yes", "--passphrase-file", site.folder / "backup.pass", "--restore"

    def check() -> None:
        # A running site fails a later step, because no proxy serves its URL.
        assert "nothing was restored" in new(*words, earlier, expect=None).data["steps"][0]["text"]
        message = new(*words, later, expect=6).data["error"]["message"]
        assert "restore FILE --replace" in message and message.endswith("operations/site.md")

    new(*words, earlier)
    check()
    with new.running():
        while int(new.act("vote", 1, "for").data["height"]) <= int(later.name.split("-")[-2]):
            pass
        check()
    check()
    replace_ledger(new, later)
    new(*words, later)


def test_setup_refuses_a_backup_that_it_cannot_compare(context: Context) -> None:
    """A pruned block may have been another block. Without the file, setup continues."""
    site = found(context, params=("checkpoint.blocks=1", "consensus.heartbeat_ms=500"))
    with site.running("keep=1s") as node:
        backup = rotate(site)
        site.act("members", "name", "Ana")
        wait_until("the backup's block is pruned", 90, lambda: (
            int(node.rpc("db.stats")["pruned_height"]) > int(backup.name.split("-")[-2])))
    refusal = site("setup", DOMAIN, "--yes", "--restore", backup, expect=6).data["error"]["message"]
    assert "omit --restore" in refusal and refusal.endswith("operations/site.md")
    site("setup", DOMAIN, "--yes")


def test_health_reports_a_failed_listing(context: Context) -> None:
    """The row explains why the node waits."""
    site = found(context)
    site.configure("backup_list: exit 1")
    with site.started() as node:
        await_signing_row(node, "the command has failed")
