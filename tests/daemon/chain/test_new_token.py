"""The supply of a token that `chain deploy` creates. Skipped without anvil."""

import pathlib
from typing import Any

import pytest

from lib.assertions import expect_in
from lib.basics import wait_until
from lib.community import STAKE, Community
from lib.context import Context
from lib.endpoint import EndPoint, Refusal
from lib.evm import COIN
from lib.procedure import row

pytestmark = [pytest.mark.slow, pytest.mark.idle]

CHECK_FAILED = 6
SUPPLY = 10 ** 9
TRANSACTIONS = 7
CONTRACTS = 4  # The transactions until the gateway exists.


def test_the_deployer_keeps_nothing(context: Context) -> None:
    """A deployment is interrupted after each transaction. No validator can use the contracts until
    the supply is handed over, and a second deployment does not take the first one's token."""
    net = Community(context, 2)
    net.found()
    net.create_keys()
    chain, (deployer, other) = net.chain, net.operators
    payer = net.fund(deployer.run("bcai-gov key new deployer --evm"))
    config = pathlib.Path(net.folders[0], "config.yaml")
    sent: list[str] = []
    allowed = 0

    with EndPoint(chain.url) as point:
        def send(params: Any, _head: object) -> Any:
            if len(sent) >= allowed:
                raise Refusal("own", -32000, "interrupted")
            sent.append(params[0])
            return chain.rpc("eth_sendRawTransaction", *params)
        point.own_eth_sendRawTransaction = send
        deploy = f"bcai-gov chain deploy --endpoint {point.url} --payer deployer --no-safeguards"
        for allowed in range(CONTRACTS, TRANSACTIONS):
            expect_in("repeat this command", deployer.run(deploy, code=1))
            assert "main_chain:\n" not in config.read_text()
            plan = deployer.run(f"{deploy} --dry-run")
            expect_in(f"in {TRANSACTIONS - allowed} transaction", plan)
            net.take_contracts(plan)
            adopt = f"bcai-gov chain adopt --gateway {chain.gateway} --endpoint {chain.url}"
            expect_in("the deployer has kept", other.run(adopt, code=CHECK_FAILED))
        allowed = TRANSACTIONS
        deployer.run(deploy)
        expect_in("in 0 transactions", deployer.run(deploy))
    assert [chain.tokens(at) // COIN for at in (payer, chain.vault, chain.treasury)] == [
        0, STAKE, SUPPLY - STAKE]
    other.run(adopt)

    signers = pathlib.Path(context.folder, "signers.csv")
    signers.write_text(f"address,weight\n{payer},1\n")
    second = deployer.run(
        f"bcai-gov chain deploy --endpoint {chain.url} --payer deployer --no-safeguards "
        f"--second-chain --members {signers} --config {context.folder}/second.yaml")
    assert row(second, "token") != chain.token
    net.take_contracts(second)
    assert chain.tokens(chain.treasury) == SUPPLY * COIN


def test_a_deposit_is_no_backing(context: Context) -> None:
    """The deployer credits the amount of the backing to an account, and hands over the rest."""
    net = Community(context, 2)
    net.found()
    net.create_keys()
    chain, (deployer, other) = net.chain, net.operators
    payer = net.fund(deployer.run("bcai-gov key new deployer --evm"))
    sent: list[str] = []

    with EndPoint(chain.url) as point:
        def send(params: Any, _head: object) -> Any:
            if len(sent) > CONTRACTS:
                raise Refusal("own", -32000, "interrupted")
            sent.append(params[0])
            return chain.rpc("eth_sendRawTransaction", *params)
        point.own_eth_sendRawTransaction = send
        deploy = "bcai-gov chain deploy --payer deployer --no-safeguards --endpoint"
        deployer.run(f"{deploy} {point.url}", code=1)
    net.take_contracts(deployer.run(f"{deploy} {chain.url} --dry-run"))
    chain.rpc("anvil_impersonateAccount", payer)
    deposit = chain.cast("calldata", "deposit(bytes32,uint256)", "0x" + "ab" * 32, STAKE * COIN)
    chain.rpc("eth_sendTransaction", {"from": payer, "to": chain.vault, "data": deposit})
    wait_until("the vault has the deposit", 30, lambda: chain.tokens(chain.vault) == STAKE * COIN)
    deployer.run(f"{deploy} {chain.url}")
    assert chain.tokens(payer) == 0
    expect_in("for an account", other.run(
        f"bcai-gov chain adopt --gateway {chain.gateway} --endpoint {chain.url}", code=CHECK_FAILED))
