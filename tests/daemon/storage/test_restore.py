"""Nodes made of backups: what they serve, what they sign, and kills on the way."""

import ctypes
import ctypes.util
import itertools
import os
import pathlib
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
    """A validator that every vote needs is restored under load: with its sign
    log it goes on, without it only after key recall; nobody signs twice"""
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
        refuses(own, [(["restore", file, "--replace"], 1, "before-restore")])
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
        own("key", "recall", "--yes")
        node.start()
        work.wait_acknowledged(10)
    settle(net, numbers, work.acknowledged)
    nobody_contradicts(net)


@pytest.mark.slow
def test_restore_all(context):
    """A network of one, and one of four with backups of different ages, go on
    from the newest once key recall was said"""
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
            at(net, node.folder)("key", "recall", "--yes")
            node.start(ready=False)
        settle(net, numbers, None)
        nobody_contradicts(net)
        require(net.nodes[0].rpc("block.get", height=newest)["hash"] == block,
               "the newest backup's block is lost")


def change_store(folder, delete, put):
    """In the LevelDB of a stopped node; what is put has an empty value."""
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


@pytest.mark.slow
def test_restore_unproven_survivor(context):
    """A network goes on from copies of a pruned store that has neither a
    snapshot nor the certificate of its last block, and a key too long"""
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
        at(net, each.folder)("key", "recall", "--yes")
        each.start(ready=False)
    wait_until("all sign", 60, lambda: all(map(signs, net.nodes)))
    net.propose(ended_votes.NAMES[4])
    wait_snapshot(node.folder)
    made = own("backup", "create", file).data
    require(int(made["height"]) > last, made)
    nobody_contradicts(net)


def test_restore_is_a_source(context):
    """A node that joined by a snapshot is checked, backed up and restored, and
    is then all that the next one joins from"""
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
    refuses(at(net, first), [(["db", "check"], 6, "no snapshot proves")])


@pytest.mark.slow
def test_restore_pruned(context):
    """A node is backed up while it prunes; restored, it has the ballots of
    closed votes whose blocks are gone"""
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
    """False when it came to its end before."""
    done = subprocess.run(
        [f"{context.build}/bcai-gov", "--data-dir", folder, *words],
        env={**os.environ, "BCAI_KILL_AT": str(step),
             "LD_PRELOAD": f"{context.build}/tests/daemon/programs/killstep.so"},
        capture_output=True, check=False)
    require(done.returncode in (0, -signal.SIGKILL), done)
    return done.returncode != 0


def root_unless_half(context, net, folder):
    checked = at(net, folder)("db", "check", expect=None)
    if checked.code == 0:
        return checked.data["state_root"]
    done = subprocess.run([f"{context.build}/bcai-govd", "--data-dir", folder],
                          capture_output=True, text=True, timeout=30,
                          check=False)
    require("restore again" in done.stderr or
           "genesis.json is missing" in done.stderr, done)
    return None


@pytest.mark.slow
def test_restore_killed(context):
    """Killed at each of its steps, over 50 in all, a restore leaves the old
    node, the new one, or nothing that starts; the next run completes it"""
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
        require(killed_at(context, step, own, *words), "it came to its end")
        if (own / "restoring/keys").exists():
            break
    node.start()
    require(not list(own.rglob("restoring")), "a start leaves a restore's files")
