# SPDX-License-Identifier: Apache-2.0
"""The ledger has `[]` in place of a private value that was emptied or erased.  A program gets None."""
from collections.abc import Sequence
from typing import Any
from urllib.parse import quote

from .schema import find_private_schema

Document = dict[str, Any]


def _has_cleared(value: Any) -> bool:
    parts = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return value == [] or any(map(_has_cleared, parts))


def _replace_cleared(schema: Document | None, value: Any) -> Any:
    if not schema:
        return value
    plain = find_private_schema(schema) or schema
    if value == []:
        return value if plain.get("type", "array") == "array" else None
    if isinstance(value, list):
        return [_replace_cleared(plain.get("items"), item) for item in value]
    if isinstance(value, dict):
        return {name: _replace_cleared(plain.get("properties", {}).get(name), part) for name, part in value.items()}
    return value


def request_contracts_of(client: Any, collection: str) -> list[Document]:
    """Returns the contracts that describe a collection."""
    return list(client.request("/v1/contracts?collection=" + quote(collection, safe=""))["contracts"])


def _request_schema(client: Any, collection: str) -> Document:
    """An earlier version can have a member under a former name."""
    contracts = request_contracts_of(client, collection)
    owner: Document = min(contracts, key=lambda one: "retired" in one, default={})
    entry = owner.get("collections", {}).get(collection, {})
    schema: Document = entry.get("schema", {})
    members = schema.get("properties", {})
    former = {one: members.get(name) for name, names in entry.get("was", {}).items() for one in names}
    return schema | {"properties": former | members}


def null_cleared(client: Any, collection: str, holders: Sequence[Document], names: Sequence[str] = ("value",)) -> None:
    """Changes the records that these members of the holders have."""
    places = [(holder, name) for holder in holders for name in names if _has_cleared(holder.get(name))]
    schema = _request_schema(client, collection) if places else None
    for holder, name in places:
        holder[name] = _replace_cleared(schema, holder[name])


def restore_cleared(value: Any, stored: Any) -> Any:
    """Undoes that for a value that is written back."""
    if value is None and stored == []:
        return []
    if isinstance(value, list) and isinstance(stored, list):
        return [*map(restore_cleared, value, stored), *value[len(stored):]]
    if isinstance(value, dict) and isinstance(stored, dict):
        return {name: restore_cleared(part, stored.get(name)) for name, part in value.items()}
    return value
