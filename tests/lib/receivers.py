"""Receivers of a node's alert notifications: a webhook on loopback, and a command."""

import http.server
import json
import pathlib
import signal
import threading


def is_ours(request):
    return request.headers.get("User-Agent", "").startswith("bcai-gov/")


class Webhook(http.server.HTTPServer):
    """Responds with `status`, and records the request if that is 200. Closes
    the connection if `status` is None. The response's body is `body`, or else
    the path. Like a firewall, it rejects a request without a User-Agent."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers["Content-Length"]))
            status = self.server.status if is_ours(self) else 403
            if status == 200:
                self.server.told.append(json.loads(body))
                self.server.paths.add(self.path)
            if status:
                self.send_response(status)
                self.end_headers()
                self.wfile.write((self.server.body or self.path).encode())

        def log_message(self, *_):
            pass

    def __init__(self):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.status, self.body, self.told, self.paths = 200, None, [], set()
        self.url = f"http://127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Command:
    """A script that runs the lines given to `does`, then records its standard
    input."""

    def __init__(self, context, name="tell me"):
        # A node kills the script and its children after a timeout and at shutdown.
        context.codes.add(-signal.SIGKILL)
        self.path = pathlib.Path(context.folder, name)
        self.kept = pathlib.Path(context.folder, name + ".told")
        self.kept.touch()
        self.does("")

    def does(self, lines):
        new = self.path.with_suffix(".new")
        new.write_text(f'#!/bin/sh\n{lines}\ncat >> "$0.told"\n')
        new.chmod(0o755)
        new.rename(self.path)

    @property
    def told(self):
        return [json.loads(line)
                for line in self.kept.read_bytes().split(b"\n")[:-1]]
