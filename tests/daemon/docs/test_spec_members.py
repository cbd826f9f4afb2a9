"""Comparison of the membership register with an implementation written from
doc/spec/members.md alone.

lib/wallet.py and lib/register.py share no code with the product."""

import json
import os
import time

import pytest

from lib import wallet
from lib.assertions import expect_equal
from lib.clock import Clock
from lib.founders import Founders
from lib.network import RpcError, wait_until
from lib.register import DELAYED, DONE, EXCLUDE, INVITE, REPLACE, WITHDRAW
from lib.spec_follower import Follower
from lib.wallet import Key, fixed

DELAY_S = 600
HOUR_MS = 3600000
# There are no idle blocks, and every block has a checkpoint.
PARAMETERS = {
    "consensus.heartbeat_ms": 0, "checkpoint.blocks": 1, "members.equal": 1,
    "vote.min_stake": 1, "proposal.min_stake": 0, "proposal.deposit": 0,
    "standard.delay_ms": 0, "register.replace_delay_ms": 1000 * DELAY_S,
    "register.exclude_delay_ms": 1000 * DELAY_S,
    "register.expiry_ms": 1000 * DELAY_S}
HALT_S = 300
PARAMETERS_9 = {"register.contested_delay_ms": 1000 * DELAY_S + 1,
                "halt.min_ms": 1000 * HALT_S}


class Club(Founders):
    """A network with three members and two registrars. One registrar is not a
    member."""

    def __init__(self, context, protocol):
        super().__init__(context, 1, voters=())
        self.protocol = protocol
        self.clock = Clock(context)
        self.members = [Key() for _ in range(3)]
        self.registrars = [self.members[0], Key()]
        self.write_entries()
        path = os.path.join(self.folder, "genesis.json")
        with open(path, "w") as file:
            json.dump(self.genesis_file(), file)
        self.init(0, path, self.cli("genesis", "show", path, expect=0).data["short_hash"])
        self.start()
        self.node = self.nodes[0]
        self.follower = Follower(self.node, context.source / "doc" / "spec")
        self.state, self.hash = self.follower.state, self.follower.genesis.hash
        expect_equal("hash", self.node.status()["genesis_hash"], self.hash.hex())

    def spawn(self, index, environment=None):
        return super().spawn(index, self.clock.environment)

    def now_ms(self):
        return int(1000 * (time.time() + self.ahead))

    def genesis_file(self):
        with open(self.entries) as file:
            entry = json.load(file)
        return {
            "protocol": self.protocol, "chain_id": "coop", "time_ms": self.now_ms(),
            "parameters": PARAMETERS | (PARAMETERS_9 if self.protocol >= 9 else {}),
            "validators": [{name: entry[name]
                            for name in ("key", "weight", "name")}],
            "registrars": {"threshold": 2, "members": [
                key.public.hex() for key in self.registrars]},
            "accounts": [{"key": key.public.hex(), "stake": 1, "reputation": 0,
                          "name": name} for key, name in
                         zip(self.members, ("Jörg Weiß", "李明", ""))]}

    def send(self, key, payload, expect="ok"):
        """Submit a transaction, compare the state root, and return the nonce used."""
        nonce, _ = self.state.nonces.get(self.state.indexes[key.public], (0, 0))
        raw = wallet.signed_tx(key, self.hash, wallet.tx_body(
            key.public, nonce, payload, self.now_ms() + HOUR_MS))
        try:
            result = self.node.rpc("tx.submit", tx=raw.hex())["result"]
        except RpcError as error:
            result = error.data
        expect_equal(payload[:40].hex(), result["name"], expect)
        self.follower.catch_up()
        return nonce

    def propose_act(self, author, kind, **fields):
        self.send(author, wallet.register_act(kind, **fields))
        return len(self.state.register.acts)

    def act(self, kind, approvers=None, **fields):
        first, second = approvers or self.registrars
        number = self.propose_act(first, kind, **fields)
        self.send(second, wallet.register_approve(number))
        return number

    def succession(self, old, new):
        return {"key": new.public,
                "proof": wallet.possession(self.hash, old.public, new)}

    def record(self, key):
        proof = wait_until("a checkpoint has it", 30, lambda: self.node.rpc(
            "state.proof", keys=[key.hex()], min_height=self.follower.height))
        return bytes.fromhex(proof["records"][0]["value"])


def invite(club):
    """Create three invitations, accept one and withdraw one, and return the new
    member."""
    used, withdrawn, _ = invitations = [Key() for _ in range(3)]
    member = Key()
    club.act(INVITE, keys=[key.public for key in invitations])
    club.act(WITHDRAW, keys=[withdrawn.public], ground=b"Wrong address")
    club.send(withdrawn, wallet.accept(**club.succession(withdrawn, member)),
              "invitation_void")
    club.send(used, wallet.accept(**club.succession(withdrawn, member)),
              "bad_signature")
    club.send(used, wallet.set_name(b"Early"), "not_member")
    for name, result in (("JO\u0308RG  WEISS", "name_taken"), ("Zoë", "ok")):
        club.send(used, wallet.accept(**club.succession(used, member),
                                      name=name.encode()), result)
    return member


@pytest.mark.parametrize("protocol", [6, 9])
def test_spec_register(context, protocol):
    """The state root after each name change, invitation, key replacement, exclusion and
    resignation can be computed from the specification."""
    club = Club(context, protocol)
    first, second, third = club.members
    club.send(third, wallet.set_name("مريم".encode()))
    club.send(second, wallet.set_name(b""))
    old, new = invite(club), Key()
    club.send(old, wallet.guardians([second.public, third.public], 2))
    replacement = {"member": old.public, **club.succession(old, new)}
    club.send(old, wallet.register_object(club.act(REPLACE, **replacement)))
    club.act(REPLACE, [second, third], **replacement)
    club.send(first, wallet.register_object(club.propose_act(
        first, EXCLUDE, member=third.public, ground=b"A mistake")))
    club.propose_act(first, INVITE, keys=[Key().public],
                     expires_ms=club.now_ms() + HOUR_MS)
    club.act(EXCLUDE, member=second.public, ground=b"Moved away")
    club.move_on(DELAY_S + 1)
    club.send(third, wallet.resign())
    club.send(old, wallet.set_name(b"Thief"), "key_replaced")
    club.send(new, wallet.set_name(b"Zoe"))
    expect_equal("states of the acts, all compared", (
        [act.state for act in club.state.register.acts], club.state.known),
        ([3, 3, 6, 3, 7, 5, 3, 3], True))


@pytest.mark.parametrize("protocol", [9, 10])
def test_spec_halt(context, protocol):
    """The state root after a halt, a change of guardians, a member's own key
    replacement and a recovery can be computed from the specification."""
    club = Club(context, protocol)
    first, second, third = club.members
    own, recovered = Key(), Key()
    club.send(third, wallet.guardians([first.public], 1))
    club.send(third, wallet.guardians([second.public], 1))
    club.propose_act(third, REPLACE, member=third.public, **club.succession(third, own))
    club.act(REPLACE, member=second.public, **club.succession(second, recovered))
    for step_s, state in ((DELAY_S + HALT_S + 1, DELAYED), (DELAY_S + 1, DONE)):
        club.move_on(step_s)
        club.send(own, wallet.set_name(f"After {step_s} s".encode()))
        expect_equal("state of the recovery, all compared",
                     (club.state.register.acts[1].state, club.state.known), (state, True))


@pytest.mark.parametrize("protocol", [6, 9])
def test_spec_ballots(context, protocol):
    """Ballots with ids, voting dates, long texts and register actions have the
    encodings and state records that the specification defines."""
    club = Club(context, protocol)
    first, second, third = club.members
    act = club.act(EXCLUDE, member=third.public, ground=b"Moved away")
    starts_ms = club.now_ms() + 72 * HOUR_MS
    ends_ms = starts_ms + 400 * HOUR_MS
    seats = wallet.action_registrars([first.public, second.public], 1)
    for number, (kind, text, action, dates, appeals) in enumerate((
            (4, b"x" * 262144, seats, (starts_ms, ends_ms), 0),
            (1, b"", wallet.action_appeal(act), (0, 0), act)), 1):
        nonce = club.send(first, wallet.proposal(kind, b"T", text, False,
                                                 [action], *dates))
        its_id = wallet.proposal_id(club.hash, first.public, nonce, kind, b"T",
                                    text, [action])
        record = club.record(b"P" + fixed(number, 4))
        tail = b"".join(map(fixed, dates)) + fixed(appeals, 4)
        if protocol >= 9:  # The electorate time: members.md 5.4
            since_ms = club.state.register.acts[act - 1].proposed_ms if appeals else \
                int(club.node.rpc("proposal.get", proposal=number)["submitted_ms"])
            probation_ms = club.follower.genesis.governance["register.probation_ms"]
            tail += fixed(since_ms - probation_ms)
        expect_equal("P", (record[1:33], record[-len(tail):]), (its_id, tail))
        expect_equal("Y", club.record(b"Y" + fixed(number, 4)),
                     b"\1" + action.layout)
    club.wait_state(2, "voting")
    club.send(first, wallet.vote([(2, 1, b"", its_id[::-1])]), "other_proposal")
    club.send(first, wallet.vote([(2, 1, b"", its_id)]))
    club.send(second, wallet.vote([(2, 1)]))
    tally = club.node.rpc("tally.get", proposal=2)
    expect_equal("heads", (tally["choices"]["for"]["weight"],
                           tally["eligible"]["weight"]), ("2", "3"))
