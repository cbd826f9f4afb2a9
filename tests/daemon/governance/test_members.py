"""The membership register, as registrars and members use it from the command line.

The tests advance the nodes' clock instead of waiting for delays."""

import csv
import json
import os
import pathlib
import subprocess
import time

import pytest

from lib.assertions import expect
from lib.clock import Clock
from lib.club import BOARD, HOUR_S, PARAMS, URL, Club, cooperative, in_days
from lib.guide import follow, ignoring_halts
from lib.network import all_rows, refuses, wait_until
from lib.output import printed, rows_of
from lib.socket_relay import relayed

pytestmark = pytest.mark.idle


@pytest.mark.core
def test_register_invitation(context):
    """An invitation link works once, from its approval until it expires or is
    withdrawn."""
    club = cooperative(context, threshold=2)
    made = club.invite("--reason", "paid the share", "--valid", 600)
    link = made["link"]
    expect("the link on disk", link in pathlib.Path(made["file"]).read_text("utf-8"), True)
    accept = ["members", "accept", "--as", "eva"]
    refuses(club.node.cli, [
        ([*accept, link], 1, "not approved"),
        ([*accept, link[:-1]], 3, "invalid or incomplete invitation link"),
        ([*accept, link[:-64] + "0" * 64], 6, "different network"),
        (["members", "invite", "--as", "cho", "--url", URL], 1, "only a registrar"),
        (["members", "invite", "--as", "ana"], 3, "--url")])
    expect("who can approve", [club.acts("--waiting-for", who) for who in BOARD],
           [[], [1], [], []])
    club.members("approve", 1, "--as", "ben")
    expect("a name in use", club.refusal(*accept, link, "--name", "ANA"), "name_taken")
    joined = club.run(*accept, "-", "--name", "Éva Kovács", "--valid", 600, stdin=link)
    expect("once more", club.run(*accept, link)["earlier"], True)
    member = club.members("show", "éva  KOVÁCS")
    expect("the member", (member["account"], member["invited_by_name"]),
           (joined["account"], "ana"))
    expect("by the invitation", club.members("show", link),
           {**member, "former_key": True})
    expect("who let her in", [club.names("--invited-by", who) for who in ("ben", "cho")],
           [["Éva Kovács"], []])

    withdrawn, brief = club.invite()["link"], club.invite("--until", in_days(1))
    expiring = brief["link"]
    for act in 2, 3:
        club.members("approve", act, "--as", "ben")
    club.members("withdraw", withdrawn, "--as", "ben", "--reason", "wrong address")
    club.members("approve", 4, "--as", "ana")
    club.net.move_on(72 * HOUR_S)
    wait_until("it has expired", 30, lambda: club.names("--state", "expired"))
    refuses(club.node.cli, [
        (["members", "accept", void, "--as", "fay", "--encrypt"], 1, why) for void, why in
        ((link, "already been used"), (withdrawn, "withdrawn"), (expiring, "expired"))])
    expect("void links in a file",
           [club.invite("--file", each["file"])["void"] for each in (made, brief)], [0, 1])
    key = club.members("list", "--state", "withdrawn")[0]["account"]
    expect("its acts", club.acts("--about", key), [4, 2])


def test_register_list_resumed(context):
    """If the second act of a bulk invitation is rejected, a later run resumes with the
    same links."""
    club = cooperative(context, threshold=2,
                       params=["invitation.max_per_epoch=1000", "epoch.length_ms=86400000"])
    people, links = club.folder / "people.csv", club.folder / "links.csv"
    words = ["members", "invite", "--url", URL, "--from", str(people), "--file", str(links)]
    for text, says in (("name,email\nAl,a@x\nBo,b@x\nAL,A@x\n", ":4:"),
                       ("name,email\nAl,a@x\n,b@x\n", ":3:")):
        people.write_text(text)
        refuses(club.node.cli, [([*words, "--as", "ana"], 1, says)])
    rows = [[f"m{n}@example.org", "Müller; Jörg", "=1+1"] for n in range(1003)]
    with open(people, "w", encoding="utf-16", newline="") as file:
        csv.writer(file, delimiter=";").writerows([["E-Mail", "Name", "Note"], *rows])
    expect("a dry run", (club.refusal(*words, "--as", "ana", "--all-new", "--dry-run"), links.exists()),
           ("member_rate_limited", False))

    expect("the second act", club.refusal(*words, "--as", "ana", "--all-new"), "member_rate_limited")
    written = links.read_text("utf-8-sig")
    expect("who may read it", links.stat().st_mode & 0o777, 0o600)
    expect("a dry run of the rest",
           club.run(*words, "--as", "ben", "--dry-run")["invitations"], 1003)
    again = club.run(*words, "--as", "ben")
    expect("the rest", (again["earlier"], [act["count"] for act in again["acts"]]),
           (1000, [1000, 3]))
    club.members("approve", 1, "--as", "ben")
    club.members("approve", 2, "--as", "ana")
    expect("a third run", club.run(*words, "--as", "ben")["earlier"], 1003)
    expect("acts and file", (club.acts(), links.read_text("utf-8-sig")), ([2, 1], written))

    merged = list(csv.reader(written.splitlines()))
    expect("the last row", merged[-1][:3], [*rows[-1][:2], "'=1+1"])
    club.members("accept", merged[-1][3], "--as", "jorg")
    listed = club.members("list", "--invitations", links)
    expect("who joined", [row["list_E-Mail"] for row in listed if row["joined_ms"]],
           [rows[-1][0]])
    expect("all, and no secret", (len(listed), "#/join" in json.dumps(listed)), (1007, False))
    people.write_text("name\nSomebody else\n")
    refuses(club.node.cli, [([*words, "--as", "ana"], 3, "a different list")])


def test_register_list_stays_text(context):
    """`members list --invitations` reproduces the cells of the original list as text,
    whatever their headers are."""
    club = cooperative(context)
    people, links = club.folder / "people.csv", str(club.folder / "links.csv")
    people.write_text("Name;ZIP;Phone;Phone;paid.amount\nAl;01067;home;work;50\n")
    club.invite("--from", people, "--file", links)
    [row] = rows_of(printed(club.node, "csv", "members", "list", "--state", "invited",
                            "--invitations", links))
    expect("the cells", [cell for header, cell in row.items() if header.startswith("list_")],
           ["Al", "'01067", "home", "work", "'50"])


def test_register_names(context):
    """Member names work wherever an account is expected, and an ambiguous name is
    rejected."""
    club = Club(context, params=PARAMS, voters=[
        *((name, 100000, 10) for name in BOARD),
        *((f"m{n}", 1 + n % 50, 1) for n in range(230))])
    keys = {name: club.members("show", name)["account"] for name in BOARD}
    club.members("name", "Ruiz, Ben", "--as", "ben")
    club.members("name", "ben", "--as", "cho")
    club.members("name", "--remove", "--as", "dev")
    expect("the names", club.names("--limit", 4), ["ana", "Ruiz, Ben", "ben", None])
    expect("a part", club.names("--search", "BEN"), ["Ruiz, Ben", "ben"])
    expect("a prefix", len(all_rows(club.node.rpc, "member.list", "members", prefix="BE")), 1)
    refuses(club.node.cli, [
        (["stake", "transfer", "ben", "1", "--as", "ana"], 3, "key:ben or member:ben"),
        (["voter", "show", "ben"], 3, "key:ben or member:ben"),
        (["delegate", "set", "No Body", "--as", "ana"], 5, "No Body")])
    for word, meant in ("key:ben", "ben"), ("member:ben", "cho"), ("ruiz, ben", "ben"):
        expect(word, club.run("stake", "transfer", word, 1, "--as", "ana",
                              "--dry-run")["to"], keys[meant])
    club.run("delegate", "set", "Ruiz, Ben", "--as", "ana")
    expect("the delegate", club.run("delegate", "list", "ana")[0]["target_name"], "Ruiz, Ben")
    number = club.open_vote("--type", "constitutional",
                            "--action", 'registrars threshold=1 "Ruiz, Ben",ana')
    expect("in the action", sorted(club.run("proposal", "show", number)["actions"][0][
        "members_names"]), ["Ruiz, Ben", "ana"])
    watch = ["watch", "--from", 1, "--count", 1]
    expect("in events", (club.run(*watch, "delegation")["name"],
                         club.run(*watch, "proposal")["title"]), ("ana", "A roof"))
    expect("without", "name" in club.run(*watch, "delegation", "--no-names"), False)

    ranked = all_rows(club.node.rpc, "voter.list", "voters", limit=70)
    expect("each once", len({row["account"] for row in ranked}), club.run("stats")["accounts"])
    expect("in a spreadsheet", len(rows_of(printed(club.node, "csv", "voter", "list"))), len(ranked))
    expect("all voters", [row["stake"] for row in club.run("voter", "list", "--limit", 0)],
           [row["stake"] for row in ranked])


def test_register_lost_key(context):
    """Guardians can replace a member's key unless the member objects, and neither key
    can then vote on a proposal that was already open."""
    club = cooperative(context, threshold=2)
    club.members("guardians", "ben", "cho", "--threshold", 2, "--as", "dev")
    guardian = club.members("show", "cho")["account"]
    expect("whom cho guards", [row["name"] for row in all_rows(
        club.node.rpc, "member.list", "members", guarded_by=guardian)], ["dev"])
    forged = club.members("recover", "dev", "--new-key", "thief")["request"]
    club.members("recover", forged, "--as", "ana")
    expect("the objection",
           club.members("object", 1, "--as", "dev")["register_act"]["state"], "objected")

    number = club.run("proposal", "submit", "--as", "dev", "--title", "A roof",
                      "--until", in_days(3))["proposal"]
    club.net.wait_state(number, "voting")
    club.run("vote", number, "for", "--as", "dev")
    asked = club.members("recover", "dev", "--new-key", "phone", "--url", URL)
    steps = [club.members("recover", asked["request"], "--as", who, "--reason", "we met")
             for who in ("ben", "cho")]
    expect("one act for both", [(step["act"], step["register_act"]["state"]) for step in steps],
           [(2, "open"), (2, "delayed")])
    event = club.run("watch", "register", "--from", 1, "--count", 1)
    expect("what a mail script learns", (event["kind"], event["name"]), ("replace", "dev"))
    expect("pending", club.acts("--pending"), [2])
    club.wait_done(2)
    expect("the account", club.members("show", "dev")["account"], asked["new_key"])
    expect("its keys", [club.refusal("vote", number, "against", "--as", key)
                        for key in ("dev", "phone")], ["key_replaced", "key_too_new"])
    # The proposal id is still derived from the proposer's old key.
    club.run("vote", number, "against", "--as", "ana")
    expect("who is missing", club.names("--not-voted", number), ["ben", "cho"])
    club.run("vote", club.open_vote(), "for", "--as", "phone")
    club.members("guardians", "--remove", "--as", "phone")
    expect("no guardians", club.members("show", "dev")["guardians"], [])
    expect("page by page", [row["act"] for row in all_rows(
        club.node.rpc, "register.acts", "acts", account=asked["account"], limit=1)], [2, 1])

    secret = club.folder / "passphrase"
    secret.touch(0o600)
    secret.write_text("four words or more")
    club.members("recover", "cho", "--new-key", "safe", "--encrypt", "--passphrase-file", secret)
    expect("the new key", club.run("key", "show", "safe")["encrypted"], True)


def test_register_exclusion(context):
    """A member can leave, an excluded member can be reinstated by an appeal, and both
    changes survive a restart."""
    club = cooperative(context)
    club.members("exclude", "dev", "--reason", "no dues", "--as", "ana")
    club.members("leave", "--as", "cho")
    club.wait_done(1)
    expect("who is left", club.names("--state", "member"), ["ana", "ben"])
    number = club.members("appeal", 1, "--title", "I paid", "--reason", "in March",
                          "--as", "dev")["proposal"]
    club.carry(number, ["ana", "ben"])
    expect("an ended vote", club.refusal("members", "list", "--not-voted", number), "not_voting")
    expect("the act", [club.members("acts", 1)[field] for field in ("state", "appeal")],
           ["overturned", number])
    before = club.members("list"), club.members("acts", "--limit", 2)
    expect("the states", [row["state"] for row in before[0]],
           ["member", "member", "left", "member"])
    club.node.stop()
    club.node.start()
    expect("after a restart", (club.members("list"), club.members("acts")), before)


def test_register_signed_offline(context):
    """Register transactions that are signed offline decode to the requested values."""
    club = cooperative(context)
    link = club.invite()["link"]
    asked = club.members("recover", "dev", "--new-key", "phone")
    invitation = club.members("acts", 1)["invitations"][0]["invitation"]
    network = ["--genesis-hash", link[-64:]]
    club.node.stop()
    ballot = {"proposal": 1, "choice": "for", "reason": ""}
    for words, field, value in (
            (["members", "name", "安娜"], "new_name", "安娜"),
            (["members", "guardians", "dev"], "guardians", [asked["account"]]),
            (["members", "recover", asked["request"]], "new_key", asked["new_key"]),
            (["members", "replace-key", "--new-key", "phone"], "new_key", asked["new_key"]),
            (["members", "withdraw", link], "keys", [invitation]),
            (["members", "exclude", "dev", "--reason", "dues"], "member", asked["account"]),
            (["members", "approve", 7], "act", 7),
            (["members", "object", 7], "kind", "members object"),
            (["members", "leave"], "kind", "members leave"),
            (["members", "appeal", 7], "title", "Overturn act #7 of the register"),
            (["vote", 1, "for"], "ballots", [ballot]),
            (["vote", 1, "for", "--id", "ab" * 32], "ballots", [{**ballot, "id": "ab" * 32}])):
        before = int(time.time())
        signed = club.run(*words, "--as", "ana", "--dry-run", "--nonce", 5, "--valid", 60,
                          *network)
        expect(words, club.run("tx", "decode", signed["raw"], *network)[field], value)
        expect(f"nonce and validity of {words}", (
            signed["nonce"], before <= int(signed["valid_until_ms"]) / 1000 - 60 <= time.time()),
            ("5", True))


def with_other_title(_, forward):
    return json.loads(json.dumps(forward()).replace("A roof", "A pool"))


def test_register_ballot_id(context):
    """A ballot carries the id of the proposal text that was shown, even if the text is
    very long."""
    club = cooperative(context)
    statutes = club.folder / "statutes.txt"
    statutes.write_text("§ 1 We share.\r\n" * 17000, "utf-16")
    number = str(club.open_vote("--description-file", statutes, "--action", "text Build"))
    shown = club.run("proposal", "show", number)
    expect("the text", shown["description"].count("§ 1 We share."), 17000)
    for _ in "read", "remembered":
        expect("the title", club.run("tally", number)["title"], "A roof")
    vote = ["vote", number, "for", "--as", "ben"]
    expect("the id", club.run(*vote, "--dry-run")["ballots"][0]["id"], shown["id"])
    expect("another id", club.refusal(*vote, "--id", "ab" * 32), "other_proposal")
    with relayed(club.node, with_other_title) as path:
        refuses(club.net.cli, [([*vote, "--socket", path], 6,
                                "does not match the proposal's id")])
    club.run(*vote, "--id", shown["id"])
    expect("the ballots", [(row["name"], row["changes"]) for row in
                           club.run("vote", "list", number)], [("ben", 0)])


def test_register_dates(context):
    """Voting dates are given in local time, and a draft keeps them when it is
    amended."""
    club = cooperative(context)
    first, last = in_days(3), in_days(9)
    submit = ["proposal", "submit", "--as", "ana", "--title", "Accounts"]
    refuses(club.node.cli, [
        ([*submit, "--from", "3/4/2031"], 3, "day or the month"),
        ([*submit, "--from", f"{first} 18:00-20:00"], 3, "not a date"),
        ([*submit, "--from", last, "--until", first], 3, "later than"),
        ([*submit, "--from", in_days(400)], 1, "dates")])
    club.run(*submit, "--draft", "--from", in_days(5), "--until", in_days(6))
    amend = ["proposal", "amend", 1, "--as", "ana"]
    club.run(*amend, "--from", f"{first} 18:00", "--until", last, environment={"TZ": "JST-9"})
    club.run(*amend, "--title", "All new", "--description", "Yes", "--action", "text Yes")
    club.run("proposal", "publish", 1, "--as", "ana")
    shown = club.run("proposal", "show", 1)
    expect("the dates in UTC",
           [time.strftime("%F %R", time.gmtime(int(shown[field]) // 1000))
            for field in ("voting_start_ms", "voting_end_ms")],
           [f"{first} 09:00", f"{last} 15:00"])


def test_register_after_upgrade(context):
    """A network on protocol version 5 has the names from its genesis, and gains the
    full register by voting for an upgrade and for registrars."""
    club = Club(context, voters=[(name, 100000, 10) for name in BOARD],
                params=[*PARAMS, "protocol=5", "consensus.heartbeat_ms=0"])
    expect("the names of the genesis", club.names("--limit", 4), BOARD)
    refuses(club.node.cli, [(["proposal", "submit", "--as", "ana", "--title", "Registrars", "--action",
                              "registrars threshold=1 ana"], 1, "version 6"),
                            (["members", "name", "Ana", "--as", "ana"], 1, "version 6")])
    height = club.node.height() + 40
    number = club.open_vote("--type", "technical", "--action", f"upgrade 6 {'ab' * 32} {height}")
    ballot = ["vote", number, "for", "--as", "ana", "--dry-run", "--nonce", 0]
    expect("an id before", "id" in club.run(*ballot)["ballots"][0], False)
    club.carry(number)

    def is_upgraded():
        club.run("stake", "transfer", "ben", 1, "--as", "cho")  # Makes a block.
        return club.node.rpc("network.get")["protocol"] == 6
    wait_until("version 6 holds", 90, is_upgraded)
    expect("an id after", "id" in club.run(*ballot)["ballots"][0], True)
    club.carry(club.open_vote("--type", "constitutional", "--action", "registrars threshold=1 ana"))
    club.members("accept", club.invite()["link"], "--as", "eva", "--name", "Éva")
    club.members("name", "Ana Ruiz", "--as", "ana")
    club.node.stop()
    club.node.start()
    expect("old and new names", [name for name in club.names() if name],
           ["Ana Ruiz", *BOARD[1:], "Éva"])


def test_register_sample(context):
    """scripts/sample-cooperative runs from the invitations to the result of the
    vote."""
    clock = Clock(context)
    size, result = (3000, "1714 for, 857 against, 429") if context.soak else \
        (14, "8 for, 4 against, 2")
    with subprocess.Popen(
            [os.path.join(context.source, "scripts", "sample-cooperative"),
             "--members", str(size), "--seconds", str(HOUR_S)],
            env={**os.environ, **clock.environment, "TMPDIR": context.folder,
                 "PATH": f"{ignoring_halts(context)}:{context.build}:{os.environ['PATH']}"},
            stdout=subprocess.PIPE, text=True) as script:
        line = ""
        for line in script.stdout:
            print(line, end="")
            if "all have voted" in line:
                clock.set(HOUR_S)
    expect("its end", (script.returncode, line.split("  ")[-1]),
           (0, f"passed: {result} abstain\n"))


def test_register_guide(context):
    """The commands in doc/guide/cooperative.md print the output shown there."""
    follow(context, "doc/guide/cooperative.md")
