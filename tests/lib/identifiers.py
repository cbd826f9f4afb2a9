"""Consistency check for the keys, ids and hashes that a guide shows.

These values differ in every run, so a transcript cannot be compared with the
real output literally. But a value that the programs print twice must look the
same in both places of the page, whether in full or shortened."""

import collections
import re

VALUE = re.compile(r"\b[0-9a-f]{64}\b|\b[0-9a-f]{4,12}…[0-9a-f]{2,4}\b")
# Whether two of these values are equal depends on the timing of the run.
TIMING = re.compile(r"\b(root|digest|checkpoint|block|parent)\b")


def same(a, b):
    """Whether both can be spellings of one value."""
    head_a, head_b = a.split("…")[0], b.split("…")[0]
    tail_a, tail_b = a.split("…")[-1], b.split("…")[-1]
    return (head_a.startswith(head_b) or head_b.startswith(head_a)) and \
        (tail_a.endswith(tail_b) or tail_b.endswith(tail_a))


def unique_lines(text, normalise):
    """The lines by their normalised form. Lines with the same form are left
    out, because rows that differ only in a key may come in any order."""
    lines = collections.defaultdict(list)
    for line in text.splitlines():
        lines["".join(normalise(line))].append(line)
    return {form: found[0] for form, found in lines.items() if len(found) == 1}


class Identifiers:
    def __init__(self, normalise):
        self.normalise = normalise
        self.pairs = []

    def note(self, output, shown):
        """Pair each value in the real output with the value on the page."""
        page = unique_lines(shown, self.normalise)
        for form, line in unique_lines(output, self.normalise).items():
            if form in page and not TIMING.search(line):
                self.pairs += zip(VALUE.findall(line), VALUE.findall(page[form]),
                                  strict=False)

    def mismatches(self):
        """A message for each value that the page shows in two different ways."""
        found = {}
        for real, first in self.pairs:
            for other, second in self.pairs:
                if "…" not in real and same(real, other) and not same(first, second):
                    found.setdefault(real, f"the page shows one value both as {first} "
                                           f"and as {second}")
        return list(found.values())
