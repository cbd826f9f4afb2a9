"""Tests of /api/batch: doc/spec/http.md 2."""

import gzip
import json
from typing import Any

import pytest

from lib import wallet
from lib.app import open_vote
from lib.context import Context
from lib.listener import Listener
from lib.passes import SITE, cli_pass, make_pass
from lib.visit import network_with_vote

PROPOSAL = {"method": "proposal.get", "params": {"proposal": 1, "proof": False}}


def outcomes(web: Listener, *calls: Any) -> list[str | None]:
    return [each and ("ok" if "result" in each else each["error"]["data"]["name"])
            for each in web.post("batch", calls=calls).data["responses"]]


@pytest.mark.both_protocols
def test_a_batch_gives_the_responses_of_its_calls(context: Context) -> None:
    net = network_with_vote(context)
    web = Listener(net.nodes[0])
    calls = [PROPOSAL, {"method": "params.list"}, {"method": "proposal.get", "params": {"proposal": 9}},
             {"method": "chain.status"}, PROPOSAL]
    alone = [web.post(each["method"], **each.get("params", {})) for each in calls]
    plain = web.post("batch", calls=calls)
    assert plain.data["responses"] == [{"result": each.data} if each.status == 200 else each.data for each in alone]
    packed = web.ask("POST", "/api/batch", json.dumps({"calls": calls}), {"Accept-Encoding": "gzip"})
    assert gzip.decompress(packed.body) == plain.body
    assert len(packed.body) < len(plain.body) / 2

    refused = {"peer.list": "forbidden", "public.access": "unknown_method", "batch": "unknown_method",
               **dict.fromkeys(["tx.submit", "action.simulate", "power.request"], "invalid_params")}
    assert outcomes(web, *({"method": name} for name in refused)) == list(refused.values())
    for bad in [], [PROPOSAL] * 33, {}, [1], [{}], [{"method": 1}], [{**PROPOSAL, "id": 1}], [{**PROPOSAL, "params": []}]:
        assert web.post("batch", calls=bad).refusal == (400, "invalid_params")

    long = open_vote(net, "ben", "Statutes", "--description", "word " * 3000)
    found = outcomes(web, *[{"method": "proposal.get", "params": {"proposal": long, "proof": False}}] * 32)
    assert found == ["ok"] * 7 + [None] * 25


def test_a_batch_does_not_avoid_the_rate_limit(context: Context) -> None:
    """The burst is ten requests, and a call that shares a response counts a tenth."""
    node = network_with_vote(context, "http.client_rate=1").nodes[0]
    distinct = [{"method": "member.list", "params": {"limit": i + 1}} for i in range(12)]
    assert outcomes(Listener(node, "127.0.0.2"), *distinct) == ["ok"] * 10 + ["too_many_requests"] * 2
    assert outcomes(Listener(node, "127.0.0.3"), *[PROPOSAL] * 20) == ["ok"] * 20


def test_a_batch_needs_a_members_pass(context: Context) -> None:
    net = network_with_vote(context, "http.access=members")
    web, status = Listener(net.nodes[0]), net.nodes[0].status()
    outsider = make_pass(wallet.Key(bytes(range(32))), bytes.fromhex(status["genesis_hash"]),
                         f"127.0.0.1:{web.address[1]}", int(status["now_ms"]) + 3600000, SITE)
    assert [web.ask("POST", "/api/batch", json.dumps({"calls": [PROPOSAL]}), {"Bcai-Pass": text}).status
            for text in ("", outsider, cli_pass(net, "ana")["pass"])] == [401, 403, 200]
