"""Anchors of a network with a main chain, and the row `anchors` of `health`."""

from typing import Any

from lib.chain_network import wait_anchored, wait_final
from lib.joining import Source
from lib.network import Network, Node

Row = dict[str, Any]


def gateway_height(net: Network) -> int:
    chain = net.chains[0]
    return int(chain.call(chain.gateway, "lastAnchor()(uint64)"))


def end_a_proposal(net: Network) -> int:
    """Unlike a transfer, this also works immediately after a restore."""
    number = int(net.propose("henry_dao", net.nodes[0]))
    net.nodes[0].cli("proposal", "cancel", str(number), "--as", "henry_dao", expect=0)
    return number


def anchor_a_result(net: Network) -> int:
    """Returns the height of an anchor that has a new outcome."""
    return int(wait_anchored(net.nodes[0], end_a_proposal(net))["height"])


def wait_row(net: Network, node: Node | Source, text: str) -> Row:
    """Wait until the row `anchors` of `health` contains `text`."""
    def matching() -> Row | None:
        return next((row for row in node.rpc("node.health")["checks"]
                     if row["name"] == "anchors" and text in row["text"]), None)
    return dict(wait_final(net, f"the row anchors of {node.name} has {text!r}", matching, 120))
