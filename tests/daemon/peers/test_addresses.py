"""Machines of separate operators that find each other. The nodes listen on all
addresses, so they run where there is none but loopback."""

import os
import subprocess

from lib.network import Skip, wait_until

FIRST_PORT = 7100


class Island:
    """A network namespace with loopback alone; it ends with this process."""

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
        """Run a node that is stopped in here."""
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


def test_addresses_of_all(context):
    """Validators that listen on all addresses and share one list with one
    bootstrap peer are connected with each other, so that one may die"""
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
        wait_until("peers tells why the first is not reached", 20, lambda: any(
            peer["node_id"] == first.node_id and
            "nobody listens" in peer["last_error"]
            for peer in net.nodes[1].rpc("peer.list")["peers"]))
        for node in net.alive:
            node.stop()
