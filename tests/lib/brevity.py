"""Checks that a page of the web app is short and free of technical terms, in English."""

import re

from lib.app import App
from lib.basics import Failure

SMALL_PHONE = (390, 750)
JARGON = r"\b(?:key|network|trustee|act)s?\b|\b0x[0-9a-f]+|\b[0-9a-f]{8,}\b|[0-9a-f]{4}…[0-9a-f]{4}"
# Names, titles, texts and recipients that the community wrote.
COMMUNITY = "bdi, blockquote, .prose, .unformatted, .recipient"

TEXTS = """const walker = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
const texts = [...document.querySelectorAll("main [placeholder]")]
    .filter((each) => each.checkVisibility()).map((each) => each.placeholder);
while (walker.nextNode()) {
    const { data, parentElement } = walker.currentNode;
    if (parentElement.checkVisibility() && !parentElement.closest(`.unseen, ${args[0]}`))
        texts.push(data);
}
return texts.join(" ");"""
AMBER = """return [...document.querySelectorAll("main .warn")]
    .filter((each) => each.checkVisibility()).map((each) => each.innerText);"""
UNCOVERED = """const [button, part] = args;
scrollTo(0, part * (document.documentElement.scrollHeight - innerHeight));
const { left, width, top, bottom } = button.getBoundingClientRect();
return [top + 1, bottom - 1].every((y) => button.contains(document.elementFromPoint(left + width / 2, y)));"""


def check_brief(app: App, limit: int, button: str, always: bool = False, own: str = COMMUNITY) -> list[str]:
    """Check the main part of the page on a small phone, and return its words.

    Numbers and the text in the elements `own` do not count. `button` must be on the first screen,
    and with `always` also after scrolling."""
    app.resize(SMALL_PHONE)
    for part in (1, 0.5, 0) if always else (0,):
        app.wait(f"{button!r} is visible at {part:.0%} of the page", lambda part=part: app.run(
            UNCOVERED, app.named("main :is(button, .button)", button), part))
    text = app.run(TEXTS, own)
    words = [word for word in text.split() if re.search(r"[^\W\d]", word)]
    flaws = re.findall(JARGON, text, re.IGNORECASE) + app.run(AMBER)
    app.resize(app.size)
    if flaws or len(words) > limit:
        raise Failure(f"{len(words)} words (limit {limit}), forbidden {flaws}: {' '.join(words)}")
    return words


def check_ballot(app: App, button: str = "Cast my vote") -> None:
    print(f"the ballot has {len(check_brief(app, 60, button, always=True))} words")
