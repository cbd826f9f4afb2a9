"""The only validator is restored from a backup that is older than its last messages to the gateway.
Skipped without anvil."""

import json
from pathlib import Path

import pytest

from lib.assertions import expect
from lib.backups import at
from lib.basics import wait_until
from lib.chain_network import (
    DAY_S, verified_network, wait_anchored, wait_final, wait_outcome, wait_status, wait_vault)
from lib.context import Context
from lib.daemon_log import expect_logged
from lib.decisions import (
    FRIEND, OTHER, call, cast_ballots, decide, execution, passed, propose, vote_for)
from lib.evm import COIN
from lib.network import Network
from lib.providers import configure, use
from lib.relaying import pay, status, wait_batch, wait_delayed
from lib.restored_chain import (
    HOLDER, MATURITY, MATURITY_S, lost_blocks, restore, stake, wait_released, withdraw)
from lib.safeguards import TERMS, as_guard, send_as, set_delay

BACKUP_WAIT_S = 3600
MAY_HAVE_RUN = "it may have been executed before a restore"


def test_withdrawal_and_deposit_count_once(context: Context) -> None:
    """The first round after the restore gets the nonce of a lost payment."""
    net, node, main = verified_network(context, MATURITY)
    withdraw(net, FRIEND)
    with lost_blocks(net):
        before = stake(net)
        node.cli("stake", "deposit", HOLDER, "7", "--from", "faucet", expect=0)
        decide(net, [pay(main, OTHER, 1)])
        wait_released(net, FRIEND)
        wait_final(net, "the deposit is credited", lambda: stake(net) != before)
        expected = stake(net)
    wait_vault(node, settled=2)
    expect("the stake", stake(net), expected)
    withdraw(net, OTHER)
    wait_released(net, OTHER)
    expect("the first withdrawal", main.tokens(FRIEND), 20 * COIN)
    wait_status(node, "the alarm names the restore", lambda row: "restore" in row["problem"])


def rotate(net: Network, folder: Path, copy: str = "exit 0", code: int = 0) -> str:
    """Run `backup rotate` with this copy command, and return the new backup."""
    data, config = Path(net.nodes[0].folder), folder / "config.yaml"
    config.write_text(f"{(data / 'config.yaml').read_text()}\nbackup_copy: {copy}\n")
    at(net, data)("backup", "rotate", str(folder / "backups"), "--config", str(config), expect=code)
    return str(max(folder.glob("backups/*.backup")))


def names_backup(row: dict[str, object]) -> bool:
    return "backup-state.json" in str(row["problem"])


def wait_unsaved_round(net: Network) -> None:
    net.move_on(MATURITY_S + 1)
    wait_until("the round waits for a backup", 60, lambda: "backup rotate" in str(
        net.nodes[0].rpc("execution.list")))
    wait_status(net.nodes[0], "the wait is a problem", names_backup)


def test_withdrawal_is_paid_only_after_its_backup(context: Context, tmp_path: Path) -> None:
    net, node, main = verified_network(context, MATURITY)
    rotate(net, tmp_path)
    withdraw(net, FRIEND)
    rotate(net, tmp_path, "exit 1", code=1)
    wait_unsaved_round(net)
    expected = stake(net)
    backup = rotate(net, tmp_path)
    wait_final(net, "the stake is released", lambda: main.tokens(FRIEND) > 0)
    for _ in range(2):
        restore(net, backup)
        wait_vault(node, settled=1)
        expect("the stake and the tokens", (stake(net), main.tokens(FRIEND)), (expected, 20 * COIN))


def test_new_machine_waits_for_its_first_backup(context: Context, tmp_path: Path) -> None:
    net, node, main = verified_network(context, MATURITY)
    withdraw(net, FRIEND)
    backup = rotate(net, tmp_path)
    Path(node.folder, "backup-state.json").unlink()
    restore(net, backup)
    wait_released(net, FRIEND)
    withdraw(net, OTHER)
    wait_unsaved_round(net)
    rotate(net, tmp_path)
    wait_final(net, "the stake is released", lambda: main.tokens(OTHER) > 0)


def test_withdrawal_without_a_backup_returns(context: Context, tmp_path: Path) -> None:
    """The last backup has a lost withdrawal with the same number, which must not count."""
    net, node, main = verified_network(context, MATURITY)
    before = stake(net)
    with lost_blocks(net):
        withdraw(net, OTHER)
        rotate(net, tmp_path)
    withdraw(net, FRIEND)
    wait_unsaved_round(net)
    net.move_on(BACKUP_WAIT_S)
    wait_status(node, "the round is cancelled", lambda row: row["settled"] == "1")
    net.move_on(MATURITY_S + 1)
    wait_until("the stake has returned", 60, lambda: stake(net) == before)
    expect("the tokens", main.tokens(FRIEND), 0)
    wait_status(node, "the problem outlasts the round", names_backup)
    Path(node.folder, "backup-state.json").unlink()
    wait_status(node, "the problem ends", lambda row: not names_backup(row))
    withdraw(net, FRIEND)
    wait_released(net, FRIEND)


def test_lost_withdrawal_is_debited_from_its_owner(context: Context) -> None:
    net, node, main = verified_network(context, MATURITY)
    with lost_blocks(net):
        withdraw(net, FRIEND)
        wait_released(net, FRIEND)
        expected = stake(net)
        configure(node, f"{main.url}/missing")
    refusal = node.cli("stake", "transfer", "bob_dev", "5", "--as", HOLDER, expect=1)
    assert "lost paid withdrawals" in refusal.out + refusal.err
    use(node, main.url)
    wait_vault(node, settled=1)
    expect("the stake and the tokens", (stake(net), main.tokens(FRIEND)), (expected, 20 * COIN))
    expect_logged(node.log, "unrecorded release of 20 tokens")
    assert "lost in the restore" in str(node.rpc("execution.list"))
    withdraw(net, OTHER)
    wait_released(net, OTHER)


def test_release_without_an_owner_stops_releases_until_repaired(context: Context) -> None:
    """The account that withdrew was created by a lost transfer."""
    net, node, main = verified_network(context, MATURITY)
    backing = main.tokens(main.vault)
    with lost_blocks(net):
        node.cli("key", "new", "heir", expect=0)
        node.cli("stake", "transfer", "heir", "30", "--as", HOLDER, expect=0)
        net.move_on(2 * MATURITY_S)
        wait_until("the stake is mature", 60, lambda: node.cli(
            "stake", "withdraw", FRIEND, "20", "--as", "heir").code == 0)
        wait_released(net, FRIEND)
    wait_status(node, "the vault differs", lambda row: row.get("reconcile"))
    withdraw(net, FRIEND)
    net.move_on(MATURITY_S + 1)
    wait_status(node, "the round is settled", lambda row: row["settled"] == "2")
    expect("the tokens", main.tokens(FRIEND), 20 * COIN)
    action = status(node)["reconcile"]
    send_as(main, FRIEND, main.token, "approve(address,uint256)", main.vault, str(20 * COIN))
    send_as(main, FRIEND, main.vault, "fund(uint256)", str(20 * COIN))
    decide(net, [("constitutional", "Reconcile", [action])])
    wait_status(node, "the vault matches", lambda row: row["vault"] and row["vault"]["equal"])
    expect("the vault's tokens", main.tokens(main.vault), backing)
    withdraw(net, OTHER)
    wait_released(net, OTHER)


@pytest.mark.parametrize("restores", [1, 2])
def test_payment_is_not_repeated_while_the_endpoint_is_down(context: Context, restores: int) -> None:
    """The paid proposal gets a free nonce before the node can read the gateway.
    A second restore makes both chain batches older than the last gap."""
    net, node, main = verified_network(context)
    # One at a time, because the order of submission decides the nonces.
    unpaid, = propose(net, [pay(main, OTHER, 1)])
    paid, = propose(net, [pay(main, FRIEND, 5)])
    cast_ballots(net, [paid])
    with lost_blocks(net):
        net.end_vote(paid)
        wait_outcome(net, paid)
        configure(node, f"{main.url}/missing")
    cast_ballots(net, [unpaid])
    net.end_vote(paid)
    wait_batch(net, paid, "has a free nonce", lambda row: int(row["nonce"]) == 1)
    if restores == 2:
        with lost_blocks(net):
            net.move_on(1)
    use(node, main.url)
    expect("the reason", wait_outcome(net, paid, "expired")["reason"], MAY_HAVE_RUN)
    expect("the payment", main.balance(FRIEND), 5)
    assert "before you repeat a payment" in execution(net, paid)["cause"]
    again, = propose(net, [pay(main, FRIEND, 5)])
    expect("the warning", node.rpc("proposal.preview", proposal=again)["repeats"],
           [{"proposal": paid, "status": "unknown", "actions": [1]}])


def test_lost_postponement_blocks_no_emergency(context: Context) -> None:
    """The cancelled chain batch stays pending until its deadline, but hides no lost payment."""
    net, node, main = verified_network(context, f"execution.window_ms={30 * DAY_S * 1000}")
    set_delay(main)
    send_as(main, main.gateway, main.gateway, "allowEmergency(address,bytes4,bool)",
            main.parameters, main.selector("pause()"), "true")
    payer = status(node)["payer"]["address"]
    main.rpc("anvil_setBalance", payer, "0x0")
    postponed, = passed(net, pay(main, OTHER, 3))
    wait_batch(net, postponed, "is certified", lambda row: row["state"] == "certified")
    pause, = propose(net, [("emergency", "Pause", [call(main, main.parameters, "pause()")])])
    with lost_blocks(net):
        as_guard(main, "freeze()")
        wait_status(node, "the gateway is frozen", lambda row: row.get("frozen_since_ms"))
        main.rpc("anvil_setBalance", payer, hex(COIN))
        net.move_on(16 * DAY_S)
        wait_final(net, "the nonce is cancelled",
                   lambda: main.call(main.gateway, "nextNonce()(uint64)") == 1)
        as_guard(main, "unfreeze()")
    wait_final(net, "the payment is postponed", lambda: (
        "only after its deadline" in execution(net, postponed).get("cause", "")))
    expect_logged(node.log, "the cancellation of batch 0, which was lost in the restore or")
    vote_for(net, [pause])
    wait_outcome(net, pause)


def test_emergency_that_skipped_a_nonce_is_not_repeated(context: Context) -> None:
    """After the restore, the emergency gets the unused nonce of the payment that it overtook."""
    net, node, main = verified_network(context, f"emergency.timelock_ms={MATURITY_S * 1000}")
    send_as(main, main.gateway, main.gateway, f"setTerms({TERMS})",
            f"({24 * MATURITY_S},0,0,0,[],0,[],0)")
    send_as(main, main.gateway, main.gateway, "allowEmergency(address,bytes4,bool)",
            main.parameters, main.selector("pause()"), "true")
    pause, = passed(net, ("emergency", "Pause", [call(main, main.parameters, "pause()")]))
    with lost_blocks(net):
        failing, = passed(net, pay(main, OTHER, 10 ** 30))
        wait_batch(net, failing, "is certified", lambda row: row["state"] == "certified")
        net.move_on(MATURITY_S + 1)
        wait_outcome(net, pause)
        expect("the gateway's nonce", main.call(main.gateway, "nextNonce()(uint64)"), 0)
        configure(node, f"{main.url}/missing")
    send_as(main, main.gateway, main.parameters, "unpause()")
    net.move_on(MATURITY_S + 1)
    wait_batch(net, pause, "has the unused nonce", lambda row: int(row["nonce"]) == 0)
    use(node, main.url)
    expect("the reason", wait_outcome(net, pause, "expired")["reason"], MAY_HAVE_RUN)
    expect("the pause", main.call(main.parameters, "paused()(bool)"), "false")


def test_new_chain_key_waits_for_the_backup(context: Context, tmp_path: Path) -> None:
    net, node, main = verified_network(context)
    cli, passphrase = at(net, node.folder), tmp_path / "pass"
    passphrase.touch(0o600)
    passphrase.write_text("a long passphrase for backups")
    backup = ("backup", "rotate", str(tmp_path / "backups"), "--with-keys",
              "--passphrase-file", str(passphrase))
    cli(*backup)
    record = Path(node.folder, "backup-state.json")
    at(net, tmp_path / "new")("restore", str(max(tmp_path.glob("backups/*.backup"))), *backup[-2:])
    expect("the key that a new machine records",
           json.loads((tmp_path / "new" / record.name).read_text())["chain_key"],
           json.loads(record.read_text())["chain_key"])
    cli("--keys", f"{node.folder}/keys", "key", "rotate", "chain")
    wait_until("the link waits", 60, lambda: "linked after the next backup" in node.log())
    decide(net, [pay(main, FRIEND, 5)])
    expect("the gateway epoch", main.call(main.gateway, "epoch()(uint64)"), 1)
    with lost_blocks(net):
        cli(*backup)
        wait_final(net, "the gateway has the new key",
                   lambda: main.call(main.gateway, "epoch()(uint64)") == 2)
    decide(net, [pay(main, OTHER, 7)])
    expect("the payment after the restore", main.balance(OTHER), 7)


@pytest.mark.slow
def test_key_rotation_ends_the_alarm(context: Context) -> None:
    """The backup has a certified payment, and a payment in its timelock."""
    net, node, main = verified_network(context, f"treasury.timelock_ms={MATURITY_S * 1000}")
    payer = status(node)["payer"]["address"]
    main.rpc("anvil_setBalance", payer, "0x0")
    certified, = passed(net, pay(main, OTHER, 3))
    net.move_on(MATURITY_S + 1)
    wait_batch(net, certified, "is certified", lambda row: row["state"] == "certified")
    queued, = passed(net, pay(main, FRIEND, 5))
    with lost_blocks(net):
        main.rpc("anvil_setBalance", payer, hex(COIN))
        net.move_on(MATURITY_S + 1)
        wait_outcome(net, queued)
        wait_anchored(node, queued)
    wait_outcome(net, certified)
    wait_status(node, "the alarm names the restore", lambda row: "restore" in row["problem"])
    guard = node.cli("key", "show", "faucet", expect=0).data["address"]
    send_as(main, main.gateway, main.gateway, f"setTerms({TERMS})",
            f"(0,{MATURITY_S},0,0,[{guard}],1,[],0)")
    at(net, node.folder)("--keys", f"{node.folder}/keys", "key", "rotate", "chain")
    wait_status(node, "the rotation is delayed", lambda row: row.get("rotation_from_ms"))
    node.cli("chain", "approve", "--from", "faucet", expect=0)
    wait_status(node, "the alarm ends", lambda row: not row.get("keys_stolen"), 180)
    later, = passed(net, pay(main, FRIEND, 100))
    net.move_on(3 * MATURITY_S)
    wait_delayed(net, later)
    net.move_on(MATURITY_S + 1)
    wait_outcome(net, later)
    expect("the reason", wait_outcome(net, queued, "expired")["reason"], MAY_HAVE_RUN)
    expect("the payments", (main.balance(OTHER), main.balance(FRIEND)), (3, 105))
    wait_anchored(node, later)
