"""The command `count`: the order and the length of a CSV file's rows."""

import itertools
from typing import Any

import pytest

from lib.inputs import people, save
from lib.network import refuses

pytestmark = pytest.mark.core


def test_count_ignores_row_order(context: Any) -> None:
    """The first voter does not decide a tie between undeclared options."""
    for rows in itertools.permutations(["Zoë", "Émile", "bo"]):
        path = save(context, "\n".join(["vote", *rows]))
        result = people(context).cli("count", str(path), "--method", "single",
                                     "--seats", "2", expect=0).data
        assert [result["options"][n - 1]["name"]
                for n in result["winners"]] == ["bo", "Émile"]


def test_count_long_run_of_accents(context: Any) -> None:
    """A cell with 120,000 unsorted combining marks does not stall the reader."""
    voter = "A" + "\u0301" * 60_000 + "\u0323" * 60_000 + "NN"
    path = save(context, f"voter,Bo,Cy\n{voter},1,2\n{voter},2,1\n")
    refuses(people(context).cli, [
        (["count", str(path), "--method", "stv"], 1, '"ann" already has a ballot')])
