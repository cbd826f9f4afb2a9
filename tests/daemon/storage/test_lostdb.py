"""Databases that are gone while votes go on."""

from lib.backups import NOT_THERE, lose_database
from lib.faults import load, nobody_contradicts, settle, start
from lib.network import wait_until

# More than consensus keeps: what the sign log says is beyond its window.
WINDOW = 512


def fill_window(net):
    """More blocks than the window has views."""
    while net.nodes[0].height() <= WINDOW:
        net.cli("load", "--network", net.folder, "--rate", "200",
                "--seconds", "5", expect=0)


def end_all(net, victim):
    """Kill all, the victim after it signed in a view that cannot end without
    its votes."""
    first, last = [node for node in net.nodes if node is not victim]
    victim.cli("log", "level", "consensus=debug", expect=0)
    first.kill()
    wait_until(f"{victim.name} nullifies a view", 30,
               lambda: "nullify done" in victim.log())
    victim.kill()
    last.kill()


def test_lostdb_all_killed(context):
    """Three validators are killed under load, one loses its database and keeps
    its sign log: votes become final again, and nobody signed twice"""
    net, numbers = start(context, proposals=6, validators=3)
    fill_window(net)
    with load(net, numbers, excused=NOT_THERE) as work:
        for victim in net.nodes[:context.rounds(1, 3)]:
            work.wait_acknowledged(5)
            end_all(net, victim)
            lose_database(victim)
            for node in net.nodes:
                node.start(ready=False)
            work.wait_acknowledged(5)
    settle(net, numbers, work.acknowledged)
    nobody_contradicts(net)
