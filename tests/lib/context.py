"""The `context` fixture's value: paths, test length, and supervised networks."""

import os
import pathlib
import signal

from lib import processes
from lib.basics import Failure
from lib.network import Network

SOURCE = pathlib.Path(__file__).resolve().parents[2]
LOG_LINES = 200


class Context:
    def __init__(self, build, folder, soak, tls=False):
        self.build = build
        self.folder = folder
        self.soak = soak
        self.tls = tls
        self.source = SOURCE
        # The pause between votes of a Load that runs while the test waits.
        self.leisure_s = 0 if soak else 0.25
        self.networks = []
        # Acceptable exit codes of other processes that commands started.
        self.codes = {0}

    def network(self, **options):
        path = os.path.join(self.folder, f"net{len(self.networks)}")
        network = Network(self.build, path, **{"tls": self.tls, **options})
        if self.tls:
            os.environ["BCAI_GOV_CA_FILE"] = os.path.join(path, "cert.pem")
        self.networks.append(network)
        return network

    def rounds(self, check, soak):
        """`check` rounds, or with --soak $SOAK_ROUNDS (default: `soak`)."""
        return int(os.environ.get("SOAK_ROUNDS", soak)) if self.soak else check

    def nodes(self):
        return [node for network in self.networks for node in network.nodes]

    def lost_a_port(self):
        """`testnet up` starts again if another program took one of its ports. It
        then stops the other nodes, possibly before they handle SIGTERM."""
        return any("Address already in use" in node.log() for node in self.nodes())

    def close(self):
        """Stop all networks, and check how every other process ended."""
        wrong = []
        for network in self.networks:
            try:
                network.down()
            except Failure as failure:
                wrong.append(str(failure))
        for process in processes.left_behind():
            if process.runs():
                wrong.append(f"{process.name} was left running")
            elif process.code not in self.codes and not (
                    process.code in (1, -signal.SIGTERM) and self.lost_a_port()):
                wrong.append(f"{process.name} ended {processes.how(process.code)}")
        if wrong:
            raise Failure("\n".join(wrong))

    def print_logs(self):
        for node in self.nodes():
            print(f"---- log of {node.name}", *node.log().splitlines()[-LOG_LINES:],
                  sep="\n")
