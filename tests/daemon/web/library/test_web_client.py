"""Tests of the JavaScript client against honest, unreachable and dishonest
nodes."""

import pytest

from lib.assertions import expect_equal
from lib.clock import Clock
from lib.club import cooperative
from lib.lost_history import back_up, restore
from lib.modules import load, modules

# With PARAMS, each of these proposal types uses a different voting mechanism.
TYPES = ["standard", "technical", "treasury", "crosschain"]
PARAMS = ["checkpoint.ms=50", "proposal.max_open=9", "treasury.mechanism=1",
          "crosschain.mechanism=3", "stake.maturity_ms=86400000",
          *(f"{kind}.{rule}" for kind in TYPES
            for rule in ("voting_ms=3600000", "delay_ms=0"))]


def open_votes(browser, net):
    """Submit all proposals concurrently from a browser whose clock is three
    days slow."""
    browser.run("""const now = Date.now;
        Date.now = () => now() - 3 * 86400000;
        await client.send(eve, { delegate: { kind: "full", target: bob.account } });
        await Promise.all(args.map((type, i) => client.send(alice, { submit: {
            type, title: "Dach", description: "§".repeat(i ? 1 : 131072),
            actions: [{ kind: "text", text: "So be it" }] } })));
        window.ballot = async (proposal, choice) => ({ vote: { ballots: [{ proposal,
            choice, reason: "why", id: (await client.proposal(proposal)).id }] } });
        """, *TYPES)
    net.wait_state(len(TYPES), "voting")


def check_tallies(browser, node):
    for number, kind in enumerate(TYPES, 1):
        proven = browser.run("""const [n] = args;
            await client.send(bob, await ballot(n, "for"));
            const { height } = await client.send(alice,
                await ballot(n, n % 2 ? "against" : "abstain"));
            return (await provenProposal(client, n, height)).value""", number)
        told = node.rpc("proposal.get", proposal=number)
        expect_equal(kind, proven["tally"],
                     {name: told["tally"][name] for name in proven["tally"]})
        for name in ("id", "type", "state", "voting_end_ms", "deposit"):
            expect_equal(name, str(proven[name]), told[name])


def check_sending(browser, node):
    """Each transfer to bob is executed at most once, whichever responses are
    lost."""
    bob = browser.run("return bob.account")
    before = int(node.rpc("voter.get", account=bob)["stake"])
    expect_equal("outcomes", browser.run("""
        const pay = (amount) => () =>
            client.send(alice, { transfer: { to: bob.account, amount } });
        const losing = (count) => async (ask) => {
            const answer = await ask();
            return count-- > 0 ? Promise.reject(new TypeError("lost")) : answer;
        };
        const denying = (name) => async (ask) =>
            (await ask(), { error: { data: { name } } });
        const seen = [await meddling("tx.submit", losing(1), pay(1))];
        client.patienceMs = 0;
        seen.push(await meddling("tx.submit", losing(1), pay(10)));
        client.patienceMs = 30000;
        seen.push(await outcome(pay(10)));
        await meddling("tx.get", denying("not_found"), async () => seen.push(
            await meddling("tx.submit", denying("replay"), pay(100))));
        return [...seen, await outcome(pay(2n ** 55n))]"""),
        ["ok", "timeout", "ok", "replay", "not_enough_stake"])
    expect_equal("paid", int(node.rpc("voter.get", account=bob)["stake"]),
                 before + 111)


def check_unknown_outcomes(browser, node):
    """An unknown outcome survives a refused retry, a lagging node, other sends, its expiry
    and a new client. An outdated nonce is replaced only if another request used it."""
    bob = browser.run("return bob.account")
    before = int(node.rpc("voter.get", account=bob)["stake"])
    expect_equal("outcomes", browser.run("""
        let saved = "null", last;
        const fresh = async () => Object.assign(await connect(), { patienceMs: 0, journal: {
            load: () => JSON.parse(saved), save: (_, v) => { saved = JSON.stringify(v); } } });
        const pay = (via, amount, options) => () => via
            .send(alice, { transfer: { to: bob.account, amount } }, options)
            .catch((error) => { throw last = error; });
        const failing = (name) => async (ask) => (await ask(), { error: { data: { name } } });
        const one = await fresh(), tab = await fresh(), seen = {};
        await pay(tab, 100000)();
        seen.disk = await meddling("tx.submit", failing("disk_full"), pay(one, 1));
        seen.retry = await meddling("tx.submit", failing("not_enough_stake"), pay(one, 1));
        seen.lagging = await meddling("tx.get", failing("not_found"), pay(one, 1));
        const { tx, nonce } = last;
        seen.nonce = await outcome(pay(await connect(), 1, { nonce }));
        // Another tab neither overwrites the journal nor misses its later entries.
        await pay(tab, 100000)();
        const kept = saved;
        seen.tab = [await outcome(pay(tab, 1)), last.tx === tx];
        saved = kept;
        seen.reload = [await outcome(pay(await fresh(), 1)), last.tx === tx];
        await pay(one, 10)();
        one.clockOffsetMs += 3600000;
        seen.later = (await pay(one, 1)()).tx === tx;
        // With the same expiry time, the rival would be the very same transaction.
        one.now = () => client.now() - 60000;
        for (const [name, rival, own] of [["same", 100, 100], ["other", 1000, 10000]]) {
            const payload = { transfer: { to: bob.account, amount: rival } };
            const { raw } = await one.senders.get(alice.account).sign(payload, false);
            let calls = 0;
            seen[name] = await meddling("tx.submit", async (ask) => {
                if (calls++ === 0)
                    await client.call("tx.submit", { tx: raw });
                return ask();
            }, pay(await connect(), own));
        }
        return seen"""), {"disk": "timeout", "retry": "timeout", "nonce": "replay",
                          "lagging": "timeout", "reload": ["replay", True], "later": True,
                          "tab": ["replay", True], "same": "replay", "other": "ok"})
    expect_equal("paid", int(node.rpc("voter.get", account=bob)["stake"]), before + 211111)


def check_records(browser, node):
    """Verify state records after a ballot from another device has left a gap in
    the nonces."""
    node.cli("vote", "2", "abstain", "--as", "bob_dev", "--nonce", "20", expect=0)
    ballot, account, text, *absent = browser.run("""
        const { height } = await client.send(bob, await ballot(2, "against"));
        return [await provenBallot(client, 2, bob.account, height),
            await provenAccount(client, bob.account), await provenText(client, 1),
            await provenBallot(client, 2, eve.account),
            await provenAccount(client, newSeed()),
            await provenProposal(client, 99)].map(({ value }) => value)""")
    expect_equal("ballot", [ballot[name] for name in (
        "choice", "reason", "changes", "nonce")], ["against", "why", 2, "21"])
    told = node.rpc("voter.get", account=account["account"])
    for name in ("index", "stake", "stake_mature", "name"):
        expect_equal(name, account[name], told[name])
    expect_equal("text", text, {
        "title": "Dach", "description": "§" * 131072,
        "actions": [{"kind": "text", "text": "So be it"}]})
    expect_equal("absent", absent, [None] * 3)


def check_withheld_ballot(browser):
    """A node makes the client sign a ballot with a high nonce, withholds it,
    and submits it after the next ballot. The later ballot must count."""
    expect_equal("the ballot that counts", browser.run("""
        let held;
        await meddling("voter.get", async (ask) => ({ ...await ask(), nonce: "40" }),
            async () => { held = await client.senders.get(alice.account)
                .sign(await ballot(3, "for"), false); });
        await client.send(alice, await ballot(3, "abstain"));
        await outcome(() => client.call("tx.submit", { tx: held.raw }));
        return (await client.call("vote.get",
            { proposal: 3, account: alice.account })).choice"""), "abstain")


def check_lies_about_texts(browser):
    expect_equal("texts", browser.run("""const seen = [];
        for (const lie of [{ title: "Keller" }, { description: "" },
                { type: "standard" }, { actions_layout: "" }, { proposal: 3 }])
            seen.push(await meddling("proposal.get",
                async (ask) => ({ ...await ask(), ...lie }),
                () => client.proposal(2)));
        return seen"""), ["check_failed proposal"] * 5)
    expect_equal("ids", browser.run("""return [
        await meddling("proposal.get", async (ask) => {
            const lie = { ...await ask(), title: "Keller" };
            return { ...lie, id: proposalId(lie, client.genesisHash) };
        }, async () => client.send(eve, await ballot(2, "for"))),
        await meddling("network.get",
            async (ask) => ({ ...await ask(), protocol: 5 }), () => client.send(
                eve, { vote: { ballots: [{ proposal: 2, choice: "for" }] } })),
        await outcome(() => connect({ genesisHash: newSeed() })),
        await outcome(() => connect({ genesisHash: newSeed().slice(2) })),
        await outcome(() => checkReceipt({ receipt: "" }, ""))]"""),
        ["other_proposal", "malformed id", "check_failed network", "malformed", "malformed"])


def check_lies_about_state(browser):
    honest, *lies = browser.run("""
        const key = recordKey("A", 1), keys = [key, recordKey("A", 2)].map(toHex);
        const old = await client.call("state.proof", { keys });
        const { height } = await client.send(eve, await ballot(2, "for"));
        await client.state.read([key], height);
        const good = await client.call("state.proof", { keys });
        const [record, other] = good.records;
        const records = [other, { ...other, value: null }, { ...record, value: null },
            ...altered(record.value).map((value) => ({ ...record, value })),
            ...altered(record.proof).map((proof) => ({ ...record, proof }))];
        const seen = [];
        for (const lie of [good, old, { records: [] },
                ...records.map((each) => ({ records: [each] })),
                ...[null, ...altered(good.certificate)]
                    .map((certificate) => ({ certificate }))])
            seen.push(await meddling("state.proof", () => ({ ...good, ...lie }),
                () => client.state.read([key])));
        client.state.highest = { checkpoint: { height: 1n, epoch: 99 } };
        seen.push(await outcome(() => client.state.read([key])));
        client.state.highest = null;
        return seen""")
    expect_equal("proofs", (honest, set(lies)), ("ok", {"check_failed state"}))


def check_events(browser, node):
    """Each event arrives exactly once, including events from while the stream
    was disconnected."""
    def vote(number):
        node.cli("vote", str(number), "for", "--as", "frank_community", expect=0)

    def heard(numbers):
        browser.wait(f"the ballots on {numbers} have arrived",
                     lambda: browser.run("return heard") == numbers)
    browser.run("""window.heard = [];
        const real = window.fetch;
        window.fetch = async (url, options) => {
            if (!url.includes("/api/events"))
                return real(url, options);
            await window.outage;
            const response = await real(url, options);
            return new Response(response.body.pipeThrough(new TransformStream(
                { start: (controller) => { window.stream = controller; } })), response);
        };
        await new Promise((live) => window.stopEvents = client.events(
            { types: ["ballot"] }, (event) => heard.push(event.proposal), live))""")
    vote(1)
    heard([1])
    browser.run("window.outage = new Promise((end) => window.endOutage = end); stream.error()")
    vote(2)
    browser.run("endOutage()")
    vote(3)
    heard([1, 2, 3])
    browser.run("stopEvents()")


def check_members(browser, context):
    """An invited member joins although the first response is lost, and her vote
    brings the share in favour to exactly two thirds."""
    net = context.network(
        validators=1, preset="members", registrars="threshold=1 alice_whale",
        params=["checkpoint.ms=50", "constitutional.delay_ms=0",
                "constitutional.voting_ms=3600000"])
    load(browser, net, alice="alice_whale", bob="bob_dev")
    found, invitation, member = browser.run("""
        const invitation = await keyFromSeed(newSeed());
        window.zoe = await keyFromSeed(newSeed());
        await client.send(alice,
            { register_act: { kind: "invite", keys: [invitation.account] } });
        const accept = { key: zoe.account, name: "Zoë", proof:
            await possessionProof(zoe, invitation.account, client.genesisHash) };
        demand(await meddling("tx.submit", (ask) => ask().then(ask),
            () => client.send(invitation, { accept })) === "ok", "not accepted");
        const { height } = await client.send(zoe,
            { submit: { type: "constitutional", title: "Statutes" } });
        return [(await provenAccount(client, invitation.account, height)).value,
            invitation.account, zoe.account]""")
    expect_equal("member", [found[name] for name in (
        "account", "former_keys", "name", "stake")],
        [member, [invitation], "Zoë", "1"])
    net.wait_state(1, "voting")
    tally = browser.run("""const { id } = await client.proposal(1);
        let sent;
        for (const key of [zoe, alice, bob])
            sent = await client.send(key, { vote: { ballots: [
                { proposal: 1, id, choice: key === bob ? "against" : "for" }] } });
        return (await provenProposal(client, 1, sent.height)).value.tally""")
    told = net.nodes[0].rpc("tally.get", proposal=1)
    expect_equal("heads", (tally, tally["would_pass"]),
                 ({name: told[name] for name in tally}, True))


def check_statute_rules(browser, context):
    """Ballots against count towards the quorum and the token floor, a single
    ballot against prevents unanimity, and a vote on the registrars has an
    electorate time."""
    net = context.network(validators=1, params=[
        *PARAMS, "vote.fixed_end=1", "standard.mechanism=2", "standard.voting_min_ms=1000",
        "standard.quorum_counts_against=1", "standard.approval_bp=10000",
        "standard.approval_strict=1", "constitutional.delay_ms=0",
        "constitutional.voting_ms=3600000"])
    load(browser, net, alice="alice_whale", bob="bob_dev")
    browser.run("""await client.send(alice, { submit: { type: "standard", title: "Dach",
            ends_ms: client.now() + 1800000 } });
        await client.send(alice, { submit: { type: "constitutional", title: "Register",
            actions: [{ kind: "registrars", members: [bob.account], threshold: 1 }] } })""")
    net.wait_state(2, "voting")
    tallies = []
    for number, voter, choice in (1, "alice", "for"), (1, "bob", "against"), (2, "bob", "for"):
        tally = browser.run("""const [proposal, voter, choice] = args;
            const { id } = await client.proposal(proposal);
            const { height } = await client.send(window[voter],
                { vote: { ballots: [{ proposal, id, choice }] } });
            return (await provenProposal(client, proposal, height)).value.tally""",
                            number, voter, choice)
        told = net.nodes[0].rpc("tally.get", proposal=number)
        expect_equal(f"{voter} votes {choice}", tally, {name: told[name] for name in tally})
        tallies.append(tally)
    unopposed, opposed, register = tallies
    expect_equal("rules", (unopposed["approval"]["met"], opposed["approval"]["met"],
                           opposed["fixed_end"], "members_before_ms" in register["eligible"]),
                 (True, False, True, True))


def check_version_5(browser, context):
    """In protocol version 5, a ballot does not contain the proposal id."""
    net = context.network(params=["protocol=5", *PARAMS])
    load(browser, net, bob="bob_dev")
    net.wait_state(net.propose("henry_dao"), "voting")
    proven = browser.run("""const { id } = await client.proposal(1);
        const { tx } = await client.send(bob,
            { vote: { ballots: [{ proposal: 1, choice: "for", id }] } });
        return (await client.receipt(tx)).proven""")
    expect_equal("receipt", (proven["payload"]["vote"]["ballots"][0]["id"],
                             proven["validators"]), (None, 4))


@pytest.mark.slow
def test_web_client(context):
    """The JavaScript client executes each transaction at most once when
    responses are lost, verifies the node's responses, and rejects forged
    data."""
    net = context.network(validators=1, params=PARAMS, clock=Clock(context))
    node = net.nodes[0]
    with modules(context, net, alice="alice_whale", bob="bob_dev",
                 eve="eve_researcher") as browser:
        open_votes(browser, net)
        check_tallies(browser, node)
        check_sending(browser, node)
        check_unknown_outcomes(browser, node)
        check_records(browser, node)
        check_withheld_ballot(browser)
        check_lies_about_texts(browser)
        check_lies_about_state(browser)
        check_events(browser, node)
        net.end_vote(1)
        expect_equal("a closed vote", browser.run(
            "return outcome(() => provenBallot(client, 1, bob.account, args[0]))",
            node.height()), "not_proven")
        check_members(browser, context)
        check_statute_rules(browser, context)
        check_version_5(browser, context)


@pytest.mark.slow
def test_web_client_after_a_restore(context):
    """The client signs again, with the same nonce and the expiry time that a restore requires."""
    club = cooperative(context, settings=["http.access=public"])
    club.open_vote()
    back_up(club)
    restore(club)
    with modules(context, club.net, ana="ana", dev="dev") as browser:
        browser.allow("/api/tx.")
        browser.run('await client.send(dev, { delegate: { kind: "full", target: ana.account } })')
    assert len(club.run("delegate", "list", "dev")) == 1
