"""The `election` commands, and elections in the output of other commands."""

import csv
import functools
import json
import re
import shlex
from pathlib import Path
from typing import Any

from lib.clock import Clock
from lib.club import LONG_EPOCH
from lib.context import Context
from lib.elections import consent, create, show, vote, wait_result
from lib.liar import Liar, altered
from lib.network import CommandLine, Network, refuses
from lib.output import plain
from lib.remote import Member, wait_proven

VOTERS = [("ann", 400000.5, 100), ("bob", 300000, 100), ("cy", 20000, 100), ("di", 10000, 100)]
PARAMS = ["proposal.max_open=20", "checkpoint.ms=200", LONG_EPOCH,
          *(f"{kind}.{rule}" for kind in ("standard", "constitutional", "treasury", "parameter")
            for rule in ("delay_ms=0", "voting_ms=600000", "timelock_ms=0"))]
PAYEE, TOKEN = "0x" + "12" * 20, "0x" + "34" * 20
AWKWARD = ['"A" #1', "=B;b", "C", "+5% dues", "'+1", "'t Hart", "007", "a\u00a0b /* c", 'x" 0',
           "VOTES", "true", "Zoë,", "1 2 0", *"NOP"]


def network(context: Context, preset: str = "members", **options: Any) -> Network:
    return context.network(validators=1, voters=VOTERS, preset=preset, params=PARAMS,
                           clock=Clock(context), **options)


def rows(net: Network, *words: str) -> list[dict[str, str]]:
    return list(csv.DictReader(plain(net, "-o", "csv", *words).lstrip("\ufeff").splitlines()))


def recount(net: Network, number: int, *words: str, labels: list[str] | None = None) -> str:
    """Export an election, compare `count` with the ledger, and return the file."""
    path = Path(net.folder, "ballots")
    ledger = wait_result(net.nodes[0], number)
    net.nodes[0].cli("election", "export", str(number), "--file", str(path), *words, expect=0)
    again = net.cli("count", str(path), "--method", ledger["method"], expect=0).data
    again["winners"] = [int(winner) for winner in again["winners"]]
    for field in ledger.keys() - {"options", "tie_order"}:
        assert again[field] == ledger[field], (ledger["method"], field)
    assert not labels or [option["name"] for option in again["options"]] == labels
    return path.read_text("utf-8")


def offline_create(context: Context) -> Any:
    """`election create` on a machine without a node."""
    cli = CommandLine(context.build, context.folder + "/keys").cli
    cli("key", "new", "ann", expect=0)
    return functools.partial(cli, "election", "create", "--as", "ann", "--title", "T",
                             "--data-dir", context.folder, "--genesis-hash", "ab" * 32,
                             "--dry-run", "--nonce", "1")


def test_election_sources(context: Context) -> None:
    """Arguments, a spreadsheet and JSON give the same definition and exact payments."""
    sign = offline_create(context)
    rules = shlex.split("--method greedy --budget 2000 --unit USD --misfit stop --points 9 "
                        f"--max-choices 1 --chain 5 --token {TOKEN} --token-decimals 6")
    typed = sign(*rules, *shlex.split(
        f"--option Café --about 'Tea; cake' --cost 1200.50 --payee {PAYEE} --option Pond "
        "--cost 7 --action 'text Dig' --description D --from 2099-01-01 --until 2099-02-01"),
        expect=0).data
    election = typed["actions"][0]
    assert (typed["type"], election["budget"], election["decimals"]) == ("treasury", "20000", 1)
    assert election["options"][0]["actions"][0]["amount"] == "1200500000"

    sheet = ('\ufeffProject;Cost;Payee;Description;Action\r\n'
             f'Café;1.200,50;{PAYEE};"Tea; cake";\r\nPond;7;;;text Dig\r\n')
    assert sign(*rules, "--file", "-", stdin=sheet, expect=0).data["actions"] == [election]
    form = {"title": "Other", "method": "greedy", "budget": 2000, "unit": "USD", "misfit": "stop",
            "points": 9, "max_choices": 1, "chain": 5, "token": TOKEN, "token_decimals": 6,
            "options": [
                {"label": "Café", "description": "Tea; cake", "cost": "1200.5", "payee": PAYEE},
                {"label": "Pond", "cost": 7, "actions": ["text Dig"]}]}
    read = sign("--file", "-", stdin=json.dumps(form), expect=0).data
    assert (read["title"], read["actions"]) == ("T", [election])

    typed = {"method": "stv", "seats": 2, "options": ["A", "B", "C"]}
    assert sign("--file", "-", stdin=json.dumps(typed), expect=0).data["actions"][0]["seats"] == 2
    sign("--file", "-", stdin=json.dumps({**typed, "min_support_bp": "half"}), expect=3)
    numbered = sign("--method", "stv", "--file", "-", stdin="Option,Name\n1,Ann\n", expect=0)
    assert numbered.data["actions"][0]["options"][0]["label"] == "Ann"

    guide = Path(context.source, "doc/reference/ballot-files.md").read_text("utf-8")
    example = sign("--file", "-", stdin=re.findall(r"```json(.*?)```", guide, re.S)[0], expect=0)
    assert example.data["actions"][0]["default_option"] == 3
    council = sign(*shlex.split(
        "--method score --max-score 9 --office council --seats 2 --threshold 2 --candidate ann "
        f"--candidate {'58' + '66' * 31} --threshold-delayed 1 --description-file -"),
        stdin="Text", expect=0).data["actions"][0]
    assert [council[name] for name in ("max_score", "threshold", "threshold_delayed")] == [9, 2, 1]


def test_election_file_columns(context: Context) -> None:
    """Names are joined, usual headers are recognised, and --column settles the others."""
    sign = offline_create(context)
    budget = "greedy --budget 50.000 --decimal comma"
    for content, options, label, cost in [
            ("Title,First name,Last name\nDr,Anna,Berg\n,Ben,Ortiz\n", "stv", "Anna Berg", None),
            ("Vorname;Name\nAnna;Berg\n", "stv", "Anna Berg", None),
            ("Title,First name,Last name\nChair,Anna,Berg\n", "stv", "Chair", None),
            ("Title,First name,Last name\nChair,Anna,Berg\n", "stv --column 'label=Last name'",
             "Anna Berg", None),
            ("Project name,Cost (EUR)\nPond,7\n", "stv", "Pond", None),
            ("Project name,Cost (EUR)\nPond,7\n", budget, "Pond", "7"),
            ("Projekt;Kosten\nTeich;1.500\n", budget, "Teich", "1500"),
            ("Idea,Cost,Final\nPond,7,8\n", f"{budget} --column label=idea --column cost=Final",
             "Pond", "8"),
            ('{"title": null, "options": [{"label": "A", "cost": "1.500", "payee": null}]}', budget,
             "A", "1500")]:
        election = sign("--method", *shlex.split(options), "--file", "-", stdin=content,
                        expect=0).data["actions"][0]
        assert election["options"][0]["label"] == label, content
        if cost:
            assert (election["budget"], election["options"][0]["cost"]) == ("50000", cost)


def test_election_creation_mistakes(context: Context) -> None:
    """Input that is incomplete or could be misread is refused with its place."""
    sign = offline_create(context)
    paid = f"single --option A --cost 1.25 --payee {PAYEE}"
    refuses(sign, [(["--method", *shlex.split(line)], code, text) for line, code, text in [
        ("stv", 3, "no options"),
        ("borda --option A", 3, "give --method"),
        ("points --option A", 3, "give --points"),
        ("greedy --option A", 3, "need --budget"),
        ("greedy --budget 1,500 --option A --cost 1", 3, "not an amount"),
        ("greedy --budget 50.000 --option A --cost 1", 3, "write 50000"),
        ("greedy --budget 9 --option A --cost 1.125 --decimal comma", 3, "ambiguous"),
        ("stv --option A --column label=B", 3, "needs a CSV file"),
        ("greedy --budget 9 --cost 1 --option A", 3, "must follow"),
        ("greedy --budget 9 --option A --option B --cost 1 --cost 2", 3, "must follow"),
        ("greedy --budget 9 --option A --cost 1 --option B", 3, "option 2: the cost is missing"),
        ("single --option A --cost 1", 3, "needs a payee or a budget"),
        ("single --option A --chain 5", 3, "no option has a payee"),
        (paid, 3, "needs --chain"),
        (f"{paid} --chain 5 --token {TOKEN}", 3, "--token-decimals"),
        (f"{paid} --chain 5 --token-decimals 6", 3, "needs --token"),
        (f"{paid} --chain 5 --token {TOKEN} --token-decimals 1", 3, "more than the asset's"),
        ("stv --candidate ann", 3, "needs --office"),
        ("stv --office board --candidate ann", 3, "council"),
        ("stv --office council --candidate nobody", 5, "option 1"),
        ("stv --seats 0 --option A --option B", 1, "seats"),
        ("schulze --option A --default-option B", 3, "neither a label"),
    ]])
    for content, text in [
            ("label,cost\nA,1\nA,2\n", "stdin:3"),
            ('label,cost,action\nA,1,"text B\ntext C"\n', "stdin:2: the action has several"),
            ("label,cost\nA,1\nB,\n", "stdin:3: the cost is missing"),
            ("label,cost\nA,1\nB,2\nTotal,3\n", "totals row"),
            ("label,cost\nA,1\nB,2\nTotal cost,3\nBudget,9\n", "stdin:4"),
            ("label,A,B\ncost,1,2\n", "transposed"),
            ("Idea,cost\nA,1\n", "--column label="),
            ("label;cost\nA;1.500\n", "--decimal"),
            ("label,cost,payee\nA,1,Ann\n", "stdin:2: the payee"),
            ("label,cost\n" + "".join(f"P{i},1\n" for i in range(257)), "at most 256"),
            ('{"options":\n["A",]}', "stdin:2"),
            ('{"as": "bob"}', '"as" is unknown'),
            ('{"options": [{"label": "A", "cost": 0.1}]}', "or a string"),
            ('{"options": [{"label": "A", "actions": "text B"}]}', "list of strings")]:
        failed = sign("--method", "greedy", "--budget", "9", "--file", "-", stdin=content)
        assert text in failed.data["error"]["message"]


def test_election_ballots(context: Context) -> None:
    """Labels and numbers become the intended marks, also offline; doubt is refused."""
    net = network(context)
    node = net.nodes[0]
    create(node, "ann", "schulze", ["Zoë", "C++", "1", "Bo", "Bo+Zoë"], "--draft")
    node.cli("proposal", "amend", "1", "--title", "Amended", "--as", "ann", expect=0)
    node.cli("proposal", "publish", "1", "--as", "ann", expect=0)
    create(node, "ann", "points", ["A", "B"], points=5)
    net.wait_state(net.propose("ann"), "voting")
    refuses(node.cli, [([*line.split(), "--as", "bob"], 3, text) for line, text in [
        ("vote 1 for", "is an election"),
        ("vote 1 Bo", "election vote"),
        ("election vote 3 1", "not an election"),
        ("election consent 1", "no office"),
        ("proposal submit --title T --action election", "use election create"),
        ("election vote 1", "supports no option"),
        ("election vote 1 6", "from 1 to 5"),
        ("election vote 1 1", "several options"),
        ("election vote 1 Bo+Zoë", "several options"),
        ("election vote 1 Bo=2", "neither a label"),
        ("election vote 1 Bo 4", "twice"),
        ("election vote 1 Bo --none", "only one"),
        ("election vote 2 A", "whole number"),
        ("election vote 2 A=3 B=3", "limit is 5"),
    ]])
    refuses(node.cli, [
        (["election", "vote", "1", "Bo", "--as", "bob", "--id", "0" * 64], 1, "not match --id"),
        (["election", "export", "1"], 1, "there is no count"),
        (["election", "export", "2", "--format", "blt"], 3, "cannot express"),
        (["election", "show", "9"], 5, "9")])

    saved = node.cli("proposal", "show", "1", expect=0).out
    sign = functools.partial(
        net.cli, "election", "vote", "1", "c++", "zoe+#3", "--as", "bob", "--reason", "R",
        "--dry-run", "--nonce", "0", "--data-dir", context.folder,
        "--genesis-hash", node.status()["genesis_hash"])
    assert "--definition" in sign(expect=3).out
    sign("--definition", "-", stdin=saved.replace(b"C++".hex(), b"c++".hex()), expect=6)
    node.cli("tx", "submit", sign("--definition", "-", stdin=saved, expect=0).data["raw"], expect=0)
    vote(node, 1, "cy", "--none")
    vote(node, 1, "di", "--abstain")
    for words in "vote list 1", "voter ballot bob 1", "voter ballots bob", "voter agenda bob":
        assert "C++ (2) > Zoë (1) = 1 (3)" in plain(net, *words.split())
    assert {(row["choice"], row["marks"]) for row in rows(net, "vote", "list", "1")} == {
        ("marked", "1=2 2=1 3=2"), ("none of these", ""), ("blank", "")}
    events = plain(net, "watch", "ballot", "--from", "1", "--count", "3")
    assert "marks 1=2 2=1 3=2" in events and "none of these" in events
    assert "standard election" in plain(net, "proposal", "list")
    for words in "tally 1 --explain", "proposal show 1":
        text = plain(net, *words.split())
        assert "election show 1" in text and "against" not in text and "PASS" not in text
    assert "election vote 2 OPTION=POINTS" in plain(net, "election", "show", "2")


def test_election_registrars(context: Context) -> None:
    """Consent, delegation and an override decide who becomes a registrar."""
    net = network(context)
    node = net.nodes[0]
    for name in "bob", "cy", "di":
        node.cli("delegate", "set", "ann", "--as", name, expect=0)
    create(node, "ann", "approval", ["ann", "bob", "cy", "di"], office="registrars", seats=2)
    proposal = net.wait_state(1, "voting")
    assert "candidacy   pending" in plain(net, "voter", "agenda", "bob")
    saved = Path(context.folder, "proposal.json")
    saved.write_text(json.dumps(proposal))
    for name in "ann", "bob", "cy", "di":
        consent(node, 1, name, "--id", proposal["id"], "--definition", str(saved))
    consent(node, 1, "ann", "--withdraw")
    vote(node, 1, "ann", "di")
    vote(node, 1, "ann", "ann", "bob", "cy")
    vote(node, 1, "di", "di", "cy")
    net.end_vote(1)
    net.wait_state(1, "executed")
    assert wait_result(node, 1)["totals"][1:] == ["3", "4", "1"]
    assert set(re.findall(r"^  (\w+)$", plain(net, "members", "show"), re.M)) == {"bob", "cy"}
    assert "has declined" in plain(net, "election", "show", "1")
    assert "withdrawn_projects;1\n" in recount(net, 1)


def test_election_exports(context: Context) -> None:
    """Every method's export recounts to the ledger's figures, with token weights and ties."""
    net = network(context, "tokens")
    node = net.nodes[0]
    labels = AWKWARD
    projects = [{"label": label, "cost": "1.125"} for label in labels]
    everything = range(1, len(labels) + 1)
    cases: list[tuple[str, dict[str, Any], Any, Any]] = [
        ("single", {}, [2], [1]),
        ("approval", {"seats": 15}, everything, everything),
        ("schulze", {"seats": 14}, ["+".join(map(str, range(1, 16)))], [1]),
        ("schulze", {}, [2, 3], [3, "1+2"]),
        ("score", {}, ["1=5", "2=1"], ["2=5", "3=0"]),
        ("stv", {"seats": 2}, [3, 1, 2], [2, 1]),
        ("meek", {"seats": 2}, [3, 1, 2], [2, 1]),
        ("greedy", {"budget": 3, "points": 5, "misfit": "stop"}, ["1=3", "2=2"], ["3=5"]),
        ("equal-shares", {"budget": 3}, [1, 2], [2, 3])]
    for method, settings, first, second in cases:
        words = ["--default-option", "C"] if (method, settings) == ("schulze", {}) else []
        number = create(node, "ann", method, projects if "budget" in settings else labels,
                        *words, **settings)
        net.wait_state(number, "voting")
        vote(node, number, "ann", *first)
        vote(node, number, "bob", *second)
    vote(node, 1, "di", "--none")
    net.end_vote(len(cases))
    files = [recount(net, number + 1, labels=labels) for number in range(len(cases))]
    assert "tie_order;" in files[1] and "[tie " in files[2] and "[default 3]" in files[3]
    assert recount(net, 1, "--format", "blt").startswith("16 1\n400000500000 2 0\n")
    assert "ordinal" in recount(net, 6, "--format", "pabulib")
    assert plain(net, "election", "export", "1") == files[0]
    assert "total ballot weight 700,000.5 (tokens)" in plain(net, "election", "show", "1")
    row = rows(net, "election", "show", "1")[1]
    assert (row["name"], row["outcome"], row["total"]) == ("'=B;b", "elected", "400000.5")


def test_election_remote(context: Context) -> None:
    """Over HTTP, a wrong definition, a wrong figure and a missing ballot are detected."""
    net = network(context)
    node = net.nodes[0]
    create(node, "ann", "schulze", [f"Plan {i}" for i in range(100)])
    net.wait_state(1, "voting")
    wait_proven(node)
    with Liar(net.up["nodes"][0]["http"]) as liar:
        member = Member(net, liar.url)
        for name in "ann", "bob":
            member("election", "vote", "1", "Plan 7", "--as", name)
        liar.lies = {"proposal.get": lambda response: altered(
            response, ["actions_layout"],
            lambda layout: layout.replace(b"Plan".hex(), b"Plot".hex()))}
        member("election", "vote", "1", "1", "--as", "cy", expect=6)
        liar.lies = {}
        net.end_vote(1)
        result = wait_result(node, 1)
        wait_proven(node)
        assert len(result["pairwise"]) == 100
        assert member("election", "show", "1").data["result"] == result
        assert member("election", "export", "1").out == recount(net, 1)
        liar.lies = {"election.get": lambda response: altered(response, ["result", "weight"])}
        member("election", "show", "1", expect=6)
        liar.lies = {"vote.list": lambda response: {**response, "votes": response["votes"][1:]}}
        path = Path(context.folder, "partial")
        refuses(member, [(["election", "export", "1", "--file", str(path)], 6, "incomplete")])
        assert not path.exists()


def test_election_invented_fields(context: Context) -> None:
    """A node that omits the proof cannot rename a winner, hide a result, or make an ordinary
    ballot look like that of an election."""
    net = network(context)
    node = net.nodes[0]
    create(node, "ann", "single", ["Roof", "Pond"])
    net.wait_state(net.propose("ann"), "voting")
    for name in "ann", "bob":
        vote(node, 1, name, "Roof")
    node.cli("vote", "2", "against", "--as", "ann", expect=0)
    net.end_vote(1)
    wait_result(node, 1)
    wait_proven(node)
    with Liar(net.up["nodes"][0]["http"]) as liar:
        def shown(words: str, method: str, code: int = 0, **fields: Any) -> str:
            liar.lies[method] = lambda response: {**response, **fields, "proof": None}
            return str(plain(net, "--node", liar.url, *words.split(), code=code,
                             environment={"no_proxy": "*"}))

        renamed = {**node.rpc("tally.get", proposal=1)["election"], "labels": ["Pond"]}
        assert "winners  Roof (option 1)" in shown("tally 1", "tally.get", election=renamed)
        assert "marked" not in shown("tally 2", "tally.get", election=renamed)
        assert "against" in shown("voter ballot ann 2", "vote.get", marks=[], counted="1")
        shown("election show 1", "election.get", 6, result_layout="00")
        shown("tally 1", "election.get", 6, result_layout="00")
        assert "ties     unknown" in shown("tally 1", "election.get", result=None)
        layout = show(node, 1)["actions_layout"].replace(b"Roof".hex(), b"Pool".hex())
        assert "winners  option 1" in shown("tally 1", "proposal.get", state="draft",
                                            actions_layout=layout)


def test_election_columns(context: Context) -> None:
    """An election shifts no column of a list, and its points are not scaled like reputation."""
    net = network(context)
    node = net.nodes[0]

    def headers() -> list[str]:
        return [plain(net, "-o", form, *words.split()).splitlines()[0] for form in ("csv", "tsv")
                for words in ("proposal list", "voter ballots bob", "voter agenda bob")]

    node.cli("delegate", "set", "bob", "--as", "cy", expect=0)
    net.wait_state(net.propose("ann"), "voting")
    agenda = list(rows(net, "voter", "agenda", "bob")[0])
    node.cli("vote", "1", "for", "--as", "bob", expect=0)
    assert list(rows(net, "voter", "agenda", "bob")[0]) == agenda and agenda[24] == "lent"
    before = headers()
    net.wait_state(create(node, "ann", "points", ["A", "B"], points=5), "voting")
    vote(node, 2, "bob", "A=5")
    for old, new in zip(before, headers(), strict=True):
        assert new.startswith(old) and "election" in new
    assert {"field": "actions.1.points", "value": "5"} in rows(net, "proposal", "show", "2")


def test_election_without_majority(context: Context) -> None:
    """The count's leader is not presented as a winner if it lacks the required approval."""
    net = network(context)
    node = net.nodes[0]
    change = {"label": "Five", "actions": ["parameter proposal.max_open=5"]}
    create(node, "ann", "single", [change, "Keep", "Later"], "--type", "parameter")
    net.wait_state(1, "voting")
    for name, option in ("ann", 1), ("bob", 1), ("cy", 2), ("di", 3):
        vote(node, 1, name, option)
    net.end_vote(1)
    assert wait_result(node, 1)["winners"] == [1]
    assert show(node, 1)["winners"] is None
    text = plain(net, "election", "show", "1")
    assert "Winners: none" in text and "elected" not in text
    assert "Round 1: in the lead is Five" in text and ": elect " not in text
    for shown in (text, plain(net, "tally", "1"), plain(net, "proposal", "show", "1")):
        assert "its own support missed the approval threshold" in shown


def test_election_payees(context: Context) -> None:
    """A spreadsheet's winning project is paid on the main chain. Needs anvil."""
    net = network(context, "tokens", chains=1)
    node = net.nodes[0]
    other = "0x" + "56" * 20
    node.cli(*"election create --as ann --title T --method greedy --budget 2 --file -".split(),
             stdin=f"project,cost,payee\nA,1.5,{PAYEE}\nB,1,{other}\n", expect=0)
    net.wait_state(1, "voting")
    vote(node, 1, "ann", "A", "B")
    vote(node, 1, "bob", "A")
    net.end_vote(1)
    net.wait_state(1, "executed", seconds=120)
    assert [net.chains[0].balance(payee) for payee in (PAYEE, other)] == [15 * 10**17, 0]


def test_election_file_extensions(context: Context) -> None:
    """`count` applies the keys that an export adds to Pabulib, and refuses damaged keys."""
    def count(line: str) -> Any:
        return CommandLine(context.build).cli(
            "count", "-", "--method", "approval",
            stdin=f"META\nbudget;1\n{line}\nPROJECTS\nproject_id;cost\na;1\nb;1\n"
                  "VOTES\nvoter_id;vote\n1;a,b\n").data

    assert count("tie_order;b,a")["winners"] == count("withdrawn_projects;a")["winners"] == ["b"]
    assert count("seats;2")["winners"] == ["a", "b"]
    for line in ("tie_order;a", "tie_order;a,a", "withdrawn_projects;c", "seats;0",
                 "money_decimals;19", "work_limit;x"):
        assert "stdin:3" in count(line)["error"]["message"]
