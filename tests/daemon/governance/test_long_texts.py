"""Proposal descriptions of the maximum size, 256 KiB."""

import os

from lib.assertions import expect
from lib.joining import Joiner, Source, certified
from lib.network import wait_until

SIZE = 256 * 1024
STATUTES = ('§ 1 "Name"\tund Sitz\n' * 12000).encode().ljust(SIZE, b".").decode()


def test_long_texts_travel(context):
    """A 256 KiB description survives forwarding, receipts, block sync, restarts and
    state sync, and a second long description in one governance epoch is rejected."""
    net = context.network(validators=2, observers=2, params=[
        "proposal.long_per_epoch=1", "epoch.length_ms=86400000"])
    first, _, observer, late = net.nodes
    late.stop()

    def submit(text, code):
        return observer.cli("proposal", "submit", "--as", "henry_dao", "--title", "Statutes",
                            "--description-file", "-", stdin=text, expect=code)

    def has_it(node):
        wait_until(f"{node.name} has the text", 60, lambda: node.rpc(
            "proposal.get", proposal=1)["description"] == STATUTES)

    tx = submit(STATUTES, 0).data["tx"]
    expect("a second one", submit(STATUTES, 1).data["error"]["name"], "member_rate_limited")
    has_it(first)
    checkpoint = certified(first)
    joiner = Joiner(context, first)
    receipt = os.path.join(context.folder, "receipt")
    first.cli("receipt", "get", tx, "--file", receipt, expect=0)
    net.cli("receipt", "verify", receipt, "--genesis-hash", joiner.genesis, expect=0)
    late.start()
    has_it(late)
    snapshot = joiner.join("joined", [first]).data["snapshot"]
    expect("the snapshot holds it", int(snapshot["height"]) >= int(checkpoint["height"]), True)
    with Source(context, joiner.folder("joined")) as joined:
        has_it(joined)
    observer.stop()
    observer.start()
    has_it(observer)
