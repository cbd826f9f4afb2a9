"""The general appeal, reported deaths and declined proxies on the command line."""

import urllib.request

from lib.app import DAY_S, account, open_vote, run
from lib.context import Context
from lib.output import plain
from lib.pages import cooperative
from lib.remote import wait_proven


def test_general_appeal(context: Context) -> None:
    """One vote stops two exclusions, and a verifying client can follow it."""
    net = cooperative(context, 1, "members.protection=1")
    remote = ("--node", net.up["nodes"][0]["http"],
              "--genesis-hash", net.nodes[0].status()["genesis_hash"])
    run(net, "members", "exclude", "cho", "--as", "ana", "--reason", "Absent")
    run(net, "members", "exclude", "dev", "--as", "ana", "--reason", "Death: letter")
    number = run(net, "members", "appeal", "all", "--as", "cho")["proposal"]
    net.wait_state(number, "voting")
    wait_proven(net.nodes[0])
    acts = net.cli("members", "acts", *remote, expect=0).data
    assert [(act["general_appeal"], act.get("departure")) for act in acts] == [
        (number, True), (number, None)]
    assert net.cli("proposal", "show", str(number), *remote, expect=0).data["appeals"] == 2**32 - 1
    run(net, "vote", number, "for", "--as", "dev")
    net.move_on(10 * DAY_S)
    net.wait_state(number, "executed")
    assert [act["state"] for act in run(net, "members", "acts")] == ["overturned"] * 2


def test_false_death_and_declined_proxy(context: Context) -> None:
    """Reminders stop until the member objects. The proxy then declines the delegation."""
    net = cooperative(context, 1, "members.protection=1")
    node, dev = net.nodes[0], account(net, "dev")
    run(net, "delegate", "set", "ben", "--as", "dev")
    run(net, "members", "exclude", "dev", "--as", "ana", "--reason", "Death: letter")
    number = open_vote(net, "ana", "Boat")
    net.move_on(DAY_S // 2)
    url = f"{net.up['nodes'][0]['http'].rstrip('/')}/api/feed.atom?account={dev}"

    def reminders() -> tuple[bool, bool]:
        absent = node.rpc("member.list", not_voted=number)["members"]
        with urllib.request.urlopen(url, timeout=30) as feed:
            return dev in [member["account"] for member in absent], b"ending" in feed.read()

    assert reminders() == (False, False)
    run(net, "members", "object", 1, "--as", "dev")
    assert reminders() == (True, True)
    run(net, "delegate", "clear", "--from", "dev", "--as", "ben")
    assert node.rpc("delegation.list", account=dev)["delegations"] == []


def test_tables_name_a_reported_death(context: Context) -> None:
    """Programs still get the ledger's states."""
    net = cooperative(context, 1, "members.protection=1")
    run(net, "members", "exclude", "cho", "--as", "ana", "--reason", "Absent")
    run(net, "members", "exclude", "ben", "--as", "ana", "--reason", "Death: letter")
    assert "held (death reported)" in plain(net, "office", "list")
    assert {row["state"] for row in run(net, "office", "list")} == {"held"}
    net.step_until("both acts are done", DAY_S,
                   lambda: len(run(net, "members", "list", "--state", "excluded")) == 2)
    table = plain(net, "members", "list")
    assert (table.count("ended (death reported)"), table.count("excluded")) == (1, 1)
