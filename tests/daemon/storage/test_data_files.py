"""The table of a data directory's entries, as the reference prints it."""

import fnmatch
import pathlib
import re
from collections.abc import Iterable, Iterator

import pytest

from lib.backups import at, wait_snapshot
from lib.context import SOURCE, Context
from lib.inputs import FIRST_ACCOUNT
from lib.joining import Joiner
from lib.mail import MailServer, setup_words
from lib.network import CommandLine, wait_until
from lib.succession import Site

CONSTANT = re.compile(r'(?:#define |char )(\w+)(?:\[\] =)?[\s\\]+((?:\w+ )?"[^"\n]*")')
CALL = re.compile(r"\b(?:(?:node_path|file_is_there|file_remove_tree)\(|(?:file_path|"
                  r'file_make_folder)\([^,()]+,)\s*([^,()]+),\s*(\w+|"[^"]*")')
# In these directories, a variable called `dir` is a data directory.
NODE_SOURCES = ("backup", "bridge", "cli/data", "config", "node", "storage")


def unlisted(names: Iterable[str]) -> set[str]:
    """The names that cannot be directly in a data directory."""
    page = (SOURCE / "doc/reference/configuration.md").read_text("utf-8")
    section = page.split("\n## Files in the data directory\n")[1].split("\n## ")[0]
    patterns = re.findall(r"^\| `([^`/]+)", section, re.MULTILINE)
    return {name for name in names
            if not any(fnmatch.fnmatchcase(name, pattern) for pattern in patterns)}


def names_in(folder: str | pathlib.Path) -> set[str]:
    return {path.name for path in pathlib.Path(folder).iterdir()}


def names_in_sources() -> Iterator[tuple[str, str]]:
    """Each constant name that a C file appends to a data directory, with that file."""
    root = SOURCE / "src"
    shared = dict(pair for path in root.rglob("*.h")
                  for pair in CONSTANT.findall(path.read_text("utf-8")))
    for path in root.rglob("*.c"):
        text, file = path.read_text("utf-8"), str(path.relative_to(root))
        constants = shared | dict(CONSTANT.findall(text))
        for directory, argument in CALL.findall(text):
            name = argument
            while name in constants:
                name = constants[name].split()[0]
            if name.startswith('"') and (
                    directory == "n" or directory.endswith("data_dir")
                    or (directory == "dir" and file.startswith(NODE_SOURCES))):
                yield name.strip('"').split("/")[0], file
        for suffix in re.findall(r'client_path\([^()]*"(\w+)"\)', text):
            yield f"chain-1.{suffix}", file


def test_sources_name_only_listed_files() -> None:
    """Covers the files that appear only in rare states."""
    files = dict(names_in_sources())
    assert {"alerts.json", "stopped.spare", "Caddyfile", "chain-1.mark"} <= files.keys()
    files.pop("chain-*", None)  # A search for existing files.
    assert {name: files[name] for name in unlisted(files)} == {}, "add them to src/base/data_files.c"


@pytest.mark.idle
def test_nodes_create_only_listed_files(context: Context) -> None:
    """Covers names that are computed. A validator goes through backups, mail, a restore and a
    rollback, and an observer through a wipe and a damaged address book."""
    net = context.network(validators=1, observers=1)
    node, observer = net.nodes
    own, outside = at(net, node.folder), pathlib.Path(context.folder)
    secret = {"BCAI_GOV_PASSPHRASE": "a long passphrase"}
    seen: set[str] = set()

    def stop() -> None:
        for each in net.nodes:
            each.stop()
            seen.update(names_in(each.folder))

    net.propose("alice_whale")
    wait_snapshot(node.folder)
    own("backup", "rotate", str(outside / "backups"), "--with-keys", environment=secret)
    own("backup", "create", str(outside / "backup"))
    with MailServer(outside) as server:
        own(*setup_words(server, outside), f"url={node.http_url}")
    own("--node", node.http_url, "proposal", "list")
    stop()
    own("restore", str(outside / "backup"), "--replace")
    own("key", "recover-sign-log", "--replace", "--yes")
    at(net, observer.folder)("db", "wipe", "--yes")
    pathlib.Path(observer.folder, "peers.json").write_text("damaged", "utf-8")
    seen.update(names_in(node.folder), names_in(observer.folder))
    for each in net.nodes:
        each.start(ready=False)
    wait_until("the gap is recorded", 60, lambda: "restored_ms" in node.status())
    stop()
    assert {"backup-state.json", "mail", "recovery", "joining", "peers.json.damaged"} <= seen
    assert unlisted(seen) == set(), "add them to src/base/data_files.c"


def test_successor_does_not_inherit_backups(context: Context) -> None:
    """The predecessor's records move with its ledger, so `doctor` reports no copy before the
    successor has made one. Keys other than the node's stay, whatever their names."""
    site = Site(context)
    far = pathlib.Path(context.folder, "far")
    far.mkdir()
    with (site.folder / "config.yaml").open("a") as config:
        config.write(f'backup_copy: cp "$1" {far}\nbackup_list: ls {far}\n')
    with site.running():
        site.gov("backup", "rotate", far.with_name("backups"))
    (copy,) = names_in(far)
    backup = site.back_up("last")
    moving = {"anchors.checked", "earlier-gap", "abandoned-peers", "own-batches",
              "keys/sign.log.abandoned", "keys/trustee-1.seed"}
    staying = {"notes", "backup.pass.not-copied", "keys/payer.key", "keys/trustee-ana.key"}
    for name in moving | staying:
        (site.folder / name).touch(0o600)
    site.succeed(backup)
    (archive,) = site.folder.glob("predecessor-*")
    assert {name for name in moving | staying if (archive / name).exists()} == moving
    assert {name for name in moving | staying if (site.folder / name).exists()} == staying
    for name in staying:
        (site.folder / name).unlink()
    with site.running():
        site.gov(*site.setup)
        report = site.gov("doctor", expect=None)
    assert '"copy"' in report.out and copy not in report.out
    assert unlisted(names_in(site.folder) | names_in(archive)) == set()


def test_reset_keeps_the_files_of_the_site(context: Context) -> None:
    """An unrelated network inherits no mail journal and no EVM key of the node."""
    node = context.network(validators=1).nodes[0]
    folder = pathlib.Path(context.folder, "guest")
    own = at(CommandLine(context.build), folder)
    own("init", "--chain-id", node.status()["chain_id"], *FIRST_ACCOUNT)
    own("key", "new", "ana")
    moving = {"mail", "rehearsal", "abandoned-peers", "sole-validator", "keys/payer.key",
              "keys/chain.retired-ab.key"}
    staying = {"notes", "backup.pass.not-copied", "clock-synchronised", "predecessor-0123abcd"}
    for name in moving | staying:
        (folder / name).touch(0o600)
    Joiner(context, node).join("guest", [node], "--reset")
    assert {name for name in moving | staying if (folder / "before-reset" / name).exists()} == moving
    assert {name for name in moving | staying if (folder / name).exists()} == staying
    own("key", "show", "ana")
    assert unlisted(names_in(folder)) == {"notes"}
