"""The sites that grants name, and their revocation. Skipped without anvil."""

from typing import Any

from lib.anvil import KEYS
from lib.basics import wait_until
from lib.context import Context
from lib.holders import Holder
from lib.network import refuses
from lib.output import plain
from lib.remote import Member
from lib.safe import create_safe, execute_as_safe, sign_as_safe
from lib.token_power import FAUCET, STEPPED, Token, Wallet, start_network, token_chain, word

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
        execute_as_safe(chain, safe, FAUCET, safe, chain.selector(
            "swapOwner(address,address,address)") + word(1) + word(FAUCET) + word(BEN))
        chain.finalise()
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
