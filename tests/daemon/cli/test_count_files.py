"""The command `count`: file formats, options and output."""

import pathlib
import subprocess
from typing import Any

import pytest

from lib.inputs import people, save
from lib.network import refuses

pytestmark = pytest.mark.core

SOURCE = pathlib.Path(__file__).parents[3]


def seed(name: str) -> str:
    return (SOURCE / "tests/fuzz/corpus/ballot_file" / name).read_text("utf-8")


BLT, PABULIB, DEBIAN = seed("plain.blt"), seed("approval.pb"), seed("tally.txt")


def command(context: Any, content: str | bytes, options: str) -> list[str]:
    return ["count", str(save(context, content)), "--method", *options.split()]


def count(context: Any, content: str | bytes, options: str) -> Any:
    return people(context).cli(*command(context, content, options), expect=0).data


def shown(context: Any, content: str, options: str) -> str:
    program = pathlib.Path(context.build, "bcai-gov")
    return subprocess.run([program, *command(context, content, options)], check=True,
                          capture_output=True, encoding="utf-8").stdout


def names(result: Any) -> list[str]:
    return [option["name"] for option in result["options"]]


def test_count_same_rankings(context: Any) -> None:
    """The same rankings give the same rounds in every form."""
    for content, options in [
        (BLT.replace("\n", ",,\r\n").encode("utf-16"), "--format blt"),
        (BLT.replace('"', "").rstrip(), ""),
        (BLT.replace('"\n"', '" "'), ""),
        (BLT.replace(" ", "\u00a0"), ""),
        ("count,1st,2nd,3rd\n4,Ann,Bo\n3,Bo.,Zoë\n2,Zoë,Bo,Ann\n", ""),
        (seed("ranks.csv").replace("000", ""), ""),
        ("Poll\nWeight;Q [Ann];Q [Bo];Q [Zoë];Town\n4;1st;2nd;;a\n"
         "3;;First choice;Rank 2;b\n2;-;2;1;c\n", "--ignore-column town"),
        ("count,Choice 2,Choice 1\n4,Bo,Ann\n3,Zoë,bo\n2,Bo,Zoe\n",
         "--candidate Ann --candidate Bo --candidate Zoë"),
        ("weight,Your order\n4,Ann;Bo;\n3,Bo;Zoë;\n2,Zoë;Bo;\n", ""),
        ("weight,Ann,Bo,Zoë\n4,9,2,0\n3,0,5,1\n2,0,3,4\n", "--layout scores"),
    ]:
        result = count(context, content, f"irv {options}")
        assert names(result) == ["Ann", "Bo", "Zoë"], content
        assert [r["votes"] for r in result["rounds"]] == [
            ["4", "3", "2"], ["4", "5", "0"]], content


def test_count_blt_quirks(context: Any) -> None:
    """Comments, options, parties, overvotes and empty ranks are read."""
    quirks = seed("quirks.blt")
    result = count(context, quirks, "meek")
    assert names(result) == ["Ann", "Bo", "Cy (Green)", 'Di "D" Lee']
    assert (result["title"], result["seats"]) == ("Board", 2)
    assert result["options"][3]["withdrawn"]
    for options, third in [("", "0"), ("--overvote skip --max-skipped 1", "4"),
                           ("--overvote skip --max-skipped 0", "0")]:
        totals = count(context, quirks, f"single {options}")["totals"]
        assert totals == ["0", "3", third, "0"], options
    assert count(context, '0 1\n0\n"Nobody"', "stv")["winners"] == []


def test_count_rules(context: Any) -> None:
    """Rules come from the file, and options override them."""
    stopping = PABULIB.replace("greedy", "greedy-no-skip")
    for content, options, winners in [
        (PABULIB, "approval", ["p7", "1"]),
        (PABULIB.replace("3;p7;", "3;p7,1,1,1;"), "approval --seats 2", ["p7", "3"]),
        (stopping, "greedy", ["p7"]),
        (stopping, "greedy --misfit skip --budget 100.501", ["p7", "1"]),
        (PABULIB, "greedy --min-support 2 --max-choices 3", ["p7"]),
        (PABULIB, "greedy --withdraw 3,Trees", ["p7"]),
        (PABULIB, "equal-shares --completion none", ["p7"]),
        (seed("points.pb"), "points --points 6", ["b"]),
        (seed("scores.csv"), "score --max-score 5", [2]),
        (seed("scores.csv"), "greedy --budget 5 --costs 3,6,2", [1, 3]),
        (seed("grid.csv"), "approval", [1]),
        (DEBIAN, "schulze --ratio 1=4:1 --quorum 4", [1]),
        (DEBIAN, "schulze --ratio Amend=4 --strict-ratios", [2]),
        (DEBIAN, "schulze --quorum 4.01", [2]),
        (DEBIAN, "schulze --default-option 2 --quorum 9", [2]),
    ]:
        assert count(context, content, options)["winners"] == winners, options


def test_count_refusals(context: Any) -> None:
    """Invalid and ambiguous input is refused with its line."""
    files = [
        (BLT.replace("2 3 0", "2 4 0"), "stv", ':3: "4" is not a candidate'),
        (BLT.replace("2 3 0", "2 3"), "stv", ":3: the ballot does not end"),
        (BLT.replace("3 2 3 0", "0"), "stv", ":4: a ballot follows"),
        ("3 1\n4 1 0\n", "stv", ':2: the line "0"'),
        ("257 1\n0\n", "stv", ":1: the file has more than 256"),
        (f"2 1\n{2**60} 1 0\n1 2 0\n0\n", "stv", ":3: the total weight"),
        ("2 1\n" + "1 " * 140000, "stv", ":2: the line is longer"),
        (PABULIB.replace("3;p7;52\n", ""), "greedy", ":3: this line declares 3"),
        (PABULIB.replace("100.5", "100,500"), "greedy", ":4: the amount"),
        (PABULIB.replace(";50;", ";0;"), "greedy", ":10: the cost"),
        (PABULIB, "single", ":14: the ballot marks several"),
        (DEBIAN.replace("113", "11"), "schulze", ":8: the ballot has 2 ranks"),
        (DEBIAN.replace("V: 113", "113"), "schulze", ":8: a line between"),
        (seed("scores.csv"), "stv", ":2: 5 in the column"),
        ("1,2\n2,1\n", "stv", ":1: the first row looks like a ballot"),
        ("Choice 1,Choice 2\n2,1\n", "stv", ":2: 2 may be a rank"),
        ("Choice 1,Choice 2\nx,\n", "approval", ":2: x may be a rank"),
        ('id,Vote\n1,"Lee, Ann"\n', "approval", "may be one name or several"),
        ("voter,A,B\nu,1,\nU,,1\n", "single", ':3: voter "u" already'),
        ("voter,A,B\nu,1,2\nTotal,1,2\n", "score", ':3: "Total"'),
        ("weight;A;B\n1.000;1;2\n", "score", ':2: weight 1.000 is ambiguous'),
    ]
    usage = [(BLT, "score", "has rankings"), (BLT, "stv --quorum 1", "applies only"),
             (PABULIB, "greedy --withdraw 2", "matches no option")]
    refuses(people(context).cli, [
        (command(context, content, options), code, message)
        for code, cases in [(1, files), (3, usage)]
        for content, options, message in cases])


def test_count_output(context: Any) -> None:
    """Ties are prominent, names stay text, and the guide shows real output."""
    tied = '2 1\n1 1 0\n1 2 0\n0\n"=1+1"\n"B\x1b[2J\u202e"\n"T\x1b[2J"\n'
    table = shown(context, tied, "stv")
    assert table.splitlines()[-1].startswith("TIE:")
    assert not {"\x1b", "\u202e"} & set(table)
    assert "'=1+1" in shown(context, tied, "stv -o csv")
    result = count(context, tied, "stv --tie-order 2")
    assert result["winners"] == [2]
    assert result["warnings"]
    assert "Spent: 100.5 of 100.5" in shown(context, PABULIB, "greedy")
    assert "Keep (2) 1 \u2013 *5" in " ".join(shown(context, DEBIAN, "schulze").split())
    guide = (SOURCE / "doc/guide/count.md").read_text("utf-8")
    assert BLT in guide
    assert shown(context, BLT, "irv") in guide
