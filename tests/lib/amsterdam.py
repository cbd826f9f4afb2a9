"""A chain with the Amsterdam rules, which anvil lacks: amsterdam_chain.mjs."""

import contextlib
import subprocess
from collections.abc import Iterator
from typing import Any

from lib import npm
from lib.anvil import ACCOUNTS, CHAIN_ID, KEYS
from lib.assertions import expect
from lib.context import SOURCE
from lib.evm import COIN, Chain
from lib.network import Network


class AmsterdamChain(Chain):
    """Sends from ACCOUNTS[0], and avoids the RPC methods that only anvil has."""

    def keccak(self, value: str) -> str:
        return str(self.cast("keccak", value))

    def fund(self, address: str) -> None:
        self.rpc("anvil_setBalance", address, hex(100 * COIN))

    def send(self, *words: object) -> Any:
        nonce = int(self.rpc("eth_getTransactionCount", ACCOUNTS[0], "latest"), 16)
        raw = self.cast("mktx", "--legacy", "--private-key", KEYS[0], "--nonce", nonce, "--chain",
                        self.id, "--gas-price", "100gwei", "--gas-limit", 60_000_000, *words)
        receipt = self.rpc("eth_getTransactionReceipt", self.rpc("eth_sendRawTransaction", raw))
        expect("the status", receipt["status"], "0x1")
        return receipt


@contextlib.contextmanager
def amsterdam_chain(net: Network) -> Iterator[AmsterdamChain]:
    """Start the chain with the clock of a `lib.chain_network` network."""
    npm.require_node(20, 19)
    command = ["node", SOURCE / "tests/lib/amsterdam_chain.mjs", npm.packages("ethereumjs")]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE) as process:
        try:
            assert process.stdout
            chain = AmsterdamChain(net, {
                "name": "ethereumjs", "chain_id": CHAIN_ID, "pid": process.pid, "contracts": {},
                "endpoint": f"http://127.0.0.1:{int(process.stdout.readline())}"})
            chain.fund(ACCOUNTS[0])
            yield chain
        finally:
            process.kill()
