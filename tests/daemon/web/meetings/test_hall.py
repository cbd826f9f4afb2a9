"""The simulated phones of the benchmark `hall`, compared with Chromium.

After a change of the app's requests, update tests/bench/phones/phone.js."""

import contextlib
import json
import time
import urllib.parse
from collections.abc import Iterator
from typing import Any

import pytest

from lib.app import App
from lib.context import Context
from lib.hall import Hall, hall_in_session
from lib.meeting_pages import RECORDED, set_hidden
from lib.quiet import TIMERS, settle
from lib.remote import wait_proven

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
SIZE = 10
# A waking phone receives about 15,000 bytes, of which parts/ballot-status.js is the largest part.
WAKE_BYTES_MAX = 15_900
# The values of these parameters differ between members.
VARYING = {"account", "voters", "tx", "min_height"}
# For `before_pages`, before TIMERS. On a busy machine, real time would add requests: shared responses
# expire, time limits reopen the stream, and the events of one step cause several refreshes.
PATIENT = """{
const { setTimeout } = window, { parse } = JSON, now = performance.now.bind(performance);
const REFRESH_MS = 300, NEVER_MS = 2 ** 31 - 1;
// A pause before a retry is random, so it is no multiple of 1/8 ms.
const isLimit = (ms) => ms >= 3500 && Number.isInteger(8 * ms);
window.setTimeout = (work, ms, ...rest) => setTimeout(work, ms === REFRESH_MS || isLimit(ms) ? NEVER_MS : ms, ...rest);
performance.now = () => now() / 100;
window.received = [];
JSON.parse = (...args) => {
    const value = parse(...args);
    if (value?.type && value.height) received.push(value);
    return value;
};
// Returns whether a refresh was due. Office events have a timer of their own before it.
window.startRefresh = () => {
    let wasDue = false;
    fireTimers((ms) => ms !== REFRESH_MS && ms <= 3000);
    fireTimers((ms) => ms === REFRESH_MS && (wasDue = true));
    return wasDue;
};
}"""
HAS_RECEIVED = "return received.some((event) => Object.entries(args[0]).every(([name, value]) => event[name] === value))"
Request = tuple[str, Any]


def describe_call(name: str, params: dict[str, Any]) -> str:
    values = {key: "*" if key in VARYING else value for key, value in params.items() if value is not None}
    if "keys" in values:
        values["keys"] = "".join(sorted(chr(int(key[:2], 16)) for key in values["keys"]))
    return f"{name} {json.dumps(values, sort_keys=True)}"


def describe(requests: list[Request]) -> list[list[str]]:
    """Return the calls of each request. Proofs and receipts that await a checkpoint count once."""
    found: list[list[str]] = []
    for target, body in requests:
        path, _, query = target.removeprefix("/api/").partition("?")
        calls = body["calls"] if path == "batch" else [
            {"method": path, "params": body or dict(urllib.parse.parse_qsl(query))}]
        names = sorted(describe_call(each["method"], each["params"]) for each in calls)
        if path not in ("state.proof", "receipt.get") or not any(names[0] in each for each in found):
            found.append(names)
    return found


def browser_requests(app: App) -> Iterator[Request]:
    settle(app)
    for entry in app.driver.get_log("performance"):
        event = json.loads(entry["message"])["message"]
        request = event["params"].get("request", {})
        if event["method"] == "Network.requestWillBeSent" and request["url"].startswith(app.url):
            yield request["url"].removeprefix(app.url), json.loads(request.get("postData", "null"))


@contextlib.contextmanager
def refresh_after(hall: Hall, app: App, **last_event: object) -> Iterator[dict[str, object]]:
    """Let all phones refresh once, when the step's last event has arrived and has a checkpoint."""
    hall.phones("hold")
    app.run("received.length = 0")
    yield last_event
    wait_proven(hall.nodes[0])
    app.wait(f"the event {last_event} arrives", lambda: app.run(HAS_RECEIVED, last_event))
    assert app.run("return startRefresh()")
    hall.phones("release", last_event)


def follow_item(hall: Hall, app: App, number: int) -> Iterator[tuple[str, Any]]:
    """Yield the name of each step, and the simulated phones' report."""
    # Otherwise the stepped clock would cost the ballot a request.
    app.run("await bcai.session.client.refresh()")
    app.check()
    with refresh_after(hall, app, type="proposal", proposal=number, state="voting"):
        hall.open(number)
    app.find(f"#vote-{number}")
    yield "open", hall.phones("opened", number)
    app.press("member1", "#ballot")
    app.press("Cast my vote")
    app.says(RECORDED)
    hall.phones("mark", number)
    yield "vote", hall.phones("vote", number, 0)
    with refresh_after(hall, app, type="meeting"):
        hall.close(number)
    # The countdown must outlast the comparison.
    hall.clock.limit(time.time() + hall.ahead)
    app.says("Closes in")
    yield "countdown", hall.phones("closing")
    with refresh_after(hall, app, type="proposal", proposal=number) as last_event:
        hall.clock.limit(None)
        last_event["state"] = state = hall.count(number)
    app.wait_text("Elected", f"#item-{number}")
    yield "result", hall.phones("result", number, state)
    app.run("asked.length = 0")
    for is_hidden in True, False:
        set_hidden(app, is_hidden)
    app.wait("the stream is open again", lambda: app.run("return startRefresh()"))
    app.wait("the ballot is checked", lambda: app.run("return asked.includes('state.ballots')"))
    hall.phones("sleep", 0)
    yield "wake", hall.phones("wake", 0)


def follow_meeting(hall: Hall, app: App) -> Iterator[tuple[str, Any]]:
    hall.sign_in(app)
    app.driver.get("about:blank")
    app.check()
    app.before_pages(PATIENT + TIMERS)
    app.devtools("Network.clearBrowserCache")
    app.open(f"{app.url}/#/meeting/1")
    app.says("member9")
    yield "visit", hall.phones("visit", SIZE, 0)
    for number in 1, 2:
        yield from follow_item(hall, app, number)


def test_the_simulated_phone_is_chromium(context: Context) -> None:
    counts: dict[str, int] = {}
    differing, wake_bytes = [], []
    with hall_in_session(context, SIZE, 2) as hall, App(context, hall) as app:
        for step, report in follow_meeting(hall, app):
            real, simulated = describe(list(browser_requests(app))), describe(report["first"])
            counts[step] = max(counts.get(step, 0), len(real))
            print(step, len(real), len(simulated))
            if step == "wake":
                wake_bytes.append(report["phones"][0]["bytes"])
            if sorted(real) != sorted(simulated):
                differing.append(step)
                print("only in Chromium:", *(each for each in real if real.count(each) > simulated.count(each)),
                      "only simulated:", *(each for each in simulated if simulated.count(each) > real.count(each)), sep="\n")
    assert differing == []
    assert max(wake_bytes) <= WAKE_BYTES_MAX
    assert max(counts["open"], counts["result"]) <= 4
    assert counts["visit"] + counts["open"] + counts["vote"] <= 25
