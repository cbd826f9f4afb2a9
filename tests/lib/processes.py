"""Supervision of a test's processes and their exit codes.

A command that starts nodes exits before they do. After `adopt`, this process
becomes the parent of such orphans. It can then read their exit status, and
their process IDs are not reused until it has."""

import contextlib
import ctypes
import os
import signal
import threading
import time

from lib.basics import Failure, wait_until

SET_CHILD_SUBREAPER = 36  # prctl(2)


def adopt():
    if ctypes.CDLL(None).prctl(SET_CHILD_SUBREAPER, 1, 0, 0, 0):
        raise Failure("prctl(PR_SET_CHILD_SUBREAPER) failed")


def how(code):
    return f"by {signal.Signals(-code).name}" if code < 0 else \
        f"with exit code {code}"


class Process:
    """A process that a command started. `expected` is the expected exit code,
    or the negated signal number, or None while the process should keep
    running."""

    def __init__(self, name, pid):
        self.name = f"{name} (pid {pid})"
        self.pid = pid
        self.expected = None
        self.code = None
        self.judged = False
        self.is_frozen = False
        self.lock = threading.Lock()

    def runs(self):
        with self.lock:
            if self.code is None:
                pid, status = os.waitpid(self.pid, os.WNOHANG)
                if pid:
                    self.code = os.waitstatus_to_exitcode(status)
            return self.code is None

    def signal(self, number):
        if not self.runs():
            self.judge()
            raise Failure(f"{self.name} has ended already")
        if number == signal.SIGTERM:
            self.expected = 0
        elif number == signal.SIGKILL:
            self.expected = -number
        elif number in (signal.SIGSTOP, signal.SIGCONT):
            self.is_frozen = number == signal.SIGSTOP
        os.kill(self.pid, number)

    def judge(self):
        """Fail, only once, if the process has exited in an unexpected way."""
        if self.judged or self.runs():
            return
        self.judged = True
        if self.code != self.expected:
            raise Failure(f"{self.name} ended {how(self.code)}, " + (
                "although it should have kept running" if self.expected is None else
                f"not {how(self.expected)}"))

    def wait(self, seconds, code=None):
        """Wait for the process to exit, with exit code `code` if one is
        given."""
        if code is not None:
            self.expected = code
        wait_until(f"{self.name} has ended", seconds,
                   lambda: not self.runs())
        self.judge()


def end(processes, number, seconds):
    """Send the signal to each running process, even a stopped one, and wait up
    to `seconds` in total. Returns a message for each process that exited
    unexpectedly or had to be killed."""
    wrong, until = [], time.monotonic() + seconds
    for process in processes:
        try:
            if process.runs():
                process.signal(number)
                os.kill(process.pid, signal.SIGCONT)
        except Failure as failure:
            wrong.append(str(failure))
    for process in processes:
        while process.runs() and time.monotonic() < until:
            time.sleep(0.05)
        try:
            if process.runs():
                wrong.append(f"{process.name} does not end within {seconds} s")
                process.signal(signal.SIGKILL)
            process.wait(10)
        except Failure as failure:
            wrong.append(str(failure))
    return wrong


def children_of(parent):
    found = []
    for entry in filter(str.isdigit, os.listdir("/proc")):
        try:
            with open(f"/proc/{entry}/stat") as file:
                name, _, rest = file.read().partition("(")[2].rpartition(")")
        except OSError:
            continue
        if int(rest.split()[1]) == parent:
            found.append(Process(name, int(entry)))
    return found


def left_behind():
    """The children of this process that have not been reaped."""
    return children_of(os.getpid())


def kill_descendants():
    """After `adopt`, the children of each killed child become our children."""
    while children := left_behind():
        for child in children:
            # Another thread may reap the child first.
            with contextlib.suppress(ProcessLookupError, ChildProcessError):
                os.kill(child.pid, signal.SIGKILL)
                os.waitpid(child.pid, 0)


def dismiss(program):
    """Kill a Popen, and fail if it had already exited."""
    code = program.poll()
    program.kill()
    said, _ = program.communicate()
    if code is not None:
        raise Failure(f"{os.path.basename(program.args[0])} ended {how(code)} "
                      f"while it was needed: {said}")
