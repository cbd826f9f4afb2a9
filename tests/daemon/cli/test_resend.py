"""A repeated command resends the transaction of an earlier run that reported no result."""

import os
import pathlib
import subprocess
from typing import Any

import pytest

from lib.basics import Skip
from lib.clock import Clock
from lib.context import Context
from lib.inputs import key_of
from lib.lost_responses import LOSSES, lose
from lib.remote import Member
from lib.socket_relay import relayed

PAY = ["stake", "transfer", "bob_dev", "1", "--as", "alice_whale"]
OTHER = ["stake", "transfer", "henry_dao", "1", "--as", "alice_whale"]
BUSY = 108


class Payer:
    """A network, and the number of tokens that PAY has transferred in it."""

    def __init__(self, context: Context) -> None:
        self.net = context.network(validators=1, clock=Clock(context),
                                   params=["checkpoint.ms=50"])
        self.node = self.net.nodes[0]
        self.payee = key_of(self.net, "bob_dev")
        self.start = self.stake()

    def stake(self) -> int:
        return int(self.node.rpc("voter.get", account=self.payee)["stake"]) // 1_000_000

    def paid(self) -> int:
        return self.stake() - self.start

    def journals(self) -> list[pathlib.Path]:
        return list(pathlib.Path(self.net.keys).glob("request-*"))

    def run(self, *words: str, expect: int = 0) -> Any:
        return self.node.cli(*words, expect=expect).data


@pytest.fixture(name="p")
def payer(context: Context) -> Payer:
    return Payer(context)


def test_a_repetition_pays_once(p: Payer) -> None:
    """After a reported success, the same command is a new payment."""
    for count, loss in enumerate(LOSSES, 1):
        lost = lose(p.net, PAY, loss)[1]
        p.run(*PAY, "--dry-run")
        repeated = p.run(*PAY, "--yes")
        assert repeated["earlier"] and p.paid() == count and not p.journals()
        assert not lost or lost["error"]["tx"] == repeated["tx"]
    fresh = p.run(*PAY)
    assert set(repeated) - set(fresh) == {"earlier"} and set(fresh) <= set(repeated)
    lost = lose(p.net, PAY, "response lost")[1]["error"]
    assert Member(p.net)(*PAY).data["tx"] == lost["tx"]
    assert p.paid() == len(LOSSES) + 2

    propose = ["proposal", "submit", "--as", "alice_whale", "--title", "Roof"]
    lose(p.net, propose, "killed after")
    assert p.run(*propose)["proposal"] == 1
    assert p.run(*propose)["proposal"] == 2


def test_another_command_can_report_the_result(p: Payer) -> None:
    """The next run is then a new payment."""
    for words in ("tx show {tx}", "tx submit {raw}", " ".join([*PAY, "--nonce", "{nonce}"])):
        loss = "request lost" if "raw" in words else "response lost"
        p.run(*words.format(**lose(p.net, PAY, loss)[1]["error"]).split())
        assert "earlier" not in p.run(*PAY)
    assert p.paid() == 6


def test_a_lost_transaction_is_signed_again_once_it_cannot_take_effect(p: Payer) -> None:
    """Its nonce is used by another request, it has expired, or both."""
    for count, (is_used, has_expired) in enumerate([(1, 0), (0, 1), (1, 1)], 1):
        lost = lose(p.net, [*PAY, "--valid", "60"], "request lost")[1]["error"]
        if is_used:
            p.run(*OTHER)
        p.net.move_on(61 * has_expired)
        sent = p.run(*PAY)
        assert (int(sent["nonce"]), p.paid()) == (int(lost["nonce"]) + is_used, count)
    assert not p.journals()


def test_an_old_success_needs_a_confirmation(p: Payer) -> None:
    """The command may be a repetition or the next payment, so it reports neither as done."""
    lost = lose(p.net, [*PAY, "--valid", "60"], "response lost")[1]["error"]
    p.net.move_on(61)
    for _ in range(2):
        error = p.run(*PAY, "--yes", expect=1)["error"]
        assert lost["tx"] in error["message"] and p.paid() == 1
    p.run(*PAY, *error["hint"].split()[-2:])
    p.run(*PAY)
    assert p.paid() == 3


def test_an_unproven_outcome_signs_nothing_new(p: Payer) -> None:
    """Neither a refusal nor a node that lacks the block proves that nothing was paid."""
    def denying(*refusals: tuple[str, int]) -> Any:
        def respond(method: str, forward: Any) -> Any:
            response, code = forward(), dict(refusals).get(method)
            return {"jsonrpc": "2.0", "id": response["id"],
                    "error": {"code": code, "message": "no"}} if code else response
        return respond

    not_found, not_enough_stake = 103, 430
    lose(p.net, PAY, "response lost")
    for refusal, code in (("block.get", not_found), 1), (("tx.submit", not_enough_stake), 2):
        with relayed(p.node, denying(("tx.get", not_found), refusal)) as path:
            p.net.cli("--socket", path, *PAY, "--yes", expect=code)
    (journal,) = p.journals()
    complete = journal.read_bytes()
    journal.write_bytes(b"corrupt\n")
    assert "--nonce" in p.node.cli(*PAY).data["error"]["hint"]
    journal.write_bytes(complete + b'{"tx":"torn')
    assert p.run(*PAY)["earlier"] and p.paid() == 1


def test_a_busy_node_loses_no_journal(p: Payer) -> None:
    """The retries of a busy node send the journal's bytes, and its refusal settles nothing."""
    def busy(times: int, responds: bool) -> Any:
        refusals = iter(range(times, 0, -1))

        def respond(method: str, forward: Any) -> Any:
            if method != "tx.submit":
                return forward()
            if next(refusals, 0):
                return {"jsonrpc": "2.0", "error": {
                    "code": BUSY, "message": "busy", "data": {"name": "busy", "retry_after_ms": 300}}}
            response = forward()
            return response if responds else None
        return respond

    def run(respond: Any, expect: int, *words: str) -> Any:
        with relayed(p.node, respond) as path:
            return p.net.cli("--socket", path, *PAY, *words, expect=expect).data

    assert run(busy(99, True), 1, "--timeout", "1")["error"]["name"] == "busy"
    assert not p.journals()
    lost = run(busy(1, False), 2)["error"]
    assert run(busy(1, True), 0)["tx"] == lost["tx"] and p.paid() == 1
    lost = lose(p.net, PAY, "request lost")[1]["error"]
    assert run(busy(99, True), 2, "--timeout", "1")["error"]["outcome"] == "unknown"
    assert p.run(*PAY)["tx"] == lost["tx"] and p.paid() == 2


def test_the_journal_blocks_no_emergency(p: Payer) -> None:
    """A transfer is refused in the same cases."""
    def on_a_full_disk(words: list[str]) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            ["sh", "-c", 'trap "" XFSZ; ulimit -f 0; exec "$@"', "sh",
             os.path.join(p.net.build, "bcai-gov"), "--keys", p.net.keys, "--socket", p.node.socket,
             *words], env={**os.environ, **p.net.clock.environment},
            capture_output=True, text=True, check=False)

    def stop(account: str) -> list[str]:
        return ["proposal", "submit", "--as", account, "--type", "emergency", "--title", "Stop",
                "--valid", "60"]

    assert "without a journal, add --nonce 0" in on_a_full_disk(PAY).stderr and p.paid() == 0
    assert on_a_full_disk([*PAY, "--nonce", "0"]).returncode == 0
    assert on_a_full_disk(stop("henry_dao")).returncode == 0

    assert lose(p.net, stop("alice_whale"), "response lost")[0] == 2
    p.net.move_on(61)
    assert p.run(*stop("alice_whale"))["proposal"] == 3
    lose(p.net, stop("henry_dao"), "request lost")
    (journal,) = p.journals()
    journal.unlink()
    journal.mkdir()
    assert p.run(*stop("henry_dao"))["proposal"] == 4


def test_other_commands_run_meanwhile(p: Payer) -> None:
    """Only the same request is refused while it runs, and a lost ballot leaves no journal."""
    vote = ["vote", str(p.net.propose("henry_dao")), "for", "--as", "alice_whale"]
    p.net.wait_state(1, "voting")
    seen: list[str] = []

    def respond(method: str, forward: Any) -> Any:
        if method == "tx.submit" and not seen:
            seen.append(p.node.cli(*PAY).data["error"]["message"])
            p.run(*vote)
            p.run(*OTHER)
        return forward()

    with relayed(p.node, respond) as path:
        p.net.cli("--socket", path, *PAY, expect=0)
    assert "already running" in seen[0] and p.paid() == 1
    lose(p.net, vote, "response lost")
    assert not p.journals()


def test_a_read_only_key_directory(p: Payer, tmp_path: pathlib.Path,
                                   monkeypatch: pytest.MonkeyPatch) -> None:
    """The journal is then in the user's state directory."""
    keys = p.net.keys
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    os.chmod(keys, 0o500)
    try:
        if os.access(keys, os.W_OK):
            raise Skip("root can write to a read-only directory")
        lose(p.net, PAY, "killed after")
        assert len(list(tmp_path.glob("state/bcai-gov/request-*"))) == 1
        assert p.run(*PAY)["earlier"] and p.paid() == 1
        monkeypatch.setenv("XDG_STATE_HOME", keys)
        assert "cannot write a journal" in p.node.cli(*PAY, expect=0).err
    finally:
        os.chmod(keys, 0o700)
