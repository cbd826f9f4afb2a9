"""The programs on a host whose certificates are not at Debian's path, and outside /usr."""

import os
import pathlib
import shutil

import pytest

from lib.assertions import expect_in
from lib.backups import at
from lib.basics import wait_until
from lib.context import Context
from lib.daemon import Daemon
from lib.inputs import FIRST_ACCOUNT
from lib.mail import MailServer, make_certificate, setup_words
from lib.network import CommandLine
from lib.one_server import mount, use_private_hosts
from lib.postgres import Postgres

STORES = [pathlib.Path("/etc", name) for name in (
    "ssl/certs/ca-certificates.crt", "pki/tls/certs/ca-bundle.crt",
    "pki/ca-trust/extracted/pem/tls-ca-bundle.pem", "ssl/ca-bundle.pem")]
FEDORA = STORES[1]


def hide_certificates(context: Context) -> None:
    """Replace /etc with a directory that has only names, users and libraries."""
    use_private_hosts(context)
    kept = {path: path.read_bytes() for name in ("hosts", "ld.so.cache", "passwd", "group")
            if (path := pathlib.Path("/etc", name)).exists()}
    mount("tmpfs", "/etc", "tmpfs", options="mode=755")
    for path, content in kept.items():
        path.write_bytes(content)


def trust(store: pathlib.Path, cert: pathlib.Path) -> None:
    store.parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(cert, store)


def test_https_trusts_each_store(context: Context) -> None:
    """--node and an alert's webhook accept a certificate only if the host's store has it."""
    net = context.network(validators=1, tls=True)
    folder = pathlib.Path(context.folder)
    cert, url = pathlib.Path(net.up["certificate"]), net.up["nodes"][0]["http"]
    read = ("--node", url, "--data-dir", str(folder / "reader"), "status",
            "--genesis-hash", net.nodes[0].rpc("node.status")["genesis_hash"])
    own = at(CommandLine(context.build), folder / "own")
    own("init", "--chain-id", "own", *FIRST_ACCOUNT, "--listen", "127.0.0.1:0")
    hide_certificates(context)
    with Daemon(context, str(folder / "own"), f"alerts.webhook={url}/absent") as node:
        wait_until("the node runs", 60, lambda: node.rpc("node.ready")["ready"])
        expect_in("certificate", net.cli(*read, expect=2).out)
        expect_in("CA cert", own("monitor", "test", expect=6).out)
        for store in STORES:
            trust(store, cert)
            net.cli(*read, expect=0)
            expect_in("HTTP", own("monitor", "test", expect=6).out)
            store.unlink()


def test_mail_trusts_the_store_of_fedora(context: Context) -> None:
    """Without ca_file, the mail server's certificate must be in the host's store."""
    net = context.network(validators=1)
    folder = pathlib.Path(context.folder)
    own = at(net, net.nodes[0].folder)
    server = MailServer(folder)
    words = [word for word in setup_words(server, folder) if not word.startswith("ca_file=")]
    hide_certificates(context)
    with server:
        own(*words, "url=https://vote.example.org", expect=6)
        assert server.logins == 0
        trust(FEDORA, server.cert)
        words[2] = f"server=smtp://localhost:{server.port}"
        own(*words, "url=https://vote.example.org")
        assert server.logins > 0


@pytest.mark.slow
def test_postgres_trusts_the_system_store(context: Context) -> None:
    """sslrootcert=system verifies the server's issuer and name with the host's store."""
    net = context.network(validators=1)
    server = Postgres(context.folder)
    cert, key = make_certificate(server.folder, "server")
    other, _ = make_certificate(server.folder, "other")
    key.chmod(0o600)
    os.chown(key, server.folder.stat().st_uid, -1)
    server.settings.update(listen_addresses="127.0.0.1", ssl="on", ssl_cert_file=cert,
                           ssl_key_file=key)

    def export(host: str, code: int) -> str:
        return str(net.nodes[0].cli("export", "postgres", f"host={host} sslrootcert=system",
                                    "--once", expect=code).out)

    with server:
        (server.data / "pg_hba.conf").write_text("hostssl all all all trust\n")
        server.run("pg_ctl", "reload", "-D", server.data, **server.as_user)
        hide_certificates(context)
        trust(STORES[0], other)
        expect_in("certificate verify failed", export("localhost", 2))
        STORES[0].unlink()
        trust(FEDORA, cert)
        os.environ["SSL_CERT_FILE"] = str(FEDORA)  # libpq 16 and later use OpenSSL's paths.
        expect_in("does not match host name", export("127.0.0.1", 2))
        export("localhost", 0)


def test_runbook_follows_the_programs(context: Context) -> None:
    """An alert names the runbook under the daemon's own prefix, if it is installed there."""
    folder = pathlib.Path(context.folder)
    prefix, alerts = folder / "my programs", folder / "alerts"
    runbook = prefix / "share/doc/bcai-gov/runbook.md"
    runbook.parent.mkdir(parents=True)
    runbook.touch()
    (prefix / "bin").mkdir()
    for name in ("bcai-gov", "bcai-govd"):
        shutil.copy(pathlib.Path(context.build, name), prefix / "bin")
    context.build = str(prefix / "bin")
    command = folder / "record"
    command.write_text(f"#!/bin/sh\ncat >>{alerts}\n")
    command.chmod(0o755)
    alerts.touch()
    net = context.network(validators=2, settings=[f"alerts.command={command}", "alert_drill_s=1"])
    net.nodes[1].stop()
    wait_until("an alert names the runbook", 120, lambda: f"{runbook}#" in alerts.read_text())
