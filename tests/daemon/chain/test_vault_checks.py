"""Differences between the vault and the ledger, and their repair. Skipped without anvil."""

import contextlib

import pytest

from lib.anvil import ACCOUNTS, Anvil
from lib.assertions import expect, expect_in
from lib.chain_network import verified_network, wait_final, wait_stake, wait_status
from lib.daemon_log import expect_logged
from lib.decisions import FRIEND, OTHER, decide
from lib.evm import COIN
from lib.network import wait_until
from lib.output import plain
from lib.providers import use
from lib.relaying import make_keys, pay, status
from lib.released_contracts import creation_code
from lib.safeguards import chain_health, send_as

pytestmark = pytest.mark.idle

MICRO = 10 ** 6


def deposit(net, name, tokens):
    """Deposit directly at the vault, whatever the node reports."""
    main, = net.chains
    key = net.cli("key", "new", name, expect=0).data["public_key"]
    main.send(main.token, "approve(address,uint256)", main.vault, tokens * COIN)
    main.send(main.vault, "deposit(bytes32,uint256)", "0x" + key, tokens * COIN)


def replace_deposit(net, tokens):
    """Make the chain lose a settled deposit of 100 tokens, and deposit `tokens` for another
    account under the same sequence number."""
    main, = net.chains
    before = main.rpc("evm_snapshot")
    deposit(net, "first", 100)
    wait_stake(net.nodes[0], "first", 100)
    height = main.block()
    main.rpc("evm_revert", before)
    deposit(net, "second", tokens)
    main.rpc("anvil_mine", max(height - main.block(), 0) + 10)


def test_short_vault_blocks_only_releases_until_reconciled(context):
    """A vault that has lost tokens is reported. A release is cancelled, a payment goes on, and
    the action that the node prints repairs the ledger."""
    net, node, main = verified_network(context)
    total = int(status(node)["vault"]["contract"])
    send_as(main, main.vault, main.token, "transfer(address,uint256)", OTHER, 25 * COIN // 2)
    row = wait_status(node, "the difference is reported", lambda row: not row["vault"]["equal"])
    expect("the tokens", int(row["vault_tokens"]), total - 25 * MICRO // 2)
    expect("the action", row["reconcile"], f"reconcile {main.id} -12.500000")
    expect_in(row["reconcile"], chain_health(node)["text"])
    expect_in("the vault owns only", row["deposits_refused"])

    withdraw = ["stake", "withdraw", FRIEND, "20", "--as", "grace_investor"]
    node.cli(*withdraw, expect=0)
    wait_status(node, "the release is settled", lambda row: row["settled"] == "1")
    expect("the release", node.rpc("execution.show", chain=main.id, nonce=0)["state"], "cancelled")
    decide(net, [pay(main, FRIEND, 7), ("constitutional", "Reconcile", [row["reconcile"]])])
    row = wait_status(node, "the sums agree", lambda row: row["vault"]["equal"])
    expect("the unbacked stake", int(row["unbacked"]), 25 * MICRO // 2)
    node.cli(*withdraw, expect=0)
    wait_final(net, "the stake is released", lambda: main.tokens(FRIEND) == 20 * COIN)


def test_deposit_after_a_rollback_is_credited(context):
    """A deposit that takes the sequence number of a lost deposit is credited, even with the
    same amount, and the sums agree afterwards."""
    net, node, main = verified_network(context)
    replace_deposit(net, 100)
    wait_stake(node, "second", 100)
    total = str(main.call(main.vault, "total()(uint64)"))
    row = wait_status(node, "the sums agree", lambda row: row["vault"] == {
        "state": total, "contract": total, "equal": True})
    expect("the unbacked stake", int(row["unbacked"]), 100 * MICRO)
    expect_logged(node.log, "the chain lost finalised deposits")
    deposit(net, "third", 30)
    wait_stake(node, "third", 30)
    account = node.cli("voter", "show", "third", expect=0).data["account"]
    expect("its claim", node.rpc("voter.power", account=account)["claim"], str(30 * MICRO))
    assert "excess_backing" not in row and int(row["gateway_age_ms"]) < 600000
    main.send(main.token, "approve(address,uint256)", main.vault, 107 * COIN)
    main.send(main.vault, "fund(uint256)", 107 * COIN)
    wait_status(node, "the excess is reported",
                lambda row: row.get("excess_backing") == str(7 * MICRO))
    text = plain(net, "chain", "status")
    expect_in("excess      7 tokens", text)
    expect_in("gateway     last read", text)


def test_rollback_is_reported_before_version_9(context):
    """A network that cannot record lost deposits reports them and refuses new deposits."""
    net, node, _ = verified_network(context, "protocol=8")
    replace_deposit(net, 100)
    wait_status(node, "the loss is reported",
                lambda row: "lost finalised deposits" in row.get("deposits_refused", ""))
    expect_in("upgrades its protocol version", chain_health(node)["text"])


def test_unbacked_stake_fails_health_before_version_9(context):
    """Before version 9, genesis stake can withdraw what members deposit into an unfunded vault.
    The node reports that and refuses deposits, and so does the command on an observer that has
    no client for the chain."""
    net = context.network(validators=1, observers=1, params=["protocol=8"])
    node, observer = net.nodes
    with contextlib.closing(Anvil(context.folder, block_s=0.5)) as chain:
        keys = make_keys(chain, node)
        node.cli(*keys, "key", "link", "node", "--evm", "chain", expect=0)
        tx = chain.send(**{"from": ACCOUNTS[0], "data": creation_code("GovernanceToken") +
                           f"{ACCOUNTS[0][2:]:0>64}{10 * COIN:064x}"})
        token = wait_until("the token exists", 30,
                           lambda: chain.rpc("eth_getTransactionReceipt", tx))["contractAddress"]
        node.cli(*keys, "--data-dir", node.folder, "chain", "deploy", "--endpoint", chain.url,
                 "--payer", "payer", "--token", token, expect=0)
        use(node, stagger_ms=500)
        row = wait_status(node, "the chain is open", lambda row: row["open"])
        expect("whether stake is unbacked", int(row["unbacked"]) > 0, True)
        expect_in("is not backed by the vault", row["deposits_refused"])
        wait_until("health reports it", 60,
                   lambda: "is not backed by the vault" in chain_health(node)["text"])
        wait_until("the observer has the chain", 60,
                   lambda: any(row["open"] for row in observer.rpc("chain.status")))
        refused = observer.cli(*keys, "stake", "deposit", node.node_id, "1", "--from", "payer",
                               "--endpoint", chain.url, expect=1)
        expect_in("could withdraw this deposit", refused.out)


def test_membership_network_refunds_deposits(context):
    """The command warns of the refund, and the rest of the smallest backing is no excess."""
    net, node, _ = verified_network(context, voters=[("ann", 1, 0)], preset="members")
    assert 0 < int(status(node)["excess_backing"]) < MICRO
    expect("the row", "excess" in plain(net, "chain", "status"), False)
    deposit = ["stake", "deposit", "ann", "2", "--from", "faucet"]
    done = node.cli("--data-dir", node.folder, *deposit, "--dry-run", expect=0)
    expect_in("gives no stake and will be refunded", done.out + done.err)
    expect_in("gives no stake, and will be refunded", plain(net, *deposit))
