"""The upgrade of every recorded network to the newest protocol version."""

import math
import time
from typing import Any

import pytest

from lib import invariants
from lib.app import WARNING, App, run
from lib.basics import wait_until
from lib.chain_network import SharedClock, open_chains, wait_final, wait_outcome
from lib.community import proposal_number
from lib.context import Context
from lib.evm import COIN
from lib.procedure import Page, Party
from lib.recorded import RecordedNetwork, compare_answers, recorded_answers, stored_networks
from lib.remote import Member, wait_proven
from lib.stored_business import BUSINESS, Business, kind_of, voters

# The oldest protocol version, a secret vote, an open meeting and a waiting withdrawal.
CRITICAL = "f22af8d", "6d9c567/association", "598f045/meeting", "598f045/restored"
PAYEE = "0x" + "51" * 20
WITHDRAWER = "0x" + "52" * 20
MARGIN_S = 3


class TimeLimit:
    """A context in which a new vote does not end, because recorded voting periods are as short as
    8 s. The network's clock is stopped until `wait_open` is called. It never skips the time for
    which it was stopped."""

    def __init__(self, net: RecordedNetwork) -> None:
        self.net = net
        self.limit: float | None = None

    def set(self, limit: float | None) -> None:
        if self.limit:
            self.net.move_on(min(0, self.limit - time.time() - self.net.ahead))
        self.limit = limit
        self.net.clock.limit(limit)

    def stop_clock(self) -> None:
        self.set(min(time.time() + self.net.ahead, self.limit or math.inf))

    def wait_open(self, number: int) -> None:
        """Let the clock run until shortly before the vote's end, and wait until voting begins."""
        def is_open() -> bool:
            row = self.net.nodes[0].rpc("proposal.get", proposal=number)
            self.set(int(row["voting_end_ms"]) / 1000 - MARGIN_S)
            return bool(row["state"] == "voting")
        wait_until(f"proposal {number} is open", 120, is_open)

    def __enter__(self) -> "TimeLimit":
        self.stop_clock()
        return self

    def __exit__(self, *_: object) -> None:
        self.set(None)


def submit(net: RecordedNetwork, business: Business, *words: str) -> int:
    return int(run(net, "proposal", "submit", "--as", business.members[0], "--title", "Next",
                   *words)["proposal"])


def version_in_force(net: RecordedNetwork) -> int:
    return min(int(node.rpc("network.get")["protocol"]) for node in net.nodes)


def shown_in_app(answers: dict[str, Any]) -> dict[str, list[str]]:
    """The app's pages for these commands, each with the texts that it must show."""
    pages: dict[str, list[str]] = {}
    for command, answer in answers.items():
        subject, _, number = command.rpartition(" ")
        if subject == "proposal show":
            pages[f"/proposal/{number}"] = [answer["title"]]
        elif subject == "meeting show":
            pages[f"/meeting/{number}"] = [answer["title"]]
        elif subject == "tally":
            pages[f"/details/{number}"] = ["This device has checked these figures"]
        elif subject == "vote list":
            pages[f"/voters/{number}"] = [text for vote in answer
                                          for text in (vote["name"], vote["reason"]) if text]
    return pages


def read_everywhere(record: str, member: Member, app: App, changing: tuple[str, ...] = ()) -> None:
    """The socket gives the recorded answers. The other clients give those of the socket, which
    include the fields that are newer than the record."""
    node = app.net.nodes[0]
    answers = compare_answers(recorded_answers(record, changing), node.cli)
    wait_proven(node)
    compare_answers(answers, member)
    for path, texts in shown_in_app(answers).items():
        app.go(path)
        app.says(*texts)
        app.lacks(WARNING)


def vote_remotely(business: Business, member: Member, app: App) -> None:
    """Under the recorded version, one member votes in the app, and another through --node."""
    net = app.net
    with TimeLimit(net) as time_limit:
        number = submit(net, business, "--privacy", business.privacy)
        time_limit.wait_open(number)
        app.go(f"/proposal/{number}")
        app.vote("For")
        member("vote", str(number), "for", "--as", business.members[1], "--wait", "accepted")
        wait_until("both ballots are final", 120, lambda: len(
            net.nodes[0].rpc("vote.list", proposal=number)["votes"]) == 2)
    app.go("/me")


def schedule_upgrade(net: RecordedNetwork, business: Business) -> None:
    with TimeLimit(net) as time_limit:
        number = int(run(net, "proposal", "submit", "--action", "upgrade",
                         "--as", business.members[0])["proposal"])
        time_limit.wait_open(number)
        net.vote([str(number), "for"], business.members)
    net.end_vote(number)
    net.wait_state(number, "executed", seconds=120)


def activate(net: RecordedNetwork, business: Business, version: int) -> None:
    """Reach the height of the upgrade, for which an idle network would need minutes. Amending a
    draft is a transaction that every kind of network accepts any number of times."""
    if version_in_force(net) >= version:
        return
    draft = submit(net, business, "--draft")
    while version_in_force(net) < version:
        run(net, "proposal", "amend", str(draft), "--as", business.members[0], "--title", "Next")


def vote_across_activation(net: RecordedNetwork, business: Business, version: int,
                           *words: str) -> int:
    """Open a vote, and activate the scheduled version. The last member votes afterwards."""
    recorded = version_in_force(net)
    *early, late = business.members
    with TimeLimit(net) as time_limit:
        number = submit(net, business, "--privacy", business.privacy, *words)
        time_limit.wait_open(number)
        assert version_in_force(net) == recorded
        net.vote([str(number), "for"], early)
        time_limit.stop_clock()
        activate(net, business, version)
        net.vote([str(number), "for"], [late])
    return number


def count_vote(net: RecordedNetwork, business: Business, number: int) -> None:
    net.end_vote(number)
    wait_until(f"the ballots of vote {number} are counted", 120, lambda: net.nodes[0].rpc(
        "proposal.get", proposal=number)["state"] in ("queued", "passed", "executed"))
    assert voters(net, number) == [len(business.members), 0, 0]


def pay_across_activation(net: RecordedNetwork, business: Business, version: int) -> None:
    """A withdrawal and a payment begin before the activation, and reach the chain after it."""
    chain, = net.chains
    chain.rpc("evm_setIntervalMining", 0)
    run(net, "stake", "withdraw", WITHDRAWER, "20", "--as", "alice_whale")
    number = vote_across_activation(net, business, version, "--type", "treasury",
                                    "--action", f"transfer {chain.id} coin {PAYEE} 7")
    count_vote(net, business, number)
    assert chain.tokens(WITHDRAWER) == 0
    chain.rpc("evm_setIntervalMining", 1)
    wait_outcome(net, number, seconds=120)
    wait_final(net, "the stake is released", lambda: chain.tokens(WITHDRAWER) > 0)
    assert (chain.balance(PAYEE), chain.tokens(WITHDRAWER)) == (7, 20 * COIN)


def replay(net: RecordedNetwork) -> None:
    node = net.nodes[0]
    height = invariants.same_history(net.nodes)
    invariants.same_state_root(net.nodes)
    for each in net.nodes:
        each.stop()
    found = net.cli("--data-dir", node.folder, "db", "check", expect=0).data
    assert (found["first_height"], found["snapshot_height"]) == ("1", "0")
    assert int(found["height"]) >= height


def case(record: str) -> Any:
    return pytest.param(record, marks=pytest.mark.critical if record in CRITICAL
                        else pytest.mark.slow)


@pytest.mark.parametrize("record", [case(record) for record in stored_networks()])
def test_stored_network_crosses_the_activation(context: Context, record: str) -> None:
    """The network gives its recorded answers to every client, votes for the newest version,
    finishes its business, gives the same answers again, and replays from the genesis."""
    business = BUSINESS[kind_of(record)]
    clock = SharedClock(context)
    net = RecordedNetwork(context, record, needs_chain=False, stagger_ms=300, clock=clock,
                          http=True)
    clock.chains += net.chains
    for node in net.nodes:
        node.wait_ready(60)
    open_chains(net)
    newest = net.nodes[0].status()["protocol"]["version"]
    member = Member(net, options=["--read-as", business.members[1]])

    with App(context, net) as app:
        app.url = net.up["nodes"][0]["http"]
        # With token power, the app shows a holder's address instead of a name.
        app.sign_in("0x" if business.has_token else business.members[0],
                    f"{net.keys}/{business.members[0]}.key")
        read_everywhere(record, member, app)
        business.finish_urgent(net)
        vote_remotely(business, member, app)

        if version_in_force(net) < newest:
            schedule_upgrade(net, business)
        if net.chains and not kind_of(record):
            pay_across_activation(net, business, newest)
        else:
            number = vote_across_activation(net, business, newest)
            business.finish_rest(net)
            count_vote(net, business, number)
        read_everywhere(record, member, app, business.changing)
    replay(net)


@pytest.mark.slow
def test_network_of_protocol_12_enables_the_early_end(context: Context) -> None:
    """The network of release 0.7.0 is not urged to upgrade. It follows UPGRADING.md to the early
    end of votes, and replays from the genesis."""
    business = BUSINESS[""]
    clock = SharedClock(context)
    net = RecordedNetwork(context, "d765949", needs_chain=False, stagger_ms=300, clock=clock)
    clock.chains += net.chains
    for node in net.nodes:
        node.wait_ready(60)
    open_chains(net)
    node = net.nodes[0]
    assert version_in_force(net) == 12
    assert node.rpc("exposure.get") == {
        "needs_upgrade": False, "needs_protection": False, "remedy": None}
    assert "exposure" not in node.rpc("node.health")
    assert "vote.early_end" not in node.cli("params", expect=0).out
    assert "until protocol version 13" in node.cli("params", "vote.early_end", expect=3).out
    assert "vote.early_end" in node.cli("proposal", "submit", "--action", "upgrade", "--dry-run",
                                        "--as", business.members[0], expect=0).err

    def is_ended_by_its_ballots(number: int) -> bool:
        planned = int(node.rpc("proposal.get", proposal=number)["voting_end_ms"])
        for member in business.members:
            if int(node.rpc("proposal.get", proposal=number)["voting_end_ms"]) >= planned:
                net.vote([str(number), "for"], [member])
        return int(node.rpc("proposal.get", proposal=number)["voting_end_ms"]) < planned

    schedule_upgrade(net, business)
    activate(net, business, 13)

    step = Page("../../UPGRADING.md", {"KEY": business.members[0]}).section(
        "5. Update the rules and the contracts")
    with step, TimeLimit(net) as time_limit:
        number = proposal_number(step.run(Party(net.build, net.keys, node.folder),
                                          "proposal submit"))
        time_limit.wait_open(number)
        assert not is_ended_by_its_ballots(number)
    net.end_vote(number)
    net.wait_state(number, "executed", seconds=120)

    def flag() -> dict[str, Any]:
        return next(row for row in node.rpc("params.list")["params"]
                    if row["name"] == "vote.early_end")
    if flag()["pending_from_ms"]:
        net.move_on(max(0, int(flag()["pending_from_ms"]) / 1000 - time.time() - net.ahead))
    wait_until("the flag is in force", 60, lambda: flag()["value"] == "1")

    with TimeLimit(net) as time_limit:
        number = submit(net, business)
        time_limit.wait_open(number)
        assert is_ended_by_its_ballots(number)
    net.wait_state(number, "passed", seconds=60)
    replay(net)
