"""Stopping a Safe's decisions, and the reports about waiting decisions. Skipped without anvil."""

import json
import pathlib
import re

import pytest

from lib.assertions import expect, expect_in
from lib.chain_network import DAY_S, verified_network, wait_outcome, wait_status
from lib.context import SOURCE, Context
from lib.decisions import FRIEND, OTHER, call, passed, propose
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
REVERTS = "0x5f5ffd"
# Stores its argument in the slot of a proxy's implementation.
UPGRADES = f"0x6004357f{IMPLEMENTATION[2:]}5500"


class Dao:
    """A network whose Safe has 100 coins, of which 5 a day can leave without a delay."""

    def __init__(self, context: Context, validators: int = 1, **options) -> None:
        self.net, self.node, self.chain = verified_network(
            context, f"halt.min_ms={NEVER_A_HALT_MS}", validators=validators, stagger_ms=200,
            **options)
        self.owner = self.node.cli("key", "show", "faucet", expect=0).data["address"]
        self.safe = create_safe(self.chain, self.owner)
        guard = self.node.cli("key", "new", "guard", "--evm", expect=0).data["address"]
        self.chain.rpc("anvil_setBalance", guard, hex(COIN))
        move_to_released(self.net, "--safe", self.safe, "--delay", f"{DELAY_S}s", "--retry", "1h",
                         "--limit", "coin=5coins", "--limit", "stake=0", "--guards",
                         f"threshold=1 {guard}", release=None)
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


def listen(node) -> Webhook:
    hook = Webhook()
    node.stop()
    with pathlib.Path(node.folder, "config.yaml").open("a") as config:
        config.write(f"alert_drill_s: 2\nalerts:\n  webhook: {hook.url}\n")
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
    wait_message(hook, "DecisionDelayed", third, "resolved")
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
            pay(dao.chain, FRIEND, coins * COIN)[2][0], expect=0).data["preview"].get("repeats")
    expect("an equal payment", repeats(150), [{"proposal": number, "status": "waiting"},
                                              {"proposal": copy, "status": "open"}])
    expect("another amount", repeats(151), None)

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


def test_emergency_that_fails_at_its_deadline_ends(context: Context) -> None:
    dao = Dao(context)
    chain = dao.chain
    chain.rpc("anvil_setCode", TARGET, REVERTS)
    send_as(chain, chain.gateway, chain.gateway, chain.cast(
        "calldata", "allowEmergency(address,bytes4,bool)", TARGET, chain.cast("sig", "pause()"), "true"))
    number, = passed(dao.net, ("emergency", "Pause", [call(chain, TARGET, "pause()")]))
    dao.set_aside(number)
    expect("signatures of a cancellation", batch(dao.node, number)["cancel_weight"], "0")
    later(chain, DAY_S)
    wait_outcome(dao.net, number, "expired")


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
