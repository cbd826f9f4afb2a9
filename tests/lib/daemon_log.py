"""Reader of a running daemon's log."""

import contextlib
import os
import pathlib
import time

WRITER_WAIT_S = 5


def read_log(path, pid):
    """Return the log, including the lines that were still queued for the writer thread.

    On a busy machine, a daemon can respond to a request before that thread has run.
    The writer is the first thread after the main one, and sleeps when its queue is empty."""
    end = time.monotonic() + WRITER_WAIT_S
    # The process may have exited, or may have no writer yet.
    with contextlib.suppress(OSError, IndexError):
        tasks = f"/proc/{pid}/task"
        stat = pathlib.Path(tasks, os.listdir(tasks)[1], "stat")
        while stat.read_text().rpartition(") ")[2][0] in "RD" and time.monotonic() < end:
            time.sleep(0.005)
    return pathlib.Path(path).read_text(errors="replace")
