"""Transcript tests for the guides to an association's server, mail, offices and meetings."""

import contextlib
import datetime
import os
import subprocess
import time
from collections.abc import Iterator

import pytest

from lib.basics import wait_until
from lib.clock import Clock
from lib.club import HOUR_S, URL, Club
from lib.context import Context
from lib.mail import MailServer, setup_words
from lib.meetings import begin, hold_item, wait_for_key
from lib.one_server import DOMAIN, haproxy, make_certificate, use_private_hosts
from lib.site_directory import Site, found
from lib.walkthrough import Walkthrough

pytestmark = [pytest.mark.slow, pytest.mark.idle]
DAY_S = 24 * HOUR_S


def on_server(context: Context, page: str, site: Site, names: dict[str, str]) -> Walkthrough:
    """The server has no systemd, so the pages omit the rows of its units."""
    return Walkthrough(context, page, {"vote.example.org": DOMAIN, "/var/lib/bcai-gov": str(site.folder), **names},
                       BCAI_GOV_DATA_DIR=str(site.folder))


def test_guide_one_server(context: Context) -> None:
    use_private_hosts(context)
    os.environ["PATH"] += ":/usr/sbin"
    os.environ["no_proxy"] = "*"
    site = Site(context)
    cert, key = make_certificate(context, DOMAIN)
    os.environ["BCAI_GOV_CA_FILE"] = cert
    with on_server(context, "doc/guide/one-server.md", site, {}) as guide:
        guide.follow("Set up")
        backend = site("setup", DOMAIN, "--proxy", "haproxy").data["snippet"]
        with site.running(), haproxy(context, cert, key, backend):
            guide.follow("Hold the first vote")
            site("backup", "rotate", site.backups)
            guide.follow("Look after the server")
        guide.follow("Try it first")


def test_guide_mail(context: Context) -> None:
    """Of three members, one has a mistyped address and one has none."""
    clock = Clock(context).for_all_processes()
    site = found(context, params=["halt.min_ms=1d"])
    with MailServer(site.home) as server, site.running(), on_server(context, "doc/operations/mail.md", site, {
        "mail.example.org:587": f"localhost:{server.port}",
        "user=vote@example.org": " ".join(["user=club", *setup_words(server, site.home)[-3:]]),
    }) as guide:
        guide.follow("Connect to the mail server")
        assert [message.address for message in server.take()] == ["you@example.org"]
        site.act("members", "name", "Ana Berg")
        for name in "Ben Okafor", "Cho Park":
            link = site.act("members", "invite", "--url", URL).data["link"]
            site("members", "accept", link, "--name", name, "--as", name[:3], "--socket", site.folder / "admin.sock")
        accounts = {row["name"]: row["account"] for row in site("members", "list").data}
        (site.folder / "mail/members.csv").write_text(
            f"email,account\nana@example.org,{accounts['Ana Berg']}\nbne@example.org,{accounts['Ben Okafor']}\n")
        server.refusals["bne@example.org"] = "550 5.1.1 No such user"
        site.act("proposal", "submit", "--title", "Repair the jetty")
        site("wait", "proposal", 1, "voting")
        site("mail", "--once")
        clock.set(HOUR_S + 60)
        with subprocess.Popen([f"{context.build}/bcai-gov", "--data-dir", site.folder, "mail"]) as sender:
            try:
                wait_until("the server has replied to both notices", 60,
                           lambda: len(site("mail", "journal", "proposal:1:opened").data) == 2)
                guide.follow("Check the delivery")
            finally:
                sender.terminate()


@contextlib.contextmanager
def association(context: Context, page: str, names: dict[str, str]) -> Iterator[tuple[Club, Walkthrough]]:
    """A club in its founding period. Its founder is ana."""
    club = Club(context, voters=[("ana", 1, 0)], preset="association", registrars="ana", fast=False, params=[
        "standard.delay_ms=0", "standard.timelock_ms=0", "standard.voting_min_ms=5s"])
    for name in "ben", "cho", "dev", "eva":
        club.members("accept", club.invite()["link"], "--name", name, "--as", name)
    with Walkthrough(context, page, names, BCAI_GOV_DATA_DIR=club.node.folder, BCAI_GOV_KEYS=club.net.keys,
                     **club.net.clock.environment) as guide:
        yield club, guide


def test_guide_meetings(context: Context) -> None:
    day = datetime.datetime.fromtimestamp(time.time() + 16 * DAY_S, datetime.UTC)
    with association(context, "doc/guide/meetings.md", {"12 March 2027": f"{day:%d %B %Y}"}) as (club, guide):
        for _ in range(15):
            club.invite()
        guide.prepare("office define 'Board seats=2 term=2y convenes=yes' --as ana",
                      "office appoint Board ana --as ana", "office appoint Board ben --as ana")
        guide.follow("Give notice")
        guide.prepare(*(f"office stand Board --as {name}" for name in ("ben", "cho", "dev")))
        guide.follow("Set the quorum")
        begin(club.net, 1)
        wait_for_key(club.net, 2)
        guide.follow("Hold the meeting")
        hold_item(club.net, 1, [*(f"vote 1 for --as {name}" for name in ("ana", "ben", "cho", "dev")),
                                "vote 1 against --as eva"], "passed")
        hold_item(club.net, 2, [*(f"election vote 2 ben dev --as {name}" for name in ("ana", "ben", "dev")),
                                "election vote 2 cho --as cho", "election vote 2 ben --as eva"], "executed")
        guide.prepare("meeting end 1 --as ana")
        guide.follow("Print the minutes")


def test_guide_offices(context: Context) -> None:
    with association(context, "doc/guide/offices.md", {}) as (_, guide):
        guide.prepare("office define 'Board seats=5 term=2y convenes=yes' --as ana",
                      "office appoint Board ana --as ana")
        for title in list(guide.sections):
            guide.follow(title)
