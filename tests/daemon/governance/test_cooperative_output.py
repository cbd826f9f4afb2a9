"""Explanations and exports that the members of a cooperative depend on: proxies,
reminders, extensions, and the consequences of a key recovery."""

import time

import pytest

from lib.assertions import expect
from lib.club import HOUR_S, LONG_EPOCH, cooperative, in_days
from lib.liar import Liar
from lib.network import refuses
from lib.output import printed, rows_of
from lib.remote import Member, wait_proven

pytestmark = pytest.mark.idle

PERIODS = [f"register.{name}_ms={24 * HOUR_S * 1000}" for name in ("appeal", "probation")]


def recover(club, member, key):
    """The registrar ana proposes a new key for the member. Returns the act."""
    request = club.members("recover", member, "--new-key", key)["request"]
    return club.members("recover", request, "--as", "ana")["register_act"]


def utc(time_ms):
    return time.strftime("%F %T UTC", time.gmtime(int(time_ms) // 1000))


def vote_with_proxy(club):
    club.expect_text(["delegate", "set", "cho", "--as", "dev"], absent=["already open"])
    number = club.open_vote()
    club.run("vote", number, "for", "--as", "ana")
    club.run("vote", number, "against", "--as", "cho")
    return str(number)


def test_minutes_include_proxies(context):
    """The exported ballots add up to the result, during the vote and after it."""
    club = cooperative(context)
    number = vote_with_proxy(club)
    for words in ["set", "cho", "--as", "ben"], ["clear", "--all", "--as", "dev"]:
        club.expect_text(["delegate", *words], "does not count in votes that are already open")

    def exported():
        return [(row["name"], row["weight"], row["delegated"])
                for row in rows_of(printed(club.node, "csv", "vote", "list", number))]
    expect("open", exported(), [("ana", "1", ""), ("cho", "1", "1")])
    club.net.end_vote(int(number))
    expect("closed", exported(), [("ana", "1", ""), ("cho", "1", "1")])
    club.expect_text(["vote", "list", number], "VOTES  DELEGATED")
    header = printed(club.node, "tsv", "vote", "list", number).split("\n")[0]
    expect("the released TSV columns", header.split("\t")[-2:], ["name", "delegated"])


def test_proxies_are_verified(context):
    """A remote client rejects invented and omitted proxies."""
    club = cooperative(context, params=[LONG_EPOCH])
    number = vote_with_proxy(club)
    club.net.end_vote(int(number))
    wait_proven(club.node)
    member = Member(club.net)
    truth = member("vote", "list", number).data
    expect("over HTTP", [row.get("delegated") for row in truth], [None, "1"])

    def invent(result):
        return {**result, "votes": [{**row, "delegated": "1"} for row in result["votes"]]}

    def omit(result):
        return {**result, "votes": [{name: row[name] for name in row if name != "delegated"}
                                    for row in result["votes"]]}
    with Liar(club.net.up["nodes"][0]["http"]) as liar:
        deceived = Member(club.net, liar.url)
        liar.lies = {"vote.list": invent}
        refuses(deceived, [(["vote", "list", number], 6, "delegated")])
        liar.lies = {"vote.list": omit}
        refuses(deceived, [(["vote", "list", number], 6, "delegated")])


def test_cost_of_a_recovery(context):
    """The commands report a pending key, the removal of guardians, an unusable council seat,
    and the date on which a registrar's seat moves after two recoveries."""
    club = cooperative(context, params=PERIODS, council="threshold=2 ben,cho")
    club.members("guardians", "cho", "dev", "--as", "ben")
    club.expect_text(["members", "recover", "ben", "--new-key", "phone"],
                     "ben is on the council", "removes the guardians if a registrar proposes")
    act = recover(club, "ben", "phone")
    pending = f"register act #1, which takes effect at {utc(act['due_ms'])}"
    refuses(club.node.cli, [(["members", "show", "phone"], 5, pending),
                            (["vote", str(club.open_vote()), "for", "--as", "phone"], 1, pending)])
    club.wait_done(1)
    club.expect_text(["members", "show", "phone"], "guardians  none; a recovery can remove",
                     "council    seat unusable")
    club.expect_text(["council", "show"], "ben: seat unusable", "  cho\n", "only 1 of 2 seats")

    club.expect_text(["members", "recover", "phone", "--new-key", "tablet"],
                     "the council seat of ben has a former key", absent=["removes the guardians"])
    recover(club, "phone", "tablet")
    club.expect_text(["members", "show"], "by act #1", "pending act #2 can hold it back longer")
    club.wait_done(2)
    until = utc(club.members("acts", 2)["appeal_until_ms"])
    club.expect_text(["members", "show"], f"by act #2 until {until}", absent=["pending"])


def test_refused_ballots(context):
    """Refusals name the key that can vote and the end of a probation, and reminders reach
    everybody who can still vote."""
    club = cooperative(context, params=PERIODS)
    recover(club, "dev", "phone")
    club.wait_done(1)
    club.members("accept", club.invite()["link"], "--as", "eva", "--name", "eva")
    link = club.invite()["link"]
    appeal = str(club.members("appeal", 1, "--as", "cho")["proposal"])
    ordinary = str(club.open_vote())
    both = ["vote", appeal, "for", ordinary, "for", "--as"]
    refuses(club.node.cli, [
        ([*both, "phone"], 1, "cast this ballot with the former key, separately"),
        ([*both, "dev"], 1, "send that ballot separately"),
        ([*both, "eva"], 1, "ends in 23 h"),
        ([*both, "eva"], 1, "ever to vote on it; for later proposals"),
        (["members", "object", "1", "--as", "cho"], 1, "appeal against it instead")])
    expect("the appeal", club.names("--not-voted", appeal), ["ana", "ben", "cho", "dev"])
    expect("the ordinary vote", [row["state"] for row in club.members(
        "list", "--not-voted", ordinary)], ["member"] * 5 + ["invited"])
    club.members("withdraw", link, "--as", "ana")
    expect("after a withdrawal", len(club.names("--not-voted", ordinary)), 5)
    club.members("accept", club.invite()["link"], "--as", "finn")
    club.expect_text(["voter", "agenda", "finn"], "was not a member when voting opened",
                     "probation   ends for proposals")
    club.net.end_vote(int(appeal))
    expect("an ended vote", club.refusal("vote", appeal, "for", "--as", "dev"), "not_voting")


def test_refused_proposals(context):
    """Refusals state that a period is fixed or that there is no council, and a vote that has
    not opened does not present its total as final."""
    club = cooperative(context, params=["standard.voting_max_ms=0", "standard.delay_max_ms=0"])
    submit = ["proposal", "submit", "--as", "ana", "--title", "A roof"]
    refuses(club.node.cli, [([*submit, "--until", in_days(3)], 1, "is fixed at 10 min"),
                            ([*submit, "--from", in_days(3)], 1, "do not choose a start"),
                            ([*submit, "--type", "technical", "--until", in_days(400)], 1,
                             "counted from its opening"),
                            ([*submit, "--type", "emergency"], 1, "has no council")])
    later = club.run(*submit, "--type", "technical", "--from", in_days(3))["proposal"]
    club.expect_text(["proposal", "show", later], "the total above is today's membership")


def test_extensions(context):
    """A late change of outcome is shown as an extension, and so is a halt if the end was
    fixed. The record of any other vote does not show the halt."""
    club = cooperative(context, params=["protocol=9", f"halt.min_ms={24 * HOUR_S * 1000}",
                                        f"standard.voting_ms={10 * HOUR_S * 1000}"])
    fixed, ordinary = club.open_vote("--until", in_days(3)), club.open_vote()
    club.run("vote", ordinary, "for", "--as", "ana")
    club.node.stop()
    club.net.move_on(48 * HOUR_S)
    club.node.start()
    club.run("vote", fixed, "for", "--as", "ana")
    club.expect_text(["proposal", "show", fixed], "extended  by 2 d", "the network was halted")
    club.expect_text(["tally", ordinary], absent=["extended"])
    club.net.move_on(9 * HOUR_S + HOUR_S // 2)
    club.run("vote", ordinary, "against", "--as", "ben")
    club.expect_text(["tally", ordinary], "after a late change of outcome", absent=["halted"])
