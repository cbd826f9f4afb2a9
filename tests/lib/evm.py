"""The EVM chain beside a network, looked at with Foundry's `cast` and plain
JSON-RPC: what a test says of a chain never comes from our own code."""

import json
import os
import shutil
import signal
import subprocess

from lib.ethrpc import ask
from lib.basics import Failure, Skip
from lib.processes import Process

COIN = 10 ** 18
# Where a proxy keeps the address of its code (ERC-1967).
IMPLEMENTATION = ("0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d"
                  "382bbc")


def find_program(name):
    """In $BCAI_GOV_EVM_BIN, then in PATH."""
    folder = os.environ.get("BCAI_GOV_EVM_BIN")
    path = (shutil.which(name, path=folder) if folder else None) or \
        shutil.which(name)
    if not path:
        raise Skip(f"there is no {name} in $BCAI_GOV_EVM_BIN or PATH: "
                   "contracts/packages installs it")
    return path


class Chain:
    def __init__(self, network, row):
        self.network = network
        self.name = row["name"]
        self.id = int(row["chain_id"])
        self.url = row["endpoint"]
        self.process = Process(self.name, row["pid"])
        for name, address in row["contracts"].items():
            setattr(self, name, address)

    # --- Looking

    def rpc(self, method, *params):
        return ask(self.url, method, params, Failure)

    def cast(self, *words):
        done = subprocess.run(
            [find_program("cast"), *map(str, words)], text=True, timeout=30,
            capture_output=True, stdin=subprocess.DEVNULL,
            env={**os.environ, "ETH_RPC_URL": self.url, "NO_COLOR": "1"})
        if done.returncode:
            raise Failure(f"cast {' '.join(map(str, words))[:200]}: "
                          f"{done.stderr.strip()}")
        return done.stdout.strip()

    def call(self, to, signature, *words):
        """The first value of the answer; a number as one."""
        value = self.cast("call", to, signature, *words).split("\n")[0]
        value = value.split(" [")[0]
        return int(value) if value.isdigit() else value

    def balance(self, address):
        return int(self.cast("balance", address))

    def tokens(self, address):
        return self.call(self.token, "balanceOf(address)(uint256)", address)

    def code_hash(self, address):
        return self.cast("keccak", self.cast("code", address))

    def block(self):
        return int(self.rpc("eth_blockNumber"), 16)

    # --- Acting

    def secret(self, name="faucet"):
        """Of an EVM key of the network's people."""
        return "0x" + self.network.cli("--yes", "key", "export", name,
                                       expect=0).data["seed"]

    def send(self, *words, key="faucet"):
        """A transaction; its receipt."""
        receipt = json.loads(self.cast("send", "--json", "--private-key",
                                       self.secret(key), *words))
        if int(receipt["status"], 16) != 1:
            raise Failure(f"reverted: {words}")
        return receipt

    def sign(self, secret, digest):
        """As EIP-2098 writes it: the parity in the top bit of s."""
        long = bytearray.fromhex(self.cast(
            "wallet", "sign", "--no-hash", "--private-key", "0x" + secret,
            "0x" + digest.hex())[2:])
        long[32] |= (long[64] - 27) << 7
        return bytes(long[:64])

    def kill(self):
        self.network.cli("testnet", "kill", self.name, "--dir",
                         self.network.folder, expect=0)
        self.process.wait(10, -signal.SIGKILL)

    def start(self):
        row = self.network.cli("testnet", "start", self.name, "--dir",
                               self.network.folder, expect=0).data
        self.process = Process(self.name, row["pid"])

    def signal(self, number):
        self.process.signal(number)
