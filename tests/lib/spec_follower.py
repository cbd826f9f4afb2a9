"""A replica written from `doc/spec`, compared with a node block by block."""

import json
import os

from lib.genesis import Genesis
from lib.network import Failure, wait_until
from lib.receipts import payload_of, transaction_in
from lib.states import State


class Follower:
    """Applies a node's blocks as the specification describes. It checks the
    next validator set against each block's hash, and the state against each
    checkpoint."""

    def __init__(self, node, spec):
        self.node = node
        with open(os.path.join(node.folder, "genesis.json")) as file:
            self.genesis = Genesis(json.load(file), spec)
        self.state = State(self.genesis)
        self.height = 0
        self.taken = []  # (key, kind, payload) of each successful transaction

    def catch_up(self):
        """Apply all blocks that the node has finalised so far."""
        last = self.node.height()
        wait_until("it is applied", 60, lambda: int(
            self.node.status()["state_height"]) >= last)
        decided = self.decided()
        while self.height < last:
            self.height += 1
            block = self.node.rpc("block.get", height=self.height)
            sent = [transaction_in(self.node.rpc("receipt.get", tx=row["tx"]))
                    for row in block["txs"]]
            self.taken += [payload_of(raw) for raw, row in
                           zip(sent, block["txs"]) if not row["result"]["code"]]
            due = self.state.apply(block, sent,
                                   decided.get(block["time_ms"], ()))
            if due and self.state.known:
                self.compare(due.root)
        return self.state.electorates

    def decided(self):
        """The actions of executed proposals, by the time of the block that
        executed them. Ballots are not modelled, so this trusts the node."""
        found = {}
        # The command fetches all pages; a single response may be incomplete.
        for row in self.node.cli("proposal", "list", "--state", "executed",
                                 "--limit", "0", expect=0).data:
            shown = self.node.rpc("proposal.get", proposal=row["proposal"])
            found[shown["ended_ms"]] = shown["actions"]
        return found

    def compare(self, root):
        shown = wait_until(
            "the checkpoint is signed", 60,
            lambda: self.node.rpc("checkpoint.get", height=self.height))
        if shown["state_root"] != root.hex():
            raise Failure(f"block {self.height} has another state root\n" +
                          "\n".join(self.differences()))

    def differences(self):
        """The records that differ from the node's latest checkpoint, which may
        be later than the current height."""
        for key, record in self.state.records().items():
            row, = self.node.rpc("state.proof", keys=[key.hex()])["records"]
            if row["value"] != record.hex():
                yield f"{key}: {row['value']}, not {record.hex()}"
