# SPDX-License-Identifier: Apache-2.0
"""The ledger has one spelling for each decimal.  This module finds it, and never rounds."""
import re
from typing import Any

from .disclosures import is_sealed
from .schema import find_private_schema


def _pad(text: str, places: int) -> str:
    match = re.fullmatch(rf"(-?[0-9]+)(?:\.([0-9]{{1,{places}}})0*)?", text)
    if not match:
        return text
    padded = f"{match[1]}.{match[2] or '':0<{places}}"
    return padded if re.search("[1-9]", padded) else padded.removeprefix("-")


def pad_decimals(schema: dict[str, Any], value: Any) -> Any:
    """Returns a copy in which decimals have the places of their schema.  It leaves wrong values to the Sealer."""
    if value == [] or is_sealed(value):
        return value
    schema = find_private_schema(schema) or schema
    if isinstance(value, dict):
        members = schema.get("properties", {})
        return {name: pad_decimals(members.get(name, {}), member) for name, member in value.items()}
    if isinstance(value, list):
        return [pad_decimals(schema.get("items", {}), item) for item in value]
    decimal = re.fullmatch("decimal:([1-9])", schema.get("format", ""))
    return _pad(str(value), int(decimal[1])) if decimal and isinstance(value, (str, int)) else value
