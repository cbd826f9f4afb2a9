#!/usr/bin/env python3
"""Benchmark of ballot latency while 256 KiB proposal descriptions are submitted.

usage: tests/bench/statutes.py BUILD

Ballots are submitted one at a time to a network of four validators. In every second
round, other processes send each validator maximum-length descriptions at the highest
rate that it accepts.
"""

import multiprocessing
import pathlib
import statistics
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))

from lib import processes, wallet
from lib.network import Network, Rpc

ROUNDS = 12
TEXTS = 40
VOTERS = 10
CHANGES = 16
PAUSE_S = 4  # a node's minimum interval between long descriptions
TEXT = "§ 1 Name und Sitz der Genossenschaft.\n".encode() * 6700
PARAMS = ["proposal.long_per_epoch=100", "proposal.deposit=0", "proposal.min_stake=0",
          "proposal.max_open=1024", "standard.voting_ms=3600000", "stake.maturity_ms=0"]


class Person:
    def __init__(self, node):
        self.key = wallet.Key()
        self.genesis = bytes.fromhex(node.status()["genesis_hash"])
        node.cli("stake", "transfer", self.key.public.hex(), "10", "--as", "alice_whale",
                 expect=0)

    def sign(self, nonce, payload):
        body = wallet.tx_body(self.key.public, nonce, payload,
                              int(time.time() * 1000) + 3600000)
        return wallet.signed_tx(self.key, self.genesis, body).hex()


def send_texts(node, texts, wanted, sent):
    for text in texts:
        wanted.wait()
        node.rpc("tx.submit", tx=text, wait="finalized")
        with sent.get_lock():
            sent.value += 1
        time.sleep(PAUSE_S)


def finality_ms(node, ballots):
    with Rpc(node.socket) as rpc:
        for ballot in ballots:
            began = time.monotonic()
            rpc.call("tx.submit", tx=ballot, wait="finalized")
            yield 1000 * (time.monotonic() - began)


def start_senders(net, wanted, sent):
    for node in net.nodes:
        author = Person(node)
        texts = [author.sign(n, wallet.proposal(1, b"Statutes", TEXT)) for n in range(TEXTS)]
        sender = multiprocessing.Process(target=send_texts, daemon=True,
                                         args=(node, texts, wanted, sent))
        sender.start()
        yield sender


def measure(net):
    first = net.nodes[0]
    voters = [Person(first) for _ in range(VOTERS)]
    for _ in range(ROUNDS):
        net.propose("alice_whale")
    net.wait_state(ROUNDS, "voting")
    wanted, sent = multiprocessing.Event(), multiprocessing.Value("i")
    senders = list(start_senders(net, wanted, sent))
    quiet, beside = [], []
    for turn in range(ROUNDS):
        ballots = [voter.sign(turn * CHANGES + n, wallet.vote([(turn + 1, 1)]))
                   for n in range(CHANGES) for voter in voters]
        if turn % 2:
            wanted.set()
        times = list(finality_ms(first, ballots))
        wanted.clear()
        (beside if turn % 2 else quiet).extend(times)
        if any(sender.exitcode for sender in senders):
            raise SystemExit("statutes: a description was refused")
        if sent.value > TEXTS * len(senders) // 2:  # before a sender runs out of texts
            break
    for sender in senders:
        sender.terminate()
    print(f"statutes_per_s {1000 * sent.value / sum(beside):.1f} descriptions/s")
    for name, times in (("quiet", quiet), ("statutes", beside)):
        cuts = statistics.quantiles(times, n=100)
        print(f"{name}_p50_ms {cuts[49]:.1f} ms\n{name}_p99_ms {cuts[98]:.1f} ms")


def main():
    if len(sys.argv) != 2:
        raise SystemExit(__doc__)
    build = str(pathlib.Path(sys.argv[1]).resolve())
    processes.adopt()
    with tempfile.TemporaryDirectory() as folder, \
            Network(build, f"{folder}/net", params=PARAMS) as net:
        net.heights.enabled = False
        measure(net)


if __name__ == "__main__":
    main()
