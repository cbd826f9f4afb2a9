"""A wall clock that a test can move, for nodes and commands."""

import os
import struct


class Clock:
    """The clock of the day of nodes that are started with it."""

    def __init__(self, context):
        self.path = os.path.join(context.folder, "clock")
        self.set(0)
        self.environment = {
            "BCAI_CLOCK_FILE": self.path,
            "LD_PRELOAD": os.path.join(context.build, "tests", "daemon",
                                       "clockstep.so")}

    def set(self, seconds):
        """Jump to so many seconds beside the right time."""
        flags = os.O_WRONLY | os.O_CREAT
        file = os.open(self.path, flags, 0o600)
        os.pwrite(file, struct.pack("=q", int(seconds * 1000)), 0)
        os.close(file)
