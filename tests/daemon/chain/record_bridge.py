"""Recorder of tests/unit/bridge/recording.json, which test_bridge replays.

pytest does not collect this file unless it is named:

    pytest-3 tests/daemon/chain/record_bridge.py --build=build
"""

import json
from pathlib import Path

from lib.basics import Failure
from lib.chain_network import verified_network
from lib.payments import node_secret
from lib.safeguards import as_guard, forge_rotation, set_delay

VIEWS = {
    "gateway": ["binding", "epoch", "lastAnchor", "membersHash", "nextNonce", "parameters",
                "safety", "standing", "treasury", "vault", "version"],
    "treasury": ["safe"],
    "vault": ["nextSequence", "token", "total"],
    "parameters": [],
    "token": [],
}


def call(chain, to, data):
    """The result of a call, or None if it reverts."""
    try:
        return chain.rpc("eth_call", {"to": to, "data": data}, "latest")
    except Failure as failure:
        if "revert" not in str(failure):
            raise
        return None


def read_stage(chain):
    # The bridge reads counters a few blocks before the head, and must get the same values.
    chain.rpc("anvil_mine", "0x8")
    calls = [(getattr(chain, name), chain.selector(f"{view}()"))
             for name, views in VIEWS.items() for view in views]
    calls.append((chain.token, chain.selector("balanceOf(address)") + chain.vault[2:].zfill(64)))
    return {"block": chain.block(),
            "calls": {f"{to} {data}".lower(): call(chain, to, data) for to, data in calls}}


def test_record(context):
    # A released protocol version, whose genesis hash cannot change.
    net, node, chain = verified_network(context, "protocol=9")
    stages = {"deployed": read_stage(chain)}
    node.cli("key", "new", "alice", expect=0)
    node.cli("stake", "deposit", "alice", "1234.5", "--from", "faucet", expect=0)
    stages["deposit"] = read_stage(chain)
    set_delay(chain)
    forge_rotation(net)
    stages["forged rotation"] = read_stage(chain)
    as_guard(chain, "freeze()")
    stages["frozen"] = read_stage(chain)
    recording = {
        "genesis": json.loads(Path(node.folder, "genesis.json").read_text()),
        "chain_key": "0x" + node_secret(node, "chain"),
        "contracts": {name: getattr(chain, name).lower() for name in VIEWS},
        "eth_chainId": chain.rpc("eth_chainId"),
        "eth_getBalance": chain.rpc("eth_getBalance", chain.treasury, "latest"),
        "eth_feeHistory": chain.rpc("eth_feeHistory", "0x9", "latest", [25]),
        "eth_gasPrice": chain.rpc("eth_gasPrice"),
        "eth_maxPriorityFeePerGas": chain.rpc("eth_maxPriorityFeePerGas"),
        "stages": stages,
        "logs": chain.rpc("eth_getLogs", {"address": [chain.gateway, chain.vault],
                                          "fromBlock": "0x0"}),
    }
    (context.source / "tests/unit/bridge/recording.json").write_text(
        json.dumps(recording, indent=1) + "\n")
