"""Node keys in PKCS#11 tokens. Each node has its own token."""

import pathlib
import shutil

import pytest

from lib import invariants
from lib.assertions import expect, expect_in
from lib.daemon import Daemon
from lib.daemon_log import expect_logged
from lib.founders import Founders
from lib.joining import certified
from lib.network import CommandLine, refuses, wait_until
from lib.softhsm import Token, uri
from lib.topology import set_peers
from lib.validators import decide, of_node, open_network, turn, wait_checkpoint

pytestmark = pytest.mark.idle
ATTACH = ["key", "attach", "node", uri("node")]
KEY_ELSEWHERE = 20  # exit code


def own(node, *words, **options):
    return node.cli("--data-dir", node.folder, "--keys", f"{node.folder}/keys", *words, **options)


def move(context, node):
    """Move the key of a stopped node into a new token, and return its peer key."""
    node.token = Token(context, f"token{node.index}")
    key = own(node, *ATTACH, "--move", expect=0).data
    expect("the node ID", key["public_key"], node.node_id)
    return key["peer_key"]


def start(*nodes):
    for node in nodes:
        node.start(ready=False, environment=node.token.environment)


def wait_signing(node, text="yes"):
    wait_until(f"the row signing of {node.name} has: {text}", 120, lambda: any(
        row["name"] == "signing" and text in row["text"] and row["ok"] == (text == "yes")
        for row in node.rpc("node.health")["checks"]), 0.2)


def wait_alert(node, firing):
    wait_until(f"the alert is firing: {firing}", 120, lambda: firing == any(
        row["name"] == "HardwareKeyFailing" and row["state"] == "firing"
        for row in node.rpc("node.alerts")["alerts"]), 0.2)


def pay(node, payer="henry_dao"):
    node.wait_ready(120)
    node.cli("stake", "transfer", node.node_id, "10", "--as", payer, "--timeout", "120", expect=0)


def test_node_key_moves_into_token(context):
    """A validator keeps its ID, survives the removal of its token, and can be joined."""
    net = context.network(validators=1, params=["checkpoint.blocks=1"])
    node = net.nodes[0]
    other = Token(context).generate("other", "edwards25519")
    expect_in("data_locked", own(node, *ATTACH, "--move").out)
    node.stop()
    refuses(lambda *words, **options: own(node, *words, **options), [
        (["key", "attach", "node", other, "--move"], 1, "not this node's key"),
        ([*ATTACH, "--unused"], 3, "keeps its sign log")])
    peer_key = move(context, node)
    expect_in("key check node", own(node, "config", "check", expect=0).err)
    expect_in("was not contacted", own(node, "doctor").out)
    expect_in("signing_ms", own(node, "key", "check", "node", expect=0).out)
    start(node)
    pay(node)
    expect_in("a signature takes", node.cli("health").out)
    with node.token.removed():
        wait_signing(node, "not present")
        wait_alert(node, True)
    wait_alert(node, False)
    pay(node)
    certified(node)
    file = f"{context.folder}/network.json"
    node.cli("network", "export", "--file", file, expect=0)
    net.cli("--data-dir", f"{context.folder}/new", "join", "--network", file, expect=0)
    expect_in(peer_key, pathlib.Path(context.folder, "new", "config.yaml").read_text())
    node.stop()
    export = own(node, "validator", "export", f"{context.folder}/export", expect=0)
    expect_in("stays in its PKCS#11 token", export.err)
    expect_in("was exported", own(node, *ATTACH, expect=3).out)


def test_only_an_unused_node_key_gets_a_sign_log(context):
    """A key in a token may have voted on another machine."""
    Token(context).generate("node", "edwards25519")
    for words in ([], ["--unused"]):
        keys = pathlib.Path(context.folder, f"keys{len(words)}")
        CommandLine(context.build, str(keys)).cli(*ATTACH, *words, expect=0)
        expect("a sign log", (keys / "sign.log").exists(), bool(words))


class TokenFounders(Founders):
    def __init__(self, context, count):
        super().__init__(context, count)
        self.context, self.tokens = context, []

    def make_key(self, i):
        self.tokens.append(Token(self.context, f"token{i}"))
        self.tokens[i].generate("node", "edwards25519")
        self.at(i, *ATTACH, "--unused", expect=0)

    def spawn(self, index, environment=None):
        return super().spawn(index, {**self.tokens[index].environment,
                                     "BCAI_GOVD_STRANGERS": "refuse"})


def test_all_founders_use_tokens(context):
    """The network forms and re-forms, reports a missing or hanging token, and stops a copy."""
    net = TokenFounders(context, 4)
    net.found()
    first, second = net.nodes[:2]
    pay(first, "anna")
    for node in net.nodes:
        node.kill()
    pathlib.Path(first.folder, "peers.json").unlink(missing_ok=True)
    shutil.copytree(first.folder, f"{first.folder}.copy", ignore=shutil.ignore_patterns("*.sock"))
    for node in net.nodes:
        node.start(ready=False)
    for node in net.nodes:
        wait_signing(node)
    with net.tokens[0].removed():
        wait_until("can-stop refuses because of the token", 120, lambda: (
            done := second.cli("validator", "can-stop")).code == 6 and '"token"' in done.out, 0.5)
        pay(first, "anna")
    second.stop()
    net.tokens[1].hang()
    second.start(ready=False)
    wait_signing(second, "has not responded")
    pay(first, "anna")
    invariants.same_history(net.nodes)

    class Copy(Daemon):
        environment = net.tokens[0].environment

    with Copy(context, f"{first.folder}.copy", codes=(KEY_ELSEWHERE,)) as copy:
        copy.process.wait(120)
        expect_logged(copy.text, "another process uses this node's key")


def test_tokens_behind_a_sentry(context):
    """Two hidden validators connect through a sentry. A new transport key revokes the old key,
    and a return to the key file needs no change at the peers."""
    net = context.network(validators=2, observers=1)
    first, second, sentry = net.nodes
    file = pathlib.Path(first.folder, "keys", "node.key")
    plain = file.read_bytes()
    for node in net.nodes:
        node.stop()
    keys = [move(context, node) for node in net.nodes]
    for node in (first, second):
        set_peers(node, [], sentries=f"[{keys[2]}@{sentry.p2p.rpartition('@')[2]}]")
    set_peers(sentry, [], sentry_for=f"[{keys[0]}, {keys[1]}]", strangers="refuse")
    start(*net.nodes)
    pay(first)
    revoked = file.read_bytes()
    first.stop()
    sentry.stop()
    own(first, *ATTACH, environment=first.token.environment, expect=0)
    set_peers(sentry, [], strangers="allow")
    start(sentry, first)
    pay(first)
    first.stop()
    sentry.stop()
    file.write_bytes(revoked)
    start(sentry, first)
    wait_until("the sentry refuses the old key", 120, lambda: "has replaced" in sentry.log())
    first.stop()
    file.write_bytes(plain)
    start(first)
    pay(first)


def test_token_node_is_elected(context):
    """A validator that refuses strangers learns the certificate of a new validator from a peer."""
    net = open_network(context, validators=1, observers=2)
    old, between, new = net.nodes
    for node in (old, new):
        node.stop()
    move(context, new)
    set_peers(old, [between], strangers="refuse")
    set_peers(new, [between])
    old.start()
    start(new)
    pay(new)
    wait_checkpoint(new)
    of_node(net, new, "declare", expect=0)
    decide(net, "add KEY 100", new.node_id)
    turn(net, 1)
    wait_signing(new)
    pay(new)
    certified(new)
