"""The names that other programs may rely on, one string each, such as
"option vote --reason" or "method peer.list"."""

import json
import pathlib
import re
import subprocess
import urllib.request

from lib.basics import Failure


def run(program, *arguments):
    return subprocess.run([program, *arguments], stdin=subprocess.DEVNULL, text=True,
                          capture_output=True, check=True, timeout=60).stdout


def options(help_text):
    short = re.findall(r"^ +(-\S), --", help_text, re.M) + \
        re.findall(r"; (-\w) for short", help_text)
    return {*short, *re.findall(r"^ {2,6}(?:-\S, )?(--[a-z0-9-]+)", help_text, re.M)}


def command_list(program):
    """The help page that lists every command. Older releases have no `help --all`,
    and list everything under --help."""
    overview = run(program, "--help")
    return run(program, "help", "--all") if "help --all" in overview else overview


def command_line_names(build):
    """Global options are listed once, as "option * NAME". An alias counts as a command."""
    program = build / "bcai-gov"
    listing = command_list(program)
    common = options(listing)
    yield from (f"option * {option}" for option in common)
    commands = re.findall(r"^  ([a-z][a-z-]*(?: [a-z][a-z-]*)?) ", listing, re.M)
    while commands:
        command = commands.pop()
        text = run(program, *command.split(), "--help")
        commands += re.findall(r"^Alias: (.+)", text, re.M)
        yield f"command {command}"
        yield from (f"option {command} {option}" for option in options(text) - common)
        if command == "monitor rules":
            rules = run(program, "monitor", "rules")
            yield from (f"alert {name}" for name in re.findall(r"- alert: (\w+)", rules))
    for option in options(run(build / "bcai-govd", "--help")):
        yield f"daemon-option {option}"


def schema_fields(schema, definitions, path="", parents=frozenset()):
    """The path of each property in a JSON schema, such as ".peers[].address"."""
    if reference := schema.get("$ref"):
        if reference not in parents:
            yield from schema_fields(definitions[reference.split("/")[-1]], definitions,
                                     path, parents | {reference})
    children = [(path, child) for key in ("allOf", "anyOf", "oneOf")
                for child in schema.get(key, [])]
    if "items" in schema:
        children.append((f"{path}[]", schema["items"]))
    for name, child in schema.get("properties", {}).items():
        yield f"{path}.{name}"
        children.append((f"{path}.{name}", child))
    for child_path, child in children:
        yield from schema_fields(child, definitions, child_path, parents)


def http_names(url):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"{url}/api/openapi.json", timeout=60) as response:
        api = json.load(response)
    definitions = api["components"]["schemas"]
    for path, operations in api["paths"].items():
        for verb, operation in operations.items():
            route = f"{verb.upper()} {path}"
            yield f"route {route}"
            for parameter in operation.get("parameters", []):
                yield f"route-parameter {route} {parameter['name']}"
            for kind, body in (("route-parameter", operation.get("requestBody", {})),
                               ("route-field", operation["responses"].get("200", {}))):
                for content in body.get("content", {}).values():
                    for field in schema_fields(content.get("schema", {}), definitions):
                        yield f"{kind} {route} {field}"


def node_names(network):
    node = network.nodes[0]
    for row in network.cli("config", "show", "--data-dir", node.folder, expect=0).data:
        yield f"setting {row['key']}"
    for row in node.cli("params", expect=0).data:
        yield f"parameter {row['name']}"
    # The first release has no HTTP listener.
    if url := network.up["nodes"][0].get("http"):
        yield from http_names(url)


def socket_names(page):
    """Sections named like "peer.list" are methods; the others are shared objects."""
    for name, text in re.findall(r"^## (\S+)\n(.*?)(?=^## |\Z)", page, re.M | re.S):
        if re.search(r"^Role: ", text, re.M):
            yield f"method {name}"
        for header, rows in re.findall(r"^\| (parameter|member) \|.*\n((?:\|.*\n)+)", text, re.M):
            kind = "method-parameter" if header == "parameter" else "method-field"
            yield from (f"{kind} {name} {row}" for row in re.findall(r"^\| `([^`]+)`", rows, re.M))


def reference_page(source, name):
    """Older releases keep the generated pages directly in doc/."""
    page = source / "doc/reference" / name
    return page if page.exists() else source / "doc" / name


def generated_names(source):
    """Names that a running program cannot list completely. They come from files
    generated from its tables; test_cli and contracts/check keep those current."""
    yield from socket_names(reference_page(source, "rpc.md").read_text("utf-8"))
    errors = reference_page(source, "errors.md").read_text("utf-8")
    for code, name in re.findall(r"^\| (-?\d+) \| `(\w+)` \|", errors, re.M):
        yield f"error {name} {code}"
    # The first release has no metrics.
    if (metrics := reference_page(source, "metrics.md")).exists():
        for name, kind, labels in re.findall(r"^\| `(bcai_\w+)` \| (\w+) \|([^|]*)\|",
                                             metrics.read_text("utf-8"), re.M):
            yield f"metric {name} {kind}"
            # The cell has the label's name, then its fixed values.
            yield from (f"metric-label {name} {word}" for word in re.findall(r"[\w-]+", labels))
    contracts = json.loads((source / "contracts/artefacts.json").read_text("utf-8"))
    for contract, abi in contracts.items():
        for kind in "function", "event":
            # An initializer runs once, during deployment; nobody can call it later.
            yield from (f"contract-{kind} {contract} {name}" for name in abi[f"{kind}s"]
                        if not name.startswith("initialize("))


def collect(network, source):
    """All names of the programs that run `network`, which were built from `source`."""
    names = {*command_line_names(pathlib.Path(network.build)), *node_names(network),
             *generated_names(pathlib.Path(source))}
    kinds = {name.split()[0] for name in names}
    if missing := {"command", "option", "setting", "parameter", "method", "error"} - kinds:
        raise Failure(f"found no names of these kinds: {sorted(missing)}")
    return names


def missing_from(names, released):
    """An option of one command may have become an option of all commands."""
    return sorted(name for name in set(released) - names if not (
        name.startswith("option ") and f"option * {name.split()[-1]}" in names))
