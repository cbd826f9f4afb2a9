"""A network of real processes, driven the way a person would: through
`bcai-gov testnet` and the nodes' sockets.

Every process started here is ended by its own id, whatever happens.
"""

import collections
import concurrent.futures
import contextlib
import itertools
import json
import os
import signal
import socket
import subprocess
import time

from lib import evm, processes
from lib.basics import Failure, RpcError, Skip, wait_until
from lib.heights import Heights

__all__ = ["CommandLine", "Failure", "Network", "Node", "Nodes", "Result",
           "Rpc", "RpcError", "Skip", "all_rows", "refuses", "wait_until"]

# In which a node that is told to stop has done so, however busy the machine.
STOP_S = 30
# A node decrypts its keys before it responds, which takes a second of CPU time for each key.
START_S = 140
# Those that doc/man/bcai-gov.1 promises; another is a crash.
CLI_EXITS = range(8)
PROBE_S = 5
# These concern the node instead of the ledger, so they do not wait for a height.
NODE_METHODS = ("node.", "peer.", "log.", "monitor.")
NODE_COMMANDS = {"status", "health", "ready", "wait", "peer", "peers", "monitor", "stop"}

Result = collections.namedtuple("Result", "code out err data")


class Rpc:
    """One connection to a node's socket: JSON-RPC, one object a line."""

    def __init__(self, path, timeout=20):
        self.socket = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        self.socket.settimeout(timeout)
        try:
            self.socket.connect(path)
        except OSError:
            self.socket.close()
            raise
        self.buffer = b""
        self.number = 0

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.socket.close()

    def send_raw(self, data):
        self.socket.sendall(data)

    def read_line(self):
        while b"\n" not in self.buffer:
            chunk = self.socket.recv(1 << 16)
            if not chunk:
                raise ConnectionError("the node closed the connection")
            self.buffer += chunk
        line, self.buffer = self.buffer.split(b"\n", 1)
        return json.loads(line)

    def send(self, method, **params):
        self.number += 1
        self.send_raw(json.dumps({
            "jsonrpc": "2.0", "id": self.number, "method": method,
            "params": params,
            **({"hidden": True} if method in ("proposal.get", "tally.get") else {})}).encode() + b"\n")
        return self.number

    def receive(self):
        """The next answer's result; notifications are passed over."""
        while True:
            answer = self.read_line()
            if "id" not in answer:
                continue
            if "error" in answer:
                raise RpcError(answer["error"])
            return answer["result"]

    def call(self, method, **params):
        self.send(method, **params)
        return self.receive()

    def call_many(self, method, list_of_params, window=32):
        """Ask in a pipeline; answers in the order of the questions. A node reads
        no more of them while its answers are not read: the window fits into the
        socket."""
        answers = {}
        first = self.number + 1
        sent = 0
        while len(answers) < len(list_of_params):
            while sent < len(list_of_params) and sent - len(answers) < window:
                self.send(method, **list_of_params[sent])
                sent += 1
            answer = self.read_line()
            if "id" in answer:
                if "error" in answer:
                    raise RpcError(answer["error"])
                answers[answer["id"] - first] = answer["result"]
        return [answers[i] for i in range(len(list_of_params))]


class Node:
    def __init__(self, network, index, row):
        self.network = network
        self.index = index
        self.alive = True
        self.name = row["name"]
        self.role = row["role"]
        self.socket = row["socket"]
        self.process = processes.Process(self.name, row["pid"])
        self.p2p = row["p2p"]
        self.node_id = row["node_id"]
        self.http_url = row.get("http")
        self.log_file = row.get("log", os.path.join(self.folder, "log"))

    @property
    def folder(self):
        return os.path.dirname(self.socket)

    @property
    def pid(self):
        return self.process.pid

    def rpc(self, method, **params):
        with self.request(not method.startswith(NODE_METHODS)), Rpc(self.socket) as connection:
            result = connection.call(method, **params)
        if method == "node.status":
            self.network.heights.note(self, result)
        return result

    def request(self, waits=True):
        """The context of a request that must see every block that the test has seen."""
        return self.network.heights.request(self) if waits else contextlib.nullcontext()

    def probe(self):
        """The node's status, or None if it is stopped, frozen or unresponsive."""
        if not self.alive or self.process.is_frozen:
            return None
        try:
            with Rpc(self.socket, PROBE_S) as connection:
                return connection.call("node.status")
        except (OSError, RpcError):
            return None

    def status(self):
        return self.rpc("node.status")

    def height(self):
        if self.network.heights.enabled:
            self.network.heights.wait(self)
        return int(self.status()["height"])

    def cli(self, *words, **options):
        return self.network.cli("--socket", self.socket, *words, **options)

    def signal(self, number):
        self.process.signal(number)

    def kill(self):
        """kill -9, and wait until the process is gone."""
        self.signal(signal.SIGKILL)
        self.alive = False
        self.wait_gone(10)

    def stop(self):
        """TERM, and it ends in time, with exit code 0."""
        self.signal(signal.SIGTERM)
        self.alive = False
        self.wait_gone(STOP_S)

    def wait_gone(self, seconds, code=None):
        """Until it has ended, as the last signal says it should; `code` is for
        one that ends without."""
        self.process.wait(seconds, code)

    def runs_as(self, pid):
        """Somebody started it again."""
        self.process.judge()
        self.process = processes.Process(self.name, pid)
        self.alive = True
        self.network.heights.restarted(self)

    def start(self, ready=True, environment=None):
        """Start it again on its data, as a new process."""
        self.process.judge()
        self.runs_as(self.network.start_node(self.index, environment))
        if ready:
            self.wait_ready()

    def wait_ready(self, seconds=30):
        wait_until(f"{self.name} is ready", seconds,
                   lambda: self.rpc("node.ready")["ready"])
        self.network.heights.lagging.discard(self)

    def log(self):
        if not os.path.exists(self.log_file):
            return ""
        with open(self.log_file, errors="replace") as file:
            return file.read()


def all_rows(call, method, field, **params):
    """The rows of all pages. A busy node can end even a short page early."""
    rows = []
    while params.get("cursor", "") is not None:
        page = call(method, **params)
        rows += page[field]
        params["cursor"] = page["cursor"]
    return rows


class CommandLine:
    """bcai-gov, with a folder of keys or without."""

    def __init__(self, build, keys=None):
        self.build = build
        self.keys = keys

    def cli(self, *words, expect=None, timeout=150, stdin=None, environment=None):
        """Run bcai-gov with JSON output. `expect` is the exit code that must
        come, or None when any may."""
        command = [os.path.join(self.build, "bcai-gov"), "-o", "json"]
        if self.keys and "--keys" not in words:
            command += ["--keys", self.keys]
        command += words
        done = subprocess.run(
            command, input=stdin, capture_output=True, text=True,
            timeout=timeout, env={**os.environ, **(environment or {})},
            **({} if stdin is not None else {"stdin": subprocess.DEVNULL}))
        if done.returncode not in CLI_EXITS:
            raise Failure(f"{' '.join(command[3:])} ended "
                          f"{processes.how(done.returncode)}: {done.stderr}")
        try:
            data = json.loads(done.stdout) if done.stdout.strip() else None
        except ValueError:
            data = None
        if expect is not None and done.returncode != expect:
            raise Failure(f"{' '.join(command[3:])}: exit {done.returncode}, "
                          f"not {expect}: {done.stdout} {done.stderr}")
        return Result(done.returncode, done.stdout, done.stderr, data)


def refuses(cli, cases):
    """Each (words, exit code, part of what it says) of what a person may get
    wrong; a hint tells what to do."""
    for words, code, says in cases:
        error = cli(*words, expect=code).data["error"]
        if says not in error["message"] or not error["hint"]:
            raise Failure(f"{' '.join(words)}: {error}, not {says!r}")


class Nodes(CommandLine):
    """The nodes of one network and what people do with them. Whoever made it
    tells by `start_node` how one starts again."""

    clock = None
    ahead = 0

    def __init__(self, build, folder, keys=None):
        super().__init__(build, keys)
        self.folder = folder
        self.nodes = []
        self.chains = []
        self.heights = Heights()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.down()

    def down(self):
        """End every node in order, also those that are stopped. Fails when one
        does not end well, or had ended without being told to."""
        wrong = processes.end([node.process for node in self.nodes],
                              signal.SIGTERM, STOP_S)
        wrong += processes.end([chain.process for chain in self.chains],
                               signal.SIGKILL, STOP_S)
        if wrong:
            raise Failure("; ".join(wrong))

    @property
    def alive(self):
        return [node for node in self.nodes if node.alive]

    def propose(self, as_key, node=None, kind="standard", title="A proposal",
                **options):
        """Submit a proposal and answer its number."""
        node = node or self.alive[0]
        result = node.cli("proposal", "submit", "--as", as_key, "--type", kind,
                          "--title", title, expect=0, **options)
        return result.data["proposal"]

    def cli(self, *words, environment=None, **options):
        own = self.clock.environment if self.clock else {}
        with self.request_of(words):
            return super().cli(*words, **options,
                               environment={**own, **(environment or {})})

    def request_of(self, words):
        """The `request` context of the node that a command addresses."""
        for i, word in enumerate(words[:-1]):
            if word not in ("--socket", "--data-dir", "--node") or not self.heights.enabled:
                continue
            command = (*words[:i], *words[i + 2:])[:1]
            for node in self.nodes:
                if str(words[i + 1]) in (node.socket, node.folder, node.http_url):
                    return node.request(NODE_COMMANDS.isdisjoint(command))
        return contextlib.nullcontext()

    def move_on(self, seconds):
        self.ahead += seconds
        self.clock.set(self.ahead)

    def step_until(self, what, step_s, test):
        """Move the clock by `step_s` at a time until `test` passes."""
        return wait_until(what, 120, lambda: test() or self.move_on(step_s), 0.2)

    def end_vote(self, number):
        """Move the clock past the end of the vote. On a network that takes the
        step for a halt and extends the vote, continue in short steps, with a
        block after each."""
        ends, stepped_at = set(), 0

        def ended():
            nonlocal stepped_at
            node = self.alive[0]
            row = node.rpc("proposal.get", proposal=number)
            ends.add(row["voting_end_ms"])
            now = time.time() + self.ahead
            left = int(row["voting_end_ms"]) / 1000 - now
            if row["state"] != "voting" or left <= 0:
                return row["state"] != "voting"
            if len(ends) <= 2:
                self.move_on(left + 0.1)
            elif int(node.rpc("node.status")["block_time_ms"]) / 1000 > stepped_at:
                self.move_on(min(left + 0.1, SHORTER_THAN_A_HALT))
                stepped_at = time.time() + self.ahead
            return False
        wait_until(f"the vote on proposal {number} is over", 120, ended, 0.1)

    def vote(self, words, voters, expect=0):
        """Each casts these ballots, all at once and over all nodes: one after the
        other, on a busy machine, the vote is over before the last."""
        nodes = itertools.cycle(self.alive)
        with concurrent.futures.ThreadPoolExecutor(len(voters)) as pool:
            given = [pool.submit(next(nodes).cli, "vote", *words, "--as", voter,
                                 expect=expect) for voter in voters]
            return [each.result() for each in given]

    def wait_state(self, proposal, state, node=None, seconds=30):
        """On one node, or on every one that is alive: a ballot may go to any
        of them, and one that is a block behind would refuse it."""
        shown = None
        for each in [node] if node else self.alive:
            shown = wait_until(
                f"proposal {proposal} is {state} on {each.name}", seconds,
                lambda: next((p for p in [each.rpc("proposal.get",
                                                   proposal=proposal)]
                              if p["state"] == state), None))
        return shown


# A step of the test's clock looks like a halt, which would extend every deadline.
NEVER_A_HALT_MS = 365 * 86400 * 1000
SHORTER_THAN_A_HALT = 6  # seconds, leaving room for a heartbeat


class Network(Nodes):
    """Four validators and their voters, unless told otherwise. With a `clock`
    (test_clock) time passes for them, and for who types, as the test says."""

    def __init__(self, build, folder, validators=4, observers=0, voters=None,
                 fast=True, params=(), settings=(), council=None,
                 chains=0, chain_id=None, clock=None, preset=None,
                 registrars=None, tls=False, office=None,
                 words=()):
        super().__init__(build, folder)
        self.clock = clock
        if chains:
            evm.find_program("anvil")
            evm.find_program("cast")
        words = ["testnet", "up", "--dir", folder,
                 "--validators", str(validators),
                 "--observers", str(observers), *words]
        if fast:
            words.append("--fast")
        if tls:
            words.append("--tls")
        if voters:
            path = folder + ".voters.csv"
            with open(path, "w") as file:
                file.write("name,stake,reputation\n")
                for name, stake, reputation in voters:
                    file.write(f"{name},{stake},{reputation}\n")
            words += ["--voters", path]
        # Older protocol versions do not have this parameter.
        if clock and not any("protocol=" in each for each in params):
            params = [f"halt.min_ms={NEVER_A_HALT_MS}", *params]
        for param in params:
            words += ["--param", param]
        if preset:
            words += ["--preset", preset]
        if registrars:
            words += ["--registrars", registrars]
        if office:
            words += ["--office", office]
        if council:
            words += ["--council", council]
        for setting in settings:
            words += ["--set", setting]
        words += ["--main-chain", "--second-chain"][:chains]
        if chain_id:
            words += ["--chain-id", chain_id]
        self.up = self.cli(*words, expect=0, timeout=120).data
        self.keys = self.up["keys"]
        self.chain_id = self.up["chain_id"]
        self.nodes = [Node(self, i, row)
                      for i, row in enumerate(self.up["nodes"])]
        self.chains = [evm.Chain(self, row)
                       for row in self.up.get("chains", [])]

    def start_node(self, index, environment=None):
        """Start it on its data, wait until it answers, and tell the process."""
        return self.cli("testnet", "start", str(index), "--dir", self.folder,
                        "--timeout", str(START_S),
                        expect=0, environment=environment).data["pid"]
