"""A node's metrics, and a faulty validator that makes them change."""

import pathlib
import re

from lib.daemon import Daemon
from lib.network import Failure, wait_until


def parse(text):
    """Map each name, without "bcai_", to its value. A labelled sample has the
    key `name:label`."""
    return {name + (f":{label}" if label else ""): float(value)
            for name, label, value in re.findall(
                r'^bcai_(\w+)(?:\{\w+="(.*)"\})? (\S+)$', text, re.M)}


def metrics(node):
    return parse(node.rpc("node.metrics")["text"])


def wait_for(node, what, test):
    seen = {}

    def holds():
        seen.update(metrics(node))
        return test(seen)
    try:
        wait_until(what, 90, holds, 0.3)
    except Failure as failure:
        raise Failure(f"{failure}: {seen}") from None
    return seen


class Faulty(Daemon):
    """A faulty validator that replaces a node: see bad_validator.c."""

    program = "tests/daemon/programs/bad-validator"

    def __init__(self, context, node):
        node.stop()
        self.fault = pathlib.Path(context.folder, "fault")
        self.environment = {"BCAI_BAD_VALIDATOR": str(self.fault)}
        super().__init__(context, node.folder, listen=None)
