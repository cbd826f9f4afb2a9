"""Offline verification and export of hidden votes. test_sealed_record.c alters the
certified records, and check_belenios.py gives the archives to other programs."""

import io
import json
import pathlib
import shutil
import subprocess
import tarfile

import pytest

from lib import elections, sealed_records
from lib.basics import RpcError, wait_until
from lib.daemon import Daemon
from lib.joining import Joiner
from lib.modules import modules
from lib.output import printed
from lib.pruning import restart, wait_pruned
from lib.remote import Member

pytestmark = pytest.mark.idle

CHECKS = {"trustees": 1, "threshold": 1, "ballot_proofs": 3, "shares": 1, "openings": 3,
          "spoiled": 0, "tie_order": True}
# The delegate p0 also casts a ballot as the proxy of p4.
SECRET_CHECKS = CHECKS | {"ballot_proofs": 4, "shares": 0, "proxy_ballots": 1, "shuffles": 1,
                          "decryptions": 1, "openings": 4}


def hold_election(context, privacy="sealed"):
    found = sealed_records.club if privacy == "secret" else sealed_records.network
    net = found(context, 5, 1)
    node = net.nodes[0]
    node.cli("delegate", "set", "p0", "--as", "p4", expect=0)
    elections.create(node, "p0", "schulze", "ABC", "--privacy", privacy)
    net.wait_state(1, "voting", seconds=120)
    elections.vote(node, 1, "p0", "A")
    elections.vote(node, 1, "p0", "C", "A")
    elections.vote(node, 1, "p1", "B")
    elections.vote(node, 1, "p2", "--none")
    return net


def text_of(net, words):
    return subprocess.run([f"{net.build}/bcai-gov", *words], capture_output=True, text=True,
                          check=True, timeout=120).stdout


def plaintexts(archive):
    with tarfile.open(fileobj=io.BytesIO(archive.read_bytes() + bytes(1024))) as tar:
        result = json.load(tar.extractfile(tar.getmembers()[-2]))
    return sorted(row[:4] for row in result["result"][0])


@pytest.mark.core
def test_sealed_record(context):
    net = hold_election(context)
    node, folder = net.nodes[0], pathlib.Path(context.folder)
    public = net.propose("p1")
    empty = node.cli("proposal", "submit", "--as", "p2", "--title", "Nobody votes",
                     "--privacy", "sealed", expect=0).data["proposal"]
    net.wait_state(empty, "voting", seconds=120)
    for number in empty, public, 1:
        sealed_records.finish(net, number)
    words = {number: sealed_records.save(node, number, folder / f"{number}.json")
             for number in (1, public, empty)}
    net.down()

    archive = folder / "vote.bel"
    export = "--belenios", str(archive)
    for refused, code, message in ((words[public], 1, "this vote is public"),
                                   (words[empty], 1, "this vote has none"),
                                   (words[1][:4], 3, "needs --record")):
        assert message in net.cli(*refused, *export, expect=code).data["error"]["message"]
    assert "verified the key" not in text_of(net, words[public])
    assert "ballot proof" not in text_of(net, words[empty])

    record = json.loads((folder / "1.json").read_text())
    value = record["closed"][0]["value"]
    record["closed"][0]["value"] = value[:-4] + f"{int(value[-4:], 16) ^ 1:04x}"
    failed = net.cli(*words[1][:5], "-", *words[1][6:], *export,
                     stdin=json.dumps(record), expect=6)
    assert "a ballot was altered" in failed.data["error"]["message"]
    assert not archive.exists()

    done = net.cli(*words[1], *export, expect=0)
    assert done.data["verified"] == CHECKS
    assert done.data["election"]["labels"] == ["C"]
    assert "verifying ballot proofs 3 / 3" in done.err
    assert plaintexts(archive) == [[1, 0, 1, 0], [1, 2, 0, 1], [2, 0, 0, 0]]
    printed(net, "csv", *words[1], *export)
    text = text_of(net, [*words[1], *export])
    for line in ("verified eligibility", "verified 3 ballot proofs", "verified 1 key share",
                 "decrypted 3 ballots (0 spoiled)", "verified the tie order",
                 "recounted the marks", "not verified again: voting power", str(archive)):
        assert line in text, text


@pytest.mark.core
def test_secret_record(context):
    net = hold_election(context, "secret")
    node, folder = net.nodes[0], pathlib.Path(context.folder)
    record, archive = folder / "record.json", folder / "vote.bel"
    save = "tally", "1", "--save-record", str(record)
    assert "in the state voting" in node.cli(*save, expect=1).data["error"]["message"]
    node.cli(*save, "--record", str(record), expect=3)
    sealed_records.finish(net, 1)
    node.cli(*save, "--genesis-hash", "11" * 32, expect=6)
    assert not record.exists()
    with pytest.raises(RpcError, match="no part with this index"):
        node.rpc("state.part", proposal=1, index=1)

    done = Member(net)(*save, "--belenios", str(archive))
    assert done.data["verified"] == SECRET_CHECKS
    assert done.data["election"]["labels"] == ["C"]
    assert {row["choice"] for row in done.data["ballots"]} == {"hidden"}
    assert sorted(row["choice"] for row in done.data["plaintexts"]) == ["against", *["for"] * 3]
    assert "verifying a shuffle 4 / 4" in done.err
    assert "not proven: state" not in done.err
    assert plaintexts(archive) == [[1, 0, 1, 0], [1, 2, 0, 1], [1, 2, 0, 1], [2, 0, 0, 0]]
    words = sealed_records.save(node, 1, record)
    assert str(record) in text_of(net, ["--socket", node.socket, *save])
    net.down()

    printed(net, "csv", *words)
    text = text_of(net, words)
    for line in "verified 1 shuffle", "verified 1 partial decryption", "proxies cast 1 ballot":
        assert line in text, text
    file = json.loads(record.read_text())
    for parts in file["parts"][:-1], file["parts"][::-1], None:
        record.write_text(json.dumps(file | {"parts": parts}))
        assert "certified hash" in net.cli(*words, expect=6).data["error"]["message"]


@pytest.mark.slow
@pytest.mark.parametrize(("privacy", "checks"), [("sealed", CHECKS), ("secret", SECRET_CHECKS)])
def test_record_after_pruning_and_state_sync(context, privacy, checks):
    """The web app's export from a pruned node, and the record of a node that joined after
    the vote, give the same archive."""
    net = hold_election(context, privacy)
    node, folder = net.nodes[0], pathlib.Path(context.folder)
    sealed_records.finish(net, 1)
    height = node.height()

    def export(words):
        archive = folder / "vote.bel"
        assert net.cli(*words, "--belenios", str(archive), expect=0).data["verified"] == checks
        return archive.read_bytes()

    words = sealed_records.save(node, 1, folder / "record.json")
    original = export(words)
    restart(node, "1s")
    net.propose("p1")
    wait_pruned(node, height)
    with modules(context, net) as browser:
        (folder / "record.json").write_text(json.dumps(browser.run("""
            const { voteRecord } = await import("/protocol/vote-record.js");
            return (await voteRecord(client, 1, (await client.proposal(1)).id)).file""")))
    assert export(words) == original

    joiner = Joiner(context, node)

    def join():
        shutil.rmtree(joiner.folder("guest"), ignore_errors=True)
        snapshot = joiner.join("guest", [node]).data["snapshot"]
        return snapshot and int(snapshot["height"]) >= height

    wait_until("a state snapshot from after the vote", 90, join, 1)
    with Daemon(context, joiner.folder("guest")) as guest:
        wait_until("the guest responds", 60, lambda: guest.rpc("node.status"))
        words = sealed_records.save(guest, 1, folder / "guest.json", net, code=6)
    assert export([*words, "--trust-validators"]) == original
