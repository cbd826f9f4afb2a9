"""The votes, meetings and withdrawals that are open in each kind of recorded network, and the
steps that finish them."""

from collections.abc import Callable
from typing import NamedTuple

from lib import meetings
from lib.app import DAY_S
from lib.basics import wait_until
from lib.chain_network import wait_vault
from lib.decisions import FRIEND, OTHER
from lib.evm import COIN
from lib.recorded import RecordedNetwork
from lib.restored_chain import HOLDER, stake, wait_released


def nothing(_network: RecordedNetwork) -> None:
    """The step of a network that has no such business."""


class Business(NamedTuple):
    # Keys that together pass any proposal. The first submits it.
    members: tuple[str, ...]
    # Finishes the business that ends sooner than a vote on an upgrade can.
    finish_urgent: Callable[[RecordedNetwork], None] = nothing
    finish_rest: Callable[[RecordedNetwork], None] = nothing
    # The recorded queries whose results these steps or an activation change.
    changing: tuple[str, ...] = ()
    # The privacy of a new vote.
    privacy: str = "public"
    has_token: bool = False


def voters(network: RecordedNetwork, proposal: int) -> list[int]:
    choices = network.nodes[0].rpc("tally.get", proposal=proposal)["choices"]
    return [choices[name]["voters"] for name in ("for", "against", "abstain")]


def count_hidden_vote(network: RecordedNetwork) -> None:
    network.wait_state(2, "passed", seconds=120)
    assert voters(network, 2) == [2, 1, 0]


def pay_withdrawal_once(network: RecordedNetwork) -> None:
    node = network.nodes[0]
    assert int(stake(network)) == (1_000_000 - 2 * 20) * 10 ** 6
    refusal = node.cli("stake", "transfer", "bob_dev", "5", "--as", HOLDER, expect=1)
    assert "lost paid withdrawals" in refusal.out
    # The recordings up to 0.6.0 pay an address that clients now take for a burn address.
    recipients = OTHER, f"0x{0xb0b:040x}"
    for main in network.chains:
        assert sum(map(main.tokens, recipients)) == 0
        wait_released(network, *recipients)
        wait_vault(node, settled=2)
        assert main.tokens(FRIEND) == sum(map(main.tokens, recipients)) == 20 * COIN


def close_motion(network: RecordedNetwork) -> None:
    meetings.finish_item(network, 2, ["vote 2 for --as cho"], "passed")
    assert voters(network, 2) == [2, 1, 0]


def finish_meeting(network: RecordedNetwork) -> None:
    node = network.nodes[0]
    key = node.rpc("proposal.get", proposal=3)["vote_key"]
    meetings.hold_item(network, 3, [f"election vote 3 ben --as {name}"
                                    for name in ("ana", "cho", "dev")], "executed")
    assert node.rpc("proposal.get", proposal=3)["vote_key"] == key
    node.cli("meeting", "end", "1", "--as", "ana", expect=0)
    agenda = node.cli("meeting", "minutes", "1", expect=0).data["agenda"]
    assert {row["proposal"]: "advisory" in row for row in agenda} == {2: False, 3: False, 4: True}


def finish_vote_by_balances(network: RecordedNetwork) -> None:
    node = network.nodes[0]
    node.cli("vote", "1", "against", "--as", "bob", expect=0)
    assert "revoked" in node.cli("vote", "1", "against", "--as", "carol", expect=1).out
    network.end_vote(1)
    network.wait_state(1, "passed")
    assert voters(network, 1) == [1, 1, 0]


def finish_recovery_and_waiting_result(network: RecordedNetwork) -> None:
    node = network.nodes[0]
    again = node.cli("vote", "2", "for", "--as", "phone", expect=1)
    assert again.data["error"]["name"] == "key_too_new"
    new_key = node.cli("members", "show", "dev", expect=0).data["acts"][0]["new_key"]

    network.move_on(3 * DAY_S)
    network.wait_state(1, "passed")
    wait_until("the recovery has taken effect", 60,
               lambda: node.cli("members", "show", "dev", expect=0).data["account"] == new_key)

    network.vote(["2", "for"], ["ben", "cho"])
    network.end_vote(2)
    network.wait_state(2, "queued", seconds=120)
    assert voters(network, 2) == [3, 1, 0]
    review = node.cli("tally", "2", expect=0).data["review"]
    assert (review["established"], review["recent"]) == (3, 1)


HOLDERS = "henry_dao", "alice_whale", "bob_dev", "diana_validator"
BOARD = "ana", "ben", "cho"
# By the name of the network's directory in its record. The main network has none.
BUSINESS = {
    "": Business(HOLDERS, changing=("validators-history",)),
    "association": Business(BOARD, count_hidden_vote, privacy="secret"),
    "token": Business(("alice", "phone", "carol"), count_hidden_vote, privacy="sealed",
                      has_token=True),
    "meeting": Business(BOARD, close_motion, finish_meeting, ("meeting", "votes")),
    "balances": Business(("alice", "bob"), nothing, finish_vote_by_balances, ("tally", "votes"),
                         has_token=True),
    "restored": Business(HOLDERS, nothing, pay_withdrawal_once),
    "waiting": Business(BOARD, nothing, finish_recovery_and_waiting_result,
                        ("result", "acts", "newcomer", "recovery", "votes")),
}


def kind_of(record: str) -> str:
    return record.partition("/")[2]
