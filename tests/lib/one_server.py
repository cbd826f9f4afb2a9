"""A private hosts file, certificates and the manual's examples for `bcai-gov setup`."""

import contextlib
import pathlib
import re
import socket
import subprocess
from collections.abc import Iterator
from typing import Any

from lib import isolation
from lib.basics import Skip, wait_until
from lib.browser import PLAIN_HOST, find_program
from lib.context import SOURCE, Context
from lib.page import commands

DOMAIN = PLAIN_HOST
CLONE_NEWNS = 0x20000  # unshare(2)
MS_BIND, MS_PRIVATE_TREE = 0x1000, 0x44000  # mount(2)


def mount(source: object, target: object, kind: str = "", flags: int = 0,
          options: str = "") -> None:
    if isolation.LIBC.mount(str(source).encode(), str(target).encode(), kind.encode(), flags,
                            options.encode()):
        raise Skip(f"this user cannot mount {target}")


def use_private_hosts(context: Context, *lines: str) -> None:
    """Let DOMAIN resolve to loopback. The test must have no other network."""
    if not isolation.can_isolate() or isolation.LIBC.unshare(CLONE_NEWNS):
        raise Skip("this user cannot create network and mount namespaces")
    mount("none", "/", flags=MS_PRIVATE_TREE)
    hosts = pathlib.Path(context.folder, "hosts")
    hosts.write_text("\n".join([f"127.0.0.1 localhost {DOMAIN}", *lines, ""]))
    hosts.chmod(0o644)
    mount(hosts, "/etc/hosts", flags=MS_BIND)


def shell(*words: object) -> str:
    return subprocess.run([str(word) for word in words], check=True, text=True, timeout=300,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE).stdout


def make_certificate(context: Context, name: str) -> tuple[str, str]:
    """The paths of a self-signed certificate and its key."""
    cert, key = (f"{context.folder}/{name}.{suffix}" for suffix in ("pem", "key"))
    shell("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
          "-nodes", "-subj", f"/CN={name}", "-addext", f"subjectAltName=DNS:{name}",
          "-out", cert, "-keyout", key)
    return cert, key


def wait_for_port(port: int) -> None:
    def is_open() -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0
    wait_until(f"port {port} is open", 120, is_open)


def manual(page: str, start: str) -> str:
    """The example on a page of doc/operations, from `start` to the end of its block,
    without any output."""
    text = re.sub(r"(?ms)^```console\n(.*?)^(?=```)",
                  lambda block: "".join(f"{command}\n" for command, _ in commands(block[1])),
                  (SOURCE / f"doc/operations/{page}.md").read_text("utf-8"))
    return re.findall(f"^({start}.*?)\n```", text, re.M | re.S)[0].replace(
        "vote.example.org", DOMAIN)


@contextlib.contextmanager
def serving(port: int, *words: Any, **options: Any) -> Iterator[None]:
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, **options) as process:
        try:
            wait_for_port(port)
            yield
        finally:
            process.kill()


@contextlib.contextmanager
def haproxy(context: Context, cert: str, key: str, backend: str) -> Iterator[None]:
    pem, config = (pathlib.Path(context.folder, name) for name in ("both.pem", "haproxy.cfg"))
    pem.write_text(pathlib.Path(cert).read_text() + pathlib.Path(key).read_text())
    with socket.create_server(("127.0.0.1", 443)) as port:
        config.write_text(f"frontend site\n mode http\n bind fd@{port.fileno()} ssl crt {pem}\n"
                          f" default_backend bcai-gov\n{backend}")
        proxy = subprocess.Popen([find_program("haproxy"), "-q", "-f", config],
                                 pass_fds=[port.fileno()])
    try:
        yield
    finally:
        proxy.kill()
        proxy.wait()
