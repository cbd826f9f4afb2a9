"""Commands that show blocks, checkpoints, logs, the audit log and the version, and bash
completion."""

import os
import subprocess

from lib.assertions import expect, expect_in
from lib.network import CommandLine, Failure, refuses, wait_until
from lib.output import label, plain, printed


def test_records_shown(context):
    """Blocks, checkpoints and transactions are found by height or id, and signatures
    are verified against the given genesis."""
    net = context.network(validators=2, chain_id="records-1",
                          params=["checkpoint.ms=100", "checkpoint.blocks=1"])
    node = net.nodes[0]
    expect("the network", node.status()["chain_id"], "records-1")
    done = node.cli("proposal", "submit", "--as", "henry_dao", "--title", "T",
                    expect=0).data
    block = node.cli("block", done["height"], expect=0).data
    expect("its transactions", [row["tx"] for row in block["txs"]],
           [done["tx"]])
    top = node.cli("block", "latest", expect=0).data
    expect("that the latest is not older",
           int(top["height"]) >= int(block["height"]), True)

    def certified():
        shown = node.cli("checkpoint", expect=0).data
        return shown["certified"] and int(shown["height"]) >= int(
            block["height"]) and shown
    latest = wait_until("a checkpoint above it is certified", 20, certified)
    expect("the same by its height", node.cli(
        "checkpoint", latest["height"], expect=0).data["state_root"],
        latest["state_root"])
    expect("signed by both", latest["weight"], {"signed": "200",
                                                "total": "200"})
    for words in ("checkpoint", latest["height"]), ("block", done["height"]):
        expect_in(f"\n  {label(net.nodes[1])}  50.0%", plain(net, *words))
        expect("a new CSV row", "node_id_name" in printed(node, "csv", *words), False)
    expect_in("amount 10,000 tokens", plain(net, "watch", "deposit", "--from", "1", "--count", "1"))
    for words, hint in [("checkpoint 999999", "omit the height"),
                        ("block 999999", "the latest height"),
                        ("voter ballot bob_dev 1", "voter ballots"),
                        ("anchor get 999999", "anchor list"),
                        ("anchor prove 1", "the proposal must have ended")]:
        expect_in(hint, node.cli(*words.split(), expect=5).data["error"]["hint"])
    receipt = os.path.join(context.folder, "receipt")
    node.cli("receipt", "get", done["tx"], "--file", receipt, expect=0)
    raw = node.rpc("tx.get", tx=done["tx"])["raw"]
    file = os.path.join(node.folder, "genesis.json")
    good, wrong = node.status()["genesis_hash"], "ab" * 32
    net.cli("receipt", "verify", receipt, "--genesis-hash", good, expect=0)
    net.cli("receipt", "verify", receipt, "--genesis-hash", wrong, expect=6)
    for words in ["tx", "decode", raw], ["tx", "submit", raw, "--dry-run"]:
        for option, place, valid in (("--genesis", file, True),
                                     ("--genesis-hash", good, True),
                                     ("--genesis-hash", wrong, False)):
            shown = net.cli(*words, option, place, expect=0).data
            expect(f"{words[:2]} {option}: its signature",
                   shown["signature_valid"], valid)
    refuses(node.cli, [
        (["block", "99999999"], 5, "no block at height 99999999"),
        (["block", "last"], 3, '"last" is not a height'),
        (["checkpoint", "99999999"], 5, "no checkpoint at height 99999999"),
        (["checkpoint", "last"], 3, '"last" is not a number'),
        (["receipt", "verify", receipt, "--genesis-hash", "12"], 3,
         "64 hex digits"),
    ])


def test_records_of_operators(context):
    """`audit tail` lists operator requests in order with their user and result, and
    `testnet logs` prints each node's log."""
    net = context.network(validators=2)
    node = net.nodes[0]
    for level, code in (("debug", 0), ("loud", 3), ("info", 0)):
        node.cli("log", "level", level, expect=code)
    rows = node.cli("audit", "tail", expect=0).data
    expect("what was done", [(row["number"], row["method"], row["uid"],
                              row["result"]["name"]) for row in rows],
           [("1", "log.level", os.getuid(), "ok"),
            ("2", "log.level", os.getuid(), "invalid_params"),
            ("3", "log.level", os.getuid(), "ok")])
    expect("the last two", node.cli("audit", "tail", "--count", "2",
                                    expect=0).data, rows[1:])
    refuses(node.cli, [
        (["audit", "tail", "--count", "0"], 3, '"count" must be between 1 and'),
        (["audit", "tail", "--count", "few"], 3, "--count must be a whole number"),
    ])

    def logs(*words):
        """Return the printed log lines by node name."""
        shown = {}
        for line in plain(net, "testnet", "logs", "--dir", net.folder,
                          *words).splitlines():
            if line.startswith("==> "):
                shown[line.split("/")[-2]] = lines = []
            else:
                lines.append(line)
        return shown
    net.nodes[0].stop()
    net.nodes[1].stop()
    whole = {node.name: node.log().splitlines() for node in net.nodes}
    expect("all", logs(), {name: lines[-20:]
                           for name, lines in whole.items()})
    expect("two lines", logs("--lines", "2"), {
        name: lines[-2:] for name, lines in whole.items()})
    for word in "1", "node1":
        expect("of one node", logs(word, "--lines", "1"),
               {"node1": whole["node1"][-1:]})
    words = ["testnet", "logs", "--dir"]
    refuses(net.cli, [
        ([*words, net.folder, "2"], 3,
         'unknown node "2": expected a number from 0 to 1'),
        ([*words, net.folder, "--lines", "few"], 3, "--lines must be a whole number"),
        ([*words, context.folder], 5, "contains no test network"),
    ])


def complete(context, script, *words):
    """Return bash's completions for the last of `words`."""
    done = subprocess.run(
        ["bash", "--norc", "-c", 'source "$1"; shift; COMP_WORDS=("$@"); '
         "COMP_CWORD=$(($# - 1)); _bcai_gov; printf '%s\\n' \"${COMPREPLY[@]}\"",
         "bash", script, "bcai-gov", *words], capture_output=True, text=True,
        check=True, timeout=20, env={
            **os.environ, "PATH": f"{context.build}:{os.environ['PATH']}"})
    return done.stdout.split()


def test_records_completion(context):
    """The completion script offers commands, options and key names, and --help and
    --version work before or after a command."""
    here = CommandLine(context.build, os.path.join(context.folder, "keys"))
    for name in "ann", "anton", "bob":
        here.cli("key", "new", name, expect=0)
    script = os.path.join(context.folder, "completion")
    with open(script, "w") as file:
        file.write(here.cli("completion", "bash", expect=0).out)
    for words, offered in (
            (["del"], ["delegate", "delegates"]),
            (["delegate", ""], ["set", "clear", "list"]),
            (["peer", "ban", "--f"], ["--for"]),
            (["--keys", here.keys, "vote", "1", "for", "--as", "an"],
             ["ann", "anton"])):
        expect(f"after {words}", complete(context, script, *words), offered)
    refuses(here.cli, [(["completion"], 3, "needs a subcommand: bash"),
                       (["completion", "fish"], 3, "the subcommands are: bash")])
    daemon = subprocess.run([os.path.join(context.build, "bcai-govd"),
                             "--version"], capture_output=True, text=True,
                            check=True, timeout=20).stdout
    for words in (["version"], ["--version"], ["vote", "--version"]):
        version = here.cli(*words, expect=0).data["version"]
        if version not in daemon.split():
            raise Failure(f"{words} says {version}, the daemon {daemon}")
    for words in (["--help", "vote"], ["vote", "--help"]):
        shown = here.cli(*words, expect=0).out
        if not shown.startswith("usage: bcai-gov vote [OPTION…] NUMBER for|"):
            raise Failure(f"{words}: {shown}")


def test_records_hints_without_arguments(context):
    """An error advises checking an argument only if that can be the cause."""
    net = context.network(validators=1, params=["consensus.heartbeat_ms=0"])
    expect_in("wait for the first checkpoint",
              net.nodes[0].cli("checkpoint", expect=5).data["error"]["hint"])
    done = subprocess.run(
        [os.path.join(net.build, "bcai-gov"), "debug", "bundle", "--data-dir", "absent"],
        cwd=context.folder, capture_output=True, text=True, check=False, timeout=60)
    expect(done.stderr, ["--data-dir" in done.stderr, "hint" in done.stderr], [True, False])
