"""Benchmark of the finality of ordinary ballots while four validators count an election."""

import concurrent.futures
import functools
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from typing import NamedTuple

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from lib import processes
from lib.clock import Clock
from lib.context import Context
from lib.network import Failure, Network, Node, wait_until

RATE = 200
SECONDS_MAX = 150
VOTING_S = 1200
FREEING_S = 5
PARAMS = ["standard.delay_ms=0", f"standard.voting_ms={VOTING_S * 1000}", "technical.delay_ms=0",
          "standard.quorum_bp=100", "proposal.deposit=0", "consensus.heartbeat_ms=0"]


class Sample(NamedTuple):
    height: int
    ms: float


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


def submit(node: Node, ballot: str, due: float) -> Sample:
    response = node.rpc("tx.submit", tx=ballot)
    if response["result"]["code"] != 0:
        raise SystemExit("bench: a ballot was rejected")
    return Sample(int(response["height"]), 1000 * (time.monotonic() - due))


def measure(net: Network, ballots: Iterator[str], wait: Callable[[], object]) -> list[Sample]:
    """Send ballots at a fixed rate until `wait` returns. Latency counts from the due time."""
    sent: list[concurrent.futures.Future[Sample]] = []
    with concurrent.futures.ThreadPoolExecutor(100) as pool:
        waiting = pool.submit(wait)
        began = time.monotonic()
        while not waiting.done():
            due = began + len(sent) / RATE
            time.sleep(max(0, due - time.monotonic()))
            node = net.nodes[len(sent) % len(net.nodes)]
            sent.append(pool.submit(submit, node, next(ballots), due))
        waiting.result()
    return [each.result() for each in sent]


def closing_height(node: Node) -> int:
    """The block that ends the count, and removes the ballots from the state."""
    ended_ms = int(node.rpc("proposal.get", proposal=1)["ended_ms"])
    return next(height for height in range(node.height(), 0, -1)
                if int(node.rpc("block.get", height=height)["time_ms"]) == ended_ms)


def await_storage(net: Network) -> None:
    """Wait for the result, and until every node has repacked and freed the ballots."""
    net.wait_state(1, "passed", seconds=120)
    for node in net.nodes:
        wait_until("the ballots are stored", 60, functools.partial(serves_ballots, node), 0.25)
    time.sleep(FREEING_S)


def serves_ballots(node: Node) -> bool:
    try:
        return bool(node.rpc("state.closed", proposal=1)["records"])
    except Failure:
        return False


def run(build: str, work: str, show: Callable[..., None]) -> None:
    processes.adopt()
    context = Context(build, work, soak=False)
    with context.network(fast=False, clock=Clock(context), params=PARAMS,
                         voters=[("ann", 50000, 1), ("bob", 50000, 1)]) as net:
        net.heights.enabled = False
        ballots = prepare(net, int(os.environ.get("BENCH_BALLOTS", "1000000")))
        measure(net, ballots, lambda: time.sleep(10))  # the first checkpoint hashes the state
        usual = measure(net, ballots, lambda: time.sleep(15))
        net.move_on(VOTING_S)
        during = measure(net, ballots, lambda: await_storage(net))
        closing = closing_height(net.nodes[0])
    counting = [each for each in during if each.height < closing]
    show("election_count_s", len(counting) / RATE, "s", 1)
    show("election_closing_s", (len(during) - len(counting)) / RATE, "s", 1)
    p99 = {}
    for name, samples in (("usual", usual), ("counting", counting), ("with_closing", during),
                          ("closing", [each for each in during if each.height >= closing])):
        latencies = [each.ms for each in samples]
        p99[name] = statistics.quantiles(latencies, n=100, method="inclusive")[-1]
        show(f"election_{name}_p50_ms", statistics.median(latencies), "ms", 1)
        show(f"election_{name}_p99_ms", p99[name], "ms", 1)
        show(f"election_{name}_max_ms", max(latencies), "ms", 1)
    show("election_p99_ratio", p99["counting"] / p99["usual"], "times", 2)
    show("election_with_closing_p99_ratio", p99["with_closing"] / p99["usual"], "times", 2)
