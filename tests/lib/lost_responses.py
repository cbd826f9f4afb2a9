"""Commands whose submission is lost, or that are killed while they wait for its result."""

import json
import os
import subprocess
from collections.abc import Sequence
from typing import Any

from lib.socket_relay import listening, serve

# What happens to the submission, and whether the node receives it.
LOSSES = {"request lost": False, "response lost": True, "killed before": False,
          "killed after": True}


def lose(net: Any, words: Sequence[str], loss: str) -> tuple[int, Any]:
    """Run a command whose submission suffers one of LOSSES. Returns the exit code, which is
    negative after a kill, and the output. A command may end before it submits."""
    def respond(method: str, forward: Any) -> Any:
        if method != "tx.submit":
            return forward()
        if LOSSES[loss]:
            forward()
        if loss.startswith("killed"):
            process.kill()
        return None

    with listening() as listener, subprocess.Popen(
            [os.path.join(net.build, "bcai-gov"), "-o", "json", "--keys", net.keys,
             "--socket", listener.getsockname(), *words], stdout=subprocess.PIPE,
            stdin=subprocess.DEVNULL,
            env={**os.environ, **(net.clock.environment if net.clock else {})}) as process:
        serve(listener, net.nodes[0].socket, respond)
        output = process.communicate()[0]
    return process.returncode, json.loads(output or "null")
