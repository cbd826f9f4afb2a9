"""The voting rules under which a network may accept deposits."""

import contextlib

import pytest

from lib.anvil import ACCOUNTS, KEYS, Anvil
from lib.assertions import expect_in
from lib.community import CHAIN_ID, SmallNetwork
from lib.evm import COIN
from lib.inputs import FIRST_ACCOUNT, people, save

USAGE = 3
GROUPS = ("--guards", f"threshold=1 {ACCOUNTS[2]}", "--recovery", f"threshold=1 0x{'33' * 20}",
          "--limit", "stake=0")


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
    for more in ((), ("--yes", "--no-safeguards")):
        refusal = small(*more, expect=USAGE).out
        expect_in("--second-chain", refusal)
        expect_in("--preset tokens", refusal)
    small("--second-chain", "--dry-run", expect=0)
    quadratic = found("quadratic", "--preset", "tokens", "--param", "treasury.mechanism=2")
    expect_in("treasury votes are quadratic", quadratic(expect=USAGE).out)
    quadratic("--no-safeguards", "--dry-run", expect=0)
    found("tokens", "--preset", "tokens")("--dry-run", expect=0)
    found("club", "--preset", "members", "--param", "constitutional.quorum_bp=60%")(
        "--dry-run", expect=0)


@pytest.mark.slow
def test_a_small_network_pays_with_a_closed_vault(context):
    net = SmallNetwork(context, 2)
    net.found(["treasury.timelock_ms=2d"])
    net.create_keys()
    net.choose_safeguards()
    net.deploy("--second-chain")
    net.adopt()
    assert "stake deposit" not in net.operators[1].run("bcai-gov chain doctor")
    net.chain.send(net.chain.treasury, "--value", 10 * COIN)
    net.pay("0x" + "44" * 20, COIN)
