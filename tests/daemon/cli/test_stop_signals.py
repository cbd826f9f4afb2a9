"""Signals that reach the daemon while its event loop is not running."""

import os
import pathlib
import pty
import select
import signal
import subprocess
import termios

import pytest

from lib import processes
from lib.daemon import run_until_signal
from lib.inputs import FIRST_ACCOUNT
from lib.network import CommandLine, wait_until
from lib.preload import preload


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT], ids=["TERM", "INT"])
def test_clean_stop_as_soon_as_the_socket_exists(context, number):
    """A second signal does not interrupt the shutdown."""
    folder = os.path.join(context.folder, "node")
    CommandLine(context.build).cli("--data-dir", folder, "init", "--chain-id", "one", *FIRST_ACCOUNT, expect=0)
    log = run_until_signal(context, folder, at_listen=number, at_unlink=number)
    assert f"stopping on signal {number:d}" in log
    assert not os.path.exists(os.path.join(folder, "admin.sock"))


@pytest.mark.parametrize("typed", [True, False], ids=["Ctrl-C", "TERM"])
def test_interrupted_passphrase_prompt_restores_the_terminal(context, typed):
    folder = os.path.join(context.folder, "node")
    CommandLine(context.build).cli("--data-dir", folder, "init", "--chain-id", "one", *FIRST_ACCOUNT, "--encrypt",
                                   environment={"BCAI_GOV_PASSPHRASE": "a long secret"}, expect=0)
    try:
        keyboard, terminal = pty.openpty()
    except OSError:
        pytest.skip("cannot open a pseudo-terminal")
    settings = termios.tcgetattr(terminal)
    daemon = subprocess.Popen(
        ["setsid", "--ctty", f"{context.build}/bcai-govd", "--data-dir", folder,
         "--set", "listen=127.0.0.1:0", "--set", "http.listen="], stdin=terminal)
    try:
        assert select.select([keyboard], [], [], 60)[0], "no prompt appeared"
        assert os.read(keyboard, 100).startswith(b"Passphrase")
        assert not termios.tcgetattr(terminal)[3] & termios.ECHO
        if typed:
            os.write(keyboard, b"a long\x03")
        else:
            daemon.terminate()
        assert daemon.wait(30) == (78 if typed else -signal.SIGTERM)
        assert termios.tcgetattr(terminal) == settings
    finally:
        daemon.kill()
        daemon.wait()
        os.close(keyboard)
        os.close(terminal)


def test_interrupted_first_start_is_not_corruption(context):
    """Kill the first start at each durable step until it has stored the genesis state."""
    cli = CommandLine(context.build).cli
    messages = []
    for step in range(1, 40):
        folder = os.path.join(context.folder, str(step))
        cli("--data-dir", folder, "init", "--chain-id", "one", *FIRST_ACCOUNT, expect=0)
        killed = subprocess.run(
            [f"{context.build}/bcai-govd", "--data-dir", folder,
             "--set", "listen=127.0.0.1:0", "--set", "http.listen="], timeout=60, check=False,
            env={**os.environ, "BCAI_KILL_AT": str(step),
                 "LD_PRELOAD": preload(context, "killstep.so")})
        assert killed.returncode == -signal.SIGKILL
        checked = cli("--data-dir", folder, "db", "check")
        if checked.code == 0:
            break
        assert checked.data["error"]["name"] == "not_found", checked.out
        messages.append(checked.data["error"]["message"])
    assert checked.code == 0
    assert "first start was interrupted" in messages[-1]


def test_interrupted_testnet_stops_a_chain_that_is_not_listed(context):
    """This anvil never responds, so the manifest is not written."""
    anvil = pathlib.Path(context.folder, "anvil")
    anvil.write_text('#!/bin/sh\n: >"$0.started"\nexec sleep 300\n')
    anvil.chmod(0o700)
    with subprocess.Popen([f"{context.build}/bcai-gov", "testnet", "up", "--main-chain",
                           "--validators", "1", "--dir", f"{context.folder}/net"],
                          env={**os.environ, "BCAI_GOV_EVM_BIN": context.folder}) as up:
        try:
            wait_until("anvil has started", 60, anvil.with_suffix(".started").exists)
        finally:
            up.terminate()
    [chain] = processes.left_behind()
    wait_until("anvil has exited", 30, lambda: not chain.runs())
