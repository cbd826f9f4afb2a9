"""Containers made of Linux namespaces, without a container engine.

A container has its own process IDs, mounts and IP address, a read-only root, no
capabilities, and only the environment that it is given. Its root is the
directory $BCAI_CONTAINER_ROOT, which scripts/check-container builds. By default
it is this machine's /usr with the programs under test in /usr/local/bin."""

import contextlib
import itertools
import json
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import typing

from lib import processes
from lib.basics import Failure, Skip
from lib.context import SOURCE

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
# The bridge exists only in the test's own network namespace.
SUBNET = "10.89.0"
TIMEOUT_S = 120
GUIDE = SOURCE / "doc/operations/containers.md"


class User(typing.NamedTuple):
    uid: int
    gid: int
    fs_group: int | None = None


class Mount(typing.NamedTuple):
    source: pathlib.Path
    target: str
    read_only: bool = False


class Image:
    """The settings in the last stage of the Containerfile."""

    def __init__(self):
        text = (SOURCE / "contrib/container/Containerfile").read_text()
        stage = text.rpartition("\nFROM ")[2]

        def values(instruction):
            return re.findall(rf"^{instruction} (.*)", stage, re.M)

        self.environment = {"PATH": PATH, **dict(v.split("=", 1) for v in values("ENV"))}
        self.user = User(*map(int, values("USER")[-1].split(":")))
        self.directory = values("WORKDIR")[-1]
        self.command = json.loads(values("CMD")[-1])
        self.scripts = [SOURCE / value.split()[0] for value in values("COPY")
                        if not value.startswith("--from")]


def documented(command):
    """Return `command` after checking that the guide contains it."""
    assert command in GUIDE.read_text(), f"the guide lacks: {command}"
    return command


def output_of(words, code=0, stdin=""):
    """Input and output may be binary, such as a key file. Text mode would change
    its carriage returns."""
    done = subprocess.run(words, input=os.fsencode(stdin), capture_output=True, check=False,
                          timeout=TIMEOUT_S, env={"PATH": PATH})
    if done.returncode != code:
        raise Failure(f"{words[-1]} ended {processes.how(done.returncode)}: "
                      f"{(done.stdout + done.stderr).decode(errors='replace')}")
    return os.fsdecode(done.stdout)


class Namespaces:
    """A process that keeps the namespaces alive that `unshare` has created."""

    def __init__(self, unshare, privileged):
        self.process = subprocess.Popen(
            [*unshare, "sh", "-c", "echo && exec cat"], stdin=subprocess.PIPE,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        if not self.process.stdout.readline():
            raise Skip(f"cannot create namespaces: {self.process.communicate()[1].strip()}")
        self.enter = ["nsenter", f"--target={self.process.pid}", "--net",
                      *([] if privileged else ["--user", "--preserve-credentials"])]

    def ip(self, *commands):
        output_of([*self.enter, "ip", "-batch", "-"], stdin="\n".join([*commands, ""]))

    def close(self):
        if self.process.returncode is None:
            self.process.communicate()


class Machine:
    """A host for containers, which are connected by a bridge.

    With `privileged`, containers run under real user IDs, which needs root.
    Otherwise they run in user namespaces, where all of the test's files appear to
    belong to the container's user and group."""

    def __init__(self, context, privileged=None):
        self.privileged = os.geteuid() == 0 if privileged is None else privileged
        self.folder = pathlib.Path(context.folder)
        self.image = Image()
        self.numbers = itertools.count(2)
        self.containers = []
        self.hosts = self.folder / "hosts"
        self.publish({})
        built = os.environ.get("BCAI_CONTAINER_ROOT")
        self.root = pathlib.Path(built) if built else self.folder / "root"
        self.mounts = [] if built else self.make_root(pathlib.Path(context.build))
        # Names are never looked up in DNS.
        nsswitch = self.folder / "nsswitch.conf"
        nsswitch.write_text("passwd: files\ngroup: files\nhosts: files\n")
        self.mounts += [Mount(self.hosts, "/etc/hosts"), Mount(nsswitch, "/etc/nsswitch.conf")]
        user = [] if self.privileged else ["--user", "--map-root-user"]
        self.network = Namespaces(["unshare", *user, "--net"], self.privileged)
        self.namespaces = [self.network]

    def __enter__(self):
        try:
            self.network.ip("link add br0 type bridge", f"addr add {SUBNET}.1/24 dev br0",
                            "link set br0 up", "link add probe type veth peer name probe1")
            output_of([*self.network.enter, "unshare", "--pid", "--fork", "--mount-proc", "true"])
        except Failure as failure:
            self.network.close()
            raise Skip(f"cannot create a bridge or mount /proc: {failure}") from None
        return self

    def __exit__(self, kind, *_):
        for container in self.containers:
            container.kill()
            if kind:
                print(f"---- log of {container.command}", container.log()[-6000:], sep="\n")
        for namespaces in self.namespaces:
            namespaces.close()

    def make_root(self, build):
        programs = self.folder / "programs"
        for directory in (programs, self.root / "etc", self.root / "mnt", self.root / "usr",
                          self.root / "dev", self.root / "proc"):
            directory.mkdir(parents=True)
        for name in ("bin", "sbin", "lib", "lib64"):
            (self.root / name).symlink_to(f"usr/{name}")
        (self.root / "etc/passwd").write_text("root:x:0:0::/root:/bin/sh\n")
        (self.root / "etc/hosts").touch()
        (self.root / "etc/nsswitch.conf").touch()
        for program in (build / "bcai-gov", build / "bcai-govd", *self.image.scripts):
            shutil.copy(program, programs)
        for path in (self.root, *self.root.glob("*/"), programs, *programs.iterdir()):
            if not path.is_symlink():
                path.chmod(0o755)
        return [Mount(pathlib.Path("/usr"), "/usr", True),
                Mount(programs, "/usr/local/bin", True)]

    def publish(self, addresses):
        """Make exactly these host names resolve, in running containers too."""
        text = "".join(f"{address} {name}\n" for name, address in addresses.items())
        if not self.hosts.exists() or self.hosts.read_text() != text:
            self.hosts.write_text(text)

    def connect(self):
        """Create a network namespace with an address that was not used before."""
        number = next(self.numbers)
        link = Namespaces([*self.network.enter, "unshare", "--net"], self.privileged)
        self.namespaces.append(link)
        link.address = f"{SUBNET}.{number}"
        self.network.ip(f"link add v{number} type veth peer name eth0 netns {link.process.pid}",
                        f"link set v{number} master br0 up")
        link.ip("link set lo up", f"addr add {link.address}/24 dev eth0", "link set eth0 up")
        return link

    def http_status(self, address, port, path, host=None):
        return int(subprocess.run(
            [*self.network.enter, "curl", "-q", "--silent", "--noproxy", "*", "--max-time", "5",
             "--output", "/dev/null", "--write-out", "%{http_code}",
             *(["--header", f"Host: {host}"] if host else []), f"http://{address}:{port}{path}"],
            capture_output=True, text=True, check=False).stdout)

    def chown(self, path, uid, gid):
        if self.privileged:
            os.chown(path, uid, gid, follow_symlinks=False)

    def apply_fs_group(self, volume, group):
        """Change a volume's group and permissions as the kubelet does."""
        for path in (volume, *volume.rglob("*")):
            if not path.is_symlink():
                self.chown(path, -1, group)
                path.chmod(path.stat().st_mode | (0o2770 if path.is_dir() else 0o660))

    def project(self, volume, files, mode, group):
        """Fill a Secret or ConfigMap volume as the kubelet does: the files belong to
        root, and are replaced together through the link `..data`."""
        version = volume / f"..{len(list(volume.glob('..*'))) if volume.exists() else 0}"
        version.mkdir(parents=True)
        for name, content in files.items():
            (version / name).write_bytes(content)
            self.chown(version / name, 0, group)
            (version / name).chmod(mode | 0o440)
        (volume / "..new").symlink_to(version.name)
        (volume / "..new").rename(volume / "..data")
        for link in volume.glob("[!.]*"):
            if link.name not in files:
                link.unlink()
        for name in files:
            with contextlib.suppress(FileExistsError):
                (volume / name).symlink_to(f"..data/{name}")

    def start(self, link, command, mounts, environment=None, user=None):
        container = Container(self, link, command or self.image.command, mounts,
                              {**self.image.environment, **(environment or {})},
                              user or self.image.user)
        self.containers.append(container)
        return container


class Container:
    """A container whose command runs as process 1."""

    def __init__(self, machine, link, command, mounts, environment, user):
        self.link = link
        self.command = command
        self.log_path = machine.folder / f"container{len(machine.containers)}.log"
        group = user.gid if user.fs_group is None else user.fs_group
        become = ["setpriv", f"--reuid={user.uid}", f"--regid={user.gid}", f"--groups={group}"] \
            if machine.privileged else \
            ["unshare", f"--map-user={user.uid}", f"--map-group={group}", "setpriv"]
        self.confine = [*become, "--no-new-privs", "env", "-i",
                        f"--chdir={machine.image.directory}",
                        *(f"{name}={value}" for name, value in environment.items())]
        for mount in mounts:
            (machine.root / mount.target[1:]).mkdir(exist_ok=True)
        with self.log_path.open("w") as log:
            self.process = subprocess.Popen(
                [*link.enter, "unshare", "--mount", "--pid", "--fork", "--kill-child", "sh",
                 "-ec", self.script(machine.root, [*machine.mounts, *mounts]), "sh",
                 *self.confine, *command],
                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=log, env={"PATH": PATH})
        with self.process.stdout as started:
            if not started.readline():
                self.process.wait()
                raise Failure(f"cannot start the container: {self.log()}")

    @staticmethod
    def script(root, mounts):
        lines = [["mount", "--bind", root, root], ["cd", root],
                 ["mount", "-t", "proc", "proc", "proc"], ["mount", "--rbind", "/dev", "dev"]]
        for mount in mounts:
            lines.append(["mount", "--rbind", mount.source, mount.target[1:]])
            if mount.read_only:
                lines.append(["mount", "-o", "remount,bind,ro", f"{root}{mount.target}"])
        lines += [["mount", "-o", "remount,bind,ro", root], ["pivot_root", ".", "mnt"],
                  ["umount", "--no-mtab", "--lazy", "/mnt"], ["echo"]]
        return "\n".join([*(shlex.join(map(str, line)) for line in lines), 'exec "$@" >&2'])

    def log(self):
        return self.log_path.read_text(errors="replace")

    def runs(self):
        return self.process.poll() is None

    def run(self, script, code=0, stdin=""):
        """Run a shell command in the container, and return its standard output."""
        namespaces = f"/proc/{self.process.pid}/ns"
        return output_of([*self.link.enter, f"--mount={namespaces}/mnt",
                          f"--pid={namespaces}/pid_for_children", *self.confine,
                          "sh", "-ec", script], code, stdin)

    def signal(self, number):
        for child in processes.children_of(self.process.pid):
            with contextlib.suppress(ProcessLookupError):
                os.kill(child.pid, number)

    def wait(self):
        return self.process.wait(TIMEOUT_S)

    def stop(self):
        self.signal(signal.SIGTERM)
        return self.wait()

    def kill(self):
        if self.runs():
            self.signal(signal.SIGKILL)
            self.wait()
