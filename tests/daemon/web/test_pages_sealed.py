"""Browser tests of sealed and secret votes, from the proposer's choice to the opened result."""

import json
import pathlib
import re
from typing import Any

import pytest

from lib import elections
from lib.app import DAY_S, App, account, open_vote, run
from lib.assertions import expect
from lib.context import Context
from lib.pages import cooperative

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
    app.press("Preview")
    app.press("Submit")
    app.says("Sealed vote")


def cast(app: App, name: str, motion: str, option: str) -> dict[str, Any]:
    """Vote on all proposals at once, and return the traces."""
    app.wipe()
    app.sign_in(name)
    app.go("/together")
    app.says("only one trustee server", "Ballots are public")
    expect("fields for a reason", app.run(
        "return [...document.querySelectorAll('[name=reason]')].map((each) => each.closest('section').id)"),
        ["proposal-3"])
    app.run("writes.length = posted.length = 0")
    app.press(motion, "#proposal-1")
    app.press(option, "#proposal-2")
    app.press("Cast my votes")
    app.says("Your 2 ballots were recorded", "It does not show or prove the choice")
    return traces(app, name)


def traces(app: App, name: str) -> dict[str, Any]:
    """The browser's storage and address without the member's key, and the sizes of transactions."""
    storage = json.dumps(app.run(STORAGE), sort_keys=True).replace(account(app.net, name), "KEY")
    sizes = [len(body) for method, body in app.run("return posted") if method == "tx.submit"]
    return {"storage": re.sub(r"0\.\d+", "RANDOM", storage), "transactions": sizes}


def check_hidden(app: App) -> None:
    genesis = app.net.nodes[0].status()["genesis_hash"]
    for path in ("/proposal/1", "/voters/1", "/proposals", "/proposal/2"):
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
    app.open(app.url)


def check_expiry(app: App) -> None:
    """Seal a draft on the agenda. Its only trustee then loses its seed."""
    net = app.net
    number = run(net, "proposal", "submit", "--as", "cho", "--title", "Solar panels",
                 "--draft")["proposal"]
    app.go("/agenda")
    app.press("Solar panels")
    app.choose("Ballots", "sealed")
    for label, hours in (("Voting opens", 2), ("Voting ends", 22)):
        app.choose(label, app.run(LOCAL_TIME, hours))
    app.press("Submit the agenda")
    app.wait_text("The agenda is submitted")
    app.go(f"/proposal/{number}")
    app.says("The key is ready")
    net.move_on(2 * 3600)
    net.wait_state(number, "voting")
    run(net, "vote", number, "for", "--as", "dev")
    pathlib.Path(net.nodes[0].folder, f"keys/trustee-{number}.seed").unlink()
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
        app.go("/proposal/1")
        app.look("sealed-ballot", "Its operator can read your ballot", "sees at once that you voted")
        app.lie("proposal.get", AS_PUBLIC)
        app.go("/together")
        app.press("For", "#proposal-1")
        app.refuses("Cast my votes", "differs from the text being voted on")
        app.run(SPOIL, 1)
        run(net, "vote", 1, "for", "--as", "dev")
        elections.vote(node, 2, "dev", "Sea")

        app.go("/proposal/1")
        net.end_vote(2)
        app.look("sealed-result", "Spoiled ballots, counted as abstentions: 1", "Ballots opened: 4",
                 "has not checked the decryption")
        expect("opened ballots", {row["name"]: row["choice"] for row in
                                  node.rpc("vote.list", proposal=1)["votes"]},
               {"ana": "for", "ben": "against", "cho": "abstain", "dev": "for"})
        app.go(f"/receipt/1/{account(net, 'ben')}")
        app.says("Recorded")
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
