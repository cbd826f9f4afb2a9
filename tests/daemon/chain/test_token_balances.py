"""Votes with plain balances and with a changing supply, on anvil. Skipped without anvil."""

import contextlib
import pathlib
import random
from collections.abc import Callable
from typing import Any

import pytest

from lib.assertions import expect, expect_in
from lib.basics import wait_until
from lib.chain_network import SharedClock
from lib.context import Context
from lib.network import CommandLine, refuses
from lib.output import plain
from lib.postgres import Postgres
from lib.remote import Member, wait_proven
from lib.rpcproxy import Refusal, RpcProxy
from lib.token_power import (FAUCET, STEPPED, SUPPORT, Token, Wallet, next_reading, start_network,
                             token_chain, word)
from lib.upgrade import BUILD

REFUSED, CHECK_FAILED = 1, 6
BALANCE_OF = "0x70a08231"
DAY_S = 86400


def pruning(first: float = float("inf"), instead: str | None = None) -> Callable[..., Any]:
    """An endpoint without state before the block `first`. It fails, or returns `instead`."""
    def lie(method: str, params: list[Any], result: Any) -> Any:
        if method != "eth_call" or params[1] == "latest" or int(params[1], 16) >= first:
            return result
        if instead is None:
            raise Refusal("missing trie node")
        return instead
    return lie


def inflate(method: str, params: list[Any], result: Any) -> Any:
    is_balance = method == "eth_call" and params[0]["data"].startswith(BALANCE_OF)
    return "0x" + word(int(result, 16) + 10 ** 6) if is_balance else result


def balance_at(token: Token, holder: Wallet, block: str = "latest") -> int:
    call = {"to": token.address, "data": BALANCE_OF + word(holder)}
    return int(token.chain.rpc("eth_call", call, block), 16)


def churn(token: Token, wallets: list[Wallet], rng: random.Random) -> None:
    holder, other, burner = rng.sample(wallets, 3)
    token.chain.act(holder, token, "transfer(address,uint256)", other,
                    rng.randint(1, balance_at(token, holder) // 2))
    token.mint(rng.choice(wallets), rng.randint(1, 5000))
    token.burn(burner, rng.randint(0, balance_at(token, burner) // token.one // 2))


def use_endpoints(node: Any, old: str, *urls: str) -> None:
    path = pathlib.Path(node.folder, "config.yaml")
    node.stop()
    line = next(line for line in path.read_text("utf-8").splitlines() if old in line)
    lines = "\n".join(line.replace(old, url) for url in urls)
    path.write_text(path.read_text("utf-8").replace(line, lines), "utf-8")
    node.start()


def link(net: Any, wallet: Wallet, *words: str, code: int = 0) -> Any:
    return net.nodes[0].cli("power", "link", wallet.name, "--evm", wallet.save(net), *words,
                            expect=code)


def weights(net: Any, number: int) -> dict[str, int]:
    choices = net.nodes[0].rpc("tally.get", proposal=number)["choices"]
    return {choice: int(choices[choice]["weight"]) for choice in SUPPORT}


@pytest.mark.slow
def test_sums_equal_the_balances(context: Context) -> None:
    """Tokens move before and during a vote. Validator 0 gets every request and inflates it, and
    the first endpoint of validator 1 has no old state. Moved tokens do not vote again."""
    clock, rng = SharedClock(context), random.Random(1)
    with (token_chain(context) as chain, contextlib.closing(RpcProxy(chain.url)) as liar,
          contextlib.closing(RpcProxy(chain.url)) as pruned):
        token = Token(chain, "NoVotesToken", 6)
        wallets = [token.fund(Wallet(f"holder{i}"), rng.randint(500, 3000)) for i in range(4)]
        chain.finalise()
        net = start_network(context, token, validators=4, clock=clock, params=STEPPED)
        liar.lie, pruned.lie, node = inflate, pruning(), net.nodes[0]
        use_endpoints(node, chain.url, liar.url)
        use_endpoints(net.nodes[1], chain.url, pruned.url, chain.url)
        for _ in range(4):
            churn(token, wallets, rng)
        block = hex(int(next_reading(net, chain)["block"]))
        sums = dict.fromkeys(SUPPORT, 0)
        for wallet in wallets:
            churn(token, wallets, rng)
            link(net, wallet)
            if wallet is wallets[0]:
                net.wait_state(net.propose(wallet.name), "voting")
            choice = rng.choice([*SUPPORT])
            node.cli("vote", "1", choice, "--as", wallet.name, expect=0)
            sums[choice] += balance_at(token, wallet, block)

        second = Wallet("second")
        token.transfer(wallets[0], second, token.balance(wallets[0]))
        next_reading(net, chain)
        link(net, second)
        refused = node.cli("vote", "1", "for", "--as", second.name, expect=REFUSED).out
        expect(refused, "delegate" in refused, False)
        expect("the sums", weights(net, 1), sums)
        expect("the base", int(node.rpc("power.get", proposal=1)["reading"]["base"]),
               sum(sums.values()))
        check_commands(net, chain.url, liar, pruned)


def check_commands(net: Any, url: str, liar: RpcProxy, pruned: RpcProxy) -> None:
    node, verify = net.nodes[0], ["power", "verify", "1", "--endpoint"]
    show = ["power", "show", "second", "--proposal", "1", "--endpoint"]
    node.cli(*verify, url, expect=0)
    node.cli(*verify, liar.url, expect=CHECK_FAILED)
    expect_in("0 TEST in the reading", plain(net, *show, url))
    expect_in("is verified", plain(net, "chain", "doctor", "--endpoint", url))
    for instead in (None, "0x", "0x" + word(0)):
        pruned.lie = pruning(instead=instead)
        expect(instead, node.cli(*verify, pruned.url, expect=CHECK_FAILED).data["result"], "unchecked")
        expect_in("archive", node.cli(*show, pruned.url, expect=REFUSED).out)
        expect_in("archive", plain(net, "chain", "doctor", "--endpoint", pruned.url,
                                   code=CHECK_FAILED))
    refuses(node.cli, [(["power", "delegate", "--from", FAUCET], REFUSED, "counts balances")])


def test_power_check_tests_the_history(context: Context) -> None:
    """An endpoint must have the state for the longest vote, but only if balances count."""
    cli = CommandLine(context.build).cli
    with token_chain(context) as chain, contextlib.closing(RpcProxy(chain.url)) as proxy:
        token = Token(chain)
        token.mint(FAUCET, 100)
        votes = ["power", "check", token.address, "--endpoint", proxy.url]
        check = [*votes, "--balances"]
        expect("a new token", cli(*check, expect=0).data["history_verified"], False)
        for days in (100, 15):
            recent = chain.block()
            chain.rpc("evm_increaseTime", days * DAY_S)
            chain.rpc("anvil_mine", "0x2")
        expect("an archive", cli(*check, expect=0).data["history_verified"], True)
        proxy.lie = pruning(recent)
        refuses(cli, [(check, CHECK_FAILED, "archive endpoint")])
        cli(*votes, expect=0)
        found = ["--data-dir", f"{context.folder}/node", "init", "--chain-id", "dao", "--token",
                 *check[2:]]
        for instead in ("0x", "0x" + word(0)):
            proxy.lie = pruning(chain.block(), instead)
            refuses(cli, [(words, CHECK_FAILED, "empty results") for words in (check, found)])
        proxy.lie = lambda method, params, result: (
            pruning(recent, "0x")(method, params, result)
            if method == "eth_call" and "to" in params[0] else result)
        expect("calls on an empty state", cli(*check, expect=0).data["history_verified"], False)
        proxy.lie = lambda method, params, result: (
            chain.rpc(method, params[0], "latest") if method == "eth_call" else result)
        refuses(cli, [(check, CHECK_FAILED, "latest state instead")])


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "minted", "scale"), [("Collection", 9, 0),
                                                       ("BlockToken", 10 ** 18, 2)])
def test_a_mint_locks_nobody_out(context: Context, kind: str, minted: int, scale: int) -> None:
    """Nobody delegates. The second supply outgrows the unit of voting power."""
    clock, ada = SharedClock(context), Wallet("ada")
    with token_chain(context) as chain:
        token = Token(chain, kind, 0)
        token.mint(FAUCET, 1)
        chain.finalise()
        net = start_network(context, token, words=["--balances"], clock=clock, params=STEPPED)
        token.mint(ada, minted)
        expect("the scale", next_reading(net, chain).get("scale", 0), scale)
        link(net, ada)
        net.wait_state(net.propose("ada"), "voting")
        net.nodes[0].cli("vote", "1", "for", "--as", "ada", expect=0)
        expect("the ballot", weights(net, 1)["for"], minted // 10 ** scale)
        expect("the warning", f"10^{scale}" in plain(net, "chain", "doctor"), scale > 0)
        wait_proven(net.nodes[0])
        lists = [["voter", "list"], ["voter", "power", ada.address, "1"],
                 ["voter", "show", ada.address], ["power", "show", ada.address]]
        for words in lists:
            expect_in(f" {minted:,} TEST", plain(net, *words))
        for words in (*lists, ["tally", "1"], ["vote", "list", "1"],
                      ["voter", "ballots", ada.address]):
            sheet = plain(net, *words, "-o", "csv")
            expect(sheet, (str(minted) in sheet, "scale" in sheet), (True, False))
            expect(words, '"scale"' in Member(net)(*words).out, scale > 0)
        Member(net)("power", "verify", "1", "--endpoint", chain.url)
        if scale:
            check_export(context, net, minted)
        unit = f"units of {10 ** scale} TEST" if scale else "tokens"
        expect_in(f"total ballot weight {minted // 10 ** scale} ({unit})",
                  elect(net).replace(",", ""))


@pytest.mark.slow
def test_collection_without_total_supply(context: Context) -> None:
    """The founder states the supply, a vote changes it, and missing state is still detected."""
    clock, ada = SharedClock(context), Wallet("ada")
    stated = ["--param", "power.supply=10"]
    with token_chain(context) as chain, contextlib.closing(RpcProxy(chain.url)) as proxy:
        token, counted = Token(chain, "Collection", 0), Token(chain, "Collection", 0)
        code = chain.rpc("eth_getCode", token.address, "latest")
        chain.rpc("anvil_setCode", token.address, code.replace("18160ddd", "18160dde"))
        token.mint(ada, 8)
        chain.finalise()
        net = start_network(context, token, proxy.url, stated, clock=clock, params=[
            *STEPPED, "constitutional.delay_ms=0", "constitutional.timelock_ms=0", "constitutional.voting_ms=7200000"])
        check = ["power", "check", "--endpoint", chain.url]
        expect_in("supply  10 TEST", plain(net, *check, token.address, *stated))
        refuses(net.cli, [([*check, token.address], CHECK_FAILED, "--param power.supply=500"),
                          ([*check, token.address, "--param", "protocol=9"], 3, "only power.supply"),
                          ([*check, counted.address, *stated], CHECK_FAILED, "reports its supply")])
        expect("the base", next_reading(net, chain)["base"], "10")
        link(net, ada)
        node = net.nodes[0]
        submit = ["proposal", "submit", "--as", "ada", "--title", "More tokens", "--type", "constitutional", "--action"]
        expect_in("must be above 0", node.cli(*submit, "parameter power.supply=0", expect=REFUSED).out)
        node.cli(*submit, "parameter power.supply=20", expect=0)
        net.wait_state(1, "voting")
        node.cli("vote", "1", "for", "--as", "ada", expect=0)
        expect("the ballot", weights(net, 1)["for"], 8)
        expect_in(" 8 TEST", plain(net, "power", "show", ada.address))
        wait_proven(node)
        expect_in("comes from power.supply", Member(net)("power", "verify", "1", "--endpoint", chain.url).err)
        plain(net, "chain", "doctor")
        proxy.lie = pruning(instead="0x" + word(0))
        expect_in("returns no ERC-721 token", plain(net, "chain", "doctor", code=CHECK_FAILED))
        proxy.lie = None
        old = node.rpc("power.get")["reading"]["number"]
        net.end_vote(1)
        net.wait_state(1, "executed")
        wait_until("this epoch has its reading", 60, lambda: node.rpc("power.get")["reading"]["number"] > old)
        expect("the new base", next_reading(net, chain)["base"], "20")


def check_export(context: Context, net: Any, power: int) -> None:
    with Postgres(context.folder) as pg:
        net.nodes[0].cli("export", "postgres", "--once", expect=0)
        expect("the holder", pg.value("SELECT max(stake)::text FROM accounts"), str(power))
        expect("the exported ballot", pg.value(
            "SELECT trim_scale(weight * 10 ^ (tally -> 'scale')::numeric)::text"
            " FROM ballots JOIN proposals USING (proposal)"), str(power))


def elect(net: Any) -> str:
    """Hold an election in which only ada votes, and return its report."""
    net.nodes[0].cli("election", "create", "--as", "ada", "--title", "Colour", "--method",
                     "approval", "--option", "Red", "--option", "Blue", expect=0)
    net.wait_state(2, "voting")
    net.nodes[0].cli("election", "vote", "2", "Red", "--as", "ada", expect=0)
    net.end_vote(2)
    net.wait_state(2, "passed")
    return str(plain(net, "election", "show", "2"))


@pytest.mark.slow
def test_a_lost_reading_stops_no_grant(context: Context) -> None:
    """The chain replaces the newest reading's block. Holders still link and revoke keys."""
    clock = SharedClock(context)
    with token_chain(context) as chain, contextlib.closing(RpcProxy(chain.url)) as proxy:
        token = Token(chain)
        ada, ben = (token.fund(Wallet(name), 50) for name in ("ada", "ben"))
        chain.finalise()
        net = start_network(context, token, clock=clock, params=[*STEPPED, "power.outage_ms=3000"])
        node = net.nodes[0]
        use_endpoints(node, chain.url, proxy.url)
        first = link(net, ada).data["reading"]
        block = hex(int(next_reading(net, chain)["block"]))
        chain.finalise()
        proxy.lie = lambda method, params, result: (
            {**result, "hash": "0x" + word(1)}
            if method == "eth_getBlockByNumber" and params[0] == block else result)
        wait_until("the reading is lost", 120, lambda: node.cli(
            "power", "request", "ada", "--timeout", "2").code == 0)
        expect("the fallback", node.rpc("power.get")["fallback"], first)
        assert node.cli("power", "revoke", "ada", expect=0).data["revoked"]
        expect_in("power: unknown", plain(net, "power", "link", "phone", "--evm", "ada-wallet"))
        expect("a new holder's reading", link(net, ben).data["reading"], first)


@pytest.mark.slow
def test_an_upgrade_lifts_the_configured_supply(context: Context) -> None:
    """Protocol version 11 admits a refused holder to a vote that is already open."""
    clock = SharedClock(context)
    with token_chain(context) as chain:
        token = Token(chain, "CompoundToken", 0)
        ada = token.fund(Wallet("ada"), 30)
        chain.finalise()
        net = start_network(context, token, clock=clock, params=[
            "protocol=10", *STEPPED, "technical.delay_ms=0", "technical.voting_ms=600000",
            "technical.late_window_bp=0", "technical.timelock_ms=0", "halt.min_ms=86400000"])
        node, ben = net.nodes[0], token.fund(Wallet("ben"), 70)
        next_reading(net, chain)
        link(net, ada)
        net.wait_state(net.propose("ada"), "voting")
        expect_in("above_supply", link(net, ben, code=REFUSED).out)
        expect_in("propose power.supply=100", plain(net, "chain", "doctor", code=CHECK_FAILED))
        expect_in("keeps no history of its supply", node.cli(
            "power", "verify", "1", "--endpoint", chain.url, expect=CHECK_FAILED).out)
        upgrade(net)
        node.cli("power", "link", "phone", "--evm", "ben-wallet", expect=0)
        node.cli("vote", "1", "against", "--as", "phone", expect=0)
        expect("the ballot", weights(net, 1)["against"], 70)
        token.mint(ben, 5)
        expect("the next base", next_reading(net, chain)["base"], "105")


def upgrade(net: Any) -> None:
    node = net.nodes[0]
    number = node.cli("proposal", "submit", "--as", "ada", "--type", "technical", "--title", "Next",
                      "--action", f"upgrade 11 {BUILD} {node.height() + 80}",
                      expect=0).data["proposal"]
    net.wait_state(number, "voting")
    node.cli("vote", str(number), "for", "--as", "ada", expect=0)
    net.end_vote(number)
    net.wait_state(number, "executed")
    wait_until("the version is active", 120,
               lambda: node.rpc("network.get")["protocol"] == 11)
