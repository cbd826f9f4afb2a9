"""Lists that are compared with the register, and the removal of a former member's name."""

import pathlib
from typing import Any

import pytest

from lib.club import HOUR_S, URL, Club, cooperative
from lib.context import Context
from lib.network import refuses
from lib.output import rows_of
from lib.roster import Desk, request


def test_name_removal(context: Context) -> None:
    """Only a registrar removes a name, and only once no appeal can restore the member."""
    club = cooperative(context, params=[f"register.appeal_ms={10 * HOUR_S * 1000}"])
    words = ("members", "name", "--remove", "--member", "dev", "--as")
    assert club.refusal(*words, "ana") == "wrong_state"
    club.members("exclude", "dev", "--as", "ana", "--reason", "Dues")
    club.wait_done(1)
    assert club.refusal(*words, "ana") == "wrong_state"
    club.net.move_on(11 * HOUR_S)
    club.members("leave", "--as", "cho")
    assert club.refusal(*words, "cho") == "unauthorised"
    club.run(*words, "ana")
    assert club.names() == ["ana", "ben", "cho", None]


def test_list_of_a_second_registrar(context: Context) -> None:
    """Members and the people of a review file are left out, but a listed namesake is not."""
    club = cooperative(context)
    people, review, links = (club.folder / f"{name}.csv" for name in ("people", "review", "links"))
    listed = "name,email\nCHO,c@example.org\nAl,a@example.org\nBo,b@example.org\n"
    people.write_text(listed)
    assert club.invite("--from", people, "--file", club.folder / "first.csv",
                       "--review-file", review)["invitations"] == 2
    words = ["members", "invite", "--as", "ben", "--url", URL, "--from", people, "--file", links,
             "--invitations", review]
    assert club.run(*words)["invitations"] == 0
    newcomers = "Cho,other@example.org\nEd,e@example.org\n"
    people.write_text(listed + newcomers)
    refuses(club.node.cli, [(list(map(str, words)), 3, "which of several rows matches a member")])
    people.write_text("name,email\n" + newcomers)
    club.expect_text([*words, "--all-new"], "2 secret links")
    people.write_text(listed + newcomers)
    club.expect_text(words, "0 new", "2 secret links")
    assert [row["email"] for row in rows_of(links.read_text())] == [
        "other@example.org", "e@example.org"]
    assert club.acts() == [2, 1]


def test_namesake_in_a_list_of_newcomers(context: Context) -> None:
    """A member's name is a namesake's only in a short list that is declared to be new."""
    club = cooperative(context)
    people = club.folder / "people.csv"
    for name in ("Al", "Bo", "Cy"):
        club.members("accept", club.invite()["link"], "--as", name.lower(), "--name", name)
    words = ["members", "invite", "--as", "ana", "--url", URL, "--from", people, "--file"]
    people.write_text("name\nAl\nDi\n")
    refuses(club.node.cli, [(list(map(str, [*words, club.folder / "new.csv"])), 3, "2 earlier invitations")])
    club.expect_text([*words, club.folder / "new.csv", "--all-new"], "2 secret links")
    people.write_text("name\nAl\nBo\nCy\nEd\nana\n")
    club.expect_text([*words, club.folder / "all.csv", "--all-new"], "1 secret link", "not invited")


def test_comparison_of_the_next_list(context: Context) -> None:
    """The comparison is printed, but only new people are invited and nobody is removed."""
    club = cooperative(context)
    people, links = club.folder / "people.csv", club.folder / "links.csv"
    words = ["members", "invite", "--as", "ana", "--url", URL, "--from", people, "--file", links, "--all-new"]
    people.write_text("name,email\nAl,a@x.org\nBo,b@x.org\nCy,c@x.org\nDi,d@x.org\nEd,e@x.org\n")
    club.expect_text(words, "5 new, 0 changed, 0 unchanged, 4 missing from the list")
    before = rows_of(links.read_text())
    club.members("withdraw", before[4]["invitation_link"], "--as", "ana")
    club.members("leave", "--as", "dev")
    club.members("accept", before[0]["invitation_link"], "--as", "al")
    club.expect_text(words, "0 new, 0 changed, 5 unchanged, 3 missing from the list")
    people.write_text("name,email\nAl,new@x.org\nBo Ek,b@x.org\nCy,c@x.org\nFay,f@x.org\nana,\nben,\n")
    club.expect_text(words, "1 new, 2 changed, 3 unchanged, 2 missing from the list", "new      Fay, f@x.org",
                     "changed  Al, a@x.org -> Al, new@x.org", "changed  Bo, b@x.org -> Bo Ek, b@x.org",
                     "missing  Di, d@x.org", "missing  cho", absent=["missing  Ed", "missing  dev"])
    after = rows_of(links.read_text())
    assert (after[:5], [row["name"] for row in after[5:]]) == (before, ["Fay"])
    assert [act["kind"] for act in club.members("acts")] == ["invite", "leave", "withdraw", "invite"]
    assert club.run(*words)["earlier"] == 6


class Secretary:
    """Runs `members invite` with one file of links."""

    def __init__(self, club: Club, key: str = "ana", url: str = URL) -> None:
        self.club, self.people, self.file = club, club.folder / "people.csv", club.folder / "links.csv"
        self.words = ["members", "invite", "--as", key, "--url", url, "--from", str(self.people),
                      "--file", str(self.file)]

    def write(self, *rows: str) -> None:
        pathlib.Path(self.people).write_text("\n".join(["name,email", *rows]), "utf-8")

    def invite(self, *rows: str) -> Any:
        self.write(*rows)
        return self.club.run(*self.words)

    def refuses(self, cause: str, *rows: str) -> None:
        self.write(*rows)
        refuses(self.club.node.cli, [([*self.words, "--yes"], 3, cause)])

    def links(self) -> dict[str, str]:
        return {row["email"]: row["invitation_link"] for row in rows_of(self.file.read_text())}


BOARD = ("ana,", "ben,", "cho,", "dev,")


def test_founder_under_another_name(context: Context) -> None:
    """A founder gets no second vote, and `--all-new` makes no namesakes of the founders in a long list."""
    club = cooperative(context)
    secretary = Secretary(club)
    newcomers = ("Al,a@x.org", "Bo,b@x.org", "Cy,c@x.org")
    secretary.refuses("1 founding member under another name: ana", "Anna Berg,ab@x.org", *BOARD[1:], *newcomers)
    secretary.refuses("1 founding member under another name: dev", '"Rao, Dév",dr@x.org')
    assert (secretary.file.exists(), club.acts()) == (False, [])
    secretary.write("ana,ab@x.org", *newcomers)
    club.run(*secretary.words, "--all-new")
    assert list(secretary.links()) == ["a@x.org", "b@x.org", "c@x.org"]
    assert secretary.invite("Di,d@x.org", newcomers[0])["invitations"] == 4


@pytest.mark.parametrize("access", ["public", "members"])
def test_list_is_compared_with_the_roster(context: Context, access: str) -> None:
    """People whom the web app has invited get no second link, and keep no link at a wrong address."""
    club = cooperative(context, settings=[f"http.access={access}"])
    links = [club.invite()["link"] for _ in range(2)]
    desk = Desk(club, "ana")
    assert desk.change({**request(links[0], "eva@x.org"), **request(links[1], "fay@x.org", "Fay")}).status == 200
    rows = ("Eva Berg,eva@x.org", "Gus,gus@x.org", *BOARD)
    Secretary(club, "ana-desk").refuses("2 earlier invitations", "Fay,fay@x.org", *rows)
    secretary = Secretary(club, "ana-desk", desk.web.url)
    secretary.refuses("a working link went to another address", "Fay,other@x.org", *rows)
    secretary.invite("Fay,fay@x.org", *rows)
    assert list(secretary.links()) == ["gus@x.org"]


@pytest.mark.parametrize("threshold", [1, 2])
def test_corrected_address_voids_the_link(context: Context, threshold: int) -> None:
    """The person never has two working links, and a repetition changes nothing."""
    club = cooperative(context, threshold)
    secretary = Secretary(club)
    secretary.invite("Al,wrong@x.org", "Bo,b@x.org")
    old, corrected = secretary.links(), ("Al,al@x.org", "Bo,b@x.org", *BOARD)
    if threshold == 2:
        secretary.refuses("unapproved invitation", *corrected)
        club.members("approve", 1, "--as", "ben")
        for _ in range(2):
            assert secretary.invite(*corrected)["corrections_waiting"] == 1
        assert (secretary.links(), club.acts()) == (old, [2, 1])
        club.members("approve", 2, "--as", "ben")
    secretary.refuses("cannot tell whether this is the person in line 2", "Al,al@x.org")
    secretary.write(*corrected)
    club.expect_text([*secretary.words, "--dry-run"], "would replace 1 link")
    assert [secretary.invite(*corrected)["corrected"] for _ in range(2)] == [1, 0]
    assert [act["kind"] for act in club.members("acts")] == ["invite", "withdraw", "invite"]
    if threshold == 2:
        club.members("approve", 3, "--as", "ben")
    new = secretary.links()
    assert (list(new), new["b@x.org"]) == (["al@x.org", "b@x.org"], old["b@x.org"])
    assert club.refusal("members", "accept", old["wrong@x.org"], "--as", "stranger") == "invitation_void"
    club.members("accept", new["al@x.org"], "--as", "al")


def test_corrected_address_keeps_a_protected_account(context: Context) -> None:
    """With member protection, the account gets a new link, which the command prints."""
    club = cooperative(context, params=["members.protection=1"])
    secretary = Secretary(club)
    secretary.invite("Al,wrong@x.org", *BOARD)
    old = secretary.links()["wrong@x.org"]
    secretary.write("Al,typo@x.org", *BOARD)
    club.expect_text(secretary.words, "corrected addresses: 1", f"typo@x.org  {URL}/#/join/")
    renewed, = secretary.invite("Al,al@x.org", "Bo,b@x.org", *BOARD)["links"]
    assert (renewed["email"], list(secretary.links())) == ("al@x.org", ["al@x.org", "b@x.org"])
    assert club.run(*secretary.words)["corrected"] == 0
    assert [act["kind"] for act in club.members("acts")] == ["link", "invite", "link", "invite"]
    assert club.refusal("members", "accept", old, "--as", "stranger")
    club.members("accept", renewed["link"], "--as", "al")
