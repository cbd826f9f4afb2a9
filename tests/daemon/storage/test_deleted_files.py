"""Nodes that lose files, and the advice that they give.
tests/unit/storage/test_lost_files.c covers each kind of loss."""

import pathlib
import re
import shutil
import subprocess

from lib.backups import at, lose_database
from lib.context import Context

EXIT_DATA_DAMAGED = 21


def test_deleted_database(context: Context) -> None:
    """A sole validator acknowledges nothing more, and saves what it has acknowledged."""
    net = context.network(validators=1)
    node = net.nodes[0]
    folder = pathlib.Path(node.folder)
    number = net.propose("alice_whale", title="Kept")
    lose_database(node)
    assert node.cli("proposal", "submit", "--as", "henry_dao", "--title", "Lost", "--yes",
                    "--timeout", "1").code != 0
    node.wait_gone(30, EXIT_DATA_DAMAGED)
    assert "doctor" in at(net, folder)("health", expect=None).data["error"]["hint"]
    [rescued] = folder.glob("db.rescued-*")
    findings = str(at(net, folder)("doctor", expect=6).data)
    assert rescued.name in findings and "wipe" not in findings
    rescued.rename(folder / "db")
    node.start()
    assert node.rpc("proposal.get", proposal=number)["title"] == "Kept"
    net.propose("bob_dev")


def test_overwritten_sign_log(context: Context) -> None:
    """An idle node stops, and an automatic restart does not sign with the old copy."""
    net = context.network(validators=1)
    node = net.nodes[0]
    sign_log = pathlib.Path(node.folder, "keys/sign.log")
    old = shutil.copy(sign_log, context.folder)
    net.propose("alice_whale")
    shutil.copy(old, sign_log)
    node.wait_gone(30, EXIT_DATA_DAMAGED)
    assert "key recover-sign-log" in node.log()
    node.start(ready=False)
    assert not sign_log.exists() and not node.status()["signing"]
    node.stop()
    at(net, node.folder)("key", "recover-sign-log", "--yes")
    node.start()
    net.propose("bob_dev")


def test_damaged_current(context: Context) -> None:
    """Every report has the repair, and no report advises a wipe."""
    net = context.network(validators=1)
    node = net.nodes[0]
    number = net.propose("alice_whale", title="Kept")
    node.stop()
    pathlib.Path(node.folder, "db/CURRENT").write_bytes(bytes(16))
    repairs = set()
    for command in ("bcai-govd", "bcai-gov db check", "bcai-gov config check", "bcai-gov doctor"):
        program, *words = command.split()
        done = subprocess.run([f"{context.build}/{program}", "--data-dir", node.folder, *words],
                              capture_output=True, text=True, timeout=60, check=False)
        text = done.stdout + done.stderr
        assert done.returncode and "db/CURRENT is corrupt" in text and "wipe" not in text, text
        repairs.update(re.findall(r"echo MANIFEST-\d+ > '.*?'", text))
    [repair] = repairs
    subprocess.run(["sh", "-c", repair], check=True)
    node.start()
    assert node.rpc("proposal.get", proposal=number)["title"] == "Kept"
