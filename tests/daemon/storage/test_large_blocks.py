"""Requests for single transactions of blocks that are too large to hash on the event loop."""

import pathlib
from typing import Any

from lib import receipts, wallet
from lib.clock import Clock
from lib.network import Rpc
from lib.remote import wait_proven
from lib.shaped_network import Member, request

SENDERS = 12
BLOCK_TXS = 600
BLOCKS = 3


def finalise_in_one_block(rpc: Rpc, clock: Clock, raws: list[str], last: str) -> list[Any]:
    """`last` fills the batch. Timers are stopped until then, because the batch's age would end it
    early on a busy machine."""
    with clock.timers_stopped():
        for raw in raws:
            rpc.send("tx.submit", tx=raw, wait="finalized")
        rpc.send("tx.submit", tx=last, wait="accepted")
        lines = [rpc.read_line()]
    lines += [rpc.read_line() for _ in raws]
    return [line["result"] for line in sorted(lines, key=lambda line: line["id"])[:-1]]


def test_receipts_of_large_blocks(context: Any) -> None:
    """A worker hashes the block, no request is refused meanwhile, and the cache changes no byte."""
    clock = Clock(context).for_all_processes()
    net = context.network(
        validators=1, voters=[(f"v{i}", 100000, 0) for i in range(SENDERS + 1)],
        params=["checkpoint.ms=250"], settings=["batch_age_ms=1000", f"batch_txs={BLOCK_TXS + 1}"])
    node = net.nodes[0]
    genesis = bytes.fromhex(node.rpc("node.status")["genesis_hash"])
    senders = [Member(bytes.fromhex(node.cli("key", "export", f"v{i}", "--yes", expect=0).data["seed"]))
               for i in range(SENDERS + 1)]
    payee = senders.pop()

    def sign(sender: Member, nonce: int) -> str:
        payment = wallet.transfer((senders[0] if sender is payee else payee).public, 1)
        return wallet.signed_tx(sender, genesis, wallet.tx_body(sender.public, nonce, payment)).hex()

    raws = [sign(sender, nonce) for nonce in range(BLOCKS * BLOCK_TXS // SENDERS) for sender in senders]
    with Rpc(str(pathlib.Path(node.folder, "admin.sock"))) as rpc:
        sent = []
        for start in range(0, len(raws), BLOCK_TXS):
            sent += finalise_in_one_block(rpc, clock, raws[start:start + BLOCK_TXS],
                                          sign(payee, start // BLOCK_TXS))
        assert len({result["height"] for result in sent}) == BLOCKS
        wait_proven(node)
        ids = [{"tx": result["tx"]} for result in sent]

        rpc.send_raw(request("receipt.get", 1, **ids[0]) + request("node.ready", 2))
        assert [rpc.read_line()["id"], rpc.read_line()["id"]] == [2, 1]

        # More requests than may be deferred, for two blocks that are not in the cache.
        mixed = ids[BLOCK_TXS:2 * BLOCK_TXS:4] + ids[2 * BLOCK_TXS::4]
        rpc.send_raw(b"".join(request("receipt.get", i, **tx) for i, tx in enumerate(mixed)))
        first = [line["result"] for line
                 in sorted((rpc.read_line() for _ in mixed), key=lambda line: line["id"])]
        assert rpc.call_many("receipt.get", mixed) == first
        assert [found["raw"] for found in rpc.call_many("tx.get", ids)] == raws
    codes = {result["tx"]: (int(result["height"]), result["result"]["code"]) for result in sent}
    for file in first[::37]:
        _, height, code = receipts.check_receipt(file, genesis)
        assert (height, code) == codes[file["tx"]]
        assert receipts.transaction_in(file).hex() == raws[ids.index({"tx": file["tx"]})]
