"""Clients of a busy node, whose time limit ends each page of proposals after one row."""

import pytest

from lib import chain_network
from lib.app import App, open_vote
from lib.basics import wait_until
from lib.club import LONG_EPOCH, URL, cooperative
from lib.decisions import FRIEND, call, passed
from lib.network import refuses
from lib.pages import network
from lib.preload import preload


def shorten_pages(context, net):
    """Restart the node with short pages. The network must have several proposals."""
    node = net.nodes[0]
    libraries = f"{net.clock.environment['LD_PRELOAD']}:{preload(context, 'shortpages.so')}"
    node.stop()
    node.start(environment={"LD_PRELOAD": libraries})
    page = node.rpc("proposal.list")
    assert len(page["proposals"]) == 1
    assert page["cursor"]


def test_new_member_sees_all_open_votes(context):
    club = cooperative(context, params=[LONG_EPOCH])
    club.open_vote()
    link = club.prints("members", "invite", "--as", "ana", "--url",
                       URL).split()[-1]
    club.open_vote()
    club.open_vote()
    shorten_pages(context, club.net)
    club.expect_text(["members", "accept", link, "--as", "eva"],
                     "you can vote: #2 #3\n", "you cannot vote: #1\n")


def test_conflicting_policy_change_on_a_later_page(context):
    """Needs anvil."""
    net = chain_network.network(context, validators=1, voters=[("ann", 1, 0)], preset="members")
    node, chain = net.nodes[0], net.chains[0]
    submit = ["proposal", "submit", "--as", "ann", "--type", "constitutional", "--title", "Policy",
              "--action", f"call {chain.id} {chain.gateway} 0xbebaf35e gas=100000"]
    node.cli(*submit, expect=0)
    net.propose("ann", kind="constitutional")
    shorten_pages(context, net)
    refuses(node.cli, [(submit, 3, "proposal #1 also changes the gateway policy")])


def test_treasury_has_the_token_of_a_later_page(context):
    """Needs anvil."""
    net = chain_network.network(context, validators=1)
    node, chain = net.nodes[0], net.chains[0]
    token = "0x" + "77" * 20
    chain.rpc("anvil_setCode", token, chain.rpc("eth_getCode", chain.token, "latest"))
    for payment in (("sendToken(address,address,uint256)", token, FRIEND, 0),
                    ("sendNative(address,uint256)", FRIEND, 1)):
        number, = passed(net, ("constitutional", "Pay", [call(chain, chain.treasury, *payment)]))
        chain_network.wait_outcome(net, number)
    shorten_pages(context, net)
    wait_until("the restarted node reads balances", 60,
               lambda: node.rpc("treasury.get")["chains"][0]["balances"])
    page = node.rpc("treasury.get")
    assert [row["token"] for row in page["payments"]] == [None]
    assert [row["token"] for row in page["chains"][0]["balances"]] == [None, chain.token, token]
    payments = node.cli("treasury", expect=0).data["payments"]
    assert [row["token"] for row in payments] == [None, token]


@pytest.mark.slow
def test_app_reads_later_pages(context):
    net = network(context, "proposal.max_open=20")
    # The start page shows the latest twelve results.
    roofs = [f"Roof {letter}" for letter in "ABCDEFGHIJKL"]
    for title in "First roof", *roofs:
        last = open_vote(net, "cho", title)
    net.end_vote(last)
    for title in "First bike", "Second bike":
        open_vote(net, "cho", title)
    shorten_pages(context, net)
    with App(context, net) as app:
        app.go("/")
        app.says("First bike", "Second bike", *roofs)
        app.lacks("First roof")
        app.sign_in("cho")
        app.go("/propose")
        app.enter("Title", "First bike")
        app.press("Preview")
        app.says("already submitted a proposal with this title")
