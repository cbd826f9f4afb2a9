"""What people decide for EVM chains, from the submission to the effect."""

import concurrent.futures
import itertools

from lib.basics import wait_until

# Short enough for a test, long enough for eight voters on a busy machine.
PARAMS = [f"{kind}.{name}={value}"
          for kind in ("technical", "emergency", "constitutional", "treasury",
                       "crosschain")
          for name, value in (("delay_ms", 3000), ("voting_ms", 12000),
                              ("timelock_ms", 500))] + [
    "proposal.max_open=16"]
VOTERS = ["alice_whale", "bob_dev", "charlie_user", "diana_validator",
          "eve_researcher", "frank_community", "grace_investor", "henry_dao"]
# Who gets paid.
FRIEND = "0x00000000000000000000000000000000000a11ce"
OTHER = "0x0000000000000000000000000000000000000b0b"


def call(chain, target, signature, *words, gas=200000, value=0):
    """An action that calls a function, bound to the code that is there."""
    data = chain.cast("calldata", signature, *words)
    return (f"call {chain.id} {target} {data} gas={gas} "
            f"code={chain.code_hash(target)[2:]}"
            + (f" value={value}" if value else ""))


def open_chains(net, seconds=60):
    """Until every node knows that all chains are open, and sees them."""
    def ready(node):
        rows = node.rpc("chain.status")
        return len(rows) == len(net.chains) and all(
            row["open"] and row["reachable"] for row in rows)
    for node in net.alive:
        wait_until(f"{node.name} has its chains open", seconds,
                   lambda: ready(node))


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
        return node.cli("proposal", "submit", "--as", "henry_dao", "--type",
                        kind, "--title", title, *words, *nonce,
                        expect=0).data["proposal"]
    with concurrent.futures.ThreadPoolExecutor(len(proposals)) as pool:
        return list(pool.map(submit, itertools.cycle(net.alive), nonces,
                             proposals))


def vote_for(net, numbers, voters=VOTERS):
    for number in numbers:
        net.wait_state(number, "voting")
    net.vote([w for number in numbers for w in (str(number), "for")], voters)


def decide(net, proposals, state="executed", voters=VOTERS, seconds=120):
    numbers = propose(net, proposals)
    vote_for(net, numbers, voters)
    for number in numbers:
        net.wait_state(number, state, seconds=seconds)
    return numbers


def execution(net, number):
    return net.alive[0].rpc("execution.show", proposal=number)
