"""A machine with the package installed, as `bcai-gov setup` sees it, without root.

The test's mount namespace gets empty system directories, and scripts replace systemctl
and Caddy. Each command is root in a user namespace with a single user, so the service's
user has root's ID. tests/package checks the real programs and the ownership of files."""

import contextlib
import json
import os
import pathlib
import shutil
import subprocess
from collections.abc import Iterator
from typing import Any

from lib.basics import Skip, wait_until
from lib.context import Context
from lib.daemon import Daemon
from lib.one_server import DOMAIN, make_certificate, mount, use_private_hosts

DATA = pathlib.Path("/var/lib/bcai-gov")
BACKUPS = pathlib.Path("/var/backups/bcai-gov")
UNITS = pathlib.Path("/etc/systemd/system")
CADDYFILE = pathlib.Path("/etc/caddy/Caddyfile")
OTHER_SITE = "other.test {\n}\n"
PRIVATE = ("/etc", "/run", "/var/lib", "/var/backups")

# Both scripts record their arguments, and fail if the file "failing" lists them.
PROLOGUE = """#!/bin/sh
PATH=/usr/bin:/bin
echo "$*" >>/run/calls
fail_if_listed() {
    if grep -qxF "$1" /run/failing; then printf 'a notice\\ninjected failure\\n'; exit 1; fi
}
"""
SYSTEMCTL = f"""
[ "$1" != is-failed ] || exec grep -qxF "$2" /run/failing
if [ "$*" = "start bcai-gov-backup.service" ] && ! grep -qx backup /run/failing; then
    "$BCAI_GOV" --data-dir {DATA} backup rotate {BACKUPS} || exit 1
fi
fail_if_listed "$*"
"""
CADDY = r"""
fail_if_listed "$1"
cat "$5" $(sed -n 's/^import //p' "$5") | sed -n 's/^\([a-z.]*\) {$/"\1"/p'
"""

Row = dict[str, Any]


def write(path: pathlib.Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, "utf-8")


def texts(rows: list[Row], name: str, *, ok: bool = True) -> str:
    """The texts of the findings with this name and outcome. A warning counts as ok."""
    return "\n".join(row["text"] for row in rows if (row["name"], row["ok"]) == (name, ok))


class Machine:
    """The private system directories, and the commands that root runs in them."""

    def __init__(self, context: Context) -> None:
        self.context = context
        self.programs = pathlib.Path(context.folder, "bin")
        if any(pathlib.Path(path).resolve().is_relative_to(hidden) for hidden in PRIVATE
               for path in (context.build, context.folder, context.source)):
            raise Skip(f"the test would hide its own files in one of {PRIVATE}")
        self.cert, self.key = make_certificate(context, DOMAIN)
        use_private_hosts(context)
        kept = {path: path.read_bytes() for name in ("hosts", "ld.so.cache")
                if (path := pathlib.Path("/etc", name)).exists()}
        for directory in PRIVATE:
            mount("tmpfs", directory, "tmpfs", options="mode=755")
        for path, content in kept.items():
            path.write_bytes(content)
        write(pathlib.Path("/etc/nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files\n")
        write(pathlib.Path("/etc/passwd"), f"bcai-gov:x:0:0::{DATA}:/bin/false\n")
        write(pathlib.Path("/proc/sys/net/ipv4/ip_unprivileged_port_start"), "0")
        write(CADDYFILE, OTHER_SITE)
        for unit in ("bcai-govd.service", "bcai-gov-backup.timer"):
            write(UNITS / unit, "")
        pathlib.Path("/run/systemd/system").mkdir(parents=True)
        DATA.mkdir(0o750)
        for name, script in (("systemctl", SYSTEMCTL), ("caddy", CADDY)):
            write(self.programs / name, PROLOGUE + script)
            (self.programs / name).chmod(0o755)

    @property
    def calls(self) -> list[str]:
        """The arguments of systemctl and Caddy during the last command."""
        return pathlib.Path("/run/calls").read_text("utf-8").splitlines()

    def run(self, *words: object, code: int | None = 0, failing: tuple[str, ...] = ()) -> Any:
        """Return the JSON output. `failing` has arguments of systemctl, verbs of Caddy,
        units in the failed state, or "backup" for a service that writes no backup."""
        write(pathlib.Path("/run/calls"), "")
        write(pathlib.Path("/run/failing"), "".join(f"{line}\n" for line in failing))
        program = f"{self.context.build}/bcai-gov"
        done = subprocess.run(
            [str(shutil.which("unshare")), "--map-root-user", program, "-o", "json",
             "--data-dir", DATA, *map(str, words)],
            env={**os.environ, "PATH": str(self.programs), "BCAI_GOV": program, "no_proxy": "*"},
            stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=300, check=False)
        assert code in (None, done.returncode), done.stdout + done.stderr
        return json.loads(done.stdout)

    def setup(self, *words: object, code: int = 0, failing: tuple[str, ...] = ()) -> Any:
        return self.run("setup", DOMAIN, "--ca-file", self.cert, *words, code=code,
                        failing=failing)

    def found(self) -> None:
        """Write the site's files, and stop before the node would start."""
        self.setup("--votes", "days", code=6, failing=("enable bcai-govd.service",))

    @contextlib.contextmanager
    def running(self) -> Iterator[Daemon]:
        """The node, which also serves port 443 in place of Caddy."""
        with Daemon(self.context, str(DATA), "http.listen=127.0.0.1:443", f"http.cert={self.cert}",
                    f"http.key={self.key}", listen=None) as node:
            wait_until("the node has a block", 120,
                       lambda: int(node.rpc("node.status")["height"]) > 0)
            yield node
