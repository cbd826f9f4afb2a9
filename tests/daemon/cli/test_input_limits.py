"""Oversized, endless and deeply nested input under a 1 GB address-space limit.

Every refusal is an ordinary error that names the input and the limit. The
limits are listed in doc/reference/files.md."""

import http.server
import json
import os
import pathlib
import shutil
import subprocess
import threading

import pytest

from lib.daemon_log import expect_logged
from lib.network import Failure, Skip

KIB, MIB, GIB = 1 << 10, 1 << 20, 1 << 30
ADDRESS_SPACE_KIB = 1_000_000
HASH = "1" * 64
DEEP = "[" * 30_000
TOO_DEEP = "nested deeper than the limit of 64 levels"
TOO_MANY = "more than the limit of 1000000 JSON values"
MANY = '{"a":[' + "{}," * 5_000_000 + "{}]}"


class Programs:
    """Runs both programs in the test's directory with limited memory."""

    def __init__(self, context):
        self.build = pathlib.Path(context.build)
        self.folder = pathlib.Path(context.folder)
        self.failures = []
        if any(b"__asan_init" in (self.build / name).read_bytes()
               for name in ("bcai-gov", "bcai-govd")):
            raise Skip("AddressSanitizer cannot run under an address-space limit")
        self.environment = {**os.environ, "BCAI_GOV_DATA_DIR": "node", "BCAI_GOV_KEYS": "keys"}

    def __enter__(self):
        return self

    def __exit__(self, kind, *_):
        if self.failures and not kind:
            raise Failure("\n".join(self.failures))

    def write(self, name, content):
        """Write the text to a private file, or extend the file sparsely to a size."""
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch(0o600)
        if isinstance(content, int):
            os.truncate(path, content)
        else:
            path.write_text(content)
        return name

    def run(self, line, stdin=os.devnull, kib=ADDRESS_SPACE_KIB):
        words = line.split()
        program = words.pop(0) if words[0] == "bcai-govd" else "bcai-gov"
        with open(self.folder / stdin, "rb") as source:
            done = subprocess.run(
                ["sh", "-c", f'ulimit -c 0 && ulimit -v {kib} && exec "$@"', "sh",
                 self.build / program, *words],
                cwd=self.folder, env=self.environment, stdin=source,
                capture_output=True, text=True, errors="replace", timeout=120)
        return done.returncode, done.stdout + done.stderr

    def tight_limit(self, line):
        """Return the first address space limit at which the command succeeds, plus
        64 MiB, in KiB."""
        return next(kib for kib in range(32 * KIB, ADDRESS_SPACE_KIB, 16 * KIB)
                    if self.run(line, kib=kib)[0] == 0) + 64 * KIB

    def expect(self, line, code, *parts, **options):
        got, output = self.run(line, **options)
        if got != code or not all(part in output for part in parts):
            self.failures.append(f"{line}: expected exit {code} and {parts}, "
                                 f"got exit {got}: {output[-400:]}")
        return output

    def files(self):
        """Return the name, size and modification time of every file."""
        return {(str(path), path.stat().st_size, path.stat().st_mtime_ns)
                for path in self.folder.rglob("*") if path.is_file()}

    def expect_unchanged(self, before):
        if changed := before ^ self.files():
            self.failures.append(f"a refused command changed {sorted(changed)}")

    def set_up_node(self):
        self.expect("key new ann", 0)
        self.write("accounts.csv", "name,stake\nann,1000000\n")
        self.expect("init --chain-id limits --accounts accounts.csv", 0)


# The command with @ for its input, the exit code, the limit of a regular file,
# and the exit code and message for deeply nested input (None: not nestable).
GENESIS = (1, "4 GiB", (6, "expected '{'"))
TABLE = (1, "4 GiB", None)
SIGNED = (1, "64 MiB", (1, TOO_DEEP))
ENTRIES = (1, "256 KiB", (1, TOO_DEEP))
PASSPHRASE = (4, "2 KiB", None)
DESCRIPTION = (1, "256 KiB", None)
YAML_TOO_DEEP = "KEY: VALUE"
ARGUMENTS = [
    ("genesis show @", *GENESIS),
    ("init --data-dir new --genesis @", *GENESIS),
    ("receipt verify receipt.hex --genesis @", *GENESIS),
    ("init --data-dir new --chain-id x --accounts @", *TABLE),
    ("genesis make entry.json --file made.json --accounts @", *TABLE),
    ("testnet up --dir net --voters @", *TABLE),
    ("replay @", *TABLE),
    ("replay ballots.csv --titles @", *TABLE),
    ("genesis make @ --file made.json", *ENTRIES),
    ("genesis show node/genesis.json --entries @", *ENTRIES),
    ("init --data-dir new --genesis node/genesis.json --entries @", *ENTRIES),
    ("tx decode @", *SIGNED),
    ("tx submit @", *SIGNED),
    ("receipt verify @", *SIGNED),
    ("receipt verify receipt.hex --epochs @", *SIGNED),
    ("anchor verify @", *SIGNED),
    ("tally 1 --record @", 1, "256 MiB", (1, TOO_DEEP)),
    ("key import bob @", 1, "64 KiB", (1, TOO_DEEP)),
    ("key new bob --passphrase-file @", *PASSPHRASE),
    ("key passwd ann --new-passphrase-file @", *PASSPHRASE),
    ("proposal submit --as ann --title T --description-file @", *DESCRIPTION),
    ("validator import @ --data-dir new", 1, "6 GiB", None),
    ("--node https://127.0.0.1:PORT --ca-file @ status", 3, "16 MiB", None),
    ("config check @", 6, "1 MiB", (6, YAML_TOO_DEEP)),
    ("config show @", 6, "1 MiB", (6, YAML_TOO_DEEP)),
    ("bcai-govd --check-config --config @", 78, "1 MiB", (78, YAML_TOO_DEEP)),
]
# Commands that read their input only once a node has responded.
ARGUMENTS_WITH_NODE = [
    ("proposal amend 1 --as ann --description-file @", *DESCRIPTION),
    ("members invite --as ann --from @ --file links.csv --url http://127.0.0.1:PORT", *TABLE),
    ("members list --invitations @", *TABLE),
    ("chain deploy --endpoint http://127.0.0.1:PORT --payer payer --members @",
     1, "1 MiB", None),
]


class MockNode(http.server.ThreadingHTTPServer):
    """Responds to every request with `body`, repeated `repeats` times."""

    body, repeats = b"{}", 1

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"]))
            self.send_response(200)
            self.end_headers()
            try:
                for _ in range(self.server.repeats):
                    self.wfile.write(self.server.body)
            except ConnectionError:
                pass  # The client has refused the rest.

        def log_message(self, *_):
            pass

    def __init__(self):
        super().__init__(("127.0.0.1", 0), self.Handler)
        threading.Thread(target=self.serve_forever, args=(0.01,)).start()

    def __exit__(self, *details):
        self.shutdown()
        super().__exit__(*details)


def try_arguments(programs, rows):
    programs.write("big", 7 * GIB)
    programs.write("deep", '{"a":' + DEEP)
    programs.write("deep-array", DEEP)
    endless_tried = set()
    with MockNode() as mock:
        for line, code, limit, nested in rows:
            line = line.replace("PORT", str(mock.server_port))
            too_long = f"is longer than the limit of {limit}"
            programs.expect(line.replace("@", "big"), code, f"big {too_long}")
            if nested:
                name = "deep" if nested[1] == TOO_DEEP else "deep-array"
                programs.expect(line.replace("@", name), nested[0], name, nested[1])
            # Filling 256 MiB takes time, so once for each command is enough.
            if limit.endswith("GiB"):
                if line.split()[0] in endless_tried:
                    continue
                endless_tried.add(line.split()[0])
                too_long = "is longer than the limit of 256 MiB for a pipe"
            programs.expect(line.replace("@", "/dev/zero"), code, f"/dev/zero {too_long}")


@pytest.mark.slow
def test_input_limits_of_arguments(context):
    """Oversized or deeply nested files named on the command line are rejected, and
    nothing is written."""
    with Programs(context) as programs:
        programs.set_up_node()
        programs.write("receipt.hex", "0a00")
        programs.write("ballots.csv", "bip,voter,choice,vp\n1,a,1,5\n")
        programs.write("entry.json", programs.expect(
            "genesis entry --keys node/keys --chain-id x --name one "
            "--address 127.0.0.1:1 -o json", 0))
        programs.write("many", MANY)
        before = programs.files()
        try_arguments(programs, ARGUMENTS)
        for line in ("tx decode", "tx submit", "receipt verify", "anchor verify"):
            programs.expect(f"{line} many", 1, f"many has {TOO_MANY}")
        for stdin in ("big", "/dev/zero"):
            programs.expect("key import bob", 1, "stdin is longer than the limit of 64 KiB",
                            stdin=stdin)
            programs.expect("members accept - --name Bob --as bob", 1,
                            "stdin is longer than the limit of 1 KiB", stdin=stdin)
        # These stream their input and stop at the first invalid byte.
        for line in ("audit verify", "backup verify", "restore --data-dir new"):
            for name in ("big", "deep"):
                programs.expect(f"{line} {name}", 6)
            programs.expect(f"{line} /dev/zero", 6 if "audit" in line else 3)
        error = json.loads(programs.expect("-o json genesis show big", 1))["error"]
        assert error["name"] == "too_large", error
        assert error["message"].startswith("big is longer"), error
        for name in ("big", "deep", "deep-array"):
            (programs.folder / name).unlink()
        programs.expect_unchanged(before)


def test_input_limits_of_arguments_with_a_node(context):
    """Commands that contact a node before reading a file also reject oversized
    input."""
    with Programs(context) as programs:
        net = context.network(validators=1, preset="members", registrars="ann",
                              voters=[("ann", 1, 0)])
        programs.environment.update(BCAI_GOV_DATA_DIR=net.nodes[0].folder,
                                    BCAI_GOV_KEYS=net.keys)
        programs.expect("key new payer --evm", 0)
        programs.expect("proposal submit --as ann --title T --draft", 0)
        try_arguments(programs, ARGUMENTS_WITH_NODE)
        programs.expect("backup create backup --config big", 1, "limit of 256 KiB")
        programs.expect("backup create backup --config /dev/zero", 1, "not a regular file")
        assert not {"backup", "links.csv"} & set(os.listdir(context.folder))


def test_input_limits_of_the_data_directory(context):
    """Oversized files in the data directory are rejected and left in place."""
    daemon = "bcai-govd --data-dir copy --set listen=127.0.0.1:0"
    check = f"{daemon} --check-config"
    remote = "--data-dir copy --node http://127.0.0.1:PORT status"
    tls = f"{check} --set http.listen=127.0.0.1:0 --set http.cert=copy/pem --set http.key=copy/pem"
    rows = [
        ("genesis.json", 7 * GIB, daemon, 78, "limit of 4 GiB"),
        ("genesis.json", 7 * GIB, check, 78, "limit of 4 GiB"),
        ("genesis.json", 3 * GIB, daemon, 1, "does not fit into the available memory"),
        ("genesis.json", 7 * GIB, "--data-dir copy db check", 1, "limit of 4 GiB"),
        ("config.yaml", 7 * GIB, daemon, 78, "limit of 1 MiB"),
        ("keys/node.key", 7 * GIB, daemon, 78, "limit of 400 bytes"),
        ("keys/sign.log", 7 * GIB, daemon, 1, "limit of 1 GiB"),
        ("pem", 7 * GIB, tls, 78, "limit of 256 KiB"),
        ("testnet.json", 7 * GIB, "testnet status --dir copy", 1, "limit of 16 MiB"),
        ("testnet.json", DEEP, "testnet status --dir copy", 1, TOO_DEEP),
        ("testnet.json", MANY, "testnet status --dir copy", 1, TOO_MANY),
        ("known/nodes.json", 7 * GIB, remote, 1, "limit of 1 MiB"),
        ("known/nodes.json", DEEP, remote, 1, TOO_DEEP),
    ]
    with Programs(context) as programs, MockNode() as mock:
        programs.set_up_node()
        copy = programs.folder / "copy"
        for name, content, line, code, message in rows:
            shutil.copytree(programs.folder / "node", copy)
            if name.startswith("known/"):
                (copy / "genesis.json").unlink()
            programs.write(f"copy/{name}", content)
            size = (copy / name).stat().st_size
            programs.expect(line.replace("PORT", str(mock.server_port)), code, name, message)
            assert (copy / name).stat().st_size == size, line
            shutil.rmtree(copy)


def test_input_limits_of_dispensable_files(context):
    """A node ignores an oversized address book or alert state, and still starts."""
    net = context.network(validators=1, settings=["alerts.command=/bin/true"])
    node = net.nodes[0]
    folder = pathlib.Path(node.folder)
    for content, message in (("[" + "0," * 1_000_001, TOO_MANY), (DEEP, TOO_DEEP),
                             (" " * (16 * MIB + 1), "is longer than the limit of")):
        node.stop()
        for name in ("peers.json", "alerts.json"):
            (folder / name).write_text(content)
        node.start()
        for name in ("peers.json", "alerts.json"):
            assert any(name in line and message in line
                       for line in expect_logged(node.log, name).splitlines()), (name, message)
        assert (folder / "peers.json.damaged").stat().st_size == len(content)


def test_input_limits_of_yaml(context):
    """Deep nesting and recursive aliases in config.yaml are rejected."""
    doubling = "bootstrap:\n- &a0 x\n" + "".join(
        f"- &a{i + 1} [*a{i}, *a{i}]\n" for i in range(60))
    with Programs(context) as programs:
        for content, message in (
                ("bootstrap: " + "[" * 500_000, "expected a single value"),
                ("bootstrap:\n" + "- " * 200_000, "expected a single value"),
                ("http: " + "{hosts: " * 100_000, "expected a list"),
                (doubling, "expected a single value"),
                ("bootstrap: &a [*a]", "config.yaml"),
                ("http: &a {hosts: *a}", "config.yaml"),
                ("bootstrap: [&a x" + ", *a" * 200_000 + "]", "the list is too long")):
            programs.write("config.yaml", content)
            programs.expect("bcai-govd --check-config --config config.yaml", 78, message)


def test_input_limits_of_responses(context):
    """An oversized or deeply nested response from a remote node is rejected before it
    is parsed."""
    with Programs(context) as programs, MockNode() as mock:
        line = f"--node http://127.0.0.1:{mock.server_port} --genesis-hash {HASH} status"
        for body, repeats, message in ((DEEP, 1, TOO_DEEP), (MANY, 1, TOO_MANY),
                                       (" " * MIB, 4096, "longer than the limit of 32 MiB")):
            mock.body, mock.repeats = body.encode(), repeats
            programs.expect(line, 6, message)


def test_input_limits_of_memory(context):
    """Input that is within its limit but does not fit into memory gives a clear
    error."""
    unfit = "does not fit into the available memory"
    with Programs(context) as programs:
        programs.set_up_node()
        programs.write("large", 3 * GIB)
        # The remaining cases fail while parsing. A lower limit makes them quick.
        low = programs.tight_limit("genesis show node/genesis.json")
        daemon_low = programs.tight_limit("bcai-govd --data-dir node --check-config")
        programs.write("rows.csv", "name,stake\n" + "a,1\n" * 4_000_000)
        programs.write("many.json", MANY)
        programs.write("record.json", '{"a":[' + "{}," * 499_000 + "{}]}")
        programs.write("wide/genesis.json", "\ufeff" + " " * (56 * MIB))
        before = programs.files()
        for line in ("genesis show", "init --data-dir new --chain-id x --accounts",
                     "replay", "validator import --data-dir new"):
            programs.expect(f"{line} large", 1, f"large {unfit}", "ulimit -v")
        programs.expect("genesis show /dev/zero", 1, f"/dev/zero {unfit}", kib=low)
        programs.expect("init --data-dir new --chain-id x --accounts rows.csv", 1,
                        "out of memory", "rows.csv", "ulimit -v", kib=low)
        error = json.loads(programs.expect("-o json tally 1 --record record.json", 1,
                                           "record.json", kib=low))["error"]
        assert error["name"] == "no_memory", error
        programs.expect("tally 1 --record many.json", 1, "limit of 1500001 JSON values", kib=low)
        programs.expect("bcai-govd --data-dir wide --check-config", 1,
                        "out of memory", "wide/genesis.json", kib=daemon_low)
        programs.expect_unchanged(before)
