"""Read passes, written only from doc/spec/http.md 11."""

import base64

from lib.wallet import keyed

SITE, FEEDS = 0, 1


def make_pass(key, genesis, authority, expires_ms, scope=SITE):
    start = bytes([1, scope]) + key.public + expires_ms.to_bytes(8, "big")
    digest = keyed(b"bcai-gov/read-pass/1", genesis + start + authority.encode())
    return base64.urlsafe_b64encode(start + key.sign(digest)).decode().rstrip("=")


def cli_pass(net, name, *words):
    """The result of `bcai-gov pass` for the first node of a test network."""
    return net.cli("pass", "--node", net.up["nodes"][0]["http"], "--read-as", name,
                   "--data-dir", f"{net.folder}-home", *words, expect=0,
                   environment={"no_proxy": "*"}).data
