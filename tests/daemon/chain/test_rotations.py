"""Validators that change while a chain counts on them; skipped where there is no
anvil."""

import itertools
import json
import os
import signal

import pytest

from lib.assertions import expect
from lib.clock import Clock
from lib.decisions import FRIEND, decide, open_chains, propose, vote_for
from lib.network import wait_until
from lib.relaying import SHORT, known, nobody_signed_another
from lib.validators import decide as decide_validators, epoch_of, expect_role

pytestmark = pytest.mark.idle

# Where a proxy has the address of its code (ERC-1967).
CODE = "0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc"


def wait_epoch(net, epoch):
    wait_until(f"all are in epoch {epoch}", 30, lambda: all(
        epoch_of(node) == epoch for node in net.alive))


@pytest.mark.slow
def test_rotations_of_a_chain_that_was_away(context):
    """Three times the validators change while nobody reaches the chain; then
    its gateway follows them, turn by turn, and what was decided before and
    after gets there"""
    net = context.network(chains=1, params=SHORT)
    main, = net.chains
    open_chains(net)
    main.rpc("evm_setIntervalMining", 0)
    main.signal(signal.SIGSTOP)
    before, = propose(net, [("treasury", "Before", [
        f"transfer {main.id} coin {FRIEND} 5"])])
    vote_for(net, [before])
    net.wait_state(before, "queued", seconds=30)
    for epoch in (1, 2, 3):
        decide_validators(net, f"add KEY {100 + 10 * epoch}",
                          net.nodes[0].node_id)
        wait_epoch(net, epoch)
    main.signal(signal.SIGCONT)
    wait_until("the doctor says that the gateway is behind", 30, lambda: any(
        "validators of before" in row["text"]
        for row in net.nodes[1].cli("chain", "doctor").data), 0.5)
    main.rpc("evm_setIntervalMining", 1)
    decide(net, [("treasury", "Coins", [f"transfer {main.id} coin {FRIEND} "
                                        "9"])])
    expect("coins", main.balance(FRIEND), 14)
    expect("epoch of the gateway",
           main.call(main.gateway, "epoch()(uint64)"), 4)
    nobody_signed_another(net)


@pytest.mark.slow
def test_rotations_to_another_address(context):
    """A validator takes another key for chains: it counts on all of them from
    the next epoch on, when none of the other two can be missed"""
    net = context.network(chains=2, params=SHORT)
    open_chains(net)
    one, gone = net.nodes[3], net.nodes[0]
    keys = os.path.join(one.folder, "keys")
    old = net.cli("--keys", keys, "key", "show", "chain",
                  expect=0).data["address"]
    one.stop()
    for name in os.listdir(keys):
        if name.split(".")[0] == "chain":
            os.remove(os.path.join(keys, name))
    new = net.cli("--keys", keys, "key", "new", "chain", "--evm",
                  expect=0).data["address"]
    one.start()
    wait_epoch(net, 1)
    wait_until("the new address counts", 10,
               lambda: new in known(net.nodes[1]))
    expect("that the old one does", old in known(net.nodes[1]), False)
    gone.kill()
    decide(net, [(kind, "Coins", [f"transfer {chain.id} coin {FRIEND} 9"])
                 for kind, chain in zip(("treasury", "crosschain"),
                                        net.chains)])
    for chain in net.chains:
        expect("coins", chain.balance(FRIEND), 9)
        expect("epoch of the gateway",
               chain.call(chain.gateway, "epoch()(uint64)"), 2)
    nobody_signed_another(net)


@pytest.mark.slow
def test_rotations_to_one_who_joins(context):
    """A node that is voted in links its address first; then it signs for the
    chain, and counts there when another validator is down"""
    net = context.network(chains=1, observers=1, params=SHORT)
    main, = net.chains
    first, new = net.nodes[0], net.nodes[4]
    keys = os.path.join(new.folder, "keys")
    made = {name: net.cli("--keys", keys, "key", "new", name, "--evm",
                          expect=0).data["address"]
            for name in ("chain", "payer")}
    main.rpc("anvil_setBalance", made["payer"], hex(10 ** 18))
    new.stop()
    new.start()
    open_chains(net)
    decide_validators(net, "add KEY 100", new.node_id)
    wait_epoch(net, 1)
    expect_role(new, "validator")
    wait_until("its address counts", 10, lambda: made["chain"] in known(first))
    first.kill()
    decide(net, [("treasury", "Coins", [f"transfer {main.id} coin {FRIEND} "
                                        "9"])])
    expect("coins", main.balance(FRIEND), 9)
    expect("epoch of the gateway",
           main.call(main.gateway, "epoch()(uint64)"), 2)
    nobody_signed_another(net)


def released_gateway(context, chain):
    """The code that the first release deployed, as a proxy has it."""
    path = os.path.join(context.source, "contracts/released/f22af8d.json")
    with open(path) as file:
        code = json.load(file)["GovernanceGateway"]["creation"]
    return "0x" + chain.send("--create", code)[
        "contractAddress"][2:].rjust(64, "0")


def turn_and_pay(net, epoch):
    """Other validators, and a payment that they sign."""
    main, = net.chains
    expect("what the doctor says of the gateway", [
        row["text"] for row in net.nodes[1].cli("chain", "doctor").data
        if row["name"] == "gateway"], ["its code is ours"])
    decide_validators(net, f"add KEY {100 + 10 * epoch}", net.nodes[0].node_id)
    wait_epoch(net, epoch)
    decide(net, [("treasury", "Coins", [f"transfer {main.id} coin {FRIEND} "
                                        "9"])])
    expect("coins and epoch", (main.balance(FRIEND), gateway_epoch(main)),
           (9 * epoch, epoch + 1))


def test_rotations_of_a_released_gateway(context):
    """A gateway of the first release follows the validators; a proposal gives
    it the code of now, and it goes on"""
    net = context.network(chains=1, params=SHORT)
    main, = net.chains
    main.rpc("anvil_setStorageAt", main.gateway, CODE,
             released_gateway(context, main))
    open_chains(net)
    turn_and_pay(net, 1)
    words = ["chain", "upgrade", "--payer", "faucet"]
    node = net.nodes[0]
    plan = node.cli(*words, "--dry-run", expect=0).data
    expect("what a dry run makes", (plan["code"], plan["actions"]),
           (None, []))
    made = node.cli(*words, expect=0).data
    expect("what a second one makes", node.cli(*words, expect=0).data,
           {**made, "gas": "0", "fee_wei": "0"})
    decide(net, [("constitutional", "New code", made["actions"])])
    expect("version", main.call(main.gateway, "version()(uint64)"), 2)
    expect("whether it is that of now",
           node.cli(*words, "--chain", str(main.id), "--endpoint", main.url,
                    expect=0).data["current"], True)
    turn_and_pay(net, 2)
    nobody_signed_another(net)


def without_chain(node):
    """Its operator has taken the chain out of the configuration."""
    node.stop()
    path = os.path.join(node.folder, "config.yaml")
    with open(path) as file:
        head, _, rest = file.read().partition("main_chain:\n")
    lines = rest.splitlines(keepends=True)
    with open(path, "w") as file:
        file.write(head + "".join(itertools.dropwhile(
            lambda line: line.startswith(" "), lines)))
    node.start()


def test_rotations_not_signed(context):
    """When too few validators sign who comes next, the doctor names those who
    have not, and after ten minutes what to do; the epoch waits so long"""
    net = context.network(chains=1, params=SHORT)
    open_chains(net)
    idle = net.nodes[2:]
    for node in idle:
        without_chain(node)
    decide_validators(net, "add KEY 120", net.nodes[0].node_id)
    clock = Clock(context)

    def said(seconds):
        clock.set(seconds)
        return next(((row["ok"], row["text"]) for row in net.nodes[1].cli(
            "chain", "doctor", environment=clock.environment).data
            if row["name"] == "next members"), None)
    ok, text = wait_until("two have signed", 30, lambda: next(
        (found for found in [said(0)] if "weight 200 of 267" in found[1]),
        None))
    expect("that it is in order to wait", ok, True)
    expect("who is missing", all(node.node_id[:6] in text for node in idle),
           True)
    ok, text = said(660)
    expect("that it is after 11 minutes", ok, False)
    expect("what to do then", "start these nodes" in text, True)
    expect("the epoch", epoch_of(net.nodes[0]), 0)


LOST = "lost batches that were final"


def lose(net, first, turn=None):
    """All blocks behind that one; then somebody may bring this to the gateway
    before anybody else does. All nodes say what they miss."""
    main, = net.chains
    main.rpc("anvil_reorg", main.block() - first, [])
    expect("coins and epoch without these blocks",
           (main.balance(FRIEND), gateway_epoch(main)), (0, 1))
    if turn:
        main.send(main.gateway, turn)
    for node in net.nodes:
        wait_until(f"{node.name} tells", 60, lambda node=node: LOST in
                   node.rpc("chain.status")[0]["problem"])


def bring_again(node, main, nonce):
    """As the node says that it is done."""
    command = f"execution retry {main.id} {nonce}"
    wait_until(f"the command is {command}", 60, lambda: node.rpc(
        "chain.status")[0]["problem"].endswith(": " + command))
    node.cli(*command.split(), expect=0)
    wait_until(f"batch {nonce} is there again", 90, lambda: main.call(
        main.gateway, "nextNonce()(uint64)") > nonce)


def gateway_epoch(chain):
    return chain.call(chain.gateway, "epoch()(uint64)")


def pay_and_turn(net):
    """A payment of 5 coins, then other validators of whom the gateway hears.
    Answers the block before, and what told the gateway."""
    main, = net.chains
    open_chains(net)
    first = main.block()
    decide(net, [("treasury", "Lost", [f"transfer {main.id} coin {FRIEND} "
                                       "5"])])
    decide_validators(net, "add KEY 120", net.nodes[0].node_id)
    wait_epoch(net, 1)
    wait_until("all see that the gateway has them", 60, lambda: all(
        node.rpc("chain.status")[0]["gateway_epoch"] == "2"
        for node in net.nodes))
    log, = main.rpc("eth_getLogs", {
        "address": main.gateway, "fromBlock": hex(first),
        "topics": [main.cast("keccak", "Rotated(uint64,bytes32)")]})
    return first, main.rpc("eth_getTransactionByHash",
                           log["transactionHash"])["input"]


def goes_on_behind(net):
    """What was lost is there again, and what is decided now follows."""
    main, = net.chains
    bring_again(net.nodes[1], main, 0)
    decide(net, [("treasury", "Next", [f"transfer {main.id} coin {FRIEND} "
                                       "9"])])
    expect("coins and epoch", (main.balance(FRIEND), gateway_epoch(main)),
           (14, 2))
    nobody_signed_another(net)


@pytest.mark.slow
def test_rotations_of_a_chain_that_lost(context):
    """A chain loses a payment that was final, and with it the validators who
    came behind: its gateway hears of them again when it has what those before
    had signed, and not earlier"""
    net = context.network(chains=1, params=SHORT)
    first, _ = pay_and_turn(net)
    lose(net, first)
    expect("the epoch while nobody was told", gateway_epoch(net.chains[0]), 1)
    goes_on_behind(net)


@pytest.mark.slow
def test_rotations_brought_too_early(context):
    """The same, but somebody tells the gateway of the validators who came
    behind: then these sign once more what it lost, and it is paid once"""
    net = context.network(chains=1, params=SHORT)
    lose(net, *pay_and_turn(net))
    goes_on_behind(net)
