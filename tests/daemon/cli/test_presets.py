"""The genesis preset `tokens`."""

from lib.assertions import expect
from lib.inputs import genesis_of, people

TYPES = ("standard", "technical", "emergency", "constitutional", "treasury",
         "parameter", "crosschain")
DAY_MS = 86400000


def test_preset_tokens(context):
    """Every proposal type has plain token weights, and --param overrides the preset."""
    genesis = genesis_of(context, people(context), "--preset", "tokens", "--param",
                         "standard.delay_ms=5")

    def values(name):
        return [int(genesis["parameters"][f"{kind}.{name}"]) for kind in TYPES]
    expect("mechanisms", values("mechanism"), [1] * 7)
    expect("caps", values("carry_cap_bp"), [10000] * 7)
    expect("delays", values("delay_ms"), [5, 3 * DAY_MS, 0] + [3 * DAY_MS] * 4)
    expect("timelocks", values("timelock_ms"), [2 * DAY_MS] * 2 + [0] + [2 * DAY_MS] * 4)


def test_preset_tokens_keeps_fast_periods(context):
    """A fast test network keeps its short periods."""
    node = context.network(validators=1, preset="tokens").nodes[0]
    values = {row["name"]: int(row["value"]) for row in node.rpc("params.list")["params"]}
    expect("values", [values[f"treasury.{name}"] for name in (
        "mechanism", "delay_ms", "timelock_ms")], [1, 1000, 1000])
