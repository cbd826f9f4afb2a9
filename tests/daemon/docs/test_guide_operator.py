"""The guide for those who run a node, followed like the rest of the guide."""

import os
import re
import threading

from lib.clock import Clock
from lib.founders import free_ports
from lib.guide import follow
from lib.page import Shell

DAY_S = 86400

# What a run makes anew and later commands of the page name: the first line of
# this form tells it that the page shows from the command on.
LEARNT = [r"^\w+ +([0-9a-f]{64})  ", r"^node +([0-9a-f]{64}) \(observer\)",
          r"^short hash +(\S+)", r"^genesis hash +(\S+)"]


class Days:
    """While they pass for all nodes and whoever types, the body runs."""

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


def test_guide_operator(context):
    """Founding a network, joining it and validating there print what the
    operator's page shows"""
    path = os.path.join(context.source, "doc", "operations", "operator.md")
    with open(path, encoding="utf-8") as file:
        page = file.read()
    hosts = sorted(set(re.findall(r"gov\.\w+\.example:\d+", page)))
    here = dict(zip(hosts, [f"127.0.0.1:{port}"
                            for port in free_ports(len(hosts))]))

    days = Days(Clock(context))

    class Founders(Shell):
        """The hosts of the page are ports of this machine."""

        def run(self, command):
            shows = page[max(page.find(f"$ {command}\n"), 0):]
            for there, real in here.items():
                command = command.replace(there, real)
            # A whole path tells whose the process is, should it be left over.
            command = command.replace("--data-dir ",
                                      f"--data-dir {context.folder}/")
            # People are asked before that is sent, and say yes.
            command = re.sub(r"(proposal submit|validator (declare|replace-key)"
                             r") ", r"\1 --yes ", command)
            if " wait proposal " in command:
                with days:
                    output, code = super().run(command)
            else:
                output, code = super().run(command)
            # What a terminal says of a job, "[1] 4711", is on no page.
            output = re.sub(r"^\[\d+\].*\n", "", output, flags=re.M)
            for pattern in LEARNT:
                found = re.search(pattern, output, re.M)
                shown = re.search(pattern, shows, re.M)
                if found and shown:
                    here.setdefault(shown[1], found[1])
            for there, real in here.items():
                output = output.replace(real, there)
            return output.replace(context.folder + "/", ""), code

        def close(self):
            super().run("kill $(jobs -p); wait")
            super().close()

    follow(context, "doc/operations/operator.md", pause=0, shell_class=Founders)
