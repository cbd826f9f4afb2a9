"""Benchmark of the proofs of hidden votes, and of their offline verification."""

import os
import pathlib
import statistics
import subprocess
import sys
from collections.abc import Callable

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from lib import processes, sealed_records
from lib.basics import Skip
from lib.context import Context

ROUNDS = 3
TRUSTEES = 4


def cpu_seconds(command: list[str], folder: pathlib.Path) -> float:
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode:
        raise SystemExit(f"bench: {' '.join(command)} exited with {process.returncode}")
    return usage.ru_utime + usage.ru_stime


def hold_vote(build: str, folder: pathlib.Path, privacy: str, ballots: int) -> list[str]:
    """Export its archive into the folder, and return the command that verifies its record."""
    found = sealed_records.club if privacy == "secret" else sealed_records.network
    with found(Context(build, str(folder), soak=False), ballots, TRUSTEES) as net:
        net.cli("load", "--network", net.folder, "--privacy", privacy, "--clients", str(ballots),
                "--txs", str(ballots), "--seconds", "600", expect=0, timeout=900)
        sealed_records.finish(net, 1)
        words = sealed_records.save(net.nodes[0], 1, folder / "record.json")
    tally = net.cli(*words, "--belenios", str(folder / "vote.bel"), expect=0, timeout=900).data
    if tally["verified"]["openings"] != ballots:
        raise SystemExit(f"bench: {tally['verified']['openings']} of {ballots} ballots were cast")
    return [f"{build}/bcai-gov", *words]


def run(build: str, work: str, show: Callable[..., None]) -> None:
    ballots = int(os.environ.get("BENCH_BALLOTS", "1000"))
    subprocess.run([f"{build}/tests/bench/hidden-proofs", str(ballots), str(TRUSTEES)], check=True)
    try:
        theirs = [sealed_records.locate("belenios"), "election", "verify"]
    except Skip as reason:
        print(f"bench: skipped the offline verification: {reason}", file=sys.stderr)
        return
    processes.adopt()
    for privacy in "sealed", "secret":
        folder = pathlib.Path(work, privacy)
        folder.mkdir()
        ours = hold_vote(build, folder, privacy, ballots)
        pairs = [(cpu_seconds(ours, folder), cpu_seconds(theirs, folder)) for _ in range(ROUNDS)]
        show(f"{privacy}_offline_s", statistics.median(own for own, _ in pairs), "s", 2)
        show(f"{privacy}_belenios_s", statistics.median(other for _, other in pairs), "s", 2)
        show(f"{privacy}_offline_ratio", statistics.median(own / other for own, other in pairs),
             "times", 2)
