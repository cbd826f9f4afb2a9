"""A private PostgreSQL cluster, with its data and Unix socket in the test's directory.

While it runs, the PG* variables of this process name it and nothing else, so no
program that a test starts can reach the machine's own server by default."""

import contextlib
import glob
import json
import os
import pathlib
import pwd
import shutil
import signal
import subprocess

from lib.basics import Failure, Skip, wait_until
from lib.processes import children_of

SETTINGS = {"listen_addresses": "", "shared_buffers": "32MB", "max_connections": 20,
            "dynamic_shared_memory_type": "mmap", "timezone": "UTC"}
# Only the role `guarded` needs a password.
ACCESS = "local all guarded scram-sha-256\nlocal all all trust\n"
# Turn the export's schema into that of an earlier version.
TO_SCHEMA_3 = """
    DROP TABLE anonymous_ballots;
    ALTER TABLE proposals DROP privacy, DROP vote_key, DROP trustees;
    ALTER TABLE ballots DROP spoiled, DROP proxy;
    DROP INDEX ballots_hidden_idx;
    UPDATE export SET schema_version = 3;
"""
TO_SCHEMA_2 = TO_SCHEMA_3 + """
    DROP VIEW ballot_marks, mark_history;
    DROP TABLE elections, election_options, election_rounds, election_pairs;
    ALTER TABLE proposals DROP election_method;
    ALTER TABLE ballots DROP marks, DROP counted;
    UPDATE export SET schema_version = 2;
"""


def find_programs():
    """Debian keeps the server's programs out of PATH."""
    found = shutil.which("initdb") or max(glob.glob("/usr/lib/postgresql/*/bin/initdb"),
                                          default=None)
    if not found:
        raise Skip("PostgreSQL's initdb is missing; scripts/bootstrap --tests installs it")
    return os.path.dirname(os.path.realpath(found))


def unprivileged(folder, parent):
    """Popen options that drop root privileges, because the server refuses to
    run as root."""
    if os.geteuid():
        return {}
    user = pwd.getpwnam("nobody")
    os.chmod(parent, os.stat(parent).st_mode | 0o001)
    os.chown(folder, user.pw_uid, user.pw_gid)
    return {"user": user.pw_uid, "group": user.pw_gid, "extra_groups": []}


class Postgres:
    """The cluster, as a context manager. Without `durable`, fsync is off: the
    data survives kill -9 but not a power cut."""

    def __init__(self, parent, durable=False):
        self.programs = find_programs()
        self.folder = pathlib.Path(parent, "pg")
        self.folder.mkdir(0o700)
        self.data = self.folder / "data"
        self.as_user = {"cwd": self.folder, **unprivileged(self.folder, parent)}
        self.settings = {**SETTINGS, "unix_socket_directories": self.folder,
                         "fsync": "on" if durable else "off"}
        self.server = None

    def __enter__(self):
        for name in [name for name in os.environ if name.startswith("PG")]:
            del os.environ[name]
        os.environ.update(PGHOST=str(self.folder), PGUSER="admin", PGDATABASE="postgres",
                          PGPASSFILE=str(self.folder / "pgpass"))
        self.run("initdb", "-D", self.data, "-U", "admin", "-E", "UTF8", "--locale=C",
                 "--no-sync", "--auth=trust", **self.as_user)
        (self.data / "pg_hba.conf").write_text(ACCESS)
        self.start()
        return self

    def __exit__(self, *_):
        if self.server:
            self.server.send_signal(signal.SIGINT)
            self.server.wait(120)

    def run(self, program, *words, **options):
        done = subprocess.run([os.path.join(self.programs, program), *map(str, words)],
                              capture_output=True, encoding="utf-8", check=False, **options)
        if done.returncode:
            raise Failure(f"{program}: {done.stderr}")
        return done.stdout

    def start(self):
        with open(self.folder / "log", "a") as log:
            self.server = subprocess.Popen(
                [os.path.join(self.programs, "postgres"), "-D", self.data,
                 *(f"--{name}={value}" for name, value in self.settings.items())],
                stdout=log, stderr=log, **self.as_user)
        wait_until("PostgreSQL is ready", 120, lambda: self.run("pg_isready"), 0.1)

    @contextlib.contextmanager
    def pooler(self, pools):
        """Run PgBouncer with these pools, a mapping from name to options. Yields the port
        number of its Unix socket, which is beside the server's."""
        program = shutil.which("pgbouncer", path=os.environ["PATH"] + ":/usr/sbin")
        if not program:
            raise Skip("pgbouncer is missing; scripts/bootstrap --tests installs it")
        port, settings = 6432, self.folder / "pgbouncer.ini"
        settings.write_text("\n".join([
            "[databases]", *(f"{name} = host={self.folder} dbname=postgres user=admin {options}"
                             for name, options in pools.items()),
            "[pgbouncer]", f"unix_socket_dir = {self.folder}", f"listen_port = {port}",
            "auth_type = any", ""]))
        settings.chmod(0o644)
        with subprocess.Popen([program, "--quiet", settings], **self.as_user) as process:
            try:
                wait_until("PgBouncer is ready", 60, (self.folder / f".s.PGSQL.{port}").exists)
                yield port
            finally:
                process.kill()

    def kill(self):
        """Send SIGKILL to the server and to every process that it started."""
        pid = self.server.pid
        self.server.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, pid, os.WSTOPPED)
        children = [child.pid for child in children_of(pid)]
        for child in children:
            os.kill(child, signal.SIGKILL)
        self.server.kill()
        self.server.wait()
        self.server = None
        for child in children:
            with contextlib.suppress(ChildProcessError):
                os.waitpid(child, 0)

    def sql(self, text, schema="bcai"):
        return self.run("psql", "-XqAt", "-v", "ON_ERROR_STOP=1", input=text, env={
            **os.environ, "PGOPTIONS": f"-c search_path={schema}",
            "PGCLIENTENCODING": "UTF8"}).strip()

    def rows(self, query, schema="bcai"):
        """The rows of a query, as lists. Python's integers keep every digit of
        a numeric."""
        return [list(row.values()) for row in json.loads(self.sql(
            f"SELECT coalesce(json_agg(q), '[]') FROM ({query}) q", schema))]

    def value(self, query, schema="bcai"):
        return self.rows(query, schema)[0][0]
