"""A token holder's client, written only from doc/spec/token-power.md 4 and doc/spec/wire.md 5.10."""

import hashlib
import itertools
import json
import subprocess
import threading
import time

from lib import wallet
from lib.basics import wait_until
from lib.cast import cast
from lib.network import Rpc

FOR = 1


def site_text(network, site, address, key, issued_s):
    issued, expires = (time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(issued_s + days * 86400))
                       for days in (0, 180))
    return (
        f"{site.removeprefix('https://')} wants you to sign in with your Ethereum account:\n"
        f"{address}\n\nAllow this key to vote and propose for me for 180 days. It cannot move my "
        f"tokens. Key: {key}\n\nURI: {site}\nVersion: 1\nChain ID: {network['token']['chain']}\n"
        f"Nonce: {issued_s:010}\nIssued At: {issued}\nExpiration Time: {expires}\nResources:\n"
        f"- urn:bcai-gov:network:{network['genesis_hash']}\n"
        f"- urn:bcai-gov:token:{network['token']['address']}")


class Holder:
    """`sign` returns the wallet's signature of a text. Each `device` has its own voting key.
    The grant names localhost by default. With `site=None`, or below version 11, it has the plain text."""

    def __init__(self, node, address, sign, device="", site=""):
        self.address = str(address)
        self.seed = hashlib.sha256((self.address + device).encode()).digest()
        self.key = wallet.Key(self.seed)
        network = node.rpc("network.get")
        self.genesis = bytes.fromhex(network["genesis_hash"])
        issued_s = int(time.time())
        stored = node.rpc("power.holder", address=self.address)["issued_s"]
        issued_s = max(issued_s, int(stored or 0) + 1)
        text = (
            "Allow this key to vote and propose for me for 180 days. It cannot move my tokens.\n\n"
            f"bcai-gov voting key\nnetwork: {self.genesis.hex()}\n"
            f"chain: {network['token']['chain']}\ntoken: {network['token']['address'].lower()}\n"
            f"holder: {self.address.lower()}\nkey: {self.key.public.hex()}\n"
            f"issued: {time.strftime('%Y-%m-%dT%H:%M:%SZ', time.gmtime(issued_s))}")
        if site == "" and network["protocol"] >= 11:
            site = "http://localhost"
        if site:
            text = site_text(network, site, cast("to-check-sum-address", self.address),
                             self.key.public.hex(), issued_s)
        digest = bytes.fromhex(cast("hash-message", text)[2:])
        self.grant = {"issued_s": issued_s, "grant": sign(text), **({"site": site} if site else {}),
                      "proof": self.key.sign(wallet.keyed(b"bcai-gov/grant/1", digest)).hex()}

    def request(self, reading):
        """The parameters of power.request."""
        digest = wallet.keyed(b"bcai-gov/power-request/1", self.genesis +
                              reading.to_bytes(4, "big") + bytes.fromhex(self.address[2:]))
        return {"address": self.address, "reading": reading, "key": self.key.public.hex(),
                "signature": self.key.sign(digest).hex(), **self.grant}

    def attest(self, call, reading, states=("attested", "no_power", "refused")):
        """Repeat the request with `call` until it has one of the states."""
        request = self.request(reading)

        def reached():
            result = call("power.request", **request)
            return result["state"] in states and result
        return wait_until(f"the request is {' or '.join(states)}", 120, reached, 0.25)

    def send(self, node, nonce, payload):
        body = wallet.tx_body(self.key.public, nonce, payload)
        return node.rpc("tx.submit", tx=wallet.signed_tx(self.key, self.genesis, body).hex(),
                        wait="finalized")


class Flood(threading.Thread):
    """Requests of `count` addresses without tokens in reading 0. While the context is open, they
    are sent to the node's socket in a cycle, at up to `rate` a second."""

    def __init__(self, build, node, count, rate):
        super().__init__()
        network = node.rpc("network.get")
        lines = subprocess.check_output(
            [f"{build}/tests/bench/holder-requests", str(1 << 32), str(count),
             network["genesis_hash"], network["token"]["chain"], network["token"]["address"], "0"],
            text=True).splitlines()
        self.requests = [json.loads(line.split("\t")[0]) for line in lines]
        self.socket, self.rate, self.sent = node.socket, rate, 0
        self.ended = threading.Event()

    def run(self):
        cycle, start = itertools.cycle(self.requests), time.monotonic()
        with Rpc(self.socket, timeout=120) as rpc:
            while not self.ended.wait(max(0, start + self.sent / self.rate - time.monotonic())):
                self.sent += len(rpc.call_many("power.request", list(itertools.islice(cycle, 50))))

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.ended.set()
        self.join()
