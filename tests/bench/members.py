"""Benchmarks of the cost of members who use the web app."""

import contextlib
import json
import os
import pathlib
import re
import resource
import shutil
import socket
import statistics
import subprocess
from collections.abc import Callable, Iterator
from typing import Any

from history import wait

Show = Callable[..., None]

SECONDS = os.environ.get("BENCH_SECONDS", "60")
SIZES = [int(size) for size in os.environ.get("BENCH_MEMBERS", "").split()]
PAIRS = int(os.environ.get("BENCH_PAIRS", "3"))
FILES = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
PROXY_SOURCE = pathlib.Path(__file__).resolve().parents[2] / "src/cli/server/proxy.c"


def load(bench: Any, members: int, *words: str) -> dict[str, Any]:
    """Run the simulated members on a network with one validator."""
    return bench.gov("load", "--http", "--validators", "1", "--clients", str(members),
                     "--seconds", SECONDS, *words)


def compare(bench: Any, bench_of: Callable[[str], Any], show: Show) -> None:
    """Alternate two builds. Each simulates the requests of its own web app."""
    if "BENCH_BASELINE" not in os.environ:
        raise SystemExit("bench: set BENCH_BASELINE to the directory of another build")
    baseline = bench_of(os.environ["BENCH_BASELINE"])
    os.rmdir(baseline.work)
    members = SIZES[0] if SIZES else 10000
    pairs = [[load(each, members, "--tls") for each in (baseline, bench)] for _ in range(PAIRS)]
    for name, runs in zip(("baseline", "build"), zip(*pairs, strict=True), strict=True):
        for figure, value, unit in (
                ("s", lambda run: run["cpu_s_of"]["observer"], "s"),
                ("requests", lambda run: run["requests"], "requests"),
                ("finality_p99_ms", lambda run: run["latency_ms"]["p99"], "ms"),
                ("page_p99_ms", lambda run: run["page_ms"]["p99"], "ms")):
            show(f"http_cpu_{name}_{figure}", statistics.median(map(value, runs)), unit, 1)
    ratios = [new["cpu_s_of"]["observer"] / old["cpu_s_of"]["observer"] for old, new in pairs]
    for name, pick in (("", statistics.median), ("_min", min), ("_max", max)):
        show(f"http_cpu_ratio{name}", pick(ratios), "ratio", 3)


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


def accepts(port: int) -> bool:
    """Return whether something listens on this loopback port."""
    with socket.socket() as link:
        return link.connect_ex(("127.0.0.1", port)) == 0


@contextlib.contextmanager
def caddy(work: str) -> Iterator[tuple[int, str, str]]:
    """Run Caddy on loopback, with a certificate from a file and without ACME or an admin
    endpoint. Yield its process id, its URL and its upstream address."""
    with socket.create_server(("127.0.0.1", 0)) as a, socket.create_server(("127.0.0.1", 0)) as b:
        port, upstream = a.getsockname()[1], f"127.0.0.1:{b.getsockname()[1]}"
    url = f"https://127.0.0.1:{port}"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                    "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=bench", "-addext",
                    "subjectAltName=IP:127.0.0.1", "-keyout", "key.pem", "-out", "cert.pem"],
                   cwd=work, check=True, capture_output=True)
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


def behind_caddy(bench: Any, show: Show, show_crowd: Show, cpu_s: Callable[[int], float]) -> None:
    """Measure one validator that serves a private site through Caddy."""
    if not shutil.which("caddy"):
        print("# caddy is skipped: Caddy is not installed", flush=True)
        return
    # Caddy has two connections for each stream, and up to one more for a member's requests.
    members = SIZES[0] if SIZES else min(10000, FILES // 3 // 1000 * 1000)
    with caddy(bench.work) as (pid, url, upstream):
        before = cpu_s(pid)
        run = load(bench, members, "--private", "--proxy", url, "--upstream", upstream)
        show("caddy_members", members, "members")
        show_crowd("caddy", run)
        show("caddy_cpu_proxy_s", cpu_s(pid) - before, "s", 1)
        status = pathlib.Path(f"/proc/{pid}/status").read_text(encoding="utf-8")
        show("caddy_proxy_peak_mb", int(status.split("VmHWM:")[1].split()[0]) / 1024, "MiB")
