"""The library, the minutes and a returning member's device against a dishonest validator."""

import json

import pytest

from lib.app import App, account, open_vote, run
from lib.context import Context
from lib.daemon import Daemon
from lib.forgeries import CASES, NO_RECEIPT, Forgeries
from lib.remote import wait_proven
from lib.sealed_records import club, finish

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
RECORD = """const { voteRecord } = await import("/protocol/index.js");
const { client } = bcai.session;
return voteRecord(client, args[0], (await client.proposal(args[0])).id).catch((error) => error.record ?? error.name);"""
# Leaves the storage as if this device had cast the receipt's ballots.
KEEP = """const { castBallots, checkReceipt } = await import("/protocol/index.js");
const { remember } = await import("/lib/storage.js");
const proven = await checkReceipt(JSON.parse(args[0]), null);
const { id, title } = await bcai.session.client.proposal(args[1]);
remember(`ballots ${proven.account}`, castBallots(proven).map((each) => ({ ...each, id, title })));"""


@pytest.mark.parametrize("privacy", ["public", "sealed", "secret"])
def test_pages_dishonest_validator(context: Context, privacy: str) -> None:
    site = Forgeries(context, privacy)
    path = site.folder / "record.json"
    with App(context, site.net) as app:
        app.go(f"/minutes/{site.numbers['honest']},{site.numbers['added-hidden']}")
        app.says("only where stated above")
        assert not {"state.closed", "state.signatures"} & {*app.run("return asked")}
        for case, tone in ("honest", "good" if privacy == "public" else "info"), ("added-hidden", "warn"):
            section = f"#result-{site.numbers[case]}"
            app.press("Check the voters", section)
            app.wait_text("ballots are signed", f"{section} .evidence")
            report = app.text(f"{section} .evidence")
            assert ("so they could be false" in report) == (privacy != "public")
            assert ("Not proven" in report) == (tone == "warn"), report
            assert app.run("return Boolean(document.querySelector(args[0]))", f"{section} .evidence .good") == (tone == "good")
        for case, number in site.numbers.items():
            record, receipt, device = CASES[case]
            found = app.run(RECORD, number)
            assert (found == "check_failed") == (record == "fails"), (case, found)
            if record != "fails":
                path.write_text(json.dumps(found["file"]))
                assert found["signatures"] == run(site.net, "tally", number, "--trust-validators", "--record", path, "--genesis-hash",
                                                  site.node.status()["genesis_hash"])["signatures"], case
            if receipt:
                app.run(KEEP, (site.folder / case).read_text(), number)
            if device:
                # The app shows a replaced key without the account's name.
                app.sign_in(account(site.net, case)[:6] if case == "rekeyed" else case, f"{site.net.keys}/{case}.key")
                app.go(f"/proposal/{number}")
                app.wait_text(device, "#lost-ballots" if receipt else "#alarms" if case == "rekeyed" else "main")


def test_pages_honest_changes(context: Context) -> None:
    """A new key keeps the device's receipts, and an unproven change is neither a tick nor an alarm."""
    net = club(context, 4, 1)
    node = net.nodes[0]
    kept, changed, elsewhere = (open_vote(net, f"p{i}", f"Motion {i}", "--privacy", "public") for i in (1, 2, 3))
    with App(context, net) as app:
        app.allow("ERR_CONNECTION_(REFUSED|RESET)|ERR_EMPTY_RESPONSE|ERR_INCOMPLETE_CHUNKED_ENCODING")
        app.sign_in("p0")
        for number in kept, changed, elsewhere:
            app.go(f"/proposal/{number}")
            app.vote("For")
            app.says("Your vote is recorded")
        run(net, "members", "replace-key", "--as", "p0", "--new-key", "newer", "--yes")
        app.sign_in("p0", f"{net.keys}/newer.key")
        app.go(f"/proposal/{changed}")
        app.says("You voted")
        app.lacks(NO_RECEIPT)
        app.press("Change my vote")
        app.vote("Against")
        app.says("Your vote is recorded")

        node.stop()
        with Daemon(context, node.folder, "vote_signatures=discard", listen=None):
            node.wait_ready()
            run(net, "vote", elsewhere, "against", "--as", "newer")
        node.start()
        finish(net, elsewhere)
        wait_proven(node)
        app.driver.refresh()
        app.wait_text("Replacement not proven", "#lost-ballots > .warn:only-child")
        app.wait_text("Motion 3", "#lost-ballots")

        app.go(f"/minutes/{kept}")
        app.press("Check the voters")
        app.wait_text("1 of 1 ballots are signed", ".evidence .good + .good")
        app.says("signed exactly this text", "after a change of device, for: p0", "quorum 1 of 4")
        assert not app.run('return document.querySelector(".evidence .warn")')

        app.lie("state.closed", "answer.records = []")
        app.refuses("Check the voters")
