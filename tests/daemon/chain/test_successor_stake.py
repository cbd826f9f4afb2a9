"""The stake that a successor network inherits. Skipped without anvil."""

import json
import pathlib

import pytest

from lib.chain_network import DAY_S, verified_network
from lib.clock import Clock
from lib.decisions import FRIEND
from lib.network import CommandLine

pytestmark = [pytest.mark.slow, pytest.mark.idle]


def test_successor_stake_matches_the_vault(context):
    """A forfeited deposit and a withdrawal that is not due remain part of the stake. A due
    withdrawal does not return to its account, because it may have been paid after the backup."""
    net, node, _ = verified_network(context, "stake.maturity_ms=2d", "proposal.deposit=7000000",
                                    "standard.delay_ms=0")
    folder = pathlib.Path(context.folder)
    backup, signers = f"{folder}/old.backup", folder / "signers.csv"
    signers.write_text(f"{FRIEND},100\n")
    number = node.cli("proposal", "submit", "--title", "Spam", "--as", "henry_dao", expect=0).data["proposal"]
    net.end_vote(number)
    node.cli("wait", "proposal", str(number), "rejected", expect=0)
    node.cli("stake", "withdraw", FRIEND, "20", "--as", "grace_investor", expect=0)
    node.cli("--data-dir", node.folder, "backup", "create", backup, expect=0)

    def stakes(directory):
        accounts = json.loads(pathlib.Path(directory, "genesis.json").read_text())["accounts"]
        return {account["name"]: int(account["stake"]) for account in accounts if account["name"]}

    def succeed(days):
        """Returns the lost stake by name, whether the withdrawal is listed, and whether the vault differs."""
        new = f"{folder}/after-{days}"
        clock.set(days * DAY_S)
        report = CommandLine(context.build).cli(
            "--data-dir", new, "init", "--chain-id", "second", "--successor-of", backup,
            expect=0, environment=clock.environment).err
        before = stakes(node.folder)
        handover = node.cli("chain", "handover", f"{new}/genesis.json", "--members", str(signers), expect=0)
        return ({name: before[name] - stake for name, stake in stakes(new).items() if stake != before[name]},
                "withdrawal 1 of 20" in report,
                any("but the vault has" in warning for warning in handover.data["warnings"]))

    clock = Clock(context, "founder-clock")
    assert succeed(1) == ({"henry_dao": 7_000_000}, False, False)
    assert succeed(3) == ({"henry_dao": 7_000_000, "grace_investor": 20_000_000}, True, True)
