"""Measurement of a member's visit to a proposal page, for tests and benchmarks."""

import dataclasses
import json

from lib.app import PARAMS, App, open_vote, run
from lib.context import Context
from lib.network import Network

TEXT = """The roof of the shop **leaks**, and three firms have made an offer.

## Offers

| firm | price in EUR | weeks |
|---|--:|--:|
| Alder | 12,500 | 3 |
| Birch | 14,200 | 2 |
| Cedar | 11,900 | 8 |

""" + "".join(f"- Section {n} needs {37 * n} new tiles and its gutter cleared.\n"
              for n in range(1, 31))
STOPWATCH = """window.shownMs ??= new Promise((resolve) => new MutationObserver(() => {
    if (document.querySelector("main[aria-busy=false] :is(gov-ballot, gov-tally)"))
        requestAnimationFrame(() => resolve(performance.now()));
}).observe(document, { subtree: true, childList: true, attributes: true }));"""


@dataclasses.dataclass
class Visit:
    # From the start of the navigation until the text and the ballot are shown.
    shown_ms: float
    # The URL and the received bytes, headers included, of each request until then.
    transfers: list[tuple[str, int]]

    @property
    def size(self) -> int:
        return sum(size for _, size in self.transfers)


def network_with_vote(context: Context, *settings: str) -> Network:
    net = context.network(validators=1, params=PARAMS, preset="members", registrars="ana",
                          voters=[(name, 1, 0) for name in ("ana", "ben", "cho")],
                          settings=settings)
    open_vote(net, "ana", "Repair the roof", "--description", TEXT)
    run(net, "vote", 1, "for", "--as", "ben")
    return net


def visit(app: App, cached: bool, proposal: int = 1) -> Visit:
    """Load the page of a proposal, with the browser's cache or with an empty one."""
    app.driver.get("about:blank")
    app.check()
    app.before_pages(STOPWATCH)
    if not cached:
        app.devtools("Network.clearBrowserCache")
    app.open(f"{app.url}/#/proposal/{proposal}")
    origin_ms, shown_ms = app.run("return [performance.timeOrigin, await shownMs]")
    urls, sizes = {}, {}
    for entry in app.driver.get_log("performance"):
        event = json.loads(entry["message"])["message"]
        method, params = event["method"].removeprefix("Network."), event["params"]
        if method == "requestWillBeSent" and 1000 * params["wallTime"] < origin_ms + shown_ms:
            urls[params["requestId"]] = params["request"]["url"]
        elif method == "loadingFinished":
            sizes[params["requestId"]] = int(params["encodedDataLength"])
    # A request that finished without any bytes was served from the cache.
    return Visit(shown_ms, [(url, sizes.get(each, 0)) for each, url in urls.items()
                            if sizes.get(each) != 0])
