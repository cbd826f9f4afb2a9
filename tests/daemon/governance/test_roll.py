"""The roll on the command line, and invitations from a list that grows."""

import pathlib
import subprocess
from typing import Any

import pytest

from lib.assertions import expect
from lib.club import HOUR_S, LONG_EPOCH, URL, cooperative
from lib.network import refuses
from lib.output import refusal, rows_of
from lib.remote import wait_proven

pytestmark = pytest.mark.idle

PROTECTED = ["members.protection=1", f"register.probation_ms={24 * HOUR_S * 1000}", LONG_EPOCH]


def test_newcomers_and_unused_invitations(context: Any) -> None:
    """A newcomer learns why and how long to wait, and enters a motion's base by voting."""
    club = cooperative(context, params=PROTECTED)
    club.invite()
    club.expect_text(["members", "accept", club.invite()["link"], "--as", "eva"], "probation  until")
    club.expect_text(["members", "show", "eva"], "probation  until", "registrars, dismissals")
    club.expect_text(["members", "show", "ana"], absent=["probation"])
    wait_proven(club.node)
    assert "(reported by the node, without a proof)" in subprocess.check_output(
        [f"{club.net.build}/bcai-gov", "--keys", club.net.keys, "members", "show", "eva",
         "--node", club.net.up["nodes"][0]["http"], "--genesis-hash", club.node.status()["genesis_hash"]],
        text=True, timeout=60)
    council = club.open_vote("--type", "constitutional", "--action", "council threshold=1 ana")
    refuses(club.node.cli, [(["vote", str(council), "for", "--as", "eva"], 1, "probation ends in")])
    club.expect_text(["voter", "power", "eva", council], "joined too recently", "probation   ends")
    motion = club.open_vote()
    club.expect_text(["tally", motion], "0 of 4 members", "2 recently invited")
    club.run("vote", motion, "for", "--as", "eva")
    club.expect_text(["tally", motion], "1 of 5 members", "1 recently invited")


def test_return_after_a_general_appeal(context: Any) -> None:
    """The hints lead a genuine newcomer back to the same name."""
    club = cooperative(context, params=PROTECTED)
    club.members("accept", club.invite()["link"], "--as", "eva", "--name", "Eva Lind")
    club.run("delegate", "set", "ben", "--as", "dev")
    report = ["members", "exclude", "dev", "--as", "ana", "--reason", "Death: letter"]
    club.run(*report)
    club.members("appeal", "all", "--as", "cho")
    club.net.wait_state(1, "voting")
    club.run("vote", 1, "for", "--as", "cho")
    club.net.end_vote(1)
    club.net.wait_state(1, "executed")
    accept = ["members", "accept", club.invite()["link"], "--name", "Eva Lind", "--as"]
    for words, hint in (([*accept, "eva"], "--as NEW_KEY"), ([*accept, "eva2"], "name --remove"),
                        (report, "--reason begins"),
                        (["members", "withdraw", "3", "--as", "ana"], "--state invited")):
        assert hint in refusal(club.net, *words)
    club.members("name", "--remove", "--as", "eva")
    club.run(*accept, "eva2")


def test_longer_list(context: Any) -> None:
    """Only new people get a link, whatever else has changed in the list."""
    club = cooperative(context)
    people, links = club.folder / "people.csv", club.folder / "links.csv"
    words = ["members", "invite", "--as", "ana", "--url", URL, "--from", people, "--file", links]
    people.write_text("name,email\nZoë,z@x.org\nBo,b@x.org\nAl,a@x.org\n=Cy,\n")
    club.run(*words)
    before = rows_of(links.read_text())
    people.write_text("email;name\nb2@x.org;Bo\nZ@x.org;ZOË\nb@x.org;Bo\n;Al\n"
                      "z@x.org;Max\n;=Cy\n")
    club.expect_text([*words, "--all-new", "--dry-run"], "would send 2 invitations")
    expect("after a dry run", rows_of(links.read_text()), before)
    club.expect_text([*words, "--all-new"], "6 secret links", "4 sent by an earlier run")
    after = rows_of(links.read_text())
    expect("the old rows", after[:4], before)
    expect("the new rows", [(row["name"], row["email"]) for row in after[4:]],
           [("Bo", "b2@x.org"), ("Max", "z@x.org")])
    expect("who may read it", links.stat().st_mode & 0o777, 0o600)
    expect("a repetition", (club.run(*words)["earlier"], club.acts()), (6, [2, 1]))
    club.members("accept", after[5]["invitation_link"], "--as", "max", "--name", "Max")
    refuses(club.node.cli, [(list(map(str, [*words[:-1], club.folder / "more.csv", "--dry-run"])), 3,
                             "5 earlier invitations")])
    people.write_text("name,phone\nAl,1\nNew,2\n")
    refuses(club.node.cli, [(list(map(str, words)), 3, 'no column "phone"')])


@pytest.mark.parametrize("threshold", [1, 2])
def test_list_with_another_file(context: Any, threshold: int) -> None:
    """Unused and unapproved invitations stop another file, whatever `--yes` answers."""
    club = cooperative(context, threshold)
    people, first, second = (str(club.folder / f"{name}.csv") for name in ("people", "first", "second"))
    pathlib.Path(people).write_text("name\nAl\nBo\n", "utf-8")
    words = ["members", "invite", "--as", "ana", "--url", URL, "--from", people, "--file"]
    club.run(*words, first)
    refuses(club.node.cli, [([*words, second, *more], 3, "2 earlier invitations") for more in ([], ["--yes"])])
    assert (pathlib.Path(second).exists(), club.acts()) == (False, [1])
    assert club.run(*words, second, "--invitations", first)["invitations"] == 0
    pathlib.Path(people).write_text("name\nCy\n", "utf-8")
    refuses(club.node.cli, [([*words, second], 3, "2 earlier invitations")])
    assert club.run(*words, second, "--all-new")["invitations"] == 1
