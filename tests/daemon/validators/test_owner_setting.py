"""The owner that `init --owner` and `join --owner` configure, and that the node declares."""

import functools
import os
import pathlib

import pytest

from lib.assertions import expect_in
from lib.daemon import Daemon
from lib.founders import Founders
from lib.inputs import FIRST_ACCOUNT
from lib.network import refuses, wait_until

USAGE = 3
UNUSABLE = "00" * 32


def new_key(net, name):
    return net.cli("key", "new", name, expect=0).data["public_key"]


def found(context, *words, owner=None):
    """A running network of one validator, without any transaction so far."""
    net = Founders(context, 1)
    net.owner = new_key(net, "owner")
    net.at(0, "init", "--chain-id", "coop", "--accounts", net.accounts, "--listen",
           net.addresses[0], *words, *(["--owner", owner(net.owner)] if owner else []), expect=0)
    net.start()
    return net, net.nodes[0]


def owners(node):
    rows = node.rpc("validator.list", candidates=True)["validators"]
    return {row["node_id"]: row["owner"] for row in rows if row["owner"]}


def owner_rows(node):
    return [row for row in node.cli("health").data["checks"] if row["name"] == "owner key"]


@pytest.mark.parametrize("words", [(), ("--preset", "association")])
def test_a_founder_declares_its_owner(context, words):
    net, node = found(context, *words, owner=lambda key: "0x" + key.upper())
    wait_until("the owner is declared", 30, lambda: owners(node) == {node.node_id: net.owner})
    assert not owner_rows(node)


def test_a_manual_declaration_needs_no_earlier_transaction(context):
    """A setting that differs from that owner is then reported, and never sent."""
    net, node = found(context)
    net.at(0, "validator", "declare", "--owner", net.owner, expect=0)
    assert owners(node) == {node.node_id: net.owner}
    node.stop()
    with pathlib.Path(net.folders[0], "config.yaml").open("a", encoding="utf-8") as file:
        file.write(f"owner: {new_key(net, 'other')}\n")
    net.start()
    node = net.nodes[0]
    (row,) = owner_rows(node)
    assert not row["ok"]
    expect_in(f"owner of this node is {net.owner}", row["text"])
    log = pathlib.Path(net.folders[0] + ".log")
    wait_until("the conflict is logged", 30, lambda: row["text"] in log.read_text("utf-8"))
    assert owners(node) == {node.node_id: net.owner}


def test_a_joined_node_declares_its_owner_once_it_has_an_account(context):
    net, node = found(context)
    folder = os.path.join(context.folder, "guest")
    join = ("--data-dir", folder, "join", f"{node.node_id}@{net.addresses[0]}", "--genesis-hash",
            node.status()["genesis_hash"], "--advertise", "127.0.0.1:9", "--owner")
    refuses(net.cli, [([*join, UNUSABLE], USAGE, "not a valid public key")])
    guest = net.cli(*join, "owner", expect=0).data["node_id"]
    with Daemon(context, folder) as daemon:
        wait_until("the guest is ready", 30, lambda: (daemon.rpc("node.ready") or {}).get("ready"))
        node.cli("validator", "sponsor", guest, "--as", "anna", expect=0)
        wait_until("the owner is declared", 30, lambda: owners(node) == {guest: net.owner})
    sent = "".join(node.rpc("tx.get", tx=row["tx"])["raw"] for height in range(1, node.height() + 1)
                   for row in node.rpc("block.get", height=height)["txs"])
    assert net.owner in sent and b"127.0.0.1".hex() not in sent, "the address is published"


def test_an_unsafe_owner_is_refused(context):
    net = Founders(context, 1)
    key, owner = net.make_key(0), new_key(net, "owner")
    init = ["init", "--chain-id", "coop", *FIRST_ACCOUNT, "--owner"]
    refuses(functools.partial(net.at, 0), [
        ([*init, UNUSABLE], USAGE, "not a valid public key"),
        ([*init, key], USAGE, "must differ from the node key"),
        ([*init, owner, "--role", "observer"], USAGE, "cannot declare an owner")])
    net.at(0, *init, owner, expect=0)
    config = pathlib.Path(net.folders[0], "config.yaml")
    join = net.at(0, "join", f"{key}@{net.addresses[0]}", "--genesis-hash", "11" * 32, "--owner",
                  new_key(net, "other"))
    expect_in("already sets another owner", join.data["error"]["message"])
    config.write_text(config.read_text("utf-8").replace(owner, UNUSABLE), "utf-8")
    expect_in("not a valid public key", net.at(0, "config", "check").out)


def test_another_validator_is_never_the_owner(context):
    """`init` refuses its node key, and a node does not declare it from the setting."""
    net = Founders(context, 2)
    genesis = os.path.join(net.folder, "genesis.json")
    net.write_entries()
    short_hash = net.make_genesis(genesis)["short_hash"]
    other = net.at(1, "key", "show", "node", expect=0).data["public_key"]
    expect_in("node key of a validator",
              net.init(0, genesis, short_hash, "--owner", other, expect=USAGE).out)
    net.init(0, genesis, short_hash)
    owner = new_key(net, "owner")
    expect_in("validator declare --owner", net.init(0, genesis, short_hash, "--owner", owner, expect=None).out)
    net.init(1, genesis, short_hash, "--owner", owner)
    with pathlib.Path(net.folders[0], "config.yaml").open("a", encoding="utf-8") as file:
        file.write(f"owner: {other}\n")
    net.start()
    first, second = net.nodes
    wait_until("the other node has its owner", 30, lambda: owners(first))
    expect_in("is a node key", owner_rows(first)[0]["text"])
    assert owners(first) == {second.node_id: owner}


@pytest.mark.parametrize("spelling", ["owner: {}", "# owner\nowner: '{}'  # offline"])
def test_a_restore_without_the_keys_has_no_owner(context, spelling):
    """Another operator who restores the backup would give its seat to the backup's owner."""
    net, node = found(context)
    node.stop()
    config = pathlib.Path(net.folders[0], "config.yaml")
    original = f"{config.read_text('utf-8')}{spelling.format(net.owner)}\nworkers: 1\n"
    config.write_text(original, "utf-8")
    backup, folder = os.path.join(net.folder, "backup"), os.path.join(net.folder, "restored")
    net.at(0, "backup", "create", backup, "--without-keys", expect=0)
    net.cli("--data-dir", folder, "restore", backup, expect=0)
    assert pathlib.Path(folder, "config.yaml").read_text("utf-8") == original.replace(net.owner, "")
    net.cli("--data-dir", folder, "config", "check", expect=0)
