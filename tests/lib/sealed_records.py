"""Records of sealed votes, and their Belenios archives."""

import json
import pathlib
import subprocess
from typing import Any

from lib.basics import Skip, wait_until
from lib.clock import Clock
from lib.context import SOURCE, Context
from lib.network import Network, all_rows
from lib.remote import wait_proven

PARAMS = ["standard.delay_ms=0", "standard.voting_ms=3600000", "standard.privacy=3",
          "standard.quorum_bp=500", "proposal.deposit=0", "checkpoint.blocks=1",
          "consensus.heartbeat_ms=500"]
KEYS_A_REQUEST = 256


def network(context: Context, voters: int, validators: int) -> Network:
    """The voters are named p0, p1 and so on, and have different stakes."""
    net: Network = context.network(
        validators=validators, clock=Clock(context), params=PARAMS,
        voters=[(f"p{i}", 20000 + 100 * i, 10) for i in range(voters)])
    return net


def finish(net: Network, number: int) -> None:
    net.end_vote(number)
    node = net.nodes[0]
    wait_until(f"proposal {number} is decided", 300,
               lambda: node.rpc("proposal.get", proposal=number)["ended_ms"])
    wait_proven(node)


def fetch(node: Any, number: int) -> dict[str, Any]:
    """The file of doc/spec/proofs.md 6, from a network in its first consensus epoch."""
    proposal = node.rpc("proposal.get", proposal=number)
    voted = any(each["voters"] for each in proposal["tally"]["choices"].values())
    closed = all_rows(node.rpc, "state.closed", "records", proposal=number) if voted else []
    keys = [f"{ord(letter):02x}{number:08x}" for letter in "PbRYXxlmk"]
    keys += ["41" + row["key"][-8:] for row in closed if row["key"].startswith("42")]
    proofs = []
    while keys:
        proofs.append(node.rpc("state.proof", keys=keys[:KEYS_A_REQUEST]))
        del keys[:len(proofs[-1]["records"])]
    genesis = node.rpc("network.get")
    return {"format": "bcai-gov/vote-record/1", "head": genesis["head"],
            "accounts_hash": genesis["accounts_hash"], "epochs": [], "proofs": proofs,
            "closed": closed, "texts": proposal}


def save(node: Any, number: int, path: pathlib.Path) -> list[str]:
    """Save the record, and return the arguments that verify it without a node."""
    path.write_text(json.dumps(fetch(node, number)))
    return ["--socket", f"{path}.none", "tally", str(number), "--record", str(path),
            "--genesis-hash", node.rpc("node.status")["genesis_hash"]]


def locate(script: str, *words: str) -> str:
    """The path that a script prints. Skips with its reason if it fails."""
    done = subprocess.run([str(SOURCE / "scripts" / script), *words], capture_output=True,
                          text=True, check=False)
    if done.returncode:
        raise Skip(done.stderr.strip())
    return done.stdout.strip()
