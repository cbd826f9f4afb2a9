"""Tests of `validators --period` and of the availability metrics."""

import csv
import io
import json
import time
from typing import Any

import pytest

from lib.assertions import expect
from lib.listener import Listener
from lib.metrics import wait_for
from lib.network import wait_until
from lib.output import for_people, printed

pytestmark = pytest.mark.idle

CSV_COLUMNS = ["availability_percent", "measured_ms", "unavailable_ms", "period_start",
               "period_end", "halts", "network_halted_ms", "missing_blocks_ms"]
TSV_COLUMNS = ["availability_ppm", "measured_ms", "unavailable_ms", "period_start_ms",
               "period_end_ms", "halts", "network_halted_ms", "missing_blocks_ms"]


def rows_of(node: Any, *words: str) -> dict[str, dict[str, Any]]:
    return {row["node_id"]: row for row in
            node.cli("validators", "--period", "30d", *words, expect=0).data}


def check_formats(node: Any, absent: str) -> None:
    for form, separator, added in ("csv", ",", CSV_COLUMNS), ("tsv", "\t", TSV_COLUMNS):
        before, after = (
            next(csv.reader(io.StringIO(printed(node, form, "validators", *words)),
                            delimiter=separator)) for words in ([], ["--period", "30d"]))
        expect(f"the {form} header", after, before + added)
    lines = printed(node, "ndjson", "validators", "--period", "30d").splitlines()
    expect("ndjson", [set(TSV_COLUMNS) <= set(json.loads(line)) for line in lines], [True] * 4)
    text = for_people(node, "validators", "--period", "30d")
    line, = (line for line in text.splitlines() if absent in line)
    assert "AVAILABILITY" in text and "period: " in text, text
    assert "%" in line and "100.0%" not in line and "never" not in line, text


def test_availability(context: Any) -> None:
    """An outage shows in every format and in the metric, all nodes agree on it also after a
    restart, and a former validator stays listed."""
    net = context.network(params=["consensus.heartbeat_ms=200"])
    first, second, last = net.nodes[0], net.nodes[1], net.nodes[3]
    wait_until("a filled turn", 60, lambda: rows_of(first).get(last.node_id, {}).get(
        "availability_ppm"))
    last.stop()
    wait_until("an outage", 60, lambda: int(rows_of(first)[last.node_id]["unavailable_ms"]) > 1000)
    check_formats(first, last.node_id)
    metric = f"validator_availability_ratio:{last.node_id}"
    seen = wait_for(first, "the metric", lambda m: 0 < m.get(metric, 1) < 1)
    expect("unmeasured", (seen["availability_halted_seconds"],
                          seen["availability_missing_seconds"]), (0, 0))

    until_s = int(rows_of(first)[last.node_id]["period_end_ms"]) // 1000
    until = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(until_s))

    def figures(node: Any) -> dict[str, list[Any]]:
        return {key: [row[name] for name in TSV_COLUMNS]
                for key, row in rows_of(node, "--until", until).items()}

    agreed = figures(first)
    last.start()
    first.stop()
    first.start()
    for node in net.nodes:
        expect(node.name, figures(node), agreed)

    second.cli("validator", "leave", "--yes", "--data-dir", second.folder, expect=0)
    wait_until("it has left", 90, lambda: rows_of(first)[second.node_id]["state"] == "former")
    assert int(rows_of(first)[second.node_id]["measured_ms"]) > 0
    assert " former " in for_people(first, "validators", "--period", "30d")


def test_availability_refusals(context: Any) -> None:
    """Invalid periods are refused, and visitors cannot choose a period that is not cached."""
    node = context.network(validators=1).nodes[0]
    for words in (["--period", "367d"], ["--period", "none"], ["--until", "2027-01-01"],
                  ["--period", "1d", "--history"]):
        assert "error" in node.cli("validators", *words).data, words
    row, = rows_of(node, "--until", "2020-01-01").values()
    expect("before the genesis", (row["availability_ppm"], row["measured_ms"]), (None, "0"))
    web = Listener(node)
    expect("a week", web.post("validator.availability", period_ms=7 * 86400000).status, 200)
    for params in {"period_ms": 1000}, {"until_ms": 1}:
        expect(str(params), web.post("validator.availability", **params).status, 400)
