"""`bcai-gov setup` and `doctor` with damaged files and a lost host name."""

import json
import pathlib
import shutil
import socket
import subprocess

import pytest

from lib.context import Context
from lib.network import refuses
from lib.one_server import DOMAIN, use_private_hosts
from lib.output import converse
from lib.packaged_site import texts
from lib.site_directory import Site, found

pytestmark = pytest.mark.core
REFUSED, USAGE, CHECK_FAILED = 1, 3, 6


def test_setup_reports_damaged_files(context: Context) -> None:
    """A damaged file is reported and kept, and the report has no link."""
    use_private_hosts(context)
    site = Site(context)
    words = ("setup", "localhost:18080", "--peer-port", "17946", "--votes", "days")
    refuses(site, [((*words, "--http-port", "18081"), USAGE, "must agree with the port"),
                   ((*words, "--ledger", "observer.backup"), USAGE, "--ledger needs --restore")])
    assert not site.folder.exists()
    site(*words)

    key = site.folder / "keys/setup-link.key"
    key.write_bytes(b"damaged")
    report = site(*words, expect=CHECK_FAILED).data
    assert "setup-link" in texts(report["steps"], "link", ok=False)
    assert (report["link"], key.read_bytes()) == (None, b"damaged")
    key.unlink()

    marker = site.folder / "standby.json"
    marker.mkdir()
    steps = site(*words, "--activate", expect=CHECK_FAILED).data["steps"]
    assert "cannot delete standby.json" in texts(steps, "standby", ok=False)
    marker.rmdir()
    assert texts(site(*words, "--activate").data["steps"], "standby") == ""

    genesis = site.folder / "genesis.json"
    genesis.write_text("{")
    assert "genesis.json" in site(*words, expect=None).data["error"]["message"]
    assert genesis.read_text() == "{"


def test_doctor_reports_a_lost_name_and_unverified_copies(context: Context) -> None:
    """The checks of a stopped site give the cause and the next step."""
    site = found(context)
    pathlib.Path("/etc/hosts").write_text("127.0.0.1 localhost\n", "ascii")
    assert f"cannot resolve {DOMAIN}" in site.failures("name")

    def copy_rows(copied: str) -> list[dict[str, object]]:
        (site.folder / "backup-state.json").write_text(
            json.dumps({"file": "new.backup", "copied": copied}))
        return list(site("doctor", expect=CHECK_FAILED).data)

    site.configure("backup_copy: 'true'")
    assert "has not been copied yet" in texts(copy_rows("old.backup"), "copy")
    assert "set backup_list" in texts(copy_rows("new.backup"), "copy")
    site.configure("backup_list: 'false'")
    assert "backup_list failed" in texts(copy_rows("new.backup"), "copy", ok=False)
    site.configure("unknown_setting: 1")
    assert "unknown_setting" in site.failures("config")


def test_setup_keeps_the_rules_of_the_founding(context: Context) -> None:
    """Unusual rules are described in words, and a repeated run cannot add a token."""
    use_private_hosts(context)
    site = Site(context)
    rules = " ".join(site("setup", "localhost", "--votes", "days",
                          "--office", "Board seats=4 term=2y groups=2",
                          "--param", "register.probation_ms=0",
                          "--param", "standard.voting_ms=100h").data["rules"])
    for part in ("by inventing members", "elected in 2 groups", "lasts 100 hours"):
        assert part in rules
    token = ("setup", "localhost", "--token", "0x" + "12" * 20)
    refuses(site, [(token, REFUSED, "not founded with this token"),
                   ((*token, "--votes", "days"), USAGE, "--votes does not apply"),
                   (("setup", "localhost", "--balances"), REFUSED, "not founded with balances")])


def test_setup_prints_the_next_steps_as_text(context: Context) -> None:
    """An unknown web server gets instructions, and a failed step asks for another run."""
    site = found(context)
    words = ["--data-dir", str(site.folder), "setup", DOMAIN]
    with socket.create_server(("127.0.0.1", 443)):
        shown = converse(context, words, [])
    assert "so Caddy is not set up" in shown
    assert f"Add this site to your web server, and reload it: Serve https://{DOMAIN}" in shown
    (site.folder / "Caddyfile").write_text("mine")
    assert "Setup is not complete" in converse(context, words, [], CHECK_FAILED)


def test_setup_extends_a_prepared_configuration(context: Context) -> None:
    """The operator's own settings are kept."""
    site, other = found(context), Site(context, "other")
    text = (site.folder / "config.yaml").read_text() + "workers: 1\n"
    other.folder.mkdir()
    (other.folder / "config.yaml").write_text(text)
    other("setup", DOMAIN, "--votes", "days")
    assert (other.folder / "config.yaml").read_text() == text


@pytest.mark.slow
def test_failed_restore_keeps_the_network(context: Context) -> None:
    """A backup never replaces another network, or a network whose database is lost. A restore
    and a succession resume after a failure."""
    site, other = found(context), Site(context, "other")
    other("setup", DOMAIN, "--votes", "days")
    backup = site.home / "site.backup"
    passphrase = ("--passphrase-file", str(site.folder / "backup.pass"))
    with site.running():
        site("backup", "create", backup, "--with-keys", *passphrase)
    restore = ("setup", DOMAIN, "--restore", str(backup), "--yes")
    genesis = (other.folder / "genesis.json").read_bytes()
    refuses(other, [((*restore, *passphrase), CHECK_FAILED, "already has another network"),
                    (("setup", DOMAIN, "--successor-of", str(backup), "--yes", *passphrase), CHECK_FAILED,
                     "neither this backup's network nor its successor")])
    error = other(*restore, "--passphrase-file", other.folder / "backup.pass", expect=None)
    assert "does not open this backup" in error.data["error"]["message"]
    assert (other.folder / "genesis.json").read_bytes() == genesis
    shutil.rmtree(site.folder / "db")
    refuses(site, [((*restore, *passphrase), REFUSED, "has this network, but no database")])
    assert not (site.folder / "db").exists()

    # A failure after the restore keeps it, and lost settings come back from the backup.
    new = Site(context, "new")
    with socket.create_server(("127.0.0.1", 8080)):
        error = new(*restore, *passphrase, expect=CHECK_FAILED).data["error"]
    assert "the backup was restored" in error["hint"]
    config = new.folder / "config.yaml"
    settings = config.read_text()
    config.unlink()
    (new.folder / "backup-state.json").write_text(json.dumps({"file": str(backup)}))
    (new.folder / "public-url.json").write_text(json.dumps({"url": f"https://{DOMAIN}"}))
    assert "those of the backup" in texts(new("setup", DOMAIN).data["steps"], "config")
    assert config.read_text() == settings

    # The old network stays in place until its keys can be moved to the archive.
    successor = ("setup", DOMAIN, "--successor-of", str(backup), "--yes")
    genesis = (new.folder / "genesis.json").read_bytes()
    keys = (new.folder / "keys").rename(new.home / "keys")
    (new.folder / "keys").touch()
    steps = new(*successor, expect=CHECK_FAILED).data["steps"]
    assert "cannot open directory" in texts(steps, "network", ok=False)
    assert (new.folder / "genesis.json").read_bytes() == genesis
    (new.folder / "keys").unlink()
    keys.rename(new.folder / "keys")
    new(*successor)
    assert next(new.folder.glob("predecessor-*/genesis.json")).read_bytes() == genesis


def test_restore_without_a_terminal_names_the_passphrase_option(context: Context) -> None:
    site, new = found(context), Site(context, "new")
    backup = site.home / "site.backup"
    with site.running():
        site("backup", "create", backup, "--with-keys", "--passphrase-file",
             site.folder / "backup.pass")
    done = subprocess.run(
        [f"{context.build}/bcai-gov", "--data-dir", new.folder, "setup", DOMAIN, "--restore",
         backup, "--yes"], stdin=subprocess.DEVNULL, capture_output=True, text=True,
        start_new_session=True, timeout=60, check=False)
    assert done.returncode != 0
    assert "--passphrase-file FILE" in done.stderr
