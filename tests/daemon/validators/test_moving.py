"""Import of a validator into a directory that already contains keys."""

import os

from lib.network import Failure


def write(folder, name, text):
    path = os.path.join(folder, "keys", name)
    os.makedirs(os.path.dirname(path), mode=0o700, exist_ok=True)
    with open(path, "w") as file:
        file.write(text)
    return path


def test_moving_chain_key(context):
    """`validator import` refuses a directory that has a different chain key,
    and succeeds once that key is moved away."""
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
