"""Direct calls of a gateway on anvil, for tests of the commands that need no vote."""

import json

from lib.evm import COIN, GAS_LIMIT

DOMAIN = "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract"


def struct_hash(chain, kind, *words):
    """The EIP-712 hash of a struct whose fields are given as hex numbers."""
    return chain.keccak(chain.keccak(kind) + "".join(
        word[2:].rjust(64, "0") for word in words))


def digest_of(chain, gateway, message):
    """The digest of a struct hash for a gateway, salted if the gateway reports a salt."""
    domain = json.loads(chain.cast(
        "call", "--json", gateway,
        "eip712Domain()(bytes1,string,string,uint256,address,bytes32,uint256[])"))
    salt = [domain[5]] if int(domain[0], 16) & 0x10 else []
    separator = struct_hash(
        chain, DOMAIN + (",bytes32 salt)" if salt else ")"),
        chain.keccak("BCAI Governance"), chain.keccak("1"),
        hex(chain.id), gateway, *salt)
    return chain.keccak(f"0x1901{separator[2:]}{message[2:]}")


def typed_digest(chain, gateway, kind, *words):
    return digest_of(chain, gateway, struct_hash(chain, kind, *words))


def send_as(chain, sender, target, data, gas=GAS_LIMIT):
    """Send a transaction from any address, even that of a contract."""
    chain.rpc("anvil_impersonateAccount", sender)
    chain.rpc("anvil_setBalance", sender, hex(COIN))
    receipt = json.loads(chain.cast("send", "--json", "--unlocked", "--from", sender,
                                    "--gas-limit", gas, target, data))
    assert int(receipt["status"], 16) == 1, f"reverted: {data}"


def run_actions(chain, actions):
    """Make the calls of a printed proposal as the gateway would, with their gas."""
    for action in actions:
        _, _, gateway, data, gas, _ = action.split()
        send_as(chain, gateway, gateway, data, gas.removeprefix("gas="))


def later(chain, seconds):
    chain.rpc("evm_increaseTime", seconds)
    chain.rpc("evm_mine")
