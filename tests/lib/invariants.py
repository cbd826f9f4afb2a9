"""What must hold of a network after anything that was done to it."""

import collections
import time

from lib.heights import applied_height
from lib.network import Failure, Rpc, RpcError, wait_until


def height_everywhere(nodes, seconds=40):
    """Wait until every node has stored the highest block that any node reports
    as stored or applied, and return its height."""
    target = max(applied_height(node.status()) for node in nodes)
    for node in nodes:
        wait_until(f"{node.name} reaches height {target}", seconds,
                   lambda: node.height() >= target)
    return target


def hashes(node, top):
    with Rpc(node.socket, timeout=60) as connection:
        blocks = connection.call_many(
            "block.get", [{"height": h} for h in range(1, top + 1)])
    return [(block["hash"], block["parent"]) for block in blocks]


def has_block_after(node, moment):
    """Whether the node has a block that was proposed after `moment` (Unix seconds).
    Comparing heights would be wrong, because an earlier block may already have its
    quorum and be stored much later."""
    return int(node.status()["block_time_ms"]) > moment * 1000


def wait_block_after(node, moment):
    wait_until(f"{node.name} has a block with the new time", 60,
               lambda: has_block_after(node, moment), 0.1)


def same_history(nodes, seconds=40):
    """No two nodes differ at a height, and each block names its parent."""
    top = height_everywhere(nodes, seconds)
    first = hashes(nodes[0], top)
    for h in range(1, top):
        if first[h][1] != first[h - 1][0]:
            raise Failure(f"{nodes[0].name}: block {h + 1} does not follow "
                          f"from block {h}")
    for node in nodes[1:]:
        for h, (mine, theirs) in enumerate(zip(first, hashes(node, top)), 1):
            if mine != theirs:
                raise Failure(f"{nodes[0].name} and {node.name} differ at "
                              f"height {h}: {mine[0]} and {theirs[0]}")
    return top


def acknowledged_kept(nodes, acknowledged):
    """Each (tx, height, index, code) told to a client stands on every node
    just so."""
    if not acknowledged:
        raise Failure("the load got no acknowledgement at all")
    top = max(height for _, height, *_ in acknowledged)
    for node in nodes:
        # A node can acknowledge a transaction before the others have stored it.
        wait_until(f"{node.name} reaches the acknowledged height {top}", 40,
                   lambda: node.height() >= top)
        with Rpc(node.socket, timeout=60) as connection:
            try:
                found = connection.call_many(
                    "tx.get", [{"tx": tx} for tx, *_ in acknowledged])
            except RpcError as error:
                raise Failure(f"{node.name} lost an acknowledged "
                              f"transaction: {error}") from error
        for (tx, height, index, code), seen in zip(acknowledged, found):
            here = (int(seen["height"]), int(seen["index"]),
                    seen["result"]["code"])
            if here != (height, index, code):
                raise Failure(f"{node.name} has {tx} at {here}, the client "
                              f"was told {(height, index, code)}")


def goes_on(network, voter, proposal, choice="for"):
    """A vote handed to any live node becomes final on all of them."""
    for node in network.alive:
        node.wait_ready(60)
        tx = vote(node, voter, proposal, choice)["tx"]
        for other in network.alive:
            wait_until(f"{other.name} has the vote given to {node.name}", 30,
                       lambda: other.rpc("tx.get", tx=tx))


# What passes without anybody doing anything: a node is starting, or there is
# no quorum yet. All else that a node says of a vote is a refusal.
PASSING = {"daemon_unreachable", "not_ready", "timeout"}


def vote(node, voter, proposal, choice, seconds=60):
    """Until it is final: tried again only while what keeps it is passing."""
    end = time.monotonic() + seconds
    passed = collections.Counter()
    while True:
        result = node.cli("vote", str(proposal), choice, "--as", voter)
        if result.code == 0:
            return result.data
        name = result.data["error"]["name"] if result.data else "no answer"
        if name not in PASSING or time.monotonic() > end:
            again = ", ".join(f"{count} times for {what}"
                              for what, count in passed.items())
            raise Failure(f"{node.name} does not take a vote, tried again "
                          f"{again or 'never'}: exit {result.code}: "
                          f"{result.out} {result.err}")
        passed[name] += 1
        time.sleep(0.3)


def same_state_root(nodes):
    """The state roots at one height are equal. The nodes need not be at that
    height simultaneously, because an observer can trail a busy network."""
    roots = collections.defaultdict(dict)

    def at_common_height():
        for node in nodes:
            status = node.status()
            roots[status["state_height"]][node] = status["state_root"]
        return any(len(seen) == len(nodes) for seen in roots.values())
    wait_until("all nodes show a state root for the same height", 30, at_common_height)
    for height, seen in roots.items():
        if len(set(seen.values())) > 1:
            raise Failure(f"the state roots at height {height} differ: "
                          f"{[(node.name, root) for node, root in seen.items()]}")


def checkpoints_certified(node, top, above=0, seconds=60):
    """Wait until the node has the certificates of the checkpoint at height `top`
    and of all earlier checkpoints above the height `above`. Checkpoints whose
    blocks the node does not retain are exempt."""
    height = top

    def complete():
        nonlocal height
        with Rpc(node.socket, timeout=60) as connection:
            first = int(connection.call("node.status")["first_height"])
            while height > above and height >= first:
                try:
                    checkpoint = connection.call("checkpoint.get", height=height)
                except RpcError as error:
                    raise Failure(f"checkpoint {height}: {error}") from error
                if not checkpoint["certified"] or int(checkpoint["height"]) != height:
                    raise Failure(f"checkpoint {height}: {checkpoint}")
                height = int(checkpoint["previous"])
        return True
    wait_until(f"{node.name} has the certificate of every checkpoint", seconds,
               complete, pause=0.2)


def all_hold(network, voter, proposal, acknowledged=None):
    """Everything at once, after the last fault was mended."""
    goes_on(network, voter, proposal)
    same_history(network.alive)
    if acknowledged is not None:
        acknowledged_kept(network.alive, acknowledged)
