"""A relay between one command and a node's admin socket, which can alter responses."""

import contextlib
import json
import socket
import tempfile
import threading


def relay(client, path, respond):
    with client, socket.socket(socket.AF_UNIX) as node:
        node.connect(path)
        with client.makefile("rb") as requests, node.makefile("rb") as responses:
            for line in requests:
                def forward(line=line):
                    node.sendall(line)
                    return json.loads(responses.readline())

                request = json.loads(line)
                response = respond(request["method"], forward)
                if response is None:
                    break
                client.sendall(json.dumps({"id": request.get("id"), **response}).encode() + b"\n")


def relay_unaltered(listener, path):
    """A command opens further connections for single lookups, and would wait for its timeout
    on each."""
    with contextlib.suppress(OSError):
        while True:
            relay(listener.accept()[0], path, lambda _, forward: forward())


def serve(listener, path, respond):
    """Serve one command. respond(method, forward) returns each response on its first connection,
    or None to close it. forward() sends the request to the node at `path` and returns its response."""
    client = listener.accept()[0]
    threading.Thread(target=relay_unaltered, args=(listener, path), daemon=True).start()
    relay(client, path, respond)


@contextlib.contextmanager
def listening():
    with tempfile.TemporaryDirectory() as folder, \
            socket.create_server(f"{folder}/s", family=socket.AF_UNIX) as listener:
        yield listener


@contextlib.contextmanager
def relayed(node, respond):
    """Run serve() in a thread, and yield the path for --socket."""
    with listening() as listener:
        threading.Thread(target=serve, args=(listener, node.socket, respond), daemon=True).start()
        yield listener.getsockname()
