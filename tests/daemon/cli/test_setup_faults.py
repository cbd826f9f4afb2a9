"""`bcai-gov setup` and `doctor` with damaged files and a lost host name."""

import json
import pathlib

from lib.context import Context
from lib.network import refuses
from lib.one_server import DOMAIN, use_private_hosts
from lib.packaged_site import texts
from lib.site_directory import Site, found

USAGE, CHECK_FAILED = 3, 6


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
