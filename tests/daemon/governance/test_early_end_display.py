"""The command line, the feeds and the records of votes that can end early."""

import json
import os
import subprocess
import time
import urllib.request

from lib.assertions import expect
from lib.liar import Liar
from lib.remote import Member

VOTERS = [(name, 1000000, 100) for name in ("ana", "ben", "cho", "dev", "eve")]
PARAMS = ["checkpoint.ms=50", "standard.delay_ms=0", "standard.voting_ms=7000000", "standard.quorum_bp=5001"]
LATEST = "at the latest"
REASON = "early, because the remaining voters could not change the outcome"
UNDECIDED = "you can change this ballot only until then"
FIELDS = "may_end_early", "ended_early", "deciding_choices"


def network(context, *params, flag=1):
    return context.network(validators=1, voters=VOTERS, params=[*PARAMS, *params, f"vote.early_end={flag}"])


def text(net, *words, member=None):
    """Everything that a person sees, through the socket or as a light client."""
    target = member.words if member else ["--socket", net.nodes[0].socket]
    done = subprocess.run([f"{net.build}/bcai-gov", "--keys", net.keys, *target, *map(str, words)],
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60,
                          env={**os.environ, "no_proxy": "*"}, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr


def feed(net, name):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"{net.nodes[0].http_url}/api/{name}") as response:
        return response.read().decode()


def submit(net, *words, kind="standard"):
    return text(net, "proposal", "submit", "--as", "ana", "--type", kind, "--title", "Roof", *words)


def test_early_rejection(context, tmp_path):
    """A light client sees the latest end, the deciding ballot and the reason, and the record verifies."""
    net = network(context)
    member = Member(net)
    submitted = submit(net)
    assert "ends as soon as its outcome is certain" in submitted and f"UTC {LATEST}" in submitted
    net.wait_state(1, "voting")
    for words in ("proposal list", "proposal show 1", "tally 1", "voter power ana 1"):
        assert f"UTC {LATEST}" in text(net, *words.split(), member=member), words
    assert LATEST in text(net, "status", "--as", "ana")
    assert f"UTC {LATEST}" in text(net, "watch", "proposal", "--from", 1, "--count", 2)
    for name in ("calendar.ics", "feed.atom"):
        assert f"Voting ends {LATEST}" in feed(net, name), name

    for name in ("ana", "ben"):
        assert UNDECIDED in text(net, "vote", 1, "against", "--as", name)
    assert UNDECIDED in text(net, "vote", 1, "for", "--as", "cho", "--dry-run", member=member)
    assert "decides proposal #1: it is rejected" in text(net, "vote", 1, "against", "--as", "cho", "--dry-run", member=member)
    tx = member("vote", "1", "against", "--as", "cho").data["tx"]
    ended = net.wait_state(1, "rejected")
    expect("fields", [ended.get(name) for name in ("reason", *FIELDS)], ["quorum not met", None, True, None])

    record, receipt = tmp_path / "record.json", tmp_path / "receipt.json"
    member("receipt", "get", tx, "--file", str(receipt))
    for words in (["proposal", "show", 1], ["tally", 1, "--save-record", record], ["tally", 1, "--record", record],
                  ["vote", "report", 1, "--record", record]):
        shown = text(net, *words, member=member)
        assert REASON in shown and "REJECTED: it could no longer pass" in shown, shown
        assert LATEST not in shown and "warning" not in shown, shown
    assert "counted ballots ✓" in text(net, "receipt", "verify", receipt, "--record", record, member=member)
    assert REASON in feed(net, "feed.atom") and "quorum was missed" not in feed(net, "feed.atom")


def test_preview_of_a_ballot(context):
    """Delegated power decides nothing, and a replaced ballot is not counted twice."""
    net = network(context)
    node = net.nodes[0]
    node.cli("delegate", "set", "ben", "--as", "eve", expect=0)
    submit(net)
    net.wait_state(1, "voting")
    node.cli("vote", "1", "for", "--as", "ana", expect=0)
    assert UNDECIDED in text(net, "vote", 1, "for", "--as", "ben")
    assert UNDECIDED in text(net, "vote", 1, "for", "--as", "ben", "--dry-run")
    assert UNDECIDED in text(net, "vote", 1, "against", "--as", "cho")
    expect("state", node.rpc("proposal.get", proposal=1)["state"], "voting")
    assert "decides proposal #1: it passes" in text(net, "vote", 1, "for", "--as", "cho")
    expect("reason", net.wait_state(1, "passed")["ended_early"], True)


def test_reason_that_needs_the_parameters(context, tmp_path):
    """The record of an emergency vote does not show the flag, but a light client still verifies the reason."""
    net = network(context, "emergency.delay_ms=0", "emergency.voting_ms=7000000")
    member = Member(net)
    submit(net, kind="emergency")
    net.wait_state(1, "voting")
    for name in ("ana", "ben", "cho"):
        if net.nodes[0].rpc("proposal.get", proposal=1).get("may_end_early"):
            text(net, "vote", 1, "against", "--as", name)
    net.wait_state(1, "rejected")
    assert REASON in text(net, "proposal", "show", 1, member=member)
    assert "warning" not in text(net, "tally", 1, "--save-record", tmp_path / "record.json", member=member)


def test_chosen_end(context):
    net = network(context, "standard.voting_min_ms=60000", "standard.voting_max_ms=604800000")
    shown = submit(net, "--until", time.strftime("%Y-%m-%d %H:%M", time.localtime(time.time() + 86400)))
    net.wait_state(1, "voting")
    shown += text(net, "vote", 1, "for", "--as", "ana")
    assert LATEST not in shown and "certain" not in shown, shown


def test_other_votes_have_no_early_end(context):
    """Without the flag, no field or word appears, and a light client refuses a node that adds one."""
    net = network(context, flag=0)
    node = net.nodes[0]
    shown = submit(net)
    net.wait_state(1, "voting")
    for name in ("ana", "ben", "cho"):
        shown += text(net, "vote", 1, "for", "--as", name)
    shown += text(net, "proposal", "show", 1) + json.dumps(node.cli("voter", "power", "dev", "1").data)
    expect("words", [word for word in (LATEST, "certain", "decides", *FIELDS) if word in shown], [])
    with Liar(net.nodes[0].http_url) as liar:
        for field in FIELDS[:2]:
            liar.lies = {"proposal.get": lambda answer, field=field: {**answer, field: True}}
            refusal = Member(net, liar.url)("proposal", "show", "1", expect=6)
            assert field in refusal.data["error"]["message"]
