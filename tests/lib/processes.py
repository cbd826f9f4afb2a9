"""How the processes of a test end.

A command that starts nodes ends before they do. After `adopt` this process is
the parent of what others leave behind, so that the system tells it how each
ended, and gives its id to nobody else before that was read."""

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
        raise Failure("prctl(PR_SET_CHILD_SUBREAPER) is refused")


def how(code):
    return f"by {signal.Signals(-code).name}" if code < 0 else \
        f"with exit code {code}"


class Process:
    """One that a command started, until it was read how it ended. `expected`
    is the exit code to come, or minus the signal; None as long as nobody wants
    it to end."""

    def __init__(self, name, pid):
        self.name = f"{name} (pid {pid})"
        self.pid = pid
        self.expected = None
        self.code = None
        self.judged = False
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
        os.kill(self.pid, number)

    def judge(self):
        """Of one that has ended: fails, once, unless it did as expected."""
        if self.judged or self.runs():
            return
        self.judged = True
        if self.code != self.expected:
            raise Failure(f"{self.name} ended {how(self.code)}, " + (
                "though nobody told it to" if self.expected is None else
                f"not {how(self.expected)}"))

    def wait(self, seconds, code=None):
        """Until it has ended: with this exit code, when one is given."""
        if code is not None:
            self.expected = code
        wait_until(f"{self.name} has ended", seconds,
                   lambda: not self.runs())
        self.judge()


def end(processes, number, seconds):
    """End each that runs by this signal, also when it is stopped, all within
    that time. Answers the sentences of what went wrong: how one ended before or
    then, or that it did not and was killed."""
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
    """This process' children that nobody waited for."""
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
    """Kill a program of the test's own, a Popen, that had to run until now."""
    code = program.poll()
    program.kill()
    said, _ = program.communicate()
    if code is not None:
        raise Failure(f"{os.path.basename(program.args[0])} ended {how(code)} "
                      f"while it was needed: {said}")
