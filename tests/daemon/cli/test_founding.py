"""The rules and settings of a new network, in every way to found one."""

import functools
import json
import pathlib
import re
import shlex

import pytest
import yaml

from lib.assertions import expect_in
from lib.clock import Clock
from lib.founders import Founders
from lib.inputs import FIRST_ACCOUNT, people, save
from lib.network import NEVER_A_HALT_MS, CommandLine, refuses, wait_until

TYPES = ("standard", "technical", "emergency", "constitutional", "treasury", "parameter",
         "crosschain")
USAGE, CHECK_FAILED = 3, 6
DAY_S = 86400

# Each file that starts a genesis, and how these tests cover it.
WAYS = {
    "src/cli/server/files.c": "setup",
    "src/cli/setup/init.c": "init",
    "src/cli/setup/genesis.c": "genesis make",
    "contrib/container/compose.yaml": "compose",
    "src/cli/server/successor_site.c": "inherits its rules; see test_successor.py",
    "src/cli/testnet/testnet.c": "a test network",
    "src/cli/load/load.c": "a test network",
    "src/cli/load/replay.c": "a test network",
}


class Founder:
    def __init__(self, context):
        self.context, self.here, self.count = context, people(context), 0

    def node(self):
        self.count += 1
        return pathlib.Path(self.context.folder, f"node{self.count}")

    def run(self, node, *words):
        return self.here.cli("--data-dir", str(node), *map(str, words), expect=0)

    def accounts(self, *stakes):
        keys = [self.here.cli("key", "new", f"k{self.count}-{i}", expect=0).data["public_key"]
                for i in range(len(stakes))]
        self.count += 1
        return save(self.context, "name,key,stake\n" + "".join(
            f"f{i},{key},{stake}\n" for i, (key, stake) in enumerate(zip(keys, stakes))))

    def init(self, *words):
        node = self.node()
        self.rules = " ".join(self.run(node, "init", "--chain-id", "coop", *words).data["rules"])
        return outcome(node)

    def make(self, *words):
        node = self.node()
        entries, genesis = f"{node}.entries", f"{node}.json"
        CommandLine(self.context.build).cli("--data-dir", str(node), "key", "new", "node", expect=0)
        pathlib.Path(entries).write_text(self.run(
            node, "genesis", "entry", "--chain-id", "coop", "--name", "a", "--address",
            "127.0.0.1:7946").out, "utf-8")
        made = self.run(node, "genesis", "make", entries, "--file", genesis, *words).data
        assert made["rules"] == self.run(node, "genesis", "show", genesis).data["rules"]
        self.rules = " ".join(made["rules"])
        self.run(node, "init", "--genesis", genesis, "--genesis-hash", made["short_hash"],
                 "--entries", entries)
        return outcome(node)

    def setup(self, *words):
        node = self.node()
        self.rules = " ".join(self.run(node, "setup", "localhost", *words).data["rules"])
        return outcome(node)


def outcome(node):
    """The parameters of a node's genesis, and its settings for privacy."""
    config = yaml.safe_load((node / "config.yaml").read_text("utf-8")) or {}
    parameters = json.loads((node / "genesis.json").read_text("utf-8"))["parameters"]
    return {**{name: int(value) for name, value in parameters.items()},
            "strangers": config.get("strangers"),
            "access": config.get("http.access") or config.get("http", {}).get("access")}


def of_types(rules, name, default):
    return {rules.get(f"{kind}.{name}", default) for kind in TYPES}


def test_every_way_to_found_is_listed(context):
    starts = re.compile(r"= setup_genesis\(|gov .*(genesis make |init .*--chain-id)")
    files = [*(context.source / "src").rglob("*.c"), *(context.source / "contrib").rglob("*")]
    assert set(WAYS) == {
        str(path.relative_to(context.source)) for path in files
        if path.is_file() and any(
            starts.search(line) and (path.suffix == ".c") == ("setup_genesis" in line)
            for line in path.read_text("utf-8", "replace").splitlines())}


def test_an_association_is_the_same_in_every_way(context):
    founder = Founder(context)
    words = ("--preset", "association", *FIRST_ACCOUNT, "--param", "standard.delay_ms=0")
    site = founder.setup("--votes", "days")
    assert founder.init(*words) == founder.make(*words) == site
    assert [site[name] for name in ("members.protection", "trustee.work_per_ms", "strangers",
                                    "access")] == [1, 16, "refuse", "members"]
    assert [site[name] for name in ("detect.swing_accounts", "detect.snipe_accounts",
                                    "standard.late_window_bp")] == [0, 0, 1250]


def test_one_vote_per_member_is_protected_and_private(context):
    founder = Founder(context)
    members = founder.init("--preset", "members", *FIRST_ACCOUNT)
    assert members == founder.init("--param", "members.equal=1", *FIRST_ACCOUNT)
    assert members == founder.make("--preset", "members", *FIRST_ACCOUNT)
    unlimited = founder.make("--preset", "association", "--param", "delegation.max_proxies=0",
                             "--accounts", founder.accounts(1, 1))
    for each in (members, unlimited):
        assert (each["members.protection"], each["strangers"], each["access"]) == (
            1, "refuse", "members")
    expect_in("The members in the genesis can vote on everything", founder.rules)
    expect_in("If nobody objects, 1 of the 2 members in the genesis can change", founder.rules)


def test_a_few_stakeholders_are_the_same_in_every_way(context):
    founder = Founder(context)
    accounts = founder.accounts(*[100000] * 4)
    compose = (context.source / "contrib/container/compose.yaml").read_text("utf-8")
    options = shlex.split(re.search(r"genesis make entries (.*) --file genesis.json", compose)[1]
                          .replace("members.csv", accounts))
    rules = founder.init("--accounts", accounts)
    assert rules == founder.make("--accounts", accounts) == founder.make(*options)
    assert [of_types(rules, *each) for each in (
        ("mechanism", 1), ("quorum_bp", 1000), ("quorum_counts_abstain", 0),
        ("quorum_counts_against", 0), ("carry_cap_bp", 10000))] == [{1}, {5001}, {0}, {0}, {10000}]
    assert [rules[name] for name in ("standard.mechanism", "standard.quorum_counts_abstain",
                                     "proposal.deposit", "trustee.work_per_ms", "access")] == [
        1, 0, 0, 16, None]
    assert [of_types(rules, "delay_ms", 0), *(rules[name] for name in (
        "vote.early_end", "stake.maturity_ms", "detect.surge_share_bp",
        "constitutional.timelock_ms"))] == [{0}, 1, 0, 10000, DAY_S * 1000]
    expect_in("opens immediately. It ends when it is settled, and after 14 days at the latest",
              founder.rules)
    expect_in("more than half of all voting power", founder.rules)
    expect_in("Losing 2 account keys can end all decisions permanently, for example those of f0, f1",
              founder.rules)


def test_the_majority_rule_has_limits(context):
    founder = Founder(context)
    thirty = founder.accounts(*[10000] * 30, 0)
    assert of_types(founder.init("--accounts", thirty), "quorum_bp", 1000) == {5001}
    assert of_types(founder.init("--accounts", thirty, "--preset", "tokens"), "quorum_bp", 1000) == {1000}
    large = founder.init("--accounts", founder.accounts(*[10000] * 31))
    assert (of_types(large, "quorum_bp", 1000), large["standard.mechanism"]) == ({1000}, 1)
    assert "settled" not in founder.rules and "vote.early_end" not in large
    chosen = founder.init("--accounts", thirty, "--param", "treasury.quorum_bp=5%", "--param",
                          "technical.mechanism=2")
    assert (chosen["treasury.quorum_bp"], chosen["technical.mechanism"]) == (500, 2)
    expect_in("a turnout of 5.0% of all voting power can pass a proposal of the type treasury",
              founder.rules)
    expect_in("except in these types of proposal: technical (quadratic)", founder.rules)


@pytest.mark.parametrize(("stakes", "names"), [
    ((50000, 100000), "f1"), ((7000, 7000), "f0 or f1"), ((5000, 2400, 2400, 2400), None)])
def test_the_rules_name_the_vital_keys(context, stakes, names):
    founder = Founder(context)
    founder.init("--accounts", founder.accounts(*stakes))
    expect_in(f"Losing the account key of {names} would" if names else "Losing 2 account keys",
              founder.rules)


def test_a_useless_network_is_refused(context):
    founder = Founder(context)
    new = ["--data-dir", str(founder.node()), "init", "--chain-id", "coop"]
    poor = ["--accounts", founder.accounts(4999)]
    refuses(founder.here.cli, [
        (new, CHECK_FAILED, "nobody could submit a proposal"),
        ([*new, *poor], CHECK_FAILED, "no account has the 5,000 tokens"),
        ([*new, *FIRST_ACCOUNT, "--param", "proposal.deposit=10001tokens"], CHECK_FAILED, "10,001"),
        ([*new, "--param", "proposal.min_stake=0"], CHECK_FAILED, "nobody could submit"),
        ([*new, "--preset", "members"], CHECK_FAILED, "nobody could ever become a member"),
        ([*new, "--preset", "tokens", "--param", "members.equal=1"], CHECK_FAILED, "become a member"),
        ([*new, *FIRST_ACCOUNT, "--param", "protocol=11"], USAGE, "testnet up"),
        ([*new[:2], "setup", "localhost", "--votes", "days", "--param", "protocol=11"], USAGE,
         "testnet up")])
    founder.here.cli(*new, *poor, "--param", "proposal.min_stake=4999tokens", expect=0)
    founder.init("--preset", "tokens")
    expect_in("until stake is deposited", founder.rules)


def test_a_founder_needs_the_entries(context):
    """The refusal leaves nothing in the way of the second attempt."""
    net = Founders(context, 2)
    net.write_entries()
    genesis = f"{context.folder}/genesis.json"
    short_hash = net.make_genesis(genesis)["short_hash"]
    refuses(functools.partial(net.at, 0), [(["init", "--genesis", genesis], USAGE, "add --entries")])
    net.init(0, genesis, short_hash)


def test_the_majority_replaces_a_dead_validator(context):
    """Two of four founders decide nothing, even with an abstention. Three decide, also through a
    delegate, and the network then works without the dead validator."""
    clock = Clock(context).for_all_processes()
    names = ("anna", "ben", "cleo", "dan")
    net = Founders(context, 4, [(name, 100000, 0) for name in names])
    net.found([f"halt.min_ms={NEVER_A_HALT_MS}", "consensus.heartbeat_ms=300"])
    node, dead = net.nodes[0], net.nodes[3]
    dead.stop()
    elapsed = []

    def gov(*words):
        return node.cli(*words, expect=0).data

    def pass_days(days, number, state):
        elapsed.append(days * DAY_S + 60)
        clock.set(sum(elapsed))
        wait_until(f"proposal {number} is {state}", 90,
                   lambda: node.rpc("proposal.get", proposal=number)["state"] == state)

    gov("proposal", "submit", "--as", "anna", "--title", "Ours")
    pass_days(0, 1, "voting")
    for name, choice in zip(names, ("for", "for", "abstain")):
        gov("vote", "1", choice, "--as", name)
    pass_days(7, 1, "rejected")
    for name in ("ben", "cleo"):
        gov("delegate", "set", "anna", "--as", name)
    gov("proposal", "submit", "--as", "anna", "--type", "constitutional", "--title", "Remove",
        "--action", f"validators remove {dead.node_id}")
    pass_days(0, 2, "voting")
    gov("vote", "2", "for", "--as", "anna")
    gov("vote", "2", "against", "--as", "dan")
    pass_days(14, 2, "queued")
    pass_days(1, 2, "executed")
    wait_until("the set has three validators", 90, lambda: int(node.status()["validators"]) == 3)
