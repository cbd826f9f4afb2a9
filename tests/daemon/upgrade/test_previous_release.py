"""A network in which two validators run the previous release, and two run this build.

Every quorum then includes both releases, so each certified checkpoint proves that they computed
the same state root."""

import os

import pytest

from lib import chain_network, decisions, elections, invariants, release
from lib.assertions import expect
from lib.evm import COIN
from lib.inputs import save
from lib.network import Network, wait_until
from lib.remote import Member
from lib.upgrade import nobody_is_accused, replace_program

# The first run builds the old programs.
pytestmark = [pytest.mark.slow, pytest.mark.idle, pytest.mark.timeout(1200)]

VOTERS = decisions.VOTERS[:4]
PARAMS = [*chain_network.PARAMS, "standard.privacy=7", "standard.delay_ms=0",
          f"standard.voting_ms={chain_network.VOTING_S * 1000}"]


def previous_network(context, **options):
    net = Network(release.programs(context, release.PREVIOUS), os.path.join(context.folder, "net"),
                  clock=chain_network.SharedClock(context), params=PARAMS, **options)
    context.networks.append(net)
    net.clock.chains += net.chains
    return net


def upgrade_half(context, net):
    """Upgrade two validators, and the command line."""
    net.build = context.build
    for node in net.nodes[:2]:
        node.stop()
        node.start()
        wait_until(f"{node.name} signs", 60, lambda node=node: node.status()["signing"])
    releases = [node.status()["version"] for node in net.nodes]
    expect("nodes with the first node's release", releases.count(releases[0]), 2)


def pay(net, node, coins):
    """Decide a payment through `node`, and check that it is made once."""
    chain = net.chains[0]
    before = chain.balance(decisions.FRIEND)
    number = node.cli(
        "proposal", "submit", "--as", "henry_dao", "--type", "treasury", "--title", "A payment",
        "--action", f"transfer {chain.id} coin {decisions.FRIEND} {coins * COIN}",
        expect=0).data["proposal"]
    decisions.vote_for(net, [number], VOTERS)
    chain_network.wait_outcome(net, number)
    expect("the payment", chain.balance(decisions.FRIEND) - before, coins * COIN)


def elect(net, privacy):
    """Hold an election with encrypted ballots, whose count needs trustees of both releases."""
    number = elections.create(net.nodes[0], "henry_dao", "stv", ["Roof", "Pond", "Hall"],
                              "--privacy", privacy)
    net.wait_state(number, "voting", seconds=120)
    for node, voter in zip(net.nodes, VOTERS, strict=True):
        invariants.height_everywhere(net.nodes)
        elections.vote(node, number, voter, 2, 1)
    net.move_on(chain_network.VOTING_S)
    for node in net.nodes:
        expect(f"the winners on {node.name}", elections.wait_result(node, number)["winners"], [2])


def expect_agreement(net):
    invariants.same_history(net.nodes)
    invariants.same_state_root(net.nodes)
    for node in net.nodes:
        invariants.checkpoints_certified(node, int(node.rpc("checkpoint.get")["height"]))
    nobody_is_accused(net)


def test_both_releases_agree_on_payments_and_stake(context):
    """The previous release founds a network and makes a payment. After half of the validators are
    upgraded, both releases agree on stake, delegations, payments and a sealed election. This
    build then replays all blocks to the same roots, and an upgraded node can be downgraded."""
    net = previous_network(context, chains=1)
    previous = net.build
    chain_network.open_chains(net)
    first, second, old, _ = net.nodes
    pay(net, old, 1)

    upgrade_half(context, net)
    first.cli("stake", "transfer", "ivy_observer", "1234", "--as", "alice_whale", expect=0)
    old.cli("delegate", "set", "bob_dev", "--as", "frank_community", expect=0)
    pay(net, first, 2)
    pay(net, old, 3)
    elect(net, "sealed")
    expect_agreement(net)

    second.stop()
    net.cli("--data-dir", second.folder, "db", "check", expect=0)
    replace_program(net, second, previous)
    pay(net, second, 4)
    expect_agreement(net)


def test_both_releases_agree_on_a_secret_election(context):
    """Trustees of both releases shuffle and decrypt the ballots of an association."""
    net = previous_network(context, preset="members", registrars="threshold=1 alice_whale")
    upgrade_half(context, net)
    elect(net, "secret")
    expect_agreement(net)


@pytest.mark.parametrize("encoding", ["utf-16-le", "utf-16-be", "utf-32-le", "utf-16"])
def test_a_stored_passphrase_file_opens_its_backup(context, encoding):
    """A passphrase file, with or without a byte order mark, opens the keys in a backup of the
    previous release."""
    net = previous_network(context, validators=1)
    passphrase = save(context, "Zoë's пароль\r\n".encode(encoding))
    backup = os.path.join(context.folder, "backup")
    net.cli("--data-dir", net.nodes[0].folder, "backup", "create", backup, "--with-keys",
            "--passphrase-file", passphrase, expect=0)
    net.build = context.build
    verify = ["backup", "verify", backup, "--with-keys", "--passphrase-file"]
    net.cli(*verify, passphrase, expect=0)
    wrong = net.cli(*verify, save(context, "Zoë"))
    expect("another passphrase is accepted", wrong.code == 0, False)


def test_the_upgrade_proposal_needs_an_upgraded_node(context):
    """The new command line refuses `--action upgrade` on a node of the previous release."""
    net = previous_network(context, validators=1)
    net.build = context.build
    words = ["proposal", "submit", "--as", "henry_dao", "--action", "upgrade"]
    for done in net.nodes[0].cli(*words, expect=1), Member(net)(*words, expect=1):
        assert "upgrade the node first" in done.data["error"]["message"]
