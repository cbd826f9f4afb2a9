"""Nodes whose backups are on a mount that hangs, or that is unreachable."""

import dataclasses
import errno
import json
import os
import pathlib
import shutil
import signal
import time

import pytest

from lib.backups import at
from lib.basics import wait_until
from lib.context import Context
from lib.daemon_log import expect_logged
from lib.faults import signs, wait_signing
from lib.network import Network, Node
from lib.preload import preload

pytestmark = pytest.mark.idle

WAITS = "waiting up to two minutes for the directory"


@dataclasses.dataclass
class Mount:
    """A directory that the programs cannot reach while `hung` or `down` exists."""

    path: pathlib.Path
    hung: pathlib.Path
    down: pathlib.Path


def use_mount(context: Context, monkeypatch: pytest.MonkeyPatch) -> Mount:
    """Apply the mount to all programs that start from now on."""
    path = pathlib.Path(context.folder, "share").resolve()
    path.mkdir()
    monkeypatch.setenv("BCAI_MOUNT", str(path))
    monkeypatch.setenv("LD_PRELOAD", preload(context, "lostmount.so"))
    context.codes = (*context.codes, -signal.SIGKILL)
    return Mount(path, path.with_suffix(".hung"), path.with_suffix(".down"))


def pay(node: Node) -> None:
    """Finalise a block."""
    node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0)


def rotate(node: Node, directory: pathlib.Path) -> pathlib.Path:
    """Make a backup in the directory, and return the file."""
    return pathlib.Path(at(node.network, node.folder)("backup", "rotate", str(directory)).data["file"])


def configure(node: Node, lines: str) -> None:
    """Add settings for the next start."""
    with pathlib.Path(node.folder, "config.yaml").open("a", encoding="utf-8") as config:
        config.write(lines + "\n")


def signing_row(node: Node) -> str:
    """The text of the row `signing` of the node's health."""
    return "".join(row["text"] for row in node.rpc("node.health")["checks"] if row["name"] == "signing")


def stop_with_backups(net: Network, mount: Mount) -> None:
    """Give each node a backup on the mount, and stop it."""
    pay(net.nodes[0])
    for node in net.nodes:
        rotate(node, mount.path / node.name)
    for node in net.nodes:
        node.stop()


@pytest.mark.parametrize("validators", [1, 4])
def test_a_hung_directory_delays_only_signing(
        context: Context, monkeypatch: pytest.MonkeyPatch, validators: int) -> None:
    """Validators respond and stop meanwhile, and sign once the mount is back. An observer does not wait."""
    net = context.network(validators=validators, observers=1)
    *voters, observer = net.nodes
    mount = use_mount(context, monkeypatch)
    stop_with_backups(net, mount)
    mount.hung.touch()
    for node in net.nodes:
        node.start(ready=False)
    assert all(WAITS in signing_row(node) and not signs(node) for node in voters)
    assert not pathlib.Path(f"/proc/{observer.pid}/task/{observer.pid}/children").read_text("ascii")
    rows = at(net, voters[0].folder)("doctor", "--timeout", "1", expect=None).data
    assert any(row["name"] == "backup" and "cannot reach the last backup" in row["text"] for row in rows)
    voters[0].stop()
    voters[0].start(ready=False)
    mount.hung.unlink()
    for node in voters:
        wait_signing(node)
    pay(voters[0])


def test_an_unreachable_directory_delays_nothing(context: Context, monkeypatch: pytest.MonkeyPatch) -> None:
    """The directory counts as empty, and `doctor` reports it."""
    net = context.network(validators=1)
    mount = use_mount(context, monkeypatch)
    stop_with_backups(net, mount)
    mount.down.touch()
    node, = net.nodes
    node.start()
    pay(node)
    assert os.strerror(errno.EHOSTDOWN) in at(net, node.folder)("doctor", expect=None).out


@pytest.mark.slow
@pytest.mark.parametrize("validators", [1, 4])
@pytest.mark.parametrize("fault", ["hung", "down"])
def test_validators_resume_without_their_store(
        context: Context, monkeypatch: pytest.MonkeyPatch, validators: int, fault: str) -> None:
    """Neither the directory nor the copies ever return."""
    net = context.network(validators=validators)
    mount = use_mount(context, monkeypatch)
    stop_with_backups(net, mount)
    getattr(mount, fault).touch()
    for node in net.nodes:
        configure(node, f"backup_list: cd {mount.path}; ls")
        node.start(ready=False)
    for node in net.nodes:
        expect_logged(node.log, "backup_list has not succeeded")
        assert not signs(node)
    wait_until("all validators sign", 240, lambda: all(map(signs, net.nodes)))
    pay(net.nodes[0])
    for node in net.nodes:
        node.stop()


def return_to_old_copy(node: Node, directory: pathlib.Path) -> pathlib.Path:
    """Stop the node with an old copy of its data, and return its later backup."""
    folder, old = pathlib.Path(node.folder), pathlib.Path(node.folder + ".old")
    node.network.heights.enabled = False
    pay(node)
    rotate(node, directory)
    node.stop()
    shutil.copytree(folder, old)
    node.start()
    pay(node)
    later = rotate(node, directory)
    node.stop()
    shutil.rmtree(folder)
    old.rename(folder)
    return later


@pytest.mark.parametrize("has_short_name", [False, True])
def test_an_old_copy_signs_nothing_before_its_listing(
        context: Context, monkeypatch: pytest.MonkeyPatch, has_short_name: bool) -> None:
    """A failing backup_list does not hide the directory, and a restart does not forget the file."""
    node, = context.network(validators=1).nodes
    mount = use_mount(context, monkeypatch)
    later = return_to_old_copy(node, mount.path)
    if has_short_name:
        later = later.rename(later.with_name(later.name.rsplit("-", 3)[0] + ".backup"))
    mount.hung.touch()
    node.start(ready=False)
    assert WAITS in signing_row(node) and not signs(node)
    node.stop()
    configure(node, "backup_list: exit 1")
    node.start(ready=False)
    mount.hung.unlink()
    wait_until("the node names the backup", 60, lambda: later.name in signing_row(node))
    node.stop()
    mount.hung.touch()
    node.start(ready=False)
    assert later.name in signing_row(node)
    assert node.cli("validator", "resume", "--yes", expect=0).data["evidence"] == "later-backup"
    pay(node)
    assert node.status()["restored_ms"]


def test_a_hung_directory_does_not_hide_the_copies(context: Context, monkeypatch: pytest.MonkeyPatch) -> None:
    """The node names the later copy while it still waits for the directory."""
    node, = context.network(validators=1).nodes
    mount = use_mount(context, monkeypatch)
    later = return_to_old_copy(node, mount.path)
    configure(node, f"backup_list: echo {later.name}")
    mount.hung.touch()
    node.start(ready=False)
    wait_until("the node names the backup", 60, lambda: later.name in signing_row(node))


def test_an_earlier_confirmation_dismisses_no_backup_from_the_future(context: Context) -> None:
    """The node returns to old data with a clock that is behind."""
    node, = context.network(validators=1).nodes
    node.stop()
    at(node.network, node.folder)("key", "recover-sign-log", "--replace", "--yes")
    node.start()
    later = return_to_old_copy(node, pathlib.Path(context.folder, "share"))
    year = time.strftime("%Y", time.gmtime())
    later = later.rename(later.with_name(later.name.replace(f"-{year}", f"-{int(year) + 4}", 1)))
    node.start(ready=False)
    wait_until("the node names the backup", 60, lambda: later.name in signing_row(node))


def test_an_earlier_confirmation_does_not_end_the_wait(context: Context, monkeypatch: pytest.MonkeyPatch) -> None:
    """The data has blocks from after the confirmation, so later backups may exist again."""
    net = context.network(validators=1)
    node, = net.nodes
    node.stop()
    at(net, node.folder)("key", "recover-sign-log", "--replace", "--yes")
    node.start()
    mount = use_mount(context, monkeypatch)
    stop_with_backups(net, mount)
    mount.hung.touch()
    node.start(ready=False)
    assert WAITS in signing_row(node)


def test_a_new_sign_log_keeps_the_later_copy_of_an_earlier_release(context: Context) -> None:
    """The operator may have restored another file than the copy that the old record names."""
    node, = context.network(validators=1).nodes
    later = return_to_old_copy(node, pathlib.Path(context.folder, "share"))
    later.unlink()
    pathlib.Path(node.folder, "backup-state.json").write_text(json.dumps({"copies": {"later": later.name}}))
    at(node.network, node.folder)("key", "recover-sign-log", "--replace", "--yes")
    node.start(ready=False)
    wait_until("the node names the backup", 60, lambda: later.name in signing_row(node))


def test_a_copy_from_before_the_first_rotation_deletes_no_later_backup(context: Context) -> None:
    """The old copy has no record that names the directory."""
    node, = context.network(validators=1).nodes
    directory = pathlib.Path(context.folder, "share")
    later = return_to_old_copy(node, directory)
    pathlib.Path(node.folder, "backup-state.json").unlink()
    assert rotate(node, directory) != later
    assert later.exists()
