"""Recognition of released contracts, and of both halves of a gateway. Skipped without anvil."""

import pathlib

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import verified_network
from lib.context import Context
from lib.decisions import FRIEND, decide
from lib.evm import COIN
from lib.released_contracts import create, creation_code, move_to_released, redeploy

pytestmark = [pytest.mark.idle, pytest.mark.slow]


def test_released_contracts_are_recognised(context: Context) -> None:
    """The latest released contracts pay, and pass the checks of `chain adopt` and `chain doctor`."""
    net, node, chain = verified_network(context)
    move_to_released(net)
    node.cli("chain", "adopt", "--gateway", chain.gateway, "--endpoint", chain.url, "--config",
             f"{node.folder}/config.yaml", "--dry-run", expect=0)
    rows = {row["name"]: row["text"] for row in node.cli("chain", "doctor").data}
    for name in ("gateway", "parameters", "treasury", "vault"):
        expect_in("matches a known release", rows[name])
    assert "old treasury" not in rows
    chain.rpc("anvil_setBalance", chain.treasury, hex(COIN))
    decide(net, [("treasury", "Pay", [f"transfer {chain.id} coin {FRIEND} 7"])])
    expect("the payment", chain.balance(FRIEND), 7)


def test_gateway_with_other_safeguards_is_unknown(context: Context) -> None:
    """A genuine implementation is refused if any copy of the address names other code."""
    _, node, chain = verified_network(context)
    config = pathlib.Path(context.folder, "other.yaml")
    config.write_text("role: auto\n")
    genuine = create(chain, creation_code("GatewaySafeguards"))
    other = "0x" + "77" * 20
    chain.rpc("anvil_setCode", other, chain.rpc("eth_getCode", genuine, "latest") + "00")
    implementation = create(chain, creation_code("GovernanceGateway"), genuine)
    at = ["--gateway", redeploy(chain, chain.gateway, None, implementation),
          "--endpoint", chain.url, "--dry-run"]
    upgrade = ["chain", "upgrade", "--payer", "faucet", *at]
    assert node.cli(*upgrade, expect=0).data["current"]

    code = chain.rpc("eth_getCode", implementation, "latest")
    splits = code.split(genuine[2:]), code.split(genuine[2:], 1), code.rsplit(genuine[2:], 1)
    upgradable = [address[2:].join(parts) for address in (other, implementation) for parts in splits]
    for altered in (*upgradable, code.replace(implementation[2:], genuine[2:]), code[:-2]):
        chain.rpc("anvil_setCode", implementation, altered)
        refusal = node.cli("chain", "adopt", "--config", str(config), *at, expect=6)
        expect_in("does not have the code of a known release", str(refusal.data))
    for altered in upgradable:
        chain.rpc("anvil_setCode", implementation, altered)
        plan = node.cli(*upgrade, expect=0).data
        assert not plan["current"]
        assert plan["code"].lower() != implementation
