"""Options and fixtures of the process tests. See doc/internals/testing.md."""

import gc
import os
import pathlib
import shutil
import subprocess
import tempfile
import threading
import traceback

import pytest

from lib import isolation, processes, reporting, usage
from lib.basics import Failure
from lib.context import SOURCE, Context
from lib.listener import Listener

pytest.register_assert_rewrite("lib.stored_business")

SOAK_TIMEOUT_S = 7200 + 60 * int(os.environ.get("SOAK_CHAOS_MINUTES", "0"))
# Time for a test to clean up after its timeout, before it is killed.
CLEANUP_S = 120
COMPAT = SOURCE / "tests/compat"
# Directories whose tests are mostly short. They run last, so that a run does not
# end by waiting for one long test.
SHORT = ("cli", "governance", "http")
FAILED = pytest.StashKey[bool]()


def pytest_addoption(parser):
    add = parser.getgroup("bcai-gov").addoption
    add("--build", metavar="DIR",
        default=os.environ.get("BCAI_BUILD", SOURCE / "build"),
        help="build directory to test (default: $BCAI_BUILD, or ./build)")
    add("--soak", action="store_true", help="run many more rounds")
    add("--keep", action="store_true", help="keep the directories of failed tests")
    add("--results", metavar="FILE",
        help="append one TAP line per test to FILE, and write the log of each failed "
        "test to a file beside it")
    add("--runs", metavar="DIR", help="record each bcai-gov command line in DIR")


def pytest_configure(config):
    config.option.build = os.path.abspath(config.option.build)
    if hasattr(config, "workerinput") or config.option.collectonly or config.option.help:
        return
    if not os.path.exists(os.path.join(config.option.build, "bcai-govd")):
        raise pytest.UsageError(
            f"{config.option.build} has no bcai-govd; build it with `make check "
            "TESTS=`, or name another directory with --build=DIR")
    if config.option.results:
        config.pluginmanager.register(reporting.Results(config.option.results))
    fetch_tools(config.option.markexpr)


def fetch_tools(markers):
    """Fill the user's cache now, because a test has no network but its loopback.
    A test that needs a missing tool is skipped with the reason."""
    def run(script, *arguments):
        return subprocess.run([SOURCE / script, *arguments], stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, check=False).stdout.strip()
    run("scripts/npm-packages", "axe")
    if markers != "quick":
        run("scripts/prometheus")
        slow = () if "not slow" in markers else ("ethereumjs", "hardhat", "openapi", "web")
        for name in ("wallet", *slow):
            run("scripts/npm-packages", name)
    if not os.environ.get("BCAI_GOV_EVM_BIN") and (evm := run("contracts/packages")):
        os.environ["BCAI_GOV_EVM_BIN"] = os.path.join(evm, "bin")


def pytest_report_header(config):
    loopback = "private" if isolation.can_isolate() else \
        "shared (this user cannot create network namespaces)"
    return [f"build: {config.option.build}", f"loopback: {loopback}"]


def pytest_ignore_collect(collection_path, config):
    """Skip the modules that lack a rare marker, because every worker imports all others."""
    marker = config.option.markexpr
    if marker in ("quick", "core", "root") and collection_path.match("test_*.py") and \
            collection_path.resolve().parent != COMPAT:
        return f"mark.{marker}" not in collection_path.read_text("utf-8") or None
    return None


def pytest_generate_tests(metafunc):
    if metafunc.definition.get_closest_marker("both_protocols"):
        metafunc.parametrize("context", ["http1", pytest.param("http2", marks=pytest.mark.slow)],
                             indirect=True)


def pytest_collection_finish():
    # Otherwise the garbage collector of each forked test copies pytest's memory.
    gc.freeze()


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    # The end-to-end tests with an explicit `quick` marker are long, so they start first.
    items.sort(key=lambda item: (item.path.parent.name in SHORT,
                                 not item.get_closest_marker("quick")))
    for item in items:
        if item.path.resolve().parent == COMPAT and not any(
                item.get_closest_marker(part) for part in ("slow", "critical")):
            item.add_marker(pytest.mark.quick)
        if item.get_closest_marker("root"):
            item.add_marker(pytest.mark.slow)
            item.add_marker(pytest.mark.skipif(
                os.geteuid() != 0, reason="needs root"))
        if config.option.soak:
            item.add_marker(pytest.mark.timeout(SOAK_TIMEOUT_S), append=False)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item):
    report = (yield).get_result()
    if report.failed:
        item.stash[FAILED] = True
    # The check of options must not be waived merely because the user is not root.
    if report.skipped and item.config.option.runs and not item.get_closest_marker("root") and \
            item.path.is_relative_to(SOURCE / "tests/daemon"):
        usage.note_skip(pathlib.Path(item.config.option.runs))


@pytest.fixture
def sandbox(request):
    """A temporary directory, a private loopback and a session. Fails the test if
    one of its threads raised an exception. No process survives the test."""
    marker = request.node.get_closest_marker("timeout")
    timeout_s = float(marker.args[0] if marker else request.config.getini("timeout"))
    isolation.isolate()
    # Not tmp_path: the path of a Unix socket is limited to 108 bytes.
    folder = tempfile.mkdtemp(prefix="bcai-net-")
    isolation.abort_when_abandoned(folder, timeout_s + CLEANUP_S)
    errors = []
    threading.excepthook = lambda failure: errors.append(
        "".join(traceback.format_exception(failure.exc_value)))
    yield folder
    processes.kill_descendants()
    request.node.user_properties.append(("cpu_s", round(sum(os.times()[:4]), 1)))
    if request.config.option.keep and (errors or FAILED in request.node.stash):
        print(f"kept: {folder}")
    else:
        shutil.rmtree(folder, ignore_errors=True)
    if errors:
        raise Failure("a thread failed: " + "\n".join(errors))


@pytest.fixture
def sanitizer_reports(sandbox, monkeypatch):
    """Fail on any sanitizer report, whatever exit code the test expected."""
    # Tests preload libraries, which AddressSanitizer refuses by default.
    monkeypatch.setenv("ASAN_OPTIONS",
                       f"log_path={sandbox}/sanitizer:verify_asan_link_order=0:exitcode=99")
    monkeypatch.setenv("UBSAN_OPTIONS", "print_stacktrace=1:exitcode=99")
    yield
    reports = [path.read_text(errors="replace")
               for path in pathlib.Path(sandbox).glob("sanitizer.*")]
    if reports:
        raise Failure("\n".join(reports))


@pytest.fixture
def recorded_commands(request, sandbox, monkeypatch):
    """Record the test's bcai-gov command lines for the check of option coverage."""
    monkeypatch.setattr(subprocess, "Popen", usage.Recorded)
    yield
    if request.config.option.runs:
        usage.save_runs(sandbox, pathlib.Path(
            request.config.option.runs, reporting.file_name(request.node.nodeid)))


@pytest.fixture
def context(request, sandbox, sanitizer_reports, recorded_commands):
    """Networks that end with the test. Fails the test if a process exited
    unexpectedly or is still running."""
    Listener.uses_http2 = getattr(request, "param", None) == "http2"
    context = Context(request.config.option.build, sandbox, request.config.option.soak,
                      tls=Listener.uses_http2)
    yield context
    try:
        context.close()
    except Failure:
        request.node.stash[FAILED] = True
        raise
    finally:
        if FAILED in request.node.stash:
            context.print_logs()
