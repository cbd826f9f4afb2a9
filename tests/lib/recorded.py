"""A network that an earlier version left on disk, with its chain."""

import fcntl
import json
import os
import tarfile

from lib import evm
from lib.network import Node, Nodes


class RecordedNetwork(Nodes):
    """Opened by the programs of now, where it is unpacked."""

    def __init__(self, context, version):
        evm.find_program("anvil")
        evm.find_program("cast")
        # Its ports are recorded too: one test at a time, until that has ended.
        fcntl.flock(os.open(os.path.join(context.source, "tests", "compat",
                                         version), os.O_RDONLY), fcntl.LOCK_EX)
        folder = os.path.join(context.folder, "net")
        with tarfile.open(os.path.join(context.source, "tests", "compat",
                                       version, "net.tar.xz")) as tar:
            tar.extractall(context.folder)
        book = os.path.join(folder, "testnet.json")
        with open(book) as file:
            text = file.read()
        with open(book, "w") as file:
            file.write(text.replace(json.loads(text)["dir"], folder))
        super().__init__(context.build, folder, os.path.join(folder, "keys"))
        context.networks.append(self)
        self.cli("testnet", "start", "--dir", folder, expect=0, timeout=120)
        with open(book) as file:
            up = json.load(file)
        self.nodes = [Node(self, i, row) for i, row in enumerate(up["nodes"])]
        self.chains = [evm.Chain(self, row) for row in up["chains"]]

    def start_node(self, index, environment=None):
        return self.cli("testnet", "start", str(index), "--dir", self.folder,
                        expect=0, environment=environment).data["pid"]
