"""Keys and input files for commands that run without a node."""

import json
import os
import pathlib
import tempfile

from lib.network import CommandLine

# The options that give a new network a proposer. Nobody has that account's secret key.
FIRST_ACCOUNT = ("--accounts", str(pathlib.Path(__file__).with_name("first-account.csv")))


def people(context, *names):
    """A command runner whose key directory has new keys with these names."""
    here = CommandLine(context.build, os.path.join(context.folder, "people"))
    for name in names:
        here.cli("key", "new", name, expect=0)
    return here


def save(context, content, name="given"):
    path = pathlib.Path(tempfile.mkdtemp(dir=context.folder), name)
    path.write_bytes(content.encode() if isinstance(content, str) else content)
    path.chmod(0o600)
    return str(path)


def init_words(context, *words):
    return ["--data-dir", tempfile.mkdtemp(dir=context.folder), "init",
            "--chain-id", "coop", "--param", "proposal.min_stake=0",
            *(() if "--accounts" in words else FIRST_ACCOUNT), *words]


def genesis_of(context, here, *words):
    words = init_words(context, *words)
    here.cli(*words, expect=0)
    return json.loads(pathlib.Path(words[1], "genesis.json").read_bytes())


def accounts_of(context, here, path, *words):
    return [(row["name"], row["key"], row["stake"], row["reputation"])
            for row in genesis_of(context, here, "--accounts", path,
                                  *words)["accounts"]]


def key_of(here, name):
    return here.cli("key", "show", name, expect=0).data["public_key"]
