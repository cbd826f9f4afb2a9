"""Validators whose clocks jump: the wait, the confirmation and the rollback."""

import contextlib
import os
import pathlib
import shutil
import subprocess
import time

import pytest

from lib import npm
from lib.basics import RpcError, wait_until
from lib.clock import REFUSED, SYNCHRONISED, UNSYNCHRONISED, Clock
from lib.club import Club
from lib.context import SOURCE
from lib.daemon import Daemon
from lib.mail import MailServer, Mailer, setup_words
from lib.network import CommandLine
from lib.one_server import DOMAIN, use_private_hosts
from lib.output import finding

DAY_S = 86400
YEAR_S = 365 * DAY_S
WAIT_S = 120
BRIEF_WAIT = "within a minute"
MARKER = "clock-synchronised"
URL = "http://127.0.0.1:8080"


class Server:
    """A site from `setup`. All of its processes share one clock."""

    def __init__(self, context, *words):
        use_private_hosts(context)
        os.environ["no_proxy"] = "*"
        self.context, self.folder = context, pathlib.Path(context.folder, "site")
        self.backups = self.folder.parent / "backups"
        self.clock = Clock(context).for_all_processes()
        self("setup", DOMAIN, "--votes", "meetings", *words)

    def __call__(self, *words, expect=0):
        return CommandLine(self.context.build).cli(
            "--data-dir", str(self.folder), *map(str, words), expect=expect).data

    @contextlib.contextmanager
    def running(self, *settings):
        with Daemon(self.context, str(self.folder), *settings, listen=None) as self.node:
            wait_until("the node responds", WAIT_S, lambda: self.node.rpc("node.status"))
            yield

    def open_vote(self):
        self.wait_ready()
        self("proposal", "submit", "--title", "Roof", "--as", "setup-link", "--yes")
        self("wait", "proposal", 1, "voting")

    def jump(self, seconds, state=UNSYNCHRONISED):
        self.clock.report(state)
        self.clock.set(seconds)

    def row(self, name="clock"):
        return finding(self.node.rpc("node.health")["checks"], name)

    def wait_ready(self):
        wait_until("the node is ready", WAIT_S, lambda: self.node.rpc("node.ready")["ready"])

    def wait_for_row(self, text):
        wait_until(text, WAIT_S, lambda: text in self.row()["text"])

    def expect_lasting_wait(self):
        self.wait_for_row("waiting for the clock")
        self.clock.advance_timers(120)
        assert "run bcai-gov clock confirm" in self.row()["text"]

    def wait_for_block(self, ahead_s):
        """Wait for a new block, which must have the time of a clock with this error."""
        def block_s():
            return int(self.node.rpc("node.status")["block_time_ms"]) / 1000 - ahead_s
        now = time.time()
        wait_until("a new block", WAIT_S, lambda: block_s() >= now)
        assert block_s() < time.time() + 1

    def days_left(self):
        return (int(self("proposal", "show", 1)["voting_end_ms"]) / 1000 - time.time()) / DAY_S

    def back_up(self):
        before = set(self.backups.glob("*.backup"))
        self("backup", "rotate", self.backups)
        new, = set(self.backups.glob("*.backup")) - before
        return new


def test_a_wrong_clock_leaves_no_trace(context):
    """A start with a clock that is a year ahead changes neither a vote nor the newest backup."""
    server = Server(context)
    with server.running():
        server.open_vote()
        days = server.days_left()
    server.jump(YEAR_S)
    with server.running():
        server.wait_for_row("clock confirm")
        wait_until("ready names the cause", WAIT_S,
                   lambda: "waiting for the clock" in str(server("ready", expect=6)))
        assert not server.row("signing")["ok"]
        assert not finding(server("doctor", expect=6))["ok"]
        misdated = server.back_up()
        server.clock.set(0)
        server.wait_for_block(0)
        assert server.days_left() == pytest.approx(days, abs=0.1)
        assert server.back_up() == max(server.backups.glob("*.backup"))
        assert misdated.with_suffix(".backup.misdated").exists()


@pytest.mark.parametrize("validators", [1, 4])
def test_validators_wait_without_any_setting(context, validators):
    """The protection does not depend on `setup`."""
    clock = Clock(context)
    node = context.network(validators=validators, clock=clock).nodes[0]

    def row():
        return finding(node.rpc("node.health")["checks"])

    assert "clock_jumps" not in pathlib.Path(node.folder, "config.yaml").read_text()
    clock.report(UNSYNCHRONISED)
    clock.set(YEAR_S)
    wait_until("the node waits", WAIT_S, lambda: "waiting for the clock" in row()["text"])
    clock.set(0)
    height = node.height()
    wait_until("new blocks", WAIT_S, lambda: node.height() > height)
    assert int(node.rpc("node.status")["block_time_ms"]) / 1000 < time.time() + 60


def test_a_wrong_clock_replaces_no_copy(context):
    """A misdated backup is not uploaded, and the frequent timer replaces it after the correction."""
    server = Server(context)
    uploads = server.folder.parent / "uploads"
    with (server.folder / "config.yaml").open("a") as config:
        config.write(f'backup_copy: echo "$2" >>{uploads}\n')
    with server.running():
        server.open_vote()
        server.jump(YEAR_S)
        server.wait_for_row("waiting for the clock")
        server.back_up()
        assert not uploads.exists()
        server.clock.set(0)
        server.wait_for_block(0)
        fresh = server("backup", "rotate", server.backups, "--if-changed")["file"]
        assert uploads.read_text().split() == [os.path.basename(fresh)]


def test_a_restored_site_is_protected(context):
    """`setup --restore` leads to a node that waits, and `setup` names the wait."""
    server = Server(context)
    secret = ("--passphrase-file", server.folder / "backup.pass")
    with server.running():
        server.open_vote()
        backup = server("backup", "rotate", server.backups, "--with-keys", *secret)["file"]
    server.folder = server.folder.with_name("new")
    server("setup", DOMAIN, "--restore", backup, "--yes", *secret)
    assert not (server.folder / MARKER).exists(), "the marker describes the old machine"
    with server.running():
        server.wait_for_block(0)
        server.jump(YEAR_S)
        server.wait_for_row("waiting for the clock")
        steps = server("setup", DOMAIN, "--timeout", 5, expect=6)["steps"]
        assert "clock confirm" in finding(steps, "node")["text"]


def test_founding_warns_of_an_unsynchronised_clock(context):
    """No later check can detect a wrong date in the genesis."""
    server = Server(context)
    for state in (SYNCHRONISED, UNSYNCHRONISED):
        server.folder = server.folder.with_name(f"site{state}")
        server.jump(YEAR_S, state)
        steps = server("setup", DOMAIN, "--votes", "days")["steps"]
        assert ("not synchronised" in str(steps)) == (state == UNSYNCHRONISED)


def test_synchronisation_or_confirmation_ends_the_wait(context):
    """After a month offline the server resumes unattended. A confirmation covers one jump."""
    server = Server(context)
    with server.running():
        server.open_vote()
    server.jump(30 * DAY_S)
    with server.running():
        server.wait_for_row("waiting for the clock")
        server.clock.report(SYNCHRONISED)
        server.wait_for_block(30 * DAY_S)

        server.jump(60 * DAY_S)
        server.wait_for_row("waiting for the clock")
        server("clock", "confirm", expect=3)
        for wrong_ms in (0, int(time.time() + YEAR_S) * 1000):
            with pytest.raises(RpcError, match="more than 10 minutes"):
                server.node.rpc("clock.confirm", time_ms=wrong_ms)
        assert not server.row()["ok"]
        server("clock", "confirm", "--yes")
        server.wait_for_block(60 * DAY_S)
        server.jump(90 * DAY_S)
        server.wait_for_row("waiting for the clock")


@pytest.mark.parametrize("validators", [1, 4])
def test_machines_that_never_had_ntp_resume_after_an_outage(context, validators):
    """They wait a minute for a correction, and then need no operator."""
    clock = Clock(context)
    clock.report(UNSYNCHRONISED)
    net = context.network(validators=validators, clock=clock)

    def row(node):
        return finding(node.rpc("node.health")["checks"])

    def has_new_date(node):
        return int(node.rpc("node.status")["block_time_ms"]) / 1000 > time.time() + DAY_S / 2

    for node in net.nodes:
        assert row(node)["ok"] and not row(node).get("warning")
    for node in net.nodes:
        node.kill()
    net.move_on(DAY_S)
    for node in net.nodes:
        node.start(ready=False)
    for node in net.nodes:
        assert BRIEF_WAIT in row(node)["text"] and not has_new_date(node)
    clock.advance_timers(60)
    for node in net.nodes:
        assert BRIEF_WAIT not in row(node)["text"]
    wait_until("blocks with the new date", WAIT_S, lambda: all(map(has_new_date, net.nodes)))


def test_a_test_network_resumes_immediately_without_ntp(context):
    """`testnet start` confirms the time, so a script can submit directly afterwards."""
    clock = Clock(context).for_all_processes()
    clock.report(UNSYNCHRONISED)
    net = context.network(validators=1)
    net.nodes[0].stop()
    clock.set(DAY_S)
    net.nodes[0].runs_as(net.cli("testnet", "start", "--dir", net.folder, expect=0).data[0]["pid"])
    row = finding(net.nodes[0].rpc("node.health")["checks"])
    assert row["ok"] and not row.get("warning")


def test_a_machine_that_lost_ntp_warns_and_waits(context):
    """The warning comes before any outage, and each of its two remedies works."""
    server = Server(context)
    with server.running():
        server.wait_ready()
        server.clock.report(UNSYNCHRONISED)
        for row in server.row(), finding(server("doctor", expect=None)):
            assert row["ok"] and row["warning"]
            assert f"delete the file {MARKER}" in row["text"] and row["text"].endswith("clock.md")
        server.wait_for_block(0)
        server.clock.report(SYNCHRONISED)
        assert not server.row().get("warning")
    server.jump(DAY_S)
    with server.running():
        server.expect_lasting_wait()
        (server.folder / MARKER).unlink()
        server.wait_for_block(DAY_S)
        server("clock", "confirm", "--yes")
        assert not server.row().get("warning")
        server.clock.report(SYNCHRONISED)
        wait_until("the marker returns", WAIT_S, (server.folder / MARKER).exists)


def test_a_host_without_a_report_accepts_only_days(context):
    """If the kernel's state cannot be read, the only validator resumes after a weekend, but
    waits after a longer jump. With `clock_jumps: wait`, it always waits."""
    server = Server(context)
    with server.running():
        server.open_vote()
        server.clock.report(REFUSED)
        assert not server.row().get("warning")
        server.jump(3 * DAY_S, REFUSED)
        assert BRIEF_WAIT in server.row()["text"]
        server.clock.advance_timers(60)
        server.wait_for_block(3 * DAY_S)
        assert server.row()["ok"] and "clock_jumps: wait" in server.row()["text"]
        server.jump(YEAR_S, REFUSED)
        server.expect_lasting_wait()
    server.jump(4 * DAY_S, REFUSED)
    with server.running("clock_jumps=wait"):
        server.expect_lasting_wait()


@pytest.mark.slow
def test_rollback_cures_a_jump(context):
    """With `warn` the ledger jumps. The earlier backup survives, and restores the date."""
    server = Server(context)
    with server.running("clock_jumps=warn"):
        server.open_vote()
        days, good = server.days_left(), server.back_up()
        server.jump(YEAR_S)
        server.wait_for_block(YEAR_S)
        server.back_up()
        server.jump(0, SYNCHRONISED)
        server.wait_for_row("a block has a future date")
        assert finding(server("doctor", expect=6))["text"].endswith("doc/operations/clock.md")
        first, _ = server.back_up(), server.back_up()
        assert good.exists() and not first.exists()
    assert "block time jumped by 365 d" in server.node.text()
    (server.folder / MARKER).touch()
    server("restore", good, "--replace", "--yes")
    assert (server.folder / MARKER).exists(), "a rollback keeps the protection"
    server("key", "recover-sign-log", "--replace", "--yes")
    with server.running():
        server.wait_for_block(0)
        assert server.row()["ok"]
        assert server.days_left() == pytest.approx(days, abs=0.1)
        server("vote", 1, "for", "--as", "setup-link", "--yes")
        assert server.back_up() == max(server.backups.glob("*.backup"))


RECEIPT_SCRIPT = """
import { connect } from "./protocol/client.js";
const [url, genesis, tx] = process.argv.slice(2);
const client = await connect({ base: url, genesisHash: genesis });
console.log((await client.receipt(tx)).proven.code);
"""


@pytest.mark.slow
def test_ballots_are_confirmed_while_block_time_is_ahead(context):
    """`vote --node` and the app's library verify a ballot although block time hardly advances."""
    npm.require_node(20)
    project = pathlib.Path(context.folder, "project")
    for name in ("protocol", "vendor"):
        shutil.copytree(SOURCE / "src/web" / name, project / name)
    (project / "package.json").write_text('{"type": "module"}')
    (project / "test.js").write_text(RECEIPT_SCRIPT)
    server = Server(context)
    remote = CommandLine(context.build, str(server.folder / "keys"))
    with server.running("http.access=public"):
        server.open_vote()
        server.jump(YEAR_S, SYNCHRONISED)
        server.wait_for_block(YEAR_S)
        server.clock.set(0)
        genesis = server("status")["genesis_hash"]
        sent = server("vote", 1, "against", "--as", "setup-link", "--yes")
        assert npm.run(project, "node", "test.js", URL, genesis, sent["tx"]) == "0\n"
        remote.cli("--node", URL, "--genesis-hash", genesis, "vote", "1", "for",
                   "--as", "setup-link", "--yes", expect=0)


def test_a_ban_does_not_outlast_a_wrong_clock(context):
    """A ban of an hour that begins while the clock is a year ahead still lasts an hour."""
    clock = Clock(context)
    clock.set(YEAR_S)
    node, peer = context.network(validators=1, observers=1, clock=clock).nodes
    node.rpc("peer.ban", node_id=peer.node_id, for_ms=3600_000)
    clock.set(0)
    wait_until("the ban is shortened", WAIT_S, lambda: any(
        3000 < int(row.get("banned_until_ms") or 0) / 1000 - time.time() < 4200
        for row in node.rpc("peer.list")["peers"]))


def test_an_address_from_a_wrong_date_gets_only_new_results(context):
    """The sender first sees the address while its clock is a year ahead."""
    club = Club(context, voters=[("ana", 1, 0)], preset="members", registrars="threshold=1 ana",
                params=["standard.delay_ms=0", "standard.voting_ms=3600000"])

    def end_vote():
        number = club.open_vote()
        club.net.move_on(7200)
        wait_until("the vote ends", WAIT_S,
                   lambda: club.run("proposal", "show", number)["state"] != "voting")
        club.net.move_on(7200)

    with MailServer(club.folder) as server:
        mailer, wrong = Mailer(club, server), Clock(context, "wrong")
        end_vote()
        mailer.write_list("members.csv", [
            "Name;E-Mail;Account", f"ana;ana@example.org;{club.members('list')[0]['account']}"])
        wrong.set(YEAR_S)
        subprocess.run(mailer.command("--once"), env={**os.environ, **wrong.environment},
                       timeout=WAIT_S, check=True)
        assert mailer.run("--once")["sent"] == 0
        end_vote()
        assert mailer.run("--once")["sent"] == 1


def test_mail_is_sent_while_block_time_is_ahead(context):
    """The notice of a vote does not wait for the clock to reach the vote's start."""
    club = Club(context, voters=[("ana", 1, 0), ("ben", 1, 0)], preset="members",
                registrars="threshold=1 ana",
                params=["standard.delay_ms=0", f"standard.voting_ms={7 * DAY_S * 1000}"])
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        mailer.write_list("members.csv", ["Name;E-Mail;Account", *(
            f"{row['name']};{row['name']}@example.org;{row['account']}"
            for row in club.members("list"))])
        club.net.move_on(2 * DAY_S)
        club.open_vote()
        club.net.move_on(-2 * DAY_S)
        assert mailer.run("--once")["waiting"] == 0
        assert ["Voting is open" in each.text for each in server.take()] == [True, True]


def test_a_refused_clock_sends_alerts_but_no_reminder(context):
    """The reminder is still sent on the real last day."""
    site = Server(context, "--param", "halt.min_ms=365d")
    with MailServer(site.folder.parent) as server, site.running():
        site(*setup_words(server, site.folder.parent))
        site.open_vote()
        (site.folder / "mail/list.csv").write_text(
            f"email,account\nana@example.org,{site('members', 'list')[0]['account']}\n")
        site("mail", "--once")
        server.take()
        last_day_s = (site.days_left() - 0.5) * DAY_S
        site.jump(last_day_s)
        assert "waiting for the clock" in site("mail", "--once", expect=None)["error"]["message"]
        for _ in range(2):
            site("doctor", "--notify", expect=6)
        alerts = server.take()
        assert {each.address for each in alerts} == {"admin@example.org"}
        assert "waiting for the clock" in alerts[-1].text

        site.clock.report(SYNCHRONISED)
        site.wait_for_block(last_day_s)
        site.wait_ready()
        site("mail", "--once")
        reminder, = server.take()
        assert "you have not voted: Roof" in reminder.text


def test_a_rollback_waits_for_the_clock(context):
    """The recorded gap ends at the node's time, so that time must be verified."""
    server = Server(context)
    gone = f"bootstrap={'58' + '66' * 31}@127.0.0.1:1"
    with server.running():
        server.open_vote()
    server("key", "recover-sign-log", "--replace", "--yes")
    server.jump(30 * DAY_S)
    with server.running(gone):
        server.wait_for_row("waiting for the clock")
        assert "clock confirm" in server.node.rpc("validator.recovery")["obstacle"]
        with pytest.raises(RpcError, match="waiting for its clock"):
            server.node.rpc("validator.resume", evidence="sign-log", risk="rollback")
        server("clock", "confirm", "--yes")
        assert server("validator", "resume", "--yes")["confirmed"]
        server.wait_for_block(30 * DAY_S)
