"""Safeguards that protect funds when calls fail and when keys are stolen or lost.
Skipped without anvil."""

import json
import os

import pytest

from lib import invariants
from lib.assertions import expect, expect_in
from lib.chain_network import (DAY_S, open_chains, verified_network, wait_anchored, wait_final,
                               wait_outcome, wait_status)
from lib.decisions import FRIEND, OTHER, call, decide, execution, passed, propose, vote_for
from lib.evm import COIN, IMPLEMENTATION
from lib.gateway_calls import later, typed_digest
from lib.metrics import wait_for
from lib.network import Failure, refuses, wait_until
from lib.output import plain
from lib.payments import EXECUTE, GWEI, SETTLED, node_secret, without_events
from lib.providers import behind, use
from lib.relaying import known, pay, status, wait_batch, wait_delayed, wait_problem

pytestmark = pytest.mark.idle

COUNCIL = ["alice_whale", "bob_dev", "grace_investor"]
BATCH = "(uint64,uint64,uint64,bool,(address,uint256,bytes,uint64,bytes32)[])"
THIEF = "0x0000000000000000000000000000000000000bad"
# Code that reverts, and code that does nothing.
REFUSING, WILLING = "0x5f5ffd", "0x00"
ZEROS = "0x" + "00" * 32
USAGE = 3
OMITTED = "omitted contract events"


def network(context, validators=2, **options):
    return verified_network(context, validators=validators, stagger_ms=1000, **options)


def funded_key(net, name):
    address = net.cli("key", "new", name, "--evm", expect=0).data["address"]
    net.chains[0].rpc("anvil_setBalance", address, hex(COIN))
    return address


def new_terms(node, *words, more=()):
    return ("constitutional", "Terms", [*more, *node.cli(
        "chain", "policy", *words, expect=0).data["actions"]])


@pytest.mark.critical
def test_safeguards_retry_failing_payments(context):
    """A failing payment is retried until it succeeds, and an emergency batch overtakes
    it. A payment that fails for two weeks ends with the reason."""
    net, node, main = network(context)
    decide(net, [new_terms(node, "--retry", "1h", more=[call(
        main, main.gateway, "allowEmergency(address,bytes4,bool)",
        main.parameters, main.selector("pause()"), "true")])])
    main.rpc("anvil_setCode", FRIEND, REFUSING)
    first, = passed(net, pay(main, FRIEND, 7))
    wait_problem(net, first, "currently fails and is retried for")
    never, = passed(net, pay(main, OTHER, 10 ** 30))
    decide(net, [("emergency", "Pause", [
        call(main, main.parameters, "pause()")])], voters=["alice_whale"])
    expect("paused, and paid", (main.call(main.parameters, "paused()(bool)"),
                                main.balance(FRIEND)), ("true", 0))
    wait_problem(net, never, "waiting for batch 1")
    main.rpc("anvil_setCode", FRIEND, WILLING)
    failing = wait_problem(net, never, ": InsufficientBalance")
    expect_in("is retried for another", failing["relay"]["problem"])
    later(main, 3600)
    expect("the flag", "set_aside" in failing["relay"], False)
    expect("the flag", wait_problem(net, never, "set aside")["relay"]["set_aside"], True)
    later(main, 14 * 86400)
    wait_outcome(net, never, "execution-failed")
    wait_outcome(net, first)
    expect("what was paid", main.balance(FRIEND), 7)
    expect("that events seemed to be missing", OMITTED in node.log(), False)
    invariants.same_state_root(net.nodes)


def test_safeguards_emergencies_in_order(context):
    """Of two emergency batches for the same contract, the later batch is not signed
    until the earlier batch is executed."""
    net, node, main = network(context, validators=1)
    functions = ("pause()", "unpause()")
    decide(net, [("constitutional", "Allow", [
        call(main, main.gateway, "allowEmergency(address,bytes4,bool)",
             main.parameters, main.selector(function), "true")
        for function in functions])])
    main.rpc("evm_setIntervalMining", 0)
    for function in functions:
        number, = decide(net, [("emergency", function, [
            call(main, main.parameters, function)])], "queued", ["alice_whale"])
    expect("its state", wait_problem(
        net, number, "not signed: waiting for emergency batch 1")["state"], "signing")
    main.rpc("evm_setIntervalMining", 1)
    wait_outcome(net, number)
    expect("paused", main.call(main.parameters, "paused()(bool)"), "false")


def test_safeguards_delay_large_payments(context):
    """The gateway delays payments above the limit and executes small payments. The
    council cancels one delayed payment and the validators another. A third is executed
    after its delay, although the guards have approved a new validator set."""
    net, node, main = network(
        context, council=f"threshold=3 delayed=2 {','.join(COUNCIL)}")
    limit = ["--limit", "coin=10", "--limit", "stake=any"]
    refuses(node.cli, [(["chain", "policy", *limit], USAGE, "has not linked an EVM address")])
    for member in COUNCIL:
        guard = funded_key(net, f"{member}_evm")
        node.cli("key", "link", member, "--evm", f"{member}_evm", expect=0)
    terms, = decide(net, [new_terms(node, *limit)])
    expect_in(guard, execution(net, terms)["calls"][-1]["words"])
    expect_in("any 2 of these can cancel", plain(net, "chain", "policy"))
    made, stopped, cancelled, small = numbers = propose(
        net, [pay(main, FRIEND, amount) for amount in (100, 200, 400, 5)])
    shown = node.rpc("action.simulate", proposal=made)
    expect("what voters are told", (shown["ok"], shown["held"]), (True, True))
    vote_for(net, numbers)
    nonce = {n: wait_delayed(net, n)["nonce"] for n in (made, stopped, cancelled)}
    expect_in("delayed until", plain(net, "execution", "list"))
    stop = ["chain", "stop", nonce[stopped], "--from"]
    refuses(node.cli, [([*stop, "faucet"], USAGE, "not a gateway guard")])
    expect("whether it is held after one guard, and after two", [
        node.cli(*stop, f"{member}_evm", expect=0).data["still_held"]
        for member in COUNCIL[:2]], [True, False])
    for each in net.nodes:
        each.cli("execution", "cancel", str(main.id), nonce[cancelled],
                 expect=0)
    for number in (stopped, cancelled):
        wait_outcome(net, number, "expired")
    wait_outcome(net, small)
    wait_for(node, "what is held is not overdue", lambda m: (
        m["governance_proposals:queued"], m["governance_executions_due"]) == (1, 0))
    decide(net, [("constitutional", "Weight",
                  [f"validators add {node.node_id} 110"])])
    wait_status(node, "the gateway delays the rotation", lambda row: "rotation_from_ms" in row)
    expect("certified and rotated after each guard's approval", [
        (row["certified"], row["rotated"]) for row in (
            node.cli("chain", "approve", "--from", f"{member}_evm", expect=0).data
            for member in COUNCIL[:2])], [(True, False), (True, True)])
    for each in net.nodes:
        each.kill()
        each.start()
    expect("what was paid so far", main.balance(FRIEND), 5)
    later(main, 2 * DAY_S)
    wait_outcome(net, made)
    expect("what was paid", main.balance(FRIEND), 105)
    for words in ("ALARM", OMITTED):
        expect(words, words in node.log(), False)
    invariants.same_state_root(net.nodes)


def test_delay_is_not_overdue_while_the_result_awaits_finality(context):
    """A delayed payment is due from the end of its delay, also after the gateway has paid it.
    Only the chain's clock moves, so that time is still ahead for the node."""
    net, node, main = network(context, validators=1)
    guard = funded_key(net, "guard")
    decide(net, [new_terms(node, "--limit", "coin=10", "--limit", "stake=any", "--guards", guard)])
    number, = passed(net, pay(main, FRIEND, 100))
    wait_delayed(net, number)
    main.rpc("evm_setIntervalMining", 0)
    later(main, 2 * DAY_S)
    wait_until("the payment is sent", 60, lambda: main.rpc("txpool_status")["pending"] != "0x0")
    main.rpc("evm_mine")
    expect("what was paid", main.balance(FRIEND), 100)
    wait_until("the node sees the delay end", 60,
               lambda: not execution(net, number)["relay"].get("held_until_ms"))
    wait_for(node, "the payment is not overdue", lambda m: (
        m["governance_proposals:queued"], m["governance_execution_overdue_seconds"]) == (1, 0))
    main.rpc("evm_setIntervalMining", 1)
    wait_outcome(net, number)


def certificate(net, digest):
    """A certificate signed with all validators' keys, built without the programs under
    test."""
    keys = sorted((status(node)["signer"][2:].lower(),
                   node_secret(node, "chain")) for node in net.nodes)
    members = "".join(f"{address}{100:024x}" for address, _ in keys)
    signed = "".join(net.chains[0].sign(secret, bytes.fromhex(digest[2:])).hex()
                     for _, secret in keys)
    return f"(0x{members},{2 ** len(keys) - 1},0x{signed})"


def steal(net, amount, stake=0):
    """Execute a forged chain batch that takes `amount` wei and `stake` micro-tokens.
    Returns the chain batch."""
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

    digest = typed_digest(
        main, main.gateway, "Anchor(uint64 epoch,uint64 height,bytes32 checkpoint,"
        "bytes32 stateRoot,bytes32 outcomeRoot)", "0x1", hex(height), *[ZEROS] * 3)
    main.send(main.gateway, "anchor(uint64,bytes32,bytes32,bytes32,(bytes,"
              "uint256,bytes))", height, *[ZEROS] * 3, certificate(net, digest))


def test_safeguards_stolen_keys(context):
    """A thief with all chain keys gets no more than the limit. Nodes raise an alarm and
    cancel the delayed batch, and a guard can cancel it while they are down. A proposal
    whose nonce the thief used is not reported as executed, and the ledger still matches
    the vault."""
    net, node, main = network(context)
    guard = funded_key(net, "guard")
    decide(net, [new_terms(node, "--limit", "coin=10", "--delay", "1d",
                           "--retry", "1h", "--guards", guard,
                           "--limit", "stake=9e18")])
    steal(net, COIN)
    wait_final(net, "it is cancelled", lambda: [
        row["state"] for row in node.rpc("execution.list")["executions"]
        if row["foreign"]] == ["cancelled"])
    expect_in("are stolen", status(node)["problem"])
    expect("health", node.rpc("node.health")["healthy"], False)

    main.rpc("anvil_setCode", FRIEND, REFUSING)
    ours, = passed(net, pay(main, FRIEND, 1))
    wait_problem(net, ours, "currently fails")
    steal(net, 6, stake=3)
    following, = passed(net, pay(main, OTHER, 2))
    expect_in("NonceTaken", wait_outcome(net, ours, "execution-failed")["reason"])
    expect_in("another chain batch took its nonce", plain(net, "execution", "show", str(ours)))
    wait_outcome(net, following)
    expect("payments without a proposal", [
        (row["to"].lower(), row["token"], row["amount"])
        for row in node.cli("treasury", expect=0).data["foreign"]], [(THIEF.lower(), None, "6")])
    expect_in("paid with stolen keys", plain(net, "treasury"))
    total = str(main.call(main.vault, "total()(uint64)"))
    wait_status(node, "the sums agree", lambda row: row["vault"] == {
        "state": total, "contract": total, "equal": True})
    expect("an alarm of the vault", "ALARM: the vault" in node.log(), False)
    invariants.same_state_root(net.nodes)

    for each in net.nodes:
        main.rpc("anvil_setBalance", status(each)["payer"]["address"], "0x0")
    batch = steal(net, COIN)
    for each in net.nodes:
        each.stop()
    alone = ["--gateway", main.gateway, "--endpoint", main.url,
             "--chain", str(main.id)]
    expect("held", net.cli("chain", "policy", *alone, expect=0).data["held"],
           "1")
    main.rpc("anvil_setNextBlockBaseFeePerGas", hex(2000 * GWEI))
    net.cli("chain", "stop", "all", "--from", "guard", "--fee-cap-gwei", "5000",
            *alone, expect=0)
    later(main, DAY_S)
    main.send(main.gateway, f"executeQueued({BATCH})", batch)
    expect("what he has", main.balance(THIEF), 6)


def test_safeguards_hidden_digest(context):
    """If an endpoint omits the event that identifies the settled batch, a forged batch
    is not mistaken for the approved batch. No outcome is reported until a receipt
    identifies it."""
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
    ours, = passed(net, pay(main, FRIEND, 1))
    wait_problem(net, ours, "currently fails")
    point.lie = in_receipts_too
    steal(net, 6)
    wait_status(node, "the omission is reported",
                lambda row: "identifies the settled batch" in row["problem"])
    expect("its state", node.rpc("proposal.get", proposal=ours)["state"],
           "queued")
    point.lie = in_logs
    expect_in("NonceTaken", wait_outcome(net, ours, "execution-failed")["reason"])


def test_safeguards_forged_anchors(context):
    """Forged anchors, at the height of a real anchor or far above it, are not
    confirmed. The node reports them, also after a restart, until a proposal drops
    them."""
    net, node, main = network(context, validators=1)
    payer = status(node)["payer"]["address"]
    main.rpc("anvil_setBalance", payer, "0x0")
    decide(net, [("technical", "Something to anchor", [])], "passed")
    ours, = wait_until("there is an anchor", 60,
                       lambda: node.rpc("anchor.list")["anchors"], 0.5)
    heights = (int(ours["height"]), 10 ** 9)
    for height in heights:
        forge_anchor(net, height)
    wait_final(net, "both are reported", lambda: all(
        f"accepted anchor {height}," in node.log() for height in heights))
    expect("where ours is said to stand", node.rpc("anchor.status")["block"],
           None)
    main.rpc("anvil_setBalance", payer, hex(COIN))
    use(node)
    wait_status(node, "the problem is reported again", lambda row: "dropAnchor" in row["problem"])
    number, = decide(net, [("constitutional", "Drop", [
        call(main, main.gateway, "dropAnchor(uint64,uint64)", height, 0)
        for height in heights])])
    expect("what is left to say", status(node)["problem"], "")
    wait_anchored(node, number)


def test_safeguards_lost_keys(context):
    """A recovery that starts while the validators can still sign is reported, and their
    next certificate cancels it. When half of the keys are lost, the recovery set
    installs the new keys and payments resume."""
    net, node, main = network(context)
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
        (["chain", "recover", "--from", "bank", *coup], 1, "cannot start before"),
        (["chain", "recover", "--from", "faucet", *coup], USAGE, "not in the recovery set"),
        (["chain", "recover", "--from", "bank"], USAGE, "already has the network's")])

    wait_anchored(node, 1)
    later(main, 30 * DAY_S)
    expect("states", [recover(key, *coup) for key in ("notary", "bank")],
           ["wanted", "notice"])
    wait_until("the recovery is reported", 60,
               lambda: "recovery set has nominated" in status(node)["problem"])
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
    refuses(node.cli, [(["chain", "recover", "--from", "bank"], 6, "is about to change")])
    net.move_on(610)
    wait_until("the new address counts", 60, lambda: new in known(node))
    expect_in("has not signed the rotation", str(node.cli("chain", "doctor").data))
    number, = passed(net, pay(main, FRIEND, 7))
    wait_problem(net, number, "chain recover")
    later(main, 30 * DAY_S)
    expect("states", [recover("auditor"), recover("bank")],
           ["wanted", "notice"])
    refuses(node.cli, [(["chain", "recover", "--from", "bank"], 1,
                        "notice period ends at")])
    later(main, 7 * DAY_S)
    expect("state", recover("faucet", "--fee-cap-gwei", "50"), "recovered")
    wait_outcome(net, number)
    expect("what was paid", main.balance(FRIEND), 7)
    expect("what is left to say", status(node)["problem"], "")
    invariants.same_state_root(net.nodes)


def test_safeguards_proxy(context):
    """A call to a third-party proxy is bound to the implementation at submission. If
    the implementation changes, before or after signing, the call is cancelled instead
    of sent. A proposal can sweep the vault."""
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
                   f"proxy {late} has implementation" in each.log().lower(), 0.5)
    payers_have(COIN)
    for number, state in zip(numbers, ["expired"] * 2 + ["executed"] * 2):
        wait_outcome(net, number, state)
    expect("who was called", [main.balance(proxy)
                              for proxy in (early, late, same)], [0, 0, 1])
    expect("what was swept", main.tokens(OTHER), 9)


def test_safeguards_deployed(context):
    """Deployment sets the recovery set and closes the vault of a second chain. A
    harmful gateway policy is rejected with the cause, and `chain terms` is an alias of
    `chain policy`."""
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
        expect_in(chain.selector("NoStakeOnThisChain()"), said)
    for options in [], ["--retry", "1m"]:
        expect("the output of the alias", node.cli("chain", "terms", *options, expect=0).data,
               node.cli("chain", "policy", *options, expect=0).data)
    refuses(node.cli, [([*deploy, "--recovery", FRIEND], USAGE, "different gateway policy")] + [
        (["chain", "policy", *words], USAGE, says) for *words, says in [
            ("--limit", "coin=1", "no council"),
            ("--limit", "coin=1,5", "invalid amount"),
            ("--limit", "coin=1e40", "invalid amount"),
            ("--limit", "gold=1", "is not coin"),
            ("--limit", "token=1", "--limit", f"{main.token}=2", "twice"),
            ("--retry", "1h", "expires after"),
            ("--limit", "coin=1tokens", "such as 1.5coins"),
            ("--delay", "1h", "--guards", FRIEND, "--recovery", FRIEND, "disjoint"),
            ("--limit", "coin=1", "--delay", "none", "no effect without"),
            ("--delay", "8d", "and 7d"),
            ("--retry", "60", "not a duration"),
            ("--silence", "60d", "require a recovery set"),
            ("--recovery", FRIEND, "--silence", "6m", "between 30d and"),
            ("--recovery", f"{FRIEND},{FRIEND}", "twice"),
            ("--recovery", "", "has 0 addresses"),
            ("--recovery", FRIEND[:-1], "neither an address"),
            ("--recovery", f"threshold=1 {FRIEND},{OTHER}", "more than half")]])
