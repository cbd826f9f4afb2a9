"""A consortium of five founders with an anchor-only gateway replaces validators. Skipped without anvil."""

import pytest

from lib import evm
from lib.anvil import Anvil
from lib.assertions import expect_in
from lib.chain_network import wait_anchored, wait_status
from lib.community import CHAIN_ID
from lib.consortium import NAMES, Consortium
from lib.evm import COIN
from lib.output import for_people, label
from lib.providers import configure
from lib.validators import epoch_of

USAGE = 3
ANCHOR_S = 600  # anchor.ms


def prepare(net, node):
    keys = net.at(node.index, "chain", "prepare", expect=0).data
    net.chains[0].rpc("anvil_setBalance", keys["payer"], hex(COIN))
    return keys


def restart(node):
    node.stop()
    configure(node, stagger_ms=300)  # The default polls a real chain's endpoint sparingly.
    node.start()


def adopt(net, node):
    chain = net.chains[0]
    net.at(node.index, "chain", "adopt", "--anchor-only", "--gateway", chain.gateway,
           "--endpoint", chain.url, expect=0)
    restart(node)


def anchoring(context):
    net = Consortium(context)
    anvil = Anvil(net.folder, block_s=0.5, chain=CHAIN_ID)
    chain = evm.Chain(net, {"name": "anvil", "chain_id": CHAIN_ID, "endpoint": anvil.url,
                            "pid": anvil.process.pid, "contracts": {}})
    net.chains = net.clock.chains = [chain]
    for node in net.nodes:
        prepare(net, node)
    chain.gateway = net.at(0, "chain", "deploy", "--anchor-only", "--endpoint", chain.url, "--yes",
                           expect=0).data["contracts"]["gateway"]
    restart(net.nodes[0])
    for node in net.nodes[1:]:
        adopt(net, node)
    wait_status(net.nodes[0], "the chain is open", lambda row: row["open"])
    return net


def wait_gateway_epoch(net):
    """Wait until the gateway has the current validators as its signers."""
    chain = net.chains[0]
    epoch = epoch_of(net.alive[0]) + 1
    wait_status(net.alive[0], "the gateway has rotated",
                lambda _: chain.call(chain.gateway, "epoch()(uint64)") == epoch)


@pytest.mark.slow
def test_four_founders_replace_a_dead_validator_in_a_day(context):
    """The new node needs no account, and no command but `chain prepare` and `chain adopt`."""
    net = anchoring(context)
    first, second, *_, dead = net.nodes
    dead.kill()
    new = net.join("newcomer")
    keys = prepare(net, new)
    assert not keys["linked"] and keys["lacks_account"]
    expect_in("does not have the key of the running node", net.cli(
        "--data-dir", net.folder, "--socket", new.socket, "chain", "prepare", expect=USAGE).out)
    adopt(net, new)
    number = first.cli("proposal", "submit", "--as", NAMES[0], "--title", "Replace a validator",
                       "--action", f"validators add {new.node_id} 100",
                       "--action", f"validators remove {dead.node_id}", expect=0).data["proposal"]
    expect_in(f"{label(dead)} leaves the set", for_people(first, "proposal", "show", str(number)))
    net.pass_proposal(number, NAMES[:4])
    net.wait_validators(net.alive)
    wait_gateway_epoch(net)
    assert keys["signer"] in [row["address"] for row in first.rpc("chain.members")["members"]]

    # Without a second founder, every block and every anchor needs the new validator's signature.
    second.stop()
    number = net.propose(NAMES[0])
    net.vote_for(number, NAMES[:3])
    net.later(ANCHOR_S)
    wait_anchored(new, number)


@pytest.mark.slow
def test_an_owner_replaces_a_validator_after_chain_prepare(context):
    """`validator replace-key` creates the candidate's account, and links its chain key."""
    net = anchoring(context)
    dead = net.nodes[-1]
    dead.kill()
    new = net.join("newcomer")
    signer = prepare(net, new)["signer"]
    adopt(net, new)
    net.cli("--data-dir", new.folder, "validator", "replace-key", dead.node_id,
            "--owner", f"owner{dead.index}", "--as", NAMES[0], expect=0)
    net.wait_validators(net.alive)
    wait_gateway_epoch(net)
    assert signer in [row["address"] for row in new.rpc("chain.members")["members"]]

    sponsored = net.join("sponsored")
    new.cli("validator", "sponsor", sponsored.node_id, "--as", NAMES[0], expect=0)
    assert prepare(net, sponsored)["linked"]
