"""Command-line output in formats other than JSON, and rows of diagnostics."""

import csv
import io
import os
import pty
import subprocess

from lib.assertions import expect
from lib.network import Failure, Skip


def plain(net, *words, code=0, terminal=False, environment=None):
    """Run a command and return its human-readable stdout, optionally on a
    pseudo-terminal."""
    command = [os.path.join(net.build, "bcai-gov"), "--data-dir",
               net.nodes[0].folder, "--keys", net.keys, *words]
    environment = {**os.environ, **(environment or {})}
    if not terminal:
        done = subprocess.run(command, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=60,
                              env=environment)
        if done.returncode != code:
            raise Failure(f"{words}: exit {done.returncode}: {done.stderr}")
        return done.stdout
    try:
        ours, theirs = pty.openpty()
    except OSError as error:
        raise Skip("cannot open a pseudo-terminal") from error
    done = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=theirs,
                            stderr=subprocess.DEVNULL, env=environment)
    os.close(theirs)
    text = drain_terminal(ours)
    if done.wait(20) != code:
        raise Failure(f"{words}: exit {done.returncode}")
    return text


def converse(context, words, answers, code=0, keep_lines=False):
    """Run `bcai-gov` on a terminal, on which `answers` are typed before the input ends."""
    ours, theirs = pty.openpty()
    os.write(ours, ("".join(f"{answer}\n" for answer in answers) + "\x04").encode())
    with subprocess.Popen([f"{context.build}/bcai-gov", *words], stdin=theirs, stdout=theirs,
                          stderr=theirs) as process:
        os.close(theirs)
        output = drain_terminal(ours)
    assert process.returncode == code, output
    return output if keep_lines else " ".join(output.split())


def drain_terminal(terminal):
    """Read a pseudo-terminal until its other side is closed, and close it. A single read can
    miss output even after the writer has exited, because the kernel forwards it asynchronously."""
    text = b""
    while True:
        try:
            text += os.read(terminal, 4096)
        except OSError:
            break
    os.close(terminal)
    return text.decode()


def for_people(node, *words):
    return subprocess.run(
        [os.path.join(node.network.build, "bcai-gov"), "--socket", node.socket,
         "-o", "table", *words], capture_output=True, text=True,
        timeout=60, stdin=subprocess.DEVNULL, check=True).stdout


def printed(at, form, *words):
    """A command's output in the format `form`. `at` is a node, or a CommandLine
    for offline commands."""
    place = ["--socket", at.socket] if hasattr(at, "socket") else \
        ["--keys", at.keys]
    done = subprocess.run(
        [os.path.join(getattr(at, "network", at).build, "bcai-gov"), *place,
         "-o", form, *words], capture_output=True, check=False, timeout=60,
        env={**os.environ, "TZ": "XYZ-5:30"})
    expect(f"{words}: {done.stderr}", done.returncode, 0)
    expect(f"{words}: undeclared field: {done.stderr}", b"the unit of " in done.stderr, False)
    return done.stdout.decode()


def rows_of(text, delimiter=","):
    expect("the byte order mark", text[0], "\ufeff")
    return list(csv.DictReader(io.StringIO(text[1:]), delimiter=delimiter))


def short_key(node):
    """The abbreviation of a node's key in messages, such as "d4bb92…bd65"."""
    return f"{node.node_id[:6]}…{node.node_id[-4:]}"


def label(node):
    """The label of a node that has a name in the genesis: "node2 (d4bb92…bd65)"."""
    return f"{node.name} ({short_key(node)})"


def finding(rows, name="clock"):
    found = [row for row in rows if row["name"] == name]
    if len(found) != 1:
        raise Failure(f"{len(found)} findings are about {name}: {rows}")
    return found[0]


def refusal(net, *words):
    """The message and the hint that a person reads when a command fails."""
    done = subprocess.run(
        [f"{net.build}/bcai-gov", "--socket", net.nodes[0].socket, "--keys", net.keys, *map(str, words)],
        stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60, check=False)
    assert done.returncode > 0, done.stdout
    return done.stderr
