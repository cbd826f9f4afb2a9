"""Transcript test for the guide to elections; see test_guide.py."""

import pytest

from lib.context import Context
from lib.guide import follow

pytestmark = pytest.mark.idle


def test_guide_elections(context: Context) -> None:
    """A slow reader can elect a council, choose an offer and divide a budget."""
    follow(context, "doc/guide/elections.md")


def test_guide_hidden_votes(context: Context) -> None:
    """An association elects in secret by default, with a proxy, and exports the ballots."""
    follow(context, "doc/guide/sealed-votes.md")
