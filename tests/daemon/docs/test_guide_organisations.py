"""doc/operations/organisations.md, on networks of five founders with the default rules."""

import os
import re

import pytest

from lib.chain_network import DAY_S
from lib.community import proposal_number
from lib.consortium import NAMES, STAKE, Consortium
from lib.procedure import Page, Party

pytestmark = pytest.mark.slow

TOKEN = 10 ** 6


class Organisations(Consortium):
    def __init__(self, context):
        super().__init__(context)
        self.page = Page("../operations/organisations.md", {"KEY": NAMES[0]})
        self.founder = Party(self.build, self.keys, self.folders[0])

    def decide(self, step, title, voters, *more, **values):
        """Submit the step's proposal with this title, and pass it. Returns its number."""
        output = step.run(self.founder, f'proposal submit --as $KEY --title "{title}', *more, **values)
        self.pass_proposal(proposal_number(output), voters)
        return proposal_number(output)

    def poll(self, *voters):
        """Submit an ordinary proposal, cast these ballots for it, and return its number."""
        number = self.propose(NAMES[0])
        self.vote_for(number, voters)
        return number

    def is_settled_by(self, *voters):
        number = self.poll(*voters)
        self.later(1)
        return self.nodes[0].rpc("proposal.get", proposal=number)["state"] != "voting"

    def remove_registrars(self, step, voters):
        assert re.search(rf"\b{step.quotes('done')}\b", step.run(self.founder, "members acts"))
        return self.decide(step, "Remove", voters)


def test_admit_an_organisation(context):
    """The newcomer validates, and its ballot counts like that of a founder."""
    net = Organisations(context)
    node = net.join("newcomer")
    with net.page.section("Admit an organisation") as step:
        account = re.search(r"\w{64}", step.run(net.founder, "key new"))[0]
        net.decide(step, "Admit", NAMES[:4], NODE=node.node_id)
        for name in NAMES:
            step.run(net.founder, "stake transfer", ACCOUNT=account, KEY=name)
        step.run(net.founder, "members name")
        assert step.run(net.founder, "voter list").count("83,334") == len(NAMES)
    net.wait_validators(net.nodes)
    assert not net.is_settled_by(*NAMES[:3])
    assert net.is_settled_by("fay", *NAMES[:3])


def test_expel_an_organisation(context):
    """The stake counts until the exclusion, and again after its transfer to a new account."""
    net = Organisations(context)
    *others, expelled = net.nodes
    with net.page.section("Expel an organisation") as step, net.page.section("Appoint registrars") as registrars:
        net.decide(step, "Expel", NAMES[:4], "--action", f"registrars threshold=4 {','.join(NAMES[:4])}",
                   NODE=expelled.node_id)
        registrars.skip('proposal submit --as $KEY --title "Appoint')
        net.wait_validators(others)
        expelled.stop()
        step.run(net.founder, "members exclude")
        for name in NAMES[1:4]:
            step.run(net.founder, "members approve", ACT=1, KEY=name)
        assert voting_stake(net) == 5 * STAKE
        net.later(14 * DAY_S + 1)
        assert voting_stake(net) == 4 * STAKE
        assert eligible_stake(net, net.remove_registrars(registrars, NAMES[:4])) == 5 * STAKE
    net.cli("key", "new", "eve2", expect=0)
    net.nodes[0].cli("stake", "transfer", "eve2", str(STAKE), "--as", "eve", expect=0)
    assert voting_stake(net) == 5 * STAKE


def eligible_stake(net, number):
    """The tokens of which the quorum of this proposal is a share."""
    return int(net.nodes[0].rpc("proposal.get", proposal=number)["tally"]["eligible"]["weight"]) // TOKEN


def voting_stake(net):
    return eligible_stake(net, net.poll(*NAMES[:3]))


def test_replace_a_lost_account_key(context):
    """Registrars replace Dan's key, and Eve's guardians replace hers without a vote."""
    net = Organisations(context)
    os.remove(os.path.join(net.keys, "dan.key"))
    others = [name for name in NAMES if name != "dan"]
    with net.page.section("Replace a lost account key") as step, net.page.section("Appoint registrars") as registrars:
        net.decide(registrars, "Appoint", others, OTHERS=",".join(others))
        output = step.run(net.founder, "members recover dan")
        request = re.search(r"\S{100,}", output)[0]
        for name in others:
            step.run(net.founder, "members recover $REQUEST", REQUEST=request, KEY=name)
        net.later(3 * DAY_S + 1)
        net.remove_registrars(registrars, others)
    assert net.is_settled_by("dan2", *NAMES[:2])

    net.nodes[0].cli("members", "guardians", "anna", "ben", "--as", "eve", expect=0)
    request = re.search(r"\S{100,}", net.founder.run("bcai-gov members recover eve --new-key eve2"))[0]
    for name in NAMES[:2]:
        step.run(net.founder, "members recover $REQUEST", REQUEST=request, KEY=name)
    net.later(3 * DAY_S + 1)
    assert net.is_settled_by("eve2", *NAMES[:2])
