"""The text output of the chain commands, with faults between them and the node or the chain.

    console.shows("chain status", "FROZEN", edits=main_chain(frozen_since_ms="1000"))
"""

import contextlib
import json
import pathlib
import shlex
import socket
import subprocess
import threading
from collections.abc import Callable, Iterator
from typing import Any

from lib.evm import COIN
from lib.network import Network
from lib.rpcproxy import Refusal, RpcProxy
from lib.socket_relay import listening, relay

FAILED, USAGE, NOT_FOUND, CHECK_FAILED = 1, 3, 5, 6
# For each socket method, a function that changes its result in place.
Edits = dict[str, Callable[[Any], object]]


def main_chain(**fields: object) -> Edits:
    """Replace fields in the first row of chain.status."""
    return {"chain.status": lambda rows: rows[0].update(fields)}


@contextlib.contextmanager
def edited_socket(path: str, edits: Edits) -> Iterator[str]:
    """Yield a socket that relays every connection to `path`, and edits the results."""
    def respond(method: str, forward: Callable[[], Any]) -> Any:
        response = forward()
        if method in edits and "result" in response:
            edits[method](response["result"])
        return response

    def accept(listener: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=relay, args=(listener.accept()[0], path, respond),
                                 daemon=True).start()
    with listening() as listener:
        threading.Thread(target=accept, args=(listener,), daemon=True).start()
        yield listener.getsockname()
        listener.shutdown(socket.SHUT_RDWR)


class Console:
    """A terminal at the first node of a network, and the chain that its commands use."""

    def __init__(self, net: Network, chain: Any) -> None:
        self.net, self.node, self.chain = net, net.nodes[0], chain
        self.folder = pathlib.Path(net.folder)
        self.address: dict[str, str] = {}
        self.proxy = RpcProxy(chain.url)

    def fund_keys(self, *names: str) -> None:
        for name in names:
            self.address[name] = self.net.cli("key", "new", name, "--evm", expect=0).data["address"]
            self.chain.rpc("anvil_setBalance", self.address[name], hex(COIN))

    def members(self, name: str) -> pathlib.Path:
        """A file for --members whose only signer is this key."""
        path = self.folder / f"{name}.csv"
        path.write_text(f"{self.address[name]},100\n")
        return path

    def nonce(self, name: str) -> int:
        return int(self.chain.rpc("eth_getTransactionCount", self.address[name], "pending"), 16)

    def shows(self, command: str, *texts: str, code: int = 0, edits: Edits | None = None,
              absent: str | None = None) -> str:
        """Run a command, and return its stdout. Both streams together must contain the texts,
        in which any white space counts as one space."""
        words = shlex.split(command)
        with contextlib.ExitStack() as stack:
            stack.enter_context(self.node.request())
            if edits:
                words += ["--socket", stack.enter_context(edited_socket(self.node.socket, edits))]
            for option, value in (("--data-dir", self.node.folder), ("--keys", self.net.keys)):
                words += [] if option in words else [option, value]
            done = subprocess.run([f"{self.net.build}/bcai-gov", *words], capture_output=True,
                                  stdin=subprocess.DEVNULL, text=True, timeout=150, check=False)
        output = " ".join((done.stdout + done.stderr).split())
        missing = [text for text in texts if text not in output]
        assert (done.returncode, missing) == (code, []), f"{command}: {done}, without {missing}"
        assert not absent or absent not in output, f"{command}: {output}"
        return done.stdout

    def json(self, command: str, *texts: str) -> Any:
        return json.loads(self.shows(f"{command} -o json", *texts))

    @contextlib.contextmanager
    def faulty(self, method: str, result: object = Refusal, about: str = "") -> Iterator[str]:
        """Yield the option for an RPC endpoint that refuses the calls of `method` whose
        parameters contain `about`, or returns `result` for them."""
        def lie(called: str, params: object, truth: object) -> object:
            if called != method or about.lower() not in json.dumps(params).lower():
                return truth
            if result is Refusal:
                raise Refusal("injected failure")
            return result
        self.proxy.lie = lie
        yield f"--endpoint {self.proxy.url}"
        self.proxy.lie = None
