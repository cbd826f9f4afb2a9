"""Benchmark of the finality of ordinary ballots while four validators count an election."""

import concurrent.futures
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from lib import processes
from lib.clock import Clock
from lib.context import Context
from lib.network import Network, Node

RATE = 200
SECONDS_MAX = 150
VOTING_S = 1200
PARAMS = ["standard.delay_ms=0", f"standard.voting_ms={VOTING_S * 1000}", "technical.delay_ms=0",
          "standard.quorum_bp=100", "proposal.deposit=0", "consensus.heartbeat_ms=0"]


def prepare(net: Network, voters: int) -> Iterator[str]:
    """Give all nodes the state with the election. Returns signed ordinary ballots."""
    for node in net.nodes:
        node.stop()
    first = net.nodes[0].folder
    ballots = subprocess.check_output(
        [f"{net.build}/tests/bench/election-state", f"{first}/genesis.json", str(voters),
         str(RATE * SECONDS_MAX), f"{first}/db"], text=True)
    for node in net.nodes[1:]:
        shutil.rmtree(f"{node.folder}/db")
        shutil.copytree(f"{first}/db", f"{node.folder}/db")
    for node in net.nodes:
        node.start(ready=False)
    for node in net.nodes:
        node.wait_ready(120)
    return iter(ballots.split())


def finality_ms(node: Node, ballot: str, due: float) -> float:
    if node.rpc("tx.submit", tx=ballot)["result"]["code"] != 0:
        raise SystemExit("bench: a ballot was rejected")
    return 1000 * (time.monotonic() - due)


def measure(net: Network, ballots: Iterator[str], wait: Callable[[], object]) -> list[float]:
    """Send ballots at a fixed rate until `wait` returns. Latency counts from the due time."""
    sent: list[concurrent.futures.Future[float]] = []
    with concurrent.futures.ThreadPoolExecutor(100) as pool:
        waiting = pool.submit(wait)
        began = time.monotonic()
        while not waiting.done():
            due = began + len(sent) / RATE
            time.sleep(max(0, due - time.monotonic()))
            node = net.nodes[len(sent) % len(net.nodes)]
            sent.append(pool.submit(finality_ms, node, next(ballots), due))
        waiting.result()
    return [each.result() for each in sent]


def run(build: str, work: str, show: Callable[..., None]) -> None:
    processes.adopt()
    context = Context(build, work, soak=False)
    with context.network(fast=False, clock=Clock(context), params=PARAMS,
                         voters=[("ann", 50000, 1), ("bob", 50000, 1)]) as net:
        ballots = prepare(net, int(os.environ.get("BENCH_BALLOTS", "1000000")))
        measure(net, ballots, lambda: time.sleep(10))  # the first checkpoint hashes the state
        usual = measure(net, ballots, lambda: time.sleep(15))
        net.move_on(VOTING_S)
        during = measure(net, ballots, lambda: net.wait_state(1, "passed", seconds=120))
    show("election_count_s", len(during) / RATE, "s", 1)
    p99 = {}
    for name, latencies in ("usual", usual), ("counting", during):
        p99[name] = statistics.quantiles(latencies, n=100, method="inclusive")[-1]
        show(f"election_{name}_p50_ms", statistics.median(latencies), "ms", 1)
        show(f"election_{name}_p99_ms", p99[name], "ms", 1)
        show(f"election_{name}_max_ms", max(latencies), "ms", 1)
    show("election_p99_ratio", p99["counting"] / p99["usual"], "times", 2)
