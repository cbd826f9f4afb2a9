"""The highest block that a test has seen, and the wait for it on every other node.

Each node applies and stores a block at its own pace. Without the wait, a read could miss
a transaction that another node has just confirmed. See "Reading your own writes" in
doc/internals/testing.md."""

import contextlib
import threading
import time
from collections.abc import Iterator
from typing import Any, Protocol

Status = dict[str, Any]

PATIENCE_S = 10
POLL_S = 0.02


class Probed(Protocol):
    name: str
    alive: bool

    def probe(self) -> Status | None:
        """The result of node.status, or None if the node does not respond."""


def applied_height(status: Status) -> int:
    """Queries already show the effects of a block that is not stored yet."""
    return max(int(status["height"]), int(status.get("state_height", 0)))


def has_caught_up(status: Status, target: int) -> bool:
    """A node that is fetching blocks returns not_ready instead of a refusal."""
    return int(status["height"]) >= max(target, 0 if status["synced"] else int(status["sync_target"]))


def is_cut_off(status: Status) -> bool:
    has_no_source = status.get("stranded") or not status["peers"]
    return bool(has_no_source) and applied_height(status) == int(status["height"])


class Heights:
    """The heights of one network. A test that reads lagging nodes sets `enabled` to False."""

    def __init__(self) -> None:
        self.enabled = True
        self.seen: dict[Probed, int] = {}
        # Reads do not wait for these nodes until they have caught up.
        self.lagging: set[Probed] = set()
        self.lock = threading.Lock()

    def note(self, node: Probed, status: Status | None) -> int:
        """Record a node's height, and return the highest height of any node."""
        with self.lock:
            if status:
                self.seen[node] = max(self.seen.get(node, 0), applied_height(status))
            return max(self.seen.values(), default=0)

    def restarted(self, node: Probed) -> None:
        """Forget the heights of processes that have ended, because a restore may have undone them."""
        with self.lock:
            self.seen = {other: height for other, height in self.seen.items() if other.alive and other is not node}
        self.lagging.add(node)

    def wait(self, node: Probed) -> None:
        """Wait until the node has stored the highest block seen. A node that cannot do so is
        read as it is, because that state is the subject of many fault tests."""
        end = time.monotonic() + PATIENCE_S
        status = node.probe()
        target = self.note(node, status)
        while status and not has_caught_up(status, target):
            if node in self.lagging or is_cut_off(status):
                return
            if time.monotonic() > end:
                print(f"{node.name} stays at height {status['height']} of {target}; reads no longer wait for it")
                self.lagging.add(node)
                return
            time.sleep(POLL_S)
            status = node.probe()
        if status and status["synced"]:
            self.lagging.discard(node)

    @contextlib.contextmanager
    def request(self, node: Probed) -> Iterator[None]:
        """Wait before a request, and afterwards record the height that its response may reflect."""
        if not self.enabled:
            yield
            return
        self.wait(node)
        try:
            yield
        finally:
            self.note(node, node.probe())
