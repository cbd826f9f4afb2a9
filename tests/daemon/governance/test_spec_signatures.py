"""Agreement of `tally --record` with a second verifier: SPEC proofs 6.11 and 6.12."""

import json
import pathlib
from typing import Any

import pytest

from lib import elections, wallet
from lib import spec_signatures as spec
from lib.app import PARAMS, open_vote, run
from lib.basics import wait_until
from lib.clock import Clock
from lib.context import Context
from lib.network import Network
from lib.sealed_records import network, save
from lib.spec_signatures import Message

pytestmark = pytest.mark.slow

MEMBERS = "proxy", "near", "far", "rekeyed", "client", "lost", "absent", "registrar"
PASSES, WARNS, FAILS = "passes", "warns", "fails"


def key_of(net: Network, name: str) -> wallet.Key:
    """Read an unencrypted key file: keys.md 1."""
    return wallet.Key(pathlib.Path(net.keys, f"{name}.key").read_bytes()[48:80])


class Comparison:
    """The record of a vote, and the alterations on which a verifier gave an unexpected result."""

    def __init__(self, net: Network, number: int) -> None:
        net.end_vote(number)
        # A pending key's ballot leaves a passed proposal queued: authority.md 2.11.
        wait_until("the ballots are counted", 60,
                   lambda: net.nodes[0].rpc("proposal.get", proposal=number)["state"] not in ("decrypting", "counting"))
        self.net, self.number, self.path = net, number, pathlib.Path(net.folder, "record.json")
        self.command = save(net.nodes[0], number, self.path)
        self.genesis = bytes.fromhex(self.command[-1])
        self.file = json.loads(self.path.read_text())
        self.record = spec.Record(self.file, number, self.genesis)
        self.differences: list[str] = []

    def index(self, name: str) -> int:
        row, = self.net.nodes[0].rpc("state.proof", keys=[(b"K" + key_of(self.net, name).public).hex()])["records"]
        return int(row["value"], 16)

    def row(self, name: str) -> Message:
        index = self.index(name)
        return next(row for row in self.file["signatures"] if row["voter"] == index)

    def sign(self, name: str, payload: bytes, nonce: int = 0, genesis: bytes = b"") -> str:
        key = key_of(self.net, name)
        return str(wallet.signed_tx(key, genesis or self.genesis, wallet.tx_body(key.public, nonce, payload)).hex())

    def hop(self, name: str, target: str, kind: int = spec.FULL, **terms: Any) -> Message:
        payload = wallet.delegate(kind, key_of(self.net, target).public if target else b"", **terms)
        return {"from": self.index(name), "tx": self.sign(name, payload)}

    def check(self, case: str, verdict: str, **changes: Any) -> Message | None:
        """Run both verifiers on the record with these fields replaced. `...` removes a field."""
        file = changed(self.file, changes)
        self.path.write_text(json.dumps(file))
        try:
            report = spec.verify(file, self.number, self.genesis)
            found = PASSES if spec.is_complete(report) else WARNS
        except ValueError:
            report, found = None, FAILS
        done = self.net.cli(*self.command)
        output = done.data
        reported = output.get("signatures")
        if reported:
            reported["other_keys"].sort()
            # A ballot without an id is signed, but does not bind the text: proofs.md 6.13.
            is_complete = spec.is_complete(reported) and case != "no id"
            assert (output["proven"], done.code) == (is_complete, 0 if is_complete else 6), case
        else:
            assert "signature" in output["error"]["message"], case
        if (found, report) != (verdict, reported):
            self.differences.append(f"{case} ({verdict}): specification {report}, tally {reported or output}")
        return report

    def check_row(self, case: str, verdict: str, name: str, **changes: Any) -> None:
        old = self.row(name)
        self.check(case, verdict, signatures=[changed(row, changes) if row is old else row
                                              for row in self.file["signatures"]])

    def check_without(self, verdict: str, letter: bytes, index: int) -> None:
        key = (letter + wallet.fixed(index, 4)).hex()
        proofs = [{**proof, "records": [row for row in proof["records"] if row["key"] != key]}
                  for proof in self.file["proofs"]]
        self.check(f"no record {key}", verdict, proofs=[proof for proof in proofs if proof["records"]])


def changed(original: Message, changes: Message) -> Message:
    return {name: value for name, value in {**original, **changes}.items() if value is not ...}


def damaged(data: bytes, position: int = -1) -> bytes:
    copy = bytearray(data)
    copy[position] ^= 1
    return bytes(copy)


def hold_vote(context: Context, privacy: str, is_election: bool) -> Comparison:
    """A vote with a chain of delegations, a pending key, and a proxy whose key changes later."""
    net = context.network(
        validators=1, voters=[(name, 1, 0) for name in MEMBERS], preset="members", clock=Clock(context),
        registrars="threshold=1 registrar",
        params=[*PARAMS, "standard.privacy=7", "standard.quorum_bp=500", "standard.carry_cap_bp=10000",
                "delegation.depth=3", "members.protection=1", "register.replace_delay_ms=7776000000"])
    node = net.nodes[0]
    run(net, "delegate", "set", "proxy", "--as", "near")
    run(net, "delegate", "set", "near", "--as", "far", "--types", "standard", "--expires", "30d")
    run(net, "delegate", "set", "rekeyed", "--as", "client")
    if is_election:
        number = elections.create(node, "proxy", "approval", ["Slate", "Tiles", "Metal"], "--privacy", privacy)
        net.wait_state(number, "voting")
    else:
        number = open_vote(net, "proxy", "A motion", "--privacy", privacy)
    run(net, "key", "new", "pending")
    genesis = bytes.fromhex(node.status()["genesis_hash"])
    registrar, lost, pending = (key_of(net, name) for name in ("registrar", "lost", "pending"))
    act = wallet.register_act(spec.REPLACEMENT, member=lost.public, key=pending.public,
                              proof=wallet.possession(genesis, lost.public, pending))
    raw = wallet.signed_tx(registrar, genesis, wallet.tx_body(registrar.public, 0, act))
    assert node.rpc("tx.submit", tx=raw.hex())["result"]["code"] == 0
    for name in "proxy", "rekeyed", "pending":
        if is_election:
            elections.vote(node, number, name, 1, 3)
        else:
            run(net, "vote", number, "against", "--as", name, *(["--reason", "nö"] if privacy == "public" else []))
    run(net, "members", "replace-key", "--as", "rekeyed", "--new-key", "newer", "--yes")
    return Comparison(net, number)


def alter_rows(vote: Comparison) -> None:
    rows = vote.file["signatures"]
    vote.check("reversed rows", PASSES, signatures=rows[::-1])
    vote.check("no signatures", WARNS, signatures=..., proposal_ids=...)
    vote.check("repeated voter", FAILS, signatures=[*rows, {"voter": rows[0]["voter"]}])
    vote.check("ballot of a non-voter", FAILS, signatures=[{**vote.row("proxy"), "voter": vote.index("absent")}])
    for row in rows:
        vote.check(f"only voter {row['voter']}", WARNS, signatures=[row])
        vote.check_without(WARNS, b"A", row["voter"])


def alter_types(vote: Comparison) -> None:
    row, hop = vote.row("proxy"), vote.hop("near", "proxy")
    value: Any
    for value in None, 7, "x", {}, [7]:
        verdict = FAILS if isinstance(value, list) else WARNS
        vote.check(f"signatures {value}", verdict, signatures=value)
        vote.check(f"unused proposal_ids {value}", PASSES, proposal_ids=value)
        vote.check_row(f"ballot {value}", FAILS, "proxy", ballot=value)
        vote.check_row(f"act {value}", WARNS, "lost", act=value)
        vote.check_row(f"delegations {value}", verdict, "near", delegations=value)
    for value in ..., -1, 2**32 + row["voter"], float(row["voter"]):
        vote.check_row(f"voter {value!r}", FAILS, "proxy", voter=value)
    for change in {"tx": ...}, {"from": ...}, {"from": 2**32 + hop["from"]}:
        vote.check_row(f"hop {change}", FAILS, "near", delegations=[changed(hop, change)])
    vote.check_row("decimal voter", PASSES, "proxy", voter=str(row["voter"]))
    vote.check_row("decimal delegator", PASSES, "near", delegations=[{**hop, "from": str(hop["from"])}])
    vote.check_row("decimal act", PASSES, "lost", act=str(vote.row("lost")["act"]))
    vote.check_row("empty ballot", FAILS, "proxy", ballot="")
    vote.check_row("upper case", PASSES, "proxy", ballot=row["ballot"].upper())
    vote.check_row("hex prefix", FAILS, "proxy", ballot="0x" + row["ballot"])
    vote.check_row("unknown field", PASSES, "proxy", note=1)
    for value, verdict in (2**24 - 1, PASSES), (2**24, FAILS):
        vote.check(f"unknown voter {value}", verdict, signatures=[*vote.file["signatures"], {"voter": value}])


def alter_ballot(vote: Comparison, name: str, stranger: str) -> None:
    """Altered ballots are signed again, so that each case breaks only one rule."""
    raw = bytes.fromhex(vote.row(name)["ballot"])
    body = spec.signed_body(raw, vote.genesis)
    nonce, payload = body["nonce"], wallet.field_bytes(14, body["vote"])
    ballots = [spec.decode_ballot(data) for data in spec.decode(spec.VOTE, body["vote"])["ballots"]]

    def signed(*others: bytes, ids_hash: bytes = b"", **changes: Any) -> str:
        encoded = [*others, *(spec.encode(spec.BALLOT, {**ballot, **changes}) for ballot in ballots)]
        message = spec.encode(spec.VOTE, {"ballots": encoded, "ids_hash": ids_hash})
        return vote.sign(name, wallet.field_bytes(14, message), nonce)

    vote.check_row("no ballot", WARNS, name, ballot=...)
    vote.check_row("further ballot", PASSES, name, ballot=signed(wallet.ballot(99, 1)))
    vote.check_row("two ballots on the proposal", PASSES, name, ballot=signed(wallet.ballot(vote.number, 3)))
    unproven = wallet.ballot(99, spec.HIDDEN, its_id=b"\7" * 32) + wallet.field_bytes(6, b"\7" * 164)
    vote.check_row("further ballot with an invalid proof", PASSES, name, ballot=signed(unproven))
    failures = {
        "damaged signature": damaged(raw, -20).hex(), "truncated": raw[:-1].hex(), "trailing byte": raw.hex() + "00",
        "other network": vote.sign(name, payload, nonce, bytes(32)), "other nonce": vote.sign(name, payload, nonce + 1),
        "other signer": vote.sign(stranger, payload, nonce), "two payloads": vote.sign(name, payload * 2, nonce),
        "other proposal": signed(proposal=99), "other id": signed(id=damaged(vote.record.proposal.id)),
        "malformed further ballot": signed(wallet.ballot(99, 5))}
    if vote.record.proposal.privacy:
        hidden = vote.record.ballots[vote.index(name)].contents["hidden"]
        failures |= {f"hidden byte {i}": signed(hidden=damaged(hidden, i)) for i in (1, 35, 40, 150)}
        failures["plaintext"] = signed(hidden=b"", choice=2)
    else:
        failures |= {"other choice": signed(choice=3, marks=b""), "other reason": signed(reason=b"no"),
                     "other marks": signed(choice=spec.FOR, marks=wallet.marks({1: 1, 2: 1}))}
        vote.check_row("no id", PASSES, name, ballot=signed(id=b""))
        other = b"\7" * 32
        for case, verdict, own, ids in (("ids_hash", WARNS, vote.record.proposal.id, {"99": other.hex()}),
                                        ("wrong listed id", FAILS, vote.record.proposal.id, {"99": "08" * 32}),
                                        ("unlisted id", FAILS, vote.record.proposal.id, {}),
                                        ("own listed id", FAILS, other, {"99": other.hex(), "1": other.hex()})):
            tx = signed(wallet.ballot(99, 1), id=b"", ids_hash=wallet.ids_hash([other, own]))
            vote.check(case, verdict, signatures=[{**vote.row(name), "ballot": tx}], proposal_ids=ids)
    for case, tx in failures.items():
        vote.check_row(case, FAILS, name, ballot=tx)


def alter_keys(vote: Comparison) -> None:
    for name, signer, verdict in ("rekeyed", "newer", PASSES), ("lost", "lost", PASSES), ("lost", "absent", FAILS):
        body = spec.signed_body(bytes.fromhex(vote.row(name)["ballot"]), vote.genesis)
        vote.check_row(f"{signer} signs for {name}", verdict, name,
                       ballot=vote.sign(signer, wallet.field_bytes(14, body["vote"]), body["nonce"]))
    vote.check_row("no act", WARNS, "lost", act=...)
    vote.check_row("unknown act", WARNS, "lost", act=99)
    vote.check_row("act beyond 32 bits", WARNS, "lost", act=2**32 + vote.row("lost")["act"])
    vote.check_without(WARNS, b"a", vote.row("lost")["act"])
    vote.check_row("current key as target", PASSES, "client", delegations=[vote.hop("client", "newer")])


def alter_paths(vote: Comparison) -> None:
    hop, start_ms = vote.hop, vote.record.proposal.start_ms
    direct, is_secret = hop("near", "proxy"), vote.record.proposal.privacy == spec.SECRET
    for case, verdict, path in (
            ("no path", WARNS, ...),
            ("empty path", WARNS, []),
            ("damaged delegation", FAILS, [{**direct, "tx": damaged(bytes.fromhex(direct["tx"]), -20).hex()}]),
            ("ballot as delegation", FAILS, [{**direct, "tx": vote.row("proxy")["ballot"]}]),
            ("other delegator", FAILS, [hop("client", "proxy")]),
            ("other delegator's key", FAILS, [{**direct, "tx": hop("client", "proxy")["tx"]}]),
            ("other target", FAILS, [hop("near", "newer")]),
            ("matching type", PASSES, [hop("near", "proxy", spec.CONDITIONAL, types=[1, 2])]),
            ("other type", FAILS, [hop("near", "proxy", spec.CONDITIONAL, types=[2])]),
            ("opt-out", FAILS, [hop("near", "", spec.CONDITIONAL, types=[1])]),
            ("limited", FAILS, [hop("near", "proxy", 3, amount=1)]),
            ("expires at the start", FAILS, [hop("near", "proxy", expires_ms=start_ms)]),
            ("expires after the start", PASSES, [hop("near", "proxy", expires_ms=start_ms + 1)]),
            ("through a voter", FAILS, [hop("near", "newer"), hop("newer", "proxy")]),
            ("broken chain", FAILS, [hop("near", "client"), hop("far", "proxy")]),
            ("two hops", FAILS if is_secret else PASSES, [hop("near", "far"), hop("far", "proxy")]),
            ("full depth", FAILS if is_secret else PASSES,
             [hop("near", "far"), hop("far", "client"), hop("client", "proxy")]),
            ("cycle", FAILS if is_secret else PASSES, [hop("near", "far"), hop("far", "near"), direct]),
            ("too deep", FAILS, [hop("near", "far"), hop("far", "client"), hop("client", "absent"),
                                 hop("absent", "proxy")])):
        vote.check_row(case, verdict, "near", delegations=path)
    vote.check_row("path of a direct voter", PASSES, "proxy", delegations=[direct])
    vote.check_row("path without ballot", WARNS if is_secret else PASSES, "client", ballot=...)
    vote.check_row("former key without path", WARNS, "client", delegations=...)
    vote.check("uncounted delegator", WARNS,
               signatures=[{"voter": vote.index("absent"), "delegations": [hop("absent", "proxy")]}])
    vote.check_without(PASSES if is_secret else WARNS, b"v", vote.number)


@pytest.mark.parametrize("kind", ["motion", "election"])
@pytest.mark.parametrize("privacy", ["public", "sealed", "secret"])
def test_members(context: Context, privacy: str, kind: str) -> None:
    vote = hold_vote(context, privacy, kind == "election")
    ballots, delegations = (5, 2) if privacy == "secret" else (3, 3)
    assert vote.check("honest", PASSES) == {
        "ballots": ballots, "signed_ballots": ballots, "delegations": delegations, "signed_delegations": delegations,
        "other_keys": sorted(map(vote.index, ("rekeyed", "client", "lost")))}
    alter_ballot(vote, "proxy", "absent")
    if kind == "motion":
        alter_rows(vote)
        alter_keys(vote)
        alter_paths(vote)
    elif privacy == "public":
        alter_types(vote)
    assert not vote.differences, "\n".join(vote.differences)


def test_stake(context: Context) -> None:
    """Delegations are neither counted nor checked if votes are weighted."""
    net = network(context, 3, 1)
    run(net, "delegate", "set", "p0", "--as", "p2")
    number = open_vote(net, "p0", "A motion", "--privacy", "public")
    for name, choice in ("p0", "for"), ("p0", "against"), ("p1", "for"):
        run(net, "vote", number, choice, "--as", name)
    vote = Comparison(net, number)
    assert vote.check("honest", PASSES) == {
        "ballots": 2, "signed_ballots": 2, "delegations": 0, "signed_delegations": 0, "other_keys": []}
    alter_ballot(vote, "p0", "p1")
    vote.check("wrong path", PASSES, signatures=[
        *vote.file["signatures"], {"voter": vote.index("p2"), "delegations": [vote.hop("p1", "p0")]}])
    assert not vote.differences, "\n".join(vote.differences)
