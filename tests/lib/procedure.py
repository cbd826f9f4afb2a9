"""Execution of the procedures in the guides, in which several parties take part.

A test takes each command from the text of a step, so it fails if the page has a wrong command. It
also fails if a step has a command that the test does not run. A command is a line of a ```shell
block, or inline code that begins like a command. `$NAME` and `NAME` are placeholders."""

import os
import re
import shlex
import subprocess

from lib import usage
from lib.assertions import expect, expect_in, require
from lib.context import SOURCE
from lib.evm import find_program
from lib.page import matches, settled

FENCE = re.compile(r"^```(\w*)\n(.*?)^```\n", re.S | re.M)
INLINE = re.compile(r"`([^`]+)`")
COMMAND = re.compile(r"(bcai-gov|backup|chain|execution|key|power|proposal|stake|voter) [a-z]")
PLACEHOLDER = re.compile(r"\$?\b([A-Z][A-Z0-9]{2,})\b")


class Party:
    """A person with a key directory. `node` is the data directory of the node that they use."""

    def __init__(self, build, keys, node=None):
        self.build = build
        self.keys = keys
        self.node = node
        os.makedirs(keys, 0o700, exist_ok=True)
        self.folder = os.path.dirname(keys)

    def using(self, node):
        return Party(self.build, self.keys, node)

    def run(self, command, code=0):
        """Run a shell command and return its output. `code` None accepts any exit code."""
        tools = os.path.dirname(find_program("cast"))
        done = subprocess.run(
            ["bash", "-c", command], cwd=self.folder, stdin=subprocess.DEVNULL, text=True,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=150, env={
                **os.environ, "PATH": f"{self.build}:{tools}:{os.environ['PATH']}",
                "BCAI_GOV_KEYS": self.keys, "BCAI_GOV_DATA_DIR": self.node or self.folder,
                "NO_COLOR": "1", "LC_ALL": "C.UTF-8"})
        if done.returncode != usage.WORDS_ARE_OFF and re.fullmatch(r"bcai-gov [^|;&<>()\n]*", command):
            usage.Recorded.runs.add(tuple(shlex.split(command, comments=True)[1:]))
        require(code in (None, done.returncode),
                f"{command}\nexit {done.returncode}, not {code}:\n{done.stdout}")
        return done.stdout


class Step:
    """A part of a page. Use it in a `with` statement, whose end checks that all commands were run."""

    def __init__(self, text, values):
        self.text = text
        self.values = values
        self.code = [" ".join(span.split()) for span in INLINE.findall(FENCE.sub("", text))]
        self.commands = [span for span in self.code if COMMAND.match(span)] + [
            " ".join(line.split()) for kind, block in FENCE.findall(text) if kind == "shell"
            for line in block.replace("\\\n", " ").splitlines()]
        self.unused = set(self.commands)

    def __enter__(self):
        return self

    def __exit__(self, error, *_):
        if not error:
            expect("commands of the page that were not run", self.unused, set())

    def substeps(self, indent="   "):
        """The items of a numbered list inside this step."""
        return [Step(text, self.values) for text in re.findall(
            rf"^{indent}\d+\. (.*\n(?:{indent}   .*\n)*)", self.text, re.M)]

    def find(self, start, among):
        """The entry that equals `start`, or else the only entry that begins with it."""
        found = {entry for entry in among if entry.removeprefix("bcai-gov ").startswith(start)}
        found = found & {start, f"bcai-gov {start}"} or found
        require(len(found) == 1, f"{len(found)} matches of {start!r} in:\n{self.text}")
        return found.pop()

    def fill(self, text, values):
        known = {**self.values, **values}
        require(set(PLACEHOLDER.findall(text)) <= set(known), f"unknown placeholder in {text}")
        return PLACEHOLDER.sub(lambda match: shlex.quote(str(known[match[1]])), text)

    def run(self, party, start, *more, without=None, code=0, **values):
        """Run the command that begins with `start`, with the arguments `more` appended and the
        option `without` removed. Returns its output."""
        command = self.find(start, self.commands)
        self.unused.discard(command)
        if without:
            expect_in(without, command)
            command = command.replace(without, "")
        if not command.startswith(("bcai-gov ", "cast ")):
            command = f"bcai-gov {command}"
        return party.run(f"{self.fill(command, values)} {shlex.join(more)}", code)

    def skip(self, *starts):
        """Mark commands as belonging to a case that this test does not cover."""
        self.unused -= {self.find(start, self.commands) for start in starts}

    def action(self, start, **values):
        """The proposal action that begins with `start`."""
        return self.fill(self.find(start, self.code), values)

    def quotes(self, words):
        """Return `words`, which the step must quote from a program's output."""
        expect_in(words, self.code)
        return words

    def expect_printed(self, words, output):
        expect_in(self.quotes(words), output)

    def expect_example(self, output):
        """Compare the output with the step's ```text block."""
        shown, = (block for kind, block in FENCE.findall(self.text) if kind == "text")
        expect("the output", settled(output), settled(shown))

    def expect_excerpts(self, *outputs):
        """Compare each output with one ```text block, in which a line "…" omits lines."""
        blocks = [block for kind, block in FENCE.findall(self.text) if kind == "text"]
        for shown, output in zip(blocks, outputs, strict=True):
            require(matches(shown, output), f"the output is\n{output}\nbut the page shows\n{shown}")


class Page:
    """A guide. `values` maps placeholders to values, and may grow later."""

    def __init__(self, name, values):
        self.text = (SOURCE / "doc/guide" / name).read_text("utf-8")
        self.values = values

    def section(self, title):
        """The text under a heading, as one step."""
        found = re.search(rf"^#+ {re.escape(title)}\n(.*?)(?=^#+ |\Z)", self.text, re.S | re.M)
        require(found, f"the page has no heading {title!r}")
        return Step(found[1], self.values)

    def steps(self, title):
        """The items of the numbered list under a heading."""
        return self.section(title).substeps(indent="")


def row(output, name):
    """The text of a row of `chain doctor`, `chain status` or `chain deploy`; "" if it is absent."""
    found = re.search(rf"^[✓✗! ]*{name}  +(.*)", output, re.M)
    return found[1] if found else ""
