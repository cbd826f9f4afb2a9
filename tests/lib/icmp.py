"""A router that responds to TCP packets with ICMP errors, in the test's own network namespace."""

import collections
import dataclasses
import pathlib
import socket
import struct
import threading

from lib.slow_link import run

ETH_P_ALL = 3
SYN = 2
FIRST_PORT = 21000
# The types and codes of RFC 792, 1122 and 1812, and of RFC 4443 and its updates.
ERRORS = {
    "127.0.0.1": [(3, code) for code in range(16)] + [(4, 0)] + [(5, code) for code in range(4)]
    + [(11, 0), (11, 1)] + [(12, code) for code in range(3)],
    "::1": [(1, code) for code in range(9)] + [(2, 0), (3, 0), (3, 1)]
    + [(4, code) for code in range(4)],
}
# "Fragmentation needed" and "packet too big" name an MTU, which the kernel then keeps.
MTU = 1400


@dataclasses.dataclass(frozen=True)
class Case:
    """One error, for the connections to one port."""

    host: str
    port: int
    kind: int
    code: int
    is_established: bool

    @property
    def address(self):
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"


def all_cases():
    rows = [(host, kind, code, is_established) for host, errors in ERRORS.items()
            for kind, code in errors for is_established in (False, True)]
    return [Case(host, FIRST_PORT + i, *rest) for i, (host, *rest) in enumerate(rows)]


def checksum(data):
    total = sum(struct.unpack(f"!{len(data) // 2}H", data))
    while total >> 16:
        total = (total & 0xffff) + (total >> 16)
    return total ^ 0xffff


class Router:
    """Drops the packets to each case's port, and responds with the case's error. The port of an
    established connection completes the handshake first."""

    def __init__(self, cases):
        self.cases = {case.port: case for case in cases}
        self.sent = collections.Counter()
        self.listeners = [
            socket.create_server((case.host, case.port), backlog=512,
                                 family=socket.AF_INET6 if ":" in case.host else socket.AF_INET)
            for case in cases if case.is_established]
        self.v4 = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP)
        self.v6 = socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6)
        self.tap = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ETH_P_ALL))
        self.tap.bind(("lo", 0))
        # An established connection reports an ICMP error only when it times out.
        pathlib.Path("/proc/sys/net/ipv4/tcp_retries2").write_text("2", "ascii")
        run("nft add table inet icmp_test")
        run("nft add chain inet icmp_test input { type filter hook input priority 0 ; }")
        for is_established, match in (False, ""), (True, "tcp flags & syn == 0"):
            ports = ",".join(str(c.port) for c in cases if c.is_established == is_established)
            run(f"nft add rule inet icmp_test input tcp dport {{{ports}}} {match} drop")
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self):
        while True:
            packet, (_, _, direction, *_) = self.tap.recvfrom(128)
            is_v6 = packet[0] >> 4 == 6
            header = 40 if is_v6 else 4 * (packet[0] & 15)
            if direction == socket.PACKET_OUTGOING or packet[6 if is_v6 else 9] != socket.IPPROTO_TCP:
                continue
            case = self.cases.get(int.from_bytes(packet[header + 2:header + 4], "big"))
            if case and not (case.is_established and packet[header + 13] & SYN):
                self.respond(case, packet[:header + 20])

    def respond(self, case, quoted):
        is_v6 = ":" in case.host
        rest = MTU if (case.kind, case.code) == ((2, 0) if is_v6 else (3, 4)) else 0
        message = struct.pack("!BBHI", case.kind, case.code, 0, rest) + quoted
        if not is_v6:  # The kernel computes the checksum of ICMPv6.
            message = message[:2] + struct.pack("!H", checksum(message)) + message[4:]
        (self.v6 if is_v6 else self.v4).sendto(message, (case.host, 0))
        self.sent[case] += 1
