"""The benchmark's networks: a small state, and four with one dimension ten times as large."""

import json
import random
import struct
import time
from typing import NamedTuple

from interfaces.node import Node
from lib import wallet
from lib.shaped_network import Json, Member, request, wait_until

DAY_MS = 86400000
OPEN, ENDED, ELECTION, SECRET = PROPOSALS = 1, 2, 3, 4
HISTORY = 5  # the vote whose ballots, cast and changed, fill the blocks
MEETING_ITEM = 7
CHAIR = ("--as", "chair", "--yes")
PARAMETERS = ("standard.delay_ms=0", "technical.delay_ms=0", f"technical.voting_ms={DAY_MS}",
              f"halt.min_ms={30 * DAY_MS}", "proposal.max_open=10",
              "technical.privacy=7", "technical.quorum_bp=1", "technical.timelock_ms=0",
              "checkpoint.ms=250")


class Size(NamedTuple):
    """The dimensions of a state."""

    accounts: int = 1600  # A secret vote permits at most 16,384.
    ballots: int = 160  # in each public vote
    block: int = 140  # transactions
    history: int = 16  # blocks


SIZES = {"small": Size(), **{name: Size()._replace(**{name: 10 * value})
                             for name, value in Size()._asdict().items()}}


def found(node: Node, members: list[Member]) -> None:
    """Create a network of these members and a chair, whose key the commands use."""
    node.folder.mkdir(parents=True)
    (node.folder / "clock").write_bytes(bytes(8))
    chair = json.loads(node.gov("-o", "json", "--keys", "keys", "key", "new", "chair"))["public_key"]
    rows = [f",{member.public.hex()}" for member in members]
    (node.folder / "accounts.csv").write_text("\n".join(
        ["name,key", f"chair,{chair}", *rows, ""]))
    node.gov("init", "--chain-id", "interfaces", "--accounts", "accounts.csv", "--preset", "members",
             "--council", f"threshold=1 {chair}", "--registrars", "threshold=1 chair",
             "--office", "board seats=3",
             *(word for parameter in PARAMETERS for word in ("--param", parameter)))
    for key in (node.folder / "keys").iterdir():
        key.rename(node.data / "keys" / key.name)


def propose(node: Node) -> None:
    """Open the votes of PROPOSALS, and create one item of each other kind."""
    submit = ("proposal", "submit", *CHAIR, "--title")
    node.gov(*submit, "Open", "--type", "standard", "--privacy", "public")
    node.gov(*submit, "Ended", "--type", "technical", "--privacy", "public")
    node.gov("election", "create", *CHAIR, "--title", "Election", "--type", "technical",
             "--privacy", "public", "--method", "irv", "--option=A", "--option=B", "--option=C")
    node.gov(*submit, "Secret", "--type", "technical", "--privacy", "secret")
    node.gov(*submit, "History", "--type", "standard", "--privacy", "public")
    node.gov("wait", "proposal", SECRET, "voting")
    node.gov("vote", SECRET, "for", *CHAIR)
    (node.folder / "people.csv").write_text("name\nAda\n")
    node.gov("members", "invite", *CHAIR, "--from", "people.csv", "--file", "links.csv",
             "--url", "https://vote.example.org")
    node.gov("council", "act", *CHAIR, "--title", "Act", "--action", "parameter proposal.max_open=9",
             "--revert", "parameter proposal.max_open=10")
    node.gov("meeting", "call", *CHAIR, "--title", "Meeting", "--place", "Hall", "--motion", "Item",
             "--from", time.strftime("%F %R", time.localtime(time.time() + 20 * DAY_MS / 1000)))


class Sender:
    """Signs the members' transactions, and submits them in blocks of one size."""

    def __init__(self, node: Node, members: list[Member], block: int) -> None:
        """The node must close a batch at `block` transactions."""
        self.node, self.members, self.block = node, members, block
        self.genesis = bytes.fromhex(node.call("node.status")["genesis_hash"])
        self.nonces = [0] * len(members)

    def sign(self, member: int, payload: bytes, valid_until_ms: int | None = None) -> str:
        """Return the member's next transaction."""
        body = wallet.tx_body(self.members[member].public, self.nonces[member], payload,
                              valid_until_ms)
        self.nonces[member] += 1
        return str(wallet.signed_tx(self.members[member], self.genesis, body).hex())

    def finalise(self, payloads: list[tuple[int, bytes]]) -> list[Json]:
        """Return the results of these transactions, each a member's number and a payload."""
        results: list[Json] = []
        for start in range(0, len(payloads), self.block):
            txs = [self.sign(*payload) for payload in payloads[start:start + self.block]]
            self.node.link.sendall(b"".join(
                request("tx.submit", tx=tx, wait="finalized") for tx in txs))
            results += [self.node.receive() for _ in txs]
        if failed := [result for result in results if result["result"]["code"]]:
            raise SystemExit(f"bench: a transaction failed: {failed[0]}")
        return results


def end_votes(node: Node) -> None:
    """Step the clock past the end of every vote but OPEN, and wait for a checkpoint."""
    with (node.folder / "clock").open("r+b") as file:
        file.write(struct.pack("=q", 3 * DAY_MS))
    wait_until("the votes end", lambda: all(
        node.call("proposal.get", proposal=number, hidden=True)["ended_ms"]
        for number in PROPOSALS[1:]))
    height = int(node.call("node.status")["height"])
    wait_until("a checkpoint covers them", lambda: int(node.call("checkpoint.get")["height"])
               >= height or node.call("state.proof", keys=[])["current"])


def create(node: Node, size: Size, seed: int) -> None:
    """Create the state in the node's directory, with the items to request in `items.json`."""
    chance = random.Random(seed)
    members = [Member(chance.randbytes(32)) for _ in range(size.accounts)]
    found(node, members)
    with node.running():
        propose(node)
    with node.running("batch_age_ms=1000", f"batch_txs={size.block}", "batch_bytes=458752"):
        sender = Sender(node, members, size.block)
        voters = chance.sample(range(size.accounts), size.ballots)
        sender.finalise([(voter, wallet.vote([
            (OPEN, chance.randint(1, 3)), (ENDED, chance.randint(1, 3)),
            (ELECTION, 1, b"", b"", wallet.marks({chance.randint(1, 3): 1}))]))
            for voter in voters])
        history = sender.finalise([
            (i % Size().accounts, wallet.vote([(HISTORY, chance.randint(1, 3))]))
            for i in range(size.history * size.block)])
        end_votes(node)
        now_ms = int(node.call("node.status")["now_ms"])
    (node.folder / "items.json").write_text(json.dumps({
        "writer": node.build,
        "genesis_hash": sender.genesis.hex(),
        "txs": [result["tx"] for result in history],
        "heights": [int(result["height"]) for result in history],
        "accounts": [members[voter].public.hex() for voter in voters],
        "unsent": sender.sign(0, wallet.vote([(OPEN, 1)]), now_ms + DAY_MS // 24)}))
