"""The support that winners need, as clients show and verify it."""

from pathlib import Path

from lib import columns
from lib.clock import Clock
from lib.club import LONG_EPOCH
from lib.context import Context
from lib.elections import create, show, vote, wait_result
from lib.liar import Liar
from lib.network import Network, wait_until
from lib.output import plain
from lib.postgres import Postgres
from lib.remote import Member, wait_proven

NAMES = ["ann", "bob", "cy", "di", "ed"]
PROJECTS = [{"label": label, "cost": cost, "actions": ["text Build it"]}
            for label, cost in (("Roof", 10), ("Pool", 70), ("Gate", 45), ("Wall", 40))]


def hold_budget(context: Context, protocol: int) -> tuple[Network, Member]:
    """One of five members marks all projects but the first."""
    net = context.network(
        validators=1, voters=[(name, 1000, 0) for name in NAMES], preset="members",
        clock=Clock(context),
        params=[f"protocol={protocol}", "checkpoint.ms=200", LONG_EPOCH, "standard.delay_ms=0",
                "standard.voting_ms=600000", "standard.timelock_ms=3600000", "halt.min_ms=3600000"])
    node = net.nodes[0]
    net.wait_state(create(node, "ed", "equal-shares", PROJECTS, budget=100), "voting")
    for name in NAMES[:4]:
        vote(node, 1, name, "Roof")
    wait_proven(node)
    member = Member(net, net.up["nodes"][0]["http"])
    cast = member("election", "vote", "1", "2", "3", "4", "--as", "ed")
    assert ("needs no minimum support" in cast.err) == (protocol == 9)
    net.end_vote(1)
    wait_result(node, 1)
    wait_proven(node)
    return net, member


def test_election_support(context: Context) -> None:
    """The reasons are shown and proven, and the published method reproduces the result."""
    net, member = hold_budget(context, 10)
    node = net.nodes[0]
    shown = member("election", "show", "1").data
    assert shown["winners"] == [1, 4]
    assert shown["unsupported"] == [{"option": option, "reason": reason, "support": "1", "voted": "5"}
                                    for option, reason in ((2, "cost"), (3, "allowance"))]
    assert "Pool (2): its support of 20.0% is too little for its cost" in plain(net, "tally", "1")
    assert "three times their share" in plain(net, "election", "show", "1")
    for form in columns.SEPARATORS:
        assert columns.header(net, net.build, form, "election show 1").startswith(
            "option,name,outcome,round,total,state,unsupported")
    path = str(Path(context.folder, "ballots"))
    member("election", "export", "1", "--file", path)
    assert net.cli("count", path, "--method", "equal-shares", expect=0).data["winners"] == ["1", "4"]
    with Liar(net.up["nodes"][0]["http"]) as liar:
        for lie in {"unsupported": []}, {"payouts": [{"option": 1, "state": "paid"}]}:
            liar.lies = {"election.get": lambda response, lie=lie: {**response, **lie}}
            Member(net, liar.url)("election", "show", "1", expect=6)

    net.wait_state(create(node, "ann", "score", "AB", "--min-support-bp", "4000", seats=3), "voting")
    assert show(node, 2)["min_support_bp"] == 4000
    assert "or the network's minimum, whichever is higher" in plain(net, "election", "show", "2")
    vote(node, 2, "ann", "A=0", "B=0")
    assert node.rpc("vote.list", proposal=2)["votes"][0]["choice"] == "abstain"
    Path(path).write_text("label,account\nbob,ed\n", "utf-8")
    warnings = member("election", "create", "--as", "ed", "--title", "Council", "--method", "stv",
                      "--office", "council", "--seats", "3", "--file", path, "--dry-run").err
    for text in 'labelled "bob"', "use --method meek", "office stand":
        assert text in warnings


def test_election_support_in_version_9(context: Context) -> None:
    """The old result stays valid, and raises an alert during the timelock."""
    net, member = hold_budget(context, 9)
    node = net.nodes[0]
    assert member("election", "show", "1").data["winners"] == [1, 4, 3]
    wait_until("the alert fires", 30,
               lambda: "ElectionDoubtful" in node.cli("monitor", "alerts").out)
    for words in ("--seats", "2"), ("--min-support-bp", "2000"):
        refused = node.cli("election", "create", "--as", "ed", "--title", "T", "--method", "single",
                           "--option", "A", *words)
        assert "version 10" in refused.out + refused.err


def test_election_support_in_postgres(context: Context) -> None:
    """An option without support has neither won nor been withdrawn."""
    node = hold_budget(context, 10)[0].nodes[0]
    with Postgres(context.folder) as pg:
        node.cli("export", "postgres", "--once", "--timeout", "120", expect=0)
        assert pg.rows("SELECT won, withdrawn FROM election_options ORDER BY option") == [
            [True, False], [False, False], [False, False], [True, False]]
        assert pg.value("SELECT result FROM elections")["unsupported"] == show(node, 1)["unsupported"]
