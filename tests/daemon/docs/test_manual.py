"""The form of the manual, and the notation of its transcripts."""

import re

from lib.context import SOURCE
from lib.page import BLOCK, HIDDEN, Reader, commands, matches

PLUMBING = re.compile(r"/dev/null|2>&1|\$OUTPUT|(?:^|[;&({])\s*(?:eval|until|while|sleep)\b|"
                      r"\|\|\s*(?:true|echo)\b|\|\s*(?:awk|cut|grep|head|sed|tail)\b", re.M)


def manual():
    return [page.read_text("utf-8") for directory in ("guide", "operations")
            for page in (SOURCE / "doc" / directory).glob("*.md")]


def visible_commands(text):
    for block in BLOCK.finditer(HIDDEN.sub("", text)):
        yield from [block["sh"]] if block["sh"] else dict(commands(block["console"]))


def test_commands_have_no_plumbing():
    """Filters and wait loops occur only in hidden blocks"""
    visible = [command for text in manual() for command in visible_commands(text)]
    assert len(visible) > 100
    assert [command for command in visible if PLUMBING.search(command)] == []


class EchoShell:
    """Prints each command, which fails if it is `false`."""

    def run(self, command):
        return f"{command}\n", int(command == "false")


class CountingReader(Reader):
    def pause(self):
        self.moved += 1


def test_omitted_lines():
    """An ellipsis stands for whole lines, and the other lines must match in order"""
    output = "a\nb\nc\n"
    for shown in ("…", "a\n…", "…\nc", "…\nb\n…", "a\n…\nb\nc"):
        assert matches(shown, output)
    for shown in ("", "a", "…\nb", "b\n…", "…\nc\n…\na\n…", "a…"):
        assert not matches(shown, output)
    assert not matches("…", output, 1)
    assert not matches("done\n…", "done\nbut failed", 1)


def test_hidden_blocks():
    """Hidden commands take no time, and fail by their exit code or by the output shown"""
    for step, failures in (("$ true", 0), ("$ false", 1), ("$ true\nother", 1)):
        reader = CountingReader(EchoShell(), None, 1, {})
        text = f"<!-- test\n```console\n{step}\n```\n-->\n\n```console\n$ visible\n…\n```\n"
        written = reader.follow(text)
        assert (len(reader.wrong), reader.moved) == (failures, 1)
        assert failures or written == text


def test_unabridged_output():
    """Output that the page omits is compared with the unabridged transcript"""
    for wanted, failures in (("a", 0), ("b", 1)):
        reader = Reader(EchoShell(), None, 0, {}, unabridged=[("a", wanted)])
        reader.follow("```console\n$ a\n…\n```\n")
        assert (len(reader.wrong), reader.unabridged) == (failures, [])
