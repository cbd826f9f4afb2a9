"""An association that starts on one server and grows to four, as in doc/operations/grow.md."""

import os
import pathlib
from collections.abc import Sequence

from lib.clock import Clock
from lib.context import Context
from lib.faultproxy import FaultProxy
from lib.founders import Founders, free_ports
from lib.joining import address
from lib.network import NEVER_A_HALT_MS, Node, wait_until

MEMBER = "anna"
PARAMS = ("constitutional.delay_ms=0", "constitutional.voting_ms=600000",
          "constitutional.timelock_ms=0", "consensus.heartbeat_ms=1000",
          f"halt.min_ms={NEVER_A_HALT_MS}")


class Grown(Founders):
    """A private network whose founder, `nodes[0]`, is running. Call `grow` to add three
    validators. `genesis`, `genesis_hash` and `entries` are the founding files and their hash.
    `settings` are lines that replace those of the same name in every config.yaml. `others` are
    the members besides MEMBER."""

    def __init__(self, context: Context, params: Sequence[str] = (),
                 settings: Sequence[str] = (), others: Sequence[str] = ()) -> None:
        members = (MEMBER, *others)
        super().__init__(context, 1, [(name, 1, 0) for name in members])
        self.clock = Clock(context)
        self.settings = settings
        self.genesis = os.path.join(self.folder, "genesis.json")
        pathlib.Path(self.accounts).write_text("\n".join(["name", *members, ""]), "utf-8")
        self.write_entries()
        self.genesis_hash = self.cli(
            "genesis", "make", self.entries, "--accounts", self.accounts, "--preset",
            "association", "--registrars", MEMBER, "--file", self.genesis,
            *(f"--param={param}" for param in (*PARAMS, *params)), expect=0).data["genesis_hash"]
        self.init_founder()
        self.start()

    def init_founder(self) -> None:
        """Create the founder's data directory from the founding files and its key."""
        self.at(0, "init", "--genesis", self.genesis, "--entries", self.entries, "--genesis-hash",
                self.genesis_hash, "--listen", self.addresses[0], expect=0)
        self.configure(0, *self.settings)

    def configure(self, index: int, *settings: str) -> None:
        path = pathlib.Path(self.folders[index], "config.yaml")
        names = tuple(line.split(":")[0] + ":" for line in settings)
        kept = [line for line in path.read_text("utf-8").splitlines() if not line.startswith(names)]
        path.write_text("\n".join([*kept, *settings, ""]), "utf-8")

    def spawn(self, index: int, environment: dict[str, str] | None = None) -> int:
        return super().spawn(index, {**self.clock.environment, **(environment or {})})

    def join(self, through: Node, *settings: str) -> Node:
        """Start an observer that only this node admits, and that has it in `bootstrap`."""
        index = len(self.folders)
        folder = os.path.join(self.folder, f"server{index}")
        self.folders.append(folder)
        self.addresses.append(f"127.0.0.1:{free_ports(1)[0]}")
        key = self.make_key(index)
        through.cli("peer", "admit", key, expect=0)
        words = ["join", address(through), "--genesis-hash", self.genesis_hash, "--full",
                 "--listen", self.addresses[index]]
        # Without a state snapshot, `join` waits for its whole timeout.
        if self.at(index, *words, "--timeout", "1").code != 0:
            self.at(index, *words, expect=0)
        self.configure(index, *self.settings, *settings)
        self.nodes.append(Node(self, index, {
            "name": f"server{index}", "role": "observer", "node_id": key, "log": folder + ".log",
            "socket": os.path.join(folder, "admin.sock"), "p2p": self.addresses[index],
            "pid": self.spawn(index)}))
        return self.nodes[-1]

    def join_behind(self, firewall: FaultProxy) -> Node:
        """Start an observer whose port is closed until the firewall heals. It never advertises
        its real port, because peers would keep using that."""
        name = f"server{len(self.folders)}"
        port = firewall.add(name, ("127.0.0.1", 0))
        firewall.cut([name])
        node = self.join(self.nodes[0], f"advertise: 127.0.0.1:{port}")
        firewall.links[name].target = ("127.0.0.1", int(node.p2p.rsplit(":", 1)[1]))
        return node

    def decide(self, *actions: str) -> None:
        """Pass a constitutional proposal."""
        node = self.alive[0]
        number = node.cli("proposal", "submit", "--as", MEMBER, "--type", "constitutional",
                          "--title", "Servers", "--yes",
                          *(f"--action={action}" for action in actions), expect=0).data["proposal"]
        self.wait_state(number, "voting", node)
        node.cli("vote", str(number), "for", "--as", MEMBER, expect=0)
        self.end_vote(number)

    def grow(self) -> list[Node]:
        """Return the four validators, once they are all connected."""
        founder = self.nodes[0]
        new = [self.join(founder) for _ in range(3)]
        self.decide(*(f"validators add {node.node_id} 100" for node in new))
        wait_online([founder, *new])
        return [founder, *new]


def wait_online(nodes: Sequence[Node], size: int = 4) -> None:
    """Wait until each of the validators counts exactly that many as online."""
    text = f"{size} in the set, {len(nodes)} online"
    wait_until(text, 120, lambda: all(text in str(node.rpc("node.health")) for node in nodes), 0.3)
