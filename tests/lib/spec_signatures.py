"""A second verifier of the signatures in a vote record, written only from doc/spec.

It implements proofs.md 6.11 and 6.12. It does not verify the certificates, the paths of the
state records or the count.
"""

import enum
import functools
import re
from typing import Any, NamedTuple

from lib import wallet
from lib.context import SOURCE
from lib.genesis import later_parameters, parameters
from lib.receipts import Reader, check_signature, expect, fields, genesis_hash

Message = dict[str, Any]

FOR, HIDDEN = 1, 4
FULL, CONDITIONAL = 1, 2
ONE_VOTE_PER_MEMBER = 5
SECRET = 2
REPLACEMENT = 3
PENDING_NONCE = 2**63

# The fields of tx.proto, with their default values.
SIGNED_TX = {1: ("body", b""), 2: ("signature", b"")}
BODY = {1: ("account", b""), 2: ("nonce", 0), 3: ("valid_until_ms", 0), 14: ("vote", b""), 15: ("delegate", b"")}
VOTE = {1: ("ballots", ()), 2: ("ids_hash", b"")}
BALLOT = {1: ("proposal", 0), 2: ("choice", 0), 3: ("reason", b""), 4: ("id", b""), 5: ("marks", b""),
          6: ("hidden", b"")}
DELEGATE = {1: ("kind", 0), 2: ("target", b""), 3: ("types", b""), 4: ("amount", 0), 5: ("expires_ms", 0)}


class Check(enum.IntEnum):
    """The result of a check that did not fail. Several checks combine to their minimum."""

    UNPROVEN = 0
    OTHER_KEY = 1
    PASSED = 2


# --- Transactions: transactions.md 2 and 3

def encode(schema: dict[int, Any], message: Message) -> bytes:
    data = b""
    for tag, (name, default) in schema.items():
        if default == ():
            data += b"".join(wallet.field_bytes(tag, item, True) for item in message[name])
        else:
            data += (wallet.field_number if default == 0 else wallet.field_bytes)(tag, message[name])
    return data


def decode(schema: dict[int, Any], data: bytes) -> Message:
    message = dict(schema.values())
    for tag, value in fields(data):
        expect(tag in schema, "unexpected field")
        name, default = schema[tag]
        expect(is_unsigned(value, 64) if default == 0 else isinstance(value, bytes), "wrong field type")
        message[name] = (*message[name], value) if default == () else value
    expect(encode(schema, message) == data, "the encoding is not canonical")
    return message


def is_unsigned(value: Any, bits: int) -> bool:
    return isinstance(value, int) and not isinstance(value, bool) and 0 <= value < 1 << bits


def from_decimal(value: Any) -> Any:
    return int(value) if isinstance(value, str) and re.fullmatch("[0-9]+", value) else value


def account_index(value: Any) -> int:
    expect(is_unsigned(from_decimal(value), 24), "invalid account index")
    return int(value)


def list_or_empty(value: Any) -> list[Any]:
    return value if isinstance(value, list) else []


def from_hex(text: Any) -> bytes:
    expect(isinstance(text, str) and re.fullmatch("[0-9a-fA-F]*", text), "invalid hex")
    return bytes.fromhex(text)


@functools.cache
def signed_body(raw: bytes, genesis: bytes) -> Message:
    expect(len(raw) <= 65536, "the transaction is too large")
    tx = decode(SIGNED_TX, raw)
    body = decode(BODY, tx["body"])
    expect(len(body["account"]) == 32 and len(tx["signature"]) == 64, "wrong size of key or signature")
    expect(bool(body["vote"]) != bool(body["delegate"]), "not exactly one payload")
    check_signature(body["account"], wallet.tx_id(genesis, tx["body"]), tx["signature"])
    return body


def decode_ballot(data: bytes) -> Message:
    ballot = decode(BALLOT, data)
    expect(is_unsigned(ballot["proposal"], 32) and len(ballot["id"]) in (0, 32), "invalid proposal")
    expect(len(ballot["reason"]) <= 1024 and not re.search(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]", ballot["reason"].decode()),
           "invalid reason")
    if ballot["choice"] == HIDDEN:
        expect(len(ballot["hidden"]) == 164 and ballot["id"] and not ballot["reason"], "invalid hidden ballot")
    else:
        expect(FOR <= ballot["choice"] < HIDDEN and not ballot["hidden"], "invalid choice")
    reader, marks = Reader(ballot["marks"]), {}
    while reader.data:
        option = reader.number(1) + 1
        marks[option] = reader.varint()
        expect(ballot["choice"] == FOR and 0 < marks[option] < 2**32, "invalid mark")
    expect(wallet.marks(marks) == ballot["marks"], "the marks are not canonical")
    return ballot


# --- State records: governance.md 9 and 21, members.md 10, hidden-votes.md 6

def varints(reader: Reader, count: int) -> list[int]:
    return [reader.varint() for _ in range(count)]


class Proposal:
    """The fields of `P` on which the signatures depend."""

    def __init__(self, data: bytes) -> None:
        reader = Reader(data)
        version = reader.number(1)
        expect(4 <= version <= 7, "unknown format of P")
        while version >= 6 and reader.number(1):  # Conditions: authority.md 3
            reader.take(8)
        self.id = reader.take(32)
        reader.take(2 * 32 + 1 + 4 + 8)
        self.type, _, _, self.mechanism = reader.take(4)
        reader.take(3 + 4 * 2)
        self.depth = reader.number(1)
        reader.take(5 * 8 + 3 * 8)
        self.start_ms = reader.number(8)
        reader.take(5 * 8 + 4 + 1 + 8 + 1 + 4 + 12 + 4 * 28 + 3 * 24)
        self.privacy, self.key = (reader.number(1), reader.take(32)) if version in (5, 7) else (0, b"")


class Ballot(NamedTuple):
    nonce: int
    signer: int
    contents: Message  # The fields that the signed ballot must have.


def read_ballot(data: bytes, voter: int, proposal: Proposal) -> Ballot:
    reader = Reader(data)
    choice, _ = reader.take(2)
    _, nonce, _, stake, _ = varints(reader, 5)
    expect(stake == 1 or proposal.mechanism != ONE_VOTE_PER_MEMBER, "a member does not have exactly one vote")
    reason = reader.take(reader.varint())
    marks = reader.take(reader.varint()) if reader.data else b""
    if not proposal.privacy:
        return Ballot(nonce, voter, {"choice": choice, "marks": marks, "reason": reason})
    reader.take(1)
    return Ballot(nonce, reader.varint(), {"hidden": proposal.key + wallet.fixed(voter, 4) + reader.take(128)})


def former_keys(account: bytes) -> list[bytes]:
    reader, keys = Reader(account[32:]), []
    flags = reader.number(1)
    varints(reader, 6)
    varints(reader, 2 * reader.varint())  # Lots
    varints(reader, 4 * reader.varint())  # Versions
    if flags & 16:
        reader.name()
    for _ in range(reader.number(1) if flags & 32 else 0):
        keys.append(reader.take(32))
        varints(reader, 2)
    return keys


def is_replacement(act: bytes, account: int, key: bytes) -> bool:
    reader = Reader(act[2:])
    varints(reader, 7)
    varints(reader, reader.number(1))
    reader.blob()
    return bool(act[0] == REPLACEMENT and reader.varint() == account and reader.take(64)[32:] == key)


def read_proxies(minutes: bytes) -> dict[int, int]:
    reader = Reader(minutes)
    count = varints(reader, 6)[1]
    varints(reader, reader.varint())
    return {reader.varint(): reader.varint() for _ in range(count)}


@functools.cache
def has_token(head: bytes) -> bool:
    """Whether the genesis sets `power.token`: ledger.md 9."""
    reader, spec = Reader(head), SOURCE / "doc" / "spec"
    protocol = reader.number(4) if reader.number(1) > 1 else 1
    reader.name()
    reader.take(8)
    reader.take(8 * reader.number(2))
    names = [name for name, _ in parameters(spec)[1] + later_parameters(spec, protocol)]
    return bool({name: reader.number(8) for name in names[:reader.number(2)]}.get("power.token"))


# --- Verification: proofs.md 6.12

class Record:
    """A vote record whose state records are taken as proven."""

    def __init__(self, file: Message, number: int, genesis: bytes) -> None:
        head = from_hex(file["head"])
        expect(genesis_hash(head, from_hex(file["accounts_hash"])) == genesis, "wrong network")
        self.file, self.number, self.genesis, self.has_token = file, number, genesis, has_token(head)
        self.state = {from_hex(row["key"]): from_hex(row["value"] or "")
                      for proof in file["proofs"] for row in proof["records"]}
        self.proposal = Proposal(self.get(b"P", number))
        self.is_equal = self.proposal.mechanism == ONE_VOTE_PER_MEMBER
        self.ballots = {voter: read_ballot(value, voter, self.proposal) for voter, value in self.closed(b"B").items()}
        self.carried = {voter: Reader(value).varint() for voter, value in self.closed(b"C").items()
                        if voter in self.ballots}
        minutes = self.get(b"v", number)
        self.holders = read_proxies(minutes) if minutes else {}

    def get(self, letter: bytes, index: int) -> bytes:
        return self.state.get(letter + wallet.fixed(index, 4), b"")

    def closed(self, letter: bytes) -> dict[int, bytes]:
        return {int(row["key"][-8:], 16): from_hex(row["value"]) for row in self.file["closed"]
                if from_hex(row["key"])[:1] == letter}

    def proxy(self, voter: int) -> int | None:
        if voter not in self.ballots:
            return self.holders.get(voter)
        signer = self.ballots[voter].signer
        return None if signer == voter else signer

    def check_key(self, key: bytes, index: int, pending_row: Message | None = None) -> Check:
        account = self.get(b"A", index)
        if account[:32] == key:
            return Check.PASSED
        if account and key in former_keys(account):
            return Check.OTHER_KEY
        if self.has_token and self.get(b"f", index)[:32] == key:
            return Check.PASSED
        if self.has_token and self.state.get(b"K" + key) == wallet.fixed(index, 4):
            return Check.OTHER_KEY
        if self.has_token or not account:
            return Check.UNPROVEN
        if pending_row is None:
            raise ValueError("the key does not belong to the account")
        number = from_decimal(pending_row.get("act"))
        act = self.get(b"a", number) if is_unsigned(number, 32) else b""
        if not act:
            return Check.UNPROVEN
        expect(is_replacement(act, pending_row["voter"], key), "the act does not name the key")
        return Check.OTHER_KEY

    def check_ballot(self, row: Message) -> Check:
        if "ballot" not in row:
            return Check.UNPROVEN
        expect(row["voter"] in self.ballots, "the voter has no ballot")
        counted, body = self.ballots[row["voter"]], signed_body(from_hex(row["ballot"]), self.genesis)
        expect(body["nonce"] == counted.nonce, "wrong nonce")
        vote = decode(VOTE, body["vote"])
        ballots = [decode_ballot(data) for data in vote["ballots"]]
        expect(len(ballots) <= 128, "too many ballots")
        expect(any(ballot["proposal"] == self.number and ballot["id"] in (b"", self.proposal.id) and
                   counted.contents.items() <= ballot.items() for ballot in ballots), "no ballot matches")
        if vote["ids_hash"]:
            expect(not any(ballot["id"] for ballot in ballots), "both an id and ids_hash")
            ids = [self.proposal.id if ballot["proposal"] == self.number else
                   from_hex(self.file["proposal_ids"][str(ballot["proposal"])]) for ballot in ballots]
            expect({len(each) for each in ids} == {32} and wallet.ids_hash(ids) == vote["ids_hash"], "wrong ids_hash")
        return self.check_key(body["account"], counted.signer, row if counted.nonce >= PENDING_NONCE else None)

    def check_hop(self, hop: Message, target: int) -> Check:
        body = signed_body(from_hex(hop["tx"]), self.genesis)
        grant = decode(DELEGATE, body["delegate"])
        types = list(grant["types"])
        expect(len(grant["target"]) == 32 and not grant["amount"] and types == sorted(set(types) & set(range(1, 8))),
               "invalid delegation")
        expect(grant["kind"] == (CONDITIONAL if types else FULL), "wrong kind of delegation")
        expect(not types or self.proposal.type in types, "the delegation is for other types")
        expect(not 0 < grant["expires_ms"] <= self.proposal.start_ms, "the delegation had expired")
        return min(self.check_key(body["account"], int(hop["from"])), self.check_key(grant["target"], target))

    def check_path(self, row: Message) -> Check:
        proxy, hops = self.proxy(row["voter"]), list_or_empty(row.get("delegations"))
        if not self.is_equal or proxy is None or not hops:
            return Check.UNPROVEN
        first, *later = (account_index(hop["from"]) for hop in hops)
        expect(first == row["voter"], "the path starts at another account")
        expect(self.ballots.keys().isdisjoint(later), "the path passes a voter")
        expect(len(hops) <= self.proposal.depth and not (later and self.proposal.privacy == SECRET),
               "the path is too long")
        return min(self.check_hop(hop, target) for hop, target in zip(hops, [*later, proxy], strict=True))

    def report(self) -> Message:
        rows = [{**row, "voter": account_index(row["voter"])} for row in list_or_empty(self.file.get("signatures"))]
        expect(len({row["voter"] for row in rows}) == len(rows), "repeated voter")
        remaining, signed_ballots, signed_paths, other_keys = dict(self.carried), 0, 0, []
        for row in rows:
            voter, ballot, path = row["voter"], self.check_ballot(row), self.check_path(row)
            signed_paths += bool(path)
            if voter in self.ballots:
                result = ballot if self.proxy(voter) is None else min(ballot, path)
                signed_ballots += bool(result)
            else:
                result = path
                if path:
                    expect(remaining.get(self.holders[voter]), "the proxy carried fewer votes")
                    remaining[self.holders[voter]] -= 1
            if result == Check.OTHER_KEY:
                other_keys.append(voter)
        delegations = sum(self.proxy(voter) is not None for voter in self.ballots) + sum(self.carried.values())
        return {"ballots": len(self.ballots), "signed_ballots": signed_ballots,
                "delegations": delegations if self.is_equal else 0, "signed_delegations": signed_paths,
                "other_keys": sorted(other_keys)}


def verify(file: Message, number: int, genesis: bytes) -> Message:
    """The result fields of proofs.md 6.12. Raises ValueError if the file is invalid."""
    try:
        return Record(file, number, genesis).report()
    except (LookupError, TypeError) as error:
        raise ValueError(f"malformed record: {error!r}") from error


def is_complete(report: Message) -> bool:
    return all(report[name] == report[f"signed_{name}"] for name in ("ballots", "delegations"))
