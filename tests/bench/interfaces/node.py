"""One validator that the benchmark starts, calls and measures."""

import contextlib
import http.client
import json
import mmap
import os
import pathlib
import socket
import struct
import subprocess
import time
from collections.abc import Iterator
from typing import Any

from lib.founders import free_ports
from lib.shaped_network import Json, request, wait_until

TIMEOUT_S = 600
SETTINGS = ("http.access=public", "http.client_rate=0", "http.prefix_rate=0", "connection_rate=0")


class RefusedError(Exception):
    """A request or a command has failed. The text has the reason."""


class Node:
    """The programs of one build, and a directory with a node's data, keys and clock."""

    def __init__(self, build: str, folder: pathlib.Path, libraries: str) -> None:
        """`libraries` is the build directory that has the preloaded libraries."""
        self.build, self.folder, self.libraries = build, folder, libraries
        self.data = folder / "node"
        self.port = free_ports(1)[0]
        self.pid = 0
        self.environment = {
            **{name: value for name, value in os.environ.items() if not name.startswith("BCAI")},
            "HOME": str(folder), "BCAI_CLOCK_FILE": str(folder / "clock"),
            "LD_PRELOAD": f"{libraries}/tests/daemon/programs/clockstep.so"}

    def gov(self, *words: object) -> str:
        """Run a command in the directory, and return its output."""
        done = subprocess.run(
            [f"{self.build}/bcai-gov", "--data-dir", self.data, *map(str, words)],
            cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL, capture_output=True,
            text=True, timeout=TIMEOUT_S, check=False)
        if done.returncode:
            text = " ".join((done.stderr or done.stdout).split())
            raise RefusedError(f"exit {done.returncode}: {text[:300]}")
        return done.stdout

    @contextlib.contextmanager
    def running(self, *settings: str) -> Iterator[None]:
        """Run the node with these additional settings, and connect to it."""
        pause = self.folder / "pause"
        pause.write_bytes(bytes(8))
        environment = {**self.environment, "BCAI_PAUSE_FILE": str(pause)}
        environment["LD_PRELOAD"] += f" {self.libraries}/tests/bench/loop_pause.so"
        settings += (f"http.listen=127.0.0.1:{self.port}", "listen=127.0.0.1:0", *SETTINGS)
        with contextlib.ExitStack() as stack:
            self.pause = stack.enter_context(
                mmap.mmap(stack.enter_context(pause.open("r+b")).fileno(), 8))
            process = stack.enter_context(subprocess.Popen(
                [f"{self.build}/bcai-govd", "-d", self.data, *(f"--set={s}" for s in settings)],
                env=environment, stderr=stack.enter_context((self.folder / "log").open("a"))))
            stack.callback(process.terminate)
            self.link = stack.enter_context(socket.socket(socket.AF_UNIX))
            self.link.settimeout(TIMEOUT_S)
            wait_until("the node listens", lambda: process.poll() is not None
                       or not self.link.connect_ex(str(self.data / "admin.sock")), TIMEOUT_S)
            if process.poll() is not None:
                raise SystemExit(f"bench: {(self.folder / 'log').read_text()}")
            self.lines = stack.enter_context(self.link.makefile("rb"))
            self.pid = process.pid
            try:
                wait_until("the node is ready", self.is_ready)
                yield
            finally:
                self.pid = 0

    def is_ready(self) -> bool:
        """Return whether the node serves requests."""
        with contextlib.suppress(RefusedError):
            self.call("node.ready")
            return True
        return False

    def receive(self) -> Any:
        """Return the result of the next response on the socket."""
        response = json.loads(self.lines.readline())
        if "error" in response:
            raise RefusedError(response["error"]["message"])
        return response["result"]

    def call(self, method: str, **params: object) -> Any:
        """Call a method on the socket."""
        self.link.sendall(request(method, 1, **params))
        return self.receive()

    def connect_http(self) -> http.client.HTTPConnection:
        """Return a connection to the node's HTTP listener."""
        return http.client.HTTPConnection("127.0.0.1", self.port, timeout=TIMEOUT_S)

    def cpu_s(self) -> float:
        """Return the CPU time of all the node's threads, or 0 if it is stopped."""
        # The ID that clock_getcpuclockid(3) computes on Linux.
        return time.clock_gettime(~self.pid << 3 | 2) if self.pid else 0

    def take_pause_ms(self) -> float:
        """Return the longest iteration of the event loop since the previous call."""
        if not self.pid:
            return 0
        self.call("node.ready")  # The iteration that sent the last response has then ended.
        longest_ns: int = struct.unpack("=Q", self.pause)[0]
        self.pause[:] = bytes(8)
        return longest_ns / 1e6


def fetch(link: http.client.HTTPConnection, path: str, params: Json | None = None) -> bytes:
    """Return the body of a successful HTTP response. With `params`, the request is a POST."""
    if params is None:
        link.request("GET", path)
    else:
        link.request("POST", path, json.dumps(params).encode(),
                     {"Content-Type": "application/json"})
    response = link.getresponse()
    body = response.read()
    if response.status != http.HTTPStatus.OK:
        raise RefusedError(f"status {response.status}: {body[:160].decode(errors='replace')}")
    return body
