"""Two small networks for record.py, with the features that exclude those of the main network.

Each stops while its last proposal is an open hidden vote with two ballots for and one against.
A later version can count it only if it reads the trustee's stored secrets."""

from collections.abc import Callable
from typing import NamedTuple

from lib import elections
from lib.network import Network

PARAMS = [f"{kind}.{rule}" for kind in ("standard", "constitutional")
          for rule in ("delay_ms=0", "voting_ms=12000", "timelock_ms=0", "late_window_bp=0")]
MEMBERS = "ana", "ben", "cho", "dev", "eve"


class Plan(NamedTuple):
    start: Callable[[str, str], Network]
    make_history: Callable[[Network], None]
    queries: dict[str, str]


def run(network: Network, command: str, key: str) -> dict[str, str]:
    return network.nodes[0].cli(*command.split(), "--as", key, expect=0).data


def open_vote(network: Network, privacy: str, voters: tuple[str, ...]) -> int:
    number = int(run(network, f"proposal submit --title Hall --privacy {privacy}",
                     voters[0])["proposal"])
    network.wait_state(number, "voting", seconds=120)
    for voter, choice in zip(voters, ("for", "for", "against"), strict=True):
        run(network, f"vote {number} {choice}", voter)
    return number


def start_association(build: str, folder: str) -> Network:
    return Network(build, folder, validators=1, preset="association",
                   voters=[(name, 1, 0) for name in MEMBERS],
                   office="Board seats=2 term=730d endorsers=1 nominations=8s",
                   params=[*PARAMS, "register.probation_ms=0"], settings=["http.access=public"])


def use_association(network: Network) -> None:
    """Elect a board by secret ballot, with a proxy."""
    run(network, "delegate set dev", "eve")
    number = int(run(network, "office elect Board --title Board", "ana")["proposal"])
    for name in MEMBERS[:3]:
        run(network, "office stand Board", name)
        run(network, f"office endorse Board {name}", "dev")
    network.wait_state(number, "voting", seconds=120)
    for voter in MEMBERS[:4]:
        elections.vote(network.nodes[0], number, voter, "ben", "cho")
    network.wait_state(number, "executed", seconds=120)
    open_vote(network, "secret", MEMBERS[:3])


def start_token(build: str, folder: str) -> Network:
    # The vote must end even if the chain is not started again.
    return Network(build, folder, validators=1, chains=1, words=["--token", "demo"],
                   params=[*PARAMS, "power.hold_max_ms=1000"])


def use_token(network: Network) -> None:
    """Link three wallets, replace one voting key, and finish a sealed vote."""
    node = network.nodes[0]
    for key, wallet in ("alice", "alice"), ("bob", "bob"), ("carol", "carol"), ("phone", "bob"):
        node.cli("power", "link", key, "--evm", f"{wallet}-wallet", expect=0)
    voters = "alice", "phone", "carol"
    number = open_vote(network, "sealed", voters)
    network.wait_state(number, "passed", seconds=120)
    open_vote(network, "sealed", voters)


PLANS = {
    "association": Plan(start_association, use_association, {
        "election": "election show 1", "voters": "vote list 1", "ballots": "vote anonymous 1",
        "proxies": "proposal proxies 1"}),
    "token": Plan(start_token, use_token, {"tally": "tally 1", "votes": "vote list 1"}),
}
