"""Tests of the notifications and warnings about proposals that change the control of a network."""

import json
import pathlib
import re
import signal
import subprocess
import urllib.request
from collections.abc import Sequence

import pytest

from lib import elections, site_directory
from lib.assertions import expect_in
from lib.clock import Clock
from lib.context import Context
from lib.daemon_log import expect_logged
from lib.mail import MailServer, setup_words
from lib.network import Network, Node, wait_until
from lib.output import for_people, label
from lib.receivers import Webhook

pytestmark = pytest.mark.idle

HOUR_S = 3600
QUOTA = 8
VOTERS = [(name, 100000, 50) for name in ("ana", "ben", "cho", "dev")]
TWO_THIRDS = "more than two thirds, enough to finalise blocks and sign payments alone"
ONE_THIRD = "at least one third, enough to halt the network alone"


def found(context: Context, hook: Webhook, *params: str, validators: int = 1, observers: int = 0,
          council: str | None = None) -> Network:
    """A network in which one ballot can pass a proposal, and whose nodes all post to `hook`."""
    periods = [f"{kind}.{rule}" for kind in ("constitutional", "parameter")
               for rule in ("delay_ms=0", "voting_ms=600000", "timelock_ms=600000", "quorum_bp=1000")]
    net: Network = context.network(
        validators=validators, observers=observers, voters=VOTERS, clock=Clock(context),
        council=council, settings=[f"alerts.webhook={hook.url}", "alerts.omit=DetectorAlert"],
        params=[*periods, "proposal.max_open=16", "proposal.deposit=0", *params])
    return net


def submit(node: Node, *actions: str, kind: str = "constitutional", author: str = "ana") -> int:
    return int(node.cli("proposal", "submit", "--as", author, "--type", kind, "--title",
                        "Housekeeping", *(f"--action={each}" for each in actions),
                        expect=0).data["proposal"])


def messages(hook: Webhook, node: Node, name: str, status: str = "firing") -> list[tuple[int, str]]:
    return [(int(each["commonLabels"]["proposal"]), each["text"]) for each in hook.told
            if (each["commonLabels"]["alertname"], each["commonLabels"]["instance"], each["status"])
            == (name, node.name, status)]


def wait_message(hook: Webhook, node: Node, name: str, number: int, words: str = "",
                 status: str = "firing") -> str:
    return str(wait_until(
        f"{name} about {number} with {words!r} is {status} on {node.name}", 90,
        lambda: next((text for proposal, text in messages(hook, node, name, status)
                      if proposal == number and words in text), None)))


def shown(net: Network, *words: str) -> str:
    """Both outputs of a command that a person runs."""
    return subprocess.run(
        [f"{net.build}/bcai-gov", "--data-dir", net.nodes[0].folder, "--keys", net.keys, *words],
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
        timeout=60, check=True).stdout


def decide(net: Network, number: int, voters: Sequence[str] = ("ana",)) -> None:
    net.wait_state(number, "voting")
    net.vote([str(number), "for"], voters)
    net.end_vote(number)


def control_warning(node: Node) -> str | None:
    """The text that `status`, `health` and `doctor` share. None of them fails."""
    text = node.cli("status", expect=0).data.get("control_warning")
    own = ("--data-dir", node.folder, "--keys", f"{node.folder}/keys")
    for rows in (node.cli("health", expect=0).data["checks"], node.cli(*own, "doctor", expect=0).data):
        assert [row for row in rows if row["name"] == "control"] == (
            [{"name": "control", "ok": True, "warning": True, "text": text}] if text else [])
    for command in "status", "health":
        assert re.findall(r"^\W*control +(.*)", for_people(node, command), re.M) == [text] * bool(text)
    return str(text) if text else None


def test_control_takeover(context: Context) -> None:
    """Every operator learns of a takeover during its vote, and again when it passes."""
    hook = Webhook()
    net = found(context, hook, "constitutional.delay_ms=600000", validators=2)
    own, other = net.nodes
    share = f"validator {label(own)} would have weight 1000 of 1100: {TWO_THIRDS}"
    net.propose("ben")
    number = submit(own, f"validators add {own.node_id} 1000")
    expect_in(share, wait_message(hook, other, "ControlProposed", number, "Voting is planned"))
    net.move_on(601)
    for node in net.nodes:
        text = wait_message(hook, node, "ControlProposed", number, "Voting is open until")
        expect_in(f"bcai-gov proposal show {number} | Title: “Housekeeping”", text)
    expect_logged(other.log, f"alert ControlProposed: Proposal {number} changes the validators; {share}")
    expect_in(share, for_people(other, "validator", "status"))
    row, = [row for row in other.cli("monitor", "alerts", expect=6).data
            if row["name"] == "ControlProposed"]
    assert (row["state"], row["label"]) == ("firing", "two-thirds-of-weight")
    expect_in(share, row["text"])
    assert control_warning(other) == f"{row['text']} To review it, run: bcai-gov proposal show {number}"
    with urllib.request.urlopen(f"{other.http_url}/api/node.status", timeout=30) as reply:
        public = json.load(reply)
    assert "node_id" in public and "control_warning" not in public

    decide(net, number)
    expect_in(share, wait_message(hook, other, "ControlPassed", number, "is due at"))
    wait_message(hook, other, "ControlProposed", number, "It has passed.", "resolved")
    expect_in("It has passed, and is due at", control_warning(other))
    net.move_on(601)
    wait_until("the status shows the execution", 60,
               lambda: "took effect" in for_people(other, "validator", "status"))
    assert control_warning(other) is None
    assert [each for each, _ in messages(hook, other, "ControlProposed")] == [number, number]
    assert len(messages(hook, other, "ControlPassed")) == 1


def test_control_with_early_end(context: Context) -> None:
    """The texts promise only the timelock, and a vote that is settled immediately causes both
    notifications."""
    hook = Webhook()
    net = found(context, hook, "vote.early_end=1", "parameter.delay_ms=600000", observers=1)
    node, observer = net.nodes
    settled = "ends as soon as the outcome is settled; a timelock of 10 min"
    planned = submit(node, "parameter standard.quorum_bp=1100", kind="parameter")
    expect_in(f"UTC, and {settled}", wait_message(hook, node, "ControlProposed", planned))
    slow = submit(node, "council threshold=1 delayed=1 ana")
    text = f"UTC at the latest, and {settled}"
    wait_message(hook, node, "ControlProposed", slow, text)
    expect_in(text, for_people(node, "validator", "status"))

    # The observer applies the submission and the result within one second.
    wait_message(hook, observer, "ControlProposed", slow, text)
    observer.signal(signal.SIGSTOP)
    number = submit(node, f"validators add {'11' * 32} 10")
    net.wait_state(number, "voting", node)
    for name in "ana", "ben", "cho":
        node.cli("vote", str(number), "for", "--as", name, expect=0)
    net.wait_state(number, "queued", node)
    observer.signal(signal.SIGCONT)
    for each in net.nodes:
        wait_message(hook, each, "ControlPassed", number, "is due at")
        assert number in dict(messages(hook, each, "ControlProposed"))


def test_control_text_without_an_early_end(context: Context) -> None:
    hook = Webhook()
    node = found(context, hook, "protocol=12", validators=2).nodes[0]
    number = submit(node, f"validators add {node.node_id} 1000")
    assert re.search(r"open until [-0-9: ]+ UTC\. To review it",
                     wait_message(hook, node, "ControlProposed", number, "Voting is open"))


def test_control_after_outage(context: Context) -> None:
    """A node reports the proposals that opened or passed while it was off, and repeats nothing."""
    hook = Webhook()
    net = found(context, hook, "parameter.timelock_ms=0", "constitutional.voting_ms=86400000",
                observers=1)
    validator, node = net.nodes
    known = submit(validator, "council threshold=1 delayed=1 ana")
    wait_message(hook, node, "ControlProposed", known, "the council. Voting is open")
    record = pathlib.Path(node.folder, "alerts.json")
    wait_until("the delivery is recorded", 60,
               lambda: '"outbox":[]' in (state := record.read_text()) and "Voting is open" in state)
    before = messages(hook, node, "ControlProposed")
    node.stop()
    executed = submit(validator, "parameter standard.quorum_bp=1100", kind="parameter")
    rejected = submit(validator, "parameter treasury.quorum_bp=1100", kind="parameter")
    decide(net, executed, ["ana", "ben", "cho"])
    net.wait_state(executed, "executed")
    net.wait_state(rejected, "rejected")
    opened = submit(validator, "council threshold=1 delayed=1 ben")
    net.wait_state(opened, "voting")
    node.start()
    wait_message(hook, node, "ControlPassed", executed, "the voting rules. It has passed, and took effect")
    wait_message(hook, node, "ControlProposed", opened)
    assert [each for each, _ in messages(hook, node, "ControlProposed")[len(before):]] == [opened]

    node.stop()
    node.start()
    wait_message(hook, node, "ControlPassed", executed, "It was executed.", "resolved")
    assert [row["proposal"] for row in node.rpc("validator.list")["control_proposals"]] == [known, opened]


def test_control_flood(context: Context) -> None:
    """A flood of proposals causes few messages, and hides neither another kind of change nor a
    proposal that has support."""
    hook = Webhook()
    net = found(context, hook, "constitutional.voting_ms=86400000")
    node, = net.nodes
    decoys = [submit(node, "council threshold=1 delayed=1 ana") for _ in range(QUOTA + 4)]
    wait_until("the quota is spent", 90, lambda: "limited to one an hour" in str(hook.told))
    takeover = submit(node, f"validators add {'11' * 32} 1000", author="ben")
    wait_message(hook, node, "ControlProposed", takeover, TWO_THIRDS)

    def about_decoys() -> list[int]:
        return [each for each, _ in messages(hook, node, "ControlProposed") if each in decoys]
    assert len(about_decoys()) <= QUOTA
    assert decoys[-1] not in about_decoys()
    net.vote([str(decoys[-1]), "for"], ["ana"])
    wait_until("the supported proposal is listed first", 60, lambda: [
        row["proposal"] for row in node.rpc("validator.list")["control_proposals"]
    ] == [takeover, decoys[-1], *decoys[:-1]])
    warning = control_warning(node)
    expect_in(f"Proposal {takeover} changes the validators", warning)
    expect_in(f"Further proposals that change the control: {len(decoys)}; see", warning)
    net.move_on(HOUR_S)
    wait_message(hook, node, "ControlProposed", decoys[-1])


def test_control_by_other_routes(context: Context) -> None:
    """An election's option, an office, an override and a council act are reported too."""
    hook = Webhook()
    net = found(context, hook, council="threshold=1 delayed=1 dev")
    node, = net.nodes
    takeover = f"validators add {'11' * 32} 1000"
    choice = elections.create(node, "ana", "approval", [
        {"label": "Nothing"}, {"label": "Growth", "actions": [takeover]}], type="constitutional")
    wait_message(hook, node, "ControlProposed", choice, "with option 2, validator 111111…1111")
    expect_in("WARNING: with option 2", shown(net, "proposal", "show", str(choice)))
    expect_in("WARNING: with option 2",
              shown(net, "election", "vote", str(choice), "1", "--as", "ana", "--yes"))
    office = node.cli("election", "create", "--as", "ana", "--title", "Council", "--method", "approval",
                      "--office", "council", "--seats", "1", "--threshold", "1", "--candidate", "ana",
                      "--candidate", "ben", expect=0).data["proposal"]
    wait_message(hook, node, "ControlProposed", office, "changes the council")

    vetoed = submit(node, takeover)
    decide(net, vetoed)
    wait_message(hook, node, "ControlPassed", vetoed)
    net.wait_state(choice, "passed")
    wait_message(hook, node, "ControlProposed", choice, status="resolved")
    node.cli("proposal", "veto", str(vetoed), "--as", "dev", "--reason", "Hostile", expect=0)
    wait_message(hook, node, "ControlPassed", vetoed, "It was vetoed.", "resolved")
    override = submit(node, f"override {vetoed}")
    wait_message(hook, node, "ControlProposed", override, TWO_THIRDS)
    expect_in(TWO_THIRDS, shown(net, "proposal", "show", str(override)))
    node.cli("council", "act", "--as", "dev", "--title", "Fewer", "--action",
             "parameter proposal.max_open=15", "--revert", "parameter proposal.max_open=16", expect=0)
    wait_message(hook, node, "ControlProposed", override + 1, "the council's change of the voting rules")
    assert [each for each, _ in messages(hook, node, "ControlPassed")] == [vetoed]


def test_control_by_mail(context: Context) -> None:
    """A new kind of change is mailed immediately, and a further proposal of that kind after an hour."""
    clock = Clock(context).for_all_processes()
    site = site_directory.found(context, "localhost")

    def mailed() -> str:
        site("doctor", "--notify", expect=None)
        return "".join(each.text for each in server.take())

    def propose(action: str) -> None:
        number = site.act("proposal", "submit", "--type", "constitutional", "--title", "Housekeeping",
                          "--action", action).data["proposal"]
        wait_until("the node lists it", 60, lambda: number == sum(
            int(row["value"] or 0) for row in node.rpc("node.alerts")["alerts"]
            if row["name"] == "ControlProposed"))

    with MailServer(site.home) as server, site.running() as node:
        site(*setup_words(server, site.home))
        # A check that keeps failing is mailed by the second run.
        mailed()
        mailed()
        propose(f"validators add {'11' * 32} 1000")
        expect_in("ControlProposed: Proposal 1 changes the validators", mailed())
        propose(f"validators add {'22' * 32} 1000")
        assert mailed() == ""
        clock.set(HOUR_S)
        expect_in("Further proposals of this kind: 1.", mailed())
        assert mailed() == ""
        propose("council threshold=1 delayed=1 setup-link")
        expect_in("Proposal 3 changes the council", mailed())


def test_weight_warnings(context: Context) -> None:
    """Previews and ballots warn of one and two thirds of the weight, and of nothing less."""
    net = found(context, Webhook(), validators=4)
    node = net.nodes[0]

    def proposing(weight: int, *words: str) -> str:
        return shown(net, "proposal", "submit", "--as", "ana", "--type", "constitutional", "--title",
                     "Weight", "--action", f"validators add {node.node_id} {weight}", *words)
    assert "would have weight" not in proposing(149, "--dry-run")
    expect_in(f"150 of 450: {ONE_THIRD}", proposing(150, "--dry-run"))
    expect_in(f"1000 of 1300 until new validators join: {TWO_THIRDS}",
              proposing(1000, "--dry-run", "--action", f"validators add {'11' * 32} 900"))
    expect_in(f"601 of 901: {TWO_THIRDS}", proposing(601, "--yes"))
    expect_in(ONE_THIRD, proposing(600, "--yes"))
    net.wait_state(2, "voting")
    expect_in(TWO_THIRDS, shown(net, "proposal", "show", "1"))
    expect_in(TWO_THIRDS, shown(net, "vote", "1", "against", "--as", "ben", "--yes"))
    both = shown(net, "vote", "1", "against", "2", "against", "--as", "cho", "--yes")
    assert both.index(TWO_THIRDS) < both.index(ONE_THIRD)


@pytest.mark.parametrize("validators", [1, 2])
def test_an_admission_is_reported_to_the_other_operators(context: Context, validators: int) -> None:
    """One invitation is too few for a detector. A sole operator gets no such alert."""
    net = context.network(validators=validators, voters=VOTERS, preset="members", registrars="ana")
    node = net.nodes[-1]
    names = pathlib.Path(context.folder, "new.csv")
    names.write_text("name\nEve\n", "utf-8")

    def state() -> str:
        return str(next(row["state"] for row in node.rpc("node.alerts")["alerts"]
                        if row["name"] == "MembersAdmitted"))

    assert state() == "ok"
    net.nodes[0].cli("members", "invite", "--from", str(names), "--file", f"{names}.links", "--url",
                     "http://localhost", "--as", "ana", expect=0)
    if validators > 1:
        expect_logged(node.log, "alert MembersAdmitted")
    else:
        height = node.height()
        wait_until("the metrics cover the act", 60, lambda: node.height() > height + 1)
        assert "bcai_governance_admissions_total 0" in shown(net, "monitor", "metrics")
        assert state() == "ok"


def test_a_trial_ballot_shows_what_is_at_stake(context: Context) -> None:
    net = context.network(validators=2, voters=VOTERS, params=[
        "constitutional.delay_ms=0", "constitutional.voting_ms=600000"])
    node = net.nodes[0]
    number = submit(node, f"validators add {node.node_id} 1000", "council threshold=1 dev")
    net.wait_state(number, "voting")
    text = shown(net, "vote", str(number), "for", "--as", "ben", "--dry-run")
    expect_in(TWO_THIRDS, text)
    expect_in(node.cli("key", "show", "dev", expect=0).data["public_key"], text)
