"""Signals that reach the daemon while its event loop is not running."""

import os
import signal

import pytest

from lib.daemon import run_until_signal
from lib.network import CommandLine


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT], ids=["TERM", "INT"])
def test_clean_stop_as_soon_as_the_socket_exists(context, number):
    """A second signal does not interrupt the shutdown."""
    folder = os.path.join(context.folder, "node")
    CommandLine(context.build).cli("--data-dir", folder, "init", "--chain-id", "one", expect=0)
    log = run_until_signal(context, folder, at_listen=number, at_unlink=number)
    assert f"stopping on signal {number:d}" in log
    assert not os.path.exists(os.path.join(folder, "admin.sock"))
