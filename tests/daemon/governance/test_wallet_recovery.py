"""Replacement of a lost key by the linked wallet, on networks without registrars."""

import os
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from lib import gateway, wallet
from lib.assertions import expect
from lib.club import DELAYS, PARAMS, Club
from lib.daemon import Daemon
from lib.joining import Joiner, certified
from lib.network import RpcError, refuses, wait_until
from lib.postgres import Postgres
from lib.remote import Member, wait_proven

pytestmark = pytest.mark.idle

LINK = ["key", "link", "ana", "--evm", "purse"]
RECOVER = ["key", "recover", "phone", "--evm", "purse"]


def holders(context: Any, **options: int) -> tuple[Club, str]:
    """A token network, and the address of the EVM key "purse"."""
    club = Club(context, voters=[("ana", 50000, 0), ("ben", 50000, 0)], params=[*PARAMS, *DELAYS],
                **options)
    return club, club.run("key", "new", "purse", "--evm")["address"]


def test_wallet_commands(context: Any) -> None:
    """The wallet needs the key's consent, loses it by an objection, and otherwise
    recovers the account over HTTP and across a restart."""
    club, address = holders(context)
    node, remote = club.node, Member(club.net)
    refuses(node.cli, [(RECOVER[:3], 3, "--evm")])
    remote(*RECOVER, expect=5)
    club.run(*LINK)
    expect("a plain link", club.refusal(*RECOVER), "unauthorised")
    for params in ({"address": address[:-1]}, {"address": address, "name": "ben"}):
        with pytest.raises(RpcError, match="address"):
            node.rpc("member.get", **params)

    club.expect_text(["tx", "show", club.run(*LINK, "--recovery")["tx"]], "can replace")
    secret = club.folder / "passphrase"
    secret.touch(0o600)
    secret.write_text("four words or more")
    stolen = club.run("key", "recover", "thief", "--evm", "purse", "--valid", 60, "--encrypt",
                      "--passphrase-file", secret)
    club.expect_text(["members", "show", "ana"], "linked wallet replaces", "members object 1")
    club.expect_text(["members", "object", stolen["act"], "--as", "ana"], "wallet off",
                     absent=["insist"])
    expect("after the objection", club.refusal(*RECOVER), "unauthorised")
    club.run(*LINK, "--recovery")
    raw = node.rpc("tx.get", tx=stolen["tx"])["raw"]
    assert int(club.run("tx", "decode", raw)["valid_until_ms"]) <= (
        int(node.status()["now_ms"]) + 61_000)
    expect("a replay", club.refusal("tx", "submit", raw), "replay")
    club.expect_text(["tx", "decode", raw], "key recover", address)

    wait_proven(node)
    act = remote(*RECOVER).data["register_act"]
    expect("the act", (act["wallet"], act["state"]), (True, "delayed"))
    node.stop()
    node.start()
    club.wait_done(act["act"])
    wait_proven(node)
    shown = remote("voter", "show", "phone")
    expect("the proven account",
           (shown.data["name"], shown.data["wallet_recovery"], "wallet_recovery" in shown.err),
           ("ana", True, False))
    remote("stake", "transfer", "ben", "1", "--as", "phone")
    expect("the old key", club.refusal("stake", "transfer", "ben", 1, "--as", "ana"),
           "key_replaced")
    club.expect_text(["members", "replace-key", "--as", "phone", "--new-key", "tablet"],
                     f"the wallet {address} can also replace")


def test_wallet_through_observer(context: Any) -> None:
    """An observer forwards a request from a key without an account. Of rival requests
    one succeeds, and all nodes agree on the new key, also after a restart."""
    club, address = holders(context, validators=4, observers=1)
    nodes = club.net.nodes
    club.node = nodes[4]
    link = [*LINK, "--recovery"]
    for words in link, RECOVER, ["members", "object", "1", "--as", "ana"], link:
        height = int(club.run(*words)["height"])
        wait_until("every node has the block", 60,
                   lambda height=height: all(node.height() >= height for node in nodes))
    for node in nodes:
        club.run("key", "new", f"rival{node.index}")
    raws = [club.run("key", "recover", f"rival{node.index}", "--evm", "purse", "--dry-run")["raw"]
            for node in nodes]
    with ThreadPoolExecutor(len(nodes)) as pool:
        results = pool.map(lambda node, raw: node.cli("tx", "submit", raw).data, nodes, raws)
    names = [(row.get("error") or row["result"])["name"] for row in results]
    # The observer's request can occupy the nonce in a validator's mempool.
    expect("the rivals", [name for name in names if name not in ("replay", "rate_limited")], ["ok"])
    nodes[0].stop()
    nodes[0].start()
    club.wait_done(2)
    key = club.node.rpc("register.act", act=2)["new_key"]
    for node in nodes:
        wait_until("the new key", 60,
                   lambda node=node: node.rpc("member.get", address=address)["account"] == key)


def test_wallet_history(context: Any) -> None:
    """A node that joins during the delay completes the replacement, and fetches the
    receipts of both keys from an archive. The export follows the key."""
    club, address = holders(context)
    sent = [club.run(*LINK, "--recovery"), club.run(*RECOVER)]
    act = sent[1]["register_act"]
    joiner = Joiner(context, club.node)
    certified(club.node)
    joiner.join("guest", club.net.nodes)
    club.wait_done(act["act"])

    class Guest(Daemon):
        environment = club.net.clock.environment

    with Guest(context, joiner.folder("guest")) as guest:
        wait_until("the new key", 60,
                   lambda: guest.rpc("member.get", address=address)["account"] == act["new_key"])
        for row in sent:
            found = wait_until("a receipt", 60, lambda tx=row["tx"]: guest.rpc("receipt.get", tx=tx))
            file = club.folder / "receipt"
            file.write_bytes(bytes.fromhex(found["receipt"]))
            club.run("receipt", "verify", file, "--genesis",
                     os.path.join(club.node.folder, "genesis.json"))
    with Postgres(context.folder) as pg:
        club.run("export", "postgres", "--once")
        expect("the owner of both transactions", pg.rows(
            "SELECT t.kind, k.account FROM transactions t JOIN account_keys k ON k.key = t.account"
            " WHERE t.kind IN ('link', 'key recover') ORDER BY t.height"),
            [["link", act["new_key"]], ["key recover", act["new_key"]]])
        expect("the events", pg.rows("SELECT data ->> 'step' FROM events WHERE type = 'member'"
                                     " ORDER BY height"), [["wallet"], ["key"]])


def test_wallet_specification(context: Any) -> None:
    """Another implementation signs the specified texts. The signature binds key and nonce,
    and the new key gets the claim and later deposits for the old key."""
    net = context.network(validators=1, chains=1, params=["register.replace_delay_ms=1000"])
    node, chain = net.nodes[0], net.chains[0]
    genesis = bytes.fromhex(node.status()["genesis_hash"])
    old, new = wallet.Key(), wallet.Key()
    address = bytes.fromhex(chain.cast("wallet", "address", chain.secret())[2:])

    def sign(text: str) -> bytes:
        return gateway.compact(bytes.fromhex(
            chain.cast("wallet", "sign", "--private-key", chain.secret(), text)[2:]))

    def send(key: wallet.Key, nonce: int, payload: bytes) -> str:
        raw = wallet.signed_tx(key, genesis, wallet.tx_body(key.public, nonce, payload))
        response = node.cli("tx", "submit", raw.hex()).data
        return str((response.get("error") or response["result"])["name"])

    def deposit(owner: wallet.Key, claim: int) -> None:
        node.cli("stake", "deposit", old.public.hex(), "500", "--from", "faucet", expect=0)
        chain.finalise()
        wait_until("the claim", 60, lambda: node.rpc(
            "voter.power", account=owner.public.hex()).get("claim") == str(claim * 10**6))

    wait_until("the chain is open", 60, lambda: node.rpc("chain.status")[0]["open"])
    deposit(old, 500)
    text = gateway.link_text(genesis, old.public)
    expect("without consent", send(old, 0, wallet.link(address, sign(text), True)), "bad_signature")
    text += "\nThis wallet can replace the voting key of this account."
    expect("the link", send(old, 0, wallet.link(address, sign(text), True)), "ok")

    text = (f"bcai-gov replace voting key\nnetwork {genesis.hex()}\naccount {old.public.hex()}\n"
            f"new key {new.public.hex()}\nnonce 1\n"
            "The new key will control this account and its stake.")
    payload = wallet.recover(old.public, address, sign(text))
    expect("another key, another nonce, and the request",
           [send(wallet.Key(), 1, payload), send(new, 2, payload), send(new, 1, payload)],
           ["bad_signature", "bad_signature", "ok"])
    wait_until("the replacement", 30, lambda: node.rpc("register.act", act=1)["state"] == "done")
    deposit(new, 1000)


def test_limit_of_version_9_is_announced(context: Any) -> None:
    """From the twelfth key change on, the commands warn that wallet recovery will end."""
    club = Club(context, voters=[("ana", 50000, 0)], params=[
        *PARAMS, "protocol=9", "register.replace_delay_ms=1000", "epoch.length_ms=2000"])
    club.run("key", "new", "purse", "--evm")
    club.run(*LINK, "--recovery")
    for count in range(1, 13):
        done = club.node.cli("key", "recover", f"key{count}", "--evm", "purse", expect=0)
        club.wait_done(done.data["register_act"]["act"])
    wait_proven(club.node)
    shown = Member(club.net)("voter", "show", "key12")
    expect("the proven count", (shown.data["key_changes"], "key_changes" in shown.err), (12, False))
    club.expect_text(["voter", "show", "key12"], "ends after 16 key changes", "has 4 left")
    club.expect_text(["key", "recover", "key13", "--evm", "purse"], "has 3 left")
