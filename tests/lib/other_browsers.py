"""Drivers for the web app in Firefox and WebKitGTK. They lack Chromium's DevTools
protocol, so they emulate no device and observe the page with an injected script."""

import contextlib
import json
import os
import pathlib
import signal
import socket
import subprocess
import tempfile

from lib import processes
from lib.app import App
from lib.basics import wait_until
from lib.browser import DESKTOP, WAIT_S, find_program, import_selenium

# Records errors and downloads. A real download would open a dialogue in WebKitGTK.
OBSERVER = """if (window.saved) return;
window.saved = [];
const complain = (text) => sessionStorage.complaints =
    `${sessionStorage.complaints ?? ""}${text}\\n`;
addEventListener("error", (event) => complain(event.message));
addEventListener("unhandledrejection", (event) => complain(event.reason));
addEventListener("securitypolicyviolation", (event) => complain(event.violatedDirective));
const blobs = new Map(), { createObjectURL } = URL;
URL.createObjectURL = (blob) => {
    const url = createObjectURL(blob);
    blobs.set(url, blob);
    return url;
};
HTMLAnchorElement.prototype.click = function () {
    if (this.download) saved.push([this.download, blobs.get(this.href)]);
    else HTMLElement.prototype.click.call(this);
};"""
TAKE_DOWNLOAD = """const at = saved.findIndex(([name]) => name.endsWith(args[0]));
if (at < 0) return null;
const [[name, blob]] = saved.splice(at, 1);
return [name, [...new Uint8Array(await blob.arrayBuffer())]];"""


class OtherApp(App):
    """The app in a browser whose subclass provides `start`."""

    def __init__(self, context, net):
        self.context, self.net, self.size = context, net, DESKTOP
        self.url = net.up["nodes"][-1]["http"]
        self.selenium = import_selenium()
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="browser", dir=context.folder))
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(self.folder),
                            "LC_ALL": "C.UTF-8", "NO_AT_BRIDGE": "1"}
        self.origins = set()
        self.older = {process.pid for process in processes.left_behind()}
        self.driver = self.start()
        self.driver.set_script_timeout(3 * WAIT_S)

    def spawn(self, *words, **options):
        with open(self.folder / "log", "a", encoding="utf-8") as log:
            return subprocess.Popen(words, env=self.environment, stdin=subprocess.DEVNULL,
                                    stderr=log, **{"stdout": log, **options})

    def close(self):
        """Kill the browser and its helpers, which become children of this process."""
        while started := [process for process in processes.left_behind()
                          if process.pid not in self.older]:
            processes.end(started, signal.SIGKILL, WAIT_S)

    def open(self, url):
        super().open(url)
        self.run(OBSERVER)

    def reload(self):
        self.driver.refresh()
        self.run(OBSERVER)

    def type_into(self, field, text):
        if field.get_dom_attribute("type") != "file":
            field.clear()
        if text:
            field.send_keys(str(text))

    def download(self, suffix):
        name, content = self.wait(f"a {suffix} file is saved",
                                  lambda: self.run(TAKE_DOWNLOAD, suffix))
        path = pathlib.Path(tempfile.mkdtemp(dir=self.folder), name)
        path.write_bytes(bytes(content))
        return path

    def screenshot(self, name):
        path = pathlib.Path(self.context.build, "screenshots", f"{name}.png")
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(self.driver.get_screenshot_as_png())
        return path

    def complaints(self):
        return self.run("return sessionStorage.complaints ?? ''").splitlines()

    def remote(self, executor, options):
        webdriver = self.selenium.webdriver
        return webdriver.Remote(executor, options=options,
                                file_detector=webdriver.remote.file_detector.UselessFileDetector())


class Marionette:
    """A command executor for Selenium that uses Firefox's own remote protocol, because
    Debian has no geckodriver. A message is its length, a colon and a JSON array."""

    COMMANDS = {
        "newSession": "NewSession", "setTimeouts": "SetTimeouts", "get": "Navigate",
        "refresh": "Refresh", "getCurrentUrl": "GetCurrentURL", "screenshot": "TakeScreenshot",
        "w3cExecuteScript": "ExecuteScript", "w3cExecuteScriptAsync": "ExecuteAsyncScript",
        "clickElement": "ElementClick", "clearElement": "ElementClear",
        "sendKeysToElement": "ElementSendKeys", "isElementEnabled": "IsElementEnabled",
        "getElementAttribute": "GetElementAttribute", "getElementProperty": "GetElementProperty"}

    def __init__(self, port):
        self.stream = socket.create_connection(("127.0.0.1", port), 4 * WAIT_S).makefile("rwb")
        self.receive()

    def receive(self):
        length = b""
        while (byte := self.stream.read(1)).isdigit():
            length += byte
        return json.loads(self.stream.read(int(length)))

    def execute(self, command, params):
        params = {name: value for name, value in params.items()
                  if name not in ("sessionId", "capabilities")}
        if command == "newSession":
            params["acceptInsecureCerts"] = True
        message = json.dumps([0, 1, f"WebDriver:{self.COMMANDS[command]}", params]).encode()
        self.stream.write(b"%d:%s" % (len(message), message))
        self.stream.flush()
        _, _, error, result = self.receive()
        if error:
            return {"status": error["error"], "value": error}
        return {"value": result if command == "newSession" else (result or {}).get("value")}


class Firefox(OtherApp):
    # Marionette turns off most background traffic, and the proxy has no listener.
    PREFERENCES = {"marionette.port": 0, "network.proxy.type": 1,
                   "network.proxy.socks": "127.0.0.1", "network.proxy.socks_port": 1,
                   "network.proxy.socks5_remote_dns": True, "network.proxy.failover_direct": False,
                   "network.proxy.allow_bypass": False, "intl.accept_languages": "en",
                   "dom.ipc.processPrelaunch.enabled": False, "fission.autostart": False}

    def start(self):
        (self.folder / "user.js").write_text("".join(
            f'user_pref("{name}", {json.dumps(value)});\n'
            for name, value in self.PREFERENCES.items()), "utf-8")
        self.spawn(find_program("firefox-esr"), "--headless", "--marionette", "--no-remote",
                   "--profile", self.folder)
        path = self.folder / "MarionetteActivePort"
        port = wait_until("Firefox listens", 3 * WAIT_S,
                          lambda: path.exists() and path.read_text("ascii"))
        return self.remote(Marionette(int(port)), self.selenium.webdriver.FirefoxOptions())


class WebKit(OtherApp):
    def start(self):
        driver = find_program("WebKitWebDriver")
        screen = self.spawn(find_program("Xvfb"), "-displayfd", "1", "-nolisten", "tcp",
                            "-nolisten", "unix", "-screen", "0", "1280x1024x24",
                            stdout=subprocess.PIPE, text=True)
        self.environment |= {"DISPLAY": f":{screen.stdout.readline().strip()}",
                             "WEBKIT_DISABLE_COMPOSITING_MODE": "1"}
        port = self.selenium.webdriver.common.utils.free_port()
        self.spawn(driver, f"--port={port}")

        def listens():
            with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", port)):
                return True
        wait_until("WebKitWebDriver listens", WAIT_S, listens)
        options = self.selenium.webdriver.WebKitGTKOptions()
        options.ignore_local_proxy_environment_variables()
        options.binary_location = str(next(
            pathlib.Path("/usr/lib").glob("*/webkit2gtk-4.*/MiniBrowser")))
        options.accept_insecure_certs = True
        options.add_argument("--automation")
        return self.remote(f"http://127.0.0.1:{port}", options)
