"""`validator resume` on validators that doubt their history."""

import pathlib
import re
import shutil
import struct
import subprocess

import pytest

from lib.backups import at
from lib.club import Club
from lib.faults import nobody_contradicts, signs
from lib.network import wait_until
from lib.truth.reports import command

pytestmark = pytest.mark.idle


def pay(node):
    node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0)


def resume(node, *options, expect=0):
    return node.cli("validator", "resume", *options, expect=expect).data


def await_gap(node):
    wait_until("the gap is recorded", 60, lambda: "restored_ms" in node.status())
    node.wait_ready()


def test_three_keys_of_four(context):
    """The command needs a quorum and an answer, names the silent validator, and records no gap."""
    net = context.network(validators=4)
    first, second, lost, gone = net.nodes
    gone.stop()
    pay(first)
    for node in lost, second:
        node.stop()
    shutil.rmtree(f"{lost.folder}/db")
    at(net, lost.folder)("key", "recover-sign-log", "--replace", "--yes")
    lost.start(ready=False)
    assert "no quorum" in resume(lost, "--yes", expect=None)["error"]["message"]
    second.start(ready=False)
    wait_until("only one validator is silent", 60, lambda: len(resume(lost, "--dry-run")["silent"]) == 1)
    code, text = command(lost, "validator", "resume")
    assert code == 3 and gone.node_id[:6] in text and "double signing" in text
    with pytest.raises(Exception, match="nothing was confirmed"):
        lost.rpc("validator.resume", evidence="sign-log", risk="none")
    assert not signs(lost) and not resume(first, "--yes")["confirmed"]
    assert resume(lost, "--yes")["confirmed"]
    pay(first)
    gone.start()
    pay(gone)
    assert "restored_ms" not in first.status()
    nobody_contradicts(net)


@pytest.mark.parametrize("evidence", ["sign-log", "lost-blocks"])
def test_restored_server_without_its_observer(context, evidence):
    """One confirmation is enough, whether the sign log was replaced or kept."""
    net = context.network(validators=1, observers=1)
    node, observer = net.nodes
    own, backup = at(net, node.folder), f"{context.folder}/backup"
    own("peer", "add", observer.node_id)
    pay(node)
    own("backup", "create", backup)
    for _ in range(5):
        pay(observer)
    for each in net.nodes:
        each.stop()
    own("restore", backup, "--replace")
    if evidence == "sign-log":
        own("key", "recover-sign-log", "--replace", "--yes")
    node.start(ready=False)
    report = resume(node, "--yes")
    assert (report["evidence"], report["risk"]) == (evidence, "rollback")
    assert [peer["node_id"] for peer in report["silent"]] == [observer.node_id]
    await_gap(node)
    pay(node)
    assert pathlib.Path(node.folder, "keys/sign.log.abandoned").exists()


def restart(node, ready=True):
    node.kill()
    node.start(ready=ready)


def test_only_validator_restarts_after_a_rollback(context):
    """No restart needs the operator or adds a gap, although the observer keeps the abandoned blocks."""
    net = context.network(validators=1, observers=1)
    node, observer = net.nodes
    own, backup = at(net, node.folder), f"{context.folder}/backup"
    own("peer", "add", observer.node_id)
    pay(node)
    own("backup", "create", backup)
    for _ in range(40):
        pay(observer)
    for each in net.nodes:
        each.stop()
    own("restore", backup, "--replace")
    own("key", "recover-sign-log", "--replace", "--yes")
    node.start(ready=False)
    restart(node, ready=False)
    assert resume(node, "--yes")["confirmed"]
    restart(node)
    pay(node)
    gap = node.status()["restored_ms"]
    node.stop()
    observer.start(ready=False)
    for _ in "before the first comparison", "after it":
        node.start()
        wait_until("the histories are compared", 60, pathlib.Path(node.folder, "abandoned-peers").exists)
        pay(node)
        assert node.height() < observer.height()
        assert node.status()["restored_ms"] == gap
        node.kill()


def test_four_validators_restart_after_a_rollback(context):
    """Each step of a rollback can be followed by a restart of all validators."""
    net = context.network(validators=4)
    first = net.nodes[0]
    pay(first)
    for node in net.nodes:
        at(net, node.folder)("backup", "create", f"{node.folder}.backup")
    pay(first)
    for node in net.nodes:
        node.stop()
    for node in net.nodes:
        at(net, node.folder)("restore", f"{node.folder}.backup", "--replace")
        at(net, node.folder)("key", "recover-sign-log", "--replace", "--yes")
        node.start(ready=False)

    def restart_all():
        for node in net.nodes:
            node.kill()
        for node in net.nodes:
            node.start(ready=False)

    restart_all()
    await_gap(first)
    gap = first.status()["restored_ms"]
    for _ in "before the first transaction", "after it":
        restart_all()
        for node in net.nodes:
            node.wait_ready(60)
        pay(first)
        assert first.status()["restored_ms"] == gap
    nobody_contradicts(net)


def test_votes_on_a_second_history(context):
    """A closed vote keeps its result, an open vote restarts, and both report the loss from the fork on."""
    club = Club(context, observers=1, params=["standard.voting_ms=1h"])
    node, observer = club.net.nodes
    for title in "Closed", "Open":
        club.net.move_on(1800)
        number = club.run("proposal", "submit", "--title", title, "--as", "alice_whale")["proposal"]
        club.net.wait_state(number, "voting")
    node.stop()
    shutil.copytree(node.folder, club.folder / "snapshot")
    node.start()
    observer.cli("vote", "1", "against", "--as", "alice_whale", expect=0)
    for each in node, observer:
        each.stop()
    shutil.rmtree(node.folder)
    shutil.move(club.folder / "snapshot", node.folder)
    node.start()
    club.net.end_vote(1)
    observer.start(ready=False)
    wait_until("the report lists the closed vote", 60,
               lambda: resume(node, "--dry-run")["text"].endswith("keep their results if you confirm: #1"))
    resume(node, "--yes")
    wait_until("the open vote restarts", 60, lambda: "restored_ms" in club.run("tally", 2))
    club.expect_text(["tally", 1], "this outcome remains valid", absent=["before the restore is void"])
    since = re.search("between .* and the restore", club.prints("tally", 1))[0]
    club.expect_text(["tally", 2], since, "do so again", absent=["remains valid"])
    wait_until("the observer reports its abandoned blocks", 60,
               lambda: "the validators have another block" in resume(observer)["text"])


def test_transfer_before_the_first_new_block(context):
    """The gap expires a transfer that waits for the validator, so the command signs it again."""
    net = context.network(validators=1)
    node = net.nodes[0]
    node.stop()
    at(net, node.folder)("key", "recover-sign-log", "--replace", "--yes")
    node.start(ready=False)
    pay(node)
    assert "restored_ms" in node.status()


@pytest.mark.parametrize("size", [4, 4096])
def test_corrupt_recovery_file(context, size):
    """The error names a command, which records a gap in place of the lost evidence."""
    net = context.network(validators=1)
    node = net.nodes[0]
    node.stop()
    pathlib.Path(node.folder, "recovery").write_bytes(b"x" * size)
    done = subprocess.run([f"{context.build}/bcai-govd", "--data-dir", node.folder, "--set", "log_file="],
                          capture_output=True, text=True, timeout=60, check=False)
    assert done.returncode == 1 and "key recover-sign-log --replace" in done.stderr
    at(net, node.folder)("key", "recover-sign-log", "--replace", "--yes")
    node.start(ready=False)
    await_gap(node)


def test_released_side_files(context):
    """The gap and the confirmation that release 0.4.0 has stored still apply."""
    net = context.network(validators=1)
    node, folder = net.nodes[0], pathlib.Path(net.nodes[0].folder)
    node.stop()
    (folder / "history-gap").write_bytes(struct.pack(">QQB", 1000, 2000, 1))
    node.start()
    assert node.status()["restored_ms"] == "2000"
    node.stop()
    at(net, folder)("key", "recover-sign-log", "--replace", "--yes")
    (folder / "recovery").unlink()
    (folder / "sole-validator").touch()
    node.start()
    pay(node)
    assert not {"history-gap", "sole-validator"} & {path.name for path in folder.iterdir()}
