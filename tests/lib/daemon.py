"""A daemon that a test starts itself, outside `bcai-gov testnet`."""

import os
import subprocess

from lib.network import STOP_S, Failure, Rpc
from lib.preload import preload
from lib.processes import how


class Daemon:
    """A bcai-govd process, as a context manager that stops it. The test fails
    if the exit code is not in `codes`, or if the process exits with 0 before
    it is stopped."""

    program = "bcai-govd"
    environment = {}

    def __init__(self, context, folder, *settings, codes=(0,),
                 listen="127.0.0.1:0"):
        self.codes = codes
        self.folder = folder
        self.socket = os.path.join(folder, "admin.sock")
        self.log_file = folder + ".log"
        words = [os.path.join(context.build, self.program), "--data-dir",
                 folder]
        for setting in [f"listen={listen}", "http.listen="] * bool(listen) + [*settings]:
            words += ["--set", setting]
        with open(self.log_file, "w") as log:
            self.process = subprocess.Popen(
                words, stdin=subprocess.DEVNULL, stdout=log,
                stderr=log, env={**os.environ, **self.environment})

    def __enter__(self):
        return self

    def __exit__(self, *_):
        early = self.process.poll()
        try:
            self.process.terminate()
            self.process.wait(STOP_S)
        finally:
            self.process.kill()
            self.process.wait()
            said = self.text()
        if self.process.returncode not in self.codes or early == 0:
            raise Failure(f"the daemon ended {how(self.process.returncode)}"
                          f"{' before it was stopped' if early is not None else ''}: "
                          f"{said[-800:]}")

    def rpc(self, method, **params):
        with Rpc(self.socket) as connection:
            return connection.call(method, **params)

    def text(self):
        """Opens the log again, because a seek on the daemon's own descriptor
        would also move the position at which the daemon writes."""
        with open(self.log_file, errors="replace") as file:
            return file.read()


def run_until_signal(context, folder, *, at_listen=0, at_unlink=0):
    """Run a daemon that receives these signals when it creates and removes its admin
    socket. Check that it exits with 0, and return its log."""
    done = subprocess.run(
        [os.path.join(context.build, "bcai-govd"), "--data-dir", folder,
         "--set", "listen=127.0.0.1:0", "--set", "http.listen=", "--set", "log_file="],
        env={**os.environ, "LD_PRELOAD": preload(context, "socketsignal.so"),
             "BCAI_SIGNAL_AT_LISTEN": f"{at_listen:d}", "BCAI_SIGNAL_AT_UNLINK": f"{at_unlink:d}"},
        stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=90, check=False)
    if done.returncode != 0:
        raise Failure(f"the daemon ended {how(done.returncode)}: {done.stderr}")
    return done.stderr


def main_chain(url):
    """A setting for an EVM chain at this endpoint, with made-up contracts."""
    names = "gateway", "treasury", "vault", "parameters", "token"
    contracts = ", ".join(f"{name}: '0x{str(i) * 40}'" for i, name in enumerate(names, 1))
    return f"main_chain={{chain_id: 1, endpoints: ['{url}'], {contracts}}}"


def peer_address(node):
    return node.p2p if "@" in node.p2p else f"{node.node_id}@{node.p2p}"
