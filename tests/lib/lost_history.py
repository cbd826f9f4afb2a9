"""The loss and the restore of a club's only validator."""

from pathlib import Path

from lib import elections, offices
from lib.backups import at
from lib.basics import wait_until
from lib.club import Club


def open_secret_election(club: Club) -> int:
    """Ben and Cho stand for the board, and Ana votes."""
    number: int = club.run("office", "elect", "Board", "--title", "Board", "--as", "ana",
                           "--privacy", "secret")["proposal"]
    for name in ("ben", "cho"):
        club.run("office", "stand", "Board", "--as", name)
    await_opening(club, number)
    elections.vote(club.node, number, "ana", 1)
    return number


def await_opening(club: Club, number: int) -> None:
    wait_until("the key exists", 60, lambda: club.node.rpc("proposal.get", proposal=number).get("vote_key"))
    offices.open_voting(club.net, number)


def back_up(club: Club) -> None:
    at(club.net, club.node.folder)("backup", "create", str(club.folder / "backup"))


def restore(club: Club, keeps_seeds: bool = False) -> str:
    """Lose the sign log, the seeds and the later blocks. Returns the output of `restore`."""
    node, keys = club.node, Path(club.node.folder, "keys")
    node.kill()
    for path in (keys / "sign.log", *([] if keeps_seeds else keys.glob("trustee-*"))):
        path.unlink()
    cli = at(club.net, node.folder)
    text: str = club.prints("--data-dir", node.folder, "restore", club.folder / "backup", "--replace")
    cli("key", "recover-sign-log", "--yes")
    node.start(ready=False)
    wait_until("the node reports the restore", 90, lambda: node.rpc("node.status").get("restored_ms"))
    node.wait_ready()
    return text
