"""A site from `setup` behind Caddy, with a meeting in session and simulated phones at one address."""

import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import time
from collections.abc import Iterator
from typing import Any

from lib import meetings
from lib.app import App
from lib.basics import Failure, wait_until
from lib.browser import find_program
from lib.caddy import caddy
from lib.clock import Clock
from lib.context import SOURCE, Context
from lib.daemon import Daemon
from lib.founders import free_ports
from lib.network import Nodes

SEATS, CANDIDATES = 5, 9
OFFICES = ["Board", "Auditors", "Advisers", "Delegates"]
NOTICE_S = 15 * 86400
KEEP_KEY = """const key = await (await import("/protocol/keys.js")).keyFromSeed(args[0]);
await (await import("/lib/keyring.js")).keepKey({ account: key.account, key, savedSeed: args[0] });
bcai.useKey(key.account);"""


class Hall(Nodes):
    """Each item is the secret election of an office. The last member has no simulated phone."""

    crowd: subprocess.Popen[str]
    caddy_pid: int
    proxy_url: str
    last_seed: str

    def run(self, *words: object) -> Any:
        return self.cli("--data-dir", self.folder, "--yes", *map(str, words), expect=0).data

    def phones(self, command: str, *arguments: object) -> Any:
        """Run a command of tests/bench/phones/main.js."""
        print(json.dumps([command, int(1000 * (time.time() + self.ahead)), *arguments]),
              file=self.crowd.stdin, flush=True)
        line = self.crowd.stdout.readline()
        if not line:
            raise Failure(f"the phones failed in {command}")
        return json.loads(line)

    def item(self, number: int) -> Any:
        return self.nodes[0].rpc("proposal.get", proposal=number)

    def convene(self, size: int, offices: list[str]) -> None:
        people, links = (pathlib.Path(self.folder, name) for name in ("people.csv", "links.csv"))
        people.write_text("\n".join(["name", *(f"member{i}" for i in range(size + 1))]))
        self.run("members", "replace-key", "--as", "setup-link", "--new-key", "chair")
        self.run("members", "invite", "--as", "chair", "--from", people, "--file", links,
                 "--url", self.proxy_url, "--all-new")
        self.last_seed = self.phones("join", re.findall(r"join/(\w{64})", links.read_text()))
        self.run("meeting", "call", "--as", "chair", "--title", "General meeting", "--from",
                 meetings.date_in(self, NOTICE_S), *(word for name in offices for word in ("--elect", name)))
        meetings.begin(self, 1)
        for number, name in enumerate(offices, 1):
            self.phones("stand", name, number, CANDIDATES)
            meetings.wait_for_key(self, number)

    def sign_in(self, app: App) -> None:
        """Give the browser the last member's key."""
        app.go("/")
        app.run(KEEP_KEY, self.last_seed)
        app.driver.refresh()
        app.wait_text("member", "#me")

    def open(self, number: int) -> None:
        self.run("meeting", "open", 1, number, "--as", "chair")

    def close(self, number: int) -> None:
        self.move_on(60)
        self.run("meeting", "close", 1, number, "--as", "chair")

    def count(self, number: int) -> str:
        """End the countdown, and return the item's final state."""
        meetings.run_countdown(self, number)
        return self.await_result(number)

    def await_result(self, number: int) -> str:
        wait_until("the result", 600, lambda: self.item(number)["state"] in ("queued", "executed"), 0.05)
        return str(self.item(number)["state"])


def copy_phones(folder: str) -> pathlib.Path:
    """Node.js treats the scripts as modules only below such a package.json."""
    root = pathlib.Path(folder, "phones")
    for part in "src/web/protocol", "src/web/vendor", "tests/bench/phones":
        shutil.copytree(SOURCE / part, root / part)
    (root / "package.json").write_text('{"type": "module"}')
    return root / "tests/bench/phones/main.js"


@contextlib.contextmanager
def hall_in_session(context: Context, size: int, items: int, *hosts: str) -> Iterator[Hall]:
    """`hosts` are further names under which the site is reached."""
    hall, clock = Hall(context.build, f"{context.folder}/site"), Clock(context)
    hall.clock, hall.heights.enabled = clock, False

    class SteppedDaemon(Daemon):
        environment = clock.environment

    find_program("caddy")
    with caddy(context.folder) as (hall.caddy_pid, hall.proxy_url, upstream):
        made = hall.run("setup", upstream.replace("127.0.0.1", "localhost"), "--peer-port", free_ports(1)[0],
                        "--votes", "meetings",
                        *(word for name in OFFICES[:items] for word in ("--office", f"{name} seats={SEATS}")))
        hall.up = {"nodes": [{"http": made["url"].rstrip("/")}]}
        names = ",".join(["localhost", hall.proxy_url.split("/")[2], *hosts])
        command = [find_program("node"), "--experimental-global-webcrypto", copy_phones(context.folder),
                   hall.proxy_url, re.findall(r"join/\w+/(\w+)", made["link"])[0]]
        with SteppedDaemon(context, hall.folder, f"http.hosts={names}", "http.trusted_proxies=127.0.0.1",
                           listen=None) as node, \
                subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                 env={**os.environ, "NODE_EXTRA_CA_CERTS": f"{context.folder}/cert.pem"}) as hall.crowd:
            try:
                hall.nodes = [node]
                wait_until("the node runs", 60, lambda: node.rpc("node.ready")["ready"])
                hall.convene(size, OFFICES[:items])
                yield hall
            finally:
                hall.crowd.kill()
