"""Wide-area benchmark: validators whose links all pass through delay_proxy.c.
README.md describes the method and the figures."""

import contextlib
import itertools
import json
import math
import os
import re
import resource
import shutil
import socket
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

from history import call

Json = dict[str, Any]

# Round-trip times between regions. Validator i is in region i modulo their number.
ROUND_TRIP_MS = {
    "uniform": [[100]],
    "regions": [[2, 90, 150, 65, 115],     # Virginia
                [90, 2, 230, 145, 205],    # Frankfurt
                [150, 230, 2, 100, 260],   # Tokyo
                [65, 145, 100, 2, 175],    # Oregon
                [115, 205, 260, 175, 2]],  # São Paulo
}
ROWS = "4x3 4x3_down 4x1000 16x3 16x300 32x3 32x100 64x3"
LOAD_S = 5
# Time limits: for starting a network, and for a load beyond its own duration.
START_S = int(os.environ.get("BENCH_START_SECONDS", "60"))
DRAIN_S = 20
HANDSHAKES = 256  # in progress in the whole network
PROXY_NICE = -15
EXIT_TIMEOUT = 7
ESTABLISHED = "01"  # in /proc/net/tcp


class Row(NamedTuple):
    name: str
    round_trip_ms: list[list[int]]
    validators: int
    rate: int
    running: int

    def delay_us(self, one: int, other: int) -> int:
        regions = len(self.round_trip_ms)
        return 500 * self.round_trip_ms[one % regions][other % regions]

    def delta_ms(self) -> float:
        pairs = itertools.combinations(range(self.running), 2)
        return statistics.mean(self.delay_us(*pair) for pair in pairs) / 1000


def parse_rows(names: str) -> Iterator[Row]:
    for name in names.split():
        match = re.fullmatch(r"(?:(uniform|regions)_)?((\d+)x([1-9]\d*)(_down)?)", name)
        if not match or not 4 <= int(match[3]) <= 64:
            raise SystemExit(f"bench: invalid row {name} in BENCH_ROWS: expected "
                             "[uniform_|regions_]VALIDATORSxRATE[_down] with 4 to 64 validators")
        delays, size, validators, rate, down = match.groups()
        for kind in [delays] if delays else ROUND_TRIP_MS:
            yield Row(f"wan_{kind}_{size}", ROUND_TRIP_MS[kind], int(validators), int(rate),
                      int(validators) - bool(down))


class Proxy(subprocess.Popen):
    """The proxy process. `ports` maps each route, (target port, delay), to its listener."""

    def __init__(self, build: str, routes: set[tuple[int, int]]) -> None:
        super().__init__([Path(build, "tests/bench/delay-proxy"),
                          *(f"{port}:{delay_us}" for port, delay_us in routes)],
                         stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0,
                         start_new_session=True)
        self.ports = dict(zip(routes, self.read_numbers(), strict=True))

    def raise_priority(self) -> None:
        """The proxy forwards the traffic of all nodes, so one node's share of a busy
        machine is not enough. With autogroups, Linux divides CPU time by session."""
        try:
            os.setpriority(os.PRIO_PROCESS, self.pid, PROXY_NICE)
            with contextlib.suppress(FileNotFoundError):
                Path(f"/proc/{self.pid}/autogroup").write_text(str(PROXY_NICE))
        except OSError as error:
            print(f"bench: cannot raise the proxy's priority: {error.strerror}; "
                  "check proxy_late_ms", file=sys.stderr)

    def read_numbers(self) -> list[int]:
        return [int(word) for word in self.stdout.readline().split()]

    def totals(self) -> list[int]:
        self.stdin.write(b"\n")
        return self.read_numbers()


def nodes_of(net: str) -> list[Json]:
    return json.loads(Path(net, "testnet.json").read_text())["nodes"]


def port_of(node: Json) -> int:
    return int(node["p2p"].rpartition(":")[2])


def status(node: Json) -> Json:
    result = call(node["dir"], "node.status")
    if not result:
        raise SystemExit(f"bench: {node['name']} does not respond")
    return result


def connections_to(nodes: list[Json]) -> set[str]:
    """Return the sockets that are connected to a node's real port."""
    ports = {port_of(node) for node in nodes}
    sockets = (line.split() for table in Path("/proc/net").glob("tcp*")
               for line in table.read_text().splitlines()[1:])
    return {f"socket:[{fields[9]}]" for fields in sockets
            if fields[3] == ESTABLISHED and int(fields[2].rpartition(":")[2], 16) in ports}


def check_no_bypass(nodes: list[Json], proxy: Proxy) -> None:
    direct = connections_to(nodes)
    if not direct:
        raise SystemExit("bench: /proc/net lists no connection to a validator")
    for descriptor in Path(f"/proc/{proxy.pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            direct.discard(os.readlink(descriptor))
    # The proxy may have closed a socket in the meantime.
    if direct and direct & connections_to(nodes):
        raise SystemExit("bench: a connection to a validator bypasses the proxy")


def isolate(node: Json, closed_port: int) -> None:
    """Make a stopped node forget its peers. With a wildcard and a closed port in
    `advertise`, it also finds no address to announce."""
    config = Path(node["dir"], "config.yaml")
    config.write_text(re.sub(r"bootstrap:\n(  - .*\n)*", "", config.read_text()) +
                      f"advertise: 0.0.0.0:{closed_port}\n")
    config.with_name("peers.json").unlink(missing_ok=True)


def route(row: Row, nodes: list[Json], source: int, target: int) -> tuple[int, int]:
    return port_of(nodes[target]), row.delay_us(source, target)


def connect(row: Row, nodes: list[Json], proxy: Proxy) -> None:
    """Connect every node to every other, a few links at a time, so that handshakes do
    not time out while they wait for the shared cores."""
    deadline = time.monotonic() + START_S

    def wait_for(node: Json, field: str, value: int) -> None:
        while status(node)[field] < value:
            if time.monotonic() > deadline:
                raise SystemExit(f"bench: timeout waiting for {field}={value} on {node['name']}")
            time.sleep(0.2)

    def dial(source: int) -> None:
        node = nodes[source]
        for step in range(1, len(nodes)):
            target = (source + step) % len(nodes)
            port = proxy.ports[route(row, nodes, source, target)]
            call(node["dir"], "peer.add", address=f"{nodes[target]['node_id']}@127.0.0.1:{port}")
            wait_for(node, "peers_out", step - HANDSHAKES // len(nodes))
        wait_for(node, "peers_out", len(nodes) - 1)
        wait_for(node, "ready", True)

    with ThreadPoolExecutor(len(nodes)) as pool:
        list(pool.map(dial, range(len(nodes))))


class Wan:
    def __init__(self, bench: Any, show: Callable[..., None],
                 cpu_s: Callable[[int], float]) -> None:
        self.bench, self.show, self.cpu_s = bench, show, cpu_s
        self.net = os.path.join(bench.work, "wan")
        self.seconds = int(os.environ.get("BENCH_SECONDS", LOAD_S))

    def testnet(self, *words: str) -> None:
        self.bench.gov("testnet", *words, "--dir", self.net, timeout=START_S)

    def create(self, validators: int) -> None:
        """Create a stopped network with the genesis that `load` needs. The timeout of 0
        ends the command before the nodes have spent time on direct links."""
        shutil.rmtree(self.net, ignore_errors=True)
        try:
            done = subprocess.run(
                [Path(self.bench.build, "bcai-gov"), "load", "--dir", self.net, "--validators",
                 str(validators), "--txs", "1", "--timeout", "0"],
                capture_output=True, text=True, timeout=START_S, check=False)
            if done.returncode not in (0, EXIT_TIMEOUT):
                raise SystemExit(f"bench: cannot create the network: {done.stderr}")
        finally:
            self.testnet("down")

    def verify_us(self) -> float:
        """Measure one signature verification on one core."""
        run = self.bench.gov("load", "--validators", "1", "--txs", "500", "--limit")
        return 1e6 * os.sysconf("SC_NPROCESSORS_ONLN") / run["verify_per_s"]

    def start(self, row: Row, nodes: list[Json], proxy: Proxy) -> list[Json]:
        self.testnet("start")
        connect(row, nodes, proxy)
        if row.running < row.validators:
            self.testnet("kill", str(row.running))
        return nodes[:row.running]

    def load(self, row: Row, node: Json) -> Json:
        before = status(node)
        try:
            return self.bench.gov("load", "--network", self.net, "--rate", str(row.rate),
                                  # The longer limit keeps `load` from dropping late transactions.
                                  "--seconds", str(self.seconds + DRAIN_S),
                                  "--txs", str(row.rate * self.seconds),
                                  timeout=self.seconds + DRAIN_S)
        except subprocess.TimeoutExpired:
            print(f"bench: {row.name}: timeout, so latency and CPU time are unknown",
                  file=sys.stderr)
        after = status(node)
        applied = sum(tx["result"]["code"] == 0
                      for height in range(int(before["height"]), int(after["height"]))
                      for tx in call(node["dir"], "block.get", height=height + 1)["txs"])
        proposals = after["proposals_open"] - before["proposals_open"]
        return {"finalised": max(0, applied - proposals)}

    def measure(self, row: Row, nodes: list[Json], proxy: Proxy, verify_us: float) -> None:
        def counters() -> list[Any]:
            return [int(status(nodes[0])["height"]), time.monotonic(), self.cpu_s(proxy.pid),
                    *proxy.totals()]

        check_no_bypass(nodes, proxy)
        before = counters()
        run = self.load(row, nodes[0])
        blocks, seconds, proxy_s, size, chunks, late_us = (
            new - old for new, old in zip(counters(), before, strict=True))
        check_no_bypass(nodes, proxy)
        latency = run.get("latency_ms", {}) if run["finalised"] else {}
        cpu_us = run.get("cpu_us_per_tx") or math.nan
        for name, value, unit in (
                ("delta_ms", row.delta_ms(), "ms"),
                ("p50", latency.get("p50", math.nan) / row.delta_ms(), "delta"),
                ("p99", latency.get("p99", math.nan) / row.delta_ms(), "delta"),
                ("finalised", 100 * run["finalised"] / (row.rate * self.seconds), "%"),
                ("verify_us", verify_us, "us"),
                ("cpu", cpu_us / len(nodes) / verify_us, "verifications/node/tx"),
                ("bytes", size / len(nodes) / (blocks or math.nan), "bytes/node/block"),
                ("proxy_late_ms", late_us / 1000 / (chunks or math.nan), "ms"),
                ("proxy_core_percent", 100 * proxy_s / seconds, "%")):
            self.show(f"{row.name}_{name}", value, unit, 2)

    def run_row(self, row: Row) -> None:
        self.create(row.validators)
        verify_us = self.verify_us()
        nodes = nodes_of(self.net)
        routes = {route(row, nodes, *pair) for pair in itertools.permutations(range(len(nodes)), 2)}
        with Proxy(self.bench.build, routes) as proxy, socket.socket() as closed:
            proxy.raise_priority()
            closed.bind(("127.0.0.1", 0))
            for node in nodes:
                isolate(node, closed.getsockname()[1])
            try:
                self.measure(row, self.start(row, nodes, proxy), proxy, verify_us)
            finally:
                self.testnet("down")

    def run(self) -> None:
        rows = list(parse_rows(os.environ.get("BENCH_ROWS") or ROWS))
        # The proxy needs two sockets per link: 8,064 for 64 validators.
        _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
        socket.setdefaulttimeout(START_S)
        failed = []
        for row in rows:
            try:
                self.run_row(row)
            except (SystemExit, subprocess.TimeoutExpired) as error:
                print(f"{row.name}: {error}", file=sys.stderr)
                failed.append(row.name)
        socket.setdefaulttimeout(None)
        if failed:
            raise SystemExit(f"bench: failed rows: {' '.join(failed)}")
