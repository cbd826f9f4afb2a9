"""Browser tests of networks with an earlier or a later protocol version."""

import pytest

from lib.app import App, open_vote
from lib.context import Context
from lib.exposure import MEMBERS, exposed_network, make_blocks_until

pytestmark = [pytest.mark.timeout(900), pytest.mark.slow]
PAGES = ["/", "/people", "/register", "/offices", "/council", "/reminders", "/meeting", "/power",
         "/me", "/me/guardians", "/me/rekey", "/lost", "/propose?election", "/details/1", "/voters/1"]


@pytest.mark.parametrize("protocol", [1, 9])
def test_old_network_works(context: Context, protocol: int) -> None:
    """Every page opens, members propose and vote, and a later feature leads to the upgrade."""
    net = exposed_network(context, preset="members", protocol=9) if protocol == 9 else context.network(
        validators=1, voters=[(name, 900000, 10) for name in MEMBERS],
        params=["protocol=1", "technical.voting_ms=10m"])
    open_vote(net, "ben", "A cargo bike", "--type", "technical")
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/proposal/1")
        app.vote("For")
        app.says("Your vote is recorded")
        for path in PAGES:
            app.go(path)
            assert not app.run("return document.querySelector('main .notice.bad')?.textContent"), path
        app.go("/propose")
        app.enter("Title", "A roof")
        app.press("Preview")
        app.press("Submit for a vote")
        app.says("Your proposal is submitted")
        app.go("/offices?define")
        app.enter("Name of the office", "Board")
        app.press("Submit for a vote")
        app.says("older voting rules")
        app.press("Upgrade the voting rules")
        app.says("Upgrades the rules to version")
        app.lie("network.get", "answer.protocol = 99")
        app.press("Submit for a vote")
        app.says("needs a newer version of this app")


def test_one_tap_proposes_the_newest_version(context: Context) -> None:
    net = exposed_network(context, "constitutional.quorum_bp=9000", preset="members", protocol=9)
    node = net.nodes[0]
    newest = node.status()["protocol"]["version"]
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/")
        app.press("Upgrade the voting rules")
        app.look("upgrade", f"Upgrades the rules to version {newest}", "An idle network reaches this block",
                 "needs a minimum support", "the quorum of 90%")
        app.lacks("limited amount of data")
        app.press("Submit for a vote")
        app.says("Your proposal is submitted", f"Activate protocol version {newest}")
        assert "the quorum of 90%" in node.rpc("proposal.get", proposal=1)["description"]
        app.go("/")
        app.says("Already proposed: no. 1")
        net.wait_state(1, "voting")
        net.vote(["1", "for"], MEMBERS)
        net.end_vote(1)
        net.wait_state(1, "executed")
        app.go("/propose?remedy")
        app.says("has been decided")
        make_blocks_until(net, "the upgrade", lambda: node.rpc("network.get")["protocol"] == newest)
        app.go("/")
        app.says("Enable member protection")


def test_version_11_is_not_called_unsafe(context: Context) -> None:
    with App(context, exposed_network(context, preset=None, protocol=11)) as app:
        app.sign_in("ana")
        app.go("/")
        app.says("older voting rules")
        app.lacks("little support")
        app.press("Upgrade the voting rules")
        app.says("No such case was found")


def test_version_12_is_upgraded_only_on_request(context: Context) -> None:
    with App(context, exposed_network(context, preset=None, protocol=12)) as app:
        app.sign_in("ana")
        app.go("/")
        app.lacks("older voting rules")
        app.go("/propose?remedy")
        app.says("Upgrades the rules to version 13")
