"""Load shedding, and the command line's response to it."""

import signal
import time
from concurrent.futures import ThreadPoolExecutor

from lib import wallet
from lib.ballots import voting
from lib.context import Context
from lib.network import Rpc, wait_until

ACCOUNTS, EACH = 10, 60  # more than the 64 KiB that are always admitted
GRACE_S = 3.1


def test_overload(context: Context) -> None:
    """A node whose backlog does not drain refuses further transactions immediately, but
    accepts the ballot of an idle account. A command repeats a refused ballot."""
    net, number = voting(context, validators=2)
    node, other = net.nodes
    genesis = bytes.fromhex(node.status()["genesis_hash"])
    keys = [wallet.Key() for _ in range(ACCOUNTS)]
    for key in keys:
        node.cli("stake", "transfer", key.public.hex(), "10", "--as", "alice_whale", expect=0)
    backlog = [wallet.signed_tx(key, genesis, wallet.tx_body(key.public, nonce, wallet.set_name(b"")))
               for key in keys for nonce in range(EACH)]
    vote = ["vote", str(number), "--as", "bob_dev"]

    other.signal(signal.SIGSTOP)
    with ThreadPoolExecutor() as pool, Rpc(node.socket) as rpc:
        try:
            rpc.call_many("tx.submit", [{"tx": raw.hex(), "wait": "accepted"} for raw in backlog], 256)
            time.sleep(GRACE_S)
            node.cli(*vote, "for", "--nonce", "0", "--wait", "accepted", expect=0)
            refused = node.cli(*vote, "against", "--nonce", "1", "--timeout", "2", expect=1)
            assert refused.data["error"]["name"] == "busy"
            assert "was not accepted" in refused.data["error"]["hint"]
            assert "retrying" in refused.err
            repeated = pool.submit(node.cli, *vote, "against", "--nonce", "1", "--timeout", "60")
            time.sleep(1)
            assert not repeated.done()
        finally:
            other.signal(signal.SIGCONT)
        assert repeated.result().code == 0
    wait_until("the backlog is finalised", 30, lambda: node.status()["mempool"] == 0)
    assert [row["choice"] for row in node.rpc("vote.list", proposal=number)["votes"]] == ["against"]
