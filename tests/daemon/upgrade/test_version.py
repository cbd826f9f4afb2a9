"""The release, commit, protocol versions and data schemas that a build reports."""

import os
import re
import shutil
import subprocess

import pytest

from lib.context import SOURCE
from lib.metrics import metrics
from lib.network import wait_until

SOURCE_FILES = ["Makefile.am", "configure.ac", "consensus/a.c", "m4/a.m4", "net/a.c",
                "proto/a.proto", "src/a.c"]


def output(*command, **options):
    return subprocess.run(command, capture_output=True, text=True, check=True, timeout=60,
                          **options).stdout.strip()


def connected_peer(node):
    return wait_until(f"{node.name} has a peer", 30, lambda: [
        peer for peer in node.cli("peers", expect=0).data if peer["connected"]])[0]


def test_all_interfaces_report_the_same_build(context):
    """Both programs, the metrics and the peer list report the same build, and the
    documents and the package name its release."""
    network = context.network(validators=2)
    node = network.nodes[0]
    build = network.cli("version", expect=0).data
    commit = build["commit"]
    assert commit is None or re.fullmatch(r"[0-9a-f]{12}(-dirty)?", commit)
    assert (build["protocol_min"], build["protocol_max"]) == \
        (1, node.status()["protocol"]["version"])
    protocols = f"1-{build['protocol_max']}"
    schemas = f"{build['schema_min']}-{build['schema_max']}"

    # The documents and the package name this release.
    assert f"\n| {build['version']} |" in (SOURCE / "doc/reference/protocol-versions.md").read_text("utf-8")
    assert (SOURCE / "contrib/debian/changelog").read_text("utf-8").startswith(
        f"bcai-gov ({build['version']})")

    details = (f"commit {commit}, " if commit else "") + \
        f"protocol {protocols}, data schema {schemas}"
    for program, argument in ("bcai-gov", "version"), ("bcai-govd", "--version"):
        assert output(os.path.join(context.build, program), argument) == \
            f"{program} {build['version']} ({details})"

    assert {name: value for name, value in metrics(node).items()
            if name.startswith("build_")} == {
        f"build_info:{build['version']}": 1,
        **({f"build_commit_info:{commit}": 1} if commit else {}),
        "build_protocol_version:min": 1, "build_protocol_version:max": build["protocol_max"],
        "build_data_schema:min": build["schema_min"], "build_data_schema:max": build["schema_max"]}

    peer = connected_peer(node)
    assert {field: peer[field] for field in build} == build
    table = output(os.path.join(context.build, "bcai-gov"), "--socket", node.socket, "peers")
    assert {build["version"], protocols, schemas, commit or schemas} <= set(table.split())


def git(tree, *arguments):
    return output("git", "-C", tree, "-c", "user.name=test", "-c", "user.email=test@example.org",
                  *arguments)


def commit_all(tree):
    git(tree, "init")
    git(tree, "add", "-A")
    git(tree, "commit", "-m", tree.name)
    return git(tree, "rev-parse", "HEAD")[:12]


def commit_id(*trees):
    return output("sh", SOURCE / "src/config/commit-id.sh", *trees)


def make_tree(tree):
    for name in SOURCE_FILES:
        (tree / name).parent.mkdir(parents=True, exist_ok=True)
        (tree / name).write_text("original\n")
    return tree


@pytest.fixture
def tree(tmp_path, monkeypatch):
    if not shutil.which("git"):
        pytest.skip("git is not installed")
    for name in [name for name in os.environ if name.startswith("GIT_")]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", os.devnull)
    monkeypatch.setenv("GIT_CONFIG_NOSYSTEM", "1")
    return make_tree(tmp_path / "checkout")


def test_commit_of_a_checkout(tree, monkeypatch):
    """A checkout or worktree reports its commit, with "-dirty" after a tracked file
    changes."""
    assert commit_id(tree) == ""
    commit = commit_all(tree)
    (tree / "untracked").touch()
    assert commit_id(tree) == commit
    git(tree, "worktree", "add", "../linked")
    assert commit_id(tree.parent / "linked") == commit
    (tree / "src/a.c").write_text("edited\n")
    assert commit_id(tree) == f"{commit}-dirty"
    monkeypatch.setenv("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1")
    assert commit_id(tree) == f"{commit}-dirty"


def test_commit_of_an_enclosing_repository_is_ignored(tree):
    """A source tree inside another repository does not report that repository's
    commit."""
    inner = make_tree(tree / "vendor")
    commit_all(tree)
    assert commit_id(inner) == ""


def test_commit_survives_in_a_copy_until_the_copy_is_edited(tree):
    """A copy of the sources keeps the original commit, with "-dirty" once the copy is
    edited."""
    commit = commit_all(tree)
    copy, second = (make_tree(tree.parent / name) for name in ("copy", "second"))
    commit_id(tree, copy)
    assert commit_all(copy) != commit
    assert commit_id(copy) == commit
    commit_id(copy, second)
    assert commit_id(second) == commit
    (second / "net/a.c").write_text("edited\n")
    assert commit_id(second) == f"{commit}-dirty"


def test_unknown_commit_stays_unknown_in_an_imported_copy(tree):
    """A copy with an unknown commit reports no commit, even after it is imported into
    git."""
    copy = make_tree(tree.parent / "copy")
    commit_id(tree, copy)
    commit_all(copy)
    assert commit_id(copy) == ""
