"""The help pages of bcai-gov, command aliases, and the generated references."""

import pathlib
import re
import subprocess

import pytest

from lib import public_names
from lib.usage import Help

COLUMNS, LINES = 80, 24
USAGE_ERROR = 3
ALIASES = {"key recall": "key recover-sign-log", "monitor board": "monitor grafana",
           "chain terms": "chain policy"}


@pytest.fixture
def program(context):
    return pathlib.Path(context.build, "bcai-gov")


def run(program, line, expect=0):
    done = subprocess.run([program, *line.split()], stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=60)
    assert done.returncode == expect, (line, done.stdout, done.stderr)
    return done.stderr if expect else done.stdout


def listed(page):
    """The commands in a help page."""
    return re.findall(r"^  ([a-z][a-z-]*(?: [a-z-]+)?) +[A-Z]", page, re.M)


def too_wide(page):
    return [line for line in page.splitlines() if len(line) > COLUMNS]


def test_help_overview_and_groups(program):
    """The overview fits one screen, and its groups list every command once."""
    overview = run(program, "--help")
    assert len(overview.splitlines()) < LINES
    assert run(program, "help") == run(program, "-h") == overview
    assert run(program, "", expect=USAGE_ERROR) == overview
    everything = run(program, "help --all")
    assert "--data-dir DIR" in everything
    assert not too_wide(overview + everything)

    table = overview.split("Command groups:\n")[1].split("\n\n")[0]
    commands = []
    for group in re.findall(r"  ([a-z]+) +[A-Z]", table):
        page = run(program, f"help {group}")
        assert page == run(program, f"{group} --help")
        commands += listed(page)
    assert sorted(commands) == sorted(listed(everything))
    assert len(commands) == len(set(commands)) > 100


def test_help_overview_leads_to_the_common_tasks(program):
    """Every entry has a page, and changes that need a proposal lead to their action."""
    tasks = run(program, "help").split("Common tasks:\n")[1].split("\n\n")[0]
    names = {name.removeprefix("help ") for line in tasks.splitlines()
             for name in re.split(r"(?: \(.*\))?, (?:or )?", line[28:])}
    assert names >= {"setup", "genesis make", "doctor", "rpc", "validators", "upgrade"}
    pages = {name: run(program, f"help {name}") for name in names}
    assert not too_wide("".join(pages.values()))
    for page in pages["validators"], run(program, "help validator"):
        assert '--action "validators add NODE WEIGHT"' in page
        assert '--action "validators remove NODE"' in page
    assert pages["upgrade"].index("upgrade VERSION") < pages["upgrade"].index("chain upgrade")


def test_help_of_every_method(program):
    """Each method has a page, without a node, that names all its parameters."""
    methods = run(program, "rpc --help").split("Methods:\n")[1].split()
    assert len(methods) > 50
    for method in methods:
        page = run(program, f"rpc {method} --help")
        assert page.startswith(f"usage: bcai-gov rpc {method}") and not too_wide(page)
    page = run(program, "help rpc tally.get")
    assert "proposal=VALUE" in page and "proposal (number, required)" in page and "Result:" in page
    assert "rpc --help` lists the methods" in run(program, "rpc tally.fetch --help", expect=1)


def test_help_of_first_words(program):
    """A first word lists its subcommands, after its own help if it is a command."""
    commands = listed(run(program, "help --all"))
    for word in {name.split()[0] for name in commands if " " in name}:
        page = run(program, f"{word} --help")
        assert page == run(program, f"help {word}")
        assert page.startswith(f"usage: bcai-gov {word} ") == (word in commands)
        assert listed(page.split("Subcommands of")[1]) == [
            name for name in commands if name.startswith(f"{word} ")]


def test_help_of_every_command(program):
    """Both forms print the same page, within 80 columns."""
    for name in listed(run(program, "help --all")):
        page = run(program, f"help {name}")
        assert page == run(program, f"{name} --help")
        assert page.startswith(f"usage: bcai-gov {name}")
        assert "lists the global options" in page and "\n  --dry-run " not in page
        assert not too_wide(page)


@pytest.mark.parametrize("line, message", [
    ("help governence", 'did you mean "governance"?'),
    ("helth --help", 'did you mean "health"?'),
    ("help key nwe", 'did you mean "key new"?'),
    ("keys list", 'did you mean "key list"?'),
    ("peer list", 'did you mean "peers"?'),
    ("validator list", 'did you mean "validators"?'),
    ("backup restore", 'did you mean "restore"?'),
    ("list keys", 'did you mean "key list"?'),
    ("submit proposal", 'did you mean "proposal submit"?'),
    ("proposal submt", 'did you mean "proposal submit"?'),
    ("stauts", 'did you mean "status"?'),
    ("votes 1", 'did you mean "vote list"?'),
    ("invite Fay", 'did you mean "members invite"?'),
    ("proposal shwo 1", 'did you mean "proposal show"? The subcommands are: list, show'),
    ("status --json", "did you mean --output json?"),
    ("status --format json", "did you mean --output?"),
    ("vote 1 for --key ann", "did you mean --as?"),
    ("status --tiemout 3", "did you mean --timeout?"),
    ("validator add", 'an action of a proposal; "bcai-gov help validator" shows'),
    ("validators remove delta", 'an action of a proposal; "bcai-gov help validators" shows'),
    ("upgrade 13", '"bcai-gov help upgrade" describes; or did you mean "chain upgrade"?'),
    ("key tally", "the subcommands are"),
    ("frobnicate", "hint: `bcai-gov help` gives an overview"),
    ("key frobnicate --help", "the subcommands are: new, show"),
    ("key", "key needs a subcommand: new, show"),
    ("setup", '"bcai-gov help setup" lists its commands'),
    ("help xxxxxxxxxx", '"bcai-gov help --all" lists all commands'),
])
def test_help_suggests_a_name(program, line, message):
    """An unknown command or group is a usage error with a suggestion."""
    assert message in run(program, line, expect=USAGE_ERROR)


@pytest.mark.parametrize("line", [
    "proposal get 1", "members remove Ben", "members count", "office view", "council get",
    "proposal submit --secret", "delegate get", "election votes 1", "members invites", "council acts",
])
def test_help_suggests_no_other_meaning(program, line):
    """A word with a meaning of its own is no typing error, so a read never leads to a signature."""
    assert "did you mean" not in run(program, line, expect=USAGE_ERROR)


def test_help_aliases(program):
    """A released name runs the renamed command, and the test tools know it."""
    book = Help(program)
    assert book.aliases == ALIASES
    names = set(public_names.command_line_names(program.parent))
    for alias, name in ALIASES.items():
        assert alias not in book.commands
        page = run(program, f"{alias} --help")
        assert page.startswith(f"usage: bcai-gov {alias}")
        assert f"\nAlias of: {name}\n" in page
        assert book.options(page) == book.options(run(program, f"help {name}"))
        assert book.used(alias.split()) == {name}
        assert {f"command {alias}", f"command {name}"} <= names
    assert "option chain terms --retry" in names
    assert run(program, "monitor board") == run(program, "monitor grafana")


@pytest.mark.parametrize("words, offered", [
    (["hel"], ["help"]),
    (["help", "gov"], ["governance"]),
    (["help", "--a"], ["--all"]),
    (["key", "rec"], ["recover-sign-log", "recover"]),
    (["rpc", "tally."], ["tally.get"]),
    (["--data-dir", "node", "rpc", "tally.get", "prop"], ["proposal="]),
    (["--data-dir", "/pro"], ["/proc"]),
    (["--keys", "/pro"], ["/proc"]),
    (["--socket", "/dev/nul"], ["/dev/null"]),
    (["--timeout", "pe"], []),
    (["chain", "policy", "--ret"], ["--retry"]),
    (["chain", "terms", "--ret"], ["--retry"]),
])
def test_help_completion(program, words, offered):
    """Completion offers help topics and current names, and knows an alias's options."""
    script = run(program, "completion bash") + \
        'COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _bcai_gov; echo "${COMPREPLY[@]}"'
    done = subprocess.run(["bash", "--norc", "-c", script, "bash", "bcai-gov", *words],
                          capture_output=True, text=True, check=True, timeout=60)
    assert done.stdout.split() == offered


def test_help_references(context, program):
    """The references cover every command and option, in well-formed tables."""
    pages = {name: (context.source / f"doc/reference/{name}.md").read_text("utf-8")
             for name in ("cli", "configuration", "rpc", "errors")}
    sections = dict(re.findall(r"^### (.+)\n((?:(?!##).*\n)*)", pages["cli"], re.M))
    book = Help(program)
    assert sections.keys() == book.commands.keys()
    for name, options in book.commands.items():
        assert all(f"| `{option}" in sections[name] for option in options), name
    for name in "cli", "rpc":
        assert "`delegate list` calls the method `delegation.list`" in pages[name]
    for name, page in pages.items():
        for table in re.findall(r"(?:^\|.*\n)+", page, re.M):
            widths = {len(re.findall(r"(?<!\\)\|", row)) for row in table.splitlines()}
            assert len(widths) == 1, (name, table)


def test_help_hints_fit_the_error(context, program):
    """A bad passphrase file, a failed config check and a stopped node get fitting hints."""
    at = f"--data-dir {context.folder}"
    error = run(program, f"{at} key new a --encrypt --passphrase-file /dev/zero", expect=4)
    assert "no usable one was given: /dev/zero" in error
    error = run(program, f"{at}/missing config check", expect=6)
    assert "does not exist" in error
    assert "describes each setting" in error
    error = run(program, f"{at} status", expect=2)
    assert "start the node with `bcai-govd --data-dir DIR`" in error
