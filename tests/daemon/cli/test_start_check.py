"""`config check` and `doctor` against real starts, and commands that root runs for a service."""

import os
import pathlib
import shutil
import signal
import socket
import subprocess

import pytest

from lib.backups import at
from lib.daemon import Daemon, main_chain
from lib.daemon_log import expect_logged
from lib.founders import free_ports
from lib.inputs import FIRST_ACCOUNT
from lib.network import CommandLine, wait_until
from lib.output import finding

SERVICE = 65534


def new_node(context):
    folder = pathlib.Path(context.folder, "node")
    own = at(CommandLine(context.build), folder)
    own("init", "--chain-id", "one", *FIRST_ACCOUNT, "--listen", "127.0.0.1:0")
    return folder, own


def daemon(context, folder, *words, **options):
    program = options.pop("program", os.path.join(context.build, "bcai-govd"))
    return subprocess.run(
        [program, "--data-dir", folder, *words], cwd=context.folder, timeout=60, check=False,
        stdin=subprocess.DEVNULL, capture_output=True, text=True, **options)


def test_check_fails_where_a_start_fails(context):
    """The check names each setting or file with which the daemon does not start."""
    folder, _ = new_node(context)

    def both_fail(words, *settings):
        flags = [word for setting in settings for word in ("--set", setting)]
        check = daemon(context, folder, *flags, "--check-config")
        assert check.returncode != 0 and words in check.stderr, check
        start = daemon(context, folder, *flags)
        assert start.returncode != 0
        return start.stderr

    free = f"127.0.0.1:{free_ports(1)[0]}"
    with socket.create_server(("127.0.0.1", 0)) as tcp, socket.socket(socket.AF_UNIX) as unix:
        taken = f"127.0.0.1:{tcp.getsockname()[1]}"
        unix.bind(f"{context.folder}/taken")
        unix.listen()
        for key in "listen", "http.listen", "metrics.listen":
            both_fail(f" {key}: cannot listen", f"{key}={taken}")
        both_fail("already listening", f"socket={context.folder}/taken")
        with Daemon(context, str(folder), listen=free) as node:
            wait_until("the node runs", 60, lambda: node.rpc("node.ready")["ready"])
            for address, code in (free, 0), (taken, 1):
                check = daemon(context, folder, "--set", f"listen={address}", "--check-config")
                assert check.returncode == code, check
    both_fail("both use port", f"listen={free}", f"metrics.listen={free}")
    # Only libzmq 4.3.5 and later listen on a host name.
    if daemon(context, folder, "--set", "listen=localhost:0", "--check-config").returncode:
        both_fail("neither an IP address", "listen=localhost:0")
    else:
        with Daemon(context, str(folder), listen="localhost:0") as node:
            wait_until("the node runs", 60, lambda: node.rpc("node.ready")["ready"])
    both_fail("log_file", f"log_file={folder}/none/log")
    both_fail("Is a directory", f"log_file={folder}")
    both_fail("socket: ~/: No such file or directory; a relative path", "socket=~/gov.sock")
    both_fail("longer than", "socket_ro=" + "x" * 120)
    (folder / "notes").touch()
    both_fail("not a socket", f"socket={folder}/notes")
    for path in f"{folder}/admin.sock", "node/keys/../admin.sock":
        both_fail("socket and socket_ro have the same path", f"socket_ro={path}")
    both_fail("socket and log_file have the same path", "log_file=node/admin.sock")
    both_fail("log_file and passphrase_file", "log_file=node/notes",
              f"passphrase_file={folder}/notes")
    (folder / "log").symlink_to("keys/sign.log")
    both_fail("its own keys/sign.log", "log_file=node/log")
    both_fail("its own recovery", "log_file=node/recovery")
    both_fail("its own keys/trustee-", "log_file=node/keys/trustee-1.seed")
    (folder / "lost").symlink_to("unmounted/log")
    both_fail("log_file", "log_file=node/lost")
    both_fail('needs the key "chain"', main_chain(f"http://{free}"))
    for name in ("config.yaml", "genesis.json", "keys", "keys/node.key", "keys/sign.log",
                 "audit.log", "db"):
        (folder / name).rename(folder / "away")
        (folder / name).symlink_to("unmounted/file")
        log = both_fail(f"{name} is a symbolic link whose target is unavailable")
        assert "is a symbolic link" in log, log
        (folder / name).unlink()
        (folder / "away").rename(folder / name)
    for name, words in ("keys/sign.log",) * 2, ("audit.log",) * 2, ("keys/node.key", "node key"):
        intact = (folder / name).read_bytes()
        (folder / name).write_bytes(b"?" + intact[1:])
        both_fail(words)
        (folder / name).write_bytes(intact)
    check = daemon(context, folder, "--set", "listen=lo:0", "--check-config")
    assert (check.returncode, check.stderr) == (0, ""), check


def test_check_passes_where_a_start_succeeds(context):
    """Files that a start does not need get a warning at most, and `doctor` reports a kill."""
    folder, own = new_node(context)
    with open(folder / "config.yaml", "a") as config:
        config.write("role: observer\n")
    (folder / "keys/sign.log").unlink()
    for name in "snapshots", "keys/sign.log":
        (folder / name).symlink_to("unmounted/file")
    assert "cannot store state snapshots" in own("config", "check").err

    def exits():
        return [row["text"] for row in own("doctor", expect=6).data if row["name"] == "stopped"]

    with Daemon(context, str(folder)) as node:
        wait_until("the node runs", 60, lambda: node.rpc("node.status"))
        expect_logged(node.text, "cannot store state snapshots")
    assert exits() == []
    with subprocess.Popen([f"{context.build}/bcai-govd", "--data-dir", folder],
                          stderr=subprocess.DEVNULL) as process:
        try:
            wait_until("the node runs", 60, lambda: own("status", expect=None).code == 0)
        finally:
            process.kill()
    assert "did not shut down cleanly" in exits()[0]


def test_verdicts_of_an_incomplete_directory(context):
    """No command suggests a start that would fail, and each names the remedy."""
    folder, own = new_node(context)

    def printed(*words):
        return subprocess.run([f"{context.build}/bcai-gov", "--data-dir", folder, *words],
                              capture_output=True, text=True, timeout=60, check=True)

    assert own("config", "check").data == {"ok": True}
    (folder / "keys/node.key").chmod(0o644)
    assert "chmod 600" in own("config", "check", expect=6).data["error"]["hint"]
    (folder / "config.yaml").unlink()
    (folder / "config.yaml").symlink_to("unmounted/config.yaml")
    done = printed("db", "wipe", "--yes")
    assert "symbolic link" in done.stderr and "repair the link" in done.stdout, done
    for name in "config.yaml", "genesis.json":
        (folder / name).unlink()
    (folder / "config.yaml").write_text("listen: 127.0.0.1:0\n")
    assert own("config", "check").data["genesis_missing"]
    assert "cannot start" in printed("config", "check").stdout


def test_check_loads_the_database_without_changing_it(context):
    """For a stopped node, the check exits as the start does. Otherwise it reports that the
    database was not checked."""
    folder, own = new_node(context)
    other, scratch = (pathlib.Path(context.folder, name) for name in ("other", "scratch"))
    scratch.mkdir()
    at(CommandLine(context.build), other)("init", "--chain-id", "two", *FIRST_ACCOUNT, "--listen", "127.0.0.1:0")

    def check(place, temporary=scratch):
        before = {path: path.read_bytes() for path in place.rglob("*") if path.is_file()}
        done = daemon(context, place, "--check-config",
                      env={**os.environ, "TMPDIR": str(temporary)})
        assert before == {path: path.read_bytes() for path in place.rglob("*") if path.is_file()}
        assert list(scratch.iterdir()) == []
        return done

    def both_fail(place, code, words):
        done = check(place)
        assert done.returncode == code and words in done.stderr, done
        assert daemon(context, place).returncode == code

    with Daemon(context, str(folder)) as node:
        wait_until("the node runs", 60, lambda: node.rpc("node.ready")["ready"])
        assert own("config", "check").data["database_in_use"]
        for level in "debug", "info":
            own("log", "level", level)
    own("db", "compact")
    done = check(folder)
    assert (done.returncode, done.stdout, done.stderr) == (0, "the configuration is valid\n", "")
    done = check(folder, scratch / "missing")
    assert done.returncode == 0 and "the database was not checked" in done.stderr, done

    title, first, *rest = (folder / "audit.log").read_text().splitlines(keepends=True)
    (folder / "audit.log").write_text("".join([title, "?" + first, *rest]))
    done = check(folder)
    assert done.returncode == 0 and "breaks the hash chain" in done.stderr, done

    shutil.copytree(folder / "db", other / "db")
    both_fail(other, 78, "belongs to genesis")
    (folder / "db/CURRENT").rename(folder / "away")
    both_fail(folder, 21, "CURRENT")
    (folder / "away").rename(folder / "db/CURRENT")
    table = max(folder.glob("db/*.ldb"), key=lambda path: path.stat().st_size)
    intact = table.read_bytes()
    table.write_bytes(bytes([intact[0] ^ 1]) + intact[1:])
    both_fail(folder, 21, "db: ")
    assert "db: " in finding(own("doctor", expect=6).data, "config")["text"]
    table.unlink()
    both_fail(folder, 21, f"{folder}/db/"[:40])
    (other / "restoring").mkdir()
    (other / "restoring/whole").touch()
    both_fail(other, 21, "was interrupted")


def test_doctor_advice(context):
    """`doctor` allows for the overrides of the running node, and advises a start only if no
    other row advises against it."""
    folder, own = new_node(context)

    def row(name):
        return finding(own("doctor", expect=6).data, name)["text"]

    config = folder / "config.yaml"
    with socket.create_server(("127.0.0.1", 0)) as tcp:
        config.write_text(f"listen: 127.0.0.1:{tcp.getsockname()[1]}\n")
        with Daemon(context, str(folder)) as node:
            wait_until("the node runs", 60, lambda: node.rpc("node.ready")["ready"])
            rows = [r for r in own("doctor", expect=None).data if r["name"] == "config"]
            assert all(r["ok"] for r in rows) and "overrides listen" in rows[-1]["text"], rows
        error = own("config", "check", expect=6).data["error"]
        assert "the check failed" in error["message"] and "config" not in error["hint"], error
    config.unlink()
    config.symlink_to("unmounted/config.yaml")
    assert "symbolic link" in row("config")
    export = ["validator", "export", f"{context.folder}/export"]
    assert "symbolic link" in own(*export, expect=1).data["error"]["message"]
    config.unlink()
    config.write_text("listen: 127.0.0.1:0\n")
    assert "start the node" in row("socket")
    own(*export)
    assert "start the node" not in row("socket")


def test_doctor_checks_the_served_certificate(context):
    """A missing intermediate gets a warning, and a renewal counts only once it is served."""
    folder, own = new_node(context)

    def issue(name, days, issuer=None):
        signer = ["-CA", f"{issuer}.pem", "-CAkey", f"{issuer}.key"] if issuer else []
        subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
             "-nodes", "-days", str(days), "-subj", f"/CN={name}", *signer,
             "-out", f"{name}.pem", "-keyout", f"{name}.key"],
            cwd=folder, check=True, capture_output=True)

    def certificate():
        return finding(own("doctor", expect=None).data, "certificate")

    issue("root", 100)
    issue("middle", 100, "root")
    issue("leaf", 30, "middle")
    with open(folder / "config.yaml", "a") as config:
        config.write(f"http.listen: 127.0.0.1:0\nhttp.cert: {folder}/leaf.pem\n"
                     f"http.key: {folder}/leaf.key\n")
    assert "intermediate" in own("config", "check").err
    with Daemon(context, str(folder), listen=None) as node:
        wait_until("the node runs", 60, lambda: node.rpc("node.ready")["ready"])
        expect_logged(node.text, "intermediate")
        issue("leaf", 90, "middle")
        with open(folder / "leaf.pem", "a") as chain:
            chain.write((folder / "middle.pem").read_text())
        assert own("config", "check").err == ""
        row = certificate()
        assert not row["ok"] and "SIGHUP" in row["text"], row
        node.process.send_signal(signal.SIGHUP)
        wait_until("the new certificate is served", 60, lambda: certificate()["ok"])
        wait_until("the log line", 60, lambda: "reloaded the TLS certificate" in node.text())
        with open(folder / "config.yaml", "a") as config:
            config.write("kep: 3\n")
        assert "not compared" in certificate()["text"]


@pytest.mark.root
def test_root_leaves_the_service_its_files(context):
    """Whatever root runs, the files of the node belong to the service, and root's own input
    and output stay private."""
    folder, private = (pathlib.Path(context.folder, name) for name in ("node", "private"))
    os.chmod(context.folder, 0o711)
    private.mkdir(0o700)
    folder.mkdir(0o700)
    os.chown(folder, SERVICE, SERVICE)
    (private / "pass").write_text("a long word\n")
    (private / "pass").chmod(0o600)
    command = at(CommandLine(context.build), folder)

    def check_owners(what):
        assert [path for path in folder.rglob("*") if path.lstat().st_uid != SERVICE] == [], what

    def own(*words):
        command(*map(str, words))
        check_owners(words)

    own("init", "--chain-id", "one", *FIRST_ACCOUNT, "--listen", "127.0.0.1:0")
    with Daemon(context, str(folder), f"log_file={folder}/log") as node:
        wait_until("the node runs", 60, lambda: node.rpc("node.ready")["ready"])
    check_owners("the daemon")
    own("db", "check")
    own("db", "compact")
    own("key", "new", "--evm", "chain")
    own("key", "rotate", "chain", "--yes")
    own("key", "passwd", "node", "--remove")
    (folder / "mail").symlink_to(private)
    os.lchown(folder / "mail", SERVICE, SERVICE)
    own("backup", "create", private / "backup", "--with-keys", "--passphrase-file", private / "pass")
    (folder / "mail").unlink()
    own("restore", private / "backup", "--replace", "--passphrase-file", private / "pass")
    assert not (folder / "mail/pass").exists(), "the backup followed a link to root's files"
    (folder / "keys/sign.log").unlink()
    own("key", "recover-sign-log", "--yes")
    own("config", "check")
    error = command("config", "check", expect=6, environment={
        "BCAI_GOVD_LOG_FILE": f"{private}/log"}).data["error"]["message"]
    assert "for the node's user" in error and "Permission denied" in error, error
    program = shutil.copy(os.path.join(context.build, "bcai-govd"), context.folder)
    check = daemon(context, folder, "--check-config", program=program, user=SERVICE,
                   group=SERVICE, extra_groups=[])
    assert check.returncode == 0 and "warning" not in check.stderr, check
    (folder / "keys").chmod(0o500)
    command("validator", "export", str(private / "export"), expect=1)
    assert not (private / "export").exists(), "a failed export left a second signing key"
    (folder / "keys").chmod(0o700)
    own("validator", "export", private / "export")
    own("db", "wipe", "--yes")
    assert {path.stat().st_uid for path in private.iterdir()} == {0}

    def link_as_service(name, target):
        (folder / name).unlink(missing_ok=True)
        (folder / name).symlink_to(target)
        os.lchown(folder / name, SERVICE, SERVICE)

    before = {path: path.read_bytes() for path in private.iterdir()}
    (folder / "keys").rename(folder / "keys.away")
    link_as_service("keys", private)
    command("key", "new", "planted", expect=1)
    for target in "missing", "pass":
        link_as_service("LOCK", private / target)
        command("db", "wipe", "--yes", expect=1)
    assert before == {path: path.read_bytes() for path in private.iterdir()}

    (folder / "LOCK").unlink()
    (folder / "LOCK").touch()
    assert "checked as root" in daemon(context, folder, "--check-config").stderr
