"""Pruning of old blocks (the `keep` setting), and the `db` commands that manage disk
space."""

import os
import pathlib
import random
import shutil
import subprocess
import time

import pytest

from lib import invariants
from lib.assertions import expect
from lib.clock import Clock
from lib.daemon_log import expect_logged
from lib.guide import follow
from lib.network import Rpc, RpcError, refuses, wait_until
from lib.output import finding
from lib.pruning import BRISK, PEOPLE, Loaded, keep, restart, stats, votes, wait_pruned
from lib.recorded import RecordedNetwork

DAY_S = 86400


def health(node):
    return finding(node.rpc("node.health")["checks"], "keep")


def first(node):
    return int(node.status()["first_height"])


def db(node, *words, expect=0):
    return node.network.cli("db", *words, "--data-dir", node.folder,
                            expect=expect)


def killed_in_a_step(context, node, chance):
    """Run the node and kill it just after it passes a pruning step to its writer.
    Returns the height that each logged step prunes up to; a late kill allows several."""
    with subprocess.Popen(
            [os.path.join(context.build, "bcai-govd"), "--data-dir", node.folder],
            env={**os.environ, **keep("1s"), "BCAI_GOVD_LOG_FILE": "",
                 "BCAI_GOVD_LOG_LEVEL": "storage=debug"},
            stderr=subprocess.PIPE, text=True) as daemon:
        try:
            line = next(line for line in daemon.stderr if "pruning up to" in line)
            time.sleep(chance.uniform(0, 0.002))
        finally:
            daemon.kill()
        return [int(each.split()[-1]) for each in (line, *daemon.stderr) if "pruning up to" in each]


def is_whole(node):
    """Check that every block in the node's reported range is stored and follows its
    parent."""
    heights = range(first(node), node.height() + 1)
    with Rpc(node.socket) as connection:
        blocks = connection.call_many("block.get",
                                      [{"height": h} for h in heights])
        ids = [{"tx": tx["tx"]} for block in blocks for tx in block["txs"][:1]]
        connection.call_many("receipt.get", ids[:20])
        connection.call_many("tx.get", ids)
    expect("parents", [block["parent"] for block in blocks[1:]],
           [block["hash"] for block in blocks[:-1]])


def signed_ballots(node):
    rows = []
    while voters := [str(index) for index in range(len(rows), 256)]:
        rows += node.rpc("state.signatures", proposal=1, voters=voters)["signatures"]
    return {row["voter"]: row["ballot"] for row in rows if "ballot" in row}


@pytest.mark.critical
def test_keep_killed(context):
    """A node that is killed 50 times while pruning resumes where it stopped, and its
    database then shrinks automatically. The voters' signatures remain."""
    node = Loaded(context, 30000).nodes[0]
    signed = signed_ballots(node)
    expect("signed ballots", len(signed), 200)
    top, tally = node.height(), node.cli("tally", "1", expect=0).data["choices"]
    wait_until("a checkpoint covers all, and is old", 60, lambda: (
        top - 1 <= int(node.rpc("checkpoint.get")["height"]) < node.height() - 1))
    before = int(db(node, "compact").data["after_bytes"])
    kept = stats(node)["ballots_bytes"]
    assert kept < 30000 * 200
    node.stop()
    chance, steps = random.Random(1), [0]
    copy = shutil.copytree(node.folder, os.path.join(context.folder, "copy"))
    for _ in range(50):
        if steps[-1] > top * 2 / 3:  # Too few pruning steps remain to interrupt.
            shutil.rmtree(node.folder)
            shutil.copytree(copy, node.folder)
            steps = [0]
        last, steps = steps[0], killed_in_a_step(context, node, chance)
        expect(f"that it goes on from {last}", steps[0] >= last, True)
    db(node, "check")
    node.start()
    is_whole(node)
    restart(node, "1s")
    wait_pruned(node, top - 1)
    wait_until(f"a store of {before} bytes has shrunk", 90,
               lambda: stats(node)["store_bytes"] - kept < (before - kept) / 8, 0.3)
    expect("the signatures", signed_ballots(node), signed)
    expect("the tally", node.cli("tally", "1", expect=0).data["choices"], tally)
    node.stop()
    db(node, "check")


def test_keep_offline_too_long(context):
    """When all validators prune, a validator that was offline for too long reports the
    remedy. It catches up from an archive node, and after `db wipe` by state sync."""
    net = context.network(voters=PEOPLE, params=BRISK, observers=1,
                          settings=["keep=2s"])
    one, away, archive = net.nodes[0], net.nodes[3], net.nodes[4]
    restart(archive, "all")
    votes(net, 1)
    away.stop()
    number, cast = votes(net, 4)
    for node in net.nodes[:3]:
        wait_pruned(node, int(cast[-1]["height"]))
    # The archive keeps running: if it stopped, the validators could prune blocks
    # that it does not have yet.
    archive.cli("peer", "ban", away.node_id, expect=0)
    away.start(ready=False)
    wait_until("it is stranded", 60, lambda: away.status()["stranded"])
    row = finding(away.rpc("node.health")["checks"], "synced")
    expect("the advice", (row["ok"], "db wipe" in row["text"]), (False, True))
    expect_logged(away.log, "db wipe")
    # Peers keep pruning, and report their first height only with each ping.
    wait_until("the peers' first heights are shown", 30, lambda: {
        peer["first_height"] for peer in away.cli("peers", expect=0).data
        if peer["connected"]} == {str(first(one))}, 0.2)
    archive.cli("peer", "unban", away.node_id, expect=0)
    away.cli("peer", "add", f"{archive.node_id}@{archive.p2p}", expect=0)
    away.wait_ready(60)
    archive.stop()

    away.stop()
    db(away, "wipe", "--yes")
    away.start()
    one.stop()  # Now every quorum needs the wiped validator.
    invariants.vote(away, "witness", number, "against")
    invariants.same_state_root(net.alive)


def has_checkpoint(node, height):
    try:
        return bool(node.rpc("checkpoint.get", height=height))
    except RpcError:
        return False


def test_keep_changes(context):
    """Neither a young network nor a clock jump causes early pruning, and `keep` can be
    lowered and raised. Anchors keep their certificates, and the growth estimate
    survives a restart."""
    net = context.network(validators=1, voters=PEOPLE, params=BRISK,
                          settings=["keep=90d"], clock=Clock(context))
    node = net.nodes[0]
    _, cast = votes(net, 12)
    heights = [int(row["height"]) for row in cast]
    expect("a first estimate", (stats(node)["growth_measured_ms"],
                                stats(node)["growth_bytes_per_day"] > 0), (0, True))
    db(node, "compact")  # A snapshot exists now, so blocks could be pruned.
    net.move_on(365 * DAY_S)
    wait_until("block time has jumped", 30,
               lambda: stats(node)["held_ms"] > 364000 * DAY_S)
    restart(node, "90d")
    votes(net, 3)
    expect("the first block", first(node), 1)
    expect("days measured", stats(node)["growth_measured_ms"] // (1000 * DAY_S),
           365)
    expect("days of lag", round(stats(node)["ageing_lag_ms"] / (1000 * DAY_S)), 365)
    expect("that the lag is reported", "expiry is delayed" in health(node)["text"], True)

    restart(node, "1s")
    wait_pruned(node, heights[-1])
    anchors = {int(row["height"]) for row in node.rpc("anchor.list")["anchors"]}
    expect("that there are anchors", bool(anchors & set(heights[:-1])), True)
    expect("certificates", {h for h in heights[:-1] if has_checkpoint(node, h)},
           anchors & set(heights[:-1]))
    doctor = net.cli("doctor", "--data-dir", node.folder).data
    row = finding(doctor, "keep")
    expect("a warning", (row["warning"], "7d or more is safer" in row["text"]), (True, True))

    restart(node, "all")
    held = first(node)
    assert health(node)["text"].startswith(
        f"keep is all; pruning is off, but blocks are stored from height {held}, "
        "so this is not an archive node")
    votes(net, 3)
    is_whole(node)
    expect("the first block", first(node), held)
    restart(node, "90d")
    expect("lag after keep: all", stats(node)["ageing_lag_ms"] < 60000, True)
    wrong = ("90", "0d", "-1d", "1,5d", "3 months", "1y", "", "none", "6M",
             "99999999999999999999d")
    for word, advice in {**dict.fromkeys(wrong, "such as 90d"),
                         "6m": "180d for months, or 360s for minutes"}.items():
        done = subprocess.run(
            [os.path.join(context.build, "bcai-govd"), "--check-config",
             "--data-dir", node.folder], env={**os.environ, **keep(word)},
            check=False, capture_output=True, text=True)
        expect(f"keep: {word}", (done.returncode > 0, advice in done.stderr),
               (True, True))


def test_keep_blocked(context):
    """Without a state snapshot, the node prunes nothing and reports why. `db compact`
    on the stopped node reclaims all dead bytes."""
    net = context.network(validators=1, voters=PEOPLE, params=BRISK)
    node = net.nodes[0]
    node.stop()
    in_the_way = pathlib.Path(node.folder, "snapshots")
    shutil.rmtree(in_the_way, ignore_errors=True)
    in_the_way.touch()
    node.start(environment=keep("1s"))
    _, cast = votes(net, 2)
    wait_until("it is blocked", 60, lambda: stats(node)["pruning_blocked"], 0.3)
    expect("the finding", (health(node)["ok"], "no state snapshot" in health(node)["text"],
                           "level_in_ms" in stats(node)), (False, True, False))
    in_the_way.unlink()
    wait_pruned(node, int(cast[-1]["height"]))
    expect("health, and dead bytes",
           (health(node)["ok"], stats(node)["dead_bytes"] > 0), (True, True))
    node.stop()
    db(node, "compact")
    node.start()
    expect("dead bytes", stats(node)["dead_bytes"], 0)


def files(folder):
    return {str(path.relative_to(folder)): path.read_bytes()
            for path in folder.rglob("*")
            if path.is_file() and path.name != "LOCK"}


def test_only_validator_is_never_deleted(context):
    """`db wipe --delete` keeps the only validator's ledger, even if that is damaged."""
    node = context.network(validators=1).nodes[0]
    node.stop()
    store = pathlib.Path(node.folder, "db")
    for _ in "intact", "damaged":
        assert "omit --delete" in db(node, "wipe", "--yes", "--delete", expect=3).data["error"]["message"]
        assert (store / "CURRENT").exists()
        (store / "CURRENT").write_text("damaged")
    assert db(node, "wipe", "--yes").data["kept"] == "before-wipe"


@pytest.mark.core
def test_keep_wipe(context):
    """`db wipe` moves only the database and the state snapshots aside, also through a
    symbolic link, and `--delete` deletes them. The next start completes an interrupted
    wipe."""
    net = context.network(validators=1, observers=1, voters=PEOPLE, params=BRISK)
    node = net.nodes[1]
    folder, disk = pathlib.Path(node.folder), pathlib.Path(context.folder, "disk")
    votes(net, 1)
    wait_until("there is a snapshot", 30, lambda: stats(node)["snapshots_bytes"])
    expect("a running node", db(node, "wipe", "--yes", expect=None)
           .data["error"]["name"], "data_locked")
    node.stop()
    (folder / "db").rename(disk)
    (folder / "db").symlink_to(disk)
    (disk / "notes").write_text("not the store's")
    db(node, "compact")
    before, stored = files(folder), files(disk)
    refuses(lambda *words, **options: net.cli(
        "db", "wipe", *words, environment={"HOME": context.folder}, **options), [
        (["--data-dir", node.folder], 3, "--yes"),
        (["--socket", node.socket, "--yes"], 3, "--data-dir"),
        (["--data-dir", context.folder, "--yes"], None, "genesis.json")])
    db(node, "wipe", "--yes", "--dry-run")
    expect("that all is there", (files(folder), files(disk)) == (before, stored),
           True)

    disk.rename(disk.with_name("unmounted"))
    refuses(net.cli, [(["db", "wipe", "--yes", "--data-dir", node.folder], None, "mount")])
    disk.with_name("unmounted").rename(disk)

    for kept in ("before-wipe", "before-wipe-2"):
        expect("its name", db(node, "wipe", "--yes").data["kept"], kept)
        expect("the moved data", (files(disk / kept) == stored, (disk / "CURRENT").exists(), {
            f"snapshots/{name}": data for name, data in files(folder / "snapshots" / kept).items()
        } == {name: data for name, data in before.items() if name.startswith("snapshots/")}),
            (True, False, True))
        for part in (disk, folder / "snapshots"):
            shutil.copytree(part / kept, part, dirs_exist_ok=True,
                            ignore=shutil.ignore_patterns("notes"))
    (folder / "db").rename(folder / "moved")
    expect("the snapshots of a store that was moved away",
           files(folder / "snapshots" / db(node, "wipe", "--yes").data["kept"]),
           files(folder / "snapshots" / kept))
    (folder / "moved").rename(folder / "db")
    shutil.copytree(folder / "snapshots" / kept, folder / "snapshots", dirs_exist_ok=True)
    aside = {str(path): sum(map(len, files(path).values()))
             for path in folder.glob("*/before-wipe*")}
    expect("the copies", len(aside), 5)
    results = [db(node, "wipe", "--yes", "--delete").data for _ in range(2)]
    expect("the deleted parts", [result["found"] for result in results],
           [{"db": True, "snapshots": True}, {"db": False, "snapshots": False}])
    for result in (*results, db(node, "stats").data):
        expect("the listed copies",
               {row["path"]: int(row["bytes"]) for row in result["set_aside"]}, aside)
    text = subprocess.run(
        [os.path.join(context.build, "bcai-gov"), "--data-dir", folder, "db", "wipe", "--yes"],
        check=True, capture_output=True, text=True).stdout
    assert text.startswith("found no database\nfound no state snapshots\n"), text
    assert all(words in text for words in (*aside, "rm -r")), text
    for moved in aside:
        shutil.rmtree(moved)
    expect("that the rest stays", files(folder) == {
        name: data for name, data in before.items()
        if not name.startswith("snapshots/")}, True)
    expect("what is left", (os.listdir(folder / "db"),
                            os.listdir(folder / "joining")), (["notes"], []))
    db(node, "wipe", "--yes", "--full")
    expect("joining", (folder / "joining").exists(), False)
    del stored["CURRENT"]
    for name, data in {**stored, "WIPED": b""}.items():
        (disk / name).write_bytes(data)
    node.start()
    invariants.same_history(net.nodes)
    expect("the first block", first(node), 1)


def prune_recorded(context, version):
    net = RecordedNetwork(context, version)
    invariants.height_everywhere(net.nodes)
    node = net.nodes[0]
    anchors = [int(row["height"]) for row in node.rpc("anchor.list")["anchors"]]
    anchors = [height for height in anchors if has_checkpoint(node, height)]
    ballots = node.cli("vote", "list", "1", expect=0).data
    top = node.height()
    net.propose("alice_whale")
    wait_until("a snapshot, and blocks behind it", 60, lambda: (
        stats(node)["snapshots_bytes"] and node.height() > top + 3))
    node.stop()
    killed_in_a_step(context, node, random.Random(version))
    db(node, "check")
    node.start(environment=keep("1s"))
    wait_pruned(node, top)
    invariants.same_state_root(net.nodes)
    for other in net.nodes[1:]:
        other.stop()
    expect("anchors", {has_checkpoint(node, h) for h in anchors}, {True})
    expect("ballots", node.cli("vote", "list", "1", expect=0).data, ballots)
    node.stop()
    db(node, "check")


def test_keep_recorded_4e0cb6f(context):
    """Data recorded at commit 4e0cb6f can be pruned, even if the node is killed
    meanwhile."""
    prune_recorded(context, "4e0cb6f")


def test_keep_recorded_b154755(context):
    """Data recorded at commit b154755 can be pruned, even if the node is killed
    meanwhile."""
    prune_recorded(context, "b154755")


def test_keep_recorded_fd88bfd(context):
    """Data recorded at commit fd88bfd can be pruned, even if the node is killed
    meanwhile."""
    prune_recorded(context, "fd88bfd")


@pytest.mark.operations_guide
def test_keep_guide(context):
    """The commands of the storage reference and the disk guide print the output shown there."""
    follow(context, ["doc/reference/storage.md", "doc/operations/disk.md"])
