"""The founder of a network that has grown returns with old data, or with none."""

import os
import pathlib
import pty
import shutil
import subprocess

import pytest

from lib.grown import MEMBER, Grown, wait_online
from lib.joining import address
from lib.network import wait_until
from lib.output import drain_terminal

pytestmark = pytest.mark.idle

ACCESS = pytest.mark.parametrize(
    "settings", [(), ("http.access: public", "strangers: allow")], ids=["private", "public"])
EXIT_OTHER_HISTORY = 21


def lose_machine(node):
    """Leave only the node key."""
    if node.alive:
        node.stop()
    key = pathlib.Path(node.folder, "keys/node.key")
    saved = key.read_bytes()
    shutil.rmtree(node.folder)
    key.parent.mkdir(0o700, parents=True)
    key.touch(0o600)
    key.write_bytes(saved)


def recover_sign_log(net, is_sole):
    """Answer both questions in a terminal."""
    terminal, inner = pty.openpty()
    os.write(terminal, b"y\ny\n" if is_sole else b"y\nn\n")
    subprocess.run([os.path.join(net.build, "bcai-gov"), "--data-dir", net.folders[0], "key",
                    "recover-sign-log"], stdin=inner, stderr=inner, timeout=60, check=True)
    os.close(inner)
    assert "the only validator" in drain_terminal(terminal)


def found_again(net):
    lose_machine(net.nodes[0])
    net.init_founder()
    net.at(0, "key", "recover-sign-log", "--yes", expect=0)


def join_again(net, peer, *options):
    lose_machine(net.nodes[0])
    net.at(0, "join", address(peer), "--genesis-hash", net.genesis_hash, "--listen",
           net.addresses[0], "--timeout", "3", *options, expect=0)
    net.at(0, "key", "recover-sign-log", "--yes", expect=0)


def wait_refusal(node, text):
    wait_until(text, 60, lambda: any(
        row["name"] == "signing" and not row["ok"] and text in row["text"]
        for row in node.rpc("node.health")["checks"]), 0.3)
    assert node.cli("ready").code != 0


def stop(nodes):
    for node in nodes:
        node.stop()


def start(nodes):
    for node in nodes:
        node.start(ready=False)


def expect_rejoined(net):
    """The founder's vote completes a quorum, and nobody has blamed it."""
    founder, second, *_, last = net.nodes
    wait_online(net.nodes)
    last.stop()
    net.propose(MEMBER, founder)
    assert second.cli("evidence", expect=0).data == []


def fork(net):
    """Confirm falsely while the others are stopped, and let them return."""
    founder, *others = net.grow()
    stop(others)
    found_again(net)
    founder.start()
    net.propose(MEMBER, founder, title="In the second history")
    start(others)
    founder.alive = False
    founder.wait_gone(60, EXIT_OTHER_HISTORY)
    assert "the other side has the certified validator set" in founder.log()
    return founder, others


@ACCESS
def test_founding_files_lead_back_to_the_network(context, settings):
    """`init` and --yes start no second history while the other validators run."""
    net = Grown(context, settings=settings)
    founder, *_ = net.grow()
    found_again(net)
    founder.start(ready=False)
    expect_rejoined(net)


def test_old_copy_catches_up(context):
    """A copy from before the growth signs nothing, although its sign log looks complete."""
    net = Grown(context)
    founder = net.nodes[0]
    founder.stop()
    shutil.copytree(founder.folder, founder.folder + ".old")
    founder.start()
    net.grow()
    founder.stop()
    shutil.rmtree(founder.folder)
    os.rename(founder.folder + ".old", founder.folder)
    founder.start(ready=False)
    expect_rejoined(net)


def test_joined_founder_waits_for_its_peers(context):
    """After `join --full`, even --yes does not let the founder start from the genesis."""
    net = Grown(context)
    founder, *others = net.grow()
    join_again(net, others[0], "--full")
    stop(others)
    founder.start(ready=False)
    wait_refusal(founder, others[0].node_id[:6])
    assert founder.height() == 0
    start(others)
    expect_rejoined(net)


def test_only_validator_needs_a_confirmation(context):
    """The operator can confirm later, and the confirmation serves one recovery."""
    net = Grown(context)
    founder = net.nodes[0]
    founder.stop()
    os.remove(os.path.join(founder.folder, "keys/sign.log"))
    recover_sign_log(net, is_sole=False)
    founder.start(ready=False)
    height = founder.height()
    wait_refusal(founder, "validator resume")
    assert founder.height() == height
    founder.stop()
    recover_sign_log(net, is_sole=True)
    founder.start()
    net.propose(MEMBER)
    wait_until("the confirmation has expired", 60,
               lambda: not any(pathlib.Path(founder.folder, "recovery").read_bytes()[-5:]))
    founder.stop()
    assert "exists and is valid" in net.at(0, "key", "recover-sign-log", "--yes").out


@ACCESS
def test_second_history_stops(context, settings):
    """A late proof stops the founder permanently, and `join` repairs it."""
    net = Grown(context, settings=settings)
    founder, others = fork(net)
    founder.runs_as(net.spawn(0))
    founder.alive = False
    founder.wait_gone(60, EXIT_OTHER_HISTORY)
    assert founder.log().count("started as validator") == 2
    assert not any("db wipe" in node.log() for node in net.nodes)
    wait_online(others)
    join_again(net, others[0])
    founder.start(ready=False)
    expect_rejoined(net)


@pytest.mark.parametrize("uses_snapshot", [False, True], ids=["blocks", "snapshot"])
def test_second_history_captures_no_validator(context, uses_snapshot):
    """A validator without a database meets the founder's second history first."""
    net = Grown(context, settings=("http.access: public", "strangers: allow"))
    founder, *others = net.grow()
    victim = others[-1]
    wait_until("the epoch is saved", 60, pathlib.Path(victim.folder, "signed-epochs").exists)
    stop(others)
    found_again(net)
    shutil.copy(os.path.join(victim.folder, "signed-epochs"),
                os.path.join(founder.folder, "abandoned-epochs"))
    founder.start()
    net.decide(f"validators add {founder.node_id} 200")
    wait_until("the second history has a snapshot", 60,
               lambda: any(pathlib.Path(founder.folder).glob("snapshots/[0-9]*")))
    if uses_snapshot:
        net.at(3, "db", "wipe", "--yes", expect=0)
    else:
        shutil.rmtree(os.path.join(victim.folder, "db"))
    victim.start(ready=False)
    refusal = "falling back to block sync" if uses_snapshot else "conflict with the proven end"
    wait_until(refusal, 60, lambda: refusal in victim.log())
    founder.stop()
    start(others[:-1])
    wait_online(others)
    net.propose(MEMBER, victim)


def test_abandoned_set_is_ignored(context):
    """After a deliberate rollback, the proof of the abandoned set cannot halt the network."""
    net = Grown(context)
    founder, _ = fork(net)
    net.at(0, "validator", "resume", "--yes", expect=0)
    founder.start()
    height = founder.height()
    wait_until("the others have repeated their proof", 60, lambda: founder.height() > height + 6)
    assert not os.path.exists(os.path.join(founder.folder, "later-epochs"))
