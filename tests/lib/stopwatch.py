"""Elapsed time for upper bounds, without the time that nodes waited for a CPU.

A node that waits for a timer or a message is not runnable, so such a delay counts in full."""

import contextlib
import pathlib
import time


class Moment:
    """The current time, and how long each process has waited for a CPU so far.
    `processes` are objects with a `pid`."""

    def __init__(self, processes):
        self.time = time.monotonic()
        self.starved = {}
        for pid in [process.pid for process in processes]:
            # The process may have ended, and a kernel may lack these statistics.
            with contextlib.suppress(OSError):
                fields = pathlib.Path(f"/proc/{pid}/schedstat").read_bytes().split()
                self.starved[pid] = int(fields[1]) / 1e9

    def starved_since(self, earlier):
        """The longest wait of one process. A sum would count concurrent waits twice."""
        return max((seconds - earlier.starved.get(pid, seconds)
                    for pid, seconds in self.starved.items()), default=0)

    def since(self, earlier):
        return max(self.time - earlier.time - self.starved_since(earlier), 0)
