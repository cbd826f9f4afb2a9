"""Load shedding, and the command line's response to it."""

import os
import signal
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from lib import wallet
from lib.ballots import voting
from lib.context import Context
from lib.network import Rpc, wait_until
from lib.socket_relay import relayed

ACCOUNTS, EACH = 10, 60  # more than the 64 KiB that are always admitted
GRACE_S = 3.1
BUSY = 108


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


def test_overload_keeps_the_newer_ballot(context: Context) -> None:
    """A command that repeats a busy ballot does not replace a ballot that was cast meanwhile."""
    net, number = voting(context, validators=1)
    node = net.nodes[0]
    vote = ["vote", str(number), "--as", "bob_dev"]
    pending = ["tx.submit"]

    def respond(method: str, forward: Callable[[], dict[str, object]]) -> object:
        if method not in pending:
            return forward()
        pending.clear()
        node.cli(*vote, "against", expect=0)
        error = {"code": BUSY, "message": "busy", "data": {"name": "busy", "retry_after_ms": 1}}
        return {"jsonrpc": "2.0", "id": forward()["id"], "error": error}

    with relayed(node, respond) as path:
        earlier = subprocess.run(
            [os.path.join(net.build, "bcai-gov"), "--keys", net.keys, "--socket", path, *vote, "for"],
            capture_output=True, text=True, check=False)
    assert [row["choice"] for row in node.rpc("vote.list", proposal=number)["votes"]] == ["against"]
    assert earlier.returncode == 1
    assert "may be a newer ballot" in earlier.stderr
