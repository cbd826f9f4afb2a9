"""The check that an open page sends no request. It runs the page's timers early."""

import contextlib
from collections.abc import Iterator

from lib.app import App
from lib.assertions import expect

# The requests with which a member opens a plain motion and votes.
VISIT = ["", "app.js", "en.js", "site.json", "events", "network.get",
         "member.get", "batch", "state.proof"]
VOTE = ["voter.get", "tx.submit", "receipt.get", "voter.agenda"]
# For `before_pages`. It also suspends two timers that add requests on a busy machine: the one-second
# limit for opening the stream, and the check of the connection after two seconds of a submission.
TIMERS = """{
const { fetch, setTimeout, setInterval, clearTimeout } = window, timers = new Map();
let pending = 0;
window.setTimeout = (work, ms, ...rest) => {
    const fire = () => (window.clearTimeout(id), work(...rest));
    const isOpening = ms === 1000 && `${work}`.includes("native code");
    const id = setTimeout(fire, isOpening ? 60000 : ms);
    if (!isOpening) timers.set(id, { ms, fire });
    return id;
};
window.setInterval = (fire, ms) => {
    const id = setInterval(fire, ms === 2000 ? 60000 : ms);
    timers.set(id, { ms, fire });
    return id;
};
window.clearTimeout = window.clearInterval = (id) => (timers.delete(id), clearTimeout(id));
window.fetch = (...request) => (pending++, fetch(...request).finally(() => pending--));
window.fireTimers = (isDue) => [...timers.values()].forEach(({ ms, fire }) => isDue(ms) && fire());
// The time limits of a response and of the stream.
const isLimit = (ms) => (ms >= 8000 && ms <= 8500) || [3500, 30000, 45000].includes(ms);
// Returns whether the page stayed idle.
window.passTime = async (isDue) => {
    const before = asked.length;
    for (let round = 0; round < 5; round++) {
        fireTimers((ms) => isDue(ms) && !isLimit(ms));
        await new Promise((resolve) => setTimeout(resolve, 200));
    }
    return !pending && asked.length === before;
};
}"""


def settle(app: App) -> None:
    """Wait until the page has finished loading, including its delayed requests."""
    app.wait("the page is idle", lambda: app.run("return passTime((ms) => ms < 10000)"))


@contextlib.contextmanager
def expect_quiet(app: App) -> Iterator[None]:
    """Check that the page sends nothing during the block, or in the hour after it."""
    settle(app)
    app.run("asked.length = 0")
    yield
    app.run("await passTime((ms) => ms <= 3600000)")
    expect("the requests of an open page", app.run("return asked"), [])
