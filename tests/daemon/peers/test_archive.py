"""Nodes that lack older blocks and fetch them from peers on demand."""

import contextlib
import os
import pathlib
import shutil
import signal
import subprocess

import pytest

from lib.assertions import expect, expect_in
from lib.clock import Clock
from lib.club import LONG_EPOCH, cooperative
from lib.daemon import Daemon
from lib.joining import Joiner, address, certified
from lib.network import CommandLine, Rpc, all_rows, refuses, wait_until
from lib.output import label, short_key
from lib.payments import Payments, network as chain_network
from lib.token_power import STEPPED, Token, Wallet, start_network, token_chain

pytestmark = pytest.mark.idle

PARAMS = ["standard.voting_ms=600000"]
REFUSED, NOT_FOUND = 1, 5
NO_ID = "ab" * 32
OF_BLOCKS = ["block", "tx", "proposal", "ballot", "deposit"]


class Guest(Daemon):
    """A node that joined by state sync."""

    def __init__(self, context, folder):
        super().__init__(context, folder)
        self.line = CommandLine(context.build)

    def cli(self, *words, **options):
        return self.line.cli("--socket", self.socket, *words, **options)

    def meet(self, count):
        wait_until(f"{count} peers", 60, lambda: self.rpc("node.status")["peers"] == count)


class Liar(Daemon):
    """A dishonest archive that replaces a stopped node: see bad_archive.c."""

    program = "tests/daemon/programs/bad-archive"

    def __init__(self, context, node, lie=""):
        self.how = pathlib.Path(node.folder + ".how")
        self.how.write_text(lie)
        self.environment = {"BCAI_BAD_ARCHIVE": str(self.how)}
        super().__init__(context, node.folder, listen=None)


def history(net):
    """Finalise and return a few transactions. The first creates a proposal."""
    node = net.nodes[0]
    made = node.cli("proposal", "submit", "--as", "henry_dao", "--title", "Old", expect=0).data
    net.wait_state(made["proposal"], "voting")
    votes = net.vote([str(made["proposal"]), "for"], ["bob_dev", "alice_whale", "eve_researcher"])
    last = max(int(vote.data["height"]) for vote in votes)
    for each in net.nodes:
        wait_until("all is certified", 60, lambda each=each: int(
            each.rpc("checkpoint.get")["height"]) >= last)
    return [node.rpc("tx.get", tx=row["tx"]) for row in [made, *(vote.data for vote in votes)]]


def join(context, nodes):
    """Join by state sync. Returns the new directory and the snapshot's
    height."""
    joiner = Joiner(context, nodes[0])
    certified(nodes[0])
    return joiner.folder("guest"), int(joiner.join("guest", nodes).data["snapshot"]["height"])


def events(node, first, last):
    """The events from block `first` up to the first event of block `last`."""
    told = []
    with Rpc(node.socket) as connection:
        connection.call("events.subscribe", from_height=first, types=OF_BLOCKS)
        while not told or int(told[-1]["height"]) < last:
            told.append(connection.read_line()["params"]["event"])
    return told


def agreed(answer):
    """A response without its certificate, because nodes may have different
    valid certificates."""
    return {name: value for name, value in answer.items()
            if name not in ("final_height", "weight", "signatures")}


def alike(guest, node, *words):
    expect(" ".join(words), guest.cli(*words)[:2], node.cli(*words)[:2])


def found(node, tx):
    """Retry, because a second peer's confirmation may arrive too late at
    first."""
    return wait_until("it is found", 60, lambda: node.rpc("tx.get", tx=tx), 0.2)


def proves_outcome(node, tx):
    file = pathlib.Path(node.folder + ".receipt")
    file.write_bytes(bytes.fromhex(node.rpc("receipt.get", tx=tx)["receipt"]))
    genesis = os.path.join(node.folder, "genesis.json")
    done = node.cli("receipt", "verify", str(file), "--genesis", genesis)
    has_outcome = done.data["result"] is not None
    expect("the exit code", done.code, 0 if has_outcome else 6)
    return has_outcome


def test_archive_same_responses(context):
    """A node that joined by state sync returns the same older blocks,
    transactions, receipts, checkpoints and events as a node with all
    blocks."""
    net = context.network(validators=1, params=PARAMS)
    node, = net.nodes
    txs = history(net)
    folder, base = join(context, net.nodes)
    fresh = node.cli("vote", "1", "for", "--as", "henry_dao", expect=0).data
    last = int(fresh["height"])
    with Guest(context, folder) as guest:
        wait_until("it follows", 60, lambda: guest.rpc("tx.get", tx=fresh["tx"]))
        again = ["tx", "submit", txs[1]["raw"]]
        wait_until("a refusal names the block", 60,
                   lambda: guest.cli(*again)[:2] == node.cli(*again)[:2], 0.2)
        heights = [{"height": height} for height in range(last, 0, -1)] * 8
        with Rpc(guest.socket) as one, Rpc(node.socket) as other:
            expect("blocks, asked for at once", *(
                [agreed(block) for block in each.call_many("block.get", heights)]
                for each in (one, other)))
        for tx in [row["tx"] for row in txs] + [NO_ID, txs[0]["tx"][:32] + NO_ID[32:]]:
            alike(guest, node, "tx", "show", tx)
            alike(guest, node, "receipt", "get", f"{tx[:6]}…{tx[-4:]}")
        for digit in "0123456789abcdef":
            expect("ids", pages(guest, digit), pages(node, digit))
        for height in range(1, base + 1):
            alike(guest, node, "checkpoint", str(height))
        alike(guest, node, "block", node.rpc("block.get", height=1)["hash"][:12] + "…")
    with Guest(context, folder) as guest:
        guest.meet(1)
        expect("events", events(guest, 1, last), events(node, 1, last))
        alike(guest, node, "watch", *OF_BLOCKS, "--from", "1.1", "--count", "5")


def test_archive_pruned(context):
    """A validator returns the same responses after pruning as before."""
    net = context.network(validators=2, params=[*PARAMS, "consensus.heartbeat_ms=500"])
    archive, node = net.nodes
    txs = history(net)
    last = node.height()
    before = events(node, 1, last)
    node.stop()
    node.start(environment={"BCAI_GOVD_KEEP": "1s"})

    def has_pruned():
        node.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0)
        return int(node.rpc("db.stats")["pruned_height"]) >= last
    wait_until("they are pruned", 120, has_pruned, 1)
    expect("events", events(node, 1, last), before)
    for row in txs:
        expect("a transaction", node.rpc("tx.get", tx=row["tx"]), row)
        alike(node, archive, "receipt", "get", row["tx"][:12])
        alike(node, archive, "block", row["height"])


def pages(node, begins):
    return all_rows(node.rpc, "tx.find", "txs", begins=begins, limit=1)


def test_archive_unavailable(context):
    """While its only archive is unavailable, a node reports which blocks it
    has, which it searched and which peers may have more; it recovers when
    the archive returns."""
    net = context.network(validators=1, params=PARAMS)
    node, = net.nodes
    old = history(net)[0]
    folder, base = join(context, net.nodes)
    who = f"peers that may have it: {label(node)} at {address(node).partition('@')[2]}"
    searched = f"only heights from {base + 1} were searched"
    with Guest(context, folder) as guest:
        guest.meet(1)
        wait_until("it is ready", 60, lambda: guest.rpc("node.ready")["ready"])
        node.signal(signal.SIGSTOP)
        with Rpc(guest.socket) as connection:
            for _ in range(20):
                connection.send("tx.submit", tx=old["raw"])
            for _ in range(257):
                connection.send("block.get", height=1)
            expect("rejections use no reader slot and do not wait for the archive",
                   sorted(connection.read_line()["error"]["data"]["name"] for _ in range(21)),
                   ["busy"] + ["replay"] * 20)
            expect_in(who, connection.read_line()["error"]["message"])
        node.kill()
        guest.meet(0)
        refuses(guest.cli, [
            (["block", "1"], NOT_FOUND, f"has blocks from height {base + 1},"),
            (["checkpoint", "1"], NOT_FOUND, who),
            (["watch", "--from", "1"], NOT_FOUND, who),
            (["tx", "show", old["tx"]], NOT_FOUND, searched),
            (["receipt", "get", old["tx"][:8]], NOT_FOUND, searched),
            (["block", NO_ID], NOT_FOUND, "no recent block"),
            (["tx", "submit", old["raw"]], REFUSED, searched)])
        node.start()
        expect("with the archive", found(guest, old["tx"]), old)
    node.stop()
    with Liar(context, node, "bare"), Guest(context, folder) as guest:
        guest.meet(1)
        expect("when nobody has the checkpoint", proves_outcome(guest, old["tx"]), False)


def test_archive_liar(context):
    """A validator that sends false data about older blocks is named in the log,
    and the next peer supplies the data."""
    net = context.network(params=PARAMS)
    old = history(net)[0]
    folder, _ = join(context, net.nodes)
    with Guest(context, folder) as guest:
        guest.meet(4)
        own = int(guest.rpc("node.status")["node_id"], 16)
    first, second, *_ = sorted(net.nodes, key=lambda node: int(node.node_id, 16) ^ own)
    oldest = next(height for height in map(str, range(1, second.height() + 1))
                  if second.cli("checkpoint", height).code == 0)
    first.stop()
    with Liar(context, first) as liar:
        for lie, blame in [("code", "results that do not match their checkpoint"),
                           ("uncertified", "differ from those of the validators"),
                           ("account", "differ from those of the validators"),
                           ("proposal", "differ from those of the validators"),
                           ("events", "differ from those of the validators"),
                           ("batch", "a transaction batch that its block does not list"),
                           ("place", "a location that does not contain the transaction"),
                           ("checkpoint", "a checkpoint without a valid certificate"),
                           ("bare", None),
                           ("slow", None),
                           ("denial", None)]:
            liar.how.write_text(lie)
            with Guest(context, folder) as guest:
                guest.meet(4)
                expect(lie, found(guest, old["tx"]), old)
                expect(f"the receipt after {lie}", proves_outcome(guest, old["tx"]), True)
                expect(f"the checkpoint after {lie}", *(
                    agreed(each.cli("checkpoint", oldest, expect=0).data) for each in (guest, second)))
            # The log is complete only after the node has stopped.
            named = [line for line in guest.text().splitlines()
                     if "sent invalid data for height" in line]
            expect(f"a liar of {lie}", bool(named), bool(blame))
            for line in named:
                expect_in(label(first), line)
                expect_in(blame, line)
        # A request that is repeated just as its refusal is sent is served twice.
        stalled = {line for line in liar.text().splitlines() if "stalling" in line}
        expect(f"different requests to the slow peer, {stalled}", len(stalled), 1)


def test_archive_dissent(context):
    """A node rejects an observer's data that conflicts with a validator's."""
    net = context.network(observers=1, params=PARAMS)
    old = history(net)[0]
    validator, *_, stranger = net.nodes
    folder, _ = join(context, net.nodes)
    for node in net.nodes:
        node.stop()
    with Liar(context, validator, "witness"), Liar(context, stranger, "proposal") as liar:
        def is_refused():
            with Guest(context, folder) as guest:
                guest.meet(2)
                return guest.cli("block", old["height"])[0] == NOT_FOUND
        wait_until("the validator is heard in time", 30, is_refused)
        liar.how.write_text("")
        wait_until("accepted when they agree", 30, lambda: not is_refused())


def test_archive_one_source(context):
    """Data that no root covers and too few validators confirm is marked with
    its source, and transaction results are never accepted on that basis."""
    net = context.network(validators=1, observers=1, params=PARAMS)
    validator, source = net.nodes
    old = history(net)[0]
    folder, base = join(context, net.nodes)
    mark = {"told_by": source.node_id}
    validator.stop()
    with Guest(context, folder) as guest:
        guest.meet(1)
        expect("marked", guest.rpc("tx.get", tx=old["tx"]), old | mark)
        expect_in("the proposal number is not verified", subprocess.check_output(
            [os.path.join(context.build, "bcai-gov"), "--socket", guest.socket,
             "tx", "show", old["tx"]], text=True, timeout=60))
        expect("events", events(guest, 1, base), [row | mark for row in events(source, 1, base)])
        alike(guest, source, "receipt", "get", old["tx"])
        peer = f"peer {short_key(source)}"
        refuses(guest.cli, [
            (["tx", "show", NO_ID], NOT_FOUND, f"the unverified response of {peer}"),
            (["tx", "show", NO_ID[:12]], NOT_FOUND, f"{peer}, whose response is not verified")])
    source.stop()
    with Liar(context, source) as liar:
        for lie in ("uncertified", "events"):
            liar.how.write_text(lie)
            with Guest(context, folder) as guest:
                guest.meet(1)
                refuses(guest.cli,
                        [(["block", old["height"]], NOT_FOUND, "no connected peer supplied")])
        liar.how.write_text("account")
        with Guest(context, folder) as guest:
            guest.meet(1)
            refuses(guest.cli, [(["block", old["height"]], NOT_FOUND, "too few validators confirmed")])
            expect("a transaction does not depend on the false account",
                   guest.rpc("tx.get", tx=old["tx"]), old | mark)


def check_old_transactions(context, net, sent, needs_validator):
    """Read the transactions on a node that joins later: with the validator and
    the observer as peers, and then with only the observer."""
    validator, source = net.nodes
    folder, base = join(context, [validator])
    assert base >= max(int(each["height"]) for each in sent)
    for peers in (2, 1):
        if peers == 1:
            certified(source)
            validator.stop()
        with Guest(context, folder) as guest:
            guest.meet(peers)
            for each in sent:
                words = ["block", each["height"]]
                if peers == 1 and needs_validator:
                    refuses(guest.cli, [(words, NOT_FOUND, "too few validators confirmed")])
                else:
                    expect("the block", agreed(guest.cli(*words).data),
                           agreed(source.cli(*words).data))
                assert proves_outcome(guest, each["tx"])
        assert "sent invalid data" not in guest.text()


def test_archive_pending_key(context):
    """The ballots of a pending and of a rejected key have receipts on a node
    without their blocks, and the peer that supplies them is not penalised."""
    club = cooperative(context, params=["members.protection=1", LONG_EPOCH], observers=1)
    motion = club.open_vote()
    ballots = []
    for name in ("cho", "dev"):
        request = club.members("recover", name, "--new-key", f"{name}2")["request"]
        club.members("recover", request, "--as", "ana")
        ballots.append(club.run("vote", motion, "for", "--as", f"{name}2"))
    club.members("object", 1, "--as", "cho")
    check_old_transactions(context, club.net, ballots, needs_validator=False)


def test_archive_forgotten_key(context):
    """The same for a holder's first key, which nine later keys have displaced."""
    holder = Wallet("ada")
    with token_chain(context) as chain:
        token = Token(chain)
        token.fund(holder, 1000)
        chain.finalise()
        chain.finalise()
        net = start_network(context, token, params=[*STEPPED, LONG_EPOCH], observers=1,
                            clock=Clock(context).for_all_processes())
        node, wallet = net.nodes[0], holder.save(net)
        wait_until("the token is read", 60, lambda: node.rpc("power.get")["reading"])
        node.cli("power", "link", "first", "--evm", wallet, expect=0)
        poll = node.cli("proposal", "submit", "--title", "Poll", "--as", "first", expect=0).data
        for number in range(9):
            net.move_on(4 * 3600)
            node.cli("power", "link", f"key{number}", "--evm", wallet, expect=0)
        check_old_transactions(context, net, [poll], needs_validator=True)


@pytest.mark.slow
def test_archive_retry(context):
    """A validator that restarted from a state snapshot fetches the signatures
    of a lost chain batch and an older anchor's checkpoint from its peers. It
    reports which peers may have them, and searches past a block that no peer
    supplies."""
    net = chain_network(context)
    pay = Payments(net)
    other, node = net.nodes[:2]
    first = pay.main.rpc("eth_blockNumber")
    pay.done(pay.queued())
    folder, _ = join(context, [other])
    node.stop()
    for name in ("db", "snapshots"):
        shutil.rmtree(os.path.join(node.folder, name), ignore_errors=True)
        shutil.move(os.path.join(folder, name), node.folder)
    node.start()
    pay.main.rpc("anvil_reorg", int(pay.main.rpc("eth_blockNumber"), 16) - int(first, 16), [])
    wait_until("the node reports the lost chain batches", 90, lambda: "the chain lost finalised batches" in (
        node.rpc("chain.status")[0]["problem"] or ""), 0.5)
    batch = [str(pay.main.id), "0"]

    def lacks():
        return "peers that may have it" in str(node.cli("execution", "show", *batch, expect=0).data)
    others = [each for each in net.nodes if each is not node]
    for each in others:
        each.stop()
    with contextlib.ExitStack() as stack:
        liars = [stack.enter_context(Liar(context, each, "witness")) for each in others]
        for liar in liars:
            wait_until("it is back", 60, lambda liar=liar: liar.rpc("node.status")["peers"] == 3)
        node.cli("execution", "retry", *batch, expect=0)
        wait_until("the node lists peers that may have the signatures", 60, lacks, 0.2)
        liars[0].how.write_text("gap")
        wait_until("it has the signatures", 60, lambda: not lacks(), 0.2)
    for each in others:
        each.start(ready=False)
    for each in net.nodes:
        each.wait_ready()
    pay.done(pay.queued())
    anchor = min(int(row["height"]) for row in node.rpc("anchor.list")["anchors"])
    expect("the anchor's checkpoint",
           node.cli("anchor", "get", str(anchor), expect=0).data["checkpoint"]["state_root"],
           other.rpc("checkpoint.get", height=anchor)["state_root"])
