"""The last scene of the demo, scripts/demo-club, on a terminal."""

import os
import pty
import re
import select
import subprocess

from lib.basics import Failure
from lib.context import SOURCE

SCRIPT = SOURCE / "scripts/demo-club"
WAIT_S = 300


class DemoClub:
    """A context manager, which is entered once the chair waits for the visitor."""

    def __init__(self, build: str, folder: str) -> None:
        self.terminal, inner = pty.openpty()
        self.process = subprocess.Popen(
            [SCRIPT], stdin=inner, stdout=inner, stderr=inner,
            env={**os.environ, "BUILD_DIR": build, "TMPDIR": folder, "NO_COLOR": "1"})
        os.close(inner)
        self.unread = b""

    def __enter__(self) -> "DemoClub":
        self.read_until("Your turn")
        self.steps = self.read_until("Press any key")
        self.link, = re.findall(r"http://\S+", self.steps)
        self.up = {"nodes": [{"http": self.link.split("/#")[0]}]}  # for lib.app
        return self

    def __exit__(self, *_: object) -> None:
        self.process.terminate()
        self.process.wait(WAIT_S)
        os.close(self.terminal)

    def read_until(self, words: str) -> str:
        """Return the new output before `words`."""
        try:
            while words.encode() not in self.unread:
                if not select.select([self.terminal], [], [], WAIT_S)[0]:
                    raise TimeoutError
                self.unread += os.read(self.terminal, 4096)
        except OSError as error:
            raise Failure(f"the demo did not print {words!r}:\n{self.unread.decode()}") from error
        before, self.unread = self.unread.split(words.encode(), 1)
        return before.decode().replace("\r", "")

    def press_key(self) -> None:
        os.write(self.terminal, b"\n")
