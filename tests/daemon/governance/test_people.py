"""A second registrar's list, and the removal of a former member's name."""

from lib.club import HOUR_S, URL, cooperative
from lib.context import Context
from lib.output import rows_of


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
    people.write_text(listed + "Cho,other@example.org\nEd,e@example.org\n")
    for _ in range(2):
        club.expect_text(words, "2 secret links", absent=["SECOND VOTE"])
    assert [row["email"] for row in rows_of(links.read_text())] == [
        "other@example.org", "e@example.org"]
    assert club.acts() == [2, 1]


def test_namesake_in_a_list_of_newcomers(context: Context) -> None:
    """Scripts that use a new file for each list get a link for every newcomer."""
    club = cooperative(context)
    people = club.folder / "people.csv"
    for name in ("Al", "Bo", "Cy"):
        club.members("accept", club.invite()["link"], "--as", name.lower(), "--name", name)
    words = ["members", "invite", "--as", "ana", "--url", URL, "--from", people, "--file"]
    people.write_text("name\nAl\nDi\n")
    club.expect_text([*words, club.folder / "new.csv"], "2 secret links", "already has this name")
    people.write_text("name\nAl\nBo\nEd\n")
    club.expect_text([*words, club.folder / "all.csv"], "1 secret link", "not invited")


def test_comparison_of_the_next_list(context: Context) -> None:
    """The comparison is printed, but only new people are invited and nobody is removed."""
    club = cooperative(context)
    people, links = club.folder / "people.csv", club.folder / "links.csv"
    words = ["members", "invite", "--as", "ana", "--url", URL, "--from", people, "--file", links]
    people.write_text("name,email\nAl,a@x.org\nBo,b@x.org\nCy,c@x.org\nDi,d@x.org\nEd,e@x.org\n")
    club.expect_text(words, "5 new, 0 changed, 0 unchanged, 4 missing from the list")
    before = rows_of(links.read_text())
    club.members("withdraw", before[4]["invitation_link"], "--as", "ana")
    club.members("leave", "--as", "dev")
    club.expect_text(words, "0 new, 0 changed, 5 unchanged, 3 missing from the list")
    people.write_text("name,email\nAl,new@x.org\nBo Ek,b@x.org\nCy,c@x.org\nFay,f@x.org\nana,\nben,\n")
    club.expect_text(words, "1 new, 2 changed, 3 unchanged, 2 missing from the list", "new      Fay, f@x.org",
                     "changed  Al, a@x.org -> Al, new@x.org", "changed  Bo, b@x.org -> Bo Ek, b@x.org",
                     "missing  Di, d@x.org", "missing  cho", absent=["missing  Ed", "missing  dev"])
    after = rows_of(links.read_text())
    assert (after[:5], [row["name"] for row in after[5:]]) == (before, ["Fay"])
    assert [act["kind"] for act in club.members("acts")] == ["invite", "leave", "withdraw", "invite"]
    assert club.run(*words)["earlier"] == 6
