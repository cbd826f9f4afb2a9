"""Steps of a meeting on a network with a stepped clock."""

import time
from typing import Any

from lib.basics import wait_until

# With the second between two blocks, a longer step would be an outage.
COUNTDOWN_STEP_S = 1.5


def date_in(net: Any, seconds: float) -> str:
    return time.strftime("%F %H:%M UTC", time.gmtime(time.time() + net.ahead + seconds))


def begin(net: Any, meeting: int) -> None:
    """Move the clock into the meeting's window."""
    node = net.nodes[0]
    starts_ms = int(node.rpc("meeting.get", meeting=meeting)["starts_ms"])
    net.move_on(starts_ms / 1000 - time.time() - net.ahead + 1)
    wait_until("the meeting is in session", 120,
               lambda: int(node.rpc("node.status")["block_time_ms"]) >= starts_ms)


def wait_for_key(net: Any, proposal: int) -> None:
    wait_until(f"item {proposal} can be opened", 120, lambda: "awaits_key" not in
               net.nodes[0].rpc("proposal.get", proposal=proposal))


def run_countdown(net: Any, proposal: int) -> None:
    """Step the clock after each block, until the item's countdown has ended."""
    node, stepped_at = net.nodes[0], 0.0

    def has_ended() -> bool:
        nonlocal stepped_at
        if "closing" not in node.rpc("proposal.get", proposal=proposal):
            return True
        if int(node.rpc("node.status")["block_time_ms"]) / 1000 > stepped_at:
            net.move_on(COUNTDOWN_STEP_S)
            stepped_at = time.time() + net.ahead
        return False
    wait_until(f"the countdown of item {proposal} has ended", 600, has_ended)


def finish_item(net: Any, proposal: int, ballots: list[str], state: str) -> None:
    """Run the commands in `ballots`, and close the item of meeting 1, which ana chairs."""
    for command in (*ballots, f"meeting close 1 {proposal} --as ana"):
        net.nodes[0].cli(*command.split(), expect=0)
    run_countdown(net, proposal)
    net.wait_state(proposal, state, seconds=120)


def hold_item(net: Any, proposal: int, ballots: list[str], state: str) -> None:
    """Open the item, and finish it."""
    net.nodes[0].cli("meeting", "open", "1", str(proposal), "--as", "ana", expect=0)
    net.wait_state(proposal, "voting")
    finish_item(net, proposal, ballots, state)
