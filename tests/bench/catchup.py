"""Catch-up benchmark: blocks per second from the genesis and from a state
snapshot, compared with the rate at which one core verifies the same blocks
(checking.c).

The time runs from the start of an observer's process until the last block is
applied and on disk. The four validators that serve it run on the same
machine, and there is no other load."""

import json
import os
import pathlib
import shutil
import statistics
import subprocess
import time

from history import ROUNDS, call, wait

# Arguments of `load` for each half of a history. The state snapshot is taken
# between the halves.
HISTORIES = {"small": ("--in-flight", "4", "--txs", "12000", "--seconds", "8"),
             "full": ("--txs", "40000", "--seconds", "600")}


def height(folder):
    """Return the height of the last durable block, or -1 if the node does not
    respond."""
    return int((call(folder, "node.status") or {"height": -1})["height"])


def make(bench, folder, words):
    """Create a network and two observers that have not started, and return each
    observer's initial height."""
    net = os.path.join(folder, "net")
    first = os.path.join(net, "node0")

    def join(name, *more):
        nodes = json.loads(pathlib.Path(net, "testnet.json").read_text())["nodes"]
        return bench.gov("--data-dir", os.path.join(folder, name), "join",
                         *(f"{node['node_id']}@{node['p2p']}" for node in nodes),
                         "--listen", "127.0.0.1:0", "--genesis-hash",
                         call(first, "node.status")["genesis_hash"], *more)

    bench.gov("load", "--dir", net, "--clients", "5000", *words)
    join("genesis", "--full")
    snapshot = join("snapshot")["snapshot"]
    if not snapshot:
        raise SystemExit("bench: join did not use a state snapshot")
    bench.gov("load", "--network", net, "--clients", "5000", *words)
    return {"genesis": 0, "snapshot": int(snapshot["height"])}


def catch_up_s(bench, folder, last):
    """Time a copy of the observer from the start of its process, because it
    requests blocks before it responds to clients."""
    copy = folder + ".runs"
    shutil.copytree(folder, copy)
    began = time.monotonic()
    with subprocess.Popen([os.path.join(bench.build, "bcai-govd"), "--data-dir", copy],
                          stderr=subprocess.DEVNULL) as node:
        try:
            wait("the observer has caught up", lambda: height(copy) >= last, 600, 0.01)
            took = time.monotonic() - began
        finally:
            node.terminate()
    shutil.rmtree(copy)
    return took


def check(bench, folder, first, last):
    return json.loads(subprocess.check_output(
        [os.path.join(bench.build, "tests", "bench", "checking"), folder,
         str(first), str(last)]))


def measure(bench, show, kind):
    folder = os.path.join(bench.work, kind)
    net = os.path.join(folder, "net")
    first = os.path.join(net, "node0")
    os.mkdir(folder)
    try:
        bases = make(bench, folder, HISTORIES[kind])
        last = height(first)
        took = {start: statistics.median(
            catch_up_s(bench, os.path.join(folder, start), last)
            for _ in range(ROUNDS)) for start in bases}
    finally:
        bench.gov("testnet", "down", "--dir", net)
    for start, base in bases.items():
        checks = [check(bench, first, base + 1, last) for _ in range(ROUNDS)]
        least = statistics.median(run["seconds"] for run in checks)
        name, blocks = f"catchup_{kind}_{start}", last - base
        show(f"{name}_blocks", blocks, "blocks")
        show(f"{name}_blocks_per_s", blocks / took[start], "blocks/s")
        show(f"{name}_tx_per_s", checks[0]["txs"] / took[start], "tx/s")
        show(f"{name}_checked_per_s", blocks / least, "blocks/s")
        show(f"{name}_ratio", least / took[start], "of-check-rate", 2)
    shutil.rmtree(folder)


def catchup(bench, show):
    for kind in HISTORIES:
        measure(bench, show, kind)
