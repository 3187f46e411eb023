"""A foreign validator accepts the OpenAPI document.  Its schemas are valid and strict, and all its parts are used."""
import json
import re

import jsonschema

from harness import jotchain
from foreign.npm import node
from openapi import ApiDescription, resolve

text = jotchain("openapi")
document = json.loads(text)
damaged = [json.loads(text.replace(right, wrong, 1))
           for right, wrong in [('"in":"path"', '"in":"url"'), ("schemas/Hash", "schemas/None")]]
result, *others = node("openapi_valid.cjs", documents=[document, *damaged])
assert result == {"valid": True, "version": "3.1"}, result
assert not any(other["valid"] for other in others), others

# The schema of OpenAPI does not cover the following.
for name, schema in document["components"]["schemas"].items():
    jsonschema.Draft202012Validator.check_schema(schema)
    if "properties" in schema:
        assert "additionalProperties" in schema, f"{name} does not say whether it can have other members."
        assert set(schema.get("required", [])) <= set(schema["properties"]), name
for kind in ("parameters", "responses", "schemas"):
    for name in document["components"][kind]:
        assert f'"#/components/{kind}/{name}"' in text, f"Nothing uses {kind}/{name}."
operations = ApiDescription(document).operations
assert len({operation["operationId"] for operation in operations.values()}) == len(operations)
for (_, path), operation in operations.items():
    parameters = [(one["in"], one["name"]) for one in resolve(operation["parameters"], document)]
    assert len(set(parameters)) == len(parameters), path
    assert [name for place, name in parameters if place == "path"] == re.findall(r"\{(\w+)\}", path), path
