"""A disk that is full."""

import os
import shutil
import subprocess
import tarfile
import tempfile
import time

import pytest

from lib import invariants
from lib.backups import at
from lib.disk import SmallDisk, remove_sockets
from lib.load import Load
from lib.network import Failure, refuses, wait_until
from lib.output import finding

VOTERS = [(f"voter{i}", 1000 + i, 1) for i in range(60)] + \
    [("proposer", 1000000, 10), ("witness", 5000, 5)]


@pytest.mark.root
def test_disk_room(context):
    """health and doctor say when there is little room, and when few files can
    be made, also of a node that does not run"""
    net = context.network(validators=1)
    node = net.nodes[0]
    node.stop()
    remove_sockets(node.folder)
    disk = SmallDisk(node.folder, 540, 400)
    extra = os.path.join(node.folder, "extra")

    def looks(says):
        """What each finds of the disk; `says` is in it when it is not well."""
        words = ["--data-dir", node.folder]
        rows = net.cli(*words, "doctor").data
        if node.alive:
            rows += net.cli(*words, "health").data["checks"]
        rows = [row for row in rows if row["name"] == "disk"]
        for row in rows:
            if row["ok"] != (says is None) or (says or "") not in row["text"]:
                raise Failure(f"{row}, not {says}")
        if len(rows) != 1 + node.alive:
            raise Failure(f"{rows}")

    try:
        for _ in range(2):
            looks(None)
            os.mkdir(extra)
            for i in range(200):
                os.close(os.open(os.path.join(extra, str(i)), os.O_CREAT))
            looks("too few free inodes")
            shutil.rmtree(extra)
            with open(extra, "wb") as file:
                os.posix_fallocate(file.fileno(), 0, 40 << 20)
            looks("too little space")
            os.remove(extra)
            if not node.alive:
                node.start()
    finally:
        net.down()
        disk.unmount()


@pytest.mark.root
def test_exhausted_inodes_are_named(context):
    """With free space but no free inodes, `health`, `doctor` and the exit message
    of the daemon name inodes as the cause."""
    net = context.network(validators=1)
    node = net.nodes[0]
    node.stop()
    remove_sockets(node.folder)
    disk = SmallDisk(node.folder, 1024, 400)
    words = ["--data-dir", node.folder]

    def use_all_inodes():
        with pytest.raises(OSError, match="No space left"):
            for _ in range(400):
                os.close(tempfile.mkstemp(dir=node.folder)[0])

    def names_inodes(rows):
        row = finding(rows, "disk")
        assert not row["ok"] and "too few free inodes: 0 " in row["text"], row
        assert "space" not in row["text"].replace("Reclaim disk space", ""), row

    try:
        node.start()
        use_all_inodes()
        names_inodes(net.cli(*words, "health").data["checks"])
        node.kill()
        use_all_inodes()
        names_inodes(net.cli(*words, "doctor").data)
        done = subprocess.run(
            [os.path.join(context.build, "bcai-govd"), *words], timeout=20,
            stdin=subprocess.DEVNULL, capture_output=True, text=True)
        # The generic hint also mentions inodes, so match the specific note.
        assert "the file system has no free inodes" in done.stderr, done
        assert done.returncode == 1, done
    finally:
        net.down()
        disk.unmount()


@pytest.mark.root
def test_disk_full_for_the_log(context):
    """A log_file for which there is no room is a trouble that passes, by the exit
    code, and so is a disk that is read-only. One in a folder that does not exist is
    a fault of the configuration"""
    net = context.network(validators=1)
    node = net.nodes[0]
    node.stop()
    folder = os.path.join(context.folder, "logs")
    os.mkdir(folder)
    disk = SmallDisk(folder, 1, 4)

    def ends(log, code, says):
        done = subprocess.run(
            [os.path.join(context.build, "bcai-govd"), "--data-dir",
             node.folder, "--set", f"log_file={log}"], timeout=20,
            stdin=subprocess.DEVNULL, capture_output=True, text=True)
        if done.returncode != code or says not in done.stderr:
            raise Failure(f"{log}: exit {done.returncode}: {done.stderr}")

    try:
        for i in range(3):
            os.close(os.open(os.path.join(folder, str(i)), os.O_CREAT))
        ends(f"{folder}/log", 1, "No space left")
        subprocess.run(["mount", "-o", "remount,ro", folder], check=True)
        ends(f"{folder}/log", 1, "Read-only")
        ends(f"{folder}/none/log", 78, "No such file")
    finally:
        disk.unmount()
    node.start()


@pytest.mark.root
def test_disk_full(context):
    """A node whose disk is full stops or waits, never signs or tells what it
    could not write, and comes back when there is space"""
    net = context.network(voters=VOTERS, params=["standard.voting_ms=7000000"])
    number = net.propose("proposer")
    net.wait_state(number, "voting")
    victim = net.nodes[3]
    victim.stop()
    remove_sockets(victim.folder)
    disk = SmallDisk(victim.folder, 64)
    try:
        victim.start()
        with Load(net, [v[0] for v in VOTERS[:60]], [number]) as work:
            work.wait_acknowledged(10)
            filler = disk.fill()
            work.wait_acknowledged(100, 90)
            time.sleep(1)
        os.remove(filler)
        if victim.process.runs():
            print("the node kept running on the full disk")
            victim.kill()
        else:
            print("the node stopped on the full disk")
            victim.wait_gone(0, code=1)
        victim.start()
        invariants.height_everywhere(net.nodes)
        invariants.all_hold(net, "witness", number, work.acknowledged)
        invariants.same_state_root(net.nodes)
        wait_until("the node on the small disk signs again", 30, lambda: any(
            row["node_id"] == victim.node_id and row["online"]
            for row in net.nodes[0].rpc("validator.list")["validators"]))
    finally:
        net.down()
        disk.unmount()
    if os.path.ismount(victim.folder):
        raise Failure("the small disk is still mounted")


@pytest.mark.root
def test_reserve_lets_a_full_disk_compact_and_start(context):
    """On a full disk, the exit reason, `doctor` and the bundle name the cause and the cure,
    restarts leave the reserve alone, and `db compact` makes the node start again."""
    net = context.network(validators=1)
    node = net.nodes[0]
    node.stop()
    remove_sockets(node.folder)
    disk = SmallDisk(node.folder, 16)
    own = at(net, node.folder)
    try:
        node.start()
        refuses(own, [(["backup", "create", f"{node.folder}/backup"], 1, "256 MiB")])
        disk.fill()
        wait_until("the node stops", 60, lambda: not node.process.runs() or node.cli(
            "proposal", "submit", "--as", "alice_whale", "--title", "Full",
            "--description", "x" * 5000, "--timeout", "2") is None)
        node.alive = False
        node.wait_gone(10, code=1)
        assert "db compact" in finding(own("doctor", expect=6).data, "stopped")["text"]
        for _ in range(2):
            disk.fill()
            done = subprocess.run(
                [os.path.join(context.build, "bcai-govd"), "--data-dir", node.folder],
                timeout=20, stdin=subprocess.DEVNULL, capture_output=True, text=True)
            assert done.returncode == 1 and "db compact" in done.stderr, done
        rows = own("doctor", expect=6).data
        for name in "stopped", "config":
            assert "disk" in finding(rows, name)["text"], rows
            assert "db compact" in finding(rows, name)["text"], rows
        bundle = os.path.join(context.folder, "bundle.tar")
        own("debug", "bundle", bundle)
        with tarfile.open(bundle) as archive:
            assert b"db compact" in archive.extractfile("bcai-gov-debug/stopped.txt").read()
        assert int(own("db", "stats").data["reserve_bytes"]) >= 2 << 20
        assert "released the reserve" in own("db", "compact").err
        own("config", "check")
        node.start()
        net.propose("alice_whale")
        assert own("db", "stats").data["reserve_bytes"] == "0"

        # The same cure works when a wipe has left no database.
        node.stop()
        disk.resize(32)
        node.start()
        node.stop()
        own("db", "wipe", "--yes")
        disk.fill()
        assert "db compact" in own("config", "check", expect=6).data["error"]["message"]
        done = own("db", "compact")
        assert "released the reserve" in done.err and done.data["set_aside"], done.err
        own("config", "check")
    finally:
        net.down()
        disk.unmount()


@pytest.mark.root
def test_a_wipe_on_a_full_disk_keeps_an_accepted_transaction(context):
    """The other validator is down, so only this store has the transaction."""
    net = context.network(validators=2)
    peer, node = net.nodes
    node.stop()
    remove_sockets(node.folder)
    disk = SmallDisk(node.folder, 16)
    try:
        node.start()
        peer.stop()
        tx = node.cli("members", "name", "Kept", "--as", "alice_whale", "--wait", "accepted",
                      expect=0).data["tx"]
        node.stop()
        disk.fill()
        assert "cannot save" not in at(net, node.folder)("db", "wipe", "--full", "--yes").err
        disk.resize(32)
        peer.start(ready=False)
        node.start()
        wait_until("the transaction is finalised", 60,
                   lambda: peer.cli("tx", "show", tx).code == 0)
    finally:
        net.down()
        disk.unmount()
