"""A wall clock that a test can move, for nodes and commands."""

import contextlib
import os
import struct

from lib.preload import preload

SYNCHRONISED, UNSYNCHRONISED, REFUSED = range(3)


class Clock:
    """The wall clock of every process that is started with `environment`."""

    def __init__(self, context, name="clock"):
        self.path = os.path.join(context.folder, name)
        self.set(0)
        self.skipped_s = 0
        library = preload(context, "clockstep.so")
        self.environment = {"BCAI_CLOCK_FILE": self.path, "LD_PRELOAD": library}

    def for_all_processes(self):
        """Apply the clock to every process that this test starts from now on. The test's
        own process, which ends with the test, keeps the real time."""
        os.environ.update(self.environment)
        return self

    def set(self, seconds):
        """Set the offset from the real time, in seconds."""
        flags = os.O_WRONLY | os.O_CREAT
        file = os.open(self.path, flags, 0o600)
        os.pwrite(file, struct.pack("=q", int(seconds * 1000)), 0)
        os.close(file)

    def report(self, state):
        """Set the kernel's apparent state of synchronisation (default: SYNCHRONISED)."""
        with open(self.path, "r+b") as file:
            os.pwrite(file.fileno(), struct.pack("=q", state), 8)

    def advance_timers(self, seconds):
        """Advance the monotonic clock by whole seconds, so that shorter timers expire."""
        self.skipped_s += seconds
        with open(self.path, "r+b") as file:
            os.pwrite(file.fileno(), struct.pack("=q", self.skipped_s * 1000), 24)

    @contextlib.contextmanager
    def timers_stopped(self):
        """Stop the monotonic clock, so that no timer expires however slow the machine is."""
        with open(self.path, "r+b") as file:
            os.pwrite(file.fileno(), struct.pack("=q", 1), 16)
            try:
                yield
            finally:
                os.pwrite(file.fileno(), struct.pack("=q", 0), 16)
