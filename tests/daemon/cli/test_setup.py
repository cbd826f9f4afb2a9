"""Manual network set-up: the data directories that `init` and `join` create."""

import os

from lib.assertions import expect
from lib.daemon import Daemon
from lib.founders import free_ports
from lib.inputs import FIRST_ACCOUNT, people
from lib.network import CommandLine, refuses, wait_until

PASSPHRASE = "a long word"


def write(context, name, text):
    path = os.path.join(context.folder, name)
    with open(path, "w") as file:
        file.write(text)
    os.chmod(path, 0o600)
    return path


def test_setup_by_hand(context):
    """A new network has the accounts, parameters, council and address given to `init`,
    and other nodes follow it after `init --genesis` or `join`."""
    here = people(context, "ann", "bob")
    accounts = write(context, "accounts.csv", "name,stake,reputation\n"
                     "ann,90000,5\nbob,2000.5,0\n")
    first, second, third = (os.path.join(context.folder, name)
                            for name in ("first", "second", "third"))
    places = [f"127.0.0.1:{port}" for port in free_ports(3)]
    made = here.cli(
        "--data-dir", first, "init", "--chain-id", "by-hand", "--accounts",
        accounts, "--param", "standard.quorum_bp=1500", "--param",
        "standard.delay_ms=0", "--council", "threshold=2 delayed=1 ann,bob",
        "--listen", places[0], expect=0).data
    address = f"{made['node_id']}@{places[0]}"
    here.cli("--data-dir", second, "init", "--genesis",
             os.path.join(first, "genesis.json"), "--bootstrap", address,
             "--listen", places[1], "--advertise", places[1], "--role",
             "observer", expect=0)
    for folder in first, second:
        expect("config check", here.cli("--data-dir", folder, "config",
                                        "check", expect=0).data, {"ok": True})
    with Daemon(context, first, listen=None) as one, \
            Daemon(context, second, listen=None) as two:
        def ask(*words):
            return here.cli("--data-dir", first, *words, expect=0).data
        status = ask("wait", "synced") and ask("status")
        expect("the first", [status[name] for name in (
            "chain_id", "genesis_hash", "role", "signing", "voters")],
            ["by-hand", made["genesis_hash"], "validator", True, 3])
        expect("the quorum", [row["value"] for row in ask("params") if
                              row["name"] == "standard.quorum_bp"], ["1500"])
        expect("the council", ask("council", "show")["threshold"], 2)
        expect("bob's stake", ask("voter", "show", "bob")["stake"],
               "2000500000")
        number = ask("proposal", "submit", "--as", "ann", "--title",
                     "Ours")["proposal"]
        wait_until("the second has the proposal", 20, lambda: two.rpc(
            "proposal.get", proposal=number)["title"] == "Ours")
        expect("the second's role", two.rpc("node.status")["role"],
               "observer")
        wait_until("the first knows where to reach the second", 20, lambda: [
            row["address"] for row in one.rpc("peer.list")["peers"]]
            == [places[1]])
        join(context, here, third, address, made["genesis_hash"], places[2])
        with Daemon(context, third, "passphrase_file=" + write(
                context, "secret", PASSPHRASE), listen=None) as three:
            wait_until("the third has the proposal", 20, lambda: three.rpc(
                "proposal.get", proposal=number))


def join(context, here, folder, address, genesis_hash, place):
    """Join with an encrypted key. Without a terminal, this fails unless a passphrase is
    supplied."""
    words = ["--data-dir", folder, "join", address, "--genesis-hash",
             genesis_hash, "--encrypt", "--listen", place, "--advertise",
             place]
    refuses(here.cli, [(words, 4, "a passphrase is required")])
    here.cli(*words, expect=0, environment={"BCAI_GOV_PASSPHRASE": PASSPHRASE})
    key = CommandLine(context.build).cli("--data-dir", folder, "key", "show",
                                         "node", expect=0).data
    expect("encrypted", key["encrypted"], True)


def test_setup_validators(context):
    """A new network has the validator set given to `init`."""
    here = people(context, "ann", "bob")
    keys = [here.cli("key", "show", name, expect=0).data["public_key"]
            for name in ("ann", "bob")]
    folder = os.path.join(context.folder, "node")
    here.cli("--data-dir", folder, "init", "--chain-id", "two", *FIRST_ACCOUNT, "--validator",
             f"{keys[0]}=70", "--validator", f"{keys[1]}=30", expect=0)
    with Daemon(context, folder) as node:
        rows = wait_until("it runs", 20, lambda: node.rpc(
            "validator.list"))["validators"]
    expect("weights", {row["node_id"]: row["weight"] for row in rows},
           dict(zip(keys, ("70", "30"))))


def test_setup_refused(context):
    """`init` and `config check` name the invalid input, and a failed `init` leaves
    nothing that blocks the next attempt."""
    here = people(context, "ann")
    folder = os.path.join(context.folder, "node")
    new = ["--data-dir", folder, "init", "--chain-id", "one"]
    valid = [*new, *FIRST_ACCOUNT]
    unknown = write(context, "unknown.csv", "name,stake,reputation\nzoe,1,0\n")
    refuses(here.cli, [
        (new[:3], 3, "--genesis FILE for an existing network or --chain-id"),
        ([*new, "--genesis", "x"], 3, "--genesis FILE for an existing network"),
        ([*new[:-1], "x" * 65], 6, "(--chain-id) must have 1 to 64 characters"),
        ([*new, "--param", "standard.quorum_bp"], 3, "--param takes"),
        ([*new, "--param", "standard.quorum=1"], 1, "standard.quorum"),
        ([*new, "--param", "standard.quorum_bp=10001"], 1, "the allowed range is 0.01% to"),
        ([*new, "--validator", "ann=1"], 3, "--validator takes"),
        ([*valid, "--council", "threshold=2 ann"], 6, "not valid for 1 members"),
        ([*new, "--accounts", unknown], 5, "zoe"),
        ([*new, "--accounts", "none.csv"], 5, "none.csv"),
        ([*new[:3], "--genesis", unknown], 6, unknown),
    ])
    here.cli(*valid, expect=0)
    refuses(here.cli, [(valid, 1, "already contains a node")])
    check = [*new[:2], "config", "check"]
    good = os.path.join(folder, "config.yaml")
    here.cli(*check, good, expect=0)
    bad = write(context, "bad.yaml", "log_level: info\nlistn: 127.0.0.1:0\n")
    refuses(here.cli, [
        ([*check, bad], 6, f"{bad}: line 2, column 1"),
        ([*check, "none.yaml"], 6, "none.yaml"),
        ([*check, good, bad], 3, "usage: bcai-gov config check"),
    ])
