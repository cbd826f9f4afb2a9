"""A burst of transactions on slow links. The benchmark `burst` measures larger ones."""

import pathlib

import pytest

from lib import slow_link
from lib.burst_load import Burst
from lib.context import Context
from lib.shaped_network import ShapedNetwork

MISSING = slow_link.missing_requirement("unshare", "nsenter")
pytestmark = [pytest.mark.slow, pytest.mark.root,
              pytest.mark.skipif(bool(MISSING), reason=str(MISSING))]


def test_a_burst_on_slow_links_delays_no_ballot(context: Context) -> None:
    """The links need 29 s. Ballots are finalised meanwhile, and little data arrives twice."""
    network = ShapedNetwork(pathlib.Path(context.folder), [str(context.build)] * 4)
    try:
        outcome = Burst(network, 8000).run(500)
    finally:
        network.stop()
    assert outcome.drain_s < 2 * outcome.links_s, outcome
    assert outcome.ballot_s < 15, outcome
    assert outcome.received_ratio < 2, outcome
