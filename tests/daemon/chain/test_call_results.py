"""Calls that must return true, the defaults that the command line takes from a simulation, and
recipients that it refuses. Skipped without anvil."""

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import verified_network, wait_outcome, wait_status
from lib.output import plain
from lib.decisions import FRIEND, OTHER, execution, vote_for
from lib.safeguards import as_guard, set_delay

pytestmark = pytest.mark.idle

TARGET = "0x0000000000000000000000000000000000005afe"
# Returns the word in storage slot 0.
RETURNS_SLOT = "0x60005460005260206000f3"
RETURNS_NOTHING, REVERTS = "0x00", "0x60006000fd"
MODULE = ("execTransactionFromModule(address,uint256,bytes,uint8)", FRIEND, 5, "0x", 0)
TRANSFER = ("transfer(address,uint256)", FRIEND, 5)
ZERO = "0x" + "00" * 20
PRECOMPILE = f"0x{1:040x}"


def submit(node, action, *options, code=0):
    return node.cli("proposal", "submit", "--as", "henry_dao", "--type", "treasury", "--title",
                    "Call", "--action", action, *options, expect=code)


def returns(chain, word):
    chain.rpc("anvil_setCode", TARGET, RETURNS_SLOT)
    chain.rpc("anvil_setStorageAt", TARGET, "0x0", f"0x{word:064x}")


def call(chain, function, arguments=""):
    return f"call {chain.id} {TARGET} {chain.cast('calldata', *function)} {arguments}"


def trial(node, action):
    """Whether the signed call requires true, and whether its simulation succeeds."""
    data = submit(node, action, "--dry-run").data
    return data["actions"][0].get("require_true", False), data["simulation"]["calls"][0]["ok"]


def test_false_result_is_not_executed(context):
    """A call that returned true when it was proposed fails if it returns false later. Its gas
    and code hash come from the simulation."""
    net, node, main = verified_network(context)
    for word, function, arguments, wanted in (
            (0, MODULE, "", (True, False)),
            (0, MODULE, "returns=any", (False, False)),
            (1, ["f()"], "", (True, True)),
            (0, ["f()"], "sig=f()(uint256)", (False, None)),
            (2, ["f()"], "", (False, True)),
            (2, ["f()"], "sig=f()(bool)", (True, False))):
        returns(main, word)
        expect(f"{function[0]} {arguments} returns {word}",
               trial(node, call(main, function, arguments)), wanted)
    returns(main, 0)
    explicit = f"gas=90000 code={main.code_hash(TARGET)}"
    expect("required results of calls with explicit values", [
        trial(node, call(main, function, explicit))[0] for function in (["f()"], MODULE, TRANSFER)],
        [False, True, True])
    main.rpc("anvil_setCode", TARGET, RETURNS_NOTHING)
    expect("a token without a result", trial(node, call(main, TRANSFER)), (False, True))
    main.rpc("anvil_setCode", TARGET, REVERTS)
    expect_in("needs gas=N", submit(node, call(main, TRANSFER), code=3).data["error"]["message"])
    expect("explicit gas", trial(node, call(main, TRANSFER, "gas=90000")), (True, False))

    returns(main, 1)
    number = submit(node, call(main, MODULE)).data["proposal"]
    action, = node.rpc("proposal.get", proposal=number)["actions"]
    expect("defaults", (action["code_hash"], 150000 < int(action["gas"]) < 200000),
           (main.code_hash(TARGET)[2:], True))
    returns(main, 0)
    vote_for(net, [number])
    wait_outcome(net, number, "execution-failed")
    expect_in("did not return true", execution(net, number)["settled"]["reason"])
    expect_in(f"to {TARGET}", plain(net, "execution", "show", str(number)).lower())

    set_delay(main)
    as_guard(main, "freeze()")
    wait_status(node, "the gateway is frozen", lambda row: "frozen_since_ms" in row)
    expect("frozen", submit(node, f"transfer {main.id} coin {OTHER} 1", "--dry-run").data[
        "simulation"]["frozen"], True)


def test_older_network_is_warned(context):
    """Under protocol version 8 a call is signed without the requirement, a false result is still
    not shown as a success, and payments that would be lost are refused before signing."""
    _, node, main = verified_network(context, "protocol=8")
    returns(main, 0)
    expect("the call", trial(node, call(main, MODULE)), (False, False))
    expect_in("chain upgrade", submit(node, call(main, MODULE), "--dry-run").err)
    for asset, to in (("coin", ZERO), (main.token, main.token), (main.token, main.vault),
                      ("coin", main.parameters), ("coin", PRECOMPILE)):
        expect(to, submit(node, f"transfer {main.id} {asset} {to} 1", code=1).data["error"]["name"],
               "unusable_recipient")
    for words in (("withdraw", main.parameters), ("withdraw", PRECOMPILE),
                  ("transfer", "00" * 12 + FRIEND[2:])):
        expect(words[0], node.cli("stake", *words, "100", "--as", "alice_whale",
                                  expect=1).data["error"]["name"], "unusable_recipient")
    for to, name in ((main.gateway, "the gateway"), (main.treasury, "the network's own treasury")):
        expect_in(f"warning: action 1 pays to {name}",
                  submit(node, f"transfer {main.id} coin {to} 1", "--dry-run").err)
        expect_in(f"warning: the withdrawal goes to {name}", node.cli(
            "stake", "withdraw", to, "100", "--as", "alice_whale", "--dry-run", expect=0).err)
