"""Multi-ballot transactions that carry one hash in place of the proposal ids."""

import json
import pathlib

import pytest

from lib import wallet
from lib.app import PARAMS, WARNING, App, open_vote, run
from lib.assertions import expect_equal
from lib.basics import wait_until
from lib.modules import LOAD
from lib.network import CommandLine
from lib.receipts import check_receipt

# A browser takes many times as long on a busy machine. Each wait has its own limit.
pytestmark = pytest.mark.timeout(900)
# Eight ballots are the minimum for a hash. The order is deliberately not ascending.
NUMBERS = [8, 1, 2, 3, 4, 5, 6, 7]


def open_votes(context, *params):
    """Return a network with eight open votes, and the proposal ids of NUMBERS."""
    net = context.network(validators=1, voters=[("ana", 200000, 0)],
                          params=[*PARAMS, *params])
    for number in sorted(NUMBERS):
        open_vote(net, "ana", f"Roof {number}")
    return net, [net.nodes[0].rpc("proposal.get", proposal=number)["id"]
                 for number in NUMBERS]


def paper(numbers=NUMBERS):
    return ["vote", *(word for number in numbers for word in (str(number), "for")),
            "--as", "ana"]


def hash_of(ids):
    return wallet.ids_hash(map(bytes.fromhex, ids)).hex()


def named(content):
    """Return the ids hash and the individual proposal ids of a vote transaction."""
    return content.get("ids_hash"), [
        ballot["id"] for ballot in content["ballots"] if ballot.get("id")]


def pinned(ids):
    return [word for each in ids for word in ("--id", each)]


def sign_offline(net, ids, *network):
    return net.cli(*paper(), *pinned(ids), "--dry-run",
                   "--nonce", "40", *network, "--socket",
                   str(pathlib.Path(net.folder, "nobody")), expect=0).data


def genesis_of(net):
    return "--genesis", str(pathlib.Path(net.nodes[0].folder, "genesis.json"))


def submit(net, signed, expect):
    return net.nodes[0].cli("tx", "submit", signed["raw"], expect=expect)


def test_ids_hash_signed(context):
    """A transaction with eight ballots carries a hash of the proposal ids, its receipt
    verifies, and a wrong hash is rejected."""
    net, ids = open_votes(context)
    node, hashed = net.nodes[0], (hash_of(ids), [])
    genesis = node.status()["genesis_hash"]
    expect_equal("seven", named(run(net, *paper(NUMBERS[:7]), "--dry-run")),
                 (None, ids[:7]))
    tx = run(net, *paper())["tx"]
    expect_equal("the transaction", named(run(net, "tx", "show", tx)), hashed)

    path = pathlib.Path(context.folder, "receipt.json")

    def certified():
        run(net, "receipt", "get", tx, "--file", path)
        return check_receipt(json.loads(path.read_text()),
                             bytes.fromhex(genesis))[2] == 0
    wait_until("a checkpoint has the result", 120, certified)
    proven = run(net, "receipt", "verify", path, "--genesis-hash", genesis)
    expect_equal("the receipt", named(proven["content"]), hashed)
    for pins, code in (ids, 0), (ids[::-1], 6), (ids[:7], 3):
        net.cli("receipt", "verify", str(path), "--genesis-hash", genesis,
                *pinned(pins), expect=code)
    expect_equal("by HTTP", named(net.cli(
        *paper(), "--dry-run", "--node", net.up["nodes"][0]["http"],
        *genesis_of(net), expect=0).data), hashed)

    expect_equal("by the network's hash alone",
                 named(sign_offline(net, ids, "--genesis-hash", genesis)), (None, ids))
    refused = submit(net, sign_offline(net, ids[::-1], *genesis_of(net)), 1)
    expect_equal("other ids", "other_proposal" in refused.out + refused.err, True)
    signed = sign_offline(net, ids, *genesis_of(net))
    expect_equal("by the genesis", named(signed), hashed)
    submit(net, signed, 0)


def test_ids_hash_version_7(context):
    """On protocol version 7, each ballot carries its own proposal id."""
    net, ids = open_votes(context, "protocol=7")
    tx = run(net, *paper())["tx"]
    expect_equal("the transaction", named(run(net, "tx", "show", tx)), (None, ids))
    expect_equal("offline", named(sign_offline(net, ids, *genesis_of(net))),
                 (None, ids))


def test_ids_hash_load(context):
    """`load` uses the ids hash in the same way as `vote`."""
    here = CommandLine(context.build)
    folder = pathlib.Path(context.folder, "measured")

    def ask(*words):
        return here.cli("--data-dir", str(folder / "node0"), *words, expect=0).data
    here.cli("load", "--validators", "1", "--clients", "1", "--txs", "1",
             "--ballots-per-tx", "8", "--dir", str(folder), expect=0)
    voter = ask("vote", "list", "1")[0]["account"]
    shown = ask("tx", "show", ask("voter", "ballot", voter, "1")["tx"])
    ids = [ask("proposal", "show", str(ballot["proposal"]))["id"]
           for ballot in shown["ballots"]]
    expect_equal("the transaction", named(shown), (hash_of(ids), []))
    here.cli("testnet", "down", "--dir", str(folder), "--remove", expect=0)


def send_from_browser(app, net):
    """Vote in the browser. Return the transaction id and two receipt pages, with the
    proposal texts in ballot order and in reverse order."""
    app.run(LOAD)
    tx, hashes, *pages = app.run("""const [file, numbers] = args;
        const key = await keyFromSeed(await readKeyFile(fromHex(file), ""));
        const read = await Promise.all(numbers.map((n) => client.proposal(n)));
        const ballots = read.map(({ proposal, id }) => ({ proposal, id, choice: "for" }));
        const { tx } = await client.send(key, { vote: { ballots } });
        const hashOf = async (count, protocol) => {
            const sender = client.senders.get(key.account);
            sender.client = Object.create(client,
                { protocol: { value: protocol }, refresh: { value: () => null } });
            const { raw } = await sender.sign(
                { vote: { ballots: ballots.slice(0, count) } }, false);
            const { body } = await checkSignedTx(fromHex(raw), fromHex(client.genesisHash));
            return decodeBody(body).payload.vote.ids_hash;
        };
        const receipt = await client.receipt(tx);
        return [tx, [await hashOf(7, 8), await hashOf(8, 7)],
            await receiptPage(receipt.file, { proposals: read }),
            await receiptPage(receipt.file, { proposals: read.toReversed() })]""",
        pathlib.Path(net.keys, "ana.key").read_bytes().hex(), NUMBERS)
    expect_equal("of seven ballots, and in version 7", hashes, [None, None])
    return tx, pages


@pytest.mark.slow
def test_ids_hash_browser(context):
    """The web app sends the ids hash, and neither the app nor a saved receipt page
    shows proposal texts that do not match the hash."""
    net, ids = open_votes(context)
    with App(context, net) as app:
        app.go("/")
        tx, (good, reordered) = send_from_browser(app, net)
        expect_equal("the transaction", named(run(net, "tx", "show", tx)),
                     (hash_of(ids), []))
        wait_until("a checkpoint has the result", 120, lambda: app.run(
            "return (await client.receipt(args[0])).proven.code === 0", tx))
        app.go(f"/receipt/{tx}")
        app.says("Roof 8", "Roof 7")
        app.lie("proposal.get", """if (answer.proposal === 3) {
            answer.title = "Cellar";
            answer.id = proposalId(answer, client.genesisHash); }""")
        app.go(f"/receipt/{tx}")
        app.says(WARNING)
        app.lacks("Cellar")
        for name, page, words, place in (("good", good, "Roof 8", "#content"),
                                         ("reordered", reordered, "not valid", "#verdict")):
            saved = pathlib.Path(context.folder, f"{name}.html")
            saved.write_text(page, "utf-8")
            app.open(saved.as_uri())
            app.wait_text(words, place)
        expect_equal("texts that it does not name", "Roof" in app.text(), False)
