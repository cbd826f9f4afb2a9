"""The programs of an earlier release, built from the repository's history."""

import fcntl
import os
import pathlib
import shutil
import subprocess
import tempfile

from lib.basics import Failure, Skip

FIRST = "f22af8d85a777e9cfc8e1f1d85f97d8cb5c64add"
PREVIOUS = "b3376c41a4c5df7ae57fcf355216adc3e26084a1"
PROGRAMS = ["bcai-gov", "bcai-govd"]

# Run git at the top level, because in a subdirectory (such as an unpacked
# tarball) it archives only that directory.
BUILD = """git -C "$(git -C "$1" rev-parse --show-toplevel)" archive "$2" | tar -x
autoreconf -i
./configure --disable-dependency-tracking CFLAGS=-O0
echo 'generated: $(BUILT_SOURCES)' | make -f Makefile -f - generated
make -j"$(nproc)" bcai-gov bcai-govd"""


def build(source, commit, folder):
    if not shutil.which("git") or subprocess.run(
            ["git", "-C", source, "cat-file", "-e", commit], check=False,
            capture_output=True).returncode:
        raise Skip(f"these sources come without the commit {commit[:7]}, "
                   "as a tarball or a shallow clone does")
    with tempfile.TemporaryDirectory(dir=folder.parent) as work:
        done = subprocess.run(
            ["bash", "-e", "-o", "pipefail", "-c", BUILD, "-", source, commit],
            cwd=work, check=False, capture_output=True, text=True)
        if done.returncode:
            raise Failure(f"{commit[:7]} does not build: {done.stderr[-2000:]}")
        made = pathlib.Path(work, "made")
        made.mkdir()
        for name in PROGRAMS:
            shutil.copy(os.path.join(work, name), made)
        made.rename(folder)


def programs(context, commit=FIRST):
    """The directory of the programs, in the user's cache. The first call builds
    them."""
    cache = os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache"
    folder = pathlib.Path(cache, "bcai-gov", f"release-{commit}")
    folder.parent.mkdir(parents=True, exist_ok=True)
    with open(f"{folder}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not folder.exists():
            build(context.source, commit, folder)
    return str(folder)
