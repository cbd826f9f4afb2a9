"""The `load` command, which measures a network's throughput and latency."""

import http.server
import os
import pathlib
import signal
import subprocess
import threading

import pytest

from lib import processes
from lib.assertions import expect
from lib.founders import free_ports
from lib.network import CommandLine, refuses, wait_until


def test_load_options(context):
    """`load` creates the requested accounts, delegations and ballots, and leaves the
    network running in --dir."""
    here = CommandLine(context.build)
    folder = os.path.join(context.folder, "measured")
    told = here.cli(
        "load", "--validators", "2", "--clients", "20", "--bystanders", "10",
        "--delegating", "5", "--txs", "60", "--ballots-per-tx", "3",
        "--in-flight", "7", "--limit", "--dir", folder, expect=0).data
    expect("figures", [told[name] for name in (
        "nodes", "clients", "submitted", "finalised", "ballots_per_tx")],
        [2, 20, 60, 60, 3])
    # limit_ratio is the throughput relative to a bare signature verification loop.
    expect("that a limit was measured", (told["verify_per_s"] > 0,
                                         0 < told["limit_ratio"] < 4),
           (True, True))

    def ask(*words):
        return here.cli("--data-dir", os.path.join(folder, "node1"), *words,
                        expect=0).data
    here.cli("testnet", "status", "--dir", folder, expect=0)
    # load waits for each transaction only on the node that it was sent to.
    ask("wait", "height", here.cli("--data-dir", os.path.join(folder, "node0"),
                                   "status", expect=0).data["height"])
    stats = ask("stats")
    # Changed ballots are counted once. Not every account is a voter.
    expect("what is there", [stats[name] for name in (
        "accounts", "voters", "ballots", "proposals")], [32, 30, "60", 3])
    carried = [sum(int(choice["delegated"]) for choice in
                   ask("tally", number)["choices"].values())
               for number in ("1", "2", "3")]
    expect("that delegates carry somebody", all(carried), True)
    cast = ask("vote", "list", "1")[0]["account"]
    raw = ask("tx", "show", ask("voter", "ballot", cast, "1")["tx"])["raw"]
    expect("that a ballot names what it is about",
           ask("proposal", "show", "1")["id"] in raw, True)
    here.cli("testnet", "down", "--dir", folder, "--remove", expect=0)


def test_load_leaves_nothing(context):
    """Without --dir, `load` removes its network, and it rejects invalid options before
    it starts a network."""
    here = CommandLine(context.build)
    place = os.path.join(context.folder, "tmp")
    os.mkdir(place)
    environment = {"TMPDIR": place}
    refuses(lambda *words, **options: here.cli(
        "load", *words, environment=environment, **options), [
        (["--clients", "0"], 3, "--clients must be"),
        (["--rate", "fast"], 3, "--rate must be a whole number up to"),
        (["--ballots-per-tx", "129"], 3, "--ballots-per-tx must be a whole number"),
        (["--bystanders", "3", "--delegating", "5"], 3,
         "must not exceed --bystanders, which is 3"),
        (["--network", place, "--bystanders", "3"], 3,
         "--bystanders cannot be used with --network"),
        (["--network", place], 5, "contains no test network"),
        (["--clients", "1", "--txs", "20000"], 3, "increase --clients"),
        (["--tls"], 3, "require --http"),
        (["--privacy", "secret"], 3, "requires --network"),
        (["--observers", "2"], 3, "--observers requires --http"),
        (["--http", "--observers", "0"], 3, "--observers must be"),
        (["--http", "--upstream", "127.0.0.1:1"], 3, "require each other"),
        (["--http", "--tls", "--proxy", "x", "--upstream", "x"], 3, "cannot be used with --proxy"),
        (["--http", "--clients", "1", "--proxy", "127.0.0.1:1", "--upstream", "127.0.0.1:1"], 3,
         "--proxy must have the form"),
        (["--http", "--rate", "1"], 3, "--rate cannot be used with --http"),
        (["--arrivals", "1"], 3, "--arrivals requires --http"),
        (["--http", "--arrivals", "0"], 3, "--arrivals must be"),
        (["--http", "--clients", "2", "--arrivals", "3"], 3, "--arrivals must"),
        (["--http", "--arrivals", "1", "--observers", "2"], 3, "measures one site"),
        (["--clients", "2", "--validators", "0"], 3, "1 to 128 validators"),
    ])
    told = here.cli("load", "--validators", "1", "--clients", "5", "--txs",
                    "20", expect=0, environment=environment).data
    expect("finalised", told["finalised"], 20)
    expect("the rate of a burst", round(told["submitted_per_s"] * told["seconds"]), 20)
    expect("what is left", os.listdir(place), [])


def test_load_http(context):
    """Every ballot that simulated users send over HTTP or HTTPS is counted and has a
    receipt, even while slow readers are connected, and also on a private site
    with two observers."""
    # A proxy that changes nothing is the same as no proxy.
    address = f"127.0.0.1:{free_ports(1)[0]}"
    for scheme, words in (("http", ["--proxy", f"http://{address}", "--upstream", address]),
                          ("https", ["--tls", "--private", "--observers", "2"])):
        told = CommandLine(context.build).cli(
            "load", "--http", "--validators", "1", "--clients", "100",
            "--seconds", "2", "--slow-readers", "5", *words, expect=0,
            timeout=180, environment={"TMPDIR": context.folder}).data
        expect("scheme", told["url"].split(":")[0], scheme)
        expect("ballots", [told[name] for name in (
            "finalised", "heard", "receipts", "counted")], [100] * 4)
        expect("that all was measured", min(
            told["latency_ms"]["p50"], told["read_ms"]["p50"], told["tallies"],
            told["peak_rss_mb"]) > 0, True)


def test_load_at_real_pace(context):
    """On a running network, only the arrivals vote and shake hands, and every page is notified."""
    cli, place = CommandLine(context.build).cli, os.path.join(context.folder, "net")
    words = ["load", "--http", "--tls", "--private", "--clients", "10", "--seconds", "1"]
    try:
        cli(*words, "--validators", "1", "--dir", place, expect=0, timeout=180)
        run = cli(*words, "--network", place, "--arrivals", "3", expect=0, timeout=180).data
    finally:
        cli("testnet", "down", "--dir", place)
    assert [run[name] for name in ("counted", "receipts", "handshakes", "heard")] == [3, 3, 3, 10]
    assert run["http2"] and run["blocks"] > 0


def test_load_http_names_a_fault_of_the_proxy(context):
    upstream, closed = (f"127.0.0.1:{port}" for port in free_ports(2))
    with http.server.HTTPServer(("127.0.0.1", 0), http.server.BaseHTTPRequestHandler) as proxy:
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        for address, cause in ((closed, "no response"),
                               (f"127.0.0.1:{proxy.server_port}", "HTTP status 501")):
            error = CommandLine(context.build).cli(
                "load", "--http", "--validators", "1", "--clients", "1", "--proxy", f"http://{address}",
                "--upstream", upstream, expect=2, environment={"TMPDIR": context.folder}).data["error"]
            assert cause in error["message"] and "forwards to --upstream" in error["hint"]
        refuses(CommandLine(context.build).cli, [
            (["load", "--http", "--clients", "1", "--proxy", f"http://{closed}",
              "--upstream", f"127.0.0.1:{proxy.server_port}"], 6, "choose a free port")])
        proxy.shutdown()


def test_load_names_the_budget(context):
    """On a network whose byte budget is used up, `load` names the parameter."""
    net = context.network(validators=1, voters=[("ann", 9000000, 0)], params=[
        "account.bytes_per_epoch=327680", "epoch.length_ms=86400000"])
    node, text = net.nodes[0], os.path.join(context.folder, "text")
    node.cli("proposal", "submit", "--as", "ann", "--title", "T", "--draft", expect=0)
    amend = ["proposal", "amend", "1", "--as", "ann", "--description-file", text]
    while (left := 327680 - int(node.cli("voter", "show", "ann").data["bytes_used"])) > 140:
        with open(text, "w") as file:
            file.write("x" * max(1, min(16000, left - 140)))
        node.cli(*amend, expect=0)
    refuses(net.cli, [(["load", "--network", net.folder, "--txs", "1"], 1,
                       "account.bytes_per_epoch")])


def test_load_names_the_limit_of_open_proposals(context):
    """More proposals than an account has nonces, of which the network accepts three."""
    net = context.network(validators=1)
    refuses(net.cli, [(["load", "--network", net.folder, "--txs", "30000"], 1, "proposal.max_open")])


@pytest.mark.parametrize("phase", ["spawn", "start", "load"])
def test_an_interrupt_stops_the_temporary_network(context, phase):
    place = pathlib.Path(context.folder, "tmp")
    place.mkdir()
    with subprocess.Popen([f"{context.build}/bcai-gov", "load", "--validators", "1", "--clients", "5",
                           "--rate", "1", "--seconds", "300"], env={**os.environ, "TMPDIR": str(place)},
                          stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                          stderr=subprocess.PIPE, text=True) as load:
        try:
            sign = "node0/log" if phase == "spawn" else "testnet.json"
            wait_until("the node is spawned", 60, lambda: any(place.glob(f"*/{sign}")), 0.0005)
            folder = next(place.iterdir()) / "node0"
            status = ["--data-dir", str(folder), "proposal", "show", "1"]
            wait_until("the phase has begun", 60, lambda: phase != "load" or
                       CommandLine(context.build).cli(*status).code == 0)
        finally:
            load.terminate()
        assert f"files remain in {folder.parent.resolve()}" in load.communicate()[1]
    expect("the exit code", load.returncode, -signal.SIGTERM)
    assert (folder.parent / "testnet.json").exists()
    nodes = processes.left_behind()
    assert len(nodes) == 1
    wait_until("the node has exited", 60, lambda: not nodes[0].runs())
