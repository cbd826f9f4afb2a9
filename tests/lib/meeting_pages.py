"""Steps of the browser tests of meetings."""

import datetime
import zoneinfo

from lib.app import App

LAST_ITEM = "gov-item-editor:last-child"
RECORDED = "Your vote is recorded"


def set_start(app: App, seconds: float) -> None:
    """Enter a start that many seconds from now, rounded down to a minute."""
    time = app.run("return bcai.session.client.now()") / 1000 + seconds
    local = datetime.datetime.fromtimestamp(time, zoneinfo.ZoneInfo("Europe/Berlin"))
    app.choose("Start", f"{local:%FT%R}")


def add_motion(app: App, title: str, text: str = "") -> None:
    app.press("+ Motion")
    app.enter("Title", title, LAST_ITEM)
    app.enter("Text", text, LAST_ITEM)


def stand(app: App, item: int, name: str) -> None:
    app.press("Stand for this office", f"#item-{item}")
    app.press("Submit my candidacy", f"#item-{item}")
    app.says("Saved")
    app.wait_text(name, f"#item-{item}")


def print_minutes(app: App, button: str = "Print the minutes") -> list[list[str]]:
    """Return the cells of the summary, as they were when the page opened the print dialogue."""
    app.run("""window.print = () => {
        window.printed = [...document.querySelectorAll("#overview tbody tr")].map((row) =>
            [...row.cells].map((cell) => cell.innerText.replace(/\\s+/g, " ").trim()));
    }""")
    app.press(button)
    return list(app.wait("the minutes are printed", lambda: app.run("return window.printed ?? null")))


def set_hidden(app: App, is_hidden: bool) -> None:
    """Lock or unlock the phone."""
    app.run("""Object.defineProperty(document, "hidden", { value: args[0], configurable: true });
        document.dispatchEvent(new Event("visibilitychange"));""", is_hidden)
