"""A network with enough voters that ended votes are stored in pages."""

from lib import invariants
from lib.clock import Clock

PEOPLE = [(f"p{i}", 20000 + 2 ** i % 9973, 10) for i in range(40)]
NAMES = [name for name, _, _ in PEOPLE]
VOTERS = NAMES[:32]
PARAMS = ["standard.delay_ms=0", "standard.voting_ms=600000",
          "technical.delay_ms=0", "technical.voting_ms=600000",
          "technical.timelock_ms=0", "proposal.deposit=0",
          "consensus.heartbeat_ms=100"]


def network(context, *params, **options):
    return context.network(voters=PEOPLE, clock=Clock(context),
                           params=[*PARAMS, *params], **options)


def open_votes(net, count):
    """Open `count` votes and cast ballots. The first vote gets more ballots
    than fit into one message."""
    node = net.nodes[0]
    for i, name in enumerate(NAMES[len(VOTERS):]):
        node.cli("delegate", "set", VOTERS[i % 7], "--as", name, expect=0)
    numbers = [net.propose(name) for name in NAMES[:count]]
    net.wait_state(numbers[-1], "voting")
    net.vote([str(numbers[0]), "for", "--reason", "why " * 249 + "not"], VOTERS)
    for step, choice in (1, "for"), (2, "against"), (3, "abstain"):
        net.vote([word for number in numbers[1::step]
                  for word in (str(number), choice)], VOTERS[:9:step])
    invariants.height_everywhere(net.alive)
    return numbers


def end_votes(net, numbers):
    for number in reversed(numbers):
        net.end_vote(number)
    invariants.height_everywhere(net.alive)


def answers(node, numbers):
    """The node's responses about these votes, without the proposals' states."""
    def cli(*words):
        return node.cli(*words, expect=0).data

    return {
        "lists": [cli("vote", "list", str(number)) for number in numbers],
        "carriers": [node.rpc("tally.get", proposal=number)["carriers"]
                     for number in numbers],
        "voters": [[{**row, "state": None}
                    for row in cli("voter", "ballots", name)]
                   for name in NAMES[::6]],
        "voted": [cli("voter", "show", name)["participation"]["voted"]
                  for name in NAMES[::6]],
        "ballots": cli("stats")["ballots"],
    }
