"""Mail through providers that refuse some messages or some kinds of login."""

import datetime
import hmac

import pytest
from aiosmtpd.smtp import AuthResult, auth_mechanism

from lib.clock import Clock
from lib.mail import PASSWORD, MailServer, setup_words
from lib.site_directory import found


class Provider(MailServer):
    can_check_challenges = False

    @auth_mechanism("CRAM-MD5")
    async def auth_challenge(self, server, _words):
        response = await server.challenge_auth("<1@localhost>")
        digest = hmac.new(PASSWORD.encode(), b"<1@localhost>", "md5").hexdigest()
        return AuthResult(success=self.can_check_challenges and response.decode() == f"club {digest}",
                          handled=False)


def test_challenges_are_only_a_fallback(context):
    site = found(context, "localhost")
    with Provider(site.home) as server:
        words = setup_words(server, site.home)
        site(*words)
        server.login_refusal = "535 5.7.139 basic login is off"
        assert "basic login is off" in site.failures("mail")
        server.can_check_challenges = True
        site(*words)
        server.mechanisms = "CRAM-MD5"
        site(*words)
        assert len(server.messages) == 3
        assert site.failures("mail") == ""


def test_refused_messages_block_no_others(context):
    """Refused addresses let other people pass, and a refused notice lets newer notices pass."""
    clock = Clock(context).for_all_processes()
    site = found(context, "localhost")
    people = site.home / "people.csv"
    people.write_text("name,email\n" + "".join(f"p{n},p{n}@example.org\n" for n in range(4)))
    with MailServer(site.home) as server, site.running():
        site(*setup_words(server, site.home))
        server.take()
        site.act("members", "invite", "--from", people, "--file", site.folder / "mail/links.csv",
                 "--url", "http://localhost:8080", "--all-new")
        server.refusals = {f"p{n}@example.org": "550 refused" for n in range(4)}
        site("mail", "--once", expect=6)
        server.refusals = {row["address"]: "530 refused" for row in site("mail", "journal").data}
        assert len(server.refusals) == 3
        clock.set(61)
        assert site("mail", "--once", expect=6).data["sent"] == 1

        stuck = min(server.refusals)
        server.refusals = {stuck: "554 spam"}
        clock.set(200)
        assert site("mail", "--once", expect=6).data["sent"] == 2
        clock.set(500)
        site("mail", "--once", expect=6)
        assert site.failures("mail") == ""

        day = datetime.date.today() + datetime.timedelta(days=20)
        site.act("meeting", "call", "--title", "Spring", "--from", f"{day} 19:00", "--motion", "Roof")
        server.refusals = {}
        clock.set(3200)
        site("mail", "--once")
        first, second = (each["Subject"] for each in server.messages if each.address == stuck)
        assert first.endswith("Spring")
        assert second.startswith("Your invitation")


def test_dead_addresses_are_a_warning(context):
    """Addresses that the server refuses beside others are named, and are retried daily at most.
    A server that refuses everybody still fails the check, and is retried hourly."""
    clock = Clock(context).for_all_processes()
    site = found(context, "localhost")
    dead, alive = ([f"{name}{n}@example.org" for n in range(3)] for name in ("dead", "alive"))
    now_s = 0

    def invite(addresses):
        people = site.home / "people.csv"
        people.write_text("name,email\n" + "".join(f"{to.split('@')[0]},{to}\n" for to in addresses))
        site.act("members", "invite", "--from", people, "--url", "http://localhost:8080",
                 "--file", site.folder / f"mail/{addresses[0]}.csv", "--all-new")

    def attempts_after(seconds):
        nonlocal now_s
        now_s += seconds
        clock.set(now_s)
        before = len(site("mail", "journal").data)
        site("mail", "--once", expect=6)
        return len({row["address"] for row in site("mail", "journal").data[before:]})

    with MailServer(site.home) as server, site.running():
        site(*setup_words(server, site.home))
        server.refusals = dict(zip(dead, ["550 Unrouteable address"] * 2 + ["552 5.2.2 full"]))
        invite(dead)
        assert [attempts_after(3601) for _ in range(9)] == [3] * 9
        assert "cannot send through" in site.failures("mail")

        invite(alive)
        assert attempts_after(3601) == 6
        assert site.failures("mail") == ""
        warning, = (row["text"] for row in site("doctor", expect=None).data
                    if "does not accept" in row["text"])
        assert [to for to in dead + alive if to in warning] == dead
        assert [attempts_after(hours * 3600) for hours in (8, 1, 18, 23, 1.1)] == [0, 3, 3, 0, 3]

        day = datetime.date.today() + datetime.timedelta(days=25)
        site.act("meeting", "call", "--title", "Spring", "--from", f"{day} 19:00", "--motion", "Roof")
        server.refusals.update(dict.fromkeys(alive, "550 Sending limit reached"))
        attempts_after(0)
        assert "Sending limit reached" in site.failures("mail")
        server.refusals = {}
        clock.set(now_s + 3601)
        site("mail", "--once", expect=None)
        assert sorted(each.address for each in server.messages if "Spring" in each.text) == alive + dead


@pytest.mark.parametrize("accepted, reply, fails", [
    (3, "550 Unrouteable address", False), (3, "550 5.4.5 Daily limit", True), (1, "550 Daily limit", True)])
def test_refusals_at_the_end_of_a_mailing(context, accepted, reply, fails):
    """The last three messages are refused. That fails the site only if a sending limit is likely."""
    site = found(context, "localhost")
    addresses = [f"p{n}@example.org" for n in range(accepted + 3)]
    people = site.home / "people.csv"
    people.write_text("name,email\n" + "".join(f"{to[:2]},{to}\n" for to in addresses))
    with MailServer(site.home) as server, site.running():
        site(*setup_words(server, site.home))
        site.act("members", "invite", "--from", people, "--url", "http://localhost:8080",
                 "--file", site.folder / "mail/links.csv", "--all-new")
        order = [each["address"] for each in site("mail", "--dry-run").data["messages"]]
        server.refusals = dict.fromkeys(order[-3:], reply)
        assert site("mail", "--once", expect=6).data["sent"] == accepted
        assert [row["address"] for row in site("mail", "journal").data] == order
        assert ("cannot send through" in site.failures("mail")) == fails
        warnings = "".join(row["text"] for row in site("doctor", expect=None).data
                           if "does not accept" in row["text"])
        assert [to for to in order if to in warnings] == ([] if fails else order[-3:])
