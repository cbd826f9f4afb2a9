"""Founding and joining lead to a working node, which every command finds."""

import contextlib
import json
import os
import pathlib
import shlex
import shutil
import signal
import socket
import subprocess
import threading

import yaml

from lib.daemon import Daemon
from lib.daemon_log import expect_logged
from lib.inputs import FIRST_ACCOUNT
from lib.joining import Joiner, Source, address
from lib.network import CommandLine, refuses, wait_until
from lib.processes import left_behind



def command(context, folder):
    """A function that runs bcai-gov on this data directory."""
    def run(*words, expect=0):
        return CommandLine(context.build).cli("--data-dir", str(folder), *map(str, words), expect=expect)
    return run


def founded(context, name):
    folder = pathlib.Path(context.folder, name)
    command(context, folder)("init", "--chain-id", "solo", *FIRST_ACCOUNT)
    return folder


def bootstrap(folder):
    return yaml.safe_load((folder / "config.yaml").read_text())["bootstrap"]


def test_init_requires_the_hash_of_a_received_genesis(context):
    """The refusal does not reveal the hash, and a local node's own genesis needs no hash."""
    own = founded(context, "first") / "genesis.json"
    second = command(context, pathlib.Path(context.folder, "second"))("init", "--genesis", own)
    genesis_hash = second.data["genesis_hash"]
    received = shutil.copy(own, context.folder)
    third = command(context, pathlib.Path(context.folder, "third"))
    refusal = third("init", "--genesis", received, "--yes", expect=3).out
    assert "add --genesis-hash" in refusal and genesis_hash[:8] not in refusal.replace("-", "")
    third("init", "--genesis", received, "--genesis-hash", genesis_hash)


def test_join_passes_dead_peers(context):
    """No dead peer costs its timeout, which would outlast the test, and each has its own message."""
    node = context.network(validators=1).nodes[0]
    joiner = Joiner(context, node)
    run = command(context, joiner.folder("guest"))
    keys = [run("key", "new", f"peer{i}").data["public_key"] for i in range(4)]
    with socket.socket() as refusing, socket.create_server(("127.0.0.1", 0)) as silent, \
            socket.create_server(("127.0.0.1", 0), backlog=0) as dropping, \
            socket.create_connection(dropping.getsockname()):  # Its queue is now full.
        refusing.bind(("127.0.0.1", 0))
        places = [f"127.0.0.1:{each.getsockname()[1]}" for each in (refusing, silent, dropping)]
        places += [address(node).partition("@")[2]]
        notes = run("join", *map("@".join, zip(keys, places, strict=True)), address(node),
                    "--genesis-hash", joiner.genesis, "--timeout", "600", "--full").err
    assert f"cannot connect to {places[0]}: connection refused" in notes
    assert f"no handshake with {places[1]}" in notes
    assert f"timeout connecting to {places[2]}" in notes
    assert f"no handshake with {places[3]}" in notes


def test_join_of_a_new_network_does_not_wait_for_a_dead_peer(context):
    """The timeout would outlast the test."""
    net = context.network(validators=4)
    net.nodes[0].stop()
    assert Joiner(context, net.nodes[1]).join("guest", net.nodes, "--timeout", "600").data["snapshot"] is None


def test_join_waits_for_a_slow_peer_with_a_snapshot(context):
    """An empty observer's response does not make the network look new."""
    node = context.network(validators=1).nodes[0]
    joiner = Joiner(context, node)
    joiner.join("empty", [node], "--full")
    node.cli("proposal", "submit", "--as", "henry_dao", "--type", "standard", "--title", "Roof", expect=0)
    wait_until("a checkpoint", 30, lambda: node.cli("checkpoint", expect=None).code == 0)
    with Source(context, joiner.folder("empty")) as empty:
        node.signal(signal.SIGSTOP)
        resume = threading.Timer(5, node.signal, [signal.SIGCONT])
        resume.start()
        try:
            assert joiner.join("guest", [empty, node], "--timeout", "600").data["snapshot"]
        finally:
            resume.join()


def test_join_passes_an_unresolvable_name(context):
    node = context.network(validators=1).nodes[0]
    joiner = Joiner(context, node)
    notes = command(context, joiner.folder("guest"))(
        "join", f"{node.node_id}@no-such-name.invalid:7946", address(node),
        "--genesis-hash", joiner.genesis, "--timeout", "600", "--full").err
    assert "cannot resolve the host name no-such-name.invalid" in notes


def test_join_keeps_earlier_attempts(context):
    """A peer that responds late still supplies the genesis after the next peer was contacted."""
    node = context.network(validators=1).nodes[0]
    joiner = Joiner(context, node)
    other = command(context, joiner.folder("other"))("key", "new", "node").data["public_key"]
    with socket.create_server(("127.0.0.1", 0)) as silent:
        silent.settimeout(60)
        words = joiner.words("guest", [node], f"{other}@127.0.0.1:{silent.getsockname()[1]}",
                             "--full", "--timeout", "600")
        node.signal(signal.SIGSTOP)
        with subprocess.Popen([os.path.join(context.build, "bcai-gov"), *words]) as join, \
                contextlib.ExitStack() as cleanup:
            cleanup.callback(join.kill)
            try:
                cleanup.enter_context(silent.accept()[0])
            finally:
                node.signal(signal.SIGCONT)
            assert join.wait(60) == 0


def test_join_adds_its_peers(context):
    """The peers are added to a bootstrap list in any notation, and the rest of the file stays."""
    node = context.network(validators=1).nodes[0]
    joiner = Joiner(context, node)
    old = command(context, joiner.folder("other"))("key", "new", "node").data["public_key"] + "@127.0.0.1:9"
    moved = f"{node.node_id}@127.0.0.1:9"
    for i, setting in enumerate([f"bootstrap:\n- {old} # seed\n\n- {moved}\n",
                                 f'bootstrap: ["{old}",\n  "{moved}"] # seed\n']):
        folder = pathlib.Path(joiner.folder(f"guest{i}"))
        folder.mkdir()
        (folder / "config.yaml").write_text(f"workers: 1\n{setting}# name\nnode_name: mine\n")
        joiner.join(folder.name, [node])
        text = (folder / "config.yaml").read_text()
        assert bootstrap(folder) == [address(node), old]
        assert text.startswith("workers: 1\n# seed\n") and text.endswith("# name\nnode_name: mine\n")
    with Daemon(context, str(folder)):
        command(context, folder)("wait", "synced")
    assert "no join is needed" in joiner.join(folder.name, [node], expect=1).out


def test_join_follows_a_reset(context):
    """--reset keeps the old node complete, and changes nothing after a slip."""
    net = context.network(validators=1)
    node = net.nodes[0]
    joiner = Joiner(context, node)
    real = founded(context, "real")
    before = (real / "keys/node.key").read_bytes()
    assert "same name" in joiner.join("real", [node], "--reset", expect=6).out
    assert (real / "keys/node.key").read_bytes() == before and not (real / "before-reset").exists()

    folder = pathlib.Path(joiner.folder("guest"))
    run = command(context, folder)
    old = run("init", "--chain-id", node.status()["chain_id"], *FIRST_ACCOUNT, "--bootstrap", f"{node.node_id}@127.0.0.1:9").data
    member = run("key", "new", "chainsaw").data["public_key"]
    with Daemon(context, str(folder)):
        run("wait", "synced")
        run("log", "level", "info")
        assert joiner.join("guest", [node], "--reset", expect=None).data["error"]["name"] == "data_locked"
    assert "add --reset" in joiner.join("guest", [node], expect=1).out
    run("join", address(node), "--genesis-hash", "0" * 64, "--reset", expect=1)
    aside = folder / "before-reset"
    assert not aside.exists()

    kept = {name: (folder / name).read_bytes()
            for name in ("keys/node.key", "keys/sign.log", "audit.log", "genesis.json", "config.yaml")}
    # The state after an interruption.
    aside.mkdir(mode=0o700)
    (folder / "keys").rename(aside / "keys")
    # This attempt fails after it has moved everything.
    joiner.join("guest", [node], "--reset", "--trust", "1:0", expect=3)
    new = joiner.join("guest", [node], "--reset").data
    assert new["node_id"] != old["node_id"] and bootstrap(folder) == [address(node)]
    assert {name: (aside / name).read_bytes() for name in kept} == kept
    assert run("key", "show", "chainsaw").data["public_key"] == member
    for each, identity in (folder, new), (aside, old):
        with Daemon(context, str(each)) as daemon:
            command(context, each)("wait", "synced")
            assert daemon.rpc("node.status")["genesis_hash"] == identity["genesis_hash"]
            command(context, each)("audit", "verify")
    assert "no join is needed" in joiner.join("guest", [node], "--reset", expect=1).out


def test_repeated_join_gives_one_remedy(context):
    """The message has its own advice, so the general hint to choose another location is omitted."""
    folder = founded(context, "node")
    digest = "0" * 64
    done = subprocess.run([os.path.join(context.build, "bcai-gov"), "--data-dir", folder, "join",
                           f"{digest}@127.0.0.1:9", "--genesis-hash", digest],
                          capture_output=True, text=True, check=False)
    assert done.returncode == 1 and "add --reset" in done.stderr and "hint:" not in done.stderr, done


def test_commands_find_a_moved_socket(context):
    """--data-dir is enough with a relative setting, and with a directory that is too long for a socket."""
    os.chdir(context.folder)
    folder = founded(context, "n" * 110)
    run = command(context, folder)
    with Daemon(context, str(folder), "socket=moved.sock"):
        run("wait", "synced")
        run("backup", "create", "node.backup")
        run("backup", "verify", "node.backup")
        copy = pathlib.Path(context.folder, "copy")
        shutil.copytree(folder, copy, symlinks=True, ignore=shutil.ignore_patterns("db"))
        assert "another node" in command(context, copy)("stop", expect=2).out
        run("status")
    assert not (folder / "admin.sock").is_symlink()


def test_socket_setting_changes_after_a_crash(context):
    """Neither a socket nor a link that a crash has left prevents the next start or its check."""
    folder = founded(context, "node")
    run = command(context, folder)
    link = folder / "admin.sock"
    for settings, is_link in ([], False), ([f"socket={context.folder}/a"], True), \
            ([f"socket={context.folder}/b"], True), ([], False), ([f"socket={folder}/./admin.sock"], False):
        run("config", "check")
        with Daemon(context, str(folder), *settings, codes=(-signal.SIGKILL,)) as daemon:
            run("wait", "synced")
            assert link.is_symlink() == is_link
            daemon.process.kill()
            daemon.process.wait()


def test_daemon_uses_the_default_directory(context):
    """The default applies only if it contains a node, and never to a node that is named."""
    def settings(*words, **variables):
        return subprocess.run([os.path.join(context.build, "bcai-govd"), "--print-config", *words], text=True,
                              env={"HOME": context.folder, **variables}, capture_output=True, check=False)

    assert settings().returncode == 78
    home, other = founded(context, ".bcai-gov"), founded(context, "other")
    (home / "config.yaml").write_text("node_name: athome\n")
    assert str(home) in settings().stdout and "athome" in settings().stdout
    for done in (settings(BCAI_GOV_DATA_DIR=str(other)), settings(BCAI_GOVD_DATA_DIR=str(other)),
                 settings("--set", f"data_dir={other}"), settings("--data-dir", str(other))):
        assert str(other) in done.stdout and "athome" not in done.stdout
    assert settings(BCAI_GOV_DATA_DIR=f"{other}-missing").returncode == 78


def test_failed_reopening_of_the_log_is_logged(context):
    folder = founded(context, "node")
    logs, moved = (pathlib.Path(context.folder, name) for name in ("logs", "moved"))
    logs.mkdir()
    with Daemon(context, str(folder), f"log_file={logs}/log") as daemon:
        command(context, folder)("wait", "synced")
        logs.rename(moved)
        daemon.process.send_signal(signal.SIGHUP)
        expect_logged((moved / "log").read_text, "cannot reopen the log file")


def test_peers_shows_the_address_in_use(context):
    """A validator with a wrong port in `bootstrap` is listed at the address at which it was reached."""
    net = context.network(validators=3)
    first, second, _ = net.nodes
    first.stop()
    config = pathlib.Path(first.folder, "config.yaml")
    config.write_text(config.read_text().replace(address(second), f"{second.node_id}@127.0.0.1:9"))
    first.start()

    def dialled():
        return [row for row in first.rpc("peer.list")["peers"]
                if row["node_id"] == second.node_id and row["direction"] == "out"]

    assert wait_until("the first node has dialled the second", 60, dialled)[0]["address"] == second.p2p


def test_testnet_share(context):
    """--share takes only an address of this machine, and the printed command joins."""
    here = CommandLine(context.build)
    folder = os.path.join(context.folder, "net")
    up = ["testnet", "up", "--dir", folder, "--validators", "1", "--share"]
    refuses(here.cli, [([*up, "0.0.0.0"], 3, "one address of this machine"),
                       ([*up, "192.0.2.77:7950"], 3, "one address of this machine"),
                       ([*up, "127.0.0.2:65535", "--observers", "1"], 3, "at most 65535")])
    made = here.cli(*up, "127.0.0.2", expect=0).data
    try:
        assert made["nodes"][0]["p2p"].startswith("127.0.0.2:") and "//127.0.0.1:" in made["nodes"][0]["http"]
        assert json.loads(pathlib.Path(folder, "testnet.json").read_text())["join"] == made["join"]
        command(context, os.path.join(context.folder, "guest"))(*shlex.split(made["join"])[1:])
    finally:
        here.cli("testnet", "down", "--dir", folder, expect=0)
    for process in left_behind():
        process.wait(20, 0)
