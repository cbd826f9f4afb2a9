"""Tests of the HTTP listener's request validation and limits, on real
sockets."""

import contextlib
import functools
import pathlib
import random
import re
import select
import signal
import socket
import time

import pytest

from lib.assertions import expect
from lib.dashboard import console
from lib.listener import Listener, Reply, read_to_end
from lib.network import Failure, Skip, wait_until

pytestmark = pytest.mark.idle

POST = b"POST /api/stats.get HTTP/1.1\r\n"
HOST = b"Host: localhost\r\n"
LAST = b"GET /ready HTTP/1.1\r\n" + HOST + b"Connection: close\r\n\r\n"
LENGTH, CHUNKED = b"Content-Length: 2\r\n", b"Transfer-Encoding: chunked\r\n"
CHUNKS = b"\r\n2\r\n{}\r\n0\r\n\r\n"
LIMITED = (429, "too_many_requests")
# Where there are two statuses, the second is that of libmicrohttpd 1.0.
MALFORMED_HEADS = [
    (HOST + LENGTH + LENGTH + b"\r\n{}", [400]),
    (HOST + LENGTH + b"content-length: 0\r\n\r\n{}", [400]),
    (HOST + LENGTH + CHUNKED + CHUNKS, [400]),
    (HOST + CHUNKED + CHUNKED + CHUNKS, [400]),
    (HOST + b"Transfer-Encoding: gzip\r\n\r\n", [400, 501]),
    (HOST + b"Content-Length : 2\r\n\r\n{}", [400]),
    (HOST + b"Content-Lengt: 2\r\n h\r\n\r\n{}", [400]),
    (b"Folded: a\r\n\tb\r\n" + HOST + b"\r\n", [400]),
    (HOST + b": no name\r\n\r\n", [400]),
    (HOST + b":\r\n\r\n", [400]),
    (HOST + b"Content-Length: 2\x005\r\n\r\n{}", [400]),
    (b"Content-Length: 2\x005\r\n" + HOST + b"\r\n{}", [400]),
    (HOST + HOST + b"\r\n", [400]),
    (b"\r\n", [421, 400])]


def node_with(context, **settings):
    return context.network(validators=1, settings=[
        f"http.{key}={value}" for key, value in settings.items()]).nodes[0]


def statuses(replies):
    return [int(status) for status in re.findall(rb"HTTP/1.1 (\d{3}) ", replies)]


def expect_malformed_heads_refused(send):
    """Each request gets one error response, and the request after it gets none."""
    for rest, allowed in MALFORMED_HEADS:
        found = statuses(send(POST + rest + LAST))
        if len(found) != 1 or found[0] not in allowed:
            raise Failure(f"{rest}: statuses {found}, expected one of {allowed}")


@pytest.mark.core
def test_listener_framing(context):
    """A request with an ambiguous length or an invalid host is rejected, and
    later requests on its connection are not read."""
    web = Listener(node_with(context, hosts="vote.example"))
    for rest, wanted in [
            (HOST + LENGTH + b"\r\n{}", [200, 200]),
            (HOST + CHUNKED + CHUNKS, [200, 200]),
            (b"Host: VOTE.example:443\r\nEmpty:\r\n\r\n", [200, 200]),
            (b"Host: [::1]:80\r\nCookie: " + b"c" * 2900 + b"\r\n\r\n", [200, 200]),
            (b"Host: other.example\r\n\r\n", [421]),
            (b"Host: localhost:1@other.example\r\n\r\n", [421]),
            (HOST + b"Content-Length: 1048576\r\n\r\n", [413]),
            (HOST + CHUNKED + b"\r\n100000\r\n" + b" " * 2**20 + CHUNKS, [413, 200])]:
        expect(rest[:90], statuses(web.raw(POST + rest + LAST)), wanted)
    expect_malformed_heads_refused(web.raw)
    # libmicrohttpd rejects these requests itself, and version 0.9.75 then sends
    # the response head twice.
    for rest, status in [(b"Cookie: " + b"c" * 33000, 431), (b"Content-Length: +2\r\n\r\n", 400),
                         (CHUNKED + b"\r\nzz\r\n", 400)]:
        expect(rest[:40], set(statuses(web.raw(POST + HOST + rest + LAST))), {status})
    expect("GET with a body", web.ask("GET", "/ready", "{}").refusal, (400, "bad_request"))
    expect("a large transaction is read", web.post("tx.submit", tx="00" * 65536).refusal,
           (400, "malformed"))


def test_dashboard_framing(context):
    """The server of `bcai-gov dashboard` rejects the same malformed request
    heads as the node's listener."""
    with console(context, node_with(context).folder) as link:
        def send(data):
            with socket.create_connection((link.hostname, link.port), 30) as client:
                client.sendall(data)
                return read_to_end(client)

        expect("valid heads without the secret",
               statuses(send(POST + HOST + LENGTH + b"\r\n{}" + LAST)), [403, 404])
        expect_malformed_heads_refused(send)


def test_listener_split_heads(context):
    """Valid request heads of many sizes are accepted when pipelined and split
    across packets."""
    web, rng = Listener(node_with(context)), random.Random(1)

    def request():
        lines = [HOST] + [
            b"X-%d:%s%s\r\n" % (i, rng.choice([b"", b" ", b" \t "]),
                                b"v" * rng.choice([0, 1, rng.randrange(450), 450]))
            for i in range(rng.randrange(11))]
        rng.shuffle(lines)
        return b"GET /ready HTTP/1.1\r\n" + b"".join(lines) + b"\r\n"

    for _ in range(40):
        data = request() + request() + LAST
        cuts = [0, *sorted(rng.sample(range(1, len(data)), 8)), len(data)]
        with web.connect() as link:
            link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            for start, end in zip(cuts, cuts[1:]):
                link.sendall(data[start:end])
                time.sleep(0.002)
            expect(f"{len(data)} bytes cut at {cuts}", statuses(read_to_end(link)), [200] * 3)


def test_listener_burst(context):
    """When a burst of connections exceeds the limit, the oldest idle
    connections of the burst are evicted."""
    node = node_with(context, connections=2, timeout_ms=600000)
    web = Listener(node)
    node.signal(signal.SIGSTOP)
    try:
        links = [web.connect() for _ in range(6)]
    finally:
        node.signal(signal.SIGCONT)
    expect("the evicted connections", [read_to_end(link) for link in links[:4]], [b""] * 4)
    for link in links[4:]:
        link.sendall(LAST)
        expect("a remaining connection", statuses(read_to_end(link)), [200])


def test_listener_drips(context):
    """A request whose head or body arrives byte by byte times out, but an idle
    event stream stays open."""
    node = node_with(context, timeout_ms=1500)
    web = Listener(node)
    stream, silent = web.stream("types=proposal"), web.connect()
    dripping = []
    for start in (POST + b"Slow: ", POST + HOST + b"Content-Length: 900000\r\n\r\n",
                  POST + HOST + b"\r\n" + POST + b"Slow: "):
        dripping.append(web.connect())
        dripping[-1].sendall(start)
    end = time.monotonic() + 20
    while dripping and time.monotonic() < end:
        time.sleep(0.1)
        for link in dripping[:]:
            try:
                link.send(b"x")
            except OSError:
                dripping.remove(link)
    expect("still dripping", dripping, [])
    expect("the silent one", read_to_end(silent), b"")
    number = node.network.propose("henry_dao")
    stream.until(lambda event: event["proposal"] == number)


def test_listener_handshakes(context):
    """A stalled TLS handshake uses no CPU and times out, and TLS sessions can
    be resumed."""
    node = context.network(validators=1, tls=True, settings=["http.timeout_ms=3000"]).nodes[0]
    web = Listener(node)

    def ticks():
        return sum(map(int, pathlib.Path(f"/proc/{node.pid}/stat").read_text().split()[13:15]))

    def stalled():
        link = socket.create_connection(web.address, 30)
        link.sendall(b"\x16\x03\x01")
        return link

    before = ticks()
    read_to_end(stalled())
    expect(f"{ticks() - before} ticks are few", ticks() - before < 20, True)
    with stalled(), web.connect() as first:
        first.sendall(LAST)
        first.recv(1)
        with web.tls.wrap_socket(socket.create_connection(web.address, 30),
                                 server_hostname="localhost", session=first.session) as second:
            expect("resumed", second.session_reused, True)
        node.stop()


def test_listener_unfinished_bodies(context):
    """Incomplete request bodies share a memory limit, which evicts the oldest
    large bodies and spares small ones."""
    web = Listener(node_with(context, timeout_ms=600000))
    small = web.send("POST", "/api/stats.get", "{", {"Content-Length": "2"})
    links = [web.connect() for _ in range(40)]
    for link in links:
        link.sendall(POST + HOST + b"Content-Length: 1000001\r\n\r\n" + b" " * 1000000)
    wait_until("some are closed", 30, lambda: len(select.select(links, [], [], 0)[0]) >= 7)
    small.send(b"}")
    expect("the small one", small.getresponse().status, 200)
    expect("another client", web.post("stats.get").status, 200)


def test_listener_connections(context):
    """Connections are limited per client, per address prefix and in total."""
    node = node_with(context, client_connections=2, prefix_connections=3, connections=5)

    def greeting(source):
        return statuses(Listener(node, source).raw(b""))

    streams = [Listener(node, "127.0.1.1").stream() for _ in range(2)]
    expect("the client's third", greeting("127.0.1.1"), [429])
    streams.append(Listener(node, "127.0.1.2").stream())
    expect("the prefix's fourth", greeting("127.0.1.3"), [429])
    idle = Listener(node, "127.0.2.1").connect()
    streams += [Listener(node, "127.0.3.1").stream() for _ in range(2)]
    expect("an idle connection was evicted", read_to_end(idle), b"")
    expect("the sixth", greeting("127.0.4.1"), [503])
    streams[0].close()
    wait_until("its slot is free", 10, Listener(node, "127.0.1.1").stream)


def spare_connection(web):
    """Return an idle connection, and a function that sends another request on it."""
    first = web.send("GET", "/live")
    first.getresponse().read()
    link = first.connection if web.uses_http2 else first
    return link.sock, lambda: link.request("GET", "/live") or link


@pytest.mark.both_protocols
@pytest.mark.parametrize("limit", [{"idle_connections": 2}, {"connections": 3}], ids=["idle", "all"])
def test_listener_spare_connections(context, limit):
    """When there are too many idle keep-alive connections, the oldest is
    closed, unless its next request is waiting to be read."""
    node = node_with(context, timeout_ms=600000, **limit)
    web = Listener(node)
    kept = [spare_connection(web) for _ in range(3)]
    time.sleep(1.5)
    node.signal(signal.SIGSTOP)
    try:
        wait_until("all threads have stopped", 30, lambda: all(
            ") T " in each.read_text() for each in pathlib.Path(f"/proc/{node.pid}/task").glob("*/stat")))
        # The event loop handles the later of these two events first.
        waiting = kept[0][1]()
        newcomer = socket.create_connection(web.address, 30)
    finally:
        node.signal(signal.SIGCONT)
    with newcomer:
        expect("the waiting request", waiting.getresponse().status, 200)
        read_to_end(kept[1][0])
        expect("the newest", kept[2][1]().getresponse().status, 200)


@pytest.mark.both_protocols
def test_listener_proxies(context):
    """Behind a trusted proxy, limits apply to the forwarded IPv4 or IPv6
    address."""
    node = node_with(context, client_connections=1, prefix_connections=2,
                     trusted_proxies="127.0.9.0/25")
    proxy = Listener(node, "127.0.9.1")
    streams = [proxy.stream(headers={"X-Forwarded-For": client}) for client in (
        "192.0.2.1", "2001:db8:1:1::1", "2001:db8:2:1::1", "2001:db8:2:2::1")]
    for client, status in [
            ("192.0.2.1:5000", 429), ("::ffff:192.0.2.1", 429), ("192.0.2.2", 200),
            ("198.51.100.1, 192.0.2.1, 127.0.9.2", 429), ("192.0.2.1, 198.51.100.1", 200),
            ("[2001:db8:1:1::2]:1", 429), ("2001:db8:1:2::1", 200),
            ("2001:db8:2:3::1", 429), ("unknown", 200)]:
        expect(client, proxy.get("/ready", {"X-Forwarded-For": client}).status, status)
    expect("an untrusted client's header is ignored", Listener(node, "127.0.9.128").get(
        "/ready", {"X-Forwarded-For": "192.0.2.1"}).status, 200)
    for stream in streams:
        stream.close()


def test_listener_ipv6(context):
    """The listener accepts and limits IPv6 connections. Skipped if the machine
    has no IPv6."""
    try:
        with socket.create_server(("::1", 0), family=socket.AF_INET6) as free:
            port = free.getsockname()[1]
    except OSError as error:
        raise Skip(f"no IPv6: {error}") from error
    web = Listener(node_with(context, listen=f"[::1]:{port}", client_connections=1), "::1")
    web.address = ("::1", port)
    stream = web.stream()
    expect("the second", statuses(web.raw(b"")), [429])
    stream.close()


def count_until_limited(ask):
    for count in range(500):
        reply = ask(count)
        if reply.status == 429:
            expect("the refusal", (reply.refusal, reply.headers["Retry-After"]), (LIMITED, "1"))
            return count
    raise Failure("no limit was reached")


@pytest.mark.both_protocols
def test_listener_rates(context):
    """Request and transaction rates are limited per client and per address
    prefix, not globally."""
    node = context.network(validators=1, settings=[
        "http.client_rate=3", "http.prefix_rate=8", "http.submit_rate=1"]).nodes[0]
    link_of = functools.cache(lambda source: Listener(node, source).connect_http2())

    def post(source, method="stats.get", body="{}"):
        request = "POST", f"/api/{method}", body
        if not Listener.uses_http2:
            return Listener(node, source).ask(*request)
        # New connections would reach the limit on handshakes first.
        return Reply(link_of(source).request(*request).getresponse())

    for what, rate, ask in [
            ("a client", 3, lambda _: post("127.0.1.1")),
            ("its neighbour", 1, lambda _: post("127.0.1.2", "tx.submit", '{"tx":"00"}')),
            ("a prefix", 8, lambda i: post(f"127.0.2.{i % 50 + 1}"))]:
        began = time.monotonic()
        count = count_until_limited(ask)
        expect(f"{count} of {what}", 10 <= count / rate <= 10.1 + time.monotonic() - began, True)


def test_listener_handshake_rate(context):
    """TLS handshakes are rate-limited even if no request follows."""
    node = context.network(validators=1, tls=True, settings=["http.client_rate=1"]).nodes[0]
    web, count = Listener(node, "127.0.1.1"), 0
    with contextlib.suppress(OSError):
        while count < 200:
            web.connect().close()
            count += 1
    expect(f"{count} handshakes", 10 <= count < 200, True)
    expect("its neighbour", Listener(node, "127.0.1.2").get("/ready").status, 200)


def test_listener_aborted_requests(context):
    """Requests that are corrupt or aborted at any point leave no open
    connection, and the listener keeps working."""
    samples = [POST + HOST + CHUNKED + CHUNKS, POST + HOST + LENGTH + b"\r\n{}", *(
        b"GET " + path + b" HTTP/1.1\r\n" + HOST + b"\r\n" for path in (
            b"/", b"/api/events?from_height=1", b"/api/events?types=tally", b"/api/calendar.ics",
            b"/api/openapi.json", b"/api/proposal.get?proposal=1", b"/?" + b"a&" * 200))]
    dice = random.Random(1)
    for tls in (False, True):
        net = context.network(validators=1, tls=tls, settings=["http.timeout_ms=2000"])
        net.propose("henry_dao")
        web = Listener(net.nodes[0])
        for _ in range(5000 if context.soak else 200):
            data = bytearray(b"".join(dice.choices(samples, k=dice.randint(1, 3))))
            for _ in range(dice.randrange(3)):
                data[dice.randrange(len(data))] = dice.choice(b"\0\r\n :%&=\xff0")
            with web.connect() as link:
                link.sendall(data[:dice.randrange(3 * len(data)) + 1])
                select.select([link], [], [], dice.choice([0, 0.002]))
        wait_until("all are closed", 15, lambda web=web: not web.open_ports(), 0.3)
        expect("afterwards", web.get("/ready").status, 200)
