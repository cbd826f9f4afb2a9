"""Nodes restored from backups: the data they serve, what they sign, and interrupted
restores."""

import ctypes
import ctypes.util
import itertools
import os
import pathlib
import re
import shutil
import signal
import subprocess

import pytest

from lib import ended_votes
from lib.assertions import require
from lib.backups import at, wait_snapshot
from lib.daemon import Daemon, peer_address
from lib.faults import load, nobody_contradicts, settle, signs, start
from lib.founders import free_ports
from lib.network import refuses, wait_until
from lib.preload import preload
from lib.pruning import wait_pruned


def wait_level(follower, source):
    def state(node):
        status = node.rpc("node.status")
        return status["height"], status["state_height"], status["state_root"]
    wait_until("the states are equal", 60,
               lambda: state(follower) == state(source))


def lose_all_but_the_key(node):
    key = pathlib.Path(node.folder, "keys", "node.key")
    key.rename(node.folder + ".key")
    shutil.rmtree(node.folder)
    key.parent.mkdir(parents=True)
    os.rename(node.folder + ".key", key)


@pytest.mark.core
def test_restore_validator(context):
    """A validator that every quorum needs is restored under load. With its sign log it
    resumes signing, without the log only after `key recover-sign-log`, and it never
    double-signs."""
    net, numbers = start(context, proposals=6, validators=3)
    node, file = net.nodes[1], os.path.join(context.folder, "backup")
    own, folder = at(net, node.folder), pathlib.Path(node.folder)
    with load(net, numbers) as work:
        work.wait_acknowledged(10)
        own("backup", "create", file)
        work.wait_acknowledged(10)
        node.kill()
        for name in "chain-1.mark", "chain-1.0x12345678.journal":
            (folder / name).write_text("7\n")
        log = (folder / "keys/sign.log").read_bytes()
        refuses(own, [(["restore", file], 1, "--replace")])
        own("restore", file, "--replace")
        require((folder / "keys/sign.log").read_bytes() == log, "another log")
        left = [path.suffix for path in folder.glob("chain-*")]
        require(left == [".journal"], left)
        node.start()
        work.wait_acknowledged(10)

        node.kill()
        lose_all_but_the_key(node)
        own("restore", file)
        node.start(ready=False)
        wait_level(node, net.nodes[0])
        require(not signs(node), "it signs without a log")
        node.stop()
        own("key", "recover-sign-log", "--yes")
        node.start()
        work.wait_acknowledged(10)
    settle(net, numbers, work.acknowledged)
    nobody_contradicts(net)


def test_restore_all(context):
    """Networks of one and of four validators are restored from backups of different
    ages. After `key recover-sign-log`, they continue from the newest backup."""
    for validators in 1, 4:
        net, numbers = start(context, validators=validators)
        for node in net.nodes:
            newest = node.cli("backup", "create", node.folder + ".backup",
                              expect=0).data["height"]
            block = node.rpc("block.get", height=newest)["hash"]
            net.vote([str(numbers[0]), "for"], [f"voter{node.index}"])
        for node in net.nodes:
            node.kill()
        for node in reversed(net.nodes):
            lose_all_but_the_key(node)
            at(net, node.folder)("restore", node.folder + ".backup")
            at(net, node.folder)("key", "recover-sign-log", "--yes")
            node.start(ready=False)
        settle(net, numbers, None)
        nobody_contradicts(net)
        require(net.nodes[0].rpc("block.get", height=newest)["hash"] == block,
               "the newest backup's block is lost")
        wait_until("the restore is reported", 60,
                   lambda nodes=net.nodes: any("restored_ms" in node.status() for node in nodes))


def test_restore_never_advises_deleting_keys(context):
    """A restore into a directory with keys or a database never advises deleting or
    moving the keys or the sign log, whether it succeeds or is refused."""
    net = context.network(validators=1)
    node, folder = net.nodes[0], pathlib.Path(net.nodes[0].folder)
    file, other = (os.path.join(context.folder, name) for name in ("backup", "other"))
    environment = {**os.environ, "BCAI_GOV_PASSPHRASE": "of the backup"}
    node.stop()
    at(net, folder)("backup", "create", file, "--with-keys", environment=environment)
    sign_log = (folder / "keys/sign.log").read_bytes()
    # The only phrases that may mention removal, in a message or in its hint.
    allowed = ["use --replace to move it to db/before-restore; keep the directory and its keys",
               "you can delete that subdirectory (never keys/ or the sign log)",
               "snapshots/before-restore; you can delete that subdirectory too",
               "do not delete it"]

    def restore(target, code, wanted, *options):
        done = subprocess.run(
            [f"{context.build}/bcai-gov", "--data-dir", target, "restore", file, *options],
            env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True,
            timeout=60, check=False)
        text = " ".join((done.stdout + done.stderr).split())
        assert done.returncode == code and wanted in text, done
        assert "another location" not in text, text
        for phrase in allowed:
            text = text.replace(phrase, "")
        assert not re.search(r"\b(delet|remov|mov|wip|eras|discard|rm\b)", text, re.I), text

    restore(folder, 1, "keep the directory and its keys")
    restore(folder, 0, f"before you start the node: bcai-gov --data-dir {folder} key "
            "recover-sign-log --replace", "--replace")
    original = {path.name: path.read_bytes() for path in folder.glob("db/before-restore/*")}
    restore(folder, 0, "never keys/ or the sign log", "--replace")
    restore(folder, 0, f"an earlier restore replaced is in {folder}/db/before-restore-2", "--replace")
    assert {f"{folder}/db/before-restore{number}" for number in ("", "-1", "-2")} <= {
        row["path"] for row in at(net, folder)("db", "stats").data["set_aside"]}
    assert original == {path.name: path.read_bytes() for path in folder.glob("db/before-restore-1/*")}
    shutil.rmtree(folder / "db")
    restore(folder, 0, "the existing sign log was kept; if it refers to blocks")
    assert (folder / "keys/sign.log").read_bytes() == sign_log

    restore(other + ".new", 0, "has a new key", "--without-keys")
    restore(other, 0, "does not name this node", "--without-keys")
    restore(other, 1, "differs from the key in the backup; keep it", "--replace")
    os.remove(f"{other}/keys/node.key")
    restore(other, 1, "do not delete it: put that key back", "--replace")


def change_store(folder, delete, put):
    """Delete and add keys in the LevelDB of a stopped node. Added keys have an empty
    value."""
    lib = ctypes.CDLL(ctypes.util.find_library("leveldb"))
    error, size = ctypes.c_char_p(), ctypes.c_size_t

    def call(name, *arguments):
        function = getattr(lib, "leveldb_" + name)
        function.restype = ctypes.c_void_p
        result = ctypes.c_void_p(function(*arguments))
        require(not error.value, error.value)
        return result

    fails, how = ctypes.byref(error), call("writeoptions_create")
    db = call("open", call("options_create"), f"{folder}/db".encode(), fails)
    for key in delete:
        call("delete", db, how, key, size(len(key)), fails)
    for key in put:
        call("put", db, how, key, size(len(key)), b"", size(0), fails)
    call("close", db)


def test_restore_unproven_survivor(context):
    """A network continues from copies of a pruned database that has no state snapshot,
    no certificate for its last block, and an oversized key."""
    net = ended_votes.network(context, "checkpoint.blocks=1", validators=3,
                              settings=["keep=1s"])
    node, file = net.nodes[0], os.path.join(context.folder, "backup")
    own = at(net, node.folder)
    net.propose(ended_votes.NAMES[0])
    first = node.height()
    for name in ended_votes.NAMES[1:4]:
        net.propose(name)
    wait_pruned(node, first)
    for each in net.nodes:
        each.stop()
    last = int(own("db", "check").data["height"])
    change_store(node.folder, put=[b"u" * 1024], delete=[
        kind + last.to_bytes(8, "big") for kind in (b"f", b"k")])
    shutil.rmtree(f"{node.folder}/snapshots")
    refuses(own, [(["backup", "create", file], 6, "copy db")])
    for each in net.nodes[1:]:
        shutil.rmtree(f"{each.folder}/db")
        shutil.rmtree(f"{each.folder}/snapshots", ignore_errors=True)
        shutil.copytree(f"{node.folder}/db", f"{each.folder}/db")
    for each in net.nodes:
        os.remove(f"{each.folder}/keys/sign.log")
        at(net, each.folder)("key", "recover-sign-log", "--yes")
        each.start(ready=False)
    wait_until("all sign", 60, lambda: all(map(signs, net.nodes)))
    net.propose(ended_votes.NAMES[4])
    wait_snapshot(node.folder)
    made = own("backup", "create", file).data
    require(int(made["height"]) > last, made)
    nobody_contradicts(net)


def test_restored_node_serves_state_sync(context):
    """A node that joined by state sync is checked, backed up and restored. Another node
    can then join with the restored node as its only peer."""
    net, numbers = start(context, validators=1)
    node = net.nodes[0]
    first, second, third, file = (os.path.join(context.folder, name)
                                  for name in ("1", "2", "3", "backup"))
    genesis = ["--genesis-hash", node.status()["genesis_hash"]]
    wait_snapshot(node.folder)
    at(net, first)("join", peer_address(node), *genesis)
    bare = at(net, first)("backup", "create", file + ".bare").data
    require(bare["blocks"] == "0" != bare["height"], bare)
    with Daemon(context, first) as joined:
        net.vote([str(numbers[0]), "for"], ["voter0", "voter1"])
        wait_level(joined, node)
        made = at(net, first)("backup", "create", file).data
    # The command reads every page; on a busy machine one may end after a row.
    listing = ["vote", "list", str(numbers[0])]
    votes = node.cli(*listing, expect=0).data
    node.stop()
    restored = at(net, second)("restore", file, *genesis).data
    for found in (at(net, second)("db", "check").data,
                  net.cli("backup", "verify", file, "--full", expect=0).data):
        require(found["state_root"] == made["state_root"] and
               int(found["linked_blocks"]) + int(found["blocks"]) ==
               int(made["height"]) - int(bare["height"]) > 0, found)
    address = f"127.0.0.1:{free_ports(1)[0]}"
    with Daemon(context, second, listen=address) as source:
        wait_until("it runs", 30, lambda: source.rpc("node.status"))
        at(net, third)("join", f"{restored['node_id']}@{address}", *genesis)
        with Daemon(context, third) as last:
            wait_level(last, source)
            theirs = at(net, third)(*listing).data
            require(len(votes) == 2 and theirs == votes, (theirs, votes))
    shutil.rmtree(os.path.join(first, "snapshots"))
    refuses(at(net, first), [(["db", "check"], 6, "no state snapshot proves")])


def test_restore_pruned(context):
    """A backup taken during pruning restores the ballots of closed votes whose blocks
    were pruned."""
    net = ended_votes.network(context, "checkpoint.blocks=1", validators=1,
                              settings=["keep=1s"])
    node, file = net.nodes[0], os.path.join(context.folder, "backup")
    numbers = ended_votes.open_votes(net, 2)
    voted = node.height()
    ended_votes.end_votes(net, numbers)
    before = ended_votes.answers(node, numbers)
    wait_pruned(node, voted)
    node.cli("backup", "create", file, expect=0)
    found = net.cli("backup", "verify", file, "--full", expect=0).data
    require(found["closed_votes"] == "2" and found["first_height"] != "1", found)
    node.stop()
    lose_all_but_the_key(node)
    at(net, node.folder)("restore", file)
    node.start(ready=False)
    require(ended_votes.answers(node, numbers) == before, "other answers")


def killed_at(context, step, folder, *words):
    """Run the command and kill it at `step`. Returns False if it finished before that
    step."""
    done = subprocess.run(
        [f"{context.build}/bcai-gov", "--data-dir", folder, *words],
        env={**os.environ, "BCAI_KILL_AT": str(step),
             "LD_PRELOAD": preload(context, "killstep.so")},
        capture_output=True, check=False)
    require(done.returncode in (0, -signal.SIGKILL), done)
    return done.returncode != 0


def root_unless_half(context, net, folder):
    """The state root, or None if the restore is incomplete. In that case, check that
    the daemon refuses to start."""
    checked = at(net, folder)("db", "check", expect=None)
    if checked.code == 0:
        return checked.data["state_root"]
    done = subprocess.run([f"{context.build}/bcai-govd", "--data-dir", folder],
                          capture_output=True, text=True, timeout=30,
                          check=False)
    require("run `bcai-gov restore` again" in done.stderr or
           "genesis.json is missing" in done.stderr, done)
    return None


@pytest.mark.critical
def test_restore_killed(context):
    """A restore that is killed at any of its more than 50 steps leaves the old node,
    the new node, or a directory in which the daemon refuses to start. The next run
    completes the restore."""
    net, numbers = start(context, validators=1)
    node, here = net.nodes[0], pathlib.Path(context.folder)
    file, folder, disk = str(here / "backup"), here / "target", here / "disk"
    wait_snapshot(node.folder)
    require(killed_at(context, 1, node.folder, "backup", "create", file) and
           not os.path.exists(file), "a killed backup has its name")
    new = node.cli("backup", "create", file, expect=0).data["state_root"]
    net.vote([str(numbers[0]), "for"], ["witness"])
    node.stop()
    kills = 0
    for old in None, root_unless_half(context, net, node.folder):
        words, seen = ["restore", file, *["--replace"] * bool(old)], set()
        for step in itertools.count(1):
            for path in folder, disk:
                shutil.rmtree(path, ignore_errors=True)
            if old:
                shutil.copytree(node.folder, folder)
                (folder / "db").rename(disk)
                (folder / "db").symlink_to(disk)
            if not killed_at(context, step, folder, *words):
                break
            kills += 1
            root = root_unless_half(context, net, folder)
            seen.add(root)
            if root != new:
                killed_at(context, 0, folder, *words)
                require(root_unless_half(context, net, folder) == new, step)
            for name in ["keys/node.key", "keys/sign.log", "config.yaml",
                         "snapshots/[0-9]*",
                         *["../disk/before-restore/CURRENT"] * bool(old)]:
                require(list(folder.glob(name)), f"step {step}: no {name}")
            require(not list(folder.glob("keys/*.key.*")), "a stray key")
        require(seen == {old, None, new}, seen)
    require(kills >= 50, kills)
    own = pathlib.Path(node.folder)
    for step in itertools.count(1):
        require(killed_at(context, step, own, *words), "the restore finished")
        if (own / "restoring/keys").exists():
            break
    node.start()
    require(not list(own.rglob("restoring")), "a start leaves a restore's files")


@pytest.mark.parametrize("validators, anchor_only, is_advised",
                         [(1, "false", True), (1, "true", False), (2, "false", False)])
def test_restore_advises_rotation_only_if_withdrawals_wait(context, validators, anchor_only, is_advised):
    net = context.network(validators=validators)
    node, file = net.nodes[0], os.path.join(context.folder, "backup")
    own = at(net, node.folder)
    own("backup", "create", file)
    node.stop()
    contracts = "".join(f', {name}: "0x{str(i) * 40}"' for i, name in enumerate(
        ("gateway", "treasury", "vault", "parameters", "token"), 1))
    with open(f"{node.folder}/config.yaml", "a") as config:
        config.write('main_chain:\n  - {chain_id: 31337, endpoints: ["http://127.0.0.1:1"], '
                     f"anchor_only: {anchor_only}{contracts}}}\n")
    assert ("withdrawals wait" in own("restore", file, "--replace").err) == is_advised
