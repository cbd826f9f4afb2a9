"""Tests of `bcai-gov mail` against a real SMTP server on loopback."""

import collections
import csv
import json
import re
import signal
import tarfile

import pytest

from lib.club import BOARD, HOUR_S, Club, cooperative
from lib.listener import Listener
from lib.mail import PASSWORD, MailServer, Mailer, make_certificate
from lib.network import wait_until

DAY_S = 24 * HOUR_S
WAIT_S = 240
WEEK_VOTES = ["standard.delay_ms=0", f"standard.voting_ms={7 * DAY_S * 1000}",
              "standard.timelock_ms=0", f"epoch.length_ms={30 * DAY_S * 1000}",
              "proposal.max_open=16", "proposal.max_per_epoch=16"]
TITLE = ". Dach für 🏠 =?utf-8?Q?x?= <b>" + " sehr lang" * 12


def accounts(club):
    return {row["name"]: row["account"] for row in club.members("list", "--limit", 1000)}


def subjects(server):
    return sorted((message.address.split("@")[0], message["Subject"]) for message in server.take())


@pytest.mark.slow
def test_mail_to_300_members(context):
    """300 members get each notice across a crash of the sender and a restart of the
    mail server, and nobody who has voted gets a reminder"""
    names = ["ana", *(f"m{number:03}" for number in range(1, 300))]
    club = Club(context, voters=[(name, 1, 0) for name in names], params=WEEK_VOTES,
                preset="members", registrars="threshold=1 ana")
    server = MailServer(club.folder)

    def finished():
        return mailer.log.read_text().count(" sent, 0 waiting")

    with server:
        mailer, keys = Mailer(club, server), accounts(club)
        mailer.write_list("members.csv", ["Name;E-Mail;Account", *(
            f"{name};{name}@example.org;{keys[name]}" for name in names)])
        club.run("delegate", "set", "m001", "--as", "m002")
        for _ in range(8):
            number = club.open_vote()
        assert mailer.run("--once")["waiting"] == 300
        assert server.messages == []

        server.hold(120)
        club.net.move_on(HOUR_S + 1)
        with mailer.service(code=-signal.SIGKILL) as sender:
            assert server.holds.wait(WAIT_S)
            assert mailer.run("--once", expect=1)["error"]["name"] == "data_locked"
            sender.kill()
            sender.wait()
    with mailer.service():
        wait_until("the outage is logged", WAIT_S, lambda: "cannot send" in mailer.log.read_text())
        with server:
            wait_until("the rest is sent", WAIT_S, finished)
    messages = server.take()
    copies = collections.Counter((each.address, each["Message-ID"]) for each in messages)
    assert sorted(address for address, _ in copies) == [f"{name}@example.org" for name in names]
    assert [key[0] for key, count in copies.items() if count > 1] == [messages[119].address]
    assert len(messages) == 301
    assert {each.text.count("Voting is open: A roof") for each in messages} == {8}
    notified = [row["account"] for row in mailer.run("journal", f"proposal:{number}:opened")
                if row["result"] == "sent" and row["reply"].startswith("250 queued as")]
    assert sorted(notified) == sorted(keys.values())

    ballots = [word for item in range(1, 9) for word in (str(item), "for")]
    last = messages[-1].address.split("@")[0]
    club.net.vote(ballots, {"ana", "m001", "m150"} - {last})
    club.net.move_on(6 * DAY_S + HOUR_S)
    with server:
        server.hold(1)
        with mailer.service():
            assert server.holds.wait(WAIT_S)
            club.run("vote", *ballots, "--as", last)
            server.release.set()
            wait_until("all mail is sent", WAIT_S, lambda: finished() == 2)
    reminded = {each.address.split("@")[0] for each in server.messages
                if "you have not voted" in each.text}
    assert set(names) - reminded == {"ana", "m001", "m002", "m150", last}


def check_connections(club, mailer, server):
    """Nothing is sent without verified TLS, except to loopback by choice."""
    def reply(expect=6, **changes):
        mailer.configure(**changes)
        return mailer.run("test", "Zoë <zoë@bücher.example>", expect=expect)["reply"]

    assert "certificate" in reply(ca_file=make_certificate(club.folder, "other")[0])
    assert "certificate subject name" in reply(server=f"smtp://127.0.0.1:{server.port}")
    assert server.logins == 0
    assert "465 smtps://" in reply(server=f"smtps://localhost:{server.port}")
    assert reply(user="other").startswith("535 login failed")
    assert reply(user=None).startswith("530")
    with MailServer(club.folder, "plain") as plain, MailServer(club.folder, "smtps") as smtps:
        assert "STARTTLS" in reply(server=f"smtp://localhost:{plain.port}")
        assert (plain.logins, plain.messages) == (0, [])
        assert reply(0, server=f"smtp://localhost:{plain.port}", tls="none") == "250 queued as 1"
        assert reply(0, server=f"smtps://localhost:{smtps.port}", ca_file=smtps.cert)
        assert (len(smtps.messages), smtps.logins) == (1, 1)
    reply(0, language="es", reply_to="board@example.org")
    message, = server.take()
    assert (message.address, message["Subject"], message["Reply-To"]) == (
        "zoë@xn--bcher-kva.example", "Mensaje de prueba: Gärtner-Club", "board@example.org")
    mailer.configure(language="it")
    assert "operations/mail.md" in mailer.run("status", expect=6)["error"]["hint"]
    mailer.configure()
    assert "accepted" in mailer.prints("test", "ana@example.org") and server.take()
    mailer.run("test", "nobody", expect=3)
    (mailer.folder / "password").chmod(0o644)
    mailer.run("--once", expect=4)
    (mailer.folder / "password").chmod(0o600)


def check_invitations(club, mailer, server):
    """Returns the links by address."""
    people, path = club.folder / "people.csv", mailer.folder / "links.csv"
    with_namesake = "Name;E-Mail;Sprache\nÉva Kovács;eva@example.org;Deutsch\nben;other-ben@example.org;fr\n"
    for more in "", "Gus;gone@example.org;\nHal;full@example.org;\nIda;spam@example.org;\n":
        people.write_text(with_namesake + more, "utf-8")
        club.invite("--from", people, "--file", path, "--all-new")
    links = {row["E-Mail"]: row["invitation_link"]
             for row in csv.DictReader(path.read_text("utf-8-sig").splitlines())}
    assert "5 invitations not in the register yet" in mailer.prints("--once")
    for act in 1, 2:
        club.members("approve", act, "--as", "ben")
    preview = mailer.prints("--dry-run")
    assert "Subject: Ihre Einladung: Gärtner-Club" in preview and "/#/join/****" in preview
    assert server.messages == []

    server.refusals = {"gone@example.org": "550 5.1.1 no such user", "full@example.org": "452 full"}
    server.filtered = {"spam@example.org"}
    mailer.configure(per_hour=3)
    for _ in range(2):
        mailer.run("--once", expect=None)
        # The order is random, and a refusal of the sender does not count towards the limit.
        counted = [row for row in mailer.run("journal") if row["address"] not in server.filtered]
        assert len(counted) == 2, "the third message of the hour is for warnings"
    mailer.configure()
    assert [re.sub(r" http.*", "", each) for each in mailer.run("--once", expect=6)["problems"]] == [
        "links.csv:4: mail to gone@example.org was rejected: 550 5.1.1 no such user",
        "links.csv:5: mail to full@example.org was deferred: 452 full",
        "links.csv:6: mail to spam@example.org was deferred: 554 blocked URL"]
    server.refusals, server.filtered = {}, set()
    assert "no such user" in mailer.prints("status")
    club.net.move_on(61)
    assert mailer.run("--once", expect=6)["sent"] == 2
    assert mailer.run("--once", "--retry")["sent"] == 1
    messages = server.take()
    assert {each.address: re.search(r"http\S+", each.text)[0] for each in messages} == links
    eva, = (each for each in messages if each.address == "eva@example.org")
    assert eva["To"].addresses[0].display_name == "Éva Kovács"
    assert eva.text.startswith("Guten Tag Éva Kovács,\n")
    assert "452 full" in mailer.prints("journal", "invitation")
    return links


def check_meeting(club, mailer, server, links):
    """A vote of one hour is announced after six minutes; a member turns reminders off."""
    club.net.wait_state(club.run("proposal", "submit", "--as", "ana", "--title", TITLE)["proposal"],
                        "voting")
    club.net.move_on(361)
    mailer.run("--once")
    messages = {each.address.split("@")[0]: each for each in server.take()}
    assert sorted(messages) == [*BOARD, "eva"]
    assert messages["ana"]["Subject"] == "Voting is open: " + TITLE
    assert f"Abstimmung eröffnet: {TITLE}\n" in messages["eva"].text
    assert f"{mailer.url}/#/proposal/2\n" in messages["ana"].text

    web = Listener(club.node)
    assert web.get("/api/feed.atom").status == 401
    path = messages["eva"]["List-Unsubscribe"].strip("<>").removeprefix(mailer.url)
    assert f"{path}\n" in messages["eva"].text
    assert "eingeschaltet" in web.get(path).body.decode()
    for _ in range(2):
        assert b"ausgeschaltet" in web.ask("POST", path, "List-Unsubscribe=One-Click").body
    path = messages["cho"]["List-Unsubscribe"].strip("<>").removeprefix(mailer.url)
    form = re.search(r'action="(.*?)"', web.ask("POST", path, "").body.decode())[1]
    assert b"are on" in web.ask("POST", "/reminders" + form.replace("&amp;", "&"), "").body
    assert [web.ask("POST", f"/reminders?token={token}", "").status
            for token in ("", "0" * 32, "../" * 8 + "password")] == [404] * 3

    club.run("vote", 2, "for", "--as", "ana")
    club.net.move_on(HOUR_S // 2)
    mailer.run("--once")
    assert {each.address for each in server.messages if links.get(each.address, "?") in
            each.text.split()} == set(links) - {"eva@example.org"}
    reminded = dict(subjects(server))
    assert list(reminded) == ["ben", "cho", "full", "gone", "other-ben", "spam"]
    assert reminded["ben"] == "Voting ends soon and you have not voted: " + TITLE


def check_warnings(club, mailer, server):
    """Warnings leave immediately, also after a restart of the node."""
    def arrives(count):
        wait_until("the mail arrives", WAIT_S, lambda: len(server.messages) >= count)
        return subjects(server)

    with mailer.service():
        wait_until("the sender runs", WAIT_S, lambda: mailer.run("status", expect=None)["running"])
        assert "the sender is running" in mailer.prints("status")
        club.node.stop()
        wait_until("the outage is logged", WAIT_S, lambda: "retrying" in mailer.log.read_text())
        club.node.start()
        request = club.members("recover", "Eva", "--new-key", "new")["request"]
        club.members("recover", request, "--as", "ana")
        assert arrives(1) == [("eva", "Ihr Schlüssel soll ersetzt werden")]
        act = club.members("exclude", "dev", "--as", "ana", "--reason", "Statutes 9")["act"]
        assert arrives(1) == [("dev", "Your exclusion has been requested")]
    club.members("approve", act, "--as", "ben")
    club.members("leave", "--as", "cho")
    club.members("replace-key", "--as", "ben", "--new-key", "ben2")
    mailer.run("--once")
    assert subjects(server) == [("ben", "Your account has a new key"),
                                ("dev", "Your exclusion has been requested")]
    club.wait_done(act)
    club.net.wait_state(2, "passed")
    club.net.move_on(HOUR_S)
    mailer.run("--once")
    assert subjects(server) == [("ana", "Passed: " + TITLE), ("ben", "Passed: " + TITLE),
                                ("dev", "You have been excluded"), ("eva", "Angenommen: " + TITLE)]
    club.open_vote()
    club.net.wait_state(club.members("appeal", act, "--as", "dev")["proposal"], "voting")
    club.net.move_on(361)
    mailer.run("--once")
    assert [subject for name, subject in subjects(server) if name in ("cho", "dev")] == [
        f"Voting is open: Overturn act #{act} of the register"]
    club.members("exclude", "Eva", "--as", "ana", "--reason", "Resignation: letter of 3 May")
    mailer.run("--once")
    assert subjects(server) == [("eva", "Die Registerführung trägt das Ende Ihrer Mitgliedschaft ein")]


def check_nominations(club, mailer, server):
    """Only the first of several nominations leaves immediately, and a title is no link."""
    def nominate(office):
        club.run("election", "create", "--as", "ana", "--title", "See https://example.org",
                 "--method", "approval", "--office", office,
                 "--candidate", "ana", "--candidate", "ben2")
        mailer.run("--once")
        return [each for each in server.take() if each.address == "ben@example.org"]

    club.net.move_on(HOUR_S)
    message, = nominate("council")
    assert "See https[:]//example[.]org" in message.text and "example.org" not in message["Subject"]
    assert nominate("registrars") == []


def check_rollback(club, mailer, server):
    """A proposal is announced although a lost proposal had its number."""
    journal = mailer.folder / "journal.ndjson"
    last = json.loads(journal.read_text().splitlines()[-1])
    number = max(row["proposal"] for row in club.run("proposal", "list")) + 1
    lost = {**last, "height": "1000000", "entries": [f"proposal:{number}:opened"]}
    with journal.open("a") as file:
        file.writelines(json.dumps({**lost, "event": event}) + "\n" for event in ("sending", "sent"))
    assert mailer.run("--once", expect=None)["error"]["name"] == "not_ready"
    club.net.move_on(HOUR_S + 1)
    assert club.open_vote() == number
    club.net.move_on(361)
    mailer.run("--once")
    assert last["address"] in [each.address for each in server.take()
                               if f"/#/proposal/{number}\n" in each.text]


def check_backup(club, mailer):
    """A backup with keys restores the mail directory, also after the journal's rotation."""
    def files(folder):
        return {path.relative_to(folder): path.read_bytes()
                for path in folder.rglob("*") if path.is_file()}

    journal, records = mailer.folder / "journal.ndjson", mailer.run("journal")
    with journal.open("a") as file:
        file.write('{"time_ms": "1", "event": "listed"' + " " * (4 << 20) + "}\n")
    assert [mailer.run("--once")["sent"] for _ in range(2)] == [0, 0]
    assert journal.stat().st_size < 10000 and mailer.run("journal") == records

    own, backup, restored = club.node.folder, club.folder / "backup", club.folder / "restored"
    assert "omits the directory mail" in club.prints("--data-dir", own, "backup", "create", f"{backup}.0")
    kept = files(mailer.folder)
    assert any(path.suffix == ".off" for path in kept)
    (mailer.folder / "large").write_bytes(bytes(16 << 20))
    (mailer.folder / "link").symlink_to(mailer.log)
    (club.folder / "pass").touch(0o600)
    (club.folder / "pass").write_text("a long passphrase")
    assert "omits mail/link and 1 more" in club.prints(
        "--data-dir", own, "backup", "create", backup, "--with-keys",
        "--passphrase-file", club.folder / "pass")
    assert b"example.org" not in backup.read_bytes().replace(b"https://example.org", b"")
    (restored / "mail").mkdir(parents=True)
    club.run("--data-dir", restored, "restore", backup, "--passphrase-file", club.folder / "pass")
    assert files(restored / "mail") == kept
    assert (restored / "mail").stat().st_mode & 0o077 == 0
    assert "a file of a node" in club.node.cli(
        "network", "export", "--peer", f"{club.node.node_id}@localhost:7946", "--file",
        str(journal), expect=1).data["error"]["message"]


@pytest.mark.slow
@pytest.mark.core
def test_mail_of_a_club(context):
    """Invitations, notices, reminders, results and warnings reach the right people, and
    no secret reaches a log"""
    club = cooperative(context, threshold=2, settings=["http.access=members"], params=[
        f"standard.voting_ms={HOUR_S * 1000}", f"epoch.length_ms={DAY_S * 1000}"])
    club.net.vote([str(club.open_vote()), "for"], BOARD)
    club.net.end_vote(1)
    club.net.move_on(60)
    keys = accounts(club)
    assert "mail.md" in club.node.cli("--data-dir", club.node.folder, "mail",
                                      expect=5).data["error"]["message"]
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        check_connections(club, mailer, server)
        assert "no address: ana" in mailer.prints("status")
        mailer.write_list("board.csv", ["Name,Email,Key,Reminders", *(
            f"{name},{name}@example.org,{keys[name]},{'no' * (name == 'dev')}" for name in BOARD)],
            "utf-16")
        mailer.write_list("wrong.csv", ["email,key", f"x@example.org,{keys['ana']}",
                                        f"BEN@example.org,{keys['ben']}", "y@example.org," + "1" * 64])
        assert mailer.run("--once", expect=6)["problems"] == [
            "wrong.csv:2: the account has another address in board.csv:2, so it gets no mail",
            "wrong.csv:4: no account has this key"]
        (mailer.folder / "wrong.csv").unlink()
        club.net.move_on(HOUR_S)
        assert mailer.run("--once")["sent"] == 0, "the first vote is history"

        links = check_invitations(club, mailer, server)
        club.net.cli("members", "accept", links["eva@example.org"].replace(
            "http://127.0.0.1:1", mailer.url), "--as", "eva", "--name", "Eva", "--yes", expect=0)
        mailer.run("--once")
        assert [each.address for each in server.take() if "Sie sind beigetreten" in each["Subject"]] == ["eva@example.org"]
        check_meeting(club, mailer, server, links)
        check_warnings(club, mailer, server)
        check_nominations(club, mailer, server)
        check_rollback(club, mailer, server)
        check_backup(club, mailer)

    bundle = club.folder / "bundle.tar"
    club.run("--data-dir", club.node.folder, "debug", "bundle", bundle)
    with tarfile.open(bundle) as tar:
        bundled = "".join(tar.extractfile(each).read().decode(errors="replace")
                          for each in tar if each.isfile())
    assert "eva@example.org" not in bundled + club.node.log()
    texts = bundled + mailer.log.read_text() + (mailer.folder / "journal.ndjson").read_text()
    assert [secret for secret in (PASSWORD, *(link.split("/")[-2] for link in links.values()))
            if secret in texts] == []


def test_mail_about_a_secret_vote(context):
    """A member whose proxy has voted gets no reminder, and the result follows the decryption"""
    club = Club(context, voters=[(name, 1, 0) for name in ("ana", "ben", "cho")],
                params=[*WEEK_VOTES, "standard.privacy=4"], preset="members",
                registrars="threshold=1 ana")
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        mailer.write_list("members.csv", ["Name;E-Mail;Account", *(
            f"{name};{name}@example.org;{key}" for name, key in accounts(club).items())])
        club.run("delegate", "set", "ana", "--as", "ben")
        number = club.open_vote()

        def readers(text):
            mailer.run("--once")
            club.net.move_on(HOUR_S + 1)
            mailer.run("--once")
            return {each.address.split("@")[0] for each in server.take() if text in each.text}

        assert readers("Voting is open") == {"ana", "ben", "cho"}
        club.run("vote", number, "against", "--as", "ana")
        club.net.move_on(6 * DAY_S + HOUR_S)
        assert readers("you have not voted") == {"cho"}
        club.net.end_vote(number)
        club.net.wait_state(number, "rejected", seconds=120)
        assert readers("Rejected") == {"ana", "ben", "cho"}


@pytest.mark.parametrize("protocol, listed", [(11, set()), (12, {"cho"})])
def test_mail_to_an_excluded_member_on_the_roll(context, protocol, listed):
    """The member gets a roll vote, and from version 12 a resolution. A dead member gets neither."""
    club = cooperative(context, params=[
        f"protocol={protocol}", f"halt.min_ms={365 * DAY_S * 1000}",
        f"register.appeal_ms={30 * DAY_S * 1000}",
        "members.protection=1", f"register.probation_ms={30 * DAY_S * 1000}", *WEEK_VOTES,
        f"constitutional.voting_ms={7 * DAY_S * 1000}"])
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        mailer.write_list("members.csv", ["Name;E-Mail;Account", *(
            f"{name};{name}@example.org;{key}" for name, key in accounts(club).items())])
        club.members("exclude", "cho", "--as", "ana", "--reason", "Absent")
        club.members("exclude", "dev", "--as", "ana", "--reason", "Death: letter")
        club.wait_done(2)
        club.open_vote("--action", "registrars threshold=1 ana")
        club.open_vote()
        for wait_s in (HOUR_S + 1, 6 * DAY_S + HOUR_S):
            mailer.run("--once")
            club.net.move_on(wait_s)
            mailer.run("--once")
            messages = server.take()
            assert [{each.address[:3] for each in messages if f"/proposal/{number}" in each.text}
                    for number in (1, 2)] == [{"ana", "ben", "cho"}, {"ana", "ben", *listed}]
