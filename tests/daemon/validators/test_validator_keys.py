"""Declaration, replacement and migration of validator keys."""

import os
import shutil
import signal
import stat
import subprocess
import time

import pytest

from lib import chain_network, invariants
from lib.assertions import expect
from lib.decisions import FRIEND, decide, open_chains
from lib.network import Failure, refuses, wait_until
from lib.upgrade import nobody_is_accused
from lib.validators import (decide as decide_validators, expect_role, of_node, open_network,
                            turn, wait_checkpoint)

pytestmark = pytest.mark.idle


def stands_still(net, seconds):
    """Check that no new block is finalised, apart from blocks already in
    progress."""
    since = time.time() + net.ahead
    time.sleep(1 + seconds)
    if any(invariants.has_block_after(node, since) for node in net.alive):
        raise Failure("blocks became final without a quorum")


def lacks_owner(net, node):
    rows = wait_until("doctor passes, which needs a node in sync", 30,
                      lambda: net.cli("--data-dir", node.folder, "doctor", expect=0)).data
    return any(row["name"] == "owner" for row in rows)


def owner_of(node):
    return next(row["owner"] for row in node.rpc("validator.list")["validators"]
                if row["node_id"] == node.node_id)


def test_keys_stolen(context):
    """An owner replaces a stolen validator key without a vote and names the
    next owner in the same signature; the old process keeps running, but its
    votes do not count."""
    net = open_network(context, observers=1)
    thief, new = net.nodes[0], net.nodes[4]
    for name in ("owner", "other"):
        net.cli("key", "new", name, expect=0)
    heir = net.cli("key", "new", "heir", expect=0).data["public_key"]
    wait_checkpoint(thief, new)
    if not lacks_owner(net, thief):
        raise Failure("doctor does not ask a founder for its owner")
    no_point = "02" + "00" * 30 + "01"
    refuses(lambda *words, **options: of_node(net, thief, *words, **options), [
        (["declare", "--owner", no_point], 3, "not a valid public key"),
        (["replace-key", thief.node_id, "--next-owner", no_point], 3, "not a valid public key")])
    of_node(net, thief, "declare", "--owner", "owner", expect=0)
    if lacks_owner(net, thief):
        raise Failure("doctor asks for an owner although one is set")
    place = ["replace-key", thief.node_id, "--as", "henry_dao"]
    refuses(lambda *words, **options: of_node(net, new, *words, **options), [
        (place, 3, "--owner"),
        (place + ["--owner", "other"], 1, "signature"),
        (["replace-key", net.nodes[1].node_id, "--owner", "owner", "--as", "henry_dao"], 1,
         "no owner")])
    thief.signal(signal.SIGSTOP)
    signature = net.cli(
        "validator", "replace-key", thief.node_id, "--offline", new.node_id,
        "--owner", "owner", "--next-owner", "heir", "--genesis-hash",
        new.status()["genesis_hash"], expect=0).data["signature"]
    refuses(lambda *words, **options: of_node(net, new, *words, **options), [
        (place + ["--signature", signature], 1, "signature")])
    of_node(net, new, *place, "--signature", signature, "--next-owner", heir,
            "--valid", "600", expect=0)
    for node in net.nodes[1:]:
        wait_until(f"{node.name} is in epoch 1", 30,
                   lambda node=node: int(node.status()["epoch"]) == 1)
    expect_role(new, "validator")
    expect("the owner", owner_of(new), heir)
    thief.signal(signal.SIGCONT)
    turn(net, 1)
    expect_role(thief, "observer")
    refuses(lambda *words, **options: of_node(net, thief, *words, **options), [
        (["declare"], 1, "permanently replaced"),
        (["leave", "--yes"], 1, "no weight")])
    # A quorum needs three of four validators: the new key counts and the old
    # key does not.
    net.nodes[1].kill()
    net.propose("henry_dao", node=new)
    net.nodes[2].kill()
    stands_still(net, 3)
    for node in net.nodes[1:3]:
        node.start()
    net.propose("alice_whale", node=thief)
    nobody_is_accused(net)
    invariants.same_state_root(net.nodes)


def equal_network(context):
    """One validator with an owner key, and an observer, with one vote per member."""
    net = context.network(validators=1, observers=1, preset="members",
                          voters=[("ana", 1, 0), ("ben", 1, 0)])
    net.cli("key", "new", "owner", expect=0)
    net.propose("ana")
    wait_checkpoint(*net.nodes)
    declared = of_node(net, net.nodes[0], "declare", "--owner", "owner", expect=0)
    return net, declared


def test_keys_one_vote_per_member(context):
    """An owner replaces a node key although no transfer can create the new key's
    account, and that account is not a member."""
    net, declared = equal_network(context)
    old, new = net.nodes
    assert "warning" not in declared.err
    replace = ["replace-key", old.node_id, "--owner", "owner"]
    of_node(net, new, *replace, "--as", "ana", "--dry-run", expect=0)
    refusal = of_node(net, new, "replace-key", old.node_id, "--signature", "11" * 64, "--as", "ana",
                      "--dry-run", expect=1)
    assert refusal.data["error"]["name"] == "bad_signature", refusal
    assert "validator sponsor" in of_node(net, new, *replace, expect=1).data["error"]["hint"]
    of_node(net, new, "declare", "--as", "ana", expect=0)
    of_node(net, new, *replace, expect=0)
    turn(net, 1)
    expect_role(new, "validator")
    spare = net.cli("key", "new", "spare", expect=0).data["public_key"]
    sponsor = ["validator", "sponsor", spare, "--as", "ben"]
    new.cli(*sponsor, "--valid", "600", "--nonce", "0", expect=0)
    refuses(new.cli, [(sponsor, 1, "already has an account")])
    for key in new.node_id, spare:
        account = new.rpc("voter.get", account=key)
        assert (account["stake"], account["eligible"]) == ("0", False)
        assert account["state"] != "member"


def test_keys_declare(context):
    """A node can declare itself and its address before any vote, with a chosen
    nonce and validity, and a malformed address is rejected."""
    net = open_network(context, observers=1)
    one, new = net.nodes[0], net.nodes[4]
    wait_checkpoint(one, new)
    refuses(lambda *words, **options: of_node(net, new, *words, **options), [
        (["declare", "--address", address], 3, "[IPV6]:PORT")
        for address in ("here", "here:7946abc", "here:0", "here:99999")])
    of_node(net, new, "declare", "--as", "henry_dao", "--address",
            "[2001:db8::7]:7946", "--valid", "600", expect=0)
    for option, nodes in (("--candidates", [new]), ("--pending", [])):
        rows = one.cli("validators", option, expect=0).data
        found = {row["node_id"] for row in rows if row["declared_ms"]}
        if not {node.node_id for node in nodes} <= found:
            raise Failure(f"validators {option}: {rows}")
    for node, words in ((new, ["declare"]), (one, ["leave", "--yes"])):
        signed = of_node(net, node, *words, "--nonce", "7", "--valid", "100",
                         "--dry-run", expect=0).data
        if signed["nonce"] != "7":
            raise Failure(f"{words[0]}: {signed}")


def start_in(context, folder):
    return subprocess.run(
        [os.path.join(context.build, "bcai-govd"), "--data-dir", folder],
        capture_output=True, text=True, timeout=60)


def spoil(path, copy, change):
    with open(path, "rb") as file:
        data = bytearray(file.read())
    change(data)
    with open(copy, "wb") as file:
        file.write(data)
    os.chmod(copy, 0o600)
    return copy


def flip_middle(data):
    data[len(data) // 2] ^= 1


def cut_end(data):
    del data[-100:]


def test_keys_moved(context):
    """An exported validator signs on the new machine even after epoch
    transitions and never starts on the old machine; importing a corrupt
    file, or into another node's directory, fails."""
    net = open_network(context)
    node, other = net.nodes[0], net.nodes[1]
    for epoch in (1, 2):
        decide_validators(net, f"add KEY {100 + epoch}", net.nodes[2].node_id)
        turn(net, epoch)
    file, old = os.path.join(net.folder, "moved"), node.folder + ".old"
    net.propose("henry_dao")
    refuses(net.cli, [(["--data-dir", node.folder, "validator", "export", file],
                       1, "another process")])
    node.stop()
    of_node(net, node, "export", file, expect=0)
    if stat.S_IMODE(os.stat(file).st_mode) != 0o600:
        raise Failure("others can read the key")
    os.rename(node.folder, old)
    moved = "exported to another machine"
    refuses(lambda *words, **options: net.cli("--data-dir", old, *words,
                                              **options), [
        (["validator", "export", file + ".again"], 1, moved),
        (["validator", "declare"], 1, moved),
        (["key", "recall", "--yes"], 1, moved)])
    ended = start_in(context, old)
    if ended.returncode != 20 or "moved to another machine" not in ended.stderr:
        raise Failure(f"the old one: {ended}")

    def take(folder, path):
        return ["--data-dir", folder, "validator", "import", path]

    refuses(net.cli, [
        (take(node.folder, spoil(file, file + ".cut", cut_end)), 6, "truncated"),
        (take(node.folder, spoil(file, file + ".bad", flip_middle)), 6,
         "checksum mismatch"),
        (take(node.folder, spoil(os.path.join(old, "genesis.json"),
                                 file + ".none", lambda data: None)), 6,
         "not made by `validator export`"),
        (take(other.folder, file), 1, "already has a node key")])
    if os.path.exists(os.path.join(node.folder, "keys", "node.key")):
        raise Failure("a key came out of a damaged file")
    net.cli(*take(node.folder, file), expect=0)
    node.start()
    wait_until("the moved one signs", 60, lambda: signs(other, node))
    other.kill()
    net.propose("alice_whale", node=node)
    other.start()
    nobody_is_accused(net)
    invariants.same_state_root(net.nodes)
    shutil.rmtree(old)


def signs(other, node):
    """Whether the node has signed one of the latest blocks."""
    other.cli("stake", "transfer", node.node_id, "1", "--as", "henry_dao",
              expect=0)
    row = next(row for row in other.rpc("validator.list")["validators"]
               if row["node_id"] == node.node_id)
    return int(row["last_signed_height"]) + 2 >= other.height()


def move(net, node):
    """Export and import the node without starting it. Returns the old
    directory."""
    file, old = os.path.join(net.folder, "moved"), node.folder + ".old"
    node.stop()
    of_node(net, node, "export", file, expect=0)
    os.rename(node.folder, old)
    of_node(net, node, "import", file, expect=0)
    return old


@pytest.mark.critical
def test_keys_moved_with_a_chain(context):
    """A moved validator of a network with a main chain refuses to start without
    its payer key; with that key it signs for the gateway and pays for the
    transaction when no other validator can."""
    net = chain_network.network(context)
    main, = net.chains
    node, gone = net.nodes[3], net.nodes[0]
    old = move(net, node)
    ended = start_in(context, node.folder)
    if ended.returncode == 0 or 'key "payer" is missing' not in ended.stderr:
        raise Failure(f"without the payer's key: {ended}")
    shutil.copy(os.path.join(old, "keys", "payer.key"),
                os.path.join(node.folder, "keys"))
    node.start()
    open_chains(net)
    for other in net.nodes[:3]:
        payer = other.rpc("chain.status")[0]["payer"]["address"]
        main.rpc("anvil_setBalance", payer, "0x0")
    gone.kill()
    decide(net, [("treasury", "Coins", [f"transfer {main.id} coin {FRIEND} "
                                        "9"])])
    expect("coins", main.balance(FRIEND), 9)
    nobody_is_accused(net)
    invariants.same_state_root(net.alive)
    shutil.rmtree(old)
