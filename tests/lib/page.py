"""Pages for people: their commands are run as a reader would, and what comes
out is compared with what the page shows.

A ```console block shows commands after "$ ", each with what it prints. A ```sh
block is there to be pasted; a block without a language right after it shows how
what it prints ends. A ```shell block is for root, changes the machine, and is left
out."""

import fcntl
import io
import json
import os
import pty
import re
import subprocess
import termios
import threading
import time

from lib.basics import Failure, wait_until

# What differs from one run to the next.
VOLATILE = [
    (r"\b0x[0-9a-fA-F]{40,}\b", "HEX"),
    (r"\b[0-9a-f]{32,}\b", "HEX"),
    (r"\b[0-9a-f]{4,12}…[0-9a-f]{2,4}\b( at [\d,]+)?", "HEX"),
    (r"\d{4}-\d\d-\d\d \d\d:\d\d(:\d\d)? UTC", "TIME"),
    (r"\(?\d[\d.]* (d|h|min|s|ms)( \d+ (h|min|s))?( ago)?\)?", "DURATION"),
    (r"\b(height|position|block|nonce|epoch|final|running) +[\d,]+",
     r"\1 NUMBER"),
    (r"\bheight NUMBER of [\d,]+", "height NUMBER"),
    (r"\bpeers at [\d,]+", "peers at NUMBER"),
    (r"\b\d+ MiB are free", "SOME MiB are free"),
    (r"(?m)^snapshot \d+ / \d+", "snapshot ALL"),
    # What a terminal says of a job.
    (r"(?m)^\[\d+\] \d+$\n?", ""),
    (r"\b\d+\.\d [KMGTP]iB", "SIZE"),
    (r"\b\d+ bytes wait\b", "SOME bytes wait"),
    (r"\b0\.\d+ coins", "FEE coins"),
    (r"[\d,]+ gas\b", "GAS gas"),
    (r"(verifyOutcome\(.*' )\d+", r"\1NUMBER"),
    (r"\b(signed +|by )weight \d+ of", r"\1weight SUM of"),
    (r"\(\d out, \d in\)", "(DIALLED)"),
    (r"127\.0\.0\.1:\d+", "ADDRESS"),
    # doctor knows them a moment after the start.
    (r"(?m)^✓ (owner|stake) .*\n?", ""),
    (r" +", " "),
]

BLOCK = re.compile(r"^```console\n(?P<console>.*?)^```\n|"
                   r"^```sh\n(?P<sh>.*?)^```\n"
                   r"(?:\n```\n(?P<shown>.*?)^```\n)?", re.S | re.M)


def settled(text):
    for pattern, word in VOLATILE:
        text = re.sub(pattern, word, text)
    return [line.rstrip() for line in text.strip().splitlines()]


def told(command, output, code, shown):
    return f"$ {command}\n{output}(exit {code}) but the page shows\n{shown}"


class Shell:
    """One shell for the whole page, so that what is exported stays, in a
    terminal: there programs ask, and draw how far they are."""

    MARK = "--- done with "
    # What is drawn, as a file would have it.
    DRAWN = re.compile(r"(?:.*\r)?(.*?)  [█░]+  (\d+ / \d+).*\x1b\[K")

    # Notes what is run, as lib/usage.py reads it.
    NOTING = """() { command bcai-gov "$@"
        local code=$?
        [ $code = 3 ] || printf '%s\\0' $# "$@" >> "$RAN"
        return $code
    }"""

    def __init__(self, folder, environment):
        terminal, inner = pty.openpty()
        modes = termios.tcgetattr(inner)
        modes[1] &= ~termios.OPOST
        modes[3] &= ~termios.ECHO
        termios.tcsetattr(inner, termios.TCSANOW, modes)
        self.process = subprocess.Popen(
            ["bash", "--norc", "--noediting"], stdin=inner, stdout=inner,
            stderr=inner, cwd=folder, start_new_session=True,
            # Run before any thread of a test begins.
            preexec_fn=lambda: fcntl.ioctl(  # noqa: PLW1509
                0, termios.TIOCSCTTY, 0),
            env={**os.environ, **environment, "LC_ALL": "C.UTF-8",
                 "BASH_FUNC_bcai-gov%%": self.NOTING,
                 "NO_COLOR": "1", "PS1": "", "PS2": ""})
        os.close(inner)
        self.terminal = os.fdopen(terminal, "r+b", buffering=0)
        self.lines = io.TextIOWrapper(io.BufferedReader(self.terminal),
                                      "utf-8", newline="\n")

    def run(self, command):
        """All of it is written at once, as a terminal gets what is pasted."""
        self.terminal.write(f"{command}\necho '{self.MARK}'$?\n".encode())
        late = threading.Timer(120, self.process.kill)
        late.start()
        try:
            return self.read(command)
        finally:
            late.cancel()

    def read(self, command):
        output = ""
        while True:
            try:
                line = self.lines.readline()
            except OSError as error:
                raise Failure(f"the shell ended at {command}\n"
                              f"{output}") from error
            if self.MARK in line:
                before, code = line.split(self.MARK)
                return output + before, int(code)
            output += self.DRAWN.sub(r"\1 \2", line)

    def close(self):
        self.process.kill()  # It would not listen to a milder signal.
        self.process.wait()
        self.terminal.close()


class Reader:
    """Who follows a page, and takes his time: after each command the clock of
    the day is moved on for all that he has started. What would be over by then
    is over, and nobody has waited for it."""

    def __init__(self, shell, clock, seconds, names):
        self.shell = shell
        self.clock = clock
        self.seconds = seconds
        self.names = names
        self.moved = 0
        self.wrong = []

    def run(self, command):
        for said, meant in self.names.items():
            command = command.replace(said, meant)
        output, code = self.shell.run(command)
        self.pause()
        for said, meant in self.names.items():
            output = output.replace(meant, said)
        return output, code

    def pause(self):
        if not self.seconds:
            return
        self.moved += self.seconds
        self.clock.set(self.moved)
        wait_until("what is due has happened", 20, self.nothing_is_due)

    def nothing_is_due(self):
        """The next block ends a vote whose time is over. A reader who was away
        finds that done, so this one waits for it."""
        output, _ = self.shell.run(
            '[ ! -S "$BCAI_GOV_DATA_DIR/admin.sock" ] || '
            "bcai-gov -o json proposal list --open 2> /dev/null")
        now = (time.time() + self.moved) * 1000
        return all(now < int(row["voting_start_ms" if row["state"] ==
                                 "submitted" else "voting_end_ms"])
                   for row in json.loads(output or "[]"))

    # --- The two kinds of blocks: what each would be if it was written now

    def console(self, block):
        written = ""
        for step in re.findall(r"^\$ .*\n(?:(?!\$ ).*\n)*", block, re.M):
            command, shown = re.fullmatch(
                r"\$ (.*\n(?:> .*\n)*)((?:.*\n)*)", step).groups()
            command = command.replace("\n> ", "\n").rstrip("\n")
            output, code = self.run(command)
            if settled(shown) != settled(output):
                self.wrong.append(told(command, output, code, shown))
            written += "$ " + command.replace("\n", "\n> ") + "\n" + output
        return f"```console\n{written}```\n"

    def sh(self, block, shown):
        """Line by line, or at once when he does not stop to think."""
        steps = [block.rstrip("\n")]
        if self.seconds:
            steps = re.split(r"\n(?!\s)", steps[0])
        for step in steps:
            output, code = self.run(step)
            seen = settled(output)
            wanted = settled(shown or "") if step is steps[-1] else []
            if code or wanted and seen[-len(wanted):] != wanted:
                self.wrong.append(told(step, output, code,
                                       shown if wanted else ""))
        return f"```sh\n{block}```\n" + \
            (f"\n```\n{output}```\n" if shown is not None else "")

    def follow(self, text):
        """The text as it would be if it was written now."""
        return BLOCK.sub(lambda m: self.console(m["console"])
                         if m["console"] is not None
                         else self.sh(m["sh"], m["shown"]), text)
