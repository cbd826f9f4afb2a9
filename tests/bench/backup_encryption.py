#!/usr/bin/python3
"""The CPU time and peak memory of encrypted backups, compared with unencrypted backups.

Usage: backup_encryption.py BUILD

A stopped node with 4,000 ballots is backed up as a public and as a private node. The runs are
repeated with a log of 200 MB, which needs no replay and so shows the cost per byte."""

import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile

ROUNDS = 3


def measure(*words: object) -> tuple[float, int]:
    """Run a command, and return its CPU seconds and peak memory in MB."""
    with subprocess.Popen([str(word) for word in words], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as child:
        _, status, usage = os.wait4(child.pid, 0)
    if status:
        raise SystemExit(f"failed: {words}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss // 1000


def compare(gov: str, home: pathlib.Path) -> None:
    node, file = home / "net/node0", home / "backup"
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
        print(f"{name}: {plain:.3f} s, encrypted {encrypted:.3f} s ({encrypted / plain - 1:+.0%}), "
              f"at most {max(peak for _, peak in results[name, 'members'])} MB")
    (node / "config.yaml").write_text(settings)


def main(gov: str, home: pathlib.Path) -> None:
    try:
        measure(gov, "load", "--dir", home / "net", "--validators", 1, "--rate", 1000, "--seconds", 4)
    finally:
        measure(gov, "testnet", "down", "--dir", home / "net")
    # Without a backup of the keys, a private backup without a passphrase exits with 6.
    measure("env", "BCAI_GOV_PASSPHRASE=of the benchmark", gov, "--data-dir", home / "net/node0",
            "backup", "create", home / "keys.backup")
    for megabytes in (0, 200):
        with (home / "net/node0/anchors.log").open("wb") as log:
            log.truncate(megabytes * 1_000_000)
        print(f"with a log of {megabytes} MB:")
        compare(gov, home)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        main(f"{sys.argv[1]}/bcai-gov", pathlib.Path(directory))
