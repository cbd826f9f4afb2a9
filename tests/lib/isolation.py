"""Isolation of a test's process from concurrent tests."""

import ctypes
import fcntl
import os
import pathlib
import shutil
import signal
import socket
import struct
import threading

from lib import processes

CLONE_NEWUSER, CLONE_NEWNET = 0x10000000, 0x40000000  # unshare(2)
SIOCSIFFLAGS, IFF_UP = 0x8914, 1  # netdevice(7)
SET_PDEATHSIG = 1  # prctl(2)

LIBC = ctypes.CDLL(None, use_errno=True)


def enter_private_loopback():
    """An ordinary user needs a user namespace for this. The user keeps the same
    ID in it, so the programs under test get no privileges."""
    uid, gid = os.geteuid(), os.getegid()
    if LIBC.unshare(CLONE_NEWNET | (CLONE_NEWUSER if uid else 0)):
        raise OSError(ctypes.get_errno(), "unshare failed")
    if uid:
        for name, text in (("setgroups", "deny"), ("uid_map", f"{uid} {uid} 1"),
                           ("gid_map", f"{gid} {gid} 1")):
            pathlib.Path("/proc/self", name).write_text(text, "ascii")
    with socket.socket() as link:
        fcntl.ioctl(link, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))


def can_isolate():
    """Try it in a child, because some systems (Ubuntu with AppArmor) allow the
    first step, refuse the second, and leave the process without a network."""
    child = os.fork()
    if not child:
        code = 1
        try:
            enter_private_loopback()
            code = 0
        finally:
            os._exit(code)
    return os.waitpid(child, 0)[1] == 0


def isolate():
    """Must be called while the process has a single thread."""
    # Linux divides CPU time among sessions, and each node has its own. A test that
    # shared one with all other tests would cast its ballots too late.
    os.setsid()
    processes.adopt()
    # A shell starts background jobs with SIGINT ignored, and programs inherit that.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    # nohup does the same with SIGHUP.
    signal.signal(signal.SIGHUP, signal.SIG_DFL)
    # Otherwise another test can take the port of a node that is restarting.
    if can_isolate():
        enter_private_loopback()


def abort_when_abandoned(folder, limit_s):
    """Kill the test and its processes if pytest exits (Ctrl-C does not reach our
    session), or if the test still runs after `limit_s`."""
    test_pid = os.getpid()

    def abort(*_):
        if os.getpid() == test_pid:
            processes.kill_descendants()
            shutil.rmtree(folder, ignore_errors=True)
        os.kill(os.getpid(), signal.SIGKILL)

    signal.signal(signal.SIGUSR2, abort)
    LIBC.prctl(SET_PDEATHSIG, int(signal.SIGUSR2), 0, 0, 0)
    timer = threading.Timer(limit_s, abort)
    timer.daemon = True
    timer.start()
