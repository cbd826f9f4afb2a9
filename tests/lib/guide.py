"""Execution of the commands in a documentation page."""

import glob
import os
import pathlib
import re
import subprocess

from lib.clock import Clock
from lib.network import Failure
from lib.page import Reader, Shell
from lib.usage import RECORD

READER_S = 60


def follow(context, page, chapter=r"\A.*\Z", pause=READER_S, folder=None,
           names=None, environment=None, shell_class=Shell):
    """Follow the part of a page that `chapter` matches. `names` has what the
    page says, and what that is here."""
    path = pathlib.Path(context.source, page)
    part = re.search(chapter, path.read_text("utf-8"), re.S | re.M)[0]
    clock = Clock(context)
    shell = shell_class(folder or context.folder, {
        "PATH": f"{context.build}:{os.environ['PATH']}", **clock.environment,
        "RAN": os.path.join(context.folder, RECORD), **(environment or {})})
    reader = Reader(shell, clock, pause,
                    names or {"/home/you": context.folder})
    try:
        written = reader.follow(part)
    finally:
        shell.close()
        own = [net.folder for net in context.networks]
        for file in glob.glob(os.path.join(context.folder, "*",
                                           "testnet.json")):
            if os.path.dirname(file) in own:
                continue
            subprocess.run([os.path.join(context.build, "bcai-gov"), "testnet",
                            "down", "--dir", os.path.dirname(file)],
                           check=False, capture_output=True)
    if os.environ.get("GUIDE_WRITE") and pause:
        # Another test may have written another chapter meanwhile.
        path.write_text(path.read_text("utf-8").replace(part, written),
                        "utf-8")
    elif reader.wrong:
        raise Failure("\n".join(reader.wrong))
