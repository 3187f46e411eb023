# SPDX-License-Identifier: Apache-2.0
"""Makes the action that changes some members of a record.  The generated update keeps private members and files that
it is not given, but needs the other ones again."""
from typing import Any

from .errors import ArgumentError, InputError
from .generated_update import Document, GeneratedUpdate
from .schema import find_private_schema
from .transport import api_path


def _find_update(client: Any, collection: str) -> tuple[str, GeneratedUpdate]:
    for contract in client.contracts():
        for name, action in contract.get("description", {}).get("actions", {}).items():
            if "retired" not in contract and (action.get("verb"), action.get("collection")) == ("update", collection):
                schema = client.request(api_path("functions", name))["params"]["properties"]["record"]
                return name, GeneratedUpdate(collection, contract["collections"][collection], schema)
    raise InputError(f"No contract has a generated update for {collection}. Check the name, or use `submit`.")


def _has_private_part(schema: Document) -> bool:
    members = schema.get("properties", {})
    parts = [schema["items"]] if "items" in schema else members.values()
    return "..." in members or any(map(_has_private_part, parts))


def _is_kept(schema: Document) -> bool:
    return _has_private_part(schema) or "@file" in schema.get("items", schema).get("properties", {})


def _empty_member(update: GeneratedUpdate, record: Document, name: str) -> None:
    schema = update.schema["properties"][name]
    is_optional = name not in update.entry["schema"].get("required", ())
    if is_optional and "@file" in schema.get("properties", {}):
        record["remove_files"] = [*record.get("remove_files", ()), name]
    elif is_optional and not _is_kept(schema) and name not in update.entry.get("defaults", {}):
        record.pop(name, None)
    elif schema["type"] == "array" and (is_optional or not find_private_schema(schema)):
        record[name] = []
    else:
        raise ArgumentError(("record", name), "cannot be empty")


def prepare_update(client: Any, collection: str, key: str, changes: Document) -> Document:
    action, update = _find_update(client, collection)
    stored = client.record(collection, key)
    if stored is None:
        raise InputError(f"The collection {collection} has no record {key}.")
    present, members = update.rename(stored), update.schema["properties"]
    revision = changes.get("revision", present["revision"])
    record = {name: value for name, value in present.items() if name in members and not _is_kept(members[name])}
    if "revision" in changes:
        changes = update.strip_record(client, {name: present[name] for name in update.entry["key"]} | changes)
    elif len(renamed := update.rename(changes)) == len(changes):  # otherwise a name is refused below
        changes = renamed
    for name, value in changes.items():
        if name not in members or (name in update.entry["key"] and value != present[name]):
            raise ArgumentError(("record", name), f"is not a member that {action} can change")
        if value is not None:
            record[name] = value
        elif name in present or name in update.entry.get("defaults", {}):
            _empty_member(update, record, name)
    return {"action": action, "record": record, "revision": revision}
