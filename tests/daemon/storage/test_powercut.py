"""A validator's database after a power cut: torn writes and corruption."""

import glob
import os
import struct
import subprocess

import pytest

from lib.daemon_log import expect_logged
from lib.faults import load, settle, start, wait_signing
from lib.network import Failure

BLOCK, HEAD, SECTOR = 32768, 7, 512


def newest_log(node):
    paths = glob.glob(os.path.join(node.folder, "db", "*.log"))
    return max(path for path in paths if os.path.getsize(path) > 0)


def pieces(data):
    """The start and end offsets of the records in a LevelDB log."""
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
    """Zero the last sector of the last write that spans two sectors."""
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
    """Kill another validator, so that the network needs the victim's votes."""
    wait_signing(victim)
    net.nodes[0].kill()
    settle(net, numbers, acknowledged)


@pytest.mark.critical
def test_powercut_torn_write(context):
    """A validator whose last database write is incomplete starts without intervention,
    fetches the missing data and votes again."""
    net, numbers = start(context)
    victim = net.nodes[3]
    with load(net, numbers) as work:
        work.wait_acknowledged(50)
        victim.kill()
    tear(newest_log(victim))
    victim.start()
    expect_logged(victim.log, "discarded an incomplete record")
    votes_alone(net, victim, numbers, work.acknowledged)


def test_powercut_damage(context):
    """A validator with a corrupt database exits with instructions. After the operator
    follows them, it votes again with the same key."""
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
    if done.returncode != 21 or "(or move db away) and restart" not in done.stderr:
        raise Failure(f"exit {done.returncode}: {done.stderr}")
    os.rename(os.path.join(victim.folder, "db"),
              os.path.join(victim.folder, "db.away"))
    victim.start()
    votes_alone(net, victim, numbers, work.acknowledged)
