"""The command `count`: the exports of other voting tools, and the options that select columns."""

import pathlib
import shlex
from typing import Any

import pytest

from lib.inputs import people, save
from lib.network import refuses

pytestmark = pytest.mark.core

SEEDS = pathlib.Path(__file__).parents[2] / "fuzz/corpus/ballot_file"


def seed(name: str) -> str:
    return (SEEDS / name).read_text("utf-8")


def command(context: Any, content: str, options: str) -> list[str]:
    return ["count", str(save(context, content)), "--method", *shlex.split(options)]


def count(context: Any, content: str, options: str) -> Any:
    return people(context).cli(*command(context, content, options), expect=0).data


def totals(result: Any) -> dict[str, str]:
    return {option.get("name", str(option["number"])): total
            for option, total in zip(result["options"], result["totals"])}


def refused(context: Any, cases: list[tuple[str, str, str]], code: int = 1) -> None:
    refuses(people(context).cli, [(command(context, content, options), code, message)
                                  for content, options, message in cases])


def snapshot(*rows: str) -> str:
    """Return a report from rows of choices and voting power."""
    width = rows[0].count(",")
    choices = ",".join(f"choice.{n + 1}" for n in range(width)) if width > 1 else "choice"
    return f"address,{choices},voting_power,timestamp,author_ipfs_hash\n" + "".join(
        f"0x{n},{row},1700000000,baf{n}\n" for n, row in enumerate(rows))


def test_count_one_column(context: Any) -> None:
    """A ballot with a separator is not taken for the header."""
    result = count(context, seed("one-column.csv"), "approval --layout choices")
    assert totals(result) == {"Bo": "3", "Ann": "1", "Cy": "2"}
    assert count(context, "Rank them\nA;B;\nB;A;\nB;A;\n", "irv --layout choices")["weight"] == "3"
    assert count(context, "Vote\nAnn\nBo\nAnn\n", "single")["weight"] == "3"
    either = "Question\nA;B\nC;D\n"
    refused(context, [(either, "approval --layout choices", ":2: the line may be a header"),
                      ("Poll\n\nWho?\nA\n", "single --layout choices", ':3: "Who?" may be'),
                      ("Ann\nBo\nAnn\n", "single", 'put the line "Vote" above'),
                      ("Poll,2026\nA,B,C\n1,2,3\n", "irv", "--header-line"),
                      (either, "irv --header-line 9", "no header row")])
    for line, weight in (1, "2"), (2, "1"):
        options = f"approval --layout choices --header-line {line}"
        assert count(context, either, options)["weight"] == weight


@pytest.mark.parametrize("form", ["{}!!{}", "{}: {}", "{} - {}", "{} [{}]", "Vote: {} \u2013 {}"])
def test_count_several_contests(context: Any, form: str) -> None:
    """Several contests are refused, in any order of their columns, until --column selects one."""
    columns = [form.format(*pair) for pair in (("Chair", "Ann"), ("Treasurer", "Cy"), ("Treasurer", "Di"))]
    table = ",".join(["ballot_id", "precinct", *columns]) + "\nb-1,,1,0,1\nb-2,,1,0,1\nb-3,,1,1,0\n"
    refused(context, [(table, method, "belong to several questions") for method in ("approval", "schulze")])
    contest = "Vote: Treasurer" if form.startswith("Vote") else "Treasurer"
    assert totals(count(context, table, f"approval --column '{contest}'")) == {"Cy": "1", "Di": "2"}
    declared = " ".join(f"--candidate '{column}'" for column in columns)
    assert list(totals(count(context, table, f"approval {declared}"))) == columns


@pytest.mark.parametrize("form", ["{}_{}", "{}/{}", "{} ({})"])
def test_count_groups_of_columns(context: Any, form: str) -> None:
    """A character that is common in names marks contests only if it gives two groups of columns."""
    columns = [form.format(*pair) for pair in (("Chair", "Ann"), ("Chair", "Bo"), ("Treasurer", "Cy"), ("Treasurer", "Di"))]
    table = ",".join(columns) + "\nx,,,x\nx,,,x\n,x,x,\n"
    refused(context, [(table, "approval", '--column "Chair"')])
    assert totals(count(context, table, "approval --column Treasurer")) == dict(
        zip(columns[2:] if "(" in form else ["Cy", "Di"], "12", strict=True))
    for names in columns[:3], ["1/5", "1/6", "2/1", "2/2"]:
        ballots = "".join(f"\nv{i}," + ",".join("x" * len(names)) for i in (1, 2))
        assert list(totals(count(context, ",".join(["voter", *names]) + ballots, "approval"))) == names


def test_count_labels_and_remarks(context: Any) -> None:
    """A party or a time is no contest, and a column of remarks is ignored with a note."""
    for names in ["Ann - Green", "Bo - Green", "Cy: Red"], ["Mon 10:00", "Mon 10:30", "Tue 9:00"]:
        assert list(totals(count(context, ",".join(names) + "\nx,,\nx,x,\n", "approval"))) == names
    table = "Ann,Bo,{}\n5,2,yes\n4,0,\n1,3,too long\n"
    result = count(context, table.format("Remarks"), "score")
    assert totals(result) == {"Ann": "10", "Bo": "5"}
    assert 'The column "Remarks" is ignored.' in result["assumptions"]
    refused(context, [(table.format("Happy?"), "score", 'in the column "Happy?"'),
                      ("Chair!!Ann,Treasurer!!Cy\n1,1\n", "approval", '--column "Chair"'),
                      ("a," * 16384 + "a\n1\n", "approval", "limit of 16,384 cells")])


def test_count_abstentions(context: Any) -> None:
    answers = ["I abstain", "I ABSTAIN.", "I'd like to abstain", "Abstain (no vote)", "Blank vote",
               "Ich enthalte mich", "Enthalten", "Je m\u2019abstiens", "Me abstengo", "Abstención",
               "Voto en blanco", "Prefer not to say"]
    options = ["Ann", "Abstain from alcohol", "No", "Blanco"]
    ballots = "\n".join(["Vote", *answers * 3, *options, "Ann"])
    result = count(context, ballots, "single")
    assert [option["name"] for option in result["options"]] == options
    assert result["winners"] == [1]
    columns = count(context, "Ann,I abstain\nx,\n,x\n", "single")
    assert '"I abstain" is an option, and can win' in " ".join(columns["assumptions"])


def test_count_no_opinion(context: Any) -> None:
    """CIVS and Elekto do not compare an option with "No opinion", and it never wins."""
    ballots = seed("no-opinion.csv")
    result = count(context, ballots, "schulze")
    assert result["pairwise"] == [["0", "1", "1"], ["0", "0", "3"], ["0", "0", "0"]]
    assert result["winners"] == [1]
    assert "as in CIVS" in " ".join(result["assumptions"])
    assert count(context, ballots, "schulze --unranked last")["winners"] == [2]
    assert count(context, "A,B,C\n,1,2\n,1,2\n1,2,3\n", "schulze")["winners"] == [2]
    seats = count(context, "1st choice,2nd choice\nA,No opinion\nB,No opinion\n", "stv --seats 2")
    assert [option["name"] for option in seats["options"]] == ["A", "B"]
    unsure = count(context, "Name,Vote\nA,Ann\nB,Don't know\nC,Don't know\nD,Bo\nE,Ann\n", "single")
    assert [option["name"] for option in unsure["options"]] == ["Ann", "Bo"]


def test_count_snapshot(context: Any) -> None:
    """Each voting system of Snapshot is counted with its fractional power."""
    result = count(context, seed("snapshot.csv"), "single --candidate A --candidate B --candidate C")
    assert (totals(result), result["weight_decimals"]) == ({"A": "750", "B": "2125", "C": "500"}, 3)
    assert count(context, seed("snapshot.csv"), "irv")["winners"] == [2]
    for quorum, winners in ("2.875", [2]), ("2.876", [3]):
        options = f"schulze --default-option 3 --quorum {quorum}"
        assert count(context, seed("snapshot.csv"), options)["winners"] == winners
    for content, options, expected in [
            (snapshot("1,1.250", "3,2"), "single", ["125", "0", "200"]),
            (snapshot("1,1.250", "3,2"), "single --weight-column none", ["1", "0", "1"]),
            (snapshot("2,3,,1", "3,,,2"), "approval", ["0", "1", "3"]),
            (snapshot("1,,2,1", ",5,,2", ",,,1"), "points", ["333333", "2000000", "666667"]),
            (snapshot("1,2,3"), "points --layout scores", ["1000000", "2000000"])]:
        assert count(context, content, options)["totals"] == expected, content
    blank = count(context, snapshot("1,2", ",1.25"), "single")
    assert "blank: weight 1.25," in " ".join(blank["assumptions"])
    rounded = count(context, snapshot("1,123456789012.3456789", "2,1e-18"), "single")
    assert rounded["totals"] == ["123456789012346", "0"]
    assert "2 ballots, of which 1 to 0" in " ".join(rounded["assumptions"])
    refused(context, [
        (snapshot("1,,2,1"), "irv", "--method points"),
        (snapshot("1,2,1"), "points", "--layout scores"),
        (snapshot("1,,,1"), "irv", "--method approval"),
        (snapshot("1,3,,1", ",,,1", "2,1,,1"), "irv", "lost the first choice"),
        (snapshot(",,,1", ",,,2"), "approval", "shielded vote"),
        (snapshot("1,2,1"), "irv --layout ranks", "omit --layout"),
        (snapshot("1,2,1"), "irv --candidate A", "has 2 options"),
        (snapshot("2,1"), "single --candidate A", "names option 2"),
        (snapshot("x,1"), "single", "not a whole number"),
        (snapshot("1,2,1").replace("choice.2", "other"), "irv", 'the column "other"'),
        (snapshot("1,1", "2,1").replace("0x1", "0x0"), "single", "already has a ballot")])


def test_count_forms(context: Any) -> None:
    """Times, weights and names are no votes, and --column selects a question."""
    forms, grid, shares = seed("ms-forms.csv"), seed("google-forms.csv"), seed("shares.csv")
    both = "Stimmen,Anteile,Wahl\n1,7,A\n2,3,B\n"
    for content, options, expected in [
            (forms, "approval --layout choices", {"Ann": "3", "Bo": "3"}),
            (grid, "single --column Chair --layout ranks", {"Ann": "0", "Bo": "2"}),
            (grid, "single --column Lunch?", {"Soup": "1", "Salad": "1"}),
            (shares, "approval", {"Ann": "150", "Bo": "225"}),
            (both, "single --weight-column Anteile", {"A": "7", "B": "3"}),
            ('id,Whom?\n1,"Lee, Ann;Bo;"\n2,Bo;\n', "approval", {"Lee, Ann": "1", "Bo": "2"}),
            ("時刻,Q\n2026/03/01 午後3:08:44 GMT+9,A\n", "single --layout choices", {"A": "1"}),
            ("시간,Q\n2026. 3. 1 오후 3:08:44,A\n", "single --layout choices", {"A": "1"}),
            ("id,Stimmen\n1,A\n2,A\n", "single", {"A": "2"}),
            ("id,Which day?\n1,2026-03-01\n", "single", {"2026-03-01": "1"}),
            ("A,B\n5 (best),1 (worst)\n", "score", {"A": "5", "B": "1"}),
            ("Vote\n'+5%\n+5%\n", "single", {"+5%": "2"})]:
        assert totals(count(context, content, options)) == expected, content
    assert count(context, forms, "irv")["winners"] == [2]
    refused(context, [
        (grid, "irv", "--column"),
        (grid, "score --column Chair", "suggests that the numbers are ranks"),
        ("A,B\n1 (worst),2\n", "irv", "suggests that the numbers are scores"),
        (both, "single", "--weight-column"),
        (both, "single --weight-column Other", 'no column "Other"'),
        (shares.replace("Jan", "Eva"), "approval", '"eva berg" already'),
        (shares.replace("2,25", ""), "approval", ":3: the weight")])


def test_count_limits_notes(context: Any) -> None:
    """A file cannot cause an unlimited number of assumptions."""
    rows = "".join(f"1 ({'a' * n}),2\n" for n in range(1, 100))
    notes = count(context, f"A,B\n{rows}", "irv")["assumptions"]
    assert len(notes) < 30
    assert "Further notes like this are omitted" in " ".join(notes)


def test_count_blt_and_pabulib_variants(context: Any) -> None:
    """Names in comments, notes after the title and ordinal ballots are read."""
    for name, expected, title in [("comment-names.blt", ["Ann", "Bo (Ind)"], "North ward"),
                                  ("notes.blt", ["Ann", '"Bo"'], "Chair")]:
        result = count(context, seed(name), "single")
        assert (list(totals(result)), result["title"]) == (expected, title)
    ordinal = seed("ordinal.pb")
    result = count(context, ordinal, "greedy --rank-points 5,1")
    assert totals(result) == {'"Green" yard': "10", "+5% dues": "8", "Pond": "5"}
    assert count(context, ordinal, "greedy --rank-points borda")["totals"] == ["6", "9", "3"]
    refused(context, [(seed("notes.blt") + "4 1 0\n", "stv", "a ballot follows the title")])
    refused(context, [(ordinal, "greedy", "--rank-points"),
                      (ordinal, "greedy --rank-points 1,2", "do not rise"),
                      (ordinal, "stv --rank-points 2,1", "applies only"),
                      (ordinal, "equal-shares --budget 50.000", "write 50000")], code=3)


def test_count_names_other_formats(context: Any) -> None:
    """A known format without a reader is named."""
    refused(context, [(content, "irv", name) for content, name in [
        (seed("preflib.soi"), "PrefLib"),
        ("3: 1,{2,3}\n2: 2,1\n", "PrefLib"),
        ('{"title": "T"}\n=A:[Ann]\n2:A\n', "ABIF"),
        ("24:A>B\n7:B>A\n", "ABIF"),
        ("poll\nid,title\n1,T\npoll_options\nid,name\n1,A\nvotes\nid,A\n1,1\n", "Loomio"),
        ('<?xml version="1.0"?>\n<a/>\n', "XML"),
        ('[\n{"a": 1}]\n', "JSON"),
        ("PK\3\4xl/workbook.xml", "a workbook as CSV")]])
