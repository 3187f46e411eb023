# SPDX-License-Identifier: Apache-2.0
"""The temporary functions that write the old records, and their calls.

No argument can have the type "any JSON value".  So the records of a collection are sorted into groups that one schema
describes, and each group gets the same program with its own schema.  A record that no schema can describe, such as a
list of mixed types, is a constant in a program of its own.  The constants are JSON text at the end of a program image
(docs/SPEC.md, section 7), where the placeholders of TEMPLATES are replaced."""
import base64
import dataclasses
from typing import Any

from . import MigrationError, Records, canonical_json

TEMPLATES = """
collection placeholder: string;
action write_arguments(records: [{ key: string; content: string; }]) by admin gas 1_000_000 {
    for (record in records) { placeholder[record.key] = record.content; }
}
action write_constant(key: string) by admin gas 1_000_000 { placeholder[key] = "placeholder content"; }
"""
# These limits keep each token below 64 KiB, and each transaction below the default of tx_gas_max.
CALL_BYTES_MAX = 40_000
CALL_GAS_MAX = 950_000
CONSTANT_BYTES_MAX = 24_000
SCHEMA_BYTES_MAX = 16_000
SCHEMA_DEPTH_MAX = 8
SEALED_BYTES = 60
TYPES = {bool: "boolean", int: "integer", str: "string", list: "array", dict: "object"}

Schema = dict[str, Any]  # empty if no value is known yet, as for the items of an empty list


@dataclasses.dataclass
class ImportFunction:
    collection: str
    records: dict[str, Any]
    schema: Schema | None  # None: the only record is a constant

    def payload(self, templates: dict[str, Any]) -> dict[str, Any]:
        """`templates` has the compiled TEMPLATES by their names."""
        payload = dict(templates["write_constant" if self.schema is None else "write_arguments"])
        del payload["source"]
        image = base64.urlsafe_b64decode(payload["image"] + "==")
        image = image.replace(b'"placeholder"', canonical_json(self.collection))
        if self.schema is None:
            image = image.replace(b'"placeholder content"', canonical_json(*self.records.values()))
        else:
            record = _object({"key": {"type": "string"}, "content": _complete(self.schema)})
            payload["params"] = _object({"records": {"type": "array", "items": record}})
        return payload | {"image": base64.urlsafe_b64encode(image).decode().rstrip("="),
                          "collections": [self.collection]}

    def calls(self) -> list[dict[str, Any]]:
        """Returns the arguments of each transaction."""
        if self.schema is None:
            return [{"key": key} for key in self.records]
        calls: list[dict[str, Any]] = []
        size, gas = CALL_BYTES_MAX, CALL_GAS_MAX
        for key, value in self.records.items():
            more_size, more_gas = _measure(key, value)
            size, gas = size + more_size, gas + more_gas
            if size > CALL_BYTES_MAX or gas > CALL_GAS_MAX:
                calls.append({"records": []})
                size, gas = more_size, more_gas
            calls[-1]["records"].append({"key": key, "content": value})
        return calls


def _object(properties: dict[str, Schema]) -> Schema:
    return {"type": "object", "additionalProperties": False, "properties": properties}


PRIVATE_TEXT = {"type": "array", "maxItems": 1, "description": 'private {"type":"string"}',
                "items": _object({"...": {"type": "string", "minLength": 43, "maxLength": 43}}) | {"required": ["..."]}}


def _widen(schema: Schema, value: Any, depth: int = 0) -> Schema:
    """Returns a schema that also accepts the value.  Raises ValueError if there is none."""
    if schema is PRIVATE_TEXT and isinstance(value, str):
        return schema
    kind = TYPES.get(type(value))
    if kind is None or kind != schema.get("type", kind) or schema is PRIVATE_TEXT or depth > SCHEMA_DEPTH_MAX:
        raise ValueError
    if isinstance(value, dict):
        if value.keys() & {"...", "_sd"}:  # in arguments, they would be taken for private values
            raise ValueError
        known = schema.get("properties", {})
        return _object(known | {name: _widen(known.get(name, {}), item, depth + 1) for name, item in value.items()})
    if isinstance(value, list):
        items = schema.get("items", {})
        for item in value:
            items = _widen(items, item, depth + 1)
        return {"type": kind, "items": items}
    return {"type": kind}


def _complete(schema: Schema) -> Schema:
    if "items" in schema:
        return schema | {"items": _complete(schema["items"])}
    if "properties" in schema:
        return schema | {"properties": {name: _complete(one) for name, one in schema["properties"].items()}}
    return schema or {"type": "string"}


def _size_of(value: Any) -> int:
    """The size by which the machine charges gas."""
    if isinstance(value, dict):
        return 32 + sum(16 + len(name) + _size_of(item) for name, item in value.items())
    if isinstance(value, list):
        return 32 + sum(map(_size_of, value))
    return 8 + (len(value.encode()) if isinstance(value, str) else 0)


def _measure(key: str, value: Any) -> tuple[int, int]:
    """Returns upper bounds for the bytes and the gas that a record adds to a call."""
    size = len(canonical_json({"key": key, "content": value})) + SEALED_BYTES
    return size, 6_000 + 11 * size + 8 * max(size, _size_of(value))


def _add_to_group(function: ImportFunction, key: str, value: Any) -> bool:
    try:
        schema = _widen(function.schema or {}, value)
    except ValueError:
        return False
    if schema != function.schema and len(canonical_json(schema)) > SCHEMA_BYTES_MAX:
        return False
    function.schema, function.records[key] = schema, value
    return True


def plan_import(records: Records, private_members: dict[str, str]) -> list[ImportFunction]:
    """`private_members` has the member of a collection whose texts become private."""
    functions = []
    for collection, values in sorted(records.items()):
        groups: list[ImportFunction] = []
        private = private_members.get(collection)
        for key, value in sorted(values.items()):
            size, gas = _measure(key, value)
            group = ImportFunction(collection, {}, _object({private: PRIVATE_TEXT}) if private else {})
            if any(_add_to_group(other, key, value) for other in groups):
                size_max = CALL_BYTES_MAX
            elif _add_to_group(group, key, value):
                groups.append(group)
                size_max = CALL_BYTES_MAX
            elif private:
                raise MigrationError(f"The member {private} of {collection}/{key} cannot become private. "
                                     "Pass --names public.")
            else:
                functions.append(ImportFunction(collection, {key: value}, None))
                size_max = CONSTANT_BYTES_MAX
            if size > size_max or gas > CALL_GAS_MAX:
                raise MigrationError(f"The record {collection}/{key} does not fit into one transaction, which can take "
                                     f"{size_max} bytes of it and {CALL_GAS_MAX} gas. Make it smaller with the old "
                                     "program.")
        functions += groups
    return functions
