"""Node.js and the pinned npm packages, for tests."""

import os
import pathlib
import shutil
import subprocess

from lib.basics import Failure, Skip
from lib.context import SOURCE

# No tool may contact a registry or report its use.
OFFLINE = {"REDOCLY_TELEMETRY": "off", "REDOCLY_SUPPRESS_NOTIFICATIONS": "true",
           "REDOCLY_SUPPRESS_UPDATE_NOTICE": "true", "npm_config_offline": "true",
           "npm_config_audit": "false", "npm_config_update_notifier": "false"}


def run(folder: str | pathlib.Path, *words: object, **environment: str) -> str:
    """Run a program in `folder` and return its output. Fails unless it exits with 0."""
    done = subprocess.run([str(word) for word in words], cwd=folder, check=False, text=True,
                          stdin=subprocess.DEVNULL, capture_output=True,
                          env={**os.environ, **OFFLINE, **environment})
    if done.returncode:
        raise Failure(f"{words}: exit {done.returncode}: {done.stdout}{done.stderr}")
    return done.stdout


def require_node(major: int, minor: int = 0) -> None:
    found = run(SOURCE, "node", "--version").strip() if shutil.which("node") else "v0.0"
    if [int(part) for part in found[1:].split(".")[:2]] < [major, minor]:
        raise Skip(f"needs Node.js {major}.{minor} or later")


def packages(name: str) -> pathlib.Path:
    """The node_modules directory of scripts/NAME."""
    try:
        return pathlib.Path(run(SOURCE, SOURCE / "scripts/npm-packages", name).strip())
    except Failure as failure:
        raise Skip(str(failure).strip()) from None
