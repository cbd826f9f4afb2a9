"""The programs under the conditions of a container."""

import json
import os
import signal

import pytest

from lib.basics import wait_until
from lib.containers import TIMEOUT_S, Machine, Mount, User

ARBITRARY_USER = User(uid=1000770000, gid=0, fs_group=2000)
# What Kubernetes sets for a Service named bcai-govd.
SERVICE_VARIABLES = {
    "BCAI_GOVD_PORT": "tcp://192.0.2.1:7946",
    "BCAI_GOVD_SERVICE_HOST": "192.0.2.1",
    "BCAI_GOVD_SERVICE_PORT": "7946",
    "BCAI_GOVD_SERVICE_PORT_PEERS": "7946",
    "BCAI_GOVD_PORT_7946_TCP": "tcp://192.0.2.1:7946",
    "BCAI_GOVD_PORT_7946_TCP_ADDR": "192.0.2.1",
    "BCAI_GOVD_PORT_7946_TCP_PORT": "7946",
    "BCAI_GOVD_PORT_7946_TCP_PROTO": "tcp",
}
HOOK_WITH_ORPHAN = "#!/bin/sh\nsleep 600 >/dev/null 2>&1 &\necho $! >/data/orphan\n"


def data_volume(machine):
    volume = machine.folder / "data"
    volume.mkdir()
    machine.apply_fs_group(volume, ARBITRARY_USER.fs_group)
    return volume


@pytest.mark.idle
@pytest.mark.parametrize("privileged", [
    pytest.param(False, id="user-namespace"),
    pytest.param(True, id="real-ids", marks=pytest.mark.root)])
def test_node_runs_in_a_restricted_pod(context, privileged):
    """The daemon works as process 1 with a read-only root, an unknown user, a key in a
    mounted Secret, a group-writable volume and Kubernetes' service variables"""
    with Machine(context, privileged) as machine:
        link, data, secret = machine.connect(), data_volume(machine), machine.folder / "secret"
        secret.mkdir()
        mounts = [Mount(data, "/data"), Mount(secret, "/secrets", read_only=True)]

        def start(command=None, **environment):
            return machine.start(link, command, mounts, {**SERVICE_VARIABLES, **environment},
                                 ARBITRARY_USER)

        assert start(["bcai-gov", "init", "--chain-id", "pod", "--preset", "tokens"]).wait() == 0
        key = data / "node/keys/node.key"
        machine.project(secret, {"node.key": key.read_bytes()}, 0o440, ARBITRARY_USER.fs_group)
        key.unlink()
        key.symlink_to("/secrets/node.key")
        (data / "hook").write_text(HOOK_WITH_ORPHAN)
        (data / "hook").chmod(0o755)
        machine.apply_fs_group(data, ARBITRARY_USER.fs_group)

        refused = start()
        assert refused.wait() == 78
        assert "set BCAI_GOV_SECRET_GROUP=2000" in refused.log()
        misspelt = start(BCAI_GOVD_LISEN="0.0.0.0:7946")
        assert misspelt.wait() == 78
        assert "BCAI_GOVD_LISEN" in misspelt.log()

        node = start(BCAI_GOV_SECRET_GROUP="2000", BCAI_GOVD_ALERTS_COMMAND="/data/hook")
        wait_until("the node is ready", TIMEOUT_S, lambda: node.run("bcai-gov ready"), pause=0.2)
        assert "Kubernetes service variables such as BCAI_GOVD_PORT (8 in total)" in node.log()
        assert node.run("cat /proc/1/comm; id -u; echo ${HOME-none}").split() == \
            ["bcai-govd", str(ARBITRARY_USER.uid), "none"]
        assert "Read-only file system" in node.run("touch /new 2>&1", code=1)
        node.run("bcai-gov config check")
        findings = json.loads(node.run("bcai-gov -o json doctor || true"))
        assert {row["name"]: row["ok"] for row in findings}.items() >= \
            {"folder": True, "key": True, "socket": True}.items()

        node.run("bcai-gov monitor test")
        orphan = int((data / "orphan").read_text())
        wait_until("the orphan is reaped", TIMEOUT_S,
                   lambda: node.run(f"test ! -e /proc/{orphan}; echo gone"))
        node.signal(signal.SIGHUP)
        wait_until("the node reloads", TIMEOUT_S, lambda: "configuration reloaded" in node.log())
        assert node.stop() == 0


@pytest.mark.idle
def test_process_1_stops_before_it_has_started(context):
    """SIGTERM and SIGINT end a program that runs as process 1 and is still starting"""
    with Machine(context) as machine:
        link, data = machine.connect(), data_volume(machine)
        os.mkfifo(data / "pipe")
        machine.apply_fs_group(data, ARBITRARY_USER.fs_group)
        for command, number in ((["bcai-govd", "--config", "pipe"], signal.SIGTERM),
                                (["bcai-gov", "key", "import", "anna", "pipe"], signal.SIGINT)):
            program = machine.start(link, command, [Mount(data, "/data")], user=ARBITRARY_USER)
            # Opening succeeds once the program is reading the pipe.
            pipe = wait_until("the program reads", TIMEOUT_S,
                              lambda: os.open(data / "pipe", os.O_WRONLY | os.O_NONBLOCK))
            program.signal(number)
            assert program.wait() == 128 + number
            os.close(pipe)
