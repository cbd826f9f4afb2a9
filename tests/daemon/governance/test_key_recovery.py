"""Key replacements and seats on the command line: a member's own replacement, a
recovery against a thief, and the explanations that the commands print."""

import pytest

from lib.assertions import expect
from lib.club import HOUR_S, URL, cooperative
from lib.network import refuses, wait_until
from lib.remote import Member

pytestmark = pytest.mark.idle

DAY_MS = 24 * HOUR_S * 1000
PERIODS = [f"register.contested_delay_ms={HOUR_S * 1000}",
           f"register.appeal_ms={DAY_MS}", f"register.probation_ms={DAY_MS}"]


def request(club, member, key):
    return club.members("recover", member, "--new-key", key)["request"]


def test_own_key(context):
    """A member replaces their own key immediately, and keeps their vote and a
    registrar's seat, but not a council seat."""
    club = cooperative(context, council="threshold=1 ben")
    number = club.open_vote()
    replace = ["members", "replace-key", "--as", "ben", "--new-key"]
    refuses(club.node.cli, [(replace[:-1], 3, "--new-key"), ([*replace, "ben"], 1, "already")])
    club.expect_text([*replace, "laptop", "--reason", "borrowed", "--valid", 60],
                     "act #1  ben replaces their own key: done", "--as laptop",
                     "ben is on the council, and that seat does not follow")
    refuses(club.node.cli, [([*replace, "unused"], 1, "current key")])
    club.node.cli("key", "show", "unused", expect=5)
    club.run("vote", number, "for", "--as", "laptop")
    expect("the seat", club.members("show", "laptop")["registrar"], True)

    secret = club.folder / "passphrase"
    secret.touch(0o600)
    secret.write_text("four words or more")
    sent = Member(club.net)("members", "replace-key", "--as", "cho", "--new-key", "safe",
                            "--encrypt", "--passphrase-file", str(secret)).data
    expect("over HTTP", (sent["register_act"]["own"], club.run("key", "show", "safe")["encrypted"]),
           (True, True))


def test_recovery_against_a_thief(context):
    """Guardians recover an account although the thief objects, names other guardians
    and replaces the key."""
    club = cooperative(context, params=PERIODS)
    club.members("guardians", "ben", "cho", "--as", "dev")
    club.expect_text(["members", "guardians", "--remove", "--as", "dev"],
                     "the previous guardians stay in charge until")
    club.expect_text(["members", "show", "dev"], "guardians  none from",
                     "previous   2 of these may replace the key until then", "  ben", "  cho")
    link = request(club, "dev", "phone")
    recover = ["members", "recover", link, "--as"]
    club.expect_text([*recover, "cho"], "members object 1", absent=["contested"])
    club.expect_text(["members", "object", 1, "--as", "dev"], "can insist until", absent=["final;"])
    club.members("replace-key", "--as", "dev", "--new-key", "thief")

    club.expect_text([*recover, "cho"], "(contested): open", "members appeal 3",
                     "takes effect 60 min 0 s after its approval", absent=["members object"])
    club.expect_text(["members", "acts", 1], "objected", absent=["can insist"])
    club.run(*recover, "ben")
    expect("an objection", club.refusal("members", "object", 3, "--as", "thief"), "wrong_state")
    club.expect_text(["members", "show", "thief"], "(contested): takes effect", "only an appeal")
    club.wait_done(3)
    expect("the key", club.members("show", "thief")["account"],
           club.run("key", "show", "phone")["public_key"])
    club.expect_text(["members", "acts", 3], "appeals   until")


def test_seat_is_held_back(context):
    """A seat whose key the other registrars replaced follows after the appeal period.
    Until then, the former key votes on the register."""
    club = cooperative(context, params=PERIODS)
    club.expect_text(["members", "recover", request(club, "ben", "phone"), "--as", "ana"],
                     "only after the appeal period")
    club.wait_done(1)
    for words in [], ["phone"]:
        club.expect_text(["members", "show", *words], "seat held back by act #1 until")

    number = club.members("appeal", 1, "--as", "ben")["proposal"]
    club.net.wait_state(number, "voting")
    former = club.run("key", "show", "ben")["public_key"]
    club.expect_text(["voter", "power", "phone", number], f"former key {former}",
                     absent=["after voting opened"])
    expect("the new key", club.refusal("vote", number, "against", "--as", "phone"), "key_too_new")
    club.run("vote", number, "for", "--as", "ben")
    Member(club.net)("vote", str(number), "against", "--as", "ben")
    club.net.end_vote(number)
    club.net.move_on(24 * HOUR_S)
    wait_until("the seat follows", 30, lambda: club.node.rpc("member.get", name="ben")["registrar"])
    expect("the seat of the new key", club.members("show", "phone")["registrar"], True)
    club.expect_text(["members", "show"], "  ben\n", absent=["seat"])


def test_version_8(context):
    """Protocol version 8 would take an own replacement for a recovery, and a registrar's seat
    does not follow a recovered key."""
    club = cooperative(context, params=["protocol=8"])
    refuses(club.node.cli, [
        (["members", "replace-key", "--as", "dev", "--new-key", "x"], 1, "newer protocol version")])
    recover = ["members", "recover", request(club, "ben", "phone"), "--as", "ana"]
    club.expect_text(recover, "the seat does not follow a new key", "--action upgrade",
                     absent=["seat follows", "needs another"])
    club.expect_text(["members", "object", 1, "--as", "ben"], "earlier rules", absent=["insist"])
    club.expect_text(recover, "members object 2", absent=["contested"])
    club.wait_done(2)
    for words in [], ["phone"]:
        club.expect_text(["members", "show", *words], "seat unusable")
    club.expect_text(["members", "acts", 2], "appeals   until")
    club.expect_text(["members", "invite", "--as", "ana", "--url", URL], "earlier rules",
                     absent=["an invitation counts"])
    club.expect_text(["tally", club.open_vote(), "--explain"], 'counts "for" and "abstain"',
                     absent=["invitation"])
    club.expect_text(["voter", "show", "ana"], absent=["budget"])


def test_reserved_key(context):
    """The new key of a pending replacement cannot be taken by another account."""
    club = cooperative(context)
    club.members("recover", request(club, "dev", "phone"), "--as", "ana")
    link = club.invite()["link"]
    expect("other uses", [club.refusal("members", *words, "phone") for words in (
        ["accept", link, "--as"], ["replace-key", "--as", "cho", "--new-key"])],
        ["key_reserved"] * 2)
    club.wait_done(1)


def test_request_code(context):
    """The member and every approver see the code that the web app shows for the new key, and a
    request without an address is not called a link."""
    club = cooperative(context, threshold=2, params=PERIODS)
    recover = ["members", "recover", "dev", "--new-key", "phone"]
    refuses(club.node.cli, [([*recover, "--dry-run"], 5, "--dry-run creates no key")])
    link = request(club, "dev", "phone")
    key = club.run("key", "show", "phone")["public_key"]
    code = ": " + " ".join(key[i:i + 4] for i in range(0, 32, 4)) + "\n"
    club.expect_text(recover, code, "not in a browser", absent=["this link"])
    club.expect_text([*recover, "--url", URL], code, "this link", absent=["not in a browser"])
    for words in ["recover", link, "--as", "ana"], ["approve", 1, "--as", "ben"]:
        club.expect_text(["members", *words], "only if dev reads out this code to you" + code)


def test_recently_changed_guardians(context):
    """A recovery by the previous guardians removes the new guardians, as the command warns."""
    club = cooperative(context, params=PERIODS)
    recover = ["members", "recover", request(club, "ben", "phone"), "--as", "dev"]
    club.members("guardians", "dev", "--as", "ben")
    club.expect_text([*recover, "--dry-run"], "reads out", absent=["changed guardians recently"])
    club.members("guardians", "cho", "--as", "ben")
    club.expect_text(recover, "if other guardians take over", "ben changed guardians recently")
    club.wait_done(1)
    expect("the guardians", club.members("show", "phone")["guardians"], [])


def test_state_of_an_appealed_act(context):
    """The list of acts shows an appeal that is undecided, or that has passed but is not
    executed yet."""
    club = cooperative(context, params=[*PERIODS, f"standard.timelock_ms={DAY_MS}",
                                        f"register.exclude_delay_ms={DAY_MS}"])
    club.expect_text(["members", "leave", "--as", "dev"], "votes that are already open")
    club.members("exclude", "cho", "--reason", "dues", "--as", "ana")
    appeals = [club.members("appeal", act, "--as", "ben")["proposal"] for act in (1, 2)]
    club.expect_text(["members", "acts"], "done; appeal #1 is not decided yet",
                     "suspended until the vote on appeal #2 ends")
    for number in appeals:
        club.net.wait_state(number, "voting")
        club.run("vote", number, "for", "--as", "ana")
    club.net.end_vote(appeals[-1])
    club.net.wait_state(appeals[-1], "queued")
    club.expect_text(["members", "acts"], "done; appeal #1 has passed and awaits execution",
                     "suspended; appeal #2 has passed and awaits execution")
