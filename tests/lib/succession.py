"""A trial site from `setup` that can be replaced with its successor."""

import contextlib
import pathlib
import socket

from lib.basics import wait_until
from lib.daemon import Daemon
from lib.network import CommandLine


class Site:
    """Its founder's key is `ana`, once `take_over` has run."""

    def __init__(self, context, *words):
        self.context = context
        self.folder = pathlib.Path(context.folder, "site")
        with socket.create_server(("127.0.0.1", 0)) as http, \
                socket.create_server(("127.0.0.1", 0)) as peer:
            self.url = f"http://localhost:{http.getsockname()[1]}"
            self.setup = ("setup", self.url, "--peer-port", peer.getsockname()[1])
        self.up = {"nodes": [{"http": self.url}]}
        self.gov(*self.setup, "--votes", "days", "--name", "Chess club", *words)

    def gov(self, *words, expect=0):
        return CommandLine(self.context.build).cli(
            "--data-dir", str(self.folder), *map(str, words), expect=expect)

    def sign(self, name, *words):
        return self.gov(*words, "--as", name, "--yes").data

    @contextlib.contextmanager
    def running(self, *settings):
        with Daemon(self.context, str(self.folder), *settings, listen=None) as node:
            wait_until("the node runs", 120, lambda: node.rpc("node.ready")["ready"])
            yield node

    def take_over(self):
        self.sign("setup-link", "members", "replace-key", "--new-key", "ana")

    def invite(self):
        return self.sign("ana", "members", "invite", "--url", self.url)["link"]

    def admit(self, name):
        self.sign(name, "members", "accept", self.invite(), "--name", name)

    def open_vote(self, title, *words):
        number = self.sign("ana", "proposal", "submit", "--title", title, *words)["proposal"]
        self.gov("wait", "proposal", number, "voting")
        return number

    def back_up(self, name):
        path = self.folder.parent / f"{name}.backup"
        self.gov("backup", "create", path)
        return path

    def succeed(self, backup):
        return self.gov(*self.setup, "--successor-of", backup, "--yes")
