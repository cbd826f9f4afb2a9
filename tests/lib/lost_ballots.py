"""A one-server club that loses ballots in a restore, with the true status of each receipt."""

import pathlib

from lib import pruning
from lib.app import PARAMS, open_vote, run
from lib.backups import at
from lib.basics import wait_until
from lib.clock import Clock
from lib.context import Context
from lib.remote import wait_proven

NAMES = "ana", "ben", "cho", "dev", "eve", "fay", "gus", "hal"
MODES = {1: "public", 2: "sealed", 3: "secret"}
SECRET, REUSED = 3, 4


def everywhere(status: str) -> dict[int, list[str]]:
    return {number: [status] for number in MODES}


# By receipt and proposal; a proxy's statuses are sorted.
STATUSES = {
    "replaced": everywhere("replaced"),
    "kept": everywhere("counted"),
    "lost-change": everywhere("not-counted"),
    "lost": everywhere("not-counted"),
    "nonce-reused": everywhere("replaced"),
    "nonce-lower": {1: ["replaced"]},
    "repeated": everywhere("counted"),
    "proxy": {SECRET: ["counted", "counted", "replaced"]},
    "lost-override": {SECRET: ["not-counted"]},
    "number-reused": {REUSED: ["not-counted"]},
}


class Club:
    """Call `back_up`, `restore` and `finish` in this order."""

    def __init__(self, context: Context) -> None:
        self.folder = pathlib.Path(context.folder)
        self.net = context.network(
            validators=1, voters=[(name, 1, 0) for name in NAMES], preset="association",
            params=[*PARAMS, "members.protection=1"], settings=["http.access=public"],
            clock=Clock(context).for_all_processes())
        self.node = self.net.nodes[0]
        self.operator = at(self.net, self.node.folder)
        for name in "dev", "eve":
            run(self.net, "delegate", "set", "ben", "--as", name)
        for number, mode in MODES.items():
            open_vote(self.net, NAMES[number], f"A {mode} motion", "--privacy", mode)

    def cast(self, receipt: str, name: str, choice: str) -> None:
        ballots = [word for number in STATUSES[receipt] for word in (number, choice)]
        tx = run(self.net, "vote", *ballots, "--as", name)["tx"]
        wait_proven(self.node)
        run(self.net, "receipt", "get", tx, "--file", self.folder / receipt)

    def back_up(self) -> None:
        self.cast("replaced", "cho", "for")
        self.cast("kept", "cho", "against")
        self.cast("proxy", "ben", "for")
        self.operator("backup", "create", f"{self.folder}/backup")
        self.cast("lost-change", "cho", "for")
        self.cast("lost", "fay", "for")
        self.cast("nonce-reused", "gus", "for")
        self.cast("nonce-lower", "gus", "abstain")
        self.cast("lost-override", "dev", "against")
        open_vote(self.net, "ana", "A lost motion")
        self.cast("number-reused", "ana", "for")

    def restore(self) -> None:
        lost_height = self.node.height()
        self.node.kill()
        keys = pathlib.Path(self.node.folder, "keys")
        self.operator("--keys", str(keys), "restore", f"{self.folder}/backup", "--replace", "--yes")
        (keys / "sign.log").unlink()
        self.operator("--keys", str(keys), "key", "recover-sign-log", "--yes")
        self.node.start()
        # The repeated ballot gets a greater height than the lost ballots, but a lower nonce than one.
        while self.node.height() < lost_height:
            run(self.net, "delegate", "set", "cho", "--as", "fay")
            wait_proven(self.node)
        self.cast("repeated", "gus", "against")
        run(self.net, "vote", SECRET, "against", "--as", "eve")
        assert open_vote(self.net, "ana", "Another motion") == REUSED
        run(self.net, "vote", REUSED, "for", "--as", "ana")
        wait_proven(self.node)

    def finish(self) -> None:
        """End all votes, and prune the blocks of their ballots."""
        height = int(self.node.status()["height"])
        self.net.move_on(2 * 86400)
        for number in *MODES, REUSED:
            if self.node.rpc("proposal.get", proposal=number)["state"] == "voting":
                self.net.end_vote(number)
        wait_until("the votes are decided", 120, lambda: all(
            self.node.rpc("proposal.get", proposal=number)["ended_ms"] for number in (*MODES, REUSED)))
        pruning.restart(self.node, "1s")
        for name in "fay", "gus":
            self.net.move_on(60)
            run(self.net, "delegate", "set", "ana", "--as", name)
            wait_proven(self.node)
        pruning.wait_pruned(self.node, height)
