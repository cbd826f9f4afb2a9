"""Comparison of the output that a page abridges or hides.

A file has entries of a line "$ PATTERN" and the expected output, in the notation of
lib/page.py. An entry applies to every command in which the pattern is found."""

import re

from lib.assertions import require
from lib.page import matches, told

def expect_outputs(path, runs):
    """Compare `runs`, a list of (command, output, exit code), with the file's entries."""
    entries = re.findall(r"^\$ (.*)\n((?:(?!\$ ).*\n)*)", path.read_text("utf-8"), re.M)
    require(entries, f"{path.name} has no entries")
    wrong = []
    for pattern, expected in entries:
        found = [run for run in runs if re.search(pattern, run[0])]
        require(found, f"no command matches {pattern}")
        wrong += [told(command, output, code, expected) for command, output, code in found
                  if not matches(expected, output, code)]
    require(not wrong, "\n".join([f"differences from {path.name}:", *wrong]))
