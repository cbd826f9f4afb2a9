"""The command `count`: ordinary mistakes in hand-made files."""

from typing import Any

import pytest

from lib.inputs import people, save
from lib.network import refuses

pytestmark = pytest.mark.core


def command(context: Any, content: str, options: str) -> list[str]:
    return ["count", str(save(context, content)), "--method", *options.split()]


def count(context: Any, content: str, options: str) -> Any:
    return people(context).cli(*command(context, content, options), expect=0).data


def test_count_doubtful_numbers(context: Any) -> None:
    """Sums, voter numbers and ranks count as scores only after confirmation."""
    rising = "Flat,A,B\n" + "".join(f"{n},9,2\n" for n in range(1, 7))
    doubtful = [
        ("A,B\n5,2\n1,3\n\n6,5\n", ":5: the row is the sum"),
        ("A,B,Flat\n1,0,107\n1,1,12\n5,0,31\n", ':1: the column "Flat"'),
        (rising, ':1: the column "Flat"'),
        ("A,B,C\n1,2,3\n1,,2\n2,1,3\n", ":1: every row looks like a ranking"),
    ]
    wrong = [
        ("Voter,A,B\nCost,60,30\nu,1,\n", ':2: the row "Cost"'),
        ("Name,Ballot 1,Ballot 2\nAnn,1,2\n", "transpose"),
        ('{\n "proposal": 1\n}', "tally --record"),
        ("Member No.,A,B\n7,1,0\n7,0,1\n", ':3: voter "7" already'),
    ]
    refuses(people(context).cli, [(command(context, content, "score"), 1, message)
                                  for content, message in doubtful + wrong])
    for content, _ in doubtful:
        assert count(context, content, "score --layout scores")["winners"], content
    assert count(context, "A,B\n5,0\n0,4\n5,4\n", "score")["totals"] == ["10", "8"]


def test_count_transposed_or_units(context: Any) -> None:
    """Transposed tables and rows of units are refused, unless they are confirmed."""
    ranks = "Name,Tom,Sue,Kim\nAnn,1,1,2\nBo,2,2,1\n"
    costs = "A,B\n60,30\n0,1\n1,1\n"
    units = "Vote\n(name)\nAnn\n"
    refuses(people(context).cli, [
        (command(context, content, options), 1, message) for content, options, message in [
            (ranks, "stv", ":1: the columns are rankings"),
            (ranks, "schulze --layout ranks", ":1: the columns are rankings"),
            ("Name,Tom,Sue\nAnn,3,1\nBo,2,2\nCy,1,3\n", "stv", "transpose the"),
            ("Project,Tom,Sue\n1,5,0\n2,3,4\n", "score", ':1: the column "Project" suggests'),
            ("Option,Tom,Sue\nAnn,x,\n", "approval --ignore-column Option", "transpose the"),
            ("Name,Tom,Sue\n1st choice,Ann,Bo\n", "stv --layout choices", "rows are ranks"),
            (units, "single", ':2: "(name)" looks like a unit'),
            ("1st,2nd\ntext,text\nAnn,Bo\n", "stv", ':2: "text" looks like a unit'),
            ("A,B\npoints,points\n1,5\n", "score", ':2: "points" looks like a unit'),
            ("Voter,A,B\nUnit,1,1\nu,0,1\n", "approval", ':2: the row "Unit"'),
            ("Voter,Vote\n,pick one\nu,Ann\nv,Bo\n", "single", ":2: only this row has no voter"),
            (costs, "score", ":2: the row is far above"),
        ]])
    declared = "schulze --candidate Tom --candidate Sue --candidate Kim"
    assert count(context, ranks, declared)["weight"] == "2"
    assert count(context, costs, "score --layout scores")["totals"] == ["61", "32"]
    declared = "single --candidate (name) --candidate Ann"
    assert count(context, units, declared)["totals"] == ["1", "1"]


def test_count_accepts_lookalikes(context: Any) -> None:
    """Ballots that only resemble a transposed table or a row of units are counted."""
    for content, method, totals in [
            ("Vote\n(a) Roof (2027)\n(b) Pool\n(a) Roof (2027)\n", "single", ["2", "1"]),
            ("Voter,A,B\nu,3,3\nv,2,1\nw,1,2\n", "score", ["6", "6"]),
            ("Voter,A,B\nUnite,x,\nv,x,x\n", "approval", ["2", "1"])]:
        assert count(context, content, method)["totals"] == totals


def test_count_states_interpretation(context: Any) -> None:
    """A table that may be transposed or begin with units is counted with a statement."""
    result = count(context, "Name,Tom,Sue\nMax,5,5\nAnn,4,0\nBo,3,5\n", "score")
    for note in ("from line 2 to line 4 is a ballot", '"Tom" is an option', "maximum scores"):
        assert note in " ".join(result["assumptions"])


def test_count_tie_of_winners(context: Any) -> None:
    """A tie causes no warning if all tied options win."""
    for options, warnings in [("approval", 1), ("approval --seats 2", 0),
                              ("greedy --costs 1,1,1 --budget 1", 1),
                              ("greedy --costs 1,1,1 --budget 2", 0)]:
        assert len(count(context, "A,B,C\nx,x,\n", options)["warnings"]) == warnings, options


def test_count_abstentions(context: Any) -> None:
    """Abstentions cannot win, unless they are declared as an option."""
    votes = "Vote\nAnn\nAbstain\nAbstain\nspoiled\n"
    result = count(context, votes, "single")
    assert result["totals"] == ["1"]
    assert '"Abstain", first on line 3' in " ".join(result["assumptions"])
    result = count(context, votes, "single --candidate Ann --candidate Abstain")
    assert result["totals"] == ["1", "2"]


def test_count_notes(context: Any) -> None:
    """Forgotten weights and the totals below a minimum are reported."""
    for content, options, note in [
        ("3 1\n1 2 3 0\n2 1 0\n3 1 2 0\n0\n", "stv", "read as its weight"),
        ("A,B\nx,x\nx,\n", "greedy --budget 2 --costs 1,1 --min-support 2",
         "Option 2 had a total of 1."),
    ]:
        assert note in " ".join(count(context, content, options)["assumptions"])


def test_count_blt_tie_direction(context: Any) -> None:
    """The first in [tie] is excluded first, and its surplus moves last."""
    assert count(context, "2 1\n[tie 1 2]\n1 1 0\n1 2 0\n0\n", "stv")["winners"] == [2]
    surpluses = "4 3\n[tie 1 2 3 4]\n9 1 3 0\n9 2 4 0\n0\n"
    assert count(context, surpluses, "stv")["rounds"][1]["option"] == 2


@pytest.mark.parametrize("method", ["stv", "meek"])
def test_count_tie_without_votes(context: Any, method: str) -> None:
    """The order of excluding candidates without votes matters only if some of them stay."""
    harmless = "5 1\n4 1 4 5 0\n3 2 0\n2 3 1 0\n0\n"
    assert count(context, harmless, method)["warnings"] == []
    assert count(context, "3 2\n1 1 2 3 0\n0\n", "stv")["warnings"]
