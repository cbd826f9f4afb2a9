"""A provider's snapshot that is started as a second machine."""

import pathlib

from lib.basics import wait_until
from lib.context import Context
from lib.daemon import Daemon
from lib.inputs import FIRST_ACCOUNT
from lib.network import CommandLine
from lib.one_server import mount, use_private_hosts

DOUBLE_SIGN = 20


def test_another_instance_does_not_sign(context: Context) -> None:
    """Each remedy in the refusal binds the data to the new instance. An observer is exempt."""
    use_private_hosts(context)
    mount("none", "/run", "tmpfs")
    instance = pathlib.Path("/run/cloud-init/.instance-id")
    instance.parent.mkdir()
    folder = pathlib.Path(context.folder, "node")

    def run(*words: str) -> None:
        CommandLine(context.build).cli("--data-dir", str(folder), *words, expect=0)

    def starts(name: str, *settings: str) -> None:
        instance.write_text(f"{name}\n", "ascii")
        with Daemon(context, str(folder), *settings) as node:
            wait_until("the node responds", 60, lambda: node.rpc("node.status"))

    def is_refused(name: str) -> None:
        instance.write_text(f"{name}\n", "ascii")
        with Daemon(context, str(folder), codes=(DOUBLE_SIGN,)) as node:
            assert node.process.wait(30) == DOUBLE_SIGN
        assert 'delete the file "machine" in the data directory' in node.text()
        assert "A node has returned to old data" in node.text()
        doctor = CommandLine(context.build).cli("--data-dir", str(folder), "doctor")
        assert "this data comes from another machine" in doctor.out

    run("init", "--chain-id", "solo", *FIRST_ACCOUNT)
    starts("i-1")
    starts("iid-datasource-none")  # The metadata service was unreachable at boot.
    starts("i-1")
    starts("i-2", "role=observer")
    is_refused("i-2")
    run("key", "recover-sign-log", "--replace", "--yes")
    starts("i-2")
    is_refused("i-3")
    (folder / "machine").unlink()
    starts("i-3")
    is_refused("i-2")
