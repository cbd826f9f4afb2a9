"""The fixture of the tests that drive `src/chain` against real EVM chains."""

import contextlib
import os

import pytest

from lib.anvil import Anvil, Tool
from lib.endpoint import EndPoint
from lib.rpcproxy import RpcProxy


class ChainContext:
    """Chains, proxies and tools that are closed when the test ends."""

    def __init__(self, build, folder, opened):
        self.build = build
        self.folder = folder
        self.opened = opened

    def path(self, name):
        return os.path.join(self.folder, name)

    def keep(self, thing):
        return self.opened.enter_context(contextlib.closing(thing))

    def anvil(self, **options):
        return self.keep(Anvil(self.folder, **options))

    def proxy(self, url):
        return self.keep(RpcProxy(url))

    def end_point(self, url, profile="plain", **fields):
        return self.keep(EndPoint(url, profile, **fields))

    def tool(self, *urls, **options):
        return self.keep(Tool(self.build, *urls, **options))


@pytest.fixture
def ctx(request, sandbox):
    with contextlib.ExitStack() as opened:
        yield ChainContext(request.config.option.build, sandbox, opened)
