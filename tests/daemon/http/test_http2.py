"""Tests of the listener's HTTP/2: negotiation, multiplexing, and the limits of SPEC http 6."""

import contextlib
import pathlib
import socket
import ssl
import subprocess
import time

import pytest

from lib import http2
from lib.browser import find_program
from lib.daemon_log import expect_logged
from lib.http2 import frame
from lib.listener import Listener, Reply, Stream, read_to_end
from lib.metrics import wait_for
from lib.network import wait_until

pytestmark = pytest.mark.idle

STATS, EVENTS, LARGE = "/api/stats.get", "/api/events?types=proposal", "/api/openapi.json"
# HPACK for :method GET, :scheme https, :path / and :authority localhost.
GET = b"\x82\x87\x84\x01\x09localhost"
POST = b"\x83" + GET[1:]


def site(context, **settings):
    node = context.network(validators=1, tls=True, settings=[
        f"http.{key}={value}" for key, value in {"timeout_ms": 600000, **settings}.items()]).nodes[0]
    return node, Listener(node)


def ask(link, *request):
    return Reply(link.request(*request).getresponse())


def wait_counts(node, connections, streams):
    wait_for(node, "the counts", lambda seen: (
        seen["http_connections"], seen["http_streams"]) == (connections, streams))


def negotiate_in_pieces(web, cuts):
    incoming, outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
    web.tls.set_alpn_protocols(["h2", "http/1.1"])
    tls = web.tls.wrap_bio(incoming, outgoing, server_hostname="localhost")
    with contextlib.suppress(ssl.SSLWantReadError):
        tls.do_handshake()
    hello = outgoing.read()
    with socket.create_connection(web.address, 30) as link:
        link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for start, end in zip([0, *cuts], [*cuts, None]):
            link.sendall(hello[start:end])
            time.sleep(0.05)
        while data := link.recv(65536):
            incoming.write(data)
            with contextlib.suppress(ssl.SSLWantReadError):
                tls.do_handshake()
                break
    return tls.selected_alpn_protocol()


@pytest.mark.core
def test_http2_negotiation(context):
    """Exactly the clients that offer HTTP/2 get it, with both versions of TLS."""
    node, web = site(context)
    assert negotiate_in_pieces(web, [1, 4, 5, 100, -1]) == "h2"
    for offered in ([], ["http/1.1"], ["h2c", "a\x02h2", "http/1.1"]):
        with web.connect(protocols=offered) as link:
            link.sendall(b"GET /live HTTP/1.0\r\n\r\n")
            assert read_to_end(link)[9:12] == b"200"
    for version in (ssl.TLSVersion.TLSv1_3, ssl.TLSVersion.TLSv1_2):
        web.tls.maximum_version = version
        first = web.connect_http2()
        assert ask(first, "GET", STATS).status == 200
        with first.sock, web.tls.wrap_socket(socket.create_connection(web.address, 30),
                                             server_hostname="localhost",
                                             session=first.sock.session) as second:
            assert second.session_reused
            assert ask(http2.Connection(second, "localhost"), "GET", STATS).status == 200
    with web.connect(protocols=["h2"]) as link:
        link.sendall(b"GET /live HTTP/1.1\r\nHost: localhost\r\n\r\n")
        assert b"live" not in read_to_end(link)
    for start in (b"", b"\x16", b"\x16\x03\x01\x02\x00\x01", b"\x16\x03\x01\xff\xff", b"GET /\r\n"):
        with socket.create_connection(web.address, 30) as link:
            link.sendall(start)
            # The listener may already have reset the connection.
            with contextlib.suppress(OSError):
                link.shutdown(socket.SHUT_WR)
            read_to_end(link)
    wait_counts(node, 0, 0)


def comparable(reply):
    return reply.status, reply.body, {
        name.lower(): name.lower() == "date" or value for name, value in reply.headers.items()
        if name.lower() not in ("connection", "content-length")}


def check_same_responses(web, link):
    for request in [
            *(("GET", path) for path in (
                "/", LARGE, "/ind%65x.html?", "/a+b", "/%2e%2e/config.yaml", "/api/no%20such",
                *(f"/api/proposal.list?{query}" for query in (
                    "&&limit=%31&", "a+b%2B=1", "limit", "limit=1%002", "=1", "limit=1=2")))),
            ("HEAD", "/"), ("HEAD", EVENTS), ("OPTIONS", STATS), ("PUT", STATS), ("GET", "/", "{}"),
            ("POST", STATS, "{"), ("POST", "/api/proposal.list", " " * 1000000 + "{}"),
            *(("GET", LARGE, None, headers) for headers in (
                {"Accept-Encoding": "gzip"}, {"If-None-Match": " *"}, {"Host": "other.example"}))]:
        assert comparable(ask(link, *request)) == comparable(web.ask(*request)), request[:2]


def check_heads(link):
    head = link.head("POST", STATS)
    for more, status in [([("cookie", f"c{n:03}={n:039}") for n in range(180)], 200),
                         ([("host", link.authority)], 200), ([("host", "localhost")], 400)]:
        assert link.begin(head + more).wait().status == status
    assert link.begin([(":method", "CONNECT"), head[3]]).wait().status == 400
    assert link.begin([*head, ("content-length", "1048576")], end=False).wait().status == 413
    assert ask(link, "POST", STATS, " " * (3 << 20)).status == 413
    invited = link.begin([*head, ("expect", "100-continue")], end=False)
    invited.wait(lambda: invited.may_continue).send(b"{}", end=False)
    link.state.send_headers(invited.number, [("trailing", "1")], end_stream=True)
    link.send()
    assert invited.wait().status == 200


@pytest.mark.core
def test_http2_requests(context):
    """Event streams and requests share a connection, get the responses of HTTP/1.1, and
    do not disturb each other. A stopping node ends them in order."""
    node, web = site(context)
    link = web.connect_http2()
    streams = [Stream(link.request("GET", EVENTS)) for _ in range(8)]
    check_same_responses(web, link)
    check_heads(link)
    for invalid in (("content-length", "5"), ("transfer-encoding", "chunked"), ("a", "b\r\nc: d"),
                    (":path", "/"), ("Upper", "case")):
        other = web.connect_http2()
        refused = other.begin([*other.head("POST", STATS), invalid]).wait()
        assert (refused.status, refused.reset or other.goaway) == (None, http2.PROTOCOL_ERROR)
        refused.close()
    streams.pop().response.cancel()
    wait_counts(node, 1, 7)

    # These responses fill the socket.
    narrow = web.connect_http2(window=4096)
    downloads = [narrow.request("GET", LARGE) for _ in range(3)]
    number = node.network.propose("henry_dao")
    assert {each.read() for each in downloads} == {web.get(LARGE).body}
    for stream in streams:
        stream.until(lambda event: event["proposal"] == number)
    node.stop()
    assert link.read_goaway() == http2.NO_ERROR


def each_stream(count, *frames):
    return b"".join(frame(kind, payload, 2 * i + 1, flags)
                    for i in range(count) for kind, payload, flags in frames)


def floods():
    begin = (http2.HEADERS, POST, http2.END_HEADERS)
    unfinished = frame(http2.HEADERS, GET, 1)
    # A header of 3,000 bytes enters the table, and one byte then repeats it.
    bomb = b"\x40\x01a\x7f\xb9\x16" + b"v" * 3000 + b"\xbe" * 5000
    return {
        "pings": frame(http2.PING, bytes(8)) * 5000,
        "settings": frame(http2.SETTINGS) * 5000,
        "priorities": each_stream(5000, (http2.PRIORITY, bytes(5), 0)),
        "window updates": frame(http2.WINDOW_UPDATE, b"\0\0\0\1") * 5000,
        "unknown frames": frame(0xf0) * 5000,
        "empty data": each_stream(1, begin) + frame(http2.DATA, b"", 1) * 5000,
        "resets": each_stream(450, begin, (http2.RST_STREAM, bytes(4), 0)),
        "empty continuations": unfinished + frame(http2.CONTINUATION, b"", 1) * 5000,
        "a long header block": unfinished + frame(
            http2.CONTINUATION, b"\x00\x01a\x7f\xff\xff\x02" + b"v" * 16000, 1) +
            frame(http2.CONTINUATION, b"v" * 16000, 1) * 2,
        "a compressed header list": frame(http2.HEADERS, GET + bomb, 1, http2.END_HEADERS),
        "compressed trailers": each_stream(
            1, begin, (http2.HEADERS, bomb, http2.END_HEADERS | http2.END_STREAM))}


@pytest.mark.core
def test_http2_floods(context):
    """A connection beyond a limit is closed, while another of the same client is served."""
    node, web = site(context)
    bystander = web.connect_http2()
    for name, data in floods().items():
        link = web.connect_http2()
        assert link.is_served()
        link.send(data)
        assert link.read_goaway() == http2.ENHANCE_YOUR_CALM, name
        assert ask(bystander, "GET", STATS).status == 200
    expect_logged(node.log, "the limit on frames")

    link = web.connect_http2()
    uploads = [link.begin(link.head("POST", STATS), end=False) for _ in range(101)]
    assert uploads[100].wait().reset == http2.REFUSED_STREAM
    for upload in uploads[1:100]:
        upload.cancel()
    uploads[0].send(b"{}")
    assert uploads[0].wait().status == 200
    link.send(frame(http2.GOAWAY, bytes(8)))
    link.wait()
    wait_counts(node, 1, 0)


def test_http2_wasted_requests(context):
    """A client that keeps causing refusals or resets is closed, unless it is a proxy."""
    node, web = site(context, client_rate=1, trusted_proxies="127.0.0.2")

    def survives(link, headers, rounds):
        for _ in range(rounds):
            for each in [link.request("GET", STATS, None, headers) for _ in range(50)]:
                each.wait()
            if link.goaway is not None or not link.is_served():
                return False
        return True

    for headers in ({}, {"Host": "other.example"}, {"Content-Length": "1"}):
        assert not survives(web.connect_http2(), headers, 18), headers
    assert survives(Listener(node, "127.0.0.2").connect_http2(), {}, 8)


def test_http2_deadlines(context):
    """A stalled request is reset without harm to an event stream. A connection is closed
    if it has no request, a header block is incomplete, or its socket stays full."""
    node, web = site(context, timeout_ms=3000)
    link = web.connect_http2(stream_window=4000)
    stream = Stream(link.request("GET", EVENTS))
    stalled = [link.begin(link.head("POST", STATS), end=False), link.request("GET", "/protocol/tx.js")]
    stalled.append(web.connect_http2(stream_window=0).request("GET", EVENTS))
    unfinished = web.connect_http2()
    Stream(unfinished.request("GET", EVENTS))
    unfinished.send(frame(http2.HEADERS, GET, 3))
    full = web.connect_http2(window=4096)
    for _ in range(50):
        full.request("GET", LARGE)
    idle = web.connect_http2()
    assert ask(idle, "GET", STATS).status == 200

    wait_until("pings do not keep a connection open", 60, lambda: not idle.is_served(), 0.2)
    assert unfinished.read_goaway() == http2.NO_ERROR
    assert [each.wait().reset for each in stalled] == [http2.CANCEL] * 3
    wait_counts(node, 1, 1)
    number = node.network.propose("henry_dao")
    stream.until(lambda event: event["proposal"] == number)


def test_http2_streams_count_as_connections(context):
    """The connection limits bound event streams as in HTTP/1.1, and spare other requests."""
    node, _ = site(context, client_connections=2, connections=4)
    first, second, idle = (Listener(node, f"127.0.{i}.1").connect_http2() for i in (1, 2, 3))
    streams = [Stream(first.request("GET", EVENTS)) for _ in range(2)]
    assert ask(first, "GET", EVENTS).status == 429
    assert {each.wait().status for each in [first.request("GET", STATS) for _ in range(20)]} == {200}
    streams += [Stream(second.request("GET", EVENTS)) for _ in range(2)]
    assert idle.read_goaway() == http2.NO_ERROR
    assert ask(second, "GET", EVENTS).status == 503
    with pytest.raises(http2.CLOSED):
        Listener(node, "127.0.4.1").connect_http2()
    streams[0].response.cancel()
    Stream(first.request("GET", EVENTS))


def test_http2_memory(context):
    """Large bodies and heads evict the oldest of their kind, but never a small request."""
    _, web = site(context)
    voter, uploader = web.connect_http2(), web.connect_http2()
    small = voter.begin(voter.head("POST", STATS), end=False)
    uploads = [uploader.begin(uploader.head("POST", STATS), end=False) for _ in range(35)]
    for upload in uploads:
        upload.send(b" " * 1000000, end=False)
    assert uploads[0].wait().reset == http2.CANCEL
    uploads[-1].send(b"{}")
    assert uploads[-1].wait().status == 200

    large = POST + b"\x40\x01a\x7f\xb9\x16" + b"v" * 3000 + b"\xbe" * 9
    links = [web.connect_http2() for _ in range(25)]
    for link in links:
        link.send(each_stream(100, (http2.HEADERS, large, http2.END_HEADERS)))
        assert link.is_served()
    assert links[0].read_goaway() == http2.ENHANCE_YOUR_CALM
    small.send(b"{}")
    assert small.wait().status == 200


def test_http2_tools(context):
    """curl and h2load use HTTP/2, and many valid requests do not exhaust any limit."""
    node, web = site(context, client_rate=0, prefix_rate=0)

    def run(program, *words):
        return subprocess.run([find_program(program), *words], stdout=subprocess.PIPE, text=True,
                              timeout=240, check=True).stdout

    body = pathlib.Path(context.folder, "body")
    for option, size, wanted in (("--http2", 900000, "2 200"), ("--http2", 1100000, "2 413"),
                                 ("--http1.1", 2, "1.1 200")):
        body.write_text("{}".ljust(size))
        assert run("curl", "-sS", option, "--noproxy", "*", "--cacert", f"{node.network.folder}/cert.pem",
                   "-o", "/dev/null", "-w", "%{http_version} %{http_code}",
                   "--data-binary", f"@{body}", web.url + STATS) == wanted
    for count, words in ((6000, ["-m", "100", web.url + STATS]), (20, ["-w", "12", web.url + LARGE])):
        report = run("h2load", "-n", str(count), "-c", "2", *words)
        assert "Application protocol: h2" in report
        assert f"{count} succeeded" in report


def test_http2_needs_authenticated_encryption(context):
    _, web = site(context)
    web.tls.maximum_version = ssl.TLSVersion.TLSv1_2
    web.tls.set_ciphers("ECDHE-ECDSA-AES128-SHA:ECDHE-ECDSA-AES128-GCM-SHA256")
    assert web.connect_http2().sock.cipher()[0] == "ECDHE-ECDSA-AES128-GCM-SHA256"


def test_a_proxy_may_cancel_many_requests(context):
    """nghttp2's own limit is 1,000 resets."""
    _, web = site(context, trusted_proxies="127.0.0.1")
    link = web.connect_http2()
    for _ in range(100):
        for _ in range(20):
            number = link.state.get_next_available_stream_id()
            link.request("GET", EVENTS).getresponse()
            link.state.reset_stream(number)
        assert ask(link, "GET", "/live").status == 200
