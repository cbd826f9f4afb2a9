"""Queries for the member pages: voting power, agenda, delegates, ballots and
treasury."""

import concurrent.futures
import json
import subprocess
import urllib.error
import urllib.parse
import urllib.request

from lib.assertions import expect
from lib.clock import Clock
from lib.club import cooperative, in_days
from lib.decisions import FRIEND, OTHER, call, open_chains, propose, vote_for
from lib.evm import COIN
from lib.network import Failure, refuses, wait_until

TOKEN = 10 ** 6
HOUR_MS = 3600_000
LIMITED = 419


def ask(node, *words):
    return node.cli(*words, expect=0).data


def says(node, words, *parts):
    shown = subprocess.run(
        [f"{node.network.build}/bcai-gov", "--socket", node.socket, "--keys",
         node.network.keys, *words], capture_output=True, text=True,
        check=True, timeout=60).stdout
    for part in parts:
        if part not in shown:
            raise Failure(f"{' '.join(words)} lacks {part!r}: {shown}")


def small_network(context):
    """Return a network with one open vote, and its node. ann delegates to ben, and ben
    to cleo. dan receives part of ann's voting power and all of eve's."""
    net = context.network(
        validators=1, clock=Clock(context),
        voters=[("ann", 12000, 0), ("ben", 500, 0), ("cleo", 90000, 5),
                ("dan", 70, 0), ("eve", 8000, 0), ("finn", "0.25", 0)],
        params=["standard.mechanism=1", "standard.delay_ms=0",
                f"standard.voting_ms={3 * HOUR_MS}",
                f"treasury.delay_ms={9 * HOUR_MS}",
                f"stake.maturity_ms={HOUR_MS}"])
    node = net.nodes[0]
    ask(node, "delegate", "set", "ben", "--as", "ann")
    ask(node, "delegate", "set", "dan", "--as", "ann", "--amount", "2000")
    ask(node, "delegate", "set", "cleo", "--as", "ben")
    ask(node, "delegate", "set", "dan", "--as", "eve")
    net.wait_state(net.propose("cleo"), "voting")
    return net, node


def standing(node, name):
    return ask(node, "voter", "power", name, "1")["vote"]


def loans(vote):
    return [(row["to_name"], int(row["stake"]) // TOKEN, row["carrier_name"],
             row["choice"]) for row in vote["lent"]]


def test_voter_power_agenda(context):
    """The agenda shows how delegates voted with a member's power as of the snapshot,
    and `voter ballot` finds the transaction of the member's ballot."""
    net, node = small_network(context)
    net.propose("cleo", kind="treasury")
    ask(node, "delegate", "set", "eve", "--as", "ann")
    would = standing(node, "cleo")["borrowed"]["weight"]
    ask(node, "vote", "1", "against", "--as", "cleo")
    expect("what cleo would carry, and does", [
        would, ask(node, "tally", "1")["choices"]["against"]["delegated"]],
        [str(10500 * TOKEN)] * 2)
    agenda = ask(node, "voter", "agenda", "ann")
    expect("agenda", [(row["may_vote"], loans(row)) for row in agenda], [
        (True, [("ben", 10000, "cleo", "against"), ("dan", 2000, None, None)]),
        (False, [("eve", 10000, None, None), ("dan", 2000, None, None)])])
    ann = ask(node, "voter", "power", "ann")["account"]
    cursor = node.rpc("voter.agenda", account=ann, limit=1)["cursor"]
    expect("second page", node.rpc("voter.agenda", account=ann, cursor=cursor, indirect=True),
           {"votes": agenda[1:], "cursor": None})
    says(node, ["voter", "agenda", "ann", "--limit", "1"],
         "delegated   10,000 tokens (9.0% of the voting power) to ben, then cleo: cleo voted against")

    ask(node, "vote", "1", "abstain", "--as", "ann")
    tx = ask(node, "vote", "1", "for", "--as", "ann", "--reason", "Yes")["tx"]
    expect("loans after her ballot", standing(node, "ann")["lent"], [])
    expect("changes left", standing(node, "ann")["ballot"]["changes_left"], 15)
    says(node, ["voter", "ballot", "ann", "1"], tx)
    net.end_vote(1)
    node.stop()
    node.start()
    ballot = ask(node, "voter", "ballot", "ann", "1")
    expect("ballot of a closed vote", [ballot[name] for name in (
        "tx", "choice", "reason", "weight", "changes_left")],
        [tx, "for", "Yes", str(12000 * TOKEN), 0])
    expect("receipt", node.rpc("receipt.get", tx=tx)["tx"], tx)
    expect("who did not vote", standing(node, "ben")["own"], None)
    refuses(node.cli, [(["voter", "ballot", "ben", "1"], 5, "has no ballot"),
                       (["voter", "power", "ben", "9"], 5, "proposal"),
                       (["voter", "power", "ben", "x"], 3, "number")])


def test_voter_power_statement(context):
    """`voter power` itemises an account's stake, and explains why an account cannot
    vote and what it can do."""
    net, node = small_network(context)
    says(node, ["voter", "power", "ann"], "own         12,000 tokens",
         "10,000 tokens to ben", "2,000 tokens to dan")
    says(node, ["voter", "power", "cleo"], "locked      10,000 tokens",
         "500 tokens from 1 account")
    says(node, ["voter", "power", "finn"], "needs another 0.75 tokens")
    ask(node, "--yes", "stake", "transfer", "finn", "3", "--as", "eve")
    power = ask(node, "voter", "power", "finn")
    expect("obstacle", power["obstacle"], {
        "why": "maturing", "remedy": "wait", "stake": None,
        "until_ms": power["maturing"][0]["mature_ms"]})
    net.move_on(1.2 * HOUR_MS / 1000)
    wait_until("the stake counts", 30, lambda: not ask(
        node, "voter", "power", "finn")["obstacle"])
    vote = standing(node, "finn")
    expect("in the open vote", (vote["may_vote"], vote["obstacle"]["why"]),
           (False, "came_later"))


def test_voter_power_maturity(context):
    """Transferred stake keeps its maturity date across restarts, genesis stake has no
    date, and the database still passes its checks."""
    net, node = small_network(context)

    def dates():
        power = ask(node, "voter", "power", "dan")
        return power["matured"], int(power["undated"]) // TOKEN

    lots = []
    for amount in "3", "4":
        ask(node, "--yes", "stake", "transfer", "dan", amount, "--as", "eve")
        expect("while it matures", dates(), (lots, 70))
        lots = ask(node, "voter", "power", "dan")["maturing"] + lots
        net.move_on(1.2 * HOUR_MS / 1000)
        wait_until("the lot is dated", 30,
                   lambda lots=lots: dates() == (lots, 70))
        # This returns only after all earlier blocks have been written to disk.
        ask(node, "--yes", "stake", "transfer", "ann", "1", "--as", "eve")
        node.stop()
        node.start()
    says(node, ["voter", "power", "dan"], "undated     70 tokens",
         "matured     3 tokens on 2", "matured     4 tokens on 2")
    ask(node, "--yes", "stake", "transfer", "eve", "75", "--as", "dan")
    expect("after most has left", dates(), (lots, 0))
    node.stop()
    backup = f"{node.folder}.backup"
    for words in (["db", "check"], ["backup", "create", backup],
                  ["backup", "verify", backup, "--full"]):
        net.cli("--data-dir", str(node.folder), *words, expect=0)


def test_voter_power_members(context):
    """With one vote per member, power is shown in votes, and invitations, new members
    and replaced keys are given the reason why they cannot vote."""
    club = cooperative(context)

    def why(name):
        vote = standing(club.node, name)
        expect(f"whether {name} may vote", vote["may_vote"], False)
        return vote["obstacle"]["why"]
    club.run("delegate", "set", "ben", "--as", "cho")
    club.open_vote("--until", in_days(3))
    says(club.node, ["voter", "power", "cho"], "1 vote to ben")
    says(club.node, ["delegates"], "VOTES")
    link = club.invite()["link"]
    invited, = club.members("list", "--state", "invited")
    expect("an invitation", why(invited["account"]), "invited")
    club.members("accept", link, "--as", "eva")
    expect("a newcomer", why("eva"), "came_later")
    tx = club.run("vote", 1, "for", "--as", "dev")["tx"]
    asked = club.members("recover", "dev", "--new-key", "phone")
    club.members("recover", asked["request"], "--as", "ana")
    club.wait_done(2)
    expect("a new key", why("phone"), "new_key")
    expect("its ballot", club.run("voter", "ballot", "phone", 1)["tx"], tx)


def test_voter_power_delegates(context):
    """Delegates are ranked by delegated stake across pages, also after changes and a
    restart."""
    _, node = small_network(context)

    def ranking():
        rows, more = [], {}
        while more != {"cursor": None}:
            page = node.rpc("delegate.list", limit=1, **more)
            rows += page["delegates"]
            more = {"cursor": page["cursor"]}
        return [(row["name"], int(row["stake"]) // TOKEN, row["principals"],
                 row["ballots"][0]["choice"]) for row in rows]
    ask(node, "vote", "1", "for", "--as", "dan")
    expect("ranking", ranking(), [
        ("ben", 12000, 1, None), ("dan", 10000, 2, "for"),
        ("cleo", 500, 1, None)])
    ask(node, "delegate", "set", "cleo", "--as", "ann")
    changed = [("cleo", 12500, 2, None), ("dan", 10000, 2, "for")]
    expect("ranking", ranking(), changed)
    node.stop()
    node.start()
    expect("ranking after a restart", ranking(), changed)
    says(node, ["delegates", "--limit", "2"], "12,500", "1 of 1", "#1 for")


def get(net, method, **params):
    url = (f"{net.up['nodes'][0]['http']}/api/{method}?"
           f"{urllib.parse.urlencode(params)}")
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(url, timeout=60) as answer:
            return json.load(answer)
    except urllib.error.HTTPError as refusal:
        return json.load(refusal)


def chain_network(context):
    """Return a network, its node and its chain. Proposal 1 pays coins and tokens by
    calling the treasury contract."""
    net = context.network(validators=1, chains=1, clock=Clock(context), params=[
        "constitutional.delay_ms=0", "constitutional.voting_ms=60000",
        "constitutional.timelock_ms=0"])
    chain, = net.chains
    open_chains(net)
    propose(net, [("constitutional", "Pay both", [
        call(chain, chain.treasury, "sendNative(address,uint256)", FRIEND, COIN),
        call(chain, chain.treasury, "sendToken(address,address,uint256)",
             chain.token, OTHER, 7)])])
    return net, net.nodes[0], chain


def test_treasury_preview(context):
    """The simulation of a proposal predicts the treasury balances on the chain after
    execution, and `treasury` lists both payments."""
    net, node, chain = chain_network(context)

    def held():
        real = [chain.balance(chain.treasury), chain.tokens(chain.treasury)]
        told = get(net, "treasury.get")["chains"][0]["balances"]
        expect("balances", [int(row["amount"]) for row in told], real)
        return real
    decoded = get(net, "proposal.preview", proposal=1)["effects"][1]["call"]
    expect("call", [decoded["contract"], decoded["function"], *(
        row["value"].lower() for row in decoded["arguments"])],
        ["treasury", "sendToken", chain.token.lower(), OTHER, "7"])
    tried = get(net, "action.simulate", proposal=1)
    expect("changes", [(row["kind"], row["holder"].lower(), int(row["after"]))
                       for row in tried["changes"]],
           [("coins", FRIEND, COIN), ("tokens", OTHER, 7)])
    expect("before", [int(row["before"]) for row in tried["treasury"]], held())
    vote_for(net, [1])
    net.end_vote(1)
    net.wait_state(1, "executed", seconds=120)
    expect("after", [int(row["after"]) for row in tried["treasury"]], held())
    expect("payments", [
        (row["token"], row["to"].lower(), int(row["amount"]), row["state"])
        for row in ask(node, "treasury")["payments"]],
        [(None, FRIEND, COIN, "executed"), (chain.token, OTHER, 7, "executed")])
    symbol = json.loads(chain.call(chain.token, "symbol()(string)"))
    says(node, ["treasury", "--limit", "1"], f"{symbol} ({chain.token})",
         "1 coin")


def test_simulation_budget(context):
    """Identical simulations share one chain query, and new simulations are rate-limited
    without blocking those of existing proposals."""
    net, node, chain = chain_network(context)
    # The check of the proposal's recipients has filled the node's cache of balances.
    node.stop()
    node.start()
    wait_until("the node has read the chain", 60,
               lambda: node.rpc("chain.status")[0].get("gateway_version"))

    def simulate(amount):
        pay = (b"\7" + chain.id.to_bytes(8, "big") + b"\0" + b"\x11" * 20 +
               amount.to_bytes(32, "big"))
        return get(net, "action.simulate", type="treasury",
                   actions=(b"\x10" + 16 * pay).hex())
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        times = {row["read_ms"] for row in pool.map(simulate, [1] * 50)}
    expect("readings for fifty readers", len(times), 1)
    # Fewer than the 64 results that the node keeps.
    errors = [simulate(amount).get("error") for amount in range(2, 60)]
    expect("first and last", (errors[0], errors[-1]["code"]), (None, LIMITED))
    expect("what was read before", simulate(1)["read_ms"] in times, True)
    expect("a proposal", get(net, "action.simulate", proposal=1)["ok"], True)
    chain.kill()
    row, = ask(node, "treasury")["chains"]
    expect("without the chain", (row["balances"], row["problem"]),
           ([], "unreadable"))
