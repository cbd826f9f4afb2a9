"""Entries with accounts, and the review of a genesis whose maker may be dishonest."""

import copy
import functools
import json
import pathlib
import re
import subprocess

import pytest

from lib.assertions import expect_in
from lib.founders import Founders
from lib.inputs import save
from lib.network import refuses
from lib.wallet import Key

USAGE, CHECK_FAILED = 3, 6
NAMES = ("anna", "ben", "cleo")


def new_key():
    return Key().public.hex()


class Ceremony(Founders):
    """Three founders whose entries have accounts."""

    def __init__(self, context):
        super().__init__(context, len(NAMES), voters=())
        self.context, self.count = context, 0
        self.voters = {name: new_key() for name in NAMES}
        self.write_entries(accounts=[f"{name}={key}" for name, key in self.voters.items()])

    def make(self, *words, entries=None, expect=0):
        self.count += 1
        self.path = f"{self.folder}/made{self.count}.json"
        return self.cli("genesis", "make", entries or self.entries, "--file", self.path, *words,
                        expect=expect)

    def made(self, *words):
        self.make(*words)
        return json.loads(pathlib.Path(self.path).read_text("utf-8"))

    def receive(self, genesis):
        path = pathlib.Path(self.folder, "received.json")
        path.write_text(json.dumps(genesis), "utf-8")
        return str(path)

    def show(self, genesis):
        return self.cli("genesis", "show", self.receive(genesis), "--entries", self.entries)

    def text(self, genesis, entries=None):
        """The review without its hashes, which change with everything; None if it is refused."""
        shown = subprocess.run(
            [f"{self.build}/bcai-gov", "genesis", "show", self.receive(genesis), "--entries",
             entries or self.entries], capture_output=True, encoding="utf-8", check=False)
        assert shown.returncode in (0, CHECK_FAILED), shown.stderr
        return None if shown.returncode else re.sub(r"(?m)^(genesis|short) hash .*", "", shown.stdout)

    def entry_of(self, i, *words):
        return self.entry(i, self.addresses[i], *words).out

    def listing(self, rows):
        return save(self.context, "name,key,stake\n" + "".join(
            f"{name},{key},{stake}\n" for name, key, stake in rows))


# --- Entries


def test_entries_replace_the_list(context):
    net = Ceremony(context)
    made = net.make().data
    assert [(row["name"], row["key"], row["stake"], row["entry"]) for row in made["all_accounts"]] \
        == [(name, net.voters[name], "100000000000", f"founder{i}") for i, name in enumerate(NAMES)]
    assert (made["founding_defaults"]["name"], made["parameters"]) == ("majority", [])
    text = net.text(net.made())
    assert re.search(rf"ben +founder1 +100,000 +0 +33.3% +{net.voters['ben']}", text)
    expect_in("There is no other account", text)
    members = net.make("--preset", "association")
    assert {row["stake"] for row in members.data["all_accounts"]} == {"1"}
    expect_in("contains 3 names, and a name in a genesis can never be erased", members.err)


def test_members_can_be_listed_by_key(context):
    net = Ceremony(context)
    entries = save(context, net.entry_of(0, "--account", "0x" + net.voters["anna"].upper()))
    keys = save(context, "key\n" + "".join(f"{key}\n" for key in net.voters.values()))
    for words in (), ("--accounts", keys, "--registrars", net.voters["ben"]):
        made = net.make("--preset", "association", *words, entries=entries)
        assert "erased" not in made.err and not any(row["name"] for row in made.data["all_accounts"])
    named = net.cli("--data-dir", f"{net.folder}/club", "init", "--chain-id", "club", "--preset",
                    "members", "--accounts", net.listing([("ann", new_key(), 1)]), expect=0)
    expect_in("list the members by key", named.err)


def test_unsafe_accounts_are_refused(context):
    net = Ceremony(context)
    nodes = [net.at(i, "key", "show", "node", expect=0).data["public_key"] for i in (0, 1)]
    for account, message in (("a=" + "00" * 32, "not a valid public key"), ("anna", "NAME=PUBKEY"),
                             (f"a={nodes[0]}", "is its node key"),
                             (f"{'a' * 300}={new_key()}", "invalid account name")):
        refusal = net.entry(0, net.addresses[0], "--account", account, expect=USAGE)
        expect_in(message, refusal.data["error"]["message"])
    first = net.entry_of(0, "--account", f"anna={net.voters['anna']}")
    for second, message in (
            (net.entry_of(1), "founder0 has an account, but that of founder1 has none"),
            (net.entry_of(1, "--account", f"ben={net.voters['anna']}"), "same account key"),
            (net.entry_of(1, "--account", f"Anna={new_key()}"), "same name"),
            (net.entry_of(1, "--account", f"ben={nodes[0]}"), "a validator's node key")):
        for entries in first + second, second + first:
            refusal = net.make(entries=save(context, entries), expect=CHECK_FAILED)
            expect_in(message, refusal.data["error"]["message"])
            assert not pathlib.Path(net.path).exists()
    entry = json.loads(first)
    for forged in ({**entry, "account": {"name": "anna", "key": new_key()}},
                   {**entry, "account": {"name": "", "key": net.voters["anna"]}},
                   {name: value for name, value in entry.items() if name != "account"},
                   {**json.loads(net.entry_of(0)), "account": entry["account"]}):
        refusal = net.make(entries=save(context, json.dumps(forged)), expect=CHECK_FAILED)
        expect_in("invalid signature", refusal.data["error"]["message"])


def test_a_list_must_contain_the_accounts_of_the_entries(context):
    net = Ceremony(context)
    rows = [(name, key, 10000) for name, key in net.voters.items()]
    for wrong, message in (([("anna", new_key(), 10000), *rows[1:]], "missing from the accounts"),
                           ([("ann", *rows[0][1:]), *rows[1:]], 'gives its key the name "ann"')):
        refusal = net.make("--accounts", net.listing(wrong), expect=CHECK_FAILED)
        expect_in(message, refusal.data["error"]["message"])
    mixed = save(context, net.entry_of(0, "--account", rows[0][1]) + net.entry_of(1))
    assert net.make("--accounts", net.listing(rows), entries=mixed).data["other_accounts"]["count"] == 2
    genesis = net.made("--accounts", net.listing(rows + [(f"x{i}", new_key(), 15000) for i in range(38)]))
    text = net.text(genesis)
    assert all(key in text for key in net.voters.values())
    for part in ("No entry names 38 accounts, with a total share of 95.0%", "add -o json",
                 "more than 30 staked accounts", "No parameter differs"):
        expect_in(part, text)
    assert [row["key"] for row in net.show(genesis).data["all_accounts"]] == [
        row["key"] for row in genesis["accounts"]]


def test_init_needs_the_own_entry(context):
    """The maker passes on the other entries, so that nothing contradicts a changed account."""
    net = Ceremony(context)
    others = save(context, "".join(
        net.entry_of(i, "--account", f"{NAMES[i]}={net.voters[NAMES[i]]}") for i in (1, 2)))
    genesis = net.made()
    genesis["accounts"][0]["key"] = new_key()

    def words(entries):
        path = save(context, json.dumps(genesis))
        return ["init", "--genesis", path, "--entries", entries, "--genesis-hash",
                net.cli("genesis", "show", path, expect=0).data["genesis_hash"]]

    refuses(functools.partial(net.at, 0), [
        (words(others), CHECK_FAILED, "its entry is missing"),
        (words(net.entries), CHECK_FAILED, "founder0 signed for the account key")])
    genesis["validators"][0]["key"] = new_key()
    expect_in("No entry was given for 1 validator", net.text(genesis, others))
    refuses(functools.partial(net.at, 0), [(words(others), CHECK_FAILED, "rejects this genesis")])
    expect_in("--data-dir", net.cli("--data-dir", f"{net.folder}/mistyped", *words(others), "--owner",
                                new_key(), expect=CHECK_FAILED).out)
    net.at(0, *words(others), "--role", "observer", expect=0)


# --- Founding defaults


def test_the_review_names_the_founding_defaults(context):
    net = Ceremony(context)
    for preset in "tokens", "members", "association":
        made = net.make("--preset", preset).data
        assert (made["founding_defaults"]["name"], made["parameters"]) == (preset, [])
    for votes in "days", "meetings":
        net.cli("--data-dir", f"{net.folder}/{votes}", "setup", "localhost", "--votes", votes, expect=0)
        shown = net.cli("genesis", "show", f"{net.folder}/{votes}/genesis.json", expect=0).data
        assert (shown["founding_defaults"]["name"], shown["parameters"]) == (votes, [])
    (row,) = net.make("--param", "treasury.quorum_bp=10%").data["parameters"]
    assert (row["name"], row["value"], row["default"]) == ("treasury.quorum_bp", "1000", "5001")


def test_a_genesis_of_protocol_12_has_its_own_defaults(context):
    net = Ceremony(context)
    genesis = {**net.made(), "protocol": "12"}
    del genesis["parameters"]["vote.early_end"]
    for row in net.cli("params", "--defaults", expect=0).data:
        if row["name"] in genesis["parameters"] and row["name"].endswith((
                ".delay_ms", ".timelock_ms", "stake.maturity_ms", "surge_share_bp")):
            genesis["parameters"][row["name"]] = row["default"]
    text = " ".join(net.text(genesis).split())
    for part in ("protocol version 12", "votes run for their full period. No parameter differs",
                 "opens after 2 days. It lasts 14 days"):
        expect_in(part, text)
    assert "settled" not in text


# --- Every field


def plus(amount):
    return lambda value: str(int(value) + amount)


def other_key(_):
    return new_key()


def similar_key(key):
    """A key with the same short form. No search is needed, because a genesis accepts any bytes."""
    return key[:20] + new_key()[:20] + key[40:]


OFFICE = {"name": "board", "method": "approval", "seats": "4", "groups": "1", "endorsers": "0",
          "term_ms": "31536000000", "nomination_ms": "86400000", "appoints": "0",
          "limits_marks": "0", "plurality": "0", "convenes": "0"}
TOKEN = {"source": "erc5805", "clock": "block", "chain": "1", "address": "0x" + "11" * 20,
         "decimals": "18", "unit_exponent": "12", "symbol": "GOV"}
# For each member of `struct genesis`: the changes of its fields in the file, as (path, new value
# or function of the old value). Index 3 is a validator or an account that no entry names.
CHANGES = {
    "chain_id": [("chain_id", "c00p")],
    "time_ms": [("time_ms", plus(1000))],
    "protocol": [("protocol", "12"), ("protocol", "14")],
    "network": [], "governance": [],  # test_every_parameter_is_revealed
    "validators": [
        *((f"validators.{i}.{field}", value) for i in (0, 3) for field, value in (
            ("key", other_key), ("weight", plus(1)), ("name", "founderO"))),
        ("validators", lambda rows: rows[::-1])],
    "validator_count": [("validators", lambda rows: rows[1:]),
                        ("validators", lambda rows: [*rows, {"key": new_key(), "weight": "1"}])],
    "accounts": [
        *((f"accounts.{i}.{field}", value) for i in (0, 3) for field, value in (
            ("key", similar_key), ("stake", plus(1)), ("reputation", plus(1)), ("excluded", 1))),
        ("accounts", lambda rows: rows[::-1])],
    "names": [("accounts.0.name", ""), ("accounts.0.name", "Anna"), ("accounts.3.name", "annа")],
    "account_count": [("accounts", lambda rows: rows[1:]), ("accounts", lambda rows: [
        *rows, {"key": new_key(), "stake": "0", "reputation": "0"}])],
    "council": [("council.members.0", similar_key), ("council.threshold", "3"),
                ("council.threshold_delayed", "1"), ("council", None)],
    "registrars": [("registrars.members.0", similar_key), ("registrars.threshold", "1"),
                   ("registrars", None)],
    "trustees": [("trustees.0", similar_key), ("trustees", None)],
    "office_count": [("offices", None)],
    "offices": [(f"offices.0.{field}", value) for field, value in {
        "name": "chair", "method": "stv", "seats": "5", "groups": "2", "endorsers": "1",
        "term_ms": plus(1000), "nomination_ms": plus(1000), "appoints": "1", "limits_marks": "1",
        "plurality": "1", "convenes": "1"}.items()],
    "token": [(f"token.{field}", value) for field, value in {
        "source": "compound", "clock": "timestamp", "chain": "10", "address": "0x" + "12" * 20,
        "decimals": "17", "unit_exponent": "11", "symbol": "G0V"}.items()],
    "lineage": [("predecessor.networks.0", similar_key), ("predecessor.networks.1", similar_key),
                ("predecessor.height", plus(1)), ("predecessor.time_ms", plus(1000)),
                ("predecessor.private", 1), ("predecessor", None)],
    "records": [("predecessor.records", ["4700000000" + "00" * 7 + "01"])],
}
# These describe memory, and are not hashed.
NOT_STORED = {"account_room", "names_size", "names_room", "records_size"}


def changed(genesis, path, value):
    result = place = copy.deepcopy(genesis)
    *parents, last = (int(part) if part.isdigit() else part for part in path.split("."))
    for part in parents:
        place = place[part]
    if value is None:
        del place[last]
    else:
        place[last] = value(place[last]) if callable(value) else value
    return result


def agreed_for(net, member):
    """A valid genesis that has this member of the struct."""
    genesis = net.made("--council", "threshold=2 anna,ben,cleo", "--registrars", "threshold=2 anna,ben")
    genesis["validators"].append({"key": new_key(), "weight": "1", "name": "guest"})
    genesis["accounts"].append({"key": new_key(), "stake": "5", "reputation": "0", "name": "dan"})
    genesis["trustees"] = [genesis["validators"][0]["key"]]
    if member in ("offices", "office_count"):
        genesis["offices"] = [OFFICE]
    if member in ("lineage", "records"):
        genesis["predecessor"] = {"networks": [new_key(), new_key()], "height": "7",
                                  "time_ms": "1000000", "private": 0, "records": []}
    if member == "token":
        genesis = {**net.made("--preset", "tokens"), "token": TOKEN}
        genesis["parameters"].update({"power.token": "1", "proposal.deposit": "0",
                                      "reputation.technical_proposal": "0"})
        for row in genesis["accounts"]:
            row["stake"] = "0"
    return genesis


def members_of(context, header, struct):
    text = re.sub(r"/\*.*?\*/", "", (context.source / "src" / header).read_text("utf-8"), flags=re.S)
    body = re.search(rf"^struct {struct} {{(.*?)^}}", text, re.S | re.M)[1]
    return set(re.findall(r"(\w+)(?:\[[^]]*\])?[;,]", body))


def test_every_field_has_a_change(context):
    """A new field of the genesis needs a row in CHANGES."""
    def fields(member):
        return {path.split(".")[-1] for path, _ in CHANGES[member]}

    assert members_of(context, "ledger/genesis.h", "genesis") == CHANGES.keys() | NOT_STORED
    assert members_of(context, "ledger/genesis.h", "genesis_validator") <= fields("validators")
    assert members_of(context, "ledger/genesis.h", "genesis_account") <= fields("accounts") | fields("names")
    assert members_of(context, "governance/power/token.h", "power_token") == fields("token")
    assert members_of(context, "governance/offices/rules.h", "office_rules") == fields("offices")
    assert members_of(context, "governance/settings.h", "council") - {"count", "members"} <= fields("council")
    assert members_of(context, "crypto/lineage.h", "lineage") - {"count", "networks"} == {
        "height", "time_ms", "is_private"}


def test_every_field_is_revealed(context):
    """Each change is refused by the review, as it is by `init`, or alters the review's text."""
    net = Ceremony(context)
    refused = set()
    for member, changes in CHANGES.items():
        agreed = agreed_for(net, member)
        honest = net.text(agreed)
        assert honest, (member, net.show(agreed).out)
        for path, value in changes:
            text = net.text(changed(agreed, path, value))
            assert text != honest, path
            if text is None:
                refused.add(path)
    # An invalid value would prove nothing about the text.
    assert refused == {"chain_id", "protocol", "validators", "validators.0.key", "validators.0.weight",
                       "validators.0.name", "accounts", "accounts.0.key", "accounts.0.name"}


@pytest.mark.slow
def test_every_parameter_is_revealed(context):
    net = Ceremony(context)
    agreed = net.made()
    for row in net.cli("params", "--defaults", expect=0).data:
        now = int(agreed["parameters"].get(row["name"], row["default"]))
        value = now + 1 if now < int(row["max"]) else now - 1
        text = net.text({**agreed, "parameters": {**agreed["parameters"], row["name"]: str(value)}})
        assert text is None or re.search(
            rf"changed in 1 parameter:\n.*\n{re.escape(row['name'])} +{value}\b", text), row["name"]


def test_another_preset_is_revealed(context):
    net = Ceremony(context)
    lines = [re.search("Founding defaults: .*", net.text(net.made(*words)))[0] for words in (
        (), ("--preset", "tokens"), ("--preset", "members"), ("--preset", "association"))]
    assert len(set(lines)) == len(lines)
