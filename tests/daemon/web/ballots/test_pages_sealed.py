"""Browser tests of sealed and secret votes, from the proposer's choice to the opened result."""

import json
import pathlib
import re
import time
from typing import Any

import pytest

from lib import elections, offices
from lib.app import DAY_S, PARAMS, WARNING, App, account, open_vote, run
from lib.assertions import expect
from lib.basics import wait_until
from lib.brevity import check_ballot
from lib.clock import Clock
from lib.context import Context
from lib.output import plain
from lib.pages import cooperative, flip
from lib.remote import Member, wait_proven

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
# Records every write to storage, because a saved choice would be deleted after voting.
SPY = """window.writes = []; window.posted = [];
const { setItem } = Storage.prototype, send = window.fetch;
Storage.prototype.setItem = function (...words) {
    writes.push(words);
    return setItem.apply(this, words);
};
window.fetch = (url, options) => {
    posted.push([`${url}`.split("/").pop(), options?.body ?? ""]);
    return send(url, options);
};"""
STORAGE = """return {
    writes, local: { ...localStorage }, session: { ...sessionStorage }, cookies: document.cookie,
    address: location.hash, history: history.state, caches: await caches.keys(),
    databases: (await indexedDB.databases()).map(({ name }) => name).sort(),
    keys: (await (await import("/lib/keyring.js")).listKeys()).map((each) => Object.keys(each).sort()),
}"""
# A dishonest node presents the sealed vote as a public one, with the matching id.
AS_PUBLIC = """const { proposalId } = await import("/protocol/proposal.js");
delete answer.privacy;
answer.id = proposalId(answer, bcai.session.client.genesisHash);"""
# Casts a ballot whose proof is valid, and whose plaintext has no valid choice.
SPOIL = """const [proposal] = args, { client, entry, me } = bcai.session;
const { encryptBallots } = await import("/protocol/encryption.js");
const { id, vote_key: key } = await client.proposal(proposal);
const [hidden] = await encryptBallots(
    [{ id, key, voter: me.index, plaintext: new Uint8Array(30).fill(9) }]);
await client.send(entry.key, { vote: { ballots: [{ proposal, id, choice: "hidden", hidden }] } });"""

LOCAL_TIME = """await bcai.session.client.refresh();
const time = new Date(bcai.session.client.now() + args[0] * 3600000);
return time.toLocaleString("sv").replace(" ", "T").slice(0, 16)"""


def propose(app: App) -> None:
    """Seal a draft, which stays sealed when it is edited."""
    app.sign_in("dev")
    app.go("/propose")
    app.enter("Title", "A cargo bike")
    app.choose("Ballots", "sealed")
    app.press("Preview")
    app.says("Sealed vote")
    app.press("Save as draft")
    app.says("Draft", "Sealed vote")
    app.press("Edit")
    expect("mode of the draft", app.value("[name=privacy]"), "sealed")
    app.choose("Ballots", "public")
    app.refuses("Preview", "cannot become public")
    app.choose("Ballots", "sealed")
    app.press("Preview")
    app.press("Submit")
    app.details("Sealed vote")


def cast_both(app: App, choices: tuple[str, str], readers: str, member: str = "") -> None:
    """Vote on the motion and in the election."""
    app.run("writes.length = posted.length = 0")
    for number, choice in enumerate(choices, 1):
        app.go(f"/proposal/{number}")
        app.says(readers)
        assert not app.run("return document.querySelector('[name=reason]') !== null")
        app.press(choice, "#ballot")
        app.press("Cast my vote")
        app.says("Your vote is recorded")
        if member:
            app.press("Same choice")
            app.says(f"The vote of {member} is recorded")


def cast(app: App, name: str, motion: str, option: str) -> dict[str, Any]:
    app.wipe()
    app.sign_in(name)
    cast_both(app, (motion, option), "its counting server could look earlier")
    return traces(app, name)


def traces(app: App, name: str) -> dict[str, Any]:
    """The browser's storage and address without the member's key, and the sizes of transactions."""
    storage = json.dumps(app.run(STORAGE), sort_keys=True).replace(account(app.net, name), "KEY")
    # A kept ballot has only published values, whose lengths must not depend on the choice.
    storage = re.sub(r"[0-9a-f]{328}", "CIPHERTEXT", storage)
    storage = re.sub(r'(height|time_ms|valid_until_ms)[\\":]+\d+', r"\1", storage)
    storage = re.sub(r"(voting keys \w{64}) \d+", r"\1 INDEX", storage)
    sizes = [len(body) for method, body in app.run("return posted") if method == "tx.submit"]
    return {"storage": re.sub(r"0\.\d+", "RANDOM", storage), "transactions": sizes}


def check_hidden(app: App) -> None:
    genesis = app.net.nodes[0].status()["genesis_hash"]
    for path in ("/details/1", "/voters/1", "/proposals", "/details/2"):
        app.go(path)
        app.says("The count is hidden")
    app.says("None can be spared", "The key is ready")
    app.go(f"/receipt/1/{account(app.net, 'ben')}")
    app.says("Recorded", "It does not show or prove the choice")
    app.press("Save the receipt")
    app.open(app.download(".html").as_uri())
    app.wait_text("this proves an encrypted ballot")
    app.open(f"{app.url}/embed.html#1/{genesis}/en")
    app.says("2 of 4 members have voted", "The count is hidden", "has checked these figures")
    for words in ("not pass", "Against"):
        app.lacks(words)
    app.open(f"{app.url}/dashboard/")
    app.wait_text("Encrypted ballots: the count is hidden", "#page")
    app.open(app.url)


def check_expiry(app: App) -> None:
    """Seal a draft. Its only trustee then loses its seed."""
    net = app.net
    number = run(net, "proposal", "submit", "--as", "cho", "--title", "Solar panels",
                 "--draft")["proposal"]
    app.go(f"/propose/{number}")
    app.choose("Ballots", "sealed")
    app.press("Choose the dates")
    for label, hours in (("Voting opens", 2), ("Voting ends", 22)):
        app.choose(label, app.run(LOCAL_TIME, hours))
    app.press("Preview")
    app.press("Submit")
    net.wait_state(number, "submitted")
    app.go(f"/proposal/{number}")
    app.says("The key is ready")
    net.move_on(2 * 3600)
    net.wait_state(number, "voting")
    run(net, "vote", number, "for", "--as", "dev")
    pathlib.Path(net.nodes[0].folder, f"keys/trustee-{number}.seed").chmod(0o644)  # unusable, but not lost
    net.end_vote(number)
    app.go(f"/proposal/{number}")
    app.says("Being decrypted", "publishing their shares", "Awaited")
    net.move_on(8 * DAY_S)
    net.wait_state(number, "expired")
    app.go(f"/proposal/{number}")
    app.says("too few trustees helped to decrypt", "Missed a deadline", "there is no count")
    app.go(f"/minutes/{number}")
    app.says("Expired", "there is no count")
    app.lacks("Rejected")


def test_pages_sealed(context: Context) -> None:
    """Opposite choices leave the same traces, and no page shows a count before the end."""
    net = cooperative(context, 1, "standard.voting_min_ms=0", "standard.voting_max_ms=86400000")
    node = net.nodes[0]
    with App(context, net) as app:
        app.before_pages(SPY)
        propose(app)
        expect("mode", net.wait_state(1, "voting")["privacy"], "sealed")
        elections.create(node, "dev", "approval", ["Lake", "Hills", "Sea"], "--privacy", "sealed")
        net.wait_state(2, "voting")
        open_vote(net, "cho", "A public motion")
        expect("traces", cast(app, "ana", "For", "Lake"), cast(app, "ben", "Against", "Sea"))
        check_hidden(app)

        app.wipe()
        app.sign_in("cho")
        app.go("/details/1")
        app.look("sealed-details", "Its operator can read your ballot", "list of voters is visible immediately")
        app.lie("proposal.get", AS_PUBLIC)
        app.go("/proposal/1")
        app.says(WARNING)
        app.lacks("Cast my vote")
        # Casting has its own check, in case the page's proof is late.
        app.run("customElements.get('gov-text-check').prototype.prove = () => {}")
        app.go("/proposal/1")
        app.press("For", ".choices")
        app.refuses("Cast my vote", "differs from the text being voted on")
        app.run(SPOIL, 1)
        run(net, "vote", 1, "for", "--as", "dev")
        elections.vote(node, 2, "dev", "Sea")

        app.go("/proposal/1")
        app.press("Change my vote")
        net.end_vote(2)
        app.look("sealed-result", "Spoiled ballots, counted as abstentions: 1", "Ballots opened: 4",
                 "has not checked the decryption")
        app.lacks("Cast my vote")
        expect("opened ballots", {row["name"]: row["choice"] for row in
                                  node.rpc("vote.list", proposal=1)["votes"]},
               {"ana": "for", "ben": "against", "cho": "abstain", "dev": "for"})
        app.go(f"/receipt/1/{account(net, 'ben')}")
        app.says("Counted")
        app.go("/voters/1")
        app.says("Spoiled", "Against")
        app.go("/proposal/2")
        app.wait_text("Sea", ".winners")
        app.go("/minutes/1,2")
        app.says("This was a sealed vote", "Spoiled ballots")
        app.press("Download the full record")
        run(net, "tally", 1, "--record", app.download(".json"),
            "--genesis-hash", node.status()["genesis_hash"])
        check_expiry(app)


def propose_secret(app: App) -> None:
    """A motion is public by default, and an election is secret."""
    # The proxies must have equal nonces, which affect the size of a transaction.
    app.sign_in("cho")
    app.go("/offices")
    app.press("Call an election")
    app.look("secret-office", "without their voters")
    app.lacks("16,384")
    app.run("bcai.session.voters = 9000")
    app.choose("Ballots", "secret")
    app.says("at most 232 candidates", "at most 16,384 eligible members")
    app.run("bcai.session.voters = 4")
    expect("mode of an office", app.value("[name^=call-] [name=privacy]"), "secret")
    app.go("/propose?election=choice")
    expect("mode of a poll", app.value("[name=privacy]"), "public")
    app.go("/propose")
    expect("mode of a motion", app.value("[name=privacy]"), "public")
    app.enter("Title", "A cargo bike")
    app.choose("Ballots", "secret")
    app.choose("Subject", "parameter")
    app.refuses("Preview", "The rules do not allow such ballots here")
    app.choose("Subject", "standard")
    app.look("secret-propose", "shown without their voters")
    app.press("Preview")
    app.says("Secret vote")
    app.press("Submit")
    app.details("Secret vote", "Any 2 of these 3 trustee servers", "If one operator runs all of them")


def cast_as_proxy(app: App, name: str, member: str, motion: str, option: str) -> dict[str, Any]:
    app.wipe()
    app.sign_in(name)
    cast_both(app, (motion, option), "this site or 2 counting servers could read", member)
    return traces(app, name)


def replace_proxy(app: App) -> None:
    app.wipe()
    app.sign_in("dev")
    app.go("/ballots")
    app.says("Cast by the proxy ben")
    app.go(f"/receipt/1/{account(app.net, 'dev')}")
    app.look("secret-receipt", "cast as the proxy of dev")
    app.go("/proposal/1")
    app.look("secret-ballot", "ben has voted on your behalf")
    check_ballot(app)
    for language, words in (("Deutsch", "Geheim, aber"), ("Español", "Secreto, pero"),
                            ("Français", "Secret, mais"), ("English", "Secret, but")):
        app.run("const list = document.querySelector('[name=language]');"
                "list.selectedIndex = [...list.options].findIndex(({ text }) => text === args[0]);"
                "list.dispatchEvent(new Event('change'))", language)
        app.says(words)
    app.tab_to(".choices input")
    app.keys(" ")
    app.tab_to("[name=vote] button")
    app.keys("\n")
    app.says("Your vote is recorded")
    app.lacks("Now vote for")
    app.go("/proposal/1")
    app.says("You voted (choice encrypted)")


def check_secret_results(app: App) -> None:
    net = app.net
    app.go("/proposal/1")
    app.look("secret-result", "Ballots opened: 4", "has not checked the shuffles or the decryption",
             "bcai-gov tally 1 --record")
    choices = net.nodes[0].rpc("tally.get", proposal=1)["choices"]
    expect("count", [choices[each]["voters"] for each in ("for", "against")], [3, 1])
    app.go("/voters/2")
    app.look("secret-voters", "Cast by the proxy ana", "Decrypted ballots", "Lake", "Sea")
    app.press("Save the decrypted ballots")
    expect("decrypted ballots", sorted(re.findall("Lake|Hills|Sea", app.download(".csv").read_text())),
           ["Lake", "Lake", "Sea", "Sea"])
    app.press("Save as spreadsheet")
    assert not re.search("Lake|Sea", app.download(".csv").read_text())
    app.go("/minutes/2")
    app.look("secret-minutes", "This was a secret vote", "ana represented cho.")
    app.lie("state.part", flip("answer.value"))
    app.refuses("Download the full record")
    app.press("Download the full record")
    run(net, "tally", 2, "--record", app.download(".json"),
        "--genesis-hash", net.nodes[0].status()["genesis_hash"])


def name_trustees(app: App) -> None:
    keys = sorted(account(app.net, name) for name in ("cho", "dev"))
    app.go("/propose")
    app.choose("Subject", "constitutional")
    app.enter("Title", "Independent trustees")
    for words in ("More options", "Also offer", "+ Trustees"):
        app.press(words)
    app.enter("Keys of the trustees", f"{keys[1].upper()},\n0x{keys[0]}")
    app.press("+ Change of a rule")
    for name, value in (("key", "office.privacy"), ("value", "4")):
        app.choose(app.text(f".field:has(> [name={name}]) > label"), value, "gov-action-editor:last-child")
    app.press("Preview")
    app.press("Submit")
    app.look("secret-trustees", "Any 2 of them together", "public / sealed / secret", "Cast my vote")
    trustees, parameter = app.net.nodes[0].rpc("proposal.get", proposal=4)["actions"]
    expect("actions", (trustees["members"], parameter["value"]), (keys, "4"))


def test_pages_secret(context: Context) -> None:
    """Proxies with opposite choices leave the same traces, and no page links a choice to a voter."""
    net = context.network(
        validators=3, clock=Clock(context), preset="members", registrars="threshold=1 ana,ben",
        voters=[(name, 1, 0) for name in ("ana", "ben", "cho", "dev")],
        params=[*PARAMS, "standard.privacy=7", "office.privacy=7", "parameter.privacy=3"])
    node = net.nodes[0]
    for member, proxy in (("cho", "ana"), ("dev", "ben")):
        run(net, "delegate", "set", proxy, "--as", member)
    with App(context, net) as app:
        app.before_pages(SPY)
        propose_secret(app)
        expect("mode", net.wait_state(1, "voting")["privacy"], "secret")
        elections.create(node, "dev", "approval", ["Lake", "Hills", "Sea"], "--privacy", "secret")
        net.wait_state(2, "voting")
        expect("traces", cast_as_proxy(app, "ana", "cho", "For", "Lake"),
               cast_as_proxy(app, "ben", "dev", "Against", "Sea"))
        replace_proxy(app)

        # Only one trustee of this vote can use its seed, so the second shuffle is awaited.
        open_vote(net, "cho", "Solar panels", "--privacy", "secret")
        for name in ("ana", "ben"):
            run(net, "vote", 3, "for", "--as", name)
        for each in net.nodes[1:]:
            pathlib.Path(each.folder, "keys/trustee-3.seed").chmod(0o644)  # unusable, but not lost
        net.end_vote(3)
        net.wait_state(1, "passed")
        elections.wait_result(node, 2)
        check_secret_results(app)
        app.go("/proposal/3")
        app.look("secret-progress", "shuffle 2 of 2", "Awaited",
                 "1 can be spared, minus any that are offline")
        app.lacks("does not show whether a delegate voted")
        name_trustees(app)


def submit_secret_election(app: App) -> int:
    """A drafted election is secret by default."""
    app.go("/propose?election=choice")
    app.enter("Title", "Chair")
    for place, name in ((1, "Ben"), (2, "Cho")):
        app.enter("Name", name, f".option-editor:nth-child({place})")
    app.choose("Ballots", "secret")
    app.press("Preview")
    app.says("Secret vote")
    app.press("Save as draft")
    app.says("Draft", "Secret vote")
    app.press("Submit")
    app.net.wait_state(1, "voting")
    return 1


def test_pages_secret_expiry(context: Context) -> None:
    """The only trustee of a secret vote loses its seed, so the vote expires without a count."""
    names = "ana", "ben", "cho"
    net = context.network(
        validators=1, voters=[(name, 1, 0) for name in names], params=PARAMS, clock=Clock(context),
        preset="association", settings=["http.access=public"])
    node = net.nodes[0]
    with App(context, net) as app:
        app.sign_in("ana")
        chair = submit_secret_election(app)
        for name in names:
            elections.vote(node, chair, name, "Ben")
        pathlib.Path(node.folder, f"keys/trustee-{chair}.seed").chmod(0o644)  # unusable, but not lost
        net.end_vote(chair)
        app.go(f"/proposal/{chair}")
        app.says("Being decrypted", "shuffle 1 of 1", "Awaited", "None can be spared")
        net.move_on(8 * DAY_S)
        net.wait_state(chair, "expired")
        app.go(f"/proposal/{chair}")
        app.look("secret-expired", "too few trustees helped to decrypt", "Missed a deadline",
                 "there is no count")
        for page in ("voters", "minutes"):
            app.go(f"/{page}/{chair}")
            app.look(f"secret-expired-{page}", "there is no count")
            for words in ("Rejected", "Decrypted ballots"):
                app.lacks(words)


def test_pages_shortlist(context: Context) -> None:
    """Eight members stand for the seven places of a ballot with very many points."""
    names = "ana", "ben", "cho", "dev", "eve", "fay", "gus", "hal"
    net = context.network(validators=1, voters=[(name, 1, 0) for name in names],
                          params=[*PARAMS, "constitutional.delay_ms=3600000"],
                          preset="association", settings=["http.access=public"],
                          clock=Clock(context))
    node = net.nodes[0]
    run(net, "election", "create", "--as", "ana", "--title", "Council", "--office", "council",
        "--method", "points", "--points", 2**32 - 1, "--candidate", "ana")
    for name in names:
        run(net, "office", "stand", "council", "--as", name)
    wait_until("the key exists", 60, lambda: node.rpc("proposal.get", proposal=1).get("vote_key"))
    planned = int(node.rpc("proposal.get", proposal=1)["voting_start_ms"])
    net.move_on(planned / 1000 - time.time() - net.ahead + 1)
    wait_until("shortlisting begins", 60,
               lambda: node.rpc("office.list")["offices"][0]["shortlist_places"] == 7)
    assert "only one candidate" in node.cli(
        "office", "endorse", "council", "hal", "--as", "ben", expect=0).err
    assert "hal: candidate, 1 endorser" in plain(net, "office", "show", "council")
    wait_proven(node)
    assert '"shortlist_places": 7' in json.dumps(Member(net)("office", "show", "council").data)
    with App(context, net) as app:
        app.sign_in("ana")
        app.go("/")
        app.says("only the 7 candidates with the most endorsements")
        app.press("Go to the nominations")
        app.look("office-shortlist", "You can endorse one candidate", "Endorsements: 1")
        app.lacks("Stand for this office")
        app.press("Endorse", f"#candidate-1-{account(net, 'hal')}")
        app.says("Endorsements: 2")
    offices.open_voting(net, 1)
    options = node.rpc("election.get", proposal=1)["definition"]["options"]
    expect("shortlist", [each["label"] for each in options], [*names[:6], "hal"])
