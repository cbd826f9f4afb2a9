"""The command line with a node or a network of another release: doc/spec/proofs.md 4.8 and 4.9."""

from collections.abc import Callable
from typing import Any

from lib.app import open_vote, run
from lib.context import Context
from lib.future import Future, key_of, with_byte
from lib.liar import Liar, error
from lib.network import Network
from lib.pages import cooperative
from lib.remote import Member
from lib.socket_relay import relayed

Message = dict[str, Any]
STATE_OFFSET = 111  # in a proposal record
FUTURE_ACTIONS = b"\x01\x3f"
UNKNOWN_METHOD = {"error": {"code": -32601, "message": "unknown RPC method",
                            "data": {"name": "unknown_method", "hint": ""}}}


def through_relay(net: Network, method: str, change: Callable[[Message], Message],
                  command: list[str], code: int | None) -> Any:  # noqa: ANN401
    """Run a command at a socket whose responses to `method` are changed. It must submit nothing."""
    heard = []

    def respond(called: str, forward: Callable[[], Message]) -> Message:
        heard.append(called)
        return change(forward()) if called == method else forward()

    with relayed(net.nodes[0], respond) as path:
        done = net.cli("--socket", path, *command, expect=code)
    assert "tx.submit" not in heard
    return done


def missing(response: Message) -> Message:
    """Replace a result by the error of a node that lacks the method."""
    return {"jsonrpc": "2.0", "id": response["id"], **UNKNOWN_METHOD}


def test_missing_method_names_the_remedy(context: Context) -> None:
    """No command continues without a method, and the error says to upgrade the node."""
    net = cooperative(context, 2)
    for method, command in [("validator.can_stop", "validator can-stop"),
                            ("node.check", "db compact --dry-run"),
                            ("tx.check", "delegate set ana --as ben --dry-run"),
                            ("network.get", "delegate set ana --as ben")]:
        refusal = through_relay(net, method, missing, command.split(), 1).data["error"]
        assert refusal["name"] == "unknown_method"
        assert "upgrade the node" in refusal["message"], command


def test_unknown_protocol_is_refused(context: Context) -> None:
    """The command line neither reads nor signs, but still operates its node."""
    net = cooperative(context, 2)
    open_vote(net, "ana", "A roof", "--action", "text Build it")
    version = net.nodes[0].status()["protocol"]["version"] + 1

    def later(response: Message) -> Message:
        return {**response, "result": {**response["result"], "protocol": version}}

    with Liar(net.up["nodes"][0]["http"]) as liar:
        liar.lies = {"network.get": lambda result: {**result, "protocol": version}}
        for command in ("proposal list", "tally 1", "vote 1 for --as ben",
                        "delegate set ana --as ben --nonce 5 --dry-run"):
            for done in (through_relay(net, "network.get", later, command.split(), 6),
                         Member(net, liar.url)(*command.split(), expect=6)):
                assert done.data["error"]["name"] == "data_newer", command
                assert f"protocol version ({version})" in done.data["error"]["message"]
                assert "upgrade bcai-gov" in done.data["error"]["message"], command
        assert {method for method, _, _ in liar.heard} == {"network.get"}
    for command in "status", "peers", "rpc proposal.list":
        through_relay(net, "network.get", later, command.split(), 0)


def later_records(records: dict[bytes, bytes]) -> None:
    """Give proposal 1 a new action, proposal 2 a new state, and the first act a new format."""
    records[key_of("Y", 1)] = FUTURE_ACTIONS
    records[key_of("P", 2)] = with_byte(records[key_of("P", 2)], STATE_OFFSET, 99)
    records[key_of("a", 1)] = with_byte(records[key_of("a", 1)], 0, 99)


def test_unknown_record_is_refused(context: Context) -> None:
    """A node that understates the protocol version cannot make a client misread a record."""
    net = cooperative(context, 2)
    for author in "ana", "ben":
        open_vote(net, author, "A roof", "--action", "text Build it")
    run(net, "members", "exclude", "cho", "--as", "ana", "--reason", "Moved away")
    with Future(net, later_records) as relay:
        member = Member(net, relay.url, "future")
        for command in ("proposal list", "proposal show 1", "tally 2", "members acts",
                        "vote 1 for --as ana", "members approve 1 --as ben"):
            assert member(*command.split(), expect=6).data["error"]["name"] == "data_newer"
        relay.lies = {"register.act": error(-32603, "internal")}
        member("members", "approve", "1", "--as", "ben", expect=1)
        assert "tx.submit" not in [method for method, _, _ in relay.heard]


def test_unreadable_proposal_may_change_the_policy(context: Context) -> None:
    """The search for competing policy changes reports the proposals that it could not check."""
    net = cooperative(context, 2)
    submit = ["proposal", "submit", "--as", "ana", "--type", "constitutional", "--title", "Policy"]
    run(net, *submit, "--action", "text Keep it")
    submit += ["--dry-run", "--action",
               f"call 1 0x{'11' * 20} 0xbebaf35e gas=100000 code={'22' * 32}"]
    assert "gateway policy" not in net.nodes[0].cli(*submit).err
    done = through_relay(net, "proposal.get", missing, submit, None)
    assert "cannot check whether proposal #1" in done.err
    with Liar(net.up["nodes"][0]["http"]) as liar:
        liar.lies = {"proposal.list": error(-32603, "internal")}
        assert Member(net, liar.url)(*submit, expect=None).err.count("cannot list all") == 1
