"""Foundry's `cast` as an independent encoder."""

import subprocess

from lib.anvil import find_program


def cast(*words):
    done = subprocess.run([find_program("cast"), *map(str, words)],
                          capture_output=True, text=True, timeout=60,
                          stdin=subprocess.DEVNULL, check=False)
    assert done.returncode == 0, f"cast {words}: {done.stderr}"
    return done.stdout.strip()
