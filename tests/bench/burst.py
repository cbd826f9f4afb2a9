"""Benchmark of a burst of transfers on slow links. README.md describes the method."""

import os
import pathlib
import sys
import tempfile
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))

from members import Show

from lib import slow_link
from lib.burst_load import Burst
from lib.shaped_network import ShapedNetwork

ROWS = "2000x32000 1000x16000 256x8000"


def measure(bench: Any, show: Show) -> None:
    """Show the figures of each row. With a baseline, its release runs the second and the fourth
    validator, as during an upgrade."""
    if reason := slow_link.missing_requirement("unshare", "nsenter"):
        print(f"# burst is skipped: it {reason}", flush=True)
        return
    builds = [bench.build, os.environ.get("BENCH_BASELINE", bench.build)] * 2
    for row in os.environ.get("BENCH_ROWS", ROWS).split():
        kbit_per_s, transfers = map(int, row.split("x"))
        network = ShapedNetwork(pathlib.Path(tempfile.mkdtemp(dir=bench.work)), builds)
        try:
            outcome = Burst(network, transfers).run(kbit_per_s)
        finally:
            network.stop()
        show(f"burst_{row}_links_s", outcome.links_s, "s", 1)
        show(f"burst_{row}_time_ratio", outcome.drain_s / outcome.links_s, "of-link-time", 2)
        show(f"burst_{row}_ballot_s", outcome.ballot_s, "s", 1)
        show(f"burst_{row}_origin_ballot_s", outcome.origin_ballot_s, "s", 1)
        show(f"burst_{row}_block_gap_s", outcome.block_gap_s, "s", 1)
        show(f"burst_{row}_bytes_ratio", outcome.received_ratio, "of-data", 2)
        show(f"burst_{row}_repetitions", outcome.repetitions, "submissions", 0)
