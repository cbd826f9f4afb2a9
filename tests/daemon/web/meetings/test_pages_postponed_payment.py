"""A payment on a postponed agenda is compared with other proposals, on the command line and in the browser."""

import datetime
import time
import zoneinfo

import pytest

from lib.app import App, run
from lib.chain_network import verified_network
from lib.context import Context
from lib.decisions import FRIEND
from lib.evm import COIN

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]


def test_postponed_payment_needs_its_confirmation(context: Context) -> None:
    """The old item is no repetition, and a refusal leaves the meeting announced."""
    net, node, chain = verified_network(
        context, "meeting.notice_ms=1h", "treasury.delay_max_ms=30d", "treasury.voting_ms=1h", preset="members",
        voters=[("ana", 1, 0), ("ben", 1, 0)], registrars="threshold=1 ana")
    chain.rpc("anvil_setBalance", chain.treasury, hex(100 * COIN))
    payment = ("proposal", "submit", "--as", "ana", "--type", "treasury", "--title", "Roof",
               "--action", f"transfer {chain.id} coin {FRIEND} 1coins")

    def date_in(days: int) -> datetime.datetime:
        return datetime.datetime.fromtimestamp(time.time() + days * 86400, zoneinfo.ZoneInfo("Europe/Berlin"))

    def postpone(meeting: int, days: int) -> tuple[str, ...]:
        return ("meeting", "postpone", str(meeting), "--as", "ana", "--from",
                f"{date_in(days).astimezone(datetime.timezone.utc):%F %R} UTC")

    def state(meeting: int) -> str:
        return node.rpc("meeting.get", meeting=meeting)["state"]

    run(net, *payment, "--draft")
    run(net, "meeting", "call", "--title", "General meeting", "--copy", 1, *postpone(0, 2)[3:])
    run(net, *postpone(1, 3))
    run(net, *payment, "--pay-again", "1@3")
    error = node.cli(*postpone(2, 4), expect=1).data["error"]
    assert (error["name"], error["hint"].split()[-1], state(2)) == ("repeated_payment", "1@4", "announced")
    run(net, *postpone(2, 4), "--pay-again", "1@4")

    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/meeting/3")
        app.press("Postpone the meeting")
        app.choose("New start", f"{date_in(5):%FT%R}", "#postpone")
        app.press("Postpone the meeting", "#postpone form")
        app.says("The proposal repeats a payment", "proposal No. 4")
        app.lacks("proposal No. 5")
        assert state(3) == "announced"
        app.run("document.querySelector('#postpone [type=checkbox]').click()")
        app.press("Postpone the meeting", "#postpone form")
        app.wait("the new meeting is shown", lambda: "/meeting/4" in app.driver.current_url)
