"""The restore of the only validator of a network with a main chain, and withdrawals around it."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from lib.backups import at
from lib.basics import wait_until
from lib.chain_network import wait_final
from lib.network import Network

MATURITY_S = 3600
MATURITY = f"stake.maturity_ms={MATURITY_S * 1000}"
HOLDER = "grace_investor"


def restore(net: Network, backup: str) -> None:
    node, = net.nodes
    folder, cli = Path(node.folder), at(net, node.folder)
    earlier = int(node.rpc("node.status").get("restored_ms") or 0)
    node.kill()
    for path in (folder / "keys/sign.log", *folder.glob("chain-*.*")):
        path.unlink()
    cli("restore", backup, "--replace")
    cli("key", "recover-sign-log", "--yes")
    node.start(ready=False)
    wait_until("the restore is recorded", 90,
               lambda: int(node.rpc("node.status").get("restored_ms") or 0) > earlier)


@contextmanager
def lost_blocks(net: Network) -> Iterator[None]:
    """Make a backup, run the body, and restore the backup."""
    folder = Path(net.nodes[0].folder)
    backup = str(folder.parent / "backup")
    Path(backup).unlink(missing_ok=True)
    at(net, folder)("backup", "create", backup)
    yield
    restore(net, backup)


def withdraw(net: Network, to: str) -> None:
    net.nodes[0].cli("stake", "withdraw", to, "20", "--as", HOLDER, expect=0)


def wait_released(net: Network, *to: str) -> None:
    net.move_on(MATURITY_S + 1)
    wait_final(net, "the stake is released", lambda: any(map(net.chains[0].tokens, to)))


def stake(net: Network) -> str:
    return str(net.nodes[0].cli("voter", "show", HOLDER, expect=0).data["stake"])
