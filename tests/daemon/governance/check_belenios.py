"""Our Belenios archives in two independent verifiers: doc/reference/vote-verification.md.

`SOAK_STEPS=belenios scripts/soak` runs this file, and fails if a verifier is unavailable.
Without --soak, that is a skip.
"""

import io
import json
import pathlib
import subprocess
import tarfile
import tempfile

import pytest

from lib import elections, sealed_records
from lib.basics import Failure, Skip

BLOCK = 512


class Verifiers:
    def __init__(self, context):
        self.folder = context.folder
        try:
            self.belenios = sealed_records.locate("belenios")
            self.sirona = sealed_records.locate("npm-packages", "sirona") + "/.bin/sirona"
        except Skip as reason:
            if context.soak:
                raise Failure(str(reason)) from reason
            raise

    def run(self, command, archive, ballot=b""):
        with tempfile.TemporaryDirectory(dir=self.folder) as folder:
            pathlib.Path(folder, "vote.bel").write_bytes(archive)
            pathlib.Path(folder, "ballot").write_bytes(ballot)
            done = subprocess.run(command, cwd=folder, capture_output=True, text=True,
                                  check=False, timeout=400)
        assert done.returncode == 0, f"{command}: {done.stdout} {done.stderr}"

    def check(self, path, ballots):
        archive = path.read_bytes()
        with tarfile.open(fileobj=io.BytesIO(archive + bytes(2 * BLOCK))) as tar:
            contents = {member.name[:64]: tar.extractfile(member).read() for member in tar}
            members = [member for member in tar if member.name.endswith(".event.json")]
        events = [json.loads(contents[member.name[:64]]) for member in members]
        ends = [member.offset_data + member.size + -member.size % BLOCK for member in members]
        cast = [contents[event["payload"]] for event in events if event["type"] == "Ballot"]
        assert (len(cast), events[-1]["type"]) == (ballots, "Result")
        self.run([self.belenios, "election", "verify"], archive)
        for ballot in cast:
            self.run([self.belenios, "election", "verify-ballot", "--ballot", "ballot"],
                     archive[:ends[0]], ballot)
        self.run([self.sirona, "election", "verify"], archive[:ends[-2]])


@pytest.mark.parametrize("validators", [1, 4, 7])
@pytest.mark.parametrize("privacy", ["sealed", "secret"])
def test_exports(context, validators, privacy):
    verifiers = Verifiers(context)
    found = sealed_records.club if privacy == "secret" else sealed_records.network
    net = found(context, 4, validators)
    node, folder = net.nodes[0], pathlib.Path(context.folder)
    node.cli("proposal", "submit", "--as", "p0", "--title", "A motion", "--privacy", privacy,
             expect=0)
    elections.create(node, "p1", "meek", "ABC", "--privacy", privacy)
    for number in 1, 2:
        net.wait_state(number, "voting", seconds=120)
    for voter, choice, marks in ("p0", "for", "CA"), ("p2", "against", "B"), ("p3", "for", "ABC"):
        node.cli("vote", "1", choice, "--as", voter, expect=0)
        elections.vote(node, 2, voter, *marks)
    for number in 2, 1:
        sealed_records.finish(net, number)
    commands = [sealed_records.save(node, number, folder / f"{number}.json") for number in (1, 2)]
    net.down()
    for words in commands:
        net.cli(*words, "--belenios", str(folder / "vote.bel"), expect=0)
        verifiers.check(folder / "vote.bel", 3)
