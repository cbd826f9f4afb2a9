"""Every field of a vote record is verified, unused, or listed as only certified: SPEC proofs 6.13 and 6.14."""

import copy
import json
import pathlib
import re
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import pytest

from lib import elections, meetings, npm, offices, wallet
from lib.app import DAY_S, open_vote, run
from lib.basics import wait_until
from lib.context import SOURCE, Context
from lib.forged_record import ForgedRecord, key_pair, sign
from lib.liar import Liar
from lib.output import plain
from lib.pages import cooperative, network
from lib.record_layouts import LAYOUTS
from lib.remote import Member, wait_proven
from lib.sealed_records import save

FAILS, WARNS, SAME, CHANGED = "fails", "warns", "same", "changed"
PASSED, REJECTED, CANCELLED, STATES = 4, 5, 6, 12
BELOW_QUORUM, BELOW_FLOOR, NOT_APPROVED, BY_PROPOSER, NO_WINNER, NO_KEY = 2, 3, 4, 5, 12, 13
HEADS, OTHER_NUMBER = 5, wallet.fixed(99, 4)
ELECTION_FIELDS = 7

# The command line reports every alteration of these fields. A letter alone is a whole record.
VERIFIED = set("""
    P P.format P.id P.text_hash P.actions_hash P.action_count P.proposer P.nonce P.type P.mechanism P.own P.carried P.privacy
    P.vote_key P.method P.options P.seats P.office P.winners B.choice B.nonce B.stake B.reason B.marks B.spoiled B.signer
    B.ciphertext C.stake b b.root a.kind a.member a.new_key X.title X.description Y.actions l.counted l.winners
    l.result_hash k.phase k.opened k.spoiled k.count k.threshold k.attempt k.id k.number k.sent n.hashes
    file.format file.head file.accounts_hash file.proofs file.closed file.parts file.signatures
    file.closed.key file.closed.value file.proofs.certificate file.proofs.height file.proofs.records file.proofs.records.key
    file.proofs.records.proof file.proofs.records.value file.signatures.ballot file.signatures.voter file.signatures.act
    file.signatures.delegations file.signatures.delegations.from file.signatures.delegations.tx file.texts.title
    """.split())
# An alteration of these fields is reported, or changes no output.
UNUSED = set("""
    A A.flags A.history A.power B.changes B.height B.position P.appeals P.awaits_chair P.burnt P.call_subject P.contests
    P.countdown_ms P.deposit P.failure P.has_own_slot P.holds_roll_ms P.is_overflow P.last_act P.on_chain P.overridden
    P.proposer_stake P.undo_steps X Y a a.course b.ballots b.carried b.carriers k k.credit k.messages l.work n n.parts
    v v.canceller v.flags v.height v.proxies v.vetoes x x.title x.flags 1.mechanism
    file.epochs file.proofs.current file.proofs.node_height file.proposal_ids file.texts file.texts.actions_layout
    file.texts.description file.texts.reason
    """.split())


def listed(heading: str) -> set[str]:
    """Return the fields in the last column of the reference's table with that heading."""
    text = (SOURCE / "doc/reference/vote-verification.md").read_text()
    rows = text[text.index(f"| {heading} |"):].split("\n\n")[0].splitlines()
    return {name for row in rows for name in re.findall("`(.+?)`", row.split("|")[-2])}


class Case(NamedTuple):
    """A forged file, with the `proposal.get` response that goes with it."""

    name: str
    file: dict[str, Any]
    proposal: dict[str, Any]
    earlier: dict[str, Any] | None = None  # The file that provides the first proof of `P` alone.
    result: dict[str, Any] | None = None  # An election's count, as in `election.get`.
    meeting: int | None = None  # A meeting that the file proves too.


class Vote:
    """An ended vote, and the verdicts of all verifiers on forgeries of its record."""

    def __init__(self, net: Any, number: int) -> None:
        node = net.nodes[0]
        wait_until("the ballots are counted", 120,
                   lambda: node.rpc("proposal.get", proposal=number)["state"] not in ("voting", "decrypting", "counting"))
        self.net, self.path = net, pathlib.Path(net.folder, "record.json")
        self.command = save(node, number, self.path)
        self.file = json.loads(self.path.read_text())
        self.response = node.rpc("proposal.get", proposal=number)
        self.validator = key_pair(pathlib.Path(node.folder, "keys/node.key"))

    def forge(self) -> ForgedRecord:
        """Return a copy of the honest record."""
        return ForgedRecord(self.file, bytes.fromhex(self.command[-1]), self.validator)

    def case(self, name: str, record: ForgedRecord) -> Case:
        """Certify the record."""
        return Case(name, record.certified(), {**self.response, **record.file.get("texts", {})})

    def report(self, file: dict[str, Any], *words: str) -> str:
        """Return the text that `tally --record` prints, also for a record that is not proven."""
        self.path.write_text(json.dumps(file))
        return str(plain(self.net, *self.command, "--trust-validators", *words))

    def tally(self, file: dict[str, Any]) -> Any:
        """Return the output of `tally --record`, unless it fails or warns."""
        self.path.write_text(json.dumps(file))
        done = self.net.cli(*self.command)
        if not done.code:
            return done.data
        assert done.code == 6, done.out
        return WARNS if done.data["error"]["name"] == "not_proven" else FAILS

    def outputs(self, cases: list[Case]) -> Any:
        """Return the outputs of the JavaScript verifiers for each case."""
        batch = self.path.with_name("cases.json")
        batch.write_text(json.dumps([case._asdict() for case in cases]))
        return json.loads(npm.run(batch.parent, "node", f"{SOURCE}/tests/lib/record_verifiers.mjs", str(batch),
                                  self.net.up["nodes"][0]["http"]))

    def verdicts(self, cases: list[Case]) -> Iterator[tuple[str, dict[str, str]]]:
        """Yield each case's name with the verdict of each verifier."""
        cases = [self.case("honest", self.forge()), *cases]
        honest, *others = ({"tally": self.tally(case.file), **output}
                           for case, output in zip(cases, self.outputs(cases), strict=True))
        assert all(isinstance(output, dict) for output in honest.values()), honest
        for case, output in zip(cases[1:], others, strict=True):
            yield case.name, {verifier: shown if isinstance(shown, str) else SAME if shown == honest[verifier] else CHANGED
                              for verifier, shown in output.items()}


def other_values(name: str, value: Any) -> list[Any]:
    """Return the forgeries of a field's value."""
    if name == "P.state":
        return [state for state in range(1, STATES + 1) if state != value]
    if name.endswith(".mechanism"):
        return [mechanism for mechanism in range(1, HEADS + 1) if mechanism != value]
    if name == "P.flags":
        return [value ^ 1 << bit for bit in range(6)]
    if isinstance(value, int):
        return [value + 1, *([value - 1] if value and name[0] in "BC" else [])]
    if name in ("P.consented", "P.declined", "P.winners"):
        return [bytes([value[0] ^ bits]) + value[1:] for bits in (1, 2, 3, 4)]
    if name == "l.tie_order":
        return [value[::-1]]
    if name == "Y.actions":
        return [re.sub(b"Slate|Yes", lambda found: found[0].upper(), value)]
    return [value[:-1] + bytes([value[-1] ^ 1]) if value else b"x"]


def cover_up(vote: Vote, name: str, record: ForgedRecord) -> Iterator[Case]:
    """Yield the altered record, and then again after each step that makes dependent fields match."""
    steps: list[Callable[[], None]] = []
    if name[0] in "BC":
        steps = [record.close, record.add_up, record.drop_signatures]
    elif name.startswith(("X.", "Y.", "file.texts.")):
        steps = [record.rehash, record.identify]
    elif name in ("P.type", "P.nonce", "P.privacy"):
        steps = [record.identify]
    yield vote.case(name, record)
    for step in steps:
        step()
        yield vote.case(name, record)


def altered_records(vote: Vote, skipped: set[str]) -> Iterator[Case]:
    """Alter each field, and omit each record. Of several records with one letter, each field is taken once."""
    honest, seen = vote.forge(), set()
    for key in honest.records:
        letter = chr(key[0])
        for is_proven_absent in (False, True) if honest[key] and letter not in "BC" else (False,):
            record = vote.forge()
            del record.records[key]
            if is_proven_absent:
                record.records[key] = None
            yield from cover_up(vote, letter, record)
        if letter in "BC":
            record = vote.forge()
            record.records[key[:1] + OTHER_NUMBER + key[5:]] = record.records.pop(key)
            record.add_up()
            record.close()
            yield vote.case("file.closed.key", record)
        for i, field in enumerate(honest[key].fields if honest[key] else []):
            name = f"{letter}.{field.name.split('[')[0]}"
            if not field.name or name in skipped or (letter, field.name) in seen:
                continue
            seen.add((letter, field.name))
            for value in other_values(name, field.value):
                record = vote.forge()
                record[key].fields[i].value = value
                yield from cover_up(vote, name, record)


def places(node: Any, path: tuple[Any, ...] = ()) -> Iterator[tuple[Any, ...]]:
    """Yield the path of each JSON value below `node`."""
    for key in node if isinstance(node, dict) else range(len(node)) if isinstance(node, list) else ():
        yield (*path, key)
        yield from places(node[key], (*path, key))


def altered_files(vote: Vote) -> Iterator[Case]:
    """Alter and omit each kind of JSON value."""
    honest = vote.forge().certified()
    kinds = {".".join(["file", *(step for step in path if isinstance(step, str) and not step.isdigit())]): path
             for path in reversed([*places(honest)])}
    for name, (*parents, last) in [*kinds.items(), *(("file.parts", ("parts", i)) for i in range(len(honest.get("parts", []))))]:
        for omits in False, True:
            record = vote.forge()
            holder = file = record.file if parents == ["texts"] else copy.deepcopy(honest)
            for step in parents:
                holder = holder[step]
            value = holder[last]
            if omits:
                del holder[last]
            elif isinstance(value, str):
                holder[last] = value[:-2] + ("01" if value.endswith("00") else "00")
            elif isinstance(value, int):
                holder[last] += 1
            else:
                continue
            yield from cover_up(vote, name, record) if file is record.file else [Case(name, file, vote.response)]


def add_thresholds(vote: Vote, mechanism: int) -> None:
    """Give the record a second set of thresholds, which few real votes have."""
    record = vote.forge()
    record.records[b"1" + record.number] = bytes([1, mechanism, 0, 0, 5]) + b"".join(wallet.fixed(bp, 2) for bp in (100, 5000, 0))
    vote.file = record.certified()


def hold_votes(context: Context) -> dict[str, Vote]:
    """Hold votes in each privacy mode, with a proxy, a former key, a pending key and an amended text."""
    npm.require_node(20, 19)
    net = cooperative(context, 1, "members.protection=1", f"register.probation_ms={30 * DAY_S * 1000}", "standard.privacy=7",
                      "standard.carry_cap_bp=10000", f"standard.voting_ms={2 * DAY_S * 1000}", "standard.quorum_bp=500",
                      "standard.voting_min_ms=1000", "meeting.notice_ms=1h", office="Board seats=1 nominations=1h")
    node = net.nodes[0]
    run(net, "delegate", "set", "ben", "--as", "dev")
    office = run(net, "office", "elect", "Board", "--title", "Board", "--privacy", "sealed", "--as", "ana")["proposal"]
    for name in "ana", "ben":
        run(net, "office", "stand", "Board", "--as", name)
    offices.open_voting(net, office)
    amended = run(net, "proposal", "submit", "--draft", "--title", "A draft", "--privacy", "public", "--as", "ana")["proposal"]
    run(net, "proposal", "amend", amended, "--title", "Keep the house", "--description", "We keep it.", "--action", "text Yes",
        "--as", "ana")
    run(net, "proposal", "publish", amended, "--as", "ana")
    net.wait_state(amended, "voting")
    secret = open_vote(net, "dev", "A secret motion", "--description", "In private", "--privacy", "secret")
    election = elections.create(node, "ben", "approval", ["Slate", "Tiles", "Metal"], "--privacy", "public")
    net.wait_state(election, "voting")
    further = open_vote(net, "ana", "Another rule", "--type", "technical", "--action", "text Yes", "--privacy", "public")
    run(net, "members", "recover", run(net, "members", "recover", "cho", "--new-key", "phone")["request"], "--as", "ana")
    sent = {}
    for name in "ana", "phone", "ben":
        sent[amended] = run(net, "vote", amended, "for", "--reason", "Why not", "--as", name)["tx"]
    for name in "ana", "ben":
        sent[further] = run(net, "vote", secret, "for", further, "against", "--as", name)["tx"]
        elections.vote(node, election, name, 1)
        elections.vote(node, office, name, 1)
    wait_proven(node)
    for number, tx in sent.items():
        run(net, "receipt", "get", tx, "--file", f"{net.folder}/receipt-{number}")
    run(net, "members", "replace-key", "--as", "ben", "--new-key", "newer", "--yes")
    net.end_vote(election)
    votes = {title: Vote(net, number) for title, number in (
        ("waiting", amended), ("secret", secret), ("election", election), ("office", office), ("rejected", further))}
    add_thresholds(votes["rejected"], HEADS)
    assert votes["waiting"].response["state"] == "queued"
    return votes


def hold_item(net: Any) -> Vote:
    """Hold meeting 1, whose only item is a public motion."""
    run(net, "meeting", "call", "--as", "ana", "--title", "Meeting", "--from", meetings.date_in(net, 7200),
        "--motion", "Accounts", "--privacy", "public")
    item, = net.nodes[0].rpc("meeting.list")["meetings"][0]["items"]
    number = int(item)
    meetings.begin(net, 1)
    meetings.hold_item(net, number, [f"vote {number} for --as {name}" for name in ("ana", "dev")], "passed")
    return Vote(net, number)


def hold_weighted_vote(context: Context) -> Vote:
    """Hold a public vote by stake, with a delegation and a second set of thresholds."""
    net = network(context, "technical.carry_cap_bp=10000",
                  voters=[("ana", 12000, 5), ("ben", 90000, 50), ("cho", 20000, 10), ("dev", 30000, 0)])
    run(net, "delegate", "set", "ben", "--as", "cho")
    number = open_vote(net, "ben", "By stake", "--type", "technical", "--action", "text Yes")
    for name, choice in ("ana", "against"), ("ben", "for"):
        run(net, "vote", number, choice, "--as", name)
    net.end_vote(number)
    vote = Vote(net, number)
    add_thresholds(vote, 1)
    assert vote.forge().keys("C")
    return vote


@pytest.mark.critical
@pytest.mark.timeout(900)
def test_every_field_is_classified(context: Context) -> None:
    """No verifier shows an altered text, count or outcome without a warning, unless the reference lists the field."""
    certified, in_browser = listed("certified fact"), listed("certified in the browser")
    by_weight = listed("certified in a weighted vote")
    known, met = VERIFIED | UNUSED | certified | in_browser, set()
    assert not (VERIFIED | UNUSED) & certified
    problems, changed_by_weight = set(), set()
    votes = hold_votes(context)
    votes |= {"item": hold_item(votes["waiting"].net), "weighted": hold_weighted_vote(context)}
    for title, vote in votes.items():
        everywhere = certified | by_weight if title == "weighted" else certified
        in_library = everywhere | in_browser if title in ("secret", "election", "office") else everywhere
        excused = {"tally": everywhere, "library": in_library, "file": in_library, "minutes": in_library, "text": set()}
        # A certified field may change the output, so one vote is enough for it.
        for name, verdicts in vote.verdicts([*altered_records(vote, certified & met), *altered_files(vote)]):
            met.add(name)
            if name not in known:
                problems.add(f"{name} is not classified")
            if title == "weighted" and verdicts["tally"] == CHANGED:
                changed_by_weight.add(name)
            if name in VERIFIED - everywhere and verdicts["tally"] == SAME:
                problems.add(f"{name} is not verified by tally in the vote \"{title}\"")
            problems |= {f"{name} changes the output of {verifier} in the vote \"{title}\""
                         for verifier, verdict in verdicts.items() if verdict == CHANGED and name not in excused[verifier]}
    assert not problems, "\n".join(sorted(problems))
    assert LAYOUTS.keys() <= met and known == met, known - met
    assert by_weight <= changed_by_weight, by_weight - changed_by_weight


def retitle(record: ForgedRecord) -> None:
    record["X"]["title"] = b"Sell the house"
    record.rehash()


def hide_proposer(record: ForgedRecord) -> None:
    """The text changes, and the signatures that could contradict it are omitted."""
    retitle(record)
    del record.records[b"A" + wallet.fixed(record["P"]["proposer"], 4)]


def hide_signatures(record: ForgedRecord) -> None:
    retitle(record)
    record.identify()
    record.file["signatures"] = []


def exchange_candidates(record: ForgedRecord) -> None:
    texts, ana, ben = record.file["texts"], wallet.blob(b"ana").hex(), wallet.blob(b"ben").hex()
    texts["actions_layout"] = ben.join(part.replace(ben, ana) for part in texts["actions_layout"].split(ana))
    record.rehash()


def copy_ballot(record: ForgedRecord) -> None:
    """An invented account has the key and the signed ballot of a real voter."""
    key, other = record.keys("B")[0], 99
    record.records[key[:5] + wallet.fixed(other, 4)] = record.records[key]
    record.records[b"A" + wallet.fixed(other, 4)] = record.records[b"A" + key[5:]]
    row = next(row for row in record.file["signatures"] if row["voter"] == int.from_bytes(key[5:], "big"))
    record.file["signatures"].append({**row, "voter": other})
    record["P"]["total[.stake]"] += 1
    record.add_up()
    record.close()


def copy_pending_ballot(record: ForgedRecord) -> None:
    """An invented act gives a pending key to a second account."""
    row, other = next(row for row in record.file["signatures"] if "act" in row), 99
    for letter, prefix, source in (b"B", record.number, row["voter"]), (b"A", b"", row["voter"]), (b"a", b"", row["act"]):
        record.records[letter + prefix + wallet.fixed(other, 4)] = record.records[letter + prefix + wallet.fixed(source, 4)]
    record[b"a" + wallet.fixed(other, 4)]["member"] = other
    record.file["signatures"].append({**row, "voter": other, "act": other})
    record.add_up()
    record.close()


def weigh_by_stake(record: ForgedRecord) -> None:
    record["P"]["mechanism"], record["P"]["total[.stake]"] = 1, 9
    record[record.keys("B")[0]]["stake"] = 4
    record.add_up()
    record.close()


def remove_weight(record: ForgedRecord) -> None:
    record[record.keys("B")[0]]["stake"] = 0
    record.add_up()
    record.close()


def flip_under_other_number(record: ForgedRecord) -> None:
    """The root covers flipped ballots with another proposal's number, and the state has the signed ballots."""
    record.unclosed = record.ballots()
    for key in record.keys("B"):
        record[key]["choice"] = 2
    record.add_up()
    assign(state=REJECTED, reason=NOT_APPROVED)(record)
    for key in record.keys("BC"):
        record.records[key[:1] + OTHER_NUMBER + key[5:]] = record.records.pop(key)
    record.close()


def add_foreign_delegation(record: ForgedRecord) -> None:
    key = record.keys("C")[0]
    record.records[b"C" + OTHER_NUMBER + key[5:]] = record.records[key]
    record.add_up()
    record.close()


def add_unclosed_delegation(record: ForgedRecord) -> None:
    """The state gives each voter a delegated vote, which no verifier may read."""
    record.unclosed = {b"C" + key[1:]: record.ballots()[record.keys("C")[0]] for key in record.keys("B")}


def name_other_signer(record: ForgedRecord) -> None:
    """Only a secret vote has ballots that a proxy signs."""
    record[record.keys("B")[0]]["signer"] = 99
    record.close()


def sign_as_validator(record: ForgedRecord) -> None:
    sign_without_id(record, record.validator)


def backdate(*fields: str) -> Callable[[ForgedRecord], None]:
    """The signatures become later than these dates of the vote, as if they were copied from a later vote."""
    def forge(record: ForgedRecord) -> None:
        for field in fields:
            record["P"][f"times[{field}]"] -= 9 * DAY_S * 1000
    return forge


def postdate(field: str, after: str, by_ms: int = 1, **others: int) -> Callable[[ForgedRecord], None]:
    """A later date would let late signatures pass."""
    def forge(record: ForgedRecord) -> None:
        record["P"][f"times[{field}]"] = record["P"][f"times[{after}]"] + by_ms
        assign(**others)(record)
    return forge


def cancel_before_start(record: ForgedRecord) -> None:
    postdate("ended", "start", -1, state=CANCELLED, reason=BY_PROPOSER)(record)


def hide_election(record: ForgedRecord) -> None:
    del record["P"].fields[-ELECTION_FIELDS - 4:]


def hide_rules(record: ForgedRecord) -> None:
    """A rejection is blamed on thresholds that the file does not show."""
    record["P"]["reason"] = NO_WINNER
    del record.records[b"1" + record.number]
    record["P"]["is_protected"] = 0


def assign(**fields: int) -> Callable[[ForgedRecord], None]:
    def forge(record: ForgedRecord) -> None:
        for name, value in fields.items():
            record["P"][name] = value
    return forge


def sign_without_id(record: ForgedRecord, pair: bytes) -> None:
    """Replace the proposer's ballot by a ballot with only the proposal's number, as an offline signer can make it."""
    index = record["P"]["proposer"]
    held = record[b"B" + record.number + wallet.fixed(index, 4)]
    body = wallet.tx_body(pair[32:], held["nonce"], wallet.vote([(int.from_bytes(record.number, "big"), 1, held["reason"])]))
    row = next(row for row in record.file["signatures"] if row["voter"] == index)
    row["ballot"] = (wallet.field_bytes(1, body) + wallet.field_bytes(2, sign(pair, wallet.tx_id(record.genesis, body)))).hex()


# The vote, the forgery, and the verdicts of the command line and of the library and the minutes.
FORGERIES: list[tuple[str, Callable[[ForgedRecord], None], str, str]] = [
    ("waiting", retitle, FAILS, FAILS),
    ("waiting", hide_proposer, WARNS, FAILS),
    ("waiting", hide_signatures, WARNS, WARNS),
    ("waiting", flip_under_other_number, FAILS, FAILS),
    ("waiting", add_foreign_delegation, FAILS, FAILS),
    ("waiting", add_unclosed_delegation, SAME, SAME),
    ("waiting", sign_as_validator, FAILS, FAILS),
    ("waiting", backdate("start"), WARNS, WARNS),
    ("waiting", backdate("start", "end"), WARNS, WARNS),
    ("waiting", postdate("start", "end"), FAILS, FAILS),
    ("waiting", postdate("end", "end", 31 * DAY_S * 1000), FAILS, FAILS),
    ("waiting", assign(**{"times[start]": 2**64 - 2, "times[end]": 2**64 - 1}), FAILS, FAILS),
    ("rejected", postdate("ended", "end", -1), FAILS, FAILS),
    ("waiting", cancel_before_start, FAILS, FAILS),
    ("waiting", assign(floor_bp=9000, state=REJECTED, reason=BELOW_FLOOR), FAILS, FAILS),
    ("waiting", assign(floor_bp=1), FAILS, FAILS),
    ("waiting", assign(state=CANCELLED, reason=NO_KEY), FAILS, FAILS),
    ("election", assign(state=CANCELLED, reason=BY_PROPOSER), FAILS, FAILS),
    ("waiting", copy_ballot, FAILS, FAILS),
    ("waiting", copy_pending_ballot, FAILS, FAILS),
    ("waiting", weigh_by_stake, FAILS, FAILS),
    ("waiting", remove_weight, FAILS, FAILS),
    ("waiting", assign(**{"own[abstain.stake]": 1}), FAILS, FAILS),
    ("waiting", assign(state=REJECTED, reason=NOT_APPROVED), FAILS, FAILS),
    ("waiting", assign(reason=NOT_APPROVED), FAILS, FAILS),
    ("waiting", assign(state=2), FAILS, FAILS),
    ("waiting", assign(**{"total[.stake]": 1, "outside_base": 0}), FAILS, FAILS),
    ("office", exchange_candidates, FAILS, FAILS),
    ("office", name_other_signer, FAILS, FAILS),
    ("election", hide_election, FAILS, FAILS),
    ("rejected", assign(state=PASSED, reason=0), FAILS, FAILS),
    ("rejected", assign(reason=BELOW_QUORUM), FAILS, FAILS),
    ("rejected", assign(reason=NO_WINNER), FAILS, FAILS),
    ("rejected", hide_rules, WARNS, FAILS),
    ("rejected", lambda record: record["1"].__setitem__("mechanism", 1), FAILS, FAILS),
]


def assert_warns(vote: Vote, file: dict[str, Any], words: str) -> None:
    """`tally` and `receipt verify` print the same warnings, and are not proven."""
    verify = "receipt", "verify", f"{vote.net.folder}/receipt-{vote.response['proposal']}", *vote.command[4:]
    of_tally, of_receipt = (re.findall("^warning: .*", report, re.MULTILINE) for report in (vote.report(file), plain(vote.net, *verify, code=6)))
    assert of_tally == of_receipt and any(words in line for line in of_tally), (of_tally, of_receipt)
    for command in vote.command, verify:
        assert vote.net.cli(*command, expect=6).data["error"]["name"] == "not_proven"


@pytest.mark.critical
def test_forgeries_of_several_fields(context: Context) -> None:
    """A mismatch fails, and whatever cannot be bound is not proven."""
    votes = hold_votes(context)
    for title, vote in votes.items():
        cases, expected = [], []
        for i, (_, forge, *verdicts) in enumerate(each for each in FORGERIES if each[0] == title):
            forge(record := vote.forge())
            cases.append(vote.case(f"{title} {i}", record))
            expected.append((cases[-1].name, *verdicts, verdicts[1]))
        assert [(name, found["tally"], found["library"], found["minutes"]) for name, found in vote.verdicts(cases)] == expected
        for case, (_, verdict, *_) in zip(cases, expected, strict=True):
            if verdict == WARNS:
                assert "\nwarning: " in vote.report(case.file)

    hide_rules(record := votes["rejected"].forge())
    assert_warns(votes["rejected"], record.certified(), "omits rules")
    assert "certified it: the file omits some" in votes["rejected"].report(record.certified())

    vote = votes["waiting"]
    record = vote.forge()
    record.file["signatures"] = [row for row in record.file["signatures"] if row["voter"] != record["P"]["proposer"] and "ballot" in row]
    assert_warns(vote, record.certified(), "0 of 1 delegated votes")
    sign_without_id(record := vote.forge(), key_pair(pathlib.Path(vote.net.keys, "ana.key")))
    assert [(found["library"], found["minutes"]) for _, found in vote.verdicts([vote.case("no id", record)])] == [(WARNS, WARNS)]
    assert_warns(vote, record.certified(), "name the proposal only by its number")

    for dates, count in (("start",), "1 voter"), (("start", "end"), "4 voters"):
        backdate(*dates)(record := vote.forge())
        cause = f"of {count} was signed too late"
        assert_warns(vote, record.certified(), cause)
        assert cause in vote.net.cli(*vote.command).data["error"]["message"]
        assert not re.search("lack", vote.report(record.certified()))

    # A cancelled vote keeps its planned end.
    postdate("end", "end", 31 * DAY_S * 1000, state=CANCELLED, reason=BY_PROPOSER)(record := vote.forge())
    (_, found), = vote.verdicts([vote.case("cancelled", record)])
    assert found["tally"] == found["library"] == found["minutes"] == CHANGED

    # The library's record has no count, but the minutes compare the winners with the certified result.
    vote, record = votes["election"], votes["election"].forge()
    result = vote.net.nodes[0].rpc("election.get", proposal=vote.response["proposal"])["result"]
    record["l"]["winners"] = b"\1"
    cases = [vote.case("winners", each)._replace(result=result) for each in (vote.forge(), record)]
    assert [(found["tally"], found["library"], found["minutes"]) for _, found in vote.verdicts(cases)] == [
        (SAME, SAME, SAME), (FAILS, SAME, FAILS)]

    # Released clients do not prove the account of a proposer who has no vote.
    vote, record = votes["rejected"], votes["rejected"].forge()
    record["P"]["proposer"] = 99
    assert_warns(vote, record.certified(), "the record lacks the proposer's key")

    record, other = vote.forge(), vote.forge()
    assign(state=PASSED, reason=0)(other)
    record.later[b"P" + record.number] = bytes(other["P"])
    assert vote.tally(record.certified()) == vote.tally(vote.file), "a later proof replaced the proposal"

    report = votes["office"].report(votes["office"].file, "--require-signatures")
    for line in ("options are those that the voters signed", "  approval    >50%\n", "5.0% of 4 members, so 1; it counts",
                 "  voting      from 20", "carries up to 1 delegated vote;", "  tie order   ", "as after a change of device, for ben\n"):
        assert line in report, report
    assert "warning" not in report
    assert "carries up to 1 delegated vote;" in votes["secret"].report(votes["secret"].file)

    record = votes["office"].forge()
    record["P"]["consented"] = b"\1".ljust(32, b"\0")
    assert 'for lack of consent: "ben"\n' in votes["office"].report(record.certified())

    record = votes["office"].forge()
    for key in record.keys("A"):
        record[key]["name"] = b"\x1b[9A\nx"
    assert not re.search("\x1b|\nx", votes["office"].report(record.certified())), "a name can overwrite the verdict"


@pytest.mark.critical
def test_minutes_state_their_limits(context: Context) -> None:
    """The first notice names what only the validators certify, and a green notice never precedes it."""
    votes = hold_votes(context) | {"weighted": hold_weighted_vote(context)}
    for title, words in (("waiting", None), ("weighted", "False weights could change the result"),
                         ("secret", "the shuffles or the decryption"), ("election", "not recounted the marks"),
                         ("office", "the decryption. This device has not recounted the marks")):
        output, = votes[title].outputs([votes[title].case(title, votes[title].forge())])
        notices, is_verified = output["minutes"]["notices"], title in ("waiting", "weighted")
        assert output["library"]["binding"]["outcome_verified"] == is_verified, title
        people = output["minutes"]["voters"]
        assert title == "weighted" or (people["voters"] and people["represented"] and not people["incomplete"]), title
        assert notices[bool(words)].startswith(f"notice {'good' if is_verified else 'info'}: Ballots in the record"), notices
        assert is_verified or not any(each.startswith("notice good") for each in notices), notices
        assert not words or words in notices[0], notices
        assert bool(re.search("not verified the result or any winners, so they could be false.*COMMAND$", notices[0])) != is_verified
        assert ("false weights could change the outcome" in votes[title].report(votes[title].file)) == (title == "weighted")

    # The ledger can reject an election because its winner misses a threshold, which only the command verifies.
    vote, record = votes["election"], votes["election"].forge()
    assign(state=REJECTED, reason=NOT_APPROVED)(record)
    assert not vote.outputs([vote.case("rejected", record)])[0]["library"]["binding"]["outcome_verified"]
    assert vote.tally(record.certified()) == FAILS


@pytest.mark.critical
def test_minutes_compare_their_proofs(context: Context) -> None:
    """A validator certifies one proposal for the page's figures, and another for the text or the record."""
    npm.require_node(20, 19)
    vote = hold_item(cooperative(context, 1, "standard.voting_min_ms=1000", "meeting.notice_ms=1h"))
    record = vote.forge()
    meeting, terms = (letter + wallet.fixed(1, 4) for letter in (b"5", b"6"))
    with Liar(vote.net.up["nodes"][0]["http"]) as liar:
        row, = liar.ask("state.proof", {"keys": [meeting.hex()]})["records"]
    record.records |= {meeting: bytes.fromhex(row["value"]), terms: None}
    cases = [vote.case("honest", record)._replace(meeting=1)]
    for forge in (assign(**{"own[against.stake]": 1}), assign(state=REJECTED), assign(ballots_needed=9), assign(quorum_bp=1),
                  lambda earlier: earlier["P"].__setitem__("id", bytes(32))):
        forge(earlier := vote.forge())
        cases.append(cases[0]._replace(earlier=earlier.certified()))
    honest, *others = vote.outputs(cases)
    assert honest["agenda"][0]["text"][0] == honest["minutes"]["text"]["title"] == "Accounts"
    assert [(output["library"], output["minutes"]) for output in others] == [(honest["library"], FAILS)] * len(others)
    assert others[-1]["agenda"] == FAILS


def test_mistakes_name_their_cause(context: Context) -> None:
    vote = hold_weighted_vote(context)
    genesis, path = vote.command[-1], str(vote.path)
    for words, message in ((("tally", "2", "--record", path, "--genesis-hash", genesis), "a different proposal, #1"),
                           (("receipt", "verify", path, "--genesis-hash", genesis), "is a vote record, not a receipt"),
                           (("tally", "1", "--record", path, "--genesis-hash", "ab12-cd34"), "prints the full hash")):
        assert message in vote.net.cli(*words).data["error"]["message"]
    receipt = vote.path.with_name("receipt.json")
    receipt.write_text('{"receipt": "00"}')
    for command in ("tally",), ("vote", "report"):
        error = vote.net.cli(*command, "1", "--record", str(receipt), "--genesis-hash", genesis).data["error"]
        assert "is a receipt, not a vote record" in error["message"] and "--save-record" in error["hint"]
        error = vote.net.cli(*command, "2", "--record", path, "--genesis-hash", genesis).data["error"]
        assert "check the proposal's number" in error["hint"]
        error = vote.net.cli(*command, "1", "--record", path, "--data-dir", str(receipt.with_name("absent"))).data["error"]
        assert "not from whoever sent the file" in error["hint"]


def test_receipt_asks_about_another_key(context: Context) -> None:
    """Only the voter can distinguish a new device from a key that the operator has invented."""
    net = cooperative(context, 1)
    number, receipt = open_vote(net, "ana", "Keep the house", "--privacy", "public"), f"{net.folder}/receipt"
    tx = run(net, "vote", number, "for", "--as", "ben")["tx"]
    wait_proven(net.nodes[0])
    run(net, "receipt", "get", tx, "--file", receipt)
    run(net, "members", "replace-key", "--as", "ben", "--new-key", "newer", "--yes")
    run(net, "vote", number, "against", "--as", "newer")
    net.end_vote(number)
    assert "did you vote again with another device" in plain(net, "receipt", "verify", receipt, *Vote(net, number).command[4:])


def test_live_text_must_give_its_id(context: Context) -> None:
    """A certified text that does not give the id is not shown beside that id, or for signing."""
    net = cooperative(context, 1)
    node = net.nodes[0]
    number = open_vote(net, "ana", "Keep the house", "--privacy", "public")
    wait_proven(node)
    with Liar(net.up["nodes"][0]["http"]) as liar:
        honest = liar.ask("proposal.get", {"proposal": number})
        keys = [row["key"] for row in honest["proof"]["records"]] + [(letter + wallet.fixed(number, 4)).hex() for letter in (b"X", b"Y")]
        file = {"proofs": [liar.ask("state.proof", {"keys": keys})], "closed": []}
        record = ForgedRecord(file, bytes.fromhex(node.status()["genesis_hash"]),
                              key_pair(pathlib.Path(node.folder, "keys/node.key")))

        def answer(title: str) -> None:
            proof = {**record.certified()["proofs"][0], "current": True}
            liar.lies["proposal.get"] = lambda _: {**honest, "title": title, "proof": proof}
        member = Member(net, liar.url)
        answer("Keep the house")
        member("proposal", "show", str(number))
        retitle(record)
        answer("Sell the house")
        member("proposal", "show", str(number), expect=6)
        member("vote", str(number), "for", "--as", "ben", "--yes", expect=6)
