"""The warning of `health` for a network without the rules of authority."""

import pytest

from lib.context import Context
from lib.exposure import end_exposure, exposed_network, warning
from lib.output import refusal

pytestmark = pytest.mark.slow


def test_weighted_network_needs_only_the_upgrade(context: Context) -> None:
    end_exposure(exposed_network(context, preset=None), is_association=False)


def test_association_becomes_protected_permanently(context: Context) -> None:
    net = exposed_network(context)
    end_exposure(net, is_association=True)
    node = net.nodes[0]
    node.stop()
    node.start()
    for change, reason in (("members.protection=no", "cannot be turned off"),
                           ("register.appeal_ms=13d", "no vote can lower it below 14 d")):
        refused = node.cli("proposal", "submit", "--as", "ana", "--type", "constitutional",
                           "--title", "Back", "--action", f"parameter {change}", expect=1)
        assert reason in refused.out + refused.err


def test_advice_before_the_upgrade(context: Context) -> None:
    net = exposed_network(context)
    assert "an idle network reaches its height in about 6 h 20 min" in warning(net)
    assert "UPGRADING.md then leads to the newest version" in warning(net)
    for chosen in ([], ["--type", "constitutional"]):
        text = refusal(net, "proposal", "submit", "--as", "ana", "--title", "Early", *chosen,
                       "--action", "parameter members.protection=yes")
        assert "requires protocol version 11" in text
        assert "bcai-gov health" in text
