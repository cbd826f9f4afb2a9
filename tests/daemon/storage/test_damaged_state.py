"""A stored state whose records are well formed but were altered on disk."""

import os
import subprocess

from lib import stores
from lib.assertions import expect, expect_in


def test_altered_record_is_refused_at_start(context):
    """After a crash, a node with an altered record exits with code 21 and names
    the cause. With the record restored, it starts."""
    net = context.network(validators=1, params=["standard.delay_ms=0", "standard.voting_ms=600000"])
    node, = net.nodes
    net.wait_state(net.propose("henry_dao"), "voting")
    node.kill()
    key, window = next(row for row in stores.read(node.folder).items()
                       if row[0].startswith(b"sN"))
    stores.write(node.folder, {key: window[:-1] + bytes([window[-1] ^ 4])})
    done = subprocess.run(
        [os.path.join(context.build, "bcai-govd"), "--data-dir", node.folder],
        stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=20, check=False)
    expect("the exit code", done.returncode, 21)
    expect_in("the stored state does not match the checksum", done.stderr)
    stores.write(node.folder, {key: window})
    node.start()
