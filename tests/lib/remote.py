"""A member's machine, which reaches a node over HTTP."""

import os

from lib.basics import wait_until


def wait_proven(node):
    """Wait until the node's latest certified checkpoint covers all changes. Before that,
    a client takes a falsified response for a newer state and shows the proven values."""
    wait_until("a checkpoint covers all changes", 30,
               lambda: node.rpc("state.proof", keys=[])["current"])


class Member:
    """A machine with keys and no node."""

    def __init__(self, net, url=None, name="home", options=()):
        self.net = net
        self.home = os.path.join(os.path.dirname(net.folder), name)
        self.words = ["--node", url or net.up["nodes"][0]["http"],
                      "--data-dir", self.home, *options]

    def __call__(self, *words, expect=0):
        return self.net.cli(*self.words, *words, expect=expect,
                            environment={"no_proxy": "*"})
