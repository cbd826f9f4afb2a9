"""The command `count`: ordinary mistakes in hand-made files."""

from typing import Any

from lib.inputs import people, save
from lib.network import refuses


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
        ("Member No.,A,B\n7,1,0\n7,0,1\n", ':3: voter "7" already'),
    ]
    refuses(people(context).cli, [(command(context, content, "score"), 1, message)
                                  for content, message in doubtful + wrong])
    for content, _ in doubtful:
        assert count(context, content, "score --layout scores")["winners"], content
    assert count(context, "A,B\n5,0\n0,4\n5,4\n", "score")["totals"] == ["10", "8"]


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
