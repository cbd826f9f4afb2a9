"""Catch-up benchmark on a link of 500 kbit/s, and on loopback against a baseline.

An observer fetches the blocks of four idle validators, which share its link. The size of the
data is the payload that the observer receives without a limit."""

import os
import pathlib
import shutil
import subprocess
import sys
import time
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))

import catchup
import pairs
from history import call, wait
from members import Show

from lib import slow_link

HISTORY = ("--txs", "8000", "--seconds", "600")


def catch_up(build: str, folder: str, last: int) -> tuple[float, int]:
    """Return the seconds and the payload bytes that a copy of the observer needs."""
    copy = folder + ".runs"
    shutil.copytree(folder, copy)
    began = time.monotonic()
    with subprocess.Popen([os.path.join(build, "bcai-govd"), "--data-dir", copy],
                          stderr=subprocess.DEVNULL) as node:
        try:
            wait("the observer has caught up", lambda: catchup.height(copy) >= last, 600, 0.01)
            took = time.monotonic() - began
            received = sum(int(peer["bytes_in"]) for peer in call(copy, "peer.list")["peers"])
        finally:
            node.terminate()
    shutil.rmtree(copy)
    return took, received


def measure(bench: Any, show: Show) -> None:
    """Show the ratios of bytes and time. The baseline's release serves the blocks, if given."""
    if reason := slow_link.missing_requirement():
        print(f"# slow_link is skipped: it {reason}", flush=True)
        return
    link = slow_link.SlowLink()
    folder = os.path.join(bench.work, "slow_link")
    net, observer = os.path.join(folder, "net"), os.path.join(folder, "genesis")
    server = next(iter(pairs.builds(bench, lambda side: side).values()))()
    os.mkdir(folder)
    try:
        catchup.make(server, folder, HISTORY)
        last = catchup.height(os.path.join(net, "node0"))
        _, data = catch_up(bench.build, observer, last)
        pairs.alternate("loopback", pairs.builds(bench, lambda side: {
            "catchup_s": catch_up(side.build, observer, last)[0]}), show)
        link.limit()
        took, _ = catch_up(bench.build, observer, last)
        carried = link.carried_bytes()
        link.lift()
    finally:
        bench.gov("testnet", "down", "--dir", net)
    show("slow_link_data_bytes", data, "bytes", 0)
    show("slow_link_s", took, "s", 1)
    show("slow_link_bytes_ratio", carried / data, "of-data", 2)
    show("slow_link_time_ratio", took * slow_link.BYTES_PER_S / data, "of-link-time", 2)
