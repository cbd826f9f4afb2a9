"""Benchmarks of the cost of members who use the web app."""

import os
import pathlib
import resource
import shutil
import sys
from collections.abc import Callable
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from lib.caddy import caddy

Show = Callable[..., None]

SECONDS = os.environ.get("BENCH_SECONDS", "60")
SIZES = [int(size) for size in os.environ.get("BENCH_MEMBERS", "").split()]
FILES = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
# Caddy has two connections for each open page, and a pool for requests.
CADDY_MEMBERS = SIZES[0] if SIZES else min(10000, (FILES - 2000) // 200 * 100)


def load(bench: Any, members: int, *words: str) -> dict[str, Any]:
    """Run the simulated members on a network with one validator."""
    return bench.gov("load", "--http", "--validators", "1", "--clients", str(members),
                     "--seconds", SECONDS, *words)


def scale(bench: Any, show: Show) -> None:
    """Measure every size on one observer, and the two largest on three."""
    sizes = SIZES or [1000, 5000, 10000, 20000]
    for observers, members in [(1, size) for size in sizes] + [(3, size) for size in sizes[-2:]]:
        name = f"observers_{observers}x{members}"
        if 7 * members // observers // 4 + 256 > FILES:
            print(f"# {name} is skipped: the limit of {FILES} open files is too low", flush=True)
            continue
        run = load(bench, members, "--tls", "--observers", str(observers))
        show(f"{name}_cpu_ms", 1000 * run["cpu_s_of"]["observer"] / members, "ms/member", 2)
        show(f"{name}_validator_cpu_ms", 1000 * run["cpu_s_of"]["validators"] / members,
             "ms/member", 2)
        show(f"{name}_memory_kb", 1024 * (run["peak_rss_mb"] - run["start_rss_mb"]) / members,
             "KiB/member", 1)
        show(f"{name}_tallies", run["tallies"] / members, "events/member", 1)
        show(f"{name}_finality_p99_ms", run["latency_ms"]["p99"], "ms", 1)


def peak_mb(pid: int) -> float:
    """Return the peak resident memory of a process."""
    status = pathlib.Path(f"/proc/{pid}/status").read_text(encoding="utf-8")
    return int(status.split("VmHWM:")[1].split()[0]) / 1024


def behind_caddy(bench: Any, show: Show, show_crowd: Show, cpu_s: Callable[[int], float]) -> None:
    """Measure one validator that serves a private site through Caddy."""
    if not shutil.which("caddy"):
        print("# caddy is skipped: Caddy is not installed", flush=True)
        return
    # Under stress, Caddy needs up to one more connection for a member's requests.
    members = SIZES[0] if SIZES else min(10000, FILES // 3 // 1000 * 1000)
    with caddy(bench.work) as (pid, url, upstream):
        before = cpu_s(pid)
        run = load(bench, members, "--private", "--proxy", url, "--upstream", upstream)
        show("caddy_members", members, "members")
        show_crowd("caddy", run)
        show("caddy_cpu_proxy_s", cpu_s(pid) - before, "s", 1)
        show("caddy_proxy_peak_mb", peak_mb(pid), "MiB")
