"""Tests of the app, the dashboard and the protocol modules under rate limits and outages."""

import json

import pytest

from lib.app import App
from lib.assertions import expect, require
from lib.ballots import voting
from lib.browser import origin_of
from lib.context import Context
from lib.modules import load
from lib.unsteady import Fault, UnsteadyProxy

LIMIT = Fault(429, "1", body=json.dumps({"error": {"message": "too many requests", "data": {
    "name": "too_many_requests", "retry_after_ms": 300}}}).encode())
BUSY = Fault(503, "1", body=json.dumps({"error": {"message": "busy", "data": {
    "name": "busy", "retry_after_ms": 300}}}).encode())


def check_ballot(app: App, proxy: UnsteadyProxy) -> None:
    app.sign_in("bob_dev")
    proxy.plan({"batch": [LIMIT],
                "tx.submit": [LIMIT] + [BUSY] * 100, "receipt.get": [Fault(502)]})
    app.go("/proposal/1")
    app.vote("For")
    app.wait("a busy ballot is repeated", lambda: len(proxy.requests["tx.submit"]) > 3)
    require("Your vote is recorded" not in app.run("return document.body.innerText"),
            "a busy ballot is not shown as cast")
    proxy.faults["tx.submit"] = [Fault(504, delivered=True)]
    app.look("vote-after-retries", "Your vote is recorded")
    expect("faults left", any(proxy.faults.values()), False)
    expect("ballots", len({each.body for each in proxy.requests["tx.submit"]}), 1)


def check_dashboard(app: App, proxy: UnsteadyProxy) -> None:
    proxy.plan({"node.overview": [Fault(429, "3")]})
    app.open(proxy.url + "/dashboard/")
    app.wait("the poll is repeated", lambda: len(proxy.requests["node.overview"]) > 1)
    require(proxy.pause_s("node.overview") >= 3, "the dashboard waits for Retry-After")
    app.wait_text("A proposal", "#page")


def check_modules(app: App, proxy: UnsteadyProxy) -> None:
    proxy.plan({"events": [Fault(503, "2"), Fault(200)]})
    expect("the stream", app.run("""
        window.client = await connect({ base: new URL("/#/proposal/1", location) });
        const seen = [];
        await new Promise((done) => {
            const stop = client.events({ types: ["ballot"], from_height: 1 },
                (event) => done(seen.push(event.choice), stop()),
                (live, error) => seen.push(live || error.name));
        });
        return seen"""), ["unreachable", "unreachable", True, "for"])
    require(proxy.pause_s("events") >= 2, "the stream waits for Retry-After")

    never = Fault(429, "Fri, 01 Jan 2100 00:00:00 GMT")
    proxy.plan({"tx.submit": [never, Fault(502, delivered=True), never]})
    expect("outcomes", [app.run("""return outcome(() =>
        client.send(alice, { transfer: { to: bob.account, amount: 1 } }))""") for _ in range(3)],
           ["too_many_requests", "timeout", "ok"])
    expect("transfers", len({each.body for each in proxy.requests["tx.submit"]}), 1)

    proxy.plan({"stats.get": [Fault(502)] * 9})
    expect("a long outage", app.run("""client.readPatienceMs = 300;
        return outcome(() => client.call("stats.get"))"""), "unreachable")


def check_parser(app: App) -> None:
    expect("messages", app.run("""
        const { readMessages } = await import("/protocol/sse.js");
        const seen = [];
        const read = (pieces) => outcome(async () => {
            for await (const message of readMessages(new ReadableStream({ pull: (stream) =>
                    pieces.length ? stream.enqueue(pieces.shift()) : stream.close() })))
                seen.push(message);
        });
        await read([...utf8(args[0])].map((byte) => Uint8Array.of(byte)));
        return [...seen, await read([new Uint8Array(2 << 20)])]""",
        ": idle\n\nid: 1:2\r\ndata: é\u2028\r\ndata:b\r\n\r\nid: 1:3\ndata: cut off\n"),
        [{}, {"id": "1:2", "data": "é\u2028\nb"}, "malformed"])


@pytest.mark.slow
def test_web_retries(context: Context) -> None:
    """Requests below a path prefix are retried after Retry-After and for a limited
    time, and a transaction is signed once."""
    net, _ = voting(context, validators=1)
    proxy = UnsteadyProxy(net.up["nodes"][0]["http"])
    with App(context, net) as app:
        app.url = proxy.url
        app.allow("/favicon.ico")
        check_ballot(app, proxy)
        check_dashboard(app, proxy)
        proxy.prefix = ""
        net.up["nodes"][0]["http"] = origin_of(proxy.url)
        load(app, net, alice="alice_whale", bob="bob_dev")
        check_modules(app, proxy)
        check_parser(app)
