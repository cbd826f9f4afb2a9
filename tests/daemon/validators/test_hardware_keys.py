"""Keys in a PKCS#11 token. The tests with a chain are skipped without anvil."""

import os
import pathlib
import shutil
import subprocess

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import network, wait_final, wait_outcome
from lib.decisions import FRIEND, decide, propose, vote_for
from lib.network import CommandLine, refuses, wait_until
from lib.relaying import known, pay
from lib.softhsm import COUNT_LOW, FINAL_TRY, LOCKED, PIN, Token, uri
from lib.validators import of_node, wait_checkpoint

pytestmark = pytest.mark.idle


def own(node, *words, **options):
    """Run a command on a node's own data directory and keys."""
    return node.cli("--data-dir", node.folder, "--keys",
                    os.path.join(node.folder, "keys"), *words, **options)


def wait_row(node, ok, text):
    wait_until(f"health reports: {text}", 120, lambda: any(
        row["name"] == "chain keys" and row["ok"] == ok and text in row["text"]
        for row in node.rpc("node.health")["checks"]), 0.2)


def wait_alert(node, firing):
    wait_until(f"the alert is firing: {firing}", 120, lambda: firing == any(
        row["name"] == "HardwareKeyFailing" and row["state"] == "firing"
        for row in node.rpc("node.alerts")["alerts"]), 0.2)


def wait_signer(node, address):
    wait_final(node.network, "the new key is the signer", lambda: known(node) == {address})


def rotate_into(node, key):
    wait_signer(node, own(node, "key", "rotate", "chain", "--pkcs11", key, expect=0).data["address"])


def test_token_refusals(context):
    """Unusable URIs and keys are refused, and so is a signature by another key."""
    token = Token(context)
    keys = os.path.join(context.folder, "keys")
    cli = CommandLine(context.build, keys).cli
    ann, chain = token.generate("ann", "edwards25519"), token.generate("chain", "secp256k1")
    cli("key", "attach", "ann", ann, expect=0)
    cli("key", "attach", "chain", chain, expect=0)
    cli("key", "check", "chain", expect=0)
    expect("the list", [row["pkcs11_uri"] for row in cli("key", "list").data], [ann, chain])
    attach = ["key", "attach"]
    refuses(cli, [
        ([*attach, "node", chain], 3, "must be Ed25519"),
        ([*attach, "x", ann, "--move"], 3, "apply only"),
        (["key", "import", "node", f"{keys}/ann.key"], 3, "needs a transport key"),
        ([*attach, "x", chain], 3, "can only be"),
        ([*attach, "payer", ann], 3, "EVM key in a file"),
        ([*attach, "chain", ann], 3, "must be secp256k1"),
        ([*attach, "chain", chain], 1, "already exists"),
        ([*attach, "x", token.generate("nist", "prime256v1")], 3, "neither"),
        ([*attach, "x", "ann"], 3, "is invalid"),
        ([*attach, "x", uri("x" * 200)], 3, "too long"),
        ([*attach, "x", f"{ann}&pin-value=1"], 3, "pin-value"),
        ([*attach, "x", f"{ann}&module-path={keys}/x.so"], 3, "module-path"),
        ([*attach, "x", ann.replace("token=gov;", "")], 3, "token or serial"),
        ([*attach, "x", ann.replace(";object=ann", "")], 1, "more than one"),
        ([*attach, "x", ann + "-absent"], 1, "not registered"),
        (["key", "export", "ann", "--yes"], 3, "PKCS#11"),
        (["key", "passwd", "chain", "--remove"], 3, "no passphrase"),
        (["key", "rotate", "chain"], 3, "--pkcs11"),
        (["key", "rotate", "chain", "--pkcs11", chain], 3, "is or was")])
    for name, curve in (("ann", "edwards25519"), ("chain", "secp256k1")):
        token.delete(name)
        token.generate(name, curve)
        refuses(cli, [(["key", "check", name], 1, "invalid signature")])


def test_token_is_not_locked(context):
    """A passphrase is never tried as a PIN, and the final attempt is never used."""
    token = Token(context)
    cli = CommandLine(context.build, os.path.join(context.folder, "keys")).cli
    cli("key", "attach", "ann", token.generate("ann", "edwards25519", "--always-auth"), expect=0)
    usual = token.flags()
    token.write_pin("wrong-pin")
    for flags, environment, text, added in (
            (0, {"BCAI_GOV_PIN_FILE": "", "BCAI_GOV_PASSPHRASE": "other"}, "no PIN", 0),
            (FINAL_TRY, {}, "would lock", 0), (LOCKED, {}, "is locked", 0),
            (0, {}, "rejected the PIN", COUNT_LOW)):
        token.set_flags(usual | flags)
        expect_in(text, cli("key", "check", "ann", environment=environment).out)
        expect("the token's flags", token.flags(), usual | flags | added)


def test_token_signs_for_council_and_owner(context):
    """The network accepts a council act, a link and a key replacement that a token has signed."""
    token = Token(context)
    keys = os.path.join(context.folder, "keys")
    ann = CommandLine(context.build, keys).cli(
        "key", "attach", "ann", token.generate("ann", "edwards25519"), expect=0).data["public_key"]
    net = context.network(validators=1, observers=1, council=f"threshold=1 {ann}",
                          params=["consensus.heartbeat_ms=100"])
    old, new = net.nodes
    net.cli("key", "import", "ann", f"{keys}/ann.key", expect=0)
    old.cli("stake", "transfer", ann, "1000", "--as", "henry_dao", expect=0)
    act = ["council", "act", "--as", "ann", "--title", "Slower", "--action",
           "parameter proposal.max_open=4", "--revert", "parameter proposal.max_open=3"]
    token.plug(False)
    refuses(old.cli, [(act, 1, "not present")])
    token.plug(True)
    old.cli(*act, expect=0)
    net.cli("key", "attach", "owner", token.generate("owner", "edwards25519"), expect=0)
    net.cli("key", "attach", "chain", token.generate("chain", "secp256k1"), expect=0)
    old.cli("key", "link", "ann", "--evm", "chain", expect=0)
    wait_checkpoint(old, new)
    of_node(net, old, "declare", "--owner", "owner", expect=0)
    of_node(net, new, "replace-key", old.node_id, "--as", "henry_dao", "--owner", "owner", expect=0)


def test_token_key_stays_with_the_validator(context):
    """Backups and exports contain the reference to the token, and report that they lack the
    secret. The daemon refuses such a reference as its node key."""
    token = Token(context)
    net = context.network(validators=1)
    node = net.nodes[0]
    node.stop()
    own(node, "key", "attach", "chain", token.generate("old", "secp256k1"), expect=0)
    own(node, "key", "rotate", "chain", "--pkcs11", token.generate("new", "secp256k1"), expect=0)
    expect_in("does not contact the token", own(node, "doctor").err)
    secret = {"BCAI_GOV_PASSPHRASE": "correct horse"}
    for write, read in (("backup create --with-keys", "restore"),
                        ("validator export", "validator import")):
        target = os.path.join(context.folder, write.split()[0])
        done = own(node, *write.split(), f"{target}.file", environment=secret, expect=0)
        expect_in("does not contain its secret", done.err)
        done = net.cli("--data-dir", target, *read.split(), f"{target}.file",
                       environment=secret, expect=0)
        expect_in("needs that token", done.err)
        rows = net.cli("--keys", f"{target}/keys", "key", "list").data
        expect("keys", [row.get("pkcs11_uri") for row in rows], [uri("new"), uri("old"), None])
    done = net.cli("backup", "verify", f"{context.folder}/backup.file", "--with-keys",
                   environment=secret, expect=0)
    expect_in("keys/chain.key refers to a PKCS#11 token", done.err)
    shutil.copy(f"{target}/keys/chain.key", f"{target}/keys/node.key")
    done = subprocess.run([os.path.join(context.build, "bcai-govd"), "--data-dir", target],
                          capture_output=True, text=True, check=False)
    expect(done.stderr, (done.returncode, "needs a transport key" in done.stderr), (78, True))


def test_token_disappears_and_returns(context):
    """Without its token, a validator raises an alert and finalises a vote. The payment follows
    once the token is back and the PIN is right, without a restart."""
    token = Token(context)
    key = token.generate("chain", "secp256k1")
    net = network(context, validators=1)
    node, main = net.nodes[0], net.chains[0]
    rotate_into(node, key)
    wait_row(node, True, "the token signed")
    expect_in("was not contacted", own(node, "config", "check", expect=0).err)
    token.pin.chmod(0o644)
    expect_in("token_pin_file", own(node, "config", "check").data["error"]["message"])
    token.pin.chmod(0o600)
    with token.removed():
        numbers = propose(net, [pay(main, FRIEND, 9)])
        vote_for(net, numbers, None)
        wait_row(node, False, "not present")
        wait_alert(node, True)
        expect("coins", main.balance(FRIEND), 0)
    wait_outcome(net, numbers[0])
    expect("coins", main.balance(FRIEND), 9)
    wait_alert(node, False)

    token.write_pin("wrong-pin")
    numbers = propose(net, [pay(main, FRIEND, 1)])
    vote_for(net, numbers, None)
    wait_row(node, False, "not tried again")
    token.write_pin(PIN)
    wait_outcome(net, numbers[0])


def test_token_hangs_and_is_retired(context):
    """A token that hangs blocks neither the start, nor transactions, nor the shutdown. A retired
    key in a token signs the rotation to a key in a file."""
    token = Token(context)
    key = token.generate("chain", "secp256k1")
    net = network(context, validators=1)
    node, main = net.nodes[0], net.chains[0]
    rotate_into(node, key)
    node.stop()
    token.hang()
    node.start()
    wait_row(node, False, "has not responded")
    propose(net, [pay(main, FRIEND, 1)])
    node.stop()
    token.plug(True)
    file = pathlib.Path(node.folder, "keys", "chain.key")
    file.rename(file.with_name("chain.retired.key"))
    address = own(node, "key", "new", "chain", "--evm", expect=0).data["address"]
    node.start()
    wait_signer(node, address)
    decide(net, [pay(main, FRIEND, 9)])
    expect("coins", main.balance(FRIEND), 9)
