"""A trial site from `bcai-gov setup`, for browser tests."""

import socket
from collections.abc import Sequence

from lib.basics import wait_until
from lib.clock import Clock
from lib.context import Context
from lib.daemon import Daemon
from lib.network import CommandLine


class Site(Daemon):
    """The server that `setup` configures, with its default rules and a stepped clock."""

    def __init__(self, context: Context, *settings: str, params: Sequence[str] = ()) -> None:
        folder = f"{context.folder}/site"
        with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as two:
            http, peer = one.getsockname()[1], two.getsockname()[1]
        self.link = CommandLine(context.build).cli(
            "--data-dir", folder, "setup", f"localhost:{http}", "--peer-port", str(peer),
            "--name", "Riverside Club", "--votes", "meetings",
            *(word for each in params for word in ("--param", each)), expect=0).data["link"]
        self.nodes = [self]
        self.up = {"nodes": [{"http": f"http://localhost:{http}"}]}
        self.clock, self.ahead = Clock(context), 0.0
        self.environment = self.clock.environment
        self.settings = settings
        super().__init__(context, folder, *settings, listen=None)

    def restart(self, context: Context) -> None:
        """Continue with the daemon of `context.build`."""
        self.__exit__()
        super().__init__(context, self.folder, *self.settings, listen=None)
        wait_until("the node runs", 60, lambda: self.rpc("node.ready")["ready"])

    def move_on(self, seconds: float) -> None:
        self.ahead += seconds
        self.clock.set(self.ahead)
