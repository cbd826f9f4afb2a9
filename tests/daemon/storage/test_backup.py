"""Backups of running and stopped nodes: their secrets, and the files that are
rejected."""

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
from lib.guide import PRESET, follow
from lib.inputs import FIRST_ACCOUNT
from lib.network import Rpc, refuses, wait_until
from lib.page import Shell

PASSPHRASE = {"BCAI_GOV_PASSPHRASE": "of the backup"}
URL = "http://me:hunter2@127.0.0.1:1/v3/token77"
SNAPSHOT, PAGE, END = 7, 8, 9


def rewritten(data, change):
    """The backup with `change` applied to each section's body, and a matching checksum.
    Follows doc/spec/backup.md."""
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
    """Hide the finalizations and checkpoints by storing them under unused keys."""
    if kind != PAGE:
        return body
    return body.replace(b"\tf" + bytes(7), b"\tg" + bytes(7)).replace(
        b"\tk" + bytes(7), b"\tj" + bytes(7))


def test_backup_refused(context):
    """An invalid backup is rejected with its cause and restores nothing. No file is
    overwritten, and a full disk leaves no partial file."""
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
    # Without a backup request, the node would create the next snapshot after a minute.
    wait_until("a backup has a new snapshot", 40, is_fresh, 0.5)
    data = pathlib.Path(good).read_bytes()
    require(rewritten(data, lambda _, body: body) == data, "not as specified")
    for content, says in [
            (b"", "empty"), (b"hello", "not a backup"),
            (gzip.compress(data), "compressed"), (data[:-40], "truncated"),
            (data + b"\n", "trailing data"),
            (data.replace(b"contains", b"cantains", 1), "checksum does not match"),
            (data.replace(b"backup 1", b"backup 3", 1), "version 3"),
            (rewritten(data, lambda k, b: b * (1 + (k == PAGE))), "corrupt"),
            (rewritten(data, lambda k, b: b[:99] + bytes([b[99] ^ 1]) + b[100:]
                       if k == SNAPSHOT else b), "chunk 0"),
            (rewritten(data, lambda k, b: b + b"\x64" + b"z" * 100 + b"\0"
                       if k == PAGE else b), "corrupt at or after byte")]:
        bad.write_bytes(content)
        refuses(at(net, target), [(["backup", "verify", str(bad)], 6, says),
                                  (["restore", str(bad)], 6, says)])
    # The title is both in the state and in a batch before the snapshot.
    bad.write_bytes(rewritten(data, retitled))
    refuses(at(net, target), [
        (["backup", "verify", str(bad)], 6, "batch does not match its digest"),
        (["restore", str(bad)], 6, "does not match the result of replaying")])
    other = ["--genesis-hash", "00" * 32]
    refuses(at(net, node.folder), [
        (["backup", "create", good], 1, "exists"),
        (["backup", "create", str(here)], 1, "is a directory"),
        (["backup", "create", str(here / "no" / "b")], 5, "no/b"),
        (["backup", "create", "-"], 3, "specify a file name"),
        (["backup", "verify", node.folder], 3, "is a directory"),
        (["backup", "verify", good, *other], 6, "genesis"),
        (["backup", "verify", good, "--with-keys"], 6, "contains no keys"),
        (["restore", str(here / "unread"), "--replace"], 1, "locked by process")])
    refuses(at(net, target), [(["restore", good, *other], 6, "genesis")])
    for folder, words in [(node.folder, ["backup", "create", target / "b"]),
                          (target, ["restore", good])]:
        done = subprocess.run(
            ["prlimit", "--fsize=9000", f"{context.build}/bcai-gov",
             "--data-dir", folder, *words],
            capture_output=True, text=True, check=False)
        require("not enough disk space" in done.stderr, done)
    left = [path.name for path in target.rglob("*") if path.is_file()]
    require(left == ["LOCK"], left)
    at(net, here / "other")("init", "--chain-id", "other", *FIRST_ACCOUNT)
    refuses(at(net, here / "other"),
            [(["restore", good, "--replace"], 6, "differs from the genesis")])


def test_backup_secrets(context):
    """A backup contains keys and credentials only with a passphrase, and then encrypted. A
    restore neither overwrites a key nor brings back a key that was exported."""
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
            [(["restore", str(keyed), "--replace"], 1, "differs from the key in")])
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
    refuses(own, [(["restore", str(keyed), "--replace"], 1, "moved the key")])


def test_backup_stalled_reader(context):
    """A client that stops reading a backup blocks neither ballots nor shutdown, and
    blocks the next backup only until it disconnects."""
    net, numbers = start(context, validators=1)
    node, file = net.nodes[0], os.path.join(context.folder, "backup")
    # Make the backup larger than the socket's buffer.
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
    wait_until("the disconnect is logged", 30, lambda: "the client disconnected" in node.log())
    node.cli("backup", "create", file, expect=0)
    with stall():
        node.stop()
    node.cli("backup", "create", file + "2", expect=2)


def test_backup_without_snapshot(context):
    """A corrupt state snapshot is reported by name. Without a snapshot, the data of a
    stopped node is verified from the genesis."""
    net, _ = start(context, validators=1)
    node, here = net.nodes[0], pathlib.Path(context.folder)
    wait_snapshot(node.folder)
    node.stop()
    for snapshot in sorted(pathlib.Path(node.folder).glob("snapshots/[0-9]*"),
                           key=lambda path: -int(path.name)):
        data = bytearray(snapshot.read_bytes())
        data[99] ^= 1
        snapshot.write_bytes(data)
        says = f"snapshots/{snapshot.name} is corrupt"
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


@pytest.mark.operations_guide
def test_backup_guide(context):
    """The commands that make, verify and restore a backup print what the guides show."""
    net, _ = start(context, preset=PRESET)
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
            output = re.sub(r"(?m)^\[\d+\].*\n|.*\x1b\[K\n", "", output)
            return output, code

        def close(self):
            super().run("kill $(jobs -p); wait")
            super().close()

    follow(
        context, ["doc/operations/backup.md", "doc/operations/recovery.md"],
        r"\A# Backups$.*|^## Restore from a backup$.*?(?=^## )", shell_class=Operator, pause=0,
        names={"/srv/gov": node.folder, "our-coop": net.chain_id},
        environment={"GENESIS": node.status()["genesis_hash"]})
