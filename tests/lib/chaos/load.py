"""A light load of transfers, proposals, amendments, cancellations and ballots."""

import collections
import itertools
import random

from lib.load import Load
from lib.network import RpcError

CLIENTS = 3
PAUSE_S = 0.7
KINDS = {"transfer", "submit", "amend", "cancel", "publish", "vote"}
# Errors that a fault or a jump of the clock can cause for a valid transaction.
EXCUSED = {
    "not_ready", "busy", "timeout",
    "not_voting",  # The vote has ended meanwhile.
    "unknown_proposal",  # The node is behind, or has been restored meanwhile.
    "replay",  # The node is behind, or a transaction that timed out took the nonce.
    "too_many_open"}  # Faults have interrupted several drafts of the account.
# Exit codes: the node is unreachable, is not ready, or did not respond in time.
TRANSIENT_EXITS = (2, 6, 7)


class Unacknowledged(Exception):
    """A transaction has no known result, so its client abandons the task."""


class MixedLoad(Load):
    """About four transactions per second. The accounts take turns, so with 120
    accounts each sends about 30 kB per hour. `counts` has the number of
    acknowledged transactions of each kind."""

    def __init__(self, network, accounts):
        super().__init__(network, accounts, None, threads=CLIENTS, excused=EXCUSED)
        self.counts = collections.Counter()

    def run(self, voters, number):
        chance = random.Random(number)
        common = [self.transfer, self.ballot, self.ballot] * 2
        tasks = [self.publish_draft, *common, self.cancel_draft, *common]
        # Each client begins with a different task.
        tasks = itertools.islice(itertools.cycle(tasks), number * len(common) // 2, None)
        for task in tasks:
            if self.ending.is_set():
                return
            voters = voters[1:] + voters[:1]
            try:
                node = self.pick(chance, number)
                if node is None:
                    raise Unacknowledged
                task(node, voters, chance)
            except Unacknowledged:
                self.ending.wait(0.1)

    def send(self, kind, node, account, *words):
        self.ending.wait(PAUSE_S)
        self.wait_while_paused()
        if self.ending.is_set():
            raise Unacknowledged
        result = node.cli("--timeout", "5", *map(str, words), "--as", account, timeout=60)
        with self.lock:
            if result.code == 0:
                self.counts[kind] += 1
                self.acknowledged.append((
                    result.data["tx"], int(result.data["height"]),
                    int(result.data["index"]), result.data["result"]["code"]))
                return result.data
            error = (result.data or {}).get("error", {}).get("name")
            if result.code not in TRANSIENT_EXITS and error not in self.excused:
                self.refused.append(f"{kind} by {account} on {node.name}: exit "
                                    f"{result.code}: {result.out} {result.err}")
        raise Unacknowledged

    # Tasks. The first of `voters` is the account that signs.

    def transfer(self, node, voters, chance):
        self.send("transfer", node, voters[0], "stake", "transfer",
                  chance.choice(voters[1:]), 1)

    def ballot(self, node, voters, chance):
        try:
            rows = node.rpc("proposal.list", state="voting", type="standard")["proposals"]
        except (OSError, RpcError) as error:
            raise Unacknowledged from error
        if not rows:
            raise Unacknowledged
        self.send("vote", node, voters[0], "vote", chance.choice(rows)["proposal"],
                  chance.choice(["for", "against", "abstain"]))

    def draft(self, node, account, chance):
        number = self.send("submit", node, account, "proposal", "submit", "--draft",
                           "--title", "A draft")["proposal"]
        self.send("amend", node, account, "proposal", "amend", number,
                  "--description", "x" * chance.randint(1, 400))
        return number

    def publish_draft(self, node, voters, chance):
        self.send("publish", node, voters[0], "proposal", "publish",
                  self.draft(node, voters[0], chance))

    def cancel_draft(self, node, voters, chance):
        self.send("cancel", node, voters[0], "proposal", "cancel",
                  self.draft(node, voters[0], chance))
