"""A gateway policy that is set without a vote, and messages for a gateway that its network did
not decide. The messages are built with `cast`, not with the programs under test."""

import json

from lib.assertions import expect
from lib.chain_network import DAY_S
from lib.evm import COIN, GAS_LIMIT
from lib.gateway_calls import digest_of, struct_hash
from lib.payments import EXECUTE, node_secret

TERMS = "(uint32,uint32,uint32,uint32,address[],uint8,address[],uint8)"
CERTIFICATE = "(bytes,uint256,bytes)"
GUARD = "0x0000000000000000000000000000000000006a4d"
OTHER_SECRET = "77" * 32


def chain_health(node):
    """The chain's row of node.health."""
    return next(row for row in node.rpc("node.health")["checks"]
                if row["name"].startswith("chain "))


def send_as(chain, sender, *words):
    """Send a transaction from any address, which anvil permits."""
    chain.rpc("anvil_impersonateAccount", sender)
    chain.rpc("anvil_setBalance", sender, hex(COIN))
    receipt = json.loads(chain.cast(
        "send", "--json", "--gas-limit", GAS_LIMIT, "--unlocked", "--from", sender, *words))
    expect(f"the status of {words}", receipt["status"], "0x1")
    chain.rpc("anvil_setBalance", sender, "0x0")


def as_guard(chain, *words):
    send_as(chain, GUARD, chain.gateway, *words)


def set_delay(chain, seconds=DAY_S):
    """Give the gateway a delay and GUARD as its only guard, without a vote."""
    send_as(chain, chain.gateway, chain.gateway, f"setTerms({TERMS})",
            f"(0,{seconds},0,0,[{GUARD}],1,[],0)")


def signers(chain, secret):
    """The signer set whose only signer has this key and the weight 100."""
    return chain.cast("wallet", "address", "0x" + secret) + f"{100:024x}"


def certificate(net, secret, message):
    """The certificate of the struct hash `message` by that signer set."""
    chain, = net.chains
    digest = digest_of(chain, chain.gateway, message)
    return f"({signers(chain, secret)},1,0x{chain.sign(secret, bytes.fromhex(digest[2:])).hex()})"


def forge_rotation(net):
    """Submit a rotation to the key OTHER_SECRET. Returns the new signer set."""
    chain, = net.chains
    new = signers(chain, OTHER_SECRET)
    message = struct_hash(chain, "Rotate(uint64 epoch,bytes32 members,uint64 nextEpoch)",
                          "0x1", chain.keccak(new), "0x2")
    chain.send(
        chain.gateway, f"rotate(bytes,uint64,{CERTIFICATE},(uint256,address,bytes32,{CERTIFICATE}))",
        new, 2, certificate(net, node_secret(net.nodes[0], "chain"), message),
        f"({chain.id},{chain.gateway},{message},{certificate(net, OTHER_SECRET, message)})")
    return new


def forge_cancellation(net, nonce):
    chain, = net.chains
    message = struct_hash(chain, "Cancel(uint64 epoch,uint64 nonce)", "0x1", hex(int(nonce)))
    chain.send(chain.gateway, f"cancel(uint64,{CERTIFICATE})", nonce,
               certificate(net, node_secret(net.nodes[0], "chain"), message))


def forge_batch(net, nonce):
    """Submit a chain batch without actions, which the network did not decide."""
    chain, = net.chains
    message = struct_hash(
        chain, "Batch(uint64 epoch,uint64 nonce,uint64 deadline,bool emergency,Action[] actions)"
        "Action(address target,uint256 value,bytes data,uint64 gas,bytes32 codeHash)",
        "0x1", hex(nonce), hex(2 ** 40), "0x0", chain.keccak("0x"))
    chain.send(chain.gateway, EXECUTE, f"(1,{nonce},{2 ** 40},false,[])",
               certificate(net, node_secret(net.nodes[0], "chain"), message))
