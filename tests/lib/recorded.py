"""A network that an earlier version left on disk, with its chain."""

import fcntl
import json
import os
import pathlib
import re
import tarfile
import time

from lib import evm
from lib.basics import Skip
from lib.clock import Clock
from lib.context import SOURCE
from lib.network import Node, Nodes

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


def remove_chains(book):
    """Configure an unpacked network to run without its EVM chains."""
    network = json.loads(book.read_text())
    network["chains"] = []
    book.write_text(json.dumps(network))
    for node in network["nodes"]:
        config = pathlib.Path(node["dir"], "config.yaml")
        config.write_text(re.sub(r"^main_chain:\n( .*\n)+", "", config.read_text(), flags=re.M))


class RecordedNetwork(Nodes):
    """A recorded network, unpacked and started with the current programs. If the record has a
    STOP_TIME, the network's clock continues from that time."""

    def __init__(self, context, version, needs_chain=True, stagger_ms=None):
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
        book = os.path.join(folder, "testnet.json")
        with open(book) as file:
            text = file.read()
        with open(book, "w") as file:
            file.write(text.replace(json.loads(text)["dir"], folder))
        if not has_evm:
            remove_chains(pathlib.Path(book))
        if stagger_ms:
            for config in pathlib.Path(folder).glob("*/config.yaml"):
                config.write_text(re.sub(r"stagger_ms: \d+", f"stagger_ms: {stagger_ms}",
                                         config.read_text()))
        super().__init__(context.build, folder, os.path.join(folder, "keys"))
        context.networks.append(self)
        stop_time = RECORDS / version / STOP_TIME
        if stop_time.exists():
            self.clock = Clock(context)
            self.move_on(int(stop_time.read_text("utf-8")) / 1000 - time.time())
        self.cli("testnet", "start", "--dir", folder, expect=0, timeout=120)
        with open(book) as file:
            up = json.load(file)
        self.nodes = [Node(self, i, row) for i, row in enumerate(up["nodes"])]
        self.chains = [evm.Chain(self, row) for row in up.get("chains", [])]

    def start_node(self, index, environment=None):
        return self.cli("testnet", "start", str(index), "--dir", self.folder,
                        expect=0, environment=environment).data["pid"]
