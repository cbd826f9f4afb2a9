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
from lib.assertions import expect, expect_in
from lib.backups import at
from lib.daemon import Daemon
from lib.holders import FOR, Holder
from lib.joining import Joiner, address, certified
from lib.listener import Listener
from lib.metrics import metrics
from lib.network import Rpc, wait_until
from lib.openapi import faults
from lib.output import plain
from lib.passes import make_pass
from lib.postgres import Postgres
from lib.remote import Member, wait_proven
from lib.rpcproxy import Refusal, RpcProxy
from lib.safe import create_safe, sign_as_safe
from lib.token_power import FAUCET, Token, Wallet, start_network, token_chain, wait_reading
from lib.topology import hide, set_peers
from lib.validators import of_node

MICRO = 10 ** 6
DAY_MS = 86400000
PARAMS = [f"epoch.length_ms={DAY_MS}", "standard.voting_ms=3600000", "power.outage_ms=6000"]
PROPOSERS = f"proposal.min_stake={100 * MICRO}"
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


def account_of(holder):
    return "00" * 12 + str(holder)[2:].lower()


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


def check_voters(net, large, small):
    """`large` has 50,000 tokens, and `small` has 20."""
    node = net.nodes[0]
    rows = node.rpc("voter.list", limit=1)
    rows = rows["voters"] + node.rpc("voter.list", limit=1, cursor=rows["cursor"])["voters"]
    expect("the ranking", [(row["account"], row["stake"], row["eligible"]) for row in rows],
           [(account_of(large), str(50000 * MICRO), True),
            (account_of(small), str(20 * MICRO), True)])
    general = node.rpc("voter.get", account=node.node_id)["bytes_limit"]
    for holder, tokens, limit in (large, 50000, general), (small, 20, "16384"):
        voter = node.rpc("voter.get", account=account_of(holder))
        expect("voter.get", (voter["stake"], voter["eligible"], voter["bytes_limit"]),
               (str(tokens * MICRO), True, limit))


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
    expect_in("cannot read the token; open votes are being extended", plain(net, "tally", "1"))
    expect("the observer warns", rows_of(observer)["power"].get("warning"), True)
    wait_until("the validator fails", 60, lambda: not rows_of(net.nodes[0])["power"]["ok"])
    proxy.mode = "pass"
    expect("after the outage", holder.attest(observer.rpc, 0)["power"], str(300 * MICRO))
    wait_until("the outage is over", 60, lambda: not observer.rpc("power.get")["outage"])


def check_sponsor(net):
    """A new node proves its key, and a validator creates its account. During a vote, the
    validator's own transactions compete with the command for its nonce."""
    validator, new = net.nodes[0], net.nodes[-1]
    hint = of_node(net, new, "declare", expect=1).data["error"]["hint"]
    words = hint.split("bcai-gov validator ")[1].split()
    of_node(net, validator, *words[:2], expect=3)
    refusal = of_node(net, validator, *words[:3], "11" * 64, expect=1)
    expect("a false proof", refusal.data["error"]["name"], "bad_signature")
    of_node(net, validator, *words, expect=0)
    new.cli("voter", "show", new.node_id, expect=0)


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
                            params=[*PARAMS, PROPOSERS], settings=["http.access=members"])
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
        check_voters(net, ada, safe)
        site.check_results()
        check_parameters(site, first.request(0))
        check_limit(site, first.request(0))

        check_sponsor(net)
        check_outage(net, proxy, Holder(node, ben, ben.sign))
        check_state_sync(context, node, Holder(node, ada, ada.sign, device="phone"))
        wait_until("the replaced key loses access", 30,
                   lambda: site.post("proposal.list").status == 403)
        expect("requests for logs", proxy.seen["eth_getLogs"], 0)


def check_postgres(context, net, holder):
    with Postgres(context.folder) as pg:
        net.nodes[0].cli("export", "postgres", "--once", expect=0)
        expect("the exported ballot", pg.rows(
            "SELECT account, weight FROM ballots JOIN accounts USING (account)"),
            [[account_of(holder), 20 * MICRO]])


@pytest.mark.critical
def test_reports_of_power_that_is_not_attested(context):
    """A holder's value is current for two readings, and counts in no later vote."""
    with token_chain(context) as chain:
        token = Token(chain)
        ada, ben = token.fund(Wallet("ada"), 50000), token.fund(Wallet("ben"), 20)
        chain.anvil.mine(4)
        net = start_network(context, token, params=[
            "epoch.length_ms=8000", "standard.voting_ms=3600000", "checkpoint.ms=300", PROPOSERS])
        node, account = net.nodes[0], account_of(ben)
        first, second = Holder(node, ada, ada.sign), Holder(node, ben, ben.sign)

        def attest(holder):
            reading = node.rpc("power.get")["reading"]
            return reading and holder.attest(node.rpc, reading["number"])["state"] == "attested"
        wait_until("Ben is attested", 60, lambda: attest(second))
        remote = Member(net)

        def proven():
            wait_proven(node)
            remote("voter", "list")
            return remote("voter", "show", account).data
        for _ in range(2):
            proven()
            wait_reading(net, chain)
        voter = proven()
        expect("two readings later", (voter["stake"], voter["eligible"], voter["power_unknown"]),
               ("0", False, True))
        expect_in("yes", plain(net, "voter", "list", "-o", "csv", "--columns", "power_unknown"))
        expect_in(" unknown\n", plain(net, "voter", "list"))

        wait_until("Ada is attested", 60, lambda: attest(first))
        first.send(node, 0, wallet.proposal(STANDARD, b"Fund the relay"))
        net.wait_state(1, "voting", node)

        def standing():
            return node.rpc("voter.agenda", account=account)["votes"][0]
        for result in standing(), node.rpc("voter.power", account=account):
            expect("the obstacle", (result["obstacle"]["why"], result["obstacle"]["remedy"]),
                   ("power_unknown", "request_power"))
        second.attest(node.rpc, node.rpc("power.get", proposal=1)["reading"]["number"])
        expect("after the request", (standing()["may_vote"], standing()["obstacle"]), (True, None))
        second.send(node, 0, wallet.vote([(1, FOR)]))
        check_postgres(context, net, ben)


def test_a_hidden_validator_confirms_after_a_state_sync(context):
    """No entry settles without the hidden validator, because there are only two."""
    with token_chain(context) as chain:
        token = Token(chain)
        wallets = [token.fund(Wallet(name), 50000) for name in ("ada", "ben", "cleo", "dan")]
        eve = Wallet("eve")
        token.mint(eve, 700)
        chain.anvil.mine(4)
        net = start_network(context, token, validators=2, observers=2, params=[
            *PARAMS[:2], "consensus.heartbeat_ms=300", "checkpoint.ms=300"])
        other, hidden, sentry, observer = net.nodes
        wait_until("a reading", 60, lambda: other.rpc("power.get")["reading"])
        ada, ben, cleo, dan = [Holder(other, each, each.sign) for each in wallets]
        ada.attest(other.rpc, 0)
        ada.send(other, 0, wallet.proposal(STANDARD, b"Fund the relay"))
        net.wait_state(1, "voting", other)

        certified(other)
        certified(sentry)
        for node in hidden, sentry, observer:
            node.stop()
        at(net, hidden.folder)("db", "wipe", "--yes")
        hide(hidden, [sentry])
        set_peers(sentry, [other], sentry_for=f"[{hidden.node_id}]")
        for node in sentry, observer, hidden:
            node.start(ready=False)
        wait_until("the state sync", 90, lambda: "installed the state snapshot" in hidden.log())
        for node in net.nodes:
            node.wait_ready(90)
        for holder, node in (ben, observer), (cleo, sentry), (dan, hidden):
            expect(node.name, holder.attest(node.rpc, 0)["power"], str(50000 * MICRO))
            holder.send(node, 0, wallet.vote([(1, FOR)]))
        expect("the tally", hidden.rpc("tally.get", proposal=1)["choices"]["for"]["voters"], 3)

        result = Holder(other, eve, eve.sign).attest(observer.rpc, 0)
        expect("a verdict", (result["state"], "not verified" in result["text"]),
               ("no_power", False))
