"""Commands that read logs, through RPC endpoints that limit or omit them. Skipped without anvil."""

import json
import pathlib
import time

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import DAY_S, network
from lib.decisions import FRIEND
from lib.endpoint import EndPoint
from lib.gateway_calls import later, run_actions
from lib.network import refuses
from lib.payments import without_events
from lib.relaying import status
from lib.safeguards import GUARD, TERMS, as_guard, forge_rotation, send_as

pytestmark = pytest.mark.idle

NOTARY = "0x0000000000000000000000000000000000007a4d"


def check_deployment(node, main, config):
    """Without old state and block times, only a search of the logs finds the deployment."""
    main.rpc("anvil_mine", 10)
    with EndPoint(main.url, range=5, state=2) as point:
        point.lie = lambda value: {name: value[name] for name in value if name != "timestamp"}
        result = node.cli("chain", "adopt", "--gateway", main.gateway, "--endpoint", point.url,
                          "--config", str(config), "--yes", expect=0)
    expect("the origin is unverified", "unverified" in str(result.data), False)


def check_policy(node, main, cli):
    send_as(main, main.gateway, main.gateway, "setLimit(address,uint112)", FRIEND, 2 ** 112 - 1)
    policy = cli("chain", "policy", expect=0).data
    expect("the other tokens", [row["asset"].lower() for row in policy["limits"][3:]],
           [FRIEND.lower()])
    expect("the list is partial", policy.get("limits_partial"), None)
    with EndPoint(main.url) as pruned:
        pruned.own_eth_getLogs = lambda *_: []
        result = node.cli("chain", "policy", "--endpoint", pruned.url, expect=0)
    expect_in("omits old logs", result.err)
    expect("the list is partial", result.data["limits_partial"], True)
    with EndPoint(main.url, range=1) as slow:
        # The refusal of the first range takes longer than the timeout.
        slow.before = lambda body: b"eth_getLogs" in body and time.sleep(1.05)
        result = node.cli("chain", "policy", "--endpoint", slow.url, "--gateway", main.gateway,
                          "--timeout", "1", expect=0)
    expect_in("increase --timeout", result.err)
    expect("the list is partial", result.data["limits_partial"], True)


def check_guards(main, cli):
    arguments = "0x" + "".join(f"{word:064x}" for word in (64, 1, 1, int(FRIEND, 16)))
    send_as(main, main.gateway, main.gateway, "recordGuardsRequest(uint64,bytes)", 0, arguments)
    policy = cli("chain", "policy", expect=0).data
    expect("requests for guards",
           (len(policy["guards_requests"]), policy.get("guards_requests_unread")), (1, None))


def check_handover(node, main, cli, members):
    later(main, 3600)
    node.cli("stake", "deposit", "jack_newcomer", "5", "--from", "faucet", expect=0)
    genesis = json.loads(pathlib.Path(node.folder, "genesis.json").read_text())
    successor = members.with_name("successor.json")
    successor.write_text(json.dumps(genesis | {"chain_id": "successor-1"}))
    words = ["chain", "handover", "--members", str(members)]
    run_actions(main, cli(*words, "ab" * 32, expect=0).data["actions"])
    result = cli(*words, str(successor), expect=0)
    expect_in("after the time of the successor's genesis", result.data["warnings"][-1])
    expect_in("a handover to another network", result.err)
    with EndPoint(main.url) as point:
        point.lie = without_events(main, "Deposited(uint64,bytes32,address,uint64)")
        result = node.cli(*words, str(successor), "--endpoint", point.url, expect=0)
    expect_in("does not return all of the vault's logs", result.data["warnings"][-1])


def test_commands_read_logs_in_small_ranges(context):
    """Each command finds its events, or reports that its result is incomplete."""
    net = network(context, validators=1, observers=1)
    node, observer = net.nodes
    main, = net.chains
    send_as(main, main.gateway, main.gateway, f"setTerms({TERMS})",
            f"(0,{DAY_S},{30 * DAY_S},{7 * DAY_S},[{GUARD}],1,[{NOTARY}],1)")
    members = pathlib.Path(context.folder, "members.csv")
    members.write_text(f"{status(node)['signer']},40\n{FRIEND},60\n")
    check_deployment(node, main, members.with_name("adopted.yaml"))
    with EndPoint(main.url, range=5) as point:
        def cli(*words, **options):
            return observer.cli(*words, "--endpoint", point.url, **options)

        def doctor():
            return {row["name"]: row["text"] for row in cli("chain", "doctor").data}

        check_policy(node, main, cli)
        check_guards(main, cli)
        check_handover(node, main, cli, members)
        forged = forge_rotation(net)
        expect_in("a rotation is pending", doctor()["theft"])
        point.lie = without_events(main, "RotationHeld(uint64,bytes32,uint64)")
        expect_in("a forged rotation may be pending", doctor()["rotations"])

        as_guard(main, "approveRotation(bytes)", forged)
        as_guard(main, "freeze()")
        recover = ["chain", "recover", "--from", NOTARY, "--members", str(members), "--epoch", "1"]
        refuses(cli, [(recover, 3, "signers of gateway epoch 1")])
        point.own_eth_getLogs = lambda *_: []
        expect_in("not compared with all earlier signers", cli(*recover, expect=0).err)
