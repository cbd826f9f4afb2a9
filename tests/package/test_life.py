"""The cases of tests/package/life, under a real systemd."""

import pytest

from lib.one_server import use_private_hosts
from lib.systemd import NEEDS_PACKAGE, System

pytestmark = [pytest.mark.timeout(1200), NEEDS_PACKAGE]


def test_package_life(context):
    use_private_hosts(context)
    with System(context, "first") as system:
        system.run(f"cd /; {context.source}/tests/package/life")
