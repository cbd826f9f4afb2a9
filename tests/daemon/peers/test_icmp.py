"""No ICMP error ends a process: libzmq would abort on some of them."""

import os
import subprocess

import pytest

from lib import icmp, invariants, slow_link
from lib.ended_votes import NAMES, network
from lib.network import wait_until

MISSING = slow_link.missing_requirement("nft")
pytestmark = [pytest.mark.idle, pytest.mark.root,
              pytest.mark.skipif(bool(MISSING), reason=str(MISSING))]

# More errors than one connection receives before it fails, so the node has dialled again.
ERRORS_PER_CASE = {False: 2, True: 8}


def test_validators_survive_every_icmp_error(context):
    slow_link.SlowLink()
    cases = icmp.all_cases()
    router = icmp.Router(cases)
    net = network(context)
    for i, case in enumerate(cases):
        peer = net.cli("key", "new", f"peer{i}", expect=0).data["public_key"]
        net.nodes[i % len(net.nodes)].rpc("peer.add", address=f"{peer}@{case.address}")

    def lacking():
        for node in net.nodes:
            node.status()
        return [c for c in cases if router.sent[c] < ERRORS_PER_CASE[c.is_established]]

    wait_until("every error has ended a connection", 90, lambda: not lacking(), 1)
    net.wait_state(net.propose(NAMES[0]), "voting")
    invariants.height_everywhere(net.nodes)


def test_join_reports_a_peer_that_responds_with_protocol_unreachable(context):
    slow_link.SlowLink()
    cases = icmp.all_cases()
    router = icmp.Router(cases)
    case = next(c for c in cases if (c.kind, c.code, c.is_established) == (3, 2, False))
    peer = "3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29"
    joined = subprocess.run(
        [os.path.join(context.build, "bcai-gov"), "--data-dir", f"{context.folder}/guest",
         "--timeout", "3", "join", f"{peer}@{case.address}", "--genesis-hash", "11" * 32],
        capture_output=True, text=True, check=False, timeout=60)
    assert router.sent[case] > 0
    assert joined.returncode > 0 and case.address in joined.stderr, joined
