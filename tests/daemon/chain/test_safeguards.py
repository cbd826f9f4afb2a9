"""What keeps money safe when calls fail, and keys are stolen or lost; skipped
where there is no anvil."""

import json
import os

import pytest

from lib import invariants
from lib.assertions import expect, expect_in
from lib.clock import Clock
from lib.decisions import (FRIEND, OTHER, PARAMS, call, decide, execution, open_chains,
                           propose, vote_for)
from lib.evm import COIN, IMPLEMENTATION
from lib.metrics import wait_for
from lib.network import Failure, refuses, wait_until
from lib.output import plain
from lib.payments import EXECUTE, GWEI, SETTLED, node_secret, without_events
from lib.providers import behind, use
from lib.relaying import known, pay, status, wait_batch

pytestmark = pytest.mark.idle

DAY_S = 86400
QUICK = PARAMS + [
    f"{kind}.{name}={value}"
    for kind in ("technical", "constitutional", "treasury", "emergency")
    for name, value in (("delay_ms", 1500), ("voting_ms", 7000))] + [
    f"execution.window_ms={365 * DAY_S * 1000}", "anchor.checkpoints=10000"]
COUNCIL = ["alice_whale", "bob_dev", "grace_investor"]
BATCH = "(uint64,uint64,uint64,bool,(address,uint256,bytes,uint64,bytes32)[])"
THIEF = "0x0000000000000000000000000000000000000bad"
# Code that reverts, and code that does nothing.
REFUSING, WILLING = "0x5f5ffd", "0x00"
ZEROS = "0x" + "00" * 32
USAGE = 3


def network(context, validators=2, **options):
    net = context.network(chains=1, params=QUICK, validators=validators,
                          **options)
    for node in net.nodes:
        use(node, stagger_ms=1000)
    open_chains(net)
    return net, net.nodes[0], net.chains[0]


def funded_key(net, name):
    address = net.cli("key", "new", name, "--evm", expect=0).data["address"]
    net.chains[0].rpc("anvil_setBalance", address, hex(COIN))
    return address


def new_terms(node, *words, more=()):
    return ("constitutional", "Terms", [*more, *node.cli(
        "chain", "terms", *words, expect=0).data["actions"]])


def passed(net, proposals):
    numbers = propose(net, proposals)
    vote_for(net, numbers)
    return numbers


def later(chain, seconds):
    chain.rpc("evm_increaseTime", seconds)
    chain.rpc("evm_mine")


def wait_problem(net, number, words):
    return wait_batch(net, number, f"says {words!r}", lambda row: words in (
        row["relay"] or {}).get("problem", ""))


def wait_held(net, number):
    return wait_batch(net, number, "is held", lambda row: (
        row["relay"] or {}).get("held_until_ms"))


@pytest.mark.slow
def test_safeguards_failing_for_a_while(context):
    """A payment that fails is tried until it works, an emergency overtakes it,
    and one that fails for all of its time ends with the reason"""
    net, node, main = network(context)
    decide(net, [new_terms(node, "--retry", "1h", more=[call(
        main, main.gateway, "allowEmergency(address,bytes4,bool)",
        main.parameters, main.cast("sig", "pause()"), "true")])])
    main.rpc("anvil_setCode", FRIEND, REFUSING)
    first, = passed(net, [pay(main, FRIEND, 7)])
    wait_problem(net, first, "it fails now, and is tried for")
    never, = passed(net, [pay(main, OTHER, 10 ** 30)])
    decide(net, [("emergency", "Pause", [
        call(main, main.parameters, "pause()")])], voters=["alice_whale"])
    expect("paused, and paid", (main.call(main.parameters, "paused()(bool)"),
                                main.balance(FRIEND)), ("true", 0))
    wait_problem(net, never, "it waits for batch 1")
    main.rpc("anvil_setCode", FRIEND, WILLING)
    wait_problem(net, never, "more: InsufficientBalance")
    later(main, 3600)
    net.wait_state(never, "execution-failed", seconds=90)
    net.wait_state(first, "executed")
    expect("what was paid", main.balance(FRIEND), 7)
    expect("that events seemed to be missing", "left out" in node.log(), False)
    invariants.same_state_root(net.nodes)


@pytest.mark.slow
def test_safeguards_emergencies_in_order(context):
    """Of two emergencies for one contract the later is not signed before the
    earlier is there"""
    net, node, main = network(context, validators=1)
    functions = ("pause()", "unpause()")
    decide(net, [("constitutional", "Allow", [
        call(main, main.gateway, "allowEmergency(address,bytes4,bool)",
             main.parameters, main.cast("sig", function), "true")
        for function in functions])])
    main.rpc("evm_setIntervalMining", 0)
    for function in functions:
        number, = decide(net, [("emergency", function, [
            call(main, main.parameters, function)])], "queued", ["alice_whale"])
    expect("its state", wait_problem(
        net, number, "not signed before batch 1")["state"], "signing")
    main.rpc("evm_setIntervalMining", 1)
    net.wait_state(number, "executed", node, seconds=90)
    expect("paused", main.call(main.parameters, "paused()(bool)"), "false")


def test_safeguards_held(context):
    """Payments beyond the limit wait on the chain while small ones pass; the
    council stops one, the validators another, and a third is made in its time,
    by other validators than those who signed it"""
    net, node, main = network(
        context, council=f"threshold=3 delayed=2 {','.join(COUNCIL)}")
    limit = ["--limit", "coin=10", "--limit", "stake=any"]
    refuses(node.cli, [(["chain", "terms", *limit], USAGE, "linked no address")])
    for member in COUNCIL:
        guard = funded_key(net, f"{member}_evm")
        node.cli("key", "link", member, "--evm", f"{member}_evm", expect=0)
    terms, = decide(net, [new_terms(node, *limit)])
    expect_in(guard, execution(net, terms)["calls"][-1]["words"])
    expect_in("2 of these may stop", plain(net, "chain", "terms"))
    made, stopped, cancelled, small = passed(
        net, [pay(main, FRIEND, amount) for amount in (100, 200, 400, 5)])
    shown = node.rpc("action.simulate", proposal=made)
    expect("what voters are told", (shown["ok"], shown["held"]), (True, True))
    nonce = {n: wait_held(net, n)["nonce"] for n in (made, stopped, cancelled)}
    expect_in("held until", plain(net, "execution", "list"))
    stop = ["chain", "stop", nonce[stopped], "--from"]
    refuses(node.cli, [([*stop, "faucet"], USAGE, "no guard's")])
    expect("whether it is held after one guard, and after two", [
        node.cli(*stop, f"{member}_evm", expect=0).data["still_held"]
        for member in COUNCIL[:2]], [True, False])
    for each in net.nodes:
        each.cli("execution", "cancel", str(main.id), nonce[cancelled],
                 expect=0)
    for number in (stopped, cancelled):
        net.wait_state(number, "expired", seconds=90)
    net.wait_state(small, "executed")
    wait_for(node, "what is held is not overdue", lambda m: (
        m["governance_proposals:queued"], m["governance_executions_due"]) == (1, 0))
    decide(net, [("constitutional", "Weight",
                  [f"validators add {node.node_id} 110"])])
    wait_until("the gateway has turned", 60,
               lambda: main.call(main.gateway, "epoch()(uint64)") == 2, 1)
    for each in net.nodes:
        each.kill()
        each.start()
    expect("what was paid so far", main.balance(FRIEND), 5)
    later(main, 2 * DAY_S)
    net.wait_state(made, "executed", seconds=90)
    expect("what was paid", main.balance(FRIEND), 105)
    for words in ("ALARM", "left out"):
        expect(words, words in node.log(), False)
    invariants.same_state_root(net.nodes)


def certificate(net, digest):
    """With all validators' keys, and no program of ours."""
    keys = sorted((status(node)["signer"][2:].lower(),
                   node_secret(node, "chain")) for node in net.nodes)
    members = "".join(f"{address}{100:024x}" for address, _ in keys)
    signed = "".join(net.chains[0].sign(secret, bytes.fromhex(digest[2:])).hex()
                     for _, secret in keys)
    return f"(0x{members},{2 ** len(keys) - 1},0x{signed})"


def steal(net, amount, stake=0):
    """Coins and micro-tokens; the chain batch."""
    main, = net.chains
    calls = ",".join(
        f"({target},0,{main.cast('calldata', function, THIEF, number)},200000,"
        f"{ZEROS})" for target, function, number in (
            (main.treasury, "sendNative(address,uint256)", amount),
            (main.vault, "release(address,uint64)", stake)))
    batch = (f"(1,{main.call(main.gateway, 'nextNonce()(uint64)')},{2 ** 40},"
             f"false,[{calls}])")
    main.send(main.gateway, EXECUTE, batch, certificate(net, main.call(
        main.gateway, f"batchDigest({BATCH})(bytes32)", batch)))
    return batch


def forge_anchor(net, height):
    main, = net.chains

    def hashed(kind, *words):
        return main.cast("keccak", main.cast("keccak", kind) + "".join(
            word[2:].rjust(64, "0") for word in words))
    domain = hashed("EIP712Domain(string name,string version,uint256 chainId,"
                    "address verifyingContract)",
                    main.cast("keccak", "BCAI Governance"),
                    main.cast("keccak", "1"), hex(main.id), main.gateway)
    anchor = hashed("Anchor(uint64 epoch,uint64 height,bytes32 checkpoint,"
                    "bytes32 stateRoot,bytes32 outcomeRoot)",
                    "0x1", hex(height), *[ZEROS] * 3)
    main.send(main.gateway, "anchor(uint64,bytes32,bytes32,bytes32,(bytes,"
              "uint256,bytes))", height, *[ZEROS] * 3, certificate(
                  net, main.cast("keccak", f"0x1901{domain[2:]}{anchor[2:]}")))


def test_safeguards_stolen_keys(context):
    """A thief with all keys gets no more than the limit: nodes raise the alarm
    and cancel what is held, a guard does when they are down, and a decision
    whose nonce he took is not called executed. Stake that he left can leave"""
    net, node, main = network(context)
    guard = funded_key(net, "guard")
    decide(net, [new_terms(node, "--limit", "coin=10", "--delay", "1d",
                           "--retry", "1h", "--guards", guard,
                           "--limit", "stake=9e18")])
    steal(net, COIN)
    wait_until("it is cancelled", 90, lambda: [
        row["state"] for row in node.rpc("execution.list")["executions"]
        if row["foreign"]] == ["cancelled"], 0.5)
    expect_in("are stolen", status(node)["problem"])
    expect("health", node.rpc("node.health")["healthy"], False)

    main.rpc("anvil_setCode", FRIEND, REFUSING)
    ours, = passed(net, [pay(main, FRIEND, 1)])
    wait_problem(net, ours, "it fails now")
    steal(net, 6, stake=3)
    following, = passed(net, [pay(main, OTHER, 2)])
    expect_in("NonceTaken", net.wait_state(ours, "execution-failed",
                                           seconds=90)["reason"])
    net.wait_state(following, "executed", seconds=90)
    total = str(main.call(main.vault, "total()(uint64)"))
    wait_until("the sums agree", 60, lambda: status(node)["vault"] == {
        "state": total, "contract": total, "equal": True}, 0.5)
    expect("an alarm of the vault", "ALARM: the vault" in node.log(), False)
    invariants.same_state_root(net.nodes)

    for each in net.nodes:
        main.rpc("anvil_setBalance", status(each)["payer"]["address"], "0x0")
    batch = steal(net, COIN)
    for each in net.nodes:
        each.stop()
    alone = ["--gateway", main.gateway, "--endpoint", main.url,
             "--chain", str(main.id)]
    expect("held", net.cli("chain", "terms", *alone, expect=0).data["held"],
           "1")
    main.rpc("anvil_setNextBlockBaseFeePerGas", hex(2000 * GWEI))
    net.cli("chain", "stop", "all", "--from", "guard", "--fee-cap-gwei", "5000",
            *alone, expect=0)
    later(main, DAY_S)
    main.send(main.gateway, f"executeQueued({BATCH})", batch)
    expect("what he has", main.balance(THIEF), 6)


@pytest.mark.slow
def test_safeguards_hidden_digest(context):
    """End points that leave out which batch was settled do not make a thief's
    pass for ours: nothing is reported until a receipt names it"""
    net, node, main = network(context, validators=1)
    point, = behind(net, "plain")
    in_logs = without_events(main, SETTLED[1])

    def in_receipts_too(value):
        receipt = value.get("result")
        if not isinstance(receipt, dict) or "logs" not in receipt:
            return in_logs(value)
        logs = in_logs({"result": receipt["logs"]})["result"]
        return {**value, "result": {**receipt, "logs": logs}}

    point.lie = in_logs
    decide(net, [new_terms(node, "--retry", "1h")])
    main.rpc("anvil_setCode", FRIEND, REFUSING)
    ours, = passed(net, [pay(main, FRIEND, 1)])
    wait_problem(net, ours, "it fails now")
    point.lie = in_receipts_too
    steal(net, 6)
    wait_until("it is said what the end point does", 60, lambda: "which batch "
               "was settled" in (status(node)["problem"] or ""), 0.5)
    expect("its state", node.rpc("proposal.get", proposal=ours)["state"],
           "queued")
    point.lie = in_logs
    expect_in("NonceTaken", net.wait_state(ours, "execution-failed",
                                           seconds=90)["reason"])


@pytest.mark.slow
def test_safeguards_forged_anchors(context):
    """Anchors of a thief, at the height of ours or beyond all, are not confirmed
    and are told of, also after a start, until a vote drops them"""
    net, node, main = network(context, validators=1)
    payer = status(node)["payer"]["address"]
    main.rpc("anvil_setBalance", payer, "0x0")
    decide(net, [("technical", "Something to anchor", [])], "passed")
    ours, = wait_until("there is an anchor", 60,
                       lambda: node.rpc("anchor.list")["anchors"], 0.5)
    heights = (int(ours["height"]), 10 ** 9)
    for height in heights:
        forge_anchor(net, height)
    wait_until("both are told of", 60, lambda: all(
        f"took anchor {height}," in node.log() for height in heights), 0.5)
    expect("where ours is said to stand", node.rpc("anchor.status")["block"],
           None)
    main.rpc("anvil_setBalance", payer, hex(COIN))
    use(node)
    wait_until("it is told again", 60,
               lambda: "dropAnchor" in status(node)["problem"], 0.5)
    number, = decide(net, [("constitutional", "Drop", [
        call(main, main.gateway, "dropAnchor(uint64,uint64)", height, 0)
        for height in heights])])
    expect("what is left to say", status(node)["problem"], "")
    wait_until("anchors go on", 90, lambda: node.cli(
        "anchor", "prove", str(number)).code == 0, 1)


def test_safeguards_lost_keys(context):
    """A recovery set that speaks while validators can is told of and overruled
    by their next certificate; when half of the keys are lost it gives the
    gateway to their new ones, and payments go on"""
    net, node, main = network(context, clock=Clock(context))
    for name in ("notary", "auditor", "bank"):
        funded_key(net, name)
    decide(net, [new_terms(node, "--recovery", "notary, auditor, bank",
                           "--silence", "30d", "--notice", "7d")])
    others = os.path.join(context.folder, "others.csv")
    with open(others, "w") as file:
        file.write(f"  {THIEF},1\n")

    def recover(key, *words):
        return node.cli("chain", "recover", "--from", key, *words,
                        expect=0).data["state"]
    coup = ["--members", others, "--epoch", "5", "--gateway", main.gateway,
            "--endpoint", main.url, "--chain", str(main.id)]
    refuses(node.cli, [
        (["chain", "recover", "--from", "bank", *coup], 1, "may speak from"),
        (["chain", "recover", "--from", "faucet", *coup], USAGE, "not of the"),
        (["chain", "recover", "--from", "bank"], USAGE, "no newer")])

    def wait_anchored(number):
        wait_until("nothing is on its way", 90, lambda: node.cli(
            "anchor", "prove", str(number)).code == 0, 1)
    wait_anchored(1)
    later(main, 30 * DAY_S)
    expect("states", [recover(key, *coup) for key in ("notary", "bank")],
           ["wanted", "notice"])
    wait_until("it is told", 60,
               lambda: "recovery set has named" in status(node)["problem"])
    net.move_on(7 * DAY_S)
    wait_until("the anchor of an idle week has ended it", 60, lambda: main.call(
        main.gateway, "recoveryFrom()(uint64)") == 0, 1)

    loser = net.nodes[1]
    keys = os.path.join(loser.folder, "keys")
    loser.stop()
    os.remove(os.path.join(keys, "chain.key"))
    new = net.cli("--keys", keys, "key", "new", "chain", "--evm",
                  expect=0).data["address"]
    loser.start()
    wait_until("there is a rotation", 60, lambda: status(node)["rotations"])
    net.move_on(610)
    wait_until("the new address counts", 60, lambda: new in known(node))
    number, = passed(net, [pay(main, FRIEND, 7)])
    wait_problem(net, number, "chain recover")
    later(main, 30 * DAY_S)
    expect("states", [recover("auditor"), recover("bank")],
           ["wanted", "notice"])
    refuses(node.cli, [(["chain", "recover", "--from", "bank"], 1,
                        "notice lasts until")])
    later(main, 7 * DAY_S)
    expect("state", recover("faucet", "--fee-cap-gwei", "50"), "recovered")
    net.wait_state(number, "executed", seconds=90)
    expect("what was paid", main.balance(FRIEND), 7)
    expect("what is left to say", status(node)["problem"], "")
    invariants.same_state_root(net.nodes)


@pytest.mark.slow
def test_safeguards_proxy(context):
    """A call of a stranger's proxy is bound to the implementation of its
    submission: with another one, before or after the signatures, it is
    cancelled and not sent. A vote sweeps the vault"""
    net, node, main = network(context)
    early, late, same = (f"0x{byte * 20}" for byte in ("a1", "a2", "a3"))

    def point(proxy, code):
        main.rpc("anvil_setCode", proxy, WILLING)
        main.rpc("anvil_setStorageAt", proxy, IMPLEMENTATION,
                 "0x" + code[2:].rjust(64, "0"))

    def payers_have(wei):
        for each in net.nodes:
            main.rpc("anvil_setBalance", status(each)["payer"]["address"],
                     hex(wei))
    for proxy in (early, late, same):
        point(proxy, FRIEND)
    main.send(main.token, "transfer(address,uint256)", main.vault, 9)
    payers_have(0)
    numbers = propose(net, [
        *(("treasury", "Call", [call(main, proxy, "f()", value=1)])
          for proxy in (early, late, same)),
        ("constitutional", "Sweep", [call(
            main, main.vault, "sweep(address,address,uint256)", main.token,
            OTHER, 9)])])
    point(early, THIEF)
    vote_for(net, numbers)
    expect_in(FRIEND, json.dumps(node.rpc(
        "proposal.get", proposal=numbers[2])["actions"]).lower())
    wait_batch(net, numbers[1], "is signed", lambda b: b["state"] == "certified")
    # The proposals were submitted concurrently, so this one may pass later.
    wait_batch(net, numbers[0], "exists", lambda b: True)
    expect("the other", execution(net, numbers[0])["state"], "signing")
    point(late, THIEF)
    for each in net.nodes:
        wait_until("it is seen", 60, lambda each=each:
                   f"behind {late}" in each.log().lower(), 0.5)
    payers_have(COIN)
    for number, state in zip(numbers, ["expired"] * 2 + ["executed"] * 2):
        net.wait_state(number, state, seconds=90)
    expect("who was called", [main.balance(proxy)
                              for proxy in (early, late, same)], [0, 0, 1])
    expect("what was swept", main.tokens(OTHER), 9)


def test_safeguards_deployed(context):
    """A recovery set is fixed at deployment, the vault of a second chain is
    closed, and terms that would do harm are refused with the cause"""
    net = context.network(chains=2, validators=1)
    node, (main, second) = net.nodes[0], net.chains
    open_chains(net)
    funded_key(net, "deployer")
    deploy = ["chain", "deploy", "--endpoint", main.url, "--payer", "deployer",
              "--token", main.token, "--second-chain", "--config",
              os.path.join(context.folder, "config.yaml")]
    made = node.cli(*deploy, "--recovery", f"threshold=2 {FRIEND};{OTHER}",
                    "--silence", "90d", "--notice", "10d", "--retry", "2h",
                    "--fee-cap-gwei", "50", expect=0).data["contracts"]
    terms = main.cast("call", made["gateway"], "terms()((uint32,uint32,uint32,"
                      "uint32,address[],uint8,address[],uint8))").lower()
    for words in ("(7200, 0, 7776000", " 864000", f"[{OTHER}, {FRIEND}], 2)"):
        expect_in(words, terms)
    for chain, vault in ((main, made["vault"]), (second, second.vault)):
        try:
            said = chain.cast("call", vault, "fund(uint256)", COIN)
        except Failure as refusal:
            said = str(refusal)
        expect_in(chain.cast("sig", "NoStakeOnThisChain()"), said)
    refuses(node.cli, [([*deploy, "--recovery", FRIEND], USAGE, "other terms")] + [
        (["chain", "terms", *words], USAGE, says) for *words, says in [
            ("--limit", "coin=1", "no council"),
            ("--limit", "coin=1,5", "neither any nor"),
            ("--limit", "coin=1e40", "neither any nor"),
            ("--limit", "gold=1", "is not coin"),
            ("--limit", "token=1", "--limit", f"{main.token}=2", "twice"),
            ("--delay", "1h", "--guards", "none", "expires after"),
            ("--limit", "coin=1", "--delay", "none", "do nothing without"),
            ("--delay", "8d", "to 7d"),
            ("--retry", "60", "not a time"),
            ("--silence", "60d", "name one"),
            ("--recovery", FRIEND, "--silence", "6m", "30d to"),
            ("--recovery", f"{FRIEND},{FRIEND}", "twice"),
            ("--recovery", "", "0 are named"),
            ("--recovery", FRIEND[:-1], "neither an address"),
            ("--recovery", f"threshold=1 {FRIEND},{OTHER}", "more than half")]])
