"""A one-validator network with a gateway policy, and messages for its gateway that the
network did not decide. The messages are built with `cast`, not with the programs under
test."""

import json

from lib.assertions import expect
from lib.decisions import PARAMS, open_chains, propose, vote_for
from lib.evm import COIN
from lib.gateway_calls import digest_of, struct_hash
from lib.network import wait_until
from lib.payments import node_secret
from lib.providers import use
from lib.relaying import status

DAY_S = 86400
TERMS = "(uint32,uint32,uint32,uint32,address[],uint8,address[],uint8)"
CERTIFICATE = "(bytes,uint256,bytes)"
GUARD = "0x0000000000000000000000000000000000006a4d"
OTHER_SECRET = "77" * 32
QUICK = [*PARAMS, f"execution.window_ms={365 * DAY_S * 1000}", "anchor.checkpoints=10000", *(
    f"{kind}.{name}={value}" for kind in ("constitutional", "treasury")
    for name, value in (("delay_ms", 1000), ("voting_ms", 7000)))]


def network(context, *params, validators=1, **options):
    """Returns the network, its first node and its chain, once the vault is verified."""
    net = context.network(chains=1, params=[*QUICK, *params], validators=validators, **options)
    for node in net.nodes:
        use(node, stagger_ms=500)
    open_chains(net)
    wait_status(net.nodes[0], "the vault is funded and verified", lambda row: (
        row["vault"] and row["vault"]["equal"] and "unbacked" not in row))
    return net, net.nodes[0], net.chains[0]


def wait_status(node, what, test, seconds=90):
    """Wait until the chain's row of chain.status passes `test`, and return it."""
    def matching():
        row = status(node)
        return row if test(row) else None
    return wait_until(what, seconds, matching, 0.3)


def chain_health(node):
    """The chain's row of node.health."""
    return next(row for row in node.rpc("node.health")["checks"]
                if row["name"].startswith("chain "))


def passed(net, *proposals):
    """Submit the proposals, vote for them, and return their numbers."""
    numbers = propose(net, list(proposals))
    vote_for(net, numbers)
    return numbers


def later(chain, seconds):
    chain.rpc("evm_increaseTime", seconds)
    chain.rpc("evm_mine")


def send_as(chain, sender, *words):
    """Send a transaction from any address, which anvil permits."""
    chain.rpc("anvil_impersonateAccount", sender)
    chain.rpc("anvil_setBalance", sender, hex(COIN))
    # An estimate can be too low, because the gateway stores the time of the block.
    receipt = json.loads(chain.cast(
        "send", "--json", "--gas-limit", 2_000_000, "--unlocked", "--from", sender, *words))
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
                          "0x1", chain.cast("keccak", new), "0x2")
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
