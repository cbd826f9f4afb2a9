"""Tests of the test network's wait for the highest height that it has seen."""

import pathlib

from lib.listener import Listener
from lib.preload import preload


def test_reads_wait_for_a_slow_node(context):
    """The socket, the command line and the listener of a node with a slow disk all
    return the block that another node has just confirmed."""
    net = context.network(validators=1, observers=1)
    writer, reader = net.nodes
    slow = pathlib.Path(context.folder, "slow")
    reader.stop()
    reader.start(environment={"BCAI_SLOW_FILE": str(slow), "LD_PRELOAD": preload(context, "slowsync.so")})
    slow.touch()
    for latest in (lambda: reader.rpc("block.get"),
                   lambda: reader.cli("block", "latest", expect=0).data,
                   lambda: Listener(reader).post("block.get").data):
        sent = writer.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0).data
        assert int(latest()["height"]) >= int(sent["height"])
    slow.unlink()
