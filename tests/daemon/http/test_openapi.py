"""Tests of the OpenAPI document with Redocly and Ajv."""

import json
import pathlib
import urllib.parse
from collections.abc import Iterator

import pytest

from lib import npm
from lib.assertions import expect, require
from lib.ballots import signed, voting
from lib.context import SOURCE, Context
from lib.inputs import key_of
from lib.listener import Listener

# A label, a schema and a value.
Case = tuple[str, dict, object]


def schema_of(operation: dict, status: int = 200) -> dict:
    responses = operation["responses"]
    (content,) = responses.get(str(status), responses["default"])["content"].values()
    return content["schema"]


def values_of(document: dict, schema: dict) -> list[str]:
    name = schema.get("$ref", "").rpartition("/")[2]
    return document["components"]["schemas"][name]["enum"] if name else []


def read_responses(web: Listener, document: dict, samples: dict) -> Iterator[Case]:
    """Request each JSON route, and each list with every value of its enumerations."""
    for path, item in document["paths"].items():
        operation = item.get("get")
        if not operation or "application/json" not in operation["responses"]["200"]["content"]:
            continue
        params = {each["name"]: each["schema"] for each in operation["parameters"]}
        reply = web.get(path + "?" + urllib.parse.urlencode(
            {name: samples[name] for name in params if name in samples}))
        yield f"{path} {reply.status}", schema_of(operation, reply.status), reply.data
        for name in params if path.endswith(".list") else ():
            for value in values_of(document, params[name]):
                url = f"{path}?{name}={value}"
                yield url, schema_of(operation), web.get(url).data


@pytest.mark.slow
def test_openapi(context: Context) -> None:
    """Redocly's default rules find nothing. Real responses and events are valid, and
    misspelt values are not."""
    npm.require_node(20, 19)
    tools, folder = npm.packages("openapi"), pathlib.Path(context.folder)
    net, number = voting(context, validators=1, registrars="threshold=1 alice_whale")
    node, web = net.nodes[0], Listener(net.nodes[0])
    document = web.get("/api/openapi.json").data
    paths = document["paths"]
    (folder / "api.json").write_text(json.dumps(document))
    expect("Redocly's errors and warnings", json.loads(npm.run(
        folder, tools / ".bin/redocly", "lint", "--format=json", "api.json"))["problems"], [])
    expect("the server below a prefix", urllib.parse.urljoin(
        web.url + "/vote/api/openapi.json", document["servers"][0]["url"]), web.url + "/vote/")

    for command in ("stake transfer bob_dev 1", "delegate set bob_dev", "members name Alice",
                    f"members invite --url {web.url}"):
        node.cli(*command.split(), "--as", "alice_whale", expect=0)
    route = paths["/api/events"]["get"]
    types = "types=" + ",".join(values_of(document, route["parameters"][0]["schema"]["items"]))
    live = web.stream(types)
    cast = web.post("tx.submit", tx=signed(net, number, "bob_dev", 0)).data
    events = live.until(lambda event: event["type"] == "tally")
    events += web.stream(types + "&from_height=1").until(lambda event: event["type"] == "ballot")
    expect("missing events", {"block", "tx", "proposal", "deposit", "transfer", "delegation",
                              "member", "register"} - {event["type"] for event in events}, set())

    valid = [("tx.submit", schema_of(paths["/api/tx.submit"]["post"]), cast),
             *((str(event), schema_of(route), event) for event in events),
             *read_responses(web, document, {"proposal": number, "tx": cast["tx"], "act": 1,
                                             "account": key_of(net, "bob_dev"), "begins": "a"})]
    require(sum(label.endswith(" 200") for label, _, _ in valid) > 35, "most routes succeed")
    require(any(label.endswith("state=open") for label, _, _ in valid), "filters are enumerated")
    invalid = [("choice", schema_of(route), {**events[-1], "choice": "yes"}),
               ("type", schema_of(route), {**events[-1], "type": "transfer"}),
               ("state", schema_of(paths["/api/proposal.get"]["get"]),
                {**node.rpc("proposal.get", proposal=number), "state": "votng"})]
    (folder / "cases.json").write_text(json.dumps([case[1:] for case in valid + invalid]))
    errors = json.loads(npm.run(folder, "node", SOURCE / "scripts/openapi/validate.js",
                                "api.json", "cases.json", NODE_PATH=str(tools)))
    found = {case[0]: error for case, error in zip(valid + invalid, errors, strict=True) if error}
    expect(f"violations {found}", list(found), [label for label, _, _ in invalid])
