"""Transactions with a removed name: SPEC http 7.2."""

import json
from typing import Any

import pytest

from lib.club import Club, cooperative
from lib.context import Context
from lib.listener import Listener
from lib.modules import modules
from lib.passes import make_pass
from lib.remote import Member, wait_proven
from lib.wallet import Key

JOINED, RENAMED, KEPT = "Evangeline Quist", "Evangeline Roux", "Benedikt Olsen"
METHODS = ("tx.get", "receipt.get")
WITHHELD = (410, "withheld")
FORBIDDEN_EXIT = 4


def pass_of(club: Club, web: Listener, name: str) -> dict[str, str]:
    seed = club.run("--yes", "key", "export", name)["seed"]
    expiry_ms = int(club.node.rpc("network.get")["now_ms"]) + 3600000
    return {"Bcai-Pass": make_pass(
        Key(bytes.fromhex(seed)), bytes.fromhex(club.node.status()["genesis_hash"]),
        f"127.0.0.1:{web.address[1]}", expiry_ms)}


def history(club: Club, web: Listener, headers: dict[str, str]) -> str:
    """Every event, block, transaction and receipt that a reader can get."""
    height = club.node.height()
    seen: list[Any] = web.stream("from_height=1", headers).until(
        lambda event: event.get("type") == "block" and int(event["height"]) >= height)
    for tx in {event["tx"] for event in seen if event.get("type") == "tx"}:
        calls = [{"method": method, "params": {"tx": tx}} for method in METHODS]
        seen.append(web.ask("POST", "/api/batch", json.dumps({"calls": calls}), {
            **headers, "Content-Type": "application/json"}).data["responses"])
    return json.dumps(seen)


def has(text: str, name: str) -> bool:
    return name in text or name.encode().hex() in text


@pytest.mark.parametrize("access", ["public", "members"])
def test_only_the_signer_reads_a_removed_name(context: Context, access: str) -> None:
    """Neither a request, a batch nor the event stream gives another reader the name. A client
    cannot claim to be the signer, and current names and the socket are unaffected."""
    club = cooperative(context, settings=[f"http.access={access}"])
    web = Listener(club.node)
    ben = pass_of(club, web, "ben")
    others = [ben, {}] if access == "public" else [ben]
    link = club.invite()["link"]
    txs = [club.members("accept", link, "--as", "eva", "--name", JOINED)["tx"],
           club.members("name", RENAMED, "--as", "eva")["tx"]]
    club.members("name", KEPT, "--as", "ben")
    wait_proven(club.node)
    assert has(history(club, web, ben), RENAMED)
    club.members("name", "--remove", "--as", "eva")
    wait_proven(club.node)

    eva, key = pass_of(club, web, "eva"), club.run("key", "show", "eva")["public_key"]
    for tx in txs:
        for method in METHODS:
            assert web.get(f"/api/{method}?tx={tx}", eva).status == 200
            assert web.get(f"/api/{method}?tx={tx}", ben).refusal == WITHHELD
            claim = {"calls": [{"method": method, "params": {"tx": tx, "public.reader": key}}]}
            reply = web.ask("POST", "/api/batch", json.dumps(claim),
                            {**others[-1], "Content-Type": "application/json"})
            assert reply.data["responses"][0]["error"]["data"]["name"] == "withheld"
    for headers in others:
        text = history(club, web, headers)
        assert [has(text, name) for name in (JOINED, RENAMED, KEPT)] == [False, False, True]
    assert has(history(club, web, eva), JOINED)
    assert has(club.node.rpc("tx.get", tx=txs[0])["raw"], JOINED)

    remote = Member(club.net, options=["--genesis-hash", club.node.status()["genesis_hash"]])
    assert has(remote("tx", "show", txs[1], "--read-as", "eva").out, RENAMED)
    refusal = remote("tx", "show", txs[1], "--read-as", "ben", expect=FORBIDDEN_EXIT)
    assert refusal.data["error"]["name"] == "withheld"


@pytest.mark.slow
def test_the_library_fetches_its_own_removed_name(context: Context) -> None:
    """On a public site, the library signs a pass only for a withheld transaction."""
    club = cooperative(context, settings=["http.access=public"])
    tx = club.members("name", KEPT, "--as", "ben")["tx"]
    club.members("name", "--remove", "--as", "ben")
    wait_proven(club.node)
    with modules(context, club.net, ben="ben") as browser:
        browser.allow("/api/receipt.get")
        assert browser.run("""const own = await connect({ key: ben });
            return [await outcome(() => client.receipt(args[0])),
                await outcome(() => own.receipt(args[0])), own.access.pass]""", tx) == ["withheld", "ok", ""]
