"""Drills: separate operators, guards and a recovery set follow the procedures of the guides, with
the commands that the pages show. Skipped without anvil."""

import json
import os
import pathlib
import re

import pytest

from lib.anvil import ACCOUNTS
from lib.assertions import expect, expect_in
from lib.basics import Failure
from lib.community import (ADDRESS, CHAIN_ID, DAY_S, PARAMS, STAKE, Community, connected,
                           proposal_number, unbacked)
from lib.decisions import FRIEND, OTHER
from lib.evm import COIN
from lib.network import wait_until
from lib.procedure import Page, row
from lib.relaying import known, nobody_signed_another, status
from lib.safe import create_safe, execute_as_safe, sign_as_safe
from lib.thief import THIEF, Thief

pytestmark = pytest.mark.idle

CHECK_FAILED = 6
MICRO = 10 ** 6
DEPLOYER = ["--payer", "deployer"]


def failures(output):
    """The names of the rows of `chain doctor` that are not ✓."""
    return re.findall(r"^[✗!] (\w+)", output, re.M)


def expect_healthy(net):
    """Every node is healthy, and `chain doctor` has neither a failure nor a warning."""
    net.wait_status("no problem is left", lambda chain: (
        not chain["problem"] and "deposits_refused" not in chain and not chain.get("keys_stolen")))
    net.wait_backed()
    expect("findings", failures(net.operators[-1].run("bcai-gov chain doctor")), [])
    nobody_signed_another(net)


def withdraw(net, tokens):
    """The voter withdraws stake, and receives it a day later."""
    had = net.chain.tokens(OTHER)
    net.members.run(f"bcai-gov stake withdraw {OTHER} {tokens} --as {net.voter}")
    vault = int(status(net.nodes[0])["vault"]["state"])
    net.later(DAY_S + 1)
    net.wait_status("the stake is released",
                    lambda chain: int(chain["vault"]["state"]) == vault - tokens * MICRO)
    expect("tokens", net.chain.tokens(OTHER) - had, tokens * COIN)


def expect_waiting_address_is_named(net):
    """The third new address within 30 days always waits, and an earlier one may wait too."""
    operator = net.operators[0]
    for _ in range(3):
        address = row(operator.run("bcai-gov key rotate chain"), "new key")
        output = wait_until("the new address is linked", 60, lambda new=address: (
            new in (text := operator.run("bcai-gov chain signers")) and text), 0.3)
        if f"has linked {address}, which is not a signer yet" in output:
            return
    raise Failure(f"no address is waiting:\n{output}")


def expect_forgotten_restart_is_named(net):
    """A validator runs with the configuration that it had before `chain adopt`."""
    node, config = net.nodes[-1], pathlib.Path(net.folders[-1], "config.yaml")
    adopted = config.read_text()
    node.stop()
    config.write_text(adopted[:adopted.index("main_chain:")])
    node.start()
    config.write_text(adopted)
    output = net.operators[-1].run("bcai-gov chain doctor", code=CHECK_FAILED)
    expect_in("restart the node", row(output, "config"))
    expect("the row of the payer", "payer" in failures(output), False)


@pytest.mark.critical
def test_drill_four_operators_deploy(context):
    """Four operators connect their network to a chain that requires safeguards. All see the same
    policy, the deployer keeps no tokens, and only a payment above the limit is delayed."""
    net = Community(context, 4)
    net.found()
    net.create_keys()
    net.choose_safeguards()
    deployed = net.deploy()
    reference = Page("../reference/evm.md", {})
    reference.section("Output of `chain deploy`").expect_example(
        deployed[deployed.rindex("chain       "):].replace(net.folders[0], "/home/you/.bcai-gov"))
    agreed = re.search(r"^gateway.*^limit +stake.*?\n", deployed, re.S | re.M)[0]
    for name in (f"{group}{number}" for group in net.groups for number in (1, 2, 3)):
        expect_in(net.values[name], agreed)
    expect_in("restart the node", net.operators[0].run("bcai-gov chain doctor", code=1))
    for output in net.adopt():
        expect_in(agreed, output)
    reference.section("Output of `chain doctor`").expect_example(net.check_tokens())
    expect("the vault's tokens", net.chain.tokens(net.chain.vault), STAKE * COIN)
    net.fund_treasury()

    net.pay(FRIEND, COIN)
    large = net.decide("treasury", f"transfer {CHAIN_ID} coin {FRIEND} 50e18")
    net.outwait_delay()
    net.wait_executed(large)
    expect("coins", net.chain.balance(FRIEND), 51 * COIN)
    expect_healthy(net)
    expect_waiting_address_is_named(net)
    expect_forgotten_restart_is_named(net)


# --- Stolen and lost keys


def rob(context):
    """A thief with three of four keys takes 5 coins and 1,000 tokens, which is within the limits,
    and submits a rotation. Returns the network and the thief."""
    net = connected(context, 4)
    thief = Thief(net.chain, net.nodes[1:])
    thief.pay(5 * COIN, 1000 * MICRO)
    thief.rotate()
    net.wait_status("the theft is reported", lambda chain: chain.get("keys_stolen"))
    expect_in("the deposit is refused", net.members.run(
        "bcai-gov stake deposit anna 5 --from faucet", code=1))
    return net, thief


def take_the_rest(thief):
    return thief.pay(995 * COIN, (STAKE - 1000) * MICRO)


def wait_for_signers(net, step, addresses):
    """Wait until the network has these signers, which takes up to one governance epoch."""
    net.wait_long("the new signers", lambda: known(net.nodes[0]) >= addresses, DAY_S / 2)
    net.wait_output(step, net.operators[0], "chain signers",
                    lambda output: addresses <= set(re.findall(r"(0x\w+) .* yes$", output, re.M)))


def freeze_and_replace_keys(net, freeze, secure, replace, confirm):
    with freeze:
        # These guards have no node.
        outputs = [freeze.run(guard, "chain freeze") for guard in net.groups["GUARD"][:2]]
        expect("frozen", [freeze.quotes("the gateway is frozen") in text for text in outputs],
               [False, True])
    expect_in("the freeze must remain", row(
        net.operators[0].run("bcai-gov chain doctor", code=CHECK_FAILED), "theft"))
    with secure:
        secure.skip("key passwd")  # These keys have no passphrase.
    addresses = set()
    with replace:
        for operator in net.operators:
            addresses.add(row(replace.run(operator, "key rotate"), "new key"))
            if len(addresses) == 1:
                # The other operators are later, so there are several rotations.
                net.wait_long("the first new signer", lambda: known(net.nodes[0]) >= addresses,
                              DAY_S / 2)
        # Encrypting takes seconds. test_key_rotation.py covers a backup with retired keys.
        replace.skip("backup create")
    with confirm:
        wait_for_signers(net, confirm, addresses)


def recover(net, nominate, check, complete):
    with nominate:
        outputs = [nominate.run(member, "chain recover") for member in net.quorum("RECOVERY")]
        expect("started", [nominate.quotes("the notice period has started") in text
                           for text in outputs], [False, True])
    with check:
        check.expect_printed("the network's current validators",
                             check.run(net.quorum("GUARD")[0], "chain policy"))
        check.skip("chain oppose")
    with complete:
        expect_in("notice period ends", complete.run(net.members, "chain recover", KEY="faucet",
                                                     code=1))
        net.later(30 * DAY_S)
        complete.expect_printed("recovery complete",
                                complete.run(net.members, "chain recover", KEY="faucet"))


def repair_and_pay(net, repair, thief, pending):
    """The thief has only what was within the limits, and the community can use the rest."""
    chain = net.chain
    net.wait_status("the thief's chain batches are settled", lambda seen: (
        seen["settled"] == seen["next_nonce"] == "2" and not seen.get("keys_stolen")))
    thief.epoch = chain.call(chain.gateway, "epoch()(uint64)")
    for attempt in (lambda: thief.collect(pending), lambda: take_the_rest(thief), thief.rotate):
        with pytest.raises(Failure, match="revert"):
            attempt()
    # The treasury replaces the stolen stake.
    refill = net.decide("treasury", f"transfer {CHAIN_ID} {chain.token} {ACCOUNTS[0]} 1000e18")
    net.outwait_delay()
    net.wait_executed(refill)
    with repair:
        missing = unbacked(repair, repair.run(net.members, "chain status"))
        expect("the unbacked stake", missing, "1000")
        repair.run(net.members, "stake deposit", TOKENS=missing, KEY="faucet")
    net.pay(FRIEND, COIN)
    expect_healthy(net)
    expect("the thief's coins and tokens", (chain.balance(THIEF), chain.tokens(THIEF)),
           (5 * COIN, 1000 * COIN))
    expect("the treasury and the vault", (chain.balance(chain.treasury), chain.tokens(chain.vault)),
           (994 * COIN, STAKE * COIN))


@pytest.mark.critical
def test_drill_theft_stopped_in_time(context):
    """The guards freeze the gateway during the delay of a thief's payment and rotation, approve
    the rotations to the new keys, and lift the freeze."""
    net, thief = rob(context)
    pending = take_the_rest(thief)
    *first, install, _remove, unfreeze, repair = net.safeguards.steps("When keys are stolen")
    freeze_and_replace_keys(net, *first)
    net.later(3 * DAY_S)
    with pytest.raises(Failure, match="revert"):
        thief.complete_rotation()
    guards = net.quorum("GUARD")
    last = int(status(net.nodes[0])["epoch"])
    expect("the gateway is several rotations behind", last > 2, True)
    with install:
        for epoch in range(2, last + 1):
            net.wait_status(f"the rotation to epoch {epoch} is pending", lambda chain, epoch=epoch: (
                int(chain["gateway_epoch"]) == epoch - 1 and "rotation_from_ms" in chain))
            install.expect_printed("is delayed", row(
                install.run(guards[0], "chain doctor", code=CHECK_FAILED), "signers"))
            for guard in guards:
                install.expect_printed("as the network has decided",
                                       install.run(guard, "chain approve"))
        install.expect_printed("signers match", row(
            install.run(guards[0], "chain doctor", code=CHECK_FAILED), "signers"))
    with unfreeze:
        for guard in guards:
            net.wait_output(unfreeze, guard, "chain doctor",
                            lambda output: not row(output, unfreeze.quotes("theft")))
            unfreeze.run(guard, "chain unfreeze")
    repair_and_pay(net, repair, thief, pending)


@pytest.mark.critical
def test_drill_theft_after_the_thief_rotated(context):
    """The guards react only when the thief has become the gateway's only signer. They freeze it
    during the delay of the thief's payment, and the recovery set installs the new keys."""
    net, thief = rob(context)
    net.later(2 * DAY_S + 1)
    thief.complete_rotation()
    pending = take_the_rest(thief)
    *first, install, remove, _unfreeze, repair = net.safeguards.steps("When keys are stolen")
    freeze_and_replace_keys(net, *first)
    with install:
        net.wait_output(install, net.operators[0], "chain doctor",
                        lambda output: install.quotes("did not choose") in row(output, "signers"))
        install.skip("chain approve")
    recover(net, *remove.substeps())
    repair_and_pay(net, repair, thief, pending)


@pytest.mark.critical
def test_drill_half_of_the_keys_lost(context):
    """Two of four validators lose their chain keys, so a payment cannot be certified. After a
    freeze and a recovery, that payment is made once, and so is a new payment."""
    net = connected(context, 4)
    for node in net.nodes[2:]:
        node.stop()
        os.remove(os.path.join(node.folder, "keys", "chain.key"))
    create, freeze, *recovery, repeat = net.safeguards.steps("When keys are lost")
    with create:
        addresses = {ADDRESS.search(create.run(operator, "key new"))[0]
                     for operator in net.operators[2:]}
        for node in net.nodes[2:]:
            node.start(ready=False)
        for node in net.nodes:
            node.wait_ready()
        wait_for_signers(net, create, addresses)
    stuck = net.decide("treasury", f"transfer {CHAIN_ID} coin {FRIEND} 7")
    expect_in("cannot start before", net.quorum("RECOVERY")[0].run(
        "bcai-gov chain recover --from safeguard", code=1))
    with freeze:
        for guard in net.quorum("GUARD"):
            freeze.run(guard, "chain freeze")
    net.later(8 * DAY_S)
    wait_until("the payment is postponed", 90, lambda: "postponed" in net.nodes[0].cli(
        "execution", "show", str(stuck), expect=0).out, 0.5)
    net.wait_state(stuck, repeat.quotes("queued"))
    recover(net, *recovery)
    with repeat:
        net.wait_executed(stuck)
        net.pay(FRIEND, 7)
    expect("coins", net.chain.balance(net.chain.treasury), 1000 * COIN - 14)
    expect_healthy(net)


# --- Other contracts and other networks


@pytest.mark.critical
def test_drill_token_and_safe(context):
    """A DAO with a token and a Safe connects a network. A member who has deposited tokens makes a
    payment from the Safe, whose owner has enabled the module with a real Safe transaction."""
    net = Community(context, 2, stake=10)
    chain, owner, deployer = net.chain, ACCOUNTS[0], net.operators[0]
    code = json.loads((context.source / "contracts/artefacts.json").read_text())
    token = chain.send("--create", code["GovernanceToken"]["creation"] + owner[2:].zfill(64)
                       + f"{10 ** 6 * COIN:064x}")["contractAddress"]
    safe, usdc = create_safe(chain, owner), "0x" + "66" * 20
    chain.rpc("anvil_setCode", usdc, "0x60065f5260205ff3")  # Every call returns 6.
    chain.send(safe, "--value", 7 * COIN)
    net.values.update(TOKEN=token, SAFE=safe, USDC=usdc)
    guide = Page("token-and-safe.md", net.values)

    staking = Page("main-chain.md", net.values)
    deposits = staking.section("Choose the token")
    deposits.quotes("--preset tokens")
    options = deposits.action("--token $TOKEN").split() + DEPLOYER
    net.found()
    net.create_keys()
    net.choose_safeguards()
    with guide.section("4. Deploy the contracts") as step:
        chain.send(token, "transfer(address,uint256)",
                   net.fund(deployer.run("bcai-gov key new deployer --evm")), 10 * COIN)
        trial = step.run(deployer, "chain deploy", *options)
        deposits.expect_printed("deposit simulated successfully", " ".join(trial.split()))
        expect(trial, step.quotes("WARNING") in trial, False)
        deployed = step.run(deployer, "chain deploy", *options, without="--dry-run")
        net.take_contracts(deployed)
    net.adopt()
    net.back_stake()

    with staking.section("Let the members deposit") as step:
        step.run(net.members, "key new")
        step.skip("key import")  # The key `faucet` has the tokens.
        step.skip("stake withdraw")  # The drill withdraws after the payment.
        step.run(net.members, "stake deposit", TOKENS=50000, WALLET="faucet")
        net.wait_status("the deposit is credited",
                        lambda chain: int(chain["vault"]["state"]) == 50010 * MICRO)
        net.later(2 * DAY_S)
        expect_in("50,000", step.run(net.members, "voter list"))
        net.voter = "member"
    with guide.section("5. Enable the module") as step:
        expect("findings", failures(step.run(net.members, "chain doctor", code=CHECK_FAILED)),
               [step.quotes("safe")])
        execute_as_safe(chain, safe, owner, row(deployed, "to"), row(deployed, "data"))
    with guide.section("6. Make a first payment") as step:
        expect("findings", failures(net.members.run("bcai-gov chain doctor")), [])
        net.wait_output(step, net.members, "treasury", lambda output: "7 ETH" in output)
        net.wait_executed(net.approve(proposal_number(
            step.run(net.members, "proposal submit", RECIPIENT=FRIEND))))
    expect("coins", (chain.balance(safe), chain.balance(FRIEND)),
           (7 * COIN - COIN // 1000, COIN // 1000))
    withdraw(net, 100)
    expect_healthy(net)


@pytest.mark.critical
def test_drill_token_with_votes(context):
    """A DAO founds a network with its token and votes without any contract. It then connects its
    Safe, from which holders who have deposited nothing make a payment."""
    net = Community(context, 2)
    chain, owner, deployer, holder = net.chain, ACCOUNTS[0], net.operators[0], net.members
    code = json.loads((context.source / "contracts/artefacts.json").read_text())
    token = chain.send("--create", code["GovernanceToken"]["creation"] + owner[2:].zfill(64)
                       + f"{10 ** 6 * COIN:064x}")["contractAddress"]
    safe, usdc = create_safe(chain, owner, signs=True), "0x" + "66" * 20
    chain.rpc("anvil_setCode", usdc, "0x60065f5260205ff3")  # Every call returns 6.
    chain.send(safe, "--value", 7 * COIN)
    chain.send(token, "transfer(address,uint256)", safe, 5000 * COIN)
    execute_as_safe(chain, safe, owner, token, chain.cast("calldata", "delegate(address)", safe))
    chain.finalise()
    net.values.update(TOKEN=token, SAFE=safe, USDC=usdc, WALLET="faucet", ENTRIES=net.entries,
                      GENESIS=os.path.join(net.folder, "genesis.json"))
    guide = Page("token-and-safe.md", net.values)

    with guide.section("1. Check the token") as step:
        expect_in("The token is suitable", step.run(deployer, "power check"))
    with guide.section("Several validators") as step:
        net.fund(step.run(deployer, "key new"))
        net.write_entries()
        made = step.run(deployer, "genesis make", *(
            word for param in (*PARAMS, "power.outage_ms=86400000", "power.hold_max_ms=1000")
            for word in ("--param", param)))
        for operator in net.operators:
            step.run(operator, "init", HASH=row(made, "short hash"))
        net.start()
        net.wait_output(step, deployer, "chain doctor", lambda output: not failures(output))
    with Page("token-holder.md", net.values).section("Sign once and vote") as step:
        shown = step.run(holder, "power show")
        expect_in("not delegated", shown)
        step.expect_excerpts(shown)
        step.run(holder, "power delegate")
        chain.finalise()
        chain.finalise()
        net.later(DAY_S)
        net.wait_output(step, holder, "power show", lambda output: "995,000 BCAI in the" in output)
        step.run(holder, "power link laptop")
        start = "power link office --address $ADDRESS"
        request = json.loads(step.run(holder, start, "-o", "json", ADDRESS=safe))
        expect_in("5,000 BCAI", step.run(
            holder, "power link office --address $ADDRESS --issued", ADDRESS=safe,
            NUMBER=request["issued"],
            SIGNATURE=sign_as_safe(chain, safe, chain.secret(), request["text"])))
    with guide.section("3. Hold the first poll") as step:
        step.run(holder, "power link")
        step.run(holder, "proposal submit")
        net.later(3 * DAY_S)
        net.wait_state(1, "voting")
        step.run(holder, "wait")
        step.run(holder, "vote 1")
        expect_in("matches the token", step.run(holder, "power verify"))
    net.voter = "member"

    net.create_keys()
    net.choose_safeguards()
    with guide.section("4. Deploy the contracts") as step:
        expect_in("--payer KEY is required", step.run(deployer, "chain deploy", code=3))
        trial = step.run(deployer, "chain deploy", *DEPLOYER)
        expect(trial, step.quotes("WARNING") in trial, False)
        deployed = step.run(deployer, "chain deploy", *DEPLOYER, without="--dry-run")
        net.take_contracts(deployed)
    net.adopt()
    with guide.section("5. Enable the module") as step:
        expect("findings", failures(step.run(holder, "chain doctor", code=CHECK_FAILED)),
               [step.quotes("safe")])
        execute_as_safe(chain, safe, owner, row(deployed, "to"), row(deployed, "data"))
    with guide.section("6. Make a first payment") as step:
        expect("findings", failures(holder.run("bcai-gov chain doctor")), [])
        net.wait_output(step, holder, "treasury", lambda output: "7 ETH" in output)
        net.wait_executed(net.approve(proposal_number(
            step.run(holder, "proposal submit", RECIPIENT=FRIEND))))
    expect("coins", chain.balance(FRIEND), COIN // 1000)


@pytest.mark.critical
def test_drill_handover(context):
    """A network that has used its gateway hands it to a successor with the same accounts. The
    successor pays and releases stake, and the old network stops using the gateway."""
    old = connected(context, 1)
    old.pay(FRIEND, 3)
    withdraw(old, 100)
    stop, start, decide, complete, connect = old.safeguards.steps(
        "Hand the gateway to another network")
    with stop:
        stop.run(old.members, "backup create")
        vault = row(stop.run(old.members, "chain status"), stop.quotes("vault"))
    new = Community(context, 1, predecessor=old)
    new.predecessor_backup = os.path.join(old.members.folder, "old.backup")
    with start:
        new.found()
        new.create_keys()
        start.run(old.members.using(new.folders[0]), "chain signers")
    old.values["GENESIS"] = os.path.join(new.folder, "genesis.json")
    with decide:
        prepared = decide.run(old.members, "chain handover")
        expect(f"warnings in {prepared}", prepared.count(decide.quotes("WARNING")), 1)
        number = old.approve_printed(prepared)
        old.outwait_delay()
        old.wait_executed(number)
    with complete:
        old.wait_output(complete, old.quorum("GUARD")[0], "chain status",
                        lambda output: row(output, complete.quotes("vault")) == vault)
        complete.skip("chain oppose")
        old.later(30 * DAY_S)
        complete.run(old.members, "chain handover", KEY="faucet")
    with connect:
        connect.run(new.operators[0], "chain adopt")
        new.restart()
        new.wait_backed()
        connect.run(new.operators[0], "chain doctor")
    new.pay(FRIEND, 4)
    withdraw(new, 200)
    expect_healthy(new)
    old.wait_status("the handover is seen", lambda chain: "another network" in chain["problem"])
    expect("a false alarm", "are stolen" in old.nodes[0].log(), False)


@pytest.mark.critical
def test_drill_move_to_new_contracts(context):
    """A network with safeguards moves its treasury and its stake to new contracts, from which it
    then pays and releases stake."""
    net = connected(context, 2)
    chain, holder = net.chain, ACCOUNTS[0]
    before = (chain.gateway, chain.treasury, chain.vault)
    coins, tokens = chain.balance(chain.treasury), chain.tokens(chain.treasury)
    net.values["ADDRESS"] = holder
    empty, close, wait, disable, deploy, restore = net.safeguards.steps("Move to new contracts")
    with empty:
        net.wait_output(empty, net.members, "treasury", lambda output: "1,000 ETH" in output)
        number = net.decide("treasury", empty.action("transfer", ASSET="coin", AMOUNT=coins),
                            empty.action("transfer", ASSET=chain.token, AMOUNT=tokens))
        net.outwait_delay()
        net.wait_executed(number)
    with close:
        net.decide("constitutional", close.action("close-chain"))
        net.outwait_delay()
    with wait:
        net.wait_status("the chain is closed", lambda chain: chain.get("closed"))
        closed = wait.run(net.members, "chain status")
        wait.expect_printed("closed", closed)
        expect("the count of a closed chain, whose counters are reset", row(closed, "settled"), "")
        expect("the payment and the vault's payout",
               wait.run(net.members, "execution list").count("executed"), 2)
    with disable:
        outputs = [disable.run(guard, "chain freeze") for guard in net.quorum("GUARD")]
        expect_in("the gateway is frozen", outputs[-1])
    with deploy:
        for folder in net.folders:
            config = pathlib.Path(folder, deploy.quotes("config.yaml"))
            config.write_text(re.sub(r"(?m)^main_chain:\n( .*\n)*", "", config.read_text()))
        net.deploy(deploy.quotes("--token"), chain.token)
        net.adopt()
    with restore:
        missing = unbacked(restore, restore.run(net.members, "chain status"))
        expect("the unbacked stake", missing, str(STAKE))
        restore.run(net.members, "stake deposit", TOKENS=missing, KEY="faucet")
        chain.send(chain.treasury, "--value", coins)
        chain.send(chain.token, "transfer(address,uint256)", chain.treasury, tokens)
        net.wait_backed()
        restore.run(net.members, "chain doctor")
    expect("what is left behind", [(chain.balance(at), chain.tokens(at)) for at in before],
           [(0, 0)] * 3)
    net.pay(FRIEND, 5)
    withdraw(net, 100)
    expect_healthy(net)
