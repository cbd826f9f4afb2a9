"""Helpers that copy, restore and damage data directories."""

import functools
import os
import pathlib
import shutil
import signal
import subprocess

from lib.network import wait_until

# Errors that a node without a database returns for a valid vote until it is in
# sync.
NOT_THERE = ["unknown_proposal"]


def at(net, folder):
    """A command runner for this data directory. It expects exit code 0 by
    default."""
    return functools.partial(net.cli, "--data-dir", str(folder), expect=0)


def wait_snapshot(folder, height=1):
    """Wait until the data directory has a state snapshot of at least this height."""
    wait_until(f"there is a snapshot at or above height {height}", 60, lambda: [
        path for path in pathlib.Path(folder).glob("snapshots/*")
        if path.name.isdigit() and int(path.name) >= height])


def copy(node, folder):
    """Copy a running node's directory at one instant, as a disk snapshot
    would."""
    node.signal(signal.SIGSTOP)
    # The other threads keep running until one thread has received the signal.
    os.waitid(os.P_PID, node.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
    subprocess.run(["cp", "-a", node.folder, folder], check=True)
    node.signal(signal.SIGCONT)


def put_back(node, backup):
    shutil.rmtree(node.folder)
    os.rename(backup, node.folder)
    node.start(ready=False)


def lose_database(node):
    shutil.rmtree(os.path.join(node.folder, "db"))
