"""Benchmark of voting power from a token: a first ballot's latency, and the costs of a voter."""

import collections
import contextlib
import json
import os
import pathlib
import re
import statistics
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from lib import processes, wallet
from lib.basics import Skip, wait_until
from lib.context import Context
from lib.ethrpc import OPENER
from lib.holders import Flood, Holder
from lib.network import Rpc
from lib.rpcproxy import RpcProxy
from lib.token_power import Token, Wallet, start_network, token_chain, word

VALIDATORS = 4
LONE_VOTERS = 10
AT_A_TIME = 500
FLOOD_RATE = 1000
FLOOD_S = 30
REPEAT_S = 0.25
PARAMS = ["epoch.length_ms=86400000", "standard.voting_ms=7200000"]
Voter = tuple[dict[str, Any], str]


def run_helper(build: str, *words: object) -> list[str]:
    return subprocess.check_output([f"{build}/tests/bench/holder-requests", *map(str, words)],
                                   text=True).splitlines()


def send_batch(url: str, method: str, calls: list[list[Any]]) -> None:
    body = [{"jsonrpc": "2.0", "id": i, "method": method, "params": params}
            for i, params in enumerate(calls)]
    with OPENER.open(urllib.request.Request(url, json.dumps(body).encode(),
                                            {"Content-Type": "application/json"})) as reply:
        if errors := [each["error"] for each in json.load(reply) if "error" in each]:
            raise SystemExit(f"bench: {method}: {errors[0]}")


def fund(token: Token, addresses: list[str]) -> None:
    """Give each address ten delegated tokens. Each mints its own, so that no nonces collide."""
    chain = token.chain
    mint, delegate = chain.selector("mint(address,uint256)"), chain.selector("delegate(address)")
    for start in range(0, len(addresses), 50):
        part = addresses[start:start + 50]
        send_batch(chain.url, "anvil_setBalance", [[address, hex(10 ** 20)] for address in part])
        send_batch(chain.url, "eth_sendTransaction", [
            [{"from": address, "to": token.address, "data": data, "nonce": hex(nonce),
              "gas": hex(250000), "gasPrice": hex(10 ** 14)}]
            for address in part for nonce, data in enumerate(
                (mint + word(address) + word(10 * token.one), delegate + word(address)))])
        chain.anvil.mine()
    chain.anvil.mine(4)


class Poll:
    """A network with one open vote. Voters use its observer."""

    def __init__(self, context: Context, token: Token, proposer: Wallet, proxy: RpcProxy,
                 validators: int) -> None:
        self.build, self.token = context.build, token
        self.net = start_network(context, token, url=proxy.url, validators=validators, observers=1,
                                 params=PARAMS)
        self.proxy, self.node = proxy, self.net.nodes[-1]
        wait_until("a reading", 60, lambda: self.node.rpc("power.get")["reading"])
        holder = Holder(self.node, proposer, proposer.sign)
        holder.attest(self.node.rpc, 0)
        holder.send(self.node, 0, wallet.proposal(1, b"Benchmark"))
        self.net.wait_state(1, "voting", self.node)
        self.genesis = holder.genesis.hex()

    def voters(self, first: int, count: int) -> list[Voter]:
        lines = run_helper(self.build, first, count, self.genesis, self.token.chain.id,
                           self.token, 0)
        return [(json.loads(line.split("\t")[0]), line.split("\t")[1]) for line in lines]

    def vote(self, voters: list[Voter]) -> float:
        """Return the seconds until all ballots are final."""
        start, waiting = time.monotonic(), collections.deque(voters)
        active: list[Voter] = []
        with Rpc(self.node.socket, timeout=120) as rpc:
            while waiting or active:
                while waiting and len(active) < AT_A_TIME:
                    active.append(waiting.popleft())
                results = [rpc.call("power.request", **request) for request, _ in active]
                if failed := [each for each in results if not each["retry_after_ms"]
                              and each["state"] != "attested"]:
                    raise SystemExit(f"bench: {failed[0]}")
                done = [result["state"] == "attested" for result in results]
                rpc.call_many("tx.submit", [{"tx": voter[1], "wait": "finalized"} for voter, is_done
                                            in zip(active, done, strict=True) if is_done], 256)
                active = [voter for voter, is_done in zip(active, done, strict=True) if not is_done]
                time.sleep(REPEAT_S if active else 0)
        return time.monotonic() - start

    def calls(self, voters: list[Voter]) -> float:
        """Vote, and return the mean number of RPC calls of a validator for each voter."""
        self.proxy.seen.clear()
        self.vote(voters)
        return float(self.proxy.seen.total()) / VALIDATORS / len(voters)

    def kept_bytes(self) -> tuple[int, int]:
        """The memory of a validator after a restart, and the size of its data directory."""
        node = self.net.nodes[0]
        node.stop()
        node.start()
        status = pathlib.Path(f"/proc/{node.pid}/status").read_text(encoding="ascii")
        return (1024 * int(re.findall(r"RssAnon:\s+(\d+)", status)[0]),
                sum(path.stat().st_size for path in pathlib.Path(node.folder).rglob("*")
                    if path.is_file()))


@contextlib.contextmanager
def poll(context: Context, token: Token, proposer: Wallet,
         validators: int = VALIDATORS) -> Iterator[Poll]:
    with contextlib.closing(RpcProxy(token.chain.url)) as proxy:
        made = Poll(context, token, proposer, proxy, validators)
        with made.net:
            yield made


def measure_flood(flooded: Poll, show: Callable[..., None]) -> None:
    """The only validator gets requests of new addresses without tokens."""
    voters = flooded.voters(0, LONE_VOTERS)
    with Flood(flooded.build, flooded.net.nodes[0], FLOOD_RATE * FLOOD_S, FLOOD_RATE) as flood:
        wait_until("the allowance is spent", 120, lambda: flood.sent > 5 * FLOOD_RATE)
        flooded.proxy.seen.clear()
        start, sent = time.monotonic(), flood.sent
        flooded.node = flooded.net.nodes[0]  # The voters share the flood's allowance.
        times = [flooded.vote([voter]) for voter in voters]
        seconds = time.monotonic() - start
        show("token_flood_requests_per_s", (flood.sent - sent) / seconds, "1/s")
        show("token_flood_calls_per_s", flooded.proxy.seen.total() / seconds, "1/s", 1)
        show("token_flood_ballot_max_ms", 1000 * max(times), "ms")


def measure(context: Context, token: Token, show: Callable[..., None]) -> None:
    count = int(os.environ.get("BENCH_VOTERS", "10000"))
    few = count // 10
    addresses = run_helper(context.build, 0, count + LONE_VOTERS)
    proposer = token.fund(Wallet("proposer"), 1000000)
    fund(token, addresses[:few])
    with poll(context, token, proposer) as small:
        alone = small.calls(small.voters(0, few))
    with poll(context, token, proposer, validators=1) as flooded:
        measure_flood(flooded, show)
    fund(token, addresses[few:])
    with poll(context, token, proposer) as large:
        times = []
        for voter in large.voters(count, LONE_VOTERS):
            time.sleep(1)
            times.append(large.vote([voter]))
        show("token_first_ballot_ms", 1000 * statistics.median(times), "ms")
        show("token_first_ballot_max_ms", 1000 * max(times), "ms")
        memory, disk = large.kept_bytes()
        among_others = large.calls(large.voters(0, few))
        show("token_other_holders_ratio", among_others / alone, "times", 2)
        rest = large.calls(large.voters(few, count - few))
        show("token_calls_per_voter", (among_others * few + rest * (count - few)) / count,
             "calls", 2)
        cast = large.node.rpc("tally.get", proposal=1)["choices"]["for"]["voters"]
        if cast != count + LONE_VOTERS:
            raise SystemExit(f"bench: {cast} of {count + LONE_VOTERS} ballots were cast")
        after = large.kept_bytes()
        show("token_memory_per_voter", (after[0] - memory) / count, "bytes")
        show("token_disk_per_voter", (after[1] - disk) / count, "bytes")


def run(build: str, work: str, show: Callable[..., None]) -> None:
    processes.adopt()
    context = Context(build, work, soak=False)
    try:
        with token_chain(context) as chain:
            measure(context, Token(chain), show)
    except Skip as reason:
        print(f"bench: skipped the token: {reason}", file=sys.stderr)
