"""Local test networks: start-up, start-up failures and confirmation prompts."""

import os
import pathlib
import pty
import shutil
import signal
import socket
import subprocess
import threading

import pytest

from lib.assertions import expect
from lib.evm import find_program
from lib.network import CommandLine, Failure, wait_until
from lib.output import drain_terminal, printed
from lib.processes import left_behind

pytestmark = pytest.mark.idle

# An anvil wrapper that pauses the chain after the contracts are deployed, just
# before the nodes start polling it.
DEAF = """#!/bin/sh
case "$*" in *--block-time*) ;; *) exec {anvil} "$@" ;; esac
{anvil} "$@" &
while [ ! -e {folder}/node3/config.yaml ]; do sleep 0.02; done
kill -STOP $!
wait
"""


def failed_start(context, nodes, action, code, *options):
    """Return the error of a `testnet up` whose daemon wrapper runs the shell command
    `action` for the nodes that match the pattern `nodes`. $2 is the data directory."""
    shutil.copy(os.path.join(context.build, "bcai-gov"), context.folder)
    wrapper = pathlib.Path(context.folder, "bcai-govd")
    wrapper.write_text(f'#!/bin/sh\ncase $2 in */{nodes}) {action} ;; esac\n'
                       f'exec "{context.build}/bcai-govd" "$@"\n')
    wrapper.chmod(0o700)
    return CommandLine(context.folder).cli(
        "testnet", "up", "--dir", os.path.join(context.folder, "net"), *options,
        expect=code).data["error"]


def test_testnet_validator_stays_offline(context):
    """A quorum makes every node ready, but is not enough for `testnet up`."""
    error = failed_start(context, "node3", 'echo "role: observer" >>"$2/config.yaml"', 7,
                         "--timeout", "10")
    assert error["message"].startswith("node0 still reports a validator as offline"), error
    assert "the network was stopped" in error["hint"], error


def test_testnet_other_nodes_exit(context):
    """If node0 has no quorum because other nodes failed to start, `testnet up` reports
    their error instead of a timeout."""
    # The remaining nodes can be stopped before they have a signal handler.
    context.codes.update({1, -signal.SIGTERM})
    error = failed_start(context, "node[23]", "echo cannot start; exit 1", 6)
    assert error["message"] in [f"node{n} exited: cannot start" for n in (2, 3)], error


def files_in(folder):
    return {str(path.relative_to(folder)) for path in folder.rglob("*") if not path.is_dir()}


def test_testnet_own_files(context):
    """`testnet` commands act only in --dir, also for a copied or moved network. They neither
    replace nor delete the user's files."""
    here = CommandLine(context.build)
    net, copy, moved = (pathlib.Path(context.folder, name) for name in ("net", "copy", "moved"))

    def testnet(command, folder, *options, code=0):
        return here.cli("testnet", command, "--dir", str(folder), *options, expect=code).data

    net.mkdir(mode=0o700)
    (net / "key.pem").write_text("mine")
    here.cli("key", "new", "bob_dev", "--keys", str(net / "keys"), expect=0)
    assert testnet("up", net, "--tls", code=1)["error"]["name"] == "file_exists"
    (net / "key.pem").rename(net / "notes")
    testnet("up", net, "--validators", "1", "--tls")
    try:
        here.cli("key", "new", "later", "--keys", str(net / "node0" / "keys"), expect=0)
        (net / "keys" / "henry_dao.key").write_text("another key")
        similar = {"node0/chain-1.notes", "node0/before-wipe.txt", "node0/db/ledger.backup",
                   "node0/db/before-wipe/notes", "node0/snapshots/before-restore/notes",
                   "node0/db/before-wipe-mine/CURRENT", "node0/before-reset/keys/mine.key"}
        set_aside = {"node0/db/before-wipe/CURRENT", "node0/db/before-restore/CURRENT",
                     "node0/snapshots/before-restore/7"}
        for name in similar | set_aside:
            (net / name).parent.mkdir(parents=True, exist_ok=True)
            (net / name).write_text("mine")
        own = {"notes", "keys/bob_dev.key", "keys/henry_dao.key", "node0/keys/later.key", *similar}
        subprocess.run(["cp", "-a", net, copy], check=True)
        expect("the copy", testnet("status", copy)[0]["state"], "down")
        assert printed(CommandLine(context.build, keys=str(copy / "keys")), "table", "testnet",
                       "down", "--dir", str(copy), "--remove").endswith("directory kept\n")
        expect("files left in the copy", files_in(copy), own)
        expect("the original", testnet("status", net)[0]["state"], "running")
        testnet("down", net)  # A running node fails if its data directory is moved.
        net = net.rename(moved)
        testnet("start", net)  # Needs the certificate at its new path.
        expect("the moved network", testnet("status", net)[0]["state"], "running")
        (net / "testnet.files").unlink()  # Earlier releases wrote no such list.
    finally:
        testnet("down", net, "--remove")
    assert own < files_in(net), files_in(net)
    expect("files left outside keys", {name for name in files_in(net)
                                       if not name.startswith("keys/")},
           {"notes", "node0/keys/later.key", *similar})


def test_testnet_outputs_spare_secrets(context):
    """An output option replaces an earlier output, but no secret and no file of a node."""
    net = context.network(validators=1)
    node, folder = net.nodes[0], pathlib.Path(context.folder)
    words = ["network", "export", "--peer", f"{node.node_id}@gov.example:7946", "--file"]
    data = pathlib.Path(node.folder)
    shutil.copy(pathlib.Path(net.keys, "bob_dev.key"), folder / "copied")
    shutil.copy(data / "genesis.json", folder / "founding")
    (folder / "link").symlink_to(data / "db" / "CURRENT")
    (folder / "links").write_text("link\nhttps://x.example/#/join/abc\n", "utf-16")
    (folder / "seed").write_text("ab" * 32 + "\n")
    (folder / "exported").write_text(node.cli("key", "export", "bob_dev", "--yes", expect=0).out)
    (folder / "pin").touch(0o600)
    (folder / "pin").write_text("correct horse\n")
    for path in [*(folder / name for name in ("copied", "founding", "link", "links", "seed",
                                              "exported", "pin")),
                 data / "config.yaml", data / "LOCK"]:
        before = path.read_bytes()
        expect(f"{path}", node.cli(*words, str(path), expect=1).data["error"]["name"],
               "file_exists")
        assert path.read_bytes() == before, path
    (data / "network.json").touch(0o600)  # As mktemp creates it.
    for _ in range(2):
        node.cli(*words, str(data / "network.json"), expect=0)


def test_testnet_one_validator(context):
    """An observer connects to a single validator, which has no bootstrap peer
    itself."""
    net = context.network(validators=1, observers=1)
    net.propose("henry_dao")
    net.nodes[1].cli("wait", "height", "1", expect=0)


def test_testnet_node_started_by_hand(context):
    """`testnet status` and `testnet down` find a node that was restarted by hand."""
    net = context.network(validators=1)
    node = net.nodes[0]
    node.stop()
    with subprocess.Popen([os.path.join(net.build, "bcai-govd"), "--data-dir", node.folder],
                          stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as daemon:
        try:
            wait_until("the node responds", 30, node.status)
            [row] = net.cli("testnet", "status", "--dir", net.folder, expect=0).data
            expect("the node", (row["state"], row["pid"]), ("running", daemon.pid))
            net.cli("testnet", "down", "--dir", net.folder, expect=0)
            expect("its exit code", daemon.wait(timeout=30), 0)
        finally:
            daemon.kill()


def test_testnet_busy_port(context):
    """`testnet up` reports a port that is in use with its address, and exits with 6."""
    folder = os.path.join(context.folder, "net")
    context.codes.add(1)  # The node exits with 1 when it cannot listen.
    with socket.create_server(("127.0.0.1", 0)) as listener:
        address = f"127.0.0.1:{listener.getsockname()[1]}"
        error = CommandLine(context.build).cli(
            "testnet", "up", "--dir", folder, "--validators", "1",
            "--set", f"http.listen={address}", expect=6).data["error"]
    assert error["name"] == "check_failed", error
    assert error["message"].startswith("node0 exited: "), error
    for part in address, "Address already in use":
        assert part in error["message"], error
    assert "operation failed" not in error["message"], error
    assert "another program uses the port" in error["hint"], error
    assert not os.path.exists(folder)


def test_testnet_chain_killed_while_saving(context):
    """An EVM chain that is killed while it rewrites its state file can be restarted."""
    net = context.network(validators=1, chains=1)
    chain, = net.chains
    code = chain.code_hash(chain.token)
    chain.signal(signal.SIGSTOP)
    os.truncate(os.path.join(net.folder, chain.name, "state.json"), 0)
    resume = threading.Timer(1, chain.signal, [signal.SIGCONT])
    resume.start()
    chain.kill()
    resume.join()
    chain.start()
    assert chain.code_hash(chain.token) == code


def test_testnet_chain_is_open(context):
    """The main chain is open on every node when `testnet up` returns."""
    for node in context.network(chains=1).nodes:
        chain, = node.rpc("chain.status")
        if not chain["open"] or not chain["reachable"]:
            raise Failure(f"{node.name}: {chain}")


def test_testnet_chain_stays_closed(context):
    """If the main chain does not open within --timeout, `testnet up` reports that as
    the cause."""
    anvil = find_program("anvil")
    folder = os.path.join(context.folder, "net")
    wrapper = os.path.join(context.folder, "anvil")
    with open(wrapper, "w", encoding="ascii") as file:
        file.write(DEAF.format(anvil=anvil, folder=folder))
    os.chmod(wrapper, 0o700)
    done = subprocess.run(
        [os.path.join(context.build, "bcai-gov"), "testnet", "up", "--dir",
         folder, "--main-chain", "--timeout", "10"], check=False,
        capture_output=True, text=True,
        env={**os.environ, "BCAI_GOV_EVM_BIN": context.folder})
    # The test must end the paused chain that the wrapper started.
    context.codes.add(-signal.SIGTERM)
    for process in left_behind():
        if process.runs():
            process.signal(signal.SIGKILL)
            process.wait(10)
    if done.returncode != 7 or "for its EVM chain to open" not in done.stderr:
        raise Failure(f"exit {done.returncode}: {done.stdout}{done.stderr}")


def vote_in_terminal(net, path, answer):
    """Vote in a pseudo-terminal, and return the exit code and the output."""
    terminal, inner = pty.openpty()
    os.write(terminal, answer)
    done = subprocess.run(
        [os.path.join(net.build, "bcai-gov"), "--socket", path, "--keys",
         net.keys, "vote", "1", "for", "--as", "bob_dev"], check=False,
        stdin=inner, stdout=inner, stderr=inner, timeout=60)
    os.close(inner)
    return done.returncode, drain_terminal(terminal)


def test_testnet_does_not_ask(context):
    """A command in a terminal asks for confirmation before sending, except on a test
    network, where a pasted command would be read as the response."""
    net = context.network(params=["emergency.voting_ms=600000"])
    node = net.nodes[0]
    net.wait_state(net.propose("henry_dao", kind="emergency"), "voting")
    code, shown = vote_in_terminal(net, node.socket, b"n\n")
    if code != 0 or "send it?" in shown:
        raise Failure(f"exit {code}: {shown}")
    elsewhere = os.path.join(context.folder, "elsewhere.sock")
    os.symlink(node.socket, elsewhere)
    for answer, expected in ((b"n\n", 3), (b"y\n", 0)):
        code, shown = vote_in_terminal(net, elsewhere, answer)
        if code != expected or "send it?" not in shown:
            raise Failure(f"exit {code}, not {expected}: {shown}")
