"""The commands that deploy safeguards and operate them: for guards, the recovery set
and the other operators. Skipped without anvil."""

import json
import pathlib
import re

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import DAY_S, open_chains, verified_network, wait_status
from lib.context import Context
from lib.decisions import ACCEPT_LOSS, FRIEND, OTHER, decide, propose
from lib.endpoint import GWEI, EndPoint, Refusal
from lib.evm import COIN, IMPLEMENTATION
from lib.gateway_calls import later, run_actions, send_as, struct_hash, typed_digest
from lib.network import refuses, wait_until
from lib.output import plain
from lib.payments import EXECUTE
from lib.safe import create_safe

pytestmark = pytest.mark.idle

USAGE, CHECK_FAILED = 3, 6
ZERO, ZEROS = "0x" + "00" * 20, "0x" + "00" * 32
SUCCESSOR = "ab" * 32
BATCH = "(uint64,uint64,uint64,bool,(address,uint256,bytes,uint64,bytes32)[])"
CERTIFICATE = "(bytes,uint256,bytes)"
SAFEGUARDS = ["--guards", "threshold=2 guard1,guard2", "--recovery", "notary",
              "--notice", "7d", "--limit", "stake=5tokens", "--limit", "coin=1.5coins"]
PRICED = ["--fee-cap-gwei", "50"]


class World:
    """A network of one validator, and funded keys on its chain. By default, the chain mines
    each transaction immediately, and no other blocks."""

    def __init__(self, context, *params, interval_mining=False):
        self.folder = pathlib.Path(context.folder)
        self.net, self.node, self.chain = verified_network(context, *params, stagger_ms=None)
        if not interval_mining:
            self.chain.rpc("evm_setAutomine", True)
        self.address = {}
        for name in ("deployer", "guard1", "guard2", "notary", "signer", "next"):
            self.address[name] = self.net.cli("key", "new", name, "--evm",
                                              expect=0).data["address"]
            self.chain.rpc("anvil_setBalance", self.address[name], hex(COIN))

    def deploy_words(self, *words, url=None):
        return ["chain", "deploy", "--endpoint", url or self.chain.url, "--payer", "deployer",
                "--config", str(self.folder / "new.yaml"), "--members",
                self.members("signer"), *words]

    def trial_words(self, *words, url=None):
        """A dry run that ignores the deployer's earlier contracts."""
        return ["chain", "deploy", "--endpoint", url or self.chain.url, "--payer", "next",
                "--config", str(self.folder / "trial.yaml"), "--members", self.members("signer"),
                "--dry-run", *words]

    def members(self, name):
        path = self.folder / f"{name}.csv"
        path.write_text(f"{self.address[name]},100\n")
        return str(path)

    def packed(self, name):
        return f"{self.address[name].lower()}{100:024x}"

    def certificate(self, name, digest):
        signature = self.chain.sign(self.chain.secret(name)[2:], bytes.fromhex(digest[2:]))
        return f"({self.packed(name)},1,0x{signature.hex()})"

    def create(self, code):
        return self.chain.send("--create", code)["contractAddress"]


class Gateway:
    """A second gateway with safeguards, whose only signer is the test's key `signer`."""

    def __init__(self, context):
        self.world = World(context)
        self.chain, self.net = self.world.chain, self.world.net
        self.at = self.world.node.cli(*self.world.deploy_words(
            "--token", self.chain.token, *SAFEGUARDS), expect=0).data["contracts"]["gateway"]
        self.options = ["--gateway", self.at, "--endpoint", self.chain.url,
                        "--chain", str(self.chain.id)]

    def words(self, *words):
        return ["chain", *words, *self.options]

    def run(self, *words):
        return self.net.cli(*self.words(*words), expect=0).data

    def vote(self, command, *words):
        return [self.run(command, *words, "--from", guard, *PRICED)
                for guard in ("guard1", "guard2")]

    def signers(self):
        return self.chain.call(self.at, "membersHash()(bytes32)")


def test_guard_outbids_a_stuck_vote(context: Context) -> None:
    """A repeated vote replaces the pending vote, although the endpoint cannot identify that."""
    g = Gateway(context)
    g.chain.rpc("evm_setIntervalMining", 0)
    g.chain.rpc("evm_setAutomine", False)

    def unsupported(*_: object) -> None:
        raise Refusal("own", -32601, "method not found")
    with EndPoint(g.chain.url, tip=GWEI) as point:
        point.own_txpool_contentFrom = unsupported
        g.options[3] = point.url
        for guard, *words in (("guard1", "stop", "all"), ("guard2", "freeze")):
            # The second offer is too low, which must not end the command.
            for tip in (2, 1, 8):
                point.profile.tip = tip * GWEI
                done = g.net.cli(*g.words(*words, "--from", guard, "--timeout", "1"))
                expect("the error", done.data["error"]["name"], "timeout")
                # The guard repeats the vote on another machine.
                next(pathlib.Path(g.net.keys).glob("*.sent")).unlink()
            expect_in("outbids a pending transaction", done.err)
    expect("the pending tips", [int(tx["maxPriorityFeePerGas"], 16)
                                for txs in g.chain.rpc("txpool_content")["pending"].values()
                                for tx in txs.values() if tx["to"].lower() == g.at.lower()],
           [8 * GWEI] * 2)


def test_guards_freeze_and_recover(context):
    """Two guards freeze the gateway and lift the freeze, a wallet gets the transaction
    instead of a claim of success, and during a freeze the recovery set replaces the
    signers and the guards unless the guards oppose it."""
    g = Gateway(context)
    world = g.world
    recover = ["recover", "--members", world.members("next"), "--epoch", "1",
               "--guards", FRIEND, "--from"]
    refuses(g.net.cli, [
        (g.words("freeze", "--from", "notary"), USAGE, "not a gateway guard"),
        (g.words("unfreeze", "--from", "guard1"), USAGE, "is not frozen"),
        (g.words("oppose", "--from", "guard1"), USAGE, "no recovery or handover"),
        (g.words(*recover, "notary"), USAGE, "only while the gateway is frozen")])
    expect("frozen, and the count, after each vote",
           [(r["frozen"], r.get("votes")) for r in g.vote("freeze")], [(False, 1), (True, None)])
    refuses(g.net.cli, [(g.words("unfreeze", "--from", "guard1"), USAGE, "without a node")])
    expect("frozen after each vote", [r["frozen"] for r in g.vote("unfreeze", "--yes")],
           [True, False])

    expect_in("votes       1 of 2", plain(g.net, *g.words("freeze", "--from", "guard1")))
    wallet = g.run("freeze", "--from", world.address["guard2"])
    expect("a wallet's vote", (wallet["tx"], wallet["frozen"]), (None, False))
    send_as(g.chain, world.address["guard2"], g.at, wallet["data"])
    expect_in("FROZEN", plain(g.net, *g.words("policy")))

    expect("state", g.run(*recover, "notary")["state"], "notice")
    expect("the guards that the policy shows as nominated", [
        a.lower() for a in g.run("policy")["nomination"]["guards"]["members"]], [FRIEND])
    expect("pending after each vote",
           [r["takeover_pending"] for r in g.vote("oppose")], [True, False])
    expect("state", g.run(*recover, "notary")["state"], "notice")
    later(g.chain, 7 * DAY_S)
    expect_in("the pending recovery", g.net.cli(*g.words(
        "recover", "--members", world.members("signer"), "--epoch", "2", "--from", "faucet"),
        expect=USAGE).err)
    expect("state", g.run(*recover, "faucet")["state"], "recovered")
    policy = g.run("policy")
    expect("guards and freeze", ([a.lower() for a in policy["terms"]["guards"]["members"]],
                                 "frozen_since_ms" in policy), ([FRIEND], False))
    expect("signers", g.signers(), g.chain.keccak(world.packed("next")))


def test_guards_approve_replace_and_hand_over(context):
    """Guards approve a rotation that no node confirms only with --yes. Guards who stop
    their own replacement are overruled by the recovery set. A handover completes only
    after its notice, and so does a recovery for a successor."""
    g = Gateway(context)
    world, chain = g.world, g.chain
    approve = ["approve", "--members", world.members("next")]
    refuses(g.net.cli, [(g.words(*approve, "--from", "guard1"), 6, "no pending rotation")])
    rotation = ("Rotate(uint64 epoch,bytes32 members,uint64 nextEpoch)", "0x1",
                chain.keccak(world.packed("next")), "0x2")
    digest = typed_digest(chain, g.at, *rotation)
    chain.send(g.at, f"rotate(bytes,uint64,{CERTIFICATE},(uint256,address,bytes32,"
               f"{CERTIFICATE}))", world.packed("next"), 2, world.certificate("signer", digest),
               f"({chain.id},{g.at},{struct_hash(chain, *rotation)},"
               f"{world.certificate('next', digest)})")
    refuses(g.net.cli, [(g.words(*approve, "--from", "guard1"), USAGE, "no node confirms")])
    expect("certified and rotated", [(r["certified"], r["rotated"]) for r in g.vote(
        *approve, "--yes")], [(False, False), (False, True)])

    action, = g.run("guards", FRIEND)["actions"]
    batch = f"(2,0,{2 ** 40},false,[({g.at},0,{action.split()[3]},500000,{ZEROS})])"
    chain.send(g.at, EXECUTE, batch, world.certificate("next", chain.call(
        g.at, f"batchDigest({BATCH})(bytes32)", batch)))
    g.vote("stop", "0")
    expect("state", g.run("guards", FRIEND)["state"], "requested")
    expect_in("the recovery set has not approved", plain(g.net, *g.words("policy")))
    approved = g.run("guards", FRIEND, "--from", "notary")
    expect("state", approved["state"], "notice")
    expect("the requests", g.run("policy")["guards_requests"],
           [{"guards": approved["guards"], "from_ms": approved["from_ms"]}])
    refuses(g.net.cli, [(g.words("guards", FRIEND, "--from", "faucet"), 1, "ends at")])
    later(chain, 7 * DAY_S)
    expect("state", g.run("guards", FRIEND, "--from", "faucet", *PRICED)["state"], "replaced")
    expect("a request is open", "guards_requests" in g.run("policy"), False)

    successor = ["--members", world.members("signer"), "--epoch", "4", "--first-nonce", "9"]
    handover = ["handover", SUCCESSOR, *successor]
    run_actions(chain, g.run(*handover)["actions"])
    refuses(g.net.cli, [(g.words(*handover, "--from", "faucet"), 1, "ends at")])
    later(chain, 7 * DAY_S)
    expect("state", g.run(*handover, "--from", "faucet", *PRICED)["state"], "handed_over")
    expect("nonce", chain.call(g.at, "nextNonce()(uint64)"), 9)

    later(chain, 180 * DAY_S)
    recover = ["recover", "--successor", "cd" * 32, *successor, "--from", "notary"]
    expect("state", g.run(*recover)["state"], "notice")
    later(chain, 7 * DAY_S)
    expect("state", g.run(*recover)["state"], "recovered")
    expect("network", chain.call(g.at, "binding()(bytes32)"), "0x" + "cd" * 32)


def returning(word):
    """Code that returns this number for every call."""
    return f"0x7f{word:064x}5f5260205ff3"


def enable(chain, safe, module):
    send_as(chain, safe, safe, chain.cast("calldata", "enableModule(address)", module))


def check_stray_module(world, safe, stray):
    """The doctor fails for another deployment's treasury, and names the call that disables it.
    A deployment is refused on a real chain, and a foreign module is only listed."""
    node, chain = world.node, world.chain
    for module in (stray, FRIEND):
        enable(chain, safe, module)
    other, failure = [row for row in node.cli("chain", "doctor").data if row["name"] == "module"]
    expect("the rows", (other["ok"], other["warning"], failure["ok"]), (True, True, False))
    expect_in(f"disablemodule({FRIEND},{stray})".lower(), failure["text"].lower())
    words = [*SAFEGUARDS, "--token", chain.token, "--safe", safe]
    trial = node.cli(*world.trial_words(*words), expect=0).data
    expect("modules", len(trial["modules"]), 4)
    expect_in(stray, " ".join(trial["warnings"]))
    with EndPoint(chain.url) as real:
        real.own_eth_chainId = lambda _params, _head: hex(1)
        refuses(node.cli, [(world.trial_words(*words, url=real.url), CHECK_FAILED,
                            "must call disableModule")])


def check_adoption_with_stray_module(world, words):
    """`chain adopt` warns of a stray module on a test chain, and refuses it on a real chain."""
    chain, dry_run = world.chain, [*words, "--dry-run"]
    expect_in("must call disableModule",
              " ".join(world.net.cli(*dry_run, expect=0).data["warnings"]))
    chain.rpc("anvil_setChainId", 1)
    refuses(world.net.cli, [(dry_run, CHECK_FAILED, "must call disableModule")])
    chain.rpc("anvil_setChainId", int(chain.id))


def check_groups(world, safe):
    """A dry run names each member that could not act, and each key in both groups. The
    Safe's only owner is OTHER."""
    node, chain = world.node, world.chain
    unused, poor = "0x" + "22" * 20, "0x" + "33" * 20
    chain.rpc("anvil_setBalance", OTHER, hex(COIN))
    chain.rpc("anvil_setNonce", poor, "0x1")

    def words(guards, recovery):
        return world.trial_words("--guards", guards, "--recovery", recovery, "--limit", "stake=0")
    for guards, recovery, ready, warnings in (
            ("guard1", f"eip155:{chain.id}:{safe}", (1, 1), []),
            (OTHER, safe, (1, 1), ["belongs to both"]),
            (safe, OTHER, (1, 1), ["belongs to both"]),
            (f"guard1,{unused},{poor}", chain.token, (1, 0), [
                "no code, coins or transactions", "too few coins", "the guards could not act",
                "a token's contract", "the recovery set could not act"]),
            ("guard1", chain.gateway, (1, 0), ["no Safe", "could not act"]),
            ("guard1", create_safe(chain, world.address["signer"]), (1, 1),
             ["a validator's chain key"])):
        trial = node.cli(*words(guards, recovery), expect=0).data
        expect("members that could act", (trial["guards_ready"], trial["recovery_ready"]), ready)
        expect(f"warnings {trial.get('warnings')}", len(trial.get("warnings", [])), len(warnings))
        for part, warning in zip(warnings, trial.get("warnings", [])):
            expect_in(part, warning)
    refuses(node.cli, [
        (words("guard1", f"eth:{safe}"), USAGE, "is an address on chain 1"),
        (words(node.rpc("chain.status")[0]["payer"]["address"], safe), USAGE, "payer key")])


def test_guards_deployment_checks(context):
    """A dry run and a real run both refuse missing or overlapping safeguards and tokens
    that the vault cannot take, before anything is sent. The deployed gateway has the
    limits and the Safe, and `chain adopt` accepts only a genuine gateway of this network."""
    world = World(context)
    node, chain, words = world.node, world.chain, world.deploy_words
    six, inert = "0x" + "66" * 20, "0x" + "18" * 20
    chain.rpc("anvil_setCode", six, returning(6))
    # This token reports 18 decimals and a balance, but never transfers anything.
    chain.rpc("anvil_setCode", inert, "0x60125f3560e01c63313ce56714601a57680600000000000000005b"
              "5f5260205ff3")
    cases = [
        (["--token", FRIEND], 1, "no ERC-20 token"),
        (["--token", six], 1, "has 6 decimals"),
        (["--token", inert], 1, "a trial deposit of token"),
        (["--token", chain.token, "--token-holder", FRIEND], USAGE, "must own"),
        (["--safe", chain.token], USAGE, "there is no Safe"),
        (["--limit", "coin=1coin"], USAGE, "--limit stake=AMOUNT is required"),
        (["--limit", "stake=5000"], USAGE, "append the unit"),
        (["--limit", "stake=0", "--limit", f"{six}=1000e18"], USAGE, "append the unit"),
        (["--limit", "stake=0", "--delay", "none"], USAGE, "no effect without"),
        (["--limit", "stake=0", "--guards", "guard1", "--recovery", "guard1"], USAGE, "must be disjoint"),
        (["--recovery", "signer"], USAGE, "a validator's chain key"),
        (["--limit", "stake=0", "--guards", node.rpc("chain.status")[0]["payer"]["address"],
          "--data-dir", str(node.folder)], USAGE, "this node's payer key"),
        (["--delay", "8d"], USAGE, "between 1s and 7d, or none")]
    refuses(node.cli, [(words(*more, *dry), code, says) for more, code, says in cases
                       for dry in ([], ["--dry-run"])])
    with EndPoint(chain.url) as arbitrum:
        arbitrum.own_eth_chainId = lambda _params, _head: hex(42161)
        real = words("--dry-run", url=arbitrum.url)
        refuses(node.cli, [(real, USAGE, "no delay, no guards, no recovery set"),
                           ([*real, *SAFEGUARDS, "--delay", "1d"], USAGE, "too short")])
        node.cli(*real, "--no-safeguards", expect=0)
    expect_in("capacity", node.cli(*words("--supply", str(10 ** 12), "--dry-run"),
                                   expect=0).data["warnings"][0])
    refuses(node.cli, [(words("--supply", "1000", "--data-dir", str(node.folder)), USAGE,
                        "cannot back the genesis stake")])
    expect_in("a new token", plain(world.net, *words("--dry-run")))
    expect_in("of any network", world.net.cli(*words(
        "--dry-run", "--data-dir", str(world.folder), "--genesis-hash", SUCCESSOR),
        expect=0).data["warnings"][0])
    faucet = node.cli("key", "show", "faucet", expect=0).data["address"]
    expect("the trial's depositor", node.cli(*words(
        "--token", chain.token, "--token-holder", faucet, "--dry-run"),
        expect=0).data["trial_deposit_from"], faucet)
    expect("transactions", int(chain.cast("nonce", world.address["deployer"])), 0)

    safe = create_safe(chain, OTHER)
    singleton = "0x" + chain.rpc("eth_getStorageAt", safe, "0x0", "latest")[-40:]
    refuses(node.cli, [(words("--safe", singleton), USAGE, "reports no owners")])
    made = node.cli(*words(*SAFEGUARDS, "--token", chain.token, "--safe", safe, "--delay", "3d",
                           "--limit", f"{six}=2.5tokens"), expect=0).data
    contracts = made["contracts"]
    expect("trial and module", ("trial_deposit_from" in made, made["module_enabled"]),
           (True, False))
    expect("limits", [chain.call(contracts["gateway"], "limits(address)(uint112)", asset)
                      for asset in (ZERO, contracts["vault"], six)],
           [15 * COIN // 10, 5 * COIN, 2500000])
    expect("Safe", chain.call(contracts["treasury"], "safe()(address)").lower(), safe)
    expect_in(": 2.5 tokens a day", plain(world.net, "chain", "policy", "--gateway",
                                          contracts["gateway"], "--endpoint", chain.url))

    config = world.folder / "other.yaml"
    adopt = ["chain", "adopt", "--endpoint", chain.url, "--config", str(config),
             "--finality-depth", "3", "--gateway"]
    refuses(node.cli, [([*adopt, contracts["gateway"]], CHECK_FAILED, "uses another gateway"),
                       ([*adopt, chain.token], CHECK_FAILED, "code of a known release")])

    def without_node(network=made["network"], signer="signer"):
        return [*adopt, contracts["gateway"], "--data-dir", str(world.folder),
                "--genesis-hash", network, "--members", world.members(signer)]
    ours = without_node()
    refuses(world.net.cli, [
        (without_node(network=SUCCESSOR), CHECK_FAILED, "belongs to the network"),
        (without_node(signer="next"), CHECK_FAILED, "signers or their weights")])
    expect("written", config.exists(), False)
    adopted = world.net.cli(*ours, expect=0).data
    for field in ("contracts", "start_block", "terms", "safe"):
        expect(field, adopted[field], made[field])
    expect_in(contracts["vault"], config.read_text())

    # Give the network's own treasury the code of the module, for the doctor.
    chain.rpc("anvil_setCode", chain.treasury, chain.cast("code", contracts["treasury"]).replace(
        contracts["gateway"][2:].lower(), chain.gateway[2:].lower()))
    failures = [findings(node)[0]]
    for module in (chain.treasury, chain.gateway):
        send_as(chain, safe, safe, chain.cast("calldata", "enableModule(address)", module))
        failures.append(findings(node)[0])
    expect("failures without a module, with the treasury, and with the gateway too",
           failures, [{"safe"}, set(), {"safe"}])

    check_stray_module(world, safe, contracts["treasury"])
    check_groups(world, safe)
    check_adoption_with_stray_module(world, ours)

    code = "0x" + chain.rpc("eth_getStorageAt", contracts["gateway"], IMPLEMENTATION,
                            "latest")[-40:]
    chain.rpc("anvil_setCode", chain.call(code, "safeguards()(address)"), "0x00")
    refuses(world.net.cli, [(ours, CHECK_FAILED, "code of a known release")])


def findings(node):
    """The names of the doctor's failures, and of its warnings."""
    rows = node.cli("chain", "doctor").data
    return ({row["name"] for row in rows if not row["ok"]},
            {row["name"] for row in rows if row.get("warning")})


def check_recipients_and_amounts(world):
    """Every action that names a recipient gets the same check, and takes the amounts of
    --limit."""
    node, chain = world.node, world.chain
    used, unused = world.address["notary"], "0x" + "22" * 20

    def proposal(action):
        kind = "treasury" if action.startswith("transfer") else "constitutional"
        return ["proposal", "submit", "--as", "henry_dao", "--type", kind, "--title", "Pay",
                "--action", action, "--dry-run", *ACCEPT_LOSS]

    def withdrawal(to):
        return ["stake", "withdraw", to, "1", "--as", "henry_dao", "--dry-run"]
    for to in (used, unused):
        for words in (proposal(f"transfer {chain.id} coin {to} 1coin"), withdrawal(to),
                      proposal(f"close-chain {chain.id} stake-to={to}")):
            err = node.cli(*words, expect=0).err
            expect(err, ("warning" in err, "without code, coins or" in err), (to == unused,) * 2)
    refuses(node.cli, [
        (proposal(f"close-chain {chain.id} stake-to={chain.token}"), 1, "network's token"),
        (proposal(f"close-chain {chain.id} stake-to={chain.treasury}"), 1, "being closed"),
        (withdrawal(f"eth:{used}"), USAGE, "is an address on chain 1")])
    node.cli(*withdrawal(f"eip155:{chain.id}:{used}"), expect=0)
    expect_in("not fully checked", node.cli(*proposal(f"close-chain 5 stake-to={used}")).err)
    expect_in("means 0.000000000000000005 coins",
              node.cli(*proposal(f"transfer {chain.id} coin {used} 5"), expect=0).err)
    change, = node.cli(*proposal(f"transfer {chain.id} token {used} 1.5tokens"),
                       expect=0).data["simulation"]["changes"]
    expect("the payment", (change["contract"].lower(), int(change["after"])),
           (chain.token.lower(), 15 * COIN // 10))


def check_deposit_by_wallet(world):
    """For an address, `stake deposit` states the consequences and prints calls that work."""
    node, chain = world.node, world.chain
    safe = create_safe(chain, OTHER)
    faucet = node.cli("key", "show", "faucet", expect=0).data["address"]
    send_as(chain, faucet, chain.token,
            chain.cast("calldata", "transfer(address,uint256)", safe, 5 * COIN))
    node.cli("key", "new", "holder", expect=0)
    before = chain.tokens(chain.vault)
    result = node.cli("stake", "deposit", "holder", "5", "--from", safe, expect=0)
    for consequence in ("keeps 1 token permanently", "no wallet can replace", "cannot be linked",
                        "lose their votes"):
        expect_in(consequence, result.err)
    expect_in("nothing was sent", plain(world.net, "stake", "deposit", "none", "5", "--from", safe,
                                        *ACCEPT_LOSS))
    expect("tokens before the calls", chain.tokens(chain.vault), before)
    for call in result.data["calls"]:
        send_as(chain, safe, call["to"], call["data"])
    expect("tokens after the calls", chain.tokens(chain.vault), before + 5 * COIN)
    with EndPoint(chain.url) as without_votes:
        delegates = chain.selector("delegates(address)")
        without_votes.own_eth_call = lambda params, _head: (
            "0x" if params[0].get("data", "").startswith(delegates)
            else chain.rpc("eth_call", *params))
        err = node.cli("stake", "deposit", "henry_dao", "5", "--from", "faucet", "--dry-run",
                       "--endpoint", without_votes.url, expect=0).err
    expect(err, [part in err for part in ("votes", "keeps", "linked", "no wallet")],
           [False, False, False, True])


def test_guards_policy_doctor_and_deposits(context):
    """Two policy proposals that were prepared together both take effect. The doctor warns
    until safeguards exist. It fails, and deposits are refused, for a freeze and for a vault
    that lacks tokens."""
    world = World(context)
    node, chain = world.node, world.chain
    expect("findings", findings(node), (set(), {"terms"}))
    expect("signers", [(row["address"], row["weight"]) for row in node.cli(
        "chain", "signers", expect=0).data], [(node.rpc("chain.status")[0]["signer"], "100")])
    proposals = [node.cli("chain", "policy", *words, expect=0).data["actions"] for words in (
        ["--recovery", "notary"],
        ["--limit", "stake=2.5 tokens", "--delay", "1h", "--guards", "guard1"])]
    for actions in proposals:
        run_actions(chain, actions)
    expect("findings", findings(node), (set(), set()))
    chain.rpc("anvil_setBalance", world.address["guard1"], "0x0")
    expect("findings with a guard who has no coins", findings(node),
           (set(), {"terms", "ready", "groups"}))
    expect_in("0 of the guards and 1 of the recovery set", plain(world.net, "chain", "policy"))
    chain.rpc("anvil_setBalance", world.address["guard1"], hex(COIN))
    check_recipients_and_amounts(world)
    check_deposit_by_wallet(world)

    deposit = ["stake", "deposit", "jack_newcomer", "5", "--from", "faucet"]
    refuses(node.cli, [([*deposit[:2], FRIEND[2:].zfill(64), *deposit[3:]], USAGE,
                        "not a valid Ed25519"),
                       ([*deposit[:2], FRIEND, *deposit[3:]], USAGE, "is not an account")])

    def warning(account):
        return node.cli(*deposit[:2], account, *deposit[3:], "--dry-run",
                        expect=0).data.get("warning", "")
    refuses(node.cli, [([*deposit[:2], "none", *deposit[3:]], 1, "5 tokens would be lost")])
    expect_in("no account has this key", warning(node.cli(
        "key", "new", "stranger", expect=0).data["public_key"]))
    expect("the warning for an account", warning(node.node_id), "")
    refuses(node.cli, [([*deposit[:-1], "notary", *dry], 1, "has only 0 tokens")
                       for dry in ([], ["--dry-run"])])
    expect("transactions of a key without tokens", int(chain.cast("nonce", world.address["notary"])), 0)
    expect_in("warning: ", node.cli(
        "chain", "guards", node.rpc("chain.status")[0]["signer"], expect=0).err)
    with EndPoint(chain.url) as other_chain:
        other_chain.own_eth_chainId = lambda _params, _head: hex(42161)
        rows = node.cli("chain", "doctor", "--endpoint", other_chain.url).data
    expect("the stake is unchecked without a usable endpoint",
           [row.get("warning") for row in rows if row["name"] == "stake"], [True])
    node.cli("chain", "freeze", "--from", "guard1", expect=0)
    refuses(node.cli, [(deposit, 1, "the deposit is refused")])
    expect("freeze fails", "freeze" in findings(node)[0], True)
    node.cli("chain", "unfreeze", "--from", "guard1", expect=0)

    chain.rpc("anvil_setStorageAt", chain.token, chain.cast("index", "address", chain.vault, 0),
              ZEROS)
    chain.rpc("anvil_setCode", node.rpc("chain.status")[0]["payer"]["address"],
              "0xef0100" + FRIEND[2:])
    refuses(node.cli, [(deposit, 1, "the deposit is refused")])
    failures = {row["name"]: row["text"] for row in node.cli("chain", "doctor").data
                if not row["ok"]}
    expect("failures", {"vault tokens", "payer"} - set(failures), set())
    expect_in(f"transfer {chain.call(chain.vault, 'total()(uint64)') // 10 ** 6:,} tokens",
              failures["vault tokens"])


def test_guards_upgrade_from_version_2(context):
    """On a gateway of version 2, a second policy proposal is refused while the first is
    open, and a freeze names the upgrade. The upgrade binds the gateway to the network."""
    world = World(context, "protocol=8")
    node, chain = world.node, world.chain
    released = json.loads(pathlib.Path(
        context.source, "contracts/released/80ceb8d.json").read_text())
    arguments = chain.cast(
        "abi-encode", "f(bytes,uint64,address,(uint32,uint32,uint32,uint32,address[],uint8,"
        "address[],uint8),bool)", world.packed("signer"), 1, chain.token,
        "(5,0,0,0,[],0,[],0)", "true")
    old = chain.call(world.create(released["Deployment"]["creation"] + arguments[2:]),
                     "gateway()(address)")
    at = ["--gateway", old, "--endpoint", chain.url]
    second = node.cli("chain", "policy", *at, "--retry", "7s", expect=0).data["actions"]
    propose(world.net, [("constitutional", "First", node.cli(
        "chain", "policy", *at, "--retry", "6s", expect=0).data["actions"])])
    refuses(node.cli, [
        (["chain", "policy", *at, "--retry", "7s"], USAGE, "would undo"),
        (["proposal", "submit", "--as", "henry_dao", "--type", "constitutional", "--title",
          "Second", "--action", *second], USAGE, "would undo"),
        (["chain", "freeze", *at, "--from", "guard1"], 1, "chain upgrade")])
    upgrade = ["chain", "upgrade", *at, "--chain", str(chain.id), "--payer", "deployer"]
    expect("a binding to the network of a node that does not use the gateway",
           "network" in node.cli(*upgrade, "--dry-run", expect=0).data, False)
    upgrade += ["--genesis-hash", node.status()["genesis_hash"]]
    run_actions(chain, node.cli(*upgrade, expect=0).data["actions"])
    expect("version and network", (chain.call(old, "version()(uint64)"),
                                   chain.call(old, "binding()(bytes32)")),
           (4, "0x" + node.status()["genesis_hash"]))
    expect("actions that remain", node.cli(*upgrade, expect=0).data["actions"], [])


def safe_rows(node):
    return [row for row in node.rpc("node.health")["checks"] if row["name"] == "safe"]


def test_guards_new_contracts_after_closing(context):
    """After `close-chain`, a deployment starts at the epoch and nonce that the network needs,
    `chain adopt` rejects the old gateway, and the chain opens again and pays. The node is unhealthy
    while the old treasury is a module of its Safe, although the new treasury has no Safe."""
    world = World(context, interval_mining=True)
    node, chain = world.node, world.chain
    safe = create_safe(chain, OTHER)
    other = node.cli(*world.deploy_words("--token", chain.token, "--safe", safe),
                     expect=0).data["contracts"]
    node.stop()
    chain.rpc("anvil_setCode", chain.treasury, chain.cast("code", other["treasury"]).replace(
        other["gateway"][2:].lower(), chain.gateway[2:].lower()))
    node.start()
    wait_status(node, "the disabled module is reported", lambda row: row.get("module_disabled"))
    expect("the row of health", [(row["ok"], row.get("warning")) for row in safe_rows(node)],
           [(True, True)])
    expect_in("disabled: due payments are cancelled", plain(world.net, "chain", "status"))
    enable(chain, safe, chain.treasury)
    decide(world.net, [("constitutional", "Close", [f"close-chain {chain.id} stake-to={OTHER}"])])
    wait_status(node, "the chain is closed", lambda row: row.get("closed"))
    refuses(node.cli, [(["stake", "deposit", "none", "5", "--from", "faucet"], 1, "closed")])
    config = pathlib.Path(node.folder, "config.yaml")
    config.write_text(re.sub(r"(?m)^main_chain:\n( .*\n)*", "", config.read_text()))
    common = ["--endpoint", chain.url, "--config", str(config)]
    refuses(node.cli, [(["chain", "adopt", "--gateway", chain.gateway, *common], CHECK_FAILED,
                        "the network needs epoch 2")])
    made = node.cli("chain", "deploy", "--payer", "faucet", "--token", chain.token, *common,
                    expect=0).data["contracts"]
    node.cli("chain", "adopt", "--gateway", made["gateway"], *common, expect=0)
    node.stop()
    node.start()
    open_chains(world.net)
    chain.rpc("anvil_setBalance", made["treasury"], hex(COIN))
    decide(world.net, [("treasury", "Coins", [f"transfer {chain.id} coin {FRIEND} 11"])])
    expect("coins", chain.balance(FRIEND), 11)

    wait_status(node, "the old module is reported", lambda row: "retired_module" in row)
    row, = safe_rows(node)
    expect(row["text"], (row["ok"], chain.treasury.lower() in row["text"].lower()), (False, True))
    expect_in("can still spend", plain(world.net, "chain", "status"))
    expect("the doctor fails", "module" in findings(node)[0], True)
    send_as(chain, safe, safe, chain.cast("calldata", "disableModule(address,address)",
                                          f"0x{1:040x}", chain.treasury))
    expect("the doctor fails", "module" in findings(node)[0], False)
    wait_until("the row of health disappears", 60, lambda: not safe_rows(node))


def test_guards_safe_balances_and_payment(context):
    """A node reports the balance of the Safe whose module is the treasury, explains a module
    that is not enabled, and simulates and executes a payment from the Safe."""
    world = World(context)
    node, chain, safe = world.node, world.chain, create_safe(world.chain, OTHER)
    made = node.cli(*world.deploy_words(*SAFEGUARDS, "--token", chain.token, "--safe", safe),
                    expect=0).data["contracts"]
    # The running network's treasury becomes such a module, with its own gateway.
    node.stop()
    chain.rpc("anvil_setCode", chain.treasury, chain.cast("code", made["treasury"]).replace(
        made["gateway"][2:].lower(), chain.gateway[2:].lower()))
    chain.rpc("anvil_setBalance", chain.treasury, "0x0")
    chain.rpc("anvil_setBalance", safe, hex(7 * COIN))
    chain.rpc("evm_setIntervalMining", 1)
    node.start()
    wait_until("the Safe's balance is read", 60,
               lambda: node.rpc("treasury.get")["chains"][0]["balances"])
    row, = node.rpc("treasury.get")["chains"]
    expect("the balance", (row["safe"].lower(), int(row["balances"][0]["amount"])),
           (safe, 7 * COIN))
    expect_in(f"{row['safe']} owns these funds", plain(world.net, "treasury"))

    payment = f"transfer {chain.id} coin {FRIEND} {2 * COIN}"

    def simulation():
        return node.cli("proposal", "submit", "--as", "henry_dao", "--type", "treasury", "--title",
                        "Pay", "--action", payment, "--dry-run", expect=0).data["simulation"]
    expect_in("has not enabled the caller as a module", simulation()["reason"])
    send_as(chain, safe, safe, chain.cast("calldata", "enableModule(address)", chain.treasury))
    chain.rpc("anvil_setBalance", safe, hex(7 * COIN))
    change, = simulation()["treasury"]
    expect("the simulation", (change["holder"].lower(), change["from"], change["to"]),
           (safe, "7", "5"))
    decide(world.net, [("treasury", "Pay", [payment])])
    expect("coins", (chain.balance(safe), chain.balance(FRIEND)), (5 * COIN, 2 * COIN))

    send_as(chain, safe, safe, chain.cast("calldata", "enableModule(address)", chain.gateway))
    node.stop()
    node.start()
    wait_status(node, "the module is reported", lambda row: "gateway is a module" in row["problem"])
