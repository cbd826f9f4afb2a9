"""A network to try things with: what `testnet up` has waited for when it
returns, and what is not asked there."""

import os
import pty
import signal
import subprocess
import threading

import pytest

from lib.evm import find_program
from lib.network import Failure
from lib.processes import left_behind

pytestmark = pytest.mark.idle

# Stands still as soon as it has its contracts and nodes are about to look.
DEAF = """#!/bin/sh
case "$*" in *--block-time*) ;; *) exec {anvil} "$@" ;; esac
{anvil} "$@" &
while [ ! -e {folder}/node3/config.yaml ]; do sleep 0.02; done
kill -STOP $!
wait
"""


def test_testnet_one_validator(context):
    """One validator has nobody to dial first; who only follows dials it"""
    net = context.network(validators=1, observers=1)
    net.propose("henry_dao")
    net.nodes[1].cli("wait", "height", "1", expect=0)


def test_testnet_chain_killed_while_saving(context):
    """A chain that is killed while it rewrites its state file starts again"""
    net = context.network(validators=1, chains=1)
    chain, = net.chains
    code = chain.code_hash(chain.token)
    chain.signal(signal.SIGSTOP)
    os.truncate(os.path.join(net.folder, chain.name, "state.json"), 0)
    resume = threading.Timer(1, chain.signal, [signal.SIGCONT])
    resume.start()
    chain.kill()
    resume.join()
    chain.start()
    assert chain.code_hash(chain.token) == code


def test_testnet_chain_is_open(context):
    """Every node has the main chain open when testnet up returns"""
    for node in context.network(chains=1).nodes:
        chain, = node.rpc("chain.status")
        if not chain["open"] or not chain["reachable"]:
            raise Failure(f"{node.name}: {chain}")


@pytest.mark.slow
def test_testnet_chain_stays_closed(context):
    """A chain that does not open is waited for as long as --timeout says, and
    named"""
    anvil = find_program("anvil")
    folder = os.path.join(context.folder, "net")
    wrapper = os.path.join(context.folder, "anvil")
    with open(wrapper, "w", encoding="ascii") as file:
        file.write(DEAF.format(anvil=anvil, folder=folder))
    os.chmod(wrapper, 0o700)
    done = subprocess.run(
        [os.path.join(context.build, "bcai-gov"), "testnet", "up", "--dir",
         folder, "--main-chain", "--timeout", "10"], check=False,
        capture_output=True, text=True,
        env={**os.environ, "BCAI_GOV_EVM_BIN": context.folder})
    # The chain behind the wrapper is this test's own.
    context.codes.add(-signal.SIGTERM)
    for process in left_behind():
        if process.runs():
            process.signal(signal.SIGKILL)
            process.wait(10)
    if done.returncode != 7 or "waits for its chain to open" not in done.stderr:
        raise Failure(f"exit {done.returncode}: {done.stdout}{done.stderr}")


def vote_in_terminal(net, socket, answer):
    """The exit code, and all that the terminal showed."""
    terminal, inner = pty.openpty()
    os.write(terminal, answer)
    done = subprocess.run(
        [os.path.join(net.build, "bcai-gov"), "--socket", socket, "--keys",
         net.keys, "vote", "1", "for", "--as", "bob_dev"], check=False,
        stdin=inner, stdout=inner, stderr=inner, timeout=60)
    os.close(inner)
    shown = os.read(terminal, 65536).decode()
    os.close(terminal)
    return done.returncode, shown


def test_testnet_does_not_ask(context):
    """In a terminal one is asked before anything is sent, but not on a network
    of testnet up, where the next command may have been pasted already"""
    net = context.network()
    node = net.nodes[0]
    net.wait_state(net.propose("henry_dao", kind="emergency"), "voting")
    code, shown = vote_in_terminal(net, node.socket, b"n\n")
    if code != 0 or "send it?" in shown:
        raise Failure(f"exit {code}: {shown}")
    elsewhere = os.path.join(context.folder, "elsewhere.sock")
    os.symlink(node.socket, elsewhere)
    for answer, expected in ((b"n\n", 3), (b"y\n", 0)):
        code, shown = vote_in_terminal(net, elsewhere, answer)
        if code != expected or "send it?" not in shown:
            raise Failure(f"exit {code}, not {expected}: {shown}")
