"""Steps of an office's election on a network with a stepped clock."""

import time

from lib import elections
from lib.app import run


def open_voting(net, number):
    """Move the clock to the end of the nominations."""
    row = net.nodes[0].rpc("proposal.get", proposal=number)
    net.move_on(int(row["voting_start_ms"]) / 1000 - time.time() - net.ahead + 1)
    net.wait_state(number, "voting")


def decide(net, number, **ballots):
    """Cast each voter's marks, and wait until the winners are seated."""
    for voter, marks in ballots.items():
        elections.vote(net.nodes[0], number, voter, *marks.split())
    net.end_vote(number)
    net.wait_state(number, "executed")


def board(net):
    return [row for row in run(net, "office", "list") if row["office"] == "Board"]
