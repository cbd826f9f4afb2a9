"""The rows of the benchmark, from the node's list of methods and the table of commands."""

import contextlib
import functools
import json
import random
import re
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from interfaces.node import Node, RefusedError, fetch
from interfaces.states import ELECTION, ENDED, MEETING_ITEM, PROPOSALS
from lib.shaped_network import Json

CALLS = 5
# Enough to reach every block of the small state in the first pass.
CALLS_FOR_TRANSACTIONS = 100
READING_VERBS = ("List", "Show", "Print", "Verify", "Export", "Fetch", "Write")
UNLISTED_ROUTES = ("/api/calendar.ics", "/api/feed.atom", "/api/openapi.json", "/metrics")
STREAMED = "the rows of `watch` measure the event stream"
LEFT_OUT = {"events.subscribe": STREAMED, "events.unsubscribe": STREAMED, "/api/events": STREAMED,
            "validator export": "it ends the validator's service",
            "chain adopt": "it changes the node's configuration"}
# These commands need a stopped node.
OFFLINE = ("db check",)
# The words after a command, where its usage line does not determine them.
ARGUMENTS = {
    "genesis show": "node/genesis.json", "receipt verify": "receipt", "tx decode": "{unsent}",
    "backup verify": "--full backup", "key show": "chair", "office show": "board",
    "key export": "chair --yes",
    "election show": f"{ELECTION}", "election export": f"{ELECTION}",
    "backup create": "backup-{unique}", "backup rotate": "backups-{unique}",
    "network export": "--peer {accounts[0]}@127.0.0.1:1 --no-self", "validators": "--history",
    "vote report": f"{ENDED} --record record --trust-validators",
    "export postgres": "--once", "watch": "--no-names --from 1 --count {tx_count} tx"}


class Row(NamedTuple):
    """One interface. `prepare` returns a function that calls it once."""

    name: str
    prepare: Callable[[Node, "Samples", contextlib.ExitStack], Callable[[], object]]
    calls: int
    is_item: bool = False  # It returns one item, and so must not grow with the state.
    is_offline: bool = False


class Samples:
    """Values for parameters. Equal seeds give both builds the same requests."""

    def __init__(self, items: Json, seed: str) -> None:
        """`items` is the content of the state's `items.json`."""
        self.items, self.chance = items, random.Random(seed)

    def any_of(self, name: str) -> Any:
        """Return a random item of that list."""
        return self.chance.choice(self.items[name])

    def params(self, schema: dict[str, str], proposal: int) -> Json:
        """Return a value for each parameter that selects an item or the size of a page."""
        tx = self.any_of("txs")
        values = {
            "tx": self.items["unsent"] if schema.get("tx") == "hex" else tx, "begins": tx[:6],
            "account": self.any_of("accounts"), "height": self.any_of("heights"),
            "keys": [f"41{self.chance.randrange(1000):08x}"],
            "voters": [str(self.chance.randrange(1000))],
            "proposal": proposal, "limit": 200, "act": 1, "meeting": 1, "index": 0,
            "hidden": True}
        return {name: value for name, value in values.items() if name in schema}

    def words(self, command: str, usage: str, proposal: int) -> list[str]:
        """Return the command's required arguments."""
        if command in ARGUMENTS:
            return ARGUMENTS[command].format(tx_count=len(self.items["txs"]),
                                             unique=self.chance.random(), **self.items).split()
        values = {"NUMBER": proposal, "N": proposal, "PROPOSAL": proposal, "MEETING": 1,
                  "TX": self.any_of("txs"), "KEY": self.any_of("accounts"),
                  "HEIGHT": self.any_of("heights")}
        required = re.sub(r"\[.*?]| \| .*", "", usage).split()
        return [str(values.get(word.split("|")[0], word)) for word in required]


def first_accepted(calls: list[Callable[[], object]]) -> Callable[[], object]:
    """Return a function that uses the first of these alternatives that is not refused."""
    def call() -> object:
        while len(calls) > 1:
            with contextlib.suppress(RefusedError):
                return calls[0]()
            del calls[0]
        return calls[0]()
    return call


def method_row(method: Json, over_http: bool) -> Row:
    """Return the row of a method. Optional heights are left out if the node refuses them."""
    name, schema = method["name"], method["params"]

    def prepare(node: Node, samples: Samples, stack: contextlib.ExitStack) -> Callable[[], object]:
        link = stack.enter_context(contextlib.closing(node.connect_http()))

        def call(proposal: int, without: str) -> object:
            params = samples.params(schema, proposal)
            params.pop(without, None)
            return fetch(link, f"/api/{name}", params) if over_http else node.call(name, **params)

        return first_accepted([functools.partial(call, proposal, without)
                               for without in ("", "height")
                               for proposal in (*PROPOSALS, MEETING_ITEM)])

    return Row(f"{'http' if over_http else 'socket'} {name}", prepare,
               CALLS_FOR_TRANSACTIONS if schema.get("tx") == "hash" else CALLS,
               is_item="cursor" not in schema)


def route_row(path: str) -> Row:
    """Return the row of an HTTP route that is not a method."""
    def prepare(node: Node, _: Samples, stack: contextlib.ExitStack) -> Callable[[], object]:
        link = stack.enter_context(contextlib.closing(node.connect_http()))
        return lambda: fetch(link, path)

    return Row(f"http {path}", prepare, CALLS)


def command_row(command: str, usage_of: Callable[[str], str], over_http: bool) -> Row:
    """Return the row of a command. Lists are requested in full."""
    def prepare(node: Node, samples: Samples, _: contextlib.ExitStack) -> Callable[[], object]:
        usage, *details = usage_of(command).splitlines()
        options = ["--limit", "0"] if any(line.startswith("  --limit") for line in details) else []
        if over_http:
            options += ["--node", f"http://127.0.0.1:{node.port}",
                        "--genesis-hash", samples.items["genesis_hash"]]

        def call(proposal: int) -> object:
            words = samples.words(command, usage.partition(command)[2], proposal)
            return node.gov(*command.split(), *words, *options)

        return first_accepted([functools.partial(call, proposal) for proposal
                               in (PROPOSALS if re.search(r" (NUMBER|PROPOSAL)", usage)
                                   else (ENDED,))])

    return Row(f"{'remote' if over_http else 'command'} {command}", prepare, 1,
               is_offline=command in OFFLINE and not over_http)


def discover(node: Node) -> Iterator[Row]:
    """Yield a row for every reading interface of the running node and its command line."""
    with contextlib.closing(node.connect_http()) as link:
        paths = json.loads(fetch(link, "/api/openapi.json"))["paths"]
    methods = {f"/api/{method['name']}": method for method in node.call("rpc.methods")["methods"]}
    for path, method in methods.items():
        if method["role"] == "read":
            yield method_row(method, over_http=False)
            if path in paths:
                yield method_row(method, over_http=True)
    yield from (route_row(path) for path in (*paths, *UNLISTED_ROUTES)
                if path not in methods and "get" in paths.get(path, ["get"]))
    usage_of = functools.cache(lambda command: node.gov("help", *command.split()))
    for command in re.findall(rf"^  ([a-z][a-z -]*?) +(?:{'|'.join(READING_VERBS)}) ",
                              node.gov("help", "--all"), re.MULTILINE):
        yield from (command_row(command, usage_of, over_http) for over_http in (False, True))
