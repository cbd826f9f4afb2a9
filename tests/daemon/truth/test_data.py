"""Truthfulness of the reports of nodes that lack blocks. See
tests/lib/truth/README.md."""

import os
import shutil
import types

import pytest

from lib.basics import wait_until
from lib.daemon import Daemon
from lib.faults import nobody_contradicts
from lib.joining import address
from lib.pruning import keep
from lib.truth.conditions import Conditions
from lib.truth.probe import FINAL_S
from lib.truth.remedies import Remedy, guide, runbook
from lib.truth.reports import firing, output

pytestmark = pytest.mark.idle

AHEAD = "sign log is ahead of the data"
PRUNING = {"params": ["checkpoint.ms=300"], "settings": ["keep=2s"]}


def machine(truth, folder):
    """A data directory without a node, on which a remedy can run commands."""
    return types.SimpleNamespace(network=truth.net, folder=folder)


def recover_sign_log(remedy, node):
    remedy.run(node, "key recover-sign-log --replace --yes")


def copy_data(source, target):
    """Replace the store and the state snapshots of a stopped node."""
    for name in {"db", "snapshots"} & set(os.listdir(target.folder)):
        os.rename(os.path.join(target.folder, name), f"{target.folder}.{name}")
    for name in {"db", "snapshots"} & set(os.listdir(source.folder)):
        shutil.copytree(os.path.join(source.folder, name), os.path.join(target.folder, name))


def leave_behind(truth, away, *pruning):
    """Stop `away`, and wait until these nodes have pruned the block that it needs next."""
    away.stop()
    truth.finalise(pruning[0])
    height = pruning[0].height()

    def is_pruned():
        truth.finalise(pruning[0])
        return all(int(node.status()["first_height"]) > height + 5 for node in pruning)
    wait_until(f"block {height} is pruned", 120, is_pruned, 0.5)


def expect_never_ready(node):
    """Unlike `Conditions.check`, allow no time for the report to become true."""
    def names_the_cause():
        report = node.rpc("node.ready")
        assert not report["ready"]
        return AHEAD in report["text"]
    wait_until(f"{node.name} names the cause", 60, names_the_cause)


def rejoin(truth, remedy, condition, observer):
    """Check an observer that has abandoned blocks, and follow the advice that it gives."""
    diagnosis = truth.check(condition, observer, finalises=False, can_stop=True, missing=None,
                            cause="only copy")
    advice = Remedy(diagnosis)
    for name in advice.named & {"validator status", "health", "peers"}:
        advice.run(observer, name, codes=(0, 6))
    assert advice.unused <= remedy.named
    observer.stop()
    remedy.run(observer, f"backup create {observer.folder}.backup")
    remedy.run(observer, "db wipe --yes")
    observer.start(ready=False)
    truth.check_cured(condition, observer)


@pytest.mark.critical
def test_truth_rollback(context):
    """Validators that are restored beside newer sign logs report the halt and its cause. The
    guide's rollback cures it, and also observers that kept the abandoned blocks, ahead or not."""
    truth = Conditions(context, observers=2)
    *validators, ahead, late = truth.nodes
    first = validators[0]
    backup = os.path.join(context.folder, "newest.backup")
    with Remedy(guide("recovery", "Roll back the network")) as remedy:
        truth.finalise(first)
        remedy.run(first, f"backup create {backup}")
        # The validators must not reach this height again before the first observer returns.
        lost = first.height() + 100
        while min(ahead.height(), late.height()) < lost:
            truth.finalise(first)
        lost = first.height()
        for node in truth.nodes:
            remedy.run(node, "stop")
            node.alive = False
            node.wait_gone(30, code=0)
        for node in validators:
            remedy.run(node, f"restore {backup} --replace")
            node.start(ready=False)
        expect_never_ready(first)
        truth.check("restored beside newer sign logs", first, finalises=False, can_stop=False,
                    missing=None, cause=AHEAD, alert="NetworkHalted")

        remedy.skip("key recover-sign-log")
        for node in validators:
            assert "no connected node serves" in remedy.run(node, "validator resume --yes")
        truth.check_cured("the halt", *validators)

        ahead.start(ready=False)
        rejoin(truth, remedy, "an observer that is ahead", ahead)
        while first.height() < lost + 5:
            truth.finalise(first)
        late.start(ready=False)
        rejoin(truth, remedy, "an observer with abandoned blocks", late)
    nobody_contradicts(truth.net)


def test_truth_abandoned_snapshot(context):
    """An observer that takes a state snapshot of abandoned blocks from another observer is not
    ready, although it has no block to compare. A trusted checkpoint cures it."""
    truth = Conditions(context, validators=1, observers=2,
                       params=["checkpoint.ms=300", "consensus.heartbeat_ms=5000"])
    validator, stale, wiped = truth.nodes
    backup = os.path.join(context.folder, "backup")

    def checkpoint_above(node, height):
        def find():
            found = node.rpc("checkpoint.get")
            return found["certified"] and int(found["height"]) > height and found
        truth.finalise(validator)
        return wait_until(f"{node.name} has a checkpoint above {height}", 60, find)

    truth.finalise(validator)
    output(validator, "backup", "create", backup)
    restored = validator.height()
    while validator.height() < restored + 100:
        truth.finalise(validator)
    checkpoint_above(stale, restored + 100)
    for node in wiped, validator:
        node.stop()
    stale.cli("peer", "ban", validator.node_id, expect=0)
    output(validator, "restore", backup, "--replace")
    recover_sign_log(Remedy(guide("recovery", "Roll back the network")), validator)
    validator.start()
    trusted = checkpoint_above(validator, restored)
    output(wiped, "db", "wipe", "--yes")
    wiped.start(ready=False, environment={"BCAI_GOVD_BOOTSTRAP": address(stale)})
    truth.check("an abandoned snapshot", wiped, finalises=False, can_stop=True, missing=None,
                cause="not in the validators' history", alert="NodeCutOff")
    assert int(wiped.status()["first_height"]) > validator.height()
    assert " unknown " in output(wiped, "validators")

    title = "If an observer returns to the abandoned blocks"
    with Remedy(guide("../reference/lost-history", title)) as remedy:
        remedy.inspect(validator, "checkpoint", "digest")
        wiped.stop()
        remedy.run(wiped, "db wipe --yes")
        remedy.run(wiped, f"join {address(validator)} --trust {trusted['height']}:{trusted['digest']} "
                          f"--genesis-hash {validator.status()['genesis_hash']}")
        wiped.start(ready=False)
    truth.check_cured("the abandoned snapshot", wiped)


@pytest.mark.critical
@pytest.mark.parametrize("cure", ["connect", "copy", "copy-to-all"])
def test_truth_newer_data_exists(context, cure):
    """Validators that are restored beside newer sign logs continue without any loss if a stopped
    observer has the newer blocks. It can be connected, or its data can be copied to one
    validator, or to all of them as the guide to a rollback describes."""
    truth = Conditions(context, observers=1)
    *validators, observer = truth.nodes
    first = validators[0]
    backup = os.path.join(context.folder, "old.backup")
    truth.finalise(first)
    output(first, "backup", "create", backup)
    for _ in range(10):
        truth.finalise(first)
    last = truth.probe.send(first)
    wait_until("the last transfer is finalised", FINAL_S, last.is_final)
    # The observer must get every block that is finalised before the halt.
    for node in validators[2:]:
        node.stop()
    wait_until("the network has halted", 60, lambda: "NetworkHalted" in firing(observer))
    for node in truth.net.alive:
        node.stop()
    for node in validators:
        output(node, "restore", backup, "--replace")
        node.start(ready=False)
    expect_never_ready(first)
    truth.check("restored while an observer has newer data", first, finalises=False, can_stop=False,
                missing=None, cause="connect or restore a node with newer data",
                alert="NetworkHalted")

    if cure == "connect":
        observer.start(ready=False)
    elif cure == "copy":
        assert "copy `db` and `snapshots`" in guide("recovery", "The sign log is ahead of the data")
        first.stop()
        copy_data(observer, first)
        first.start(ready=False)
    else:
        with Remedy(guide("recovery", "Roll back the network")) as remedy:
            remedy.skip("backup create", "stop", "restore", "db wipe", "validator resume")
            for node in validators:
                node.stop()
            for node in validators:
                copy_data(observer, node)
                recover_sign_log(remedy, node)
        for node in validators:
            node.start(ready=False)
    truth.check_cured("the halt", *truth.net.alive)
    if not observer.alive:
        observer.start()
    assert all(map(last.is_applied_on, validators))
    nobody_contradicts(truth.net)


def test_truth_peers_rebuild_empty_blocks(context):
    """Restored validators rebuild empty blocks from their sign logs. A validator with a gap in
    its log gets those blocks from them, and reports the lost block instead of "syncing"."""
    truth = Conditions(context)
    first, second, *_ = truth.nodes
    backup = os.path.join(context.folder, "old.backup")
    truth.finalise(first)
    output(first, "backup", "create", backup)
    height = first.height()
    wait_until("empty blocks follow the backup", 60, lambda: first.height() > height + 1)
    first.stop()
    for _ in range(5):
        truth.finalise(second)
    first.start()
    for _ in range(5):
        truth.finalise(first)
    for node in truth.nodes:
        node.stop()
    for node in truth.nodes:
        output(node, "restore", backup, "--replace")
        node.start(ready=False)
    expect_never_ready(first)
    wait_until("all validators have the same height", 60,
               lambda: len({node.height() for node in truth.nodes}) == 1)
    for node in truth.nodes:
        output(node, "validator", "resume", "--yes")
    truth.check_cured("the halt", *truth.nodes)


def test_truth_moved_only_node(context):
    """The only node, moved without its database, reports that it lacks its data. A backup of the
    old directory cures it, and the guide's procedure avoids the halt."""
    truth = Conditions(context, validators=1)
    node, = truth.nodes
    export, backup = (os.path.join(context.folder, name) for name in ("node.bcai", "backup"))

    def move(remedy, name):
        """Returns the old machine. The new machine takes over the path."""
        remedy.run(node, f"validator export {export}.{name}")
        old = machine(truth, f"{node.folder}.{name}")
        os.rename(node.folder, old.folder)
        remedy.run(node, f"validator import {export}.{name}")
        return old

    for _ in range(3):
        truth.finalise(node)
    with Remedy(guide("validators", "Move the only node"),
                guide("validators", "Repair a move without the ledger")) as remedy:
        node.stop()
        old = move(remedy, "first")
        node.start(ready=False)
        diagnosis = truth.check("moved without its data", node, finalises=False, can_stop=False,
                                missing=None, cause=AHEAD)
        assert "db wipe" not in diagnosis
        node.stop()
        remedy.run(old, f"backup create {backup}.first")
        remedy.run(node, f"restore {backup}.first --replace")
        recover_sign_log(remedy, node)
        node.start(ready=False)
        truth.check_cured("the missing data", node)

        height = node.height()
        remedy.run(node, "stop")
        node.wait_gone(30, code=0)
        remedy.run(node, f"backup create {backup}.second")
        move(remedy, "second")
        remedy.run(node, f"restore {backup}.second")
        node.start(ready=False)
    truth.check_cured("the second move", node)
    assert node.height() > height


@pytest.mark.critical
def test_truth_stranded_validator(context):
    """A validator whose next block is pruned everywhere does not count as online and does not
    report a halted network. `db wipe` cures it."""
    truth = Conditions(context, **PRUNING)
    first, stranded = truth.nodes[0], truth.nodes[3]
    truth.finalise(stranded)
    leave_behind(truth, stranded, *truth.nodes[:3])
    stranded.start(ready=False)
    truth.check("a stranded peer", first, finalises=True, can_stop=False, missing=[stranded],
                alert="QuorumAtRisk")
    diagnosis = truth.check("a stranded validator", stranded, finalises=False, can_stop=True,
                            missing=None, cause="db wipe", alert="NodeBehind")
    with Remedy(diagnosis, runbook("NodeBehind")) as remedy:
        remedy.inspect(stranded, "status", "db wipe")
        stranded.stop()
        remedy.run(stranded, "db wipe --yes")
        stranded.start(ready=False)
    truth.check_cured("the stranded validator", stranded)
    truth.check("the validator is back", first, finalises=True, can_stop=True)


def test_truth_stranded_observers(context):
    """A stranded observer is cured by connecting it to an archive node. A stranded archive node
    is cured without the loss of its old blocks."""
    truth = Conditions(context, validators=1, observers=2, **PRUNING)
    validator, archive, observer = truth.nodes
    archive.stop()
    archive.start(environment=keep("all"))
    truth.finalise(observer)
    leave_behind(truth, observer, validator)
    archive.cli("peer", "ban", observer.node_id, expect=0)
    observer.start(ready=False)
    diagnosis = truth.check("a stranded observer", observer, finalises=False, can_stop=True,
                            missing=None, cause="add a peer", alert="NodeBehind")
    with Remedy(diagnosis, guide("recovery", "Rejoin after a long outage")) as remedy:
        remedy.skip("db wipe")
        archive.cli("peer", "unban", observer.node_id, expect=0)
        remedy.run(observer, f"peer add {address(archive)}")
    truth.check_cured("the stranded observer", observer)

    old_block = int(archive.status()["first_height"])
    leave_behind(truth, archive, validator, observer)
    archive.start(ready=False, environment=keep("all"))
    title = "A stranded archive node"
    diagnosis = truth.check("a stranded archive", archive, finalises=False, can_stop=True,
                            missing=None, cause=title, alert="NodeBehind")
    assert "wipe" not in diagnosis
    history = machine(truth, os.path.join(context.folder, "history"))
    with Remedy(guide("disk", title)) as remedy:
        archive.stop()
        remedy.run(history, f"init --genesis {archive.folder}/genesis.json --role observer "
                            f"--bootstrap {address(validator)}")
        for name in {"db", "snapshots"} & set(os.listdir(archive.folder)):
            os.rename(os.path.join(archive.folder, name), os.path.join(history.folder, name))
        remedy.run(archive, "db wipe --yes")
    with Daemon(context, history.folder) as second:
        archive.start(ready=False, environment=keep("all"))
        truth.check_cured("the stranded archive", archive)
        wait_until("the old block is kept", 30, lambda: second.rpc("block.get", height=old_block))
