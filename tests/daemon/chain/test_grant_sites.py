"""The setting grant_sites of new nodes."""

import pathlib

import pytest
import yaml

from lib.clock import Clock
from lib.founders import Founders
from lib.token_power import Token, Wallet, start_network, token_chain


def sites_of(folder):
    return yaml.safe_load(pathlib.Path(folder, "config.yaml").read_text("utf-8")).get("grant_sites")


def phishing(cli, folder):
    return [row["ok"] for row in cli("--data-dir", folder, "doctor").data if row["name"] == "phishing"]


def test_founders_get_the_same_sites(context):
    """A later node gets no list from `init`, and fails `doctor`."""
    with token_chain(context) as chain:
        token = Token(chain)
        token.fund(Wallet("ada"), 1000)
        chain.finalise()
        net = Founders(context, 4, voters=())
        net.addresses = ["vote.b.example:1", "[2001:db8::1]:2", "vote.b.example:3", "a.example:4"]
        net.write_entries()
        genesis, later = f"{context.folder}/genesis.json", f"{context.folder}/later"
        made = net.cli("genesis", "make", net.entries, "--file", genesis, "--token", token.address,
                       "--balances", "--endpoint", chain.url, expect=0).data
    for i, folder in enumerate(net.folders):
        net.init(i, genesis, made["short_hash"])
        assert sites_of(folder) == "[2001:db8::1], a.example, vote.b.example"
    assert phishing(net.cli, net.folders[0]) == []
    verified = "--genesis", genesis, "--genesis-hash", made["short_hash"]
    net.cli("--data-dir", later, "init", *verified, "--role", "observer", expect=0)
    assert (sites_of(later), phishing(net.cli, later)) == (None, [False])
    clock = Clock(context)
    clock.set(31 * 86400)
    net.cli("--data-dir", f"{later}2", "init", *verified, "--entries", net.entries,
            environment=clock.environment, expect=0)
    assert sites_of(f"{later}2") is None


@pytest.mark.parametrize(("sites", "copied"), [
    ("a.org, https://b.org:8443/", True), ('a.org", "listen": "x', False), ("", False)])
def test_join_copies_the_sites(context, sites, copied):
    with token_chain(context) as chain:
        token = Token(chain)
        token.fund(Wallet("ada"), 1000)
        chain.finalise()
        net = start_network(context, token, settings=[f"grant_sites={sites}"])
        node, guest = net.nodes[0], f"{context.folder}/guest"
        net.cli("--data-dir", guest, "join", f"{node.node_id}@{node.p2p}", "--genesis-hash",
                node.status()["genesis_hash"], expect=0)
        assert sites_of(guest) == (sites if copied else None)
        assert phishing(net.cli, guest) == ([] if copied else [False])
