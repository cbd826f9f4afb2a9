"""The proxies in a meeting's notice, and the voters in its minutes, on the command line."""

import os
from typing import Any

from lib import meetings
from lib.app import run
from lib.context import Context
from lib.liar import Liar
from lib.output import plain
from lib.pages import cooperative
from lib.remote import wait_proven

NOTICE = "if you cannot attend, run `delegate set"
LISTS = """
3 members cast a ballot on at least one item that has closed:
  ana
  ben
  cho

proxies:
  ben represented dev in #1, #2
"""


def test_minutes_list_voters_and_proxies(context: Context) -> None:
    """The lists join a public and a secret item, omit an open item, mark a later name, and report a withheld ballot."""
    net = cooperative(context, 1, "standard.voting_min_ms=1000", "meeting.notice_ms=1h", "delegation.max_proxies=2",
                      "standard.privacy=7")
    node = net.nodes[0]
    run(net, "meeting", "call", "--as", "ana", "--title", "Spring", "--from", meetings.date_in(net, 7200),
        "--motion", "Fees", "--privacy", "public", "--motion", "Shed", "--privacy", "secret",
        "--motion", "Trip", "--privacy", "public")
    notice = plain(net, "meeting", "show", "1")
    assert NOTICE in notice and "a proxy represents at most 2 members" in notice
    run(net, "delegate", "set", "ben", "--expires", "1d", "--as", "dev")
    meetings.begin(net, 1)
    meetings.hold_item(net, 1, ["vote 1 for --as cho", "vote 1 for --as ben"], "passed")
    meetings.wait_for_key(net, 2)
    meetings.hold_item(net, 2, ["vote 2 for --as ana", "vote 2 for --as ben"], "passed")
    run(net, "meeting", "open", 1, 3, "--as", "ana")
    net.wait_state(3, "voting")
    run(net, "vote", 3, "for", "--as", "dev")
    minutes = plain(net, "meeting", "minutes", "1")
    assert minutes.endswith(LISTS) and NOTICE not in minutes, minutes

    run(net, "members", "name", "Cho Brandt", "--as", "cho")
    run(net, "members", "name", "--remove", "--as", "ana")
    os.remove(os.path.join(net.keys, "ana.key"))
    lists = plain(net, "meeting", "minutes", "1").split("has closed:\n")[1]
    assert "  Cho Brandt (name taken after the vote; key " in lists and "ana" not in lists, lists

    def withhold(answer: Any) -> Any:
        return {**answer, "votes": answer["votes"][:-1]}
    wait_proven(node)
    with Liar(net.up["nodes"][0]["http"]) as liar:
        words = "meeting", "minutes", "1", "--node", liar.url, "--genesis-hash", node.status()["genesis_hash"]
        assert lists in plain(net, *words)
        liar.lies["vote.list"] = withhold
        assert "did not return all voters and proxies in #1, #2" in plain(net, *words)
