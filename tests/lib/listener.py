"""A client of a test network's HTTP listener: requests, raw bytes and streams."""

import http.client
import json
import pathlib
import re
import socket
import ssl
import urllib.parse

from lib import http2
from lib.basics import Failure

TIMEOUT_S = 30


class Reply:
    def __init__(self, response):
        self.status, self.headers = response.status, response.headers
        self.body = response.read()

    @property
    def data(self):
        return json.loads(self.body)

    @property
    def refusal(self):
        return self.status, self.data["error"]["data"]["name"]


class Listener:
    """A client of one node's listener. It connects from the loopback address
    `source`. `connect` and `raw` use HTTP/1 in any case."""

    uses_http2 = False  # Set by the `context` fixture, in the test's own process.

    def __init__(self, node, source="127.0.0.1"):
        network = json.loads(pathlib.Path(node.folder, "../testnet.json").read_text())
        self.url = network["nodes"][node.index]["http"]
        self.address = ("127.0.0.1", urllib.parse.urlsplit(self.url).port)
        self.node = node
        self.source = source
        self.tls = None
        if "certificate" in network:
            self.tls = ssl.create_default_context(cafile=network["certificate"])

    def connect(self, window=None, protocols=("http/1.1",)):
        link = socket.socket(socket.AF_INET6 if ":" in self.source else socket.AF_INET)
        if window:
            link.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, window)
        link.settimeout(TIMEOUT_S)
        link.bind((self.source, 0))
        link.connect(self.address)
        if not self.tls:
            return link
        self.tls.set_alpn_protocols(protocols)
        return self.tls.wrap_socket(link, server_hostname="localhost")

    def connect_http2(self, window=None, stream_window=None):
        return http2.Connection(self.connect(window, ("h2", "http/1.1")),
                                f"127.0.0.1:{self.address[1]}", stream_window)

    def send(self, verb, path, body=None, headers=None, window=None):
        if self.uses_http2:
            return self.connect_http2(window).request(verb, path, body, headers)
        connection = http.client.HTTPConnection(*self.address)
        connection.sock = self.connect(window)
        connection.request(verb, path, body, headers or {})
        return connection

    def ask(self, verb, path, body=None, headers=None):
        with self.node.request(path.startswith("/api/") and not path.startswith("/api/node.")):
            connection = self.send(verb, path, body, headers)
            try:
                return Reply(connection.getresponse())
            finally:
                connection.close()

    def get(self, path, headers=None):
        return self.ask("GET", path, headers=headers)

    def post(self, method, **params):
        return self.ask("POST", f"/api/{method}", json.dumps(params))

    def raw(self, data):
        """Send bytes and return everything received until the listener closes
        the connection."""
        with self.connect() as link:
            link.sendall(data)
            return read_to_end(link)

    def open_ports(self):
        """The ports of the clients whose connections the listener has not
        closed."""
        return {int(port, 16) for port in re.findall(
            f":{self.address[1]:04X} 0100007F:(....) 0[18] ",
            pathlib.Path("/proc/net/tcp").read_text())}

    def stream(self, query="", headers=None, window=None):
        return Stream(self.send("GET", f"/api/events?{query}", None, headers, window))


def read_to_end(link):
    pieces = []
    try:
        while piece := link.recv(65536):
            pieces.append(piece)
    except ConnectionResetError:
        pass
    return b"".join(pieces)


class Stream:
    """An event stream, parsed as a browser's EventSource does."""

    def __init__(self, connection):
        self.port = connection.sock.getsockname()[1]
        self.response = connection.getresponse()
        if self.response.status != 200:
            raise Failure(f"no stream: {self.response.read()}")
        self.last_id = None
        self.retry_ms = int(self.block()["retry"])

    def block(self):
        """The fields up to the next empty line; None at the end."""
        fields = {}
        while (line := self.response.readline().decode()) != "\n":
            if not line.endswith("\n"):
                return None
            name, _, value = line[:-1].partition(": ")
            fields[name] = value
        self.last_id = fields.get("id", self.last_id)
        return fields

    def __iter__(self):
        try:
            while (fields := self.block()) is not None:
                if "data" in fields:
                    yield json.loads(fields["data"])
        except (http.client.IncompleteRead, ConnectionResetError):
            return

    def until(self, is_last):
        events = []
        for event in self:
            events.append(event)
            if is_last(event):
                return events
        raise Failure(f"the stream ended after {events[-3:]}")

    def close(self):
        self.response.close()
