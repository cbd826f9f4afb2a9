"""The voting rules under which a network may accept deposits."""

import contextlib
import re
import time

import pytest

from lib.anvil import ACCOUNTS, KEYS, Anvil
from lib.assertions import expect_in
from lib.chain_network import DAY_S, network
from lib.community import CHAIN_ID, Community, SmallNetwork, proposal_number
from lib.evm import COIN
from lib.inputs import FIRST_ACCOUNT, people, save
from lib.procedure import row

USAGE = 3
GROUPS = ("--guards", f"threshold=1 {ACCOUNTS[2]}", "--recovery", f"threshold=1 0x{'33' * 20}")
STAKE_LIMIT = ("--limit", "stake=0")
CLOSED = "the vault will be closed permanently"


@pytest.fixture
def anvil(context):
    with contextlib.closing(Anvil(context.folder, chain=CHAIN_ID)) as chain:
        yield chain


def test_unsafe_rules_refuse_deposits(context, anvil):
    """The genesis suffices for the check, and a refusal sends no transaction."""
    here = people(context)
    here.cli("key", "import", "payer", "--evm", stdin=KEYS[0], expect=0)
    signers = save(context, f"address,weight\n{ACCOUNTS[1]},100\n")

    def found(name, *words):
        home = ("--data-dir", f"{context.folder}/{name}")
        here.cli(*home, "init", "--chain-id", name, *FIRST_ACCOUNT, *words, expect=0)
        return lambda *more, expect: here.cli(
            *home, "chain", "deploy", "--endpoint", anvil.url, "--payer", "payer", "--members",
            signers, *GROUPS, *more, expect=expect)

    small = found("small")
    for more in (STAKE_LIMIT, (*STAKE_LIMIT, "--yes", "--no-safeguards"),
                 ("--token", ACCOUNTS[1], "--yes"), ("--token-holder", ACCOUNTS[1], "--yes")):
        refusal = small(*more, expect=USAGE).out
        expect_in("--second-chain", refusal)
        expect_in("--preset tokens", refusal)
    question = small(expect=USAGE)
    expect_in(CLOSED, question.err)
    expect_in("confirm the closed vault with --yes", question.out)
    assert small("--dry-run", expect=0).data["takes_stake"] is False
    assert CLOSED not in small("--second-chain", "--dry-run", expect=0).err

    early = ("--preset", "tokens", "--param", "vote.early_end=1")
    refusal = found("early", *early, "--param", "stake.maturity_ms=0")(
        *STAKE_LIMIT, "--yes", "--no-safeguards", expect=USAGE)
    expect_in("votes end early", refusal.out)
    assert re.findall('--action "parameter (.*?)"', refusal.err) == [
        "stake.maturity_ms=1 d", "vote.early_end=no"]
    found("maturing", *early)(*STAKE_LIMIT, "--dry-run", expect=0)
    steep = found("steep", "--param", "constitutional.quorum_bp=70%")(*STAKE_LIMIT, expect=USAGE).err
    expect_in("constitutional.quorum_bp=60%", steep)
    expect_in("One vote cannot lower the quorum far enough", steep)

    quadratic = found("quadratic", "--preset", "tokens", "--param", "treasury.mechanism=2")
    refusal = quadratic(*STAKE_LIMIT, expect=USAGE)
    expect_in("treasury votes are quadratic", refusal.out)
    expect_in('"parameter treasury.mechanism=token', refusal.err)
    quadratic(*STAKE_LIMIT, "--no-safeguards", "--dry-run", expect=0)
    found("tokens", "--preset", "tokens")(*STAKE_LIMIT, "--dry-run", expect=0)
    found("club", "--preset", "members", "--param", "constitutional.quorum_bp=60%")(
        *STAKE_LIMIT, "--dry-run", expect=0)
    assert anvil.nonce(ACCOUNTS[0]) == 0


@pytest.mark.slow
def test_an_existing_vault_is_adopted_under_any_rules(context):
    net = network(context, "vote.early_end=1", "stake.maturity_ms=0", "constitutional.quorum_bp=60%",
                  validators=1)
    chain = net.chains[0]
    adopted = net.nodes[0].cli("chain", "adopt", "--gateway", chain.gateway, "--endpoint", chain.url,
                               "--config", f"{context.folder}/new.yaml", expect=0)
    assert adopted.data["takes_stake"]


def prepared(context, *params, kind=SmallNetwork):
    net = kind(context, 2)
    net.found(params)
    net.create_keys()
    net.choose_safeguards()
    return net


def printed_proposals(output):
    return re.findall(r"^bcai-gov proposal submit .*", output, re.M)


@pytest.mark.slow
def test_a_small_network_pays_with_a_closed_vault(context):
    """The confirmation suffices, and the other founder adopts at the first attempt."""
    net = prepared(context, "treasury.timelock_ms=2d")
    output = net.deploy("--yes", without="--limit stake=5000tokens")
    expect_in(CLOSED, output)
    assert row(output, "stake") == "not accepted: the vault is closed"
    expect_in("in 0 transactions", net.deploy(without="--limit stake=5000tokens"))
    net.adopt()
    assert "stake deposit" not in net.operators[1].run("bcai-gov chain doctor")
    net.chain.send(net.chain.treasury, "--value", 10 * COIN)
    net.pay("0x" + "44" * 20, COIN)


@pytest.mark.slow
def test_the_printed_proposals_lead_to_an_open_vault(context):
    """Both commands refuse once, with the same proposals, which undo every founding default that
    is unsafe with deposits. While their values are pending, `--yes` does not close the vault."""
    net = prepared(context)
    node, (deployer, other) = net.nodes[0], net.operators
    net.values["DEPLOYER"] = net.fund(deployer.run("bcai-gov key new deployer --evm"))
    step = net.guide.section("3. Deploy the contracts")
    proposals = printed_proposals(step.run(deployer, "chain deploy", code=USAGE))
    assert len(proposals) == 2

    # Without a node or a genesis, the deployer does not know the rules.
    signers = save(context, "address,weight\n" + "".join(
        f"{signer['address']},{signer['weight']}\n" for signer in node.rpc("chain.members")["members"]))
    blind = net.cli("--data-dir", f"{context.folder}/none", "chain", "deploy", "--endpoint", net.chain.url,
                    "--payer", "faucet", "--members", signers, "--no-safeguards",
                    "--config", f"{context.folder}/blind.yaml", expect=0).data
    adopt = f"bcai-gov chain adopt --gateway {blind['contracts']['gateway']} --endpoint {net.chain.url}"
    assert printed_proposals(other.run(adopt, code=USAGE)) == proposals
    found = net.cli("--data-dir", node.folder, "chain", "deploy", "--endpoint", net.chain.url, "--payer",
                    "faucet", "--members", signers, "--no-safeguards", expect=USAGE)
    expect_in("with another payer", found.out)
    assert printed_proposals(found.err) == proposals

    def enact(command):
        number = proposal_number(net.members.run(f"{command} --as anna"))
        net.wait_state(number, "voting")
        node.cli("vote", str(number), "for", "--as", "anna", expect=0)
        net.wait_state(number, "queued")
        net.later(DAY_S + 1)
        net.wait_executed(number)

    # The flag is cleared only with the next governance epoch, so the second vote ends early too.
    enact(proposals[1])
    assert printed_proposals(other.run(adopt, code=USAGE)) == proposals[:1]
    enact(proposals[0])
    for pending in (step.run(deployer, "chain deploy", "--yes", code=USAGE,
                             without="--limit stake=5000tokens --dry-run"), other.run(adopt, code=USAGE)):
        expect_in("repeat this command after", pending)
        assert not printed_proposals(pending)

    net.later(DAY_S)
    params = {param["name"]: param for param in node.rpc("params.list")["params"]}
    restored = ["vote.early_end", "stake.maturity_ms", "detect.surge_share_bp", "constitutional.timelock_ms",
                *(name for name in params if name.endswith(".delay_ms"))]
    assert [name for name in restored if params[name]["value"] != params[name]["default"]] == []
    assert CLOSED not in net.deploy()
    net.adopt()
    net.check_tokens()


@pytest.mark.slow
def test_pending_unsafe_rules_refuse_deposits(context):
    """The refusal gives the time from which the ledger accepts its proposal."""
    net = prepared(context, "vote.early_end=1", "epoch.length_ms=30d", kind=Community)
    net.wait_executed(net.decide("parameter", "parameter stake.maturity_ms=0"))
    maturity, = (param for param in net.nodes[0].rpc("params.list")["params"]
                 if param["name"] == "stake.maturity_ms")
    assert (maturity["value"], maturity["pending"]) == (maturity["default"], "0")
    refusal = net.guide.section("3. Deploy the contracts").run(
        net.operators[0], "chain deploy", "--payer", "payer", without="--payer deployer", code=USAGE)
    expect_in("votes end early", refusal)
    ready = time.gmtime(int(maturity["changed_ms"]) / 1000 + 7 * DAY_S)
    expect_in(time.strftime("Submit after %Y-%m-%d %H:%M", ready), refusal)
