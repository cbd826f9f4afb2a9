"""A network on a Hardhat node with default settings, as a second implementation of the RPC API.
Skipped without Node.js 20 and the packages of scripts/hardhat."""

import contextlib
import os
import pathlib
import re
import subprocess

import pytest

from lib import npm
from lib.assertions import expect
from lib.basics import Failure, wait_until
from lib.chain_network import network, wait_stake, wait_status
from lib.decisions import FRIEND, decide
from lib.ethrpc import ask
from lib.evm import COIN
from lib.providers import use
from lib.safeguards import chain_health

pytestmark = [pytest.mark.idle, pytest.mark.slow]


@contextlib.contextmanager
def hardhat(context, modules):
    """Run `hardhat node` in an empty project, and yield its URL."""
    project = pathlib.Path(context.folder, "hardhat")
    project.mkdir()
    (project / "node_modules").symlink_to(modules)
    (project / "hardhat.config.js").write_text("module.exports = {};\n")
    log = project / "log"
    # With CI set, Hardhat neither reports its use nor looks for updates.
    environment = {"PATH": os.environ["PATH"], "HOME": str(project), "CI": "1", "NO_COLOR": "1"}
    with log.open("w") as out, subprocess.Popen(
            ["node", "node_modules/hardhat/internal/cli/cli.js", "node", "--hostname", "127.0.0.1",
             "--port", "0"], cwd=project, env=environment, stdin=subprocess.DEVNULL, stdout=out,
            stderr=out) as process:
        def url():
            found = re.search(r"server at (http://127.0.0.1:\d+)/", log.read_text())
            if not found:
                raise Failure(log.read_text()[-500:])
            return found[1]
        try:
            yield wait_until("Hardhat listens", 180, url)
        finally:
            process.kill()


def test_hardhat(context):
    """Deployment, a deposit and a payment work on Hardhat. It mines only on demand, and its
    estimate fails for a chain batch. Its last block is old for the node, whose clock has moved."""
    npm.require_node(20)
    with hardhat(context, npm.packages("hardhat")) as url:
        def rpc(method, *params):
            return ask(url, method, params, Failure)

        def fund(address):
            rpc("hardhat_setBalance", address, hex(100 * COIN))

        net = network(context, chains=0, validators=1)
        node, = net.nodes
        keys = ["--keys", os.path.join(node.folder, "keys")]
        node.cli(*keys, "key", "new", "chain", "--evm", expect=0)
        fund(node.cli(*keys, "key", "new", "payer", "--evm", expect=0).data["address"])
        deployer = node.cli("key", "new", "deployer", "--evm", expect=0).data["address"]
        fund(deployer)
        node.cli(*keys, "key", "link", "node", "--evm", "chain", expect=0)
        wait_until("the signers are fixed", 60, lambda: node.rpc("chain.members")["fixed"])
        made = node.cli("chain", "deploy", "--endpoint", url, "--payer", "deployer", "--data-dir",
                        node.folder, expect=0, timeout=180).data
        use(node, stagger_ms=1000, max_block_age_ms=60000)
        wait_status(node, "the chain is open", lambda row: row["open"] and row["vault"])

        node.cli("key", "new", "saver", expect=0)
        decide(net, [("treasury", "Tokens", [
            f"transfer 31337 {made['contracts']['token']} {deployer} 50e18"])])
        node.cli("--yes", "stake", "deposit", "saver", "50", "--from", "deployer", expect=0, timeout=180)
        wait_stake(node, "saver", 50)

        fund(made["contracts"]["treasury"])
        decide(net, [("treasury", "Coins", [f"transfer 31337 coin {FRIEND} 7000000000"])])
        expect("the payment", int(rpc("eth_getBalance", FRIEND, "latest"), 16), 7000000000)

        wait_until("the chain is healthy", 60, lambda: chain_health(node)["ok"])
        rows = node.cli("--data-dir", node.folder, "chain", "doctor", timeout=180).data
        expect("failed checks", [row for row in rows if not row["ok"]], [])
        node.stop()
