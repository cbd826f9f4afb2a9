"""The pages for people, README.md and doc/guide: every command is run, and what
it prints is what the page shows.

A reader takes a minute for each command. The tests do not, but the clock of the
day does, for the nodes, the chain and the command line alike: a vote that ends
before somebody has read on to the next ballot ends here too. What README.md has
for a main chain is pasted at once as well, without any pause.

GUIDE_WRITE=1 writes what was printed into the page instead."""

import os
import signal
import subprocess

import pytest

from lib.evm import find_program
from lib.guide import READER_S, follow
from lib.network import Skip
from lib.processes import left_behind

pytestmark = pytest.mark.idle


def follow_readme(context, title, pause, names=None, **options):
    """A chapter, from the folder of the sources."""
    follow(context, "README.md", rf"^## {title}\n.*?(?=^## )", pause,
           context.source, {"/tmp/net": os.path.join(context.folder, "net"),
                            **(names or {})}, **options)


def find_packages(context):
    """What the page says gets the programs of chains."""
    find_program("anvil")
    done = subprocess.run(
        [os.path.join(context.source, "contracts", "packages")], check=False,
        capture_output=True, text=True)
    if done.returncode:
        raise Skip(done.stderr.strip())


@pytest.mark.core
def test_guide_readme(context):
    """Who reads README.md, thinks and types gets through its five minutes"""
    context.codes.add(-signal.SIGKILL)  # It has a validator killed.
    follow_readme(context, "Five minutes", READER_S)


@pytest.mark.core
def test_guide_readme_chain(context):
    """The auditor of README.md is paid, however slowly it is typed; skipped
    where there is no anvil"""
    find_packages(context)
    follow_readme(context, "With a main chain", READER_S)


@pytest.mark.slow
def test_guide_readme_chain_pasted(context):
    """And when it is pasted at once"""
    find_packages(context)
    follow_readme(context, "With a main chain", 0)


def test_guide_readme_join(context):
    """With what an operator tells him a newcomer joins the network"""
    net = context.network()
    node = net.nodes[0]
    operator = ["--data-dir", node.folder, "--keys",
                os.path.join(node.folder, "keys")]
    key = net.cli("key", "show", "node", *operator, expect=0).data
    findings = net.cli("doctor", *operator, expect=0).data
    genesis = next(row["text"].split()[-1] for row in findings
                   if row["name"] == "genesis")
    follow_readme(context, "A node of a network that is there", 0,
                  {"PUBKEY@HOST:PORT": f"{key['public_key']}@{node.p2p}",
                   "HASH": genesis, "0.0.0.0:7946": "127.0.0.1:0"},
                  environment={"HOME": context.folder})
    net.cli("stop", "--data-dir", os.path.join(context.folder, ".bcai-gov"),
            expect=0)
    own = {node.process.pid for node in net.nodes}
    for process in left_behind():
        if process.pid not in own:
            process.wait(20, 0)


@pytest.mark.core
def test_guide_tour(context):
    """The tour prints what its page shows"""
    follow(context, "doc/guide/tour.md")


@pytest.mark.slow
def test_guide_join(context):
    """The page about joining prints what it shows"""
    follow(context, "doc/operations/join.md", pause=0)


def test_guide_availability(context):
    """So does that about high availability"""
    follow(context, "doc/operations/availability.md", pause=0)


def test_guide_capacity(context):
    """And the formula of that about capacity"""
    follow(context, "doc/operations/capacity.md", pause=0)


def follow_with_chain(context, page):
    find_program("anvil")
    tools = os.path.dirname(find_program("cast"))
    follow(context, page, environment={
        "PATH": f"{context.build}:{tools}:{os.environ['PATH']}"})


@pytest.mark.slow
def test_guide_main_chain(context):
    """So does the page about the main chain; skipped where there is no anvil"""
    follow_with_chain(context, "doc/guide/main-chain.md")


@pytest.mark.slow
def test_guide_safeguards(context):
    """And that about limits and guards"""
    follow_with_chain(context, "doc/guide/safeguards.md")
