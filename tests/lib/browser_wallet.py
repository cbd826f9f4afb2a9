"""An EVM wallet in the test's browser, for a test network's anvil.

    with App(context, net) as app, BrowserWallet(app, net.chains[0]) as wallet:
        wallet.fund(500 * COIN)
        app.go("/wallet")
        app.press("Connect Test Wallet")

Messages are signed with @metamask/eth-sig-util, and anvil sends the transactions in the address's
name. The wallet confirms every prompt, except within `prompting`."""

import contextlib
import json
import os
import pathlib
import secrets
import subprocess
from collections.abc import Iterator
from typing import Any

from lib.basics import Skip
from lib.browser import Browser, find_program
from lib.evm import COIN, Chain


class BrowserWallet:
    def __init__(self, browser: Browser, chain: Chain, name: str = "Test Wallet",
                 legacy: bool = False) -> None:
        """Install a wallet with a new address. It announces itself by EIP-6963 or, with
        `legacy`, as window.ethereum."""
        self.browser, self.chain = browser, chain
        packages = subprocess.run([browser.context.source / "scripts/npm-packages", "wallet"],
                                  capture_output=True, text=True, check=False)
        if packages.returncode:
            raise Skip(packages.stderr.strip())
        options = {"name": name, "legacy": legacy, "url": chain.url, "chain": hex(chain.id)}
        self.process = subprocess.Popen(
            [find_program("node"), pathlib.Path(__file__).with_suffix(".cjs"), json.dumps(options)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
            env={**os.environ, "NODE_PATH": packages.stdout.strip()})
        self.select_account()
        self.attach()

    def __enter__(self) -> "BrowserWallet":
        return self

    def __exit__(self, *_: object) -> None:
        self.process.communicate(timeout=60)

    def command(self, *words: object) -> Any:
        print(json.dumps(words), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())

    def attach(self, browser: Browser | None = None) -> None:
        """Inject the wallet into the current tab. Each further tab or browser needs this."""
        driver = (browser or self.browser).driver
        port = driver.capabilities["goog:chromeOptions"]["debuggerAddress"].rpartition(":")[2]
        self.command("attach",
                     f"ws://127.0.0.1:{port}/devtools/page/{driver.current_window_handle}")

    def select_account(self, secret: str | None = None, notify: bool = True) -> None:
        """Select the address of `secret`, or a new address. It gets one coin for gas."""
        self.secret = secret or secrets.token_hex(32)
        self.address = self.chain.cast("wallet", "address", "0x" + self.secret)
        self.chain.rpc("anvil_impersonateAccount", self.address)
        self.chain.rpc("anvil_setBalance", self.address, hex(COIN))
        self.command("set", {"secret": self.secret, "address": self.address}, notify)

    def select_chain(self, chain_id: int, notify: bool = True) -> None:
        self.command("set", {"chain": hex(chain_id)}, notify)

    def limit_logs(self, blocks: int) -> None:
        """Refuse requests for the logs of more blocks than this."""
        self.command("set", {"logRange": blocks})

    def fund(self, base_units: int) -> None:
        """Transfer the network's tokens from the faucet to the selected address."""
        self.chain.send(self.chain.token, "transfer(address,uint256)", self.address, base_units)

    @contextlib.contextmanager
    def prompting(self, mode: str = "confirm", **overrides: str) -> Iterator[None]:
        """Within the block, "confirm", "reject" or "hold" each prompt. `overrides` are fields
        of a transaction that the user edits, such as `gas`."""
        self.command("set", {"mode": mode, "overrides": overrides})
        yield
        self.command("set", {"mode": "confirm", "overrides": {}})

    def wait_held(self) -> None:
        self.browser.wait("the wallet shows a prompt", lambda: self.command("held"))

    def release(self, mode: str = "confirm") -> None:
        """Confirm or reject the oldest prompt that is held."""
        self.wait_held()
        self.command("release", mode)

    def prompts(self, method: str = "eth_sendTransaction") -> list[list[Any]]:
        """The parameters of all prompts for `method`, including rejected prompts."""
        return [each["params"] for each in self.command("prompts") if each["method"] == method]

    def replace_pending(self, cancel: bool) -> None:
        """Cancel or speed up the transaction that waits for a block."""
        call = {"from": self.address, "to": self.address} if cancel else self.prompts()[-1][0]
        self.chain.rpc("eth_sendTransaction", {
            **call, "nonce": self.chain.rpc("eth_getTransactionCount", self.address, "latest"),
            "gas": hex(500_000), "maxFeePerGas": hex(10 ** 11),
            "maxPriorityFeePerGas": hex(10 ** 11)})
