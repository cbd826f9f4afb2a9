"""Driver for the web app that finds buttons and fields by their visible text,
as a member does."""

import os

from lib.basics import Failure
from lib.browser import DESKTOP, PHONE, Browser

DAY_S = 86400
# Markup, script, a formula and right-to-left text, short enough for a name.
HOSTILE = '=1<img src=x onerror=pwn()>"<script>pwn()</script> שלום!'
# HOSTILE followed by Unicode marks that end a bidirectional isolate and reverse
# the text after it.
REVERSING = HOSTILE + "\u2069\u202e"
NOT_FOR_MEMBERS = r"\b(micro-tokens|nonce|options marked|undefined|null|NaN)\b|\[object|\{\w+\}"
WARNING = "Warning: verification failed"
# Voting opens immediately and lasts until the test advances the clock. The
# period is 19.5 hours, so that pages show "19 hours" however slow the machine
# is.
PARAMS = [f"{kind}.{rule}" for kind in ("standard", "constitutional", "parameter",
                                        "emergency", "technical")
          for rule in ("delay_ms=0", "voting_ms=70200000", "timelock_ms=0")] + [
    "proposal.max_open=16", "draft.expiry_ms=2592000000", "epoch.length_ms=86400000",
    "checkpoint.ms=50"]

FIND = """const [css, words] = arguments;
return document.querySelector("main[aria-busy=false]") &&
    [...document.querySelectorAll(css)].find((each) => each.checkVisibility() &&
        each.innerText.trim().startsWith(words));"""
FLAWS = """const main = document.querySelector("main");
const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
const flaws = document.body.innerText.match(new RegExp(args[1], "gi")) ?? [];
while (walker.nextNode()) {
    const { data, parentElement } = walker.currentNode;
    if (!parentElement.closest("textarea") && (/[\\u202e\\u2069]/.test(data) ||
            data.includes("שלום") && !parentElement.closest("bdi, [dir], .prose p")))
        flaws.push(`not isolated: ${data}`);
}
if (main.querySelector("img, script, a[href^=javascript]"))
    flaws.push("text became markup");
if (document.documentElement.scrollWidth > args[0])
    flaws.push("wider than the screen");
return flaws;"""
# Simulates a dishonest node: `lies[METHOD]` alters the responses to METHOD, and
# `asked` records the methods that the page called.
LIAR = """window.lies = {}; window.asked = [];
const honest = window.fetch;
async function alterBatch(url, options) {
    const methods = JSON.parse(options.body).calls.map(({ method }) => method);
    asked.push(...methods);
    const response = await honest(url, options);
    if (!methods.some((method) => lies[method]) || !response.ok)
        return response;
    const { responses } = await response.json();
    for (const [i, each] of responses.entries())
        try {
            if (each?.result) each.result = await lies[methods[i]]?.(each.result) ?? each.result;
        } catch {
            each.error = { data: { name: "unreachable" } };
        }
    return Response.json({ responses });
}
window.fetch = async (url, options) => {
    const method = /api\\/([\\w.]+)/.exec(url)?.[1];
    if (method === "batch")
        return alterBatch(url, options);
    asked.push(method);
    const response = await honest(url, options);
    if (!lies[method] || !response.ok)
        return response;
    const answer = await response.json();
    return Response.json(await lies[method](answer) ?? answer);
};"""


def run(net, *words, **options):
    return net.nodes[0].cli(*map(str, words), expect=0, **options).data


def account(net, name):
    return run(net, "key", "show", name)["public_key"]


def open_vote(net, author, title, *words):
    number = run(net, "proposal", "submit", "--as", author, "--title", title,
                 *words)["proposal"]
    net.wait_state(number, "voting")
    return number


class App(Browser):
    def __init__(self, context, net, size=PHONE, full=False):
        super().__init__(context, size=size, dark=size == DESKTOP, full=full)
        self.net = net
        self.size = size
        self.url = net.up["nodes"][-1]["http"]
        self.timezone("Europe/Berlin")
        self.before_pages(LIAR)

    def __exit__(self, kind, error, traceback):
        try:
            if isinstance(error, Failure):
                print(self.run("return document.body.textContent.slice(0, 2000)"))
                print(self.run("return [...document.querySelectorAll('.notice.bad')]"
                               ".map((each) => each.textContent)"))
        finally:
            super().__exit__(kind, error, traceback)

    def go(self, path):
        """Open a path, or the path of a link, on the server that this browser
        uses."""
        url = f"{self.url}/#{path.split('#')[-1]}"
        self.run("document.querySelector('gov-page')?.remove()")
        if url == self.driver.current_url:
            self.run("dispatchEvent(new Event('hashchange'))")
        else:
            self.open(url)
        self.find("main[aria-busy=false] h1")

    def named(self, css, words):
        return self.wait(f"{css} {words!r} is shown",
                         lambda: self.driver.execute_script(FIND, css, words))

    def press(self, words, within="main"):
        def pressed():
            element = self.named(f"{within} :is(button, a, summary, label)", words)
            self.run("args[0].scrollIntoView({ block: 'center' })", element)
            element.click()
            return True
        self.wait(f"{words!r} is pressed", pressed)

    def labelled(self, label, within="main"):
        return "#" + self.wait(f"the field of {label!r} is known", lambda: self.named(
            f"{within} label", label).get_dom_attribute("for"))

    def enter(self, label, text, within="main"):
        """Until a field has the focus, a refresh can replace it and change its id."""
        def entered():
            self.type_into(self.shown(self.labelled(label, within)), text)
            return True
        self.wait(f"{label!r} is entered", entered)

    def choose(self, label, value, within="main"):
        """Set a select or date field by script, because WebDriver cannot
        operate the native pickers."""
        def chosen():
            return self.run("""const field = document.querySelector(args[0]);
                if (!field) return false;
                field.value = args[1];
                for (const type of ["input", "change"])
                    field.dispatchEvent(new Event(type, { bubbles: true }));
                return true;""", self.labelled(label, within), value)
        self.wait(f"{label!r} is chosen", chosen)

    def pick(self, label, name, within="main"):
        self.enter(label, name, within)
        self.press(name, ".matches")

    def value(self, css):
        return self.find(css).get_property("value")

    def says(self, *texts):
        for text in texts:
            self.wait_text(text, "main[aria-busy=false]")

    def lacks(self, text):
        if text in self.text("main"):
            raise Failure(f"{self.driver.current_url} shows {text!r}")

    def lie(self, method=None, change=""):
        """Alter the responses to `method` with the script `change`. Responses
        to all other methods are unaltered from now on."""
        self.run(f"window.lies = {{ [args[0]]: async (answer) => {{ {change} }} }}", method)

    def refuses(self, button, words=WARNING):
        """Check that pressing `button` shows `words` and submits no
        transaction, then stop altering responses."""
        self.run("asked.length = 0")
        self.press(button)
        self.says(words)
        if self.run("return asked.includes('tx.submit')"):
            raise Failure(f"{button!r} sent a transaction")
        self.lie()

    def keys(self, *keys):
        self.selenium.webdriver.ActionChains(self.driver).send_keys(*keys).perform()

    def tab_to(self, css):
        self.find(css)
        for _ in range(30):
            self.keys("\t")
            if self.run("return document.activeElement.matches(args[0])", css):
                return
        raise Failure(f"the keyboard does not reach {css}")

    def sign_in(self, name, path=None, passphrase=""):
        self.go("/me/sign-in?file")
        self.press("Other ways")
        self.enter("Key file", path or os.path.join(self.net.keys, f"{name}.key"))
        self.enter("Passphrase", passphrase, "#open")
        self.press("Open key file")
        # The header may have had this name before.
        self.wait("the key file is open", lambda: self.run("return !document.querySelector('form#open')"))
        self.wait_text(name, "#me")

    def vote(self, choice):
        self.press(choice, ".choices")
        self.press("Cast my vote")

    def details(self, *texts):
        """Wait for `texts` on the details page of the ballot that is shown."""
        self.press("Details", ".ballot-view")
        self.says("Back to the ballot", *texts)

    def become(self, size):
        """Switch to a phone in light mode or a desktop in dark mode."""
        self.resize(size)
        self.media(dark=size == DESKTOP)

    def inspect(self, name, size):
        name += "-phone" if size == PHONE else "-desktop"
        flaws = self.run("scrollTo(0, 0);" + FLAWS, size[0], NOT_FOR_MEMBERS)
        if flaws:
            raise Failure(f"{name}: {flaws}")
        # In a full-page screenshot, the fixed tab bar would cover the middle of
        # the page.
        self.run("if (window.tabs) tabs.style.position = args[0];"
                 "document.body.style.position = 'relative'", "absolute" if size == PHONE else "")
        self.axe()
        if self.context.soak:
            self.screenshot(name)
        self.run("if (window.tabs) tabs.style.position = ''")

    def look(self, name, *texts, both=False):
        """Wait for `texts` and check the page. With `both`, repeat this on the other
        device size. A soak test always does so, and takes screenshots."""
        self.says(*texts)
        self.inspect(name, self.size)
        if both or self.context.soak:
            other = DESKTOP if self.size == PHONE else PHONE
            self.become(other)
            self.inspect(name, other)
            self.become(self.size)
