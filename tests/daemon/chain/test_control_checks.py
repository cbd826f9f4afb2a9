"""Checks of who controls a gateway, by commands and by nodes that lack part of the history.
Skipped without anvil."""

import os
import pathlib
import pty
import subprocess

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import (DAY_S, network, verified_network, wait_final, wait_outcome,
                               wait_status)
from lib.decisions import FRIEND, decide, execution, passed
from lib.endpoint import EndPoint
from lib.evm import COIN
from lib.gateway_calls import later, run_actions
from lib.metrics import wait_for
from lib.network import refuses, wait_until
from lib.output import drain_terminal, plain
from lib.payments import without_events
from lib.providers import use
from lib.relaying import known, pay, status, wait_batch, wait_delayed
from lib.remote import Member
from lib.safeguards import GUARD, TERMS, as_guard, forge_batch, forge_rotation, send_as, set_delay

pytestmark = pytest.mark.idle

USAGE = 3
NOTARY = "0x0000000000000000000000000000000000007a4d"
DEPOSIT = ["stake", "deposit", "jack_newcomer", "5", "--from", "faucet", "--dry-run"]


def rotate_key(node):
    return node.cli("--data-dir", node.folder, "--keys", f"{node.folder}/keys", "key", "rotate",
                    "chain", "--timeout", "120", expect=0).data["address"]


def with_unproven_signers(net, *words):
    done = Member(net)("chain", *words, "--endpoint", net.chains[0].url)
    expect_in("are NOT proven", done.err)
    expect("signers_proven", done.data["signers_proven"], False)
    return done.data


def decline_in_terminal(net, *words):
    """Run a `chain` command through --node, and type "n". Returns the exit code and output."""
    terminal, inner = pty.openpty()
    os.write(terminal, b"n\n")
    done = subprocess.run(
        [os.path.join(net.build, "bcai-gov"), "--keys", net.keys, *Member(net).words, "chain",
         *words, "--endpoint", net.chains[0].url], check=False, stdin=inner, stdout=inner,
        stderr=inner, timeout=60, env={**os.environ, "no_proxy": "*"})
    os.close(inner)
    return done.returncode, drain_terminal(terminal)


def doctor(node):
    return {row["name"]: row for row in node.cli("chain", "doctor").data}


def test_deposit_through_an_observer_is_checked_on_the_chain(context):
    """An observer reads no events. The commands find a forged rotation on the chain, and
    name what they could not check."""
    net, node, main = verified_network(context, observers=1)
    observer = net.nodes[1]
    expect("unchecked risks on a validator", node.cli(*DEPOSIT, expect=0).data.get("unchecked"),
           None)
    result = observer.cli(*DEPOSIT, expect=0)
    expect_in("not checked", result.err)
    expect("unchecked rotations", "forged rotations" in result.data["unchecked"], False)
    expect("the doctor's warning", doctor(observer)["events"]["warning"], True)
    gauges = (f"chain_keys_stolen:{main.id}", f"chain_deposits_unsafe:{main.id}")
    wait_for(node, "the validator's gauges", lambda m: [m.get(name) for name in gauges] == [0, 0])
    wait_for(observer, "the gauges are absent", lambda m: not any(name in m for name in gauges))

    set_delay(main)
    new = forge_rotation(net)
    backing = [*DEPOSIT[:2], "none", *DEPOSIT[3:]]
    refuses(observer.cli, [(words, 1, "a rotation is pending") for words in (DEPOSIT, backing)])
    expect_in("a rotation is pending", doctor(observer)["theft"]["text"])
    with EndPoint(main.url) as point:
        point.lie = without_events(main, "RotationHeld(uint64,bytes32,uint64)")
        expect_in("forged rotations", observer.cli(
            *DEPOSIT, "--endpoint", point.url, expect=0).data["unchecked"])
    as_guard(main, "approveRotation(bytes)", new)
    refuses(observer.cli, [(DEPOSIT, 1, "the gateway has signers")])
    as_guard(main, "freeze()")
    expect_in("the freeze must remain", doctor(observer)["members"]["text"])


def test_unfreeze_through_an_observer_needs_confirmation(context):
    """An observer that reports no theft does not prove that there was none."""
    net, _, main = verified_network(context, observers=1)
    set_delay(main)
    as_guard(main, "freeze()")
    refuses(net.nodes[1].cli, [(["chain", "unfreeze", "--from", "faucet"], 3, "can miss a theft")])


def test_deposits_are_not_credited_under_foreign_signers(context):
    """A thief who owns the gateway gains no voting power by depositing the vault's tokens."""
    net, node, main = verified_network(context)
    forge_rotation(net)
    wait_status(node, "the signers are foreign", lambda row: "did not choose" in row["problem"])
    key = net.cli("key", "new", "thief", expect=0).data["public_key"]
    main.send(main.token, "approve(address,uint256)", main.vault, 100 * COIN)
    main.send(main.vault, "deposit(bytes32,uint256)", "0x" + key, 100 * COIN)
    block = main.block()
    wait_status(node, "the deposit is finalised", lambda row: int(row["final"]) > block)
    decide(net, [("constitutional", "Time passes", ["text nothing"])])
    expect("the thief's stake", node.cli("voter", "show", "thief").data.get("stake"), None)


def test_replaced_batch_is_reported_until_the_keys_change(context):
    """A foreign chain batch that took the nonce of a payment raises the alarm again after a
    restart, but not once the gateway has new keys."""
    net, node, main = verified_network(context)
    payer = status(node)["payer"]["address"]
    main.rpc("anvil_setBalance", payer, "0x0")
    number, = passed(net, pay(main, FRIEND, 1))
    wait_batch(net, number, "exists", lambda _: True)
    forge_batch(net, 0)
    wait_outcome(net, number, "execution-failed")
    use(node)
    wait_status(node, "the theft is reported again", lambda row: row.get("keys_stolen"))
    wait_for(node, "the alert is counted", lambda m: m["chain_alerts_total:keys-stolen"] == 1)

    main.rpc("anvil_setBalance", payer, hex(COIN))
    rotate_key(node)
    wait_status(node, "the theft has ended", lambda row: (
        row["gateway_epoch"] == "2" and "keys_stolen" not in row))


def test_rotation_follows_an_anchor_stored_by_the_old_key(context):
    """The anchor that was pending during a key change settles before the rotation is relayed, so
    the new key needs another anchor as its proof."""
    net, node, main = verified_network(context)

    def anchors():
        return {int(row["height"]): row["state"] for row in node.rpc("anchor.list")["anchors"]}

    def stored():
        call = {"to": main.gateway, "data": main.keccak("lastAnchor()")[:10]}
        return int(main.rpc("eth_call", call, "latest"), 16)

    use(node, finality_depth=10000)
    decide(net, [("constitutional", "An outcome to anchor", ["text nothing"])])
    height = wait_until("the gateway has the anchor", 60, stored)
    payer = status(node)["payer"]["address"]
    main.rpc("anvil_setBalance", payer, "0x0")
    rotate_key(node)
    wait_status(node, "the ledger has the new key", lambda row: row["epoch"] == "2")
    expect("the anchors", anchors().keys(), {height})

    use(node, finality_depth=8)
    wait_final(net, "the anchor is settled", lambda: anchors()[height] == "confirmed")
    use(node)  # Forget the proof that was built while the anchor was pending.
    main.rpc("anvil_setBalance", payer, hex(COIN))
    wait_status(node, "the gateway has rotated", lambda row: row["gateway_epoch"] == "2")


def test_restored_node_does_not_link_a_replaced_key(context):
    """A node whose keys come from a backup made before a rotation keeps the newer link."""
    net, node, _ = verified_network(context)
    keys = pathlib.Path(node.folder, "keys")
    old = (keys / "chain.key").read_bytes()
    new = rotate_key(node)
    wait_status(node, "the gateway has rotated", lambda row: row["gateway_epoch"] == "2")
    node.stop()
    for path in keys.glob("chain.retired*"):
        path.unlink()
    (keys / "chain.key").write_bytes(old)
    node.start()
    wait_until("health names the newer key", 60, lambda: any(
        f"replaced by {new}" in row["text"] and not row["ok"]
        for row in node.rpc("node.health")["checks"]), 0.3)
    decide(net, [("constitutional", "Time passes", ["text nothing"])])
    expect("the signers", known(node), {new})
    expect_in(f"replaced by {new}", str(node.rpc("node.health")["checks"]))
    expect("the doctor's verdict on the keys", doctor(node)["chain keys"]["ok"], False)


def test_batches_stopped_in_bulk_are_settled_before_their_delay_ends(context):
    """`stopAll` and the end of a freeze end the delayed proposals without the delay."""
    net, node, main = verified_network(context)
    set_delay(main)
    for calls in (["stopAll()"], ["freeze()", "unfreeze()"]):
        number, = passed(net, pay(main, FRIEND, 1))
        wait_delayed(net, number)
        net.move_on(60)  # A chain batch from the second of the freeze would be postponed.
        for call in calls:
            as_guard(main, call)
            if call == "freeze()":
                wait_status(node, "the freeze is seen", lambda row: "frozen_since_ms" in row)
                shown = plain(net, "execution", "show", str(number))
                expect(shown, [text in shown for text in ("FROZEN", "succeed", "gateway until")],
                       [True, False, False])
                expect_in("the gateway is frozen", plain(net, "execution", "list"))
        wait_outcome(net, number, "expired")
        expect("the outcome", execution(net, number)["state"], "cancelled")
    expect("the payments", main.balance(FRIEND), 0)


def test_release_of_former_signers_does_not_block_payments(context):
    """A release that was certified but not relayed before a rotation is cancelled if the vault
    has come to differ from the ledger."""
    net, node, main = verified_network(context)
    payer = status(node)["payer"]["address"]
    main.rpc("anvil_setBalance", payer, "0x0")
    node.cli("stake", "withdraw", FRIEND, "20", "--as", "grace_investor", expect=0)
    wait_final(net, "the release is certified", lambda: [
        row["state"] for row in node.rpc("execution.list")["executions"]] == ["certified"])
    send_as(main, main.vault, main.token, "transfer(address,uint256)", GUARD, COIN)
    wait_status(node, "the difference is reported", lambda row: not row["vault"]["equal"])
    rotate_key(node)
    wait_status(node, "the signers have changed", lambda row: row["epoch"] == "2")
    main.rpc("anvil_setBalance", payer, hex(COIN))
    decide(net, [pay(main, FRIEND, 7)])
    expect("the release", node.rpc("execution.show", chain=main.id, nonce=0)["state"], "cancelled")


def test_guards_approve_when_the_gateway_is_two_rotations_behind(context):
    """The node confirms the signers of each pending rotation in turn."""
    net, node, main = verified_network(context)
    second = net.cli("key", "new", "second", "--evm", expect=0).data["address"]
    main.rpc("anvil_setBalance", second, hex(COIN))
    send_as(main, main.gateway, main.gateway, f"setTerms({TERMS})",
            f"(0,{DAY_S},0,0,[{GUARD},{second}],1,[],0)")
    for epoch in ("2", "3"):
        decide(net, [("constitutional", "Weight", [f"validators add {node.node_id} 10{epoch}"])])
        wait_status(node, f"epoch {epoch} has begun", lambda row, e=epoch: row["epoch"] == e)
    for epoch in ("2", "3"):
        wait_status(node, "the rotation is delayed", lambda row, e=epoch: (
            "rotation_from_ms" in row and int(row["gateway_epoch"]) + 1 == int(e)))
        signers = doctor(node)["members"]
        expect("the doctor's warning", signers["warning"], True)
        expect_in("(NOT proven)", plain(
            net, "chain", "approve", "--from", GUARD, "--dry-run", "--endpoint", main.url,
            "--node", net.up["nodes"][0]["http"], "--genesis-hash", node.status()["genesis_hash"]))
        assert with_unproven_signers(net, "approve", "--from", GUARD, "--dry-run")["certified"]
        code, shown = decline_in_terminal(net, "approve", "--from", "second")
        expect(shown, (code, f"weight 10{epoch}" in shown, main.cast("nonce", second)),
               (USAGE, True, "0"))
        vote = node.cli("chain", "approve", "--from", GUARD, expect=0).data
        expect("a further rotation is announced",
               ("the first of 2 rotations" in signers["text"], "warnings" in vote),
               (epoch == "2", epoch == "2"))
        expect("the vote", (vote["certified"], vote["members"][0]["weight"]), (True, f"10{epoch}"))
        as_guard(main, vote["data"])
    expect("the gateway's epoch", main.call(main.gateway, "epoch()(uint64)"), 3)
    expect_in("chain doctor", node.cli("chain", "approve", "--from", GUARD).data["error"]["hint"])


def test_takeovers_are_checked(context):
    """A recovery cannot return to an epoch with that epoch's keys. A handover reports stake
    that moved after the successor's genesis, and a pending handover to somebody else."""
    net = network(context, validators=1)
    node, main = net.nodes[0], net.chains[0]
    successor = context.network(validators=1, chain_id="successor-1").nodes[0]
    successor.stop()
    send_as(main, main.gateway, main.gateway, f"setTerms({TERMS})",
            f"(0,{DAY_S},{30 * DAY_S},{7 * DAY_S},[{GUARD}],1,[{NOTARY}],1)")
    members = pathlib.Path(context.folder, "members.csv")
    members.write_text(f"{status(node)['signer']},40\n{FRIEND},60\n")

    def hand_over(genesis=f"{successor.folder}/genesis.json"):
        return node.cli("chain", "handover", genesis, "--members", str(members), expect=0).data
    expect("warnings", len(hand_over()["warnings"]), 1)
    later(main, 3600)
    node.cli(*DEPOSIT[:-1], expect=0)
    _, sums, moved = hand_over()["warnings"]
    expect_in("but the vault has", sums)
    expect_in("after the time of the successor's genesis", moved)
    other = hand_over("ab" * 32)
    expect_in("was not compared", other["warnings"][1])
    run_actions(main, other["actions"])
    expect("states", (hand_over("ab" * 32)["state"], hand_over()["state"]),
           ("notice", "not_decided"))

    as_guard(main, "freeze()")
    recover = ["chain", "recover", "--from", NOTARY]
    named = [*recover, "--members", str(members), "--epoch", "1"]
    refuses(node.cli, [(words, USAGE, "more than a third") for words in (recover, named)])
    members.write_text(f"{status(node)['signer']},30\n{FRIEND},60\n")
    expect_in("has already reached epoch 1", node.cli(*named, expect=0).err)

    vote = node.cli(*recover, "--epoch", "2", expect=0).data
    send_as(main, NOTARY, main.gateway, vote["data"])
    assert with_unproven_signers(net, "policy")["nomination"]["are_validators"]
    expect_in("(NOT proven)", plain(
        net, "chain", "policy", "--endpoint", main.url, "--node", net.up["nodes"][0]["http"],
        "--genesis-hash", node.status()["genesis_hash"]))
    assert "NOT proven" not in plain(net, "chain", "policy")
