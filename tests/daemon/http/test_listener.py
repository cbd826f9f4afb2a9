"""Tests of the HTTP listener's content: RPC methods, the OpenAPI document,
static files and the calendar."""

import base64
import hashlib
import json
import os
import pathlib
import re
import signal
import socket
import ssl
import subprocess
import time

import pytest

from lib.assertions import expect
from lib.ballots import signed, voting
from lib.clock import Clock
from lib.daemon_log import expect_logged
from lib.founders import free_ports
from lib.guide import follow
from lib.inputs import key_of
from lib.listener import Listener, read_to_end
from lib.network import wait_until
from lib.openapi import faults

pytestmark = pytest.mark.idle

# These must stay private. tests/compat checks that public methods stay public.
PRIVATE = {"node.alerts", "node.metrics",
           "validator.can_stop",
           "node.health", "peer.list", "db.stats", "events.subscribe", "events.unsubscribe"}


@pytest.mark.core
@pytest.mark.both_protocols
def test_listener_methods(context):
    """An observer accepts ballots over HTTP, its responses match the admin
    socket and openapi.json, and operator methods are forbidden."""
    net, number = voting(context, validators=1, observers=1)
    node, web = net.nodes[1], Listener(net.nodes[1])
    tally = f"/api/tally.get?proposal={number}&proof=false"
    for count, voter in enumerate(["bob_dev", "alice_whale"]):
        raw = signed(net, number, voter, 0)
        expect("before", web.get(tally).data["choices"]["for"]["voters"], count)
        cast = web.post("tx.submit", tx=raw).data
        expect("after", web.get(tally).data["choices"]["for"]["voters"], count + 1)
    expect("the answer", web.get(tally).data, node.rpc("tally.get", proposal=number))
    expect("a proof by default", "proof" in web.post("proposal.get", proposal=number).data, True)
    expect("a replay", web.post("tx.submit", tx=raw).refusal, (422, "replay"))

    document = web.get("/api/openapi.json").data
    named = document["components"]["schemas"]
    expect("loose references", set(re.findall(r'schemas/([^"]+)', json.dumps(document))) -
           set(named), set())
    samples = {"proposal": number, "account": key_of(net, "bob_dev"), "tx": cast["tx"],
               "begins": "a"}
    answered = 0
    for method in node.rpc("rpc.methods")["methods"]:
        name, path = method["name"], f"/api/{method['name']}"
        if name == "tx.submit":
            continue
        if method["role"] == "operate" or name in PRIVATE or path not in document["paths"]:
            expect(name, (web.post(name).refusal, path in document["paths"]),
                   ((403, "forbidden"), False))
            continue
        operation = document["paths"][path]["get"]
        reply = web.get(path + "?" + "&".join(
            f"{p['name']}={samples[p['name']]}" for p in operation["parameters"]
            if p["name"] in samples))
        described = operation["responses"].get(str(reply.status), operation["responses"]["default"])
        schema = described["content"]["application/json"]["schema"]
        expect(name, list(faults(reply.data, schema, named)), [])
        expect(f"{name} reveals an address or path", re.findall(rb"127\.0\.0\.1|/node1", reply.body), [])
        answered += reply.status == 200
    expect("that most answered", answered > 25, True)
    expect("an empty tally", "no quorum" in faults({}, named["tally"], named), True)
    expect("the audit log", node.rpc("audit.tail")["entries"], [])

    for path, refusal in [
            ("public.events", (404, "unknown_method")),
            ("tally.get?proposal=99", (404, "unknown_proposal")),
            ("tx.submit?tx=00", (405, "method_not_allowed")),
            *((wrong, (400, "invalid_params")) for wrong in [
                "tally.get", "tally.get?proposal=x", "tally.get?proposal=1&proposal=1",
                "tally.get?proposal=1%002", "tally.get?%ff=1", "proposal.list?ascending",
                "proposal.list?state=%ff", "events?types=balot", "events?types=peer",
                "events?from_position=1", "calendar.ics?lang=xx", "calendar.ics?account=1"])]:
        expect(path, web.get(f"/api/{path}").refusal, refusal)
    expect("half a body", web.ask("POST", "/api/stats.get", "{").refusal, (400, "parse_error"))
    allowed = web.ask("OPTIONS", "/api/tx.submit")
    expect("CORS", (allowed.status, allowed.headers["Access-Control-Allow-Origin"]), (204, "*"))
    expect("ready", web.get("/ready").status, 200)
    net.nodes[0].stop()
    node.stop()
    node.start(ready=False)
    expect("without validators", web.get("/ready").refusal, (503, "not_ready"))


@pytest.mark.both_protocols
def test_listener_hides_endpoints(context):
    """A chain's RPC endpoint and its errors are shown on the admin socket but
    not over HTTP."""
    validator, node = context.network(validators=1, observers=1).nodes
    node.stop()
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        place = f"127.0.0.1:{closed.getsockname()[1]}"
        chain = {"chain_id": 5, "endpoints": [f"http://{place}"], **{
            name: "0x" + str(i) * 40 for i, name in enumerate(
                ["gateway", "treasury", "vault", "parameters", "token"], 1)}}
        node.start(environment={"BCAI_GOVD_MAIN_CHAIN": json.dumps(chain)})
        wait_until("the chain has a problem", 30, lambda: node.rpc("chain.status")[0]["problem"])
        expect("on the socket", place in node.rpc("chain.status")[0]["endpoint"], True)
        row = Listener(node).get("/api/chain.status").data[0]
        expect("over HTTP", (row["chain"], row["endpoint"], row["problem"]), ("5", "", ""))
        node.stop()
    validator.stop()
    validator.start(ready=False, environment={"BCAI_GOVD_ROLE": "observer"})
    expect("its note", validator.status()["note"], "configured as an observer")
    expect("over HTTP", Listener(validator).post("node.status").data["note"], "")


@pytest.mark.both_protocols
def test_listener_files(context):
    """The web app is served with its content security policy, and
    http.web_root can replace it."""
    node = context.network(validators=1).nodes[0]
    web = Listener(node)
    page = web.get("/?from=mail")
    with_icon_file = re.sub(rb'"data:image/svg[^"]+', b'"icon.svg', page.body)
    expect("the page", re.sub(rb'"v/\w+/', b'"', with_icon_file),
           re.sub(rb'<link rel="stylesheet".*\n', b"", (context.source / "src/web/index.html").read_bytes()))
    policy = page.headers["Content-Security-Policy"]
    expect(policy, ("script-src 'self';" in policy, "unsafe" in policy), (True, False))
    replies = web.raw((
        f"GET / HTTP/1.1\r\nHost: localhost\r\nIf-None-Match: W/{page.headers['ETag']}\r\n\r\n"
        "HEAD / HTTP/1.1\r\nHost: localhost\r\n\r\n"
        "HEAD /api/events HTTP/1.1\r\nConnection: close\r\nHost: localhost\r\n\r\n").encode())
    expect("three replies without bodies", [part[:12] for part in replies.split(b"\r\n\r\n")],
           [b"HTTP/1.1 304", b"HTTP/1.1 200", b"HTTP/1.1 200", b""])
    root = pathlib.Path(node.folder, "web")
    root.mkdir()
    for name in ("index.html", "receipt.html", ".hidden"):
        (root / name).write_text('<script type="module">go()</script>')
    node.stop()
    node.start(environment={"BCAI_GOVD_HTTP_WEB_ROOT": str(root)})
    digest = base64.b64encode(hashlib.sha256(b"go()").digest()).decode()
    expect("inline scripts", [f"script-src 'sha256-{digest}'" in web.get(path).headers[
        "Content-Security-Policy"] for path in ("/receipt.html", "/")], [True, False])
    for path in ("/.hidden", "/../config.yaml", "/%2e%2e/config.yaml", "/app.js"):
        expect(path, web.get(path).refusal, (404, "not_found"))


@pytest.mark.both_protocols
def test_listener_calendar(context):
    """The calendar lists the deadlines of votes that an account has not voted
    on, and escapes their titles."""
    net = context.network(validators=1, params=["standard.voting_ms=7000000"])
    web = Listener(net.nodes[0])

    def values(name, query=""):
        body = web.get(f"/api/calendar.ics?{query}").body
        expect("long lines", [line for line in body.split(b"\r\n") if len(line) > 75], [])
        return re.findall(f"(?m)^{name}:(.*)\r$", body.decode().replace("\r\n ", ""))

    expect("when nothing is open", values("BEGIN"), ["VCALENDAR", "VTIMEZONE", "STANDARD"])
    first = net.propose("henry_dao", title="a,b;END:VEVENT\\n" + "語" * 40)
    second = net.propose("alice_whale", title="Roof")
    expect("coming votes", len(values("UID", "account=" + key_of(net, "bob_dev"))), 2)
    row = net.wait_state(second, "voting")
    expect("the titles", values("SUMMARY"), [
        "Voting ends: Roof", "Voting ends: a\\,b\\;END:VEVENT\\\\n" + "語" * 40])
    net.vote([str(first), "for"], ["bob_dev"])
    bob = "account=" + key_of(net, "bob_dev")
    expect("votes without a ballot", values("URL", bob), [f"{web.url}/#/proposal/{second}"])
    expect("its end", values("DTSTART", bob)[-1], time.strftime(
        "%Y%m%dT%H%M%SZ", time.gmtime(int(row["voting_end_ms"]) // 1000)))
    expect("its alarms", values("TRIGGER", bob), ["-P1D", "-PT2H"])
    expect("languages", [values("SUMMARY", f"{bob}&lang={tag}")[0] for tag in (
        "de-AT", "es", "fr")], ["Abstimmung endet: Roof", "Fin de la votación: Roof",
                                "Fin du vote : Roof"])
    expect("an unknown account", web.get("/api/calendar.ics?account=" + "1" * 64).status, 404)


def heads_wait_only_for_a_body(web):
    """With TLS, a head is sent together with its body. Responses without a body arrive
    too, and so do many responses that fill the socket."""
    path = "/api/council.get?proof=false"
    first = web.get(path)
    for verb, headers, status in (("HEAD", {}, 200), ("OPTIONS", {}, 204),
                                  ("GET", {"If-None-Match": first.headers["ETag"]}, 304)):
        expect(verb, web.ask(verb, path, headers=headers).status, status)
    request = f"GET {path} HTTP/1.1\r\nHost: localhost\r\n"
    with web.connect(window=1) as link:
        link.sendall(((request + "\r\n") * 99 + request + "Connection: close\r\n\r\n").encode())
        time.sleep(0.3)
        responses = read_to_end(link).split(b"HTTP/1.1 200 OK")[1:]
    expect("bodies", [each.split(b"\r\n\r\n")[1] for each in responses], [first.body] * 100)


@pytest.mark.core
@pytest.mark.both_protocols
def test_listener_tls(context):
    """The TLS certificate can be reloaded without interrupting streams, and an
    invalid configuration gets a specific error."""
    net = context.network(validators=1, tls=True)
    node, web = net.nodes[0], Listener(net.nodes[0])
    cert, key = (os.path.join(net.folder, name) for name in ("cert.pem", "key.pem"))
    stream = web.stream("types=proposal")
    heads_wait_only_for_a_body(web)
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "90", "-subj",
         "/CN=new", "-addext", "subjectAltName=DNS:localhost,DNS:*.coop.example",
         "-out", cert, "-keyout", key + ".new"], check=True, capture_output=True)

    def is_refused(words, **environment):
        done = node.cli("--data-dir", node.folder, "config", "check", environment=environment)
        expect(str(done.data), words in done.data["error"]["message"], True)

    is_refused("does not match the first certificate")
    node.signal(signal.SIGHUP)
    expect_logged(node.log, "keeping the old certificate")
    expect("the old one", web.get("/ready", {"Host": "vote.coop.example"}).status, 421)
    os.replace(key + ".new", key)
    node.signal(signal.SIGHUP)
    web.tls = ssl.create_default_context(cafile=cert)
    reply = wait_until("the new one", 30, lambda: web.get("/ready", {"Host": "vote.coop.example"}))
    expect("its name", (reply.status, "Strict-Transport-Security" in reply.headers), (200, True))
    number = net.propose("henry_dao")
    stream.until(lambda event: event["proposal"] == number)

    for words, setting, value in [
            ("does not contain a PEM certificate", "CERT", key),
            ("does not contain an unencrypted PEM key", "KEY", cert),
            ("http.key is not set", "KEY", ""), ("No such file", "CERT", cert + "x"),
            ("not an IP address with a port", "LISTEN", "8080"),
            ("not a host name", "HOSTS", "https://coop.example"),
            ("or a range", "TRUSTED_PROXIES", "10.0.0.0/33"),
            ("no index.html", "WEB_ROOT", net.folder)]:
        is_refused(words, **{f"BCAI_GOVD_HTTP_{setting}": value})
    clock = Clock(context)
    for days, good in ((0, True), (85, False)):
        clock.set(days * 86400)
        rows = node.cli("--data-dir", node.folder, "doctor", environment=clock.environment).data
        expect(f"after {days} days", [r["ok"] for r in rows if r["name"] == "certificate"], [good])
    clock.set(91 * 86400)
    is_refused("expired on", **clock.environment)


@pytest.mark.operations_guide
def test_listener_guide(context):
    """The commands in doc/operations/http.md print the output that the page
    shows."""
    port = free_ports(1)[0]
    pages = ["doc/operations/http.md", "tests/daemon/http/listener_transcript.md"]
    follow(context, pages, pause=0, environment={"no_proxy": "*"},
           names={"127.0.0.1:8080": f"127.0.0.1:{port}", "/home/you": context.folder})
