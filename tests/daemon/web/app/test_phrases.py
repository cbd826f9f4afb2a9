"""Checks of the web app's phrase files, without a browser."""

import json
import pathlib
import re

WEB = pathlib.Path(__file__).parents[4] / "src/web"
ENGLISH = sorted(WEB.glob("lang/**/en.js"))
# Groups whose keys end with a value from the node, which the app's code need not contain.
NODE_VALUES = {"actState", "alert", "change", "counting", "error", "lockout", "mechanism", "rule",
               "standing", "why"}


def phrases(path: pathlib.Path) -> dict[str, str]:
    source = path.read_text("utf-8")
    rows = re.findall(r'^\t"([^"]+)": (".*"),$', source, re.MULTILINE)
    assert len(dict(rows)) == len(re.findall(r"^\t[^/]", source, re.MULTILINE)), (
        f"{path} repeats a key, or has a line in another format")
    return {key: json.loads(text) for key, text in rows}


def placeholders(path: pathlib.Path) -> dict[str, set[str]]:
    return {key: set(re.findall(r"\{\w+\}", text)) for key, text in phrases(path).items() if text}


def test_phrases_are_translated() -> None:
    """Every language has the English keys, with the same placeholders."""
    assert ENGLISH
    for english in ENGLISH:
        for language in ("de", "es", "fr"):
            other = english.with_stem(language)
            assert placeholders(other) == placeholders(english), other


def test_phrases_are_used() -> None:
    """The code contains each key, or builds it from a prefix and a word that it contains."""
    code = "".join(path.read_text("utf-8") for path in WEB.rglob("*.js")
                   if path.relative_to(WEB).parts[0] not in ("lang", "vendor", "offline", "dashboard"))
    words = set(re.findall(r'"([\w.-]+)(?=")', code) + re.findall(r"(\w+):", code))
    prefixes = set(re.findall(r"`(\w+\.[\w.]*)\$\{", code))
    for argument in re.findall(r"\bterm\(([^,]*),", code):
        prefixes.update(f"{group}." for group in re.findall(r'"([\w.]+)"', argument))
    endings = words | {word + suffix for suffix in set(re.findall(r"\}([A-Z]\w+)`", code)) for word in words}
    built = {prefix + ending for prefix in prefixes for ending in endings}
    built.update(word + suffix for suffix in re.findall(r"`\$\{\w+\}(\.?\w+)`", code) for word in words)
    built.update(f"{word}.{name}" for name in re.findall(r'\bterm\([\w.]+, "(\w+)"', code) for word in words)
    unused = {key for path in ENGLISH for key in phrases(path) if key.split(".")[0] not in NODE_VALUES} - words - built
    assert not unused, " ".join(sorted(unused))


def test_proposals_need_no_phrases_of_other_pages() -> None:
    """A proposal may be the first page of a visit, and a phrase that is not loaded breaks it."""
    foreign = {key for name in ("calls", "deposit", "desk", "me", "meeting", "people")
               for key in phrases(WEB / f"lang/{name}/en.js")}
    for pattern in ("pages/propos*.js", "parts/ballot*.js", "parts/effects.js", "parts/summary.js",
                    "parts/tally.js", "election/*.js", "sealed/*.js"):
        for path in WEB.glob(pattern):
            assert not foreign & set(re.findall(r'"([\w.-]+)"', path.read_text("utf-8"))), path


def test_parts_are_imported() -> None:
    """A forgotten module would make its phrases look used."""
    imported = {(path.parent / name).resolve() for path in WEB.rglob("*.js")
                for name in re.findall(r'"(\.[\w./-]+\.js)"', path.read_text("utf-8"))}
    assert not {path.resolve() for path in WEB.glob("parts/*.js")} - imported


def test_upgrade_effects_have_phrases() -> None:
    """A changed rule without a phrase would be shown in English."""
    source = (WEB.parent / "governance/authority/upgrade_effects.c").read_text("utf-8")
    changes = {f"change.{name}" for name in re.findall(r'\{\{"(\w+)",', source)}
    assert changes == {key for key in phrases(WEB / "lang/upgrade/en.js") if key.startswith("change.")}
