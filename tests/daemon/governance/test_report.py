"""The report on a vote, and the commands that read a record in place of a node: SPEC proofs 6.18 and 6.19."""

import collections
import csv
import io
import json
import pathlib
import shlex
from html.parser import HTMLParser
from typing import Any

import pytest

from lib import elections
from lib.app import account, open_vote, run
from lib.clock import Clock
from lib.context import Context
from lib.invented import account_of, forge, invent_principals
from lib.network import Network
from lib.output import plain
from lib.sealed_records import PARAMS, club, finish, network, save
from lib.walkthrough import Walkthrough

PASSED = 4


class Auditor:
    """Somebody who has a vote's record, and no node."""

    def __init__(self, context: Context, net: Network, number: int) -> None:
        self.net, self.number, self.folder = net, str(number), pathlib.Path(context.folder)
        self.path = self.folder / f"vote-{number}.json"
        finish(net, number)
        words = save(net.nodes[0], number, self.path)
        self.offline = [*words[:2], *words[4:]]

    def text(self, *words: str, code: int = 0) -> str:
        """Run a command on the record; `#` stands for the vote's number."""
        return str(plain(self.net, *(self.number if word == "#" else word for word in words), *self.offline, code=code))

    def report(self, *words: str, code: int = 0) -> Any:
        return json.loads(self.text("vote", "report", "#", "-o", "json", *words, code=code))

    def table(self, *words: str, code: int = 0) -> dict[str, list[dict[str, str]]]:
        """Return the rows of the CSV report, by section."""
        sections = collections.defaultdict(list)
        text = self.text("vote", "report", "#", "-o", "csv", *words, code=code)
        for row in csv.DictReader(io.StringIO(text.lstrip("\ufeff"))):
            sections[row["section"]].append(row)
        return sections

    def compare(self, *rows: str, code: int = 6, options: tuple[str, ...] = ()) -> Any:
        """Return the report with a member list of these rows."""
        path = self.folder / "list.csv"
        path.write_text("\n".join(["name,key", *(row if "," in row else f"{row}," for row in rows)]), "utf-8")
        return self.report("--members", str(path), *options, code=code)

    def could_change(self, *unlisted: str) -> Any:
        names = [member["name"] for member in self.report()["members"] if member["name"] not in unlisted]
        return self.compare("Nobody", *names)["comparison"]["could_change_outcome"]


class Page(HTMLParser):
    """The elements and the pieces of text in an HTML file."""

    def __init__(self, path: pathlib.Path) -> None:
        super().__init__()
        self.tags: set[str] = set()
        self.texts: list[str] = []
        self.feed(path.read_text("utf-8"))

    def handle_starttag(self, tag: str, attrs: Any) -> None:
        self.tags.add(tag)

    def handle_data(self, data: str) -> None:
        self.texts.append(data)


def cast(net: Network, number: int, **ballots: str) -> None:
    for name, choice in ballots.items():
        run(net, "vote", number, choice, "--as", name)


def elect(net: Network, method: str, privacy: str, **ballots: str) -> int:
    number = elections.create(net.nodes[0], "p0", method, ["Lake", "Hills", "Coast"], "--privacy", privacy)
    net.wait_state(number, "voting")
    for name, marks in ballots.items():
        elections.vote(net.nodes[0], number, name, *marks.split())
    return number


def listings(report: Any) -> dict[str, str]:
    return {member["name"]: member["listed"] for member in report["members"]}


def test_guide_report(context: Context) -> None:
    """Somebody with only a record, a member list and the guide finds two invented principals, and prints the report."""
    names = ["ana", "ben", "cho", "dev", "eva", "fin", "gus", "hal"]
    net = context.network(validators=1, clock=Clock(context), preset="members", params=PARAMS,
                          voters=[(name, 1, 0) for name in names])
    number = open_vote(net, "ana", "Sell the club house", "--privacy", "public")
    cast(net, number, ana="for", ben="for", cho="against", dev="against", eva="against")
    auditor = Auditor(context, net, number)
    record = forge(net, auditor.path)
    invent_principals(record, {"Nemo One": "ana", "Nemo Two": "ben"})
    record["P"]["state"], record["P"]["reason"] = PASSED, 0
    auditor.path.write_text(json.dumps(record.certified()))
    assert "\nby proxy Nemo One (through ana), Nemo Two (through ben)\n" in auditor.text("tally", "#")

    number = elections.create(net.nodes[0], "cho", "irv", ["Lake", "Hills"], "--privacy", "public")
    net.wait_state(number, "voting")
    for name, option in zip(names, (1, 1, 2, 2)):
        elections.vote(net.nodes[0], number, name, option)
    Auditor(context, net, number)
    (auditor.folder / "members.csv").write_text("\n".join(["name", *names]))
    net.nodes[0].stop()
    with Walkthrough(context, "doc/guide/report.md", {}, GENESIS=auditor.offline[-1]) as guide:
        for title in list(guide.sections):
            guide.follow(title)
    page = Page(auditor.folder / "report.html")
    assert page.texts.count("NOT ON THE LIST") == 2 and "Nemo Two" in page.texts
    assert "FAILED: the member list does not confirm 2 counted members." in page.texts


@pytest.mark.parametrize("privacy", ["public", "secret"])
def test_record_replaces_node(context: Context, privacy: str) -> None:
    """Each command prints the same from a record as from a node, and has the verdict of `tally --record`."""
    net = club(context, 6, 1)
    run(net, "delegate", "set", "p1", "--as", "p5")
    number = elect(net, "stv", privacy, p2="2 1", p1="1 3", p0="1", p3="3 2")
    auditor = Auditor(context, net, number)
    lists = [("vote", "list"), ("proposal", "proxies"), *[("vote", "anonymous")] * (privacy == "secret")]
    for command in lists:
        for form in ("-o", "json"), ("-o", "csv"), ("--limit", "1"):
            assert auditor.text(*command, "#", *form) == plain(net, *command, str(number), *form), (command, form)
    for command in ("election", "export"), ("election", "show", "-o", "csv"):
        assert auditor.text(*command, "#") == plain(net, *command, str(number)), command
    assert auditor.text("election", "show", "#").split("\n")[1:] == plain(net, "election", "show", str(number)).split("\n")[1:]
    assert "\nwinners  Lake (option 1)\n" in auditor.text("proposal", "show", "#")
    auditor.text("election", "export", "#", "--file", str(auditor.path), code=3)

    table = auditor.table()
    assert [(row["name"], float(row["total"])) for row in table["round"] if row["round"] == "1"] == [
        ("Lake", 3), ("Hills", 1), ("Coast", 1)]
    assert [row["name"] for row in table["option"] if row["outcome"] == "elected"] == ["Lake"]
    assert table["verdict"][0]["text"].startswith("PROVEN") and all(table[name] for name in ("proposal", "result", "checks"))

    commands = [*lists, ("election", "export"), ("election", "show"), ("proposal", "show"), ("vote", "report")]
    record = json.loads(auditor.path.read_text())
    for change, error in ({"signatures": []}, "not_proven"), ({"closed": record["closed"][1:]}, "check_failed"):
        auditor.path.write_text(json.dumps(record | change))
        for command in commands:
            assert json.loads(auditor.text(*command, "#", "-o", "json", code=6))["error"]["name"] == error, command
            auditor.text(*command, "#", "--trust-validators", code=0 if error == "not_proven" else 6)


def test_comparison_with_a_list(context: Context) -> None:
    """Only the key that signed confirms a member, and any subset of the doubted votes may decide."""
    net = club(context, 8, 1)
    keys = {f"p{i}": account(net, f"p{i}") for i in range(8)}
    run(net, "delegate", "set", "p0", "--as", "p5")
    number = open_vote(net, "p0", "Motion", "--privacy", "public")
    run(net, "members", "replace-key", "--as", "p1", "--new-key", "newer", "--yes")
    cast(net, number, p0="for", newer="for", p2="for", p3="against", p4="against")
    auditor = Auditor(context, net, number)
    rows = [f"{name},{key}" for name, key in keys.items()]
    report = auditor.compare(*rows, code=0)
    assert listings(report) == {"p0": "key", "p1": "changed-key", "p2": "key", "p3": "key", "p4": "key", "p5": "key"}
    assert report["proven"] and report["comparison"]["could_change_outcome"] is False
    report = auditor.compare(f"Zoe,0x{keys['p0'].upper()}", "P1", f"p2,{keys['p7']}", "p4", "p5")
    assert listings(report) == {"p0": "key", "p1": "name", "p2": "other-key", "p3": "no", "p4": "name", "p5": "name"}
    assert (report["error"]["name"], report["proven"]) == ("check_failed", False)
    assert report["comparison"]["without"] == {"for": "3", "against": "1", "abstain": "0"}
    assert "neither a public key" in auditor.compare("p0,1.23E+63", code=1)["error"]["message"]
    # The vote passed 4:2, and p0 carries the vote of p5.
    for unlisted, could in (("p2",), False), (("p3", "p4"), False), (("p0",), True), (("p5", "p2", "p3"), True):
        assert auditor.could_change(*unlisted) is could, unlisted

    record, twice = forge(net, auditor.path), forge(net, auditor.path)
    original, index = account_of(twice, "p2")[1:], 40
    twice.records[b"B" + twice.number + index.to_bytes(4, "big")] = twice.records[b"B" + twice.number + original]
    twice.file["signatures"] += [row | {"voter": index} for row in twice.file["signatures"]
                                 if row["voter"] == int.from_bytes(original, "big")]
    twice.add_up()
    twice.close()
    auditor.path.write_text(json.dumps(twice.certified()))
    report = auditor.compare(*rows, options=("--trust-validators",))
    assert listings(report).items() >= {"p2": "repeated", None: "repeated", "p3": "key"}.items()

    record[account_of(record, "p3")]["name"] = b"P4"
    auditor.path.write_text(json.dumps(record.certified()))
    assert listings(auditor.compare(*keys)).items() >= {"P4": "repeated", "p4": "repeated", "p2": "name"}.items()

    number = open_vote(net, "p2", "Rejected", "--privacy", "public")
    cast(net, number, p2="for", p6="for", p3="against", p4="against", p7="against")
    auditor = Auditor(context, net, number)
    for unlisted, could in (("p3",), False), (("p2", "p6"), False), (("p2", "p3", "p4"), True):
        assert auditor.could_change(*unlisted) is could, unlisted


def test_names_and_signatures(context: Context) -> None:
    """A register's spelling and namesakes do not stop the comparison, and the report shows whose signature is missing."""
    net = club(context, 4, 1)
    run(net, "delegate", "set", "p0", "--as", "p3")
    number = open_vote(net, "p0", "Motion", "--privacy", "public")
    cast(net, number, p0="for", p1="for", p2="against")
    auditor = Auditor(context, net, number)
    keyed = auditor.compare(*(f"p{i},{account(net, f'p{i}')}" for i in range(4)), code=0)
    assert keyed["verdict"].endswith("has the signing key of every counted member.")
    assert "SIGNATURE" not in auditor.text("vote", "report", "#")
    record, path = forge(net, auditor.path), auditor.folder / "register.csv"
    for key, name in {"p0": "Zoë O’Neil-Roy", "p1": "Ann B. Lee", "p2": "Bo Ek", "p3": "bo ek"}.items():
        record[account_of(record, key)]["name"] = name.encode()
    auditor.path.write_text(json.dumps(record.certified()))

    def compare(*rows: str, code: int) -> Any:
        path.write_text("\n".join(["name;number", *rows]), "utf-8")
        return auditor.report("--members", str(path), code=code)

    rows = ["ONEIL ROY, Zoe;1", "Lee,Ann B;2", "Bo Ek;3", "Ek, Bo;4"]
    assert compare(*rows, code=0)["verdict"].endswith("for 4 members only the validators certify who signed.")
    assert listings(compare("Lee Ann B;2", *rows[:1], *rows[2:], code=6))["Ann B. Lee"] == "no"
    assert "two people" in compare("Bo Ek;", "Bo Ek;", code=1)["error"]["hint"]
    compare(*rows[1:], code=6)
    assert "Without them and the votes that they carry: 1 for, 1 against" in auditor.text("vote", "report", "#", "--members", str(path), code=6)

    file, voter = json.loads(auditor.path.read_text()), auditor.report()["members"][1]
    file["signatures"] = [row for row in file["signatures"] if row["voter"] != voter["index"]]
    auditor.path.write_text(json.dumps(file))
    marked, = (line for line in auditor.text("vote", "report", "#", code=6).split("\n") if "MISSING" in line)
    assert marked.startswith(voter["name"])


@pytest.mark.parametrize("privacy", ["public", "secret"])
def test_influence_on_an_election(context: Context, privacy: str) -> None:
    """A secret vote's report depends only on the number of doubted votes, and has no member's choice."""
    net = club(context, 7, 1)
    auditor = Auditor(context, net, elect(net, "single", privacy, p0="1", p1="1", p2="1", p3="1", p4="1", p5="2", p6="2"))
    assert auditor.could_change("p0", "p1") is False
    assert auditor.could_change("p0", "p1", "p2", "p3", "p5", "p6") is True
    assert auditor.could_change("p0", "p1", "p5", "p6") is (privacy == "secret")
    members = auditor.report()["members"]
    assert len(members) == 7 and "count" in auditor.report()
    if privacy == "secret":
        assert not {"choice", "marks", "vote", "spoiled"} & {field for member in members for field in member}
        assert {ballot["choice"] for ballot in auditor.report()["ballots"]} == {"hidden"}
        assert {row["vote"] for row in auditor.table()["member"]} == {""}
        assert "Lake" not in auditor.text("vote", "report", "#").partition("== Counted members ==")[2].partition("==")[0]


@pytest.mark.parametrize("method", ["approval", "meek", "schulze"])
def test_command_of_a_tie(context: Context, method: str) -> None:
    """The commands in the report give the other winner."""
    net = club(context, 2, 1)
    auditor = Auditor(context, net, elect(net, method, "public", p0="1", p1="2"))
    report = auditor.report()
    tie = report["ties"][-1]
    assert tie["tied_with"] == ([] if method == "schulze" else [3 - tie["option"]])
    export, count = ([str(auditor.folder / word) if word.startswith("ballots.") else word for word in shlex.split(line)[1:]]
                     for line in (report["export_command"], tie["command"]))
    plain(net, *(str(auditor.path) if word == "FILE" else word for word in export))
    assert [int(winner) for winner in run(net, *count)["winners"]] == [3 - report["count"]["winners"][0]]


def test_names_stay_text(context: Context) -> None:
    """Neither a browser nor a spreadsheet runs a name or a title."""
    net = club(context, 2, 1)
    title, name = "</title><script>alert(1)</script>", '=1+1&"<img src=x>'
    number = open_vote(net, "p0", title, "--description", "</pre><script>", "--privacy", "public")
    cast(net, number, p0="for")
    auditor = Auditor(context, net, number)
    record = forge(net, auditor.path)
    record[account_of(record, "p0")]["name"] = name.encode()
    auditor.path.write_text(json.dumps(record.certified()))
    path = auditor.folder / "report.html"
    table = auditor.table("--html", str(path))
    row, = table["member"]
    assert [(each["name"], each["weight"]) for each in table["choice"]] == [("for", "1"), ("against", "0"), ("abstain", "0")]
    assert (row["name"], row["vote"]) == (f"'{name}", "for")
    page = Page(path)
    assert title in page.texts and name in page.texts and not page.tags & {"script", "img", "a"}
    auditor.text("vote", "report", "#", "--html", str(auditor.path), code=3)


def test_weighted_report(context: Context) -> None:
    """The owners of delegated stake are not in a record, so their comparison is not proven."""
    net = network(context, 3, 1)
    run(net, "delegate", "set", "p0", "--as", "p2")
    number = open_vote(net, "p0", "Motion", "--privacy", "public")
    cast(net, number, p0="for", p1="against")
    auditor = Auditor(context, net, number)
    assert auditor.text("vote", "list", "#", "-o", "csv") == plain(net, "vote", "list", str(number), "-o", "csv")
    rows = [f"{name},{account(net, name)}" for name in ("p0", "p1")]
    report = auditor.compare(*rows)
    assert report["error"]["name"] == "not_proven" and report["comparison"]["could_change_outcome"] is None
    assert auditor.compare(rows[1])["comparison"]["could_change_outcome"] is True


def test_doubted_stake_leaves_the_base(context: Context) -> None:
    """Invented stake can defeat a vote through its quorum alone."""
    net = context.network(validators=1, clock=Clock(context), voters=[("p0", 20000, 0), ("p1", 90000, 0), ("p2", 10, 0)],
                          params=[*PARAMS, "standard.quorum_bp=4000", "standard.quorum_counts_abstain=0"])
    number = open_vote(net, "p0", "Motion", "--privacy", "public")
    cast(net, number, p0="for", p1="abstain", p2="abstain")
    auditor = Auditor(context, net, number)
    assert auditor.report()["state"] == "rejected"
    for unlisted, could in ("p1", True), ("p2", False):
        rows = [f"{name},{account(net, name)}" for name in ("p0", "p1", "p2") if name != unlisted]
        assert auditor.compare(*rows)["comparison"]["could_change_outcome"] is could
