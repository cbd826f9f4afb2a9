"""Founding of a network by organisations that each have their own key."""

import glob
import json
import os
import shutil

from lib.daemon import Daemon
from lib.founders import Founders
from lib.inputs import FIRST_ACCOUNT
from lib.network import Failure, wait_until

RECORDS = os.path.join(os.path.dirname(__file__), "..", "..", "compat")
TYPES = ("standard", "technical", "constitutional", "treasury", "parameter", "crosschain")


def start(founders):
    """Start the nodes and check that they finalise a transaction."""
    founders.start()
    founders.propose("anna")


def stop(founders):
    for node in founders.nodes:
        node.stop()


def test_founders_keys_made_before(context):
    """Keys created before the genesis exists sign in the network of that
    genesis, and in no other."""
    founders = Founders(context, 4)
    keys = [founders.make_key(i) for i in range(4)]
    validators = [word for key in keys for word in ("--validator", key + "=1")]
    founders.at(0, "init", "--chain-id", "coop", "--accounts",
                founders.accounts, "--listen", founders.addresses[0],
                *validators, expect=0)
    genesis = os.path.join(founders.folders[0], "genesis.json")
    for i in (1, 2):
        founders.at(i, "init", "--genesis", genesis, "--bootstrap",
                    f"{keys[0]}@{founders.addresses[0]}", "--listen",
                    founders.addresses[i], expect=0)
    # The last founder copies the files manually, so its first start binds the
    # sign log to the network.
    shutil.copy(genesis, founders.folders[3])
    with open(os.path.join(founders.folders[2], "config.yaml")) as file, \
            open(os.path.join(founders.folders[3], "config.yaml"),
                 "w") as own:
        own.write(file.read().replace(founders.addresses[2],
                                      founders.addresses[3]))
    start(founders)
    stop(founders)
    os.remove(os.path.join(founders.folders[1], "genesis.json"))
    os.remove(os.path.join(founders.folders[1], "config.yaml"))
    again = founders.at(1, "init", "--chain-id", "another", *FIRST_ACCOUNT, expect=0)
    if "will not sign: the sign log belongs to a different network" not in again.err:
        raise Failure(f"init with a key that signed elsewhere: {again.err}")


def test_founders_key_without_log(context):
    """`init` warns about a key without a sign log and does not create one, so
    the node does not sign."""
    founders = Founders(context, 1)
    key = founders.make_key(0)
    log = os.path.join(founders.folders[0], "keys", "sign.log")
    os.remove(log)
    made = founders.at(0, "init", "--chain-id", "alone", *FIRST_ACCOUNT, expect=0)
    if f"{log} is missing" not in made.err:
        raise Failure(f"init says nothing of the missing log: {made.err}")
    with Daemon(context, founders.folders[0]) as daemon:
        status = wait_until("the node answers", 20,
                            lambda: daemon.rpc("node.status"))
        if status["role"] != "observer":
            raise Failure(f"{key} signs without a signing history")
    if os.path.exists(log):
        raise Failure("an existing key got a new sign log")


def test_founders_ceremony(context):
    """Founders who exchange signed entries and one genesis form a network, and
    `init` rejects a genesis that does not match the agreed hash."""
    founders = Founders(context, 4)
    founders.write_entries("--weight", "3")
    files = [os.path.join(context.folder, name) for name in ("a", "b")]
    made = [founders.make_genesis(file, [f"standard.voting_ms={600000 + i}"])
            for i, file in enumerate(files)]
    again = founders.cli("genesis", "make", founders.entries, "--file",
                         files[0])
    if again.code == 0 or again.data["error"]["name"] != "file_exists":
        raise Failure(f"a genesis was written over another: {again.out}")
    shown = founders.cli("genesis", "show", files[0], "--entries",
                         founders.entries, expect=0).data
    if shown != made[0] or shown["validators_may_fail"] != 1 or \
            [p["value"] for p in shown["parameters"] if p["name"].endswith("voting_ms")] != ["600000"] or \
            [(v["address"], v["weight"]) for v in shown["validators"]] != \
            [(address, "3") for address in founders.addresses]:
        raise Failure(f"genesis show: {shown}")
    with open(files[0]) as file:
        given = json.load(file)
    if any(shown[name] != given[name] for name in ("chain_id", "time_ms")):
        raise Failure(f"the file says it in another way: {given}")
    wrong = founders.init(0, files[1], shown["short_hash"], expect=6)
    if made[1]["short_hash"] not in wrong.data["error"]["message"] or \
            os.path.exists(os.path.join(founders.folders[0], "config.yaml")):
        raise Failure(f"init took another genesis: {wrong.out}")
    for i in range(4):
        founders.init(i, files[0], shown["short_hash"])
    start(founders)


def test_founders_recorded(context):
    """Entries and keys that an earlier version created can found a network."""
    founders = Founders(context, 2)
    records = glob.glob(os.path.join(RECORDS, "*", "founding"))
    if not records:
        raise Failure(f"there are none in {RECORDS}")
    for record in records:
        genesis = os.path.join(context.folder, "genesis")
        made = founders.cli("genesis", "make",
                            os.path.join(record, "coop.entries"), "--accounts",
                            founders.accounts, "--file", genesis,
                            expect=0).data
        keys = [row["key"] for row in made["validators"]]
        for i, name in enumerate(["library", "museum"]):
            folder = os.path.join(founders.folders[i], "keys")
            shutil.copytree(os.path.join(record, name, "keys"), folder)
            for file in os.listdir(folder):
                os.chmod(os.path.join(folder, file), 0o600)
            founders.at(i, "init", "--genesis", genesis, "--genesis-hash",
                        made["short_hash"], "--bootstrap",
                        f"{keys[1 - i]}@{founders.addresses[1 - i]}",
                        "--listen", founders.addresses[i], expect=0)
        start(founders)
        stop(founders)
        os.remove(genesis)
        for folder in founders.folders:
            shutil.rmtree(folder)


def test_founders_listen(context):
    """`init` derives a founder's listen address from the address in its
    entry."""
    founders = Founders(context, 4)
    for i, (address, wanted) in enumerate([
            ("gov.library.example:7946", "[::]:7946"),
            ("[2001:db8::7]:7946", "[::]:7946"),
            ("127.0.0.1:7946", "127.0.0.1:7946"),
            ("[::1]:7946", "[::1]:7946")]):
        entry, genesis = (os.path.join(context.folder, f"{name}{i}")
                          for name in ("entry", "genesis"))
        founders.make_key(i)
        with open(entry, "w") as file:
            file.write(founders.at(i, "genesis", "entry", "--chain-id", "coop",
                                   "--name", "one", "--address", address,
                                   expect=0).out)
        made = founders.cli("genesis", "make", entry, "--file", genesis, *FIRST_ACCOUNT, expect=0)
        founders.at(i, "init", "--genesis", genesis, "--entries", entry,
                    "--genesis-hash", made.data["short_hash"], expect=0)
        settings = {row["key"]: row["value"] for row in
                    founders.at(i, "config", "show", expect=0).data}
        if settings["listen"] != wanted or settings["advertise"] != address:
            raise Failure(f"reached at {address}, it has {settings}")
    for address in "0.0.0.0:7946", "[::]:7946", "0:7946", "224.0.0.1:7946":
        for words in (("genesis", "entry", "--chain-id", "coop", "--name", "one"),
                      ("validator", "declare")):
            refusal = founders.at(0, *words, "--address", address, expect=3)
            assert "other nodes cannot connect" in refusal.out + refusal.err


def test_founders_defaults(context):
    """`params --defaults` lists the parameters of a new network without a node, and their values
    apart from the rules that test_founding.py checks."""
    founders = Founders(context, 1)
    rows = founders.at(0, "params", "--defaults", expect=0).data
    founders.at(0, "init", "--chain-id", "alone", *FIRST_ACCOUNT, expect=0)
    with open(os.path.join(founders.folders[0], "genesis.json")) as file:
        given = json.load(file)["parameters"]
    # SPEC governance 12: a genesis contains later parameters only if they are
    # set.
    later = (context.source / "doc/spec/members.md").read_text("utf-8")
    differ = {(row["name"], row["default"]) for row in rows
              if f"\n| `{row['name']}` |" not in later} ^ \
        set(given.items())
    differ = {(name, value) for name, value in differ if not name.endswith((
        ".mechanism", ".quorum_bp", ".quorum_counts_abstain", ".carry_cap_bp", "proposal.deposit",
        "trustee.work_per_ms", "constitutional.timelock_ms", "stake.maturity_ms",
        "detect.surge_share_bp", "vote.early_end", *(f"{kind}.delay_ms" for kind in TYPES)))}
    if differ:
        raise Failure(f"list and genesis differ in {differ}")
    row = next(r for r in rows if r["name"] == "standard.voting_ms")
    if row["unit"] != "ms" or not \
            int(row["min"]) <= int(row["default"]) <= int(row["max"]):
        raise Failure(f"a parameter without unit or bounds: {row}")


def test_founders_doctor(context):
    """`doctor` detects a genesis or a sign log with which the daemon would not
    start."""
    founders = Founders(context, 1)
    founders.at(0, "init", "--chain-id", "alone", *FIRST_ACCOUNT, expect=0)
    genesis, log = [os.path.join(founders.folders[0], name)
                    for name in ("genesis.json", "keys/sign.log")]

    def change(path, content):
        with open(path, "r+", encoding="latin-1") as file:
            before = file.read()
            file.seek(0)
            file.truncate()
            file.write(content(before))
        rows = {row["name"]: row["ok"]
                for row in founders.at(0, "doctor", expect=6).data}
        with open(path, "w", encoding="latin-1") as file:
            file.write(before)
        return rows["genesis"], rows["sign log"]

    for name, path, content, expected in [
            ("as it is", genesis, lambda text: text, (True, True)),
            ("of a later version", genesis,
             lambda text: text.replace('"protocol": "', '"protocol": "9'),
             (False, False)),
            ("of another network", genesis,
             lambda text: text.replace("alone", "other"), (True, False)),
            ("no genesis", genesis, lambda text: "{}", (False, True)),
            ("an empty sign log", log, lambda text: "", (True, False))]:
        found = change(path, content)
        if found != expected:
            raise Failure(f"{name}: doctor finds {found}")
