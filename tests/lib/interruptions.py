"""A user of the web app who is interrupted by reloads, lost responses and changes of mind.

A task consists of stages: a form, an optional preview, and a button that makes one or more writes. A write is a
transaction or a change to the roster. The user repeats a stage until the page shows that it is done, or refuses
it as a repetition. A warning does not stop this user."""

import dataclasses
import random
from collections.abc import Callable
from typing import Any

from lib.app import App
from lib.basics import Failure

# The fates of a write that has reached the node:
# - retry: its response is lost, and the app carries on.
# - timeout: its response is lost, the app gives up, and the user edits the form.
# - reload: the page is reloaded in place of the response.
# - edit: the same, and the user then edits the form.
# - late: the page is reloaded during the next request.
FATES = ("retry", "timeout", "reload", "edit", "late")
REPEATED = ("An earlier request of yours has gone through", "has already been created", "latest input was not used")
ATTEMPTS_MAX = 12
WORDS = ("Roof", "Kayak", "Zoë", "Fête", "Shed", "Größe", "Pier", "Niño")

# `cut` names the interruption for which the page is waiting. The plan is in sessionStorage, to outlast reloads.
NETWORK = """(() => {
const deliver = window.fetch, never = new Promise(() => {}), lost = new TypeError("Failed to fetch");
const stop = (fate) => ((window.cut = fate), never);
window.fetch = async (url, options) => {
    if (!/\\/(api\\/(?!events)|people)/.test(url)) return deliver(url, options);
    if (window.cut && window.cut !== "timeout") return never;
    if (window.isLate) return stop("late");
    const plan = JSON.parse(sessionStorage.getItem("interruptions"));
    if (!plan || !/tx\\.submit|people\\?challenge/.test(url) || plan.seen.includes(options.body)) {
        const response = await deliver(url, options);
        if (!window.losesRead) return response;
        window.losesRead = false;
        throw lost;
    }
    const save = () => sessionStorage.setItem("interruptions", JSON.stringify(plan));
    plan.isHeld = plan.holds && !plan.isHeld;
    if (plan.isHeld) return save(), stop("unsent");
    const fate = plan.fates[(plan.seen.push(options.body) - 1) % plan.fates.length];
    save();
    const response = await deliver(url, options);
    await response.clone().text();
    if (fate === "retry") throw lost;
    if (fate === "late") return (window.isLate = true), response;
    if (fate !== "timeout") return stop(fate);
    window.cut = fate;
    // This error leaves the outcome unknown, like a timeout, but needs no wait.
    return Response.json({ error: { data: { name: "internal" } } }, { status: 500 });
};
})();"""
STATE = """const isBusy = Boolean(document.querySelector("[aria-busy=true]"));
const errors = [...document.querySelectorAll("main .notice.bad")].map((each) => each.textContent).join(" ");
return [window.cut ?? null, isBusy, errors];"""
# Each of these is one script, because a live update can replace an element between two.
GET = "const field = document.querySelector(args[0]); return field && [field.value];"
SET = """const field = document.querySelector(args[0]);
if (!field) return null;
field.value = args[1];
for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, { bubbles: true }));
return [true];"""
PRESS = """const button = [...document.querySelectorAll(args[0])].find((each) => each.textContent.startsWith(args[1]));
return button && !button.closest("[aria-busy=true]") && [button.click()];"""

Values = dict[str, Any]


class FormGone(Exception):
    """The page shows the result in place of the form."""


@dataclasses.dataclass
class Field:
    """One step of a form. `put` and `get` replace the control's `value`."""
    css: str
    draw: Callable[[], Any]
    put: Callable[[Any], None] | None = None
    get: Callable[[], Any] | None = None
    # The words with which the page reports that a reload has lost this entry.
    loss: str = ""
    # The other controls appear after this entry.
    is_first: bool = False


@dataclasses.dataclass
class Stage:
    fields: dict[str, Field]
    send: str
    is_done: Callable[[], Any]
    within: str = "main"
    has_preview: bool = False
    # Leads from the loaded page to the form.
    reveal: Callable[[], None] = lambda: None
    # Precedes each submission.
    confirm: Callable[[], None] = lambda: None
    # The words with which the page asks for another look and another submission.
    review: str = ""
    # The values that an earlier stage has entered.
    given: Values = dataclasses.field(default_factory=dict)


class User:
    """`fates` are those of the successive writes of a stage. A thorough user is also interrupted after each
    step before the writes, and reloads the page once before each write arrives."""

    def __init__(self, app: App, chance: random.Random) -> None:
        self.app, self.chance, self.net = app, chance, app.net
        self.node = app.net.nodes[0]
        self.fates = list(FATES)
        self.is_thorough = False
        self.name = ""
        self.serial = 0
        app.before_pages(NETWORK)

    def number(self) -> int:
        self.serial += 1
        return self.serial

    def words(self) -> str:
        """A text that has not occurred before."""
        return f"{' '.join(self.chance.sample(WORDS, 2))} {self.number()}"

    def become(self, name: str) -> None:
        """Continue on the device of `name`, which is empty for a visitor."""
        if name and name == self.name:
            return
        if self.app.origins:
            self.app.wipe()
        if name:
            self.app.sign_in(name)
        self.name = name

    def shows(self, text: str) -> bool:
        return text in self.app.run("return document.querySelector('main').innerText")

    def is_at(self, path: str) -> bool:
        return f"#{path}" in self.app.driver.current_url

    def complete(self, stage: Stage) -> Values:
        """Complete a stage whose page is shown. Returns the values that must have taken effect, exactly once."""
        values = dict(stage.given)
        stage.reveal()
        self.check(stage, values)
        missing = [name for name in stage.fields if name not in values]
        for name in sorted(self.chance.sample(missing, len(missing)), key=lambda name: not stage.fields[name].is_first):
            self.app.run("window.losesRead = args[0]", self.is_thorough)
            self.enter(stage, values, name)
            if self.is_thorough:
                self.reload(stage, values)
                self.edit(stage, values)
        if self.is_thorough and stage.has_preview:
            self.app.run("window.losesRead = true")
            self.preview(stage)
            self.reload(stage, values)
            self.preview(stage)
            self.app.press("Edit")
            self.edit(stage, values)
        self.app.run("window.losesRead = false; sessionStorage.setItem('interruptions', JSON.stringify(args[0]))",
                     {"fates": self.fates, "holds": self.is_thorough, "seen": []})
        values = self.submit(stage, values)
        self.app.run("window.isLate = false; sessionStorage.removeItem('interruptions')")
        if self.app.run("return window.cut ?? null"):
            self.refresh()
        return values

    def submit(self, stage: Stage, values: Values) -> Values:
        arrived: Values | None = None
        self.press(stage)
        for _ in range(ATTEMPTS_MAX):
            cut, errors = self.app.wait("the submission has ended", lambda: self.outcome(stage))
            print(f"{stage.send}: {cut}; {errors}")
            if not cut and any(self.shows(words) for words in REPEATED):
                # After a reload, the app cannot know that a write with a lost response was the first to arrive.
                if arrived is None and self.is_thorough and self.fates[0] == "retry":
                    return values
                assert arrived is not None, "a first request was refused as a repetition"
                return arrived
            if not cut and stage.is_done():
                return values
            if not cut and not (stage.review and stage.review in errors):
                raise Failure(f"{stage.send!r} failed: {errors}")
            if cut and cut != "unsent":
                arrived = dict(values)
            try:
                self.resume(stage, values, cut)
            except FormGone:
                assert arrived is not None and stage.is_done(), "the form has gone, but the task is not done"
                return arrived
        raise Failure(f"{stage.send!r} does not finish")

    def resume(self, stage: Stage, values: Values, cut: str | None) -> None:
        """Submit the form again. Once a write has arrived, a live update can replace the form with the result."""
        if cut == "timeout":
            self.app.run("window.cut = null")
        elif cut:
            self.refresh()
        if stage.is_done():
            raise FormGone
        if cut not in (None, "timeout"):
            stage.reveal()
        elif stage.has_preview:
            self.app.press("Edit")
        self.check(stage, values)
        if cut in ("timeout", "edit"):
            self.edit(stage, values)
        self.press(stage)

    def press(self, stage: Stage) -> None:
        if stage.has_preview:
            self.preview(stage)
        stage.confirm()
        self.on_form(stage, PRESS, f"{stage.within} button", stage.send)

    def on_form(self, stage: Stage, script: str, *args: Any) -> Any:
        """Run a script that returns a list with its result, or nothing while its element is missing."""
        def attempt() -> Any:
            result = self.app.run(script, *args)
            if not result and stage.is_done():
                raise FormGone
            return result
        return self.app.wait(f"the form has {args[0]}", attempt)[0]

    def outcome(self, stage: Stage) -> tuple[str | None, str] | None:
        cut, is_busy, errors = self.app.run(STATE)
        if cut not in (None, "timeout") or not is_busy and (errors or stage.is_done()):
            return cut, errors
        return None

    def preview(self, stage: Stage) -> None:
        self.app.press("Preview")
        self.app.named("main button", stage.send)

    def enter(self, stage: Stage, values: Values, name: str, value: Any = None) -> None:
        field = stage.fields[name]
        values[name] = field.draw() if value is None else value
        if field.put:
            field.put(values[name])
        else:
            self.on_form(stage, SET, field.css, values[name])

    def edit(self, stage: Stage, values: Values) -> None:
        """Change one entry, which must leave the others as they are."""
        if values:
            self.enter(stage, values, self.chance.choice(sorted(values)))
            self.check(stage, values)

    def refresh(self) -> None:
        self.app.driver.refresh()
        self.app.find("main[aria-busy=false] h1")

    def reload(self, stage: Stage, values: Values) -> None:
        self.refresh()
        stage.reveal()
        self.check(stage, values)

    def check(self, stage: Stage, values: Values) -> None:
        """Each entry has survived, or is reported as lost and is then entered again."""
        for name, value in values.items():
            field = stage.fields[name]
            found = field.get() if field.get else self.on_form(stage, GET, field.css)
            if found == value:
                continue
            if not (field.loss and self.shows(field.loss)):
                raise Failure(f"{name} was {value!r}, and is {found!r} without a report")
            self.enter(stage, values, name, value)
