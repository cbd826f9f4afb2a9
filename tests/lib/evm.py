"""The EVM chain beside a network, looked at with Foundry's `cast` and plain
JSON-RPC: what a test says of a chain never comes from our own code."""

import contextlib
import json
import os
import re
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
# The depth at which a block of a test network's chain is finalised.
FINALITY_BLOCKS = 8
# An estimate can be too low, because the gateway stores the time of the block.
GAS_LIMIT = 3_000_000
# A function whose arguments and result are single words. `call` needs no `cast` process for it.
SIMPLE_FUNCTION = re.compile(
    r"(\w+\((?:(?:address|bytes32|uint\d+),?)*\))\((uint\d+|bytes32)\)")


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
        self.secrets = {}
        for name, address in (row["contracts"] or {}).items():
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

    def keccak(self, value):
        """The hash of a text, or of the bytes that follow "0x"."""
        return self.rpc("web3_sha3", value if value.startswith("0x")
                        else "0x" + value.encode().hex())

    def selector(self, function):
        return self.keccak(function)[:10]

    def call(self, to, signature, *words):
        """The first value of the answer; a number as one."""
        if simple := SIMPLE_FUNCTION.fullmatch(signature):
            data = self.selector(simple[1]) + "".join(
                f"{int(str(word), 0):064x}" for word in words)
            value = self.rpc("eth_call", {"to": to, "data": data}, "latest")[:66]
            return value if simple[2] == "bytes32" else int(value, 16)
        value = self.cast("call", to, signature, *words).split("\n")[0]
        value = value.split(" [")[0]
        return int(value) if value.isdigit() else value

    def balance(self, address):
        return int(self.rpc("eth_getBalance", address, "latest"), 16)

    def tokens(self, address):
        return self.call(self.token, "balanceOf(address)(uint256)", address)

    def code_hash(self, address):
        return self.keccak(self.rpc("eth_getCode", address, "latest"))

    def block(self):
        return int(self.rpc("eth_blockNumber"), 16)

    # --- Acting

    def secret(self, name="faucet"):
        """Of an EVM key of the network's people."""
        if name not in self.secrets:
            self.secrets[name] = "0x" + self.network.cli(
                "--yes", "key", "export", name, expect=0).data["seed"]
        return self.secrets[name]

    def send(self, *words, key="faucet"):
        """A transaction; its receipt."""
        gas = [] if "--create" in words else ["--gas-limit", GAS_LIMIT]
        receipt = json.loads(self.cast("send", "--json", "--private-key",
                                       self.secret(key), *gas, *words))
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

    def finalise(self):
        """Mine enough blocks to finalise the latest one. They do not advance the chain's time."""
        self.rpc("anvil_mine", FINALITY_BLOCKS)

    @contextlib.contextmanager
    def without_empty_blocks(self):
        """Mine only a block for each transaction, so that waiting finalises nothing."""
        self.rpc("evm_setAutomine", True)
        yield
        self.rpc("evm_setIntervalMining", 1)

    def replace_blocks_after(self, block):
        """Replace every later block with an empty block."""
        # The depth is relative to the head. anvil still finishes a block that it has begun, so
        # one block too few is replaced if the head has moved in between.
        self.rpc("evm_setIntervalMining", 0)
        head = None
        while head != (now := self.block()):
            head = now
            self.rpc("anvil_reorg", head - block, [])
        self.rpc("evm_setIntervalMining", 1)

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
