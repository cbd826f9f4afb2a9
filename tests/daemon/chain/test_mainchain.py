"""From a vote to its effect on real EVM chains; what the chain says is asked
with `cast`. Skipped where there is no anvil."""

import json
import os
import subprocess

import pytest

from lib import invariants
from lib.assertions import expect
from lib.chain_network import network, wait_anchored, wait_final, wait_stake, wait_status
from lib.decisions import FRIEND, OTHER, call, decide, execution
from lib.endpoint import EndPoint
from lib.evm import COIN, IMPLEMENTATION
from lib.network import Failure, refuses, wait_until
from lib.output import plain
from lib.relaying import make_keys
from lib.remote import Member

pytestmark = pytest.mark.idle

KEY = "0x" + "11" * 32


def new_parameters(context, chain):
    """Another copy of SystemParameters' code, as a patch would bring."""
    path = os.path.join(context.source, "contracts", "artefacts.json")
    with open(path) as file:
        code = json.load(file)["SystemParameters"]["creation"]
    return chain.cast("to-check-sum-address", chain.send(
        "--create", code)["contractAddress"])


def test_mainchain_effects(context):
    """Every kind of action takes effect on the chain it names: coins and
    tokens from the treasury, a parameter, a patch of a proxy, a call of a
    stranger's contract, several in one batch, and an emergency pause"""
    net = network(context, chains=2)
    main, second = net.chains
    patch = new_parameters(context, main)
    faucet = net.cli("key", "show", "faucet", expect=0).data["address"]
    pause, unpause = (main.selector(f"{name}()")
                      for name in ("pause", "unpause"))

    def allow(selector):
        return call(main, main.gateway, "allowEmergency(address,bytes4,bool)",
                    main.parameters, selector, "true")

    numbers = decide(net, [
        ("treasury", "Coins", [f"transfer {main.id} coin {FRIEND} "
                               f"{3 * COIN // 2}"]),
        ("treasury", "Tokens", [f"transfer {main.id} {main.token} {FRIEND} "
                                f"{25 * COIN}"]),
        ("technical", "A parameter", [call(
            main, main.parameters, "set(bytes32,uint256)", KEY, 77)]),
        ("constitutional", "A patch", [call(
            main, main.parameters, "upgradeToAndCall(address,bytes)", patch,
            "0x")]),
        ("technical", "A stranger's contract", [call(
            main, main.token, "delegate(address)", faucet)]),
        ("treasury", "Several at once", [
            f"transfer {main.id} coin {OTHER} 5",
            f"transfer {main.id} {main.token} {OTHER} 6",
            call(main, main.token, "approve(address,uint256)", faucet, 42),
            f"transfer {main.id} coin {OTHER} 7"]),
        ("constitutional", "What an emergency may do", [allow(pause),
                                                        allow(unpause)]),
        ("crosschain", "On the other chain", [
            f"transfer {second.id} coin {FRIEND} {COIN}",
            call(second, second.parameters, "set(bytes32,uint256)", KEY, 78)]),
    ])
    expect("coins", main.balance(FRIEND), 3 * COIN // 2)
    expect("tokens", main.tokens(FRIEND), 25 * COIN)
    expect("parameter", main.call(main.parameters, "get(bytes32)(uint256)",
                                  KEY), 77)
    expect("code of the proxy", main.cast("to-check-sum-address", "0x" + main
                                          .cast("storage", main.parameters,
                                                IMPLEMENTATION)[-40:]), patch)
    expect("delegate", main.call(main.token, "delegates(address)(address)",
                                 main.gateway), faucet)
    expect("allowance", main.call(
        main.token, "allowance(address,address)(uint256)", main.gateway,
        faucet), 42)
    expect("coins in a batch", main.balance(OTHER), 12)
    expect("tokens in a batch", main.tokens(OTHER), 6)
    expect("coins on the second chain", second.balance(FRIEND), COIN)
    expect("parameter on the second chain", second.call(
        second.parameters, "get(bytes32)(uint256)", KEY), 78)

    # Her tokens decide it at once; nobody else gets to vote.
    decide(net, [("emergency", "Stop everything", [
        call(main, main.parameters, "pause()")])], voters=["alice_whale"])
    expect("paused", main.call(main.parameters, "paused()(bool)"), "true")
    failed, = decide(net, [("technical", "Too late", [call(
        main, main.parameters, "set(bytes32,uint256)", KEY, 79)])],
        state="execution-failed")
    expect("parameter while paused", main.call(
        main.parameters, "get(bytes32)(uint256)", KEY), 77)
    reason = execution(net, failed)["settled"]["reason"]
    told = net.alive[1].cli("proposal", "show", str(failed), expect=0).data
    if "EnforcedPause" not in reason or reason not in told["reason"]:
        raise Failure(f"the reason of the failure: {reason!r}, "
                      f"of the proposal {told['reason']!r}")

    rows = net.nodes[1].cli("execution", "list", expect=0).data
    expect("one", net.nodes[1].cli("execution", "list", "--limit", "1",
                                   expect=0).data, rows[:1])
    expect("of one proposal", [row["chain"] for row in net.nodes[1].cli(
        "execution", "list", "--proposal", str(numbers[-1]), expect=0).data],
        [str(second.id)])

    first = execution(net, numbers[0])
    settled = first["settled"]
    receipt = json.loads(main.cast("receipt", "--json", settled["tx"]))
    expect("block", int(receipt["blockNumber"], 16), int(settled["block"]))
    expect("fee", int(receipt["gasUsed"], 16)
           * int(receipt["effectiveGasPrice"], 16), int(settled["fee_wei"]))
    expect("batches", main.call(main.gateway, "nextNonce()(uint64)"),
           sum(row["chain"] == str(main.id)
               for row in net.nodes[1].rpc("execution.list")["executions"]))
    invariants.same_state_root(net.nodes)


def anchored(net, chain):
    """The height of an anchor that the validators have seen at finality."""
    height = wait_final(
        net, "an anchor is confirmed",
        lambda: next((row["height"] for row in
                      net.nodes[1].rpc("anchor.list")["anchors"]
                      if row["state"] == "confirmed"), None))
    if chain.call(chain.gateway, "lastAnchor()(uint64)") < int(height):
        raise Failure("the gateway has no such anchor")
    return height


# What programs may rely on.
PROMISED = {
    "chain": "chain main open contracts epoch next_nonce settled configured "
             "endpoint reachable head final problem signer payer vault said",
    "contracts": "gateway treasury vault parameters token",
    "payer": "address balance_wei low needed_wei",
    "execution": "proposal chain nonce state deadline_ms emergency calls signed "
                 "relay reported settled simulation",
    "call": "target value_wei data gas words",
    "signed": "weight needed validators",
    "settled": "outcome block tx relayer fee_wei reason",
    "anchor": "height checkpoint state_root outcome_root state signed block tx "
              "relayer fee_wei",
    "proof": "height payload proof outcome_root state ended_ms gateway",
}


def promised(proof, chain, execution, anchor):
    for name, value in (
            ("proof", proof), ("chain", chain), ("execution", execution),
            ("contracts", chain["contracts"]), ("payer", chain["payer"]),
            ("call", execution["calls"][0]), ("signed", execution["signed"]),
            ("settled", execution["settled"]), ("anchor", anchor)):
        missing = set(PROMISED[name].split()) - set(value)
        if missing:
            raise Failure(f"{name} lacks {missing}: {value}")


def test_mainchain_proof(context):
    """An anchor on the chain is what the nodes stored, and a contract accepts
    the proof of how a proposal ended, but not of another end"""
    net = network(context, validators=2)
    main, = net.chains
    number, = decide(net, [("treasury", "Coins", [
        f"transfer {main.id} coin {FRIEND} 9"])])
    proof = wait_anchored(net.nodes[1], number)
    expect("state", proof["state"], "executed")

    def verify(payload):
        return main.call(main.gateway,
                         "verifyOutcome(uint64,bytes,bytes32[])(bool)",
                         proof["height"], payload,
                         "[" + ",".join(proof["proof"]) + "]")
    expect("verifyOutcome", verify(proof["payload"]), "true")
    # The state is the last byte of the third word.
    wrong = bytearray.fromhex(proof["payload"][2:])
    wrong[95] ^= 1
    expect("verifyOutcome of another end", verify("0x" + wrong.hex()),
           "false")
    expect("the same by its height", net.nodes[1].cli(
        "anchor", "prove", str(number), "--height", proof["height"],
        expect=0).data, proof)
    height = anchored(net, main)
    command = ["--data-dir", net.nodes[1].folder, "anchor", "verify", height]
    words = [*command, "--endpoint", main.url, "--gateway"]
    net.nodes[1].cli(*words, main.gateway, expect=0)
    done = net.nodes[1].cli(*words, main.token)
    if done.code == 0:
        raise Failure("an anchor stands in a contract that keeps none")
    node = net.nodes[1]
    latest = node.cli("anchor", "status", expect=0).data
    promised(proof, node.cli("chain", "status", expect=0).data[0],
             node.cli("execution", "show", str(number), expect=0).data, latest)
    expect("that none is newer", int(latest["height"]) >= int(height), True)
    shown = net.nodes[1].cli(*command, expect=0).data
    expect("valid", shown["valid"], True)
    words = main.cast("call", main.gateway,
                      "anchored(uint64)(bytes32,bytes32,bytes32)", height)
    expect("anchored", words.split(), [
        "0x" + shown["anchor"][name]
        for name in ("checkpoint", "state_root", "outcome_root")])


def interrupt_at(node, words, message):
    """Run a command, and kill it when it prints `message`."""
    net = node.network
    with subprocess.Popen(
            [os.path.join(net.build, "bcai-gov"), "--socket", node.socket, "--keys", net.keys,
             *words, "--timeout", "90"], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE, text=True) as command:
        printed = any(message in line for line in command.stderr)
        command.kill()
    expect(f"whether the command printed {message!r}", printed, True)


def test_mainchain_stake(context):
    """Tokens that are put into the vault become stake that votes, and leave it
    by a batch; the vault always holds what the state says, and what is too little
    for a new account goes back"""
    net = network(context, "account.min_stake=2000000", validators=1, stagger_ms=500)
    main, = net.chains
    node = net.nodes[0]
    before = main.call(main.vault, "total()(uint64)")
    node.cli("key", "new", "mallory", expect=0)
    refused = node.cli("stake", "deposit", "mallory", "0.999999", "--from",
                       "faucet", expect=3).data["error"]
    expect("why", refused["message"], "the minimum deposit is 1 token")
    refused = node.cli("stake", "deposit", "mallory", "9000000000", "--from",
                       "faucet", expect=1).data["error"]
    expect("that the chain says why", (refused["name"], "InsufficientBalance"
                                       in refused["message"]),
           ("chain_reverted", True))
    node.cli("stake", "deposit", "mallory", "1234.5", "--from", "faucet",
             expect=0)
    main.rpc("evm_setIntervalMining", 0)
    stalled = ["stake", "deposit", "none", "10", "--from", "faucet", "--accept-loss", "10tokens"]
    node.cli(*stalled, "--timeout", "1", expect=7)
    interrupt_at(node, stalled, "waiting for transaction 0x")
    main.rpc("evm_mine")
    main.rpc("evm_setIntervalMining", 1)
    with EndPoint(main.url) as proxy:
        # What is sent gets there, but no answer comes back.
        proxy.after = lambda question: b"eth_sendRawTransaction" in question
        node.cli(*stalled, "--endpoint", f"http://{proxy.place}", expect=0)
    expect("vault", main.call(main.vault, "total()(uint64)"),
           before + 1244500000)
    wallet = node.cli("key", "new", "wallet", "--evm", expect=0).data
    wait_stake(node, "mallory", 1234.5, "stake_mature")
    # The withdrawal is listed only until its release is finalised.
    with main.without_empty_blocks():
        node.cli("stake", "withdraw", OTHER, "1000", "--as", "mallory", expect=0)
        shown = node.cli("voter", "show", "mallory", expect=0).data
    expect("stake at once", shown["stake"], "234500000")
    expect("on its way", [(row["amount"], int(row["to"], 16))
                          for row in shown["withdrawals"]],
           [("1000000000", int(OTHER, 16))])
    node.cli("key", "link", "mallory", "--evm", "wallet", expect=0)
    shown = node.cli("voter", "show", "mallory", expect=0).data
    expect("address", shown["eth_address"], wallet["address"])
    member = Member(net)
    expect("proven address", member("voter", "show", "mallory").data["eth_address"],
           wallet["address"])
    chains = member("chain", "status")
    expect("proven contracts",
           (chains.data[0]["main"], chains.data[0]["contracts"], "contracts" in chains.err),
           (True, node.rpc("chain.status")[0]["contracts"], False))
    told = node.cli("watch", "chain", "--from", "1", "--count", "2", expect=0)
    for event in map(json.loads, told.out.splitlines()):
        tx = node.cli("tx", "show", event["tx"], expect=0).data
        expect("its id and signer",
               (tx["tx"], tx["account"] in [n.node_id for n in net.nodes]),
               (event["tx"], True))
    wait_final(net, "the tokens are there", lambda: main.tokens(OTHER) == 1000 * COIN)
    expect("vault", main.call(main.vault, "total()(uint64)"),
           before + 244500000)
    wait_final(net, "the withdrawal is no longer listed", lambda: not node.rpc(
        "voter.get", account=shown["account"])["withdrawals"])
    node.cli("key", "new", "too-poor", expect=0)
    with main.without_empty_blocks():
        node.cli("stake", "deposit", "too-poor", "1", "--from", "faucet", expect=0)
        expect("vault with the deposit", main.call(main.vault, "total()(uint64)"),
               before + 245500000)
    wait_final(net, "the deposit has gone back", lambda: main.call(
        main.vault, "total()(uint64)") == before + 244500000)
    total = str(before + 244500000)
    wait_status(node, "state and vault agree", lambda row: row["vault"] == {
        "state": total, "contract": total, "equal": True})


def without_logs(answer):
    """As an end point that gives the logs of a few blocks only."""
    if not isinstance(answer.get("result"), list):
        return answer
    return {"jsonrpc": "2.0", "id": answer["id"], "error": {
        "code": -32005, "message": "the range of blocks is too large"}}


def without_words(answer):
    """No answer where a contract gives one."""
    result = answer.get("result")
    if isinstance(result, str) and (result == "0x" or len(result) == 66):
        return {"jsonrpc": "2.0", "id": answer["id"]}
    return answer


def deploy_for_others(context, node, chain, payer):
    """Contracts for members and with a supply that a person names."""
    def write(name, text):
        path = os.path.join(context.folder, name)
        with open(path, "w") as file:
            file.write(text)
        return path
    words = ["chain", "deploy", "--endpoint", chain.url, "--payer", "deployer",
             "--config", write("others.yaml", "role: auto\n")]
    members = write("members.csv", f"address,weight\n{FRIEND},30\n{OTHER},70\n")
    refuses(node.cli, [
        (words[:4], 3, "--payer KEY are required"),
        ([*words, "--token", "none"], 3, '--token: "none" is not an EVM'),
        ([*words, "--supply", "much"], 3, "--supply must be a whole number up to"),
        ([*words, "--members", "none.csv"], 5, "none.csv"),
        ([*words, "--members", write("bad.csv", f"{FRIEND},30\nme,70\n")], 3,
         "bad.csv:2: invalid EVM address"),
        ([*words, "--members", write("twice.csv", f"{FRIEND},30\n" * 2)], 3,
         "twice.csv:2: 0x"),
    ])
    made = node.cli(*words, "--members", members, "--supply", "5000", "--second-chain",
                    expect=0).data
    packed = "".join(f"{int(address, 16):040x}{weight:024x}" for
                     address, weight in sorted([(FRIEND, 30), (OTHER, 70)]))
    expect("members", (made["members"], chain.call(
        made["contracts"]["gateway"], "membersHash()(bytes32)")),
        (2, chain.keccak("0x" + packed)))
    expect("whose tokens", [chain.call(made["contracts"]["token"], "balanceOf(address)(uint256)", at)
                            for at in (payer, made["contracts"]["treasury"])], [0, 5000 * COIN])


def test_mainchain_deploy(context):
    """A deployment that broke off is run again and makes nothing twice; the
    doctor says what is wrong"""
    net = network(context, validators=2)
    main, = net.chains
    node = net.nodes[0]
    config = os.path.join(context.folder, "node.yaml")
    with open(config, "w") as file:
        file.write("# mine\nrole: auto\n")
    node.cli("key", "new", "deployer", "--evm", expect=0)
    payer = net.cli("key", "show", "deployer", expect=0).data["address"]
    words = ["chain", "deploy", "--endpoint", main.url, "--payer", "deployer",
             "--config", config]
    done = node.cli(*words)
    expect("exit without coins", done.code, 1)
    expect("error", done.data["error"]["name"], "payer_low")
    main.send(payer, "--value", "1ether")
    planned = node.cli(*words, "--dry-run", expect=0).data
    expect("transactions planned", (planned["transactions"],
                                    planned["contracts"]), (5, None))
    expect("transactions sent in a dry run", int(main.cast("nonce", payer)), 0)
    with open(config) as file:
        expect("configuration", file.read(), "# mine\nrole: auto\n")
    taken = node.cli(*words[:-1], os.path.join(node.folder, "config.yaml"))
    expect("error where another gateway stands", taken.data["error"]["name"],
           "config")
    expect("transactions sent for that", int(main.cast("nonce", payer)), 0)
    # Nothing gets into a block: the first transaction is sent, and no more.
    main.rpc("evm_setIntervalMining", 0)
    done = node.cli(*words, "--timeout", "1")
    expect("exit while nothing is mined", done.code, 7)
    main.rpc("evm_setIntervalMining", 1)
    first = node.cli(*words, expect=0).data
    with EndPoint(main.url) as proxy:
        proxy.lie = without_logs
        again = node.cli(*[word.replace(main.url, f"http://{proxy.place}")
                           for word in words], expect=0).data
        expect("that it refused", proxy.told > 0, True)
        # Whoever cannot tell what is there does not make it again.
        proxy.lie = without_words
        done = node.cli(*[word.replace(main.url, f"http://{proxy.place}")
                          for word in words])
        expect("error", done.data["error"]["name"], "chain_answer")
    expect("contracts", again["contracts"], first["contracts"])
    expect("transactions", again["transactions"], 0)
    expect("transactions of the payer",
           int(main.cast("nonce", payer)), 5)
    expect("members", main.call(first["contracts"]["gateway"],
                                "membersHash()(bytes32)"),
           main.call(main.gateway, "membersHash()(bytes32)"))
    with open(config) as file:
        text = file.read()
    if not text.startswith("# mine\nrole: auto\nmain_chain:\n"):
        raise Failure(f"the configuration is {text}")

    deploy_for_others(context, node, main, payer)
    node.cli("chain", "doctor", expect=0)
    asked = []
    with EndPoint(main.url) as proxy:
        proxy.before = asked.append
        node.cli("chain", "doctor", "--endpoint", f"http://{proxy.place}",
                 expect=0)
    expect("that the doctor asked there", bool(asked), True)
    relayer = node.rpc("chain.status")[0]["payer"]["address"]
    main.rpc("anvil_setBalance", relayer, "0x0")

    def complaint():
        done = node.cli("chain", "doctor")
        return done.code == 6 and [row["name"] for row in done.data
                                   if not row["ok"]] == ["payer"]
    wait_until("the doctor says that the payer is empty", 40, complaint, 0.5)


def link(chain, node):
    """Keys for a validator that had none, and its address in the ledger."""
    return node.cli(*make_keys(chain, node), "key", "link", "node", "--evm",
                    "chain")


def test_mainchain_joined(context):
    """A network that began without a chain gets one: validators link their
    addresses, one operator deploys, all take it into their configuration"""
    other = network(context, validators=1)
    chain, = other.chains
    net = network(context, chains=0)
    node = net.nodes[0]
    words = ["chain", "deploy", "--endpoint", chain.url, "--payer", "faucet",
             "--keys", other.keys]
    early = node.cli(*words, "--config", os.path.join(node.folder,
                                                      "config.yaml"))
    expect("exit before addresses are linked", early.code, 6)
    expect("the hint names the command", "chain signers" in early.data["error"]["hint"], True)
    for each in net.nodes:
        expect("exit of key link", link(chain, each).code, 0)
    made = [node.cli(*words, "--token", chain.token, "--config", os.path.join(
        each.folder, "config.yaml"), expect=0).data for each in net.nodes]
    expect("contracts", [row["contracts"] for row in made],
           [made[0]["contracts"]] * 4)
    expect("transactions", [row["transactions"] for row in made], [1, 0, 0, 0])
    for each in net.nodes:
        each.stop()
        each.start()
    for each in net.nodes:
        wait_until(f"{each.name} has its chain open", 60, lambda: each.rpc(
            "chain.status")[0]["open"])
    chain.rpc("anvil_setBalance", made[0]["contracts"]["treasury"], hex(COIN))
    decide(net, [("treasury", "Coins", [f"transfer {chain.id} coin {OTHER} "
                                        "11"])])
    expect("coins", chain.balance(OTHER), 11)
    expect("batches of the other network",
           chain.call(chain.gateway, "nextNonce()(uint64)"), 0)


@pytest.mark.critical
def test_mainchain_absent(context):
    """A validator who never links an address does not keep the others from
    their main chain; when he comes at last he counts from the next epoch on"""
    other = network(context, validators=1)
    chain, = other.chains
    net = network(context, "link.grace_ms=4000", chains=0)
    node, late = net.nodes[0], net.nodes[3]
    words = ["chain", "deploy", "--endpoint", chain.url, "--payer", "faucet",
             "--keys", other.keys, "--token", chain.token, "--config"]

    def deploy(each):
        return node.cli(*words, os.path.join(each.folder, "config.yaml"))

    def start_again(each):
        each.stop()
        each.start()
    for each in net.nodes[:3]:
        expect("exit of key link", link(chain, each).code, 0)
    wait_until("the members are fixed", 30,
               lambda: node.rpc("chain.members")["fixed"])
    for each in net.nodes[:3]:
        expect("exit of chain deploy", deploy(each).code, 0)
    for each in net.nodes[:3]:
        start_again(each)
    for each in net.nodes[:3]:
        wait_until(f"{each.name} has its chain open", 60, lambda: each.rpc(
            "chain.status")[0]["open"])
    row, = node.rpc("chain.status")
    chain.rpc("anvil_setBalance", row["contracts"]["treasury"], hex(COIN))
    decide(net, [("treasury", "Coins", [f"transfer {chain.id} coin {OTHER} "
                                        "11"])])
    expect("coins", chain.balance(OTHER), 11)

    expect("exit of the late one's key link", link(chain, late).code, 0)
    expect("transactions", deploy(late).data["transactions"], 0)
    start_again(late)
    wait_until("the late one counts from the next epoch on", 90, lambda:
               late.rpc("validator.list")["epoch"] > 0 and
               not late.rpc("chain.status")[0]["problem"])
    decide(net, [("treasury", "More", [f"transfer {chain.id} coin {OTHER} "
                                       "12"])])
    expect("coins", chain.balance(OTHER), 23)
    invariants.same_state_root(net.nodes)


@pytest.mark.slow
def test_status_gives_the_balance_that_the_payer_needs(context):
    net = network(context, validators=1)
    node, main = net.nodes[0], net.chains[0]

    def payer():
        return node.rpc("chain.status")[0]["payer"]

    def restart_with(wei):
        address = payer()["address"]
        node.stop()
        main.rpc("anvil_setBalance", address, hex(wei))
        node.start()
        wait_until("the node has read the balance", 30, lambda: int(payer()["balance_wei"]) > 0)
        return payer()

    poor = restart_with(1)
    assert poor["low"]
    assert "needs at least " in plain(net, "chain", "status")
    assert not restart_with(2 * int(poor["needed_wei"]))["low"]
    assert "needs at least" not in plain(net, "chain", "status")
