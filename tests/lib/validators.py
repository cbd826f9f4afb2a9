"""Changes of the validator set by vote, and the epochs that follow."""

from lib.clock import Clock
from lib.network import Failure, wait_until
from lib.upgrade import VOTERS


def open_network(context, *params, **options):
    """A network on which `accept` ends a vote by moving the clock."""
    return context.network(clock=Clock(context).for_all_processes(), params=[
        "constitutional.voting_ms=60000", "constitutional.delay_ms=0",
        "consensus.heartbeat_ms=100", *params], **options)


def submit(net, deed, key):
    """Submit a proposal such as "add KEY 100" or "remove KEY", and wait for its
    vote to open."""
    number = net.alive[0].cli(
        "proposal", "submit", "--as", "henry_dao", "--type", "constitutional",
        "--title", "Other validators", "--action",
        f"validators {deed.replace('KEY', key)}", expect=0).data["proposal"]
    net.wait_state(number, "voting")
    return number


def accept(net, number):
    net.vote([str(number), "for"], VOTERS)
    if net.clock:
        net.end_vote(number)
    net.wait_state(number, "executed", seconds=60)


def decide(net, deed, key):
    accept(net, submit(net, deed, key))


def epoch_of(node):
    return int(node.status()["epoch"])


def turn(net, epoch):
    for node in net.alive:
        wait_until(f"{node.name} is in epoch {epoch}", 30,
                   lambda node=node: epoch_of(node) == epoch)


def expect_role(node, role):
    if node.status()["role"] != role:
        raise Failure(f"{node.name} does not have the role {role}: {node.status()}")


def wait_for_epoch(node, epoch):
    wait_until(f"{node.name} is in epoch {epoch}", 30,
               lambda: epoch_of(node) == epoch)


def of_node(net, node, *words, **options):
    """Run a `validator` command as the node's operator, with the accounts' keys available."""
    return net.cli("--data-dir", node.folder, "validator", *words, **options)


def wait_checkpoint(*nodes):
    """A declaration refers to the last checkpoint of its own node."""
    wait_until("each node has a checkpoint", 60, lambda: all(
        node.rpc("validator.list")["checkpoint"] for node in nodes))
