"""Rehearsed restores, and moving the only node of a network."""

import pathlib

from lib.backups import at
from lib.daemon import Daemon, main_chain, peer_address
from lib.network import refuses, wait_until
from lib.output import plain
from lib.receivers import Webhook

PASSPHRASE = {"BCAI_GOV_PASSPHRASE": "a long word"}


def test_rehearsal_does_not_disturb_the_live_node(context):
    """A rehearsal follows the peer that it is given, under another key, and contacts no outside
    service, at every start and whatever its settings are."""
    net = context.network(validators=2)
    live, outside = net.nodes[0], Webhook()
    backup, folder = f"{context.folder}/backup", pathlib.Path(context.folder, "drill")
    own, drill = at(net, live.folder), at(net, folder)
    net.propose("alice_whale")
    live.stop()
    assert pathlib.Path(live.folder, "peers.json").exists()
    own("backup", "create", backup, "--with-keys", environment=PASSPHRASE)
    live.start()
    drill("restore", backup, "--rehearse", expect=4, environment={"BCAI_GOV_PASSPHRASE": "wrong"})
    assert not (folder / "rehearsal").exists()
    made = drill("restore", backup, "--rehearse", environment=PASSPHRASE).data
    assert made["rehearsal"] and made["keys_opened"] and made["node_id"] != live.node_id
    assert sorted(path.name for path in folder.glob("keys/*")) == ["node.key", "sign.log"]
    assert not (folder / "peers.json").exists()
    refuses(drill, [(["restore", backup, "--replace", "--without-keys"], 1, "a rehearsal")])

    settings = ["role=auto", f"alerts.webhook={outside.url}", f"alerts.ping={outside.url}",
                "alerts.ping_every=1s", main_chain(outside.url)]
    for _ in range(2):
        with Daemon(context, str(folder), *settings) as node:
            wait_until("the rehearsal responds", 60, lambda: node.rpc("node.status"))
            node.rpc("peer.add", address=peer_address(live))
            number = net.propose("alice_whale")
            wait_until("the rehearsal catches up", 60,
                       lambda number=number: node.rpc("proposal.get", proposal=number))
            assert node.rpc("node.status")["role"] == "observer"
            assert "rehearses a restore" in node.text()
            refuses(drill, [(["monitor", "test"], 6, "alerts.")])
    assert outside.told == []

    live.stop()
    refuses(own, [(["restore", backup, "--rehearse", "--replace"], 1, "contains a node")])
    assert "only_copy" not in own("validator", "export", f"{context.folder}/export").data


def test_export_names_what_stays_behind(context):
    """The export of the only node lists the remaining keys and warns about the database. Its
    advice gives a node that finalises transactions."""
    net = context.network(validators=1)
    node = net.nodes[0]
    file, backup, moved = (f"{context.folder}/{name}" for name in ("export", "backup", "moved"))
    old, new = at(net, node.folder), at(net, moved)
    first = net.propose("alice_whale")
    assert "compactions_failed" not in plain(net, "db", "stats")
    assert "compactions_failed" in plain(net, "db", "stats", "--counters")
    node.stop()
    stats = old("db", "stats").data
    assert stats["offline"] and int(stats["store_bytes"]) > 0
    for name in "chain", "payer":
        old("--keys", f"{node.folder}/keys", "key", "new", "--evm", name)
    refuses(old, [(["validator", "export", "-"], 3, "standard output"),
                  (["validator", "export", file, "--dry-run"], 3, "--dry-run")])

    done = old("validator", "export", file)
    assert done.data["only_copy"] and "only copy of the ledger" in done.err
    assert done.data["keys_left"] == [
        f"{node.folder}/keys/{name}" for name in ("chain.key", "node.key.moved")]
    assert done.data["keys_not_exported"] == [f"{node.folder}/keys/payer.key"]
    refuses(old, [(["config", "check"], 6, "validator export")])
    old("backup", "create", backup)
    new("validator", "import", file)
    new("restore", backup)
    with Daemon(context, moved) as daemon:
        wait_until("the moved node is ready", 60, lambda: daemon.rpc("node.ready")["ready"])
        assert new("proposal", "submit", "--as", "alice_whale", "--title",
                   "Moved").data["proposal"] == first + 1
