"""Validators in network namespaces of their own, whose links to one router can be limited."""

import ctypes
import ctypes.util
import json
import os
import pathlib
import socket
import subprocess
import time
from collections.abc import Callable
from typing import Any

from lib import isolation, wallet

Json = dict[str, Any]

SODIUM = ctypes.CDLL(ctypes.util.find_library("sodium"))
PORT = 28946


class Member:
    """A key like wallet.Key, but fast enough for thousands of signatures."""

    def __init__(self, seed: bytes = b"") -> None:
        """Create the key of a 32-byte seed, or a random key."""
        public, self.secret = ctypes.create_string_buffer(32), ctypes.create_string_buffer(64)
        SODIUM.crypto_sign_seed_keypair(public, self.secret, seed or os.urandom(32))
        self.public = public.raw

    def sign(self, message: bytes) -> bytes:
        """Return the Ed25519 signature."""
        signature = ctypes.create_string_buffer(64)
        SODIUM.crypto_sign_detached(signature, None, message, ctypes.c_ulonglong(len(message)),
                                    self.secret)
        return signature.raw


def request(method: str, number: int = 1, **params: object) -> bytes:
    """Return the line of a request on the admin socket."""
    return json.dumps({"jsonrpc": "2.0", "id": number, "method": method,
                       "params": params}).encode() + b"\n"


def wait_until(what: str, test: Callable[[], object], seconds: float = 60) -> None:
    """Poll the condition, and raise TimeoutError if it stays false."""
    end = time.monotonic() + seconds
    while not test():
        if time.monotonic() > end:
            raise TimeoutError(f"timeout after {seconds} s waiting until {what}")
        time.sleep(0.1)


class ShapedNetwork:
    """Four validators with default settings. This process becomes their router."""

    def __init__(self, folder: pathlib.Path, builds: list[str]) -> None:
        """Prepare one validator for each build directory. The first build founds the network."""
        self.folder, self.builds = folder, builds
        self.hosts: list[subprocess.Popen[bytes]] = []
        self.nodes: list[subprocess.Popen[bytes]] = []
        self.genesis_hash = b""

    def inside(self, host: int) -> list[str]:
        """Return the prefix that runs a command on that host."""
        return ["nsenter", f"--net=/proc/{self.hosts[host].pid}/ns/net"]

    def add_host(self, host: int) -> None:
        """Create a namespace, which lasts until its process loses its standard input."""
        self.hosts.append(subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; exec cat"],
                                           stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        output = self.hosts[host].stdout
        assert output
        output.readline()
        for command in (f"link add r{host} type veth peer name eth0 netns {self.hosts[host].pid}",
                        f"addr add 10.77.{host}.1/24 dev r{host}", f"link set r{host} up"):
            subprocess.run(["ip", *command.split()], check=True)
        for command in ("link set lo up", "link set eth0 up",
                        f"addr add 10.77.{host}.2/24 dev eth0",
                        f"route add default via 10.77.{host}.1"):
            subprocess.run([*self.inside(host), "ip", *command.split()], check=True)

    def gov(self, host: int, words: str) -> str:
        """Run the command line on that host, and return its output."""
        return subprocess.check_output(
            [*self.inside(host), f"{self.builds[0]}/bcai-gov", "--data-dir", f"node{host}",
             *words.split()], cwd=self.folder, stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
            text=True)

    def start(self, members: list[Member]) -> None:
        """Found the network with these members, and wait until all validators sign."""
        isolation.enter_private_loopback()
        pathlib.Path("/proc/sys/net/ipv4/ip_forward").write_text("1", "ascii")
        hosts, entries = range(len(self.builds)), ""
        for host in hosts:
            self.add_host(host)
            self.gov(host, "key new node")
            entries += self.gov(host, f"genesis entry --chain-id shaped --name node{host} "
                                      f"--weight 100 --address 10.77.{host}.2:{PORT}")
        (self.folder / "entries").write_text(entries, "ascii")
        (self.folder / "members.csv").write_text("name,key,stake,reputation\n" + "".join(
            f"m{i},{member.public.hex()},100000,50\n" for i, member in enumerate(members)), "ascii")
        self.gov(0, "genesis make entries --accounts members.csv --file genesis.json "
                    "--param standard.delay_ms=0 --param vote.early_end=0")
        short_hash = self.gov(0, "genesis show genesis.json").split("\nshort hash")[1].split()[0]
        for host in hosts:
            output = self.gov(host, "init --genesis genesis.json --entries entries --yes "
                                    f"--genesis-hash {short_hash}")
            self.genesis_hash = bytes.fromhex(output.split("genesis hash")[1].split()[0])
            with (self.folder / f"node{host}.log").open("wb") as log:
                self.nodes.append(subprocess.Popen(
                    [*self.inside(host), f"{self.builds[host]}/bcai-govd", "--data-dir",
                     f"node{host}"], cwd=self.folder, stdin=subprocess.DEVNULL, stderr=log))
        wait_until("all validators sign", lambda: all(
            self.status(host).get("ready") and self.status(host).get("signing") for host in hosts))

    def stop(self) -> None:
        """End the validators and their namespaces."""
        for process in (*self.nodes, *self.hosts):
            process.kill()
            process.communicate()

    def limit(self, kbit_per_s: int) -> None:
        """Limit each link in both directions, with the queue of a home router."""
        shape = f"root tbf rate {kbit_per_s}kbit burst 16k latency 200ms".split()
        for host in range(len(self.hosts)):
            subprocess.run(["tc", "qdisc", "replace", "dev", f"r{host}", *shape], check=True)
            subprocess.run([*self.inside(host), "tc", "qdisc", "replace", "dev", "eth0", *shape],
                           check=True)

    def connect(self, host: int) -> socket.socket:
        """Return a connection to the admin socket."""
        link = socket.socket(socket.AF_UNIX)
        try:
            link.connect(str(self.folder / f"node{host}" / "admin.sock"))
        except OSError:
            link.close()
            raise
        return link

    def call(self, host: int, method: str, **params: object) -> Json:
        """Return the response, which is empty if the node is not running."""
        try:
            with self.connect(host) as link, link.makefile("rb") as lines:
                link.sendall(request(method, 1, **params))
                response: Json = json.loads(lines.readline())
        except (OSError, ValueError):
            return {}
        return response

    def status(self, host: int) -> Json:
        """Return the result of node.status, or nothing."""
        status: Json = self.call(host, "node.status").get("result", {})
        return status

    def signed(self, member: Member, nonce: int, payload: bytes) -> str:
        """Return a transaction in hex."""
        body = wallet.tx_body(member.public, nonce, payload)
        return str(wallet.signed_tx(member, self.genesis_hash, body).hex())
