"""A member's machine, which reaches a node over HTTP."""

import os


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
