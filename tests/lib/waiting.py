"""A club with a result that waits for appeals."""

from typing import Any

from lib.app import DAY_S, open_vote, run
from lib.context import Context
from lib.pages import cooperative

DAY_MS = DAY_S * 1000


def waiting_result(context: Context) -> Any:
    """Proposal 1 has just passed with the ballots of ana, ben, cho and the newcomer eva."""
    net = cooperative(context, 1, "members.protection=1", f"register.probation_ms={30 * DAY_MS}",
                      f"standard.voting_ms={7 * DAY_MS}")
    link = run(net, "members", "invite", "--as", "ana", "--url", "https://coop.example")["link"]
    run(net, "members", "accept", link, "--as", "eva")
    open_vote(net, "ana", "New statutes")
    for name in ("ana", "ben", "cho", "eva"):
        run(net, "vote", 1, "for", "--as", name)
    net.end_vote(1)
    net.wait_state(1, "queued")
    return net
