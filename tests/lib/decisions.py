"""What people decide for EVM chains, from the submission to the effect."""

import concurrent.futures
import itertools
import re

from lib.assertions import require
from lib.chain_network import controls_time, open_chains, wait_outcome
from lib.network import Node

__all__ = ["FRIEND", "OTHER", "VOTERS", "call", "cast_ballots", "decide", "execution",
           "open_chains", "passed", "propose", "vote_for"]

VOTERS = ["alice_whale", "bob_dev", "charlie_user", "diana_validator",
          "eve_researcher", "frank_community", "grace_investor", "henry_dao"]
# Who gets paid.
FRIEND = "0x00000000000000000000000000000000000a11ce"
OTHER = "0x0000000000000000000000000000000000010b0b"
# Accepts whatever a test leaves in the contracts of a chain that it closes.
ACCEPT_LOSS = ("--accept-loss", f"{10**12}coins,{10**12}tokens,unknown")


def call(chain, target, signature, *words, gas=200000, value=0):
    """An action that calls a function, bound to the code that is there."""
    data = chain.cast("calldata", signature, *words)
    return (f"call {chain.id} {target} {data} gas={gas} "
            f"code={chain.code_hash(target)[2:]}"
            + (f" value={value}" if value else ""))


def confirming_repeats(node: Node, *words: str) -> dict:
    """Run a command, and confirm the repeated payments that it reports. A concurrent proposal can add more."""
    confirmation = []
    while (result := node.cli(*words, *confirmation)).code != 0:
        printed = re.findall(r"--pay-again \d[\d@,-]*", result.out + result.err)
        require(printed and printed[0].split() != confirmation, f"{words}: {result.out} {result.err}")
        confirmation = printed[0].split()
    return result.data


def propose(net, proposals):
    """[(type, title, actions)] → their numbers. All at once, or the vote on the
    first is over when the last begins."""
    nonces = [[]]
    if len(proposals) > 1:
        first = max(int(node.cli("voter", "show", "henry_dao",
                                 expect=0).data["nonce"]) for node in net.alive)
        nonces = [["--nonce", str(first + i)] for i in range(len(proposals))]

    def submit(node, nonce, proposal):
        kind, title, actions = proposal
        words = [w for action in actions for w in ("--action", action)]
        if any(action.startswith("close-chain") for action in actions):
            words += ACCEPT_LOSS
        return confirming_repeats(node, "proposal", "submit", "--as", "henry_dao", "--type", kind,
                                  "--title", title, *words, *nonce)["proposal"]
    with concurrent.futures.ThreadPoolExecutor(len(proposals)) as pool:
        return list(pool.map(submit, itertools.cycle(net.alive), nonces,
                             proposals))


def cast_ballots(net, numbers, voters=None):
    """Vote for the proposals. If the test controls the time, the largest holder votes alone."""
    for number in numbers:
        net.wait_state(number, "voting")
    net.vote([w for number in numbers for w in (str(number), "for")],
             voters or (VOTERS[:1] if controls_time(net) else VOTERS))


def vote_for(net, numbers, voters=None):
    """Vote for the proposals, and end their votes if the test controls the time."""
    cast_ballots(net, numbers, voters)
    if controls_time(net):
        for number in reversed(numbers):
            net.end_vote(number)


def passed(net, *proposals):
    """Submit the proposals, vote for them, and return their numbers."""
    numbers = propose(net, proposals)
    vote_for(net, numbers)
    return numbers


def decide(net, proposals, state="executed", voters=None, seconds=120):
    numbers = propose(net, proposals)
    vote_for(net, numbers, voters)
    for number in numbers:
        if state == "queued":
            net.wait_state(number, state, seconds=seconds)
        else:
            wait_outcome(net, number, state, seconds)
    return numbers


def execution(net, number):
    return net.alive[0].rpc("execution.show", proposal=number)
