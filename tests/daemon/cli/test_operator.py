"""What an operator relies on: roles of the two sockets, the audit log, exit
codes, and offline checks."""

import json
import os
import resource
import shutil
import signal
import struct
import subprocess
import time

import pytest

from lib.inputs import FIRST_ACCOUNT
from lib.network import CommandLine, Failure, Rpc, RpcError, Skip, wait_until

PARAMS = ["standard.voting_ms=600000"]


def test_operator_read_only_socket(context):
    """The read-only socket answers questions and refuses acts"""
    net = context.network(validators=1, params=PARAMS)
    node = net.nodes[0]
    path = os.path.join(context.folder, "ro.sock")
    with open(os.path.join(node.folder, "config.yaml"), "a") as file:
        file.write(f"socket_ro: {path}\n")
    node.stop()
    node.start()
    with Rpc(path) as connection:
        if connection.call("node.status")["role"] != "validator":
            raise Failure("no status on the read-only socket")
        for method, params in [("node.stop", {}), ("tx.submit", {"tx": "00"}),
                               ("log.level", {"level": "debug"})]:
            try:
                connection.call(method, **params)
            except RpcError as error:
                if error.code != -32001:
                    raise Failure(f"{method}: {error}") from error
            else:
                raise Failure(f"{method} is allowed on the read-only socket")


def test_operator_audit(context):
    """Acts of the operator stand in the audit log, and a changed log does not
    verify"""
    net = context.network(validators=1, params=PARAMS)
    node = net.nodes[0]
    node.cli("log", "level", "debug", expect=0)
    node.cli("log", "level", "info", expect=0)
    entries = node.rpc("audit.tail")["entries"]
    if sum("log.level" in str(entry) for entry in entries) != 2:
        raise Failure(f"audit log: {entries}")
    path = os.path.join(node.folder, "audit.log")
    net.cli("audit", "verify", path, expect=0)
    with open(path, "rb") as file:
        data = bytearray(file.read())
    data[len(data) // 2] ^= 1
    changed = os.path.join(context.folder, "changed.log")
    with open(changed, "wb") as file:
        file.write(data)
    net.cli("audit", "verify", changed, expect=6)


def test_operator_configuration(context):
    """An unknown key is fatal, with line, column and the nearest known key"""
    path = os.path.join(context.folder, "bad.yaml")
    with open(path, "w") as file:
        file.write("log_level: info\nlistn: 127.0.0.1:0\n")
    done = subprocess.run(
        [os.path.join(context.build, "bcai-govd"), "--config", path,
         "--check-config"], stdin=subprocess.DEVNULL, capture_output=True,
        text=True, timeout=20)
    if done.returncode != 78:
        raise Failure(f"exit {done.returncode}: {done.stderr}")
    for part in ("listn", "listen", "line 2, column 1"):
        if part not in done.stderr:
            raise Failure(f"the message lacks {part}: {done.stderr}")


def test_operator_encrypted_key(context):
    """A node whose key is encrypted starts with the passphrase from a file or
    the environment, and without it says so and exits with 78"""
    folder = os.path.join(context.folder, "node")
    secret = os.path.join(context.folder, "passphrase")
    with open(secret, "w") as file:
        file.write("a long word\n")
    os.chmod(secret, 0o600)
    other = os.path.join(context.folder, "other")
    with open(other, "w") as file:
        file.write("another word\n")
    os.chmod(other, 0o600)
    environment = {k: v for k, v in os.environ.items()
                   if k != "BCAI_GOV_PASSPHRASE"}

    def run(*words, **more):
        return subprocess.run(
            [os.path.join(context.build, words[0]), *words[1:]],
            stdin=subprocess.DEVNULL, capture_output=True, text=True,
            timeout=30, env={**environment, **more}, start_new_session=True)

    made = run("bcai-gov", "--data-dir", folder, "init", "--chain-id", "one", *FIRST_ACCOUNT,
               "--encrypt", BCAI_GOV_PASSPHRASE="a long word")
    if made.returncode != 0:
        raise Failure(made.stderr)
    for words in ([], ["--passphrase-file", secret]):
        key = run("bcai-gov", "--keys", folder, *words, "key", "new",
                  f"key{len(words)}", "--encrypt", "-o", "json",
                  **({} if words else {"BCAI_GOV_PASSPHRASE": "a long word"}))
        if not json.loads(key.stdout).get("encrypted"):
            raise Failure(f"{words}: {key.stdout}")
        assert "BCAI_GOV_PASSPHRASE" not in key.stderr
    key = run("bcai-gov", "--keys", folder, "key", "new", "implicit", "-o", "json", BCAI_GOV_PASSPHRASE="a long word")
    assert json.loads(key.stdout)["encrypted"]
    assert "with the passphrase in BCAI_GOV_PASSPHRASE" in key.stderr
    for words, code in (([], 4), (["--new-passphrase-file", other], 0)):
        done = run("bcai-gov", "--keys", folder, "key", "passwd", "key0",
                   *words, BCAI_GOV_PASSPHRASE="a long word")
        if done.returncode != code:
            raise Failure(f"passwd {words}: {done.returncode} {done.stderr}")
    done = run("bcai-gov", "--keys", folder, "key", "passwd", "key0",
               "--remove", "--passphrase-file", other, "-o", "json")
    if done.returncode != 0 or json.loads(done.stdout)["encrypted"]:
        raise Failure(f"passwd --remove: {done.stdout} {done.stderr}")
    for what, more in (("no_passphrase", {}),
                       ("passphrase", {"BCAI_GOV_PASSPHRASE": "another"})):
        done = run("bcai-govd", "--data-dir", folder, **more)
        if done.returncode != 78 or "passphrase" not in done.stderr:
            raise Failure(f"{what}: {done.returncode} {done.stderr}")
    node = subprocess.Popen(
        [os.path.join(context.build, "bcai-govd"), "--data-dir", folder,
         "--set", f"passphrase_file={secret}"], stdin=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL, env=environment)
    try:
        ready = run("bcai-gov", "--data-dir", folder, "wait", "synced")
        if ready.returncode != 0:
            raise Failure(ready.stderr)
    finally:
        node.terminate()
        if node.wait(20) != 0:
            raise Failure(f"exit {node.returncode} after TERM")


def crc32c(data):
    crc = 0xffffffff
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82f63b78 if crc & 1 else 0)
    return crc ^ 0xffffffff


def with_header(log, at, change):
    """The sign log with another header, whose checksum is right."""
    head = bytearray(log[:76])
    head[at:at + len(change)] = change
    return bytes(head) + crc32c(head).to_bytes(4, "big") + log[80:]


def test_operator_exit_codes(context):
    """The daemon says by its exit code what a supervisor must not try again:
    21 damage, 22 a newer version, 78 a log of another key or network"""
    net = context.network(validators=1, params=PARAMS)
    node = net.nodes[0]
    net.wait_state(net.propose("henry_dao"), "voting")
    node.stop()
    path = os.path.join(node.folder, "keys", "sign.log")
    with open(path, "rb") as file:
        log = file.read()
    if with_header(log, 8, log[8:12]) != log:
        raise Failure("this is not the header that the test knows")
    flipped = bytearray(log)
    flipped[len(log) // 2] ^= 1
    cases = [("a flipped bit", bytes(flipped), 21),
             ("a newer version", with_header(log, 8, b"\0\0\0\2"), 22),
             ("another network", with_header(log, 12, bytes(32)), 78),
             ("another key", with_header(log, 44, bytes(32)), 78)]
    for what, data, code in cases:
        with open(path, "wb") as file:
            file.write(data)
        done = subprocess.run(
            [os.path.join(context.build, "bcai-govd"), "--data-dir",
             node.folder], stdin=subprocess.DEVNULL, capture_output=True,
            text=True, timeout=20)
        if done.returncode != code or "cannot start" not in done.stderr:
            raise Failure(f"{what}: exit {done.returncode}: {done.stderr}")
        if code == 21 and '"bcai-gov key recover-sign-log --replace"' not in done.stderr:
            raise Failure(f"{what}: no way on is named: {done.stderr}")
        with open(path, "rb") as file:
            if file.read() != data:
                raise Failure(f"{what}: the sign log was changed")
    with open(path, "wb") as file:
        file.write(log)
    node.start()


def test_operator_hup(context):
    """HUP reads the configuration again and opens the log anew; what cannot
    change while it runs, or is wrong, is said and does no harm"""
    net = context.network(validators=1, params=PARAMS)
    node = net.nodes[0]
    log = os.path.join(context.folder, "node.log")
    config = os.path.join(node.folder, "config.yaml")
    with open(config, "a") as file:
        file.write(f"log_file: {log}\n")
    node.stop()
    node.start()

    def reload(expect):
        os.rename(log, log + ".old")
        node.signal(signal.SIGHUP)

        def said():
            with open(log) as file:
                text = file.read()
            return expect in text and text
        return wait_until(f"the new log says {expect!r}", 60, said)

    reload("reloaded")
    with open(config, "a") as file:
        file.write("log_format: json\npool_bytes: 2000000\n")
    line = json.loads(reload("pool_bytes").splitlines()[-1])
    if (line["level"], line["subsystem"], line["node"]) != (
            "warn", "node", "node0"):
        raise Failure(f"a line of the log is {line}")
    with open(config, "a") as file:
        file.write("log_levl: debug\n")
    if "log_level" not in reload("not reloaded"):
        raise Failure("no suggestion in the log")
    net.wait_state(net.propose("henry_dao"), "voting")


def hup_until(process, done, seconds=60):
    """HUP after HUP until `done` or the process has ended; how many."""
    sent, until = 0, time.monotonic() + seconds
    while not done() and process.poll() is None:
        if time.monotonic() > until:
            raise Failure(f"it takes longer than {seconds} s")
        process.send_signal(signal.SIGHUP)
        sent += 1
        time.sleep(0.002)
    return sent


@pytest.mark.slow
def test_operator_hup_always(context):
    """HUP while the key and the database are opened, twice in a row, and while
    it stops: a node reloads or goes on, and ends as it was told to"""
    folder = os.path.join(context.folder, "node")
    log = os.path.join(context.folder, "node.log")
    word = {"BCAI_GOV_PASSPHRASE": "a long word"}
    CommandLine(context.build).cli(
        "--data-dir", folder, "init", "--chain-id", "one", *FIRST_ACCOUNT, "--encrypt",
        expect=0, environment=word)
    with subprocess.Popen(
            [os.path.join(context.build, "bcai-govd"), "--data-dir", folder,
             "--set", f"log_file={log}"], stdin=subprocess.DEVNULL,
            env={**os.environ, **word}) as node:
        lock = os.path.join(folder, "LOCK")
        wait_until("it has begun", 20, lambda: os.path.exists(lock),
                   pause=0.001)
        # Argon2 alone takes longer than that many.
        sent = hup_until(node, lambda: os.path.exists(
            os.path.join(folder, "admin.sock")))
        if node.poll() is not None or sent < 20:
            raise Failure(f"{sent} signals, and it is {node.returncode}")
        wait_until("it has reloaded", 20,
                   lambda: "reloaded" in open(log, encoding="utf-8").read())
        node.terminate()
        hup_until(node, lambda: False)
        if node.returncode != 0:
            raise Failure(f"it ended with {node.returncode}")


def lay_credential(path, secret, user):
    """As systemd does where files have access lists: of root, mode 0400, and
    the service's user may read it."""
    with open(path, "w", encoding="utf-8") as file:
        file.write(secret)
    os.chmod(path, 0o400)
    nobody = 0xffffffff
    entries = [(1, 4, nobody), (2, 4, user), (4, 0, nobody), (16, 4, nobody),
               (32, 0, nobody)]
    try:
        os.setxattr(path, "system.posix_acl_access", struct.pack("<I", 2) +
                    b"".join(struct.pack("<HHI", *entry) for entry in entries))
    except OSError as error:
        raise Skip(f"files have no access lists here: {error}") from error


@pytest.mark.root
def test_operator_credentials(context):
    """A service's passphrase is read as systemd lays it: of root, for one user,
    and mode 0440 to look at; not when it is laid for another"""
    user = 65534
    folder = os.path.join(context.folder, "node")
    CommandLine(context.build).cli(
        "--data-dir", folder, "init", "--chain-id", "one", *FIRST_ACCOUNT, "--encrypt",
        expect=0, environment={"BCAI_GOV_PASSPHRASE": "a long word"})
    os.chmod(context.folder, 0o711)
    for path, _, names in os.walk(folder):
        for name in ["", *names]:
            os.chown(os.path.join(path, name), user, user)
    program = os.path.join(context.folder, "bcai-govd")
    shutil.copy(os.path.join(context.build, "bcai-govd"), program)
    secret = os.path.join(context.folder, "passphrase")

    def start():
        return subprocess.Popen(
            [program, "--data-dir", folder, "--set",
             f"passphrase_file={secret}"], stdin=subprocess.DEVNULL,
            stderr=subprocess.PIPE, text=True, user=user, group=user,
            extra_groups=[], start_new_session=True)

    lay_credential(secret, "a long word\n", user)
    if os.stat(secret).st_mode & 0o777 != 0o440:
        raise Failure("this is not how systemd lays it")
    with start() as node:
        wait_until("it answers", 20, lambda: node.poll() is None and
                   os.path.exists(os.path.join(folder, "admin.sock")))
        node.terminate()
        _, said = node.communicate(timeout=20)
        if node.returncode != 0:
            raise Failure(f"exit {node.returncode}: {said}")
    os.remove(secret)
    lay_credential(secret, "a long word\n", user)
    os.chown(secret, 1, 0)
    with start() as node:
        _, said = node.communicate(timeout=20)
        if node.returncode != 78 or "permissions 440" not in said:
            raise Failure(f"exit {node.returncode}: {said}")


def test_operator_db_check(context):
    """db check reads a stopped node's data and finds a flipped byte"""
    net = context.network(validators=1, params=PARAMS)
    node = net.nodes[0]
    net.wait_state(net.propose("henry_dao"), "voting")
    running = net.cli("--data-dir", node.folder, "db", "check")
    if running.code == 0:
        raise Failure("db check opened the data of a running node")
    status = node.status()
    node.stop()
    found = net.cli("--data-dir", node.folder, "db", "check", expect=0).data
    if int(found["blocks"]) < int(status["height"]) or int(
            found["final_height"]) != int(found["blocks"]):
        raise Failure(f"{found} at {status}")
    if found["transactions"] != "1":
        raise Failure(f"{found}")
    flipped = False
    for name in sorted(os.listdir(os.path.join(node.folder, "db"))):
        path = os.path.join(node.folder, "db", name)
        if name.endswith((".log", ".ldb")) and os.path.getsize(path) > 400:
            with open(path, "r+b") as file:
                file.seek(os.path.getsize(path) // 3)
                byte = file.read(1)
                file.seek(-1, os.SEEK_CUR)
                file.write(bytes([byte[0] ^ 255]))
            flipped = True
    if not flipped:
        raise Failure("no data file to damage")
    result = net.cli("--data-dir", node.folder, "db", "check")
    if result.code == 0:
        raise Failure("db check did not see the damage")


def test_operator_stop(context):
    """stop returns when the node has ended, in order: it stands in the audit
    log, and the node starts again where it was"""
    net = context.network(validators=1, params=PARAMS)
    node = net.nodes[0]
    net.wait_state(net.propose("henry_dao"), "voting")
    height = node.height()
    node.cli("stop", expect=0)
    node.wait_gone(0, code=0)
    path = os.path.join(node.folder, "audit.log")
    with open(path, "rb") as file:
        if b"node.stop" not in file.read():
            raise Failure("the stop is not in the audit log")
    node.start()
    if node.height() < height:
        raise Failure(f"came back at {node.height()}, was at {height}")


def test_operator_standstill(context):
    """While too few validators run, each node says that work waits in vain, and
    that all is well when they are back"""
    net = context.network(validators=4, observers=1, params=PARAMS)
    asked = [net.nodes[0], net.nodes[4]]

    def finality(node):
        checks = node.rpc("node.health")["checks"]
        return next(row for row in checks if row["name"] == "finality")

    net.wait_state(net.propose("henry_dao"), "voting")
    for node in net.nodes[2:4]:
        node.kill()
    for node in asked:
        # An observer is told of no more than the end.
        is_observer = node is asked[1]
        sent = node.cli("--wait", "accepted", "--timeout", "3", "proposal",
                        "submit", "--as", "henry_dao", "--title", node.name,
                        expect=7 if is_observer else 0)
        said = "forwarded to a validator, and will be forwarded to the " \
            "others in turn; this node has seen no new finalised block for"
        if is_observer and said not in sent.data["error"]["message"]:
            raise Failure(f"the observer says {sent.data}")
    for node in asked:
        wait_until(f"{node.name} says that nothing becomes final", 60,
                   lambda n=node: not finality(n)["ok"])
        if net.cli("--socket", node.socket, "health").code != 6:
            raise Failure("health has another exit code")
    for node in net.nodes[2:4]:
        node.start(ready=False)
    for node in asked:
        wait_until(f"{node.name} is well", 30, lambda n=node:
                   n.rpc("node.health")["healthy"])


def dumps_core(words, folder, ready):
    """Whether a process that dies of SIGABRT leaves its memory behind."""
    def allow():
        _, most = resource.getrlimit(resource.RLIMIT_CORE)
        resource.setrlimit(resource.RLIMIT_CORE, (most, most))
    process = subprocess.Popen(words, cwd=folder, preexec_fn=allow,
                               stdin=subprocess.DEVNULL,
                               stdout=subprocess.DEVNULL,
                               stderr=subprocess.DEVNULL)
    try:
        wait_until("it runs", 20, ready)
    finally:
        process.send_signal(signal.SIGABRT)
        _, status = os.waitpid(process.pid, 0)
    process.returncode = -signal.SIGABRT
    return os.WCOREDUMP(status)


def test_operator_core(context):
    """A node that crashes leaves no core, which would hold the credentials of
    its end points"""
    if not dumps_core(["sleep", "60"], context.folder, lambda: True):
        raise Skip("nothing that crashes leaves a core on this machine")
    net = context.network(validators=1, params=PARAMS)
    node = net.nodes[0]
    node.stop()
    if dumps_core([os.path.join(context.build, "bcai-govd"), "--data-dir",
                   node.folder], context.folder, lambda: node.status()):
        raise Failure("it left a core")
