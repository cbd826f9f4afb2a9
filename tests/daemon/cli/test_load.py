"""The command that measures a network: what it starts, sends and leaves."""

import os

from lib.assertions import expect
from lib.network import CommandLine, refuses


def test_load_as_told(context):
    """load makes as many accounts, delegations and ballots as it was told, on
    a network that it leaves where it was told to"""
    here = CommandLine(context.build)
    folder = os.path.join(context.folder, "measured")
    told = here.cli(
        "load", "--validators", "2", "--clients", "20", "--bystanders", "10",
        "--delegating", "5", "--txs", "60", "--ballots-per-tx", "3",
        "--in-flight", "7", "--limit", "--dir", folder, expect=0).data
    expect("figures", [told[name] for name in (
        "nodes", "clients", "submitted", "finalised", "ballots_per_tx")],
        [2, 20, 60, 60, 3])
    # How much of a bare loop's rate it reached.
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
    # Ballots that replace others are counted once; one account is the node's.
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
    """Without a folder named, load removes the network that it started, and
    what cannot be is said before anything starts"""
    here = CommandLine(context.build)
    place = os.path.join(context.folder, "tmp")
    os.mkdir(place)
    environment = {"TMPDIR": place}
    refuses(lambda *words, **options: here.cli(
        "load", *words, environment=environment, **options), [
        (["--clients", "0"], 3, "none of these may be 0"),
        (["--rate", "fast"], 3, "--rate is a number up to"),
        (["--ballots-per-tx", "129"], 3, "--ballots-per-tx is a number up to"),
        (["--bystanders", "3", "--delegating", "5"], 3, "there are 3"),
        (["--network", place, "--bystanders", "3"], 3,
         "has the accounts it has"),
        (["--network", place], 5, "no network of testnet up"),
        (["--clients", "1", "--txs", "20000"], 3, "use more --clients"),
        (["--tls"], 3, "go with --http"),
        (["--http", "--network", place], 3, "does not go with --http"),
        (["--clients", "2", "--validators", "0"], 3, "1 to 128 validators"),
    ])
    told = here.cli("load", "--validators", "1", "--clients", "5", "--txs",
                    "20", expect=0, environment=environment).data
    expect("finalised", told["finalised"], 20)
    expect("what is left", os.listdir(place), [])


def test_load_http(context):
    """A crowd listens, reads and votes over HTTP and HTTPS beside slow
    readers: nothing is lost, and each ballot is proven and counted"""
    for scheme, words in (("http", []), ("https", ["--tls"])):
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
