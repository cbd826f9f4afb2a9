"""Headless Chromium with a separate profile, driven through Selenium.

Leaving the `with` block fails the test if a page logged an error, violated
its content security policy, or sent a request to an origin that the test did
not open."""

import base64
import functools
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import urllib.parse

from lib import processes
from lib.basics import Failure, Skip, wait_until

PHONE = (375, 740)
DESKTOP = (1280, 800)
# Resolves to loopback but, unlike localhost, is not a secure context.
PLAIN_HOST = "vote.test"
WAIT_S = 60
FLAGS = [
    "--headless", "--disable-gpu", "--disable-quic", "--no-first-run",
    "--disable-background-networking", "--disable-component-update",
    "--disable-sync", "--disable-extensions", "--disable-dev-shm-usage",
    "--no-proxy-server", "--hide-scrollbars", "--disable-software-rasterizer",
    # Chromium's built-in pages, which account for much of its start-up time.
    "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,"
    "PreloadTopChromeWebUI,InitialWebUI,SpareRendererForSitePerProcess",
    f"--host-resolver-rules=MAP {PLAIN_HOST} 127.0.0.1, MAP * ~NOTFOUND, "
    "EXCLUDE 127.0.0.1, EXCLUDE localhost"]
START_BLANK = {"session.restore_on_startup": 4,
               "session.startup_urls": ["about:blank"]}
# Chromium logs every error response from a node, although the pages expect and
# handle them.
REFUSAL = r"/(api/\S+|site\.json) - Failed to load resource: .* status of (?!500)"
SHOWN = """return [...document.querySelectorAll(arguments[0])].find((each) =>
    (each.closest("select") ?? each).checkVisibility({ visibilityProperty: true }));"""
RUN = """const args = [...arguments], done = args.pop();
(async () => { %s })().then(
    (value) => done(JSON.stringify({ value }, (_, each) =>
        typeof each === "bigint" ? String(each) : each)),
    (error) => done(JSON.stringify({ error: `${error}\\n${error.stack}` })));"""


def import_selenium():
    try:
        import selenium.webdriver
    except ImportError as error:
        raise Skip(f"{error}; scripts/bootstrap --tests installs it") from None
    return selenium


def find_program(name):
    path = shutil.which(name)
    if not path:
        raise Skip(f"{name} is missing; scripts/bootstrap --tests installs it")
    return path


@functools.cache
def axe_source(project):
    """Return the axe-core script. If it is unavailable, print the reason once
    and return None."""
    done = subprocess.run([project / "scripts/npm-packages", "axe"],
                          capture_output=True, text=True)
    if done.returncode:
        print(f"axe is skipped: {done.stderr.strip()}")
        return None
    return pathlib.Path(done.stdout.strip(),
                        "axe-core/axe.min.js").read_text("utf-8")


def origin_of(url):
    parts = urllib.parse.urlsplit(url)
    return f"{parts.scheme}://{parts.netloc}"


class Browser:
    running = 0
    counts_lines = False

    def __init__(self, context, size=PHONE, dark=False, lang="en", full=False):
        """Start Chromium's headless shell, or with `full` the whole browser. The shell
        has the same engine and uses less CPU time, but has no notifications."""
        pathlib.Path(context.build, "screenshots").mkdir(exist_ok=True)
        self.context = context
        self.selenium = import_selenium()
        self.folder = pathlib.Path(
            tempfile.mkdtemp(prefix="browser", dir=context.folder))
        self.downloads = self.folder / "downloads"
        self.downloads.mkdir()
        self.origins = set()
        self.allowed = [REFUSAL]
        self.driver = self.start(full)
        Browser.running += 1
        self.driver.set_script_timeout(3 * WAIT_S)
        self.devtools("Browser.setDownloadBehavior", behavior="allow",
                      downloadPath=str(self.downloads))
        self.resize(size)
        self.media(dark=dark)
        self.language(lang)

    def start(self, full):
        webdriver = self.selenium.webdriver
        options = webdriver.ChromeOptions()
        if full:
            options.binary_location = find_program("chromium")
        else:
            options.binary_location = find_program("chromium-headless-shell")
            options.set_capability("browserName", "chrome-headless-shell")
        options.accept_insecure_certs = True
        options.add_experimental_option("prefs", START_BLANK)
        options.ignore_local_proxy_environment_variables()
        for flag in [*FLAGS, f"--user-data-dir={self.folder}/profile"]:
            options.add_argument(flag)
        if os.geteuid() == 0:
            options.add_argument("--no-sandbox")
        options.set_capability("goog:loggingPrefs",
                               {"browser": "ALL", "performance": "ALL"})
        service = webdriver.chrome.service.Service(
            find_program("chromedriver"), service_args=[
                f"--log-path={self.folder}/driver.log", "--log-level=WARNING"],
            env={**os.environ, "XDG_CONFIG_HOME": str(self.folder)})
        return webdriver.Chrome(service=service, options=options)

    def __enter__(self):
        return self

    def __exit__(self, _kind, error, _traceback):
        try:
            if not error:
                self.check()
            elif not isinstance(error, Skip):
                print(*self.complaints(), sep="\n")
                print(self.screenshot(f"failed-{self.folder.name}"))
        finally:
            self.close()

    def close(self):
        """Quit the browser and wait for its helper processes. They briefly
        outlive it and become children of this process. Their exit status is
        ignored."""
        try:
            self.save_coverage()
        finally:
            self.driver.quit()
        Browser.running -= 1
        if not Browser.running:
            wait_until("the browser has ended", WAIT_S, lambda: not [
                process for process in processes.left_behind()
                if process.name.startswith("chrom") and process.runs()])

    def devtools(self, command, **params):
        return self.driver.execute_cdp_cmd(command, params)

    # --- Line coverage, for scripts/web-coverage

    def start_coverage(self) -> None:
        """If $NODE_V8_COVERAGE is set, count the executed code of the scripts that the
        current page loads from now on."""
        if os.environ.get("NODE_V8_COVERAGE"):
            self.devtools("Profiler.enable")
            self.devtools("Profiler.startPreciseCoverage", callCount=True, detailed=True)
            self.counts_lines = True

    def save_coverage(self) -> None:
        """Write the counters as Node.js does, and stop counting."""
        if not self.counts_lines:
            return
        self.counts_lines = False
        with tempfile.NamedTemporaryFile("w", suffix=".json", delete=False,
                                         dir=os.environ["NODE_V8_COVERAGE"]) as file:
            json.dump(self.devtools("Profiler.takePreciseCoverage"), file)
        self.devtools("Profiler.stopPreciseCoverage")

    # --- Device emulation

    def resize(self, size):
        self.devtools("Emulation.setDeviceMetricsOverride", width=size[0],
                      height=size[1], deviceScaleFactor=1, mobile=size[0] < 600)

    def media(self, dark=False, printed=False):
        self.devtools(
            "Emulation.setEmulatedMedia", media="print" if printed else "",
            features=[{"name": "prefers-color-scheme",
                       "value": "dark" if dark else "light"}])

    def language(self, lang):
        agent = self.devtools("Browser.getVersion")["userAgent"]
        self.devtools("Emulation.setUserAgentOverride", userAgent=agent,
                      acceptLanguage=lang)

    def timezone(self, name):
        self.devtools("Emulation.setTimezoneOverride", timezoneId=name)

    def before_pages(self, script):
        """Run `script` before the scripts of every page that is opened from now
        on."""
        self.devtools("Page.addScriptToEvaluateOnNewDocument", source=script)

    def wipe(self):
        """Leave the page and clear all data that pages have stored."""
        self.run("sessionStorage.clear()")
        self.driver.get("about:blank")
        for origin in self.origins:
            self.devtools("Storage.clearDataForOrigin", origin=origin,
                          storageTypes="all")

    # --- User actions

    def open(self, url):
        self.save_coverage()
        self.origins.add(origin_of(url))
        self.driver.get(url)

    def wait(self, what, test):
        """Poll `test` until it succeeds. A stale or covered element causes a
        retry, because pages may replace their elements at any time."""
        errors = self.selenium.common.exceptions

        def attempt():
            try:
                return test()
            except (errors.StaleElementReferenceException,
                    errors.ElementClickInterceptedException,
                    errors.ElementNotInteractableException) as error:
                raise Failure(error.msg) from None
        return wait_until(what, WAIT_S, attempt, 0.25)

    def shown(self, css):
        """Selenium's is_displayed would send a large script for each element."""
        element = self.driver.execute_script(SHOWN, css)
        if not element:
            raise Failure(f"{css} is not shown")
        return element

    def find(self, css):
        return self.wait(f"{css} is shown", lambda: self.shown(css))

    def click(self, css):
        def clicked():
            element = self.shown(css)
            if not element.is_enabled():
                return False
            element.click()
            return True
        self.wait(f"{css} can be clicked", clicked)

    def type(self, css, text):
        """Replace the content of a field with `text`. For a file field, `text`
        is a path."""
        self.type_into(self.find(css), text)

    def type_into(self, field, text):
        if field.get_dom_attribute("type") == "file":
            field.send_keys(str(text))
            return
        field.clear()
        # send_keys cannot type characters beyond U+FFFF.
        self.run("args[0].focus()", field)
        self.devtools("Input.insertText", text=text)

    def text(self, css="body"):
        """The list lets an empty text end the wait."""
        return self.wait(f"{css} is shown", lambda: self.run("return [args[0].innerText]", self.shown(css)))[0]

    def wait_text(self, text, css="body"):
        def says():
            found = self.run("""return [...document.querySelectorAll(args[0])]
                .map((element) => element.innerText).join("\\n")""", css)
            if text not in found:
                raise Failure(f"it shows {found!r}")
            return found
        return self.wait(f"{css} shows {text!r}", says)

    def run(self, body, *args):
        """Run `body` in the page as an async function of `args`. The result is
        returned through JSON, with each bigint as a string."""
        answer = json.loads(self.driver.execute_async_script(RUN % body, *args))
        if "error" in answer:
            raise Failure(f"in the browser: {answer['error']}")
        return answer.get("value")

    def download(self, suffix):
        """Wait for the next downloaded file, move it to a new directory and
        return its path."""
        path = self.wait(f"a {suffix} file is saved", lambda: next(
            (path for path in self.downloads.glob(f"*{suffix}")
             if path.stat().st_size), None))
        return path.rename(
            pathlib.Path(tempfile.mkdtemp(dir=self.folder), path.name))

    # --- Checks

    def screenshot(self, name):
        """Save a full-page screenshot in the build directory and return its
        path."""
        path = pathlib.Path(self.context.build, "screenshots", f"{name}.png")
        path.parent.mkdir(exist_ok=True)
        page = self.devtools("Page.getLayoutMetrics")["cssContentSize"]
        path.write_bytes(base64.b64decode(self.devtools(
            "Page.captureScreenshot", captureBeyondViewport=True, optimizeForSpeed=True,
            clip={**page, "scale": 1})["data"]))
        return path

    def axe(self):
        """Fail if axe finds an accessibility violation on the current page."""
        source = axe_source(self.context.source)
        if not source:
            return
        if not self.run("return 'axe' in window"):
            self.devtools("Runtime.evaluate", expression=source)
        found = self.run("""
            const { violations } = await axe.run({ preload: false,
                resultTypes: ["violations"],
                rules: { "target-size": { enabled: true } } });
            return violations.flatMap(({ id, nodes }) => nodes.map((node) =>
                `${id}: ${node.html}: ${node.failureSummary}`));""")
        if found:
            raise Failure("\n".join([f"axe, at {self.driver.current_url}:",
                                     *found]))

    def allow(self, pattern):
        """Ignore console errors that match `pattern` from now on."""
        self.allowed.append(pattern)

    def requests(self):
        for entry in self.driver.get_log("performance"):
            event = json.loads(entry["message"])["message"]
            if event["method"] == "Network.requestWillBeSent":
                yield event["params"]["request"]["url"]
            elif event["method"] == "Network.webSocketCreated":
                yield event["params"]["url"]

    def complaints(self):
        """Return the console errors and foreign requests since the last call.
        Violations of the content security policy appear as console
        errors."""
        errors = [entry["message"] for entry in self.driver.get_log("browser")
                  if entry["level"] == "SEVERE"]
        return [f"console: {error}" for error in errors if not any(
            re.search(pattern, error) for pattern in self.allowed)] + \
            [f"foreign request: {url}" for url in self.requests()
             if url.startswith(("http", "ws")) and
             origin_of(url) not in self.origins]

    def check(self):
        complaints = self.complaints()
        if complaints:
            raise Failure("\n".join(complaints))
