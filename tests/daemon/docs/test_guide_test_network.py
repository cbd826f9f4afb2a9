"""The guide to a shared test network, with host and guest in two network namespaces.

BCAI_GUEST_PROGRAMS selects the directory of the guest's programs, such as bin in an unpacked
archive. The default is the build."""

import contextlib
import os
import pathlib
import re
import signal
import subprocess
import time

import pytest

from lib.containers import Namespaces
from lib.network import Failure, Skip, wait_until
from lib.page import BLOCK, commands, matches
from lib.processes import left_behind

HOST, GUEST = "192.0.2.1", "192.0.2.2"
LINE = "bcai-gov join PEERS --genesis-hash HASH --listen 0.0.0.0:7946"
# The page's placeholders, and where the output has their values.
VALUES = {LINE: r"^(bcai-gov join .*)$", "NODE_ID": r"^node +(\w{64}) \(observer\)", "MEMBER_KEY": r"^me +(\w{64})"}
MATURITY_S = 2


class Party:
    """A person with a network namespace, a home directory, and only the programs on PATH."""

    def __init__(self, namespace, home, programs):
        self.namespace, self.home, self.programs = namespace, home, programs
        home.mkdir()

    def run(self, command):
        with (self.home / "output").open("w+") as output:
            done = subprocess.run(
                [*self.namespace.enter, "env", "-i", f"HOME={self.home}", f"PATH={self.programs}",
                 "/bin/sh", "-c", command],
                cwd=self.home, stdin=subprocess.DEVNULL, stdout=output, stderr=output, check=False, timeout=330)
            output.seek(0)
            return output.read(), done.returncode

    def open_ports(self):
        """The listening TCP ports that are not bound to the IPv4 loopback address."""
        tables = pathlib.Path(f"/proc/{self.namespace.process.pid}/net").glob("tcp*")
        rows = [line.split() for table in tables for line in table.read_text().splitlines()[1:]]
        return sorted(int(row[1].split(":")[1], 16) for row in rows if row[3] == "0A" and "0100007F:" not in row[1])


@contextlib.contextmanager
def two_machines():
    is_root = os.geteuid() == 0
    user = [] if is_root else ["--user", "--map-root-user"]
    with contextlib.closing(Namespaces(["unshare", *user, "--net"], is_root)) as host, \
            contextlib.closing(Namespaces([*host.enter, "unshare", "--net"], is_root)) as guest:
        try:
            host.ip(f"link add eth0 type veth peer name eth0 netns {guest.process.pid}")
        except Failure as failure:
            raise Skip(f"cannot create a virtual link: {failure}") from None
        for machine, address in (host, HOST), (guest, GUEST):
            machine.ip("link set lo up", f"addr add {address}/24 dev eth0", "link set eth0 up")
        yield host, guest


@pytest.mark.slow
@pytest.mark.idle
def test_guest_joins_votes_and_validates(context):
    """With only the printed line, whose first peer is dead, a guest is in sync within a minute.
    It then votes, becomes a validator and follows a reset. The host's validators continue
    without the guest. Only the peer ports are open."""
    context.codes.add(-signal.SIGKILL)
    page = (context.source / "doc/guide/test-network.md").read_text("utf-8")
    sections = dict(re.findall(r"^## (.*?)\n(.*?)(?=^## |\Z)", page, re.S | re.M))
    values = {}

    def filled(text):
        for name, value in values.items():
            text = text.replace(name, value)
        return text

    def follow(party, title):
        for block in BLOCK.finditer(sections.pop(title)):
            for command, shown in commands(block["console"]):
                output, code = party.run(filled(command))
                for name, pattern in VALUES.items():
                    if found := re.search(pattern, output, re.M):
                        values[name] = found[1]
                assert code == 0 and matches(filled(shown), output), f"$ {command}\n{output}"

    folder = pathlib.Path(context.folder)
    programs = os.path.abspath(os.environ.get("BCAI_GUEST_PROGRAMS", context.build))
    with two_machines() as machines:
        host = Party(machines[0], folder / "host", context.build)
        guest = Party(machines[1], folder / "guest", programs)
        try:
            follow(host, "Host: start the network")
            assert host.open_ports() == [7950, 7951, 7952, 7953]
            first_line = values[LINE]
            assert first_line.split()[2].endswith(":7950")
            assert host.run("bcai-gov testnet kill 0")[1] == 0
            began = time.monotonic()
            follow(guest, "Guest: join")
            took = time.monotonic() - began
            print(f"the guest was in sync after {took:.1f} s")
            assert took < 60
            follow(host, "Host: give the guest stake")
            time.sleep(MATURITY_S + 1)
            follow(guest, "Guest: vote and become a validator")
            wait_until("the guest signs", 60, lambda: re.search(r"signing +yes", guest.run("bcai-gov status")[0]))
            print(f"the guest was a validator after {time.monotonic() - began:.1f} s")

            # One of the host's validators is dead, so a guest with their weight would be needed.
            assert guest.run("bcai-gov stop")[1] == 0
            output, code = host.run("bcai-gov --data-dir testnet/node1 --keys testnet/keys proposal submit "
                                    '--as alice_whale --title "Without the guest" --yes')
            assert code == 0, output
            assert guest.run("bcai-govd 2> node.log & bcai-gov wait synced")[1] == 0
            assert first_line in host.run("bcai-gov testnet status")[0]
            output, code = guest.run(f"{first_line} --data-dir later")
            assert code == 0 and "start from the state snapshot" in output, output

            follow(host, "Host: reset the network")
            follow(guest, "Guest: follow the reset")
            assert values["MEMBER_KEY"] in guest.run("bcai-gov key show me")[0]
            assert not (guest.home / ".bcai-gov/signed-epochs").exists()
            assert not sections
        finally:
            guest.run("bcai-gov stop")
            host.run("bcai-gov testnet down")
    wait_until("all nodes have exited", 20, lambda: not any(process.runs() for process in left_behind()))
