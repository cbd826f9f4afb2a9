"""A reverse proxy below a path prefix, whose requests fail as a test prescribes."""

import collections
import contextlib
import dataclasses
import http.client
import http.server
import threading
import time
import urllib.parse


@dataclasses.dataclass(frozen=True)
class Fault:
    status: int = 0  # 0: close the connection without a response
    retry_after: str = ""
    delivered: bool = False  # whether the node processes the request first
    body: bytes = b"<h1>Try again</h1>"


Request = collections.namedtuple("Request", "time body")


class Handler(http.server.BaseHTTPRequestHandler):
    server: "UnsteadyProxy"

    def do_GET(self) -> None:
        proxy = self.server
        if not self.path.startswith(proxy.prefix + "/"):
            self.send_error(404)
            return
        name = self.path.partition("?")[0].rpartition("/")[2]
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        proxy.requests[name].append(Request(time.monotonic(), body))
        fault = proxy.faults[name].pop(0) if proxy.faults.get(name) else None
        with contextlib.closing(http.client.HTTPConnection(proxy.target)) as upstream:
            if not fault or fault.delivered:
                upstream.request(self.command, self.path.removeprefix(proxy.prefix), body,
                                 dict(self.headers))
                response = upstream.getresponse()
            if not fault:
                self.relay(response)
            elif fault.status:
                self.fail(fault)

    do_POST = do_GET

    def relay(self, response: http.client.HTTPResponse) -> None:
        self.send_response_only(response.status)
        for name, value in response.getheaders():
            if name not in ("Connection", "Transfer-Encoding"):
                self.send_header(name, value)
        self.end_headers()
        while piece := response.read1():
            self.wfile.write(piece)

    def fail(self, fault: Fault) -> None:
        self.send_response(fault.status)
        if fault.retry_after:
            self.send_header("Retry-After", fault.retry_after)
        self.end_headers()
        self.wfile.write(fault.body)

    def log_message(self, *_: object) -> None:
        pass


class UnsteadyProxy(http.server.ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(self, target: str) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.target, self.prefix = urllib.parse.urlsplit(target).netloc, "/our/vote"
        self.url = f"http://127.0.0.1:{self.server_port}{self.prefix}"
        self.plan({})
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def plan(self, faults: dict[str, list[Fault]]) -> None:
        """Set the faults of the next requests, by the last part of their path, and
        forget earlier requests."""
        self.faults = faults
        self.requests: dict[str, list[Request]] = collections.defaultdict(list)

    def pause_s(self, name: str) -> float:
        """The time between the first two requests."""
        first, second = self.requests[name][:2]
        return second.time - first.time

    def handle_error(self, *_: object) -> None:
        """The client or the node may close a connection at any time."""
