"""Running nodes that join and leave the validator set."""

import os

import pytest

from lib import invariants
from lib.network import Failure, wait_until
from lib.output import finding, for_people
from lib.upgrade import nobody_is_accused
from lib.validators import (accept, decide, epoch_of, expect_role, open_network, submit,
                            turn)


def expect_told(node, number, words, **members):
    """Check the validator change that `proposal show` reports, in JSON and as
    text."""
    told = node.cli("proposal", "show", str(number), expect=0).data
    members = {"count": 4, "may_fail": 1, "count_next": 5, "may_fail_next": 0,
               "overruled": False, **members}
    if told["validators"] != members:
        raise Failure(f"{told['validators']}, not {members}")
    told = for_people(node, "proposal", "show", str(number))
    if words not in told:
        raise Failure(f"no {words!r} in {told}")


@pytest.mark.core
def test_validator_added_and_removed(context):
    """An observer that is voted in validates without a restart and counts
    towards the quorum, and a validator that is voted out continues as an
    observer."""
    net = open_network(context, observers=1)
    first, new = net.nodes[0], net.nodes[4]
    expect_role(new, "observer")
    decide(net, "add KEY 100", new.node_id)
    turn(net, 1)
    expect_role(new, "validator")
    first.kill()
    net.nodes[1].kill()
    net.nodes[1].start()
    # Four of five are needed now.
    net.propose("henry_dao", node=new)
    first.start()
    decide(net, "remove KEY", first.node_id)
    turn(net, 2)
    expect_role(first, "observer")
    net.propose("alice_whale", node=first)
    nobody_is_accused(net)
    invariants.same_state_root(net.nodes)


def test_validator_named_in_actions(context):
    """An action takes the name that `validators` prints, which an elected node sets itself.
    A validator that alone has a quorum shows no height of its peers."""
    net = open_network(context, validators=1, observers=1)
    first, new = net.nodes
    decide(net, "add KEY 10", new.node_id)
    turn(net, 1)
    assert "peers at" not in finding(first.rpc("node.health")["checks"], "synced")["text"]
    new.cli("--keys", os.path.join(new.folder, "keys"), "members", "name", "New Town",
            "--as", "node", expect=0)
    assert "\nNew Town (" in for_people(first, "validators")

    def propose(action, expect):
        return first.cli("proposal", "submit", "--as", "henry_dao", "--title", "Change",
                         "--action", f"validators {action}", expect=expect)

    assert "no validator has that name" in propose("remove delta", None).out
    net.cli("key", "new", first.name, expect=0)
    assert "several validators or local keys" in propose(f"add {first.name} 5", 3).out
    decide(net, "remove KEY", '"New Town"')
    turn(net, 2)
    expect_role(new, "observer")


def test_validator_added_while_offline(context):
    """A node that is voted in while offline gets no weight and blocks nothing
    until it starts, and `proposal show` reports each stage."""
    net = open_network(context, observers=1)
    new = net.nodes[4]
    new.kill()
    number = submit(net, "add KEY 400", new.node_id)
    sizes = "4, any 1 may fail -> 5, none may fail"
    expect_told(net.nodes[0], number, f"{sizes} (from consensus epoch 1)",
                epoch=1, waits_for="joining")
    accept(net, number)
    expect_told(net.nodes[0], number, f"{sizes}\n              the change waits "
                "for a new validator to start", epoch=None, waits_for="joining")
    for _ in range(3):
        net.propose("henry_dao")
    if epoch_of(net.nodes[0]) != 0:
        raise Failure("an offline node was given weight")
    new.start()
    turn(net, 1)
    expect_role(new, "validator")
    status = new.cli("validator", "status", expect=0).data
    if (status["epoch"], status["may_fail"], status["waits_for"],
            status["offences"], "validators" in status) != (1, 0, None, [],
                                                            False):
        raise Failure(f"the validators' status is {status}")
    for words in (["--limit", "1"], ["--history", "--pending"],
                  ["--history", "--candidates"]):
        if new.cli("validators", *words).data["error"]["name"] != "usage":
            raise Failure(f"{words} was accepted although it has no effect")
    if "joins with weight 400" not in for_people(new, "validators", "--history", "--limit", "1"):
        raise Failure("the history does not show the change")
    expect_told(new, number, f"{sizes} (from consensus epoch 1)",
                epoch=1, waits_for=None)
    nobody_is_accused(net)
    invariants.same_state_root(net.nodes)


def signing_row(node):
    return next(row for row in node.rpc("node.health")["checks"]
                if row["name"] == "signing")


def test_validator_configured_as_observer(context):
    """A node configured as an observer does not validate when voted in and
    reports why; it joins the validator set once the setting is removed."""
    net = open_network(context, observers=1)
    new = net.nodes[4]
    path = os.path.join(new.folder, "config.yaml")
    new.stop()
    with open(path) as file:
        text = file.read()
    with open(path, "w") as file:
        file.write(text + "role: observer\n")
    new.start()
    decide(net, "add KEY 100", new.node_id)
    wait_until("its status says why", 30,
               lambda: 'remove "role" from config.yaml' in new.status()["note"])
    row = signing_row(new)
    if row["ok"] or "configured as an observer" not in row["text"]:
        raise Failure(f"its health says {row}")
    for _ in range(3):
        net.propose("henry_dao")
    expect_role(new, "observer")
    if epoch_of(new) != 0:
        raise Failure("an observer joined the validator set")
    new.stop()
    with open(path, "w") as file:
        file.write(text)
    new.start()
    turn(net, 1)
    expect_role(new, "validator")
    wait_until("it signs", 60, lambda: signing_row(new)["ok"])
    nobody_is_accused(net)


def test_validator_leaves(context):
    """`validator leave` needs confirmation if it reduces fault tolerance, and
    is rejected while the remaining validators could not reach a quorum."""
    net = open_network(context)
    one, down = net.nodes[0], net.nodes[3]

    def leave(*words, **options):
        return net.cli("--data-dir", one.folder, "--keys", "none",
                       "validator", "leave", *words, **options)

    def refuses(says, *words):
        error = leave(*words).data["error"]
        if says not in error["message"]:
            raise Failure(f"{error}, not {says!r}")

    refuses("confirm with --yes")
    signed = leave("--dry-run", expect=0).data["raw"]
    down.kill()
    height = one.height()
    wait_until("the killed validator counts as offline", 60,
               lambda: one.rpc("validator.list").get("missing"))
    refuses("only 200 is online now", "--yes")
    # The ledger notices the outage later than the command.
    wait_until("the ledger notices the outage", 60, lambda: one.height() > height + 40)
    assert "was recently online" in one.cli("tx", "submit", signed).data["error"]["message"]
    down.start()
    wait_until("it is seen again", 60,
               lambda: leave("--yes").code == 0, pause=1)
    turn(net, 1)
    expect_role(one, "observer")
    refuses("this node is not in the validator set", "--yes")
    rows = net.nodes[2].rpc("validator.list", candidates=True)
    if len(rows["validators"]) != 3 or rows["may_fail"] != 0:
        raise Failure(f"not three validators: {rows}")
    net.propose("henry_dao", node=one)
    nobody_is_accused(net)
    invariants.same_state_root(net.nodes)
