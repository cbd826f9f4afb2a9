"""Clients that follow a node while it returns to an earlier height."""

import contextlib
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
from collections.abc import Iterator

import pytest

from lib import npm
from lib.backups import copy, put_back
from lib.basics import wait_until
from lib.context import SOURCE, Context
from lib.network import Node

pytestmark = pytest.mark.idle

SCRIPT = """
import { listen } from "./protocol/events.js";

const [url, mode] = process.argv.slice(2);
listen(url, { types: ["transfer"], from_height: 1 }, (event) => console.log(JSON.stringify(event)),
    (live, error) => console.log(live ? "live" : error.message), mode === "resume");
"""


class Client:
    """A process whose output goes to a file."""

    def __init__(self, path: pathlib.Path, words: list[str]) -> None:
        self.path = path
        with path.open("w") as file:
            self.process = subprocess.Popen(words, stdout=file, stderr=file,
                                            env={**os.environ, "no_proxy": "*"})

    def count(self, text: str) -> int:
        return self.path.read_text().count(text)

    def wait_for(self, text: str, times: int = 1) -> None:
        wait_until(f"{self.path.name} prints {text}", 90, lambda: self.count(text) >= times)


@contextlib.contextmanager
def following(context: Context, node: Node, *kinds: str) -> Iterator[list[Client]]:
    folder = pathlib.Path(context.folder)
    url = node.network.up["nodes"][node.index]["http"]
    program = [f"{context.build}/bcai-gov", "--data-dir", str(folder / "home"), "-o", "ndjson"]
    watch = ["watch", "transfer", "--from", "1"]
    script = ["node", str(folder / "follow.js"), url]
    commands = {"socket": [*program, "--socket", node.socket, *watch],
                "http": [*program, "--node", url, *watch],
                "library": [*script, "resume"], "page": [*script, "reload"]}
    if "library" in kinds:
        npm.require_node(20)
        for name in ("protocol", "vendor"):
            shutil.copytree(SOURCE / "src/web" / name, folder / name)
        (folder / "package.json").write_text('{"type": "module"}')
        (folder / "follow.js").write_text(SCRIPT)
    clients = [Client(folder / f"{kind}.out", commands[kind]) for kind in kinds]
    try:
        yield clients
    finally:
        for client in clients:
            client.process.kill()
            client.process.wait()
            print(client.path.name, client.path.read_text())


def pay(node: Node, tokens: int, *clients: Client) -> None:
    node.cli("stake", "transfer", "bob_dev", str(tokens), "--as", "alice_whale", expect=0)
    for client in clients:
        client.wait_for(f'"amount":"{tokens}000000"')


@pytest.mark.parametrize("growth", ["idle", "lower", "higher"])
def test_rollback_is_reported(context: Context, growth: str) -> None:
    """`watch` fails. The library reports the rollback, and a page shows the new events."""
    node = context.network(validators=1).nodes[0]
    old = f"{context.folder}/old"
    copy(node, old)
    with following(context, node, "socket", "http", "library", "page") as clients:
        *watchers, library, page = clients
        for tokens in range(1, 7):
            pay(node, tokens, *clients)
        for client in clients:
            client.process.send_signal(signal.SIGSTOP)
        top = node.height()
        node.stop()
        put_back(node, old)
        node.wait_ready()
        if growth != "idle":
            pay(node, 7)
        while growth == "higher" and node.height() <= top + 2:
            pay(node, 7)
        for client in clients:
            client.process.send_signal(signal.SIGCONT)
        for client in watchers:
            assert client.process.wait(90) == 6 and client.count("rolled back")
        library.wait_for("rolled back")
        for client in (library, page):
            client.wait_for("live", 2)
        assert [client.count('"type":') for client in clients] == [6] * 4
        pay(node, 8, library, page)


def test_lag_is_no_rollback(context: Context) -> None:
    """Clients wait for a restored node that syncs the same history, and repeat no event."""
    validator, node = context.network(validators=1, observers=1).nodes
    old = f"{context.folder}/old"
    copy(node, old)
    with following(context, node, "socket", "http", "library") as clients:
        pay(validator, 1, *clients)
        node.stop()
        pay(validator, 2)
        validator.stop()
        put_back(node, old)
        for client in clients:
            client.wait_for("is behind")
        validator.start()
        pay(validator, 3, *clients)
        for client in clients:
            assert (client.count('"type":'), client.count("rolled back")) == (3, 0)


def test_wait_notices_a_reused_number(context: Context) -> None:
    """The result of another proposal with the same number does not end the wait with 0."""
    path = f"{context.folder}/node.sock"
    with socket.socket(socket.AF_UNIX) as server:
        server.settimeout(60)
        server.bind(path)
        server.listen()
        client = Client(pathlib.Path(context.folder, "wait.out"), [
            f"{context.build}/bcai-gov", "--socket", path, "wait", "proposal", "1", "passed"])
        for state, submitted_ms in (("voting", "1000"), ("passed", "2000")):
            with server.accept()[0] as connection, connection.makefile("rw") as file:
                results = {"proposal.get": {"state": state, "submitted_ms": submitted_ms}}
                for request in map(json.loads, file):
                    print(json.dumps({"jsonrpc": "2.0", "id": request["id"],
                                      "result": results.get(request["method"], {})}),
                          file=file, flush=True)
                    if request["method"] in results:
                        break
        assert client.process.wait(60) == 6 and client.count("rolled back")


def test_dashboard_compares_roots_after_a_rollback(context: Context) -> None:
    """An agreement at an abandoned height does not hide a later mismatch."""
    npm.require_node(20)
    shutil.copy(SOURCE / "src/web/dashboard/roots.js", f"{context.folder}/roots.mjs")
    assert npm.run(context.folder, "node", "--input-type=module", "-e", """
        import { disagreements } from "./roots.mjs";
        const nodes = [{}, {}];
        for (const [height, roots] of [["40", "aa"], ["20", "bc"]]) {
            nodes.forEach((node, i) => node.overview =
                { genesis_hash: "g", height, roots: [{ height, state_root: roots[i] }] });
            console.log(disagreements(nodes).length);
        }""").split() == ["0", "1"]
