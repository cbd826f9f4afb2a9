"""Nodes that reach their chain through a provider: tests/lib/endpoint.py."""

import os
import re

from lib.endpoint import EndPoint


def configure(node, url=None, **values):
    """Change the settings of the node's first chain. They apply at the next
    start."""
    path = os.path.join(node.folder, "config.yaml")
    with open(path) as file:
        text = file.read()
    if url:
        text = re.sub(r'- "http://[^"]*"', f'- "{url}"', text, count=1)
    for name, value in values.items():
        text = re.sub(rf" +{name}: .*\n", "", text, count=1)
        text = re.sub(r"( +)payer: .*\n", rf"\g<0>\1{name}: {value}\n", text,
                      count=1)
    with open(path, "w") as file:
        file.write(text)


def use(node, url=None, **values):
    """Restart the node with this RPC endpoint and these settings."""
    node.stop()
    configure(node, url, **values)
    node.start()


def behind(net, profile, **values):
    """Give each node its own RPC endpoint, which runs until the test's process
    exits."""
    points = [EndPoint(net.chains[0].url, profile) for _ in net.nodes]
    if not points[0].profile.final:
        values["finality_depth"] = 8
    for node, point in zip(net.nodes, points):
        use(node, point.url, **values)
    return points
