"""Elections whose result or effect differs from what a user would expect."""

import subprocess
from pathlib import Path

from lib import chain_network
from lib.clock import Clock
from lib.context import Context
from lib.elections import consent, create, vote
from lib.network import Network, refuses
from lib.output import plain

VOTERS = [("ann", 1, 0), ("bob", 1, 0), ("cy", 1, 0)]


def notes(net: Network, *words: str) -> str:
    """The standard error of a command that succeeds."""
    return subprocess.run(
        [Path(net.build, "bcai-gov"), "--data-dir", net.nodes[0].folder, "--keys", net.keys,
         *words], stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60,
        check=True).stderr


def test_election_without_enough_consents(context: Context) -> None:
    """Cleared consents, uncounted ballots and a council that cannot be seated are reported."""
    net = context.network(validators=1, voters=VOTERS, preset="members", clock=Clock(context),
                          params=["constitutional.delay_ms=0", "constitutional.voting_ms=600000",
                                  "constitutional.timelock_ms=86400000"])
    node = net.nodes[0]
    create(node, "ann", "stv", ["ann", "bob"], "--draft", office="council", seats=2)
    amend = ["proposal", "amend", "1", "--as", "ann", "--title"]
    assert "consent again" not in notes(net, *amend, "Board")
    consent(node, 1, "bob")
    assert "1 candidate must consent again" in notes(net, *amend, "Council")
    consent(node, 1, "ann")
    node.cli("proposal", "publish", "1", "--as", "ann", expect=0)
    create(node, "bob", "single", ["ann", "bob"], office="registrars")
    for number in (1, 2):
        net.wait_state(number, "voting")
        vote(node, number, "ann", "ann")
        vote(node, number, "bob", "bob")
    net.end_vote(2)
    net.wait_state(1, "queued")
    net.wait_state(2, "rejected")

    text = plain(net, "election", "show", "1")
    assert "Not counted: weight 1," in text
    for shown in text, plain(net, "proposal", "show", "1"):
        assert "cannot take effect" in shown
        assert "\ntimelock  until 2" in shown
    assert "cannot take effect" in notes(net, "election", "export", "1")
    for command in ("tally", "proposal show", "election show"):
        assert "the count gave no winner" in plain(net, *command.split(), "2")


def test_weights_have_a_unit(context: Context) -> None:
    """One of two equal accounts votes. Its quadratic power is 1.048576 * sqrt(1,000,000)."""
    net = context.network(validators=1, voters=[("ann", 1000000, 500), ("bob", 1000000, 500)],
                          clock=Clock(context),
                          params=["standard.delay_ms=0", "standard.voting_ms=600000",
                                  "technical.delay_ms=0", "technical.voting_ms=600000"])
    for kind, weight in (("standard", "1,048.576 (quadratic voting power)"),
                         ("technical", "50 (percent of all voting power)")):
        number = create(net.nodes[0], "ann", "single", ["Oak", "Elm"], type=kind)
        net.wait_state(number, "voting")
        vote(net.nodes[0], number, "bob", "Oak")
        net.end_vote(number)
        assert f"total ballot weight {weight}" in plain(net, "election", "show", str(number))


def test_members_budget_exceeds_treasury(context: Context) -> None:
    """Members have a main chain, and their queued payments are simulated. Needs anvil."""
    net = chain_network.network(context, "treasury.timelock_ms=86400000", validators=1,
                                voters=VOTERS, preset="members")
    payee = "0x" + "12" * 20
    notes(net, *(
        "election create --as ann --title T --method greedy --budget 1400 "
        f"--option A --cost 700 --payee {payee} --option B --cost 700 --payee {payee}").split())
    net.wait_state(1, "voting")
    vote(net.nodes[0], 1, "ann", "A", "B")
    net.end_vote(1)
    net.wait_state(1, "queued")
    assert "InsufficientBalance" in plain(net, "proposal", "show", "1")


def test_policy_change_during_count(context: Context) -> None:
    """An election in its count still conflicts with another policy change. Needs anvil."""
    net = chain_network.network(context, "election.work_per_block=64", validators=1,
                                voters=VOTERS, preset="members")
    node, chain = net.nodes[0], net.chains[0]
    set_terms = f"call {chain.id} {chain.gateway} 0xbebaf35e gas=100000"
    options = [{"label": "Change", "actions": [set_terms]}, *(f"Keep {n}" for n in range(255))]
    create(node, "ann", "schulze", options, type="constitutional", default_option=2)
    net.wait_state(1, "voting")
    for name in "ann", "bob":
        vote(node, 1, name, *range(1, 257))
    net.end_vote(1)
    net.wait_state(1, "counting")
    refuses(node.cli, [(["proposal", "submit", "--as", "bob", "--type", "constitutional",
                         "--title", "Second", "--action", set_terms], 3, "would undo")])
    assert node.rpc("proposal.get", proposal=1)["state"] == "counting"
