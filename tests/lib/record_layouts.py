"""The state records in a vote record, as lists of named fields that can be altered.

A layout must cover its record exactly, so a new field is an error until it has a name here.
"""

import dataclasses
import re
from collections.abc import Callable
from typing import Any

from lib import wallet
from lib.context import SOURCE
from lib.receipts import Reader

CONDITIONS = {int(tag): name for tag, name in re.findall(
    r"X\((\d+), \w+, (\w+),", (SOURCE / "src/governance/authority/conditions.h").read_text())}
CHOICES = "for", "against", "abstain", "hidden"
UNITS = "stake", "quadratic", "reputation"
PUBLIC_FORMAT, HIDDEN_FORMAT, WITH_CONDITIONS = 4, 5, 2
HAS_NAME, HAS_KEYS = 16, 32
HIDDEN_BYTES = 128


@dataclasses.dataclass
class Field:
    """`name` may end with a qualifier in brackets, which does not affect its classification."""

    name: str
    value: Any
    encode: Callable[[Any], bytes]


class Record:
    """A decoded record. Indexing by a name reads or writes the first field of that name."""

    def __init__(self, letter: str, data: bytes) -> None:
        self.fields: list[Field] = []
        self.reader = Reader(data)
        LAYOUTS[letter](self)
        assert bytes(self) == data, f"record {letter} has a field that its layout lacks"

    def __bytes__(self) -> bytes:
        return b"".join(field.encode(field.value) for field in self.fields)

    def __contains__(self, name: str) -> bool:
        return any(field.name == name for field in self.fields)

    def __getitem__(self, name: str) -> Any:
        return next(field for field in self.fields if field.name == name).value

    def __setitem__(self, name: str, value: Any) -> None:
        next(field for field in self.fields if field.name == name).value = value

    def add(self, name: str, value: Any, encode: Callable[[Any], bytes]) -> Any:
        """Append a field, and return its value."""
        self.fields.append(Field(name, value, encode))
        return value

    def fixed(self, size: int, names: str) -> Any:
        """Read big-endian integers, and return the last value."""
        return [self.add(name, self.reader.number(size), lambda value: wallet.fixed(value % 256**size, size))
                for name in names.split()][-1]

    def varints(self, names: str) -> Any:
        """Read variable-length integers, and return the last value."""
        return [self.add(name, self.reader.varint(), wallet.number) for name in names.split()][-1]

    def raw(self, size: int, names: str) -> None:
        """Read byte strings of one size."""
        for name in names.split():
            self.add(name, self.reader.take(size), bytes)

    def sized(self, prefix: int, name: str) -> None:
        """Read a byte string after its length, which has `prefix` bytes, or is a varint for 0."""
        size = self.reader.number(prefix) if prefix else self.reader.varint()
        self.add(name, self.reader.take(size),
                 lambda value: (wallet.fixed(len(value), prefix) if prefix else wallet.number(len(value))) + value)

    def rest(self, name: str, size: int) -> None:
        """Read the remaining bytes in pieces of at most `size`."""
        while self.reader.data:
            self.raw(min(size, len(self.reader.data)), f"{name}[{len(self.fields)}]")


def conditions(r: Record) -> None:
    """Read the format and the conditions, with 0 for each absent condition: authority.md 3."""
    version, present = r.reader.number(1), {}
    while version > HIDDEN_FORMAT and (tag := r.reader.number(1)):
        present[tag] = r.reader.number(8)
    assert present.keys() <= CONDITIONS.keys()

    def exist() -> bool:
        return any(field.value for field in r.fields[1:1 + len(CONDITIONS)])
    r.add("format", version - WITH_CONDITIONS * bool(present), lambda value: bytes([value + WITH_CONDITIONS * exist()]))
    for tag, name in CONDITIONS.items():
        r.add(name, present.get(tag, 0),
              lambda value, tag=tag: bytes([tag]) + wallet.fixed(value) if value else b"")  # type: ignore[misc]
    r.add("", None, lambda _: b"\0" * exist())


def power(r: Record, name: str, choice: str = "") -> None:
    """Read a sum of voting power. Only delegated power has no number of voters."""
    r.fixed(8, " ".join(f"{name}[{choice}.{unit}]" for unit in UNITS))
    if name != "carried":
        r.fixed(4, f"{name}[{choice}.voters]")


def thresholds(r: Record) -> None:
    """Read one set of thresholds."""
    r.fixed(1, "mechanism weights[stake] weights[reputation] flags")
    r.fixed(2, "quorum_bp approval_bp floor_bp")


def proposal(r: Record) -> None:
    """Read `P`: governance.md 9, hidden-votes.md 6.1 and elections.md 1.6."""
    conditions(r)
    r.raw(32, "id text_hash actions_hash")
    for size, names in (1, "action_count"), (4, "proposer"), (8, "nonce"), (1, "type state reason"):
        r.fixed(size, names)
    thresholds(r)
    for size, names in (
            (2, "carry_cap_bp"), (1, "depth"),
            (8, "periods[delay] periods[voting] periods[late] periods[timelock] min_stake times[created] times[expires]"),
            (8, "times[submitted] times[start] times[end] times[ended] deposit burnt proposer_stake"), (4, "ratifies"),
            (1, "overridden"), (8, "times[execution]"), (1, "on_chain"), (4, "failure"), (8, "snapshot_height"),
            (4, "snapshot_epoch")):
        r.fixed(size, names)
    power(r, "total")
    for name in "own", "carried":
        for choice in CHOICES[:3]:
            power(r, name, choice)
    if r["format"] == HIDDEN_FORMAT:
        r.fixed(1, "privacy")
        r.raw(32, "vote_key")
        power(r, "own", "hidden")
        power(r, "carried", "hidden")
    if r.reader.data:
        r.fixed(8, "times[starts] times[ends]")
        r.fixed(4, "appeals")
    if r.reader.data:
        r.fixed(8, "times[electorate]")
    if r.reader.data:
        for size, names in (1, "method"), (2, "options seats"), (1, "office"):
            r.fixed(size, names)
        r.raw(32, "consented declined winners")


def ballot(r: Record) -> None:
    """Read `B`."""
    r.fixed(1, "choice changes")
    r.varints("position nonce height stake reputation")
    r.sized(0, "reason")
    if r.reader.data:
        r.sized(0, "marks")
    if r.reader.data:
        r.fixed(1, "spoiled")
        r.varints("signer")
        r.raw(HIDDEN_BYTES, "ciphertext")


def closed(r: Record) -> None:
    """Read `b`."""
    r.raw(32, "root")
    r.fixed(4, "ballots carried")
    for _ in range(r.fixed(1, "carriers[count]")):
        r.raw(29, "carriers")


def account(r: Record) -> None:
    """Read `A`. Verifiers use nothing of the profile but the time of the name."""
    r.raw(32, "key")
    flags = r.fixed(1, "flags")
    r.varints("history[birth] history[funder] history[snapshot] power[stake] power[reputation] power[epoch]")
    for width in 2, 4:
        for _ in range(width * r.varints("history[count]")):
            r.varints("history")
    if flags & HAS_NAME:
        r.sized(1, "name")
    for _ in range(r.fixed(1, "former_key[count]") if flags & HAS_KEYS else 0):
        r.raw(32, "former_key")
        r.varints("history[height] history[proposals]")
    r.rest("profile", 64)


def replacement(r: Record) -> None:
    """Read `a`, for the replacement of a key."""
    r.fixed(1, "kind course[state]")
    r.varints("course[author] course[nonce] course[created] course[due] course[failure] course[appeal] course[own]")
    for _ in range(r.fixed(1, "course[approvals]")):
        r.varints("course")
    r.sized(4, "course[ground]")
    r.varints("member")
    r.raw(32, "course[old_key] new_key")
    r.rest("course", 64)


def summary(r: Record) -> None:
    """Read `x`."""
    r.sized(4, "title")
    r.fixed(1, "flags")
    r.rest("reason_hash", 32)


def texts(r: Record) -> None:
    """Read `X`."""
    r.sized(4, "title")
    r.sized(4, "description")


def progress(r: Record) -> None:
    """Read `l`."""
    r.sized(2, "tie_order")
    r.fixed(8, "work")
    if r.fixed(1, "counted"):
        r.sized(2, "winners")
        r.raw(32, "result_hash")
    r.rest("shortfalls", 64)


def terms(r: Record) -> None:
    """Read `m`."""
    r.fixed(2, "min_support_bp")
    r.raw(32, "opening_block")


def trustees(r: Record) -> None:
    """Read `k`: hidden-votes.md 6.2."""
    for size, names in (1, "phase"), (8, "deadline"), (4, "opened spoiled"), (1, "credit"):
        r.fixed(size, names)
    count = r.fixed(1, "count")
    r.fixed(1, "threshold attempt")
    r.raw(32, "id")
    for _ in range(count):
        r.fixed(4, "trustee[account]")
        r.raw(32, "trustee[key]")
        r.fixed(1, "number trustee[fault] sent")
    r.rest("messages", 32)


def part_hashes(r: Record) -> None:
    """Read `n`."""
    r.fixed(1, "parts")
    r.rest("hashes", 32)


def minutes(r: Record) -> None:
    """Read `v`."""
    count = r.varints("height proxies[count]")
    for _ in range(r.varints("flags vetoes[cast] vetoes[needed] canceller vetoes[unusable]")):
        r.varints("vetoes")
    for _ in range(count):
        r.varints("proxies[principal] proxies[holder]")


def further(r: Record) -> None:
    """Read `1`."""
    for _ in range(r.fixed(1, "count")):
        thresholds(r)


def review(r: Record) -> None:
    """Read `2`."""
    r.fixed(4, "established recent")
    r.fixed(8, "times[until] times[timelock]")
    r.fixed(4, "appeals[own] appeals[general] appeals[upheld]")


LAYOUTS: dict[str, Callable[[Record], Any]] = {
    "P": proposal, "B": ballot, "C": lambda r: r.varints(" ".join(UNITS)), "b": closed, "A": account, "a": replacement,
    "X": texts, "x": summary, "Y": lambda r: r.raw(len(r.reader.data), "actions"), "l": progress, "m": terms,
    "k": trustees, "n": part_hashes, "v": minutes, "1": further, "2": review,
}
