"""The independent checks in ../shared/compat, if that directory exists."""

import re
import subprocess

import pytest

from lib.context import SOURCE

EXTERNAL = SOURCE.parent / "shared" / "compat"

pytestmark = [pytest.mark.idle, pytest.mark.skipif(
    not EXTERNAL.is_dir(), reason="there is no ../shared/compat beside the checkout")]


def records_with(name):
    # Without the directory, one placeholder lets pytest report the reason above.
    return sorted(path.parent.name for path in EXTERNAL.glob(f"*/{name}")) or ["none"]


def run(script, *arguments):
    done = subprocess.run([EXTERNAL / script, *arguments], stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          check=False)
    assert done.returncode == 0, done.stdout
    assert re.search(r"^[1-9]\d* passed, 0 failed$", done.stdout, re.M), done.stdout


@pytest.mark.parametrize("record", records_with("net.tar.xz"))
def test_external_data_check(context, record):
    run("check", context.build, EXTERNAL / record)


@pytest.mark.parametrize("record", records_with("interface.txt"))
def test_external_interface_check(context, record):
    run("interface", "check", context.build, EXTERNAL / record / "interface.txt")
