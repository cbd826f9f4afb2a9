"""A proxy in front of a node's HTTP listener that falsifies its responses."""

import http.client
import http.server
import json
import threading
import urllib.parse


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_POST(self):
        method = self.path.rpartition("/")[2]
        params = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        lie = self.server.lies.get(method)
        answer = self.server.ask(method, params)
        self.server.heard.append((method, params, answer))
        if lie:
            answer = lie(answer)
        if answer is None:
            self.close_connection = True
            return
        body = json.dumps(answer).encode()
        self.send_response(400 if list(answer) == ["error"] else 200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class Liar(http.server.ThreadingHTTPServer):
    """`lies` maps a method to a function that turns the true response into the
    one to send, or into None to close the connection. `heard` records
    (method, params, true response) of each call."""

    def __init__(self, node_url):
        super().__init__(("127.0.0.1", 0), Handler)
        self.node = urllib.parse.urlsplit(node_url).netloc
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.lies, self.heard = {}, []
        threading.Thread(target=self.serve_forever, args=(0.05,)).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def ask(self, method, params):
        connection = http.client.HTTPConnection(self.node, timeout=60)
        try:
            connection.request("POST", f"/api/{method}", json.dumps(params),
                               {"Content-Type": "application/json"})
            return json.load(connection.getresponse())
        finally:
            connection.close()


def paths(value, path=()):
    """The path to each scalar in a JSON value. Only the first entry of a list
    is visited."""
    if isinstance(value, dict):
        for name, part in value.items():
            yield from paths(part, (*path, name))
    elif isinstance(value, list) and value:
        yield from paths(value[0], (*path, 0))
    else:
        yield path


def another(value):
    """A different but plausible value."""
    if isinstance(value, bool):
        return not value
    if isinstance(value, int):
        return value + 1
    if isinstance(value, str):
        return value[:-1] + ("2" if value.endswith("1") else "1")
    return "1" if value is None else ["1"]


def altered(value, path, change=another):
    if not path:
        return change(value)
    copy = value.copy()
    copy[path[0]] = altered(value[path[0]], path[1:], change)
    return copy


def error(code, name):
    return lambda _: {"error": {"code": code, "message": name,
                                "data": {"name": name, "hint": ""}}}
