"""Chain batches and gateway signers, as a node reports them."""

import os

from lib import invariants
from lib.assertions import expect
from lib.evm import COIN
from lib.network import Failure, wait_until
from lib.upgrade import nobody_is_accused


def status(node):
    return node.rpc("chain.status")[0]


def batch(node, number):
    return node.rpc("execution.show", proposal=number)


def wait_batch(net, number, what, test, seconds=60):
    def look():
        try:
            shown = batch(net.alive[0], number)
        except Failure:
            return None
        return shown if test(shown) else None
    return wait_until(f"the batch of proposal {number} {what}", seconds, look,
                      0.2)


def wait_problem(net, number, words):
    return wait_batch(net, number, f"reports {words!r}", lambda row: words in (
        row["relay"] or {}).get("problem", ""))


def wait_delayed(net, number):
    return wait_batch(net, number, "is delayed", lambda row: (
        row["relay"] or {}).get("held_until_ms"))


def pay(chain, to, amount):
    return ("treasury", "Coins", [f"transfer {chain.id} coin {to} {amount}"])


def known(node):
    """The EVM addresses of the gateway signers."""
    return {row["address"] for row in node.rpc("chain.members")["members"]}


def nobody_signed_another(net):
    expect("misconduct alerts", [
        alert for alert in net.alive[0].rpc("alert.list")["alerts"]
        if alert["kind"] == "main-chain-misconduct"], [])
    nobody_is_accused(net)
    invariants.same_state_root(net.alive)


def make_keys(chain, node):
    """Create a node's signing key and a funded payer key. Returns the arguments
    that select its key directory."""
    keys = ["--keys", os.path.join(node.folder, "keys")]
    for name in ("chain", "payer"):
        node.cli(*keys, "key", "new", name, "--evm", expect=0)
    payer = node.cli(*keys, "key", "show", "payer", expect=0).data
    chain.rpc("anvil_setBalance", payer["address"], hex(COIN))
    return keys
