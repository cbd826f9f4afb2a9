"""Real chains (anvil) and the program that talks to them."""

import json
import os
import queue
import signal
import subprocess
import threading

from lib.basics import Failure, wait_until
from lib.ethrpc import ask
from lib.evm import find_program

# anvil's first accounts, known to everybody.
KEYS = [
    "ac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80",
    "59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d",
    "5de4111afa1a4b94908f83103eb1f1706367c2e68ca870fc3fb9a804cdab365a",
]
ACCOUNTS = [
    "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266",
    "0x70997970C51812dc3A010C7d01b50e0d17dc79C8",
    "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC",
]
CHAIN_ID = 31337


class Anvil:
    """One chain. Blocks come every `block_s` seconds; None: when `mine` is
    called."""

    def __init__(self, folder, block_s=0.2, chain=CHAIN_ID, epoch=1,
                 state=False):
        self.program = find_program("anvil")
        self.folder = folder
        self.options = ["--chain-id", str(chain), "--accounts", "3",
                        "--slots-in-an-epoch", str(epoch)]
        self.options += ["--block-time", str(block_s)] if block_s \
            else ["--no-mining"]
        if state:
            self.options += ["--state", os.path.join(folder, "state.json"),
                             "--state-interval", "1",
                             "--preserve-historical-states"]
        self.port = 0
        self.start()

    def start(self):
        log = os.path.join(self.folder, f"anvil-{id(self)}.log")
        with open(log, "wb") as out:
            self.process = subprocess.Popen(
                [self.program, "--port", str(self.port), *self.options],
                stdin=subprocess.DEVNULL, stdout=out,
                stderr=subprocess.STDOUT)

        def listening():
            with open(log, encoding="utf-8", errors="replace") as file:
                text = file.read()
            if self.process.poll() is not None:
                raise Failure(f"anvil ended: {text[-500:]}")
            found = text.rpartition("Listening on 127.0.0.1:")[2].split()
            return int(found[0]) if "Listening on" in text else None

        self.port = wait_until("anvil listens", 30, listening)
        self.url = f"http://127.0.0.1:{self.port}"

    def rpc(self, method, *params):
        return ask(self.url, method, params, Failure)

    def number(self, method, *params):
        return int(self.rpc(method, *params), 16)

    def block(self):
        return self.number("eth_blockNumber")

    def balance(self, account):
        return self.number("eth_getBalance", account, "latest")

    def nonce(self, account):
        return self.number("eth_getTransactionCount", account, "latest")

    def mine(self, count=1):
        for _ in range(count):
            self.rpc("evm_mine")

    def send(self, **call):
        """From one of anvil's own accounts."""
        return self.rpc("eth_sendTransaction", call)

    def kill(self, how=signal.SIGKILL):
        self.process.send_signal(how)
        self.process.wait()

    def pause(self):
        self.process.send_signal(signal.SIGSTOP)

        def stopped():
            with open(f"/proc/{self.process.pid}/stat",
                      encoding="ascii") as file:
                return file.read().rpartition(")")[2].split()[0] == "T"
        wait_until("anvil has stopped", 30, stopped, 0.01)

    def go_on(self):
        self.process.send_signal(signal.SIGCONT)

    def close(self):
        if self.process.poll() is None:
            self.process.kill()
            self.process.wait()


class Tool:
    """A chain_tool: what it prints of logs is in `events`."""

    def __init__(self, build, *urls, chain=CHAIN_ID, ready=True, **options):
        words = [f"{name}={value}" for name, value in options.items()]
        self.process = subprocess.Popen(
            [os.path.join(build, "tests/chain/chain_tool"), str(chain), *words,
             *urls], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
            env={**os.environ, "no_proxy": "*"})
        self.events = []
        self.answers = queue.Queue()
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()
        self.first = self.answers.get(timeout=30)
        if ready and "ready" not in self.first:
            raise Failure(f"chain_tool does not start: {self.first}")

    def read(self):
        for line in self.process.stdout:
            data = json.loads(line)
            if {"log", "block", "reorg"} & data.keys() and "state" not in data:
                self.events.append(data)
            else:
                self.answers.put(data)

    def ask(self, *line):
        self.process.stdin.write(json.dumps(line) + "\n")
        self.process.stdin.flush()
        try:
            return self.answers.get(timeout=30)
        except queue.Empty:
            raise Failure(f"no answer to {line[0]}") from None

    def call(self, method, *params):
        return self.ask("call", method, list(params))

    def send(self, goal, to, value=0, data="0x", gas=0):
        return self.ask("send", goal, to, hex(value), data, gas)

    def info(self, goal):
        return self.ask("info", goal)

    def wait(self, goal, state, seconds=30, **fields):
        """Until the goal is in this state, with these fields."""
        def test():
            info = self.info(goal)
            wanted = {"state": state, **fields}
            if {name: info.get(name) for name in wanted} == wanted:
                return info
            raise Failure(str(info))
        return wait_until(f"{goal[:6]} is {state} {fields or ''}", seconds,
                          test)

    def kill(self):
        self.process.kill()
        self.process.wait()

    def close(self):
        """As its owner would: by the end of the input."""
        if self.process.poll() is None:
            self.process.stdin.close()
            try:
                self.process.wait(10)
            except subprocess.TimeoutExpired:
                self.kill()
