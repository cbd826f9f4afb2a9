"""Table output that shows shares, tokens and everyday units in place of raw integers.

The expected values are computed from the JSON output of the same node."""

import re
from fractions import Fraction

from lib.assertions import expect, expect_in
from lib.output import plain

TOKEN = 10 ** 6
VOTERS = [("ann", "12000.5", 0), ("ben", 700000, 0), ("cleo", 90000000, 0),
          ("dan", 3000000, 0), ("tiny", 1, 0)]
PARAMS = ["standard.delay_ms=0", "standard.voting_ms=3600000",
          "technical.delay_ms=0", "technical.voting_ms=3600000", "technical.mechanism=1"]
MILLISECONDS = {"d": 86_400_000, "h": 3_600_000, "min": 60_000, "s": 1000, "ms": 1}
SCALES = {"ms": MILLISECONDS, "bp": {"%": 100},
          "micro-tokens": {"token": TOKEN, "tokens": TOKEN},
          "milli-points": {"point": 1000, "points": 1000}}


def query(net, *words):
    return net.nodes[0].cli(*words, expect=0).data


def table(net, *words):
    """Return the rows of a table as dicts. A cell belongs to the heading that it
    overlaps, and cells are separated by at least two spaces."""
    head, *lines = (list(re.finditer(r"\S+(?: \S+)*", line))
                    for line in plain(net, *words).splitlines())
    return [{title[0]: "".join(cell[0] for cell in cells if cell.start() < title.end()
                               and title.start() < cell.end()) for title in head}
            for cells in lines]


def share(net, proposal, weight):
    """Return the percentage, truncated to one decimal or to its first non-zero digit."""
    total = query(net, "tally", str(proposal))["eligible"]["weight"]
    percent = Fraction(100 * int(weight), int(total))
    places = next(n for n in range(1, 40) if percent * 10 ** n >= 1)
    whole, rest = divmod(int(percent * 10 ** places), 10 ** places)
    return f"{whole}.{rest:0{places}}%"


def tokens(stake):
    return f"{int(stake) / TOKEN:,.6f}".rstrip("0").rstrip(".")


def power(net, proposal, row):
    return (f"{tokens(row['stake'])} tokens "
            f"({share(net, proposal, row['weight'])} of the voting power)")


def two_votes(context):
    """Return a network on which ann, ben and tiny have voted on a quadratic proposal
    (1) and a token-weighted proposal (2). dan delegates to ben."""
    net = context.network(validators=1, voters=VOTERS, params=PARAMS)
    query(net, "delegate", "set", "ben", "--as", "dan")
    for kind in "standard", "technical":
        net.wait_state(net.propose("cleo", kind=kind), "voting")
    for name, choice in ("ann", "against"), ("ben", "for"), ("tiny", "abstain"):
        query(net, "vote", "1", choice, "2", choice, "--as", name)
    return net


def test_readable_ballot_lists(context):
    """`vote list` and `voter ballots` show each weight as a share of its own proposal's
    total, and a tiny share is not shown as 0%."""
    net = two_votes(context)
    for number in "1", "2":
        expect(f"vote list {number}",
               [(row["ACCOUNT"], row["SHARE"], row["TOKENS"])
                for row in table(net, "vote", "list", number)],
               [(row["name"], share(net, number, row["weight"]), tokens(row["stake"]))
                for row in query(net, "vote", "list", number)])
    for name in "ben", "tiny":
        expect(f"voter ballots {name}",
               [(row["#"], row["SHARE"]) for row in table(net, "voter", "ballots", name)],
               [(str(row["proposal"]), share(net, row["proposal"], row["weight"]))
                for row in query(net, "voter", "ballots", name)])
    expect("1 token of 93,712,001.5", table(net, "voter", "ballots", "tiny")[0]["SHARE"],
           "0.000001%")


def test_readable_voter_power(context):
    """`voter power`, `voter agenda` and `voter ballot` show tokens and shares."""
    net = two_votes(context)
    ben, dan = (plain(net, "voter", "agenda", name) for name in ("ben", "dan"))
    for number in "1", "2":
        vote = query(net, "voter", "power", "ben", number)["vote"]
        for text in ben, plain(net, "voter", "power", "ben", number):
            expect_in(f"own         {power(net, number, vote['own'])}\n", text)
            expect_in(f"received    {power(net, number, vote['borrowed'])}", text)
        loan, = query(net, "voter", "power", "dan", number)["vote"]["lent"]
        for text in dan, plain(net, "voter", "power", "dan", number):
            expect_in(f"delegated   {power(net, number, loan)} to ben: ben voted for", text)
        ballot = query(net, "voter", "ballot", "ann", number)
        expect_in(f"own         {power(net, number, ballot)}\n",
                  plain(net, "voter", "ballot", "ann", number))


def test_readable_tally(context):
    """`tally --explain` shows the quorum, delegates and non-voters as shares, and no
    raw weight."""
    net = two_votes(context)
    for number in "1", "2":
        tally = query(net, "tally", number, "--explain")
        text = plain(net, "tally", number, "--explain")
        quorum = tally["quorum"]
        expect_in(f": {share(net, number, quorum['reached'])} of the voting power, "
                  f"needs {int(quorum['bp']) / 100:g}%\n", text)
        expect_in(f"delegated power cast by ben "
                  f"{share(net, number, tally['carriers'][0]['carried'])} for", text)
        expect_in(f"cleo ({share(net, number, tally['not_voted'][0]['weight'])})", text)
        expect_in(f" {share(net, number, tally['choices']['abstain']['weight'])}   1 voter",
                  text)
        for weight in tally["eligible"]["weight"], quorum["reached"], quorum["required"]:
            assert weight not in text.replace(",", ""), text


def check_readable(rows, column):
    """Check that READABLE converts back to exactly the integer in `column`."""
    for row in rows:
        if row["UNIT"] in SCALES:
            number, unit = re.fullmatch(r"([\d,.]+) ?(\D+)", row["READABLE"]).groups()
            expect(row["NAME"], Fraction(number.replace(",", "")) * SCALES[row["UNIT"]][unit],
                   int(row[column]))
        elif row["READABLE"][0].isdigit():
            expect(row["NAME"], row["READABLE"].split()[0].replace(",", ""), row[column])


def test_readable_params(context):
    """The READABLE column of `params` repeats each value in everyday units, without
    rounding."""
    cases = {"standard.voting_ms": (172_800_000, "2 d"),
             "technical.voting_ms": (5_400_000, "90 min"),
             "treasury.voting_ms": (3_600_001, "3,600,001 ms"),
             "standard.quorum_bp": (1225, "12.25%"),
             "proposal.deposit": (1_234_500_000, "1,234.5 tokens"),
             "vote.min_stake": (TOKEN, "1 token"),
             "standard.mechanism": (2, "quadratic")}
    net = context.network(validators=1, params=[
        f"{name}={value}" for name, (value, _) in cases.items()])
    rows = table(net, "params")
    expect("values", [(row["NAME"], row["VALUE"]) for row in rows],
           [(row["name"], row["value"]) for row in query(net, "params")])
    expect("examples", {row["NAME"]: (int(row["VALUE"]), row["READABLE"])
                        for row in rows if row["NAME"] in cases}, cases)
    check_readable(rows, "VALUE")
    check_readable(table(net, "params", "--defaults"), "DEFAULT")


def test_readable_params_of_members(context):
    """With one vote for each member, the mechanisms of the proposal types do not apply."""
    net = context.network(validators=1, voters=[("ann", 1, 0)], preset="members")
    expect("mechanisms", {row["READABLE"] for row in table(net, "params")
                          if row["UNIT"] == "mechanism"}, {"overridden by members.equal"})


def test_readable_params_of_later_versions(context):
    """The `params` table marks a parameter only until the network reaches the protocol
    version that introduced it, and JSON output is never marked."""
    note = "not available until protocol version"
    old, new = (context.network(validators=1, params=[f"protocol={version}"])
                for version in (5, 6))
    docs = {row["name"]: row["doc"] for row in query(old, "params")}
    shown = {row["NAME"]: row["DESCRIPTION"] for row in table(old, "params")}
    expect("a later parameter", shown["members.equal"], f"({note} 6) {docs['members.equal']}")
    expect("an original parameter", shown["standard.quorum_bp"], docs["standard.quorum_bp"])
    assert note not in str(docs)
    assert f"{note} 6" not in plain(new, "params")
    assert note not in plain(old, "params", "--defaults")
