"""Sealed votes through the command line, the queries and the exports."""

import base64
import hashlib
import json
import pathlib
import re

import pytest

from lib import elections, invariants, raw_peer, wallet
from lib.app import PARAMS
from lib.basics import wait_until
from lib.clock import Clock
from lib.liar import Liar
from lib.listener import Listener
from lib.output import label, plain
from lib.postgres import Postgres
from lib.remote import Member, wait_proven
from lib.upgrade import BUILD

pytestmark = pytest.mark.idle

VOTERS = [("ana", 900000, 100), ("ben", 500000, 700), ("cho", 300000, 50), ("dev", 200000, 10),
          ("eve", 110000, 300)]
SEALED = "--privacy", "sealed"


def start(context, *params, validators=1, **options):
    return context.network(validators=validators, voters=VOTERS, params=[*PARAMS, *params],
                           clock=Clock(context).for_all_processes(), **options)


def run(net, *words, expect=0):
    return net.nodes[0].cli(*map(str, words), expect=expect)


def refusal(result):
    assert result.code != 0
    return result.data["error"]["message"]


def submit(net, *words, title="Buy the hall"):
    return run(net, "proposal", "submit", "--as", "ana", "--title", title, *words).data["proposal"]


def wait_decided(net, number):
    wait_until(f"proposal {number} is decided", 120,
               lambda: net.nodes[0].rpc("proposal.get", proposal=number)["ended_ms"])


def pick(row, *names):
    return {name: row.get(name) for name in names}


def outcome(net, number):
    return (pick(run(net, "tally", number).data, "state", "choices", "quorum", "floor", "approval",
                 "would_pass", "carriers", "election"),
            [pick(row, "account", "choice", "weight", "delegated", "marks", "counted", "changes")
             for row in run(net, "vote", "list", number).data])


def check_concealed(net, member, motion, election):
    node = net.nodes[0]
    tally = run(net, "tally", motion).data
    assert (tally["privacy"], tally["would_pass"], tally["approval"]["met"]) == \
        ("sealed", None, None)
    assert list(tally["choices"]) == ["hidden"]
    assert tally["choices"]["hidden"]["voters"] == 3
    assert int(tally["choices"]["hidden"]["delegated"]) > 0
    assert {row["choice"] for row in run(net, "vote", "list", motion).data} == {"hidden"}
    assert elections.show(node, election)["tie_order"] is None
    for words in ("tally", motion, "--explain"), ("proposal", "show", motion), \
            ("election", "show", election):
        text = plain(net, *map(str, words))
        assert "the choices are hidden" in text and "3 trustees together" in text, text
        assert all(label(each) in text for each in net.nodes), text
        assert "WOULD" not in text and "against " not in text.replace('"against" ', ""), text
    assert "standard, sealed" in plain(net, "proposal", "list")
    assert "voted (hidden)" in plain(net, "voter", "power", "dev", str(motion))
    account = run(net, "voter", "show", "dev").data["account"]
    assert "Your delegate cast a sealed ballot" in \
        Listener(node).get(f"/api/feed.atom?account={account}").body.decode()
    wait_proven(node)
    for words in ("tally", motion), ("proposal", "show", motion), ("vote", "list", motion), \
            ("election", "show", election):
        assert member(*map(str, words)).data == run(net, *words).data


@pytest.mark.core
def test_sealed_vote_equals_its_public_twin(context):
    net = start(context, validators=4)
    node, member = net.nodes[0], Member(net)
    run(net, "delegate", "set", "ben", "--as", "dev")
    run(net, "delegate", "set", "cho", "--as", "eve", "--amount", "1234.5")
    public, motion = submit(net), submit(net, "--draft", title="Buy the barn")
    run(net, "proposal", "amend", motion, "--as", "ana", *SEALED)
    run(net, "proposal", "amend", motion, "--as", "ana", "--description", "It stays sealed")
    run(net, "proposal", "publish", motion, "--as", "ana")
    twin = elections.create(node, "ben", "schulze", "ABC")
    election = elections.create(node, "ben", "schulze", "ABC", privacy="sealed", title="Another")
    for number in motion, election:
        net.wait_state(number, "voting", seconds=120)

    def vote(cli, voter, choice):
        return cli("vote", str(public), choice, str(motion), choice, "--as", voter)

    vote(member, "ana", "against")
    cast = vote(member, "ana", "for")
    assert "any 3 of these 4 trustees" in cast.err
    vote(lambda *words: run(net, *words), "ben", "against")
    vote(member, "cho", "abstain")
    for number in twin, election:
        elections.vote(node, number, "ana", "C", "A", "B")
        member("election", "vote", str(number), "B", "C", "--as", "ben")
        elections.vote(node, number, "cho", "--none")
    check_concealed(net, member, motion, election)

    receipt = f"{context.folder}/receipt.json"
    run(net, "receipt", "get", cast.data["tx"], "--file", receipt)
    assert "but not its choice" in plain(net, "receipt", "verify", receipt)

    net.end_vote(election)
    for number in public, motion, twin, election:
        wait_decided(net, number)
    assert outcome(net, motion) == outcome(net, public)
    assert outcome(net, election) == outcome(net, twin)
    assert elections.show(node, election)["winners"]
    wait_proven(node)
    trustees = member("tally", str(motion)).data["trustees"]
    assert pick(trustees, "phase", "opened", "spoiled") == \
        {"phase": "ended", "opened": 3, "spoiled": 0}


def check_false_responses(net, number):
    with Liar(net.up["nodes"][0]["http"]) as liar:
        member = Member(net, liar.url)
        for change in {"vote_key": "58" + "66" * 31}, {"privacy": "public"}, {"trustees": None}:
            liar.lies["proposal.get"] = lambda answer, change=change: {**answer, **change}
            member("vote", str(number), "for", "--as", "ben", expect=6)
        liar.lies["tally.get"] = lambda answer: {**answer, "choices": {
            **answer["choices"], "for": answer["choices"]["hidden"]}}
        member("tally", str(number), expect=6)
        plain_ballot = net.cli("--socket", f"{net.folder}/none", "--data-dir", net.nodes[0].folder,
                               "vote", str(number), "for", "--as", "ben", "--dry-run",
                               "--nonce", "0").data["raw"]
        liar.lies["tally.get"] = lambda answer: {
            name: value for name, value in answer.items() if name != "privacy"}
        for words in (), ("--dry-run",):
            member("tx", "submit", plain_ballot, *words, expect=6)
        assert not [call for call in liar.heard if call[0].startswith("tx.")]
    assert "must be encrypted" in refusal(
        run(net, "tx", "submit", plain_ballot, "--public", expect=None))


def check_socket(net, number):
    """The socket returns a hidden tally with and without the parameter `hidden`."""
    for method in "proposal.get", "tally.get":
        for params in {}, {"hidden": True}:
            assert net.nodes[0].rpc(method, proposal=number, **params)["privacy"] == "sealed"


def check_offline(net, folder, number):
    path = pathlib.Path(folder, "form.json")

    def sign(form, *words, voter="ben"):
        path.write_text(json.dumps(form))
        return net.cli("--socket", f"{folder}/none", "--data-dir", net.nodes[0].folder, "vote",
                       str(number), "against", "--as", voter, "--dry-run", "--nonce", "0", *words)

    form = run(net, "proposal", "show", number, "--voter", "ben").data
    saved = "--definition", str(path)
    for change, message in (
            ({"proofs": []}, "does not prove the proposal"),
            ({"proofs": [{**form["proofs"][0], "certificate": None}]}, "is not certified"),
            ({"accounts_hash": "00" * 32}, "this network's genesis")):
        assert message in refusal(sign({**form, **change}, *saved))
    assert "another voter" in refusal(sign(form, *saved, voter="cho"))
    assert "one --definition for each" in refusal(sign(form, *saved, *saved))
    assert "does not prove its key" in refusal(
        sign(run(net, "proposal", "show", number).data, *saved))
    unencrypted = sign(form).data["raw"]
    for words in (), ("--dry-run",):
        assert "is not encrypted; nothing was sent" in refusal(
            run(net, "tx", "submit", unencrypted, *words, expect=None))
    assert "is not encrypted" in refusal(Member(net)("tx", "submit", unencrypted, expect=None))
    # Only the proven key counts.
    signed = sign({**form, "vote_key": "58" + "66" * 31}, *saved).data
    assert signed["ballots"][0]["vote_key"] == form["vote_key"]
    run(net, "tx", "submit", signed["raw"])


def cast_noise(net, number, voter):
    """Cast a ciphertext with a valid proof and a random plaintext; see hidden-votes.md 3.2."""
    def point(scalar):
        return wallet.encode_point(wallet.multiply(scalar, wallet.BASE))

    def sha(text):
        return hashlib.sha256(text.encode()).digest()

    shown, account = (run(net, *words).data for words in (("proposal", "show", number),
                                                          ("voter", "show", voter)))
    its_id, key = bytes.fromhex(shown["id"]), bytes.fromhex(shown["vote_key"])
    index = account["index"].to_bytes(4, "big")
    fingerprint = base64.b64encode(sha(json.dumps({
        "version": 1, "description": "bcai-gov/1", "name": shown["id"], "group": "Ed25519",
        "public_key": key[::-1].hex(), "questions": [{"type": "NonHomomorphic", "value": {
            "answers": [str(n) for n in range(1, 31)], "question": "ballot"}}],
        "uuid": shown["id"][:16].replace("0", "z")}, separators=(",", ":")))).decode().rstrip("=")
    credential = point(int.from_bytes(hashlib.blake2b(
        its_id + index, key=b"bcai-gov/credential/1").digest(), "little") % wallet.ORDER)
    a, b, commitment = point(2), point(3), point(5)
    challenge = int.from_bytes(sha("raweg|{}|{}|{},{},{}|{}".format(
        fingerprint, *(each[::-1].hex() for each in (credential, key, a, b, commitment)))),
        "big") % wallet.ORDER
    proof = b"".join((scalar % wallet.ORDER).to_bytes(32, "little")
                     for scalar in (challenge, 5 - 2 * challenge))
    ballot = wallet.ballot(number, 4, its_id=its_id) + \
        wallet.field_bytes(6, key + index + a + b + proof)
    signer = raw_peer.key_from_file(f"{net.keys}/{voter}.key")
    body = wallet.tx_body(signer.public, int(account["nonce"]),
                          wallet.field_bytes(14, wallet.field_bytes(1, ballot)))
    genesis = bytes.fromhex(net.nodes[0].status()["genesis_hash"])
    run(net, "tx", "submit", wallet.signed_tx(signer, genesis, body).hex())


@pytest.mark.core
def test_sealed_ballots_never_leave_unencrypted(context):
    net = start(context, "standard.privacy=2", "office.privacy=2", office="Board seats=1")
    number = submit(net)
    assert net.wait_state(number, "voting", seconds=120)["privacy"] == "sealed"
    wait_proven(net.nodes[0])
    check_false_responses(net, number)
    check_socket(net, number)
    check_offline(net, context.folder, number)
    assert "a reason would be public" in refusal(
        run(net, "vote", number, "for", "--as", "ana", "--reason", "Cheap", expect=None))
    assert f"the trustee {label(net.nodes[0])} alone can read" in \
        run(net, "vote", number, "for", "--as", "ana").err
    for words, message in (
            (("proposal", "submit", "--privacy", "secret"), "secret"),
            (("proposal", "submit", "--privacy", "public"), "does not permit public"),
            (("election", "create", "--method", "meek", *SEALED,
              *(f"--option={n}x" for n in range(39))), "the limit is 38")):
        assert message in refusal(run(net, *words, "--as", "ana", "--title", "T", expect=None))
    called = run(net, "office", "elect", "Board", "--as", "ana", "--title", "Board", *SEALED)
    assert "can list 232 candidates" in called.err
    draft = submit(net, "--draft", title="Later")
    assert "have not generated a key" in refusal(
        run(net, "vote", draft, "for", "--as", "ana", expect=None))

    cast_noise(net, number, "cho")
    net.end_vote(number)
    wait_decided(net, number)
    wait_proven(net.nodes[0])
    assert [(row["name"], row["choice"], row.get("spoiled"))
            for row in Member(net)("vote", "list", str(number)).data] == \
        [("ben", "against", None), ("ana", "for", None), ("cho", "abstain", True)]
    assert "spoiled   1 ballot" in plain(net, "tally", str(number))
    assert re.search(r"cho .* spoiled", plain(net, "vote", "list", str(number)))


@pytest.mark.core
def test_expired_vote_names_its_cause(context):
    net = start(context)
    node = net.nodes[0]
    number = submit(net, *SEALED)
    net.wait_state(number, "voting", seconds=120)
    run(net, "vote", number, "for", "--as", "ben")
    pathlib.Path(node.folder, "keys", f"trustee-{number}.seed").chmod(0o644)  # unusable, but not lost
    net.end_vote(number)
    text = plain(net, "tally", str(number))
    assert "DECRYPTING" in text and f"awaited   {label(node)}" in text, text
    assert "Ballots are being counted" in Listener(node).get("/api/feed.atom").body.decode()
    height = invariants.height_everywhere([node])
    net.move_on(8 * 86400)
    net.wait_state(number, "expired")
    text = plain(net, "proposal", "show", str(number))
    assert "did not decrypt" in text and f"absent    {label(node)}" in text, text
    assert "approval hidden" in text
    assert "did not decrypt" in refusal(run(net, "wait", "proposal", number, "passed", expect=6))
    assert run(net, "proposal", "list", "--state", "decided").data == []
    event = run(net, "watch", "proposal", "--from", height + 1, "--count", 1).data
    assert (event["reason"], event["account"]) == ("trustee absent", node.node_id)


def without_chance(value):
    """Keep only the sizes of random bytes, and drop times and heights."""
    text = value if isinstance(value, str) else json.dumps(value)
    text = re.sub(r"[0-9a-f]{32,}|[0-9a-f]{6}…[0-9a-f]{4}", lambda m: f"<{len(m[0])}>", text)
    return re.sub(r'("(\w*_ms|\w*height|position)": ?)"?\d+"?', r"\1", text)


def peer_sizes(context, node, sent):
    """The sizes of the batches in which peers receive those transactions."""
    sizes = []
    for tx in (node.rpc("tx.get", tx=tx) for tx in sent):
        with raw_peer.RawPeer(context, node, wallet.Key()) as peer:
            batch, = (each for each in peer.fetch_batches(int(tx["height"]))
                      if bytes.fromhex(tx["raw"]) in each)
        sizes.append(len(batch))
    return sizes


def exported_tables(net, pg):
    """The rows of the PostgreSQL export, without blocks, times and heights."""
    pg.sql("DROP SCHEMA IF EXISTS bcai CASCADE")
    run(net, "export", "postgres", "--once")
    tables = {
        f"table {name}": sorted(
            without_chance({column: value for column, value in row.items()
                            if not re.search("_at$|height|^time$", column)})
            for row, in pg.rows(f"SELECT row_to_json(t) FROM {name} t")
            if row.get("type") not in ("block", "checkpoint"))
        for name, in pg.rows("SELECT tablename FROM pg_tables WHERE schemaname = 'bcai'")
        if name != "blocks"}
    assert tables["table ballots"]
    return tables


def observe(context, mode, choice, marks, pg=None):
    """Everything that an observer gets before the end of a motion and an election."""
    net = start(context, "standard.privacy=7", preset="members")
    node = net.nodes[0]
    run(net, "delegate", "set", "ben", "--as", "dev")
    motion = submit(net, "--privacy", mode)
    net.wait_state(motion, "voting", seconds=120)
    election = elections.create(node, "ana", "meek", "ABC", "--privacy", mode)
    net.wait_state(election, "voting", seconds=120)
    first = node.height()
    sent = [run(net, "vote", motion, choice, "--as", "ben").data["tx"],
            elections.vote(node, election, "ben", *marks)["tx"]]
    seen = {command: run(net, *command.split()).data for command in (
        "proposal list", "voter ballots ben", "voter agenda ben", "alerts", "election show 2",
        "voter agenda dev", "voter power dev 1", "stats",
        *(f"{name} {number}" for number in (motion, election)
          for name in ("proposal show", "tally", "vote list", "voter ballot ben")))}
    seen["transactions"] = [run(net, "tx", "show", tx).data for tx in sent]
    ballots = 2 if mode == "secret" else 1
    seen["events"] = run(net, "watch", "ballot", "--from", first, "--count", 2 * ballots).out
    seen["sizes"] = [len(node.rpc("tx.get", tx=tx)["raw"]) for tx in sent]
    seen["peer sizes"] = peer_sizes(context, node, sent)
    seen.update(exported_tables(net, pg) if pg else {})
    seen["exports"] = [refusal(run(net, *words, election, expect=None))
                       for words in (("election", "export"), ("vote", "anonymous"))]
    listener = Listener(node)
    seen["feed"] = re.sub(r"\d+", "0", without_chance(listener.get("/api/feed.atom").body.decode()))
    seen["metrics"] = [line for line in plain(net, "monitor", "metrics").splitlines()
                       if re.match(r"\w*(proposal|ballot)", line) and "seconds" not in line]
    seen["log"] = sorted({re.sub(r"\d+", "0", without_chance(line))
                          for line in node.log().splitlines()
                          if re.search("proposal|ballot", line)})
    assert seen["metrics"] and seen["tally 1"]["choices"]["hidden"]["voters"] == ballots
    net.down()
    return {name: without_chance(value) for name, value in seen.items()}


@pytest.mark.parametrize("mode", ["sealed", "secret"])
def test_opposite_choices_look_the_same(context, mode):
    assert observe(context, mode, "for", "ABC") == observe(context, mode, "against", ["--none"])


@pytest.mark.slow
@pytest.mark.parametrize("mode", ["sealed", "secret"])
def test_opposite_choices_look_the_same_in_postgres(context, mode):
    with Postgres(context.folder) as pg:
        assert observe(context, mode, "for", "ABC", pg) == \
            observe(context, mode, "against", ["--none"], pg)


def test_sealed_vote_in_postgres(context):
    with Postgres(context.folder) as pg:
        net = start(context)
        number = submit(net, *SEALED)
        net.wait_state(number, "voting", seconds=120)
        run(net, "vote", number, "against", "--as", "ben")

        def exported():
            run(net, "export", "postgres", "--once")
            return pg.value("SELECT concat_ws(' ', privacy, trustees ->> 'phase', voters, choice,"
                            " would_pass, weight_for, spoiled) FROM proposals JOIN ballots"
                            " USING (proposal)")

        assert exported() == "sealed keyed 1 hidden f"
        net.end_vote(number)
        wait_decided(net, number)
        wait_until("the opened ballot", 60, lambda: exported() == "sealed ended 1 against f 0 f")


def test_older_network_permits_sealed_votes_by_a_proposal(context):
    net = start(context, "protocol=9", "halt.min_ms=31536000000")
    node = net.nodes[0]

    def decide(kind, action, is_done):
        number = submit(net, "--type", kind, "--action", action)
        net.wait_state(number, "voting")
        net.vote([str(number), "for"], [name for name, _, _ in VOTERS])
        net.end_vote(number)
        net.step_until(action, 7200, is_done)

    def modes(cli):
        return next(row["value"] for row in cli("params").data if row["name"] == "standard.privacy")

    decide("technical", f"upgrade 10 {BUILD} {node.height() + 20}",
           lambda: node.rpc("network.get")["protocol"] == 10)
    assert "standard.privacy does not permit sealed" in refusal(
        run(net, "proposal", "submit", "--as", "ana", "--title", "T", *SEALED, expect=None))
    wait_proven(node)
    assert modes(Member(net)) == "1"
    decide("parameter", "parameter standard.privacy=3", lambda: modes(node.cli) == "3")
    net.wait_state(submit(net, *SEALED), "voting", seconds=120)


@pytest.mark.core
def test_load_encrypts(context):
    net = start(context, "proposal.max_open=64")
    figures = net.cli("load", "--network", net.folder, "--clients", "2", "--txs", "2",
                      "--ballots-per-tx", "8", *SEALED, expect=0).data
    assert (figures["finalised"], figures["refused"]) == (2, 0)
    assert run(net, "tally", 1).data["choices"]["hidden"]["voters"] == 2
