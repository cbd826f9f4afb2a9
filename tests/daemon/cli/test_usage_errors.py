"""Common first attempts at the command line: abbreviated ids, typing mistakes, pipes in
place of files, and missing programs."""

import json
import os
import shutil
import subprocess

import pytest

from lib.network import CommandLine, Failure, wait_until

PARAMS = ["standard.voting_ms=600000", "proposal.max_open=1024"]


def shortened(digits, head=6, tail=4, gap="…"):
    return digits[:head] + gap + (digits[-tail:] if tail else "")


def told(result, code, *parts):
    """Check the exit code, and that the error message contains every part."""
    message = (result.data or {}).get("error", {}).get("message", "") \
        if isinstance(result.data, dict) else ""
    if result.code != code or not all(part in message for part in parts):
        raise Failure(f"exit {result.code}, not {code}, or no {parts} in: "
                      f"{result.out} {result.err}")


def test_usage_abbreviated_tx(context):
    """A transaction is found by its abbreviated id, and an ambiguous id is reported."""
    net = context.network(validators=1, params=PARAMS)
    node = net.nodes[0]
    number = net.propose("henry_dao")
    net.wait_state(number, "voting")
    tx = node.cli("vote", str(number), "for", "--as", "bob_dev",
                  expect=0).data["tx"]
    for word in (shortened(tx), shortened(tx, gap="..."), shortened(tx, 16),
                 shortened(tx, tail=0), tx[:12], tx[:41], tx.upper()[:11],
                 tx):
        shown = node.cli("tx", "show", word, expect=0).data
        if shown["tx"] != tx or shown["kind"] != "vote":
            raise Failure(f"{word}: {shown}")
    receipt = node.cli("receipt", "get", shortened(tx), expect=0).data
    if receipt["tx"] != tx:
        raise Failure(f"{receipt}")
    last = "0" if tx[-1] != "0" else "1"
    for command in (("tx", "show"), ("receipt", "get")):
        told(node.cli(*command, shortened(tx)[:-1] + last), 5,
             "no finalised transaction")
        told(node.cli(*command, tx[:3]), 3, "too short", "first 4 digits")
        told(node.cli(*command, "the-vote"), 3, "64 hex digits")
    # Among 1,500 ids, two almost certainly share their first four digits.
    sent = node.cli("load", "--network", net.folder, "--txs", "1500", "--rate", "0",
                    "--seconds", "100", expect=0, timeout=120).data
    assert sent["finalised"] == 1500, sent
    seen, pair = {}, None
    for height in range(1, node.height() + 1):
        for row in node.rpc("block.get", height=height)["txs"]:
            other = seen.setdefault(row["tx"][:4], row["tx"])
            if other != row["tx"]:
                pair = pair or (other, row["tx"])
    result = node.cli("tx", "show", pair[0][:4])
    told(result, 3, f'"{pair[0][:4]}" is ambiguous', "give more digits")
    node.cli("tx", "show", shortened(pair[1], 4, 8), expect=0)


def test_usage_abbreviated_ids(context):
    """Accounts, peers and blocks are found by abbreviated ids, but signing requires the
    full key."""
    net = context.network(validators=2, params=PARAMS)
    node, other = net.nodes
    account = node.cli("voter", "show", "bob_dev", expect=0).data["account"]
    bare = os.path.join(context.folder, "no-keys")
    os.mkdir(bare)
    for word in (shortened(account), account[:8], account):
        shown = node.cli("--keys", bare, "voter", "show", word, expect=0).data
        if shown["account"] != account:
            raise Failure(f"{word}: {shown}")
    told(node.cli("--keys", bare, "voter", "show", "0000…0000"), 5,
         "0000…0000")
    told(node.cli("--keys", bare, "voter", "show", "dada"), 5, "dada.key")
    for command in (("stake", "transfer", shortened(account), "5"),
                    ("delegate", "set", shortened(account))):
        told(node.cli(*command, "--as", "alice_whale"), 3, "abbreviated key",
             "voter show")
    peer = other.node_id

    def banned():
        return any(row["node_id"] == peer and int(row["banned_until_ms"])
                   for row in node.rpc("peer.list")["peers"])
    node.cli("peer", "ban", shortened(peer), expect=0)
    wait_until("the peer is banned", 60, banned)
    node.cli("peer", "unban", peer[:10], expect=0)
    wait_until("it no longer is", 60, lambda: not banned())
    told(node.cli("peer", "remove", "0000…0000"), 5, "0000…0000")
    wait_until("the two agree again", 30,
               lambda: node.rpc("node.ready")["ready"])
    net.propose("henry_dao")
    block = node.rpc("block.get", height=1)
    for word in (shortened(block["hash"]), block["hash"], "1", "latest"):
        shown = node.cli("block", word, expect=0).data
        if word != "latest" and shown != block:
            raise Failure(f"{word}: {shown}")
    told(node.cli("block", "0000…0000"), 5, "0000…0000")


def test_usage_mistakes(context):
    """An error names the invalid argument and the valid values, and states and choices
    are accepted in upper case."""
    net = context.network(validators=1, params=PARAMS)
    node = ("--data-dir", net.nodes[0].folder, "--keys", net.keys)
    number = str(net.propose("henry_dao"))
    for words, code, message in (
            (("proposal", "list", "--state", "foo"), 3,
             'unknown state "foo"; valid values: open, accepted, decided, draft, '),
            (("wait", "proposal", number, "done"), 3,
             'unknown state "done"; valid values: draft, '),
            (("watch", "ballots"), 3,
             'unknown event type "ballots"; valid values: block, '),
            (("delegate", "set", "bob_dev", "--types", "tech", "--as",
              "ivy_observer"), 3,
             'unknown proposal type "tech"; valid values: standard, '),
            (("delegate", "set", "bob_dev", "--as", "bob_dev"), 1,
             "an account cannot delegate to itself\n"),
            (("proposal", "submit", "--as", "bob_dev", "--title", ""), 1,
             "the title must not be empty\n"),
            (("proposal", "submit", "--as", "bob_dev", "--title", "My",
              "title"), 3,
             'proposal submit takes no arguments, but "title" was given; '
             "quote option values"),
            (("receipt", "verify", "447e31…0180"), 3,
             "expected a receipt, not a transaction id")):
        got, out, err = run(context, *node, *words)
        if got != code or out or f"bcai-gov: {message}" not in err:
            raise Failure(f"{words}: exit {got}: {out}{err}")
    node = net.nodes[0]
    node.cli("wait", "proposal", f"#{number}", "VOTING", expect=0)
    node.cli("vote", f"#{number}", "For", "--as", "bob_dev", expect=0)
    if len(node.cli("proposal", "list", "--state", "VOTING",
                    expect=0).data) != 1:
        raise Failure("VOTING is not voting")


def run(context, *words, stdin=None, pass_fds=(), environment=None,
        program=None):
    done = subprocess.run(
        [program or os.path.join(context.build, "bcai-gov"), *words],
        input=stdin, capture_output=True, text=True, timeout=60,
        pass_fds=pass_fds, env={**os.environ, **(environment or {})},
        **({} if stdin is not None else {"stdin": subprocess.DEVNULL}))
    return done.returncode, done.stdout, done.stderr


def piped(context, text, *words, code=0):
    """Run a command with the argument FILE replaced by a pipe that contains `text`."""
    ours, theirs = os.pipe()
    os.write(theirs, text.encode())
    os.close(theirs)
    result = run(context, *(f"/dev/fd/{ours}" if word == "FILE" else word
                            for word in words), pass_fds=[ours])
    os.close(ours)
    if result[0] != code:
        raise Failure(f"{words}: {result}")
    return result[1]


SECRET = ("--passphrase-file", "FILE")


@pytest.mark.slow
def test_usage_pipes(context):
    """File arguments accept pipes, and a directory, an empty file or an endless file
    gives a specific error."""
    keys = ("--keys", os.path.join(context.folder, "keys"))
    data = os.path.join(context.folder, "node")
    piped(context, "one\n", *keys, "key", "new", "ann", *SECRET)
    seed = piped(context, "one\n", *keys, "key", "export", "ann", "--yes",
                 *SECRET)
    for place in ("-", "/dev/stdin"):
        if run(context, *keys, "key", "export", "ann", "--yes",
               "--passphrase-file", place, stdin="one\n")[1] != seed:
            raise Failure(f"another seed from {place}")
    piped(context, "name,stake,reputation\nann,5000,1\n", *keys, "--data-dir",
          data, "init", "--chain-id", "pipe", "--accounts", "FILE")
    genesis = os.path.join(data, "genesis.json")
    shown = CommandLine(context.build).cli("genesis", "show", genesis, expect=0).data
    with open(genesis) as file:
        piped(context, file.read(), "--data-dir", data + "2", "init",
              "--genesis", "FILE", "--genesis-hash", shown["short_hash"])
    piped(context, "workers: 3\n", "--data-dir", data, "config", "check",
          "FILE")
    voters = os.path.join(context.folder, "voters.csv")
    piped(context, "bip,voter,choice,vp\n1,a,1,5\n", "replay", "FILE",
          "--voters-file", voters)
    with open(voters) as file:
        if "voter-a" not in file.read():
            raise Failure("no voters")
    empty = os.path.join(context.folder, "empty")
    os.close(os.open(empty, os.O_CREAT, 0o600))
    for taker in (("replay", "FILE"), ("tx", "decode", "FILE"),
                  ("receipt", "verify", "FILE", "--genesis-hash", 64 * "1"),
                  ("proposal", "submit", "--as", "ann", "--title", "T",
                   "--description-file", "FILE"),
                  ("key", "export", "ann", "--yes", *SECRET)):
        for path, what in ((context.folder, "is a directory"),
                           (empty, "empty"), ("/dev/zero", "long")):
            if taker[0] == "replay" and path == "/dev/zero":
                continue  # The error comes only after reading 256 MiB.
            words = [path if word == "FILE" else word for word in taker]
            code, _, err = run(context, *keys, "--data-dir", data, *words)
            if code == 0 or path not in err or what not in err:
                raise Failure(f"{words}: exit {code}: {err}")


@pytest.mark.slow
def test_usage_pipes_signed(context):
    """Descriptions and receipts pass through pipes, and one piped passphrase decrypts
    both keys that `key link` needs."""
    net = context.network(validators=1, params=PARAMS)
    node = ("--data-dir", net.nodes[0].folder, "--keys", net.keys)
    text = "Books for all.\nAnd a roof."
    made = json.loads(piped(context, text, *node, "-o", "json", "proposal",
                            "submit", "--as", "henry_dao", "--title", "T",
                            "--description-file", "FILE"))
    shown = net.nodes[0].rpc("proposal.get", proposal=made["proposal"])
    if shown["description"] != text:
        raise Failure(f"{shown}")
    ours, theirs = os.pipe()
    code, _, err = run(context, *node, "receipt", "get", made["tx"], "--file",
                       f"/dev/fd/{theirs}", pass_fds=[theirs])
    os.close(theirs)
    with open(ours) as file:
        receipt = file.read()
    if code != 0:
        raise Failure(err)
    piped(context, receipt, *node, "receipt", "verify", "FILE")
    other = json.loads(receipt)
    other["tx"] = 64 * "1"
    piped(context, json.dumps(other), *node, "receipt", "verify", "FILE",
          code=6)
    for words in (("ann",), ("purse", "--evm")):
        piped(context, "one\n", *node, "key", "new", *words, *SECRET)
    piped(context, "one\n", *node, "key", "link", "ann", "--evm", "purse",
          "--nonce", "0", "--dry-run", *SECRET)


def test_usage_missing_programs(context):
    """If a required program is missing, the error names it and explains how to install
    it."""
    context.codes.add(127)  # The exit code of a child whose exec failed.
    alone = os.path.join(context.folder, "alone")
    os.mkdir(alone)
    shutil.copy(os.path.join(context.build, "bcai-gov"), alone)
    program = os.path.join(alone, "bcai-gov")
    nowhere = {"PATH": alone, "BCAI_GOV_EVM_BIN": ""}
    # The files of a test network whose EVM chain is not running.
    os.mkdir(os.path.join(alone, "chain"))
    with open(os.path.join(alone, "testnet.json"), "w") as file:
        json.dump({"dir": alone, "nodes": [{"name": "node0"}], "chains": [
            {"name": "chain", "chain_id": "31337", "pid": 0, "started": "0",
             "endpoint": "http://127.0.0.1:1"}]}, file)
    for words, name, source in (
            (["testnet", "up", "--dir", os.path.join(alone, "net")],
             "bcai-govd", "make install"),
            (["config", "check"], "bcai-govd", "make install"),
            (["testnet", "start", "chain", "--dir", alone], "anvil",
             "contracts/packages")):
        code, _, err = run(context, *words, program=program,
                           environment=nowhere)
        if code != 5 or name not in err or source not in err:
            raise Failure(f"{words}: exit {code}: {err}")


def test_usage_receipt_without_genesis(context):
    """Without a local genesis, `receipt verify` explains how to specify the network."""
    receipt = os.path.join(context.folder, "receipt.json")
    with open(receipt, "w") as file:
        file.write('{"receipt": "00"}')
    code, _, err = run(context, "receipt", "verify", receipt, "--data-dir",
                       context.folder)
    if code != 5 or "pass --genesis or --genesis-hash" not in err:
        raise Failure(f"exit {code}: {err}")
