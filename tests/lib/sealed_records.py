"""Records of hidden votes, and their Belenios archives."""

import contextlib
import csv
import json
import pathlib
import subprocess
from collections.abc import Iterator
from typing import Any

from lib import npm
from lib.basics import Skip, wait_until
from lib.clock import Clock
from lib.context import SOURCE, Context
from lib.network import CommandLine, Network

PARAMS = ["standard.delay_ms=0", "standard.voting_ms=3600000", "standard.privacy=3",
          "standard.quorum_bp=500", "proposal.deposit=0", "checkpoint.blocks=1",
          "consensus.heartbeat_ms=500"]


def network(context: Context, voters: int, validators: int) -> Network:
    """The voters are named p0, p1 and so on, and have different stakes."""
    net: Network = context.network(
        validators=validators, clock=Clock(context), params=PARAMS,
        voters=[(f"p{i}", 20000 + 100 * i, 10) for i in range(voters)])
    return net


def club(context: Context, members: int, validators: int) -> Network:
    """A network that permits secret votes, with the members p0, p1 and so on."""
    net: Network = context.network(
        validators=validators, clock=Clock(context), preset="members",
        params=[*PARAMS, "standard.privacy=7"], voters=[(f"p{i}", 1, 0) for i in range(members)])
    return net


def finish(net: Network, number: int) -> None:
    net.end_vote(number)
    node = net.nodes[0]
    wait_until(f"proposal {number} is decided", 300,
               lambda: node.rpc("proposal.get", proposal=number)["ended_ms"])


@contextlib.contextmanager
def large_vote(context: Context, ballots: int) -> Iterator[Network]:
    """A network whose proposal 1 is an ended public election."""
    source, members = pathlib.Path(context.folder, "ballots.blt"), pathlib.Path(context.folder, "members.csv")
    source.write_text("2 1\n" + "1 1 2 0\n" * ballots + '0\n"Lake"\n"Hills"\n"Benchmark"\n')
    replay = ["replay", str(source), "--method", "stv"]
    params = CommandLine(context.build).cli(*replay, "--voters-file", str(members), expect=0).data["params"]
    voters = list(csv.reader(members.read_text().splitlines()[1:]))
    with context.network(validators=1, fast=False, clock=Clock(context), voters=voters,
                         params=[*params, "standard.voting_ms=3600000"]) as net, \
            subprocess.Popen([f"{context.build}/bcai-gov", *replay, "--network", net.folder], text=True,
                             stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
        assert process.stderr
        assert any("waiting for the result" in line for line in process.stderr), "the ballots were not cast"
        finish(net, 1)
        process.communicate()
        yield net


def save(node: Any, number: int, path: pathlib.Path, net: Network | None = None, code: int = 0) -> list[str]:
    """Save the record, and return the arguments that verify it without a node. `code` is 6 if it is not proven."""
    (net or node.network).cli("--socket", node.socket, "tally", str(number), "--save-record",
                              str(path), expect=code, timeout=900)
    return ["--socket", f"{path}.none", "tally", str(number), "--record", str(path),
            "--genesis-hash", node.rpc("node.status")["genesis_hash"]]


def compare_library(net: Network, number: int, path: pathlib.Path) -> None:
    """The JavaScript library finds all signatures, and the command line agrees."""
    npm.require_node(20, 19)
    status = net.nodes[0].status()
    found = json.loads(npm.run(path.parent, "node", "--input-type=module", "-e", f"""
        const {{ connect, voteRecord }} = await import("{SOURCE}/src/web/protocol/index.js");
        const client = await connect({{ base: "{net.up['nodes'][0]['http']}" }});
        console.log(JSON.stringify(await voteRecord(client, {number})));"""))
    path.write_text(json.dumps(found["file"]))
    assert found["signatures"] == net.cli(
        "tally", str(number), "--record", str(path),
        "--genesis-hash", status["genesis_hash"], expect=0).data["signatures"]


def locate(script: str, *words: str) -> str:
    """The path that a script prints. Skips with its reason if it fails."""
    done = subprocess.run([str(SOURCE / "scripts" / script), *words], capture_output=True,
                          text=True, check=False)
    if done.returncode:
        raise Skip(done.stderr.strip())
    return done.stdout.strip()
