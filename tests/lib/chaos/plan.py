"""The sequence of disturbances, as a pure function of the seed.

A round has a fault of one node, and may overlap it with a planned change and with
an outage of the whole network. Every cycle of rounds contains every kind of
disturbance, except that only the first cycle upgrades the protocol."""

import dataclasses
import itertools
import random

from lib.chaos.cluster import FIRST_OBSERVER, NODES, PRUNING

# Names of the methods of `Faults` and `Changes`.
NODE_FAULTS = ["kill", "freeze", "cut_off", "delay", "disconnect", "wipe", "restore",
               "lose_disk"]
OUTAGES = ["kill_all", "kill_all", "partition"]
CHANGES = ["set_weight", "set_weight", "join"]
ROUNDS_PER_CYCLE = len(NODE_FAULTS)
# The upgrade is scheduled early in its cycle, so that it activates during faults.
UPGRADE_ROUNDS = 3


@dataclasses.dataclass
class Round:
    change: tuple | None  # The method and its arguments.
    fault: str
    node: int
    outage: str | None
    # Whether the outage comes after the fault, while the node is recovering.
    outage_in_recovery: bool
    # Pauses in seconds: before the fault and the outage, and during each of them.
    lead_s: float
    fault_s: float
    outage_s: float


def spread(chance, items, count):
    """A list of `count` entries that has the items at random positions."""
    return chance.sample(items + [None] * (count - len(items)), count)


def cycles(seed):
    """Yield lists of rounds without end."""
    chance = random.Random(seed)
    observer = FIRST_OBSERVER
    for number in itertools.count():
        faults = chance.sample(NODE_FAULTS, ROUNDS_PER_CYCLE)
        # Signing-history recovery needs all other validators online.
        outages = spread(chance, OUTAGES, ROUNDS_PER_CYCLE - 1)
        outages.insert(faults.index("lose_disk"), None)
        changes = spread(chance, CHANGES, ROUNDS_PER_CYCLE - 1)
        changes.insert(chance.randrange(UPGRADE_ROUNDS), None if number else "upgrade")
        rounds = []
        for name, fault, outage in zip(changes, faults, outages, strict=True):
            # The set alternates between four and five validators. Its weights
            # are close enough that any one validator may fail.
            if name != "set_weight":
                change = name and (name,)
            elif observer is None:
                observer = chance.choice(PRUNING)
                change = (name, observer, 0)
            else:
                change, observer = (name, observer, chance.randint(90, 110)), None
            # A wipe would turn an archive into a node without old blocks.
            candidates = [index for index in (PRUNING if fault == "wipe" else NODES)
                          if index != observer]
            rounds.append(Round(
                change, fault, chance.choice(candidates), outage,
                outage_in_recovery=chance.random() < 0.5, lead_s=chance.uniform(0, 1.2),
                fault_s=chance.uniform(0.2, 2), outage_s=chance.uniform(0.2, 3)))
        yield rounds
