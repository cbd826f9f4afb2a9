"""The public names of the last release still exist."""

import re

from lib import public_names
from lib.recorded import RECORDS, records_with

# Releases whose record was written by an earlier commit with the same formats and names.
RECORDED_BY = {"211e03f": "6d9c567", "3c6a407": "598f045", "80a67f0": "d0b517d",
               "eb2d6ce": "155f087", "b3376c4": "d765949"}


def released_records() -> list[str]:
    """The record of each release, newest first."""
    page = (RECORDS / "../../doc/reference/protocol-versions.md").read_text("utf-8")
    commits = re.findall(r"^\| \d+\.\d+\.\d+[^|]*\| `(\w+)` \|", page, re.M)
    return [RECORDED_BY.get(commit, commit) for commit in commits]


def test_every_release_has_data_and_only_the_last_has_names():
    released = released_records()
    assert set(released) <= set(records_with("net.tar.xz")) & set(records_with("receipts"))
    assert records_with("names.txt") == released[:1]


def test_released_names_still_exist(context):
    names = public_names.collect(context.network(validators=1), context.source)
    released = (RECORDS / released_records()[0] / "names.txt").read_text("utf-8").splitlines()
    missing = public_names.missing_from(names, released)
    assert not missing, "\n".join(missing)
