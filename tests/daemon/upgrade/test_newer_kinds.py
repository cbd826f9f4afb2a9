"""Clients that receive records of a later release: doc/spec/proofs.md 4.9."""

import contextlib
import json
import pathlib
import shutil
import socket
import socketserver
import threading
import types

import pytest

from lib import elections, npm, wallet
from lib.app import WARNING, App, open_vote, run
from lib.future import Future, key_of, with_byte
from lib.liar import Liar, altered, error
from lib.network import CommandLine
from lib.output import printed, rows_of
from lib.pages import cooperative
from lib.postgres import Postgres
from lib.remote import Member, wait_proven
from lib.socket_relay import listening, relayed

FLAG, TEXT = "needs_newer_client", "needs a newer client"
# Offsets in a proposal record. An election's method follows 28 bytes of optional fields.
ACTIONS_HASH, TYPE, STATE, RULE_FLAGS, ENDED, OPTIONAL_BYTES = 65, 110, 111, 116, 213, 28
PARAM_BYTES = 25
FUTURE_ACTIONS = b"\x01\x3f"

LIBRARY = """
import * as gov from "./protocol/index.js";
const client = await gov.connect({ base: process.argv[2] });
const outcome = (promise) => promise.then(() => "ok", (error) => error.name);
const results = [];
for (const expression of process.argv.slice(3))
    results.push(await outcome(eval(expression)));
console.log(JSON.stringify(results));
"""


def network(context, proposals=1):
    """Ordinary proposals, then an election with one ballot; one act of each kind."""
    net = cooperative(context, 2, council="threshold=2 ana,ben")
    for number in range(proposals):
        open_vote(net, ("ana", "ben", "cho")[number % 3], "A roof", "--action", "text Build it")
    election = elections.create(net.nodes[0], "dev", "single", ["Red", "Blue"])
    net.wait_state(election, "voting")
    elections.vote(net.nodes[0], election, "ben", "Red")
    run(net, "delegate", "set", "ana", "--as", "dev")
    run(net, "members", "exclude", "cho", "--as", "ana", "--reason", "Moved away")
    run(net, "council", "act", "--as", "ana", "--title", "Fewer",
        "--action", "parameter proposal.max_open=15", "--revert", "parameter proposal.max_open=16")
    return net


def future(*path, value="future"):
    return lambda result: altered(result, path, lambda _: value)


def flagged(rows):
    return lambda result: altered(result, (rows, 0), lambda row: {**row, FLAG: True})


def on_socket(net, method, change, use):
    """Call `use` with a node whose results of `method` are changed."""
    def respond(called, forward):
        assert called != "tx.submit"
        return altered(forward(), ["result"], change) if called == method else forward()

    with relayed(net.nodes[0], respond) as path:
        return use(types.SimpleNamespace(socket=path, network=net))


def check_socket_list(net, command, method, path, identity):
    def output(form):
        return on_socket(net, method, future(*path), lambda at: printed(at, form, *command.split()))

    first, *others = run(net, *command.split())
    assert json.loads(output("json")) == \
        [{name: first[name] for name in identity.split()} | {FLAG: True} |
         ({"name": "future"} if command == "params" else {}), *others]
    assert output("table").count(TEXT) == 1, command
    row = rows_of(output("csv"))[0]
    released = [cell for cell in row.items() if cell[0] not in ("departure", "general_appeal")]
    assert released[-1] == (FLAG, "yes")
    assert list(row)[:5] == list(rows_of(printed(net.nodes[0], "csv", *command.split()))[0])[:5]


def test_newer_kinds_on_the_socket(context):
    """An unknown name gives a placeholder in a list, and an error before signing."""
    net = network(context)
    for case in [
        *(("proposal list", "proposal.list", ("proposals", 0, *field.split()), "proposal")
          for field in ("type", "state", "mechanism", "election method")),
        ("voter agenda ben", "voter.agenda", ("votes", 0, "type"), "proposal"),
        ("voter ballots ben", "voter.ballots", ("ballots", 0, "election", "method"), "proposal"),
        ("vote list 2", "vote.list", ("votes", 0, "choice"), "account proposal"),
        ("delegate list dev", "delegation.list", ("delegations", 0, "kind"), "serial principal"),
        ("members acts", "register.acts", ("acts", 0, "kind"), "act"),
        ("members list", "member.list", ("members", 0, "state"), "account"),
        ("council list", "council.acts", ("acts", 0, "state"), "act"),
        ("params", "params.list", ("params", 0, "name"), ""),
    ]:
        check_socket_list(net, *case)

    new_action = future("actions_layout", value=FUTURE_ACTIONS.hex())
    for command, method, change in [
        ("tally 2", "tally.get", future("election", "method")),
        ("vote list 2", "tally.get", future("election", "method")),
        ("voter ballot ben 2", "tally.get", future("election", "method")),
        ("voter power ben 2", "voter.power", future("vote", "type")),
        ("proposal show 1", "proposal.get", new_action),
        ("vote 1 for --as ana", "proposal.get", new_action),
        ("election vote 2 Red --as ana", "proposal.get", future("mechanism")),
        ("election export 2", "proposal.get", future("election", "method")),
        ("members approve 1 --as ben", "register.act", future("kind")),
        ("council approve 1 --as ben", "council.act", future("actions", 0, "kind")),
    ]:
        done = on_socket(net, method, change, lambda at, command=command: net.cli(
            "--socket", at.socket, *command.split(), expect=6))
        assert done.data["error"]["name"] == "data_newer", command

    tx = run(net, "voter", "ballot", "ben", 2)["tx"]
    body = wallet.tx_body(bytes(32), 0, wallet.field_bytes(99, b"new"))
    raw = wallet.signed_tx(wallet.Key(), bytes(32), body)
    for command, method, change in [
        (f"tx show {tx}", "tx.get", future("raw", value=raw.hex())),
        ("members show cho", "member.get", future("acts", 0, "kind")),
        ("voter show ben", "voter.ballots", future("ballots", 0, "type")),
        ("voter show dev", "voter.get", future("delegations", 0, "kind")),
        ("voter show dev", "proposal.list", future("proposals", 0, "type")),
    ]:
        assert TEXT in on_socket(net, method, change, lambda at, command=command: printed(
            at, "table", *command.split())), command


def test_unreadable_proposal_may_change_the_policy(context):
    """The search for competing policy changes reports the proposals that it could not check."""
    net = cooperative(context, 2)
    submit = ["proposal", "submit", "--as", "ana", "--type", "constitutional", "--title", "Policy"]
    run(net, *submit, "--action", "text Keep it")
    submit += ["--dry-run", "--action",
               f"call 1 0x{'11' * 20} 0xbebaf35e gas=100000 code={'22' * 32}"]
    assert "gateway policy" not in net.nodes[0].cli(*submit).err
    assert "cannot check whether proposal #1" in on_socket(
        net, "proposal.get", future("mechanism"),
        lambda at: net.cli("--socket", at.socket, *submit).err)
    with Liar(net.up["nodes"][0]["http"]) as liar:
        liar.lies = {"proposal.list": error(-32603, "internal")}
        assert Member(net, liar.url)(*submit, expect=None).err.count("cannot list all") == 1


def test_newer_event(context):
    """A stream continues after an event of an unknown type."""
    def serve(listener):
        with listener.accept()[0] as client, client.makefile("rb") as requests:
            messages = [{"id": json.loads(requests.readline())["id"], "result": {}},
                        *({"method": "event", "params": {"event": event}} for event in events)]
            for message in messages:
                client.sendall(json.dumps({"jsonrpc": "2.0", **message}).encode() + b"\n")
            requests.read()

    events = [{"type": name, "height": "1", "choice": "for"} for name in ("future", "ballot")]
    with listening() as listener:
        threading.Thread(target=serve, args=[listener], daemon=True).start()
        done = CommandLine(context.build).cli("--socket", listener.getsockname(), "watch",
                                              "--no-names", "--count", "2", expect=0)
    assert [json.loads(line) for line in done.out.splitlines()] == [
        {"type": "future", "height": "1", FLAG: True, "seq": 1}, {**events[1], "seq": 2}]


def later_release(records):
    """Proposal 1 stays ordinary, 2 gets a new action, and 3 to 7 get unreadable records."""
    def set_byte(key, offset, value):
        records[key] = with_byte(records[key], offset, value)

    records[key_of("Y", 2)] = FUTURE_ACTIONS
    set_byte(key_of("P", 3), TYPE, 99)
    set_byte(key_of("P", 4), STATE, 99)
    set_byte(key_of("P", 5), RULE_FLAGS, 128)
    set_byte(key_of("P", 6), 0, 99)
    set_byte(key_of("P", 7), len(records[key_of("P", 1)]) + OPTIONAL_BYTES, 99)
    set_byte(key_of("a", 1), 0, 99)
    set_byte(key_of("Q", 1), 0, 99)
    records[b"F"] += b"\xff" + bytes(PARAM_BYTES)


def retired_action_and_more_parameters(records):
    """Only a hash remains of the new action of proposal 1."""
    record = with_byte(records[key_of("P", 1)], ENDED, 1)
    digest = wallet.keyed(b"bcai-gov/actions/1", FUTURE_ACTIONS)
    records[key_of("P", 1)] = record[:ACTIONS_HASH] + digest + record[ACTIONS_HASH + len(digest):]
    del records[key_of("Y", 1)]
    params = records[b"F"]
    records[b"F"] = params[:1] + wallet.fixed(500, 2) + params[3:].ljust(500 * PARAM_BYTES, b"\0")


def test_newer_kinds_are_proven(context):
    """With --node, the proven record decides, whatever the response claims."""
    net = network(context, proposals=6)
    with Future(net, later_release) as relay:
        member = Member(net, relay.url, "future")
        listed = member("proposal", "list")
        assert listed.data == [*({"proposal": n, FLAG: True} for n in range(7, 2, -1)),
                               *run(net, "proposal", "list")[5:]]
        assert "rows that need a newer client" in listed.err.split("not proven:")[1]
        for command in "members acts", "council list":
            assert member(*command.split()).data == [{"act": 1, FLAG: True}]
        assert member("members", "show", "cho").data["acts"] == [{"act": 1, FLAG: True}]
        assert member("voter", "ballots", "ben").data == [{"proposal": 7, FLAG: True}]
        for command in "params", "voter list":
            assert member(*command.split()).data == run(net, *command.split())
        for command in ("tally 7", "proposal show 2", "vote 2 for --as ana", "vote 5 for --as ana",
                        "election vote 7 Red --as ana", "members approve 1 --as ben"):
            assert member(*command.split(), expect=6).data["error"]["name"] == "data_newer"
        relay.lies = {"register.act": error(-32603, "internal")}
        member("members", "approve", "1", "--as", "ben", expect=1)
        assert "tx.submit" not in [method for method, _, _ in relay.heard]
        member("vote", "1", "for", "--as", "ana", "--dry-run")

    with Future(net, retired_action_and_more_parameters) as relay:
        member = Member(net, relay.url, "retired")
        assert member("voter", "list").data == run(net, "voter", "list")
        for layout, name in (FUTURE_ACTIONS.hex(), "data_newer"), ("013e", "check_failed"):
            relay.lies = {"proposal.get": future("actions_layout", value=layout)}
            assert member("proposal", "show", "1", expect=6).data["error"]["name"] == name

    with Liar(net.up["nodes"][0]["http"]) as liar:
        for command, method, lie in [
            ("proposal list", "proposal.list", future("proposals", 0, "type")),
            ("proposal list", "proposal.list", flagged("proposals")),
            ("validators --history", "validator.history", flagged("epochs")),
            ("checkpoint", "checkpoint.get", flagged("signatures")),
            ("proposal show 1", "proposal.get", future("actions_layout", value=FUTURE_ACTIONS.hex())),
        ]:
            liar.lies = {method: lie}
            done = Member(net, liar.url)(*command.split(), expect=6)
            assert done.data["error"]["name"] == "check_failed"


class RenamesMethod(socketserver.BaseRequestHandler):
    """A relay for pipelined requests and events."""

    def handle(self):
        with socket.socket(socket.AF_UNIX) as node, contextlib.suppress(OSError):
            node.connect(self.server.node)
            threading.Thread(target=self.send_requests, args=[node], daemon=True).start()
            for line in node.makefile("rb"):
                self.request.sendall(line.replace(b'"single"', b'"future"'))

    def send_requests(self, node):
        with contextlib.suppress(OSError):
            while data := self.request.recv(65536):
                node.sendall(data)


def test_newer_kinds_in_postgres(context):
    """The export continues, and stores no tally for an unknown method."""
    net, path = network(context), f"{context.folder}/relay"
    with Postgres(context.folder) as pg, \
            socketserver.ThreadingUnixStreamServer(path, RenamesMethod) as relay:
        relay.node, relay.daemon_threads = net.nodes[0].socket, True
        threading.Thread(target=relay.serve_forever, daemon=True).start()
        assert TEXT in net.cli("--socket", path, "export", "postgres", "--once", expect=0).err
        relay.shutdown()
        assert pg.rows("SELECT proposal, weight_for, would_pass FROM proposals ORDER BY 1") == \
            [[1, 0, False], [2, None, None]]


def test_newer_kinds_in_the_library(context):
    """The library distinguishes an unknown kind from a false claim of one."""
    npm.require_node(20)
    folder = pathlib.Path(context.folder, "library")
    for name in "protocol", "vendor":
        shutil.copytree(context.source / "src/web" / name, folder / name)
    folder.joinpath("package.json").write_text('{"type": "module"}')
    folder.joinpath("main.js").write_text(LIBRARY)
    cases = {"gov.provenProposal(client, 1)": "ok", "gov.provenText(client, 2)": FLAG,
             **{f"gov.provenProposal(client, {n})": FLAG for n in range(3, 8)},
             "gov.provenRegisterAct(client, 1)": FLAG,
             "client.proposal(1)": "check_failed", "client.proposal(2)": FLAG,
             "client.proposal(3)": FLAG}
    with Future(network(context, proposals=6), later_release) as relay:
        relay.lies = {"proposal.get": future("type")}
        results = json.loads(npm.run(folder, "node", "main.js", relay.url, *cases))
    assert dict(zip(cases, results)) == cases


@pytest.mark.slow
def test_newer_kinds_in_the_app(context):
    """Pages keep their other rows, and a proposal's page detects a false claim."""
    net, notice = network(context), "needs a newer version of this app"
    wait_proven(net.nodes[0])
    with App(context, net) as app:
        app.sign_in("cho")
        for path, method, rows in (("/proposals", "proposal.list", "proposals"),
                                   ("/", "voter.agenda", "votes")):
            app.lie(method, f"answer.{rows}.find((row) => row.election).election.method = 'future'")
            app.go(path)
            app.says(notice, "A roof")
            app.lacks("An election")
        for path, method, field in (("/register", "register.acts", "acts[0].kind"),
                                    ("/council", "council.acts", "acts[0].state"),
                                    ("/council/1", "council.act", "actions[0].kind"),
                                    ("/members", "member.list", "members[0].state")):
            # The list of acts that await this member's approval is empty.
            app.lie(method, f"if (answer.acts?.length !== 0) answer.{field} = 'future'")
            app.go(path)
            app.says(notice)
        app.lie("member.get", "answer.acts.forEach((act) => { act.kind = 'future'; })")
        run(net, "members", "approve", 1, "--as", "ben")
        app.wait_text(notice, "#alarms")
        app.lie("proposal.get", "answer.mechanism = 'future'")
        app.go("/proposal/1")
        app.says(WARNING)
