"""The data directory of a site from `bcai-gov setup`, and the commands that use it."""

import contextlib
import json
import os
import pathlib

from lib.basics import wait_until
from lib.daemon import Daemon
from lib.network import CommandLine
from lib.one_server import DOMAIN, use_private_hosts


class Site:
    """A data directory in the test's private network."""

    def __init__(self, context, name="site"):
        self.context, self.home = context, pathlib.Path(context.folder)
        self.folder, self.backups = self.home / name, self.home / "backups"

    def __call__(self, *words, expect=0):
        return CommandLine(self.context.build).cli("--data-dir", str(self.folder),
                                                   *map(str, words), expect=expect)

    def configure(self, lines):
        with (self.folder / "config.yaml").open("a") as file:
            file.write(lines + "\n")

    def started(self, *settings):
        return Daemon(self.context, str(self.folder), *settings, listen=None)

    @contextlib.contextmanager
    def running(self, *settings):
        with self.started(*settings) as node:
            wait_until("the node runs", 120, lambda: node.rpc("node.ready")["ready"])
            self("wait", "height", 1)
            yield node

    def act(self, *words):
        return self(*words, "--as", "setup-link", "--yes")

    def failures(self, name):
        return " ".join(row["text"] for row in self("doctor", expect=None).data
                        if row["name"] == name and not row["ok"])

    def record(self, **changes):
        path = self.folder / "backup-state.json"
        path.write_text(json.dumps({**json.loads(path.read_text()), **changes}))

    def tick(self, *words, took_ms=0, expect=0):
        """A run of the frequent job, as if the last backup had taken this long."""
        self.record(took_ms=took_ms)
        return self("backup", "rotate", self.backups, "--if-changed", *words, expect=expect)


def found(context, domain=DOMAIN, params=()):
    use_private_hosts(context, "127.0.0.1 new.test")
    os.environ["no_proxy"] = "*"
    site = Site(context)
    site("setup", domain, "--votes", "meetings", "--name", "Club: North",
         *(word for param in params for word in ("--param", param)))
    return site
