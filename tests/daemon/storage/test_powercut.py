"""What a power cut, or the disk after it, does to a validator's database."""

import glob
import os
import struct
import subprocess

import pytest

from lib.faults import load, settle, start, wait_signing
from lib.network import Failure

BLOCK, HEAD, SECTOR = 32768, 7, 512


def newest_log(node):
    paths = glob.glob(os.path.join(node.folder, "db", "*.log"))
    return max(path for path in paths if os.path.getsize(path) > 0)


def pieces(data):
    """Where those of LevelDB's log begin and end."""
    found, at = [], 0
    while at + HEAD <= len(data):
        if BLOCK - at % BLOCK < HEAD:
            at += BLOCK - at % BLOCK
            continue
        size, = struct.unpack_from("<H", data, at + 4)
        found.append((at, at + HEAD + size))
        at += HEAD + size
    return found


def tear(path):
    """Lose the last sector of the last write that has two."""
    with open(path, "rb") as file:
        data = file.read()
    for begin, end in reversed(pieces(data)):
        cut = (end - 1) // SECTOR * SECTOR
        if cut > begin and any(data[cut:end]):
            with open(path, "wb") as file:
                file.write(data[:cut] + bytes(end - cut))
            return
    raise Failure(f"nothing to tear in {path}")


def votes_alone(net, victim, numbers, acknowledged):
    """With one other gone, the network needs the victim's votes."""
    wait_signing(victim)
    net.nodes[0].kill()
    settle(net, numbers, acknowledged)


@pytest.mark.slow
def test_powercut_torn_write(context):
    """A validator whose last write to its database is half there starts by
    itself, fetches what it lacks and votes again"""
    net, numbers = start(context)
    victim = net.nodes[3]
    with load(net, numbers) as work:
        work.wait_acknowledged(50)
        victim.kill()
    tear(newest_log(victim))
    victim.start()
    if "was cut off the database's log" not in victim.log():
        raise Failure("it does not say what it cut off")
    votes_alone(net, victim, numbers, work.acknowledged)


def test_powercut_damage(context):
    """A validator whose database is damaged says what to do, and whoever does
    just that has it back with its key, voting"""
    net, numbers = start(context)
    victim = net.nodes[3]
    with load(net, numbers) as work:
        work.wait_acknowledged(50)
        victim.kill()
    path = newest_log(victim)
    with open(path, "r+b") as file:
        file.seek(HEAD + 5)
        byte = file.read(1)[0]
        file.seek(HEAD + 5)
        file.write(bytes([byte ^ 1]))
    done = subprocess.run(
        [os.path.join(context.build, "bcai-govd"), "--data-dir",
         victim.folder], stdin=subprocess.DEVNULL, capture_output=True,
        text=True, timeout=20)
    if done.returncode != 21 or "move db away and start" not in done.stderr:
        raise Failure(f"exit {done.returncode}: {done.stderr}")
    os.rename(os.path.join(victim.folder, "db"),
              os.path.join(victim.folder, "db.away"))
    victim.start()
    votes_alone(net, victim, numbers, work.acknowledged)
