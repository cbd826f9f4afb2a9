"""The benchmark's run: each state, each row, and each build in turn."""

import contextlib
import json
import os
import pathlib
import re
import resource
import shutil
import time
from collections.abc import Callable
from typing import NamedTuple

from interfaces import report, states
from interfaces.node import Node, RefusedError
from interfaces.rows import LEFT_OUT, Row, Samples, discover
from lib.basics import Skip
from lib.postgres import Postgres
from lib.processes import children_of
from lib.shaped_network import Json, wait_until

# A state's unsent transaction expires after an hour, and a run needs some of that time.
CACHE_S = 1800
# Commands that read a file, and the command that writes it.
INPUTS = {"receipt verify": "receipt get {txs[0]} --file receipt",
          "backup verify": "backup create backup",
          "vote report": f"tally {states.ENDED} --save-record record --trust-validators"}


class Options(NamedTuple):
    """The selection in the environment."""

    builds: dict[str, str]  # the baseline first
    seed: int
    rows: re.Pattern[str]
    states: list[str]


def read_options(build: str) -> Options:
    """Return the selection, or exit with the reason why it is invalid."""
    baseline = os.environ.get("BENCH_BASELINE")
    builds = {**({"baseline": os.path.abspath(baseline)} if baseline else {}), "build": build}
    for side, folder in builds.items():
        if not all(os.access(f"{folder}/{name}", os.X_OK) for name in ("bcai-gov", "bcai-govd")):
            raise SystemExit(f"bench: the {side} {folder} must contain bcai-gov and bcai-govd")
    if not (seed := os.environ.get("BENCH_SEED") or "1").isdecimal():
        raise SystemExit(f"bench: BENCH_SEED must be a number, not {seed}")
    try:
        rows = re.compile(os.environ.get("BENCH_ROWS", ""))
    except re.error as error:
        raise SystemExit(f"bench: BENCH_ROWS is not a regular expression: {error}") from None
    names = os.environ.get("BENCH_STATES", "").replace(",", " ").split() or states.SIZES
    if unknown := set(names) - set(states.SIZES):
        raise SystemExit(f"bench: unknown state {min(unknown)}; use {', '.join(states.SIZES)}")
    return Options(builds, int(seed), rows, [name for name in states.SIZES if name in names])


class Run:
    """The measurements of all builds."""

    def __init__(self, options: Options, work: pathlib.Path, postgres: Postgres | None) -> None:
        """Without `postgres`, the export is reported as not measured."""
        self.options, self.work, self.postgres = options, work, postgres
        self.builds, self.build = options.builds, options.builds["build"]
        self.costs: dict[str, report.Costs] = {side: {} for side in self.builds}
        self.missing: dict[str, str] = {}
        self.rows: list[Row] = []
        self.inputs: set[tuple[Node, str]] = set()

    def original(self, state: str) -> pathlib.Path:
        """Return the directory of a state. The baseline writes it, so that both can read it."""
        folder = pathlib.Path(os.environ.get("BENCH_CACHE") or self.work,
                              f"{state}-{self.options.seed}").absolute()
        writer, items = next(iter(self.builds.values())), folder / "items.json"
        if (not items.exists() or time.time() - items.stat().st_mtime > CACHE_S
                or json.loads(items.read_text()).get("writer") != writer):
            shutil.rmtree(folder, ignore_errors=True)
            states.create(Node(writer, folder, self.build), states.SIZES[state], self.options.seed)
        return folder

    def database_cpu_s(self) -> float:
        """Return the CPU time of PostgreSQL's sessions, once they have all ended."""
        assert self.postgres
        pid = self.postgres.server.pid

        def has_session() -> bool:
            with contextlib.suppress(OSError):
                return any(b"[local]" in command or not command for command in (
                    pathlib.Path(f"/proc/{child.pid}/cmdline").read_bytes()
                    for child in children_of(pid)))
            return True

        wait_until("PostgreSQL's sessions end", lambda: not has_session())
        fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")

    def one_pass(self, row: Row, node: Node, call: Callable[[], object]) -> tuple[float, float]:
        """Return the CPU time and the elapsed time of a call, in milliseconds."""
        def cpu_s() -> float:
            commands = resource.getrusage(resource.RUSAGE_CHILDREN)
            return (commands.ru_utime + commands.ru_stime + node.cpu_s()
                    + (self.database_cpu_s() if "postgres" in row.name else 0))

        if "postgres" in row.name:
            if not self.postgres:
                raise RefusedError("PostgreSQL is not installed")
            self.postgres.sql("DROP SCHEMA IF EXISTS bcai CASCADE; CHECKPOINT")
        before_s, began = cpu_s(), time.monotonic()
        for _ in range(row.calls):
            call()
        wall_s = time.monotonic() - began
        return 1000 * (cpu_s() - before_s) / row.calls, 1000 * wall_s / row.calls

    def cost(self, row: Row, node: Node, items: Json) -> report.Cost:
        """Measure a first pass, and later passes with other items."""
        subject = row.name.partition(" ")[2]
        if subject in LEFT_OUT:
            raise RefusedError(LEFT_OUT[subject])
        if subject in INPUTS and (node, subject) not in self.inputs:
            node.gov(*INPUTS[subject].format(**items).split())
            self.inputs.add((node, subject))
        with contextlib.ExitStack() as stack:
            call = row.prepare(node, Samples(items, f"{self.options.seed} {row.name}"), stack)
            node.take_pause_ms()
            first_ms, _ = self.one_pass(row, node, call)
            # The node's background work can double the time of a short pass.
            later = min(self.one_pass(row, node, call) for _ in range(3 if row.calls > 1 else 1))
            return report.Cost(*later, first_ms, node.take_pause_ms())

    def measure(self, state: str, nodes: dict[str, Node], items: Json, offline: bool) -> None:
        """Measure the rows for running nodes, or those for stopped nodes."""
        for row in (row for row in self.rows if row.is_offline == offline):
            for side, node in nodes.items():
                name = f"{row.name} ({side})"
                if name in self.missing and row not in self.costs[side]:
                    continue
                try:
                    cost = self.cost(row, node, items)
                    self.costs[side].setdefault(row, {})[state] = cost
                except RefusedError as error:
                    self.missing.setdefault(name, f"{state}: {error}")

    def visit(self, state: str) -> None:
        """Give each build a copy of the state, and measure all rows."""
        original = self.original(state)
        items = json.loads((original / "items.json").read_text())
        size = states.SIZES[state]
        print(f"# {state}: {size.accounts} accounts, {size.ballots} ballots in each public vote, "
              f"{len(items['txs'])} transactions in {len(set(items['heights']))} blocks", flush=True)
        nodes = {side: Node(build, shutil.copytree(original, self.work / side), self.build)
                 for side, build in self.builds.items()}
        with contextlib.ExitStack() as stack:
            for node in nodes.values():
                stack.enter_context(node.running())
            self.rows = self.rows or [row for row in discover(nodes["build"])
                                      if self.options.rows.search(row.name)]
            if not self.rows:
                raise SystemExit("bench: BENCH_ROWS matches no row; "
                                 "try 'socket tx.get|remote members'")
            self.measure(state, nodes, items, offline=False)
        self.measure(state, nodes, items, offline=True)
        for node in nodes.values():
            shutil.rmtree(node.folder)


def main(build: str, work: str) -> None:
    """Print each build's rows, their ratios, and the interfaces that were not measured."""
    options = read_options(build)
    with contextlib.ExitStack() as stack:
        postgres = None
        if any(options.rows.search(f"{kind} export postgres") for kind in ("command", "remote")):
            with contextlib.suppress(Skip):
                postgres = stack.enter_context(Postgres(work))
        run = Run(options, pathlib.Path(work), postgres)
        for state in options.states:
            run.visit(state)
    print(report.LEGEND)
    for side, costs in run.costs.items():
        report.print_worst_first(side, costs)
    if "baseline" in run.costs:
        report.print_ratios(run.costs["baseline"], run.costs["build"], options.states)
    print("", *(f"# not measured: {name} in {why}" for name, why in run.missing.items()), sep="\n")
