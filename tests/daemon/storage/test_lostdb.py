"""Loss of a validator's database while members are voting."""

from lib.backups import NOT_THERE, lose_database
from lib.faults import load, nobody_contradicts, settle, start
from lib.network import wait_until

# The number of views that consensus keeps. With more blocks than this, the views
# in the sign log lie beyond the window of a node that restarts from the genesis.
WINDOW = 512


def fill_window(net):
    """Produce more blocks than the window has views."""
    while net.nodes[0].height() <= WINDOW:
        net.cli("load", "--network", net.folder, "--rate", "200",
                "--seconds", "5", expect=0)


def end_all(net, victim):
    """Kill all validators, the victim after it has signed in a view that cannot end
    without its votes."""
    first, last = [node for node in net.nodes if node is not victim]
    victim.cli("log", "level", "consensus=debug", expect=0)
    first.kill()
    wait_until(f"{victim.name} nullifies a view", 30,
               lambda: "nullify done" in victim.log())
    victim.kill()
    last.kill()


def test_lostdb_all_killed(context):
    """When all three validators are killed under load and one loses its database but
    keeps its sign log, ballots are finalised again and no validator double-signs."""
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
