"""A validator that breaks the rules on purpose: `byzantine` speaks with the
key of one that was killed. The other three go on, and agree."""

import json
import os
import random
import shutil
import signal
import subprocess
import time

import pytest

from lib import invariants
from lib.byzantine import Villain, cast_ballots, evidence, start
from lib.daemon_log import expect_logged
from lib.network import Failure, Rpc, wait_until
from lib.processes import dismiss


def still_well(net, number):
    """Check that votes are finalised, and that all nodes agree."""
    cast_ballots(net, number)
    invariants.all_hold(net, "witness", number)
    invariants.same_state_root(net.alive)


@pytest.mark.core
def test_byzantine_twins(context):
    """Two batches of one sequence stop no leader, not even after a restart of
    all"""
    net, number = start(context)
    with Villain(context, net, net.nodes[3], "twins"):
        time.sleep(1)
        still_well(net, number)
        for node in net.alive:
            node.kill()
    for node in net.nodes[:3]:
        node.start(ready=False)
    for node in net.nodes[:3]:
        node.wait_ready()
    still_well(net, number)


def is_told_final(error):
    """It came when the others had made it final, and the node says so."""
    return "this transaction was already finalised" in error["message"] and \
        "with result ok" in error["message"]


def test_byzantine_copies(context):
    """One transaction handed to every node at once, eight of them together:
    each node tells the result, none a refusal; an alert about the copies is
    laid to no other transaction"""
    net, number = start(context, ["detect.replays=1"])
    chance = random.Random(7)
    told = 0
    for _ in range(12):
        signed = [net.nodes[0].cli(
            "--dry-run", "vote", str(number),
            chance.choice(["for", "against"]), "--as", f"voter{i}",
            expect=0).data for i in range(8)]
        connections = [Rpc(node.socket) for node in net.nodes]
        lines = []
        for _ in connections:
            chance.shuffle(signed)
            lines.append("".join(json.dumps({
                "jsonrpc": "2.0", "id": i, "method": "tx.submit",
                "params": {"tx": one["raw"], "wait": "finalized"}}) + "\n"
                for i, one in enumerate(signed)).encode())
        for connection, line in zip(connections, lines):
            connection.send_raw(line)
        for node, connection in zip(net.nodes, connections):
            for _ in signed:
                answer = connection.read_line()
                told += 1
                if "error" in answer and not is_told_final(answer["error"]):
                    raise Failure(f"{node.name}: {answer['error']}")
            connection.socket.close()
    print(f"{told} answers")
    invariants.same_history(net.nodes)
    alerts = net.nodes[1].cli("alerts", "--kind", "replay", expect=0).data
    if not alerts:
        raise Failure("no copy was noticed")
    events = [json.loads(line) for line in net.nodes[1].cli(
        "watch", "--from", "1", "alert", "--count", str(len(alerts)),
        expect=0).out.splitlines()]
    for event in events:
        if event["kind"] != "replay" or "tx" in event:
            raise Failure(f"{event}")


@pytest.mark.core
def test_byzantine_poison(context):
    """A batch whose origin's signature does not hold at one node is fetched
    again there"""
    net, number = start(context)
    with Villain(context, net, net.nodes[3], "poison"):
        time.sleep(1)
        still_well(net, number)
    for words in "lacks a valid signature of its origin", "ignoring messages from validator":
        expect_logged(lambda: "".join(node.log() for node in net.alive), words)


def test_byzantine_blocks(context):
    """2,100 blocks that nobody asked for keep no block out"""
    net, number = start(context)
    with Villain(context, net, net.nodes[3], "blocks"):
        time.sleep(1)
        still_well(net, number)


def certified(node):
    return int(node.rpc("checkpoint.get")["height"])


def test_byzantine_checkpoints(context):
    """Votes for checkpoints far ahead, forged or not, keep none from being
    certified"""
    net, number = start(context)
    with Villain(context, net, net.nodes[3], "checkpoints"):
        time.sleep(1)
        height = max(node.height() for node in net.alive)
        cast_ballots(net, number)
        # One is due with the first block that comes later than this.
        time.sleep(2)
        cast_ballots(net, number)
        for node in net.alive:
            wait_until(f"{node.name} has a checkpoint above {height}", 20,
                       lambda: certified(node) > height)
        still_well(net, number)


@pytest.mark.core
def test_byzantine_mangled(context):
    """A chain told with the batches' own sequences changed is refused, and
    what is fetched from others gives receipts"""
    net, number = start(context, observers=1)
    observer = net.nodes[4]
    observer.kill()
    cast_ballots(net, number)
    tx = net.nodes[0].cli("vote", str(number), "for", "--as", "witness",
                          expect=0).data["tx"]
    victims = [net.nodes[0], observer]
    with Villain(context, net, net.nodes[3], "mangle", victims):
        for node in net.nodes[:3]:
            node.signal(signal.SIGSTOP)
        observer.start(ready=False)
        wait_until("the observer asked the villain", 20,
                   lambda: observer.height() > 0 or
                   "bad_block" in observer.log())
        for node in net.nodes[:3]:
            node.signal(signal.SIGCONT)
        wait_until("the observer has the vote", 30,
                   lambda: observer.rpc("tx.get", tx=tx))
        observer.cli("receipt", "get", tx, "--file",
                     os.path.join(context.folder, "receipt"), expect=0)
        still_well(net, number)


def test_byzantine_misname(context):
    """A leader's block that lists a batch under another sequence does not
    become final, and whoever joins later gets the whole chain"""
    net, number = start(context, observers=1)
    observer = net.nodes[4]
    observer.kill()
    with Villain(context, net, net.nodes[3], "misname"):
        still_well(net, number)
        refused = "the block payload does not match the hash in the header"
        if any(refused in node.log() for node in net.alive):
            raise Failure("the villain's header does not match its payload")
    shutil.rmtree(os.path.join(observer.folder, "db"))
    observer.start()
    invariants.same_history(net.alive)


def test_byzantine_forgery(context):
    """A batch with a forged transaction inside is evidence against its origin,
    on every node, also on one that never got the batch or was away, and after
    a restart; who watches alerts is told"""
    net, number = start(context, observers=1)
    wanted = [("invalid_batch", net.nodes[3].node_id)]
    cast_ballots(net, number, voters=1)
    watch = subprocess.Popen(
        [os.path.join(net.build, "bcai-gov"), "--socket",
         net.nodes[0].socket, "-o", "ndjson", "--timeout", "60", "watch",
         "alert", "ballot", "--from", "1", "--count", "2"], stdout=subprocess.PIPE, text=True)
    # Only current subscribers get this alert. The ballot shows that `watch` has subscribed.
    assert json.loads(watch.stdout.readline())["type"] == "ballot"
    net.nodes[2].kill()
    with Villain(context, net, net.nodes[3], "forgery", net.nodes[:2]):
        for node in net.alive:
            wait_until(f"{node.name} has the evidence", 60,
                       lambda: evidence(node) == wanted)
        net.nodes[2].start()
        for node in net.alive:
            wait_until(f"{node.name} has the evidence", 60,
                       lambda: evidence(node) == wanted)
        still_well(net, number)
    told = json.loads(watch.communicate(timeout=40)[0])
    if watch.returncode != 0:
        raise Failure(f"watch: exit {watch.returncode}")
    if (told["kind"], told["account"]) != ("equivocation", wanted[0][1]):
        raise Failure(f"watch told {told}")
    for node in net.nodes[:3]:
        found = node.rpc("alert.list", kind="equivocation")["alerts"]
        if [row["accounts"] for row in found] != [[wanted[0][1]]]:
            raise Failure(f"{node.name} alerts of {found}")
        node.stop()
        node.start()
        if evidence(node) != wanted:
            raise Failure(f"{node.name} kept {evidence(node)}")
    expect_logged(net.nodes[0].log, "EVIDENCE", times=1)


def test_byzantine_confessions(context):
    """Two hundred pieces of evidence that a validator made against itself are
    kept as far as they tell something, and harm nobody"""
    net, number = start(context)
    with Villain(context, net, net.nodes[3], "confessions"):
        for node in net.alive:
            wait_until(f"{node.name} has evidence", 60,
                       lambda: len(evidence(node)) >= 50)
        still_well(net, number)
        for node in net.alive:
            if len(evidence(node)) != 64:
                raise Failure(f"{node.name} keeps {len(evidence(node))}")
            rows = node.cli("evidence", expect=0).data
            if len(rows) != 64 or rows[:5] != node.cli(
                    "evidence", "--limit", "5", expect=0).data:
                raise Failure(f"{node.name} shows {rows}")
    net.nodes[0].stop()
    net.nodes[0].start()
    if len(evidence(net.nodes[0])) != 64:
        raise Failure("evidence was lost with a restart")


def test_byzantine_refusals(context):
    """A validator that invents refusals is believed neither by another one nor
    by an observer"""
    net, number = start(context, observers=1)
    observer = net.nodes[4]
    with Villain(context, net, net.nodes[3], "refusals", net.nodes[:3] +
                 [observer]):
        for i in range(8):
            node = observer if i % 2 else net.nodes[i // 2 % 3]
            result = node.cli("--timeout", "20", "vote", str(number), "for",
                              "--as", f"voter{i}")
            if result.code != 0:
                raise Failure(f"{node.name}: {result.out}")
        invariants.all_hold(net, "witness", number)


def test_byzantine_refusals_of_many(context):
    """An observer reports the reason that validators with more than f of the weight give.
    The outcome is unknown if another validator has accepted the transaction."""
    net, number = start(context, observers=1)
    observer = net.nodes[4]
    liars = net.nodes[2:4]
    for node in liars:
        node.kill()
    with Villain(context, net, liars[0], "refusals", [observer]), \
            Villain(context, net, liars[1], "refusals", [observer]):
        result = observer.cli("--timeout", "25", "vote", str(number), "for",
                              "--as", "voter1")
        error = result.data["error"]
        if error["name"] == "not_voting":
            assert [node.status()["mempool"] for node in net.nodes[:2]] == [0, 0]
        else:
            assert error["outcome"] == "unknown" and "not_voting" in error["message"], error


def ticks(pid):
    """Hundredths of a second of processor time."""
    with open(f"/proc/{pid}/stat") as file:
        fields = file.read().rsplit(")", 1)[1].split()
    return int(fields[11]) + int(fields[12])


def cost(node, seconds):
    """The share of a core that it takes for so long."""
    before, since = ticks(node.pid), time.monotonic()
    time.sleep(seconds)
    return (ticks(node.pid) - before) / 100 / (time.monotonic() - since)


def test_byzantine_questions(context):
    """A stranger that asks for the chain without end gets its share and no
    more"""
    net, number = start(context, observers=1)
    cast_ballots(net, number)
    with Villain(context, net, net.nodes[4], "questions", net.nodes[:1]):
        share = cost(net.nodes[0], 4)
        print(f"it costs {share:.2f} of a core")
        if share > 0.25:
            raise Failure(f"a stranger's questions cost {share:.2f} cores")
        still_well(net, number)


@pytest.mark.critical
def test_byzantine_votes(context):
    """Thousands of votes a second with bad signatures cost a validator little,
    and stop nobody"""
    net, number = start(context)
    with Villain(context, net, net.nodes[3], "votes"):
        share = cost(net.nodes[0], 4)
        print(f"they cost {share:.2f} of a core")
        if share > 0.3:
            raise Failure(f"bad votes cost {share:.2f} cores")
        still_well(net, number)


def test_byzantine_heights(context):
    """A stranger that claims the highest of heights stops no validator, and no
    observer takes it for the truth"""
    net, number = start(context, observers=2)
    stranger = net.nodes[4]
    stranger.stop()
    words = [os.path.join(context.build, "tests/daemon/programs", "liar"),
             stranger.folder, net.nodes[0].status()["genesis_hash"],
             str(2**64 - 1)]
    words += [f"{node.node_id}@{node.p2p.split('@')[-1]}"
              for node in net.alive]
    process = subprocess.Popen(words, stdin=subprocess.DEVNULL,
                               stdout=subprocess.DEVNULL,
                               stderr=subprocess.DEVNULL)
    try:
        time.sleep(3)
        still_well(net, number)
        for node in net.alive:
            status = node.status()
            if not status["synced"] or int(status["sync_target"]) > 2**32:
                raise Failure(f"{node.name}: {status}")
        for node in net.nodes[:4]:
            if not node.status()["signing"]:
                raise Failure(f"{node.name} does not sign")
    finally:
        dismiss(process)
