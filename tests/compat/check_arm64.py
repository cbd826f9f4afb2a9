"""An arm64 validator under qemu-user, in a network of native validators.

The file's name keeps it out of pytest's collection. scripts/check-arm64 runs it with
ARM64_BUILD, the directory of the cross build."""

import os
import pathlib
import shlex
import shutil

from lib import elections, invariants
from lib.app import PARAMS, open_vote
from lib.assertions import expect
from lib.basics import wait_until
from lib.network import CommandLine

VOTERS = [(name, 900000, 100) for name in ("ana", "ben", "cho")]


def emulated_programs(context):
    """A directory in which `testnet start` finds the emulated daemon."""
    folder = pathlib.Path(context.folder, "arm64")
    folder.mkdir()
    shutil.copy(pathlib.Path(context.build, "bcai-gov"), folder)
    daemon = shlex.quote(os.path.join(os.environ["ARM64_BUILD"], "bcai-govd"))
    (folder / "bcai-govd").write_text(f'#!/bin/sh\nexec qemu-aarch64 {daemon} "$@"\n', "utf-8")
    (folder / "bcai-govd").chmod(0o755)
    return CommandLine(folder)


def test_emulated_validator(context):
    """The emulated validator opens a native store, is needed for every quorum, and
    computes the same blocks and state root. The native daemon then opens its store."""
    net = context.network(voters=VOTERS, params=PARAMS)
    motion = open_vote(net, "ana", "Before the emulator")
    emulated = net.nodes[3]
    emulated.stop()
    emulated.runs_as(emulated_programs(context).cli(
        "testnet", "start", "3", "--dir", net.folder, expect=0).data["pid"])
    emulated.wait_ready(180)
    expect("program", os.path.basename(os.readlink(f"/proc/{emulated.pid}/exe")), "qemu-aarch64")
    net.nodes[2].stop()

    election = elections.create(emulated, "ben", "meek", ["Garden", "Workshop", "Library"])
    net.wait_state(election, "voting", seconds=120)
    for node, (name, _, _), first in zip(net.alive, VOTERS, (1, 2, 3)):
        elections.vote(node, election, name, first, first % 3 + 1)
        last = int(invariants.vote(node, name, motion, "for", 180)["height"])

    def checkpoint_height():
        return int(emulated.rpc("checkpoint.get")["height"])

    wait_until("a checkpoint has the last ballot", 180, lambda: checkpoint_height() >= last)
    invariants.checkpoints_certified(emulated, checkpoint_height(), seconds=180)
    invariants.same_history(net.alive, 180)
    invariants.same_state_root(net.alive)

    emulated.stop()
    emulated.start()
    invariants.same_state_root(net.alive)
