"""A property test: a generated month of payment lists, corrections and lost responses."""

import collections
import pathlib
import random
import re
from typing import Any

import pytest

from lib.basics import choose_seed
from lib.chain_network import verified_network, wait_outcome
from lib.context import Context
from lib.decisions import vote_for
from lib.evm import COIN
from lib.inputs import key_of
from lib.lost_responses import LOSSES, lose
from lib.socket_relay import relayed

pytestmark = [pytest.mark.idle, pytest.mark.slow]

PAYEES = [f"0x{0xa11ce0 + i:040d}" for i in range(3)]
HOLDERS = ["bob_dev", "charlie_user"]
WEEKS, TASKS_PER_WEEK, RUNS_MAX = 4, 5, 12
# A payee and an amount. Few of them exist, so that lists overlap.
Row = tuple[str, int]


class Treasurer:
    """Repeats each command until it gets a result. `intended` counts the payments that the
    treasurer wants, and is never derived from a response."""

    def __init__(self, context: Context, chance: random.Random) -> None:
        # A vote must outlast the expiries between the runs that submit its proposal.
        self.net, self.node, self.chain = verified_network(context, "treasury.voting_ms=1800000")
        self.chain.rpc("anvil_setBalance", self.chain.treasury, hex(1000 * COIN))
        for payee in PAYEES:
            self.chain.rpc("anvil_setNonce", payee, "0x1")
        self.chance = chance
        self.intended: collections.Counter[Row] = collections.Counter()
        self.lists: list[list[Row]] = []
        self.undecided: list[int] = []
        self.stakes = {name: self.stake(name) for name in HOLDERS}

    def stake(self, name: str) -> int:
        return int(self.node.rpc("voter.get", account=key_of(self.net, name))["stake"])

    def persist(self, *words: str) -> Any:
        """The first result of a command that suffers random losses. Between its runs, the
        account may send another transaction, and the lost transaction may expire."""
        command = [*words, "--as", "henry_dao", "--yes", "--valid", "60"]
        for _ in range(RUNS_MAX):
            if self.chance.random() < 0.5:
                break
            loss = self.chance.choice(list(LOSSES))
            code, output = lose(self.net, command, loss)
            print(f"  {loss}: exit code {code}")
            if code in (0, 1):
                return output
            if self.chance.random() < 0.3:
                self.node.cli("stake", "transfer", "eve_researcher", "1", "--as", "henry_dao",
                              expect=0)
            if not self.undecided and self.chance.random() < 0.3:
                self.net.move_on(61)
        return self.node.cli(*command).data

    def result(self, *words: str) -> Any:
        """Like persist(), but look up the transaction that a refusal names as successful."""
        output = self.persist(*words)
        error = output.get("error", {})
        if error.get("name") != "replay":
            return output
        (tx,) = re.findall("succeeded in block .* ([0-9a-f]{64})", error["message"])
        return self.node.cli("tx", "show", tx, expect=0).data

    def submit(self, rows: list[Row], is_salary: bool = False) -> None:
        """Propose a list. Only a salary is meant to repeat a payment; otherwise the treasurer
        removes each row that is refused."""
        print(f"list {rows}, salary: {is_salary}")
        self.intended.update(rows if is_salary else set(rows) - set(self.intended))
        self.lists.append(rows)
        path = pathlib.Path(self.net.folder, "list.csv")
        title = self.chance.choice(["Payments", f"List {len(self.lists)}"])
        rows = list(rows)
        confirmation: list[str] = []
        while rows:
            path.write_text("to,amount,token\n" + "".join(
                f"{payee},{amount},coin\n" for payee, amount in rows), "utf-8")
            output = self.result("proposal", "submit", "--title", title, "--action",
                                 f"import {path}", *confirmation)
            if "error" not in output:
                self.undecided.append(output["proposal"])
                return
            error = output["error"]
            assert error["name"] == "repeated_payment" and not confirmation, error
            if is_salary:
                confirmation = error["hint"].split()[-2:]
            else:
                (number,) = re.findall(r"action (\d+) repeats", error["message"])
                del rows[int(number) - 1]

    def row(self) -> Row:
        return self.chance.choice(PAYEES), self.chance.randint(1, 6)

    def new_list(self) -> None:
        self.submit([self.row() for _ in range(self.chance.randint(1, 4))])

    def corrected_list(self) -> None:
        rows = [*self.chance.choice(self.lists), self.row()]
        self.chance.shuffle(rows)
        self.submit(rows)

    def same_list(self) -> None:
        self.submit(self.chance.choice(self.lists))

    def salary(self) -> None:
        self.submit(self.lists[0], is_salary=True)

    def overtaken_list(self) -> None:
        """A payment is proposed while another proposal for it is on its way to the node."""
        row = self.chance.choice(PAYEES), 10 + len(self.lists)
        path = pathlib.Path(self.net.folder, "late.csv")
        path.write_text(f"to,amount,token\n{row[0]},{row[1]},coin\n", "utf-8")

        def respond(method: str, forward: Any) -> Any:
            if method == "tx.submit" and row not in self.intended:
                self.submit([row])
            return forward()

        with relayed(self.node, respond) as socket:
            late = self.net.cli("--socket", socket, "proposal", "submit", "--as", "henry_dao",
                                "--title", "Late", "--action", f"import {path}", expect=1)
        assert late.data["error"]["name"] == "repeated_payment"

    def transfer(self) -> None:
        name = self.chance.choice(HOLDERS)
        print(f"transfer to {name}")
        self.stakes[name] += 1_000_000
        output = self.result("stake", "transfer", name, "1")
        assert "error" not in output, output

    def decide(self) -> None:
        numbers, self.undecided = self.undecided, []
        if numbers:
            vote_for(self.net, numbers)
        for number in numbers:
            wait_outcome(self.net, number)

    def check(self) -> None:
        """Each payee has exactly the intended amount, and no proposal is unaccounted for."""
        for payee in PAYEES:
            assert self.chain.balance(payee) == COIN * sum(
                amount for to, amount in self.intended.elements() if to == payee), payee
        assert {name: self.stake(name) for name in HOLDERS} == self.stakes
        assert {row["state"] for row in self.node.cli("proposal", "list", expect=0).data} \
            == {"executed"}


def test_a_treasurers_month(context: Context) -> None:
    """No payee gets more than intended without a confirmation, and every intended payment is
    made. The lists of a week are open together, and overlap with the paid lists of other weeks."""
    chance = random.Random(choose_seed())
    t = Treasurer(context, chance)
    t.new_list()
    t.overtaken_list()
    for _ in range(WEEKS):
        for task in chance.choices([t.new_list, t.corrected_list, t.same_list, t.salary,
                                    t.transfer], [2, 2, 1, 1, 3], k=TASKS_PER_WEEK):
            task()
        t.decide()
        t.check()
