"""Small networks for record.py that stop during a meeting, a vote, a withdrawal and an appeal period.

lib/stored_business.py continues them from the time of the stop."""

import pathlib

from hidden_networks import Plan
from lib import chain_network, meetings
from lib.basics import wait_until
from lib.clock import Clock
from lib.club import BOARD, HOUR_S, LONG_EPOCH, URL, cooperative
from lib.context import Context
from lib.decisions import FRIEND, OTHER
from lib.network import Network
from lib.restored_chain import MATURITY, lost_blocks, wait_released, withdraw
from lib.token_power import STEPPED


def run(network: Network, *commands: str) -> None:
    for command in commands:
        network.nodes[0].cli(*command.split(), expect=0)


def new_context(build: str, folder: str) -> Context:
    pathlib.Path(folder).mkdir()
    return Context(build, folder, False)


def start_meeting(build: str, folder: str) -> Network:
    return cooperative(
        new_context(build, folder), preset="association", office="Chair seats=1 nominations=1h",
        params=["standard.voting_min_ms=1000", "meeting.notice_ms=1h", "members.protection=1",
                LONG_EPOCH]).net


def vote_across_a_gap(network: Network) -> None:
    node = network.nodes[0]
    network.wait_state(network.propose("ana"), "voting")
    node.stop()
    pathlib.Path(node.folder, "keys/sign.log").unlink()
    network.cli("--data-dir", node.folder, "key", "recover-sign-log", "--yes", expect=0)
    node.start()
    wait_until("the gap is recorded", 120,
               lambda: "restored_ms" in node.rpc("proposal.get", proposal=1))
    network.vote(["1", "for"], BOARD)
    network.end_vote(1)
    network.wait_state(1, "passed")


def use_meeting(network: Network) -> None:
    """Leave motion 2 open, the secret election 3 waiting, and motion 4 with an advisory result."""
    vote_across_a_gap(network)
    network.nodes[0].cli(
        "meeting", "call", "--as", "ana", "--title", "General meeting", "--place", "Hall", "--from",
        meetings.date_in(network, 2 * HOUR_S), "--motion", "Accounts", "--elect", "Chair", expect=0)
    meetings.wait_for_key(network, 3)
    meetings.begin(network, 1)
    run(network, "office stand Chair --as ben", "meeting add 1 --motion Thanks --as ana")
    meetings.hold_item(network, 4, ["vote 4 for --as ana"], "passed")
    run(network, "meeting open 1 2 --as ana", "wait proposal 2 voting", "vote 2 for --as ana",
        "vote 2 against --as ben")


def start_balances(build: str, folder: str) -> Network:
    context = new_context(build, folder)
    return context.network(validators=1, chains=1, words=["--token", "demo", "--balances"],
                           clock=Clock(context), params=STEPPED)


def use_balances(network: Network) -> None:
    """Leave vote 1 open: alice has voted, bob has not, and carol has revoked her grant. All three
    are attested, because anvil saves no old state."""
    run(network, *(f"power link {name} --evm {name}-wallet" for name in ("alice", "bob", "carol")))
    network.wait_state(network.propose("alice"), "voting", seconds=120)
    run(network, "power request bob --proposal 1", "power request carol --proposal 1",
        "vote 1 for --as alice", "power revoke carol")


def start_restored(build: str, folder: str) -> Network:
    context = new_context(build, folder)
    return context.network(validators=1, chains=1, clock=Clock(context),
                           params=[*chain_network.PARAMS, MATURITY])


def use_restored(network: Network) -> None:
    """Debit a withdrawal that was paid in a long gap, and leave a second withdrawal waiting."""
    node = network.nodes[0]
    chain_network.wait_status(node, "the vault is funded", lambda row: "unbacked" not in row)
    with lost_blocks(network):
        withdraw(network, FRIEND)
        wait_released(network, FRIEND)
    chain_network.wait_vault(node, settled=1)
    withdraw(network, OTHER)


def start_waiting(build: str, folder: str) -> Network:
    return cooperative(
        new_context(build, folder), preset="association",
        params=["members.protection=1", "register.probation_ms=30d", "standard.voting_ms=7d",
                "register.replace_delay_ms=3d", "halt.min_ms=365d", LONG_EPOCH]).net


def use_waiting(network: Network) -> None:
    """Leave result 1 waiting for appeals, because the newcomer eva has voted with a new link.
    Leave the secret vote 2 open, with a ballot from dev's pending key."""
    node = network.nodes[0]
    link = node.cli("members", "invite", "--url", URL, "--as", "ana", expect=0).data["link"]
    renewed = node.cli("members", "link", link, "--url", URL, "--as", "ana", expect=0).data
    run(network, f"members accept {renewed['links'][0]['link']} --as eva")
    network.wait_state(network.propose("ana"), "voting")
    network.vote(["1", "for"], ["ana", "ben", "cho", "eva"])
    network.end_vote(1)
    network.wait_state(1, "queued")

    run(network, "proposal submit --title Hall --privacy secret --as ana")
    network.wait_state(2, "voting", seconds=120)
    request = node.cli("members", "recover", "dev", "--new-key", "phone", expect=0).data["request"]
    run(network, f"members recover {request} --as ana", "vote 2 for --as ana",
        "vote 2 against --as phone")


PLANS = {
    "meeting": Plan(start_meeting, use_meeting, {
        "gap": "tally 1", "meeting": "meeting show 1", "votes": "vote list 2",
        "advisory": "tally 4"}),
    "balances": Plan(start_balances, use_balances, {"tally": "tally 1", "votes": "vote list 1"}),
    "restored": Plan(start_restored, use_restored, {"block": "block 3"}),
    "waiting": Plan(start_waiting, use_waiting, {
        "result": "tally 1", "acts": "members acts", "newcomer": "members show eva",
        "recovery": "members show dev", "votes": "vote list 2"}),
}
