"""Benchmarks of the cost of members who use the web app."""

import contextlib
import json
import os
import pathlib
import re
import resource
import shutil
import socket
import subprocess
import sys
from collections.abc import Callable, Iterator
from typing import Any

from history import wait

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from lib.nginx import accepts, make_certificate

Show = Callable[..., None]

SECONDS = os.environ.get("BENCH_SECONDS", "60")
SIZES = [int(size) for size in os.environ.get("BENCH_MEMBERS", "").split()]
FILES = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
# Caddy has two connections for each open page, and a pool for requests.
CADDY_MEMBERS = SIZES[0] if SIZES else min(10000, (FILES - 2000) // 200 * 100)
PROXY_SOURCE = pathlib.Path(__file__).resolve().parents[2] / "src/cli/server/proxy.c"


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


def site_template() -> str:
    """Return the site that `setup` writes, with %s for its name and its upstream."""
    macro = PROXY_SOURCE.read_text().split("#define CADDY_SITE")[1].split("\n\n")[0]
    return "#" + "".join(map(json.loads, re.findall(r'"(?:[^"\\]|\\.)*"', macro)))


@contextlib.contextmanager
def caddy(work: str) -> Iterator[tuple[int, str, str]]:
    """Run Caddy on loopback, with a certificate from a file and without ACME or an admin
    endpoint. Yield its process id, its URL and its upstream address."""
    with socket.create_server(("127.0.0.1", 0)) as a, socket.create_server(("127.0.0.1", 0)) as b:
        port, upstream = a.getsockname()[1], f"127.0.0.1:{b.getsockname()[1]}"
    url = f"https://127.0.0.1:{port}"
    make_certificate(work)
    site = (site_template() % (url, upstream)).replace(
        "\treverse_proxy", "\tbind 127.0.0.1\n\ttls cert.pem key.pem\n\treverse_proxy")
    pathlib.Path(work, "Caddyfile").write_text(
        "{\n\tadmin off\n\tauto_https off\n\tskip_install_trust\n\tocsp_stapling off\n"
        "\tdefault_sni 127.0.0.1\n}\n" + site, encoding="utf-8")
    with open(os.path.join(work, "caddy.log"), "wb") as log, subprocess.Popen(
            ["caddy", "run"], cwd=work, stdout=log, stderr=log,
            env={"PATH": os.environ["PATH"], "HOME": work}) as process:
        try:
            wait("Caddy listens", lambda: accepts(port))
            yield process.pid, url, upstream
        finally:
            process.kill()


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
