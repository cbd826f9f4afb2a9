"""Containers with a real systemd. Each is a disposable copy of the system that runs the
test, and has only the test's private network."""

import contextlib
import json
import os
import pathlib
import shlex
import signal
import subprocess
from collections.abc import Iterator
from typing import Any

import pytest

from lib import processes
from lib.basics import Failure, wait_until
from lib.context import SOURCE, Context
from lib.one_server import mount

REBOOTED = 133  # the exit code of systemd-nspawn
WAIT_S = 600
NEEDS_PACKAGE = pytest.mark.skipif(not (SOURCE / "now.deb").exists(),
                                   reason="runs only through tests/package/run")


@contextlib.contextmanager
def control_groups() -> Iterator[list[str]]:
    """A new group below the test's own, in each hierarchy that systemd manages."""
    own = dict(line.split(":", 2)[1:] for line in
               pathlib.Path("/proc/self/cgroup").read_text("utf-8").splitlines())
    suffix = os.urandom(4).hex()
    groups = [f"/sys/fs/cgroup/{top}{own[name]}/bcai-test-{suffix}"
              for top, name in (("", ""), ("unified", ""), ("systemd", "name=systemd"))
              if os.path.exists(f"/sys/fs/cgroup/{top}/cgroup.procs")]
    try:
        for group in groups:
            os.mkdir(group)
        yield groups
    finally:
        for group in groups:
            for path, _, _ in os.walk(group, topdown=False):
                os.rmdir(path)


class System:
    """Call `use_private_hosts` first, which also makes the test's mounts private."""

    def __init__(self, context: Context, name: str) -> None:
        assert not os.path.samefile("/proc/self/ns/net", f"/proc/{os.getppid()}/ns/net"), \
            "the network must be private"
        self.folder = pathlib.Path(context.folder, name)
        self.root = self.folder / name
        self.folder.mkdir()
        mount("none", self.folder, "tmpfs")
        for part in (name, "upper", "work"):
            (self.folder / part).mkdir(0o755)
        mount("overlay", self.root, "overlay",
              options=f"lowerdir=/,upperdir={self.folder}/upper,workdir={self.folder}/work")
        self.path("/etc/hosts").write_bytes(pathlib.Path("/etc/hosts").read_bytes())
        self.running = contextlib.ExitStack()
        self.container: subprocess.Popen[bytes]
        self.init = 0

    def __enter__(self) -> "System":
        self.boot()
        return self

    def __exit__(self, _kind: object, error: object, _traceback: object) -> None:
        with self.running:
            if error and self.container.poll() is None:
                print(self.run("journalctl -n 120 -u 'bcai*'; journalctl -n 10 -u caddy", None))

    def path(self, name: str) -> pathlib.Path:
        """A file of the container. The name must not contain an absolute link."""
        return self.root / name.lstrip("/")

    def written(self, name: str) -> pathlib.Path:
        """Only the container's own files in a directory. Parallel tests change the others."""
        return self.folder / "upper" / name.lstrip("/")

    def append(self, name: str, text: str) -> None:
        with self.path(name).open("a", encoding="utf-8") as file:
            file.write(text)

    def boot(self) -> None:
        with contextlib.ExitStack() as stack:
            groups = stack.enter_context(control_groups())
            joins = "".join(f"echo $$ >{shlex.quote(group)}/cgroup.procs; " for group in groups)
            # systemd-nspawn keeps its locks in /run.
            mount("none", "/run", "tmpfs")
            self.container = stack.enter_context(subprocess.Popen(
                ["sh", "-ec", joins + 'exec "$@"', "-", "systemd-nspawn", "--quiet", "--boot",
                 f"--directory={self.root}", "--register=no", "--keep-unit", "--resolv-conf=off",
                 # As on a real server, services can read the clock's state. They cannot
                 # set the clock, because they lack CAP_SYS_TIME.
                 "--system-call-filter=adjtimex clock_adjtime",
                 "--link-journal=no", "--console=read-only", "systemd.show_status=error"],
                stdin=subprocess.DEVNULL))
            stack.callback(self.cut_power)
            self.init = wait_until("systemd runs", 120, self.find_init)
            wait_until("the system has booted", WAIT_S, lambda: self.run(
                "systemctl is-system-running --wait", None).strip() in ("running", "degraded"), 1)
            self.running = stack.pop_all()

    def find_init(self) -> int | None:
        assert self.container.poll() is None, "systemd-nspawn cannot start a container here"
        return next((child.pid for child in processes.children_of(self.container.pid)
                     if child.name.startswith("systemd (")), None)

    def cut_power(self) -> None:
        if self.container.poll() is None:
            os.kill(self.find_init() or self.container.pid, signal.SIGKILL)

    def reboot(self) -> None:
        self.run("systemctl reboot", None)
        assert self.container.wait(WAIT_S) == REBOOTED
        self.running.close()
        self.boot()

    def run(self, script: str, expect: int | None = 0) -> str:
        """The output of a script that root runs in its home directory."""
        done = subprocess.run(
            ["nsenter", f"--target={self.init}", "--all", "--root", "--wd",
             "bash", "-ec", f"cd; {script}"],
            env={"PATH": "/usr/sbin:/usr/bin", "HOME": "/root", "LC_ALL": "C.UTF-8",
                 "DEBIAN_FRONTEND": "noninteractive"},
            stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=WAIT_S, check=False)
        if expect not in (None, done.returncode):
            raise Failure(f"{script}: exit {done.returncode}: {done.stdout} {done.stderr}")
        return done.stdout

    def gov(self, words: str, expect: int | None = 0) -> Any:
        return json.loads(self.run(f"bcai-gov -o json {words}", expect))

    def show(self, unit: str, name: str) -> str:
        return self.run(f"systemctl show --value -p {name} {unit}").strip()
