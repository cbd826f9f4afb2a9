"""A protected club of four for tests of short votes and second calls."""

import time

from lib.basics import wait_until
from lib.club import LONG_EPOCH, Club, cooperative
from lib.context import Context


def protected_club(context: Context, *params: str) -> Club:
    """Votes last a day by default, and need three members."""
    club: Club = cooperative(
        context, preset="association", settings=["http.access=public"],
        office="Board seats=2 nominations=1h",
        params=["members.protection=1", "standard.voting_ms=1d", "standard.voting_min_ms=120s",
                "standard.quorum_bp=7500", "election.min_support_bp=5000", LONG_EPOCH, *params])
    return club


def in_an_hour(club: Club) -> str:
    return time.strftime("%F %T", time.localtime(time.time() + club.net.ahead + 3600))


def pass_the_end(club: Club, number: int) -> None:
    """Step over the chosen end of a short vote that lacks attendance."""
    club.net.move_on(3601)
    wait_until("the vote continues", 60, lambda: club.node.rpc(
        "tally.get", proposal=number).get("continued_from_ms"))


def pass_on_a_name(club: Club) -> None:
    club.members("name", "--remove", "--as", "ben")
    club.members("name", "ben", "--as", "ana")
