"""Successor networks: the option --successor-of of init, genesis make and setup."""

import json
import pathlib
import re
import urllib.error
import urllib.request

import pytest

from lib.basics import wait_until
from lib.clock import Clock
from lib.daemon import Daemon
from lib.genesis import Genesis
from lib.mail import MailServer, setup_words
from lib.network import CommandLine, refuses
from lib.one_server import shell
from lib.succession import Site

pytestmark = pytest.mark.timeout(600)
REFUSED, USAGE, CHECK_FAILED = 1, 3, 6
DAY_S = 86400


def at(context, name):
    return lambda *words, expect=0: CommandLine(context.build).cli(
        "--data-dir", f"{context.folder}/{name}", *map(str, words), expect=expect)


def people(site, node):
    fields = "account", "name", "state", "joined_ms", "guardians", "registrar"
    members = [node.rpc("member.get", name=name) for name in ("ben", "cho", "dev", "eve")]
    return ([[member[field] for field in fields] for member in members],
            site.gov("office", "list").data, node.rpc("council.get")["members"],
            {row["name"]: row["value"] for row in node.rpc("params.list")["params"]})


def challenge(site):
    with pytest.raises(urllib.error.HTTPError) as refusal:
        urllib.request.urlopen(f"{site.url}/api/member.list", timeout=60)
    return refusal.value.headers["WWW-Authenticate"]


@pytest.mark.slow
def test_successor_site_keeps_its_people(context):
    """Members, seats and rules stay. Excluded members, replaced keys, newcomers, the founder
    and strangers gain nothing, although the site is down for longer than the probation."""
    clock = Clock(context).for_all_processes()
    # The first stop is no halt, so dev's appeal period ends, and with it the vote on resolutions.
    site = Site(context, "--office", "Board seats=2 term=365d", "--param", "halt.min_ms=365d",
                "--param", "register.exclude_delay_ms=1s", "--param", "constitutional.delay_ms=0")
    with site.running() as node:
        site.take_over()
        for name in ("ben", "cho", "dev"):
            site.admit(name)
        site.sign("ana", "office", "appoint", "Board", "ben")
        site.sign("ben", "members", "guardians", "cho")
        early = site.back_up("early")
        site.sign("cho", "members", "replace-key", "--new-key", "phone")
        site.sign("ana", "members", "exclude", "dev", "--reason", "dues")
        wait_until("dev is excluded", 60,
                   lambda: node.rpc("member.get", name="dev")["state"] == "excluded")
    clock.set(31 * DAY_S)
    with site.running() as node:
        site.open_vote("The roof")
        site.admit("eve")
        link, local_link, before = site.invite(), site.invite(), people(site, node)
        old = node.rpc("node.status")["genesis_hash"]
        refuses(site.gov, [((*site.setup, "--successor-of", early), REFUSED, "node is running")])
    backup = site.back_up("last")
    clock.set(71 * DAY_S)
    words = (*site.setup, "--successor-of")
    refuses(site.gov, [((*words, early, "--yes"), CHECK_FAILED, "later blocks"),
                       ((*words, backup), USAGE, "confirm"),
                       ((*words, backup, "--votes", "days"), USAGE, "omit --votes")])
    report = site.succeed(backup)
    assert "4 members, 2 invitations and 1 former member" in report.err
    assert "not carried over: proposal 1 (voting): The roof" in report.err
    assert (report.data["link"], report.data["rules"]) == (None, [])
    at(context, f"site/predecessor-{old[:8]}")("db", "check")
    file = json.loads((site.folder / "genesis.json").read_text())
    new = Genesis(file, context.source / "doc/spec").hash.hex()

    with site.running() as node:
        site.succeed(backup)
        assert challenge(site) == f'Bcai-Pass genesis="{new}", predecessors="{old}"'
        assert people(site, node) == before
        assert not node.rpc("node.status").get("restored_ms")
        site.open_vote("The roof")
        site.open_vote("Takeover", "--type", "constitutional", "--action", "registrars threshold=1 eve")
        for name, number in (("eve", 1), ("phone", 1), ("ben", 2)):
            site.sign(name, "vote", number, "against")
        for name, number, error in (("dev", 1, "not_eligible"), ("cho", 1, "key_replaced"),
                                    ("eve", 2, "not_eligible")):
            assert site.gov("vote", number, "for", "--as", name, "--yes",
                            expect=REFUSED).data["error"]["name"] == error
        refuses(site.gov, [(("office", "define", "Chair seats=1", "--as", "ana"), REFUSED, "founding period")])
        accept = ("members", "accept", link, "--as", "fay", "--yes")
        foreign = [word.replace(old, "ab" * 32) for word in accept]
        refuses(at(context, "laptop"), [
            (accept, CHECK_FAILED, "the link specifies"),
            ((*foreign, "--genesis-hash", new), CHECK_FAILED, "the link specifies")])
        at(context, "laptop")(*accept, "--genesis-hash", new)
        site.sign("gil", "members", "accept", local_link, "--socket", site.folder / "admin.sock",
                  "--genesis-hash", new)
    site.gov("db", "check")

    keys, site.folder = site.folder / "keys", site.folder.with_name("replacement")
    site.gov(*words, backup, "--yes", "--keys", keys)
    with site.running() as node:
        assert old in challenge(site)
        assert people(site, node) == before
    at(context, "peer")("init", "--genesis", site.folder / "genesis.json")
    assert 'strangers: "refuse"' in pathlib.Path(context.folder, "peer/config.yaml").read_text()
    pathlib.Path(context.folder, "peer/config.yaml").unlink()
    defaults = shell(f"{context.build}/bcai-govd", "--data-dir", f"{context.folder}/peer", "--print-config")
    assert re.search(r'^strangers: "?refuse', defaults, re.M)


def test_successor_of_a_lost_server_continues_its_mail(context):
    """An old list's unsent invitation gets a link to the successor, and no mail is repeated."""
    site = Site(context)
    folder = pathlib.Path(context.folder)
    secret = ("--passphrase-file", folder / "pass")
    secret[1].touch(0o600)
    secret[1].write_text("a long passphrase")
    with MailServer(folder) as server:
        with site.running():
            site.take_over()
            site.gov(*setup_words(server, folder))
            addresses = site.folder / "mail/list.csv"
            addresses.write_text(f"email,link\nben@example.org,{site.invite()}\n")
            assert site.gov("mail", "--once").data["sent"] == 1
            addresses.write_text(f"{addresses.read_text()}cho@example.org,{site.invite()}\n")
            site.gov("backup", "create", folder / "old.backup", "--with-keys", *secret)
        server.take()
        site.folder = folder / "replacement"
        site.gov("restore", folder / "old.backup", *secret)
        site.succeed(folder / "old.backup")
        with site.running() as node:
            assert (site.folder / "standby.json").exists()
            site.gov(*site.setup)
            assert [site.gov("mail", "--once").data["sent"] for _ in range(2)] == [1, 0]
            (message,) = server.take()
            assert "cho@" in message["To"]
            assert node.rpc("node.status")["genesis_hash"] in message.get_content()


def test_successor_reverts_an_unratified_council_act(context):
    """The council stays, but cannot make its change permanent by outlasting the network."""
    net = context.network(validators=1, council="threshold=1 bob_dev",
                          params=["emergency.voting_ms=3600000", "proposal.max_open=3"])
    old, backup = net.nodes[0], f"{context.folder}/old.backup"
    old.cli("council", "act", "--as", "bob_dev", "--title", "Stop", "--action", "parameter proposal.max_open=2",
            "--revert", "parameter proposal.max_open=3", expect=0)
    old.cli("--data-dir", old.folder, "backup", "create", backup, expect=0)
    assert "proposal 1" in at(context, "new")("init", "--chain-id", "second", "--successor-of", backup).err
    before, after = (json.loads(pathlib.Path(folder, "genesis.json").read_text())
                     for folder in (old.folder, f"{context.folder}/new"))
    assert (after["council"], after["parameters"]) == (before["council"], before["parameters"])


def test_successor_of_a_released_backup(context):
    """Founders derive the same accounts from an early release's pruned backup, and a genesis
    with invalid records is refused."""
    backup = context.source / "tests/compat/b7b26ef/pruned/node.backup"
    folder = pathlib.Path(context.folder)
    gov = at(context, "new")
    words = ("init", "--chain-id", "second", "--successor-of")
    (folder / "cut").write_bytes(backup.read_bytes()[:-9])
    gov(*words, folder / "cut", expect=CHECK_FAILED)
    refuses(gov, [((*words, backup, "--preset", "members"), USAGE, "omit --preset"),
                  (("init", "--genesis", "x", "--successor-of", backup), USAGE, "requires --chain-id")])
    assert "can never be erased" in gov(*words, backup).err
    assert "members" not in (folder / "new/config.yaml").read_text()
    with Daemon(context, str(folder / "new")) as node:
        wait_until("the node runs", 120, lambda: node.rpc("node.ready")["ready"])
        assert len(gov("voter", "list").data) >= 10

    (folder / "entry").write_text(json.dumps(gov(
        "genesis", "entry", "--chain-id", "second", "--name", "a", "--address", "127.0.0.1:1").data))
    path = folder / "made.json"
    made = gov("genesis", "make", folder / "entry", "--file", path, "--successor-of", backup).data
    assert made["predecessor"] == gov("genesis", "show", folder / "new/genesis.json").data["predecessor"]

    file = json.loads(path.read_text())
    treasury = "4700000000" + "00" * 7 + "01"
    for change, message in (
            ({"records": ["4"]}, "hexadecimal"), ({"records": ["41"]}, "record 0"),
            ({"records": ["41ffffffff" + "00" * 12]}, "record 0"),
            ({"records": ["4100000000" + "00" * 11 + "01" + file["accounts"][1]["key"]]}, "record 0"),
            ({"records": ["4100000000" + "00000009" + "00" * 8]}, "do not match"),
            ({"records": [treasury, treasury]}, "record 1"),
            ({"networks": []}, "at least one"), ({"networks": ["00" * 32] * 9}, "more than 8"),
            ({"time_ms": file["time_ms"]}, "must be older")):
        path.write_text(json.dumps({**file, "predecessor": {**file["predecessor"], **change}}))
        assert message in gov("genesis", "show", path, expect=None).data["error"]["message"]
