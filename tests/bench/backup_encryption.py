#!/usr/bin/python3
"""The CPU time and peak memory of encrypted backups, compared with unencrypted backups.

Usage: backup_encryption.py BUILD [MEGABYTES]

A stopped node gets a log of that size (default: 300), and is backed up as a public and as a
private node. A log needs no replay, so this is the worst case for encryption."""

import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile

ROUNDS = 5


def measure(*words: object) -> tuple[float, int]:
    """Run a command, and return its CPU seconds and peak memory in MB."""
    with subprocess.Popen([str(word) for word in words], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as child:
        _, status, usage = os.wait4(child.pid, 0)
    if status:
        raise SystemExit(f"failed: {words}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss // 1000


def main(build: str, megabytes: int, home: pathlib.Path) -> None:
    gov, node, file = f"{build}/bcai-gov", home / "net/node0", home / "backup"
    try:
        measure(gov, "testnet", "up", "--dir", home / "net", "--validators", 1)
        measure(gov, "--data-dir", node, "wait", "height", 1)
    finally:
        measure(gov, "testnet", "down", "--dir", home / "net")
    with (node / "anchors.log").open("wb") as log:
        log.truncate(megabytes * 1_000_000)
    settings = (node / "config.yaml").read_text()
    commands = {"backup create": ("--data-dir", node, "backup", "create", file),
                "backup verify": ("--data-dir", node, "backup", "verify", file),
                "restore": ("--data-dir", home / "new", "--keys", node / "keys", "restore", file)}
    results: dict[tuple[str, str], list[tuple[float, int]]] = {}
    for access in ("public", "members") * ROUNDS:
        (node / "config.yaml").write_text(f"{settings}\nhttp.access: {access}\n")
        for name, words in commands.items():
            results.setdefault((name, access), []).append(measure(gov, *words))
        file.unlink()
        shutil.rmtree(home / "new")
    for name in commands:
        plain, encrypted = (statistics.median(seconds for seconds, _ in results[name, access])
                            for access in ("public", "members"))
        print(f"{name}: {plain:.2f} s, encrypted {encrypted:.2f} s ({encrypted / plain - 1:+.0%}), "
              f"at most {max(peak for _, peak in results[name, 'members'])} MB")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        main(sys.argv[1], int(sys.argv[2]) if sys.argv[2:] else 300, pathlib.Path(directory))
