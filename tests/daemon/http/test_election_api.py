"""Tests of everything that a node reports about elections: methods, proofs, events, the feed,
metrics and the PostgreSQL export."""

from collections.abc import Iterator
from functools import partial
from typing import Any
from xml.etree import ElementTree

import pytest

from lib import chain_network, elections
from lib.assertions import expect, expect_in
from lib.club import BOARD, LONG_EPOCH, PARAMS, Club, cooperative
from lib.inputs import key_of
from lib.liar import Liar, altered, paths
from lib.listener import Listener
from lib.network import all_rows, wait_until
from lib.openapi import faults
from lib.postgres import TO_SCHEMA_2, Postgres
from lib.remote import Member, wait_proven

pytestmark = pytest.mark.idle
Json = dict[str, Any]
LABELS = ["Roof", "<b>Garden</b> & 'pond'", "Café"]
MANY = [f"Option {n}" for n in range(1, 257)]


class Api:
    """A client that checks each HTTP response against the OpenAPI document."""

    def __init__(self, club: Club) -> None:
        self.club, self.node, self.web = club, club.node, Listener(club.node)
        self.document = self.web.get("/api/openapi.json").data

    def __call__(self, method: str, **params: Any) -> Any:
        if "account" in params:
            params["account"] = key_of(self.club.net, params["account"])
        reply = self.web.post(method, **params)
        expect(f"{method}: {reply.body[:300]}", reply.status, 200)
        described = self.document["paths"][f"/api/{method}"]["get"]["responses"]["200"]
        expect(method, list(faults(reply.data, described["content"]["application/json"]["schema"],
                                   self.document["components"]["schemas"])), [])
        return reply.data

    def open(self, method: str, options: list[Any], **settings: Any) -> int:
        number = elections.create(self.node, "ana", method, options, **settings)
        self.club.net.wait_state(number, "voting")
        return number

    def vote(self, number: int, **ballots: str) -> None:
        for voter, words in ballots.items():
            elections.vote(self.node, number, voter, *words.split())

    def end(self, number: int, state: str = "passed") -> None:
        self.club.net.end_vote(number)
        self.club.net.wait_state(number, state)

    def pages(self, number: int, **params: Any) -> Iterator[Json]:
        while params.get("cursor", "") is not None:
            page = self("election.get", proposal=number, **params)
            params["cursor"] = page["cursor"]
            yield page

    def feed(self, reader: str) -> Json:
        """The titles of the reader's entries, by "proposal:category"."""
        reply = self.web.get(f"/api/feed.atom?account={key_of(self.club.net, reader)}")
        return {":".join(entry.findtext("{*}id", "").split(":")[4:6]): entry.findtext("{*}title")
                for entry in ElementTree.fromstring(reply.body).findall("{*}entry")}

    def events(self, last_state: str) -> Any:
        stream = self.web.stream("types=proposal,ballot&from_height=1")
        events = stream.until(lambda event: event.get("state") == last_state)
        stream.close()
        return events


def ranking(*options: int) -> list[Json]:
    return [{"option": option, "value": options.index(option) + 1} for option in sorted(options)]


def open_council(api: Api) -> int:
    return api.open("approval", [{"label": name, "account": name} for name in BOARD[1:]],
                    type="constitutional", office="council", seats=2, threshold=2)


def expect_ballots(api: Api, number: int) -> None:
    rows = all_rows(api, "vote.list", "votes", proposal=number)
    expect("ballots", [(row["choice"], row["counted"], row.get("marks")) for row in rows],
           [("for", "2", ranking(3, 2)), ("for", "1", ranking(2)), ("against", "1", None)])
    for row in (api("vote.get", proposal=number, account="ana"),
                *api("voter.ballots", account="ana")["ballots"]):
        expect("the same ballot", (row["counted"], row["marks"]), ("2", ranking(3, 2)))
    for row in (api("voter.agenda", account="ana", proposal=number)["votes"][0]["ballot"],
                api("delegate.list")["delegates"][0]["ballots"][0]):
        expect("marks", row["marks"], ranking(3, 2))


@pytest.mark.both_protocols
def test_election_reports(context: Any) -> None:
    """Marks and weights are the same before and after closing, and all outputs name the winners."""
    club = cooperative(context)
    api = Api(club)
    club.run("delegate", "set", "ana", "--as", "dev")
    number = api.open("stv", LABELS, seats=2)
    api.vote(number, ana="--none")
    expect("the feed", set(api.feed("dev")), {"1:opened", "1:delegate-none"})
    api.vote(number, ana="3 2", ben="2", cho="--none")
    expect("the feed", set(api.feed("dev")), {"1:opened", "1:delegate-marks"})
    expect_ballots(api, number)
    summary = {"method": "stv", "options": 3, "seats": 2, "winners": None}
    row, = api("node.overview")["votes"]
    expect("the overview", (row["standing"], row["tally"]["election"]),
           ("would be counted", summary))
    before = api("election.get", proposal=number)
    expect("no running result", (before["winners"], before["result"]), (None, None))

    api.end(number)
    expect_ballots(api, number)
    after = api("election.get", proposal=number, proof=False)
    expect("the socket", club.node.rpc("election.get", proposal=number), after)
    expect("the result", (after["winners"], after["result"]["weight"], after["weight_unit"],
                          after["result"]["tie_order"]),
           ([3, 2], "3", "members", before["tie_order"]))
    for row in (api("proposal.get", proposal=number), api("tally.get", proposal=number),
                api("proposal.list")["proposals"][0],
                api("voter.ballots", account="ana")["ballots"][0]):
        expect("the summary", row["election"], {**summary, "winners": [2, 3], "labels": LABELS[1:]})
    expect("the feed", api.feed("dev"),
           {"1:counted": f"Election result: An election → {LABELS[1]} · Café"})
    events = api.events("passed")
    expect("unmarked events", [event for event in events if not event.get("election")], [])
    expect("marks", [event.get("marks") for event in events if event["type"] == "ballot"],
           [None, ranking(3, 2), ranking(2), None])
    expect("the last events", [(event["state"], event.get("reason"), event.get("voting_end_ms"))
                               for event in events[-3:]],
           [("counting", None, None), ("counting", "counted", None), ("passed", None, None)])

    ordinary = club.open_vote()
    expect("an ordinary vote", "election" in api("tally.get", proposal=ordinary), False)
    for query, name in ((ordinary, "not_found"), (9, "unknown_proposal"),
                        ("1&cursor=x", "invalid_params"), ("1&limit=0", "invalid_params")):
        expect(query, api.web.get(f"/api/election.get?proposal={query}").refusal[1], name)
    beyond = api("election.get", proposal=number, cursor=str(2**64 - 1))
    expect("after the last page", (beyond["result"]["rounds"], beyond["cursor"]), ([], None))


def test_election_candidacies(context: Any) -> None:
    """Candidates are reminded to consent. No winner is announced for a rejected election, or
    for an office that remains unchanged."""
    club = cooperative(context)
    api = Api(club)
    number = open_council(api)
    change = {"label": "Change", "actions": ["registrars threshold=1 dev"]}
    refused = api.open("single", [change, *LABELS], type="constitutional")
    elections.consent(club.node, number, "ben")
    elections.consent(club.node, number, "cho", "--withdraw")
    consents = [{"option": option, "consent": consent}
                for option, consent in enumerate(("accepted", "declined", "pending"), 1)]
    shown = api("election.get", proposal=number)
    expect("consents", (shown["consents"], shown["withdrawn"]), (consents, [2, 3]))
    expect("names", [option["name"] for option in shown["definition"]["options"]], BOARD[1:])
    expect("agendas", [api("voter.agenda", account=name)["votes"][0].get("candidacy")
                       for name in BOARD], [None, *consents])
    expect("the consents on a ballot", api("voter.agenda", account="ana", proposal=number)["votes"][0]["consents"],
           consents)
    assert "consents" not in api("voter.power", account="ana", proposal=number)["vote"]
    expect("reminders", [name for name in BOARD if "1:nominated" in api.feed(name)], ["dev"])
    api.vote(number, ana="1 3", ben="1", cho="1")
    api.vote(refused, ana="1", ben="1", cho="2", dev="3")
    api.end(number, "execution-failed")
    api.end(refused, "rejected")
    expect("the feed", api.feed("dev"), {
        "1:execution-failed": "The election result could not take effect: An election",
        "2:rejected": "Election without a winner: An election"})
    expect("winners", api("tally.get", proposal=refused)["election"]["winners"], None)
    shown = api("election.get", proposal=refused)
    expect("a lead below the threshold",
           (shown["result"]["winners"], shown["winners"]), ([1], None))
    expect("too late", "candidacy" in api("voter.power", account="dev", proposal=number)["vote"],
           False)
    expect("events", [(event["reason"], event["option"], event["account"])
                      for event in api.events("counting") if "option" in event],
           [("consent accepted", 1, key_of(club.net, "ben")),
            ("consent declined", 2, key_of(club.net, "cho"))])


def test_election_while_counting(context: Any) -> None:
    """A count in progress is neither open nor decided. This one needs over 100,000 blocks."""
    club = cooperative(context, params=["election.work_per_block=64"])
    api = Api(club)
    number = api.open("schulze", MANY)
    everything = " ".join(map(str, range(256, 0, -1)))
    api.vote(number, ana=everything, ben=everything, cho=everything)
    api.end(number, "counting")
    expect("filters", [state for state in ("open", "counting", "accepted", "decided")
                       if api("proposal.list", state=state)["proposals"]], ["counting"])
    wait_until("the metric shows the count", 30, lambda:
               'bcai_governance_proposals{state="counting"} 1' in club.prints("monitor", "metrics"))
    expect("the feed", api.feed("dev"), {"1:counting": "Ballots are being counted: An election"})
    shown = api("election.get", proposal=number)
    expect("no result", (shown["winners"], shown["result"]), (None, None))
    expect("marks", api("vote.get", proposal=number, account="cho")["marks"],
           ranking(*range(256, 0, -1)))


def test_election_pages(context: Any) -> None:
    """The largest results come in bounded pages, which a remote client verifies and joins."""
    club = cooperative(context, params=[LONG_EPOCH])
    api = Api(club)
    numbers = [api.open(method, MANY, seats=3) for method in ("schulze", "stv")]
    orders = {name: [*range(first, 257), *range(1, first)]
              for name, first in zip(BOARD, (1, 70, 140, 256), strict=True)}
    for number in numbers:
        api.vote(number, **{name: " ".join(map(str, order)) for name, order in orders.items()})
    for number in numbers:
        api.end(number)
    expect("events of more than a page",
           [event["marks"] for event in api.events("passed") if event["type"] == "ballot"],
           2 * [ranking(*order) for order in orders.values()])
    wait_proven(club.node)
    for number, field in zip(numbers, ("pairwise", "rounds"), strict=True):
        pages = list(api.pages(number))
        expect("the longest page", max(len(page["result"][field]) for page in pages), 32)
        rows = [row for page in pages for row in page["result"][field]]
        if field == "pairwise":
            expect("preferences over option 1", [int(row[0]) for row in rows],
                   [sum(order.index(n) < order.index(1) for order in orders.values())
                    for n in range(1, 257)])
        else:
            expect("rounds", [row["round"] for row in rows], list(range(1, len(rows) + 1)))
        remote = Member(club.net)("election", "show", str(number))
        expect(remote.err, (remote.data["result"][field] == rows, "election.get" in remote.err),
               (True, False))
    with Liar(api.web.url) as liar:
        liar.lies = {"election.get": lambda page: page if page["offset"] == "0" else {
            **page, "result": None, "cursor": None}}
        expect_in("a page", str(Member(club.net, liar.url)("election", "show", "2", expect=6)))


@pytest.mark.slow
def test_election_altered_responses(context: Any) -> None:
    """A remote client detects a change to any field of an election, its summary or its marks."""
    club = cooperative(context, params=[LONG_EPOCH])
    api = Api(club)
    number = api.open("stv", LABELS, seats=2)
    api.vote(number, ana="3 2", ben="3", cho="2")
    api.end(number)
    club.open_vote()
    club.run("vote", 2, "for", "--as", "ana")
    wait_proven(club.node)
    with Liar(api.web.url) as liar:
        member = Member(club.net, liar.url)
        for words, method, fields in (
                ("election show 1", "election.get", None),
                ("proposal show 1", "proposal.get", {"election"}),
                ("vote list 1", "vote.list", {"marks", "counted"})):
            liar.lies = {}
            member(*words.split())
            truth = next(answer for name, _, answer in liar.heard if name == method)
            chosen = [path for path in paths(truth) if not {"proof", "words"} & set(path) and
                      (not fields or fields & set(path))]
            expect(f"fields of {method}", len(chosen) > 2, True)
            for path in chosen:
                liar.lies = {method: partial(altered, path=path)}
                expect(f"{method} {path}", member(*words.split(), expect=None).code, 6)
        liar.lies = {"tally.get": lambda answer: {**answer, "election": {"winners": [1]}},
                     "vote.get": lambda answer: {**answer, "marks": ranking(1)}}
        expect_in("election", str(member("tally", "2", expect=6)))
        expect_in("marks", str(member("voter", "ballot", "ana", "2", expect=6)))
        liar.lies = {"proposal.get": lambda answer: {
            **answer, "election": {**answer["election"], "too_few_elected": True}}}
        expect_in("too_few_elected", str(member("proposal", "show", "1", expect=6)))


@pytest.mark.critical
def test_election_payments(context: Any) -> None:
    """The treasury and the chain batches list only the winners' payments, also after the
    definition has left the state."""
    net = chain_network.network(context, *PARAMS, "treasury.delay_ms=0", "treasury.timelock_ms=0",
                                "treasury.voting_ms=600000", validators=1,
                                voters=[("ana", 200000, 500)])
    node = net.nodes[0]
    payees = [f"0x{digit * 40}" for digit in "123"]
    number = elections.create(node, "ana", "greedy", [
        {"label": label, "cost": "1", "payee": payee}
        for label, payee in zip(LABELS, payees, strict=True)], budget="2")
    net.wait_state(number, "voting")
    elections.vote(node, number, "ana", 1, 3)
    net.end_vote(number)
    chain_network.wait_outcome(net, number)
    batches = [node.rpc("execution.show", chain=net.chains[0].id, nonce=nonce) for nonce in (0, 1)]
    for shown in node.rpc("treasury.get"), batches:
        expect("payees", [payee[2:] in str(shown) for payee in payees], [True, False, True])


def expect_exported(api: Api, pg: Postgres, number: int) -> None:
    shown, where = elections.show(api.node, number), f"WHERE proposal = {number}"
    result = shown["result"]
    expect("the election", pg.rows(f"SELECT method, winners, tie_order FROM elections {where}"),
           [[result["method"], shown["winners"], shown["tie_order"]]])
    expect("options", pg.rows(f"SELECT label, won FROM election_options {where} ORDER BY option"),
           [[option["label"], n in shown["winners"]]
            for n, option in enumerate(shown["definition"]["options"], 1)])
    expect("rounds", pg.rows("SELECT step, option, votes::text[], amount::text, elected "
                             f"FROM election_rounds {where} ORDER BY round"),
           [[row.get(name) for name in ("step", "option", "votes", "amount", "elected")]
            for row in result["rounds"]])
    expect("pairs", pg.rows(f"SELECT option, rival, weight FROM election_pairs {where} "
                            "ORDER BY 1, 2"),
           [[a, b, int(weight)] for a, row in enumerate(result.get("pairwise", []), 1)
            for b, weight in enumerate(row, 1) if a != b])
    expect("the weight", pg.value(f"SELECT sum(counted) FROM ballots {where} AND choice = 'for'"),
           int(result["weight"]))
    if "totals" in result:
        expect("the recount", pg.rows(
            "SELECT total, coalesce(sum(counted * value), 0) FROM election_options LEFT JOIN "
            f"ballot_marks USING (proposal, option) {where} GROUP BY option, total "
            "ORDER BY option"), [[int(total)] * 2 for total in result["totals"]])


@pytest.mark.slow
def test_election_postgres(context: Any) -> None:
    """The export follows consents, overrides and counts with scaled and capped weights, and an
    upgraded schema gets the elections that it lacked."""
    club = Club(context, voters=[(name, 300000 + 777 * i, 500 + i) for i, name in enumerate(BOARD)],
                params=[*PARAMS, "standard.mechanism=4", "standard.carry_cap_bp=3000",
                        "proposal.max_open=4"])
    api = Api(club)
    export = partial(club.run, "export", "postgres", "--once", "--timeout", 120)
    for name in "cho", "dev":
        club.run("delegate", "set", "ana", "--as", name)
    council = open_council(api)
    budget = api.open("greedy", [{"label": label, "cost": "2.5"} for label in LABELS],
                      budget="6", unit="EUR")
    numbers = [council, budget, api.open("meek", LABELS, seats=2), api.open("schulze", MANY[:91])]
    for number in numbers:
        api.vote(number, ana="2 1", ben="1")
    with Postgres(context.folder) as pg:
        export()
        expect("undecided", pg.rows("SELECT DISTINCT won FROM election_options"), [[None]])
        for name in "ben", "cho":
            elections.consent(club.node, council, name)
        api.vote(budget, dev="3", ben="2 3")
        export()
        expect("consents", pg.rows("SELECT consent, withdrawn FROM election_options "
                                   f"WHERE proposal = {council} ORDER BY option"),
               [["accepted", False], ["accepted", False], ["pending", True]])
        for number in numbers:
            api.end(number, "executed" if number == council else "passed")
        for statement in "", TO_SCHEMA_2:
            pg.sql(statement)
            export()
            for number in numbers:
                expect_exported(api, pg, number)
        expect("replaced marks", pg.rows(
            f"SELECT option FROM mark_history WHERE proposal = {budget} "
            f"AND account = '{key_of(club.net, 'ben')}' ORDER BY height, option"), [[1], [2], [3]])
