"""Tests of `bcai-gov --node` under rate limits and outages."""

import os
import subprocess

import pytest

from lib.assertions import expect, expect_in, require
from lib.context import Context
from lib.inputs import key_of
from lib.remote import Member
from lib.unsteady import Fault, UnsteadyProxy

pytestmark = pytest.mark.idle

PAY = ["stake", "transfer", "bob_dev", "1", "--as", "alice_whale"]
# Long enough for a loaded machine.
PATIENT = ["--timeout", "120"]


def test_remote_retries(context: Context) -> None:
    """Reads, transactions and streams survive a proxy's errors and a restart. Retries
    observe Retry-After, end at the timeout, and never pay twice."""
    net = context.network(validators=1, params=["checkpoint.ms=50"])
    node, bob = net.nodes[0], key_of(net, "bob_dev")
    proxy = UnsteadyProxy(net.up["nodes"][0]["http"])
    member = Member(net, proxy.url)
    before = int(node.rpc("voter.get", account=bob)["stake"])
    plain = member(*PAY).data

    proxy.plan({"network.get": [Fault(429, "2"), Fault(503, body=b'{"error": {"code": 503}}')],
                "tx.submit": [Fault(502), Fault(504, delivered=True), Fault()]})
    paid = member(*PAY, *PATIENT)
    require(proxy.pause_s("network.get") >= 2, "the retry waits for Retry-After")
    expect("transactions", len({each.body for each in proxy.requests["tx.submit"]}), 1)
    expect("fields", set(paid.data), set(plain))
    expect_in("proven by its receipt", paid.err)

    proxy.plan({"tx.submit": [Fault(delivered=True)], "tx.get": [Fault(429, "3600")]})
    expect_in("it resends this transaction", member(*PAY, expect=2).err)
    expect("paid", int(node.rpc("voter.get", account=bob)["stake"]) - before, 3_000_000)

    proxy.plan({"events": [Fault(429), Fault(502)], "node.overview": [Fault(429)]})
    event = member("watch", "transfer", "--from", "1", "--count", "1", *PATIENT).data
    expect("the event", event["tx"], plain["tx"])
    expect("the dashboard reports a rate limit", "status 429" in
           net.cli("top", proxy.url, *PATIENT, environment={"no_proxy": "*"}).out, False)
    require(proxy.pause_s("node.overview") >= 1, "the dashboard retries after a pause")

    for fault in Fault(404), Fault(503, "3600"):
        proxy.plan({"network.get": [fault]})
        member("status", expect=2)

    node.stop()
    direct = Member(net)
    expect_in("retrying", direct("status", "--timeout", "1", expect=2).err)
    with subprocess.Popen([os.path.join(context.build, "bcai-gov"), *direct.words, *PATIENT,
                           "--keys", net.keys, *PAY], stderr=subprocess.PIPE, text=True,
                          env={**os.environ, "no_proxy": "*"}) as paying:
        next(line for line in paying.stderr or () if "retrying" in line)
        node.start()
        expect(paying.communicate()[1], paying.returncode, 0)
