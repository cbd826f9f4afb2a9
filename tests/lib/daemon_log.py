"""Reader of a running daemon's log."""

import contextlib
import os
import pathlib
import time

WRITER_WAIT_S = 5


def read_log(path, pid):
    """Return the log after a bounded wait for its writer thread to become idle.

    On a busy machine, a daemon can respond to a request before that thread has run.
    The writer is the first thread after the main one, unless the log's destination has changed."""
    end = time.monotonic() + WRITER_WAIT_S
    # The process may have exited, or may have no writer yet.
    with contextlib.suppress(OSError, IndexError):
        tasks = f"/proc/{pid}/task"
        stat = pathlib.Path(tasks, os.listdir(tasks)[1], "stat")
        while stat.read_text().rpartition(") ")[2][0] in "RD" and time.monotonic() < end:
            time.sleep(0.005)
    return pathlib.Path(path).read_text(errors="replace")
