"""Copies of a running validator's data directory whose files date from different
moments. tests/unit/storage/test_store_tail.c covers every order of LevelDB's own
files."""

import pathlib
import shutil
import subprocess

from lib.assertions import require
from lib.backups import NOT_THERE, at, copy, put_back, wait_snapshot
from lib.faults import load, nobody_contradicts, settle, signs, start
from lib.network import wait_until


def mix(first, second, patterns):
    """Copy the files that match `patterns` from `second` into `first`."""
    for pattern in patterns:
        for path in second.glob(pattern):
            target = first / path.relative_to(second)
            target.parent.mkdir(exist_ok=True)
            shutil.copy(path, target)


def test_copies_of_two_moments(context):
    """A copy whose sign log, snapshots or database is newer than its other files is a
    valid earlier state: the node catches up and does not double-sign. A copy that lacks
    a range of writes is rejected, and `db wipe` repairs it."""
    net, numbers = start(context, proposals=6, validators=3)
    node = net.nodes[2]
    early, late = (pathlib.Path(context.folder, name) for name in "ab")

    def two_moments(between):
        copy(node, early)
        between()
        work.wait_acknowledged(10)
        shutil.rmtree(late, ignore_errors=True)
        copy(node, late)
        work.wait_acknowledged(5)
        node.kill()

    def goes_on():
        put_back(node, early)
        wait_until("it signs again", 60, lambda: signs(node))
        work.wait_acknowledged(10)

    def new_log():
        work.wait_acknowledged(10)
        node.kill()
        node.start()

    with load(net, numbers, excused=NOT_THERE) as work:
        for newer in [["snapshots/*", "*.log"], ["keys/sign.log"],
                      ["db/*"]] * context.rounds(1, 10):
            two_moments(lambda: wait_snapshot(node.folder))
            mix(early, late, newer)
            at(net, early)("db", "check")
            goes_on()
        two_moments(new_log)
        mix(early, late, ["db/*.log"])
        done = subprocess.run(
            [f"{context.build}/bcai-govd", "--data-dir", early],
            capture_output=True, text=True, timeout=30, check=False)
        require(done.returncode == 21 and ".log" in done.stderr and
               "sign log" in done.stderr, done)
        at(net, early)("db", "wipe", "--full", "--yes")
        goes_on()
    settle(net, numbers, work.acknowledged)
    nobody_contradicts(net)
