"""A validator boots with its old data after the others have rolled back."""

import pathlib
import shutil

import pytest

from lib.backups import at
from lib.daemon_log import expect_logged
from lib.faults import nobody_contradicts, signs, wait_signing
from lib.invariants import height_everywhere
from lib.network import wait_until
from lib.truth.reports import command

pytestmark = pytest.mark.idle

REJOIN = "Rejoin after a rollback"


def pay(node, count=1):
    for _ in range(count):
        node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0)


def resume(node, *options):
    return node.cli("validator", "resume", *options, expect=0).data


def health(node):
    return command(node, "health")


def start_network(context, validators):
    net = context.network(validators=validators)
    # The test reads nodes of two histories.
    net.heights.enabled = False
    pay(net.nodes[0], 2)
    return net


def back_up(net, context):
    backup = f"{context.folder}/newest.backup"
    at(net, net.nodes[0].folder)("backup", "create", backup)
    return backup


def stop_all(net):
    for node in net.nodes:
        if node.alive:
            node.stop()


def restore(net, backup, present):
    stop_all(net)
    for node in present:
        own = at(net, node.folder)
        own("restore", backup, "--replace")
        own("key", "recover-sign-log", "--replace", "--yes")
        node.start(ready=False)


def confirm(node):
    wait_until("only the absent validator is silent", 60,
               lambda: len(resume(node, "--dry-run")["silent"]) == 1)
    assert resume(node, "--yes")["confirmed"]


def roll_back(net, backup, present):
    restore(net, backup, present)
    for node in present:
        confirm(node)
    pay(present[0])


def leave(net, node, witness):
    epoch = witness.status()["epoch"]
    at(net, node.folder)("validator", "leave", "--yes")
    wait_until("the epoch changes", 60, lambda: witness.status()["epoch"] != epoch)


def expect_harmless_return(absent, validators, payments):
    """The payments take the new history past the views of the abandoned one."""
    absent.start(ready=False)
    wait_until("the node names the procedure", 60, lambda: REJOIN in health(absent)[1])
    height = absent.status()["height"]
    pay(validators[0], payments)
    assert health(absent)[0] != 0 and not signs(absent) and absent.status()["height"] == height
    assert REJOIN in command(absent, "status")[1] and REJOIN in health(validators[0])[1]
    code, text = command(absent, "--keys", absent.network.keys, "stake", "transfer", "bob_dev", "1",
                         "--as", "alice_whale", "--yes", "--timeout", "2")
    assert code != 0 and REJOIN in text
    for node in validators:
        assert signs(node) and resume(node, "--dry-run")["evidence"] == "none"
        assert node.rpc("evidence.list")["evidence"] == []


def rejoin(net, context, node):
    own = at(net, node.folder)
    node.stop()
    own("backup", "create", f"{context.folder}/abandoned.backup")
    own("db", "wipe", "--yes")
    own("key", "recover-sign-log", "--replace", "--yes")
    node.start(ready=False)
    wait_until("the validator signs again", 90, lambda: signs(node) and health(node)[0] == 0)
    pay(node)


@pytest.mark.parametrize("rollbacks", [1, pytest.param(2, marks=pytest.mark.slow)])
def test_return_after_rollbacks(context, rollbacks):
    """The others keep finalising, and the validator rejoins by the procedure that it names."""
    net = start_network(context, 4)
    *present, absent = net.nodes
    backup = back_up(net, context)
    pay(absent, 20)
    for _ in range(rollbacks):
        roll_back(net, backup, present)
    expect_harmless_return(absent, present, 25)
    rejoin(net, context, absent)
    assert REJOIN not in health(present[0])[1]


def test_return_after_a_wipe_with_the_old_sign_log(context):
    """The operator skips a step. The node replaces the log before it passes on a certificate.
    A backup of the abandoned blocks from after the rollback does not stop it."""
    net = start_network(context, 4)
    *present, absent = net.nodes
    backup = back_up(net, context)
    pay(absent, 25)
    roll_back(net, backup, present)
    copies = pathlib.Path(context.folder, "copies")
    copies.mkdir()
    at(net, absent.folder)("backup", "rotate", str(copies))
    with pathlib.Path(absent.folder, "config.yaml").open("a", encoding="utf-8") as config:
        config.write(f"backup_list: ls {copies}\n")
    at(net, absent.folder)("db", "wipe", "--yes")
    absent.start(ready=False)
    expect_logged(absent.log, "restarting with a new sign log")
    pay(present[0], 30)
    wait_signing(absent)
    nobody_contradicts(net)


@pytest.mark.slow
def test_return_from_an_abandoned_epoch(context):
    """Both histories have an epoch 1, with different blocks."""
    net = start_network(context, 5)
    *present, absent, leaver = net.nodes
    backup = back_up(net, context)
    leave(net, leaver, absent)
    pay(absent, 20)
    roll_back(net, backup, [*present, leaver])
    leave(net, leaver, present[0])
    expect_harmless_return(absent, present, 25)


@pytest.mark.slow
def test_return_before_the_marked_block(context):
    """Two confirmations finalise nothing, so the network continues with the lost blocks."""
    net = start_network(context, 4)
    *present, absent = net.nodes
    backup = back_up(net, context)
    pay(absent, 20)
    receipt = absent.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0).data
    restore(net, backup, present)
    for node in present[:2]:
        confirm(node)
    code, text = command(present[2], "validator", "resume")
    assert code == 3 and all(risk in text for risk in ["replays", "receipts", "rotation"])
    absent.start(ready=False)
    wait_until("all validators sign", 90, lambda: all(signs(node) for node in net.nodes))
    pay(present[2])
    height_everywhere(net.nodes)
    assert present[0].rpc("tx.get", tx=receipt["tx"])["height"] == receipt["height"]
    nobody_contradicts(net)


@pytest.mark.slow
def test_return_to_machines_from_snapshots(context):
    """Nobody has confirmed a rollback, so the validator's blocks prove the loss."""
    net = start_network(context, 4)
    *copied, absent = net.nodes
    for node in copied:
        node.stop()
    for node in copied:
        shutil.copytree(node.folder, f"{node.folder}.snapshot")
        node.start(ready=False)
    pay(absent, 20)
    stop_all(net)
    for node in copied:
        shutil.rmtree(node.folder)
        shutil.move(f"{node.folder}.snapshot", node.folder)
        node.start(ready=False)
    pay(copied[0], 3)
    absent.start(ready=False)
    wait_until("a quorum less one reports the loss", 60,
               lambda: sum("history was lost" in health(node)[1] for node in copied) >= 2)
    held = [node for node in copied if "history was lost" in health(node)[1]]
    assert not any(signs(node) or node.rpc("node.ready")["ready"] for node in held)
    for node in copied:
        resume(node, "--yes")
    wait_until("the validators sign", 60, lambda: all(signs(node) for node in copied))
    pay(copied[0], 25)
    for node in copied:
        assert signs(node) and node.rpc("evidence.list")["evidence"] == []
