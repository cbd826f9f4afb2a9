"""Host names with several addresses, in a private network namespace with its own hosts file."""

import json
import os
import pathlib
import subprocess

from lib.network import Skip, wait_until

# Nothing listens on ::1 or 127.0.0.2, and the resolver sorts ::1 first.
HOSTS = """::1 gov.example dead.example
127.0.0.2 gov.example dead.example
127.0.0.3 gov.example
"""
SETUP = ('ip link set lo up && mount --bind "$0" /etc/hosts && echo up && '
         'exec cat >/dev/null')


def test_host_names_every_address(context):
    """`join`, a node and the check of the advertised address reach the only working address
    of a name. Errors show the numeric addresses."""
    hosts = pathlib.Path(context.folder, "hosts")
    hosts.write_text(HOSTS)
    with subprocess.Popen(["unshare", "-rnm", "sh", "-c", SETUP, hosts], stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as holder:
        if (said := holder.stdout.readline().strip()) != "up":
            raise Skip(f"no network namespace: {said}")
        inside = ["nsenter", "--target", str(holder.pid), "--user", "--net", "--mount",
                  "--preserve-credentials"]
        net = context.network(validators=1, observers=1)
        validator, observer = net.nodes
        genesis = validator.status()["genesis_hash"]

        def start(node, settings):
            node.stop()
            folder = pathlib.Path(node.folder)
            (folder / "config.yaml").write_text(settings)
            (folder / "peers.json").unlink(missing_ok=True)
            with open(folder / "log", "a") as log:
                node.runs_as(subprocess.Popen(
                    [*inside, os.path.join(context.build, "bcai-govd"), "--data-dir", folder],
                    stdin=subprocess.DEVNULL, stdout=log, stderr=log).pid)
            wait_until(f"{node.name} responds", 30, node.status)

        def join(host, *options):
            return subprocess.run(
                [*inside, os.path.join(context.build, "bcai-gov"), "join", "--full",
                 f"{validator.node_id}@{host}:7100", "--genesis-hash", genesis, "--data-dir",
                 os.path.join(context.folder, host), *options],
                check=False, capture_output=True, text=True)

        start(validator, "listen: 127.0.0.3:7100\nadvertise: dead.example:7100\n")
        wait_until("the failed check names both addresses", 60, lambda: all(
            address in json.dumps(validator.rpc("node.health"))
            for address in ("dead.example:7100 (", "[::1]", "127.0.0.2")), 0.5)
        failed = join("dead.example", "--timeout", "4s")
        assert "[::1]" in failed.stderr and "127.0.0.2" in failed.stderr, failed
        joined = join("gov.example")
        assert joined.returncode == 0, joined
        start(observer, f"bootstrap: [{validator.node_id}@gov.example:7100]\n")
        wait_until("the observer connects", 60, lambda: any(
            peer["connected"] for peer in observer.rpc("peer.list")["peers"]))
        for node in net.nodes:
            node.stop()
