"""A blocking HTTP/2 client that can also send invalid requests and raw frames. It is
built on python3-h2, which shares no code with the listener and validates its frames."""

import contextlib
import http.client
import io
import socket
import ssl

from lib.basics import Skip

DATA, HEADERS, PRIORITY, RST_STREAM, SETTINGS, _, PING, GOAWAY, WINDOW_UPDATE, CONTINUATION = range(10)
END_STREAM, END_HEADERS = 1, 4
NO_ERROR, PROTOCOL_ERROR, REFUSED_STREAM, CANCEL, ENHANCE_YOUR_CALM = 0, 1, 7, 8, 11
CLOSED = (ConnectionError, ssl.SSLError)


def import_h2():
    try:
        import h2.config
        import h2.connection
    except ImportError as error:
        raise Skip(f"{error}; scripts/bootstrap --tests installs it") from None
    return h2


@contextlib.contextmanager
def ignoring_closure():
    try:
        yield
    except CLOSED:
        # Python 3.13 leaves a socket error in OpenSSL's queue, and then raises it for
        # another connection. Any failure of set_ciphers clears that queue.
        with contextlib.suppress(ssl.SSLError):
            ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).set_ciphers("none")


def frame(kind, payload=b"", stream=0, flags=0):
    return len(payload).to_bytes(3, "big") + bytes([kind, flags]) + stream.to_bytes(4, "big") + payload


class Connection:
    """With `window`, the listener may send only that many bytes on each stream."""

    def __init__(self, sock, authority, window=None):
        assert sock.selected_alpn_protocol() == "h2"
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.h2 = h2 = import_h2()
        self.sock, self.authority = sock, authority
        self.state = h2.connection.H2Connection(h2.config.H2Configuration(
            header_encoding="latin-1", validate_outbound_headers=False,
            normalize_outbound_headers=False))
        self.exchanges = {}
        self.goaway, self.is_closed, self.pongs = None, False, 0
        self.state.initiate_connection()
        self.state.update_settings({
            h2.settings.SettingCodes.INITIAL_WINDOW_SIZE: 1 << 30 if window is None else window})
        self.state.increment_flow_control_window(1 << 30)
        self.send()

    def send(self, raw=b""):
        with ignoring_closure():
            self.sock.sendall(self.state.data_to_send() + raw)

    def head(self, verb, path, headers=()):
        headers = {name.lower(): value for name, value in dict(headers).items()}
        return [(":method", verb), (":scheme", "https"), (":path", path),
                (":authority", headers.pop("host", self.authority)), *headers.items()]

    def begin(self, head, end=True):
        number = self.state.get_next_available_stream_id()
        self.state.send_headers(number, head, end_stream=end)
        self.exchanges[number] = Exchange(self, number)
        self.send()
        return self.exchanges[number]

    def request(self, verb, path, body=None, headers=None):
        exchange = self.begin(self.head(verb, path, headers or {}), end=not body)
        if body:
            exchange.send(body.encode() if isinstance(body, str) else body)
        return exchange

    def receive(self):
        data, events = b"", self.h2.events
        with ignoring_closure():
            data = self.sock.recv(65536)
        self.is_closed = not data
        for event in self.state.receive_data(data):
            if isinstance(event, events.ConnectionTerminated):
                self.goaway = event.error_code
            elif isinstance(event, events.PingAckReceived):
                self.pongs += 1
            elif exchange := self.exchanges.get(getattr(event, "stream_id", 0)):
                exchange.take(event, events)
        self.send()

    def wait(self, condition=lambda: False):
        """Receive until the condition is true or the listener has closed the connection."""
        while not condition() and not self.is_closed:
            self.receive()

    def read_goaway(self):
        """Read to the end without responding, and return the error code of the last frame
        if that is GOAWAY. Raw frames may have left `state` out of step."""
        data = b""
        with ignoring_closure():
            while piece := self.sock.recv(65536):
                data += piece
        return data[-1] if data[-17:-8] == frame(GOAWAY, bytes(8))[:9] else None

    def is_served(self):
        """Whether the connection is open after the listener has read all earlier frames."""
        pongs = self.pongs
        self.send(frame(PING, bytes(8)))
        self.wait(lambda: self.pongs > pongs)
        return not self.is_closed


class Exchange:
    """A request and its response, with the methods of http.client's two classes."""

    def __init__(self, connection, number):
        self.connection, self.number, self.sock = connection, number, connection.sock
        self.status, self.headers, self.unread = None, http.client.HTTPMessage(), bytearray()
        self.is_complete, self.reset, self.may_continue = False, None, False

    def take(self, event, events):
        if isinstance(event, events.ResponseReceived):
            self.status = int(event.headers[0][1])
            for name, value in event.headers[1:]:
                self.headers[name] = value
        elif isinstance(event, events.DataReceived):
            self.unread += event.data
        elif isinstance(event, events.StreamReset):
            self.reset = event.error_code
        self.is_complete |= isinstance(event, events.StreamEnded)
        self.may_continue |= isinstance(event, events.InformationalResponseReceived)

    def is_over(self):
        return self.is_complete or self.reset is not None or self.connection.is_closed

    def wait(self, condition=lambda: False):
        self.connection.wait(lambda: self.is_over() or condition())
        return self

    def send(self, body, end=True):
        state, source = self.connection.state, io.BytesIO(body)
        while piece := source.read(16384):
            self.wait(lambda: state.local_flow_control_window(self.number) >= 16384)
            if self.is_over():
                return
            state.send_data(self.number, piece, end_stream=end and source.tell() == len(body))
            self.connection.send()

    def getresponse(self):
        if not self.wait(lambda: self.status).status:
            raise ConnectionResetError(f"reset {self.reset}, GOAWAY {self.connection.goaway}")
        return self

    def read(self):
        if not self.wait().is_complete:
            raise http.client.IncompleteRead(self.unread)
        return bytes(self.unread)

    def readline(self):
        self.wait(lambda: b"\n" in self.unread)
        line = bytes(self.unread[:self.unread.find(b"\n") + 1])
        del self.unread[:len(line)]
        return line

    def cancel(self):
        self.connection.state.reset_stream(self.number, CANCEL)
        self.connection.send()

    def close(self):
        self.sock.close()
