"""A relay between one command and a node's admin socket, which can alter responses."""

import contextlib
import json
import socket
import tempfile
import threading


def serve(listener, path, respond):
    """Serve one client. respond(method, forward) returns each response, or None to close the
    connection. forward() sends the request to the node at `path` and returns its response."""
    with listener.accept()[0] as client, socket.socket(socket.AF_UNIX) as node:
        node.connect(path)
        with client.makefile("rb") as requests, node.makefile("rb") as responses:
            for line in requests:
                def forward(line=line):
                    node.sendall(line)
                    return json.loads(responses.readline())

                response = respond(json.loads(line)["method"], forward)
                if response is None:
                    break
                client.sendall(json.dumps(response).encode() + b"\n")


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
