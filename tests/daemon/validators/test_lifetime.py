"""One vote outlasts the mishaps of doc/operations/grow.md and recovery.md."""

import os
import pathlib
import pty
import shutil
import subprocess

import pytest

from lib.faultproxy import FaultProxy
from lib.grown import MEMBER, Grown, wait_online
from lib.joining import address
from lib.network import wait_until
from lib.output import drain_terminal
from lib.truth.reports import command

pytestmark = [pytest.mark.idle, pytest.mark.slow]


def answer(net, node, words, answers):
    """Run a command at a terminal, as the guide does, and return its output."""
    terminal, inner = pty.openpty()
    os.write(terminal, "".join(f"{letter}\n" for letter in answers).encode())
    done = subprocess.run(
        [os.path.join(net.build, "bcai-gov"), "--data-dir", node.folder, *words.split()],
        stdin=inner, stdout=inner, stderr=inner, timeout=150, check=False,
        env={**os.environ, **net.clock.environment})
    os.close(inner)
    output = drain_terminal(terminal)
    assert done.returncode == 0, output
    return output


def replace_disk(net, node, peer):
    """Follow "Lost machine or disk" with a copy of the node key."""
    key = pathlib.Path(node.folder, "keys/node.key")
    copy = key.read_bytes()
    shutil.rmtree(node.folder)
    key.parent.mkdir(0o700, parents=True)
    key.touch(0o600)
    key.write_bytes(copy)
    net.at(node.index, "join", address(peer), "--genesis-hash", net.genesis_hash,
           "--listen", net.addresses[node.index], expect=0)
    answer(net, node, "key recover-sign-log", "yn")
    node.start(ready=False)


def test_vote_outlasts_growth_and_losses(context):
    """Each stage adds a ballot, and the result needs all of them."""
    firewall = FaultProxy()
    with firewall, Grown(context, ["standard.delay_ms=0"], others=["ben", "cy", "dora"]) as net:
        first = net.nodes[0]
        number = net.propose(MEMBER)
        net.wait_state(number, "voting")

        def vote(node, member, choice):
            node.cli("vote", str(number), choice, "--as", member, expect=0)

        vote(first, MEMBER, "for")
        second, third, fourth = (net.join_behind(firewall) for _ in range(3))
        net.decide(*(f"validators add {node.node_id} 100" for node in (second, third, fourth)))
        wait_until("doctor names a missing link", 120,
                   lambda: "no link between" in command(first, "doctor")[1], 0.5)
        vote(second, "ben", "against")
        assert int(first.status()["epoch"]) == 0

        firewall.heal()
        wait_online(net.nodes)
        first.kill()
        shutil.rmtree(first.folder)
        vote(third, "cy", "abstain")

        third.kill()
        replace_disk(net, third, second)
        wait_until("health names the remedy", 120,
                   lambda: "validator resume" in command(third, "health")[1], 0.5)
        assert first.name in answer(net, third, "validator resume", "y")
        wait_online([second, third, fourth])
        vote(third, "dora", "for")

        net.end_vote(number)
        result = net.wait_state(number, "passed")
        assert "restored_ms" not in str(result)
        for node in net.alive:
            ballots = node.rpc("vote.list", proposal=number)["votes"]
            assert sorted(row["choice"] for row in ballots) == ["abstain", "against", "for", "for"]
