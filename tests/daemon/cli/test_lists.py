"""Lists of people on the command line, review files, and the search for members."""

import json
import pathlib
import re
from typing import Any

import pytest

from lib.assertions import expect
from lib.club import URL, cooperative
from lib.inputs import accounts_of, init_words, key_of, people, save
from lib.mail import Mailer, MailServer
from lib.network import refuses
from lib.output import rows_of
from lib.people_cases import ADDRESS, CASES, KEY, Case, messages_in

SOURCES = pathlib.Path(__file__).parents[3] / "src"
COMMAND_LINE_CASES = [case.on_command_line() for case in CASES]


def read(path: str) -> str:
    return pathlib.Path(path).read_text("utf-8")


def check_messages(case: Case, done: Any) -> None:
    output = done.err if case.names else done.data["error"]["message"]
    expect(case.text, messages_in(output), case.messages)


def test_lists_vocabulary() -> None:
    """Both readers know the same words, including the web app's terms for states."""
    macros = read(f"{SOURCES}/base/people_words.h").replace("\\\n", "")
    in_c = {name: re.sub(r'["\s]', "", words).split("|")
            for name, words in re.findall(r"#define WORDS_(\w+)(.*)", macros)}
    in_js = {name: words.split() for name, words in re.findall(
        r"(\w+) = words\(`([^`]*)", read(f"{SOURCES}/web/lib/people-words.js"))}
    expect("the words", in_js, in_c)
    plain = str.maketrans("üóé", "uoe", " ")
    terms = [term.lower().translate(plain) for path in SOURCES.glob("web/lang/??.js")
             for term in re.findall(
                 r'"standing\.(?:invited|excluded|left|withdrawn|expired|outside)": "(.*)"',
                 read(str(path)))]
    expect("unknown terms", (len(terms), set(terms) - set(in_c["FORMER"])), (24, set()))


def test_lists_genesis(context: Any) -> None:
    # A genesis needs names for the key files, and reads keys from a column "Account".
    cases = [case for case in COMMAND_LINE_CASES
             if all(case.names or []) and ",Account" not in case.text]
    names = {name for case in cases for name in case.names or []}
    here = people(context, *(re.sub(r'[ ,"=+]', "_", name) for name in names))
    for case in cases:
        words = init_words(context, "--preset", "members", "--accounts",
                           save(context, case.text))
        check_messages(case, here.cli(*words, expect=0 if case.names else 6))
        if case.names:
            accounts = json.loads(read(f"{words[1]}/genesis.json"))["accounts"]
            expect(case.text, [row["name"] for row in accounts], case.names)
    holders = save(context, "Name,Vorname,stake,state\nZed,Al,1,\nAnn,Bo,1,left\n")
    expect("a key file named after one column", accounts_of(context, here, holders),
           [("Al Zed", key_of(here, "Zed"), "1000000", "0")])
    [account] = accounts_of(context, here, save(context, "name,stake\nHu\u0300ng,1\n"))
    expect("decomposed accents", account[1], key_of(here, "Hùng"))


def test_lists_holders_keep_their_stake(context: Any) -> None:
    here = people(context, "Ann", "Zed")
    for rest in ("status\nAnn,1,resigned\nZed,2", "state\nAnn,1,member\nZed,2,outside",
                 "email,email\nAnn,1,a@x,b@x\nZed,2"):
        accounts = accounts_of(context, here, save(context, f"name,stake,{rest}\n"))
        expect(rest, [row[2] for row in accounts], ["1000000", "2000000"])


def test_lists_invite(context: Any) -> None:
    club = cooperative(context)
    for case in COMMAND_LINE_CASES:
        path = save(context, case.text)
        check_messages(case, club.node.cli(
            "members", "invite", "--as", "ana", "--url", URL, "--from", path, "--file",
            f"{path}.csv", "--suggest-names", "--all-new", expect=0 if case.names else 1))
        if case.names:
            links = [row["invitation_link"] for row in rows_of(read(f"{path}.csv"))]
            expect(case.text, [bytes.fromhex("".join(link.split("/join/")[1].split("/")[2:]))
                               .decode() for link in links], case.names)

    path = save(context, "name\nAnn\nBo\nCy\n")
    club.invite("--from", path, "--file", f"{path}.csv", "--all-new")
    links = [row["invitation_link"] for row in rows_of(read(f"{path}.csv"))]
    names = ["Éva Kovács", "eva kovacs", "Søren"]
    for number, (link, name) in enumerate(zip(links, names, strict=True)):
        club.members("accept", link, "--name", name, "--as", f"k{number}")
    for text, found in ("kovacs", names[:2]), ("ÉVA", names[:2]), ("sore", names[2:]):
        expect(text, set(club.names("--search", text)), set(found))
    expect("a prefix", len(club.node.rpc("member.list", prefix="eva")["members"]), 2)


@pytest.mark.slow
def test_lists_mail(context: Any) -> None:
    """The sender finds the same addresses as the web app, but never guesses between columns."""
    club = cooperative(context)
    with MailServer(club.folder) as server:
        mailer = Mailer(club, server)
        for case in COMMAND_LINE_CASES:
            if not (case.names and case.mails):
                continue
            links = mailer.folder / "links.csv"
            club.invite("--from", save(context, case.text), "--file", links, "--all-new")
            problems = mailer.run("--once", expect=None)["problems"]
            links.unlink()
            is_ambiguous = "whichMail" in case.messages
            expect(case.text, sorted(message.address for message in server.take()),
                   sorted(f"{mail}@example.org" for mail in case.mails.split()
                          if mail != "-" and not is_ambiguous))
            expect(case.text, "several columns with addresses" in str(problems), is_ambiguous)


def test_lists_review(context: Any) -> None:
    """A review file names the people of a pending act, and contains no secret."""
    club = cooperative(context, threshold=2)
    path = save(context, "Name,Link\nZed,zed.example\nAnn,\n")
    links, review = f"{path}.links", f"{path}.review"
    for _ in range(2):
        club.invite("--from", path, "--file", links, "--review-file", review)
    secrets = re.findall(r"#/join/(\w+)", read(links))
    expect("secrets", [secret in read(review) for secret in secrets], [False, False])
    keys = [row["invitation_key"] for row in rows_of(read(review))]
    for file in links, review:
        rows = club.members("acts", 1, "--invitations", file)["invitations"]
        expect(file, {row["invitation"]: row["list_Name"] for row in rows},
               {keys[0]: "Zed", keys[1]: "Ann"})
    altered = save(context, read(review).replace(keys[1], KEY))
    club.expect_text(["members", "acts", 1, "--invitations", altered],
                     "Zed, zed.example", "nobody for 1 invitation", absent=["Ann"])
    invite = ["members", "invite", "--as", "ana", "--url", URL, "--file"]
    refuses(club.node.cli, [
        ([*invite, links, "--review-file", links], 3, "another name"),
        ([*invite, f"{path}.new", "--from", review], 3, "already contains"),
        (["members", "list", "--invitations", save(context, "Name\nZed\n")], 1,
         'a column such as "invitation_link"'),
        (["members", "acts", "--invitations", review], 3, "number of an act")])


def test_lists_search_invitations(context: Any) -> None:
    """People without a public name are found by their row in the file of links."""
    club = cooperative(context)
    path = save(context, "Vorname;Nachname;Email\nSeán;O\u2019Brien;s@x.org\nHans;Groß;h@x.org\n")
    links = f"{path}.links"
    club.invite("--from", path, "--file", links)
    search = ["list", "--invitations", links, "--search"]
    for text, found in (("sean o'brien", ["Seán"]), ("GROSS, Hans", ["Hans"]), ("h@x", ["Hans"]),
                        ("ana", ["ana"]), ("sean gross", []), ("join", [])):
        expect(text, [row["name"] or row["list_Vorname"]
                      for row in club.members(*search, text)], found)
    expect("the limit counts matches", len(club.members(*search, "x.org", "--limit", 1)), 1)


def test_lists_replay_addresses(context: Any) -> None:
    """Every spelling of an address is one voter, who has one ballot per proposal."""
    here = people(context)
    text = f"bip,Mitglied,choice,vp\n1,0x{ADDRESS},1,5\n2, {ADDRESS.upper()} ,1,5\n"
    path = save(context, text)
    here.cli("replay", path, "--voters-file", f"{path}.csv", expect=0)
    expect("voters", read(f"{path}.csv").lower().count(ADDRESS), 1)
    twice = save(context, text.replace("\n2,", "\n1,"))
    refuses(here.cli, [(["replay", twice, "--voters-file", f"{twice}.csv"], 1, "duplicate")])
