"""`receipt get` directly after a transaction, before a checkpoint covers it."""

import pytest

from lib.liar import Liar
from lib.listener import Listener
from lib.remote import Member, wait_proven

pytestmark = pytest.mark.idle

WARNING = "does not prove that it succeeded"


def test_receipt_get_waits_for_the_outcome_or_warns(context):
    net = context.network(validators=1, params=[
        "checkpoint.ms=3600000", "checkpoint.blocks=2", "epoch.length_ms=86400000",
        "stake.maturity_ms=86400000"])
    node = net.nodes[0]

    def transfer():
        return node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0).data["tx"]

    tx = transfer()
    early = node.cli("receipt", "get", tx, expect=0)
    assert WARNING in early.err

    transfer()
    wait_proven(node)
    with Liar(net.up["nodes"][0]["http"]) as lagging:
        responses = [early.data]
        lagging.lies["receipt.get"] = lambda answer: responses.pop() if responses else answer
        late = Member(net, lagging.url)("receipt", "get", tx)
    assert WARNING not in late.err
    assert not responses and late.data["receipt"] != early.data["receipt"]


def test_the_node_waits_for_an_imminent_checkpoint(context):
    net = context.network(validators=1, params=[
        "checkpoint.ms=2000", "epoch.length_ms=86400000", "stake.maturity_ms=86400000"])
    node = net.nodes[0]
    web = Listener(node)
    for _ in range(6):
        tx = node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0).data["tx"]
        assert web.post("receipt.get", tx=tx, when=True).data["checkpoint_in_ms"] == "0"
