"""Sealed votes on four validators whose trustees fail, move and lose their seeds."""

import base64
import shutil
import tarfile
from pathlib import Path

import pytest

from lib import validators
from lib.backups import at
from lib.clock import Clock
from lib.daemon_log import expect_logged
from lib.joining import certified, make_private
from lib.metrics import metrics, wait_for
from lib.network import wait_until
from lib.upgrade import VOTERS

pytestmark = pytest.mark.timeout(900)

ROUND_S, VOTING_S, WAIT_S, HALT_S = 400, 900, 1200, 1800
ROUNDS = ["commit", "deal", "confirm"]
SECRET = slice(79, 111)


def open_network(context, *params):
    """Deadlines pass only when the test moves the clock."""
    return context.network(clock=Clock(context).for_all_processes(), params=[
        "standard.privacy=3", "standard.delay_ms=0", f"standard.voting_ms={VOTING_S}000",
        f"trustee.round_ms={ROUND_S}000", f"trustee.wait_ms={WAIT_S}000",
        f"halt.min_ms={HALT_S}000", *params])


def propose(net):
    return net.alive[0].cli("proposal", "submit", "--as", "henry_dao", "--type", "standard",
                            "--title", "Sealed", "--privacy", "sealed", expect=0).data["proposal"]


def cast(net, number):
    net.wait_state(number, "voting", seconds=90)
    net.vote([str(number), "for"], VOTERS)


def seed(node, number):
    return Path(node.folder, "keys", f"trustee-{number}.seed")


def row(node):
    checks = node.cli("health").data["checks"]
    return next((check for check in checks if check["name"] == "trustees"), {"text": ""})


def wait_row(node, *parts):
    return wait_until(f"the row trustees of {node.name} has {parts}", 90, lambda: next(
        (found for found in [row(node)] if all(part in found["text"] for part in parts)), None))


def await_only(net, victim, step):
    witness = next(node for node in net.alive if node is not victim)

    def is_last():
        text = row(witness)["text"]
        awaited = [part for part in text.split("; ") if "is awaited" in part]
        return f"({step})" in text and len(awaited) == 1 and victim.name in awaited[0]
    wait_until(f"only {victim.name} is awaited for its {step}", 90, is_last)


def kill_in_each_round(net):
    """Yield the proposal, a round, and a trustee that was killed before it sent its message
    of that round. A seed that others can read is not used, which delays the next victim."""
    victims = net.nodes[1:]
    victims[0].kill()
    number = propose(net)
    for index, (step, victim) in enumerate(zip(ROUNDS, victims)):
        await_only(net, victim, step)
        if victim.alive:
            victim.kill()
            seed(victim, number).chmod(0o600)
        yield number, step, victim
        for following in victims[index + 1:index + 2]:
            seed(following, number).chmod(0o644)
        victim.start()


def expect_result(net, number):
    net.wait_state(number, "passed", seconds=90)
    votes = net.alive[0].rpc("vote.list", proposal=number)["votes"]
    assert [vote["choice"] for vote in votes] == ["for"] * len(VOTERS)


def expect_erased(net, number):
    wait_until("the seeds are erased", 90,
               lambda: not any(seed(node, number).exists() for node in net.nodes))


def expect_no_secret(secret, data):
    for form in (secret, secret.hex().encode(), secret[::-1].hex().encode(),
                 base64.b64encode(secret)[:40]):
        assert form not in data


def check_outputs(context, net, node, number):
    cli, folder = at(net, node.folder), Path(context.folder)
    content = seed(node, number).read_bytes()
    password = {"BCAI_GOV_PASSPHRASE": "correct horse battery"}
    made = cli("backup", "create", str(folder / "backup"), "--with-keys", environment=password)
    assert f"trustee of proposal {number}; backups contain no trustee seeds" in made.err
    expect_no_secret(content[SECRET], (folder / "backup").read_bytes())
    at(net, folder / "restored")("restore", str(folder / "backup"), environment=password)
    assert [path.name for path in (folder / "restored/keys").iterdir()] == ["node.key"]

    cli("debug", "bundle", str(folder / "bundle.tar"))
    with tarfile.open(folder / "bundle.tar") as bundle:
        files = [bundle.extractfile(entry).read() for entry in bundle if entry.isfile()]
    assert any(b"trustee of proposal" in data for data in files)
    expect_no_secret(content[SECRET], b"".join(files))

    refused = node.cli("network", "export", "--file", str(seed(node, number)))
    assert refused.code != 0 and seed(node, number).read_bytes() == content


def move(context, net, node, number):
    """Export the validator, and import it into its emptied directory."""
    cli, file = at(net, node.folder), str(Path(context.folder, "export"))
    content = seed(node, number).read_bytes()
    node.stop()
    seed(node, 99).touch(0o600)
    assert "trustee-99.seed is corrupt" in cli("validator", "export", file, expect=6).out
    seed(node, 99).unlink()
    assert "seeds have moved" in cli("validator", "export", file).err
    assert not seed(node, number).exists()
    shutil.rmtree(Path(node.folder, "keys"))
    Path(node.folder, "keys").mkdir(0o700)
    shutil.copy(seed(net.nodes[0], number), seed(node, number))
    assert "does not belong" in cli("validator", "import", file, expect=1).out
    seed(node, number).unlink()
    cli("validator", "import", file)
    assert seed(node, number).read_bytes() == content
    node.start()


@pytest.mark.core
def test_trustees_are_killed_in_each_round(context):
    """Each returns in time. The opening then needs the seed that `validator export` moved."""
    net = open_network(context)
    first, second, third, fourth = net.nodes
    for node in net.nodes:
        node.rpc("log.level", level="debug")
    number = 1
    for _ in kill_in_each_round(net):
        stop = first.rpc("validator.can_stop")
        assert not stop["can_stop"] and "is awaited" in stop["trustee"]
    cast(net, number)
    assert wait_row(first, "(keyed) needs 3 of 4 trustees, and can spare 1 if no seed is lost")["ok"]
    assert metrics(first)["trustee_duties"] == 1
    secrets = [seed(node, number).read_bytes()[SECRET] for node in net.nodes]
    assert len(set(secrets)) == 4
    check_outputs(context, net, first, number)
    move(context, net, second, number)

    fourth.kill()
    wait_row(third, "can spare none", fourth.name)
    wait_for(third, "no trustee is spare", lambda m: m["hidden_votes_without_spare"] == 1)
    assert third.cli("validator", "can-stop", expect=6).data["trustee_needed"]
    net.end_vote(number)
    expect_result(net, number)
    fourth.start()
    expect_erased(net, number)
    assert row(first) == {"text": ""}
    for node, secret in zip(net.nodes, secrets):
        expect_no_secret(secret, node.log().encode())


@pytest.mark.slow
def test_a_trustee_stays_absent_in_each_round(context):
    net = open_network(context)
    for absent_in in ROUNDS:
        number, victim = next((number, victim) for number, step, victim
                              in kill_in_each_round(net) if step == absent_in)
        net.move_on(ROUND_S + 1)
        cast(net, number)
        wait_row(net.nodes[0], "can spare none", victim.name, "missed a deadline")
        net.end_vote(number)
        expect_result(net, number)
        victim.start()
        expect_erased(net, number)


def test_a_vote_outlasts_a_state_sync_a_halt_and_a_validator_change(context):
    """One seed is lost, so the wiped node and the former validator are both needed. The
    network is private by then."""
    net = open_network(context)
    first, loser, wiped, leaver = net.nodes
    number = propose(net)
    cast(net, number)
    seed(loser, number).unlink()

    certified(first)
    wiped.stop()
    at(net, wiped.folder)("db", "wipe", "--yes")
    wiped.start()
    expect_logged(wiped.log, "installed the state snapshot")

    end_ms = int(first.rpc("proposal.get", proposal=number)["voting_end_ms"])
    for node in net.nodes:
        node.stop()
        if node is not leaver:
            make_private(node, leaver)
    net.move_on(2 * HALT_S)
    for node in net.nodes:
        node.start(ready=node is leaver)
    wait_until("the halt extends the vote", 90, lambda: end_ms < int(
        first.rpc("proposal.get", proposal=number)["voting_end_ms"]))

    left = validators.of_node(net, leaver, "leave", "--yes", expect=0)
    assert f"trustee of proposal {number}; the duty continues" in left.err
    validators.turn(net, 1)
    validators.expect_role(leaver, "observer")
    expect_logged(leaver.log, "keep it running")
    changed = first.height()
    wait_until("the new validators certify a checkpoint", 90,
               lambda: int(first.rpc("checkpoint.get")["height"]) >= changed)
    wait_until("two more blocks reach the former validator", 90,
               lambda: leaver.height() >= changed + 2)
    net.end_vote(number)
    expect_result(net, number)
    expect_erased(net, number)


@pytest.mark.slow
def test_two_lost_seeds_end_in_expiry(context):
    """Protocol version 10 has no report of a lost seed."""
    net = open_network(context, "protocol=10")
    first, _, missing, corrupt = net.nodes
    number = propose(net)
    cast(net, number)
    seed(missing, number).unlink()
    seed(corrupt, number).write_bytes(b"damaged")
    assert not wait_row(missing, f"trustee-{number}.seed is missing")["ok"]
    assert not wait_row(corrupt, f"trustee-{number}.seed is corrupt")["ok"]
    wait_until("the alert fires", 60, lambda: any(
        alert["name"] == "TrusteeSeedMissing" and alert["state"] == "firing"
        for alert in missing.cli("monitor", "alerts").data))
    assert metrics(missing)["health_uncovered_failures"] == 0

    net.end_vote(number)
    wait_until("two shares are awaited", 90,
               lambda: row(first)["text"].count("is awaited") == 2)
    assert "a hidden vote needs" not in first.rpc("validator.can_stop")["text"]
    net.move_on(WAIT_S + 1)
    expired = net.wait_state(number, "expired", seconds=90)
    assert "trustees" in expired["reason"]
    votes = first.rpc("vote.list", proposal=number)["votes"]
    assert [vote["choice"] for vote in votes] == ["hidden"] * len(VOTERS)
    expect_erased(net, number)
    expect_logged(first.log, "is removed for missing a deadline", times=2)
