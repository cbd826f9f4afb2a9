"""Browser test of the ballot's warning about a validator's share of the weight."""

import pytest

from lib.app import App, open_vote
from lib.context import Context
from lib.pages import network

pytestmark = pytest.mark.timeout(900)


def test_pages_weight_warning(context: Context) -> None:
    """A ballot warns of one and two thirds of the weight, in each language."""
    net = network(context)
    third, quorum = (open_vote(net, "ben", "Housekeeping", "--type", "constitutional", "--action",
                               f"validators add {'11' * 32} {weight}") for weight in (100, 900))
    with App(context, net) as app:
        app.sign_in("cho")
        app.go(f"/proposal/{third}")
        app.look("one-third", "would have 50.00% of the weight", "stop all voting on its own")
        app.go(f"/proposal/{quorum}")
        app.says("would have 90.00% of the weight", "sign payments on its own")
        for language, words in ("de", "zwei Dritteln"), ("es", "dos tercios"), ("fr", "deux tiers"):
            app.run("args[0].value = args[1]; args[0].dispatchEvent(new Event('change'))",
                    app.find("[name=language]"), language)
            app.says(words)
