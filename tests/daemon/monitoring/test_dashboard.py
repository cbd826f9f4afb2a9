"""Dashboard tests that need no browser: node.overview, `top`, and the access
control of `bcai-gov dashboard`."""

import http.client
import json
import os
import signal
import subprocess

import pytest

from lib.assertions import expect
from lib.dashboard import WAIT_S, Poser, Terminal, configure, console
from lib.listener import Listener, Reply
from lib.network import wait_until
from lib.output import short_key

pytestmark = pytest.mark.idle

PARAMS = ["standard.delay_ms=0", "standard.voting_ms=3600000"]
ESCAPES = "\x1b]0;owned\x07\x1b[2J\x9b31m\r\n\u202e漢字"
PATIENT = ["--timeout", str(WAIT_S)]


def printed(context, *words):
    done = subprocess.run([os.path.join(context.build, "bcai-gov"), *words], text=True,
                          stdin=subprocess.DEVNULL, capture_output=True, timeout=2 * WAIT_S)
    return done.returncode, done.stdout


def test_dashboard_top(context):
    """`top` tracks a node that stops and restarts, fits the terminal, and
    restores the terminal on exit."""
    net = context.network(validators=1, params=PARAMS)
    node, url = net.nodes[0], net.up["nodes"][0]["http"]
    net.wait_state(net.propose("henry_dao", title="Mend the roof 屋根"), "voting")
    with Terminal(context, "--data-dir", node.folder) as top:
        top.shows(r"finalising\? +✓ Yes", r"fail\? +! None", r"signing\? +✓ Yes", "█",
                  r"attention\? +✓ Nothing", "#1 Mend the roof 屋根", "no quorum yet")
        expect("colour", "\x1b[32m" in top.written, True)
        top.resize(12, 30)
        wait_until("it is smaller", WAIT_S, lambda: len(top.lines()) == 12)
        expect("the widest line", top.widest(), 30)
        top.press(" " * 9)
        top.shows("Mend the roof", lacks="finalising")
        top.resize(40, 100)
        label = rf"node0 \({short_key(node)}\)"
        for key, pattern in [("2", f"VALIDATOR {{12}}WEIGHT.*\n{label}  "),
                             ("\x1b[C", "bcai-gov peers"),
                             ("4", "execution list"), ("5", "bcai-gov treasury"),
                             ("6", r"(?s)council list.*audit tail")]:
            top.press(key)
            top.shows(pattern, lacks="usage")
        node.kill()
        top.shows("No response for", lacks="audit tail")
        top.press("1")
        top.shows(r"\[1 overview\]", lacks="Height")
        node.start()
        top.shows(r"finalising\? +✓ Yes")
        top.process.send_signal(signal.SIGTSTP)
        wait_until("the terminal is restored", WAIT_S, top.is_restored)
        wait_until("top resumes", WAIT_S, lambda: top.process.send_signal(signal.SIGCONT)
                   or not top.is_restored())
        top.press("q")
        top.ends(0)
    for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGUSR1:
        signal.signal(number, signal.SIG_DFL)
        with Terminal(context, "--node", url, environment={"NO_COLOR": "1"}) as top:
            top.shows("None public", "public access")
            top.process.send_signal(number)
            top.ends(-number)
            expect("colour", "\x1b[32m" in top.written, False)

    code, text = printed(context, "top", node.socket, *PATIENT)
    expect("one frame", (code, text.count("finalising?"), "\x1b" in text), (0, 1, False))
    rows = net.cli("top", node.folder, url, *PATIENT, expect=0).data["nodes"]
    expect("access levels", [row["overview"]["access"] for row in rows], ["operator", "public"])
    row, = net.cli("top", "vote.example.org", expect=2).data["nodes"]
    expect("a bare name", (row["overview"], "https://" in row["problem"]), (None, True))
    net.cli("top", "ftp://127.0.0.1", expect=3)


def test_dashboard_many(context):
    """Twenty nodes fit on 24 lines, and a node that hangs, disagrees or sends
    invalid data is marked without blocking the others."""
    node = context.network(validators=1, params=PARAMS).nodes[0]
    real = node.rpc("node.overview")

    def rooted(name, root, height="1000000"):
        return {**real, "name": name, "roots": [{"height": height, "state_root": root * 64}]}
    posers = [Poser(context, f"p{i}", rooted(f"poser{i}", "a")) for i in range(19)]
    hangs, forked, foreign, hostile, odd = posers[-5:]
    hostile.result = {**real, "name": ESCAPES, "strip": ESCAPES, "votes": [{"title": ESCAPES}, 7],
                      "alerts": [{"summary": ESCAPES, "command": ESCAPES}], "roots": 1,
                      "lines": [{**line, "answer": ESCAPES} for line in real["lines"]]}
    odd.result = [1]
    hangs.result = None
    with Terminal(context, node.socket, *(each.path for each in posers), size=(24, 80)) as top:
        top.shows(r"> 1 node0 +✓ Yes", r"16 p14.sock +✗ No response for", r"20 .*the node sent")
        top.resize(50, 80)
        top.press("j" * 18)
        top.shows(">19", "owned", "漢字")
        expect("the widest line", top.widest(), 80)
        forked.result = rooted("forked", "b")
        top.shows(r"poser0 \(2\) and forked \(17\) have different state roots at height 1000000")
        forked.result = rooted("moved", "b", "1000001")
        top.shows(r"moved \(17\) have different state roots")
        posers[0].result = rooted("poser0", "b", "1000001")
        top.shows(r"poser1 \(3\) and moved", lacks="poser0 (2) and")
        foreign.result = {**real, "name": "foreign", "genesis_hash": "c" * 64}
        top.shows(r"node0 \(1\) and foreign \(18\) are in different networks")
        hangs.result = {**real, "name": "back"}
        top.shows(r"16 back +✓ Yes")
        hangs.result = None
        top.shows(r"16 back +✗ No response for")
        top.press("q")
        top.ends(0)
    code, text = printed(context, "top", node.socket, foreign.path, hostile.path, *PATIENT)
    expect("once", (code, "different networks" in text, "\x1b" in text), (6, True, False))
    expect("an unknown mark as signed", "▆" in printed(context, "top", hostile.path, *PATIENT)[1], False)
    for changes in {"lines": [None] * 5}, {"height": None}, {"votes": [{}] * 30000}:
        odd.result = {**real, **changes}
        code, text = printed(context, "top", odd.path, *PATIENT)
        expect(f"with odd {list(changes)}", (code, "invalid node.overview response" in text),
               (2, True))


@pytest.mark.core
def test_dashboard_console(context):
    """The console server requires its own origin and the access key, and
    operator actions work only through the operator's socket, never through a
    node's HTTP listener."""
    net = context.network(validators=1)
    node, web = net.nodes[0], Listener(net.nodes[0])
    reader = os.path.join(context.folder, "ro.sock")
    configure(node, f"socket_ro: {reader}\n"
              "dashboard:\n  nodes:\n    - HTTPS://One.Example:8443/dashboard/\n"
              "    - https://one.example:8443\n")
    with console(context, node.folder, reader, web.url) as link:
        own = {"Authorization": f"Bearer {link.fragment.removeprefix('key=')}",
               "Origin": f"http://{link.netloc}"}

        def ask(path, headers=own, verb="POST", body='{"level":"info"}'):
            connection = http.client.HTTPConnection(link.hostname, link.port, timeout=WAIT_S)
            try:
                connection.request(verb, path, body if verb == "POST" else None, headers)
                return Reply(connection.getresponse())
            finally:
                connection.close()
        forbidden = (403, "forbidden")
        for path in "/api/nodes", "/api/0/log.level":
            for headers, refusal in [
                    ({}, forbidden), ({"Authorization": "Bearer " + "0" * 64}, forbidden),
                    ({"Authorization": own["Authorization"][:-1]}, forbidden),
                    ({**own, "Origin": "http://127.0.0.1:1"}, forbidden),
                    ({**own, "Origin": "null"}, forbidden),
                    ({**own, "Host": "other.example", "Origin": "http://other.example"},
                     (421, "wrong_host"))]:
                expect(f"{path} with {headers}", ask(path, headers).refusal, refusal)
            for verb in "GET", "OPTIONS":
                expect(verb, ask(path, verb=verb).refusal, (405, "method_not_allowed"))
        for path in ("0/backup.stream", "0/tx.submit", "0/peer.remove", "0/nothing",
                     "2/log.level", "2/peer.list", "2/audit.tail"):
            expect(path, ask(f"/api/{path}").refusal, forbidden)
        for path in "3/log.level", "-1/log.level", "0":
            expect(path, ask(f"/api/{path}").status, 404)
        expect("invalid JSON", ask("/api/0/log.level", body="{").status, 400)
        expect("an oversized body", ask("/api/0/log.level", body=" " * 5000).status, 413)
        expect("nothing came through", node.rpc("audit.tail")["entries"], [])
        expect("a reader", ask("/api/1/log.level").refusal, forbidden)
        expect("an operator", ask("/api/0/log.level").data, {"level": "info"})
        expect("audited", [row["result"]["name"] for row in node.rpc("audit.tail")["entries"]],
               ["forbidden", "ok"])
        page = ask("/dashboard", {}, "GET")
        expect("CORS headers", [name for name in page.headers if "Access-" in name], [])
        expect("framed", "frame-ancestors 'none'" in page.headers["Content-Security-Policy"], True)
        error = net.cli("dashboard", node.folder, "--port", str(link.port)).data["error"]
        expect("a port in use", "in use" in error["message"], True)
    with console(context, node.folder, "--port", str(link.port)) as again:
        expect("the port, and a new secret",
               (again.port, again.fragment == link.fragment), (link.port, False))

    expect("the list", web.get("/dashboard/nodes.json").data, {"nodes": ["https://one.example:8443"]})
    for path, allowed in ("/dashboard", True), ("/dashboard/", True), ("/", False):
        expect(f"the policy of {path}", web.get(path).headers["Content-Security-Policy"].endswith(
            "connect-src 'self' https://one.example:8443"), allowed)
    expect("on the listener", web.ask("POST", "/api/0/node.stop", json.dumps({}), own).status, 404)
    path = os.path.join(context.folder, "wrong.yaml")
    for wrong in "one.example", "https://a;script-src", "https://*", "https://a/b;c", "http://[::1]":
        with open(path, "w") as file:
            file.write(f'http.listen: 127.0.0.1:0\ndashboard.nodes: "{wrong}"\n')
        done = net.cli("config", "check", path, "--data-dir", node.folder)
        expect(wrong, (done.code > 0, "dashboard.nodes" in done.out + done.err), (True, True))
    with open(path, "w") as file:
        file.write("http.listen: 127.0.0.1:0\ndashboard:\n  nodes:\n")
        file.writelines(f"    - https://{'a' * 60}.{'b' * 60}.n{i}.example\n" for i in range(64))
    done = net.cli("config", "check", path, "--data-dir", node.folder)
    expect("a list too long for a response header",
           "the list is longer than" in done.out + done.err, True)
