"""Benchmark of a proposal page in Chromium on a slow connection."""

import pathlib
import statistics
import sys
from collections.abc import Callable

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from lib import processes
from lib.app import App
from lib.context import Context
from lib.visit import network_with_vote, visit

ROUNDS = 3
LINE = {"offline": False, "latency": 150, "downloadThroughput": 1_600_000 / 8,
        "uploadThroughput": 750_000 / 8}


def measure(app: App, name: str, show: Callable[..., None]) -> None:
    app.sign_in("ana")
    app.devtools("Network.emulateNetworkConditions", **LINE)
    visits = [visit(app, cached) for _ in range(ROUNDS) for cached in (False, True)]
    for which, runs in (("first", visits[::2]), ("second", visits[1::2])):
        show(f"{name}_{which}_ms", statistics.median(run.shown_ms for run in runs), "ms")
        show(f"{name}_{which}_kb", statistics.median(run.size for run in runs) / 1000, "KB", 1)
        show(f"{name}_{which}_requests",
             statistics.median(len(run.transfers) for run in runs), "requests")


def page(build: str, work: str, show: Callable[..., None]) -> None:
    """Measure the built-in app, and as the baseline its source files served unchanged."""
    processes.adopt()
    context = Context(build, work, soak=False)
    for name, root in (("page", ""), ("page_unbundled", context.source / "src/web")):
        with network_with_vote(context, f"http.web_root={root}") as net, App(context, net) as app:
            measure(app, name, show)
