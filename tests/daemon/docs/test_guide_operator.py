"""Transcript test of the operations guides that share one example network.

The pages run in one shell, in the order of PAGES, because each continues with
the nodes and files that the earlier pages created."""

import re
import threading

import pytest

from lib.clock import Clock
from lib.founders import free_ports
from lib.guide import PRESET, follow
from lib.network import NEVER_A_HALT_MS
from lib.page import Shell

DAY_S = 86400

PAGES = ["doc/operations/found.md", "doc/operations/query.md", "doc/operations/monitoring.md",
         "UPGRADING.md", "doc/operations/recovery.md", "doc/operations/validators.md"]

# Output lines with a key or hash that differs in every run and that later
# commands may use. A match in a command's real output is paired with the first
# match in the pages after that command.
LEARNT = [r"^\w+ +([0-9a-f]{64})  ", r"^node +([0-9a-f]{64}) \(observer\)",
          r"^short hash +(\S+)", r"^genesis hash +(\S+)"]

# The page shows `doctor` on a steady network. A node takes about a second to receive
# its peers' states and times, and to drop the temporary peer that `join` leaves.
WAIT_UNTIL_STEADY = ("until bcai-gov --data-dir library health | "
                     "grep -qz ' 4 online.* 4 connected.* clock agrees'; do sleep 0.2; done")

# Functions for the pages' hidden blocks. `start NODE...` starts nodes and waits until they
# are ready. `await PATTERN NODE COMMAND` repeats a command until its output has the pattern.
FUNCTIONS = """
await() { until bcai-gov --data-dir $2 $3 2>&1 | grep "$1"; do sleep 0.2; done; }
start() {
    for node; do bcai-govd --data-dir $node 2>> $node.log & done
    for node; do await '^ready$' $node ready; done
}"""


def shortened(key):
    """A key in the short form that bcai-gov prints in tables."""
    return f"{key[:6]}…{key[-4:]}"


class Days:
    """A context in which the clock of all nodes and of the shell advances by
    one day every 0.3 seconds, so that voting periods and timelocks end."""

    def __init__(self, clock):
        self.clock = clock
        self.count = 0
        self.over = threading.Event()

    def __enter__(self):
        self.over.clear()
        self.thread = threading.Thread(target=self.run)
        self.thread.start()

    def run(self):
        while not self.over.wait(0.3):
            self.count += 1
            self.clock.set(self.count * DAY_S)

    def __exit__(self, *error):
        self.over.set()
        self.thread.join()


@pytest.mark.slow
@pytest.mark.operations_guide
def test_guide_operator(context):
    """The commands for founding, querying, monitoring, upgrading and recovering a
    network and for changing its validators print the output that the guides show"""
    page = "".join((context.source / name).read_text("utf-8") for name in PAGES)
    hosts = sorted(set(re.findall(r"gov\.\w+\.example:\d+", page)))
    # Maps each address, key and hash in the pages to its value in this run.
    here = dict(zip(hosts, [f"127.0.0.1:{port}"
                            for port in free_ports(len(hosts))]))

    days = Days(Clock(context))

    class Founders(Shell):
        """A shell that translates the pages' addresses, keys and hashes to those
        of this run in commands, and back in their output."""

        def __init__(self, *arguments):
            super().__init__(*arguments)
            self.run(FUNCTIONS)

        def run(self, command):
            shows = page[max(page.find(f"$ {command}\n"), 0):]
            for there, real in here.items():
                command = command.replace(there, real)
            # The nodes share one machine, so each listens only at its own address.
            command = re.sub(r"'\[::\]:7946'(?= --advertise (\S+))", r"\1", command)
            # An absolute path identifies the test of a leftover process.
            command = command.replace("--data-dir ",
                                      f"--data-dir {context.folder}/")
            # These commands prompt for confirmation in a terminal.
            command = re.sub(r"(proposal submit|vote|validator (declare|replace-key)"
                             r") ", r"\1 --yes ", command)
            # A step of one day would count as a halt and extend every vote.
            command = command.replace(
                "genesis make ", f"genesis make --param halt.min_ms={NEVER_A_HALT_MS} ")
            # The pages show an open vote, and a preset would delay it.
            if PRESET:
                command = command.replace("genesis make ", "genesis make --param standard.delay_ms=0 ")
            if command.endswith(" doctor"):
                super().run(WAIT_UNTIL_STEADY)
            if " wait proposal " in command:
                with days:
                    output, code = super().run(command)
            else:
                output, code = super().run(command)
            # The pages omit the shell's job notices, such as "[1] 4711".
            output = re.sub(r"^\[\d+\].*\n", "", output, flags=re.M)
            for pattern in LEARNT:
                found = re.search(pattern, output, re.M)
                shown = re.search(pattern, shows, re.M)
                if found and shown:
                    here.setdefault(shown[1], found[1])
            for there, real in here.items():
                output = output.replace(real, there)
                # lib/identifiers.py can compare the full and the short form of
                # a key only if both are translated.
                if re.fullmatch("[0-9a-f]{64}", real):
                    output = output.replace(shortened(real), shortened(there))
            output = output.replace(context.folder + "/", "")
            return output, code

        def close(self):
            super().run("kill $(jobs -p); wait")
            super().close()

    # test_backup_guide runs the restore, which needs another network.
    follow(context, PAGES, r"\A.*?(?=^## Restore from a backup$|\Z)", pause=0,
           shell_class=Founders)
