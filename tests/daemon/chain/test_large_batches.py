"""Proposals whose calls are too large for one EVM transaction."""


import pytest

from lib import invariants
from lib.assertions import expect, expect_in
from lib.chain_network import network, open_chains, wait_outcome
from lib.daemon_log import expect_logged
from lib.decisions import FRIEND, execution, propose, vote_for
from lib.network import CommandLine
from lib.relaying import pay, wait_batch
from lib.remote import Member
from lib.upgrade import replace_program, variant_programs

pytestmark = pytest.mark.idle

CAUSE = "too large to send"
REASON = "it was not executed on its chain"


def restart(net, programs):
    for node in net.nodes:
        node.stop()
        replace_program(net, node, programs)
    open_chains(net)


def submit_calls(net, programs, count, code):
    """Submit `count` calls of 8 KiB. The long description lifts the size limit of
    the transaction."""
    chain, = net.chains
    action = (f"call {chain.id} {chain.token} 0x18160ddd{'11' * 8188} gas=50000 "
              f"code={chain.code_hash(chain.token)[2:]}")
    return CommandLine(programs, net.keys).cli(
        "--data-dir", net.nodes[0].folder, "proposal", "submit", "--as", "henry_dao",
        "--type", "technical", "--title", "Large calls", "--description", "Text. " * 3000,
        *["--action", action] * count, expect=code).data


def test_large_calls_are_refused_at_submission(context):
    """The command line and the node each refuse more than 64 KiB of call data.
    Exactly 64 KiB is executed."""
    net = network(context, validators=1)
    for programs in (context.build, variant_programs(context, net, "unbounded")):
        error = submit_calls(net, programs, 9, None)["error"]
        expect("the error", error["name"], "too_large")
        expect_in("73728 bytes of data", error["message"])
    number = submit_calls(net, context.build, 8, 0)["proposal"]
    vote_for(net, [number])
    wait_outcome(net, number)


def test_certified_oversized_batch_is_cancelled_after_an_update(context):
    """Updated validators cancel a certified chain batch that cannot be sent, log
    the cause, and execute the payment that waited for it. The proposal's reason
    does not claim that a deadline passed."""
    # Since protocol version 9, such a proposal is invalid in a block.
    net = network(context, "protocol=8", validators=2, stagger_ms=500)
    unbounded = variant_programs(context, net, "unbounded")
    restart(net, unbounded)
    large = submit_calls(net, unbounded, 16, 0)["proposal"]
    payment, = propose(net, [pay(net.chains[0], FRIEND, 7)])
    vote_for(net, [large, payment])
    wait_batch(net, large, "is refused by the sender", lambda batch: (
        batch["state"] == "certified" and batch["relay"] and CAUSE in batch["relay"]["problem"]))
    wait_batch(net, payment, "is certified", lambda batch: batch["state"] == "certified")

    first, second = net.nodes
    first.stop()
    first.start()
    wait_batch(net, large, "shows the cause", lambda batch: (
        batch["relay"] and "signed the cancellation" in batch["relay"]["problem"]))
    second.stop()
    second.start()
    wait_outcome(net, large, "expired")
    wait_outcome(net, payment)
    expect("the chain batch", execution(net, large)["state"], "cancelled")
    expect("the payment", net.chains[0].balance(FRIEND), 7)
    for node in net.nodes:
        expect_logged(node.log, f"batch 0: {CAUSE}")
    invariants.same_state_root(net.nodes)
    for client in first.cli, Member(net):
        for command in ["proposal", "show"], ["tally"]:
            expect("the reason", client(*command, str(large), expect=0).data["reason"], REASON)
    expect("the reason with a proof",
           first.rpc("proposal.get", proposal=large, proof=True)["reason"],
           REASON)
