"""A loopback interface with a limited rate, in a network namespace of its own."""

import json
import os
import shutil
import subprocess

from lib import isolation

KBIT_PER_S = 500
BYTES_PER_S = KBIT_PER_S * 1000 // 8


def missing_requirement(*programs: str) -> str | None:
    """Return the reason why this machine cannot shape traffic, if there is one."""
    absent = [name for name in ("ip", "tc", *programs) if not shutil.which(name)]
    if absent:
        return f"needs {' and '.join(absent)} (Debian: iproute2, nftables)"
    if os.geteuid() != 0 or not isolation.can_isolate():
        return "needs root and a network namespace"
    return None


def run(command: str) -> str:
    """Run a command whose arguments contain no spaces, and return its output."""
    return subprocess.check_output(command.split(), text=True)


def total_bytes() -> int:
    """Return the bytes that the loopback interface has carried."""
    return int(json.loads(run("ip -s -j link show lo"))[0]["stats64"]["rx"]["bytes"])


class SlowLink:
    """One link for all processes that start later. Both directions share its rate."""

    def __init__(self) -> None:
        """Move this process into a new namespace."""
        isolation.enter_private_loopback()
        self.uncounted = 0

    def limit(self, kbit_per_s: int = KBIT_PER_S) -> None:
        """Limit the rate, with the packet size and the queue of a home router."""
        run("ip link set lo mtu 1500")
        run(f"tc qdisc replace dev lo root tbf rate {kbit_per_s}kbit burst 16k latency 200ms")
        self.count()

    def count(self) -> None:
        """Start the count of bytes again."""
        self.uncounted = total_bytes()

    def carried_bytes(self) -> int:
        """Return the bytes since limit() or count(), including packet headers."""
        return total_bytes() - self.uncounted

    def lift(self) -> None:
        """Remove the limit."""
        run("tc qdisc del dev lo root")
        run("ip link set lo mtu 65536")

    def drop_large_packets(self) -> None:
        """Drop packets above 1,400 bytes, without notifying the sender."""
        run("ip link set lo mtu 1500")
        run("nft add table ip mtu")
        run("nft add chain ip mtu input { type filter hook input priority 0 ; }")
        run("nft add rule ip mtu input meta length gt 1400 drop")
