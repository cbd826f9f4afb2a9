"""Protocol upgrades by vote, and replacement of a node's programs."""

import os
import shutil

from lib.clock import Clock
from lib.network import Failure

BUILD = "ab" * 32
VOTERS = ["alice_whale", "bob_dev", "charlie_user", "diana_validator",
          "eve_researcher", "frank_community", "grace_investor"]


def upgrade_network(context, *params, **options):
    """A network on which `decide_upgrade` ends a vote by moving the clock."""
    return context.network(clock=Clock(context).for_all_processes(), params=[
        "technical.voting_ms=60000", "technical.delay_ms=0", "technical.timelock_ms=0",
        "consensus.heartbeat_ms=100", *params], **options)


def later_programs(context, net):
    """Programs that support one more protocol version."""
    return variant_programs(context, net, "later")


def variant_programs(context, net, variant):
    """A directory like the build's, with a variant of both programs."""
    folder = os.path.join(net.folder, variant)
    os.mkdir(folder)
    for program, name in ((f"{variant}-gov", "bcai-gov"), (variant, "bcai-govd")):
        shutil.copy(os.path.join(context.build, "tests/daemon/programs", program),
                    os.path.join(folder, name))
    return folder


def replace_program(net, node, folder, ready=True):
    old, net.build = net.build, folder
    try:
        node.start(ready)
    finally:
        net.build = old


def decide_upgrade(net, version, height):
    words = ["--action", f"upgrade {version} {BUILD} {height}"]
    if version > net.alive[0].status()["protocol"]["version"]:
        words.append("--allow-unsupported")
    number = net.alive[0].cli(
        "proposal", "submit", "--as", "henry_dao", "--type", "technical",
        "--title", "The next version", *words, expect=0).data["proposal"]
    net.wait_state(number, "voting")
    net.vote([str(number), "for"], VOTERS)
    net.end_vote(number)
    net.wait_state(number, "executed", seconds=60)


def nobody_is_accused(net):
    for node in net.alive:
        found = node.rpc("evidence.list", limit=10)["evidence"]
        if found:
            raise Failure(f"{node.name} has evidence: {found}")
