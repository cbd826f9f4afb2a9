"""The outside probe, which finds out by experiment what a network does.

It signs its own transfers and checks only whether they are applied, so its results do not depend on
any status that a node reports."""

import contextlib
import functools
import hashlib
import itertools
import signal
import time

from lib import wallet
from lib.assertions import require
from lib.basics import RpcError, wait_until

# The accounts take turns, so that transfers do not depend on each other.
ACCOUNTS = 48
VALID_S = 3600
VALID_AFTER_RESTORE_MS = 86_400_000
# A transfer that is not finalised within this time counts as stuck. A slow machine can
# only make a transfer look stuck, so every expected success waits for FINAL_S instead.
STUCK_S = 3
FINAL_S = 60
# Responses to a valid transfer that is not finalised yet. Any other error fails the test.
PENDING = {"timeout", "not_ready", "busy", "rate_limited", "shutting_down"}


@functools.cache
def key(number):
    return wallet.Key(hashlib.sha256(f"probe {number}".encode()).digest())


def accounts():
    """The rows that the probe needs in a network's list of voters."""
    return [(key(number).public.hex(), 1000, 1) for number in range(ACCOUNTS)]


@contextlib.contextmanager
def frozen(node):
    node.signal(signal.SIGSTOP)
    try:
        yield
    finally:
        node.signal(signal.SIGCONT)


class Transfer:
    """A signed transfer that is submitted to one node, and submitted again at each poll."""

    def __init__(self, node, sign, signed, sender, nonce):
        self.node = node
        self.sign = sign
        self.signed = signed
        self.sender = sender
        self.nonce = nonce
        self.sent = time.monotonic()
        self.was_final = False
        self.is_final()

    def is_final(self):
        """Whether the node has applied the transfer."""
        self.was_final = self.was_final or self.submit()
        return self.was_final

    def is_applied_on(self, node):
        """Whether the ledger of a node to which the transfer was not submitted has it."""
        account = node.rpc("voter.get", account=self.sender.public.hex())
        offset = self.nonce - int(account["nonce"])
        return offset < 0 or bool(int(account["nonces_used"]) >> offset & 1)

    def submit(self):
        try:
            return bool(self.node.rpc("tx.submit", tx=self.signed, timeout_ms=100))
        except RpcError as error:
            name = error.data.get("name")
            # An observer with abandoned blocks relays this refusal without knowing the gap.
            if name == "expired" and ("restore" in str(error) or "restored_ms" in self.node.status()):
                self.signed = self.sign(int(self.node.status()["now_ms"]) + VALID_AFTER_RESTORE_MS)
                return False
            require(name == "replay" or name in PENDING, f"the probe was refused: {error}")
            return name == "replay"  # No other transaction has this nonce.
        except OSError:
            return False


def any_is_final(transfers, expected):
    """Whether one of the transfers is finalised. `expected` only selects the time limit."""
    limit = FINAL_S if expected else STUCK_S
    end = max((transfer.sent for transfer in transfers), default=0) + limit
    while True:
        is_late = time.monotonic() > end
        if any(transfer.is_final() for transfer in transfers):
            return True
        if is_late:
            return False
        time.sleep(0.2)


class Probe:
    def __init__(self, net):
        self.net = net
        self.genesis_hash = bytes.fromhex(
            wait_until("the first node responds", FINAL_S, net.nodes[0].status)["genesis_hash"])
        self.count = itertools.count()
        self.previous = {}

    def send(self, node):
        nonce, number = divmod(next(self.count), ACCOUNTS)
        sender, recipient = key(number), key((number + 1) % ACCOUNTS)

        def sign(until_ms):
            body = wallet.tx_body(sender.public, nonce, wallet.transfer(recipient.public, 1), until_ms)
            return wallet.signed_tx(sender, self.genesis_hash, body).hex()
        # A lost transfer would leave a gap, which eventually blocks the nonce window.
        if (previous := self.previous.get(number)) and not previous.was_final:
            Transfer(node, previous.sign, previous.signed, sender, previous.nonce)
        signed = sign(int(time.time() + self.net.ahead + VALID_S) * 1000)
        self.previous[number] = Transfer(node, sign, signed, sender, nonce)
        return self.previous[number]

    def finalises_without(self, node, others, expected):
        """Freeze `node`, and return whether one of `others` still finalises a transfer."""
        with frozen(node):
            return any_is_final([self.send(other) for other in others], expected)
