#!/usr/bin/env python3
"""Record the stored data, the public names or the columns of a build. See README.md."""

import argparse
import pathlib
import sys
import tarfile
import tempfile
import time

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(TESTS))

import hidden_networks  # noqa: E402
import open_networks  # noqa: E402
from lib import columns, elections, invariants, processes, public_names  # noqa: E402
from lib.basics import wait_until  # noqa: E402
from lib.context import Context  # noqa: E402
from lib.network import Network  # noqa: E402
from lib.recorded import STOP_TIME, RecordedNetwork  # noqa: E402

RESULTS = {"data": "net.tar.xz", "names": "names.txt", "columns": columns.FILE}
VOTING_MS = 8000
COUNCIL = "threshold=2 alice_whale,bob_dev,diana_validator"
RECIPIENT = "0x000000000000000000000000000000000001beef"
# Only queries whose results can no longer change.
QUERIES = {
    "proposal": "proposal show 1",
    "tally": "tally 1",
    "votes": "vote list 1",
    "parameter-tally": "tally 2",
    "payment-votes": "vote list 3",
    "ballots": "voter ballots grace_investor",
    "delegations": "delegate list charlie_user",
    "amount-delegations": "delegate list frank_community",
    "council-act": "council show 1",
    "block": "block 3",
    "council-election": "election show 7",
    "rankings": "vote list 7",
    "budget-election": "election show 8",
    "sealed-tally": "tally 9",
    "sealed-votes": "vote list 9",
    "treasury-call": "proposal show 10",
}


def hold_elections(network: Network) -> dict[str, str]:
    """Elect a council and pay a project. Return a transaction ID for each receipt."""
    node = network.nodes[0]
    voters = ["alice_whale", "bob_dev", "henry_dao", "diana_validator"]
    council = elections.create(node, "alice_whale", "stv", voters, office="council", seats=2)
    sent = {}
    for candidate in voters[:3]:
        sent["consent"] = elections.consent(node, council, candidate)["tx"]
    network.wait_state(council, "voting")
    for index, voter in enumerate(voters):
        sent["ranking"] = elections.vote(node, council, voter, 4, index % 2 + 1, 3)["tx"]

    # The command refuses a payment that repeats an earlier one.
    projects = [{"label": label, "cost": "1", "payee": "0x" + byte * 20}
                for label, byte in (("Roof", "61"), ("Pond", "62"))]
    budget = elections.create(node, "alice_whale", "equal-shares", projects, budget="1.5")
    network.wait_state(budget, "voting")
    for voter in voters:
        elections.vote(node, budget, voter, "Roof")
    for number in council, budget:
        network.wait_state(number, "executed", seconds=120)
    return sent


def call_from_treasury(network: Network) -> None:
    chain, target = network.chains[0], "0x" + "77" * 20
    chain.rpc("anvil_setCode", target, "0x34335500")  # stores the value under the caller
    number = network.nodes[0].cli(
        "proposal", "submit", "--as", "alice_whale", "--type", "treasury", "--title", "Wrap",
        "--action", f"treasury-call {chain.id} {target} deposit() value=7",
        expect=0).data["proposal"]
    network.wait_state(number, "voting")
    network.vote([str(number), "for"], ["alice_whale", "bob_dev", "henry_dao"])
    network.wait_state(number, "executed", seconds=120)


def make_history(network: Network) -> dict[str, str]:
    """Use each feature that stores data. Return a transaction ID for each receipt.
    Extend this function when a protocol version stores something new."""
    node = network.nodes[0]

    def send(key: str, command: str, *arguments: str) -> str:
        return node.cli(*command.split(), *arguments, "--as", key, expect=0).data["tx"]

    def wait_for(proposal: int, state: str) -> None:
        network.wait_state(proposal, state, seconds=120)

    sent = {"delegate": send("charlie_user", "delegate set bob_dev --types parameter,technical")}
    send("frank_community", "delegate set eve_researcher --amount 1000")
    send("ivy_observer", "delegate set henry_dao")
    send("ivy_observer", "delegate clear --all")
    sent["transfer"] = send("alice_whale", "stake transfer ivy_observer 1234")
    node.cli("stake", "deposit", "ivy_observer", "50", "--from", "faucet", expect=0)

    sent["proposal"] = send("henry_dao", "proposal submit --title", "Café on the roof ☕",
                            "--description", "First line.\nSecond line.")
    wait_for(1, "voting")
    sent["vote"] = send("alice_whale", "vote 1 for --reason", "It pays for itself.")
    send("grace_investor", "vote 1 against")
    send("grace_investor", "vote 1 for")
    send("eve_researcher", "vote 1 abstain")

    actions = {"parameter": "parameter standard.quorum_bp=1200",
               "treasury": f"transfer {network.chains[0].id} coin {RECIPIENT} 1e18"}
    for number, (kind, action) in enumerate(actions.items(), 2):
        send("alice_whale", f"proposal submit --type {kind} --title", f"A {kind} proposal",
             "--action", action)
        wait_for(number, "voting")
        network.vote([str(number), "for"], ["alice_whale", "bob_dev", "henry_dao"])

    send("bob_dev", "proposal submit --title Vetoed")
    wait_for(4, "voting")
    send("diana_validator", "proposal veto 4 --reason", "Too vague.")
    send("eve_researcher", "proposal submit --draft --title", "A draft")
    send("alice_whale", "council act --title", "Raise the minimum stake",
         "--action", "parameter account.min_stake=2000000",
         "--revert", "parameter account.min_stake=1000000")
    sent["approve"] = send("bob_dev", "council approve 1")
    # Proposal 6 would ratify the council's act. Nobody votes, so the act is reverted.
    for number, state in (1, "passed"), (2, "executed"), (3, "executed"), (6, "rejected"):
        wait_for(number, state)
    sent |= hold_elections(network)
    wait_for(hidden_networks.open_vote(network, "sealed", ("alice_whale", "henry_dao", "bob_dev")),
             "passed")
    call_from_treasury(network)
    return sent


def stored_file(entry: tarfile.TarInfo) -> tarfile.TarInfo | None:
    if pathlib.PurePath(entry.name).name in ("log", "LOG", "LOG.old"):
        return None
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = ""
    return entry


def save(network: Network, queries: dict[str, str], files: dict[str, str],
         out: pathlib.Path) -> None:
    """Stop the network, and write its data, the results of the queries and the files."""
    for name, query in queries.items():
        files[f"answers/{name}.json"] = network.nodes[0].cli(*query.split(), expect=0).out
    files["answers/commands.tsv"] = "".join(f"{n}\t{q}\n" for n, q in queries.items())
    invariants.same_state_root(network.nodes)
    # Network.down() would kill the chain before it has saved its state.
    for process in (*network.nodes, *network.chains):
        process.process.expected = 0
    network.cli("testnet", "down", "--dir", network.folder, expect=0)
    if network.clock:
        files[STOP_TIME] = f"{int((time.time() + network.ahead) * 1000)}\n"
    for name, text in files.items():
        (out / name).parent.mkdir(parents=True, exist_ok=True)
        (out / name).write_text(text, "utf-8")
    with tarfile.open(out / "net.tar.xz", "w:xz") as archive:
        archive.add(network.folder, "net", filter=stored_file)


def record_data(build: str, work: pathlib.Path, out: pathlib.Path) -> None:
    for name, plan in open_networks.PLANS.items():
        with plan.start(build, str(work / name)) as network:
            plan.make_history(network)
            save(network, plan.queries, {}, out / name)
    for name, plan in hidden_networks.PLANS.items():
        with plan.start(build, str(work / name)) as network:
            plan.make_history(network)
            last = network.nodes[0].rpc("proposal.get", proposal=2)
            save(network, plan.queries, {}, out / name)
            if time.time() * 1000 >= int(last["voting_end_ms"]):
                raise SystemExit(f"record: the last vote of {name} ended too early; try again")
    files = {"version": public_names.run(f"{build}/bcai-gov", "version")}
    periods = [f"{kind}.voting_ms={VOTING_MS}"
               for kind in ("standard", "parameter", "treasury", "constitutional")]
    with Network(build, str(work / "net"), observers=1, chains=1, council=COUNCIL,
                 params=periods) as network:
        node = network.nodes[0]
        sent = make_history(network)
        files["receipts/genesis.json"] = pathlib.Path(node.folder, "genesis.json").read_text()
        for name, tx in sent.items():
            receipt = work / f"{name}.json"
            wait_until(f"the receipt of {name}", 60, lambda tx=tx, receipt=receipt: node.cli(
                "receipt", "get", tx, "--file", str(receipt), expect=0))
            files[f"receipts/{name}.json"] = receipt.read_text()
        save(network, {**QUERIES, "tx": f"tx show {sent['vote']}"}, files, out)


def record_names(build: str, source: pathlib.Path, work: pathlib.Path, out: pathlib.Path) -> None:
    with Network(build, str(work / "net"), validators=1) as network:
        names = public_names.collect(network, source)
    out.mkdir(parents=True, exist_ok=True)
    (out / "names.txt").write_text("".join(f"{name}\n" for name in sorted(names)), "utf-8")


def record_columns(build: str, work: pathlib.Path, out: pathlib.Path) -> None:
    lines = []
    for record in columns.NETWORKS:
        (work / record).mkdir(parents=True)
        with RecordedNetwork(Context(build, str(work / record), False), record) as network:
            lines += columns.collect(network, record)
    (work / columns.PROXIES).mkdir()
    with columns.proxy_network(Context(build, str(work / columns.PROXIES), False)) as network:
        lines += columns.collect(network, columns.PROXIES)
    out.mkdir(parents=True, exist_ok=True)
    (out / columns.FILE).write_text("".join(lines), "utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kind", choices=RESULTS)
    parser.add_argument("build", type=pathlib.Path, help="directory with bcai-gov and bcai-govd")
    parser.add_argument("out", type=pathlib.Path, help="record directory: tests/compat/COMMIT")
    parser.add_argument("--source", type=pathlib.Path, default=TESTS.parent,
                        help="for names: the sources of that build (default: this tree)")
    args = parser.parse_args()
    result = args.out / RESULTS[args.kind]
    if result.exists():
        parser.error(f"{result} exists, and a record is never replaced")
    processes.adopt()
    with tempfile.TemporaryDirectory(prefix="bcai-record-") as work:
        if args.kind == "data":
            record_data(str(args.build.resolve()), pathlib.Path(work), args.out)
        elif args.kind == "columns":
            record_columns(str(args.build.resolve()), pathlib.Path(work), args.out)
        else:
            record_names(str(args.build.resolve()), args.source, pathlib.Path(work), args.out)


if __name__ == "__main__":
    main()
