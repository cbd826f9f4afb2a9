"""What every test needs: failing, waiting and seeding."""

import os
import random
import time
import unittest


class Failure(AssertionError):
    """What a test found wrong, in one sentence."""


class Skip(unittest.SkipTest):
    """Why a test cannot run on this machine."""


# Of JSON-RPC: the request, the method, its parameters, an internal error.
FINAL = (-32600, -32601, -32602, -32603)


class RpcError(Exception):
    def __init__(self, error):
        super().__init__(f"{error.get('code')} {error.get('message')}")
        self.code = error.get("code")
        self.data = error.get("data") or {}


def choose_seed():
    """Print and return the value of BCAI_SEED, or else a random seed."""
    seed = int(os.environ.get("BCAI_SEED") or random.getrandbits(30))
    print(f"BCAI_SEED={seed}", flush=True)
    return seed


def wait_until(what, seconds, test, pause=None):
    """Call `test` until it answers something true; its value is the result.
    Errors of a node that is not there yet count as not yet; that a question is
    wrong, or the node fails at it, does not pass.

    The default pause between calls is 50 ms. It grows to 200 ms during a long wait,
    which saves CPU time and delays the result by at most 5%."""
    start = time.monotonic()
    end = start + seconds
    last = None
    while True:
        try:
            value = test()
            if value:
                return value
        except (OSError, RpcError, Failure, ValueError) as error:
            if isinstance(error, RpcError) and error.code in FINAL:
                raise
            last = error
        if time.monotonic() > end:
            raise Failure(f"not within {seconds} s: {what}"
                          + (f" (last: {last})" if last else ""))
        time.sleep(min(max((time.monotonic() - start) / 20, 0.05), 0.2)
                   if pause is None else pause)
