"""Where a validator is brought to there may be something already."""

import os

from lib.network import Failure


def write(folder, name, text):
    path = os.path.join(folder, "keys", name)
    os.makedirs(os.path.dirname(path), mode=0o700, exist_ok=True)
    with open(path, "w") as file:
        file.write(text)
    return path


def test_moving_chain_key(context):
    """A validator does not go on with a key for its chain that was there before
    it came"""
    net = context.network(validators=1)
    node = net.nodes[0]
    new, file = (os.path.join(net.folder, name) for name in ("new", "moved"))
    node.stop()
    write(node.folder, "chain.key", "its own")
    net.cli("--data-dir", node.folder, "validator", "export", file, expect=0)
    other = write(new, "chain.key", "another")
    words = ["--data-dir", new, "validator", "import", file]
    refused = net.cli(*words)
    if refused.code != 1 or "chain.key" not in refused.out:
        raise Failure(f"the other key: {refused}")
    os.rename(other, other + ".old")
    net.cli(*words, expect=0)
    with open(other) as key:
        if key.read() != "its own":
            raise Failure("the validator has another key")
