# SPDX-License-Identifier: Apache-2.0
"""Checks arguments before they are signed.  Otherwise a private value with a mistyped name would be signed in plain
text."""
import secrets
from typing import Any

from .disclosures import DISCLOSURE_CHARACTERS_MAX, digest_of, is_sealed
from .encoding import canonical_json, encode_json, parse_json
from .errors import ArgumentError
from .formats import find_format_mismatch, find_range_mismatch

TYPES = {"array": (list, "a list"), "boolean": (bool, "true or false"), "integer": (int, "a whole number"),
         "object": (dict, "an object"), "string": (str, "text")}
RANGES = (("minimum", "maximum"), ("minLength", "maxLength"), ("minItems", "maxItems"))
READERS = "@readers"  # names further organisations that may read the private values of a call


def find_private_schema(schema: dict[str, Any]) -> Any:
    """Returns the schema of the plain value if the argument is private, and otherwise None."""
    if "..." not in schema.get("items", {}).get("properties", {}):
        return None
    return parse_json(schema.get("description", "").removeprefix("private ").encode())


def _find_mismatch(schema, value):
    """Returns the reason or None, without looking at members and items."""
    expected, name = TYPES[schema["type"]]
    if isinstance(value, float) and schema.get("format", "").startswith("decimal:"):
        return "must be a Decimal or text, because a float is not exact"
    if not isinstance(value, expected) or (expected is int and isinstance(value, bool)):
        return f"must be {name}"
    for allowed in (schema.get("enum"), "const" in schema and [schema["const"]]):
        if allowed and canonical_json(value) not in map(canonical_json, allowed):
            return "must be " + b" or ".join(map(canonical_json, allowed)).decode()
    size, verb = (value, "be") if isinstance(value, int) else (len(value), "have a length of")
    for lowest, highest in RANGES:
        if size < schema.get(lowest, size):
            return f"must {verb} at least {schema[lowest]}"
        if size > schema.get(highest, size):
            return f"must {verb} at most {schema[highest]}"
    if expected is not str:
        return None
    name = schema.get("format", "")
    return find_format_mismatch(name, value) or find_range_mismatch(name, schema.get("description", ""), value)


class Sealer:
    """Checks the arguments of one transaction, and collects the disclosures of its private values."""

    def __init__(self):
        self.disclosures = []

    def seal(self, schema, value, path=()):
        """Returns a copy with digests instead of private values.  Raises ArgumentError."""
        if value != [] and not is_sealed(value) and (plain := find_private_schema(schema)):
            return self._seal_private(plain, value, path)
        if reason := _find_mismatch(schema, value):
            raise ArgumentError(path, reason)
        if isinstance(value, dict):
            # With this argument, the transaction is invalid if a new version lifts the restriction first.
            if READERS in schema.get("properties", {}):
                value = {READERS: []} | value
            names = sorted({*value, *schema.get("required", ())})
            return {name: self._seal_member(schema, value, name, (*path, name)) for name in names}
        if isinstance(value, list):
            return [self.seal(schema["items"], item, (*path, str(index))) for index, item in enumerate(value)]
        return value

    def _seal_member(self, schema, value, name, path):
        if name not in schema.get("properties", {}):
            raise ArgumentError(path, "is not an argument")
        if name not in value:
            raise ArgumentError(path, "is missing")
        return self.seal(schema["properties"][name], value[name], path)

    def _seal_private(self, schema, value, path):
        disclosure = encode_json([secrets.token_urlsafe(16), None if value is None else self.seal(schema, value, path)])
        if len(disclosure) > DISCLOSURE_CHARACTERS_MAX:
            raise ArgumentError(path, "must have at most 12,000 bytes")
        self.disclosures.append(disclosure)
        return [{"...": digest_of(disclosure)}]
