"""A wall clock that a test can move and limit, and timers that it can stop, for nodes and commands."""

import contextlib
import mmap
import os
import threading
import time

from lib.preload import preload

SYNCHRONISED, UNSYNCHRONISED, REFUSED = range(3)
# The fields of `struct settings` in clockstep.c.
FIELDS = 5
WALL_OFFSET_MS, SYNCHRONISATION, WALL_LIMIT_MS, MONOTONIC_OFFSET_NS, MONOTONIC_LIMIT_NS = range(FIELDS)


class Clock:
    """The clocks of every process that is started with `environment`."""

    def __init__(self, context, name="clock"):
        self.path = os.path.join(context.folder, name)
        with open(os.open(self.path, os.O_RDWR | os.O_CREAT, 0o600), "r+b") as file:
            file.truncate(8 * FIELDS)
            self.settings = memoryview(mmap.mmap(file.fileno(), 0)).cast("q")
        self.set(0)
        self.lock, self.timer_stops = threading.Lock(), 0
        library = preload(context, "clockstep.so")
        self.environment = {"BCAI_CLOCK_FILE": self.path, "LD_PRELOAD": library}

    def for_all_processes(self):
        """Apply the clock to every process that this test starts from now on. The test's
        own process, which ends with the test, keeps the real time."""
        os.environ.update(self.environment)
        return self

    def set(self, seconds):
        """Set the offset from the real time, in seconds."""
        self.settings[WALL_OFFSET_MS] = int(seconds * 1000)

    def limit(self, unix_s):
        """Stop the wall clock when it reaches this time. None removes the limit."""
        self.settings[WALL_LIMIT_MS] = int((unix_s or 0) * 1000)

    def report(self, state):
        """Set the kernel's apparent state of synchronisation (default: SYNCHRONISED)."""
        self.settings[SYNCHRONISATION] = state

    def monotonic(self):
        """The reading of the processes' monotonic clock, in seconds."""
        with self.lock:
            return (self.settings[MONOTONIC_LIMIT_NS] or
                    time.monotonic_ns() + self.settings[MONOTONIC_OFFSET_NS]) / 1e9

    def advance_timers(self, seconds):
        """Advance the running monotonic clock, so that shorter timers expire."""
        with self.lock:
            self.settings[MONOTONIC_OFFSET_NS] += int(seconds * 1e9)

    @contextlib.contextmanager
    def timers_stopped(self):
        """Stop the monotonic clock, so that no timer expires however slow the machine is. The
        clock continues from the same reading when the last thread has left this context."""
        settings = self.settings
        with self.lock:
            self.timer_stops += 1
            if self.timer_stops == 1:
                settings[MONOTONIC_LIMIT_NS] = time.monotonic_ns() + settings[MONOTONIC_OFFSET_NS]
        try:
            yield
        finally:
            with self.lock:
                self.timer_stops -= 1
                if self.timer_stops == 0:
                    settings[MONOTONIC_OFFSET_NS] = settings[MONOTONIC_LIMIT_NS] - time.monotonic_ns()
                    settings[MONOTONIC_LIMIT_NS] = 0
