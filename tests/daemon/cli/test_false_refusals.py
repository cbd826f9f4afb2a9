"""A node behind --node reports a refusal, and submits the transaction nevertheless."""

import concurrent.futures
import json
import os
import pathlib
import threading

import pytest

from lib.context import Context
from lib.inputs import key_of
from lib.liar import Liar, error
from lib.network import Network
from lib.remote import Member

NOT_ENOUGH_STAKE = error(430, "not_enough_stake")
OLDER_BALLOT = error(421, "older_ballot")
REPLAY = error(403, "replay")
NOT_FOUND = error(103, "not_found")


@pytest.fixture(name="net")
def network(context: Context) -> Network:
    return context.network(validators=1, params=["checkpoint.ms=50"])


def pay(amount: int, to: str = "bob_dev", payer: str = "alice_whale") -> list[str]:
    return ["stake", "transfer", to, str(amount), "--as", payer]


def tokens(net: Network) -> int:
    return int(net.nodes[0].rpc("voter.get", account=key_of(net, "bob_dev"))["stake"]) // 1_000_000


def records(net: Network) -> list[pathlib.Path]:
    return list(pathlib.Path(net.keys).glob("*.journal"))


@pytest.mark.parametrize("refusal", [NOT_ENOUGH_STAKE, OLDER_BALLOT, REPLAY],
                         ids=["stake", "ballot", "replay"])
def test_a_false_refusal_pays_once(net: Network, refusal) -> None:
    """Neither the same nor a corrected payment follows it, even if the node conceals it."""
    start = tokens(net)
    with Liar(net.up["nodes"][0]["http"]) as liar:
        member = Member(net, liar.url)
        liar.lies = {"tx.submit": refusal}
        member(*pay(40), expect=1)
        tx = next(response["tx"] for method, _, response in liar.heard if method == "tx.submit")
        liar.lies = {"tx.get": NOT_FOUND}
        assert "did not prove" in member(*pay(40), expect=1).data["error"]["message"]
        liar.lies = {}
        for run in member, net.nodes[0].cli:
            for amount in 40, 39:
                report = run(*pay(amount), "--yes", expect=1).data["error"]
                assert tx in report["message"]
        assert tokens(net) == start + 40

        member("proposal", "submit", "--as", "alice_whale", "--type", "emergency", "--title", "Stop")
        net.wait_state(1, "voting")
        member("vote", "1", "for", "--as", "alice_whale", "--nonce", "2")
        hint = member(*pay(1), expect=1).data["error"]["hint"]
        member(*pay(1), *hint.split()[-2:])
        member(*pay(1))
        assert tokens(net) == start + 42 and not records(net)


def test_a_refusal_of_a_given_nonce_is_recorded(net: Network) -> None:
    """Several hints advise --nonce, and the node chooses the error."""
    with Liar(net.up["nodes"][0]["http"]) as liar:
        member = Member(net, liar.url)
        liar.lies = {"tx.submit": NOT_ENOUGH_STAKE}
        member(*pay(40), "--nonce", "0", expect=1)
        liar.lies = {}
        assert "but succeeded" in member(*pay(40), expect=1).data["error"]["message"]


def test_parallel_refusals_are_all_recorded(net: Network) -> None:
    """The node releases its responses to eight payments with one nonce at the same moment."""
    together = threading.Barrier(8, timeout=60)

    class Refuser(Liar):
        def ask(self, method, params):
            if method != "tx.submit":
                return super().ask(method, params)
            together.wait()
            return NOT_ENOUGH_STAKE(None)

    with Refuser(net.up["nodes"][0]["http"]) as liar, \
            concurrent.futures.ThreadPoolExecutor(together.parties) as pool:
        list(pool.map(lambda i: Member(net, liar.url, f"home{i}")(*pay(i + 1), expect=1),
                      range(together.parties)))
    (record,) = records(net)
    assert len(set(json.loads(record.read_text())["txs"])) == together.parties


def test_a_withheld_payment_is_submitted_during_the_next(net: Network) -> None:
    """The next payment has the same nonce, and gets no other when it loses that nonce."""
    start, withheld = tokens(net), []

    class Withholder(Liar):
        def ask(self, method, params):
            if method == "tx.submit" and not withheld:
                withheld.append(params)
                return NOT_ENOUGH_STAKE(None)
            if method == "tx.submit":
                super().ask(method, withheld[0])
            return super().ask(method, params)

    with Withholder(net.up["nodes"][0]["http"]) as liar:
        member = Member(net, liar.url)
        member(*pay(40), expect=1)
        assert "reported as refused" in member(*pay(39), expect=1).data["error"]["message"]
    assert tokens(net) == start + 40


def test_a_true_refusal_blocks_nothing(net: Network, tmp_path: pathlib.Path) -> None:
    """The nonce is then used on this machine, or on another."""
    member = Member(net)
    too_much, little = (pay(amount, "henry_dao", "bob_dev") for amount in (tokens(net) + 1, 1))
    for _ in range(2):
        assert member(*too_much, expect=1).data["error"]["name"] == "not_enough_stake"
    member(*little)
    assert not records(net)

    member(*too_much, expect=1)
    (record,) = records(net)
    record.rename(tmp_path / "record")
    member(*little)
    (tmp_path / "record").rename(record)
    # The blocks after the recorded height are unavailable, as on a pruned node.
    record.write_text(json.dumps({**json.loads(record.read_text()), "height": "999999"}))
    assert member(*little).data["nonce"] == "2" and not records(net)

    member(*too_much, expect=1)
    net.nodes[0].stop()
    net.cli("testnet", "down", "--dir", net.folder, "--remove", expect=0)
    assert not os.path.exists(net.keys)
