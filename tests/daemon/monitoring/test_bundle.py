"""Tests of `debug bundle`: its contents for a node in any state, and the
absence of secrets."""

import base64
import json
import os
import pathlib
import re
import signal
import subprocess

import pytest

from lib.assertions import require
from lib.backups import at
from lib.network import refuses
from lib.receivers import Webhook

pytestmark = pytest.mark.idle

OF_THE_NODE = {"status.json", "health.json", "metrics.txt", "alerts.json",
               "detectors.json", "peers.json", "validators.json",
               "db-stats.json", "chain-status.json"}
ALWAYS = {"README", "config.json", "doctor.json", "log.txt", "audit.txt",
          "stopped.txt", "files.txt", "versions.txt", "system.txt"}


def unpack(path):
    folder = pathlib.Path(f"{path}.d")
    folder.mkdir()
    subprocess.run(["tar", "-xf", path, "-C", folder], check=True)
    return {file.name: file.read_text()
            for file in (folder / "bcai-gov-debug").iterdir()}


def bundle(context, node, name, *words, **options):
    """Create a bundle. Return the node state that it reports, and its files."""
    path = pathlib.Path(context.folder, name)
    made = at(node.network, node.folder)("debug", "bundle", str(path), *words,
                                         **options).data
    files = unpack(path)
    require(path.stat().st_mode & 0o777 == 0o600, "others may read it")
    had, _, missing = files["README"].partition("Could not be collected")
    for part in made["parts"]:
        require((part["name"] in files) == part["ok"] and part["text"] in
               (had if part["ok"] else missing), part)
    return made["node"], files


def test_bundle_states(context):
    """A bundle can be created for a node that is running, hung, stopped or
    unable to start, and its README lists the missing parts."""
    node = context.network(validators=1).nodes[0]
    here, folder = pathlib.Path(context.folder), pathlib.Path(node.folder)
    node.rpc("log.level", level="info")
    state, files = bundle(context, node, "running", "--timeout", "60")
    require(state == "running"
           and set(files) == ALWAYS | OF_THE_NODE | {"process.txt"},
           files["README"])
    require(json.loads(files["status.json"])["node_id"] == node.node_id, files)
    for name, words in [("metrics.txt", "\nbcai_build_info{"),
                        ("log.txt", "listening on"), ("audit.txt", "log.level"),
                        ("versions.txt", "libsodium"),
                        ("versions.txt", "bcai-govd "),
                        ("process.txt", "Max open files"),
                        ("system.txt", "MemTotal"), ("doctor.json", "genesis")]:
        require(words in files[name], f"no {words} in {files[name]}")
    require(re.search(r"(?m)^- 0600 .* \d+ .*/keys/node.key$",
                     files["files.txt"]), files["files.txt"])

    node.signal(signal.SIGSTOP)
    state, files = bundle(context, node, "hung", "--timeout", "1")
    node.signal(signal.SIGCONT)
    require(state == "hung" and set(files) == ALWAYS | {"process.txt"}
           and "T (stopped)" in files["process.txt"], files["README"])

    node.stop()
    (folder / "genesis.json").write_text("{")
    subprocess.run([f"{context.build}/bcai-govd", "--data-dir", folder],
                   check=False, capture_output=True)
    long = here / "long.log"
    long.write_text("".join(f"line {i:0100}.\n".replace("00", "o ")
                            for i in range(30000)) + "the last")
    state, files = bundle(context, node, "stopped", "--log", str(long))
    require(state == "stopped" and set(files) == ALWAYS
           and "genesis" in files["stopped.txt"], files["README"])
    require(files["log.txt"].startswith("line ") and len(files["log.txt"]) <
           2.1e6 and files["log.txt"].endswith("the last\n"), "the tail")

    (folder / "log").unlink()
    (here / "journalctl").write_text("#!/bin/sh\necho the journal of $1\n")
    (here / "journalctl").chmod(0o755)
    (here / "bad.yaml").write_text("lisen: 1\n")
    environment = {"PATH": f"{here}:{os.environ['PATH']}"}
    _, files = bundle(context, node, "service", "--config",
                      str(here / "bad.yaml"), environment=environment)
    require("journal of --unit=bcai-govd" in files["log.txt"]
           and 'did you mean "listen"' in files["README"], files["README"])

    for words in [], ["-"]:
        done = subprocess.run(
            [f"{context.build}/bcai-gov", "--socket", node.socket, "debug",
             "bundle", *words], cwd=here, capture_output=True, check=True,
            env={**os.environ, **environment})
    (here / "piped").write_bytes(done.stdout)
    for path in here / "piped", *here.glob("bcai-gov-debug-*.tar"):
        require("node.key" in unpack(path)["files.txt"], path)
    refuses(at(node.network, folder), [
        (["debug", "bundle", str(here / "hung")], 1, "exists")])
    refuses(at(node.network, here / "none"), [
        (["debug", "bundle", str(here / "x")], 5, "--data-dir")])


def spellings(secret):
    return [secret, secret.hex().encode(), secret.hex().upper().encode(),
            base64.b64encode(secret), base64.urlsafe_b64encode(secret)]


def test_bundle_secrets(context):
    """A bundle contains no key, passphrase, token or invitation, even if they
    appear in configuration comments, the environment and the log."""
    hook = Webhook()
    net = context.network(validators=1, tls=True, preset="members",
                          voters=[("ana", 1, 0), ("bo", 1, 0)],
                          registrars="threshold=1 ana")
    node, folder = net.nodes[0], pathlib.Path(net.nodes[0].folder)
    own = at(net, folder)
    for name in "chain", "payer":
        own("key", "new", name, "--evm", "--keys", str(folder / "keys"),
            environment={"BCAI_GOV_PASSPHRASE": ""})
    # In an unencrypted key file, the seed is followed by the file's hash
    # (key_file.c).
    seeds = [path.read_bytes()[-64:-32]
             for path in pathlib.Path(net.folder).rglob("*.key")
             if path.read_bytes()[:16] in (b"bcai-gov key\n\0\1\1",
                                           b"bcai-gov key\n\0\2\1")]
    require(len(seeds) >= 5, f"only {len(seeds)} keys are unencrypted")
    invited = node.cli("members", "invite", "--as", "ana", "--url", hook.url,
                       expect=0).out
    link = re.search(r"#/join/(\w+)/\w+", invited)
    seeds.append(bytes.fromhex(link[1]))
    settings = {row["key"]: row["value"] for row in own("config", "show").data}
    pem = pathlib.Path(settings["http.key"]).read_bytes()
    tokens = ["user0name", "hunter2", "ChainToken1", "HookToken22",
              "QueryToken333", "pingtokeninsmallletters", "CommentToken5",
              "EnvironmentToken6", "correct horse battery", "staple of words"]
    host = hook.url.removeprefix("http://")
    urls = [f"http://user0name:hunter2@{host}/v3/ChainToken1",
            f"{hook.url}/hooks/HookToken22?key=QueryToken333",
            f"{hook.url}/pingtokeninsmallletters", f"{hook.url}/CommentToken5",
            f"{hook.url}/EnvironmentToken6"]
    passphrase = folder / "passphrase"
    passphrase.write_text(tokens[-1] + "\n")
    passphrase.chmod(0o600)
    texts = [word.encode() for word in tokens + urls + [link[0]]] + [
        spelling for seed in seeds for spelling in spellings(seed)[1:]]
    environment = {"BCAI_GOV_PASSPHRASE": tokens[-2],
                   "BCAI_GOVD_ALERTS_PING": urls[4],
                   "SECRETS": b" ".join(texts).decode()}
    node.stop()
    address = '"0x' + "11" * 20 + '"'
    with open(folder / "config.yaml", "ab") as file:
        file.write(b"".join(b"# " + text + b"\n" for text in texts) + (
            f"passphrase_file: {passphrase}\n"
            f'alerts: {{webhook: "{urls[1]}", ping: {urls[2]}}}\n'
            f'main_chain:\n  - chain_id: 1\n    endpoints: ["{urls[0]}"]\n'
            + "".join(f"    {name}: {address}\n" for name in (
                "gateway", "treasury", "vault", "parameters", "token"))
        ).encode())
    node.start(environment=environment)
    node.cli("monitor", "test", expect=0)
    with open(node.log_file, "ab") as file:
        file.write(b"".join(b"it is " + text + b".\n" for text in texts + seeds)
                   + pem + b"smtps://me:MailWord7@mail.invalid/MailPath8\n"
                   b"the end\n")
    tokens += ["MailWord7", "MailPath8"]
    secrets = [word.encode() for word in tokens] + pem.split(b"\n")[1:-2] + [
        spelling[at:at + 12] for seed in seeds for spelling in spellings(seed)
        for at in range(0, len(spelling) - 12, 4)]
    for name in "running", "stopped":
        state, files = bundle(context, node, name, "--timeout", "60",
                              environment=environment)
        require(state == name and "the end" in files["log.txt"]
               and hook.url in files["config.json"], files["README"])
        for part, text in files.items():
            found = [secret for secret in secrets if secret in text.encode()]
            require(not found, f"{part} has {found}")
        if node.alive:
            node.stop()
