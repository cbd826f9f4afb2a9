"""Votes with a token's power, compared with OpenZeppelin's Governor. Skipped without anvil."""

import random

import pytest

from lib.anvil import KEYS
from lib.assertions import expect
from lib.chain_network import SharedClock
from lib.safe import create_safe, execute_as_safe, sign_as_safe
from lib.token_power import (FAUCET, STEPPED, SUPPORT, Governor, Token, Wallet, next_reading,
                             start_network, token_chain, word)

UNIT = 10 ** 12


def churn(token, wallets, rng, count):
    """Transfer, delegate, mint and burn, `count` times each."""
    for action in rng.sample(["transfer", "delegate", "mint", "burn"] * count, 4 * count):
        holder, other = rng.sample(wallets, 2)
        amount = rng.randint(0, token.balance(holder))
        if action == "transfer":
            token.transfer(holder, other, amount)
        elif action == "delegate":
            token.delegate(holder, rng.choice([holder, other]))
        elif action == "mint":
            token.mint(holder, rng.randint(1, 500))
        else:
            token.burn(holder, amount // 2)


def link_safe(node, chain, safe):
    words = ["power", "link", "safe", "--address", safe, "--proposal", "1"]
    request = node.cli(*words, expect=0).data
    words += ["--issued", request["issued"], "--signature"]
    stranger = sign_as_safe(chain, safe, "0x" + KEYS[1], request["text"])
    expect("a signature of no owner", node.cli(*words, stranger, expect=1).data["error"]["name"],
           "bad_grant")
    node.cli(*words, sign_as_safe(chain, safe, "0x" + KEYS[0], request["text"]), expect=0)


@pytest.mark.parametrize("kind", ["BlockToken", "TimestampToken"])
def test_token_votes_equal_the_governor(context, kind):
    """Tokens move before and during three votes, in which a Safe takes part. The sums and the
    outcomes equal the Governor's, and `power verify` agrees."""
    clock = SharedClock(context)
    for seed in range(context.rounds(1, 10)):
        with token_chain(context) as chain:
            compare(context, clock, Token(chain, kind), random.Random(f"{kind} {seed}"))


def compare(context, clock, token, rng):
    chain = token.chain
    wallets = [token.fund(Wallet(f"holder{i}"), rng.randint(500, 3000)) for i in range(6)]
    proposer = token.fund(Wallet("proposer"), 100)
    governors = {number: Governor(token) for number in (1, 2, 3)}
    token.mint(FAUCET, 60000)  # Undelegated tokens count for the quorum.
    safe = create_safe(chain, FAUCET, signs=True)
    token.mint(safe, 700)
    execute_as_safe(chain, safe, FAUCET, token, chain.selector("delegate(address)") + word(safe))
    chain.finalise()
    ahead = context.networks[-1].ahead if context.networks else 0
    net = start_network(context, token, clock=clock, params=[*STEPPED, "vote.min_stake=1"])
    net.ahead, node = ahead, net.nodes[0]
    churn(token, wallets, rng, 4)
    reading = next_reading(net, chain)
    churn(token, wallets, rng, 1)
    node.cli("power", "link", proposer.name, "--evm", proposer.save(net), expect=0)
    for number in governors:
        net.wait_state(net.propose(proposer.name, title=f"Vote {number}"), "voting")
    for governor in governors.values():
        governor.open(reading["timepoint"])
    link_safe(node, chain, safe)

    def vote(name, address, choices):
        """Cast ballots in both systems. Ours first get other choices, which must not count."""
        for ballots in ({number: rng.choice([*SUPPORT]) for number in choices}, choices):
            node.cli("vote", *(str(part) for ballot in ballots.items() for part in ballot),
                     "--as", name, expect=0)
        for number, choice in choices.items():
            governors[number].vote(address, choice)

    # The first vote is random, the second has a majority, and the third lacks the quorum.
    vote("safe", safe, {1: "abstain", 2: "against", 3: "for"})
    for i, wallet in enumerate(wallets):
        churn(token, wallets, rng, 1)
        if i in (1, 3):
            next_reading(net, chain)
        choices = {1: rng.choice([*SUPPORT]), 2: "for"}
        linked = node.cli("power", "link", wallet.name, "--evm", wallet.save(net),
                          "--proposal", "1")
        if linked.code == 0:
            vote(wallet.name, wallet, choices)
            continue
        expect("the refusal", linked.data["error"]["name"], "below_minimum_stake")
        for number, choice in choices.items():
            governors[number].vote(wallet, choice)

    outcomes = []
    for number, governor in governors.items():
        net.end_vote(number)
        tally = node.rpc("tally.get", proposal=number)
        sums = {choice: int(tally["choices"][choice]["weight"]) * UNIT for choice in SUPPORT}
        outcomes.append(tally["state"] != "rejected")
        expect(f"proposal {number}", (sums, outcomes[-1]), governor.close())
        # The base of a token without a history of its supply can be a later supply.
        report = node.cli("power", "verify", str(number), "--endpoint", chain.url, "--trust-validators", expect=0).data
        expect(report, report["result"] == "matches" or report["base_certified"], True)
    expect("the second and third outcome", outcomes[1:], [True, False])
    net.down()
