"""Benchmark of a secret board election in a meeting, on one server from `setup`."""

import csv
import os
import pathlib
import random
import socket
import sys
import time
from collections.abc import Callable
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from lib import meetings
from lib.basics import wait_until
from lib.clock import Clock
from lib.context import Context
from lib.daemon import Daemon
from lib.network import Nodes

SEATS, CANDIDATES = 5, 9
NOTICE_S = 15 * 86400


class Site(Nodes):
    def run(self, *words: object) -> Any:
        return self.cli("--data-dir", self.folder, "--yes", *map(str, words), expect=0).data

    def set_up(self) -> str:
        """Returns the site's URL."""
        with socket.create_server(("127.0.0.1", 0)) as one, \
                socket.create_server(("127.0.0.1", 0)) as two:
            http, peer = one.getsockname()[1], two.getsockname()[1]
        return str(self.run("setup", f"localhost:{http}", "--peer-port", peer, "--votes",
                            "meetings", "--office", f"Board seats={SEATS}")["url"])

    def admit(self, names: list[str], url: str) -> None:
        people, links = (pathlib.Path(self.folder, name) for name in ("people.csv", "links.csv"))
        people.write_text("\n".join(["name", *names[1:]]))
        self.run("members", "replace-key", "--as", "setup-link", "--new-key", names[0])
        self.run("members", "invite", "--as", names[0], "--from", people, "--file", links,
                 "--url", url, "--all-new")
        for row in csv.DictReader(links.read_text("utf-8-sig").splitlines()):
            self.run("members", "accept", row["invitation_link"], "--as", row["name"],
                     "--name", row["name"])

    def elect(self, names: list[str]) -> None:
        """Hold the meeting until the countdown begins."""
        chair, draw = ("--as", names[0]), random.Random(len(names))
        self.run("meeting", "call", *chair, "--title", "General meeting", "--elect", "Board",
                 "--from", meetings.date_in(self, NOTICE_S))
        meetings.begin(self, 1)
        for name in names[1:CANDIDATES + 1]:
            self.run("office", "stand", "Board", "--as", name)
        meetings.wait_for_key(self, 1)
        self.run("meeting", "open", 1, 1, *chair)
        self.run("wait", "proposal", 1, "voting")
        for name in names:
            self.run("election", "vote", 1, *draw.sample(range(1, CANDIDATES + 1), SEATS),
                     "--as", name)
        self.move_on(60)
        self.run("meeting", "close", 1, 1, *chair)


def measure(site: Site, node: Daemon, show: Callable[..., None]) -> None:
    """The countdown runs in real time. A page shows a result only with its proof."""
    wait_until("the result", 600, lambda: node.rpc("election.get", proposal=1)["winners"], 0.1)
    counted, height = time.time(), node.rpc("node.status")["height"]
    wait_until("its proof", 60, lambda: node.rpc("state.proof", keys=[], min_height=height))
    proven, item = time.time(), node.rpc("proposal.get", proposal=1)
    assert item["privacy"] == "secret"
    closed = int(item["voting_end_ms"]) / 1000 - site.ahead
    show("meeting_counted_s", counted - closed, "s", 1)
    show("meeting_proven_s", proven - closed, "s", 1)


def run(build: str, work: str, show: Callable[..., None]) -> None:
    context = Context(build, work, soak=False)
    site, clock = Site(build, f"{work}/meeting"), Clock(context)
    site.clock = clock
    site.heights.enabled = False
    names = [f"member{i}" for i in range(int(os.environ.get("BENCH_VOTERS", "200")))]

    class SteppedDaemon(Daemon):
        environment = clock.environment

    url = site.set_up()
    with SteppedDaemon(context, site.folder, listen=None) as node:
        site.nodes = [node]
        wait_until("the node runs", 60, lambda: node.rpc("node.ready")["ready"])
        site.admit(names, url)
        site.elect(names)
        measure(site, node, show)
