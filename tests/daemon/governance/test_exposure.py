"""The vote for the newest protocol version, and the advice that leads to it."""

import os
import subprocess

import pytest

from lib.app import run
from lib.club import cooperative, in_days
from lib.context import Context
from lib.exposure import MEMBERS, end_exposure, exposed_network, warning
from lib.network import Network
from lib.output import finding, plain, refusal
from lib.remote import Member
from lib.upgrade import BUILD

pytestmark = pytest.mark.slow

STEP = "bcai-gov proposal submit --action upgrade --as KEY"
UPGRADE = ["proposal", "submit", "--action", "upgrade", "--as", "ana"]
PROPOSE = ["proposal", "submit", "--as", "ana", "--title", "Upgrade", "--action"]


def lockouts(net: Network) -> dict[str, tuple[int, int]]:
    rows = net.nodes[0].rpc("exposure.get")["upgrade"]["lockouts"]
    return {row["type"] or row["id"]: (row["count"], row["limit"]) for row in rows}


def test_weighted_network_needs_only_the_upgrade(context: Context) -> None:
    net = exposed_network(context, preset=None)
    end_exposure(net, is_association=False)
    assert "already runs the newest" in refusal(net, *UPGRADE)


def test_association_becomes_protected_permanently(context: Context) -> None:
    net = exposed_network(context)
    end_exposure(net, is_association=True)
    node = net.nodes[0]
    node.stop()
    node.start()
    for change, reason in (("members.protection=no", "cannot be turned off"),
                           ("register.appeal_ms=13d", "no vote can lower it below 14 d")):
        refused = node.cli("proposal", "submit", "--as", "ana", "--type", "constitutional",
                           "--title", "Back", "--action", f"parameter {change}", expect=1)
        assert reason in refused.out + refused.err


def test_advice_before_the_upgrade(context: Context) -> None:
    net = exposed_network(context)
    assert "a small minority can take over" in warning(net)
    assert STEP in finding(net.nodes[0].cli("doctor").data, "exposure")["text"]
    for chosen in ([], ["--type", "constitutional"]):
        text = refusal(net, "proposal", "submit", "--as", "ana", "--title", "Early", *chosen,
                       "--action", "parameter members.protection=yes")
        assert "requires protocol version 11" in text
        assert STEP in text
    for mode in [], ["--dry-run"]:
        text = refusal(net, "members", "name", "--remove", "--member", "ben", "--as", "ana", *mode)
        assert "requires protocol version 11" in text
        assert f"if none is proposed or scheduled, run `{STEP}`" in text


def test_one_command_proposes_the_newest_version(context: Context) -> None:
    net = exposed_network(context)
    node = net.nodes[0]
    assert "without --draft" in node.cli(*UPGRADE, "--draft", expect=3).out
    listed = node.cli(*UPGRADE, "--dry-run", expect=0).err
    assert "sets its thresholds" in listed
    assert "in about 6 h 20 min" in listed
    assert "budget of transaction bytes" not in listed
    later = run(net, *UPGRADE, "--until", in_days(5), "--dry-run")
    assert int(later["actions"][0]["height"]) > 2 * 4 * 24 * 6
    assert not run(net, "proposal", "list")

    shown = run(net, "proposal", "show", run(net, *UPGRADE)["proposal"])
    newest = node.status()["protocol"]["version"]
    assert (shown["type"], shown["title"]) == ("technical", f"Activate protocol version {newest}")
    assert "sets its thresholds" in shown["description"]
    action, = shown["actions"]
    assert action["version"] == newest
    assert action["build"] == (run(net, "version")["commit"] or "")[:12].ljust(64, "0")

    refused = refusal(net, *UPGRADE)
    assert "proposal 1 for this upgrade is in progress" in refused
    assert run(net, *PROPOSE, refused.split('"')[1])["proposal"] == 2
    mistyped = refusal(net, "proposal", "submit", "--as", "ana", "--action", f"upgrade {newest}")
    assert "upgrade VERSION BUILD HEIGHT" in mistyped
    assert "as the only action of proposal submit, upgrade" in mistyped


@pytest.mark.parametrize("protocol", [5, 8])
def test_height_out_of_reach(context: Context, protocol: int) -> None:
    """The height is refused. If it is proposed offline, voters read how far it is, and it does
    not count as the upgrade in progress."""
    net = exposed_network(context, preset=None, protocol=protocol)
    node = net.nodes[0]
    upgrade = f"upgrade {node.status()['protocol']['version']} {BUILD}"
    year = 365 * 24 * 6
    for height in year + 100, 9 * 10 ** 12, 2 ** 64 - 1:
        assert "use --action upgrade" in refusal(net, *PROPOSE, f"{upgrade} {height}")
    assert "in about 364 d" in node.cli(*PROPOSE, f"{upgrade} {year - 50}", "--dry-run", expect=0).err

    signed = net.cli("--socket", f"{context.folder}/none", *PROPOSE, f"{upgrade} {100 * year + 100}", "--dry-run",
                     "--nonce", "1", "--genesis", f"{node.folder}/genesis.json", expect=0).data
    run(net, "tx", "submit", signed["raw"])
    net.wait_state(1, "voting")
    wait = "in about 100 years; once scheduled, that height cannot be lowered"
    assert wait in plain(net, "proposal", "show", "1")
    for route in ["--socket", node.socket], Member(net).words:
        ballot = subprocess.run(
            [f"{net.build}/bcai-gov", "--keys", net.keys, *route, "vote", "1", "against", "--as", "ben"],
            stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60, check=True,
            env={**os.environ, "no_proxy": "*"})
        assert wait in ballot.stderr
    assert node.rpc("exposure.get")["remedy"]["proposal"] is None
    assert run(net, *UPGRADE)["proposal"] == 2
    assert node.rpc("exposure.get")["remedy"]["proposal"] == 2


def test_member_without_a_node_proposes_the_upgrade(context: Context) -> None:
    net = exposed_network(context, preset=None)
    sent = Member(net)(*UPGRADE)
    assert "sets its thresholds" in sent.err
    shown = run(net, "proposal", "show", sent.data["proposal"])
    assert (shown["actions"][0]["kind"], shown["description"]) == ("upgrade", "")


def test_quorum_is_a_lockout_until_a_vote_reaches_it(context: Context) -> None:
    net = exposed_network(context, "constitutional.quorum_bp=9000")
    assert lockouts(net)["constitutional"] == (0, 9000)
    number = run(net, "proposal", "submit", "--as", "ana", "--type", "technical", "--title", "Poll")["proposal"]
    net.wait_state(number, "voting")
    net.vote([str(number), "against"], MEMBERS[:2])
    assert lockouts(net)["constitutional"] == (6666, 9000)
    assert "constitutional quorum of 90%" in net.nodes[0].cli(*UPGRADE, "--dry-run", expect=0).err
    net.vote([str(number), "against"], MEMBERS[2:])
    assert not lockouts(net)


def test_former_registrars_are_a_lockout(context: Context) -> None:
    club = cooperative(context, params=["protocol=9"])
    assert "registrars" not in lockouts(club.net)
    registrars = club.net.nodes[0].rpc("registrars.get")
    for name in registrars["members_names"]:
        club.members("leave", "--as", name, "--yes")
    assert lockouts(club.net)["registrars"] == (0, registrars["threshold"])


def test_first_versions_do_not_wait_for_validators(context: Context) -> None:
    assert lockouts(context.network(validators=1, params=["protocol=1"]))["validators"] == (1, 0)
