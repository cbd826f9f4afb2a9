"""The command `rpc`, which calls any method of the admin socket."""

import json
import pathlib
import subprocess

from lib.network import refuses
from lib.socket_relay import relayed


def test_rpc_parameters_and_errors(context):
    """Values are typed by the method, in every notation, and errors have the usual exit codes."""
    node = context.network(validators=1).nodes[0]

    def rpc(*words, **options):
        return node.cli("rpc", *words, **options)

    def sent(*words, **options):
        return rpc("--dry-run", *words, expect=0, **options).data["params"]

    plain = subprocess.run([pathlib.Path(context.build, "bcai-gov"), "--data-dir", node.folder, "rpc", "node.ready"],
                           capture_output=True, text=True, check=True, timeout=60)
    assert json.loads(plain.stdout) == node.rpc("node.ready")
    assert "instance" in rpc("node.status", "instance=TRUE", expect=0).data
    assert "instance" not in rpc("node.status", "false", expect=0).data
    assert rpc("log.level", "level=net=debug", expect=0).data == {"level": "net=debug"}

    for words in ["7"], ["#7"], ["proposal=7"], ['{"proposal": "7"}']:
        assert sent("tally.get", *words) == {"proposal": "7"}
    assert sent("tally.get", "-", stdin='{"proposal": 7}') == {"proposal": 7}
    assert sent("log.level", "12") == {"level": "12"}
    for types in "block,tx", "block, tx", '["block", "tx"]':
        assert sent("events.subscribe", f"types={types}") == {"types": ["block", "tx"]}
    assert sent("node.stop") == {}
    assert node.rpc("node.ready")["ready"]

    refuses(rpc, [
        (["tally.get"], 3, 'missing parameter "proposal"'),
        (["tally.get", "first"], 3, "must be of type number"),
        (["tally.get", "number=1"], 3, 'no parameter "number"'),
        (["tally.get", "1", "proposal=2"], 3, "given twice"),
        (["voter.find", "Name=bob"], 3, "does not start with a parameter name"),
        (["tally.get", "{1"], 3, "not a JSON object"),
        (["node.ready", "now"], 3, "no parameter left"),
        (["tally.get", "7"], 5, "proposal"),
        (["tally.fetch"], 1, "unknown RPC method"),
        (["tally.fetch", "1"], 1, "unknown RPC method"),
        (["tx.submit", "00"], 1, ""),
    ])
    for words in ["tally.get"], ["tally.get", "1", "proposal=2"], ["tx.submit"]:
        assert f"rpc {words[0]} --help" in rpc(*words, expect=3).data["error"]["hint"]
    assert rpc("node.stop", expect=0).data
    node.alive = False
    node.wait_gone(30, 0)
    rpc("node.ready", expect=2)


def test_rpc_method_of_a_newer_node(context):
    """A method that the client lacks takes its types from the node, and its result is printed as it is."""
    net = context.network(validators=1)
    method = {"name": "poll.get", "params": {"title": "string", "open": "boolean", "filter": "object"}}

    def respond(name, forward):
        request_id = forward()["id"]
        return {"jsonrpc": "2.0", "id": request_id,
                "result": {"methods": [method]} if name == "rpc.methods" else {"called": name}}

    def rpc(*words):
        with relayed(net.nodes[0], respond) as path:
            return net.cli("--socket", path, "rpc", "poll.get", *words, expect=0).data

    words = "true", "open=true", 'filter={"a": 1}'
    assert rpc(*words, "--dry-run")["params"] == {"title": "true", "open": True, "filter": {"a": 1}}
    assert rpc(*words) == rpc() == {"called": "poll.get"}
