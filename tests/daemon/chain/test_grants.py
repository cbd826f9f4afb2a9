"""The sites that grants name, and their revocation. Skipped without anvil."""

import pathlib
from typing import Any

from lib.anvil import KEYS
from lib.basics import wait_until
from lib.chain_network import SharedClock
from lib.context import Context
from lib.holders import Holder
from lib.network import refuses
from lib.output import plain
from lib.remote import Member
from lib.safe import create_safe, execute_as_safe, sign_as_safe
from lib.token_power import (FAUCET, STEPPED, Token, Wallet, next_reading, start_network,
                             token_chain, word)

ADA, BEN = Wallet("ada"), Wallet("ben")
REFUSED, USAGE = 1, 3
PROPOSE = ["proposal", "submit", "--type", "standard", "--title", "Poll", "--as"]


def start(context: Context, chain: Any, *holders: Any, **options: Any) -> Any:
    token = Token(chain)
    for holder in holders:
        token.fund(holder, 1000)
    chain.finalise()
    chain.finalise()
    net = start_network(context, token, **{"params": STEPPED, **options})
    wait_until("the token is read", 60,
               lambda: all(node.rpc("power.get")["reading"] for node in net.nodes))
    return net


def attest(node: Any, site: str | None) -> str:
    result = Holder(node, ADA, ADA.sign, str(site), site).attest(node.rpc, 0)
    return str(result["reason"] or result["state"])


def hand_over(chain: Any, safe: str) -> None:
    """Replace the Safe's owner by BEN."""
    execute_as_safe(chain, safe, FAUCET, safe, chain.selector(
        "swapOwner(address,address,address)") + word(1) + word(FAUCET) + word(BEN))
    chain.finalise()


def link_safe(node: Any, chain: Any, name: str, safe: str, secret: str) -> list[str]:
    """Link a key with an owner's signature, and return the command."""
    link = ["power", "link", name, "--address", safe]
    request = node.cli(*link, expect=0).data
    link += ["--issued", request["issued"], "--signature",
             sign_as_safe(chain, safe, secret, request["text"])]
    node.cli(*link, expect=0)
    return link


def test_grants_of_foreign_sites_are_refused(context: Context) -> None:
    with token_chain(context) as chain:
        node = start(context, chain, ADA,
                     settings=["grant_sites=a.org, https://Vote.Example.org/"]).nodes[0]
        for site in ("https://vote.example.org.test", "https://vote.example", None):
            assert attest(node, site) == "bad_grant", site
        renamed = Holder(node, ADA, ADA.sign, site="https://other.test")
        renamed.grant["site"] = "https://a.org"
        assert renamed.attest(node.rpc, 0)["reason"] == "bad_grant"
        for site in ("https://vote.example.org", "http://localhost:8080"):
            assert attest(node, site) == "attested", site


def test_grants_stay_plain_in_version_10(context: Context) -> None:
    with token_chain(context) as chain:
        net = start(context, chain, ADA, params=[*STEPPED, "protocol=10"])
        node = net.nodes[0]
        assert attest(node, "https://a.org") == "malformed"
        node.cli("power", "link", "ada", "--evm", ADA.save(net), expect=0)
        refuses(node.cli, [(["power", "revoke", "ada"], REFUSED, "newer protocol version")])


def test_grants_are_revoked(context: Context) -> None:
    """A key, a wallet and the new owner of a Safe each end a grant."""
    with token_chain(context) as chain:
        safe = create_safe(chain, FAUCET, signs=True)
        net = start(context, chain, ADA, safe, validators=2, settings=["grant_sites=plain"])
        node, wallet = net.nodes[0], ADA.save(net)
        for means in (["ada"], ["--evm", wallet]):
            node.cli("power", "link", "ada", "--evm", wallet, expect=0)
            assert Member(net)("power", "revoke", *means).data["revoked"]
            refuses(node.cli, [([*PROPOSE, "ada"], REFUSED, "was revoked")])
        assert "revoked" in plain(net, "power", "show", ADA.address)

        # The owner has signed the plain text, as before an upgrade.
        early = Holder(node, safe, lambda text: sign_as_safe(chain, safe, KEYS[0], text), site=None)
        net.cli("key", "import", "office", stdin=early.seed.hex(), expect=0)
        link = ["power", "link", "office", "--address", safe, "--issued",
                str(early.grant["issued_s"]), "--signature", early.grant["grant"]]
        node.cli(*link, expect=0)
        node.cli(*PROPOSE, "office", expect=0)
        hand_over(chain, safe)
        revoke = ["power", "revoke", "--address", safe]
        request = node.cli(*revoke, expect=0).data
        revoke += ["--issued", request["issued"], "--signature"]
        refuses(node.cli, [
            ([*revoke, sign_as_safe(chain, safe, KEYS[0], request["text"])], REFUSED, "ERC-1271"),
            ([*revoke, "0x"], REFUSED, "ERC-1271"),
            (["power", "revoke"], USAGE, "give either")])
        assert "no key votes" in plain(
            net, *revoke, sign_as_safe(chain, safe, BEN.secret, request["text"]))
        refuses(node.cli, [([*PROPOSE, "office"], REFUSED, "was revoked"),
                           (link, REFUSED, "newer grant")])


def test_a_replaced_owner_gets_no_power(context: Context) -> None:
    """One Safe changes its owner, another loses its stored grant, and a third is unchanged. ADA
    delegates her address to a contract by EIP-7702."""
    clock = SharedClock(context)
    with token_chain(context) as chain:
        sold, moved, kept = (create_safe(chain, FAUCET, signs=True) for _ in range(3))
        net = start(context, chain, ADA, sold, moved, kept, validators=2, clock=clock)
        node = net.nodes[0]
        relink = link_safe(node, chain, "moved", moved, KEYS[0])
        (stored,) = pathlib.Path(net.keys).glob("*.grant")
        stored.unlink()
        link_safe(node, chain, "former", sold, KEYS[0])
        link = link_safe(node, chain, "kept", kept, KEYS[0])
        # Nobody verifies this signature, because the power is attested already.
        node.cli(*link[:-1], "0x1234", expect=0)
        node.cli("power", "link", "ada", "--evm", ADA.save(net), expect=0)
        chain.rpc("anvil_setCode", ADA.address, "0xef0100" + kept[2:])
        hand_over(chain, sold)

        next_reading(net, chain)
        number = net.propose("kept")
        net.wait_state(number, "voting")
        vote = ["vote", str(number), "for", "--as"]
        refuses(node.cli, [([*vote, "former"], REFUSED, "owners may have changed"),
                           ([*vote, "moved"], REFUSED, "lacks the current grant")])
        assert node.rpc("power.holder", address=sold)["power"] is None
        hint = node.cli(*vote, "moved", expect=REFUSED).data["error"]["hint"]
        assert f"--issued {relink[-3]} and the earlier --signature" in hint
        node.cli(*relink, expect=0)
        link_safe(node, chain, "present", sold, BEN.secret)
        for name in ("ada", "kept", "moved", "present"):
            node.cli(*vote, name, expect=0)
        tally = node.rpc("tally.get", proposal=number)
        assert int(tally["choices"]["for"]["weight"]) == 4000 * 10 ** 6
