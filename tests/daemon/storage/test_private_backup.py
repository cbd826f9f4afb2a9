"""Encrypted backups of private networks, and the keys that a backup includes by default."""

import bz2
import contextlib
import ctypes
import hashlib
import lzma
import os
import pathlib
import re
import shutil
import struct
import subprocess
import zlib
from collections.abc import Callable

import pytest

from lib.backups import at
from lib.basics import wait_until
from lib.context import Context
from lib.inputs import FIRST_ACCOUNT
from lib.network import refuses
from lib.one_server import DOMAIN
from lib.raw_peer import SEED_OFFSET, sodium
from lib.site_directory import Site, found

NO_SECRET, CHECK_FAILED = 4, 6
NAME, TITLE, REASON = "Zebulon Quartermaine", "Expel the treasurer", "he is my brother"
PERSONAL = {text.encode() for text in (NAME, "Rosalind Registrar", TITLE, REASON, "Club: North", DOMAIN)}
MAIL = b"zebulon@example.org"
ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
LABEL_BYTES, SLOTS, SLOT_BYTES, SEGMENT_BYTES, SEGMENT_EXTRA = 100, 161, 80, 8192, 41
DECOMPRESSORS: dict[bytes, Callable[[bytes], bytes]] = {
    rb"\x1f\x8b|\x78[\x01\x5e\x9c\xda]": lambda data: zlib.decompressobj(47).decompress(data),
    rb"BZh": lambda data: bz2.BZ2Decompressor().decompress(data),
    rb"\xfd7zXZ": lambda data: lzma.LZMADecompressor().decompress(data)}


def revealed(data: bytes) -> set[bytes]:
    """The personal texts in the data, or in any compressed stream within it."""
    views = [data]
    for magic, decompress in DECOMPRESSORS.items():
        for match in re.finditer(magic, data):
            with contextlib.suppress(zlib.error, OSError, lzma.LZMAError):
                views.append(decompress(data[match.start():]))
    return {text for text in (*PERSONAL, MAIL) if any(text in view for view in views)}


def seed_of(path: pathlib.Path) -> bytes:
    return path.read_bytes()[SEED_OFFSET:SEED_OFFSET + 32]


def recovery_code(seed: bytes) -> str:
    """The code as the web app prints it."""
    checksum = hashlib.blake2b(seed, digest_size=32, key=b"bcai-gov/recovery-code/1").digest()[:3]
    number = int.from_bytes(seed + checksum, "big")
    code = "".join(ALPHABET[number >> shift & 31] for shift in range(275, -1, -5))
    return "-".join(re.findall("....", code))


def secret(site: Site, name: str, text: str) -> tuple[str, str]:
    path = site.home / f"{name}.txt"
    path.touch(0o600)
    path.write_text(text + "\n")
    return "--passphrase-file", str(path)


def slots_start(data: bytes) -> int:
    envelope = data.index(0) + 1 + LABEL_BYTES
    return envelope + int.from_bytes(data[envelope - 4:envelope], "big")


def decrypt(data: bytes, seed: bytes) -> bytes:
    """The contents, as a recipient reads them by doc/spec/backup.md."""
    public, private, key = (ctypes.create_string_buffer(size) for size in (32, 64, 32))
    sodium.crypto_sign_seed_keypair(public, private, seed)
    assert sodium.crypto_sign_ed25519_pk_to_curve25519(public, public.raw) == 0
    sodium.crypto_sign_ed25519_sk_to_curve25519(private, private.raw)
    start = slots_start(data)
    end = start + SLOTS * SLOT_BYTES
    assert any(sodium.crypto_box_seal_open(key, data[i:i + SLOT_BYTES], ctypes.c_ulonglong(SLOT_BYTES),
                                           public, private) == 0 for i in range(start, end, SLOT_BYTES))
    file_hash = hashlib.blake2b(data[:start], digest_size=32, key=b"bcai-gov/backup/2").digest()
    assert data[end:end + 32] == hashlib.blake2b(file_hash + data[start:end], digest_size=32,
                                                 key=b"bcai-gov/backup-slots/2").digest()
    contents, size = b"", SEGMENT_BYTES + SEGMENT_EXTRA
    for index, offset in enumerate(range(end + 32, len(data), size)):
        segment = data[offset:offset + size]
        state, clear, tag = (ctypes.create_string_buffer(n) for n in (64, len(segment) - SEGMENT_EXTRA, 1))
        sodium.crypto_secretstream_xchacha20poly1305_init_pull(state, segment, key)
        assert sodium.crypto_secretstream_xchacha20poly1305_pull(
            state, clear, None, tag, segment[24:], ctypes.c_ulonglong(len(segment) - 24),
            file_hash + struct.pack(">Q", index), ctypes.c_ulonglong(40)) == 0
        assert tag.raw == (b"\3" if offset + size >= len(data) else b"\0")
        contents += clear.raw
    assert contents.endswith(file_hash)
    return contents


def club_with_a_ballot(context: Context) -> tuple[Site, pathlib.Path]:
    """A stopped site, and the copy of its scheduled backup. The key `ros` is its registrar."""
    site = found(context)
    (site.home / "offsite").mkdir()
    site.configure('backup_copy: cp "$1" "../offsite/$2"')
    (site.folder / "mail").mkdir()
    (site.folder / "mail/list.csv").write_bytes(MAIL)
    with site.running():
        site.act("members", "replace-key", "--new-key", "ros")
        site("members", "name", "Rosalind Registrar", "--as", "ros", "--yes")
        link = site("members", "invite", "--url", "http://localhost:8080", "--as", "ros", "--yes").data["link"]
        site("members", "accept", link, "--as", "zeb", "--name", NAME, "--yes", "--socket", site.folder / "admin.sock")
        site("proposal", "submit", "--title", TITLE, "--as", "ros", "--yes")
        site("wait", "proposal", 1, "voting")
        site("vote", 1, "against", "--reason", REASON, "--as", "ros", "--yes")
        made = site("backup", "rotate", site.backups).data
    assert made["encrypted"] and made["has_keys"]
    copy, = (site.home / "offsite").iterdir()
    return site, copy


def test_private_backup_is_unreadable_and_recoverable(context: Context) -> None:
    """No name, title or reason leaves the server. The passphrase restores the node, and a
    registrar's recovery code only the ledger."""
    site, copy = club_with_a_ballot(context)
    for path in (*site.backups.iterdir(), copy):
        assert revealed(path.read_bytes()) == set()
    registrar = seed_of(site.folder / "keys/ros.key")
    contents = decrypt(copy.read_bytes(), registrar)
    assert revealed(b"front" + zlib.compress(contents)) == PERSONAL
    assert seed_of(site.folder / "keys/node.key") not in contents

    new, heir = Site(context, "new"), Site(context, "heir")
    code = secret(site, "code", recovery_code(registrar).lower().replace("0", "o"))
    member = secret(site, "member", recovery_code(seed_of(site.folder / "keys/zeb.key")))
    passphrase = ("--passphrase-file", str(site.folder / "backup.pass"))
    restore, verify = ("restore", str(copy)), ("backup", "verify", str(copy))
    refuses(new, [((*restore, "--without-keys"), NO_SECRET, "the backup is encrypted"),
                  ((*restore, *member), NO_SECRET, "was not a registrar's"),
                  ((*restore, *secret(site, "typo", "guess")), NO_SECRET, "neither the passphrase"),
                  (("setup", DOMAIN, "--restore", str(copy), "--yes", *code), NO_SECRET, "only the ledger")])
    for words in (), code:
        assert new(*verify, *words, expect=CHECK_FAILED).data["error"]["name"] == "not_proven"
    assert not new(*verify, *code, "--without-keys").data["keys_opened"]
    assert site(*verify).data["keys_opened"]

    restored = new(*restore, *passphrase).data
    assert restored["node_id"] == restored["made_by"]
    assert (new.folder / "mail/list.csv").read_bytes() == MAIL

    recovered = heir(*restore, *code).data
    assert recovered["state_root"] == restored["state_root"] and recovered["node_id"] != restored["node_id"]
    assert sorted(os.listdir(heir.folder / "keys")) == ["node.key", "sign.log"]
    assert not (heir.folder / "mail").exists()
    with heir.started() as node:
        wait_until("the node responds", 120, lambda: node.rpc("node.status"))
        assert REASON in heir("vote", "list", 1).out

    successor = Site(context, "successor")
    successor("init", "--chain-id", "second", "--successor-of", copy, *code)
    assert not successor("key", "show", "node").data["encrypted"]


def test_restore_keeps_the_passphrase_for_later_backups(context: Context) -> None:
    """It stays off the disk of a rehearsal, of another node, and of a node with an encrypted key."""
    site = found(context, "localhost")
    passphrase = secret(site, "passphrase", "of the backup")
    with site.running():
        site("backup", "create", site.home / "clear", *passphrase)
    site("key", "passwd", "node", "--new-passphrase-file", passphrase[1])
    site("backup", "create", site.home / "encrypted", *passphrase)
    for name, file, *words in (("drill", "clear", "--rehearse"), ("other", "clear", "--without-keys"),
                               ("locked", "encrypted")):
        Site(context, name)("restore", site.home / file, *passphrase, *words)
        assert not (site.home / name / "backup.pass").exists()

    new = Site(context, "new")
    new("restore", site.home / "clear", *passphrase)
    assert (new.folder / "backup.pass").stat().st_mode & 0o777 == 0o600
    new("backup", "create", site.home / "next")
    assert new("backup", "verify", site.home / "next", *passphrase).data["keys_opened"]
    (new.folder / "backup.pass").write_text("a later passphrase")
    new("restore", site.home / "clear", "--replace", *passphrase)
    assert (new.folder / "backup.pass").read_text() == "a later passphrase"


def test_damaged_encrypted_backup_is_refused(context: Context) -> None:
    """Damage in any part is a failed check, and never a wrong passphrase."""
    site, good = found(context), pathlib.Path(context.folder, "good")
    with site.running():
        site("backup", "create", good)
    data, size, bad = good.read_bytes(), SEGMENT_BYTES + SEGMENT_EXTRA, site.home / "bad"
    slots = slots_start(data)
    first = slots + SLOTS * SLOT_BYTES + 32
    cases = [data[:i] + bytes([data[i] ^ 1]) + data[i + 1:]
             for i in (30, data.index(0) + 1, slots - 1, slots, first - 1, first, len(data) - 1)]
    cases += [data[:length] for length in (20, slots, first, first + 9, first + size, len(data) - 1)]
    cases += [data + b"\0", data[:first] + data[first + size:], data[:first + size] + data[first:]]
    assert len(data) > first + size
    for content in cases:
        bad.write_bytes(content)
        assert site("backup", "verify", bad, expect=CHECK_FAILED).data["error"]["name"] == "check_failed"


def test_validators_share_a_backup(context: Context) -> None:
    """Another validator's key opens the ledger, and that validator keeps its own keys."""
    net = context.network(validators=2, settings=["http.access=members"])
    first, second = net.nodes
    backup = pathlib.Path(context.folder, "shared")
    made = at(net, first.folder)("backup", "create", str(backup), environment={"BCAI_GOV_PASSPHRASE": "of one"})
    assert made.data["has_keys"] and made.data["encrypted"]
    second.stop()
    for own in "", "of the second key":
        assert at(net, second.folder)("restore", str(backup), "--replace",
                                      environment={"BCAI_GOV_PASSPHRASE": own}).data["node_id"] == second.node_id


def test_running_settings_make_a_backup_private(context: Context) -> None:
    """A node may be private by its command line alone."""
    site = found(context, "localhost")
    config = site.folder / "config.yaml"
    config.write_text(config.read_text().replace("access: members", "access: public"))
    with site.running("http.access=members"):
        assert site("backup", "create", site.home / "running").data["encrypted"]
    assert site("backup", "create", site.home / "stopped").data["encrypted"]
    with site.running():
        pass
    assert not site("backup", "create", site.home / "opened").data["encrypted"]


def test_a_flag_keeps_stopped_and_restored_nodes_private(context: Context) -> None:
    """Neither the backup nor the restored node depends on the daemon's command line."""
    site, new = Site(context), Site(context, "new")
    site("init", "--chain-id", "flagged", "--preset", "tokens", *FIRST_ACCOUNT)
    (site.folder / "config.yaml").write_text("")
    with site.running("http.access=members"):
        pass
    backup, passphrase = site.home / "stopped", secret(site, "passphrase", "of the backup")
    assert site("backup", "create", backup, "--without-keys", *passphrase).data["encrypted"]
    new("restore", backup, *passphrase)
    assert "http.access: members" in (new.folder / "config.yaml").read_text()


def test_doctor_counts_only_a_backup_with_keys(context: Context) -> None:
    """A job without a passphrase saves the ledger, but leaves the warning."""
    site = found(context, "localhost")
    (site.folder / "backup.pass").unlink(missing_ok=True)

    def findings() -> str:
        return " ".join(row["text"] for row in site("doctor", expect=None).data if row["name"] == "backup")

    with site.running():
        assert not site("backup", "rotate", site.backups).data["has_keys"]
        assert "no recorded backup includes it" in findings()
        (site.folder / "backup.pass").write_text("readable by others")
        (site.folder / "backup.pass").chmod(0o644)
        assert "omits the keys" in site("backup", "rotate", site.backups, expect=CHECK_FAILED).err
        assert site("backup", "create", site.home / "kept", expect=CHECK_FAILED).data["height"]
        (site.folder / "backup.pass").chmod(0o600)
        assert not site("backup", "create", site.home / "ledger", "--without-keys").data["has_keys"]
        assert "no recorded backup includes it" in findings()
        assert site("backup", "create", site.home / "full").data["has_keys"]
        assert findings() == ""
        site("chain", "prepare")
        site("backup", "create", site.home / "later-ledger", "--without-keys")
        assert "includes the current chain key" in findings()
        site("backup", "create", site.home / "later-full")
        assert findings() == ""
        (site.folder / "backup.pass.not-copied").touch()
        assert "delete backup.pass.not-copied" in findings() and not site.failures("backup")

    # The passphrase opens the ledger, but does not become that of the new node key.
    new = Site(context, "new")
    new("restore", site.home / "ledger", "--passphrase-file", site.folder / "backup.pass")
    assert not new("key", "show", "node").data["encrypted"]
    new("key", "passwd", "node", "--new-passphrase-file", secret(site, "own", "of the key")[1])
    assert new("key", "show", "node").data["encrypted"]


def test_doctor_fails_a_site_without_keys(context: Context) -> None:
    """A site's backup counts only once one has included the keys."""
    site, failure = found(context), "no recorded backup includes the keys"
    with site.running():
        site("backup", "rotate", site.backups, "--without-keys")
    assert failure in site.failures("backup")
    site("backup", "create", site.home / "full", "--with-keys")
    assert failure not in site.failures("backup")


def test_doctor_fails_if_only_the_node_opens_its_backup(context: Context) -> None:
    """A private sole validator without a registrar fails until another machine could restore it."""
    site, new = Site(context), Site(context, "new")
    site("init", "--chain-id", "alone", "--preset", "tokens", *FIRST_ACCOUNT)
    config = site.folder / "config.yaml"
    config.write_text("")
    passphrase = secret(site, "passphrase", "of the backup")
    full, newer = site.home / "full", site.home / "newer"
    with site.running():
        site("backup", "create", site.home / "public")
        assert not site.failures("backup")
        site.configure("http.access: members")
        assert "only this node's key" in site("backup", "create", site.home / "private", expect=CHECK_FAILED).err
        site("backup", "verify", site.home / "private")
        assert "run backup create FILE --with-keys" in site.failures("backup")
        site("backup", "create", full, "--with-keys", *passphrase)
        assert not site.failures("backup")
        (site.folder / "backup.pass.not-copied").touch()
        assert "to another machine" in site.failures("backup")
        site("backup", "create", newer)
    refuses(new, [(("restore", str(newer)), NO_SECRET, "the backup is encrypted")])
    new("restore", full, *passphrase)
    refuses(new, [(("restore", str(full), "--replace", *secret(site, "typo", "guess")), NO_SECRET, "--without-keys")])
    restored = new("restore", newer, "--replace").data
    assert restored["node_id"] == restored["made_by"]


def test_rotation_fails_without_its_copy(context: Context) -> None:
    """A mistake in the configuration does not stop the copies unnoticed."""
    site = found(context, "localhost")
    site.configure('backup_copy: cp "$1" ..')
    with site.running():
        site.configure("unknown_setting: 1")
        assert "was not copied" in site("backup", "rotate", site.backups, expect=1).err
    assert len(list(site.backups.iterdir())) == 1


def test_package_creates_a_first_passphrase(context: Context) -> None:
    """The units create a missing passphrase, but never replace one that was lost."""
    folder = pathlib.Path(context.folder, "data")
    for unit in "bcai-gov-backup.service", "bcai-gov-backup-changes.service":
        match = re.search(r"^ExecStartPre=(.*)", (context.source / "contrib" / unit).read_text(), re.M)
        assert match
        for name, text, size in (("backup-state.json", '{"with_keys": false}', 33), ("backup.pass", "own", 3),
                                 ("backup-state.json", '{"with_keys": true}', 0), ("public-url.json", "", 0)):
            folder.mkdir()
            (folder / name).write_text(text)
            subprocess.run(["/bin/sh", "-c", match[1].replace("/var/lib/bcai-gov", str(folder))], check=True)
            assert sum(path.stat().st_size for path in folder.glob("backup.pass")) == size
            assert (folder / "backup.pass.not-copied").exists() == (size == 33)
            shutil.rmtree(folder)


@pytest.mark.slow
def test_encryption_needs_constant_memory(context: Context) -> None:
    """200 MB of further data do not raise the peak memory of a backup."""
    site = found(context, "localhost")
    with site.running():
        pass
    peaks = []
    for size in (1, 200_000_000):
        with (site.folder / "anchors.log").open("wb") as file:
            file.truncate(size)
        with subprocess.Popen(["/usr/bin/time", "-f", "%M", f"{context.build}/bcai-gov", "--data-dir", site.folder,
                               "backup", "create", site.home / f"{size}"], stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as child:
            out, err = child.communicate()
        assert "is encrypted" in out
        peaks.append(int(err.split()[-1]))
    assert peaks[1] - peaks[0] < 4000
