"""The benchmark's tables."""

from typing import NamedTuple

from interfaces.rows import Row

PAUSE_LIMIT_MS = 5
# The growth in a state ten times as large that still counts as constant, and as linear.
CONSTANT, LINEAR = 2, 10
LEGEND = f"""
# gap       above 1: a pause exceeds {PAUSE_LIMIT_MS} ms, or the growth exceeds {LINEAR} ({CONSTANT} for one item)
# cpu_ms    CPU time of one call with filled caches, in the costliest state
# first_ms  the same in the first pass
# growth    cpu_ms in a large state, divided by cpu_ms in the state small
# pause_ms  longest iteration of the event loop"""


class Cost(NamedTuple):
    """The cost of one call in one state."""

    cpu_ms: float
    wall_ms: float
    first_cpu_ms: float  # in the first pass, when the node's caches are empty
    pause_ms: float


# By row, and then by state.
Costs = dict[Row, dict[str, Cost]]


def largest(values: dict[str, float]) -> tuple[float, str]:
    """Return the largest value and its state."""
    return max(((value, state) for state, value in values.items()), default=(0, "-"))


def summary(row: Row, costs: dict[str, Cost]) -> tuple[float, str]:
    """Return the factor by which the row exceeds the nearer of its two limits, and its line."""
    small = costs.get("small")
    growth, grown = largest({state: cost.cpu_ms / small.cpu_ms for state, cost in costs.items()
                             if small and state != "small"})
    pause_ms, paused = largest({state: cost.pause_ms for state, cost in costs.items()})
    gap = max(pause_ms / PAUSE_LIMIT_MS, growth / (CONSTANT if row.is_item else LINEAR))
    growth_text = f"{growth:.1f}" if growth else "-"
    return gap, (f"{row.name:30}{gap:6.2f}{max(cost.cpu_ms for cost in costs.values()):10.3f}"
                 f"{max(cost.first_cpu_ms for cost in costs.values()):10.3f}"
                 f"{growth_text:>7} {grown:9}{pause_ms:8.1f} {paused}")


def print_worst_first(side: str, costs: Costs) -> None:
    """Print one build's table."""
    print(f"\n{side:30}{'gap':>6}{'cpu_ms':>10}{'first_ms':>10}{'growth':>7} {'in':9}pause_ms in")
    for _, line in sorted((summary(*item) for item in costs.items()), reverse=True):
        print(line)


def print_ratios(baseline: Costs, build: Costs, states: list[str]) -> None:
    """Print the build's CPU time and elapsed time, divided by the baseline's."""
    print(f"\n{'build ÷ baseline: CPU/elapsed':30}" + "".join(f"{state:>13}" for state in states))
    for row, new in build.items():
        old = baseline.get(row, {})
        cells = (f"{new[s].cpu_ms / old[s].cpu_ms:.3f}/{new[s].wall_ms / old[s].wall_ms:.3f}"
                 if s in new and s in old else "-" for s in states)
        print(f"{row.name:30}" + "".join(f" {cell:>12}" for cell in cells))
