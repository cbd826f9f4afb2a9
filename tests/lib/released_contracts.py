"""Deployment of the contracts in contracts/released, from gateway version 3."""

import json
import pathlib
import re

from lib.chain_network import open_chains, wait_status
from lib.context import SOURCE
from lib.decisions import decide
from lib.evm import Chain
from lib.network import Network

LATEST = "3c6a407"
OWNED = ("treasury", "vault", "parameters")


def creation_code(contract: str, release: str | None = None) -> str:
    """The creation code of a release, or of the working tree."""
    name = f"released/{release}.json" if release else "artefacts.json"
    return str(json.loads((SOURCE / "contracts" / name).read_text())[contract]["creation"])


def create(chain: Chain, code: str, *addresses: str) -> str:
    """Deploy a contract whose constructor takes these addresses, and return its address."""
    arguments = "".join(address[2:].zfill(64) for address in addresses)
    return str(chain.send("--create", code + arguments)["contractAddress"])


def redeploy(chain: Chain, gateway: str, release: str | None = LATEST,
             implementation: str | None = None) -> str:
    """Repeat the deployment of a current gateway with a release's code. Returns the new gateway."""
    log = chain.rpc("eth_getLogs", {"address": gateway, "fromBlock": "0x0"})[0]
    data = chain.rpc("eth_getTransactionByHash", log["transactionHash"])["input"]
    other_arguments = data[len(creation_code("Deployment")) + 64:]
    implementation = implementation or create(chain, creation_code("GovernanceGateway", release))
    factory = create(chain, creation_code("Deployment", release) + implementation[2:].zfill(64)
                     + other_arguments)
    return str(chain.call(factory, "gateway()(address)"))


def move_to_released(net: Network, *options: str, release: str | None = LATEST) -> None:
    """Close the main chain of a `lib.chain_network` network, and open it with released contracts.
    Without `release`, they are the current contracts.
    `options` are those of `chain deploy`. The chain's attributes get the new addresses; the
    treasury and the vault are empty, and a Safe has yet to enable the treasury."""
    chain, first = net.chains[0], net.nodes[0]
    decide(net, [("constitutional", "Close", [f"close-chain {chain.id}"])])
    wait_status(first, "the chain is closed", lambda row: row.get("closed"))
    scratch = pathlib.Path(net.folder, "unused.yaml")
    scratch.write_text("role: auto\n")
    model = first.cli("chain", "deploy", "--payer", "faucet", "--token", chain.token, "--endpoint",
                      chain.url, "--config", str(scratch), *options, expect=0).data
    chain.gateway = model["contracts"]["gateway"]
    if release:
        chain.gateway = redeploy(chain, chain.gateway, release)
    for name in OWNED:
        setattr(chain, name, chain.call(chain.gateway, f"{name}()(address)"))
    for node in net.nodes:
        node.stop()
        config = pathlib.Path(node.folder, "config.yaml")
        text = config.read_text()
        for name in ("gateway", *OWNED):
            text = re.sub(rf"(?m)^( +{name}:).*", rf'\1 "{getattr(chain, name)}"', text, count=1)
        config.write_text(text)
        node.start()
    open_chains(net)
