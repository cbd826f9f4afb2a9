"""A private machine for `bcai-gov setup`: its own hosts file and, for root, its own
/etc, /usr, /var and /run. Nothing that a test writes there outlives it."""

import os
import pathlib
import shutil
import socket
import subprocess
import threading

from lib import isolation
from lib.basics import Skip, wait_until
from lib.browser import PLAIN_HOST, find_program
from lib.context import Context

DOMAIN = PLAIN_HOST
CLONE_NEWNS = 0x20000  # unshare(2)
MS_BIND, MS_PRIVATE_TREE = 0x1000, 0x44000  # mount(2)
DATA = pathlib.Path("/var/lib/bcai-gov")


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


def install_package(context: Context) -> None:
    """Lay out the files as the Debian package does."""
    for name in ("bcai-gov", "bcai-govd"):
        shutil.copy(pathlib.Path(context.build, name), "/usr/bin")
    for line in (context.source / "contrib/debian/install").read_text("utf-8").splitlines():
        if line.endswith(" lib/systemd/system"):
            shutil.copy(context.source / line.split()[0], "/lib/systemd/system")
    if "\nbcai-gov:" not in pathlib.Path("/etc/passwd").read_text("utf-8"):
        shell("useradd", "--system", "--no-log-init", "--user-group", "--home", DATA, "bcai-gov")
    for path, mode in ((DATA, "750"), (pathlib.Path("/etc/bcai-gov"), "2750")):
        path.mkdir(exist_ok=True)
        mount("none", path, "tmpfs", options=f"mode={mode}")
        shutil.chown(path, "bcai-gov", "bcai-gov")
    shell("install", "-m", "640", "-o", "bcai-gov", context.source / "contrib/config.yaml",
          "/etc/bcai-gov")
    (DATA / "config.yaml").symlink_to("/etc/bcai-gov/config.yaml")


def enter_machine(context: Context) -> None:
    """Enter a server that has the package and Caddy, and a stand-in for systemd."""
    find_program("caddy")
    if not os.path.exists("/lib/systemd/system/caddy.service"):
        raise Skip("Debian's package caddy is missing")
    use_private_hosts(context)
    hosts = pathlib.Path("/etc/hosts").read_text("utf-8")
    layers = pathlib.Path(context.folder, "layers")
    layers.mkdir()
    mount("none", layers, "tmpfs")
    for name in ("etc", "usr", "var"):
        for part in (name, f"{name}.work"):
            (layers / part).mkdir(0o755)
        mount("overlay", f"/{name}", "overlay",
              options=f"lowerdir=/{name},upperdir={layers}/{name},workdir={layers}/{name}.work")
    for path in ("/run", "/var/backups", "/var/lib/caddy", "/etc/caddy"):
        mount("none", path, "tmpfs", options="mode=755")
    shutil.chown("/var/lib/caddy", "caddy", "caddy")
    os.chmod(context.folder, 0o711)
    pathlib.Path("/etc/hosts").write_text(hosts, "utf-8")
    pathlib.Path("/run/systemd/system").mkdir(parents=True)
    shell("install", context.source / "tests/package/systemctl", "/usr/bin")
    os.environ["PATH"] = "/usr/sbin:/usr/bin:" + os.environ["PATH"]
    # For this network namespace, in place of the capability in Caddy's unit.
    pathlib.Path("/proc/sys/net/ipv4/ip_unprivileged_port_start").write_text("0", "ascii")
    if context.build != "/usr/bin":
        install_package(context)


def stop_services(*units: str) -> None:
    """The services are children of the test, and have ended only once it reaps them."""
    for path in (pathlib.Path(f"/run/{unit}.pid") for unit in units):
        if path.exists():
            threading.Thread(target=os.waitpid, args=(int(path.read_text("ascii")), 0)).start()
    shell("systemctl", "stop", *units)
