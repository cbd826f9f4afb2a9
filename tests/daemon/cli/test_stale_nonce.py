"""Signing through a node that is catching up and reports outdated nonces."""

import json
import os
import socket
import threading

import pytest

from lib.faults import start

USED_NONCES = 4


def relay(listener, path, polls):
    """Serve one client. The node appears to be behind for `polls` calls of node.status."""
    with listener.accept()[0] as client, socket.socket(socket.AF_UNIX) as node:
        node.connect(path)
        with client.makefile("rb") as requests, node.makefile("rb") as responses:
            for line in requests:
                node.sendall(line)
                response = json.loads(responses.readline())
                method = json.loads(line)["method"]
                if method == "node.status":
                    polls -= 1
                    response["result"]["synced"] = polls < 0
                if method == "voter.get" and polls >= 0:
                    response["result"]["nonce"] = "0"
                client.sendall(json.dumps(response).encode() + b"\n")


@pytest.mark.parametrize("catches_up", [True, False])
def test_used_nonce_waits_for_sync(context, catches_up):
    net, (number,) = start(context, validators=1)
    node = net.nodes[0]
    vote = ["vote", str(number), "for", "--as", "voter1"]
    for _ in range(USED_NONCES):
        node.cli(*vote, expect=0)
    path = os.path.join(context.folder, "behind.sock")
    polls, timeout = (8, "60") if catches_up else (1000, "3")
    with socket.create_server(path, family=socket.AF_UNIX) as listener:
        threading.Thread(target=relay, args=(listener, node.socket, polls), daemon=True).start()
        result = net.cli("--socket", path, "--timeout", timeout, *vote)
    if catches_up:
        assert result.code == 0, result.out
    else:
        assert (result.code, result.data["error"]["name"]) == (6, "not_ready")
    assert int(node.cli("voter", "show", "voter1").data["nonce"]) == USED_NONCES + catches_up
