"""One state root, however a node came by its state."""

import os
import random
import subprocess

import pytest

from lib import invariants, stores
from lib.basics import choose_seed
from lib.clock import Clock
from lib.network import Failure

VOTERS = ["alice_whale", "bob_dev", "charlie_user", "diana_validator",
          "eve_researcher", "frank_community", "grace_investor", "henry_dao"]
# The clock moves by this much after each transaction, so a vote lasts for 30 of them.
STEP_S = 4
PARAMS = ["standard.delay_ms=8000", "parameter.delay_ms=8000",
          "standard.voting_ms=120000", "parameter.voting_ms=120000",
          "parameter.timelock_ms=30000", "epoch.length_ms=90000",
          "stake.maturity_ms=60000", "proposal.max_open=100",
          "proposal.deposit=100000000"]


def something(dice, node, opened):
    """A transaction of some kind; many are refused, which is as good."""
    voter, other = dice.sample(VOTERS, 2)
    what = dice.randrange(11)
    if what == 0:
        made = node.cli("proposal", "submit", "--as", voter, "--title", "It",
                        *dice.choice([[], ["--type", "parameter", "--action",
                                           "parameter proposal.max_open="
                                           f"{dice.randrange(96, 105)}"]]))
        if made.code == 0:
            opened.append(made.data["proposal"])
    elif what == 1:
        node.cli("stake", "transfer", other, str(dice.randrange(1, 9000)),
                 "--as", voter)
    elif what == 2:
        node.cli("delegate", "set", other, "--as", voter,
                 *dice.choice([[], ["--types", "standard"],
                               ["--amount", str(dice.randrange(1, 5000))],
                               ["--expires", "150s"]]))
    elif what == 3:
        node.cli("delegate", "clear", "--all", "--as", voter)
    elif opened:
        node.cli("vote", str(dice.choice(opened[-3:])),
                 dice.choice(["for", "against", "abstain"]), "--as", voter)


@pytest.mark.critical
def test_roots_of_every_way(context):
    """After votes, delegations, transfers, deposits, executed actions and
    turns of the epoch, a node that was killed and started again, one that
    caught up from nothing, and a replay of the stored history have the state
    root of the one that saw it happen"""
    seed = choose_seed()
    dice = random.Random(seed)
    net = context.network(validators=4, observers=1, params=PARAMS, clock=Clock(context))
    late, restarted = net.nodes[4], net.nodes[3]
    late.kill()
    opened = []
    for step in range(context.rounds(120, 1200)):
        something(dice, dice.choice(net.nodes[:3]), opened)
        net.move_on(STEP_S)
        if step % 20 == 10:
            restarted.kill()
            restarted.start()
    for number in opened:
        net.step_until(f"proposal {number} is decided", 30, lambda: (
            net.nodes[0].rpc("proposal.get", proposal=number)["ended_ms"]))
    late.start()
    invariants.height_everywhere(net.nodes)
    invariants.same_state_root(net.nodes)
    stats = net.nodes[0].cli("stats", expect=0).data
    print(f"{len(opened)} proposals, {stats['ballots']} ballots, epoch "
          f"{stats['epoch']}")
    if int(stats["ballots"]) == 0 or not opened:
        raise Failure(f"little happened: {stats}")
    late.stop()
    checked = net.cli("--data-dir", late.folder, "db", "check", expect=0).data
    if int(checked["blocks"]) < 20:
        raise Failure(f"{checked}")


def change_record(folder, prefix, change):
    """What a fault in the program would do: another value in the first record
    with that prefix, stored well. The node must not run."""
    key, value = next(row for row in stores.read(folder).items()
                      if row[0].startswith(prefix))
    if change(value) == value:
        raise Failure(f"no such record: {key} {value}")
    # Such a fault would not show in the checksum of the stored state.
    stores.write(folder, {key: change(value), b"!checksum": None})


def test_roots_differ(context):
    """A node whose state is not what a quorum signed stops and says so, and
    the others go on"""
    net = context.network(params=["standard.delay_ms=0", "standard.voting_ms=600000"])
    first, other = net.nodes[0], net.nodes[3]
    number = net.propose("henry_dao")
    net.wait_state(number, "voting")
    other.kill()
    # The nonces that the proposer used above its base: one more.
    change_record(other.folder, b"sN", lambda v: v[:-1] + bytes([v[-1] ^ 4]))
    # If a checkpoint is due, the daemon exits before `testnet start` could return.
    with open(other.log_file, "a") as log, subprocess.Popen(
            [os.path.join(context.build, "bcai-govd"), "--data-dir", other.folder],
            stdin=subprocess.DEVNULL, stderr=log) as daemon:
        try:
            first.cli("vote", str(number), "for", "--as", "bob_dev", expect=0)
            assert daemon.wait(60) == 21
        finally:
            daemon.kill()
    with open(os.path.join(other.folder, "log")) as file:
        if "differs from the state that a quorum" not in file.read():
            raise Failure("it did not say why it stopped")
    first.cli("vote", str(number), "for", "--as", "eve_researcher", expect=0)
