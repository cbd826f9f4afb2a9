"""The order of the CSV and TSV columns of each list, on the data of recorded networks.

In released clients, optional and nested columns depend on the data, so several lists appear more than once."""

import subprocess
import time

from lib.basics import Failure, wait_until
from lib.club import BOARD, PARAMS
from lib.recorded import RECORDS

FILE = "columns.tsv"
SEPARATORS = {"csv": ",", "tsv": "\t"}
CHAIN_LISTS = ["chain status", "chain doctor", "chain signers", "execution list", "anchor list"]
NETWORKS = {
    "f7d55c8": [
        "proposal list", "proposal list --type parameter", "proposal list --state expired",
        "vote list 1", "vote list 5", "vote list 7", "election show 7", "election show 8",
        "delegate list frank_community", "delegate list jack_newcomer", "delegates",
        "voter agenda charlie_user", "voter ballots alice_whale", "voter ballots eve_researcher",
        "voter list", "params", "params --defaults", "council list", "alerts", "members acts",
        "evidence", "config show", "key list", "health", "doctor", "monitor alerts", "peers",
        "audit tail", "validators", "validators --history", "watch --from 1 --count 1",
        "testnet status --dir .", "count ballots.blt --method stv", *CHAIN_LISTS],
    "75f5610": ["members list", "members acts", "voter list", "vote list 1"],
    "6d9c567/association": ["office list", "vote list 1", "vote anonymous 1", "proposal proxies 1"],
    "6d9c567/token": ["members list", "vote list 1"],
    "03cca70/meeting": ["meeting list", "proposal list"],
}
# The lists of proxy_network(), which is created afresh because it needs open votes.
PROXIES = "proxies"
PROXY_LISTS = ["delegates", "voter agenda ben", "voter agenda dev", "delegate list ben",
               "members list", "members list --not-voted 1", "proposal list --not-voted ana",
               "vote list 1", "voter ballots dev"]
# In the CSV of these releases, the rows determined the position of these and all later columns.
UNSTABLE_RELEASES = ("f7d55c8", "6d9c567")
UNSTABLE = {
    "voter agenda": ("ballot.stake", "lent.1.stake"),
    "voter ballots": ("election.method",),
    "members acts": ("approvals",),
    "delegates": ("ballots.1.election", "castable"),
}
# In TSV, these commands print no header.
CSV_ONLY = ("health", "watch")


def proxy_network(context):
    """In vote 1, dev has voted for ben through cho. Vote 2 opened after cho had left."""
    network = context.network(
        validators=1, voters=[(name, 1, 0) for name in BOARD], preset="members",
        params=[*PARAMS, "checkpoint.ms=50"])
    for command in ("delegate set cho --as ben", "delegate set dev --as cho",
                    "proposal submit --title Roof --as ana", "wait proposal 1 voting",
                    "vote 1 for --as dev", "members leave --as cho",
                    "proposal submit --title Shed --as ana", "wait proposal 2 voting",
                    "delegate set dev --as ana"):
        network.nodes[0].cli(*command.split(), expect=0)
    return network


def prepare(network, record):
    """Add what the recorded data lacks: an upcoming vote, an audit entry and a ballot file."""
    for node in network.nodes:
        node.wait_ready(60)
    if record == "f7d55c8":
        for words in (["proposal", "submit", "--as", "alice_whale", "--title", "Later",
                       "--from", time.strftime("%F", time.localtime(time.time() + 2 * 86400))],
                      ["log", "level", "info"],
                      ["election", "export", "7", "--file", f"{network.folder}/ballots.blt"]):
            network.nodes[0].cli(*words, expect=0)


def header(network, build, form, command):
    done = subprocess.run(
        [f"{build}/bcai-gov", "--data-dir", network.nodes[0].folder, "--keys", network.keys,
         "-o", form, *command.split()], cwd=network.folder, stdin=subprocess.DEVNULL,
        capture_output=True, encoding="utf-8-sig", timeout=60, check=False)
    # A failed check of `health` or `doctor` does not affect the columns.
    if done.returncode not in (0, 6):
        raise Failure(f"{command}: {done.stderr}")
    return done.stdout.partition("\n")[0].replace(SEPARATORS[form], ",")


def collect(network, record):
    """The lines of FILE: network, format, command and columns."""
    prepare(network, record)
    await_order(network, network.build, released_headers(record))
    commands = PROXY_LISTS if record == PROXIES else NETWORKS[record]
    return [f"{record}\t{form}\t{command}\t{names}\n"
            for command in commands for form in SEPARATORS
            if form == "csv" or not command.startswith(CSV_ONLY)
            if (names := header(network, network.build, form, command))]


def released_headers(record, release="*"):
    """The format, command and header of each list of this network, from one or all releases."""
    lines = {line for path in RECORDS.glob(f"{release}/{FILE}")
             for line in path.read_text("utf-8").splitlines()
             if line.startswith(f"{record}\t")}
    return [line.split("\t")[1:] for line in sorted(lines)]


def check(network, record, build, release="*"):
    """Each header that the command line in `build` prints starts with the released columns."""
    headers = released_headers(record, release)
    assert headers
    prepare(network, record)
    await_order(network, build, headers)


def keeps_positions(form, command, released, current):
    old, new = released.split(","), current.split(",")
    is_unstable = any(f"\tcsv\t{command}\t{released}\n" in (RECORDS / name / FILE).read_text("utf-8")
                      for name in UNSTABLE_RELEASES)
    shifted = [old.index(name) for words, names in UNSTABLE.items() for name in names
               if form == "csv" and is_unstable and command.startswith(words) and name in old]
    fixed = min(shifted, default=len(old))
    return new[:fixed] == old[:fixed] and set(old) <= set(new)


def await_order(network, build, headers):
    pending = [case for case in headers if case[1] not in CHAIN_LISTS or network.chains]

    def are_in_order():
        moved = []
        for case in pending.copy():
            form, command, released = case
            current = header(network, build, form, command)
            if keeps_positions(form, command, released, current):
                pending.remove(case)
            else:
                moved.append(f"\n{command} -o {form}\n  was {released}\n  is  {current}")
        if moved:
            raise Failure("".join(moved))
        return True

    # Some columns appear only after the node has polled its chain.
    wait_until("new columns follow the released columns", 30, are_in_order, 1)
