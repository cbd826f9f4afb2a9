"""Voters who vote on and on, whatever happens to the nodes, and remember what
they were told."""

import contextlib
import random
import threading
import time

from lib.network import Failure, wait_until
from lib.stopwatch import Moment

# From one ballot of a client to its next, at least: with quick blocks they would
# take all processors, and run out of ballots before the test ends.
EVERY_S = 0.04


class Load:
    """`threads` clients, each with voters of its own, send ballots through
    whatever node answers; or each through a node of its own when `pinned`, so
    that one which hangs holds up its own clients only. `acknowledged` is what
    a node called final, `times` when it did, `choices` which of a voter on a
    proposal may count: the last one called final, and those behind it without
    an answer. Faults delay votes, and never make a good one be refused, but for
    the errors that are `excused`. A client votes at most `every_s`, which a test
    may change meanwhile."""

    def __init__(self, network, voters, proposals, threads=3, pinned=False,
                 excused=(), every_s=0):
        self.every_s = every_s
        self.network = network
        self.proposals = proposals
        self.pinned = pinned
        # A node that is stopping says so; that is no verdict.
        self.excused = {"shutting_down", *excused}
        self.acknowledged = []
        self.times = []
        self.moments = [Moment(network.nodes)]
        self.choices = {}
        self.refused = []
        self.lock = threading.Lock()
        self.ending = threading.Event()
        self.resting = threading.Event()
        self.threads = [
            threading.Thread(target=self.run, args=(voters[i::threads], i))
            for i in range(threads)]

    def __enter__(self):
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_):
        self.ending.set()
        for thread in self.threads:
            thread.join()
        if self.refused:
            raise Failure(f"{len(self.refused)} refused, first: "
                          f"{self.refused[0]}")

    @contextlib.contextmanager
    def paused(self):
        """Send nothing new. Transactions that are in progress still complete."""
        self.resting.set()
        try:
            yield
        finally:
            self.resting.clear()

    def wait_while_paused(self):
        while self.resting.is_set() and not self.ending.wait(0.05):
            pass

    def run(self, voters, number):
        chance = random.Random(number)
        # A ballot may be changed 16 times, so the load ends by itself.
        for proposal in self.proposals:
            for _ in range(16):
                for voter in voters:
                    self.wait_while_paused()
                    if self.ending.is_set():
                        return
                    due = time.monotonic() + max(self.every_s, EVERY_S)
                    self.vote(voter, proposal, chance, number)
                    self.ending.wait(due - time.monotonic())

    def pick(self, chance, number):
        """A live node, or None when the one of this client is not."""
        nodes = self.network.nodes
        node = nodes[number % len(nodes)] if self.pinned else \
            chance.choice(nodes)
        return node if node.alive else None

    def vote(self, voter, proposal, chance, number):
        node = self.pick(chance, number)
        while node is None and not self.ending.is_set():
            time.sleep(0.02)
            node = self.pick(chance, number)
        if node is None:
            return
        choice = chance.choice(["for", "against", "abstain"])
        result = node.cli("--timeout", "10", "vote", str(proposal), choice,
                          "--as", voter, timeout=60)
        with self.lock:
            if result.code == 0:
                self.choices[proposal, voter] = {choice}
                self.moments.append(Moment(self.network.nodes))
                self.times.append(self.moments[-1].time)
                self.acknowledged.append((
                    result.data["tx"], int(result.data["height"]),
                    int(result.data["index"]),
                    result.data["result"]["code"]))
                return
            self.choices.setdefault((proposal, voter), {None}).add(choice)
            if result.code == 1:
                if result.data["error"]["name"] not in self.excused:
                    self.refused.append((voter, result.out))
            elif result.code not in (2, 6, 7):
                self.refused.append((voter, f"exit {result.code}: "
                                     f"{result.out} {result.err}"))

    def longest_wait(self, since, until):
        """The longest time between two ballots becoming final, without the time
        that the nodes waited for a CPU."""
        moments = [*self.moments, Moment(self.network.nodes)]
        return max(0, *(min(b.time, until) - max(a.time, since) - b.starved_since(a)
                        for a, b in zip(moments, moments[1:])))

    def wait_acknowledged(self, more, seconds=60):
        """Until `more` further ballots are final."""
        target = len(self.acknowledged) + more
        wait_until(f"{more} more ballots are final", seconds,
                   lambda: len(self.acknowledged) >= target)
