"""The way from protocol version 10 to the newest rules, as `health` describes it."""

import shlex
from collections.abc import Callable

from lib.app import run
from lib.basics import wait_until
from lib.clock import Clock
from lib.context import Context
from lib.network import Network
from lib.output import plain

MEMBERS = ["ana", "ben", "cho"]


def exposed_network(context: Context, *params: str, preset: str | None = "association", protocol: int = 10) -> Network:
    """The long heartbeat keeps the suggested height of the upgrade low."""
    return context.network(
        validators=1, voters=[(name, 900000, 10) for name in MEMBERS], preset=preset,
        clock=Clock(context).for_all_processes(),
        params=[f"protocol={protocol}", *["halt.min_ms=365d"] * (protocol >= 9), "epoch.length_ms=1d",
                "consensus.heartbeat_ms=10m", *params,
                *(f"{kind}.{rule}" for kind in ("technical", "constitutional")
                  for rule in ("delay_ms=0", "voting_ms=10m", "timelock_ms=0"))])


def warning(net: Network) -> str:
    return str(run(net, "health").get("exposure", {}).get("text", ""))


def pass_remedy(net: Network) -> None:
    """Paste the last line of `health`, and pass that proposal."""
    program, *words, key = shlex.split(plain(net, "health").splitlines()[-1])
    assert (program, key) == ("bcai-gov", "KEY")
    number = run(net, *words, "ana")["proposal"]
    assert f"proposal {number} is in progress" in warning(net)
    net.wait_state(number, "voting")
    net.vote([str(number), "for"], MEMBERS)
    net.end_vote(number)
    net.wait_state(number, "executed")
    assert run(net, "health")["exposure"]["command"] is None


def make_blocks_until(net: Network, what: str, test: Callable[[], bool]) -> None:
    """A stepped clock causes no heartbeats, so transactions must make the blocks."""
    wait_until(what, 60, lambda: run(net, "members", "guardians", "ana", "--as", "ben") and test())


def end_exposure(net: Network, is_association: bool) -> None:
    node = net.nodes[0]
    assert ("members.protection" in warning(net)) == is_association
    pass_remedy(net)
    make_blocks_until(net, "the upgrade", lambda: node.rpc("network.get")["protocol"] == node.status()["protocol"]["version"])
    if is_association:
        assert warning(net).startswith("without members.protection")
        pass_remedy(net)
        net.move_on(86400)
        make_blocks_until(net, "the protection",
                          lambda: run(net, "params", "members.protection")[0]["value"] == "1")
    assert not warning(net)
    assert node.rpc("exposure.get") == {
        "needs_upgrade": False, "needs_protection": False, "remedy": None}
