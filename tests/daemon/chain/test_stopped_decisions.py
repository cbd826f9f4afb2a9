"""Stopping a Safe's decisions, and the reports about waiting decisions. Skipped without anvil."""

import json
import pathlib
import re
from collections.abc import Sequence

import pytest

from lib import elections
from lib.assertions import expect, expect_in
from lib.chain_network import DAY_S, verified_network, wait_outcome, wait_status
from lib.context import SOURCE, Context
from lib.decisions import FRIEND, OTHER, call, passed, propose, vote_for
from lib.evm import COIN, IMPLEMENTATION
from lib.gateway_calls import later, send_as
from lib.network import NEVER_A_HALT_MS, wait_until
from lib.output import plain
from lib.receivers import Webhook
from lib.relaying import batch, pay, wait_batch, wait_delayed, wait_problem
from lib.released_contracts import create, move_to_released
from lib.safe import create_safe, execute_as_safe

pytestmark = [pytest.mark.idle, pytest.mark.slow]

HOUR_S = 3600
DELAY_S = 3 * DAY_S
TARGET = "0x" + "77" * 20
# Reverts while storage slot 0 is zero.
REVERTS_UNTIL_SET = "0x5f546008575f5ffd5b00"
# Stores its argument in the slot of a proxy's implementation.
UPGRADES = f"0x6004357f{IMPLEMENTATION[2:]}5500"


class Dao:
    """A network whose Safe has 100 coins, of which 5 a day can leave without a delay."""

    def __init__(self, context: Context, validators: int = 1, guards: str = "threshold=1",
                 params: Sequence[str] = (), **options) -> None:
        self.net, self.node, self.chain = verified_network(
            context, f"halt.min_ms={NEVER_A_HALT_MS}", *params, validators=validators,
            stagger_ms=200, **options)
        self.owner = self.node.cli("key", "show", "faucet", expect=0).data["address"]
        self.safe = create_safe(self.chain, self.owner)
        guard = self.node.cli("key", "new", "guard", "--evm", expect=0).data["address"]
        self.chain.rpc("anvil_setBalance", guard, hex(COIN))
        move_to_released(self.net, "--safe", self.safe, "--delay", f"{DELAY_S}s", "--retry", "1h",
                         "--limit", "coin=5coins", "--limit", "stake=0", "--guards",
                         f"{guards} {guard}", release=None)
        self.enable()
        self.chain.rpc("anvil_setBalance", self.safe, hex(100 * COIN))
        wait_status(self.node, "calls are attested", lambda row: row.get("treasury_calls"),
                    treasury=True)

    def as_safe(self, *words: str) -> None:
        execute_as_safe(self.chain, self.safe, self.owner, self.safe,
                        self.chain.cast("calldata", *words))

    def enable(self) -> None:
        self.as_safe("enableModule(address)", self.chain.treasury)

    def pay(self, to: str, coins: int) -> int:
        return passed(self.net, pay(self.chain, to, coins * COIN))[0]

    def set_aside(self, number: int) -> None:
        wait_problem(self.net, number, "or longer")
        later(self.chain, 2 * HOUR_S)
        wait_problem(self.net, number, "set aside")

    def doctor(self, name: str) -> list[str]:
        data = self.node.cli("chain", "doctor").data
        return [row["text"] for row in (data["findings"] if isinstance(data, dict) else data)
                if row["name"] == name]


def listen(node, drill_s: int = 2) -> Webhook:
    hook = Webhook()
    node.stop()
    with pathlib.Path(node.folder, "config.yaml").open("a") as config:
        config.write(f"alert_drill_s: {drill_s}\nalerts:\n  webhook: {hook.url}\n")
    node.start()
    return hook


def messages(hook: Webhook, name: str, number: int, status: str = "firing") -> list[str]:
    return [each["text"] for each in hook.told
            if (each["commonLabels"]["alertname"], each["commonLabels"].get("proposal"),
                each["status"]) == (name, str(number), status)]


def wait_message(hook: Webhook, *which) -> str:
    return wait_until(f"the notification {which}", 90, lambda: messages(hook, *which))[0]


def test_guard_stops_the_third_decision_from_notifications(context: Context) -> None:
    """The guard's observer is off when the third decision is delayed, and then cannot deliver
    before another restart. The guard runs the command of the notification, without a node."""
    dao = Dao(context, validators=4, observers=1)
    chain, observer = dao.chain, dao.net.nodes[-1]
    hook = listen(observer)
    token = create(chain, json.loads((SOURCE / "contracts/fixtures.json").read_text())["WrappedCoin"])
    first, = passed(dao.net, ("treasury", "@all", [f"transfer {chain.id} {token} {FRIEND} 9e18"]))
    dao.set_aside(first)
    second = dao.pay(FRIEND, 6)
    text = wait_message(hook, "DecisionDelayed", first)
    assert re.search(rf"set aside.* pays 9 \w+ \(token {token}\).*＠all", text, re.I), text
    assert "base units" not in text, text
    expect_in("Do not pay it by other means", wait_message(hook, "DecisionFailing", first))
    expect_in("pays 6 coins", wait_message(hook, "DecisionDelayed", second))

    observer.stop()
    third = dao.pay(OTHER, 90)
    wait_delayed(dao.net, third)
    hook.status = 500
    observer.start()
    wait_until("the notification is queued", 90, lambda: f"Proposal {third} " in
               pathlib.Path(observer.folder, "alerts.json").read_text())
    observer.stop()
    hook.status = 200
    observer.start()
    text = wait_message(hook, "DecisionDelayed", third)
    expect_in(f"pays 90 coins to {OTHER}", text.lower())
    waiting = wait_until("the observer reads the delay", 60,
                         lambda: batch(observer, third).get("waiting"))
    expect("the observer's report", (waiting["cause"], waiting["next_ms"]),
           ("delay", batch(dao.node, third)["relay"]["held_until_ms"]))
    assert re.search(r"delayed until \d{4}-\d\d-\d\d \d\d:\d\d UTC", text), text

    command = re.search(r"the guards run: bcai-gov (.*? KEY)", text)[1]
    dao.node.cli(*command.replace("URL", chain.url).replace("KEY", "guard").split(), expect=0)
    later(chain, DELAY_S + 2 * HOUR_S)
    wait_outcome(dao.net, third, "expired")
    wait_batch(dao.net, first, "has its turn", lambda row: not row["waiting"]["next_ms"])
    later(chain, 2 * HOUR_S)
    wait_outcome(dao.net, second)
    expect("the payments", (chain.balance(FRIEND), chain.balance(OTHER)), (6 * COIN, 0))
    expect_in("It was cancelled.", wait_message(hook, "DecisionDelayed", third, "resolved"))
    expect_in("It was executed.", wait_message(hook, "DecisionDelayed", second, "resolved"))
    expect("notifications about the second", len(messages(hook, "DecisionDelayed", second)), 1)
    expect("early resolutions", messages(hook, "DecisionDelayed", first, "resolved"), [])


def test_disabled_module_stops_only_decisions_of_the_safe(context: Context) -> None:
    """`chain doctor` names what enabling the module would let execute."""
    dao = Dao(context)
    chain = dao.chain
    own, = passed(dao.net, ("constitutional", "Limit", [
        call(chain, chain.gateway, "setLimit(address,uint112)", FRIEND, "1")]))
    payment = dao.pay(OTHER, 90)
    wait_delayed(dao.net, payment)
    expect("the decisions", [re.search(r"#(\d+) could still", text)[1]
                             for text in dao.doctor("decision")], [str(own), str(payment)])
    dao.as_safe("disableModule(address,address)", f"0x{1:040x}", chain.treasury)
    wait_outcome(dao.net, payment, "expired")
    expect_in("module is disabled", batch(dao.node, payment)["cause"])
    expect_in(f"that would let #{own} execute", dao.doctor("safe")[0])
    dao.enable()
    later(chain, DELAY_S)
    wait_outcome(dao.net, own)
    expect("the payment", chain.balance(OTHER), 0)


def test_waiting_payments_are_explained_and_not_repeated_silently(context: Context) -> None:
    """A failing payment has its dates, a copy of it gets warnings, and so does a joint shortfall."""
    dao = Dao(context)
    number = dao.pay(FRIEND, 150)
    dao.set_aside(number)
    shown = plain(dao.net, "proposal", "show", str(number))
    for words in ("it needs 150 coins, but has 100 coins", "when the delay ends",
                  "attempts are planned until", "do not pay it by other means"):
        expect_in(words, shown)
    row = batch(dao.node, number)
    expect("the last date", int(row["waiting"]["last_ms"]), 1000 * int(dao.chain.call(
        dao.chain.gateway, "retriedUntil(uint64)(uint64)", row["nonce"])))

    copy, = propose(dao.net, [pay(dao.chain, FRIEND, 150 * COIN)])
    expect_in(f"repeats a payment or call of proposal #{number}, which has passed",
              plain(dao.net, "proposal", "show", str(copy)))

    def repeats(coins: int) -> list | None:
        return dao.node.cli(
            "proposal", "submit", "--as", "henry_dao", "--title", "Again", "--dry-run", "--action",
            pay(dao.chain, FRIEND, coins * COIN)[2][0], "--pay-again", f"1@{copy}",
            expect=0).data["preview"].get("repeats")
    expect("an equal payment", repeats(150), [{"proposal": number, "status": "waiting", "actions": [1]},
                                              {"proposal": copy, "status": "open", "actions": [1]}])
    expect("another amount", repeats(151), None)
    projects = [{"label": f"Project {i}", "cost": cost, "payee": FRIEND}
                for i, cost in enumerate(("149", "150", "3"))]
    election = elections.create(dao.node, "henry_dao", "greedy", projects, "--chain", str(dao.chain.id),
                                "--pay-again", f"2@{copy}", type="treasury", budget="200")
    expect("the warnings about an election", re.findall(
        r"(option \d) repeats a payment or call of proposal #(\d)",
        plain(dao.net, "proposal", "show", str(election))),
        [("option 2", str(number)), ("option 2", str(copy))])

    dao.chain.rpc("anvil_setBalance", dao.safe, hex(200 * COIN))
    other = dao.pay(OTHER, 60)
    wait_until("health reports the shortfall", 60, lambda: (
        f"proposals {number}, {other} have passed, and together pay more"
        in json.dumps(dao.node.cli("health").data)))


def test_call_waits_for_its_delayed_upgrade(context: Context) -> None:
    dao = Dao(context)
    chain = dao.chain
    chain.rpc("anvil_setCode", TARGET, UPGRADES)
    chain.rpc("anvil_setStorageAt", TARGET, IMPLEMENTATION, "0x" + OTHER[2:].zfill(64))
    action = f"treasury-call {chain.id} {TARGET} upgradeTo(address) {FRIEND}"
    upgrade, = passed(dao.net, ("treasury", "Upgrade", [action]))
    wait_delayed(dao.net, upgrade)
    use, = passed(dao.net, ("treasury", "Use", [f"{action} gas=300000 implementation={FRIEND}"]))
    wait_problem(dao.net, use, "which may upgrade the proxy")
    later(chain, DELAY_S)
    wait_outcome(dao.net, upgrade)
    wait_delayed(dao.net, use)
    later(chain, DELAY_S)
    wait_outcome(dao.net, use)


@pytest.mark.parametrize("is_offline", [False, True])
def test_emergency_that_fails_at_its_deadline_ends(context: Context, is_offline: bool) -> None:
    """It also ends if the validator is offline from before the deadline until it would succeed."""
    dao = Dao(context)
    chain = dao.chain
    chain.rpc("anvil_setCode", TARGET, REVERTS_UNTIL_SET)
    send_as(chain, chain.gateway, chain.gateway, chain.cast(
        "calldata", "allowEmergency(address,bytes4,bool)", TARGET, chain.cast("sig", "pause()"), "true"))
    number, = passed(dao.net, ("emergency", "Pause", [call(chain, TARGET, "pause()")]))
    dao.set_aside(number)
    expect("signatures of a cancellation", batch(dao.node, number)["cancel_weight"], "0")
    if is_offline:
        dao.node.stop()
    later(chain, DAY_S)
    if is_offline:
        chain.rpc("anvil_setStorageAt", TARGET, "0x0", f"0x{1:064x}")
        chain.rpc("eth_call", {"to": TARGET}, "latest")
        dao.node.start()
    wait_outcome(dao.net, number, "expired")


def test_vote_of_one_guard_is_shown(context: Context) -> None:
    """One of two guards stops nothing. A delayed payment has no fixed last date."""
    dao = Dao(context, guards=f"threshold=2 {FRIEND}")
    number = dao.pay(OTHER, 90)
    wait_delayed(dao.net, number)
    dao.node.cli("chain", "stop", batch(dao.node, number)["nonce"], "--from", "guard", expect=0)
    wait_batch(dao.net, number, "has a guard's vote", lambda row: row["waiting"]["stop_requested"])
    shown = plain(dao.net, "execution", "show", str(number))
    expect_in("requested by a guard, but not by enough guards", shown)
    expect_in("attempts are planned at least until", shown)


def test_failures_in_the_timelock_are_notified(context: Context) -> None:
    """A list is summed up, and only a decision that uses the Safe can be stopped by its owners."""
    dao = Dao(context, params=[f"{kind}.timelock_ms={DAY_S * 1000}" for kind in ("treasury", "technical")])
    chain, hook = dao.chain, listen(dao.node)
    chain.rpc("anvil_setCode", TARGET, REVERTS_UNTIL_SET)
    payments = [f"transfer {chain.id} coin {OTHER if coins == 25 else FRIEND} {coins}e18"
                for coins in (20, 21, 25, 22, 23, 24)]
    listed, technical = passed(
        dao.net, ("treasury", "List", [*payments, f"treasury-call {chain.id} {TARGET} f() gas=100000"]),
        ("technical", "Call", [call(chain, TARGET, "f()")]))
    text = wait_message(hook, "DecisionFailing", listed)
    for words in ("It is due at", f"pays 135 coins in 6 payments, the largest to {OTHER}",
                  "makes contract calls (1)",
                  f"proposal veto {listed} ", "disable the module"):
        expect_in(words.lower(), text.lower())
    text = wait_message(hook, "DecisionFailing", technical)
    expect_in(f"It calls {TARGET}", text)
    assert "module" not in text, text


def test_each_cancellation_is_notified(context: Context) -> None:
    """`chain doctor` also names an open vote, and the Safe's own transfer() counts as a payment."""
    dao = Dao(context)
    chain, hook = dao.chain, listen(dao.node, drill_s=0)
    first, = passed(dao.net, ("treasury", "Call", [
        f"treasury-call {chain.id} {chain.token} transfer(address,uint256) {FRIEND} {4 * COIN} gas=200000"]))
    wait_problem(dao.net, first, "or longer")
    later(chain, 2 * HOUR_S)
    assert re.search(rf"pays 4 \w+ \(token {chain.token}\) to {FRIEND}",
                     wait_message(hook, "DecisionDelayed", first), re.I)
    second, = propose(dao.net, [("treasury", "Again", [f"transfer {chain.id} {chain.token} {FRIEND} 4e18"])])
    expect("the warning", dao.node.rpc("proposal.preview", proposal=second)["repeats"],
           [{"proposal": first, "status": "waiting", "actions": [1]}])
    expect_in(f"#{second} could still execute: its vote has not ended", dao.doctor("decision")[-1])

    dao.as_safe("disableModule(address,address)", f"0x{1:040x}", chain.treasury)
    wait_until("the first notification", 90, lambda: f"Proposal {first} passed, but" in str(hook.told))
    vote_for(dao.net, [second])
    wait_until("the second notification", 90, lambda: re.search(
        rf"Proposal {second} passed, but[^(]*\(the last of 2, after proposal {first};", str(hook.told)))


def test_queued_notification_outlasts_an_outage(context: Context) -> None:
    """The payment is made before the receiver is reachable again."""
    dao = Dao(context)
    hook = listen(dao.node)
    hook.status = 500
    number = dao.pay(OTHER, 90)
    state = pathlib.Path(dao.node.folder, "alerts.json")
    wait_until("the notification is queued", 90,
               lambda: state.exists() and f"Proposal {number} " in state.read_text())
    later(dao.chain, DELAY_S)
    wait_outcome(dao.net, number)
    dao.node.stop()
    state.write_text(re.sub(r'("posted_ms": ?")(\d+)', lambda m: m[1] + str(int(m[2]) - 4000 * DAY_S),
                            state.read_text()))
    hook.status = 200
    dao.node.start()
    expect_in("It was executed.", wait_message(hook, "DecisionDelayed", number, "resolved"))
    expect_in("pays 90 coins", wait_message(hook, "DecisionDelayed", number))


def test_poor_payer_is_reported_with_amounts(context: Context) -> None:
    _, node, chain = verified_network(context)
    payer = wait_status(node, "the payer is known", lambda row: row.get("payer"))["payer"]["address"]
    chain.rpc("anvil_setBalance", payer, hex(10 ** 9))
    wait_until("health gives the amounts", 120, lambda: re.search(
        rf"{payer} has 0\.000000001 coins, and needs at least [\d.]+ coins",
        json.dumps(node.cli("health").data), re.I))


def test_simulation_explains_gas_and_token_amounts(context: Context) -> None:
    """One payee of a list records each payment in 12 storage slots."""
    dao = Dao(context)
    chain = dao.chain

    def reason(*actions: str) -> str:
        words = [word for action in actions for word in ("--action", action)]
        return dao.node.cli("proposal", "submit", "--as", "henry_dao", "--title", "List", "--dry-run",
                            *words, expect=0).data["simulation"]["reason"]
    chain.rpc("anvil_setCode", TARGET, "0x" + "".join(f"3460{slot:02x}55" for slot in range(1, 13)))
    payments = [f"transfer {chain.id} coin {TARGET[:-2]}{0x77 + i:02x} 7" for i in range(50)]
    expect("a list of 33", reason(*payments[:33]), "")
    expect_in("pay a recipient that needs more in a shorter list", reason(*payments))
    expect_in("0 tokens are available, but 1.5 are needed",
              reason(f"transfer {chain.id} {chain.token} {FRIEND} 1.5e18"))
