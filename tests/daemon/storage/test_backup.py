"""Backups: of nodes that run and that do not, their secrets, what is refused."""

import functools
import gzip
import hashlib
import os
import pathlib
import re
import socket
import struct
import subprocess

import pytest

from lib import page
from lib.assertions import require
from lib.backups import at, wait_snapshot
from lib.daemon import Daemon
from lib.faults import start
from lib.guide import follow
from lib.network import Rpc, refuses, wait_until
from lib.page import Shell

PASSPHRASE = {"BCAI_GOV_PASSPHRASE": "of the backup"}
URL = "http://me:hunter2@127.0.0.1:1/v3/token77"
SNAPSHOT, PAGE, END = 7, 8, 9


def rewritten(data, change):
    """By doc/spec/backup.md, with other bodies and a hash that fits them."""
    place = data.index(0) + 1
    out = data[:place]
    while data[place] != END:
        kind, size = struct.unpack_from(">BQ", data, place)
        body = change(kind, data[place + 9:place + 9 + size])
        out += struct.pack(">BQ", kind, len(body)) + body
        place += 9 + size
    out += data[place:place + 9]
    return out + hashlib.blake2b(out, digest_size=32,
                                 key=b"bcai-gov/backup/1").digest()


def retitled(kind, body):
    return body.replace(b"A proposal", b"B proposal") if kind == PAGE else body


def uncertified(kind, body):
    """Finalizations and checkpoints get keys that nobody asks for."""
    if kind != PAGE:
        return body
    return body.replace(b"\tf" + bytes(7), b"\tg" + bytes(7)).replace(
        b"\tk" + bytes(7), b"\tj" + bytes(7))


@pytest.mark.slow
def test_backup_refused(context):
    """What is no sound backup is named for what it is and restores nothing;
    no file is overwritten, and a full disk leaves none"""
    net, _ = start(context, validators=1)
    node, here = net.nodes[0], pathlib.Path(context.folder)
    good, bad, target = str(here / "good"), here / "bad", here / "target"
    wait_snapshot(node.folder)
    net.propose("proposer")
    height = node.height()

    def is_fresh():
        pathlib.Path(good).unlink(missing_ok=True)
        made = at(net, node.folder)("backup", "create", good).data
        return int(made["snapshot_height"]) >= height
    # Unasked, the node makes the next one after a minute.
    wait_until("a backup has a new snapshot", 40, is_fresh, 0.5)
    data = pathlib.Path(good).read_bytes()
    require(rewritten(data, lambda _, body: body) == data, "not as specified")
    for content, says in [
            (b"", "empty"), (b"hello", "no backup"),
            (gzip.compress(data), "compressed"), (data[:-40], "cut short"),
            (data + b"\n", "goes on"),
            (data.replace(b"holds", b"folds", 1), "another hash"),
            (data.replace(b"backup 1", b"backup 2", 1), "version 2"),
            (rewritten(data, lambda k, b: b * (1 + (k == PAGE))), "damaged"),
            (rewritten(data, lambda k, b: b[:99] + bytes([b[99] ^ 1]) + b[100:]
                       if k == SNAPSHOT else b), "chunk 0"),
            (rewritten(data, lambda k, b: b + b"\x64" + b"z" * 100 + b"\0"
                       if k == PAGE else b), "damaged from byte"),
            (rewritten(data, retitled), "is not the one")]:
        bad.write_bytes(content)
        refuses(at(net, target), [(["backup", "verify", str(bad)], 6, says),
                                  (["restore", str(bad)], 6, says)])
    other = ["--genesis-hash", "00" * 32]
    refuses(at(net, node.folder), [
        (["backup", "create", good], 1, "exists"),
        (["backup", "create", str(here)], 1, "is a folder"),
        (["backup", "create", str(here / "no" / "b")], 5, "no/b"),
        (["backup", "create", "-"], 3, "name a file"),
        (["backup", "verify", node.folder], 3, "is a folder"),
        (["backup", "verify", good, *other], 6, "genesis"),
        (["backup", "verify", good, "--with-keys"], 6, "holds no keys"),
        (["restore", str(here / "unread"), "--replace"], 1, "held by process")])
    refuses(at(net, target), [(["restore", good, *other], 6, "genesis")])
    for folder, words in [(node.folder, ["backup", "create", target / "b"]),
                          (target, ["restore", good])]:
        done = subprocess.run(
            ["prlimit", "--fsize=9000", f"{context.build}/bcai-gov",
             "--data-dir", folder, *words],
            capture_output=True, text=True, check=False)
        require("disk is full" in done.stderr, done)
    left = [path.name for path in target.rglob("*") if path.is_file()]
    require(left == ["LOCK"], left)
    at(net, here / "other")("init", "--chain-id", "other")
    refuses(at(net, here / "other"),
            [(["restore", good, "--replace"], 6, "another network")])


def test_backup_secrets(context):
    """Keys and credentials are in a backup only when asked, and then encrypted;
    a restore overwrites no key, and brings none back that has moved"""
    net = context.network(validators=1)
    node, here = net.nodes[0], pathlib.Path(context.folder)
    own, plain, keyed = at(net, node.folder), here / "plain", here / "keyed"
    keys, config = pathlib.Path(node.folder, "keys"), here / "elsewhere.yaml"
    config.write_text(f"# {URL}\n")
    with open(os.path.join(node.folder, "config.yaml"), "a") as file:
        file.write(f"# {URL}\n# smtps://me:mailword@mail.invalid\n")
    own("--keys", str(keys), "key", "new", "owner")
    seed = bytes.fromhex(own("--keys", str(keys), "key", "export", "node",
                             "--yes").data["seed"])
    own("backup", "create", str(plain))
    words = ["backup", "create", str(keyed), "--with-keys"]
    own(*words, expect=4)
    own(*words, "--config", str(config), environment=PASSPHRASE)
    for secret in seed, b"hunter2", b"token77", b"mailword":
        require(secret not in plain.read_bytes() + keyed.read_bytes(), secret)

    made = at(net, here / "a")("restore", str(keyed), "--without-keys").data
    require(made["lacks_credentials"] and made["node_id"] != node.node_id, made)
    refuses(functools.partial(at(net, here / "a"), environment=PASSPHRASE),
            [(["restore", str(keyed), "--replace"], 1, "not the key in")])
    (here / "a/keys/node.key").unlink()
    refuses(at(net, here / "a"),
            [(["restore", str(plain), "--replace"], 1, "put that key back")])

    new = at(net, here / "b")
    refuses(new, [(["restore", str(keyed)], 4, "--without-keys"),
                  (["restore", str(plain), "--encrypt"], 4, "passphrase")])
    new("restore", str(keyed), expect=4,
        environment={"BCAI_GOV_PASSPHRASE": "wrong"})
    made = new("restore", str(keyed), environment=PASSPHRASE).data
    require(not made["lacks_credentials"] and not made["has_sign_log"], made)
    for name, was in [("config.yaml", config),
                      ("keys/node.key", keys / "node.key"),
                      ("keys/owner.key", keys / "owner.key")]:
        require((here / "b" / name).read_bytes() == was.read_bytes(), name)
    node.stop()
    own("validator", "export", str(here / "moved"), "--yes")
    refuses(own, [(["restore", str(keyed), "--replace"], 1, "has moved")])


def test_backup_stalled_reader(context):
    """A reader that takes nothing holds up neither votes nor a stop, and the
    next backup only while it is there"""
    net, numbers = start(context, validators=1)
    node, file = net.nodes[0], os.path.join(context.folder, "backup")
    # More than a socket holds.
    with open(os.path.join(node.folder, "genesis.json"), "a") as genesis:
        genesis.write(" " * (8 << 20))

    def stall():
        with Rpc(node.socket) as connection:
            connection.send("backup.stream")
            return socket.socket(
                fileno=socket.recv_fds(connection.socket, 1, 1)[1][0])

    with stall():
        net.vote([str(numbers[0]), "for"], ["witness"])
        refuses(node.cli, [(["backup", "create", file], 1, "another backup")])
    wait_until("it is told", 30, lambda: "reader has gone" in node.log())
    node.cli("backup", "create", file, expect=0)
    with stall():
        node.stop()
    node.cli("backup", "create", file + "2", expect=2)


def test_backup_without_snapshot(context):
    """A damaged snapshot is named; without it the data of a stopped node is
    proven from the genesis"""
    net, _ = start(context, validators=1)
    node, here = net.nodes[0], pathlib.Path(context.folder)
    wait_snapshot(node.folder)
    node.stop()
    for snapshot in sorted(pathlib.Path(node.folder).glob("snapshots/[0-9]*"),
                           key=lambda path: -int(path.name)):
        data = bytearray(snapshot.read_bytes())
        data[99] ^= 1
        snapshot.write_bytes(data)
        says = f"snapshots/{snapshot.name} is damaged"
        refuses(at(net, node.folder),
                [(["db", "check"], 6, says),
                 (["backup", "create", str(here / "b")], 6, says)])
        snapshot.unlink()
    made = at(net, node.folder)("backup", "create", str(here / "b")).data
    require(made["snapshot_height"] == "0" != made["blocks"], made)
    (here / "c").write_bytes(rewritten((here / "b").read_bytes(), uncertified))
    refuses(net.cli, [(["backup", "verify", str(here / "c")], 6,
                       "no certificate covers")])
    at(net, here / "new")("restore", str(here / "b"))
    checks = [at(net, folder)("db", "check").data
              for folder in (node.folder, here / "new")]
    require(checks[0] == checks[1], checks)
    with Daemon(context, str(here / "new")) as new:
        wait_until("it runs", 30,
                   lambda: new.rpc("node.status")["height"] == made["height"])


def test_backup_guide(context):
    """Backing up and restoring print what their page shows"""
    net, _ = start(context)
    node = net.nodes[3]
    wait_snapshot(node.folder)
    page.VOLATILE[:0] = [
        (r"(?m)^(writing|reading|checking|restoring) .*\n", ""),
        (r"[\d,]+ (byte|block|transaction|checkpoint)s?", r"SOME \1")]

    class Operator(Shell):
        def run(self, command):
            output, code = super().run(command)
            if command.endswith(" stop"):
                node.alive = False
                node.wait_gone(30, 0)
            return re.sub(r"(?m)^\[\d+\].*\n|.*\x1b\[K\n", "", output), code

        def close(self):
            super().run("kill $(jobs -p); wait")
            super().close()

    follow(
        context, "doc/operations/backup.md", shell_class=Operator, pause=0,
        names={"/srv/gov": node.folder, "our-coop": net.chain_id},
        environment={"GENESIS": node.status()["genesis_hash"]})
