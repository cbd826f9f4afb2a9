"""The text output and the refusals of the commands that deploy and operate a gateway.
Skipped without anvil."""

import json
import re

import pytest

from lib.chain_console import CHECK_FAILED, FAILED, USAGE, Console, main_chain
from lib.chain_network import DAY_S, verified_network
from lib.context import SOURCE, Context
from lib.decisions import FRIEND, OTHER
from lib.gateway_calls import later, run_actions, struct_hash, typed_digest
from lib.payments import EXECUTE
from lib.released_contracts import create
from lib.safe import create_safe

pytestmark = [pytest.mark.slow, pytest.mark.core]

ZEROS = "0x" + "00" * 32
BATCH = "(uint64,uint64,uint64,bool,(address,uint256,bytes,uint64,bytes32)[])"
CERTIFICATE = "(bytes,uint256,bytes)"
GUARDS = ("guard1", "guard2")
SAFEGUARDS = ("--guards 'threshold=2 guard1,guard2' --recovery 'threshold=2 notary,bank' "
              "--notice 7d --limit stake=5tokens")
FIRST, SECOND = "ab" * 32, "cd" * 32


def actions_of(output: str) -> list[str]:
    return re.findall(r'--action "([^"]+)"', output)


class Desk(Console):
    """One validator, and further gateways on its chain, whose signer is the key `signer`."""

    def __init__(self, context: Context) -> None:
        net, _, chain = verified_network(context, stagger_ms=None)
        super().__init__(net, chain)
        chain.rpc("evm_setAutomine", True)
        self.fund_keys("deployer", "signer", "next", "notary", "bank", *GUARDS)
        self.deploy = (f"chain deploy --payer deployer --config {self.folder}/new.yaml --members "
                       f"{self.members('signer')} --token {chain.token} --endpoint {chain.url}")
        self.gateway = ""

    @property
    def at(self) -> str:
        return f"--gateway {self.gateway} --endpoint {self.chain.url}"

    def deploy_gateway(self, options: str, *texts: str) -> None:
        output = self.shows(f"{self.deploy} {options}", *texts)
        self.gateway, = re.findall(r"chain adopt --gateway (\w+)", output)

    def packed(self, name: str) -> str:
        return f"{self.address[name].lower()}{100:024x}"

    def certificate(self, name: str, digest: str) -> str:
        signature = self.chain.sign(self.chain.secret(name)[2:], bytes.fromhex(digest[2:]))
        return f"({self.packed(name)},1,0x{signature.hex()})"

    def vote(self, command: str, *texts: str, keys: tuple[str, ...] = GUARDS) -> None:
        """Run the command with each key, whose output must have the text at its position."""
        for key, text in zip(keys, texts, strict=True):
            self.shows(f"chain {command} {self.at} --from {key}", text)

    def refuses(self, command: str, text: str, key: str = "notary", code: int = USAGE) -> None:
        before = self.nonce(key)
        self.shows(f"chain {command} {self.at} --from {key}", text, code=code)
        assert self.nonce(key) == before, command

    def create_released(self, release: str, types: str, *arguments: object) -> None:
        code = json.loads((SOURCE / f"contracts/released/{release}.json").read_text())
        encoded = self.chain.cast("abi-encode", f"f(bytes,uint64,address{types})",
                                  self.packed("signer"), 1, self.chain.token, *arguments)
        factory = create(self.chain, code["Deployment"]["creation"] + encoded[2:])
        self.gateway = self.chain.call(factory, "gateway()(address)")


def check_approval(d: Desk) -> None:
    chain = d.chain
    approve = f"approve --members {d.members('next')} --yes"
    rotation = ("Rotate(uint64 epoch,bytes32 members,uint64 nextEpoch)", "0x1",
                chain.keccak(d.packed("next")), "0x2")
    digest = typed_digest(chain, d.gateway, *rotation)
    chain.send(d.gateway, f"rotate(bytes,uint64,{CERTIFICATE},(uint256,address,bytes32,"
               f"{CERTIFICATE}))", d.packed("next"), 2, d.certificate("signer", digest),
               f"({chain.id},{d.gateway},{struct_hash(chain, *rotation)},"
               f"{d.certificate('next', digest)})")
    d.refuses(approve, "neither a gateway guard nor in the recovery set", "deployer")
    d.refuses("approve", "unknown without a node", "guard1", 5)
    d.vote(approve, "still pending until 2 members", "the gateway now uses these signers")


def check_replacement_of_guards(d: Desk) -> None:
    chain, guards = d.chain, f"guards {FRIEND}"
    d.refuses(guards, "no request for these guards")
    action, = actions_of(d.shows(f"chain {guards} {d.at}", "Replace the guards"))
    batch = f"(2,0,{2 ** 40},false,[({d.gateway},0,{action.split()[3]},500000,{ZEROS})])"
    chain.send(d.gateway, EXECUTE, batch, d.certificate("next", chain.call(
        d.gateway, f"batchDigest({BATCH})(bytes32)", batch)))
    d.shows(f"chain policy {d.at}", "delayed 1 of the chain batches")
    d.refuses("stop 7", "no delayed chain batch with nonce 7", "guard1")
    d.vote("stop 0", "still delayed; it is stopped once 2", "no longer delayed")
    later(chain, 60)
    d.vote("stop all", "are stopped once 2", "everything that was delayed until")
    d.shows(f"chain {guards} {d.at}", "requested; the notice period starts when 2")
    d.refuses(guards, "this key is not in it", "deployer")
    d.vote(guards, "requested;", "with --from and any key after", keys=("notary", "bank"))
    d.shows(f"chain policy {d.at}", "NEW GUARDS requested by the signers; they can take over at")
    with d.faulty("eth_getLogs") as endpoint:
        d.shows(f"chain policy --gateway {d.gateway} {endpoint}", "NEW GUARDS may be pending")
    with d.faulty("eth_call", about=chain.selector("terms()")) as endpoint:
        d.shows(f"chain {guards} --gateway {d.gateway} {endpoint}", "injected", code=FAILED)
    d.refuses(guards, "the notice period for these guards ends at", code=FAILED)
    later(chain, 7 * DAY_S)
    d.shows(f"chain {guards} {d.at} --from deployer", "these are the gateway's guards")


def check_handovers(d: Desk) -> None:
    signers = f"--members {d.members('signer')} --epoch 4"

    def start(successor: str) -> str:
        handover = f"handover {successor} {signers}"
        run_actions(d.chain, actions_of(d.shows(f"chain {handover} {d.at}", "Hand the gateway")))
        return handover
    d.refuses(f"handover {FIRST}", "--members is required")
    d.refuses(f"handover {FIRST} {signers}", "this handover is not pending")
    handover = start(FIRST)
    d.shows(f"chain {handover} {d.at}", "a handover is pending; run this command with --from")
    d.refuses(handover, "the notice period of the handover ends at", code=FAILED)
    later(d.chain, 7 * DAY_S)
    with d.faulty("eth_getLogs") as endpoint:
        other = f"chain handover {SECOND} {signers} --gateway {d.gateway} {endpoint}"
        d.shows(other, "the pending handover may be for another network")
        d.shows(f"{other} --from deployer", "it was for another network", code=CHECK_FAILED)
    d.shows(f"chain {handover} {d.at}", "the gateway belongs to this network")
    handover = start(SECOND)
    later(d.chain, 7 * DAY_S)
    d.shows(f"chain {handover} {d.at} --first-nonce 9 --from deployer",
            "with gateway epoch 4 and first nonce 0, which differ", code=CHECK_FAILED)


def test_guards_and_handovers(context: Context) -> None:
    """Each step of an approval, a replacement of the guards and a handover prints the next step.
    A step out of order sends nothing, and a handover that differs from the options is reported."""
    d = Desk(context)
    d.deploy_gateway(SAFEGUARDS, "deposit simulated successfully", "Then all validators restart")
    check_approval(d)
    check_replacement_of_guards(d)
    check_handovers(d)


def test_recovery(context: Context) -> None:
    """`chain recover` refuses incomplete options and signers that would revive old certificates.
    The policy shows a nomination, which the guards can end or let complete."""
    d = Desk(context)
    d.deploy_gateway(SAFEGUARDS)
    recover, both = f"recover --members {d.members('next')}", ("notary", "bank")
    d.refuses("recover", "the validator set is unknown without a node")
    d.refuses(f"{recover} --first-nonce 1", "--first-nonce requires --successor")
    d.refuses(f"recover --successor {FIRST}", "requires that network's signers")
    d.refuses(f"{recover} --epoch 1", "greater than the gateway's current epoch, 1")
    d.refuses(recover, "unless the guards freeze the gateway", code=FAILED)
    d.vote("freeze", "is NOT frozen until 2 guards", "the gateway is frozen")
    d.refuses(recover, "during a freeze, --members requires --epoch")
    d.refuses(f"{recover} --guards none", "cannot remove all guards")
    d.refuses(f"{recover} --successor {d.node.status()['genesis_hash']}",
              "already belongs to this network")
    d.refuses(f"recover --members {d.members('signer')} --epoch 1", "old certificates could be")

    takeover = f"{recover} --successor {FIRST} --guards {FRIEND}"
    d.vote(takeover, "starts when 2 members", "the notice period has started", keys=both)
    d.shows(f"chain policy {d.at}", "signers NOT confirmed", f"successor {FIRST}",
            "with these new guards")
    d.vote("oppose", "the notice period continues", "no recovery or handover is pending")

    recover += " --epoch 3"
    d.vote(recover, "starts when 2 members", "the notice period has started", keys=both)
    d.refuses(recover, "already nominated", code=FAILED)
    later(d.chain, 7 * DAY_S)
    d.shows(f"chain {recover} {d.at} --from deployer", "recovery complete")

    d.vote("freeze", "votes 1 of 2", "the gateway is frozen")
    # With the node's view of this gateway, the earlier signers are compared address by address.
    contracts = {**d.node.rpc("chain.status")[0]["contracts"], "gateway": d.gateway}
    d.shows("chain recover --from notary --epoch 1 --dry-run", "would send",
            "has already reached epoch 1", edits=main_chain(contracts=contracts))
    d.vote("unfreeze --yes", "the gateway remains frozen", "the freeze is lifted")


def check_deployment(d: Desk) -> None:
    nowhere = f"--data-dir {d.folder}/nowhere"
    safe = create_safe(d.chain, OTHER)
    d.shows(f"chain deploy --safe {safe}", "--endpoint URL is required", code=USAGE)
    d.shows(f"{d.deploy} --safe 0x12", "--safe", code=USAGE)
    d.shows(f"{d.deploy} {nowhere} --dry-run", "the gateway is not bound to a network")
    assert d.nonce("deployer") == 0
    d.deploy_gateway(SAFEGUARDS)
    sent = d.nonce("deployer")
    d.shows(f"{d.deploy} --safe {safe}", "without this Safe", code=USAGE)
    with d.faulty("eth_call", about=d.chain.selector("terms()")) as endpoint:
        d.shows(d.deploy.replace(f"--endpoint {d.chain.url}", endpoint), "injected", code=FAILED)
    assert d.nonce("deployer") == sent


def check_adoption(d: Desk) -> None:
    config = d.folder / "adopted.yaml"
    adopt = (f"chain adopt --config {config} --members {d.members('signer')} --gateway {d.gateway} "
             f"--data-dir {d.folder} --genesis-hash {d.node.status()['genesis_hash']}")
    d.shows(adopt, "--endpoint URL and --gateway", code=USAGE)
    with d.faulty("eth_getTransactionByHash", None) as endpoint:
        d.shows(f"{adopt} {endpoint} --dry-run", "their initial state is unverified",
                "nothing was written")
    with d.faulty("eth_getTransactionByHash", {"to": FRIEND}) as endpoint:
        d.shows(f"{adopt} {endpoint}", "were not created by", code=CHECK_FAILED)
    with d.faulty("eth_call", about=d.chain.selector("terms()")) as endpoint:
        d.shows(f"{adopt} {endpoint}", "injected", code=FAILED)
    assert not config.exists()
    d.shows(f"{adopt} --endpoint {d.chain.url}", "The node attests these contracts")
    assert d.gateway in config.read_text()


def check_policy(d: Desk) -> None:
    d.shows(f"chain policy {d.at} --retry 1m --data-dir {d.folder}",
            "cannot read execution.window_ms", "Change the gateway policy")
    d.shows("chain policy --delay 1h --guards guard1", "stake has no limit")
    with d.faulty("eth_chainId", hex(42161)) as endpoint:
        d.shows(f"chain policy --gateway {d.gateway} {endpoint} --delay 1h", "too short")


def check_upgrades(d: Desk) -> None:
    genesis = d.node.status()["genesis_hash"]
    d.shows("chain upgrade --payer next --retry 1m", "already has a policy", code=USAGE)
    d.shows("chain upgrade --payer next", "already runs the code of this release",
            absent="proposal")
    d.create_released("80ceb8d", ",(uint32,uint32,uint32,uint32,address[],uint8,address[],uint8),"
                      "bool", f"(5,3600,0,0,[{FRIEND}],1,[],0)", "true")
    upgrade = f"chain upgrade {d.at} --payer next"
    d.shows(f"{upgrade} --dry-run", "would pay about", "nothing was sent", "will not be bound",
            "delays calls that move or approve", "the signers can overrule the guards")
    assert d.nonce("next") == 0
    run_actions(d.chain, actions_of(d.shows(upgrade, "new code 0x", "Upgrade the gateway")))
    run_actions(d.chain, actions_of(d.shows(
        f"{upgrade} --genesis-hash {genesis}", f"to be bound to {genesis}", "Bind the gateway")))
    assert d.chain.call(d.gateway, "binding()(bytes32)") == f"0x{genesis}"


def test_deployment_adoption_and_upgrade(context: Context) -> None:
    """An endpoint that fails or lacks the contracts' origin ends `chain deploy` and `chain adopt`
    before they send or write anything. An upgrade states its consequences, and its printed
    proposals work."""
    d = Desk(context)
    check_deployment(d)
    check_adoption(d)
    check_policy(d)
    check_upgrades(d)
