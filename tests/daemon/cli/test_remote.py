"""The light client (`bcai-gov --node`), with honest nodes and with a proxy that
falsifies responses."""

import json
import os
import re
import subprocess

import pytest

from lib.assertions import expect
from lib.clock import Clock
from lib.guide import follow
from lib.liar import Liar, altered, error, paths
from lib.load import Load
from lib.network import CommandLine, Failure, Node, Nodes, refuses, wait_until
from lib.remote import Member, wait_proven

VOTERS = [("ann", 9000000, 100), ("bob", 200000, 50), ("cy", 100000, 0)]
CROWD = [(f"v{i}", 1000, 0) for i in range(30)]
PARAMS = ["checkpoint.ms=50", "consensus.heartbeat_ms=0",
          "standard.delay_ms=0", "standard.voting_ms=7000000",
          "constitutional.delay_ms=0", "constitutional.voting_ms=60000",
          "epoch.length_ms=86400000", "stake.maturity_ms=86400000",
          "anchor.checkpoints=8"]
ZEROS = "00" * 32
REPLAY, UNKNOWN_PROPOSAL = 403, 408
WRONG_ROOT = "does not match the certified state root"


def network(context, *params):
    return context.network(validators=1, voters=VOTERS + CROWD,
                           params=[*PARAMS, *params], clock=Clock(context),
                           council="threshold=2 ann,bob")


def history(net, cli):
    """Create three proposals and return the transaction id of a ballot on proposal 2.
    Proposal 1 changes the validator set, 2 stays open and 3 is cancelled."""
    node = net.nodes[0]
    cli("delegate", "set", "bob", "--as", "cy")
    cli("stake", "transfer", "cy", "5", "--as", "ann")
    cli("proposal", "submit", "--as", "ann", "--type", "constitutional",
        "--title", "Weight", "--action", f"validators add {node.node_id} 101")
    cli("proposal", "submit", "--as", "ann", "--type", "standard", "--title",
        "Dach", "--description", "Ziegel für alle. " * 600,
        "--action", "text Mend the roof")
    cli("proposal", "submit", "--as", "bob", "--type", "standard", "--title",
        "Draft", "--draft")
    cli("proposal", "cancel", "3", "--as", "bob", "--reason", "Not now")
    cli("wait", "proposal", "2", "voting")
    sent = cli("vote", "1", "for", "2", "against", "--as", "bob",
               "--reason", "Too dear")
    cli("vote", "1", "for", "--as", "ann")
    cli("council", "act", "--as", "ann", "--title", "Slower",
        "--action", "parameter proposal.max_open=4",
        "--revert", "parameter proposal.max_open=3")
    net.end_vote(1)
    net.move_on(60)
    wait_until("the next epoch", 60, lambda: node.status()["epoch"] == "1")
    cli("vote", "2", "abstain", "--as", "v0")
    wait_proven(node)
    return sent.data["tx"]


def readings(tx):
    """Return (command, RPC method, fields that must be proven) for each query."""
    return [
        ("proposal show 2", "proposal.get",
         "id title description type state proposer proposer_name tally "
         "actions_layout voting_end_ms starts_ms ends_ms"),
        ("tally 1", "tally.get", "choices quorum would_pass title"),
        ("proposal list", "proposal.list", "id title state reason"),
        ("vote list 1", "vote.list", "votes"),
        ("vote list 2", "vote.list", "votes"),
        ("voter show cy", "voter.get",
         "stake nonce lots target eligible eth_address bytes_used bytes_limit"),
        ("voter ballots bob", "voter.ballots", "ballots"),
        ("voter list --limit 2", "voter.list", "account name stake"),
        ("delegate list bob --received", "delegation.list", "principal kind"),
        ("params", "params.list", "value pending"),
        ("council show", "council.get", "members threshold"),
        ("council show 1", "council.act", "title approvals key value"),
        ("checkpoint", "checkpoint.get", "state_root signatures weight digest"),
        ("validators --history", "validator.history", "validators"),
        (f"tx show {tx}", "tx.get", "tx raw height index result"),
        (f"receipt get {tx}", "receipt.get", "tx receipt")]


def reads_alike(member, node, commands):
    for words in commands:
        expect(words, member(*words.split()).data,
               node.cli(*words.split(), expect=0).data)


def without(value, names):
    if isinstance(value, dict):
        return {name: part if name == "proof" else without(part, names)
                for name, part in value.items() if name not in names}
    return [without(part, names) for part in value] if isinstance(value, list) else value


def catches_every_field(liar, member, rows):
    for words, method, must in rows:
        liar.lies, liar.heard = {}, []
        truth = member(*words.split())
        told = re.search(re.escape(method) + r" \((.*?)\)", truth.err)
        unproven = set(told[1].split(", ")) if told else set()
        answer = next(a for m, _, a in liar.heard if m == method)
        fields = [path for path in paths(answer)
                  if path[0] not in ("proof", "cursor") and not unproven & set(path)]
        expect(f"{words}: not proven", set(must.split()).difference(*fields), set())
        liar.lies = {method: lambda a, names=unproven: without(a, names)}
        told = member(*words.split(), expect=None)
        if told.code != 6:
            expect(f"{words}: left out without a word",
                   [name for name in unproven if name not in told.err], [])
        for path in fields:
            liar.lies = {method: lambda a, path=path: altered(a, path)}
            got = member(*words.split(), expect=None)
            if got.code == 6 or (path[-1] in ("words", "reason") and got.out == truth.out):
                continue
            raise Failure(f"{words}: {path} passed: {got}")


@pytest.mark.slow
def test_remote_reads_as_the_socket(context):
    """Commands give the same results over HTTP as over the socket, across a validator
    set change and on a protocol version that has names only in the genesis."""
    for params in [], ["protocol=4"]:
        net = network(context, *params)
        member = Member(net, name=f"home{len(params)}")
        first = member("voter", "show", "ann")
        expect("before any checkpoint", "as of the genesis" in first.err, True)
        tx = history(net, member)
        reads_alike(member, net.nodes[0], [
            *(row[0] for row in readings(tx)), "proposal show 1",
            "proposal show 3", "council list", "stats", "alerts", "block 1",
            "voter list", "voter show bob", "voter power cy", "voter power bob 2",
            "voter agenda cy", "chain status", "treasury"])
        words = ["watch", "ballot", "tx", "--from", "1", "--count", "9"]
        expect("events", member(*words).out, net.nodes[0].cli(*words).out)
        expect("the status", "not proven: node.status" in member("status").err, True)
        anchor = member("anchor", "verify", expect=6).data
        expect("the anchor's checks", [row["ok"] for row in anchor["checks"]], [True] * 4)
        expect("the missing proof", "journal" in anchor["error"]["message"], True)
        hasty = member("vote", "2", "for", "--as", "v1", "--wait", "accepted")
        expect("without waiting", "that it was accepted" in hasty.err, True)
        refuses(member, [
            (["tally", "9"], 5, "proposal"),
            (["voter", "show", ZEROS], 5, "account"),
            (["watch", "nonsense"], 3, "nonsense"),
            (["vote", "3", "for", "--as", "ann"], 1, "vot"),
            (["stop"], 4, "stop needs the node's admin socket"),
            (["peers"], 4, "socket"), (["db", "stats"], 4, "socket")])


@pytest.mark.slow
def test_remote_every_field_altered(context):
    """Altering any response field that is not listed as unproven causes exit code 6."""
    net = network(context)
    tx = history(net, lambda *words: net.nodes[0].cli(*words, expect=0))
    with Liar(net.up["nodes"][0]["http"]) as liar:
        catches_every_field(liar, Member(net, liar.url), readings(tx))


def changing(*path):
    return lambda answer: altered(answer, path) if path[0] in answer else answer


def as_lag(lie):
    return lambda answer: altered(lie(answer), ("proof", "current"), lambda _: False)


@pytest.mark.core
def test_remote_other_lies(context):
    """Missing, forged or outdated proofs and false responses are detected, and no
    transaction is sent on the basis of them."""
    net = network(context)
    node = net.nodes[0]
    old = node.rpc("state.proof", keys=["5000000002"])
    tx = history(net, lambda *words: node.cli(*words, expect=0))
    other = node.rpc("proposal.get", proposal=1, proof=True)
    receipt = node.rpc("receipt.get", tx=tx)
    unknown = error(UNKNOWN_PROPOSAL, "unknown_proposal")
    show, pay = "proposal show 2", "stake transfer cy 1 --as ann"
    cases = [
        (show, "no proof", {"proposal.get": lambda a: {k: a[k] for k in a if k != "proof"}}),
        (show, "did not provide a state proof", {
            "proposal.get": lambda a: {**a, "proof": None},
            "state.proof": error(100, "not_ready")}),
        (show, "lacks record", {"proposal.get": lambda a: {**a, "proof": None},
                                "state.proof": lambda a: {**a, "records": []}}),
        (show, "quorum", {"proposal.get": changing("proof", "certificate")}),
        (show, WRONG_ROOT, {"proposal.get": changing("proof", "records", 0, "value")}),
        (show, WRONG_ROOT, {"proposal.get": changing("proof", "records", 0, "proof")}),
        (show, WRONG_ROOT, {"proposal.get": lambda a: altered(
            a, ("proof", "records", 0, "value"), lambda _: None)}),
        (show, "epoch 1", {"validator.history": changing("epochs", 0, "proof")}),
        (show, "proposal: the node returned 1", {"proposal.get": lambda _: other}),
        (show, "the requested record exists", {"proposal.get": unknown}),
        (show, "was seen earlier", {"proposal.get": unknown, "state.proof": lambda _: old}),
        (show, "title", {"proposal.get": as_lag(changing("title"))}),
        (show, "control characters", {"proposal.get": lambda a: {**a, "x": "\x1b[2J"}}),
        ("tally 2", "for.weight", {"tally.get": as_lag(changing("choices", "for", "weight"))}),
        ("proposal show 9", "does not exist", {"proposal.get": lambda _: other}),
        ("vote list 1", "certified Merkle root",
         {"state.closed": changing("records", 0, "value")}),
        ("vote 2 for --as cy", "id", {"proposal.get": changing("id")}),
        ("vote 2 for --as cy", "protocol", {"network.get": lambda a: {**a, "protocol": 5}}),
        (pay, "nonce", {"voter.get": changing("nonce")}),
        ("status", "different network", {"node.status": changing("genesis_hash")})]
    # After an unknown outcome, the same amount would resend the earlier transaction.
    other_pay = "stake transfer cy 0.{} --as ann".format
    sent = [
        (other_pay(1), "height", {"tx.submit": changing("height")}),
        (other_pay(2), "result", {"tx.submit": changing("result", "code")}),
        (other_pay(3), "different transaction", {"receipt.get": lambda _: receipt}),
        (other_pay(4), "did not provide the receipt", {"receipt.get": error(108, "busy")}),
        ("proposal submit --as ann --type standard --title T", "not created by this",
         {"tx.submit": lambda a: {**a, "proposal": 2}})]
    with Liar(net.up["nodes"][0]["http"]) as liar:
        member = Member(net, liar.url)
        member(*show.split())
        for words, says, liar.lies in cases + sent:
            refuses(member, [(words.split(), 6, says)])
        liar.lies = {"tx.submit": error(REPLAY, "replay")}
        expect("a refusal", "the error it returned" in member(*pay.split(), expect=1).err, True)
        expect("submissions", [m for m, *_ in liar.heard].count("tx.submit"),
               len(sent) + 1)
    for seen, says in ({"height": 1, "epoch": 2}, "replaced"), ({"height": 999}, "seen earlier"):
        with open(os.path.join(member.home, "known", "nodes.json"), "w") as file:
            json.dump({"networks": {}, "seen": {node.status()["genesis_hash"]: seen}}, file)
        refuses(Member(net), [(["vote", "list", "2", "--timeout", "2"], 6, says)])


def test_remote_half_truths(context):
    """Duplicate rows, extra fields, false names and false contracts are not trusted
    because of a valid proof, and a missing response is reported."""
    net = network(context)
    node = net.nodes[0]
    tx = history(net, lambda *words: node.cli(*words, expect=0))
    ann = node.rpc("member.get", name="ann")["account"]
    with Liar(net.up["nodes"][0]["http"]) as liar:
        member = Member(net, liar.url)
        cursors = iter(["0", None])
        liar.lies = {
            "vote.list": lambda a: {**a, "votes": a["votes"] * 2,
                                    "cursor": a["cursor"] or next(cursors)},
            "tx.get": lambda a: {**a, "ballots": [{"proposal": 2, "choice": "for"}]},
            "tally.get": changing("not_voted", 0, "name"),
            "proposal.get": lambda a: {**a, "cursor": {"account": ann, "name": "bob"}},
            "chain.status": lambda _: [
                {"chain": "1", "main": True, "open": True, "endpoint": liar.url}],
            "tx.submit": lambda _: None}
        reads_alike(member, node, ["vote list 2", f"tx show {tx}", "tally 2"])
        expect("a name", member("proposal", "show", "2").data["cursor"]["name"], "ann")
        expect("a chain", member("chain", "status").data,
               [{"chain": "1", "main": False, "open": False, "endpoint": ""}])
        lost = member("stake", "transfer", "cy", "1", "--as", "ann", expect=2)
        for words in "it resends this transaction", "tx.submit (no response)":
            expect(words, words in lost.err, True)


def test_remote_during_a_busy_vote(context):
    """While the tally is changing, a client sees certified values and its own ballot,
    and never a false value that is disguised as lag."""
    net = context.network(validators=1, voters=VOTERS + CROWD,
                          params=[*PARAMS[1:], "checkpoint.ms=300"])
    node = net.nodes[0]
    net.wait_state(net.propose("ann"), "voting")
    with Liar(net.up["nodes"][0]["http"]) as liar:
        member = Member(net, liar.url)
        with Load(net, [name for name, *_ in CROWD], [1], threads=1):
            for choice in "for", "against":
                member("vote", "1", choice, "--as", "bob")
                rows = member("vote", "list", "1").data
                expect("the own ballot",
                       [r["choice"] for r in rows if r["name"] == "bob"], [choice])
                member("tally", "1")

        def before_a_checkpoint(field):
            def lie(answer):
                node.cli("stake", "transfer", "cy", "1", "--as", "ann", expect=0)
                wait_proven(node)
                return altered(answer, ("choices", "for", field))
            return {"tally.get": as_lag(lie)}

        liar.lies = before_a_checkpoint("weight")
        got = member("tally", "1")
        expect("what is shown", got.data, node.cli("tally", "1").data)
        expect("it is said", "differ from the node's live response" in got.err, True)
        liar.lies = before_a_checkpoint("voters")
        refuses(member, [(["tally", "1"], 6, "a later checkpoint has only")])


def test_remote_long_lists(context):
    """Ballot lists that exceed one proof or one page are verified, for open and closed
    votes."""
    with Nodes(context.build, os.path.join(context.folder, "net")) as net:
        net.clock = Clock(context)
        net.cli("load", "--dir", net.folder, "--validators", "1", "--clients", "530",
                "--txs", "530", expect=0, timeout=200)
        with open(os.path.join(net.folder, "testnet.json")) as file:
            net.up = json.load(file)
        node = Node(net, 0, net.up["nodes"][0])
        net.nodes = [node]
        reads_alike(Member(net), node, ["vote list 1"])
        net.end_vote(1)
        reads_alike(Member(net), node, ["vote list 1"])
        expect("a second page", bool(node.rpc("state.closed", proposal=1)["cursor"]), True)


@pytest.mark.slow
def test_remote_register(context):
    """Invitations work over HTTP, member names and register acts are proven, and a node
    cannot resolve a name to the wrong key."""
    net = context.network(
        validators=1, preset="members", registrars="threshold=1 ann", council="threshold=2 ann,bob",
        voters=VOTERS, params=[*PARAMS, "register.exclude_delay_ms=86400000",
                               "register.replace_delay_ms=86400000"])
    node, url = net.nodes[0], net.up["nodes"][0]["http"]
    member = Member(net)
    link = member("members", "invite", "--as", "ann", "--url", url).data["link"]
    accept = ["--data-dir", member.home + "2", "members", "accept", "--as", "new",
              "--name", "Zoë"]
    direct = {"no_proxy": "*"}
    net.cli(*accept, link[:-64] + "11" * 32, expect=6, environment=direct)
    joined = net.cli(*accept, link, expect=0, environment=direct)
    expect("trust by the link", "first use" in joined.err, False)
    member("members", "guardians", "bob", "cy", "--threshold", "1", "--as", "new")
    member("members", "guardians", "bob", "--as", "new")
    member("members", "exclude", "cy", "--as", "ann", "--reason", "Moved away")
    rows = [("members show ZOË", "member.get",
             "account name state guardians guardians_from_ms invited_by"),
            ("members show cy", "member.get", "acts new_key"),
            ("members list", "member.list", "account name state"),
            ("members show", "registrars.get", "members threshold"),
            ("office show registrars", "office.list", "office seats threshold account"),
            ("members acts 1", "register.act", "kind author invitations appeal_until_ms"),
            ("members acts", "register.acts", "account ground state")]
    reads_alike(member, node, [row[0] for row in rows])
    absent = member("members", "show", "Nobody", expect=5)
    expect("an unknown name", "that it does not exist" in absent.err, True)
    with Liar(url) as liar:
        deceived = Member(net, liar.url)
        catches_every_field(liar, deceived, rows)
        member("proposal", "submit", "--as", "ann", "--title", "A roof")
        net.wait_state(1, "voting")
        wait_proven(node)
        for words, method, added in (
                ("members acts 2", "register.act", {"contested": True}),
                ("members show bob", "member.get", {"guardians_from_ms": "1"}),
                ("tally 1", "tally.get", {"fixed_end": True})):
            liar.lies = {method: lambda a, added=added: {**a, **added}}
            refuses(deceived, [(words.split(), 6, *added)])
        bob = node.rpc("member.get", name="bob", proof=True)
        liar.lies = {"member.get": lambda _: bob}
        refuses(deceived, [(["delegate", "set", "Zoë", "--as", "ann"], 6, "member.get")])
        request = node.cli("members", "recover", "bob", "--new-key", "phone",
                           expect=0).data["request"]
        key = node.cli("key", "show", "phone", expect=0).data["public_key"]
        exclusion = node.rpc("member.get", name="cy")["acts"][0]
        liar.lies = {"member.get": lambda a: {**a, "acts": [{**exclusion, "new_key": key}]}}
        refuses(deceived, [(["members", "recover", request, "--as", "ann"], 6, "acts")])


def test_remote_watch_outlives_the_node(context):
    """`watch` resumes after its last event when the node restarts."""
    net = network(context)
    node = net.nodes[0]
    with subprocess.Popen(
            [os.path.join(context.build, "bcai-gov"), *Member(net).words, "-o", "json",
             "watch", "transfer", "--count", "3", "--timeout", "90"],
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
            env={**os.environ, "no_proxy": "*"}) as watch:
        next(line for line in watch.stderr if "not proven" in line)
        for end in None, node.stop, node.kill:
            if end:
                end()
                node.start()
            sent = node.cli("stake", "transfer", "cy", "1", "--as", "ann", expect=0)
            expect("the event", json.loads(watch.stdout.readline()).get("tx"), sent.data["tx"])
        watch.wait(60)
    expect("its exit code", watch.returncode, 0)


def test_remote_trust(context):
    """The client requires a trusted TLS certificate, refuses any network other than the
    given or pinned one, and reports the age of the proven state."""
    net = context.network(validators=1, params=PARAMS, tls=True)
    node, url = net.nodes[0], net.up["nodes"][0]["http"]
    ours = node.status()["genesis_hash"]
    tls = ["--ca-file", net.up["certificate"]]
    refuses(Member(net), [(["stats"], 2, "certificate")])
    refuses(Member(net, "no address"), [(["stats"], 3, "invalid node address")])
    member = Member(net, options=tls)
    refuses(member, [(["stats", "--genesis-hash", ZEROS], 6, "belongs to the network with"),
                     (["stats", "--genesis", "/none.json"], 1, "none.json"),
                     (["stats", "--socket", node.socket], 3, "not both")])
    refuses(node.cli, [(["stats", "--genesis-hash", ZEROS], 6, "different network")])
    expect("the first use", ours in member("stats").err, True)
    for spelling in url + "/#/proposal/7", url + "/api/", url[len("https://"):]:
        expect(spelling, "first use" in Member(net, spelling, options=tls)("stats").err, False)
    with open(os.path.join(member.home, "known", "nodes.json"), "w") as file:
        json.dump({"networks": {url: "11" * 32}, "seen": {}}, file)
    refuses(member, [(["stats"], 6, "nodes.json")])
    member("stats", "--genesis", os.path.join(node.folder, "genesis.json"))
    net.clock = Clock(context)
    net.move_on(7300)
    late = net.cli("--data-dir", member.home, "stats", expect=0, environment={
        "BCAI_GOV_NODE": url, "BCAI_GOV_CA_FILE": tls[1], "no_proxy": "*"})
    expect("the age", bool(re.search("2 h.* old; it is not proven", late.err)), True)


def test_remote_signed_without_a_node(context):
    """A node accepts transactions that were signed offline with only a genesis hash and
    a nonce."""
    net = network(context)
    alone = CommandLine(context.build, net.keys)
    words = ["--data-dir", os.path.join(context.folder, "nothing"), "--dry-run",
             "--genesis-hash", net.nodes[0].status()["genesis_hash"]]
    new = "proposal submit --type standard --title"
    for nonce, command in enumerate([
            f"{new} A", f"{new} B --draft", f"{new} C --draft",
            "proposal publish 2", "proposal cancel 3", "stake transfer bob 1",
            "delegate set bob --expires 30d", "delegate clear 1", "vote 1 for"]):
        signed = alone.cli(*words, *command.split(), "--as", "ann",
                           "--nonce", str(nonce), expect=0).data
        expect(command, Member(net)("tx", "submit", signed["raw"]).data["tx"],
               signed["tx"])
    vote = ["vote", "1", "for", "--as", "ann"]
    refuses(alone.cli, [([*words, *vote], 2, "cannot reach the node"),
                        ([*words[:3], *vote, "--nonce", "0"], 3, "--genesis")])


def test_remote_guide(context):
    """The commands in doc/guide/remote.md print the output shown there."""
    net = context.network(validators=1, voters=VOTERS, params=PARAMS, tls=True,
                          chain_id="our-coop")
    node = net.nodes[0]
    net.wait_state(net.propose("ann", title="Repair the roof"), "voting")
    follow(context, "doc/guide/remote.md", pause=1,
           names={"https://vote.example.org": net.up["nodes"][0]["http"]},
           environment={
               "HOME": context.folder, "BCAI_GOV_KEYS": net.keys, "no_proxy": "*",
               "BCAI_GOV_CA_FILE": net.up["certificate"],
               "GENESIS": node.status()["genesis_hash"],
               "ID": node.rpc("proposal.get", proposal=1)["id"]})
