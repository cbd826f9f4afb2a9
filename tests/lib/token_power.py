"""Networks whose voting power comes from a token, and the chain of that token.

    with token_chain(context) as chain:
        token = Token(chain, "TimestampToken")
        ada = token.fund(Wallet("ada"), 1000)
        net = start_network(context, token)
        wait_reading(net, chain)
"""

import contextlib
import functools
import hashlib
import json
import pathlib

from lib import evm
from lib.anvil import ACCOUNTS, CHAIN_ID, KEYS, Anvil
from lib.basics import Failure, wait_until
from lib.cast import cast
from lib.context import SOURCE
from lib.procedure import Page
from lib.safe import create_safe, execute_as_safe

FAUCET = ACCOUNTS[0]
SUPPORT = {"against": 0, "for": 1, "abstain": 2}


def word(value):
    return f"{int(str(value), 0):064x}"


class Wallet:
    """An EVM key that is derived from a name."""

    def __init__(self, name):
        self.name = name
        self.secret = "0x" + hashlib.sha256(name.encode()).hexdigest()

    @functools.cached_property
    def address(self):
        return cast("wallet", "address", self.secret)

    def __str__(self):
        return self.address

    def sign(self, text):
        """The result of personal_sign."""
        return cast("wallet", "sign", "--private-key", self.secret, "0x" + text.encode().hex())

    def save(self, net):
        """Store the key in the network's key directory, and return its name there."""
        name = f"{self.name}-wallet"
        net.cli("key", "import", name, "--evm", stdin=self.secret[2:], expect=0)
        return name


class TokenChain(evm.Chain):
    """An anvil that mines every transaction immediately, and an empty block every second. A block
    is finalised two epochs of `epoch` blocks later. `act` sends as any address."""

    def __init__(self, folder, chain=CHAIN_ID, epoch=1):  # pylint: disable=super-init-not-called
        self.anvil = Anvil(folder, block_s=1, chain=chain, epoch=epoch)
        self.id, self.url = chain, self.anvil.url
        self.secrets = {"faucet": "0x" + KEYS[0]}
        self.rpc("anvil_autoImpersonateAccount", True)

    def transact(self, sender, **fields):
        self.rpc("anvil_setBalance", str(sender), hex(10000 * evm.COIN))
        sent = self.rpc("eth_sendTransaction", {"from": str(sender), "gas": hex(8000000), **fields})
        self.rpc("evm_mine")
        receipt = wait_until("the transaction is mined", 30,
                             lambda: self.rpc("eth_getTransactionReceipt", sent), 0.01)
        if int(receipt["status"], 16) != 1:
            raise Failure(f"reverted: {fields}"[:300])
        return receipt

    def act(self, sender, to, function, *words):
        """Call a function whose arguments are addresses and numbers."""
        return self.transact(sender, to=str(to),
                             data=self.selector(function) + "".join(map(word, words)))

    def create(self, name, *words):
        """Deploy a contract of contracts/fixtures, and return its address."""
        code = json.loads((SOURCE / "contracts/fixtures.json").read_text())[name]
        receipt = self.transact(FAUCET, data=code + "".join(map(word, words)))
        return receipt["contractAddress"]


@contextlib.contextmanager
def token_chain(context, chain=CHAIN_ID, epoch=1):
    """With a test clock, call `Clock(context).for_all_processes()` first."""
    made = TokenChain(context.folder, chain, epoch)
    try:
        yield made
    finally:
        made.anvil.close()


class Token:
    """`kind` is BlockToken, TimestampToken, CompoundToken, OddClockToken, NoVotesToken or
    Collection. Amounts are in whole tokens, and holders are wallets or addresses."""

    def __init__(self, chain, kind="BlockToken", decimals=18):
        self.chain = chain
        self.has_votes = kind not in ("NoVotesToken", "Collection")
        self.one = 10 ** decimals
        self.address = chain.create(kind, decimals)

    def __str__(self):
        return self.address

    def mint(self, holder, tokens):
        self.chain.act(FAUCET, self, "mint(address,uint256)", holder, tokens * self.one)

    def burn(self, holder, tokens):
        self.chain.act(FAUCET, self, "burn(address,uint256)", holder, tokens * self.one)

    def transfer(self, holder, to, tokens):
        self.chain.act(holder, self, "transfer(address,uint256)", to, tokens * self.one)

    def delegate(self, holder, to=None):
        self.chain.act(holder, self, "delegate(address)", to or holder)

    def fund(self, holder, tokens):
        """Mint tokens and delegate them to their holder, which is returned."""
        self.mint(holder, tokens)
        if self.has_votes:
            self.delegate(holder)
        return holder

    def balance(self, holder):
        return self.chain.call(self.address, "balanceOf(address)(uint256)", holder) // self.one


class Governor:
    """OpenZeppelin's Governor, with one vote at a time. Deploy it before the vote's timepoint,
    because its quorum is 0 for earlier timepoints."""

    def __init__(self, token, quorum_percent=4):
        self.chain = token.chain
        self.address = self.chain.create("OracleGovernor", token, quorum_percent)
        self.id = None

    def open(self, timepoint):
        self.chain.act(FAUCET, self.address, "open(uint256)", timepoint)
        self.id = self.chain.call(self.address, "latest()(uint256)")

    def vote(self, holder, choice):
        self.chain.act(holder, self.address, "castVote(uint256,uint8)", self.id, SUPPORT[choice])

    def close(self):
        """End the vote. Returns the sums in base units by choice, and whether it passed."""
        self.chain.act(FAUCET, self.address, "close(uint256)", self.id)
        data = self.chain.rpc("eth_call", {"to": self.address, "data": self.chain.selector(
            "proposalVotes(uint256)") + word(self.id)}, "latest")[2:]
        sums = {choice: int(data[64 * i:64 * i + 64], 16) for choice, i in SUPPORT.items()}
        state = self.chain.call(self.address, "state(uint256)(uint256)", self.id)
        return sums, {3: False, 4: True}[state]


def start_network(context, token, url=None, words=(), **options):
    """Start a network that only signals. The token needs a supply. To make the endpoint fail, pass
    the `url` of a lib.rpcproxy.RpcProxy. `options` are those of lib.network.Network."""
    return context.network(**{"validators": 1, **options},
                           words=["--token", token.address, "--endpoint", url or token.chain.url,
                                  *words])


def wait_reading(net, chain, step_s=0):
    """Wait until every node has a reading that includes all transactions so far, and return it.
    A reading is of the last block before its governance epoch. `step_s` moves the test's clock into
    the next epoch."""
    block = chain.block()

    def current():
        chain.finalise()
        rows = [node.rpc("power.get")["reading"] for node in net.alive]
        return all(row and int(row["block"]) > block and int(row["time_ms"]) > time_ms
                   for row in rows) and rows[0]
    time_ms = 1000 * int(chain.rpc("eth_getBlockByNumber", hex(block), False)["timestamp"], 16)
    if step_s:
        net.move_on(2)
        chain.rpc("evm_mine")
        net.move_on(step_s)
    return wait_until("the validators have read the token again", 120, current, 0.3)


def attach_safe(net, chain, *words):
    """Deploy the contracts with a new Safe, which FAUCET owns, and restart the validators. Returns
    the Safe's address once the chain is open. `chain` gets the contracts and the deployment's
    `warnings` as attributes."""
    safe = create_safe(chain, FAUCET, signs=True)
    net.cli("key", "import", "deployer", "--evm", stdin=KEYS[0], expect=0)
    first, *others = [node for node in net.alive if node.role == "validator"]
    wait_until("the validators have linked their chain keys", 60, lambda: first.cli(
        "chain", "signers").code == 0)
    made = first.cli("chain", "deploy", "--data-dir", first.folder, "--endpoint", chain.url,
                     "--payer", "deployer", "--safe", safe, *words, expect=0).data
    vars(chain).update(made["contracts"], warnings=made["warnings"])
    for node in others:
        node.cli("chain", "adopt", "--data-dir", node.folder, "--endpoint", chain.url,
                 "--gateway", chain.gateway, expect=0)
    execute_as_safe(chain, safe, FAUCET, safe,
                    chain.selector("enableModule(address)") + word(chain.treasury))
    for node in (first, *others):
        payer = net.cli("key", "show", "payer", "--keys",
                        str(pathlib.Path(node.folder, "keys")), expect=0).data["address"]
        chain.rpc("anvil_setBalance", payer, hex(100 * evm.COIN))
        node.stop()
        node.start()
    wait_until("the chain is open", 90, lambda: chain.finalise() or all(
        any(row["open"] for row in node.rpc("chain.status")) for node in net.alive), 0.3)
    return safe


def guide_for_daos(chain, domain):
    """The guide, with a new token, Safe and guards for its placeholders. FAUCET has all tokens."""
    token = Token(chain, "NoVotesToken", 6)
    token.mint(FAUCET, 10 ** 6)
    values = {
        "DOMAIN": domain, "URL": chain.url, "CHAIN": chain.id, "TOKEN": token,
        "USDC": Token(chain, "NoVotesToken", 6), "SAFE": create_safe(chain, FAUCET),
        "WALLET": "wallet", **{f"GUARD{i}": "0x" + f"{i}" * 40 for i in (1, 2, 3)}}
    for name in ("SAFE", "GUARD1", "GUARD2", "GUARD3"):
        chain.rpc("anvil_setBalance", values[name], hex(evm.COIN))
    return Page("token-and-safe.md", values)


EPOCH_S = 7200
# A test with a SharedClock decides when readings are taken and votes end. Its steps skip probes,
# so they would otherwise count as outages.
STEPPED = [f"epoch.length_ms={EPOCH_S * 1000}", "power.outage_ms=86400000", "power.hold_max_ms=1000",
           "standard.delay_ms=0", f"standard.voting_ms={5 * EPOCH_S * 1000}",
           "standard.late_window_bp=0", "checkpoint.ms=500", "consensus.heartbeat_ms=500"]


def next_reading(net, chain):
    """Move a STEPPED network to a reading that includes all transactions so far, and return it."""
    before = net.alive[0].rpc("power.get")["reading"]["number"]
    net.move_on(2)
    chain.rpc("evm_mine")
    chain.finalise()
    chain.finalise()
    net.move_on(EPOCH_S)

    def newer():
        rows = [node.rpc("power.get")["reading"] for node in net.alive]
        return all(row["number"] > before for row in rows) and rows[0]
    return wait_until("the validators have read the token again", 120, newer, 0.1)
