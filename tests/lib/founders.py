"""Organisations that found a network as doc/operations/found.md describes. Each
has its own directory, key and genesis entry."""

import contextlib
import os
import random
import socket

from lib.network import Failure, Node, Nodes, wait_until

# The node of an earlier call may not listen yet, so its port would pass the probe.
ASSIGNED_PORTS = set()


def free_ports(count):
    """Free ports below the ephemeral range and below the range of `testnet up`,
    because a port in those ranges may be taken before its node listens."""
    ports = set()
    while len(ports) < count:
        port = random.SystemRandom().randrange(2000, 10000)
        with contextlib.suppress(OSError), socket.socket() as probe:
            probe.bind(("127.0.0.1", port))
            ports.add(port)
        ports -= ASSIGNED_PORTS
    ASSIGNED_PORTS.update(ports)
    return list(ports)


class Founders(Nodes):
    """The directories and accounts of a network that does not exist yet.
    `found` creates and starts it; a test can also call the single steps."""

    predecessor_backup = None  # replaces the accounts and parameters

    def __init__(self, context, count, voters=(("anna", 100000, 50),)):
        super().__init__(context.build, context.folder,
                         os.path.join(context.folder, "people"))
        context.networks.append(self)
        self.folders = [os.path.join(self.folder, f"founder{i}")
                        for i in range(count)]
        self.addresses = [f"127.0.0.1:{port}" for port in free_ports(count)]
        self.entries = os.path.join(self.folder, "entries")
        self.accounts = os.path.join(self.folder, "accounts.csv")
        with open(self.accounts, "w") as file:
            file.write("name,stake,reputation\n")
            for name, stake, reputation in voters:
                key = self.cli("key", "new", name, expect=0).data["public_key"]
                file.write(f"{key},{stake},{reputation}\n")

    def at(self, i, *words, **options):
        """Run a command in a founder's data directory."""
        return self.cli("--data-dir", self.folders[i], "--keys",
                        os.path.join(self.folders[i], "keys"), *words,
                        **options)

    def make_key(self, i):
        return self.at(i, "key", "new", "node", expect=0).data["public_key"]

    def write_entries(self, *words, accounts=()):
        """Create a key and a signed entry for each founder, and concatenate the
        entries. `accounts` has the first founders' values of --account."""
        with open(self.entries, "w") as file:
            for i, address in enumerate(self.addresses):
                self.make_key(i)
                account = ["--account", accounts[i]] if i < len(accounts) else []
                file.write(self.entry(i, address, *words, *account).out)

    def entry(self, i, address, *words, expect=0):
        return self.at(i, "genesis", "entry", "--chain-id", "coop", "--name", f"founder{i}",
                       "--address", address, *words, expect=expect)

    def make_genesis(self, path, params=()):
        words = [word for param in params for word in ("--param", param)]
        words = ["--successor-of", self.predecessor_backup] if self.predecessor_backup \
            else ["--accounts", self.accounts, *words]
        return self.cli("genesis", "make", self.entries, "--file", path, *words, expect=0).data

    def init(self, i, genesis, short_hash, *words, expect=0):
        """Run `init` with the genesis and entries that a founder received, and
        the hash that it was given separately."""
        return self.at(i, "init", "--genesis", genesis, "--entries",
                       self.entries, "--genesis-hash", short_hash, *words,
                       expect=expect)

    def found(self, params=()):
        genesis = os.path.join(self.folder, "genesis.json")
        self.write_entries()
        short_hash = self.make_genesis(genesis, params)["short_hash"]
        for i in range(len(self.folders)):
            self.init(i, genesis, short_hash)
        self.start()

    def start(self):
        """Start all daemons and check that each is a validator."""
        self.nodes = []
        for i, folder in enumerate(self.folders):
            key = self.at(i, "key", "show", "node", expect=0).data
            self.nodes.append(Node(self, i, {
                "name": os.path.basename(folder), "role": "validator",
                "socket": os.path.join(folder, "admin.sock"),
                "log": folder + ".log", "p2p": self.addresses[i],
                "node_id": key["public_key"], "pid": self.spawn(i)}))
        for node in self.nodes:
            node.wait_ready()
            if node.status()["role"] != "validator":
                raise Failure(f"{node.name} is not a validator")

    def spawn(self, index, environment=None):
        """Start a daemon as the guide does, appending its output to a file
        beside its directory."""
        program = os.path.join(self.build, "bcai-govd")
        log = self.folders[index] + ".log"
        return os.posix_spawn(
            program, [program, "--data-dir", self.folders[index]],
            {**os.environ, **(environment or {})}, file_actions=[
                (os.POSIX_SPAWN_OPEN, 0, os.devnull, os.O_RDONLY, 0),
                (os.POSIX_SPAWN_OPEN, 1, log,
                 os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600),
                (os.POSIX_SPAWN_DUP2, 1, 2)])

    def start_node(self, index, environment=None):
        pid = self.spawn(index, environment)
        wait_until(f"{self.nodes[index].name} answers", 30,
                   self.nodes[index].status)
        return pid
