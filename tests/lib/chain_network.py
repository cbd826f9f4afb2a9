"""Networks with EVM chains, whose tests do not wait in real time for votes or finality.

A vote stays open for minutes, and the test ends it by moving the clock. While the test waits for
a finalised block, it mines the blocks that finality needs."""

import time

from lib.basics import wait_until
from lib.clock import Clock
from lib.providers import use

DAY_S = 86400
# Each vote moves the clock by this much, so it must be well below the ten minutes for which a new
# validator set waits for its rotation signatures.
VOTING_S = 180
PARAMS = [
    *(f"{kind}.{name}={value}"
      for kind in ("technical", "emergency", "constitutional", "treasury", "crosschain")
      for name, value in (("delay_ms", 0), ("voting_ms", VOTING_S * 1000), ("timelock_ms", 0))),
    "proposal.max_open=16", f"execution.window_ms={365 * DAY_S * 1000}",
    "consensus.heartbeat_ms=2000", "checkpoint.ms=500", "anchor.ms=1000",
    # The short governance epochs would make an idle network anchor continuously.
    "anchor.checkpoints=10000"]
FINALISE_EVERY_S = 0.5


class SharedClock(Clock):
    """The clock of every process that the test starts from now on, including anvil. `chains` are
    the chains that `wait_final` advances."""

    def __init__(self, context):
        super().__init__(context)
        self.chains = []
        self.for_all_processes()


def network(context, *params, chains=1, stagger_ms=None, **options):
    """Start a network and wait until its chains are open. A second network continues with the
    clock of the first, after which only the second may move it."""
    earlier = context.networks[-1] if context.networks else None
    clock = earlier.clock if earlier else SharedClock(context)
    net = context.network(chains=chains, params=[*PARAMS, *params], clock=clock, **options)
    net.ahead = earlier.ahead if earlier else 0
    clock.chains += net.chains
    for node in net.nodes if stagger_ms else []:
        use(node, stagger_ms=stagger_ms)
    open_chains(net)
    return net


def verified_network(context, *params, validators=1, stagger_ms=500, **options):
    """Returns the network, its first node and its chain, once the vault is funded and every
    validator has verified it."""
    net = network(context, *params, validators=validators, stagger_ms=stagger_ms, **options)
    for node in net.nodes:
        wait_status(node, "the vault is funded and verified", lambda row: (
            "unbacked" not in row
            and (not row.get("signer") or row["vault"] and row["vault"]["equal"])))
    return net, net.nodes[0], net.chains[0]


def wait_vault(node, settled):
    """Wait until that many chain batches have settled, and the vault matches the ledger."""
    wait_status(node, "the vault matches", lambda row: (
        row["settled"] == str(settled) and row["vault"] and row["vault"]["equal"]))


def open_chains(net, seconds=60):
    """Wait until all chains are open and reachable for every node."""
    def ready(node):
        rows = node.rpc("chain.status")
        return len(rows) == len(net.chains) and all(
            row["open"] and row["reachable"] for row in rows)
    for node in net.alive:
        wait_final(net, f"{node.name} has its chains open", lambda node=node: ready(node), seconds)


def controls_time(net):
    return isinstance(net.clock, SharedClock)


def wait_final(net, what, test, seconds=90):
    """Like `wait_until`, for a condition that may need finalised blocks of the chains. Do not use
    it while a chain must make no blocks."""
    chains = net.clock.chains if controls_time(net) else []
    mined = time.monotonic()

    def poll():
        nonlocal mined
        if time.monotonic() > mined + FINALISE_EVERY_S:
            mined = time.monotonic()
            for chain in chains:
                chain.finalise()
        return test()
    return wait_until(what, seconds, poll, 0.2)


def wait_status(node, what, test, seconds=90, **params):
    """Wait until the main chain's row of chain.status passes `test`, and return the row."""
    def matching():
        row = node.rpc("chain.status", **params)[0]
        return row if test(row) else None
    return wait_final(node.network, f"{node.name}: {what}", matching, seconds)


def wait_outcome(net, number, state="executed", seconds=90):
    """Wait until a proposal has this state on every running node, and return the proposal."""
    def reached():
        rows = [node.rpc("proposal.get", proposal=number) for node in net.alive]
        return rows[0] if all(row["state"] == state for row in rows) else None
    return wait_final(net, f"proposal {number} is {state}", reached, seconds)


def wait_anchored(node, number):
    """Wait until `anchor prove` can prove the outcome of a proposal, and return that proof."""
    tried = None

    def proof():
        # The command can succeed only after another anchor is confirmed.
        nonlocal tried
        confirmed = [row["height"] for row in node.rpc("anchor.list")["anchors"]
                     if row["state"] == "confirmed"]
        if confirmed == tried:
            return None
        tried = confirmed
        done = node.cli("anchor", "prove", str(number))
        return done.data if done.code == 0 else None
    return wait_final(node.network, f"proposal {number} is anchored", proof)


def wait_stake(node, name, tokens, field="stake"):
    """Wait until a deposit has given the key `name` this much stake."""
    account = node.cli("key", "show", name, expect=0).data["public_key"]
    wait_final(node.network, f"{name} has {tokens} tokens as {field}", lambda: int(
        node.rpc("voter.get", account=account)[field]) == tokens * 10 ** 6, 150)
