"""Peer discovery between nodes that listen on all addresses. They run in a
network namespace that has only a loopback interface."""

import os
import subprocess

from lib.network import Skip, wait_until

FIRST_PORT = 7100


class Island:
    """A network namespace with only a loopback interface. It ends with this
    process."""

    def __enter__(self):
        try:
            self.holder = subprocess.Popen(
                ["unshare", "-rn", "sh", "-c",
                 "ip link set lo up && echo up && exec cat >/dev/null"],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT, text=True)
        except OSError as error:
            raise Skip(f"no network namespace: {error}") from error
        said = self.holder.stdout.readline().strip()
        if said != "up":
            self.__exit__()
            raise Skip(f"no network namespace: {said}")
        return self

    def __exit__(self, *_):
        self.holder.stdin.close()
        self.holder.wait()
        self.holder.stdout.close()

    def start(self, context, node):
        """Start a stopped node inside the namespace."""
        with open(os.path.join(node.folder, "log"), "a") as log:
            process = subprocess.Popen(
                ["nsenter", "--target", str(self.holder.pid), "--user",
                 "--net", "--preserve-credentials",
                 os.path.join(context.build, "bcai-govd"), "--data-dir",
                 node.folder],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        node.runs_as(process.pid)


def configure(node, bootstrap):
    with open(os.path.join(node.folder, "config.yaml"), "w") as file:
        file.write(f"listen: 0.0.0.0:{FIRST_PORT + node.index}\n"
                   f"bootstrap:\n  - {bootstrap}\n")
    book = os.path.join(node.folder, "peers.json")
    if os.path.exists(book):
        os.remove(book)


def count_connected(node):
    return sum(peer["connected"] for peer in node.rpc("peer.list")["peers"])


def test_addresses_wildcard_listen(context):
    """Validators that listen on all addresses and have the same single
    bootstrap peer all connect to each other, and survive the loss of that
    peer."""
    with Island() as island:
        net = context.network()
        first = net.nodes[0]
        for node in net.nodes:
            node.stop()
        for node in net.nodes:
            configure(node, f"{first.node_id}@127.0.0.1:{FIRST_PORT}")
            island.start(context, node)
        for node in net.nodes:
            wait_until(f"{node.name} is connected with all", 30,
                       lambda node=node: count_connected(node) == 3)
        first.kill()
        net.nodes[1].cli("stake", "transfer", "bob_dev", "1", "--as",
                         "alice_whale", "--yes", expect=0)
        wait_until("peer.list shows why the first node is unreachable", 20, lambda: any(
            peer["node_id"] == first.node_id and
            "connection refused" in peer["last_error"]
            for peer in net.nodes[1].rpc("peer.list")["peers"]))
        for node in net.alive:
            node.stop()
