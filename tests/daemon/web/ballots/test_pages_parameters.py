"""Browser tests of parameter values, and of the proposal that enables member protection."""

import pytest

from lib.app import App, run
from lib.context import Context
from lib.exposure import exposed_network

pytestmark = [pytest.mark.timeout(900), pytest.mark.slow]


def submit(app: App, *shown: str) -> None:
    app.press("Preview")
    app.says(*shown)
    app.press("Submit for a vote")
    app.says("Your proposal is submitted")


def test_home_page_offers_the_protection(context: Context) -> None:
    with App(context, exposed_network(context, protocol=12)) as app:
        app.sign_in("ana")
        app.go("/")
        app.look("exposure", "a small minority can take over")
        app.press("Enable member protection")
        submit(app, "Sets “Member protection” to")
        app.go("/")
        app.says("Already proposed: no. 1")


def test_editor_takes_the_spellings_of_the_command_line(context: Context) -> None:
    net = exposed_network(context, preset=None, protocol=11)
    changes = {"standard.quorum_bp": "12.5%", "technical.quorum_bp": "1/6", "emergency.approval_bp": "2/3",
               "standard.voting_ms": "4d", "vote.min_stake": "900tokens"}
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/propose")
        app.choose("Subject", "parameter")
        app.enter("Title", "Rules")
        for name, typed in changes.items():
            app.press("+ Change of a rule")
            app.choose("Rule", name, "gov-action-editor:last-child")
            app.enter("New value", typed, "gov-action-editor:last-child")
        submit(app, "to 12.5%", "to 2/3", "67%", "to 4 days", "to 900 tokens")
    signed = run(net, "proposal", "submit", "--as", "ana", "--type", "parameter", "--title", "Rules", "--dry-run",
                 *(f"--action=parameter {name}={typed}" for name, typed in changes.items()))
    assert run(net, "proposal", "show", 1)["actions"] == signed["actions"]
