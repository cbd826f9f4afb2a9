"""What a network and a node hold themselves to."""

import contextlib
import json
import os
import signal
import time

import pytest

from lib import invariants, wallet
from lib.assertions import expect
from lib.ballots import signed, voting
from lib.network import Failure, Rpc, all_rows, wait_until


def test_bounds_interval(context):
    """Blocks are as far apart as the genesis says, whatever a node would
    like"""
    net = context.network(params=["consensus.interval_ms=300",
                                  "proposal.min_stake=0",
                                  "proposal.deposit=0"])
    for voter in ("henry_dao", "bob_dev", "alice_whale", "charlie_user",
                  "eve_researcher", "grace_investor"):
        net.propose(voter, title=f"By {voter}")
    top = net.nodes[0].height()
    times = [int(net.nodes[0].rpc("block.get", height=height)["time_ms"])
             for height in range(1, top + 1)]
    gaps = [b - a for a, b in zip(times, times[1:])]
    if not gaps or min(gaps) < 250:
        raise Failure(f"blocks at {json.dumps(times)}: {gaps}")


def send_together(connection, raws):
    """In one write, because a pause between two would refill the rate limit."""
    connection.send_raw("".join(json.dumps({
        "jsonrpc": "2.0", "id": i, "method": "tx.submit",
        "params": {"tx": raw, "wait": "accepted"}}) + "\n"
        for i, raw in enumerate(raws)).encode())


def submit_together(node, raws):
    """Each answer: an error, or None for what was accepted."""
    with Rpc(node.socket) as connection:
        send_together(connection, raws)
        answers = [connection.read_line() for _ in raws]
    answers.sort(key=lambda answer: answer["id"])
    return [answer.get("error") for answer in answers]


def exceed_rate(connection, raws):
    """Exceed a limit of three transactions per second. Return the refused transactions and
    the retry delay in ms. test_quota.c checks the exact counts, with time as an argument."""
    send_together(connection, raws)
    answers = [connection.read_line() for _ in raws]
    refused = {answer["id"]: answer["error"]["data"] for answer in answers if "error" in answer}
    if not refused or min(refused) < 3:
        raise Failure(f"refusals at three a second: {refused}")
    wait_ms = 400
    for error in refused.values():
        if error["name"] != "rate_limited" or not 0 < error["retry_after_ms"] <= wait_ms:
            raise Failure(f"the refusal: {error}")
    return [raws[i] for i in refused], wait_ms


def test_bounds_account_rate(context):
    """An account that sends faster than it may is told when to go on, others
    do not feel it, and one nonce is waited for once"""
    net, number = voting(context, settings=["account_rate=3"])
    node = net.nodes[0]
    bob = [signed(net, number, "bob_dev", i) for i in range(8)]
    with Rpc(node.socket) as connection:
        refused, wait_ms = exceed_rate(connection, bob)
    node.cli("vote", str(number), "for", "--as", "alice_whale", expect=0)
    time.sleep(2 * wait_ms / 1000)
    if submit_together(node, [refused[0]]) != [None]:
        raise Failure("refused also after the time told")
    twice = [signed(net, number, "eve_researcher", 0, choice)
             for choice in ("for", "against")]
    errors = submit_together(node, twice)
    if sum(error is None for error in errors) != 1:
        raise Failure(f"two of one nonce: {errors}")


def test_bounds_connection_rate(context):
    """A connection that sends for many accounts faster than it may is told
    when to go on; another connection does not feel it, and what was refused
    is taken then"""
    voters = [f"voter{i}" for i in range(8)]
    net, number = voting(context, settings=["connection_rate=3"],
                         voters=[(name, 1000000, 100) for name in ("henry_dao", *voters)])
    node = net.nodes[0]
    raws = [signed(net, number, voter, 0) for voter in voters]
    with Rpc(node.socket) as connection:
        (*others, last), wait_ms = exceed_rate(connection, raws)
        if any(submit_together(node, [raw]) != [None] for raw in others):
            raise Failure("another connection was refused")
        time.sleep(2 * wait_ms / 1000)
        connection.call("tx.submit", tx=last, wait="accepted")
    wait_until("all ballots count", 20, lambda: len(all_rows(
        node.rpc, "vote.list", "votes", proposal=number)) == len(voters))


def test_bounds_slow_disk(context):
    """When less may wait for the disk than one batch brings, a node takes on
    less and goes on"""
    voters = [f"voter{i}" for i in range(30)]
    net = context.network(settings=["write_bytes=65536"],
                          params=["proposal.max_open=100",
                                  "proposal.min_stake=0",
                                  "proposal.deposit=0"],
                          voters=[(name, 1000, 1) for name in voters])
    path = os.path.join(context.folder, "long.txt")
    with open(path, "w") as file:
        file.write("why " * 4000)
    raws = [net.nodes[0].cli("--dry-run", "proposal", "submit", "--as", name,
                             "--type", "standard", "--title", "Long",
                             "--description-file", path,
                             expect=0).data["raw"] for name in voters]
    left = set(raws)
    with Rpc(net.nodes[0].socket) as connection:
        while left:
            asked = {connection.send("tx.submit", tx=raw): raw for raw in left}
            for _ in range(len(asked)):
                answer = connection.read_line()
                if "result" in answer:
                    left.discard(asked[answer["id"]])
                elif answer["error"]["data"]["name"] != "busy":
                    raise Failure(f"{answer}")
            time.sleep(0.2)
    invariants.same_history(net.nodes)
    for node in net.nodes:
        rows = node.cli("proposal", "list", expect=0).data
        if [row["title"] for row in rows] != ["Long"] * len(voters):
            raise Failure(f"{node.name} has {len(rows)} proposals")


class Sender:
    """A funded account that signs arbitrary payloads with rising nonces."""

    def __init__(self, net):
        self.key, self.nonce = wallet.Key(), 0
        self.genesis = bytes.fromhex(net.nodes[0].status()["genesis_hash"])
        net.nodes[0].cli("stake", "transfer", self.key.public.hex(), "10", "--as",
                         "alice_whale", expect=0)
        for node in net.nodes:
            wait_until("the account exists", 20, lambda node=node: node.rpc(
                "voter.get", account=self.key.public.hex()))

    def sign(self, payload, nonce=None):
        if nonce is None:
            nonce, self.nonce = self.nonce, self.nonce + 1
        body = wallet.tx_body(self.key.public, nonce, payload)
        return wallet.signed_tx(self.key, self.genesis, body).hex()


OPEN_TO_ALL = ["proposal.min_stake=0", "proposal.deposit=0",
               "stake.maturity_ms=0"]


@contextlib.contextmanager
def halted(nodes):
    """Suspend these validators, so that everything submitted stays pending."""
    for node in nodes:
        node.signal(signal.SIGSTOP)
    try:
        yield
    finally:
        for node in nodes:
            node.signal(signal.SIGCONT)


def accepted(node, raws):
    """The transactions that the node accepts. It must ask to retry the rest."""
    errors = [submit_together(node, [raw])[0] for raw in raws]
    expect("reasons to wait", {error["data"]["name"] for error in errors if error} -
           {"rate_limited"}, set())
    return [raw for raw, error in zip(raws, errors) if not error]


def wait_for_empty_mempools(net):
    wait_until("the mempools are empty", 60, lambda: all(
        node.status()["mempool"] == 0 for node in net.nodes))


@pytest.mark.parametrize("protocol", [8, 9])
def test_bounds_replays_stay_out_of_blocks(context, protocol):
    """A transaction with a used nonce is refused without being stored, also
    while the node applies a block."""
    net = context.network(validators=1,
                          params=[f"protocol={protocol}", "detect.replays=1"])
    node, sender = net.nodes[0], Sender(net)
    raws = [sender.sign(wallet.set_name(b"")) for _ in range(21)]
    node.rpc("tx.submit", tx=raws[0])
    with Rpc(node.socket) as fresh, Rpc(node.socket) as replayer:
        for raw in raws[1:]:
            fresh.send("tx.submit", tx=raw)
            for _ in range(50):
                replayer.send("tx.submit", tx=raws[0])
                answer = replayer.read_line()
                if "result" not in answer:
                    expect("refusal", answer["error"]["data"]["name"], "replay")
            fresh.receive()
    wait_for_empty_mempools(net)
    expect("replays in blocks",
           node.cli("alerts", "--kind", "replay", expect=0).data, [])


def test_bounds_observer_reports_a_lost_nonce(context):
    """A forwarded transaction whose nonce another one uses is refused, although
    no block ever contains it."""
    net = context.network(validators=1, observers=1,
                          params=["consensus.interval_ms=700"])
    sender = Sender(net)
    winner, loser = (sender.sign(wallet.set_name(name), 0)
                     for name in (b"winner", b"loser"))
    net.nodes[0].rpc("tx.submit", tx=winner, wait="accepted")
    with Rpc(net.nodes[1].socket) as connection:
        connection.send("tx.submit", tx=loser)
        expect("refusal", connection.read_line()["error"]["data"]["name"], "replay")


def test_bounds_pending_bytes_count(context):
    """Pending votes with long reasons, each exempt on its own, do not exceed the
    byte budget together. An ordinary ballot does not wait for them."""
    budget = 327680
    net = context.network(validators=2, params=[
        *OPEN_TO_ALL, f"account.bytes_per_epoch={budget}", "proposal.max_open=8",
        "standard.voting_ms=7000000"])
    node, sender = net.nodes[0], Sender(net)
    numbers = [net.propose("henry_dao", title=f"Item {i}") for i in range(8)]
    net.wait_state(numbers[-1], "voting")
    raws = [sender.sign(wallet.vote([(n, 1, b"x" * 1024) for n in numbers]))
            for _ in range(60)]
    with halted(net.nodes[1:]):
        expect("long votes", len(accepted(node, raws)), budget // (len(raws[1]) // 2))
        ballots = [sender.sign(wallet.vote([(n, 2)])) for n in numbers[:4]]
        expect("ordinary ballots", accepted(node, ballots), ballots)


def large_draft(sender):
    return sender.sign(wallet.proposal(1, b"Draft", b"x" * 16384, draft=True))


def test_bounds_refused_bytes_are_limited(context):
    """Also without a byte budget, an account whose refused transactions have
    filled a megabyte of blocks must wait, but not for a small transaction."""
    net = context.network(validators=2, params=[*OPEN_TO_ALL, "protocol=8"])
    node, sender = net.nodes[0], Sender(net)
    drafts = [large_draft(sender) for _ in range(63)]
    with halted(net.nodes[1:]):
        expect("accepted", len(accepted(node, drafts)), 63)
    wait_for_empty_mempools(net)  # All but three were too many drafts.
    amendments = [sender.sign(wallet.amend(1, b"Draft", b"y" * 16384))
                  for _ in range(10)]
    with halted(net.nodes[1:]):
        expect("large ones", len(accepted(node, amendments)), 3)
        expect("small ones", len(accepted(node, [sender.sign(wallet.cancel(2))])), 1)


@pytest.mark.slow
def test_bounds_copies_cost_the_account_nothing(context):
    """Anybody can submit a transaction to further validators, so each of them returns
    its bytes to the account's allowance when the transaction is accepted."""
    net = context.network(params=[*OPEN_TO_ALL, "protocol=8"])
    sender = Sender(net)
    for node in net.nodes[:2]:
        node.rpc("tx.submit", tx=large_draft(sender))
    net.wait_state(2, "draft")
    counts = []
    for _ in range(2):
        raws = [sender.sign(wallet.amend(1, b"Draft", b"y" * 16384))
                for _ in range(63)]
        with halted(net.nodes[2:]):
            counts.append(sum(len(accepted(node, raws)) for node in net.nodes[:2]))
        wait_for_empty_mempools(net)
    expect("accepted in each round", counts, [2 * 63, 2 * 63])
