"""The complete request in the admin socket reference."""

import re
import subprocess

from lib.context import SOURCE


def test_socat_request(context):
    page = (SOURCE / "doc/reference/rpc.md").read_text("utf-8")
    (command, response), = re.findall(r"^\$ (.*socat.*)\n(.*\n)", page, re.M)
    node = context.network(validators=1).nodes[0]
    node.wait_ready()
    assert subprocess.check_output(["sh", "-c", command], cwd=node.folder, text=True,
                                   timeout=60) == response
