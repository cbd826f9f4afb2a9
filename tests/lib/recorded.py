"""A network that an earlier version left on disk, with its chain."""

import fcntl
import json
import os
import pathlib
import re
import socket
import tarfile
import time
from collections.abc import Callable, Container
from typing import Any

from lib import evm
from lib.basics import Skip
from lib.clock import Clock
from lib.context import SOURCE
from lib.network import Node, Nodes, Result

RECORDS = SOURCE / "tests" / "compat"
STOP_TIME = "stopped_ms"
# Fields that must exist but may change: a description for people, and flags that
# become false when the appeal period ends.
VARIABLE_FIELDS = {"words", "may_appeal", "member_may_appeal"}


def differences(recorded, current, path=""):
    """The values of `recorded` that are missing or changed. New fields are allowed."""
    if isinstance(recorded, dict) and isinstance(current, dict):
        for key, value in recorded.items():
            if key not in current:
                yield f"{path}.{key} is missing"
            elif key not in VARIABLE_FIELDS:
                yield from differences(value, current[key], f"{path}.{key}")
    elif isinstance(recorded, list) and isinstance(current, list) and \
            len(recorded) == len(current):
        for index, pair in enumerate(zip(recorded, current)):
            yield from differences(*pair, f"{path}[{index}]")
    elif type(recorded) is not type(current) or recorded != current:
        yield f"{path} was {recorded!r} and is {current!r}"


def records_with(name):
    """The names of the record directories that contain this file."""
    return sorted(path.parent.name for path in RECORDS.glob(f"*/{name}"))


def stored_networks() -> list[str]:
    """The directories of all recorded networks, such as `155f087` and `155f087/meeting`."""
    return sorted(str(path.parent.relative_to(RECORDS)) for path in RECORDS.rglob("net.tar.xz"))


def recorded_answers(record: str, without: Container[str] = ()) -> dict[str, Any]:
    """The recorded output of each command, except for the queries with these names."""
    answers = RECORDS / record / "answers"
    rows = [line.split("\t") for line in (answers / "commands.tsv").read_text("utf-8").splitlines()]
    assert rows
    return {command: json.loads((answers / f"{name}.json").read_text("utf-8"))
            for name, command in rows if name not in without}


def compare_answers(expected: dict[str, Any], run: Callable[..., Result]) -> dict[str, Any]:
    """Check that each command gives the expected output. Returns the outputs, with new fields."""
    current = {command: run(*command.split(), expect=0).data for command in expected}
    changed = list(differences(expected, current))
    assert not changed, "\n".join(changed)
    return current


def remove_chains(book):
    """Configure an unpacked network to run without its EVM chains."""
    network = json.loads(book.read_text())
    network["chains"] = []
    book.write_text(json.dumps(network))
    for node in network["nodes"]:
        config = pathlib.Path(node["dir"], "config.yaml")
        config.write_text(re.sub(r"^main_chain:\n( .*\n)+", "", config.read_text(), flags=re.M))


def enable_http(book: pathlib.Path) -> None:
    """Give the first node an HTTP listener, which the oldest records lack."""
    network = json.loads(book.read_text())
    node = network["nodes"][0]
    if "http" in node:
        return
    with socket.create_server(("127.0.0.1", 0)) as probe:
        address = f"127.0.0.1:{probe.getsockname()[1]}"
    node["http"] = f"http://{address}"
    book.write_text(json.dumps(network))
    with pathlib.Path(node["dir"], "config.yaml").open("a", encoding="utf-8") as config:
        config.write(f'http.listen: "{address}"\n')


class RecordedNetwork(Nodes):
    """A recorded network, unpacked and started with the current programs. If the record has a
    STOP_TIME, or the test gives a `clock`, time continues from the moment of the recording."""

    def __init__(self, context, version, needs_chain=True, stagger_ms=None, clock=None,
                 http=False):
        has_evm = True
        try:
            evm.find_program("anvil")
            evm.find_program("cast")
        except Skip as reason:
            if needs_chain:
                raise
            print(f"starting without the EVM chain: {reason}")
            has_evm = False
        # The ports are part of the record, so hold a lock until the test's
        # process exits.
        fcntl.flock(os.open(os.path.join(context.source, "tests", "compat",
                                         version), os.O_RDONLY), fcntl.LOCK_EX)
        folder = os.path.join(context.folder, "net")
        with tarfile.open(os.path.join(context.source, "tests", "compat",
                                       version, "net.tar.xz")) as tar:
            tar.extractall(context.folder)
            stopped = max(entry.mtime for entry in tar) + 1
        book = os.path.join(folder, "testnet.json")
        with open(book) as file:
            text = file.read()
        with open(book, "w") as file:
            file.write(text.replace(json.loads(text)["dir"], folder))
        if not has_evm:
            remove_chains(pathlib.Path(book))
        if http:
            enable_http(pathlib.Path(book))
        if stagger_ms:
            for config in pathlib.Path(folder).glob("*/config.yaml"):
                config.write_text(re.sub(r"stagger_ms: \d+", f"stagger_ms: {stagger_ms}",
                                         config.read_text()))
        super().__init__(context.build, folder, os.path.join(folder, "keys"))
        context.networks.append(self)
        stop_time = RECORDS / version / STOP_TIME
        if stop_time.exists():
            stopped = int(stop_time.read_text("utf-8")) / 1000
        # After a long stop, validators resume immediately only with a synchronised clock.
        self.clock = clock or Clock(context)
        if clock or stop_time.exists():
            self.move_on(stopped - time.time())
        self.cli("testnet", "start", "--dir", folder, expect=0, timeout=120)
        with open(book) as file:
            self.up = json.load(file)
        self.nodes = [Node(self, i, row) for i, row in enumerate(self.up["nodes"])]
        self.chains = [evm.Chain(self, row) for row in self.up.get("chains", [])]

    def start_node(self, index, environment=None):
        return self.cli("testnet", "start", str(index), "--dir", self.folder,
                        expect=0, environment=environment).data["pid"]
