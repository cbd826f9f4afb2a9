"""The configuration layout of the Debian package.

contrib/config.yaml is installed in a separate directory, and config.yaml in the data
directory is a symbolic link to it."""

import grp
import os
import pathlib
import re
import stat

import pytest

from lib.assertions import expect
from lib.daemon import peer_address
from lib.inputs import FIRST_ACCOUNT
from lib.network import CommandLine, Failure, refuses

pytestmark = pytest.mark.idle


class Packaged:
    def __init__(self, context, name, settings=""):
        self.line = CommandLine(context.build)
        self.folder = pathlib.Path(context.folder, name)
        self.file = pathlib.Path(context.folder, f"etc-{name}", "config.yaml")
        self.shipped = (context.source / "contrib/config.yaml").read_text()
        self.folder.mkdir()
        self.file.parent.mkdir()
        self.file.write_text(self.shipped + settings)
        self.file.chmod(0o640)
        (self.folder / "config.yaml").symlink_to(self.file)

    def cli(self, *words, expect=0):
        return self.line.cli("--data-dir", str(self.folder), *words,
                             expect=expect)

    def text(self):
        """Check that the file is valid and still the link's target, and return its
        text."""
        self.cli("config", "check")
        expect("the link", (self.folder / "config.yaml").resolve(),
               self.file.resolve())
        expect("permissions", stat.S_IMODE(self.file.stat().st_mode), 0o640)
        expect("files", os.listdir(self.file.parent), ["config.yaml"])
        return self.file.read_text()

    def added(self):
        text = self.text()
        if not text.startswith(self.shipped):
            raise Failure(f"the comments are gone: {text}")
        return text[len(self.shipped):].split()


def test_linked_config_examples(context):
    """The packaged configuration sets nothing, and its commented-out examples are
    valid."""
    node = Packaged(context, "node")
    expect("settings", re.findall(r"(?m)^[^#\n].*", node.text()), [])
    examples = re.sub(r"(?m)^#(?=\w|  \w+:)", "", node.shipped)
    group = grp.getgrgid(os.getegid()).gr_name
    node.file.write_text(examples.replace("group: bcai-gov", f"group: {group}"))
    expect("the last", node.text().splitlines()[-1].split()[0],
           "trusted_proxies:")


def test_linked_config_init(context):
    """`init` appends to a linked configuration, but refuses to override its settings or
    to use an existing regular config.yaml."""
    node = Packaged(context, "node", "role: auto\n")
    new = ["init", "--chain-id", "one", *FIRST_ACCOUNT, "--listen", "127.0.0.1:0"]
    refuses(node.cli, [([*new, "--role", "observer"], 1, "omit --role")])
    node.cli(*new)
    expect("added", node.added(), ["role:", "auto", "listen:", '"127.0.0.1:0"'])
    unlinked = Packaged(context, "unlinked")
    unlinked.file.replace(unlinked.folder / "config.yaml")
    refuses(unlinked.cli, [(new, 1, "config.yaml")])


def test_linked_config_links(context):
    """`init` writes through a relative link, but not through a chain of two links."""
    new = ["init", "--chain-id", "one", *FIRST_ACCOUNT, "--listen", "127.0.0.1:0"]
    node = Packaged(context, "relative")
    (node.folder / "config.yaml").unlink()
    (node.folder / "config.yaml").symlink_to("../etc-relative/config.yaml")
    node.cli(*new)
    expect("added", node.added(), ["listen:", '"127.0.0.1:0"'])

    node = Packaged(context, "twice")
    other = node.file.rename(pathlib.Path(context.folder, "other.yaml"))
    node.file.symlink_to(other)
    node.cli(*new)
    expect("the other file", other.read_text(), node.shipped)


def test_linked_config_join_restore_import(context):
    """`join` writes through the link, while `restore` and `validator import` replace a
    linked configuration only if it contains nothing but comments."""
    net = context.network(validators=1)
    first = net.nodes[0]
    net.propose("henry_dao")
    genesis = ["--genesis-hash", first.status()["genesis_hash"]]
    joined = Packaged(context, "joined")
    joined.cli("join", peer_address(first), "--full", *genesis)
    expect("joined", joined.added(),
           ["bootstrap:", "-", f'"{peer_address(first)}"'])

    first.stop()
    own = pathlib.Path(first.folder, "config.yaml").read_text()
    backup, export = (os.path.join(context.folder, name)
                      for name in ("backup", "export"))
    net.cli("--data-dir", first.folder, "backup", "create", backup, expect=0)
    net.cli("--data-dir", first.folder, "validator", "export", export, expect=0)
    for words in ["restore", backup, *genesis], ["validator", "import", export]:
        blank = Packaged(context, f"blank-{words[0]}")
        blank.cli(*words)
        expect(words[0], blank.text(), own)
        edited = Packaged(context, f"edited-{words[0]}", "keep: 90d\n")
        edited.cli(*words)
        expect(words[0], edited.added(), ["keep:", "90d"])
        unlinked = Packaged(context, f"unlinked-{words[0]}")
        file = unlinked.folder / "config.yaml"
        unlinked.file.replace(file)
        unlinked.cli(*words)
        expect(words[0], file.read_text(), unlinked.shipped)
