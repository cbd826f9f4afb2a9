"""A validator's folder is an old copy, runs twice, or has lost its sign log."""

import os
import random
import shutil
import subprocess
import time

import pytest

from lib.backups import copy, put_back
from lib.faults import load, nobody_contradicts, settle, signs, start
from lib.network import Failure, wait_until


@pytest.mark.slow
def test_recall_old_copy_of_three(context):
    """An old copy of a validator's folder takes the place of the lost one under
    load where nothing gets on without it: it signs again by itself, and nobody
    signed twice"""
    net, numbers = start(context, proposals=6, validators=3)
    backup = net.folder + ".backup"
    with load(net, numbers) as work:
        for turn in range(context.rounds(3, 30)):
            victim = net.nodes[turn % len(net.nodes)]
            work.wait_acknowledged(5)
            copy(victim, backup)
            time.sleep(random.choice([0, 0.01, 0.05, 1]))
            victim.kill()
            put_back(victim, backup)
            wait_until(f"{victim.name} signs again", 20,
                       lambda node=victim: signs(node))
            work.wait_acknowledged(5)
    settle(net, numbers, work.acknowledged)
    nobody_contradicts(net)


@pytest.mark.slow
def test_recall_all_old_copies(context):
    """Old copies of all folders, one older than the other, are a network again
    with what the newest knows, when each begins its sign log anew"""
    net, numbers = start(context)
    with load(net, numbers) as work:
        work.wait_acknowledged(20)
        for node in net.nodes:
            copy(node, f"{node.folder}.backup")
            time.sleep(0.05)
        work.wait_acknowledged(5)
    for node in net.nodes:
        node.kill()
    for node in reversed(net.nodes):  # The newest first.
        shutil.rmtree(node.folder)
        os.rename(f"{node.folder}.backup", node.folder)
        os.remove(os.path.join(node.folder, "keys", "sign.log"))
        net.cli("--data-dir", node.folder, "key", "recall", "--yes")
        node.start(ready=False)
    settle(net, numbers, None)
    nobody_contradicts(net)


def test_recall_second_process(context):
    """Of two processes with one key the one that starts last stops with 20 and
    says why; the other goes on"""
    net, numbers = start(context)
    original, twin = net.nodes[3], net.folder + ".twin"
    with load(net, numbers) as work:
        work.wait_acknowledged(5)
        copy(original, twin)
        done = subprocess.run(
            [os.path.join(context.build, "bcai-govd"), "--data-dir", twin,
             "--set", "listen=127.0.0.1:0", "--set", "http.listen="],
            stdin=subprocess.DEVNULL, capture_output=True, text=True,
            timeout=30)
        if done.returncode != 20 or "another process" not in done.stderr:
            raise Failure(f"exit {done.returncode}: {done.stderr}")
        work.wait_acknowledged(5)
    if not signs(original):
        raise Failure("the first one signs no more")
    settle(net, numbers, work.acknowledged)
    nobody_contradicts(net)


@pytest.mark.slow
def test_recall_lost_log(context):
    """A validator that lost its sign log signs again once its operator has said
    that nobody else has the key"""
    net, numbers = start(context)
    victim = net.nodes[1]
    with load(net, numbers) as work:
        work.wait_acknowledged(5)
        victim.stop()
        words = ["--data-dir", victim.folder, "key", "recall"]
        good = net.cli(*words, "--yes", expect=1)
        if "there and good" not in good.data["error"]["message"]:
            raise Failure(good.out)
        log = os.path.join(victim.folder, "keys", "sign.log")
        os.remove(log)
        net.cli(*words, expect=3)
        with open(log, "wb") as file:
            file.write(b"damaged")
        done = subprocess.run(
            [os.path.join(context.build, "bcai-govd"), "--data-dir",
             victim.folder], stdin=subprocess.DEVNULL, capture_output=True,
            text=True, timeout=30)
        if done.returncode != 21 or "key recall" not in done.stderr:
            raise Failure(f"exit {done.returncode}: {done.stderr}")
        net.cli(*words, "--yes", expect=0)
        with open(log + ".damaged", "rb") as file:
            if file.read() != b"damaged":
                raise Failure("the damaged log was not kept")
        victim.start()
        wait_until(f"{victim.name} signs again", 20, lambda: signs(victim))
        work.wait_acknowledged(5)
    settle(net, numbers, work.acknowledged)
    nobody_contradicts(net)
