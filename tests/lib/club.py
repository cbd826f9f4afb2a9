"""A one-validator network with a membership register."""

import os
import pathlib
import subprocess
import time

from lib.assertions import expect
from lib.clock import Clock
from lib.network import wait_until

# Commands contact this address, so it is a closed port on the loopback interface.
URL = "http://127.0.0.1:1"
BOARD = ["ana", "ben", "cho", "dev"]
HOUR_S = 3600
PARAMS = [f"{kind}.{name}" for kind in ("standard", "technical", "constitutional")
          for name in ("delay_ms=0", "voting_ms=600000", "timelock_ms=0")]
DELAYS = [f"register.{name}_ms={HOUR_S * 1000}"
          for name in ("replace_delay", "exclude_delay")]
# The default on a test network is 10 s. A new epoch changes the state and resets budgets.
LONG_EPOCH = f"epoch.length_ms={24 * HOUR_S * 1000}"


class Club:
    """A network, by default of one validator, with shortcuts for its members' commands."""

    def __init__(self, context, validators=1, **options):
        self.folder = pathlib.Path(context.folder)
        self.net = context.network(validators=validators, clock=Clock(context), **options)
        self.node = self.net.nodes[0]

    def run(self, *words, **options):
        return self.node.cli(*map(str, words), expect=0, **options).data

    def prints(self, *words):
        """The command's human-readable output, with its notes."""
        return subprocess.run(
            [os.path.join(self.net.build, "bcai-gov"), "--socket", self.node.socket,
             "--keys", self.net.keys, *map(str, words)],
            env={**os.environ, **self.net.clock.environment}, stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=60,
            check=True).stdout

    def expect_text(self, words, *parts, absent=()):
        text = self.prints(*words)
        expect(f"{words} printed\n{text}",
               [part for part in parts if part not in text] +
               [part for part in absent if part in text], [])

    def members(self, *words, **options):
        return self.run("members", *words, **options)

    def refusal(self, *words):
        return self.node.cli(*map(str, words), expect=1).data["error"]["name"]

    def names(self, *words):
        return [row["name"] for row in self.members("list", *words)]

    def acts(self, *words):
        return [row["act"] for row in self.members("acts", *words)]

    def invite(self, *words):
        return self.members("invite", "--as", "ana", "--url", URL, *words)

    def open_vote(self, *words):
        number = self.run("proposal", "submit", "--as", "ana", "--title", "A roof",
                          *words)["proposal"]
        self.net.wait_state(number, "voting")
        return number

    def submit_offline(self, *words):
        """Sign for ana without the node, so that no forecast refuses the proposal, and send it."""
        nonce = self.run("proposal", "submit", "--as", "ana", "--title", "A roof", "--draft",
                         "--dry-run")["nonce"]
        signed = self.net.cli(
            "--socket", str(self.folder / "absent.sock"), *map(str, words), "--dry-run", "--nonce",
            nonce, "--genesis-hash", self.node.status()["genesis_hash"], expect=0)
        self.run("tx", "submit", signed.data["raw"])

    def carry(self, number, voters=BOARD):
        self.net.wait_state(number, "voting")
        self.net.vote([str(number), "for"], voters)
        self.net.end_vote(number)
        self.net.wait_state(number, "executed")

    def wait_done(self, act):
        self.net.move_on(HOUR_S + 1)
        wait_until(f"act {act} is done", 30, lambda: self.node.rpc(
            "register.act", act=act)["state"] == "done")


def cooperative(context, threshold=1, params=(), preset="members", **options):
    return Club(context, voters=[(name, 1, 0) for name in BOARD],
                params=[*PARAMS, *DELAYS, *params], preset=preset,
                registrars=f"threshold={threshold} ana,ben", **options)


def in_days(days):
    return time.strftime("%F", time.gmtime(time.time() + days * 24 * HOUR_S))
