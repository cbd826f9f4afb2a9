"""A network whose finalised history contains a forged transaction."""

import os

from lib.assertions import require
from lib.backups import at, wait_snapshot
from lib.daemon import Daemon, peer_address
from lib.metrics import Faulty
from lib.network import wait_until

# The signature that bad_validator.c accepts, in hex.
FORGED_SIGNATURE = "46" * 64
TRANSFER = ["stake", "transfer", "bob_dev", "1", "--as", "alice_whale"]


def finalise_forgery(context, net):
    """Make the only validator finalise a forged transfer and certify a checkpoint
    after it. Return the words with which every report must name the transfer."""
    node = net.nodes[0]
    node.cli(*TRANSFER, expect=0)
    tx = node.cli("--dry-run", *TRANSFER, expect=0).data
    signer = net.cli("key", "show", "alice_whale", expect=0).data["public_key"]
    with Faulty(context, node) as faulty:
        faulty.fault.write_text("lax")
        node.wait_ready()
        height = node.rpc(
            "tx.submit", tx=tx["raw"][:-len(FORGED_SIGNATURE)] + FORGED_SIGNATURE)["height"]
        wait_until("a checkpoint covers the forgery", 30, lambda:
                   int(node.rpc("checkpoint.get")["height"]) >= int(height))
    return (f"block {height}: transaction {tx['tx']} (signer {signer}) "
            "has an invalid signature")


def check_refused(result, report):
    error = result.data["error"]
    require(error["code"] == 315 and report in error["message"], error)


def test_forged_transaction_in_history(context):
    """Every command that verifies the history names the forgery, and a node that
    replays it stops at every start. Nodes that have the block keep running, backups
    keep working, and the recommended wipe gets a node past the block."""
    net = context.network(validators=1, params=["checkpoint.ms=50"])
    node = net.nodes[0]
    genesis = ["--genesis-hash", node.status()["genesis_hash"]]
    report = finalise_forgery(context, net)
    forged_at = int(report.split()[1][:-1])
    backup, late = (os.path.join(context.folder, name) for name in ("backup", "late"))

    check_refused(at(net, node.folder)("db", "check", expect=6), report)
    at(net, node.folder)("backup", "create", backup)
    check_refused(net.cli("backup", "verify", backup, expect=6), report)
    restored = at(net, late + "-restored")("restore", backup).data
    # The forgery is either reported or among the blocks declared as unverified.
    require(restored["first_invalid"] == report or
            int(restored["unverified_blocks"]) >= forged_at, restored)

    node.start()
    # The wipe helps only if the node has a snapshot that includes the forgery. It may have
    # stopped before it made one, and then needs a new checkpoint.
    node.cli(*TRANSFER, expect=0)
    wait_snapshot(node.folder, forged_at)
    join = ["join", peer_address(node), *genesis, "--full"]
    at(net, late)(*join)
    for _ in range(2):
        with Daemon(context, late, codes=(20,)) as daemon:
            daemon.process.wait(30)
            require(report in daemon.text() and "db wipe" in daemon.text(), daemon.text())
    findings = at(net, late)("doctor", expect=6).data
    stopped = next(row["text"] for row in findings if row["name"] == "stopped")
    require(report in stopped and stopped.endswith("join.md"), stopped)
    check_refused(at(net, late)(*join, expect=6), report)

    at(net, late)("db", "wipe", "--yes")
    height = node.height()
    with Daemon(context, late) as daemon:
        wait_until("the node follows the network", 60,
                   lambda: int(daemon.rpc("node.status")["height"]) >= height)
    checked = at(net, late)("db", "check").data
    require(checked["invalid_transactions"] == "0" != checked["unverified_blocks"], checked)
