"""Seeded votes with delegations, and comparisons of printed figures with the tally."""

import os
import random
import subprocess
from collections.abc import Iterable
from typing import Any

from lib.app import HOSTILE, PARAMS, account
from lib.assertions import expect
from lib.basics import choose_seed
from lib.club import Club

Json = dict[str, Any]
CHOICES = ("for", "against", "abstain")
NAMES = ("ana", "ben", "cho", "dev", "eva", "fay", "gus", "hal", "ida")
# The mechanisms 1 to 4 are assigned to these types.
TYPES = ("standard", "technical", "constitutional", "parameter")
RESOLUTION = "The board may sell the van for at least 4,000 EUR."
DESCRIPTION = "The van has not been used since March."


class Votes(Club):
    """A network with one open vote for each of its mechanisms. The seed chooses stakes, roles
    and choices. Every seed has a chain of delegations, overrides and a changed ballot; with
    tokens there are also a limited delegation and a cap."""

    def __init__(self, context: Any, heads: bool) -> None:
        seed = choose_seed()
        self.chance = chance = random.Random(seed)
        self.heads = heads
        if heads:
            super().__init__(context, voters=[(name, 1, 0) for name in NAMES], params=PARAMS,
                             preset="members", registrars="ana", council="threshold=1 ben")
        else:
            super().__init__(
                context,
                voters=[(name, chance.randrange(200000, 400000), chance.randrange(100, 900))
                        for name in NAMES],
                params=[*PARAMS, "standard.carry_cap_bp=1000",
                        *(f"{kind}.mechanism={i}" for i, kind in enumerate(TYPES, 1))])
        self.url = self.net.up["nodes"][0]["http"]
        self.roles = chance.sample(NAMES, len(NAMES))
        self.delegate = account(self.net, self.roles[0])
        for principal, target in (1, 0), (2, 1), (3, 2), (5, 4), (7, chance.choice((0, 3, 8))):
            self.run("delegate", "set", self.roles[target], "--as", self.roles[principal])
        if not heads:
            self.run("delegate", "set", self.roles[4], "--amount", "1234.567891",
                     "--as", self.roles[6])
        self.numbers = [self.propose(kind) for kind in (TYPES[:1] if heads else TYPES)]
        self.cast(0, 4)

    def propose(self, kind: str) -> int:
        number: int = self.run(
            "proposal", "submit", "--as", "ana", "--type", kind,
            "--title", f"Sell the van {HOSTILE}", "--description", DESCRIPTION,
            "--action", f"text {RESOLUTION}")["proposal"]
        self.net.wait_state(number, "voting")
        return number

    def cast(self, *roles: int) -> None:
        for role in roles:
            self.run("vote", *(word for number in self.numbers
                               for word in (number, self.chance.choice(CHOICES))),
                     "--as", self.roles[role])

    def override(self) -> None:
        """Take power from both delegates, of whom only the second votes again."""
        self.cast(2, 5, 4, *self.chance.sample((6, 7, 8), 1))

    def end(self) -> None:
        for number in self.numbers:
            self.net.end_vote(number)

    def output(self, form: str, *words: object) -> str:
        """Run a command whose arguments name the node, if it needs one."""
        done = subprocess.run(
            [os.path.join(self.net.build, "bcai-gov"), "-o", form, *map(str, words),
             "--data-dir", str(self.folder / "auditor")],
            env={**os.environ, **self.net.clock.environment, "no_proxy": "*"},
            stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", timeout=120,
            check=False)
        expect(f"{words}: {done.stdout}{done.stderr}", done.returncode, 0)
        return done.stdout

    def tallies(self) -> dict[int, Json]:
        found = {number: self.node.rpc("tally.get", proposal=number) for number in self.numbers}
        expect("mechanisms with delegated votes", len(
            {each["mechanism"] for each in found.values() if total(each, "delegated")}), len(found))
        return found

    def received(self, tally: Json) -> int:
        """The delegated power that counts with the first delegate's ballot."""
        row, = (row for row in tally["carriers"] if row["account"] == self.delegate)
        return int(row["counted"])


def total(tally: Json, field: str = "weight") -> int:
    return sum(int(tally["choices"][choice][field]) for choice in CHOICES)


def share(tally: Json, power: int, unit: int = 10000) -> int:
    """A share of all voting power, rounded down; by default in basis points."""
    return power * unit // int(tally["eligible"]["weight"])


def expect_sums(what: str, rows: Iterable[Json], tally: Json) -> None:
    sums = {choice: dict.fromkeys(("voters", "direct", "delegated", "weight"), 0)
            for choice in CHOICES}
    for row in rows:
        # CSV protects long numbers from rounding with an apostrophe.
        own, delegated = (int(str(row.get(name) or 0).lstrip("'"))
                          for name in ("weight", "delegated"))
        for name, value in zip(sums["for"], (1, own, delegated, own + delegated), strict=True):
            sums[row["choice"]][name] += value
    expect(f"{what}, {tally['mechanism']}, {tally['state']}", sums,
           {choice: {name: int(tally["choices"][choice][name]) for name in sums[choice]}
            for choice in CHOICES})
