"""The outcomes of a submission: finalised, refused or unknown. None of them pays twice."""

import json
import os
import signal
import socket
import subprocess

from lib.basics import wait_until
from lib.inputs import key_of
from lib.network import Rpc
from lib.remote import Member
from lib.socket_relay import listening, serve
from lib.unsteady import Fault, UnsteadyProxy

TOKEN = 1_000_000


def pay(amount):
    return ["stake", "transfer", "bob_dev", str(amount), "--as", "alice_whale"]


def stake(net):
    return int(net.nodes[0].rpc("voter.get", account=key_of(net, "bob_dev"))["stake"])


def intercepted(net, words, method, meddle):
    """Run a command through a relay, and return its exit code and output. The first call of
    `method` gets the response meddle(forward, process); None closes the connection."""
    pending = [method]

    def respond(called, forward):
        if called not in pending:
            return forward()
        pending.clear()
        return meddle(forward, process)

    with listening() as listener:
        process = subprocess.Popen(
            [os.path.join(net.build, "bcai-gov"), "-o", "json", "--keys", net.keys,
             "--socket", listener.getsockname(), *words], stdout=subprocess.PIPE)
        serve(listener, net.nodes[0].socket, respond)
        output = process.communicate()[0]
    return process.returncode, json.loads(output)


def failing(code):
    return lambda forward, _: {"jsonrpc": "2.0", "id": forward()["id"],
                               "error": {"code": code, "message": "failed"}}


def disconnect(forward, _):
    forward()


def terminate(forward, process):
    forward()
    process.terminate()
    process.wait()


def test_unknown_outcomes(context):
    net = context.network(validators=1, params=["checkpoint.ms=50"])
    node, before = net.nodes[0], stake(net)
    shutting_down, timeout, disk_full = failing(101), failing(102), failing(705)
    cases = [(shutting_down, 2), (timeout, 7), (disk_full, 2), (disconnect, 2),
             (terminate, -signal.SIGTERM)]
    for meddle, expected in cases:
        code, output = intercepted(net, pay(1), "tx.submit", meddle)
        error = output["error"]
        assert (code, error["outcome"]) == (expected, "unknown")
        assert node.rpc("tx.get", tx=error["tx"])["raw"] == error["raw"]
        assert "repeat the command" in error["hint"] and "--nonce" not in error["hint"]
        assert node.cli(*pay(1), expect=0).data["tx"] == error["tx"]

    signed = node.cli(*pay(1), "--dry-run", expect=0).data
    code, output = intercepted(net, ["tx", "submit", signed["raw"]], "tx.submit", shutting_down)
    assert (code, output["error"]["tx"]) == (2, signed["tx"])

    proxy = UnsteadyProxy(net.up["nodes"][0]["http"])
    refusal = {"error": {"code": 430, "message": "no", "data": {"name": "not_enough_stake"}}}
    proxy.plan({"tx.submit": [Fault(delivered=True),
                              Fault(422, body=json.dumps(refusal).encode())]})
    assert Member(net, proxy.url)(*pay(1), expect=2).data["error"]["outcome"] == "unknown"
    assert stake(net) - before == (len(cases) + 2) * TOKEN


def test_used_nonce_is_replaced_only_for_another_request(context):
    net = context.network(validators=1, params=["checkpoint.ms=50"])
    node, before, rivals = net.nodes[0], stake(net), []

    def overtake():
        """A given nonce bypasses the journal, as a run on another machine would."""
        nonce = node.rpc("voter.get", account=key_of(net, "alice_whale"))["nonce"]
        rivals.append(node.cli(*pay(1), "--valid", "600", "--nonce", nonce, expect=0).data["tx"])

    def overtake_first(forward, _):
        overtake()
        return forward()

    code, output = intercepted(net, pay(1), "tx.submit", overtake_first)
    assert (code, output["error"]["name"]) == (1, "replay")
    assert rivals[0] in output["error"]["message"]
    assert intercepted(net, pay(10), "tx.submit", overtake_first)[0] == 0
    assert stake(net) - before == 12 * TOKEN

    proxy = UnsteadyProxy(net.up["nodes"][0]["http"])
    member = Member(net, proxy.url)

    class Overtaking(list):
        """Faults whose request reaches the node after a rival transaction."""

        def pop(self, index):
            overtake()
            return super().pop(index)

    for amount, expected in (1, 1), (100, 0):
        proxy.plan({"tx.submit": Overtaking([None])})
        member(*pay(amount), expect=expected)
    assert stake(net) - before == 114 * TOKEN

    behind = {**node.status(), "synced": False, "sync_target": "1000"}
    proxy.plan({"node.status": [Fault(200, body=json.dumps(behind).encode())] * 2})
    member(*pay(1))
    assert proxy.requests["node.status"][2].time < proxy.requests["voter.get"][-1].time


def without_cause(forward, _):
    """Respond like a node that does not report the cause of a refusal."""
    response = forward()
    del response["error"]["data"]["cause"]
    return response


def reworded(forward, _):
    response = forward()
    response["error"]["message"] = "in other words"
    return response


def test_given_nonce_names_the_transaction_that_used_it(context):
    net = context.network(validators=1, params=["checkpoint.ms=50"])
    node, again = net.nodes[0], [*pay(1), "--nonce", "0"]
    first = intercepted(net, [*again, "--valid", "600"], "tx.submit", terminate)[1]["error"]
    assert "an earlier run" in first["hint"]
    node.cli(*pay(2), expect=0)
    second = node.cli(*again, "--dry-run", expect=0).data
    for run in node.cli, Member(net, UnsteadyProxy(net.up["nodes"][0]["http"]).url):
        for words in again, ["tx", "submit", second["raw"]], ["tx", "submit", first["raw"]]:
            error = run(*words, expect=1).data["error"]
            assert error["name"] == "replay" and "next free" not in str(error)
            assert f"{first['tx']}, which succeeded and may be an earlier" in error["message"]
        error = run(*pay(3), "--nonce", "0", expect=1).data["error"]
        assert "different request" in error["message"] and "next free" in error["hint"]
        error = run("tx", "show", second["tx"], expect=5).data["error"]
        assert "in no finalised block" in error["message"] and "another id" in error["hint"]

    with Rpc(node.socket) as rpc:
        rpc.send("tx.submit", tx=first["raw"])
        assert rpc.read_line()["error"]["data"]["cause"] == "finalized"
    for change in without_cause, reworded:
        error = intercepted(net, ["tx", "submit", first["raw"]], "tx.submit", change)[1]["error"]
        assert f"{first['tx']}, which succeeded and may be an earlier" in error["message"]

    pruned, expired = failing(709), failing(405)
    code, output = intercepted(net, again, "block.get", pruned)
    assert code == 1 and "next free" not in str(output)
    assert "another transaction id" in output["error"]["hint"]
    error = intercepted(net, again, "tx.submit", expired)[1]["error"]
    assert "same nonce (--nonce 0)" in error["hint"]


def test_pending_nonce_is_named(context):
    net = context.network(validators=2)
    node = net.nodes[0]
    net.nodes[1].stop()
    first = node.cli(*pay(1), "--wait", "accepted", "--valid", "600", expect=0)
    assert "expires at" in first.err
    error = node.cli(*pay(1), expect=1).data["error"]
    assert first.data["tx"] in error["message"]
    assert "try again" not in error["hint"]
    assert error["message"].startswith("the mempool already has")
    assert error["cause"] == "nonce_pending"
    error = intercepted(net, pay(1), "tx.submit", without_cause)[1]["error"]
    assert "with the same nonce (--nonce 0)" in error["hint"]
    error = intercepted(net, pay(1), "tx.submit", reworded)[1]["error"]
    assert "the pending transaction may be an earlier run" in error["hint"]
    for word in first.data["tx"], first.data["tx"][:12]:
        assert "still take effect" in node.cli("tx", "show", word, expect=5).data["error"]["hint"]
    late = node.cli(*pay(1), "--nonce", "1", "--timeout", "1", expect=7)
    assert "outcome is unknown" in late.err and "may still complete" not in late.err

    signed = late.data["error"]
    with socket.socket(socket.AF_UNIX) as client, client.makefile("rb") as responses:
        client.connect(node.socket)
        for number, wait in enumerate(["finalized", "accepted"]):
            client.sendall(json.dumps({"jsonrpc": "2.0", "id": number, "method": "tx.submit",
                                       "params": {"tx": signed["raw"], "wait": wait}}).encode()
                           + b"\n")
        assert json.loads(responses.readline())["id"] == 1
        node.stop()
        message = json.loads(responses.readline())["error"]["message"]
    assert signed["tx"] in message and "(--nonce 1)" in message


def test_outdated_declaration_is_signed_again(context):
    net = context.network(validators=1, params=["checkpoint.ms=500", "consensus.heartbeat_ms=100"])
    node, responses = net.nodes[0], []

    def pass_checkpoint():
        before = node.rpc("validator.list")["checkpoint"]
        wait_until("a new checkpoint", 60,
                   lambda: node.rpc("validator.list")["checkpoint"] != before)

    def delay(forward, _):
        pass_checkpoint()
        pass_checkpoint()
        responses.append(forward())
        return responses[0]

    pass_checkpoint()
    code, output = intercepted(net, ["--data-dir", node.folder, "validator", "declare"],
                               "tx.submit", delay)
    assert responses[0]["error"]["data"]["name"] == "not_level"
    assert code == 0, output
