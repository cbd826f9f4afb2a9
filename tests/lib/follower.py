"""Contracts that log or revert, and a `chain_tool` that follows their logs."""

from lib.anvil import ACCOUNTS
from lib.basics import Failure, wait_until

# Emits its call data as a log, with the first word as the topic.
ECHO = "0x366000600037600035366000a100"
CONTRACT = "0x00000000000000000000000000000000000c0de1"
# Reverts with Error("not today").
REVERTS = "0x6064600c60003960646000fd" + \
    "08c379a0" + f"{32:064x}" + f"{9:064x}" + b"not today".hex().ljust(64, "0")
CODE = "0x00000000000000000000000000000000000c0de2"


def echo(chain, number):
    chain.rpc("anvil_setCode", CONTRACT, ECHO)
    return chain.send(**{"from": ACCOUNTS[0], "to": CONTRACT,
                         "data": f"0x{number:064x}"})


def logs(tool):
    return [int(event["log"]["data"], 16) for event in tool.events
            if "log" in event]


def expect(tool, wanted, seconds=30):
    def test():
        if logs(tool) != wanted:
            raise Failure(f"{logs(tool)}, {tool.ask('follower')}")
        return True
    wait_until(f"logs {wanted}", seconds, test)


def told_up_to(tool):
    """The last finalised block whose logs have all been reported, or -1."""
    return max([e["block"] for e in tool.events if "block" in e], default=-1)


def follow(ctx, *urls, **options):
    options = {"cursor": ctx.path("cursor"), "address": CONTRACT, **options}
    return ctx.tool(*urls, **options)
