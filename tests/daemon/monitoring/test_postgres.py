"""Tests of `export postgres` against a real PostgreSQL server that each test
starts.

An export that followed the node, or was killed and resumed, must equal a
fresh export made at the end. The fresh export must match the output of the
commands."""

import contextlib
import json
import os
import pathlib
import random
import shutil
import signal
import subprocess
import time

import pytest

from lib import evm, invariants
from lib.assertions import expect, expect_in
from lib.clock import Clock
from lib.club import BOARD, PARAMS, Club, cooperative, in_days
from lib.decisions import FRIEND
from lib.guide import PRESET, follow
from lib.network import Failure, refuses, wait_until
from lib.postgres import Postgres
from lib.pruning import Loaded, restart, stats

pytestmark = pytest.mark.idle

HISTORY = ["blocks", "transactions", "events", "ballot_history", "transfers"]
STATE = ["accounts", "account_keys", "register_acts", "proposals", "ballots", "delegations",
         "validators", "alerts", "council_acts", "executions", "parameters"]
ODD = "'); DROP TABLE ballots; -- \"q\" \\N \\u0000 \\. $1 %s {é, 票} 🗳"
EXPORT = "export", "postgres"


class Exporter:
    """An `export postgres` process that follows the node until it is
    stopped."""

    def __init__(self, context, *words):
        self.log = pathlib.Path(context.folder, "exporter.log")
        with self.log.open("w") as log:
            self.process = subprocess.Popen(
                [os.path.join(context.build, "bcai-gov"), *EXPORT, *words],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def __enter__(self):
        return self

    def __exit__(self, failed, *_):
        if self.process.returncode is None:
            self.process.terminate()
            if self.process.wait(60) and not failed:
                raise Failure(f"exit code {self.process.returncode}: {self.log.read_text()}")

    def wait(self, what, test):
        wait_until(what, 120, lambda: self.process.poll() is not None or test(), 0.2)
        if self.process.returncode is not None:
            raise Failure(f"the exporter ended before {what}: {self.log.read_text()}")

    def says(self, words):
        self.wait(f"it logs {words!r}", lambda: words in self.log.read_text())

    def level(self, pg, node, schema="bcai"):
        height = invariants.height_everywhere([node])
        self.wait(f"height {height} is exported", lambda: pg.value(
            "SELECT coalesce(state_height, -1) FROM export", schema) >= height)

    def kill(self):
        self.process.kill()
        expect(f"how it ended ({self.log.read_text()})", self.process.wait(), -signal.SIGKILL)


def once(node, *words):
    return node.cli(*EXPORT, "--once", "--timeout", "120", *words, expect=0).data


def differences(pg, schema, other, tables):
    """Return the rows that differ. History tables are compared up to the lower
    of the two schemas' heights."""
    top = (f" WHERE height <= (SELECT min(height) FROM (SELECT height FROM {schema}.export"
           f" UNION SELECT height FROM {other}.export) h)")
    return pg.rows(" UNION ALL ".join(
        f"SELECT '{a}.{table}' AS only_in, to_jsonb(r) FROM (SELECT * FROM {a}.{table}{where}"
        f" EXCEPT ALL SELECT * FROM {b}.{table}{where}) r"
        for table in tables for where in [top if table in HISTORY else ""]
        for a, b in ((schema, other), (other, schema))) + " LIMIT 6")


def same_as_fresh(pg, node, exporter=None, schema="bcai"):
    pg.sql("DROP SCHEMA IF EXISTS fresh CASCADE")
    once(node, "--schema", "fresh")
    if exporter:
        exporter.level(pg, node, schema)
    expect("rows that differ", differences(pg, schema, "fresh", HISTORY + STATE), [])


def numbers(row, *names):
    return [int(row[name]) for name in names]


def same_as_watch(pg, node):
    events = pg.rows("SELECT jsonb_strip_nulls(data || jsonb_build_object("
                     "'height', height::text, 'position', position, 'type', type, 'tx', tx,"
                     "'time_ms', (extract(epoch FROM time) * 1000)::bigint::text,"
                     "'account', account, 'proposal', proposal, 'amount', amount::text))"
                     " FROM events ORDER BY height, position")
    printed = node.cli("watch", *{row[0]["type"] for row in events}, "--from", "1", "--count",
                       str(len(events)), "--no-names", expect=0).out.splitlines()
    for (row,), line in zip(events, printed, strict=True):
        expect("an event", row, {name: value for name, value in json.loads(line).items()
                                 if name != "seq" and value is not None})


def same_as_commands(pg, node):
    def run(*words):
        return node.cli(*map(str, words), expect=0).data
    same_as_watch(pg, node)
    expect("the accounts", pg.rows(
        "SELECT account, name, stake, reputation, eligible FROM accounts ORDER BY 1"), sorted(
        [row["account"], row["name"], *numbers(row, "stake", "reputation"), row["eligible"]]
        for row in run("voter", "list", "--limit", 0)))
    expect("the proposals", pg.rows("SELECT proposal, title, state FROM proposals ORDER BY 1"),
           sorted([row["proposal"], row["title"], row["state"]]
                  for row in run("proposal", "list")))
    for number, *weights in pg.rows("SELECT proposal, weight_for, weight_against, weight_abstain"
                                    " FROM proposals WHERE tally IS NOT NULL"):
        choices = run("tally", number)["choices"]
        expect("a tally", weights, [int(choices[name]["weight"])
                                    for name in ("for", "against", "abstain")])
        expect("its voters", dict(pg.rows(
            f"SELECT choice, count(*) FROM ballots WHERE proposal = {number} GROUP BY 1")),
            {name: row["voters"] for name, row in choices.items() if row["voters"]})
    expect("tallies that their ballots do not give", pg.rows(
        "SELECT proposal FROM proposals p, jsonb_each(tally -> 'choices') c"
        " WHERE (c.value ->> 'direct')::numeric <> (SELECT coalesce(sum(weight), 0)"
        " FROM ballots b WHERE b.proposal = p.proposal AND choice = c.key)"), [])
    expect("ballots that are not the last of their history", pg.rows(
        "SELECT proposal, account, choice, reason, height FROM ballots EXCEPT"
        " (SELECT DISTINCT ON (1, 2) proposal, k.account, choice, reason, height"
        " FROM ballot_history h JOIN account_keys k ON k.key = h.account"
        " ORDER BY 1, 2, height DESC, position DESC)"), [])
    row = pg.rows("SELECT height, hash, parent, proposer, b.transactions, tx, kind, nonce::text"
                  " FROM blocks b JOIN transactions USING (height) ORDER BY 1 DESC LIMIT 1")[0]
    block, tx = run("block", row[0]), run("tx", "show", row[5])
    expect("a block and its transaction", row[1:], [
        block["hash"], block["parent"], block["proposer"], len(block["txs"]),
        tx["tx"], tx["kind"], tx["nonce"]])


def read_only_socket(context, node):
    path = os.path.join(context.folder, "ro.sock")
    with open(os.path.join(node.folder, "config.yaml"), "a") as file:
        file.write(f"socket_ro: {path}\n")
    node.stop()
    node.start()
    return path


def vote_with_tokens(club, level):
    """Create delegations, texts with special characters, a multi-ballot
    transaction and a changed ballot."""
    club.run("delegate", "set", "ana", "--as", "dev")
    club.run("delegate", "set", "ben", "--types", "treasury", "--expires", "30d", "--as", "cho")
    club.members("name", "O'Neil \\ 票", "--as", "ben")
    first = club.run("proposal", "submit", "--as", "ana", "--title", ODD,
                     "--description", f"{ODD}\n\\.\n\ttabbed")["proposal"]
    second = club.open_vote("--type", "constitutional", "--action",
                            f"validators add {club.node.node_id} 7")
    club.run("vote", first, "for", second, "for", "--reason", ODD, "--as", "ana")
    club.run("vote", first, "for", "--as", "ben")
    level()
    club.run("vote", first, "against", "--reason", "\\N", "--as", "ben")
    club.run("delegate", "clear", "--all", "--as", "dev")
    club.carry(second, BOARD[1:])
    wait_until("the next epoch has a block", 60,
               lambda: club.node.rpc("block.get")["epoch"] == "1")


@pytest.mark.slow
def test_postgres_tables(context):
    """The tables match the output of the commands, whether they are exported
    through the read-only socket or over HTTP."""
    club = Club(context, voters=[(name, 100000, 100) for name in BOARD],
                council="threshold=2 delayed=1 ana,ben",
                params=[*PARAMS, "stake.maturity_ms=3600000", "epoch.length_ms=86400000",
                        "consensus.heartbeat_ms=1000"])
    node = club.node
    socket = read_only_socket(context, node)
    with Postgres(context.folder) as pg, Exporter(context, "--socket", socket) as exporter:
        def level():
            exporter.level(pg, node)
        level()
        vote_with_tokens(club, level)
        newcomer = club.run("key", "new", "newcomer")["public_key"]
        club.run("stake", "transfer", newcomer, "12345.678901", "--as", "ana")
        club.run("council", "act", "--as", "ana", "--title", ODD,
                 "--action", "parameter account.min_stake=10000000",
                 "--revert", "parameter account.min_stake=1000000")
        club.run("proposal", "submit", "--as", "cho", "--title", ODD, "--description", ODD)
        stake = f"SELECT stake, stake_maturing FROM accounts WHERE account = '{newcomer}'"
        level()
        expect("new stake", pg.rows(stake), [[0, 12345678901]])
        club.net.move_on(7200)
        exporter.wait("the stake has matured", lambda: pg.rows(stake) == [[12345678901, 0]])
        level()
        club.net.move_on(86400)
        exporter.wait("an epoch has begun, and all votes are over", lambda: pg.value(
            "SELECT EXISTS (SELECT FROM events WHERE type = 'epoch') AND NOT EXISTS"
            " (SELECT FROM proposals WHERE state IN ('submitted', 'voting'))"))
        same_as_fresh(pg, node, exporter)
        same_as_commands(pg, node)
        expect("texts", pg.rows("SELECT title, description, b.reason FROM proposals JOIN ballots b"
                                " USING (proposal) WHERE proposal = 1 ORDER BY position"),
               [[ODD, f"{ODD}\n\\.\n\ttabbed", reason] for reason in (ODD, "\\N")])
        expect("a voter's history", pg.rows(
            "SELECT choice, reason FROM ballot_history JOIN accounts USING (account)"
            " WHERE proposal = 1 AND name LIKE 'O''Neil%' ORDER BY height"),
            [["for", ""], ["against", "\\N"]])
        expect("transfers", pg.rows("SELECT recipient, amount FROM transfers"),
               [[newcomer, 12345678901]])
        expect("delegations", pg.rows("SELECT kind, types FROM delegations"),
               [["conditional", ["treasury"]]])
        expect("validators", pg.rows("SELECT epoch, weight FROM validators ORDER BY 1"),
               [[0, 100], [1, 7]])
        alerts = [[row["alert"], row["kind"]] for row in club.run("alerts")]
        expect("alerts", (bool(alerts), pg.rows("SELECT alert, kind FROM alerts ORDER BY 1 DESC")),
               (True, alerts))
        expect("the council's acts", pg.rows("SELECT title, state FROM council_acts"),
               [[ODD, "done"]])
        expect("tables and views without a comment", pg.rows(
            "SELECT relname FROM pg_class WHERE relnamespace = 'bcai'::regnamespace"
            " AND relkind IN ('r', 'v') AND obj_description(oid) IS NULL"), [])
        club.net.cli("--node", club.net.up["nodes"][0]["http"], "--genesis-hash",
                     node.status()["genesis_hash"], *EXPORT, "--once", "--schema", "web",
                     "--timeout", "120", expect=0, environment={"HOME": context.folder})
        expect("over HTTP", differences(pg, "bcai", "web", HISTORY + STATE), [])
        once(node, "--schema", "late", "--from", str(node.height()), "--no-contents")
        expect("with a late beginning", differences(pg, "bcai", "late", STATE), [])


@pytest.mark.slow
def test_postgres_withheld(context):
    """An export over HTTP copies a transaction with a removed name without its content."""
    club = cooperative(context, settings=["http.access=public"])
    club.members("name", "Benedikt Olsen", "--as", "ben")
    club.members("name", "--remove", "--as", "ben")
    with Postgres(context.folder) as pg:
        club.net.cli("--node", club.net.up["nodes"][0]["http"], "--genesis-hash",
                     club.node.status()["genesis_hash"], *EXPORT, "--once",
                     "--timeout", "120", expect=0, environment={"HOME": context.folder})
        expect("kinds", pg.rows("SELECT kind FROM transactions ORDER BY height"),
               [[None], ["members name"]])


@pytest.mark.slow
def test_postgres_members(context):
    """The export reflects accepted, withdrawn and expired invitations, a
    replaced key and an exclusion."""
    club = cooperative(context)
    node = club.node
    with Postgres(context.folder) as pg, Exporter(context, "--socket", node.socket) as exporter:
        exporter.level(pg, node)
        links = [club.invite("--until", in_days(2))["link"] for _ in range(3)]
        exporter.level(pg, node)
        club.members("accept", links[0], "--as", "eva", "--name", "Éva")
        club.members("withdraw", links[1], "--as", "ana")
        club.run("delegate", "set", "dev", "--as", "cho")
        club.run("delegate", "set", "ana", "--as", "dev")
        number = club.run("proposal", "submit", "--as", "dev", "--title", "A roof",
                          "--until", in_days(4))["proposal"]
        club.net.wait_state(number, "voting")
        club.net.vote([str(number), "for"], ["dev", "eva"])
        old = club.members("show", "dev")["account"]
        request = club.members("recover", "dev", "--new-key", "phone")["request"]
        club.members("recover", request, "--as", "ana")
        club.members("exclude", "ben", "--reason", ODD, "--as", "ana")
        exporter.level(pg, node)
        club.wait_done(club.acts()[0])
        new = club.members("show", "dev")["account"]
        exporter.level(pg, node)
        expect("whose the old key is",
               pg.rows(f"SELECT account FROM account_keys WHERE key = '{old}'"), [[new]])
        club.net.move_on(3 * 86400)
        exporter.wait("an invitation has expired", lambda: pg.rows(
            "SELECT state FROM accounts WHERE index > 4 AND state <> 'outside' AND name IS NULL"
            " ORDER BY index") == [["withdrawn"], ["expired"]])
        same_as_fresh(pg, node, exporter)
        same_as_commands(pg, node)
        expect("the members", pg.rows("SELECT name, state FROM accounts WHERE state <> 'outside'"
                                      " ORDER BY index"),
               [[row["name"], row["state"]] for row in club.members("list")])


@pytest.mark.slow
def test_postgres_executions(context):
    """The export records an executed payment with its EVM transaction, block
    and fee."""
    evm.find_program("anvil")
    net = context.network(validators=1, chains=1, voters=[("ana", 1000000, 100)], params=[
        "treasury.delay_ms=0", "treasury.voting_ms=180000", "treasury.timelock_ms=0"],
        clock=Clock(context))
    node = net.nodes[0]
    with Postgres(context.folder) as pg, Exporter(context, "--socket", node.socket) as exporter:
        exporter.level(pg, node)
        node.cli("proposal", "submit", "--as", "ana", "--type", "treasury", "--title", "Pay",
                 "--action", f"transfer {net.chains[0].id} coin {FRIEND} 5", expect=0)
        net.wait_state(1, "voting")
        net.vote(["1", "for"], ["ana"])
        net.end_vote(1)
        net.wait_state(1, "executed", seconds=120)
        exporter.level(pg, node)
        shown = node.cli("execution", "show", "1", expect=0).data["settled"]
        expect("the execution", pg.rows(
            "SELECT x.state, p.state AS of_proposal, chain_tx, chain_block, fee_wei"
            " FROM executions x JOIN proposals p USING (proposal)"),
            [["executed", "executed", shown["tx"], *numbers(shown, "block", "fee_wei")]])


# Slows down every write statement, so that kills happen between statements.
SLOW = """CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql
AS 'BEGIN PERFORM pg_sleep(0.03); RETURN NULL; END';""" + "".join(
    f"CREATE TRIGGER slow AFTER INSERT OR UPDATE ON {table} EXECUTE FUNCTION slow();"
    for table in ("blocks", "transactions", "events", "ballots", "export"))


def is_whole(pg):
    expect("rows above the cursor or missing below it", pg.rows(
        "SELECT (SELECT count(*) FROM blocks) - height AS blocks,"
        " (SELECT coalesce(max(height), 0) FROM events) - height AS events,"
        " (SELECT count(*) FROM transactions)"
        " - (SELECT coalesce(sum(transactions), 0) FROM blocks) AS txs FROM export"), [[0, 0, 0]])
    expect("ballots without stake", pg.rows("SELECT * FROM ballots WHERE stake = 0 LIMIT 1"), [])


@contextlib.contextmanager
def voting(context, net):
    """Submit ballots continuously, even while the node restarts."""
    with subprocess.Popen(
            [os.path.join(context.build, "bcai-gov"), "load", "--network", net.folder,
             "--clients", "200", "--rate", "200" if context.soak else "40", "--seconds", "600",
             "--txs", "30000" if context.soak else "2000", "--ballots-per-tx", "2"],
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as load:
        try:
            yield
        finally:
            load.kill()


@pytest.mark.slow
def test_postgres_killed(context):
    """Every row is exported exactly once although the exporter, the node and
    the database server are killed."""
    net = Loaded(context, 200)
    node, chance = net.nodes[0], random.Random(1)
    source = "--socket", node.socket
    with Postgres(context.folder) as pg:
        before = once(node)["transactions"]
        pg.sql(SLOW)
        with voting(context, net):
            for _ in range(context.rounds(12, 150)):
                with Exporter(context, *source) as exporter:
                    if chance.random() < 0.3:
                        exporter.says("following new blocks")
                    time.sleep(chance.uniform(0.05, 0.4))
                    exporter.kill()
                is_whole(pg)
            with Exporter(context, *source) as exporter:
                exporter.says("following new blocks")
                for victim, words in (pg, "database is not"), (node, "cannot reach the node"):
                    time.sleep(chance.uniform(0, 0.3))
                    victim.kill()
                    exporter.says(words)
                    victim.start()
                    exporter.level(pg, node)
                    is_whole(pg)
        node.stop()
        node.start()
        wait_until("all is final", 60, lambda: not node.status()["mempool"])
        once(node)
        same_as_fresh(pg, node)
        expect("that votes came meanwhile",
               pg.value("SELECT count(*) FROM transactions") > before + 20, True)


def refuses_databases(pg, node):
    pg.sql("CREATE DATABASE latin ENCODING 'LATIN1' TEMPLATE template0;"
           "CREATE ROLE guarded LOGIN PASSWORD 'se@cret';"
           "CREATE SCHEMA theirs; CREATE TABLE theirs.export (goods text)")
    uri = "postgresql://guarded:{}@/postgres"
    cases = [
        ([*EXPORT, "latin"], 1, "the database encoding is LATIN1"),
        ([*EXPORT, "absent"], 2, '"absent" does not exist'),
        ([*EXPORT, "--schema", "theirs"], 1, "was not created by bcai-gov export"),
        ([*EXPORT, "--schema", "a;b"], 3, "letters, digits or underscores"),
        ([*EXPORT, "--from", "0"], 3, "a whole number from 1"),
        ([*EXPORT, "--from", "2"], 3, "begins at height 1"),
        ([*EXPORT, "user=guarded", "password=secret"], 3, ""),
        ([*EXPORT, uri.format("no-cret")], 2, "authentication failed"),
        ([*EXPORT, uri.format("se@cret")], 3, "write @ as %40"),
        ([*EXPORT, uri.format("se%40cret"), "--schema", "own"], 1, "permission denied")]

    def cli(*words, **options):
        result = node.cli(*words, "--once", **options)
        expect(f"a password in {result}", "cret" in result.out + result.err, False)
        return result
    refuses(cli, cases)
    pg.sql("CREATE SCHEMA own AUTHORIZATION guarded")
    passwords = pathlib.Path(os.environ["PGPASSFILE"])
    passwords.write_text("*:*:*:guarded:se@cret\n")
    passwords.chmod(0o600)
    expect("the schema", once(node, "user=guarded client_encoding=LATIN1", "--schema",
                              "Own")["schema"], "own")
    expect("a text", pg.value("SELECT title FROM proposals", "own"), ODD)
    pg.sql("UPDATE own.export SET schema_version = 5")
    expect_in("has version 5",
              node.cli(*EXPORT, "--schema", "own").data["error"]["message"])


def gives_up_on_a_lock(pg, node, pay):
    """The exporter times out if another open transaction, such as CREATE INDEX,
    locks a table."""
    with subprocess.Popen([os.path.join(pg.programs, "psql"), "-XqAt"], text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as analyst:
        print("BEGIN; LOCK bcai.blocks IN SHARE MODE; SELECT 1;", file=analyst.stdin, flush=True)
        expect("the lock", analyst.stdout.readline(), "1\n")
        pay(9)
        refuses(node.cli, [([*EXPORT, "--once", "--timeout", "2"], 2, "lock timeout")])
    once(node)


def go_back(node, copy):
    node.stop()
    shutil.rmtree(node.folder)
    shutil.copytree(copy, node.folder)
    node.start()


@pytest.mark.slow
def test_postgres_refused(context):
    """The exporter rejects a second exporter, a different network, a diverging
    history and unsuitable databases, and waits for a node that is behind."""
    net = context.network(validators=1, params=["consensus.heartbeat_ms=3600000", *PARAMS])
    node, copy = net.nodes[0], os.path.join(context.folder, "copy")

    def pay(amount):
        node.cli("stake", "transfer", "bob_dev", str(amount), "--as", "alice_whale", expect=0)
    net.propose("henry_dao", title=ODD)
    net.wait_state(1, "voting")
    with Postgres(context.folder) as pg:
        once(node)
        refuses_databases(pg, node)
        gives_up_on_a_lock(pg, node, pay)
        other = context.network(validators=1).nodes[0]
        expect("another network", other.cli(*EXPORT).data["error"]["name"], "data_other_network")
        other.stop()
        node.stop()
        shutil.copytree(node.folder, copy)
        node.start()
        with Exporter(context, "--socket", node.socket, "password=secret") as exporter:
            for amount in range(1, 4):
                pay(amount)
            exporter.level(pg, node)
            expect("the password among its arguments", b"secret" in pathlib.Path(
                f"/proc/{exporter.process.pid}/cmdline").read_bytes(), False)
            expect_in("another exporter is writing",
                      node.cli(*EXPORT).data["error"]["message"])
            go_back(node, copy)
            exporter.says("behind the database at")
            top = pg.value("SELECT height FROM export")
            while node.height() < top:
                pay(7)
            expect("its exit code", exporter.process.wait(120), 6)
        expect_in("differs from the block in the database", exporter.log.read_text())
        pay(7)
        refuses(node.cli, [(EXPORT, 6, f"block at height {top} differs")])
        expect("the cursor", pg.value("SELECT max(height) FROM blocks"), top)


@pytest.mark.slow
def test_postgres_pruned(context):
    """The exporter waits for a restored node to catch up, gets pruned blocks
    through the node's peer, and reports the gap if there is no peer."""
    net = context.network(validators=1, observers=1, params=[
        *PARAMS, "checkpoint.blocks=1", "consensus.heartbeat_ms=500", "anchor.checkpoints=8"])
    archive, node = net.nodes
    copy = os.path.join(context.folder, "copy")
    node.stop()
    shutil.copytree(node.folder, copy)
    node.start()
    net.propose("henry_dao")
    net.wait_state(1, "voting")
    last = int(net.vote(["1", "for"], ["bob_dev"])[0].data["height"])
    with Postgres(context.folder) as pg:
        with Exporter(context, "--socket", node.socket) as exporter:
            exporter.level(pg, archive)
            archive.stop()
            node.stop()
            shutil.rmtree(node.folder)
            shutil.copytree(copy, node.folder)
            node.start(ready=False)
            exporter.says("behind the database at")
            archive.start()
            net.vote(["1", "against"], ["alice_whale"])
            exporter.level(pg, archive)
        restart(node, "1s")

        def has_pruned():
            archive.cli("stake", "transfer", "bob_dev", "1", "--as", "alice_whale", expect=0)
            return stats(node)["pruned_height"] >= last
        wait_until("the ballot's block is pruned", 120, has_pruned, 1)
        once(node, "--schema", "fetched")
        expect("from the peer", differences(pg, "bcai", "fetched", HISTORY[:2] + HISTORY[3:]), [])
        archive.stop()
        node.stop()
        node.start(ready=False)
        refuses(node.cli, [([*EXPORT, "--schema", "gap", "--timeout", "2"], 5,
                            "cannot export beyond height 0")])
        expect("blocks after the gap", pg.value("SELECT count(*) FROM blocks", "gap"), 0)
        first = node.status()["first_height"]
        said = node.cli(*EXPORT, "--once", "--schema", "gap", "--from", first, expect=0).err
        expect_in(f"before height {first} are not in this schema", said)
        expect("the ballots", pg.value("SELECT count(*) FROM ballots", "gap"), 2)
        refuses(node.cli, [([*EXPORT, "--once", "--schema", "gap", "--from", "1"], 3,
                            f"begins at height {first}")])


def test_postgres_pooler(context):
    """A pooler in transaction mode is refused before a shared session is changed, and a
    pooler in session mode works, even with a single session."""
    node = context.network(validators=1).nodes[0]
    with Postgres(context.folder) as pg, pg.pooler({
            "shared": "pool_mode=transaction", "own": "pool_mode=session",
            "single": "pool_mode=session pool_size=1"}) as port:
        refuses(node.cli, [([*EXPORT, "--once", f"port={port} dbname=shared"], 1,
                            "pooler in transaction")])
        expect("the pooled session's settings", pg.run(
            "psql", "-XqAt", f"port={port} dbname=shared", "-c", "SHOW lock_timeout").strip(), "0")
        for name in ("own", "single"):
            once(node, f"port={port} dbname={name}", "--schema", name)
            expect("the export", pg.value("SELECT count(*) FROM export", name), 1)


@pytest.mark.operations_guide
def test_postgres_guide(context):
    """The commands and queries of the guide print the output that it shows."""
    with Postgres(context.folder) as pg:
        # The example queries show the voting power under the default rules.
        chapter = r"\A.*^## Example queries$" if PRESET else r"\A.*\Z"
        follow(context, "doc/operations/postgres.md", chapter, pause=1, environment={
            "PATH": f"{context.build}:{pg.programs}:{os.environ['PATH']}",
            "PSQL_PAGER": "cat", "PSQLRC": os.devnull})
