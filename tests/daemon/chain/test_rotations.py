"""Changes of the validator set, and the rotations of the gateway's signers that follow
them. Skipped without anvil."""

import copy
import itertools
import json
import os
import signal

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import network, open_chains, wait_status
from lib.clock import Clock
from lib.decisions import FRIEND, decide, passed, propose, vote_for
from lib.network import wait_until
from lib.output import for_people
from lib.providers import use
from lib.relaying import known, nobody_signed_another
from lib.validators import epoch_of, expect_role

pytestmark = pytest.mark.idle

# The storage slot of a proxy's implementation address (ERC-1967).
CODE = "0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc"


def set_weight(net, node, weight):
    """Decide a validator's weight. This does not use the chains."""
    number, = passed(net, ("constitutional", "Weight", [f"validators add {node.node_id} {weight}"]))
    net.wait_state(number, "executed")


def wait_epoch(net, epoch):
    wait_until(f"all are in epoch {epoch}", 30, lambda: all(
        epoch_of(node) == epoch for node in net.alive))


def test_rotations_after_a_chain_outage(context):
    """The validator set changes three times while the chain is unreachable. The gateway
    then applies each rotation in order, and payments approved before and after the
    changes are executed."""
    net = network(context, validators=2)
    main, = net.chains
    main.rpc("evm_setIntervalMining", 0)
    before, = propose(net, [("treasury", "Before", [
        f"transfer {main.id} coin {FRIEND} 5"])])
    main.signal(signal.SIGSTOP)
    vote_for(net, [before])
    net.wait_state(before, "queued", seconds=30)
    for epoch in (1, 2, 3):
        set_weight(net, net.nodes[0], 100 + 10 * epoch)
        wait_epoch(net, epoch)
    main.signal(signal.SIGCONT)
    wait_until("the doctor says that the gateway is behind", 30, lambda: any(
        "earlier validator set" in row["text"]
        for row in net.nodes[1].cli("chain", "doctor").data), 0.5)
    main.rpc("evm_setIntervalMining", 1)
    decide(net, [("treasury", "Coins", [f"transfer {main.id} coin {FRIEND} "
                                        "9"])])
    expect("coins", main.balance(FRIEND), 14)
    expect("epoch of the gateway",
           main.call(main.gateway, "epoch()(uint64)"), 4)
    nobody_signed_another(net)


@pytest.mark.critical
def test_rotations_to_another_address(context):
    """A validator replaces its chain key. From the next consensus epoch, the new key
    counts on every chain, even when a quorum needs it."""
    net = network(context, chains=2)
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
    wait_until("the new address counts", 60,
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


@pytest.mark.critical
def test_rotations_to_a_new_validator(context):
    """A new validator links its EVM address before it joins the set. It then signs for
    the chain, and completes the quorum when another validator is down."""
    net = network(context, observers=1)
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
    set_weight(net, new, 100)
    wait_epoch(net, 1)
    expect_role(new, "validator")
    wait_until("its address counts", 60, lambda: made["chain"] in known(first))
    first.kill()
    decide(net, [("treasury", "Coins", [f"transfer {main.id} coin {FRIEND} "
                                        "9"])])
    expect("coins", main.balance(FRIEND), 9)
    expect("epoch of the gateway",
           main.call(main.gateway, "epoch()(uint64)"), 2)
    nobody_signed_another(net)


def test_rotations_wait_for_a_missing_chain_key(context):
    """An elected node without EVM keys names them in `doctor`, `validator status` and its log,
    and following that advice gives it its seat."""
    net = network(context, validators=1, observers=1)
    first, new = net.nodes
    remedy = "chain prepare"

    def refusals():
        return [row for row in net.cli("--data-dir", new.folder, "doctor").data
                if row["name"] == "submissions"]

    set_weight(net, new, 100)
    wait_until("doctor reports the refusal", 90, refusals, 0.5)
    row, = refusals()
    assert not row["ok"] and row["text"].endswith("doc/operations/validators.md")
    for text in row["text"], new.cli("validator", "status", expect=0).err:
        expect_in("must link an address", text)
        expect_in(remedy, text)
    wait_until("the log has the remedy", 30, lambda: remedy in new.log())
    expect_in("link its chain key", for_people(first, "validator", "status"))
    net.cli("--data-dir", new.folder, *remedy.split(), expect=0)
    new.stop()
    new.start()
    wait_epoch(net, 1)
    expect_role(new, "validator")
    expect("refusals", refusals(), [])


def released_gateway(context, chain):
    """Deploy the gateway code of the first release, and return its address as a storage
    word for a proxy."""
    path = os.path.join(context.source, "contracts/released/f22af8d.json")
    with open(path) as file:
        code = json.load(file)["GovernanceGateway"]["creation"]
    return "0x" + chain.send("--create", code)[
        "contractAddress"][2:].rjust(64, "0")


def unbind(chain, genesis):
    """Clear the gateway's binding, which the first release did not store."""
    slot, = [hex(slot) for slot in range(32) if chain.rpc(
        "eth_getStorageAt", chain.gateway, hex(slot), "latest") == "0x" + genesis]
    chain.rpc("anvil_setStorageAt", chain.gateway, slot, "0x" + "00" * 32)


def turn_and_pay(net, epoch):
    """Change the validator set, then execute a payment that the new set signs."""
    main, = net.chains
    expect("what the doctor says of the gateway", [
        row["text"] for row in net.nodes[1].cli("chain", "doctor").data
        if row["name"] == "gateway"], ["the code matches a known release"])
    set_weight(net, net.nodes[0], 100 + 10 * epoch)
    wait_epoch(net, epoch)
    decide(net, [("treasury", "Coins", [f"transfer {main.id} coin {FRIEND} "
                                        "9"])])
    expect("coins and epoch", (main.balance(FRIEND), gateway_epoch(main)),
           (9 * epoch, epoch + 1))


@pytest.mark.critical
def test_rotations_of_a_released_gateway(context):
    """A gateway of the first release follows changes of the validator set, before and
    after a proposal upgrades it to the current code."""
    # Gateways for later protocol versions are salted, which the old code cannot verify.
    net = network(context, "protocol=8")
    main, = net.chains
    main.rpc("anvil_setStorageAt", main.gateway, CODE,
             released_gateway(context, main))
    unbind(main, net.nodes[0].status()["genesis_hash"])
    # A running node does not expect the gateway's version to decrease.
    for node in net.nodes:
        use(node)
    open_chains(net)
    turn_and_pay(net, 1)
    node = net.nodes[0]
    # The faucet has already deployed the current code, which the command would reuse.
    payer = node.cli("key", "new", "upgrader", "--evm", expect=0).data["address"]
    main.rpc("anvil_setBalance", payer, hex(10 ** 18))
    words = ["chain", "upgrade", "--payer", "upgrader"]
    plan = node.cli(*words, "--dry-run", expect=0).data
    expect("what a dry run makes", (plan["code"], plan["actions"]),
           (None, []))
    made = node.cli(*words, expect=0).data
    expect("what a second one makes", node.cli(*words, expect=0).data,
           {**made, "gas": "0", "fee_wei": "0"})
    decide(net, [("constitutional", "New code", made["actions"])])
    expect("version", main.call(main.gateway, "version()(uint64)"), 4)
    expect("whether it is that of now",
           node.cli(*words, "--chain", str(main.id), "--endpoint", main.url,
                    expect=0).data["current"], True)
    turn_and_pay(net, 2)
    nobody_signed_another(net)


def without_chain(node):
    """Restart the node without the chain in its configuration."""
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
    """If too few validators sign a rotation, `chain doctor` names the missing
    validators, and after ten minutes it also gives the remedy. The epoch transition
    waits meanwhile."""
    net = network(context)
    idle = net.nodes[2:]
    for node in idle:
        without_chain(node)
    set_weight(net, net.nodes[0], 120)
    wait_status(net.nodes[1], "two have signed", lambda row: [
        rotation["signed"]["weight"] for rotation in row.get("rotations") or []] == ["200"])

    # Only the command's clock moves, because the nodes would stop waiting after ten minutes.
    elsewhere = copy.copy(context)
    elsewhere.folder = net.folder
    clock = Clock(elsewhere)

    def finding(seconds):
        clock.set(net.ahead + seconds)
        row, = (row for row in net.nodes[1].cli(
            "chain", "doctor", environment=clock.environment).data
            if row["name"] == "next members")
        return row["ok"], row["text"]
    ok, text = finding(0)
    expect_in("200 (267 required)", text)
    expect("that it is in order to wait", ok, True)
    expect("who is missing", all(node.node_id[:6] in text for node in idle),
           True)
    ok, text = finding(660)
    expect("that it is after 11 minutes", ok, False)
    expect("what to do then", "start these nodes" in text, True)
    expect("the epoch", epoch_of(net.nodes[0]), 0)


LOST = "lost finalised batches"


def lose(net, first, turn=None):
    """Replace all blocks after `first`, and wait until every node reports the loss. If
    `turn` is given, send this call data to the gateway before the nodes react."""
    main, = net.chains
    main.replace_blocks_after(first)
    expect("coins and epoch without these blocks",
           (main.balance(FRIEND), gateway_epoch(main)), (0, 1))
    if turn:
        main.send(main.gateway, turn)
    for node in net.nodes:
        wait_status(node, "the loss is reported", lambda row: LOST in row["problem"])


def bring_again(node, main, nonce):
    """Resend a lost chain batch with the command that the node suggests."""
    command = f"execution retry {main.id} {nonce}"
    wait_until(f"the command is {command}", 60, lambda: node.rpc(
        "chain.status")[0]["problem"].endswith(": " + command))
    node.cli(*command.split(), expect=0)
    wait_until(f"batch {nonce} is there again", 90, lambda: main.call(
        main.gateway, "nextNonce()(uint64)") > nonce)


def gateway_epoch(chain):
    return chain.call(chain.gateway, "epoch()(uint64)")


def pay_and_turn(net):
    """Pay 5 coins, then change the validator set and wait for the rotation. Returns the
    block number before the payment, and the call data of the rotation."""
    main, = net.chains
    first = main.block()
    decide(net, [("treasury", "Lost", [f"transfer {main.id} coin {FRIEND} "
                                       "5"])])
    set_weight(net, net.nodes[0], 120)
    wait_epoch(net, 1)
    wait_until("all see that the gateway has them", 60, lambda: all(
        node.rpc("chain.status")[0]["gateway_epoch"] == "2"
        for node in net.nodes))
    log, = main.rpc("eth_getLogs", {
        "address": main.gateway, "fromBlock": hex(first),
        "topics": [main.keccak("Rotated(uint64,bytes32)")]})
    return first, main.rpc("eth_getTransactionByHash",
                           log["transactionHash"])["input"]


def goes_on_behind(net):
    """Resend the lost chain batch, and check that a new payment follows it."""
    main, = net.chains
    bring_again(net.nodes[1], main, 0)
    decide(net, [("treasury", "Next", [f"transfer {main.id} coin {FRIEND} "
                                       "9"])])
    expect("coins and epoch", (main.balance(FRIEND), gateway_epoch(main)),
           (14, 2))
    nobody_signed_another(net)


def test_rotations_after_lost_blocks(context):
    """A chain loses a finalised payment and the rotation after it. The rotation is
    relayed again only after the payment, which the previous validators signed, is
    restored."""
    net = network(context, validators=2, stagger_ms=500)
    first, _ = pay_and_turn(net)
    lose(net, first)
    expect("the epoch while nobody was told", gateway_epoch(net.chains[0]), 1)
    goes_on_behind(net)


def test_rotations_replayed_too_early(context):
    """A chain loses a finalised payment and the rotation after it, and a third party
    replays the rotation first. The new validators sign the payment again, and it is
    paid once."""
    net = network(context, validators=2, stagger_ms=500)
    lose(net, *pay_and_turn(net))
    goes_on_behind(net)
