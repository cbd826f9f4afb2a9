"""A Safe 1.4.1 on a test's chain, from the bytecode that Safe publishes."""

import json
import pathlib

from lib.basics import Skip
from lib.evm import find_program

ZERO = "0x" + "00" * 20


def create_safe(chain, owner, signs=False):
    """Deploy a Safe with one owner, and return its address. With `signs`, it has the fallback
    handler that implements ERC-1271."""
    packages = pathlib.Path(find_program("anvil")).parent.parent
    artefacts = packages / "node_modules/@safe-global/safe-contracts/build/artifacts/contracts"
    if not artefacts.exists():
        raise Skip("the Safe contracts are not beside anvil: contracts/packages installs them")

    def create(name, arguments=""):
        code = json.loads((artefacts / name).read_text())["bytecode"]
        return chain.send("--create", code + arguments)["contractAddress"]
    singleton = create("SafeL2.sol/SafeL2.json")
    safe = create("proxies/SafeProxy.sol/SafeProxy.json", singleton[2:].zfill(64))
    handler = create("handler/CompatibilityFallbackHandler.sol/"
                     "CompatibilityFallbackHandler.json") if signs else ZERO
    chain.send(safe, "setup(address[],uint256,address,bytes,address,address,uint256,address)",
               f"[{owner}]", 1, ZERO, "0x", handler, ZERO, 0, ZERO)
    return safe


def execute_as_safe(chain, safe, owner, target, data):
    """Execute a Safe transaction. `owner` must be the address of the key `faucet`."""
    # A signature with v = 1 stands for the approval of the transaction's sender.
    signature = f"0x{owner[2:].zfill(64)}{'00' * 32}01"
    chain.send(safe, "execTransaction(address,uint256,bytes,uint8,uint256,uint256,uint256,address,"
               "address,bytes)", target, 0, data, 0, 0, 0, 0, ZERO, ZERO, signature)


def sign_as_safe(chain, safe, secret, text):
    """The ERC-1271 signature of a text, by the Safe whose owner has the key `secret`."""
    digest = chain.cast("hash-message", text)
    wrapped = chain.cast("call", safe, "getMessageHash(bytes)(bytes32)", digest)
    return chain.cast("wallet", "sign", "--no-hash", "--private-key", secret, wrapped)
