"""Details of the human-readable output that a user could otherwise miss."""

import os
import subprocess

import pytest

from lib.club import PARAMS, Club, cooperative
from lib.listener import Listener
from lib.network import wait_until

pytestmark = pytest.mark.idle


def run_remote(context, club, *words):
    return subprocess.run(
        [os.path.join(context.build, "bcai-gov"), "--node", Listener(club.node).url, *words],
        env={**os.environ, "HOME": context.folder, "no_proxy": "*"}, stdin=subprocess.DEVNULL,
        capture_output=True, text=True, timeout=60, check=True)


def expect_proven(context, club, words, shown, field):
    """Once a checkpoint has it, `field` is displayed and is not listed as unproven."""
    def is_proven():
        done = run_remote(context, club, *words)
        return shown in done.stdout and field not in done.stderr and "differ" not in done.stderr
    wait_until(f"{field} is proven", 30, is_proven)


def test_notices(context):
    """Descriptions cannot reorder the terminal's text, a ballot that replaces another is
    announced, and the list of accounts shows stake that is still maturing."""
    club = Club(context, voters=[("ana", 100000, 0), ("ben", 100000, 0)],
                params=[*PARAMS, "stake.maturity_ms=3600000"])
    number = club.open_vote("--description", "pay \u202e001\u202c\nto\u2028ben")
    club.expect_text(["proposal", "show", number], "pay  001 \n    to ben",
                     absent=["\u202e", "\u2028"])
    notice = f"earlier ballot of yours on proposal #{number}"
    club.expect_text(["vote", number, "for", "--as", "ana"], absent=[notice, "\u202e"])
    club.expect_text(["vote", number, "against", "--as", "ana"], notice)

    club.expect_text(["voter", "list"], absent=["MATURING"])
    node = club.run("key", "new", "spare")["public_key"]
    club.expect_text(["validator", "sponsor", node, "--as", "ben"], "transfer 1 token to")
    club.expect_text(["voter", "list"], "MATURING")
    assert [(row["account"], row["stake"], row["stake_maturing"])
            for row in club.run("voter", "list") if "stake_maturing" in row] == [
                (node, "0", "1000000")]
    club.run("members", "guardians", "ben", "--as", "ana")
    club.run("members", "guardians", "--remove", "--as", "ana")
    expect_proven(context, club, ["members", "show", "ana"], "previous   1 of", "previous")
    expect_proven(context, club, ["voter", "list"], "MATURING", "stake_maturing")


def test_accept_with_a_remote_node(context):
    """A new member's first command attributes the open votes to the node, without
    the names of methods and fields."""
    club = cooperative(context)
    number = club.open_vote()
    link = club.members("invite", "--as", "ana", "--url", Listener(club.node).url)["link"]
    done = run_remote(context, club, "members", "accept", link, "--as", "eva")
    assert f"vote: #{number}\nthese votes are listed as the node reports them" in done.stdout
    assert "not proven:" not in done.stderr
