"""Responses that combine in-memory state with stored data, while a slow disk makes the
database lag."""

import concurrent.futures
import pathlib
import threading

import pytest

from lib import invariants
from lib.assertions import expect
from lib.chain_network import open_chains
from lib.decisions import FRIEND
from lib.network import Failure, Rpc, RpcError
from lib.preload import preload

pytestmark = pytest.mark.idle

PARAMS = ["standard.delay_ms=0", "standard.voting_ms=3600000",
          "proposal.deposit=0", "consensus.heartbeat_ms=3600000"]
VOTERS = [("ana", 1000000, 100), ("ben", 1000000, 100)]


def slow_disk(context, node):
    """Restart the node so that each sync takes 0.4 s while the returned file exists."""
    slow = pathlib.Path(context.folder, "slow")
    node.stop()
    node.network.heights.enabled = False
    node.start(environment={"BCAI_SLOW_FILE": str(slow),
                            "LD_PRELOAD": preload(context, "slowsync.so")})
    return slow


def taken(call, method, params, take):
    try:
        answer = call(method, **params)
        for _ in range(50):  # On a busy machine a page ends early.
            if answer.get("cursor"):
                answer = call(method, **params)
        return take(answer)
    except RpcError as error:
        if error.data["name"] != "unknown_proposal":
            raise
        return None


def before_or_after(node, slow, words, *questions, settle=lambda: None):
    """Check that, while the command runs, each query returns either its result before
    the command or its result after it. A query is (method, parameters, function that
    extracts the result). `settle` waits for effects in later blocks."""
    def watch(*question):
        with Rpc(node.socket, timeout=60) as connection:
            seen = []
            while not done.wait(0.02):
                seen.append(taken(connection.call, *question))
            return seen

    def ask():
        return [taken(node.rpc, *question) for question in questions]
    before, done = ask(), threading.Event()
    with concurrent.futures.ThreadPoolExecutor(len(questions)) as pool:
        watchers = [pool.submit(watch, *question) for question in questions]
        try:
            slow.touch()
            node.cli(*words, expect=0)
            settle()
        finally:
            slow.unlink()
            done.set()
    for (method, *_), old, new, watcher in zip(questions, before, ask(), watchers):
        expect(f"that {method} tells of {words}", old != new, True)
        expect(f"{method} between {old} and {new}",
               [seen for seen in watcher.result() if seen not in (old, new)][:1], [])


def members(*names):
    return lambda answer: [answer[name] for name in names]


def rows(*names):
    return lambda answer: [members(*names)(row) for row in answer["proposals"]]


def test_unstored_texts(context):
    """Weights, reasons, titles and actions from a block that is not stored yet are
    never shown as empty or outdated."""
    net = context.network(validators=1, params=PARAMS, voters=VOTERS,
                          council="threshold=2 delayed=2 ana,ben")
    node, = net.nodes
    net.propose("ana")
    net.wait_state(1, "voting")
    slow = slow_disk(context, node)
    ana = {"account": node.rpc("proposal.get", proposal=1)["proposer"]}

    def during(words, *questions, **options):
        before_or_after(node, slow, [*words.split(), "--as", "ana"], *questions, **options)
    ballots = (("vote.list", {"proposal": 1}, members("votes")),
               ("voter.ballots", ana, members("ballots")))
    during("vote 1 for --reason First", *ballots)
    during("vote 1 against --reason Second", *ballots,
           ("vote.get", {"proposal": 1, **ana}, members("choice", "reason", "tx")),
           ("voter.power", {"proposal": 1, **ana}, members("vote")))
    during("proposal veto 1 --reason Never", ("proposal.get", {"proposal": 1}, members("vetoes")))
    listed = "proposal.list", {}, rows("id", "state", "title", "reason")
    shown = "proposal.get", {"proposal": 2}, members("id", "state", "title", "reason")
    during("proposal submit --draft --title Old", listed)
    during("proposal amend 2 --title New", listed, shown)
    during("proposal cancel 2 --reason Mine", listed, shown)
    during("proposal submit --title Open",
           ("node.overview", {}, lambda answer: [row["title"] for row in answer["votes"]]),
           settle=lambda: net.wait_state(3, "voting"))
    before_or_after(node, slow, ["proposal", "submit", "--draft", "--title", "Less", "--as", "ana",
                                 "--type", "parameter",
                                 "--action", "parameter account.min_stake=10000000"],
                    ("proposal.get", {"proposal": 4}, members("actions")))
    before_or_after(node, slow, ["proposal", "amend", "4", "--as", "ana",
                                 "--action", "parameter account.min_stake=20000000"],
                    ("proposal.get", {"proposal": 4}, members("id", "actions")))


def test_unstored_hidden_vote(context):
    """A query that waits for the database keeps the request's `hidden` flag."""
    net = context.network(validators=1, params=PARAMS, voters=VOTERS)
    node, = net.nodes
    before_or_after(node, slow_disk(context, node),
                    ["proposal", "submit", "--title", "Hall", "--privacy", "sealed", "--as", "ana"],
                    ("proposal.get", {"proposal": 1}, members("title", "privacy")))


def test_unstored_simulation(context):
    """A simulation waits first for the database, and then for the EVM chain."""
    net = context.network(validators=1, chains=1, params=PARAMS, voters=VOTERS)
    node, = net.nodes
    slow = slow_disk(context, node)
    open_chains(net)
    before_or_after(node, slow,
                    ["proposal", "submit", "--draft", "--title", "Pay", "--as", "ana",
                     "--action", f"transfer {net.chains[0].id} coin {FRIEND} 5"],
                    ("action.simulate", {"proposal": 1}, members("ok", "changes")))


def test_invariant_distinguishes_unstored_from_lost_transactions(context):
    net = context.network(validators=1, observers=1, params=PARAMS, voters=VOTERS)
    source, node = net.nodes
    slow_disk(context, node).touch()
    sent = source.cli("proposal", "submit", "--title", "Hall", "--as", "ana", expect=0).data
    location = int(sent["height"]), sent["index"], sent["result"]["code"]
    invariants.acknowledged_kept([node], [(sent["tx"], *location)])
    with pytest.raises(Failure, match="lost an acknowledged transaction"):
        invariants.acknowledged_kept([node], [("00" * 32, *location)])


def test_unstored_stream(context):
    """Queries get consistent responses even if a stream of changes keeps the database
    from ever catching up."""
    net = context.network(validators=1, observers=1, params=PARAMS, voters=VOTERS)
    source, node = net.nodes
    slow = slow_disk(context, node)
    node.cli("proposal", "submit", "--draft", "--title", "0", "--as", "ana", expect=0)
    done = threading.Event()

    def amend():
        titles = {}
        while True:
            shown = source.rpc("proposal.get", proposal=1)
            titles[shown["id"]] = shown["title"]
            if done.is_set():
                return titles
            source.cli("proposal", "amend", "1", "--title", str(len(titles)), "--as", "ana",
                       expect=0)
    seen = set()
    slow.touch()
    with concurrent.futures.ThreadPoolExecutor(1) as pool, Rpc(node.socket, 60) as connection:
        amending = pool.submit(amend)
        try:
            while len(seen) < 6 and not amending.done():
                shown = connection.call("proposal.get", proposal=1)
                seen.add((shown["id"], shown["title"]))
                done.wait(0.05)
        finally:
            slow.unlink()
            done.set()
    expect("titles of another id", seen - set(amending.result().items()), set())
