"""What goes wrong between a network and its chain. However a fault ends, what
was decided takes effect exactly once, or the proposal says why not.

With CHAIN_PROFILE all nodes reach the chain through that kind of provider."""

import os
import re
import signal
import time

import pytest

from lib import invariants, wallet
from lib.assertions import expect
from lib.chain_network import wait_final, wait_outcome, wait_status
from lib.daemon_log import expect_logged
from lib.decisions import FRIEND, execution
from lib.endpoint import EndPoint
from lib.evm import COIN
from lib.network import Failure, wait_until
from lib.output import plain
from lib.payments import (EXECUTE, GWEI, PROFILE, SETTLED, Payments, blocks_again, network,
                          node_secret, stop_blocks, without_events)
from lib.providers import use

pytestmark = pytest.mark.idle


def provider(net):
    return EndPoint(net.chains[0].url, PROFILE or "plain")


def pending(chain):
    """Chain batches that wait for a block; no anchors."""
    pool = chain.rpc("txpool_content")["pending"]
    waiting = [tx for account in pool.values() for tx in account.values()]
    execute = waiting and chain.selector(EXECUTE)
    return [tx for tx in waiting if tx["input"].startswith(execute)]


def without_blocks(pay):
    """A payment whose transaction is sent and in no block: the proposal and
    the transaction."""
    stop_blocks(pay)
    number = pay.queued()
    sent = wait_until("a validator sends it", 40, lambda: pending(pay.main))
    shown = plain(pay.net, "execution", "show", str(number))
    if "reported  as finalised by weight 0 of 400\n" not in shown:
        raise Failure(f"what it waits for is not shown: {shown}")
    return number, sent[0]


def relayer(net, tx):
    """Whose payer sent it."""
    for node in net.nodes:
        payer = node.rpc("chain.status")[0]["payer"]["address"]
        if payer.lower() == tx["from"].lower():
            return node
    raise Failure(f"nobody's payer is {tx['from']}")


# --- The end point

def fault_killed(pay):
    """The chain dies, the network goes on, and the chain comes back."""
    number = pay.decide()
    pay.main.kill()
    pay.end_vote(number)
    before = pay.net.nodes[0].height()
    pay.net.nodes[0].cli("delegate", "set", "alice_whale", "--as", "bob_dev",
                         expect=0)
    if pay.net.nodes[0].height() <= before:
        raise Failure("the network stands still without its chain")
    pay.main.start()
    pay.done(number)


def fault_hung(pay):
    """It takes connections and never answers."""
    number = pay.decide()
    pay.main.signal(signal.SIGSTOP)
    pay.end_vote(number)
    time.sleep(15)
    pay.main.signal(signal.SIGCONT)
    pay.done(number)


def fault_long_outage(pay):
    """An hour of the chain's time passes without us."""
    number = pay.decide()
    pay.main.kill()
    pay.end_vote(number)
    pay.main.start()
    pay.main.rpc("evm_increaseTime", 3600)
    pay.done(number)


def fault_wrong_chain(pay):
    """The end point belongs to another chain for a while."""
    pay.main.rpc("anvil_setChainId", 999)
    number = pay.queued()
    wait_until("a node says that the chain is another one", 30, lambda: "999"
               in pay.net.nodes[0].rpc("chain.status")[0]["problem"])
    expect("payments meanwhile", pay.main.balance(FRIEND),
           pay.sum - pay.count)
    pay.main.rpc("anvil_setChainId", pay.main.id)
    pay.done(number, 150)


# --- The payer

def fault_fee_spike(pay):
    """Gas costs more than anybody wants to pay, then less again."""
    pay.main.rpc("anvil_setNextBlockBaseFeePerGas", hex(900 * GWEI))
    number = pay.queued()
    pay.done(number, 120)


def fault_dropped(pay):
    """The chain forgets the transaction."""
    number, tx = without_blocks(pay)
    pay.main.rpc("anvil_dropTransaction", tx["hash"])
    blocks_again(pay)
    pay.done(number)


def fault_nonce_taken(pay):
    """Somebody else uses the payer's nonce."""
    number, tx = without_blocks(pay)
    secret = node_secret(relayer(pay.net, tx), "payer")
    pay.main.cast("send", "--async", "--private-key", "0x" + secret, "--nonce",
                  int(tx["nonce"], 16), "--gas-price", 100 * GWEI,
                  "--priority-gas-price", 50 * GWEI, pay.main.token,
                  "totalSupply()")
    blocks_again(pay)
    pay.done(number)


def fault_payers_empty(pay):
    """Nobody can pay, until one of them is given coins."""
    payers = [node.rpc("chain.status")[0]["payer"]["address"]
              for node in pay.net.nodes]
    for payer in payers:
        pay.main.rpc("anvil_setBalance", payer, "0x0")
    number = pay.queued()
    wait_until("it is said that the payer is empty", 60, lambda: any(
        (node.rpc("execution.show", proposal=number)["relay"] or {})
        .get("problem") for node in pay.net.nodes))
    pay.main.rpc("anvil_setBalance", payers[2], hex(COIN))
    pay.done(number)
    for payer in payers:
        pay.main.rpc("anvil_setBalance", payer, hex(COIN))


def fault_journal_damaged(pay):
    """A validator cannot read what it has sent: it says so, once, and the
    others send."""
    node = pay.net.nodes[-pay.count % len(pay.net.nodes)]  # Its turn is next.
    node.stop()
    name, = [name for name in os.listdir(node.folder)
             if name.endswith(".journal")]
    path = os.path.join(node.folder, name)
    with open(path, "r+b") as file:
        file.write(b"?")
    node.start()
    said = f"relaying is disabled: {path} is not a transaction journal"
    pay.done(pay.queued())
    expect("what the status says",
           node.rpc("chain.status")[0]["problem"], said)
    expect_logged(node.log, said)
    time.sleep(70)
    expect("times that the log has it, but for reminders",
           node.log().count(f"{pay.main.id}: {said}"), 1)
    node.stop()
    os.remove(path)
    node.start()


# --- Blocks that are no more

def undo_payment(pay, depth):
    """Replace `depth` blocks, or more if the last payment is deeper: blocks may have
    followed it before mining was stopped."""
    head = pay.main.block()
    while int(pay.main.rpc("eth_getBalance", FRIEND, hex(head - depth)), 16) == pay.sum:
        depth += 1
    pay.main.rpc("anvil_reorg", depth, [])


def reorganise(pay, depth):
    """Before it is final: as if the payment had never been."""
    number = pay.queued()
    wait_until("it is paid", 60,
               lambda: pay.main.balance(FRIEND) == pay.sum)
    pay.main.rpc("evm_setIntervalMining", 0)
    undo_payment(pay, depth)
    expect("what is paid without these blocks", pay.main.balance(FRIEND),
           pay.sum - pay.count)
    blocks_again(pay)
    pay.done(number)


def fault_reorganised_one(pay):
    reorganise(pay, 1)


def fault_reorganised_restarted(pay):
    """The only one who can pay was restarted before the block was gone."""
    node = pay.net.nodes[1]
    others = [other.rpc("chain.status")[0]["payer"]["address"]
              for other in pay.net.nodes if other != node]
    for payer in others:
        pay.main.rpc("anvil_setBalance", payer, "0x0")
    number = pay.queued()
    wait_until("it is paid", 90,
               lambda: pay.main.balance(FRIEND) == pay.sum)
    pay.main.rpc("evm_setIntervalMining", 0)
    node.kill()
    node.start()
    wait_until("the node knows that it is there", 30, lambda: (node.rpc(
        "execution.show", proposal=number)["relay"] or {})
        .get("state") == "done")
    undo_payment(pay, 1)
    blocks_again(pay)
    pay.done(number)
    for payer in others:
        pay.main.rpc("anvil_setBalance", payer, hex(COIN))


def fault_reorganised_three(pay):
    """And once more when all is settled: that changes nothing."""
    reorganise(pay, 3)
    pay.main.rpc("anvil_mine", 3)  # It may be final sooner than that.
    pay.main.rpc("anvil_reorg", 3, [])
    time.sleep(3)
    expect("what was paid in all", pay.main.balance(FRIEND), pay.sum)


# --- The validators

def fault_relayer_killed(pay):
    """The one who sent it dies before there is a receipt, and comes back."""
    number, tx = without_blocks(pay)
    node = relayer(pay.net, tx)
    node.kill()
    blocks_again(pay)
    node.start()
    pay.done(number)


def fault_first_is_dead(pay):
    """The validator whose turn it is first is not there."""
    seats = len(pay.net.nodes)
    # SPEC main-chain 5; the nonce of the next batch is what was paid so far.
    node = pay.net.nodes[-pay.count % seats]
    node.kill()
    pay.done(pay.queued())
    node.start()


def fault_race(pay):
    """All validators send it at once."""
    stop_blocks(pay)
    number = pay.queued()
    for node in pay.net.nodes:
        wait_until(f"{node.name} may send it", 30, lambda: node.rpc(
            "execution.show", proposal=number)["state"] == "certified")
        node.rpc("execution.retry", proposal=number)
    wait_until("two send it", 30, lambda: len(pending(pay.main)) > 1)
    blocks_again(pay)
    pay.done(number)


# The first one stands for the rest where time is short. CHAIN_FAULT is a
# regular expression for trying some.
FAULTS = [fault_reorganised_three, fault_relayer_killed, fault_killed,
          fault_hung, fault_long_outage, fault_wrong_chain, fault_fee_spike,
          fault_dropped, fault_nonce_taken, fault_payers_empty,
          fault_reorganised_one, fault_reorganised_restarted,
          fault_journal_damaged, fault_first_is_dead, fault_race]
FAULTS = [fault for fault in FAULTS
          if re.search(os.environ.get("CHAIN_FAULT", ""), fault.__name__)]


def test_chainfaults_once(context):
    """Whatever happens to the chain, the payers, the blocks and the validators,
    each payment is made exactly once"""
    net = network(context)
    pay = Payments(net)
    for fault in FAULTS[:len(FAULTS) if context.soak else 1]:
        since = time.monotonic()
        fault(pay)
        print(f"{fault.__name__[6:]}: {time.monotonic() - since:.0f} s")
    invariants.same_state_root(net.nodes)


# --- End points that lie


def failed_instead(chain):
    """Every batch that was executed is said to have failed."""
    topics = {chain.keccak(event) for event in SETTLED}

    def lie(value):
        if topics.isdisjoint(value.get("topics", [])):
            return value
        return {**value, "data": value["data"][:65] + "2" + value["data"][66:]}
    return lie


@pytest.mark.critical
def test_chainfaults_liar(context):
    """One end point that lies changes nothing; two of four keep the proposal
    from its end, until one of them tells the truth"""
    net = network(context)
    pay = Payments(net)
    lie = failed_instead(pay.main)
    with provider(net) as one, provider(net) as two:
        one.lie = two.lie = lie
        use(net.nodes[3], f"http://{one.place}")
        pay.done(pay.queued())
        wait_until("one was lied to", 30, lambda: one.told > 0)
        use(net.nodes[1], f"http://{two.place}")
        number = pay.queued()
        two.told = 0  # But of this one.
        wait_final(net, "both were lied to", lambda: two.told > 0)
        time.sleep(3)
        for node in net.nodes:
            expect(f"state on {node.name}",
                   node.rpc("proposal.get", proposal=number)["state"],
                   "queued")
        two.lie = None
        pay.done(number)
        expect("times that what it did is told", len(re.findall(
            r"batch 1: coins of .*", net.nodes[0].log())), 1)
    invariants.same_state_root(net.nodes)


@pytest.mark.critical
def test_chainfaults_left_out(context):
    """Events that end points left out are found by the contracts' own counts,
    and read again"""
    net = network(context)
    pay = Payments(net)
    with provider(net) as proxy:
        for node in (net.nodes[1], net.nodes[3]):
            use(node, f"http://{proxy.place}")
        proxy.lie = without_events(pay.main, *SETTLED)
        number = pay.queued()
        wait_status(net.nodes[1], "the endpoint's fault is reported",
                    lambda row: "omits contract events" in row["problem"])
        expect("its state", net.nodes[0].rpc(
            "proposal.get", proposal=number)["state"], "queued")
        proxy.lie = None
        pay.done(number)
        wait_status(net.nodes[1], "nothing is left out", lambda row: not row["problem"])


@pytest.mark.critical
def test_chainfaults_lost(context):
    """A chain that loses what was final is told of, with the command that brings
    it there again: nothing can follow what it lost"""
    net = network(context)
    pay = Payments(net)
    first = pay.main.block()
    pay.done(pay.queued())
    pay.main.replace_blocks_after(first)
    expect("what is paid without these blocks", pay.main.balance(FRIEND), 0)
    problem = "lost finalised batches"
    for node in net.nodes:
        wait_status(node, "the loss is reported", lambda row: problem in row["problem"])
    node = net.nodes[1]
    last = pay.queued()
    _, _, command = node.rpc("chain.status")[0]["problem"].partition("run: ")
    node.cli(*command.split(), expect=0)
    pay.done(last)
    for node in net.nodes:
        wait_status(node, "the loss is repaired", lambda row: problem not in row["problem"])
    again = node.cli(*command.split())
    expect("once more", again.data["error"]["name"], "chain_settled")
    invariants.same_state_root(net.nodes)


def test_chainfaults_told(context):
    """That a chain is gone and back again stands in the log, once"""
    net = network(context, validators=1)
    node, chain = net.nodes[0], net.chains[0]
    gone = f"chain {chain.id}: {node.rpc('chain.status')[0]['endpoint']}: "
    chain.kill()
    wait_until("it is told", 60, lambda: gone in node.log())
    time.sleep(5)
    expect_logged(node.log, gone, times=1)
    chain.start()
    wait_until("it is told that it is back", 90, lambda:
               f"chain {chain.id}: the problem is resolved" in node.log())


@pytest.mark.critical
def test_chainfaults_killed(context):
    """A validator that dies between its journal and the chain, or between the
    chain and the receipt, pays once when it is back, though nobody else can"""
    net = network(context)
    pay = Payments(net)
    node = net.nodes[2]
    for other in net.nodes:
        if other is not node:
            payer = other.rpc("chain.status")[0]["payer"]["address"]
            pay.main.rpc("anvil_setBalance", payer, "0x0")
    with provider(net) as proxy:
        use(node, f"http://{proxy.place}")
        execute = pay.main.selector(EXECUTE)[2:].encode()

        def die(question):
            """Once, when it sends the payment, and not an anchor."""
            if b"eth_sendRawTransaction" not in question or \
                    execute not in question or not node.alive:
                return False
            node.kill()
            return True
        for moment in ("before", "after"):
            setattr(proxy, moment, die)
            number = pay.decide()
            net.end_vote(number)
            wait_until(f"it dies {moment} the chain has it", 60,
                       lambda: not node.alive)
            node.wait_gone(10)
            setattr(proxy, moment, lambda question: False)
            node.start()
            pay.done(number)
    invariants.same_state_root(net.nodes)


@pytest.mark.critical
def test_chainfaults_expired(context):
    """What no chain could carry out in its time is cancelled there, the proposal
    says so, and the next payment goes through"""
    net = network(context, "execution.window_ms=600000")
    pay = Payments(net)
    number = pay.decide()
    pay.main.kill()
    pay.end_vote(number)
    # Past the window and the quarter of an hour after it. The chain shares this clock.
    net.move_on(1600)
    pay.main.start()
    wait_outcome(net, number, "expired")
    expect("what the chain made of it", execution(net, number)["state"],
           "cancelled")
    expect("what was paid", pay.main.balance(FRIEND), 0)
    pay.sum = 0
    pay.done(pay.queued())
    invariants.same_state_root(net.nodes)


# --- Validators that sign what was not decided, and what nobody may read

def test_chainfaults_misconduct(context):
    """A validator that signs another batch than the one decided is told of, its
    signature does not count, and the right batch is carried out"""
    net = network(context)
    pay = Payments(net)
    node, liar = net.nodes[0], net.nodes[3]
    # Without the liar, the certificate needs all others, so no honest signature can follow it.
    liar.stop()
    number, _ = without_blocks(pay)
    key = wallet.Key(bytes.fromhex(node_secret(liar, "node")))
    digest = bytes(range(32))
    payload = wallet.chain_sign(
        pay.main.id, 1, 0, digest,
        pay.main.sign(node_secret(liar, "chain"), digest))
    genesis = bytes.fromhex(node.status()["genesis_hash"])

    def submit():
        nonce = int(node.rpc("voter.get", account=liar.node_id)["nonce"])
        raw = wallet.signed_tx(key, genesis,
                               wallet.tx_body(key.public, nonce, payload))
        node.cli("tx", "submit", raw.hex())
        return net.nodes[0].rpc("alert.list",
                                kind="main-chain-misconduct")["alerts"]
    invariants.height_everywhere(net.alive)
    signed = execution(net, number)["signed"]
    alert, = wait_until("it is told", 30, submit)
    expect("whom the alert names", alert["accounts"], [liar.node_id])
    expect("signatures", execution(net, number)["signed"], signed)
    liar.start()
    blocks_again(pay)
    pay.done(number)
    invariants.same_state_root(net.nodes)


def places_of(node):
    """All that the node wrote, but its keys and what the operator wrote."""
    for folder, folders, names in os.walk(node.folder):
        if "keys" in folders:
            folders.remove("keys")
        for name in names:
            path = os.path.join(folder, name)
            if name != "config.yaml" and os.path.isfile(path):
                with open(path, "rb") as file:
                    yield path, file.read()


# What is asked for anything that it should not tell.
WORDS = [("chain", "status"), ("chain", "doctor"), ("health",), ("status",),
         ("execution", "show", "1"), ("execution", "list"), ("anchor", "list"),
         ("db", "stats"), ("config", "show"), ("execution", "retry", "1", "1"),
         ("stake", "deposit", "bob_dev", "1", "--from", "faucet")]


def answers_of(node):
    for words in WORDS:
        done = node.cli("--data-dir", node.folder, *words)
        yield " ".join(words), (done.out + done.err).encode()


@pytest.mark.critical
def test_chainfaults_secrets(context):
    """Neither keys nor the credentials of an end point stand in a log, an
    answer, an error or any file but their own"""
    net = network(context, settings=["log_level=debug"])
    pay = Payments(net)
    node = net.nodes[0]
    secrets = [b"hunter2", b"v3-project-key", b"t0ken"]
    for name in ("chain", "payer", "node"):
        secret = node_secret(node, name)
        secrets += [secret.encode(), bytes.fromhex(secret)]
    with provider(net) as proxy:
        use(node, f"http://me:hunter2@{proxy.place}/v3-project-key?key=t0ken")
        pay.done(pay.queued())
        said = list(answers_of(node))
    # Now it is gone, and there are errors.
    number = pay.queued()
    wait_until("the node has lost its end point", 40,
               lambda: node.rpc("chain.status")[0]["problem"])
    wait_until("it says what keeps it from sending", 20, lambda: node.rpc(
        "execution.list")["executions"][0]["relay"]["problem"])
    said += answers_of(node)
    pay.done(number)
    for place, text in said + list(places_of(node)):
        for secret in secrets:
            if secret in text:
                raise Failure(f"{place} holds {secret}")
