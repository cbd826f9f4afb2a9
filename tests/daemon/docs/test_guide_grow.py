"""Transcript test of doc/operations/grow.md."""

import pathlib
import re

from lib.clock import Clock
from lib.founders import free_ports
from lib.guide import follow
from lib.network import CommandLine
from lib.page import Shell

SITE = "https://vote.example.org"
# Functions for the hidden blocks of the page.
FUNCTIONS = """
await() { until bcai-gov --data-dir $2 $3 2>&1 | grep "$1"; do sleep 0.2; done; }
start() { bcai-govd --data-dir $PWD/$1 2>> $1.log & echo $! > $1.pid; await '^ready$' $1 ready; }
lose() { kill $(cat $1.pid); wait $(cat $1.pid); rm -r $1; }
found_association() {
    printf 'name,public_key\\nana,%s\\n' $(bcai-gov --keys people key new ana | awk '{print $2}') > ana.csv
    bcai-gov --data-dir first init --chain-id club --preset association --accounts ana.csv \\
        --listen $first --param constitutional.delay_ms=0 --param constitutional.timelock_ms=0 \\
        --param constitutional.voting_ms=600000 --param halt.min_ms=31536000000
    start first
}
add() {
    local request=$(bcai-gov --data-dir $1 join https://127.0.0.1 --listen ${!1} | tail -n 1)
    export ${1^^}=${request##* }
    BCAI_GOV_DATA_DIR=$1 $(BCAI_GOV_DATA_DIR=first $request | tail -n 1) && start $1
}
carry() {
    bcai-gov --data-dir first wait proposal $1 voting
    bcai-gov --data-dir first --keys people vote $1 for --as ana --yes
}"""


def test_guide_grow_settings(context):
    """A node that has joined accepts the settings of the second site."""
    page = (context.source / "doc/operations/grow.md").read_text("utf-8")
    (settings,) = re.findall(r"```yaml\n(.*?)```", page, re.S)
    config = pathlib.Path(context.folder, "config.yaml")
    config.write_text(f'strangers: "refuse"\nhttp.access: "members"\n{settings}')
    CommandLine(context.build).cli("--data-dir", context.folder, "config", "check", str(config),
                                   expect=0)


def test_guide_grow(context):
    """A private network grows from one validator to four, and then finalises a
    transaction without its first server"""
    servers = ("first", "second", "third", "fourth")
    places = {name: f"127.0.0.1:{port}" for name, port in zip(servers, free_ports(4))}
    clock = Clock(context)

    class Operators(Shell):
        """A shell that uses loopback addresses, and copies the printed values."""

        def __init__(self, *arguments):
            super().__init__(*arguments)
            super().run(FUNCTIONS)

        def run(self, command):
            if command.endswith(SITE):
                command += " --listen $second"
            if command.endswith(" health"):
                clock.set(700)
                for name in servers:
                    super().run(f"await '4 online; 1 more' {name} health")
            output, code = super().run(command.replace(SITE, "https://127.0.0.1").replace(
                "proposal submit ", "proposal submit --yes "))
            for variable, pattern in (("SECOND", r"peer admit (\w{64})"),
                                      ("FINGERPRINT", r"--fingerprint (\S+)")):
                if found := re.search(pattern, output):
                    super().run(f"{variable}={found[1]}")
            output = re.sub(r"(--fingerprint )\S+", r"\1AQEpncrM…", output)
            return output.replace("https://127.0.0.1", SITE), code

        def close(self):
            super().run("kill $(jobs -p); wait")
            super().close()

    follow(context, "doc/operations/grow.md", pause=0, environment=places, shell_class=Operators)
