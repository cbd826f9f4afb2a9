"""A burst of transfers at two of four validators with slow links, while other members vote."""

import itertools
import json
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from lib import wallet
from lib.shaped_network import Json, Member, ShapedNetwork, request

ORIGINS = 2
TRANSFERS_PER_SENDER = 60  # within an account's window of nonces
IN_FLIGHT = 1000
RETRY_S = 1
BALLOT_INTERVAL_S = 4
VOTERS = 64
TIME_LIMIT_S = 250
REPEATED = ("busy", "timeout", "rate_limited", "not_ready")


class Outcome(NamedTuple):
    """The times of one burst. Those that reach TIME_LIMIT_S are lower bounds."""

    links_s: float  # that an origin's link needs to send its transfers to three peers
    drain_s: float
    ballot_s: float  # the slowest ballot at a validator without load
    origin_ballot_s: float  # the same at an origin
    block_gap_s: float
    received_ratio: float  # of the bytes that the validators received to the transfers' size
    repetitions: int


def must_repeat(response: Json) -> bool:
    """Return whether the node has asked for a repetition. Other refusals raise an error."""
    name = response.get("error", {}).get("data", {}).get("name")
    if "error" in response and name not in (*REPEATED, "replay"):
        raise RuntimeError(f"a transaction was refused: {response}")
    return name in REPEATED


class Burst:
    """One run on a network that has not been started."""

    def __init__(self, network: ShapedNetwork, transfers: int) -> None:
        """Start the network, open a vote, and sign the transfers."""
        self.network, self.over = network, threading.Event()
        self.recipient, proposer = Member(), Member()
        self.voters = [Member() for _ in range(VOTERS)]
        senders = [Member() for _ in range(
            (transfers // TRANSFERS_PER_SENDER // ORIGINS + 1) * ORIGINS)]
        network.start([self.recipient, proposer, *self.voters, *senders])
        self.finalise(0, network.signed(proposer, 0, wallet.proposal(1, b"Motion")))
        payment = wallet.transfer(self.recipient.public, 1)
        self.txs = [network.signed(senders[i % len(senders)], i // len(senders), payment)
                    for i in range(transfers)]

    def finalise(self, host: int, tx: str) -> float:
        """Return the time until the transaction is finalised, including all repetitions."""
        began = time.monotonic()
        while must_repeat(response := self.network.call(
                host, "tx.submit", tx=tx, wait="finalized")) and not self.over.wait(RETRY_S):
            pass
        if response.get("result", {}).get("result", {}).get("code"):
            raise RuntimeError(f"a transaction failed: {response}")
        return time.monotonic() - began

    def submit(self, host: int) -> int:
        """Submit that origin's share until it is accepted. Return the number of repetitions."""
        left, repetitions = self.txs[host::ORIGINS], 0
        with self.network.connect(host) as link, link.makefile("rb") as lines:
            while left and not self.over.is_set():
                part, left = left[:IN_FLIGHT], left[IN_FLIGHT:]
                sender = threading.Thread(target=link.sendall, daemon=True, args=(b"".join(
                    request("tx.submit", i, tx=tx, wait="accepted") for i, tx in enumerate(part)),))
                sender.start()
                responses = [json.loads(line) for line in itertools.islice(lines, len(part))]
                sender.join()
                again = [part[i] for i in sorted(r["id"] for r in responses if must_repeat(r))]
                left, repetitions = again + left, repetitions + len(again)
                self.over.wait(RETRY_S if len(again) > len(part) // 2 else 0)
        return repetitions

    def stake(self, host: int) -> int:
        """Return the recipient's stake, which each transfer raises by one."""
        account = self.network.call(host, "voter.get", account=self.recipient.public.hex())
        return int(account["result"]["stake"])

    def received_bytes(self) -> int:
        """Return the size of all messages that the validators have received."""
        return sum(int(peer["bytes_in"]) for host in range(4)
                   for peer in self.network.call(host, "peer.list")["result"]["peers"])

    def run(self, kbit_per_s: int) -> Outcome:
        """Limit the links, and send the burst. It ends when every validator has applied it."""
        network, goal = self.network, self.stake(0) + len(self.txs)
        network.limit(kbit_per_s)
        began = last_block = now = time.monotonic()
        height, gap_s = network.status(3)["height"], 0.0
        with ThreadPoolExecutor(ORIGINS + VOTERS) as pool:
            try:
                origins = [pool.submit(self.submit, host) for host in range(ORIGINS)]
                ballots = []  # alternately at a validator without load and at an origin
                while now < began + TIME_LIMIT_S and min(map(self.stake, range(4))) < goal:
                    if now >= began + 1 + len(ballots) * BALLOT_INTERVAL_S / 2 and self.voters:
                        ballot = network.signed(self.voters.pop(), 0,
                                                wallet.vote([(1, 1)]))
                        ballots.append(pool.submit(self.finalise, (3, 0)[len(ballots) % 2], ballot))
                    time.sleep(0.25)
                    now = time.monotonic()
                    gap_s = max(gap_s, now - last_block)
                    if (latest := network.status(3)["height"]) != height:
                        height, last_block = latest, now
                received = self.received_bytes()
                if now >= began + TIME_LIMIT_S:
                    self.over.set()
                times = [ballot.result() for ballot in ballots]
            finally:
                self.over.set()
        size = sum(map(len, self.txs)) // 2
        return Outcome(3 * size / ORIGINS * 8 / (1000 * kbit_per_s), now - began,
                       max(times[::2], default=0), max(times[1::2], default=0), gap_s,
                       received / (3 * size), sum(origin.result() for origin in origins))
