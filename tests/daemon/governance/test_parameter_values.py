"""Parameter values as people type and read them, and the protection that a genesis starts with."""

import json
import pathlib
import subprocess

import pytest

from lib.app import PARAMS, run
from lib.clock import Clock
from lib.context import Context
from lib.inputs import FIRST_ACCOUNT
from lib.network import CommandLine, Network
from lib.output import plain
from lib.remote import wait_proven
from lib.token_power import Token, Wallet, start_network, token_chain

USAGE = 3


def text_of(net: Network, *words: str, code: int = 0) -> str:
    """Both output streams of a command that has no data directory."""
    done = subprocess.run(
        [f"{net.build}/bcai-gov", "--keys", net.keys, "--data-dir", f"{net.folder}/elsewhere", *words],
        stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60, check=False)
    assert done.returncode == code, done.stderr
    return done.stdout + done.stderr


def test_proposal_shows_old_and_new_values(context: Context) -> None:
    net = context.network(validators=1, voters=[("ana", 900000, 10)],
                          clock=Clock(context).for_all_processes(),
                          params=[*PARAMS, "standard.quorum_bp=20%", "standard.approval_bp=3/5",
                                  "halt.min_ms=365 d"])
    changes = [("standard.quorum_bp", "25%", "2500", "20% -> 25%"),
               ("standard.approval_bp", "2/3", "6667", "60% -> 2/3"),
               ("standard.voting_ms", "4 days", "345600000", "1,170 min -> 4 d"),
               ("standard.privacy", "sealed", "2", "public+sealed -> sealed"),
               ("vote.min_stake", "900tokens", "900000000", "1 token -> 900 tokens")]
    run(net, "proposal", "submit", "--as", "ana", "--type", "parameter", "--title", "Rules",
        *(f"--action=parameter {name}={typed}" for name, typed, _, _ in changes))
    shown = plain(net, "proposal", "show", "1")
    for (name, _, stored, text), action in zip(changes, run(net, "proposal", "show", 1)["actions"]):
        assert action["value"] == stored
        assert f"{name}: {text} (next epoch)" in shown
    net.wait_state(1, "voting")
    run(net, "vote", 1, "for", "--as", "ana")
    net.end_vote(1)
    net.step_until("the change", 86400,
                   lambda: run(net, "params", "standard.privacy")[0]["value"] == "2")
    shown = plain(net, "proposal", "show", "1")
    assert "set standard.privacy to sealed" in shown and "->" not in shown
    assert "value 900 tokens" in plain(net, "watch", "parameter", "--from", "1", "--count", "5")


def test_params_selects_by_name_or_prefix(context: Context) -> None:
    cli = CommandLine(context.build).cli
    for word, names in (("detect.history", ["detect.history"]),
                        ("History_min", ["detect.history_min"]),
                        ("Detect.hist", ["detect.history", "detect.history_min"])):
        assert [row["name"] for row in cli("params", word, "--defaults", expect=0).data] == names
    refused = cli("params", "standard.qourum_bp", "--defaults", expect=USAGE)
    assert "standard.quorum_bp" in refused.out + refused.err


def test_amounts_use_the_unit_of_the_token(context: Context) -> None:
    """With a supply of 10^12 tokens, a unit of voting power is 0.0001 tokens."""
    with token_chain(context) as chain:
        token = Token(chain)
        ada = token.fund(Wallet("ada"), 10 ** 12)
        chain.finalise()
        net = start_network(context, token, params=[*PARAMS, "vote.min_stake=2000tokens"])
        node = net.nodes[0]
        run(net, "power", "link", "ada", "--evm", ada.save(net))
        assert run(net, "params", "vote.min_stake")[0]["value"] == "20000000"
        assert "0.0001 TEST  2,000 TEST" in plain(net, "params", "vote.min_stake")

        submit = ("proposal", "submit", "--as", "ada", "--type", "parameter", "--title", "Minimum")
        typed, bare = (f"--action=parameter vote.min_stake={value}" for value in ("7300tokens", 73000000))
        local, remote = ("--socket", node.socket), ("--node", net.up["nodes"][0]["http"])
        words = "set vote.min_stake to 7,300 TEST"
        assert words in text_of(net, *local, *submit, bare, "--yes")
        assert node.rpc("proposal.get", proposal=1)["actions"][0]["words"] == words
        wait_proven(node)
        assert "members.protection" in [
            row["name"] for row in node.rpc("params.list")["params"]]
        for place in local, remote:
            assert "members.protection" in text_of(net, *place, "params", "members")
            shown = text_of(net, *place, "proposal", "show", "1")
            assert words in shown and "2,000 TEST -> 7,300 TEST" in shown
            assert words in text_of(net, *place, *submit, typed, "--dry-run")

        offline = (*submit, "--dry-run", "--nonce", "9")
        genesis = ("--genesis", f"{node.folder}/genesis.json")
        only_hash = ("--genesis-hash", node.status()["genesis_hash"])
        assert words in text_of(net, *offline, *genesis, typed)
        assert "to 73000000 raw units" in text_of(net, *offline, *only_hash, bare)
        assert "unit is unknown" in text_of(net, *offline, *only_hash, typed, code=USAGE)


def is_protected(folder: str) -> bool:
    genesis = json.loads(pathlib.Path(folder, "genesis.json").read_text("utf-8"))
    return bool(int(genesis["parameters"].get("members.protection", 0)))


@pytest.mark.parametrize("param, expected", [
    ("standard.voting_ms=10d", True), ("members.protection=no", False)])
def test_protection_at_the_founding(context: Context, param: str, expected: bool) -> None:
    cli = CommandLine(context.build).cli
    site, node = f"{context.folder}/site", f"{context.folder}/node"
    for _ in range(2):
        cli("--data-dir", site, "setup", "localhost", "--votes", "meetings", "--param", param, expect=0)
    cli("--data-dir", node, "init", "--chain-id", "club", *FIRST_ACCOUNT, "--preset", "association",
        "--param", param, expect=0)
    assert (is_protected(site), is_protected(node)) == (expected, expected)
