"""Browser test of a vote that ends early."""

import pytest

from lib.app import App, open_vote, run

VOTERS = [(name, 1000000, 100) for name in ("ana", "ben", "cho", "dev", "eve")]
PARAMS = ["checkpoint.ms=50", "standard.delay_ms=0", "standard.voting_ms=7000000", "standard.quorum_bp=5001",
          "vote.early_end=1"]
REASON = "Voting ended early, because the remaining voters could not change the outcome."


@pytest.mark.slow
def test_deciding_ballot(context, tmp_path):
    """The ballot follows the votes of others, and the result and the verified minutes give the reason."""
    net = context.network(validators=1, voters=VOTERS, params=PARAMS)
    open_vote(net, "ben", "A new roof")
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/")
        app.says("at the latest")
        app.go("/proposal/1")
        app.says("At most", "Voting ends as soon as the outcome is certain.")
        for name in ("ben", "cho"):
            run(net, "vote", 1, "against", "--as", name)
        app.press("Against", ".choices")
        app.look("deciding-ballot", "Your vote “Against” decides: the proposal is rejected")
        app.press("For", ".choices")
        app.lacks("decides")
        app.vote("Against")
        net.wait_state(1, "rejected")
        app.look("ended-early", REASON, "You voted")
        app.lacks("Change my vote")
        app.go("/minutes/1")
        app.says(REASON)
        app.press("Check the voters’ signatures")
        app.says("They also certify that voting ran from")
        app.go("/propose")
        app.enter("Title", "A new door")
        app.press("Preview")
        app.says("As soon as the outcome is certain, and at the latest after")
        run(net, "tally", 1, "--save-record", tmp_path / "record.json")
        app.open(f"{app.url}/receipt.html")
        app.find("input[type=file]").send_keys(str(tmp_path / "record.json"))
        app.wait_text("It ended early", "#content")
