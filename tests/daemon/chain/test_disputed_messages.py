"""Cancellations and rotations whose origin or effect the ledger alone does not show. Skipped
without anvil."""

import json
import pathlib

import pytest

from lib.assertions import expect
from lib.chain_network import DAY_S, network, verified_network, wait_final, wait_status
from lib.decisions import FRIEND, OTHER, call, decide, passed
from lib.endpoint import EndPoint
from lib.evm import IMPLEMENTATION
from lib.gateway_calls import later, struct_hash
from lib.metrics import metrics
from lib.network import wait_until
from lib.payments import EXECUTE, node_secret, without_events
from lib.providers import configure, use
from lib.relaying import pay, wait_delayed
from lib.safeguards import (CERTIFICATE, GUARD, TERMS, as_guard, certificate, send_as,
                            set_delay, signers)

pytestmark = pytest.mark.idle

FORWARDER = "0x000000000000000000000000000000000000f04d"
BATCH = ("Batch(uint64 epoch,uint64 nonce,uint64 deadline,bool emergency,Action[] actions)"
         "Action(address target,uint256 value,bytes data,uint64 gas,bytes32 codeHash)")
SHORT_WINDOW = "execution.window_ms=600000"


def released_network(context, release, *params):
    """As `verified_network`, but at protocol version 8 and with a released gateway."""
    net = network(context, "protocol=8", *params, validators=1)
    (node,), (main,) = net.nodes, net.chains
    node.stop()
    code = json.loads(pathlib.Path(context.source, f"contracts/released/{release}.json")
                      .read_text())["GovernanceGateway"]["creation"]
    main.rpc("anvil_setStorageAt", main.gateway, IMPLEMENTATION,
             "0x" + main.send("--create", code)["contractAddress"][2:].rjust(64, "0"))
    node.start()
    wait_status(node, "the vault is verified", lambda row: row["vault"])
    return net, node, main


def delayed(net, *proposals):
    """Pass the proposals, wait until the gateway delays them, and return their nonces."""
    return [int(wait_delayed(net, number)["nonce"]) for number in passed(net, *proposals)]


def cancellation(net, nonce, epoch=1):
    """The call that cancels a nonce, signed with the node's current chain key."""
    message = struct_hash(net.chains[0], "Cancel(uint64 epoch,uint64 nonce)", hex(epoch),
                          hex(nonce))
    return (f"cancel(uint64,{CERTIFICATE})", nonce,
            certificate(net, node_secret(net.nodes[0], "chain"), message))


def wait_settled(node, nonce, state):
    wait_final(node.network, f"batch {nonce} is {state}", lambda: any(
        (int(row["nonce"]), row["state"]) == (nonce, state)
        for row in node.rpc("execution.list")["executions"]))


def wait_forged(node, nonce):
    return wait_status(node, f"the forged cancellation of batch {nonce} is reported", lambda row: (
        f"accepted the cancellation of batch {nonce}" in row.get("deposits_refused", "")))


@pytest.mark.critical
def test_alarm_names_the_keys_that_were_used(context):
    """A forged cancellation raises the alarm after the deadline too, before and after a
    rotation. After a restart, the old keys' forgeries are not blamed on the new keys."""
    net, node, main = verified_network(context, SHORT_WINDOW)
    set_delay(main)
    first, second = delayed(net, pay(main, FRIEND, 1), pay(main, FRIEND, 2))
    net.move_on(3 * 3600)
    wait_until("the deadlines have passed", 60, lambda: all(
        row["cancelling"] for row in node.rpc("execution.list")["executions"]), 0.3)
    main.send(main.gateway, *cancellation(net, first))
    wait_forged(node, first)
    wait_final(net, "the gateway has the replacement",
               lambda: main.call(main.gateway, "nextNonce()(uint64)") == 3)

    stolen = node_secret(node, "chain")
    node.cli("--data-dir", node.folder, "--keys", f"{node.folder}/keys", "key", "rotate", "chain",
             "--timeout", "120", expect=0)
    wait_status(node, "the rotation is delayed", lambda row: "rotation_from_ms" in row)
    message = struct_hash(main, BATCH, "0x1", "0x3", hex(2 ** 40), "0x0", main.keccak("0x"))
    main.send(main.gateway, EXECUTE, f"(1,3,{2 ** 40},false,[])", certificate(net, stolen, message))
    wait_settled(node, 3, "executed")
    node.stop()
    as_guard(main, "approveRotation(bytes)", signers(main, node_secret(node, "chain")))
    # The node then knows as little as before the rotation's block is finalised.
    point = EndPoint(main.url)
    point.lie = without_events(main, "Rotated(uint64,bytes32)")
    configure(node, point.url)
    node.start()
    wait_final(net, "the logs are read",
               lambda: metrics(node).get(f"chain_deposits_unsafe:{main.id}") == 0)
    expect("alarms since the restart", metrics(node).get("chain_alerts_total:keys-stolen", 0), 0)

    main.send(main.gateway, *cancellation(net, second, epoch=2))
    wait_forged(node, second)


@pytest.mark.slow
def test_version_2_cancellation_through_a_contract(context):
    """A cancellation that another contract sends to gateway version 2 raises the alarm, unless
    a guard has voted against the chain batch."""
    net, node, main = released_network(context, "80ceb8d")
    # This code calls the gateway with the data that it receives.
    main.rpc("anvil_setCode", FORWARDER, f"0x365f5f375f5f365f5f73{main.gateway[2:]}5af100")
    send_as(main, main.gateway, main.gateway, f"setTerms({TERMS})",
            f"(0,{DAY_S},0,0,[{FORWARDER}],1,[],0)")
    stopped, forged, doubtful = delayed(net, *(pay(main, FRIEND, n) for n in (1, 2, 3)))
    send_as(main, GUARD, FORWARDER, "stop(uint64)", stopped)
    wait_settled(node, stopped, "cancelled")
    send_as(main, GUARD, FORWARDER, *cancellation(net, forged))
    wait_forged(node, forged)

    send_as(main, GUARD, FORWARDER, "stopAll()")
    send_as(main, GUARD, FORWARDER, *cancellation(net, doubtful))
    wait_settled(node, doubtful, "cancelled")
    use(node)
    wait_status(node, "the logs are read again", lambda row: row["vault"])
    wait_forged(node, forged)
    expect("alarms about the other two", [n for n in (stopped, doubtful)
                                          if f"cancellation of batch {n}," in node.log()], [])


@pytest.mark.slow
def test_version_1_cancels_a_lost_batch(context):
    """Gateway version 1 does not return the chain's time, but a chain batch that it has lost is
    still cancelled after its deadline."""
    net, node, main = released_network(context, "f22af8d", SHORT_WINDOW)
    first = main.block()
    decide(net, [pay(main, FRIEND, 7)])
    main.replace_blocks_after(first)
    wait_status(node, "the loss is reported", lambda row: "lost finalised" in row["problem"])
    decide(net, [("technical", "Version 9", [f"upgrade 9 {'ab' * 32} {node.height() + 40}"])])

    def is_upgraded():
        # A transaction makes a block without waiting for the heartbeat.
        node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0)
        return node.rpc("network.get")["protocol"] == 9
    wait_until("version 9 is active", 120, is_upgraded)
    net.move_on(3600)
    wait_settled(node, 0, "lost")
    node.cli("execution", "retry", str(main.id), "0", expect=0)
    wait_until("the nonce is filled", 90,
               lambda: main.call(main.gateway, "nextNonce()(uint64)") == 1, 0.5)
    expect("the payment", main.balance(FRIEND), 0)


def test_guards_do_not_block_the_validators_for_ever(context):
    """A cancellation withdraws a request for other guards although the guards have stopped its
    chain batch. Without a recovery set, a rotation is completed after 90 days of a freeze."""
    net, node, main = verified_network(context)
    set_delay(main)

    def is_requested():
        return int(main.cast("call", main.gateway, "guardsFrom(address[],uint8)", f"[{OTHER}]",
                             1)[:66], 16) == 1
    nonce, = delayed(net, ("constitutional", "Guards", [
        call(main, main.gateway, "replaceGuards(address[],uint8)", f"[{OTHER}]", 1, gas=500000)]))
    # No further block is finalised, so the ledger does not settle the chain batch.
    use(node, finality_depth=100000)
    as_guard(main, "stop(uint64)", nonce)
    expect("the request", is_requested(), True)
    wait_until("the node accepts the operator's cancellation", 60, lambda: node.cli(
        "execution", "cancel", str(main.id), str(nonce)).code == 0, 0.5)
    wait_until("the request is withdrawn", 90, lambda: not is_requested(), 0.5)

    use(node, finality_depth=0)
    as_guard(main, "freeze()")
    decide(net, [("constitutional", "Weight", [f"validators add {node.node_id} 110"])])
    wait_status(node, "the rotation is delayed", lambda row: "rotation_from_ms" in row)
    later(main, 90 * DAY_S)
    row = wait_status(node, "the rotation is completed", lambda row: row["gateway_epoch"] == "2")
    expect("still frozen, and a theft", ("frozen_since_ms" in row, "keys_stolen" in row),
           (True, False))
