"""Validation of responses against the OpenAPI document."""

import re
from collections.abc import Iterator
from typing import Any

KINDS = {dict: "object", list: "array", str: "string", int: "integer", bool: "boolean",
         type(None): "null"}


def faults(value: Any, schema: dict[str, Any], named: dict[str, Any]) -> Iterator[str]:
    """Yield the schema violations of a value. Supports only the keywords that
    openapi.json uses."""
    if "$ref" in schema:
        yield from faults(value, named[schema["$ref"].rpartition("/")[2]], named)
    for part in schema.get("allOf", []):
        yield from faults(value, part, named)
    if "anyOf" in schema and all(list(faults(value, part, named)) for part in schema["anyOf"]):
        yield f"{value} is none of {schema}"
    if KINDS[type(value)] not in schema.get("type", KINDS.values()):
        yield f"{value} is no {schema['type']}"
    if isinstance(value, str) and not re.search(schema.get("pattern", ""), value):
        yield f"{value} is not like {schema['pattern']}"
    if isinstance(value, list):
        for item in value:
            yield from faults(item, schema.get("items", {}), named)
    if isinstance(value, dict):
        yield from (f"no {name}" for name in schema.get("required", []) if name not in value)
        if len(value) > schema.get("maxProperties", len(value)):
            yield "too many members"
        others = schema.get("additionalProperties", {})
        for name, member in value.items():
            yield from faults(member, schema.get("properties", {}).get(name, others), named)
