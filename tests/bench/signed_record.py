"""Benchmark of the offline verification of a public vote's record, with and without signatures."""

import ctypes
import ctypes.util
import json
import os
import pathlib
import resource
import subprocess
import sys
import time
from collections.abc import Callable
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
import pairs

from lib import processes, sealed_records, wallet
from lib.context import Context

ROUNDS = 3


def cpu_s(words: list[str]) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run(words, stdout=subprocess.DEVNULL, check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def wall_time(words: list[str]) -> pairs.Figures:
    began = time.monotonic()
    subprocess.run(words, stdout=subprocess.DEVNULL, check=True)
    return {"wall_s": time.monotonic() - began}


def bare_s(count: int) -> float:
    """The CPU time in which libsodium verifies this many signatures."""
    sodium, key, message = ctypes.CDLL(ctypes.util.find_library("sodium")), wallet.Key(), bytes(32)
    arguments = key.sign(message), message, ctypes.c_ulonglong(len(message)), key.public
    assert sodium.sodium_init() >= 0
    began = time.process_time()
    assert not any(sodium.crypto_sign_verify_detached(*arguments) for _ in range(count))
    return time.process_time() - began


def make_record(build: str, path: pathlib.Path, ballots: int) -> list[str]:
    """Return the command that verifies the record."""
    with sealed_records.large_vote(Context(build, str(path.parent), soak=False), ballots) as net:
        return [f"{build}/bcai-gov", *sealed_records.save(net.nodes[0], 1, path)]


def run(bench: Any, show: Callable[..., None]) -> None:
    processes.adopt()
    path = pathlib.Path(bench.work, "signed-record", "record.json")
    path.parent.mkdir()
    verify = make_record(bench.build, path, min(int(os.environ.get("BENCH_BALLOTS", "10000").split()[0]), 10000))
    pairs.alternate("record", pairs.builds(
        bench, lambda side: wall_time([f"{side.build}/bcai-gov", *verify[1:]])), show)
    whole = path.read_text()
    record = json.loads(whole)
    ballots = len(record.pop("signatures"))
    stripped, rounds = json.dumps(record, separators=(",", ":")), []
    # The three measurements alternate, so that a change of load affects them alike.
    for _ in range(ROUNDS):
        path.write_text(whole)
        signed = cpu_s(verify)
        path.write_text(stripped)
        rounds.append((signed, cpu_s([*verify, "--trust-validators"]), bare_s(ballots)))
    signed, unsigned, bare = (min(times) for times in zip(*rounds, strict=True))
    show("record_ballots", ballots, "ballots")
    show("record_signed_s", signed, "s", 2)
    show("record_unsigned_s", unsigned, "s", 2)
    show("record_bare_signatures_s", bare, "s", 2)
    show("record_signature_ratio", (signed - unsigned) / bare, "of-bare-signatures", 2)
    show("record_signature_bytes", (len(whole) - len(stripped)) / ballots, "bytes/ballot")
