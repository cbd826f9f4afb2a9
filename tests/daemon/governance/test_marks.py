"""Ballots with marks in transactions, receipts, state proofs and storage."""

import json
import shutil
import subprocess
from typing import Any

from lib import elections, wallet
from lib.assertions import expect
from lib.daemon import Daemon
from lib.ended_votes import NAMES, network
from lib.joining import Joiner, cut_off
from lib.mark_vectors import INVALID, VALID, as_json
from lib.network import CommandLine, Node, all_rows, wait_until
from lib.output import plain
from lib.pruning import restart, wait_pruned

FOR, AGAINST = 1, 2


def test_marks_vectors(context: Any) -> None:
    """The transaction decoder accepts exactly the canonical marks."""

    def decode(marks: str, code: int, choice: int = FOR) -> Any:
        payload = wallet.vote([(1, choice, b"", b"", bytes.fromhex(marks))])
        body = wallet.tx_body(bytes(32), 1, payload)
        raw = wallet.field_bytes(1, body) + wallet.field_bytes(2, bytes(64))
        return CommandLine(context.build).cli("tx", "decode", raw.hex(), expect=code).data

    for marks, values in VALID.items():
        expect("the encoding", wallet.marks(values).hex(), marks)
        expect(marks, decode(marks, 0)["ballots"][0]["marks"], as_json(values))
    for marks, fault in INVALID.items():
        assert "the mark for option" in decode(marks, 1)["error"]["message"], fault
    assert "can mark options" in decode("0001", 1, AGAINST)["error"]["message"]
    assert "marks" not in decode("", 0)["ballots"][0]


def offline(node: Node, file: Any, *words: str, code: int = 0) -> Any:
    genesis = node.status()["genesis_hash"]
    return node.network.cli(*words, "-", "--genesis-hash", genesis, stdin=json.dumps(file), expect=code)


def offline_text(node: Node, file: Any, *words: str) -> str:
    command = [f"{node.network.build}/bcai-gov", *words, "-", "--genesis-hash", node.status()["genesis_hash"]]
    return subprocess.check_output(command, input=json.dumps(file), text=True, timeout=60)


def await_checkpoint(node: Node) -> None:
    def is_current() -> Any:
        return (node.rpc("tally.get", proposal=1, proof=True)["proof"] or {}).get("current")

    wait_until("the checkpoint is current", 60, is_current)


def listed_marks(node: Node | Daemon) -> list[Any]:
    return [row.get("marks") for row in all_rows(node.rpc, "vote.list", "votes", proposal=1)]


def test_marks_receipt(context: Any) -> None:
    """Receipts and state proofs show the marks while the vote is open, and after a
    restart, closing and pruning."""
    net = network(context, "checkpoint.blocks=1", "anchor.checkpoints=8", "standard.quorum_bp=100", validators=2)
    node = net.nodes[1]
    net.wait_state(elections.create(node, NAMES[0], "stv", "ABC"), "voting")
    elections.vote(node, 1, NAMES[0], 2)
    cast = elections.vote(node, 1, NAMES[0], 3, 1)
    elections.vote(node, 1, NAMES[1], "--abstain")
    marks = as_json({3: 1, 1: 2})
    remote = "--node", net.up["nodes"][1]["http"], "--genesis-hash", node.status()["genesis_hash"]

    def check() -> Any:
        await_checkpoint(node)
        receipt = wait_until("a receipt", 60, lambda: node.rpc("receipt.get", tx=cast["tx"]))
        facts = offline(node, receipt, "receipt", "verify").data
        expect("the receipt", facts["content"]["ballots"][0]["marks"], marks)
        proven = net.cli(*remote, "vote", "list", "1", expect=0).data
        expect("the proven marks", [row.get("marks") for row in proven], [marks, None])
        return receipt

    receipt = check()
    text = offline_text(node, receipt, "receipt", "verify")
    assert "option 1: 2 option 3: 1" in " ".join(text.split())
    forged = receipt["receipt"].replace("2a0400020201", "2a0400010202")
    offline(node, {"receipt": forged}, "receipt", "verify", code=6)
    node.stop()
    node.start()
    check()
    net.end_vote(1)
    net.wait_state(1, "passed")
    check()
    restart(node, "1s")
    wait_pruned(node, int(cast["height"]))
    check()


def vote_record(node: Node, letters: str) -> Any:
    """The file of doc/spec/proofs.md, 6, with proofs of these records."""
    keys = [f"{ord(letter):02x}00000001" for letter in letters]
    genesis = node.rpc("network.get")
    return {
        "format": "bcai-gov/vote-record/1",
        "head": genesis["head"],
        "accounts_hash": genesis["accounts_hash"],
        "epochs": [],
        "proofs": [node.rpc("state.proof", keys=[key]) for key in keys],
        "closed": all_rows(node.rpc, "state.closed", "records", proposal=1),
        "texts": node.rpc("proposal.get", proposal=1),
    }


def test_marks_recount(context: Any) -> None:
    """`tally --record` repeats the count, in which a delegation decides the winner."""
    net = network(context, "checkpoint.blocks=1", "standard.mechanism=4", "standard.quorum_bp=500", validators=1)
    node = net.nodes[0]
    node.cli("delegate", "set", NAMES[0], "--as", NAMES[9], expect=0)
    net.wait_state(elections.create(node, NAMES[0], "stv", "ABC", seats=2, min_support_bp=3000),
                   "voting")
    elections.vote(node, 1, NAMES[0], 3)
    elections.vote(node, 1, NAMES[1], 2)
    elections.vote(node, 1, NAMES[2], "--none")
    net.end_vote(1)
    net.wait_state(1, "passed")
    await_checkpoint(node)
    words = "tally", "1", "--trust-validators", "--record"
    record = vote_record(node, "PbRYXxlm")
    tally = offline(node, record, *words).data
    expect("the winners", tally["election"]["labels"], ["C"])
    expect("the unsupported options", [row["option"] for row in tally["unsupported"]], [1, 2])
    offline(node, vote_record(node, "PbRYXxl"), *words, code=6)
    expect("the marks", tally["ballots"][1]["marks"], as_json({2: 1}))
    assert "recounted the marks" in offline_text(node, record, *words)
    offline(node, vote_record(node, "PbRYXx"), *words, code=6)
    record["closed"][1]["value"] = record["closed"][1]["value"][:-4] + "0001"
    offline(node, record, *words, code=6)


def test_marks_tie(context: Any) -> None:
    """Summaries report a deciding tie, even on the second page of the rounds."""
    net = network(context, "checkpoint.blocks=1", "standard.quorum_bp=500", validators=1)
    node = net.nodes[0]
    labels = [f"Option {option}" for option in range(1, 203)]
    net.wait_state(elections.create(node, NAMES[0], "score", labels, max_score=202, seats=201),
                   "voting")
    for name in NAMES[:4]:
        elections.vote(node, 1, name, *(f"{n}={max(n, 2)}" for n in range(1, 203)))
    net.end_vote(1)
    net.wait_state(1, "passed")
    await_checkpoint(node)
    for text in (plain(net, "tally", "1"), plain(net, "proposal", "show", "1"),
                 offline_text(node, vote_record(node, "PbRYXxl"), "tally", "1", "--trust-validators", "--record")):
        assert "TIE: the tie order decided round 201." in text


def test_marks_join_and_restore(context: Any) -> None:
    """The largest possible ballots survive state sync, the fetch of a closed vote, a
    backup and a restore."""
    net = network(context, "checkpoint.blocks=1", validators=1)
    node, top = net.nodes[0], 2**32 - 1
    labels = [f"Option {option}" for option in range(1, 257)]
    net.wait_state(elections.create(node, NAMES[0], "score", labels, max_score=top), "voting")
    expected = []
    # With two shorter reasons, the 11th record starts just before a message is full.
    for index, name in enumerate(NAMES[:12]):
        scores = {option: top - option * index for option in range(1, 257)}
        words = [f"{option}={score}" for option, score in scores.items()]
        elections.vote(node, 1, name, *words, "--reason", "x" * (1024 if index > 1 else 350))
        expected.append(as_json(scores))

    def check_copies(name: str) -> None:
        joiner = Joiner(context, node)
        backup, restored = joiner.folder(f"{name}.backup"), joiner.folder(f"{name}.restored")
        await_checkpoint(node)
        height = int(node.rpc("checkpoint.get")["height"])

        def join() -> bool:
            shutil.rmtree(joiner.folder(name), ignore_errors=True)
            snapshot = joiner.join(name, [node]).data["snapshot"]
            return bool(snapshot) and int(snapshot["height"]) >= height

        wait_until("a current state snapshot", 90, join, 1)
        with Daemon(context, joiner.folder(name)) as guest:
            expect(name, wait_until("the ballots", 60, lambda: listed_marks(guest)), expected)
            net.cli("--socket", guest.socket, "backup", "create", backup, expect=0)
        net.cli("backup", "verify", backup, expect=0)
        net.cli("--data-dir", restored, "restore", backup, expect=0)
        cut_off(restored)
        net.cli("--data-dir", restored, "db", "check", expect=0)
        with Daemon(context, restored) as guest:
            expect(name, wait_until("the ballots", 60, lambda: listed_marks(guest)), expected)

    check_copies("open")
    net.end_vote(1)
    net.wait_state(1, "passed")
    check_copies("closed")
