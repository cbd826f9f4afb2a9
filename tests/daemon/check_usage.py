"""Option coverage: the tests run every command and option that the help lists.

The file's name keeps it out of pytest's collection, because it must run after all
other tests: `pytest-3 tests/daemon/check_usage.py --runs=DIR`."""

import os
import pathlib

import pytest

from lib import usage


@pytest.fixture
def runs(request):
    if not request.config.option.runs:
        pytest.fail("needs --runs=DIR, with the command lines of a complete run")
    return pathlib.Path(request.config.option.runs)


def test_every_command_and_option_is_run(request, runs):
    """A test or a guide has run every command and option, without a usage error."""
    missing = usage.unused(os.path.join(request.config.option.build, "bcai-gov"),
                           usage.load_runs(runs))
    if missing and (runs / usage.SKIPPED).exists():
        pytest.skip(f"other tests were skipped, so {len(missing)} commands and options "
                    "were not run")
    assert not missing, f"no test of the slow part runs: {', '.join(missing)}"
