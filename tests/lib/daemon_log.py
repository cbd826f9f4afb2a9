"""Assertions about a running daemon's log.

A separate thread writes the log, so a line can appear after the response to the request that caused it."""

from collections.abc import Callable

from lib.basics import Failure, wait_until

WAIT_S = 30


def expect_logged(read: Callable[[], str], words: str, times: int | None = None) -> str:
    """Poll a log, such as `node.log`, until it contains `words`, and return it.
    `times` is the exact number of occurrences."""
    wait_until(f"the log contains {words!r}", WAIT_S, lambda: read().count(words) >= (times or 1))
    log = read()
    if times is not None and log.count(words) != times:
        raise Failure(f"the log contains {words!r} {log.count(words)} times, not {times}")
    return log
