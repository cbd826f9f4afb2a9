"""Idle connections leave a node the file descriptors that it needs."""

import contextlib
import re
import resource
import socket
import subprocess
from pathlib import Path

from lib.founders import free_ports
from lib.network import Rpc, wait_until

LIMIT, RESERVED = 256, 16
VOTERS = [("proposer", 1000000, 10)]


def restart_with_limit(node, settings=""):
    node.stop()
    with open(Path(node.folder, "config.yaml"), "a") as file:
        file.write(settings)
    net = node.network
    started = subprocess.check_output(
        ["prlimit", f"--nofile={LIMIT // 2}:{LIMIT}", f"{net.build}/bcai-gov", "-o", "json",
         "testnet", "start", str(node.index), "--dir", net.folder], text=True, timeout=60)
    node.runs_as(int(re.search(r'"pid": (\d+)', started)[1]))
    node.wait_ready()


def peer_port(node):
    return "127.0.0.1", int(node.p2p.rpartition(":")[2])


def hold(stack, address, count):
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    family = socket.AF_UNIX if isinstance(address, str) else socket.AF_INET
    held = [stack.enter_context(socket.socket(family)) for _ in range(count)]
    for each in held:
        each.connect(address)
    return held


def is_open(connection):
    try:
        while connection.recv(4096, socket.MSG_DONTWAIT):
            pass
    except BlockingIOError:
        return True
    except ConnectionResetError:
        pass
    return False


def open_files(connection):
    """Only root can list a node's descriptors in /proc."""
    text = connection.call("node.metrics")["text"]
    return int(re.search(r"(?m)^bcai_file_descriptors (\d+)", text)[1])


def test_idle_connections_to_every_listener(context):
    """With all listeners full, the operator and a validator connect, and blocks are finalised."""
    net = context.network(validators=2, voters=VOTERS)
    node, other = net.nodes
    web, metrics = free_ports(2)
    reader = f"{node.folder}/ro"
    config = Path(node.folder, "config.yaml")
    config.write_text(re.sub(r"(?m)^http\.listen:.*\n", "", config.read_text()))
    restart_with_limit(node, f"socket_ro: {reader}\nhttp:\n  listen: 127.0.0.1:{web}\n"
                             f"metrics:\n  listen: 127.0.0.1:{metrics}\n")
    wait_until("the log has the limits of both listeners", 30,
               lambda: re.findall(r"at most (\d+) connections", node.log())[-2:] == ["124", "4"])
    other.stop()
    with contextlib.ExitStack() as stack:
        for address in (reader, ("127.0.0.1", web), ("127.0.0.1", metrics), peer_port(node)):
            hold(stack, address, LIMIT)
        other.start()
        net.propose("proposer", node)
    assert "Too many open files" not in node.log()


def test_reserved_descriptors(context):
    """If something else has used up the shares, no listener takes the last descriptors."""
    node = context.network(validators=1).nodes[0]
    restart_with_limit(node)
    with contextlib.ExitStack() as stack:
        operator = stack.enter_context(Rpc(node.socket))
        for address in (node.socket, peer_port(node)):
            last = hold(stack, address, LIMIT)[-1]
            wait_until("the last is refused", 30, lambda last=last: not is_open(last))
        wait_until("the reserve is free", 30,
                   lambda: open_files(operator) <= LIMIT - RESERVED)
    assert "Too many open files" not in node.log()
