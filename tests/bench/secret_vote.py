"""Benchmark of whole secret votes, on simulated and on real validators."""

import csv
import os
import pathlib
import random
import re
import subprocess
import sys
import time
from collections.abc import Callable

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from lib import processes
from lib.basics import wait_until
from lib.clock import Clock
from lib.context import Context
from lib.metrics import metrics
from lib.network import CommandLine, Network

OPTIONS = 10
# The largest vote has 16,384 members, and the proposer is one of them.
REAL_SIZES = "1000 10000 16383"
SIMULATED_SIZES = "1000 10000"
VOTING_S = 3600


def sizes(default: str) -> list[int]:
    return [int(word) for word in os.environ.get("BENCH_BALLOTS", default).split()]


def simulate(build: str, show: Callable[..., None]) -> None:
    for ballots in sizes(SIMULATED_SIZES):
        output = subprocess.run([f"{build}/nodesim", "--secret-time", str(ballots)],
                                stdout=subprocess.PIPE, text=True, check=False).stdout
        found = re.search(r"(\d+) ms to the result, (\d+) failed views", output)
        if not found:
            raise SystemExit(f"bench: the simulation failed: {output}")
        show(f"secret_simulated_{ballots}_s", int(found[1]) / 1000, "s", 1)
        show(f"secret_simulated_{ballots}_failed_views", int(found[2]), "views", 0)


def write_ballots(path: pathlib.Path, count: int) -> None:
    draw = random.Random(count)
    rankings = (draw.sample(range(1, OPTIONS + 1), OPTIONS) for _ in range(count))
    path.write_text("\n".join([
        f"{OPTIONS} 3", *(f"1 {' '.join(map(str, ranking))} 0" for ranking in rankings), "0",
        *(f'"Option {number}"' for number in range(OPTIONS)), '"Benchmark"\n']))


def memory_mb(net: Network, field: str) -> list[float]:
    texts = [pathlib.Path(f"/proc/{node.pid}/status").read_text("ascii") for node in net.nodes]
    return [int(text.split(f"{field}:")[1].split()[0]) * 1024 / 1e6 for text in texts]


def most_growth(now: list[float], before: list[float]) -> float:
    return max(new - old for new, old in zip(now, before, strict=True))


def failed_views(net: Network) -> float:
    return float(sum(value for name, value in metrics(net.nodes[0]).items()
                     if name.startswith("views_failed_total")))


def measure(net: Network, replay: list[str], name: str, show: Callable[..., None]) -> None:
    """`replay` fails unless every node has the result of an offline count."""
    idle_mb, failed = memory_mb(net, "VmRSS"), failed_views(net)
    idle_anonymous_mb, anonymous_mb = memory_mb(net, "RssAnon"), []

    def has_result() -> bool:
        """Also samples the anonymous memory, for which the kernel records no peak."""
        anonymous_mb.append(most_growth(memory_mb(net, "RssAnon"), idle_anonymous_mb))
        return bool(net.nodes[0].rpc("proposal.get", proposal=1)["ended_ms"])

    with subprocess.Popen([f"{net.build}/bcai-gov", *replay, "--network", net.folder], text=True,
                          stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
        assert process.stderr
        if not any("waiting for the result" in line for line in process.stderr):
            raise SystemExit("bench: the ballots were not cast")
        net.end_vote(1)
        began, failed_in_voting = time.monotonic(), failed_views(net) - failed
        wait_until("the result", VOTING_S, has_result)
        seconds = time.monotonic() - began
        errors = process.communicate()[1]
    if process.returncode:
        raise SystemExit(f"bench: the replay failed: {errors}")
    show(f"{name}_s", seconds, "s", 1)
    show(f"{name}_failed_views", failed_views(net) - failed, "views", 0)
    show(f"{name}_failed_views_in_voting", failed_in_voting, "views", 0)
    show(f"{name}_extra_mb", most_growth(memory_mb(net, "VmHWM"), idle_mb), "MB", 1)
    show(f"{name}_extra_anonymous_mb", max(anonymous_mb), "MB", 1)


def run(build: str, work: str, show: Callable[..., None]) -> None:
    processes.adopt()
    for ballots in sizes(REAL_SIZES):
        folder = pathlib.Path(work, f"secret-{ballots}")
        folder.mkdir()
        context = Context(build, str(folder), soak=False)
        write_ballots(folder / "ballots.blt", ballots)
        replay = ["replay", str(folder / "ballots.blt"), "--method", "stv", "--privacy", "secret"]
        params = CommandLine(build).cli(*replay, "--voters-file", str(folder / "members.csv"),
                                        expect=0).data["params"]
        voters = list(csv.reader((folder / "members.csv").read_text().splitlines()[1:]))
        with context.network(fast=False, clock=Clock(context), voters=voters,
                             params=[*params, f"standard.voting_ms={VOTING_S * 1000}"]) as net:
            net.heights.enabled = False
            measure(net, replay, f"secret_{ballots}", show)
