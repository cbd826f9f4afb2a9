"""Tests of the nodes' side of voting power from a token, on anvil. tests/unit/bridge/test_power.c
has the cases that need a faulty validator or chain."""

import contextlib
import functools
import json
import pathlib
import time

import pytest

from lib import wallet
from lib.anvil import KEYS
from lib.assertions import expect
from lib.daemon import Daemon
from lib.holders import FOR, Holder
from lib.joining import Joiner, address, certified
from lib.listener import Listener
from lib.metrics import metrics
from lib.network import Rpc, wait_until
from lib.openapi import faults
from lib.passes import make_pass
from lib.rpcproxy import Refusal, RpcProxy
from lib.safe import create_safe, sign_as_safe
from lib.token_power import FAUCET, Token, Wallet, start_network, token_chain

MICRO = 10 ** 6
DAY_MS = 86400000
PARAMS = [f"epoch.length_ms={DAY_MS}", "standard.voting_ms=3600000", "power.outage_ms=6000"]
STANDARD = 1


def refuse_history(method, params, result):
    if method == "eth_getLogs" or (method == "eth_call" and params[1] != "latest"):
        raise Refusal("missing trie node")
    return result


class Site:
    """A client of a members-only site, which checks results against the OpenAPI document."""

    def __init__(self, node, holder):
        self.web = Listener(node)
        self.headers = {"Bcai-Pass": make_pass(
            holder.key, holder.genesis, f"127.0.0.1:{self.web.address[1]}",
            int(time.time() * 1000) + DAY_MS // 2)}
        self.results = []

    def post(self, method, **params):
        return self.web.ask("POST", f"/api/{method}", json.dumps(params), self.headers)

    def __call__(self, method, **params):
        reply = self.post(method, **params)
        expect(f"{method}: {reply.body[:300]}", reply.status, 200)
        self.results.append((method, reply.data))
        return reply.data

    def check_results(self):
        document = self.web.get("/api/openapi.json", self.headers).data
        for method, result in self.results:
            content = document["paths"][f"/api/{method}"]["get"]["responses"]["200"]["content"]
            expect(method, list(faults(result, content["application/json"]["schema"],
                                       document["components"]["schemas"])), [])


def rows_of(node):
    return {row["name"]: row for row in node.rpc("node.health")["checks"]}


def check_health(node):
    """The validator has no EVM key at all."""
    node.stop()
    for key in pathlib.Path(node.folder, "keys").iterdir():
        if key.stem in ("chain", "payer"):
            key.unlink()
    node.start()
    wait_until("the endpoint has responded", 30, lambda: rows_of(node)["chain 31337"]["ok"])
    doctor = node.cli("--data-dir", node.folder, "doctor").data
    for rows in (rows_of(node).values(), doctor):
        expect("rows about the chain", [
            (row["name"], row["ok"], row.get("warning", False)) for row in rows
            if row["name"].startswith(("chain", "power", "config"))
            and (not row["ok"] or row.get("warning"))], [])
    expect("the reading", rows_of(node)["power"]["text"].startswith("reading 0 of"), True)


def check_parameters(site, request):
    for method, params, error in [
            ("power.request", {**request, "address": "0x" + "0" * 40}, "invalid_params"),
            ("power.request", {**request, "reading": 2 ** 32}, "invalid_params"),
            ("power.request", {**request, "signature": "00"}, "invalid_params"),
            ("power.request", {**request, "grant": "0x123"}, "invalid_params"),
            ("power.request", {**request, "grant": "00" * 2049}, "invalid_params"),
            ("power.request", {**request, "issued_s": 2 ** 40}, "invalid_params"),
            ("power.request", {name: request[name] for name in request if name != "proof"},
             "invalid_params"),
            ("power.holder", {}, "invalid_params"),
            ("power.holder", {"key": "11" * 32}, "unknown_account"),
            ("power.get", {"reading": 7}, "no_reading"),
            ("power.get", {"reading": 0, "proposal": 1}, "invalid_params"),
            ("power.get", {"proposal": 7}, "unknown_proposal")]:
        expect(f"{method} {params}", site.post(method, **params).refusal[1], error)


def check_limit(site, request):
    """The allowance is 120 new requests, and refills by one in about three seconds."""
    statuses = (site.post("power.request", **{**request, "proof": f"{i:0128x}"}).status
                for i in range(400))
    expect("a flood of new grants is limited", 429 in statuses, True)
    expect("a repetition is free", site("power.request", **request)["state"], "attested")


def check_outage(net, proxy, holder):
    observer = net.nodes[-1]

    def end_ms():
        return int(observer.rpc("proposal.get", proposal=1)["voting_end_ms"])
    before = end_ms()
    proxy.mode = "garbage"
    result = holder.attest(observer.rpc, 0, states=("unavailable", "attested", "no_power"))
    expect("during the outage", (result["state"], result["power"]), ("unavailable", None))
    wait_until("the vote is extended", 60, lambda: end_ms() > before)
    wait_until("the outage is reported", 60, lambda: metrics(observer)["power_outage"])
    expect("the observer warns", rows_of(observer)["power"].get("warning"), True)
    wait_until("the validator fails", 60, lambda: not rows_of(net.nodes[0])["power"]["ok"])
    proxy.mode = "pass"
    expect("after the outage", holder.attest(observer.rpc, 0)["power"], str(300 * MICRO))
    wait_until("the outage is over", 60, lambda: not observer.rpc("power.get")["outage"])


def check_state_sync(context, node, holder):
    checkpoint = certified(node)
    joiner = Joiner(context, node)
    joiner.join("joined", [node], "--trust", f"{checkpoint['height']}:{checkpoint['digest']}")
    with Daemon(context, joiner.folder("joined"), f"bootstrap={address(node)}") as daemon:
        def connect():
            with contextlib.suppress(OSError):
                return Rpc(daemon.socket)
            return None
        with wait_until("the new node responds", 60, connect) as rpc:
            expect("the new device", holder.attest(rpc.call, 0)["state"], "attested")


@pytest.mark.core
def test_power_requests(context):
    with token_chain(context) as chain, contextlib.closing(RpcProxy(chain.url)) as proxy:
        token = Token(chain)
        ada, ben, eve = token.fund(Wallet("ada"), 50000), Wallet("ben"), Wallet("eve")
        token.fund(ben, 300)
        token.mint(eve, 700)
        safe = token.fund(create_safe(chain, FAUCET, signs=True), 20)
        chain.anvil.mine(4)
        net = start_network(context, token, url=proxy.url, validators=2, observers=1,
                            params=PARAMS, settings=["http.access=members"])
        proxy.lie = refuse_history
        node, observer = net.nodes[0], net.nodes[-1]
        wait_until("a reading", 60, lambda: observer.rpc("power.get")["reading"])
        check_health(node)

        first = Holder(node, ada, ada.sign)
        site = Site(observer, first)
        expect("before the grant", site.post("proposal.list").refusal, (403, "not_a_member"))
        expect("the base", site("power.get")["reading"]["base"], str(51020 * MICRO))
        expect("no account", site("power.holder", address=ada.address)["account"], None)
        expect("Ada", first.attest(site, 0)["power"], str(50000 * MICRO))
        first.send(observer, 0, wallet.proposal(STANDARD, b"Fund the relay"))
        net.wait_state(1, "voting", observer)
        first.send(observer, 1, wallet.vote([(1, FOR)]))
        expect("eligible", site("tally.get", proposal=1)["eligible"],
               {"weight": str(51020 * MICRO), "voters": None})
        expect("by key", site("power.holder", key=first.key.public.hex(), proposal=1)["address"],
               ada.address)
        expect("network.get", site("network.get")["token"], site("power.get", reading=0)["token"])
        site("stats.get")
        site("voter.power", account=first.key.public.hex(), proposal=1)

        token.transfer(ada, eve, 40000)
        token.delegate(eve)
        result = Holder(node, eve, eve.sign).attest(site, 0)
        expect("tokens that were not delegated at the reading",
               (result["state"], result["power"]), ("no_power", "0"))
        expect("another wallet", Holder(node, safe, eve.sign).attest(site, 0)["reason"],
               "bad_grant")
        owners = functools.partial(sign_as_safe, chain, safe, "0x" + KEYS[0])
        expect("the Safe", Holder(node, safe, owners).attest(site, 0)["power"], str(20 * MICRO))
        site.check_results()
        check_parameters(site, first.request(0))
        check_limit(site, first.request(0))

        check_outage(net, proxy, Holder(node, ben, ben.sign))
        check_state_sync(context, node, Holder(node, ada, ada.sign, device="phone"))
        wait_until("the replaced key loses access", 30,
                   lambda: site.post("proposal.list").status == 403)
        expect("requests for logs", proxy.seen["eth_getLogs"], 0)
