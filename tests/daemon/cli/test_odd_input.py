"""Unusual input that must give a result or an error, never an assertion."""

import os

from lib.assertions import expect
from lib.inputs import FIRST_ACCOUNT
from lib.network import CommandLine


def test_data_directory_that_is_not_utf8(context):
    """A path in another encoding is shown with a replacement character."""
    folder = os.path.join(context.folder, os.fsdecode(b"caf\xe9"))
    made = CommandLine(context.build).cli(
        "--data-dir", folder, "init", "--chain-id", "odd", *FIRST_ACCOUNT, expect=0).data
    expect("the directory", os.path.basename(made["dir"]), "caf\ufffd")
