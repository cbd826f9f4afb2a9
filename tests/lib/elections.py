"""Elections on a running network, through the command line."""

import json
from collections.abc import Sequence
from typing import Any

from lib.network import Node, wait_until


def create(node: Node, proposer: str, method: str, options: Sequence[Any], *words: str,
           **settings: Any) -> int:
    """Submit an election and return its number. `options` and `settings` are those of
    a JSON file; `words` are further arguments."""
    form = {"title": "An election", "method": method, "options": list(options), **settings}
    return int(node.cli("election", "create", "--as", proposer, "--file", "-", *words,
                        stdin=json.dumps(form), expect=0).data["proposal"])


def consent(node: Node, number: int, candidate: str, *words: str) -> Any:
    return node.cli("election", "consent", str(number), "--as", candidate, *words,
                    expect=0).data


def vote(node: Node, number: int, voter: str, *marks: int | str) -> Any:
    return node.cli("election", "vote", str(number), *map(str, marks), "--as", voter,
                    expect=0).data


def show(node: Node, number: int) -> Any:
    return node.cli("election", "show", str(number), expect=0).data


def wait_result(node: Node, number: int) -> Any:
    wait_until(f"election {number} is counted", 60,
               lambda: node.rpc("election.get", proposal=number)["result"])
    return show(node, number)["result"]
