"""Benchmarks that alternate this build with a baseline, so that other load affects both alike."""

import contextlib
import copy
import functools
import math
import os
import shutil
import ssl
import statistics
import subprocess
import urllib.request
from collections.abc import Callable, Iterator
from typing import Any

import members
from members import Show

from lib import nginx
from lib.founders import free_ports

Figures = dict[str, float]
CpuTime = Callable[[int], float]

PAIRS = int(os.environ.get("BENCH_PAIRS", "3"))
MEMBERS = members.SIZES[0] if members.SIZES else 10000
# The peak of an hour in which a third of 10,000 members vote within ten minutes.
ARRIVALS_PER_S = 5.5
WARM_UP_S = 10
# 10,000 open pages get a proof of the tally at this interval.
PACE_S = int(os.environ.get("BENCH_SECONDS", "40"))
INCOMPLETE = 6
H2LOAD_REQUESTS = 32
UNITS = {"ms": "ms", "s": "s", "kb": "KiB/member", "mb": "MiB"}


def alternate(name: str, sides: dict[str, Callable[[], Figures]], show: Show) -> None:
    """Show each side's medians, and the median ratio of the second side to the first."""
    runs: dict[str, list[Figures]] = {side: [] for side in sides}
    for _ in range(PAIRS):
        for side, measure in sides.items():
            runs[side].append(measure())
            print(f"# {name} {side}:", *(f"{figure}={value:.5g}" for figure, value
                                         in runs[side][-1].items()), flush=True)
    for figure in runs["build"][0]:
        stem, _, suffix = figure.rpartition("_")
        for side, results in runs.items():
            show(f"{name}_{side}_{figure}", statistics.median(run[figure] for run in results),
                 UNITS.get(suffix, suffix), 3)
        if len(sides) == 1:
            continue
        ratios = [new[figure] / old[figure] if old[figure] else math.nan
                  for old, new in zip(*runs.values(), strict=True)]
        label = f"{name}_{stem if suffix in UNITS else figure}".rstrip("_")
        for ending, pick in (("", statistics.median), ("_min", min), ("_max", max)):
            show(f"{label}_ratio{ending}", pick(ratios), "ratio", 3)


def builds(bench: Any, measure: Callable[[Any], Figures]) -> dict[str, Callable[[], Figures]]:
    """Return the measurements of the build in BENCH_BASELINE and of this build."""
    sides: dict[str, Callable[[], Figures]] = {}
    if "BENCH_BASELINE" in os.environ:
        baseline = copy.copy(bench)
        baseline.build = os.path.abspath(os.environ["BENCH_BASELINE"])
        sides["baseline"] = functools.partial(measure, baseline)
    else:
        print("# no ratios: BENCH_BASELINE names no other build directory", flush=True)
    return {**sides, "build": functools.partial(measure, bench)}


@contextlib.contextmanager
def network_directory(bench: Any) -> Iterator[str]:
    """Yield a path for a network, and then stop and remove that network."""
    net = os.path.join(bench.work, "pair")
    try:
        yield net
    finally:
        if os.path.exists(os.path.join(net, "testnet.json")):
            bench.gov("testnet", "down", "--dir", net)
        shutil.rmtree(net, ignore_errors=True)


def load(bench: Any, server: Any, clients: int, site: list[str], words: list[str]) -> Figures:
    """Run this build's simulated members on a network that the build `server` creates."""
    with network_directory(server) as net:
        server.gov("load", "--http", *site, "--dir", net, "--validators", "1", "--clients", "1",
                   "--bystanders", str(clients - 1), "--seconds", "1")
        run = bench.gov("load", "--http", *site, "--network", net, "--clients", str(clients),
                        *words, accepted=(0,) if server is bench else (0, INCOMPLETE))
    if not run["complete"]:
        print(f"# the baseline is incomplete: {run['lost']} requests lost, "
              f"{run['refused']} refused, {run['counted']} ballots counted", flush=True)
    figures = {f"{name}_{rank}_ms": run[field][rank] for rank in ("p50", "p99")
               for name, field in (("finality", "latency_ms"), ("page", "page_ms"))}
    return {**figures,
            **({"cores": run["observer_cores"]} if run["arrivals"]
               else {"s": run["cpu_s_of"]["observer"]}),
            "memory_kb": 1024 * (run["peak_rss_mb"] - run["start_rss_mb"]) / clients,
            "peak_mb": run["peak_rss_mb"], "requests": run["requests"], "blocks": run["blocks"]}


def load_at_pace(bench: Any, server: Any, pages: int, site: list[str]) -> Figures:
    """Measure a private site with that many open pages, and further members who arrive."""
    seconds = PACE_S + WARM_UP_S
    arrivals = math.ceil(ARRIVALS_PER_S * seconds)
    return load(bench, server, pages + arrivals, ["--private", *site],
                ["--arrivals", str(arrivals), "--seconds", str(seconds)])


def stress(bench: Any, show: Show) -> None:
    """Compare the compressed hour over TLS."""
    alternate("http_cpu", builds(bench, lambda server: load(
        bench, server, MEMBERS, ["--tls"], ["--seconds", members.SECONDS])), show)


def pace(bench: Any, show: Show) -> None:
    """Compare the direct listener at real pace."""
    alternate("pace", builds(bench, lambda server: load_at_pace(
        bench, server, MEMBERS, ["--tls"])), show)


def pace_behind_caddy(bench: Any, show: Show, cpu_s: CpuTime) -> None:
    """Measure the deployment that `setup` creates at real pace."""
    def measure() -> Figures:
        with members.caddy(bench.work) as (pid, url, upstream):
            before_mb = members.peak_mb(pid)
            figures = load_at_pace(bench, bench, members.CADDY_MEMBERS,
                                   ["--proxy", url, "--upstream", upstream])
            growth_kb = 1024 * (members.peak_mb(pid) - before_mb)
            return {**figures, "proxy_s": cpu_s(pid), "pages": members.CADDY_MEMBERS,
                    "proxy_memory_kb": growth_kb / members.CADDY_MEMBERS}

    if shutil.which("caddy"):
        alternate("pace_caddy", {"build": measure}, show)
    else:
        print("# pace_caddy is skipped: Caddy is not installed", flush=True)


def h2load_cost(url: str, pid: int, cpu_s: CpuTime) -> Figures:
    """Return the server's CPU time for one connection with its paced requests."""
    clients = members.SIZES[0] if members.SIZES else 600
    requests = clients * H2LOAD_REQUESTS
    before = cpu_s(pid)
    report = subprocess.run(
        ["h2load", f"--clients={clients}", f"--requests={requests}", "--rate=1",
         "--rate-period=10ms", "--rps=16", "--tls13-ciphers=TLS_AES_128_GCM_SHA256",
         "--groups=X25519", url], check=True, capture_output=True, text=True, timeout=600).stdout
    if f" {requests} 2xx" not in report or "protocol: h2" not in report:
        raise SystemExit(f"bench: {url} did not serve every request over HTTP/2:\n{report}")
    return {"cpu_ms": 1000 * (cpu_s(pid) - before) / clients}


def fixed_site(body: str) -> str:
    """Return nginx's directives for a fixed response. One argument is limited to 4 KiB."""
    starts = range(0, len(body), 4000)
    parts = "".join(f"set $part{at} '{body[at:at + 4000]}';" for at in starts)
    return f"access_log off; {parts} return 200 {''.join(f'$part{at}' for at in starts)};"


def h2load(bench: Any, show: Show, cpu_s: CpuTime) -> None:
    """Compare the node's `network.get` with nginx, which returns a copy of that response."""
    if not nginx.find() or not shutil.which("h2load"):
        print("# h2load is skipped: it needs nginx and h2load", flush=True)
        return
    nginx.make_certificate(bench.work)
    with network_directory(bench) as net:
        # All connections come from one address.
        up = bench.gov("testnet", "up", "--dir", net, "--validators", "1", "--tls", "--set",
                       "http.client_rate=1000000", "--set", "http.prefix_rate=1000000")
        node, port = up["nodes"][0], free_ports(1)[0]
        url = node["http"] + "/api/network.get"
        opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(
                context=ssl.create_default_context(cafile=up["certificate"])))
        with opener.open(url) as response:
            site = fixed_site(response.read().decode())
        with nginx.serve(bench.work, port, site) as pid:
            alternate("h2load", {
                "nginx": lambda: h2load_cost(f"https://127.0.0.1:{port}/", pid, cpu_s),
                "build": lambda: h2load_cost(url, node["pid"], cpu_s)}, show)


def core(bench: Any, show: Show) -> None:
    """Compare the maximum throughput and the latency of a lone ballot, with four validators."""
    seconds = os.environ.get("BENCH_SECONDS", "10")

    def measure(server: Any) -> Figures:
        limit = server.gov("load", "--rate", "0", "--seconds", seconds, "--limit")
        floor_ms = min(bench.floor_ms(20 * int(seconds), pause) for pause in (0, 2))
        lone_ms = server.finality_ms(3, seconds)["p50"]
        return {"limit_ratio": limit["limit_ratio"], "finality_lone_p50_ms": lone_ms,
                "finality_lone_ratio": lone_ms / floor_ms}

    alternate("core", builds(bench, measure), show)
