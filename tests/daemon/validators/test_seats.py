"""New validator sets wait for their links (doc/spec/governance.md 16.12)."""

import pytest

from lib.faultproxy import FaultProxy
from lib.grown import MEMBER, Grown, wait_online
from lib.joining import address
from lib.network import wait_until
from lib.truth.reports import command

pytestmark = pytest.mark.idle


def doctor_row(node, name, *texts):
    """Wait until that row of `doctor` contains all texts, and return it."""
    def find():
        return next((line for line in command(node, "doctor")[1].splitlines()
                     if line.split()[1:2] == [name] and all(text in line for text in texts)), None)

    return wait_until(f"doctor of {node.name} reports {texts}", 90, find, 0.5)


def reconfigure(net, node, *settings):
    wait_until(f"{node.name} responds", 60, node.status)
    node.stop()
    net.configure(node.index, *settings)
    node.start(ready=False)


def propose(net, nodes):
    return net.nodes[0].cli(
        "proposal", "submit", "--as", MEMBER, "--type", "constitutional", "--title", "Servers",
        "--yes", *(f"--action=validators add {node.node_id} 100" for node in nodes),
        expect=0).data["proposal"]


def test_seats_wait_behind_closed_ports(context):
    """The network runs on, `doctor` names the cause before and after the execution, and the seats
    are taken when the firewall opens three weeks later."""
    firewall = FaultProxy()
    with Grown(context) as net:
        founder = net.nodes[0]
        new = [net.join_behind(firewall) for _ in range(3)]
        with firewall:
            number = propose(net, new)
            keys = [node.node_id[:6] for node in new]
            assert doctor_row(founder, "links", "cannot connect", *keys).startswith("!")
            for node in new:
                doctor_row(node, "links", "cannot connect", "this node")
                assert doctor_row(node, "address").startswith("!")

            founder.cli("vote", str(number), "for", "--as", MEMBER, expect=0)
            net.end_vote(number)
            doctor_row(founder, "links", "no link between", *keys)
            doctor_row(new[0], "links", f"this node and {keys[1]}", f"this node and {keys[2]}")
            assert "no validator would remain" in command(founder, "validator", "leave", "--yes")[1]
            net.move_on(21 * 86400)
            net.propose(MEMBER, new[0])
            assert int(founder.status()["epoch"]) == 0

            firewall.heal()
            wait_online(net.nodes)
            founder.stop()
            net.propose(MEMBER, new[0])


@pytest.mark.slow
def test_a_removal_waits_for_a_missing_link(context):
    """Two validators with closed ports are seated, but would halt a set of three. A departure
    waits, also beyond the lapse of its set, and takes effect when the firewall opens."""
    firewall = FaultProxy()
    with Grown(context) as net:
        founder = net.nodes[0]
        other, *closed = new = [net.join(founder), net.join_behind(firewall), net.join_behind(firewall)]
        leave = ("validator", "leave", "--dry-run")
        warning = "a removal may have to wait: no link between"
        with firewall:
            net.decide(*(f"validators add {node.node_id} 100" for node in new))
            for node in (founder, other):
                doctor_row(node, "links", warning, *(each.node_id[:6] for each in closed))
            assert warning in command(other, *leave)[1]
            assert warning in command(
                founder, "--keys", net.keys, "proposal", "submit", "--as", MEMBER, "--yes",
                "--type", "constitutional", "--title", "Three",
                f"--action=validators remove {other.node_id}")[1]

            epoch = int(founder.status()["epoch"])
            code, text = command(other, "validator", "leave", "--yes")
            assert code == 0 and "keep this node running" in text
            for seconds in (0, 3600):
                net.move_on(seconds)
                net.propose(MEMBER, founder)
                for node in (founder, other):
                    doctor_row(node, "links", "a removal waits: no link between",
                               *(each.node_id[:6] for each in closed))
                assert int(founder.status()["epoch"]) == epoch
            assert command(other, "validator", "can-stop")[0] == 6
            assert "its removal is already decided" in command(other, *leave)[1]

            firewall.heal()
            wait_online([founder, *closed], size=3)
            wait_until("the former validator can stop", 60,
                       lambda: command(other, "validator", "can-stop")[0] == 0)
            other.stop()
            net.propose(MEMBER, founder)


@pytest.mark.slow
def test_seats_count_links_through_sentries(context):
    """Every quorum of the new set needs the relayed links of a hidden node."""
    with Grown(context) as net:
        founder = net.nodes[0]
        other, hidden, sentry = (net.join(founder) for _ in range(3))
        reconfigure(net, sentry, f"sentry_for: [{hidden.node_id}]")
        reconfigure(net, hidden, f"sentries: [{address(sentry)}]")
        net.decide(*(f"validators add {node.node_id} 100" for node in (other, hidden)))
        wait_online([founder, other, hidden], size=3)
        net.propose(MEMBER, hidden)
