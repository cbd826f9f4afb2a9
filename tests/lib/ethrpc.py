"""A question to the end point of an EVM chain."""

import json
import urllib.request

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def ask(url, method, params, failure):
    """The result; raises `failure` with what the end point says against it."""
    body = json.dumps({"jsonrpc": "2.0", "id": 1, "method": method,
                       "params": params}).encode()
    request = urllib.request.Request(
        url, body, {"Content-Type": "application/json"})
    with OPENER.open(request, timeout=60) as answer:
        data = json.load(answer)
    if "error" in data:
        raise failure(f"{method}: {data['error']}")
    return data["result"]
