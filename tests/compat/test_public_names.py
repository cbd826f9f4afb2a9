"""The public names of each release still exist."""

import re

from lib import public_names
from lib.recorded import RECORDS, records_with

# Releases whose record was written by an earlier commit with the same formats and names.
RECORDED_BY = {"211e03f": "6d9c567", "3c6a407": "598f045", "80a67f0": "d0b517d",
               "eb2d6ce": "155f087"}


def test_every_released_commit_has_data_and_names():
    page = (RECORDS / "../../doc/reference/protocol-versions.md").read_text("utf-8")
    commits = re.findall(r"^\| \d+\.\d+\.\d+[^|]*\| `(\w+)` \|", page, re.M)
    released = {RECORDED_BY.get(commit, commit) for commit in commits}
    assert released == set(records_with("names.txt"))
    assert released <= set(records_with("net.tar.xz")) & set(records_with("receipts"))


def test_released_names_still_exist(context):
    names = public_names.collect(context.network(validators=1), context.source)
    missing = [f"{record}: {name}" for record in records_with("names.txt")
               for name in public_names.missing_from(
                   names, (RECORDS / record / "names.txt").read_text("utf-8").splitlines())]
    assert not missing, "\n".join(missing)
