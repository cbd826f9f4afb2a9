"""Benchmarks of reading from observers and of exporting to PostgreSQL."""

import concurrent.futures
import contextlib
import http.client
import json
import os
import pathlib
import resource
import statistics
import sys
import time
import urllib.parse

from history import call, timed, wait

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from lib.postgres import Postgres

SHORT = bool(os.environ.get("BENCH_SHORT"))
ROUNDS = 1 if SHORT else 3
SECONDS = 2 if SHORT else 15
VOTERS = 200 if SHORT else 10000
TXS = VOTERS * 10  # of one ballot each
CONNECTIONS = 4  # to each observer
TABLES = ["blocks", "transactions", "events", "accounts", "proposals", "ballots",
          "validators", "parameters"]


# --- Observers

def read(url, accounts, seconds):
    """Send the web app's requests, with proofs, continuously. Return the number
    of responses."""
    link = http.client.HTTPConnection(urllib.parse.urlsplit(url).netloc, timeout=60)
    end, count = time.monotonic() + seconds, 0
    with contextlib.closing(link):
        while time.monotonic() < end:
            account = accounts[count // 4 % len(accounts)]
            link.request("GET", "/api/" + (
                "proposal.list", "tally.get?proposal=1", f"voter.get?account={account}",
                f"voter.power?account={account}&proposal=1")[count % 4])
            answer = link.getresponse()
            body = answer.read()
            if answer.status != 200:
                raise SystemExit(f"bench: an observer returned status {answer.status}: {body!r}")
            count += 1
    return count


def read_from(observers, validators, accounts, cpu_s):
    """Return the number of requests, the observers' CPU seconds and the
    validators' CPU seconds."""
    def spent():
        return [sum(cpu_s(node["pid"]) for node in nodes) for nodes in (observers, validators)]
    before = spent()
    with concurrent.futures.ProcessPoolExecutor(2 * CONNECTIONS) as pool:
        readers = [pool.submit(read, node["http"], accounts[i::CONNECTIONS], SECONDS)
                   for node in observers for i in range(CONNECTIONS)]
        time.sleep(SECONDS)
        requests = sum(reader.result() for reader in readers)
    return requests, *(now - then for now, then in zip(spent(), before, strict=True))


def open_vote(bench, up):
    """Open a vote, wait until the observers can prove a ballot, and return the
    account keys."""
    first, *others = (os.path.dirname(node["socket"]) for node in up["nodes"])
    voter = "--data-dir", first, "--keys", up["keys"]
    bench.gov(*voter, "proposal", "submit", "--as", "v0", "--type", "emergency",
              "--title", "A bench")
    bench.gov(*voter, "wait", "proposal", "1", "voting")
    height = bench.gov(*voter, "vote", "1", "for", "--as", "v1")["height"]
    wait("the ballot is certified", lambda: all(
        int((call(folder, "checkpoint.get") or {}).get("height", 0)) >= int(height)
        for folder in others))
    return [row["account"] for row in bench.gov(*voter, "voter", "list", "--limit", "0")]


def reading(bench, show, cpu_s):
    """Measure the CPU cost of a request with one and two observers.

    On two cores, more observers cannot raise the request rate, because they
    share the cores with the readers. The benchmark instead shows that a
    second observer does not change the cost per request, and that the
    validators do no extra work. There are no votes during the run, so
    identical requests share a response."""
    net, voters = os.path.join(bench.work, "reading"), pathlib.Path(bench.work, "voters.csv")
    voters.write_text("name,stake,reputation\n" + "".join(
        f"v{i},100000,100\n" for i in range(VOTERS // 10)))
    up = bench.gov("testnet", "up", "--dir", net, "--observers", "2", "--voters", str(voters),
                   "--set", "http.client_rate=0", "--set", "http.prefix_rate=0")
    try:
        accounts = open_vote(bench, up)
        validators, observers = up["nodes"][:4], up["nodes"][4:]
        for count in range(3):
            runs = [read_from(observers[:count], validators, accounts, cpu_s)
                    for _ in range(ROUNDS)]
            if count:
                show(f"reading_{count}_per_cpu_s",
                     statistics.median(run[0] / run[1] for run in runs), "requests/cpu-s")
                show(f"reading_{count}_per_s",
                     statistics.median(run[0] for run in runs) / SECONDS, "requests/s")
            show(f"reading_{count}_validators_core_percent",
                 100 * statistics.median(run[2] for run in runs) / SECONDS, "%", 2)
    finally:
        bench.gov("testnet", "down", "--dir", net)


# --- PostgreSQL

def export_once(bench, pg, node, cpu_s, *words):
    """Return the elapsed time, the exporter's CPU time and the node's CPU time,
    in seconds."""
    def spent():
        own = resource.getrusage(resource.RUSAGE_CHILDREN)
        return time.monotonic(), own.ru_utime + own.ru_stime, cpu_s(node["pid"])
    pg.sql("DROP SCHEMA IF EXISTS bcai CASCADE; CHECKPOINT")
    before = spent()
    bench.gov("--socket", node["socket"], "export", "postgres", "--once", *words)
    return [now - then for now, then in zip(spent(), before, strict=True)]


def copy_s(pg):
    """Time a COPY of the same rows from files into the same indexed tables."""
    files = {table: pg.folder / f"{table}.copy" for table in TABLES}
    pg.sql("".join(f"\\copy {table} TO '{file}'\n" for table, file in files.items())
           + f"TRUNCATE {', '.join(TABLES)}; CHECKPOINT")
    return timed(pg.sql, "BEGIN;\n" + "".join(
        f"\\copy {table} FROM '{file}'\n" for table, file in files.items()) + "COMMIT")


def export(bench, show, cpu_s):
    net = os.path.join(bench.work, "export")
    try:
        bench.gov("load", "--dir", net, "--validators", "1", "--clients", str(VOTERS),
                  "--txs", str(TXS), "--rate", "2000", "--seconds", "600")
        node = json.loads(pathlib.Path(net, "testnet.json").read_text())["nodes"][0]
        with Postgres(bench.work, durable=True) as pg:
            bare = [export_once(bench, pg, node, cpu_s, "--no-contents") for _ in range(ROUNDS)]
            runs = [(*export_once(bench, pg, node, cpu_s), copy_s(pg)) for _ in range(ROUNDS)]
            rows = pg.value("SELECT " + "+".join(f"(SELECT count(*) FROM {table})"
                                                 for table in TABLES))
            size = pg.value("SELECT sum(pg_total_relation_size(oid)) FROM pg_class WHERE "
                            "relkind = 'r' AND relnamespace = 'bcai'::regnamespace")
        wall, exporter, of_node, copy = map(statistics.median, zip(*runs, strict=True))
        show("export_rows", rows, "rows")
        show("export_rows_per_s", rows / wall, "rows/s")
        show("export_tx_per_s", TXS / wall, "tx/s")
        show("export_no_contents_rows_per_s",
             rows / statistics.median(run[0] for run in bare), "rows/s")
        show("export_copy_rows_per_s", rows / copy, "rows/s")
        show("export_ratio", copy / wall, "of-copy-rate", 2)
        show("export_cpu_exporter_us_per_row", 1e6 * exporter / rows, "us", 1)
        show("export_cpu_node_us_per_row", 1e6 * of_node / rows, "us", 1)
        show("export_bytes_per_vote", size / TXS, "bytes")
    finally:
        bench.gov("testnet", "down", "--dir", net)
